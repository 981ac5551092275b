"""The domain of an action's parameter that is a set, such as `quorum: Set(Node)`.

The arguments of a step must be integers, called codes. So `annotations` gives such a parameter this scalar domain,
whose codes are bit masks. Among the nodes A, B and C, the code 0b101 stands for {A, C}.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from tidegauge.model.language.domains import Json, Scalar


@dataclass(frozen=True, slots=True)
class Subsets(Scalar):
    """Every subset of the domain `element`."""

    element: Scalar
    low: int = field(default=0, init=False)
    high: int = field(default=0, init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "high", 2**self.element.size - 1)

    @property
    def sort(self) -> str:
        return f"Set({self.element.sort})"

    def members_of(self, code: int) -> list[int]:
        """The codes of the members of one subset."""
        return [member for bit, member in enumerate(self.element.codes()) if code >> bit & 1]

    def code_with(self, members: Iterable[int]) -> int:
        """The inverse of `members_of`."""
        return sum({1 << member - self.element.low for member in members})

    def show(self, code: int) -> str:
        return "{" + ", ".join(map(self.element.show, self.members_of(code))) + "}"

    def to_json(self, code: int) -> Json:
        return [self.element.to_json(member) for member in self.members_of(code)]

    def code_of(self, value: Json) -> int:
        if not isinstance(value, list):
            raise ValueError(f"{value!r} is not a list of members of {self.element}")
        return self.code_with(map(self.element.code_of, value))

    def __str__(self) -> str:
        return f"the subsets of {self.element}"

"""How large a protocol would be, computed without staging it, so that impossible bounds are refused at once."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from math import prod
from typing import Any

from tidegauge.checker.spec.protocol_source import MOST_INDIVIDUALS, beyond_limits, most_bits
from tidegauge.model.errors import UsageError
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import STEP_LIMIT
from tidegauge.model.language.signature import parameters_of


@dataclass(frozen=True, slots=True)
class Estimate:
    """The size of a protocol. A state has `cells` scalar values, which are packed into `bits`.

    `steps` counts every action with every choice of arguments. It is an upper bound, since some choices are impossible.
    """

    replicas: int
    cells: int
    bits: int
    steps: int

    @property
    def problems(self) -> tuple[str, ...]:
        """What is beyond a limit, with the limit; empty if the protocol can be checked."""
        return beyond_limits(
            (
                (self.replicas, MOST_INDIVIDUALS, "replicas"),
                (self.bits, most_bits(), "bits per state"),
                (self.steps, STEP_LIMIT, "possible steps"),
            )
        )

    def require_limits(self, bounds: Mapping[str, int]) -> None:
        """Raise `UsageError` if the protocol is too large at these bounds."""
        if problems := self.problems:
            sizes = ", ".join(f"{name} {value}" for name, value in bounds.items())
            message = f"the bounds ({sizes}) are too large to be checked exhaustively: {', '.join(problems)}"
            raise UsageError(message, instead="Choose smaller bounds")


def estimate_size(
    variables: Mapping[str, Domain], actions: Iterable[ActionFunction], domains: Mapping[str, Any], replicas: int
) -> Estimate:
    cells, bits = _count_cells_and_bits(Record(**variables))
    parameter_lists = [parameters_of(action.function, domains) for action in actions]
    steps = sum(prod(parameter.domain.size for parameter in parameters) for parameters in parameter_lists)
    return Estimate(replicas, cells, bits, steps)


def _count_cells_and_bits(domain: Domain) -> tuple[int, int]:
    """Return the size of a value of this type. A map or list always has room for all its possible entries."""
    match domain:
        case Map(key, value):
            return _scale_size(key.size, _count_cells_and_bits(value))
        case Set(element):
            # one flag for each possible element
            return element.size, element.size
        case Sequence(capacity=capacity, slot=slot):
            cells, bits = _scale_size(capacity, _count_cells_and_bits(slot))
            # one more cell has the length
            return cells + 1, bits + capacity.bit_length()
        case Record(fields=fields):
            parts = [_count_cells_and_bits(part) for part in fields.values()]
            return sum(cells for cells, _ in parts), sum(bits for _, bits in parts)
        case Scalar():
            return 1, domain.bits


def _scale_size(count: int, size: tuple[int, int]) -> tuple[int, int]:
    return count * size[0], count * size[1]

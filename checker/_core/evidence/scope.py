"""The runs that a question or a piece of evidence is about, whichever properties are selected."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field, replace

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class Scope:
    """A set of runs: those of one staged protocol, or those of some rules at all sizes.

    For all sizes, `staged` is None. The `rules` then identify the scope, and they also determine its assumption.
    """

    #: The parts of the staged protocol that determine its runs.
    staged: tuple[object, ...] | None = field(repr=False)
    #: The name of each bound, with its value or `UNBOUNDED`.
    bounds: tuple[tuple[str, int | str], ...]
    #: The spec's model and the user's code, whatever the bounds are.
    rules: object = field(repr=False)
    #: Whether the spec leaves its bounds to the checker, so that a verdict must state them.
    is_chosen: bool = False

    @classmethod
    def of(cls, protocol: Protocol, spec: Spec | None = None) -> Scope:
        """The runs of one staged protocol. If the spec is unbounded, `protocol` is its finite window."""
        staged = protocol.variables, protocol.initial, protocol.steps, protocol.rewrites, protocol._assumes
        if spec:
            return replace(cls.of_any(spec.unbounded, spec), staged=staged)
        return cls(staged, (), None)

    @classmethod
    def of_any(cls, bounds: Collection[str], spec: Spec) -> Scope:
        """The runs of the spec's rules, for any values of these bounds."""
        stated = tuple((name, UNBOUNDED if name in bounds else value) for name, value in spec.used_bounds().items())
        return cls(
            staged=None,
            bounds=stated,
            rules=(spec.model_document(), spec.code),
            is_chosen=spec.document.data.get("method") == SIZELESS,
        )

    def __le__(self, other: Scope) -> bool:
        """Whether the other scope includes all of these runs.

        Each bound must be equal or unbounded there. A larger number is not enough, since a rule may read a bound.
        """
        # A scope for all sizes has no staged protocol, so then the rules are compared.
        is_alike = self.rules == other.rules if other.staged is None else self.staged == other.staged
        own = dict(self.bounds)
        wider = dict(other.bounds)
        return is_alike and all(wider.get(name) in (own.get(name), UNBOUNDED) for name in own | wider)

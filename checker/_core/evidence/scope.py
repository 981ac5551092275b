"""The runs that a question or some evidence is about. Which properties are selected is no part of it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field, replace

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class Scope:
    """A scope of all sizes has no `staged` protocol. The `rules` identify it, and they determine the assumption."""

    staged: tuple[object, ...] | None = field(repr=False)
    bounds: tuple[tuple[str, int | str], ...]
    rules: object = field(repr=False)
    #: Whether the spec leaves its bounds to the checker, so that a verdict must state them.
    is_chosen: bool = False

    @classmethod
    def of(cls, protocol: Protocol, spec: Spec | None = None) -> Scope:
        """If the spec is unbounded, `protocol` is its window."""
        staged = protocol.variables, protocol.initial, protocol.steps, protocol.rewrites, protocol._assumes
        return replace(cls.of_any(spec.unbounded, spec), staged=staged) if spec else cls(staged, (), None)

    @classmethod
    def of_any(cls, bounds: Collection[str], spec: Spec) -> Scope:
        """The spec's rules with any values of these bounds."""
        stated = tuple((name, UNBOUNDED if name in bounds else value) for name, value in spec.used_bounds().items())
        return cls(None, stated, (spec.model_document(), spec.code), spec.document.data.get("method") == SIZELESS)

    def __le__(self, other: Scope) -> bool:
        """Whether the other has all of these runs. Two numbers are never in order, since a rule may read a bound."""
        is_alike = self.rules == other.rules if other.staged is None else self.staged == other.staged
        own = dict(self.bounds)
        wider = dict(other.bounds)
        return is_alike and all(wider.get(name) in (own.get(name), UNBOUNDED) for name in own | wider)

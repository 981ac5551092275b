"""Identifies the set of runs that a question or a piece of evidence is about, whichever properties are selected.

`verdict.py` compares scopes before it uses evidence. For example, a search with three epochs cannot show that an
invariant holds for any number of epochs, but a proof for any number also covers three. `a <= b` says that `b` includes
all runs of `a`.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field, replace

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class Scope:
    """A set of runs: those of one protocol that was built for concrete bounds, or those of some rules at all sizes.

    For all sizes, `staged` is None. The `rules` then identify the scope, and they also determine what the model
    assumes.
    """

    #: The parts of the concrete protocol that determine its runs.
    staged: tuple[object, ...] | None = field(repr=False)
    #: The name of each bound, with its value or `UNBOUNDED`.
    bounds: tuple[tuple[str, int | str], ...]
    #: The spec's model and the user's code, whatever the bounds are.
    rules: object = field(repr=False)
    #: Whether the spec leaves its bounds to the checker, so that a verdict must state them.
    is_chosen: bool = False

    @classmethod
    def of(cls, protocol: Protocol, spec: Spec | None = None) -> Scope:
        """Return the scope of one concrete protocol."""
        # `rewrites` are what reductions apply to each state, and `_assumes` is the text of an assumption by which the
        # steps leave out runs. Properties are omitted, so that selecting others does not change the scope.
        protocol_parts = protocol.variables, protocol.initial, protocol.steps, protocol.rewrites, protocol._assumes
        if spec:
            return replace(cls.of_any((), spec), staged=protocol_parts)
        # Without a spec, no bounds or rules are known, and the protocol alone identifies the scope.
        return cls(protocol_parts, (), None)

    @classmethod
    def of_any(cls, bounds: Collection[str], spec: Spec) -> Scope:
        """Return the scope of the spec's rules, for any values of these bounds."""
        bound_values = tuple(
            (name, UNBOUNDED if name in bounds else value) for name, value in spec.used_bounds().items()
        )
        return cls(
            staged=None,
            bounds=bound_values,
            rules=(spec.model_document(), spec.code),
            # With `method = "all-sizes"`, a spec leaves its bounds to the checker.
            is_chosen=spec.document.data.get("method") == ALL_SIZES,
        )

    def __le__(self, other: Scope) -> bool:
        """Whether the other scope includes all of these runs.

        Each bound must be equal or unbounded there. A larger number is not enough, since a rule may read a bound.
        """
        # A scope for all sizes has no concrete protocol, so then the rules are compared.
        is_same_model = self.rules == other.rules if other.staged is None else self.staged == other.staged
        these_bounds = dict(self.bounds)
        other_bounds = dict(other.bounds)
        return is_same_model and all(
            other_bounds.get(name) in (these_bounds.get(name), UNBOUNDED) for name in these_bounds | other_bounds
        )

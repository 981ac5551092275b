"""Compares the two encodings of a model at bounds above the constants in its code.

A proof for all sizes and the TLA+ export both read a symbolic encoding, in which the bounds are unknown. Before they
rely on it, `EncodingPair` proves by SAT that it agrees with the bounded encoding that searches use. Small bounds are
not enough for that comparison: with logs of three records, `length >= 4` never holds, so a mistranslation of the code
that it guards would go unnoticed. This module therefore repeats the comparison at larger bounds, and at the least.

Each symbolic action and predicate knows its constants. `largest` is the pair of its largest number and that number's
source line, and `most_members` is the largest number that it compares with a count of replicas.

The least sizes are 1 and 2, where slices and ranges are empty. Every action of an edited file is compared there. The
larger bounds are at least 2 above the code's largest number. A proof for any cluster is also compared with one replica
and with a large cluster, at its least and its largest min ISR. The large cluster has at least four replicas, and 2 more
than `most_members`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cache
from typing import Final, TypeAlias

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair, name_stem
from tidegauge.checker.core.prove.all_sizes.goals import TINY_BOUNDS
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.model.errors import ModelError
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.symbolic import Action, Predicate
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND

#: The limit on constants. The time of a comparison grows with the cube of the bounds.
LARGEST_CONSTANT: Final = 30
#: The most replicas that the bounded encoding of an edited model can have.
MAX_REPLICAS: Final = 8

#: Takes changed bounds and the actions that are needed. Returns the bounded encoding, and all of its bounds.
ProtocolBuilder: TypeAlias = Callable[[Mapping[str, int], Collection[str]], tuple[Protocol, Mapping[str, int]]]
#: The same, with the steps of the faults that stem from those actions.
FaultBuilder: TypeAlias = Callable[
    [Mapping[str, int], Collection[str]], tuple[Protocol, Mapping[str, int], Sequence[Step]]
]


class LargerBoundsAudit:
    """Compares the encodings at larger bounds. Raises `ModelError` where they differ, or if a constant is too large.

    `sizes` has the symbolic bounds, other than the number of replicas and min ISR, with the values at which the
    encodings have been compared already.

    Two settings switch off parts of the audit. `unedited_actions` equal those of the original, and so need no
    comparison. With `skips_large_constants`, an action with too large a constant is skipped, and is no error. The
    verdict must then say so.
    """

    def __init__(
        self,
        system: System,
        build_protocol: ProtocolBuilder,
        sizes: Mapping[str, int],
        *,
        unedited_actions: Collection[str] = (),
        skips_large_constants: bool = False,
    ) -> None:
        self.unedited_actions: Final = unedited_actions
        self._skips_large_constants: Final = skips_large_constants
        self._system = system
        self._build_protocol = build_protocol
        self._sizes = sizes
        self._compared_size = min(sizes.values())  # only larger sizes need a comparison
        self._encodings_at = cache(self._build_encodings)

    def _build_encodings(self, size: int, actions: tuple[str, ...] = ()) -> EncodingPair:
        """Encode these actions with every symbolic bound raised to at least `size`."""
        bounds = {name: max(current_size, size) for name, current_size in self._sizes.items()}
        return EncodingPair(self._system, *self._build_protocol(bounds, actions))

    def compare_actions(self, without: Collection[str] = ()) -> None:
        """Compare each action, except those in `without`, at the size that its largest constant calls for."""
        skipped_actions = {*without, *self.unedited_actions}
        if self._skips_large_constants:
            skipped_actions.update(
                action.name for action in self._system.actions if action.largest[0] > LARGEST_CONSTANT
            )
        # Actions that need the same size are compared together. Size 0 means no comparison.
        sizes = {
            action.name: 0 if action.name in skipped_actions else _required_size(action)
            for action in self._system.actions
        }
        for size in sorted({size for size in sizes.values() if size > self._compared_size}):
            actions = tuple(name for name in sizes if sizes[name] == size)
            # The bounded encoding was built for these actions only, so all others are left out.
            self._encodings_at(size, actions).require_same_steps(without=sizes.keys() - actions)

    def compare_at_least_sizes(self, least_sizes: Mapping[str, int], claims: Sequence[Predicate]) -> None:
        """Compare every action and these claims at the sizes below the small bounds.

        Slices and ranges are empty only there. An action that seems unedited counts too, since the very fault may be
        that its edit has left no mark on the formulas. Raises `ModelError` too if the code refuses such a size.
        """
        actions = [action.name for action in self._system.actions]
        for size in (1, 2):
            bounds = {name: max(least, size) for name, least in least_sizes.items()}
            encodings = EncodingPair(self._system, *self._build_protocol(bounds, actions))
            # The full model leaves out an election that its bounds rule out. A further action can only add runs.
            encodings.require_same_steps(without=actions - encodings.protocol.action_named.keys())
            for claim in claims:
                self._compare_claim_in(encodings, claim)

    def compare_faults(self, build_faults: FaultBuilder) -> None:
        """Compare the faults of the edited actions above their constants, and in a large cluster if that is unknown."""
        stems = {name_stem(step.action.name) for step in self._system.faults}
        actions = [
            action
            for action in self._system.actions
            if name_stem(action.name) in stems and action.name not in self.unedited_actions
            if action.largest[0] <= LARGEST_CONSTANT
        ]
        larger_bounds = []
        if (size := max(map(_required_size, actions), default=0)) > self._compared_size:
            larger_bounds.append({name: max(current_size, size) for name, current_size in self._sizes.items()})
        if actions and self._system.is_parameterized:
            replicas = max(2, *(action.most_members for action in actions)) + 2
            larger_bounds.append({**TINY_BOUNDS, REPLICAS_BOUND: replicas, MIN_ISR_BOUND: 1})
        for bounds in larger_bounds:
            protocol, sizes, faults = build_faults(bounds, [action.name for action in actions])
            EncodingPair(self._system, protocol, sizes).require_covered(faults)

    def compare_claim(self, symbolic_claim: Predicate) -> None:
        """Compare an invariant or a lemma at a larger size, if its largest constant calls for one."""
        size = _required_size(symbolic_claim)
        if size > self._compared_size:
            self._compare_claim_in(self._encodings_at(size), symbolic_claim)

    def _compare_claim_in(self, encodings: EncodingPair, symbolic_claim: Predicate) -> None:
        """Compare a symbolic claim with the bounded invariant of the same name, or else with the lemma of that name."""
        invariants = [claim for claim in encodings.protocol.invariants if claim.name == symbolic_claim.name]
        bounded_claim = next(
            claim for claim in invariants or encodings.protocol.lemmas if claim.name == symbolic_claim.name
        )
        encodings.require_same_claim(
            symbolic_claim.name, symbolic_claim.place, self._system.formula_of(symbolic_claim), bounded_claim.expr
        )

    def compare_in_clusters(self, claims: Sequence[Predicate]) -> None:
        """Compare the actions and these claims in the smallest cluster, and in a large cluster.

        The large cluster is tried with the lowest and the highest min ISR. It has two replicas more than any constant
        that the code compares with a number of replicas.
        """
        actions = [action for action in self._system.actions if action.name not in self.unedited_actions]
        functions: list[Action | Predicate] = [*actions, *claims]
        if not functions:
            return
        most_demanding = max(functions, key=lambda function: function.most_members)
        max_replicas = max(most_demanding.most_members, 2) + 2
        if max_replicas > MAX_REPLICAS:
            message = f"{most_demanding.name} compares a number of replicas with {most_demanding.most_members}"
            raise ModelError(f"{message}, and the limit is {MAX_REPLICAS - 2}", where=most_demanding.place)
        for replicas, min_isr in ((1, 1), (max_replicas, 1), (max_replicas, max_replicas)):
            # Only the cluster varies here, so logs and epochs are kept tiny to make the comparison cheap.
            bounds = {**TINY_BOUNDS, REPLICAS_BOUND: replicas, MIN_ISR_BOUND: min_isr}
            encodings = EncodingPair(self._system, *self._build_protocol(bounds, [action.name for action in actions]))
            encodings.require_same_steps(without=self.unedited_actions)
            for claim in claims:
                self._compare_claim_in(encodings, claim)


def _required_size(function: Action | Predicate) -> int:
    """Return the bound at which to compare a function. Raises `ModelError` if its largest constant is too large."""
    largest_constant, location = function.largest
    if largest_constant > LARGEST_CONSTANT:
        raise ModelError(
            f"{function.name} uses the number {largest_constant}, and the limit is {LARGEST_CONSTANT}",
            where=location or function.place,
            why="A proof for all sizes first checks custom code at bounds above its numbers",
            instead="Scale the number down, or use a search or a proof with bounds",
        )
    return largest_constant + 2  # `offset > 4` first holds in a log of 6

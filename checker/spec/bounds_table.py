"""The interface through which the checker chooses bounds, such as the log size, if a spec leaves them open.

`decide` tries small bounds first, and then larger bounds that may reveal a bug. Only a built-in protocol knows what
its bounds mean and cost, so Kafka's values are in `kafka/bounds_table.py`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Protocol as Interface
from typing import TypeAlias

from tidegauge.model.language.protocol import Protocol, State

#: For example, {"log_size": 3, "epochs": 4, "crashes": 2}. A bound that is left out keeps the spec's value.
Bounds: TypeAlias = Mapping[str, int]


def least_bound_above(constant: int) -> int:
    """Return the least bound at which a constant in the user's code can matter: `offset > 4` needs a log of 6."""
    return constant + 2


class BoundsTable(Interface):
    """The bounds for each phase of a check.

    `largest_constant` is the largest number in the user's code, such as the 5 in `offset > 5`. That line can matter
    only at bounds that are two above the number.
    """

    #: A proof for all sizes checks its encoding and selects its lemmas and premises at these bounds. If they are too
    #: small, the proof may fail, but no verdict is wrong.
    SMALL: Bounds
    #: Nearly every wrong rule for log truncation fails at these bounds.
    FIRST_LOOK: Bounds
    #: The numbers of replicas and min ISR to search if there is no proof for any cluster.
    OTHER_CLUSTERS: Sequence[tuple[int, int]]
    #: Those at which to look for a stuck state.
    STUCK_CLUSTERS: Sequence[tuple[int, int]]
    #: Smaller bounds at which every state can be searched. Each entry includes the entries before it.
    COMPLETE_SEARCH_BOUNDS: tuple[Bounds, ...]
    #: The constant to assume if the user's code cannot be analysed symbolically.
    DEFAULT_LARGEST_CONSTANT: int

    def fewest_replicas(self, spec_bounds: Bounds) -> Bounds:
        """Return {"replicas": n}: enough for a leader, a follower and the min ISR, but no more than the spec has."""

    def at_least(self, size: int) -> Bounds:
        """Return the small bounds, each raised to this size."""

    def growing_bounds(self) -> Iterable[Bounds]:
        """Return ever larger bounds at which to try induction."""

    def for_walks(self, largest_constant: int) -> Iterable[Bounds]:
        """Return bounds for the random walks, which use the first at which the design can be built."""

    def list_walk_ceilings(self, protocol: Protocol) -> Sequence[Mapping[int, int]]:
        """Return sets of tighter limits, of which each batch of random walks picks one.

        A state is a tuple of integers, and a set maps indices in it to their highest allowed values. Kafka's sets limit
        the epoch counter, to leave an epoch for the search that follows a walk. Some also keep the logs short.
        """

    def measure_run(self, protocol: Protocol, states: Sequence[State]) -> Bounds:
        """Return the least bounds that have room for these states."""

    def in_cluster(self, replicas: int, min_isr: int, raisable_bounds: Collection[str]) -> Bounds:
        """Return bounds at which to look for a violation in this cluster. Only the named fault counts may be raised."""

    def for_thresholds(self, raisable_bounds: Collection[str]) -> Iterable[Bounds]:
        """Return ever larger values of these bounds, at which to try to reach a comparison."""

    def for_liveness(self, largest_constant: int) -> list[Bounds]:
        """Return bounds at which every state can be searched, with the longest logs first."""

    def for_recovery(self, largest_constant: int) -> Bounds:
        """Return the bounds at which to prove that Kafka can recover from faults under a user's truncation rule."""

    def for_stuck_states(self, largest_constant: int) -> Bounds:
        """Return larger bounds at which to look for a state that cannot recover, or {} if `SMALL` is large enough."""

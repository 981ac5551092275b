"""The bounds at which the checker works, if a spec leaves them open. Only a shipped protocol knows what they mean."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Protocol as Interface
from typing import TypeAlias

from tidegauge.checker.spec._internal.edits import Edits

Bounds: TypeAlias = Mapping[str, int]


class BoundsTable(Interface):
    """Each `number` is the largest one in the user's code. Bounds must be two above it for it to matter."""

    #: Where the two stagings are compared, and lemmas and premises selected. Too small a size costs a proof, no more.
    SMALL: Bounds
    #: Nearly every wrong policy fails at these.
    FIRST_LOOK: Bounds
    #: Each has more of one thing than `SMALL`, and less of the others, so that a short sample gets far.
    NARROW: tuple[Bounds, ...]
    #: Clusters to try when no failed proof leads to a loss.
    PROBES: tuple[Bounds, ...]
    #: Smaller bounds for a complete search. Each includes those before it.
    LADDER: tuple[Bounds, ...]
    #: What to take for the largest number in code that has no symbolic form.
    UNKNOWN_NUMBER: int

    def fewest_replicas(self, own: Bounds) -> Bounds: ...

    def at_least(self, size: int) -> Bounds:
        """The small bounds, each raised to this size."""

    def growing(self) -> Iterable[Bounds]:
        """Ever larger bounds at which to try induction. The last are the largest."""

    def more_elections(self, edits: Edits) -> Iterable[Bounds]:
        """More epochs, if an edited action holds an election."""

    def long_runs(self, edits: Edits, number: int) -> Iterable[Bounds]:
        """Large bounds, which are affordable only with the fewest replicas."""

    def one_larger(self, edits: Edits, number: int) -> Iterable[Bounds]:
        """The small bounds with one kind raised, which is affordable with all replicas."""

    def in_cluster(self, replicas: int, quorum: int, lifted: Collection[str]) -> Bounds:
        """Where to look for a loss in this cluster. Only the `lifted` counts may be raised."""

    def for_liveness(self, number: int) -> list[Bounds]:
        """Bounds at which every state can be searched. The first have the longest logs."""

    def for_recovery(self, number: int) -> Bounds:
        """Those of a policy's proof of recovery."""

    def for_stalls(self, number: int) -> Bounds:
        """Longer logs and more crashes at which to sample for a stall. Empty if the number calls for none."""

"""An initial state that is given, in place of the model's own: what stopped brokers and their controller have left.

Only what cannot be derived has to be given: the next epoch and the next record follow, and so does the ledger from
which records are committed.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class InitialReplica:
    """One replica of an `Initial` state.

    `log` has a `(record, epoch)` pair for each offset, and `epoch_cache` has `(epoch, start offset)` pairs. A replica
    that is `up` has just started, and does not know the leader yet. `clean` says that its shutdown was clean."""

    log: tuple[tuple[int, int], ...] = ()
    high_watermark: int = 0
    epoch_cache: tuple[tuple[int, int], ...] = ()
    up: bool = False
    clean: bool = False


@dataclass(frozen=True, slots=True)
class Initial:
    """A state from which the Kafka model starts. Replicas are numbered from 0.

    `leader_epoch` and `leader` are the controller's. `eligible` is the ELR, and `last_leader` the last known leader
    (KIP-966). `removed` lists the replicas that are no longer assigned, and `adding` those that a reassignment is
    adding. `committed` lists the records that were acknowledged and could be read."""

    replicas: tuple[InitialReplica, ...]
    leader_epoch: int = 0
    leader: int | None = None
    isr: tuple[int, ...] = ()
    eligible: tuple[int, ...] = ()
    last_leader: int | None = None
    fenced: tuple[int, ...] = ()
    removed: tuple[int, ...] = ()
    adding: tuple[int, ...] = ()
    committed: tuple[int, ...] = ()

    @property
    def offsets(self) -> dict[int, int]:
        """The offset of each record that is in a log."""
        return {written: offset for replica in self.replicas for offset, (written, _) in enumerate(replica.log)}

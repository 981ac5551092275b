"""An initial state that is given, in place of the model's own: what stopped brokers and their controller have left.

Only what cannot be derived has to be given: the next epoch and the next record follow, and so does the ledger from
which records are committed.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class InitialReplica:
    """`log` has the record and its epoch at each offset, `epoch_cache` epochs with their start offsets. A replica that
    is `up` has just started, and has yet to hear who leads. `clean`: it was stopped in good order."""

    log: tuple[tuple[int, int], ...] = ()
    high_watermark: int = 0
    epoch_cache: tuple[tuple[int, int], ...] = ()
    up: bool = False
    clean: bool = False


@dataclass(frozen=True, slots=True)
class Initial:
    """`leader_epoch` is the last that the controller gave, with this `leader` or none. Replicas are numbered from 0;
    `eligible` and `last_leader` are those of KIP-966; `removed` are no longer assigned, `adding` in
    place of another that is to be removed. `committed` records were acknowledged, and could be read."""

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

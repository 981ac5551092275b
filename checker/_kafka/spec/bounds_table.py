"""Kafka's bounds for checks that choose their own. `BoundsTable` documents the methods."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Final

from tidegauge.checker.spec._internal.bounds_table import Bounds
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec.proof import COUNTS

_SMALL: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}
_FIRST_LOOK: Final = {"log_size": 3, "records": 4, "epochs": 5, "crashes": 1, "losses": 1}
#: A second round of truncation needs 3 records and 5 epochs.
LIVENESS: Final = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 3, "epochs": 5, "crashes": 0, "losses": 0}
_MOST_RECORDS: Final = 9
_MOST_EPOCHS: Final = 7
_MOST_CRASHES: Final = 5
_MOST_FOR_RECOVERY: Final = 6
_RUNGS: Final = (
    (1, 1, 2, 0, 0),
    (1, 1, 2, 1, 1),
    (1, 1, 3, 1, 1),
    (2, 2, 3, 1, 1),
    (2, 2, 4, 1, 1),
    (2, 2, 4, 2, 2),
    (3, 3, 4, 2, 2),
)


def _logs_of(size: int) -> dict[str, int]:
    """One record does not fit the log, so that a full log can diverge."""
    return {"log_size": size, "records": size + 1}


def _edits_elections(edits: Edits) -> bool:
    return not edits.world().elections().isdisjoint(edits.actions())


def _raised(edits: Edits, number: int) -> tuple[dict[str, int], dict[str, int], dict[str, int]]:
    """Give longer logs, more restarts and later epochs, each above the number if that is affordable."""
    above = number + 2
    crashes = min(max(above, 3), _MOST_CRASHES)
    if any(each.startswith("register") for each in edits.actions()):  # it may count crashes without a number
        crashes = _MOST_CRASHES
    longer = _logs_of(min(max(above, 4), _MOST_RECORDS - 1))
    later = {"records": 4, "epochs": min(max(above, 5), _MOST_EPOCHS)}
    return longer, dict.fromkeys(COUNTS, crashes), later


class KafkaBounds:
    """For the full model, and for the machines."""

    SMALL: Bounds = _SMALL
    FIRST_LOOK: Bounds = _FIRST_LOOK
    NARROW: tuple[Bounds, ...] = (
        {"log_size": 2, "records": 4, "epochs": 4, "crashes": 0, "losses": 0},
        {"log_size": 4, "records": 4, "epochs": 2, "crashes": 0, "losses": 0},
        {"log_size": 1, "records": 2, "epochs": 5, "crashes": 1, "losses": 1},
    )
    #: `len(isr) >= 2` fails in the first, and a leader that waits for two followers in the second.
    PROBES: tuple[Bounds, ...] = (
        {"replicas": 3, "min_insync": 3},
        {"replicas": 5, "min_insync": 3, "log_size": 2, "records": 2},
    )
    LADDER: tuple[Bounds, ...] = tuple(dict(zip(_SMALL, each, strict=True)) for each in _RUNGS)
    UNKNOWN_NUMBER: int = _MOST_RECORDS

    def fewest_replicas(self, own: Bounds) -> Bounds:
        return {"replicas": min(own["replicas"], max(2, own.get("min_insync", 0)))}

    def at_least(self, size: int) -> Bounds:
        return {name: max(least, size) for name, least in _SMALL.items()}

    def growing(self) -> Iterator[Bounds]:
        """Longer logs, more epochs and more crashes come apart, since a search gets less far with all."""
        log_size = _SMALL["log_size"]
        for more in range(1, _MOST_RECORDS - log_size):
            if (epochs := _SMALL["epochs"] + more) <= _MOST_EPOCHS:
                yield _SMALL | {"records": log_size + more, "epochs": epochs}
            yield _SMALL | _logs_of(log_size + more)
            if (crashes := _SMALL["crashes"] + more) <= _MOST_CRASHES:
                yield _SMALL | dict.fromkeys(COUNTS, crashes)
        for size in (log_size + 2, _MOST_RECORDS - 1):
            yield dict.fromkeys(COUNTS, _MOST_CRASHES) | _logs_of(size) | {"epochs": _MOST_EPOCHS}

    def more_elections(self, edits: Edits) -> Iterator[Bounds]:
        """An election rule may need six epochs to go wrong, and a long search even with short logs."""
        if _edits_elections(edits):
            yield _SMALL | {"epochs": 5}
            yield _SMALL | {"epochs": 6}

    def long_runs(self, edits: Edits, number: int) -> Iterator[Bounds]:
        """The first is above the number in every bound, and the second has the longest logs."""
        longer, restarts, later = _raised(edits, number)
        yield later | longer | restarts
        yield _SMALL | _logs_of(_MOST_RECORDS - 1)

    def one_larger(self, edits: Edits, number: int) -> Iterator[Bounds]:
        longer, restarts, later = _raised(edits, number)
        yield _SMALL | longer
        yield _SMALL | restarts
        if later["epochs"] > 6 or not _edits_elections(edits):  # or `more_elections` has had them
            yield _SMALL | later

    def in_cluster(self, replicas: int, quorum: int, lifted: Collection[str]) -> Bounds:
        """Enough crashes to lose every copy, and the shorter logs the more replicas there are."""
        bounds = {"replicas": replicas, "min_insync": quorum}
        bounds |= {name: quorum - 1 for name in COUNTS if name in lifted and quorum - 1 > _SMALL[name]}
        if replicas > 5:
            return bounds | {"log_size": 1, "records": 1, "epochs": 2}
        if replicas > 3:
            return bounds | {"log_size": 2, "records": 2}
        return bounds

    def for_liveness(self, number: int) -> list[Bounds]:
        """Long logs come first, because a follower may stall only if it has much to drop."""
        size = max(6, min(number + 2, _MOST_RECORDS))
        long_logs = LIVENESS | {"log_size": size, "records": size, "epochs": 2}
        if number > 2:
            return [long_logs, LIVENESS | {"log_size": 4, "records": 5, "epochs": 4}, LIVENESS]
        return [long_logs, LIVENESS]

    def for_recovery(self, number: int) -> Bounds:
        """Fewer records or crashes hide known stalls."""
        size = min(max(_SMALL["records"], number + 2), _MOST_FOR_RECOVERY)
        return _SMALL | {"log_size": size, "records": size}

    def for_stalls(self, number: int) -> Bounds:
        size = min(number + 2, _MOST_FOR_RECOVERY)
        if size <= _SMALL["records"]:
            return {}
        return {name: size for name in _SMALL if name != "epochs"}

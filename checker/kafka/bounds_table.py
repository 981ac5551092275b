"""The bounds at which the checker searches and proves a Kafka design, when the spec leaves them open.

Small bounds hide bugs, and large bounds make a search too slow to find them. So each kind of search or proof gets
bounds of its own. `log_size` limits one log, and `records` all records that are ever written. `losses` limits the
crashes that lose records, and `COUNTS` names the two bounds `crashes` and `losses`.

Many bounds depend on the `largest_constant` in the user's code. Offsets start at 0, so `offset > 5` is first true of
the seventh record. `least_bound_above(5)` is therefore 7. The `_MAX_` constants cap such growth, to limit the cost.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tidegauge.checker.kafka.machine.comparison.cells import cells_of
from tidegauge.checker.spec.bounds_table import Bounds, least_bound_above
from tidegauge.checker.spec.proof import COUNTS
from tidegauge.model.language.protocol import Protocol, State

#: No known loss or divergence needs more.
_SMALL: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}
_FIRST_LOOK: Final = {"log_size": 3, "records": 4, "epochs": 5, "crashes": 1, "losses": 1}
#: Small enough to search every state, but with the 3 records and 5 epochs that a second round of truncation needs.
LIVENESS: Final = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 3, "epochs": 5, "crashes": 0, "losses": 0}
_MAX_RECORDS: Final = 9
_MAX_EPOCHS: Final = 7
_MAX_CRASHES: Final = 5
_MAX_RECOVERY_SIZE: Final = 6
_MIN_LONG_LOG_SIZE: Final = 6
_WALK_LOG_SIZE: Final = 6
_WALK_EPOCHS: Final = 8
#: The variable that counts towards each bound. For a log, that is its length.
_COUNTERS: Final = {
    "log_size": "replicas.log",
    "records": "next_record",
    "epochs": "next_epoch",
    "crashes": "crashes_left",
    "losses": "losses_left",
}
# Each is (log_size, records, epochs, crashes, losses).
_COMPLETE_SEARCH_SIZES: Final = (
    (1, 1, 2, 0, 0),
    (1, 1, 2, 1, 1),
    (1, 1, 3, 1, 1),
    (2, 2, 3, 1, 1),
    (2, 2, 4, 1, 1),
    (2, 2, 4, 2, 2),
    (3, 3, 4, 2, 2),
)


def _log_bounds(size: int) -> dict[str, int]:
    """Return bounds with one record more than fits a log, so that even a full log can diverge."""
    return {"log_size": size, "records": size + 1}


class KafkaBounds:
    """Kafka's implementation of `BoundsTable`, for both the configurable model and the state machines."""

    # where a proof for all sizes selects its lemmas
    SMALL: Bounds = _SMALL
    # nearly every wrong truncation policy fails at these
    FIRST_LOOK: Bounds = _FIRST_LOOK
    # The (replicas, min ISR) at which to look for a bug if a proof covers only the spec's own numbers.
    OTHER_CLUSTERS: Sequence[tuple[int, int]] = ((2, 1), (2, 2), (3, 1), (3, 3), (4, 2), (4, 3), (5, 3))
    # Those at which to look for a stuck state. They are fewer, since each needs the original to be staged too.
    STUCK_CLUSTERS: Sequence[tuple[int, int]] = ((2, 1), (3, 3), (4, 2), (5, 3))
    # If a check stays undecided, complete searches at these bounds at least rule out a bug in small runs.
    COMPLETE_SEARCH_BOUNDS: tuple[Bounds, ...] = tuple(
        dict(zip(_SMALL, sizes, strict=True)) for sizes in _COMPLETE_SEARCH_SIZES
    )
    # used if the code cannot be analysed
    DEFAULT_LARGEST_CONSTANT: int = _MAX_RECORDS

    def fewest_replicas(self, spec_bounds: Bounds) -> Bounds:
        """Return enough replicas for a leader with a follower and for the min ISR, but no more than the spec has."""
        return {"replicas": min(spec_bounds["replicas"], max(2, spec_bounds.get("min_insync", 0)))}

    def at_least(self, size: int) -> Bounds:
        """Return the small bounds, each raised to at least this size."""
        return {name: max(small_value, size) for name, small_value in _SMALL.items()}

    def growing_bounds(self) -> Iterator[Bounds]:
        """Yield ever larger bounds at which to look for a bug that the small bounds hide.

        A search gets less deep if all bounds are large, so at first each entry raises only one kind above `_SMALL`:

            5 epochs and 4 records;  logs of 4;  3 crashes and losses
            6 epochs and 5 records;  logs of 5;  4 crashes and losses
            7 epochs and 6 records;  logs of 6;  5 crashes and losses
                                     logs of 7;  logs of 8

        The last two entries combine 7 epochs and 5 crashes and losses with logs of 5, and then of 8.
        """
        log_size = _SMALL["log_size"]
        for increase in range(1, _MAX_RECORDS - log_size):
            if (epochs := _SMALL["epochs"] + increase) <= _MAX_EPOCHS:
                yield _SMALL | {"records": log_size + increase, "epochs": epochs}
            yield _SMALL | _log_bounds(log_size + increase)
            if (crashes := _SMALL["crashes"] + increase) <= _MAX_CRASHES:
                yield _SMALL | dict.fromkeys(COUNTS, crashes)
        for size in (log_size + 2, _MAX_RECORDS - 1):
            yield dict.fromkeys(COUNTS, _MAX_CRASHES) | _log_bounds(size) | {"epochs": _MAX_EPOCHS}

    def for_walks(self, largest_constant: int) -> Iterator[Bounds]:
        """Yield generous bounds for random walks, and then smaller ones in case the states are too large to store."""
        size = min(max(least_bound_above(largest_constant), _WALK_LOG_SIZE), _MAX_RECORDS - 1)
        yield dict.fromkeys(COUNTS, _MAX_CRASHES) | {"log_size": size, "records": _MAX_RECORDS, "epochs": _WALK_EPOCHS}
        yield _FIRST_LOOK | _log_bounds(4)
        yield _FIRST_LOOK

    def list_walk_ceilings(self, protocol: Protocol) -> list[dict[int, int]]:
        """Return the limits from which each batch of random walks draws one.

        Each maps cells (scalars of the state, by number) to the highest value that a walk may give them. All leave one
        epoch for the search that follows a walk, and three in five also keep the logs short.
        """
        spare_epoch = {cell.number: cell.domain.high - 1 for cell in cells_of(protocol, "next_epoch")}
        lengths = [cell.number for cell in cells_of(protocol, "replicas.log")]
        short_logs = [spare_epoch | dict.fromkeys(lengths, length) for length in (1, 2, 3)]
        return [*short_logs, spare_epoch, spare_epoch]

    def measure_run(self, protocol: Protocol, states: Sequence[State]) -> Bounds:
        """Return how much of each bound a run uses. Crashes and losses count down, and the others up."""
        bounds = {}
        for name, variable in _COUNTERS.items():
            values = [state[cell.number] for cell in cells_of(protocol, variable) for state in states]
            bounds[name] = max(values) - min(values) if name in COUNTS else max(1, *values)
        return bounds

    def in_cluster(self, replicas: int, min_isr: int, raisable_bounds: Collection[str]) -> Bounds:
        """Return the bounds at which to look for a violation with this many replicas and this min ISR.

        Kafka should survive unclean stops of fewer than min ISR brokers, so allow min ISR - 1 crashes and losses if
        they are among the `raisable_bounds`. Logs get shorter as replicas are added, to keep the search affordable.
        """
        bounds = {"replicas": replicas, "min_insync": min_isr}
        bounds |= {name: min_isr - 1 for name in COUNTS if name in raisable_bounds and min_isr - 1 > _SMALL[name]}
        if replicas > 5:
            return bounds | {"log_size": 1, "records": 1, "epochs": 2}
        if replicas > 3:
            return bounds | _log_bounds(2)
        return bounds

    def for_thresholds(self, raisable_bounds: Collection[str]) -> Iterator[Bounds]:
        """Yield ever larger bounds, from 1 to 8. Each size is tried for one kind of bound, and then for all."""
        for size in range(1, _MAX_RECORDS):
            for names in (("log_size", "records"), ("epochs",), COUNTS, _SMALL):
                yield {name: size for name in names if name in raisable_bounds}

    def for_liveness(self, largest_constant: int) -> list[Bounds]:
        """Return bounds at which every state can be searched.

        Long logs come first, because a follower may get stuck only if it has much to truncate.
        """
        size = max(_MIN_LONG_LOG_SIZE, min(least_bound_above(largest_constant), _MAX_RECORDS))
        long_logs = LIVENESS | {"log_size": size, "records": size, "epochs": 2}
        # The long logs have few epochs. For a number beyond the logs of 2 in `LIVENESS`, add a size in between.
        if largest_constant > 2:
            return [long_logs, LIVENESS | {"log_size": 4, "records": 5, "epochs": 4}, LIVENESS]
        return [long_logs, LIVENESS]

    def for_recovery(self, largest_constant: int) -> Bounds:
        """Return the bounds for proving that the partition can recover. Fewer records or crashes hide known bugs."""
        size = min(max(_SMALL["records"], least_bound_above(largest_constant)), _MAX_RECOVERY_SIZE)
        return _SMALL | {"log_size": size, "records": size}

    def for_stuck_states(self, largest_constant: int) -> Bounds:
        """Return larger bounds at which to look for a state that cannot recover.

        A leader may stop writing at the constant, or a counter may run out after that many crashes. The epochs stay as
        in the spec, to which the check of recovery adds spare epochs by itself.
        """
        size = min(max(least_bound_above(largest_constant), _SMALL["records"] + 1), _MAX_RECOVERY_SIZE)
        return {name: size for name in _SMALL if name != "epochs"}


#: The bounds that `--stretch` raises, each with any partner that rises with it. Without its partner, a further record
#: would fit no log, and a further crash could lose nothing.
_STRETCH_PARTNERS: Final = {
    "epochs": "",
    "records": "log_size",
    "crashes": "losses",
    "replicas": "",
    "log_size": "",
    "losses": "",
}


def choose_stretched_bounds(used_bounds: Bounds) -> dict[str, str]:
    """Return the entries of `_STRETCH_PARTNERS` for the bounds that are worth raising."""
    names = {*used_bounds}
    if used_bounds.get("losses", 0) >= used_bounds.get("crashes", 0):
        names.discard("losses")  # every crash may lose records already
    return {name: partner for name, partner in _STRETCH_PARTNERS.items() if name in names}


def list_smaller_bounds(used_bounds: Bounds, min_isr: int) -> list[dict[str, int]]:
    """Return cheaper bounds to search first: the fewest replicas for min ISR, then one more with one record."""
    min_replicas = max(2, min_isr)
    limits = (
        {**_SMALL, "replicas": min_replicas},
        {**_SMALL, "replicas": min_replicas + 1, "records": 1, "log_size": 1},
    )
    # Keep only the limits that are below the spec's own bounds.
    sizes = [{name: limit for name, limit in caps.items() if limit < used_bounds.get(name, 0)} for caps in limits]
    return [bounds for bounds in sizes if bounds]

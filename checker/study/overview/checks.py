"""Gets the verdicts for the tables of `tidegauge overview`, each in the cheapest way.

A result comes from the cache of an earlier run if it can. Otherwise, for a spec whose search would be slow, the shipped
counterexamples are replayed. All other specs are checked.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.shipped_files import (
    locate_counterexamples,
)
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.rows import Row as PlanRow
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.commands.suite.cache_keys import answer_key
from tidegauge.checker.commands.suite.compare import Comparison, compare
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.outcome import Outcome, unfinished
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace.trace_file import file_name, load_within
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.methods.bounded_outcome import build_replayed_outcome
from tidegauge.checker.methods.known_runs import evidence_from_traces
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.study.overview.entries import REPLAYABLE
from tidegauge.model.errors import TraceError

# The method that one invariant's verdict names if its counterexample was replayed.
REPLAY: Final = "replay"


def check_with_cache(
    specs: Sequence[Spec], options: Options, observer: Observer, on_row: Callable[[int, Result], None], may_replay: bool
) -> Comparison:
    """Check the specs that have no cached result, and cache the conclusive results.

    `on_row` gets each spec's position and result as soon as that is known, so that the table can be printed gradually.
    """
    # Unless the user has changed a spec, use the smaller bounds in its table `[quick]`.
    specs = [spec.at_quick_bounds() if spec.is_as_written else spec for spec in specs]
    # A replay gives another result than a search, so the flag is part of the key. `kept()` is the cache on disk.
    keys = [answer_key(spec, options, str(may_replay)) for spec in specs]
    cache = options.kept()
    rows: dict[int, Result] = {}
    for position, key in enumerate(keys):
        if cached_result := recall(cache, key, tuple):
            outcome, traces = cached_result
            rows[position] = replace(finish_result(specs[position], outcome), traces=traces, is_cached=True)
            on_row(position, rows[position])
    uncached_positions = [position for position in range(len(specs)) if position not in rows]

    def record_result(number: int, row: Result) -> None:
        """Take the result of one check.

        `compare` numbers only the uncached specs, so map `number` back to a position.
        """
        if row.outcome._is_reusable:
            remember(cache, keys[uncached_positions[number]], (row.outcome, row.traces))
        rows[uncached_positions[number]] = row
        on_row(uncached_positions[number], row)

    compare(
        [specs[position] for position in uncached_positions],
        options,
        observer,
        record_result,
        _check=replay_or_check if may_replay else None,
    )
    return Comparison(tuple(rows[position] for position in range(len(specs))))


def replay_or_check(spec: Spec, options: Options, observer: Observer) -> Outcome:
    """Decide a spec by its shipped counterexamples if it is in `REPLAYABLE` and they suffice, or else check it.

    The command has set `options.method` to `AUTO`, a search and a proof, which overrides each spec's own method.
    """
    if spec.name not in REPLAYABLE:
        return decide_exactly(spec, options, observer)
    try:
        # This object builds the protocol, and keeps track of which invariants the evidence so far has decided.
        bounded_check = BoundedCheck.from_spec(spec, options, options.clock(observer))
        # Run a plan whose only method is the replay.
        bounded_check.run_plan([PlanRow("shipped traces", _replay_shipped_traces)])
    except KeyboardInterrupt as interruption:
        return unfinished(spec.invariants, reason_of(interruption))
    # Stop if the replay met a limit, such as the deadline, or has decided everything.
    if bounded_check.limit or not bounded_check.undecided_invariants:
        # The outcome as a whole names the method that was asked for, and each verdict in it names `REPLAY`.
        return build_replayed_outcome(bounded_check, method=AUTO)
    # A replayable spec may be too large for `AUTO` ever to end. So go back to the method in the spec's own file.
    return decide_exactly(spec, replace(options, method=None), observer)


def _replay_shipped_traces(bounded_check: BoundedCheck) -> Iterator[Evidence]:
    """Yield as evidence the shipped traces that still violate their invariant, in the expected number of steps."""
    spec = bounded_check.spec
    assert spec is not None
    for name in spec.invariants:
        # A trace that no longer replays gives no evidence, so its invariant gets an ordinary check.
        with suppress(TraceError):
            trace = load_within(
                locate_counterexamples(spec.name) / file_name(spec, name), spec, bounded_check.protocol
            ).trace
            if (trace.predicate.name, len(trace.steps)) == (name, spec.expect[name].steps):
                yield from evidence_from_traces(bounded_check, [trace], REPLAY)

"""The results of `overview`: from an earlier run, by replay, or by a check."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._commands.suite.compare import Comparison, compare
from tidegauge.checker._commands.suite.result_cache import answer_key, recall, remember
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.outcome import Outcome, unfinished
from tidegauge.checker._core.trace.trace_file import file_name, load_within
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.rows import Row as PlanRow
from tidegauge.checker._decide.methods.known_runs import along
from tidegauge.checker._decide.outcome.bounded import replayed_outcome
from tidegauge.checker._kafka.overview.entries import REPLAYABLE
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.model.errors import TraceError

REPLAY: Final = "replay"


def checked(
    specs: Sequence[Spec], options: Options, observer: Observer, on_row: Callable[[int, Row], None], replays: bool
) -> Comparison:
    """As `compare`, but conclusive results are kept between runs."""
    specs = [spec.at_quick_bounds() if spec.is_as_written else spec for spec in specs]
    keys = [answer_key(spec, options, str(replays)) for spec in specs]
    store = options.kept()
    rows: dict[int, Row] = {}
    for position, key in enumerate(keys):
        if kept := recall(key, store):
            rows[position] = Row(specs[position], *kept, _is_cached=True)
            on_row(position, rows[position])
    left = [position for position in range(len(specs)) if position not in rows]

    def done(number: int, row: Row) -> None:
        if row.outcome._is_reusable:
            remember(keys[left[number]], (row.outcome, row.traces), store)
        rows[left[number]] = row
        on_row(left[number], row)

    compare([specs[each] for each in left], options, observer, done, _check=replay_or_check if replays else None)
    return Comparison(tuple(rows[position] for position in range(len(specs))))


def replay_or_check(spec: Spec, options: Options, observer: Observer) -> Outcome:
    if spec.name not in REPLAYABLE:
        return check(spec, options, observer)
    try:
        inquiry = BoundedCheck.of(spec, options, options.clock(observer))
        inquiry.run_plan([PlanRow("shipped traces", _shipped_traces)])
    except KeyboardInterrupt as interruption:
        return unfinished(spec.invariants, reason_of(interruption))
    if inquiry.limit or not inquiry.undecided:
        return replayed_outcome(inquiry, AUTO)
    # The spec's own method: no search of current/kafka would end, so it replays the runs that it lists.
    return check(spec, replace(options, method=None), observer)


def _shipped_traces(inquiry: BoundedCheck) -> Iterator[Evidence]:
    """Those that violate their invariant in the expected number of steps."""
    spec = inquiry.spec
    assert spec is not None
    for name in spec.invariants:
        with suppress(TraceError):
            trace = load_within(counterexamples_folder() / file_name(spec, name), spec, inquiry.protocol).trace
            if (trace.predicate.name, len(trace.steps)) == (name, spec.expect[name].steps):
                yield from along(inquiry, [trace], REPLAY)

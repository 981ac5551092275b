"""Checks several specs, in parallel processes if possible, for `tidegauge compare`, `diff` and sweeps.

The rows come back in the order of the specs, whatever the number of processes. If a process dies, its spec is
inconclusive, so the comparison cannot pass.
"""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import TypeAlias

from tidegauge.checker.base.notes import Note, send_note, warn_cannot_hold
from tidegauge.checker.base.observer import SILENT, Observer, Stoppable
from tidegauge.checker.base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker.base.stopping import Interruption
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.command import EXACT
from tidegauge.checker.commands.suite.verdict import attach_judgement, check_design
from tidegauge.checker.core.result.outcome import Outcome, unfinished
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace.trace_file import render
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.review.comparison.design import with_code_findings
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode
from tidegauge.model.internal.seen import snapshot


@dataclass(frozen=True, slots=True)
class Comparison:
    """The rows, in the order asked for."""

    rows: tuple[Result, ...]

    @property
    def exit_code(self) -> ExitCode:
        """Failed if a verdict differs from what its spec expects, else inconclusive if any check is, else passed."""
        if any(row.is_unexpected for row in self.rows):
            return ExitCode.FAILED
        inconclusive = any(row.outcome.reasons for row in self.rows)
        return ExitCode.INCONCLUSIVE if inconclusive else ExitCode.PASSED


#: Gets each row, with its position, as soon as it is known.
_OnRow: TypeAlias = Callable[[int, Result], None]
_Check: TypeAlias = Callable[[Spec, Options, Observer], Outcome | Result]


# `snapshot` reads each of the user's files only once, so that a save does not mix two versions.
@snapshot()
def compare(
    specs: Sequence[Spec],
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    on_row: _OnRow = lambda _position, _row: None,
    *,
    _check: _Check | None = None,  # `tidegauge overview` gives its own, to replay known runs first
) -> Comparison:
    """Check every spec, at its quick bounds if it has any. Ctrl-C leaves the specs not finished inconclusive."""
    # A spec's file may list smaller, "quick" bounds for a fast run. But a spec that flags have changed keeps the bounds
    # that the user asked for.
    sized_specs = [spec.at_quick_bounds() if spec.is_as_written else spec for spec in specs]
    check_all = _check_in_parallel if processes_for(len(sized_specs), options.processes) > 1 else _check_sequentially
    return Comparison(tuple(check_all(sized_specs, options, observer, on_row, _check or _decide_row)))


def _decide_row(spec: Spec, options: Options, observer: Observer) -> Outcome:
    """Judge a user's design, at one size. A row of the shipped models only answers a question."""
    if spec.code and not spec.section:
        outcome = attach_judgement(check_design(spec, options, observer, EXACT))
        return replace(outcome, _scenarios=())  # their traces cannot be sent to another process
    return decide_exactly(spec, options, observer)


def _check_sequentially(
    specs: Sequence[Spec], options: Options, observer: Observer, on_row: _OnRow, check_spec: _Check
) -> Iterator[Result]:
    is_interrupted = False
    for index, spec in enumerate(specs):
        observer.spec(f"{index} of {len(specs)} specs done, {spec.name}")
        row = (
            _make_unfinished_row(spec, Stopped.INTERRUPTED)
            if is_interrupted
            else _check_row(spec, options, observer, check_spec)
        )
        is_interrupted = row.outcome.was_interrupted
        on_row(index, row)
        yield row


def _make_unfinished_row(spec: Spec, stop_reason: Stopped) -> Result:
    return finish_result(spec, with_code_findings(spec, unfinished(spec.invariants, stop_reason)))


def _check_row(spec: Spec, options: Options, observer: Observer, check_spec: _Check) -> Result:
    """Check one spec. The traces become text, so that the row can be sent to another process."""
    result = check_spec(spec, options, observer)
    if isinstance(result, Outcome):  # which is not judged
        result = finish_result(spec, with_code_findings(spec, result))
    outcome = result.outcome
    traces = {invariant.name: render(invariant.trace, spec) for invariant in outcome.invariants if invariant.trace}
    return replace(result, spec=result.checked_spec, outcome=outcome.without_traces(), traces=traces)


# Several at a time


class _WarningRelay(Stoppable):
    """The observer in a worker process. It shows no progress, and ends the check when the parent asks for that.

    A check calls `_cannot_hold` with a warning that must not wait, such as "this search can find a trace but cannot end
    in `holds`". The warning goes to the parent as a `Note`, where `receive_result` hands it to the real observer.
    """

    def _cannot_hold(self, message: str) -> None:
        send_note(message)


def _check_row_in_worker(spec: Spec, options: Options, check_spec: _Check) -> Result | Exception:
    try:
        return _check_row(spec, options, _WarningRelay(), check_spec)
    except Exception as error:  # noqa: BLE001  # the receiver raises it
        return error


def _check_in_parallel(
    specs: Sequence[Spec], options: Options, observer: Observer, on_row: _OnRow, check_spec: _Check
) -> list[Result]:
    """Check the specs in parallel processes. Model errors and the like are raised as in a sequential run: specs start
    in order, so the error is that of the first spec that has one. No spec starts once an error is known."""
    rows: dict[int, Result] = {}
    errors: dict[int, Exception] = {}

    def receive_result(number: int, result: WorkResult) -> None:
        """Take a worker's warning, or the one final result that `side_by_side` delivers for every spec.

        A spec that never starts, because of Ctrl-C or the deadline, gets a result without a value, and so has a row.
        """
        if isinstance(result.value, Note):
            warn_cannot_hold(observer, result.value.text)
            return
        observer.spec(f"{len(rows) + len(errors) + 1} of {len(specs)} specs done")
        if isinstance(result.value, Exception):
            errors[number] = result.value
        else:
            # A worker that returned no row was either stopped by this process, or died with an exit code.
            stop_reason = options.why_stopped if result.exit is None else Stopped.DIED
            spec = specs[number]
            rows[number] = result.value or _make_unfinished_row(spec, stop_reason)
            on_row(number, rows[number])

    observer.spec(f"0 of {len(specs)} specs done")
    observer.phase("checking")
    interruption = Interruption(signal.SIGINT, signal.SIGTERM)
    with interruption.heeded():
        tasks = takewhile(lambda _: not errors, ((spec, options, check_spec) for spec in specs))
        side_by_side(
            _check_row_in_worker,
            tasks,
            interruption,
            receive_result,
            options.deadline or float("inf"),
            options.processes,
        )
    if errors:
        raise errors[min(errors)]
    return [rows[number] for number in range(len(specs))]

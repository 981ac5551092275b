"""Warns if a check has not used a counterexample that the spec lists. The warnings change no verdict.

Under `violated_by`, a spec may list the steps of the counterexample that it expects, so that a replay replaces the
search. If the check has reported another counterexample, or none, the user should know why: either the steps are no
counterexample, or something else called for a search.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.limits import optional_work
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.choose_plan import needing_search
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.account import LISTED
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace import Trace, compact
from tidegauge.checker.core.trace.compact import run_of, sort_step_arguments
from tidegauge.checker.options import SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.expectations import VIOLATED_BY
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model.errors import ModelFault, TraceError
from tidegauge.model.language.recovery import RECOVERABILITY


def warn_of_unused_runs(conclusion: Conclusion) -> Iterator[Finding]:
    """Yield a caveat for each listed run that is not the reported counterexample of its property."""
    spec = conclusion.spec
    outcome = conclusion.build_outcome()
    listed_runs = {name: expectation._run for name, expectation in spec.expect.items() if expectation._run}
    for verdict in outcome.invariants:
        if verdict.name not in listed_runs:
            continue
        # The outcome notes if the listed runs have replaced the search. That note does not cover `Recoverability`,
        # which is checked separately, so its steps are compared.
        is_replayed = outcome._account.replayed == LISTED and verdict.name != RECOVERABILITY
        is_used = verdict.trace and (is_replayed or _has_same_steps(verdict.trace, listed_runs[verdict.name]))
        if not is_used:
            reason = _explain_invalid_run(spec, verdict, conclusion.clock) or _explain_skipped_run(
                spec, verdict, conclusion.options
            )
            text = f"The steps under {VIOLATED_BY} for {verdict.name} were not used as listed, since {reason}."
            yield Finding(FindingKind.UNUSED_RUN, text, EXPECT)


def _has_same_steps(trace: Trace, run: tuple[str, ...]) -> bool:
    # Steps are compared as text, and the user may have written their arguments in another order.
    return run_of(trace) == tuple(sort_step_arguments(trace.protocol, text) for text in run)


def _explain_invalid_run(spec: Spec, verdict: InvariantOutcome, clock: Clock) -> str:
    """Say why the listed steps are no counterexample. Return "" if they are valid, or if a limit ends the replay."""
    try:
        # `optional_work` leaves the block silently at a limit, and `window` gives each unbounded bound a number.
        with optional_work(), clock.phase("replaying"):
            protocol = spec.window().protocol()
            (goal,) = (prop for prop in (*protocol.invariants, *protocol.progress) if prop.name == verdict.name)
            compact.replayed({"steps": list(spec.expect[verdict.name]._run)}, protocol, goal)
    except (TraceError, ModelFault) as error:
        return f"they are no counterexample: {str(error).rstrip('.')}"
    return ""


def _explain_skipped_run(spec: Spec, verdict: InvariantOutcome, options: Options) -> str:
    """Say why the check did not use listed steps that are valid."""
    # `needing_search` returns the user's flags that work only with a complete search.
    if options.method or needing_search(options):
        return "an option chose the method"
    if verdict.name == RECOVERABILITY:
        return "the check ended before their turn"
    if spec.queries or spec.document.data.get("method") == SEARCH:
        return "a search was asked for"
    rule = "lists replace a search only at fixed bounds, if every checked property is an invariant that has one"
    names_without_run = [name for name in spec.invariants if not (name in spec.expect and spec.expect[name]._run)]
    return f"{rule} (none for {listed(names_without_run)})" if names_without_run else rule


def lists_runs(conclusion: Conclusion) -> bool:
    """The spec lists a counterexample under `violated_by`."""
    return any(expectation._run for expectation in conclusion.spec.expect.values())


UNUSED_RUNS: Final = Row("unused runs", warn_of_unused_runs, when=[lists_runs])

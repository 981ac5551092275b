"""Compares a user's code with the shipped code after the verdicts, first at the bounds that the report shows.

Those may be logs of 3 records, while a proof covers logs of any length. A new guard `offset < 5` forbids nothing in the
short logs, but the proof may rely on it. `unreported_scopes` finds the bounds of such proofs, and
`compare_at_larger_bounds` compares again there.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.notes import report_partial_outcome
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import CodeCompared
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.review.comparison.design import (
    describe_assumptions,
    find_code_findings,
    find_further_assumptions,
)
from tidegauge.checker.review.conditions import (
    tests_vacuity,
)
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec.proof import CLUSTER


def compare_with_original(conclusion: Conclusion) -> Iterator[CodeCompared]:
    """Collect the spec's caveats, and compare its code with the shipped rules that the code replaces.

    No restriction can make a run wrong, so the answer to `--reach` needs the comparison only if it lacks a run.
    """
    outcome = conclusion.build_outcome()
    if outcome.is_answered:
        yield CodeCompared(Findings(tuple(caveats_of(conclusion.spec))))
        return
    if conclusion.spec.code:
        # Hand over the verdicts first, in case a gate stops this process during the comparison.
        report_partial_outcome(conclusion.clock.observer, outcome)
        conclusion.clock.observer.phase(COMPARING)
    # This call makes the comparison, with a solver, and may take long.
    yield CodeCompared(find_code_findings(conclusion.spec, outcome))


def unreported_scopes(conclusion: Conclusion) -> list[tuple[dict[str, int], set[str]]]:
    """Return the bounds at which invariants hold, other than the bounds that the report shows.

    An entry such as `({"replicas": 3}, {"log_size", "epochs"})` has the fixed bounds, and those of any value.
    Replicas and min ISR (`CLUSTER`) are never among the latter: a proof for any cluster makes its own comparison.
    """
    outcome = conclusion.build_outcome()
    # The outcome has a spec of its own if the checker chose the bounds. Otherwise the report shows the user's spec.
    shown_spec = outcome._spec or conclusion.spec
    # `is_about_runs` marks temporal properties. `_bounds` pairs each name with a number, or with text for any size.
    holding_invariants = (
        verdict for verdict in outcome.invariants if verdict.verdict is Verdict.HOLDS and not verdict.is_about_runs
    )
    scopes = []
    for bounds in dict.fromkeys(verdict._bounds for verdict in holding_invariants):
        fixed_bounds = {name: value for name, value in bounds if isinstance(value, int)}
        symbolic_bounds = {name for name, _ in bounds} - {*fixed_bounds, *CLUSTER}
        # The report covers these bounds if the same ones are unlimited, and the fixed ones have the same values.
        is_shown = (
            symbolic_bounds == set(shown_spec.unbounded) and fixed_bounds.items() <= shown_spec.all_bounds().items()
        )
        if not is_shown:
            scopes.append((fixed_bounds, symbolic_bounds))
    return scopes


def compare_at_larger_bounds(conclusion: Conclusion) -> Iterator[Difference | Finding]:
    """Report what the edit assumes in `unreported_scopes`, but not at the bounds that the report shows."""
    shown_spec = conclusion.build_outcome()._spec or conclusion.spec
    for fixed_bounds, symbolic_bounds in unreported_scopes(conclusion):
        with conclusion.clock.phase(COMPARING):
            # A comparison needs finite sizes, so each unlimited bound gets a value above the constants in the edit.
            proved_spec = raise_bounds_above_constants(shown_spec._resized(fixed_bounds), symbolic_bounds)
            finite_shown_spec = shown_spec.window()  # the same spec, but with a number for `--epochs unbounded`
            reported = describe_assumptions(raise_bounds_above_constants(finite_shown_spec, shown_spec.unbounded))
            findings = [*find_further_assumptions(proved_spec, reported)]
        yield from findings


def holds_beyond_shown_bounds(conclusion: Conclusion) -> bool:
    """An invariant holds at larger bounds than those that the report shows."""
    return bool(unreported_scopes(conclusion))


COMPARISON: Final = Row("comparison with the original", compare_with_original, when=[tests_vacuity])
COMPARISON_AT_VERDICT_BOUNDS: Final = Row(
    "comparison at the verdict's bounds", compare_at_larger_bounds, when=[holds_beyond_shown_bounds]
)

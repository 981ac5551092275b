"""Words the short report of `tidegauge assess`, which tells an operator whether their Kafka settings can lose data.

The results are a table with a row for each group of topics (`GroupResult`) and a column for each failure scenario, such
as a power loss. Each `Cell` has an `answer` with the verdict, and after a loss a `fix`: the result of looking for
stricter settings that prevent it. A row exists twice, in `_released` for Kafka as released, and in `cells` as if its
known bugs were fixed.

`report.py` prints this table as a few sentences. `verdict_texts` joins a row's scenarios that have the same verdict, as
in "If bugs were fixed, no loss: X, Y." for the scenarios X and Y. `bug_texts` joins the bugs that have the same remedy.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.text import Style, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.report.verdicts import STYLE_OF
from tidegauge.checker.study.operations.assess.assessment import (
    RAISED_MIN_ISR_WARNING,
    Assessment,
    BugResult,
    Cell,
    GroupResult,
    collect_fix_warnings,
)
from tidegauge.checker.study.operations.assess.bugs import TRIGGERS, not_assessed
from tidegauge.checker.study.operations.assess.fixes import costs
from tidegauge.checker.study.operations.assess.report_plan import build_advice_plan, format_group_suffix, shorten_plan
from tidegauge.checker.study.operations.assess.report_words import add_scenario_bounds, pairs
from tidegauge.checker.study.operations.assess.settings import EPOCHS, RECORDS
from tidegauge.model.study.bugs import RAISED_MIN_ISR


def verdict_texts(result: GroupResult) -> Iterator[tuple[str, Style]]:
    # Every scenario includes leader elections, so a loss that needs nothing else settles them all.
    if any(cell._by_elections for cell in result._released):
        yield "As released: CAN LOSE DATA in every scenario, by elections alone.", Style.BAD
    else:
        yield from _list_scenarios_by_verdict("As released", result._released)
        checked_scenarios = {cell.scenario for cell in result._released}
        if unchecked := [cell.scenario.name for cell in result.cells if cell.scenario not in checked_scenarios]:
            yield f"As released, not checked with --quick: {', '.join(unchecked)}.", Style.WARNING
    yield from _list_scenarios_by_verdict("If bugs were fixed", result.cells)
    # A fix without an `answer` means that no safe settings were found. It is conclusive if every change was shown to
    # lose data.
    unfixed = [(cell.scenario.name, cell.fix) for cell in result.cells if cell.fix and not cell.fix.answer]
    for is_conclusive, words in ((True, "No stricter setting avoids"), (False, "No setting is known to avoid")):
        if names := [name for name, fix in unfixed if fix.is_conclusive is is_conclusive]:
            yield f"{words} the loss in: {', '.join(names)}.", Style.BAD


def _list_scenarios_by_verdict(label: str, cells: Sequence[Cell]) -> Iterator[tuple[str, Style]]:
    words = {Verdict.VIOLATED: "CAN LOSE DATA", Verdict.INCONCLUSIVE: "inconclusive", Verdict.HOLDS: "no loss"}
    for verdict, word in words.items():
        names_by_reason: dict[str, list[str]] = {}
        for cell in (cell for cell in cells if cell.answer.verdict is verdict):
            reason = cell.answer.reason if verdict is Verdict.INCONCLUSIVE else ""
            names_by_reason.setdefault(reason, []).append(add_scenario_bounds(cell.scenario.name, cell))
        for reason, names in names_by_reason.items():
            yield f"{label}, {word}: {', '.join(names)}{reason and f'; {reason}'}.", STYLE_OF[verdict]


def bug_texts(assessment: Assessment) -> Iterator[str]:
    """List Kafka's known bugs by what avoids them, and then warn of bugs that the advised settings would bring."""
    yield from _list_bugs_by_protection(assessment)
    yield f"Not assessed: {', '.join(bug.name for bug in not_assessed(assessment.release))}."
    yield from _warn_of_advised_settings(assessment)


def _list_bugs_by_protection(assessment: Assessment) -> Iterator[str]:
    """Yield sentences such as `No loss in elections in group 2: BUG, BUG.`"""
    # Collect the groups of topics in which a bug has the same remedy.
    group_numbers: dict[tuple[str, str], list[int]] = {}
    for result in assessment.groups:
        # `TRIGGERS` has the bugs that `assess` models.
        for bug_result in (candidate for candidate in result.bugs if candidate.bug in TRIGGERS):
            protection = _describe_protection(result, bug_result)
            group_numbers.setdefault((protection, bug_result.bug.name), []).append(result.number)
    # Bugs with the same remedy in the same groups share a sentence.
    bugs_by_heading: dict[str, list[str]] = {}
    for (protection, name), numbers in group_numbers.items():
        bugs_by_heading.setdefault(protection + format_group_suffix(numbers, assessment), []).append(name)
    yield from (f"{protection}: {', '.join(bugs)}." for protection, bugs in bugs_by_heading.items())


def _warn_of_advised_settings(assessment: Assessment) -> list[str]:
    """Warn that raising min ISR or enabling eligible leader replicas (ELR) exposes bugs, if that is advised."""
    # The report opens with a list of advised steps, each `against` some bugs. If a step already guards against the bug
    # that comes with raising min ISR, that warning is not repeated.
    covered_by_plan = {name for step in shorten_plan(build_advice_plan(assessment)) for name in step.against}
    warnings = {text for result in assessment.groups for text in collect_fix_warnings(result, assessment.release)}
    if RAISED_MIN_ISR.name in covered_by_plan:
        warnings.discard(RAISED_MIN_ISR_WARNING)
    return sorted(warnings)


def _describe_protection(result: GroupResult, bug_result: BugResult) -> str:
    """Return the heading to list a bug under. It depends on which settings avoid the bug (`_protection`):

        stricter-settings   Avoided in elections by min.insync.replicas=3, but any outage then stops writes
        current-settings    No loss in elections, process-crash
        none                No stricter setting avoids
        no-elr              Lose data with ELR
        unknown             Lose data in power-loss

    The last two say "Not ruled out" unless a run that loses data was found.
    """
    scenarios = ", ".join(add_scenario_bounds(cell.scenario.name, cell) for cell in bug_result.cells)
    # A fix is sought only if the bug's first scenario loses data. Checking stops at a loss, so that is the only cell.
    if bug_result._protection == "stricter-settings" and (fix := bug_result.cells[0].fix):
        cost = "; ".join(costs(result.group.settings, fix.changes).values())
        return f"Avoided in {scenarios} by {listed(pairs(fix.changes))}, but {cost}"
    if bug_result._protection == "current-settings":
        return f"No loss in {scenarios}"
    if bug_result._protection == "none":
        return "No stricter setting avoids"
    losing_scenario = next(
        (add_scenario_bounds(cell.scenario.name, cell) for cell in bug_result.cells if cell.answer._loss), ""
    )
    heading = "Lose data" if losing_scenario else "Not ruled out"
    if bug_result.bug.needs_elr:
        return heading + " with ELR"
    return f"{heading} in {losing_scenario}" if losing_scenario else heading


ASSUMPTIONS: Final = (
    f'"No loss" is about a model: {RECORDS} records, {EPOCHS} leader epochs, one scenario (one power loss or '
    "failed disk, or two crashes), no delayed fetch, nothing that is not assessed. So are the plan's settings, "
    "which assume the bugs fixed. No release has the fixes; see `tidegauge conform fixes`."
)

"""Words the verdicts of the short report of `assess` for `report.py`, stating each bug and assumption only once.

A group of topics has a cell (a verdict with its evidence) for each failure scenario: in `_released` for Kafka as
released, and in `cells` with the known bugs fixed. A cell has a counterexample in `answer._loss`, and `fix.answer` if
stricter settings prevent that loss.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import Style, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._operations.assess.assessment import (
    RAISED_MIN_ISR_WARNING,
    Assessment,
    BugResult,
    Cell,
    GroupResult,
    collect_fix_warnings,
)
from tidegauge.checker._operations.assess.bugs import TRIGGERS, not_assessed
from tidegauge.checker._operations.assess.fixes import costs
from tidegauge.checker._operations.assess.report_plan import build_advice_plan, format_group_suffix, shorten_plan
from tidegauge.checker._operations.assess.report_words import add_scenario_bounds, pairs
from tidegauge.checker._operations.assess.settings import EPOCHS, RECORDS
from tidegauge.model.kafka._bugs import RAISED_MIN_ISR


def verdict_texts(result: GroupResult) -> Iterator[tuple[str, Style]]:
    if any(cell._by_elections for cell in result._released):
        yield "As released: CAN LOSE DATA in every scenario, by elections alone.", Style.BAD
    else:
        yield from _list_scenarios_by_verdict("As released", result._released)
        checked_scenarios = {cell.scenario for cell in result._released}
        if unchecked := [cell.scenario.name for cell in result.cells if cell.scenario not in checked_scenarios]:
            yield f"As released, not checked with --quick: {', '.join(unchecked)}.", Style.WARNING
    yield from _list_scenarios_by_verdict("If bugs were fixed", result.cells)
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
    """List the bugs by what avoids them. Then warn of the bugs that the advised changes bring, unless the report's
    opening advice already has the precaution.
    """
    groups: dict[tuple[str, str], list[int]] = {}
    for result in assessment.groups:
        # `TRIGGERS` has the bugs that `assess` models.
        for bug_result in (candidate for candidate in result.bugs if candidate.bug in TRIGGERS):
            groups.setdefault((_describe_protection(result, bug_result), bug_result.bug.name), []).append(result.number)
    names: dict[str, list[str]] = {}
    for (protection, name), numbers in groups.items():
        names.setdefault(protection + format_group_suffix(numbers, assessment), []).append(name)
    yield from (f"{protection}: {', '.join(bugs)}." for protection, bugs in names.items())
    yield f"Not assessed: {', '.join(bug.name for bug in not_assessed(assessment.release))}."
    covered_by_plan = {name for step in shorten_plan(build_advice_plan(assessment)) for name in step.against}
    for text in sorted(
        {text for result in assessment.groups for text in collect_fix_warnings(result, assessment.release)}
    ):
        if text != RAISED_MIN_ISR_WARNING or RAISED_MIN_ISR.name not in covered_by_plan:
            yield text


def _describe_protection(result: GroupResult, bug_result: BugResult) -> str:
    """Return the heading to list a bug under. `_protection` says which settings were shown to avoid the bug."""
    scenarios = ", ".join(add_scenario_bounds(cell.scenario.name, cell) for cell in bug_result.cells)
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
    suffix = " with ELR" if bug_result.bug.needs_elr else losing_scenario and f" in {losing_scenario}"
    return ("Lose data" if losing_scenario else "Not ruled out") + suffix


ASSUMPTIONS: Final = (
    f'"No loss" is about a model: {RECORDS} records, {EPOCHS} leader epochs, one scenario (one power loss or '
    "failed disk, or two crashes), no delayed fetch, nothing that is not assessed. So are the plan's settings, "
    "which assume the bugs fixed. No release has the fixes; see `tidegauge conform fixes`."
)

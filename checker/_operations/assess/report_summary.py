"""The verdicts of the short report of `assess`, with each known bug and each assumption stated once."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import Style, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._operations.assess.assessment import (
    RAISING,
    Assessment,
    BugResult,
    Cell,
    GroupResult,
    warnings_of,
)
from tidegauge.checker._operations.assess.bugs import TRIGGERS, not_assessed
from tidegauge.checker._operations.assess.fixes import costs
from tidegauge.checker._operations.assess.report_plan import in_groups, plan, shortened
from tidegauge.checker._operations.assess.report_words import extended, pairs
from tidegauge.checker._operations.assess.settings import EPOCHS, RECORDS
from tidegauge.model.kafka._bugs import RAISED_MIN_ISR


def verdict_texts(result: GroupResult) -> Iterator[tuple[str, Style]]:
    if any(cell._by_elections for cell in result._released):
        yield "As released: CAN LOSE DATA in every scenario, by elections alone.", Style.BAD
    else:
        yield from _by_verdict("As released", result._released)
        checked = {cell.scenario for cell in result._released}
        if unchecked := [cell.scenario.name for cell in result.cells if cell.scenario not in checked]:
            yield f"As released, not checked with --quick: {', '.join(unchecked)}.", Style.WARNING
    yield from _by_verdict("If bugs were fixed", result.cells)
    unfixed = [(cell.scenario.name, cell.fix) for cell in result.cells if cell.fix and not cell.fix.answer]
    for is_sure, words in ((True, "No stricter setting avoids"), (False, "No setting is known to avoid")):
        if names := [name for name, fix in unfixed if fix.is_conclusive is is_sure]:
            yield f"{words} the loss in: {', '.join(names)}.", Style.BAD


def _by_verdict(rules: str, cells: Sequence[Cell]) -> Iterator[tuple[str, Style]]:
    words = {Verdict.VIOLATED: "CAN LOSE DATA", Verdict.INCONCLUSIVE: "inconclusive", Verdict.HOLDS: "no loss"}
    for verdict, word in words.items():
        alike: dict[str, list[str]] = {}
        for cell in (cell for cell in cells if cell.answer.verdict is verdict):
            reason = cell.answer.reason if verdict is Verdict.INCONCLUSIVE else ""
            alike.setdefault(reason, []).append(extended(cell.scenario.name, cell))
        for reason, names in alike.items():
            yield f"{rules}, {word}: {', '.join(names)}{reason and f'; {reason}'}.", STYLE_OF[verdict]


def bug_texts(found: Assessment) -> Iterator[str]:
    """By what avoids them, and then those that the advised changes bring, unless the plan has their precaution."""
    groups: dict[tuple[str, str], list[int]] = {}
    for result in found.groups:
        for each in (each for each in result.bugs if each.bug in TRIGGERS):
            groups.setdefault((_protection(result, each), each.bug.name), []).append(result.number)
    names: dict[str, list[str]] = {}
    for (protection, name), numbers in groups.items():
        names.setdefault(protection + in_groups(numbers, found), []).append(name)
    yield from (f"{protection}: {', '.join(bugs)}." for protection, bugs in names.items())
    yield f"Not assessed: {', '.join(bug.name for bug in not_assessed(found.release))}."
    shown = {name for step in shortened(plan(found)) for name in step.against}
    for text in sorted({text for each in found.groups for text in warnings_of(each, found.release)}):
        if text != RAISING or RAISED_MIN_ISR.name not in shown:
            yield text


def _protection(result: GroupResult, each: BugResult) -> str:
    checked = ", ".join(extended(cell.scenario.name, cell) for cell in each.cells)
    if each._protection == "stricter-settings" and (fix := each.cells[0].fix):
        cost = "; ".join(costs(result.group.settings, fix.changes).values())
        return f"Avoided in {checked} by {listed(pairs(fix.changes))}, but {cost}"
    if each._protection == "current-settings":
        return f"No loss in {checked}"
    if each._protection == "none":
        return "No stricter setting avoids"
    lost = next((extended(cell.scenario.name, cell) for cell in each.cells if cell.answer._loss), "")
    where = " with ELR" if each.bug.needs_elr else lost and f" in {lost}"
    return ("Lose data" if lost else "Not ruled out") + where


ASSUMPTIONS: Final = (
    f'"No loss" is about a model: {RECORDS} records, {EPOCHS} leader epochs, one scenario (one power loss or '
    "failed disk, or two crashes), no delayed fetch, nothing that is not assessed. So are the plan's settings, "
    "which assume the bugs fixed. No release has the fixes; see `tidegauge conform fixes`."
)

"""Words the answer of `tidegauge assess` to "can these topics lose data?", for the terminal and HTML reports.

Topics are assessed in groups, against failure scenarios such as a power loss. The result for one scenario is a `Cell`.
Its `answer` has the verdict, the method that found it, and any run that loses data (`_loss`). Its `fix` is the outcome
of trying stricter settings, and has an `answer` only if some were safe. A cell thus becomes a row such as "CAN LOSE
DATA (search, 6 steps)", with advice such as "fix in the model: acks=all".

`sections` arranges a group's rows in three parts, which tell Kafka's bugs apart from weak settings:

    _released_rows   Kafka with its known bugs, from `result._released`
    _bug_rows        each bug alone, in scenarios that are otherwise safe, from `result.bugs`
    _fixed_rows      Kafka without those bugs, from `result.cells`

ELR is Kafka's optional feature of eligible leader replicas (KIP-966). Some bugs occur only while it is on.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple

from tidegauge.checker.base.text import listed, steps_text
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.study.operations.assess.assessment import BugResult, Cell, Fix, GroupResult, InterimResult
from tidegauge.checker.study.operations.assess.bugs import TRIGGERS, list_assumed_fixes, not_assessed
from tidegauge.checker.study.operations.assess.decide import Answer
from tidegauge.checker.study.operations.assess.fixes import costs
from tidegauge.checker.study.operations.assess.settings import ELR
from tidegauge.model.study.bugs import DISABLED_ELR, DROPPED_DIRECTORY
from tidegauge.model.study.releases import Release

_DISABLE_ELR_ADVICE: Final = (
    f"a setting protects against each bug above that needs ELR: {ELR}=0, but then one failed disk can lose data; "
    f"{DISABLED_ELR.mitigation}"
)


class Row(NamedTuple):
    """One or more results that read the same. `cell` is the first of them."""

    title: str
    cell: Cell
    advice: str = ""

    @property
    def changes(self) -> Mapping[str, str]:
        return self.cell.fix.changes if self.cell.fix else {}


class Section(NamedTuple):
    """A part of a group's report. The `notes` follow the rows."""

    heading: str
    rows: list[Row]
    notes: list[str]


def pairs(settings: Mapping[str, str]) -> list[str]:
    return [f"{name}={value}" for name, value in settings.items()]


def verdict_text(answer: Answer) -> str:
    if answer._loss:
        return f"CAN LOSE DATA ({answer.method}, {steps_text(len(answer._loss.run))})"
    return f"no loss ({answer.method}) in the model" if answer.verdict is Verdict.HOLDS else "inconclusive"


def finding_text(found: InterimResult) -> str:
    """Return the progress line for one result, which is shown while the other results are still open."""
    cell = found.cell
    if found.as_released:
        rules = "as released"
    else:
        rules = f"with {found.bug.name}" if found.bug else "if bugs were fixed"
    text = _fix_text(cell.fix) if cell.fix else verdict_text(cell.answer)
    return f"group {found.group}, {cell.scenario.name} {rules}: {text}"


def cost_text(result: GroupResult, row: Row) -> str:
    """Return the drawbacks of the settings that the row recommends, or an empty string."""
    cost_by_setting = costs(result.group.settings, row.changes)
    return f"cost: {'; '.join(cost_by_setting.values())}" if cost_by_setting else ""


def assumptions(release: Release, cell: Cell, answer: Answer | None = None) -> dict[str, Any] | None:
    """Return what a "no loss" rests on, besides its bounds. Pass `answer` to ask about a fix instead of the cell."""
    answer = answer or cell.answer
    if answer.verdict is not Verdict.HOLDS:
        return None
    # Read from the checked model's switches whether ELR was on. Without ELR, a restarted broker just leaves the in-sync
    # replicas.
    features = answer.spec.all_features()
    has_elr = features["restart"] != "leaves-isr"
    return {
        "scenario": cell.scenario.title + _bounds_suffix(cell.scenario.name, answer),
        "fixed": list_assumed_fixes(features, release, has_elr, cell.scenario.name),
        "delayed_fetches": features["fetch_requests"] != "arrive",
        "not_assessed": [bug.name for bug in not_assessed(release) if has_elr or not bug.needs_elr],
    }


def _bounds_suffix(scenario: str, answer: Answer) -> str:
    bounds = answer.spec.bounds
    suffixes = {
        "reassignment": f" (among {bounds.replicas} brokers)",
        "min-isr-change": f" (up to {bounds.min_insync})",
    }
    return suffixes.get(scenario, "")


def add_scenario_bounds(text: str, cell: Cell) -> str:
    """Append the scenario's brokers or highest min ISR, since a loss may be due to those and not to the operation."""
    return text + _bounds_suffix(cell.scenario.name, cell.answer)


def sections(release: Release, result: GroupResult) -> list[Section]:
    """Return the three sections of a group's report, beginning with Kafka as released."""
    checked_scenarios = {cell.scenario for cell in result._released}
    unchecked = [cell.scenario.name for cell in result.cells if cell.scenario not in checked_scenarios]
    skip_notes = []
    if unchecked:
        skip_notes.append(f"not checked with --quick, unless --as-released is given: {', '.join(unchecked)}")
    return [
        Section(f"Kafka {release.version} as released", list(_released_rows(result)), skip_notes),
        Section("Its known bugs, each alone", list(_bug_rows(result)), list(_bug_notes(result))),
        Section("If those bugs were fixed", list(_fixed_rows(release, result)), []),
    ]


def _safe_rows(cells: tuple[Cell, ...], prefix: str = "", advice: str = "") -> Iterator[Row]:
    """Yield the scenarios without a loss, with one row for each method, such as proof or search."""
    cells_by_method: dict[str, list[Cell]] = {}
    for cell in cells:
        if cell.answer.verdict is Verdict.HOLDS:
            cells_by_method.setdefault(cell.answer.method, []).append(cell)
    for safe_cells in cells_by_method.values():
        names = (add_scenario_bounds(cell.scenario.name, cell) for cell in safe_cells)
        yield Row(prefix + ", ".join(names), safe_cells[0], advice)


def _released_rows(result: GroupResult) -> Iterator[Row]:
    cells = result._released
    # Every scenario includes elections. If they alone lose data, one row stands for all.
    if election_loss := next((cell for cell in cells if cell._by_elections), None):
        yield Row("every scenario, by elections alone", election_loss)
        return
    unsafe_cells = (cell for cell in cells if cell.answer.verdict is not Verdict.HOLDS)
    yield from (Row(add_scenario_bounds(cell.scenario.title, cell), cell, cell.answer.reason) for cell in unsafe_cells)
    yield from _safe_rows(cells, advice='assumes that nothing under "Not assessed" happens')


def _bug_rows(result: GroupResult) -> Iterator[Row]:
    for bug_result in result.bugs:
        yield from _safe_rows(bug_result.cells, f"{bug_result.bug.name}, in ", "the present settings protect there")
        for cell in (cell for cell in bug_result.cells if cell.answer.verdict is not Verdict.HOLDS):
            yield Row(
                add_scenario_bounds(f"{bug_result.bug.name}, in {cell.scenario.name}", cell),
                cell,
                _protection_text(bug_result, cell),
            )


def _protection_text(result: BugResult, cell: Cell) -> str:
    """Say which setting, if any, avoids a bug in a scenario that was not shown to be safe."""
    if result.bug.needs_elr:
        return "; ".join(filter(None, (cell.answer.reason, _DISABLE_ELR_ADVICE)))
    if cell.fix and cell.fix.answer:
        return _fix_text(cell.fix, "a setting protects against each bug above in its scenario")
    if cell.fix:
        return "no stricter setting protects" if cell.fix.is_conclusive else "it is unknown whether a setting protects"
    return cell.answer.reason or "no other settings were tried"


def _bug_notes(result: GroupResult) -> Iterator[str]:
    """List the modelled bugs that were not checked, grouped by the reason."""
    names: dict[str, list[str]] = {}
    for bug_result in result.bugs:
        # `TRIGGERS` has the bugs that the model can reproduce. Only a bug that was skipped has a `reason`.
        if bug_result.reason and bug_result.bug in TRIGGERS:
            names.setdefault(bug_result.reason, []).append(
                bug_result.bug.name + (" (only with ELR)" if bug_result.bug.needs_elr else "")
            )
    yield from (f"not checked, since {reason}: {', '.join(bugs)}" for reason, bugs in names.items())


def _fixed_rows(release: Release, result: GroupResult) -> Iterator[Row]:
    """Yield the results with the bugs fixed. Losses with the same advice are adjacent, so that it is printed once."""
    rows_by_advice: dict[str, list[Row]] = {}
    for cell in (cell for cell in result.cells if cell.answer.verdict is not Verdict.HOLDS):
        advice = _fix_text(cell.fix) if cell.fix else cell.answer.reason
        # This loss comes from dropping a failed disk, which the operator could replace instead.
        if cell.scenario.name == DROPPED_DIRECTORY.name and cell.answer._loss:
            advice = "; ".join(filter(None, (advice, _replacement_text(result))))
        rows_by_advice.setdefault(advice, []).append(Row(add_scenario_bounds(cell.scenario.title, cell), cell, advice))
    yield from (row for rows in rows_by_advice.values() for row in rows)
    fixed_bugs = ", ".join(_list_bugs_assumed_fixed(release, result.cells))
    advice = f'assumes fixes that no release has ({fixed_bugs}), and that nothing under "Not assessed" happens'
    yield from _safe_rows(result.cells, advice=advice)


def _list_bugs_assumed_fixed(release: Release, cells: Iterable[Cell]) -> list[str]:
    all_assumptions = filter(None, (assumptions(release, cell) for cell in cells))
    return list(dict.fromkeys(name for cell_assumptions in all_assumptions for name in cell_assumptions["fixed"]))


def _replacement_text(result: GroupResult) -> str:
    """Advise replacing a failed disk instead of dropping it, but only if a replaced disk is safe or has a fix."""
    text = DROPPED_DIRECTORY.mitigation
    cell = next((candidate for candidate in result.cells if candidate.scenario.name == "replaced-disk"), None)
    if cell and cell.fix and cell.fix.answer:
        return f"apply the fix for a replaced disk, and {text}"
    return text if cell and cell.answer.verdict is Verdict.HOLDS else ""


def _fix_text(fix: Fix, label: str = "fix in the model") -> str:
    """Describe the search for safe settings. It `is_conclusive` if all that it rejected were shown to lose data."""
    if fix.answer is None:
        return "no stricter setting prevents it" if fix.is_conclusive else "the search for a fix was inconclusive"
    caveat = "" if fix.is_conclusive else "; a smaller change may do"
    return f"{label}: {listed(pairs(fix.changes))} ({fix.answer.method}){caveat}"

"""Presents the result of `tidegauge assess` as terminal text, as HTML pages and as JSON.

A report opens with the plan, which is the ranked advice to the operator, and goes on to each group of topics. A group
has a cell (a verdict with its evidence) for each failure scenario: in `_released` for Kafka as released, and in `cells`
with the known bugs fixed. `answer._loss` is a cell's counterexample, if it has any.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import groupby
from pathlib import Path, PurePath
from typing import Any, Final

from tidegauge.checker.base.text import BLANK, Line, Style, count_text, labelled, line, listed, wrapped
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.export.page import page
from tidegauge.checker.commands.export.template import filled
from tidegauge.checker.core.trace.trace_file import StoredTrace, file_name
from tidegauge.checker.report.folder import SIGN
from tidegauge.checker.report.verdicts import STYLE_OF
from tidegauge.checker.spec.wording import bounds_text, explaining
from tidegauge.checker.study.operations.assess.assessment import Assessment, Cell, GroupResult, collect_fix_warnings
from tidegauge.checker.study.operations.assess.bugs import TRIGGERS, bugs_of, not_assessed
from tidegauge.checker.study.operations.assess.decide import Answer
from tidegauge.checker.study.operations.assess.fixes import costs, instructions
from tidegauge.checker.study.operations.assess.report_plan import (
    HEADING,
    build_advice_plan,
    format_group_suffix,
    plan_lines,
    step_text,
    wrap_hanging,
)
from tidegauge.checker.study.operations.assess.report_summary import ASSUMPTIONS, bug_texts, verdict_texts
from tidegauge.checker.study.operations.assess.report_table import (
    RULES,
    WORDS,
    label_of,
    scenario_names,
    table_lines,
    verdicts,
    worst_first,
)
from tidegauge.checker.study.operations.assess.report_words import (
    Row,
    assumptions,
    cost_text,
    pairs,
    sections,
    verdict_text,
)
from tidegauge.checker.study.operations.assess.settings import EPOCHS, RECORDS
from tidegauge.checker.study.unmodelled import evidence_text, unmodelled_document
from tidegauge.model.errors import ExitCode
from tidegauge.model.study.bugs import KnownBug
from tidegauge.model.study.releases import Release

SCHEMA: Final = "tidegauge/assessment/1"
TOPICS_NAMED: Final = 3

#: The files of counterexamples, by spec and invariant.
Stored = Mapping[str, Mapping[str, Path]]

_BOUNDS_LEGEND: Final = (
    f"{RECORDS} records, {EPOCHS} leader epochs; any broker may be fenced at any time. No verdict covers a "
    "combination of scenarios."
)
_RELEASED_LEGEND: Final = "the release with its modelled bugs; - is not checked"
_FIXED_LEGEND: Final = "what the settings allow, with those bugs switched off; no release is like that"
_NO_LOSS_LEGEND: Final = 'in the model, within the bounds, with no delayed fetch and nothing under "Not assessed"'
_LEGEND: Final = (
    (RULES[0], _RELEASED_LEGEND),
    (RULES[1], _FIXED_LEGEND),
    (WORDS[Verdict.HOLDS], _NO_LOSS_LEGEND),
    ("bounds", _BOUNDS_LEGEND),
)
_TOPICS_IN_COMMANDS: Final = 20
_REQUIRE_WORDS: Final = {Verdict.HOLDS: "passed", Verdict.VIOLATED: "FAILED", Verdict.INCONCLUSIVE: "inconclusive"}


def assess_report(found: Assessment, stored: Stored, width: int, *, _verbose: bool = True) -> Iterator[Line]:
    """Yield the terminal report. Without `_verbose`, the plan is shortened and a summary replaces the details."""
    if found.exit_code is ExitCode.FAILED:
        yield from wrapped(f"Kafka {found.release.version} CAN LOSE DATA with these settings.", width, Style.BAD)
    notes = [note_line for text in _input_notes(found) for note_line in wrapped(text, width, Style.WARNING)]
    if notes:
        yield from (*notes, BLANK)
    yield from plan_lines(found, width, is_whole=_verbose)
    yield BLANK
    yield from (_detail_lines if _verbose else _summary_lines)(found, stored, width)
    for text, verdict in _list_conclusions(found):
        yield from wrapped(text, width, STYLE_OF[verdict])


def _summary_lines(assessment: Assessment, trace_files: Stored, width: int) -> Iterator[Line]:
    for result in worst_first(assessment):
        yield from wrapped(_group_heading(result), width, Style.HEADING)
        yield from wrap_hanging("- ", ", ".join(_list_stated_settings(result)), width)
        for text, style in verdict_texts(result):
            yield from wrap_hanging("- ", text, width, style)
    yield from wrapped(f"Known bugs of Kafka {assessment.release.checked}", width, Style.HEADING)
    for text in bug_texts(assessment):
        yield from wrap_hanging("- ", text, width)
    yield from wrapped(ASSUMPTIONS, width)
    losses = _list_stored_losses(assessment, trace_files)
    folder_hint = f" Counterexamples are in {_outermost_folder(losses)}." if losses else ""
    yield from wrapped(f"--verbose adds commands and evidence.{folder_hint}", width, Style.FAINT)


def _list_stored_losses(assessment: Assessment, trace_files: Stored) -> list[tuple[Cell, Path]]:
    losses: list[tuple[Cell, Path]] = []
    for result in worst_first(assessment):
        # Losses as released are listed first, because the report offers to print the first one.
        for cell in (*result._released, *result.all_cells):
            path = _find_trace_file(cell.answer, trace_files)
            if path:
                losses.append((cell, path))
    return losses


def _outermost_folder(losses: list[tuple[Cell, Path]]) -> Path:
    return min((path.parent for _, path in losses), key=lambda folder: len(folder.parts))


def _detail_lines(assessment: Assessment, trace_files: Stored, width: int) -> Iterator[Line]:
    yield from wrapped(_report_title(assessment), width, Style.HEADING)
    yield from table_lines(assessment, width)
    yield BLANK
    for label, text in _LEGEND:
        yield from labelled(label, text, width)
    for result in worst_first(assessment):
        yield BLANK
        yield from _group_lines(assessment, result, width)
    if losses := _list_stored_losses(assessment, trace_files):
        yield BLANK
        yield line(f"Counterexamples are in {_outermost_folder(losses)}. To print the first:", Style.HEADING)
        yield line(f"  {explaining(losses[0][0].answer.spec, losses[0][1])}")
    yield BLANK
    yield line(f"Modelled bugs of Kafka {assessment.release.checked}", Style.HEADING)
    for text in _bug_texts(assessment):
        yield from wrapped(text, width, margin="  ")
    yield BLANK
    yield from wrapped(_unmodelled_heading(assessment), width, Style.HEADING)
    for name, loss, evidence in _list_unmodelled_bugs(assessment):
        yield from wrapped(f"{name}: {loss.failures}", width, margin="  ")
        yield from wrapped(f"evidence: {evidence}", width, Style.FAINT, "    ")
    yield line("  --report and --json describe each.", Style.FAINT)


def _report_title(assessment: Assessment) -> str:
    return f"Loss of acknowledged data in the model of Kafka {assessment.release.version}, worst group first"


def _group_lines(assessment: Assessment, result: GroupResult, width: int) -> Iterator[Line]:
    """Results that have the same advice are listed together."""
    yield from wrapped(_group_heading(result), width, Style.HEADING)
    for label, text in _list_group_facts(assessment, result):
        yield from labelled(label, text, width)
    for section in sections(assessment.release, result):
        yield from wrapped(section.heading, width, Style.HEADING, "  ")
        for advice, rows in groupby(section.rows, lambda row: row.advice):
            for row in rows:
                answer = row.cell.answer
                yield from wrapped(f"{row.title}: {verdict_text(answer)}", width, STYLE_OF[answer.verdict], "    ")
            yield from wrapped(advice, width, margin="      ")
            yield from wrapped(cost_text(result, row), width, margin="      ")
            for text, lines in instructions(result.group, row.changes, _TOPICS_IN_COMMANDS):
                yield from wrapped(text, width, Style.FAINT, "      ")
                yield from (line(command_line, margin="      ") for command_line in lines)
        for text in section.notes:
            yield from wrapped(text, width, Style.FAINT, "    ")


def _unmodelled_heading(assessment: Assessment) -> str:
    return f"Not assessed: other ways in which Kafka {assessment.release.version} may lose acknowledged data"


def _list_unmodelled_bugs(assessment: Assessment) -> Iterator[tuple[str, KnownBug, str]]:
    """Yield each bug with its label and evidence. Bugs that need ELR are always listed, since a fix may enable ELR."""
    for bug in not_assessed(assessment.release):
        yield bug.name + (" (with ELR)" if bug.needs_elr else ""), bug, evidence_text(bug, assessment.release)


def _group_heading(result: GroupResult) -> str:
    topics = result.group.topics
    names = topics[:TOPICS_NAMED]
    if len(topics) > TOPICS_NAMED:
        names = [*names, f"{len(topics) - TOPICS_NAMED:,} more"]
    topics_text = f"{count_text(len(topics), 'topics')} ({listed(names)})"
    default = "a topic without settings of its own"
    suffix = f", and {default}" if result.group._scope.defaults else ""
    return f"Group {result.number}: {topics_text + suffix if topics else default}"


def _input_notes(assessment: Assessment) -> Iterator[str]:
    groups_by_note: dict[str, list[int]] = {}
    for result in assessment.groups:
        # Warnings about the advised fixes are printed elsewhere. The other notes concern the input.
        for note in result.group.notes - collect_fix_warnings(result, assessment.release):
            groups_by_note.setdefault(note, []).append(result.number)
    for note in sorted(groups_by_note):
        yield f"Note{format_group_suffix(groups_by_note[note], assessment)}: {note}"
    if assumed := _list_assumed_settings(assessment):
        yield f"Assumed, since no input states it: {', '.join(assumed)}."
    if assessment.not_modelled:
        yield f"Not modelled: {', '.join(assessment.not_modelled)}."


def _list_assumed_settings(assessment: Assessment) -> list[str]:
    return sorted({pair for result in assessment.groups for pair in pairs(result.group.assumed)})


def _list_stated_settings(result: GroupResult) -> list[str]:
    settings = result.group.settings.as_kafka()
    return pairs({name: value for name, value in settings.items() if name not in result.group.assumed})


def _list_group_facts(assessment: Assessment, result: GroupResult) -> list[tuple[str, str]]:
    facts = {
        "settings": ", ".join(_list_stated_settings(result)),
        "assumed": ", ".join(pairs(result.group.assumed)),
        "note": " ".join(sorted(collect_fix_warnings(result, assessment.release))),
    }
    return [(label, text) for label, text in facts.items() if text]


def _bug_texts(assessment: Assessment) -> Iterator[str]:
    """Describe the bugs that `assess` models, which are those in `TRIGGERS`."""
    for bug in (bug for bug in bugs_of(assessment.release) if bug in TRIGGERS):
        yield f"{bug.name}{' (with ELR)' if bug.needs_elr else ''}: {bug.summary}."


def _list_conclusions(assessment: Assessment) -> Iterator[tuple[str, Verdict]]:
    """Yield the closing sentences, each with the verdict that chooses its colour."""
    if assessment.stopped:
        yield f"The assessment is incomplete: {assessment.stopped.text}.", Verdict.INCONCLUSIVE
    scope = "as released; what is not assessed aside" if assessment._as_released else "settings only; known bugs aside"
    for name in assessment.required:
        verdict = assessment.verdict(name)
        yield f"--require {name}: {_REQUIRE_WORDS[verdict]} ({scope}).", verdict
    passed_scenarios = [name for name in assessment.required if assessment.verdict(name) is Verdict.HOLDS]
    unsafe_as_released = {
        cell.scenario.name for result in assessment.groups for cell in result._released if cell.answer._loss
    }
    if names := [name for name in passed_scenarios if name in unsafe_as_released]:
        text = f"As released, Kafka {assessment.release.version} CAN LOSE DATA in {listed(names)}."
        yield f"{text} With --as-released, that fails.", Verdict.VIOLATED
    if passed_scenarios and (assumed := _list_assumed_settings(assessment)):
        yield f"Passing assumes what no input states: {', '.join(assumed)}.", Verdict.INCONCLUSIVE


def _find_trace_file(answer: Answer, trace_files: Stored) -> Path | None:
    return trace_files.get(answer.spec.name, {}).get(answer._loss.invariant) if answer._loss else None


# HTML


def assess_pages(found: Assessment) -> dict[str, str]:
    """Return `index.html` and a page for each counterexample, by file name."""
    groups = [
        {
            "number": result.number,
            "label": label_of(result),
            "summary": dict(zip(RULES, zip(*verdicts(result), strict=True), strict=True)),
            "heading": _group_heading(result),
            "facts": _list_group_facts(found, result),
            "topics": result.group.topics if len(result.group.topics) > TOPICS_NAMED else (),
            "sections": [
                (section.heading, [_page_row(result, row) for row in section.rows], section.notes)
                for section in sections(found.release, result)
            ],
        }
        for result in worst_first(found)
    ]
    notes = [text for text, _ in _list_conclusions(found)]
    index = filled(
        "study/operations/assess/report.html",
        sign=SIGN,
        title=_report_title(found),
        columns=scenario_names(found),
        words=WORDS,
        facts=_LEGEND,
        inputs=list(_input_notes(found)),
        plan_heading=HEADING,
        plan=list(map(step_text, build_advice_plan(found))),
        groups=groups,
        bugs=list(_bug_texts(found)),
        notes=notes,
        release=found.release.checked,
        unmodelled_heading=_unmodelled_heading(found),
        unmodelled=list(_list_unmodelled_bugs(found)),
    )
    answers = [cell.answer for result in found.groups for cell in result.all_cells]
    pages = {
        _page_name(answer): page(StoredTrace(answer._build_trace(), answer.spec, ""), "index.html")
        for answer in answers
        if answer._loss
    }
    return {"index.html": index, **pages}


def _page_name(answer: Answer) -> str:
    name = answer._loss and file_name(answer.spec, answer._loss.invariant)
    return str(PurePath(name).with_suffix(".html")) if name else ""


def _page_row(result: GroupResult, row: Row) -> dict[str, Any]:
    answer = row.cell.answer
    return {
        "title": row.title,
        "bounds": bounds_text(answer.spec) if answer._loss else "",
        "verdict": answer.verdict.value,
        "text": verdict_text(answer),
        "advice": row.advice,
        "cost": cost_text(result, row),
        "instructions": list(instructions(result.group, row.changes)),
        "page": _page_name(answer),
    }


# JSON


def assess_document(found: Assessment, stored: Stored) -> dict[str, Any]:
    """Return the JSON document, whose fields `docs/result.schema.json` describes."""
    return {
        "schema": SCHEMA,
        "kafka": found.release.version,
        "exit_code": found.exit_code,
        "stopped": found.stopped.text if found.stopped else None,
        "required": {name: found.verdict(name).value for name in found.required},
        "required_as_released": found._as_released,
        "not_modelled": list(found.not_modelled),
        "unmodelled_losses": unmodelled_document(found.release, not_assessed(found.release)),
        "plan": [
            {"kind": step.kind, "text": step.text, "against": list(step.against)} for step in build_advice_plan(found)
        ],
        "groups": [_group_document(found.release, result, stored) for result in found.groups],
    }


def _group_document(release: Release, result: GroupResult, trace_files: Stored) -> dict[str, Any]:
    def evidence(cell: Cell) -> dict[str, Any]:
        return {**_answer_document(cell.answer, trace_files), "assumes": assumptions(release, cell)}

    def scenarios(cells: tuple[Cell, ...]) -> dict[str, Any]:
        return {cell.scenario.name: {**evidence(cell), "fix": _fix_document(release, result, cell)} for cell in cells}

    released = {cell.scenario: {**evidence(cell), "by_elections": cell._by_elections} for cell in result._released}
    return {
        "topics": result.group.topics,
        "settings": result.group.settings.as_kafka(),
        "assumed": result.group.assumed,
        "notes": sorted(result.group.notes),
        "as_released": {cell.scenario.name: released.get(cell.scenario) for cell in result.cells},
        "scenarios": scenarios(result.cells),
        "known_bugs": {
            bug_result.bug.name: {
                "summary": bug_result.bug.summary,
                "spec": bug_result.bug.spec or None,
                "not_checked": bug_result.reason or None,
                "protection": bug_result._protection,
                "scenarios": scenarios(bug_result.cells),
            }
            for bug_result in result.bugs
        },
    }


def _answer_document(answer: Answer, trace_files: Stored) -> dict[str, Any]:
    path = _find_trace_file(answer, trace_files)
    return {
        "verdict": answer.verdict.value,
        "method": answer.method or None,
        "cached": answer._is_cached,
        "reason": answer.reason or None,
        "bounds": answer.spec.used_bounds(),
        "invariants": [answer._loss.invariant] if answer._loss else list(answer.spec.invariants),
        "steps": len(answer._loss.run) if answer._loss else None,
        "trace": path.as_posix() if path else None,
    }


def _fix_document(release: Release, result: GroupResult, cell: Cell) -> dict[str, Any] | None:
    if (fix := cell.fix) is None:
        return None
    evidence = (
        {**_answer_document(fix.answer, {}), "assumes": assumptions(release, cell, fix.answer)} if fix.answer else None
    )
    return {
        "changes": dict(fix.changes),
        "conclusive": fix.is_conclusive,
        "evidence": evidence,
        "costs": costs(result.group.settings, fix.changes),
        "apply": [{"text": text, "lines": list(lines)} for text, lines in instructions(result.group, fix.changes)],
    }

"""Words the table of what a machine's pass needs as questions and answers, for the page of a design review."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.text import Style
from tidegauge.checker.core.result.finding_kinds import FindingKind, Requirement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import Extent
from tidegauge.checker.core.result.requirements import WORDINGS, RequirementRow, Status
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.report.blocks import Block, Cell, Paragraph, Quoting, Table
from tidegauge.model.language.recovery import RECOVERABILITY

_ANSWERS: Final = {
    Status.SHOWN: Cell("yes"),
    Status.DECLARED: Cell("yes, except as the spec declares"),
    Status.OPEN: Cell("not decided", Style.WARNING),
    Status.VIOLATED: Cell("no", Style.BAD, is_unexpected=True),
}


def answer_questions(result: Result) -> Iterator[Block]:
    if not result.requirements:
        return
    yield Paragraph(
        "An edit could pass by assuming too much, so the check also asks these questions. The last column has the "
        "proof or search behind each answer. A search may miss a bug."
    )
    questions = {requirement: wording.question for requirement, wording in WORDINGS.items()}
    if RECOVERABILITY in result.spec.invariants:
        questions[Requirement.PROPERTIES] = "Does each checked property hold, and does a recovery last?"
    rows = [_narrow_scope(result, row) for row in result.requirements]
    cells = [[Cell(questions[row.name]), *_answer_question(result.findings, row)] for row in rows]
    yield Table(("Question", "Answer", "Scope"), cells)


def _answer_question(findings: Findings, row: RequirementRow) -> tuple[Cell, Cell]:
    """Return the answer and its scope. A requirement can be met although the answer is not "yes"."""
    if row.is_met and findings.text(FindingKind.NOT_ASKED, name=row.name):
        return Cell("not asked"), Cell(row.note)
    answer = _ANSWERS[row.status]
    scope = describe_scope(row)
    if row.name is not Requirement.RESTRICTIONS:
        return answer, Cell(scope)
    if row.is_met and any(row.name in restriction.requirements for restriction in findings._grouped_restrictions):
        answer = Cell("no, as the spec declares")
    if delays := findings._describe_delays():
        scope = f"{delays} That is accepted, since {RECOVERABILITY} holds. {scope}"
        if row.status is not Status.VIOLATED:
            answer = Cell("no") if row.is_met else Cell("no, and not decided for other steps", Style.WARNING)
    return answer, Cell(Quoting(scope))


def _narrow_scope(result: Result, row: RequirementRow) -> RequirementRow:
    """Two scopes have a case for each kind of check. Keep only the case of this one."""
    if row.name is Requirement.NETWORK:
        losses = "with lost messages, and " if RECOVERABILITY in result.spec.invariants else ""
        return row._replace(scope=f"{losses}by a search with one more message")
    if row.name is Requirement.CLUSTERS:
        extents = {invariant._extent for invariant in result.outcome.invariants if not invariant.is_about_runs}
        return row._replace(scope="by the invariants' proof" if extents == {Extent.ANY_CLUSTER} else "by a search")
    return row


def describe_scope(row: RequirementRow) -> str:
    """Leave out the note unless the requirement is met, since the note may call an unfinished check a proof."""
    if row.status is Status.DECLARED:
        return f"Needed {row.scope}, except as declared. {row.note}"
    return f"Checked {row.scope}. {row.note}" if row.is_met else f"Needed {row.scope}."

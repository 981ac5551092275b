"""The answers on the page of a review say only what the findings say."""

import pytest

from tidegauge.checker.core.result.difference import BLOCKS, Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.requirements import RequirementRow, Status
from tidegauge.checker.report.gate_pages.questions import _answer_question

DELAY = Difference("propose_expansion", BLOCKS, delays_recovery=True, guard_text="`require(is_ready)`")


def answer(findings, status, requirement=Requirement.RESTRICTIONS):
    cells = _answer_question(findings, RequirementRow(requirement, status, "at all sizes", ""))
    return [cell.text for cell in cells]


@pytest.mark.parametrize(
    ("declared", "status"),
    [([], Status.SHOWN), ([], Status.OPEN), ([], Status.DECLARED), ([DELAY.name], Status.DECLARED)],
    ids=["accepted", "open", "other-declaration", "declared"],
)
def test_a_step_that_is_held_back_is_not_kept(declared, status):
    reply, scope = answer(Findings((DELAY,), declared, recovers=True), status)
    assert reply.partition(",")[0] == "no"
    assert ("declare" in reply) == bool(declared)
    assert (DELAY.guard_text in scope) == (not declared)


def test_a_step_that_is_held_back_changes_no_other_answer():
    assert answer(Findings((DELAY,), recovers=True), Status.SHOWN, Requirement.KNOWLEDGE)[0] == "yes"
    assert answer(Findings(()), Status.SHOWN)[0] == "yes"


def test_a_question_that_was_not_asked_is_neither_affirmed_nor_declared():
    findings = Findings((Finding(FindingKind.NOT_ASKED, "One cluster.", Requirement.CLUSTERS),))
    text = " ".join(answer(findings, Status.DECLARED, Requirement.CLUSTERS))
    assert "yes" not in text
    assert "declare" not in text

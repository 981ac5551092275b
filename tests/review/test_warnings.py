"""A warning about a restriction says what the line really does, and gives only the advice that fits it."""

import pytest
from typed_edits import project

from tidegauge.checker.core.result.difference import BLOCKS, WEAKENS, Difference
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.review.comparison.design import collect_findings
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2"


def test_each_restriction_gets_its_own_remedy_after_the_danger():
    restrictions = (
        Difference("elect", BLOCKS),
        Difference("join", WEAKENS, variable="log", what="read another's log", remedy="Better send a message"),
        Difference("tick", WEAKENS, variable="up", what="run while down", remedy="Add a guard"),
    )
    warnings = [finding.text for finding in Findings(restrictions).warn_of_restrictions()]
    assert ["send a message" in text for text in warnings] == [False, True, False]
    assert ["restricts =" in text for text in warnings] == [False, False, True]
    assert warnings[2].index("hide a loss") < warnings[2].index("Add a guard")


def test_a_line_gets_one_warning_and_an_unrealistic_step_ends_with_its_remedy():
    guard = Difference("join", BLOCKS, SourceLocation("machine.py", 7))
    read = guard._replace(kind=WEAKENS, variable="log", what="read a log", is_remote=True, remedy="Send a message")
    other_guard = guard._replace(place=SourceLocation("machine.py", 9))
    warnings = Findings((guard, read, other_guard)).warn_of_restrictions()
    assert [warning.place for warning in warnings] == [other_guard.place, guard.place]
    assert [warnings[1].text.count(part) for part in ("blocks", read.what, "hide a loss", '"join:log"')] == [1] * 4
    assert warnings[1].text.endswith(f"{read.remedy}.")


@pytest.mark.slow
def test_a_lost_effect_is_declared_like_a_guard_but_is_not_said_to_block():
    guard = "    require(len(own.log) == len(source.log))\n"
    assignment = "    own.high_watermark = min(source.high_watermark, len(own.log))\n"
    findings = collect_findings(load_spec(project("", (guard + assignment, guard), TINY)))
    assert findings.undeclared == ["fetch_nothing"]
    assert [entry["kind"] for entry in findings.document()["restrictions"]] == [BLOCKS]
    assert "blocks" not in " ".join(findings.warnings)


@pytest.mark.slow
def test_a_field_of_a_fetch_is_not_assumed_to_be_on_disk():
    field = "    restarted: bool  # its sender"
    edits = (
        field,
        f"    is_empty: bool\n{field}",
        "last_epoch=last_epoch,",
        "last_epoch=last_epoch, is_empty=not own.log,",
        "source.leader_epoch == fetch.epoch)",
        "source.leader_epoch == fetch.epoch, not fetch.is_empty)",
    )
    assert "is_empty" not in assumption_of(load_spec(project("messages", edits, TINY)))


@pytest.mark.slow("messages-    last_epoch: Epoch | None\\n-late_fetch.has_written")
@pytest.mark.parametrize(
    ("machine", "field", "variable"),
    [("", "    up: bool\n", "late_fetch"), ("messages", "    last_epoch: Epoch | None\n", "late_fetch.has_written")],
)
def test_what_a_broker_reads_back_from_a_message_must_be_declared_durable(machine, field, variable):
    write = "    state.next_record += 1\n"
    edits = [field, f"{field}    {variable.split('.')[-1]}: bool\n"]
    edits += [write, f"{write}    require(not own.{variable})\n    own.{variable} = True\n"]
    if machine:
        edits += ["last_epoch=last_epoch,", "last_epoch=last_epoch, has_written=False,"]
    spec = load_spec(project(machine, edits, TINY))
    assert variable in assumption_of(spec)
    assert variable in collect_findings(spec).text(FindingKind.UNDECLARED)

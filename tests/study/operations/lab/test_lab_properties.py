"""What `lab` concludes from the responses that clients got."""

from __future__ import annotations

import pytest

from tidegauge.checker.study.operations.lab.properties import OBSERVERS, Consumed, History, Read, judge

LOSS, ROLLBACK, UNCOMMITTED = "NoAcknowledgedLoss", "NoVisibleRollback", "OnlyCommittedIsRead"
LATEST, TRUNCATION = "LatestOffsetNeverBack", "NoUndetectedTruncation"

M0 = Read(1, "A", {0: "m0"}, 1, 1)
KEPT = Read(None, "B", {0: "m0"}, 1, 1)
OTHER = Read(None, "B", {0: "m1"}, 1, 1)
EMPTY = Read(None, "B", {}, 0, 0)
TRIMMED = Read(None, "B", {}, 1, 1)

CASES = {
    "kept": (History([M0, KEPT], ("m0",)), set()),
    "never acknowledged or read": (History([EMPTY]), set()),
    "lost unread": (History([EMPTY], ("m0",)), {LOSS, "Durability"}),
    "read, then gone": (History([M0, EMPTY]), {ROLLBACK, LATEST}),
    "read, then replaced": (History([M0, OTHER]), {ROLLBACK, UNCOMMITTED}),
    "replaced for a while": (History([M0, Read(2, "B", {0: "m1"}, 1), KEPT]), {ROLLBACK, UNCOMMITTED}),
    "a follower lags": (History([M0, Read(1, "B", {}, 0), KEPT]), set()),
    "deleted on purpose": (History([M0, TRIMMED], ("m0",), ("m0",)), set()),
    "another one was deleted": (History([TRIMMED], ("m0", "m1"), ("m1",)), {LOSS, "Durability"}),
    "beyond the high watermark": (History([Read(1, "A", {0: "m0"}, 0), KEPT]), {UNCOMMITTED}),
    "latest offset withheld": (History([M0, Read(2, "B", {}, 0, "OFFSET_NOT_AVAILABLE"), KEPT]), set()),
    "latest offset stale": (History([M0, Read(2, "B", {}, 0, 0), KEPT]), {LATEST}),
    "consumer reads on": (History([KEPT], consumer=Consumed({0: "m1"}, None, 1)), {TRUNCATION}),
    "consumer rewound": (History([KEPT], consumer=Consumed({0: "m0"}, None, 1)), set()),
    "consumer failed": (History([KEPT], consumer=Consumed({0: "m1"}, "LogTruncationException")), set()),
    "consumer never resumed": (History([KEPT], consumer=Consumed({0: "m1"})), set()),
    "consumer overtaken by deletion": (History([TRIMMED], consumer=Consumed({0: "m0"}, None, 1)), set()),
}


@pytest.mark.parametrize(("history", "violated"), CASES.values(), ids=CASES)
def test_exactly_these_violations_are_observed(history, violated):
    assert {name for name in OBSERVERS if judge(name, history).outcome == "observed"} == violated


def test_a_loss_is_no_evidence_of_another_property():
    assert judge("StrongIsr", History([M0, EMPTY], ("m0",))).outcome == "not-checked"


@pytest.mark.parametrize(("offset", "is_mentioned"), [(0, True), (1, False)])
def test_a_loss_below_a_deletion_is_reported_as_such(offset, is_mentioned):
    history = History([TRIMMED], ("m0", "m1"), ("m1",), offsets={"m0": offset, "m1": 0}, deleted_below=1)
    violation = judge(LOSS, history)
    assert (violation.outcome, "DeleteRecords" in violation.evidence) == ("observed", is_mentioned)

"""The invariants cover every success response, and excuse only a record that was deleted on purpose."""

from dataclasses import replace

import pytest
from source_tree import ROOT

from tidegauge import check
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.expr import disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate

pytestmark = pytest.mark.usefixtures("elsewhere")

OBSERVER = ROOT / "tests/data/mechanisms/clients_view.py"
LOSS = "NoAcknowledgedLoss"


def variant(features, base="brokers/kip-320"):
    return NAMED_VARIANTS[base].changed(dict(each.split("=") for each in features.split()))


# An observer that knows only requests and responses

IGNORES_MAXIMAL_ISR = "isr_change=in-flight commit_waits_for=isr"
UNCLEAN = "election=unclean positions=reset commit_allowed=always fetch_answers=arrive crash=none"


@pytest.mark.slow("compaction", "compaction-retention", "tiering")
@pytest.mark.parametrize(
    ("rules", "bounds"),
    [
        (variant(f"retries=idempotent {IGNORES_MAXIMAL_ISR}"), Bounds(2, 1, 1, 2, min_insync=2)),
        (variant("acknowledges=whoever-led truncation=none"), Bounds(2, 1, 2, 3)),
        (variant("batches=up-to-two retention=delete acks=1"), Bounds(2, 2, 2, 2)),
        (variant(f"batches=up-to-two {UNCLEAN}", "kraft/kafka-3"), Bounds(2, 2, 2, 2)),
        (variant(f"compaction=one-key {UNCLEAN}", "kraft/kafka-3"), Bounds(2, 2, 2, 3, min_insync=2)),
        (variant(f"compaction=one-key retention=delete {UNCLEAN}", "kraft/kafka-3"), Bounds(2, 2, 2, 2)),
        (variant(f"retention=delete tiering=remote {UNCLEAN}", "kraft/kafka-3"), Bounds(2, 1, 2, 3)),
    ],
    ids=["retries", "delayed", "acks-1", "batches", "compaction", "compaction-retention", "tiering"],
)
def test_the_invariant_is_violated_in_every_state_in_which_clients_miss_a_record(rules, bounds):
    staged = kafka(rules, bounds, mechanisms=[OBSERVER]).selecting([LOSS, "ClientsMissNothing"], [])
    ledger, clients = (each.expr for each in staged.invariants)
    noticed = Predicate("LossIsNoticed", Formula(Shape.ATOM, disjunction((clients, negate(ledger)))), None, "")
    found = check(replace(staged, invariants=(noticed, staged.invariants[1])), symmetry=False, reductions=False)
    assert found._result.outcome.explored.complete
    assert set(found.traces) == {"ClientsMissNothing"}


def test_a_success_response_to_a_retry_is_in_the_ledger():
    staged = kafka(variant("retries=idempotent"), Bounds(2, 1, 1, 1, min_insync=2))
    state = state_with(staged, "A=m0 A.high_watermark=1 produced_records.m0.message=0")
    (step,) = (each for each in staged.steps if each.action == "produce_succeeds" and enabled(each, state))
    (acknowledged,) = (each for each in staged.witnesses if each.name == "RecordAcknowledged")
    assert [evaluate(acknowledged.expr, each) for each in (state, apply(staged, step, state))] == [0, 1]


# Each exemption, in a state that it covers and in one that differs only in what was deleted on purpose


def state_with(staged, text):
    """The initial state in which A leads, changed by `A=m0,m1` for a log and `path=code` for any other cell."""
    numbers = {".".join(cell.path.names).removeprefix("replicas."): cell.number for cell in staged.cells}
    state = list(staged.initial[0])
    for path, value in (each.split("=") for each in text.split()):
        if path in "AB":
            state[numbers[f"{path}.log.length"]] = len(value.split(","))
            for offset, record in enumerate(value.split(",")):
                state[numbers[f"{path}.log.{offset}.id"]] = int(record[1:])
        else:
            state[numbers[path]] = int(value)
    return tuple(state)


COMPACTED = variant("compaction=two-keys")
BOTH = variant("compaction=one-key retention=delete")
CONSUMED = variant("retention=delete consumer=from-leader")
TIERED = variant("retention=delete tiering=remote", "kraft/kip-966")
M0_GONE = "acknowledged.m0=0 visible.0=0 deleted_records.m0=1 A.compacted.0=2"
M1_ERASED = "keyed_records.m1.tombstone=1 acknowledged.m1=1 deleted_records.m1=1 A=m0,m1 A.compacted.1=1"
A_HIDES_M0 = "A=m0 A.high_watermark=1 A.log_start=1 visible.0=0"
ON_PURPOSE = "deleted_records.m0=1"
EXEMPTIONS = {
    "superseded by a lost record": (COMPACTED, LOSS, f"{M0_GONE} A=m0", "A=m0,m1"),
    "superseded under another key": (
        COMPACTED,
        LOSS,
        f"{M0_GONE} A=m0,m1 keyed_records.m1.key=1",
        "keyed_records.m1.key=0",
    ),
    "superseded in another lineage": (COMPACTED, LOSS, f"{M0_GONE} A=m2,m1", "A=m0,m1"),
    "a removed tombstone revives a value": (COMPACTED, LOSS, M1_ERASED, M0_GONE),
    "rolled back": (COMPACTED, "NoVisibleRollback", f"{M0_GONE} A=m0", "A=m0,m1"),
    "in the ISR": (COMPACTED, "StrongIsr", f"{M0_GONE} A=m0,m1 A.high_watermark=1", "B=m0"),
    "compacted, not expired": (BOTH, LOSS, f"{M0_GONE} {A_HIDES_M0}", "expired_records.m0=1"),
    "replayed": (BOTH, "ReplayMatchesCommits", A_HIDES_M0, "expired_records.m0=1"),
    "divergence": (CONSUMED, "NoDivergenceBelowHighWatermark", f"{A_HIDES_M0} B=m0 B.high_watermark=1", ON_PURPOSE),
    "hidden by the leader": (CONSUMED, "WeakIsr", f"{A_HIDES_M0} acknowledged.m0=0", ON_PURPOSE),
    "read, then replaced": (
        CONSUMED,
        "NoUndetectedTruncation",
        "A=m1 A.log_start=1 deleted_records.m1=1 consumer.position.read.0.id=0",
        ON_PURPOSE,
    ),
    "skipped": (CONSUMED, "ConsumerNeverRewinds", f"{A_HIDES_M0} consumer.error=4", ON_PURPOSE),
    "expired in another lineage": (
        TIERED,
        "LogIsReadable",
        f"{A_HIDES_M0} expired_below=1 deleted_records.m1=1",
        ON_PURPOSE,
    ),
}


@pytest.mark.parametrize("case", EXEMPTIONS)
def test_an_exemption_covers_only_what_was_deleted_on_purpose(case):
    rules, name, violating, excuse = EXEMPTIONS[case]
    staged = kafka(rules, Bounds(2, 2, 3, 1))
    (invariant,) = staged.selecting([name]).invariants
    states = (state_with(staged, text) for text in (violating, f"{violating} {excuse}"))
    assert [evaluate(invariant.expr, state) for state in states] == [0, 1]


def test_a_record_that_was_deleted_on_purpose_is_no_certain_loss():
    staged = kafka(TIERED, Bounds(2, 2, 3, 1))
    (invariant,) = staged.selecting(["LossIsCertain"]).invariants
    states = (state_with(staged, f"{A_HIDES_M0} acknowledged.m0=0 {excuse}") for excuse in ("", ON_PURPOSE))
    assert [evaluate(invariant.expr, state) for state in states] == [1, 0]

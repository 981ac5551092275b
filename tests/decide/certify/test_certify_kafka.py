"""What the Kafka lemmas prove: the rows of the table in docs/proofs.md."""

import pytest

import tidegauge
from tidegauge.checker.core.prove.induction import prove_inductive, with_consequences
from tidegauge.checker.spec import load_spec
from tidegauge.model.study.releases import RELEASES

LOSS, DIVERGENCE = "NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark"
NAMES = ("replicas", "log_size", "records", "epochs", "crashes", "min_insync", "losses")
LARGE = (3, 4, 4, 8, 8, 2, 8)
ZOOKEEPER = "brokers/kip-320-process-crashes"

ROWS = [
    ("kraft/kip-966", "", LARGE),
    ("kraft/kip-966", "", (5, 3, 3, 6, 6, 3, 6)),
    ("kraft/kip-966", "truncates=by-asking fetch_answers=arrive", LARGE),
    ("kraft/kip-966", "shutdown=controlled restart=as-stopped", LARGE),
    ("kraft/kip-966", "flush=background", LARGE),
    ("kraft/kip-966", "fetch_answers=may-be-late", LARGE),
    ("kraft/kip-966", "reassignment=fenced", LARGE),
    ("kraft/kip-966", "acknowledges=by-offset", LARGE),
    ("kraft/kafka-4", "", (3, 4, 4, 8, 1, 2, 1)),
    ("kraft/kafka-4", "", (3, 4, 4, 8, 8, 2, 0)),
    ("kraft/kafka-4", "flush=before-it-counts", LARGE),
    ("kraft/kafka-3", "", (3, 4, 4, 8, 8, 2, 0)),
    (ZOOKEEPER, "", LARGE[:6]),
    (ZOOKEEPER, "truncates=on-fetch", LARGE[:6]),
    (ZOOKEEPER, "shutdown=controlled", LARGE[:6]),
    (ZOOKEEPER, "isr_change=in-flight commit_waits_for=maximal-isr", LARGE[:6]),
    ("brokers/kip-966-repaired", "", LARGE[:6]),
]
RETENTION = "retention=delete fetch_at_log_start=out-of-range"
REASSIGNMENT = """reassignment=fenced reassignment_cancels=any-time reassignment_ends=with-other-changes
    log_deletion=when-read"""
DETAILS = """failed_directory=replaced offline_replicas=unfenced checkpoint=periodic empty_epoch=kept
    response_records=several late_fetches=three"""
OPERATIONS = [
    (RETENTION, (3, 3, 3, 5, 1, 2, 1)),
    (f"{RETENTION} {DETAILS}", (3, 2, 2, 4, 1, 2, 1)),
    (f"{RETENTION} {REASSIGNMENT}", (3, 3, 3, 5, 5, 2, 0)),
    (f"{RETENTION} min_insync_change=any", (3, 2, 2, 4, 4, 2, 0)),
]


def features_of(rules):
    return dict(rule.split("=") for rule in rules.split())


def certified(name, rules, size, invariants=(LOSS, DIVERGENCE)):
    bounds = dict(zip(NAMES, size, strict=False))
    return tidegauge.certify(name, bounds=bounds, features=features_of(rules), invariants=invariants)


def small(size):
    return tuple(map(min, size, (3, 2, 2, 4, 2, 2, 2)))


@pytest.mark.slow
def test_every_lemma_of_kip_966_is_proved_and_stated_in_one_sentence():
    proof = certified("kraft/kip-966", "", small(LARGE))
    assert proof.proved
    assert set(proof.lemmas.values()) == {"proved"}
    assert all(each.summary.endswith(".") and ". " not in each.summary for each in proof._result.proof.lemmas)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "rules", "size"), [ROWS[0], *((name, rules, small(size)) for name, rules, size in ROWS[2:])]
)
def test_both_invariants_are_proved(name, rules, size):
    assert certified(name, rules, size).proved


@pytest.mark.slow
@pytest.mark.parametrize(("name", "rules", "size"), [*ROWS[1:], ("policies/truncation", "", (3, 3, 3, 6, 3))])
def test_both_invariants_are_proved_at_the_documented_bounds(name, rules, size):
    assert certified(name, rules, size).proved


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "rules", "size"),
    [
        ("releases/kafka-4.3", "fetch_answers=may-be-late", small(LARGE)),
        *((f"releases/kafka-{each}", "", LARGE) for each in RELEASES),
        ("kraft/kafka-3", "election=unclean", LARGE),
    ],
)
def test_the_first_two_steps_prove_that_logs_never_diverge_even_where_records_are_lost(name, rules, size):
    made = load_spec(name).changed(dict(zip(NAMES, size, strict=True)), features_of(rules)).full_protocol()
    proof = prove_inductive(made, [stage() for stage in made._further_lemmas.subsets[DIVERGENCE]], symmetry=True)
    assert (proof.dropped, proof.in_domains) == ((), True)
    assert DIVERGENCE in with_consequences(made, proof, made.selecting([DIVERGENCE]).invariants).names


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rules", "size"),
    [
        (f"{RETENTION} {DETAILS} late_fetches=one", (2, 3, 2, 3, 1, 2, 1)),
        (f"{RETENTION} {REASSIGNMENT}", (2, 1, 2, 3, 1, 2, 0)),
        *OPERATIONS,
    ],
)
def test_the_fixes_are_proved_with_further_operations(rules, size):
    assert certified("losses/all-fixed-with-stops", rules, size).proved

"""Evidence counts only for the goal and the runs that it is about."""

from dataclasses import replace

import pytest
from schedule import ran
from tiny_protocols import tiny

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks import store
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesCertificate
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import ActionsTaken, Exhausted, InductiveProof, Reached, judged
from tidegauge.checker.core.trace import replay
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import InternalError

TEXT = """var n: Range(0, 3)
action up: s.n < 3 -> s.n = s.n + 1
action jump: s.n = 2
invariant low: s.n < 2
always_reachable top: s.n == 3
"""
MODEL = tiny(TEXT)
SCOPE, GOALS = Scope.of(MODEL), MODEL.invariants
LONG, SHORT = (next(Replayer(MODEL).find_traces([run], GOALS)) for run in (("up()",) * 3, ("jump()",)))
SPEC = load_spec("policies/truncation")


def inquiry_of(spec=None):
    return BoundedCheck(MODEL, MODEL, spec, DEFAULTS, DEFAULTS.clock(SILENT))


@pytest.mark.parametrize(
    ("evidence", "expected"),
    [
        ([], "inconclusive search None"),
        ([ActionsTaken(SCOPE, GOALS, frozenset())], "inconclusive search None"),
        ([Exhausted(SCOPE, GOALS)], "holds search None"),
        ([InductiveProof(SCOPE, GOALS, True)], "holds proof None"),
        ([InductiveProof(SCOPE, GOALS, False), InductiveProof(SCOPE, (), True)], "inconclusive search None"),
        ([Exhausted(SCOPE, tiny(TEXT.replace("n < 2", "n < 3")).invariants)], "inconclusive search None"),
        ([Reached(SCOPE, [replace(GOALS[0], name="Other")], LONG)], "inconclusive search None"),
        ([Reached(SCOPE, GOALS, each, "quick") for each in (LONG, SHORT, LONG)], "violated quick 1"),
        ([Reached(SCOPE, GOALS, SHORT, each) for each in ("quick", "search", "quick")], "violated search 1"),
    ],
)
def test_the_verdict(evidence, expected):
    found = judged(SCOPE, GOALS[0], evidence)
    assert f"{found.verdict.value} {found.method} {found.steps}" == expected


def test_induction_says_nothing_of_liveness():
    assert (
        judged(SCOPE, MODEL.progress[0], [InductiveProof(SCOPE, MODEL.progress, True)]).verdict.value == "inconclusive"
    )


@pytest.mark.parametrize("proof", [Exhausted(SCOPE, GOALS), InductiveProof(SCOPE, GOALS, True)])
def test_a_contradiction_is_an_internal_error(proof):
    with pytest.raises(InternalError):
        judged(SCOPE, GOALS[0], [proof, Reached(SCOPE, GOALS, SHORT)])


@pytest.mark.parametrize(
    "change",
    [
        {"steps": MODEL.steps[:1]},
        {"initial": ((1,),)},
        {"rewrites": MODEL.steps[:1]},
        {"variables": tiny(TEXT.replace("0, 3", "0, 4")).variables},
        {"_assumes": "nobody jumps"},
        {},
    ],
    ids=lambda change: next(iter(change), "bounds"),
)
def test_evidence_about_other_runs_is_refused(change):
    other = Exhausted(Scope.of(replace(MODEL, **change), None if change else SPEC), GOALS)
    with pytest.raises(InternalError):
        judged(SCOPE, GOALS[0], [other])
    with pytest.raises(InternalError):
        ran(inquiry_of(), lambda _: [other])


def test_a_result_about_a_window_does_not_cover_unbounded_epochs():
    spec = replace(SPEC, unbounded=("epochs",))
    assert not Scope.of_any(spec.unbounded, spec) <= InductiveProof.of(prove_inductive(MODEL, ()), MODEL, spec).scope


BOUNDED, ALL = Scope.of(MODEL, SPEC), Scope.of_any(("log_size", "records", "epochs"), SPEC)


@pytest.mark.parametrize(
    ("asked", "evidence", "verdict"),
    [
        (ALL, Reached(BOUNDED, GOALS, SHORT), "violated"),
        (ALL, InductiveProof(BOUNDED, GOALS, True), "inconclusive"),
        (ALL, Exhausted(BOUNDED, GOALS), "inconclusive"),
        (ALL, InductiveProof(Scope.of_any(("epochs",), SPEC), GOALS, True), "inconclusive"),
        (ALL, InductiveProof(ALL, [replace(GOALS[0], name="Other")], True), "inconclusive"),
        (ALL, InductiveProof(ALL, GOALS, True), "holds"),
        (BOUNDED, InductiveProof(ALL, GOALS, True), "holds"),
    ],
)
def test_traces_carry_up_and_proofs_down(asked, evidence, verdict):
    assert judged(asked, GOALS[0], [evidence]).verdict.value == verdict


def test_scopes_with_other_rules_or_numbers_are_not_in_order():
    fewer, other = SPEC._resized({"replicas": 2}), SPEC.changed(features={"truncation": "kip-101"})
    for asked, evidence in (
        (ALL, [Reached(Scope.of(MODEL, fewer), GOALS, SHORT)]),
        (ALL, [Reached(Scope.of(MODEL, other), GOALS, SHORT)]),
        (Scope.of(MODEL, other), [InductiveProof(ALL, GOALS, True)]),
        (BOUNDED, [Reached(ALL, GOALS, SHORT)]),
        (ALL, [Reached(BOUNDED, GOALS, SHORT), InductiveProof(ALL, GOALS, True)]),
    ):
        with pytest.raises(InternalError):
            judged(asked, GOALS[0], evidence)


def test_a_proof_for_all_sizes_has_the_scope_of_its_certificate():
    certificate = AllSizesCertificate(SPEC.full_protocol().content_hash, ("epochs",), GOALS)
    assert InductiveProof.for_all_sizes(certificate, SPEC).scope == Scope.of_any(("epochs",), SPEC)
    with pytest.raises(InternalError):
        InductiveProof.for_all_sizes(replace(certificate, model_hash=MODEL.content_hash), SPEC)


def test_a_certificate_of_another_protocol_is_refused():
    with pytest.raises(InternalError):
        InductiveProof.of(prove_inductive(replace(MODEL, steps=()), GOALS), MODEL, None)


def test_a_trace_that_violates_nothing_is_refused():
    with pytest.raises(InternalError):
        inquiry_of().confirm_trace(replay(MODEL, GOALS[0], MODEL.initial[0], ()), "quick")


@pytest.mark.parametrize("stored", [b"[", b"1", b"\x80\x04K\x01.", b"cgone\nClass\n."])
def test_an_odd_entry_of_the_store_is_absent(stored, tmp_path):
    Cache(tmp_path).store(store.CACHE_KIND, "key", stored)
    assert store.recall(Cache(tmp_path), "key", set) is None

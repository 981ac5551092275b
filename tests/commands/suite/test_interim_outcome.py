"""A proof that a gate has announced outlives the worker."""

from dataclasses import replace

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.announcer import Announcer
from tidegauge.checker.commands.suite import gate
from tidegauge.checker.commands.suite.interim_outcome import InterimOutcome
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, unfinished
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.unbounded import UNBOUNDED

PROVED = InvariantOutcome("Safe", Verdict.HOLDS, method=PROOF, _bounds=(("records", UNBOUNDED),))
OPEN = unfinished(["Safe"], Stopped.INTERRUPTED)


def start_with_proof():
    interim = InterimOutcome(["Safe"])
    interim.record_announcement(PROVED)
    return interim


def test_a_worker_sends_a_proof_before_it_announces_it(monkeypatch):
    notes = []
    monkeypatch.setattr(gate, "send_note", lambda text, partial=None, **_: notes.append(partial or text))
    spec = load_spec("published/kip-320")
    proof = replace(PROVED, name=spec.invariants[0])
    Announcer(gate._Relay(spec), spec.invariants, tries_all_sizes=True).report_new_verdicts([proof])
    assert notes[0].outcome.invariants[0] == proof
    assert notes[0].outcome.verdict is Verdict.INCONCLUSIVE


def test_a_proof_at_the_base_bounds_decides_nothing():
    interim = InterimOutcome(["Safe"])
    interim.record_announcement(replace(PROVED, _bounds=(("records", 3),)))
    assert interim.build_outcome().invariants == OPEN.invariants


def test_a_violation_withdraws_a_proof():
    interim = start_with_proof()
    assert interim.record_announcement(InvariantOutcome("Safe", Verdict.VIOLATED))
    assert interim.build_outcome().invariants == OPEN.invariants


def test_a_later_outcome_overrules_a_proof():
    interim = start_with_proof()
    interim.record_outcome(OPEN)
    assert interim.build_outcome().invariants == OPEN.invariants


def test_a_later_outcome_on_other_properties_keeps_a_proof():
    interim = start_with_proof()
    interim.record_outcome(unfinished(["Other"], Stopped.INTERRUPTED))
    assert PROVED in interim.build_outcome().invariants

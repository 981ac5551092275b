"""A proof for all sizes covers the faults that undo an original's shortcuts, so no search has to vouch for them."""

import json
from itertools import islice

import pytest
from command_line import tidegauge
from harsher_runs import THREE, UNDONE, list_violations, load, run_after_a_pass
from records import PROOFS, attempt_for, list_undone, unedited
from schedule import instead_of, ran, skip_later_searches
from typed_edits import COPIES, CRASHES, NOTES, after, field, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.diagnostics import ClusterStepFailed, ShortcutNeeded
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.meaning import is_for_any_cluster
from tidegauge.checker.decide.sizes.all_sizes_proof import prove_for_all_sizes
from tidegauge.checker.decide.sizes.any_cluster_proof import prove_for_any_cluster
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.harsher import symbolic_faults
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.methods import walks
from tidegauge.checker.methods.harsher import VersionResult
from tidegauge.checker.methods.induction import prove_by_induction
from tidegauge.checker.options import Options
from tidegauge.checker.review.clusters.losses import search_other_clusters
from tidegauge.checker.review.shortcuts import undone
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import ModelError

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

SAFETY = "progress = []"
MESSAGES = Treatment.LOSE_MESSAGES.value


@pytest.mark.parametrize("name", PROOFS)
def test_each_original_is_proved_with_its_faults(name):
    spec = unedited(name, ".")
    with solver_tuning():
        attempt = attempt_for(spec, undone=list_undone(spec))
        assert not list(attempt.failed_steps())
    assert {"Durability", "Agreement"} <= {claim.name for claim in attempt.certificate.proved}
    assert MESSAGES in attempt.certificate.undone


# The two stagings derive the faults apart, so each is the other's oracle.


def compare_faults(spec):
    edits = get_edits(spec)
    shortcuts = [undoing.bound for undoing in edits.list_provable_undoings((), edits.actions())]
    system = System(symbolic_form(spec, CLUSTER)[0])
    system.add_faults(shortcuts, ())
    protocol = spec.full_protocol()
    faults = edits.add_faults(protocol, shortcuts).steps[len(protocol.steps) :]
    EncodingPair(system, protocol, spec.all_bounds()).require_covered(faults)
    return {fault.action for fault in faults}


EXCHANGES = [
    "shortcut-answer-ends-the-wait",
    "shortcut-flush-in-one-branch",
    "shortcut-granted-or-denied",
    "shortcut-lease-on-request",
    "shortcut-position-noted-last",
    "shortcut-reported-once",
    "shortcut-unfenced-once",
]


@pytest.mark.parametrize("name", ["small", "messages", "storage", *EXCHANGES])
def test_the_symbolic_faults_can_do_all_that_those_at_fixed_bounds_can(name):
    spec = load(redesign(name) if name in EXCHANGES else (), THREE, machine=name)
    assert any("__lost_response" in action for action in compare_faults(spec))


def test_a_merged_request_that_never_runs_at_fixed_bounds_is_refused_at_its_line():
    spec = load(redesign("availability/disk-fetch-right"), f'{THREE}\nrestricts = ["fetch_from_disk:merged-request"]')
    with pytest.raises(ModelError, match="fetch_from_disk never runs") as refusal:
        compare_faults(spec)
    assert refusal.value.where == spec.full_protocol().action_named["fetch_from_disk"].place


def start_machine_check(edits, settings=SAFETY):
    spec = load(edits, settings)
    options = Options(method="quick", workers=1)
    clock = options.clock(SILENT)
    base_check = ran(BoundedCheck.from_spec(spec, options, clock, CHECK), prove_by_induction)
    check = MachineCheck(spec, ("Durability", "Agreement"), options, clock, CHECK, base_check=base_check)
    check.subchecks.append(base_check)
    return check


def drop_cuts(monkeypatch, keep):
    list_cuts = symbolic_faults.list_cuts
    monkeypatch.setattr(symbolic_faults, "list_cuts", lambda *arguments: keep(list_cuts(*arguments)))


COUNTS_AS_SENT = redesign("shortcut-sent-counts-as-stored")


@pytest.mark.usefixtures("fresh_machines")
def test_the_audit_notices_a_missing_fault(monkeypatch):
    drop_cuts(monkeypatch, lambda cuts: islice(cuts, 1))
    with pytest.raises(ModelError, match="lost_response"):
        attempt_for(load(COUNTS_AS_SENT, THREE), undone=[MESSAGES])


# A right and a wrong edit of a fetch


def test_a_right_edit_of_a_fetch_is_proved_for_any_cluster_with_lost_messages():
    edits = *field("Broker", "has_fetched: bool"), *after(NOTES, "own.has_fetched = True")
    check = ran(start_machine_check(edits), prove_for_any_cluster)
    assert all(is_for_any_cluster(verdict._bounds) for verdict in check.verdicts)
    assert MESSAGES in check.evidence[-1].certificate.undone


def test_a_wrong_edit_of_a_fetch_fails_the_proof_without_a_search():
    check = start_machine_check(COUNTS_AS_SENT)
    assert not check.base_check.unproved_invariants  # as it is written, the design is right
    assert ran(check, prove_for_any_cluster).is_undecided
    (failure,) = prove_for_all_sizes(check, None, [])
    assert isinstance(failure, ShortcutNeeded)
    assert "lost_response" in failure.fault


#: The leader counts a record as it sends it, but only while the ISR is neither full nor at its minimum.
COUNTS_IN_ANOTHER_CLUSTER = after(
    COPIES, "if min_insync < len(source.isr) < replicas:", "    source.positions[follower] = offset + 1"
)


def test_a_lost_response_that_matters_only_in_another_cluster_fails_the_proof_for_any_cluster():
    check = ran(start_machine_check(COUNTS_IN_ANOTHER_CLUSTER), prove_for_any_cluster)
    assert check.is_undecided
    assert check.latest(ClusterStepFailed).is_fault


def test_that_design_is_violated_in_that_cluster():
    load(COUNTS_IN_ANOTHER_CLUSTER, SAFETY)
    checked = tidegauge("check", "mine", "--workers=1", "--json=-")
    assert [objection["kind"] for objection in json.loads(checked.out)["objections"]] == ["other cluster"]


def test_other_clusters_stay_open_if_no_search_finds_that_run(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.review.clusters.losses.search_for_loss", lambda *_: VersionResult())
    check = ran(start_machine_check(COUNTS_IN_ANOTHER_CLUSTER), prove_for_any_cluster)
    assert FindingKind.OPEN in [getattr(result, "kind", None) for result in search_other_clusters(check, 1, [])]


def test_a_failed_proof_gives_no_pass_if_no_search_finds_the_run(monkeypatch):
    skip_later_searches(monkeypatch)
    instead_of(monkeypatch, undone.look_for_harsher_loss, lambda *_: ())
    instead_of(monkeypatch, walks.take_later_turn, lambda *_: ())
    load(COUNTS_AS_SENT, f"{SAFETY}\nbounds = {{ replicas = 2 }}")
    checked = tidegauge("check", "mine", "--workers=1", "--json=-")
    assert (checked.code, json.loads(checked.out)["invariants"]["Durability"]["scope"]["records"]) == (3, 3)


def test_the_lemmas_of_recovery_must_survive_the_same_faults():
    edits = *field("Broker", "has_fetched: bool"), *after(NOTES, "own.has_fetched = True")
    check = ran(start_machine_check(edits, "bounds = { replicas = 2 }"), prove_for_any_cluster)
    recovery = RecoveryCheck(check.spec, check.options, check.clock, invariant_proof=check.evidence[-1])
    assert any("lost_response" in fault.action.name for fault in recovery.encodings.system.faults)


# What Kafka does and the small machine does not


def add_invariant(condition, listing="claim"):
    definition = f"@invariant\ndef claim(state: State) -> bool:\n    return {condition}\n"
    return "actions = [", f"{definition}actions = [", "[durability, agreement", f"[{listing}, durability, agreement"


FEW_ARE_ELIGIBLE = "not state.quorum.eligible or len(state.quorum.eligible | state.quorum.isr) <= min_insync"


@pytest.mark.parametrize("machine", ["small", "storage"])
def test_one_request_can_make_two_followers_eligible(machine):
    spec = load(add_invariant(FEW_ARE_ELIGIBLE), THREE, machine)
    assert list_violations(run_after_a_pass(spec, UNDONE)) == {"Claim": {Treatment.SHRINK_FURTHER}}


def test_a_guard_of_the_design_sees_the_whole_request():
    floor = after("follower in own.isr, number(own.positions[follower]) < len(own.log))", "require(len(own.isr) > 2)")
    spec = load((*floor, *add_invariant("all(len(own.proposal.isr) != 1 for own in state.replicas.values())")), THREE)
    assert not list_violations(run_after_a_pass(spec, UNDONE))


PROPOSES = "own.proposal = Proposal(isr=isr, stands=True)"
BUSY_FLAGS = {
    "require": after(PROPOSES, "require(not own.is_busy)", "own.is_busy = True"),
    "if": (PROPOSES, f"if not own.is_busy:\n        {PROPOSES}\n        own.is_busy = True"),
}


@pytest.mark.parametrize("name", BUSY_FLAGS)
def test_a_shrink_that_disables_itself_is_an_assumption(name):
    undoings = get_edits(load((*field("Broker", "is_busy: bool"), *BUSY_FLAGS[name]))).list_undoings()
    assert [undoing.bound for undoing in undoings if undoing.assumption] == [Treatment.SHRINK_FURTHER]


def test_a_request_that_is_not_computed_from_the_isr_can_remove_several_followers():
    edit = "propose(state, leader, own.isr - {follower})", "propose(state, leader, set(Replica) - {follower})"
    claim = add_invariant("all(len(own.proposal.isr) != 1 for own in state.replicas.values())")
    assert list_violations(run_after_a_pass(load((*edit, *claim), THREE), UNDONE))["Claim"] == {
        Treatment.SHRINK_FURTHER
    }


LIMIT = "len(state.recovering) < min_insync"
SENDERS_ARE_UP = "all(own.up or not own.proposal.stands for own in state.replicas.values())"
LATER_NEEDS = {
    "request": (
        add_invariant(f"state.next_epoch < 5 or {SENDERS_ARE_UP}"),
        Treatment.KEEP_REQUESTS,
    ),
    "crashes": ((f"require({LIMIT})", f"require({LIMIT} or state.next_epoch > 5)"), Treatment.ELECT_LAST_LEADER),
}


@pytest.mark.parametrize("name", LATER_NEEDS)
def test_a_shortcut_that_matters_only_at_larger_sizes_is_undone(name):
    edits, treatment = LATER_NEEDS[name]
    spec = load(edits, f"{SAFETY}\nbounds = {{ replicas = 2 }}")
    assert treatment not in [undoing.bound for undoing in get_edits(spec).list_undoings()]
    assert treatment in attempt_for(spec, undone=None)._undone


def test_the_last_known_leader_is_elected_only_if_the_design_allows_more_crashes():
    spec = load((*field("Broker", "flag: bool"), *after(CRASHES, "own.flag = False")), "bounds = { replicas = 2 }")
    assert Treatment.ELECT_LAST_LEADER not in [undoing.bound for undoing in get_edits(spec).list_undoings()]
    assert Treatment.ELECT_LAST_LEADER not in attempt_for(spec, undone=None)._undone


def test_an_election_of_the_last_known_leader_loses_a_record():
    bounds = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 5, crashes = 2, losses = 1 }"
    spec = load(("require(len(state.recovering) < min_insync)", "pass"), f"{SAFETY}\n{bounds}")
    assert Treatment.ELECT_LAST_LEADER in list_undone(spec)
    assert Treatment.ELECT_LAST_LEADER in list_violations(run_after_a_pass(spec, UNDONE))["Durability"]


def test_the_verdict_states_the_shortcut_that_no_proof_undoes():
    ending = run_after_a_pass(
        load(add_invariant("all(state.replicas[each].positions[each] is None for each in Replica)")), UNDONE
    )
    assert FindingKind.ASSUMED_SHORTCUT in [finding.kind for finding in ending.caveats]


def test_an_invariant_that_only_other_bounds_list_is_refused():
    with pytest.raises(ModelError, match="not listed"):
        load(add_invariant(FEW_ARE_ELIGIBLE, "*([claim] if replicas > 3 else [])"), "").protocol()

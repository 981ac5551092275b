"""The small machine in any cluster, what an edit reaches, and what the originals ship. An action that no edit reaches
is not audited in a check, so the audits of the originals here are part of every proof."""

import json
import shlex
from dataclasses import replace

import pytest
from command_line import allow_memory, tidegauge
from records import PROOFS, attempt_for, unedited
from typed_edits import COMMITS, JOINS, RAISES, action, after, field, net, project

from tidegauge.checker.base.cache import IN_USE, Cache
from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes import goals
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.cluster import ClusterEncoder
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import entry_at
from tidegauge.checker.decide.sizes.unedited_actions import find_unedited_actions
from tidegauge.checker.kafka.bounds_table import KafkaBounds
from tidegauge.checker.kafka.machine.comparison import pair
from tidegauge.checker.kafka.machine.originals import stamps
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import induction_protocol_at, symbolic_form
from tidegauge.model.errors import ModelError
from tidegauge.model.internal.switches import switched
from tidegauge.model.language.marks import Role

pytestmark = pytest.mark.usefixtures("elsewhere")

SAFETY = "progress = []"
MAIN = ("Durability", "Agreement")
TINY = {"replicas": 2, "log_size": 2, "records": 2, "epochs": 2, "crashes": 1, "losses": 1}
CLUSTER = ("replicas", "min_insync")


def in_any_cluster(spec):
    return replace(spec, protocol_source=traits_of(spec.protocol_source).edits().in_any_cluster())


def system_of(spec):
    return System(symbolic_form(spec, CLUSTER)[0])


# The originals


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "on_fetch"), [*((each, False) for each in PROOFS), ("any-cluster", True), ("small", True)]
)
def test_both_stagings_of_an_original_agree(name, on_fetch):
    switch = ("on_fetch = parameter(False)", "on_fetch = parameter(True)") if on_fetch else ()
    spec = load_spec(project(name, switch, SAFETY))
    system = system_of(in_any_cluster(spec) if name == "any-cluster" else spec)
    claims = [system.form.predicate(each) for each in system.form.functions if each.name in MAIN]
    skipped = []
    if on_fetch:  # the other actions are the same
        skipped = [each.name for each in system.actions if not each.name.startswith(("fetch", "follow"))]
    audit = LargerBoundsAudit(
        system, lambda *asked: induction_protocol_at(spec, *asked), KafkaBounds.SMALL, unedited_actions=skipped
    )
    with room_for_depth():
        EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=audit.unedited_actions)
        audit.compare_actions()
        for each in claims:
            audit.compare_claim(each)
        if system.is_parameterized:
            audit.compare_in_clusters(claims)


@pytest.mark.slow
@pytest.mark.parametrize("name", PROOFS)
def test_the_records_of_an_original_leave_nothing_to_search(name, tmp_path, monkeypatch):
    monkeypatch.setattr(
        goals.GoalProver, "_search_for_proof", lambda *_: pytest.fail("they are stale: run `make records`")
    )
    with solver_tuning(), room_for_depth():
        attempt = attempt_for(unedited(name, tmp_path), cache=True)
        attempt._system.proof_cache._cache = Cache(None)
        assert not [*attempt.failed_steps()]
    assert {claim.name for claim in attempt.certificate.proved} == {*PROOFS[name][0].invariants}


@pytest.mark.slow
def test_the_premises_allow_every_step_in_a_cluster_of_five():
    system = system_of(in_any_cluster(load_spec(project("", spec=SAFETY))))
    lemmas = [
        system.formula_of(system.form.predicate(each)) for each in system.form.functions if each.role is Role.LEMMA
    ]
    has_record = f.at_most(f.ZERO, entry_at(system.before["acknowledged"], f.ZERO))
    cluster = ClusterEncoder(system.limits, TINY | {"replicas": 5, "epochs": 3})
    with cluster.make_solver(system.type_assumptions(), has_record, *lemmas) as solver:
        cases = [case for step in system.steps for case in step.cases()]
        enabled = {each.action.name for each in cases if hasattr(solver.prove(-cluster(each.guard)), "state")}
    assert {each.name for each in system.actions[1:]} - enabled == {"fetch_out_of_range"}


def test_an_original_from_the_cache_is_the_same(tmp_path):
    def staged():
        return pair._stage_original.__wrapped__(stamps.SMALL, False, **TINY, min_insync=2)

    with switched(IN_USE, Cache(tmp_path)):
        first, second = staged(), staged()
        other = pair._stage_original.__wrapped__(stamps.SMALL, False, **TINY, min_insync=1)
    assert len([*tmp_path.glob("originals/*")]) == 2
    assert (first.steps, first.content_hash) == (second.steps, second.content_hash)
    assert other.content_hash != first.content_hash
    assert [each.possible for each in second.actions] == [each.possible for each in first.actions]


# What an edit reaches

EVERYTHING = None
NOT_SYMBOLIC = "Epoch = Annotated", "IS_NUMBER = int.__instancecheck__(log_size)\nEpoch = Annotated"
#: Most change nothing at the bounds of the copy.
REACHES = {
    "nothing": ((RAISES, "own.high_watermark = 1 + offset"), set()),
    "guard": (after(JOINS, "require(len(own.log) <= log_size)"), {"propose_expansion"}),
    "constant": (after(JOINS, "require(len(own.log) < 20 or True)"), {"propose_expansion"}),
    "effect": (after(RAISES, "own.epoch_start = min(own.epoch_start, log_size)"), {"advance_high_watermark"}),
    "variable": (field("Broker", "note: bool"), {"initial"}),
    "type": (("Range(0, records)]", "Range(0, log_size)]"), EVERYTHING),
    "ordinary": ((*after(JOINS, "if IS_NUMBER:", "    require(own.up)"), *NOT_SYMBOLIC), {"propose_expansion"}),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", REACHES)
def test_an_edit_is_found_in_the_staged_forms(name):
    edit, reached = REACHES[name]
    spec = load_spec(project("", edit, f"{SAFETY}\n[bounds]\n" + "\n".join(f"{k} = {v}" for k, v in TINY.items())))
    system = system_of(spec)
    every = {each.name for each in system.actions}
    assert every - find_unedited_actions(spec, system, CLUSTER) == (every if reached is EVERYTHING else reached)


@pytest.mark.slow
def test_an_action_that_lacks_a_step_of_the_original_is_not_like_it():
    spec = load_spec(project("", after(JOINS, 'require(follower != "B")'), SAFETY))._resized(TINY)
    alike = traits_of(spec.protocol_source).edits().unchanged_actions()
    assert {"write", "propose_expansion"} & {*alike} == {"write"}


# Verdicts


def check(edit, spec=SAFETY):
    ended = tidegauge("check", str(project("", edit, spec)), "--workers=1", allow_memory(5), "--json=-")
    return ended.code, json.loads(ended.out)


OTHERS = "others = (own.isr | own.proposal.isr) - {leader}\n    "
COUNTS_ACKS = COMMITS, OTHERS + "require(sum(number(own.positions[each]) > offset for each in others) >= len(others))"
WAITS_FOR_SIX = (
    COMMITS,
    OTHERS + "reached = {each for each in others if number(own.positions[each]) > offset}\n"
    "    require(reached == others or len(reached) >= 6)",
)


@pytest.mark.slow
def test_counting_acknowledgements_is_proved_for_any_cluster():
    code, result = check(COUNTS_ACKS)
    found = result["invariants"]["Durability"]
    assert (code, found["any_cluster"], result["warnings"]) == (0, True, [])
    assert found["scope"].items() >= {"replicas": 3, "min_insync": 2, "log_size": "unbounded"}.items()


@pytest.mark.slow
def test_waiting_for_six_followers_loses_a_record_with_eight_replicas():
    code, result = check(WAITS_FOR_SIX)
    (warning,), found = result["warnings"], result["invariants"]["Durability"]
    assert (code, found["scope"]["log_size"], "any_cluster" in found) == (1, "unbounded", False)
    assert "--replicas 8 --min-insync 1" in warning


@pytest.mark.slow
@pytest.mark.parametrize(("edit", "is_general"), [(COUNTS_ACKS, True), (WAITS_FOR_SIX, False)], ids=["right", "six"])
def test_a_stated_cluster_gets_no_warning_about_others(edit, is_general):
    code, result = check(edit, f"{SAFETY}\nbounds = {{ min_insync = 2 }}")
    assert (code, result["warnings"], "any_cluster" in result["invariants"]["Durability"]) == (0, [], is_general)


ENOUGH = "len(own.isr) >= min_insync, offset"
#: Each is the original in the default cluster, and has the cluster in which it loses a record.
LOSES_ELSEWHERE = {
    "capped-min-isr": ((ENOUGH, ENOUGH.replace("min_insync", "min(min_insync, 3)")), "--replicas 4 --min-insync 4"),
    "one-may-crash": (("len(state.recovering) < min_insync", "len(state.recovering) < 2"), "--min-insync 1"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", LOSES_ELSEWHERE)
def test_a_number_in_place_of_min_isr_fails_with_a_command_that_shows_the_loss(name):
    edit, cluster = LOSES_ELSEWHERE[name]
    code, result = check(edit)
    command = next(each for each in result["warnings"] if cluster in each).split("`")[1]
    assert (code, "any_cluster" in result["invariants"]["Durability"]) == (1, False)
    assert tidegauge(*shlex.split(command)[1:], "--workers=1").code == 1


@pytest.mark.slow
def test_requiring_a_majority_too_is_proved_for_one_cluster():
    """With four replicas and min ISR 1, the guard blocks commits that the original allows."""
    code, result = check(after(COMMITS, "require(2 * len(own.isr) > replicas)"))
    durability = result["invariants"]["Durability"]
    assert (code, durability["scope"]["log_size"], "any_cluster" in durability) == (3, "unbounded", False)
    assert "advance_high_watermark" in result["sizes"]


STALE = """
    note = state.replicas[leader].proposal
    for other in state.replicas.values():
        note.stands = False
        other.proposal = Proposal(isr=set(), stands=False)"""
#: Each with whether it is refused as it is staged, and so before any audit.
WITHOUT_A_FORM = {
    "three-brokers": (("count=replicas", "count=3"), True),
    "replaced-reference": (action("drop(leader: Replica)", f"require(replicas > 4){STALE}"), True),
    "pairs": (after(JOINS, "require(all(a != b for a, b in permutations(Replica, 2)))"), True),
    "seven": (after(JOINS, "require(len(own.isr) < 7)"), False),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", WITHOUT_A_FORM)
def test_what_has_no_proof_for_any_cluster(name):
    edit, is_unstaged = WITHOUT_A_FORM[name]
    spec = in_any_cluster(load_spec(project("", edit, SAFETY))._resized(TINY | {"replicas": 3}))
    with pytest.raises(ModelError):
        system_of(spec) if is_unstaged else attempt_for(replace(spec, invariants=MAIN))


@pytest.mark.slow
def test_a_harmless_failure_in_a_small_cluster_hides_no_loss_in_another():
    is_enough = "len(own.isr) >= min_insync, offset", "len(own.isr) >= max(2, min_insync), offset"
    is_large = "if len(isr) >= min_insync else", "if len(isr) >= max(2, min_insync) else"
    stays = (
        "{replica})\n    state.quorum.eligible.discard",
        "{replica})\n    if min_insync < 3:\n        state.quorum.eligible.discard",
    )
    code, result = check((*is_enough, *is_large, "isr - " + stays[0], "isr - " + stays[1]))
    assert code == 1
    assert "--replicas 3 --min-insync 3" in result["warnings"][0]


@pytest.mark.slow
def test_a_key_with_two_numbers_has_a_form():
    classes = "class Mark(Struct):\n    sender: Replica\n    receiver: Replica\n    epoch: Epoch\n    offset: Offset"
    sends = action(
        "mark(leader: Replica, follower: Replica)",
        "require(own.leader == leader, own.leader_epoch is not None)",
        "state.net.mark.send(sender=leader, receiver=follower, epoch=own.leader_epoch, offset=len(own.log))",
    )
    spec = load_spec(project("", (*net(classes, "Messages(mark=Mark)"), *sends), SAFETY))._resized(TINY)
    for system in (system_of(spec), system_of(in_any_cluster(spec))):
        others = [each.name for each in system.actions if each.name != "mark"]
        EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=others)
        assert any(cell.indexed_by[-2:] == ("epochs", "log_size") for cell in system.limits)

"""What Recoverability means, and how its verdict is reached."""

from dataclasses import replace

import pytest
from source_tree import ROOT
from stalls import BARRED, NAME, WAITS_FOR_ALL, design, pardon, recovery
from unjudged import check, check_protocol

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.prove.recovery_proof import RecoveryNotProved
from tidegauge.checker.core.trace.blockage import find_point_of_no_return
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.heuristics.recovery import engine
from tidegauge.checker.heuristics.recovery.stuck_states import StuckStateFinder
from tidegauge.checker.methods import recovery as methods
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, ModelFault, UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")
DATA = ROOT / "tests/data/stalls"
CLEARS = 'lambda state: [reset(own, "barred") for own in state.replicas.values()] and None'


@pytest.mark.slow
def test_a_stall_names_its_guard_and_the_step_that_it_disables():
    trace = recovery(design(BARRED)).trace
    assert all(each in cause_of(trace).heading for each in ("mine.py:9", "propose_expansion"))
    assert trace.steps[find_point_of_no_return(trace._stall, trace.states)[0] - 1].action == "lose_power"
    (guard,) = trace.reason().missing
    assert all(each in guard for each in ("propose_expansion", ".barred = yes", "mine.py:9"))


@pytest.mark.slow
def test_a_proof_names_its_bounds_and_the_custom_actions_that_it_needs():
    found = recovery(spec := design(pardon()))
    assert (found.verdict, found.method, dict(found._bounds)) == (Verdict.HOLDS, "proof", spec.used_bounds())
    assert ["pardon" in each.text for each in found._provisos] == [False, True, False]
    assert "one more write" in found._provisos[-1].text


STUCK = {
    "fault": pardon("@action(fault=True)"),
    "traffic": f'{BARRED}model.after("write", {CLEARS})',
    "fencing": pardon(
        also="require(state.replicas[replica].up, ~state.quorum.fenced.has(replica)); state.quorum.fenced.add(replica)"
    ),
    "stopped-broker": WAITS_FOR_ALL,
    "election": f'{BARRED}model.after("elect_preferred", {CLEARS})',
    "crash": pardon(also="require(state.replicas[replica].up); state.replicas[replica].up = False"),
    "no-write": 'model.before("write", lambda state: require(state.quorum.leader_epoch == 0))',
    "dropped-write": """
    @action(fair="weak")
    def give_up(state, replica: Replica):
        own = state.replicas[replica]
        own.log.truncate(0)
        own.epoch_start, own.truncating = 0, False
    model.add(give_up)
    model.before("advance_high_watermark", lambda state: require(state.next_record == 0))
    """,
    "own-excuse": f"""{BARRED}model.controller_variables(removed=Set(model.replica))
model.on("crash", lambda state, replica: state.quorum.removed.add(replica))""",
}


@pytest.mark.slow
@pytest.mark.parametrize("case", STUCK)
def test_what_is_no_cure(case):
    assert recovery(design(STUCK[case])).verdict is Verdict.VIOLATED


def marker(mark):
    return f"""
{mark}
def marker(state, leader: Replica):
    write_record(state, leader)
model.add(marker)
"""


RESIGNS = """
elect = model.get("elect_preferred")
@action(fair="weak")
def resign(state, replica: Replica):
    require(~state.quorum.fenced.has(replica))
    state.quorum.isr.add(replica)
    elect(state, replica)
model.add(resign)
"""


@pytest.mark.slow
def test_a_marker_is_no_write_of_a_client():
    (guard,) = recovery(design(STUCK["no-write"] + marker("@action"))).trace.reason().missing
    assert guard.startswith("write(")
    assert "mine.py:6" in guard


@pytest.mark.slow
def test_a_follower_is_not_blamed_for_refusing_a_write():
    code = 'model.after("write", lambda state, leader: truncate_log(state.replicas[leader], 0))'
    assert not any(each.startswith("write(") for each in recovery(design(code)).trace.reason().missing)


@pytest.mark.slow
def test_filling_the_log_does_not_excuse_a_refused_write():
    fills = marker('@action(fair="weak")')
    assert recovery(design(fills)).verdict is Verdict.HOLDS
    assert recovery(design(STUCK["no-write"] + fills)).verdict is not Verdict.HOLDS


@pytest.mark.slow
def test_losing_each_write_in_an_election_is_no_recovery():
    bounds = {"crashes": 0, "losses": 0, "min_insync": 2}
    never_copies = 'model.before("fetch_record_if_matching", lambda state: require(state.next_record == 0))'
    assert recovery(design(RESIGNS, **bounds)).verdict is Verdict.HOLDS
    outcome = check(design(RESIGNS + never_copies, **bounds), Options(workers=1))
    assert outcome.invariants[-1].verdict is Verdict.INCONCLUSIVE


PAUSES = """
def pause(state, follower, leader):
    truncate_log(state.replicas[follower], 0)
    state.replicas[leader].leader = none
@action(fair="weak")
def resume(state, leader: Replica):
    own, quorum = state.replicas[leader], state.quorum
    require(own.leader.is_none, quorum.leader == leader, own.leader_epoch == quorum.leader_epoch)
    truncate_log(own, own.high_watermark)
    own.leader = leader
model.add(resume)
model.after("fetch_record_if_matching", pause)
for name in ("elect_preferred", "fence", "fence_leader", "fence_leader_and_elect", "propose_shrink"):
    model.before(name, lambda state: require(False))
"""


@pytest.mark.slow
def test_a_handler_cannot_give_up_each_write_either():
    assert recovery(design(PAUSES, crashes=0, losses=0, min_insync=2)).verdict is not Verdict.HOLDS


@pytest.mark.slow
def test_a_stall_names_a_cure_that_is_not_marked_fair():
    code = f'{BARRED}{marker("@action")}model.after("marker", {CLEARS})'
    assert "marker" in recovery(design(code, records=2, log_size=2)).trace.ending


@pytest.mark.slow
def test_the_verdict_says_if_no_broker_can_stay_down():
    assert "qualifies" in recovery(design(WAITS_FOR_ALL, min_insync=2))._provisos[-1].text


@pytest.mark.slow
def test_a_stall_that_needs_the_spare_epochs_states_them():
    found = recovery(design('model.before("write", lambda state: require(state.quorum.leader_epoch < 2))'))
    assert dict(found._bounds)["epochs"] == dict(found.trace.bounds)["epochs"] == 4


@pytest.mark.slow
def test_code_that_differs_with_spare_epochs_is_not_proved():
    assert recovery(design(BARRED.replace("True", "model.bounds.epochs == 2"))).verdict is not Verdict.HOLDS


@pytest.mark.slow
def test_the_proof_finds_a_stall_that_sampling_misses(monkeypatch):
    monkeypatch.setattr(StuckStateFinder, "find_in_batch", lambda *_: None)
    assert recovery(design(BARRED)).verdict is Verdict.VIOLATED


def test_a_model_error_is_reported():
    code = 'model.variables(n=Range(0, 1))\nmodel.after("fence", lambda state: setattr(state, "n", state.n + 1))'
    with pytest.raises(ModelFault, match="It happens after"):
        recovery(design(code))


@pytest.mark.slow
def test_stored_plans_are_used_and_checked_again(monkeypatch):
    def give_up(*_):
        raise RecoveryNotProved("no search")

    assert recovery(design(pardon())).verdict is Verdict.HOLDS
    monkeypatch.setattr(engine.RecoveryEngine, "find_proof", give_up)
    assert recovery(edited := design(pardon(also="require(state.next_epoch > 0)"))).verdict is Verdict.HOLDS
    recall = methods.recall

    def damaged(*arguments):
        if not hasattr(sketch := recall(*arguments), "plans"):
            return sketch
        return replace(sketch, plans={key: [plan[:-1] for plan in own] for key, own in sketch.plans.items()})

    monkeypatch.setattr(methods, "recall", damaged)
    assert recovery(edited).verdict is Verdict.INCONCLUSIVE


@pytest.mark.slow
@pytest.mark.parametrize("phase", ["looking for a stuck state", "planning recovery", "proving recovery"])
def test_ctrl_c_keeps_the_safety_verdict(phase):
    class Impatient(Observer):
        def phase(self, name):
            if name == phase:
                raise KeyboardInterrupt

    spec = design().changed(invariants=["LeaderInIsr", NAME])
    outcome = check(spec, Options(workers=1, cache=False), Impatient())
    assert [each.verdict for each in outcome.invariants] == [Verdict.HOLDS, Verdict.INCONCLUSIVE]
    assert outcome.was_interrupted


def test_a_fault_cannot_be_fair():
    with pytest.raises(ModelError):
        design(pardon('@action(fair="weak", fault=True)'))


def test_a_staged_protocol_is_refused():
    with pytest.raises(UsageError):
        check_protocol(design().protocol())


#: A variable of the false guard, and the features of the fix.
DESIGNS = {
    "busy": ("busy", {"repaired": "yes"}),
    "backoff": ("refusals", {"repaired": "yes"}),
    "everyone": ("positions", {"repaired": "yes"}),
    "hello": ("silent", {"repaired": "yes"}),
    "marker": ("epoch_start", None),
    "quarantine": ("cuts", {"repaired": "yes"}),
    "moved-log/bug": ("epoch_cache", {"moved_cache": "with-latest-epoch"}),
    "offset-mismatch/bug": ("failed", {"old_fetcher": "stopped-first"}),
    "lazy-watermark/bug": ("due", {"after_shrink": "recheck"}),
    "rejoin-last-epoch/bug": ("epoch_cache", None),
    "rejoin-no-leader/bug": ("isr", None),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNS)
def test_a_known_stall_is_found_and_its_fix_is_proved(name):
    spec, (variable, fix) = load_spec(DATA / f"{name}.toml").changed(invariants=[NAME]), DESIGNS[name]
    if name.startswith("lazy"):
        spec = spec.changed({"crashes": 2}, {"outages": "end"})
    assert f".{variable}" in recovery(spec).trace.reason().missing[0].partition(", where ")[2]
    if name == "marker":  # nothing can be written below min ISR
        assert recovery(spec.changed(features={"repaired": "yes"})).verdict is Verdict.VIOLATED
    if fix and name != "quarantine":  # that proof takes minutes, so it has the next test to itself
        assert recovery(spec.changed(features=fix)).verdict is Verdict.HOLDS


@pytest.mark.outside_ci
def test_the_fix_of_the_quarantine_is_proved():
    _, fix = DESIGNS["quarantine"]
    spec = load_spec(DATA / "quarantine.toml").changed(features=fix, invariants=[NAME])
    assert recovery(spec).verdict is Verdict.HOLDS


@pytest.mark.slow
def test_other_liveness_traces_name_the_guard_too():
    (guard,) = recovery(load_spec(DATA / "trap-hides-guard/bug.toml")).trace.reason().missing
    assert ".failed = yes" in guard

"""current/kafka has every known loss, and the assumption of current/kafka-fixed leaves every operation possible."""

from functools import cache

import pytest
from scripts import played
from shipped import CURRENT_SPECS

from tidegauge.checker.core.result.exercise import with_situations
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.core.search.exhaustive import ANYWHERE
from tidegauge.checker.core.trace import replay
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.methods.known_runs import load_shipped_runs
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import StaleTraceError, TidegaugeError
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.show import snapshot
from tidegauge.model.study.proofs.lemmas.features import of_operations
from tidegauge.model.study.releases import CURRENT
from tidegauge.model.study.roles.assumption import CLAUSES

SPECS = {spec.name.removeprefix("current/"): spec for spec in CURRENT_SPECS}
WITHOUT = {name.removeprefix("without-"): spec for name, spec in SPECS.items() if name.startswith("without-")}

COMMIT = "write A; copy B A; copy C A; advance_high_watermark A"
#: A and B have the record, and are the ELR of an offline partition.
OFFLINE = "fence C; leader_replays_partition A; write A; copy B A; advance_high_watermark A; fence B; fence_leader A"


def rejoins(broker, leader="A", epoch=0, fetch="copy"):
    """After an unclean stop."""
    return f"""fence {broker}; leader_replays_partition {leader}; register_uncleanly {broker}; unfence {broker};
        follow {broker} {leader} {epoch}; {fetch} {broker} {leader}; propose_expansion {leader} {broker};
        controller_alters_isr {leader}; leader_learns_isr {leader}"""


#: The other losses, each with the clause that excludes it.
EXCLUDED = {
    "last-known-leader": (
        "unclean-stops",
        f"""{OFFLINE}; lose_power A 0; lose_power B 1; register_uncleanly A; register_uncleanly B;
        unfence_and_elect A; become_leader A 2""",
    ),
    "unflushed-restart": (
        "unclean-stops",
        f"""set_min_insync 1; fence C; leader_replays_partition A; write A; copy B A; lose_power B 1;
        {rejoins("B", fetch="fetch_unanswered")}; advance_high_watermark A; lose_power B 0; fence_leader_and_elect A B;
        fence_leader B; register_uncleanly B; unfence_and_elect B; become_leader B 3""",
    ),
    "removed-last-leader": (
        "unclean-stops",
        f"""{COMMIT}; fail_directory B; {rejoins("B")}; fail_directory C; {rejoins("C")};
        remove_replica_and_elect A none; delete_log A; assign_replica A; lose_power B 1; lose_power C 1; fence B;
        fence C; register_uncleanly B; register_uncleanly_and_elect C A; become_leader A 2""",
    ),
    "cleared-elr": (
        "min-isr",
        """fence C; leader_replays_partition A; write A; copy B A; advance_high_watermark A; fence B; set_min_insync 2;
        lose_power A 0; fence_leader A; register_uncleanly A; unfence_and_elect A; become_leader A 2""",
    ),
    "single-replica": (
        "reassignment",
        f"{COMMIT}; remove_replica B; remove_replica C; delete_log B; delete_log C; lose_power A 0",
    ),
    "cancelled-reassignment": (
        "reassignment",
        """remove_replica B; become_leader A 1; write A; assign_replica B; follow B A 1; fence C;
        leader_replays_partition A; copy B A; propose_expansion A B; controller_alters_isr A; leader_learns_isr A;
        advance_high_watermark A; cancel_reassignment B; delete_log B; assign_replica B; fence_leader_and_elect A B;
        become_leader B 3""",
    ),
    "disabled-elr": (
        "elr",
        f"{OFFLINE}; lose_power B 0; switch_elr; register_uncleanly B; unfence_and_elect B; become_leader B 2",
    ),
    "last-replica-standing": (
        "elr",
        f"switch_elr; {OFFLINE}; lose_power A 0; register_uncleanly A; unfence_and_elect A; become_leader A 2",
    ),
    "unclean-election": ("elr", f"{OFFLINE}; unfence C; elect_by_hand C; become_leader C 2"),
    "dropped-directory": (
        "dropped-directory",
        f"{OFFLINE}; fail_directory B; drop_directory B; register_cleanly B; unfence_and_elect B; become_leader B 2",
    ),
}

#: A has diverged, and B has deleted up to A's log end.
TRIMMED = """write A; fence_leader_and_elect A B; become_leader B 1; follow C B 1; write B; copy C B;
    advance_high_watermark B; send_fetch C B; receive_nothing C B; delete_records B 1; unfence A; follow A B 1"""
#: A keeps the epoch of its dropped record, so C makes it truncate below its log start.
REUSED = """send_fetch A B; receive_nothing A B; fetch_unanswered A B; propose_expansion B A; controller_alters_isr B;
    elect_preferred C; become_leader C 2; follow A C 2; send_diverging_fetch A C; receive_divergence A C;
    fence_leader_and_elect C A; become_leader A 3; follow B A 3; send_diverging_fetch B A; receive_divergence B A;
    write A; copy B A; advance_high_watermark A"""

#: Each has the operation, and ends as a record is acknowledged.
WITNESSES = {
    "two unclean stops": f"""write A; copy B A; lose_power B 0; {rejoins("B")}; fail_directory C; {rejoins("C")};
        advance_high_watermark A""",
    "rolling restart": f"""{COMMIT}; checkpoint_high_watermark A; begin_shutdown_and_elect A B; stop A;
        register_cleanly A; unfence A; become_leader B 1; follow C B 1; write B; copy C B; advance_high_watermark B;
        advance_high_watermark B""",
    "full stop": """begin_shutdown C; stop C; stop_unannounced B; fence B; begin_shutdown_of_last_leader A; stop A;
        register_cleanly B; unfence_and_elect B; register_cleanly A; unfence A; become_leader B 2; follow A B 2;
        fetch_unanswered A B; propose_expansion B A; controller_alters_isr B; leader_learns_isr B; write B; copy A B;
        advance_high_watermark B""",
    "failed leader directory": """fail_directory A; remove_offline_leader A B; become_leader B 1; follow C B 1; write B;
        copy C B; advance_high_watermark B""",
    "replaced replica": """remove_replica C; assign_replica C; delete_log_late C 1; become_leader A 1; follow C A 1;
        fetch_unanswered C A; propose_expansion A C; complete_reassignment C A B; delete_log A; become_leader B 2;
        follow C B 2; write B; copy C B; advance_high_watermark B""",
    "cancelled reassignment": """remove_replica C; delete_log C; assign_replica C; become_leader A 1; follow C A 1;
        fetch_unanswered C A; propose_expansion A C; controller_alters_isr A; cancel_reassignment C; become_leader A 2;
        follow B A 2; write A; copy B A; advance_high_watermark A""",
    "removed leader": """remove_replica_and_elect A B; become_leader B 1; follow C B 1; write B; copy C B;
        advance_high_watermark B""",
    "min ISR lowered and raised": f"""set_min_insync 1; set_min_insync 2; leader_replays_partition A; {COMMIT}""",
    "deletion": """fence C; leader_replays_partition A; write A; copy B A; advance_high_watermark A; delete_records A 1;
        restart_log C A; write A; copy B A; advance_high_watermark A""",
    "preferred election": """elect_preferred B; become_leader B 1; follow A B 1; follow C B 1; write B; copy A B;
        copy C B; advance_high_watermark B""",
}


@cache
def staged(name, crashes=3, **features):
    return load_spec(f"current/{name}").changed({"crashes": crashes, "losses": crashes}, features).protocol()


def watched():
    return staged("kafka", crashes=4, assumption="watched", election_by_hand="unclean")


def ending(trace):
    """The invariants that the last state violates, and that state."""
    last = trace.states[-1]
    return {each.name for each in trace.protocol.invariants if not evaluate(each.expr, last)}, snapshot(
        trace.protocol, last
    )


def listed_run(spec, protocol):
    steps = {step_text(protocol, step): step for step in protocol.steps}
    (expected,) = spec.expect.values()
    return replay(protocol, ANYWHERE, protocol.initial[0], [steps[text] for text in expected._run])


def test_the_two_specs_differ_only_by_fixes_and_the_assumption():
    released, fixed = (SPECS[name].all_features() for name in ("kafka", "kafka-fixed"))
    undone = {name: rule for spec in WITHOUT.values() for name, rule in spec.own_features.items()}
    assert fixed | undone | {"removed_leader": "may-be-last-known", "assumption": "none"} == released
    assert SPECS["kafka"].all_bounds() == SPECS["kafka-fixed"].all_bounds()


def test_every_known_loss_has_a_run():
    assert {bug.name for bug in CURRENT.bugs} <= {*WITHOUT, *EXCLUDED}


def test_every_verdict_names_every_clause():
    for spec in (SPECS["kafka-fixed"], *WITHOUT.values()):
        assert all(clause.text in assumption_of(spec) for clause in CLAUSES.values())
    assert assumption_of(SPECS["kafka"]) == ""


@pytest.mark.slow("re-election", "late-offset", "forgotten-expansion", "overtaken-request")
@pytest.mark.parametrize("name", WITHOUT)
def test_the_loss_of_a_missing_fix_is_a_run_of_the_release_within_the_assumption(name):
    violated, last = ending(listed_run(WITHOUT[name], watched()))
    assert ("Durability" in violated, last.broken) == (True, "none")


def test_a_step_that_the_proved_model_lacks_needs_a_broken_clause():
    script = "fence B; fence C; fail_directory A; keep_offline_leader A"
    assert ending(played(watched(), f"switch_elr; switch_elr; {script}"))[1].broken == "elr"
    with pytest.raises(StaleTraceError):
        played(watched(), script)


@pytest.mark.slow("re-election", "abandoned-future-log")
@pytest.mark.parametrize("name", WITHOUT)
def test_the_fix_prevents_that_loss(name):
    try:
        violated, _ = ending(listed_run(WITHOUT[name], staged("kafka-fixed")))
    except (KeyError, StaleTraceError):  # a step does not exist, or is not enabled
        return
    assert not violated


@pytest.mark.parametrize("name", EXCLUDED)
def test_each_other_loss_is_a_run_of_the_release_that_breaks_a_clause(name):
    clause, script = EXCLUDED[name]
    violated, last = ending(played(watched(), script))
    assert ("Durability" in violated, last.broken) == (True, clause)


def test_the_patched_follower_restarts_its_log_where_the_release_reuses_an_offset():
    violated, last = ending(played(watched(), f"{TRIMMED}; {REUSED}"))
    assert (violated, last.broken) == ({"Agreement"}, "none")
    with pytest.raises(StaleTraceError):
        played(staged("kafka-fixed"), f"{TRIMMED}; send_fetch A B")
    _, last = ending(played(staged("kafka-fixed"), f"{TRIMMED}; restart_log A B; send_fetch A B; receive_nothing A B"))
    assert (last.replicas["A"].log_start, set(last.replicas["A"].epoch_cache.values())) == (1, {None})


def test_a_registration_elects_nobody_if_it_leaves_the_partition_alone():
    waiting = "fence B; fence C; fence_leader A; lose_power C 0; switch_elr; drop_elr; unfence A; switch_elr"
    _, last = ending(played(watched(), f"{waiting}; register_uncleanly C"))
    assert (last.quorum.leader, last.quorum.last_leader) == (None, "A")
    assert ending(played(watched(), f"{waiting}; elect_when_possible A"))[1].quorum.leader == "A"


def test_a_new_epoch_of_the_same_leader_clears_a_last_known_leader_from_a_time_without_elr():
    stale = "fail_directory C; fence B; fence C; fence_leader A; switch_elr; unfence_and_elect A; switch_elr"
    lasts = [ending(played(watched(), stale + more))[1].quorum.last_leader for more in ("", "; repeat_election")]
    assert lasts == ["A", None]


@pytest.mark.parametrize("name", WITNESSES)
def test_a_record_is_acknowledged_after_each_operation_within_the_assumption(name):
    trace = played(staged("kafka-fixed"), WITNESSES[name])
    before, after = (snapshot(trace.protocol, state).acknowledged for state in trace.states[-2:])
    assert str(before) != str(after)


def test_a_move_may_complete_after_one_unclean_stop():
    script = """remove_replica C; delete_log C; assign_replica C; become_leader A 1; follow C A 1; lose_power B 0;
        fence B; register_uncleanly B; leader_replays_partition A; fetch_unanswered C A; propose_expansion A C;
        complete_reassignment C A C"""
    assert ending(played(watched(), script))[1].broken == "none"


def test_stored_runs_exercise_the_invariants_so_that_the_gate_need_not_search():
    protocol = with_situations(staged("kafka-fixed"))
    assert len([*Replayer(protocol).find_traces(load_shipped_runs(), protocol.witnesses)]) == len(protocol.witnesses)


@pytest.mark.slow
def test_custom_code_that_messages_would_bypass_is_an_error(tmp_path):
    (tmp_path / "own.py").write_text(
        "def note(state, follower, leader):\n    state.seen = True\n\n"
        "def install(model):\n    from tidegauge.model.language import Bool\n"
        "    model.variables(seen=Bool())\n    model.on('fetch', note)\n"
    )
    (tmp_path / "own.toml").write_text('title = "Own"\nextends = "current/kafka-fixed"\nmechanisms = ["own.py"]\n')
    with pytest.raises(TidegaugeError, match="late_fetch_arrives"):
        load_spec(tmp_path / "own.toml").protocol()


@pytest.mark.parametrize(("feature", "rule"), [("request_check", "leader-epoch"), ("fetch_fencing", "none")])
def test_a_shipped_rule_that_excludes_messages_is_an_error(tmp_path, feature, rule):
    with pytest.raises(TidegaugeError, match=f"{feature}="):
        SPECS["kafka-fixed"].changed(features={feature: rule})
    (tmp_path / "own.toml").write_text(f'title = "Own"\nextends = "current/kafka"\n[features]\n{feature} = "{rule}"\n')
    with pytest.raises(TidegaugeError, match=f"{feature}=") as refused:
        load_spec(tmp_path / "own.toml")
    assert refused.value.where.line == 3


def test_the_last_known_leader_is_not_claimed_to_be_assigned_where_it_need_not_be():
    names = {each.name for each in of_operations(SPECS["kafka"].variant)}
    assert "LastLeaderIsAssigned" not in names


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in SPECS if name != "kafka-fixed"])
def test_no_listed_violation_is_proved(name):
    spec = load_spec(SPECS[name].name)
    assert set(spec.expect) == {each.name for each in certify(spec, diagnose=False).unproved}

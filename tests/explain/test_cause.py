"""The cause of a counterexample: the step that departs from safe rules, else the one that breaks a lemma."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import SMALL, tidegauge
from source_tree import ROOT

from tidegauge.checker.commands.export.mermaid import mermaid
from tidegauge.checker.commands.export.state_graph import of_trace
from tidegauge.checker.commands.web.view import view_of
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.frames import lost_records, timeline_of_stored
from tidegauge.checker.explain.other_rules import CrossReplay
from tidegauge.checker.spec import Known, load_spec
from tidegauge.model.language import Bool, Range, action, invariant, lemma, protocol, require
from tidegauge.model.study.bugs.fixes import FAULTS, FIXES

HEADLINE = "releases-kafka-4.3-NoAcknowledgedLoss"


def stored(name):
    return load(trace_path(f"{name}"))


@pytest.mark.parametrize(
    ("name", "step"),
    [
        (HEADLINE, 9),
        ("lifecycle-kafka-15351-broken-NoAcknowledgedLoss", 9),
        ("policies-truncation-kip-101-NoDivergenceBelowHighWatermark", 9),
        ("policies-truncation-high-watermark-NoAcknowledgedLoss", 8),
        ("policies-truncation-high-watermark-NoDivergenceBelowHighWatermark", 8),
        ("policies-truncation-unfenced-NoDivergenceBelowHighWatermark", 6),  # the fetch, not the election after it
        ("policies-truncation-none-NoAcknowledgedLoss", 4),
        ("brokers-kip-903-broken-NoAcknowledgedLoss", 7),  # the expansion, not the restart that the fix reacts to
        ("kraft-diverging-fetch-counts-broken-NoAcknowledgedLoss", 5),
        ("published-kip-279-WeakIsr", None),  # no base and no lemmas
    ],
)
def test_stored_traces(name, step):
    cause = cause_of(stored(name).trace)
    assert (cause and cause.step) == step


@pytest.mark.parametrize(
    ("spec", "bug", "step", "action"),
    [
        ("losses-re-election", "", 9, "become_leader"),
        ("losses-forgotten-expansion", "", 12, "leader_replays_known_change"),
        ("losses-overtaken-request", "", 9, "controller_refuses_isr"),
        ("losses-unflushed-restart", "", 9, "fetch"),
        ("losses-late-offset", "", 10, "record_stalled_fetch"),
        ("losses-pre-crash-fetch", "", 11, "late_fetch_arrives"),
        ("losses-dropped-directory", "", 8, "drop_directory"),
        ("losses-cancelled-reassignment", "", 12, "cancel_reassignment"),
        ("losses-raised-min-isr", "", 4, "set_min_insync"),
        ("kraft-replaced-replica-leads-broken", "replaced-replica", 1, "remove_replica"),
        ("lifecycle-trimmed-epoch-loss", "trimmed-epoch", 9, "fetch"),
    ],
)
def test_each_known_loss_is_blamed_on_its_own_bug(spec, bug, step, action):
    trace = stored(f"{spec}-NoAcknowledgedLoss").trace
    cause = cause_of(trace)
    assert (cause.step, cause.fault.split()[-1].strip("()")) == (step, bug or spec.removeprefix("losses-"))
    assert action in trace.steps[step - 1].action


@pytest.mark.parametrize("invariant", ["Durability", "Agreement"])
@pytest.mark.parametrize(
    ("policy", "action"),
    [("none", "follow"), ("high-watermark", "follow"), ("kip-101", "ask_and_truncate"), ("unfenced", "fetch_nothing")],
)
def test_a_policy_is_blamed_on_the_follower_although_its_base_is_faulty_too(policy, action, invariant):
    trace = stored(f"strong-policy-{policy}-{invariant}").trace
    cause = cause_of(trace)
    assert trace.steps[cause.step - 1].action == action
    assert ("fetch_fencing=leader-epoch" if policy == "unfenced" else "truncation=kip-279") in cause.sentences[0]


def test_each_fix_says_what_its_bug_does_wrong():
    assert {bug.name for bug, *_ in FIXES} == FAULTS.keys()


DESIGNS = ROOT / "tests/data/designs"


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    ("design", "action"),
    [("caught-up-expansion", "propose_expansion"), ("late-marker", "marker"), ("stale-shrink", "submits")],
)
def test_a_design_is_blamed_on_its_faulty_step(design, action):
    spec = load_spec(DESIGNS / design / "faulty.toml")
    trace = load(DESIGNS / design / "counterexample.json", Known(spec)).trace
    cause = cause_of(trace)
    assert cause.step == max(at for at, step in enumerate(trace.steps, start=1) if action in step.action)
    assert not cause.lemmas


GIVES_UP = """
from tidegauge.model.kafka import *
from tidegauge.model.language import *

FEATURES = [Feature("on_timeout", ["forget", "wait"])]

@action
def give_up(state, leader: Replica, *, forgets):
    require(forgets, ~state.replicas[leader].proposal.isr.is_empty)
    withdraw_alter_partition(state, leader)

@action
def invite(state, leader: Replica, follower: Replica):
    own = state.replicas[leader]
    require(own.positions[follower] == own.log.length)
    send_alter_partition(state, leader, own.isr.including(follower))
    own.positions[follower] = none  # harmless, but no step of the base does both

def install(model):
    model.provide(forgets=model.features.on_timeout == "forget")
    model.add(give_up)
"""


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    ("features", "line"),
    [('isr_messages = "merged"', "unused = invite"), ("", "model.replace('propose_expansion', invite)")],
    ids=["merged steps", "a harmless action"],
)
def test_a_harmless_difference_from_the_base_is_not_blamed(features, line):
    Path("m.py").write_text(f"{GIVES_UP}    {line}\n")
    bounds = "bounds = { replicas = 2, min_insync = 1, log_size = 1, records = 1, epochs = 2, crashes = 0 }"
    text = f'extends = "releases/kafka-4.4-fixed"\nmechanisms = ["m.py"]\n{bounds}\n[features]\n{features}\n'
    Path("s.toml").write_text(text)
    tidegauge("check", "s.toml", "--method", "search", "--invariant", "Durability", "--workers", "1", "--output", "out")
    trace = load(Path("out/s-Durability.json"), Known(load_spec("s.toml"))).trace
    assert trace.steps[cause_of(trace).step - 1].action == "give_up"


@pytest.mark.slow
def test_the_headline_names_the_stale_fetch_offset():
    trace = stored(HEADLINE).trace
    values = {each.path: (each.value, each.instead) for each in cause_of(trace).values}
    assert values["replicas[A].positions[B]"] == ("1", "none")
    by_lemmas = cause_of(replace(trace, _spec=None))
    assert (by_lemmas.step, by_lemmas.lemmas[0].name) == (9, "PositionsAreOfThisEpoch")
    assert ("replicas[A].positions[B]", "1", 3) in [(each.path, each.value, each.step) for each in by_lemmas.values]


@pytest.mark.usefixtures("elsewhere")
def test_an_option_is_blamed_against_the_spec_as_written():
    ended = tidegauge("check", "brokers/kip-320-two-replicas", *SMALL, "--set", "acks=1", "--workers", "1")
    assert "With brokers/kip-320-two-replicas as written" in ended.unwrapped


@pytest.mark.usefixtures("elsewhere")
def test_a_stored_trace_is_compared_with_the_shipped_base_of_its_spec():
    base = "brokers/kip-320-two-replicas"
    Path("s.toml").write_text(f'title = "S"\nextends = "{base}"\n[features]\nacks = "1"\n')
    tidegauge("check", "s.toml", *SMALL, "--invariant", "NoAcknowledgedLoss", "--workers", "1", "--output", "out")
    Path("s.toml").unlink()
    cause = cause_of(load(Path("out/s-NoAcknowledgedLoss.json")).trace)
    assert (cause.step, base in cause.sentences[0]) == (1, True)


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
def test_gate_prints_the_cause_of_a_failure_and_seeks_none_otherwise(monkeypatch):
    shutil.copytree(ROOT / "specs/examples", "examples")
    text = 'title = "S"\nextends = "lock-service.toml"\nprotocol = "lock_service.py:unfenced"\n'
    Path("examples/fails.toml").write_text(f'{text}[expect]\nGrantsInOrder = "holds"\n')
    ended = tidegauge("gate", "examples/fails.toml", "--workers", "1")
    assert (ended.code, "◆" in ended.out) == (1, True)
    monkeypatch.setattr(CrossReplay, "__init__", None)
    assert tidegauge("gate", "examples/lock-service-unfenced", "--workers", "1", "--json", "r.json").code == 0


@pytest.mark.parametrize(
    ("name", "step", "rule"),
    [
        ("kraft-last-known-leader-broken", 7, "from the ISR"),
        ("kraft-last-known-leader-broken", 11, "as the last known leader"),
        ("kraft-replaced-replica-leads-broken", 4, "from the ELR"),
    ],
)
def test_an_election_says_by_which_rule_it_was_won(name, step, rule):
    assert rule in stored(f"{name}-NoAcknowledgedLoss").trace.sentences()[step - 1]


def test_a_record_in_the_remote_tier_is_still_stored():
    timeline = timeline_of_stored(found := stored("lifecycle-kafka-15351-broken-NoAcknowledgedLoss"))
    (history,) = lost_records(timeline, found.trace)
    assert [(copy.gained, copy.lost) for copy in history.copies["B"]] == [(5, 9)]
    assert ("replicas[B].log_start", "1", 9) in [(each.path, each.value, each.step) for each in timeline.cause.values]


def counting(*lemmas):
    """Counts to 6, which violates the invariant."""

    @action
    def tick(state):
        require(state.n < 6)
        state.n += 1

    @invariant
    def below_six(state):
        return state.n < 6

    variables = {"n": Range(0, 6), "other": Bool()}
    model = protocol("p", variables=variables, actions=[tick], invariants=[below_six], lemmas=map(lemma, lemmas))
    return replay(model, model.invariants[0], model.initial[0], model.steps * 6)


def recovers(state):
    return state.n != 1


def breaks_twice(state):
    return (state.n != 2) & (state.n < 4)


def ill_formed(state):
    return state.missing


def only_at_the_end(state):
    return state.n < 6


def unrelated(state):
    return state.other


def test_a_lemma_that_recovers_is_no_cause():
    cause = cause_of(counting(recovers, breaks_twice))
    assert (cause.step, [each.name for each in cause.lemmas]) == (4, ["BreaksTwice"])
    assert [(each.path, each.value, each.step) for each in cause.values] == [("n", "4", 4)]


@pytest.mark.parametrize("lemmas", [(), (recovers,), (only_at_the_end,), (unrelated,), (ill_formed, breaks_twice)])
def test_no_cause_is_named_where_no_lemma_applies(lemmas):
    assert cause_of(counting(*lemmas)) is None


def test_a_query_has_no_cause():
    trace = counting(breaks_twice)
    assert cause_of(replace(trace, predicate=replace(trace.predicate, place=None))) is None


@pytest.mark.slow
def test_graphs_pictures_and_the_explorer_mark_the_step():
    found = stored(HEADLINE)
    trace = found.trace
    assert timeline_of_stored(found).turning_step == 9
    assert [place for place, node in enumerate(of_trace(trace, "").nodes) if node.is_cause] == [9]
    diagram = mermaid(trace, "title")
    assert diagram.index(": 9. ") < diagram.index("positions=reset") < diagram.index(": 10. ")
    model = trace.protocol.selecting([trace.predicate.name])
    assert view_of(replay(model, WALK, trace.states[0], trace.steps))._cause.step == 9
    assert view_of(replay(model, WALK, trace.states[0], trace.steps[:10]))._cause is None


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
def test_every_format_has_the_fix_and_the_value():
    texts = [tidegauge("explain", HEADLINE).out]
    for form in ("html", "svg --with panels", "dot", "graphml"):
        assert tidegauge("export", HEADLINE, "--format", *form.split(), "-o", "out").code == 0
        texts.append(Path("out").read_text(encoding="utf-8"))
    assert all("positions=reset" in text and "replicas[A].positions[B]" in text for text in texts)
    assert max(map(len, texts[0].splitlines())) <= 80


@pytest.mark.usefixtures("elsewhere")
def test_no_step_is_blamed_for_logs_that_conflict_from_the_start():
    Path("s.toml").write_text(
        'title = "S"\nextends = "policies/truncation"\ninvariants = ["NoVisibleRollback"]\nreachable = []\n'
        "bounds = { replicas = 2, log_size = 1, records = 2, epochs = 1, min_insync = 1 }\n"
        '[initial]\nleader_epoch = 0\nleader = "A"\nisr = ["A", "B"]\n'
        'A = { log = ["m0(e0)"], up = true }\nB = { log = ["m1(e0)"], up = true }\n'
    )
    ended = tidegauge("check", "s.toml", "--workers", "1")
    assert (ended.code, "Cause" in ended.out) == (1, False)


def test_a_lemma_that_does_not_describe_the_variant_hides_no_cause():
    trace = stored("brokers-kafka-6857-broken-NoDivergenceBelowHighWatermark").trace
    assert cause_of(trace).step == cause_of(replace(trace, _spec=None)).step == 8

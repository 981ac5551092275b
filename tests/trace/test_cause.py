"""The cause of a counterexample: the step that breaks a lemma for the rest of the trace."""

from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.export.mermaid import mermaid
from tidegauge.checker.export.state_graph import of_trace
from tidegauge.checker.trace import WALK, replay
from tidegauge.checker.trace._internal.cause import cause_of
from tidegauge.checker.trace._internal.frames import lost_records, timeline_of_stored
from tidegauge.checker.trace.trace_file import load
from tidegauge.checker.web.view import view_of
from tidegauge.model.language import Bool, Range, action, invariant, lemma, protocol, require

HEADLINE = "releases-kafka-4.3-NoAcknowledgedLoss"


def stored(name):
    return load(ROOT / "counterexamples" / f"{name}.json")


@pytest.mark.parametrize(
    ("name", "step"),
    [
        (HEADLINE, 9),
        ("lifecycle-kafka-15351-broken-NoAcknowledgedLoss", 9),
        ("policies-truncation-kip-101-NoDivergenceBelowHighWatermark", 9),
        ("policies-truncation-high-watermark-NoAcknowledgedLoss", 8),
        ("policies-truncation-high-watermark-NoDivergenceBelowHighWatermark", 8),
        ("lifecycle-kafka-19902-broken-NoFetchBeyondLogEnd", None),  # a consumer's bug, after an unclean election
        ("lifecycle-kafka-9491-broken-LogStartInRange", None),  # its deletion is harmless, and its last step the bug
        ("published-kip-279-WeakIsr", None),  # no lemmas
    ],
)
def test_stored_traces(name, step):
    cause = cause_of(stored(name).trace)
    assert (cause and cause.step) == step


def test_the_headline_names_the_stale_fetch_offset():
    cause = cause_of(stored(HEADLINE).trace)
    assert (cause.lemmas[0].name, cause.lemmas[0].case) == ("PositionsAreOfThisEpoch", "leader = A, follower = B")
    values = {each.path: (each.value, each.step) for each in cause.values}
    assert values["replicas[A].positions[B]"] == ("1", 3)
    assert values["replicas[B].leader_epoch"] == ("1", 6)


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


def test_graphs_pictures_and_the_explorer_mark_the_step():
    found = stored(HEADLINE)
    trace = found.trace
    assert timeline_of_stored(found).turning_step == 9
    assert [place for place, node in enumerate(of_trace(trace, "").nodes) if node.is_cause] == [9]
    diagram = mermaid(trace, "title")
    assert diagram.index(": 9. ") < diagram.index("PositionsAreOfThisEpoch") < diagram.index(": 10. ")
    model = trace.protocol.selecting([trace.predicate.name])
    assert view_of(replay(model, WALK, trace.states[0], trace.steps))._cause.step == 9
    assert view_of(replay(model, WALK, trace.states[0], trace.steps[:10]))._cause is None


@pytest.mark.usefixtures("elsewhere")
def test_every_format_has_the_lemma_and_the_value():
    texts = [tidegauge("explain", HEADLINE).out]
    for form in ("html", "svg", "dot", "graphml"):
        assert tidegauge("export", HEADLINE, "--format", form, "-o", "out").code == 0
        texts.append(Path("out").read_text(encoding="utf-8"))
    assert all("PositionsAreOfThisEpoch" in text and "replicas[A].positions[B]" in text for text in texts)
    assert max(map(len, texts[0].splitlines())) <= 80


def hands_over(state):
    return state.n != 3


def test_a_break_that_leads_up_to_the_cause_is_named():
    assert cause_of(counting(recovers, breaks_twice)).earlier is None  # all lemmas hold in state 3
    assert cause_of(counting(unrelated, breaks_twice)).earlier is None
    cause = cause_of(counting(hands_over, breaks_twice))
    assert (cause.step, cause.earlier[0], cause.earlier[1].name) == (4, 2, "BreaksTwice")


@pytest.mark.usefixtures("elsewhere")
def test_the_unfenced_fetch_is_named_beside_the_election_that_exposes_it():
    name = "policies-truncation-unfenced-NoDivergenceBelowHighWatermark"
    cause = cause_of(stored(name).trace)
    assert (cause.step, cause.earlier[0], cause.lead in cause.texts) == (9, 6, True)
    assert cause.lead in tidegauge("explain", name).unwrapped
    assert tidegauge("export", name, "--format", "html", "-o", "out").code == 0
    assert cause.earlier[1].name in Path("out").read_text(encoding="utf-8")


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
    assert cause_of(stored("brokers-kafka-6857-broken-NoDivergenceBelowHighWatermark").trace).step == 8

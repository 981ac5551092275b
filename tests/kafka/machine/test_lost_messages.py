"""A step is atomic except for one request, and can end just where the manual says."""

import random
from dataclasses import replace

import pytest
from command_line import tidegauge
from party_edits import PARTIES, THREE, TINY, load
from schedule import conclusion
from typed_edits import NOTES, TAKES_OVER, action, after, field, redesign
from unjudged import check_protocol

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.kafka.machine.harsher.lost_messages import Loss
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION
from tidegauge.checker.options import Options
from tidegauge.checker.review.shortcuts import undone
from tidegauge.model.language.evaluate import evaluate

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

LOSES_MESSAGES = {Treatment.LOSE_MESSAGES.value: 1}
#: How the lines of a test name each party.
PATHS = {"own": "replicas[A]", "peer": "replicas[B]", "quorum": "quorum", "store": "store", "client": "client"}
LOCALS = (
    "own, peer = state.replicas[me], state.replicas[other]",
    "quorum, store, client = state.quorum, state.store, state.client",
)


def ask(by, *lines, name="ask"):
    head = f"{name}(me: Replica, other: Replica)"
    return action(head, *LOCALS, "require(me != other, own.up, peer.up)", *lines, by=f"by={by}")


def list_endings(protocol, ones=(), name="ask"):
    """Return the variables that each cut of the action sets for A and B, from a state with these variables at 1."""
    labels = {f"{path}.{part}": f"{party}.{part}" for party, path in PATHS.items() for part in "abc"} | {"seen": "seen"}
    labels["replicas[A].leader"] = "own.leader"
    names = [labels.get(str(cell.path)) for cell in protocol.cells]
    state = tuple(1 if label in ones else value for label, value in zip(names, protocol.initial[0], strict=True))
    endings = set()
    for step in protocol.steps:
        if step.action.startswith(f"{name}__") and step.arguments == (0, 1) and evaluate(step.enabled, state):
            changes = (update.cell for update in step.updates if evaluate(update.value, state) != state[update.cell])
            endings.add(frozenset(names[cell] for cell in changes))
    return endings - {frozenset()}


MARKS_ALL = "    if state.replicas[each].c == 1: mark(state.replicas[each])"
#: Who acts, its lines, the variables that are 1 before, and what can be left of the step.
ENDINGS = {
    "tells": ("Broker", ["own.a = 1", "quorum.a = 1", "own.b = 1"], [], ["own.a", "own.a quorum.a"]),
    "reads": ("Broker", ["own.a = 1", "own.b = peer.b", "own.c = 1"], ["peer.b"], ["own.a"]),
    "reads-and-then-tells": (
        "Broker",
        ["x = store.a", "own.a = 1", "own.b = x", "store.b = 1", "own.c = 1"],
        ["store.a"],
        ["own.a", "own.a own.b", "own.a own.b store.b"],
    ),
    "only-requires": ("Broker", ["own.a = 1", "require(quorum.a == 1)", "own.b = 1"], ["quorum.a"], []),
    "history-first": (
        "Client",
        ["client.a = 1", "state.seen = own.a", "client.b = 1", "own.b = 1", "client.c = 1"],
        ["own.a"],
        ["client.a seen client.b", "client.a seen client.b own.b"],
    ),
    "controller-tells": ("Controller", ["own.a = 1", "quorum.a = 1"], [], ["own.a", "quorum.a"]),
    "third-party": ("Broker", ["peer.a = 1", "own.a = 1", "store.a = 1", "own.b = 1"], [], ["peer.a store.a"]),
    "tests-in-vain": ("Broker", ["own.a = 1", "if store.a == 1:", "    own.b = 1", "own.c = 1"], [], ["own.a"]),
    "controller-reads": ("Controller", ["quorum.a = 1", "quorum.b = own.b", "quorum.c = 1"], ["own.b"], ["quorum.a"]),
    "one-line": (
        "Broker",
        ["own.a = 1", "own.b, store.a = 1, 1", "state.seen = 1", "store.b = 1"],
        [],
        ["own.a", "own.a store.a store.b"],
    ),
    "asks-in-another-branch": ("Broker", ["own.a = 1", "if own.c == 1:", "    store.a = 1", "own.b = 1"], [], []),
    "all-brokers": ("Controller", ["quorum.a = 1", "for each in state.replicas.values():", "    each.a = 1"], [], []),
    "partner-through-a-variable": (
        "Broker",
        ["require(own.leader == other)", "own.a = 1", "state.replicas[own.leader].b = 1", "own.c = 1"],
        ["own.leader"],
        ["own.a", "own.a peer.b"],
    ),
    "tells-and-then-reads-all": (
        "Broker",
        ["own.a = 1", "peer.b = 1", "own.c = max(each.b for each in state.replicas.values())"],
        [],
        ["own.a", "own.a peer.b"],
    ),
    "own-test-within": (
        "Broker",
        ["own.a = 1", "if store.a == 1:", "    if own.c == 1:", "        own.b = 1", "own.c = 1"],
        [],
        ["own.a"],
    ),
    "own-test-around": (
        "Broker",
        ["own.a = 1", "if own.c == 1:", "    if store.a == 1:", "        own.b = 1", "own.c = 1"],
        [],
        [],
    ),
    "one-line-twice": ("Broker", ["for each in (own, peer):", "    each.a = 1"], [], ["own.a"]),
    "one-helper-twice": ("Broker", ["def mark(each):", "    each.a = 1", "mark(own)", "mark(peer)"], [], ["own.a"]),
    "index-that-means-itself": (
        "Broker",
        ["require(own.leader == me)", "own.c = state.replicas[own.leader].c", "own.a = 1", "store.a = 1", "own.b = 1"],
        [],
        ["own.a", "own.a store.a"],
    ),
    "assigns-itself-by-an-index": (
        "Broker",
        ["require(own.leader in (me, other))", "own.a = 1", "state.replicas[own.leader].b = 1"],
        [],
        [],
    ),
    "helper-for-one-and-for-all": (
        "Broker",
        ["def mark(each):", "    each.b = 1", "own.a = 1", "mark(peer)", "for each in Replica:", MARKS_ALL],
        [],
        ["own.a", "own.a peer.b"],
    ),
    "answer-in-another-branch": (
        "Broker",
        ["if own.c == 1:", "    own.b = store.b", "own.a = 1", "own.b = max(own.b, 1)"],
        [],
        [],
    ),
    "request-in-another-branch": (
        "Broker",
        ["own.a = 1 - store.c", "if store.a == 1:", "    store.b = 1", "own.b = 1"],
        [],
        [],
    ),
    "tests-and-does-not-tell": (
        "Broker",
        ["own.a = 1", "if store.a == 1:", "    store.b = 1", "own.b = 1"],
        [],
        ["own.a"],
    ),
    "time": ("Time", ["own.a = 1", "quorum.a = 1", "store.a = 1"], [], []),
    "fault": ("Broker, fault=True", ["own.a = 1", "store.a = 1"], [], []),
}


@pytest.mark.parametrize("name", ENDINGS)
def test_where_a_step_can_end(name):
    by, lines, ones, expected = ENDINGS[name]
    protocol = load((*PARTIES, *ask(by, *lines)))._resized(LOSES_MESSAGES).protocol()
    assert list_endings(protocol, ones) == {frozenset(names.split()) for names in expected}


def predict_endings(actor, lines):
    """Apply the manual's rule to straight lines, each a target with the variable that it copies, if any."""

    def list_others(*variables):
        parties = (variable.partition(".")[0] for variable in variables if variable)
        return [party for party in parties if party != actor]

    partner = next((party for line in lines for party in list_others(*line)), None)
    targets = [target for target, _ in lines]
    endings = [targets[:at] for at, line in enumerate(lines) if partner in list_others(*line)][:1]
    for at in [at for at, target in enumerate(targets) if partner in list_others(target)][:1]:
        endings += targets[:at], [*targets[:at], *filter(list_others, targets)]
    if partner and actor == "quorum":
        endings.append([target for target in targets if partner not in list_others(target)])
    return {*map(frozenset, endings)} - {frozenset(), frozenset(targets)}


@pytest.mark.parametrize("seed", range(3))
def test_random_steps_end_where_the_rule_says(seed):
    choices = random.Random(seed)
    edits, expected = PARTIES, {}
    for number in range(12):
        actor, by = choices.choice([("own", "Broker"), ("quorum", "Controller"), ("client", "Client")])
        parties = [actor, actor, *choices.sample([party for party in PATHS if party != actor], 2)]
        targets = choices.sample(sorted({f"{party}.{part}" for party in parties for part in "ab"}), 4)
        # A line that assigns one other party and reads a second has no first.
        lines = [(name, f"{choices.choice(parties)}.c" if name.startswith(actor) else "") for name in targets]
        edits += ask(by, *(f"{target} = {source or 1}" for target, source in lines), name=f"ask{number}")
        expected[f"ask{number}"] = predict_endings(actor, lines), {*targets}
    protocol = load(edits)._resized(LOSES_MESSAGES).protocol()
    ones = [f"{party}.c" for party in PATHS]
    for name, (endings, whole) in expected.items():
        assert list_endings(protocol, ones, name) - {frozenset(whole)} == endings, name


@pytest.mark.parametrize("machine", ["small", "messages", "storage"])
def test_an_original_loses_only_responses_and_survives_that(machine):
    protocol = load((), TINY, machine=machine)._resized(LOSES_MESSAGES).full_protocol()
    assert {f"__{name.partition('__')[2]}" for name in protocol.action_named if "__" in name} == {Loss.RESPONSE}
    outcome = check_protocol(protocol.selecting(["Durability", "Agreement"], ()), Options(workers=1))
    assert outcome.explored.complete
    assert [verdict.verdict for verdict in outcome.invariants] == [Verdict.HOLDS] * 2


def list_changed_variables(spec, name):
    protocol = spec._resized(LOSES_MESSAGES).protocol()
    steps = (step for step in protocol.steps if step.action == name)
    return {protocol.cells[update.cell].path._variable for step in steps for update in step.updates}


@pytest.mark.parametrize(
    "last_lines",
    [
        ["propose(state, me, own.isr - {other})"],
        ["enter_epoch(state, own, me, 1)", TAKES_OVER.replace("[epoch]", "[1]")],
    ],
    ids=["sends", "consumes"],
)
def test_a_caller_without_its_response_neither_sends_nor_consumes_a_message(last_lines):
    spec = load((*PARTIES, *ask("Broker", "quorum.a = 1", *last_lines)))
    # `stands` belongs to no party, so the controller may be the one that clears it.
    assert list_changed_variables(spec, "ask__lost_response") - {"replicas.proposal.stands"} == {"quorum.a"}


@pytest.mark.parametrize(("partner", "is_acknowledged"), [("store", False), ("peer", True)])
def test_only_a_broker_that_answers_acknowledges_without_a_response(partner, is_acknowledged):
    spec = load((*PARTIES, *ask("Broker", f"{partner}.a = 1", "own.a = 1", "state.acknowledged[0] = 0")))
    assert ("acknowledged" in list_changed_variables(spec, "ask__lost_response")) == is_acknowledged


def test_the_controller_finishes_an_election_that_a_heartbeat_began():
    renews = "state.quorum.fenced.remove(replica)"
    spec = load((*PARTIES, *after(renews, "state.replicas[replica].a = 1")))
    assert "quorum.leader" in list_changed_variables(spec, "unfence_and_elect__lost_response")
    assert not list_changed_variables(spec, "unfence_and_elect__lost_request")


def test_an_update_that_only_signals_a_model_error_is_no_assignment():
    spec = load((*field("Broker", "synced: Epoch"), *after(NOTES, "own.synced = source.leader_epoch")))
    assert list_changed_variables(spec, "fetch_record__lost_response") >= {"replicas.positions"}


def search_harsher_version(spec):
    """Return the violated properties, as if all had been proved for the design as it is written."""
    ending = conclusion(spec, Options(workers=1))
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS) for name in spec.invariants if name != "Recoverability")
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), tried_all_sizes=False)
    ending.record_recovery(InvariantOutcome("Recoverability", Verdict.HOLDS, is_about_runs=True))
    ending.run_plan([Row("", undone.check_without_shortcuts, plan=HARSHER_VERSION)])
    return [verdict.name for verdict in ending.build_outcome().invariants if verdict.trace]


STUCK = """
    unfenced-once admitted-once unfenced-once-swapped admitted-once-swapped granted-once granted-or-denied reported-once
    greeted-once asked-without-timeout unfenced-without-timeout replayed-without-timeout heartbeat-without-timeout
    numbered-without-timeout answer-ends-the-wait rack-sent-once
"""
LONGER = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 0, losses = 0 }"
VERDICTS = {
    **dict.fromkeys(STUCK.split(), (TINY, ["Recoverability"])),
    **dict.fromkeys(("one-short", "leader-drops-tail"), (THREE.replace("epochs = 2", "epochs = 3"), ["Durability"])),
    "asked-once": (LONGER, ["Agreement"]),
    **dict.fromkeys(("history-of-a-fetch", "unfenced-with-timer", "position-noted-last"), (TINY, [])),
    "flush-then-fetch": (LONGER, []),
}


@pytest.mark.parametrize("name", VERDICTS)
def test_the_verdict_of_a_design_with_lost_messages(name):
    bounds, violated = VERDICTS[name]
    assert search_harsher_version(load(redesign(f"shortcut-{name}"), bounds)) == violated


@pytest.mark.required
def test_a_lost_response_is_quoted_line_by_line_and_replays():
    load(redesign("shortcut-sent-counts-as-stored"), f"progress = []\n{TINY}")
    checked = tidegauge("check", "mine", "--workers=1")
    assert checked.code == 1
    marks = {
        line.split(": ")[1].split(" ")[0]: line.split()[0]
        for line in checked.out.splitlines()
        if "  ran " in line or "  lost " in line
    }
    assert marks["source.positions[follower]"] == "ran"
    assert marks["own.high_watermark"] == "lost"
    assert tidegauge("replay", "mine").code == 0
    assert tidegauge("replay", "mine", "--python").code == 2
    for extension in ("svg", "dot", "html", "itf.json"):
        assert tidegauge("export", "mine", "-o", f"out.{extension}").code == 0


HAS_FETCHED = """
@invariant
def has_fetched(before: State, after: State) -> bool:
    return all(
        len(after.replicas[name].log) > 0
        for leader in Replica
        for name in Replica
        if before.replicas[leader].log and before.replicas[leader].positions[name] is None
        if after.replicas[leader].positions[name] is not None
    )


actions = ["""


def test_an_invariant_of_a_step_covers_the_cuts_of_an_unedited_step():
    edits = "\nactions = [", HAS_FETCHED, "agreement],", "agreement, has_fetched],"
    load(edits, f"progress = []\n{TINY}")
    checked = tidegauge("check", "mine", "--workers=1")
    assert checked.code == 1
    assert "ran  " in checked.out

"""Messages: declarations, errors of sending, and how they are shown. `test_random_messages` has their meaning."""

import json
import pickle
from xml.etree import ElementTree

import pytest
from source_tree import ROOT

import tidegauge
from tests.model.language.test_symbolic_form import walk_together
from tidegauge.checker.commands.export.itf import itf
from tidegauge.checker.commands.export.mermaid import mermaid
from tidegauge.checker.commands.export.space_time import diagram_document
from tidegauge.checker.core.trace import trace_file
from tidegauge.checker.core.trace.trace import WALK, replay
from tidegauge.checker.explain.diagram import follow
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import (
    Enum,
    Map,
    Messages,
    Option,
    Range,
    Record,
    Scalarset,
    Sequence,
    Set,
    action,
    copy_of,
    evaluate,
    full_set,
    invariant,
    protocol,
    require,
    step_text,
    successors,
)
from tidegauge.model.language.protocol import Permutation
from tidegauge.model.language.show import differences, from_json, to_json
from tidegauge.model.language.symbolic import Form

Node, Term = Scalarset("Node", 3), Range(1, 2)
Net = Messages(
    ask=Record(sender=Node, receiver=Node, term=Term),
    vote=Record(sender=Node, payload=Record(choice=Node)),
)


@action
def campaign(state, me: Node, term: Term):
    state.net.ask.broadcast(sender=me, term=term)


@action(describe=lambda _before, _after, m: f"{m.receiver} votes for {m.sender}.")
def vote(state, m: Net.ask):
    state.net.ask.discard(m)
    state.net.vote.send(sender=m.receiver, choice=m.sender)


@action
def win(state, me: Node):
    require(state.net.vote.count(choice=me) >= 2)
    state.leader = me


@invariant
def anything(state):
    return state.net.vote.count() <= 3


def election(net=Net, actions=(campaign, vote, win)):
    return protocol("p", variables={"net": net, "leader": Option(Node)}, actions=actions, invariants=[anything])


def walk(staged, *texts):
    steps = {step_text(staged, each): each for each in staged.steps}
    return replay(staged, WALK, staged.initial[0], [steps[each] for each in texts])


def ask(verb, sender, receiver, term):
    return f"{verb}(m_sender={sender}, m_receiver={receiver}, m_term={term})"


TWO_CAMPAIGNS = ("campaign(me=A, term=1)", "campaign(me=B, term=1)")

# Errors of sending


def test_a_second_payload_is_an_error_in_replay_that_names_the_field_and_the_line():
    with pytest.raises(ModelFault) as fault:
        walk(election(), *TWO_CAMPAIGNS, ask("vote", "A", "C", 1), ask("vote", "B", "C", 1))
    assert "vote.send" in fault.value.where.source()
    assert ("choice" in fault.value.instead, fault.value.cell[:3]) == (True, ("net", "vote", "C"))


FAILING = {"payload": election, "bag": lambda: election(Net.bag(2, "ask"), [campaign])}


@pytest.mark.parametrize("kind", FAILING)
def test_neither_a_search_nor_induction_passes_over_an_error(kind):
    with pytest.raises(ModelFault):
        tidegauge.check(FAILING[kind]())
    assert not tidegauge.certify(FAILING[kind]()).proved


def test_induction_proves_a_protocol_whose_guard_rules_the_error_out():
    @action
    def careful(state, m: Net.ask):
        require(~state.net.vote.any(sender=m.receiver))
        vote(state, m)

    assert tidegauge.certify(election(actions=[campaign, careful])).proved


def test_the_rest_of_a_step_does_not_hide_an_error():
    @action
    def hide(state):
        state.net.vote.send(sender="A", choice="A")
        state.net.vote.send(sender="A", choice="B")
        state.net.vote.discard()
        require(state.leader.is_some)

    @action
    def send_none(state):
        state.net.vote.send(sender="A", choice=state.leader)

    for each in ("hide()", "send_none()"):
        with pytest.raises(ModelFault):
            walk(election(actions=[hide, send_none]), each)


# Declarations and calls


@pytest.mark.parametrize(
    "slip",
    [
        lambda: Messages(ask=Node),
        lambda: Messages(ask=Record(payload=Node)),
        lambda: Messages(ask=Record(votes=Map(Node, Term))),
        lambda: Messages(ask=Record(copies=Term)),
        lambda: Messages(ask=Record(term=Term, payload=Record(term=Term))),
        lambda: Messages(lossy=Record()),
        lambda: Net.lossy("aks"),
        lambda: Net.bag(0),
        lambda: Net.bag("ask"),
        lambda: Net.bag(1).duplicating(),
        lambda: protocol("p", variables={"inboxes": Map(Node, Messages(ask=Record()))}, actions=[]),
    ],
)
def test_a_wrong_declaration_is_refused_with_its_line(slip):
    with pytest.raises(ModelError) as error:
        slip()
    assert error.value.where.line == slip.__code__.co_firstlineno


@pytest.mark.parametrize(
    "slip",
    [
        lambda state, _: state.net.aks.any(),
        lambda state, _: state.net.ask.any(trem=1),
        lambda state, _: state.net.ask.any(lambda m: m.trem == 1),
        lambda state, _: state.net.ask.send(term=1),
        lambda state, _: state.net.vote.broadcast(sender="A", choice="A"),
        lambda state, _: state.net.ask.broadcast(["A"], sender="A", term=1),
        lambda state, m: state.net.vote.discard(m),
        lambda state, _: list(state.net.ask),
        lambda state, _: setattr(state.net, "ask", set()),
        lambda _, m: setattr(m, "term", 1),
        lambda state, _: state.net.ask.discard(None),
        lambda state, _: state.net.ask.any(lambda m: require(m.term == 1) or True),
        lambda state, _: state.net.vote.all(lambda m: require(m.choice != m.sender) or True),
        lambda state, _: state.net.ask.count(lambda m: state.net.vote.send(sender=m.sender, choice="A") or True),
    ],
)
def test_a_wrong_call_is_refused_with_its_line(slip):
    @action
    def act(state, m: Net.ask):
        slip(state, m)

    with pytest.raises(ModelError) as error:
        election(actions=[act])
    assert error.value.where.line == slip.__code__.co_firstlineno


@pytest.mark.parametrize(
    "slip",
    [
        lambda state: state.net.ask.send(sender="A", receiver="A", term=3),
        lambda state: state.net.ask.send(sender=state.leader, receiver="A", term=1),
    ],
)
def test_a_key_outside_its_domain_is_a_model_error_at_its_line(slip):
    @action
    def act(state):
        slip(state)

    staged = election(actions=[act])
    with pytest.raises(ModelFault) as error:
        list(successors(staged, staged.initial[0]))
    assert error.value.where.line == slip.__code__.co_firstlineno


@pytest.mark.parametrize("call", ["lossy()", 'duplicating("ask")', "bag(2)"])
def test_a_new_domain_that_is_thrown_away_is_refused(call):
    """Or the search would run without the faults that its author has asked for."""
    with pytest.raises(ModelError) as error:
        exec(f"kept = Net.{call}\nif kept:\n    Net.{call}", {"Net": Net})
    assert error.value.where.line == 3


def test_a_parameter_needs_exactly_one_variable_and_names_of_its_own():
    @action
    def clash(state, m: Net.ask, m_term: Term):
        require(state.leader.is_none, m.term == m_term)

    for variables, actions in (({"net": Net, "other": Net}, [vote]), ({}, [vote]), ({"net": Net}, [clash])):
        with pytest.raises(ModelError):
            protocol("p", variables=variables | {"leader": Option(Node)}, actions=actions)


def test_fairness_and_step_invariants_take_messages():
    @action(fair="weak", fair_each=["m"], fair_where=lambda state, m: state.leader != m.choice)
    def follow_vote(state, m: "Net.vote"):
        old = copy_of(state.net.vote)
        state.net.vote.discard(m)
        require(old != state.net.vote, old.any(lambda each: each == m))

    @invariant
    def keeps_votes(before, after):
        return before.net.vote.all(lambda m: after.net.vote.any(sender=m.sender))

    variables = {"net": Net, "leader": Option(Node)}
    staged = protocol("p", variables=variables, actions=[campaign, vote, follow_vote], invariants=[keeps_votes])
    trace = walk(staged, TWO_CAMPAIGNS[0], ask("vote", "A", "C", 1), "follow_vote(m_sender=C)")
    assert [evaluate(staged.invariants[0].expr, each) for each in trace.states] == [1, 1, 0, 1]
    assert staged.action_named["follow_vote"].fair_each == ("m_sender",)
    assert evaluate(trace.steps[-1].fair_where, trace.states[2])


def test_the_domain_can_be_pickled():
    again = pickle.loads(pickle.dumps(Net.lossy("ask")))
    assert (again, again.ask.is_lossy, again.vote.is_lossy) == (Net, True, False)


@pytest.mark.slow
def test_multi_paxos_is_accepted_at_five_replicas_four_commands_and_three_ballots():
    spec = load_spec("examples/multi-paxos").changed(
        features={"replicas": "5", "writes": "2", "reads": "2", "ballots": "3"}
    )
    assert spec.protocol().steps


@pytest.mark.slow
@pytest.mark.parametrize(("name", "refused"), [("multi-paxos", None), ("multi-paxos-guarded", "learn")])
def test_the_guard_of_multi_paxos_stops_the_counterexample_of_three_ballots(name, refused):
    staged = load_spec(f"examples/{name}").changed(features={"ballots": "3"}).protocol()
    state, blocked = staged.initial[0], None
    for text in (ROOT / "tests/data/language/stale-vote.txt").read_text(encoding="utf-8").splitlines():
        state = next((after for step, after in successors(staged, state) if step_text(staged, step) == text), None)
        if state is None:
            blocked = text.partition("(")[0]
            break
    assert blocked == refused


# How they are shown


@pytest.fixture(scope="module")
def trace():
    return walk(
        election(Net.lossy("ask").duplicating("ask")),
        *(
            "campaign(me=A, term=1)",
            "campaign(me=A, term=2)",
            ask("vote", "A", "B", 2),
            ask("duplicate_ask", "A", "B", 1),
        ),
        *(ask("vote", "A", "B", 1), ask("lose_ask", "A", "C", 2), ask("vote", "A", "C", 1), ask("vote", "A", "A", 1)),
        "win(me=A)",
    )


def test_sentences_and_changes(trace, snapshot):
    changes = differences(trace.protocol, *trace.states[2:4])
    assert (
        "\n".join([*trace.sentences(), *(f"{each.path}: {each.before} -> {each.after}" for each in changes)])
        == snapshot
    )


def test_the_diagram_follows_each_message(trace):
    flights = [
        (
            f"{each.message.sender}{each.message.receiver} {each.message.text}",
            each.sent,
            each.ended,
            each.fate,
            each.is_late,
        )
        for each in follow(trace)[0]
    ]
    assert sorted(flights, key=repr) == [
        ("AA ask(term=1)", 1, 8, "received", False),
        ("AA ask(term=2)", 2, None, "in flight", False),
        ("AB ask(term=1)", 1, 5, "received", True),
        ("AB ask(term=1)", 1, None, "in flight", False),
        ("AB ask(term=2)", 2, 3, "received", False),
        ("AC ask(term=1)", 1, 7, "received", False),
        ("AC ask(term=2)", 2, 6, "lost", False),
        # A quorum is enough, so C's vote has no arrow. Neither a vote nor `win` says who counts it.
        ("Anet vote(choice=A)", 8, 9, "received", False),
        ("Bnet vote(choice=A)", 3, 9, "received", False),
    ]
    assert "A->>B: 3. ask(term=2)" in mermaid(trace, "")


def test_stored_states_list_messages(trace):
    vote_of_b = {"sender": "B", "choice": "A"}
    stored = to_json(trace.protocol, trace.states[4])
    assert stored["net"]["vote"] == [vote_of_b]
    assert stored["net"]["ask"].count({"sender": "A", "receiver": "B", "term": 1}) == 2
    assert json.loads(itf(trace, "", ""))["states"][4]["net"]["vote"] == {"#set": [vote_of_b]}
    for votes in ([vote_of_b] * 2, [vote_of_b, vote_of_b | {"choice": "B"}], [{"sender": "B"}], {}):
        with pytest.raises(ValueError, match=r"net\.vote"):
            from_json(trace.protocol, stored | {"net": stored["net"] | {"vote": votes}})


def test_the_shipped_counterexample_shows_the_outdated_response_as_late():
    spec = load_spec("examples/unclean-recovery-outdated")
    path = ROOT / "specs/study/examples/unclean-recovery-outdated.json"
    stored = trace_file.load_within(path, spec, spec.protocol())
    assert len(stored.trace.steps) == spec.expect["NoAcknowledgedLoss"].steps
    assert trace_file.reread(trace_file.render(stored.trace, spec), spec).trace.states == stored.trace.states
    late = [each.message for each in follow(stored.trace)[0] if each.is_late and each.fate == "received"]
    assert [(each.receiver, each.text.partition("(")[0]) for each in late] == [("Controller", "log_info")]


@pytest.mark.slow
def test_the_proof_for_all_sizes_takes_two_numbered_keys():
    found = tidegauge.certify("examples/unclean-recovery", all_sizes=True, invariants=["NoAcknowledgedLoss"])
    assert "epochs" in found._result.proof.any_size
    assert not found.proved  # more crashes than the spec allows lose a record


def test_names_stay_text_in_pictures():
    net = Messages(**{"<kind>": Record(sender="<b>&", receiver=Node, payload=Record(word=Enum("Word", ["<script>"])))})

    @action
    def greet(state):
        getattr(state.net, "<kind>").broadcast(word="<script>")

    drawing = diagram_document(timeline_of(walk(protocol("p", variables={"net": net}, actions=[greet]), "greet()"), ""))
    texts = " ".join(ElementTree.fromstring(drawing["svg"]).itertext())
    assert ("<b>&" in texts, "<kind>(word=<script>)" in texts) == (True, True)


def test_a_payload_of_containers_names_no_individual_once_it_is_discarded():
    parts = Record(route=Sequence(Node, 2), table=Map(Node, Node), best=Record(node=Node), others=Set(Node))
    net = Messages(report=Record(sender=Node, payload=parts))

    @action
    def report(state, me: Node, peer: Node):
        require(~state.net.report.any(sender=me))
        others = full_set(Node).without(peer)
        state.net.report.send(sender=me, route=[peer, me], table=state.table, best={"node": peer}, others=others)

    @action
    def learn(state, m: net.report):
        state.table[m.best.node] = m.table[m.sender]
        state.net.report.discard(m)

    variables, actions = {"net": net, "table": Map(Node, Node)}, [report, learn]
    staged = protocol("p", variables=variables, actions=actions)
    walk_together(Form(variables, None, actions, [], {}, {}), staged, {}, steps=20)
    start, _, end = walk(staged, "report(me=B, peer=C)", "learn(m_sender=B)").states
    assert end == start
    assert staged.permuted(end, Permutation("Node", (1, 2, 0)))[:-3] == end[:-3]

"""A set as the parameter of an action."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from unjudged import check_protocol

from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.options import Options
from tidegauge.checker.spec.staged import spec_of
from tidegauge.model import language as lang
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Map, Option, Range, Scalarset, Set, action, invariant, protocol, require
from tidegauge.model.language.show import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

Node = Scalarset("Node", 3)
Quorum = Set(Node)


def quorums(size, favoured=None):
    """Two rounds of voting. `shared` counts the nodes that voted in both."""

    @action
    def vote(state, quorum: Quorum):
        require(state.round < 2, len(quorum) >= size, favoured is None or favoured in quorum)
        state.round += 1
        for node in quorum:
            state.votes[node] += 1

    @invariant
    def quorums_intersect(state):
        return lang.implies(state.round == 2, lang.any_of(state.votes[node] == 2 for node in Node))

    @lang.lemma
    def one_vote_a_round(state):
        voters = lang.count(state.votes[node] > 0 for node in Node)
        return lang.all_of(state.votes[node] <= state.round for node in Node) & ((state.round == 0) | (voters >= size))

    variables = {"round": Range(0, 2), "votes": Map(Node, Range(0, 2))}
    return protocol(
        "quorums", variables=variables, actions=[vote], invariants=[quorums_intersect], lemmas=[one_vote_a_round]
    )


def test_symmetry_is_proved_and_survives_an_audit():
    outcome = check_protocol(quorums(2), Options(symmetry="audit"))
    # Up to names: no votes; 110 and 111; then 220, 211, 221 and 222.
    assert (outcome.verdict.value, outcome.symmetry.order, outcome.explored.distinct) == ("holds", 6, 7)
    assert check_protocol(quorums(2), Options(symmetry="off")).explored.distinct == 1 + 4 + 10


def test_a_favoured_member_shrinks_the_group():
    outcome = check_protocol(quorums(1, favoured="B"), Options(symmetry="audit"))
    assert (outcome.verdict.value, outcome.symmetry.order) == ("holds", 2)


def test_induction_checks_one_set_of_each_size():
    found = certify(spec_of(quorums(2)))
    assert (found.is_proved, found.steps, found.steps_checked) == (True, 4, 2)
    assert not certify(spec_of(quorums(1)), diagnose=False).is_proved


@pytest.mark.parametrize("element", [Node, Range(2, 4), Option(Scalarset("Pair", 2))])
def test_each_subset_is_one_step_and_enabled_finds_it(element):
    chosen = Set(element)

    @action
    def store(state, members: chosen):
        require(members != state.stored)
        state.stored = members

    @invariant
    def all_but_the_stored(state):
        return ~lang.enabled(store, members=state.stored) & lang.enabled(store)

    model = protocol("p", variables={"stored": chosen}, actions=[store], invariants=[all_but_the_stored])
    found = list(lang.successors(model, model.initial[0]))
    assert len({after for _, after in found}) == 7
    domain = model.actions[0].parameters[0].domain
    for step, after in found:
        assert domain.to_json(step.arguments[0]) == snapshot(model, after).stored
        assert domain.code_of(snapshot(model, after).stored) == step.arguments[0]
        assert lang.evaluate(model.invariants[0].expr, after)


def test_a_quoted_annotation_and_python_s_questions():
    @action
    def store(state, quorum: "Set(Node)"):
        require(bool(quorum), "A" not in quorum)
        state.stored = quorum

    model = protocol("p", variables={"stored": Quorum}, actions=[store])
    assert [model.arguments(step)["quorum"] for step in model.steps] == ["{B}", "{C}", "{B, C}"]


def test_too_many_subsets_are_refused_at_once():
    @action
    def pick(state, members: Set(Range(0, 99))):
        state.x = members.size

    with pytest.raises(ModelError) as error:
        protocol("p", variables={"x": Range(0, 100)}, actions=[pick])
    assert error.value.where.file == __file__


PROTOCOL = """
from tidegauge.model.language import *

def store(least=2):
    Node = Scalarset("Node", 3)

    @action(describe=lambda before, after, quorum: f"{' and '.join(quorum)} store it")
    def store(state, quorum: Set(Node)):
        require(quorum.size >= least)
        state.stored = quorum

    @invariant
    def never_two(state):
        return state.stored.size != 2

    return protocol("store", variables={"stored": Set(Node)}, actions=[store], invariants=[never_two])
"""


@pytest.mark.slow
def test_traces_show_the_members():
    Path("store.py").write_text(PROTOCOL)
    for name, least in (("a", 2), ("b", 3)):
        text = f'title = "S"\nprotocol = "store.py:store"\ninvariants = ["NeverTwo"]\n[bounds]\nleast = {least}\n'
        Path(f"{name}.toml").write_text(text)
    assert "A and B store it" in tidegauge("check", "a.toml").unwrapped
    (path,) = map(str, Path("tidegauge-out").glob("*.json"))
    stored = json.loads(Path(path).read_text())
    schema("trace").validate(stored)
    assert stored["steps"] == [{"action": "store", "parameters": {"quorum": ["A", "B"]}}]
    assert tidegauge("replay", path, "--spec", "a.toml").code == 0
    assert tidegauge("export", path, "--spec", "a.toml", "--format", "itf", "-o", "out.json").code == 0
    assert json.loads(Path("out.json").read_text())["states"][1]["#meta"]["parameters"] == {
        "quorum": {"#set": ["A", "B"]}
    }
    assert "{A, B}" in tidegauge("diff", "a.toml", "b.toml", "--json", "-").out

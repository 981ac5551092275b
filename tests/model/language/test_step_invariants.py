"""Invariants of a step, under reductions, symmetry and induction, and in every command that shows a violation."""

import json
import random
from collections import Counter
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from unjudged import check_protocol

from tidegauge.checker.commands.export.state_graph import of_trace, reachable
from tidegauge.checker.commands.web.view import view_of
from tidegauge.checker.core.result.certify.result import Status
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.options import Options
from tidegauge.checker.spec.staged import spec_of
from tidegauge.model import language as lang
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Bool, Map, Range, Scalarset, action, invariant, protocol, require
from tidegauge.model.language.show import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

Node = Scalarset("Node", 2)
REDUCED = Options(reduce_above=1)


def actions_of(outcome):
    return [step.action for step in outcome.invariants[0].trace.steps]


def used(outcome):
    return {each.kind for each in outcome.reductions if each.is_used}


def race(claim):
    """`join` and `close` commute, so the order in which `join` comes second is skipped."""

    @action
    def prepare(state):
        require(state.ready < 3)
        state.ready += 1

    @action
    def join(state, node: Node):
        require(state.ready == 3, ~state.joined[node])
        state.joined[node] = True

    @action
    def close(state):
        require(state.ready == 3, ~state.closed)
        state.closed = True

    @lang.lemma
    def closed_when_ready(state):
        return lang.implies(state.closed, state.ready == 3)

    return protocol(
        "race",
        variables={"ready": Range(0, 3), "joined": Map(Node, Bool()), "closed": Bool()},
        actions=[prepare, join, close],
        invariants=[invariant(claim)],
        reductions=[closed_when_ready, lang.late(join)(lambda state: state.closed)],
    )


def none_joins_late(before, after):
    return lang.implies(before.closed, after.joined == before.joined)


def test_a_violation_by_a_late_step_alone_is_found():
    outcome = check_protocol(race(none_joins_late), REDUCED)
    assert (used(outcome) >= {"late steps"}, outcome.symmetry.order) == (True, 2)
    assert actions_of(outcome) == ["prepare"] * 3 + ["close", "join"]
    assert certify(spec_of(race(none_joins_late))).invariants[0].status is Status.FALSE


def scratch(claim):
    """No action reads `note`, so a normaliser may reset it unless an invariant does."""

    @action
    def write(state, node: Node):
        require(state.round < 4)
        state.round += 1
        state.note[node] = lang.where(state.round == 3, 2, 1)

    @lang.normaliser
    def forget(state):
        lang.reset(state, "note")

    variables = {"round": Range(0, 4), "note": Map(Node, Range(0, 2))}
    return protocol("scratch", variables=variables, actions=[write], invariants=[invariant(claim)], reductions=[forget])


def notes_never_decrease(before, after):
    return lang.all_of(after.note[node] >= before.note[node] for node in Node)


def rounds_never_decrease(before, after):
    return after.round >= before.round


def test_a_value_that_a_step_invariant_reads_is_not_reset():
    outcome = check_protocol(scratch(notes_never_decrease), REDUCED)
    assert ([each.is_used for each in outcome.reductions], outcome.symmetry.order) == ([False], 2)
    assert outcome.invariants[0].steps == 4
    other = check_protocol(scratch(rounds_never_decrease), REDUCED)
    assert (other.invariants[0].verdict.value, used(other)) == ("holds", {"normaliser"})


def test_certify_proves_one_and_shows_the_violating_step_of_another():
    assert certify(spec_of(scratch(rounds_never_decrease))).is_proved
    failed = certify(spec_of(scratch(notes_never_decrease)))
    assert (failed.is_proved, len(failed.invariants[0].trace.steps)) == (False, 4)
    shown = failed.counterexample
    before, after = (snapshot(shown.protocol, state).note for state in (shown.before, shown.after))
    assert any(after[node] < before[node] for node in before)


def test_a_violation_by_the_first_step_takes_one_step():
    def nothing_changes(before, after):
        return before.round == after.round

    assert check_protocol(scratch(nothing_changes)).invariants[0].steps == 1
    assert len(certify(spec_of(scratch(nothing_changes))).invariants[0].trace.steps) == 1


def test_one_that_names_an_individual_shrinks_the_group():
    def b_keeps_its_note(before, after):
        return after.note[Node["B"]] >= before.note[Node["B"]]

    outcome = check_protocol(scratch(b_keeps_its_note))
    assert (outcome.symmetry.order, outcome.invariants[0].steps) == (1, 4)


def test_a_step_that_leaves_a_domain_is_a_model_error_and_no_violation():
    @action
    def drop(state):
        state.x -= 1

    @invariant
    def grows(before, after):
        return after.x >= before.x

    with pytest.raises(ModelFault):
        check_protocol(protocol("p", variables={"x": Range(0, 2)}, actions=[drop], invariants=[grows]))


@pytest.mark.parametrize("change", [-1, 1], ids=["lowest", "highest"])
def test_a_step_to_the_end_of_a_range_is_judged(change):
    def middle(state):
        state.x = 1

    @action
    def move(state):
        require(~state.moved)
        state.x += change
        state.moved = True

    @invariant
    def stays(before, after):
        return after.x == before.x

    variables = {"x": Range(0, 2), "moved": Bool()}
    model = protocol("p", variables=variables, initial=middle, actions=[move], invariants=[stays])
    assert check_protocol(model).invariants[0].steps == 1


@pytest.mark.parametrize(("mark", "key"), [(lang.reachable, "witnesses"), (lang.terminal, "terminal")])
def test_only_invariants_take_two_states(mark, key):
    with pytest.raises(ModelError) as error:
        protocol("p", variables={"round": Range(0, 1)}, actions=[], **{key: [mark(rounds_never_decrease)]})
    assert error.value.where.line == rounds_never_decrease.__code__.co_firstlineno


def test_it_cannot_assign():
    def cheats(before, after):
        after.round = before.round
        return after.round == before.round

    with pytest.raises(ModelError):
        scratch(cheats)


@pytest.mark.parametrize("ask", [lambda: lang.enabled("write"), lang.quiet])
def test_it_cannot_ask_what_is_enabled_since_that_names_no_state(ask):
    def asks(before, after):
        return ask() | (before.round == after.round)

    with pytest.raises(ModelError, match="has two"):
        scratch(asks)


def test_relations_with_one_lookahead_have_different_hashes():
    def avoiding(value):
        @action
        def pick(state, to: Range(1, 2)):
            state.x = to

        @invariant
        def avoids(before, after):
            return (after.x != value) | (before.x != 0)

        return protocol("p", variables={"x": Range(0, 2)}, actions=[pick], invariants=[avoids])

    one, other = avoiding(1), avoiding(2)
    assert one.invariants[0].expr is other.invariants[0].expr
    assert one.content_hash != other.content_hash


def random_case(seed):
    """A protocol with random, mostly wrong reductions, and its step invariant as plain Python."""
    dice = random.Random(seed)

    def command(name):
        read, written, seen, value = dice.choice("ab"), dice.choice("ab"), dice.randrange(3), dice.randrange(3)
        is_guarded = dice.random() < 0.8

        def body(state, node: Node):
            require(getattr(state, read)[node] == seen if is_guarded else True)
            getattr(state, written)[node] = value

        body.__name__ = name
        return body

    old, new, was, becomes = dice.choice("ab"), dice.choice("ab"), dice.randint(1, 2), dice.randrange(3)

    def claim(before, after, every=lang.all_of):
        changed = {node: getattr(after, new)[node] != getattr(before, new)[node] for node in "AB"}
        bad = ((getattr(before, old)[n] == was) & (getattr(after, new)[n] == becomes) & changed[n] for n in "AB")
        return every(each == False for each in bad)  # noqa: E712  # the same for Python's truths and symbolic ones

    actions, seen = [action(command(f"act_{n}")) for n in range(5)], dice.randint(1, 2)
    model = protocol(
        "random",
        variables={"a": Map(Node, Range(0, 2)), "b": Map(Node, Range(0, 2))},
        actions=actions,
        invariants=[invariant(claim)],
        reductions=[
            lang.late(dice.choice(actions))(lambda state, node: state.b[node] == seen),
            *(lang.normaliser(command(f"forget_{n}")) for n in range(4)),
        ],
    )
    return model, lambda before, after: claim(snapshot(model, before), snapshot(model, after), all)


def steps_to_violation(model, holds):
    depth = dict.fromkeys(model.initial, 0)
    for state in (queue := list(depth)):
        for _, after in lang.successors(model, state):
            if not holds(state, after):
                return depth[state] + 1
            if after not in depth:
                depth[after] = depth[state] + 1
                queue.append(after)
    return None


@pytest.mark.slow("seeds1")
@pytest.mark.parametrize("seeds", [range(10), range(10, 100)])
def test_random_protocols_agree_with_a_walk_over_all_steps(seeds):
    tally = Counter()
    for seed in seeds:
        model, holds = random_case(seed)
        expected, outcome = steps_to_violation(model, holds), check_protocol(model, REDUCED)
        assert (outcome.explored.complete, outcome.invariants[0].steps) == (True, expected), seed
        if expected:
            assert not holds(*outcome.invariants[0].trace.states[-2:])
            assert not certify(spec_of(model), diagnose=False).is_proved
        tally.update([bool(expected), *used(outcome)])
    assert all(tally[each] for each in (True, False, "normaliser"))


# Commands

PROTOCOL = """
from tidegauge.model.language import *

def marks(top=3):
    @action
    def advance(state):
        require(state.mark < top)
        state.mark += 1

    @action
    def restart(state):
        require(state.mark == top)
        state.mark = 0

    @invariant
    def never_decreases(before, after):
        return after.mark >= before.mark

    @invariant
    def drops_only_from_the_top(before, after):
        return (after.mark >= before.mark) | (before.mark == top)

    invariants = [never_decreases, drops_only_from_the_top]
    return protocol("marks", variables={"mark": Range(0, top)}, actions=[advance, restart], invariants=invariants)
"""


@pytest.fixture
def spec():
    Path("marks.py").write_text(PROTOCOL)
    invariants = '["NeverDecreases", "DropsOnlyFromTheTop"]'
    Path("marks.toml").write_text(f'title = "Marks"\nprotocol = "marks.py:marks"\ninvariants = {invariants}\n')
    return "marks.toml"


def test_a_counterexample_is_stored_replayed_and_exported(spec):
    assert tidegauge("check", spec).code == 1
    (path,) = map(str, Path("tidegauge-out").glob("*.json"))
    stored = json.loads(Path(path).read_text())
    schema("trace").validate(stored)
    assert [state["mark"] for state in stored["states"]] == [0, 1, 2, 3, 0]
    assert stored["failing"]["values"] == {"before.mark": "3", "after.mark": "0"}
    assert tidegauge("replay", path, "--spec", spec).code == tidegauge("explain", path, "--spec", spec).code == 0
    for form in ("html", "svg", "mermaid", "itf", "dot"):
        assert tidegauge("export", path, "--spec", spec, "--format", form, "-o", f"out.{form}").code == 0
    stored["states"].pop(), stored["steps"].pop()
    Path(path).write_text(json.dumps(stored))
    assert tidegauge("replay", path, "--spec", spec).code != 0


def test_random_walks_find_it(spec):
    ended = tidegauge("simulate", spec, "--walks", "5", "--json", "-")
    assert (ended.code, json.loads(ended.out)["invariants"]["NeverDecreases"]["steps"]) == (1, 4)


def test_mutants_are_judged_by_their_own_steps(spec):
    ended = tidegauge("mutate", spec, "--json", "-")
    assert "DropsOnlyFromTheTop" in " ".join(each["how"] or "" for each in json.loads(ended.out)["mutants"])


def test_what_needs_one_state_refuses_it(spec):
    assert tidegauge("check", spec, "--reach", "NeverDecreases(state)").code == 2
    assert "--all needs" in tidegauge("check", spec, "--all").unwrapped


def test_graphs_and_the_explorer_mark_the_step():
    model = scratch(notes_never_decrease)
    trace = check_protocol(model).invariants[0].trace
    assert [bool(node.broken) for node in of_trace(trace, "").nodes] == [False] * 4 + [True]
    marked = [snapshot(model, node.state) for node in reachable(model, "", 100).nodes if node.broken]
    assert {each.round for each in marked} == {3}
    before, after = (view_of(replay(model, WALK, trace.states[0], trace.steps[:count])) for count in (3, 4))
    assert (before.invariants[0].is_true, after.invariants[0].is_true, after.invariants[0].since) == (True, False, 4)
    assert [choice.step for choice in before.choices if choice.breaks] == [trace.steps[3]]


def test_an_invariant_that_cannot_be_hashed_is_refused_with_its_line():
    def anything(s):
        return s.on | ~s.on

    class Wrapper:
        __hash__, __wrapped__ = None, staticmethod(anything)

        def __call__(self, s):
            return anything(s)

        def __getattr__(self, name):
            return getattr(anything, name)

    @action
    def turn_on(s):
        s.on = True

    with pytest.raises(ModelError, match="unhashable") as raised:
        protocol("wrapped", variables={"on": Bool()}, actions=[turn_on], invariants=[invariant(Wrapper())])
    assert raised.value.where.line == anything.__code__.co_firstlineno

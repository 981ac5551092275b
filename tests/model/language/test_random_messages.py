"""Random protocols with messages against plain counters: step by step in both stagings, and searched by the engine."""

import random
from collections import Counter

import pytest
from plain_messages import MOST_STEPS, Plain, RandomProtocol, orbit
from symbolic_values import Meaning
from unjudged import check_protocol

from tidegauge.checker.options import Options
from tidegauge.model import language as tg
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.language.symbolic import Form

Node, Bit = tg.Scalarset("Node", 3), tg.Range(0, 1)
DOMAINS = {"sender": Node, "receiver": Node, "bit": Bit}


def declared(made):
    def record(names, **more):
        return tg.Record(**{name: DOMAINS[name] for name in names}, **more)

    net = tg.Messages(**{name: record(kind.keys, payload=record(kind.payload)) for name, kind in made.kinds.items()})
    names = vars(tg) | {"Node": Node, "Net": net, "others": lambda me: tg.full_set(Node).without(me)}
    for name, kind in made.kinds.items():
        net = net.bag(kind.bound, name) if kind.bound else net
        net = net.lossy(name) if "lose" in kind.faults else net
        net = net.duplicating(name) if "duplicate" in kind.faults else net
    for name in made.actions:
        exec(made.source(name), names)
    variables = {"steps": tg.Range(0, MOST_STEPS + 1), "seen": Bit, "last": tg.Option(Node), "net": net}
    return variables, [tg.action(names[name]) for name in made.actions]


def plain(protocol, cells):
    data = to_json(protocol, cells)
    assert from_json(protocol, data) == cells  # so equal contents are equal states
    messages = (tuple(sorted(tuple(each.values()) for each in held)) for held in data["net"].values())
    return (data["steps"], data["seen"], data["last"], *messages)


def in_cells(protocol, cells):
    for step in (each for each in protocol.steps if tg.evaluate(each.enabled, cells)):
        try:
            yield step.action, tg.apply(protocol, step, cells)
        except ModelFault:
            yield step.action, "error"


def explored(made, protocol, most):
    """The reachable states, or none if there are too many, and whether a step fails."""
    oracle, found, fails = Plain(made), {Plain.START: protocol.initial[0]}, False
    waiting = [Plain.START]
    for state in waiting:
        after = set(in_cells(protocol, found[state]))
        ours = {(name, cells if cells == "error" else plain(protocol, cells)): cells for name, cells in after}
        assert ours.keys() == oracle.successors(state), (made.kinds, *map(made.source, made.actions), state)
        for (_, each), cells in sorted(ours.items(), key=repr):
            fails |= each == "error"
            if each != "error" and each not in found:
                found[each] = cells
                waiting.append(each)
        if len(found) > most:
            return None, fails
    return found, fails


@tg.invariant
def anything(state):
    return state.steps >= 0


def staged(seed):
    made = RandomProtocol(random.Random(seed))
    variables, actions = declared(made)
    protocol = tg.protocol("p", variables=variables, actions=actions, invariants=[anything])
    return made, protocol, Form(variables, None, actions, [], {}, {})


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(15), range(15, 90)], ids=str)
def test_each_step_does_what_counters_do(seeds):
    fails = Counter(explored(*staged(seed)[:2], most=60)[1] for seed in seeds)
    assert min(fails[True], fails[False]) >= len(seeds) / 5


@pytest.mark.slow("range(5, 45)")
@pytest.mark.parametrize("seeds", [range(5), range(5, 45)], ids=str)
def test_the_symbolic_form_has_the_same_steps_and_errors(seeds):
    for seed in seeds:
        (made, protocol, form), rng = staged(seed), random.Random(seed)
        whole, actions = tg.Record(**form.variables), form.actions()
        state = start = Meaning({}).lowest(whole)
        for _ in range(8):
            meaning, later = Meaning({}, state), []
            theirs = list(in_cells(protocol, meaning.cells(whole, state)))
            for each in actions:
                wanted = {after for name, after in theirs if name == each.name}
                if "error" in wanted:
                    with pytest.raises(AssertionError):
                        list(meaning.successors(each))
                else:
                    later += (found := list(meaning.successors(each)))
                    assert {meaning.cells(whole, after) for after in found} == wanted, (seed, made.source(each.name))
            state = rng.choice(later or [start])


@pytest.mark.slow("range(1, 12)")
@pytest.mark.parametrize("seeds", [range(1), range(1, 12)], ids=str)
def test_a_search_counts_the_same_with_and_without_symmetry(seeds):
    compared = 0
    for made, protocol, _ in map(staged, seeds):
        states, fails = explored(made, protocol, most=600)
        for symmetry in ("on", "off") if states else ():
            compared += 1
            if fails:
                with pytest.raises(ModelFault):
                    check_protocol(protocol, Options(symmetry=symmetry))
            else:
                wanted = len(set(map(orbit, states))) if symmetry == "on" else len(states)
                assert check_protocol(protocol, Options(symmetry=symmetry)).explored.distinct == wanted
    assert compared >= len(seeds)

"""Random protocols on `per_pair` against Python's lists, step by step in both stagings."""

import random

import pytest
from plain_pairs import RandomPairs, successors
from symbolic_values import Meaning

from tidegauge.model import language as tg
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.language.symbolic import Form

Node, Bit = tg.Scalarset("Node", 2), tg.Range(0, 1)
DOMAINS = {"sender": Node, "receiver": Node, "bit": Bit, "who": Node}


def declared(made):
    """The parameters name each kind as it was before `per_pair`."""
    records = {name: {each: DOMAINS[each] for each in kind.fields} for name, kind in made.kinds.items()}
    net = tg.Messages(**{name: tg.Record(**{"receiver": "Hub", **fields}) for name, fields in records.items()})
    names = vars(tg) | {"Node": Node, "Net": net}
    for name, kind in made.kinds.items():
        net = net.per_pair(kind.most, name)
    for name in made.actions:
        exec(made.source(name), names)
    return {"seen": Bit, "last": tg.Option(Node), "net": net}, [tg.action(names[name]) for name in made.actions]


def staged(seed):
    made = RandomPairs(random.Random(seed))
    variables, actions = declared(made)
    return made, tg.protocol("p", variables=variables, actions=actions), Form(variables, None, actions, [], {}, {})


def by_lists(made, protocol, cells):
    """JSON has each pair's messages in order, so cells that come back from it have no gaps."""
    data = to_json(protocol, cells)
    assert from_json(protocol, data) == cells
    return {(name, from_json(protocol, after)) for name, after in successors(made, data)}


def fuller(rng, protocol, states):
    """One of them, mostly with many messages, so that a walk meets full pairs."""
    some = rng.choices(sorted(states), k=3)
    return max(some, key=lambda each: sum(map(len, to_json(protocol, each)["net"].values())))


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(12), range(12, 60)], ids=str)
def test_each_step_does_what_lists_do(seeds):
    for seed in seeds:
        (made, protocol, _), rng = staged(seed), random.Random(seed)
        cells = protocol.initial[0]
        for _ in range(12):
            ours = {(step.action, after) for step, after in tg.successors(protocol, cells)}
            assert ours == by_lists(made, protocol, cells), (seed, to_json(protocol, cells))
            cells = fuller(rng, protocol, {after for _, after in ours})


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(5), range(5, 30)], ids=str)
def test_each_symbolic_step_does_what_lists_do(seeds):
    for seed in seeds:
        (made, protocol, form), rng = staged(seed), random.Random(seed)
        whole, actions = tg.Record(**form.variables), form.actions()
        state = Meaning({}).lowest(whole)
        for _ in range(8):
            meaning = Meaning({}, state)
            ours = {(e.name, meaning.cells(whole, after)): after for e in actions for after in meaning.successors(e)}
            assert ours.keys() == by_lists(made, protocol, meaning.cells(whole, state)), seed
            states = {cells: after for (_, cells), after in ours.items()}
            state = states[fuller(rng, protocol, states)]

"""Random protocols with random, mostly wrong reductions. The oracle is a plain breadth-first search of the original."""

import random
from collections import Counter

import pytest
from unjudged import check_protocol

from tidegauge.checker.core.prove.reductions.stage import reduce_protocol
from tidegauge.checker.options import Options
from tidegauge.model import language as lang
from tidegauge.model.language.evaluate import apply, enabled, evaluate, successors

Node = lang.Scalarset("Node", 2)
Small = lang.Range(0, 2)


def random_protocol(seed):
    """Two nodes with two variables each, and two shared ones. Rewrites of shared variables may break the symmetry."""
    dice = random.Random(seed)

    def holder(state, node, name):
        return state.nodes[node] if name in "ab" else state

    def condition():
        name, values = dice.choice("abcd"), dice.sample(range(3), dice.randint(1, 2))
        return lambda state, node: lang.any_of(getattr(holder(state, node, name), name) == value for value in values)

    def named(function, name):
        function.__name__ = name
        return function

    def command(name, copies):
        guard, target, source, value = condition(), dice.choice("abcd"), dice.choice("abcd"), dice.randrange(3)
        is_copy = dice.random() < copies

        def body(state, node: Node):
            lang.require(guard(state, node))
            old = getattr(holder(state, node, source), source)
            setattr(holder(state, node, target), target, lang.where(old == 2, value, old + 1) if is_copy else value)

        return named(body, name)

    def somewhere(name, wanted):
        one, other = condition(), condition()
        return named(lambda state: lang.any_of(one(state, n) & other(state, n) for n in state.nodes) == wanted, name)

    actions = [lang.action(command(f"act_{n}", 0.6)) for n in range(5)]
    return lang.protocol(
        "random",
        variables={"nodes": lang.Map(Node, lang.Record(a=Small, b=Small)), "c": Small, "d": Small},
        actions=actions,
        invariants=[lang.invariant(somewhere("safe", False))],
        witnesses=[lang.reachable(somewhere("seen", True))] * (seed % 2),
        reductions=[
            *(lang.lemma(somewhere(f"lemma_{n}", False)) for n in range(6)),
            lang.late(dice.choice(actions))(condition()),
            *(lang.renaming(command(f"rename_{n}", 0.1)) for n in range(4)),
            *(lang.normaliser(command(f"forget_{n}", 0.2)) for n in range(5)),
        ],
    )


def explored(protocol):
    """The least number of steps to each target, the actions taken, and the number of states."""

    def normal(state):
        for rewrite in protocol.rewrites:
            state = apply(protocol, rewrite, state) if enabled(rewrite, state) else state
        return state

    queue = [normal(state) for state in protocol.initial]
    depth, found, taken = dict.fromkeys(queue, 0), {}, set()
    for state in queue:
        for each in (*protocol.invariants, *protocol.witnesses):
            if evaluate(each.expr, state) == (each.name == "Seen"):
                found.setdefault(each.name, depth[state])
        for step, after in successors(protocol, state):
            taken.add(step.action)
            if (after := normal(after)) not in depth:
                depth[after] = depth[state] + 1
                queue.append(after)
    return found, taken, len(depth)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(60), range(60, 1500)])
def test_proved_reductions_keep_every_distance(seeds):
    tally = Counter()
    for seed in seeds:
        original = random_protocol(seed)
        reduced = reduce_protocol(original, None)
        *expected, before = explored(original)
        *actual, after = explored(reduced.protocol)
        assert actual == expected, seed
        tally.update((each.kind, each.is_used) for each in reduced.certificate.results)
        tally["smaller"] += after < before
    assert tally["normaliser", False] > tally["normaliser", True] > 0
    assert tally["late steps", False] > tally["late steps", True] > 0
    assert tally["smaller"] > len(seeds) // 20


@pytest.mark.slow("seeds1")
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("seeds", [range(8), range(8, 80)])
def test_the_compiled_search_agrees_under_symmetry(seeds):
    reduced = 0
    for seed in seeds:
        original = random_protocol(seed)
        found, taken, _ = explored(original)
        outcome = check_protocol(original, Options(reduce_above=1))
        assert outcome.explored.complete
        assert (outcome.invariants[0].steps, outcome.witnesses.get("Seen")) == (found.get("Safe"), found.get("Seen"))
        assert {name for name, times in outcome.explored.steps_taken.items() if times} == taken
        reduced += outcome.is_reduced
    assert reduced

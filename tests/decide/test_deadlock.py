"""Deadlocks: found by a shortest trace, and reported with the condition that disables each action."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest
from command_line import tidegauge
from random_graphs import random_graph, reached
from unjudged import check, check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Known, load_spec
from tidegauge.model.errors import SpecError
from tidegauge.model.language.evaluate import enabled, evaluate
from tidegauge.model.language.protocol import NO_DEADLOCK

FORKS: Final = """\
from tidegauge.model.language import *


def dinner(philosophers=3, left_handed=0):
    Philosopher = Range(0, philosophers - 1)

    def forks(philosopher):
        left, right = int(philosopher), (int(philosopher) + 1) % philosophers
        return (right, left) if int(philosopher) < left_handed else (left, right)

    @action(fair="weak")
    def take_first(state, philosopher: Philosopher):
        first, _ = forks(philosopher)
        require(state.forks[first] == none, ~state.fed.has(philosopher))
        state.forks[first] = philosopher

    @action(fair="weak")
    def take_second(state, philosopher: Philosopher):
        first, second = forks(philosopher)
        require(state.forks[first] == philosopher, state.forks[second] == none)
        state.forks[second] = philosopher

    @action(fair="weak")
    def eat(state, philosopher: Philosopher):
        first, second = forks(philosopher)
        require(state.forks[first] == philosopher, state.forks[second] == philosopher)
        state.fed.add(philosopher)
        state.forks[first] = none
        state.forks[second] = none

    @terminal
    def everybody_has_eaten(state):
        return state.fed.size == philosophers

    return protocol(
        "dinner",
        variables={"forks": Map(Philosopher, Option(Philosopher)), "fed": Set(Philosopher)},
        actions=[take_first, take_second, eat],
        terminal=[everybody_has_eaten],
    )
"""
SPEC: Final = """\
title = "Philosophers at dinner"
protocol = "dinner.py:dinner"
deadlock = true

[expect]
NoDeadlock = { violated = 3 }
"""


pytestmark = pytest.mark.usefixtures("elsewhere")


def written(spec: str = SPEC) -> str:
    Path("dinner.py").write_text(FORKS, encoding="utf-8")
    Path("dinner.toml").write_text(spec, encoding="utf-8")
    return "dinner.toml"


def test_a_spec_may_ask_for_it() -> None:
    outcome = check(load_spec(written()))
    (found,) = outcome.invariants
    assert (found.name, found.verdict, found.steps) == (NO_DEADLOCK, Verdict.VIOLATED, 3)
    assert found.trace is not None
    assert not any(enabled(step, found.trace.states[-1]) for step in found.trace.protocol.steps)


def test_a_spec_that_extends_it_inherits_the_setting_and_the_expectation() -> None:
    written()
    Path("more.toml").write_text('extends = "dinner.toml"\ntitle = "The same"\n', encoding="utf-8")
    spec = load_spec("more.toml")
    assert spec.invariants == (NO_DEADLOCK,)
    assert spec.expect[NO_DEADLOCK].steps == 3
    Path("less.toml").write_text('extends = "dinner.toml"\ndeadlock = false\n', encoding="utf-8")
    with pytest.raises(SpecError, match="invariants is missing"):
        load_spec("less.toml")


def test_the_story_says_what_every_action_lacks() -> None:
    ended = tidegauge("check", written())
    assert ended.code == 1
    assert "NoDeadlock is violated in 3 steps" in ended.unwrapped
    assert "forks[1] = none, which would be 1 = none" in ended.unwrapped


def test_terminal_states_are_no_deadlocks() -> None:
    """One philosopher who takes the other fork first is enough, and then everybody eats, and leaves."""
    ended = tidegauge("check", written(), "--set", "left_handed=1")
    assert ended.code == 0, ended.out
    assert "NoDeadlock holds" in ended.unwrapped


def test_the_command_line_may_ask_for_it() -> None:
    ended = tidegauge("check", "lock-service", "--deadlock")
    assert "NoDeadlock" in ended.out
    assert "NoDeadlock" not in tidegauge("check", "lock-service").out


def test_a_stored_trace_is_replayed() -> None:
    tidegauge("check", written())
    stored = load(Path("tidegauge-out/dinner-NoDeadlock.json"), Known(load_spec("dinner.toml")))
    assert stored.trace.predicate.name == NO_DEADLOCK
    assert not stored.warning


def test_the_setting_is_true_or_false() -> None:
    with pytest.raises(SpecError, match=r"dinner.toml:3: deadlock is 'yes'. Write true or false"):
        load_spec(written(SPEC.replace("true", '"yes"')))


def compare_with_sets(seed: int) -> None:
    """The shortest way to where nothing is possible, and nothing is terminal."""
    protocol = random_graph(seed)
    graph, (terminal,) = reached(protocol), protocol.terminal
    stuck = [s for s in graph.states if not graph.edges(s) and not evaluate(terminal.expr, s)]
    (found,) = check_protocol(protocol.selecting([NO_DEADLOCK]), Options(cache=False)).invariants
    assert found.steps == graph.depth_of(stuck)


@pytest.mark.parametrize("first", range(0, 40, 10))
def test_random_protocols_beside_sets(first: int) -> None:
    for seed in range(first, first + 10):
        compare_with_sets(seed)


@pytest.mark.slow
@pytest.mark.parametrize("first", range(0, 1_000, 100))
def test_a_thousand_random_protocols_beside_sets(first: int) -> None:
    for seed in range(first, first + 100):
        compare_with_sets(seed)

"""The lines and values of a step, and the false conditions, that a report quotes from a plain file."""

import random

import pytest

from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import reason_for, unmet_requirement
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import apply, enabled, successors

HELPER = """
from tidegauge.model.plain import require

def is_calm(state):
    if state.net.vote.count() > 1:
        return False
    return True
"""
MODEL = """
from typing import Annotated, Any
from tidegauge.model.language import Messages
from tidegauge.model.plain import Enum, Individual, Range, Struct, action, invariant, protocol, require
from calm import is_calm

class Node(Individual, count=3): ...

class Vote(Struct):
    sender: Node

class State(Struct):
    net: Any = Messages(vote=Vote)
    total: Annotated[int, Range(0, 3)]
    voters: set[Node]
    answer: Annotated[str, Enum("Answer", ("yes", "no"))]

@action
def vote(state: State, me: Node) -> None:
    require(
        me not in state.voters,
        not state.net.vote.any(lambda m: m.sender == me),
    )
    state.net.vote.send(sender=me)

@action
def count(state: State, m: Vote) -> None:
    state.net.vote.discard(m)
    state.total = min(state.total + 1, 3)
    if state.total == 1:
        return
    state.voters.add(m.sender)

@invariant
def few(state: State) -> bool:
    return state.net.vote.count() + len(state.voters) <= 1

@invariant
def early(state: State) -> bool:
    if state.net.vote.count() > 1:
        return False
    return True

@invariant
def branch(state: State) -> bool:
    if state.total == 0:
        return state.net.vote.count() < 2
    return len(state.voters) < 3

def is_crowded(state: State) -> bool:
    return state.net.vote.count() > 1

@invariant
def negated(state: State) -> bool:
    return not is_crowded(state)

@invariant
def merged(state: State) -> bool:
    is_quiet = True
    if state.total == 0:
        is_quiet = state.net.vote.count() < 2
    return is_quiet

@invariant
def long(state: State) -> bool:
    return (
        state.total == 0
        and state.net.vote.count() < 2
    )

@invariant
def imported(state: State) -> bool:
    return is_calm(state)

@action
def shared_line(state: State) -> None:
    größe = state.total; require(größe >= 0); require(größe < 4, state.answer == "no")
    state.total = 0

@action
def inline(state: State) -> None:
    answer = state.total
    if answer < 4: require(answer >= 0, all(state.answer == "no" # a comment
        for _ in Node))
    state.total = 0

@action
def shadowed(state: State) -> None:
    number = state.total + 7
    require(number > 0)
    require(any(number > 2 for number in [state.total]))
    state.total = 0

@action
def shadowed_below(state: State) -> None:
    number = state.total + 7
    require(number > 0)
    require(any(number > 2
        for _, number in [(1, state.total)]))
    state.total = 0

actions = [vote, count, shared_line, inline, shadowed, shadowed_below]
invariants = [few, early, branch, negated, merged, long, imported]
model = protocol("model", variables=State, actions=actions, invariants=invariants)
"""


@pytest.fixture(scope="module")
def protocol(tmp_path_factory):
    folder = tmp_path_factory.mktemp("votes")
    (folder / "calm.py").write_text(HELPER, encoding="utf-8")
    (folder / "model.py").write_text(MODEL, encoding="utf-8")
    (folder / "model.toml").write_text(
        'title = "Votes"\nprotocol = "model.py:model"\ninvariants = ["Few"]\n', encoding="utf-8"
    )
    return load_spec(folder / "model.toml").full_protocol()


@pytest.fixture(scope="module")
def two_votes(protocol):
    state = protocol.initial[0]
    for name in ("vote(me=A)", "vote(me=B)"):
        state = apply(protocol, parse_step(protocol, name), state)
    return state


def test_a_line_reads_what_earlier_lines_assigned_and_no_line_runs_after_a_return(protocol, two_votes):
    lines = Execution(protocol, parse_step(protocol, "count(m_sender=A)"), two_votes).lines
    totals = {line.source(): dict(values).get("state.total") for line, values in lines.items()}
    assert (totals["state.total = min(state.total + 1, 3)"], totals["if state.total == 1:"]) == ("0", "1")
    assert "state.voters.add(m.sender)" not in totals


def test_a_guard_is_quoted_by_its_false_argument_with_only_the_messages_in_flight(protocol, two_votes):
    text = unmet_requirement(protocol, parse_step(protocol, "vote(me=A)"), two_votes)
    assert "`not state.net.vote.any(lambda m: m.sender == me)` is false: m.sender is A, m.sender is B," in text
    assert "is C" not in text
    assert "voters" not in text


@pytest.mark.parametrize(
    ("action", "source"),
    [("shared_line", 'state.answer == "no"'), ("inline", 'all(state.answer == "no" for _ in Node)')],
)
def test_a_guard_is_found_anywhere_on_its_line_and_has_only_its_own_values(protocol, two_votes, action, source):
    (step,) = (step for step in protocol.steps if step.action == action)
    assert unmet_requirement(protocol, step, two_votes).endswith(f"`{source}` is false: state.answer is yes")


@pytest.mark.parametrize("action", ["shadowed", "shadowed_below"])
def test_a_comprehension_variable_never_has_the_value_of_the_local_that_it_shadows(protocol, two_votes, action):
    (step,) = (step for step in protocol.steps if step.action == action)
    lines = {line.source(): values for line, values in Execution(protocol, step, two_votes).lines.items()}
    assert ("number", "7") in lines["require(number > 0)"]
    text = unmet_requirement(protocol, step, two_votes)
    assert "number is 0" in text
    assert "number is 7" not in text


def test_a_missing_message_is_not_shown_as_a_formula(protocol, two_votes):
    assert "in flight" in unmet_requirement(protocol, parse_step(protocol, "count(m_sender=C)"), two_votes)


@pytest.mark.parametrize(
    ("number", "source"),
    list(
        enumerate(
            [
                "state.net.vote.count() + len(state.voters) <= 1",
                "early(…)",
                "branch(…)",
                "not is_crowded(state)",
                "merged(…)",
                "state.net.vote.count() < 2",
                "imported(…)",
            ]
        )
    ),
)
def test_an_invariant_is_quoted_by_a_condition_that_is_really_false(protocol, two_votes, number, source):
    text = reason_for(protocol, protocol.invariants[number], two_votes).comparison
    assert text.startswith(f"`{source}` is false: net.vote has (sender=A), (sender=B)")


def test_a_false_function_is_cited_at_its_definition(protocol, two_votes):
    assert reason_for(protocol, protocol.invariants[1], two_votes).text.startswith("def early(")


@pytest.mark.slow
def test_a_step_runs_to_its_end_just_if_the_evaluator_enables_it(protocol):
    generator = random.Random(0)
    state = protocol.initial[0]
    while next_steps := list(successors(protocol, state)):
        for step in protocol.steps:
            execution = Execution(protocol, step, state)
            assert bool(execution.lines and not execution.false_argument) == enabled(step, state)
        _, state = generator.choice(next_steps)

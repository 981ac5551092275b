"""Whether actions can be taken, as a condition: `enabled`, `quiet`, and marks that say what happens by itself."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tidegauge.model.errors import ModelError
from tidegauge.model.language import (
    Bool,
    Option,
    Protocol,
    Range,
    Scalarset,
    action,
    enabled,
    implies,
    invariant,
    minimum,
    none,
    protocol,
    quiet,
    require,
    successors,
)
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Fairness, State

Client = Scalarset("Client", 2)
VARIABLES = {"holder": Option(Client), "polls": Range(0, 2), "open": Bool()}


@action(fair="weak")
def acquire(state: Any, client: Client) -> None:  # type: ignore[valid-type]
    require(state.holder == none, state.open)
    state.holder = client


@action(fair="strong")
def release(state: Any, client: Client) -> None:  # type: ignore[valid-type]
    require(state.holder == client)
    state.holder = none
    state.open = False


@action(fair="weak")
def poll(state: Any) -> None:
    """Always possible, and after the second time of no consequence."""
    state.polls = minimum(state.polls + 1, 2)


@action
def open_door(state: Any) -> None:
    require(~state.open)
    state.open = True


def staged(condition: Callable[[Any], Any], **further: Any) -> Protocol:
    """A lock with one property."""
    actions = further.pop("actions", [acquire, release, poll, open_door])
    return protocol("lock", variables=VARIABLES, actions=actions, invariants=[invariant(condition)], **further)


def all_states(made: Protocol) -> list[State]:
    """Whatever can be written down."""
    states: list[State] = [()]
    for cell in made.cells:
        states = [(*state, code) for state in states for code in cell.domain.codes()]
    return states


def truths(made: Protocol) -> dict[State, bool]:
    return {state: bool(evaluate(made.invariants[0].expr, state)) for state in all_states(made)}


def asking_for(name: str) -> Callable[[Any], Any]:
    def is_enabled(_state: Any) -> Any:
        return enabled(name)

    return is_enabled


def test_enabled_is_whether_a_step_can_be_taken() -> None:
    for name in ("acquire", "release", "open_door"):
        made = staged(asking_for(name))
        for state, truth in truths(made).items():
            assert truth is any(step.action == name for step, _ in successors(made, state))


def test_parameters_may_be_fixed_and_may_depend_on_the_state() -> None:
    of_b = staged(lambda _state: enabled(release, client="B"))
    assert [state[0] for state, truth in truths(of_b).items() if truth] == [1] * 6
    of_holder = staged(lambda state: implies(state.holder != none, enabled(release, client=state.holder)))
    assert all(truths(of_holder).values())


def test_quiet_is_that_no_fair_step_changes_anything() -> None:
    made = staged(lambda _state: quiet())
    fair = {each.name for each in made.actions if each.fairness is not None}
    assert fair == {"acquire", "release", "poll"}
    for state, truth in truths(made).items():
        moved = [step for step, after in successors(made, state) if step.action in fair and after != state]
        assert truth is not bool(moved)


def test_fairness_may_depend_on_the_state_and_on_parameters() -> None:
    def is_open(state: Any, client: Any) -> Any:
        return state.open & (client == "A")

    patient = action(fair="weak", fair_where=is_open)(release.function)
    made = staged(lambda _state: quiet(), actions=[patient, open_door])
    assert {state for state, truth in truths(made).items() if not truth} == {(0, polls, 1) for polls in range(3)}


def test_an_action_may_give_way_to_another() -> None:
    @action
    def idle(state: Any) -> None:
        require(~enabled(release))
        state.polls = 0

    made = staged(lambda _state: True, actions=[release, idle])
    for state in all_states(made):
        names = {step.action for step, _ in successors(made, state)}
        assert len(names) == 1


def test_marks_are_kept() -> None:
    made = staged(lambda _state: True)
    assert {each.name: each.fairness for each in made.actions} == {
        "acquire": Fairness.WEAK,
        "release": Fairness.STRONG,
        "poll": Fairness.WEAK,
        "open_door": None,
    }


def test_what_is_fair_does_not_make_another_model() -> None:
    bare = [action(each.function) for each in (acquire, release, poll, open_door)]
    assert staged(lambda _state: True).content_hash == staged(lambda _state: True, actions=bare).content_hash


def _asks_too_late(state: Any) -> None:
    state.polls = 0
    require(enabled(release))


def _asks_ahead(_state: Any) -> None:
    require(enabled(release))


def _asks_everybody(_state: Any) -> None:
    require(quiet())


def _does_nothing(state: Any) -> None:
    require(state.open)


MISTAKES: dict[str, tuple[Callable[[], object], str]] = {
    "a fairness that does not exist": (lambda: action(fair="week"), "Did you mean 'weak'?"),
    "a truth for a fairness": (lambda: action(fair=True), 'Write fair="weak" or fair="strong"'),  # type: ignore[call-overload]
    "a place without a fairness": (lambda: action(fair_where=lambda _: True), 'Write fair="weak" beside it'),
    "a place that takes other parameters": (
        lambda: staged(lambda _: True, actions=[action(fair="weak", fair_where=lambda _: True)(release.function)]),
        "fair_where of release is called with state, client",
    ),
    "a place that says no condition": (
        lambda: staged(lambda _: True, actions=[action(fair="weak", fair_where=lambda _: 1)(poll.function)]),
        "returns int, not a condition",
    ),
    "a fair action that does nothing": (
        lambda: staged(lambda _: True, actions=[action(fair="weak")(_does_nothing)]),
        "never changes",
    ),
    "quiet where nothing is fair": (
        lambda: staged(lambda _: quiet(), actions=[open_door]),
        "fair action",
    ),
    "an action that does not exist": (lambda: staged(lambda _: enabled("relaese")), "Did you mean 'release'?"),
    "a parameter that does not exist": (
        lambda: staged(lambda _: enabled(release, cleint="A")),
        "release has no parameter 'cleint'. Did you mean 'client'?",
    ),
    "no action at all": (lambda: staged(lambda _: enabled(3)), "not 3"),  # type: ignore[arg-type]
    "a question after an assignment": (
        lambda: staged(lambda _: True, actions=[release, action(_asks_too_late)]),
        "enabled() is called after an assignment",
    ),
    "a question about a later action": (
        lambda: staged(lambda _: True, actions=[action(_asks_ahead), release]),
        "List release first",
    ),
    "a question of an action about all": (
        lambda: staged(lambda _: True, actions=[release, action(_asks_everybody)]),
        "quiet() depends on all actions",
    ),
    "a question of an initial state": (
        lambda: staged(lambda _: True, initial=_asks_ahead),
        "enabled() cannot be used to define an initial state",
    ),
    "a question outside a protocol": (lambda: enabled(release), "works only inside a function that is being staged"),
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_errors_are_reported(mistake: str) -> None:
    make, message = MISTAKES[mistake]
    with pytest.raises(ModelError) as caught:
        make()
    assert message in str(caught.value)
    assert caught.value.where is not None

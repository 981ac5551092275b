"""Slips in liveness properties: each gets an error with its line, or changes the result of a check."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any, Final

import pytest
from command_line import elsewhere, shared_cache, tidegauge

from tidegauge.model.errors import ModelError
from tidegauge.model.language import (
    Protocol,
    Range,
    action,
    always_eventually,
    enabled,
    eventually_always,
    implies,
    invariant,
    leads_to,
    progress,
    protocol,
    quiet,
)
from tidegauge.model.language.marks import PredicateFunction

Floor: Final = Range(0, 2)


@action(fair="weak")
def move(state: Any, to: Floor) -> None:  # type: ignore[valid-type]
    state.at = to


def lift(liveness: Callable[[Any], Any], **further: Any) -> Protocol:
    """One that goes everywhere again and again, with one property."""
    marked = liveness if isinstance(liveness, PredicateFunction) else progress(liveness)
    return protocol("lift", variables={"at": Floor}, actions=[move], **{"progress": [marked], **further})


MISTAKES: dict[str, tuple[Callable[[], object], str]] = {
    "one within another": (
        lambda: lift(lambda state: always_eventually(eventually_always(state.at == 2))),
        "eventually_always(…) is not a condition",
    ),
    "one behind an implication": (
        lambda: lift(lambda state: implies(state.at == 1, always_eventually(state.at == 2))),
        "leads_to(p, q)",
    ),
    "two with |": (
        lambda: lift(lambda state: always_eventually(state.at == 1) | always_eventually(state.at == 2)),
        "all_of",
    ),
    "two with Python's and": (  # which would forget the first
        lambda: lift(lambda state: always_eventually(state.at == 1) and always_eventually(state.at == 2)),
        "all_of",
    ),
    "a function for a condition": (
        lambda: lift(lambda _state: always_eventually(quiet)),
        "quiet is a function, not a condition. Call it: quiet()",
    ),
    "an invariant for a condition": (
        lambda: lift(lambda _state: always_eventually(invariant(move.function))),
        "move is a function, not a condition. Call it: move(state, to)",
    ),
    "an action for a condition": (
        lambda: lift(lambda _state: always_eventually(move)),
        "the action move is not a condition. To test whether an action is enabled, write enabled(…)",
    ),
    "a condition alone": (
        lambda: lift(lambda state: state.at == 2),
        "returns a condition, not a temporal formula. End it with `return leads_to(…)`",
    ),
    "no return": (lambda: lift(lambda _state: None), "returns nothing, not a temporal formula"),
    "among the invariants": (
        lambda: lift(progress(lambda state: always_eventually(state.at == 2)), invariants=[progress(lambda _: True)]),
        "protocol(progress=[…])",
    ),
    "marked as an invariant": (
        lambda: lift(invariant(lambda state: always_eventually(state.at == 2))),
        "Mark it with @progress or @always_reachable",
    ),
    "parameters without names": (
        lambda: lift(lambda state: leads_to(enabled(move, 2), state.at == 2)),
        "enabled() takes the action's parameters by name. Write enabled(move, to=…)",
    ),
    "a fairness without its name": (lambda: action("weak"), 'Write @action(fair="weak")'),  # type: ignore[call-overload]
    "each without a fairness": (lambda: action(fair_each=[]), 'Write fair="weak" beside it'),
    "each that is no list": (
        lambda: action(fair="weak", fair_each="to")(move.function),
        "fair_each='to' is not a list. Write fair_each=[\"…\"]",
    ),
    "each of a bound": (
        lambda: action(fair="weak", fair_each=["limit"])(lambda _state, *, limit: limit),
        "has no parameter 'limit'",
    ),
    "each of an unknown parameter": (
        lambda: action(fair="weak", fair_each=["too"])(move.function),
        "move has no parameter 'too'. Did you mean 'to'?",
    ),
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_errors_are_reported(mistake: str) -> None:
    make, message = MISTAKES[mistake]
    with pytest.raises(ModelError) as caught:
        make()
    assert message in str(caught.value)
    assert caught.value.where is not None


# In a spec, and on the command line

LIFT: Final = '''\
"""A lift that goes wherever somebody waits."""

from tidegauge.model.language import *


def lift(highest=2):
    Floor = Range(0, 2)

    @action
    def call(state, floor: Floor):
        require(floor <= highest)
        state.called.add(floor)

    @action(fair="weak")
    def serve(state, floor: Floor):
        require(state.called.has(floor))
        state.called.remove(floor)

    @invariant
    def few_calls(state):
        return state.called.size <= 3

    @progress
    def top_is_served(state):
        return leads_to(state.called.has(2), ~state.called.has(2))

    @progress
    def cellar_is_served(state):
        return leads_to(state.called.size > 3, state.called.is_empty)

    return protocol(
        "lift",
        variables={"called": Set(Floor)},
        actions=[call, serve],
        invariants=[few_calls],
        progress=[top_is_served, cellar_is_served],
    )
'''


@pytest.fixture
def spec(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    Path("lift.py").write_text(LIFT, encoding="utf-8")
    path = Path("lift.toml")
    path.write_text('title = "Lift"\nprotocol = "lift.py:lift"\nprogress = ["TopIsServed"]\n', encoding="utf-8")
    return path


def test_a_vacuous_property_is_noticed(spec: Path) -> None:
    assert tidegauge("check", "lift.toml").unwrapped.count("TopIsServed holds") == 1
    message = tidegauge("check", "lift.toml", "--set", "highest=1").unwrapped
    assert "; vacuous" in message
    spec.write_text(spec.read_text(encoding="utf-8").replace("Top", "Cellar"), encoding="utf-8")
    assert "CellarIsServed cannot fail" in tidegauge("check", "lift.toml").unwrapped


def test_a_name_in_the_wrong_list_is_pointed_to_the_right_one(spec: Path) -> None:
    spec.write_text(spec.read_text(encoding="utf-8").replace("progress =", "invariants ="), encoding="utf-8")
    ended = tidegauge("check", "lift.toml")
    assert ended.code == 2
    assert all(part in ended.err for part in ("lift.toml:3:", "'TopIsServed'", "progress"))


@pytest.mark.usefixtures("spec")
@pytest.mark.parametrize("text", ["leads_to(quiet(), quiet())", "TopIsServed(state)"])
def test_runs_are_not_asked_for_on_the_command_line(text: str) -> None:
    ended = tidegauge("check", "lift.toml", "--never", text)
    assert ended.code == 2
    assert "temporal operator" in " ".join(ended.err.split())

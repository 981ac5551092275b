"""A model error is reported with its trace, and a wrong engine result as an internal error. Neither is a verdict."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, TypeAlias

import pytest
from corrupted_engine import Change, compiled_from, computing, lie
from faulty_policy import POLICY
from toy_flags import TWO_REPLICAS, checked, done, finish, flags, raise_flag

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.cli.application import run
from tidegauge.model.errors import InternalError, ModelFault
from tidegauge.model.language import (
    Map,
    Member,
    Protocol,
    Range,
    action,
    all_of,
    any_of,
    apply,
    invariant,
    protocol,
    require,
)
from tidegauge.model.language.evaluate import enabled, step_text
from tidegauge.model.language.protocol import Step

Replica: TypeAlias = Member

in_both_modes = pytest.mark.parametrize("symmetry", ["on", "off"])


# Faults of the model


@action
def count_up(state: Any, replica: Replica) -> None:
    state.count[replica] = state.count[replica] + 1


@action
def count_all_up(state: Any) -> None:
    """At fault where one has counted twice and the other has not."""
    require(any_of(state.count[replica] == 2 for replica in state.count))
    for replica in state.count:
        state.count[replica] = state.count[replica] + 1


@invariant
def never_three(state: Any) -> Any:
    return all_of(state.count[replica] < 3 for replica in state.count)


def all_at_two(state: Any) -> None:
    for replica in state.count:
        state.count[replica] = 2


def counting(*actions: Any, **more: Any) -> Protocol:
    return protocol(
        "counting",
        variables={"count": Map(TWO_REPLICAS, Range(0, 2))},
        domains={"Replica": TWO_REPLICAS},
        actions=actions,
        **{"invariants": [never_three], **more},
    )


FAULTY: Final = {
    "one step after another": (counting(count_up), 3),
    "one of several cells": (counting(count_all_up, count_up), 3),
    "in an initial state": (counting(count_up, initial=all_at_two), 1),
}


@in_both_modes
@pytest.mark.parametrize("fault", FAULTY)
def test_a_fault_of_the_model_comes_with_its_trace(fault: str, symmetry: str) -> None:
    model, length = FAULTY[fault]
    with pytest.raises(ModelFault, match=r"assigns \d to count\[\w\], which ranges over 0\.\.") as raised:
        checked(model, symmetry)
    assert raised.value.exit_code == 2
    assert raised.value.where is not None
    assert "state.count[replica] + 1" in raised.value.where.source()
    introduction, _, listing = raised.value.why.partition(": ")
    assert introduction == f"It happens after {length} step{'s' * (length > 1)}"
    steps = [step_named(model, text) for text in listing.replace("), ", ")|").split("|")]
    state = model.initial[0]
    for step in steps[:-1]:
        assert enabled(step, state)
        state = apply(model, step, state)
    assert enabled(steps[-1], state)
    with pytest.raises(ModelFault):
        apply(model, steps[-1], state)
    assert len(steps) == length


def step_named(model: Protocol, text: str) -> Step:
    return next(step for step in model.steps if step_text(model, step) == text)


def test_a_fault_that_was_not_reached_is_not_known() -> None:
    assert checked(counting(count_up), max_states=1).verdict is Verdict.INCONCLUSIVE


@invariant
def never_two(state: Any) -> Any:
    return all_of(state.count[replica] < 2 for replica in state.count)


@in_both_modes
def test_a_violation_before_a_model_error_is_reported_with_it(symmetry: str) -> None:
    outcome = checked(replace(counting(count_up), invariants=counting(invariants=[never_two]).invariants), symmetry)
    assert (outcome.verdict, outcome.exit_code) == (Verdict.VIOLATED, 1)
    assert outcome.invariants[0].steps == 2
    assert "It happens after 3 steps" in str(outcome.fault)
    assert outcome.reasons[0].stopped is Stopped.FAULT


COUNTING: Final = """
from tidegauge.model.language import Range, action, invariant, protocol

@action
def count(state):
    state.count = state.count + 1

@invariant
def below_two(state):
    return state.count < 2

counting = protocol("counting", variables={"count": Range(0, 2)}, actions=[count], invariants=[below_two])
"""


def test_the_violation_is_stored_and_the_model_error_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("counting.py").write_text(COUNTING, encoding="utf-8")
    spec = 'title = "Counting"\nprotocol = "counting.py:counting"\ninvariants = ["BelowTwo"]\n'
    Path("counting.toml").write_text(spec, encoding="utf-8")
    code = run(["check", "counting.toml", "--no-cache", "--json", "found.json"])
    output = " ".join(capfd.readouterr().out.split())
    fault = "counting.py:6: count() assigns 3 to count, which ranges over 0..2."
    assert code == 1
    assert all(part in output for part in ("VIOLATED", "BelowTwo", "2 steps"))
    assert f"model error {fault}" in output
    assert json.loads(Path("found.json").read_text("utf-8"))["fault"].startswith(fault)
    assert Path("tidegauge-out/counting-BelowTwo.json").is_file()


def test_a_fault_in_a_policy_of_the_users_own_ends_the_command(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    """Somebody's rule takes away one record, even where there is none."""
    monkeypatch.chdir(tmp_path)
    Path("mine.py").write_text(POLICY, encoding="utf-8")
    text = (
        'title = "Mine"\nvariant = "brokers/kip-320"\ninvariants = ["StrongIsr"]\n'
        '[bounds]\nreplicas = 2\nlog_size = 2\nrecords = 2\nepochs = 2\n[features]\ntruncation = "mine.py"\n'
    )
    Path("mine.toml").write_text(text, encoding="utf-8")
    code = run(["check", "mine.toml", "--no-cache", "--quiet"])
    out, err = capfd.readouterr()
    assert (code, out) == (2, "")
    assert err.startswith("tidegauge: error: ")
    assert len(err.splitlines()) == 2, "the error, and the line that it quotes"
    assert "It happens after" in err


# An engine that lies


def names_and_more(state: Any, out: Any) -> None:
    """A canonical form that changes everything."""
    out[0] = ~state[0] & 0b111


HONEST: Final = flags(raise_flag, witnesses=[done])
LIES: Final[dict[str, tuple[Callable[[], Change], str]]] = {
    "a step that does not exist": (
        lambda: compiled_from(flags(finish), "expand"),
        "the search took a step that the evaluator does not know",
    ),
    "a violation that is none": (
        lambda: computing("violated", lambda _: 0b01),
        "the search says that NotDone is violated, and the evaluator does not agree",
    ),
    "a witness that is none": (
        lambda: computing("violated", lambda _: 0b10),
        "the search says that Done is reached, and the evaluator does not agree",
    ),
    "a fault that is none": (
        lambda: computing("expand", lambda *_: -1),
        "the search reported a model error that the evaluator cannot reproduce",
    ),
    "a name that is none": (
        lambda: computing("canonical", names_and_more),
        "the search says that NotDone is violated, and the evaluator does not agree",
    ),
}


@pytest.mark.parametrize("name", LIES)
def test_what_the_evaluator_refutes_is_an_internal_error(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    assert {each.witnesses["Done"] for each in (checked(HONEST), checked(HONEST, "off"))} == {None}
    make, words = LIES[name]
    lie(monkeypatch, make())
    with pytest.raises(InternalError, match=words) as raised:
        checked(HONEST)
    assert raised.value.exit_code == 70


def test_the_command_line_owns_up_to_it(monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]) -> None:
    lie(monkeypatch, computing("violated", lambda _: 0b1))
    code = run(["check", "published/kip-320", "--epochs", "1", "--replicas", "2", "--no-cache", "--quiet"])
    out, err = capfd.readouterr()
    assert (code, out) == (70, "")
    assert "the evaluator does not agree" in err

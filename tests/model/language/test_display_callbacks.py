# ruff: noqa: ARG005  # `describe` is called with every parameter
"""An error in a `describe` or `draws` function is reported with its line, and loses no verdict, trace or picture."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from playground import Client, error_of, stage

from tidegauge.checker.cli.application import run
from tidegauge.model.language import Protocol, action, protocol
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.lanes import drawn
from tidegauge.model.language.sequence_diagram import Message, Note
from tidegauge.model.language.show import drawn_step, sentence


def take(state: Any, client: Client) -> None:
    state.owner = client


def taking(**speaks: Any) -> Protocol:
    made = stage(take)
    marked = action(**speaks)(take)
    return protocol("taking", variables=made.variables, actions=[marked], domains={"Client": made.scalarsets[0]})


def first_step(made: Protocol) -> tuple[Any, ...]:
    step, after = next(successors(made, made.initial[0]))
    return made, step, made.initial[0], after


# What would be wrong in any state


@pytest.mark.parametrize("role", ["describe", "draws"])
@pytest.mark.parametrize(
    ("function", "message"),
    [
        (
            lambda before, after, clinet: "",
            "which does not fit: missing a required argument: 'clinet'. Let it take (before, after, client)",
        ),
        (lambda before, after: "", "got an unexpected keyword argument 'client'. Let it take (before, after, client)"),
        (lambda before, after, client: after.onwer, "AttributeError: 'types.SimpleNamespace' object has no attribute"),
        (lambda before, after, client: before.pair.middle, "has no attribute 'middle'"),
        (lambda before, after, client: clinet, "NameError: name 'clinet' is not defined"),  # type: ignore[name-defined]  # noqa: F821  # the slip
    ],
)
def test_parameters_and_names_that_do_not_exist_are_found_while_staging(
    role: str, function: Callable[..., Any], message: str
) -> None:
    text = error_of(lambda: taking(**{role: function}))
    assert "lambda before, after" in text.splitlines()[0]  # the line of the slip
    assert f"test_display_callbacks.py:LINE: {role} of take" in text
    assert message in text


def test_so_are_those_of_a_picture() -> None:
    assert "draws_state takes (), which does not fit" in error_of(lambda: stage(take, draws_state=lambda: ()))
    assert "no attribute 'onwer'" in error_of(lambda: stage(take, draws_state=lambda state: state.onwer))


# What depends on the state


def only_for_b(_before: Any, _after: Any, client: str) -> str:
    return {"B": "B takes it"}[client]


def test_a_sentence_that_fails_is_the_steps_name_with_the_slip() -> None:
    line = only_for_b.__code__.co_firstlineno + 1
    slip = f"test_display_callbacks.py:{line}: describe of take raised KeyError: 'A'"
    assert sentence(*first_step(taking(describe=only_for_b))) == f"take(client=A) ({slip})"


@pytest.mark.parametrize(
    "answer",
    [None, 3, Message("A", "B", "hello"), [Message("A", None, "hello")], [Note("A", "over a text")], ["a text"]],  # type: ignore[arg-type]  # the slips
    ids=str,
)
def test_a_drawing_of_the_wrong_form_is_a_note_with_the_slip(answer: Any) -> None:
    [note] = drawn_step(*first_step(taking(draws=lambda before, after, client: answer)))
    assert isinstance(note, Note)
    assert note.text.startswith("take(client=A) (test_display_callbacks.py:")
    assert "list of messages and notes" in note.text


def test_a_picture_that_fails_shows_the_variables_and_the_slip() -> None:
    made = stage(take, draws_state=lambda state: [Lane("owner")] if state.owner == "A" else [state.owner])
    assert [lane.name for lane in drawn(made, made.initial[0])] == ["owner"]
    _, _, _, after = first_step(made)
    assert [lane.name for lane in drawn(made, after)] == ["owner"]
    last = drawn(made, [after for _, after in successors(made, after)][-1])[-1]
    assert "list of lanes" in last.facts[0].text


# The whole command

COUNTING = """
from tidegauge.model.language import Range, action, invariant, protocol, require

def shown(before, after):
    return ["to one", "to two"][before.count]{tail}

@action(describe=shown, draws=shown)
def count(state):
    require(state.count < 3)
    state.count = state.count + 1

@invariant
def below_three(state):
    return state.count < 3

def drawn(state):
    return 1 / (2 - state.count)

counting = protocol(
    "counting", variables={{"count": Range(0, 3)}}, actions=[count], invariants=[below_three], draws_state=drawn
)
"""


@pytest.mark.parametrize(
    ("tail", "raised"), [("", "IndexError"), (' if before.count < 2 else exit("bye")', "SystemExit")]
)
def test_verdict_and_trace_are_not_lost(
    tail: str, raised: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("counting.py").write_text(COUNTING.format(tail=tail), encoding="utf-8")
    spec = 'title = "Counting"\nprotocol = "counting.py:counting"\ninvariants = ["BelowThree"]\n'
    Path("counting.toml").write_text(spec, encoding="utf-8")
    assert run(["check", "counting.toml", "--no-cache"]) == 1
    out = " ".join(capfd.readouterr().out.split())
    assert "VIOLATED. BelowThree is violated in 3 steps." in out
    assert f"count() (counting.py:5: describe of count raised {raised}: " in out
    for form in ("svg", "html", "mermaid"):
        trace = ["tidegauge-out/counting-BelowThree.json", "--spec", "counting.toml"]
        assert run(["export", *trace, "--format", form, "--output", f"trace.{form}"]) == 0
        assert "counting.py:5" in Path(f"trace.{form}").read_text("utf-8").replace("#58;", ":")

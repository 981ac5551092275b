"""Code of the user's own: whatever it does while it is read or staged is an error with its line, never a verdict."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest
from command_line import tidegauge

PROTOCOL: Final = """\
from tidegauge.model.language import Range, action, invariant, protocol, require


def counter(most=2):
    @action
    def up(state):
        require(state.count < most)
        state.count = state.count + 1

    @invariant
    def small(state):
        return state.count <= most

    return protocol("counter", variables={"count": Range(0, 3)}, actions=[up], invariants=[small])
"""
INVARIANTS: Final = """\
from tidegauge.model.language import invariant


@invariant
def never_two(state):
    return state.count != 2
"""
SPEC: Final = 'title = "A counter"\nprotocol = "mine.py:counter"\ninvariants = ["Small"]\n'
POLICY_SPEC: Final = """\
title = "A policy"
variant = "brokers/kip-320"
features = { truncation = "policy.py" }
invariants = ["NoAcknowledgedLoss"]
"""
POLICY: Final = """\
from tidegauge.model.kafka.truncation.policy import Cut


def cut(own_cache, log_end, high_watermark, answer):
    return Cut(high_watermark, True)
"""

#: A line before which a fault is put, and how the file is called that it stands in.
PLACES: Final = {
    "loading a protocol": ("def counter", "mine.py"),
    "making a protocol": ("    @action", "mine.py"),
    "staging an action": ("        require", "mine.py"),
    "staging an invariant": ("        return state", "mine.py"),
    "loading invariants": ("@invariant", "invariants.py"),
    "staging further invariants": ("    return state", "invariants.py"),
    "loading a policy": ("def cut", "policy.py"),
    "staging a policy": ("    return Cut", "policy.py"),
}
FAULTS: Final = {
    "exit(0)": "raised SystemExit",
    "raise GeneratorExit": "raised GeneratorExit",
    "raise type('Odd', (BaseException,), {})": "raised Odd",
    "(lambda again: again(again))(lambda again: again(again))": "raised RecursionError",
    "bytes(2**60)": "raised MemoryError",
}


pytestmark = pytest.mark.usefixtures("elsewhere")


def written(place: str, line: str) -> tuple[str, str]:
    """Write specs with a line more in that place; gives the spec, and the place as messages tell it."""
    before, file = PLACES[place]
    texts = {"mine.py": PROTOCOL, "invariants.py": INVARIANTS, "policy.py": POLICY}
    indent = " " * (len(before) - len(before.lstrip()))
    number = texts[file][: texts[file].index(f"\n{before}") + 1].count("\n") + 1
    texts[file] = texts[file].replace(f"\n{before}", f"\n{indent}{line}\n{before}", 1)
    further = 'own_invariants = "invariants.py"\n' if file == "invariants.py" else ""
    for name, text in {**texts, "mine.toml": SPEC + further, "policy.toml": POLICY_SPEC}.items():
        Path(name).write_text(text, encoding="utf-8")
    return "policy.toml" if file == "policy.py" else "mine.toml", f"{file}:{number}: "


@pytest.mark.parametrize("place", PLACES)
def test_whatever_it_raises_is_an_error_with_its_line(place: str) -> None:
    for line, message in FAULTS.items():
        spec, where = written(place, line)
        ended = tidegauge("check", spec)
        assert (ended.code, ended.out) == (2, ""), line
        assert ended.err.startswith(f"tidegauge: error: {where}"), line
        assert message in ended.err


@pytest.mark.parametrize("place", PLACES)
def test_it_can_read_no_file(place: str) -> None:
    """Kept results depend on the file and on nothing beside it."""
    spec, where = written(place, 'open("size.txt").read()')
    ended = tidegauge("check", spec)
    assert ended.code == 2
    assert ended.err.startswith(f"tidegauge: error: {where}a ")
    assert "cannot use open. " in ended.err


def test_names_that_it_defines_are_its_own() -> None:
    for name in ("mine.py", "mine.toml"):
        text = PROTOCOL.replace("def up", "def open").replace("[up]", "[open]") if name == "mine.py" else SPEC
        Path(name).write_text(text, encoding="utf-8")
    assert tidegauge("check", "mine.toml").code == 0


def test_a_condition_holds_even_if_its_word_is_caught() -> None:
    """`require` ends an action that is impossible by an exception, which a careless `except` takes away."""
    text = PROTOCOL.replace(
        "        require(",
        "        try:\n            require(False)\n        except Exception:\n            pass\n        require(",
    )
    Path("mine.py").write_text(text, encoding="utf-8")
    Path("mine.toml").write_text(SPEC, encoding="utf-8")
    ended = tidegauge("check", "mine.toml")
    assert ended.code == 3
    assert "nothing can happen" in ended.unwrapped


def test_a_protocol_is_run_and_staged_once(monkeypatch) -> None:
    """What it prints goes to the error stream, as often as it is run."""
    monkeypatch.setattr(
        "tidegauge.checker.decide.outcome.bounded.out_of_reach", lambda *_: {}
    )  # which tries larger bounds
    text = PROTOCOL.replace("\ndef counter", '\nprint("run")\n\n\ndef counter').replace(
        "    @action", '    print("staged")\n\n    @action'
    )
    Path("mine.py").write_text(text, encoding="utf-8")
    Path("mine.toml").write_text(SPEC, encoding="utf-8")
    ended = tidegauge("check", "mine.toml", "--json", "-")
    assert (ended.code, ended.err) == (0, "run\nstaged\n")
    assert tidegauge("check", "mine.toml", "--set", "most=1", "--quiet").err == "staged\n"
    Path("mine.py").write_text(text.replace("most=2", "most=0"), encoding="utf-8")
    assert tidegauge("check", "mine.toml").code == 1  # nothing can happen, so its action is never enabled


DEEP: Final = """\
from tidegauge.model.language import Map, Range, Scalarset, action, all_of, invariant, protocol, require, where


def counter(levels=1000):
    Node = Scalarset("Node", 2)

    @action
    def up(state, node: Node):
        allowed, value = state.count[node] < 3, state.count[node]
        for level in range(levels):
            allowed = (allowed & (state.count[node] != level % 2 + 5)) | (state.count[node] == level % 3)
            otherwise = where(value == 7, level % 3, value)
            value = where(state.count[node] == level % 4, value + level % 2 - level % 2, otherwise)
        require(allowed)
        state.count[node] = where(value < 3, value + 1, value)

    @invariant
    def small(state):
        result = state.total == 0
        for level in range(levels):
            result = (result | (state.total == level % 3)) & all_of(state.count[node] < 3 for node in state.count)
        return result

    return protocol(
        "deep", variables={"count": Map(Node, Range(0, 7)), "total": Range(0, 7)}, actions=[up], invariants=[small]
    )
"""


@pytest.mark.slow
@pytest.mark.parametrize("levels", ["350", "1000"])
def test_conditions_and_choices_may_be_very_deep(levels: str) -> None:
    """Through every lowering and into the story."""
    Path("mine.py").write_text(DEEP, encoding="utf-8")
    Path("mine.toml").write_text(SPEC, encoding="utf-8")
    ended = tidegauge("check", "mine.toml", "--set", f"levels={levels}")
    assert (ended.code, ended.err) == (1, "")
    assert "Small is violated in 3 steps" in ended.unwrapped


@pytest.mark.slow("1000-0-assert levels is not None", "100000-2-", "100000-2-assert levels is not None")
@pytest.mark.parametrize("more", ["", "assert levels is not None"])
@pytest.mark.parametrize(("terms", "code"), [(470, 0), (1_000, 0), (100_000, 2)])
def test_only_python_limits_the_depth_of_a_generated_condition(terms: int, code: int, more: str) -> None:
    """A file with `is` is rewritten."""
    listed = "|".join(f"(state.total == {each % 8})" for each in range(terms))
    text = DEEP.replace("return result", f"return {listed}").replace("levels=1000):", f"levels=0):\n    {more}")
    Path("mine.py").write_text(text, encoding="utf-8")
    Path("mine.toml").write_text(SPEC, encoding="utf-8")
    assert tidegauge("check", "mine.toml", "--workers", "1").code == code


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (
            "Range(0, 3)}",
            "Range(0, 3), 'big': Map(Range(0, 10**9), Range(0, 1))}",
            "the variable big consists of 1,000,000,001",
        ),
        ("invariants=[small]", "invariants=[small], initial=start", "start has 1,000,000,000 choices of parameters"),
    ],
)
def test_what_is_far_too_large_is_refused_before_it_is_made(old: str, new: str, message: str) -> None:
    text = PROTOCOL.replace("import Range", "import Map, Range").replace(old, new)
    start = "    Any = Range(1, 10**9)\n\n    def start(state, any: Any):\n        pass\n\n    @action"
    Path("mine.py").write_text(text.replace("    @action", start), encoding="utf-8")
    Path("mine.toml").write_text(SPEC, encoding="utf-8")
    ended = tidegauge("check", "mine.toml")
    assert ended.code == 2
    assert ended.err.startswith("tidegauge: error: mine.py:")
    assert message in ended.err


@pytest.mark.slow
def test_a_change_that_makes_an_action_impossible_is_no_change_of_nothing() -> None:
    """The steps are the same, and only what is possible is found to be idle."""
    idle = PROTOCOL.replace(
        "    @invariant", "    @action\n    def other(state):\n        require(CONDITION)\n\n    @invariant"
    )
    idle = idle.replace("actions=[up]", "actions=[up, other]")
    Path("mine.toml").write_text(f'{SPEC}\n[expect]\nSmall = "holds"\n', encoding="utf-8")
    codes = []
    for condition in ("most > 5", "state.count > 5"):
        Path("mine.py").write_text(idle.replace("CONDITION", condition), encoding="utf-8")
        codes.append(tidegauge("gate", "mine.toml").code)
    assert codes == [0, 1]

"""Slips of the pen in a protocol of one's own: each is answered at its line, or changes what `check` says first.

A protocol that works is spoilt in one place at a time, as tired people do it. Whatever comes of it, nobody may read the
same HOLDS as before.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import pytest
from reports import finish_outcome
from unjudged import check

from tidegauge.checker.options import Options
from tidegauge.checker.report.headline import write_headline
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import TidegaugeError

PROTOCOL: Final = """
from tidegauge.model.language import *


def lock(clients=2, grants=3):
    Client = Scalarset("Client", clients)

    @action(describe=lambda before, after, client: f"{client} gets number {before.next_grant}.")
    def acquire(state, client: Client):
        require(state.holder == none)
        require(state.next_grant < grants)
        state.holder = client
        state.inside.add(client)
        state.granted[client] = state.next_grant
        state.next_grant = state.next_grant + 1

    @action
    def release(state, client: Client):
        require(state.holder == client)
        require(state.inside.has(client) & (state.granted[client] != none))
        state.holder = none
        state.inside.remove(client)

    @action
    def write(state, client: Client):
        require(state.inside.has(client))
        require(state.written.get(client, none) != state.granted[client])
        state.written[client] = state.granted[client]
        state.newest = maximum(state.newest, state.granted[client])

    @invariant
    def one_inside(state):
        return state.inside.size <= 1

    @invariant
    def holder_has_newest_grant(state):
        return implies(state.holder.is_some, state.granted[state.holder] == state.next_grant - 1)

    @invariant
    def writes_in_order(state):
        return all_of(state.written[client] <= state.newest for client in state.written)

    Grant = Option(Range(0, grants - 1))
    return protocol(
        "lock",
        variables={
            "holder": Option(Client),
            "inside": Set(Client),
            "next_grant": Range(0, grants),
            "granted": Map(Client, Grant),
            "written": Map(Client, Grant),
            "newest": Grant,
        },
        actions=[acquire, release, write],
        invariants=[one_inside, holder_has_newest_grant, writes_in_order],
    )
"""

SPEC: Final = """title = "A lock"
protocol = "lock.py:lock"
invariants = ["OneInside", "HolderHasNewestGrant", "WritesInOrder"]
"""

#: What somebody writes instead of what was meant: a pattern within a line, and what it becomes. If it is not shown on
#: that line, then on one with the third text.
SLIPS: Final[dict[str, tuple[str, ...]]] = {
    "a local variable": (r"^( +)state\.(\w+) = ", r"\1\2 = "),
    "== for =": (r"^( +state\.\S+) = ", r"\1 == "),
    "= for ==": (r"require\((state\.\w+) == (\w+)\)$", r"require(\1 = \2)"),
    "is for ==": (r"(state\.[\w.\[\]]+) == ", r"\1 is "),
    "is not for !=": (r"(state\.[\w.\[\]]+) != none", r"\1 is not None"),
    "None for none": (r"== none\b", "== None"),
    "a misspelt variable": (r"state\.(\w)(\w)(\w+)", r"state.\2\1\3"),
    "a misspelt method": (r"\.(add|remove|has)\(", r".\1s("),
    "and for &": (r" & ", " and "),
    "parentheses forgotten around a comparison": (r" & \((.*?)\)", r" & \1"),
    "in for has": (r"require\(state\.inside\.has\(client\)\)", "require(client in state.inside)"),
    "if for require": (r"require\((.+)\)$", r"if \1: pass"),
    "require forgotten": (r"require\((.+)\)$", r"\1"),
    "return forgotten": (r"\breturn (state|implies|all_of)", r"\1"),
    "a key that does not exist": (r"\[client\]", '["Z"]'),
    "a number for a name": (r"\[client\]", "[7]"),
    "an action left out": (r"actions=\[acquire, release, write\]", "actions=[acquire, write]", "def release"),
    "a promise left out": (r"invariants=\[one_inside, ", "invariants=[", "def one_inside"),
    "a mark forgotten": (r"^    @(action|invariant).*$", "", "def "),
    "a parameter without its domain": (r"client: Client", "client", "@action"),
    "a mistyped parameter of a sentence": (r"before, after, client:", "before, after, clinet:"),
    "a mistyped field in a sentence": (r"before\.next_grant", "before.next_gant"),
    "a set with what it cannot hold": (r"has\(client\)", "has(12)"),
    "a bound too large": (r"next_grant < grants", "next_grant <= grants", "state.next_grant = "),
    "not for ~": (r"require\((state\.inside.*)\)$", r"require(not \1)"),
    "a variable forgotten": (r'^            "(\w+)": .*$', "", r"state.\1"),
    "a condition returned": (r"require\((state\.holder == client)\)$", r"return \1"),
}


MEANINGLESS: Final = {
    "But release is never enabled.": ("require(state.holder == client)", "require(state.next_grant > grants)"),
    "But no step changes written.": ("        state.written[client] = state.granted[client]\n", ""),
    "But OneInside cannot fail, whatever the state.": ("state.inside.size <= 1", "state.inside.size <= clients"),
}


@pytest.mark.parametrize("remark", MEANINGLESS)
def test_what_makes_a_verdict_mean_less_stands_beside_it(remark: str, tmp_path: Path) -> None:
    said = first_words(tmp_path, PROTOCOL.replace(*MEANINGLESS[remark]))
    assert said.endswith(f"HOLDS within bounds. {remark}")


@dataclass(frozen=True)
class Spoilt:
    """The protocol with one slip, and the text of the line that the error must name."""

    slip: str
    line: int
    before: str
    blamed: str
    text: str

    def __str__(self) -> str:
        return f"{self.slip}: {self.before.strip()}"


def spoilt() -> Iterator[Spoilt]:
    """Every slip in every place where it can be made."""
    lines = PROTOCOL.splitlines()
    for slip, (pattern, replacement, *elsewhere) in SLIPS.items():
        for number, line in enumerate(lines):
            changed = re.sub(pattern, replacement, line, count=1)
            if changed != line:
                text = "\n".join([*lines[:number], changed, *lines[number + 1 :]])
                found = re.search(pattern, line)
                assert found is not None
                yield Spoilt(slip, number + 1, line, found.expand(elsewhere[0]) if elsewhere else changed, text)


ALL: Final = sorted(spoilt(), key=lambda one: (one.line, one.slip))
TWENTY: Final = random.Random(11).sample(ALL, 20)  # the same twenty each time


def first_words(folder: Path, text: str) -> str:
    (folder / "lock.py").write_text(text, encoding="utf-8")
    (folder / "lock.toml").write_text(SPEC, encoding="utf-8")
    spec = load_spec(folder / "lock.toml")
    return write_headline(finish_outcome(spec, check(spec, Options(symmetry="off", cache=False))))


def test_it_holds_as_it_was_meant(tmp_path: Path) -> None:
    said = first_words(tmp_path, PROTOCOL)
    assert said.endswith("HOLDS within bounds.")


def complaint(one: Spoilt, folder: Path) -> str:
    """What is wrong with the answer to a slip; nothing if it is at the right line, or the verdict is another."""
    try:
        said = first_words(folder, one.text)
    except TidegaugeError as error:
        is_there = error.where is not None and one.blamed.strip() in error.where.source()
        return "" if is_there else f"{one.slip}, {one.blamed.strip()}: {error}"
    return f"{one}: {said}" if said.endswith("in every reachable state.") else ""


@pytest.mark.parametrize("one", TWENTY, ids=str)
def test_twenty_slips_are_noticed(one: Spoilt, tmp_path: Path) -> None:
    assert not complaint(one, tmp_path)


@pytest.mark.slow
def test_so_are_all(tmp_path: Path) -> None:
    assert not [found for found in (complaint(one, tmp_path) for one in ALL) if found]

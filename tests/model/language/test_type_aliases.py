"""A type means the same whether `=` or a `type` statement names it, both in staging and in CPython."""

import sys
from pathlib import Path

import pytest

from tidegauge import Run
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

#: What may precede the name of a type. Python has the statement from 3.12 on.
KEYWORDS = ["", "type "] if sys.version_info >= (3, 12) else [""]

DESIGN = """
from typing import Annotated, Literal

from tidegauge.model.plain import BoundedList, FullDict, Range, Struct, action, invariant, protocol, require

@Number = Annotated[int, Range(0, 2)]
@Term = Number
@Phase = Literal["idle", "busy"]
@Terms = BoundedList[Term]


class State(Struct):
    phase: Phase
    last: Term | None
    seen: set[Term]
    votes: FullDict[Term, bool]
    log: Annotated[Terms, Range(0, 2)]


def vote(state: State, term: Term) -> None:
    require(all(earlier in state.seen for earlier in Term if earlier < term), len(state.log) < 2)
    state.phase = "busy"
    state.last = term
    state.seen.add(term)
    state.votes[term] = True
    state.log.append(term)


def votes_are_seen(state: State) -> bool:
    return all(state.votes[term] == (term in state.seen) for term in Term)


votes = protocol("votes", variables=State, actions=[action(vote)], invariants=[invariant(votes_are_seen)])
"""


def write_design(name, keyword, header=""):
    Path(name).write_text(header + DESIGN.replace("@", keyword), encoding="utf-8")
    return name


@pytest.mark.parametrize("header", ["", "from __future__ import annotations"])
@pytest.mark.parametrize("keyword", KEYWORDS)
def test_the_protocol_is_that_of_ordinary_assignments(keyword, header):
    expected = load_spec(write_design("expected.py", "")).protocol()
    assert load_spec(write_design("design.py", keyword, header)).protocol().content_hash == expected.content_hash


@pytest.mark.parametrize("header", ["", "from __future__ import annotations"])
@pytest.mark.parametrize("keyword", KEYWORDS)
def test_python_runs_the_design(keyword, header):
    run = Run(write_design("design.py", keyword, header))
    run.vote(term=0)
    with pytest.raises(Run.Refused):
        run.vote(term=2)
    run.vote(term=1)
    assert [*run.state.log] == [0, 1]
    assert run.module.votes_are_seen(run.state)

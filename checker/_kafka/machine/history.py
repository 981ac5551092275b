"""Adds the history of epochs to a copy, for its proofs. None of this is trusted: `prove/erasure.py` checks it.

The *history* is further variables that no guard reads, so that lemmas can speak of earlier epochs.
`model/kafka/_proofs/history.py` defines them, with `note_step`, which updates them at the end of a step. This file
appends that call to the copy's steps: `with_history` at fixed bounds, and `noting_history` for all sizes.

The history and the source of guessed lemmas are a proof's *aids*. A *fact* is a function by which lemmas read the
history, such as `had_reached`.
"""

from __future__ import annotations

import ast
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import lru_cache, wraps
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._kafka.machine.cells import lowest, value_after
from tidegauge.checker.spec._internal.guesses import Aids
from tidegauge.model.kafka._proofs.history import FACTS, VARIABLES, history_variables, note_step
from tidegauge.model.kafka._proofs.lemmas import past
from tidegauge.model.language import copy_of
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.containers import view
from tidegauge.model.language._internal.draft import Draft, being_staged
from tidegauge.model.language.domains import Record
from tidegauge.model.language.marks import Function, PredicateFunction
from tidegauge.model.language.protocol import Protocol, State, Step, Update
from tidegauge.model.user_code import run, written_in_language

#: The module from which users import the facts.
ARGUMENT: Final = "tidegauge.model.kafka.argument"
#: Guessed lemmas are written to be pasted into a machine's file. Run alone, they need this much of it.
_PRELUDE: Final = """\
from __future__ import annotations


def number(value):
    return -1 if value is None else value


"""


def imports_facts(trees: Iterable[ast.Module]) -> bool:
    """Whether these files import a fact about the history. Then their lemmas and terms are staged only with it."""
    facts = {each.__name__ for each in FACTS}
    imports = (each for tree in trees for each in ast.walk(tree) if isinstance(each, ast.ImportFrom))
    return any(name.name in facts for each in imports if each.module == ARGUMENT for name in each.names)


def further_lemmas(aids: Aids) -> list[PredicateFunction]:
    """Return the lemmas about the history, and the guessed ones."""
    lemmas: list[PredicateFunction] = []
    if aids.has_history:
        lemmas += past.LEMMAS
    if aids.guesses:
        lemmas += _defined_by(aids.guesses)
    return lemmas


@lru_cache(maxsize=2)
def _defined_by(source: str) -> list[PredicateFunction]:
    """Run the very source that the report prints, as a plain file of its own."""
    defined = run(Path("guessed lemmas"), written_in_language("guess", ""), ast.parse(_PRELUDE + source))
    return [each for each in defined.values() if isinstance(each, PredicateFunction)]


def with_history(copy: Protocol) -> Protocol:
    """Return the staged copy with the history. Its cells come last, so that all others keep their numbers."""
    variables = {**copy.variables, **history_variables(copy.variables)}
    wider = replace(copy, variables=variables, _hidden=(*copy._hidden, *VARIABLES))
    record = Record(**variables)
    cells = wider.cells
    reads = [each.read() for each in cells]
    blank = [*map(lowest, cells)]

    def noted(before: Sequence[ex.Expr], after: Sequence[ex.Expr]) -> Draft:
        """Stage `note_step` between two states, and return the draft, which records what that assigns and requires.

        The draft's cells are those of `after`, and then those of `before`. `view` presents either half as a state.
        """
        draft = Draft([*after, *before], False)
        with being_staged(draft):
            note_step(view(record, draft, 0), view(record, draft, len(cells)).replicas)
        return draft

    def extended(step: Step) -> Step:
        """Return the step with the updates of the history. One that changes no broker needs none."""
        if all(cells[each.cell].path.names[0] != "replicas" for each in step.updates):
            return step
        draft = noted(reads, [value_after(step, each) for each in cells])
        changed = (at for at in sorted(draft.assigned) if draft.cells[at] is not reads[at])
        updates = (Update(at, draft.cells[at], None, proved=False) for at in changed)
        return replace(step, guard=(*step.guard, *draft.guard), updates=(*step.updates, *updates))

    def started(state: State) -> State:
        """Return an initial state with its history, as if a step had led there from the lowest values."""
        after = [ex.constant(code, cell.domain.sort) for code, cell in zip(state, copy.cells, strict=True)]
        after += blank[len(state) :]  # an empty history
        return tuple(int(each.value) for each in noted(blank, after).cells[: len(cells)])

    return replace(wider, steps=tuple(map(extended, copy.steps)), initial=tuple(map(started, copy.initial)))


def noting_history(function: Function) -> Function:
    """Return an action, or the initial state, of the symbolic form with the updates of the history."""

    @wraps(function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        before = copy_of(state.replicas)
        function(state, *arguments, **rules)
        note_step(state, before)

    return step

"""Adds history variables and auxiliary lemmas to a user's edited copy of the Kafka state machine, for its proofs.

A lemma about a late message may have to speak of an earlier leader epoch, which the state no longer shows. History
variables remember the earlier epochs, and lemmas read them through functions (`FACTS`) such as `had_reached`. Kafka's
model defines them, along with `note_step`, which updates them at the end of a step.

This module appends that call to the copy's steps. `with_history` does so at fixed bounds, where the steps are already
staged (turned into expressions over cells, the scalars of a state). `add_history_updates` wraps the Python functions,
for the proof for all sizes. Neither is trusted: `prove/erasure.py` checks that no run of the copy is lost.
"""

from __future__ import annotations

import ast
from collections.abc import Container, Iterable, Sequence
from dataclasses import replace
from functools import lru_cache, wraps
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.kafka.machine.comparison.cells import reset_value, value_after
from tidegauge.model.kafka.history import FACTS, VARIABLES, history_variables, note_step
from tidegauge.model.kafka.lemmas import lost_tails, past, simple_facts
from tidegauge.model.kafka.lemmas.restated import MAY_LACK
from tidegauge.model.language import copy_of
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Record
from tidegauge.model.language.marks import Function, PredicateFunction
from tidegauge.model.language.protocol import Protocol, State, Step, Update
from tidegauge.model.language.staging.draft import Draft, being_staged
from tidegauge.model.language.values.containers import view
from tidegauge.model.user_code import run, written_in_language

#: The module from which users import the facts.
FACTS_MODULE: Final = "tidegauge.model.kafka.argument"
#: Guessed lemmas are written to be pasted into a machine's file. Run alone, they need this much of it.
_PRELUDE: Final = """\
from __future__ import annotations


def number(value):
    return -1 if value is None else value


"""


def imports_facts(trees: Iterable[ast.Module]) -> bool:
    """Whether these files import a function that reads the history. Their lemmas then need the history variables."""
    fact_names = {fact.__name__ for fact in FACTS}
    imports = (node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.ImportFrom))
    return any(alias.name in fact_names for node in imports if node.module == FACTS_MODULE for alias in node.names)


def auxiliary_lemmas(auxiliaries: Auxiliaries, restated_terms: Container[str]) -> list[PredicateFunction]:
    """Return the lemmas that the original lacks: simple facts, those about the history, and the guessed ones."""
    lemmas = [*simple_facts.LEMMAS]
    if MAY_LACK in restated_terms:
        lemmas += lost_tails.LEMMAS
    if auxiliaries.has_history:
        lemmas += past.LEMMAS
    if auxiliaries.guesses:
        lemmas += load_guessed_lemmas(auxiliaries.guesses)
    return lemmas


@lru_cache(maxsize=2)
def load_guessed_lemmas(source: str) -> list[PredicateFunction]:
    """Run the very source that the report prints, so that the user can paste exactly what was proved."""
    # Load it as a user's file would be loaded. `@lemma` turns each function into a `PredicateFunction`.
    namespace = run(Path("guessed lemmas"), written_in_language("guess", ""), ast.parse(_PRELUDE + source))
    return [value for value in namespace.values() if isinstance(value, PredicateFunction)]


def with_history(copy: Protocol) -> Protocol:
    """Return the staged copy with the history. Its cells come last, so that all others keep their numbers."""
    variables = {**copy.variables, **history_variables(copy.variables)}
    # Traces store `hidden` variables, but reports leave them out.
    extended_copy = replace(
        copy,
        variables=variables,
        _presentation=replace(copy._presentation, hidden=(*copy._presentation.hidden, *VARIABLES)),
    )
    record = Record(**variables)
    cells = extended_copy.cells
    current_values = [cell.read() for cell in cells]
    reset_values = [*map(reset_value, cells)]

    def stage_history_update(before: Sequence[ex.Expr], after: Sequence[ex.Expr]) -> Draft:
        """Stage `note_step` between two states, and return the draft, which records what that assigns and requires.

        The draft's cells are those of `after`, and then those of `before`. `view` presents either half as a state.
        """
        # With False, a read of a missing entry gives the lowest value, as in ordinary staging.
        draft = Draft([*after, *before], False)
        with being_staged(draft):
            note_step(view(record, draft, 0), view(record, draft, len(cells)).replicas)
        return draft

    def extend_step(step: Step) -> Step:
        """Return the step with the updates of the history. One that changes no broker needs none."""
        if all(cells[update.cell].path.names[0] != "replicas" for update in step.updates):
            return step
        draft = stage_history_update(current_values, [value_after(step, cell) for cell in cells])
        changed_cells = (
            number for number in sorted(draft.assigned) if draft.cells[number] is not current_values[number]
        )
        # These updates have no source line. They are not `proved` to stay in their domains, so that gets checked.
        updates = (Update(number, draft.cells[number], None, proved=False) for number in changed_cells)
        return replace(step, guard=(*step.guard, *draft.guard), updates=(*step.updates, *updates))

    def extend_initial_state(state: State) -> State:
        """Return an initial state with its history, as if a step had led there from the lowest values."""
        after = [ex.constant(code, cell.domain.sort) for code, cell in zip(state, copy.cells, strict=True)]
        after += reset_values[len(state) :]  # an empty history
        return tuple(int(constant.value) for constant in stage_history_update(reset_values, after).cells[: len(cells)])

    return replace(
        extended_copy, steps=tuple(map(extend_step, copy.steps)), initial=tuple(map(extend_initial_state, copy.initial))
    )


def add_history_updates(function: Function) -> Function:
    """Wrap the function of an action, or of the initial state, so that it also updates the history."""

    @wraps(function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        before = copy_of(state.replicas)
        function(state, *arguments, **rules)
        note_step(state, before)

    return step

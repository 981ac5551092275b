"""Explains reductions that were not proved, and suggests a declaration that restores late steps.

Nothing here decides what a search skips. A declaration takes effect only once it is pasted and proved again.

A reduced search skips a *late* step, which could as well have come earlier. The proof of that swaps it with the
*timely* step before it (`reductions/late_steps.py`). A user's new action may not allow the swap, until it too has a
`@late` declaration. So this tries the declarations of other actions on it (`late_candidates.py`).
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.prove.certificate import Finding
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.late_candidates import Candidate, candidates, is_shipped
from tidegauge.checker._core.prove.places import custom_place
from tidegauge.checker._core.prove.reductions.certificate import ReductionResult
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Field
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.reductions import Declared

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.reductions.obligations import Prover

#: At most this many sets of declarations are put to the solver.
_MOST_TRIALS: Final = 8


def advised(
    protocol: Protocol, declared: Declared, group: Group, budget: int, results: Sequence[ReductionResult]
) -> Iterator[ReductionResult]:
    """Yield the results. Each failure gains its place in the user's code, and refuted late steps a suggestion."""
    lemmas = {each.name for each in results if each.kind == "lemma" and each.finding is Finding.PROVED}
    for result in results:
        actions = result.about.split(" after ")[::-1]  # a failed swap is about "LATE after TIMELY"
        places = (custom_place(protocol, each) for each in actions)
        place = next(filter(None, places), "")
        suggestion = None
        is_about_a_swap = result.kind == "late steps" and len(actions) == 2
        if is_about_a_swap and result.finding is Finding.REFUTED:
            suggestion = _LateAdvice(protocol, declared, group, budget, lemmas).suggestion(*actions)
        yield replace(result, place=place, suggestion=suggestion)


class _LateAdvice:
    """Tries declarations for the custom action at which the proof stops, then for the next, and so on."""

    def __init__(self, protocol: Protocol, declared: Declared, group: Group, budget: int, lemmas: set[str]) -> None:
        self._protocol = protocol
        self._declared = declared
        self._group = group
        self._budget = budget
        self._lemmas = [each.expr for each in declared.lemmas if each.name in lemmas]
        self._trials = 0

    def suggestion(self, timely: str, late: str) -> Suggestion:
        """Return advice for a proof in which the action `late` could not be moved before the action `timely`."""
        cause = f"A late step of {late} cannot be moved before {self._named(timely)}.{self._conflict(timely, late)}"
        found = self._extended((), timely)
        if found is None:
            tried = f"None of the existing @late conditions could be proved for {timely}. " if self._trials else ""
            hint = "Late steps are skipped only if the order of the two does not matter, or both are late."
            return Suggestion(f"{cause} {tried}{hint}")
        chosen, failure = found
        verdict = "The declaration below restores late steps (verified at these bounds)."
        if failure:
            verdict = f"The declaration below is only a guess: with it, the proof stops at {failure}."
        sources = [each.source for each in chosen]
        names = [each.mark.function.__name__ for each in chosen]
        if any(map(is_shipped, self._declared._late_marks)):
            where = "Paste it at the end of your mechanism's install(model):"
            # An import of `late` there would hide the module's own `late` in all of install().
            sources = [each.replace("@late(", "@_late(", 1) for each in sources]
            sources = ["from tidegauge.model.language import late as _late", *sources, f"model.add({', '.join(names)})"]
        else:
            where = f"Paste it beside the other @late conditions, and add {listed(names)} to the reductions:"
        declaration = textwrap.indent("\n\n".join(sources), "    ")
        return Suggestion(f"{cause} {verdict} {where}", declaration, verified=not failure)

    def _extended(self, chosen: tuple[Candidate, ...], action: str) -> tuple[tuple[Candidate, ...], str] | None:
        """Add a declaration for the action to those `chosen`, and then for each action at which the proof stops.

        Return the declarations, and where the proof stops with them, which is empty if it succeeds. Return None if no
        declaration gets the proof past this action.
        """
        if not self._is_open(action, chosen):
            return None
        best = None
        for candidate in candidates(self._protocol, self._declared._late_marks, self._protocol.action_named[action]):
            more = (*chosen, candidate)
            if self._trials == _MOST_TRIALS or (failure := self._failure(more)) is None:
                continue
            if not failure:
                return more, ""
            late, _, timely = failure.partition(" after ")
            found = self._extended(more, timely)
            if found and not found[1]:  # a complete proof
                return found
            best = best or found
            stops_elsewhere = timely and {late, timely}.isdisjoint(each.action for each in more)
            if not best and stops_elsewhere:
                best = more, failure
        return best

    def _is_open(self, action: str, chosen: Sequence[Candidate]) -> bool:
        """Whether the action is the user's, and has no declaration yet."""
        declared = {name for mark in self._declared._late_marks for name in mark.actions}
        is_declared = action in declared or any(each.action == action for each in chosen)
        return not is_declared and bool(custom_place(self._protocol, action))

    def _failure(self, chosen: Sequence[Candidate]) -> str | None:
        """Try the proof with these further declarations, and return where it stops.

        The result is empty if the proof succeeds, and None if the declarations cannot be staged.
        """
        from tidegauge.checker._core.prove.reductions.late_steps import LateSteps
        from tidegauge.checker._core.prove.reductions.obligations import NotProved

        assert self._declared._stage_late is not None
        invariant = ex.conjunction((self._prover.normal_form, *self._lemmas))
        try:
            late = {**self._declared.late, **self._declared._stage_late(each.mark for each in chosen)}
            self._trials += 1
            LateSteps(self._prover, replace(self._declared, late=late), invariant).prove()
        except NotProved as failure:
            return failure.about
        except ModelError:
            return None
        return ""

    @cached_property
    def _prover(self) -> Prover:
        from tidegauge.checker._core.prove.reductions.obligations import Prover

        return Prover(self._protocol, self._group, self._budget)

    def _named(self, action: str) -> str:
        place = custom_place(self._protocol, action)
        return f"{action} ({place})" if place else action

    def _conflict(self, timely: str, late: str) -> str:
        """Return a sentence on the variables that one action reads and the other writes, if they are few."""
        for reader, writer in ((timely, late), (late, timely)):
            # A long list would not help to find the conflict.
            if names := self._shared(reader, writer):
                return f" {reader} reads {listed(names)}, which {writer} writes." if len(names) <= 3 else ""
        return ""

    def _shared(self, reader: str, writer: str) -> list[str]:
        """Return the names of the variables that the action `reader` reads and the action `writer` writes."""
        steps = self._protocol.steps
        exprs = (expr for step in steps if step.action == reader for expr in step.expressions())
        read = {node.value for node in ex.walk(exprs) if node.op is ex.Op.READ}
        written = {update.cell for step in steps if step.action == writer for update in step.updates}
        names = []
        for cell in sorted(read & written):
            fields = [part.name for part in self._protocol.cells[cell].path.parts if isinstance(part, Field)]
            names.append(".".join(fields[:2]))
        return list(dict.fromkeys(names))

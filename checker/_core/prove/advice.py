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
from typing import TYPE_CHECKING, Final, NamedTuple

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


class _Guess(NamedTuple):
    """Further declarations, and where the proof stops with them. That is None if it succeeds."""

    chosen: tuple[Candidate, ...]
    stops_at: str | None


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
        guess = self._extended((), timely)
        if guess is None:
            tried = f"None of the existing @late conditions could be proved for {timely}. " if self._trials else ""
            hint = "Late steps are skipped only if the order of the two does not matter, or both are late."
            return Suggestion(f"{cause} {tried}{hint}")
        chosen, stops_at = guess
        verdict = "The declaration below restores late steps (verified at these bounds)."
        if stops_at:
            verdict = f"The declaration below is only a guess: with it, the proof stops at {stops_at}."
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
        return Suggestion(f"{cause} {verdict} {where}", declaration, verified=stops_at is None)

    def _extended(self, chosen: tuple[Candidate, ...], action: str) -> _Guess | None:
        """Add a declaration for the action to those `chosen`, and then for each action at which the proof stops.

        Return the first guess that completes the proof, or else the first that gets it past this action, or else None.
        """
        if not self._is_open(action, chosen):
            return None
        best = None
        for candidate in candidates(self._protocol, self._declared._late_marks, self._protocol.action_named[action]):
            if self._trials == _MOST_TRIALS:
                break
            try:
                guess = self._tried((*chosen, candidate))
            except ModelError:  # the copied condition cannot be staged for this action
                continue
            if guess.stops_at is None:
                return guess
            late, _, timely = guess.stops_at.partition(" after ")  # `timely` is empty unless a swap has failed
            longer = self._extended(guess.chosen, timely)
            if longer and longer.stops_at is None:
                return longer
            best = best or longer
            # A failed swap of two other actions suggests that these declarations are right, and more are needed.
            stops_elsewhere = timely and {late, timely}.isdisjoint(each.action for each in guess.chosen)
            if not best and stops_elsewhere:
                best = guess
        return best

    def _is_open(self, action: str, chosen: Sequence[Candidate]) -> bool:
        """Whether the action is the user's, and has no declaration yet."""
        declared = {name for mark in self._declared._late_marks for name in mark.actions}
        is_declared = action in declared or any(each.action == action for each in chosen)
        return not is_declared and bool(custom_place(self._protocol, action))

    def _tried(self, chosen: tuple[Candidate, ...]) -> _Guess:
        """Try the proof with these further declarations. Raises `ModelError` if they cannot be staged."""
        from tidegauge.checker._core.prove.reductions.late_steps import LateSteps
        from tidegauge.checker._core.prove.reductions.obligations import NotProved

        assert self._declared._stage_late is not None
        invariant = ex.conjunction((self._prover.normal_form, *self._lemmas))
        try:
            late = {**self._declared.late, **self._declared._stage_late(each.mark for each in chosen)}
            self._trials += 1
            LateSteps(self._prover, replace(self._declared, late=late), invariant).prove()
        except NotProved as failure:
            return _Guess(chosen, failure.about)
        return _Guess(chosen, stops_at=None)

    @cached_property
    def _prover(self) -> Prover:
        from tidegauge.checker._core.prove.reductions.obligations import Prover

        return Prover(self._protocol, self._group, self._budget)

    def _named(self, action: str) -> str:
        """Return the action's name, with its place in the user's code if it has one."""
        place = custom_place(self._protocol, action)
        return f"{action} ({place})" if place else action

    def _conflict(self, timely: str, late: str) -> str:
        """Return a sentence on the variables that one action reads and the other writes, if they are few."""
        for reader, writer in ((timely, late), (late, timely)):
            names = self._shared(reader, writer)
            if len(names) > 3:  # a long list would not help to find the conflict
                return ""
            if names:
                return f" {reader} reads {listed(names)}, which {writer} writes."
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
            names.append(".".join(fields[:2]))  # a variable and its field, such as `replicas.log`
        return list(dict.fromkeys(names))

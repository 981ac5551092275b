"""For the reductions that were dropped: where the user's code took part, and a declaration that restores late steps.

Nothing here decides what a search skips. A declaration takes effect only once it is pasted and proved again.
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

#: Sets of declarations that are put to the solver.
_MOST_TRIALS: Final = 8


def advised(
    protocol: Protocol, declared: Declared, group: Group, budget: int, results: Sequence[ReductionResult]
) -> Iterator[ReductionResult]:
    """The results, each failure with its place in the user's code, and refuted late steps with a suggestion."""
    lemmas = {each.name for each in results if each.kind == "lemma" and each.finding is Finding.PROVED}
    for result in results:
        actions = result.about.split(" after ")[::-1]
        place = next(filter(None, (custom_place(protocol, each) for each in actions)), "")
        suggestion = None
        if result.kind == "late steps" and result.finding is Finding.REFUTED and len(actions) == 2:
            suggestion = _LateAdvice(protocol, declared, group, budget, lemmas).suggestion(*actions)
        yield replace(result, place=place, suggestion=suggestion)


class _LateAdvice:
    """Tries declarations for the custom action at which the proof stops, then for the next, and so on."""

    def __init__(self, protocol: Protocol, declared: Declared, group: Group, budget: int, lemmas: set[str]) -> None:
        self._protocol, self._declared, self._group, self._budget = protocol, declared, group, budget
        self._lemmas = [each.expr for each in declared.lemmas if each.name in lemmas]
        self._trials = 0

    def suggestion(self, timely: str, late: str) -> Suggestion:
        """`late` could not be moved before `timely`."""
        cause = f"A late step of {late} cannot be moved before {self._named(timely)}.{self._conflict(timely, late)}"
        found = self._extended((), timely) if self._is_open(timely, ()) else None
        if found is None:
            tried = f"None of the existing @late conditions could be proved for {timely}. " if self._trials else ""
            hint = "Late steps are skipped only if the order of the two does not matter, or both are late."
            return Suggestion(f"{cause} {tried}{hint}")
        chosen, failure = found
        verdict = "The declaration below restores late steps (verified at these bounds)."
        if failure:
            verdict = f"The declaration below is only a guess: with it, the proof stops at {failure}."
        sources, names = [each.source for each in chosen], [each.mark.function.__name__ for each in chosen]
        if any(map(is_shipped, self._declared._late_marks)):
            where = "Paste it at the end of your mechanism's install(model):"
            # An import of `late` there would hide the module's own `late` in all of install().
            sources = [each.replace("@late(", "@_late(", 1) for each in sources]
            sources = ["from tidegauge.model.language import late as _late", *sources, f"model.add({', '.join(names)})"]
        else:
            where = f"Paste it beside the other @late conditions, and add {listed(names)} to the reductions:"
        return Suggestion(f"{cause} {verdict} {where}", textwrap.indent("\n\n".join(sources), "    "), not failure)

    def _extended(self, chosen: tuple[Candidate, ...], action: str) -> tuple[tuple[Candidate, ...], str] | None:
        """With a declaration for the action, and what still fails then; none if each one fails at that action."""
        best = None
        for candidate in candidates(self._protocol, self._declared._late_marks, self._protocol.action_named[action]):
            more = (*chosen, candidate)
            if self._trials == _MOST_TRIALS or (failure := self._failure(more)) is None:
                continue
            if not failure:
                return more, ""
            late, _, timely = failure.partition(" after ")
            found = self._extended(more, timely) if self._is_open(timely, more) else None
            if found and not found[1]:
                return found
            is_elsewhere = timely and not {late, timely} & {each.action for each in more}
            best = best or found or ((more, failure) if is_elsewhere else None)
        return best

    def _is_open(self, action: str, chosen: Sequence[Candidate]) -> bool:
        """Whether it is the user's, and has no declaration yet."""
        declared = {name for mark in self._declared._late_marks for name in mark.actions}
        is_declared = action in declared or any(each.action == action for each in chosen)
        return not is_declared and bool(custom_place(self._protocol, action))

    def _failure(self, chosen: Sequence[Candidate]) -> str | None:
        """What the proof stops at: empty if it succeeds, none if the declarations cannot be staged."""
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
        """The variables through which the order can matter, if they are few enough to be of use."""
        for reader, writer in ((timely, late), (late, timely)):
            if names := self._shared(reader, writer):
                return f" {reader} reads {listed(names)}, which {writer} writes." if len(names) <= 3 else ""
        return ""

    def _shared(self, reader: str, writer: str) -> list[str]:
        steps, cells = self._protocol.steps, self._protocol.cells
        exprs = (expr for step in steps if step.action == reader for expr in step.expressions())
        read = {node.value for node in ex.walk(exprs) if node.op is ex.Op.READ}
        written = {update.cell for step in steps if step.action == writer for update in step.updates}
        fields = (
            [part.name for part in cells[n].path.parts if isinstance(part, Field)] for n in sorted(read & written)
        )
        return list(dict.fromkeys(".".join(each[:2]) for each in fields))

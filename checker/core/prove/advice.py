"""Explains to the user why a state-space reduction was not proved, and suggests a declaration that repairs it.

`reductions/stage.py` passes its results through here. Nothing here decides what a search skips: a suggestion takes
effect only once the user has pasted it and it is proved again.

The suggestions are for partial-order reduction. A `@late` declaration says where a step could as well have come
earlier, so that the search may skip it. The proof swaps each late step with the step before it. A user's new action may
not allow that swap, until the action too has a `@late` declaration. So this module copies the declarations of other
actions to the new action, and tries the proof with each copy.

Those trials repeat the failed proof with its own inputs: the model's `declared` reductions, the proved symmetry
`group`, and the `budget` of SAT conflicts for each question.
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Final, NamedTuple

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.late_candidates import Candidate, guess_declarations, is_shipped
from tidegauge.checker.core.prove.places import custom_place
from tidegauge.checker.core.prove.reductions.certificate import ReductionResult
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Field
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.reductions import Declared

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.reductions.obligations import Prover

#: At most this many sets of declarations are put to the solver.
_MAX_TRIALS: Final = 8


def advised(
    protocol: Protocol, declared: Declared, group: Group, budget: int, results: Sequence[ReductionResult]
) -> Iterator[ReductionResult]:
    """Yield the results, adding the user's source line to each failure, and a suggestion to refuted late steps."""
    proved_lemmas = {result.name for result in results if result.kind == "lemma" and result.finding is Finding.PROVED}
    for result in results:
        actions = result.about.split(" after ")[::-1]  # a failed swap is about "LATE after EARLIER"
        # `custom_place` is empty for an action without user's code. The earlier action is preferred, since it is the
        # action that may lack a declaration.
        locations = (custom_place(protocol, action) for action in actions)
        location = next(filter(None, locations), "")
        suggestion = None
        is_about_a_swap = result.kind == "late steps" and len(actions) == 2
        # An undecided proof gets no suggestion: it has not shown that anything is wrong with the swap.
        if is_about_a_swap and result.finding is Finding.REFUTED:
            suggestion = _DeclarationSearch(protocol, declared, group, budget, proved_lemmas).suggest(*actions)
        yield replace(result, place=location, suggestion=suggestion)


class _Trial(NamedTuple):
    """Some further declarations, and what the proof fails at with them. `stops_at` is None if the proof succeeds."""

    declarations: tuple[Candidate, ...]
    stops_at: str | None


class _DeclarationSearch:
    """Tries declarations for the user's action at which the proof stops, then for the next such action, and so on."""

    def __init__(
        self, protocol: Protocol, declared: Declared, group: Group, budget: int, proved_lemmas: set[str]
    ) -> None:
        self._protocol = protocol
        self._declared = declared
        self._group = group
        self._budget = budget
        self._lemmas = [lemma.expr for lemma in declared.lemmas if lemma.name in proved_lemmas]
        self._trial_count = 0

    def suggest(self, earlier_action: str, late_action: str) -> Suggestion:
        """Return advice for a proof in which `late_action` could not be moved before `earlier_action`."""
        cause = (
            f"A late step of {late_action} cannot be moved before {self._describe_action(earlier_action)}."
            f"{self._describe_conflict(earlier_action, late_action)}"
        )
        trial = self._extend_declarations((), earlier_action)
        if trial is None:
            trials_note = (
                f"None of the existing @late conditions could be proved for {earlier_action}. "
                if self._trial_count
                else ""
            )
            hint = "Late steps are skipped only if the order of the two does not matter, or both are late."
            return Suggestion(f"{cause} {trials_note}{hint}")
        declarations, stops_at = trial
        verdict = "The declaration below restores late steps (verified at these bounds)."
        if stops_at:
            verdict = f"The declaration below is only a guess: with it, the proof stops at {stops_at}."
        sources = [declaration.source for declaration in declarations]
        names = [declaration.declaration.function.__name__ for declaration in declarations]
        # The `_late_marks` are the existing declarations. If any is tidegauge's, the user's code is an extension of a
        # shipped model.
        if any(map(is_shipped, self._declared._late_marks)):
            paste_instruction = "Paste it at the end of your mechanism's install(model):"
            # An import of `late` there would hide the module's own `late` in all of install().
            sources = [source.replace("@late(", "@_late(", 1) for source in sources]
            sources = ["from tidegauge.model.language import late as _late", *sources, f"model.add({', '.join(names)})"]
        else:
            paste_instruction = (
                f"Paste it beside the other @late conditions, and add {listed(names)} to the reductions:"
            )
        declaration = textwrap.indent("\n\n".join(sources), "    ")
        return Suggestion(f"{cause} {verdict} {paste_instruction}", declaration, verified=stops_at is None)

    def _extend_declarations(self, declarations: tuple[Candidate, ...], action: str) -> _Trial | None:
        """Add a declaration for the action, and then for each action at which the proof stops.

        Return the first trial that completes the proof, or else the first that gets past this action, or else None.
        """
        if not self._is_undeclared_user_action(action, declarations):
            return None
        best_trial = None
        for candidate in guess_declarations(
            self._protocol, self._declared._late_marks, self._protocol.action_named[action]
        ):
            if self._trial_count == _MAX_TRIALS:
                break
            try:
                trial = self._try_proof((*declarations, candidate))
            except ModelError:  # the copied condition is not valid for this action
                continue
            if trial.stops_at is None:
                return trial
            # `earlier_action` is empty unless a swap has failed.
            late_action, _, earlier_action = trial.stops_at.partition(" after ")
            extended_trial = self._extend_declarations(trial.declarations, earlier_action)
            if extended_trial and extended_trial.stops_at is None:
                return extended_trial
            best_trial = best_trial or extended_trial
            # A failed swap of two other actions suggests that these declarations are right, and more are needed.
            stops_elsewhere = earlier_action and {late_action, earlier_action}.isdisjoint(
                declaration.action for declaration in trial.declarations
            )
            if not best_trial and stops_elsewhere:
                best_trial = trial
        return best_trial

    def _is_undeclared_user_action(self, action: str, declarations: Sequence[Candidate]) -> bool:
        # `_late_marks` are the existing `@late` functions, each with the actions that it is about.
        declared_actions = {name for existing in self._declared._late_marks for name in existing.actions}
        is_declared = action in declared_actions or any(declaration.action == action for declaration in declarations)
        return not is_declared and bool(custom_place(self._protocol, action))

    def _try_proof(self, declarations: tuple[Candidate, ...]) -> _Trial:
        """Try the proof with these further declarations. Raises `ModelError` if they cannot be translated to
        conditions.
        """
        from tidegauge.checker.core.prove.reductions.late_steps import LateSteps
        from tidegauge.checker.core.prove.reductions.obligations import NotProved

        # `_stage_late` translates `@late` functions to a condition for each step, which is the form of `declared.late`.
        assert self._declared._stage_late is not None
        # Assume what the failed proof did: the proved lemmas, and that unused slots of sequences hold the lowest value.
        invariant = ex.conjunction((self._prover.normal_form, *self._lemmas))
        try:
            late_conditions = {
                **self._declared.late,
                **self._declared._stage_late(declaration.declaration for declaration in declarations),
            }
            self._trial_count += 1
            LateSteps(self._prover, replace(self._declared, late=late_conditions), invariant).prove()
        except NotProved as failure:
            return _Trial(declarations, failure.about)
        return _Trial(declarations, stops_at=None)

    @cached_property
    def _prover(self) -> Prover:
        from tidegauge.checker.core.prove.reductions.obligations import Prover

        return Prover(self._protocol, self._group, self._budget)

    def _describe_action(self, action: str) -> str:
        """Return the action's name, with its line in the user's code if it has any."""
        location = custom_place(self._protocol, action)
        return f"{action} ({location})" if location else action

    def _describe_conflict(self, earlier_action: str, late_action: str) -> str:
        """Return a sentence on the variables that one action reads and the other writes, if they are few."""
        for reader, writer in ((earlier_action, late_action), (late_action, earlier_action)):
            names = self._conflicting_variables(reader, writer)
            if len(names) > 3:  # a long list would not help to find the conflict
                return ""
            if names:
                return f" {reader} reads {listed(names)}, which {writer} writes."
        return ""

    def _conflicting_variables(self, reader: str, writer: str) -> list[str]:
        """Return the names of the variables that the action `reader` reads and the action `writer` writes."""
        steps = self._protocol.steps
        exprs = (expr for step in steps if step.action == reader for expr in step.expressions())
        # A cell is one scalar of the state, and the `value` of a read is that cell's number.
        read_cells = {node.value for node in ex.walk(exprs) if node.op is ex.Op.READ}
        written_cells = {update.cell for step in steps if step.action == writer for update in step.updates}
        names = []
        for cell in sorted(read_cells & written_cells):
            fields = [part.name for part in self._protocol.cells[cell].path.parts if isinstance(part, Field)]
            names.append(".".join(fields[:2]))  # a variable and its field, such as `replicas.log`
        return list(dict.fromkeys(names))

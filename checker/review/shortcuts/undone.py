"""Checks an edited machine with its original's shortcuts undone, and with one more message in flight.

One version has all these changes, so that a right design needs one search, and so that they can combine. A run is then
replayed without each change, to see which it needs. It overturns the verdict, and finding none proves nothing.

A proof for all sizes has most shortcuts undone itself. So its properties are searched only for the other changes.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker.checks.checklist import CAVEATS_TITLE, Checklist
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import HarsherLemmasFound, HarsherLossFound
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, list_user_properties
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement, leave_open
from tidegauge.checker.core.result.meaning import scope_text
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.kafka.machine.originals.description import Undoing
from tidegauge.checker.methods.harsher import check_version, replay_at
from tidegauge.checker.methods.learning import learned_lemmas_as_python
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.checker.review.scopes import list_holding, list_proved, list_sizes, overturn_verdict
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import SHORTCUT
from tidegauge.checker.spec.lowered_bounds import is_reading
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR
from tidegauge.model.language.recovery import RECOVERABILITY

_SHORTCUTS: Final = (Requirement.SHORTCUTS,)
_EXTRA_MESSAGE: Final = Undoing(
    EXTRA_PER_PAIR,
    declaration="",
    explanation="This run has one more message in flight than per_pair allows. A real network has no such limit.",
)


def list_changes(spec: Spec, adds_message: bool) -> list[Undoing]:
    """Return what the harshest version changes, whether or not the spec has declared it."""
    edits = get_edits(spec)
    changes = edits.list_undoings(list_user_properties(spec))
    if adds_message and edits.fault_model().per_pair():
        changes.append(_EXTRA_MESSAGE)
    return changes


def make_version(spec: Spec, changes: Iterable[Undoing], property_names: Sequence[str]) -> Spec:
    bounds = {change.bound: 1 for change in changes if change.declaration not in spec._declared_shortcuts}
    return replace(spec._resized(bounds), invariants=tuple(property_names))


def look_for_harsher_loss(check: MachineCheck, plan: Plan) -> Iterator[HarsherLossFound]:
    """Make the first search of `check_without_shortcuts` early, since a run spares the searches of longer logs."""
    with suppress(*BOUNDS_ERRORS), prints_aside():
        spec = check.spec.window()
        version = make_version(spec, list_changes(spec, adds_message=True), check.invariant_names)
        if check_version(version, plan, check.options, check.clock).violation:
            yield HarsherLossFound()


def find_harsher_lemmas(check: MachineCheck, plan: Plan) -> Iterator[HarsherLemmasFound]:
    """Replace the lemmas that were guessed or learned for the design as written, since a fault has broken them."""
    with suppress(*BOUNDS_ERRORS):
        changes = (change for change in list_changes(check.spec, adds_message=False) if not change.assumption)
        version = replace(make_version(check.spec, changes, check.invariant_names), reachable=())
        harsher = replace(check.new_subcheck(version), needs_proof=True, is_announced=False).run_plan(plan)
        harsher.raise_if_stopped()
        if not (harsher.unproved_invariants or harsher.violated_invariants):
            notes = harsher.notes
            suggestion = learned_lemmas_as_python(harsher) if notes.learned and not notes.guesses else None
            check.base_check.update_notes(
                learned=notes.learned, guesses=notes.guesses, has_history=notes.has_history, suggestion=suggestion
            )
            yield HarsherLemmasFound()


def check_without_shortcuts(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Check the invariants and `Recoverability`, as far as they hold, at each size until a run overturns one."""
    if get_edits(conclusion.spec).is_policy:  # the question is about a model with the same shortcuts
        return
    names = list_holding(conclusion)
    with Checklist(conclusion.clock.observer, CAVEATS_TITLE).show_side_work("Searching without the shortcuts"):
        for number, spec in enumerate(list_sizes(conclusion)):
            changes = None
            with suppress(*BOUNDS_ERRORS), prints_aside():
                changes = list_changes(spec, adds_message=number == 0) if spec else None
            if spec is None or changes is None:
                problem = "No search without the original's shortcuts reaches all cases of this edit."
                yield leave_open(_SHORTCUTS, SHORTCUT, problem, get_edits(conclusion.spec).locate_largest_number())
                continue
            for change in changes:
                if (name := change.declaration) in spec._declared_shortcuts:
                    yield Finding(FindingKind.OPEN, change.explanation, name, requirements=_SHORTCUTS)
                elif change.assumption:
                    yield Finding(FindingKind.ASSUMED_SHORTCUT, change.assumption)
            yield from _check_changes(conclusion, spec, changes, _list_unproved(conclusion, changes), plan)
            if list_holding(conclusion) != names:
                return


def _list_unproved(conclusion: Conclusion, changes: Iterable[Undoing]) -> list[str]:
    """Return the properties that hold, but have no proof that covers these changes."""
    names = list_holding(conclusion)
    undone_changes = (change for change in changes if change.declaration not in conclusion.spec._declared_shortcuts)
    if any(change.assumption or change is _EXTRA_MESSAGE for change in undone_changes):
        return names
    return [name for name in names if name not in list_proved(conclusion)]


def get_lemma_notes(notes: Account) -> Account:
    """Return what a harsher version may know of the design's proof, which is what that proof had to add."""
    return Account(learned=notes.learned, guesses=notes.guesses, has_history=notes.has_history)


def _check_changes(
    conclusion: Conclusion, spec: Spec, changes: list[Undoing], names: list[str], plan: Plan
) -> Iterator[Finding | Difference]:
    """Check one version. If that stays open, still look for a loss with one more message alone."""
    if not (changes and names and {*names} <= {*list_holding(conclusion)}):
        return
    version = make_version(spec, changes, names)
    changes = [change for change in changes if change.bound in version.all_bounds()]
    notes = None
    if not any(change.assumption for change in changes):
        notes = get_lemma_notes(conclusion.build_outcome()._account)
    result = check_version(version, plan, conclusion.options, conclusion.clock, notes)
    scope = scope_text(version.used_bounds().items())
    if result.violation:
        result = replay_at(result, ({change.bound: 0} for change in reversed(changes)))
        needed = [change for change in changes if dict(result.trace.bounds).get(change.bound)]
        if any(map(is_reading, spec.all_bounds())):
            yield report_lowered_run(conclusion.spec, result.trace, conclusion.clock.observer)
            if not needed:  # a proof may overrule this run, which has ended the search
                yield leave_open(_SHORTCUTS, SHORTCUT, "The design fails with lowered numbers even with its shortcuts.")
        else:
            overturn_verdict(conclusion, result)
            for change in needed:
                yield Finding(FindingKind.SIZES if change is _EXTRA_MESSAGE else FindingKind.UNDONE, change.explanation)
    elif result.gap:
        text = f"The design was not checked {scope}. {result.gap}"
        if changes == [_EXTRA_MESSAGE] and RECOVERABILITY not in names:
            yield Finding(FindingKind.LARGER_BOUNDS, text, requirements=(Requirement.NETWORK,))
        else:
            yield Finding(FindingKind.OPEN, text, requirements=_SHORTCUTS)
            milder_changes = [change for change in changes if change is _EXTRA_MESSAGE]
            invariant_names = [name for name in names if name != RECOVERABILITY]
            yield from _check_changes(conclusion, spec, milder_changes, invariant_names, plan)
    else:
        method = "The lemmas rule out a loss" if result.is_proved else "Only a search has looked for a loss"
        text = f"{method} {scope}."
        if names == [RECOVERABILITY]:
            text = f"Only a search has looked for a stuck state {scope}."
        elif RECOVERABILITY in names:
            text += " Only a search has looked for a stuck state there."
        yield Finding(FindingKind.CHECKED, text, Requirement.SHORTCUTS)


def limits_messages(conclusion: Conclusion) -> bool:
    """Some kind of message has `per_pair`, a limit on how many can be in flight from one actor to another."""
    edits = find_edits(conclusion.spec)
    return bool(edits and edits.fault_model().per_pair())


WITHOUT_SHORTCUTS: Final = Row("without shortcuts", check_without_shortcuts, plan=HARSHER_VERSION)

"""The conditions that the rows of several requirements share. `requirements.py` reads them too, so they are trusted."""

from __future__ import annotations

from typing import Final

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.choose_plan import leaves_bounds_open
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.spec_variants import list_edited_actions, may_rely_on_shortcuts
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.kafka.copies import find_edits

#: The reasons to stop after which neither recovery nor a stuck state is looked for.
_ABORT_REASONS: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.FAULT)


def was_aborted(conclusion: Conclusion) -> bool:
    """The time limit, Ctrl-C or a model error has ended a plan."""
    return any(reason.stopped in _ABORT_REASONS for reason in conclusion.build_outcome().reasons)


def tests_vacuity(conclusion: Conclusion) -> bool:
    """The command asks what a verdict may hide, as `check` and `gate` do."""
    return conclusion.command.tests_vacuity


def is_machine(conclusion: Conclusion) -> bool:
    """The spec is about an edited copy of a shipped model. Only such a spec has `_edits`."""
    return conclusion.spec._is_machine


def is_violated(conclusion: Conclusion) -> bool:
    return conclusion.build_outcome().verdict is Verdict.VIOLATED


def has_good_verdict(conclusion: Conclusion) -> bool:
    """There is a `holds` to warn about: all properties hold, or some do and the spec expects another to fail."""
    outcome = conclusion.build_outcome()
    some_hold = any(prop.verdict is Verdict.HOLDS for prop in outcome.invariants)
    return some_hold and (outcome.verdict is Verdict.HOLDS or not conclusion.spec._expects_all_to_hold)


def recovery_holds(conclusion: Conclusion) -> bool:
    return conclusion.recovery_verdict is not None and conclusion.recovery_verdict.verdict is Verdict.HOLDS


def recovery_holds_within_bounds(conclusion: Conclusion) -> bool:
    verdict = conclusion.recovery_verdict
    return verdict is not None and verdict.verdict is Verdict.HOLDS and not is_for_all_sizes(verdict._bounds)


def has_open_bounds(conclusion: Conclusion) -> bool:
    """The checker has chosen a machine's bounds, and so may search larger ones.

    For example, a leader that wrongly stops writing at three records does not look stuck if its log is then full.
    """
    return is_machine(conclusion) and leaves_bounds_open(conclusion.spec, conclusion.options, conclusion.command)


def needs_harsher_versions(conclusion: Conclusion) -> bool:
    """A machine with an edit or a further property would pass. No method or expectation spares it."""
    spec = conclusion.spec
    edits = find_edits(spec)
    if not edits or not has_good_verdict(conclusion):
        return False
    return may_rely_on_shortcuts(spec, list_edited_actions(spec, conclusion.build_outcome()._account))

"""Says which properties hold and at which bounds, and chooses the further sizes at which to review them."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.machine import MAX_SEARCHED_SIZE
from tidegauge.checker.checks.spec_variants import bounds_table_of
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.kafka.lowered import lower_for_requirements
from tidegauge.checker.methods.bounded_outcome import summarise_check
from tidegauge.checker.methods.harsher import MANY_CRASHES, VersionResult
from tidegauge.checker.options import AUTO, QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES, SIZES
from tidegauge.checker.spec.symbolic import fixed_fault_counts, symbolic_form
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.language.recovery import RECOVERABILITY, recovery_of


def raise_bounds_above_constants(spec: Spec, names: Collection[str]) -> Spec:
    """Raise these bounds above the constants in the actions, so that a guard such as `offset > 4` can take effect.

    If no bounds can reach a constant, the result may be the copy with lowered numbers.
    """
    if not names:
        return spec
    from tidegauge.checker.core.prove.all_sizes.audit import LARGEST_CONSTANT

    try:
        # Read the actions with the named bounds and the sizes as unknowns, so that these are not taken for constants.
        form, _ = symbolic_form(spec, {*spec.all_bounds()} - {*names, *SIZES})
        actions = form.actions()
    # Code that cannot be read with unknown bounds gets no verdict beyond the spec's bounds either.
    except (ModelError, UsageError):
        return spec
    largest_constant = max((action.largest[0] for action in actions), default=0)  # `largest` is a number and its line
    if largest_constant > LARGEST_CONSTANT and (lowered_spec := lower_for_requirements(spec)):
        return raise_bounds_above_constants(lowered_spec, names)
    minimum_bound = min(largest_constant, LARGEST_CONSTANT) + 2  # `offset > 4` first holds in a log of 6
    return spec._resized({name: max(spec.all_bounds()[name], minimum_bound) for name in names})


def list_holding(conclusion: Conclusion) -> list[str]:
    return [
        verdict.name
        for verdict in conclusion.build_outcome().invariants
        if verdict.verdict is Verdict.HOLDS and (verdict.name == RECOVERABILITY or not verdict.is_about_runs)
    ]


def list_proved(conclusion: Conclusion) -> list[str]:
    return [verdict.name for verdict in conclusion.build_outcome().invariants if is_for_all_sizes(verdict._bounds)]


def list_sizes(conclusion: Conclusion) -> Iterator[Spec | None]:
    """Yield the spec at its base bounds, and then at those that the edit needs, or None if no search reaches them."""
    spec = conclusion.spec.window()
    yield spec
    if conclusion.tried_all_sizes:
        check = conclusion.machine_check
        if check.lowered and lower_for_requirements(spec):
            check = check.lowered
        for size in check.list_search_sizes():
            yield check.spec_at(check.bounds_table.at_least(size)) if size <= MAX_SEARCHED_SIZE else None


def overturn_verdict(conclusion: Conclusion, result: VersionResult) -> None:
    check = result.violation
    assert check is not None
    if check.violated_invariants:
        outcome = summarise_check(check, QUICK, {})
        verdicts = tuple(verdict for verdict in outcome.invariants if not verdict.is_about_runs)
        conclusion.overturn_invariants(replace(outcome, invariants=verdicts))
    else:
        conclusion.record_recovery(check.verdict(recovery_of(check.protocol)))


def list_verdict_bounds(outcome: Outcome, spec: Spec) -> list[tuple[tuple[str, int | str], ...]]:
    """Return the distinct bounds at which invariants hold, such as `(("replicas", 3), ("epochs", "unbounded"))`."""
    # A verdict without bounds of its own covers those of the spec that the report shows.
    shown_spec = outcome._spec or spec
    shown_bounds = Scope.of_any(shown_spec.unbounded, shown_spec).bounds
    scopes = [
        result._bounds or shown_bounds
        for result in outcome.invariants
        if result.verdict is Verdict.HOLDS and not result.is_about_runs  # leave out temporal properties
    ]
    return list(dict.fromkeys(scopes or [shown_bounds]))


def spec_above_edited_constants(spec: Spec) -> Spec | None:
    """Return a machine's spec with longer logs and more crashes, or None if the user has chosen its bounds."""
    edits = find_edits(spec)
    # Only the method "all-sizes" lets the checker choose other bounds.
    if not edits or spec.method != ALL_SIZES:
        return None
    bounds = bounds_table_of(spec).for_stuck_states(edits.largest_number())
    if edits.may_count():
        bounds = {**bounds, "crashes": MANY_CRASHES}
    # The crashes and losses that the user has stated stay as they are.
    raised_bounds = {name: size for name, size in bounds.items() if name not in fixed_fault_counts(spec)}
    return replace(spec._resized(raised_bounds), method=AUTO) if raised_bounds else None

"""Proves the invariants for all sizes, and lets a search look for a bug whenever a step of that proof fails.

Suppose that a user's `truncate` has a bug under `if offset > 5`. With logs of three records, induction proves the
invariants. `prove_for_all_sizes` repeats that induction with the log length and similar bounds as unknowns. It fails at
`truncate`, yields a `SizeStepFailed`, and pauses to run the searches that its caller has supplied.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from tidegauge.checker.checks.diagnostics import (
    ShortcutNeeded,
    SizesRefused,
    SizeStepFailed,
    UntranslatableLemma,
)
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import MethodResult, Plan
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES
from tidegauge.checker.core.result.evidence.verdict import InductiveProof
from tidegauge.checker.kafka.machine.originals.description import MAIN_INVARIANTS
from tidegauge.checker.review.shortcuts import erasure_checks
from tidegauge.model.errors import ModelError

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt


def prove_for_all_sizes(
    check: MachineCheck, solver_budget: int | None, search_plan: Plan = ()
) -> Iterator[MethodResult]:
    """Yield a proof for all sizes, or the counterexamples that `search_plan` finds whenever a step of the proof fails.

    After such a failure the proof could still succeed with fewer lemmas, but a bug is likelier and cheaper to find.
    `solver_budget` limits the work on each step.
    """
    from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
    from tidegauge.checker.decide.sizes.proof_setup import start_proof
    from tidegauge.checker.review.comparison.all_sizes import AssumptionCheck

    small_spec = check.spec_at(check.bounds_table.SMALL)
    try:
        with solver_tuning():
            solver = SolverContext(budget=solver_budget)
            attempt = start_proof(
                small_spec,
                check.symbolic_bounds,
                check.options,
                check.clock,
                solver,
                certify_lemmas=False,  # only the invariants get a verdict
                auxiliaries=check.auxiliaries,
            )
            check.note_unedited(attempt.unedited_actions)
            if (breach := attempt.find_breaking_fault()) and _awaits_harsher_lemmas(check, attempt):
                yield ShortcutNeeded(*breach)
                return
            # This generator runs the proof, and pauses at each step that fails. A step is written "action(arguments)".
            for step in attempt.failed_steps():
                action = step.partition("(")[0]
                has_auxiliaries = check.auxiliaries != NO_AUXILIARIES
                failure = attempt.failure
                yield SizeStepFailed(action, failure.name, failure.is_over_budget, suggests_bug=not has_auxiliaries)
                if has_auxiliaries:  # the proof needs all of them, so a retry is useless
                    return
                yield from check.run_nested_plan(search_plan)
                if check.is_refuted or failure.is_over_budget:
                    return
    except ModelError as error:
        yield SizesRefused(str(error))
        return
    if breach := attempt.find_breaking_fault():
        yield ShortcutNeeded(*breach)
    elif attempt.untranslatable_lemmas and not check.suspect_action:
        lemma_name = attempt.untranslatable_lemmas[0]
        yield UntranslatableLemma(lemma_name, attempt.failures[lemma_name])
    if not attempt.certificate:
        return
    proof = InductiveProof.for_all_sizes(attempt.certificate, small_spec)
    # A machine's invariants may hold because the edit disables an action at larger sizes, or because a shortcut now
    # hides runs. Test both for the report.
    comparison = AssumptionCheck(check, attempt.encodings, attempt.unedited_actions)
    yield from comparison.list_findings()
    comparison.note_excluded(attempt.induction, proof.scope)
    erasure_checks.prove_for_all_sizes(check, attempt.induction, proof.scope)
    yield proof


def _awaits_harsher_lemmas(check: MachineCheck, attempt: AllSizesAttempt) -> bool:
    """Whether a fault has cost both main invariants their guesses, so that the plan will guess and prove again."""
    certificate, _ = attempt.small_bounds_proof
    is_first_attempt = check.latest(ShortcutNeeded) is None
    return is_first_attempt and bool(check.auxiliaries.guesses) and {*MAIN_INVARIANTS}.isdisjoint(certificate.names)

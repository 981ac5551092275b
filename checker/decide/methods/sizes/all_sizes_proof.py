"""Proves the invariants for all sizes and, if that fails, chooses the finite bounds at which to look for a bug.

Suppose that a user's `truncate` has a bug under `if offset > 5`. With logs of three records, induction proves the
invariants. `prove_for_all_sizes` repeats that induction with the log length and similar bounds as unknowns. It fails at
`truncate`, yields a `SizeStepFailed`, and pauses to run the searches that its caller has supplied.

Those searches get their bounds from `specs_with_cti`, which goes through a fixed series of growing bounds. A bug needs
a CTI. `has_cti` finds a CTI far sooner than a search finds a run, so logs too short for `offset > 5` are not searched.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES
from tidegauge.checker.core.result.evidence.verdict import InductiveProof
from tidegauge.checker.decide.checks.diagnostics import (
    ShortcutNeeded,
    SizesRefused,
    SizeStepFailed,
    UntranslatableLemma,
)
from tidegauge.checker.decide.checks.machine import MachineCheck
from tidegauge.checker.decide.checks.rows import MethodResult, Plan
from tidegauge.checker.decide.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.decide.methods.action_coverage import actions_with_user_code
from tidegauge.checker.decide.methods.findings import shortcuts
from tidegauge.checker.kafka.machine.originals.description import MAIN_INVARIANTS
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import protocol_for_induction
from tidegauge.model.errors import ModelError
from tidegauge.model.language.evaluate import evaluate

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
    from tidegauge.checker.decide.methods.sizes.assumptions import AssumptionCheck
    from tidegauge.checker.decide.methods.sizes.proof_setup import start_proof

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
    shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
    yield proof


def _awaits_harsher_lemmas(check: MachineCheck, attempt: AllSizesAttempt) -> bool:
    """Whether a fault has cost both main invariants their guesses, so that the plan will guess and prove again."""
    certificate, _ = attempt.small_bounds_proof
    is_first_attempt = check.latest(ShortcutNeeded) is None
    return is_first_attempt and bool(check.auxiliaries.guesses) and {*MAIN_INVARIANTS}.isdisjoint(certificate.names)


def specs_with_cti(check: MachineCheck, set_replicas: Callable[[Spec], Spec] = lambda spec: spec) -> Iterator[Spec]:
    """Yield the spec at each of the growing bounds at which induction fails.

    Go on after the first, since a CTI may be reachable only at larger bounds. `set_replicas` chooses the number of
    replicas for the test of induction. The yielded specs keep their own number.
    """
    # Bounds that differ only in a number that the spec fixes, such as its crashes, are tried once.
    unique_bounds = {
        tuple(bounds[name] for name in check.symbolic_bounds): bounds for bounds in check.bounds_table.growing_bounds()
    }
    specs = [check.search_spec_at(bounds) for bounds in unique_bounds.values()]
    suspect_actions = []
    if check.suspect_action:
        suspect_actions.append(check.suspect_action)
    # Induction may have failed for all sizes, or before that at small bounds. This may also run ahead of both proofs.
    has_failed_proof = check.suspect_action or check.base_check.unproved_invariants
    # With no sign of a bug so far, test the largest bounds first, and skip the others if those have no CTI.
    if not has_failed_proof and has_cti(check.clock, set_replicas(specs[-1]), suspect_actions) is False:
        return
    bounds_with_cti: list[dict[str, int]] = []
    for spec in specs:
        bounds = spec.all_bounds()
        # A CTI nearly always survives larger bounds, and a wrong guess costs only a search.
        is_larger = any(all(bounds[name] >= smaller[name] for name in bounds) for smaller in bounds_with_cti)
        if has_cti(check.clock, set_replicas(spec), suspect_actions, is_larger):
            bounds_with_cti.append(bounds)
            yield spec


def has_cti(clock: Clock, spec: Spec, suspect_actions: Collection[str], is_assumed: bool = False) -> bool | None:
    """Return whether induction fails at the spec's bounds, or None if they are too large to tell.

    Test only the suspect actions. If the protocol has none of them, test the actions with the user's code, or else all.
    If a CTI `is_assumed`, test only that the bounds are not too large.
    """
    from tidegauge.checker.core.prove.first_failure import find_cti

    with suppress(*BOUNDS_ERRORS), clock.phase("trying larger bounds"), prints_aside():
        protocol = protocol_for_induction(spec, suspect_actions or None)  # only these actions; None means all
        if is_assumed:
            return True
        # Build all actions if no suspect is among them, as when the proof failed at the initial state.
        if suspect_actions and protocol.action_named.keys().isdisjoint(suspect_actions):
            protocol = protocol_for_induction(spec)
        present_suspects = protocol.action_named.keys() & suspect_actions
        tested_actions = present_suspects or actions_with_user_code(protocol) or protocol.action_named
        steps = [step for step in protocol.steps if step.action in tested_actions]
        hypothesis = (*protocol.lemmas, *protocol.selecting(spec.invariants).invariants)
        holds_initially = all(evaluate(claim.expr, state) for claim in hypothesis for state in protocol.initial)
        return not holds_initially or find_cti(protocol, hypothesis, steps) is not None
    return None

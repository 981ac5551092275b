"""Prepares a proof that a spec's invariants hold for all sizes, such as for logs of any length.

Take a spec with `log_size = 2`, and `symbolic_bounds = {"log_size"}`. `start_proof` takes four steps:

1. It stages the user's Python twice: to a protocol with logs of up to 2 records, and to a `System` of
   formulas in which that size is an unknown.
2. It audits the `System`, since a mistranslation could prove the wrong thing. A SAT solver checks that both
   translations agree at size 2 and, for a user's code, at the least sizes and above the constants in that code.
3. It adds whatever helps the prover: further lemmas, and hints from the proof of a similar model. For an edited
   machine, it also adds the faults that undo the original's shortcuts, such as a lost response, and audits those.
4. It selects the lemmas that are worth trying for all sizes, by induction at size 2.

The caller then runs the proof itself on the returned `AllSizesAttempt`.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.spec_variants import add_auxiliaries, list_proved_undoings, may_rely_on_shortcuts
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.proof import ProofGuidance
from tidegauge.checker.core.prove.all_sizes.recorded import read_records
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES, Auxiliaries
from tidegauge.checker.decide.sizes.unedited_actions import find_unedited_actions
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.kafka.machine.proofs.history import with_history
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import induction_protocol_at, symbolic_form
from tidegauge.model.language.protocol import Protocol, Step

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


def start_proof(
    spec: Spec,
    symbolic_bounds: Collection[str],
    options: Options,
    clock: Clock,
    solver: SolverContext,
    certify_lemmas: bool = True,
    auxiliaries: Auxiliaries = NO_AUXILIARIES,
    undone: Collection[str] | None = None,
) -> AllSizesAttempt:
    """Stage the spec, audit it and prove it at its own bounds. Return the attempt, ready for the symbolic proof.

    With `certify_lemmas`, the spec's lemmas are audited too, so that the result may list them as proved. The proof
    also covers the faults that undo the shortcuts in `undone`, which by default are all that the design needs.
    """
    bounds = spec.all_bounds()
    fixed_bounds = {*bounds} - {*symbolic_bounds}
    edits = find_edits(spec)
    if edits and edits.reads_history():  # the user's own lemmas need the history variables
        auxiliaries = auxiliaries._replace(has_history=True)
    load_advice = partial(_load_hints, edits, auxiliaries.has_history) if edits else None

    def stage_attempt(source: Spec, has_lemmas: bool) -> AllSizesAttempt:
        """Stage a spec in both ways, and make an attempt that has not begun."""
        form, unknown_bounds = symbolic_form(source, fixed_bounds)
        protocol = source.full_protocol()
        if not has_lemmas:
            protocol = replace(protocol, lemma_sources=())
        encodings = EncodingPair(System(form, options.kept()), protocol, bounds)
        return AllSizesAttempt(
            encodings, (*unknown_bounds,), spec.invariants, options, clock, solver, load_advice=load_advice
        )

    # With auxiliaries, this first attempt serves only the audit, and so needs no lemmas.
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        attempt = stage_attempt(spec, has_lemmas=auxiliaries == NO_AUXILIARIES)
        system = attempt.encodings.system
        audit = _plan_audit(spec, system, symbolic_bounds)
    with clock.phase("comparing stagings"):
        attempt.check_encodings(audit, has_user_code=bool(spec.code), with_lemmas=certify_lemmas)
    if undone is None:
        undone = _choose_undoings(spec, attempt, audit.unedited_actions)
    harsher = _add_audited_faults(spec, attempt, audit, undone, clock) if undone else None

    if auxiliaries != NO_AUXILIARIES:
        with clock.phase("staging"), sized_for_proofs(), prints_aside():
            audited_attempt = attempt
            attempt = stage_attempt(add_auxiliaries(spec, auxiliaries), has_lemmas=True)
            if harsher:
                harsher = with_history(harsher) if auxiliaries.has_history else harsher
                attempt.undo_shortcuts(undone, audit.unedited_actions, harsher)
            # This raises if the auxiliaries change a guard, an existing variable or an invariant. Otherwise every run
            # of the audited system is still possible, so the proof covers that system, and needs no second audit.
            attempt.inherit_encoding_check(audited_attempt)
    attempt.prove_at_small_bounds()
    may_be_proved = attempt.small_bounds_proof[0].in_domains  # otherwise the report explains the model error
    if may_be_proved and spec.code and not (edits and edits.is_unedited):
        with clock.phase("comparing stagings"):
            audit.compare_at_least_sizes(symbolic_form(spec, fixed_bounds)[1], attempt.list_user_goals())
    return attempt


def _plan_audit(spec: Spec, system: System, symbolic_bounds: Collection[str]) -> LargerBoundsAudit:
    bounds = spec.all_bounds()
    fixed_bounds = {*bounds} - {*symbolic_bounds}
    return LargerBoundsAudit(
        system,
        build_protocol=partial(induction_protocol_at, spec),
        sizes={name: bounds[name] for name in symbolic_bounds},
        unedited_actions=find_unedited_actions(spec, system, fixed_bounds),  # the project's tests audit these
        # No audit can afford `offset > 4000`. Only a machine's report warns of that, so elsewhere it is an error.
        skips_large_constants=bool(find_edits(spec)),
    )


def _choose_undoings(spec: Spec, attempt: AllSizesAttempt, unedited_actions: Collection[str]) -> list[str]:
    from tidegauge.checker.review.shortcuts.larger_sizes import find_needed_undoings

    system = attempt.encodings.system
    edited_actions = {action.name for action in system.actions} - {*unedited_actions}
    if not may_rely_on_shortcuts(spec, edited_actions):
        return []
    invariants = map(system.formula_of, attempt.list_user_goals())
    needed = [*find_needed_undoings(get_edits(spec).pair, system, invariants, edited_actions)]
    return list_proved_undoings(spec, edited_actions, needed)


def _add_audited_faults(
    spec: Spec, attempt: AllSizesAttempt, audit: LargerBoundsAudit, undone: Collection[str], clock: Clock
) -> Protocol:
    """Give the attempt the faults that undo these shortcuts, and return its bounded protocol with them."""
    with sized_for_proofs(), prints_aside():
        with clock.phase("staging"):
            harsher = get_edits(spec).add_faults(attempt.protocol, undone)
            attempt.undo_shortcuts(undone, audit.unedited_actions, harsher)
        with clock.phase("comparing stagings"):
            attempt.encodings.require_covered(harsher.steps[len(attempt.protocol.steps) :])
            audit.compare_faults(partial(_stage_faults, spec, undone))
    return harsher


def _stage_faults(
    spec: Spec, undone: Collection[str], bounds: Mapping[str, int], actions: Collection[str]
) -> tuple[Protocol, dict[str, int], Sequence[Step]]:
    resized_spec = spec._resized(bounds)
    protocol, faults = get_edits(resized_spec).stage_faults_of(actions, undone)
    return protocol, resized_spec.all_bounds(), faults


def _load_hints(
    edits: MachineEdits, has_history: bool, system: System, unedited_actions: Collection[str]
) -> ProofGuidance:
    """Tell the prover to try the original's proof first, and to expect a failure at an edited action.

    A file lists the values at which that proof applied each "for all". A proof for any number of replicas, or with
    history variables, has a file of its own.
    """
    file = edits.instantiations_file(any_cluster=system.is_parameterized, has_history=has_history)
    _initialisation, *actions = system.actions
    edited_actions = {action.name for action in actions}.difference(unedited_actions)
    return ProofGuidance(records=read_records(file), suspect_actions=edited_actions, has_history=has_history)

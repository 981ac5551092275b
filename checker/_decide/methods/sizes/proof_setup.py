"""Prepares an inductive proof for all sizes, in which bounds such as the length of a log are symbolic.

The user's Python is translated to formulas (staged) twice: at small fixed bounds, and with symbolic bounds. Two things
happen before the proof itself. An audit checks by SAT that both translations agree at fixed bounds. Then induction at
the small bounds selects the lemmas that are worth trying for all sizes.

`all_sizes_proof.py`, `clusters.py` and `certify --all-sizes` call `start_proof`, and then run the attempt that it
returns. A machine is a user's edited copy of a shipped state machine, its original.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import partial

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.attempt import AllSizesAttempt
from tidegauge.checker._core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker._core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker._core.prove.all_sizes.proof import ProofGuidance
from tidegauge.checker._core.prove.all_sizes.recorded import read_records
from tidegauge.checker._core.prove.all_sizes.solver import SolverContext
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._decide.groups.spec_variants import add_auxiliaries
from tidegauge.checker._decide.methods.sizes.unedited_actions import find_unedited_actions
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.guesses import NO_AUXILIARIES, Aids
from tidegauge.checker.spec._internal.symbolic import induction_protocol_at, symbolic_form
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs


def start_proof(
    spec: Spec,
    symbolic_bounds: Collection[str],
    options: Options,
    clock: Clock,
    solver: SolverContext,
    certify_lemmas: bool = True,
    auxiliaries: Aids = NO_AUXILIARIES,
) -> AllSizesAttempt:
    """Stage the spec, audit it and prove it at its own bounds. Return the attempt, ready for the symbolic proof.

    `auxiliaries` are guessed lemmas and history variables that the proof may use. The final certificate is about the
    spec without them. It covers only the invariants, unless `certify_lemmas` is set.
    """
    bounds = spec.all_bounds()
    fixed_bounds = {*bounds} - {*symbolic_bounds}
    edits = spec._edits
    if edits and edits.reads_history():
        auxiliaries = auxiliaries._replace(has_history=True)

    def stage_attempt(source: Spec, has_lemmas: bool) -> AllSizesAttempt:
        """Stage a spec in both ways, and make an attempt that has not begun."""
        form, unknown_bounds = symbolic_form(source, fixed_bounds)
        protocol = source.full_protocol()
        if not has_lemmas:
            protocol = replace(protocol, lemma_sources=())
        encodings = EncodingPair(System(form, options.kept()), protocol, bounds)
        return AllSizesAttempt(encodings, (*unknown_bounds,), spec.invariants, options, clock, solver)

    # `sized_for_proofs` allows larger states than a search could store, and `prints_aside` sends the user's prints to
    # standard error. With auxiliaries, this first attempt serves only the audit, and so needs no lemmas.
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        attempt = stage_attempt(spec, has_lemmas=auxiliaries == NO_AUXILIARIES)
        system = attempt.encodings.system
        audit = LargerBoundsAudit(
            system, partial(induction_protocol_at, spec), {name: bounds[name] for name in symbolic_bounds}
        )
        # A machine's audit may stop short of a very large constant, since its verdict then says so.
        audit.skips_large_constants = bool(edits)
        # The actions that the edit leaves unchanged need no audit.
        audit.unedited_actions = attempt.unedited_actions = find_unedited_actions(spec, system, fixed_bounds)
    with clock.phase("comparing stagings"):
        attempt.check_encodings(audit, bool(spec.code), certify_lemmas)
    if auxiliaries != NO_AUXILIARIES:  # the audit was of the plain spec, but the proof needs the auxiliaries
        with clock.phase("staging"), sized_for_proofs(), prints_aside():
            plain_attempt = attempt
            attempt = stage_attempt(add_auxiliaries(spec, auxiliaries), has_lemmas=True)
            attempt.inherit_encoding_check(plain_attempt)
    # Give the prover hints: try the original's proof first, and expect a failure at an edited action.
    if edits:
        # Action 0 only makes the initial states.
        edited_actions = {action.name for action in system.actions[1:]} - audit.unedited_actions
        stored_instantiations = read_records(
            edits.instantiations_file(system.is_parameterized, auxiliaries.has_history)
        )
        attempt.advice = ProofGuidance(stored_instantiations, edited_actions, auxiliaries.has_history)
    attempt.prove_at_small_bounds()
    return attempt

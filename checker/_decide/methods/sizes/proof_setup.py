"""Prepares a proof that a spec's invariants hold for all sizes, such as for logs of any length.

Take a spec with `log_size = 2`, and `symbolic_bounds = {"log_size"}`. The user's Python is translated to formulas
(staged) twice: to a `protocol` with logs of up to 2 records, and to a `System` in which that size is an unknown. The
proof will be about the second, so a mistake in that translation could prove the wrong thing. `start_proof` therefore
audits it: a SAT solver checks that both translations agree at size 2 and, for a user's code, at larger sizes. Then
induction at size 2 selects the helper invariants (lemmas) that are worth trying for all sizes.

The result is an `AllSizesAttempt`, which holds both translations and the remaining lemmas. The callers
(`all_sizes_proof.py`, `clusters.py` and `certify --all-sizes`) run the proof itself on it.

If the model is a user's copy of a shipped state machine, `spec._edits` says how it differs from that original. Work on
the original is then reused: the project's tests have audited its actions, and a file lists the values at which its
proof applied each "for all" (its instantiations). Some lemmas also need history variables, which only proofs have, and
which remember things such as the logs of past leaders.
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
        # For an edited copy, the audit need not reach sizes above a very large constant: the verdict then says so.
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

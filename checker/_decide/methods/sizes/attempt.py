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
from tidegauge.checker._core.prove.all_sizes.attempt import Attempt
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.proof import Advice
from tidegauge.checker._core.prove.all_sizes.recorded import read_records
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._decide.groups.other_bounds import with_aids
from tidegauge.checker._decide.methods.sizes.reach import unreached
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import NO_AIDS, Aids
from tidegauge.checker.spec._internal.symbolic import staged_at, symbolic_form
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs


def attempt_at(
    spec: Spec,
    symbolic_bounds: Collection[str],
    options: Options,
    clock: Clock,
    solver: Context,
    with_lemmas: bool = True,
    aids: Aids = NO_AIDS,
) -> Attempt:
    """Stage the spec, audit it and prove it at its own bounds. Return the attempt, ready for the symbolic proof.

    `auxiliaries` are guessed lemmas and history variables that the proof may use. The final certificate is about the
    spec without them. It covers only the invariants, unless `certify_lemmas` is set.
    """
    bounds = spec.all_bounds()
    fixed_bounds = {*bounds} - {*symbolic_bounds}
    edits = traits_of(spec.protocol_source).edits()
    if edits and edits.reads_history():
        aids = aids._replace(has_history=True)

    def stage_attempt(source: Spec, has_lemmas: bool) -> Attempt:
        """Stage a spec in both ways, and make an attempt that has not begun."""
        form, unknown_bounds = symbolic_form(source, fixed_bounds)
        protocol = source.full_protocol()
        if not has_lemmas:
            protocol = replace(protocol, lemma_sources=())
        encodings = Finite(System(form, options.kept()), protocol, bounds)
        return Attempt(encodings, (*unknown_bounds,), spec.invariants, options, clock, solver)

    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        attempt = stage_attempt(spec, has_lemmas=aids == NO_AIDS)
        system = attempt.finite.system
        audit = Audit(system, partial(staged_at, spec), {name: bounds[name] for name in symbolic_bounds})
        # A machine's audit may stop short of a very large constant, since its verdict then says so.
        audit.stops = bool(edits)
        # The actions that the edit leaves unchanged need no audit.
        audit.unreached = attempt.unreached = unreached(spec, system, fixed_bounds)
    with clock.phase("comparing stagings"):
        attempt.audit(audit, bool(spec.code), with_lemmas)
    if aids != NO_AIDS:  # the audit was of the plain spec, but the proof needs the auxiliaries
        with clock.phase("staging"), sized_for_proofs(), prints_aside():
            plain_attempt = attempt
            attempt = stage_attempt(with_aids(spec, aids), has_lemmas=True)
            attempt.take_audit(plain_attempt)
    # Give the prover hints: try the original's proof first, and expect a failure at an edited action.
    if edits:
        # Action 0 only makes the initial states.
        edited_actions = {action.name for action in system.actions[1:]} - audit.unreached
        stored_instantiations = read_records(edits.records(system.has_crowd, aids.has_history))
        attempt.advice = Advice(stored_instantiations, edited_actions, aids.has_history)
    attempt.at_small_bounds()
    return attempt

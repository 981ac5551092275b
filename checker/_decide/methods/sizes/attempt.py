"""The start of a proof for all sizes.

Such a proof reads the symbolic staging, in which the lifted bounds are unknown. It begins with two steps at small
bounds: the audit, and an induction by SAT that selects the lemmas. *Aids* are guessed lemmas and a history of epochs.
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
    lifted: Collection[str],
    options: Options,
    clock: Clock,
    context: Context,
    with_lemmas: bool = True,
    aids: Aids = NO_AIDS,
) -> Attempt:
    """Begin a proof for any values of the `lifted` bounds: stage the spec, audit it, and prove it at its own bounds.

    Its certificate is about the spec without the `aids`. It is only for the invariants unless `with_lemmas`.
    """
    bounds = spec.all_bounds()
    fixed = {*bounds} - {*lifted}
    edits = traits_of(spec.protocol_source).edits()
    if edits and edits.reads_history():
        aids = aids._replace(has_history=True)

    def staged(source: Spec, has_lemmas: bool) -> Attempt:
        """Stage a spec in both ways, and make an attempt that has not begun."""
        form, unknown = symbolic_form(source, fixed)
        protocol = source.full_protocol()
        if not has_lemmas:
            protocol = replace(protocol, lemma_sources=())
        finite = Finite(System(form, options.kept()), protocol, bounds)
        return Attempt(finite, (*unknown,), spec.invariants, options, clock, context)

    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        attempt = staged(spec, has_lemmas=aids == NO_AIDS)
        system = attempt.finite.system
        audit = Audit(system, partial(staged_at, spec), {name: bounds[name] for name in lifted})
        audit.stops = bool(edits)  # a machine's verdict says where the audit stopped
        # The actions that the edit leaves unchanged need no audit.
        audit.unreached = attempt.unreached = unreached(spec, system, fixed)
    with clock.phase("comparing stagings"):
        attempt.audit(audit, bool(spec.code), with_lemmas)
    if aids != NO_AIDS:  # the audit was of the plain spec, and the proof is of that with its aids
        with clock.phase("staging"), sized_for_proofs(), prints_aside():
            plain = attempt
            attempt = staged(with_aids(spec, aids), has_lemmas=True)
            attempt.take_audit(plain)
    if edits:  # the original's proof is tried first, and a failure is likeliest at an edited action
        suspects = {each.name for each in system.actions[1:]} - audit.unreached  # the first makes the initial states
        records = read_records(edits.records(system.has_crowd, aids.has_history))
        attempt.advice = Advice(records, suspects, aids.has_history)
    attempt.at_small_bounds()
    return attempt

"""The start of a proof for all sizes."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.attempt import Attempt
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.proof import Advice
from tidegauge.checker._core.prove.all_sizes.recorded import read_records
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._decide.methods.sizes.reach import unreached
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import staged_at, symbolic_form
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs


def attempt_at(
    spec: Spec, lifted: Collection[str], options: Options, clock: Clock, context: Context, with_lemmas: bool = True
) -> Attempt:
    """Audited, and proved at the spec's own bounds. Its certificate is only for the invariants unless `with_lemmas`."""
    bounds, edits = spec.all_bounds(), traits_of(spec.protocol_source).edits()
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        form, unknown = symbolic_form(spec, fixed := {*bounds} - {*lifted})
        system = System(form, options.kept())
        attempt = Attempt(
            Finite(system, spec.full_protocol(), bounds), (*unknown,), spec.invariants, options, clock, context
        )
        above = Audit(system, partial(staged_at, spec), {name: bounds[name] for name in lifted})
        above.stops = bool(edits)  # a machine's verdict says where the audit stopped
        above.unreached = attempt.unreached = unreached(spec, system, fixed)
    if edits:
        suspects = {each.name for each in system.actions[1:]} - above.unreached
        attempt.advice = Advice(read_records(edits.records(system.has_crowd)), suspects)
    with clock.phase("comparing stagings"):
        attempt.audit(above, bool(spec.code), with_lemmas)
    attempt.at_small_bounds()
    return attempt

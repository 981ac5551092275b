"""The start of a proof for all sizes."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.attempt import Attempt
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._decide.sizes.all_sizes_check import SMALL
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import staged_above, symbolic_form
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs


def attempt_at(spec: Spec, lifted: Collection[str], options: Options, clock: Clock, context: Context) -> Attempt:
    """Audited, and proved at the spec's own bounds."""
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        form, unknown = symbolic_form(spec, {*spec.all_bounds()} - {*lifted})
        finite = Finite(System(form, options.kept()), spec.full_protocol(), spec.all_bounds())
        attempt = Attempt(finite, tuple(unknown), spec.invariants, options, clock, context)
    with clock.phase("comparing stagings"):
        above = Audit(finite.system, partial(staged_above, spec, lifted), min(SMALL[name] for name in lifted))
        above.stops = bool(traits_of(spec.protocol_source).edits())  # a machine's verdict says so
        attempt.audit(above, has_code=bool(spec.code))
    attempt.at_small_bounds()
    return attempt

"""Runs a check for which the user has left the model's size to the checker (`method = "all-sizes"`).

A search needs bounds, such as three epochs, but the user wants an answer for any size. Invariants can be proved for all
sizes. Temporal (liveness) properties need a graph of every state, and so small bounds. A spec with one of each thus
takes two checks, which are merged into one `Outcome`: say, "the invariant holds for all sizes, and the temporal
property at these bounds". Despite its name, `invariants` in a spec or an outcome lists both kinds.

`driver.py` calls `check_at_chosen_bounds`, which hands over according to what the user has brought:

    _check_policy                 the built-in Kafka model, to be decided for all sizes
    _check_at_given_bounds        the same, but flags or a query ask for one size
    _check_machine                an edited copy of a one-file Kafka model (a "machine")
    _check_machine_and_liveness   such a copy with temporal properties

A check object collects results. Its `run_plan` runs a list of searches and proofs, such as `POLICY`. After that,
`is_refuted` says that a bug was found, and `limit` holds any timeout or other interruption. A machine's base bounds are
those in its spec. The method `QUICK` stays at fixed bounds, and may end at the first counterexample.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome, unfinished
from tidegauge.checker._decide.background import background_worker, warm_cache
from tidegauge.checker._decide.choose_plan import Sizes, resolve_method
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import CHECK_ENDING_LIMITS, BoundedCheck
from tidegauge.checker._decide.groups.group import RecoveryGroup
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.outcome.bounded import build_bounded_outcome, interrupted_outcome
from tidegauge.checker._decide.outcome.sizes import (
    build_all_sizes_outcome,
    build_liveness_outcome,
    build_machine_outcome,
)
from tidegauge.checker._decide.plans.bounded import WITNESSES_AFTER_EARLY_END
from tidegauge.checker._decide.plans.machine import MACHINE
from tidegauge.checker._decide.plans.policy import FEWER_REPLICAS, LIVENESS, LONGER_LOGS, POLICY
from tidegauge.checker._decide.stated_bounds import STAGE_TITLES, check_at_stated_bounds, show_checklist
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.keys import DURABLE, RELIABLE
from tidegauge.model.errors import ModelFault


def check_at_chosen_bounds(
    sizes: Sizes, spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None
) -> Outcome:
    """Check a spec in the way that `choose_sizes` has selected.

    `recovery` is the later check that the cluster can recover from faults. A plan may use it to look for a bug early.
    """
    # `spec.invariants` names all selected properties, and `progress` names the temporal properties.
    invariant_names = [name for name in spec.invariants if name not in spec.vocabulary().progress]
    if sizes is Sizes.MACHINE and len(invariant_names) < len(spec.invariants):
        return _check_machine_and_liveness(spec, invariant_names, options, clock, command, recovery)
    if sizes is Sizes.MACHINE:
        return _check_machine(spec, options, clock, command, recovery)
    # An announced check tells the waiting user each verdict as soon as it is known.
    check = AllSizesCheck(spec, invariant_names, options, clock, command, recovery=recovery, is_announced=True)
    # The spec has only temporal properties.
    if sizes is Sizes.LIVENESS:
        return build_liveness_outcome(check.run_plan([LIVENESS]))
    if sizes is Sizes.ALL:
        return _check_policy(check)
    # The remaining cases end at the spec's own bounds, unless a search at other bounds finds a bug or meets a limit.
    if sizes is Sizes.LONGER_LOGS:
        # The user's bounds, such as `--replicas 2`, leave the length of logs open, so try longer logs first.
        check.run_plan(LONGER_LOGS)
        if check.is_refuted or check.limit:
            return build_all_sizes_outcome(check)
    return _check_at_given_bounds(check, tries_fewer_replicas=sizes is Sizes.FEWER_REPLICAS)


def _check_policy(check: AllSizesCheck) -> Outcome:
    """Decide a spec of the full Kafka model for all sizes. A second process fills the cache meanwhile."""
    options = check.options
    titles = ["Searching short runs", "Proof at small bounds", "Proof for all sizes, or searching long runs"]
    if check.liveness_check.property_names:
        titles.insert(1, f"{listed(check.liveness_check.property_names)} at small bounds")
    check.stages = show_checklist(check.clock, check.recovery, *titles)
    busy_workers = 2 if check.recovery else 1  # this process, and the one that proves recovery
    has_spare_worker = options.cache and options.workers > busy_workers
    with background_worker(
        warm_cache, replace(check.spec, invariants=tuple(check.invariant_names)), options, has_spare_worker
    ):
        return build_all_sizes_outcome(check.run_plan(POLICY))


def _check_machine(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None
) -> Outcome:
    """Decide a machine's invariants at its base bounds, and then at larger bounds."""
    try:
        base_check = BoundedCheck.from_spec(
            spec, resolve_method(replace(spec, method=QUICK), options, command), clock, command
        )
        base_check.stages = show_checklist(clock, recovery, *STAGE_TITLES, "Larger sizes")
        check = MachineCheck(
            spec, spec.invariants, options, clock, command, base_check=base_check, recovery=recovery, is_announced=True
        )
        check.run_plan(MACHINE)
        if not check.is_refuted:
            # The plan may have ended before finding the witnesses, the conditions that some run must reach.
            base_check.run_plan(WITNESSES_AFTER_EARLY_END, to_the_end=True)
        return build_machine_outcome(check)
    except LimitReached as limit:
        return interrupted_outcome(spec.invariants, limit, clock)
    except ModelFault as model_error:
        raise spec.rephrase(model_error) from model_error


def _check_machine_and_liveness(
    spec: Spec,
    invariant_names: Sequence[str],
    options: Options,
    clock: Clock,
    command: Command,
    recovery: RecoveryGroup | None,
) -> Outcome:
    """Decide all of a machine's properties at its base bounds, and then the invariants at larger bounds.

    Earlier releases checked a machine with temporal properties only at its base bounds. So a project that such a
    release has created must still pass when larger sizes stay undecided.
    """
    base_outcome = check_at_stated_bounds(replace(spec, method=QUICK), options, clock, command, recovery)
    # Larger sizes are worth trying only if every invariant holds at the base bounds.
    if any(prop.verdict is not Verdict.HOLDS for prop in base_outcome.invariants if prop.name in invariant_names):
        return base_outcome
    # A temporal property is violated, and this command needs only one counterexample.
    if base_outcome.verdict is Verdict.VIOLATED and command.may_stop_early:
        return base_outcome
    # keys that only newer spec files have
    is_older_project = spec.document.data.keys().isdisjoint((DURABLE, RELIABLE))
    try:
        larger_outcome = _check_machine(
            replace(spec, invariants=tuple(invariant_names)), options, clock, command, recovery
        )
    except ModelFault as model_error:
        if not is_older_project:
            raise
        return base_outcome._with_findings(
            Caveat(CaveatKind.SIZES, f"Larger sizes are not decided: {model_error.what}")
        )
    # An older project keeps the verdict of its base bounds, with a warning, if larger sizes are undecided or an
    # invariant holds there without being put to the test (`unexercised`).
    is_weaker = larger_outcome.verdict is Verdict.INCONCLUSIVE or any(
        prop.unexercised for prop in larger_outcome.invariants
    )
    # Whether the project passes must not depend on a time or memory limit.
    is_cut_short = any(reason.stopped in CHECK_ENDING_LIMITS for reason in larger_outcome.reasons)
    if is_older_project and is_weaker and not is_cut_short and larger_outcome.verdict is not Verdict.VIOLATED:
        return base_outcome._with_findings(
            *larger_outcome._noted, Caveat(CaveatKind.SIZES, "Larger sizes are not decided.")
        )
    # Otherwise join the invariants of the larger sizes with the temporal properties of the base bounds.
    base_bounds = tuple(spec.used_bounds().items())
    temporal_verdicts = (
        replace(prop, _bounds=base_bounds) for prop in base_outcome.invariants if prop.name not in invariant_names
    )
    invariants = (*larger_outcome.invariants, *temporal_verdicts)
    if larger_outcome.verdict is Verdict.VIOLATED:
        return replace(larger_outcome, invariants=invariants)
    # Keep both checks' reasons for being inconclusive. The warnings (`_noted`) come from the larger sizes. The report's
    # notes (`_account`) come from the base bounds, except for which simplifications of the model were shown to be safe.
    reasons = (*base_outcome.reservations, *larger_outcome.reasons)
    notes = replace(base_outcome._account, safe_shortcuts=larger_outcome._account.safe_shortcuts)
    return replace(
        base_outcome, invariants=invariants, reservations=reasons, _noted=larger_outcome._noted, _account=notes
    )


def _check_at_given_bounds(check: AllSizesCheck, tries_fewer_replicas: bool) -> Outcome:
    """Decide the invariants at the spec's bounds, and the temporal properties at small bounds.

    With `tries_fewer_replicas`, first look for a counterexample with fewer replicas, which is much cheaper.
    """
    spec = replace(check.spec, invariants=tuple(check.invariant_names), method=QUICK)
    smaller_check = replace(check, spec=spec)
    if tries_fewer_replicas:
        smaller_check.run_plan(FEWER_REPLICAS)
    # A bug with fewer replicas is reported from the search that found it. Otherwise run the real check, if limits
    # allow.
    if smaller_check.last_subcheck and smaller_check.is_refuted:
        outcome = build_bounded_outcome(smaller_check.last_subcheck, QUICK)
    elif smaller_check.limit:
        outcome = unfinished(spec.invariants, reason_of(smaller_check.limit))
    else:
        outcome = check_at_stated_bounds(spec, check.options, check.clock, check.command, check.recovery)
    if not check.liveness_check.property_names:
        return outcome
    # Add the temporal properties. After Ctrl-C, or with no time, memory or disk left, they stay undecided.
    stop_reason = outcome.explored.stopped
    if stop_reason and stop_reason in CHECK_ENDING_LIMITS:
        liveness = unfinished(check.liveness_check.property_names, stop_reason)
    else:
        liveness = build_liveness_outcome(check.run_plan([LIVENESS]))
    reasons = (*outcome.reservations, *(reason for reason in liveness.reasons if reason not in outcome.reasons))
    # The report shows the bounds of the first counterexample.
    shown_outcome = (
        liveness if liveness.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED else outcome
    )
    return replace(
        outcome, invariants=(*outcome.invariants, *liveness.invariants), reservations=reasons, _spec=shown_outcome._spec
    )

"""Checks a spec at exactly the bounds that it states, such as three replicas and two epochs.

`driver.py` and `chosen_bounds.py` call `check_at_stated_bounds`, and get an `Outcome` with a verdict for each property.
If the spec expects every invariant to be violated and spells out the steps, replaying those is enough. Otherwise
`run_bounded_plan` works through the plan `BOUNDED`.

`recovery` is the separate check of `Recoverability`. It has its turn later, but the plan may use it to look for a stuck
state early.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.bounded import BoundedCheck, names_of
from tidegauge.checker.checks.checklist import RECOVERY_TITLE, Checklist
from tidegauge.checker.checks.choose_plan import choose_bounded_method, needing_search, resolve_method
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker.decide.plans.bounded import BOUNDED, LISTED_RUNS, WITNESSES_AFTER_EARLY_END
from tidegauge.checker.methods.bounded_outcome import build_replayed_outcome, interrupted_outcome
from tidegauge.checker.migrations.checkpoints import as_begun
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.recovery import Recovery

if TYPE_CHECKING:
    from tidegauge.checker.checks.group import RecoveryGroup
    from tidegauge.checker.spec import Spec

#: The titles in the checklist that a waiting user sees.
STAGE_TITLES = (
    "Searching short runs",
    "Proof within bounds, or searching long runs",
    "Search for whatever is still open",
)


def check_at_stated_bounds(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryGroup | None = None
) -> Outcome:
    """Decide a spec at its stated bounds. A model error, such as a value out of range, is put in the spec's terms."""
    resumed_spec = as_begun(spec, options.resume)
    if resumed_spec is not spec:  # a resumed search keeps the rules with which it began
        return replace(check_at_stated_bounds(resumed_spec, options, clock, command, recovery), _spec=resumed_spec)
    try:
        check = BoundedCheck.from_spec(spec, resolve_method(spec, options, command), clock, command)
        # A replay will not do if the user has named a method, or a flag that needs a search, such as `--coverage`.
        if _lists_all_counterexamples(spec, check.protocol) and not (options.method or needing_search(options)):
            # Report this as the method `quick`, which likewise accepts counterexamples that are not the shortest.
            return build_replayed_outcome(check.run_plan(LISTED_RUNS), QUICK)
        outcome = run_bounded_plan(check, recovery)
    except LimitReached as limit:
        return interrupted_outcome(spec.invariants, limit, clock)
    except ModelFault as model_error:
        raise spec.rephrase(model_error) from model_error
    return outcome if outcome.fault is None else replace(outcome, fault=spec.rephrase(outcome.fault))


def show_checklist(clock: Clock, recovery: RecoveryGroup | None, *titles: str) -> Checklist:
    """Show the user these stages, followed by a stage for `Recoverability` if that is selected."""
    if recovery:
        titles += (RECOVERY_TITLE,)
    return Checklist(clock.observer, *titles)


def _lists_all_counterexamples(spec: Spec, protocol: Protocol) -> bool:
    """Whether the spec lists a counterexample for everything that is asked of it, and does not ask for a search."""
    if not spec.invariants:
        return False
    # `_run` has the steps that an expectation lists, and `progress` has the temporal properties.
    are_listed = all(name in spec.expect and spec.expect[name]._run for name in spec.invariants)
    needs_search = spec.queries or protocol.progress or spec.document.data.get("method") == SEARCH
    return are_listed and not needs_search


def run_bounded_plan(check: BoundedCheck, recovery: RecoveryGroup | None = None) -> Outcome:
    """Run `BOUNDED` under the method that fits. Raises `UsageError` for options that do not go together."""
    method = choose_bounded_method(check)
    options = _adapt_options_to_liveness(check.protocol, check.options)
    check = replace(
        check,
        options=replace(options, method=method),
        recovery=recovery,
        stops_at_model_error=True,
        announces_during_search=True,
    )
    # Print each verdict as soon as it is known, except in a complete search, which has no verdict before its end.
    if method != SEARCH:
        titles = [*STAGE_TITLES]
        if not check.protocol.invariants:  # there is nothing to prove, as under `--reach`
            titles[1] = ""
        check = replace(check, is_announced=True, stages=show_checklist(check.clock, recovery, *titles))
    check.run_plan(BOUNDED)
    # A stuck state ends the check early, but callers still read its witnesses.
    # `to_the_end` lets this plan look for them although the check has ended.
    check.run_plan(WITNESSES_AFTER_EARLY_END, to_the_end=True)
    # Save the verdicts, in case the rest of the command is interrupted.
    current_results().record(map(check.verdict, check.properties))
    return build_bounded_outcome(check, method, always_announces=True)


def _adapt_options_to_liveness(protocol: Protocol, options: Options) -> Options:
    """Return the options with one worker if there are temporal properties. Raises `UsageError` for options that clash.

    The check of liveness finds the edges of the graph by looking states up in one table, in memory."""
    if not protocol.progress:
        return options
    # Only `check_protocol` gets here with `Recoverability`, since the driver takes that property out of a spec. To
    # decide it, the model must be built again with further epochs for elections, which is impossible without a spec.
    for temporal_property in protocol.progress:
        if isinstance(temporal_property, Recovery):
            raise UsageError(
                f"{temporal_property.name} needs spare epochs, which a staged protocol lacks", instead="Check a spec"
            )
    for option in ("scratch", "checkpoint", "resume", "cluster"):
        if getattr(options, option) is not None:
            message = f"liveness checking ({listed(names_of(protocol.progress))}) needs all states in memory"
            raise UsageError(message, instead=f"Leave out --{option}, or check invariants alone with --invariant")
    if protocol.wants_fairness and options.symmetry == "audit":
        message = "liveness is checked without symmetry, so there is nothing to audit"
        raise UsageError(message, instead="Leave out --symmetry, or check invariants alone with --invariant")
    return replace(options, workers=1)

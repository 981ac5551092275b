"""The three phases of a check, which `check.decided` runs in order.

Suppose that a spec selects `Durability` and `Recoverability`. The first phase decides `Durability`, as it would any
invariant or temporal property. The second decides `Recoverability`, which has methods of its own. The third looks for
warnings to print with the verdicts, such as an undeclared assumption. They overlap: workers may begin the later
phases meanwhile, and the first phase may already find a stuck state.

The `Conclusion` carries the request in and the results out.
"""

from __future__ import annotations

from contextlib import ExitStack
from dataclasses import replace

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.announcer import Announcer
from tidegauge.checker.checks.choose_plan import needing_search, tries_all_sizes
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.recovery_check import RecoveryCheck, fix_recovery_bounds
from tidegauge.checker.decide.plans.recovery_phase import RECOVERY_PHASE
from tidegauge.checker.decide.stated_bounds import check_at_stated_bounds
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.review.network.lost_messages import make_lossy_check
from tidegauge.checker.review.plan import FINDINGS
from tidegauge.checker.review.requirements import REQUIREMENTS
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.model.errors import UsageError
from tidegauge.model.language.recovery import RECOVERABILITY, Recovery


def prepare_conclusion(request: Conclusion) -> Conclusion:
    """Return a conclusion with the settings that depend on the model. This may stage the spec."""
    if _is_machine_gate_expecting_pass(request):
        request = replace(request, command=replace(request.command, may_stop_early=True))
    spec = request.spec
    # The type tells the built-in property from a user's invariant of the same name.
    if RECOVERABILITY not in spec.invariants or not isinstance(spec.vocabulary().predicates[RECOVERABILITY], Recovery):
        return request
    if spec.unbounded:
        message = f"{RECOVERABILITY} is decided within bounds, not for unbounded {listed(spec.unbounded)}"
        raise UsageError(message, instead="Give a number, or check invariants alone with --invariant")
    return replace(request, recovery=_build_recovery_check(request))


def allow_workers(conclusion: Conclusion, workers: ExitStack) -> None:
    """Let later parts of the check start ahead on any spare cores. The processes end when `workers` is closed."""
    if not (conclusion.recovery or conclusion.spec.document.data.get("method") == ALL_SIZES):
        return  # such a check has no later part, and is spared these imports
    from tidegauge.checker.base.parts import Parts
    from tidegauge.checker.decide.ahead import LaterParts, count_spare_workers

    if worker_count := count_spare_workers(conclusion.spec, conclusion.options):
        later_parts = LaterParts(conclusion, workers.enter_context(Parts(worker_count)))
        current_results().later_parts = later_parts
        if not conclusion.spec._is_machine:  # a machine's plans say when
            later_parts.start_recovery()


def decide_properties(conclusion: Conclusion) -> None:
    """Run the first two phases. The conclusion comes from `prepare_conclusion`, and receives the results."""
    if conclusion.recovery:
        _decide_main_properties(conclusion, *_exclude_recovery(conclusion))
        conclusion.run_plan(RECOVERY_PHASE)
    else:
        _decide_main_properties(conclusion, conclusion.spec, conclusion.options)


def find_caveats(conclusion: Conclusion) -> None:
    """Run the third phase."""
    conclusion.run_plan([*FINDINGS, *REQUIREMENTS])


def _is_machine_gate_expecting_pass(conclusion: Conclusion) -> bool:
    """Whether the gate checks a machine whose properties should all hold.

    A gate normally decides every property, to compare each with the spec's expectation. This gate only asks whether the
    edit is safe, which one counterexample answers, unless the run is to record the length of each trace.
    """
    is_gate = conclusion.command.judges_idle  # only the gate sets this flag, to verify the list of idle actions
    expects_pass = conclusion.spec._expects_all_to_hold and not conclusion.options._needs_lengths
    return is_gate and expects_pass and conclusion.spec._is_machine


def _build_recovery_check(request: Conclusion) -> RecoveryCheck:
    recovery = RecoveryCheck(request.spec, request.options, request.clock, request.command, is_announced=True)
    if lossy_check := make_lossy_check(recovery):
        return replace(recovery, lossy_check=replace(lossy_check, is_started_ahead=True))
    return replace(recovery, is_started_ahead=True)


def _exclude_recovery(conclusion: Conclusion) -> tuple[Spec, Options]:
    """Return the spec and options for the first phase, which checks everything but `Recoverability`."""
    spec = conclusion.spec
    other_names = tuple(name for name in spec.invariants if name != RECOVERABILITY)
    remaining_spec = replace(
        spec, invariants=other_names, expect={name: spec.expect[name] for name in other_names if name in spec.expect}
    )
    # Keep the user's method if the first phase has real work: another property, a condition from the command line
    # (`queries`), an expected number of states (`counts`), or a flag such as `--coverage`.
    if other_names or spec.queries or spec.counts or needing_search(conclusion.options):
        return remaining_spec, conclusion.options
    # It only remains to show that each action can run, and that the spec's `reachable` conditions occur. That needs no
    # complete search, so let the checker pick the method, at the bounds of the recovery check.
    spec_at_recovery_bounds = fix_recovery_bounds(remaining_spec)
    return spec_at_recovery_bounds, replace(conclusion.options, method=AUTO)


def _decide_main_properties(conclusion: Conclusion, spec: Spec, options: Options) -> None:
    """Run the first phase: choose the bounds, check the spec there, and record the results in the conclusion."""
    clock = conclusion.clock
    command = conclusion.command
    is_for_all_sizes = tries_all_sizes(spec, options, command)
    # Show each verdict to the waiting user as soon as it is known. `--reach` alone has none, and so no early warnings.
    has_verdicts = bool(conclusion.spec.invariants)
    if command.announces and has_verdicts and not spec.unbounded:  # what holds in the window may not hold beyond it
        current_results().announcer = Announcer(clock.observer, conclusion.spec.invariants, is_for_all_sizes)
    if is_for_all_sizes:
        from tidegauge.checker.decide.chosen_bounds import check_at_chosen_bounds

        outcome = check_at_chosen_bounds(spec, options, clock, command, conclusion.recovery)
    elif spec.unbounded:
        from tidegauge.checker.decide.unbounded import check_unbounded

        outcome = check_unbounded(spec, options, clock, command)
    else:
        # `quick` accepts a proof or a counterexample of any length.
        bounded_spec = replace(spec, method=QUICK) if spec.method == ALL_SIZES else spec
        outcome = check_at_stated_bounds(bounded_spec, options, clock, command, conclusion.recovery)

    conclusion.finish_main_phase(outcome, is_for_all_sizes)
    # A search catches Ctrl-C itself. Note it in the record that all phases share, so that the later phases stop too.
    current_results().is_interrupted |= outcome.was_interrupted

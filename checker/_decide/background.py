"""Starts the work that a check needs last in a second process, to save time. No result depends on that process.

There are two such jobs. `driver.py` starts `prove_recovery`, which proves `Recoverability` (that the partition can
always recover once faults stop) and hands its result to the main process. `chosen_bounds.py` starts `warm_cache`, whose
results the main process later finds in the cache. A `Team` is a pool of worker processes, here of at most one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, redirect_stderr, suppress
from dataclasses import replace
from io import StringIO
from math import inf

from tidegauge.checker._base.cgroup import has_room_for_workers
from tidegauge.checker._base.limits import want_time
from tidegauge.checker._base.observer import Stoppable
from tidegauge.checker._base.processes import Team, processes_for
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.prove.answers import RecoveryNotProved
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import CHECK
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.recovery_check import RecoveryCheck
from tidegauge.checker._decide.methods.findings.stuck_states import find_stuck_state
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.plans.recovery_plans import BRIEF_RECOVERY, RECOVERY, STUCK_STATE_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model._internal.seen import warn
from tidegauge.model.errors import TidegaugeError


@contextmanager
def background_worker(
    job: Callable[[Spec, Options], object], spec: Spec, options: Options, is_useful: bool
) -> Iterator[Team]:
    """Start the job in a second process, which is killed when the `with` block ends.

    No process starts if the caller says that it is not useful, if the spec expects a violation, or if the process would
    have to share a core or scarce memory. The team is then not `busy`.
    """
    team = Team(job, inf)  # with no time limit
    is_wanted = is_useful and spec._expects_all_to_hold and not options.memory_limit
    try:
        if is_wanted and processes_for(options.workers) > 1 and has_room_for_workers():
            # The 0 identifies the team's only task. The job may start no workers of its own.
            team.begin(0, (spec, replace(options, workers=1)))
        yield team
    finally:
        team.kill()


def warm_cache(spec: Spec, options: Options) -> None:
    """Run the first part of the proof for all sizes and the search for a stuck state, to leave their results cached.

    Errors are ignored here, and left to the main process.
    """
    from tidegauge.checker._core.prove.all_sizes.solver import SolverContext
    from tidegauge.checker._decide.methods.sizes.proof_setup import start_proof

    clock = options.clock(Stoppable())
    check = AllSizesCheck(spec, spec.invariants, options, clock, CHECK)
    with suppress(Exception), redirect_stderr(StringIO()):
        # Starting the proof audits the encoding and proves the lemmas at small bounds. The returned attempt is not run.
        start_proof(
            check.spec_at(check.bounds_table.SMALL),
            check.symbolic_bounds,
            options,
            clock,
            SolverContext(),
            certify_lemmas=False,
        )
        find_stuck_state(spec, options, clock, STUCK_STATE_SEARCH)


def prove_recovery(spec: Spec, options: Options) -> InvariantOutcome | RecoveryNotProved | None:
    """Return a proof of `Recoverability`, the reason why there is none, or None to leave the work to the main process.

    A trace, an error or a warning is dropped, since the main process finds it again. For an edited machine, the proper
    budget depends on the verdict on the invariants, which is not known yet. So the smaller budget is used here, and a
    failure is dropped too.
    """
    plan = RECOVERY
    # Only a user's edited copy of a shipped state machine has `_edits`.
    if spec._edits:
        plan = BRIEF_RECOVERY
    with suppress(TidegaugeError), redirect_stderr(StringIO()):
        try:
            check = RecoveryCheck(spec, options, options.clock(Stoppable()))
            outcome = check.run_plan(plan).verdict_or_raise()
        except RecoveryNotProved as failure:
            if plan is BRIEF_RECOVERY:
                return None
            return failure
        return outcome if outcome.verdict is Verdict.HOLDS else None
    return None


def collect_worker_proof(check: RecoveryCheck, team: Team) -> InvariantOutcome | None:
    """Return the worker's proof of recovery. Before waiting, build the protocols that the check will need
    afterwards.
    """
    with check.clock.phase("proving recovery"):
        warn(check.extended_protocol._cautions)  # the worker has dropped these warnings
        # `out_of_reach` finds comparisons such as `offset > 5` that the bounds are too small to trigger.
        if check.command.tests_vacuity:
            out_of_reach(check.base_check.spec or check.spec)  # the later vacuity check reuses this work
        return wait_for_proof(team)


def wait_for_proof(team: Team) -> InvariantOutcome | None:
    """Wait for the result of `prove_recovery`, and raise it if it is a `RecoveryNotProved`."""
    answer: InvariantOutcome | RecoveryNotProved | None = None
    while team.busy:
        # This raises once the time limit has passed.
        want_time()
        # The team has one task, so at most one round of this loop gets a value.
        answer = next((finished_job.value for _, finished_job in team.finished()), None) or answer
    if isinstance(answer, RecoveryNotProved):
        raise answer
    return answer

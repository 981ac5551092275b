"""Starts the work that a check needs last in a second process, to save time. No result depends on that process.

Suppose that a spec selects `Durability` and `Recoverability` (once faults stop, the partition can always recover).
While the main process searches for a violation of `Durability`, `background_worker` can run two jobs on spare cores.

`warm_cache` prepares the proof of `Durability` for all sizes. It returns nothing: the main process later makes the same
calls, and finds their results in the disk cache.

`prove_and_search` proves `Recoverability`, which the main process fetches with `collect_worker_proof`. It may then
search other clusters. A search that finds nothing is cached, so the main process skips it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager, redirect_stderr, suppress
from dataclasses import replace
from io import StringIO
from math import inf
from typing import Final

from tidegauge.checker._base.cache import IN_USE
from tidegauge.checker._base.cgroup import has_room_for_workers
from tidegauge.checker._base.limits import want_time
from tidegauge.checker._base.notes import Note, send_note
from tidegauge.checker._base.observer import Clock, Stoppable
from tidegauge.checker._base.processes import Team, processes_for
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.prove.answers import RecoveryNotProved
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import CHECK
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.recovery_check import RecoveryCheck
from tidegauge.checker._decide.groups.spec_variants import states_cluster
from tidegauge.checker._decide.methods.findings.stuck_states import find_stuck_state
from tidegauge.checker._decide.methods.findings.undone import list_changes, make_version
from tidegauge.checker._decide.methods.harsher import check_version
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.plans.harsher import HARSHER_VERSION
from tidegauge.checker._decide.plans.machine import OTHER_CLUSTERS_BACKWARDS
from tidegauge.checker._decide.plans.recovery_plans import BRIEF_RECOVERY, RECOVERY, STUCK_STATE_SEARCH
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model._internal.seen import warn
from tidegauge.model._internal.switches import switched
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language._internal.recovery import RECOVERABILITY

_RECOVERY_NOTE: Final = "recovery"


@contextmanager
def background_worker(
    job: Callable[[Spec, Options], object], spec: Spec, options: Options, is_useful: bool
) -> Iterator[Team]:
    """Start the job in a second process, which is killed when the `with` block ends.

    No process starts if the caller says that it is not useful, if the spec expects a violation, or if the process would
    have to share a core or scarce memory. The yielded pool of processes (`Team`) is then not `busy`.
    """
    team = Team(job, deadline=inf)
    is_wanted = is_useful and spec._expects_all_to_hold and not options.memory_limit
    has_core = options._has_spare_process or processes_for(options.workers) > 1
    try:
        if is_wanted and has_core and has_room_for_workers():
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
        # `start_proof` does the preparatory work at small bounds, and the proof that it returns is not run. For the
        # cache to be of use, the spec, bounds and `certify_lemmas` should be those that `prove_for_all_sizes` passes.
        start_proof(
            check.spec_at(check.bounds_table.SMALL),
            check.symbolic_bounds,
            options,
            clock,
            SolverContext(),
            certify_lemmas=False,  # helper invariants are still proved, but the result need not list them
        )
        find_stuck_state(spec, options, clock, STUCK_STATE_SEARCH)


def prove_and_search(main_spec: Spec, recovery_spec: Spec, options: Options) -> None:
    """Send the result of `prove_recovery`, and then search other clusters if no proof can cover them."""
    recovery = RecoveryCheck(recovery_spec, options, options.clock(Stoppable()))
    send_note(_RECOVERY_NOTE, (prove_recovery(recovery), recovery.candidate))
    if (
        recovery.auxiliaries.has_history
        and options.cache
        and main_spec.method == SIZELESS
        and not states_cluster(main_spec)
    ):
        clock = recovery.clock
        with suppress(TidegaugeError), redirect_stderr(StringIO()), switched(IN_USE, options.kept()):
            base_check = BoundedCheck.from_spec(main_spec, replace(options, method=QUICK), clock, CHECK)
            check = MachineCheck(main_spec, main_spec.invariants, options, clock, CHECK, base_check=base_check)
            check.run_plan([OTHER_CLUSTERS_BACKWARDS])


def _search_with_extra_message(spec: Spec, options: Options, clock: Clock) -> None:
    """Fill the cache for that search. A violation or an error is met again at the search's own turn."""
    if options.cache and spec._edits and spec._edits.fault_model().per_pair():
        with suppress(TidegaugeError):
            version = make_version(spec, list_changes(spec, adds_message=True), [*spec.invariants, RECOVERABILITY])
            check_version(version, HARSHER_VERSION, options, clock)


def prove_recovery(check: RecoveryCheck) -> InvariantOutcome | RecoveryNotProved | None:
    """Return a proof of `Recoverability`, the reason why there is none, or None to leave the work to the main process.

    A trace, an error or a warning is dropped, since the main process finds it again.

    For a machine (a user's edited copy of a shipped model), a long attempt is wasted if the invariants stay unproved,
    since the check cannot pass then. That is not known yet, so try briefly, and let the main process retry a failure.
    """
    is_machine = bool(check.spec._edits)
    plan = BRIEF_RECOVERY if is_machine else RECOVERY
    with suppress(TidegaugeError), redirect_stderr(StringIO()):
        try:
            outcome = check.run_plan(plan).verdict_or_raise()
        except RecoveryNotProved as failure:
            return None if is_machine else failure
        return outcome if outcome.verdict is Verdict.HOLDS else None
    return None


def collect_worker_proof(check: RecoveryCheck, team: Team, main_spec: Spec) -> InvariantOutcome | None:
    """Return the worker's proof of recovery. Before waiting, do the work that this process needs in any case."""
    with check.clock.phase("proving recovery"):
        _repeat_dropped_warnings(check)
        if check.command.tests_vacuity:
            _precompute_thresholds(check)
            if not any(worker.connection.poll() for worker in team.busy):
                _search_with_extra_message(main_spec, check.options, check.clock)
        return wait_for_proof(team, check)


def _repeat_dropped_warnings(check: RecoveryCheck) -> None:
    """Build the same model as the worker, and show the warnings about the user's code that the worker has silenced."""
    protocol = check.extended_protocol  # built on first use, with spare epochs for the elections of a recovery
    warn(protocol._cautions)


def _precompute_thresholds(check: RecoveryCheck) -> None:
    """Look for comparisons such as `offset > 5` that the bounds of the proof are too small to trigger.

    The answer is discarded. `record_unreached_thresholds` asks again after the proof, and reuses this work.
    """
    spec_at_proof_bounds = check.base_check.spec or check.spec  # the first is always set, though its type allows None
    out_of_reach(spec_at_proof_bounds)


def wait_for_proof(team: Team, check: RecoveryCheck) -> InvariantOutcome | None:
    """Wait for the result of `prove_recovery`, and raise it if it is a `RecoveryNotProved`."""
    while team.busy:
        # This raises once the time limit has passed.
        want_time()
        for _, result in team.finished():
            if isinstance(result.value, Note) and result.value.text == _RECOVERY_NOTE:
                answer: InvariantOutcome | RecoveryNotProved | None
                answer, check.candidate = result.value.partial
                if isinstance(answer, RecoveryNotProved):
                    raise answer
                return answer
    return None  # the worker has died, which leaves the work to this process

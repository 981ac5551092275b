"""A second worker, which begins at once the work that a check needs last. It saves time, and changes no result.

That work is either the proof of `Recoverability`, whose result it hands over, or what `warm_cache` leaves in the cache.
A `Team` is a set of worker processes, and here it has at most one.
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
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import CHECK
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.recovery import RecoveryCheck
from tidegauge.checker._decide.methods.findings.stalls import stall_in
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.plans.recovery import BRIEF_RECOVERY, RECOVERY, STALL_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model._internal.seen import warn
from tidegauge.model.errors import TidegaugeError


@contextmanager
def background_worker(
    work: Callable[[Spec, Options], object], spec: Spec, options: Options, helps: bool
) -> Iterator[Team]:
    """Start the work in a second process, which is killed on exit.

    None starts unless the caller says that it `helps`. Nor does one if the spec expects a violation, or if it would
    have to share a core or scarce memory.
    """
    team = Team(work, inf)  # with no time limit
    is_wanted = helps and spec._is_hopeful and not options.memory_limit
    try:
        if is_wanted and processes_for(options.workers) > 1 and has_room_for_workers():
            team.begin(0, (spec, replace(options, workers=1)))
        yield team
    finally:
        team.kill()


def warm_cache(spec: Spec, options: Options) -> None:
    """Fill the cache with the audit and the search for a stuck state. Errors are left to the first process."""
    from tidegauge.checker._core.prove.all_sizes.solver import Context
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    clock = options.clock(Stoppable())
    check = AllSizesCheck(spec, spec.invariants, options, clock, CHECK)
    with suppress(Exception), redirect_stderr(StringIO()):
        attempt_at(check.at(check.table.SMALL), check.lifted, options, clock, Context(), with_lemmas=False)
        stall_in(spec, options, clock, STALL_SEARCH)


def prove_recovery(spec: Spec, options: Options) -> InvariantOutcome | Unproved | None:
    """Return a proof of `Recoverability`, or its failure.

    A trace, an error or a warning is dropped, since the first process finds it again. A machine's budget depends on
    the verdict on its invariants. So it gets the smaller one here, and a failure is dropped too."""
    plan = RECOVERY
    if traits_of(spec.protocol_source).edits():
        plan = BRIEF_RECOVERY
    with suppress(TidegaugeError), redirect_stderr(StringIO()):
        try:
            check = RecoveryCheck(spec, options, options.clock(Stoppable()))
            result = check.run_plan(plan).result()
        except Unproved as failure:
            if plan is BRIEF_RECOVERY:
                return None
            return failure
        return result if result.verdict is Verdict.HOLDS else None
    return None


def teams_proof(check: RecoveryCheck, team: Team) -> InvariantOutcome | None:
    """Return the second worker's proof of recovery. While waiting, do the staging that would follow it."""
    with check.clock.phase("proving recovery"):
        warn(check.roomy._cautions)  # the worker has dropped these warnings
        if check.command.tests_vacuity:
            out_of_reach(check.own.spec or check.spec)  # the later search for thresholds reuses what this stages
        return proof_from(team)


def proof_from(team: Team) -> InvariantOutcome | None:
    """Wait for the result of `prove_recovery`, and raise its `Unproved`."""
    result: InvariantOutcome | Unproved | None = None
    while team.busy:
        want_time()
        # The team has one task, so at most one round of this loop gets a value.
        result = next((each.value for _, each in team.finished()), None) or result
    if isinstance(result, Unproved):
        raise result
    return result

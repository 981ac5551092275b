"""Runs checks at fixed bounds on behalf of a check for all sizes.

A counterexample at any bounds refutes an invariant for all sizes, and a proof for all sizes starts from a proof at
small bounds. So `plans/` calls these functions with a nested plan (a list of searches and proofs), and often with a
spec at the bounds to try. Most create a subcheck and run the plan on it. They differ in how much of its evidence the
parent check adopts.

A machine is a user's edited copy of a shipped state machine, and its base bounds are the bounds in its spec.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE, with_fewest_replicas, without_report
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.methods.replayer import Replayer
from tidegauge.checker.options import AUTO, QUICK, SEARCH
from tidegauge.checker.spec import Spec


def with_all_replicas(check: AllSizesCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at the bounds of this spec, and adopt all its evidence."""
    yield from check.take(check.bounded(spec).run_plan(plan))


def search_with_fewest(check: AllSizesCheck, spec: Spec, plan: Plan, method: str = SEARCH) -> Iterator[Evidence]:
    """Run the plan with the fewest replicas, which is far cheaper. Only traces that replay with all replicas count."""
    subcheck = check.bounded(without_report(with_fewest_replicas(spec)), method, reductions=False).run_plan(plan)
    yield from _replayed(check, spec, subcheck)
    check.pass_on_end(subcheck)


def _replayed(check: AllSizesCheck, spec: Spec, cheaper_check: BoundedCheck) -> Iterator[Evidence]:
    """Adopt those counterexamples of a cheaper check that can be replayed on the spec."""
    if traces := list(filter(None, map(cheaper_check.trace_to, cheaper_check.refuted))):
        full_check = check.bounded(spec)
        full_check.account = cheaper_check.account
        for trace in filter(None, map(Replayer(full_check.protocol).carry_over, traces)):
            full_check.add(full_check.reached(trace, QUICK))
        yield from check.take(full_check)


def sample_with_fewest(check: AllSizesCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Like `search_fewest_replicas`, but accept a trace of any length, and skip bounds that turn out to be too
    large.
    """
    with suppress(*TOO_LARGE):
        yield from search_with_fewest(check, spec, plan, QUICK)


def at_small_bounds(
    check: AllSizesCheck, default_max_states: int, plan: Plan, tests_vacuity: bool = True
) -> Iterator[Evidence]:
    """Run the plan at the bounds with which a proof for all sizes begins."""
    max_states = check.options.max_states or default_max_states
    subcheck = check.bounded(check.at(check.table.SMALL), AUTO, max_states=max_states, reductions=False)
    if not tests_vacuity:
        subcheck.command = replace(subcheck.command, tests_vacuity=False)
    yield from check.take(subcheck.run_plan(plan))


def again_at_small_bounds(check: AllSizesCheck, default_max_states: int, plan: Plan) -> Iterator[Evidence]:
    """Run `check_small_bounds` without the vacuity checks, which the first check at those bounds has made."""
    return at_small_bounds(check, default_max_states, plan, tests_vacuity=False)


# Only for a machine


def at_first_bounds(check: MachineCheck, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at the machine's base bounds, and adopt all its evidence."""
    yield from check.take(check.own.run_plan(plan))


def in_machines_group(check: BoundedCheck, plan: Plan) -> Iterator[Evidence]:
    """Pause the check at a machine's base bounds, to run a plan early on its parent, the check for all sizes.

    A model error that occurs only at larger bounds does not end the check at the base bounds.
    """
    assert check.machine is not None
    try:
        yield from check.machine.meanwhile(plan)
    except LimitReached as limit:
        if limit.stopped is not Stopped.SOME_SIZES:  # `SOME_SIZES` stands for such a model error
            raise


def sample_aside(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at these bounds, and adopt only a counterexample. Anything else is left to later searches and
    proofs.
    """
    with suppress(*TOO_LARGE):
        subcheck = check.bounded(without_report(spec)).run_plan(plan)
        yield from _replayed(check, spec, subcheck)
        subcheck.raise_limit()


def wider_proof(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Try a proof at the bounds of this spec, for lack of a proof for all sizes. The verdict then states those
    bounds.
    """
    if spec.all_bounds() == check.spec.all_bounds():
        check.wider = check.own
        return
    with suppress(*TOO_LARGE):
        check.wider = replace(check.bounded(spec), needs_proof=True, limiting=None)
        check.wider.earlier = check.own.account
        yield from check.take(check.wider.run_plan(plan))


def idle_actions_of(check: MachineCheck) -> set[str]:
    """Return the actions that should run, but were not seen to at the base bounds."""
    coverage = check.own.shared(ActionCoverage)
    return {*coverage.idle, *coverage.unseen} - {*check.spec.never_enabled}


def later_actions(check: MachineCheck, spec: Spec, plan: Plan) -> None:
    """Record which of the actions that were missing at the base bounds can run at these larger bounds."""
    with suppress(*TOO_LARGE):
        subcheck = check.bounded(spec).run_plan(plan)
        check.run_later = idle_actions_of(check) & subcheck.taken
        check.pass_on_end(subcheck)

"""Methods that run a plan at fixed bounds for a check of all sizes. They differ in what they make of the result.

`check.bounded(spec)` makes the check at fixed bounds. `check.take` adopts its evidence, and `check.pass_on_end` only
raises the limit or the model error that has ended it. `TOO_LARGE` are the errors with which bounds are refused.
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
    """Run the plan at these bounds, and take its evidence."""
    yield from check.take(check.bounded(spec).run_plan(plan))


def search_with_fewest(check: AllSizesCheck, spec: Spec, plan: Plan, method: str = SEARCH) -> Iterator[Evidence]:
    """Run the plan with the fewest replicas, which is far cheaper. Only traces that replay with all replicas count."""
    few = check.bounded(without_report(with_fewest_replicas(spec)), method, reductions=False).run_plan(plan)
    yield from _replayed(check, spec, few)
    check.pass_on_end(few)


def _replayed(check: AllSizesCheck, spec: Spec, cheaper: BoundedCheck) -> Iterator[Evidence]:
    """Take those counterexamples of a cheaper check that replay on the spec."""
    if traces := list(filter(None, map(cheaper.trace_to, cheaper.refuted))):
        full = check.bounded(spec)
        full.account = cheaper.account
        for trace in filter(None, map(Replayer(full.protocol).carry_over, traces)):
            full.add(full.reached(trace, QUICK))
        yield from check.take(full)


def sample_with_fewest(check: AllSizesCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run `search_with_fewest` under the method `quick`. Bounds that turn out to be too large are passed over."""
    with suppress(*TOO_LARGE):
        yield from search_with_fewest(check, spec, plan, QUICK)


def at_small_bounds(check: AllSizesCheck, states: int, plan: Plan, tests_vacuity: bool = True) -> Iterator[Evidence]:
    """Run the plan at the bounds with which a proof for all sizes begins. Its searches may take so many states."""
    most = check.options.max_states or states
    small = check.bounded(check.at(check.table.SMALL), AUTO, max_states=most, reductions=False)
    if not tests_vacuity:
        small.command = replace(small.command, tests_vacuity=False)
    yield from check.take(small.run_plan(plan))


def again_at_small_bounds(check: AllSizesCheck, states: int, plan: Plan) -> Iterator[Evidence]:
    """Run `at_small_bounds` without the witnesses and actions, which the first check there has looked for."""
    return at_small_bounds(check, states, plan, tests_vacuity=False)


# Only for a machine


def at_first_bounds(check: MachineCheck, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at the machine's first bounds, and take its evidence."""
    yield from check.take(check.own.run_plan(plan))


def in_machines_group(check: BoundedCheck, plan: Plan) -> Iterator[Evidence]:
    """Run a part of the machine's plan early, from within the plan of its first bounds.

    A model error that only larger bounds have does not end the plan of the first ones."""
    assert check.machine is not None
    try:
        yield from check.machine.meanwhile(plan)
    except LimitReached as limit:
        if limit.stopped is not Stopped.SOME_SIZES:  # which stands for that model error
            raise


def sample_aside(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at these bounds for a counterexample alone. Anything else is left to later methods."""
    with suppress(*TOO_LARGE):
        aside = check.bounded(without_report(spec)).run_plan(plan)
        yield from _replayed(check, spec, aside)
        aside.raise_limit()


def wider_proof(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run the plan as a proof at the bounds of this spec. If it succeeds, the verdict states those bounds."""
    if spec.all_bounds() == check.spec.all_bounds():
        check.wider = check.own
        return
    with suppress(*TOO_LARGE):
        check.wider = replace(check.bounded(spec), needs_proof=True, limiting=None)
        check.wider.earlier = check.own.account
        yield from check.take(check.wider.run_plan(plan))


def idle_actions_of(check: MachineCheck) -> set[str]:
    """Give the actions that should run, but were not seen to at the first bounds."""
    coverage = check.own.shared(ActionCoverage)
    return {*coverage.idle, *coverage.unseen} - {*check.spec.never_enabled}


def later_actions(check: MachineCheck, spec: Spec, plan: Plan) -> None:
    """Note which of the actions that were not seen at the first bounds the plan sees run at these bounds."""
    with suppress(*TOO_LARGE):
        later = check.bounded(spec).run_plan(plan)
        check.run_later = idle_actions_of(check) & later.taken
        check.pass_on_end(later)

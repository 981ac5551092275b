"""Runs checks at fixed bounds on behalf of a check for all sizes, such as for logs of any length.

If a record can be lost with logs of two records, the invariant is false for all sizes. And a proof for all sizes starts
from a proof at small bounds. So the tables in `plans/` call these functions with a plan, and often with a spec at the
bounds to try.

Most take the same three steps. `check.new_subcheck(spec)` builds the model at those bounds. `run_plan` collects
evidence in that subcheck, such as counterexamples and proofs. `check.adopt_evidence` hands the evidence to the parent
check, and raises any resource limit or model error that ended the subcheck.

A model may refuse the larger bounds that the checker picks. Suppressing `BOUNDS_ERRORS` then skips that subcheck.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from tidegauge.checker.checks.diagnostics import CoveredActions
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, for_search_only, with_fewest_replicas
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.methods.walks import Walks, adopt_violation
from tidegauge.checker.options import QUICK, SEARCH
from tidegauge.checker.spec import Spec


def run_subcheck(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at the bounds of this spec, and adopt all its evidence."""
    yield from check.adopt_evidence(check.new_subcheck(spec).run_plan(plan))


def search_fewest_replicas(check: MachineCheck, spec: Spec, plan: Plan, method: str = SEARCH) -> Iterator[Evidence]:
    """Run the plan with the fewest replicas, which is far cheaper. Only traces that replay with all replicas count."""
    # These traces are never shown, so leave out the parts of the model that only reports need.
    small_spec = for_search_only(with_fewest_replicas(spec))
    # Reductions merge states in a search of many millions, but must first be proved sound. This search is brief.
    subcheck = check.new_subcheck(small_spec, method, reductions=False).run_plan(plan)
    if traces := list(filter(None, map(subcheck.trace_to, subcheck.violated_invariants))):
        full_check = check.new_subcheck(spec)
        # A check's notes say how it got its result. The report should describe the search, and not the replay.
        full_check.notes = subcheck.notes
        # Replay each trace with all replicas, and drop it if that fails. `QUICK` says that a shorter trace may exist.
        for trace in filter(None, map(Replayer(full_check.protocol).carry_over, traces)):
            full_check.add_evidence(full_check.confirm_trace(trace, QUICK))
        yield from check.adopt_evidence(full_check)
    # A resource limit or a model error in the subcheck ends the parent check too.
    check.raise_if_aborted(subcheck)


def sample_fewest_replicas(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[Evidence]:
    """Like `search_fewest_replicas`, but accept a trace of any length, and skip bounds that are too large."""
    with suppress(*BOUNDS_ERRORS):
        yield from search_fewest_replicas(check, spec, plan, QUICK)


def check_base_bounds(check: MachineCheck, plan: Plan) -> Iterator[Evidence]:
    """Run the plan at the base bounds, and adopt the evidence."""
    # The plan includes random walks, which look for bugs in long runs. Give them larger bounds before they start.
    check.base_check.share_engine(Walks(check.base_check, specs=check.generate_walk_specs()))
    check.base_check.run_plan(plan)
    # A counterexample of the walks is at other bounds than the base check's, and so is adopted separately.
    yield from adopt_violation(check)
    yield from check.adopt_evidence(check.base_check)


def actions_missing_at_base(check: MachineCheck) -> set[str]:
    """Return the actions that should run, but were not seen to at the base bounds."""
    coverage = check.base_check.compute_once(ActionCoverage)
    # `never_enabled` lists the actions that the spec itself expects never to run.
    return {*coverage.dead, *coverage.uncovered} - {*check.spec.never_enabled}


def cover_at_larger_bounds(check: MachineCheck, spec: Spec, plan: Plan) -> Iterator[CoveredActions]:
    """Find which of the actions that were missing at the base bounds can run at these larger bounds."""
    with suppress(*BOUNDS_ERRORS):
        subcheck = check.new_subcheck(spec).run_plan(plan)
        yield CoveredActions(frozenset(actions_missing_at_base(check) & subcheck.covered_actions))
        check.raise_if_aborted(subcheck)

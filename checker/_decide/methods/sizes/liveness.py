"""Checks temporal properties for a spec that leaves its bounds to the checker.

Take "a follower eventually catches up". Unlike an invariant, it is not proved for all sizes, since its check needs the
graph of all states. So it is searched completely at a few small bounds.

Three checks are nested here. Each runs its own plan from `plans/policy.py`:

1. The `AllSizesCheck` is about the whole spec. Its plan calls `run_liveness_check`.
2. That runs a `LivenessCheck`, whose plan calls `search_at_bounds` for each of the `searchable_specs`. Each call
   overwrites the outcome, but the plan stops at the first that is not a pass, so no violation is lost.
3. Each call makes a `BoundedCheck`, the `subcheck`, whose plan is one breadth-first search.

If all searches pass and the user's code has a large constant, as in `offset > 50`, `flag_unreached_thresholds` tests
whether the bounds were too small to run that code.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._base.cache import key_of, source_hash
from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.exercise import with_thresholds
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import CHECK_ENDING_LIMITS, BoundedCheck
from tidegauge.checker._decide.groups.liveness import LivenessCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.groups.spec_variants import bounds_table_of, derive_spec
from tidegauge.checker._decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.model.errors import ModelFault


def run_liveness_check(check: AllSizesCheck, plan: Plan) -> Iterator[Evidence]:
    """Check the temporal properties. After a violation, yield a signal that stops the check of the invariants."""
    yield from check.start_liveness_check().run_within_other_plan(plan)


def searchable_specs(check: LivenessCheck) -> list[Spec]:
    """Return the spec at several bounds at which every state can be searched. The first spec has the longest logs."""
    # Drop the conditions to reach, since these searches are only about the temporal properties. The model's table of
    # bounds chooses the sizes, given the largest constant in the actions.
    bare_spec = replace(check.spec, reachable=(), queries=())
    return [
        derive_spec(bare_spec, bounds, check.property_names)
        for bounds in bounds_table_of(bare_spec).for_liveness(check.largest_constant)
    ]


def search_at_bounds(check: LivenessCheck, spec: Spec, plan: Plan) -> None:
    """Run the plan at the bounds of this spec, unless an earlier run has found that the properties hold there."""
    # These searches are small, and need the whole graph in memory. Symmetry reduction is unsound for liveness.
    in_memory_options = replace(check.options, scratch=None, checkpoint=None, resume=None, cluster=None, workers=1)
    options = replace(in_memory_options, method=SEARCH, coverage=False, symmetry="off")
    subcheck = BoundedCheck.from_spec(spec, options, check.clock, Command(tests_vacuity=False))
    # The cache key covers the formulas of the model that is searched, its bounds, and the limits of the search.
    question = subcheck.with_coverage_goals.content_hash, spec.stated_bounds(), options.max_states, options.depth
    outcome = _search_unless_cached(subcheck, spec, plan, key=key_of(source_hash(), repr(question)))
    # A `fault` is an error in the model, such as a value out of range. It was raised above, unless the search also has
    # a counterexample to report. `rephrase` words the error in the terms of the user's own code.
    error = outcome.fault and spec.rephrase(outcome.fault)
    # At such small bounds, an action that never runs or a variable that is never written is no sign of a mistake.
    check.outcome = replace(outcome, never_enabled=(), never_written=(), fault=error)
    # A limit on time, memory or disk, or Ctrl-C, ends the whole check. A limit on states ends only this search.
    for reason in outcome.reasons:
        if reason.stopped and reason.stopped in CHECK_ENDING_LIMITS:
            raise LimitReached(reason.stopped)


def _search_unless_cached(subcheck: BoundedCheck, spec: Spec, plan: Plan, key: str) -> Outcome:
    """Return the cached pass, or else run the plan's search, and cache its outcome if that is a pass."""
    if cached_outcome := recall(subcheck.cache, key, Outcome):
        return replace(cached_outcome, _spec=spec, phases=subcheck.clock.seconds)
    try:
        outcome = build_bounded_outcome(subcheck.run_plan(plan), SEARCH)
    except ModelFault as model_error:
        raise spec.rephrase(model_error) from model_error
    # `_spec` tells the report which bounds were searched. It is not stored, since a cache hit puts `spec` back. The
    # test that the two are the same is only a safeguard.
    if outcome.verdict is Verdict.HOLDS and outcome._spec is spec:
        remember(subcheck.cache, key, replace(outcome.without_traces(), _spec=None))
    return outcome


def flag_unreached_thresholds(check: LivenessCheck) -> None:
    """Mark the result as not exercised if even the longest logs cannot trigger a comparison such as `offset > 5`."""
    with check.clock.phase("staging"):
        thresholds = out_of_reach(searchable_specs(check)[0], SIZES)
    # Drop the advice on which bound to raise, since the user cannot raise these bounds.
    without_advice = {name: replace(threshold, bound="") for name, threshold in thresholds.items()}
    check.outcome = check.outcome and with_thresholds(check.outcome, without_advice)

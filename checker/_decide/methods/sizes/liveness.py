"""Methods for temporal properties, if the spec leaves its bounds to the checker."""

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
from tidegauge.checker._decide.groups.bounded import LIMITS, BoundedCheck
from tidegauge.checker._decide.groups.liveness import LivenessCheck
from tidegauge.checker._decide.groups.other_bounds import resized, table_of
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.model.errors import ModelFault


def in_own_group(check: AllSizesCheck, plan: Plan) -> Iterator[Evidence]:
    """Run the plan in the group of the spec's temporal properties."""
    check.live.largest_number = check.largest_number
    yield from check.live.meanwhile(plan)


def small_enough(check: LivenessCheck) -> list[Spec]:
    """Give the spec at bounds at which every state can be searched. The first has the longest logs."""
    bare = replace(check.spec, reachable=(), queries=())
    return [resized(bare, bounds, check.names) for bounds in table_of(bare).for_liveness(check.largest_number)]


def search(check: LivenessCheck, spec: Spec, plan: Plan) -> None:
    """Run the plan at the bounds of this spec, unless an earlier run has found that the properties hold there."""
    in_memory = replace(check.options, scratch=None, checkpoint=None, resume=None, cluster=None, workers=1)
    options = replace(in_memory, method=SEARCH, coverage=False, symmetry="off")
    own = BoundedCheck.of(spec, options, check.clock, Command(tests_vacuity=False))
    asked = own.with_coverage_goals.content_hash, spec.stated_bounds(), options.max_states, options.depth
    key = key_of(source_hash(), repr(asked))
    if stored := recall(options.kept(), key, Outcome):
        outcome = replace(stored, _spec=spec, phases=check.clock.seconds)
    else:
        try:
            outcome = outcome_of(own.run_plan(plan), SEARCH)
        except ModelFault as fault:
            raise spec.rephrase(fault) from fault
        if outcome.verdict is Verdict.HOLDS and outcome._spec is spec:
            remember(options.kept(), key, replace(outcome.without_traces(), _spec=None))
    error = outcome.fault and spec.rephrase(outcome.fault)
    # At such small bounds, an idle action or an unwritten variable is no sign of a mistake.
    check.outcome = replace(outcome, never_enabled=(), never_written=(), fault=error)
    for reason in outcome.reasons:
        if reason.stopped and reason.stopped in LIMITS:
            raise LimitReached(reason.stopped)


def thresholds(check: LivenessCheck) -> None:
    """Mark the result as not exercised if even the longest logs keep a threshold out of reach."""
    with check.clock.phase("staging"):
        found = out_of_reach(small_enough(check)[0], SIZES)
    missing = {name: replace(each, bound="") for name, each in found.items()}  # the user cannot raise these bounds
    check.outcome = check.outcome and with_thresholds(check.outcome, missing)

"""Checks that the bounds of a proof of recovery reach the numbers in the user's code.

A proof for all sizes may fail. A leader that serves only its last 100 records recovers in logs of three,
but leaves a follower that is 101 records behind stuck for ever. So such a number leaves the thresholds open. A smaller
number gets a second proof, at bounds that reach it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.outcome import Proviso
from tidegauge.checker.decide.groups.conclusion import Conclusion
from tidegauge.checker.decide.groups.diagnostics import UnreachedThresholds
from tidegauge.checker.decide.groups.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.decide.groups.rows import Plan
from tidegauge.checker.decide.groups.spec_variants import (
    BOUNDS_ERRORS,
    bounds_table_of,
    list_edited_actions,
    states_cluster,
)
from tidegauge.checker.decide.outcome.thresholds import out_of_reach
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.options import AUTO
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.internal.findings import Finding, Requirement, leave_open
from tidegauge.checker.spec.internal.meaning import is_for_all_sizes
from tidegauge.checker.spec.internal.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.checker.spec.proof import CLUSTER, SIZELESS
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.internal.recovery import RECOVERABILITY

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


#: The usual bounds can fill a counter with a smaller limit.
_LEAST_THRESHOLD: Final = 3


def check_thresholds(conclusion: Conclusion, plan: Plan) -> Iterator[UnreachedThresholds | Finding]:
    """Report the comparisons such as `offset > 5` that the proof of recovery does not reach.

    The verdict then becomes "not exercised", which does not pass. But if all other properties are proved for
    all sizes, that code is known to keep them. The verdict then stands, with a remark that names the line.
    A machine first gets a second proof at larger bounds, by the plan. Without that proof, its thresholds stay open.
    """
    assert conclusion.recovery is not None
    assert conclusion.main_outcome is not None
    spec = conclusion.recovery.base_check.spec or conclusion.spec
    edits = find_edits(conclusion.spec)
    assert conclusion.recovery_verdict is not None
    if is_for_all_sizes(conclusion.recovery_verdict._bounds):
        yield from _check_cluster_thresholds(spec)
        return
    edited_actions = []
    if edits:
        edited_actions = list_edited_actions(conclusion.spec, conclusion.main_outcome._account)
    if edits and (edited_actions or edits.has_recovery_conditions()):
        with conclusion.clock.phase("staging"), prints_aside():
            bounds, line = _choose_bounds(conclusion.spec, edits, edited_actions)
        if bounds and _decide_at(conclusion, bounds, plan):
            spec = spec._resized(bounds)
        elif line:
            problem = "Recovery is not proved at bounds above a number in this edit, so the partition may get stuck."
            if reason := (conclusion.recovery.lossy_check or conclusion.recovery).why_bounded:
                problem += f" For all sizes, {reason.rstrip('.')}."
            yield leave_open([Requirement.THRESHOLDS], RECOVERABILITY, problem, line)
    verdict = conclusion.recovery_verdict
    assert verdict is not None
    if verdict.trace:
        return
    with conclusion.clock.phase("staging"):
        unreached = out_of_reach(spec)
    main_verdicts = conclusion.main_outcome.invariants
    if not (unreached and main_verdicts and all(is_for_all_sizes(verdict._bounds) for verdict in main_verdicts)):
        yield UnreachedThresholds(unreached)
        return
    locations = listed([*dict.fromkeys(threshold._threshold for threshold in unreached.values())])
    provisos = (*verdict._provisos, Proviso(f"These bounds do not reach the threshold at {locations}."))
    conclusion.record_recovery(replace(verdict, _provisos=provisos))
    yield from _check_cluster_thresholds(spec)


def _check_cluster_thresholds(spec: Spec) -> Iterator[Finding]:
    if spec._is_machine and not states_cluster(spec):
        for threshold in out_of_reach(spec, CLUSTER).values():
            problem = f"The proof of recovery has too few replicas for {threshold._threshold}."
            advice = "State your cluster under [bounds]"
            yield leave_open([Requirement.THRESHOLDS], RECOVERABILITY, problem, advice=advice)


def _choose_bounds(
    spec: Spec, edits: MachineEdits, edited_actions: Collection[str]
) -> tuple[Mapping[str, int] | None, SourceLocation | None]:
    """Return the least larger bounds that reach the edit's numbers, and a line that the spec's own do not reach.

    The bounds are None if none are affordable. Both are None if the spec's own bounds will do.
    """
    from tidegauge.checker.kafka.restrictions.edited_steps import EditedSteps, stage_edited_actions

    own_bounds = spec.all_bounds()
    raisable = lifted_bounds(spec, fixed_fault_counts(spec))
    needed = {name: own_bounds[name] for name in raisable}
    fixed_bounds = own_bounds.keys() - raisable
    unedited_actions = {*spec.vocabulary().actions} - {*edited_actions}
    # A path condition knows only the range of a counter, and not how long a run must be to fill it.
    number = edits.largest_number(with_queues=False) if edits.may_count() or edits.has_recovery_conditions() else 0
    line = edits.locate_largest_number()
    if spec.method != SIZELESS:  # the user has chosen the bounds, and `out_of_reach` judges the comparisons there
        return None, line if number >= max(_LEAST_THRESHOLD, min(needed.values())) else None
    unreached = {}
    try:
        system = stage_edited_actions(spec, fixed_bounds, unedited_actions)
        steps = EditedSteps(spec, system, fixed_bounds, unedited_actions)
        unreached = steps.find_unreached_paths(steps.twins, own_bounds)
    except BOUNDS_ERRORS:  # without a symbolic form, any number may be a threshold
        number = edits.largest_number(with_queues=False)
    if unreached:
        action = max((step.action for step in unreached), key=lambda action: action.largest[0])
        line = edits.responsible_edit(action.name, action.largest[1])
    for bounds in bounds_table_of(spec).for_thresholds(raisable):
        remaining = unreached and steps.paths.select_unreached(unreached, {**own_bounds, **bounds})
        # A counter may count records, epochs or crashes, so one that the spec cannot fill needs more of each.
        if remaining != unreached or number >= _LEAST_THRESHOLD:
            # A path needs room for one more write after it, since a full log counts as recovered.
            room = remaining != unreached
            needed |= {name: max(needed[name], size + room) for name, size in bounds.items() if size > own_bounds[name]}
        unreached = remaining
        if not unreached and number < max(_LEAST_THRESHOLD, min(needed.values())):
            return (None, None) if needed.items() <= own_bounds.items() else (needed, line)
    return None, line


def _decide_at(conclusion: Conclusion, bounds: Mapping[str, int], plan: Plan) -> bool:
    """Decide recovery at these bounds, and return whether that has given a verdict, which is then recorded."""
    with suppress(*RECOVERY_ERRORS):
        spec = replace(conclusion.spec._resized(bounds), method=AUTO)
        check = RecoveryCheck(spec, conclusion.options, conclusion.clock, conclusion.command)
        conclusion.record_recovery(check.decide_once(plan))
        return True
    return False

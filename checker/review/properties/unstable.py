"""Searches for a run in which an edited step undoes recovery, with no fault and no write. A spec must declare it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.core.result.difference import WEAKENS, Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.plans.shared_rows import SIDE_SAMPLING
from tidegauge.checker.options import QUICK
from tidegauge.checker.review.conditions import has_good_verdict, recovery_holds
from tidegauge.checker.review.scopes import list_sizes
from tidegauge.checker.spec.keys import UNDOES_RECOVERY
from tidegauge.checker.spec.protocol_source import prints_aside

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


def find_disturbing_steps(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Report one action after another, until the search finds no run without them."""
    from tidegauge.checker.review.properties.stability import watch_stability

    options = replace(conclusion.options, method=QUICK)
    actions: list[str] = []
    for spec in filter(None, list_sizes(conclusion)):
        edits = get_edits(spec)
        with suppress(*BOUNDS_ERRORS), prints_aside():  # `check_without_shortcuts` leaves such bounds open
            while not edits.unreviewable and (protocol := watch_stability(edits.pair, spec.full_protocol(), actions)):
                search = BoundedCheck(protocol, protocol, None, options, conclusion.clock).run_plan(plan)
                search.raise_if_stopped()
                if not (trace := search.trace_to(protocol.invariants[0])):
                    break
                difference = _describe_run(edits, trace)
                actions.append(difference.action)
                yield difference
    yield Finding(
        FindingKind.CHECKED, "Only a search has looked for a step that undoes recovery.", Requirement.PROPERTIES
    )


def _describe_run(edits: MachineEdits, trace: Trace) -> Difference:
    """Blame the last edited step since recovery, which the protocol's last step marks."""
    mark = max(index for index, step in enumerate(trace.steps) if step.number == len(trace.protocol.steps) - 1)
    later_actions = [step.action for step in reversed(trace.steps[mark + 1 :])]
    action = next((name for name in later_actions if name not in edits.unchanged_actions()), later_actions[0])
    run = run_of(trace)
    before = "; ".join(run[:mark])
    after = "; ".join(run[mark + 1 :])
    return Difference(
        action,
        WEAKENS,
        edits.responsible_edit(action, None),
        UNDOES_RECOVERY,
        "undo recovery, with no fault and no write",
        requirements=(Requirement.PROPERTIES,),
        rule=UNDOES_RECOVERY,
        remedy=f"The partition has recovered after: {before}. This undoes that: {after}",
    )


STABILITY: Final = Row("stability", find_disturbing_steps, when=[has_good_verdict, recovery_holds], plan=SIDE_SAMPLING)

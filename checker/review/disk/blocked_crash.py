"""Looks for a run after which an edit keeps a broker from crashing.

For example, `require(kept >= own.on_disk)` in the action `lose_power` rules out every crash once `on_disk` is beyond
the log's end. No record is then lost, but only because the broker cannot crash.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.core.result.difference import BLOCKS, Difference
from tidegauge.checker.core.result.finding_kinds import Requirement
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.methods.plans.shared_rows import SHORT_BFS, SIDE_SAMPLING
from tidegauge.checker.options import QUICK
from tidegauge.checker.review.scopes import spec_above_edited_constants
from tidegauge.checker.spec.keys import ANY_CRASH
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate


def search_for_blocked_crash(conclusion: Conclusion, search_plan: Plan) -> Iterator[Difference]:
    """Look for a run after which the variables that the edit has added to a broker rule out its every crash.

    Search at the spec's bounds, and then at bounds above the constants in the edit.
    """
    # Any counterexample will do here, and the user's limits and folders are meant for the main search only.
    options = replace(conclusion.options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    # A condition such as `offset > 2` never holds in a short log. The second spec is None if it is not needed.
    for spec in filter(None, (conclusion.spec, spec_above_edited_constants(conclusion.spec))):
        with conclusion.clock.phase("staging"), prints_aside():
            edits = get_edits(spec)
            # For each broker, the condition on a state under which the broker cannot crash.
            cannot_crash = edits.fault_model().crash_blocking_states()
            full_protocol = spec.full_protocol()
        # A counterexample to this invariant is the run that is looked for.
        all_can_crash = Formula(Shape.ATOM, ex.negate(ex.disjunction(cannot_crash.values())))
        goal = Predicate(ANY_CRASH, all_can_crash, place=None, summary="")
        protocol = replace(full_protocol, invariants=(goal,), witnesses=(), progress=())
        search = BoundedCheck(protocol, full_protocol, spec=None, options=options, clock=conclusion.clock)
        search.run_plan(search_plan)
        if trace := search.trace_to(goal):
            broker = next(name for name, condition in cannot_crash.items() if evaluate(condition, trace.states[-1]))
            run = "; ".join(run_of(trace)) or "the start"
            text = f"lets {broker}'s own variables rule out every crash of {broker}, after: {run}"
            line = edits.responsible_edit(edits.source.base.crashes[0], None)
            yield Difference(ANY_CRASH, BLOCKS, line, text=text, requirements=(Requirement.DISK,))
            return
        # Finding nothing means little if a limit or Ctrl-C has ended the search.
        search.raise_if_stopped()


def crash_reads_new_variable(conclusion: Conclusion) -> bool:
    """A variable that the edit has added may keep a broker from crashing."""
    edits = find_edits(conclusion.spec)
    return bool(edits and edits.fault_model().crash_blocking_states())


BLOCKED_CRASH: Final = Row(
    "blocked crash",
    search_for_blocked_crash,
    when=[crash_reads_new_variable],
    plan=[SHORT_BFS, Block(SIDE_SAMPLING, when=[BoundedCheck.exceeds_short_search])],
)

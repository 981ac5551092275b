"""Searches smaller bounds completely, so that an inconclusive report can at least say where there is no bug.

The plan `BOUNDED` calls `rule_out_smaller_bounds` when a user's edited state machine has neither a proof nor a
counterexample, and has too many states to search. With fewer replicas or shorter logs, a complete search may still be
possible. The largest such search becomes a note in the report, and never a verdict.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.account import RuledOut
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck, names_of
from tidegauge.checker._decide.groups.other_bounds import resized, table_of
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.deep import carried_over
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.model.errors import ModelError, ModelFault, UsageError


def smaller_search(check: BoundedCheck, plan: Plan) -> Iterator[Evidence]:
    """Search at ever larger bounds below the spec's, for as long as each search is complete and finds no violation.

    A counterexample is yielded as evidence only if it can be replayed at the spec's own bounds.
    """
    assert check.spec is not None
    edits = check.edits
    assert edits is not None
    options = replace(check.options, method=QUICK)
    for smaller_spec in _smaller(check.spec, names_of(check.refutable)):
        try:
            search = BoundedCheck.of(smaller_spec, options, check.clock, Command(tests_vacuity=False)).run_plan(plan)
        except (UsageError, ModelError, ModelFault):  # the design needs larger bounds
            continue
        search.raise_limit()
        statistics = search.searched
        for trace in filter(None, map(search.trace_to, search.refuted)):
            check.note(ruled_out=None)
            yield from carried_over(check, trace, smaller_spec.used_bounds())
        if search.refuted or not (statistics and statistics.explored.complete):
            return
        note = _ruled_out(search, edits, statistics.explored.distinct)
        check.note(ruled_out=note)
        tell_so_far(check.clock.observer, note.text)


def _smaller(spec: Spec, invariant_names: list[str]) -> Iterator[Spec]:
    """Yield the spec at each of the protocol's predefined smaller bounds, with no bound above the spec's own."""
    spec_bounds = spec.used_bounds()
    seen_bounds = [spec_bounds]
    for table_bounds in table_of(spec).LADDER:
        bounds = {name: min(limit, table_bounds.get(name, limit)) for name, limit in spec_bounds.items()}
        if bounds not in seen_bounds:
            seen_bounds.append(bounds)
            yield replace(resized(spec, bounds, invariant_names), reachable=())


def _ruled_out(search: BoundedCheck, edits: Edits, state_count: int) -> RuledOut:
    """Say what a complete search has ruled out.

    The bounds are a meaningful test only if the edited actions, a crash and an election all run there. In that case,
    also give the lines with which a spec selects those bounds.
    """
    assert search.spec is not None
    bounds = search.spec.used_bounds()
    fault_model = edits.world()
    dead_actions = [name for name in search.whole.action_named if name not in search.taken]
    missing_events = [name for name in dead_actions if name in edits.actions()]
    for event, actions in (("a crash", fault_model.crashes()), ("an election", fault_model.elections())):
        if search.taken.isdisjoint(actions):
            missing_events.append(event)
    names = listed(search.spec.invariants)
    text = f"A complete search found no violation of {names} {scope_text(bounds.items())}. Larger bounds are unchecked."
    if vacuous := [verdict.name for verdict in outcome_of(search, QUICK).invariants if verdict.unexercised]:
        text += f" {listed(vacuous)} {agreeing(len(vacuous), 'are')} not exercised there, which fails a strict gate."
    if missing_events:
        return RuledOut(bounds, state_count, f"{text} These do not run there: {listed(missing_events)}.")
    lines = ["[bounds]", *(f"{name} = {value}" for name, value in bounds.items())]
    if dead_actions:
        lines.insert(0, f"never_enabled = {json.dumps(dead_actions)}")
    return RuledOut(bounds, state_count, text, "\n".join(lines))

"""Searches smaller bounds completely, so that an inconclusive report can at least say where there is no bug.

The plan `BOUNDED` calls `rule_out_smaller_bounds` when a user's edited state machine has neither a proof nor a
counterexample, and has too many states to search. With fewer replicas or shorter logs, a complete search may still be
possible. The largest such search becomes a note in the report, and never a verdict.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.notes import report_interim_result
from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.checks.bounded import BoundedCheck, names_of
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.checks.spec_variants import bounds_table_of, derive_spec
from tidegauge.checker.core.result.account import RuledOut
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.meaning import scope_text
from tidegauge.checker.methods.bounded_outcome import summarise_check
from tidegauge.checker.methods.sampling import replay_from_smaller_bounds
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelError, ModelFault, UsageError

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


def rule_out_smaller_bounds(check: BoundedCheck, search_plan: Plan) -> Iterator[Evidence]:
    """Search at ever larger bounds below the spec's, for as long as each search is complete and finds no violation.

    A counterexample is yielded as evidence only if it can be replayed at the spec's own bounds.
    """
    assert check.spec is not None
    edits = check.edits
    assert edits is not None
    # With `QUICK`, the first counterexample ends a search.
    options = replace(check.options, method=QUICK)
    for smaller_spec in _smaller_specs(check.spec, names_of(check.invariants_to_refute)):
        try:
            search = BoundedCheck.from_spec(smaller_spec, options, check.clock, Command(tests_vacuity=False)).run_plan(
                search_plan
            )
        except (UsageError, ModelError, ModelFault):  # the design needs larger bounds
            continue
        # A plan catches Ctrl-C and resource limits, but they must end the enclosing check too.
        search.raise_if_stopped()
        statistics = search.final_search
        for trace in filter(None, map(search.trace_to, search.violated_invariants)):
            # Withdraw the note on still smaller bounds, which would be falsely reassuring now.
            check.update_notes(ruled_out=None)
            yield from replay_from_smaller_bounds(check, trace, smaller_spec.used_bounds())
        if search.violated_invariants or not (statistics and statistics.explored.complete):
            return
        note = _describe_ruled_out(search, edits, statistics.explored.distinct)
        check.update_notes(ruled_out=note)
        report_interim_result(check.clock.observer, note.text)


def _smaller_specs(spec: Spec, invariant_names: list[str]) -> Iterator[Spec]:
    """Yield the spec at each of the protocol's predefined smaller bounds, with no bound above the spec's own."""
    spec_bounds = spec.used_bounds()
    seen_bounds = [spec_bounds]
    for table_bounds in bounds_table_of(spec).COMPLETE_SEARCH_BOUNDS:
        bounds = {name: min(limit, table_bounds.get(name, limit)) for name, limit in spec_bounds.items()}
        if bounds not in seen_bounds:
            seen_bounds.append(bounds)
            # Drop the conditions that the spec requires to be `reachable`, since smaller bounds may not reach them.
            yield replace(derive_spec(spec, bounds, invariant_names), reachable=())


def _describe_ruled_out(search: BoundedCheck, edits: MachineEdits, state_count: int) -> RuledOut:
    """Say what a complete search has ruled out.

    The bounds are a meaningful test only if the edited actions, a crash and an election all run there. In that case,
    also give the lines with which a spec selects those bounds.
    """
    assert search.spec is not None
    bounds = search.spec.used_bounds()
    fault_model = edits.fault_model()
    dead_actions = [name for name in search.full_protocol.action_named if name not in search.covered_actions]
    missing_events = [name for name in dead_actions if name in edits.actions()]
    for event, actions in (("a crash", fault_model.crash_actions()), ("an election", fault_model.election_actions())):
        if search.covered_actions.isdisjoint(actions):
            missing_events.append(event)
    names = listed(search.spec.invariants)
    text = f"A complete search found no violation of {names} {scope_text(bounds.items())}. Larger bounds are unchecked."
    # An invariant is not exercised if no run reaches a situation that it is about, such as an acknowledgement.
    verdicts = summarise_check(search, QUICK, {}).invariants
    if vacuous := [verdict.name for verdict in verdicts if verdict.unexercised]:
        text += f" {listed(vacuous)} {agreeing(len(vacuous), 'are')} not exercised there, so it would not pass."
    if missing_events:
        return RuledOut(bounds, state_count, f"{text} These do not run there: {listed(missing_events)}.")
    lines = ["[bounds]", *(f"{name} = {value}" for name, value in bounds.items())]
    if dead_actions:
        lines.insert(0, f"never_enabled = {json.dumps(dead_actions)}")
    return RuledOut(bounds, state_count, text, "\n".join(lines))

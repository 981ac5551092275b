"""Searches smaller bounds completely before a machine is left undecided, so that the report can rule those out."""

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
    """Run the plan at ever larger bounds below the spec's, as long as its search is complete.

    Only a counterexample that replays at the spec's bounds is evidence. What is ruled out is a note, and never a
    verdict."""
    assert check.spec is not None
    edits = check.edits
    assert edits is not None
    options = replace(check.options, method=QUICK)
    for smaller in _smaller(check.spec, names_of(check.refutable)):
        try:
            search = BoundedCheck.of(smaller, options, check.clock, Command(tests_vacuity=False)).run_plan(plan)
        except (UsageError, ModelError, ModelFault):  # the design needs larger bounds
            continue
        search.raise_limit()
        counts = search.searched
        for trace in filter(None, map(search.trace_to, search.refuted)):
            check.note(ruled_out=None)
            yield from carried_over(check, trace, smaller.used_bounds())
        if search.refuted or not (counts and counts.explored.complete):
            return
        found = _ruled_out(search, edits, counts.explored.distinct)
        check.note(ruled_out=found)
        tell_so_far(check.clock.observer, found.text)


def _smaller(spec: Spec, names: list[str]) -> Iterator[Spec]:
    """Yield the spec at each of the table's smaller bounds, with no bound above its own."""
    own = spec.used_bounds()
    seen = [own]
    for smaller in table_of(spec).LADDER:
        bounds = {name: min(most, smaller.get(name, most)) for name, most in own.items()}
        if bounds not in seen:
            seen.append(bounds)
            yield replace(resized(spec, bounds, names), reachable=())


def _ruled_out(search: BoundedCheck, edits: Edits, states: int) -> RuledOut:
    """Say what a complete search has ruled out.

    If the edited actions, a crash and an election all run there, also give the lines of a spec with its bounds."""
    assert search.spec is not None
    bounds = search.spec.used_bounds()
    world = edits.world()
    idle = [name for name in search.whole.action_named if name not in search.taken]
    not_running = [name for name in idle if name in edits.actions()]
    for event, actions in (("a crash", world.crashes()), ("an election", world.elections())):
        if search.taken.isdisjoint(actions):
            not_running.append(event)
    names = listed(search.spec.invariants)
    text = f"A complete search found no violation of {names} {scope_text(bounds.items())}. Larger bounds are unchecked."
    if vacuous := [each.name for each in outcome_of(search, QUICK).invariants if each.unexercised]:
        text += f" {listed(vacuous)} {agreeing(len(vacuous), 'are')} not exercised there, which fails a strict gate."
    if not_running:
        return RuledOut(bounds, states, f"{text} These do not run there: {listed(not_running)}.")
    lines = ["[bounds]", *(f"{name} = {value}" for name, value in bounds.items())]
    if idle:
        lines.insert(0, f"never_enabled = {json.dumps(idle)}")
    return RuledOut(bounds, states, text, "\n".join(lines))

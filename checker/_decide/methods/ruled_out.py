"""Before a machine is left undecided: a complete search at the largest smaller bounds that a budget allows."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.account import RuledOut
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Command
from tidegauge.checker._decide.groups.liveness import LIMITS, resized
from tidegauge.checker._decide.methods.deep import carried_over
from tidegauge.checker._decide.methods.searches import trial_search
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.model.errors import ModelError, ModelFault, UsageError

_NAMES: Final = ("log_size", "records", "epochs", "crashes", "losses")
#: Each includes those before it, so the first search that is too large ends them.
_LADDER: Final = (
    (1, 1, 2, 0, 0),
    (1, 1, 2, 1, 1),
    (1, 1, 3, 1, 1),
    (2, 2, 3, 1, 1),
    (2, 2, 4, 1, 1),
    (2, 2, 4, 2, 2),
    (3, 3, 4, 2, 2),
)


def smaller_search(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Only a counterexample that carries over is evidence. What is ruled out is a note, and never a verdict."""
    spec = check.spec
    edits = traits_of(spec.protocol_source).edits() if spec else None
    if not (spec and edits and check.is_large and check.options.depth is None):
        return
    for smaller in _smaller(spec, [each.name for each in check.refutable]):
        try:
            search = BoundedCheck.of(
                smaller, replace(check.options, method=QUICK), check.clock, Command(tests_vacuity=False)
            )
            search.run_plan([trial_search(search, states)])
        except (UsageError, ModelError, ModelFault):  # the design needs larger bounds
            continue
        counts = search.searched
        if search.limit:
            raise search.limit
        if counts and (stopped := counts.explored.stopped) and stopped in LIMITS:
            raise LimitReached(stopped)
        for trace in filter(None, map(search.trace_to, search.refuted)):
            check.note(ruled_out=None)
            yield from carried_over(check, trace, smaller.used_bounds())
        if search.refuted or not (counts and counts.explored.complete):
            return
        check.note(ruled_out=(found := _ruled_out(search, edits, counts.explored.distinct)))
        tell_so_far(check.clock.observer, found.text)


def _smaller(spec: Spec, names: list[str]) -> Iterator[Spec]:
    own = {name: value for name, value in spec.used_bounds().items() if name in _NAMES}
    rungs = (dict(zip(_NAMES, each, strict=True)) for each in _LADDER)
    capped = dict.fromkeys(tuple((name, min(most, each[name])) for name, most in own.items()) for each in rungs)
    return (replace(resized(spec, dict(each), names), reachable=()) for each in capped if names and dict(each) != own)


def _ruled_out(search: BoundedCheck, edits: Edits, states: int) -> RuledOut:
    assert search.spec is not None
    bounds, world = search.spec.used_bounds(), edits.world()
    idle = [name for name in search.whole.action_named if name not in search.taken]
    missing = [name for name in idle if name in edits.actions()]
    for event, actions in (("a crash", world.crashes()), ("an election", world.elections())):
        if search.taken.isdisjoint(actions):
            missing.append(event)
    names = listed(search.spec.invariants)
    text = f"A complete search found no violation of {names} {scope_text(bounds.items())}. Larger bounds are unchecked."
    if vacuous := [each.name for each in outcome_of(search, QUICK).invariants if each.unexercised]:
        text += f" {listed(vacuous)} {agreeing(len(vacuous), 'are')} not exercised there, which fails a strict gate."
    if missing:
        return RuledOut(bounds, states, f"{text} These do not run there: {listed(missing)}.")
    lines = [f"never_enabled = {json.dumps(idle)}"] if idle else []
    lines += ("[bounds]", *(f"{name} = {value}" for name, value in bounds.items()))
    return RuledOut(bounds, states, text, "\n".join(lines))

"""Methods for what lies too deep for a breadth-first search. They sample, so they never support `holds`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker._base.notes import tell_so_far, warn_cannot_hold
from tidegauge.checker._base.sliced import Sliced, only_smaller_text
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.search import compiled
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck, Faulty
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.replayer import Replayer
from tidegauge.checker._decide.methods.searches import first_states
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model.errors import ModelError, ModelFault, UsageError

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.width.search import Width

#: From this size on, proving symmetry and compiling a breadth-first search take longer than most bugs do to find.
HUGE: Final = 80_000
_FAULT: Final = "A reachable step leaves its domain, so nothing can be proved; `tidegauge simulate` may show it."


def width_of(check: BoundedCheck) -> Width:
    """Makes the search. It has no use for symmetry, but takes the code that a breadth-first search has compiled."""
    from tidegauge.checker._heuristics.width.search import Width

    options, clock = check.options, check.clock
    if check.short_search or check.size < HUGE:
        return Width(check.prepared, options, clock)
    return Width(compiled(replace(check.with_coverage_goals, progress=()), None, options, clock), options, clock)


def unless_in_vain(check: BoundedCheck, states: int, plan: Plan) -> Iterator[Evidence]:
    """Run a plan that samples up to so many states, unless an earlier run has done so in vain."""
    return _with_negative_cache(check, states, check.evidence_of(plan))


def width_unless_in_vain(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    return _with_negative_cache(check, states, width(check, states))


def _with_negative_cache(check: BoundedCheck, states: int, turns: Iterator[Evidence]) -> Iterator[Evidence]:
    """Takes the turns, unless an earlier run has taken them in vain. So a stored proof needs no search."""
    _count(check, 0)
    if (taken := recall(check.options.kept(), key := check.key(__name__, states), set)) is not None:
        yield check.ran(taken)
        return
    yield from turns
    if not (check.refuted or check.has_fault or (check.account.sliced or Sliced()).only_smaller):
        yield check.ran(check.shared(width_of).taken)
        remember(check.options.kept(), key, check.taken)


def width(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Continues the width search for counterexamples, up to this many states in all."""
    while not check.has_fault and (goals := check.refutable):
        check.make_room(keep=(search := check.shared(width_of)))
        before = search.states
        trace = search.advance(states, [each.name for each in goals])
        _count(check, search.states - before)
        if trace is None:
            if search.met_fault:  # no error yet: a complete search might meet a counterexample first
                yield Faulty(check.scope, ())
                check.note(failure=_FAULT)
                warn_cannot_hold(check.clock.observer, _FAULT)
            return
        yield from sampled(check, trace)


def sampled(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Yields a counterexample as it was found, in case a limit comes, and then shortened."""
    yield check.reached(trace, QUICK)
    if check.is_searchable:
        yield check.reached(trace := check.shared(width_of).shrunk(trace), QUICK)
    if check.options.method != QUICK:
        found = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
        tell_so_far(check.clock.observer, f"{found} A shortest trace may take long; --method quick shows this one.")
    elif (short := check.short_search) and len(trace.steps) <= short.counts.explored.depth + 1:
        yield from first_states(check, 10 * short.budget)  # a shortest one is near


def _untried(check: BoundedCheck) -> Iterator[Mapping[str, int]]:
    return iter(traits_of(check.spec.protocol_source).smaller_bounds() if check.spec else ())


def smaller_bounds(check: BoundedCheck, states: int, most: int | None = None) -> Iterator[Evidence]:
    """Tries the next of them. A counterexample counts only if it carries over to the spec's own bounds."""
    for bounds in islice(check.shared(_untried), most):
        if check.refutable:
            yield from _at(check, bounds, states)


def next_smaller_bounds(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    return smaller_bounds(check, states, most=1)


def carried_over(check: BoundedCheck, trace: Trace, bounds: Mapping[str, int]) -> Iterator[Evidence]:
    """Replays a counterexample from smaller bounds. If that fails, the report warns of it."""
    with check.clock.phase("replaying"):
        own, name, depth = Replayer(check.protocol).lifted(trace), trace.predicate.name, check.options.depth
    if own is None and name not in (known := (check.account.sliced or Sliced()).only_smaller):
        _count(check, 0, only_smaller={**known, name: dict(bounds)})
        warn_cannot_hold(check.clock.observer, only_smaller_text(name, dict(bounds)))
    elif own and (depth is None or len(own.steps) < depth):
        _count(check, 0, found_at=dict(bounds))
        yield from sampled(check, own)


def _at(check: BoundedCheck, bounds: Mapping[str, int], states: int) -> Iterator[Evidence]:
    from tidegauge.checker._heuristics.width.search import Width

    options, clock, names = check.options, check.clock, [each.name for each in check.refutable]
    assert check.spec is not None
    try:
        with clock.phase("staging"):
            protocol = check.spec._resized(bounds).full_protocol().selecting(names, ())
    except (UsageError, ModelError, ModelFault):  # the rules need these bounds: a query may name the third replica
        return
    search = Width(compiled(protocol, None, options, clock), options, clock)
    trace = search.advance(states, names)
    _count(check, search.states)
    if trace is None:
        return
    try:
        trace = search.shrunk(trace)
    except KeyboardInterrupt:
        if long := Replayer(check.protocol).lifted(trace):
            yield check.reached(long, QUICK)
        raise
    yield from carried_over(check, trace, bounds)


def _count(check: BoundedCheck, states: int, **more: Any) -> None:
    old = check.account.sliced or Sliced()
    check.note(sliced=replace(old, slices=old.slices + bool(states), states=old.states + states, **more))


def sampled_witnesses(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    while names := [each.name for each in check.unreached]:
        if (trace := check.shared(width_of).advance(states, names)) is None:
            return
        yield check.reached(check.shared(width_of).shrunk(trace), QUICK)

"""Methods for what lies too deep for a breadth-first search. They sample, so they never support `holds`.

The *width search* (`_heuristics/width/`) keeps only a sample of the states, and so gets much deeper. It also runs at
smaller bounds, where states are cheaper. A trace from there counts only if it *carries over*, that is, if it can be
replayed at the spec's own bounds.
"""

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
from tidegauge.checker._decide.groups.bounded import BoundedCheck, Faulty, names_of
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
    """Make the width search that a check's methods share.

    It has no use for symmetry. But unless the model is huge, it shares the code of the breadth-first search."""
    from tidegauge.checker._heuristics.width.search import Width

    if check.short_search or check.size < HUGE:
        prepared = check.prepared
    else:
        prepared = compiled(check.without_liveness, None, check.options, check.clock)
    return Width(prepared, check.options, check.clock)


def unless_in_vain(check: BoundedCheck, states: int, plan: Plan) -> Iterator[Evidence]:
    """Run a plan that samples up to so many states, unless the cache says that this has found nothing before."""
    return _with_negative_cache(check, states, check.evidence_of(plan))


def width_unless_in_vain(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Sample up to so many states, unless the cache says that this has found nothing before."""
    return _with_negative_cache(check, states, width(check, states))


def _with_negative_cache(check: BoundedCheck, states: int, sampling: Iterator[Evidence]) -> Iterator[Evidence]:
    """Run the sampling, and store the actions that it saw if it finds nothing. So a stored proof needs no search."""
    _count(check, 0)  # the account says that samples were taken, also if the store has them
    key = check.key(__name__, states)
    if (taken := recall(check.cache, key, set)) is not None:
        yield check.ran(taken)
        return
    yield from sampling
    has_found = check.refuted or check.has_fault or _so_far(check).only_smaller
    if not has_found:
        yield check.ran(check.shared(width_of).taken)
        remember(check.cache, key, check.taken)


def width(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Continue the width search for counterexamples, up to this many states in all."""
    while not check.has_fault and (goals := check.refutable):
        search = check.shared(width_of)
        check.make_room(keep=search)
        before = search.states
        trace = search.advance(states, names_of(goals))
        _count(check, search.states - before)
        if trace is None:
            if search.met_fault:  # no error yet: a complete search might meet a counterexample first
                yield Faulty(check.scope, ())
                check.note(failure=_FAULT)
                warn_cannot_hold(check.clock.observer, _FAULT)
            return
        yield from sampled(check, trace)


def sampled(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Yield a sampled counterexample as it was found, in case a limit comes, and then shortened."""
    yield check.reached(trace, QUICK)
    if check.is_searchable:
        trace = check.shared(width_of).shrunk(trace)
        yield check.reached(trace, QUICK)
    short = check.short_search
    if not check.is_quick:
        found = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
        tell_so_far(check.clock.observer, f"{found} A shortest trace may take long; --method quick shows this one.")
    elif short and len(trace.steps) <= short.counts.explored.depth + 1:
        # The trace is at most one level deeper than the short search got, so a longer search may find a shortest one.
        yield from first_states(check, 10 * short.budget)


def _untried(check: BoundedCheck) -> Iterator[Mapping[str, int]]:
    """Return the smaller bounds to try. The methods share this iterator, so each is tried once."""
    if check.spec is None:
        return iter(())
    return iter(traits_of(check.spec.protocol_source).smaller_bounds())


def smaller_bounds(check: BoundedCheck, states: int, most: int | None = None) -> Iterator[Evidence]:
    """Sample at the smaller bounds that are left, or at `most` of them.

    A counterexample counts only if it carries over to the spec's own bounds."""
    for bounds in islice(check.shared(_untried), most):
        if check.refutable:
            yield from _sampled_at(check, bounds, states)


def next_smaller_bounds(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    return smaller_bounds(check, states, most=1)


def carried_over(check: BoundedCheck, trace: Trace, bounds: Mapping[str, int]) -> Iterator[Evidence]:
    """Replay a counterexample from these smaller bounds. If that fails, warn of it, once for each invariant."""
    with check.clock.phase("replaying"):
        replayed = Replayer(check.protocol).carry_over(trace)
    name = trace.predicate.name
    warned = _so_far(check).only_smaller
    if replayed is None and name not in warned:
        _count(check, 0, only_smaller={**warned, name: dict(bounds)})
        warn_cannot_hold(check.clock.observer, only_smaller_text(name, dict(bounds)))
    elif replayed and check.is_within_depth(replayed):
        _count(check, 0, found_at=dict(bounds))
        yield from sampled(check, replayed)


def _sampled_at(check: BoundedCheck, bounds: Mapping[str, int], states: int) -> Iterator[Evidence]:
    """Stage the spec at these bounds, and make a width search of its own there."""
    from tidegauge.checker._heuristics.width.search import Width

    clock = check.clock
    names = names_of(check.refutable)
    assert check.spec is not None
    try:
        with clock.phase("staging"):
            protocol = check.spec._resized(bounds).full_protocol().selecting(names, ())
    except (UsageError, ModelError, ModelFault):  # the spec needs larger bounds: a query may name the third replica
        return
    search = Width(compiled(protocol, None, check.options, clock), check.options, clock)
    trace = search.advance(states, names)
    _count(check, search.states)
    if trace is None:
        return
    try:
        trace = search.shrunk(trace)
    except KeyboardInterrupt:  # a long counterexample is better than none
        if unshortened := Replayer(check.protocol).carry_over(trace):
            yield check.reached(unshortened, QUICK)
        raise
    yield from carried_over(check, trace, bounds)


def _so_far(check: BoundedCheck) -> Sliced:
    """Return the account of the sampling so far.

    It counts the states, and in `slices` the turns. `only_smaller` has the violations that did not carry over."""
    return check.account.sliced or Sliced()


def _count(check: BoundedCheck, states: int, **more: Any) -> None:
    """Add so many sampled states to that account, and set `more` of its fields."""
    old = _so_far(check)
    check.note(sliced=replace(old, slices=old.slices + bool(states), states=old.states + states, **more))


def sampled_witnesses(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Continue the width search for the unreached witnesses, up to this many states in all."""
    while names := names_of(check.unreached):
        search = check.shared(width_of)
        trace = search.advance(states, names)
        if trace is None:
            return
        yield check.reached(trace, QUICK)  # in case Ctrl-C comes
        yield check.reached(search.shrunk(trace), QUICK)

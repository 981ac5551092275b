"""Methods for what lies too deep for a breadth-first search. They sample, so they never support `holds`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import chain, islice
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.known_runs import stored_witnesses
from tidegauge.checker._decide.replayer import Replayer
from tidegauge.checker._decide.searches import SECOND_SEARCH, SHORT, first_states, trial_search
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.verdict import Evidence
from tidegauge.checker._internal.notes import tell_so_far, warn_cannot_hold
from tidegauge.checker._internal.sliced import Sliced, only_smaller_text
from tidegauge.checker.options import QUICK
from tidegauge.checker.search import compiled
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.text import steps_text
from tidegauge.checker.trace import Trace
from tidegauge.model.errors import ModelError, ModelFault, UsageError

if TYPE_CHECKING:
    from tidegauge.checker._width.search import Width

#: Before the proof, a model gets its size² / this many states, so that they take less time than the proof would.
PROOF_SCALE: Final = 640
MOST_BEFORE_PROOF: Final = 10_000_000
_WORTH_COMPILING: Final = 20_000
#: No method takes the shared search further, so a witness is found whether or not the store has spared earlier turns.
MOST_SAMPLED: Final = 20_000_000
#: After a failed proof, most bugs are found within this many.
SHORT_TURN: Final = 4_000_000
#: For actions, and at each of the smaller bounds.
BRIEFLY: Final = 3_000_000
#: From this size on, proving symmetry and compiling a breadth-first search take longer than most bugs do to find.
HUGE: Final = 80_000
_FIRST_TURN: Final = 2_000_000
#: From this size on, as with five replicas, smaller bounds come first.
_VAST: Final = 300_000
#: The steps that the short search of a huge model may reach.
_SHALLOW: Final = 5
_FAULT: Final = "A reachable step leaves its domain, so nothing can be proved; `tidegauge simulate` may show it."


def width_of(inquiry: Inquiry) -> Width:
    """It has no use for symmetry, but takes the code that a breadth-first search has compiled."""
    from tidegauge.checker._width.search import Width

    options, clock = inquiry.options, inquiry.clock
    if inquiry.opening or inquiry.size < HUGE:
        return Width(inquiry.prepared, options, clock)
    return Width(compiled(replace(inquiry.watched, progress=()), None, options, clock), options, clock)


def before_search(inquiry: Inquiry) -> Iterator[Evidence]:
    """A huge model is taken to be large, without waiting for the short search to show it."""
    is_open = inquiry.refutable and (not inquiry.is_shipped or inquiry.expected_violated)
    if inquiry.size < HUGE or not is_open or (inquiry.options.max_states or SHORT) < SHORT:
        return
    inquiry.is_large = True
    turns = chain(width(inquiry, _FIRST_TURN), smaller_bounds(inquiry, 1), width(inquiry, _budget(inquiry)))
    yield from _unless_in_vain(inquiry, turns if inquiry.size < _VAST else chain(smaller_bounds(inquiry), turns))
    if any(trace and len(trace.steps) <= _SHALLOW for trace in map(inquiry.trace_to, inquiry.refuted)):
        yield from first_states(inquiry, SHORT)


def before_proof(inquiry: Inquiry) -> Iterator[Evidence]:
    if inquiry.is_large and inquiry.size < HUGE:
        yield from _unless_in_vain(inquiry, width(inquiry, _budget(inquiry)))


def _budget(inquiry: Inquiry) -> int:
    usual = MOST_BEFORE_PROOF if inquiry.size >= HUGE else int(inquiry.size**2 / PROOF_SCALE)
    return max(usual, SHORT_TURN * inquiry.is_suspect)


def _unless_in_vain(inquiry: Inquiry, turns: Iterator[Evidence]) -> Iterator[Evidence]:
    """If they find nothing, that is stored, so that a stored proof needs no search."""
    _count(inquiry, 0)
    if (states := _budget(inquiry)) < _WORTH_COMPILING:
        return
    if (taken := recall(inquiry.options.kept(), key := inquiry.key(__name__, states), set)) is not None:
        yield inquiry.ran(taken)
        return
    yield from turns
    if not (inquiry.refuted or inquiry.has_fault or (inquiry.account.sliced or Sliced()).only_smaller):
        yield inquiry.ran(inquiry.shared(width_of).taken)
        remember(inquiry.options.kept(), key, inquiry.taken)


def width(inquiry: Inquiry, states: int) -> Iterator[Evidence]:
    """Continues the width search for counterexamples, up to this many states in all."""
    while inquiry.is_large and not inquiry.has_fault and (goals := inquiry.refutable):
        inquiry.make_room(keep=(search := inquiry.shared(width_of)))
        before = search.states
        trace = search.advance(states, [each.name for each in goals])
        _count(inquiry, search.states - before)
        if trace is None:
            # No error yet: a complete search might meet a counterexample first.
            if search.met_fault and not inquiry.has_fault:
                inquiry.has_fault = True
                inquiry.note(failure=_FAULT)
                warn_cannot_hold(inquiry.clock.observer, _FAULT)
            return
        yield from sampled(inquiry, trace)


def brief_width(inquiry: Inquiry) -> Iterator[Evidence]:
    """In a model that is known to be large."""
    inquiry.is_large = True
    yield from width(inquiry, min(BRIEFLY, inquiry.options.max_states or BRIEFLY))


def sampled(inquiry: Inquiry, trace: Trace) -> Iterator[Evidence]:
    """A counterexample as it was found, in case a limit comes, and then shortened."""
    yield inquiry.reached(trace, QUICK)
    if inquiry.is_searchable:
        yield inquiry.reached(trace := inquiry.shared(width_of).shrunk(trace), QUICK)
    if inquiry.options.method != QUICK:
        found = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
        tell_so_far(inquiry.clock.observer, f"{found} A shortest trace may take long; --method quick shows this one.")
    elif inquiry.opening and len(trace.steps) <= inquiry.opening.explored.depth + 1:  # a shortest one is near
        yield from first_states(inquiry, 10 * SHORT)


def _untried(inquiry: Inquiry) -> Iterator[Mapping[str, int]]:
    return iter(traits_of(inquiry.spec.protocol_source).smaller_bounds() if inquiry.spec else ())


def smaller_bounds(inquiry: Inquiry, most: int | None = None) -> Iterator[Evidence]:
    """Tries the next of them. A counterexample counts only if it carries over to the spec's own bounds."""
    for bounds in islice(inquiry.shared(_untried), most) if inquiry.is_large else ():
        if not inquiry.refutable or (trace := _at(inquiry, bounds)) is None:
            continue
        with inquiry.clock.phase("replaying"):
            own, name, depth = Replayer(inquiry.protocol).lifted(trace), trace.predicate.name, inquiry.options.depth
        if own is None and name not in (known := (inquiry.account.sliced or Sliced()).only_smaller):
            _count(inquiry, 0, only_smaller={**known, name: dict(bounds)})
            warn_cannot_hold(inquiry.clock.observer, only_smaller_text(name, dict(bounds)))
        elif own and (depth is None or len(own.steps) < depth):
            _count(inquiry, 0, found_at=dict(bounds))
            yield from sampled(inquiry, own)


def _at(inquiry: Inquiry, bounds: Mapping[str, int]) -> Trace | None:
    from tidegauge.checker._width.search import Width

    options, clock, names = inquiry.options, inquiry.clock, [each.name for each in inquiry.refutable]
    assert inquiry.spec is not None
    try:
        with clock.phase("staging"):
            protocol = inquiry.spec._resized(bounds).full_protocol().selecting(names, ())
    except (UsageError, ModelError, ModelFault):  # the rules need these bounds: a query may name the third replica
        return None
    search = Width(compiled(protocol, None, options, clock), options, clock)
    trace = search.advance(BRIEFLY, names)
    _count(inquiry, search.states)
    return trace and search.shrunk(trace)


def _count(inquiry: Inquiry, states: int, **more: Any) -> None:
    old = inquiry.account.sliced or Sliced()
    inquiry.note(sliced=replace(old, slices=old.slices + bool(states), states=old.states + states, **more))


def witnesses(inquiry: Inquiry) -> Iterator[Evidence]:
    """If nothing else needs a search. A query asks for a shortest trace, and a small model is simply searched."""
    if inquiry.unproved or inquiry.protocol.progress or inquiry.sought:
        return
    if len(stored := stored_witnesses(inquiry)) == len(inquiry.unreached):
        yield from stored
    elif inquiry.is_large:
        yield from trial_search(inquiry, SECOND_SEARCH)
        yield from () if inquiry.searched else stored
        while not inquiry.searched and (names := [each.name for each in inquiry.unreached]):
            if (trace := inquiry.shared(width_of).advance(MOST_SAMPLED, names)) is None:
                return
            yield inquiry.reached(inquiry.shared(width_of).shrunk(trace), QUICK)

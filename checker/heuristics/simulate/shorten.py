"""Shortens the trace of a random walk for `simulation.py`, so that a user can read it.

A walk takes many steps that have nothing to do with the violation that it reaches. These are removed first. A
breadth-first search then finds the shortest trace that uses only the remaining steps. The result is not always a
shortest counterexample, since that would take a search among all steps, which the walks were meant to avoid.

A trace ends where an invariant is violated, or where a witness (a condition that some run should reach) is true.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker.core.search.exhaustive import prepare
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.completion import completed
from tidegauge.checker.heuristics.width.idle_steps import without_idle
from tidegauge.checker.options import Options
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging.step_invariants import over_steps

MOST_STATES: Final = 2**20
"""The most states that are searched for a shorter trace: a moment's work."""


def shortened(trace: Trace, options: Options) -> Trace:
    """Return a trace that is no longer, from the same initial state to the same invariant's violation or witness."""
    # Drop chunks of steps for as long as the rest still reaches the target. `replay` makes a trace of what is left.
    needed_steps = without_idle(trace, trace.steps)
    # If the invariant is about a step, the trace is completed with the step that violates it.
    return _search_among_own_steps(
        completed(replay(trace.protocol, trace.predicate, trace.states[0], needed_steps)), options
    )


def _search_among_own_steps(trace: Trace, options: Options) -> Trace:
    """Return the shortest trace that uses only this trace's steps, in any order and any number of times.

    Return the trace itself if that search has too many states.
    """
    restricted = _restrict_to_trace(trace)
    # `prepare` compiles the protocol. With only some replicas' steps, it is no longer symmetric.
    # The mask stops the search at the first predicate, which is the only one.
    search = prepare(restricted, replace(options, symmetry="off")).search(
        replace(options, max_states=MOST_STATES, depth=len(trace.steps)), stop_mask=1
    )
    shortest = search.trace_to((*restricted.invariants, *restricted.witnesses)[0])
    if shortest is None:
        return trace
    protocol = trace.protocol
    # The restricted protocol numbers its steps anew, so find the originals by action and arguments.
    steps = [protocol.steps[protocol.step_numbers[step.action, step.arguments]] for step in shortest.steps]
    return replay(protocol, trace.predicate, trace.states[0], steps)


def _restrict_to_trace(trace: Trace) -> Protocol:
    """Return the protocol with only the trace's steps, its first state and its predicate."""
    used_numbers = sorted({step.number for step in trace.steps})
    steps = tuple(
        replace(trace.protocol.steps[number], number=new_number) for new_number, number in enumerate(used_numbers)
    )
    invariants_and_witnesses = ([], [trace.predicate.name]) if trace.is_of_witness else ([trace.predicate.name], [])
    restricted = trace.protocol.selecting(*invariants_and_witnesses)
    # An invariant about steps is stored as "no step from this state violates it", so `over_steps` rebuilds it.
    return replace(
        restricted, steps=steps, invariants=over_steps(restricted.invariants, steps), initial=(trace.states[0],)
    )

"""Shortens a trace: removes unneeded steps, then finds the shortest trace that uses only the remaining ones.

A random walk does a lot that has nothing to do with the violation it comes to. What is left is not always a shortest
counterexample: that takes a search among all steps, which is what a walk was to spare.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._core.search import prepare
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._core.trace.completion import completed
from tidegauge.checker._heuristics.simulate.walks import without_idle
from tidegauge.checker.options import Options
from tidegauge.model.language._internal.step_invariants import over_steps
from tidegauge.model.language.protocol import Protocol

MOST_STATES: Final = 2**20
"""The most states that are searched for a shorter trace: a moment's work."""


def shortened(trace: Trace, options: Options) -> Trace:
    """A trace from the same initial state to where the same predicate is met, with as many steps or fewer."""
    needed = without_idle(trace, trace.steps)
    return _shortest_with(completed(replay(trace.protocol, trace.predicate, trace.states[0], needed)), options)


def _shortest_with(trace: Trace, options: Options) -> Trace:
    """The shortest trace to the same target that takes no other steps, in any order and any number of times; the trace
    itself if such traces have too many states."""
    own = _restricted(trace)
    search = prepare(own, replace(options, symmetry="off")).search(
        replace(options, max_states=MOST_STATES, depth=len(trace.steps)), stop_mask=1
    )
    found = search.trace_to((*own.invariants, *own.witnesses)[0])
    if found is None:
        return trace
    protocol = trace.protocol
    steps = [protocol.steps[protocol.step_numbers[step.action, step.arguments]] for step in found.steps]
    return replay(protocol, trace.predicate, trace.states[0], steps)


def _restricted(trace: Trace) -> Protocol:
    """The protocol with nothing but the steps of a trace, its first state and its predicate."""
    used = sorted({step.number for step in trace.steps})
    steps = tuple(replace(trace.protocol.steps[number], number=place) for place, number in enumerate(used))
    names = ([], [trace.predicate.name]) if trace.is_of_witness else ([trace.predicate.name], [])
    own = trace.protocol.selecting(*names)
    return replace(own, steps=steps, invariants=over_steps(own.invariants, steps), initial=(trace.states[0],))

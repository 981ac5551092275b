"""Carries a counterexample from smaller bounds over to larger ones."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from typing import Final

from tidegauge.checker.trace import Trace, replay
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import apply, enabled, step_text, successors
from tidegauge.model.language.protocol import Protocol, State, Step

MOST_PREFIXES: Final = 300


def lifted(trace: Trace, protocol: Protocol) -> Trace | None:
    """The same steps as a counterexample of `protocol`, after a few others that put the further replicas out of the
    way: for example, the controller fences the third broker and the leader hears of it. None if that fails."""
    named = {step_text(protocol, step): step for step in protocol.steps}
    texts = [step_text(trace.protocol, step) for step in trace.steps]
    if not all(text in named for text in texts):
        return None
    predicate = protocol.invariants[protocol.invariant_names.index(trace.predicate.name)]
    shared = {step_text(trace.protocol, step) for step in trace.protocol.steps}
    further = {step.number for text, step in named.items() if text not in shared}
    steps = [named[text] for text in texts]
    for start, prefix, state in islice(_prefixes(protocol, further), MOST_PREFIXES):
        with suppress(ModelFault):
            if _can_take(protocol, state, steps):
                found = replay(protocol, predicate, start, [*prefix, *steps])
                if found.is_counterexample:
                    return found
    return None


def _can_take(protocol: Protocol, state: State, steps: Sequence[Step]) -> bool:
    for step in steps:
        if not enabled(step, state):
            return False
        state = apply(protocol, step, state)
    return True


def _prefixes(protocol: Protocol, further: set[int]) -> Iterator[tuple[State, Sequence[Step], State]]:
    """Breadth first, each between its first and last state. They begin with a step that only the larger protocol has,
    and consist of fair steps."""
    fair = {step.number for step in protocol.steps if protocol.action_named[step.action].fairness}
    waiting: list[tuple[State, tuple[Step, ...], State]] = [(start, (), start) for start in protocol.initial]
    seen = set(protocol.initial)
    yield from tuple(waiting)
    for start, prefix, state in waiting:
        with suppress(ModelFault):
            for step, after in successors(protocol, state):
                if step.number in fair and (prefix or step.number in further) and after not in seen:
                    seen.add(after)
                    waiting.append((start, (*prefix, step), after))
                    yield waiting[-1]

"""What random walks can say of progress: that they have come to where everything may stop, and a promise is not kept.

No walk is long enough to see what goes on for ever. But where nothing is waited for any more, a run may end, and what
is owed there stays owed. That is a condition of the state, and so an invariant like any other.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.trace import Trace, replay
from tidegauge.model.language.asking import moves
from tidegauge.model.language.expr import TRUE, Expr, conjunction, disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, ProgressPromise, Protocol


def with_stops(protocol: Protocol) -> Protocol:
    """The protocol with an invariant for each promise of progress, of the same name: where everything may stop, the
    promise is kept. Promises for which there is no room are left as they are."""
    room = PREDICATE_LIMIT - len(protocol.invariants) - len(protocol.witnesses)
    stops = (_kept_at_stops(protocol, promise) for promise in protocol.progress[:room])
    return replace(protocol, invariants=(*protocol.invariants, *stops), progress=protocol.progress[room:])


def as_run(trace: Trace, protocol: Protocol, promise: ProgressPromise) -> Trace:
    """A trace to a violation of such an invariant, as one of the promise itself: it may stop at its end for ever."""
    loop = len(trace.steps) if promise.wants_fairness else None
    return replay(protocol, promise, trace.states[0], trace.steps, loop)


def _kept_at_stops(protocol: Protocol, promise: ProgressPromise) -> Predicate:
    """What is owed is taken from the last state alone, so that some violations are not seen."""
    is_owed = disjunction(_owed_at_stop(protocol, each) for each in promise.conjuncts)
    return Predicate(promise.name, Formula(Shape.ATOM, negate(is_owed)), promise.place, promise.summary)


def _owed_at_stop(protocol: Protocol, promise: ProgressPromise) -> Expr:
    waits = promise.wants_fairness and (promise.undisturbed or not protocol.goes_on)
    fair = [step for some in protocol.awaited for step in some]
    steps = fair if waits else [replace(step, fair_where=TRUE) for step in protocol.steps]
    goes_on = disjunction(moves(step, protocol.cells) for step in steps)
    premise = TRUE if promise.premise is None else promise.premise.expr
    return conjunction((negate(goes_on), premise, negate(promise.expr)))

"""Progress properties in random walks: a walk can reach a state where the system may stop with a property unsatisfied.

No walk is long enough to observe infinite behaviour. But where no fair step is enabled, a run may end, and a goal that
is pending there stays pending. That is a condition on the state, and so an invariant like any other.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._core.trace import Trace, replay
from tidegauge.model.language._internal.recovery import Recovery
from tidegauge.model.language.asking import moves
from tidegauge.model.language.expr import FALSE, TRUE, Expr, conjunction, disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import PREDICATE_LIMIT, LivenessProperty, Predicate, Protocol


def with_stops(protocol: Protocol) -> Protocol:
    """The protocol with an invariant of the same name for each progress property: wherever the system may stop, the
    property is satisfied. Properties beyond the limit on predicates are left as they are."""
    room = PREDICATE_LIMIT - len(protocol.invariants) - len(protocol.witnesses)
    stops = (_kept_at_stops(protocol, liveness) for liveness in protocol.progress[:room])
    return replace(protocol, invariants=(*protocol.invariants, *stops), progress=protocol.progress[room:])


def as_run(trace: Trace, protocol: Protocol, liveness: LivenessProperty) -> Trace:
    """A counterexample to such an invariant, as one to the property itself: the run may stutter at its end for ever."""
    loop = len(trace.steps) if liveness.wants_fairness else None
    return replay(protocol, liveness, trace.states[0], trace.steps, loop)


def _kept_at_stops(protocol: Protocol, liveness: LivenessProperty) -> Predicate:
    """The pending goal is derived from the last state alone, so some violations are missed."""
    is_owed = disjunction(_owed_at_stop(protocol, each) for each in liveness.conjuncts)
    return Predicate(liveness.name, Formula(Shape.ATOM, negate(is_owed)), liveness.place, liveness.summary)


def _owed_at_stop(protocol: Protocol, liveness: LivenessProperty) -> Expr:
    if isinstance(liveness, Recovery):  # a walk may have stopped at a bound
        return FALSE
    waits = liveness.wants_fairness and (liveness.undisturbed or not protocol.goes_on)
    fair = [step for some in protocol.awaited for step in some]
    steps = fair if waits else [replace(step, fair_where=TRUE) for step in protocol.steps]
    goes_on = disjunction(moves(step, protocol.cells) for step in steps)
    premise = TRUE if liveness.premise is None else liveness.premise.expr
    return conjunction((negate(goes_on), premise, negate(liveness.expr)))

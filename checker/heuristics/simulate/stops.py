"""Lets random walks find violations of liveness properties (`protocol.progress`), by turning them into invariants.

No walk is long enough to observe infinite behaviour. But a run may end where no fair step is enabled, and a goal that
is pending there stays pending. For example, "a leader is eventually elected" fails in a state that has no leader and no
enabled fair step. That is a condition on one state, so `simulation.py` can test it like any invariant.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.core.trace import Trace, replay
from tidegauge.model.language.enabledness import moves
from tidegauge.model.language.expr import FALSE, TRUE, Expr, conjunction, disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import PREDICATE_LIMIT, LivenessProperty, Predicate, Protocol
from tidegauge.model.language.recovery import Recovery


def with_stops(protocol: Protocol) -> Protocol:
    """Replace each liveness property with an invariant of the same name: no goal is pending where the system may stop.

    Properties beyond the limit on the number of predicates are left as they are.
    """
    free_slots = PREDICATE_LIMIT - len(protocol.invariants) - len(protocol.witnesses)
    stop_invariants = (_build_stop_invariant(protocol, liveness) for liveness in protocol.progress[:free_slots])
    return replace(
        protocol, invariants=(*protocol.invariants, *stop_invariants), progress=protocol.progress[free_slots:]
    )


def as_run(trace: Trace, protocol: Protocol, liveness: LivenessProperty) -> Trace:
    """Turn a violation of such an invariant into a violation of the property: a run that stays in its last state."""
    # A property about fair runs is refuted by an infinite run, so the trace loops at its last state. A property that
    # only asks whether a goal stays reachable needs no loop.
    loop_start = len(trace.steps) if liveness.wants_fairness else None
    return replay(protocol, liveness, trace.states[0], trace.steps, loop_start)


def _build_stop_invariant(protocol: Protocol, liveness: LivenessProperty) -> Predicate:
    """Build the invariant for one property. It sees only the last state, so it misses goals that an earlier state
    raised.
    """
    # A property may consist of several claims, each of the form "the premise leads to the goal".
    stops_too_early = disjunction(_stops_with_pending_goal(protocol, conjunct) for conjunct in liveness.conjuncts)
    return Predicate(liveness.name, Formula(Shape.ATOM, negate(stops_too_early)), liveness.place, liveness.summary)


def _stops_with_pending_goal(protocol: Protocol, liveness: LivenessProperty) -> Expr:
    """Return the condition that the system may stop in a state where the property's premise holds and its goal does
    not.
    """
    # A walk may have stopped at a bound of the model, which says nothing about the ability to recover.
    if isinstance(liveness, Recovery):
        return FALSE
    # `goes_on` is the assumption that the system never stops while any step is possible. Under it, or for a property
    # that ignores fairness, every step counts as fair. An `undisturbed` property does without that assumption.
    only_fair_steps_count = liveness.wants_fairness and (liveness.undisturbed or not protocol.goes_on)
    # `awaited` has the fair steps, grouped by their fairness constraint. A step is fair only where `fair_where` holds.
    fair_steps = [step for fairness_group in protocol.awaited for step in fairness_group]
    steps = fair_steps if only_fair_steps_count else [replace(step, fair_where=TRUE) for step in protocol.steps]
    # A step `moves` if it is enabled, is fair in this state, and would change the state.
    must_continue = disjunction(moves(step, protocol.cells) for step in steps)
    premise = TRUE if liveness.premise is None else liveness.premise.expr
    return conjunction((negate(must_continue), premise, negate(liveness.expr)))

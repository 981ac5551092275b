"""Lassos: traces that return to one of their own states, and so can repeat forever.

The evaluator decides here, state by state, whether such a run violates a liveness property. Its `expr` is the
*goal*, which must follow its `premise`, if it has one. A step is *awaited* where it is fair and changes the state.
`protocol.awaited` has the groups of steps that share one fairness condition.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.stuck import stall_at
from tidegauge.model.language._internal.recovery import Recovery
from tidegauge.model.language.evaluate import awaited, changes, evaluate, step_text, successors
from tidegauge.model.language.protocol import Course, Fairness, LivenessProperty, Protocol, State, Step

#: How many states may be examined to confirm that the goal is unreachable; few enough to be quick.
MOST_STATES: Final = 1_000


def refutes(
    protocol: Protocol, liveness: LivenessProperty, steps: Sequence[Step], states: Sequence[State], loop: int | None
) -> bool:
    """Whether a replayed trace violates a liveness property.

    Either it repeats forever from state number `loop`, or it ends where the goal is no longer reachable. For the
    latter, up to `MOST_STATES` states are examined.
    """
    if isinstance(liveness, Recovery):
        return loop is None and stall_at(protocol, liveness, states[-1]) is not None
    if loop is None:
        return not liveness.wants_fairness and _is_trap(protocol, liveness, states[-1])
    # The loop must close and be fair, and then the goal must be missed as the property forbids.
    missed = [not evaluate(liveness.expr, state) for state in states]
    if states[-1] != states[loop] or not _is_fair(protocol, steps[loop:], states[loop:]):
        return False
    # A protocol that `goes_on` may stop only where no step changes anything. An `undisturbed` property is only about
    # runs that end in awaited steps alone.
    must_go_on = protocol.goes_on and not liveness.undisturbed
    if must_go_on and loop == len(steps) and any(changes(protocol, step, states[-1]) for step in protocol.steps):
        return False  # the run stops, although it could go on
    if liveness.undisturbed and not all(map(partial(awaited, protocol), steps[loop:], states[loop:])):
        return False
    if liveness.course is Course.EVENTUALLY_ALWAYS:
        return any(missed[loop:])
    return all(missed[loop:]) and (liveness.premise is None or _is_pending(liveness, states, missed))


def _is_trap(protocol: Protocol, liveness: LivenessProperty, state: State) -> bool:
    """Whether a search of up to `MOST_STATES` states from this one finds no path to the goal."""
    known = {state: None}
    waiting = [state]
    while waiting and len(known) < MOST_STATES:
        state = waiting.pop()
        if evaluate(liveness.expr, state):
            return False
        unvisited = [after for _, after in successors(protocol, state) if after not in known]
        known.update(dict.fromkeys(unvisited))
        waiting += unvisited
    return not any(evaluate(liveness.expr, state) for state in waiting)


def _is_pending(liveness: LivenessProperty, states: Sequence[State], missed: Sequence[bool]) -> bool:
    """Whether the premise holds in a state after which the goal is never met."""
    last_met = max((number for number, miss in enumerate(missed) if not miss), default=-1)
    premise = liveness.premise
    return premise is not None and any(evaluate(premise.expr, state) for state in states[last_met + 1 :])


def _is_fair(protocol: Protocol, steps: Sequence[Step], states: Sequence[State]) -> bool:
    """Whether repeating this loop forever satisfies every fairness condition."""
    return all(_is_fair_to(protocol, group, steps, states) for group in protocol.awaited)


def _is_fair_to(protocol: Protocol, group: Sequence[Step], steps: Sequence[Step], states: Sequence[State]) -> bool:
    """Whether the loop is fair to a group of steps: it takes any one of them, or fairness does not require it to."""
    waiting = [[step for step in group if awaited(protocol, step, state)] for state in states]
    if any(taken in waits for taken, waits in zip(steps, waiting, strict=False)):
        return True
    is_strong = protocol.action_named[group[0].action].fairness is Fairness.STRONG
    if is_strong:
        return not any(waiting)
    return not all(waiting)


# What would have to be fair for a run to be ruled out


def left_undone(
    protocol: Protocol, liveness: LivenessProperty, steps: Sequence[Step], states: Sequence[State]
) -> Iterator[str]:
    """Yield sentences on the steps that a run could have taken instead of looping forever or stopping.

    There is one each for steps without fairness, steps whose fairness other steps satisfy, and steps that weak fairness
    does not force.
    """
    unfair: list[Step] = []
    passed_over: list[Step] = []
    interrupted: list[Step] = []
    already_fair = {step for group in protocol.awaited if any(step in steps for step in group) for step in group}
    for step in (each for each in protocol.steps if each not in steps):
        waits = [awaited(protocol, step, state) for state in states]
        if any(waits):
            if step in already_fair:
                passed_over.append(step)
            else:
                interrupted.append(step)
        elif not liveness.undisturbed and all(changes(protocol, step, state) for state in states):
            unfair.append(step)
    if unfair:
        yield f"Continuously enabled, but not fair: {_named(protocol, unfair)}."
    if passed_over:
        what = _named(protocol, passed_over)
        yield f"Enabled, but fairness is satisfied by other steps of the same action: {what}."
    if interrupted:
        what = _named(protocol, interrupted)
        yield f"Enabled infinitely often but not continuously, so only strong fairness would force it: {what}."


def _named(protocol: Protocol, steps: Sequence[Step]) -> str:
    """List the steps by action. An action's only step is shown with its parameters."""
    by_action = {step.action: [each for each in steps if each.action == step.action] for step in steps}
    return listed([step_text(protocol, each[0]) if len(each) == 1 else name for name, each in by_action.items()])

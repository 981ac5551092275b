"""Confirms and explains counterexamples to liveness properties. `replay` calls `refutes` on each such trace.

Most are lassos: traces that return to one of their own states, and so can repeat forever. A run that just stops is a
lasso whose loop has no steps. With the goal (`expr`) "there is a leader", each kind of property is refuted like this:

    `Recovery`          no loop; no fault-free run from the last state gets a leader
    always reachable    no loop; no run at all from the last state gets a leader
    eventually always   some state of the loop has no leader
    always eventually   no state of the loop has a leader
    leads to            the same, and there has been no leader since a state in which the `premise` held

A loop must also be fair: it may not forever ignore an enabled step that the model marks as fair, such as an election.
`awaited(protocol, step, state)` says that a step is fair and enabled in a state, and would change it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.stuck import stall_at
from tidegauge.model.language.calls.wording import name_action, name_network_fault, name_step
from tidegauge.model.language.evaluate import awaited, changes, evaluate, successors
from tidegauge.model.language.protocol import Course, Fairness, LivenessProperty, Protocol, State, Step
from tidegauge.model.language.recovery import Recovery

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
        is_about_reachability = not liveness.wants_fairness
        return is_about_reachability and _is_trap(protocol, liveness, states[-1])
    misses_goal = [not evaluate(liveness.expr, state) for state in states]
    if not _may_repeat_forever(protocol, liveness, steps, states, loop):
        return False
    if liveness.course is Course.EVENTUALLY_ALWAYS:
        return any(misses_goal[loop:])
    return all(misses_goal[loop:]) and (
        liveness.premise is None or _has_unanswered_premise(liveness, states, misses_goal)
    )


def _may_repeat_forever(
    protocol: Protocol, liveness: LivenessProperty, steps: Sequence[Step], states: Sequence[State], loop: int
) -> bool:
    """Whether the loop closes, is fair, and gives a run to which the property applies."""
    if states[-1] != states[loop] or not _is_fair(protocol, steps[loop:], states[loop:]):
        return False
    if liveness.undisturbed:
        # The property says "once failures stop", so the loop may take only fair steps. The run may also stop where a
        # crash is still possible.
        return all(map(partial(awaited, protocol), steps[loop:], states[loop:]))
    run_stops = loop == len(steps)
    if run_stops and protocol.goes_on:  # this protocol declares that it never stops while any step can do something
        return not any(changes(protocol, step, states[-1]) for step in protocol.steps)
    return True


def _is_trap(protocol: Protocol, liveness: LivenessProperty, state: State) -> bool:
    """Whether a search of up to `MOST_STATES` states from this one finds no path to the goal.

    This is only a spot check of the complete search that found the trace. Beyond the limit, that search is trusted.
    """
    visited = {state: None}
    frontier = [state]
    while frontier and len(visited) < MOST_STATES:
        state = frontier.pop()
        if evaluate(liveness.expr, state):
            return False
        unvisited = [after for _, after in successors(protocol, state) if after not in visited]
        visited.update(dict.fromkeys(unvisited))
        frontier += unvisited
    return not any(evaluate(liveness.expr, state) for state in frontier)


def _has_unanswered_premise(liveness: LivenessProperty, states: Sequence[State], misses_goal: Sequence[bool]) -> bool:
    """Whether the premise holds in a state after which the goal is never met."""
    last_met = max((number for number, is_missed in enumerate(misses_goal) if not is_missed), default=-1)
    premise = liveness.premise
    return premise is not None and any(evaluate(premise.expr, state) for state in states[last_met + 1 :])


def _is_fair(protocol: Protocol, steps: Sequence[Step], states: Sequence[State]) -> bool:
    """Whether repeating this loop forever satisfies every fairness condition."""
    fairness_groups = protocol.awaited  # the steps of a group share one fairness condition
    return all(_is_fair_to(protocol, group, steps, states) for group in fairness_groups)


def _is_fair_to(protocol: Protocol, group: Sequence[Step], steps: Sequence[Step], states: Sequence[State]) -> bool:
    """Whether the loop is fair to a group of steps: it takes any one of them, or fairness does not require it to."""
    enabled_by_state = [[step for step in group if awaited(protocol, step, state)] for state in states]
    if any(taken_step in enabled_steps for taken_step, enabled_steps in zip(steps, enabled_by_state, strict=False)):
        return True
    # Strong fairness forces a step that is enabled anywhere in the loop, and weak fairness one that always is.
    is_strong = protocol.action_named[group[0].action].fairness is Fairness.STRONG
    if is_strong:
        return not any(enabled_by_state)
    return not all(enabled_by_state)


# What would have to be fair for a run to be ruled out


def left_undone(
    protocol: Protocol, liveness: LivenessProperty, steps: Sequence[Step], states: Sequence[State]
) -> Iterator[str]:
    """Yield sentences on the steps that a run could have taken instead of looping forever or stopping.

    There is one each for steps without fairness, steps whose fairness other steps satisfy, and steps that weak fairness
    does not force.
    """
    unfair_steps: list[Step] = []
    bypassed_steps: list[Step] = []
    intermittent_steps: list[Step] = []
    satisfied_steps = {step for group in protocol.awaited if any(step in steps for step in group) for step in group}
    for step in (step for step in protocol.steps if step not in steps):
        enabled_by_state = [awaited(protocol, step, state) for state in states]
        if any(enabled_by_state):
            if step in satisfied_steps:
                bypassed_steps.append(step)
            else:
                intermittent_steps.append(step)
        elif not liveness.undisturbed and all(changes(protocol, step, state) for state in states):
            unfair_steps.append(step)
    if unfair_steps:
        yield f"Continuously enabled, but not fair: {_format_steps(protocol, unfair_steps)}."
    if bypassed_steps:
        step_list = _format_steps(protocol, bypassed_steps)
        yield f"Enabled, but fairness is satisfied by other steps of the same action: {step_list}."
    if intermittent_steps:
        step_list = _format_steps(protocol, intermittent_steps)
        yield f"Enabled infinitely often but not continuously, so only strong fairness would force it: {step_list}."


def _format_steps(protocol: Protocol, steps: Sequence[Step]) -> str:
    """List the steps by action. An action's only step is shown with its parameters."""
    by_action: dict[str, list[Step]] = {}
    for step in steps:
        by_action.setdefault(name_action(protocol.action_named[step.action]), []).append(step)
    return listed(
        [
            name_network_fault(protocol, group) or (name_step(protocol, group[0]) if len(group) == 1 else name)
            for name, group in by_action.items()
        ]
    )

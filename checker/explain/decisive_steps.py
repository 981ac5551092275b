"""Singles out a few steps of a counterexample in which most steps are new, so that blaming edits would say nothing.

One is a late or lost message that the run needs. The others are the last steps that assigned what the false condition
reads. No verdict depends on this file.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.reason import deciding_paths
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.calls.wording import find_call, list_deliveries
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.flights import Flight, record_messages
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.show import differences
from tidegauge.model.language.staging.step_invariants import StepInvariant


class DecisiveStep(NamedTuple):
    number: int
    fault: str  # completes "step 5 …"
    remark: str


def find_needed_message(trace: Trace) -> DecisiveStep | None:
    """Return the last timeout or loss without which the run does no harm, or else the last such delay."""
    history = record_messages(trace.protocol, trace.steps, trace.states)
    flights = sorted((*history.flights, *history.pauses), key=lambda flight: flight.ended or 0, reverse=True)
    with suppress(ModelFault):
        return next(_find_losses(trace, flights), None) or next(_find_delays(trace, flights), None)
    return None


def _find_losses(trace: Trace, flights: Sequence[Flight]) -> Iterator[DecisiveStep]:
    losses = {flight.ended: flight for flight in reversed(flights) if flight.is_lost}
    for number in range(len(trace.steps), 0, -1):
        action = trace.protocol.action_named[trace.steps[number - 1].action]
        if action._role is StepRole.TIMEOUT and (call := find_call(action)):
            fault = f"gives up the call of {call.wait}"
        elif action._is_fault and number in losses:
            fault = f"loses the {_name_message(losses[number])}"
        else:
            continue
        if not _does_harm(trace, [*trace.steps[: number - 1], *trace.steps[number:]]):
            yield DecisiveStep(number, fault, "Without it, the other steps would do no harm.")


def _find_delays(trace: Trace, flights: Sequence[Flight]) -> Iterator[DecisiveStep]:
    for flight in flights:
        # The step that handles a request after its timeout is not enabled any sooner.
        since = flight.abandoned or flight.sent
        if flight.ended and not flight.is_lost and flight.ended > since + 1:
            steps = [*trace.steps]
            steps.insert(since, steps.pop(flight.ended - 1))
            if enabled(steps[since], trace.states[since]) and not _does_harm(trace, steps):
                remark = f"It has waited since step {since}, and right after that step it would do no harm."
                call = find_call(trace.protocol.action_named[steps[since].action])
                is_pause = call and not call.handler
                fault = (
                    f"resumes late after {call.wait}" if call and is_pause else f"takes a late {_name_message(flight)}"
                )
                yield DecisiveStep(flight.ended, fault, remark)


def _name_message(flight: Flight) -> str:
    return flight.message.text if flight.message.is_answer else f"message {flight.message.text}"


def _does_harm(trace: Trace, steps: Sequence[Step]) -> bool:
    """Whether these steps violate the trace's invariant too.

    A message may now be delivered by another step, as when its caller still waits. Other disabled steps are left out.
    """
    state = trace.states[0]
    for planned_step in steps:
        candidates = [planned_step] if enabled(planned_step, state) else list_deliveries(trace.protocol, planned_step)
        if step := next((candidate for candidate in candidates if enabled(candidate, state)), None):
            before = state
            state = apply(trace.protocol, step, state)
            if not holds_on_arrival(trace.predicate, before, state):
                return True
    return False


def find_last_assignments(trace: Trace) -> Iterator[DecisiveStep]:
    """Yield the steps that gave the false condition its values, the latest first."""
    protocol = trace.protocol
    if isinstance(trace.predicate, StepInvariant):
        yield DecisiveStep(len(trace.steps), f"violates {trace.predicate.name}", "")
        return
    paths = deciding_paths(protocol, trace.states[-1], [trace.predicate.expr])
    for number in range(len(trace.steps), 0, -1):
        changes = differences(protocol, trace.states[number - 1], trace.states[number])
        if assigned := [change.path for change in changes if change.path in paths]:
            paths = [path for path in paths if path not in assigned]
            yield DecisiveStep(number, f"assigns {listed(assigned)}", f"It is the last to assign {listed(assigned)}.")

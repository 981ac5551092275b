"""Says in one sentence what a trace shows. That is its heading in the terminal, in pictures and in the explorer."""

from __future__ import annotations

from collections.abc import Sequence

from tidegauge.checker.base.text import (
    agreeing,
    listed,
    steps_text,
)
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.spec.lowered_bounds import describe_readings
from tidegauge.model.language.recovery import Recovery


def same_story(one: Trace, other: Trace) -> bool:
    """Whether two traces differ in nothing but the invariant."""
    return (one.states, one.steps, one.ending) == (other.states, other.steps, other.ending)


def heading(traces: Sequence[Trace], about: str) -> str:
    """`WeakIsr and StrongIsr are violated in published/kip-279, by the same 10 steps.`"""
    caveat = " A shorter trace may exist." if traces[0]._may_be_long and traces[0].steps else ""
    return _summarise_traces(traces, about + describe_lowering(traces[0])) + caveat


def describe_lowering(trace: Trace) -> str:
    """Return " with 100 read as 2" for a run of a lowered copy, so that nobody takes it for a run of the design."""
    readings = describe_readings(dict(trace.bounds) or (trace._spec.all_bounds() if trace._spec else {}))
    return readings and f" with {readings}"


def _summarise_traces(traces: Sequence[Trace], about: str) -> str:
    count = len(traces[0].steps)
    # steps with no property to violate or reach
    if traces[0].is_walk:
        name = traces[0]._scenario
        subject = f"The scenario {name}" if name else "A trace"
        return f"{subject} of {about}, {steps_text(count)}."
    names = listed([trace.predicate.name for trace in traces])
    # a liveness property
    if traces[0].is_about_runs:
        return f"{names} {agreeing(len(traces), 'are')} violated in {about}: {_describe_liveness_failure(traces[0])}."
    # The trace leads to a witness, a condition that some run must reach.
    if not traces[0].is_counterexample:
        return f"{names} {agreeing(len(traces), 'are')} reached in {about}, in {steps_text(count)}."
    are = agreeing(len(traces), "are")
    if not count:
        return f"{names} {are} violated in the initial state of {about}."
    return f"{names} {are} violated in {about}, {'in' if len(traces) == 1 else 'by the same'} {steps_text(count)}."


def _describe_liveness_failure(trace: Trace) -> str:
    """`after 4 steps, a cycle of 2 steps can repeat forever`."""
    loop = trace.loop
    last = len(trace.steps)
    stem_length = last if loop is None else loop
    stem = f"after {steps_text(stem_length)}" if last and loop != 0 else "from the initial state"
    if loop is None:
        return f"{stem} {'it cannot recover' if isinstance(trace.predicate, Recovery) else 'the goal is unreachable'}"
    return (
        f"{stem} the behaviour can stutter forever"
        if loop == last
        else f"{stem}, a cycle of {steps_text(last - loop)} can repeat forever"
    )

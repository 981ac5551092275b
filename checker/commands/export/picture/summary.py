"""Shortens what the SVG and HTML pictures say about a trace. A `Timeline` is the trace prepared for drawing."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.explain.frames import Timeline


def outcome(timeline: Timeline) -> str:
    """Say what is wrong at the end, such as which replicas lack a record. Return "" if nothing is violated."""
    losses = timeline._space_time.losses if timeline._space_time else {}
    # A liveness violation has an `ending`, which says how the run repeats or is stuck. `reason` is the false condition.
    if timeline.ending or not timeline.reason:
        return timeline.ending
    if not losses:
        return f"{timeline.predicate} fails{describe_case(timeline.reason)}."
    first_loss, *other_losses = losses.values()
    if set(other_losses) == {first_loss} and first_loss.startswith("lacks "):
        return f"{listed(list(losses))} lack {first_loss.removeprefix('lacks ')}."
    return " ".join(f"{name} {text}." for name, text in losses.items())


def describe_case(reason: Reason) -> str:
    """Return what follows "fails" in a caption. In a user's Python, values say more than a loop's `each = A`."""
    if reason._is_quoted and reason.readings:
        return ": " + ", ".join(f"{reading.path} is {reading.value}" for reading in reason.readings)
    return reason.bindings_text and f" for {reason.bindings_text}"


def only_changes(timeline: Timeline) -> Timeline:
    """Keep only the changed values in each frame after the first, if the protocol has a `Messages` variable.

    The panels would otherwise grow with every step, and the arrows already show the messages.
    """
    if not (diagram := timeline._space_time) or not diagram.networks:
        return timeline
    frames = [timeline.frames[0]]
    for frame in timeline.frames[1:]:
        lanes = tuple(replace(drawn, lane=replace(drawn.lane, facts=drawn.fresh_facts)) for drawn in frame.lanes)
        frames.append(replace(frame, lanes=lanes))
    return replace(timeline, frames=tuple(frames))

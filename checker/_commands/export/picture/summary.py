"""What pictures say in short: the outcome of a trace, and what a step changed."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._base.text import listed
from tidegauge.checker._explain.frames import Timeline


def outcome(timeline: Timeline) -> str:
    """What is wrong at the end, without the names of variables. Empty for a witness."""
    losses = timeline._space_time.losses if timeline._space_time else {}
    if timeline.ending or not timeline.reason:
        return timeline.ending
    if not losses:
        case = timeline.reason.bindings_text and f" for {timeline.reason.bindings_text}"
        return f"{timeline.predicate} fails{case}."
    first, *others = losses.values()
    if set(others) == {first} and first.startswith("lacks "):
        return f"{listed(list(losses))} lack {first.removeprefix('lacks ')}."
    return " ".join(f"{name} {text}." for name, text in losses.items())


def only_changes(timeline: Timeline) -> Timeline:
    """With `Messages`, panels would grow with every step. Arrows show the messages, and panels the new values."""
    if not (diagram := timeline._space_time) or not diagram.networks:
        return timeline
    frames = [timeline.frames[0]]
    for frame in timeline.frames[1:]:
        lanes = tuple(replace(each, lane=replace(each.lane, facts=each.fresh_facts)) for each in frame.lanes)
        frames.append(replace(frame, lanes=lanes))
    return replace(timeline, frames=tuple(frames))

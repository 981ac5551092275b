"""The JSON that `server.py` sends to the explorer's page. All of it is text and numbers, and none of it markup.

A walk is the initial state and the steps that the user has chosen. The page shows its last state, the enabled steps
(`choices`), why others are disabled (`obstacles`), and the status (`Standing`) of each invariant, witness (a condition
to reach) and liveness property (`progress`). `endless` has the lassos that violate liveness.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from tidegauge.checker._commands.export.page import frame_document
from tidegauge.checker._commands.export.space_time import diagram_document
from tidegauge.checker._commands.export.template import visible
from tidegauge.checker._commands.web.explorer import Explorer, Walk
from tidegauge.checker._commands.web.view import ActionHere, Choice, Standing, as_before, broken_here
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.reason import Reason
from tidegauge.checker._explain.frames import describe_log_damage, timeline_of
from tidegauge.checker._explain.story import heading
from tidegauge.checker.spec._internal.meaning import spec_display_name
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.show import differences

# other initial states to offer
MOST_BEGINNINGS = 24


def model_document(explorer: Explorer, begin: Walk) -> dict[str, Any]:
    """What stays the same wherever the walk goes; `begin` is where it starts if no link says otherwise."""
    stored_walks = {name: [walk.start, *walk.steps] for name, walk in explorer.ways().items()}
    return {
        "model": explorer.model,
        "begin": [begin.start, *begin.steps],
        "ways": stored_walks,
        "featured": explorer.featured,
    }


def view_document(explorer: Explorer, walk: Walk) -> dict[str, Any]:
    """The last state of a walk, what can be done there, and the sentences of all its steps."""
    view = explorer.view(walk)
    trace = explorer.trace_to_save(walk)  # which knows what is violated
    timeline = timeline_of(trace, spec_display_name(explorer.spec))
    diagram = timeline._space_time
    last_frame = timeline.frames[-1]
    cause = view._cause
    # The diagram highlights the `turning_step`, at which things went wrong.
    timeline = replace(timeline, cause=cause, turning_step=cause.step if cause else None)
    in_flight = diagram.in_flight(last_frame.number) if diagram else []
    other_starts = [] if walk.steps else _list_other_starts(view.trace.protocol, walk)
    cause_fields: list[object] = []
    if cause:
        cause_fields = [cause.step, cause.heading, cause.texts]
    document = {
        "width": timeline.width,
        "arrows": timeline.most_arrows,
        "diagram": diagram_document(timeline),
        "in_flight": in_flight,
        "frame": frame_document(last_frame),
        "values": last_frame.values,
        "legend": [[label, name] for label, name in timeline.marks if label != name],
        "signs": timeline.signs,
        "steps": [[frame.step, frame.sentence] for frame in timeline.frames[1:]],
        "beginnings": other_starts,
        "actions": [_encode_action(action) for action in view.actions],
        "invariants": [_encode_status(status) for status in view.invariants],
        "witnesses": [_encode_status(status) for status in view.witnesses],
        "progress": [_encode_status(status) for status in view.progress],
        "seen": "" if view.seen_at is None or view.endless else as_before(view.seen_at),
        "lost": [f"{replica} {damage}." for replica, damage in describe_log_damage(timeline, trace)],
        "cause": cause_fields,
        "broken": [
            *(
                _encode_violation(reason, invariants)
                for reason, invariants in view.broken.items()
                if not explorer.featured or any(invariant.name in explorer.featured for invariant in invariants)
            ),
            *(_encode_lasso(lasso, spec_display_name(explorer.spec)) for lasso in view.endless),
        ],
    }
    # `visible` spells out control characters in the user's text.
    return {name: visible(value) for name, value in document.items()}


def _list_other_starts(protocol: Protocol, walk: Walk) -> list[list[Any]]:
    """Describe the other initial states by how they differ from the walk's."""
    current_start = protocol.initial[walk.start]
    others = [number for number in range(len(protocol.initial)) if number != walk.start][:MOST_BEGINNINGS]
    differing = ((number, differences(protocol, current_start, protocol.initial[number])) for number in others)
    return [
        [number, ", ".join(f"{change.path} = {change.after}" for change in changes)] for number, changes in differing
    ]


def _encode_action(action_view: ActionHere) -> dict[str, Any]:
    return {
        "name": action_view.action.name,
        "summary": action_view.action.summary,
        "choices": [_encode_choice(choice) for choice in action_view.choices],
        "impossible": action_view.impossible,
        "obstacles": [[obstacle.text, _encode_reason(obstacle.reason)] for obstacle in action_view.obstacles],
    }


def _encode_choice(choice: Choice) -> dict[str, Any]:
    return {
        "step": choice.step.number,
        "text": choice.text,
        "sentence": choice.sentence,
        "breaks": choice.breaks,
        "reaches": choice.reaches,
        "fault": choice.fault,
    }


def _encode_status(standing: Standing) -> dict[str, Any]:
    return {
        "name": standing.predicate.name,
        "summary": standing.predicate.summary,
        "is_true": standing.is_true,
        "since": standing.since,
    }


def _encode_violation(reason: Reason, invariants: list[Predicate]) -> list[Any]:
    # The page reads a heading, the summaries, the reason and how the run ends. Only a lasso has such an ending.
    return [broken_here(invariants), [invariant.summary for invariant in invariants], _encode_reason(reason), ""]


def _encode_lasso(lasso: Trace, about: str) -> list[Any]:
    return [heading([lasso], about), [lasso.predicate.summary], _encode_reason(lasso.reason()), lasso.ending]


def _encode_reason(reason: Reason) -> dict[str, Any]:
    return {
        "bindings": reason.bindings_text,
        "condition": reason.condition,
        "where": reason.where,
        "comparison": reason.comparison,
        "readings": [[reading.path, reading.value] for reading in reason.readings],
    }

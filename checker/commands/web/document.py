"""Builds the JSON for the page of `tidegauge explore`, on which a user steps through a protocol by hand.

The page keeps the user's path (a walk) as numbers: `[0, 7, 3]` means initial state 0, then step 7, then step 3.
`server.py` embeds `model_document` in the page once, and answers each posted walk with `view_document`. The JSON has
only text and numbers, and no markup.

The answer is copied from two objects. The view has the logic: which steps are possible now, why others are not, and
which properties hold. The timeline has the drawings: a frame for each state, and perhaps a sequence diagram.
"""

from __future__ import annotations

from dataclasses import astuple, replace
from typing import Any

from tidegauge.checker.commands.export.page import frame_document
from tidegauge.checker.commands.export.space_time import diagram_document
from tidegauge.checker.commands.export.template import visible
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.reloading import WatchedDesign
from tidegauge.checker.commands.web.view import ActionHere, Choice, Standing, as_before, broken_here
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.explain.frames import describe_log_damage, timeline_of, without_idle_marks
from tidegauge.checker.explain.story import heading
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.show import differences

# The page offers at most this many other initial states.
MOST_BEGINNINGS = 24


def model_document(explorer: Explorer, begin: Walk, revision: int | None) -> dict[str, Any]:
    """What stays the same wherever the walk goes; `begin` is where it starts if no link says otherwise.

    `revision` counts how often the design was loaded again, and is None if it has no files to watch.
    """
    # "ways" are saved example walks, by property. "model" is a hash of the protocol that the step numbers refer to, and
    # "featured" names the properties to show first.
    stored_walks = {name: [walk.start, *walk.steps] for name, walk in explorer.ways().items()}
    return {
        "model": explorer.model,
        "revision": revision,
        "begin": [begin.start, *begin.steps],
        "ways": stored_walks,
        "featured": explorer.featured,
    }


def view_document(explorer: Explorer, walk: Walk) -> dict[str, Any]:
    """The last state of a walk, what can be done there, and the sentences of all its steps."""
    view = explorer.view(walk)
    trace = explorer.trace_to_save(walk)  # which knows what is violated
    timeline = without_idle_marks(timeline_of(trace, spec_display_name(explorer.spec)))
    # This is the sequence diagram, which knows the messages that are still in flight.
    diagram = timeline._space_time
    last_frame = timeline.frames[-1]
    cause = view._cause
    # The diagram highlights the `turning_step`, at which things went wrong.
    timeline = replace(timeline, cause=cause, turning_step=cause.step if cause else None)
    in_flight: list[str] = []
    if diagram:
        in_flight = diagram.in_flight(last_frame.number)
    # Another initial state can be chosen only before the first step.
    other_starts: list[list[Any]] = []
    if not walk.steps:
        other_starts = _list_other_starts(view.trace.protocol, walk)
    cause_fields: list[object] = []
    if cause:
        cause_fields = [cause.step, cause.heading, cause.texts, cause._marked_steps]
    # "width" and "arrows" are the longest log and the most arrows in any frame. "witnesses" are conditions that some
    # run should reach, and "progress" are liveness properties. "seen" says that the walk was in this state before.
    # "broken" has the invariants that are false here (only featured ones, if any are featured), and then the liveness
    # properties that fail if the walk stops here or repeats its loop forever (`view.endless`).
    document = {
        "width": timeline.width,
        "arrows": timeline.most_arrows,
        "diagram": diagram_document(timeline),
        "in_flight": in_flight,
        "frame": frame_document(last_frame),
        "values": last_frame.values,
        "legend": [[label, name] for label, name in timeline.marks if label != name],
        "signs": timeline.signs,
        "steps": [frame.sentence for frame in timeline.frames[1:]],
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


def kept_walk_document(design: WatchedDesign, earlier: Explorer, walk: Walk) -> Any:
    """What is left of an earlier version's walk in the latest version, with the sentences of its steps."""
    kept = design.keep_walk(earlier, walk)
    document = {
        "model": design.explorer.model,
        "walk": [kept.walk.start, *kept.walk.steps],
        "steps": design.explorer.trace_of(kept.walk).sentences(),
        "notes": kept.notes,
    }
    return visible(document)


def obstacles_document(explorer: Explorer, walk: Walk, action: str) -> Any:
    """The name of each step that `View.explain_disabled` selects, with the reason why it is disabled."""
    return visible([astuple(obstacle) for obstacle in explorer.view(walk).explain_disabled(action)])


def _list_other_starts(protocol: Protocol, walk: Walk) -> list[list[Any]]:
    """Describe the other initial states by how they differ from the walk's."""
    current_start = protocol.initial[walk.start]
    others = [number for number in range(len(protocol.initial)) if number != walk.start][:MOST_BEGINNINGS]
    differing = ((number, differences(protocol, current_start, protocol.initial[number])) for number in others)
    return [
        [number, ", ".join(f"{change.path} = {change.after}" for change in changes)] for number, changes in differing
    ]


def _encode_action(action_view: ActionHere) -> dict[str, Any]:
    """Encode an action's enabled steps (`choices`), and how many are `disabled`."""
    return {
        "name": action_view.action.name,
        "summary": action_view.action.summary,
        "choices": [_encode_choice(choice) for choice in action_view.choices],
        "disabled": len(action_view.disabled),
    }


def _encode_choice(choice: Choice) -> dict[str, Any]:
    """Encode an enabled step, with the invariants that it would break and the sought conditions that it would reach.

    `fault` is the error message if the step would assign a value that its variable cannot hold.
    """
    return {
        "step": choice.step.number,
        "text": choice.text,
        "sentence": choice.sentence,
        "breaks": choice.breaks,
        "reaches": choice.reaches,
        "fault": choice.fault,
    }


def _encode_status(standing: Standing) -> dict[str, Any]:
    """Encode whether a property is true now. `since` is the state at which it was first violated or reached, or at
    which a liveness property began to wait.
    """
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
    """Encode a run that never makes the required progress, in the same form as `_encode_violation`."""
    return [heading([lasso], about), [lasso.predicate.summary], _encode_reason(lasso.reason()), lasso.ending]


def _encode_reason(reason: Reason) -> dict[str, Any]:
    """Encode why a condition is false: for which case (`bindings`), at which line, and with which values
    (`readings`).
    """
    return {
        "bindings": reason.bindings_text,
        "condition": reason.condition,
        "where": reason.where,
        "comparison": reason.comparison,
        "readings": [[reading.path, reading.value] for reading in reason.readings],
    }

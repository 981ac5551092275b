"""Finds which of a user's edits a counterexample needs, for `cause.py` to report. Nothing here changes a verdict.

Suppose that a user copies a shipped protocol (the original), makes several edits, and now loses a record. The original
would have refused step 4, and without that step nothing is lost. The result then says "allows step 4", with a diff of
the edited lines that this step runs.

Step 4 is a deviation: a step that the original would refuse, or take with another effect. `MachineEdits` lists the
deviations and quotes diffs. `_blame_steps` keeps the deviations that the harm needs, and `_describe_step` words
each one. A replay cannot tell which of several needed steps is the mistake, so the one nearest to the harm comes first.

A trace may instead end stuck, as when step 3 sets a new flag and a new `require(not flag)` then disables elections for
good. An `Obstacle` has the step that recovery needs. Either the user's line at `place` has `disabled` it, or an edit
has `changed` it so that it no longer helps. Here step 3, which wrote the flag, is blamed, and so is the `require`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.blockage import Obstacle
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import explain_guard_as_written, find_deciding_cells, unmet_requirement
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.checker.explain.departure import replay_remaining_steps
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.model.errors import ModelFault, TidegaugeError, UndecidedTraceError
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import enabled, evaluate
from tidegauge.model.language.protocol import Step

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.deviations import Deviation
    from tidegauge.checker.kafka.machine.edits import MachineEdits


class BlamedEdit(NamedTuple):
    """A blamed step, by its number, with the places of the edits that it runs.

    `texts` are a sentence and the diff, if any. Edits that another step has quoted are left out, so `places` and
    `texts` may be empty. `effect` says what the edits do, as in `allows step 4`.
    """

    step: int
    places: Sequence[str]
    texts: Sequence[str]
    effect: str
    is_disabling: bool = False  # the edits keep a step of recovery from being taken


def find_blamed_edits(trace: Trace, remarks: Mapping[int, str] = {}) -> list[BlamedEdit]:
    """Return the steps to blame, the nearest to the harm first. Outside an edited copy, only what blocks recovery.

    The steps that have `remarks` come before all others, and so get the first choice of lines to quote.
    """
    with suppress(TidegaugeError):  # the file may have changed since
        # Compare the copy with its original at the bounds of the trace. `_stall` is set if the trace ends stuck.
        edits = find_edits(trace._spec._resized(dict(trace.bounds))) if trace._spec else None
        obstacle = trace._obstacle if trace._stall else Obstacle(text="")
        return [*_blame_steps(trace, obstacle, edits, remarks)]
    return []


def quote_cuts(trace: Trace) -> dict[int, list[str]]:
    """Return the paragraphs that show how lost messages have cut steps of the trace, by the step's number."""
    with suppress(TidegaugeError):  # the file may have changed since
        edits = find_edits(trace._spec._resized(dict(trace.bounds))) if trace._spec else None
        return edits.quote_cuts(trace.steps, trace.states) if edits else {}
    return {}


def _blame_steps(
    trace: Trace, obstacle: Obstacle, edits: MachineEdits | None, remarks: Mapping[int, str]
) -> Iterator[BlamedEdit]:
    """Yield the line that disables recovery, if there is one, and then the edits of each blamed step.

    Unless the trace is stuck, `obstacle` is empty, and this just describes the needed deviations.
    `edits` is None unless the protocol is an edited copy.
    """
    # The helpers add what they quote to this set, so that no edit is shown twice.
    quoted: set[object] = set()
    counterexample = trace
    # A stuck trace is extended by the steps of a failed attempt to recover, since those may run edits too.
    trace = trace._with_recovery_attempt
    yield from _blame_disabling_line(trace, obstacle, edits, quoted)
    if edits is None:
        return
    deviations = [*edits.find_deviations(trace.steps, trace.states)]
    # These steps would have helped recovery, if an edit had not changed their effect.
    futile = [deviation for deviation in deviations if trace.steps[deviation.number - 1] == obstacle.changed]
    blamed = [deviation for deviation in deviations if deviation in futile or _is_needed(counterexample, deviation)]
    # Nothing is blamed so far. A stuck trace may be due to an action that the user has deleted.
    if not (blamed or obstacle.place):
        if trace._stall and (lacking := listed(edits.removed_actions_enabled_in(trace.states[-1]))):
            text = f"The design lacks {lacking}, with which the original could go on."
            # A deleted action has no line of its own, so look for the edit in the list of actions.
            place = edits.responsible_edit("actions", None)
            yield BlamedEdit(len(trace.steps), [place.portable], [text], f"disables {lacking}", is_disabling=True)
            return
        blamed = deviations  # no single one explains the harm
    # The main steps are reported even with nothing new to quote. They are the last futile step, and then the blamed
    # steps from the last to the first, without those of the attempt to recover.
    main_steps = [deviation.number for deviation in futile[-1:]]
    main_steps += [deviation.number for deviation in blamed[::-1] if deviation.number <= len(counterexample.steps)]
    # A new step may ignore the message that recovery awaits. The trace is stuck without that step too, and yet the step
    # may be the bug. So a stuck trace also shows each step that the original refuses.
    if trace._stall:
        blamed = [deviation for deviation in deviations if deviation in blamed or deviation.is_refused]
    # In the example of the flag, step 3 is a writer: it set what the disabled step tests. A writer need not be edited.
    writers = _find_writers(trace, obstacle.disabled) if obstacle.disabled else remarks
    # The steps that made the user's disabling line false are main steps too.
    if obstacle.place or remarks:
        main_steps = [*writers, *main_steps]
    yield from _describe_steps(trace, writers, main_steps, blamed, edits, quoted)


def _describe_steps(
    trace: Trace,
    writers: Mapping[int, str],
    main_steps: list[int],
    blamed: list[Deviation],
    edits: MachineEdits,
    quoted: set[object],
) -> Iterator[BlamedEdit]:
    """Describe the main steps, and then any other blamed step that has something to add.

    The order matters, because a line that several steps run is quoted only once, with the values of the first.
    """
    other_steps = [deviation.number for deviation in blamed]
    # Without a disabling line the writers are only background. Alone, they would seem to blame an edit.
    if blamed:
        other_steps += writers
    for number in dict.fromkeys(main_steps + other_steps):
        step_deviations = [deviation for deviation in blamed if deviation.number == number]
        edit = _describe_step(trace, number, step_deviations, writers.get(number, ""), edits, quoted)
        if edit.texts or number in main_steps:
            yield edit


def _blame_disabling_line(
    trace: Trace, obstacle: Obstacle, edits: MachineEdits | None, quoted: set[object]
) -> Iterator[BlamedEdit]:
    """Yield the user's line that disables a step of recovery, if there is one."""
    if obstacle.place and obstacle.disabled:
        step = obstacle.disabled
        texts = [f"Stuck at {obstacle.text}"]
        if edits and not enabled(step, trace.states[-1]):
            sentence, diff = _describe_disabled_step(trace, step, edits, quoted)
            texts = [sentence + obstacle.remarks, *(diff or edits.diff(obstacle.place))]
        # The disabled step is never taken, so it gets the number after the last step.
        yield BlamedEdit(
            len(trace.states),
            [obstacle.place.portable],
            texts,
            f"disables {get_written_name(step.action)}",
            is_disabling=True,
        )


def _describe_disabled_step(
    trace: Trace, step: Step, edits: MachineEdits, quoted: set[object]
) -> tuple[str, list[str]]:
    """Return a sentence, and the edits that the step runs. The false condition is in just one of the two."""
    state = trace.states[-1]
    sentence = f"Stuck at {name_step(trace.protocol, step)}."
    # Run the step's Python again, up to the first false `require`, whose line is `place`. `execution.lines` maps each
    # line to the values that it has read, such as `[("own.leader_epoch", "1")]`.
    execution = Execution(trace.protocol, step, state)
    place, *_ = execution.false_argument or (None,)
    if place and edits.is_edited(place):
        condition = explain_guard_as_written(trace.protocol, step, state).condition
        name = "the condition" if f"require({condition})" in place.source() else f"`{condition}`"
        # The diff quotes this line, so its values begin with "where the condition is false".
        execution.lines[place].insert(0, (name, "false"))
    else:
        sentence += f" {unmet_requirement(trace.protocol, step, state)}."
    _, diff = edits.quote(execution.lines, quoted, is_disabled=True)
    return sentence, diff


def _find_writers(trace: Trace, disabled: Step) -> dict[int, str]:
    """Return up to two steps that explain why a step is disabled, each by its number and with a remark for the user.

    If `require(not flag)` fails, one is the last step that changed the flag. The other is the latest step since then
    that can assign the flag but left it set, as by `if done: flag = False`. It may have been meant to clear the flag.
    """
    state = trace.states[-1]
    false_conditions = (condition.expr for condition in disabled.guard if not evaluate(condition.expr, state))
    # Find the variables (cells) that make those conditions false, and walk back until one had another value.
    cells = {cell for condition in false_conditions for cell in find_deciding_cells(condition, state)}
    writers: dict[int, str] = {}
    for number in range(len(trace.steps), 0, -1):
        if any(trace.states[number - 1][cell] != state[cell] for cell in cells):
            return {number: "It is the last step that changed what the stuck step tests.", **writers}
        if not writers and any(update.cell in cells for update in trace.steps[number - 1].updates):
            writers[number] = "It can assign what the stuck step tests, but changed none of it."
    return writers


def _describe_step(
    trace: Trace, number: int, deviations: list[Deviation], remark: str, edits: MachineEdits, quoted: set[object]
) -> BlamedEdit:
    """Quote the edits that one step runs, unless they are `quoted` already."""
    step = trace.steps[number - 1]
    lines = Execution(trace.protocol, step, trace.states[number - 1]).lines
    for deviation in deviations:
        lines.update(deviation.original_values)  # what the deleted lines would have read
    places, diff = edits.quote(lines, quoted)
    # An edit may also be outside the step's functions: in a constant, the initial state or the network's declaration.
    for place in (deviation.place for deviation in deviations):
        if place not in quoted:
            quoted.add(place)
            places.append(place.portable)
            diff += edits.diff(place)
    opening = f"Step {number} is {name_step(trace.protocol, step)}"
    if places:
        opening += f", at {listed(places)}"
    sentences = dict.fromkeys([f"{opening}.", remark, *(deviation.text for deviation in deviations)])
    texts = []
    if places or remark:
        texts = [" ".join(filter(None, sentences)), *diff]
    verb = "allows" if any(deviation.is_refused for deviation in deviations) else "changes"
    return BlamedEdit(number, places, texts, f"{verb} step {number}")


def _is_needed(trace: Trace, deviation: Deviation) -> bool:
    """Whether the other steps would do no harm if the original had taken this one, or refused it.

    Later steps that depend on this step are left out with it, so a harmless message is not needed just because it is
    received. If the replay cannot tell, the step is blamed.
    """
    if deviation.number > len(trace.steps):
        trace = trace._with_recovery_attempt
    with suppress(ModelFault, UndecidedTraceError):
        if deviation.original_successor is None:  # even the initial state differs
            return True
        _, harm_remains = replay_remaining_steps(
            trace, deviation.number, deviation.original_successor, skips_disabled=True
        )
        return not harm_remains
    return True

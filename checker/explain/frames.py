"""Turns a trace into a `Timeline` with one frame for each state. The terminal, SVG, HTML and the explorer all draw
these frames.

A frame has a lane (a row) for each participant. A replica's lane shows its log as cells, drawn as blocks, with marks at
offsets such as the high watermark. Badges give roles such as "leader", and facts are other named values. Each frame
also records what its step has changed, so that a picture can highlight it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.core.trace.trace_file import StoredTrace
from tidegauge.checker.explain.cause import Cause, cause_of
from tidegauge.checker.explain.diagram import Diagram, diagram_of
from tidegauge.checker.explain.record_history import RecordHistory, identity, read_record_history, record_history
from tidegauge.checker.explain.story import heading
from tidegauge.checker.explain.turning_point import turning_point, turning_text
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.drawing import Badge, CellText, Fact, Lane
from tidegauge.model.language.lanes import drawn
from tidegauge.model.language.messages.network import Dropped
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Change, differences, drawn_step, show_state

START = "Initially."
RECOVERY_ATTEMPT_HEADING = "Faults stop. An attempt to recover:"


@dataclass(frozen=True, slots=True)
class DrawnLane:
    """A lane, and how it differs from itself one step earlier.

    `fresh_cells` and `moved_marks` are positions; `dropped` are the blocks that the step took from the end.
    """

    lane: Lane
    fresh_cells: tuple[int, ...] = ()
    dropped: tuple[CellText, ...] = ()
    moved_marks: tuple[int, ...] = ()
    fresh_badges: tuple[Badge, ...] = ()
    fresh_facts: tuple[Fact, ...] = ()

    @property
    def width(self) -> int:
        """How many blocks it is wide."""
        return len(self.lane.cells or ()) + len(self.dropped)

    @property
    def track(self) -> tuple[CellText, ...]:
        """The lane's blocks, followed by those that the step dropped."""
        return (*(self.lane.cells or ()), *self.dropped)

    @property
    def is_changed(self) -> bool:
        """Whether the step before did anything to this lane."""
        changes = (self.fresh_cells, self.dropped, self.moved_marks, self.fresh_badges, self.fresh_facts)
        return any(changes)


@dataclass(frozen=True, slots=True)
class Arrow:
    """A message that the step consists of, from one lane to another, by their positions."""

    sender: int
    receiver: int
    message: Message


@dataclass(frozen=True, slots=True)
class Frame:
    """The state after step `number` (0: the initial state). `step` is the step as its author knows it; `values` has
    every variable, as text."""

    number: int
    step: str
    sentence: str
    lanes: tuple[DrawnLane, ...]
    changes: tuple[Change, ...]
    values: tuple[tuple[str, str], ...] = ()
    arrows: tuple[Arrow, ...] = ()


@dataclass(frozen=True, slots=True)
class Timeline:
    """All frames of a trace, with the texts around them."""

    # what happens in the trace
    heading: str
    # the spec's name
    about: str
    frames: tuple[Frame, ...]
    predicate: str
    summary: str
    # why the property fails; None unless the trace is a counterexample
    reason: Reason | None
    # if blocks stand for several records: where each begins, and where the last ends
    offsets: tuple[int, ...] = ()
    # what the spec is about
    title: str = ""
    # where the spec comes from
    source: str = ""
    # the step to highlight, from `key_step`
    turning_step: int | None = None
    # the summary from `key_step`
    turning: str = ""
    # the steps after this frame may repeat forever
    loop: int | None = None
    # says that steps repeat, or why else nothing follows
    ending: str = ""
    cause: Cause | None = None
    notes: str = ""
    attempt: int | None = field(default=None, kw_only=True)  # the first frame of an attempt to recover
    _diagram: Diagram | None = field(default=None, compare=False, repr=False, kw_only=True)

    @property
    def _space_time(self) -> Diagram | None:
        """The diagram, unless a caller has cut the frames."""
        return self._diagram if self._diagram and len(self._diagram.rows) == len(self.frames) else None

    @property
    def _opening(self) -> str:
        """A sentence on who leads at first, from the first lane that has badges and no log. Empty without one."""
        for lane in (drawn_lane.lane for drawn_lane in self.frames[0].lanes):
            if lane.cells is None and lane.badges:
                parts = [
                    *(badge.text for badge in lane.badges),
                    *(f"{fact.name} {fact.text}" for fact in lane.facts[:1]),
                ]
                return f"Initially: {', '.join(parts)}."
        return ""

    @property
    def step_count(self) -> int:
        """The steps of the trace itself, without an attempt to recover."""
        return (self.attempt or len(self.frames)) - 1

    @property
    def most_arrows(self) -> int:
        """Arrows in the step that has most of them."""
        return max((len(frame.arrows) for frame in self.frames), default=0)

    @property
    def width(self) -> int:
        """Blocks in the longest lane of all, or up to the last line across one."""
        lanes = [drawn for frame in self.frames for drawn in frame.lanes]
        return max((end for drawn in lanes for end in (drawn.width, *(m.offset for m in drawn.lane.marks))), default=0)

    def offset_text(self, position: int) -> str:
        """The offset at which a block begins."""
        return f"{self.offsets[position]:,}" if self.offsets else str(position)

    def is_repeated(self, number: int) -> bool:
        """Whether the step that leads to a frame is one of those that repeat forever."""
        return self.loop is not None and number > self.loop

    @property
    def legend(self) -> tuple[tuple[int, str], ...]:
        """Each colour that occurs, with the note of its blocks."""
        cells = (cell for frame in self.frames for drawn in frame.lanes for cell in drawn.lane.cells or ())
        return tuple(sorted({cell.colour: cell.note for cell in cells if cell.note}.items()))

    @property
    def signs(self) -> tuple[tuple[str, str], ...]:
        """Each sign that blocks carry, with its meaning."""
        cells = (cell for frame in self.frames for drawn in frame.lanes for cell in drawn.lane.cells or ())
        return tuple({cell.mark or cell.text: cell.meaning for cell in cells if cell.mark or cell.meaning}.items())

    @property
    def has_dropped(self) -> bool:
        """Whether a step takes blocks from a lane."""
        return any(drawn.dropped for frame in self.frames for drawn in frame.lanes)

    @property
    def marks(self) -> tuple[tuple[str, str], ...]:
        """The label and the name of each kind of line that occurs."""
        marks = (mark for frame in self.frames for drawn in frame.lanes for mark in drawn.lane.marks)
        return tuple({mark.label: mark.name for mark in marks}.items())


def timeline_of(trace: Trace, about: str) -> Timeline:
    """The frames of a trace of the spec called `about`."""
    timeline = without_diagram(trace, about)
    lanes = [drawn.lane for drawn in timeline.frames[0].lanes]
    return replace(timeline, _diagram=diagram_of(trace, lanes, describe_log_damage(timeline, trace)))


def without_diagram(trace: Trace, about: str) -> Timeline:
    """Build the timeline for the terminal, so that a check runs none of the code that follows messages."""
    return Timeline(
        heading=heading([trace], about),
        about=about,
        frames=(
            _build_initial_frame(trace),
            *(_build_step_frame(trace, number, sentence) for number, sentence in enumerate(trace.sentences(), start=1)),
        ),
        predicate=trace.predicate.name,
        summary=trace.predicate.summary,
        reason=trace.reason() if trace.is_counterexample else None,
        loop=trace.loop,
        ending=trace.ending,
    )


def with_recovery_attempt(timeline: Timeline, trace: Trace) -> Timeline:
    """Extend the frames of a stuck trace by an attempt to recover, and by a last frame for the step that is
    disabled.
    """
    if not trace._stall:
        return timeline
    extended_trace = trace._with_recovery_attempt
    disabled = trace._obstacle.disabled
    attempt_start = len(timeline.frames)
    frames = [
        *timeline.frames,
        *(
            _build_step_frame(extended_trace, number, sentence)
            for number, sentence in enumerate(extended_trace.sentences(), start=1)
            if number >= attempt_start
        ),
    ]
    diagram = timeline._diagram and diagram_of(extended_trace, [drawn_lane.lane for drawn_lane in frames[0].lanes], ())
    if disabled:
        # The disabled step changes nothing, so its frame repeats the last state without highlights.
        name = name_step(trace.protocol, disabled)
        lanes = tuple(DrawnLane(drawn_lane.lane) for drawn_lane in frames[-1].lanes)
        frames.append(Frame(len(frames), name, f"Stuck: {name} is disabled.", lanes, (), frames[-1].values))
        if diagram:
            over = tuple(actor for actor in _guess_actors(extended_trace, disabled) if actor in diagram.participants)[
                :1
            ]
            diagram = replace(diagram, rows=(*diagram.rows, (Note(over, frames[-1].sentence),)))
    ending = (
        f"{timeline.ending} An attempt to recover begins with step {attempt_start}."
        if frames[attempt_start:]
        else timeline.ending
    )
    return replace(timeline, frames=tuple(frames), ending=ending, attempt=attempt_start, _diagram=diagram)


def without_idle_marks(timeline: Timeline) -> Timeline:
    """Leave out each optional mark, such as the flushed offset, that the run never moves from the start of a log."""
    lanes = [drawn.lane for frame in timeline.frames for drawn in frame.lanes]
    shown_names = {mark.name for lane in lanes for mark in lane.marks if mark.offset or not mark._is_optional}

    def filter_marks(drawn: DrawnLane) -> DrawnLane:
        marks = tuple(mark for mark in drawn.lane.marks if mark.name in shown_names)
        moved_marks = tuple(marks.index(drawn.lane.marks[position]) for position in drawn.moved_marks)
        return replace(drawn, lane=replace(drawn.lane, marks=marks), moved_marks=moved_marks)

    frames = (replace(frame, lanes=tuple(map(filter_marks, frame.lanes))) for frame in timeline.frames)
    return replace(timeline, frames=tuple(frames))


def _guess_actors(trace: Trace, step: Step) -> list[str]:
    """Return who would take a further step, the likeliest first, by drawing the step as if it changed nothing."""
    parts = drawn_step(trace.protocol, step, trace.states[-1], trace.states[-1])
    names_in_notes = [name for part in parts if isinstance(part, Note) for name in part.over]
    return names_in_notes + [part.sender for part in parts if isinstance(part, Message)]


def timeline_of_stored(stored: StoredTrace) -> Timeline:
    """The frames of a stored trace, with everything that is known about it."""
    timeline = with_recovery_attempt(timeline_of(stored.trace, spec_display_name(stored.spec)), stored.trace)
    timeline = without_idle_marks(timeline)
    spec = stored.spec
    timeline = replace(timeline, title=spec.title, source=spec.source, notes=spec.notes, cause=cause_of(stored.trace))
    step, summary = key_step(stored.trace, timeline)
    return replace(timeline, turning_step=step, turning=summary)


def key_step(trace: Trace, timeline: Timeline) -> tuple[int | None, str]:
    """The step to draw the reader's attention to, and a summary: the cause, else where a lost record was acknowledged,
    else the turning point. A turning point in the last step says nothing and is omitted."""
    histories = lost_records(timeline, trace)
    if timeline.cause or histories:
        return (timeline.cause or histories[0]).step, " ".join(history.text for history in histories)
    # The turning point is the step after which the violation can no longer be avoided.
    turning = turning_point(trace)
    if turning is None or turning.step == len(trace.steps):
        return None, ""
    return turning.step, turning_text(turning, trace)


def lost_records(timeline: Timeline, trace: Trace | None = None) -> list[RecordHistory]:
    """The histories of the committed records that the violation concerns and that some log lacks at the end. They
    come from the states of the `trace` if its protocol says where records are, else from the lanes."""
    records = sorted(followed(timeline))
    if trace is not None and trace.protocol._presentation.records:
        histories = [read_record_history(trace, record) for record in records]
    else:
        states = [[drawn.lane for drawn in frame.lanes] for frame in timeline.frames]
        histories = [record_history(record, states) for record in records]
    return [history for history in histories if history]


def describe_log_damage(timeline: Timeline, trace: Trace) -> Iterator[tuple[str, str]]:
    """Yield the name of each log that the violation names, with how it diverges or which record it lacks.

    If the violation names no log, a record is reported only if all logs lack it.
    """
    if timeline.reason is None:
        return
    # The bindings are the values for which the invariant fails, such as `replica = B, offset = 1`.
    names = {binding.shown for binding in timeline.reason.bindings}
    logs = {
        drawn_lane.lane.name: drawn_lane.lane.cells or ()
        for drawn_lane in timeline.frames[-1].lanes
        if drawn_lane.lane.name in names
    }
    if (offset := _find_failing_offset(timeline.reason)) is not None:
        cell_by_log = {name: cells[offset] for name, cells in logs.items() if offset < len(cells)}
        # `identity` names a record with its epoch, as in `m0 e0`. Two names at one offset mean that logs diverge.
        if len(set(map(identity, cell_by_log.values()))) > 1:
            for name, cell in cell_by_log.items():
                if cell.meaning and not cell.mark:  # a block such as `del` names no record
                    yield name, f"diverges at offset {offset} ({cell.meaning})"
                else:
                    yield name, f"diverges: {identity(cell)} at offset {offset}"
            return
    for history in lost_records(timeline, trace):
        when = f"in step {history.step}" if history.step else "before the start"
        # A copy is one stay of the record in a log. A log lacks the record if every stay has ended, or there was none.
        lacking = [name for name, copies in history.copies.items() if all(copy.lost for copy in copies)]
        for name in lacking:
            if name in logs or (not logs and len(lacking) == len(history.copies)):
                record = history.record.split()[0]
                if _is_below_log_start(timeline, history, name):
                    record += " (below its log start)"
                yield name, f"lacks {record}, which was {history.status} {when}"


def _is_below_log_start(timeline: Timeline, history: RecordHistory, name: str) -> bool:
    """Whether this replica's last lane shows a deleted entry at an offset where some log has had the record."""
    last_cells = [*_cells(drawn for drawn in timeline.frames[-1].lanes if drawn.lane.name == name)]
    return any(
        identity(cell) == history.record and last_cell.meaning == "deleted"
        for frame in timeline.frames
        for drawn in frame.lanes
        if drawn.lane.marks  # unlike a log, a consumer's lane has no offsets
        for cell, last_cell in zip(drawn.track, last_cells, strict=False)
    )


def followed(timeline: Timeline) -> frozenset[str]:
    """Return the records to highlight: those that the failing condition names or reads, or else those at its offset."""
    if timeline.reason is None:
        return frozenset()
    mentioned_values = {binding.shown for binding in timeline.reason.bindings}
    mentioned_values |= {reading.value for reading in timeline.reason.readings if not reading.value.isdecimal()}
    records = {
        identity(cell) for frame in timeline.frames for cell in _cells(frame.lanes) if cell.text in mentioned_values
    }
    return frozenset(records) or _find_records_at_offset(timeline, timeline.reason)


def _find_failing_offset(reason: Reason) -> int | None:
    return next(
        (
            int(binding.shown)
            for binding in reason.bindings
            if binding.name in ("offset", "at") and binding.shown.isdecimal()
        ),
        None,
    )


def _find_records_at_offset(timeline: Timeline, reason: Reason) -> frozenset[str]:
    """Return the records that were last at the failing offset, in the lanes that the reason names or else in any
    lane.
    """
    offset = _find_failing_offset(reason)
    if offset is None:
        return frozenset()
    names = {binding.shown for binding in reason.bindings}
    for frame in reversed(timeline.frames):
        lanes = [drawn for drawn in frame.lanes if drawn.lane.name in names] or frame.lanes
        records = {identity(cell) for drawn in lanes for cell in drawn.track[offset:][:1]}
        if records:
            return frozenset(records)
    return frozenset()


def _cells(lanes: Iterable[DrawnLane]) -> Iterator[CellText]:
    return (cell for drawn in lanes for cell in drawn.track)


def _build_initial_frame(trace: Trace) -> Frame:
    # `drawn` gives the lanes of a state, and `_declared` hides the variables that only proofs need.
    lanes = tuple(DrawnLane(lane) for lane in drawn(trace.protocol, trace.states[0]))
    return Frame(0, "", START, lanes, (), tuple(show_state(trace.protocol, trace.states[0], _declared=True)))


def _build_step_frame(trace: Trace, number: int, sentence: str) -> Frame:
    before = trace.states[number - 1]
    after = trace.states[number]
    old_lanes = {lane.name: lane for lane in drawn(trace.protocol, before)}
    lanes = tuple(compared(old_lanes.get(lane.name, lane), lane) for lane in drawn(trace.protocol, after))
    step = trace.steps[number - 1]
    return Frame(
        number,
        step=name_step(trace.protocol, step),
        sentence=sentence,
        lanes=lanes,
        changes=differences(trace.protocol, before, after),
        values=tuple(show_state(trace.protocol, after, _declared=True)),
        arrows=tuple(
            _build_arrows(
                drawn_step(trace.protocol, step, before, after), [drawn_lane.lane.name for drawn_lane in lanes]
            )
        ),
    )


def _build_arrows(step: Sequence[Drawn], names: Sequence[str]) -> Iterator[Arrow]:
    """Yield an arrow for each message between two different participants that have lanes."""
    positions = {name.casefold(): position for position, name in enumerate(names)}
    for element in step:
        message = replace(element.message, text=element.text) if isinstance(element, Dropped) else element
        if isinstance(message, Message):
            sender, receiver = (positions.get(name.casefold()) for name in (message.sender, message.receiver))
            if sender is not None and receiver is not None and sender != receiver:
                yield Arrow(sender, receiver, message)


def compared(before: Lane, after: Lane) -> DrawnLane:
    """Return the lane `after`, with what has changed since `before`."""
    old_cells = before.cells or ()
    new_cells = after.cells or ()
    marks = {mark.name: mark for mark in before.marks}
    return DrawnLane(
        after,
        fresh_cells=tuple(
            position for position, cell in enumerate(new_cells) if old_cells[position : position + 1] != (cell,)
        ),
        dropped=old_cells[len(new_cells) :],
        moved_marks=tuple(position for position, mark in enumerate(after.marks) if marks.get(mark.name) != mark),
        fresh_badges=tuple(badge for badge in after.badges if badge not in before.badges),
        fresh_facts=tuple(fact for fact in after.facts if fact not in (*before.facts, *before._implied_facts)),
    )

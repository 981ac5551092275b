"""Prints a trace as a table: a row for each step, with its sentence and the logs.

                                A        B
     1  A appends m0.           m0/e0
    ◆2  B fetches m0 from A.    m0/e0    m0/e0

`m0/e0` is record m0 of epoch 0, and ◆ shows a step that causes the violation. In a narrow terminal the logs go below
the sentences. The input is a `Timeline`, whose `frames[n]` is the state after step n, with one lane for each
participant. A lane's `cells` are its log records, or None if it has no log. Its `marks` are offsets such as the high
watermark, which are drawn as signs between the records.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.text import Line, Piece, Style, faint, line, one_line, plain, wrap, wrapped
from tidegauge.checker.explain.frames import RECOVERY_ATTEMPT_HEADING, START, Timeline, without_idle_marks
from tidegauge.checker.explain.lanes import MARKS
from tidegauge.checker.explain.variable_rows import TraceView, variable_lines
from tidegauge.model.language.drawing import Lane

#: With less room than this for the sentences, the logs go below them.
_MIN_SENTENCE_WIDTH: Final = 32


def step_table(
    timeline: Timeline, sentences: Sequence[str], width: int, view: TraceView | None = None
) -> Iterator[Line]:
    """Yield the table's lines. `sentences[0]` describes the initial state, and may be empty.

    If no log ever has a record, only the sentences are printed. With a `view`, the variables stand below each step.
    """
    timeline = without_idle_marks(timeline)
    logs = [{drawn.lane.name: _format_log(drawn.lane) for drawn in frame.lanes} for frame in timeline.frames]
    log_lanes = [drawn.lane for frame in timeline.frames for drawn in frame.lanes if drawn.lane.cells is not None]
    if not any(lane.cells for lane in log_lanes) or (view and not view.has_logs):
        log_lanes = []
    log_widths = {lane.name: max(len(lane.name), *(len(row.get(lane.name, "")) for row in logs)) for lane in log_lanes}
    # The margin holds the ◆, the step's number and two spaces.
    margin = " " * (len(str(len(sentences) - 1)) + 3)
    legend = _format_legend(timeline) if log_lanes else ""
    columns, left_width = _lay_out_columns(log_widths, [legend, *sentences], margin, width)
    yield from _format_header(legend, columns, left_width, width)

    starts_with_records = any(drawn.lane.cells for drawn in timeline.frames[0].lanes)
    texts = (sentences[0] or START, *sentences[1:])
    rows = range(0 if starts_with_records or sentences[0] else 1, len(texts))
    step_count = timeline.step_count
    first_step, last_step = view.steps if view and view.steps else (1, step_count)
    if first_step > 1:
        rows = range(first_step, rows.stop)
    if last_step < step_count:
        rows = range(rows.start, last_step + 1)
    yield from _note_omitted_steps(1, first_step - 1)
    for number in rows:
        current_logs = {name: logs[number].get(name, "") for name in log_widths}
        if number > 0:
            changed = [name for name in log_widths if current_logs[name] != logs[number - 1].get(name, "")]
        elif starts_with_records:
            changed = [*log_widths]
        else:
            changed = []
        cells = [
            (current_logs[name].ljust(size), Style.CHANGED if name in changed else Style.FAINT)
            for name, size in columns.items()
        ]
        yield from _format_row(timeline, number, texts[number], cells, margin, left_width)
        if not columns:
            # Print the logs that this step has changed below it, and all logs after the last row.
            for name in log_widths if number == rows[-1] else changed:
                yield from wrapped(f"{name}  {current_logs[name] or 'empty'}", width, Style.CHANGED, f"{margin}  ")
        if view and number >= view.variables_from:
            yield from variable_lines(timeline, number, view, f"{margin}  ", width)
    yield from _note_omitted_steps(last_step + 1, step_count)


def _note_omitted_steps(first: int, last: int) -> Iterator[Line]:
    if first <= last:
        which = f"step {first} is" if first == last else f"steps {first} to {last} are"
        yield line(f"({which} left out)", Style.FAINT)


def _lay_out_columns(
    log_widths: dict[str, int], texts: Sequence[str], margin: str, width: int
) -> tuple[dict[str, int], int]:
    """Return the widths of the logs' columns ({} if they do not fit), and the width for the margin and sentence."""
    wanted_width = len(margin) + max(_MIN_SENTENCE_WIDTH, *map(len, texts))
    room_beside_logs = width - sum(size + 2 for size in log_widths.values())
    if room_beside_logs - len(margin) >= _MIN_SENTENCE_WIDTH:
        return log_widths, min(room_beside_logs, wanted_width)
    return {}, min(width, wanted_width)


def _format_header(legend: str, columns: dict[str, int], left_width: int, width: int) -> Iterator[Line]:
    """Yield the legend and the replicas' names, on one line if they fit."""
    if not columns or len(legend) > left_width:
        yield from wrapped(legend, width, Style.FAINT)
        legend = ""
    if columns:
        names = [(name.ljust(size), Style.HEADING) for name, size in columns.items()]
        yield _join_row([faint(legend)], left_width, names)


def _format_row(
    timeline: Timeline, number: int, sentence: str, cells: list[Piece], margin: str, left_width: int
) -> Iterator[Line]:
    begins_cycle = timeline.loop == number - 1  # `loop` is the state before the first step that repeats forever
    begins_recovery = timeline.attempt == number  # `attempt` is the first step that tries to leave a stuck state
    if begins_cycle or begins_recovery:
        yield line(RECOVERY_ATTEMPT_HEADING if timeline.attempt else "Cycle:", Style.HEADING)
    is_cause = timeline.cause and number in timeline.cause._marked_steps
    label = f"{'◆' if is_cause else ' '}{number:{len(margin) - 3}}  ", Style.WARNING if is_cause else Style.FAINT
    head, *rest = wrap(sentence, left_width, margin) or [""]
    yield _join_row([label, plain(one_line(head.lstrip()))], left_width, cells)
    yield from map(line, rest)


def _join_row(sentence: list[Piece], room: int, cells: list[Piece]) -> Line:
    """Pad the sentence to the width `room`, append the logs, and strip trailing blanks. A piece is (text, style)."""
    pieces = [*sentence, plain(" " * (room - sum(len(text) for text, _ in sentence)))]
    pieces += [(f"  {text}", style) for text, style in cells]
    while len(pieces) > 1 and not pieces[-1][0].strip():
        pieces.pop()
    return Line((*pieces[:-1], (pieces[-1][0].rstrip(), pieces[-1][1])))


def _format_log(lane: Lane) -> str:
    """`m0/e0✓|m1/e1`, with the sign of each mark at its offset."""
    cells = [f"{'/'.join(filter(None, (cell.text, cell.note)))}{cell.mark}" for cell in lane.cells or ()]
    # Pad with dots up to a mark that lies beyond the log end.
    cells += "·" * (max((mark.offset for mark in lane.marks), default=0) - len(cells))
    signs = list(zip(MARKS, lane.marks, strict=False))
    # Before each record and after the last, put the signs of the marks at that offset, or else a space.
    gaps = ("".join(sign for sign, mark in signs if mark.offset == offset) or " " for offset in range(len(cells) + 1))
    return "".join(gap + cell for gap, cell in zip(gaps, (*cells, ""), strict=True)).strip()


def _format_legend(timeline: Timeline) -> str:
    signs = [f'"{sign}" {name}' for sign, (_, name) in zip(MARKS, timeline.marks, strict=False)]
    signs += [f'"{sign}" {meaning}' for sign, meaning in timeline.signs]
    return f"In the logs: {', '.join(signs)}." if signs else ""

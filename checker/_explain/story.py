"""Prints a trace as text: one sentence per step, what changed, and why the invariant fails at the end.

Reports, the explorer and the pytest plugin use it, and `tell` is the main entry. The result is lines of text. Each part
of a line has a style, so that the console can colour it and anything else can print it as it is.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final, TypeAlias

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Style,
    agreeing,
    faint,
    grid,
    line,
    listed,
    plain,
    steps_text,
    wrap,
    wrapped,
)
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.reason import Reason
from tidegauge.checker._explain.breaking_line import describe_breaking_line
from tidegauge.checker.spec._internal.readings import describe_readings
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.language._internal.recovery import Recovery
from tidegauge.model.language.show import Change, differences, show_state

NARROWEST = 40


@dataclass(frozen=True, slots=True)
class Telling:
    """Options for printing a trace.

    `width` is in columns. `full` gives the whole state after each step and not only what changed. `steps` is the first
    and the last step to print, counted from 1. `show` and `hide` are globs over variables: only what matches one of
    `show` (if there is any) and none of `hide` is listed.
    """

    width: int = 80
    full: bool = False
    steps: tuple[int, int] | None = None
    show: tuple[str, ...] = ()
    hide: tuple[str, ...] = ()


PLAIN: Final = Telling()

#: Further lines for a step (0: before the first), after a margin.
Aside: TypeAlias = Callable[[int, str], Iterable[Line]]


def nothing_else(_number: int, _margin: str) -> Iterable[Line]:
    """The default aside: nothing is added below a step."""
    return ()


def tell(
    traces: Sequence[Trace],
    about: str,
    within: str = "",
    telling: Telling = PLAIN,
    aside: Aside = nothing_else,
) -> tuple[Line, ...]:
    """The text of one trace, or of several that are the same but for the invariant they violate.

    `about` names the spec, `within` its bounds (left out when the reader has just seen them). The lines that `aside`
    gives for a step appear below its sentence. Raises `UsageError` if `telling` asks for steps or variables that the
    trace does not have.
    """
    return tuple(_TracePrinter(traces, about, within, telling, aside).lines())


def tell_briefly(trace: Trace, width: int) -> Iterator[Line]:
    """A sentence for each step, and what the last one changes."""
    digits = max(2, len(str(len(trace.steps))))
    for number, text in enumerate(trace.sentences(), start=1):
        margin = " " * (digits + 2)
        head, *rest = wrapped(text, width, margin=margin)
        yield Line(((f"{number:{digits}}  ", Style.FAINT), (head.text.strip(), Style.PLAIN)))
        yield from rest
    if len(trace.states) > 1:
        changes = differences(trace.protocol, trace.states[-2], trace.states[-1])
        yield from grid([[faint(c.path), plain(f"{c.before} -> {c.after}")] for c in changes], margin="      ")
    yield BLANK


def same_story(one: Trace, other: Trace) -> bool:
    """Whether two traces differ in nothing but the invariant."""
    return (one.states, one.steps, one.ending) == (other.states, other.steps, other.ending)


class _TracePrinter:
    def __init__(self, traces: Sequence[Trace], about: str, within: str, telling: Telling, aside: Aside) -> None:
        self.trace = traces[0]
        self._traces = traces
        self._spec_name = about
        self._bounds_text = within
        self._options = telling
        self._aside = aside
        self._width = max(telling.width, NARROWEST)
        self._number_width = max(2, len(str(len(self.trace.steps))))
        self._margin = " " * (self._number_width + 4)

    def lines(self) -> Iterator[Line]:
        first, last = self._range
        yield from wrapped(heading(self._traces, self._spec_name), self._width, Style.HEADING)
        yield from wrapped(self._bounds_text, self._width, Style.FAINT)
        yield BLANK
        yield from self._aside(0, "")
        if first <= 1 and (self._options.full or not self.trace.steps):
            yield from self._format_initial_state()
        yield from self._note_omitted_steps(1, first - 1)
        for number in range(first, last + 1):
            # A counterexample to liveness may end in a cycle, and `loop` is the number of the state where that begins.
            if self.trace.loop == number - 1:
                yield line("Cycle:", Style.HEADING)
            yield from self._format_step(number)
        yield from self._note_omitted_steps(last + 1, len(self.trace.steps))
        if last == len(self.trace.steps):
            yield from wrapped(self.trace.ending, self._width, Style.HEADING)
            yield from self._explain_violations()

    # Steps

    @cached_property
    def _sentences(self) -> tuple[str, ...]:
        return self.trace.sentences()

    @property
    def _range(self) -> tuple[int, int]:
        """The first and the last step to print."""
        count = len(self.trace.steps)
        if self._options.steps is None:
            return 1, count
        first, last = self._options.steps
        if not 1 <= first <= last or first > count:
            raise UsageError(
                f"the trace has no steps {first}..{last}; it has {count}",
                instead=f"Choose steps within 1..{count}" if count else "",
            )
        return first, min(last, count)

    def _note_omitted_steps(self, first: int, last: int) -> Iterator[Line]:
        if first <= last:
            which = f"step {first} is" if first == last else f"steps {first} to {last} are"
            yield line(f"({which} left out)", Style.FAINT)

    def _format_initial_state(self) -> Iterator[Line]:
        yield Line((self._format_step_number(0), ("Initially:", Style.PLAIN)))
        yield from self._format_changes([Change(path, value, value) for path, value in self._list_values(0)])

    def _format_step(self, number: int) -> Iterator[Line]:
        head, *rest = wrap(self._sentences[number - 1], self._width, " " * (self._number_width + 2))
        yield Line((self._format_step_number(number), (head.lstrip(), Style.PLAIN)))
        yield from map(line, rest)
        yield from self._aside(number, self._margin)
        pairs = zip(self._list_values(number - 1), self._list_values(number), strict=True)
        rows = [Change(path, old, new) for (path, old), (_, new) in pairs]
        changes = differences(self.trace.protocol, *self.trace.states[number - 1 : number + 1])
        yield from self._format_changes(rows if self._options.full else list(changes))

    def _format_step_number(self, number: int) -> tuple[str, Style]:
        return f"{number:{self._number_width}}  ", Style.FAINT

    def _list_values(self, number: int) -> list[tuple[str, str]]:
        # `_declared` hides the variables that only proofs need.
        return show_state(self.trace.protocol, self.trace.states[number], _declared=True)

    # Variables

    def _format_changes(self, rows: list[Change]) -> Iterator[Line]:
        """Yield a row for each variable that passes the filters, and say how many changes are hidden."""
        visible_rows = [row for row in rows if self._passes_filters(row.path)]
        width = max((len(row.path) for row in visible_rows), default=0)
        for row in visible_rows:
            yield from self._format_change(row, f"{self._margin}{row.path:{width}}  ")
        if not rows:
            yield line("(nothing changes)", Style.FAINT, self._margin)
        elif len(visible_rows) < len(rows) and not self._options.full:
            yield line(f"({len(rows) - len(visible_rows)} more not shown)", Style.FAINT, self._margin)

    def _format_change(self, row: Change, margin: str) -> Iterator[Line]:
        """A change that is too wide for one line continues below, with less indentation if necessary."""
        path = (margin, Style.FAINT)
        arrow = ("-> ", Style.FAINT)
        if row.before == row.after:
            yield from self._format_value((path,), row.after, Style.PLAIN)
        elif len(f"{margin}{row.before} -> {row.after}") <= self._width:
            yield Line((path, (f"{row.before} ", Style.FAINT), arrow, (row.after, Style.CHANGED)))
        else:
            below = " " * len(margin)
            if len(f"{margin}-> {max(row.before, row.after, key=len)}") > self._width:
                yield line(row.path, Style.FAINT, self._margin)
                below = f"{self._margin}  "
                path = (below, Style.PLAIN)
            yield from self._format_value((path,), row.before, Style.FAINT)
            yield from self._format_value(((below, Style.PLAIN), arrow), row.after, Style.CHANGED)

    def _format_value(self, head: tuple[tuple[str, Style], ...], text: str, style: Style) -> Iterator[Line]:
        """Yield a value after its head. Only a set of messages is wrapped, since it can be of any length."""
        indent = " " * sum(len(head_text) for head_text, _ in head)
        first_line, *rest = wrap(text, self._width, indent) if text.startswith(("{(", "{…")) else [text]
        yield Line((*head, (first_line.lstrip(), style)))
        yield from (line(continuation, style) for continuation in rest)

    def _passes_filters(self, path: str) -> bool:
        shown, hidden = self._globs
        return (not shown or any(glob.match(path) for glob in shown)) and not any(glob.match(path) for glob in hidden)

    @cached_property
    def _globs(self) -> tuple[list[re.Pattern[str]], list[re.Pattern[str]]]:
        paths = [path for path, _ in self._list_values(0)]
        return [_compile_glob(g, paths) for g in self._options.show], [
            _compile_glob(g, paths) for g in self._options.hide
        ]

    # Reasons

    def _explain_violations(self) -> Iterator[Line]:
        printed: list[Reason] = []
        if not self.trace.is_counterexample:
            return
        for trace in self._traces:
            reason = trace.reason()
            yield BLANK
            if reason in printed:
                yield line(f"{trace.predicate.name} fails for the same reason.", Style.HEADING)
            else:
                yield from self._explain_violation(trace, reason)
                printed.append(reason)

    def _explain_violation(self, trace: Trace, reason: Reason) -> Iterator[Line]:
        yield from wrapped(f"Why {trace.predicate.name} fails here", self._width, Style.HEADING)
        yield from self._format_labelled("property", [trace.predicate.summary])
        yield from self._format_labelled("fails for", [reason.bindings_text])
        yield from self._format_labelled("failing", [reason.condition, reason.where])
        # A comparison that quotes the source would only repeat the rows "failing" and "values".
        if not reason._is_quoted:
            yield from self._format_labelled("false", [reason.comparison])
        yield from self._format_labelled("missing", reason.missing)
        width = max((len(reading.path) for reading in reason.readings), default=0)
        yield from self._format_labelled(
            "values", [f"{reading.path:{width}}  {reading.value}" for reading in reason.readings]
        )
        yield from self._format_labelled("broken by", [describe_breaking_line(trace)])

    def _format_labelled(self, label: str, texts: Iterable[str]) -> Iterator[Line]:
        lines = [line_text for text in texts for line_text in wrap(text, self._width, " " * 12)]
        for position, text in enumerate(lines):
            head = "" if position else label
            yield Line(((f"  {head:10}", Style.FAINT), (text[12:], Style.PLAIN)))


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


def _compile_glob(pattern: str, paths: Sequence[str]) -> re.Pattern[str]:
    """A glob over variables: `*` and `?` as usual, brackets as they stand; a whole variable stands for its parts.

    Raises `UsageError` for one that fits no variable: it would hide or show nothing, silently.
    """
    wildcards = {"*": ".*", "?": "."}
    parts = (wildcards.get(char) or re.escape(char) for char in pattern)
    compiled = re.compile(f"{''.join(parts)}(?:$|[.\\[])")
    if not any(compiled.match(path) for path in paths):
        names = {re.split(r"[.\[]", path)[0] for path in paths} | set(paths)
        raise UsageError(f"no variable matches {pattern!r}", instead=nearest(pattern, names))
    return compiled

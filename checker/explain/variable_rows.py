"""Lists the variables below a step in the table of a trace, and has the options of `tidegauge explain`.

replicas[B].log           [m0(e0)] -> []
replicas[B].leader_epoch  0 -> 1
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from tidegauge.checker.base.text import Line, Style, faint, line, plain, wrapped
from tidegauge.checker.explain.frames import Timeline
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.language.show import Change


@dataclass(frozen=True, slots=True)
class TraceView:
    """Which parts of a trace to print.

    `full` lists every variable after each step, and not only those that changed. `steps` is the first and the last step
    to print, counted from 1. `show` and `hide` are globs over variables: only what matches one of `show` (if there is
    any) and none of `hide` is listed. Steps before `variables_from` have no variables below them.
    """

    full: bool = False
    steps: tuple[int, int] | None = None
    show: tuple[str, ...] = ()
    hide: tuple[str, ...] = ()
    has_logs: bool = True
    variables_from: int = 0


def variable_lines(timeline: Timeline, number: int, view: TraceView, margin: str, width: int) -> Iterator[Line]:
    """Yield the variables of a frame, and say how many changes the globs hide."""
    frame = timeline.frames[number]
    rows = frame.changes
    # A trace without steps has nothing to show but its initial state.
    lists_all = view.full or number == timeline.step_count == 0
    if lists_all:
        old_values = dict(timeline.frames[max(0, number - 1)].values)
        rows = tuple(Change(path, old_values[path], value) for path, value in frame.values)
    paths = [path for path, _ in frame.values]
    shown_paths = _match_globs(view.show, paths) if view.show else set(paths)
    shown_paths -= _match_globs(view.hide, paths)
    visible_rows = [row for row in rows if row.path in shown_paths]
    path_width = max((len(row.path) for row in visible_rows), default=0)
    for row in visible_rows:
        yield from _format_change(row, margin, path_width, width)
    # An attempt to recover may end in a frame for a step that is disabled.
    if not rows and 0 < number <= timeline.step_count:
        yield line("(nothing changes)", Style.FAINT, margin)
    elif len(visible_rows) < len(rows) and not lists_all:
        yield line(f"({len(rows) - len(visible_rows)} more not shown)", Style.FAINT, margin)


def _format_change(row: Change, margin: str, path_width: int, width: int) -> list[Line]:
    """Put the values beside the path, or below it if they are too wide."""
    old_text = f"{row.before} -> "
    style = Style.CHANGED
    if row.before == row.after:
        old_text = ""
        style = Style.PLAIN
    one_row = Line((plain(margin), faint(f"{row.path:{path_width}}  {old_text}"), (row.after, style)))
    if len(one_row.text) <= width:
        return [one_row]
    return [line(row.path, Style.FAINT, margin), *wrapped(old_text + row.after, width, style, f"{margin}  ")]


def _match_globs(globs: Sequence[str], paths: Sequence[str]) -> set[str]:
    """Return the paths that a glob matches. Brackets are taken as they stand, and a variable stands for its parts.

    Raise `UsageError` for a glob that matches no variable, since it would silently hide or show nothing.
    """
    wildcards = {"*": ".*", "?": "."}
    matched_paths: set[str] = set()
    for glob in globs:
        pattern = "".join(wildcards.get(char) or re.escape(char) for char in glob)
        matches = {path for path in paths if re.match(f"{pattern}(?:$|[.\\[])", path)}
        if not matches:
            names = {re.split(r"[.\[]", path)[0] for path in paths} | set(paths)
            raise UsageError(f"no variable matches {glob!r}", instead=nearest(glob, names))
        matched_paths |= matches
    return matched_paths

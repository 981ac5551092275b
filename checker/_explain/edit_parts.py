"""The edits that take part in a counterexample, each with what it did there. Nothing here changes a verdict."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Final, NamedTuple

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.blockage import Obstacle
from tidegauge.checker._core.trace.reason import deciding, unit_of
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.departure import continued
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Deviation, Edits
from tidegauge.model.errors import ModelFault, TidegaugeError, UndecidedTraceError
from tidegauge.model.language.show import show_state

_MOST_VALUES: Final = 8


class Part(NamedTuple):
    """A step with the lines by which it does harm. `steps` has its number, and then earlier ones with those lines."""

    lines: tuple[str, ...]
    steps: tuple[int, ...]
    text: str
    diff: list[str]
    disables: str = ""  # an action that recovery needs


def parts_of(trace: Trace) -> list[Part]:
    """The last step first. Of code that is no edited copy, only a line that is in the way of recovery."""
    found: dict[tuple[str, ...], Part] = {}
    with suppress(TidegaugeError):  # the file may have changed since
        edits = traits_of(trace._spec._resized(dict(trace.bounds)).protocol_source).edits() if trace._spec else None
        for each in _parts(trace._attempted, trace._obstacle if trace._stall else Obstacle(""), edits):
            first = found.setdefault(each.lines, each)
            found[each.lines] = first._replace(steps=tuple(dict.fromkeys((*first.steps, *each.steps))))
    return [*found.values()]


def _parts(trace: Trace, stuck: Obstacle, edits: Edits | None) -> Iterator[Part]:
    if stuck.place and stuck.disabled:
        diff, line = [*edits.diff(stuck.place)] if edits else [], stuck.place.portable
        yield Part((line,), (len(trace.states),), f"Stuck at {stuck.text}", diff, stuck.disabled.action)
    if edits is None:
        return
    found, sentences = [*edits.causes(trace.steps, trace.states)], trace.sentences()
    needed = [each for each in found if trace.steps[each.number - 1] == stuck.changed or _is_needed(trace, each)]
    if not (needed or stuck.place) and trace._stall and (lacking := listed(edits.lacking(trace.states[-1]))):
        text = f"The design lacks {lacking}, with which the original could go on."
        yield Part((edits.line("actions", None).portable,), (len(trace.steps),), text, [], lacking)
        return
    blamed = needed if needed or stuck.place else found
    for number in sorted({each.number for each in blamed}, reverse=True):
        some = [each for each in blamed if each.number == number]
        said = (f"Step {number}:", sentences[number - 1], *(e.text for e in some), *(_values(trace, e) for e in some))
        places = [one.place for each in some for one in each.details if _is_needed(trace, one)]
        if places:
            diff = edits.quote(places)
        else:
            places = [each.place for each in some]
            diff = [text for hunk in dict.fromkeys((*edits.diff(each),) for each in places) for text in hunk]
        lines = tuple(dict.fromkeys(each.portable for each in places))
        yield Part(lines, (number,), " ".join(filter(None, dict.fromkeys(said))), diff)


def _is_needed(trace: Trace, found: Deviation) -> bool:
    """Whether the other steps would do no harm if the original had taken this one, or refused it."""
    with suppress(ModelFault, UndecidedTraceError):
        return found.usual is None or not continued(trace, found.number, found.usual)[1]
    return True


def _values(trace: Trace, found: Deviation) -> str:
    state = trace.states[found.number - 1]
    shown = dict(show_state(trace.protocol, state))
    cells = (cell for guard in found.guards for cell in sorted(deciding(guard, state)))
    paths = [*dict.fromkeys(unit_of(str(trace.protocol.cells[cell].path), shown) for cell in cells)]
    more = [f"{len(paths) - _MOST_VALUES} more"] if len(paths) > _MOST_VALUES else []
    values = listed([*(f"{path}={shown[path]}" for path in paths[:_MOST_VALUES]), *more])
    return values and f"Before it, the guard's variables were {values}."

"""The table in the detailed report of `assess`: each scenario of each group, as released and with the bugs fixed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tidegauge.checker._base.text import BLANK, Line, Style, cut, faint, grid, plain
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._operations.assess.assessment import Assessment, GroupResult

#: The worst first; None is not checked.
WORDS: Final[Mapping[Verdict | None, str]] = {
    Verdict.VIOLATED: "LOSS",
    Verdict.INCONCLUSIVE: "unknown",
    Verdict.HOLDS: "no loss",
    None: "-",
}
RULES: Final = ("released", "if fixed")

_GAP: Final = "  "
_PAIR_WIDTH: Final = len(_GAP.join(RULES))


def scenario_names(found: Assessment) -> list[str]:
    return [cell.scenario.name for each in found.groups[:1] for cell in each.cells]


def verdicts(result: GroupResult) -> list[tuple[Verdict | None, Verdict]]:
    """For each scenario, one for each of `RULES`."""
    released = {cell.scenario: cell.answer.verdict for cell in result._released}
    return [(released.get(cell.scenario), cell.answer.verdict) for cell in result.cells]


def worst_first(found: Assessment) -> list[GroupResult]:
    """By losses, then by open questions: in required scenarios, with the bugs fixed, as released. Equals keep their
    order."""

    def badness(result: GroupResult) -> list[int]:
        required = [cell for cell in found._counted(result) if cell.scenario.name in found.required]
        return [
            -sum(cell.answer.verdict is verdict for cell in cells)
            for cells in (required, result.cells, result._released)
            for verdict in (Verdict.VIOLATED, Verdict.INCONCLUSIVE)
        ]

    return sorted(found.groups, key=badness)


def label_of(result: GroupResult) -> tuple[str, str]:
    """The first topic, and how many more there are."""
    first, *others = result.group.topics or ["(defaults)"]
    return first, f" +{len(others):,}" if others else ""


def table_lines(found: Assessment, width: int) -> Iterator[Line]:
    """As many groups side by side as fit, and the others below."""
    names = scenario_names(found)
    results = worst_first(found)
    room = width - max(map(len, ("scenario", *names)))
    across = max(1, room // (_PAIR_WIDTH + len(_GAP)))
    for start in range(0, len(results), across):
        yield BLANK
        yield from _band(names, results[start : start + across], room - len(_GAP))


def _band(names: Sequence[str], results: Sequence[GroupResult], room: int) -> Iterator[Line]:
    """Topics' names are shortened to fit."""
    first = [faint(each.ljust(max(map(len, ("scenario", *names))))) for each in ("group", "scenario")]
    *others, last = results
    labels = [_label(each, _PAIR_WIDTH).ljust(_PAIR_WIDTH) for each in others]
    labels.append(_label(last, max(_PAIR_WIDTH, room - len(others) * (_PAIR_WIDTH + len(_GAP)))))
    yield from grid([[first[0], *map(plain, labels)]], margin="")
    rows = [[first[1], *map(faint, RULES * len(results))]]
    for name, *pairs in zip(names, *map(verdicts, results), strict=True):
        cells = (each for pair in pairs for each in pair)
        rows.append([plain(name), *((WORDS[each], STYLE_OF[each] if each else Style.FAINT) for each in cells)])
    yield from grid(rows, margin="")


def _label(result: GroupResult, width: int) -> str:
    number = f"{result.number} "
    name, more = label_of(result)
    return number + cut(name, max(width - len(number + more), 1)) + more

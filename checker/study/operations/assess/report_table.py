"""Lays out the table of verdicts in the detailed report of `assess`, for `report.py`.

Each row is a failure scenario. Each group of topics has two columns: Kafka as released (`GroupResult._released`), and
Kafka with the known bugs fixed (`GroupResult.cells`).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tidegauge.checker.base.text import BLANK, Line, Style, cut, faint, grid, plain
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.report.verdicts import STYLE_OF
from tidegauge.checker.study.operations.assess.assessment import Assessment, GroupResult

#: The word for each verdict, the worst first. None means that the scenario was not checked.
WORDS: Final[Mapping[Verdict | None, str]] = {
    Verdict.VIOLATED: "LOSS",
    Verdict.INCONCLUSIVE: "unknown",
    Verdict.HOLDS: "no loss",
    None: "-",
}
# the headings of a group's two columns
RULES: Final = ("released", "if fixed")

_GAP: Final = "  "
_PAIR_WIDTH: Final = len(_GAP.join(RULES))


def scenario_names(found: Assessment) -> list[str]:
    return [cell.scenario.name for result in found.groups[:1] for cell in result.cells]


def verdicts(result: GroupResult) -> list[tuple[Verdict | None, Verdict]]:
    """Return a pair for each scenario: the verdict as released, and the verdict with the bugs fixed."""
    released = {cell.scenario: cell.answer.verdict for cell in result._released}
    return [(released.get(cell.scenario), cell.answer.verdict) for cell in result.cells]


def worst_first(found: Assessment) -> list[GroupResult]:
    """Sort the groups by their number of losses, and then of inconclusive results. The scenarios of `--require`
    count first, then the results with the bugs fixed, and last the results as released. Equal groups keep their
    order.
    """

    def badness(result: GroupResult) -> list[int]:
        required = [cell for cell in found._deciding_cells(result) if cell.scenario.name in found.required]
        return [
            -sum(cell.answer.verdict is verdict for cell in cells)
            for cells in (required, result.cells, result._released)
            for verdict in (Verdict.VIOLATED, Verdict.INCONCLUSIVE)
        ]

    return sorted(found.groups, key=badness)


def label_of(result: GroupResult) -> tuple[str, str]:
    """Return the group's first topic, and a suffix such as " +3" for the other topics."""
    first_topic, *other_topics = result.group.topics or ["(defaults)"]
    return first_topic, f" +{len(other_topics):,}" if other_topics else ""


def table_lines(found: Assessment, width: int) -> Iterator[Line]:
    """Yield the table, with as many groups side by side as fit, and the other groups in blocks below."""
    names = scenario_names(found)
    results = worst_first(found)
    free_width = width - max(map(len, ("scenario", *names)))
    groups_per_block = max(1, free_width // (_PAIR_WIDTH + len(_GAP)))
    for start in range(0, len(results), groups_per_block):
        yield BLANK
        yield from _block_lines(names, results[start : start + groups_per_block], free_width - len(_GAP))


def _block_lines(names: Sequence[str], results: Sequence[GroupResult], free_width: int) -> Iterator[Line]:
    """Yield one block. Topic names are cut to fit, and the last name may use the rest of the line."""
    row_headings = [faint(heading.ljust(max(map(len, ("scenario", *names))))) for heading in ("group", "scenario")]
    *leading_results, last_result = results
    labels = [_fit_label(result, _PAIR_WIDTH).ljust(_PAIR_WIDTH) for result in leading_results]
    labels.append(
        _fit_label(last_result, max(_PAIR_WIDTH, free_width - len(leading_results) * (_PAIR_WIDTH + len(_GAP))))
    )
    yield from grid([[row_headings[0], *map(plain, labels)]], margin="")
    rows = [[row_headings[1], *map(faint, RULES * len(results))]]
    for name, *pairs in zip(names, *map(verdicts, results), strict=True):
        cells = (verdict for pair in pairs for verdict in pair)
        rows.append(
            [plain(name), *((WORDS[verdict], STYLE_OF[verdict] if verdict else Style.FAINT) for verdict in cells)]
        )
    yield from grid(rows, margin="")


def _fit_label(result: GroupResult, width: int) -> str:
    number = f"{result.number} "
    name, suffix = label_of(result)
    return number + cut(name, max(width - len(number + suffix), 1)) + suffix

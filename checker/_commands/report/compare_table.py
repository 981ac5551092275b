"""Lays out the table of `tidegauge compare`, with a row for each spec and a column for each property.

Property names are long and terminals are narrow, so `fitting_table` takes the first `Form` that fits: an ordinary
table, a table with stacked headings, or a list. Stacked headings look like this, where `9†` is a counterexample of nine
steps with one crash:

    Agreement ───────┐
    Durability ┐     │
    spec       │     │
    kip-101    9†    holds

A `Row` is a spec with the outcome of its check. The `_build_*` functions turn rows into columns of cells, and the
`_lay_out_*` functions turn those into lines. A cell is a `Piece`, a pair of a text and its style. Bounds and rules that
all rows share are left out, since the report prints them above the table.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, TypeAlias

from tidegauge.checker._base.text import BLANK, Line, Piece, Style, faint, grid, plain, spell_bound, steps_text, wrapped
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome, surprise
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.wording import bounds_text, rules_of, rules_text

#: Follows a result that the spec does not expect.
MARK: Final = "!"
#: Follows a number of steps, once for each crash among them.
CRASH: Final = "†"
#: Follows `holds` if the bounds never reach the case that the invariant is about.
UNEXERCISED: Final = "*"
#: A property that the spec does not check, or a bound that it does not use.
UNASKED: Final = "·"
# an inconclusive result
OPEN: Final = "?"
PROVED: Final = "proved"
REPLAYED: Final = "replayed"
CELL: Final = 5  # the least width of a short result
BAR: Final = "│"

#: A row of cells, or a line across all columns.
Item: TypeAlias = "list[Piece] | Line"


class Form(enum.Enum):
    """How a table is laid out, most explicit first."""

    WIDE = enum.auto()  # headings on one line, results in words
    STACKED = enum.auto()  # a line for each heading, short results; columns that do not fit continue below
    LISTED = enum.auto()  # a line for each result, if names leave no room for a column


@dataclass(frozen=True, slots=True)
class _Column:
    """A cell is none where the column does not apply to the row."""

    heading: str
    cells: Sequence[Piece | None]

    @property
    def width(self) -> int:
        return max(len(cell[0]) for cell in self.cells if cell)

    def cell(self, number: int) -> Piece:
        return self.cells[number] or faint(UNASKED)


def fitting_table(rows: Sequence[Row], width: int) -> list[Line]:
    """Specs down, properties across."""
    return _lay_out_table(rows, fitting_form(rows, width), width)


def fitting_form(rows: Sequence[Row], width: int) -> Form:
    """The first form whose lines all fit."""
    return next((form for form in Form if _fits(_lay_out_table(rows, form, width), width)), Form.LISTED)


def _fits(lines: Sequence[Line], width: int) -> bool:
    return all(len(line.text) <= width for line in lines)


def same_bounds(rows: Sequence[Row]) -> bool:
    """Whether the bounds can be stated once for all rows."""
    return len({bounds_text(row.spec) for row in rows}) == 1


def shared_bounds(rows: Sequence[Row]) -> dict[str, int | str]:
    """The bounds that all rows agree on; the others get a column."""
    bounds_by_row = [row.spec.stated_bounds() for row in rows]
    return {
        name: value
        for name, value in bounds_by_row[0].items()
        if all(bounds.get(name) == value for bounds in bounds_by_row)
    }


def shared_changes(rows: Sequence[Row]) -> dict[str, str]:
    """The features that options have changed alike in all rows."""
    changes = [row.spec.changed_features for row in rows]
    return {name: rule for name, rule in changes[0].items() if all(features.get(name) == rule for features in changes)}


def properties(rows: Sequence[Row]) -> list[str]:
    """Every property that some row checks, the most widely checked first."""
    names = [invariant.name for row in rows for invariant in row.outcome.invariants]
    return sorted(dict.fromkeys(names), key=lambda name: -names.count(name))


def _lay_out_table(rows: Sequence[Row], form: Form, width: int) -> list[Line]:
    if form is Form.LISTED:
        return _align_items(list(_lay_out_as_list(rows, width)), margin="    ")
    labels = _build_label_column(rows)
    results = [_build_result_column(rows, name, form) for name in properties(rows)]
    sizes = [*_build_bound_columns(rows), _build_states_column(rows)]
    if form is Form.WIDE:
        full_table = _lay_out_wide(rows, [labels, *results, *sizes], width)
        # If the table is too wide, give up the last column, which has the state counts.
        return full_table if _fits(full_table, width) else _lay_out_wide(rows, [labels, *results, *sizes[:-1]], width)
    room = width - labels.width - 1
    parts = _split_columns([*results, *sizes], room)
    # Once the table must be split, keep the results and the sizes in separate parts.
    if len(parts) > 1:
        parts = [*_split_columns(results, room), *_split_columns(sizes, room)]
    # Put a blank line between the parts. Only the last part has the notes on each row's rules.
    return [
        line for part in parts for line in (BLANK, *_lay_out_stacked(rows, labels, part, width, part is parts[-1]))
    ][1:]


# Layouts


def _lay_out_wide(rows: Sequence[Row], columns: Sequence[_Column], width: int) -> list[Line]:
    items: list[Item] = [[(column.heading, Style.HEADING) for column in columns]]
    for number, row in enumerate(rows):
        items += [[column.cell(number) for column in columns], *_format_rules(rows, row, width)]
    return _align_items(items)


def _split_columns(columns: Sequence[_Column], room: int) -> list[list[_Column]]:
    """Divide the columns, in order, into groups that each fit into `room` characters."""
    parts: list[list[_Column]] = []
    for column in columns:
        if not parts or sum(member.width + 1 for member in (*parts[-1], column)) > room:
            parts.append([])
        parts[-1].append(column)
    return parts


def _lay_out_stacked(
    rows: Sequence[Row], labels: _Column, columns: Sequence[_Column], width: int, with_rules: bool
) -> Iterator[Line]:
    """Each heading has a line of its own that leads to its column, so that none is abbreviated."""
    # `starts` counts from the left margin, which must hold the labels and let each heading end before its column.
    starts = [sum(column.width + 1 for column in columns[:index]) for index in range(len(columns))]
    needed = (len(column.heading) + 1 - start for column, start in zip(columns, starts, strict=True))
    margin = max(labels.width + 2, len(labels.heading) + 1, *needed)
    # Long headings may have pushed the table past the edge. If so, make two tables of it.
    if len(columns) > 1 and margin + starts[-1] + columns[-1].width > width:
        yield from _lay_out_stacked(rows, labels, columns[: len(columns) // 2], width, with_rules=False)
        yield BLANK
        yield from _lay_out_stacked(rows, labels, columns[len(columns) // 2 :], width, with_rules)
        return
    # Print the headings, the last column's first, so that no heading crosses the bar of another.
    bars = "".join(f"{BAR:{column.width + 1}}" for column in columns).rstrip()
    for column, start in zip(reversed(columns), reversed(starts), strict=True):
        rule = "─" * (margin + start - len(column.heading) - 1)
        yield Line(((column.heading, Style.HEADING), faint(f" {rule}┐{bars[start + 1 :]}")))
    yield Line((faint(f"{labels.heading:{margin}}{bars}"),))
    for number, row in enumerate(rows):
        # Omit a spec that has nothing in these columns.
        if any(column.cells[number] for column in columns):
            *cells, last = (
                (column.cell(number)[0].ljust(column.width + 1), column.cell(number)[1]) for column in columns
            )
            yield Line((plain(labels.cell(number)[0].ljust(margin)), *cells, (last[0].rstrip(), last[1])))
            if with_rules:
                yield from _format_rules(rows, row, width)


def _lay_out_as_list(rows: Sequence[Row], width: int) -> Iterator[Item]:
    for row in rows:
        yield from wrapped(row.spec.name, width)
        yield from _format_rules(rows, row, width)
        yield from wrapped(f"{bounds_text(row.spec)}; {explored_text(row.outcome)}", width, Style.FAINT, "    ")
        yield from ([plain(invariant.name), _build_short_cell(row, invariant)] for invariant in row.outcome.invariants)


def _align_items(items: Sequence[Item], margin: str = "") -> list[Line]:
    """Align the rows of cells into columns, and leave the full-width lines between them as they are."""
    cells = iter(grid([item for item in items if isinstance(item, list)], margin=margin))
    return [next(cells) if isinstance(item, list) else item for item in items]


# Columns


def _build_label_column(rows: Sequence[Row]) -> _Column:
    """Label the rows by the values that `--vary` gave them, or else by name, with a shared folder as the heading."""
    folder = _find_common_folder(rows)
    if folder and all(row.spec.varied for row in rows):
        return _Column(", ".join(rows[0].spec.varied), [plain(", ".join(row.spec.varied.values())) for row in rows])
    prefix = f"{folder}/" if folder else ""
    return _Column(prefix or "spec", [plain(row.spec.name.removeprefix(prefix)) for row in rows])


def _build_result_column(rows: Sequence[Row], name: str, form: Form) -> _Column:
    def cell(row: Row, invariant: InvariantOutcome) -> Piece:
        text, style = _build_short_cell(row, invariant)
        return worded_cell(row, invariant) if form is Form.WIDE else (text.strip().ljust(CELL), style)

    return _Column(
        name,
        [
            next((cell(row, invariant) for invariant in row.outcome.invariants if invariant.name == name), None)
            for row in rows
        ],
    )


def _build_bound_columns(rows: Sequence[Row]) -> Iterator[_Column]:
    """Yield a column for each bound that differs between rows, unless `--vary` has put it in the labels."""
    bounds_by_row = [row.spec.stated_bounds() for row in rows]
    stated = {*shared_bounds(rows), *rows[0].spec.varied}
    for name in dict.fromkeys(name for bounds in bounds_by_row for name in bounds if name not in stated):
        yield _Column(
            spell_bound(name), [faint(str(bounds[name])) if name in bounds else None for bounds in bounds_by_row]
        )


def _build_states_column(rows: Sequence[Row]) -> _Column:
    texts = [_size_text(row.outcome) for row in rows]
    return _Column("states", [faint(text.rjust(max(map(len, texts)))) for text in texts])


def _format_rules(rows: Sequence[Row], row: Row, width: int) -> list[Line]:
    """Return the note below a row: rules that are stated nowhere else, and whether a stored run gave the result."""
    spec = row.spec
    stated = {*shared_changes(rows), *row.spec.varied}
    changes = rules_of({name: rule for name, rule in spec.changed_features.items() if name not in stated})
    # A shipped spec (which has a `section`) or a row of `--vary` lists only what flags changed. Others list their own
    # rules too.
    texts = (
        changes if spec.section or spec.varied else rules_text(spec),
        REPLAYED if row.outcome._account.replayed else "",
    )
    return wrapped("; ".join(filter(None, texts)), width, Style.FAINT, "    ")


# Cells


def verdict_cells(row: Row) -> list[Piece]:
    """`holds`, `10` (steps), `9†` (with a crash) or `?` for each property, marked if the spec does not expect it."""
    return [_build_short_cell(row, invariant) for invariant in row.outcome.invariants]


def _build_short_cell(row: Row, invariant: InvariantOutcome) -> Piece:
    return _mark_if_unexpected(verdict_text(row, invariant), row, invariant)


def worded_cell(row: Row, found: InvariantOutcome) -> Piece:
    """`holds`, `holds, not exercised`, `violated, 9 steps†` or `inconclusive`."""
    if found.verdict is Verdict.VIOLATED:
        return _mark_if_unexpected(
            f"violated, {steps_text(found.steps or 0)}{CRASH * row.crashes.get(found.name, 0)}", row, found
        )
    return _mark_if_unexpected("holds, not exercised" if found.unexercised else _name_verdict(found), row, found)


def _name_verdict(invariant: InvariantOutcome) -> str:
    return PROVED if invariant.method == PROOF else invariant.verdict.value


def _mark_if_unexpected(text: str, row: Row, invariant: InvariantOutcome) -> Piece:
    mark = MARK if surprise(row.spec, invariant) else ""
    return text + mark, Style.WARNING if invariant.unexercised else STYLE_OF[invariant.verdict]


def verdict_text(row: Row, found: InvariantOutcome) -> str:
    """The short form of a result; numbers of steps are two digits wide."""
    texts = {
        Verdict.HOLDS: _name_verdict(found) + (UNEXERCISED if found.unexercised else ""),
        Verdict.VIOLATED: f"{found.steps or 0:>2}{CRASH * row.crashes.get(found.name, 0)}",
        Verdict.INCONCLUSIVE: f" {OPEN}",
    }
    return texts[found.verdict]


def explored_text(outcome: Outcome) -> str:
    """`123,311 states`; of an incomplete search `over 123,311 states`."""
    is_proved = not outcome.explored.distinct and {invariant.method for invariant in outcome.invariants} == {PROOF}
    return "proved" if is_proved else f"{_size_text(outcome)} states"


def _size_text(outcome: Outcome) -> str:
    if outcome.method == SIZELESS:  # a check for all sizes makes several searches
        return "uncounted"
    over = "" if outcome.explored.is_sufficient else "over "
    return f"{over}{outcome.explored.distinct:,}"


def _find_common_folder(rows: Sequence[Row]) -> str:
    """`published` for rows that are all called `published/…`; empty if they are not in one folder."""
    folders = {row.spec.name.rpartition("/")[0] for row in rows}
    return folders.pop() if len(folders) == 1 else ""

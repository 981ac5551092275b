"""Prints `tidegauge overview`, which shows on one screen which designs of Kafka's replication keep which invariants.

                             Durability            Agreement
    Truncation policies (check --policy NAME), in a simplified, bug-free Kafka
      kip-101                violated, 12 steps†   violated, 12 steps
      kip-279                proved                proved
    Kafka 4.4, modelled with acks=all, late messages, failed disks and operations
      as released            violated, 14 steps    violated, 25 steps    replayed

Each indented line is an `Entry`. A table is identified by its heading, and there are up to three: `_POLICIES`,
`_PRESETS` for Kafka without an administrator's operations, and `ALL_OPERATIONS_TABLE` for Kafka with them.

An entry may need several checks, one for each of its `specs`. The caller runs all of `Overview.specs`, and passes each
result (a `Result`, which is not a table row) to `add`, in any order. An entry is printed as soon as it and all entries
above it are complete. At the end, `notes` gives the footnotes and `document` the JSON.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path
from typing import Any, Final, TypeAlias

from tidegauge.checker.base.text import Line, Piece, Style, faint, grid, line, listed, plain, wrapped
from tidegauge.checker.core.result.meaning import assumption_of, skipped
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.options import QUICK
from tidegauge.checker.report.compare import list_surprises, list_warnings, reuse_text, totals
from tidegauge.checker.report.layouts.terminal_table import format_cell
from tidegauge.checker.report.result import comparison_document
from tidegauge.checker.report.table import CRASH, REPLAYED, build_verdict_cells
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.wording import bounds_text, checking
from tidegauge.checker.study.overview.checks import REPLAY
from tidegauge.checker.study.overview.entries import (
    ALL_OPERATIONS_TABLE,
    DIVERGENCE,
    LOSS,
    PROOF_BOUNDS,
    STRONG,
    Entry,
    merge_results,
)
from tidegauge.checker.study.overview.tables import TABLES
from tidegauge.checker.study.unmodelled import unmodelled_document
from tidegauge.model.study.releases import CURRENT

# The saved counterexamples, by the spec's name and then by invariant.
_TracePaths: TypeAlias = Mapping[str, Mapping[str, Path]]

_WIDEST_CELL: Final = len("holds, not exercised")
_POLICIES, _PRESETS = TABLES
_CAPTIONS: Final = {
    _POLICIES: "Truncation policies (check --policy NAME), in a simplified, bug-free Kafka",
    _PRESETS: f'{_PRESETS} without operations ("fixed": with four fixes that no release has)',
}
_INVARIANT_MEANINGS: Final = {
    "Durability": "is each acknowledged record on a replica, and on the active leader?",
    "Agreement": "do any two logs match below both of their high watermarks?",
}


class Overview:
    """Collects the results of checking its `specs`, and formats them.

    The usual overview `is_pinned`: each cell is checked at bounds of its own, at which its verdict is known. If
    the user chooses bounds, a method or an invariant without known bounds, a table's cells share their bounds.
    The `hidden` invariants are only in the JSON.
    """

    def __init__(self, entries: Sequence[Entry], is_pinned: bool = False, hidden: Sequence[str] = ()) -> None:
        self.specs = [spec for entry in entries for spec in entry.specs]
        self._entries = entries
        self._is_pinned = is_pinned
        self._columns = list(
            dict.fromkeys(name for spec in self.specs for name in spec.invariants if name not in hidden)
        )
        self._shown_entries = [entry for entry in entries if any(map(self._is_shown, entry.specs))]
        # The notes ask which tables are shown, and for a spec with all operations. Each such entry has only one spec.
        self._spec_by_table = {entry.table: entry.specs[-1] for entry in self._shown_entries}
        label_width = max(len(f"  {entry.label}") for entry in self._shown_entries)
        self._widths = [label_width, *(max(len(name), _WIDEST_CELL) for name in self._columns)]
        # The results so far by position in `specs`, and the merged results of the finished entries, in order.
        self._spec_results: dict[int, Result] = {}
        self._entry_results: list[Result] = []

    def _is_shown(self, spec: Spec) -> bool:
        return any(name in self._columns for name in spec.invariants)

    def add(self, position: int, row: Result, width: int) -> list[Line]:
        """Record the check of one spec. Returns the lines that can now be printed, in the tables' order."""
        self._spec_results[position] = row
        lines: list[Line] = []
        # `specs` has each entry's specs in a run, so each entry takes the next few positions.
        positions = iter(range(len(self.specs)))
        for number, entry in enumerate(self._entries):
            entry_positions = list(islice(positions, len(entry.specs)))
            # Take this entry only if it is the next one due and all its checks have finished.
            if number == len(self._entry_results) and all(index in self._spec_results for index in entry_positions):
                self._entry_results.append(merge_results([self._spec_results[index] for index in entry_positions]))
                if entry in self._shown_entries:
                    lines += self._format_entry(number, width)
        return lines

    def _format_entry(self, number: int, width: int) -> Iterator[Line]:
        """Yield an entry's table row, after any headings that begin with it."""
        entry = self._entries[number]
        row = self._entry_results[number]
        table_entries = [other for other in self._shown_entries if other.table == entry.table]
        if entry is self._shown_entries[0]:
            for name in filter(_INVARIANT_MEANINGS.__contains__, self._columns):
                yield from wrapped(f"{name}: {_INVARIANT_MEANINGS[name]}", width)
            yield self._align_cells([(text, Style.HEADING) for text in ("", *self._columns)])
        if entry is table_entries[0]:
            yield from wrapped(_CAPTIONS.get(entry.table, entry.table), width, Style.HEADING)
        cells = {name: format_cell(cell) for name, cell in build_verdict_cells(row).items()}
        replay_mark = []
        if self._is_replayed(row):
            replay_mark.append(faint(REPLAYED))
        yield self._align_cells(
            [plain(f"  {entry.label}"), *(cells.get(name, plain("")) for name in self._columns), *replay_mark]
        )
        if entry is table_entries[-1] and not self._is_pinned:
            yield from wrapped(f"({bounds_text(row.spec)})", width, Style.FAINT)

    def _is_replayed(self, row: Result) -> bool:
        """Return whether a shown verdict comes from a method that may replay a stored run in place of a search."""
        return any(
            verdict.method in (REPLAY, QUICK) for verdict in row.outcome.invariants if verdict.name in self._columns
        )

    def _align_cells(self, cells: Sequence[Piece]) -> Line:
        """Align one row above a blank row of the columns' widths, since later rows are not known yet."""
        return grid([cells, [plain(" " * width) for width in (*self._widths, 0)[: len(cells)]]], margin="")[0]

    def notes(self, stored: _TracePaths, width: int, seconds: float | None) -> Iterator[Line]:
        """Yield what the tables assume and do not cover, and the command that draws a `stored` counterexample."""
        rows = self._entry_results
        yield from self._format_assumptions(width)
        # A weaker invariant skips some cases, which are the same in every spec. Say which they are.
        for name, text in skipped(self.specs[0], self._columns).items():
            yield from wrapped(f"{name} {text}.", width, Style.WARNING)
        yield from wrapped(self._describe_bounds_and_marks(), width)
        if _PRESETS in self._spec_by_table:
            uncovered = ", ".join(bug.name for bug in CURRENT.unmodelled)
            yield from wrapped(f"The rows without operations miss these losses: {uncovered}.", width, Style.WARNING)
        if not self._is_pinned:  # pinned bounds are already large enough for the known losses
            yield from _suggest_another_election(rows, width)
        # Warn once of each unexpected verdict, and of each reason why a check was inconclusive.
        for text in dict.fromkeys(text for row in rows for text in (*list_surprises(row), *list_warnings(row))):
            yield from wrapped(text, width, Style.WARNING)
        if not self._is_pinned:  # the user's own experiment ends with a count of its verdicts
            yield from wrapped(totals(rows, seconds), width)
        yield from self._suggest_picture(stored)

    def _describe_bounds_and_marks(self) -> str:
        """Say what "proved", "†" and "replayed" mean in the tables, and whether results came from the cache."""
        rows = self._entry_results
        has_crash = any(row.crashes.get(name) for row in rows for name in self._columns)
        crash_note = f"{CRASH} marks a crash." if has_crash else ""
        replay_note = "Replayed: a stored trace, maybe not shortest." if any(map(self._is_replayed, rows)) else ""
        cache_note = reuse_text([row.is_cached for row in self._spec_results.values()])
        bounds_note = ""  # bounds that a whole table shares are printed below that table
        if self._is_pinned:
            policy_spec = self.specs[0]  # the policies' table comes first
            bounds_note = _describe_pinned_bounds(policy_spec, self._spec_by_table.get(ALL_OPERATIONS_TABLE))
        return " ".join(filter(None, (bounds_note, crash_note, replay_note, cache_note)))

    def _suggest_picture(self, stored: _TracePaths) -> Iterator[Line]:
        """Suggest drawing a trace of the leftmost column that has any, so that a loss comes before diverged logs."""
        for name in self._columns:
            if paths := [str(path) for spec in self.specs if (path := stored.get(spec.name, {}).get(name))]:
                command = shlex.join(["tidegauge", "export", min(paths, key=len), "-o", "out.svg"])
                yield Line((("Picture: ", Style.HEADING), plain(command)))
                break

    def _format_assumptions(self, width: int) -> Iterator[Line]:
        """Yield what the verdicts assume. Only those on `Durability` and `Agreement` (`STRONG`) assume anything."""
        names = [name for name in self._columns if name in STRONG]
        scope = "" if names == self._columns else f" for {listed(names)}"
        if operations_spec := self._spec_by_table.get(ALL_OPERATIONS_TABLE):
            # The first assumption limits unclean stops. The others concern operations, which the policies lack.
            heading = f"Assumptions{scope} (the policies make only the first; ELR: eligible leader replicas):"
            yield from wrapped(heading, width, Style.HEADING)
            yield from wrapped(f"{assumption_of(operations_spec)}.", width, Style.WARNING)
        elif text := next(filter(None, map(assumption_of, self.specs)), ""):
            yield from wrapped(f"Assumption{scope}: {text}.", width, Style.WARNING)

    def document(self, stored: _TracePaths) -> dict[str, Any]:
        """Return the JSON form: a result for each entry, with the bounds and assumption of each invariant's check."""
        # An entry's merged result goes by the name of its first spec, so gather all its traces under that name.
        paths = {
            entry.specs[0].name: {
                name: path for spec in entry.specs for name, path in stored.get(spec.name, {}).items()
            }
            for entry in self._entries
        }
        document = comparison_document(self._entry_results, paths)
        # The inner loop takes one flag for each spec, and the next entry continues where it stopped.
        cached_flags = iter(self._spec_results[position].is_cached for position in range(len(self.specs)))
        for entry, entry_json in zip(self._entries, document["results"], strict=True):
            for spec, is_cached in zip(entry.specs, cached_flags, strict=False):
                assumption_json = {"assumes": assumption_of(spec)} if assumption_of(spec) else {}
                for name in spec.invariants:
                    cell = entry_json["invariants"][name]
                    cell |= {"bounds": spec.all_bounds(), "cached": is_cached, **assumption_json}
                    cell |= {"shortest": False} if cell["method"] == REPLAY else {}
        return {**document, "unmodelled_losses": unmodelled_document(CURRENT, CURRENT.unmodelled)}


def _describe_pinned_bounds(policy_spec: Spec, operations_spec: Spec | None) -> str:
    """Say which bounds the proofs cover. All have the same min ISR, replicas and log size, so those are given once."""
    policy_bounds = {**policy_spec.all_bounds(), **PROOF_BOUNDS}
    main_bounds = operations_spec.all_bounds() if operations_spec else policy_bounds
    size_text = "1 partition, {replicas} replicas, min ISR {min_insync}, log size {log_size}, ".format_map(main_bounds)
    depth_template = "{records} records, {epochs} epochs, {crashes} crashes"
    policy_text = f" (policies: {depth_template.format_map(policy_bounds)})" if operations_spec else ""
    return f"Proofs cover {size_text}{depth_template.format_map(main_bounds)} that lose unflushed data{policy_text}."


def _suggest_another_election(rows: Sequence[Result], width: int) -> Iterator[Line]:
    """Suggest one more epoch if logs diverge but no record is lost, which may only mean that the epochs ran out."""
    # Each pair names an invariant against lost records, and its counterpart against diverging logs.
    for loss, divergence in (STRONG, (LOSS, DIVERGENCE)):
        diverged_specs = (row.spec for row in rows if divergence in row.traces and loss not in row.traces)
        # The suggested command starts from the bounds in the spec's file, so it fits only a check at those bounds.
        at_default_bounds = (
            spec for spec in diverged_specs if spec.all_bounds() == load_spec(spec.files[0]).all_bounds()
        )
        if spec := next(at_default_bounds, None):
            flags = f"--epochs {spec.all_bounds()['epochs'] + 1} --invariant {loss} --fail-fast"
            yield from wrapped("Where logs diverge, one more election can lose a record:", width, Style.WARNING)
            yield line(f"  {checking(spec)} {flags}")
            return

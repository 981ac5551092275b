"""The text report of `tidegauge compare`: a table of verdicts for each section of specs, a legend, and totals.

A `Row` is a spec with its outcome. `surprise` gives the expectation that a verdict contradicts. An invariant is "not
exercised" if it holds, but the bounds never reach the case that it is about. The HTML and sweep reports reuse the
parts.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    agreeing,
    count_text,
    faint,
    line,
    listed,
    seconds_text,
    steps_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.check import STYLE_OF
from tidegauge.checker._commands.report.compare_table import (
    CRASH,
    MARK,
    OPEN,
    PROVED,
    REPLAYED,
    UNASKED,
    UNEXERCISED,
    Form,
    fitting_form,
    fitting_table,
    properties,
    shared_bounds,
    shared_changes,
)
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.results.outcome import PROOF, surprise
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.wording import explaining, in_words, rules_of

LEGEND_WIDTH: Final = 6


def compare_report(
    rows: Sequence[Row], stored: Mapping[str, Mapping[str, Path]], width: int, seconds: float | None = None
) -> tuple[Line, ...]:
    """The whole report. `stored` says where traces are, by spec and invariant; `seconds` is how long it all took."""
    return tuple(_generate_lines(rows, stored, width, seconds))


def _generate_lines(
    rows: Sequence[Row], stored: Mapping[str, Mapping[str, Path]], width: int, seconds: float | None
) -> Iterator[Line]:
    for section in sections(rows):
        yield from wrapped(title_of(section), width, Style.HEADING)
        shared = (in_words(shared_bounds(section)), rules_of(shared_changes(section)))
        yield from wrapped("; ".join(filter(None, shared)), width, Style.FAINT)
        yield BLANK
        yield from fitting_table(section, width)
        yield BLANK
    yield from legend_lines(rows, width, all(fitting_form(section, width) is Form.WIDE for section in sections(rows)))
    yield BLANK
    notes = [remark for row in rows for remark in remarks(row)]
    notes += [(text, Style.WARNING) for text in meaning_notes(rows)]
    for text, style in notes:
        yield from wrapped(text, width, style)
    if notes:
        yield BLANK
    yield from wrapped(totals(rows, seconds), width, Style.HEADING)
    yield from _suggest_explain_command(rows, stored)


def sections(rows: Sequence[Row]) -> list[list[Row]]:
    """One table for each title."""
    rows_by_title: dict[str, list[Row]] = {}
    for row in rows:
        rows_by_title.setdefault(title_of([row]), []).append(row)
    return list(rows_by_title.values())


def title_of(section: Sequence[Row]) -> str:
    """The title of a table. That of a catalogue section describes its specs as shipped, so changed ones lose it."""
    spec = section[0].spec
    if spec.varied:
        return f"{spec.name.rpartition('/')[0]} by {listed(list(spec.varied))}"
    is_shipped = spec.is_as_written or spec.protocol_source == spec.quick_source
    return spec.section if spec.section and is_shipped else "Results"


# Below the tables


def legend_lines(rows: Sequence[Row], width: int, worded: bool = False) -> Iterator[Line]:
    """What the cells mean, as far as they occur."""
    for sign, meaning in legend(rows, worded):
        head, *rest = wrapped(meaning, width, Style.FAINT, " " * (LEGEND_WIDTH + 2))
        # Put the sign, which is a text and a style, in place of the first line's margin.
        yield Line(((f"{sign[0]:{LEGEND_WIDTH}}  ", sign[1]), *head.pieces[1:]))
        yield from rest


def legend(rows: Sequence[Row], worded: bool = False) -> Iterator[tuple[Piece, str]]:
    """Each sign that occurs in the tables, with its meaning. `worded` tables spell out their results."""
    results = [invariant for row in rows for invariant in row.outcome.invariants]
    meanings = {Verdict.HOLDS: ("holds", "in every reachable state within the bounds")}
    if not worded:
        # A check for all sizes (`SIZELESS`) need not find a shortest trace.
        shortest = "" if any(row.outcome.method == SIZELESS for row in rows) else "shortest "
        meanings[Verdict.VIOLATED] = ("9", f"violated: the number of steps in a {shortest}counterexample")
        meanings[Verdict.INCONCLUSIVE] = (OPEN, "inconclusive: no violation found, but the search is incomplete")
    if any(invariant.method == PROOF for invariant in results):
        yield (PROVED, Style.GOOD), "holds within the bounds, by induction"
    for verdict, (sign, meaning) in meanings.items():
        if any(invariant.verdict is verdict and invariant.method != PROOF for invariant in results):
            yield (sign, STYLE_OF[verdict]), meaning
    for text in dict.fromkeys(
        f"{invariant.name} {invariant.unexercised.text}" for invariant in results if invariant.unexercised
    ):
        yield ("note" if worded else UNEXERCISED, Style.WARNING), text
    if any(row.outcome._account.replayed for row in rows):
        yield faint(REPLAYED), "a listed or shipped run, which may not be a shortest one"
    if any(any(row.crashes.values()) for row in rows):
        yield (CRASH, STYLE_OF[Verdict.VIOLATED]), "one for each crash in that counterexample"
    if any(
        set(properties(section)) - set(_list_checked_properties(row)) for section in sections(rows) for row in section
    ):
        yield faint(UNASKED), "not checked or not used by this spec"
    if any(row.outcome.symmetry.order > 1 for row in rows):
        yield faint("states"), "as stored, after proved symmetry and reductions"
    if any(surprise(row.spec, invariant) for row in rows for invariant in row.outcome.invariants):
        yield (MARK, Style.WARNING), "not what the spec expects"


def _list_checked_properties(row: Row) -> list[str]:
    return [invariant.name for invariant in row.outcome.invariants]


def remarks(row: Row) -> Iterator[tuple[str, Style]]:
    """Yield the warnings about a row: unexpected verdicts, and the notes that no cell shows."""
    for invariant in row.outcome.invariants:
        expected = surprise(row.spec, invariant)
        if expected:
            steps = "" if invariant.steps is None else f" in {steps_text(invariant.steps)}"
            text = f"{row.spec.name}: {invariant.name} {invariant.verdict.value}{steps}; the spec expects: {expected}."
            yield f"{MARK} {text}", Style.WARNING
    yield from ((text, Style.WARNING) for text in reasons(row))


def reasons(row: Row) -> Iterator[str]:
    """Notes that no cell shows: the reasons for an inconclusive result, and actions that were never enabled."""
    yield from (f"{row.spec.name}: {reason.text}" for reason in row.outcome.reasons)
    # `WEAKENED` says that several steps of Kafka are one step here, although the spec's name suggests otherwise.
    if (findings := row.outcome._findings(row.spec)).text(CaveatKind.WEAKENED):
        yield f"{row.spec.name}: merges {findings.text(CaveatKind.MERGES)}"
    yield from (f"{row.spec.name}: {text}" for text in findings.warnings)
    if row.outcome.never_enabled:
        yield f"{row.spec.name}: never enabled: {', '.join(row.outcome.never_enabled)}."
    if row.outcome._account.learned:
        yield f"{row.spec.name}: the proof uses lemmas that were learned for these bounds."
    if row.outcome._unseen:
        yield f"{row.spec.name}: not seen to run: {', '.join(row.outcome._unseen)}."


def totals(rows: Sequence[Row], seconds: float | None) -> str:
    """`5 specs, 15 properties: 8 hold, 7 are violated. 3.2 s.`"""
    if not rows:
        return "No spec was checked."
    verdicts = [invariant.verdict for row in rows for invariant in row.outcome.invariants]
    counts = {verdict: verdicts.count(verdict) for verdict in Verdict}
    tally = listed([f"{count} {_conjugate_verdict(verdict, count)}" for verdict, count in counts.items() if count])
    unexercised_count = sum(bool(invariant.unexercised) for row in rows for invariant in row.outcome.invariants)
    unexercised_text = (
        f" Of those that hold, {unexercised_count} {agreeing(unexercised_count, 'are')} not exercised."
        if unexercised_count
        else ""
    )
    took = "" if seconds is None else f" Took {seconds_text(seconds)}."
    return (
        f"{count_text(len(rows), 'specs')}, {count_text(len(verdicts), 'properties')}: {tally}.{unexercised_text}{took}"
    )


def reuse_text(cached: Sequence[bool]) -> str:
    """Empty unless some result is that of an earlier run."""
    return f"Reused {sum(cached)} of {len(cached)} results (see --no-cache)." if any(cached) else ""


def _conjugate_verdict(verdict: Verdict, count: int) -> str:
    """`holds`, `are violated`."""
    match verdict:
        case Verdict.HOLDS:
            return agreeing(count, "hold")
        case Verdict.VIOLATED:
            return f"{agreeing(count, 'are')} violated"
        case Verdict.INCONCLUSIVE:
            return f"{agreeing(count, 'are')} inconclusive"


def _suggest_explain_command(rows: Sequence[Row], stored: Mapping[str, Mapping[str, Path]]) -> Iterator[Line]:
    commands = [explaining(row.spec, path) for row in rows for path in stored.get(row.spec.name, {}).values()]
    if commands:
        yield line("To print a counterexample:")
        yield line(f"  {commands[0]}")

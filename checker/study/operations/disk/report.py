"""The terminal report of `tidegauge disk`: a summary of the stopped cluster, and then the details of partitions.

The details show a partition's logs, the controller's successive records of its leader and ISR (registrations), the
problems found, who is elected after each start of brokers, and what each leader loses. The HTML report reuses the text.

`Findings` is the result for the whole cluster, with a `Diagnosis` for each partition and a `Judgement` for each
problem. A judgement has a kind, such as a torn tail, and each kind has a severity, its `Weight`.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from tidegauge.checker.base.text import (
    BLANK,
    Line,
    Style,
    count_text,
    faint,
    grid,
    line,
    plain,
    text_of,
    wrap,
    wrapped,
)
from tidegauge.checker.explain.lanes import Lanes
from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Findings
from tidegauge.checker.study.operations.disk.judgements import REMARK, Judgement, Weight
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER
from tidegauge.checker.study.operations.disk.pictures import timeline_of
from tidegauge.checker.study.operations.disk.report_summary import Section, counts_text, sections, worst_first
from tidegauge.checker.study.operations.disk.wording import basis_text, cost_text, headline, rules_text, start_text

#: The columns of the table of registrations.
HISTORY: Final = ("offset", "time (UTC)", "leader", "epoch", "ISR", "ELR", "last known", "brokers")
_MARGIN: Final = "  "
_STYLES: Final = {Weight.WORRY: Style.BAD, Weight.INCONCLUSIVE: Style.WARNING, Weight.REMARK: Style.PLAIN}
_MAX_TIMESTAMP: Final = 253_402_300_799_000  # milliseconds; the latest date that can be formatted


def disk_lines(
    findings: Findings,
    if_leads: int | None,
    verified: bool,
    width: int,
    spec: Path | None = None,
    verbose: bool = False,
    everything: bool = False,
) -> Iterator[Line]:
    """Yield the summary. Details follow for a single partition, for those with findings if `verbose`, and for all
    partitions if `everything`. `if_leads` is a broker whose election is drawn too.
    """
    yield from wrapped(counts_text(findings), width, Style.HEADING)
    yield BLANK
    for section in sections(findings, full=verbose):
        yield from _summary_lines(section, width)
    everything = everything or if_leads is not None or len(findings.partitions) == 1
    if verbose or everything:
        for diagnosis in worth_telling(findings, everything):
            yield from _partition_lines(diagnosis, if_leads, width)
    yield from wrapped(last_remark(verified), width, Style.FAINT)
    if not (verbose or everything):
        yield line("Details: --topic NAME, --verbose or --report DIR.", Style.FAINT)
    if spec:
        check = ["tidegauge", "check", str(spec)]
        yield BLANK
        yield line("Check every order of restarts and elections:", Style.HEADING)
        yield line(f"  {shlex.join(check)}")
        yield line("Search for a restart without loss, allowing unclean elections:", Style.HEADING)
        yield line(f"  {shlex.join([*check, '--set', 'election_by_hand=unclean', '--invariant', 'LossIsCertain'])}")


def _summary_lines(section: Section, width: int) -> Iterator[Line]:
    yield from wrapped(
        section.title, width, Style.HEADING if section.weight is Weight.REMARK else _STYLES[section.weight]
    )
    for number, item in enumerate(section.items, start=1):
        names = ", ".join(item.partitions) + (f" and {item.more:,} more" if item.more else "")
        bullet = f"{number}. " if section.is_numbered else ""
        indent = _MARGIN + " " * (len(bullet) or 2) if item.text else _MARGIN
        for row, text in enumerate(wrap(f"{names}: {item.text}" if names else item.text, max(width - len(indent), 1))):
            yield line(text, margin=indent if row else _MARGIN + bullet)
        yield from (line(text, margin=indent) for text in item.literal)
    yield BLANK


def worth_telling(findings: Findings, everything: bool = False) -> tuple[Diagnosis, ...]:
    """Return the partitions to show in detail: all that are at risk or inconclusive, then some that are healthy."""
    everything = everything or len(findings.partitions) == 1
    unhealthy = (diagnosis for _, diagnosis in worst_first(findings))
    healthy = (diagnosis for diagnosis in findings.partitions if diagnosis.weight is Weight.REMARK)
    return (*unhealthy, *(diagnosis for diagnosis in healthy if everything or _has_specific_problem(diagnosis)))


def _has_specific_problem(diagnosis: Diagnosis) -> bool:
    # Several kinds have the harmless `Weight.REMARK`. A torn tail or an empty replica is still worth showing, but the
    # kind that is itself called `REMARK` is for miscellaneous notes.
    return any(judgement.kind is not REMARK for judgement in diagnosis.judgements)


def quiet_text(findings: Findings, shown: Sequence[Diagnosis]) -> str:
    """Say how many partitions are shown without details, if any."""
    hidden_count = len(findings.partitions) - len(shown)
    return (
        f"Details of {count_text(hidden_count, 'partitions')} are left out; --topic shows them." if hidden_count else ""
    )


def last_remark(verified: bool) -> str:
    """Return the closing sentence on the limits of every verdict."""
    checksum_caveat = "" if verified else " Checksums were not verified (--verify)."
    return f"After a crash, stored high watermarks can be 5 seconds old.{checksum_caveat}"


def rules_of(diagnosis: Diagnosis) -> str:
    """Return the sentence on the partition's election settings."""
    return rules_text(diagnosis.rules, [rules for rules, _ in diagnosis.alternatives]) if diagnosis.rules else ""


def _partition_lines(diagnosis: Diagnosis, if_leads: int | None, width: int) -> Iterator[Line]:
    yield from wrapped(f"{diagnosis.name}: {headline(diagnosis)}.", width, Style.HEADING)
    yield BLANK
    if diagnosis.partition:
        leaders: tuple[int, ...] = ()
        if if_leads is not None:
            leaders = (if_leads,)
        timeline = timeline_of(diagnosis, diagnosis.partition, leaders)
        # Frame 0 draws the logs as they are on disk, and a further frame draws them after that broker's election.
        lanes = Lanes(timeline, width)
        yield from lanes.legend()
        for frame in timeline.frames:
            if frame.number:
                yield from wrapped(frame.sentence, width)
            yield from lanes.rows(frame.number, _MARGIN)
            yield BLANK
    yield from _section_lines("Metadata history", list(_history_lines(diagnosis, width)))
    yield from _section_lines("Findings", list(_judgement_lines(diagnosis.judgements, width)))
    rules = wrapped(rules_of(diagnosis), width, Style.FAINT, _MARGIN)
    starts = (start_text(diagnosis, start) for start in diagnosis.starts)
    yield from _section_lines("Elections without intervention", [*_wrap_sentences(starts, width), *rules])
    yield from _section_lines("Loss by leader", list(_loss_by_leader_lines(diagnosis, width)))


def _section_lines(title: str, lines: Sequence[Line]) -> Iterator[Line]:
    if lines:
        yield line(title, Style.HEADING)
        yield from lines
        yield BLANK


def _judgement_lines(judgements: Sequence[Judgement], width: int) -> Iterator[Line]:
    """Yield each finding with the files that it rests on."""
    for judgement in judgements:
        yield from wrapped(judgement.text, width, _STYLES[judgement.kind.weight], _MARGIN)
        if judgement.files:
            yield from wrapped(basis_text(judgement), width, Style.FAINT, 2 * _MARGIN)


def _wrap_sentences(texts: Iterator[str], width: int) -> Iterator[Line]:
    for text in texts:
        yield from wrapped(text, width, margin=_MARGIN)


def _loss_by_leader_lines(diagnosis: Diagnosis, width: int) -> Iterator[Line]:
    for election in diagnosis.leading:
        text = cost_text(diagnosis, election)
        yield from wrapped(text, width, Style.BAD if election.loses else Style.PLAIN, _MARGIN)


# The history


def _history_lines(diagnosis: Diagnosis, width: int) -> Iterator[Line]:
    """Yield the history table. The last column goes below its row if it does not fit."""
    rows = history_rows(diagnosis)
    for row, full_line, short_line in zip(
        rows, grid(rows, _MARGIN), grid([row[:-1] for row in rows], _MARGIN), strict=True
    ):
        if len(text_of([full_line]).rstrip()) <= width:
            yield full_line
        else:
            yield short_line
            last_text, last_style = row[-1]
            yield from wrapped(last_text, width, last_style, _MARGIN * 2)


def history_rows(diagnosis: Diagnosis) -> list[list[tuple[str, Style]]]:
    """Return a table of the partition's registrations, with what happened to brokers at the same time."""
    if not diagnosis.history:
        return []
    return [[faint(name) for name in HISTORY], *([plain(text) for text in row] for row in history_texts(diagnosis))]


def history_texts(diagnosis: Diagnosis) -> Iterator[tuple[str, ...]]:
    """Yield the rows of the history table as plain text."""
    for change in diagnosis.history:
        events = [event for event in diagnosis.broker_history if event.timestamp == change.timestamp]
        events_text = ", ".join(f"{event.broker} {event.what}" for event in events)
        time_columns = (
            ("–", "from a snapshot") if change.from_snapshot else (f"{change.offset:,}", time_text(change.timestamp))
        )
        yield (*time_columns, *_registration_columns(change.registration), events_text)


def _registration_columns(registration: Registration) -> tuple[str, ...]:
    leader = "none" if registration.leader == NO_LEADER else str(registration.leader)
    return (
        leader,
        str(registration.leader_epoch),
        *(_format_brokers(brokers) for brokers in (registration.isr, registration.elr, registration.last_known)),
    )


def _format_brokers(brokers: tuple[int, ...]) -> str:
    return ",".join(map(str, brokers)) or "–"


def time_text(milliseconds: int) -> str:
    """Format a timestamp in UTC, as in `2026-12-09 17:19:35`."""
    if not 0 <= milliseconds <= _MAX_TIMESTAMP:
        return "–"
    return datetime.fromtimestamp(milliseconds // 1000, UTC).strftime("%Y-%m-%d %H:%M:%S")

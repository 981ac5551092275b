"""The summary that `disk` starts with, on the console and on the page: counts, risks, backups and the start plan."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from tidegauge.checker._base.text import count_text
from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.committed import ranges_of, size
from tidegauge.checker._operations.disk.elections import How
from tidegauge.checker._operations.disk.findings import Diagnosis, Findings, Loss, Plan, heaviest
from tidegauge.checker._operations.disk.judgements import Weight, brokers_text, ranges_text, sentence
from tidegauge.checker._operations.disk.report_commands import Commands, Instruction
from tidegauge.checker._operations.disk.report_commands import election_file as election_file  # a released name
from tidegauge.checker._operations.disk.wording import lacks_text, loss_text

#: A summary that is not `full` has so many rows in a list, and partitions in a row.
_ROWS = 8
_NAMES = 4


class Item(NamedTuple):
    """A sentence about some partitions and `more` unnamed ones, followed by paths or commands that are not wrapped."""

    text: str
    partitions: tuple[str, ...] = ()
    literal: tuple[str, ...] = ()
    more: int = 0


class Section(NamedTuple):
    """A list under a heading."""

    title: str
    items: Sequence[Item]
    weight: Weight = Weight.REMARK
    is_numbered: bool = False


class Cause(NamedTuple):
    """The main reason why a partition is listed. The worst sorts first."""

    rank: int
    title: str
    text: str


def counts_text(findings: Findings) -> str:
    counts = Counter(each.weight for each in findings.partitions)
    is_complete = heaviest(findings.judgements) is Weight.REMARK
    labels = "at risk", "inconclusive", "healthy" if is_complete else "without findings"
    parts = ", ".join(f"{counts[weight]:,} {label}" for weight, label in zip(Weight, labels, strict=True))
    return f"{count_text(len(findings.partitions), 'partitions')}: {parts}."


def cause_of(found: Diagnosis) -> Cause:
    """For a partition that is at risk or inconclusive."""
    worst = min(found.judgements, key=lambda each: kinds.KINDS.index(each.kind), default=None)
    losing = [each for each in found.leaders(found.starts) if each.loses]
    damage = "".join(f" {each.text}" for each in found.judgements if each.kind in kinds.LASTING)
    if found._finished:
        return _cause_with_move(found, found._finished[1], {each.leader for each in losing}, damage)
    if gone := ranges_of(span for span in found.spans if span.is_committed and not span.holders):
        extra = f" {worst.text}" if worst and worst.kind in (kinds.NO_FOLDER, kinds.NOWHERE) else ""
        return Cause(0, "Committed records are in no given log", f"{sentence(ranges_text(gone))}{extra}{damage}")
    if found.leading and not found.whole:
        return Cause(2, "No replica has all committed records", f"{sentence(_only_on(found))}{damage}")
    if worst and (not losing or worst.kind is kinds.HOLE):
        rank = 1 if worst.kind is kinds.NO_FOLDER else 6 + kinds.KINDS.index(worst.kind)
        return Cause(rank, worst.kind.title, worst.text)
    brokers = {election.leader for election in losing}
    text = sentence(lacks_text(losing))
    for each in found.judgements:
        if each.kind is kinds.LEFTOVER_ELR and brokers.intersection(each.brokers):
            return Cause(6 + kinds.KINDS.index(each.kind), each.kind.title, f"{text} {each.text}")
    if any(each.kind is kinds.EMPTY and each.brokers[0] in brokers for each in found.judgements):
        return Cause(3, "An empty replica can be elected", text)
    if all(each.how is How.UNCLEAN for start in found.starts for each in start.elected if each.leader in brokers):
        return Cause(5, "An unclean election can pick a lagging replica", text)
    return Cause(4, "A replica that lacks committed records can be elected", text)


def _cause_with_move(found: Diagnosis, finished: Diagnosis, losing: set[int], damage: str) -> Cause:
    """A loss that finishing the move would not prevent comes first."""
    moves = (each for each in found.judgements if each.kind is kinds.FUTURE_LOG)
    text = " ".join(each.text + (" It can then be elected." if each.brokers[0] in losing else "") for each in moves)
    if finished.whole:
        return Cause(6 + kinds.KINDS.index(kinds.FUTURE_LOG), kinds.FUTURE_LOG.title, f"{text}{damage}")
    worse = cause_of(finished)
    return worse._replace(text=f"{worse.text} {text}")


def _only_on(found: Diagnosis) -> str:
    spans = [span for span in found.spans if span.is_committed and len(span.holders) < len(found.leading)]
    return "; ".join(
        f"{ranges_text(ranges_of(span for span in spans if span.holders == holders))} only on"
        f" {brokers_text(tuple(sorted(holders)))}"
        for holders in dict.fromkeys(span.holders for span in spans)
    )


def worst_first(findings: Findings) -> list[tuple[Cause, Diagnosis]]:
    """The partitions that are at risk or inconclusive, by cause and then by the number of offsets at stake."""

    def order(entry: tuple[Cause, Diagnosis]) -> tuple[bool, int, int]:
        cause, found = entry
        return (
            found.weight is Weight.INCONCLUSIVE,
            cause.rank,
            -max((size(each.lost) for each in found.leading), default=0),
        )

    return sorted(
        ((cause_of(each), each) for each in findings.partitions if each.weight is not Weight.REMARK), key=order
    )


def sections(findings: Findings, full: bool) -> Iterator[Section]:
    """Everything after the counts. Unless `full`, long lists are abridged, and say so."""
    reasons = [("", each.text) for each in findings.judgements if each.kind.weight is not Weight.REMARK]
    if reasons:
        yield Section("Incomplete input", _rows(reasons, full), Weight.INCONCLUSIVE)
    for (weight, title), group in groupby(worst_first(findings), lambda each: (each[1].weight, each[0].title)):
        rows = [(found.name, cause.text) for cause, found in group]
        label = "At risk" if weight is Weight.WORRY else "Inconclusive"
        heading = f"{label} ({len(rows):,}): {title[0].lower()}{title[1:]}"
        yield Section(heading, _rows(rows, full), weight)
    commands = Commands(findings, full)
    if findings.plan.backups or findings.plan.steps:
        yield Section("Back up before starting anything", _items(commands.backups()))
    yield from _plan(findings, commands, full)
    remarks = [(found.name, each) for found in findings.partitions for each in found.judgements]
    remarks += [("", each) for each in findings.judgements]
    remarks.sort(key=lambda entry: entry[1].kind is not kinds.PAST_ELECTION)
    if notes := dict.fromkeys((name, each.text) for name, each in remarks if each.kind.weight is Weight.REMARK):
        yield Section("Notes", _rows(list(notes), full, most=6))


def _rows(rows: Sequence[tuple[str, str]], full: bool, most: int = _ROWS) -> list[Item]:
    """Partitions with the same text share a row."""
    grouped: dict[str, list[str]] = {}
    for name, text in rows:
        grouped.setdefault(text, [])
        if name:
            grouped[text].append(name)
    if full:
        return [Item(text, tuple(names)) for text, names in grouped.items()]
    items = [Item(text, tuple(names[:_NAMES]), more=len(names[_NAMES:])) for text, names in grouped.items()]
    left = sum(len(item.partitions) + item.more or 1 for item in items[most:])
    return [*items[:most], Item(f"And {left:,} more; see --verbose.")] if left else items


def _items(instructions: Iterable[Instruction]) -> list[Item]:
    return [Item(each.text, literal=each.lines) for each in instructions]


def _plan(findings: Findings, commands: Commands, full: bool) -> Iterator[Section]:
    plan = findings.repair or findings.plan  # a repair is a better plan that first copies folders
    is_complete = heaviest(findings.judgements) is Weight.REMARK
    title = "Start plan" if is_complete and not plan.not_given else "Provisional start plan"
    if findings.left_out:
        title += f", ignoring {count_text(findings.left_out, 'other partitions')} (run without --topic)"
    if not plan.steps:
        if is_complete and not plan.undecided:
            yield Section(title, [Item("Start the nodes in any order. No record known to be committed is lost.")])
        elif is_complete and len(plan.undecided) < len(findings.partitions):
            yield Section(title, [Item("None for the partitions above. For the others, any start order will do.")])
        return
    yield Section(title, _items(commands.steps()), is_numbered=True)
    items = _rows([(loss.partition, sentence(loss_text(loss))) for loss in plan.losses], full)
    undecided = set(plan.undecided)
    items = items or [Item(f"No record known to be committed{', with these reservations:' if undecided else '.'}")]
    items += _rows([(loss.partition, sentence(loss_text(loss))) for loss in plan.unconfirmed], full)
    reasons = ((each.name, _open_text(each, plan)) for each in findings.partitions if each.name in undecided)
    items += _rows([(name, f"Undecided. {text}") for name, text in reasons if text], full)
    if plan.unfenced and any(not loss.is_certain for loss in plan.losses):
        items.append(Item("Once the brokers are fenced, disk may find a better plan."))
    if not is_complete:
        items.append(Item("The input is incomplete, so other losses cannot be ruled out."))
    if plan.losses:
        weight = Weight.WORRY
    else:
        weight = Weight.INCONCLUSIVE if items[1:] else Weight.REMARK
    yield Section("This plan loses", items, weight)
    if findings.repair:
        saved = (each for each in (*findings.plan.losses, *findings.plan.unconfirmed) if not _also_loses(plan, each))
        if rows := [(each.partition, sentence(loss_text(each))) for each in saved]:
            yield Section("Without the copies, the best plan would also lose", _rows(rows, full))


def _also_loses(plan: Plan, loss: Loss) -> bool:
    """Whichever brokers lead."""
    return any(
        (each.offsets, each.is_committed) == (loss.offsets, loss.is_committed) and each.is_certain >= loss.is_certain
        for each in plan.losses_by_partition.get(loss.partition, ())
    )


def _open_text(found: Diagnosis, plan: Plan) -> str:
    """Why a partition is undecided; empty if the plan's unconfirmed losses say it all."""
    unsettled = [each for each in found.judgements if each.kind not in kinds.OF_ELECTIONS]
    reasons = [each.text for each in unsettled if each.kind.weight is Weight.INCONCLUSIVE]
    lasting = [each.text for each in unsettled if each.kind in (*kinds.LASTING, kinds.SAME_EPOCH, kinds.AHEAD)]
    if found.name not in plan.elect_after:
        lasting += [each.text for each in found.judgements if each.kind is kinds.LEFTOVER_ELR]
    is_named = any(not loss.is_committed for loss in plan.losses_by_partition.get(found.name, ()))
    return " ".join([*reasons[:1], *lasting]) or ("" if is_named else cause_of(found).text)

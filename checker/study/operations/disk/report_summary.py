"""Builds the summary with which both reports of `tidegauge disk` open: counts, risks, backups and the start plan.

That command reads the disks of a stopped cluster, and predicts what a restart would lose. A partition may have many
problems, but the summary lists it once, under its main cause. If broker 2 has lost its copy of orders-0 and could still
become leader, orders-0 appears under "At risk (1): an empty replica can be elected". `cause_of` picks that cause,
`worst_first` orders the partitions, and `sections` assembles the text.

The input has a `Diagnosis` for each partition. Its `judgements` are the problems found, each with a sentence and a
kind. A kind weighs `WORRY` (at risk), `INCONCLUSIVE` or `REMARK` (for information). Its `leading` says for each broker
what would be lost if that broker led. The judgements of the `Findings` themselves concern the whole cluster, and any
above a remark means that the input is incomplete.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from tidegauge.checker.base.text import count_text
from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.committed import ranges_of, size
from tidegauge.checker.study.operations.disk.elections import How
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Findings, Loss, Plan, heaviest
from tidegauge.checker.study.operations.disk.judgements import Weight, brokers_text, ranges_text, sentence
from tidegauge.checker.study.operations.disk.report_commands import Commands, Instruction
from tidegauge.checker.study.operations.disk.wording import lacks_text, loss_text

#: An abridged summary has at most this many rows in a list, and this many partitions in a row.
_MAX_ROWS = 8
_MAX_NAMES = 4

#: The order of causes in the report. All other causes follow, in the order of `kinds.KINDS`.
_RANK_IN_NO_LOG = 0
_RANK_ON_NO_DISK = 1
_RANK_NO_COMPLETE_REPLICA = 2
_RANK_EMPTY_LEADER = 3
_RANK_LAGGING_LEADER = 4
_RANK_UNCLEAN_LEADER = 5
_FIRST_OTHER_RANK = 6

#: The partition's folder is on no disk, or an acknowledged record is in no log.
_ABSENCE_KINDS = (kinds.NO_FOLDER, kinds.NOWHERE)
#: Damage that replication does not repair, different records in one epoch, and an epoch ahead of the controller's.
_DAMAGE_KINDS = (*kinds.LASTING, kinds.SAME_EPOCH, kinds.AHEAD)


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
    counts = Counter(diagnosis.weight for diagnosis in findings.partitions)
    # No partition is called healthy if the input is incomplete.
    is_complete = heaviest(findings.judgements) is Weight.REMARK
    labels = "at risk", "inconclusive", "healthy" if is_complete else "without findings"
    parts = ", ".join(f"{counts[weight]:,} {label}" for weight, label in zip(Weight, labels, strict=True))
    return f"{count_text(len(findings.partitions), 'partitions')}: {parts}."


def cause_of(found: Diagnosis) -> Cause:
    """Return the main cause for a partition that is at risk or inconclusive.

    Problems of the logs are tested before those of elections. The rank only says where the report lists the cause.
    """
    worst = min(found.judgements, key=lambda judgement: kinds.KINDS.index(judgement.kind), default=None)
    # `starts` says who may be elected, depending on which brokers are started. Keep the winners that lose records.
    losing_elections = [election for election in found.leaders(found.starts) if election.loses]
    # `LASTING` is the damage that replication does not repair.
    damage = "".join(f" {judgement.text}" for judgement in found.judgements if judgement.kind in kinds.LASTING)
    if found._finished:  # an unfinished move between disks would lose records
        _, after_move = found._finished
        return _cause_with_move(found, after_move, {election.leader for election in losing_elections}, damage)
    # Some range of committed records is held by no broker. Quote the worst problem too, if it is about that absence.
    if lost_ranges := ranges_of(span for span in found.spans if span.is_committed and not span.holders):
        explanation = f" {worst.text}" if worst and worst.kind in _ABSENCE_KINDS else ""
        text = f"{sentence(ranges_text(lost_ranges))}{explanation}{damage}"
        return Cause(_RANK_IN_NO_LOG, "Committed records are in no given log", text)
    # Every committed record survives somewhere, but no single broker has them all.
    if found.leading and not found.whole:
        text = f"{sentence(_describe_record_holders(found))}{damage}"
        return Cause(_RANK_NO_COMPLETE_REPLICA, "No replica has all committed records", text)
    # No election loses anything, or a log has a hole, which replication does not fill. Report that problem itself.
    if worst and (not losing_elections or worst.kind is kinds.HOLE):
        return Cause(_rank_of(worst.kind), worst.kind.title, worst.text)
    # From here on, the risk is that the wrong broker is elected. The general reason comes last, as it always applies.
    brokers = {election.leader for election in losing_elections}
    text = sentence(lacks_text(losing_elections))
    # Such a broker is affected by eligible leader replicas (ELR) having been switched off while in use.
    for judgement in found.judgements:
        if judgement.kind is kinds.LEFTOVER_ELR and brokers.intersection(judgement.brokers):
            return Cause(_rank_of(judgement.kind), judgement.kind.title, f"{text} {judgement.text}")
    if any(judgement.kind is kinds.EMPTY and judgement.brokers[0] in brokers for judgement in found.judgements):
        return Cause(_RANK_EMPTY_LEADER, "An empty replica can be elected", text)
    if all(winner.how is How.UNCLEAN for start in found.starts for winner in start.elected if winner.leader in brokers):
        return Cause(_RANK_UNCLEAN_LEADER, "An unclean election can pick a lagging replica", text)
    return Cause(_RANK_LAGGING_LEADER, "A replica that lacks committed records can be elected", text)


def _rank_of(kind: kinds.Kind) -> int:
    return _RANK_ON_NO_DISK if kind is kinds.NO_FOLDER else _FIRST_OTHER_RANK + kinds.KINDS.index(kind)


def _cause_with_move(diagnosis: Diagnosis, after_move: Diagnosis, losing_brokers: set[int], damage: str) -> Cause:
    """Return the cause for a partition with an unfinished move between disks, which Kafka calls a future log.

    The move is the cause if finishing it gives some broker all committed records. Otherwise the remaining loss is.
    """
    moves = (judgement for judgement in diagnosis.judgements if judgement.kind is kinds.FUTURE_LOG)
    text = " ".join(
        move.text + (" It can then be elected." if move.brokers[0] in losing_brokers else "") for move in moves
    )
    if after_move.whole:
        return Cause(_rank_of(kinds.FUTURE_LOG), kinds.FUTURE_LOG.title, f"{text}{damage}")
    worse_cause = cause_of(after_move)
    return worse_cause._replace(text=f"{worse_cause.text} {text}")


def _describe_record_holders(diagnosis: Diagnosis) -> str:
    spans = [span for span in diagnosis.spans if span.is_committed and len(span.holders) < len(diagnosis.leading)]
    return "; ".join(
        f"{ranges_text(ranges_of(span for span in spans if span.holders == holders))} only on"
        f" {brokers_text(tuple(sorted(holders)))}"
        for holders in dict.fromkeys(span.holders for span in spans)
    )


def worst_first(findings: Findings) -> list[tuple[Cause, Diagnosis]]:
    """Sort the partitions that are at risk or inconclusive by cause, and then by the number of offsets at stake."""

    def order(entry: tuple[Cause, Diagnosis]) -> tuple[bool, int, int]:
        cause, diagnosis = entry
        return (
            diagnosis.weight is Weight.INCONCLUSIVE,
            cause.rank,
            -max((size(election.lost) for election in diagnosis.leading), default=0),
        )

    affected = (diagnosis for diagnosis in findings.partitions if diagnosis.weight is not Weight.REMARK)
    return sorted(((cause_of(diagnosis), diagnosis) for diagnosis in affected), key=order)


def sections(findings: Findings, full: bool) -> Iterator[Section]:
    """Yield all sections after the counts. Unless `full`, long lists are abridged, and say so."""
    reasons = [("", judgement.text) for judgement in findings.judgements if judgement.kind.weight is not Weight.REMARK]
    if reasons:
        yield Section("Incomplete input", _group_rows(reasons, full), Weight.INCONCLUSIVE)
    for (weight, title), group in groupby(worst_first(findings), lambda entry: (entry[1].weight, entry[0].title)):
        rows = [(diagnosis.name, cause.text) for cause, diagnosis in group]
        label = "At risk" if weight is Weight.WORRY else "Inconclusive"
        heading = f"{label} ({len(rows):,}): {title[0].lower()}{title[1:]}"
        yield Section(heading, _group_rows(rows, full), weight)
    commands = Commands(findings, full)
    if findings.plan.backups or findings.plan.steps:
        yield Section("Back up before starting anything", _instruction_items(commands.backups()))
    yield from _plan_sections(findings, commands, full)
    remarks = [(diagnosis.name, judgement) for diagnosis in findings.partitions for judgement in diagnosis.judgements]
    remarks += [("", judgement) for judgement in findings.judgements]
    # Earlier unclean elections come first, so that abridging the list does not hide them.
    remarks.sort(key=lambda entry: entry[1].kind is not kinds.PAST_ELECTION)
    if notes := dict.fromkeys(
        (name, judgement.text) for name, judgement in remarks if judgement.kind.weight is Weight.REMARK
    ):
        yield Section("Notes", _group_rows(list(notes), full, max_rows=6))


def _group_rows(rows: Sequence[tuple[str, str]], full: bool, max_rows: int = _MAX_ROWS) -> list[Item]:
    """Partitions with the same text share a row."""
    names_by_text: dict[str, list[str]] = {}
    for name, text in rows:
        names_by_text.setdefault(text, [])
        if name:
            names_by_text[text].append(name)
    if full:
        return [Item(text, tuple(names)) for text, names in names_by_text.items()]
    items = [
        Item(text, tuple(names[:_MAX_NAMES]), more=len(names[_MAX_NAMES:])) for text, names in names_by_text.items()
    ]
    # Count the partitions in the rows that are cut off. A row without partitions counts as one.
    hidden_count = sum(len(item.partitions) + item.more or 1 for item in items[max_rows:])
    return [*items[:max_rows], Item(f"And {hidden_count:,} more; see --verbose.")] if hidden_count else items


def _instruction_items(instructions: Iterable[Instruction]) -> list[Item]:
    return [Item(instruction.text, literal=instruction.lines) for instruction in instructions]


def _plan_sections(findings: Findings, commands: Commands, full: bool) -> Iterator[Section]:
    """Yield the steps for restarting the cluster, what they lose, and what copying folders saves."""
    plan = findings.repair or findings.plan  # a repair is a better plan that first copies folders
    is_complete = heaviest(findings.judgements) is Weight.REMARK
    # The plan is provisional if input is missing, such as the directories of some brokers (`not_given`).
    title = "Start plan" if is_complete and not plan.not_given else "Provisional start plan"
    if findings.left_out:
        title += f", ignoring {count_text(findings.left_out, 'other partitions')} (run without --topic)"
    # No particular order is called for. Promise nothing for `undecided` partitions, which may lose more than is known.
    if not plan.steps:
        if is_complete and not plan.undecided:
            yield Section(title, [Item("Start the nodes in any order. No record known to be committed is lost.")])
        elif is_complete and len(plan.undecided) < len(findings.partitions):
            yield Section(title, [Item("None for the partitions above. For the others, any start order will do.")])
        return
    yield Section(title, _instruction_items(commands.steps()), is_numbered=True)
    yield _losses_section(findings, plan, is_complete, full)
    if findings.repair:
        avoided_losses = (
            loss for loss in (*findings.plan.losses, *findings.plan.unconfirmed) if not _also_loses(plan, loss)
        )
        if rows := [(loss.partition, sentence(loss_text(loss))) for loss in avoided_losses]:
            yield Section("Without the copies, the best plan would also lose", _group_rows(rows, full))


def _losses_section(findings: Findings, plan: Plan, is_complete: bool, full: bool) -> Section:
    """List the plan's known losses, and then the reasons why it may lose more."""
    items = _group_rows([(loss.partition, sentence(loss_text(loss))) for loss in plan.losses], full)
    undecided = set(plan.undecided)
    items = items or [Item(f"No record known to be committed{', with these reservations:' if undecided else '.'}")]
    # Records above the stored high watermarks may have been acknowledged.
    reservations = _group_rows([(loss.partition, sentence(loss_text(loss))) for loss in plan.unconfirmed], full)
    reasons = (
        (diagnosis.name, _explain_undecided(diagnosis, plan))
        for diagnosis in findings.partitions
        if diagnosis.name in undecided
    )
    reservations += _group_rows([(name, f"Undecided. {text}") for name, text in reasons if text], full)
    # The controller still takes some stopped brokers for alive.
    if plan.unfenced and any(not loss.is_certain for loss in plan.losses):
        reservations.append(Item("Once the brokers are fenced, disk may find a better plan."))
    if not is_complete:
        reservations.append(Item("The input is incomplete, so other losses cannot be ruled out."))
    if plan.losses:
        weight = Weight.WORRY
    else:
        weight = Weight.INCONCLUSIVE if reservations else Weight.REMARK
    return Section("This plan loses", items + reservations, weight)


def _also_loses(plan: Plan, loss: Loss) -> bool:
    """Whether the plan loses the same offsets at least as certainly, whichever brokers lead."""
    return any(
        (plan_loss.offsets, plan_loss.is_committed) == (loss.offsets, loss.is_committed)
        and plan_loss.is_certain >= loss.is_certain
        for plan_loss in plan.losses_by_partition.get(loss.partition, ())
    )


def _explain_undecided(diagnosis: Diagnosis, plan: Plan) -> str:
    """Say why a partition is undecided, unless the plan's list of possibly acknowledged records says it all."""
    # Skip the doubts that choosing a leader removes. Of the others, quote the first, and all damage to the logs.
    unsettled = [judgement for judgement in diagnosis.judgements if judgement.kind not in kinds.SETTLED_BY_ELECTION]
    reasons = [judgement.text for judgement in unsettled if judgement.kind.weight is Weight.INCONCLUSIVE]
    damage_texts = [judgement.text for judgement in unsettled if judgement.kind in _DAMAGE_KINDS]
    # The doubt about a switched-off ELR remains, unless the plan requests an election for this partition.
    if diagnosis.name not in plan.elect_after:
        damage_texts += [judgement.text for judgement in diagnosis.judgements if judgement.kind is kinds.LEFTOVER_ELR]
    is_explained = any(not loss.is_committed for loss in plan.losses_by_partition.get(diagnosis.name, ()))
    return " ".join([*reasons[:1], *damage_texts]) or ("" if is_explained else cause_of(diagnosis).text)

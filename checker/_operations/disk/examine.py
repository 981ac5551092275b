"""One partition's diagnosis: what its logs say, who can be elected, and what each leader loses."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from tidegauge.checker._operations.disk import committed
from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.batches import Ending, Tail, batches_behind
from tidegauge.checker._operations.disk.cluster import BrokerChange, Change, Registration
from tidegauge.checker._operations.disk.controller import named_starts, situation
from tidegauge.checker._operations.disk.copies import copy_of
from tidegauge.checker._operations.disk.directories import parsed
from tidegauge.checker._operations.disk.divergence import parting
from tidegauge.checker._operations.disk.elections import MAX_REPLICAS, NoSuchState, Rules
from tidegauge.checker._operations.disk.findings import Diagnosis, Leading, Question
from tidegauge.checker._operations.disk.future_logs import spans_with
from tidegauge.checker._operations.disk.inventory import Inventory, Located
from tidegauge.checker._operations.disk.judge import committed_end, judged
from tidegauge.checker._operations.disk.judgements import Judgement, Weight, brokers_text, inconclusive
from tidegauge.checker._operations.disk.metadata_records import NO_LEADER
from tidegauge.checker._operations.disk.partitions import Partition, compared
from tidegauge.checker._operations.disk.replicas import Cleanup, Replica, epoch_at, read_log
from tidegauge.checker._operations.disk.settings import TopicSettings, topic_settings
from tidegauge.checker._operations.disk.truncation import kept_by_leader
from tidegauge.checker._operations.disk.wording import outcomes_text
from tidegauge.model.errors import UsageError


class Examiner:
    """Diagnoses the partitions of one cluster."""

    def __init__(self, inventory: Inventory, question: Question) -> None:
        self._inventory = inventory
        self._cluster = inventory.cluster
        self._question = question
        self._settings: dict[str, TopicSettings] = {}
        self._broker_history: dict[frozenset[int], tuple[BrokerChange, ...]] = {}

    def diagnosis(self, name: str) -> Diagnosis:
        topic, number = parsed(name) or (name, 0)
        history = self._cluster.changes(topic, number)
        try:
            settings = self._topic_settings(topic)
            located, cleanup = self._read(name, history[-1].registration if history else None, settings)
            found = self._judged(name, history, located, cleanup)
            if not (found.partition and any(each.lost for each in located._moves)):
                return found
            copies = tuple(copy_of(name, each.current, each.future) for each in located._moves if each.is_to_finish)
            moves = {each.future.broker: each.finished for each in located._moves}
            replicas = [moves[each.broker].future if each.broker in moves else each for each in located.replicas]
            after = replace(located, replicas=replicas, _moves=list(moves.values()))
            return replace(found, _finished=(copies, self._judged(name, history, after, cleanup)))
        except OSError as error:
            return self._undecided(name, history, f"{error.filename} cannot be read: {error.strerror}")
        except UsageError as error:
            return self._undecided(name, history, f"In the metadata log, {error.what}")

    def _judged(self, name: str, history: tuple[Change, ...], located: Located, cleanup: Cleanup) -> Diagnosis:
        """Raises `OSError`."""
        topic, number = parsed(name) or (name, 0)
        now = history[-1].registration if history else None
        settings = self._topic_settings(topic)
        partition = compared(topic, number, located.replicas, cleanup)
        deleted = [each.current for each in located._moves]
        strays = tuple(_only_in_strays(located, cleanup)) if now else ()
        behind = tuple(_only_behind_damage(partition, deleted))
        if why := _incomparable(located.replicas):
            return self._undecided(name, history, why)
        notes = (*_past_elections(history), *_remote(located, settings))
        judgements = (*_placement(located, now), *strays, *behind, *notes)
        found = Diagnosis(name, judgements, history=history, offline=tuple(located.offline))
        if not located.replicas:
            return replace(found, backups=tuple(located.spare))
        found = self._with_logs(found, partition, now, deleted)
        if now:
            found = self._with_elections(found, now, settings.rules)
        if found.weight is Weight.REMARK:
            return found
        folders = (partition.replicas[broker].folder for broker in committed.backup_brokers(partition, found.spans))
        damaged = (each.files[0].parent for each in behind)
        spare = (*located.spare, *(each.folder for each in deleted))
        return replace(found, backups=tuple(dict.fromkeys((*folders, *damaged, *spare))))

    def _topic_settings(self, topic: str) -> TopicSettings:
        if topic not in self._settings:
            question = self._question
            self._settings[topic] = topic_settings(self._cluster, topic, question.configs, question.min_insync)
        return self._settings[topic]

    def _read(self, name: str, now: Registration | None, settings: TopicSettings) -> tuple[Located, Cleanup]:
        if now is None:  # inconclusive in any case, so gaps are not counted as losses
            cleanup = Cleanup(compacted=True, tiered=True)
        else:
            cleaned = self._inventory.cleaned(name)
            compacted = cleaned > 0 if settings.compacted is None else settings.compacted
            cleanup = Cleanup(compacted or (settings.was_compacted and not cleaned), settings.tiered, cleaned)
        return self._inventory.locate(name, now, self._question.checksum, cleanup), cleanup

    def _undecided(self, name: str, history: tuple[Change, ...], why: str) -> Diagnosis:
        folders = tuple(each.partitions[name] for each in self._inventory.holding.get(name, ()))
        return Diagnosis(
            name, (inconclusive(why),), history=history, backups=(*folders, *self._inventory.renamed(name))
        )

    def _with_logs(
        self, found: Diagnosis, partition: Partition, now: Registration | None, deleted: Sequence[Replica]
    ) -> Diagnosis:
        acknowledged = self._question.acknowledged.get(found.name, ())
        end = max([committed_end(partition, acknowledged), *(each.high_watermark or 0 for each in deleted)])
        spans = tuple(spans_with(partition, deleted, end)) if deleted else committed.spans_of(partition, end)
        acknowledged = [at for at in acknowledged if not any(each.holds(at, at + 1) for each in deleted)]
        recent = committed.unconfirmed(partition, spans)
        cuts = kept_by_leader(partition, self._question.policy)

        def leading(broker: int) -> Leading:
            lost = committed.lacking(spans, broker)
            unconfirmed = committed.ranges_of(span for span in recent if broker not in span.holders)
            return Leading(broker, lost[0][0] if lost else end, end, cuts[broker], lost, unconfirmed)

        return replace(
            found,
            judgements=(*judged(partition, now, acknowledged, spans), *found.judgements),
            partition=partition,
            spans=spans,
            leading=tuple(map(leading, partition.replicas)),
        )

    def _with_elections(self, found: Diagnosis, now: Registration, possible: Sequence[Rules]) -> Diagnosis:
        cluster = self._cluster
        brokers = frozenset(now.replicas)
        if len(now.replicas) > MAX_REPLICAS:
            kind = kinds.NOT_JUDGED if _leader_matters(found) else kinds.REMARK
            text = f"Elections are not predicted for more than {MAX_REPLICAS} replicas"
            return _adding(found, Judgement(kind, (), detail=text))
        unfenced = tuple(
            each for each in now.replicas if each in cluster.brokers and not cluster.brokers[each].is_fenced
        )
        clean = {each.leader: self._inventory.brokers[each.leader].is_clean for each in found.leading}
        clean |= dict.fromkeys(found.offline, False)
        # A member of a leftover ELR can be back before the session of the last in-sync replica has expired.
        early = now.elr if len(now.isr) == 1 and now.leader in unfenced and not possible[0].elr else ()
        stopped = situation(now, (*unfenced, *early), clean, found.offline)
        try:
            (rules, starts), *others = ((each, named_starts(now.replicas, stopped, each)) for each in possible)
        except NoSuchState:
            return _adding(
                found, inconclusive("Its leader, ISR and ELR are inconsistent, so elections cannot be predicted")
            )
        if brokers not in self._broker_history:
            self._broker_history[brokers] = tuple(each for each in cluster.broker_history if each.broker in brokers)
        found = replace(
            found,
            broker_history=self._broker_history[brokers],
            starts=starts,
            rules=rules,
            unfenced=unfenced,
            clean=clean,
            alternatives=tuple(others),
        )
        return _adding(found, *self._election_unknowns(found, now))

    def _election_unknowns(self, found: Diagnosis, now: Registration) -> Iterator[Judgement]:
        if leftover := _leftover_elr(found, now):
            yield leftover
        elif len(found.leading) == len(now.replicas) and not found.leaders(found.starts):
            yield inconclusive("No replica can be elected without an unclean election")
        confirmed = [each.registration.replicas for each in found.history if each.offset < self._cluster.confirmed]
        if found.committed and not self._inventory.problems and confirmed[-1:] != [now.replicas]:
            yield inconclusive(
                "No majority of the controllers confirms its assignment, so brokers may drop it as a stray"
            )
        if not _leader_matters(found):
            return
        if self._inventory._is_unconfirmed:
            yield inconclusive("Its replicas differ, and no majority of the controllers confirms the latest metadata")
        if found.rules and found.rules.elr and self._cluster.may_be_before_4_1:
            yield inconclusive("Its replicas differ, and Kafka 4.0 with ELR can elect a fenced broker (KAFKA-19522)")
        if text := outcomes_text(found):
            yield Judgement(kinds.SETTING, (), detail=text)
        for each in found.leaders([*found.starts, *(start for _, starts in found.alternatives for start in starts)]):
            if not each.loses:
                for offsets in each.unconfirmed:
                    yield Judgement(kinds.UNCONFIRMED, (each.leader,), offsets=offsets)


def _leftover_elr(found: Diagnosis, now: Registration) -> Judgement | None:
    """With several in-sync replicas, fencing the first of them clears the ELR."""
    if found.rules is None or found.rules.elr:
        return None
    members = tuple(sorted(now.elr)) if len(now.isr) <= 1 else ()
    is_behind = any(each.loses or each.unconfirmed for each in found.leading if each.leader in members)
    if members and (not now.isr or is_behind):
        text = f"ELR is off, but {brokers_text(members)} can still be elected from it, even after an unclean shutdown"
        if now.isr:
            text += f". Start no broker until broker {now.isr[0]} is fenced"
        else:
            text += ". If another broker starts first, only an unclean election gives a leader"
    elif not now.isr:
        text = "ELR is off and the ISR is empty, so only an unclean election gives a leader"
    else:
        return None
    return Judgement(kinds.LEFTOVER_ELR, members, detail=text)


def _leader_matters(found: Diagnosis) -> bool:
    return any(each.loses or each.unconfirmed for each in found.leading)


def _adding(found: Diagnosis, *judgements: Judgement) -> Diagnosis:
    return replace(found, judgements=(*found.judgements, *judgements)) if judgements else found


def _incomparable(replicas: Sequence[Replica]) -> str:
    if len({replica.broker for replica in replicas}) != len(replicas):
        return "It is in two directories of one broker"
    if len({replica.topic_id for replica in replicas if replica.topic_id}) > 1:
        return "Its folders have different topic ids, and the metadata has none of them"
    tails = (tail for replica in replicas for tail in (replica.log.tail, *replica.log.corrupt) if tail)
    is_old = any(tail.ending is Ending.OLD_FORMAT for tail in tails)
    return "It has batches in a format from before Kafka 0.11, without epochs" if is_old else ""


def _placement(located: Located, now: Registration | None) -> Iterator[Judgement]:
    yield from located.judgements
    if now is None:
        if located.replicas:
            yield inconclusive(
                "It is not in the given metadata; if the controllers do not know it, Kafka drops it as a stray"
            )
        return
    if located.not_given:
        yield inconclusive(f"Its log directory on {brokers_text(tuple(sorted(located.not_given)))} was not given")
    for broker in located.offline:
        yield inconclusive(
            f"Its log directory on broker {broker} is offline; that replica is assumed not to be elected"
        )
    if now.is_reassigned:
        yield inconclusive("It is being reassigned, and the end of the reassignment is not predicted")
    absent = {replica.broker for replica in located.replicas if replica.is_absent}
    outdated = absent | {replica.broker for replica in located.replicas if replica.is_stale}
    if absent == set(now.replicas):
        yield Judgement(kinds.NO_FOLDER, now.replicas)
    elif outdated and outdated >= {*now.isr, *now.elr, *now.last_known}:
        yield inconclusive(
            "Every in-sync replica is empty or an old copy, so more may have been committed than is known"
        )


def _only_in_strays(located: Located, cleanup: Cleanup) -> Iterator[Judgement]:
    """A reassignment can remove the only replica that has a record. Raises `OSError`."""
    if not located.replicas:
        return
    for folder in located.spare:
        log = read_log(folder, recover_from=None, cleanup=cleanup)
        kept = 0
        for replica in located.replicas:
            apart = parting(log, replica.log, cleanup)
            kept = max(kept, apart.offset if apart else replica.log.end, log.start)
        if kept < log.end:
            yield Judgement(kinds.ONLY_IN_STRAY, (), (folder,), (kept, log.end))
        for tail in log.corrupt:
            yield from _only_behind(tail, max(each.intended_start for each in located.replicas), located.replicas)


def _only_behind_damage(partition: Partition, deleted: Sequence[Replica]) -> Iterator[Judgement]:
    """A power cut can lose a page and keep later ones, which Kafka cannot reach. Raises `OSError`."""
    replicas = partition.replicas.values()
    starts = partition.starts
    for replica in (*replicas, *deleted):
        for tail in filter(None, (*replica.log.corrupt, replica.log.tail)):
            yield from _only_behind(tail, starts[replica.broker], replicas)


def _only_behind(tail: Tail, start: int, replicas: Collection[Replica]) -> Iterator[Judgement]:
    unique = (
        (batch.base_offset, batch.end_offset)
        for batch in batches_behind(tail, max(int(tail.file.name[:20]), start))
        if not any(
            each.holds(batch.base_offset, batch.end_offset) and epoch_at(each.epochs, batch.base_offset) == batch.epoch
            for each in replicas
        )
    )
    for offsets in committed.ranges_of(unique):
        yield Judgement(kinds.BEHIND_DAMAGE, (), (tail.file,), offsets)


def _remote(located: Located, settings: TopicSettings) -> Iterator[Judgement]:
    if not settings.tiered or not any(each.start > each.intended_start for each in located.replicas):
        return
    if settings.uploads_disabled and len({each.start for each in located.replicas}) > 1:
        yield inconclusive("Its local logs start at different offsets, and uploads to remote storage are disabled")
    else:
        yield Judgement(kinds.REMARK, (), detail="Records below the local logs are assumed to be in remote storage")


def _unclean_elections(history: Sequence[Change]) -> Iterator[tuple[Registration, Change]]:
    """Each with the registration before it. The last known leader counts as unclean."""
    for before, change in pairwise(history):
        old = before.registration
        now = change.registration
        if now.is_recovering and now.leader not in (*old.isr, *old.elr, NO_LEADER):
            yield old, change


def _past_elections(history: Sequence[Change]) -> Iterator[Judgement]:
    for old, change in _unclean_elections(history):
        now = change.registration
        if now.leader in old.last_known:
            text = f"Broker {now.leader} was elected earlier as the last known leader, after an unclean shutdown"
            yield Judgement(kinds.REMARK, (now.leader,), detail=text)
        else:
            yield Judgement(kinds.PAST_ELECTION, (now.leader,), epochs=(now.leader_epoch,), detail=f"{change.offset:,}")

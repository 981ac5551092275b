"""Tells an operator whether restarting a stopped Kafka cluster would lose records of a partition.

Suppose that offsets 0 to 9 are committed, but a power cut has left broker 2 with only 0 to 6. The diagnosis then says
that electing broker 2 loses offsets 7 to 9, which orders of starting the brokers would elect it, and which folders to
back up first.

`Examiner.diagnosis` is called for each partition. It reads the replicas' folders, works out what each broker would lose
as leader (`_add_log_findings`), and predicts whom the controller would elect (`_add_elections`). Each `_judge` or
`_find` function looks for one sort of problem, and describes it in `Judgement` objects, which the report prints.

The `Inventory` indexes the log directories that the user gave, and its `cluster` is the content of the metadata log.
There, a `Registration` is the controller's record of a partition: its replicas, its leader, the in-sync replicas (ISR),
and those that have left the ISR but may still be elected (ELR). `Question` holds the user's options.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from tidegauge.checker.study.operations.disk import committed
from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.batches import Ending, Tail, scan_past_damage
from tidegauge.checker.study.operations.disk.cluster import BrokerChange, Change, Registration
from tidegauge.checker.study.operations.disk.controller import named_starts, situation
from tidegauge.checker.study.operations.disk.copies import describe_copy
from tidegauge.checker.study.operations.disk.directories import parsed
from tidegauge.checker.study.operations.disk.divergence import parting
from tidegauge.checker.study.operations.disk.elections import MAX_REPLICAS, NoSuchState, Rules
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Leading, Question
from tidegauge.checker.study.operations.disk.future_logs import spans_with_deleted_logs
from tidegauge.checker.study.operations.disk.inventory import Inventory, Located
from tidegauge.checker.study.operations.disk.judge import committed_end, judged
from tidegauge.checker.study.operations.disk.judgements import Judgement, Weight, brokers_text, inconclusive
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER
from tidegauge.checker.study.operations.disk.partitions import Partition, compared
from tidegauge.checker.study.operations.disk.replicas import Cleanup, Replica, epoch_at, read_log
from tidegauge.checker.study.operations.disk.settings import TopicSettings, topic_settings
from tidegauge.checker.study.operations.disk.truncation import kept_by_leader
from tidegauge.checker.study.operations.disk.wording import outcomes_text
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
        """Diagnose a partition such as `orders-0`. An unreadable file makes the result inconclusive."""
        topic, number = parsed(name) or (name, 0)
        history = self._cluster.changes(topic, number)
        try:
            settings = self._topic_settings(topic)
            located, cleanup = self._read_replicas(name, history[-1].registration if history else None, settings)
            diagnosis = self._diagnose_replicas(name, history, located, cleanup)
            if diagnosis.partition and any(move.lost for move in located._moves):
                return self._add_outcome_of_finishing_moves(diagnosis, located, cleanup)
            return diagnosis
        except OSError as error:
            return self._give_up(name, history, f"{error.filename} cannot be read: {error.strerror}")
        except UsageError as error:
            return self._give_up(name, history, f"In the metadata log, {error.what}")

    def _add_outcome_of_finishing_moves(self, diagnosis: Diagnosis, located: Located, cleanup: Cleanup) -> Diagnosis:
        """Add a second diagnosis, as if the operator had first completed the moves between a broker's disks.

        A broker that stopped during such a move starts with the half-filled `future` log, and deletes the `current`
        log. The planner may therefore advise copying the current log over the future log, unless that is the worse log.
        """
        name = diagnosis.name
        copies = tuple(describe_copy(name, move.current, move.future) for move in located._moves if move.should_finish)
        finished_moves = {move.future.broker: move.finished for move in located._moves}
        surviving_logs = {broker: move.future for broker, move in finished_moves.items()}
        replicas = [surviving_logs.get(replica.broker, replica) for replica in located.replicas]
        after_copies = replace(located, replicas=replicas, _moves=list(finished_moves.values()))
        diagnosis_after_copies = self._diagnose_replicas(name, diagnosis.history, after_copies, cleanup)
        return replace(diagnosis, _finished=(copies, diagnosis_after_copies))

    def _diagnose_replicas(
        self, name: str, history: tuple[Change, ...], located: Located, cleanup: Cleanup
    ) -> Diagnosis:
        """Judge the logs and elections, and choose folders to back up unless all is harmless. Raises `OSError`."""
        topic, number = parsed(name) or (name, 0)
        registration = history[-1].registration if history else None
        settings = self._topic_settings(topic)
        partition = compared(topic, number, located.replicas, cleanup)
        replaced_logs = [move.current for move in located._moves]
        # Look for records that survive only where Kafka will not read them: in stray (`spare`) folders, which it does
        # not use, or after a damaged part of a file.
        strays: tuple[Judgement, ...] = ()
        if registration:
            strays = tuple(_find_records_only_in_strays(located, cleanup))
        behind_damage = tuple(_find_records_behind_damage(partition, replaced_logs))
        if reason := _explain_if_incomparable(located.replicas):
            return self._give_up(name, history, reason)
        notes = (*_judge_past_elections(history), *_judge_remote_storage(located, settings))
        judgements = (*_judge_placement(located, registration), *strays, *behind_damage, *notes)
        diagnosis = Diagnosis(name, judgements, history=history, offline=tuple(located.offline))
        if not located.replicas:
            return replace(diagnosis, backups=tuple(located.spare))
        diagnosis = self._add_log_findings(diagnosis, partition, registration, replaced_logs)
        if registration:
            diagnosis = self._add_elections(diagnosis, registration, settings.rules)
        # The weight is the severity, and mere remarks call for no backup.
        if diagnosis.weight is Weight.REMARK:
            return diagnosis
        folders = (partition.replicas[broker].folder for broker in committed.backup_brokers(partition, diagnosis.spans))
        damaged_folders = (judgement.files[0].parent for judgement in behind_damage)
        spare_folders = (*located.spare, *(replica.folder for replica in replaced_logs))
        return replace(diagnosis, backups=tuple(dict.fromkeys((*folders, *damaged_folders, *spare_folders))))

    def _topic_settings(self, topic: str) -> TopicSettings:
        if topic not in self._settings:
            question = self._question
            self._settings[topic] = topic_settings(self._cluster, topic, question.configs, question.min_insync)
        return self._settings[topic]

    def _read_replicas(
        self, name: str, registration: Registration | None, settings: TopicSettings
    ) -> tuple[Located, Cleanup]:
        """Read the logs, and say whether compaction or tiered storage may have removed records on purpose."""
        if registration is None:  # inconclusive in any case, so gaps are not counted as losses
            cleanup = Cleanup(compacted=True, tiered=True)
        else:
            cleaned_offset = self._inventory.cleaned(name)
            compacted = cleaned_offset > 0 if settings.compacted is None else settings.compacted
            # If compaction was on earlier and no checkpoint says how far it got, it may explain any gap.
            cleanup = Cleanup(
                compacted or (settings.was_compacted and not cleaned_offset), settings.tiered, cleaned_offset
            )
        return self._inventory.locate(name, registration, self._question.checksum, cleanup), cleanup

    def _give_up(self, name: str, history: tuple[Change, ...], reason: str) -> Diagnosis:
        """Return an inconclusive diagnosis that advises backing up every folder of the partition."""
        folders = tuple(directory.partitions[name] for directory in self._inventory.holding.get(name, ()))
        return Diagnosis(
            name, (inconclusive(reason),), history=history, backups=(*folders, *self._inventory.renamed(name))
        )

    def _add_log_findings(
        self,
        diagnosis: Diagnosis,
        partition: Partition,
        registration: Registration | None,
        replaced_logs: Sequence[Replica],
    ) -> Diagnosis:
        """Add the faults in the logs, and for each broker a `Leading`, which says what is lost if it becomes leader.

        `replaced_logs` are about to be replaced by a copy on another disk, but still show what was committed.
        """
        acknowledged = self._question.acknowledged.get(diagnosis.name, ())
        committed_end_offset = max(
            [committed_end(partition, acknowledged), *(replica.high_watermark or 0 for replica in replaced_logs)]
        )
        # A span is one version of a range of records, with the brokers that hold it.
        spans = (
            tuple(spans_with_deleted_logs(partition, replaced_logs, committed_end_offset))
            if replaced_logs
            else committed.spans_of(partition, committed_end_offset)
        )
        # `judged` does not see the replaced logs, and would wrongly report their records as being in no given log.
        acknowledged = [
            offset for offset in acknowledged if not any(replica.holds(offset, offset + 1) for replica in replaced_logs)
        ]
        # Records above the saved high watermark may have been acknowledged too, since that file is some seconds old.
        unconfirmed_spans = committed.unconfirmed(partition, spans)
        truncation_offsets = kept_by_leader(partition, self._question.policy)

        def predict_election(broker: int) -> Leading:
            lost_ranges = committed.lacking(spans, broker)
            unconfirmed = committed.ranges_of(span for span in unconfirmed_spans if broker not in span.holders)
            return Leading(
                leader=broker,
                keeps=lost_ranges[0][0] if lost_ranges else committed_end_offset,  # up to the first lost offset
                committed=committed_end_offset,
                cuts=truncation_offsets[broker],
                lost=lost_ranges,
                unconfirmed=unconfirmed,
            )

        return replace(
            diagnosis,
            judgements=(*judged(partition, registration, acknowledged, spans), *diagnosis.judgements),
            partition=partition,
            spans=spans,
            leading=tuple(map(predict_election, partition.replicas)),
        )

    def _add_elections(
        self, diagnosis: Diagnosis, registration: Registration, possible_rules: Sequence[Rules]
    ) -> Diagnosis:
        """Predict the elections under each set of rules that the unknown settings allow, the likeliest first."""
        cluster = self._cluster
        brokers = frozenset(registration.replicas)
        if len(registration.replicas) > MAX_REPLICAS:
            kind = kinds.NOT_JUDGED if _leader_matters(diagnosis) else kinds.REMARK
            text = f"Elections are not predicted for more than {MAX_REPLICAS} replicas"
            return _add_judgements(diagnosis, Judgement(kind, (), detail=text))
        unfenced = tuple(
            broker
            for broker in registration.replicas
            if broker in cluster.brokers and not cluster.brokers[broker].is_fenced
        )
        clean = {election.leader: self._inventory.brokers[election.leader].is_clean for election in diagnosis.leading}
        clean |= dict.fromkeys(diagnosis.offline, False)
        # An ELR can remain after the feature was turned off. With the ISR [1] and the ELR [2], broker 2 is elected if
        # it is back before broker 1's session expires. To cover that case, count broker 2 as already running.
        is_last_isr_member_unfenced = len(registration.isr) == 1 and registration.leader in unfenced
        running_brokers = unfenced
        if is_last_isr_member_unfenced and not possible_rules[0].elr:
            running_brokers = (*unfenced, *registration.elr)
        stopped_state = situation(registration, running_brokers, clean, diagnosis.offline)
        # `starts` says who is elected for each set of brokers that the operator may start.
        try:
            (rules, starts), *alternatives = (
                (candidate, named_starts(registration.replicas, stopped_state, candidate))
                for candidate in possible_rules
            )
        except NoSuchState:
            return _add_judgements(
                diagnosis, inconclusive("Its leader, ISR and ELR are inconsistent, so elections cannot be predicted")
            )
        if brokers not in self._broker_history:
            self._broker_history[brokers] = tuple(
                change for change in cluster.broker_history if change.broker in brokers
            )
        diagnosis = replace(
            diagnosis,
            broker_history=self._broker_history[brokers],
            starts=starts,
            rules=rules,
            unfenced=unfenced,
            clean=clean,
            alternatives=tuple(alternatives),
        )
        return _add_judgements(diagnosis, *self._find_election_doubts(diagnosis, registration))

    def _find_election_doubts(self, diagnosis: Diagnosis, registration: Registration) -> Iterator[Judgement]:
        """Yield the reasons why the predicted elections may give no leader, be wrong, or lose more than is known."""
        if leftover := _judge_leftover_elr(diagnosis, registration):
            yield leftover
        elif len(diagnosis.leading) == len(registration.replicas) and not diagnosis.leaders(diagnosis.starts):
            yield inconclusive("No replica can be elected without an unclean election")
        # A majority of the controllers has the metadata below `confirmed`. `problems` with it are reported elsewhere.
        confirmed_assignments = [
            change.registration.replicas for change in diagnosis.history if change.offset < self._cluster.confirmed
        ]
        if (
            diagnosis.committed
            and not self._inventory.problems
            and confirmed_assignments[-1:] != [registration.replicas]
        ):
            yield inconclusive(
                "No majority of the controllers confirms its assignment, so brokers may drop it as a stray"
            )
        # The remaining doubts are about who wins, which is irrelevant if every replica has all records.
        if not _leader_matters(diagnosis):
            return
        metadata_lacks_majority = self._inventory._is_unconfirmed
        if metadata_lacks_majority:
            yield inconclusive("Its replicas differ, and no majority of the controllers confirms the latest metadata")
        if diagnosis.rules and diagnosis.rules.elr and self._cluster.may_be_before_4_1:
            yield inconclusive("Its replicas differ, and Kafka 4.0 with ELR can elect a fenced broker (KAFKA-19522)")
        # Warn if the loss depends on a setting whose value is unknown.
        if text := outcomes_text(diagnosis):
            yield Judgement(kinds.SETTING, (), detail=text)
        # Warn of each possible winner that has all committed records, but lacks some that may have been acknowledged.
        for election in diagnosis.leaders(
            [*diagnosis.starts, *(start for _, starts in diagnosis.alternatives for start in starts)]
        ):
            if not election.loses:
                for offsets in election.unconfirmed:
                    yield Judgement(kinds.UNCONFIRMED, (election.leader,), offsets=offsets)


def _judge_leftover_elr(diagnosis: Diagnosis, registration: Registration) -> Judgement | None:
    """Warn if the election is affected by the ELR feature having been turned off.

    Kafka keeps the old ELR until the partition next changes, and elects from it if that change leaves the ISR empty.
    With two or more in-sync replicas that cannot happen, because fencing the first clears the ELR. With one, it is
    worth a warning only if a member of the ELR lacks records.
    """
    if diagnosis.rules is None or diagnosis.rules.elr:
        return None
    if len(registration.isr) > 1:
        return None
    members = tuple(sorted(registration.elr))
    is_behind = any(
        election.loses or election.unconfirmed for election in diagnosis.leading if election.leader in members
    )
    if members and (not registration.isr or is_behind):
        text = f"ELR is off, but {brokers_text(members)} can still be elected from it, even after an unclean shutdown"
        if registration.isr:
            text += f". Start no broker until broker {registration.isr[0]} is fenced"
        else:
            text += ". If another broker starts first, only an unclean election gives a leader"
    elif not registration.isr:
        text = "ELR is off and the ISR is empty, so only an unclean election gives a leader"
    else:
        return None
    return Judgement(kinds.LEFTOVER_ELR, members, detail=text)


def _leader_matters(diagnosis: Diagnosis) -> bool:
    return any(election.loses or election.unconfirmed for election in diagnosis.leading)


def _add_judgements(diagnosis: Diagnosis, *judgements: Judgement) -> Diagnosis:
    return replace(diagnosis, judgements=(*diagnosis.judgements, *judgements)) if judgements else diagnosis


def _explain_if_incomparable(replicas: Sequence[Replica]) -> str:
    if len({replica.broker for replica in replicas}) != len(replicas):
        return "It is in two directories of one broker"
    if len({replica.topic_id for replica in replicas if replica.topic_id}) > 1:
        return "Its folders have different topic ids, and the metadata has none of them"
    tails = (tail for replica in replicas for tail in (replica.log.tail, *replica.log.corrupt) if tail)
    is_old = any(tail.ending is Ending.OLD_FORMAT for tail in tails)
    return "It has batches in a format from before Kafka 0.11, without epochs" if is_old else ""


def _judge_placement(located: Located, registration: Registration | None) -> Iterator[Judgement]:
    """Yield the problems with where the replicas are: not given, offline, being reassigned, missing or outdated."""
    yield from located.judgements
    if registration is None:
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
    if registration.is_reassigned:
        yield inconclusive("It is being reassigned, and the end of the reassignment is not predicted")
    absent = {replica.broker for replica in located.replicas if replica.is_absent}
    outdated = absent | {replica.broker for replica in located.replicas if replica.is_stale}
    if absent == set(registration.replicas):
        yield Judgement(kinds.NO_FOLDER, registration.replicas)
    elif outdated and outdated >= {*registration.isr, *registration.elr, *registration.last_known}:
        yield inconclusive(
            "Every in-sync replica is empty or an old copy, so more may have been committed than is known"
        )


def _find_records_only_in_strays(located: Located, cleanup: Cleanup) -> Iterator[Judgement]:
    """A reassignment can remove the only replica that has a record. Raises `OSError`."""
    if not located.replicas:
        return
    for folder in located.spare:
        log = read_log(folder, recover_from=None, cleanup=cleanup)
        # Find the offset up to which some real replica agrees with the stray log. The rest exists only in the stray.
        covered_end = 0
        for replica in located.replicas:
            divergence = parting(log, replica.log, cleanup)
            covered_end = max(covered_end, divergence.offset if divergence else replica.log.end, log.start)
        if covered_end < log.end:
            yield Judgement(kinds.ONLY_IN_STRAY, (), (folder,), (covered_end, log.end))
        for tail in log.corrupt:
            deleted_on_purpose_below = max(replica.intended_start for replica in located.replicas)
            yield from _find_records_only_in_tail(tail, deleted_on_purpose_below, located.replicas)


def _find_records_behind_damage(partition: Partition, replaced_logs: Sequence[Replica]) -> Iterator[Judgement]:
    """A power cut can lose a page and keep later ones, which Kafka cannot reach. Raises `OSError`."""
    replicas = partition.replicas.values()
    deleted_on_purpose_below = partition.starts
    for replica in (*replicas, *replaced_logs):
        for tail in filter(None, (*replica.log.corrupt, replica.log.tail)):
            yield from _find_records_only_in_tail(tail, deleted_on_purpose_below[replica.broker], replicas)


def _find_records_only_in_tail(tail: Tail, start: int, replicas: Collection[Replica]) -> Iterator[Judgement]:
    """Report the batches in the damaged rest of a file that no replica has with the same offsets and epoch."""
    unique_ranges = (
        (batch.base_offset, batch.end_offset)
        # A segment's name starts with its base offset, in 20 digits.
        for batch in scan_past_damage(tail, max(int(tail.file.name[:20]), start))
        if not any(
            replica.holds(batch.base_offset, batch.end_offset)
            and epoch_at(replica.epochs, batch.base_offset) == batch.epoch
            for replica in replicas
        )
    )
    for offsets in committed.ranges_of(unique_ranges):
        yield Judgement(kinds.BEHIND_DAMAGE, (), (tail.file,), offsets)


def _judge_remote_storage(located: Located, settings: TopicSettings) -> Iterator[Judgement]:
    """Report a local log that starts later than deletion explains, so that only remote storage can have the rest."""
    if not settings.tiered or not any(replica.start > replica.intended_start for replica in located.replicas):
        return
    if settings.uploads_disabled and len({replica.start for replica in located.replicas}) > 1:
        yield inconclusive("Its local logs start at different offsets, and uploads to remote storage are disabled")
    else:
        yield Judgement(kinds.REMARK, (), detail="Records below the local logs are assumed to be in remote storage")


def _unclean_elections(history: Sequence[Change]) -> Iterator[tuple[Registration, Change]]:
    """Yield each unclean election with the registration before it. Electing the last known leader counts too."""
    for previous_change, change in pairwise(history):
        old_registration = previous_change.registration
        registration = change.registration
        clean_outcomes = (*old_registration.isr, *old_registration.elr, NO_LEADER)
        if registration.is_recovering and registration.leader not in clean_outcomes:
            yield old_registration, change


def _judge_past_elections(history: Sequence[Change]) -> Iterator[Judgement]:
    for old_registration, change in _unclean_elections(history):
        registration = change.registration
        if registration.leader in old_registration.last_known:
            text = (
                f"Broker {registration.leader} was elected earlier as the last known leader, after an unclean shutdown"
            )
            yield Judgement(kinds.REMARK, (registration.leader,), detail=text)
        else:
            yield Judgement(
                kinds.PAST_ELECTION,
                (registration.leader,),
                epochs=(registration.leader_epoch,),
                detail=f"{change.offset:,}",
            )

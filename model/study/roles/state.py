"""The variables of a variant, each with its meaning.

A partition has a controller (`quorum`), its replicas, and the metadata on its way from the one to the others
(`requests`, and `unread` for changes within a leader epoch). There are no queues: a message is a variable of its sender
or receiver.

A variant is a spec's choice of `features`, and has only the variables that these need. The functions `declare_…` run
while a model is assembled, and are passed its features. Each keyword there gives a variable's domain and description.
The functions `forget_…` run later, inside actions, where the global `features` gives the same choices.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.state import Answer, ReplicaState
from tidegauge.model.language import Bool, Enum, Map, Option, Range, Record, Sequence, Set, none, reset
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import Selected, features

RESPONSE: Final = Enum("Response", ("pending", "accepted", "ineligible"))


def log_domain(model: Model) -> Sequence:
    return Sequence(Record(id=model.record, epoch=model.epoch).written("{id}(e{epoch})"), model.bounds.log_size)


def declare_partition(model: Model, features: Selected) -> None:
    epoch = Option(model.epoch)
    leader = Option(model.replica)
    replicas = Set(model.replica)
    model.variables(
        requests=Map(model.epoch, Record(leader=leader, isr=replicas)),
        next_epoch=Range(0, model.bounds.epochs),
        next_record=Range(0, model.bounds.records),
    )
    if features.crash != "none":
        model.variables(crashes_left=Range(0, model.bounds.crashes))
    if features.limits_losses:
        model.variables(losses_left=Range(0, model.bounds.losses))
    model.controller_variables(
        leader_epoch=epoch,
        leader=leader,
        isr=replicas,
    )
    if features.controller == "kraft":
        model.controller_variables(fenced=replicas)
    if features.has_eligible_replicas:
        model.controller_variables(eligible=replicas)
    if features.has_last_leader:
        model.controller_variables(last_leader=leader)
    if features.shutdown == "controlled":
        model.controller_variables(shutting_down=replicas)
    if features.reassignment != "none":
        model.controller_variables(
            removed=(replicas, "The replicas that are no longer assigned."),
            adding=(replicas, "The replicas that were assigned since the last removal."),
            deleting=(replicas, "The replicas to which a request to delete the log is on its way."),
        )


def declare_replicas(model: Model, features: Selected) -> None:
    declare = model.replica_variables
    epoch = model.epoch
    offset = model.offset
    replicas = Set(model.replica)
    declare(
        log=log_domain(model),
        high_watermark=offset,
        leader_epoch=Option(epoch),
        leader=Option(model.replica),
        isr=replicas,
    )
    if features.uses_epoch_caches:
        declare(
            epoch_cache=Map(epoch, Option(offset), _is_sparse=True),
            truncating=Bool(),
            positions=Map(model.replica, Option(offset)),
            epoch_start=offset,
        )
    if features.isr_change == "in-flight":
        # The ISR is empty if there is no request. A request `stands` while its epochs are current.
        declare(proposal=Record(isr=replicas, stands=Bool()))
    if features.fetched_epoch == "not-when-idle":
        declare(idle=(Bool(), "The last response was empty, so the next fetch has no last fetched epoch."))
    if features.fetch_answers == "may-be-late":
        # A response carries one log record. If that is half of a batch of two, `other_record` is the other half.
        response = Record(
            fetched_from=Option(offset),
            high_watermark=offset,
            record=Option(model.record),
            epoch=Option(epoch),
            diverges_at=Option(offset),
            **({"log_start": offset} if features.retention != "none" else {}),
            **({"other_record": Option(model.record)} if features.batches != "one-record" else {}),
        )
        declare(answers=(Map(model.replica, response), "The fetch response on its way from each leader."))
    if features.crash != "none":
        declare(up=Bool())
    if features.has_broker_epochs:
        declare(registration=Option(epoch))
    if features.restart == "as-stopped":
        declare(clean=Bool())
    if features.flush != "never":
        declare(flushed=offset)


def declare_messages(model: Model, features: Selected) -> None:
    declare = model.replica_variables
    replicas = Set(model.replica)
    if features.isr_messages == "separate":
        settings = {"min_insync": Range(1, model.bounds.min_insync)} if features.min_insync_change == "any" else {}
        # Here a record is a metadata record, which tells a leader of a new ISR. Each further unread record has a
        # smaller ISR, so one slot for each replica is enough.
        records = Map(model.epoch, Map(Range(0, model.bounds.replicas - 1), Record(isr=replicas, **settings)))
        model.domains["ReplicaSet"] = replicas
        model.variables(unread=records)
        # If a leader asks to add B and stops waiting for the response, the request may still reach the controller.
        # B is then in `late_copies`, until a new partition epoch makes the request invalid.
        model.controller_variables(late_copies=replicas)
        declare(isr_response=RESPONSE)
    if features.known_metadata == "drops-request":
        # A leader hears of an ISR change twice: in the response, and in a metadata record. This flag is set between
        # the two, because in this variant the metadata record makes the leader forget any newer request.
        declare(
            known_record=(Bool(), "The leader has the last accepted change from the response, and has yet to read it.")
        )
    if features.fetch_requests == "may-be-late":
        epoch = Option(model.epoch)
        flags = {"superseded": Bool()} if features.stale_broker_epoch == "accepted-if-fenced" else {}
        fetch = Record(epoch=epoch, offset=model.offset, last_epoch=epoch, restarted=Bool(), **flags)
        declare(late_fetch=fetch)
        if features.late_fetches == "three":
            slot = model.domains["FetchSlot"] = Range(0, 1)
            declare(further_fetches=(Map(slot, fetch), "Its other delayed fetch requests."))
    if features.fetch_recording == "after-check":
        offsets = Map(model.replica, Option(model.offset))
        declare(stalled_fetches=(offsets, "Offsets that a leader has validated but not yet recorded."))


def declare_operations(model: Model, features: Selected) -> None:
    declare = model.replica_variables
    offset = model.offset
    replicas = Set(model.replica)
    if features.min_insync_change == "any":
        value = model.domains["MinInsync"] = Range(1, model.bounds.min_insync)
        model.controller_variables(min_insync=(value, "The topic's min.insync.replicas."))
        declare(min_insync=(value, "The lowest min.insync.replicas that it may use as a leader."))
        model.variables(first_min_insync=(Map(model.epoch, value), "The lowest value since each leader epoch began."))
    if features.has_elr_switch:
        model.controller_variables(elr_off=(Bool(), "An operator has switched ELR off."))
    if features.failed_directory == "dropped":
        declare(failed_directory=(Bool(), "The broker is down, and its log directory has failed."))
    if features.counts_recovered:
        # In this variant, only flushed records count towards a commit. But after a process crash, a broker finds its
        # unflushed records in the page cache, and takes them for flushed.
        declare(recovered=(offset, "The log below this offset counts without a flush."))
    if features.reassignment_ends == "with-other-changes" or features.offline_replicas == "unfenced":
        # These variants have actions that remove a leader and elect the next in one step. This is the type of their
        # parameter `successor`, which is none if nobody can be elected.
        model.domains["Successor"] = Option(model.replica)
    if features.log_deletion == "when-read":
        meaning = "The replicas whose removal began each leader epoch."
        model.variables(removal_epochs=(Map(model.epoch, replicas), meaning))
    if features.offline_replicas == "unfenced":
        model.controller_variables(lost_directories=(replicas, "The brokers whose log directory has ever failed."))
    if features.checkpoint == "periodic":
        declare(checkpointed=offset)
    if features.response_records == "several":
        declare(
            fetched_log=(log_domain(model), "The leader's log as it sent the response, if that has several records.")
        )
    if features.outsider_offsets == "kept":
        offsets = Map(model.replica, Option(offset))
        declare(last_offsets=(offsets, "Each follower's last fetch offset, in the ISR or not."))


def forget_answers(own: ReplicaState) -> None:
    """The replica waits for no fetch response."""
    # `in_turn` gives the map's keys, in a way that also works in proofs for all sizes.
    for leader in in_turn(own.answers):
        forget_answer(own.answers[leader])


def forget_answer(answer: Answer) -> None:
    # Every field gets its initial value, so that a consumed response does not tell states apart.
    answer.fetched_from = none
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = none
    answer.diverges_at = none
    if features.retention != "none":
        reset(answer, "log_start")
    if features.batches != "one-record":
        reset(answer, "other_record")

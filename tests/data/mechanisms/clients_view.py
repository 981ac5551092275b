"""What clients know: their produce and delete requests, the responses, and what they can read from the leader.

It reads none of the model's history variables.
"""

from tidegauge.model.kafka.rules import is_true_leader
from tidegauge.model.language import Bool, Map, Option, Range, all_of, any_of, declares, implies, invariant, where


def succeeds(state, condition):
    """`condition(record, offset)` says which records the producer is told are at which offset."""
    for record in state.responses:
        for offset in range(next(iter(state.replicas.values())).log.capacity):
            state.responses[record] = where(condition(record, offset), offset, state.responses[record])


def has_enough(state, leader, commitment, min_insync):
    return commitment.waits_for(state, leader).size >= min_insync


def on_append(state, _leader, written, offset):
    succeeds(state, lambda record, at: (record == written) & (at == offset))


def on_commit(state, leader, offset, *, commitment, min_insync, is_stored=None):
    log, enough = state.replicas[leader].log, has_enough(state, leader, commitment, min_insync)

    def is_whole(at):
        return is_stored(state, leader, at) if declares(state, "batched_records") else True

    succeeds(state, lambda record, at: all_of(enough, at == offset, log[at].id == record, is_whole(at)))


def on_delayed_response(state, leader, *, commitment, min_insync):
    own, enough = state.replicas[leader], has_enough(state, leader, commitment, min_insync)
    succeeds(state, lambda record, at: enough & (own.waiting[record] == at) & (at < own.high_watermark))


def on_response_to_retry(state, leader, message):
    own, batch = state.replicas[leader], state.messages[message]

    def is_named(record, at):
        sent = state.produced_records[record]
        is_same = (sent.message == message) & (sent.bumps == batch.bumps) & (sent.sequence == batch.sequence)
        return is_same & (at < own.high_watermark) & (own.log[at].id == record)

    succeeds(state, is_named)


def on_delete(state, replica, end):
    """A DeleteRecords request, or the topic's retention, gives up the committed records below an offset."""
    own = state.replicas[replica]
    for record in state.given_up:
        is_named = any_of((at < end) & (at < own.high_watermark) & (own.log[at].id == record) for at in own.log.offsets)
        state.given_up[record] = state.given_up[record] | is_named


def on_remote_expiry(state, leader, epoch, first, *, log_size):
    if first < log_size:
        on_delete(state, leader, state.remote_epochs[epoch].ends[first])


def key_is_current(state, log, readable, record, offset):
    """Replaying the key gives a later record, or no value after a tombstone that was sent no earlier."""
    sent = state.keyed_records
    of_key = [readable[at] & (sent[log[at].id].key == sent[record].key) for at in log.offsets]
    has_later = any_of(of_key[at] & (at > offset) & (log[at].id > record) for at in log.offsets)
    has_value = any_of(of_key[at] & ~sent[log[at].id].tombstone & ~any_of(*of_key[at + 1 :]) for at in log.offsets)
    was_erased = any_of((each >= record) & sent[each].tombstone & (sent[each].key == sent[record].key) for each in sent)
    return has_later | (was_erased & ~has_value)


@invariant
def clients_miss_nothing(state, *, is_stored=None):
    def is_there(leader, record, offset):
        log = state.replicas[leader].log
        readable = [is_stored(state, leader, at) if is_stored else log.has(at) for at in log.offsets]
        is_compacted = declares(state, "keyed_records") and key_is_current(state, log, readable, record, offset)
        return any_of(readable[offset] & (log[offset].id == record), state.given_up[record], is_compacted)

    return all_of(
        implies(is_true_leader(state, leader) & (state.responses[record] == offset), is_there(leader, record, offset))
        for leader, own in state.replicas.items()
        for record in state.responses
        for offset in own.log.offsets
    )


def install(model):
    features, slot = model.features, Range(0, model.bounds.log_size - 1)
    model.variables(responses=Map(model.record, Option(slot)), given_up=Map(model.record, Bool()))
    model.add(clients_miss_nothing)
    if features.retries != "none":
        model.before("produce_succeeds", on_response_to_retry)
    elif features.acks == "1":
        model.on("produce", on_append)
    elif features.acknowledges == "with-commit":
        model.on("commit", on_commit)
    else:
        model.before("acknowledge_by_offset", on_delayed_response)
    if features.retention != "none":
        model.before("delete_records", on_delete)
    if features.tiering != "none":
        model.before("expire_segment", on_remote_expiry)

"""Models how a follower copies its leader's log: the request, the leader's work, the response and its effect.

Say that leader A has the log [m0, m1] and follower B has [m0]. B fetches from offset 1. A notes that offset in
`positions[B]`, and returns m1 and its high watermark, which B applies. If the logs diverge, B truncates instead. B is
`truncating` from when it adopts an epoch until its log is known to match.

The four numbered sections are building blocks. The actions after them combine these, and a spec's `features` select
which actions the model has:

    fetch_record, fetch_nothing      a whole fetch in one step, by a follower that has finished truncating
    *_if_matching, fetch_diverging   the same since Kafka 2.7, where the fetch itself compares the logs
    replicate                        a simpler fetch, whose offset the leader does not store
    send_*, receive_*                two steps, between which the response waits in `answers[leader]`

`own` is the follower's state and `source` the leader's. A false `require` disables the whole action, so helpers such as
`fetches` and `is_in_range` are guards and return nothing. A spec can replace the functions in `rules`, such as each
`@rule`. An `@event` does Kafka's own work for an event, and then calls `hook` to run extensions' handlers.

With retention (`has_retention`, short for `retention != "none"`), a log has a start below which nothing is served.

Source: Partition.readRecords, ReplicaFetcherThread.processPartitionData (4.3.1, read and run);
AbstractFetcherThread.processFetchRequest (3.9.2 to 4.3.1, read, and before KAFKA-18991).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka.conditions import presumes_leadership
from tidegauge.model.kafka.display import replication as text
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd, trimmed
from tidegauge.model.kafka.state import Answer, Epoch, Offset, Replica, ReplicaState, State
from tidegauge.model.kafka.truncation.policy import FetchCheck
from tidegauge.model.language import (
    Number,
    Truth,
    action,
    copy_of,
    maximum,
    minimum,
    none,
    record,
    require,
    reset,
    where,
)
from tidegauge.model.study.core.rules import FetchFencing
from tidegauge.model.study.display.variants import (
    describe_receive_divergence,
    describe_receive_nothing,
    describe_receive_record,
    describe_replicate,
    draw_receive_answer,
)
from tidegauge.model.study.extension.context import chosen, features, rule, rules
from tidegauge.model.study.extension.handlers import announce, event, hook
from tidegauge.model.study.roles.follower import truncate_log
from tidegauge.model.study.roles.leader import flushed_end, is_caught_up
from tidegauge.model.study.roles.state import forget_answer

# 1. The request


def fetches(state: State, follower: Replica, leader: Replica) -> None:
    """A fetch from the follower's log end reaches the leader, and is not fenced."""
    require(follower != leader)
    require(state.replicas[leader].leader == leader)
    require(state.replicas[follower].leader == leader)
    require(may_fetch(state, follower, leader))


@rule("fetch_fencing")
def may_fetch(state: State, follower: Replica, leader: Replica) -> Truth | bool:
    # `chosen.fetch_fencing` is the spec's entry of `FETCH_FENCING`, or a user's function.
    may = chosen.fetch_fencing(state, follower, leader)
    if features.flush == "before-it-counts":
        # The leader counts everything below the fetch offset as replicated, so the follower must flush it first.
        own = state.replicas[follower]
        may = may & (flushed_end(own) == own.log.length)  # KAFKA-10533
    if features.fetch_answers == "may-be-late":
        may = may & ~is_awaited(state, follower, leader)  # a fetcher thread waits for its response
    return may


def in_epoch_of(state: State, follower: Replica, leader: Replica) -> Truth:
    """KIP-320: the follower has adopted the very epoch that this leader leads."""
    same_epoch = state.replicas[follower].leader_epoch == state.replicas[leader].leader_epoch
    return (state.replicas[leader].leader == leader) & (state.replicas[follower].leader == leader) & same_epoch


def fetch_unfenced(_state: State, _follower: Replica, _leader: Replica) -> bool:
    """Before KIP-320: any broker that considers itself leader serves any fetch."""
    return True


FETCH_FENCING: Final[dict[str, FetchFencing]] = {"none": fetch_unfenced, "leader-epoch": in_epoch_of}


def checked(state: State, follower: Replica, leader: Replica) -> FetchCheck:
    """The leader's comparison of the follower's last epoch and log end with its own cache."""
    own = state.replicas[follower]
    source = state.replicas[leader]
    last_epoch = rules.truncation_policy.epoch_asked_by(own)
    if features.has_idle_fetchers:
        # With this bug, a fetcher whose last response was empty (`idle`) sends no epoch to compare.
        last_epoch = where(own.idle, UNDEFINED, last_epoch)  # KAFKA-15510
    return rules.truncation_policy.fetch_check(source.epoch_cache, source.log.length, last_epoch, own.log.length)


# 2. The leader serves it, if it is in range and does not diverge


def serve(state: State, follower: Replica, leader: Replica) -> None:
    # The leader notes the fetch offset, by `fetched` below unless the spec has another rule.
    rules.positions.fetched(state, leader, follower)
    finish_serving(state, follower, leader)


def fetched(state: State, leader: Replica, follower: Replica) -> None:
    state.replicas[leader].positions[follower] = state.replicas[follower].log.length


@event("fetch")
def finish_serving(state: State, follower: Replica, leader: Replica) -> None:
    if features.outsider_offsets == "kept":
        # `positions` forgets a follower that leaves the ISR, but a re-elected leader may count its offset again.
        state.replicas[leader].last_offsets[follower] = state.replicas[leader].positions[follower]
    if features.has_retention:
        is_in_range(state, follower, leader)
    if features.fetch_at_log_start == "not-counted":
        forget_unverified_offset(state, follower, leader)
    hook("fetch", state, follower, leader)
    announce("fetch_offset", state, follower, leader, state.replicas[follower].log.length)


def is_in_range(state: State, follower: Replica, leader: Replica) -> None:
    # The leader cannot serve an offset that retention has deleted.
    require(state.replicas[follower].log.length >= state.replicas[leader].log_start)


# With fetch_at_log_start=not-counted, a proposed fix: a leader that has deleted everything below a fetch offset cannot
# verify the follower's last record, so it does not count that offset.


def ends_at_log_start(state: State, follower: Replica, leader: Replica) -> Truth:
    """The follower has records, and the leader has deleted just up to the last of them."""
    own = state.replicas[follower]
    start = state.replicas[leader].log_start
    ends_there: Truth = (own.log.length == start) & (own.log_start < start)
    return ends_there


def forget_unverified_offset(state: State, follower: Replica, leader: Replica) -> None:
    positions = state.replicas[leader].positions
    positions[follower] = where(ends_at_log_start(state, follower, leader), none, positions[follower])


def accepts_response(state: State, follower: Replica, leader: Replica) -> None:
    """Disable a fetch whose response a follower with that fix would drop: its first in an epoch, at the log start.

    No run is missed, since the model can lose the response (`fetch_unanswered`) and then have the follower empty
    its log.
    """
    require(~(state.replicas[follower].truncating & ends_at_log_start(state, follower, leader)))


# 3. The response


class Entry(NamedTuple):
    offset: Offset
    record: Any  # whole, as a protocol that borrows these actions may add fields
    epoch: Epoch


class Response(NamedTuple):
    """The last of the `entries` is the fetched record, and any before it are gaps that compaction has left."""

    high_watermark: Number
    entries: list[Entry]
    discard: Callable[[], None] | None = None  # removes a delayed response from the state
    log_start: Number | None = None  # that of a delayed response; any other has the leader's current one


def read(source: ReplicaState, *offsets: Offset) -> Response:
    """It has the high watermark that the leader had before this fetch."""
    return Response(
        source.high_watermark, [Entry(index, source.log[index], source.log[index].epoch) for index in offsets]
    )


# 4. The follower applies it


def apply(state: State, follower: Replica, leader: Replica, response: Response) -> None:
    own = state.replicas[follower]
    entries = response.entries
    for entry in entries:
        own.log.append(entry.record)
    if entries and features.uses_epoch_caches:
        rules.epoch_cache.appended(own, entries[-1].epoch, entries[-1].offset)
    own.high_watermark = minimum(response.high_watermark, own.log.length)
    if features.fetch_answers == "may-be-late" and response.discard:
        response.discard()
    # `announce` runs only users' handlers, whereas `hook` also runs those of shipped features.
    for gap in entries[:-1]:
        announce("append", state, follower, gap.offset)
    if entries:
        hook("append", state, follower, entries[-1].offset)
    finish_fetch(state, follower, leader, bool(entries), response.log_start)


@event("fetch_response")
def finish_fetch(state: State, follower: Replica, leader: Replica, has_record: bool, log_start: Any = None) -> None:
    if features.fetched_epoch == "not-when-idle":
        state.replicas[follower].idle = not has_record
    if features.has_retention:
        adopt_log_start(state, follower, leader, has_record, advance_start=rules.advance_start, _log_start=log_start)
    hook("fetch_response", state, follower, leader, has_record, _log_start=log_start)


def adopt_log_start(
    state: State,
    follower: Replica,
    leader: Replica,
    _has_record: bool,
    *,
    advance_start: Callable[[ReplicaState, Number], None],
    _log_start: Number | None = None,
) -> None:
    # The follower deletes up to the leader's log start. Only a delayed response passes its own `_log_start`. The first
    # four parameters are those of any handler of "fetch_response", which is why one is unused.
    bound_high_watermark(state.replicas[follower])
    advance_start(state.replicas[follower], state.replicas[leader].log_start if _log_start is None else _log_start)


def bound_high_watermark(own: ReplicaState) -> None:
    # A high watermark below the log start is raised to it, though not past the log end.
    own.high_watermark = maximum(own.high_watermark, minimum(own.log_start, own.log.length))


def raise_log_start(own: ReplicaState, offset: Number) -> None:
    # Retention installs this as the rule `advance_start`. The epoch cache loses its entries for the deleted records.
    own.epoch_cache = where(offset > own.log_start, trimmed(own.epoch_cache, offset), own.epoch_cache)
    own.log_start = maximum(own.log_start, offset)


# All four parts in one step


@action(describe=text.describe_fetch_record, draws=text.draw_fetch_record, fair="weak")
def fetch_record_if_matching(state: State, follower: Replica, leader: Replica) -> None:
    """Since Kafka 2.7 a fetch carries its last epoch. The leader finds that the logs agree, and serves one record."""
    require(checked(state, follower, leader).served)
    state.replicas[follower].truncating = False
    fetch_record(state, follower, leader)


@action(describe=text.describe_fetch_nothing, draws=text.draw_fetch_nothing, fair="weak")
def fetch_nothing_if_matching(state: State, follower: Replica, leader: Replica) -> None:
    """The leader finds that the logs agree, and has no further record."""
    require(checked(state, follower, leader).served)
    state.replicas[follower].truncating = False
    fetch_nothing(state, follower, leader)


@action(describe=text.describe_fetch_record, draws=text.draw_fetch_record, fair="weak")
def fetch_record(state: State, follower: Replica, leader: Replica) -> None:
    """A follower fetches one record. The leader learns the fetch offset, and the follower the high watermark that the
    leader had before."""
    fetches(state, follower, leader)
    own = state.replicas[follower]
    source = state.replicas[leader]
    offset = own.log.length
    require(~own.truncating)
    require(source.log.has(offset))
    serve(state, follower, leader)
    apply(state, follower, leader, read(source, offset))


@action(describe=text.describe_fetch_nothing, draws=text.draw_fetch_nothing, fair="weak")
def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:
    """A follower fetches at the leader's log end: only the fetch offset and the high watermark are exchanged."""
    fetches(state, follower, leader)
    own = state.replicas[follower]
    source = state.replicas[leader]
    require(~own.truncating)
    require(own.log.length == source.log.length)
    serve(state, follower, leader)
    apply(state, follower, leader, read(source))


@action(describe=text.describe_fetch_diverging, draws=text.draw_fetch_diverging, fair="weak")
def fetch_diverging(state: State, follower: Replica, leader: Replica) -> None:
    """The fetch response is a diverging epoch, and the follower truncates."""
    if features.has_retention:
        is_in_range(state, follower, leader)
    fetches_diverging(state, follower, leader)
    own = state.replicas[follower]
    # A `round` is the leader's answer about the follower's last epoch, and the truncation that follows from it.
    truncate_log(own, rules.truncation_policy.round(own, state.replicas[leader]).offset)


def fetches_diverging(state: State, follower: Replica, leader: Replica) -> None:
    fetches(state, follower, leader)
    require(checked(state, follower, leader).diverging)
    note_divergence(state, leader, follower)


@rule("diverging")
def note_divergence(state: State, leader: Replica, follower: Replica) -> None:
    if features.diverging_fetch == "counted":  # a mutation: the offset of a log that does not match
        rules.positions.fetched(state, leader, follower)


@action(describe=text.describe_fetch_out_of_range, draws=text.draw_fetch_out_of_range, fair="weak")
def fetch_out_of_range(state: State, follower: Replica, leader: Replica) -> None:
    """OFFSET_OUT_OF_RANGE: the follower fetches beyond the leader's log end, and truncates to it."""
    fetches(state, follower, leader)
    own = state.replicas[follower]
    source = state.replicas[leader]
    require(~own.truncating)
    require(source.log.length < own.log.length)
    truncate_log(own, source.log.length)


@action(describe=text.describe_fetch_unanswered, draws=text.draw_fetch_unanswered)
def fetch_unanswered(state: State, follower: Replica, leader: Replica) -> None:
    """The fetch response is lost: the leader records the fetch offset, and the follower learns nothing."""
    validate(state, follower, leader)
    serve(state, follower, leader)


def validate(state: State, follower: Replica, leader: Replica) -> None:
    # These are the conditions for serving a fetch: it is not fenced, the logs agree, and the offset is not past the
    # leader's log end.
    fetches(state, follower, leader)
    require(checked(state, follower, leader).served)
    require(state.replicas[follower].log.length <= state.replicas[leader].log.length)


@action(describe=describe_replicate, draws=text.draw_fetch_record, fair="weak")
def replicate(state: State, follower: Replica, leader: Replica) -> None:
    """A follower fetches one record, and the leader's high watermark with it."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    source = state.replicas[leader]
    offset = state.replicas[follower].log.length
    require(is_caught_up(state, follower, leader, offset))
    require(source.log.has(offset))
    finish_serving(state, follower, leader)
    apply(state, follower, leader, read(source, offset))


# Late responses, applied in whatever role and epoch the follower has by then. A partition may be taken from a fetcher
# thread and given back; the response then counts if the log still ends where the fetch began.


def is_awaited(state: State, follower: Replica, leader: Replica) -> Truth:
    """The answer to the follower's last fetch from this leader will count: the log still ends where the fetch began."""
    own = state.replicas[follower]
    return (own.leader == leader) & (own.answers[leader].fetched_from == own.log.length)


@action(describe=text.describe_send_fetch, draws=text.draw_send_fetch, fair="weak")
def send_fetch(state: State, follower: Replica, leader: Replica) -> None:
    """The leader finds that the logs agree, records the fetch offset, and sends its response."""
    if features.has_retention and features.fetch_at_log_start == "not-counted":
        # This guard reads `truncating`, which is cleared below, so it cannot wait until the response arrives.
        accepts_response(state, follower, leader)
    # The leader does the same as when its response is lost. The rest of this action puts the response in flight.
    fetch_unanswered(state, follower, leader)
    own = state.replicas[follower]
    source = state.replicas[leader]
    offset = own.log.length
    answer = own.answers[leader]
    has_record = source.log.has(offset)
    own.truncating = False
    answer.fetched_from = offset
    answer.high_watermark = source.high_watermark
    answer.record = where(has_record, source.log[offset].id, none)
    answer.epoch = where(has_record, source.log[offset].epoch, none)
    answer.diverges_at = none
    if features.response_records == "several":
        # Keep a copy of the leader's log only if there is a second record to deliver.
        own.fetched_log = source.log.take(where(source.log.has(offset + 1), source.log.length, 0))
    if features.has_retention:
        answer.log_start = source.log_start


@action(describe=text.describe_send_fetch, draws=text.draw_send_fetch, fair="weak")
def send_diverging_fetch(state: State, follower: Replica, leader: Replica) -> None:
    """The leader finds that the logs diverge, and responds with the diverging epoch and its end offset."""
    if features.has_retention:
        is_in_range(state, follower, leader)
    fetches_diverging(state, follower, leader)
    own = state.replicas[follower]
    # The follower names its last epoch, and the leader looks up where that ends in its own log.
    end = rules.truncation_policy.answered_by(state.replicas[leader], rules.truncation_policy.epoch_asked_by(own))
    answer = own.answers[leader]
    answer.fetched_from = own.log.length
    answer.high_watermark = 0
    answer.record = none
    answer.epoch = where(end.epoch == UNDEFINED, none, end.epoch)
    answer.diverges_at = where(end.end_offset == UNDEFINED, none, end.end_offset)
    if features.has_retention:
        answer.log_start = 0


@action(describe=describe_receive_record, draws=draw_receive_answer, fair="weak")
def receive_record(state: State, follower: Replica, leader: Replica) -> None:
    """The follower appends the record in the response, and adopts its high watermark."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record != none)
    entry = Entry(own.log.length, record(id=answer.record, epoch=answer.epoch), answer.epoch)
    apply(state, follower, leader, _received(answer, entry))
    if features.response_records == "several":
        reset(own, "fetched_log")


@action(describe=describe_receive_record, draws=draw_receive_answer)
def receive_one_of_several(state: State, follower: Replica, leader: Replica) -> None:
    """The follower appends the first record in the response, and has yet to append the next. Kafka's follower appends
    them in one step, so the model also allows a crash in between."""
    own = state.replicas[follower]
    offset = own.log.length + 1
    answer = copy_of(own.answers[leader])
    log = copy_of(own.fetched_log)
    require(follower != leader, log.has(offset))
    # Run `receive_record`, with whatever extensions have added to it. That clears the response, so put it back with the
    # next record in it.
    rules._receive_record(state, follower, leader)
    fields = {name: getattr(answer, name) for name in answer._domain.fields}
    own.answers[leader] = record(
        **fields | {"fetched_from": offset, "record": log[offset].id, "epoch": log[offset].epoch}
    )
    own.fetched_log = log


@action(describe=describe_receive_nothing, draws=draw_receive_answer, fair="weak")
def receive_nothing(state: State, follower: Replica, leader: Replica) -> None:
    """The response has only a high watermark."""
    answer = state.replicas[follower].answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.record == none)
    require(answer.diverges_at == none)
    apply(state, follower, leader, _received(answer))


@action(describe=describe_receive_divergence, draws=draw_receive_answer, fair="weak")
def receive_divergence(state: State, follower: Replica, leader: Replica) -> None:
    """The response is a diverging epoch, and the follower truncates."""
    own = state.replicas[follower]
    answer = own.answers[leader]
    require(is_awaited(state, follower, leader))
    require(answer.diverges_at != none)
    # `cut_by` gives the offset to which the follower truncates on this answer.
    truncate_log(own, rules.truncation_policy.cut_by(own, EpochEnd(answer.epoch, answer.diverges_at)).offset)
    forget_answer(answer)


def _received(answer: Answer, *entries: Entry) -> Response:
    # Turn the response that is stored in the state into the form that `apply` takes.
    log_start = answer.log_start if features.retention != "none" else None
    return Response(answer.high_watermark, list(entries), lambda: forget_answer(answer), log_start)

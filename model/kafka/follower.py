"""What a replica does as a follower: adopt a leader, truncate, fetch."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from tidegauge.model.kafka.assembly import Model
from tidegauge.model.kafka.features import Feature
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms import (
    Asks,
    Brokers,
    CaughtUp,
    EpochCache,
    FetchFencing,
    Positions,
    TruncationFencing,
    always,
)
from tidegauge.model.kafka.phrases import control_message, cut, fetch_arrows, truncation_note, watermark
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State, follows, presumes_leadership
from tidegauge.model.kafka.truncation import POLICIES
from tidegauge.model.kafka.truncation.policy import Policy, load
from tidegauge.model.kafka.truncation.whole_logs import TRUNCATION, Truncation, diverges
from tidegauge.model.language import (
    Bool,
    Truth,
    action,
    all_of,
    any_of,
    implies,
    invariant,
    minimum,
    reachable,
    require,
    where,
)
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot

# Step texts and diagrams


def tell_become_follower(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    return f"{follower} becomes follower of {leader} in epoch {epoch} and {cut(before, after, follower)}."


def draw_follow(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> tuple[Drawn, ...]:
    return control_message(after, follower, epoch), *truncation_note(before, after, follower)


def tell_adopt_leader(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    return f"{follower} becomes follower of {leader} in epoch {epoch} and keeps its log."


def tell_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower}, whose log diverges from {leader}'s, {cut(before, after, follower)}."


def draw_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Note((follower,), f"diverges from {leader}, {cut(before, after, follower)}"),)


def tell_replicate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    replica = after.replicas[follower]
    record, offset = replica.log[-1], len(replica.log) - 1
    watermark = replica.high_watermark
    return f"{follower} fetches {record.id} at offset {offset} from {leader}; its high watermark is {watermark}."


def draw_fetch_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    record = after.replicas[follower].log[-1]
    return fetch_arrows(before, follower, leader, f"{record.id} of epoch {record.epoch}, {_watermark(before, leader)}")


def tell_follow(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    text = f"{follower} becomes follower of {leader} in epoch {epoch}"
    if after.replicas[follower].truncating:
        return f"{text}; truncation is pending."
    return f"{text} and {cut(before, after, follower)}."


def tell_ask_and_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    more = " and must ask again" if after.replicas[follower].truncating else ""
    return f"{follower} asks {leader} where {follower}'s last epoch ends, and {cut(before, after, follower)}{more}."


def draw_ask_and_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    question = Message(follower, leader, "OffsetsForLeaderEpoch")
    answer = Message(leader, follower, "EpochEndOffset", is_answer=True)
    again = (Note((follower,), "must ask again"),) if after.replicas[follower].truncating else ()
    return question, answer, *truncation_note(before, after, follower), *again


def tell_fetch_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    replica = after.replicas[follower]
    fetched = f"{replica.log[-1].id} at offset {len(replica.log) - 1}"
    return f"{follower} fetches {fetched} from {leader}; {watermark(before, after, follower)}."


def tell_fetch_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    text = f"{follower} fetches from {leader} at log end {len(after.replicas[follower].log)}"
    return f"{text}, and {leader} records that offset; {watermark(before, after, follower)}."


def draw_fetch_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return fetch_arrows(before, follower, leader, f"no record, {_watermark(before, leader)}")


def tell_fetch_out_of_range(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower} fetches beyond {leader}'s log end, and {cut(before, after, follower)}."


def draw_fetch_out_of_range(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    answer = f"out of range: log end {len(before.replicas[leader].log)}"
    return *fetch_arrows(before, follower, leader, answer), *truncation_note(before, after, follower)


def _watermark(before: Snapshot, leader: str) -> str:
    """The leader answers with what it knew before the fetch."""
    return f"high watermark {before.replicas[leader].high_watermark}"


# Actions


@action(tells=tell_become_follower, draws=draw_follow, fair="weak")
def become_follower(
    state: State,
    follower: Replica,
    leader: Replica,
    epoch: Epoch,
    *,
    truncation: Truncation,
    truncation_fencing: TruncationFencing,
) -> None:
    """A replica applies a request that names another leader, and truncates as the policy says."""
    _hears_of(state, follower, leader, epoch)
    require(truncation_fencing(state, leader, epoch))
    replica = state.replicas[follower]
    point = truncation(replica, state.replicas[leader])
    require(point <= replica.log.length)
    truncate_log(replica, point)
    _adopt(state, follower, leader, epoch, state.requests[epoch].isr)
    fire("become_follower", state, follower)


@action(tells=tell_adopt_leader, draws=draw_follow, fair="weak")
def adopt_leader(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A replica applies a request that names another leader, and keeps its log until it detects divergence."""
    _hears_of(state, follower, leader, epoch)
    _adopt(state, follower, leader, epoch, state.requests[epoch].isr)
    fire("become_follower", state, follower)


@action(tells=tell_truncate, draws=draw_truncate, fair="weak")
def truncate(state: State, follower: Replica, leader: Replica, *, truncation: Truncation) -> None:
    """A follower whose last record is not in the leader's log truncates."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(follows(state, follower, leader))
    replica = state.replicas[follower]
    require(diverges(replica, state.replicas[leader]))
    truncate_log(replica, truncation(replica, state.replicas[leader]))


@action(tells=tell_replicate, draws=draw_fetch_record, fair="weak")
def replicate(state: State, follower: Replica, leader: Replica, *, caught_up: CaughtUp) -> None:
    """A follower fetches one record, and the leader's high watermark with it."""
    require(follower != leader)
    require(presumes_leadership(state, leader))
    replica, source = state.replicas[follower], state.replicas[leader]
    offset = replica.log.length
    require(caught_up(state, follower, leader, offset))
    require(source.log.has(offset))
    fire("fetch", state, follower, leader)
    replica.log.append(source.log[offset])
    replica.high_watermark = minimum(source.high_watermark, replica.log.length)
    fire("append", state, follower, offset)
    fire("fetch_response", state, follower, leader, True)


# With epoch caches


@action(tells=tell_follow, draws=draw_follow, fair="weak")
def follow(
    state: State,
    follower: Replica,
    leader: Replica,
    epoch: Epoch,
    *,
    brokers: Brokers,
    truncation_policy: Policy,
    asks: Asks,
    deposed: Callable[[ReplicaState], None],
) -> None:
    """A broker applies a request that names another leader. If the policy has no epoch to look up, it truncates at
    once; otherwise its truncation is pending."""
    _hears_of(state, follower, leader, epoch)
    require(brokers.works(state, follower), brokers.accepts(state, follower, epoch))
    replica = state.replicas[follower]
    silent = truncation_policy.is_silent(replica)
    at_once = truncation_policy.without_answer(replica)
    truncate_log(replica, where(silent, at_once.offset, replica.log.length))
    replica.truncating = where(silent | ~as_truth(asks(replica, leader)), False, True)
    _adopt(state, follower, leader, epoch, brokers.noted(state.requests[epoch].isr))
    brokers.adopted(replica)
    deposed(replica)
    fire("become_follower", state, follower)


def asks_a_new_leader(replica: ReplicaState, leader: Replica) -> Truth:
    """A mutation: who led before is taken to have the log that it had then."""
    return replica.leader != leader


@action(tells=tell_ask_and_truncate, draws=draw_ask_and_truncate, fair="weak")
def ask_and_truncate(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    truncation_policy: Policy,
    truncation_fencing: TruncationFencing,
) -> None:
    """One round of OffsetsForLeaderEpoch: request, response, truncation. The policy may ask for another round."""
    _asks(state, follower, leader)
    replica = state.replicas[follower]
    require(replica.truncating)
    require(truncation_fencing(state, leader, replica.leader_epoch))
    cut = truncation_policy.round(replica, state.replicas[leader])
    truncate_log(replica, cut.offset)
    replica.truncating = where(cut.finished, False, True)


@action(tells=tell_fetch_record, draws=draw_fetch_record, fair="weak")
def fetch_record(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    positions: Positions,
    epoch_cache: EpochCache,
) -> None:
    """A follower fetches one record. The leader learns the offset it asked from, the follower the leader's high
    watermark as it was before."""
    fetches(state, follower, leader, fetch_fencing)
    replica, source = state.replicas[follower], state.replicas[leader]
    offset = replica.log.length
    require(~replica.truncating)
    require(source.log.has(offset))
    positions.fetched(state, leader, follower)
    fire("fetch", state, follower, leader)
    fetched = source.log[offset]
    replica.log.append(fetched)
    epoch_cache.appended(replica, fetched.epoch, offset)
    replica.high_watermark = minimum(source.high_watermark, replica.log.length)
    fire("append", state, follower, offset)
    fire("fetch_response", state, follower, leader, True)


@action(tells=tell_fetch_nothing, draws=draw_fetch_nothing, fair="weak")
def fetch_nothing(
    state: State, follower: Replica, leader: Replica, *, fetch_fencing: FetchFencing, positions: Positions
) -> None:
    """A follower fetches at the leader's log end: only the fetch offset and the high watermark are exchanged."""
    fetches(state, follower, leader, fetch_fencing)
    replica, source = state.replicas[follower], state.replicas[leader]
    require(~replica.truncating)
    require(replica.log.length == source.log.length)
    positions.fetched(state, leader, follower)
    fire("fetch", state, follower, leader)
    replica.high_watermark = minimum(source.high_watermark, replica.log.length)
    fire("fetch_response", state, follower, leader, False)


@action(tells=tell_fetch_out_of_range, draws=draw_fetch_out_of_range, fair="weak")
def fetch_out_of_range(state: State, follower: Replica, leader: Replica, *, fetch_fencing: FetchFencing) -> None:
    """OFFSET_OUT_OF_RANGE: the follower fetches beyond the leader's log end, and truncates to it."""
    fetches(state, follower, leader, fetch_fencing)
    replica, source = state.replicas[follower], state.replicas[leader]
    require(~replica.truncating)
    require(source.log.length < replica.log.length)
    truncate_log(replica, source.log.length)


def _asks(state: State, follower: Replica, leader: Replica) -> None:
    require(follower != leader)
    require(presumes_leadership(state, leader))
    require(follows(state, follower, leader))


def fetches(state: State, follower: Replica, leader: Replica, fetch_fencing: FetchFencing) -> None:
    _asks(state, follower, leader)
    require(fetch_fencing(state, follower, leader))


def truncate_log(replica: ReplicaState, to: Any) -> None:
    """Truncate the log, and with it the high watermark and whatever mechanisms keep about its end."""
    replica.log.truncate(to)
    replica.high_watermark = minimum(to, replica.high_watermark)
    fire("truncate", replica)


def _hears_of(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    require(follower != leader)
    require(state.requests[epoch].leader == leader)
    require(state.replicas[follower].leader_epoch < epoch)


def _adopt(state: State, follower: Replica, leader: Replica, epoch: Epoch, isr: Any) -> None:
    replica = state.replicas[follower]
    replica.leader_epoch = epoch
    replica.leader = leader
    replica.isr = isr


def end_truncation(state: State, leader: Replica) -> None:
    replica = state.replicas[leader]
    replica.truncating = False  # a leader has no one to ask


# Properties


@invariant
def leader_has_truncated(state: State) -> Truth:
    """A replica that considers itself leader has no truncation pending, so invariants about truncated replicas cover
    it."""
    return all_of(
        implies(presumes_leadership(state, replica), ~state.replicas[replica].truncating) for replica in state.replicas
    )


@reachable
def truncation_pending(state: State) -> Truth:
    """A follower has adopted a leader epoch and not yet truncated for it."""
    return any_of(state.replicas[replica].truncating for replica in state.replicas)


FOLLOWER_ACTIONS: Final = {
    "at-adoption": (replicate, become_follower),
    "lazily": (replicate, adopt_leader, truncate),
    "by-asking": (fetch_record, fetch_nothing, fetch_out_of_range, follow, ask_and_truncate),
    "on-fetch": (),  # added by mechanisms.on_fetch
}
FEATURES: Final = (
    Feature("truncation", POLICIES, "the truncation policy: a shipped one, or a Python file"),
    Feature("truncates", tuple(FOLLOWER_ACTIONS), "when a follower truncates, and how it finds the offset"),
    Feature(
        "truncates_for",
        ("every-epoch", "new-leader"),
        "whether a follower truncates when the same leader starts a new epoch",
        ("truncates=by-asking",),
    ),
)


def install(model: Model) -> None:
    features = model.features
    model.add(*FOLLOWER_ACTIONS[features.truncates])
    if not features.uses_epoch_caches:
        model.provide(truncation=TRUNCATION[features.truncation])
        return
    model.replica_variables(truncating=Bool())
    model.provide(
        truncation_policy=load(features.truncation),
        asks=asks_a_new_leader if features.truncates_for == "new-leader" else always,
    )
    model.on("become_leader", end_truncation)
    model.add(leader_has_truncated, truncation_pending)

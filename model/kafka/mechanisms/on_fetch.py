"""Truncation on fetch (Kafka 2.7): a fetch carries the last fetched epoch; the response may be a diverging epoch."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.model.kafka import epoch_cache as caches
from tidegauge.model.kafka.assembly import Model
from tidegauge.model.kafka.features import Feature
from tidegauge.model.kafka.follower import (
    draw_fetch_nothing,
    draw_fetch_record,
    fetch_nothing,
    fetch_out_of_range,
    fetch_record,
    fetches,
    follow,
    tell_fetch_nothing,
    tell_fetch_record,
    truncate_log,
)
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.mechanisms import EpochCache, FetchFencing, Positions, nothing
from tidegauge.model.kafka.phrases import cut, fetch_arrows, truncation_note
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.language import Bool, action, declares, require, where
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot

# Step texts and diagrams


def tell_fetch_diverging(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower} fetches, {leader} returns a diverging epoch, and {follower} {cut(before, after, follower)}."


def draw_fetch_diverging(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return *fetch_arrows(before, follower, leader, "diverging epoch"), *truncation_note(before, after, follower)


def tell_fetch_unanswered(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    end = len(after.replicas[follower].log)
    return f"{follower} fetches from {leader} at offset {end}, and the response is lost."


def draw_fetch_unanswered(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    question = f"fetch from offset {len(before.replicas[follower].log)}"
    return Message(follower, leader, question), Note((leader,), "the response is lost")


# Actions


@action(tells=tell_fetch_record, draws=draw_fetch_record, fair="weak")
def fetch_record_if_matching(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    positions: Positions,
    epoch_cache: EpochCache,
    truncation_policy: Policy,
) -> None:
    """As `fetch_record`, but the leader first compares the follower's last epoch with its own cache."""
    _matches(state, follower, leader, truncation_policy)
    fetch_record.function(
        state, follower, leader, fetch_fencing=fetch_fencing, positions=positions, epoch_cache=epoch_cache
    )


@action(tells=tell_fetch_nothing, draws=draw_fetch_nothing, fair="weak")
def fetch_nothing_if_matching(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    positions: Positions,
    truncation_policy: Policy,
) -> None:
    """As `fetch_nothing`, with the same comparison."""
    _matches(state, follower, leader, truncation_policy)
    fetch_nothing.function(state, follower, leader, fetch_fencing=fetch_fencing, positions=positions)


@action(tells=tell_fetch_diverging, draws=draw_fetch_diverging, fair="weak")
def fetch_diverging(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    truncation_policy: Policy,
    diverging: Callable[[State, Replica, Replica], None],
) -> None:
    """The fetch response is a diverging epoch, and the follower truncates."""
    fetches_diverging(state, follower, leader, fetch_fencing, truncation_policy, diverging)
    replica = state.replicas[follower]
    truncate_log(replica, truncation_policy.round(replica, state.replicas[leader]).offset)


@action(tells=tell_fetch_unanswered, draws=draw_fetch_unanswered)
def fetch_unanswered(
    state: State,
    follower: Replica,
    leader: Replica,
    *,
    fetch_fencing: FetchFencing,
    positions: Positions,
    truncation_policy: Policy,
) -> None:
    """The fetch response is lost: the leader records the fetch offset, and the follower learns nothing."""
    fetches_matching(state, follower, leader, fetch_fencing, positions, truncation_policy)


def checked(state: State, follower: Replica, leader: Replica, policy: Policy) -> FetchCheck:
    """The leader's comparison of the follower's last epoch and log end with its own cache."""
    replica, source = state.replicas[follower], state.replicas[leader]
    last_epoch = policy.epoch_asked_by(replica)
    if declares(replica, "idle"):
        last_epoch = where(replica.idle, caches.UNDEFINED, last_epoch)
    return policy.fetch_check(source.epoch_cache, source.log.length, last_epoch, replica.log.length)


def _matches(state: State, follower: Replica, leader: Replica, policy: Policy) -> None:
    """The leader finds that the logs agree, so truncation is complete."""
    require(checked(state, follower, leader, policy).served)
    replica = state.replicas[follower]
    replica.truncating = False


def fetches_matching(
    state: State, follower: Replica, leader: Replica, fetch_fencing: FetchFencing, positions: Positions, policy: Policy
) -> None:
    """A fetch at which the leader finds that the logs agree, and notes how far the follower has come."""
    fetches(state, follower, leader, fetch_fencing)
    require(checked(state, follower, leader, policy).served)
    require(state.replicas[follower].log.length <= state.replicas[leader].log.length)
    positions.fetched(state, leader, follower)
    fire("fetch", state, follower, leader)


def fetches_diverging(
    state: State,
    follower: Replica,
    leader: Replica,
    fetch_fencing: FetchFencing,
    policy: Policy,
    diverging: Callable[[State, Replica, Replica], None],
) -> None:
    """A fetch at which the leader finds that the logs diverge."""
    fetches(state, follower, leader, fetch_fencing)
    require(checked(state, follower, leader, policy).diverging)
    diverging(state, leader, follower)


# KAFKA-15510: after an empty response, the next fetch has no last fetched epoch


def note_response(state: State, follower: Replica, _leader: Replica, has_record: bool) -> None:
    replica = state.replicas[follower]
    replica.idle = not has_record


def restart_fetcher(state: State, follower: Replica) -> None:
    replica = state.replicas[follower]
    replica.idle = False


ON_FETCH: Final = (fetch_record_if_matching, fetch_nothing_if_matching, fetch_diverging, fetch_out_of_range, follow)
_NEEDS: Final = ("truncates=on-fetch",)
FEATURES: Final = (
    Feature(
        "fetched_epoch",
        ("always", "not-when-idle"),
        "whether a fetch after an empty response carries the last fetched epoch",
        _NEEDS,
    ),
    Feature(
        "diverging_fetch", ("ignored", "counted"), "whether the leader records the offset of a diverging fetch", _NEEDS
    ),
    Feature(
        "fetch_answers",
        ("arrive", "may-be-lost", "may-be-late"),
        "whether fetch responses can be lost, or also delayed",
        _NEEDS,
    ),
)


def install(model: Model) -> None:
    features = model.features
    model.provide(diverging=nothing)
    if features.truncates != "on-fetch":
        return
    model.add(*ON_FETCH)
    if features.diverging_fetch == "counted":
        model.override("diverging", model.final("positions.fetched"))
    if features.fetch_answers == "may-be-lost":
        model.add(fetch_unanswered)
    if features.fetched_epoch == "not-when-idle":
        model.replica_variables(idle=Bool())
        model.on("fetch_response", note_response)
        model.on("become_follower", restart_fetcher)

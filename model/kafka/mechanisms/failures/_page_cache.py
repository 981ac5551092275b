"""A process crash leaves unflushed records in the page cache, and recovery does not flush them.

With flush.messages=1 a broker flushes inside each append. If it dies in between, it restarts with an unflushed record
and goes on as if that were flushed, until its next append.

Source: UnifiedLog.append, LogLoader.recoverLog (4.3.1, read).
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._proofs.lemmas.terms import electable
from tidegauge.model.kafka.core.state import Offset, Replica, ReplicaState, State
from tidegauge.model.kafka.mechanisms.failures.crashes import crash
from tidegauge.model.language import Truth, all_of, count, implies, lemma, minimum, reset


def recover_log(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    own.recovered = own.log.length


def truncate_recovered(own: ReplicaState) -> None:
    own.recovered = minimum(own.recovered, own.log.length)


def flush_recovered(state: State, replica: Replica) -> None:
    reset(state.replicas[replica], "recovered")


def lose_page_cache(state: State, replica: Replica, _kept: Offset) -> None:
    flush_recovered(state, replica)


@lemma
def unflushed_restarts_cost_one_candidate(state: State, *, crashes: int, min_insync: int) -> Truth:
    """A running broker with recovered records has restarted, and that restart cost no candidate but itself."""
    restarts = crashes - state.crashes_left - count(~state.replicas[each].up for each in state.replicas)
    wanted = min(min_insync, len(list(state.replicas)))
    return all_of(
        implies(
            state.replicas[replica].up & (state.replicas[replica].recovered > 0),
            (restarts > 0) & (electable(state).without(replica).size + restarts >= wanted),
        )
        for replica in state.replicas
    )


@lemma
def recovered_is_in_log(state: State) -> Truth:
    """Only records of the log count as recovered."""
    return all_of(state.replicas[each].recovered <= state.replicas[each].log.length for each in state.replicas)


FEATURES: Final = (
    Feature(
        "page_cache",
        ("lost-or-flushed", "survives"),
        "whether a broker can crash and restart with records that are still unflushed",
        ("flush=background", "flush=before-it-counts"),
    ),
)


def install(model: Model) -> None:
    if model.features.page_cache != "survives":
        return
    model.add(crash)
    if model.features.flush == "before-it-counts":
        model.replica_variables(recovered=(model.offset, "The log below this offset counts without a flush."))
        model.after(crash, recover_log)
        model.after("flush", flush_recovered)
        model.on("power_loss", lose_page_cache)
        model.on("truncate", truncate_recovered)
        model.add(recovered_is_in_log)
        if model.features.has_eligible_replicas:
            model.add(unflushed_restarts_cost_one_candidate)

"""`TruncationEnds` rules out a follower that repeats its request forever, which both invariants allow."""

from __future__ import annotations

from tidegauge.model.kafka.conditions import is_down, is_true_leader
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Truth, any_of, eventually_always, progress
from tidegauge.model.language.runs import Claim


@progress
def truncation_ends(state: State) -> Claim:
    """While there is a leader, every follower eventually completes its truncation (KAFKA-10706)."""

    def is_up(replica: Replica) -> Truth:
        return ~any_of(is_down(state, replica))

    asks = any_of(is_up(replica) & state.replicas[replica].truncating for replica in state.replicas)
    has_leader = any_of(is_true_leader(state, replica) & is_up(replica) for replica in state.replicas)
    return eventually_always(~asks | ~has_leader, undisturbed=True)

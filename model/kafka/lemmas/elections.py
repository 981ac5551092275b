"""Step 4 of the safety proof: the current leader waits for every replica that the controller may elect next.

`state.quorum` is the controller's view, and `state.requests[epoch]` the leader and ISR that it announced for an epoch.
In a pair of brokers, `ahead` is the leader and `behind` the follower. A broker's `own` has its variables.

A broker `may_start` an epoch that it was elected for and has yet to adopt, and `is_candidate` if it could be elected
without fetching again. A leader `has_enough` if its ISR reaches `rules.smallest_isr`, the size that a commit needs.
"""

from __future__ import annotations

from functools import partial

from tidegauge.model.kafka.conditions import is_enough, is_true_leader
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker, first_view, pairs, some_may_start
from tidegauge.model.kafka.state import State
from tidegauge.model.language import Truth, all_of, implies, lemma
from tidegauge.model.language.values.sizeless import listed


@lemma
def leader_is_in_its_isr(state: State) -> Truth:
    """The controller's leader is in the ISR."""
    return all_of(implies(state.quorum.leader == replica, state.quorum.isr.has(replica)) for replica in state.replicas)


@lemma
def leaders_count_themselves(state: State, *, rules: Rules) -> Truth:
    """A leader is in the ISR that it is sent, and stays in its own ISR."""
    return all_of(
        implies(broker.may_start(epoch), state.requests[epoch].isr.has(replica))
        & implies(broker.leads, broker.own.isr.has(replica))
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def leader_waits_for_candidates(state: State, *, rules: Rules) -> Truth:
    """While the current leader can advance its high watermark, it waits for every replica that can be elected: each is
    in its ISR or in its pending AlterPartition request."""
    return all_of(
        implies(is_true_leader(state, leader) & ahead.has_enough & behind.is_candidate, ahead.maximal_isr.has(follower))
        for leader, ahead, follower, behind in pairs(state, rules)
    )


@lemma
def new_leader_will_wait_for_candidates(state: State, *, rules: Rules) -> Truth:
    """If a new leader is sent an ISR that is large enough to commit, every replica that can be elected is in it."""
    everyone = each_broker(state, rules)
    is_large = partial(is_enough, state, min_insync=rules.smallest_isr)
    # A view says whether the epoch's leader can commit once it starts, and which `members` it will then wait for.
    views = listed(lambda epoch: (epoch, first_view(state, epoch, is_large, rules)), state.requests)
    return all_of(
        implies(
            (state.quorum.leader_epoch == epoch) & some_may_start(everyone, epoch) & view.is_enough,
            all_of(implies(broker.is_candidate, view.members.has(replica)) for replica, broker in everyone),
        )
        for epoch, view in views
    )

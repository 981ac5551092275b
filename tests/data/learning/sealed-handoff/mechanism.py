"""A leader seals its log and hands over to a follower that need not be in the ISR.

A follower that reaches the end of a sealed log has all that the epoch can ever commit, and claims the leadership. The
controller checks the claim's leader epoch and broker epoch. The twin's leader resumes writes after a timeout.
"""

from tidegauge.model.kafka import Feature, Replica
from tidegauge.model.language import Bool, Option, action, none, require, when

FEATURES = [Feature("twin", ["no", "yes"])]


def install(model):
    is_correct = model.features.twin == "no"

    elect = model.get("elect_preferred")

    @action
    def seal(state, leader: Replica):
        own = state.replicas[leader]
        require(own.leader == leader, ~own.sealed)
        own.sealed = True

    def refuse_write(state, leader):
        require(~state.replicas[leader].sealed)

    def claim(state, follower, leader, has_record):
        own, source = state.replicas[follower], state.replicas[leader]
        with when(source.sealed & (own.log.length == source.log.length)):
            own.claim = own.leader_epoch

    @action
    def grant_claim(state, replica: Replica, *, membership):
        own, quorum = state.replicas[replica], state.quorum
        require(own.claim.is_some, own.claim == quorum.leader_epoch, ~quorum.fenced.has(replica))
        membership.store(state, quorum.isr.union(quorum.isr.just(replica)))
        elect(state, replica)
        own.claim = none

    def unseal(state, replica):
        state.replicas[replica].sealed = False

    def new_broker_epoch(state, replica):
        state.replicas[replica].claim = none

    model.replica_variables(sealed=Bool(), claim=Option(model.epoch))
    model.before("write", refuse_write)
    model.on("fetch_response", claim)
    model.on("restart", new_broker_epoch)
    for event in ("become_leader", "become_follower", "crash"):
        model.on(event, unseal)
    model.add(seal, grant_claim)
    if not is_correct:

        @action
        def time_out(state, leader: Replica):
            unseal(state, leader)

        model.add(time_out)

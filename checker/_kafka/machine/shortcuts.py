"""States what must be true of a copy for the original's shortcuts to stay harmless. This is trusted code.

`changed_assumptions.py` does not blame a step for breaking a rule where the original's step breaks it too, because the
original never reaches such a state. A copy might. For example, `leader_replays_partition` forgets the leader's ISR
request once the ISR has changed. If an edit lets a request outlive that change, this unedited step takes back a request
in flight.

Here the original is the shipped one-file model of Kafka, and the copy is a user's edit of it. The rules, in
`changed_assumptions.py`, keep an edit from hiding a loss. A leader's ISR request is its `proposal`, which `stands` for
as long as its partition epoch is the controller's current one.

The originals are frozen, so `test_shortcuts.py` proves once where this can happen. Their steps keep twelve of the
thirteen rules in every state, and so in every state of a copy. The rule on ISR requests is broken only by the actions
in `Original.forgets_requests`. For those, `_decide/methods/findings/shortcuts.py` checks each copy.

That rule protects only a request that `stands`. So a copy's controller must also go on refusing every other request.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final, cast

from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of, is_any_set
from tidegauge.checker._kafka.machine.changed_assumptions import RULES, isr_requests_stay_in_flight, keeps_isr_requests
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.checker.spec._internal.edits import Shortcut
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, lemma, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import StepInvariant, substitute_cells

#: Kafka's lemmas that are enough to justify the shortcuts of the originals. They are proved again for each copy.
_LEMMAS: Final = (
    "ValidProposalsAreCurrent",
    "ValidRequestsAreCurrent",
    "ResponsesAnswerRequests",
    "CurrentEpochIsTheLatest",
    "BrokersTrailTheController",
    "BrokersKnowTheirLeader",
    "EpochsEndWithTheProcess",
    "LeaderIsInItsIsr",
    "LeadersCountThemselves",
    "IsrIsActive",
    "LeaderlessIsrIsMinimal",
    "LeaderIsUnfenced",
    "LeadersRegisterFirst",
    "LastLeaderNeedsNoLeader",
    "ResponsesComeFromLeaders",
    "UnreadIsrsShrink",
    "LastRecordHasTheIsr",
    "UnstartedEpochsOnlyShrink",
)


def outdates_isr_requests(state: Any, after: Any) -> Truth:
    """No request stands after the step. If that is so whichever stood before it, the step begins a partition epoch."""
    return all_of(~after.replicas[replica].proposal.stands for replica in state.replicas)


def refused_isr_requests_are_outdated(state: Any) -> Truth:
    """A request that the controller has refused no longer stands, so its sender may give it up."""
    brokers = state.replicas.values()
    return all_of(implies(broker.isr_response == "ineligible", ~broker.proposal.stands) for broker in brokers)


def accepts_only_standing_requests(state: Any, after: Any) -> Truth:
    """The ISR changes only while a request stands. Leaders forget outdated requests, and never send any."""
    has_request = any_of(state.replicas[replica].proposal.stands for replica in state.replicas)
    return any_of(has_request, state.quorum.isr == after.quorum.isr)


#: By action, what its shortcut needs beyond Kafka's lemmas.
_FURTHER_LEMMAS: Final = {"leader_gives_up_request": lemma(refused_isr_requests_are_outdated)}


def list_shortcuts(pair: MachinePair) -> Iterator[Shortcut]:
    """Yield a shortcut for each action in which the original forgets an ISR request, and for the one that accepts it.

    `isr_requests_stay_in_flight` would not do as the rule here. It takes any step after which no request stands for
    a new partition epoch. In a reachable state only one request stands, so to drop it would always pass.
    """
    # These are the variable by which a spec can declare a breach, and the words for the breach in a report.
    variable, harm = RULES[isr_requests_stay_in_flight]
    # A protocol without actions serves to turn the rule's Python into a formula over the copy's variables.
    # `violation(step)` then gives the states from which a step breaks the rule.
    rule = invariant(keeps_isr_requests)
    exemption = invariant(outdates_isr_requests)
    acceptance = invariant(accepts_only_standing_requests)
    staged = protocol("rules", variables=pair.copy.variables, actions=[], invariants=[rule, acceptance])
    violation, accepts_outdated = (cast("StepInvariant", claim).violations() for claim in staged.invariants)
    # These are the positions in the state that say, for each replica, whether its request stands.
    flags = cells_of(pair.copy, "replicas.proposal.stands")
    all_standing = {flag.number: ex.TRUE for flag in flags}
    for action in pair.base.forgets_requests:
        breaches = []
        for step in pair.copy.steps:
            if step.action == action:
                # A new partition epoch outdates every request. So suppose that all stood before the step: if one still
                # stands after it, the epoch is unchanged and does not excuse the step.
                stands_afterwards = substitute_cells(is_any_set(flags), assignments_of(step))
                keeps_partition_epoch = substitute_cells(stands_afterwards, all_standing)
                breaches.append((step, ex.conjunction((violation(step), keeps_partition_epoch))))
        # `breaches` serves a check at these bounds. `rule` and `exemption` say the same for a proof for all sizes.
        yield Shortcut(action, variable, harm, breaches, rule, exemption, _LEMMAS, _FURTHER_LEMMAS.get(action))
    if pair.base.forgets_requests:
        # A step is exempt if it satisfies the exemption from every state. Here the rule is its own exemption, so
        # nothing else excuses a step. No lemmas are suggested for its proof.
        action = "controller_alters_isr"
        breaches = [(step, accepts_outdated(step)) for step in pair.copy.steps if step.action == action]
        yield Shortcut(action, variable, "accept an outdated ISR request", breaches, acceptance, acceptance, (), None)

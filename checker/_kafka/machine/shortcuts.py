"""Lists the checks that keep a user's edit from making a simplification in the shipped Kafka model hide a loss.

A leader asks the controller to change the in-sync replicas (ISR) by a request, its `proposal`. The request `stands`, or
is still valid, until the controller raises the partition's version number (the partition epoch). A real leader cannot
take back a request in flight. Yet the shipped model (the original) takes a shortcut: `leader_replays_partition` erases
the request once the ISR has changed, since it is outdated by then. If a user's copy lets a request outlive that change,
this unedited step erases a valid request, and the runs in which it arrives late are never checked.

So `list_shortcuts` states two rules, which its caller checks in the copy's reachable states:

1. An action that erases requests takes back none that could still take effect (`keeps_isr_requests`). A step that
   begins a partition epoch is exempt, since it outdates every request anyway.
2. The controller accepts no outdated request. Otherwise it would not be harmless to erase one.

A step is an action with its arguments, such as `leader_replays_partition` at broker A. Its breach is a formula for the
states from which it would break a rule. Formulas read cells, which are the numbered scalars of the state, and
`substitute_cells(formula, values)` gives what a formula would say if some cells had those values.

`test_shortcuts.py` proves that only the actions in `Original.forgets_requests` take such a shortcut. A mistake here
could cause a false pass.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any, Final, cast

from tidegauge.checker._kafka.machine.cells import (
    assignments_of,
    cells_of,
    is_any_set,
    reset_value,
    value_after,
)
from tidegauge.checker._kafka.machine.changed_assumptions import RULES, isr_requests_stay_in_flight, keeps_isr_requests
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.checker.spec._internal.edits import Shortcut
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, lemma, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import StepInvariant, substitute_cells
from tidegauge.model.language.protocol import Protocol, Step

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
    """No request stands after the step. A step that ensures this from every state begins a partition epoch."""
    return all_of(~after.replicas[replica].proposal.stands for replica in state.replicas)


def refused_isr_requests_are_outdated(state: Any) -> Truth:
    """A request that the controller has refused no longer stands, so its sender may give it up."""
    brokers = state.replicas.values()
    return all_of(implies(broker.isr_response == "ineligible", ~broker.proposal.stands) for broker in brokers)


def accepts_only_standing_requests(state: Any, after: Any) -> Truth:
    """The ISR changes only while a request stands."""
    has_request = any_of(state.replicas[replica].proposal.stands for replica in state.replicas)
    return any_of(has_request, state.quorum.isr == after.quorum.isr)


#: By action, what its shortcut needs beyond Kafka's lemmas.
_FURTHER_LEMMAS: Final = {"leader_gives_up_request": lemma(refused_isr_requests_are_outdated)}


def list_shortcuts(pair: MachinePair) -> Iterator[Shortcut]:
    """Yield a check for each action that erases an ISR request, and for each that accepts one.

    `pair.copy` is the user's model, and `pair.base` describes its original. At the copy's bounds, the caller shows that
    the `breaches` are unreachable. Those formulas fit no other bounds, so a proof for all sizes gets the `rule` and its
    `exemption` as Python functions instead.
    """
    # A report says that the edit lets the action do this `harm`. The user can accept that as "action:variable".
    variable, harm = RULES[isr_requests_stay_in_flight]
    # A protocol without actions serves to turn these Python conditions into formulas over the copy's variables.
    # `violations()` then gives a function from a step to the states in which that step breaks the condition.
    rule = invariant(keeps_isr_requests)
    exemption = invariant(outdates_isr_requests)
    acceptance = invariant(accepts_only_standing_requests)
    staged = protocol("rules", variables=pair.copy.variables, actions=[], invariants=[rule, acceptance])
    takes_request_back, accepts_outdated = (cast("StepInvariant", claim).violations() for claim in staged.invariants)
    # Each replica has a cell that says whether its request stands.
    stands_flags = cells_of(pair.copy, "replicas.proposal.stands")
    all_standing = {flag.number: ex.TRUE for flag in stands_flags}
    for action in pair.base.forgets_requests:
        breaches = []
        for step in pair.copy.steps:
            if step.action == action:
                # Does the step begin a partition epoch? "No request stands afterwards" is too weak a test, since that
                # is also true when A erases the only request. So ask whether any stands after the step's assignments,
                # supposing that all stood before. B's request then survives A's erasure, but not a new partition epoch.
                stands_afterwards = substitute_cells(is_any_set(stands_flags), assignments_of(step))
                keeps_partition_epoch = substitute_cells(stands_afterwards, all_standing)
                breaches.append((step, ex.conjunction((takes_request_back(step), keeps_partition_epoch))))
        further_lemma = _FURTHER_LEMMAS.get(action)
        yield Shortcut(action, variable, harm, breaches, rule, exemption, _LEMMAS, further_lemma)
    if pair.base.forgets_requests:
        harm = "accept an outdated ISR request"
        for action, breaches in _find_outdated_acceptances(pair.copy, accepts_outdated).items():
            # No step is exempt from rule 2. An exemption that equals the rule exempts only steps that keep it anyway.
            yield Shortcut(
                action, variable, harm, breaches, rule=acceptance, exemption=acceptance, lemmas=(), further_lemma=None
            )


def _find_outdated_acceptances(
    copy: Protocol, changes_isr_unasked: Callable[[Step], ex.Expr]
) -> dict[str, list[tuple[Step, ex.Expr]]]:
    """Return the actions that accept ISR requests, and for each step the states in which it accepts an outdated one.

    `changes_isr_unasked` gives the states in which a step changes the ISR while no request stands. That is a breach in
    `controller_alters_isr`, but it is also what fencing a broker does. So any other action breaks the rule only where
    erasing the outdated requests would have led to another ISR.
    """
    request_cells = (cell for cell in copy.cells if cell.path._variable.startswith("replicas.proposal."))
    erased = {cell.number: reset_value(cell) for cell in request_cells}
    outdated = {cell.number: ex.FALSE for cell in cells_of(copy, "replicas.proposal.stands")}
    isr_cells = cells_of(copy, "quorum.isr")
    breaches = defaultdict(list)
    for step in copy.steps:
        breach = changes_isr_unasked(step)
        if step.action != "controller_alters_isr":
            next_isr = (ex.choose(step.enabled, value_after(step, cell), cell.read()) for cell in isr_cells)
            ignores_outdated = ex.conjunction(
                ex.equal(substitute_cells(member, outdated), substitute_cells(member, erased)) for member in next_isr
            )
            if ignores_outdated is ex.TRUE:
                continue
            breach = ex.conjunction((breach, ex.negate(ignores_outdated)))
        breaches[step.action].append((step, breach))
    return breaches

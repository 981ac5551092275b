"""Lists the checks that keep a user's edit from making a simplification in the shipped Kafka model hide a loss.

A leader asks the controller to change the in-sync replicas (ISR) by a request, its `proposal`. The request `stands`, or
is still valid, until the controller raises the partition's version number (the partition epoch). A real leader cannot
take back a request in flight. Yet the shipped model (the original) takes a shortcut: `leader_replays_partition` erases
the request once the ISR has changed, since it is outdated by then. If a user's copy lets a request outlive that change,
this unedited step erases a valid request, and the runs in which it arrives late are never checked.

So `list_shortcuts` states three rules, which its caller checks in the copy's reachable states:

1. An action that erases requests takes back none that could still take effect (`keeps_isr_requests`). A step that
   begins a partition epoch is exempt, since it outdates every request anyway.
2. `become_leader`, which erases the ISR that was announced to it, never runs again on an erased announcement.
3. No leader forgets a request merely because it names a fenced broker (`remembers_fenced_members`).

`locality.py` checks the other half, that no other step uses an outdated request or the announced ISR. It does so in all
states, since any lemma that could excuse such a step might itself rely on the erasure.

A step is an action with its arguments, such as `leader_replays_partition` at broker A. Its breach is a formula for the
states from which it would break a rule. Formulas read cells, which are the numbered scalars of the state, and
`substitute_cells(formula, values)` gives what a formula would say if some cells had those values.

`test_shortcuts.py` proves that only the actions in `Original.forgets_requests` take such a shortcut. A mistake here
could cause a false pass.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from typing import Any, NamedTuple, cast

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    is_any_set,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import ANNOUNCED_ISR, erases_announcements
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
)
from tidegauge.checker.kafka.machine.originals.rules import (
    DROPS_REQUEST,
    RULES,
    isr_requests_stay_in_flight,
    keeps_isr_requests,
    remembers_fenced_members,
)
from tidegauge.checker.review.changed_assumption import ChangedAssumption, find_broken_assumptions
from tidegauge.checker.review.rules.changed_assumptions import find_changed_assumptions
from tidegauge.checker.review.unrealistic_steps import list_changed_assumptions
from tidegauge.model.language import Truth, all_of, implies, invariant, lemma, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant, substitute_cells


class Shortcut(NamedTuple):
    """A simplification in an action of the original, which an edit elsewhere can make unsafe.

    A real leader cannot take back a request in flight. Yet an action of the original erases a request once it must be
    outdated, since the controller would reject it anyway. If an edit keeps requests valid for longer, that action
    erases a valid request, and the runs in which it arrives late are never checked.

    So the checker tries to prove a rule for the copy, here "this action erases no valid request". It reports any breach
    that a run can reach, which a spec can accept by listing `name` under its key `restricts`.
    """

    action: str
    rule_name: str
    variable: str
    what: str  # completes "lets the action …"
    #: Each of the action's steps in the copy, with the states from which it breaks the rule.
    breaches: Sequence[tuple[Step, Expr]]
    #: The rule as a Python function of the states before and after a step, for a proof for all sizes.
    rule: PredicateFunction
    #: Excuses a step that always satisfies it. For example, a step that outdates every request may also forget one.
    exemption: PredicateFunction
    #: The names of the helper invariants (lemmas) from which to try proving the rule first.
    lemmas: Sequence[str]
    #: Candidates that only this shortcut needs, and that the proof of the invariants therefore lacks.
    further_lemmas: Sequence[PredicateFunction] = ()
    #: What to report if it is neither proved nor refuted.
    open_kind: FindingKind = FindingKind.UNPROVED_SHORTCUT

    @property
    def name(self) -> str:
        """The entry by which a spec accepts a breach."""
        return f"{get_written_name(self.action)}:{self.variable}"

    @property
    def question(self) -> str:
        """Identifies the shortcut at any bounds. The action is not enough, since it may have two rules to keep."""
        return f"{self.action}:{self.rule_name}"


def outdates_isr_requests(state: Any, after: Any) -> Truth:
    """No request stands after the step. A step that ensures this from every state begins a partition epoch."""
    return all_of(~after.replicas[replica].proposal.stands for replica in state.replicas)


def reads_intact_announcement(state: Any, after: Any) -> Truth:
    """A broker enters only an epoch whose announcement still has its ISR."""

    def is_intact(old: Any, new: Any) -> Truth:
        return all_of(
            implies((old.leader_epoch < epoch) & (new.leader_epoch == epoch), ~state.requests[epoch].isr.is_empty)
            for epoch in state.requests
        )

    return all_of(is_intact(state.replicas[replica], after.replicas[replica]) for replica in state.replicas)


def _guess_message_epochs(copy: Protocol) -> Iterator[PredicateFunction]:
    """Guess of each epoch in a new message that it has begun, and that it is over, as in "you were replaced"."""

    def guess(network: str, kind: str, field: str, compare: Callable[[Any, Any], Any]) -> PredicateFunction:
        def holds(state: Any) -> Any:
            messages = getattr(getattr(state, network), kind)
            return messages.all(lambda message: compare(getattr(message, field), state.quorum.leader_epoch))

        holds.__name__ = f"{network}_{kind}_{field}_{compare.__name__}_epoch"
        return lemma(holds)

    epochs = cells_of(copy, "quorum.leader_epoch")[0].domain
    for name, network in networks(copy.variables).items():
        for kind in network._kinds.values():
            for field, domain in kind.record.fields.items():
                if domain in (epochs, epochs.without_none):
                    yield from (guess(name, kind.name, field, compare) for compare in (operator.le, operator.lt))


def list_shortcuts(edits: MachineEdits) -> Iterator[Shortcut]:
    """Yield the checks that the copy neither erases a valid ISR request nor reads an erased announcement."""
    if edits.unreviewable:
        return
    findings: Sequence[ChangedAssumption] = ()
    if _may_drop_request(edits.source, edits.pair):
        findings = list_changed_assumptions(edits)
    candidates = (finding for finding in findings if finding.variable == "replicas.proposal")
    breaches = find_broken_assumptions(edits.pair.copy, candidates)
    suspects = [difference.action for difference in breaches if difference.rule == DROPS_REQUEST]
    yield from _list_checks(edits.pair, suspects, is_edited=not edits.is_unedited)


@lru_cache(maxsize=4)
def _may_drop_request(source: MachineSource, pair: MachinePair) -> bool:
    """Test one rule alone, which spares most designs the costly checks of what their actors know."""
    findings = find_changed_assumptions(pair, source.source_diff())
    return any(find_broken_assumptions(pair.copy, (finding for finding in findings if finding.rule == DROPS_REQUEST)))


def _list_checks(pair: MachinePair, suspects: Sequence[str], is_edited: bool) -> Iterator[Shortcut]:
    """Yield a check for each action that erases a message. The `suspects` are edited actions that may erase a request.

    `pair.copy` is the user's model, and `pair.base` describes its original. At the copy's bounds, the caller shows that
    the `breaches` are unreachable. Those formulas fit no other bounds, so a proof for all sizes gets the `rule` and its
    `exemption` as Python functions instead.
    """
    for action in dict.fromkeys((*pair.base.forgets_requests, *suspects)):
        yield _check_requests(pair, action, keeps_isr_requests, guesses_epochs=action in suspects)
    if not is_edited:
        return
    if erases_announcements(pair):
        (action,) = pair.base.list_actions(ActionKind.TAKEOVER)
        reading = invariant(reads_intact_announcement)
        reads_erased = _stage_violations(pair, reads_intact_announcement)
        breaches = [(step, reads_erased(step)) for step in pair.copy.steps if step.action == action]
        harm = "read an announcement that it has erased"
        # An exemption that equals the rule exempts only steps that keep it anyway.
        yield Shortcut(
            action,
            reading.name,
            ANNOUNCED_ISR,
            harm,
            breaches,
            reading,
            reading,
            pair.base.shortcut_lemmas,
            (),
            FindingKind.OPEN,
        )
    for action in dict.fromkeys((*pair.base.forgets_requests, *sorted(pair.edited_actions))):
        shortcut = _check_requests(pair, action, remembers_fenced_members, guesses_epochs=action in suspects)
        # The controller really can refuse a request, but a broker cannot know that it will.
        breaches = [(step, states) for step, states in shortcut.breaches if [*pair.participants(step)] != [CONTROLLER]]
        if is_possible(pair.copy, ex.disjunction(states for _, states in breaches)):
            yield shortcut._replace(
                rule_name=shortcut.rule.name,
                what="forget an ISR request that can be accepted once a broker is unfenced",
                further_lemmas=[*shortcut.further_lemmas, *map(lemma, pair.base.fencing_lemmas)],
            )


@lru_cache(maxsize=3)
def _stage_violations(pair: MachinePair, rule: Callable[[Any, Any], Truth]) -> Callable[[Step], ex.Expr]:
    """Return a function from a step to the states in which that step breaks the rule."""
    # A protocol without actions serves to turn the Python condition into a formula over the copy's variables.
    staged = protocol("rules", variables=pair.copy.variables, actions=[], invariants=[invariant(rule)])
    return cast("StepInvariant", staged.invariants[0]).violations()


def _check_requests(
    pair: MachinePair, action: str, rule: Callable[[Any, Any], Truth], guesses_epochs: bool
) -> Shortcut:
    """Return the check that the action keeps a rule on ISR requests, unless it begins a partition epoch."""
    # A report says that the edit lets the action do this `harm`. The user can accept that as "action:variable".
    variable, harm = RULES[isr_requests_stay_in_flight]
    takes_request_back = _stage_violations(pair, rule)
    # Each replica has a cell that says whether its request stands.
    stands_flags = cells_of(pair.copy, "replicas.proposal.stands")
    all_standing = {flag.number: ex.TRUE for flag in stands_flags}
    breaches = []
    for step in pair.copy.steps:
        if step.action == action:
            # Does the step begin a partition epoch? "No request stands afterwards" is too weak a test, since that
            # is also true when A erases the only request. So ask whether any stands after the step's assignments,
            # supposing that all stood before. B's request then survives A's erasure, but not a new partition epoch.
            stands_afterwards = substitute_cells(is_any_set(stands_flags), assignments_of(step))
            keeps_partition_epoch = substitute_cells(stands_afterwards, all_standing)
            breaches.append((step, ex.conjunction((takes_request_back(step), keeps_partition_epoch))))
    further_lemmas: list[PredicateFunction] = []
    if guesses_epochs:
        further_lemmas += _guess_message_epochs(pair.copy)
    further_lemmas += map(lemma, pair.base.forgets_requests.get(action, ()))
    exemption = invariant(outdates_isr_requests)
    return Shortcut(
        action,
        DROPS_REQUEST,
        variable,
        harm,
        breaches,
        invariant(rule),
        exemption,
        pair.base.shortcut_lemmas,
        further_lemmas,
    )

"""The elections that custom `election` and `restart` rules make possible under KRaft.

For a shipped rule, the name says which partition changes can elect a leader. A custom rule is judged by what it reads.
An election that is missing would leave the partition without a leader, and hide every loss that follows.
"""

from __future__ import annotations

import functools
import inspect
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka._display import controller as text
from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka._extension.features import is_user_rule
from tidegauge.model.kafka.core.rules import Membership, Succession, always
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.kafka.hooks import run_handler
from tidegauge.model.kafka.mechanisms.controller.alter_partition import outdating_proposals
from tidegauge.model.kafka.mechanisms.controller.kraft import elect, store_unless_empty, unfence_and_elect_another
from tidegauge.model.kafka.mechanisms.controller.reassignment import assign_replica_and_elect
from tidegauge.model.kafka.mechanisms.failures.restarts import register_uncleanly_and_elect
from tidegauge.model.language import SetValue, action, none, protocol, require
from tidegauge.model.language._internal.sizeless import bounds_watch
from tidegauge.model.language._symbolic import Form
from tidegauge.model.language.expr import Op, walk
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.user_code import definition


@action(describe=text.tell_controller_elects, draws=text.draw_controller_elects, fair="weak")
def elect_when_possible(
    state: State, replica: Replica, *, epochs: int, membership: Membership, succession: Succession
) -> None:
    """The partition has no leader, and the election rule has come to allow this replica."""
    require(state.quorum.leader == none)
    membership.store(state, state.quorum.isr)
    elect(state, replica, epochs, succession)


def _and_elect(restart: ActionFunction) -> ActionFunction:
    """A restart that empties the ELR elects a waiting replica in the same change."""

    def choose(state: State, successor: Replica, *, epochs: int, succession: Succession) -> None:
        require(state.quorum.leader == none)
        elect(state, successor, epochs, succession)

    @functools.wraps(restart.function)
    def elects(state: State, successor: Replica, *parameters: Any, **rules: Any) -> None:
        if "succession" in rules:  # the restart alone may require that no election follows
            rules["succession"] = Succession(lambda *_: as_truth(False), always)
        restart.function(state, *parameters, **rules)
        run_handler(choose, state, successor)

    signature = inspect.signature(restart.function)
    state, *others = signature.parameters.values()
    elected = state.replace(name="elected", annotation="Replica")
    vars(elects)["__signature__"] = signature.replace(parameters=[state, elected, *others])
    elects.__name__ += "_and_elect"
    return ActionFunction(elects, fairness=restart.fairness)


def _inputs(model: Model, *, without_isr: bool) -> set[str] | None:
    """The cells on which the election of some replica depends, besides that replica's own entries at the controller.
    None if no replica can be elected."""
    watches = []  # one for each time that `is_candidate` is staged

    @action
    def is_candidate(state: State, replica: Replica, *, succession: Succession) -> None:
        watches.append(bounds_watch())
        if without_isr:
            state.quorum.isr = set()
        require(succession.follows(state, replica))

    if model._with_numbers:
        found = _inputs(model._with_numbers(), without_isr=without_isr)
        # Other inputs add elections, which is safe at any bounds. Any other answer must not depend on them.
        Form(model.state(), None, [is_candidate], [], model.domains, model.rules).actions()
        if (without_isr or _is_usual(found)) and any(each() for each in watches):
            raise ModelError(
                "which elections this rule makes possible may depend on the bounds",
                where=definition(model.rule("succession.follows")),
                why="Proofs for all sizes and the export to TLA+ need the same actions at all bounds",
                instead="Read no log or number in it and copy no whole record, or use a search or a proof with bounds",
            )
        return found
    probe = protocol(
        "kafka", variables=model.state(), actions=[is_candidate], domains=model.domains, mechanisms=model.rules
    )
    read: set[str] = set()
    for step in probe.steps:
        own = f"[{probe.arguments(step)['replica']}]"
        paths = {str(probe.cells[node.value].path) for node in walk(step.expressions()) if node.op is Op.READ}
        read |= paths - {f"quorum.{name}{own}" for name in ("fenced", "shutting_down", "removed")}
    return read if probe.steps else None


def _is_usual(inputs: set[str] | None) -> bool:
    variables = {path.partition("[")[0] for path in inputs or ()}
    return variables <= {"quorum.isr", "quorum.eligible", "quorum.last_leader"}


def _add_optional(model: Model, *actions: ActionFunction) -> None:
    missing = [each for each in actions if name_of(each) not in map(name_of, model.parts)]
    model.add(*missing)
    model.optional.update(map(name_of, actions))


def _complete(model: Model, original: object) -> None:
    features = model.features
    is_replaced = model.rule("succession.follows") is not original
    if features.controller != "kraft":
        if is_replaced:
            raise ModelError(
                "the ZooKeeper controller does not use the rule succession.follows",
                where=definition(model.rule("succession.follows")),
                instead="Replace the action elect_from_isr",
            )
        return
    if is_replaced or is_user_rule(features.election):
        if is_replaced or not _is_usual(_inputs(model, without_isr=False)):
            _add_optional(model, unfence_and_elect_another, elect_when_possible)
        if "register_uncleanly" in map(name_of, model.parts):
            _add_optional(model, register_uncleanly_and_elect)
        if features.reassignment != "none":
            _add_optional(model, assign_replica_and_elect)
    if is_user_rule(features.restart) and (features.elects_others or is_replaced):
        _add_optional(model, _and_elect(model.get(model.rule("restart"))))


def install(model: Model) -> None:
    model.deferred.append(functools.partial(_complete, model, model.rule("succession.follows")))
    if is_user_rule(model.features.election) and model.features.restart == "leaves-isr":
        # A rule that elects from the ISR only needs the last member to stay in it, as without the ELR.
        with_elr, is_merged = model.rule("membership.store"), model.features.isr_messages == "merged"
        without_elr = outdating_proposals(store_unless_empty) if is_merged else store_unless_empty
        isr_only = functools.cache(lambda: _inputs(model, without_isr=True) is None)

        def store(state: State, isr: SetValue) -> None:
            (without_elr if isr_only() else with_elr)(state, isr)

        model.override("membership.store", store)

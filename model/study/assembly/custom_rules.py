"""Adapts the Kafka model when a user's function replaces one of its rules, such as the rule for elections.

The shipped actions are tailored to the shipped rules. Suppose that a user's rule elects by the length of the logs. A
replica may then become electable in a step that holds no election. The partition would stay leaderless, and the check
would miss every later loss. So this module sees what the rule reads, and adds the action `elect_when_possible`.

`install` adapts crashes and elections. `fit_to_messages` is called later, and deals with delayed messages.

Both change a `Model`, the protocol under construction. It has the spec's choices in `features`, and the actions and
properties so far in `parts`. `_rule(name)` returns the current function for a rule. A user can name a function in the
spec, which `is_user_rule` detects, or replace one from an extension that is installed later. To notice the latter, the
code remembers the rule, and compares it in a callback in `model.deferred`, which runs after all extensions.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import SetValue, action, any_of, copy_of, none, protocol, require
from tidegauge.model.language.expr import Op, walk
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.symbolic import Form
from tidegauge.model.language.values.sizeless import bounds_watch, is_same
from tidegauge.model.study.core.rules import Succession, always
from tidegauge.model.study.extension.assembly import Model, name_of
from tidegauge.model.study.extension.context import passing
from tidegauge.model.study.extension.handlers import run_handler
from tidegauge.model.study.extension.keywords import allow_calls, override_features
from tidegauge.model.study.roles.controller import (
    elect,
    elect_when_possible,
    new_partition_epoch,
    unfence_and_elect_another,
)
from tidegauge.model.study.roles.failures import count_loss
from tidegauge.model.study.roles.fetch import fetched
from tidegauge.model.study.roles.operations import assign_replica_and_elect
from tidegauge.model.study.roles.restarts import register_uncleanly_and_elect
from tidegauge.model.user_code import definition


def install(model: Model) -> None:
    # These are the spec's choices, together with flags that are derived from them.
    features = model.rules[SELECTED]
    if is_user_rule(features.crash):
        # A spec with its own crash rule may leave `crashes` at the default of 0. Enforcing that would disable the rule.
        limits = {"limits_crashes": bool(model.bounds.crashes > 0), "limits_losses": features.limits_losses}
        model.replace(model.rule("crash"), _add_crash_counting(model.rule("crash"), **limits))
    # `succession.follows` is the election rule: whether a replica may lead now that nobody else does.
    model.deferred.append(functools.partial(_add_elections, model, model.rule("succession.follows")))
    if is_user_rule(features.election) and features.restart == "leaves-isr":
        # The controller normally moves the ISR's last member to the eligible leader replicas (ELR). But "leaves-isr" is
        # the restart of Kafka without an ELR, so the user's rule may elect only from the ISR. Nobody could then lead
        # again. The controller calls this test later, and keeps the last member in the ISR if it is true.
        features.elects_from_isr_only = functools.cache(lambda: _find_election_inputs(model, without_isr=True) is None)


def _add_crash_counting(crash: ActionFunction, *, limits_crashes: bool, limits_losses: bool) -> ActionFunction:
    """A custom crash counts as one unless it does the counting itself, and as a loss whenever it shortens a log."""

    @functools.wraps(crash.function)
    def counted(state: State, *parameters: Any, **rules: Any) -> Any:
        logs = [(state.replicas[replica].log, state.replicas[replica].log.length) for replica in state.replicas]
        crashes_left = state.crashes_left
        result = crash.function(state, *parameters, **rules)
        # If the counter still holds the same expression, the user's function has not counted this crash.
        if limits_crashes and is_same(state.crashes_left, crashes_left):
            require(crashes_left > 0)
            state.crashes_left = crashes_left - 1
        if limits_losses:
            count_loss(state, any_of(log.length < old_length for log, old_length in logs))
        return result

    return replace(crash, function=counted)


# Elections. The shipped actions hold an election where a change to the candidate's status or to the controller's lists
# calls for one. A user's rule that reads anything else, such as a log, gets an election that can happen at any time.


def _combine_with_election(restart: ActionFunction) -> ActionFunction:
    """Return an action that runs a custom restart and then elects a leader, in one step.

    A restart may empty the ELR (eligible leader replicas), and thereby let a waiting replica lead at once.
    """

    def choose(state: State, successor: Replica) -> None:
        require(state.quorum.leader == none)
        elect(state, successor)

    @functools.wraps(restart.function)
    def elects(state: State, successor: Replica, *parameters: Any, **rules: Any) -> None:
        # A restart that elects no one, such as `register_uncleanly`, requires that no election is due afterwards. Here
        # one is due, so get past that guard with a rule that finds no candidate. `passing` shows this rule to Kafka's
        # helpers, and the user's function gets it by keyword.
        no_election = {"succession": Succession(lambda *_: as_truth(False), always)}
        with passing(no_election):
            restart.function(state, *parameters, **(rules | no_election if "succession" in rules else rules))
        # As a handler, the election may overwrite what the restart has assigned.
        run_handler(choose, state, successor)

    # An action's parameters are read from its signature, so declare the restart's own plus the new leader.
    signature = inspect.signature(restart.function)
    state, *others = signature.parameters.values()
    elected = state.replace(name="elected", annotation="Replica")
    vars(elects)["__signature__"] = signature.replace(parameters=[state, elected, *others])
    elects.__name__ += "_and_elect"
    return ActionFunction(elects, fairness=restart.fairness)


def _find_election_inputs(model: Model, *, without_isr: bool) -> set[str] | None:
    """Return the paths of the variables that the election rule reads, or None if it can elect no replica.

    They are found by staging (symbolically running) an action that only calls the rule. Whether the candidate itself is
    fenced, shutting down or removed does not count as an input. `without_isr` empties the ISR first.
    """
    watches = []  # for each run of `is_candidate`, a test of whether it read a number or a bound

    @action
    def is_candidate(state: State, replica: Replica, *, succession: Succession) -> None:
        watches.append(bounds_watch())
        if without_isr:
            state.quorum.isr = set()
        require(succession.follows(state, replica))

    # `_with_numbers` is set if the bounds are unknowns, as in a proof for all sizes. It builds the same model at
    # concrete bounds, which the probe below needs. Ask that model, and then check that its answer suits all bounds.
    if model._with_numbers:
        inputs = _find_election_inputs(model._with_numbers(), without_isr=without_isr)
        # The rule `log.length > 5` seems to elect nobody if the concrete logs are short. To notice such a rule, this
        # `Form` runs it with unknown bounds, after which `watches` tell whether it has read a number or a bound.
        Form(model.state(), None, [is_candidate], [], model.domains, model.rules).actions()
        # With non-standard inputs, `_add_elections` adds every election anyway, so the bounds cannot matter to it.
        if (without_isr or _are_standard_inputs(inputs)) and any(has_read_bounds() for has_read_bounds in watches):
            raise ModelError(
                "which elections this rule makes possible may depend on the bounds",
                where=definition(model.rule("succession.follows")),
                why="Proofs for all sizes and the export to TLA+ need the same actions at all bounds",
                instead="Read no log or number in it and copy no whole record, or use a search or a proof with bounds",
            )
        return inputs
    # The probe has one step for each replica that the rule might elect. Collect the variables that those steps read.
    probe = protocol(
        "kafka", variables=model.state(), actions=[is_candidate], domains=model.domains, mechanisms=model.rules
    )
    read_paths: set[str] = set()
    for step in probe.steps:
        replica_index = f"[{probe.arguments(step)['replica']}]"
        paths = {str(probe.cells[node.value].path) for node in walk(step.expressions()) if node.op is Op.READ}
        read_paths |= paths - {f"quorum.{name}{replica_index}" for name in ("fenced", "shutting_down", "removed")}
    return read_paths if probe.steps else None


def _are_standard_inputs(inputs: set[str] | None) -> bool:
    """Whether, besides the candidate's status, the rule reads only the controller's ISR, ELR and last known leader."""
    variables = {path.partition("[")[0] for path in inputs or ()}
    return variables <= {"quorum.isr", "quorum.eligible", "quorum.last_leader"}


def _add_optional(model: Model, *actions: ActionFunction) -> None:
    """Add the actions that the model lacks. None of the actions is reported if it is never enabled."""
    missing = [new_action for new_action in actions if name_of(new_action) not in map(name_of, model.parts)]
    model.add(*map(allow_calls, missing))
    model.optional.update(map(name_of, actions))


def _add_elections(model: Model, original: object) -> None:
    """Add the elections that custom rules need. `original` is the election rule before any extension replaced it."""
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
        # Only a rule that the spec names is analysed. An extension's rule always gets these two actions.
        if is_replaced or not _are_standard_inputs(_find_election_inputs(model, without_isr=False)):
            _add_optional(model, unfence_and_elect_another, elect_when_possible)
        # A broker's registration after an unclean stop, or a reassignment, may also make a replica electable.
        if "register_uncleanly" in map(name_of, model.parts):
            _add_optional(model, register_uncleanly_and_elect)
        if features.reassignment != "none":
            # A spec may assume a careful operator, which blocks some reassignments (`has_clauses`). This action exists
            # for the user's rule, so it is exempt, like the user's own actions.
            _add_optional(model, override_features(assign_replica_and_elect, has_clauses=False))
    if is_user_rule(features.restart) and (features.elects_others or is_replaced):
        _add_optional(model, _combine_with_election(model.get(model.rule("restart"))))


# Separate messages


def fit_to_messages(model: Model) -> None:
    """Once all extensions are installed, adapt custom rules to delayed messages, or refuse the combination."""
    features = model.features
    # Remember the present rules for writing the controller's ISR and for refusing a stale fetch.
    store = model.rule("membership.store")
    fetch_fencing = model.rule("fetch_fencing")

    def record_custom_changes() -> None:
        # After a change to the ISR, the controller must refuse older ISR requests that are still in flight, and inform
        # the leader. A new partition epoch does both, and a user's `store` may not start one.
        if model.rule("membership.store") is not store:
            model.wrap("membership.store", _add_partition_epoch)

    def refuse_bypassed(feature: str, rule: str, shipped: object) -> None:
        """A late fetch cannot use a rule that reads the follower as it is on arrival."""
        if model.rule(rule) is not shipped:
            what = f"{feature} cannot be combined with a custom rule {rule}"
            instead = "Remove one of the two, or move the rule into a mechanism's handler of the hook fetch_offset"
            raise ModelError(what, why="Late fetches would bypass the rule", instead=instead)

    def check_fetches() -> None:
        if features.fetch_requests == "may-be-late":
            # If the spec itself names a custom rule, there is no shipped one to compare with, and None forces the
            # refusal.
            fencing = None if is_user_rule(features.fetch_fencing) else fetch_fencing
            refuse_bypassed("fetch_requests=may-be-late", "fetch_fencing", fencing)
            refuse_bypassed("fetch_requests=may-be-late", "positions.fetched", fetched)
        if features.fetch_recording == "after-check":
            refuse_bypassed("fetch_recording=after-check", "positions.fetched", fetched)

    model.deferred += [record_custom_changes, check_fetches] if features.isr_messages == "separate" else [check_fetches]


def _add_partition_epoch(store: Callable[[State, SetValue], None]) -> Callable[[State, SetValue], None]:
    """Wrap `store` so that a changed ISR starts a partition epoch. Recording a change twice has no effect."""

    def store_and_record(state: State, isr: SetValue) -> None:
        before = copy_of(state.quorum.isr)
        store(state, isr)
        new_partition_epoch(state, when=state.quorum.isr != before)

    return store_and_record

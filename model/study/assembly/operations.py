"""Adds delayed messages and operators' actions, such as reassignments, to the Kafka model under construction.

They are installed after replication, storage and clients. Steps and variables are numbered in the order of
installation, and stored checkpoints depend on those numbers.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.conditions import is_enough
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.study.assembly import custom_rules
from tidegauge.model.study.core.rules import always
from tidegauge.model.study.extension.assembly import Model, name_of
from tidegauge.model.study.extension.keywords import allow_calls
from tidegauge.model.study.optional.clients.consumers import note_reassignment
from tidegauge.model.study.proofs import messages
from tidegauge.model.study.proofs.lemmas.features import of_operations
from tidegauge.model.study.roles import actions, state
from tidegauge.model.study.roles.features import MESSAGES_AND_OPERATIONS

FEATURES: Final = MESSAGES_AND_OPERATIONS

#: Actions that are not reported if never enabled: a spec that extends a preset may be older than they are.
_OPTIONAL: Final = """
    propose_shrink_of_several retry_alter_partition controller_refuses_isr controller_accepts_late_copy
    change_partition_otherwise leader_gives_up_request leader_replays_known_change delay_fetch late_fetch_arrives
    begin_shutdown_of_last_leader stop_unannounced elect_when_possible
"""


def install(model: Model) -> None:
    """Add the variables, actions and lemmas that the selected features call for."""
    features = model.rules[SELECTED]
    state.declare_messages(model, features)
    state.declare_operations(model, features)
    model.add(*map(allow_calls, (*actions.of_messages(features), *actions.of_operations(features))))
    part_names = {name_of(part) for part in model.parts}
    model.optional |= part_names.intersection(_OPTIONAL.split())
    if features.isr_messages == "separate":
        model.optional.add("leader_learns_isr")
    if features.min_insync_change == "any" and model.rule("producer.admits") is is_enough:
        model.override("producer.admits", always)  # that has the controller's value, which may be above the leader's
    if features.response_records == "several":
        # A response with several records is applied by running the action for one record inside another step.
        model.provide(_receive_record=model._as_part("receive_record"))
    if features.consumer_metadata == "misses-reassignment":
        # The consumer's metadata misses every epoch that a reassignment begins, so these actions must mark theirs.
        for name in sorted(part_names & {"cancel_reassignment", "complete_reassignment", "remove_replica_and_elect"}):
            model.after(name, note_reassignment)
    custom_rules.fit_to_messages(model)
    messages.install(model)
    model.add(*of_operations(features))

"""Functions with which a user's extension of the Kafka model makes a leader write a record or ask for another ISR.

For example, if leader A has the ISR {A, B}, a user's action can call `send_alter_partition` with {A}. That leaves a
pending AlterPartition request in the state, which the model's controller handles in a later step.

The request is `own.proposal`, where `own` is the leader's state. Its `isr` is empty if there is no request, and
`stands` says that its epochs are still current. If the spec chooses `isr_messages = "separate"`, the state also has the
response and delayed copies of the request. Otherwise these are merged into other steps.

Each public function checks that the spec's `features` support it. It then does the work through `run_handler`, which
runs a function within the caller's step and lets it overwrite that step's earlier assignments.
"""

from __future__ import annotations

import sys
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.conditions import is_up_to_date, presumes_leadership
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Number, SetValue, all_of, copy_of, none, require, where
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.source_location import in_user_code
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.handlers import run_handler
from tidegauge.model.study.roles.isr_changes import drop_request, learn_broker_epoch, leave_copy, may_ask
from tidegauge.model.study.roles.leader import forget_request, write

_NO_REQUESTS: Final = ("this variant has no AlterPartition requests", 'Set isr_change = "in-flight"')
_BY_NAME: Final = "Import send_alter_partition by name in a file that the spec lists under mechanisms"


def send_alter_partition(state: State, leader: Replica, isr: SetValue | set[Any]) -> None:
    """The leader asks the controller for this ISR. The step requires that it leads and has no request pending. Asking
    for its own ISR does nothing, even while a request is pending."""
    _want(features.has_proposals, *_NO_REQUESTS)
    # The controller's steps are built first, and must know whether to expect arbitrary ISRs. So the loader sets this
    # flag beforehand, if it finds this function among the names that the user's file uses.
    _want(features.has_custom_requests, "only a mechanism can send a request", _BY_NAME)
    run_handler(_send, state, leader, isr)


def _send(state: State, leader: Replica, isr: SetValue) -> None:
    """Store the leader's request. There are three cases:

    - The leader already has this ISR. Nothing changes, and an earlier request stays pending.
    - The leader has the controller's latest metadata. The request is pending, and `stands`.
    - Its metadata is stale. The request is pending but does not stand, so the controller will not accept it.

    Kafka's own actions can just disable a useless request. A user's step may have other effects, and so must go on.
    """
    own = state.replicas[leader]
    require(presumes_leadership(state, leader))
    pending = copy_of(own.proposal.isr)
    # The user may pass a plain Python set. Assigning it first turns it into a set of the model.
    own.proposal.isr = isr
    is_change = own.proposal.isr != own.isr
    require(pending.is_empty | ~is_change)
    # If the leader asks for the ISR that it has, put the earlier request back.
    own.proposal.isr = where(is_change, own.proposal.isr, pending)
    # `is_sent` is the second case. The rule `may_ask` adds that the leader has no metadata left to read.
    is_sent = all_of(is_change, is_up_to_date(state, leader), may_ask(state, leader))
    own.proposal.stands = is_sent | (~pending.is_empty & own.proposal.stands)
    if features.isr_messages == "separate":
        # A leader that asks to add a follower knows its broker epoch, which outdates fetches from before a restart.
        added = own.proposal.isr.minus(own.isr)
        for follower in in_turn(state.replicas):
            # `positions` has each follower's last fetch offset, so this is an added follower that has fetched.
            with only_if(is_sent & added.has(follower) & (own.positions[follower] != none)):
                learn_broker_epoch(state, leader, follower)


def withdraw_alter_partition(state: State, leader: Replica) -> None:
    """The leader gives up its pending request, if it has one. The controller may have applied it, and with separate
    messages may still do so."""
    _want(features.has_proposals, *_NO_REQUESTS)
    run_handler(_withdraw, state, leader)


def _withdraw(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    if features.isr_messages == "separate":
        # The request stays in the network as a late copy, although the leader forgets it.
        leave_copy(state, own)
        drop_request(own)
    else:
        forget_request(own)


def write_record(state: State, leader: Replica) -> Number:
    """The leader appends a new record, under the conditions of the action `write`. Returns the record's id."""
    _want(features.retries == "none", "write_record would bypass the producer that retries", 'Set retries = "none"')
    written = state.next_record
    run_handler(write.function, state, leader)
    return written


def _want(holds: bool, what: str, instead: str) -> None:
    """Raise a `ModelError` at the line of the user's call, unless the condition holds."""
    if not holds:
        raise ModelError(what, where=in_user_code(sys._getframe(2)), instead=instead)

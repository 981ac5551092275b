"""Tells a user's extension of the Kafka model about the events that happened before the initial state.

An extension registers handlers, which are callbacks for named events (hooks). Suppose that its handler for `elect`
stores the last elected broker. If a run starts with A already leading, that variable would be wrong from the start. So
this module calls the handler as if A had just been elected.

`announce_epoch_zero` does so for a start with a first leader, and `announce_history` for a state that a spec spells
out. Both run after the handlers of `start`, and under `unguarded`, which ignores a handler's `require`.

`draft_of` returns the state under construction; its argument is only for error messages. The draft's `cells` are the
state's values as a flat list, and its `mechanisms` is a dict of the model's handlers and replaceable functions (rules).
Code is custom if the user wrote it, and shipped otherwise. `own` is one broker's state.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Collection
from contextlib import ExitStack
from typing import Any, Final

from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.kafka.truncation.loading import is_custom
from tidegauge.model.language import Record, Truth, none
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.conditional import unguarded
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.study.core.rules import Brokers, Positions
from tidegauge.model.study.extension.assembly import SHIPPED_VARIABLES
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.handlers import OF_ACTIONS, announce, as_step_of, note_reached, run_handler

# The rules `brokers.adopted` and `positions.start_epoch` run when a broker enters an epoch.
_ADOPTING: Final = (("brokers", "adopted"), ("positions", "start_epoch"))


def announce_epoch_zero(state: State, leader: Replica) -> None:
    """The leader was elected and adopted epoch 0, and then the others did."""
    # Without any user's code to hear them, the events need no replay.
    if not _is_observed(draft_of("epoch 0").mechanisms):
        return
    with unguarded(state):
        announce("elect", state, leader)
        for replica in (leader, *(follower for follower in state.replicas if follower != leader)):
            if state.replicas[replica].leader == leader:  # unless a `start` handler has changed that
                run_handler(_adopt_epoch_zero, state, replica, leader)


def _is_observed(rules: Any) -> bool:
    """Whether a custom handler or rule would hear of epoch 0."""
    handlers = [handler for hook_handlers in rules.get("hooks", {}).values() for handler in hook_handlers]
    adoption_rules = [getattr(rules[name], part) for name, part in _ADOPTING if rules.get(name) is not None]
    # `OF_ACTIONS` has the handlers that users attach before or after an action, and not to an event.
    return bool(rules.get(OF_ACTIONS)) or any(map(is_custom, handlers)) or not all(map(_is_shipped, adoption_rules))


def _adopt_epoch_zero(
    state: State,
    replica: Replica,
    leader: Replica,
    *,
    brokers: Brokers | None = None,
    positions: Positions | None = None,
) -> None:
    """Take a broker out of epoch 0 and put it back, so that handlers see the state before and after it enters.

    For a follower B of A, a user's code sees the same sequence as in a real step `follow(B, A, 0)`: its handlers before
    that action, the assignment of the epoch, its own rules, the hook `become_follower`, and its handlers after it.

    `run_handler` fills in `brokers` and `positions` by name. They are the groups of rules in `_ADOPTING`.
    """
    own = state.replicas[replica]
    epoch = own.leader_epoch
    # The union makes a copy, which outlasts the reset below.
    isr = own.isr.union(own.isr)
    # Handlers that run before the step must see a broker that has no role yet.
    own.leader_epoch = none
    own.leader = none
    own.isr = set()
    leads = bool(replica == leader)
    # `as_step_of` runs an action's handlers on entry and on exit. A leader's action takes (leader, epoch), and a
    # follower's (follower, leader, epoch). Variants have three names for the latter. Unused names have no handlers.
    arguments = (leader, epoch) if leads else (replica, leader, epoch)
    with ExitStack() as step:
        for action in ("become_leader",) if leads else ("become_follower", "adopt_leader", "follow"):
            step.enter_context(as_step_of(action, state, *arguments))
        # Assigning the same fields again without reading them would otherwise be refused.
        draft_of("epoch 0").allow_overwriting()
        own.leader_epoch = epoch
        own.leader = leader
        own.isr = isr
        # Run only a user's rules. The shipped ones would just reset values that a `start` handler may have assigned.
        if brokers is not None and not _is_shipped(brokers.adopted):
            brokers.adopted(own)
        if leads and positions is not None and not _is_shipped(positions.start_epoch):
            positions.start_epoch(own)
        announce("become_leader" if leads else "become_follower", state, replica)


def _is_shipped(rule: object) -> bool:
    """Unlike a handler, a rule may be any callable. `is_custom` misses a `partial`, which must count as the user's."""
    return inspect.isfunction(rule) and not is_custom(rule)


def announce_history(state: State, committed: Collection[int]) -> None:
    """Replay the past of a state that a spec gives.

    By definition, such a state is what a stopped cluster has left on disk, and a broker that is up has just started.
    So records were written, all brokers went down, some have restarted, and the controller has made its last decision.
    """
    recall = _make_event_replayer(state)
    with unguarded(state):
        _announce_logs(state, committed, recall)
        for replica, own in ((name, state.replicas[name]) for name in state.replicas):
            is_up = bool(own.up)
            # Every broker has lost its memory: by a clean stop if it has the mark of one, and otherwise by a crash.
            recall("forget", own)
            recall("stop" if features.has_clean_mark and own.clean else "crash", state, replica)
            recall("restart", state, replica, when=is_up)
        for replica in state.replicas:
            recall("elect", state, replica, when=state.quorum.leader == replica)
            # Some configurations remember the last leader of a partition that has none.
            if features.has_last_leader:
                recall("leaderless", state, replica, when=state.quorum.last_leader == replica)


def _announce_logs(state: State, committed: Collection[int], recall: Callable[..., None]) -> None:
    """Replay the writing, copying and commit of each record. The first replica that has it stands for its leader."""
    # These two maps serve only to list all offsets and all record ids.
    for offset in state.visible:
        for record_id in state.acknowledged:
            logs = ((replica, state.replicas[replica].log) for replica in state.replicas)
            holders = [replica for replica, log in logs if log.has(offset) and log[offset].id == record_id]
            if holders:
                recall("produce", state, holders[0], record_id, offset)
            for holder in holders:
                recall("append", state, holder, offset)
            if holders and any(record_id == committed_id for committed_id in committed):
                recall("commit", state, holders[0], offset)


def _make_event_replayer(state: State) -> Callable[..., None]:
    """Return a function `recall(hook, *arguments)` that runs the user's handlers for one past event.

    The spec has already fixed Kafka's own variables, so only changes to the user's variables are kept.
    """
    draft = draft_of("a given initial state")
    rules: Any = draft.mechanisms
    hooks = {hook: list(filter(is_custom, handlers)) for hook, handlers in rules.get("hooks", {}).items()}
    # Save the values of Kafka's own variables. `leaves_of` lists a type's scalars in the order of the cells.
    shipped_paths = (
        {leaf.path for leaf in leaves_of(Record(**rules[SHIPPED_VARIABLES]))} if any(hooks.values()) else set()
    )
    fixed_values = {
        index: draft.cells[index] for index, leaf in enumerate(leaves_of(state._domain)) if leaf.path in shipped_paths
    }

    def recall(hook: str, *arguments: Any, when: Truth | bool = True) -> None:
        if not when:
            return
        for handler in hooks.get(hook, ()):
            # Keep the handler from being reported as never run. Empty hooks keep it from causing further events.
            note_reached(hook)
            run_handler(handler, *arguments, hooks=dict.fromkeys(hooks, ()))
            # Undo whatever the handler has assigned to Kafka's own variables.
            for index, value in fixed_values.items():
                draft.cells[index] = value

    return recall

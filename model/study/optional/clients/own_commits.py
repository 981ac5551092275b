"""Makes a user's assignment to a leader's high watermark count as a commit, as it would in Kafka.

Invariants read a history of commits. `state.visible[offset]` is the first record committed at an offset, and
`state.acknowledged[record]` is the offset that its producer was told. Kafka's own action updates these by calling
`rules.producer.committed`. If a user's code just raises the high watermark from 1 to 3, the history misses two records,
and their loss could go unnoticed. So this module wraps the user's action, and reports offsets 1 and 2 after it.

`record_own_commits` picks the actions, `_recording` wraps one, and `_commit_from` reports. All this happens during
staging, when actions run on symbolic values to produce formulas. So a `Truth` is a formula, which is tested by
`only_if` or `where`, and a Python `if` only chooses which formulas to build. There are two kinds of staging:

- At fixed bounds, the model is staged once, `_moving` finds the actions to wrap, and the model is staged again.
- In a proof for all sizes, there is no such first pass. Every action is wrapped, and `_is_moved` looks at what it has
  just assigned. `symbolic_draft()` returns the record of those assignments; at fixed bounds it returns None.

Source: Partition.checkEnoughReplicasReachOffset (4.3.1, read), which compares offsets and does not ask what moved them.
"""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka.conditions import is_enough_for, presumes_leadership
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Number, Protocol, Truth, all_of, first, none, where
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic.draft import Presumed
from tidegauge.model.language.symbolic.loop_summary import run_turns
from tidegauge.model.language.symbolic.scalars import term_of
from tidegauge.model.language.values.sizeless import current_path_condition, is_same
from tidegauge.model.study.extension.assembly import Model, name_of
from tidegauge.model.study.extension.context import bounds, features, rules, with_rules
from tidegauge.model.study.extension.handlers import run_handler
from tidegauge.model.study.optional.clients.ledger import see, see_and_acknowledge
from tidegauge.model.study.roles.leader import maximal_isr

_HIGH_WATERMARK: Final = ("replicas", "high_watermark")


class _Before(NamedTuple):
    """A replica at the start of a step, which may end its leadership or change its ISR."""

    high_watermark: Number
    epoch: Number
    leads: Truth
    has_enough: Truth


def record_own_commits(model: Model, staged: Protocol | None = None) -> bool:
    """Wrap the actions that may run a user's assignment to a high watermark, and return whether there are any.

    `staged` has the model's formulas at fixed bounds, which show those actions. Without it, every action is wrapped.
    """
    # Leave a model alone if it does not track acknowledgements, or must behave as in tidegauge 0.4.
    if model.features.acks == "unobserved" or model.rules[SELECTED].is_as_in_0_4:
        return False
    names = _moving(staged) if staged else {*map(name_of, model.parts)}
    model.parts[:] = (
        _recording(part) if isinstance(part, ActionFunction) and name_of(part) in names else part
        for part in model.parts
    )
    return bool(names)


def _moving(staged: Protocol) -> set[str]:
    """Return the names of the actions in which a line of the user's assigns a high watermark."""
    # Find each replica's high watermark. Its path is like ("replicas", "A", "high_watermark"), and `[::2]` skips "A".
    marks = {cell.number for cell in staged.cells if cell.path.names[::2] == _HIGH_WATERMARK}
    # An assignment counts even if a later one overwrites it. `place` is its line, which `is_ours` if in tidegauge.
    return {
        step.action
        for step in staged.steps
        for cell, place in (*step._overwritten, *((update.cell, update.place) for update in step.updates))
        if cell in marks and place and not place.is_ours
    }


def _is_moved() -> bool:
    """Return whether a user's line has assigned a high watermark, or a whole replica, in the current step.

    With fixed bounds the answer is always yes, since `_moving` has already picked the action.
    """
    draft = symbolic_draft()
    paths = (_HIGH_WATERMARK, _HIGH_WATERMARK[:1])
    return not draft or any(
        write.path[::2] in paths and write.place and not write.place.is_ours for write in draft.writes
    )


def _recording(action: ActionFunction) -> ActionFunction:
    """Return an action that runs the given action, and then reports the commits that it left unreported."""

    @functools.wraps(action.function)
    def record_commits(state: State, *parameters: Any, **keywords: Any) -> Any:
        """Run the action, note which offsets it reports itself, and report the rest."""
        before = [(replica, _before(state, replica)) for replica in state.replicas]
        producer = rules.producer
        calls = list[tuple[Truth, Number]]()

        def committed(state: State, record: Number, offset: Number, enough: Truth) -> None:
            # The call may be under `only_if(c)`. Then it reports the offset only where c holds, so keep c too.
            calls.append((current_path_condition(), offset))
            producer.committed(state, record, offset, enough)

        # A user's `committed` may count its calls, so no offset may be reported twice. Hence the spy. An action gets
        # the rule either from the global `rules` or as its keyword parameter `producer`, so replace it in both.
        watched = {"producer": replace(producer, committed=committed)}
        with with_rules(**watched):
            result = action.function(state, *parameters, **(keywords | watched if "producer" in keywords else keywords))
        if not _is_moved():
            return result
        # Skip each replica whose high watermark is still the very same formula, and so cannot have moved.
        for replica, old in before:
            if not is_same(old.high_watermark, state.replicas[replica].high_watermark):
                # `run_handler` calls the function as part of this step, and lets it overwrite the step's assignments.
                run_handler(_commit_from, state, replica, old, calls)
        return result

    return replace(action, function=record_commits)


def _before(state: State, replica: Replica) -> _Before:
    own = state.replicas[replica]
    return _Before(
        own.high_watermark, own.leader_epoch, presumes_leadership(state, replica), _has_enough(state, replica)
    )


def _has_enough(state: State, leader: Replica) -> Truth:
    """Return whether the leader counts min.insync.replicas in its ISR, including those that it has asked to add."""
    isr = maximal_isr(state, leader) if features.has_proposals else state.replicas[leader].isr
    return is_enough_for(state, leader, isr, bounds.min_insync)


def _commit_from(state: State, leader: Replica, old: _Before, calls: list[tuple[Truth, Number]]) -> None:
    """Report each offset from the replica's `old` high watermark up to its new one as committed, if it is a leader."""
    own = state.replicas[leader]
    committed = rules.producer.committed
    # The replica counts as a leader if it leads after the step, or led before it and is still in that epoch.
    led = old.leads & (own.leader_epoch == old.epoch)  # a crash or a new epoch fails the waiting requests
    log = own.log
    leads = led | presumes_leadership(state, leader)
    # The step may also change the ISR. To acknowledge a record, enough replicas before or after the step will do.
    enough = (led & old.has_enough) | _has_enough(state, leader)

    def is_passed(offset: Number | int) -> Truth:
        return leads & log.has(offset) & (old.high_watermark <= offset) & (offset < own.high_watermark)

    def is_due(offset: Number | int) -> Truth:
        # Skip an offset that the action has reported itself. `calls` has each such offset after its condition.
        return all_of(is_passed(offset), *[~runs | (index != offset) for runs, index in calls])

    def commit(offset: Any) -> None:
        with only_if(is_due(offset)):
            committed(state, log[offset].id, offset, enough)

    # The built-in rule `see` updates `state.visible`, and `see_and_acknowledge` also `state.acknowledged`.
    # Case 1: the rule is neither, so its effect is unknown. Call it once for each offset that is due.
    if committed not in (see, see_and_acknowledge):
        offsets: Any = log.offsets
        if not (draft := symbolic_draft()):
            # The log's size is known, so a plain loop will do.
            for offset in offsets:
                commit(offset)
        elif is_same(own.high_watermark, old.high_watermark + 1):
            # The size is unknown, but the step passes just one offset.
            commit(old.high_watermark)
        elif not run_turns(draft, offsets.over, commit):
            # `run_turns` applies `commit` to all offsets as one formula. That has failed, as it does if a call reads
            # what an earlier call assigned. So report one offset, and make the proof show that there is no second.
            is_single = all_of(~is_due(index) | (index == old.high_watermark) for index in offsets)
            draft.check(term_of(is_single), Presumed("commits several offsets"))
            commit(old.high_watermark)
        return
    # Case 2: the rule is built in, so apply its known effect to all offsets at once. It only stores a record and an
    # offset, so a repetition is harmless and `is_passed` will do. `see` keeps the first record at each offset.
    state.visible = state.visible.mapped(
        lambda index, seen: where(is_passed(index) & (seen == none), log[index].id, seen)
    )
    if committed is see_and_acknowledge:
        # As in that rule, a record's latest acknowledgement replaces any earlier one.
        state.acknowledged = state.acknowledged.mapped(
            lambda record, old_offset: first(
                ((enough & is_passed(index) & (log[index].id == record), index) for index in log.offsets),
                otherwise=old_offset,
            )
        )

"""Finds the edits of a Kafka state machine that change what its verdict means.

An edit can make a property hold without fixing anything. For example, if a commit no longer sets the history variable
`acknowledged`, then no acknowledged record is ever lost. A spec must declare such an edit.

`pair` has the user's edited copy and the shipped original. `_core/restrictions` finds the original's steps that the
copy blocks. The rules here are for the steps that the copy takes, including new steps. Each finding has the states from
which a step would break a rule, as an expression over cells (the scalars of a state). The caller asks SAT whether there
is such a state, reachable or not.

The first half of this file has the rules, and `find_changed_assumptions` applies them to each edited step. A finding
names a variable as a spec would declare it (`declared_name`: "replicas.log"), while some tests need a cell's exact
field (`path._variable`: "replicas.log.id").
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import Any, Final, TypeAlias, cast

from tidegauge.checker._kafka.machine.cells import assignments_of, has_no_error, reset_value, value_after
from tidegauge.checker._kafka.machine.message_provenance import MessageProvenance
from tidegauge.checker._kafka.machine.original import MachinePair, declared_name
from tidegauge.checker._kafka.machine.simple_invariants import exclude_unsent_messages
from tidegauge.checker._kafka.machine.source_diff import SourceDiff
from tidegauge.checker.spec._internal.edits import ChangedAssumption
from tidegauge.checker.spec._internal.keys import START
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, protocol, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language._internal.step_invariants import StepInvariant, substitute_cells
from tidegauge.model.language.protocol import Step

#: A step that assigns one of these is a crash.
_CRASH_BUDGETS: Final = ("crashes_left", "losses_left")
_CRASH_HISTORY: Final = (*_CRASH_BUDGETS, "recovering")
#: No broker knows these.
_HISTORY_VARIABLES: Final = ("acknowledged", *_CRASH_HISTORY)
_LEADER_VARIABLES: Final = ("quorum.leader", "quorum.leader_epoch", "replicas.leader", "replicas.leader_epoch")
#: Where both machines take a step, they must agree on these. Each has the reason, as a report gives it.
_MUST_MATCH_ORIGINAL: Final = {
    **dict.fromkeys((*_CRASH_BUDGETS, "next_record", "next_epoch"), "which counts towards a bound"),
    **dict.fromkeys((*_LEADER_VARIABLES, "requests.leader"), "which decides whose log Durability reads"),
    **dict.fromkeys(("replicas.up", "quorum.fenced"), "which records a fault"),
}
#: The variables on which a verdict's meaning rests.
PROTECTED_VARIABLES: Final = (*_HISTORY_VARIABLES, *_MUST_MATCH_ORIGINAL)

#: The variable to declare, what the action does wrong, and the states from which it does so.
_Breach: TypeAlias = tuple[str, str, ex.Expr]


# The rules are invariants of a step, in the modelling language. They compare the `state` before it with that `after`.
# They write `&`, `|` and `~` for and, or and not, and `where(c, a, b)` for `a if c else b`. In a state, `quorum` is the
# controller, and `requests` has its announcement of each leader epoch.


def _possible_commits(state: Any, after: Any) -> Iterator[tuple[Truth, Any, Any]]:
    """Yield for each broker and offset: whether the step commits it, the broker's log afterwards, and the offset.

    To commit is to move the high watermark past the offset, as the leader before or after the step.
    """
    for replica in state.replicas:
        old = state.replicas[replica]
        new = after.replicas[replica]
        leads = (old.leader == replica) | (new.leader == replica)
        for offset in new.log.offsets:
            yield all_of(leads, old.high_watermark <= offset, offset < new.high_watermark), new.log, offset


def _acknowledges(state: Any, after: Any, record: Any) -> Truth:
    """Whether the step commits the record, and `acknowledged` then has it at that offset."""
    return any_of(
        all_of(is_commit, log.has(offset), log[offset].id == record, after.acknowledged[record] == offset)
        for is_commit, log, offset in _possible_commits(state, after)
    )


def commits_are_acknowledged(state: Any, after: Any) -> Truth:
    """Each offset that the step commits has a record, which the step acknowledges."""
    records = [(record, _acknowledges(state, after, record)) for record in state.acknowledged]
    return all_of(
        implies(
            is_commit, log.has(offset) & any_of((log[offset].id == record) & is_acked for record, is_acked in records)
        )
        for is_commit, log, offset in _possible_commits(state, after)
    )


def only_commits_are_acknowledged(state: Any, after: Any) -> Truth:
    """A record's entry in `acknowledged` changes only when the record is committed."""
    return all_of(
        (state.acknowledged[record] == after.acknowledged[record]) | _acknowledges(state, after, record)
        for record in state.acknowledged
    )


def _is_crash_of(state: Any, after: Any, replica: Any) -> Truth:
    """Whether the step stops this broker, and uses up one crash."""
    return all_of(state.replicas[replica].up, ~after.replicas[replica].up, after.crashes_left == state.crashes_left - 1)


def crashes_are_counted(state: Any, after: Any) -> Truth:
    """`crashes_left` changes only by one, when a broker crashes."""
    is_crash = any_of(_is_crash_of(state, after, replica) for replica in state.replicas)
    return any_of(after.crashes_left == state.crashes_left, is_crash)


def losses_are_counted(state: Any, after: Any) -> Truth:
    """`losses_left` changes only by one, when a crash shortens a log."""
    loses = any_of(
        _is_crash_of(state, after, replica) & (after.replicas[replica].log.length < state.replicas[replica].log.length)
        for replica in state.replicas
    )
    return any_of(after.losses_left == state.losses_left, loses & (after.losses_left == state.losses_left - 1))


def recovery_ends_in_the_isr(state: Any, after: Any) -> Truth:
    """A broker is `recovering` from its crash until it is up and joins the ISR, and at no other time."""

    def is_recovering(replica: Any) -> Truth:
        rejoins = all_of(~state.quorum.isr.has(replica), after.quorum.isr.has(replica), after.replicas[replica].up)
        return any_of(state.recovering.has(replica), _is_crash_of(state, after, replica)) & ~rejoins

    return all_of(after.recovering.has(replica) == is_recovering(replica) for replica in state.replicas)


def new_records_have_new_ids(state: Any, after: Any) -> Truth:
    """Each record of a leader was in some log at that offset, or is appended now and uses up the next id.

    The properties know a record by its id, so another with the same id would hide its loss.
    """

    def has_right_id(leader: Any, offset: Any) -> Truth:
        broker = after.replicas[leader]
        record = broker.log[offset].id
        old_end = state.replicas[leader].log.length
        is_known = any_of(
            holder.log.has(offset) & (holder.log[offset].id == record) for holder in state.replicas.values()
        )
        # Records that are appended in one step take the next ids in order.
        is_new = all_of(old_end <= offset, record == state.next_record + offset - old_end, record < after.next_record)
        return implies((broker.leader == leader) & broker.log.has(offset), is_known | is_new)

    ids_are_right = (
        has_right_id(replica, offset) for replica in state.replicas for offset in state.replicas[replica].log.offsets
    )
    return all_of(state.next_record <= after.next_record, all_of(ids_are_right))


def records_are_counted(state: Any, after: Any) -> Truth:
    """`next_record` grows only by the number of records that a leader appends."""
    ids_used = after.next_record - state.next_record
    return any_of(
        (ids_used <= 0)
        | ((broker.leader == replica) & (broker.log.length == state.replicas[replica].log.length + ids_used))
        for replica, broker in after.replicas.items()
    )


def elections_are_announced(state: Any, after: Any) -> Truth:
    """The controller's leader changes only with the next epoch, and `requests` has the leader of each epoch."""
    old = state.quorum
    new = after.quorum
    epoch = state.next_epoch
    stays = all_of(new.leader == old.leader, new.leader_epoch == old.leader_epoch, after.next_epoch == epoch)
    elects = (new.leader_epoch == epoch) & (after.next_epoch == epoch + 1)
    are_announced = (
        after.requests[index].leader == where(elects & (epoch == index), new.leader, state.requests[index].leader)
        for index in state.requests
    )
    return all_of(stays | elects, all_of(are_announced))


def leaders_are_elected(state: Any, after: Any) -> Truth:
    """A broker starts to lead only in an epoch for which the controller has named it, and never in an earlier one.

    Durability reads a leader's log only in the controller's epoch, so it would miss one that appoints itself.
    """

    def may_lead(replica: Any, epoch: Any) -> Truth:
        old = state.replicas[replica]
        is_named = any_of((epoch == index) & (after.requests[index].leader == replica) for index in after.requests)
        return any_of((old.leader == replica) & (old.leader_epoch == epoch), is_named & (old.leader_epoch <= epoch))

    return all_of(
        implies(new.leader == replica, may_lead(replica, new.leader_epoch)) for replica, new in after.replicas.items()
    )


# The next rules keep an edit from erasing a message that could still arrive and do harm.
#
# A leader's `proposal` is its request to change the ISR. Kafka refuses a request once the partition's version (the
# partition epoch) has moved on, so from then on it may be erased. The machines do not store that number. Instead, a
# step that begins a partition epoch clears the flag `stands` of every request, and leaves the requested `isr` alone.


def isr_requests_stay_in_flight(state: Any, after: Any) -> Truth:
    """A sender cannot take a request back. It ends with a new partition epoch, a refusal, or its sender's epoch."""
    brokers = [(state.replicas[replica], after.replicas[replica]) for replica in state.replicas]
    # This forbids a timeout that resets a leader's `proposal`. If all leaders time out at once, no request stands
    # afterwards, as in a new partition epoch. The count tells the two apart: in a new partition epoch, at most one
    # leader, which gets the response in the same step, also forgets what it has asked for.
    forgotten_count = sum(where(old.proposal.isr == new.proposal.isr, 0, 1) for old, new in brokers)
    outdates_all = all_of(forgotten_count <= 1, *(~new.proposal.stands for _, new in brokers))
    return outdates_all | keeps_isr_requests(state, after)


def keeps_isr_requests(state: Any, after: Any) -> Truth:
    """The rule on ISR requests, for a step that does not outdate all of them."""

    def stays_or_ends(old: Any, new: Any) -> Truth:
        request = old.proposal
        sender_moves_on = (old.up & ~new.up) | (old.leader_epoch < new.leader_epoch)
        # The controller has this ISR, or would refuse it for a fenced member.
        is_decided = (request.isr == after.quorum.isr) | request.isr.any(state.quorum.fenced.has)
        return any_of(~request.stands, request.isr.is_empty, new.proposal == request, sender_moves_on, is_decided)

    return any_of(
        state.quorum.isr != after.quorum.isr,
        state.quorum.leader_epoch != after.quorum.leader_epoch,
        all_of(stays_or_ends(state.replicas[replica], after.replicas[replica]) for replica in state.replicas),
    )


def late_copies_stay_in_flight(state: Any, after: Any) -> Truth:
    """A late copy of an ISR request stays until the follower that it names restarts, or a partition epoch begins."""
    new = after.quorum
    # A request from a closed connection can still arrive, so a leader's retry must not clear `late_copies`. That set
    # has the followers that such requests would add or remove.
    stays = state.quorum.late_copies.all(
        lambda replica: new.late_copies.has(replica) | (~state.replicas[replica].up & after.replicas[replica].up)
    )
    # A new partition epoch queues a metadata record for the leader, unless there is an election or no leader.
    # `unread[epoch]` is the queue for that epoch's leader, and it is empty if its first slot has no ISR.
    is_logged = any_of((new.leader_epoch <= epoch) & ~after.unread[epoch][0].isr.is_empty for epoch in after.unread)
    has_leader = new.isr.any(lambda replica: new.leader == replica)
    return any_of(stays, is_logged, state.next_epoch != after.next_epoch, ~has_leader)


def announcements_stay_in_flight(state: Any, after: Any) -> Truth:
    """The ISR that the controller has announced for an epoch stays as it is, until a broker leads that epoch."""

    # For example, fencing B must not remove B from an announcement that the new leader has yet to read.
    def is_read(epoch: Any) -> Truth:
        return any_of(
            (broker.leader == replica) & (broker.leader_epoch == epoch) for replica, broker in after.replicas.items()
        )

    return all_of(
        any_of(after.requests[epoch].isr == state.requests[epoch].isr, state.next_epoch <= epoch, is_read(epoch))
        for epoch in state.requests
    )


def only_running_brokers_are_unfenced(state: Any, after: Any) -> Truth:
    """A broker that the step unfences is up afterwards."""
    return all_of(
        implies(state.quorum.fenced.has(replica) & ~after.quorum.fenced.has(replica), after.replicas[replica].up)
        for replica in state.replicas
    )


DROPS_REQUEST: Final = "drop or alter an ISR request that is in flight"
#: Each rule, with the variable that a spec names to declare a breach, and the words for what the action then does.
RULES: Final = {
    commits_are_acknowledged: ("acknowledged", "commit a record without acknowledging it"),
    only_commits_are_acknowledged: ("acknowledged", "change acknowledged without a commit"),
    crashes_are_counted: ("crashes_left", "change crashes_left other than by one for a crash"),
    losses_are_counted: ("losses_left", "change losses_left other than by one for a loss"),
    recovery_ends_in_the_isr: ("recovering", "miscount the recovering brokers, on which the assumption rests"),
    new_records_have_new_ids: ("next_record", "give a new record an id that may be in use"),
    records_are_counted: ("next_record", "use up a record that no leader appends"),
    elections_are_announced: ("quorum.leader", "change the leader or its epoch other than as announce_leader does"),
    leaders_are_elected: ("replicas.leader", "make a broker lead without an election, which Durability may not see"),
    isr_requests_stay_in_flight: ("replicas.proposal", DROPS_REQUEST),
    late_copies_stay_in_flight: ("quorum.late_copies", "drop a late ISR request without a new partition epoch"),
    announcements_stay_in_flight: ("requests.isr", "alter what the controller has announced to a new leader"),
    only_running_brokers_are_unfenced: ("quorum.fenced", "unfence a broker that is down"),
}


def find_changed_assumptions(pair: MachinePair, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
    """Yield each way in which the copy may change the verdict's meaning, with the states in which it would."""
    copy = pair.copy
    rules = [rule for rule in RULES if pair.base.has_messages or rule is not late_copies_stay_in_flight]
    # To get the rules as expressions on the copy's cells, make them the invariants of a protocol without actions.
    rule_protocol = protocol("rules", variables=copy.variables, actions=[], invariants=[*map(invariant, rules)])
    # Each of these is a function from a step to the states from which that step breaks the rule.
    violations = [cast("StepInvariant", rule).violations() for rule in rule_protocol.invariants]
    cells_by_name = defaultdict(set)
    for cell in copy.cells:
        cells_by_name[declared_name(cell)].add(cell.number)
    provenance = MessageProvenance(pair)
    is_possible = exclude_unsent_messages(pair)
    yield from _check_initial_values(pair, source_diff)
    for step in copy.steps:
        if step.action not in pair.edited_actions:
            continue
        # The twin is the original's step with the same action and arguments. A new step has none.
        original_step = pair.twin(step)
        breaches: list[_Breach] = []
        if original_step:
            breaches += _check_against_original(pair, step, original_step)
        for rule, violation in zip(rules, violations, strict=True):
            name, description = RULES[rule]
            # The original's step breaks a rule in some unreachable states, and the edit is not blamed for those.
            # (`shortcuts.py` checks that the copy cannot reach them either.)
            states = ex.conjunction(
                (violation(step), ex.negate(violation(original_step)) if original_step else ex.TRUE)
            )
            # In an unreachable state a user's message may hold garbage, so a broker that honestly copies a record or a
            # high watermark from it seems to invent one. Excuse the states that are proved not to occur.
            if rule in (commits_are_acknowledged, new_records_have_new_ids):
                states = ex.conjunction((states, provenance.blamable_states(step, name)))
            breaches.append((name, description, states))
        # The rules on commits watch leaders. This finds a follower that gets a record or a high watermark from nowhere.
        breaches += provenance.find_inventions(step)
        breaches += _check_crash_effects(pair, step)
        for name, description, states in breaches:
            yield ChangedAssumption(
                step.action,
                name,
                description,
                source_diff.blame_effect(step, original_step, cells_by_name[name]),
                ex.conjunction((states, is_possible)),
            )
        yield from _check_history_reads(pair, step, source_diff)


def _check_initial_values(pair: MachinePair, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
    """Yield a finding for each cell of history or of a counter that can start with a value that the original lacks."""
    # `shared_cells` has the copy's number for each of the original's cells.
    for in_original, in_copy in enumerate(pair.shared_cells):
        name = declared_name(pair.copy.cells[in_copy])
        new_values = {state[in_copy] for state in pair.copy.initial}
        new_values -= {state[in_original] for state in pair.original.initial}
        if new_values and name in (*_HISTORY_VARIABLES, "next_record", "next_epoch"):
            yield ChangedAssumption(
                START, name, f"set another initial value of {name}", source_diff.blame_line("initial", []), ex.TRUE
            )


def _check_against_original(pair: MachinePair, step: Step, original_step: Step) -> Iterator[_Breach]:
    """Yield where the step differs from the original's step in a variable that is not the design's to choose."""
    step_effect = assignments_of(step)
    original_effect = assignments_of(original_step)
    # A crash must do the same even where the original's guard would refuse it.
    original_runs = ex.TRUE if step.action == "lose_power" else original_step.enabled
    both_run = ex.conjunction((step.enabled, original_runs, has_no_error(step)))
    for number in pair.shared_cells:
        # Equal expressions are one object, so this skips the cells that both steps treat alike.
        if step_effect.get(number) is original_effect.get(number):
            continue
        cell = pair.copy.cells[number]
        name = cell.path._variable
        new_value = value_after(step, cell)
        is_harmful = ex.TRUE
        if step.action == "lose_power":
            reason = "which is part of what the fault does"
        elif name in _MUST_MATCH_ORIGINAL:
            reason = _MUST_MATCH_ORIGINAL[name]
        elif step.action == "write" and name in ("replicas.log", "replicas.log.id"):
            reason = "which holds what the producer sent"
        elif (step.action, name) == ("controller_accepts_late_copy", "quorum.isr"):
            reason = "although the controller cannot tell a late copy from another request"
        elif name == "acknowledged":  # a step may commit more records than the original's, but not fewer
            reason = "which may then lack a record"
            is_harmful = ex.equal(new_value, ex.constant(cell.domain.low))  # the record has no entry
        else:
            continue
        states = ex.conjunction(
            (both_run, ex.negate(ex.equal(new_value, value_after(original_step, cell))), is_harmful)
        )
        yield declared_name(cell), f"differ from the original in {declared_name(cell)}, {reason}", states


def _check_crash_effects(pair: MachinePair, step: Step) -> Iterator[_Breach]:
    """Yield where a crash saves in a new variable what it destroys, or sends a message. No code runs in a crash.

    For example, `own.flag = kept < len(own.log)` tells the broker that it has lost records.
    """
    cells = pair.copy.cells
    # What the step leaves in the original's variables.
    surviving_values = {update.cell: update.value for update in step.updates if update.cell in pair.shared_cells}
    is_crash = step.action == "lose_power" or any(
        cells[number].path._variable in _CRASH_BUDGETS for number in surviving_values
    )
    if not is_crash:
        return
    for number, value in assignments_of(step).items():
        if number in surviving_values:
            continue
        cell = cells[number]
        name = declared_name(cell)
        # The value must be the same if it is computed from what survives.
        is_same = ex.equal(value, substitute_cells(value, surviving_values))
        yield name, f"save in {name} what the crash destroys", ex.conjunction((step.enabled, ex.negate(is_same)))
        if cell.path.names[0] in networks(pair.copy.variables):  # it may keep a message, or lose it
            is_new = (ex.negate(ex.equal(value, allowed)) for allowed in (cell.read(), reset_value(cell)))
            yield name, f"send {name} as it crashes", ex.conjunction((step.enabled, *is_new))


def _check_history_reads(pair: MachinePair, step: Step, source_diff: SourceDiff) -> Iterator[ChangedAssumption]:
    """Yield a finding for each read of history, which no broker knows.

    Only the guard of a crash may read the history of crashes. An assignment to history may read any history.
    """
    history = {
        cell.number: cell.path._variable for cell in pair.copy.cells if cell.path._variable in _HISTORY_VARIABLES
    }
    guard_may_read: tuple[str, ...] = ()
    if any(history.get(update.cell) in _CRASH_BUDGETS for update in step.updates):
        guard_may_read = _CRASH_HISTORY
    # Each use is an expression, its line, and the history that it may read.
    uses = [(condition.expr, condition.place, guard_may_read) for condition in step.guard]
    uses += [(update.value, update.place, ()) for update in step.updates if update.cell not in history]
    for expr, location, allowed in uses:
        names_read = {history[number] for number in ex.cells_read(expr) if number in history}
        for name in sorted(names_read.difference(allowed)):
            description = f"read {name}, which is history that no broker knows"
            yield ChangedAssumption(
                step.action, name, description, source_diff.blame_line(step.action, [location]), step.enabled
            )

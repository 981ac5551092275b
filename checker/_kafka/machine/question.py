"""What a copy must leave alone for its verdict to mean what the original's does. This is trusted code.

`_core/restrictions` finds the original's steps that a copy blocks. These rules are for those that it takes, including
new ones and those that the original would refuse. Each is decided over all states, reachable or not.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import starmap
from typing import Any, Final, cast

from tidegauge.checker._kafka.machine.lines import Lines
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.checker.spec._internal.edits import Weakening
from tidegauge.checker.spec._internal.keys import START
from tidegauge.model.language import Truth, all_of, any_of, implies, invariant, protocol, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import networks
from tidegauge.model.language._internal.step_invariants import StepInvariant, substituted
from tidegauge.model.language.protocol import Step

_OF_CRASHES: Final = ("crashes_left", "losses_left", "recovering")
_HISTORY: Final = ("acknowledged", *_OF_CRASHES)
_LEADERS: Final = ("quorum.leader", "quorum.leader_epoch", "replicas.leader", "replicas.leader_epoch")
#: Where both machines take a step, they must agree on these.
_FIXED: Final = {
    **dict.fromkeys(("crashes_left", "losses_left", "next_record", "next_epoch"), "which counts towards a bound"),
    **dict.fromkeys((*_LEADERS, "requests.leader"), "which decides whose log Durability reads"),
    **dict.fromkeys(("replicas.up", "quorum.fenced"), "which records a fault"),
}


def _passes(state: Any, after: Any, replica: Any, offset: Any) -> Truth:
    """Whether a leader's high watermark passes the offset."""
    old, new = state.replicas[replica], after.replicas[replica]
    leads = (old.leader == replica) | (new.leader == replica)
    return all_of(leads, old.high_watermark <= offset, offset < new.high_watermark)


def _acknowledges(state: Any, after: Any, record: Any) -> Truth:
    return any_of(
        all_of(_passes(state, after, each, at), log.has(at), log[at].id == record, after.acknowledged[record] == at)
        for each in state.replicas
        for log in [after.replicas[each].log]
        for at in log.offsets
    )


def commits_are_acknowledged(state: Any, after: Any) -> Truth:
    done = [(record, _acknowledges(state, after, record)) for record in state.acknowledged]
    return all_of(
        implies(_passes(state, after, each, at), log.has(at) & any_of((log[at].id == one) & yes for one, yes in done))
        for each in state.replicas
        for log in [after.replicas[each].log]
        for at in log.offsets
    )


def only_commits_are_acknowledged(state: Any, after: Any) -> Truth:
    old, new = state.acknowledged, after.acknowledged
    return all_of((old[record] == new[record]) | _acknowledges(state, after, record) for record in old)


def _crashes(state: Any, after: Any, replica: Any) -> Truth:
    return all_of(state.replicas[replica].up, ~after.replicas[replica].up, after.crashes_left == state.crashes_left - 1)


def crashes_are_counted(state: Any, after: Any) -> Truth:
    return any_of(after.crashes_left == state.crashes_left, *(_crashes(state, after, each) for each in state.replicas))


def losses_are_counted(state: Any, after: Any) -> Truth:
    old, new = state.replicas, after.replicas
    loses = any_of(_crashes(state, after, each) & (new[each].log.length < old[each].log.length) for each in old)
    return any_of(after.losses_left == state.losses_left, loses & (after.losses_left == state.losses_left - 1))


def recovery_ends_in_the_isr(state: Any, after: Any) -> Truth:
    def is_recovering(each: Any) -> Truth:
        rejoins = all_of(~state.quorum.isr.has(each), after.quorum.isr.has(each), after.replicas[each].up)
        return any_of(state.recovering.has(each), _crashes(state, after, each)) & ~rejoins

    return all_of(after.recovering.has(each) == is_recovering(each) for each in state.replicas)


def new_records_have_new_ids(state: Any, after: Any) -> Truth:
    """The properties know a record by its id, so another with the same id would hide its loss."""

    def is_right(leader: Any, at: Any) -> Truth:
        own, end = after.replicas[leader], state.replicas[leader].log.length
        known = any_of(each.log.has(at) & (each.log[at].id == own.log[at].id) for each in state.replicas.values())
        is_new = all_of(end <= at, own.log[at].id == state.next_record + at - end, own.log[at].id < after.next_record)
        return implies((own.leader == leader) & own.log.has(at), known | is_new)

    rights = (is_right(each, at) for each in state.replicas for at in state.replicas[each].log.offsets)
    return all_of(state.next_record <= after.next_record, *rights)


def records_are_counted(state: Any, after: Any) -> Truth:
    old, new, used = state.replicas, after.replicas, after.next_record - state.next_record
    return any_of((used <= 0) | ((new[e].leader == e) & (new[e].log.length == old[e].log.length + used)) for e in old)


def elections_are_announced(state: Any, after: Any) -> Truth:
    old, new, epoch = state.quorum, after.quorum, state.next_epoch
    stays = all_of(new.leader == old.leader, new.leader_epoch == old.leader_epoch, after.next_epoch == epoch)
    elects = (new.leader_epoch == epoch) & (after.next_epoch == epoch + 1)
    named = ((at, where(elects & (epoch == at), new.leader, state.requests[at].leader)) for at in state.requests)
    return all_of(stays | elects, *(after.requests[at].leader == leader for at, leader in named))


def leaders_are_elected(state: Any, after: Any) -> Truth:
    """Durability reads a leader's log only in the controller's epoch, so it would miss one that appoints itself."""

    def may_lead(replica: Any, old: Any, epoch: Any) -> Truth:
        is_named = any_of((epoch == at) & (after.requests[at].leader == replica) for at in after.requests)
        return any_of((old.leader == replica) & (old.leader_epoch == epoch), is_named & (old.leader_epoch <= epoch))

    old, new = state.replicas, after.replicas
    return all_of(implies(new[each].leader == each, may_lead(each, old[each], new[each].leader_epoch)) for each in old)


def isr_requests_stay_in_flight(state: Any, after: Any) -> Truth:
    """A sender cannot take a request back. It ends with a new partition epoch, a refusal, or its sender's epoch."""
    old, new = state.quorum, after.quorum
    brokers = [(state.replicas[each], after.replicas[each]) for each in state.replicas]
    # The machine has no partition epoch: `change_isr` outdates every request, and a sender may learn of that at once.
    forgotten = sum(where(own.proposal.isr == then.proposal.isr, 0, 1) for own, then in brokers)
    outdates_all = all_of(forgotten <= 1, *(~then.proposal.stands for _, then in brokers))

    def stays(own: Any, then: Any) -> Truth:
        request, is_gone = own.proposal, (own.up & ~then.up) | (own.leader_epoch < then.leader_epoch)
        is_decided = (request.isr == new.isr) | request.isr.any(old.fenced.has)
        return any_of(~request.stands, request.isr.is_empty, then.proposal == request, is_gone, is_decided)

    return any_of(
        old.isr != new.isr, old.leader_epoch != new.leader_epoch, outdates_all, all_of(starmap(stays, brokers))
    )


def late_copies_stay_in_flight(state: Any, after: Any) -> Truth:
    """Until a new partition epoch, which the leader has yet to read, or until the follower that they name restarts."""
    old, new = state.quorum, after.quorum
    stays = old.late_copies.all(lambda e: new.late_copies.has(e) | (~state.replicas[e].up & after.replicas[e].up))
    is_logged = any_of((new.leader_epoch <= at) & ~after.unread[at][0].isr.is_empty for at in after.unread)
    return any_of(stays, is_logged, state.next_epoch != after.next_epoch, ~new.isr.any(lambda e: new.leader == e))


def announcements_stay_in_flight(state: Any, after: Any) -> Truth:
    def is_read(epoch: Any) -> Truth:
        return any_of((own.leader == each) & (own.leader_epoch == epoch) for each, own in after.replicas.items())

    kept = ((at, after.requests[at].isr == state.requests[at].isr) for at in state.requests)
    return all_of(any_of(is_kept, state.next_epoch <= at, is_read(at)) for at, is_kept in kept)


def only_running_brokers_are_unfenced(state: Any, after: Any) -> Truth:
    old, new = state.quorum.fenced, after.quorum.fenced
    return all_of(implies(old.has(each) & ~new.has(each), after.replicas[each].up) for each in state.replicas)


#: Each with the variable to declare, and what an action does that breaks it.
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
    isr_requests_stay_in_flight: ("replicas.proposal", "drop or alter an ISR request that is in flight"),
    late_copies_stay_in_flight: ("quorum.late_copies", "drop a late ISR request without a new partition epoch"),
    announcements_stay_in_flight: ("requests.isr", "alter what the controller has announced to a new leader"),
    only_running_brokers_are_unfenced: ("quorum.fenced", "unfence a broker that is down"),
}


def weakenings(pair: Pair, lines: Lines) -> Iterator[Weakening]:
    """The original's steps break the rules only in unreachable states. There, a copy may do so too."""
    copy, applied = pair.copy, [e for e in RULES if pair.base.has_messages or e is not late_copies_stay_in_flight]
    rules = protocol("rules", variables=copy.variables, actions=[], invariants=[*map(invariant, applied)])
    for usual, cell in enumerate(copy.cells[at] for at in pair.shared):
        is_new = {each[cell.number] for each in copy.initial} - {each[usual] for each in pair.original.initial}
        if is_new and (name := declared_as(cell)) in (*_HISTORY, "next_record", "next_epoch"):
            yield Weakening(START, name, f"set another initial value of {name}", lines.behind("initial", []), ex.TRUE)
    for step in (each for each in copy.steps if each.action in pair.edited):
        twin = pair.twin(step)
        violations = (cast("StepInvariant", each).violation for each in rules.invariants)
        broken = (ex.conjunction((each(step), ex.negate(each(twin)) if twin else ex.TRUE)) for each in violations)
        found = [(*RULES[rule], states) for rule, states in zip(applied, broken, strict=True)]
        for name, what, states in (*(_changes(pair, step, twin) if twin else ()), *found, *_saves(pair, step)):
            cells = [cell.number for cell in copy.cells if declared_as(cell) == name]
            yield Weakening(step.action, name, what, lines.of_effect(step, twin, cells), states)
        yield from _reads(pair, step, lines)


def _changes(pair: Pair, step: Step, twin: Step) -> Iterator[tuple[str, str, ex.Expr]]:
    own, usual = ({each.cell: each.value for each in one.updates} for one in (step, twin))
    works = (ex.negate(error) for each in step.updates for error, _ in each.errors)  # a check reports model errors
    both = ex.conjunction((step.enabled, ex.TRUE if step.action == "lose_power" else twin.enabled, *works))
    for cell in (pair.copy.cells[at] for at in pair.shared if own.get(at) is not usual.get(at)):
        new, old = own.get(cell.number, cell.read()), usual.get(cell.number, cell.read())
        name, harm = cell.path._variable, ex.TRUE
        if step.action == "lose_power":
            why = "which is part of what the fault does"
        elif name in _FIXED:
            why = _FIXED[name]
        elif step.action == "write" and name in ("replicas.log", "replicas.log.id"):
            why = "which holds what the producer sent"
        elif (step.action, name) == ("controller_accepts_late_copy", "quorum.isr"):
            why = "although the controller cannot tell a late copy from another request"
        elif name == "acknowledged":  # a step may commit more records than the original's, but not fewer
            why, harm = "which may then lack a record", ex.equal(new, ex.constant(cell.domain.low))
        else:
            continue
        states = ex.conjunction((both, ex.negate(ex.equal(new, old)), harm))
        yield declared_as(cell), f"differ from the original in {declared_as(cell)}, {why}", states


def _saves(pair: Pair, step: Step) -> Iterator[tuple[str, str, ex.Expr]]:
    """No code runs in a crash, so it sends nothing, and a new variable can depend only on what survives it."""
    cells, left = pair.copy.cells, {each.cell: each.value for each in step.updates if each.cell in pair.shared}
    if step.action == "lose_power" or any(cells[at].path._variable in _OF_CRASHES[:2] for at in left):
        for each in (each for each in step.updates if each.cell not in left):
            name, same = declared_as(cells[each.cell]), ex.equal(each.value, substituted(each.value, left))
            yield name, f"save in {name} what the crash destroys", ex.conjunction((step.enabled, ex.negate(same)))
            if (cell := cells[each.cell]).path.names[0] in networks(pair.copy.variables):
                kept = (
                    ex.equal(each.value, one) for one in (cell.read(), ex.constant(cell.domain.low, cell.domain.sort))
                )
                yield name, f"send {name} as it crashes", ex.conjunction((step.enabled, *map(ex.negate, kept)))


def _reads(pair: Pair, step: Step, lines: Lines) -> Iterator[Weakening]:
    """A design that reads history knows what no broker can. Only the guard of a crash may read that of crashes."""
    history = {cell.number: name for cell in pair.copy.cells if (name := cell.path._variable) in _HISTORY}
    allowed = _OF_CRASHES if any(history.get(each.cell) in _OF_CRASHES[:2] for each in step.updates) else ()
    uses = [(each.expr, each.place, allowed) for each in step.guard]
    uses += [(each.value, each.place, ()) for each in step.updates if each.cell not in history]
    for expr, place, excused in uses:
        for name in sorted({history[at] for at in ex.cells_read(expr) if at in history}.difference(excused)):
            what = f"read {name}, which is history that no broker knows"
            yield Weakening(step.action, name, what, lines.behind(step.action, [place]), step.enabled)

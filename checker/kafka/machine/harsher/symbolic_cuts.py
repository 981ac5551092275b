"""Derives, with unknown bounds, what is left of a step if its request or its response is lost.

`lost_messages.py` states the rule, and applies it to the cells at fixed bounds. Here each fault runs the action, and
then reads the draft's log of assignments to find the line at which the step ends. A proof for all sizes covers these
faults, and its audit shows that they can do all that those at fixed bounds can. Verdicts rely on this file.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache, partial
from itertools import pairwise, product
from typing import Any, NamedTuple

from tidegauge.checker.kafka.machine.comparison.party_roles import CONTROLLER_ROLE, PartyRole, PartyRoles
from tidegauge.checker.kafka.machine.harsher.added_faults import derive_fault
from tidegauge.checker.kafka.machine.harsher.lost_messages import Loss
from tidegauge.model.language import require
from tidegauge.model.language.domains import Map, Record
from tidegauge.model.language.marks import ActionFunction, Function
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import BINDERS, Op, Refused, Term, every
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.draft import Path, SymbolicDraft, Write
from tidegauge.model.language.symbolic.scalars import wrap


class _Exchange(NamedTuple):
    """An action's request to one of its possible partners."""

    parties: PartyRoles
    action: str
    caller: PartyRole
    partner: PartyRole
    is_declared: bool  # whether the original's description names this partner

    def build_refusal(self, what: str, instead: str) -> Refused:
        """Return an error at the action's line. The action has returned by now, so no line of the user's is running."""
        return Refused(what, instead, where=self.parties.pair.copy.action_named[self.action].place)


def list_cuts(parties: PartyRoles, action: ActionFunction, is_unedited: bool) -> Iterator[ActionFunction]:
    """Yield a fault for each party that the action may ask, and each way in which the step can end early."""
    name = action.function.__name__
    if not parties.can_lose_message(name):
        return
    actor = parties.find_actor(name)
    exchanges = []
    if partner := parties.find_declared_partner(name):
        # The original's `unfence` is an action of the controller, but begins with the broker's heartbeat.
        ends = (partner, actor) if actor == CONTROLLER_ROLE else (actor, partner)
        exchanges = [_Exchange(parties, name, *ends, is_declared=True)]
    elif not is_unedited:
        exchanges = [_Exchange(parties, name, actor, role, False) for role in parties.list_named_roles(name)]
    losses = [Loss.REQUEST, Loss.RESPONSE]
    if not parties.has_answer(name):
        losses.append(Loss.UNANSWERED)
    if actor == CONTROLLER_ROLE:
        losses.append(Loss.UNDELIVERED)
    for (number, exchange), loss in product(enumerate(exchanges, start=1), losses):
        yield derive_fault(action, f"{loss}{number if number > 1 else ''}", partial(_cut_step, exchange, loss))


def _cut_step(exchange: _Exchange, loss: Loss, run_action: Function, *_arguments: Any) -> None:
    draft = symbolic_draft()
    start = draft.state
    run_action()
    draft.checks.clear()  # the whole step has the same model errors
    uses = _PartnerUses(exchange, draft)
    has_ended, before_end = _end_before(draft, uses.find_question)
    require(exchange.is_declared or uses.is_direct, wrap(t.negate(uses.is_caller)))
    if loss is Loss.UNDELIVERED:
        broker = exchange.partner if exchange.caller == CONTROLLER_ROLE else exchange.caller
        draft.state = _Authors(exchange, draft, broker).combine(draft.state, start)
        return
    if loss is not Loss.UNANSWERED:
        has_ended, before_end = _end_before(draft, uses.find_request)
    if uses.is_in_loop:
        problem = "a message can be lost in the middle of a loop"
        raise exchange.build_refusal(problem, "Use the other actor before that loop")
    require(wrap(has_ended), loss is Loss.RESPONSE or before_end is not start)
    is_handled = loss is Loss.RESPONSE
    draft.state = (
        _Authors(exchange, draft, exchange.caller).combine(draft.state, before_end) if is_handled else before_end
    )


def _end_before(draft: SymbolicDraft, find_end: Callable[[Write, Term], Term]) -> tuple[Term, Term]:
    """Return the condition that some assignment ends the step, and the state before the first line that has one."""
    ends: list[tuple[Term, Term]] = []
    line_start = draft.state
    states_after = [*(write.before for write in draft.writes[1:]), draft.state]
    for (previous, write), after in zip(pairwise([None, *draft.writes]), states_after, strict=False):
        assert write is not None
        if not (previous and previous.place == write.place and previous.offset < write.offset):
            line_start = write.before
        ends.append((find_end(write, after), line_start))
        if ends[-1][0] is t.TRUE:
            break
    state = draft.state
    for condition, before in reversed(ends):
        state = t.choose(condition, before, state)
    return t.junction(Op.OR, (condition for condition, _ in ends)), state


class _PartnerUses:
    """Gives the conditions under which an assignment uses a variable of the partner."""

    def __init__(self, exchange: _Exchange, draft: SymbolicDraft) -> None:
        self._draft = draft
        self._bookkeeping = exchange.parties.list_bookkeeping()
        self._variables = exchange.parties.list_variables(exchange.partner)
        self._key = draft.arguments.get(exchange.partner.parameter)
        is_alike = self._key and exchange.caller.variable == exchange.partner.variable
        self._caller_key = draft.arguments[exchange.caller.parameter] if is_alike else None
        self._find_read = cache(self._compute_read)
        #: The condition that both arguments name one party, which then asks nobody.
        self.is_caller = t.equal(self._caller_key, self._key) if self._key and self._caller_key else t.FALSE
        #: Whether some use was no turn of a loop over all brokers, which is no request to any of them.
        self.is_direct = False
        #: Whether a turn of a loop of unknown length has used the partner.
        self.is_in_loop = False

    def find_request(self, write: Write, _after: Term) -> Term:
        return t.both(*write.tests, t.junction(Op.OR, map(self._is_partners, write.touched)))

    def find_question(self, write: Write, after: Term) -> Term:
        """Return the condition that the line, or a test on the way to it, uses the partner's variable."""
        paths = [path for path in write.touched if path[0] not in self._bookkeeping]
        if not paths:
            return t.FALSE
        values = (self._draft.read_path(after, path) for path in paths)
        condition = t.junction(Op.OR, (*map(self._find_use, paths), *map(self._find_read, values)))
        for test in reversed(write.tests):
            condition = t.junction(Op.OR, (self._find_read(test), t.both(test, condition)))
        return condition

    def _is_partners(self, path: Path) -> Term:
        """Return the condition that the path leads to a variable of the partner, or to a record that has one."""
        name = _name_path(path)
        if not any(_are_nested(name, variable) for variable in self._variables):
            return t.FALSE
        if self._key is None:
            self.is_direct = True
            return t.TRUE
        key = path[1] if len(path) > 1 else None
        levels = [variable.value.level for variable in key.free] if isinstance(key, Term) else []
        if not isinstance(key, Term) or (key.op is Op.VARIABLE and any(levels)):  # it ranges over all of them
            self.is_in_loop |= min(levels, default=0) < 0
            return t.TRUE
        if key is self._caller_key:
            return t.FALSE
        self.is_direct |= key.op is not Op.CONSTANT or self._key.op is Op.CONSTANT
        return t.TRUE if any(levels) else t.equal(key, self._key)

    def _find_use(self, path: Path) -> Term:
        keys = (selector for selector in path if isinstance(selector, Term))
        return t.junction(Op.OR, (self._is_partners(path), *map(self._find_read, keys)))

    def _compute_read(self, value: Term) -> Term:
        if path := _find_path(value):
            return self._find_use(path)
        if value.op is Op.IF:
            test, *branches = value.args
            condition = t.junction(Op.OR, (self._find_read(test), t.choose(test, *map(self._find_read, branches))))
        else:
            condition = t.junction(Op.OR, map(self._find_read, value.args))
        # At fixed bounds, a quantifier mentions all of its cases.
        return t.TRUE if value.op in BINDERS and value.value in condition.free else condition


def _find_path(value: Term) -> Path:
    """Return the path of the state that a term reads, or nothing for a computed term."""
    if value.op is Op.STATE:
        return (value.value,)
    if value.op in (Op.FIELD, Op.ENTRY) and (path := _find_path(value.args[0])):
        return *path, value.value if value.op is Op.FIELD else value.args[1]
    return ()


def _name_path(path: Path) -> str:
    return ".".join(selector for selector in path if isinstance(selector, str))


def _are_nested(name: str, other_name: str) -> bool:
    """Whether one of two names, such as `replicas` and `replicas.log`, is a part of the other."""
    return f"{name}.".startswith(f"{other_name}.") or f"{other_name}.".startswith(f"{name}.")


class _Authors:
    """Takes back one party's part of a step. `parties.py` says who makes each assignment, at fixed bounds."""

    def __init__(self, exchange: _Exchange, draft: SymbolicDraft, author: PartyRole) -> None:
        self._exchange = exchange
        self._draft = draft
        self._author = author
        self._assigned_names = {_name_path(path) for write in draft.writes for path in write.touched}

    def combine(self, whole: Term, cut: Term, name: str = "", holder: Term | None = None) -> Term:
        """Return the value in which the author's cells are as in `cut`, and all others as in `whole`."""
        if whole is cut or (name and not any(_are_nested(name, assigned) for assigned in self._assigned_names)):
            return whole
        domain = whole.domain
        if isinstance(domain, Record):
            fields = (
                self.combine(t.field(whole, field), t.field(cut, field), f"{name}.{field}".lstrip("."), holder)
                for field in domain.fields
            )
            return t.node(Op.RECORD, domain, *fields)
        if isinstance(domain, Map) and self._exchange.parties.key_types.get(name):
            loop = self._draft.opened(every(domain.key), None)
            key = loop.variable
            return loop.closed(Op.MAPPED, domain, self.combine(t.entry(whole, key), t.entry(cut, key), name, key))
        is_authors = self._is_authors(name, None)
        for role in (self._exchange.caller, self._exchange.partner):
            if holder and name.partition(".")[0] == role.variable:
                is_held = t.equal(holder, self._draft.arguments[role.parameter])
                is_authors = t.choose(is_held, self._is_authors(name, role), is_authors)
        return t.choose(is_authors, cut, whole)

    def _is_authors(self, name: str, holder: PartyRole | None) -> Term:
        parties, action, *ends, _ = self._exchange
        if not parties.list_steps(action):
            problem = f"{action} never runs at the first bounds, where its lost messages are derived"
            raise self._exchange.build_refusal(problem, "Make it a branch of an action that runs there")
        answers = parties.compare_authors(action, ends, self._author, name, holder)
        if len(answers) > 1:
            problem = f"both actors of {action} may change {name}"
            raise self._exchange.build_refusal(problem, "Split the action at its request")
        return t.TRUE if True in answers else t.FALSE

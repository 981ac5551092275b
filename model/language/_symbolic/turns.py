"""A loop over a range of unknown size, without recursion: each value is that of the last turn that assigns it."""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations, takewhile
from typing import Any

from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.draft import Draft, Path
from tidegauge.model.language._symbolic.loops import Loop, quantified
from tidegauge.model.language._symbolic.scalars import every, wrap
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import Map, Record, Set


def run_turns(draft: Draft, over: Term, body: Callable[[Any], None]) -> bool:
    """Runs the body for each number in `over`, which starts at 0 and is not empty. Returns False, with no effect, if a
    turn may read what an earlier one assigned.

    A first turn suggests the *parts* of the state that the loop assigns. A second begins with an unknown in each part,
    and stands for every turn, for these reasons:

    1. A part is the same place in every turn. Its keys are terms over the state before the loop, without the loop's
       variable: `replicas[leader].positions` is a part, but `replicas[each].positions` is cut to `replicas`.
    2. The second turn assigns nothing outside the parts. By induction no turn does, so each begins in the state before
       the loop, with some values in the parts.
    3. A read through another key, such as `replicas[each].positions`, is a choice on whether the keys are equal. So it
       mentions the unknown of every part that it may reach.
    4. If a turn changes a map or a set only at its own number, no earlier turn has changed it there. Reading it there
       gives the value from before the loop.

    The loop is accepted only if no unknown is left in its guards, its checks and the values that it assigns.
    """
    loop = draft.opened(over, None)
    restore = draft._saved()
    start = draft.state
    key = loop.variable
    time = len(draft.writes)
    guards = len(draft.guard)
    checks = len(draft.checks)
    body(wrap(key))
    assigned = [each.path for each in draft.writes[time:]]
    replacing = [each for each in draft.writes[time:] if each.replaces is not t.FALSE]
    restore()
    paths = _outermost(assigned, lambda step: key not in step.free)
    if any(draft.overlap(*pair) is not t.FALSE for pair in combinations(paths, 2)):  # one unknown must hold both
        paths = _outermost(assigned, lambda step: step.op is Op.CONSTANT)
    so_far = {path: t.node(Op.SO_FAR, draft.at(start, path).domain, key, value=path) for path in paths}
    draft.writes += replacing  # as an earlier turn has
    for path, old in so_far.items():
        draft.state = draft._with(draft.state, path, old)
    body(wrap(key))
    if not all(any(each.path[: len(path)] == path for path in paths) for each in draft.writes[time:]):
        restore()
        return False
    own = {}  # the entries and members that only this turn assigns
    for path, old in so_far.items():
        if isinstance(old.domain, Map | Set) and _changes_only(key, draft.at(draft.state, path), old):
            read = t.entry if isinstance(old.domain, Map) else t.has
            own[read(old, key)] = read(draft.at(start, path), key)
    steps = {path: t.substitute(draft.at(draft.state, path), own) for path in paths}
    checked = draft.checks[checks:]
    conditions = [t.both(*draft.guard[guards:])]
    conditions = [t.substitute(each, own) for each in (*conditions, *(each.holds for each in checked))]
    restore()
    ends = {path: _end(draft, loop, steps[path], old, draft.at(start, path)) for path, old in so_far.items()}
    if any(each.op is Op.SO_FAR and each.value in so_far for each in t.walk([*conditions, *ends.values()])):
        return False
    required, *holding = (quantified(Op.ALL, [loop], each) for each in conditions)
    draft.checks += [each._replace(holds=holds) for each, holds in zip(checked, holding, strict=True)]
    draft.require(wrap(required))
    draft.writes += replacing  # so that an earlier reference to what they replace is refused
    for path, end in ends.items():
        draft.write(path, end)
    return True


def _outermost(paths: list[Path], is_kept: Callable[[Term], bool]) -> list[Path]:
    """Cuts each path before its first key that is not kept, and drops those that are then inside another."""
    cut = dict.fromkeys(tuple(takewhile(lambda step: isinstance(step, str) or is_kept(step), each)) for each in paths)
    return [path for path in cut if not any(path[:at] in cut for at in range(len(path)))]


def _changes_only(key: Term, new: Term, old: Term) -> bool:
    """Whether a new map or set can differ from the old one only at this key."""
    match new.op, new.args:
        case Op.IF, (_, then, otherwise):
            return _changes_only(key, then, old) and _changes_only(key, otherwise, old)
        case Op.PUT, (rest, at, _):
            return at is key and _changes_only(key, rest, old)
        case Op.UNION | Op.MINUS, (rest, members):
            return members.op is Op.SET and members.args == (key,) and _changes_only(key, rest, old)
    return new is old


def _end(draft: Draft, loop: Loop, step: Term, old: Term, start: Term) -> Term:
    """The value after the loop, if each turn makes `step` of `old`. It mentions `old` if turns depend on each other."""
    domain = start.domain
    key = loop.variable
    if isinstance(domain, Record):
        fields = (_end(draft, loop, *(t.field(each, name) for each in (step, old, start))) for name in domain.fields)
        return t.node(Op.RECORD, domain, *fields)
    if isinstance(domain, Map | Set):
        parts = draft.opened(every(domain.key if isinstance(domain, Map) else domain.element), None)
        at = parts.variable
        if step.op is Op.PUT and step.args[:2] == (old, key):  # simpler for the solver: one turn for each entry
            end = t.choose(t.has(loop.over, at), t.substitute(step.args[2], {key: at}), t.entry(start, at))
        else:
            end = _end(draft, loop, *(_part(each, at, old) for each in (step, old, start)))
        return parts.closed(Op.MAPPED if isinstance(domain, Map) else Op.FILTER, domain, end)
    assigns, value = _assignment(step, old, start)
    last = loop.closed(Op.LARGEST, t.INTEGER, t.choose(assigns, key, t.constant(-1)))
    if step.op is Op.IF and step.args[2] is old and _is_interval(step.args[0], key) and _counts(step.args[1], old, key):
        further = t.arithmetic(Op.SUBTRACT, last, key)
        return loop.first(step.args[0], t.substitute(step.args[1], {old: t.arithmetic(Op.ADD, start, further)}), start)
    return loop.first(t.equal(key, last), value, start)


def _is_interval(condition: Term, key: Term) -> bool:
    if condition.op in (Op.LESS, Op.AT_MOST):
        return all(each is key or key not in each.free for each in condition.args)
    return (
        all(_is_interval(each, key) for each in condition.args) if condition.op is Op.AND else key not in condition.free
    )


def _counts(value: Term, old: Term, key: Term) -> bool:
    """Whether this is `old + 1`, or the minimum of that and a limit."""
    parts = value.args if value.op is Op.MINIMUM else (value,)
    return [t.split(each) for each in parts if key in each.free] == [(old, 1)]


def _part(whole: Term, key: Term, old: Term) -> Term:
    """An entry of a map, or whether a set has a member."""
    match whole.op, whole.args:
        case Op.IF, (test, then, otherwise):
            return t.choose(test, _part(then, key, old), _part(otherwise, key, old))
        case Op.PUT, (rest, at, value):
            return t.choose(
                t.equal(key, at), t.substitute(value, {t.entry(old, at): t.entry(old, key)}), _part(rest, key, old)
            )
        case Op.UNION | Op.MINUS, (rest, members):
            return t.choose(t.has(members, key), t.TRUE if whole.op is Op.UNION else t.FALSE, _part(rest, key, old))
    return t.entry(whole, key) if isinstance(whole.domain, Map) else t.has(whole, key)


def _assignment(step: Term, old: Term, start: Term) -> tuple[Term, Term]:
    """Whether a turn assigns, and if so, what."""
    if step.op in (Op.AND, Op.OR) and old in step.args:
        rest = t.junction(step.op, (each for each in step.args if each is not old))
        return (rest, t.TRUE) if step.op is Op.OR else (t.negate(rest), t.FALSE)
    if step.op is Op.IF:
        then, otherwise = (_assignment(each, old, start) for each in step.args[1:])
        return t.choose(step.args[0], then[0], otherwise[0]), t.choose(step.args[0], then[1], otherwise[1])
    return (t.FALSE, start) if step is old else (t.TRUE, step)

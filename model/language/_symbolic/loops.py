"""Loops whose body runs once, with a variable, and the quantifiers that close it.

Python must never see the number of turns, for it would be one. So a range of unknown size can be iterated only by a
`for` clause of a generator expression that a quantifier itself is running. `list`, `enumerate`, `zip`, `*` and `for`
statements get the members of a range of known size, and are refused otherwise.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial, reduce
from types import FrameType, GeneratorType
from typing import Any, Final

from tidegauge.model.language._internal.containers import copy_of
from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.memory import Memory, seen_by
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import (
    COMPUTED,
    Choice,
    Refused,
    Value,
    pair,
    term_of,
    unsupported,
    wrap,
)
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language._syntax import bytecode
from tidegauge.model.language._syntax.sites import starts_clause
from tidegauge.model.language.domains import Scalar, Set
from tidegauge.model.language.scalars import Scalarlike, none

_QUANTIFY: Final = (
    "Give a generator expression directly to all_of, any_of, count, first, minimum or maximum, without [ ], * or "
    "enumerate. To change every entry of a map, write m.mapped(lambda key, value: ...)"
)


@dataclass
class Loop:
    variable: Term
    over: Term
    name: str = "each"

    def closed(self, op: Op, domain: Any, *args: Term) -> Term:
        return t.bind(op, domain, self.variable, self.name, self.over, *args)

    def first(self, condition: Term, value: Term, otherwise: Term) -> Term:
        return self.closed(Op.FIRST, value.domain, condition, value, otherwise)


def listed(over: Term) -> list[Term] | None:
    """The members of a range, unless they depend on a bound."""
    if over.op is Op.EVERY:
        return [t.constant(code, over.domain.element) for code in over.domain.element.codes()]
    if over.op is Op.RANGE and all(each.op is Op.CONSTANT for each in over.args):
        return [t.constant(code) for code in range(over.args[0].value, over.args[1].value)]
    if over.op is Op.UNION and over.args[0].op is Op.EVERY and over.args[1].op is Op.SET:  # an option
        return [*over.args[1].args, *(listed(over.args[0]) or ())]
    return None


def _version(table: Any) -> Term:
    """Its value, only to notice a change. That is no look at the numbers in it."""
    draft = symbolic_draft()
    seen = draft and draft.has_seen_numbers
    term: Term = table._term
    if draft:
        draft.has_seen_numbers = seen
    return term


class Span:
    """`item(x)` for each x of a range: what `log.offsets` and the keys of a map are."""

    __eq__: Any = unsupported("a comparison of two ranges")
    __hash__: Any = None

    def __init__(self, over: Term, item: Callable[..., Any] = lambda each: each, table: Any = None) -> None:
        self.over = over
        self.item = item
        self._table = table
        self._before = None if table is None else _version(table)

    def _stored(self, key: Any) -> Any:
        """A loop over `values()` sees changes, but an index or a slice gives what the list had when it was made."""
        if self._before and self._before is not _version(self._table):
            raise Refused("the map has changed since this list was made", "Write copy_of(m).values() or .items()")
        return self.item(key)

    def _copy_of(self) -> Span:
        """Each item is made when it is asked for, which is refused once the map has changed."""
        return Span(self.over, lambda key: copy_of(self._stored(key)))

    def __iter__(self) -> Iterator[Any]:
        return self.iterated_by(sys._getframe(1))

    def iterated_by(self, frame: FrameType) -> Iterator[Any]:
        site = frame.f_code, frame.f_lasti
        is_clause = starts_clause(frame) if symbolic_draft() else False
        if is_clause or (is_clause is None and bytecode.starts_loop(*site)):
            return self._turns(site, is_clause)
        return self._unrolled()

    def _members(self) -> list[Term]:
        members = listed(self.over)
        if members is None:
            raise Refused("this needs the number of values in a range that depends on the bounds", _QUANTIFY, self.over)
        return members

    def _unrolled(self) -> Iterator[Any]:
        return (self.item(wrap(each)) for each in self._members())

    def _turns(self, site: object, is_clause: bool | None) -> Iterator[Any]:
        draft = symbolic_draft()
        frame, loops = draft.quantifying[-1] if draft.quantifying else (None, [])
        caller = sys._getframe(1)
        is_quantified = frame is caller and (is_clause or bytecode.runs_clause(caller.f_code, caller.f_lasti))
        if not is_quantified or site in draft.unrolled:
            yield from self._unrolled()
            return
        own = self._loops(site)
        loops += own
        memory = Memory(seen_by(caller))
        yield self.item(*(wrap(each.variable) for each in own))
        del loops[-len(own) :]
        _want_unchanged(memory, own[0].variable)

    def _loops(self, site: object) -> list[Loop]:
        return [symbolic_draft().opened(self.over, site)]

    def __len__(self) -> int:
        return len(self._members())

    def __getitem__(self, at: Any) -> Any:
        if listed(self.over) is not None:
            return list(Span(self.over, self._stored)._unrolled())[at]
        low, high = self.over.args
        if low is not t.ZERO or (isinstance(at, slice) and at.step is not None):
            self._members()
        if not isinstance(at, slice):
            return self._stored(wrap(self._position(at)))
        start = self._position(0 if at.start is None else at.start)
        stop = high
        if at.stop is not None:
            stop = self._position(at.stop)
            variable, offset = t.split(stop)
            is_inside = variable is not t.ZERO and offset <= 1 and symbolic_draft().ranges[variable].args[1] is high
            stop = stop if is_inside else t.arithmetic(Op.MINIMUM, stop, high)
        return Span(t.node(Op.RANGE, self.over.domain, start, stop), self._stored)

    def _position(self, at: object) -> Term:
        """Python counts a negative position from the end."""
        rest, offset = t.split(term_of(at))
        over = symbolic_draft().ranges.get(rest)
        if offset < 0 or not (rest is t.ZERO or (over and over.op is Op.RANGE and over.args[0] is t.ZERO)):
            raise Refused("this position may be counted from an end that depends on the bounds", _QUANTIFY)
        return term_of(at)


def all_but(over: Term, member: Term) -> Term:
    return t.combine(Op.MINUS, over, t.node(Op.SET, over.domain, member))


class Pairs(Span):
    """`item(x, y)` for each two different members of a crowd."""

    def _loops(self, site: object) -> list[Loop]:
        first = symbolic_draft().opened(self.over, site)
        return [first, symbolic_draft().opened(all_but(self.over, first.variable), site)]


class Members(Span):
    """Ordinary staging gives an iterator, which has nothing left for a second loop."""

    __next__ = unsupported("next()")
    _is_used = False

    def _copy_of(self) -> Span:
        return self

    def iterated_by(self, frame: FrameType) -> Iterator[Any]:
        if self._is_used:
            raise Refused("an earlier loop has used these members up", "Call members() for each loop")
        self._is_used = True
        return super().iterated_by(frame)


def through(over: Term, function: Callable[[Any], Any], site: Any) -> Iterator[tuple[Loop | None, Term, Any]]:
    """The function's result for a variable or, if `site` has asked for values, for each member of the range."""
    draft = symbolic_draft()
    code: Any = site if isinstance(site, tuple) else getattr(site, "__code__", type(site))
    if code in draft.unrolled:
        yield from ((None, each, function(wrap(each))) for each in Span(over)._members())
        return
    loop = draft.opened(over, code)
    if getattr(code, "co_argcount", 0):
        loop.name = code.co_varnames[0].strip("_") or loop.name
    draft.quantifying.append((None, [loop]))
    memory = Memory(lambda: [function])
    result = function(wrap(loop.variable))
    _want_unchanged(memory, loop.variable)
    draft.quantifying.pop()
    yield loop, loop.variable, result


def _items(values: tuple[Any, ...]) -> Iterator[tuple[tuple[Loop, ...], Any]]:
    """What a quantifier is given, each with the loops around it."""
    for value in values:
        if isinstance(value, GeneratorType):
            yield from _generated(value)
        elif isinstance(value, Iterable) and not isinstance(value, Scalarlike):
            yield from _generated(each for each in value)  # type: ignore[arg-type]  # it is a generator object
        else:
            yield (), value


def _generated(generator: GeneratorType[Any, Any, Any]) -> list[tuple[tuple[Loop, ...], Any]]:
    draft = symbolic_draft()
    frame = generator.gi_frame
    found = []
    loops: list[Loop] = []
    draft.quantifying.append((frame, loops))
    for item in generator:
        if loops and frame:
            for name, value in frame.f_locals.items():
                for loop in loops:
                    if isinstance(value, Value) and vars(value).get("_term") is loop.variable:
                        loop.name = name.strip("_") or loop.name
        found.append((tuple(loops), item))
    draft.quantifying.pop()
    return found


def quantified(op: Op, loops: Iterable[Loop], body: Term) -> Term:
    trivial_body = t.TRUE if op is Op.ALL else t.FALSE
    for loop in reversed(list(loops)):
        if body is not trivial_body:
            body = loop.closed(op, t.BOOLEAN, body)
    return body


def all_of(*conditions: Any) -> Any:
    parts = (quantified(Op.ALL, loops, term_of(each, t.BOOLEAN)) for loops, each in _items(conditions))
    return wrap(t.junction(Op.AND, parts))


def any_of(*conditions: Any) -> Any:
    parts = (quantified(Op.ANY, loops, term_of(each, t.BOOLEAN)) for loops, each in _items(conditions))
    return wrap(t.junction(Op.OR, parts))


def implies(condition: Any, consequence: Any) -> Any:
    return wrap(t.implies(term_of(condition, t.BOOLEAN), term_of(consequence, t.BOOLEAN)))


def where(condition: Any, then: Any, otherwise: Any) -> Any:
    if isinstance(then, dict) and isinstance(otherwise, dict):
        return {name: where(condition, then[name], otherwise[name]) for name in then}
    return _either(partial(t.choose, term_of(condition, t.BOOLEAN)), then, otherwise)


def _either(choose: Callable[[Term, Term], Term], *values: Any) -> Any:
    term = choose(*pair(*(wrap(each.assigned) if isinstance(each, Choice) else each for each in values)))
    has_none = term.domain is t.INTEGER and any(each is none for each in values)
    is_choice = any(isinstance(each, Choice) or (has_none and not _begins_at_0(each)) for each in values)
    return Choice(term) if is_choice else wrap(term)


def _begins_at_0(value: object) -> bool:
    """Whether ordinary staging is known to have -1 for the none below this number."""
    if not isinstance(value, Scalarlike):
        return True
    term = term_of(value, t.INTEGER)
    origin = getattr(value, "_origin", None)
    if origin is COMPUTED:
        return False
    domain = origin if isinstance(origin, Scalar) else symbolic_draft().declared(term)
    return term_of(domain.without_none.low) is t.ZERO if domain else term.op is Op.LENGTH


def _only(loops: tuple[Loop, ...], what: str) -> Loop:
    if len(loops) > 1:
        needed = (each.variable for each in loops)
        raise Refused(f"{what} over two ranges at once has no symbolic form", "Use one `for` clause", *needed)
    return loops[0]


def count(*conditions: Any) -> Any:
    total = wrap(t.ZERO)
    for loops, each in _items(conditions):
        if loops:
            loop = _only(loops, "count()")
            members = loop.closed(Op.FILTER, Set(loop.over.domain.element), term_of(each, t.BOOLEAN))
            total += wrap(t.node(Op.SIZE, t.INTEGER, members))
        else:
            total += where(each, 1, 0)
    return total


def first(cases: Iterable[tuple[Any, Any]], *, otherwise: Any) -> Any:
    later: list[Term] = []
    for loops, (condition, value) in reversed(list(_items((cases,)))):
        if not loops:
            otherwise = where(condition, value, otherwise)
            continue
        loop = _only(loops, "first()")
        if loop.over.op is not Op.RANGE or loop.variable in later or isinstance(value, dict):
            raise Refused("this first() has no symbolic form", "Give one value for each number", loop.variable)
        later.append(loop.variable)
        otherwise = _either(partial(loop.first, term_of(condition, t.BOOLEAN)), value, otherwise)
    return copy_of(otherwise)


def _extreme(of_two: Op, of_all: Op, values: tuple[Any, ...]) -> Any:
    terms = []
    for loops, each in _items(values):
        term = term_of(each, t.INTEGER)
        for loop in reversed(loops):
            if loop.over.op is Op.RANGE and t.compare(Op.LESS, *loop.over.args) is not t.TRUE:
                raise Refused("this range may be empty", "Use the whole range, with where(...)", loop.variable)
            term = loop.closed(of_all, t.INTEGER, term)
        terms.append(term)
    return wrap(reduce(lambda a, b: t.arithmetic(of_two, a, b), terms), COMPUTED)


def minimum(*values: Any) -> Any:
    return _extreme(Op.MINIMUM, Op.SMALLEST, values)


def maximum(*values: Any) -> Any:
    return _extreme(Op.MAXIMUM, Op.LARGEST, values)


def _want_unchanged(memory: Memory, variable: Term) -> None:
    """The one turn that is staged must stand for all."""
    if memory.has_changed() or memory.has_iterator():
        instead = "Compute each item from the loop's variable alone, without next(), append() or nonlocal"
        raise Refused("this loop may keep a Python value from one turn to the next", instead, variable)

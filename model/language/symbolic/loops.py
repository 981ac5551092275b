"""Turns a model's loops into "for all" and "exists" formulas, when the number of iterations is unknown.

A proof for all sizes runs the model without knowing how long a log is. In `all_of(log[i] > 0 for i in log.offsets)`,
the offsets are then a `Span`, which yields a single variable in place of numbers. The body runs once, and `all_of`
turns its result into "for all i in offsets: log[i] > 0". `any_of`, `count`, `first`, `minimum` and `maximum` work
alike, and all are called quantifiers here.

The trick would give wrong answers if Python could count the iterations, as in `len(list(log.offsets))`. So a span
inspects its caller, and yields a variable only to a generator expression that a quantifier is running. Other callers
get the real members, or the error `Refused` if their number is unknown.

The span and the quantifier meet through the draft, the record of the function being run. In the example:

1. Python calls `iter(log.offsets)`. `iterated_by` sees that a `for` clause is asking, and returns `_iterate_clause`.
2. `all_of` calls `_run_generator`, which pushes the generator's frame and an empty list on `draft.quantifying`.
3. `_iterate_clause` is advanced by that very frame. So it adds a new `Loop` to the list, and yields its variable i.
4. `all_of` gets `log[i] > 0` together with that list, and binds i.

`Refused(problem, advice, variable)` asks for a retry. If the variable has a known number of values, the model's
function runs again with the loop's position in the code (its site) in `draft.unrolled`, and step 3 yields the real
members.

Formulas are trees of `Term`. `wrap` gives a term Python's operators for the model's code, and `term_of` unwraps it.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial, reduce
from types import FrameType, GeneratorType
from typing import Any, Final

from tidegauge.model.language.domains import Scalar, Set
from tidegauge.model.language.scalars import Scalarlike, none
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.staging.heap_snapshot import HeapSnapshot, make_root_reader
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import (
    COMPUTED,
    Choice,
    Refused,
    Value,
    term_of,
    to_common_terms,
    unsupported,
    wrap,
)
from tidegauge.model.language.symbolic.terms import Op, Term
from tidegauge.model.language.syntax import bytecode
from tidegauge.model.language.syntax.sites import starts_clause
from tidegauge.model.language.values.containers import copy_of

_USE_A_QUANTIFIER: Final = (
    "Give a generator expression directly to all_of, any_of, count, first, minimum or maximum, without [ ], * or "
    "enumerate. To change every entry of a map, write m.mapped(lambda key, value: ...)"
)


@dataclass
class Loop:
    """A variable that ranges over the set `over`, and is not bound yet. `name` is how exports will spell it."""

    variable: Term
    over: Term
    name: str = "each"

    def closed(self, op: Op, domain: Any, *args: Term) -> Term:
        """Return the term that binds the variable in `args`, with a binder such as `Op.ALL`."""
        return t.bind(op, domain, self.variable, self.name, self.over, *args)

    def first(self, condition: Term, value: Term, otherwise: Term) -> Term:
        return self.closed(Op.FIRST, value.domain, condition, value, otherwise)


def enumerate_range(over: Term) -> list[Term] | None:
    """List the members of a range, or return None if they depend on a bound."""
    # `EVERY` is a whole domain of names or Booleans. `RANGE` has the operands (start, end), without the end.
    if over.op is Op.EVERY:
        return [t.constant(code, over.domain.element) for code in over.domain.element.codes()]
    if over.op is Op.RANGE and all(limit.op is Op.CONSTANT for limit in over.args):
        return [t.constant(code) for code in range(over.args[0].value, over.args[1].value)]
    if over.op is Op.UNION and over.args[0].op is Op.EVERY and over.args[1].op is Op.SET:  # an option
        return [*over.args[1].args, *(enumerate_range(over.args[0]) or ())]
    return None


def _peek_term(table: Any) -> Term:
    """Return a map's current term, only to notice a later change.

    Reading a term sets `has_seen_numbers`, which says that the model's code may depend on a bound. This read is not the
    model's, so the flag is restored.
    """
    draft = symbolic_draft()
    had_seen_numbers = draft and draft.has_seen_numbers
    term: Term = table._term
    if draft:
        draft.has_seen_numbers = had_seen_numbers
    return term


class Span:
    """A lazy list with `item(x)` for each x of the range `over`, such as `log.offsets` or the values of a map."""

    __eq__: Any = unsupported("a comparison of two ranges")
    __hash__: Any = None

    def __init__(self, over: Term, item: Callable[..., Any] = lambda member: member, table: Any = None) -> None:
        self.over = over
        self.item = item
        # If the items come from a map, remember its present value, so that a later change can be noticed.
        self._table = table
        self._before = None if table is None else _peek_term(table)

    def _get_original_item(self, key: Any) -> Any:
        """A loop over `values()` sees changes, but an index or a slice gives what the list had when it was made."""
        if self._before and self._before is not _peek_term(self._table):
            raise Refused("the map has changed since this list was made", "Write copy_of(m).values() or .items()")
        return self.item(key)

    def _copy_of(self) -> Span:
        """Implement the language's `copy_of(span)`. Items are copied on demand, and refused once the map changes."""
        return Span(self.over, lambda key: copy_of(self._get_original_item(key)))

    def __iter__(self) -> Iterator[Any]:
        return self.iterated_by(sys._getframe(1))

    def iterated_by(self, frame: FrameType) -> Iterator[Any]:
        """Return an iterator for the code in this frame. Only a generator's `for` clause may get a variable."""
        site = frame.f_code, frame.f_lasti
        is_clause = starts_clause(frame) if symbolic_draft() else False
        if is_clause:
            return self._iterate_clause(site, is_known_clause=True)
        # None means that the source cannot tell, as for code from `exec`. The bytecode shows now that some loop starts,
        # and only at its first item whether that loop is a generator's clause.
        if is_clause is None and bytecode.starts_loop(*site):
            return self._iterate_clause(site, is_known_clause=False)
        return self._unroll()

    def _members(self) -> list[Term]:
        members = enumerate_range(self.over)
        if members is None:
            raise Refused(
                "this needs the number of values in a range that depends on the bounds", _USE_A_QUANTIFIER, self.over
            )
        return members

    def _unroll(self) -> Iterator[Any]:
        return (self.item(wrap(member)) for member in self._members())

    def _iterate_clause(self, site: object, is_known_clause: bool) -> Iterator[Any]:
        """Yield one item with fresh variables if a quantifier is running the caller, and otherwise every member."""
        draft = symbolic_draft()
        frame, open_loops = draft.quantifying[-1] if draft.quantifying else (None, [])
        caller = sys._getframe(1)
        # The item must go straight to a `for` clause of that generator, and not to a helper such as `enumerate`.
        is_quantified = frame is caller and (is_known_clause or bytecode.runs_clause(caller.f_code, caller.f_lasti))
        if not is_quantified or site in draft.unrolled:
            yield from self._unroll()
            return
        new_loops = self._open_loops(site)
        open_loops += new_loops
        # The body runs during the `yield`. The snapshot shows whether it changed any Python object.
        snapshot = HeapSnapshot(make_root_reader(caller))
        yield self.item(*(wrap(loop.variable) for loop in new_loops))
        del open_loops[-len(new_loops) :]
        _require_no_side_effect(snapshot, new_loops[0].variable)

    def _open_loops(self, site: object) -> list[Loop]:
        return [symbolic_draft().opened(self.over, site)]

    def __len__(self) -> int:
        return len(self._members())

    def __getitem__(self, index: Any) -> Any:
        if enumerate_range(self.over) is not None:
            return list(Span(self.over, self._get_original_item)._unroll())[index]
        # The size is unknown. An index is then its own member, provided that the range starts at 0.
        low, high = self.over.args
        if low is not t.ZERO or (isinstance(index, slice) and index.step is not None):
            # This raises `Refused`, since the size is unknown.
            self._members()
        if not isinstance(index, slice):
            position = self._check_position(index)
            if position.op is Op.CONSTANT:
                symbolic_draft().check(t.compare(Op.LESS, position, high), "reads beyond the end of a range")
            return self._get_original_item(wrap(position))
        start = self._check_position(0 if index.start is None else index.start)
        stop = high
        if index.stop is not None:
            stop = self._check_position(index.stop)
            # If i ranges below the same end, neither `[:i]` nor `[:i + 1]` needs to be cut off at that end.
            variable, offset = t.split_offset(stop)
            is_inside = variable is not t.ZERO and offset <= 1 and symbolic_draft().ranges[variable].args[1] is high
            stop = stop if is_inside else t.arithmetic(Op.MINIMUM, stop, high)
        return Span(t.node(Op.RANGE, self.over.domain, start, stop), self._get_original_item)

    def _check_position(self, index: object) -> Term:
        """Return an index as a term. Refuse one that may be negative, which Python would count from the unknown end."""
        # Split `i + 1` into `i` and 1. Accept a constant from 0 up, plus at most a variable whose range starts at 0.
        base, offset = t.split_offset(term_of(index))
        over = symbolic_draft().ranges.get(base)
        if offset < 0 or not (base is t.ZERO or (over and over.op is Op.RANGE and over.args[0] is t.ZERO)):
            raise Refused("this position may be counted from an end that depends on the bounds", _USE_A_QUANTIFIER)
        return term_of(index)


def all_but(over: Term, member: Term) -> Term:
    return t.combine(Op.MINUS, over, t.node(Op.SET, over.domain, member))


class Pairs(Span):
    """A lazy list with `item(x, y)` for every two different replicas, whose number is unknown."""

    def _open_loops(self, site: object) -> list[Loop]:
        outer_loop = symbolic_draft().opened(self.over, site)
        return [outer_loop, symbolic_draft().opened(all_but(self.over, outer_loop.variable), site)]


class Members(Span):
    """The result of a set's `members()`. With known bounds that is an iterator, so this too can be used only once."""

    __next__ = unsupported("next()")
    _is_used = False

    def _copy_of(self) -> Span:
        return self

    def iterated_by(self, frame: FrameType) -> Iterator[Any]:
        if self._is_used:
            raise Refused("an earlier loop has used these members up", "Call members() for each loop")
        self._is_used = True
        return super().iterated_by(frame)


# Quantifiers


def apply_over_range(over: Term, function: Callable[[Any], Any], site: Any) -> Iterator[tuple[Loop | None, Term, Any]]:
    """Yield (loop, argument, result) once for a fresh variable or, if the site is unrolled, for each member."""
    draft = symbolic_draft()
    # If the site is a function, its code identifies the loop, since a lambda is a new object in each run.
    code: Any = site if isinstance(site, tuple) else getattr(site, "__code__", type(site))
    if code in draft.unrolled:
        yield from ((None, member, function(wrap(member))) for member in Span(over)._members())
        return
    loop = draft.opened(over, code)
    if getattr(code, "co_argcount", 0):
        loop.name = code.co_varnames[0].strip("_") or loop.name
    # While this entry is there, the draft refuses assignments and `require`.
    draft.quantifying.append((None, [loop]))
    snapshot = HeapSnapshot(lambda: [function])
    result = function(wrap(loop.variable))
    _require_no_side_effect(snapshot, loop.variable)
    draft.quantifying.pop()
    yield loop, loop.variable, result


def _collect_arguments(values: tuple[Any, ...]) -> Iterator[tuple[tuple[Loop, ...], Any]]:
    """Yield each value that a quantifier is given, with the loops that are open around it."""
    for value in values:
        if isinstance(value, GeneratorType):
            yield from _run_generator(value)
        elif isinstance(value, Iterable) and not isinstance(value, Scalarlike):
            yield from _run_generator(each for each in value)  # type: ignore[arg-type]  # it is a generator object
        else:
            yield (), value


def _run_generator(generator: GeneratorType[Any, Any, Any]) -> list[tuple[tuple[Loop, ...], Any]]:
    """Collect a generator's items with their open loops, and name each loop after the generator's own variable."""
    draft = symbolic_draft()
    frame = generator.gi_frame
    items = []
    loops: list[Loop] = []
    draft.quantifying.append((frame, loops))
    for item in generator:
        if loops and frame:
            for name, value in frame.f_locals.items():
                for loop in loops:
                    if isinstance(value, Value) and vars(value).get("_term") is loop.variable:
                        loop.name = name.strip("_") or loop.name
        items.append((tuple(loops), item))
    draft.quantifying.pop()
    return items


def quantify_loops(op: Op, loops: Iterable[Loop], body: Term) -> Term:
    """Bind the loops' variables with `Op.ALL` or `Op.ANY`. Only a body that agrees with an empty range needs none."""
    trivial_body = t.TRUE if op is Op.ALL else t.FALSE
    for loop in reversed(list(loops)):
        if body is not trivial_body:
            body = loop.closed(op, t.BOOLEAN, body)
    return body


def all_of(*conditions: Any) -> Any:
    parts = (
        quantify_loops(Op.ALL, loops, term_of(condition, t.BOOLEAN))
        for loops, condition in _collect_arguments(conditions)
    )
    return wrap(t.junction(Op.AND, parts))


def any_of(*conditions: Any) -> Any:
    parts = (
        quantify_loops(Op.ANY, loops, term_of(condition, t.BOOLEAN))
        for loops, condition in _collect_arguments(conditions)
    )
    return wrap(t.junction(Op.OR, parts))


def implies(condition: Any, consequence: Any) -> Any:
    return wrap(t.implies(term_of(condition, t.BOOLEAN), term_of(consequence, t.BOOLEAN)))


def where(condition: Any, then: Any, otherwise: Any) -> Any:
    if isinstance(then, dict) and isinstance(otherwise, dict):
        return {name: where(condition, then[name], otherwise[name]) for name in then}
    return _choose_value(partial(t.choose, term_of(condition, t.BOOLEAN)), then, otherwise)


def _choose_value(choose: Callable[[Term, Term], Term], *values: Any) -> Any:
    """Choose between two values, either of which may be `none`.

    `none` is stored as a number. Here that is always -1, but with known bounds it is one below the other value's range.
    Where the two could disagree, as in `where(found, offset + 1, none)`, return a `Choice`, which refuses every use
    except assignment.
    """
    term = choose(*to_common_terms(*(wrap(value.assigned) if isinstance(value, Choice) else value for value in values)))
    has_none = term.domain is t.INTEGER and any(value is none for value in values)
    is_choice = any(isinstance(value, Choice) or (has_none and not _begins_at_0(value)) for value in values)
    return Choice(term) if is_choice else wrap(term)


def _begins_at_0(value: object) -> bool:
    """Return whether the number's range is known to begin at 0, so that with known bounds none would be -1 too."""
    if not isinstance(value, Scalarlike):
        return True  # a Python number has no range, and `where(found, 5, none)` uses -1 with known bounds too
    term = term_of(value, t.INTEGER)
    # The origin is the domain that the value was read from, or `COMPUTED` for a result of arithmetic.
    origin = getattr(value, "_origin", None)
    if origin is COMPUTED:
        return False
    domain = origin if isinstance(origin, Scalar) else symbolic_draft().declared(term)
    return term_of(domain.without_none.low) is t.ZERO if domain else term.op is Op.LENGTH


def _require_one_loop(loops: tuple[Loop, ...], operation: str) -> Loop:
    if len(loops) > 1:
        variables = (loop.variable for loop in loops)
        raise Refused(f"{operation} over two ranges at once has no symbolic form", "Use one `for` clause", *variables)
    return loops[0]


def count(*conditions: Any) -> Any:
    total = wrap(t.ZERO)
    for loops, condition in _collect_arguments(conditions):
        if loops:
            loop = _require_one_loop(loops, "count()")
            # The count is the size of the set of those values that satisfy the condition.
            members = loop.closed(Op.FILTER, Set(loop.over.domain.element), term_of(condition, t.BOOLEAN))
            total += wrap(t.node(Op.SIZE, t.INTEGER, members))
        else:
            total += where(condition, 1, 0)
    return total


def first(cases: Iterable[tuple[Any, Any]], *, otherwise: Any) -> Any:
    """Return the value of the first case whose condition holds, as an if-then-else chain built from its end."""
    used_variables: list[Term] = []
    for loops, (condition, value) in reversed(list(_collect_arguments((cases,)))):
        if not loops:
            otherwise = where(condition, value, otherwise)
            continue
        loop = _require_one_loop(loops, "first()")
        # The term picks the least number that passes, so it needs an ordered range with one case for each number.
        if loop.over.op is not Op.RANGE or loop.variable in used_variables or isinstance(value, dict):
            raise Refused("this first() has no symbolic form", "Give one value for each number", loop.variable)
        used_variables.append(loop.variable)
        otherwise = _choose_value(partial(loop.first, term_of(condition, t.BOOLEAN)), value, otherwise)
    return copy_of(otherwise)


def _min_or_max(binary_op: Op, binder_op: Op, values: tuple[Any, ...]) -> Any:
    """Return a minimum or maximum. `binder_op` takes it over a loop, and `binary_op` between two arguments."""
    terms = []
    for loops, number in _collect_arguments(values):
        term = term_of(number, t.INTEGER)
        for loop in reversed(loops):
            # An empty range has no extreme value, so its start must be known to lie below its end.
            if loop.over.op is Op.RANGE and t.compare(Op.LESS, *loop.over.args) is not t.TRUE:
                raise Refused("this range may be empty", "Use the whole range, with where(...)", loop.variable)
            term = loop.closed(binder_op, t.INTEGER, term)
        terms.append(term)
    return wrap(reduce(lambda a, b: t.arithmetic(binary_op, a, b), terms), COMPUTED)


def minimum(*values: Any) -> Any:
    return _min_or_max(Op.MINIMUM, Op.SMALLEST, values)


def maximum(*values: Any) -> Any:
    return _min_or_max(Op.MAXIMUM, Op.LARGEST, values)


def _require_no_side_effect(snapshot: HeapSnapshot, variable: Term) -> None:
    """Refuse a body that may have changed a Python object, since its single run must stand for every iteration."""
    if snapshot.has_changed() or snapshot.has_iterator():
        instead = "Compute each item from the loop's variable alone, without next(), append() or nonlocal"
        raise Refused("this loop may keep a Python value from one turn to the next", instead, variable)

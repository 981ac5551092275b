"""From terms of the symbolic form to formulas, and to `trees` of them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache, reduce
from typing import Any, Final

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.trees import (
    HOLE,
    LENGTH,
    Key,
    Tree,
    choose,
    entry,
    hole_above,
    mapped,
    put,
)
from tidegauge.model.errors import ModelError
from tidegauge.model.language._symbolic import BINDERS, Op, Term, term_of
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import BOOL, INT, Domain, Map, Record, Scalar, Sequence, Set


def unsupported(what: str) -> ModelError:
    instead = "Use a proof with bounds or, if this is custom code, write it differently"
    return ModelError(f"a proof for all sizes cannot handle {what}", instead=instead)


def number(limit: Any) -> Formula:
    """A limit of a domain."""
    return f.constant(limit) if isinstance(limit, int) else _limit(term_of(limit))


@lru_cache(maxsize=1_000)
def _limit(term: Term) -> Formula:
    made: Formula = Lowering({})(term)
    return made


def limits(domain: Scalar) -> tuple[Formula, Formula]:
    return number(domain.low), f.add(number(domain.high), f.ONE)


def sort_in(domain: Scalar) -> str:
    return INT if domain._is_crowd else domain.sort


def bound_on(limit: Any) -> str:
    """The name of a bound that a limit depends on, if any."""
    return next((each.value.name for each in f.walk([number(limit)]) if each.kind is f.BOUND), "")


def keys_of(domain: Scalar) -> list[Any]:
    return [HOLE] if bound_on(domain.high) or bound_on(domain.low) else [Key(domain.sort, n) for n in domain.codes()]


def members_of(element: Scalar) -> list[Any]:
    """A computed set may hold none, or any number, whatever its domain."""
    first = 0 if element.sort == BOOL else -1
    return [HOLE] if sort_in(element) == INT else [Key(element.sort, code) for code in range(first, element.high + 1)]


def set_of(element: Scalar, is_member: Formula) -> Tree:
    """The numbers, or the members of a crowd, that make a formula true in the place of `HOLE`."""
    if not element._is_crowd:
        return {HOLE: is_member}
    index, (low, high) = f.fresh(CROWD), limits(element)
    counted = _given_range(f.put(is_member, HOLE, index), index, low, high)
    return {HOLE: is_member, LENGTH: f.bind(f.COUNT, index, low, high, counted)}


def _given_range(holds: Formula, index: Formula, low: Formula, high: Formula) -> Formula:
    known = f.conjuncts(f.within(index, low, high))
    return f.both(*(each for each in f.conjuncts(holds) if each not in known))


def lowest(domain: Domain) -> Tree:
    match domain:
        case Record(fields=fields):
            return {name: lowest(part) for name, part in fields.items()}
        case Map(key, value):
            return dict.fromkeys(keys_of(key), lowest(value))
        case Set(element) if element._is_crowd:
            return set_of(element, f.FALSE)
        case Set(element):
            return dict.fromkeys(members_of(element), f.FALSE)
        case Sequence(slot=slot):
            return {LENGTH: f.ZERO, HOLE: lowest(slot)}
    return number(domain.low) if sort_in(domain) == INT else f.constant(domain.low, domain.sort)


def has(members: Tree, item: Formula) -> Formula:
    if HOLE in members:
        return f.put(members[HOLE], HOLE, item)
    return f.either(*(f.both(f.equal(item, key.formula), flag) for key, flag in members.items()))


def equal(domain: Domain, one: Tree, other: Tree) -> Formula:
    if isinstance(domain, Scalar):
        return f.equal(one, other)
    if isinstance(domain, Record):
        return f.both(*(equal(part, one[name], other[name]) for name, part in domain.fields.items()))
    if isinstance(domain, Set) and HOLE not in one:
        return f.both(*(f.equal(one[key], other[key]) for key in one))
    if isinstance(domain, Sequence):
        same = each_key(one, bound_on(domain.capacity), f.ZERO, one[LENGTH], equal(domain.slot, one[HOLE], other[HOLE]))
        return f.both(f.equal(one[LENGTH], other[LENGTH]), same)
    if isinstance(domain, Set):
        return each_key(one, bound_on(domain.element.high), *limits(domain.element), f.equal(one[HOLE], other[HOLE]))
    parts = f.both(*(equal(domain.value, one[key], other[key]) for key in one))
    return each_key(one, bound_on(domain.key.high), *limits(domain.key), parts) if HOLE in one else parts


def each_key(whole: Tree, up_to: str, low: Formula, high: Formula, holds: Formula) -> Formula:
    return f.for_all(up_to, low, high, lambda index: f.put(holds, hole_above(whole[HOLE]), index))


def _total(flags: Iterator[Formula]) -> Formula:
    return reduce(f.add, (f.choose(each, f.ONE, f.ZERO) for each in flags), f.ZERO)


@lru_cache(maxsize=10_000)
def _want_no_strays(term: Term) -> None:
    """A comparison or quantifier looks at a set of numbers only within its domain, so it must have no other member."""
    if term.op in (Op.SET, Op.RANGE, Op.VARIABLE) and _is_of_numbers(term) and (term.args or term.op is Op.VARIABLE):
        raise unsupported("a comparison or quantifier over a computed set of numbers")
    for arg in term.args[term.op is Op.MAPPED or term.op is Op.FIRST :]:
        if not isinstance(arg.domain, Scalar):
            _want_no_strays(arg)


def _is_of_numbers(term: Term) -> bool:
    return isinstance(term.domain, Set) and term.domain.element.sort == INT


class Lowering:
    """Terms in one state, which has a tree for each variable. `ranges` has the limits of free variables."""

    def __init__(self, state: Tree, after: Tree = None) -> None:
        self.state, self.after = state, after
        self.ranges: dict[Formula, tuple[Formula, Formula]] = {}
        self._memo: dict[object, tuple[Tree, object]] = {}

    def __call__(self, term: Term, given: Mapping[Any, Tree] | None = None) -> Tree:
        given = given or {}
        values = [(given[each], given.get((each,))) for each in term.free]
        key = (term, *((id(value), id(so_far)) for value, so_far in values))
        if key not in self._memo:
            made = self._bound(term, given) if term.op in BINDERS else self._plain(term, given)
            self._memo[key] = made, values  # kept alive, since the key has their addresses
        return self._memo[key][0]

    def _inside(self, index: Formula, low: Formula, high: Formula) -> Formula:
        known_low, known_high = self.ranges.get(index, (None, None))
        above = f.TRUE if known_low is not None and f.at_most(low, known_low) is f.TRUE else f.at_most(low, index)
        below = f.TRUE if known_high is not None and f.at_most(known_high, high) is f.TRUE else f.less(index, high)
        return f.both(above, below)

    def _plain(self, term: Term, given: Mapping[Any, Tree]) -> Tree:
        op, domain = term.op, term.domain
        if op is Op.FIELD and term.args[0].op is Op.ENTRY and term.args[0].args[0].domain.key._is_crowd:
            return self._field(term.value, term.args[0], given)
        args = [self(arg, given) for arg in term.args]
        match op:
            case Op.CONSTANT:
                return f.constant(term.value, sort_in(domain))
            case Op.BOUND:
                return f.node(f.BOUND, INT, (), term.value)
            case Op.VARIABLE | Op.SO_FAR:
                return given[term if op is Op.VARIABLE else (term.args[0],)]
            case Op.STATE | Op.NEXT:
                return (self.state if op is Op.STATE else self.after)[term.value]
            case Op.EQUAL:
                _want_no_strays(term)
                return equal(term.args[0].domain, *args)
            case Op.AT_MOST if args[0] is f.ZERO and self.ranges.get(args[1], (None,))[0] is f.ZERO:
                return f.TRUE
            case Op.MULTIPLY:
                return _product(*args)
            case Op.ENTRY | Op.ELEMENT:
                return self._part(term.args[0].domain, *args)
            case Op.SIZE if HOLE in args[0]:
                if LENGTH not in args[0]:
                    raise unsupported("the size of a set of numbers")
                return args[0][LENGTH]
            case Op.SET | Op.RANGE | Op.UNION | Op.INTERSECTION | Op.MINUS if domain.element._is_crowd:
                return set_of(domain.element, self._membership(term, args))
        return _SCALAR[op](*args) if op in _SCALAR else _container(term, args)

    def _membership(self, term: Term, args: list[Tree]) -> Formula:
        """No set of a crowd has a member outside it, which a count or a quantifier would miss."""
        if term.op is Op.RANGE:
            return f.within(HOLE, *args)
        if term.op is not Op.SET:
            combined: Formula = _SCALAR[term.op](*(each[HOLE] for each in args))
            return combined
        if any(self._inside(each, *limits(term.domain.element)) is not f.TRUE for each in args):
            raise unsupported("a set of replicas that may hold None, unless their number is known")
        return f.either(*(f.equal(each, HOLE) for each in args))

    def _field(self, name: str, read: Term, given: Mapping[Any, Tree]) -> Tree:
        """Of a map's entry. To lower the other fields would take ten times as long."""
        table, key = read.args
        record, at = self(table, given)[HOLE], self(key, given)
        found, is_inside = put(record[name], hole_above(record), at), self._inside(at, *limits(table.domain.key))
        return found if is_inside is f.TRUE else choose(is_inside, found, lowest(table.domain.value.fields[name]))

    def _part(self, domain: Map | Sequence, whole: Tree, key: Formula) -> Tree:
        if isinstance(domain, Sequence):
            return choose(self._inside(key, f.ZERO, whole[LENGTH]), entry(whole, key), lowest(domain.slot))
        if HOLE in whole:
            return choose(self._inside(key, *limits(domain.key)), entry(whole, key), lowest(domain.value))
        if key.kind is f.CONSTANT and (key.sort, key.value) in whole:
            return whole[key.sort, key.value]
        found = lowest(domain.value)
        for each, value in whole.items():
            found = choose(f.equal(key, each.formula), value, found)
        return found

    def _bound(self, term: Term, given: Mapping[Any, Tree]) -> Tree:
        over, variable, element = term.args[0], term.value, term.args[0].domain.element
        members = self(over, given)
        if HOLE not in members:
            return self._unrolled(term, given, {key: flag for key, flag in members.items() if flag is not f.FALSE})
        if over.op is Op.RANGE:
            (low, high), members = (self(each, given) for each in over.args), {HOLE: f.TRUE}
        else:
            _want_no_strays(over)
            low, high = limits(element)
        if low.kind is high.kind is f.CONSTANT and (term.op is not Op.MAPPED or HOLE not in keys_of(element)):
            keys = (Key(INT, code) for code in range(low.value, high.value))
            return self._unrolled(term, given, {key: has(members, key.formula) for key in keys})
        if term.op is Op.FOLD:
            raise unsupported("a loop over a bound whose turns depend on each other")
        index = f.fresh(bound_on(element.high))
        self.ranges[index] = low, high
        inner = {**given, variable: index}
        body, is_member = self(term.args[1], inner), has(members, index)
        is_member = _given_range(is_member, index, low, high) if element._is_crowd else is_member
        if term.op in (Op.ALL, Op.ANY):
            sign = f.negate if term.op is Op.ANY else f.both
            return sign(f.bind(f.ALL, index, low, high, f.implies(is_member, sign(body))))
        if term.op is Op.MAPPED:
            return {HOLE: put(body, index, hole_above(body))}
        if term.op is Op.FILTER:
            return set_of(element, f.put(f.both(f.within(index, low, high), is_member, body), index, HOLE))
        if term.op is Op.FIRST:
            at = f.bind(f.LEAST, index, low, high, body)
            return choose(f.at_most(low, at), put(self(term.args[2], inner), index, at), self(term.args[3], given))
        return f.put(body, index, f.bind(f.BEST, index, low, high, body if term.op is Op.LARGEST else f.negative(body)))

    def _unrolled(self, term: Term, given: Mapping[Any, Tree], members: Mapping[Key, Formula]) -> Tree:
        op, variable = term.op, term.value

        def at(key: Key, arg: int = 1, so_far: Tree = None) -> Tree:
            return self(term.args[arg], {**given, variable: key.formula, (variable,): so_far})

        if op is Op.FOLD:
            return reduce(lambda so_far, key: at(key, 1, so_far), members, self(term.args[2], given))
        if op is Op.FIRST:
            return reduce(
                lambda rest, key: choose(at(key), at(key, 2), rest), [*members][::-1], self(term.args[3], given)
            )
        if op is Op.ALL:
            return f.both(*(f.implies(flag, at(key)) for key, flag in members.items()))
        if op is Op.ANY:
            return f.either(*(f.both(flag, at(key)) for key, flag in members.items()))
        if op is Op.FILTER:
            return _set(term.domain, [(key.formula, f.both(flag, at(key))) for key, flag in members.items()])
        if op is Op.MAPPED:
            return {key: at(key) for key in keys_of(term.domain.key)}
        return reduce(_SCALAR[Op.MAXIMUM if op is Op.LARGEST else Op.MINIMUM], map(at, members))


def _product(one: Formula, other: Formula) -> Formula:
    factor, rest = (one, other) if one.kind is f.CONSTANT else (other, one)
    if factor.kind is not f.CONSTANT or abs(factor.value) > 64:
        raise unsupported("a product, unless one factor is a small constant")
    return reduce(f.add, [rest if factor.value > 0 else f.negative(rest)] * abs(factor.value), f.ZERO)


def _set(domain: Set, items: list[tuple[Formula, Formula]]) -> Tree:
    """The set of some items, each under its condition."""
    return {
        key: f.either(*(f.both(flag, f.equal(item, key if key is HOLE else key.formula)) for item, flag in items))
        for key in members_of(domain.element)
    }


_SCALAR: Final[dict[Op, Callable[..., Tree]]] = {
    Op.NOT: f.negate,
    Op.AND: f.both,
    Op.OR: f.either,
    Op.IMPLIES: f.implies,
    Op.IF: choose,
    Op.LESS: f.less,
    Op.AT_MOST: f.at_most,
    Op.ADD: f.add,
    Op.SUBTRACT: lambda a, b: f.add(a, f.negative(b)),
    Op.MINIMUM: lambda a, b: f.choose(f.less(b, a), b, a),
    Op.MAXIMUM: lambda a, b: f.choose(f.less(a, b), b, a),
    Op.HAS: has,
    Op.UNION: lambda a, b: mapped(f.either, a, b),
    Op.INTERSECTION: lambda a, b: mapped(f.both, a, b),
    Op.MINUS: lambda a, b: mapped(lambda x, y: f.both(x, f.negate(y)), a, b),
    Op.SIZE: lambda members: _total(members.values()),
    Op.LENGTH: lambda sequence: sequence[LENGTH],
    Op.RANGE: lambda low, high: {HOLE: f.within(HOLE, low, high)},
}


def _appended(sequence: Tree, element: Tree) -> Tree:
    length = sequence[LENGTH]
    return {LENGTH: f.add(length, f.ONE), HOLE: choose(f.equal(hole_above(element), length), element, sequence[HOLE])}


def _with_entry(domain: Map, table: Tree, at: Formula, new: Tree) -> Tree:
    if HOLE not in table:
        return {key: choose(f.equal(key.formula, at), new, table[key]) for key in table}
    hole = hole_above(new)

    def leaf(now: Formula, old: Formula) -> Formula:
        is_kept = domain.key._is_crowd and f.put(old, hole, at) is now  # so lemmas about it need no proof
        return old if is_kept else f.choose(f.equal(hole, at), now, old)

    return {HOLE: mapped(leaf, new, table[HOLE])}


def _container(term: Term, args: list[Tree]) -> Tree:
    domain = term.domain
    match term.op:
        case Op.LOWEST | Op.SEQUENCE:
            return reduce(_appended, args, lowest(domain))
        case Op.RECORD:
            return dict(zip(domain.fields, args, strict=True))
        case Op.FIELD:
            return args[0][term.value]
        case Op.WITH:
            return {**args[0], term.value: args[1]}
        case Op.PUT:
            return _with_entry(domain, *args)
        case Op.SET:
            return _set(domain, [(item, f.TRUE) for item in args])
        case Op.EVERY:
            return {key: f.constant(key.code >= 0, BOOL) for key in members_of(domain.element)}
        case Op.APPEND:
            return _appended(*args)
        case Op.TAKE:
            return {**args[0], LENGTH: _SCALAR[Op.MINIMUM](args[0][LENGTH], args[1])}
        case Op.DROP:
            length, at = args[0][LENGTH], f.add(hole_above(args[0][HOLE]), args[1])
            slots = choose(f.less(at, length), entry(args[0], at), lowest(domain.slot))
            return {LENGTH: _SCALAR[Op.MAXIMUM](f.add(length, f.negative(args[1])), f.ZERO), HOLE: slots}
    raise unsupported(term.op.name)

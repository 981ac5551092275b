"""The expression trees (terms) that describe a protocol whose bounds are unknown.

Running a model's functions on the values of this package builds these terms, and the proof for all sizes and the export
to TLA+ read them. Unlike `expr.Expr`, a term can be a whole record, map, set or sequence, and can bind a variable. For
example, "every member of the ISR is up" is `ALL(isr, ENTRY(up, r))`, with the bound variable r.

Terms are hash-consed, so equal terms are the same object. The constructors simplify only where the result stays
readable, as in folding `(x + 1) + 1` to `x + 2`. A term's domain is its type. A domain's lowest value is its default:
false, none, empty or the start of a range.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple
from weakref import WeakValueDictionary

from tidegauge.model.language.domains import INT, Bool, Domain, Map, Range, Record, Scalar, Sequence, Set


class Op(enum.Enum):
    """The operations. Each comment lists the term's `args` and, after a semicolon, its `value`."""

    __hash__ = object.__hash__  # an enum's own is written in Python

    CONSTANT = enum.auto()  # ; a code of the domain. None is -1, among numbers too
    BOUND = enum.auto()  # ; a `Bound`
    VARIABLE = enum.auto()  # ; a `Name`. A parameter of an action, or the variable of a binder
    STATE = enum.auto()  # ; the name of a state variable
    NEXT = enum.auto()  # ; the same after the step. Only in invariants of a step
    LOWEST = enum.auto()  # the record or map that has the lowest value everywhere
    NOT = enum.auto()
    AND = enum.auto()  # two or more
    OR = enum.auto()  # two or more
    IMPLIES = enum.auto()
    IF = enum.auto()  # condition, then, else. Of any domain
    EQUAL = enum.auto()  # of any domain
    LESS = enum.auto()
    AT_MOST = enum.auto()
    ADD = enum.auto()
    SUBTRACT = enum.auto()
    MULTIPLY = enum.auto()
    DIVIDE = enum.auto()  # a number, a positive constant. The quotient is rounded down
    MINIMUM = enum.auto()  # two numbers
    MAXIMUM = enum.auto()  # two numbers
    RECORD = enum.auto()  # one for each field of the domain
    FIELD = enum.auto()  # record; name
    WITH = enum.auto()  # record, new value; name
    ENTRY = enum.auto()  # map, key. The lowest value if there is no such key
    PUT = enum.auto()  # map, key, new value
    SET = enum.auto()  # the members, if any
    EVERY = enum.auto()  # the set of all members of an enumeration or scalarset, or of both Booleans
    RANGE = enum.auto()  # the set of numbers from the first up to, but without, the second
    HAS = enum.auto()  # set, item
    UNION = enum.auto()
    INTERSECTION = enum.auto()
    MINUS = enum.auto()
    SIZE = enum.auto()  # set
    SEQUENCE = enum.auto()  # the elements, if any
    LENGTH = enum.auto()  # sequence
    ELEMENT = enum.auto()  # sequence, offset from 0. The lowest value of `domain` if there is no such element
    APPEND = enum.auto()  # sequence, element
    TAKE = enum.auto()  # sequence, a count that is not negative and may exceed the length
    DROP = enum.auto()  # the same
    # Binders. The first argument is the set that the variable ranges over, and `value` is the variable.
    ALL = enum.auto()  # set, condition
    ANY = enum.auto()  # set, condition
    FILTER = enum.auto()  # set, condition
    MAPPED = enum.auto()  # keys, value: a map
    LARGEST = enum.auto()  # set, number: the largest of these. The set is not empty
    SMALLEST = enum.auto()  # the same
    FIRST = enum.auto()  # range, condition, value, otherwise: the value at the least number with the condition
    FOLD = enum.auto()  # set, step, start: apply the step for each member in ascending order, beginning with the start
    SO_FAR = enum.auto()  # the variable of a FOLD; a name. In its step, the result for the members before this one


BINDERS: Final = frozenset({Op.ALL, Op.ANY, Op.FILTER, Op.MAPPED, Op.LARGEST, Op.SMALLEST, Op.FIRST, Op.FOLD})
READS: Final = (Op.FIELD, Op.ENTRY, Op.ELEMENT)
BOOLEAN: Final = Bool()
#: The domain of every term that is a number. Its limits mean nothing.
INTEGER: Final = Range(0, 0)


class Bound(NamedTuple):
    """An unknown integer. The form is valid for every value from `least` on."""

    name: str
    least: int


#: The name of the bound on the number of replicas. If it is unknown, replicas are the integers below it, in name order.
REPLICAS_BOUND: Final = "replicas"
#: The name of the bound for min ISR.
MIN_ISR_BOUND: Final = "min_insync"


class Name(NamedTuple):
    """A variable's name, whose `text` is from the source.

    `level` is 0 for a parameter, at least 1 for the variable of a binder, and negative for a loop's variable that is
    not bound yet.
    """

    text: str
    level: int


class Term:
    """One node; compare with `is`. `free` has the variables that no binder in it closes. A scalar's `domain` is
    `BOOLEAN`, `INTEGER`, an enumeration or a scalarset, never an option."""

    __slots__ = ("__weakref__", "args", "domain", "free", "level", "op", "value")

    op: Op
    args: tuple[Term, ...]
    value: Any
    domain: Any
    free: frozenset[Term]
    level: int  # the highest of any binder in it

    def __repr__(self) -> str:
        return f"{self.op.name}({'…' if self.args else self.value})"


_nodes: WeakValueDictionary[object, Term] = WeakValueDictionary()


def node(op: Op, domain: Domain, *args: Term, value: Any = None) -> Term:
    """Return the unique term with these parts, without simplifying.

    Domains with unknown limits cannot be compared, so the domains of most containers count by identity.
    """
    if isinstance(domain, Scalar):
        domain = INTEGER if domain.sort == INT else domain.without_none
    is_set_of_names = isinstance(domain, Set) and domain.element.sort != INT
    key = (op, args, value, domain if isinstance(domain, Scalar) or is_set_of_names else id(domain))
    if (term := _nodes.get(key)) is None:
        term = _nodes[key] = Term()
        term.op = op
        term.args = args
        term.value = value
        term.domain = domain
        term.free = frozenset([term]) if op is Op.VARIABLE else frozenset().union(*(arg.free for arg in args))
        term.level = max((arg.level for arg in args), default=0)
        if op in BINDERS:
            term.free = term.free - {value}
            # A binder's `value` is its variable, whose own `value` is a `Name`.
            term.level = max(term.level, value.value.level)
    return term


def constant(code: int, domain: Scalar = INTEGER) -> Term:
    return node(Op.CONSTANT, domain, value=int(code))


TRUE: Final = constant(1, BOOLEAN)
FALSE: Final = constant(0, BOOLEAN)
ZERO: Final = constant(0)


def lowest(domain: Domain) -> Term:
    if isinstance(domain, Scalar):
        return constant(domain.low, domain)
    if isinstance(domain, Set):
        return node(Op.SET, domain)
    return node(Op.SEQUENCE if isinstance(domain, Sequence) else Op.LOWEST, domain)


def negate(term: Term) -> Term:
    if term.op is Op.CONSTANT:
        return FALSE if term.value else TRUE
    return term.args[0] if term.op is Op.NOT else node(Op.NOT, BOOLEAN, term)


def junction(op: Op, terms: Iterable[Term]) -> Term:
    """Return the flattened conjunction (`Op.AND`) or disjunction (`Op.OR`) of the terms."""
    neutral = TRUE if op is Op.AND else FALSE
    parts = dict.fromkeys(part for term in terms for part in (term.args if term.op is op else (term,)))
    parts.pop(neutral, None)
    if negate(neutral) in parts:
        return negate(neutral)
    return node(op, BOOLEAN, *parts) if len(parts) > 1 else next(iter(parts), neutral)


def both(*terms: Term) -> Term:
    return junction(Op.AND, terms)


def implies(premise: Term, conclusion: Term) -> Term:
    if Op.CONSTANT in (premise.op, conclusion.op):
        return junction(Op.OR, (negate(premise), conclusion))
    return node(Op.IMPLIES, BOOLEAN, premise, conclusion)


def choose(test: Term, then: Term, otherwise: Term) -> Term:
    if test.op is Op.CONSTANT or then is otherwise:
        return otherwise if test is FALSE else then
    if then.op is Op.CONSTANT and then.domain == BOOLEAN:
        return junction(Op.OR, (test, otherwise)) if then.value else both(negate(test), otherwise)
    return node(Op.IF, then.domain, test, then, otherwise)


def split_offset(term: Term) -> tuple[Term, int]:
    """Split a number into a term and a constant offset: `x + 2` gives (x, 2)."""
    if term.op is Op.ADD and term.args[1].op is Op.CONSTANT:
        return term.args[0], term.args[1].value
    return (ZERO, term.value) if term.op is Op.CONSTANT else (term, 0)


def arithmetic(op: Op, lhs: Term, rhs: Term) -> Term:
    if lhs.op is rhs.op is Op.CONSTANT:
        a = lhs.value
        b = rhs.value
        return constant(
            {Op.ADD: a + b, Op.SUBTRACT: a - b, Op.MULTIPLY: a * b, Op.MINIMUM: min(a, b)}.get(op, max(a, b))
        )
    if op is Op.ADD and lhs.op is Op.CONSTANT:
        lhs, rhs = rhs, lhs
    if op in (Op.ADD, Op.SUBTRACT) and rhs.op is Op.CONSTANT:
        base, offset = split_offset(lhs)
        offset += rhs.value if op is Op.ADD else -rhs.value
        return node(Op.ADD, INTEGER, base, constant(offset)) if offset else base
    return node(op, INTEGER, lhs, rhs)


def _find_least(number: Term) -> int | None:
    """Return the least value of a bound or of its quotient, or None for any other number."""
    if number.op is Op.DIVIDE:
        base, offset = split_offset(number.args[0])
        least = _find_least(base)
        return None if least is None else (least + offset) // number.args[1].value
    return number.value.least if number.op is Op.BOUND else None


def compare(op: Op, lhs: Term, rhs: Term) -> Term:
    """Build `LESS` or `AT_MOST`, and decide it if the offsets or a bound's least value suffice."""
    lhs_base, lhs_offset = split_offset(lhs)
    rhs_base, rhs_offset = split_offset(rhs)
    rhs_offset += op is Op.AT_MOST  # x <= y is x < y + 1
    if lhs_base is rhs_base:
        return TRUE if lhs_offset < rhs_offset else FALSE
    if lhs_base is ZERO and (least := _find_least(rhs_base)) is not None and lhs_offset < least + rhs_offset:
        return TRUE
    if rhs_base is ZERO and (least := _find_least(lhs_base)) is not None and least + lhs_offset >= rhs_offset:
        return FALSE
    return node(op, BOOLEAN, lhs, rhs)


def equal(lhs: Term, rhs: Term) -> Term:
    if lhs is rhs or lhs.op is rhs.op is Op.CONSTANT:
        return TRUE if lhs is rhs else FALSE
    if lhs.domain is INTEGER and TRUE in (compare(Op.LESS, lhs, rhs), compare(Op.LESS, rhs, lhs)):
        return FALSE
    return node(Op.EQUAL, BOOLEAN, lhs, rhs)


def has(members: Term, item: Term) -> Term:
    if members.op is Op.SET:
        return junction(Op.OR, (equal(item, member) for member in members.args))
    if members.op is Op.RANGE:
        return both(compare(Op.AT_MOST, members.args[0], item), compare(Op.LESS, item, members.args[1]))
    if members.op is Op.EVERY and item.op is Op.CONSTANT:
        # The only constant outside such a domain is none.
        return TRUE if item.value >= 0 else FALSE
    return node(Op.HAS, BOOLEAN, members, item)


def combine(op: Op, lhs: Term, rhs: Term) -> Term:
    """Build the union, intersection or difference of two sets."""
    if lhs is rhs and op is not Op.MINUS:
        return lhs
    if op is Op.UNION and lhs.op is rhs.op is Op.SET:
        return node(Op.SET, lhs.domain, *dict.fromkeys((*lhs.args, *rhs.args)))
    return node(op, lhs.domain, lhs, rhs)


def length(sequence: Term) -> Term:
    if sequence.op is Op.APPEND:
        return arithmetic(Op.ADD, length(sequence.args[0]), constant(1))
    return constant(len(sequence.args)) if sequence.op is Op.SEQUENCE else node(Op.LENGTH, INTEGER, sequence)


def field(record: Term, name: str) -> Term:
    fields = record.domain.fields
    match record.op:
        case Op.WITH:
            return record.args[1] if record.value == name else field(record.args[0], name)
        case Op.RECORD:
            return record.args[list(fields).index(name)]
        case Op.LOWEST:
            return lowest(fields[name])
        case Op.IF:
            return choose(record.args[0], field(record.args[1], name), field(record.args[2], name))
    return node(Op.FIELD, fields[name], record, value=name)


def part_domain(read: Term, container_domain: Domain | None = None) -> Any:
    """The declared domain of what is read, which a scalar term does not keep."""
    container: Any = container_domain or read.args[0].domain
    if read.op is Op.FIELD:
        return container.fields[read.value]
    return container.value if read.op is Op.ENTRY else container.slot


def find_declared_domain(term: Term, variables: Record) -> Any:
    """Return the domain of the state variable or the part that a term reads, or None for a computed term."""
    if term.op in (Op.STATE, Op.NEXT):
        return variables.fields[term.value]
    return part_domain(term) if term.op in READS else None


def keys_equal(key: Term, other_key: Term, assumptions: Collection[Term]) -> Term:
    """Return the condition that two keys are equal, which is false if the assumptions say that they differ."""
    is_same = equal(key, other_key)
    return FALSE if negate(is_same) in assumptions or negate(equal(other_key, key)) in assumptions else is_same


def entry(table: Term, key: Term, assumptions: Collection[Term] = ()) -> Term:
    """Read a map at a key, looking through the updates that built the map."""
    domain: Map = table.domain
    if table.op is Op.PUT:
        return choose(
            keys_equal(key, table.args[1], assumptions), table.args[2], entry(table.args[0], key, assumptions)
        )
    if table.op is Op.LOWEST:
        return lowest(domain.value)
    is_key = (key.op is Op.CONSTANT and key.value >= 0) or key.op is Op.VARIABLE
    # A `MAPPED` is (keys, value), so its entry is that value with the key in place of the bound variable.
    if table.op is Op.MAPPED and isinstance(domain.value, Record) and table.args[0].op is Op.EVERY and is_key:
        return substitute(table.args[1], {table.value: key})
    return node(Op.ENTRY, domain.value, table, key)


def with_part(container: Term, selector: str | Term, part: Term) -> Term:
    """Return a record with one field replaced, or a map with one entry replaced."""
    # Drop an update of the same part that this one overwrites, and add none that would change nothing.
    if isinstance(selector, str):
        base = container.args[0] if container.op is Op.WITH and container.value == selector else container
        return base if field(base, selector) is part else node(Op.WITH, container.domain, base, part, value=selector)
    base = container.args[0] if container.op is Op.PUT and container.args[1] is selector else container
    return base if entry(base, selector) is part else node(Op.PUT, container.domain, base, selector, part)


def bind(op: Op, domain: Domain, variable: Term, name: str, *args: Term) -> Term:
    """Build a binder, such as a quantifier, over a free variable of `args`.

    The variable gets a level above that of every binder inside. So it is never captured, and the result does not depend
    on which fresh variable the caller used.
    """
    bound_variable = node(Op.VARIABLE, variable.domain, value=Name(name, max(arg.level for arg in args) + 1))
    return node(op, domain, *(substitute(arg, {variable: bound_variable}) for arg in args), value=bound_variable)


def substitute(root: Term, values: Mapping[Term, Term]) -> Term:
    """Replace subterms, each of which has a free variable."""
    rewritten = dict(values)
    variables = frozenset().union(*(subterm.free for subterm in values))

    def visit(term: Term) -> Term:
        if term not in rewritten and term.free & variables:
            rewritten[term] = node(term.op, term.domain, *map(visit, term.args), value=term.value)
        return rewritten.get(term, term)

    return visit(root)


def walk(roots: Iterable[Term]) -> Iterator[Term]:
    """Every node below the roots once, arguments first."""
    seen: set[Term] = set()

    def visit(term: Term) -> Iterator[Term]:
        if term not in seen:
            seen.add(term)
            for arg in term.args:
                yield from visit(arg)
            yield term

    for root in roots:
        yield from visit(root)

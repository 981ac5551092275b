"""The terms of the symbolic form: typed, hash-consed, and simplified only where that keeps them readable."""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, Final, NamedTuple
from weakref import WeakValueDictionary

from tidegauge.model.language.domains import INT, Bool, Domain, Map, Range, Record, Scalar, Sequence, Set


class Op(enum.Enum):
    """Each comment gives the `args`, then the `value`."""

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


#: The bound that may count individuals. They are then the numbers below it, in the order of their names.
CROWD: Final = "replicas"
#: With it, this bound makes a cluster.
QUORUM: Final = "min_insync"


class Name(NamedTuple):
    """`text` is from the source. `level` is 0 for a parameter, and at least 1 for the variable of a binder."""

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
    """Domains with unknown limits cannot be compared, so those of containers count by identity."""
    if isinstance(domain, Scalar):
        domain = INTEGER if domain.sort == INT else domain.without_none
    is_plain = isinstance(domain, Set) and domain.element.sort != INT
    key = (op, args, value, domain if isinstance(domain, Scalar) or is_plain else id(domain))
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


def split(term: Term) -> tuple[Term, int]:
    """A term and a constant whose sum is this number."""
    if term.op is Op.ADD and term.args[1].op is Op.CONSTANT:
        return term.args[0], term.args[1].value
    return (ZERO, term.value) if term.op is Op.CONSTANT else (term, 0)


def arithmetic(op: Op, left: Term, right: Term) -> Term:
    if left.op is right.op is Op.CONSTANT:
        a = left.value
        b = right.value
        return constant(
            {Op.ADD: a + b, Op.SUBTRACT: a - b, Op.MULTIPLY: a * b, Op.MINIMUM: min(a, b)}.get(op, max(a, b))
        )
    if op is Op.ADD and left.op is Op.CONSTANT:
        left, right = right, left
    if op in (Op.ADD, Op.SUBTRACT) and right.op is Op.CONSTANT:
        rest, offset = split(left)
        offset += right.value if op is Op.ADD else -right.value
        return node(Op.ADD, INTEGER, rest, constant(offset)) if offset else rest
    return node(op, INTEGER, left, right)


def compare(op: Op, left: Term, right: Term) -> Term:
    """`LESS` or `AT_MOST`."""
    a, i = split(left)
    b, j = split(right)
    j += op is Op.AT_MOST  # x <= y is x < y + 1
    if a is b:
        return TRUE if i < j else FALSE
    if a is ZERO and b.op is Op.BOUND and i < b.value.least + j:
        return TRUE
    if b is ZERO and a.op is Op.BOUND and a.value.least + i >= j:
        return FALSE
    return node(op, BOOLEAN, left, right)


def equal(left: Term, right: Term) -> Term:
    if left is right or left.op is right.op is Op.CONSTANT:
        return TRUE if left is right else FALSE
    if left.domain is INTEGER and TRUE in (compare(Op.LESS, left, right), compare(Op.LESS, right, left)):
        return FALSE
    return node(Op.EQUAL, BOOLEAN, left, right)


def has(members: Term, item: Term) -> Term:
    if members.op is Op.SET:
        return junction(Op.OR, (equal(item, each) for each in members.args))
    if members.op is Op.RANGE:
        return both(compare(Op.AT_MOST, members.args[0], item), compare(Op.LESS, item, members.args[1]))
    if members.op is Op.EVERY and item.op is Op.CONSTANT:
        return TRUE if item.value >= 0 else FALSE
    return node(Op.HAS, BOOLEAN, members, item)


def combine(op: Op, left: Term, right: Term) -> Term:
    if left is right and op is not Op.MINUS:
        return left
    if op is Op.UNION and left.op is right.op is Op.SET:
        return node(Op.SET, left.domain, *dict.fromkeys((*left.args, *right.args)))
    return node(op, left.domain, left, right)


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


def part_domain(read: Term, whole: Domain | None = None) -> Any:
    """The declared domain of what is read, which a scalar term does not keep."""
    container: Any = whole or read.args[0].domain
    if read.op is Op.FIELD:
        return container.fields[read.value]
    return container.value if read.op is Op.ENTRY else container.slot


def declared(term: Term, variables: Record) -> Any:
    """The domain of the variable or the part that a term reads. None if it is computed."""
    if term.op in (Op.STATE, Op.NEXT):
        return variables.fields[term.value]
    return part_domain(term) if term.op in READS else None


def same(one: Term, other: Term, known: Collection[Term]) -> Term:
    """Whether two keys are equal, where the `known` conditions hold."""
    is_same = equal(one, other)
    return FALSE if negate(is_same) in known or negate(equal(other, one)) in known else is_same


def entry(table: Term, key: Term, known: Collection[Term] = ()) -> Term:
    domain: Map = table.domain
    if table.op is Op.PUT:
        return choose(same(key, table.args[1], known), table.args[2], entry(table.args[0], key, known))
    if table.op is Op.LOWEST:
        return lowest(domain.value)
    is_key = (key.op is Op.CONSTANT and key.value >= 0) or key.op is Op.VARIABLE
    if table.op is Op.MAPPED and isinstance(domain.value, Record) and table.args[0].op is Op.EVERY and is_key:
        return substitute(table.args[1], {table.value: key})
    return node(Op.ENTRY, domain.value, table, key)


def updated(whole: Term, step: str | Term, part: Term) -> Term:
    """A record with another field, or a map with another entry."""
    if isinstance(step, str):
        rest = whole.args[0] if whole.op is Op.WITH and whole.value == step else whole
        return rest if field(rest, step) is part else node(Op.WITH, whole.domain, rest, part, value=step)
    rest = whole.args[0] if whole.op is Op.PUT and whole.args[1] is step else whole
    return rest if entry(rest, step) is part else node(Op.PUT, whole.domain, rest, step, part)


def bind(op: Op, domain: Domain, variable: Term, name: str, *args: Term) -> Term:
    """Close a variable. Its level is above every binder inside, so it is never captured and equal terms are one."""
    closed = node(Op.VARIABLE, variable.domain, value=Name(name, max(arg.level for arg in args) + 1))
    return node(op, domain, *(substitute(arg, {variable: closed}) for arg in args), value=closed)


def substitute(root: Term, values: Mapping[Term, Term]) -> Term:
    """Replace subterms, each of which has a free variable."""
    made = dict(values)
    variables = frozenset().union(*(each.free for each in values))

    def visit(term: Term) -> Term:
        if term not in made and term.free & variables:
            made[term] = node(term.op, term.domain, *map(visit, term.args), value=term.value)
        return made.get(term, term)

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

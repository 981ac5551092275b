"""The meaning of the symbolic form in plain Python, as an oracle. Records and maps are dicts, sequences tuples."""

import operator
from itertools import product

from tidegauge.model.language.domains import Map, Record, Sequence, Set
from tidegauge.model.language.symbolic import BINDERS, Op, term_of
from tidegauge.model.language.values.subsets import Subsets

PLAIN = {
    Op.NOT: operator.not_,
    Op.AND: lambda *parts: all(parts),
    Op.OR: lambda *parts: any(parts),
    Op.IMPLIES: lambda premise, conclusion: not premise or conclusion,
    Op.IF: lambda test, then, otherwise: then if test else otherwise,
    Op.EQUAL: operator.eq,
    Op.LESS: operator.lt,
    Op.AT_MOST: operator.le,
    Op.ADD: operator.add,
    Op.SUBTRACT: operator.sub,
    Op.DIVIDE: operator.floordiv,
    Op.MULTIPLY: operator.mul,
    Op.MINIMUM: min,
    Op.MAXIMUM: max,
    Op.PUT: lambda table, key, value: {**table, key: value},
    Op.SET: lambda *members: frozenset(members),
    Op.RANGE: lambda low, high: frozenset(range(low, high)),
    Op.HAS: operator.contains,
    Op.UNION: operator.or_,
    Op.INTERSECTION: operator.and_,
    Op.MINUS: operator.sub,
    Op.SIZE: len,
    Op.SEQUENCE: lambda *elements: elements,
    Op.LENGTH: len,
    Op.APPEND: lambda sequence, element: (*sequence, element),
    Op.TAKE: lambda sequence, count: sequence[:count],
    Op.DROP: lambda sequence, count: sequence[count:],
}


class Meaning:
    def __init__(self, bounds, state=None):
        self.bounds, self.state, self.memo = bounds, state, {}

    def codes(self, domain):
        return range(self(term_of(domain.low)), self(term_of(domain.high)) + 1)

    def lowest(self, domain):
        match domain:
            case Record():
                return {name: self.lowest(part) for name, part in domain.fields.items()}
            case Map():
                return {key: self.lowest(domain.value) for key in self.codes(domain.key)}
        return frozenset() if isinstance(domain, Set) else () if isinstance(domain, Sequence) else domain.low

    def __call__(self, term, given=None):
        key = (term, *((given[each], repr(given.get((each, "so far")))) for each in term.free))
        if key not in self.memo:
            self.memo[key] = self._value(term, given or {})
        return self.memo[key]

    def _value(self, term, given):
        op = term.op
        if op in BINDERS:
            return self._bound(term, given)
        args = [self(arg, given) for arg in term.args]
        special = {
            Op.CONSTANT: lambda: term.value,
            Op.BOUND: lambda: self.bounds[term.value.name],
            Op.VARIABLE: lambda: given[term],
            Op.SO_FAR: lambda: given[term.args[0], "so far"],
            Op.STATE: lambda: self.state[term.value],
            Op.LOWEST: lambda: self.lowest(term.domain),
            Op.EVERY: lambda: frozenset(term.domain.element.without_none.codes()),
            Op.RECORD: lambda: dict(zip(term.domain.fields, args, strict=True)),
            Op.FIELD: lambda: args[0][term.value],
            Op.WITH: lambda: {**args[0], term.value: args[1]},
            Op.ENTRY: lambda: args[0].get(args[1], self.lowest(term.args[0].domain.value)),
            Op.ELEMENT: lambda: dict(enumerate(args[0])).get(args[1], self.lowest(term.args[0].domain.slot)),
        }
        return PLAIN[op](*args) if op in PLAIN else special[op]()

    def _bound(self, term, given):
        members, variable = sorted(self(term.args[0], given)), term.value
        if term.op is Op.FOLD:
            value = self(term.args[2], given)
            for each in members:
                value = self(term.args[1], {**given, variable: each, (variable, "so far"): value})
            return value
        values = {each: self(term.args[1], {**given, variable: each}) for each in members}
        chosen = [each for each in members if values[each]]
        if term.op is Op.FIRST:
            return self(term.args[2], {**given, variable: chosen[0]}) if chosen else self(term.args[3], given)
        folds = {Op.ALL: all, Op.ANY: any, Op.LARGEST: max, Op.SMALLEST: min}
        return (
            folds[term.op](values.values())
            if term.op in folds
            else values
            if term.op is Op.MAPPED
            else frozenset(chosen)
        )

    def successors(self, action):
        """The state after each enabled choice of parameters."""
        for case in action.cases:
            for values in product(
                *(self._choices(*each) for each in zip(action.parameters, case.arguments, strict=True))
            ):
                given = dict(zip(case.arguments, values, strict=True))
                assert all(self(each.holds, given) for each in case.checks)
                if all(self(each, given) for each in case.guard):
                    yield (self.state or {}) | {name: self(value, given) for name, value in case.updates.items()}

    def _choices(self, parameter, argument):
        domain = parameter.domain
        if argument.op is not Op.VARIABLE:
            return [self(argument)]
        return (
            [frozenset(domain.members_of(code)) for code in domain.codes()]
            if isinstance(domain, Subsets)
            else self.codes(domain)
        )

    def cells(self, domain, value):
        """A value as ordinary staging stores it."""
        match domain:
            case Record():
                return tuple(cell for name, part in domain.fields.items() for cell in self.cells(part, value[name]))
            case Map():
                return tuple(cell for key in self.codes(domain.key) for cell in self.cells(domain.value, value[key]))
            case Set():
                return tuple(int(code in value) for code in self.codes(domain.element))
            case Sequence():
                slots = (*value, *[self.lowest(domain.slot)] * (self(term_of(domain.capacity)) - len(value)))
                return (len(value), *(cell for each in slots for cell in self.cells(domain.slot, each)))
        return (int(value),)

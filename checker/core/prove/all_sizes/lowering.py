"""Translates the terms of a model with unknown bounds to formulas that z3 can be given.

`system.py` calls `Lowering` for each guard, update and invariant. A term may be a record, a map, a set or a sequence,
but a formula is only a number or a condition. So a container becomes a tree of dictionaries with a formula at each
leaf, in which the placeholder variable `HOLE` stands for any key:

    log                 {LENGTH: n, HOLE: {"id": id(HOLE)}}
    log[i].id           id(i) if 0 <= i < n, and else the lowest value
    log with r added    {LENGTH: n + 1, HOLE: {"id": r.id if HOLE == n else id(HOLE)}}

Nested containers need a variable for each level. The ids in every replica's log are `{HOLE: {LENGTH: n(r), HOLE: id(r,
HOLE)}}`. The dictionary key is always `HOLE`, but only the innermost variable is. `key_placeholder(entry)` returns the
right variable, here r for the outer entry. A set has nothing nested in it, so code for sets uses `HOLE` directly.

A fixed number of keys, such as three replicas, get an entry each under a `Key`. If the number of replicas is unknown
(parameterized), they are integers under `HOLE`, and a set of them also has a `LENGTH`.

A quantifier or a loop (a binder) over a fixed number of members is unrolled. If it ranges up to an unknown bound, it
keeps its variable, which is labelled with that bound's name. The prover later tries only offsets for a variable with
the label `log_size`, and only epochs for `epochs`. What cannot be translated exactly is refused with a `ModelError`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache, reduce
from typing import Any, Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.trees import (
    HOLE,
    LENGTH,
    Key,
    Tree,
    choose_tree,
    entry_at,
    key_placeholder,
    map_leaves,
    substitute_in_tree,
)
from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import BOOL, INT, Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.symbolic import BINDERS, Op, Term, term_of, walk
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND

#: A product becomes a sum with as many terms as its constant factor says, so that must be small.
_LARGEST_FACTOR: Final = 64
#: The condition under which a set of parameterized replicas has a member that is no replica.
_IS_NONE: Final = f.equal(HOLE, f.MINUS_ONE)


def unsupported_error(construct: str) -> ModelError:
    """Return the error for a term that has no exact translation."""
    instead = "Write it with comparisons, sums, all(...) and any(...), or use a proof with bounds"
    return ModelError(f"a proof for all sizes cannot handle {construct}", instead=instead)


def limit_formula(limit: Any) -> Formula:
    """Return a limit of a domain as a formula. It is an integer, or a term over the bounds."""
    return f.constant(limit) if isinstance(limit, int) else _translate_limit(term_of(limit))


@lru_cache(maxsize=1_000)
def _translate_limit(term: Term) -> Formula:
    # A limit reads only bounds, so an empty state is enough.
    formula: Formula = Lowering({})(term)
    return formula


def domain_limits(domain: Scalar) -> tuple[Formula, Formula]:
    """Return `low` and `high` such that the domain is `low <= value < high`."""
    return limit_formula(domain.low), f.add(limit_formula(domain.high), f.ONE)


def formula_sort(domain: Scalar) -> str:
    """Return the sort of the domain's values in formulas, where parameterized replicas are integers."""
    return INT if domain._has_unknown_size else domain.sort


def bound_name_in(limit: Any) -> str:
    """Return the name of a bound that a limit depends on, or an empty string."""
    return next((node.value.name for node in f.walk([limit_formula(limit)]) if node.kind is f.BOUND), "")


def _bound_name_for_range(end: Formula) -> str:
    """Return the label for a variable in `range(end)`, such as `log_size` if the end is `len(log)`.

    The bounds on replicas are skipped, since the prover would take a number with such a label for a replica.
    """
    nodes = [*f.walk([end])]
    bounds = [node.value for node in nodes if node.kind is f.BOUND]
    state_reads = [node.value for node in nodes if node.kind is f.CELL]
    variables = [node.value for node in nodes if node.kind is f.VARIABLE]
    names = [bound.name for bound in bounds] + [read.up_to for read in state_reads] + [label for _, label in variables]
    return next((name for name in names if name not in ("", REPLICAS_BOUND, MIN_ISR_BOUND)), "")


def map_keys(domain: Scalar) -> list[Any]:
    """Return the keys that the tree of a map from this domain has."""
    if bound_name_in(domain.high) or bound_name_in(domain.low):
        return [HOLE]
    return [Key(domain.sort, code) for code in domain.codes()]


def set_keys(element: Scalar) -> list[Any]:
    """Return the keys that the tree of a set of these elements has.

    Whatever its domain, a computed set may hold any number, or None, whose code is -1.
    """
    if formula_sort(element) == INT:
        return [HOLE]
    first_code = 0 if element.sort == BOOL else -1
    return [Key(element.sort, code) for code in range(first_code, element.high + 1)]


def make_set(element: Scalar, is_member: Formula) -> Tree:
    """Return the set of the numbers, or parameterized replicas, that make a formula true in the place of `HOLE`."""
    if not element._has_unknown_size:
        return {HOLE: is_member}
    # Replicas are counted, as in `len(isr)`, so their sets carry a formula for their size.
    index = f.fresh_variable(REPLICAS_BOUND)
    low, high = domain_limits(element)
    counted_condition = _simplify_in_range(f.substitute(is_member, HOLE, index), index, low, high)
    replica_count = f.bind(f.COUNT, index, low, high, counted_condition)
    return {HOLE: is_member, LENGTH: f.add(replica_count, f.if_else(has_none(is_member), f.ONE, f.ZERO))}


def has_none(is_member: Formula) -> Formula:
    """Return the formula that a set of parameterized replicas has None too, as `{own.leader}` may.

    Counts and quantifiers range over replicas alone, so their users must add this case. A set that is built without
    `_IS_NONE` has only replicas.
    """
    return f.substitute(is_member, HOLE, f.MINUS_ONE) if _IS_NONE in f.walk([is_member]) else f.FALSE


def _simplify_in_range(formula: Formula, index: Formula, low: Formula, high: Formula) -> Formula:
    """Simplify a formula for an index that is known to be in this range."""
    range_conditions = f.conjuncts(f.within(index, low, high))
    return f.and_(*(conjunct for conjunct in f.conjuncts(formula) if conjunct not in range_conditions))


def lowest_value(domain: Domain) -> Tree:
    """Return the lowest value of a domain, which is also what a read of a missing key or offset gives."""
    match domain:
        case Record(fields=fields):
            return {name: lowest_value(part) for name, part in fields.items()}
        case Map(key, value):
            return dict.fromkeys(map_keys(key), lowest_value(value))
        case Set(element) if element._has_unknown_size:
            return make_set(element, f.FALSE)
        case Set(element):
            return dict.fromkeys(set_keys(element), f.FALSE)
        case Sequence(slot=slot):
            return {LENGTH: f.ZERO, HOLE: lowest_value(slot)}
    if formula_sort(domain) == INT:
        return limit_formula(domain.low)
    return f.constant(domain.low, domain.sort)


def set_contains(members: Tree, item: Formula) -> Formula:
    """Return the formula that a set has the item."""
    if HOLE in members:
        return f.substitute(members[HOLE], HOLE, item)
    return f.or_(*(f.and_(f.equal(item, key.formula), is_member) for key, is_member in members.items()))


def trees_equal(domain: Domain, first: Tree, second: Tree) -> Formula:
    """Return the formula that two values of a domain are equal."""
    if isinstance(domain, Scalar):
        return f.equal(first, second)
    if isinstance(domain, Record):
        return f.and_(*(trees_equal(part, first[name], second[name]) for name, part in domain.fields.items()))
    if isinstance(domain, Sequence):  # slots beyond the length do not count
        same_slot = trees_equal(domain.slot, first[HOLE], second[HOLE])
        same_slots = for_all_keys(first, bound_name_in(domain.capacity), f.ZERO, first[LENGTH], same_slot)
        return f.and_(f.equal(first[LENGTH], second[LENGTH]), same_slots)
    if isinstance(domain, Set):
        if HOLE not in first:
            return f.and_(*(f.equal(first[key], second[key]) for key in first))
        same_members = for_all_keys(
            first,
            bound_name_in(domain.element.high),
            *domain_limits(domain.element),
            f.equal(first[HOLE], second[HOLE]),
        )
        return f.and_(same_members, f.equal(has_none(first[HOLE]), has_none(second[HOLE])))
    same_entries = f.and_(*(trees_equal(domain.value, first[key], second[key]) for key in first))
    if HOLE not in first:
        return same_entries
    return for_all_keys(first, bound_name_in(domain.key.high), *domain_limits(domain.key), same_entries)


def for_all_keys(container: Tree, bound_name: str, low: Formula, high: Formula, formula: Formula) -> Formula:
    """Quantify a formula about the container's placeholder over the keys in `low <= key < high`."""
    return f.for_all(
        bound_name, low, high, lambda index: f.substitute(formula, key_placeholder(container[HOLE]), index)
    )


def _count_true(flags: Iterator[Formula]) -> Formula:
    return reduce(f.add, (f.if_else(flag, f.ONE, f.ZERO) for flag in flags), f.ZERO)


@lru_cache(maxsize=10_000)
def _require_sets_in_domain(term: Term) -> None:
    """Refuse a term with a set of numbers that may have a member outside its domain.

    A comparison or quantifier looks at such a set only within its domain, and would miss that member.
    """
    # A set in the state is within its domain. But `{x + 1}` or `range(x)` need not be, and a variable may hold any set.
    may_leave_domain = term.op is Op.VARIABLE or (term.op in (Op.SET, Op.RANGE) and term.args)
    if may_leave_domain and _is_set_of_numbers(term):
        raise unsupported_error("a comparison or quantifier over a computed set of numbers")
    # The first argument of these is only what they range over, and is no part of their value.
    args = term.args[1:] if term.op in (Op.MAPPED, Op.FIRST, Op.FOLD) else term.args
    for arg in args:
        if not isinstance(arg.domain, Scalar):
            _require_sets_in_domain(arg)


def _is_set_of_numbers(term: Term) -> bool:
    return isinstance(term.domain, Set) and term.domain.element.sort == INT


def _is_replica_lookup(term: Term) -> bool:
    """Return whether the term reads a map whose keys are parameterized replicas."""
    return term.op is Op.ENTRY and term.args[0].domain.key._has_unknown_size


class Lowering:
    """Translates terms in one `state`, which has a tree for each state variable.

    `after` is the state after a step, for terms that compare the two. `ranges` has the limits of free variables.
    """

    def __init__(self, state: Tree, after: Tree = None) -> None:
        self.state = state
        self.after = after
        self.ranges: dict[Formula, tuple[Formula, Formula]] = {}
        self._memo: dict[object, tuple[Tree, object]] = {}

    def __call__(self, term: Term, bindings: Mapping[Any, Tree] | None = None) -> Tree:
        """Translate a term.

        `bindings` has the value of each free variable. Under the key `(variable,)`, it has a loop's result so far.
        """
        bindings = bindings or {}
        values = [(bindings[variable], bindings.get((variable,))) for variable in term.free]
        key = (term, *((id(value), id(so_far)) for value, so_far in values))  # a tree cannot be hashed
        if key not in self._memo:
            tree = self._lower_binder(term, bindings) if term.op in BINDERS else self._lower_operation(term, bindings)
            self._memo[key] = tree, values  # the values are kept alive, since the key has their addresses
        return self._memo[key][0]

    def _range_condition(self, index: Formula, low: Formula, high: Formula) -> Formula:
        """Return `low <= index < high`, without the parts that follow from the index's own range."""
        if index not in self.ranges:
            return f.within(index, low, high)
        known_low, known_high = self.ranges[index]
        above = f.TRUE if f.at_most(low, known_low) is f.TRUE else f.at_most(low, index)
        below = f.TRUE if f.at_most(known_high, high) is f.TRUE else f.less(index, high)
        return f.and_(above, below)

    def _lower_operation(self, term: Term, bindings: Mapping[Any, Tree]) -> Tree:
        """Translate a term that binds no variable."""
        op = term.op
        domain = term.domain
        if op is Op.FIELD and _is_replica_lookup(term.args[0]):
            return self._lower_entry_field(term.value, term.args[0], bindings)
        args = [self(arg, bindings) for arg in term.args]
        match op:
            case Op.CONSTANT:
                return f.constant(term.value, formula_sort(domain))
            case Op.BOUND:
                return f.node(f.BOUND, INT, (), term.value)
            case Op.VARIABLE:
                return bindings[term]
            case Op.SO_FAR:  # the result of a loop's earlier turns; the argument is the loop's variable
                return bindings[(term.args[0],)]
            case Op.STATE:
                return self.state[term.value]
            case Op.NEXT:  # a state variable after the step
                return self.after[term.value]
            case Op.EQUAL:
                _require_sets_in_domain(term)
                return trees_equal(term.args[0].domain, *args)
            case Op.AT_MOST if args[0] is f.ZERO and self.ranges.get(args[1], (None,))[0] is f.ZERO:
                return f.TRUE  # `0 <= i`, for an index whose range starts at 0
            case Op.MULTIPLY:
                return _lower_product(*args)
            case Op.ENTRY | Op.ELEMENT:  # `map[key]` or `sequence[offset]`
                return self._look_up(term.args[0].domain, *args)
            case Op.SIZE if HOLE in args[0]:
                if LENGTH not in args[0]:
                    raise unsupported_error("the size of a set of numbers")
                return args[0][LENGTH]
            case Op.SET | Op.RANGE | Op.UNION | Op.INTERSECTION | Op.MINUS if domain.element._has_unknown_size:
                return make_set(domain.element, self._lower_membership(term, args))
        if op in _SIMPLE_OPERATIONS:
            return _SIMPLE_OPERATIONS[op](*args)
        return _lower_container(term, args)

    def _lower_membership(self, term: Term, args: list[Tree]) -> Formula:
        """Return the formula that `HOLE` is in a set of parameterized replicas."""
        if term.op is Op.RANGE:
            return f.within(HOLE, *args)
        if term.op is not Op.SET:
            combined: Formula = _SIMPLE_OPERATIONS[term.op](*(arg[HOLE] for arg in args))
            return combined
        limits = domain_limits(term.domain.element)
        cases = []
        for member in args:
            is_replica = self._range_condition(member, *limits)
            cases.append(f.if_else(is_replica, f.equal(member, HOLE), _IS_NONE))
        return f.or_(*cases)

    def _lower_entry_field(self, name: str, read: Term, bindings: Mapping[Any, Tree]) -> Tree:
        """Translate one field of a map's entry. To substitute the key in all fields would take ten times as long."""
        table, key = read.args
        record = self(table, bindings)[HOLE]
        key_formula = self(key, bindings)
        field_value = substitute_in_tree(record[name], key_placeholder(record), key_formula)
        is_inside = self._range_condition(key_formula, *domain_limits(table.domain.key))
        if is_inside is f.TRUE:
            return field_value
        return choose_tree(is_inside, field_value, lowest_value(table.domain.value.fields[name]))

    def _look_up(self, domain: Map | Sequence, container: Tree, key: Formula) -> Tree:
        """Return an element of a sequence or an entry of a map, or the lowest value if there is none for the key."""
        if isinstance(domain, Sequence):
            return choose_tree(
                self._range_condition(key, f.ZERO, container[LENGTH]),
                entry_at(container, key),
                lowest_value(domain.slot),
            )
        if HOLE in container:
            return choose_tree(
                self._range_condition(key, *domain_limits(domain.key)),
                entry_at(container, key),
                lowest_value(domain.value),
            )
        if key.kind is f.CONSTANT and (key.sort, key.value) in container:
            return container[key.sort, key.value]
        selected_value = lowest_value(domain.value)
        for fixed_key, value in container.items():
            selected_value = choose_tree(f.equal(key, fixed_key.formula), value, selected_value)
        return selected_value

    def _lower_binder(self, term: Term, bindings: Mapping[Any, Tree]) -> Tree:
        """Translate a binder. It is unrolled if its set has a fixed number of possible members.

        `term.value` is its variable, and `term.args` are:

            ALL, ANY, FILTER    set, condition
            MAPPED              keys, value
            LARGEST, SMALLEST   set (not empty), number
            FIRST               range, condition, value where it first holds, default
            FOLD                set, result after one turn of the loop, starting value

        Only the first row tests membership. The others assume, unchecked, that the set is a range or a whole domain.
        """
        collection = term.args[0]
        element = collection.domain.element
        members = self(collection, bindings)
        if HOLE not in members:
            return self._unroll_binder(
                term, bindings, {key: is_member for key, is_member in members.items() if is_member is not f.FALSE}
            )
        if collection.op is Op.RANGE:
            low, high = (self(arg, bindings) for arg in collection.args)
            members = {HOLE: f.TRUE}  # the limits say it all
        else:
            _require_sets_in_domain(collection)
            if element._has_unknown_size and has_none(members[HOLE]) is not f.FALSE:
                return self._quantify_with_none(term, bindings, members)
            low, high = domain_limits(element)
        has_fixed_limits = low.kind is high.kind is f.CONSTANT
        # A map must have the shape of its domain, which may ask for the entry `HOLE`.
        if has_fixed_limits and (term.op is not Op.MAPPED or HOLE not in map_keys(element)):
            keys = (Key(INT, code) for code in range(low.value, high.value))
            return self._unroll_binder(term, bindings, {key: set_contains(members, key.formula) for key in keys})
        return self._quantify_binder(term, bindings, members, low, high)

    def _quantify_with_none(self, term: Term, bindings: Mapping[Any, Tree], members: Tree) -> Formula:
        """Translate `ALL` or `ANY` over a set of parameterized replicas that may have None too."""
        if term.op not in (Op.ALL, Op.ANY):
            raise unsupported_error("filter() of a set that may hold None")
        of_replicas = self._quantify_binder(term, bindings, members, *domain_limits(term.args[0].domain.element))
        of_none = self._unroll_binder(term, bindings, {Key(INT, -1): has_none(members[HOLE])})
        return (f.and_ if term.op is Op.ALL else f.or_)(of_replicas, of_none)

    def _quantify_binder(
        self, term: Term, bindings: Mapping[Any, Tree], members: Tree, low: Formula, high: Formula
    ) -> Tree:
        """Translate a binder over the `members` in `low <= i < high`, with a variable for the member."""
        op = term.op
        if op is Op.FOLD:
            return self._lower_appends(term, bindings, low, high)
        element = term.args[0].domain.element
        index = f.fresh_variable(bound_name_in(element.high) or _bound_name_for_range(high))
        self.ranges[index] = low, high
        body_bindings = {**bindings, term.value: index}
        body = self(term.args[1], body_bindings)
        is_member = set_contains(members, index)
        if element._has_unknown_size:
            is_member = _simplify_in_range(is_member, index, low, high)

        if op is Op.ALL:
            return f.bind(f.ALL, index, low, high, f.implies(is_member, body))
        if op is Op.ANY:
            return f.negate(f.bind(f.ALL, index, low, high, f.implies(is_member, f.negate(body))))
        if op is Op.MAPPED:  # the map `{i: body for i in keys}`
            return {HOLE: substitute_in_tree(body, index, key_placeholder(body))}
        if op is Op.FILTER:  # the set `{i for i in members if body}`
            is_kept = f.and_(f.within(index, low, high), is_member, body)
            return make_set(element, f.substitute(is_kept, index, HOLE))
        if op is Op.FIRST:
            first_index = f.bind(f.LEAST, index, low, high, body)  # below `low` if there is none
            value = substitute_in_tree(self(term.args[2], body_bindings), index, first_index)
            return choose_tree(f.at_most(low, first_index), value, self(term.args[3], bindings))
        # What is left is `LARGEST` or `SMALLEST`: the body at the index that `BEST` picks for the highest score.
        score = body if op is Op.LARGEST else f.negative(body)
        return f.substitute(body, index, f.bind(f.BEST, index, low, high, score))

    def _lower_appends(self, fold: Term, bindings: Mapping[Any, Tree], low: Formula, high: Formula) -> Tree:
        """Translate a loop whose turns `low <= i < high` each append one element, which does not read the sequence."""
        _, step, start = fold.args
        results_so_far = [term for term in walk([step]) if term.op is Op.SO_FAR and term.args[0] is fold.value]
        is_append = step.op is Op.APPEND and step.args[0] in results_so_far
        if not is_append or fold.args[0].op is not Op.RANGE or step.args[0] in walk(step.args[1:]):
            raise unsupported_error("a loop over a bound whose turns depend on each other")
        sequence = self(start, bindings)
        length = sequence[LENGTH]
        index = f.fresh_variable()
        element = self(step.args[1], {**bindings, fold.value: index})
        slot = key_placeholder(element)
        new_slots = substitute_in_tree(element, index, f.add(low, f.subtract(slot, length)))
        count = _SIMPLE_OPERATIONS[Op.MAXIMUM](f.subtract(high, low), f.ZERO)
        return {LENGTH: f.add(length, count), HOLE: choose_tree(f.less(slot, length), sequence[HOLE], new_slots)}

    def _unroll_binder(self, term: Term, bindings: Mapping[Any, Tree], members: Mapping[Key, Formula]) -> Tree:
        """Translate a binder member by member. `members` has the condition under which each key is in its set."""
        op = term.op
        variable = term.value

        def lower_at(key: Key, arg: int = 1, so_far: Tree = None) -> Tree:
            """Translate one argument of the binder, by default its body, with the key as the variable's value."""
            return self(term.args[arg], {**bindings, variable: key.formula, (variable,): so_far})

        if op is Op.FOLD:
            result = self(term.args[2], bindings)
            for key in members:
                result = lower_at(key, so_far=result)
            return result
        if op is Op.FIRST:
            result = self(term.args[3], bindings)
            for key in reversed([*members]):  # the first key ends up outermost, and so wins
                result = choose_tree(lower_at(key), lower_at(key, arg=2), result)
            return result
        if op is Op.ALL:
            return f.and_(*(f.implies(is_member, lower_at(key)) for key, is_member in members.items()))
        if op is Op.ANY:
            return f.or_(*(f.and_(is_member, lower_at(key)) for key, is_member in members.items()))
        if op is Op.FILTER:
            return _conditional_set(
                term.domain, [(key.formula, f.and_(is_member, lower_at(key))) for key, is_member in members.items()]
            )
        if op is Op.MAPPED:
            return {key: lower_at(key) for key in map_keys(term.domain.key)}
        pick = _SIMPLE_OPERATIONS[Op.MAXIMUM if op is Op.LARGEST else Op.MINIMUM]
        return reduce(pick, map(lower_at, members))


def _lower_product(first: Formula, second: Formula) -> Formula:
    """Return a product as a repeated sum, since the solver knows only linear arithmetic."""
    factor, multiplicand = (first, second) if first.kind is f.CONSTANT else (second, first)
    if factor.kind is not f.CONSTANT or abs(factor.value) > _LARGEST_FACTOR:
        raise unsupported_error("a product, unless one factor is a small constant")
    summand = multiplicand if factor.value > 0 else f.negative(multiplicand)
    return reduce(f.add, [summand] * abs(factor.value), f.ZERO)


def _conditional_set(domain: Set, items: list[tuple[Formula, Formula]]) -> Tree:
    """Return the set of some items, each of which is a member under its condition."""
    members = {}
    for key in set_keys(domain.element):
        value = key if key is HOLE else key.formula
        members[key] = f.or_(*(f.and_(is_member, f.equal(item, value)) for item, is_member in items))
    return members


#: The operations that need only their translated arguments.
_SIMPLE_OPERATIONS: Final[dict[Op, Callable[..., Tree]]] = {
    Op.NOT: f.negate,
    Op.AND: f.and_,
    Op.OR: f.or_,
    Op.IMPLIES: f.implies,
    Op.IF: choose_tree,
    Op.LESS: f.less,
    Op.AT_MOST: f.at_most,
    Op.ADD: f.add,
    Op.SUBTRACT: f.subtract,
    Op.MINIMUM: lambda a, b: f.if_else(f.less(b, a), b, a),
    Op.MAXIMUM: lambda a, b: f.if_else(f.less(a, b), b, a),
    Op.HAS: set_contains,
    Op.UNION: lambda a, b: map_leaves(f.or_, a, b),
    Op.INTERSECTION: lambda a, b: map_leaves(f.and_, a, b),
    Op.MINUS: lambda a, b: map_leaves(lambda x, y: f.and_(x, f.negate(y)), a, b),
    Op.SIZE: lambda members: _count_true(members.values()),
    Op.DIVIDE: lambda *operands: f.node(f.QUOTIENT, INT, operands),
    Op.LENGTH: lambda sequence: sequence[LENGTH],
    Op.RANGE: lambda low, high: {HOLE: f.within(HOLE, low, high)},
}


def _append_element(sequence: Tree, element: Tree) -> Tree:
    """Return the sequence with one more element at its end."""
    length = sequence[LENGTH]
    is_new_slot = f.equal(key_placeholder(element), length)
    return {LENGTH: f.add(length, f.ONE), HOLE: choose_tree(is_new_slot, element, sequence[HOLE])}


def _with_entry(domain: Map, table: Tree, assigned_key: Formula, new_value: Tree) -> Tree:
    """Return the map with a new value for one key."""
    if HOLE not in table:
        return {key: choose_tree(f.equal(key.formula, assigned_key), new_value, table[key]) for key in table}
    hole = key_placeholder(new_value)

    def update_leaf(new_leaf: Formula, old_leaf: Formula) -> Formula:
        # Assigning one field of `replicas[r]` puts the whole record back. Its other fields keep their formulas, so that
        # lemmas about them need no proof. This only saves work: the general case below means the same.
        is_unchanged = domain.key._has_unknown_size and f.substitute(old_leaf, hole, assigned_key) is new_leaf
        return old_leaf if is_unchanged else f.if_else(f.equal(hole, assigned_key), new_leaf, old_leaf)

    return {HOLE: map_leaves(update_leaf, new_value, table[HOLE])}


def _lower_container(term: Term, args: list[Tree]) -> Tree:
    """Translate an operation that builds a container, or reads a field of a record."""
    domain = term.domain
    match term.op:
        case Op.LOWEST | Op.SEQUENCE:  # `LOWEST` has no arguments, and `SEQUENCE` has its elements
            return reduce(_append_element, args, lowest_value(domain))
        case Op.RECORD:
            return dict(zip(domain.fields, args, strict=True))
        case Op.FIELD:
            return args[0][term.value]
        case Op.WITH:  # a record with a new value for one field
            return {**args[0], term.value: args[1]}
        case Op.PUT:  # a map with a new value for one key
            return _with_entry(domain, *args)
        case Op.SET:
            return _conditional_set(domain, [(item, f.TRUE) for item in args])
        case Op.EVERY:  # every member but None
            return {key: f.constant(key.code >= 0, BOOL) for key in set_keys(domain.element)}
        case Op.APPEND:
            return _append_element(*args)
        case Op.TAKE:  # `sequence[:count]`, which changes only the length
            return {**args[0], LENGTH: _SIMPLE_OPERATIONS[Op.MINIMUM](args[0][LENGTH], args[1])}
        case Op.DROP:  # `sequence[count:]`, whose slot i is the old slot i + count
            sequence, count = args
            old_index = f.add(key_placeholder(sequence[HOLE]), count)
            slots = choose_tree(
                f.less(old_index, sequence[LENGTH]), entry_at(sequence, old_index), lowest_value(domain.slot)
            )
            remaining_length = f.add(sequence[LENGTH], f.negative(count))
            return {LENGTH: _SIMPLE_OPERATIONS[Op.MAXIMUM](remaining_length, f.ZERO), HOLE: slots}
    raise unsupported_error(term.op.name)

"""Makes the model's formulas short, and safe to evaluate, before `module.py` prints them as TLA+.

The model and TLC, the checker for TLA+, disagree about a read past the end of a log. The model gets a default, the
lowest value of the type, but TLC stops with an error. Testing every index would make the export unreadable, so two
passes keep track of what is already known. For example, where `0 <= i` and `i <= 3` are known:

    the model has      log[min(i, 3)]
    `simplify` gives   log[i]
    `lower` gives      IF i < len(log) THEN log[i] ELSE the default

`lower` also turns updates of records (WITH) and maps (PUT) into TLA+'s EXCEPT.

A `Term` is a tree node with an operation `op`, children `args` and a type `domain`. Equal terms are one object, and
`rebuild_term` copies a node with other children. It also gives all sets of numbers one type, so that equal sets are one
object too. `rebuild_term(x)` and `replace_terms(x, {})` are called only for that effect.

A binder is a node that introduces a variable, as a quantifier does. Its `value` is that variable, and its first two
children are a set and a body.

`Facts` has the conditions known at one place in a formula. `assuming` adds a condition, and `holds` and `at_most` are
true only for what they can prove.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from functools import cache

from tidegauge.checker.commands.tla.facts import Facts, list_read_conditions, negate_condition, split_conjuncts
from tidegauge.checker.commands.tla.helpers import (
    CALL,
    EXCEPT,
    OLD,
    TYPED,
    Helper,
    Helpers,
    count_operations,
    rebuild_term,
    replace_terms,
)
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Set
from tidegauge.model.language.symbolic import BINDERS, Op, Term, every, walk
from tidegauge.model.language.symbolic import terms as t

_Path = tuple["str | Term", ...]
_Change = tuple[_Path, Term, Term]  # where, the new value and the old one


def build_lowest_value(domain: Domain) -> Term:
    """Spell out a type's default value, field by field and key by key, since TLA+ has no such notion."""
    if isinstance(domain, Record):
        return t.node(Op.RECORD, domain, *map(build_lowest_value, domain.fields.values()))
    if isinstance(domain, Map):
        # Build the map that has the default at every key. The key variable is printed as "each".
        key = t.node(Op.VARIABLE, domain.key, value=t.Name("", -1))
        return t.bind(
            Op.MAPPED, domain, key, "each", replace_terms(every(domain.key), {}), build_lowest_value(domain.value)
        )
    return rebuild_term(t.lowest(domain))


class Rewriter:
    """The two passes, which cache their results for each term and set of facts.

    A helper is a Python function of the model that is exported as a TLA+ operator. `assumed` has, for each helper, the
    conditions that all calls so far guarantee, such as an index being in range. The helper's body need not test those.
    """

    def __init__(self, helpers: Helpers) -> None:
        self.helpers = helpers
        self.assumed: dict[Helper, list[Term]] = {}
        self._shared: set[Term] = set()
        # A rewritten term inherits the label of the original, which is its name in the export.
        self._run = cache(lambda rule, term, facts: helpers.copy_label(rule(term, facts), term))

    def note_shared_terms(self, roots: Iterable[Term]) -> None:
        """A large term with several uses is rewritten once for all branches, so that it stays one term."""
        uses = Counter(arg for node in walk(roots) for arg in node.args)
        self._shared |= {term for term, count in uses.items() if count > 1 and count_operations(term) > 8}

    def simplify(self, term: Term, facts: Facts) -> Term:
        # A shared term may use only the `unconditional` facts, which do not depend on the branch that it is in.
        return self._run(self._simplify, term, facts.unconditional if term in self._shared else facts)

    def lower(self, term: Term, facts: Facts) -> Term:
        return self._run(self._lower, term, facts.unconditional if term in self._shared else facts)

    def _rewrite_arguments(self, term: Term, facts: Facts, visit: Callable[[Term, Facts], Term]) -> list[Term]:
        """Rewrite each argument under the conditions that TLC has tested before it. Earlier disjuncts do not count,
        since TLC tries every disjunct of an action.
        """
        new_args: list[Term] = []
        # Facts are stated in simplified terms. Those are the output of the first pass, but the input of the second.
        tested = new_args if visit == self.simplify else term.args
        for index, arg in enumerate(term.args):
            if index and term.op in (Op.AND, Op.IMPLIES):
                facts = facts.assuming(tested[index - 1])
            arg_facts = facts
            if index and term.op is Op.IF:
                arg_facts = facts.assuming(tested[0] if index == 1 else negate_condition(tested[0]))
            new_args.append(visit(arg, arg_facts))
        return new_args

    def _open_binder(self, binder: Term, members: Term, facts: Facts) -> tuple[Term, list[Term], Facts]:
        """Prepare to rewrite a binder's body. Return a fresh variable, the children that use it, and the facts inside.

        The variable is numbered by its depth of nesting, so a substitution cannot confuse it with another.
        """
        variable = t.node(Op.VARIABLE, binder.value.domain, value=t.Name("", -1 - facts.depth))
        args = [t.substitute(arg, {binder.value: variable}) for arg in binder.args]
        self.note_shared_terms(args)
        is_member = t.node(Op.HAS, t.BOOLEAN, members, variable)
        return variable, args, facts.assuming(is_member, is_unconditional=True, binders=1)

    # Simplification

    def _simplify(self, term: Term, facts: Facts) -> Term:
        """Simplify the children and then the node. A condition that the facts decide becomes TRUE or FALSE."""
        if term.op in BINDERS:
            simplified = self._simplify_binder(term, facts)
        else:
            simplified = self._apply_identities(
                rebuild_term(term, *self._rewrite_arguments(term, facts, self.simplify)), facts
            )
        is_condition = isinstance(simplified.domain, Scalar) and simplified.domain == t.BOOLEAN
        if not is_condition:
            return simplified
        if facts.holds(simplified):
            return t.TRUE
        return t.FALSE if facts.holds(negate_condition(simplified)) else simplified

    def _apply_identities(self, term: Term, facts: Facts) -> Term:
        """Apply the first rule that matches a node with the operands a, b and c, which are already simplified.

        Building a node anew, as by `t.junction`, folds constants. `t.choose` builds an IF, and `t.both` an AND.
        """
        op = term.op
        a, b, c, *_ = (*term.args, term, term, term)  # padded to three
        match op:
            case Op.LOWEST:
                return build_lowest_value(term.domain)
            case Op.NOT:
                return negate_condition(a)
            case Op.OR if len(term.args) == 2 and a.op is Op.NOT:  # not p or b  →  p => b
                return self.simplify(t.implies(a.args[0], b), facts)
            case Op.AND | Op.OR:
                return t.junction(op, term.args)
            case Op.IMPLIES if b.op is Op.IMPLIES:  # a => (p => q)  →  a and p => q
                return t.implies(t.both(a, b.args[0]), b.args[1])
            case Op.IMPLIES:
                return negate_condition(a) if b is t.FALSE else t.implies(a, b)
            case Op.IF if b.op is c.op is Op.RECORD:  # IF a THEN [x: 1] ELSE [x: 2]  →  [x: IF a THEN 1 ELSE 2]
                return self.simplify(rebuild_term(b, *(t.field(term, name) for name in b.domain.fields)), facts)
            case Op.IF if (
                isinstance(b.domain, Record) and a.op is Op.EQUAL and a.args[0].op is a.args[1].op is Op.VARIABLE
            ):
                # In `IF r = s THEN (f[s], updated) ELSE f[r]`, write r for s. Both branches are then versions of f[r],
                # so an EXCEPT need list only the fields that change.
                r, s = a.args
                return t.choose(a, t.substitute(b, {s: r}), c)
            case Op.IF:
                return _merge_conditionals(a, b, c)
            case Op.EQUAL:  # 1 = b  →  b = 1
                return t.equal(b, a) if a.op is Op.CONSTANT else t.equal(a, b)
            case Op.MINIMUM | Op.MAXIMUM:
                return _simplify_min_max(term, facts)
            case Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
                return t.arithmetic(op, a, b)
        return self._apply_container_identities(term, facts)

    def _apply_container_identities(self, term: Term, facts: Facts) -> Term:
        """Do the same for an operation on the record, map, set or sequence a."""
        a, b, *_ = (*term.args, term, term)  # padded to two
        match term.op:
            case Op.WITH if a.op is Op.RECORD:  # [x: 1, y: 2] with x = b  →  [x: b, y: 2]
                return rebuild_term(a, *(t.field(term, name) for name in a.domain.fields))
            case Op.FIELD:  # [x: 1].x  →  1, and likewise through an update or an IF
                part = t.field(a, term.value)
                is_same_read = part.op is Op.FIELD and part.args[0] is a
                if not is_same_read:  # or the recursion would never end
                    return self.simplify(part, facts)
            case Op.ENTRY if a.op is Op.PUT:  # [table EXCEPT ![key] = new][b]  →  IF b = key THEN new ELSE table[b]
                table, key, new = a.args
                old_entry = rebuild_term(term, table, b)
                return self.simplify(t.choose(t.equal(b, key), new, old_entry), facts)
            case Op.ENTRY if a.op is Op.MAPPED:  # [x in S |-> e(x)][b]  →  e(b), if b is known to be in S
                key_has_binder = b.level > 0  # its variable could clash with one in e
                if not key_has_binder and all(map(facts.holds, list_read_conditions(term))):
                    return self.simplify(t.substitute(a.args[1], {a.value: b}), facts)
            case Op.HAS if a.op in (Op.UNION, Op.MINUS):  # test b in each of the two sets, if that decides one test
                in_first, in_second = (self.simplify(rebuild_term(term, operand, b), facts) for operand in a.args)
                if Op.CONSTANT in (in_first.op, in_second.op):
                    if a.op is Op.UNION:
                        return t.junction(Op.OR, (in_first, in_second))
                    return t.both(in_first, negate_condition(in_second))
            case Op.HAS if a.op is Op.SET and len(a.args) < 2:  # b in {x}  →  b = x
                return t.has(a, b)
            case Op.MINUS if a is b:  # a - a  →  {}
                return build_lowest_value(term.domain)
            case Op.UNION | Op.MINUS if b.op is Op.SET and not b.args:  # b is {}
                return a
            case Op.TAKE if facts.at_most(t.length(a), b):  # a[:b]  →  a
                return a
            case Op.LENGTH if a.op is Op.TAKE and facts.at_most(t.ZERO, a.args[1]):  # len(s[:n])  →  min(n, len(s))
                return self.simplify(t.arithmetic(Op.MINIMUM, a.args[1], t.length(a.args[0])), facts)
        return term

    def _simplify_binder(self, term: Term, facts: Facts) -> Term:
        """Simplify a binder's set and body, and remove the binder if its result is evident.

        FIRST is Python's `next((value for x in members if body), default)`, so it has two more children.
        """
        op = term.op
        members = self.simplify(term.args[0], facts)
        variable, args, inner_facts = self._open_binder(term, members, facts)
        body = self.simplify(args[1], inner_facts)
        # FIRST's value, `args[2]`, is left for later, since it may also assume that the body is true.
        outer_args = args[3:] if op is Op.FIRST else args[2:]
        rest = [self.simplify(arg, facts) for arg in outer_args]
        # The first x with x = e can only be e.
        if op is Op.FIRST and body.op is Op.EQUAL and body.args[0] is variable and variable not in body.args[1].free:
            value = t.substitute(args[2], {variable: body.args[1]})
            return self.simplify(t.choose(t.has(members, body.args[1]), value, rest[0]), facts)
        if op is Op.FIRST:
            rest.insert(0, self.simplify(args[2], inner_facts.assuming(body)))
        # Shorten "some x in S has p and q" and "for all x in S, p implies q" by moving p into the set.
        if op is Op.ANY:
            members, body = _narrow_range(members, variable, body, facts)
        if op is Op.ALL and body.op is Op.IMPLIES:
            members, premise = _narrow_range(members, variable, body.args[0], facts)
            body = t.implies(premise, body.args[1])
        # With these constant bodies, the set does not matter.
        if (op, body) in ((Op.ALL, t.TRUE), (Op.ANY, t.FALSE)) or (op is Op.LARGEST and body.op is Op.CONSTANT):
            return body
        # Write "all x have not (…)" as "no x has …".
        if op is Op.ALL and body.op is Op.NOT and body.args[0].op in (Op.AND, Op.OR):
            return t.negate(t.bind(Op.ANY, t.BOOLEAN, variable, term.value.value.text, members, body.args[0]))
        return _close_binder(term, variable, members, body, *rest)

    # Lowering

    def _lower(self, term: Term, facts: Facts) -> Term:
        if term.op in t.READS:
            read, range_tests = self._lower_read(term, facts)
            return (
                t.choose(t.both(*range_tests), read, build_lowest_value(t.part_domain(term))) if range_tests else read
            )
        if term.op in (Op.WITH, Op.PUT):
            return self._lower_updates(term, facts)
        if term.op in BINDERS:
            return self._lower_binder(term, facts)
        if term.op is CALL:
            self._record_call(term, facts)
        return rebuild_term(term, *self._rewrite_arguments(term, facts, self.lower))

    def _lower_read(self, term: Term, facts: Facts) -> tuple[Term, list[Term]]:
        """Return a chain of reads such as `logs[r][i].epoch`, and the tests of its keys that the facts leave open."""
        if term.op not in t.READS:
            return self.lower(term, facts), []
        container, range_tests = self._lower_read(term.args[0], facts)
        range_tests += [self.lower(test, facts) for test in list_read_conditions(term) if not facts.holds(test)]
        return rebuild_term(term, container, *(self.lower(key, facts) for key in term.args[1:])), range_tests

    def _lower_binder(self, term: Term, facts: Facts) -> Term:
        variable, args, inner_facts = self._open_binder(term, term.args[0], facts)
        members = self.lower(args[0], facts)
        body = self.lower(args[1], inner_facts)
        if term.op is not Op.FIRST:
            return _close_binder(term, variable, members, body, *(self.lower(arg, facts) for arg in args[2:]))
        # TLA+ has no FIRST, so take the minimum of the matching members, or the default if there are none.
        text = term.value.value.text
        matches = t.bind(Op.FILTER, members.domain, variable, text, members, body)
        least = t.bind(Op.SMALLEST, t.INTEGER, variable, text, matches, variable)
        self.helpers.labels |= {matches: "candidates", least: "first"}
        value = t.substitute(self.lower(args[2], inner_facts.assuming(args[1])), {variable: least})
        return t.node(
            Op.IF, term.domain, t.equal(matches, build_lowest_value(members.domain)), self.lower(args[3], facts), value
        )

    def _record_call(self, call: Term, facts: Facts) -> None:
        """Keep only those assumptions of the called helper that this call guarantees."""
        helper: Helper = call.value
        values = dict(zip(helper.parameters, call.args, strict=True))
        # At the first call, start with all that the body could use: its keys are in range, and its container arguments
        # have their declared types (TYPED). A caller can guarantee only tests whose variables are parameters.
        if helper not in self.assumed:
            range_tests = [
                test for read in walk([helper.body]) for test in list_read_conditions(read) if not test.level
            ]
            type_tests = [
                t.node(TYPED, t.BOOLEAN, parameter) for parameter in values if not isinstance(parameter.domain, Scalar)
            ]
            self.assumed[helper] = [test for test in (*range_tests, *type_tests) if test.free <= values.keys()]

        def holds(condition: Term) -> bool:
            if condition.op is not TYPED:
                return facts.holds(replace_terms(condition, values))
            domain = condition.args[0].domain
            declared = facts.infer_domain(values[condition.args[0]])
            # The argument must have the parameter's very type. For a set, an equal type will do, unless its members are
            # unbounded integers.
            is_plain = isinstance(declared, Set) and domain.element is not t.INTEGER
            return declared is domain or (is_plain and declared == domain)

        self.assumed[helper] = list(filter(holds, self.assumed[helper]))

    def _lower_updates(self, term: Term, facts: Facts) -> Term:
        """One EXCEPT for a chain of updates."""
        base = _find_base(term)
        args = [self.lower(base, facts)]
        paths = []
        for path, new, old in self._list_changes(term, base, (), facts):
            value = self.lower(new, facts)
            before = self.lower(old, facts)
            # Write `@` (OLD) for an operand that is the value being replaced.
            if value.op not in (*BINDERS, EXCEPT) and before.op in (Op.FIELD, Op.ENTRY):
                value = rebuild_term(value, *(t.node(OLD, old.domain) if arg is before else arg for arg in value.args))
            # Computed keys become children of the node. Its paths have the field names, and None in place of each key.
            args += [*(self.lower(key, facts) for key in path if isinstance(key, Term)), value]
            paths.append(tuple(key if isinstance(key, str) else None for key in path))
        return t.node(EXCEPT, term.domain, *args, value=tuple(paths)) if paths else args[0]

    def _list_changes(self, new: Term, old: Term, path: _Path, facts: Facts) -> Iterator[_Change]:
        """Yield the parts in which `new` differs from `old`, so that EXCEPT need only say `![r].epoch = 1`."""
        if new is old:
            return
        # Compare two versions of a record field by field, and a map update by update. Anything else is replaced whole.
        if isinstance(new.domain, Record) and _find_base(new) is _find_base(old):
            for name in new.domain.fields:
                parts = [self.simplify(t.field(record, name), facts) for record in (new, old)]
                yield from self._list_changes(parts[0], parts[1], (*path, name), facts)
        elif new.op is Op.PUT and _find_base(new) is old:
            table, key, value = new.args
            yield from self._list_changes(table, old, path, facts)
            before = self.simplify(t.node(Op.ENTRY, table.domain.value, table, key), facts)
            yield from self._list_changes(value, before, (*path, key), facts)
        else:
            yield path, new, old


def _find_base(term: Term) -> Term:
    """The container that a term is an update of."""
    if term.op is Op.IF and isinstance(term.domain, Record):
        base = _find_base(term.args[1])
        return base if base is _find_base(term.args[2]) else term
    return _find_base(term.args[0]) if term.op in (Op.WITH, Op.PUT) else term


def _close_binder(binder: Term, variable: Term, *args: Term) -> Term:
    """Undo `_open_binder`: build the binder around its rewritten children, with its variable's original name."""
    return t.bind(binder.op, rebuild_term(binder).domain, variable, binder.value.value.text, *args)


def _merge_conditionals(test: Term, then: Term, otherwise: Term) -> Term:
    """Build an IF. `IF p THEN x ELSE IF q THEN x ELSE y` becomes `IF p or q THEN x ELSE y`."""
    if otherwise.op is Op.IF and otherwise.args[1] is then and test.op is not Op.CONSTANT:
        return t.choose(t.junction(Op.OR, (test, otherwise.args[0])), then, otherwise.args[2])
    return t.choose(test, then, otherwise)


def _simplify_min_max(term: Term, facts: Facts) -> Term:
    """Replace the minimum or maximum of two numbers by one of them, if the facts say which is smaller."""
    for low, high in (term.args, term.args[::-1]):
        # max(d, the largest of (IF p(x) THEN x ELSE d)) becomes the largest of {x : p(x)} and d.
        if term.op is Op.MAXIMUM and high.op is Op.LARGEST and not low.level:
            members, body = high.args
            variable = high.value
            if body.op is Op.IF and body.args[1:] == (variable, low):
                matches = t.node(Op.FILTER, members.domain, members, body.args[0], value=variable)
                return rebuild_term(high, t.combine(Op.UNION, matches, t.node(Op.SET, members.domain, low)), variable)
        if facts.at_most(low, high):
            return low if term.op is Op.MINIMUM else high
    return term


def _narrow_range(members: Term, variable: Term, condition: Term, facts: Facts) -> tuple[Term, Term]:
    """Move conjuncts `x < limit` and `x in limit` into a quantifier's set. Return that set and the other conjuncts."""
    rest = []
    for conjunct in split_conjuncts(condition):
        if conjunct.op not in (Op.LESS, Op.HAS):
            rest.append(conjunct)
            continue
        limit = conjunct.args[1] if conjunct.op is Op.LESS else conjunct.args[0]  # LESS(x, limit) or HAS(limit, x)
        # A limit can replace the set or its end only if that adds no member.
        if variable in limit.free or variable not in conjunct.args:
            rest.append(conjunct)
        elif conjunct.op is Op.LESS and members.op is Op.RANGE and facts.at_most(limit, members.args[1]):
            members = rebuild_term(members, members.args[0], limit)
        elif conjunct.op is Op.HAS and members.op is Op.EVERY and facts.infer_domain(limit) == members.domain:
            members = limit
        else:
            rest.append(conjunct)
    return members, t.both(*rest)

"""Prints the model's expressions as TLA+, for the export in `module.py`.

An expression is a tree of `Term`s, each with an operator `op`, operands `args` and a type `domain`. For example, the
tree `LESS(0, LENGTH(log))` is printed as `Len(log) > 0`. `rewriting.py` has already removed the operators that TLA+
lacks. A binder, such as a quantifier, has its variable in `value`, and its set and body as the first two operands.
`free` has the variables that a term uses without binding them.

`Scope.print_root` prints a whole expression, and moves large or repeated parts into a LET. `print_term` prints a part,
by its name if it has one. `_print_operation` always spells a term out, and dispatches to the other methods.

The result is a `Box`: text that breaks into lines if it does not fit. `row` joins boxes, and `hanging` indents its
second box if it needs a new line. A box knows its precedence, from `s.OPEN` (loosest) to `s.ATOM`, and `as_operand`
adds parentheses where the given level needs them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Final

from tidegauge.checker.commands.tla import syntax as s
from tidegauge.checker.commands.tla.helpers import CALL, EXCEPT, OLD, count_operations
from tidegauge.checker.commands.tla.syntax import Box, apply_operator, claim_identifier, enclose, hanging, infix, row
from tidegauge.model.language.domains import Enum, Scalar
from tidegauge.model.language.symbolic import BINDERS, Op, Term, walk
from tidegauge.model.language.symbolic import terms as t

_INFIX: Final = {
    Op.EQUAL: ("=", s.RELATION),
    Op.LESS: ("<", s.RELATION),
    Op.AT_MOST: ("<=", s.RELATION),
    Op.UNION: ("\\cup", s.SETS),
    Op.INTERSECTION: ("\\cap", s.SETS),
    Op.MINUS: ("\\", s.SETS),
    Op.ADD: ("+", s.SUM),
    Op.SUBTRACT: ("-", s.SUM),
    Op.MULTIPLY: ("*", s.PRODUCT),
}
_OPERATOR_NAMES: Final = {
    Op.MINIMUM: "Min",
    Op.MAXIMUM: "Max",
    Op.SIZE: "Cardinality",
    Op.LENGTH: "Len",
    Op.APPEND: "Append",
    Op.TAKE: "Take",
    Op.DROP: "Drop",
}


@dataclass
class Globals:
    """The module's top-level names, by keys such as `("variable", "log")`. `labels` has the Python names of terms,
    `ranges` the names of integer ranges by their limits, and `used` the names printed so far.
    """

    taken: set[str]
    labels: dict[Term, str]
    names: dict[object, str] = field(default_factory=dict)
    used: set[str] = field(default_factory=set)
    ranges: dict[tuple[Term, ...], str] = field(default_factory=dict)
    _fields: dict[str, str] = field(default_factory=dict)

    def declare_name(self, key: object, preferred_name: str) -> str:
        if key not in self.names:
            self.names[key] = claim_identifier(preferred_name, self.taken)
        return self.names[key]

    def mark_used(self, name: str) -> str:
        self.used.add(name)
        return name

    def field(self, name: str) -> str:
        if name not in self._fields:
            self._fields[name] = claim_identifier(name, set(self._fields.values()))
        return self._fields[name]


@dataclass(frozen=True)
class Scope:
    """The names at one point. TLA+ forbids shadowing, so `taken` has all visible names. `named` has variables and
    LETs.
    """

    module: Globals
    taken: set[str]
    named: Mapping[Term, str] = field(default_factory=dict)

    def bind_names(self, preferred_names: Mapping[Term, str]) -> Scope:
        """Return an inner scope in which each of these terms has a name that is not yet taken."""
        taken = set(self.taken)
        variables = {term for term in preferred_names if term.op is Op.VARIABLE}
        # An outer LET no longer stands for its term if one of the term's `free` variables is bound anew.
        outer_names = {term: name for term, name in self.named.items() if not term.free & variables}
        return replace(
            self,
            taken=taken,
            named=outer_names
            | {term: claim_identifier(preferred_name, taken) for term, preferred_name in preferred_names.items()},
        )

    def print_with_let(self, roots: Sequence[Term], body: Callable[[Scope], Box]) -> Box:
        """Print the body below a LET for the subterms of `roots` that deserve a name and whose variables are in
        scope.
        """
        # First count the uses of each subterm, and list the candidates with the innermost first.
        uses = Counter[Term]()
        post_order = []

        def visit(term: Term, rebound: frozenset[Term]) -> None:
            # A subterm cannot move up to this LET if it uses a variable that a binder on the way down introduces.
            is_in_scope = term.free <= self.named.keys() and not term.free & rebound
            uses[term] += is_in_scope
            if (term, is_in_scope) not in seen and not (is_in_scope and term in self.named):
                seen.add((term, is_in_scope))
                for arg in term.args:
                    visit(arg, rebound | {term.value} if term.op in BINDERS else rebound)
                if is_in_scope:
                    post_order.append(term)

        seen: set[tuple[Term, bool]] = set()
        for root in roots:
            visit(root, frozenset())
        let_terms: list[Term] = []

        @cache
        def size(term: Term) -> int:
            if term in self.named or term in let_terms or not term.args:
                return 0
            return (term.op not in (*t.READS, Op.NOT)) + sum(map(size, term.args))

        # Then choose. A root that occurs once needs no name. Naming a term shrinks those around it, so the cached sizes
        # are cleared.
        for subterm in post_order:
            if (uses[subterm] > 1 or subterm not in roots) and self._is_worth_a_name(
                subterm, uses[subterm], size(subterm)
            ):
                let_terms.append(subterm)
                size.cache_clear()
        inner = self.bind_names({term: self._suggest_name(term) for term in let_terms})
        definitions = [hanging(Box(f"{inner.named[term]} =="), inner._print_operation(term)) for term in let_terms]
        if not let_terms:
            return body(inner)
        return Box("", [["LET ", Box("", [[definition] for definition in definitions])], ["IN  ", body(inner)]], s.OPEN)

    def _is_worth_a_name(self, term: Term, uses: int, size: int) -> bool:
        """Whether a LET would read better. `size` counts the printed operations other than reads.

        A term that uses `@` (OLD) cannot leave its EXCEPT. The thresholds are a matter of taste.
        """
        if term.op in (Op.NOT, Op.RANGE) or any(arg.op is OLD for arg in term.args):
            return False
        # A meaningful name is at hand if the Python source had one, or if this is a repeated call of a helper.
        has_name = term in self.module.labels or (term.op is CALL and uses > 1)
        # A term that is used once, and a condition without such a name, must be large to deserve a LET.
        if uses == 1:
            return has_name and size > 3
        if term.domain is t.TRUE.domain and not has_name:
            return size > 3
        # Name any other repeated term, except that a single operation must have nontrivial operands, and be a call or
        # have at least three uses.
        return size > 1 or (size == 1 and count_operations(term) > 2 and (uses > 2 or term.op is CALL))

    def _suggest_name(self, term: Term) -> str:
        """Use the term's Python name, or else derive one from the field that it reads, such as `length_of_log`."""
        if term in self.module.labels or term.op is CALL:
            return self.module.labels.get(term) or str(term.value.name)
        if term.domain is t.TRUE.domain:
            return "condition"
        inner = term
        while inner.args and inner.op is not Op.FIELD:
            inner = inner.args[-1 if inner.op is Op.IF else 0]
        prefix = {Op.LENGTH: "length_of_", Op.SIZE: "size_of_"}.get(term.op, "" if term.domain is t.INTEGER else "new_")
        return f"{prefix}{inner.value}" if inner.op in (Op.FIELD, Op.STATE) else "value"

    def print_root(self, term: Term) -> Box:
        return self.print_with_let([term], lambda inner: inner.print_term(term))

    def print_term(self, term: Term) -> Box:
        return Box(self.named[term]) if term in self.named else self._print_operation(term)

    def _print_operation(self, term: Term) -> Box:
        op = term.op
        module = self.module
        if op in BINDERS:
            return self._print_binder(term)
        if op in (Op.NOT, Op.RANGE, Op.ELEMENT, Op.IF) or not term.args:
            return self._print_special_case(term)
        args = [self.print_term(arg) for arg in term.args]
        match op:
            case Op.AND | Op.OR:
                return s.bullets("/\\" if op is Op.AND else "\\/", args)
            case Op.IMPLIES:
                return hanging(
                    row(args[0].as_operand(s.NEGATION), " =>"),
                    args[1].as_operand(s.ATOM if term.args[1].op is op else s.OPEN),
                )
            # Print `x - 1` rather than `x + -1`.
            case Op.ADD if t.split_offset(term)[1] < 0:
                _, offset = t.split_offset(term)
                return infix(args[0], "-", Box(str(-offset)), s.SUM)
            # Print `x > 0` rather than `0 < x`.
            case Op.LESS | Op.AT_MOST if term.args[0].op in (Op.CONSTANT, Op.BOUND):
                return infix(args[1], ">" if op is Op.LESS else ">=", args[0], s.RELATION)
            case Op.HAS:
                return infix(args[1], "\\in", args[0], s.RELATION)
            case Op.FIELD:
                return row(args[0].as_operand(s.ATOM), f".{module.field(term.value)}")
            case Op.ENTRY:
                return row(args[0].as_operand(s.ATOM), "[", args[1], "]")
            case Op.RECORD:
                names = (Box(f"{module.field(name)} |->") for name in term.domain.fields)
                return enclose("[", list(map(hanging, names, args)), "]")
            case Op.SET | Op.SEQUENCE:
                opening, closing = ("{", "}") if op is Op.SET else ("<<", ">>")
                return enclose(opening, [arg.as_operand(s.SETS) for arg in args], closing)
        if op is EXCEPT:
            return self._print_except(term, args)
        if op is Op.DIVIDE:  # TLA+ does not let it chain with a product, so it gets the parentheses of a sum
            return infix(args[0].as_operand(s.ATOM), "\\div", args[1], s.SUM)
        if op in _INFIX:
            return infix(args[0], _INFIX[op][0], args[1], _INFIX[op][1])
        return apply_operator(module.names[term.value] if op is CALL else module.mark_used(_OPERATOR_NAMES[op]), *args)

    def _print_special_case(self, term: Term) -> Box:
        """Leaves, and operations that do not print all of their arguments as they are."""
        module = self.module
        args = term.args
        match term.op:
            case Op.CONSTANT:
                return self._print_constant(term.value, term.domain)
            # This is a size parameter of the model, such as the number of replicas.
            case Op.BOUND:
                return Box(module.mark_used(module.names["bound", term.value.name]))
            case Op.STATE | Op.NEXT:
                return Box(module.names["variable", term.value] + ("'" if term.op is Op.NEXT else ""))
            # This is the set of all values of a type.
            case Op.EVERY:
                sort = term.domain.element.sort
                return Box("BOOLEAN" if sort == "bool" else module.mark_used(module.names["domain", sort]))
            case Op.SET | Op.SEQUENCE | Op.RECORD:
                return Box("{}" if term.op is Op.SET else "<<>>")
            case Op.NOT if args[0].op in (Op.EQUAL, Op.HAS) and args[0] not in self.named:
                lhs, rhs = map(self.print_term, args[0].args)
                sides = (lhs, "#", rhs) if args[0].op is Op.EQUAL else (rhs, "\\notin", lhs)
                return infix(*sides, s.RELATION)
            case Op.NOT:
                return row("~", self.print_term(args[0]).as_operand(s.ATOM), level=s.NEGATION)
            case Op.RANGE:
                return (
                    Box(module.mark_used(module.ranges[args])) if args in module.ranges else self.print_interval(*args)
                )
            # TLA+ counts from 1
            case Op.ELEMENT:
                return row(self.print_term(args[0]).as_operand(s.ATOM), "[", self._print_with_offset(args[1], 1), "]")
            case Op.IF:
                return self._print_conditional(term)
        # What remains is the old value inside an EXCEPT, or a call of a helper without arguments.
        return Box("@" if term.op is OLD else module.names[term.value])

    def _print_conditional(self, term: Term) -> Box:
        """Print nested conditionals as one ELSE IF chain, up to a branch that has a name."""
        parts: list[Box] = []
        while not parts or (term.op is Op.IF and term not in self.named):
            test, then, term = term.args
            parts.append(
                s.stack(row("ELSE IF " if parts else "IF ", self.print_term(test)), row("THEN ", self.print_term(then)))
            )
        return s.stack(*parts, row("ELSE ", self.print_term(term)), level=s.OPEN)

    def _print_with_offset(self, term: Term, offset: int) -> Box:
        """Print `term + offset` with constants folded, unless folding would take apart a term that has a name."""
        total = (
            t.node(Op.ADD, t.INTEGER, term, t.constant(offset))
            if term in self.named
            else t.arithmetic(Op.ADD, term, t.constant(offset))
        )
        return self._print_operation(total) if total.op is Op.ADD else self.print_term(total)

    def print_interval(self, low: Term, end: Term) -> Box:
        """Print the integers from `low` up to but excluding `end`. A named range with -1 added keeps its name."""
        if low is t.constant(-1) and (t.ZERO, end) in self.module.ranges:
            named_range = Box(self.module.mark_used(self.module.ranges[t.ZERO, end]))
            return infix(named_range, "\\cup", enclose("{", [self.print_term(low)], "}"), s.SETS)
        return row(
            self.print_term(low).as_operand(s.ATOM),
            "..",
            self._print_with_offset(end, -1).as_operand(s.ATOM),
            level=s.RANGE,
        )

    def _print_constant(self, code: int, domain: Scalar) -> Box:
        if domain == t.BOOLEAN:
            return Box("TRUE" if code else "FALSE")
        # The model encodes a missing value as -1.
        if code == -1:
            return Box(self.module.mark_used("Nil" if domain is t.INTEGER else "None"))
        if domain is t.INTEGER:
            return Box(str(code), level=s.ATOM if code >= 0 else s.SETS)
        if isinstance(domain, Enum):
            return Box(s.quote_string(domain.show(code)))
        return Box(self.module.mark_used(self.module.names["member", domain.sort, code]))

    def _print_except(self, term: Term, args: list[Box]) -> Box:
        """Print `[f EXCEPT ![k].a = v]` from the arguments f, k and v. Its path in `term.value` is `(None, "a")`."""
        operands = iter(args[1:])
        changes = []
        for path in term.value:
            steps = [row("[", next(operands), "]") if name is None else f".{self.module.field(name)}" for name in path]
            value = next(operands)
            changes.append(
                hanging(row("!", *steps, " ="), value if value.level == s.OPEN else value.as_operand(s.SETS))
            )
        return row("[", hanging(row(args[0].as_operand(s.ATOM), " EXCEPT"), s.join_with_commas(changes)), "]")

    def _print_quantifier(self, term: Term) -> Box:
        """Join nested quantifiers of one kind, unless an inner set depends on an outer variable."""
        sets = {term.value: term.args[0]}
        op = term.op
        while (term := term.args[1]).op is op and term not in self.named:
            if term.value in sets or term.args[0].free & sets.keys():
                break
            sets[term.value] = term.args[0]
        inner = self.bind_names({variable: variable.value.text for variable in sets})
        ranges = {inner.named[variable]: self.print_term(members) for variable, members in sets.items()}
        return s.quantify("\\A" if op is Op.ALL else "\\E", ranges, inner.print_root(term))

    def _print_binder(self, term: Term) -> Box:
        if term.op in (Op.ALL, Op.ANY):
            return self._print_quantifier(term)
        op = term.op
        variable = term.value
        members = self.print_term(term.args[0])
        # A FOLD's body reads the running result as SO_FAR, and its third argument is the starting value.
        accumulators = [node for node in walk(term.args[1:2]) if node.op is Op.SO_FAR and node.args[0] is variable]
        inner = self.bind_names({variable: variable.value.text} | dict.fromkeys(accumulators, "so_far"))
        head = row(f"{inner.named[variable]} \\in ", members.as_operand(s.SETS))
        body = inner.print_root(term.args[1])
        match op:
            case Op.FILTER:
                return row("{", hanging(row(head, " :"), body), "}")
            case Op.MAPPED:
                return row("[", hanging(row(head, " |->"), body), "]")
            case Op.FOLD:
                result = inner.named[accumulators[0]] if accumulators else claim_identifier("so_far", set(inner.taken))
                step = hanging(Box(f"LAMBDA {result}, {inner.named[variable]} :"), body)
                name = self.module.mark_used("FoldUp" if variable.domain is t.INTEGER else "FoldSet")
                return apply_operator(name, step, self.print_term(term.args[2]), members)
        # What remains is the largest or smallest value of the body. `{x : x \in S}` is shortened to `S`.
        values = (
            members if term.args[1] is variable else row("{", hanging(row(body.as_operand(s.SETS), " :"), head), "}")
        )
        return apply_operator(self.module.mark_used("SetMax" if op is Op.LARGEST else "SetMin"), values)

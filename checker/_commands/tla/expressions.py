"""Lowered terms as TLA+ expressions, with a LET for each that is repeated."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Final

from tidegauge.checker._commands.tla import syntax as s
from tidegauge.checker._commands.tla.helpers import CALL, EXCEPT, OLD, operations
from tidegauge.checker._commands.tla.syntax import Box, applied, claim, enclosed, hanging, infix, row
from tidegauge.model.language._symbolic import BINDERS, Op, Term, walk
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language.domains import Enum, Scalar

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
_APPLIED: Final = {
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
    """The names of the module. `used` has those that have been printed."""

    taken: set[str]
    labels: dict[Term, str]
    names: dict[object, str] = field(default_factory=dict)
    used: set[str] = field(default_factory=set)
    ranges: dict[tuple[Term, ...], str] = field(default_factory=dict)
    _fields: dict[str, str] = field(default_factory=dict)

    def name(self, key: object, wish: str) -> str:
        if key not in self.names:
            self.names[key] = claim(wish, self.taken)
        return self.names[key]

    def use(self, name: str) -> str:
        self.used.add(name)
        return name

    def field(self, name: str) -> str:
        if name not in self._fields:
            self._fields[name] = claim(name, set(self._fields.values()))
        return self._fields[name]


@dataclass(frozen=True)
class Scope:
    """TLA+ lets no name hide another, so `taken` has all that are visible. `named` has variables and LETs."""

    module: Globals
    taken: set[str]
    named: Mapping[Term, str] = field(default_factory=dict)

    def binding(self, wishes: Mapping[Term, str]) -> Scope:
        taken = set(self.taken)
        variables = {each for each in wishes if each.op is Op.VARIABLE}
        kept = {term: name for term, name in self.named.items() if not term.free & variables}
        return replace(self, taken=taken, named=kept | {term: claim(wish, taken) for term, wish in wishes.items()})

    def let(self, roots: Sequence[Term], body: Callable[[Scope], Box]) -> Box:
        """The body, after a definition of each term that is worth one and has no variable that is not bound yet."""
        uses = Counter[Term]()
        order = []

        def visit(term: Term, hidden: frozenset[Term]) -> None:
            is_here = term.free <= self.named.keys() and not term.free & hidden
            uses[term] += is_here
            if (term, is_here) not in seen and not (is_here and term in self.named):
                seen.add((term, is_here))
                for arg in term.args:
                    visit(arg, hidden | {term.value} if term.op in BINDERS else hidden)
                if is_here:
                    order.append(term)

        seen: set[tuple[Term, bool]] = set()
        for root in roots:
            visit(root, frozenset())
        chosen: list[Term] = []

        @cache
        def size(term: Term) -> int:
            if term in self.named or term in chosen or not term.args:
                return 0
            return (term.op not in (*t.READS, Op.NOT)) + sum(map(size, term.args))

        for each in order:
            if (uses[each] > 1 or each not in roots) and self._is_worth_a_name(each, uses[each], size(each)):
                chosen.append(each)
                size.cache_clear()
        inner = self.binding({each: self._label(each) for each in chosen})
        definitions = [hanging(Box(f"{inner.named[each]} =="), inner._spelled(each)) for each in chosen]
        if not chosen:
            return body(inner)
        return Box("", [["LET ", Box("", [[each] for each in definitions])], ["IN  ", body(inner)]], s.OPEN)

    def _is_worth_a_name(self, term: Term, uses: int, size: int) -> bool:
        """`size` is the number of operations that would be printed, other than reads."""
        if term.op in (Op.NOT, Op.RANGE) or any(each.op is OLD for each in term.args):
            return False
        has_name = term in self.module.labels or (term.op is CALL and uses > 1)
        if uses == 1:
            return has_name and size > 3
        if term.domain is t.TRUE.domain and not has_name:
            return size > 3
        return size > 1 or (size == 1 and operations(term) > 2 and (uses > 2 or term.op is CALL))

    def _label(self, term: Term) -> str:
        if term in self.module.labels or term.op is CALL:
            return self.module.labels.get(term) or str(term.value.name)
        if term.domain is t.TRUE.domain:
            return "condition"
        inner = term
        while inner.args and inner.op is not Op.FIELD:
            inner = inner.args[-1 if inner.op is Op.IF else 0]
        prefix = {Op.LENGTH: "length_of_", Op.SIZE: "size_of_"}.get(term.op, "" if term.domain is t.INTEGER else "new_")
        return f"{prefix}{inner.value}" if inner.op in (Op.FIELD, Op.STATE) else "value"

    def whole(self, term: Term) -> Box:
        return self.let([term], lambda inner: inner.box(term))

    def box(self, term: Term) -> Box:
        return Box(self.named[term]) if term in self.named else self._spelled(term)

    def _spelled(self, term: Term) -> Box:
        op = term.op
        module = self.module
        if op in BINDERS:
            return self._binder(term)
        if op in (Op.NOT, Op.RANGE, Op.ELEMENT, Op.IF) or not term.args:
            return self._special(term)
        args = [self.box(each) for each in term.args]
        match op:
            case Op.AND | Op.OR:
                return s.bullets("/\\" if op is Op.AND else "\\/", args)
            case Op.IMPLIES:
                return hanging(
                    row(args[0].at(s.NEGATION), " =>"), args[1].at(s.ATOM if term.args[1].op is op else s.OPEN)
                )
            case Op.ADD if t.split(term)[1] < 0:
                _, offset = t.split(term)
                return infix(args[0], "-", Box(str(-offset)), s.SUM)
            case Op.LESS | Op.AT_MOST if term.args[0].op in (Op.CONSTANT, Op.BOUND):
                return infix(args[1], ">" if op is Op.LESS else ">=", args[0], s.RELATION)
            case Op.HAS:
                return infix(args[1], "\\in", args[0], s.RELATION)
            case Op.FIELD:
                return row(args[0].at(s.ATOM), f".{module.field(term.value)}")
            case Op.ENTRY:
                return row(args[0].at(s.ATOM), "[", args[1], "]")
            case Op.RECORD:
                names = (Box(f"{module.field(name)} |->") for name in term.domain.fields)
                return enclosed("[", list(map(hanging, names, args)), "]")
            case Op.SET | Op.SEQUENCE:
                left, right = ("{", "}") if op is Op.SET else ("<<", ">>")
                return enclosed(left, [each.at(s.SETS) for each in args], right)
        if op is EXCEPT:
            return self._except(term, args)
        if op in _INFIX:
            return infix(args[0], _INFIX[op][0], args[1], _INFIX[op][1])
        return applied(module.names[term.value] if op is CALL else module.use(_APPLIED[op]), *args)

    def _special(self, term: Term) -> Box:
        """Leaves, and operations that do not print all of their arguments as they are."""
        module = self.module
        args = term.args
        match term.op:
            case Op.CONSTANT:
                return self._constant(term.value, term.domain)
            case Op.BOUND:
                return Box(module.use(module.names["bound", term.value.name]))
            case Op.STATE | Op.NEXT:
                return Box(module.names["variable", term.value] + ("'" if term.op is Op.NEXT else ""))
            case Op.EVERY:
                sort = term.domain.element.sort
                return Box("BOOLEAN" if sort == "bool" else module.use(module.names["domain", sort]))
            case Op.SET | Op.SEQUENCE | Op.RECORD:
                return Box("{}" if term.op is Op.SET else "<<>>")
            case Op.NOT if args[0].op in (Op.EQUAL, Op.HAS) and args[0] not in self.named:
                left, right = map(self.box, args[0].args)
                sides = (left, "#", right) if args[0].op is Op.EQUAL else (right, "\\notin", left)
                return infix(*sides, s.RELATION)
            case Op.NOT:
                return row("~", self.box(args[0]).at(s.ATOM), level=s.NEGATION)
            case Op.RANGE:
                return Box(module.use(module.ranges[args])) if args in module.ranges else self.interval(*args)
            case Op.ELEMENT:
                return row(self.box(args[0]).at(s.ATOM), "[", self._plus(args[1], 1), "]")
            case Op.IF:
                return self._conditional(term)
        return Box("@" if term.op is OLD else module.names[term.value])

    def _conditional(self, term: Term) -> Box:
        parts: list[Box] = []
        while not parts or (term.op is Op.IF and term not in self.named):
            test, then, term = term.args
            parts.append(s.stack(row("ELSE IF " if parts else "IF ", self.box(test)), row("THEN ", self.box(then))))
        return s.stack(*parts, row("ELSE ", self.box(term)), level=s.OPEN)

    def _plus(self, term: Term, offset: int) -> Box:
        total = (
            t.node(Op.ADD, t.INTEGER, term, t.constant(offset))
            if term in self.named
            else t.arithmetic(Op.ADD, term, t.constant(offset))
        )
        return self._spelled(total) if total.op is Op.ADD else self.box(total)

    def interval(self, low: Term, end: Term) -> Box:
        if low is t.constant(-1) and (t.ZERO, end) in self.module.ranges:
            some = Box(self.module.use(self.module.ranges[t.ZERO, end]))
            return infix(some, "\\cup", enclosed("{", [self.box(low)], "}"), s.SETS)
        return row(self.box(low).at(s.ATOM), "..", self._plus(end, -1).at(s.ATOM), level=s.RANGE)

    def _constant(self, code: int, domain: Scalar) -> Box:
        if domain == t.BOOLEAN:
            return Box("TRUE" if code else "FALSE")
        if code == -1:
            return Box(self.module.use("Nil" if domain is t.INTEGER else "None"))
        if domain is t.INTEGER:
            return Box(str(code), level=s.ATOM if code >= 0 else s.SETS)
        if isinstance(domain, Enum):
            return Box(s.string(domain.show(code)))
        return Box(self.module.use(self.module.names["member", domain.sort, code]))

    def _except(self, term: Term, args: list[Box]) -> Box:
        rest = iter(args[1:])
        changes = []
        for path in term.value:
            steps = [row("[", next(rest), "]") if name is None else f".{self.module.field(name)}" for name in path]
            value = next(rest)
            changes.append(hanging(row("!", *steps, " ="), value if value.level == s.OPEN else value.at(s.SETS)))
        return row("[", hanging(row(args[0].at(s.ATOM), " EXCEPT"), s.commas(changes)), "]")

    def _quantifier(self, term: Term) -> Box:
        """Nested ones of a kind are joined."""
        sets = {term.value: term.args[0]}
        op = term.op
        while (term := term.args[1]).op is op and term not in self.named:
            if term.value in sets or term.args[0].free & sets.keys():
                break
            sets[term.value] = term.args[0]
        inner = self.binding({each: each.value.text for each in sets})
        ranges = {inner.named[each]: self.box(over) for each, over in sets.items()}
        return s.quantified("\\A" if op is Op.ALL else "\\E", ranges, inner.whole(term))

    def _binder(self, term: Term) -> Box:
        if term.op in (Op.ALL, Op.ANY):
            return self._quantifier(term)
        op = term.op
        variable = term.value
        over = self.box(term.args[0])
        so_far = [each for each in walk(term.args[1:2]) if each.op is Op.SO_FAR and each.args[0] is variable]
        inner = self.binding({variable: variable.value.text} | dict.fromkeys(so_far, "so_far"))
        head = row(f"{inner.named[variable]} \\in ", over.at(s.SETS))
        body = inner.whole(term.args[1])
        match op:
            case Op.FILTER:
                return row("{", hanging(row(head, " :"), body), "}")
            case Op.MAPPED:
                return row("[", hanging(row(head, " |->"), body), "]")
            case Op.FOLD:
                result = inner.named[so_far[0]] if so_far else claim("so_far", set(inner.taken))
                step = hanging(Box(f"LAMBDA {result}, {inner.named[variable]} :"), body)
                name = self.module.use("FoldUp" if variable.domain is t.INTEGER else "FoldSet")
                return applied(name, step, self.box(term.args[2]), over)
        values = over if term.args[1] is variable else row("{", hanging(row(body.at(s.SETS), " :"), head), "}")
        return applied(self.module.use("SetMax" if op is Op.LARGEST else "SetMin"), values)

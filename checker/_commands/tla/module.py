"""Assembles the TLA+ module and the TLC configuration of a spec, section by section, for `export.py`.

The input is a `Form`: the protocol as terms (expression trees) with unknown bounds, in which each action has cases with
a guard and updates. Each term gets its helper calls back, is simplified and lowered to what TLA+ can say, and is
printed as a `Box` of text. The declarations are written last, since they leave out names that nothing uses.
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from tidegauge.checker._commands.tla import syntax as s
from tidegauge.checker._commands.tla.expressions import Globals, Scope
from tidegauge.checker._commands.tla.facts import Facts, conjuncts, within
from tidegauge.checker._commands.tla.helpers import CALL, Helper, Helpers, remade, replaced
from tidegauge.checker._commands.tla.messages import any_message, kinds_of, operators, send_checks
from tidegauge.checker._commands.tla.rewriting import Rewriter
from tidegauge.checker._commands.tla.syntax import Box, applied, bullets, camel, comment, enclosed, hanging, row
from tidegauge.model.language import domains as d
from tidegauge.model.language._internal.messages import COPIES, Kind
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._symbolic import Action, Case, Form, Op, Predicate, Refused, Term, every, term_of, walk
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.staging import scalars_of, variable_of
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.signature import compares_states

#: Printed if they are used. Their own parameters are bound before any name of the model is declared.
_LIBRARY: Final = {
    "Nil": "\\* No number: Kafka's UNDEFINED. It compares and computes as -1.\nNil == -1",
    "Min": "Min(a, b) == IF a < b THEN a ELSE b",
    "Max": "Max(a, b) == IF a < b THEN b ELSE a",
    "SetMin": "SetMin(S) == CHOOSE x \\in S : \\A y \\in S : x <= y",
    "SetMax": "SetMax(S) == CHOOSE x \\in S : \\A y \\in S : x >= y",
    "Take": "Take(seq, n) == IF n < Len(seq) THEN SubSeq(seq, 1, n) ELSE seq",
    "Drop": "Drop(seq, n) == SubSeq(seq, n + 1, Len(seq))",
    "BoundedSeq": "BoundedSeq(S, n) == {seq \\in Seq(S) : Len(seq) <= n}",
    **{
        name: f"\\* Applies Step for each member, in {order} order.\n{name}(Step(_, _), start, S) ==\n"
        f"  LET fold[T \\in SUBSET S] ==\n        IF T = {{}} THEN start\n"
        f"        ELSE LET last == CHOOSE x \\in T : {last}\n"
        f"             IN  Step(fold[T \\ {{last}}], last)\n  IN  fold[S]"
        for name, order, last in (("FoldUp", "ascending", "\\A y \\in T : x >= y"), ("FoldSet", "some", "TRUE"))
    },
}
_STANDARD: Final = "Nat Int Seq Len Append Head Tail SubSeq SelectSeq Cardinality IsFiniteSet"
_OURS: Final = "Init Next Spec TypeOK None vars"
_DEADLOCK: Final = "\\* Run TLC with -deadlock: a behaviour may end when the bounds are used up."
_COUNTS: Final = ("records", "epochs", "crashes", "losses")

_Step = tuple[list[Term], dict[str, Term]]  # the conjuncts of the guard, and the variables that change


@dataclass(frozen=True)
class Files:
    """`properties` has the module's name for each invariant."""

    name: str
    module: str
    configuration: str
    properties: Mapping[str, str]


class Module:
    """`least` has the least value of each unknown bound. Raises `ModelError` for code without a symbolic form."""

    def __init__(self, form: Form, least: Mapping[str, int], invariants: Sequence[PredicateFunction]) -> None:
        self.form = form
        self.least = least
        self.of_steps = [prop.name for prop in invariants if compares_states(prop.function)]
        self.helpers = Helpers(skipped={part.function.__name__ for part in form.functions})
        with self.helpers.watching():
            self.start = form.initial()
            self.actions = form.actions()
            self.invariants = [_staged(form, prop) for prop in invariants]
        self.checks = send_checks(self.actions, {prop.name for prop in self.invariants})
        self.helpers.ranked[:0] = operators(form.variables)
        self.rewriter = Rewriter(self.helpers)
        self.facts = Facts(form.variables)
        self.globals = Globals({*_LIBRARY, *_STANDARD.split(), *_OURS.split()}, self.helpers.labels)
        self.scope = Scope(self.globals, self.globals.taken)
        self.sorts = self._sorts()
        self._name_globals()
        start, actions, terms, helpers = self.rewritten = self._rewrite()
        self.sections = {
            "Types": [self._type_ok()],
            "Messages": [self._messages(*message_kind) for message_kind in kinds_of(form.variables)],
            "Helpers": [self._helper(*definition) for definition in helpers.items()],
            "Actions": [self._init(start), *map(self._action, self.actions, actions), *self._next()],
            "Invariants": list(map(self._invariant, [*self.invariants, *self.checks], terms)),
        }

    def _sorts(self) -> dict[str, d.Scalar]:
        """Return the enumerations and scalarsets (sets of interchangeable names, such as the replicas), by name."""
        actions = [self.start, *self.actions]
        roots = [term for action in actions for case in action.cases for term in (*case.guard, *case.updates.values())]
        domains = [term.domain for term in walk([*roots, *(prop.term for prop in self.invariants)])]
        domains += [variable_of(parameter).domain for action in actions for parameter in action.parameters]
        scalars = (
            scalar.without_none for domain in (*self.form.variables.values(), *domains) for scalar in scalars_of(domain)
        )
        return {scalar.sort: scalar for scalar in scalars if isinstance(scalar, d.Enum | d.Scalarset)}

    def _name_globals(self) -> None:
        declare = self.globals.name
        for invariant in (*self.invariants, *self.checks):
            declare(("invariant", invariant.name), invariant.name)
        for source_name in self.form.variables:
            declare(("variable", source_name), source_name)
        for source_name in self.least:
            declare(("bound", source_name), camel(f"max_{source_name}" if source_name in _COUNTS else source_name))
        for sort, domain in self.sorts.items():
            declare(("domain", sort), camel(sort))
            for code in domain.codes() if isinstance(domain, d.Scalarset) else ():
                declare(("member", sort, code), domain.show(code))
        for source_name, domain in self.form.domains.items():
            if isinstance(domain, d.Range) and term_of(domain.low) is not t.constant(-1):
                self.globals.ranges.setdefault(every(domain).args, declare(("range", source_name), camel(source_name)))
        for action in self.actions:
            declare(("action", action.name), camel(action.name))

    def _rewrite(self) -> tuple[list[_Step], list[list[_Step]], list[Term], dict[Helper, Term]]:
        """The cases of Init and of each action, the invariants, and the bodies of the helpers that these call."""
        start, *actions = (
            [self._case(action, case) for case in action.cases] for action in (self.start, *self.actions)
        )
        invariants = [self._rewritten(prop.term, self.facts) for prop in (*self.invariants, *self.checks)]
        cases = (case for action in (start, *actions) for case in action)
        helpers = self._helpers([*(term for guard, new in cases for term in (*guard, *new.values())), *invariants])
        return start, actions, invariants, helpers

    def files(self, name: str, introduction: Sequence[str], bounds: Mapping[str, int], lists_replicas: bool) -> Files:
        self.globals.used |= {self._members("Replica")[0]} if lists_replicas else set()
        sets = self.sets()
        constants = self._constants(bounds)
        sections = ([f"{'-' * s.WIDTH}\n\\* {title}", *parts] for title, parts in self.sections.items() if parts)
        name = s.claim(f"{camel(name)[:60]}Spec", set(self.globals.taken))
        blocks = [
            "\n".join([f" MODULE {name} ".center(s.WIDTH, "-"), *comment("\n\n".join(introduction))]),
            "EXTENDS FiniteSets, Integers, Sequences",
            *(text for operator, text in _LIBRARY.items() if operator in self.globals.used),
            *self._declarations(constants),
            *sets,
            *self._variables(),
            *(block for section in sections for block in section),
            "=" * s.WIDTH,
        ]
        properties = {prop.name: self.globals.names["invariant", prop.name] for prop in self.invariants}
        return Files(name, "\n\n".join(blocks) + "\n", self._configuration(constants, properties), properties)

    # Terms

    def _rewritten(self, term: Term, facts: Facts, within: Helper | None = None) -> Term:
        with_calls = self.helpers.called(term, within)
        self.rewriter.begin([with_calls])
        simplified = self.rewriter.simple(with_calls, self.facts if within else facts)
        self.rewriter.begin([simplified])
        return self.rewriter.lowered(simplified, facts)

    def _case(self, action: Action, case: Case) -> _Step:
        """Rewrite a guard and its updates. Each conjunct may assume the earlier ones, and the updates the whole
        guard.
        """
        facts = self.facts
        rewriter = self.rewriter
        guard = []
        for parameter, argument in zip(action.parameters, case.arguments, strict=True):
            variable = remade(variable_of(parameter))
            domain = parameter.domain
            if argument.op is not Op.VARIABLE:
                guard.append(t.equal(variable, argument))
            elif not isinstance(domain, Subsets):
                facts = facts.given(within(domain, variable), True)
        conditions = conjuncts(self.helpers.called(t.both(*case.guard)))
        values = {name: self.helpers.called(value) for name, value in case.updates.items()}
        rewriter.begin([*conditions, *values.values()])
        for condition in conditions:
            for conjunct in conjuncts(rewriter.simple(condition, facts)):
                guard.append(rewriter.lowered(conjunct, facts))
                facts = facts.given(conjunct, True)
        values = {name: rewriter.simple(value, facts) for name, value in values.items()}
        rewriter.begin(values.values())
        values = {name: rewriter.lowered(value, facts) for name, value in values.items()}
        return guard, {name: new for name, new in values.items() if (new.op, new.value) != (Op.STATE, name)}

    def _helpers(self, roots: list[Term]) -> dict[Helper, Term]:
        """Return the bodies of the helpers in the order of first use, each after those that it calls."""
        bodies = {}
        assumed = self.rewriter.assumed
        for helper in self.helpers.ranked:  # callers first, so that what they guarantee is known
            if helper in assumed:
                bodies[helper] = self._rewritten(helper.body, self.facts.given(t.both(*assumed[helper]), True), helper)
        ordered: dict[Helper, Term] = {}

        def visit(terms: list[Term]) -> None:
            for helper in (node.value for node in walk(terms) if node.op is CALL and node.value not in ordered):
                visit([bodies[helper]])
                function, dot, part = helper.name.partition(".")
                self.globals.name(helper, camel(function) + dot + part)
                ordered[helper] = bodies[helper]

        visit(roots)
        return ordered

    # Definitions

    def _helper(self, helper: Helper, body: Term) -> str:
        scope = self.scope.binding({parameter: parameter.value.text for parameter in helper.parameters})
        return _defined(
            applied(self.globals.names[helper], *map(scope.box, helper.parameters)), scope.whole(body), helper.summary
        )

    def _messages(self, variable: str, kind: Kind) -> str:
        keys, slot, message = any_message(self.form.variables, variable, kind)
        scope = self.scope.binding({key: key.value.text for key in keys})
        slot_contents = s.stack(
            row("IF ", scope.box(t.field(slot, COPIES)), " > 0"),
            row("THEN {", scope.box(message) if kind.record.fields else Box(s.string(kind.name)), "}"),
            Box("ELSE {}"),
        )
        ranges = [
            row(scope.box(key), " \\in ", self._type(domain))
            for key, domain in zip(keys, kind.keys.values(), strict=True)
        ]
        body = row("UNION {", s.stack(row(slot_contents, " :"), s.commas(ranges)), "}") if keys else slot_contents
        name = self.globals.name(("messages", variable, kind.name), camel(f"{kind.name}_messages"))
        return _defined(Box(name), body, f"{variable}.{kind.name} has a slot for each key. These are its messages.")

    def _parameters(self, action: Action) -> tuple[Scope, dict[str, Box]]:
        """The scope in an action, and the set that each parameter ranges over."""
        variables = {remade(variable_of(parameter)): parameter for parameter in action.parameters}
        scope = self.scope.binding({term: parameter.name for term, parameter in variables.items()})
        return scope, {scope.named[term]: self._type(parameter.domain) for term, parameter in variables.items()}

    def _step(self, scope: Scope, guard: list[Term], updates: dict[str, Term], prime: str = "'") -> Box:
        names = {variable: self.globals.names["variable", variable] for variable in self.form.variables}
        unchanged = [name for variable, name in names.items() if variable not in updates]

        def body(inner: Scope) -> Box:
            parts = [inner.box(condition) for condition in guard]
            for variable, value in updates.items():
                parts.append(
                    hanging(
                        Box(f"{names[variable]}{prime} ="),
                        inner.box(value).at(s.SETS if value.op is not Op.IF else s.OPEN),
                    )
                )
            if unchanged:
                parts.append(row("UNCHANGED ", _tuple(unchanged)))
            return bullets("/\\", parts, is_tall=True)

        return scope.let([*guard, *updates.values()], body)

    def _init(self, cases: list[_Step]) -> str:
        scope, ranges = self._parameters(self.start)
        body = bullets("\\/", [self._step(scope, *case, prime="") for case in cases], is_tall=True)
        return _defined(Box("Init"), s.quantified("\\E", ranges, body), self.start.summary)

    def _action(self, action: Action, cases: list[_Step]) -> str:
        scope, names = self._parameters(action)
        body = bullets("\\/", [self._step(scope, *case) for case in cases], is_tall=True)
        return _defined(applied(self.globals.names["action", action.name], *map(Box, names)), body, _described(action))

    def _next(self) -> Iterator[str]:
        steps = []
        for action in self.actions:
            _, ranges = self._parameters(action)
            call = applied(self.globals.names["action", action.name], *map(Box, ranges))
            steps.append(s.quantified("\\E", ranges, call))
        yield _defined(Box("Next"), bullets("\\/", steps, is_tall=True))
        yield "Spec == Init /\\ [][Next]_vars"

    def _invariant(self, invariant: Predicate, term: Term) -> str:
        body = self.scope.whole(term)
        name = self.globals.names["invariant", invariant.name]
        return _defined(
            Box(name), row("[][", body, "]_vars") if invariant.name in self.of_steps else body, _described(invariant)
        )

    def _type(self, domain: d.Domain) -> Box:
        match domain:
            case d.Record(fields=fields):
                parts = [hanging(Box(f"{self.globals.field(name)} :"), self._type(fields[name])) for name in fields]
                return enclosed("[", parts, "]") if parts else Box("{<<>>}")
            case d.Map(key, value):
                return row("[", hanging(row(self._type(key), " ->"), self._type(value)), "]")
            case d.Set(element) | Subsets(element):
                return row("SUBSET ", self._type(element).at(s.ATOM), level=s.SETS)
            case d.Sequence(element, capacity):
                return applied(self.globals.use("BoundedSeq"), self._type(element), self.scope.box(term_of(capacity)))
        return self.scope.box(replaced(every(domain), {}))

    def _type_ok(self) -> str:
        names = self.globals.names
        variables = self.form.variables
        parts = [hanging(Box(f"{names['variable', name]} \\in"), self._type(variables[name])) for name in variables]
        return _defined(Box("TypeOK"), bullets("/\\", parts, is_tall=True))

    # Declarations

    def _members(self, sort: str) -> list[str]:
        return [self.globals.names["member", sort, code] for code in self.sorts[sort].codes()]

    def is_listed(self, sort: str) -> bool:
        """Whether the module, and not the configuration, lists the members."""
        return isinstance(self.sorts[sort], d.Enum) or not self.globals.used.isdisjoint(self._members(sort))

    def sets(self) -> list[str]:
        names = self.globals.names
        lines = []
        for sort, domain in self.sorts.items():
            if self.is_listed(sort):
                members = [self.scope.box(t.constant(code, domain)) for code in domain.codes()]
                lines.append(_defined(Box(names["domain", sort]), enclosed("{", members, "}")))
        for limits, name in self.globals.ranges.items():
            if name in self.globals.used:
                lines.append(_defined(Box(name), self.scope.interval(*limits)))
        if not lines:
            return []
        return ["\n".join(lines)]

    def _constants(self, bounds: Mapping[str, int]) -> dict[str, str]:
        """Return each constant's value in the configuration. A constant that equals its own name is a TLC model
        value.
        """
        names = self.globals.names
        constants: dict[str, str] = {}
        for sort in (sort for sort, domain in self.sorts.items() if isinstance(domain, d.Scalarset)):
            members = self._members(sort)
            set_constant = {names["domain", sort]: "{" + ", ".join(members) + "}"}
            constants |= {member: member for member in members} if self.is_listed(sort) else set_constant
        numbers = {"None": "None"} | {names["bound", bound]: str(bounds[bound]) for bound in self.least}
        return constants | {name: value for name, value in numbers.items() if name in self.globals.used}

    def _declarations(self, constants: Mapping[str, str]) -> Iterator[str]:
        names = self.globals.names
        yield row("CONSTANTS ", _filled(list(constants))).text()
        limits = [(names["bound", bound], least) for bound, least in self.least.items()]
        facts = [f"{name} \\in Nat" + (" \\ {0}" if least else "") for name, least in limits if name in constants]
        if "None" in constants:
            set_names = [names["domain", sort] for sort in self.sorts]
            facts += [f"None \\notin {name}" for name in set_names if name in constants]
        yield row("ASSUME ", bullets("/\\", list(map(Box, facts)))).text()

    def _variables(self) -> Iterator[str]:
        names = [self.globals.names["variable", variable] for variable in self.form.variables]
        lines = ["VARIABLES"]
        for variable, name in zip(self.form.variables, names, strict=True):
            for path, meaning in self.form.meanings.items():
                if meaning and path.partition(".")[0] == variable:
                    text = meaning if path == variable else f"{path[len(variable) :]}: {meaning}"
                    lines += comment(" ".join(text.split()), "  ", "" if path == variable else "  ")
            lines.append(f"  {name}" if name == names[-1] else f"  {name},")
        yield "\n".join(lines)
        yield row("vars == ", _tuple(names)).text()

    def _configuration(self, constants: Mapping[str, str], properties: Mapping[str, str]) -> str:
        step_properties = [properties[name] for name in self.of_steps]
        checks = [self.globals.names["invariant", check.name] for check in self.checks]
        sections = {
            "CONSTANTS": [f"{name} = {value}" for name, value in constants.items()],
            "INVARIANTS": ["TypeOK", *checks, *(name for name in properties.values() if name not in step_properties)],
            "PROPERTIES": step_properties,
        }
        blocks = ["\n  ".join([title, *lines]) for title, lines in sections.items() if lines]
        return "\n\n".join([f"{_DEADLOCK}\nSPECIFICATION Spec", *blocks]) + "\n"


def _staged(form: Form, invariant: PredicateFunction) -> Predicate:
    try:
        return form.predicate(invariant)
    except Refused as error:
        if "--invariant" not in error.instead:
            error.instead += f". To export without {invariant.name}, select the other invariants with --invariant"
        raise


def _described(part: Action | Predicate) -> str:
    return f"{part.summary} ({part.place.portable})" if part.place else part.summary


def _defined(head: Box, body: Box, summary: str = "") -> str:
    return "\n".join([*comment(summary), hanging(row(head, " =="), body).text()])


def _filled(names: list[str]) -> Box:
    text = ", ".join(names)
    return Box(text, [[line] for line in textwrap.wrap(text, 56, break_long_words=False)])


def _tuple(names: list[str]) -> Box:
    return row("<<", _filled(names), ">>")

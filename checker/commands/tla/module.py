"""Writes a spec as a TLA+ module, with a configuration for the model checker TLC. `export.py` calls it.

For example, an action `tick` with `require(state.n < 3); state.n += 1` becomes the definition `Tick`, a conjunction of
`n < 3`, `n' = n + 1` and UNCHANGED for the other variables.

The input is a `Form`, which runs the model's Python to get expression trees, called terms. It gives each action as one
or more cases, each with a guard and the variables' new values. `Module` works in three phases:

    1. `_rewrite…` prepares the terms. Running the Python has inlined its helper functions, so `insert_calls` puts
       the calls back. `simplify` drops tests that are known to hold, and `lower` leaves only operations of TLA+.
    2. `_print…` lays out each definition as a `Box`, a piece of text that breaks into lines if it is too wide.
    3. `render_files` adds the declarations. They come last, since they leave out names that nothing has used.
"""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.commands.tla import syntax as s
from tidegauge.checker.commands.tla.expressions import Globals, Scope
from tidegauge.checker.commands.tla.facts import Facts, build_domain_test, split_conjuncts
from tidegauge.checker.commands.tla.helpers import CALL, Helper, Helpers, rebuild_term, replace_terms
from tidegauge.checker.commands.tla.messages import (
    build_generic_message,
    build_message_operators,
    build_send_checks,
    list_message_kinds,
)
from tidegauge.checker.commands.tla.rewriting import Rewriter
from tidegauge.checker.commands.tla.syntax import (
    Box,
    apply_operator,
    bullets,
    enclose,
    format_comment,
    hanging,
    row,
    to_camel_case,
)
from tidegauge.model.language import domains as d
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.messages.messages import COPIES, Kind
from tidegauge.model.language.signature import compares_states
from tidegauge.model.language.symbolic import Action, Case, Form, Op, Predicate, Refused, Term, every, term_of, walk
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.staging import scalars_of, variable_of
from tidegauge.model.language.values.subsets import Subsets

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
_STANDARD_NAMES: Final = "Nat Int Seq Len Append Head Tail SubSeq SelectSeq Cardinality IsFiniteSet"
_RESERVED_NAMES: Final = "Init Next Spec TypeOK None vars"
_DEADLOCK: Final = "\\* Run TLC with -deadlock: a behaviour may end when the bounds are used up."
_MAX_PREFIXED_BOUNDS: Final = ("records", "epochs", "crashes", "losses")

_Step = tuple[list[Term], dict[str, Term]]  # the conjuncts of the guard, and the variables that change


@dataclass(frozen=True)
class Files:
    """`properties` has the module's name for each invariant."""

    name: str
    module: str
    configuration: str
    properties: Mapping[str, str]


class Module:
    """A model as TLA+ definitions. Creating it runs phases 1 and 2, and `render_files` then gives the text.

    `least` has the least value of each bound that becomes a TLA+ constant, such as the log size. Raises `ModelError`
    for code that cannot be translated without knowing those bounds.
    """

    def __init__(self, form: Form, least: Mapping[str, int], invariants: Sequence[PredicateFunction]) -> None:
        self.form = form
        self.least = least
        # These relate a state to the next one, so TLC must check them as properties of the form [][...]_vars.
        self.step_invariants = [prop.name for prop in invariants if compares_states(prop.function)]
        self.helpers = Helpers(skipped={part.function.__name__ for part in form.functions})
        # Translating runs the model's Python, and each helper function called meanwhile may become a TLA+ operator.
        with self.helpers.watching():
            self.start = form.initial()
            self.actions = form.actions()
            self.invariants = [_translate_invariant(form, prop) for prop in invariants]
        # These extra invariants make TLC report what would otherwise pass silently, such as an overwritten message.
        self.checks = build_send_checks(self.actions, {prop.name for prop in self.invariants})
        # Helpers are tried in the order of `ranked`, so this gives the message operators priority.
        self.helpers.ranked[:0] = build_message_operators(form.variables)
        self.rewriter = Rewriter(self.helpers)
        self.facts = Facts(form.variables)
        # `globals` gives out unique top-level names, by keys such as ("variable", "log"), and notes which get printed.
        # A `Scope` prints terms, and picks local names that shadow no others, as TLA+ demands.
        self.globals = Globals({*_LIBRARY, *_STANDARD_NAMES.split(), *_RESERVED_NAMES.split()}, self.helpers.labels)
        self.scope = Scope(self.globals, self.globals.taken)
        self.sorts = self._collect_sorts()
        self._name_globals()
        # Rewriting names the helpers that are called, so it must end before printing picks any local name.
        self.rewritten = self._rewrite()
        self.sections = self._print_sections()

    def _print_sections(self) -> dict[str, list[str]]:
        form = self.form
        start, actions, terms, helpers = self.rewritten
        return {
            "Types": [self._print_type_ok()],
            "Messages": [self._print_message_set(*message_kind) for message_kind in list_message_kinds(form.variables)],
            "Helpers": [self._print_helper(*definition) for definition in helpers.items()],
            "Actions": [self._print_init(start), *map(self._print_action, self.actions, actions), *self._print_next()],
            "Invariants": list(map(self._print_invariant, [*self.invariants, *self.checks], terms)),
        }

    def _collect_sorts(self) -> dict[str, d.Scalar]:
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
        """Reserve the top-level TLA+ names. If two things want the same name, the earlier one gets it."""
        declare = self.globals.declare_name
        for invariant in (*self.invariants, *self.checks):
            declare(("invariant", invariant.name), invariant.name)
        for source_name in self.form.variables:
            declare(("variable", source_name), source_name)
        for source_name in self.least:
            declare(
                ("bound", source_name),
                to_camel_case(f"max_{source_name}" if source_name in _MAX_PREFIXED_BOUNDS else source_name),
            )
        for sort, domain in self.sorts.items():
            declare(("domain", sort), to_camel_case(sort))
            if isinstance(domain, d.Scalarset):
                for code in domain.codes():
                    declare(("member", sort, code), domain.show(code))
        # Let an integer range be printed by the model's name for it. It is looked up by its two limits. A range from
        # -1 gets no name, since -1 stands for none, and is printed as {Nil} added to the named range from 0.
        for source_name, domain in self.form.domains.items():
            if isinstance(domain, d.Range) and term_of(domain.low) is not t.constant(-1):
                self.globals.ranges.setdefault(
                    every(domain).args, declare(("range", source_name), to_camel_case(source_name))
                )
        for action in self.actions:
            declare(("action", action.name), to_camel_case(action.name))

    def _rewrite(self) -> tuple[list[_Step], list[list[_Step]], list[Term], dict[Helper, Term]]:
        """The cases of Init and of each action, the invariants, and the bodies of the helpers that these call."""
        start, *actions = (
            [self._rewrite_case(action, case) for case in action.cases] for action in (self.start, *self.actions)
        )
        invariants = [self._rewrite_term(prop.term, self.facts) for prop in (*self.invariants, *self.checks)]
        cases = (case for action in (start, *actions) for case in action)
        helpers = self._rewrite_helpers(
            [*(term for guard, new in cases for term in (*guard, *new.values())), *invariants]
        )
        return start, actions, invariants, helpers

    def render_files(
        self, name: str, introduction: Sequence[str], bounds: Mapping[str, int], lists_replicas: bool
    ) -> Files:
        # Marking one replica's name as used makes the module list them all, which fixes their number.
        self.globals.used |= {self._members("Replica")[0]} if lists_replicas else set()
        sets = self.print_sets()
        constants = self._assign_constants(bounds)
        sections = ([f"{'-' * s.WIDTH}\n\\* {title}", *parts] for title, parts in self.sections.items() if parts)
        name = s.claim_identifier(f"{to_camel_case(name)[:60]}Spec", set(self.globals.taken))
        blocks = [
            "\n".join([f" MODULE {name} ".center(s.WIDTH, "-"), *format_comment("\n\n".join(introduction))]),
            "EXTENDS FiniteSets, Integers, Sequences",
            *(text for operator, text in _LIBRARY.items() if operator in self.globals.used),
            *self._print_constants(constants),
            *sets,
            *self._print_variables(),
            *(block for section in sections for block in section),
            "=" * s.WIDTH,
        ]
        properties = {prop.name: self.globals.names["invariant", prop.name] for prop in self.invariants}
        return Files(name, "\n\n".join(blocks) + "\n", self._print_configuration(constants, properties), properties)

    # Terms

    def _rewrite_term(self, term: Term, facts: Facts, within: Helper | None = None) -> Term:
        """Rewrite an invariant, or the body of the helper `within`. `facts` are the conditions known to hold there."""
        with_calls = self.helpers.insert_calls(term, within)
        self.rewriter.note_shared_terms([with_calls])
        # What a helper's callers guarantee serves only to omit the range tests that `lower` would add. The tests that
        # the helper's author wrote stay, so its body is simplified with no conditions known (`self.facts`).
        simplified = self.rewriter.simplify(with_calls, self.facts if within else facts)
        self.rewriter.note_shared_terms([simplified])
        return self.rewriter.lower(simplified, facts)

    def _rewrite_case(self, action: Action, case: Case) -> _Step:
        """Rewrite a guard and its updates. Each conjunct may assume the earlier ones, and the updates all of them."""
        facts = self.facts
        rewriter = self.rewriter
        guard = []
        for parameter, argument in zip(action.parameters, case.arguments, strict=True):
            variable = _normalise(variable_of(parameter))
            domain = parameter.domain
            # A case may cover just one value of a parameter. Otherwise the parameter's domain becomes a fact.
            if argument.op is not Op.VARIABLE:
                guard.append(t.equal(variable, argument))
            elif not isinstance(domain, Subsets):
                facts = facts.assuming(build_domain_test(domain, variable), is_unconditional=True)
        conditions = split_conjuncts(self.helpers.insert_calls(t.both(*case.guard)))
        values = {name: self.helpers.insert_calls(value) for name, value in case.updates.items()}
        # Mark the large terms that occur several times, so that all their uses are rewritten alike.
        rewriter.note_shared_terms([*conditions, *values.values()])
        for condition in conditions:
            for conjunct in split_conjuncts(rewriter.simplify(condition, facts)):
                guard.append(rewriter.lower(conjunct, facts))
                facts = facts.assuming(conjunct, is_unconditional=True)
        values = {name: rewriter.simplify(value, facts) for name, value in values.items()}
        rewriter.note_shared_terms(values.values())
        values = {name: rewriter.lower(value, facts) for name, value in values.items()}
        # Drop an update that gives a variable its own old value, so that the variable is listed as UNCHANGED.
        return guard, {name: new for name, new in values.items() if (new.op, new.value) != (Op.STATE, name)}

    def _rewrite_helpers(self, roots: list[Term]) -> dict[Helper, Term]:
        """Return the bodies of the helpers in the order of first use, each after those that it calls."""
        bodies = {}
        # This has each helper that is called, with the conditions that hold at all of its calls.
        assumed = self.rewriter.assumed
        for helper in self.helpers.ranked:  # callers first, so that what they guarantee is known
            if helper in assumed:
                guaranteed = self.facts.assuming(t.both(*assumed[helper]), is_unconditional=True)
                bodies[helper] = self._rewrite_term(helper.body, guaranteed, within=helper)
        ordered: dict[Helper, Term] = {}

        def visit(terms: list[Term]) -> None:
            for helper in (node.value for node in walk(terms) if node.op is CALL and node.value not in ordered):
                visit([bodies[helper]])
                function, dot, part = helper.name.partition(".")
                self.globals.declare_name(helper, to_camel_case(function) + dot + part)
                ordered[helper] = bodies[helper]

        visit(roots)
        return ordered

    # Definitions

    def _print_helper(self, helper: Helper, body: Term) -> str:
        scope = self.scope.bind_names({parameter: parameter.value.text for parameter in helper.parameters})
        return _print_definition(
            apply_operator(self.globals.names[helper], *map(scope.print_term, helper.parameters)),
            scope.print_root(body),
            helper.summary,
        )

    def _print_message_set(self, variable: str, kind: Kind) -> str:
        """Define the set of the messages of one kind that are in flight.

        The model stores them in a table, with a slot for each key (such as sender and receiver) that counts its copies.
        The set is the union of the slots whose count is positive.
        """
        keys, slot, message = build_generic_message(self.form.variables, variable, kind)
        scope = self.scope.bind_names({key: key.value.text for key in keys})
        slot_contents = s.stack(
            row("IF ", scope.print_term(t.field(slot, COPIES)), " > 0"),
            row("THEN {", scope.print_term(message) if kind.record.fields else Box(s.quote_string(kind.name)), "}"),
            Box("ELSE {}"),
        )
        ranges = [
            row(scope.print_term(key), " \\in ", self._print_type(domain))
            for key, domain in zip(keys, kind.keys.values(), strict=True)
        ]
        body = (
            row("UNION {", s.stack(row(slot_contents, " :"), s.join_with_commas(ranges)), "}")
            if keys
            else slot_contents
        )
        name = self.globals.declare_name(("messages", variable, kind.name), to_camel_case(f"{kind.name}_messages"))
        return _print_definition(
            Box(name), body, f"{variable}.{kind.name} has a slot for each key. These are its messages."
        )

    def _bind_parameters(self, action: Action) -> tuple[Scope, dict[str, Box]]:
        """The scope in an action, and the set that each parameter ranges over."""
        variables = {_normalise(variable_of(parameter)): parameter for parameter in action.parameters}
        scope = self.scope.bind_names({term: parameter.name for term, parameter in variables.items()})
        return scope, {scope.named[term]: self._print_type(parameter.domain) for term, parameter in variables.items()}

    def _print_step(self, scope: Scope, guard: list[Term], updates: dict[str, Term], prime: str = "'") -> Box:
        """Print one case as a conjunction, with a LET for large or repeated terms. Init passes an empty `prime`."""
        names = {variable: self.globals.names["variable", variable] for variable in self.form.variables}
        unchanged = [name for variable, name in names.items() if variable not in updates]

        def body(inner: Scope) -> Box:
            parts = [inner.print_term(condition) for condition in guard]
            # `as_operand` adds parentheses if a value binds less tightly than the given level. An IF gets none.
            for variable, value in updates.items():
                parts.append(
                    hanging(
                        Box(f"{names[variable]}{prime} ="),
                        inner.print_term(value).as_operand(s.SETS if value.op is not Op.IF else s.OPEN),
                    )
                )
            if unchanged:
                parts.append(row("UNCHANGED ", _print_tuple(unchanged)))
            return bullets("/\\", parts, is_tall=True)

        return scope.print_with_let([*guard, *updates.values()], body)

    def _print_init(self, cases: list[_Step]) -> str:
        scope, ranges = self._bind_parameters(self.start)
        body = bullets("\\/", [self._print_step(scope, *case, prime="") for case in cases], is_tall=True)
        return _print_definition(Box("Init"), s.quantify("\\E", ranges, body), self.start.summary)

    def _print_action(self, action: Action, cases: list[_Step]) -> str:
        scope, names = self._bind_parameters(action)
        body = bullets("\\/", [self._print_step(scope, *case) for case in cases], is_tall=True)
        return _print_definition(
            apply_operator(self.globals.names["action", action.name], *map(Box, names)), body, _describe_part(action)
        )

    def _print_next(self) -> Iterator[str]:
        steps = []
        for action in self.actions:
            _, ranges = self._bind_parameters(action)
            call = apply_operator(self.globals.names["action", action.name], *map(Box, ranges))
            steps.append(s.quantify("\\E", ranges, call))
        yield _print_definition(Box("Next"), bullets("\\/", steps, is_tall=True))
        yield "Spec == Init /\\ [][Next]_vars"

    def _print_invariant(self, invariant: Predicate, term: Term) -> str:
        body = self.scope.print_root(term)
        name = self.globals.names["invariant", invariant.name]
        return _print_definition(
            Box(name),
            row("[][", body, "]_vars") if invariant.name in self.step_invariants else body,
            _describe_part(invariant),
        )

    def _print_type(self, domain: d.Domain) -> Box:
        match domain:
            case d.Record(fields=fields):
                parts = [
                    hanging(Box(f"{self.globals.field(name)} :"), self._print_type(fields[name])) for name in fields
                ]
                return enclose("[", parts, "]") if parts else Box("{<<>>}")
            case d.Map(key, value):
                return row("[", hanging(row(self._print_type(key), " ->"), self._print_type(value)), "]")
            case d.Set(element) | Subsets(element):
                return row("SUBSET ", self._print_type(element).as_operand(s.ATOM), level=s.SETS)
            case d.Sequence(element, capacity):
                return apply_operator(
                    self.globals.mark_used("BoundedSeq"),
                    self._print_type(element),
                    self.scope.print_term(term_of(capacity)),
                )
        return self.scope.print_term(_normalise(every(domain)))

    def _print_type_ok(self) -> str:
        names = self.globals.names
        variables = self.form.variables
        parts = [
            hanging(Box(f"{names['variable', name]} \\in"), self._print_type(variables[name])) for name in variables
        ]
        return _print_definition(Box("TypeOK"), bullets("/\\", parts, is_tall=True))

    # Declarations

    def _members(self, sort: str) -> list[str]:
        return [self.globals.names["member", sort, code] for code in self.sorts[sort].codes()]

    def is_listed(self, sort: str) -> bool:
        """Whether the module, and not the configuration, lists the members."""
        # If a definition mentions a member by name, the configuration is no longer free to choose the set.
        return isinstance(self.sorts[sort], d.Enum) or not self.globals.used.isdisjoint(self._members(sort))

    def print_sets(self) -> list[str]:
        """Define the sets whose members the module lists, and the named integer ranges that it uses."""
        names = self.globals.names
        lines = []
        for sort, domain in self.sorts.items():
            if self.is_listed(sort):
                members = [self.scope.print_term(t.constant(code, domain)) for code in domain.codes()]
                lines.append(_print_definition(Box(names["domain", sort]), enclose("{", members, "}")))
        for limits, name in self.globals.ranges.items():
            if name in self.globals.used:
                lines.append(_print_definition(Box(name), self.scope.print_interval(*limits)))
        if not lines:
            return []
        return ["\n".join(lines)]

    def _assign_constants(self, bounds: Mapping[str, int]) -> dict[str, str]:
        """Return each constant's value in the configuration. One that equals its own name is a TLC model value."""
        names = self.globals.names
        constants: dict[str, str] = {}
        for sort in (sort for sort, domain in self.sorts.items() if isinstance(domain, d.Scalarset)):
            members = self._members(sort)
            set_constant = {names["domain", sort]: "{" + ", ".join(members) + "}"}
            constants |= {member: member for member in members} if self.is_listed(sort) else set_constant
        numbers = {"None": "None"} | {names["bound", bound]: str(bounds[bound]) for bound in self.least}
        return constants | {name: value for name, value in numbers.items() if name in self.globals.used}

    def _print_constants(self, constants: Mapping[str, str]) -> Iterator[str]:
        names = self.globals.names
        yield row("CONSTANTS ", _wrap_names(list(constants))).text()
        limits = [(names["bound", bound], least) for bound, least in self.least.items()]
        facts = [f"{name} \\in Nat" + (" \\ {0}" if least else "") for name, least in limits if name in constants]
        if "None" in constants:
            set_names = [names["domain", sort] for sort in self.sorts]
            facts += [f"None \\notin {name}" for name in set_names if name in constants]
        yield row("ASSUME ", bullets("/\\", list(map(Box, facts)))).text()

    def _print_variables(self) -> Iterator[str]:
        names = [self.globals.names["variable", variable] for variable in self.form.variables]
        lines = ["VARIABLES"]
        for variable, name in zip(self.form.variables, names, strict=True):
            # `meanings` has the model's description of each variable and field, by dotted path.
            for path, meaning in self.form.meanings.items():
                if meaning and path.partition(".")[0] == variable:
                    text = meaning if path == variable else f"{path[len(variable) :]}: {meaning}"
                    lines += format_comment(" ".join(text.split()), "  ", "" if path == variable else "  ")
            lines.append(f"  {name}" if name == names[-1] else f"  {name},")
        yield "\n".join(lines)
        yield row("vars == ", _print_tuple(names)).text()

    def _print_configuration(self, constants: Mapping[str, str], properties: Mapping[str, str]) -> str:
        step_properties = [properties[name] for name in self.step_invariants]
        checks = [self.globals.names["invariant", check.name] for check in self.checks]
        sections = {
            "CONSTANTS": [f"{name} = {value}" for name, value in constants.items()],
            "INVARIANTS": ["TypeOK", *checks, *(name for name in properties.values() if name not in step_properties)],
            "PROPERTIES": step_properties,
        }
        blocks = ["\n  ".join([title, *lines]) for title, lines in sections.items() if lines]
        return "\n\n".join([f"{_DEADLOCK}\nSPECIFICATION Spec", *blocks]) + "\n"


def _normalise(term: Term) -> Term:
    """Return a term of the model as it occurs in rewritten formulas, so that it can be looked up by identity.

    Rebuilding a term changes one thing: all sets of numbers get the same type, whatever their ranges.
    """
    return replace_terms(term, {}) if term.args else rebuild_term(term)


def _translate_invariant(form: Form, invariant: PredicateFunction) -> Predicate:
    try:
        return form.predicate(invariant)
    except Refused as error:
        if "--invariant" not in error.instead:
            error.instead += f". To export without {invariant.name}, select the other invariants with --invariant"
        raise


def _describe_part(part: Action | Predicate) -> str:
    return f"{part.summary} ({part.place.portable})" if part.place else part.summary


def _print_definition(head: Box, body: Box, summary: str = "") -> str:
    return "\n".join([*format_comment(summary), hanging(row(head, " =="), body).text()])


def _wrap_names(names: list[str]) -> Box:
    text = ", ".join(names)
    return Box(text, [[line] for line in textwrap.wrap(text, 56, break_long_words=False)])


def _print_tuple(names: list[str]) -> Box:
    return row("<<", _wrap_names(names), ">>")

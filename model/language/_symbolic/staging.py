"""From a protocol's functions to its symbolic form."""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._internal.annotations import declared_by, flat_parameters, with_messages
from tidegauge.model.language._internal.draft import Impossible, being_staged, located
from tidegauge.model.language._internal.message_values import network_actions
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._plain.files import is_rewritten
from tidegauge.model.language._symbolic import messages as messages  # it registers its values
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.containers import RecordValue
from tidegauge.model.language._symbolic.draft import Check, Constant, Draft, Place
from tidegauge.model.language._symbolic.gaps import Gaps
from tidegauge.model.language._symbolic.loops import listed
from tidegauge.model.language._symbolic.scalars import PYTHON, Refused, every, member, term_of, want_plain_none, wrap
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import Domain, Map, Option, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role
from tidegauge.model.language.parts import Parameter
from tidegauge.model.language.signature import compares_states, mechanisms_for


def bound(name: str, least: int) -> Any:
    """An unknown integer, to declare domains with."""
    made = wrap(t.node(Op.BOUND, t.INTEGER, value=t.Bound(name, least)), PYTHON)
    if name == t.CROWD:
        made._crowd = made._term
    return made


@dataclass(frozen=True)
class Case:
    """`arguments` has a variable for each parameter, or a constant where Python needed its value. `updates` has the
    new value of each variable that changes, in terms of the state before."""

    arguments: tuple[Term, ...]
    guard: tuple[Term, ...]
    updates: Mapping[str, Term]
    checks: tuple[Check, ...]


@dataclass(frozen=True)
class Action:
    """It has one case unless Python needed the value of a parameter. Cases that are never enabled are left out.
    `largest` is the largest constant that it uses, and `most_members` the largest that meets a number of replicas."""

    name: str
    summary: str
    place: SourceLocation | None
    parameters: tuple[Parameter, ...]
    cases: tuple[Case, ...]
    largest: Constant = (0, None)
    most_members: int = 0


@dataclass(frozen=True)
class Predicate:
    name: str
    summary: str
    place: SourceLocation | None
    term: Term
    is_defined: Term  # see `gaps`
    largest: Constant
    most_members: int = 0


@dataclass
class Form:
    """Each function is staged when it is asked for, and raises `ModelError` if it has no symbolic form."""

    variables: Mapping[str, Domain]
    start: Function | None
    action_functions: Iterable[ActionFunction]
    functions: Iterable[PredicateFunction]  # invariants, witnesses and lemmas
    domains: Mapping[str, Scalar]
    mechanisms: Mapping[str, object]
    meanings: Mapping[str, str] = field(default_factory=dict)
    hint_functions: Iterable[Function] = ()
    #: Gives further lemmas by name, each with its mechanisms, as `Protocol._readings` does.
    readings: Callable[[], Mapping[str, tuple[PredicateFunction, Mapping[str, object]]]] = dict

    def __post_init__(self) -> None:
        self._record = Record(**self.variables)
        self._is_defined = Gaps(self._record).is_defined
        for each in scalars_of(self._record):
            want_plain_none(each)

    def initial(self) -> Action:
        """Its `updates` have every variable, and read no state."""
        return self._action(self.start or _lowest_state, t.lowest(self._record))

    def actions(self) -> list[Action]:
        actions = [*self.action_functions, *network_actions(self.variables)]
        return [self._action(each.function, self._state(Op.STATE)) for each in actions]

    def predicate(self, marked: PredicateFunction) -> Predicate:
        function = marked.function
        after = []
        if compares_states(function):
            after.append(wrap(self._state(Op.NEXT)))
        draft = Draft(self._state(Op.STATE), self.mechanisms, set())
        while not (found := self._run(function, draft, after, marked.role is Role.LEMMA)):
            draft = Draft(self._state(Op.STATE), self.mechanisms, draft.unrolled)
        source = inspect.getdoc(function) or "", definition(function)
        checks = [each.holds for each in draft.checks if is_rewritten(function)]
        is_defined = t.both(self._is_defined(found[0]), *checks)
        return Predicate(marked.name, *source, found[0], is_defined, draft.largest, draft.most_members)

    def hints(self) -> list[tuple[list[Term], Term]]:
        """Conditions on a step, written `(before, after, parameter, …)`, each with the variables of its parameters."""
        found = []
        for function in self.hint_functions:
            declared = list(inspect.signature(function).parameters.values())[2:]
            variables = [variable_of(Parameter(each.name, self.domains[each.annotation])) for each in declared]
            draft = Draft(self._state(Op.STATE), self.mechanisms, set())
            found += [
                (variables, term)
                for term in self._run(function, draft, [*map(wrap, [self._state(Op.NEXT), *variables])]) or ()
            ]
        return found

    def _state(self, op: Op) -> Term:
        parts = (t.node(op, domain, value=name) for name, domain in self.variables.items())
        return t.node(Op.RECORD, self._record, *parts)

    def _action(self, function: Function, state: Term) -> Action:
        declared = declared_by(function, self.domains, self.variables)
        parameters = flat_parameters(function, declared)
        function = with_messages(function, declared)
        unrolled: set[object] = set()
        while (found := self._cases(function, state, parameters, unrolled)) is None:
            pass
        return Action(function.__name__, inspect.getdoc(function) or "", definition(function), parameters, *found)

    def _cases(
        self, function: Function, state: Term, parameters: tuple[Parameter, ...], unrolled: set[object]
    ) -> tuple[tuple[Case, ...], Constant, int] | None:
        """None if more has to be unrolled."""
        cases: list[Case] = []
        largest: Constant = (0, None)
        most_members = 0
        choices = [
            [member(each.domain, code) for code in each.domain.codes()]
            if each.name in unrolled
            else [variable_of(each)]
            for each in parameters
        ]
        for arguments in itertools.product(*choices):
            draft = Draft(state, self.mechanisms, unrolled)
            for each, argument in zip(parameters, arguments, strict=True):
                if not isinstance(each.domain, Subsets):
                    draft.ranges[argument] = every(each.domain)
                if isinstance(each.domain, Subsets) or listed(draft.ranges[argument]) is not None:
                    draft.sites[argument] = each.name
            if not self._run(function, draft, [*map(_argument, parameters, arguments)]):
                return None
            values = {name: t.field(draft.state, name) for name in self.variables}
            updates = {name: new for name, new in values.items() if (new.op, new.value) != (Op.STATE, name)}
            largest = max(largest, draft.largest, key=lambda each: each[0])
            most_members = max(most_members, draft.most_members)
            if not draft.is_ruled_out:
                guard = t.both(*draft.guard)
                for holds in (
                    self._is_defined(guard),
                    *(t.implies(guard, self._is_defined(x)) for x in updates.values()),
                ):
                    if holds is not t.TRUE:
                        draft.checks.append(Check(holds, "reads what is not there", None))
                cases.append(Case(arguments, tuple(dict.fromkeys(draft.guard)), updates, tuple(draft.checks)))
            elif draft.checks:
                cases.append(Case(arguments, (t.FALSE,), updates, tuple(draft.checks)))
        return tuple(cases), largest, most_members

    def _run(self, function: Function, draft: Any, arguments: list[Any], is_lemma: bool = False) -> tuple[Term] | None:
        """The result, or none after adding to what is unrolled. A lemma serves a proof even where it is undefined, so
        a check in it is just taken to fail if it depends on a quantifier that cannot be unrolled."""
        result = t.TRUE
        try:
            with located(function), being_staged(draft), suppress(Impossible):
                rules = mechanisms_for(function, self.mechanisms)
                given = function(RecordValue(Place(draft, self._record)), *arguments, **rules)
                result = result if given is None else term_of(given, t.BOOLEAN)
            if is_lemma and not any(each in draft.sites for check in draft.checks for each in _escaped(check.holds)):
                draft.checks = [e._replace(holds=t.FALSE) if _escaped(e.holds) else e for e in draft.checks]
            left = [result, draft.state, *draft.guard, *(each.holds for each in draft.checks)]
            if escaped := [each for term in left for each in _escaped(term)]:
                draft.refusal = Refused("a loop's variable is used after the loop", "Use a quantifier", *escaped)
                draft.refusal.where = definition(function)
        except ModelError:
            if draft.refusal is None:
                raise
        if draft.refusal is None:
            return (result,)
        more = {draft.sites[each] for each in draft.refusal.variables if each in draft.sites} - draft.unrolled
        if not more:
            raise draft.refusal
        draft.unrolled |= more
        return None


def _escaped(term: Term) -> list[Term]:
    """The variables of loops in it that no quantifier binds."""
    return [each for each in term.free if each.value.level]


def _argument(parameter: Parameter, term: Term) -> Any:
    return wrap(term, parameter.domain if isinstance(parameter.domain, Option) else None)


def _lowest_state(_state: object) -> None:
    """Every variable has its lowest value."""


def variable_of(parameter: Parameter) -> Term:
    domain = Set(parameter.domain.element) if isinstance(parameter.domain, Subsets) else parameter.domain
    return t.node(Op.VARIABLE, domain, value=t.Name(parameter.name, 0))


def scalars_of(domain: Domain) -> Iterator[Scalar]:
    match domain:
        case Record(fields=fields):
            for part in fields.values():
                yield from scalars_of(part)
        case Map(key, value):
            yield from (key, *scalars_of(value))
        case Set(element) | Sequence(element):
            yield from scalars_of(element)
        case _:
            yield domain

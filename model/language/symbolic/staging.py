"""Translates a protocol's Python functions into formulas that are valid for every size, such as any log length.

The proof for all sizes and the export to TLA+ ask a `Form` for these. It stages each function on a `SymbolicDraft`.
For example:

    def bump(state, node):                 one `Case`, with a variable for `node`
        require(state.term[node] < limit)  its guard is term[node] < limit
        state.term[node] += 1              its updates map "term" to the changed table

Sometimes Python needs a real value, as in `PRIORITIES[replica.position]`, and the placeholder raises `Refused` with the
variables involved. `draft.sites` maps each variable with a known number of values to its loop or parameter. `_run` adds
those to the set `unrolled`, and its caller starts again, now going through their values one by one. If there is nothing
left to unroll, the error reaches the caller.
"""

from __future__ import annotations

import inspect
import itertools
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.domains import Domain, Map, Option, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role
from tidegauge.model.language.messages.message_values import network_actions
from tidegauge.model.language.parts import Parameter
from tidegauge.model.language.plain.files import is_rewritten
from tidegauge.model.language.signature import compares_states, mechanisms_for
from tidegauge.model.language.staging.draft import Impossible, being_staged, located
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.language.symbolic import messages as messages  # it registers its values
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.containers import RecordValue
from tidegauge.model.language.symbolic.definedness import Definedness
from tidegauge.model.language.symbolic.draft import Check, Constant, Place, SymbolicDraft
from tidegauge.model.language.symbolic.loops import enumerate_range
from tidegauge.model.language.symbolic.scalars import (
    PYTHON,
    Refused,
    every,
    member,
    require_none_is_minus_one,
    term_of,
    wrap,
)
from tidegauge.model.language.symbolic.terms import Op, Term
from tidegauge.model.language.values.annotations import declared_by, flatten_parameters, with_messages
from tidegauge.model.language.values.subsets import Subsets


def bound(name: str, least: int) -> Any:
    """Return an unknown integer of at least `least`, with which domains can be declared."""
    number = wrap(t.node(Op.BOUND, t.INTEGER, value=t.Bound(name, least)), PYTHON)
    if name == t.REPLICAS_BOUND:
        # This attribute tells a `Scalarset` that its count is the unknown number of replicas.
        number._crowd = number._term
    return number


@dataclass(frozen=True)
class Case:
    """An action's guard and effect for some of its arguments.

    `arguments` has a variable for each parameter, or a constant where Python needed its value. `updates` has the new
    value of each variable that changes, in terms of the state before. A false check is a model error.
    """

    arguments: tuple[Term, ...]
    guard: tuple[Term, ...]
    updates: Mapping[str, Term]
    checks: tuple[Check, ...]


@dataclass(frozen=True)
class Action:
    """A staged action. It has one case unless a parameter was unrolled, and omits cases that can neither run nor fail.

    `largest` is its largest constant, such as the 5 in `offset > 5`, and `most_members` the largest that meets a count
    of replicas, such as the 3 in `isr.size > 3`. From these, the checker picks sizes that reach the code behind such
    tests.
    """

    name: str
    summary: str
    place: SourceLocation | None
    parameters: tuple[Parameter, ...]
    cases: tuple[Case, ...]
    largest: Constant = (0, None)
    most_members: int = 0


@dataclass(frozen=True)
class Predicate:
    """An invariant, lemma or condition to reach, as the formula `term`. The last two fields are as in `Action`."""

    name: str
    summary: str
    place: SourceLocation | None
    term: Term
    is_defined: Term  # the condition that it reads no missing entry and raises no error
    largest: Constant
    most_members: int = 0


@dataclass
class Form:
    """A protocol's functions, each staged on request. That raises `ModelError` if the function has no symbolic form."""

    variables: Mapping[str, Domain]
    start: Function | None
    action_functions: Iterable[ActionFunction]
    functions: Iterable[PredicateFunction]  # invariants, witnesses and lemmas
    # The types that parameters can name in their annotations.
    domains: Mapping[str, Scalar]
    # The objects that functions ask for by name, through keyword-only parameters.
    mechanisms: Mapping[str, object]
    # A description of each state variable.
    meanings: Mapping[str, str] = field(default_factory=dict)
    hint_functions: Iterable[Function] = ()
    #: Only passed on to the prover, which tries these variants if a lemma fails. Each has a name and its mechanisms.
    readings: Callable[[], Mapping[str, tuple[PredicateFunction, Mapping[str, object]]]] = dict
    #: Only passed on to the proof of recovery: a machine's own subgoals, and its test of which replicas are assigned.
    recovery_conditions: Iterable[PredicateFunction] = ()
    assignment: Function | None = None
    #: Only passed on to the prover: the faults that undo a machine's shortcuts, given the shortcuts and the unedited
    #: actions.
    list_faults: Callable[[Collection[str], Collection[str]], Iterable[ActionFunction]] = lambda *_: ()

    def __post_init__(self) -> None:
        self._record = Record(**self.variables)
        self._is_defined = Definedness(self._record).is_defined
        # Terms encode None as -1, so refuse a type that encodes it otherwise.
        for scalar in scalars_of(self._record):
            require_none_is_minus_one(scalar)

    def initial(self) -> Action:
        """Stage the initial states, as an action whose `updates` set every variable and read no state."""
        return self._action(self.start or _lowest_state, t.lowest(self._record))

    def actions(self) -> list[Action]:
        # A lossy or duplicating network brings actions of its own.
        actions = [*self.action_functions, *network_actions(self.variables)]
        return [*map(self.stage_action, actions)]

    def stage_action(self, action: ActionFunction) -> Action:
        return self._action(action.function, self._state(Op.STATE))

    def predicate(self, marked: PredicateFunction) -> Predicate:
        """Translate a decorated property, starting again for as long as further loops must be unrolled."""
        function = marked.function
        extra_arguments = []
        # An invariant that is written `(before, after)` also gets the state after the step.
        if compares_states(function):
            extra_arguments.append(wrap(self._state(Op.NEXT)))
        draft = SymbolicDraft(self._state(Op.STATE), self.mechanisms, set())
        is_lemma = marked.role is Role.LEMMA
        while (term := self._run(function, draft, extra_arguments, is_lemma)) is None:
            draft = SymbolicDraft(self._state(Op.STATE), self.mechanisms, draft.unrolled)
        summary_and_location = inspect.getdoc(function) or "", definition(function)
        # Only a function in plain Python, which the loader has rewritten, can raise in some states.
        checks = [check.holds for check in draft.checks if is_rewritten(function)]
        is_defined = t.both(self._is_defined(term), *checks)
        return Predicate(marked.name, *summary_and_location, term, is_defined, draft.largest, draft.most_members)

    def hints(self) -> list[tuple[list[Term], Term]]:
        """Stage the hints, small facts about a step that help a proof, each with its parameters' variables."""
        staged_hints = []
        for function in self.hint_functions:
            # A hint is written `(before, after, parameter, …)`.
            parameters = list(inspect.signature(function).parameters.values())[2:]
            variables = [
                variable_of(Parameter(parameter.name, self.domains[parameter.annotation])) for parameter in parameters
            ]
            draft = SymbolicDraft(self._state(Op.STATE), self.mechanisms, set())
            term = self._run(function, draft, [*map(wrap, [self._state(Op.NEXT), *variables])])
            if term is not None:  # a proof is sound without a hint, so one that needs unrolling is left out
                staged_hints.append((variables, term))
        return staged_hints

    def _state(self, op: Op) -> Term:
        """Return a record of all variables, as they are before a step (`Op.STATE`) or after it (`Op.NEXT`)."""
        parts = (t.node(op, domain, value=name) for name, domain in self.variables.items())
        return t.node(Op.RECORD, self._record, *parts)

    def _action(self, function: Function, state: Term) -> Action:
        """Translate an action that starts from `state`, starting again for as long as more must be unrolled."""
        # A parameter that is a message becomes one parameter for each key field, and the wrapper looks the message up.
        declared = declared_by(function, self.domains, self.variables)
        parameters = flatten_parameters(function, declared)
        function = with_messages(function, declared)
        unrolled: set[object] = set()
        while (outcome := self._stage_cases(function, state, parameters, unrolled)) is None:
            pass
        return Action(function.__name__, inspect.getdoc(function) or "", definition(function), parameters, *outcome)

    def _stage_cases(
        self, function: Function, state: Term, parameters: tuple[Parameter, ...], unrolled: set[object]
    ) -> tuple[tuple[Case, ...], Constant, int] | None:
        """Stage each case of an action. Return None if `unrolled` has grown, so that the caller must try again."""
        cases: list[Case] = []
        largest: Constant = (0, None)
        most_members = 0
        # An unrolled parameter takes each of its values in turn. Any other is one variable that stands for them all.
        choices = [
            [member(parameter.domain, code) for code in parameter.domain.codes()]
            if parameter.name in unrolled
            else [variable_of(parameter)]
            for parameter in parameters
        ]
        for arguments in itertools.product(*choices):
            draft = SymbolicDraft(state, self.mechanisms, unrolled)
            # Tell the draft what each parameter ranges over, and which parameters can be unrolled (`sites`). A
            # parameter that is a set (`Subsets`) always can.
            for parameter, argument in zip(parameters, arguments, strict=True):
                draft.arguments[parameter.name] = argument
                if not isinstance(parameter.domain, Subsets):
                    draft.ranges[argument] = every(parameter.domain)
                if isinstance(parameter.domain, Subsets) or enumerate_range(draft.ranges[argument]) is not None:
                    draft.sites[argument] = parameter.name
            if self._run(function, draft, [*map(_wrap_argument, parameters, arguments)]) is None:
                return None
            # A variable is updated unless its formula is still just "this variable before the step".
            values = {name: t.field(draft.state, name) for name in self.variables}
            updates = {
                name: new_value
                for name, new_value in values.items()
                if (new_value.op, new_value.value) != (Op.STATE, name)
            }
            largest = max(largest, draft.largest, key=lambda constant: constant[0])
            most_members = max(most_members, draft.most_members)
            if not draft.is_ruled_out:
                guard = t.both(*draft.guard)
                # The guard must never read a missing entry, and the new values must not do so where the guard holds.
                for holds in (
                    self._is_defined(guard),
                    *(t.implies(guard, self._is_defined(new_value)) for new_value in updates.values()),
                ):
                    if holds is not t.TRUE:
                        draft.checks.append(Check(holds, "reads what is not there", None))
                conditions = tuple(dict.fromkeys(draft.guard))
                cases.append(Case(arguments, conditions, updates, tuple(draft.checks)))
            elif draft.checks:
                # A `require` always fails, but an error that comes before it must still be reported.
                cases.append(Case(arguments, (t.FALSE,), updates, tuple(draft.checks)))
        return tuple(cases), largest, most_members

    def _run(self, function: Function, draft: Any, arguments: list[Any], is_lemma: bool = False) -> Term | None:
        """Run a function once and return its condition, or true for an action. None asks the caller to try again."""
        result = t.TRUE
        try:
            # `located` gives errors the user's line. `Impossible` ends the run at a `require` that always fails.
            with located(function), being_staged(draft), suppress(Impossible):
                mechanisms = mechanisms_for(function, self.mechanisms)
                # The first argument is the user's `state`, which reads from and assigns to the draft.
                returned = function(RecordValue(Place(draft, self._record)), *arguments, **mechanisms)
                result = result if returned is None else term_of(returned, t.BOOLEAN)
            if is_lemma:
                _fail_checks_of_unbounded_loops(draft)
            # A loop variable has no meaning outside its loop, so ask for that loop to be unrolled.
            final_terms = [result, draft.state, *draft.guard, *(check.holds for check in draft.checks)]
            if escaped := [variable for term in final_terms for variable in _list_escaped_variables(term)]:
                draft.refusal = Refused("a loop's variable is used after the loop", "Use a quantifier", *escaped)
                draft.refusal.where = definition(function)
        except ModelError:
            # Creating a `Refused` records it in `draft.refusal`, so it counts even if the model's code has caught it.
            if draft.refusal is None:
                raise
        if draft.refusal is None:
            return result
        _unroll_more_or_raise(draft, draft.refusal)
        return None


def _unroll_more_or_raise(draft: Any, refusal: Refused) -> None:
    """Mark the refusal's loops and parameters for unrolling. If none is new, another attempt would fail alike."""
    new_sites = {draft.sites[variable] for variable in refusal.variables if variable in draft.sites} - draft.unrolled
    if not new_sites:
        raise refusal
    draft.unrolled |= new_sites


def _fail_checks_of_unbounded_loops(draft: SymbolicDraft) -> None:
    """Keep a lemma from being refused for a check such as "i is in range", left by a loop that cannot be unrolled.

    Such a check becomes false, which changes the lemma's `is_defined` but not its formula. That is harmless: a lemma is
    only a means to prove the invariants, and any formula that induction proves will do.
    """
    can_unroll = any(
        variable in draft.sites for check in draft.checks for variable in _list_escaped_variables(check.holds)
    )
    if not can_unroll:
        draft.checks = [
            check._replace(holds=t.FALSE) if _list_escaped_variables(check.holds) else check for check in draft.checks
        ]


def _list_escaped_variables(term: Term) -> list[Term]:
    """List the loop variables in a term that no quantifier binds. Parameters have level 0, and do not count."""
    return [variable for variable in term.free if variable.value.level]


def _wrap_argument(parameter: Parameter, term: Term) -> Any:
    # A term does not show whether it may be none, so the value is told if its domain is an option.
    return wrap(term, parameter.domain if isinstance(parameter.domain, Option) else None)


def _lowest_state(_state: object) -> None:
    """Every variable has its lowest value."""


def variable_of(parameter: Parameter) -> Term:
    """Return the variable that stands for every value of an action's parameter."""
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

"""A symbolic form as a transition system over formulas: an unknown state, steps from it, and claims about states.

It is the usual form for induction. `before` is any state, as a tree of unknown functions (`trees.py`). Each `Step` has
a guard and the state `after` it, both in terms of `before`. `lowering.py` makes the formulas.

A parameter with a fixed number of values, such as one of three replicas, gives a step for each. One that ranges up to a
bound, such as an offset, stays a variable.

In a tree, keys that range up to a bound share the entry `HOLE`, in which a variable, the *hole*, stands for the key. In
a *crowd*, the number of replicas is such a bound too, `CROWD`, and `QUORUM` is min.insync.replicas. The `value` of a
variable is a pair: its number, and the name of its bound.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import product
from typing import Any, Final

from tidegauge.checker._base.cache import NO_CACHE, Cache
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes import lowering
from tidegauge.checker._core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.checker._core.prove.all_sizes.lowering import Lowering, bound_on, keys_of, limits, sort_in
from tidegauge.checker._core.prove.all_sizes.naming import namings
from tidegauge.checker._core.prove.all_sizes.stored import Stored
from tidegauge.checker._core.prove.all_sizes.trees import HOLE, LENGTH, Key, Tree, hole_above, leaves, put
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._internal.messages import Messages
from tidegauge.model.language._symbolic import Action, Case, Form, Op, Predicate
from tidegauge.model.language._symbolic.draft import Check, Presumed
from tidegauge.model.language._symbolic.scalars import member
from tidegauge.model.language._symbolic.staging import scalars_of
from tidegauge.model.language._symbolic.terms import CROWD, QUORUM, Bound
from tidegauge.model.language.domains import BOOL, INT, Bool, Domain, Map, Range, Record, Scalar, Sequence, Set

#: An arbitrary number. To show that a set stays in its domain, show that this number is in the domain if in the set.
_STRAY: Final = f.unknown(Cell(("any number",)))


@dataclass(frozen=True, eq=False)
class Step:
    """An action with its arguments, as formulas about the unknown state before it.

    - `arguments` has a code for each parameter, or a variable if the parameter ranges up to a bound.
    - `has_no_error` rules out model errors, other than a value outside its domain.
    - `is_safe` says the same, and also what the symbolic form presumes. A proof must show it.
    - `after` is the state after the step.
    - `named` is how many names its arguments use (see `naming`).
    """

    action: Action
    arguments: tuple[int | Formula, ...]
    guard: Formula
    is_safe: Formula
    after: Tree
    has_no_error: Formula
    named: int = 0

    def __str__(self) -> str:
        shown = []
        for parameter, argument in zip(self.action.parameters, self.arguments, strict=True):
            value = parameter.domain.show(argument) if isinstance(argument, int) else "any"
            shown.append(f"{parameter.name}={value}")
        return f"{self.action.name}({', '.join(shown)})"

    @property
    def needs_proof(self) -> bool:
        """Whether it may be enabled, or may raise a model error."""
        return self.guard is not f.FALSE or self.is_safe is not f.TRUE

    @property
    def meaning(self) -> list[Tree]:
        """Everything about the step that an audit depends on, for its cache key."""
        return [self.guard, self.is_safe, self.after, self.has_no_error]

    def given(self, values: Mapping[Formula, Formula]) -> Step:
        """Return the step with these values for its variables."""
        parts = {"guard": self.guard, "is_safe": self.is_safe, "after": self.after, "has_no_error": self.has_no_error}
        for variable, value in values.items():
            parts = put(parts, variable, value)
        arguments = (values.get(each, each) if isinstance(each, Formula) else each for each in self.arguments)
        return Step(self.action, (*arguments,), **parts)

    def cases(self) -> list[Step]:
        """Return the step with an unknown in place of each variable.

        Members of a crowd get names, so there is one case for each way in which they may be equal.
        """
        return self._cases

    @cached_property
    def _cases(self) -> list[Step]:
        found = []
        unknowns = {
            each: f.unknown(Cell(("argument", at), up_to=each.value[1], distance=0))
            for at, each in enumerate(self.arguments)
            if isinstance(each, Formula)
        }
        members = [each for each in unknowns if each.value[1] == CROWD]
        for numbers in namings(len(members), 0):
            names = dict(zip(members, map(f.name, numbers), strict=True))
            case = self.given(unknowns | names)
            if not members or case.needs_proof:
                found.append(replace(case, named=len({*numbers})))
        return found


@contextmanager
def _located(place: SourceLocation | None) -> Iterator[None]:
    """Give this place to a `ModelError` that has none."""
    try:
        yield
    except ModelError as error:
        error.where = error.where or place
        raise


class System:
    """The transition system of a symbolic form. Raises `ModelError` for what has no symbolic form, or no formula.

    `before` is the unknown state. `starts` are the steps that make an initial state, and `steps` are all others.
    """

    def __init__(self, form: Form, cache: Cache = NO_CACHE) -> None:
        self.form = form
        self.record = Record(**form.variables)
        self.stored = Stored(cache)
        #: For each unknown of the state, the limits of its values.
        self.limits: dict[Cell, tuple[Formula, Formula]] = {}
        self.before = _unknown(self.record, (), (), self.limits)
        #: The leaves of `before`, by the paths that `changes` has.
        self.unknown_at = {_path(path): leaf for path, leaf in leaves(self.before)}
        self.has_crowd = any(each._is_crowd for each in scalars_of(self.record))
        self._now = Lowering(self.before)
        self._variables: dict[tuple[str, int], Formula] = {}
        self._hints = form.hints()
        self.actions = [form.initial(), *form.actions()]
        self.starts = list(self._steps(self.actions[0]))
        self.steps = [step for action in self.actions[1:] for step in self._steps(action)]

    def _steps(self, action: Action) -> Iterator[Step]:
        """Yield the action's steps that need a proof, for each of its staged cases and each choice of arguments."""
        for case in action.cases:
            choices = [self._choices(action, case, at) for at in range(len(case.arguments))]
            for arguments in product(*choices):
                with _located(action.place):
                    step = self._step(action, case, arguments)
                if step.needs_proof:
                    yield step

    def _choices(self, action: Action, case: Case, at: int) -> list[int | Formula]:
        """Return the codes that one argument has in this case, or one variable if it ranges up to a bound."""
        domain = action.parameters[at].domain
        argument = case.arguments[at]
        if keys_of(domain) != [HOLE]:
            return [code for code in domain.codes() if argument.op is Op.VARIABLE or member(domain, code) is argument]
        variable = self._variables.setdefault((action.name, at), f.fresh(bound_on(domain.high)))
        self._now.ranges[variable] = limits(domain)
        return [variable]

    def _step(self, action: Action, case: Case, arguments: tuple[int | Formula, ...]) -> Step:
        """Translate one case of an action, with these arguments, to formulas."""
        now = self._now
        given = {}
        for parameter, term, value in zip(action.parameters, case.arguments, arguments, strict=True):
            given[term] = value if isinstance(value, Formula) else now(member(parameter.domain, value))
        in_range = f.both(*(f.within(each, *now.ranges[each]) for each in arguments if isinstance(each, Formula)))
        guard = f.both(in_range, *(now(each, given) for each in case.guard))

        def passes(checks: Iterable[Check]) -> Formula:
            """Return the formula that these checks hold if the arguments are in their ranges."""
            return f.implies(in_range, f.both(*(now(each.holds, given) for each in checks)))

        is_safe = passes(case.checks)
        has_no_error = passes(each for each in case.checks if not isinstance(each.what, Presumed))
        updates = {}
        if guard is not f.FALSE:
            updates = {name: now(value, given) for name, value in case.updates.items()}
        return Step(action, arguments, guard, is_safe, self.before | updates, has_no_error)

    def holds(self, predicate: Predicate, lowered: Lowering | None = None) -> Formula:
        """Return the formula of a predicate in the unknown state, or in the state of `lowered`."""
        with _located(predicate.place):
            formula: Formula = (lowered or self._now)(predicate.term)
        return formula

    def hints(self, step: Step) -> Iterator[Formula]:
        """Yield the model's hints about this step: those whose parameters its action has, by name and sort.

        A hint is a small fact about one step. It is used only once it is proved.
        """
        lowered = Lowering(self.before, step.after)
        arguments = {}
        for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
            domain = parameter.domain
            if isinstance(argument, int):
                arguments[parameter.name, domain.sort] = f.constant(argument, domain.sort)
            elif domain._is_crowd:
                arguments[parameter.name, domain.sort] = argument
                lowered.ranges[argument] = limits(domain)
        for parameters, term in self._hints:
            wanted = {each: (each.value.text, each.domain.sort) for each in parameters}
            if arguments.keys() >= set(wanted.values()):
                yield lowered(term, {each: arguments[key] for each, key in wanted.items()})

    def in_domains(self, state: Tree, strays: tuple[Formula, ...] = (_STRAY,)) -> Formula:
        """Return the formula that every value of the state is in its domain.

        Of a set of numbers, it says only that none of the `strays` is a member outside the domain. The default is an
        arbitrary number, so a proof about it covers them all.
        """
        return _fits(self.record, state, strays)

    def assumed(self) -> Formula:
        """Return what is assumed of every state that a step starts from.

        Its values are in their domains. In a crowd, min.insync.replicas is also at most the number of replicas.
        """
        if not self.has_crowd:
            return self.in_domains(self.before)
        quorum, crowd = (f.node(f.BOUND, INT, (), Bound(name, 1)) for name in (QUORUM, CROWD))
        return f.both(self.in_domains(self.before), f.at_most(quorum, crowd))

    def changes(self, step: Step) -> dict[tuple[Any, ...], Formula]:
        """Return the leaves that may differ after the step, by the paths of their unknowns."""
        before = dict(leaves(self.before))
        return {_path(path): leaf for path, leaf in leaves(step.after) if leaf is not before[path]}


def _path(keys: tuple[Any, ...]) -> tuple[Any, ...]:
    """Return the path of the unknown at these keys of a tree, with "*" for each hole."""
    return tuple("*" if each is HOLE else each for each in keys)


def _unknown(
    domain: Domain,
    path: tuple[Any, ...],
    indices: tuple[tuple[Formula, str], ...],
    noted: dict[Cell, tuple[Formula, Formula]],
) -> Tree:
    """Return an unknown value of the domain, and enter the limits of each of its cells in `noted`.

    `indices` has the hole of each container around it, with the bound on its keys. A cell is a function of those holes.
    """

    def inner(part: Domain, key: Any, limit: Any = None) -> Tree:
        """Return the unknown `part` at this key. For a `HOLE`, `limit` is the end of the keys' range."""
        if key is not HOLE:
            return _unknown(part, (*path, key), indices, noted)
        index = hole_above(lowering.lowest(part)), bound_on(limit)
        return _unknown(part, (*path, key), (*indices, index), noted)

    match domain:
        case Record(fields=fields):
            with _located(domain._place if isinstance(domain, Messages) else None):
                return {name: inner(part, name) for name, part in fields.items()}
        case Map(key, value):
            return {each: inner(value, each, key.high) for each in keys_of(key)}
        case Set(element) if sort_in(element) == INT:
            is_member = f.both(f.within(HOLE, *limits(element)), inner(Bool(), HOLE, element.high))
            return lowering.set_of(element, is_member)
        case Set(element):  # None has a key in every set, but is a member only if the domain allows it
            return {
                each: inner(Bool(), each) if each.code >= element.low else f.FALSE
                for each in lowering.members_of(element)
            }
        case Sequence(capacity=capacity, slot=slot):
            return {LENGTH: inner(Range(0, capacity), LENGTH), HOLE: inner(slot, HOLE, capacity)}
    cell = Cell(_path(path), tuple(up_to for _, up_to in indices), bound_on(domain.high))
    noted[cell] = limits(domain)
    return f.node(f.CELL, sort_in(domain), tuple(hole for hole, _ in indices), cell)


def _fits(domain: Domain, value: Tree, strays: tuple[Formula, ...]) -> Formula:
    """Return the formula that the value is in the domain."""

    def every_entry(keys: Scalar, part: Domain, end: Formula | None = None) -> Formula:
        """Return the formula that the entry for each of the keys, or each below `end`, is in the domain `part`."""
        fits = _fits(part, value[HOLE], strays)
        low, high = limits(keys)
        return lowering.each_key(value, bound_on(keys.high), low, end or high, fits)

    match domain:
        case Record(fields=fields):
            return f.both(*(_fits(part, value[name], strays) for name, part in fields.items()))
        case Map(key, part) if HOLE in value:
            return every_entry(key, part)
        case Map(_, part):
            return f.both(*(_fits(part, one, strays) for one in value.values()))
        case Set(element) if element._is_crowd:  # lowering refuses one that may have a stray member
            return f.TRUE
        case Set(element) if element.sort == INT:
            return f.both(*(f.implies(lowering.has(value, n), f.within(n, *limits(element))) for n in strays))
        case Set(element):
            return f.both(*(f.negate(flag) for key, flag in value.items() if key.code < element.low))
        case Sequence(element=element, capacity=capacity, slot=slot):
            offsets = Range(0, capacity - 1)
            # If a slot can also hold None, that is only for the unused ones.
            used = f.TRUE if slot == element else every_entry(offsets, element, value[LENGTH])
            return f.both(_fits(Range(0, capacity), value[LENGTH], strays), every_entry(offsets, slot), used)
    if domain.sort == BOOL:
        return f.TRUE
    if sort_in(domain) == INT:
        return f.within(value, *limits(domain))
    return f.either(*(f.equal(value, Key(domain.sort, code).formula) for code in domain.codes()))

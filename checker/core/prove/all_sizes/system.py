"""Builds the transition system on which a proof for all sizes does induction.

The input is a `Form`: the model's actions and invariants as terms, with the bounds left unknown. `Lowering(state)`
translates a term to formulas about that state. Take a model with one log, and an action `truncate(offset)` that
requires `offset < len(log)` and cuts the log there. Its `System` has an arbitrary state, and one `Step`:

    system.before   {"log": {LENGTH: n, HOLE: {"id": id(HOLE)}}}
    step.guard      offset is in its range, and offset < n
    step.after      {"log": {LENGTH: min(n, offset), HOLE: {"id": id(HOLE)}}}

Such a dictionary with formulas for leaves is a `Tree`. The number n and the function id are unknowns, each identified
by a `Cell`. The offsets cannot be listed, so they share one entry. `HOLE` is both the key of that entry, and the
variable that stands for the offset within it.

The parameter `offset` ranges up to a bound, so it stays a variable. A parameter with a fixed number of values, such as
one of three replicas, gives a step for each value. If the number of replicas is unknown too, they are treated like
offsets.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import product
from typing import Any, Final

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes import lowering
from tidegauge.checker.core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.checker.core.prove.all_sizes.lowering import (
    Lowering,
    bound_name_in,
    domain_limits,
    formula_sort,
    map_keys,
)
from tidegauge.checker.core.prove.all_sizes.naming import equality_patterns
from tidegauge.checker.core.prove.all_sizes.stored import ObligationCache
from tidegauge.checker.core.prove.all_sizes.trees import (
    HOLE,
    LENGTH,
    Key,
    Tree,
    key_placeholder,
    leaves,
    substitute_in_tree,
)
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.domains import BOOL, INT, Bool, Domain, Map, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.language.symbolic import Action, Case, Form, Op, Predicate
from tidegauge.model.language.symbolic.draft import Check, Presumed
from tidegauge.model.language.symbolic.scalars import member
from tidegauge.model.language.symbolic.staging import scalars_of
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND, Bound

#: An arbitrary number. To show that a set stays in its domain, show that this number is in the domain if in the set.
_ANY_NUMBER: Final = f.unknown(Cell(("any number",)))


@dataclass(frozen=True, eq=False)
class Step:
    """An action with its arguments, as formulas about the unknown state before it.

    - `arguments` has an integer code for each parameter, or a variable if the parameter ranges up to a bound.
    - `has_no_error` rules out model errors such as a read of a missing key, but not a value outside its domain.
    - `is_safe` adds what the translation took for granted, such as "it commits one offset". A proof must show it.
    - `after` is the state after the step.
    - `skolem_count` is how many distinct Skolem constants for replicas the arguments use.
    """

    action: Action
    arguments: tuple[int | Formula, ...]
    guard: Formula
    is_safe: Formula
    after: Tree
    has_no_error: Formula
    skolem_count: int = 0

    def __str__(self) -> str:
        argument_texts = []
        for parameter, argument in zip(self.action.parameters, self.arguments, strict=True):
            value = parameter.domain.show(argument) if isinstance(argument, int) else "any"
            argument_texts.append(f"{parameter.name}={value}")
        return f"{self.action.name}({', '.join(argument_texts)})"

    @property
    def needs_proof(self) -> bool:
        """Whether it may be enabled, or may raise a model error."""
        return self.guard is not f.FALSE or self.is_safe is not f.TRUE

    @property
    def cache_key_parts(self) -> list[Tree]:
        """The key under which `finite.py` caches that this step agrees with the step that searches take."""
        return [self.guard, self.is_safe, self.after, self.has_no_error]

    def with_arguments(self, values: Mapping[Formula, Formula]) -> Step:
        """Return the step with these values for its variables."""
        parts = {"guard": self.guard, "is_safe": self.is_safe, "after": self.after, "has_no_error": self.has_no_error}
        for variable, value in values.items():
            parts = substitute_in_tree(parts, variable, value)
        arguments = (
            values.get(argument, argument) if isinstance(argument, Formula) else argument for argument in self.arguments
        )
        return Step(self.action, (*arguments,), **parts)

    def cases(self) -> list[Step]:
        """Return the step with an unknown constant in place of each variable.

        Replicas get distinct Skolem constants, so there is one case for each way in which the replicas may be equal.
        """
        return self._cases

    @cached_property
    def _cases(self) -> list[Step]:
        cases = []
        # A variable's `value[1]` names the bound that it ranges up to. With `distance=0`, the arguments are among the
        # first indices at which the prover tries a quantified lemma.
        unknowns = {
            argument: f.unknown(Cell(("argument", position), up_to=argument.value[1], distance=0))
            for position, argument in enumerate(self.arguments)
            if isinstance(argument, Formula)
        }
        replica_variables = [argument for argument in unknowns if argument.value[1] == REPLICAS_BOUND]
        # Two replicas give the patterns (0, 0) and (0, 1): the same constant, or two. None is in use before.
        for numbers in equality_patterns(len(replica_variables), 0):
            skolems = dict(zip(replica_variables, map(f.skolem_replica, numbers), strict=True))
            case = self.with_arguments(unknowns | skolems)
            # A guard such as `follower != leader` is simply false in some patterns, which are then left out.
            if not replica_variables or case.needs_proof:
                cases.append(replace(case, skolem_count=len({*numbers})))
        return cases


@contextmanager
def _errors_located_at(location: SourceLocation | None) -> Iterator[None]:
    """Give this source location to a `ModelError` that has none."""
    try:
        yield
    except ModelError as error:
        error.where = error.where or location
        raise


class System:
    """The transition system of a model with unknown bounds. Raises `ModelError` for code that cannot be translated.

    `before` is the unknown state. `initial_steps` make an initial state, and `steps` are all other steps.
    """

    def __init__(self, form: Form, cache: Cache = NO_CACHE) -> None:
        self.form = form
        self.record = Record(**form.variables)
        self.proof_cache = ObligationCache(cache)
        #: For each unknown of the state, the limits of its values.
        self.limits: dict[Cell, tuple[Formula, Formula]] = {}
        self.before = _make_unknown_value(self.record, (), (), self.limits)
        #: The leaves of `before`, by the paths that `changes` has.
        self.unknown_at = {_wildcard_path(path): leaf for path, leaf in leaves(self.before)}
        # Whether the number of replicas is unknown too
        self.is_parameterized = any(domain._has_unknown_size for domain in scalars_of(self.record))
        self._lower_before = Lowering(self.before)
        self._variables: dict[tuple[str, int], Formula] = {}
        self._hints = form.hints()
        self.actions = [form.initial(), *form.actions()]
        self.initial_steps = list(self._translate_action(self.actions[0]))
        self.steps = [step for action in self.actions[1:] for step in self._translate_action(action)]
        #: Further steps that a proof must cover, but that no recovery may take.
        self.faults: list[Step] = []

    def add_faults(self, shortcuts: Collection[str], unedited_actions: Collection[str]) -> None:
        """Add the steps that undo these shortcuts of a machine. Raises `ModelError` if one has no symbolic form."""
        if not shortcuts:
            return
        actions = map(self.form.stage_action, self.form.list_faults(shortcuts, unedited_actions))
        self.faults += (step for action in actions for step in self._translate_action(action))

    def _translate_action(self, action: Action) -> Iterator[Step]:
        """Yield the action's steps that need a proof, for each choice of arguments."""
        # A `Case` is one run of the action's Python code, and is unrelated to `Step.cases`. There is usually one, but
        # code that needs a concrete argument is run once for each value.
        for case in action.cases:
            choices = [self._argument_choices(action, case, position) for position in range(len(case.arguments))]
            for arguments in product(*choices):
                with _errors_located_at(action.place):
                    step = self._translate_step(action, case, arguments)
                if step.needs_proof:
                    yield step

    def _argument_choices(self, action: Action, case: Case, position: int) -> list[int | Formula]:
        """Return the codes that one argument has in this case, or one variable if it ranges up to a bound."""
        domain = action.parameters[position].domain
        argument = case.arguments[position]
        # The domain has a fixed number of values. Take all, or else the constant (`member`) that this case has.
        if map_keys(domain) != [HOLE]:
            return [code for code in domain.codes() if argument.op is Op.VARIABLE or member(domain, code) is argument]
        variable = self._variables.setdefault((action.name, position), f.fresh_variable(bound_name_in(domain.high)))
        self._lower_before.ranges[variable] = domain_limits(domain)
        return [variable]

    def _translate_step(self, action: Action, case: Case, arguments: tuple[int | Formula, ...]) -> Step:
        """Translate one case of an action, with these arguments, to formulas."""
        lower = self._lower_before
        bindings = {}
        for parameter, term, value in zip(action.parameters, case.arguments, arguments, strict=True):
            bindings[term] = value if isinstance(value, Formula) else lower(member(parameter.domain, value))
        in_range = f.and_(
            *(f.within(argument, *lower.ranges[argument]) for argument in arguments if isinstance(argument, Formula))
        )
        guard = f.and_(in_range, *(lower(condition, bindings) for condition in case.guard))

        def checks_hold(checks: Iterable[Check]) -> Formula:
            """Return the formula that these checks hold if the arguments are in their ranges."""
            return f.implies(in_range, f.and_(*(lower(check.holds, bindings) for check in checks)))

        is_safe = checks_hold(case.checks)
        # A `Presumed` check is what the translation took for granted. To fail it is no error of the model.
        has_no_error = checks_hold(check for check in case.checks if not isinstance(check.what, Presumed))
        updates = {}
        if guard is not f.FALSE:
            updates = {name: lower(value, bindings) for name, value in case.updates.items()}
        return Step(action, arguments, guard, is_safe, self.before | updates, has_no_error)

    def formula_of(self, predicate: Predicate, lower: Lowering | None = None) -> Formula:
        """Return the formula of a predicate in the unknown state, or in the state of `lower`."""
        with _errors_located_at(predicate.place):
            formula: Formula = (lower or self._lower_before)(predicate.term)
        return formula

    def hints(self, step: Step) -> Iterator[Formula]:
        """Yield the model's hints about this step: those whose parameters its action has, by name and sort.

        A hint is a small fact such as "the follower keeps what the leader has", and is used only once it is proved. It
        can refer to replicas and fixed values. One that asks for an offset is skipped, which cannot make a proof wrong.
        """
        lower = Lowering(self.before, step.after)
        arguments = {}
        for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
            domain = parameter.domain
            if isinstance(argument, int):
                arguments[parameter.name, domain.sort] = f.constant(argument, domain.sort)
            elif domain._has_unknown_size:
                arguments[parameter.name, domain.sort] = argument
                lower.ranges[argument] = domain_limits(domain)
        for parameters, term in self._hints:
            argument_keys = {variable: (variable.value.text, variable.domain.sort) for variable in parameters}
            if arguments.keys() >= set(argument_keys.values()):
                yield lower(term, {variable: arguments[key] for variable, key in argument_keys.items()})

    def in_domains(self, state: Tree, tested_numbers: tuple[Formula, ...] = (_ANY_NUMBER,)) -> Formula:
        """Return the formula that every value of the state is in its domain.

        Of a set of numbers, it says only that none of the `tested_numbers` is a member outside the domain. The default
        is an arbitrary number, so a proof about it covers all numbers.
        """
        return _in_domain(self.record, state, tested_numbers)

    def type_assumptions(self) -> Formula:
        """Return what is assumed of every state that a step starts from.

        Its values are in their domains. If the number of replicas is unknown, min ISR is also at most that number.
        """
        if not self.is_parameterized:
            return self.in_domains(self.before)
        # Both bounds are at least 1.
        min_isr, replica_count = (f.node(f.BOUND, INT, (), Bound(name, 1)) for name in (MIN_ISR_BOUND, REPLICAS_BOUND))
        return f.and_(self.in_domains(self.before), f.at_most(min_isr, replica_count))

    def changes(self, step: Step) -> dict[tuple[Any, ...], Formula]:
        """Return the leaves that may differ after the step, by the paths of their unknowns."""
        before = dict(leaves(self.before))
        return {_wildcard_path(path): leaf for path, leaf in leaves(step.after) if leaf is not before[path]}


def _wildcard_path(keys: tuple[Any, ...]) -> tuple[Any, ...]:
    """Return the path of the unknown at these keys of a tree, with "*" for each `HOLE`."""
    return tuple("*" if key is HOLE else key for key in keys)


def _make_unknown_value(
    domain: Domain,
    path: tuple[Any, ...],
    indices: tuple[tuple[Formula, str], ...],
    cell_limits: dict[Cell, tuple[Formula, Formula]],
) -> Tree:
    """Return an unknown value of the domain, and enter the limits of each of its leaves in `cell_limits`.

    `indices` has the placeholder of each enclosing container, with the bound on its keys. A leaf is an unknown function
    of those placeholders.
    """

    def make_part(part: Domain, key: Any, limit: Any = None) -> Tree:
        """Return the unknown `part` at this key. For a `HOLE`, `limit` is the end of the keys' range."""
        if key is not HOLE:
            return _make_unknown_value(part, (*path, key), indices, cell_limits)
        # In `logs[replica][offset]`, the offset's variable is `HOLE`, so the replica needs another. `key_placeholder`
        # picks it by counting the levels below. The part is not built yet, but its lowest value has the same levels.
        placeholder = key_placeholder(lowering.lowest_value(part))
        index = placeholder, bound_name_in(limit)
        return _make_unknown_value(part, (*path, key), (*indices, index), cell_limits)

    match domain:
        case Record(fields=fields):
            # An error in a variable of messages should point to the line that declares that variable.
            with _errors_located_at(domain._place if isinstance(domain, Messages) else None):
                return {name: make_part(part, name) for name, part in fields.items()}
        case Map(key, value):
            return {tree_key: make_part(value, tree_key, key.high) for tree_key in map_keys(key)}
        case Set(element) if formula_sort(element) == INT:
            is_member = f.and_(f.within(HOLE, *domain_limits(element)), make_part(Bool(), HOLE, element.high))
            return lowering.make_set(element, is_member)
        case Set(element):  # None has a key in every set, but is a member only if the domain allows it
            return {
                tree_key: make_part(Bool(), tree_key) if tree_key.code >= element.low else f.FALSE
                for tree_key in lowering.set_keys(element)
            }
        case Sequence(capacity=capacity, slot=slot):
            return {LENGTH: make_part(Range(0, capacity), LENGTH), HOLE: make_part(slot, HOLE, capacity)}
    # What is left is a scalar. Its `Cell` also names the bounds on its arguments and value, to guide instantiation.
    cell = Cell(_wildcard_path(path), tuple(bound_name for _, bound_name in indices), bound_name_in(domain.high))
    cell_limits[cell] = domain_limits(domain)
    return f.node(f.CELL, formula_sort(domain), tuple(hole for hole, _ in indices), cell)


def _in_domain(domain: Domain, value: Tree, tested_numbers: tuple[Formula, ...]) -> Formula:
    """Return the formula that the value is in the domain."""

    def every_entry(keys: Scalar, part: Domain, end: Formula | None = None) -> Formula:
        """Return the formula that the entry for each of the keys, or each below `end`, is in the domain `part`."""
        fits = _in_domain(part, value[HOLE], tested_numbers)
        low, high = domain_limits(keys)
        return lowering.for_all_keys(value, bound_name_in(keys.high), low, end or high, fits)

    match domain:
        case Record(fields=fields):
            return f.and_(*(_in_domain(part, value[name], tested_numbers) for name, part in fields.items()))
        case Map(key, part) if HOLE in value:
            return every_entry(key, part)
        case Map(_, part):
            return f.and_(*(_in_domain(part, entry, tested_numbers) for entry in value.values()))
        case Set(element) if element._has_unknown_size:
            return f.negate(lowering.has_none(value[HOLE]))
        case Set(element) if element.sort == INT:
            return f.and_(
                *(
                    f.implies(lowering.set_contains(value, n), f.within(n, *domain_limits(element)))
                    for n in tested_numbers
                )
            )
        case Set(element):
            # With fixed keys, only None can be a member outside the domain. Its code is -1.
            return f.and_(*(f.negate(flag) for key, flag in value.items() if key.code < element.low))
        case Sequence(element=element, capacity=capacity, slot=slot):
            offsets = Range(0, capacity - 1)
            # If a slot can also hold None, that is only for the unused ones.
            used = f.TRUE if slot == element else every_entry(offsets, element, value[LENGTH])
            return f.and_(
                _in_domain(Range(0, capacity), value[LENGTH], tested_numbers), every_entry(offsets, slot), used
            )
    if domain.sort == BOOL:
        return f.TRUE
    if formula_sort(domain) == INT:
        return f.within(value, *domain_limits(domain))
    return f.or_(*(f.equal(value, Key(domain.sort, code).formula) for code in domain.codes()))

"""Turns one run of a model's Python function into formulas, while bounds such as the log size are unknown.

Proofs for all sizes and the export to TLA+ need this. The function runs on stand-in objects, which build terms
(expression trees with an `op` and `args`) and report to a `SymbolicDraft`. For example:

    require(state.leader == r)    adds `leader == r` to `guard`, the conditions that enable the step
    state.logs[r].append(x)       makes `logs` in `state` the term `PUT(logs, r, APPEND(logs[r], x))`,
                                  and adds "the log is not full" to `checks`, whose failure is a model error

A stand-in for a container, such as `state.logs[r]`, reads and writes through a `Place`. `only_if` handles a conditional
block, and `in_turn` a `for` statement. `wrap` makes a stand-in from a term, and `term_of` does the reverse. Code that
has no exact formula raises `Refused`. If a loop of known length is the cause, `staging.py` runs the function again with
that loop unrolled.

Separately, `note` tracks the largest constant in the code, such as the 5 in `offset > 5`. That tells the checker how
large concrete bounds must be to reach the code behind such a test.
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from typing import Any, NamedTuple

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.domains import INT, Domain, Map, Record, Scalar, Set
from tidegauge.model.language.staging.draft import Impossible
from tidegauge.model.language.staging.source_location import here, instruction
from tidegauge.model.language.symbolic import loops
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import Loop, Span
from tidegauge.model.language.symbolic.scalars import Refused, every, is_fixed, term_of, unsupported, wrap
from tidegauge.model.language.symbolic.terms import Op, Term

Path = tuple["str | Term", ...]  # names of fields, and keys
Constant = tuple[int, "SourceLocation | None"]  # a constant's magnitude, and the line that uses it


class Check(NamedTuple):
    """Where `holds` is false the step is a model error, whatever is required later."""

    holds: Term
    what: str
    place: SourceLocation | None


class Presumed(str):
    """The `what` of a check that is no rule of the model, but an assumption of its translation to formulas.

    Kafka's model uses one where it translates only a commit of a single offset. A proof must show that assumption.
    The test that the translation agrees with the model at small bounds may not assume it.
    """


class Write(NamedTuple):
    """One assignment in the draft's log."""

    path: Path
    value: Term
    replaces: Term  # the condition that it replaces a container, which older references then keep
    before: Term  # the whole state
    touched: tuple[Path, ...]  # the path or, for a loop, those that its body assigns
    place: SourceLocation | None
    offset: int  # in the bytecode, which tells two runs of a line apart
    tests: tuple[Term, ...]  # of the enclosing `if` and `when` blocks, outermost first

    def may_replace(self, place: Place) -> bool:
        return self.replaces is not t.FALSE and len(self.path) <= len(place.path)


@dataclass(frozen=True, eq=False)
class Place:
    """A reference into the state. As in Python, it keeps the old container if another is assigned to its path.

        old = state.log         a place with the `path` ("log",) and the `times` (0,), as nothing is written yet
        state.log.append(x)     write 0 changes the container, and `old` sees x
        state.log = other       write 1 replaces it, so `old` now reads the state from before write 1
        new = state.log         its `times` are (2,), so write 1 does not count as replacing it

    `times` has an entry for each field or key of the path. `has_keys` is the condition that all those keys exist.
    """

    draft: SymbolicDraft
    domain: Domain
    path: Path = ()
    times: tuple[int, ...] = ()
    has_keys: Term = t.TRUE

    def part(self, selector: str | Term, domain: Domain) -> Place:
        """Return a reference to one field or entry of this container."""
        has_key = t.TRUE
        self.draft.has_seen_numbers |= _is_numeric(domain)
        if isinstance(selector, Term) and isinstance(self.domain, Map):
            keys = every(self.domain.key)
            key_range = self.draft.ranges.get(selector)
            # A variable that ranges over exactly the map's keys needs no check.
            ranges_over_keys = key_range is not None and key_range.op is keys.op and key_range.args == keys.args
            has_key = t.TRUE if ranges_over_keys else t.has(keys, selector)
        times = (*self.times, len(self.draft.writes))
        return Place(self.draft, domain, (*self.path, selector), times, t.both(self.has_keys, has_key))

    def _list_replacements(self) -> list[tuple[int, Term]]:
        """List the time and condition of each write that has replaced this container, or one that encloses it."""
        replacements = []
        for time, write in enumerate(self.draft.writes):
            # A write counts only if the part of the path that it assigns had been looked up by then.
            assigned_depth = len(write.path) - 1
            if write.may_replace(self) and self.times[assigned_depth] <= time:
                replacements.append((time, t.both(write.replaces, self.draft.overlap(write.path, self.path))))
        return [(time, condition) for time, condition in replacements if condition is not t.FALSE]

    def is_at(self, other: Place) -> bool:
        return self.draft is other.draft and self.path == other.path and not self._list_replacements()

    def read(self) -> Term:
        """Return the value. After `old = state.log; state.log = other`, reading `old` must give the earlier log."""
        draft = self.draft
        draft.has_seen_numbers |= isinstance(self.domain, Record | Map)  # in a copy, parts are not seen one by one
        value = draft.read_path(draft.state, self.path)
        for time, condition in reversed(self._list_replacements()):
            # After `state.log = other; state.log.append(x)`, Python's `old` has x if `other` was that very object.
            # Terms have no identity by which to tell, so refuse.
            later_paths = (
                path for write in draft.writes[time + 1 :] if not write.may_replace(self) for path in write.touched
            )
            if any(draft.overlap(path, self.path) is not t.FALSE for path in later_paths):
                self._refuse()
            value = t.choose(condition, draft.read_path(draft.writes[time].before, self.path), value)
        return value

    def write(self, value: Term, replaces: bool = False) -> None:
        """Assign through this reference. Refuse if its container may no longer be the one in the state."""
        if self._list_replacements():
            self._refuse()
        self.draft.check(self.has_keys, "assigns to a key that the map does not have")
        self.draft.write(self.path, value, replaces)

    def _refuse(self) -> None:
        keys = (selector for selector in self.path if isinstance(selector, Term))
        raise Refused("this refers to a value that may have been replaced", "Look it up again, or use copy_of", *keys)


def _is_numeric(domain: Domain) -> bool:
    """Return whether a domain may depend on a bound: a number, a sequence, or a map or set over numbers."""
    inner = domain
    if isinstance(domain, Map):
        inner = domain.key
    elif isinstance(domain, Set):
        inner = domain.element
    return not isinstance(inner, Record) and (not isinstance(inner, Scalar) or inner.sort == INT)


def _is_replica_count(number: Term) -> bool:
    """Return whether a term is the unknown number of replicas, min ISR, or the size of a set of such replicas."""
    if number.op is Op.BOUND:
        return number.value.name in (t.REPLICAS_BOUND, t.MIN_ISR_BOUND)
    return number.op is Op.SIZE and number.args[0].domain.element._has_unknown_size


class SymbolicDraft:
    """The record of one run of a model's function.

    While it is the current draft, a model's call of `all_of`, `require`, `reset` and so on runs the method of that
    name.
    """

    is_symbolic = True
    all_of = staticmethod(loops.all_of)
    any_of = staticmethod(loops.any_of)
    count = staticmethod(loops.count)
    first = staticmethod(loops.first)
    implies = staticmethod(loops.implies)
    where = staticmethod(loops.where)
    minimum = staticmethod(loops.minimum)
    maximum = staticmethod(loops.maximum)
    enabled = unsupported("enabled()", "Select other invariants with --invariant")
    quiet = unsupported("quiet()", "Select other invariants with --invariant")
    cells = property(unsupported("a given initial state"))

    def __init__(self, state: Term, mechanisms: Mapping[str, object], unrolled: Collection[object]) -> None:
        self.state = state
        # Kafka's helper functions look up the protocol's settings and declared variables here.
        self.mechanisms = mechanisms
        self._variables = state.domain
        self.arguments: dict[str, Term] = {}  # an action's, by the names of its flattened parameters

        # What the function has done so far.
        self.writes: list[Write] = []
        self.guard: list[Term] = []
        self.checks: list[Check] = []
        self.is_ruled_out = False  # a `require` can never hold, so this run can at most report an error
        self.refusal: Refused | None = None  # the first, which counts even if the model's code catches the exception

        # The blocks and loops that it is in.
        self._scope = t.TRUE  # the condition of the enclosing `if` and `when` blocks
        self._tests: tuple[Term, ...] = ()  # the same, with one condition for each block
        self.ignores_guards = False  # true within `unguarded`
        self._ignored_guards: list[Term] = []
        self.quantifying: list[tuple[object, list[Loop]]] = []  # each running quantifier's frame and open loops
        self.ranges: dict[Term, Term] = {}  # the set that each loop variable or parameter ranges over
        self.sites: dict[Term, object] = {}  # for each variable that can be unrolled, its loop or parameter
        self.unrolled = unrolled  # the sites whose real values an earlier run has needed
        self.offset_updates: dict[Term, Any] = {}  # by their results, the calls that `batches.py` can repeat

        # How it depends on sizes. Nothing below affects a formula.
        self.largest: Constant = (0, None)
        self.most_members = 0  # the largest constant that meets a count of replicas, such as the 3 in `isr.size > 3`
        self.has_seen_numbers = False  # Kafka's model asks this, to tell if an election rule may depend on a bound
        self.magnitudes: dict[Term, int] = {}
        self._is_fixed = cache(self._has_fixed_range)
        self._grows_with_cluster = cache(self._mentions_replica_count)

    def close(self) -> None:
        """Do nothing. Unlike the ordinary draft, this one need not guard against later use."""

    def allow_overwriting(self) -> None:
        """Do nothing. The run with known bounds reports assignments that have no effect."""

    def opened(self, over: Term, site: object) -> Loop:
        """Start a loop over a set, with a fresh variable. `site` identifies the loop in the model's code."""
        # A negative level keeps the variable apart from parameters (level 0) and from bound variables (from 1 on).
        variable = t.node(Op.VARIABLE, over.domain.element, value=t.Name("", -1 - len(self.ranges)))
        self.ranges[variable] = over
        if loops.enumerate_range(over if over.op is Op.RANGE else every(over.domain.element)) is not None:
            self.sites[variable] = site
        return Loop(variable, over)

    def declared(self, term: Term) -> Any:
        """Return the declared domain of a variable or of a read of the state, or None for a computed term."""
        return (
            self.ranges[term].domain.element if term in self.ranges else t.find_declared_domain(term, self.state.domain)
        )

    # The largest constant

    def note(self, *numbers: Term, meets_bound: bool) -> None:
        """Track the largest constant, given numbers that are compared or combined.

        Their constants add up, so `length - 2 > 3` counts as 5. `timer < 100` is ignored if no bound affects the timer.
        """
        total = sum(map(self._magnitude, numbers))
        # `meets_bound` says that the number is used where a bound may limit it, as in an assignment.
        if total > self.largest[0] and (meets_bound or not all(map(self._is_fixed, numbers))):
            self.largest = total, here()
        if total > self.most_members and any(map(self._grows_with_cluster, numbers)):
            self.most_members = total

    def _mentions_replica_count(self, number: Term) -> bool:
        """Return whether a number is computed from a count of replicas, or is declared to range up to such a count."""
        if number.domain is t.INTEGER and (domain := self.declared(number)):
            return not isinstance(domain.high, int) and any(map(_is_replica_count, t.walk([domain.high._term])))
        return _is_replica_count(number) or any(
            self._grows_with_cluster(operand) for operand in number.args if operand.domain is t.INTEGER
        )

    def _has_fixed_range(self, number: Term) -> bool:
        """Return whether a number's range is independent of the bounds, once the replicas and min ISR are fixed."""
        if number.op in (Op.CONSTANT, Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE, Op.MINIMUM, Op.MAXIMUM, Op.IF):
            # The slice skips the test of an `IF`, which does not affect the range.
            return all(map(self._is_fixed, number.args[number.op is Op.IF :]))
        if _is_replica_count(number):
            return True
        return is_fixed(number.args[0].domain.element if number.op is Op.SIZE else self.declared(number))

    def _magnitude(self, number: Term) -> int:
        if number not in self.magnitudes:
            self.magnitudes[number] = self._compute_magnitude(number)
        return self.magnitudes[number]

    def _compute_magnitude(self, number: Term) -> int:
        """Estimate how large a bound must be for another number to catch up with this number.

        `offset > timer + 2`, with a timer in 0..9, may need offsets above 11. So a fixed range counts as its upper
        limit, and a set of fixed type as its largest size. A range that grows with a bound counts only as its start.
        """
        if number.op is Op.CONSTANT:
            return abs(number.value) if number.domain is t.INTEGER else 0
        # `DROP` is the slice `s[n:]`, whose n counts like a subtraction from the length.
        if number.domain is not t.INTEGER and number.op is not Op.DROP:
            return 0
        if number.op is Op.SIZE and is_fixed(element := number.args[0].domain.element):
            return int(element.size)
        if domain := self.declared(number):
            low = self._magnitude(term_of(domain.without_none.low, t.INTEGER))
            return max(low, abs(domain.high)) if is_fixed(domain) else low
        parts = [self._magnitude(operand) for operand in number.args]
        if number.op is Op.MULTIPLY:
            return max(parts[0], 1) * max(parts[1], 1)
        return sum(parts) if number.op in (Op.ADD, Op.SUBTRACT, Op.DROP) else max(parts, default=0)

    # The state

    def read_path(self, term: Term, path: Path) -> Term:
        for selector in path:
            # The guard may say that two keys differ, so that an update at one key can be skipped.
            term = t.field(term, selector) if isinstance(selector, str) else t.entry(term, selector, self.guard)
        return term

    def overlap(self, path: Path, other_path: Path) -> Term:
        """Return the condition that one of the paths is a prefix of the other."""
        equalities = []
        for a, b in zip(path, other_path, strict=False):
            if isinstance(a, Term) and isinstance(b, Term):
                equalities.append(t.keys_equal(a, b, self.guard))
            elif a != b:
                return t.FALSE
        return t.both(*equalities)

    def write(self, path: Path, value: Term, replaces: bool = False, touched: tuple[Path, ...] = ()) -> None:
        """Assign at a path and log the assignment. Where the enclosing conditions are false, the old value stays."""
        self._require_no_quantifier("the state changes", "Assign outside it")
        value = t.choose(self._scope, value, self.read_path(self.state, path))
        is_replaced = self._scope if replaces else t.FALSE
        self.writes.append(Write(path, value, is_replaced, self.state, touched or (path,), *instruction(), self._tests))
        self.state = self._replace_at(self.state, path, value)

    def _require_no_quantifier(self, what: str, instead: str) -> None:
        if variables := [loop.variable for _, open_loops in self.quantifying for loop in open_loops]:
            raise Refused(f"{what} inside a quantifier", instead, *variables)

    def _replace_at(self, container: Term, path: Path, value: Term) -> Term:
        return (
            t.with_part(container, path[0], self._replace_at(self.read_path(container, path[:1]), path[1:], value))
            if path
            else value
        )

    def check(self, holds: Term, what: str) -> None:
        """Require that `holds` is true wherever this line is reached, or else the step has the model error `what`."""
        if holds is not t.TRUE:
            self.checks.append(Check(t.implies(t.both(*self.guard, self._scope), holds), what, here()))

    def require(self, condition: Any) -> None:
        """Add a condition to the guard. If it is always false, abandon the block or step by raising `Impossible`.

        While `ignores_guards` is set, the condition is only noted.
        """
        term = term_of(condition, t.BOOLEAN)
        self._require_no_quantifier("a condition is required", "Write require(all_of(...))")  # its range may be empty
        if self.ignores_guards:
            if term is not t.TRUE:
                self._ignored_guards.append(term)
        elif term is t.FALSE:
            self.is_ruled_out = True
            raise Impossible
        elif term is not t.TRUE:
            term = t.implies(self._scope, term)
            self.guard += term.args if term.op is Op.AND else [term]

    def reset(self, record: Any, *fields: str) -> None:
        for name in fields:
            setattr(record, name, wrap(t.lowest(record._declared(name))))

    def empty_set(self, element: Scalar) -> Any:
        return wrap(t.lowest(every(element).domain))

    def full_set(self, element: Scalar) -> Any:
        return wrap(every(element))

    def subsets(self, element: Scalar) -> list[Any]:
        members = list(Span(every(element)))
        choices = itertools.product((False, True), repeat=element.size)
        member_lists = (map(term_of, itertools.compress(members, flags)) for flags in choices)
        return [wrap(t.node(Op.SET, Set(element), *subset)) for subset in member_lists]

    def members(self, domain: Scalar, frame: Any) -> Iterator[Any]:
        return Span(every(domain)).iterated_by(frame)

    # Parts of a step

    @contextmanager
    def only_if(self, condition: Any) -> Iterator[None]:
        """Apply a block only where the condition holds. If it always fails a `require`, require that it is skipped."""
        outer_scope = self._scope
        outer_tests = self._tests
        restore = self._saved()
        self._tests = (*outer_tests, term_of(condition, t.BOOLEAN))
        self._scope = t.both(outer_scope, self._tests[-1])
        try:
            yield
        except Impossible:
            # The checks survive the rollback, since a `require` must not hide an error that comes before it.
            checks = self.checks[:]
            self._scope = outer_scope
            self.is_ruled_out = False
            restore()
            self.checks = checks
            self.require(~condition)
        self._scope = outer_scope
        self._tests = outer_tests

    def _saved(self) -> Callable[[], None]:
        """Return a function that rolls the draft back to this point, and may be called more than once."""
        state = self.state
        writes = self.writes[:]
        guard = self.guard[:]
        checks = self.checks[:]

        def restore() -> None:
            self.state = state
            self.writes = writes[:]
            self.guard = guard[:]
            self.checks = checks[:]

        return restore

    @contextmanager
    def unguarded(self, _state: object) -> Iterator[None]:
        """Ignore `require` in the block, which runs an action's code to build an initial state."""
        was_ignoring = self.ignores_guards
        self.ignores_guards = True
        yield
        self.ignores_guards = was_ignoring

    @contextmanager
    def unless_it_needs_its_guard(self) -> Iterator[None]:
        """Within `unguarded`, refuse a user's handler such as `require(state.n > 0); state.n -= 1`.

        With known bounds, that handler is undone if n leaves its range. Here the range may be unknown.
        """
        state_before = self.state
        ignored_count = len(self._ignored_guards)
        yield
        if self.state is not state_before and self._ignored_guards[ignored_count:]:
            problem = "a handler assigns after a condition that may be false in the initial state"
            raise Refused(problem, "Assign with where(condition, new, old)", *self._ignored_guards[ignored_count:])

    def in_turn(self, keys: Any, site: object) -> Iterator[Any]:
        """Drive a `for` statement of unknown length, and turn it into a fold for each variable that it assigns.

        The body runs twice. The first run shows which variables it assigns. The second starts with an unknown
        accumulator in each of them, and so stands for any iteration.
        """
        span: Span = keys if isinstance(keys, Span) else keys.keys()
        # In an unrolled loop or a conditional block, run the body for each key, which needs a known number of keys.
        if site in self.unrolled or self._scope is not t.TRUE:
            yield from list(span)
            return
        loop = self.opened(span.over, site)
        restore = self._saved()
        state_before = self.state
        write_count = len(self.writes)
        guard_count = len(self.guard)
        check_count = len(self.checks)
        # The first run only finds the assigned state variables, and is then undone.
        yield wrap(loop.variable)
        touched = tuple(path for write in self.writes[write_count:] for path in write.touched)
        names = list(dict.fromkeys(str(path[0]) for path in touched))
        restore()
        # In the second run, each of them holds `SO_FAR`, which stands for its value after the earlier iterations.
        accumulators = {
            name: t.node(Op.SO_FAR, state_before.domain.fields[name], loop.variable, value=name) for name in names
        }
        for name, term in accumulators.items():
            self.state = t.with_part(self.state, name, term)
        yield wrap(loop.variable)
        state_after = self.state
        new_guards = self.guard[guard_count:]
        new_checks = self.checks[check_count:]
        conditions = [*new_guards, *(check.holds for check in new_checks)]
        # Each variable gets a fold of its own, so it may read no other accumulator, and conditions may read none.
        # Guards and checks cannot be mixed, since their order across iterations would be lost.
        for name, terms in (("", conditions), *((name, [t.field(state_after, name)]) for name in names)):
            other_accumulators = {term for other, term in accumulators.items() if other != name}
            if other_accumulators.intersection(t.walk(terms)) or (new_guards and new_checks):
                raise Refused("the turns of this loop depend on each other", "Use a quantifier", loop.variable)
        # Replace that run by the whole loop: its conditions hold for all keys, and each variable gets its final value.
        restore()
        self.require(wrap(loops.quantify_loops(Op.ALL, [loop], t.both(*new_guards))))
        self.checks += [check._replace(holds=loops.quantify_loops(Op.ALL, [loop], check.holds)) for check in new_checks]
        for name in names:
            self.write(
                (name,),
                _build_fold(loop, accumulators[name], t.field(state_after, name), t.field(state_before, name)),
                touched=touched,
            )


def _build_fold(loop: Loop, accumulator: Term, next_value: Term, initial: Term) -> Term:
    """Return a variable's value after a loop. A map needs no fold if each iteration touches only its own entry."""
    key = loop.variable
    if next_value is accumulator:
        return initial
    # `PUT` is (map, key, value), `EVERY` is a whole domain, and `MAPPED` builds a map from a value for each key.
    if next_value.op is Op.PUT and next_value.args[:2] == (accumulator, key) and loop.over.op is Op.EVERY:
        value = t.substitute(next_value.args[2], {t.entry(accumulator, key): t.entry(initial, key)})
        if accumulator not in t.walk([value]):
            return loop.closed(Op.MAPPED, initial.domain, value)
    return loop.closed(Op.FOLD, initial.domain, next_value, initial)

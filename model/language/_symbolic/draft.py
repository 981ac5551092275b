"""The state while a function is staged symbolically: a term for each variable, the guard, and what must not fail."""

from __future__ import annotations

import itertools
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from typing import Any, NamedTuple

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.draft import Impossible
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._symbolic import loops
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.loops import Loop, Span
from tidegauge.model.language._symbolic.scalars import Refused, every, is_fixed, term_of, unsupported, wrap
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import INT, Domain, Map, Record, Scalar, Set

Path = tuple["str | Term", ...]  # names of fields, and keys
Constant = tuple[int, "SourceLocation | None"]  # and where it is used


class Check(NamedTuple):
    """Where `holds` is false the step is a model error, whatever is required later."""

    holds: Term
    what: str
    place: SourceLocation | None


class Presumed(str):
    """The text of a check that only the symbolic form needs. A proof must show it, and the audit may not assume it."""


class _Write(NamedTuple):
    path: Path
    value: Term
    replaces: Term  # where references to the container that was there keep it
    before: Term  # the whole state
    touched: tuple[Path, ...]  # the path or, for a loop, those that its body assigns
    place: SourceLocation | None

    def is_around(self, place: Place) -> bool:
        return self.replaces is not t.FALSE and len(self.path) <= len(place.path)


@dataclass(frozen=True, eq=False)
class Place:
    """A reference into the state. `times` has, for each step of the path, the number of writes when it was taken."""

    draft: Draft
    domain: Domain
    path: Path = ()
    times: tuple[int, ...] = ()
    has_keys: Term = t.TRUE

    def part(self, step: str | Term, domain: Domain) -> Place:
        has_key = t.TRUE
        self.draft.has_seen_numbers |= _is_numeric(domain)
        if isinstance(step, Term) and isinstance(self.domain, Map):
            keys = every(self.domain.key)
            over = self.draft.ranges.get(step)
            is_same = over is not None and over.op is keys.op and over.args == keys.args
            has_key = t.TRUE if is_same else t.has(keys, step)
        times = (*self.times, len(self.draft.writes))
        return Place(self.draft, domain, (*self.path, step), times, t.both(self.has_keys, has_key))

    def _replacements(self) -> list[tuple[int, Term]]:
        """The writes that have put another container at this place or around it, each with its condition."""
        found = []
        for time, write in enumerate(self.draft.writes):
            if write.is_around(self) and self.times[len(write.path) - 1] <= time:
                found.append((time, t.both(write.replaces, self.draft.overlap(write.path, self.path))))
        return [each for each in found if each[1] is not t.FALSE]

    def is_at(self, other: Place) -> bool:
        return self.draft is other.draft and self.path == other.path and not self._replacements()

    def read(self) -> Term:
        draft = self.draft
        draft.has_seen_numbers |= isinstance(self.domain, Record | Map)  # in a copy, parts are not seen one by one
        value = draft.at(draft.state, self.path)
        for time, condition in reversed(self._replacements()):
            # The new value may be the old container, which the reference would then follow.
            changes = (path for each in draft.writes[time + 1 :] if not each.is_around(self) for path in each.touched)
            if any(draft.overlap(path, self.path) is not t.FALSE for path in changes):
                self._refuse()
            value = t.choose(condition, draft.at(draft.writes[time].before, self.path), value)
        return value

    def write(self, value: Term, replaces: bool = False) -> None:
        if self._replacements():
            self._refuse()
        self.draft.check(self.has_keys, "assigns to a key that the map does not have")
        self.draft.write(self.path, value, replaces)

    def _refuse(self) -> None:
        keys = (each for each in self.path if isinstance(each, Term))
        raise Refused("this refers to a value that may have been replaced", "Look it up again, or use copy_of", *keys)


def _is_numeric(domain: Domain) -> bool:
    inner = domain
    if isinstance(domain, Map):
        inner = domain.key
    elif isinstance(domain, Set):
        inner = domain.element
    return not isinstance(inner, Record) and (not isinstance(inner, Scalar) or inner.sort == INT)


def _is_headcount(number: Term) -> bool:
    if number.op is Op.BOUND:
        return number.value.name in (t.CROWD, t.QUORUM)
    return number.op is Op.SIZE and number.args[0].domain.element._is_crowd


class Draft:
    """Stands in for `language.draft.Draft`. The language's functions call its methods of the same name."""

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
        self.mechanisms = mechanisms
        self._variables = state.domain
        self.unrolled = unrolled  # the loops and parameters whose values Python has asked for
        self.writes: list[_Write] = []
        self.guard: list[Term] = []
        self.checks: list[Check] = []
        self.ranges: dict[Term, Term] = {}
        self.sites: dict[Term, object] = {}  # of the variables that have few enough values to be unrolled
        self.quantifying: list[tuple[object, list[Loop]]] = []
        self.has_seen_numbers = False  # has looked at a part of the state whose values may depend on a bound
        self.largest: Constant = (0, None)
        self.most_members = 0
        self.magnitudes: dict[Term, int] = {}
        self._is_fixed = cache(self._has_fixed_range)
        self._counts_members = cache(self._has_headcount)
        self.refusal: Refused | None = None
        self.ignores_guards = self.is_ruled_out = False
        self._scope = t.TRUE
        self._ignored: list[Term] = []

    def close(self) -> None:
        """Nothing outlives the function that may be changed."""

    def allow_overwriting(self) -> None:
        """Ordinary staging reports assignments that have no effect."""

    def opened(self, over: Term, site: object) -> Loop:
        variable = t.node(Op.VARIABLE, over.domain.element, value=t.Name("", -1 - len(self.ranges)))
        self.ranges[variable] = over
        if loops.listed(over if over.op is Op.RANGE else every(over.domain.element)) is not None:
            self.sites[variable] = site
        return Loop(variable, over)

    def declared(self, term: Term) -> Any:
        """The domain of a variable, or of what is read from the state. None if it is computed."""
        return self.ranges[term].domain.element if term in self.ranges else t.declared(term, self.state.domain)

    def note(self, *numbers: Term, meets_bound: bool) -> None:
        """Of two numbers that meet, both count: `length - 2 > 3` is about 5. No bound changes `timer < 100`."""
        total = sum(map(self._magnitude, numbers))
        if total > self.largest[0] and (meets_bound or not all(map(self._is_fixed, numbers))):
            self.largest = total, here()
        if total > self.most_members and any(map(self._counts_members, numbers)):
            self.most_members = total

    def _has_headcount(self, number: Term) -> bool:
        """Whether it may grow with the cluster."""
        if number.domain is t.INTEGER and (domain := self.declared(number)):
            return not isinstance(domain.high, int) and any(map(_is_headcount, t.walk([domain.high._term])))
        return _is_headcount(number) or any(self._counts_members(e) for e in number.args if e.domain is t.INTEGER)

    def _has_fixed_range(self, number: Term) -> bool:
        """In one cluster."""
        if number.op in (Op.CONSTANT, Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.MINIMUM, Op.MAXIMUM, Op.IF):
            return all(map(self._is_fixed, number.args[number.op is Op.IF :]))
        if _is_headcount(number):
            return True
        return is_fixed(number.args[0].domain.element if number.op is Op.SIZE else self.declared(number))

    def _magnitude(self, number: Term) -> int:
        if number not in self.magnitudes:
            self.magnitudes[number] = self._magnitude_of(number)
        return self.magnitudes[number]

    def _magnitude_of(self, number: Term) -> int:
        """What constants contribute to a number. The lower limit of a domain is one, and so is a fixed upper limit."""
        if (number.domain is not t.INTEGER and number.op is not Op.DROP) or number.op is Op.CONSTANT:
            return abs(number.value) if number.domain is t.INTEGER else 0
        if number.op is Op.SIZE and is_fixed(element := number.args[0].domain.element):
            return int(element.size)
        if domain := self.declared(number):
            low = self._magnitude(term_of(domain.without_none.low, t.INTEGER))
            return max(low, abs(domain.high)) if is_fixed(domain) else low
        parts = [self._magnitude(each) for each in number.args]
        if number.op is Op.MULTIPLY:
            return max(parts[0], 1) * max(parts[1], 1)
        return sum(parts) if number.op in (Op.ADD, Op.SUBTRACT, Op.DROP) else max(parts, default=0)

    # The state

    def at(self, term: Term, path: Path) -> Term:
        for step in path:
            term = t.field(term, step) if isinstance(step, str) else t.entry(term, step, self.guard)
        return term

    def overlap(self, one: Path, other: Path) -> Term:
        """Whether one path begins with the other."""
        keys = []
        for a, b in zip(one, other, strict=False):
            if isinstance(a, Term) and isinstance(b, Term):
                keys.append(t.same(a, b, self.guard))
            elif a != b:
                return t.FALSE
        return t.both(*keys)

    def write(self, path: Path, value: Term, replaces: bool = False, touched: tuple[Path, ...] = ()) -> None:
        self._want_no_quantifier("the state changes", "Assign outside it")
        value = t.choose(self._scope, value, self.at(self.state, path))
        self.writes.append(
            _Write(path, value, self._scope if replaces else t.FALSE, self.state, touched or (path,), here())
        )
        self.state = self._with(self.state, path, value)

    def _want_no_quantifier(self, what: str, instead: str) -> None:
        if variables := [each.variable for _, opened in self.quantifying for each in opened]:
            raise Refused(f"{what} inside a quantifier", instead, *variables)

    def _with(self, whole: Term, path: Path, value: Term) -> Term:
        return t.updated(whole, path[0], self._with(self.at(whole, path[:1]), path[1:], value)) if path else value

    def check(self, holds: Term, what: str) -> None:
        if holds is not t.TRUE:
            self.checks.append(Check(t.implies(t.both(*self.guard, self._scope), holds), what, here()))

    def require(self, condition: Any) -> None:
        term = term_of(condition, t.BOOLEAN)
        self._want_no_quantifier("a condition is required", "Write require(all_of(...))")  # its range may be empty
        if self.ignores_guards:
            if term is not t.TRUE:
                self._ignored.append(term)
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
        chosen = (map(term_of, itertools.compress(members, flags)) for flags in choices)
        return [wrap(t.node(Op.SET, Set(element), *each)) for each in chosen]

    def members(self, domain: Scalar, frame: Any) -> Iterator[Any]:
        return Span(every(domain)).iterated_by(frame)

    # Parts of a step

    @contextmanager
    def only_if(self, condition: Any) -> Iterator[None]:
        outer = self._scope
        saved = self._saved()
        self._scope = t.both(outer, term_of(condition, t.BOOLEAN))
        try:
            yield
        except Impossible:
            checks = self.checks[:]
            self._scope = outer
            self.is_ruled_out = False
            saved()
            self.checks = checks
            self.require(~condition)
        self._scope = outer

    def _saved(self) -> Callable[[], None]:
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
        was = self.ignores_guards
        self.ignores_guards = True
        yield
        self.ignores_guards = was

    @contextmanager
    def unless_it_needs_its_guard(self) -> Iterator[None]:
        state = self.state
        ignored = len(self._ignored)
        yield
        if self.state is not state and self._ignored[ignored:]:
            what = "a handler assigns after a condition that may be false in the initial state"
            raise Refused(what, "Assign with where(condition, new, old)", *self._ignored[ignored:])

    def in_turn(self, keys: Any, site: object) -> Iterator[Any]:
        """The first turn shows which variables the loop assigns. The second begins with these unknown."""
        span: Span = keys if isinstance(keys, Span) else keys.keys()
        if site in self.unrolled or self._scope is not t.TRUE:
            yield from list(span)
            return
        loop = self.opened(span.over, site)
        restore = self._saved()
        start = self.state
        time = len(self.writes)
        guards = len(self.guard)
        checks = len(self.checks)
        yield wrap(loop.variable)
        touched = tuple(path for each in self.writes[time:] for path in each.touched)
        names = list(dict.fromkeys(str(path[0]) for path in touched))
        restore()
        so_far = {name: t.node(Op.SO_FAR, start.domain.fields[name], loop.variable, value=name) for name in names}
        for name, term in so_far.items():
            self.state = t.updated(self.state, name, term)
        yield wrap(loop.variable)
        end = self.state
        required = self.guard[guards:]
        checked = self.checks[checks:]
        conditions = [*required, *(each.holds for each in checked)]
        for name, terms in (("", conditions), *((name, [t.field(end, name)]) for name in names)):
            others = {term for other, term in so_far.items() if other != name}
            if others.intersection(t.walk(terms)) or (required and checked):
                raise Refused("the turns of this loop depend on each other", "Use a quantifier", loop.variable)
        restore()
        self.require(wrap(loops.quantified(Op.ALL, [loop], t.both(*required))))
        self.checks += [each._replace(holds=loops.quantified(Op.ALL, [loop], each.holds)) for each in checked]
        for name in names:
            self.write((name,), _folded(loop, so_far[name], t.field(end, name), t.field(start, name)), touched=touched)


def _folded(loop: Loop, so_far: Term, step: Term, start: Term) -> Term:
    """A loop in which each turn reads and assigns only its own entry of a map is that map, mapped."""
    key = loop.variable
    if step is so_far:
        return start
    if step.op is Op.PUT and step.args[:2] == (so_far, key) and loop.over.op is Op.EVERY:
        value = t.substitute(step.args[2], {t.entry(so_far, key): t.entry(start, key)})
        if so_far not in t.walk([value]):
            return loop.closed(Op.MAPPED, start.domain, value)
    return loop.closed(Op.FOLD, start.domain, step, start)

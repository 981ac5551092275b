"""`if`, `for` and jumps. A block gives its `Ends`: for each way out, the condition and the locals there."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.source_location import raised_at
from tidegauge.model.language._plain.calls import entering, exported
from tidegauge.model.language._plain.items import (
    MOST_ITEMS,
    USE_A_LIST,
    Item,
    check_each_turn,
    first_of,
    first_turn,
    has_any,
    is_as_present,
    is_generator,
    only_loop,
    source_of,
    substituted,
)
from tidegauge.model.language._plain.paths import (
    DISABLED,
    both,
    decided,
    demand,
    effects,
    either,
    fail_if,
    negated,
    refuse,
    state_now,
    under,
)
from tidegauge.model.language._plain.values import Either, merged
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import Refused, term_of, wrap
from tidegauge.model.language._symbolic.turns import run_turns

_NEXT = "Next"
_RETURN = "Return"
_RESULT = "<result>"  # the return value is merged like a local of this name
_REDUCE: Final = "Write min, max, sum, any, all or next of a generator"


class End(NamedTuple):
    """`condition` tells it from the block's other ends."""

    condition: Any
    values: dict[str, Any]


Ends: TypeAlias = dict[str, End]
Steps: TypeAlias = Iterable[Callable[[], Ends]]


@dataclass(frozen=True, eq=False)
class _Unbound:
    """A local that cannot be read. In a loop of unknown length, `assigned` has where a turn assigns it, and what."""

    why: str
    instead: str
    assigned: tuple[Any, Any] | None = None


_UNSET: Final = _Unbound("is not assigned on every path to here", "Give it a value before the `if` or the loop")
_CARRIED: Final = _Unbound("is carried from turn to turn of a loop whose length depends on the bounds", _REDUCE)


class Flow:
    """One call of a plain function. Its locals are the cells of the closure `names`."""

    def __init__(self, names: Any = None) -> None:
        self._has_plain_caller = bool(entering and entering.pop())
        self._cells = dict(zip(names.__code__.co_freevars, names.__closure__ or (), strict=True)) if names else {}
        self._unbound: dict[str, _Unbound] = {}
        self._is_searching = False
        self._turns = 0

    def result(self, value: Any) -> Any:
        if self._has_plain_caller:
            return value
        if isinstance(value, Either) and value.then is None:
            fail_if(value.test, "gets None from this function", "Let every path return a value")
            value = value.otherwise
        return exported(value)

    def run(self, steps: Steps) -> Any:
        try:
            ends = self._block(steps)
        except NameError as error:
            if (local := self._unbound.get(error.name or "")) is None:
                raise
            refuse(f"{error.name} {local.why}", local.instead, raised_at(error.__traceback__))
        if not ends:
            demand(False)
        self._restore(ends[_RETURN].values)  # for a closure that outlives the call
        return self.result(ends[_RETURN].values[_RESULT])

    def end(self, kind: str = _NEXT, result: Any = None) -> Ends:
        values = {_RESULT: result}
        for name, cell in self._cells.items():
            try:
                values[name] = cell.cell_contents
            except ValueError:
                values[name] = self._unbound.get(name, _UNSET)
        return {kind: End(True, values)}

    def returning(self, step: Callable[[], Ends]) -> Callable[[], Ends]:
        """A step that ends with `return`. The search for the turn that gets there needs no more of it."""
        return lambda: self.end(_RETURN) if self._is_searching else step()

    def _restore(self, values: dict[str, Any]) -> None:
        for name, cell in self._cells.items():
            cell.cell_contents = values[name]
            if isinstance(values[name], _Unbound):
                self._unbound[name] = values[name]
                del cell.cell_contents

    def _block(self, steps: Steps) -> Ends:
        """Each step runs where no earlier one has left the block."""
        ends = self.end()
        is_reached = True
        earlier = []
        for step in steps:
            if _NEXT not in ends:
                break
            goes_on, values = ends.pop(_NEXT)
            self._restore(values)
            if ends:
                earlier.append((goes_on, ends))
                is_reached = both(is_reached, goes_on)
            ends = _under(is_reached, step)
        for goes_on, left in reversed(earlier):
            ends = _joined(goes_on, ends, left)
        return ends

    def branch(self, test: Any, then: Steps, otherwise: Steps) -> Ends:
        before = self.end()[_NEXT].values
        one = _under(test, partial(self._block, then))
        self._restore(before)
        return _joined(test, one, _under(negated(test), partial(self._block, otherwise)))

    def loop(self, iterable: Any, bind: Any, body: Steps, otherwise: Steps, assigned: tuple[str, ...]) -> Ends:
        if is_generator(iterable):
            refuse("a `for` statement cannot run over a generator", "Write a list comprehension, with [ ]")
        source = source_of(iterable)
        start = state_now()
        items = source(None)
        self._turns += len(items)
        if self._turns > MOST_ITEMS:
            refuse(f"the loops of this function have more than {MOST_ITEMS:,} turns", "Use smaller ranges")

        def current() -> list[Item]:
            """As in Python, a loop over the values of a map sees their changes."""
            now = items if state_now() == start else source(None)
            pairs = zip(now, items, strict=True)  # with a variable, `run_turns` notices a change
            if len(now) != len(items) or not all(new.loops or is_as_present(new, old) for new, old in pairs):
                refuse("this loop may change which items it runs over", USE_A_LIST)
            return now

        def turn(at: int, key: Any = None) -> Ends:
            item = current()[at]
            value, there = substituted(item[:2], {item.loops[0].variable: term_of(key)}) if item.loops else item[:2]
            return _resumed(self.branch(there, [partial(bind, value), *body], []), "Continue")

        def turns(at: int) -> Ends:
            if not items[at].loops:
                return turn(at)
            only_loop(items[at], items)
            return self._for_all_sizes(items[at], partial(turn, at), assigned)

        ends = self._block(partial(turns, at) for at in range(len(items)))
        current()
        if "Break" in ends:  # one in the `else` is of an outer loop
            ends["Left"] = ends.pop("Break")
        return _resumed(self._block([lambda: ends, *otherwise]), "Left")

    def _for_all_sizes(self, item: Item, turn: Callable[[Any], Ends], assigned: tuple[str, ...]) -> Ends:
        """One turn stands for all, so it reads no local that another assigns. The loop either searches or updates."""
        draft = symbolic_draft()
        (loop,) = item.loops
        before = self.end()[_NEXT].values
        undo = draft._saved()
        start = effects()
        time = len(draft.writes)
        checks = len(draft.checks)

        def any_turn(key: Any) -> Any:
            self._restore(before | dict.fromkeys(assigned, replace(_CARRIED, assigned=(False, None))))
            return turn(key)

        was_searching = self._is_searching
        self._is_searching = True
        ends = any_turn(wrap(loop.variable))
        self._is_searching = was_searching
        if effects() != start:
            own = loop.variable if loop.variable.domain._is_crowd else None  # a turn may replace parts of its broker
            replaces = any(e.replaces is not t.FALSE and own not in e.path for e in draft.writes[time:])
            is_simple = [*ends] == [_NEXT] and not (replaces or item.is_reversed) and loop.over.args[0] is t.ZERO
            undo()
            if not (is_simple and run_turns(draft, loop.over, any_turn)):
                refuse("the turns of this loop depend on each other", "Let each turn assign only its own entry")
            return {_NEXT: End(True, before | dict.fromkeys(assigned, _CARRIED))}
        goes_on, after = ends.pop(_NEXT, End(False, before))
        leaving = item._replace(is_there=decided(negated(goes_on)) if ends else False)
        is_left = decided(has_any([leaving]))
        last = wrap(first_turn(leaving))
        key = wrap(loop.variable)
        is_earlier = decided(
            either(negated(is_left), _precedes(last, key) if item.is_reversed else _precedes(key, last))
        )
        check_each_turn(checks, item.loops, term_of(is_earlier, t.BOOLEAN))
        earlier = item._replace(is_there=is_earlier, is_reversed=not item.is_reversed)
        self._restore(before | {name: _last_assigned(earlier, after[name], before[name]) for name in assigned})
        return self.branch(is_left, [lambda: {kind: end for kind, end in turn(last).items() if kind != _NEXT}], [])


def _precedes(one: Any, other: Any) -> Any:
    """Individuals have an order only as the turns of a loop."""
    terms = term_of(one), term_of(other)
    return wrap(t.compare(t.Op.LESS, *terms)) if any(each.domain._is_crowd for each in terms) else one < other


def _last_assigned(turns: Item, after: Any, before: Any) -> Any:
    """A local after these turns, which are listed last first."""
    if (assigned := _assignment(after)) is None:
        return after
    draft = symbolic_draft()
    is_assigned, new_value = assigned
    item = turns._replace(value=new_value, is_there=both(turns.is_there, is_assigned))
    refusal = draft.refusal
    try:
        return _merged_local(has_any([item]), first_of([item]), before)
    except Refused:  # which matters only if it is read
        draft.refusal = refusal
        return _CARRIED


def _assignment(local: Any) -> tuple[Any, Any] | None:
    return local.assigned if isinstance(local, _Unbound) else (True, local)


def _merged_local(test: Any, one: Any, other: Any) -> Any:
    unbound = [each for each in (one, other) if isinstance(each, _Unbound)]
    if one is other or not unbound or isinstance(decided(test), bool):
        return merged(test, one, other)
    ours = _assignment(one)
    theirs = _assignment(other)
    if ours is None or theirs is None:
        return replace(unbound[0], assigned=None)
    then_assigns, then_value = ours
    else_assigns, else_value = theirs
    if else_assigns is False:
        value = then_value
    elif then_assigns is False:
        value = else_value
    else:
        value = merged(test, then_value, else_value)
    return replace(unbound[0], assigned=(merged(test, then_assigns, else_assigns), value))


def _merged_locals(test: Any, one: End, other: End) -> dict[str, Any]:
    return {name: _merged_local(test, value, other.values[name]) for name, value in one.values.items()}


def _under(test: Any, step: Callable[[], Ends]) -> Ends:
    ends: Ends = under(test, step)
    return {} if ends is DISABLED else ends


def _joined(test: Any, one: Ends, other: Ends) -> Ends:
    if not one or not other:
        return one or other
    ends = {}
    for kind, end in (one | other).items():
        ours, theirs = (kind in each and (len(each) == 1 or each[kind].condition) for each in (one, other))
        values = _merged_locals(test, one[kind], other[kind]) if kind in one and kind in other else end.values
        ends[kind] = End(merged(test, ours, theirs), values)
    return ends


def _resumed(ends: Ends, kind: str) -> Ends:
    """The paths that jumped go on from here."""
    if jumped := ends.pop(kind, None):
        if rest := ends.get(_NEXT):
            jumped = End(either(jumped.condition, rest.condition), _merged_locals(jumped.condition, jumped, rest))
        ends[_NEXT] = jumped
    return ends

"""Iteration: each item that a collection may have, with the condition under which it has it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from itertools import islice, takewhile, zip_longest
from typing import Any, Final, Literal, NamedTuple, NoReturn

from tidegauge.model.language._internal.containers import MapValue, SequenceValue
from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.sets import SetValue, full_set
from tidegauge.model.language._internal.sizeless import is_same, is_symbolic
from tidegauge.model.language._internal.typed import as_domain
from tidegauge.model.language._plain.paths import DISABLED, both, decided, effects, negated, refuse, state_now, under
from tidegauge.model.language._plain.values import (
    Either,
    Opaque,
    as_it_is,
    is_reference,
    merged,
    parts_of,
    present,
    split,
    with_parts,
)
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.loops import Loop, Span, listed, quantified
from tidegauge.model.language._symbolic.scalars import every, term_of, wrap
from tidegauge.model.language.domains import Option, Scalar
from tidegauge.model.language.formula import Binding
from tidegauge.model.language.quantifiers import all_of, any_of, implies
from tidegauge.model.language.scalars import Scalarlike, Truth, as_truth, none

MOST_ITEMS: Final = 10_000
MISSING: Final[Any] = object()
USE_A_LIST: Final = "Make a list of it first, with list(...)"
_Kind = Literal["list", "view", "iterator", "generator"]


class Item(NamedTuple):
    """With `loops`, it stands for one item for each value of their variables. `bindings` are for reports."""

    value: Any
    is_there: Any = True
    loops: tuple[Loop, ...] = ()
    is_reversed: bool = False
    bindings: tuple[Binding, ...] = ()


class Items(Opaque):
    """A list, a view or an iterator whose items depend on the state. `make` takes the site, as `items_of` does. A range
    has its start and its end as `edges`."""

    def __init__(self, kind: _Kind, make: Callable[[Any], list[Item]], edges: tuple[Any, ...] = ()) -> None:
        self.kind = kind
        self.make = make
        self.edges = edges
        self.is_iterator = kind in ("iterator", "generator")
        self._unused_since = self.is_iterator and state_now()

    def __repr__(self) -> str:
        return f"this {self.kind}"

    def _refuse(self, *_: object) -> NoReturn:
        instead = "Use for, in, len, or [0] or [-1] of a list. The next number is min(y for y in items if y > x)"
        refuse(f"this operation is not supported, since the items of the {self.kind} depend on the state", instead)


class Keys(Items):
    """The view that `keys()` gives."""

    def __init__(self, table: MapValue) -> None:
        super().__init__("view", partial(entries_of, table, lambda key, _: key))
        self.table = table


def as_operand(value: Any) -> Any:
    """Gives the set that a view of keys is in a comparison or an operation. Any other value stays as it is."""
    if not isinstance(value, Keys):
        return value
    keys = full_set(value.table._domain.key)
    return keys.filter(lambda key: value.table[key] != none) if value.table._domain._is_sparse else keys


def source_of(value: Any) -> Callable[[Any], list[Item]]:
    """Starts an iteration. The result gives the items as they are when it is called."""
    value = present(value)
    if isinstance(value, Either):
        if any(isinstance(each, Items) and each.is_iterator for each in (value.then, value.otherwise)):
            value._refuse()
        if isinstance(as_it_is(value), SequenceValue | SetValue):  # whose items are read-only
            return lambda site: _items(as_it_is(value), site)
        then = source_of(value.then)
        otherwise = source_of(value.otherwise)
        return lambda site: _either_items(value.test, then(site), otherwise(site))
    if isinstance(value, Iterator) or (
        isinstance(value, Items) and value.is_iterator and value._unused_since != state_now()
    ):
        refuse("this iterator may have been used before, or the state has changed since it was made", USE_A_LIST)
    if isinstance(value, Items):
        value._unused_since = None
        return value.make
    return partial(_items, value)


def _either_items(test: Any, one: list[Item], other: list[Item]) -> list[Item]:
    """A common start is listed once, or a list that grows under `if` in a loop would double in each turn."""
    pairs = zip(one, other, strict=False)
    common = sum(
        takewhile(bool, (a.value is b.value and not a.loops + b.loops and is_as_present(a, b) for a, b in pairs))
    )
    return one[:common] + each_of(one[common:], lambda _: test) + each_of(other[common:], lambda _: negated(test))


def is_as_present(one: Item, other: Item) -> bool:
    pair = one.is_there, other.is_there
    return pair[0] is pair[1] if any(isinstance(each, bool) for each in pair) else is_same(*pair)


def items_of(value: Any, site: object = None) -> list[Item]:
    """Symbolic staging unrolls a range of known size, unless a `site` in the code has yet to ask for that."""
    return source_of(value)(site)


def _items(value: Any, site: object) -> list[Item]:
    value = as_domain(value)
    match value:
        case SequenceValue():
            return each_of(_items(value.offsets, None), lambda at: at < value.length, value.__getitem__)
        case SetValue():
            is_inside = is_symbolic(value) and not _may_stray(term_of(value))
            return each_of(_items(value._domain.element if is_inside else value.members(), site), value.has)
        case MapValue():
            return entries_of(value, lambda key, _: key, site)
        case Scalar() if symbolic_draft():
            return variables(every(value), site)
        case Span():
            return each_of(variables(value.over, site), lambda _: True, value.item)
        case set() | frozenset() if len(value) > 1:
            refuse("Python leaves the order of this set open", "Write a tuple or a list")
    found = [*map(Item, islice(value, MOST_ITEMS + 1))]
    if len(found) > MOST_ITEMS:
        refuse(f"this has more than {MOST_ITEMS:,} items", "Use a smaller range")
    return found


def _may_stray(members: t.Term) -> bool:
    """Whether a set may have a member outside its domain."""
    if members.op is t.Op.SET:
        element = members.domain.element
        unknown = (each for each in members.args if t.has(every(element), each) is not t.TRUE)
        domains = [symbolic_draft().declared(each) for each in unknown]
        return not all(each and every(each).args == every(element).args for each in domains)
    sides = {t.Op.MINUS: members.args[:1], t.Op.IF: members.args[1:]}.get(members.op, members.args)
    return any(map(_may_stray, sides))


def variables(over: t.Term, site: object) -> list[Item]:
    draft = symbolic_draft()
    members = listed(over)
    domain = over.domain.element
    origin = domain if isinstance(domain, Option) else None
    if members is not None and (site is None or site in draft.unrolled):
        return [Item(wrap(each, origin)) for each in members]
    loop = draft.opened(over, site)
    return [Item(wrap(loop.variable, origin), loops=(loop,))]


def each_of(keys: list[Item], has: Callable[[Any], Any], get: Callable[[Any], Any] = lambda key: key) -> list[Item]:
    found = ((each, decided(both(each.is_there, has(each.value)))) for each in keys)
    return [each._replace(value=get(each.value), is_there=there) for each, there in found if there is not False]


def entries_of(table: MapValue, pick: Callable[[Any, Any], Any], site: object) -> list[Item]:
    keys = _items(table._domain.key, site)
    if table._domain._is_sparse:
        return each_of(keys, lambda key: table[key] != none, lambda key: pick(key, split(table[key])[1]))
    return each_of(keys, lambda _: True, lambda key: pick(key, table[key]))


def is_generator(value: Any) -> bool:
    """Whether Python would compute its items between the turns of a loop."""
    _, items = split(value)
    return isinstance(items, Items) and items.kind == "generator"


def is_fixed(items: list[Item]) -> bool:
    return all(each.is_there is True and not each.loops for each in items)


def fixed(value: Any, targets: tuple[Any, ...] = ()) -> list[Any]:
    """The items, for Python to unpack. `targets` has None for a name, and a tuple for a nested target."""
    if not is_fixed(items := items_of(value)):
        refuse("the number of these items depends on the state", "Use for, in, len, any, all, sum, min or max")
    pairs = zip_longest(items, targets[: len(items)])
    return [each.value if inner is None else fixed(each.value, inner) for each, inner in pairs]


def as_list(items: list[Item]) -> Any:
    return [each.value for each in items] if is_fixed(items) else Items("list", lambda _: _renewed(items))


def _renewed(items: list[Item]) -> list[Item]:
    """With variables of their own, since one loop over a list may run inside another."""
    draft = symbolic_draft()
    loops = {loop.variable: loop for each in items for loop in each.loops}
    new = {old: replace(draft.opened(loop.over, draft.sites.get(old)), name=loop.name) for old, loop in loops.items()}
    names = {old: loop.variable for old, loop in new.items()}
    for loop in new.values():
        loop.over = draft.ranges[loop.variable] = t.substitute(loop.over, names)

    def renewed(item: Item) -> Item:
        value, there = substituted(item[:2], names)
        return Item(value, there, tuple(new[each.variable] for each in item.loops), item.is_reversed)

    return [renewed(each) if each.loops else each for each in items]


def substituted(value: Any, terms: dict[t.Term, t.Term]) -> Any:
    if isinstance(value, Either):
        return Either(*substituted((value.test, value.then, value.otherwise), terms))
    if isinstance(value, t.Term):
        return t.substitute(value, terms)
    if is_symbolic(value):
        if not is_reference(value):
            is_declared = value._term.op in (t.Op.VARIABLE, t.Op.ELEMENT)
            origin = value._origin or (symbolic_draft().declared(value._term) if is_declared else None)
            return wrap(t.substitute(value._term, terms), origin)
        path, has_keys = substituted((value._held.path, value._held.has_keys), terms)
        return type(value)(replace(value._held, path=path, has_keys=has_keys))
    if isinstance(value, Items):
        value._refuse()
    parts = parts_of(value)
    return value if parts is None else with_parts(value, [substituted(each, terms) for each in parts])


# Comprehensions


def expanded(items: list[Item], body: Callable[[Any], list[Item]]) -> list[Item]:
    """What `body` gives for each item, where that is there. It may only read."""
    found = []
    before = effects()
    draft = symbolic_draft()
    for outer in items:
        known = len(draft.checks) if draft else 0
        inner = under(outer.is_there, partial(body, outer.value))
        if effects() != before:
            refuse("this comprehension changes the state or calls require", "Write a `for` statement")
        if outer.loops:
            check_each_turn(known, outer.loops)
        if inner is DISABLED:
            continue
        for each in inner:
            there = decided(both(outer.is_there, each.is_there))
            is_reversed = (each if each.loops else outer).is_reversed
            found.append(Item(each.value, there, outer.loops + each.loops, is_reversed, outer.bindings + each.bindings))
        if len(found) > MOST_ITEMS:
            refuse(f"this has more than {MOST_ITEMS:,} items", "Use smaller ranges")
    return found


def check_each_turn(since: int, loops: tuple[Loop, ...], is_run: t.Term = t.TRUE) -> None:
    checks = symbolic_draft().checks
    checks[since:] = [
        each._replace(holds=quantified(t.Op.ALL, loops, t.implies(is_run, each.holds))) for each in checks[since:]
    ]


def mapped(items: list[Item], function: Callable[[Any], Any]) -> list[Item]:
    return expanded(items, lambda value: [Item(function(value))])


def generator(iterable: Any, body: Any, names: tuple[str, ...]) -> Items:
    """One `for` clause. `body` gives a list that holds the items of one turn."""
    source = source_of(iterable)

    def make(_: object) -> list[Item]:
        return expanded([_named(each, names) for each in source(body.__code__)], lambda each: items_of(*body(each)))

    return Items("generator", make)


def computed(value: Any) -> Any:
    """In Python, a closure that outlives its turn of a comprehension sees the variables of the last turn."""
    if callable(value) or is_generator(value):
        refuse("a comprehension of functions or generators is not supported", "Compute their values in it")
    for each in (value.then, value.otherwise) if isinstance(value, Either) else parts_of(value) or ():
        computed(each)
    return value


def _named(item: Item, names: tuple[str, ...]) -> Item:
    if symbolic_draft():
        for loop in item.loops:
            loop.name = "".join(names[:1]).strip("_") or loop.name
        return item
    values = item.value if names[1:] and isinstance(item.value, tuple) else (item.value,)
    bindings = (
        Binding(name, repr(value))
        for name, value in zip(names, values, strict=False)
        if type(value) is int or (isinstance(value, Scalarlike) and value.expr.is_constant)
    )
    return item._replace(bindings=tuple(bindings) or item.bindings)


# From items to one value


def quantify(items: list[Item], *, is_all: bool) -> Any:
    """Whether all or any of the items hold, which are conditions."""
    parts = []
    for holds, there, loops, _, bindings in items:
        if there is True:
            part = holds
        else:
            part = implies(there, holds) if is_all else both(there, holds)
        if loops:
            part = wrap(quantified(t.Op.ALL if is_all else t.Op.ANY, loops, term_of(part, t.BOOLEAN)))
        elif bindings:
            formula = as_truth(part).formula
            part = Truth(replace(formula, bindings=bindings + formula.bindings))
        parts.append(part)
    if all(isinstance(each, bool) for each in parts):
        return all(parts) if is_all else any(parts)
    return all_of(parts) if is_all else any_of(parts)


def has_any(items: list[Item]) -> Any:
    return quantify([each._replace(value=True) for each in items], is_all=False)


def backwards(items: list[Item]) -> list[Item]:
    return [each._replace(is_reversed=not each.is_reversed) for each in reversed(items)]


def only_loop(item: Item, among: list[Item]) -> Loop:
    """The range of numbers that puts the turns of an item in order."""
    loop, *inner = item.loops
    if inner or loop.over.op is not t.Op.RANGE or sum(loop in each.loops for each in among) > 1:
        refuse("the order of these items has no symbolic form", "Use one `for` clause")
    return loop


def first_turn(item: Item) -> t.Term:
    """The variable's value in the first turn that is there, or any of its values if none is."""
    (loop,) = item.loops
    there = term_of(item.is_there, t.BOOLEAN)
    if item.is_reversed:
        return loop.closed(t.Op.LARGEST, t.INTEGER, t.choose(there, loop.variable, loop.over.args[0]))
    return loop.first(there, loop.variable, loop.over.args[0])


def first_of(items: list[Item], default: Any = MISSING) -> Any:
    """Without a default, the result means nothing where there is no item."""
    for item in reversed(items):
        value = item.value
        if item.loops:
            value = substituted(value, {only_loop(item, items).variable: first_turn(item)})
        default = value if default is MISSING else merged(has_any([item]), value, default)
    return default

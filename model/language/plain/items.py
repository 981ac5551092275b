"""Lets a model use `for`, comprehensions, `any` and `all` on collections whose contents are not known yet.

The checker turns the user's code into formulas by running it once, on placeholders for the state. So it cannot know
what a log holds. Instead it lists every possible member as an `Item`, with the condition that it is there. For `all(x >
0 for x in log)` and a log of up to two numbers:

    `items_of` lists    log[0] if 0 < length,      log[1] if 1 < length
    `generator` gives   log[0] > 0 if 0 < length,  log[1] > 0 if 1 < length
    `quantify` gives    (0 < length implies log[0] > 0) and (1 < length implies log[1] > 0)

In a proof for all sizes, even the log's capacity is unknown. One item then stands for all members: `log[i]` if
`i < length`, with a `Loop` that has the `variable` i and the range that it runs `over`. A turn is one iteration of that
loop. Only in this mode do items have `loops`, and does `symbolic_draft()` return the record of the current run.
Formulas are then `Term`s, which `wrap` turns into values for the user's code, and `term_of` back.

That mode tries a variable even for three known replicas. But `RANKS[r.position] for r in Replica` needs a real r, and
raises an error. The checker then adds that loop's `site`, its identity in the code, to `draft.unrolled` and runs the
function again. This time `list_range_items` lists A, B and C.

Where the result might differ from Python's, `refuse` rejects the user's code with advice.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from itertools import islice, takewhile, zip_longest
from typing import Any, Final, Literal, NamedTuple, NoReturn

from tidegauge.model.language.domains import INT, Option, Scalar
from tidegauge.model.language.formula import Binding
from tidegauge.model.language.messages.message_values import KindValue
from tidegauge.model.language.plain.paths import (
    DISABLED,
    both,
    fingerprint_effects,
    fingerprint_state,
    fold_condition,
    negated,
    refuse,
    run_if,
)
from tidegauge.model.language.plain.values import (
    Either,
    Opaque,
    collapse_for_reading,
    is_reference,
    merge_branches,
    parts_of,
    split_none,
    unwrap_optional,
    with_parts,
)
from tidegauge.model.language.quantifiers import all_of, any_of, implies
from tidegauge.model.language.scalars import Scalarlike, Truth, as_truth, none
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import Loop, Span, enumerate_range, quantify_loops
from tidegauge.model.language.symbolic.scalars import every, term_of, wrap
from tidegauge.model.language.values.containers import MapValue, SequenceValue
from tidegauge.model.language.values.sets import SetValue, full_set
from tidegauge.model.language.values.sizeless import is_same, is_symbolic
from tidegauge.model.language.values.typed import as_domain, is_dict_of_flags

MAX_ITEMS: Final = 10_000
MISSING: Final[Any] = object()
USE_A_LIST: Final = "Make a list of it first, with list(...)"
#: As the `site` of a comprehension, this says that neither the order of its items nor their repetition matters.
_ANY_ORDER: Final = object()
_Kind = Literal["list", "view", "iterator", "generator"]


class Item(NamedTuple):
    """A possible member of a collection, with the condition that it is there.

    With `loops`, it stands for one member for each value of their variables. `bindings` name the member in reports.
    """

    value: Any
    is_there: Any = True
    loops: tuple[Loop, ...] = ()
    is_reversed: bool = False
    bindings: tuple[Binding, ...] = ()


class Items(Opaque):
    """A list, a view or an iterator whose items depend on the state.

    `make(site)` lists the items, as `items_of` does. A range has its start and its end as `edges`.
    """

    def __init__(self, kind: _Kind, make: Callable[[Any], list[Item]], edges: tuple[Any, ...] = ()) -> None:
        self.kind = kind
        self.make = make
        self.edges = edges
        self.is_iterator = kind in ("iterator", "generator")
        # An unused iterator has a fingerprint of the state in which it was made. Anything else has None.
        self._unused_since = fingerprint_state() if self.is_iterator else None

    def __repr__(self) -> str:
        return f"this {self.kind}"

    def _refuse(self, *_: object) -> NoReturn:
        instead = "Use for, in, len, or [0] or [-1] of a list. The next number is min(y for y in items if y > x)"
        refuse(f"this operation is not supported, since the items of the {self.kind} depend on the state", instead)


class _Comprehension(Items):
    """A generator expression itself, as opposed to an iterator that wraps one."""


class Keys(Items):
    """The view that `keys()` gives."""

    def __init__(self, table: MapValue) -> None:
        super().__init__("view", partial(entries_of, table, lambda key, _: key))
        self.table = table


def as_operand(value: Any) -> Any:
    """Convert a view of keys to a set, for a comparison or an operator. Return any other value unchanged."""
    if not isinstance(value, Keys):
        return value
    keys = full_set(value.table._domain.key)
    return keys.filter(lambda key: value.table[key] != none) if value.table._domain._is_sparse else keys


def start_iteration(value: Any) -> Callable[[Any], list[Item]]:
    """Return a function that lists the items as they are when it is called. As in Python, this uses an iterator up."""
    # Iterating over None is a model error. An `Either` is the collection `then` where its `test` holds, and `otherwise`
    # elsewhere, and `collapse_for_reading` tries to merge the two into one container.
    value = unwrap_optional(value)
    if isinstance(value, Either):
        if any(
            isinstance(alternative, Items) and alternative.is_iterator for alternative in (value.then, value.otherwise)
        ):
            value._refuse()
        # a copy will do, as their items are read-only
        if isinstance(collapse_for_reading(value), SequenceValue | SetValue):
            return lambda site: _list_items(collapse_for_reading(value), site)
        then = start_iteration(value.then)
        otherwise = start_iteration(value.otherwise)
        return lambda site: _merge_items(value.test, then(site), otherwise(site))
    # An iterator is listed all at once, whereas Python would advance it lazily. So accept only our own iterators, and
    # only if they are unused and the state is as it was when they were made.
    if isinstance(value, Iterator) or (
        isinstance(value, Items) and value.is_iterator and value._unused_since != fingerprint_state()
    ):
        refuse("this iterator may have been used before, or the state has changed since it was made", USE_A_LIST)
    if isinstance(value, Items):
        value._unused_since = None
        return value.make
    return partial(_list_items, value)


def _merge_items(test: Any, then: list[Item], otherwise: list[Item]) -> list[Item]:
    """Merge two branches' items. A common prefix is listed once, or each `if` that extends a list would double it."""
    pairs = zip(then, otherwise, strict=False)
    # Count the leading items that have the same value and condition in both branches, and no loop variable.
    prefix_length = sum(
        takewhile(bool, (a.value is b.value and not a.loops + b.loops and has_same_presence(a, b) for a, b in pairs))
    )
    return (
        then[:prefix_length]
        + select_items(then[prefix_length:], lambda _: test)
        + select_items(otherwise[prefix_length:], lambda _: negated(test))
    )


def has_same_presence(item: Item, other: Item) -> bool:
    """Return whether two items are there under the very same condition. `==` would build a symbolic comparison."""
    conditions = item.is_there, other.is_there
    return (
        conditions[0] is conditions[1]
        if any(isinstance(condition, bool) for condition in conditions)
        else is_same(*conditions)
    )


def items_of(value: Any, site: object = None) -> list[Item]:
    """List the possible members of a collection. Without a `site`, a range of known size is always unrolled."""
    return start_iteration(value)(site)


def items_in_any_order(value: Any) -> list[Item]:
    """List the items for `any` or `all`. Only these may loop over messages, which have no order and may have copies."""
    return items_of(value, _ANY_ORDER if isinstance(value, _Comprehension) else None)


def list_first_items(value: Any, count: int) -> list[Item]:
    """List a collection of which only `count` items are read. A generator stops there, so later items cannot fail."""
    return items_of(value, count if isinstance(value, _Comprehension) else None)


def _list_messages(messages: KindValue, site: object) -> list[Item]:
    """List each slot's message, with the condition that the slot is occupied."""

    def list_slots(domains: list[Scalar], *keys: Any) -> list[Item]:
        if not domains:
            return [Item(keys)]
        return flat_map_items(_list_items(domains[0], site), partial(list_slots, domains[1:], *keys))

    slots = list_slots([*messages._kind.keys.values()])
    return select_items(slots, lambda keys: messages._has_message(keys, {}), messages._read_message)


def list_zipped_items(lists: list[SequenceValue[Any]]) -> list[Item]:
    """Return a tuple of elements for each offset that all the lists have."""
    return select_items(
        items_of(lists[0].offsets),
        lambda offset: all_of([offset < elements.length for elements in lists]),
        lambda offset: tuple(elements[offset] for elements in lists),
    )


def _list_items(value: Any, site: object) -> list[Item]:
    """List the possible members of a container of the model, of a type such as `Node`, or of a Python iterable."""
    value = as_domain(value)
    match value:
        case SequenceValue():
            return select_items(
                _list_items(value.offsets, None), lambda offset: offset < value.length, value.__getitem__
            )
        case SetValue():
            return select_items(_list_possible_members(value, site), value.has)
        case MapValue():
            return entries_of(value, lambda key, _: key, site)
        case KindValue():
            instead = "Write any(… for m in messages), all(… for m in messages) or .count(), or take m as a parameter"
            refuse("messages have no order, so they cannot be listed here", instead)
        case Scalar() if symbolic_draft():
            return list_range_items(every(value), site)
        case Span():
            # A `Span` is a lazy list, with `item(x)` for each x in the range `over`.
            return select_items(list_range_items(value.over, site), lambda _: True, value.item)
        case set() | frozenset() if len(value) > 1:
            refuse("Python leaves the order of this set open", "Write a tuple or a list")
    items = [*map(Item, islice(value, MAX_ITEMS + 1))]
    if len(items) > MAX_ITEMS:
        refuse(f"this has more than {MAX_ITEMS:,} items", "Use a smaller range")
    return items


def _list_possible_members(members: SetValue, site: object) -> list[Item]:
    """List each value of the set's type, and any other that the set may have."""
    element = members._domain.element
    if is_symbolic(members) and not _may_leave_domain(term_of(members)):
        return _list_items(element, site)
    if is_symbolic(members) and element.sort != INT:
        # Among names, the only other value is None, as in `{own.leader}`. It comes last at fixed bounds too.
        return [*_list_items(element, site), Item(wrap(t.constant(-1, element), Option(element)))]
    return _list_items(members.members(), site)  # a proof for all sizes refuses this


def _may_leave_domain(members: t.Term) -> bool:
    """Return whether a computed set may have a member outside its element type.

    For a set of epochs, `seen | {state.epoch + 1}` may, but `seen | {state.epoch}` cannot. Only a literal `{…}` can
    bring in such a member, so this searches the formula for literals (`Op.SET`).
    """
    if members.op is t.Op.SET:
        element = members.domain.element
        doubtful_members = (member for member in members.args if t.has(every(element), member) is not t.TRUE)
        # `state.epoch` has a declared type, while `state.epoch + 1` gives None.
        domains = [symbolic_draft().declared(member) for member in doubtful_members]
        return not all(domain and _have_same_limits(domain, element) for domain in domains)
    # Neither the right side of a difference nor the test of an `IF` contributes members.
    operands = {t.Op.MINUS: members.args[:1], t.Op.IF: members.args[1:]}.get(members.op, members.args)
    return any(map(_may_leave_domain, operands))


def _have_same_limits(domain: Scalar, other: Scalar) -> bool:
    # The limits may be unknown, so compare their formulas, which are the operands of the set of `every` value.
    return every(domain).args == every(other).args


def list_range_items(range_term: t.Term, site: object) -> list[Item]:
    """Return an item for each member of a symbolic range, or one item with a variable that stands for them all."""
    draft = symbolic_draft()
    members = enumerate_range(range_term)
    domain = range_term.domain.element
    # In a term, None is just -1. For `x is None` to work, the value must also carry its optional type, as its origin.
    origin = domain if isinstance(domain, Option) else None
    # `members` is None if the size depends on a bound.
    if members is not None and (site is None or site in draft.unrolled):
        return [Item(wrap(member, origin)) for member in members]
    loop = draft.opened(range_term, site)
    return [Item(wrap(loop.variable, origin), loops=(loop,))]


def select_items(
    keys: list[Item], predicate: Callable[[Any], Any], transform: Callable[[Any], Any] = lambda key: key
) -> list[Item]:
    """Return the items of `[transform(key) for key in keys if predicate(key)]`."""
    candidates = ((item, fold_condition(both(item.is_there, predicate(item.value)))) for item in keys)
    return [
        item._replace(value=transform(item.value), is_there=is_there)
        for item, is_there in candidates
        if is_there is not False
    ]


def entries_of(table: MapValue, pick: Callable[[Any, Any], Any], site: object) -> list[Item]:
    """Return `pick(key, value)` for each entry of a map. In a sparse map, a key whose value is none is absent."""
    keys = _list_items(table._domain.key, site)
    # A `dict[K, bool]` stores "True", "False" or none. For other dicts, `split_none(…)[1]` is the value without its
    # None case.
    if is_dict_of_flags(table._domain):
        return select_items(keys, lambda key: table[key] != none, lambda key: pick(key, table[key] == "True"))
    if table._domain._is_sparse:
        return select_items(keys, lambda key: table[key] != none, lambda key: pick(key, split_none(table[key])[1]))
    return select_items(keys, lambda _: True, lambda key: pick(key, table[key]))


def is_generator(value: Any) -> bool:
    """Whether Python would compute its items between the turns of a loop."""
    _, items = split_none(value)
    return isinstance(items, Items) and items.kind == "generator"


def is_fixed(items: list[Item]) -> bool:
    """Whether the collection has exactly these items in every state, so that a real list can hold them."""
    return all(item.is_there is True and not item.loops for item in items)


def fixed(value: Any, targets: tuple[Any, ...] = ()) -> list[Any]:
    """Return the members as a real list. To unpack them into `a, (b, c)`, `targets` is `(None, (None, None))`."""
    if not is_fixed(items := items_of(value)):
        refuse("the number of these items depends on the state", "Use for, in, len, any, all, sum, min or max")
    pairs = zip_longest(items, targets[: len(items)])
    return [
        item.value if nested_targets is None else fixed(item.value, nested_targets) for item, nested_targets in pairs
    ]


def as_list(items: list[Item]) -> Any:
    return [item.value for item in items] if is_fixed(items) else Items("list", lambda _: _with_fresh_variables(items))


def _with_fresh_variables(items: list[Item]) -> list[Item]:
    """Copy the items with new loop variables, and register those in the draft with the old ranges and sites.

    Otherwise a and b would be the same variable in `all(a == b for a in xs for b in xs)`.
    """
    draft = symbolic_draft()
    loops = {loop.variable: loop for item in items for loop in item.loops}
    new_loops = {
        old_variable: replace(draft.opened(loop.over, draft.sites.get(old_variable)), name=loop.name)
        for old_variable, loop in loops.items()
    }
    renaming = {old_variable: loop.variable for old_variable, loop in new_loops.items()}
    # An inner loop's range may mention an outer loop's variable.
    for loop in new_loops.values():
        loop.over = draft.ranges[loop.variable] = t.substitute(loop.over, renaming)

    def rename(item: Item) -> Item:
        value, is_there = substitute_variables((item.value, item.is_there), renaming)
        return Item(value, is_there, tuple(new_loops[loop.variable] for loop in item.loops), item.is_reversed)

    return [rename(item) if item.loops else item for item in items]


def substitute_variables(value: Any, replacements: dict[t.Term, t.Term]) -> Any:
    """Replace loop variables in a value of any kind, including those in the path of a reference into the state."""
    if isinstance(value, Either):
        return Either(*substitute_variables((value.test, value.then, value.otherwise), replacements))
    if isinstance(value, t.Term):
        return t.substitute(value, replacements)
    if is_symbolic(value):
        if not is_reference(value):
            # If x is optional and becomes "the first x that passes", the new term has no declared type. Keep the old
            # type as the origin, so that `is None` still works.
            is_declared = value._term.op in (t.Op.VARIABLE, t.Op.ELEMENT)
            origin = value._origin or (symbolic_draft().declared(value._term) if is_declared else None)
            return wrap(t.substitute(value._term, replacements), origin)
        # `state.logs[i]` holds a place in the state: the path ("logs", i), and the condition that the key i exists.
        place = value._held
        path, has_keys = substitute_variables((place.path, place.has_keys), replacements)
        return type(value)(replace(place, path=path, has_keys=has_keys))
    if isinstance(value, Items):
        value._refuse()
    parts = parts_of(value)
    return value if parts is None else with_parts(value, [substitute_variables(part, replacements) for part in parts])


# Comprehensions


def flat_map_items(items: list[Item], body: Callable[[Any], list[Item]], limit: object = None) -> list[Item]:
    """Run `body` on each item, under the condition that the item is there, and join the results. It may only read.

    If `limit` is a number, the remaining items are skipped once there are that many results.
    """
    results: list[Item] = []
    effects_before = fingerprint_effects()
    draft = symbolic_draft()
    for outer_item in items:
        if isinstance(limit, int) and len(results) >= limit:
            break
        check_count = len(draft.checks) if draft else 0
        inner_items = run_if(outer_item.is_there, partial(body, outer_item.value))
        if fingerprint_effects() != effects_before:
            refuse("this comprehension changes the state or calls require", "Write a `for` statement")
        # Errors that the body may raise mention the loop's variable, so they must be ruled out for all its values.
        if outer_item.loops:
            check_each_turn(check_count, outer_item.loops)
        # `run_if` gives `DISABLED` for a body that never runs to its end.
        if inner_items is DISABLED:
            continue
        for inner_item in inner_items:
            is_there = fold_condition(both(outer_item.is_there, inner_item.is_there))
            is_reversed = (inner_item if inner_item.loops else outer_item).is_reversed
            results.append(
                Item(
                    inner_item.value,
                    is_there,
                    outer_item.loops + inner_item.loops,
                    is_reversed,
                    outer_item.bindings + inner_item.bindings,
                )
            )
        if len(results) > MAX_ITEMS:
            refuse(f"this has more than {MAX_ITEMS:,} items", "Use smaller ranges")
    return results


def check_each_turn(first_check: int, loops: tuple[Loop, ...], is_run: t.Term = t.TRUE) -> None:
    """Turn each check from `first_check` on, such as "i is a key", into "for all i that `is_run`, i is a key"."""
    checks = symbolic_draft().checks
    checks[first_check:] = [
        check._replace(holds=quantify_loops(t.Op.ALL, loops, t.implies(is_run, check.holds)))
        for check in checks[first_check:]
    ]


def map_items(items: list[Item], function: Callable[[Any], Any]) -> list[Item]:
    return flat_map_items(items, lambda value: [Item(function(value))])


def generator(iterable: Any, body: Any, names: tuple[str, ...]) -> Items:
    """Run one `for` clause of a comprehension, lazily. The user's `x > 0 for x in log` has been rewritten to:

        generator(log, lambda item: [[x > 0] for x in [item]], ("x",))

    The inner list has the results of one turn. The outer list serves only to bind x, and `*` unpacks it below.
    """
    source = start_iteration(iterable)

    def list_items(site: object) -> list[Item]:
        list_outer = source
        list_inner: Callable[[Any], list[Item]] = items_of
        if site is _ANY_ORDER:
            list_inner = items_in_any_order
            if isinstance(iterable, KindValue):
                list_outer = partial(_list_messages, iterable)
        # The body's code object identifies this loop, in case it has to be run again value by value.
        outer_items = [_label_item(item, names) for item in list_outer(body.__code__)]
        # `list_first_items` passes its count as the site.
        return flat_map_items(outer_items, lambda value: list_inner(*body(value)), limit=site)

    return _Comprehension("generator", list_items)


def computed(value: Any) -> Any:
    """Refuse a closure as a comprehension's result, since in Python it would see the variables of the last turn."""
    if callable(value) or is_generator(value):
        refuse("a comprehension of functions or generators is not supported", "Compute their values in it")
    for part in (value.then, value.otherwise) if isinstance(value, Either) else parts_of(value) or ():
        computed(part)
    return value


def _label_item(item: Item, names: tuple[str, ...]) -> Item:
    """Attach the names of the user's loop variables to an item, for reports."""
    if symbolic_draft():
        for loop in item.loops:
            loop.name = "".join(names[:1]).strip("_") or loop.name
        return item
    # Pair each name with its value, as in `replica=A`. Only a constant can be shown in that way.
    values = item.value if names[1:] and isinstance(item.value, tuple) else (item.value,)
    bindings = (
        Binding(name, repr(value))
        for name, value in zip(names, values, strict=False)
        if type(value) is int or (isinstance(value, Scalarlike) and value.expr.is_constant)
    )
    return item._replace(bindings=tuple(bindings) or item.bindings)


# From items to one value


def quantify(items: list[Item], *, is_all: bool) -> Any:
    """Return the condition that all, or any, of the items that are there hold."""
    parts = []
    for holds, is_there, loops, _, bindings in items:
        if is_there is True:
            part = holds
        else:
            part = implies(is_there, holds) if is_all else both(is_there, holds)
        if loops:
            part = wrap(quantify_loops(t.Op.ALL if is_all else t.Op.ANY, loops, term_of(part, t.BOOLEAN)))
        elif bindings:
            formula = as_truth(part).formula
            part = Truth(replace(formula, bindings=bindings + formula.bindings))
        parts.append(part)
    if all(isinstance(condition, bool) for condition in parts):
        return all(parts) if is_all else any(parts)
    return all_of(parts) if is_all else any_of(parts)


def has_any(items: list[Item]) -> Any:
    return quantify([item._replace(value=True) for item in items], is_all=False)


def reverse_items(items: list[Item]) -> list[Item]:
    return [item._replace(is_reversed=not item.is_reversed) for item in reversed(items)]


def require_single_loop(item: Item, siblings: list[Item]) -> Loop:
    """Return the one loop that puts an item's turns in order, or refuse the item."""
    loop, *inner_loops = item.loops
    # Refuse nested loops, a loop over anything but a range of numbers, and a loop with several items in each turn.
    if inner_loops or loop.over.op is not t.Op.RANGE or sum(loop in sibling.loops for sibling in siblings) > 1:
        refuse("the order of these items has no symbolic form", "Use one `for` clause")
    return loop


def first_turn(item: Item) -> t.Term:
    """Return the loop variable's value in the first turn whose item is there, or the range's start if there is none."""
    (loop,) = item.loops
    is_there = term_of(item.is_there, t.BOOLEAN)
    start = loop.over.args[0]
    if item.is_reversed:
        # This is `max(i if is_there else start for i in range)`.
        return loop.closed(t.Op.LARGEST, t.INTEGER, t.choose(is_there, loop.variable, start))
    return loop.first(condition=is_there, value=loop.variable, otherwise=start)


def first_of(items: list[Item], default: Any = MISSING) -> Any:
    """Return the first item that is there. Without a default, the result is arbitrary where there is none."""
    # Build `a if a is there else (b if b is there else default)`, from the inside out.
    for item in reversed(items):
        value = item.value
        if item.loops:
            value = substitute_variables(value, {require_single_loop(item, items).variable: first_turn(item)})
        default = value if default is MISSING else merge_branches(has_any([item]), value, default)
    return default

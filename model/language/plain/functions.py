"""Replacements for Python's built-in functions, for collections whose members depend on the state.

A user's model runs once for all states, to produce formulas. So `len(isr)` cannot return a number. Over the replicas A
and B, it returns the formula `(1 if A in isr else 0) + (1 if B in isr else 0)`. `calls.py` finds each replacement in
the table `BUILT_IN`, at the end of this file.

Most functions begin with `items_of`, which lists a collection's possible members. Each `Item` has a `value`, such as A,
and the condition `is_there`, such as `A in isr`. `merge_branches(c, a, b)` builds `a if c else b`.

In a proof for all sizes, one item stands for "r, for each replica r", and its `loops` hold the variable r and its
range. `len(isr)` is then the size of `{r: r in isr}`. The helpers named `…_over_loop` build such formulas, as raw
terms, which `wrap` turns into values for the user's code and `term_of` back.

`refuse` rejects the user's code with advice. In a proof for all sizes, the checker first catches that error, and runs
the user's function again with its loops of known length unrolled, so that their items have no `loops`.
"""

from __future__ import annotations

from collections.abc import Callable, Reversible
from functools import partial
from itertools import pairwise
from operator import itemgetter
from typing import Any, Final

from tidegauge.model.language.domains import Range, Scalar, Set
from tidegauge.model.language.margins import compared
from tidegauge.model.language.plain.files import VALUE_CLASSES
from tidegauge.model.language.plain.items import (
    MAX_ITEMS,
    MISSING,
    USE_A_LIST,
    Item,
    Items,
    as_list,
    first_of,
    fixed,
    has_any,
    is_fixed,
    is_generator,
    items_in_any_order,
    items_of,
    list_first_items,
    list_range_items,
    list_zipped_items,
    map_items,
    quantify,
    reverse_items,
    select_items,
    start_iteration,
)
from tidegauge.model.language.plain.operators import binary, equal, truth
from tidegauge.model.language.plain.ordering import SortedList
from tidegauge.model.language.plain.paths import both, fail_if, fold_condition, negated, refuse
from tidegauge.model.language.plain.thresholds import note_reach
from tidegauge.model.language.plain.values import (
    as_number,
    collapse_for_reading,
    concrete,
    is_concrete,
    merge_branches,
    split_none,
    unwrap_optional,
)
from tidegauge.model.language.quantifiers import maximum, minimum
from tidegauge.model.language.scalars import Member, Number, Truth, lift
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import COMPUTED, term_of, wrap
from tidegauge.model.language.values.containers import MapValue, SequenceValue, copy_of
from tidegauge.model.language.values.sets import SetValue, empty_set, full_set
from tidegauge.model.language.values.sizeless import is_symbolic

_SET_ADVICE: Final = (
    "Write {x for x in Domain if condition}, or a list, with [ ]. To change a set of the state, call add and discard"
)
_RANKING_ADVICE: Final = (
    "Give min or max a key= that is one number, such as 10 * a + b. A set's lowest is list(members)[0]"
)


def _as_integer(value: Any) -> Any:
    """Convert a value as Python's arithmetic would: a bool is 0 or 1, and None is an error."""
    return binary("Add", value, 0)


def _is_loop_variable(value: Any, item: Item) -> bool:
    """Return whether the item has a single loop, and the value is its variable, as in `x for x in …`."""
    return [loop.variable for loop in item.loops] == [term_of(value)]


def _filter_over_loop(item: Item, condition: Any, set_domain: Any) -> t.Term:
    """Build `{x for x in range if condition}`, for the variable and the range of the item's loop."""
    (loop,) = item.loops
    return loop.closed(t.Op.FILTER, set_domain, term_of(condition, t.BOOLEAN))


def _count_over_loop(item: Item) -> Any:
    """Count the iterations in which the item is there and true. Terms have no sum, so this is the size of a set."""
    (loop,) = item.loops
    members = _filter_over_loop(item, both(item.is_there, truth(item.value)), Set(loop.over.domain.element))
    return wrap(t.node(t.Op.SIZE, t.INTEGER, members), origin=COMPUTED)  # a computed number is never None


def list_of(values: Any = (), /) -> Any:
    return copy_of(values) if isinstance(values, SequenceValue) else as_list(items_of(values))


def set_of(values: Any = (), /) -> Any:
    """Run `set`. A set that depends on the state needs one domain (finite type), to which all its members belong."""
    # A set is copied, and a domain, as in `set(Replica)`, gives all its values.
    if isinstance(values, SetValue | Scalar):
        return copy_of(values) if isinstance(values, SetValue) else full_set(values)
    items = items_of(values)
    # Named values, such as replicas, know their domain. Other values form an ordinary Python set if it is known which
    # are there. Otherwise they must be numbers of one range.
    if items and all(isinstance(item.value, Member) for item in items):
        sample = items[0].value
        element_domain = sample._term.domain if is_symbolic(sample) else sample.domain.without_none
    elif is_fixed(items):
        return {concrete(item.value, _SET_ADVICE) for item in items}
    else:
        element_domain = _find_number_domain(items[0])
        if not isinstance(element_domain, Range) or any(
            _find_number_domain(item) != element_domain for item in items[1:]
        ):
            refuse("the members of this set come from no single domain", _SET_ADVICE)
    union = empty = empty_set(element_domain)
    for item in items:
        if not item.loops:
            part = merge_branches(item.is_there, empty.including(item.value), empty)
        elif _is_loop_variable(item.value, item):
            part = wrap(_filter_over_loop(item, item.is_there, empty._domain))
        else:
            refuse("this set has no symbolic form", "Write {x for x in domain if condition}")
        union = part if union is empty else union | part
    return union


def _find_number_domain(item: Item) -> object:
    """Return the domain from which a comprehension takes a number, or None if the domain is unknown."""
    is_for_all_sizes = bool(symbolic_draft())
    if not is_for_all_sizes:
        return item.value.domain if isinstance(item.value, Number) else None
    # With known bounds, `{x for x in Epoch if x > 0}` reads no state and is a Python set. To get the same here, return
    # None: `set_of` then refuses, and the retry unrolls the loop.
    reads_state = any(term.op is t.Op.STATE for term in t.walk([term_of(item.is_there, t.BOOLEAN)]))
    loop_domain = item.loops and item.loops[0].over.domain.element
    is_declared = loop_domain is not t.INTEGER  # unlike the numbers of a `range(...)`
    return loop_domain if reads_state and is_declared else None


def _quantify(values: Any, /, *, is_all: bool) -> Any:
    return quantify([item._replace(value=truth(item.value)) for item in items_in_any_order(values)], is_all=is_all)


def _length(value: Any, /) -> Any:
    if isinstance(value, SetValue | SequenceValue):
        return value.size if isinstance(value, SetValue) else value.length
    # `VALUE_CLASSES` are tidegauge's own dataclasses.
    if (isinstance(value, Items) and value.is_iterator) or type(value) in VALUE_CLASSES:
        refuse("this has no length", f"{USE_A_LIST}, or of its fields, with [ ]")
    return _sum_items([item._replace(value=1) for item in items_of(value)])


def _sum_items(items: list[Item], total: Any = 0) -> Any:
    # `unwrap_optional` makes it an error to add None.
    for item in map_items(items, unwrap_optional):
        value, is_there, loops, *_ = item
        if not loops:
            part = merge_branches(is_there, as_number(value), 0)
        elif len(loops) == 1 and (isinstance(value, Truth | bool) or (type(value) is int and value == 1)):
            part = _count_over_loop(item)
        else:
            refuse("this sum has no symbolic form", "Count with one `for` clause: sum(1 for x in items if condition)")
        total = binary("Add", total, part)
    return total


def first_item(items: list[Item], default: Any = MISSING) -> Any:
    """Return the first item that is there. Without a default, it is a model error where there is none."""
    if default is MISSING:
        instead = "Test for that first, or give a default, as in max(items, default=0)"
        if not items:
            refuse("this needs an item, and there is none", instead)
        fail_if(negated(has_any(items)), "needs an item where there is none", instead)
    return first_of(items, default)


def _next(values: Any, default: Any = MISSING, /) -> Any:
    if not (isinstance(values, Items) and values.is_iterator):
        refuse("next() needs an iterator", "Write next(x for x in items)")
    return first_item(items_of(values), default)


def _is_ascending(items: list[Item]) -> bool:
    """Return whether the items are known to be ascending numbers, or tuples that begin with such numbers."""
    keys = [item.value[0] if isinstance(item.value, tuple) and item.value else item.value for item in items]
    if not all(map(_is_always_number, keys)):
        return False
    if any(item.loops for item in items):
        # Over a range of unknown size, only the loop's own variable is known to ascend.
        is_variable = is_symbolic(keys[0]) and _is_loop_variable(keys[0], items[0])
        return is_variable and len(items) == 1 and not items[0].is_reversed
    if not all(map(_is_constant, keys)):
        return False
    return all(earlier < later for earlier, later in pairwise(map(int, keys)))


def _is_always_number(value: Any) -> bool:
    if not isinstance(value, Number | int):
        return False
    is_none, _ = split_none(value)
    return is_none is False


def _is_constant(number: Any) -> bool:
    return isinstance(number, int) or (
        number._term.op is t.Op.CONSTANT if is_symbolic(number) else number.expr.is_constant
    )


def _min_or_max(is_max: bool, /, *values: Any, default: Any = MISSING, key: Any = None) -> Any:
    """Run `min` or `max`. If the items are known to ascend, that is just the first or last item that is there."""
    if len(values) != 1 and default is not MISSING:
        refuse("min() and max() take a default only with one collection", "Leave it out")
    items = items_of(values[0] if len(values) == 1 else values)
    # As in Python, the result is the first item that has the best key.
    if key:
        get_key = itemgetter(0)
        get_value = itemgetter(1)
        pairs = as_list(map_items(items, lambda value: (unwrap_optional(key(value)), value)))
        keys = as_list(map_items(items_of(pairs), get_key))
        best_key = _min_or_max(is_max, keys, default=0)  # `first_item` handles an empty collection
        best_items = select_items(items_of(pairs), lambda pair: equal(get_key(pair), best_key), transform=get_value)
        return first_item(best_items, default)
    if not values[1:] and _is_ascending(items):
        return first_item(reverse_items(items) if is_max else items, default)
    items = map_items(items, unwrap_optional)
    numbers = []
    # An absent item is replaced by one that is there, which cannot change the result.
    filler = first_item(items) if default is MISSING else first_of(items)
    for value, is_there, loops, *_ in items:
        if not isinstance(value, Number) and type(value) is not int:
            instead = (
                "Use default=None, or keep the best in a `for` loop" if isinstance(value, float) else _RANKING_ADVICE
            )
            refuse("min() and max() compare only whole numbers", instead)
        numbers.append(merge_branches(is_there, value, filler))
        # `closed` binds the loop's variable, which gives the largest or smallest value over its range.
        for loop in reversed(loops):
            numbers[-1] = wrap(loop.closed(t.Op.LARGEST if is_max else t.Op.SMALLEST, t.INTEGER, term_of(numbers[-1])))
            if loop.over.op is t.Op.RANGE:  # a range such as `log.offsets[1:]` is empty at some sizes
                has_members = fold_condition(wrap(t.compare(t.Op.LESS, *loop.over.args)))
                numbers[-1] = merge_branches(has_members, numbers[-1], filler)
    # The checker warns if small bounds keep a comparison from going both ways. Pass the arguments of `max(a, b)`
    # separately, so that it tracks each by itself.
    best = (maximum if is_max else minimum)(*(numbers if values[1:] else [numbers]))
    return best if default is MISSING else merge_branches(has_any(items), best, default)


def _sorted(values: Any, /, *, reverse: Any = False, key: Any = None) -> Any:
    """Run `sorted` on items that already ascend, or for `log == sorted(log)`. No formula for sorting is built."""
    if key or not _is_ascending(items := items_of(values)):
        is_list_of_numbers = isinstance(values, SequenceValue) and isinstance(values._domain.element, Range)
        if is_list_of_numbers and not key and reverse is False:
            return SortedList(values)
        problem = "sorted() takes only a dict's keys or items, a set of numbers or a stored list of numbers"
        refuse(f"{problem}. It takes no key=, and for a list no reverse=", _RANKING_ADVICE)
    return as_list(reverse_items(items) if concrete(reverse) else items)


def _range(*arguments: Any) -> Any:
    """Return Python's own range for constant limits, and otherwise a collection that depends on the state."""
    limits = [_as_integer(number) for number in arguments]
    if all(map(_is_constant, limits)):
        # `range(5, log_size)` is empty at small bounds, so record what it needs, for a warning. A step such as 2 shows
        # only in the second member, which needs a span of 3.
        constant_range = range(*limits)
        span = (constant_range.stop - constant_range.start) * (1 if constant_range.step > 0 else -1)
        stride = abs(constant_range.step)
        note_reach(span, limit=1 if stride == 1 else stride + 1)
        return constant_range
    if len(limits) == 1:
        limits.insert(0, 0)
    if len(limits) == 2:
        limits.append(1)
    start, stop, step = limits
    if (step := concrete(step)) not in (1, -1):
        refuse("a range that depends on the state has the step 1 or -1", "Skip the other numbers with `if`")
    # Treat a descending range as the ascending range of the same numbers, and reverse it at the end.
    low, end = (start, stop) if step == 1 else (stop + 1, start + 1)

    def list_items(_: object) -> list[Item]:
        if symbolic_draft():  # pad the range, since a maximum over it needs at least one member
            range_term = t.node(t.Op.RANGE, Set(t.INTEGER), term_of(low), term_of(maximum(end, low + 1)))
            items = select_items(list_range_items(range_term, None), lambda number: number < end)
        else:
            # The comparison is recorded, since small bounds may keep the range empty.
            low_expr, end_expr = compared(lift(low, t.INTEGER), "<", lift(end, t.INTEGER))
            # List every number that the range may have in any state, with the condition that it does.
            items = select_items(
                items_of(range(low_expr.low, end_expr.high)), lambda number: both(low <= number, number < end)
            )
        return items if step == 1 else reverse_items(items)

    # Unlike an iterator, a view can be used again. `x in range(...)` records its comparisons with the `edges`.
    return Items(kind="view", make=list_items, edges=(low, end))


def _make_iterator(values: Any, transform: Callable[[list[Item]], list[Item]]) -> Items:
    """Return a lazy iterator over the transformed items. `site` identifies the user's loop that consumes them."""
    source = start_iteration(values)
    # A "generator" is an iterator that runs the user's code, which a `for` statement refuses even inside `enumerate`.
    return Items("generator" if is_generator(values) else "iterator", lambda site: transform(source(site)))


def _reversed(values: Any, /) -> Items:
    # Resolve the argument to the collection itself. As in Python, an iterator or a set cannot be reversed.
    collection = collapse_for_reading(unwrap_optional(values))
    if (
        collection.is_iterator
        if isinstance(collection, Items)
        else not isinstance(collection, Reversible | SequenceValue | MapValue)
    ):
        refuse("this cannot be reversed", f"{USE_A_LIST}, or of its fields, with [ ]")
    return _make_iterator(values, reverse_items)


def _enumerate(values: Any, /, start: Any = 0) -> Items:
    def number_items(items: list[Item]) -> list[Item]:
        pairs = []
        next_index = start
        for item in items:
            # With unknown bounds, the index is known only in a sequence, where the loop's variable is the position.
            if item.loops and not isinstance(values, SequenceValue):
                refuse("this enumerate() has no symbolic form", "Loop over the keys")
            index = binary("Add", next_index, wrap(item.loops[0].variable) if item.loops else 0)
            pairs.append(item._replace(value=(index, item.value)))
            # Only items that are there advance the index. A sequence has no holes, so its indices can stay constants.
            next_index = binary("Add", next_index, isinstance(values, SequenceValue) or item.is_there)
        return pairs

    return _make_iterator(values, number_items)


def _list_columns(collections: tuple[Any, ...]) -> list[list[Item]]:
    """List the items of each argument of `zip`. Generators come last, so that the other lengths can cut them short."""
    columns: dict[int, list[Item]] = {}
    for position, values in sorted(enumerate(collections), key=lambda pair: is_generator(pair[1])):
        # Python reads from left to right, so it reads one more item than a collection further right has.
        counts = (len(items) + 1 if other > position else len(items) for other, items in columns.items())
        columns[position] = list_first_items(values, min(counts, default=MAX_ITEMS + 1))
    return [columns[position] for position in sorted(columns)]


def _zip(*collections: Any, strict: Any = False) -> Items:
    """Run `zip` on lists of the state, or else on collections whose lengths do not depend on the state."""
    if strict is not False:
        refuse("zip() cannot be strict", "Write strict=False, and assert that the lengths are equal")

    def list_items(_: object) -> list[Item]:
        if collections and all(isinstance(values, SequenceValue) for values in collections):
            return list_zipped_items([*collections])
        columns = _list_columns(collections)
        if not all(map(is_fixed, columns)):
            problem = "zip() takes either stored lists and their slices, or collections of a fixed length"
            refuse(problem, "Write enumerate(...), or loop over range(len(...))")
        return [*map(Item, zip(*map(as_list, columns), strict=False))]

    return Items("generator" if any(map(is_generator, collections)) else "iterator", list_items)


def count_equal_items(values: Any, wanted: Any, /) -> Any:
    """Run `list.count`."""
    return _sum_items(map_items(items_of(values), partial(equal, wanted)))


def find_index(values: Any, wanted: Any, /, *limits: Any) -> Any:
    """Run `list.index`. It is a model error where no item is equal."""
    if limits:
        refuse(".index takes no start or end in plain Python", "Write start + items[start:end].index(x)")
    pairs = items_of(_enumerate(values))
    indices = select_items(pairs, lambda pair: equal(wanted, pair[1]), transform=itemgetter(0))
    fail_if(negated(has_any(indices)), "asks for the index of a value that is not there", "Test it with `in` first")
    return first_of(indices, default=0)


BUILT_IN: Final[dict[Any, Callable[..., Any]]] = {
    abs: lambda value: abs(_as_integer(value)),
    all: partial(_quantify, is_all=True),
    any: partial(_quantify, is_all=False),
    bool: lambda value=False: truth(value),
    enumerate: _enumerate,
    int: lambda value=0: int(value) if is_concrete(value) else _as_integer(value),
    iter: lambda values: _make_iterator(values, list),
    len: _length,
    list: list_of,
    max: partial(_min_or_max, True),
    min: partial(_min_or_max, False),
    next: _next,
    range: _range,
    reversed: _reversed,
    set: set_of,
    sorted: _sorted,
    sum: lambda values, start=0: _sum_items(items_of(values), start),
    tuple: lambda values=(): tuple(fixed(values)),
    zip: _zip,
}

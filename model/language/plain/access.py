"""Makes `a.b`, `a[k]` and container methods behave as in Python when the state's values are formulas.

A model's code is rewritten so that it runs once for all states. Reads then call `field` or `entry`, assignments and
`del` go through `Target`, and `+=` calls `augmented` or `update`. For example, `log[-1]` becomes `entry(log, -1)`. That
returns a formula for the entry at `len(log) - 1`, and records by `fail_if` that the step is an error in states where
the log is empty. In contrast, `refuse` rejects the user's code at once.

After `log = a if up else b`, the name holds `Either(up, a, b)`. A function marked `@in_each_case` runs on a and on b,
each under its condition, and the results are merged. But `Either(up, None, b)` is passed on whole. So most operations
begin with `unwrap_optional`, which records an error for the states with None, and returns b.

The state stores None as a reserved integer, `none`. A map has a slot for every possible key, and a dict is a sparse
map, whose slot holds `none` if the key is absent. Only the state's containers may change: both branches of an `if` run,
so a change to a Python object would happen whatever the condition.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, Final, NoReturn

from tidegauge.model.advice import advice_on
from tidegauge.model.errors import nearest
from tidegauge.model.language.domains import INT, Option
from tidegauge.model.language.plain.files import VALUE_CLASSES
from tidegauge.model.language.plain.functions import count_equal_items, find_index, first_item
from tidegauge.model.language.plain.items import (
    USE_A_LIST,
    Item,
    Items,
    Keys,
    entries_of,
    fixed,
    items_of,
    require_single_loop,
    reverse_items,
    start_iteration,
    substitute_variables,
)
from tidegauge.model.language.plain.operators import binary, contains, equal
from tidegauge.model.language.plain.paths import (
    both,
    either,
    fail_if,
    fingerprint_state,
    fold_condition,
    is_possible,
    negated,
    refuse,
    run_if,
)
from tidegauge.model.language.plain.thresholds import note_edges, note_threshold
from tidegauge.model.language.plain.values import (
    Either,
    Opaque,
    choose,
    collapse_for_reading,
    concrete,
    convert_for_storing,
    in_each_case,
    is_concrete,
    is_none,
    is_reference,
    merge_branches,
    split_none,
    to_language_value,
    unwrap_optional,
)
from tidegauge.model.language.quantifiers import maximum
from tidegauge.model.language.scalars import Choice, Member, Number, Scalarlike, Truth, none
from tidegauge.model.language.staging.draft import drafts, symbolic_draft
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loop_summary import run_turns
from tidegauge.model.language.symbolic.scalars import term_of, wrap
from tidegauge.model.language.values.composites import Composite
from tidegauge.model.language.values.containers import (
    MapValue,
    MapWithCheckedKey,
    RecordValue,
    SequenceValue,
    copy_of,
)
from tidegauge.model.language.values.sets import SetValue
from tidegauge.model.language.values.sizeless import is_symbolic
from tidegauge.model.language.values.typed import DICT_FLAG, is_dict_of_flags

_NO_KEY: Final = "uses a key that is not there", "Test it with `in` first, or write .get(key, default)"
_INVALID_KEY: Final = "assigns to a key that is out of range", "Test the key with `if` first, or widen its type"
_NO_INDEX: Final = "uses an index that is out of range", "Compare it with len(...) first"
# These attributes of the underlying modelling language are refused, with advice on what to write.
_UNSUPPORTED: Final = {
    "last": "Write items[-1]",
    "take": "Write items[:n]",
    "drop": "Write items[n:]",
    "copy": "Write copy_of(...), which also copies the entries",
    "members": "Loop over the set, or over its domain",
    "update": "Write |=",
    "mapped": "Assign to the entries in a `for` statement",
    "is_none": "Write `is None`, or `not in` for a key",
    "is_some": "Write `is not None`, or `in` for a key",
}
_LIST_QUERIES: Final[dict[str, Callable[..., Any]]] = {"count": count_equal_items, "index": find_index}
# These methods of Python's lists are refused on a list of the state.
_UNSUPPORTED_ON_LISTS: Final = {
    "insert": "Write `rest = items[i:]` and `del items[i:]`, and then append the new item and each of rest",
    "remove": "Write items.pop(items.index(x))",
    "reverse": "Read it with reversed(items), or write `old = list(items)`, clear it, and append each of reversed(old)",
    "sort": "Take the lowest with items.pop(items.index(min(items))), or use a set, which is always sorted",
}


class Method(partial[Any]):
    """A callable that `calls.call` runs directly, without converting its arguments."""


def _as_integer(value: Any) -> Any:
    """Convert an index or a count as Python's arithmetic would: a bool is 0 or 1, and None is an error."""
    return binary("Add", value, 0)


def _drop_optional_type(number: Any) -> Any:
    """Return the same number, typed as never None. The result of any arithmetic has such a type."""
    return number + 0


def refuse_change(subject: str = "this") -> NoReturn:
    problem = f"{subject} changes a value that is no part of the state"
    refuse(
        problem, "Build it with a comprehension, or assign a new value: items = items + [x], members = members | {x}"
    )


# Reading


def field(owner: Any, name: str) -> Any:
    return getattr(owner, name) if isinstance(owner, RecordValue) else _read_field(unwrap_optional(owner), name)


@in_each_case
def _read_field(owner: Any, name: str) -> Any:
    """Return an attribute, with this module's version in place of a container's method."""
    if type(owner) is dict and name in owner and not hasattr(dict, name):  # a new struct, such as a handler's result
        return owner[name]
    for kind, methods in _METHODS.items():
        if isinstance(owner, kind) and name in methods:
            return Method(methods[name], owner)
    is_local_list = isinstance(owner, list) or (isinstance(owner, Items) and owner.kind == "list")
    if name in _LIST_QUERIES and (is_local_list or isinstance(owner, SequenceValue)):
        return Method(_LIST_QUERIES[name], owner)
    if name in _UNSUPPORTED_ON_LISTS and isinstance(owner, SequenceValue):
        refuse(f".{name} is not supported in plain Python", _UNSUPPORTED_ON_LISTS[name])
    if is_local_list and name == "copy":
        refuse(".copy is not supported on a local list", "Write list(items)")
    if is_local_list and name in (*_UNSUPPORTED_ON_LISTS, "append", "clear", "extend", "pop"):
        refuse_change(f".{name}")
    if name in _UNSUPPORTED and isinstance(owner, Scalarlike | Composite) and not isinstance(owner, RecordValue):
        refuse(f".{name} is not supported in plain Python", _UNSUPPORTED[name])
    if name.startswith("__") and not is_concrete(owner):
        refuse(f".{name} is not supported on values of the state", "Write an operator or a comparison")
    if isinstance(owner, MapValue | SequenceValue | SetValue) and name not in dir(owner):
        supported = {attribute for attribute in dir(owner) if not attribute.startswith("_")} - _UNSUPPORTED.keys()
        refuse(f".{name} is not supported on values of the state", advice_on(name) or nearest(name, supported))
    # `Opaque` values are this package's own, such as `Items`, a collection whose members depend on the state. Their
    # attributes must not leak into the model.
    if isinstance(owner, Opaque):
        owner._refuse()
    value = getattr(owner, name)
    # In a dataclass that tidegauge passes to the user, a field made by `where(c, n, none)` means -1, and not None.
    return _drop_optional_type(value) if isinstance(value, Choice) and type(owner) in VALUE_CLASSES else value


def entry(owner: Any, key: Any) -> Any:
    return _read_entry(unwrap_optional(owner), key)


@in_each_case
def _read_entry(owner: Any, key: Any) -> Any:
    if isinstance(key, slice):
        return _read_slice(owner, key)
    if isinstance(owner, MapValue):
        if not owner._domain._is_sparse:
            table, key = _check_key(owner, key, _NO_KEY)
            return table[key]
        fail_if(negated(contains(key, owner)), *_NO_KEY)
        value = owner.get(unwrap_optional(key), none)
        # A dict of Booleans stores them as the names "False" and "True".
        if is_dict_of_flags(owner._domain):
            return value == "True"
        holds_numbers = owner._domain.value.sort == INT  # type: ignore[union-attr]  # an option
        return _drop_optional_type(value) if holds_numbers else value
    if isinstance(owner, SequenceValue):
        return owner[_resolve_index(owner, key)]
    # Of a computed list, such as a filtered comprehension, only the first or last member can be read.
    if isinstance(owner, Items):
        if owner.kind != "list" or type(key) is not int or key not in (0, -1):
            owner._refuse()
        return first_item(reverse_items(items_of(owner)) if key else items_of(owner))
    # Reading a `defaultdict` could insert a key, which changes a Python object.
    if hasattr(type(owner), "__missing__"):
        refuse_change()
    if is_concrete(key) or not isinstance(owner, dict | list | tuple):
        return owner[concrete(key)]
    # In `(10, 20)[state.n]`, take the entry whose key matches. `first_item` records an error where no key does.
    keys = owner if isinstance(owner, dict) else range(-len(owner), len(owner))
    # This changes no result. It records the keys' limits, for warnings about bounds that are too small.
    note_edges(key, keys)
    return first_item([Item(owner[candidate], fold_condition(equal(key, candidate))) for candidate in keys])


def _check_key(table: MapValue, key: Any, error: tuple[str, str]) -> tuple[MapValue, Any]:
    """Record the error for the states where the key is None or out of range. Return the map and the key to use."""
    keys = table._domain.key
    key = unwrap_optional(key)
    fail_if(either(key < keys.low, key > keys.high) if keys.sort == INT else is_none(key), *error)
    if is_symbolic(table):
        return table, key
    # The test above is exact only for these keys. Staging must still prove any other key valid, such as a variable that
    # cannot be None by its type, but has just been assigned None.
    if type(key) in (int, Number) or (isinstance(key, Member) and key.domain == Option(keys)):
        table = MapWithCheckedKey(table._domain, table._source, table._base)
    return table, key


def _resolve_index(items: SequenceValue[Any], index: Any) -> Any:
    """Return an index counted from the start. It is a model error where the index is out of range."""
    index = _as_integer(index)
    if is_possible(index < 0):
        index = merge_branches(index < 0, index + items.length, index)
        fail_if(index < 0, *_NO_INDEX)
    fail_if(negated(index < items.length), *_NO_INDEX)
    return index


def _resolve_slice_limit(items: SequenceValue[Any], limit: Any, default: Any) -> Any:
    """Return a limit of a slice as a count from the start."""
    is_missing, number = split_none(limit)
    number = _as_integer(merge_branches(is_missing, default, number))
    # This changes no result. It lets a report say that the bounds keep the sequence too short for the limit.
    note_threshold(number, "<", items.length)
    return merge_branches(number < 0, maximum(number + items.length, 0), number) if is_possible(number < 0) else number


def _read_slice(owner: Any, limits: slice) -> Any:
    if not isinstance(owner, SequenceValue | Items):
        return owner[slice(*concrete((limits.start, limits.stop, limits.step)))]
    if isinstance(owner, Items) or limits.step is not None:
        refuse("this slice is not supported on values of the state", "Write reversed(...), or a comprehension")
    sliced = copy_of(owner)
    # Cut the end off first, so that both limits count from the original start.
    for op, limit, default in ((t.Op.TAKE, limits.stop, owner.length), (t.Op.DROP, limits.start, 0)):
        if limit is not None:
            count = _resolve_slice_limit(owner, limit, default)
            cut = sliced.take if op is t.Op.TAKE else sliced.drop
            # A proof for all sizes runs the model with unknown bounds. There, `take` and `drop` refuse a count unless
            # they can tell that it is not negative. This count never is, so bypass them and build their formula.
            has_unknown_bounds = is_symbolic(sliced)
            sliced = wrap(sliced._changed(op, term_of(count))) if has_unknown_bounds else cut(count)
    return sliced


# Changing


class Target:
    """`owner.name = value` runs as `Target(owner, True)["name"] = value`."""

    def __init__(self, owner: Any, is_field: bool) -> None:
        self.owner = unwrap_optional(owner)
        self.is_field = is_field

    def __setitem__(self, key: Any, value: Any) -> None:
        # Storing copies the value, so an `Either` of containers can be merged into one container first.
        _store(self.owner, self.is_field, key, collapse_for_reading(value))

    def __delitem__(self, key: Any) -> None:
        _delete(self.owner, key)


def _prepare_change(owner: Any) -> Any:
    """Return a container that is about to change, and refuse one that is not part of the state."""
    if not is_reference(owner):
        refuse_change()
    # `drafts[-1]` records the running action. It would refuse to overwrite an unread value, which Python allows.
    drafts[-1].allow_overwriting()
    return owner


@in_each_case
def _store(owner: Any, is_field: bool, key: Any, value: Any) -> None:
    """Assign to a field or an entry of the state, after converting the value to the type that is declared there."""
    # Only `Either(test, None, x)` gets past the decorator. Unless x is a scalar, store each case by itself.
    if isinstance(value, Either) and not isinstance(value.otherwise, Scalarlike | int):
        choose(
            value.test, *(partial(_store, owner, is_field, key, alternative) for alternative in (None, value.otherwise))
        )
        return
    _prepare_change(owner)
    if is_field:
        field_domain = getattr(owner._domain, "fields", {}).get(key)
        setattr(owner, key, convert_for_storing(value, field_domain))
    elif isinstance(owner, MapValue):
        if owner._domain._is_sparse:
            fail_if(is_none(value), "stores None in a Dict", "Remove the key with del or pop")
        if is_dict_of_flags(owner._domain):
            value = _encode_flag(unwrap_optional(value))
        stored_value = convert_for_storing(value, owner._domain.value)
        table, key = _check_key(owner, key, _INVALID_KEY)
        table[key] = stored_value
    else:
        owner[key] = value  # this raises an error that explains why it is not allowed


def _encode_flag(value: Any) -> Any:
    """Convert a condition to the name, "False" or "True", that a dict of Booleans stores."""
    if not isinstance(value, Truth | bool):
        refuse("this dict holds only True and False", "Write bool(...)")
    stored_false, stored_true = fixed(DICT_FLAG)  # the two members of that enumeration
    return merge_branches(value, stored_true, stored_false)


@in_each_case
def _delete(owner: Any, key: Any) -> None:
    _prepare_change(owner)
    if not isinstance(owner, SequenceValue):
        _pop(owner, key)
    elif isinstance(key, slice) and key.stop is key.step is None:
        owner.truncate(_resolve_slice_limit(owner, key.start, 0))
    else:
        refuse("del on a sequence takes only [n:]", "Write pop(index), or assign the slice that remains")


def augmented(operator_name: str, old_value: Any, operand: Any) -> Any:
    """Run an augmented assignment such as `x += y`, and return the new value. A set of the state changes in place."""
    return _apply_in_place(operator_name, unwrap_optional(old_value), collapse_for_reading(unwrap_optional(operand)))


@in_each_case
def _apply_in_place(operator_name: str, old_value: Any, operand: Any) -> Any:
    if isinstance(old_value, Scalarlike | int | str | tuple):
        return binary(operator_name, old_value, operand)
    _prepare_change(old_value)
    if not isinstance(old_value, SetValue):
        refuse("this operator cannot change a sequence or a map", "Use append or extend, or assign to an entry")
    new_value = binary(operator_name, old_value, operand)
    has_unknown_bounds = is_symbolic(old_value)
    if has_unknown_bounds:
        old_value._become(new_value)
    else:
        # Here `_become` would warn that `s = state.a; s |= b` changes the state, which plain Python is meant to do.
        old_value._assign(old_value._domain, offset=0, value=new_value)
    return old_value


def update(target: Target, key: Any, operator_name: str, operand: Callable[[], Any]) -> None:
    """Run an augmented assignment to a field or an entry, such as `a.b += y`."""
    old_value = field(target.owner, key) if target.is_field else entry(target.owner, key)
    # The old value has been read already, so compare the state before and after the right side runs.
    state_before = fingerprint_state()
    value = operand()
    if fingerprint_state() != state_before:
        refuse("the right side of this assignment changes the state", "Assign it to a local name first")
    new_value = collapse_for_reading(augmented(operator_name, old_value, value))
    if not isinstance(new_value, SetValue):  # a set has already changed in place
        target[key] = new_value


# Methods


def _get(table: Any, key: Any, default: Any = None, /) -> Any:
    return choose(contains(key, table), lambda: entry(table, key), lambda: default)


def _pop(table: Any, key: Any, /, *default: Any) -> Any:
    """Run `dict.pop`: return the entry, and mark its key as absent."""
    if not (isinstance(table, MapValue) and table._domain._is_sparse):
        refuse("only a Dict or a sequence can lose an entry", "Assign None, or another value")
    value = _get(table, key, *default) if default else entry(table, key)
    keys = table._domain.key
    # With a default, the key may be None or outside the map's domain, and nothing is removed in those states.
    is_missing, key = split_none(key)
    is_always_none = key is None
    if not is_always_none:
        # `split_none` leaves a name such as `state.leader` whole, so that key may still be none.
        is_inside = both(key >= keys.low, key <= keys.high) if keys.sort == INT else negated(is_none(key))
        run_if(both(negated(is_missing), is_inside), lambda: _prepare_change(table).__setitem__(key, none))
    return value


def _pop_element(items: SequenceValue[Any], index: Any = -1, /) -> Any:
    position = _resolve_index(items, index)
    # Pass -1 on as it is, since with unknown bounds only the first or the last element can be popped.
    return _prepare_change(items).pop(-1 if type(index) is int and index == -1 else position)


@in_each_case
def _add(items: Any, item: Any, /) -> None:
    _prepare_change(items)
    add = items.add if isinstance(items, SetValue) else items.append
    add(convert_for_storing(item, items._domain.element))


@in_each_case
def _extend(sequence: SequenceValue[Any], values: Any, /) -> None:
    """Run `list.extend`. The items are listed before the first is appended, so a list may extend itself."""
    _prepare_change(sequence)
    values = unwrap_optional(values)
    if isinstance(values, Items) and values.is_iterator:
        refuse("an iterator would run while this list grows", USE_A_LIST)

    def append_item(item: Item, key: Any = None) -> None:
        turn = {item.loops[0].variable: term_of(key)} if item.loops else {}
        value, is_there = substitute_variables(item[:2], turn) if turn else item[:2]
        run_if(is_there, partial(_add, sequence, value))

    items = items_of(values)
    for item in items:
        if not item.loops:
            append_item(item)
            continue
        loop = require_single_loop(item, items)
        if item.is_reversed or not run_turns(symbolic_draft(), loop.over, partial(append_item, item)):
            instead = "Extend it by a list or a slice, or by a comprehension over one that has no `if`"
            refuse("these items may be reversed, or have gaps between them", instead)


def _truncate(items: SequenceValue[Any], to: Any) -> None:
    to = _as_integer(to)
    note_threshold(to, "<", items.length)
    _prepare_change(items).truncate(to)


def _discard(members: SetValue, item: Any, /) -> None:
    # `SetValue.remove` ignores an absent name, such as a replica. But it refuses a value that can never be in the set's
    # domain, so anything else is tested for membership first.
    may_be_name = isinstance(item, Member) and fold_condition(is_none(item)) is not True
    if may_be_name:
        _prepare_change(members).remove(item)
    else:
        run_if(contains(item, members), lambda: _prepare_change(members).remove(to_language_value(item)))


def _remove(members: SetValue, item: Any, /) -> None:
    fail_if(negated(contains(item, members)), "removes a member that is not there", "Write discard")
    _discard(members, item)


def _make_view_method(pick: Callable[[Any, Any], Any]) -> Callable[[Any], Items]:
    """Return the method `keys`, `values` or `items`, whose view has `pick(key, value)` for each entry."""

    def view(table: Any) -> Items:
        if isinstance(table, dict):
            return Items(kind="view", make=start_iteration([pick(*pair) for pair in table.items()]))
        # `make` lists the entries when a loop starts, so the view shows later changes, as in Python.
        return Items(kind="view", make=partial(entries_of, table, pick))

    return view


_METHODS: Final[dict[Any, dict[str, Callable[..., Any]]]] = {
    MapValue | dict: {
        "values": _make_view_method(lambda _, value: value),
        "items": _make_view_method(lambda key, value: (key, value)),
        "get": _get,
    },
    MapValue: {"keys": Keys, "pop": _pop},
    dict: {"keys": _make_view_method(lambda key, _: key)},
    SequenceValue: {"append": _add, "extend": _extend, "pop": _pop_element, "truncate": _truncate, "copy": copy_of},
    SetValue: {"add": _add, "discard": _discard, "remove": _remove, "copy": copy_of},
}

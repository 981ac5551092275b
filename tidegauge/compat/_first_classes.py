"""Lets today's classes take the arguments of the first release too, once a program uses that release's module."""

from __future__ import annotations

from functools import cache, wraps
from importlib import import_module
from typing import Any

from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.compat import current_name
from tidegauge.compat._names import FIRST_CLASSES
from tidegauge.model.language.expr import constant
from tidegauge.model.language.marks import Role

#: The order of positional arguments, and of the values in a pickle.
_FIELDS = {
    "Explored": "distinct generated depth complete stopped seconds steps_taken single",
    "Options": "fail_fast max_states time_limit memory_limit symmetry reductions cache coverage",
    "Outcome": "explored symmetry invariants witnesses never_enabled phases reservations coverage threats",
    "Spec": """name title source notes origin quick_origin invariants reachable never_enabled expect counts
        is_as_written sweep document section exact_counts""",
    "Variant": """start truncation truncates synchrony truncation_fencing fetch_fencing isr_expansion isr_change
        positions epoch_cache commit_waits_for commit_allowed election crash flush recovery restart request_fencing
        admission checkpoint shutdown isr_members acks""",
}


def resolved(path: str) -> Any:
    module, name = current_name(*f"tidegauge.{path}".rsplit(".", 1)) or ("", "")
    return getattr(import_module(module), name)


@cache
def adapt(module: str) -> None:
    """The function `_name` below gets the calls of class `Name`, after the method that it replaces."""
    for name, _, method in (each.partition(".") for each in FIRST_CLASSES[module].split()):
        _adapt(resolved(f"{module}.{name}"), method or "__init__", globals()[f"_{name.lower()}"])


@cache
def _adapt(owner: Any, method: str, adapter: Any) -> None:
    is_of_class = isinstance(today := vars(owner)[method], classmethod)
    call = wraps(getattr(today, "__func__", today))(
        lambda self, *given, **named: adapter(today.__get__(self, self if is_of_class else owner), *given, **named)
    )
    setattr(owner, method, classmethod(call) if is_of_class else call)
    if count := len(_FIELDS.get(owner.__name__, "").split()):
        usual = owner.__setstate__
        owner.__setstate__ = lambda self, values: call(self, *values) if len(values) == count else usual(self, values)


def _by_name(owner: str, given: tuple[Any, ...], named: dict[str, Any]) -> tuple[tuple[()], dict[str, Any]]:
    return (), dict(**dict(zip(_FIELDS[owner].split()[: len(given)], given, strict=True)), **named)


def _spec(call: Any, *given: Any, **named: Any) -> None:
    if given[1:] and isinstance(given[1], str):
        given, named = _by_name("Spec", given, named)
    if "origin" in named:  # `replace` passes today's fields too
        named.setdefault("is_as_written", named.get("protocol_source") == named.get("written_source"))
        named["protocol_source"], named["user_invariants"] = resolved("compat._first_helpers.split")(
            named.pop("origin")
        )
    if "quick_origin" in named:
        named["quick_source"], _ = resolved("compat._first_helpers.split")(named.pop("quick_origin"))
    if "is_as_written" in named:
        named["written_source"] = named["protocol_source"] if named.pop("is_as_written") else None
    call(*given, **named)


class _Clause(str):
    text = value = property(str)  # as a member of `Stopped` has


def _explored(call: Any, *given: Any, **named: Any) -> None:
    if given[3:] and isinstance(given[3], bool):
        given, named = _by_name("Explored", given, named)
    if "complete" in named:
        named["stopped"] = None if named.pop("complete") else named["stopped"] or "it was stopped"
    if isinstance(text := named.get("stopped"), str):
        named["stopped"] = next((each for each in Stopped if each.text == text), _Clause(text))
    call(*given, **named)


def _outcome(call: Any, *given: Any, **named: Any) -> None:
    if given[5:] and isinstance(given[5], dict):
        given, named = _by_name("Outcome", given, named)
    if reasons := named.get("reservations"):
        named["reservations"] = tuple(_reason(each) if isinstance(each, str) else each for each in reasons)
    call(*given, **named)


def _reason(text: str) -> InconclusiveReason:
    return InconclusiveReason(ReasonKind.REQUEST, text, next((each for each in Stopped if each.text in text), None))


def _options(call: Any, *given: Any, **named: Any) -> None:
    if given[4:] and isinstance(given[4], str):
        given, named = _by_name("Options", given, named)
    call(*given, **named)


def _variant(call: Any, *given: Any, **named: Any) -> None:
    if given[9:] and given[9] in resolved("model.kafka.epoch_cache.EPOCH_CACHES"):
        given, named = _by_name("Variant", given, named)
    call(*given, **named)


def _finding(call: Any, *given: Any, text: str | None = None, **named: Any) -> None:
    call(*given, **named | ({} if text is None else {"fact": text, "expected": ""}))


def _specresult(call: Any, *given: Any, told: Any = None, **named: Any) -> None:
    call(*given, **named | ({} if told is None else {"counterexamples": told}))


def _brokers(call: Any, *given: Any, **named: Any) -> None:
    later = dict.fromkeys(("adopted", "led"), resolved("model.kafka.core.rules.nothing"))
    call(*given, **named if given[4:] else later | {"noted": resolved("compat._kafka_rules.the_same_isr")} | named)


def _membership(call: Any, *given: Any, **named: Any) -> None:
    later = {"admits": resolved("model.kafka.core.rules.always"), "stands": resolved("compat._kafka_rules.as_it_was")}
    call(*given, **named if given[2:] else later | named)


def _predicatefunction(call: Any, *given: Any, is_witness: bool | None = None, **named: Any) -> None:
    call(*given, **named)
    if isinstance(role := call.__self__.role if is_witness is None else is_witness, bool):
        object.__setattr__(call.__self__, "role", Role.WITNESS if role else Role.INVARIANT)


def is_witness(marked: Any) -> bool:
    return marked.role is Role.WITNESS


def _chosen(call: Any, source: Any, places: Any, domains: Any = None, key: Any = None, otherwise: Any = None) -> None:
    if not callable(otherwise := otherwise if domains is None else domains):
        otherwise = [constant(each.low, each.sort) for each in domains].__getitem__
    call(source, places, otherwise, key)


def _changes(call: Any, packing: Any, updates: Any, may_choose: bool = True) -> None:
    call(packing, updates, may_choose)


def _cover(call: Any, states: Any = None, blocks: Any = None) -> Any:
    return call([states] if getattr(states, "ndim", 0) == 2 else blocks if states is None else states)


def _stopping(call: Any, flag: Any = None, parent: int = 0, event: Any = None) -> None:
    is_set = getattr(event or flag, "is_set", None)
    call(type("Flag", (), {"value": property(lambda _: is_set())})() if is_set else flag, parent)

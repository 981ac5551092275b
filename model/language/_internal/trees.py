"""The codes of a value as nested Python objects, and those as text."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator
from types import SimpleNamespace
from typing import Any, TypeAlias

from tidegauge.model.language._internal.messages import Kind, Messages
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set

ScalarForm: TypeAlias = Callable[[Scalar, int], Any]


class Mail(SimpleNamespace):
    """A variable of messages in a snapshot: a list for each kind."""


class Fields(dict[str, Any]):
    """A record, as distinct from a map, until it becomes a namespace."""

    namespace: type[SimpleNamespace] = SimpleNamespace


class _Kinds(Fields):
    namespace = Mail


def tree_of(domain: Domain, codes: Iterator[int], form: ScalarForm) -> Any:
    match domain:
        case Messages(_kinds=kinds):
            listed = ((name, kind, kind.unpacked(codes)) for name, kind in kinds.items())
            return _Kinds({name: [tree_of(kind.record, iter(m), form) for m in held] for name, kind, held in listed})
        case Record(fields=fields):
            return Fields({name: tree_of(part, codes, form) for name, part in fields.items()})
        case Map(key, value):
            return {key.show(code): tree_of(value, codes, form) for code in key.codes()}
        case Set(element):
            return [form(element, code) for code in element.codes() if next(codes)]
        case Sequence(capacity=capacity, slot=slot):
            length = next(codes)
            return [tree_of(slot, codes, form) for _ in range(capacity)][:length]
        case Scalar():
            return form(domain, next(codes))


def show_value(tree: Any, domain: Domain) -> str:
    """A value whose scalars are shown already: `[m0(e0), m1(e2)]`, `{A, B}`."""
    match domain:
        case Messages(_kinds=kinds):
            return "{" + ", ".join(message_text(kinds[name], each) for name in kinds for each in tree[name]) + "}"
        case Set():
            return "{" + ", ".join(tree) + "}"
        case Sequence(element):
            return "[" + ", ".join(show_value(item, element) for item in tree) + "]"
        case Record(fields=fields):
            parts = {name: show_value(tree[name], part) for name, part in fields.items()}
            return domain.form.format(**parts) if domain.form else _listed(parts)
        case Map(value=value):
            return _listed({key: show_value(item, value) for key, item in tree.items()})
        case Scalar():
            return str(tree)


def _listed(parts: dict[str, str]) -> str:
    return "{" + ", ".join(f"{name}: {text}" for name, text in parts.items()) + "}"


class _Listing(str):
    """The messages of one kind, without its name: `{(sender=A, term=1)}`."""

    parts: list[str]


def listing(kind: Kind, messages: list[Any]) -> _Listing:
    parts = [message_text(kind, each).removeprefix(kind.name) or "()" for each in messages]
    made = _Listing("{" + ", ".join(parts) + "}")
    made.parts = parts
    return made


def beside(text: str, other: str) -> str:
    """Messages that are in both states are left out."""
    if not (isinstance(text, _Listing) and isinstance(other, _Listing)):
        return text
    own = list((Counter(text.parts) - Counter(other.parts)).elements())
    return "{" + ", ".join(["…", *own] if len(own) < len(text.parts) else own) + "}"


def message_text(kind: Kind, shown: dict[str, Any], without: Container[str] = ()) -> str:
    """`vote(sender=A, term=1)`, from fields whose scalars are shown already."""
    fields = ((name, domain) for name, domain in kind.record.fields.items() if name not in without)
    inner = ", ".join(f"{name}={show_value(shown[name], domain)}" for name, domain in fields)
    return f"{kind.name}({inner})" if inner else kind.name


def shown_message(kind: Kind, codes: Iterable[int]) -> dict[str, Any]:
    fields: dict[str, Any] = tree_of(kind.record, iter(codes), lambda scalar, code: scalar.show(code))
    return fields

"""Decodes the flat integers (codes) of a concrete state into nested Python objects, and formats those as text.

For example, a set of the nodes A, B and C is stored as the codes 1, 0, 1. `tree_of` turns them into `["A", "C"]`, and
`show_value` turns that into `{A, C}`. `show` and the pictures of traces are built on these two functions.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator
from types import SimpleNamespace
from typing import Any, TypeAlias

from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.messages.messages import Kind, Messages

# Converts one scalar, given its domain and code, to text, JSON or a plain value.
ScalarForm: TypeAlias = Callable[[Scalar, int], Any]


class MessagesSnapshot(SimpleNamespace):
    """A variable of messages in a snapshot: a list for each kind."""


class Members(list[Any]):
    """A decoded set. Its type tells it from a decoded sequence, so that a picture can write it in braces."""


class Fields(dict[str, Any]):
    """A decoded record. Its type tells it from a decoded map, so that `show.snapshot` can turn it into a
    `namespace`.
    """

    namespace: type[SimpleNamespace] = SimpleNamespace


class _MessagesByKind(Fields):
    namespace = MessagesSnapshot


def tree_of(domain: Domain, codes: Iterator[int], form: ScalarForm) -> Any:
    """Consume the codes of one value. Records and maps become dicts, and sets and sequences become lists."""
    match domain:
        case Messages(_kinds=kinds):
            # `unpacked` consumes the table of one kind of message, and gives the codes of each message in it.
            unpacked = ((name, kind, kind.unpacked(codes)) for name, kind in kinds.items())
            return _MessagesByKind(
                {
                    name: [tree_of(kind.record, iter(message), form) for message in messages]
                    for name, kind, messages in unpacked
                }
            )
        case Record(fields=fields):
            return Fields({name: tree_of(part, codes, form) for name, part in fields.items()})
        case Map(key, value):
            return {key.show(code): tree_of(value, codes, form) for code in key.codes()}
        case Set(element):
            return Members(form(element, code) for code in element.codes() if next(codes))
        case Sequence(capacity=capacity, slot=slot):
            length = next(codes)
            # Unused slots are decoded too, to consume their codes.
            return [tree_of(slot, codes, form) for _ in range(capacity)][:length]
        case Scalar():
            return form(domain, next(codes))


def show_value(tree: Any, domain: Domain) -> str:
    """Format a tree whose scalars are already text, as in `[m0(e0), m1(e2)]` or `{A, B}`."""
    match domain:
        case Messages(_kinds=kinds):
            return "{" + ", ".join(message_text(kinds[name], message) for name in kinds for message in tree[name]) + "}"
        case Set():
            return "{" + ", ".join(tree) + "}"
        case Sequence(element):
            return "[" + ", ".join(show_value(item, element) for item in tree) + "]"
        case Record(fields=fields):
            parts = {name: show_value(tree[name], part) for name, part in fields.items()}
            # `form` is the format that the model declares for the record, such as "{id}(e{epoch})".
            return domain.form.format(**parts) if domain.form else _format_mapping(parts)
        case Map(value=value):
            return _format_mapping({key: show_value(item, value) for key, item in tree.items()})
        case Scalar():
            return str(tree)


def _format_mapping(parts: dict[str, str]) -> str:
    return "{" + ", ".join(f"{name}: {text}" for name, text in parts.items()) + "}"


class _MessageListText(str):
    """The text of the messages of one kind, such as `{(sender=A, term=1)}`. `parts` has each message, for `beside`."""

    parts: list[str]


def listing(kind: Kind, messages: list[Any]) -> _MessageListText:
    return join_messages([message_text(kind, message).removeprefix(kind.noun) or "()" for message in messages])


def join_messages(parts: list[str]) -> _MessageListText:
    text = _MessageListText("{" + ", ".join(parts) + "}")
    text.parts = parts
    return text


def beside(text: str, other: str) -> str:
    """Shorten a list of messages for a diff, with "…" for those that `other` has too. Any other text is unchanged."""
    if not (isinstance(text, _MessageListText) and isinstance(other, _MessageListText)):
        return text
    differing = list((Counter(text.parts) - Counter(other.parts)).elements())
    return "{" + ", ".join(["…", *differing] if len(differing) < len(text.parts) else differing) + "}"


def message_text(kind: Kind, shown: dict[str, Any], without: Container[str] = ()) -> str:
    """Format a message whose scalars are already text, as in `vote(sender=A, term=1)`."""
    fields = ((name, domain) for name, domain in kind.record.fields.items() if name not in without)
    arguments = ", ".join(f"{name}={show_value(shown[name], domain)}" for name, domain in fields)
    return f"{kind.noun}({arguments})" if arguments else kind.noun


def shown_message(kind: Kind, codes: Iterable[int]) -> dict[str, Any]:
    """Decode a message's fields, with its scalars as text."""
    fields: dict[str, Any] = tree_of(kind.record, iter(codes), lambda scalar, code: scalar.show(code))
    return fields

"""Lists a protocol's state variables for `tidegauge show`, each with its domain (its type) and its description."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from tidegauge.model.language.domains import Domain, Enum, Map, Option, Range, Record, Scalarset, Sequence, Set
from tidegauge.model.language.messages.messages import SENDER, Kind, Messages
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.values.subsets import Subsets


@dataclass(frozen=True, slots=True)
class Variable:
    """One row of the list. In `path`, a map's key appears as its domain: `replicas[Replica].log`.

    `domain` may also be a kind of message, and `meaning` is empty if the protocol's author gave no description.
    """

    path: str
    domain: Domain | Kind
    meaning: str


def list_variables(protocol: Protocol) -> list[Variable]:
    """Return the rows for all variables. A record is listed field by field, unless it is described only as a whole."""
    meanings = protocol._presentation.meanings
    return [
        variable
        for name, domain in protocol.variables.items()
        for variable in _expand_variable(name, name, domain, meanings)
    ]


def _expand_variable(key: str, path: str, domain: Domain, meanings: Mapping[str, str]) -> Iterator[Variable]:
    """Yield the rows for one variable or field. `key` is its name in `meanings`, such as `replicas.log`."""
    if isinstance(domain, Messages):
        # A network gets a row for each kind of message, and its own description goes into the first row.
        for index, (name, kind) in enumerate(domain._kinds.items()):
            meaning = f"{meanings.get(key, '') if index == 0 else ''} {meanings.get(f'{key}.{name}', '')}"
            yield Variable(f"{path}.{name}", kind, " ".join(meaning.split()))
        return
    value_domain = domain
    value_path = path
    while isinstance(value_domain, Map):
        value_path = f"{value_path}[{domain_text(value_domain.key)}]"
        value_domain = value_domain.value
    if isinstance(value_domain, Record) and (
        key not in meanings or any(described_key.startswith(f"{key}.") for described_key in meanings)
    ):
        for name, field_domain in value_domain.fields.items():
            yield from _expand_variable(f"{key}.{name}", f"{value_path}.{name}", field_domain, meanings)
    else:
        yield Variable(path, domain, " ".join(meanings.get(key, "").split()))


def domain_text(domain: Domain | Kind) -> str:
    """Describe a domain or a kind of message in words, such as `set of Replica` or `0..2 or none`."""
    match domain:
        case Kind():
            # Messages of a kind form a queue for each sender and receiver (`per_pair`), a bag or a set. `ends` has any
            # fixed sender or receiver, `address` the fields that identify a message, and `payload` its other fields.
            words = []
            if domain.is_lossy:
                words.append("lossy")
            if domain.is_duplicating:
                words.append("duplicating")
            if domain.per_pair:
                words.append(f"list (up to {domain.per_pair} for each pair) of messages")
            else:
                words += [f"bag (up to {domain.bound} copies)" if domain.bound else "set", "of messages"]
            words += [f"{'from' if role == SENDER else 'to'} {name}" for role, name in domain.ends.items()]
            words += [f"with key {domain_text(Record(**domain.address))}"]
            if domain.payload:
                words.append(f"and payload {domain_text(Record(**domain.payload))}")
            return " ".join(words)
        case Record(fields=fields):
            return (
                "{" + ", ".join(f"{name}: {domain_text(field_domain)}" for name, field_domain in fields.items()) + "}"
            )
        case Map(key, value):
            return f"{domain_text(key)} -> {domain_text(value)}"
        case Set(element) | Subsets(element):
            return f"set of {domain_text(element)}"
        case Sequence(element, capacity):
            return f"sequence of up to {capacity} {domain_text(element)}"
        case Option(inner):
            return f"{domain_text(inner)} or none"
        case Range(low, high):
            return f"{domain.show(low)}..{domain.show(high)}"
        case Enum(members=members):
            return " | ".join(members)
        case Scalarset(name):
            # This is a type of interchangeable values, such as `Replica`.
            return name
        case _:
            return str(domain)

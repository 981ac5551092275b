"""A protocol's variables, each with its domain and meaning."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from tidegauge.model.language._internal.messages import SENDER, Kind, Messages
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language.domains import Domain, Enum, Map, Option, Range, Record, Scalarset, Sequence, Set
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True, slots=True)
class Variable:
    """`path` has the domain of each key in its place: `replicas[Replica].log`. `meaning` may be empty."""

    path: str
    domain: Domain | Kind
    meaning: str


def variables_of(protocol: Protocol) -> list[Variable]:
    """Records are listed field by field, unless the protocol explains one as a whole."""
    meanings = protocol._meanings
    return [each for name, domain in protocol.variables.items() for each in _parts(name, name, domain, meanings)]


def _parts(key: str, path: str, domain: Domain, meanings: Mapping[str, str]) -> Iterator[Variable]:
    if isinstance(domain, Messages):
        for at, (name, kind) in enumerate(domain._kinds.items()):
            meaning = f"{meanings.get(key, '') if at == 0 else ''} {meanings.get(f'{key}.{name}', '')}"
            yield Variable(f"{path}.{name}", kind, " ".join(meaning.split()))
        return
    inner = domain
    inner_path = path
    while isinstance(inner, Map):
        inner_path = f"{inner_path}[{domain_text(inner.key)}]"
        inner = inner.value
    if isinstance(inner, Record) and (key not in meanings or any(each.startswith(f"{key}.") for each in meanings)):
        for name, part in inner.fields.items():
            yield from _parts(f"{key}.{name}", f"{inner_path}.{name}", part, meanings)
    else:
        yield Variable(path, domain, " ".join(meanings.get(key, "").split()))


def domain_text(domain: Domain | Kind) -> str:
    """`set of Replica`, `0..2 or none`."""
    match domain:
        case Kind():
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
            return "{" + ", ".join(f"{name}: {domain_text(part)}" for name, part in fields.items()) + "}"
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
            return name
        case _:
            return str(domain)

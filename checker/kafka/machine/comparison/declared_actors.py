"""Finds the actors that a design declares as subclasses of `Actor`, such as a client or an object store.

Each is a party: it owns variables, and takes steps. A party has the name of its class, such as `Consumer`. If `State`
has a `FullDict` of them, the key follows, as in `Consumer A`. Verdicts rely on this file.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence

#: The fields of `State` that have the original's own parties.
_SHIPPED_FIELDS: Final = ("quorum", "replicas")


class DeclaredActor(NamedTuple):
    record: Record
    key: Scalar | None  # of the `FullDict` that holds the actors of this class, if there are several

    def name_party(self, key_text: str) -> str:
        return f"{self.record._class_name} {key_text}" if self.key else self.record._class_name

    def list_parties(self) -> list[str]:
        keys = map(self.key.show, self.key.codes()) if self.key else [""]
        return [*map(self.name_party, keys)]


def find_declared_actors(variables: Mapping[str, Domain], location: SourceLocation | None) -> dict[str, DeclaredActor]:
    """Return the actors by their field of `State`. Raise `ModelError` for one that is stored in any other way."""
    actors: dict[str, DeclaredActor] = {}
    for field, domain in variables.items():
        key, value = (domain.key, domain.value) if isinstance(domain, Map) else (None, domain)
        if nested := next(_list_nested_actors(value), None):
            raise ModelError(
                f"the actor {nested._class_name} is a part of {field}",
                where=location,
                instead="Make it a field of State, or the value of a FullDict there",
            )
        if isinstance(value, Record) and value._is_actor and field not in _SHIPPED_FIELDS:
            actors[field] = DeclaredActor(value, key)
    return actors


def require_distinct_names(
    actors: Mapping[str, DeclaredActor], taken_names: Iterable[str], location: SourceLocation | None
) -> None:
    """Raise `ModelError` if two parties would have one name, so that neither `by=` nor a message could tell which."""
    names = [*taken_names]
    for field, actor in actors.items():
        if (name := actor.record._class_name) in names:
            instead = f"Give {field} a class of its own, or keep all actors of one class in one FullDict"
            raise ModelError(f"two actors are called {name}", where=location, instead=instead)
        names.append(name)


def _list_nested_actors(domain: Domain) -> Iterator[Record]:
    parts: list[Domain] = []
    match domain:
        case Record():
            parts += domain.fields.values()
        case Map():
            parts.append(domain.value)
        case Sequence():
            parts.append(domain.element)
    for part in parts:
        if isinstance(part, Record) and part._is_actor:
            yield part
        yield from _list_nested_actors(part)

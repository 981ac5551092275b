"""What a protocol's variables mean, for readers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.domains import Domain, Map, Record


def checked_meanings(variables: Mapping[str, Domain], meanings: Mapping[str, str]) -> dict[str, str]:
    """Raises `ModelError` for a name that is no variable or field, and for a meaning that is no text."""
    known = list(_names(variables))
    for name, meaning in meanings.items():
        if name not in known:
            raise ModelError(
                f"there is no variable {name!r} to explain", where=here(), instead=nearest(str(name), known)
            )
        if not isinstance(meaning, str):
            raise ModelError(f"the meaning of {name} is {meaning!r}", where=here(), instead="Give a string")
    return dict(meanings)


def _names(fields: Mapping[str, Domain]) -> Iterator[str]:
    for name, domain in fields.items():
        yield name
        while isinstance(domain, Map):
            domain = domain.value
        if isinstance(domain, Record):
            yield from (f"{name}.{inner}" for inner in _names(domain.fields))


#: The title of the initial states, among those of actions and properties.
INITIAL = "initial states"

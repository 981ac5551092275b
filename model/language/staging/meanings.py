"""Validates `protocol(meanings=...)`, the descriptions of variables that `tidegauge show` prints.

A description is keyed by the variable's path without the keys of maps: `nodes.term` stands for `nodes[n].term`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language.domains import Domain, Map, Record
from tidegauge.model.language.staging.source_location import here


def checked_meanings(variables: Mapping[str, Domain], meanings: Mapping[str, str]) -> dict[str, str]:
    """Return a copy of the descriptions. Raise `ModelError` for an unknown name, or a description that is not a
    string.
    """
    valid_names = list(_list_dotted_names(variables))
    for name, meaning in meanings.items():
        if name not in valid_names:
            raise ModelError(
                f"there is no variable {name!r} to explain", where=here(), instead=nearest(str(name), valid_names)
            )
        if not isinstance(meaning, str):
            raise ModelError(f"the meaning of {name} is {meaning!r}", where=here(), instead="Give a string")
    return dict(meanings)


def _list_dotted_names(fields: Mapping[str, Domain]) -> Iterator[str]:
    for name, domain in fields.items():
        yield name
        while isinstance(domain, Map):
            domain = domain.value
        if isinstance(domain, Record):
            yield from (f"{name}.{field_name}" for field_name in _list_dotted_names(domain.fields))


#: The title of the initial states, among those of actions and properties.
INITIAL = "initial states"

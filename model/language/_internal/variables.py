"""Checks the variables that a protocol declares."""

from __future__ import annotations

from collections.abc import Mapping

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.messages import want_outermost
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.typed import Struct, domain_of
from tidegauge.model.language.domains import Domain, leaf_count


def variables_of(declared: Mapping[str, Domain] | type[Struct]) -> Mapping[str, Domain]:
    variables: Mapping[str, Domain] = domain_of(declared).fields if isinstance(declared, type) else declared
    return variables


def listable(declared: Mapping[str, Domain] | type[Struct], most: int) -> Mapping[str, Domain]:
    """Refuse what is far too large before anything of its size is made."""
    for name, domain in (variables := variables_of(declared)).items():
        want_outermost(domain)
        if (count := leaf_count(domain)) > most:
            what = f"the variable {name} consists of {count:,} values; a state can hold {most:,}"
            raise ModelError(what, where=here(), instead="Use smaller domains for its keys, members or elements")
    return variables

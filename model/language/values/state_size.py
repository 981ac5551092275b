"""Explains why a state is too large: which variables take its bits, where they are declared, and what to change.

The size of a state follows from the declarations alone. Staging the steps of a large network takes minutes, so
`variables.py` tests the size first.
"""

from __future__ import annotations

import ast
from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Final

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.domains import Domain, leaf_count, leaves
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.sources import source_text

_MOST_NAMED: Final = 3


class StateTooLargeError(ModelError):
    """The variables need more bits than the checker allows. The checker reports this as an error of the bounds."""


def count_bits(domain: Domain) -> int:
    """Return the number of bits in a packed value of the domain."""
    return sum(leaf.domain.bits for leaf in leaves(domain))


def explain_size(variables: Mapping[str, Domain], file: str) -> tuple[str, str]:
    """Return a sentence that names the largest variables with their lines, and advice on the largest of all."""
    bits = {name: count_bits(domain) for name, domain in variables.items()}
    largest = sorted(bits, key=bits.__getitem__, reverse=True)[:_MOST_NAMED]
    descriptions = []
    for name in largest:
        location = locate_variable(name, variables, file)
        suffix = f" ({location.portable})" if location else ""
        descriptions.append(f"{bits[name]:,} in {name}{suffix}")
    return f"Of these bits, there are {', '.join(descriptions)}", advise_on_size(variables[largest[0]])


def advise_on_size(domain: Domain) -> str:
    """Say how to make a variable smaller. For a network, the advice is about its largest kind of message."""
    if not isinstance(domain, Messages):
        return "Choose smaller bounds, or smaller domains for keys, members and elements"
    kind = max(domain._kinds.values(), key=lambda kind: leaf_count(kind.table))
    # A `per_pair` kind keeps only that many messages for each sender and receiver, whatever their fields.
    if kind.per_pair:
        return f"For {kind.name}, lower the number in per_pair({kind.per_pair}), or choose smaller bounds or fields"
    return (
        f"The kind {kind.name} has a slot for each combination of its key fields. Choose smaller bounds, or move "
        f'fields into its payload. If it has a sender and a receiver and may be lost, write .per_pair(2, "{kind.name}")'
    )


def locate_variable(name: str, variables: Mapping[str, Domain], file: str) -> SourceLocation | None:
    """Find a variable's line. Only a network records its line, so other variables are looked up in the file."""
    domain = variables[name]
    if isinstance(domain, Messages):
        return domain._place
    line = _find_declarations(variables.keys(), file).get(name)
    return SourceLocation(file, line) if line else None


def _find_declarations(names: Collection[str], file: str) -> dict[object, int]:
    """Return the line of each name in the class or dict that declares exactly these names, if the file has one."""
    with suppress(SyntaxError):
        for node in ast.walk(ast.parse(source_text(file))):
            lines: dict[object, int] = {}
            for child in ast.iter_child_nodes(node):
                match child:
                    case ast.AnnAssign(target=ast.Name(id=name)) | ast.keyword(arg=str(name)):
                        lines[name] = child.lineno
                    case ast.Constant() if isinstance(node, ast.Dict):
                        lines[child.value] = child.lineno
            if set(lines) == set(names):
                return lines
    return {}

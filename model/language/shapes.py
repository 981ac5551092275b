"""Answers questions about how a domain (the type of a variable) is flattened into scalars, called leaves.

For example, `Sequence(Bool(), 2)` has three leaves: its length and two slots. Symbolic containers need this layout
whenever they are read, assigned or compared, so most answers are cached.
"""

from __future__ import annotations

from functools import cache

from tidegauge.model.language.domains import (
    Domain,
    Leaf,
    Length,
    Map,
    Path,
    Range,
    Record,
    Scalar,
    Sequence,
    Set,
    Slot,
    leaf_count,
    leaves,
)


def width(domain: Domain) -> int:
    """How many leaves a value of the domain has."""
    if isinstance(domain, Scalar):
        return 1
    return domain._width if isinstance(domain, Record) else leaf_count(domain)


@cache
def leaves_of(domain: Domain) -> tuple[Leaf, ...]:
    return tuple(leaves(domain))


@cache
def shape_of(domain: Domain) -> tuple[tuple[Path, str], ...]:
    """Return the path and type of each leaf. Values of equal shapes can be compared and assigned."""
    return tuple((leaf.path, leaf.domain.sort) for leaf in leaves_of(domain))


@cache
def length_domain(domain: Sequence) -> Scalar:
    return Range(0, domain.capacity)


def describe(domain: Domain) -> str:
    match domain:
        case Record(fields=fields):
            return f"a record of {', '.join(fields)}"
        case Map(key):
            return f"a map from {key}"
        case Set(element):
            return f"a set of {element}"
        case Sequence(capacity=capacity):
            return f"a sequence of at most {capacity}"
        case Scalar():
            return str(domain)


@cache
def slots_of(domain: Domain) -> tuple[tuple[int, int, Scalar] | None, ...]:
    """Locate each leaf in the innermost sequence that contains it, or give None for a leaf outside any slot.

    An entry has the number of the leaf with that sequence's length, the slot's index, and the leaf's declared domain.
    """
    leaf_numbers = {leaf.path: number for number, leaf in enumerate(leaves_of(domain))}
    positions = []
    for leaf, declared in zip(leaves_of(domain), _list_declared_domains(domain), strict=True):
        parts = leaf.path.parts
        # For each sequence on the leaf's path, outermost first, take the path of its length and the slot's index.
        slots = [
            (Path(parts[:depth]) + Length(), part.index) for depth, part in enumerate(parts) if isinstance(part, Slot)
        ]
        positions.append((leaf_numbers[slots[-1][0]], slots[-1][1], declared) if slots else None)
    return tuple(positions)


def _list_declared_domains(domain: Domain) -> list[Scalar]:
    """List each leaf's domain as the model declares it, without the none that is added for unused slots."""
    match domain:
        case Sequence(element, capacity):
            return [length_domain(domain), *_list_declared_domains(element) * capacity]
        case Map(key, value):
            return _list_declared_domains(value) * key.size
        case Record(fields=fields):
            return [scalar for part in fields.values() for scalar in _list_declared_domains(part)]
        case _:
            return [leaf.domain for leaf in leaves_of(domain)]

"""A function that is listed among a protocol's lemmas, and gives a meaning to a term in shipped ones."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language.marks import Function, PredicateFunction


@dataclass(frozen=True, slots=True)
class Restated(PredicateFunction):
    term: str = field(kw_only=True)


def terms_among(lemmas: Iterable[Any]) -> dict[str, Function]:
    found: dict[str, Function] = {}
    for each in (each for each in lemmas if isinstance(each, Restated)):
        if found.setdefault(each.term, each.function) is not each.function:
            raise ModelError(f"{each.term} is restated twice", where=definition(each.function), instead="Remove one")
    return found


def terms_and_lemmas(listed: Sequence[Any]) -> tuple[dict[str, Function], list[Any]]:
    return terms_among(listed), [each for each in listed if not isinstance(each, Restated)]

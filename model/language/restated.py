"""Separates a protocol's lemmas from the redefinitions that are listed among them.

Kafka's shipped lemmas (helper invariants for proofs) are written with named helper functions, called terms. A user
whose design changes the meaning of a term can restate it, through `model/kafka/argument.py`, and list the new
definition in `protocol(lemmas=[...])`. Staging takes these definitions out of the list, since they are not lemmas.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language.marks import Function, PredicateFunction
from tidegauge.model.language.staging.source_location import definition


@dataclass(frozen=True, slots=True)
class Restated(PredicateFunction):
    """A user's function that replaces the definition of `term` in the shipped lemmas."""

    term: str = field(kw_only=True)


def collect_restated_terms(lemmas: Iterable[Any]) -> dict[str, Function]:
    definitions: dict[str, Function] = {}
    for restatement in (entry for entry in lemmas if isinstance(entry, Restated)):
        if definitions.setdefault(restatement.term, restatement.function) is not restatement.function:
            raise ModelError(
                f"{restatement.term} is restated twice", where=definition(restatement.function), instead="Remove one"
            )
    return definitions


def split_terms_and_lemmas(entries: Sequence[Any]) -> tuple[dict[str, Function], list[Any]]:
    return collect_restated_terms(entries), [entry for entry in entries if not isinstance(entry, Restated)]

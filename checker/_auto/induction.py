"""The invariants that induction settles, so that no search needs to."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import Final

from tidegauge.checker.cache import code_hash, key_of, version_of
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import Options
from tidegauge.checker.prove._internal.rounds import certificates
from tidegauge.checker.prove.circuit import TooWide
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Predicate, Protocol

_CACHE_KIND: Final = "inductions"


def proved_names(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock
) -> Iterator[frozenset[str]]:
    """The goals that are proved, after each round. The protocol's other invariants may serve as lemmas.

    Nothing counts unless every step is also proved to stay within the domains: a search would report that error."""
    if not goals or not _can_move(protocol):
        return
    few = protocol._shortcuts.get(goals[0].name) if len(goals) == 1 else None
    found = list(_proved(replace(protocol, lemma_sources=few), goals, options, clock, rounds=1)) if few else []
    yield from found if any(found) else _proved(protocol, goals, options, clock)


def _proved(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock, rounds: int | None = None
) -> Iterator[frozenset[str]]:
    with clock.phase("staging"), prints_aside():
        everything = replace(protocol, invariants=(*goals, *protocol.invariants), witnesses=protocol.lemmas)
        key = key_of(code_hash(__name__), version_of("python-sat"), everything.content_hash, str(len(goals)))
    key = key_of(key, options.symmetry, str(rounds))
    wanted, proved = frozenset(goal.name for goal in goals), frozenset[str]()
    if (stored := options.kept().load(_CACHE_KIND, key)) is not None:
        with suppress(TypeError, ValueError):
            yield wanted.intersection(json.loads(stored))
            return
    with suppress(TooWide):
        for certificate in islice(certificates(protocol, goals, options, clock), rounds):
            if certificate.in_domains:
                yield (proved := wanted.intersection(certificate.names))
    options.kept().store(_CACHE_KIND, key, json.dumps(sorted(proved)).encode())


def _can_move(protocol: Protocol) -> bool:
    """Where nothing can happen everything is inductive. Such a model is left to the search, which says so."""
    try:
        return any(after != state for state in protocol.initial for _, after in successors(protocol, state))
    except ModelFault:
        return False

"""Applies a model's state-space reductions to a protocol, so that breadth-first search has fewer states to visit.

No declared reduction is trusted. `selection.py` tries to prove each by SAT, and `reduce_protocol` applies those that
are proved. The reduced search (`core/search/reduced/`) calls it before it compiles the protocol. There are two kinds:

- Late steps are a partial-order reduction. A further guard skips a step where it could as well have come earlier.
- A normaliser is a dead-variable reduction. It resets values that nothing will read.

Normalisers are lists of guarded updates (`passes`). They become `protocol.rewrites`, which the search
applies to each state before it stores it.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.advice import advised
from tidegauge.checker.core.prove.certificate import SymmetryCertificate
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.reductions.certificate import ReductionCertificate, ReductionResult, timely_steps
from tidegauge.checker.core.prove.seals import REDUCTION_SEAL
from tidegauge.model.language import expr as ex
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.reductions import Declared

#: The SAT conflicts allowed for one obligation. If it needs more, it counts as not proved, on every computer.
BUDGET: Final = 200_000


_CACHE_KIND: Final = "reductions"


@dataclass(frozen=True, slots=True)
class Reduced:
    """The protocol to search, with its variables and step numbers unchanged, and what was proved."""

    protocol: Protocol
    certificate: ReductionCertificate


def reduce_protocol(
    protocol: Protocol,
    symmetry: SymmetryCertificate | None,
    *,
    settled: Collection[str] = (),
    cache: Cache = NO_CACHE,
    budget: int = BUDGET,
) -> Reduced:
    """Apply every declared reduction that is proved to preserve the invariants and witnesses.

    A witness is a condition that some run must reach. The properties named in `settled` are decided already, so they
    are removed first, as are liveness properties.
    """
    if symmetry is not None:
        symmetry.require_for(protocol)
    group = symmetry.group if symmetry else Group()
    declared = _declared_reductions(protocol)
    protocol = replace(
        protocol,
        invariants=tuple(invariant for invariant in protocol.invariants if invariant.name not in settled),
        witnesses=tuple(witness for witness in protocol.witnesses if witness.name not in settled),
        progress=(),
    )
    results = _prove_or_load(protocol, declared, group, cache, budget)
    # Add source lines and suggestions to the failures.
    results = tuple(advised(protocol, declared, group, budget, results))

    # `is_used` leaves out failed proofs, and also lemmas and renamings, which only serve other proofs.
    proved = {(result.kind, result.name) for result in results if result.is_used}
    if any(kind == "late steps" for kind, _ in proved):
        protocol = replace(protocol, steps=timely_steps(protocol, declared))
    rewrites = [
        step
        for normaliser in declared.normalisers
        if ("normaliser", normaliser.name) in proved
        for step in normaliser.passes
    ]
    # The declarations are removed, since they are now applied. The seal shows that the prover made the certificate.
    reduced = replace(protocol, rewrites=tuple(rewrites), reductions=None)
    certificate = ReductionCertificate(reduced.content_hash, group, results, REDUCTION_SEAL)
    return Reduced(reduced, certificate)


def declarations_key(protocol: Protocol) -> str:
    """Return a digest of the declared reductions, which the protocol's content hash leaves out."""
    return key_of(*_cache_key_parts(protocol, _declared_reductions(protocol))) if protocol.reductions else ""


def _declared_reductions(protocol: Protocol) -> Declared:
    declared = protocol.reductions() if protocol.reductions else Declared()
    # Reductions that declare no lemmas of their own use the protocol's.
    return replace(declared, lemmas=declared.lemmas or protocol.lemmas)


def _prove_or_load(
    protocol: Protocol, declared: Declared, group: Group, cache: Cache, budget: int
) -> tuple[ReductionResult, ...]:
    """Return the result of each declaration, from the cache or else by proving it."""
    key = key_of(
        code_hash(__name__), version_of("python-sat"), repr(group), str(budget), *_cache_key_parts(protocol, declared)
    )
    if (cached := cache.load(_CACHE_KIND, key)) is not None:
        # A damaged entry is ignored. The solver is imported only if there is something to prove.
        with suppress(KeyError, TypeError, ValueError):
            return tuple(map(ReductionResult.from_json, json.loads(cached)))
    from tidegauge.checker.core.prove.reductions.selection import prove_reductions

    results = prove_reductions(protocol, declared, group, budget, cache)
    cache.store(_CACHE_KIND, key, json.dumps([result.to_json() for result in results]).encode())
    return results


def _cache_key_parts(protocol: Protocol, declared: Declared) -> Iterator[str]:
    """Yield the parts of a cache key that cover everything on which the proofs depend.

    The declarations are added to the protocol as witnesses and rewrites, so that its content hash covers them.
    """
    passes = [rewrite.passes for rewrite in (*declared.normalisers, *declared.renamings)]
    conditions = [_as_predicate(f"late {key}", is_late) for key, is_late in declared.late.items()]
    conditions += [_as_predicate(f"lemma {lemma.name}", lemma.expr) for lemma in declared.lemmas]
    rewrites = tuple(step for steps in passes for step in steps)
    yield replace(protocol, witnesses=(*protocol.witnesses, *conditions), rewrites=rewrites).content_hash
    # The hash misses whether a normaliser applies only with late steps skipped, or only with them taken.
    yield repr([(normaliser.name, normaliser.late_steps) for normaliser in declared.normalisers])


def _as_predicate(name: str, condition: ex.Expr) -> Predicate:
    # The predicate has no source line and no summary.
    return Predicate(name, Formula(Shape.ATOM, condition), None, "")

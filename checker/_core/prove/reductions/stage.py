"""Turns a staged protocol into a reduced one with its certificate, before it is compiled.

`selection.py` proves the declared reductions, and this applies those that are proved. A late step gets a further
condition in its guard. Normalisers, which reset values that nothing will read, and refunds become the protocol's
`rewrites`. The search applies their *passes*, which are guarded updates, to each state before it stores it.

A `Budget` has the refunds of one bound. If they are proved, the bound is *lifted*: the search covers any value of it.
The integer `budget` is the solver's.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker._base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker._core.prove.advice import advised
from tidegauge.checker._core.prove.certificate import SymmetryCertificate
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.reductions.certificate import ReductionCertificate, ReductionResult, timely_steps
from tidegauge.checker._core.prove.seals import REDUCTION_SEAL
from tidegauge.model.language import expr as ex
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.reductions import Budget, Declared

#: Solver conflicts for one obligation. One that needs more counts as not proved, on every machine.
BUDGET: Final = 200_000

#: The last invariant of a protocol with refunds. It is violated when a lifted bound is about to block a step.
WINDOW: Final = "the window has room"

_CACHE_KIND: Final = "reductions"


@dataclass(frozen=True, slots=True)
class Reduced:
    """The protocol to search, with the same cells and step numbers as the original, and the bounds that it lifts."""

    protocol: Protocol
    certificate: ReductionCertificate
    budgets: tuple[Budget, ...]


def reduce_protocol(
    protocol: Protocol,
    symmetry: SymmetryCertificate | None,
    *,
    settled: Collection[str] = (),
    unbounded: Collection[str] = (),
    cache: Cache = NO_CACHE,
    budget: int = BUDGET,
) -> Reduced:
    """Apply every declared reduction that is proved to preserve the invariants and witnesses not `settled`.

    The bounds named in `unbounded` are lifted if all their refunds are proved. Liveness properties are left out.
    """
    if symmetry is not None:
        symmetry.require_for(protocol)
    group = symmetry.group if symmetry else Group()
    declared = _declared(protocol, unbounded)
    protocol = replace(
        protocol,
        invariants=tuple(each for each in protocol.invariants if each.name not in settled),
        witnesses=tuple(each for each in protocol.witnesses if each.name not in settled),
        progress=(),
    )
    results = _results(protocol, declared, group, cache, budget)
    results = tuple(advised(protocol, declared, group, budget, results))

    used = {(each.kind, each.name) for each in results if each.is_used}
    if any(kind == "late steps" for kind, _ in used):
        protocol = replace(protocol, steps=timely_steps(protocol, declared))
    rewrites = [step for each in declared.normalisers if ("normaliser", each.name) in used for step in each.passes]
    budgets = tuple(each for each in declared.budgets if ("refund", each.name) in used)
    if budgets and {each.bound for each in budgets} == set(unbounded):
        rewrites += [step for each in budgets for step in each.passes]
        # A stored state needs two units of each bound, so that its successors still have one.
        window = _predicate(WINDOW, ex.conjunction(each.has(2) for each in budgets))
        protocol = replace(protocol, invariants=(*protocol.invariants, window))
    else:  # no bound is lifted, so no refund may be reported as used
        results = tuple(each for each in results if not (each.kind == "refund" and each.is_used))
        budgets = ()
    reduced = replace(protocol, rewrites=tuple(rewrites), reductions=None)
    certificate = ReductionCertificate(reduced.content_hash, group, results, REDUCTION_SEAL)
    return Reduced(reduced, certificate, budgets)


def declarations_key(protocol: Protocol) -> str:
    """Return a digest of the declared reductions, which the protocol's content hash leaves out."""
    return key_of(*_content(protocol, _declared(protocol, ()))) if protocol.reductions else ""


def _declared(protocol: Protocol, unbounded: Collection[str]) -> Declared:
    """Stage the protocol's reductions, and keep only the refunds of the `unbounded` bounds."""
    declared = protocol.reductions() if protocol.reductions else Declared()
    budgets = tuple(each for each in declared.budgets if each.bound in unbounded)
    return replace(declared, lemmas=declared.lemmas or protocol.lemmas, budgets=budgets)


def _results(
    protocol: Protocol, declared: Declared, group: Group, cache: Cache, budget: int
) -> tuple[ReductionResult, ...]:
    """Return the result of each declaration, from the cache or else by proving it."""
    key = key_of(code_hash(__name__), version_of("python-sat"), repr(group), str(budget), *_content(protocol, declared))
    if (stored := cache.load(_CACHE_KIND, key)) is not None:
        with suppress(KeyError, TypeError, ValueError):
            return tuple(map(ReductionResult.from_json, json.loads(stored)))
    from tidegauge.checker._core.prove.reductions.selection import prove_reductions

    results = prove_reductions(protocol, declared, group, budget, cache)
    cache.store(_CACHE_KIND, key, json.dumps([each.to_json() for each in results]).encode())
    return results


def _content(protocol: Protocol, declared: Declared) -> Iterator[str]:
    """Yield the parts of a cache key that cover everything on which the proofs depend.

    The declarations are added to the protocol as witnesses and rewrites, so that its content hash covers them.
    """
    passes = [each.passes for each in (*declared.normalisers, *declared.renamings)]
    passes += [each.passes for each in declared.budgets]
    conditions = [_predicate(f"late {key}", late) for key, late in declared.late.items()]
    conditions += [_predicate(f"left {each.bound} {each.parameter}", each.left) for each in declared.budgets]
    conditions += [_predicate(f"lemma {each.name}", each.expr) for each in declared.lemmas]
    rewrites = tuple(step for each in passes for step in each)
    yield replace(protocol, witnesses=(*protocol.witnesses, *conditions), rewrites=rewrites).content_hash
    yield repr([(each.name, each.late_steps) for each in declared.normalisers])


def _predicate(name: str, condition: ex.Expr) -> Predicate:
    return Predicate(name, Formula(Shape.ATOM, condition), None, "")

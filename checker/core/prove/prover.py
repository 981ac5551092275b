"""Proves with z3 which permutations of the replicas are symmetries of a protocol. No symmetry is ever assumed.

A search needs the resulting certificate before it may store only one state of each orbit. A permutation is a symmetry
if renaming the replicas of any state by it changes nothing but names:

- the set of initial states stays the same;
- a step is enabled in a type-correct state exactly if the same action for the renamed replicas is enabled in the
  renamed state, and then the renamed successor is the successor of the renamed state;
- every invariant and every witness (a condition that some run must reach) has the same truth.

Then the reachable states are closed under renaming. The inverse renaming needs no proof, since it is a power of the
permutation.

The same is done for each scalarset (set of interchangeable members). Two permutations generate all others: swapping the
first two members, and rotating all members. If either is not proved, every swap of two members is tried, and the group
shrinks to what the proved swaps generate. An `Attempt` has the results for one permutation.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import combinations
from typing import TYPE_CHECKING, TypeAlias

from tidegauge.checker.base.cache import NO_CACHE, Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.certificate import (
    Attempt,
    Finding,
    Kind,
    SymmetryCertificate,
    attempts_from_json,
    attempts_to_json,
)
from tidegauge.checker.core.prove.group import components, rotation, swap
from tidegauge.checker.core.prove.refutation import Refutation, Renaming, is_harm, refutation_of
from tidegauge.checker.core.prove.seals import SYMMETRY_SEAL
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Permutation, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.symbolic import Symbolic

#: z3's resource units for each permutation tried. They last about ten seconds. `releases/kafka-4.3` needs about two
#: million.
BUDGET = 30_000_000

#: Called with a description of the permutation that is tried next.
Progress: TypeAlias = Callable[[str], None]


@dataclass(frozen=True, slots=True)
class SymmetryReport:
    """The certificate, and the reasons why its group is not larger."""

    certificate: SymmetryCertificate
    refutations: tuple[Refutation, ...]
    unknowns: tuple[str, ...]
    from_cache: bool = field(default=False, compare=False)


def prove_symmetry(
    protocol: Protocol, budget: int = BUDGET, cache: Cache = NO_CACHE, progress: Progress | None = None
) -> SymmetryReport:
    """Return the largest group that can be proved, and why it is not larger.

    `budget` (at least 1) is in z3's resource units, for each permutation tried. What does not fit into it counts as not
    proved. Raises `InternalError` if evaluating z3's counterexample in Python does not confirm it, and
    `KeyboardInterrupt` on Ctrl-C. Nothing is stored in either case.
    """
    key = _cache_key(protocol, budget)
    cached = _load_certificate(protocol, cache.load("symmetry", key))
    certificate = cached or _run_proof(protocol, budget, progress)
    if cached is None:
        cache.store("symmetry", key, _serialise_certificate(certificate))
    return _make_report(protocol, certificate, from_cache=cached is not None)


def symmetry_by_sat(protocol: Protocol, budget: int, now: Symbolic | None = None) -> SymmetryCertificate:
    """Prove the same obligations with CaDiCaL, assuming nothing about the unused slots of sequences.

    `budget` is in conflicts for each question. `now` is an encoding of an arbitrary state whose circuit is reused.
    Raises `TooWide` if a number has too many values to encode.
    """
    from tidegauge.checker.core.prove.sat_equivariance import SatEquivariance

    attempts = _try_permutations(protocol, SatEquivariance(protocol, budget, now).attempt)
    return _issue_certificate(protocol, normal_form=False, attempts=attempts)


def unproved(protocol: Protocol, why: str) -> SymmetryReport:
    """Return the report for when there was no time for a proof: nothing may be permuted."""
    # The report has no refutations, and `why` is its one unknown.
    return SymmetryReport(_issue_certificate(protocol, normal_form=False, attempts=()), (), (why,))


def _make_report(protocol: Protocol, certificate: SymmetryCertificate, from_cache: bool) -> SymmetryReport:
    """Explain each permutation that was tried and is not in the group."""
    refutations = []
    unknowns = []
    for attempt in certificate.attempts:
        # A permutation that the solver left undecided may still follow from those that it proved.
        if attempt.permutation in certificate.group:
            continue
        for obligation in attempt.obligations:
            if obligation.finding is Finding.REFUTED:
                refutations.append(refutation_of(protocol, attempt.permutation, obligation))
            elif obligation.finding is Finding.UNKNOWN:
                # `doing` is a phrase such as "Swapping A and B".
                description = Renaming(protocol, attempt.permutation).doing
                unknowns.append(
                    f"{description}: not known for {obligation.kind.value} {obligation.name}, {obligation.reason}"
                )
    return SymmetryReport(certificate, tuple(refutations), tuple(unknowns), from_cache)


def _run_proof(protocol: Protocol, budget: int, progress: Progress | None) -> SymmetryCertificate:
    """Run the proof. z3 is loaded only if there is something to permute."""
    if all(scalarset.count < 2 for scalarset in protocol.scalarsets):
        return _issue_certificate(protocol, normal_form=False, attempts=())
    from tidegauge.checker.core.prove.equivariance import Equivariance

    equivariance = Equivariance(protocol, budget)

    def try_permutation(permutation: Permutation) -> Attempt:
        if progress is not None:
            # `doing` is a phrase such as "Swapping A and B".
            progress(Renaming(protocol, permutation).doing)
        return equivariance.attempt(permutation)

    attempts = _try_permutations(protocol, try_permutation)
    # `normal_form` records whether the proof showed, and then assumed, that unused slots hold the lowest value.
    return _issue_certificate(protocol, equivariance.states.normal_form, attempts)


def _try_permutations(protocol: Protocol, try_permutation: Callable[[Permutation], Attempt]) -> tuple[Attempt, ...]:
    attempts = []
    for scalarset in protocol.scalarsets:
        findings: dict[Permutation, Finding] = {}
        for permutation in _choose_permutations(scalarset, findings):
            attempt = try_permutation(permutation)
            findings[permutation] = attempt.finding
            attempts.append(attempt)
    return tuple(attempts)


def _choose_permutations(scalarset: Scalarset, findings: dict[Permutation, Finding]) -> Iterator[Permutation]:
    """Yield the generators until one is not proved, and then the swaps that do not follow from what is proved so far.

    The caller enters the result of each permutation in `findings` before it asks for the next.
    """
    name = scalarset.name
    count = scalarset.count
    generators = []
    if count > 1:
        generators.append(swap(name, count, 0, 1))
    if count > 2:  # the rotation of two members is their swap
        generators.append(rotation(name, count))
    for generator in generators:
        yield generator
        if findings[generator] is not Finding.PROVED:
            break
    for pair in combinations(range(count), 2):
        candidate = swap(name, count, *pair)
        if candidate not in findings and not _is_swap_generated(scalarset, findings, pair):
            yield candidate


def _is_swap_generated(scalarset: Scalarset, findings: dict[Permutation, Finding], pair: tuple[int, int]) -> bool:
    """Whether the proved permutations already generate the swap of these two members."""
    proved = [permutation for permutation, finding in findings.items() if finding is Finding.PROVED]
    return any(set(pair) <= set(component.members) for component in components(scalarset, proved))


def _issue_certificate(protocol: Protocol, normal_form: bool, attempts: tuple[Attempt, ...]) -> SymmetryCertificate:
    """Make a certificate, with the seal that shows that it comes from the prover."""
    return SymmetryCertificate(protocol.content_hash, protocol.scalarsets, normal_form, attempts, SYMMETRY_SEAL)


# Certificates kept between runs. A stored one that fails any check is ignored, and the proof runs again.


def _cache_key(protocol: Protocol, budget: int) -> str:
    """Return the cache key: the protocol, its parameters' domains, the prover's code, z3's version and the budget."""
    domains = [str((action.name, action.parameters)) for action in protocol.actions]
    return key_of(
        protocol.content_hash,
        str(protocol.scalarsets),
        *domains,
        code_hash(__name__),
        version_of("z3-solver"),
        str(budget),
    )


def _serialise_certificate(certificate: SymmetryCertificate) -> bytes:
    attempts = attempts_to_json(certificate.attempts)
    return json.dumps({"normal_form": certificate.normal_form, "attempts": attempts}).encode()


def _load_certificate(protocol: Protocol, content: bytes | None) -> SymmetryCertificate | None:
    """Read a stored certificate. Return None if it is missing or damaged, or does not fit the protocol."""
    if content is None:
        return None
    try:
        stored = json.loads(content)
        certificate = _issue_certificate(protocol, bool(stored["normal_form"]), attempts_from_json(stored["attempts"]))
        return certificate if _are_attempts_complete(protocol, certificate.attempts) else None
    except (IndexError, KeyError, TypeError, ValueError):
        return None


def _are_attempts_complete(protocol: Protocol, attempts: tuple[Attempt, ...]) -> bool:
    """Whether the stored attempts are those that a proof would make, and each one covers the protocol."""
    stored = {attempt.permutation: attempt for attempt in attempts}
    # Repeat the choice of permutations, with the stored results in place of the solver.
    planned = _try_permutations(protocol, stored.__getitem__)  # raises KeyError if one is missing
    return planned == attempts and all(_covers_protocol(protocol, attempt) for attempt in attempts)


def _covers_protocol(protocol: Protocol, attempt: Attempt) -> bool:
    """Return whether the attempt has an obligation for each part, and evaluation (`is_harm`) confirms its
    refutations.
    """
    covered_parts = [(obligation.kind, obligation.name, obligation.count) for obligation in attempt.obligations]
    refuted = [obligation for obligation in attempt.obligations if obligation.finding is Finding.REFUTED]
    renaming = Renaming(protocol, attempt.permutation)
    required_parts = list(_protocol_parts(protocol))
    if attempt.obligations[:1] == tuple(refuted):  # the initial states refuted it, so nothing else was tried
        required_parts = required_parts[:1]
    return covered_parts == required_parts and all(is_harm(renaming, obligation) for obligation in refuted)


def _protocol_parts(protocol: Protocol) -> Iterator[tuple[Kind, str, int]]:
    """Yield the kind, name and count of each part of the protocol that a symmetry must preserve."""
    yield Kind.INITIAL, "", len(protocol.initial)
    for action in protocol.actions:
        yield Kind.ACTION, action.name, sum(step.action == action.name for step in protocol.steps)
    # Liveness properties (`progress`) are recorded as invariants.
    yield from ((Kind.INVARIANT, predicate.name, 1) for predicate in (*protocol.invariants, *protocol.progress))
    yield from ((Kind.WITNESS, predicate.name, 1) for predicate in protocol.witnesses)

"""The rounds of an inductive proof of some invariants."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import count

from tidegauge.checker.observer import Clock, Observer
from tidegauge.checker.options import Options
from tidegauge.checker.prove.answers import Proved
from tidegauge.checker.prove.induction import InductionCertificate, prove_inductive, with_consequences
from tidegauge.checker.prove.sat import BUDGET, SatSolver
from tidegauge.checker.prove.symbolic import arbitrary
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Predicate, Protocol


def prove_as_asked(
    protocol: Protocol,
    candidates: Sequence[Predicate],
    options: Options,
    observer: Observer,
    given: InductionCertificate | None = None,
) -> InductionCertificate:
    """`prove_inductive` with the symmetry, workers and cache of the options."""
    symmetry, workers, cache = options.symmetry != "off", options.workers, options.kept()
    return prove_inductive(
        protocol, candidates, given=given, symmetry=symmetry, workers=workers, observer=observer, cache=cache
    )


def certificates(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock
) -> Iterator[InductionCertificate]:
    """Ever stronger certificates. The lemmas come first, as they usually imply the goals; if they do not, whatever is
    left is tried alone, and then together with all the protocol's invariants."""
    prove = partial(prove_as_asked, protocol, options=options, observer=clock.observer)
    with clock.phase("proving lemmas"):
        lemmas = prove(protocol.lemmas)
        first = with_consequences(protocol, lemmas, goals, _now=lemmas._now)
    yield first
    if not first.in_domains or any(goal.name not in first.names for goal in goals):
        candidates = {each.name: each for each in (*protocol.lemmas, *goals, *protocol.invariants)}
        with clock.phase("proving invariants"):
            left = [each for name, each in candidates.items() if name not in first.names]
            # Few steps touch one goal, and each other invariant that is false costs a round.
            few = [each for each in goals if each.name not in first.names] if not first.dropped else left
            second = prove(few, given=first)
            if len(few) < len(left) and (second.dropped or not second.in_domains):
                second = prove(left, given=first)
        yield second


def confirmed(
    protocol: Protocol,
    goals: Sequence[Predicate],
    certificate: InductionCertificate,
    learned: Sequence[Predicate],
    options: Options,
    clock: Clock,
) -> InductionCertificate:
    """The certificate with what induction proves of the goals and of some untrusted lemmas. Unless one is written,
    it gets a name that no claim has, since callers look claims up by name."""
    taken = {*certificate.names, *(each.name for each in (*goals, *protocol.lemmas, *protocol.properties))}
    names = (name for number in count(1) if (name := f"learned lemma {number}") not in taken)
    lost, lemmas = [each for each in protocol.lemmas if each.name not in certificate.names], []
    for expr, guess in {each.expr: each for each in learned}.items():
        lemmas += [each for each in lost if each.expr is expr] or [replace(guess, name=next(names))]
    unproved = [each for each in goals if each.name not in certificate.names]
    with clock.phase("proving learned lemmas"):
        prove = partial(prove_as_asked, protocol, options=options, observer=clock.observer, given=certificate)
        if unproved and _would_follow(protocol, [certificate.invariant, *(each.expr for each in lemmas)], unproved):
            found = with_consequences(protocol, prove(lemmas), unproved)
            if all(each.name in found.names for each in unproved):
                return found
        return prove([*lemmas, *unproved])


def _would_follow(protocol: Protocol, premises: Sequence[Expr], goals: Sequence[Predicate]) -> bool:
    """This proves nothing. It only says whether to try without the goals' own induction, which is half of the cost."""
    now = arbitrary(protocol.cells)
    with SatSolver(now, BUDGET) as solver:
        solver.assume(*map(now.holds, premises))
        return all(solver.prove_each(now.holds(each.expr)) == Proved() for each in goals)

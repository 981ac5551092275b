"""The rounds of an inductive proof of some invariants."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import count

from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.first_failure import first_failure
from tidegauge.checker._core.prove.induction import InductionCertificate, prove_inductive, with_consequences
from tidegauge.checker._core.prove.sat import BUDGET, SatSolver
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.checker.options import Options
from tidegauge.model.language.expr import Expr, cells_read
from tidegauge.model.language.protocol import Predicate, Protocol


def prove_as_asked(
    protocol: Protocol,
    candidates: Sequence[Predicate],
    options: Options,
    observer: Observer,
    given: InductionCertificate | None = None,
    on_drop: Callable[[], None] | None = None,
) -> InductionCertificate:
    """`prove_inductive` with the symmetry, workers and cache of the options."""
    prove = partial(prove_inductive, symmetry=options.symmetry != "off", workers=options.workers, cache=options.kept())
    return prove(protocol, candidates, given=given, observer=observer, _on_drop=on_drop)


class Setback(Exception):  # not an error: a bug has become likelier than a proof
    """Ends a hasty proof at the first claim that a step breaks."""


def _give_up() -> None:
    raise Setback


def certificates(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock, is_hasty: bool = False
) -> Iterator[InductionCertificate]:
    """Ever stronger certificates. The lemmas come first, as they usually imply the goals; if they do not, whatever is
    left is tried alone, and then together with all the protocol's invariants."""
    on_drop = _give_up if is_hasty else None
    prove = partial(prove_as_asked, protocol, options=options, observer=clock.observer, on_drop=on_drop)
    with clock.phase("proving lemmas"):
        if is_hasty and _breaks_own_goal(protocol, goals):
            raise Setback
        lemmas = prove(protocol.lemmas)
        first = with_consequences(protocol, lemmas, goals, _now=lemmas._now)
    yield first
    if not first.in_domains or any(goal.name not in first.names for goal in goals):
        candidates = {each.name: each for each in (*protocol.lemmas, *goals, *protocol.invariants)}
        with clock.phase("proving invariants"):
            left = [each for name, each in candidates.items() if name not in first.names]
            left += protocol._readings() if first.dropped else ()
            # Few steps touch one goal, and each other invariant that is false costs a round.
            few = [each for each in goals if each.name not in first.names] if not first.dropped else left
            second = prove(few, given=first)
            if len(few) < len(left) and (second.dropped or not second.in_domains):
                second = prove(left, given=first)
        yield second


def _breaks_own_goal(protocol: Protocol, goals: Sequence[Predicate]) -> bool:
    """Shipped lemmas say little about a user's invariants. So one step of each action is tried before any lemma."""
    own = [each for each in goals if not (each.place and each.place.is_ours)]
    read = {cell for each in own for cell in cells_read(each.expr)}
    steps = {step.action: step for step in protocol.steps if any(each.cell in read for each in step.updates)}
    return bool(steps and first_failure(protocol, own, [*steps.values()], assumed=(*protocol.lemmas, *goals)))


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

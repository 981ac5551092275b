"""Proves invariants by induction in rounds: the lemmas first, then what they do not imply, then learned lemmas.

The *goals* are the invariants that the user has selected, and a *claim* is a goal or a lemma. A *round* is one call of
`prove_inductive`, which drops each candidate that is not inductive. Its certificate is `given` to the next round, which
may assume it. A *hasty* proof gives up at the first drop, so that a search for a counterexample can start sooner.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import count

from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.first_failure import first_failure
from tidegauge.checker._core.prove.induction import InductionCertificate, prove_inductive, with_consequences
from tidegauge.checker._core.prove.places import is_ours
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
    """Call `prove_inductive` with the symmetry, workers and cache of the options."""
    return prove_inductive(
        protocol,
        candidates,
        given=given,
        symmetry=options.symmetry != "off",
        workers=options.workers,
        observer=observer,
        cache=options.kept(),
        _on_drop=on_drop,
    )


class Setback(Exception):  # not an error: a bug has become likelier than a proof
    """Ends a hasty proof at the first claim that a step breaks."""


def _give_up() -> None:
    raise Setback


def certificates(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock, is_hasty: bool = False
) -> Iterator[InductionCertificate]:
    """Yield a certificate for the lemmas and, if that leaves something unproved, a stronger one.

    The lemmas usually imply the goals. A proof that `is_hasty` raises `Setback` as soon as a step breaks a claim.
    """
    on_drop = _give_up if is_hasty else None
    prove = partial(prove_as_asked, protocol, options=options, observer=clock.observer, on_drop=on_drop)
    with clock.phase("proving lemmas"):
        if is_hasty and _breaks_own_goal(protocol, goals):
            raise Setback
        lemmas = prove(protocol.lemmas)
        first = with_consequences(protocol, lemmas, goals, _now=lemmas._now)
    yield first

    unproved = [each for each in goals if each.name not in first.names]
    if first.in_domains and not unproved:
        return
    candidates = {each.name: each for each in (*protocol.lemmas, *goals, *protocol.invariants)}
    with clock.phase("proving invariants"):
        remaining = [each for name, each in candidates.items() if name not in first.names]
        if first.dropped:  # a variant of a dropped lemma may hold in its place
            second = prove([*remaining, *protocol._readings()], given=first)
        else:
            # The goals go alone first: few steps touch them, and each other invariant that is false costs a round.
            second = prove(unproved, given=first)
            has_failed = second.dropped or not second.in_domains
            if has_failed and len(unproved) < len(remaining):
                second = prove(remaining, given=first)
    yield second


def _breaks_own_goal(protocol: Protocol, goals: Sequence[Predicate]) -> bool:
    """Whether a quick test finds a step that breaks a goal which the user wrote, even with all lemmas assumed.

    It tries one step of each action. Shipped lemmas say little about a user's invariants, so this is worth asking
    before any lemma is proved."""
    users_goals = [each for each in goals if not is_ours(each.place)]
    read = {cell for each in users_goals for cell in cells_read(each.expr)}
    # For each action, its last step that writes a cell which those goals read
    steps = {step.action: step for step in protocol.steps if any(each.cell in read for each in step.updates)}
    if not steps:
        return False
    return first_failure(protocol, users_goals, [*steps.values()], assumed=(*protocol.lemmas, *goals)) is not None


def confirmed(
    protocol: Protocol,
    goals: Sequence[Predicate],
    certificate: InductionCertificate,
    learned: Sequence[Predicate],
    options: Options,
    clock: Clock,
) -> InductionCertificate:
    """Extend the certificate with what induction proves of the goals and of the `learned` lemmas, which are untrusted.

    Callers look claims up by name. So a learned lemma gets a name that no claim has, unless it is a written lemma that
    had been dropped.
    """
    taken = {*certificate.names, *(each.name for each in (*goals, *protocol.lemmas, *protocol.properties))}
    numbered = (f"learned lemma {number}" for number in count(1))
    names = (name for name in numbered if name not in taken)
    dropped = [each for each in protocol.lemmas if each.name not in certificate.names]
    distinct = {each.expr: each for each in learned}
    lemmas = []
    for expr, guess in distinct.items():
        written = [each for each in dropped if each.expr is expr]
        lemmas += written or [replace(guess, name=next(names))]

    unproved = [each for each in goals if each.name not in certificate.names]
    with clock.phase("proving learned lemmas"):
        prove = partial(prove_as_asked, protocol, options=options, observer=clock.observer, given=certificate)
        premises = [certificate.invariant, *(each.expr for each in lemmas)]
        if unproved and _would_follow(protocol, premises, unproved):
            extended = with_consequences(protocol, prove(lemmas), unproved)
            if all(each.name in extended.names for each in unproved):
                return extended
        return prove([*lemmas, *unproved])


def _would_follow(protocol: Protocol, premises: Sequence[Expr], goals: Sequence[Predicate]) -> bool:
    """Whether the premises, which are not proved yet, imply the goals.

    This proves nothing. It only says whether to try without the goals' own induction, which is half of the cost.
    """
    now = arbitrary(protocol.cells)
    with SatSolver(now, BUDGET) as solver:
        solver.assume(*map(now.holds, premises))
        return all(solver.prove_each(now.holds(each.expr)) == Proved() for each in goals)

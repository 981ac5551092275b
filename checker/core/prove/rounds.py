"""Proves the user's invariants at fixed bounds by induction, in as few calls of the Houdini algorithm as possible.

`prove_inductive` is that algorithm. It drops each candidate predicate that some step can break, and returns a
certificate for the rest, which hold in every reachable state. A later call may assume an earlier certificate. This
module decides which candidates go into which call:

- `certificates` proves the protocol's declared lemmas first, since they usually imply the invariants. Only what is
  still unproved gets a second call.
- `extend_with_learned_lemmas` checks the lemmas that invariant inference proposes, which are not trusted.

The main callers are in `methods/`. Throughout, `goals` are the invariants that the user asked to check. A goal
is proved if its name is in `certificate.names`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import count

from tidegauge.checker.base.observer import Clock, Observer
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.first_failure import find_cti
from tidegauge.checker.core.prove.induction import InductionCertificate, prove_inductive, with_consequences
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.core.prove.sat import BUDGET, SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.options import Options
from tidegauge.model.language.expr import Expr, cells_read
from tidegauge.model.language.protocol import Predicate, Protocol


def prove_with_options(
    protocol: Protocol,
    candidates: Sequence[Predicate],
    options: Options,
    observer: Observer,
    given: InductionCertificate | None = None,
    on_drop: Callable[[], None] | None = None,
) -> InductionCertificate:
    """Call `prove_inductive` with the symmetry, workers and disk cache (`kept`) of the options.

    `given` is an earlier certificate to assume. `on_drop` is called whenever a step breaks a candidate.
    """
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


class InductionFailed(Exception):  # not an error: a bug has become likelier than a proof
    """Ends a fail-fast proof at the first candidate that a step breaks, so that a search for a bug can start sooner."""


def _raise_induction_failed() -> None:
    raise InductionFailed


def certificates(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock, is_hasty: bool = False
) -> Iterator[InductionCertificate]:
    """Yield a certificate for the lemmas and the goals that they imply, and then a stronger one if that is needed.

    With `is_hasty`, fail fast: raise `InductionFailed` as soon as a step breaks any candidate.
    """
    on_drop = _raise_induction_failed if is_hasty else None
    prove = partial(prove_with_options, protocol, options=options, observer=clock.observer, on_drop=on_drop)
    with clock.phase("proving lemmas"):
        if is_hasty and _user_goal_has_cti(protocol, goals):
            raise InductionFailed
        lemma_proof = retry_with_weaker_lemmas(protocol, prove(protocol.lemmas), prove)
        # `with_consequences` adds the goals that the lemmas imply, without any induction. Passing `_now` reuses the SAT
        # encoding of the lemmas.
        first_round = with_consequences(protocol, lemma_proof, goals, _now=lemma_proof._now)
    yield first_round

    unproved_goals = [goal for goal in goals if goal.name not in first_round.names]
    # A proof must also show that no step takes a variable out of its domain.
    if first_round.in_domains and not unproved_goals:
        return
    lemmas = list_unproved_lemmas(protocol, first_round)
    # The invariants that the user did not select may serve as further lemmas.
    candidates = {candidate.name: candidate for candidate in (*lemmas, *goals, *protocol.invariants)}
    with clock.phase("proving invariants"):
        unproved_candidates = [candidate for name, candidate in candidates.items() if name not in first_round.names]
        if first_round.dropped:  # a variant may hold in a dropped lemma's place
            second_round = prove([*unproved_candidates, *protocol._further_lemmas.variants()], given=first_round)
        else:
            # Try the goals alone first. Few steps affect them, and each false extra candidate restarts Houdini.
            second_round = prove(unproved_goals, given=first_round)
            goals_alone_failed = second_round.dropped or not second_round.in_domains
            if goals_alone_failed and len(unproved_goals) < len(unproved_candidates):
                second_round = prove(unproved_candidates, given=first_round)
    yield second_round


def list_unproved_lemmas(protocol: Protocol, certificate: InductionCertificate) -> list[Predicate]:
    """Return the written lemmas that the certificate lacks, and the weaker forms that could take their place.

    Mostly the two forms are equivalent, given the simple lemmas that are proved. The weaker form is then left out.
    """
    lemmas = [lemma for lemma in protocol.lemmas if lemma.name not in certificate.names]
    if not (lemmas and protocol._further_lemmas.weaker()):
        return lemmas
    state = arbitrary(protocol.cells)
    with SatSolver(state) as solver:
        solver.assume(state.holds(certificate.invariant))
        weaker_lemmas = []
        for lemma in lemmas:
            weaker_lemma = protocol._further_lemmas.weaker().get(lemma._declared_name)
            if weaker_lemma is None or not lemma._is_built_in or weaker_lemma.name in certificate.names:
                continue
            if solver.prove_each(state.holds(lemma.expr), [state.holds(weaker_lemma.expr)]) != Proved():
                weaker_lemmas.append(weaker_lemma)
    return lemmas + weaker_lemmas


def retry_with_weaker_lemmas(
    protocol: Protocol, certificate: InductionCertificate, prove: Callable[..., InductionCertificate]
) -> InductionCertificate:
    """Try the dropped lemmas again if some have a weaker form, on which the others may rely."""
    candidates = list_unproved_lemmas(protocol, certificate)
    has_weaker_form = len(candidates) > len(certificate.dropped)
    return prove(candidates, given=certificate) if has_weaker_form else certificate


def _user_goal_has_cti(protocol: Protocol, goals: Sequence[Predicate]) -> bool:
    """Return whether a quick test finds a counterexample to induction (CTI) for a goal that the user wrote.

    Shipped lemmas say little about a user's invariants, so this is worth asking before any lemma is proved. The test
    assumes all lemmas and tries only one step of each action, so False proves nothing.
    """
    user_goals = [goal for goal in goals if not is_library_code(goal.place)]
    goal_cells = {cell for goal in user_goals for cell in cells_read(goal.expr)}
    # For each action, its last step that writes a cell (scalar variable) which those goals read
    step_by_action = {
        step.action: step for step in protocol.steps if any(update.cell in goal_cells for update in step.updates)
    }
    if not step_by_action:
        return False
    return find_cti(protocol, user_goals, [*step_by_action.values()], assumed=(*protocol.lemmas, *goals)) is not None


def extend_with_learned_lemmas(
    protocol: Protocol,
    goals: Sequence[Predicate],
    certificate: InductionCertificate,
    learned_lemmas: Sequence[Predicate],
    options: Options,
    clock: Clock,
) -> InductionCertificate:
    """Return the certificate, extended with those learned lemmas and goals that induction can now prove."""
    # Callers look up what is proved by name, so a learned lemma must not take another predicate's name.
    used_names = {
        *certificate.names,
        *(predicate.name for predicate in (*goals, *protocol.lemmas, *protocol.properties)),
    }
    numbered_names = (f"learned lemma {number}" for number in count(1))
    fresh_names = (name for name in numbered_names if name not in used_names)
    dropped_lemmas = list_unproved_lemmas(protocol, certificate)
    # Equal expressions are one object, so this removes duplicates.
    learned_by_expr = {lemma.expr: lemma for lemma in learned_lemmas}
    new_lemmas = []
    for expr, learned_lemma in learned_by_expr.items():
        # If inference has found a declared lemma again, that lemma keeps its name.
        same_declared = [lemma for lemma in dropped_lemmas if lemma.expr is expr]
        new_lemmas += same_declared or [replace(learned_lemma, name=next(fresh_names))]

    unproved_goals = [goal for goal in goals if goal.name not in certificate.names]
    with clock.phase("proving learned lemmas"):
        prove = partial(prove_with_options, protocol, options=options, observer=clock.observer, given=certificate)
        premises = [certificate.invariant, *(lemma.expr for lemma in new_lemmas)]
        if unproved_goals and _implies_goals(protocol, premises, unproved_goals):
            extended = with_consequences(protocol, prove(new_lemmas), unproved_goals)
            if all(goal.name in extended.names for goal in unproved_goals):
                return extended
        # The goals do not follow from the lemmas that survive, but may be inductive together with them.
        return prove([*new_lemmas, *unproved_goals])


def _implies_goals(protocol: Protocol, premises: Sequence[Expr], goals: Sequence[Predicate]) -> bool:
    """Whether the premises, which are not proved yet, imply the goals.

    This proves nothing. It only says whether to try without the goals' own induction, which is half of the cost.
    """
    state = arbitrary(protocol.cells)
    with SatSolver(state, BUDGET) as solver:
        solver.assume(*map(state.holds, premises))
        return all(solver.prove_each(state.holds(goal.expr)) == Proved() for goal in goals)

"""Diagnoses a failed inductive proof, so that `certify` and `check` can tell the user what to fix.

The prover drops each claim (an invariant or a lemma) that some step breaks, until the rest are inductive. That is the
Houdini algorithm. For each dropped claim, a `Dropped` records the counterexample to induction (CTI): a state, which may
be unreachable, and the step. A proof can also fail because a step takes a variable out of its domain.

`root_cause` picks the failure that is worth showing, `counterexample` simplifies its CTI, and `tested` runs a small
search to tell false claims from claims that only need another lemma.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.checker.core.prove.induction import Dropped, InductionCertificate, breaks
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.certify.result import (
    Certification,
    Claim,
    InductionCounterexample,
    SmallSearch,
    Status,
)
from tidegauge.checker.core.search.exhaustive import searched, symmetry_report
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import InternalError, ModelError, ModelFault, SpecError, UsageError
from tidegauge.model.language.domains import Length
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import Expr, conjunction
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant

#: States that the small search stores, unless the user gives another limit.
SMALL_SEARCH: Final = 1_000_000

_CONFLICTS_TO_SIMPLIFY: Final = 2_000


def root_cause(
    certificate: InductionCertificate, lemmas: Sequence[Predicate], goals: Sequence[Predicate]
) -> Dropped | None:
    """Find the dropped claim with which a failed proof began to come apart.

    Dropping one lemma makes many other claims fail. So this starts at the first goal that was dropped, and repeatedly
    goes back to the earliest dropped claim that would have excluded the current one's counterexample.
    """
    claim_exprs = {claim.name: claim.expr for claim in (*lemmas, *goals)}
    failures = [failure for failure in certificate.dropped if failure.name in claim_exprs]
    # If no goal was dropped, the proof failed by a step that leaves a domain.
    cause = next(
        (failure for failure in failures if any(failure.name == goal.name for goal in goals)), certificate.out_of_domain
    )
    # The chain ends at a failure without a CTI: a claim that is false initially, or that the solver gave up on.
    while cause is not None and cause.state is not None and cause.step is not None:
        earlier_failures = failures[: failures.index(cause)] if cause in failures else failures
        missing_premise = next(
            (failure for failure in earlier_failures if not evaluate(claim_exprs[failure.name], cause.state)), None
        )
        if missing_premise is None:
            break
        cause = missing_premise
    return cause


def counterexample(
    protocol: Protocol, cause: Dropped, *, _as_it_is: bool = False, _preferring: Sequence[Expr] = ()
) -> InductionCounterexample | None:
    """Return a minimised counterexample to induction, which the evaluator has confirmed.

    Return None if no step is known to break the claim. With `_as_it_is`, the solver's state is not minimised.
    Otherwise it satisfies as many conditions in `_preferring` as it can.
    """
    if cause.state is None or cause.step is None:
        return None
    step = protocol.steps[cause.step]
    hypothesis = conjunction(cause.assumed)
    # No predicate has the name if the failure is that the step leaves a domain. `breaks` then tests for that.
    claim = next(
        (predicate for predicate in (*protocol.lemmas, *protocol.properties) if predicate.name == cause.name), None
    )
    state = cause.state if _as_it_is else _minimise_state(protocol, step, hypothesis, claim, cause.state, _preferring)
    # An invariant of steps is about the step itself, and not about the state after it.
    if isinstance(claim, StepInvariant):
        is_broken = bool(evaluate(claim.violation(step), state))
    else:
        is_broken = breaks(protocol, step, claim, state)
    if not (evaluate(hypothesis, state) and is_broken):
        raise InternalError(f"the SAT solver refutes {cause.name} with the state {state}, and the evaluator disagrees")
    try:
        return InductionCounterexample(protocol, step, state, apply(protocol, step, state), claim)
    except ModelFault as model_error:
        return InductionCounterexample(protocol, step, state, fault=model_error.what)


def _minimise_state(
    protocol: Protocol, step: Step, hypothesis: Expr, claim: Predicate | None, state: State, preferred: Sequence[Expr]
) -> State:
    """Return a CTI's state with values as near to the initial ones as possible, so that a report has few to list.

    First the state is made to satisfy each of the `preferred` conditions in turn, if it can. Then its cells (the small
    integers that encode the variables) are fixed one at a time. The lengths of sequences come first, since a shorter
    sequence has fewer elements to show.
    """
    # These are symbolic states. `holds` returns a SAT literal, and a minus sign negates it.
    before = arbitrary(protocol.cells)
    after = before.after(step.updates)
    within = before.circuit.within
    # Without a claim, the failure is that the step leaves a domain.
    failure_literals = (after.in_domains(), -after.holds(claim.expr)) if claim else (-after.in_domains(),)
    if isinstance(claim, StepInvariant):
        failure_literals = (before.holds(claim.violation(step)),)
    with SatSolver(before, _CONFLICTS_TO_SIMPLIFY) as solver:
        solver.assume(before.holds(hypothesis), before.holds(step.enabled), *failure_literals)
        # To find a state with some condition, ask the solver to prove that there is none.
        for condition in preferred:
            if isinstance(answer := solver.prove(-before.holds(condition)), Refuted):
                state = answer.state
                solver.assume(before.holds(condition))
        for cell in sorted(protocol.cells, key=lambda cell: not isinstance(cell.path.parts[-1], Length)):
            value = before.values[cell.number]
            initial_value = protocol.initial[0][cell.number]
            # Allow ever more distance from the initial value, up to that of the current state, and then fix the cell.
            for distance in range(abs(state[cell.number] - initial_value)):
                answer = solver.prove(-within(value, initial_value - distance, initial_value + distance))
                if isinstance(answer, Refuted):
                    state = answer.state
                    break
            solver.assume(within(value, state[cell.number], state[cell.number]))
    return state


def tested(found: Certification, options: Options, observer: Observer) -> Certification:
    """Search for reachable violations of the claims that the proof attempt `found` left unproved.

    Return the attempt's result with each refuted claim marked as false, and not merely as not inductive.
    """
    try:
        spec = _shrink_to_file_bounds(found.spec)
        # Building the protocol runs the user's code, whose prints must stay out of the report.
        with prints_aside():
            protocol = spec.full_protocol()
            predicates = {predicate.name: predicate for predicate in (*protocol.lemmas, *protocol.properties)}
    except (ModelError, SpecError, UsageError):  # too large for any search, or this mix of bounds makes no protocol
        return found
    claims = (*found.invariants, *found.lemmas)
    unproved_names = [claim.name for claim in claims if claim.status in (Status.NOT_INDUCTIVE, Status.UNKNOWN)]
    # A search has one bit of a machine word for each predicate.
    goals = [predicates[name] for name in unproved_names if name in predicates][:PREDICATE_LIMIT]
    if not goals:
        return found
    limits = replace(options, max_states=options.max_states or SMALL_SEARCH, reductions=False, workers=1)
    protocol = replace(protocol, invariants=tuple(goals), witnesses=(), progress=())
    clock = limits.clock(observer)
    try:
        symmetry = symmetry_report(protocol, limits, clock)
        search = searched(protocol, symmetry.certificate if symmetry else None, limits, clock)
    except LimitReached as limit:
        return replace(found, stopped=limit.stopped)
    traces = {}
    for predicate in goals:
        if trace := search.trace_to(predicate):
            traces[predicate.name] = trace
    exploration = search.exploration
    # If the search ran into a model error instead, report that, in the terms of the model's author.
    if not traces and (model_error := search.fault()):
        return replace(found, search=SmallSearch(spec, 0, complete=False, fault=spec.rephrase(model_error).what))

    def mark_if_refuted(claim: Claim) -> Claim:
        return replace(claim, status=Status.FALSE, trace=traces[claim.name]) if claim.name in traces else claim

    # The limit on states is how this search is meant to end, so it does not count as an interruption.
    hit_limit = exploration.stopped in (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED)
    return replace(
        found,
        invariants=tuple(map(mark_if_refuted, found.invariants)),
        lemmas=tuple(map(mark_if_refuted, found.lemmas)),
        search=SmallSearch(spec, exploration.distinct, exploration.complete),
        stopped=exploration.stopped if hit_limit else None,
    )


def _shrink_to_file_bounds(spec: Spec) -> Spec:
    """Return the spec with no size above the value in its file, which the author chose for a search.

    Any other number, such as a quorum, may decide whether a claim is true, and so stays as it was given.
    """
    # `written_source` is the model as the file has it. A bound is monotone if every run at a lower value is also a run
    # at a higher value, so that a violation carries over.
    file_bounds = spec.written_source.used_bounds() if spec.written_source else {}
    file_bounds = {
        name: value for name, value in file_bounds.items() if name in traits_of(spec.protocol_source).monotone_bounds()
    }
    small_bounds = {name: min(value, file_bounds.get(name, value)) for name, value in spec.used_bounds().items()}
    # A spec may refuse an explicit 0 for crashes or losses, so those are left out where they stay 0.
    return spec.changed(spec._drop_default_zeros(small_bounds))

"""Why a proof failed: where the failure began, a small counterexample to induction, and which claims are false.

A *claim* is an invariant or a lemma. The prover *drops* each claim that a step breaks, until the rest are inductive,
and records the state and the step in a `Dropped`. A step can also fail by leaving a variable's domain.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.answers import Refuted
from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate, breaks
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.checker._core.results.certify.result import (
    Certification,
    Claim,
    InductionCounterexample,
    SmallSearch,
    Status,
)
from tidegauge.checker._core.search import searched, symmetry_report
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import InternalError, ModelError, ModelFault, SpecError, UsageError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.domains import Length
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import Expr, conjunction
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, Protocol, State, Step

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
    exprs = {each.name: each.expr for each in (*lemmas, *goals)}
    dropped = [each for each in certificate.dropped if each.name in exprs]
    # If no goal was dropped, the proof failed by a step that leaves a domain.
    cause = next((each for each in dropped if any(each.name == goal.name for goal in goals)), certificate.out_of_domain)
    while cause is not None and cause.state is not None and cause.step is not None:
        earlier = dropped[: dropped.index(cause)] if cause in dropped else dropped
        missed = next((each for each in earlier if not evaluate(exprs[each.name], cause.state)), None)
        if missed is None:
            break
        cause = missed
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
    claim = next((each for each in (*protocol.lemmas, *protocol.properties) if each.name == cause.name), None)
    state = cause.state if _as_it_is else _minimised(protocol, step, hypothesis, claim, cause.state, _preferring)
    if isinstance(claim, StepInvariant):
        is_broken = bool(evaluate(claim.violation(step), state))
    else:
        is_broken = breaks(protocol, step, claim, state)
    if not (evaluate(hypothesis, state) and is_broken):
        raise InternalError(f"the SAT solver refutes {cause.name} with the state {state}, and the evaluator disagrees")
    try:
        return InductionCounterexample(protocol, step, state, apply(protocol, step, state), claim)
    except ModelFault as fault:
        return InductionCounterexample(protocol, step, state, fault=fault.what)


def _minimised(
    protocol: Protocol, step: Step, hypothesis: Expr, claim: Predicate | None, state: State, preferred: Sequence[Expr]
) -> State:
    """A counterexample whose cells are as near to their initial values as possible.

    First it is made to satisfy each of the `preferred` conditions in turn, if it can. Then the cells are fixed one at a
    time, beginning with the lengths of sequences.
    """
    now = arbitrary(protocol.cells)
    after = now.after(step.updates)
    within = now.circuit.within
    # Without a claim, the failure is that the step leaves a domain.
    broken = (after.in_domains(), -after.holds(claim.expr)) if claim else (-after.in_domains(),)
    if isinstance(claim, StepInvariant):
        broken = (now.holds(claim.violation(step)),)
    with SatSolver(now, _CONFLICTS_TO_SIMPLIFY) as solver:
        solver.assume(now.holds(hypothesis), now.holds(step.enabled), *broken)
        # To find a state with some condition, ask the solver to prove that there is none.
        for each in preferred:
            if isinstance(answer := solver.prove(-now.holds(each)), Refuted):
                state = answer.state
                solver.assume(now.holds(each))
        for cell in sorted(protocol.cells, key=lambda each: not isinstance(each.path.parts[-1], Length)):
            value = now.values[cell.number]
            initial = protocol.initial[0][cell.number]
            for distance in range(abs(state[cell.number] - initial)):
                answer = solver.prove(-within(value, initial - distance, initial + distance))
                if isinstance(answer, Refuted):
                    state = answer.state
                    break
            solver.assume(within(value, state[cell.number], state[cell.number]))
    return state


def tested(found: Certification, options: Options, observer: Observer) -> Certification:
    """Test the unproved claims by a small search. A claim that it refutes is false, and not merely not inductive."""
    try:
        spec = _small(found.spec)
        with prints_aside():
            protocol = spec.full_protocol()
            predicates = {each.name: each for each in (*protocol.lemmas, *protocol.properties)}
    except (ModelError, SpecError, UsageError):  # too large for any search, or this mix of bounds makes no protocol
        return found
    claims = (*found.invariants, *found.lemmas)
    unproved = [each.name for each in claims if each.status in (Status.NOT_INDUCTIVE, Status.UNKNOWN)]
    wanted = [predicates[name] for name in unproved if name in predicates][:PREDICATE_LIMIT]
    if not wanted:
        return found
    limits = replace(options, max_states=options.max_states or SMALL_SEARCH, reductions=False, workers=1)
    protocol = replace(protocol, invariants=tuple(wanted), witnesses=(), progress=())
    clock = limits.clock(observer)
    try:
        symmetry = symmetry_report(protocol, limits, clock)
        search = searched(protocol, symmetry.certificate if symmetry else None, limits, clock)
    except LimitReached as reached:
        return replace(found, stopped=reached.stopped)
    traces = {}
    for each in wanted:
        if trace := search.trace_to(each):
            traces[each.name] = trace
    explored = search.exploration
    if not traces and (fault := search.fault()):
        return replace(found, search=SmallSearch(spec, 0, complete=False, fault=spec.rephrase(fault).what))

    def judged(claim: Claim) -> Claim:
        return replace(claim, status=Status.FALSE, trace=traces[claim.name]) if claim.name in traces else claim

    hit_limit = explored.stopped in (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED)
    return replace(
        found,
        invariants=tuple(map(judged, found.invariants)),
        lemmas=tuple(map(judged, found.lemmas)),
        search=SmallSearch(spec, explored.distinct, explored.complete),
        stopped=explored.stopped if hit_limit else None,
    )


def _small(spec: Spec) -> Spec:
    """The spec with no size above the one in its file, which its author chose for a search.

    Any other number, such as a quorum, may decide whether a claim is true, and so stays as it was given.
    """
    written = spec.written_source.used_bounds() if spec.written_source else {}
    written = {name: value for name, value in written.items() if name in traits_of(spec.protocol_source).sizes()}
    small = {name: min(value, written.get(name, value)) for name, value in spec.used_bounds().items()}
    return spec.changed(spec._without_unstated(small))

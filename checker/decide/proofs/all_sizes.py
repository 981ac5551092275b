"""Implements `tidegauge certify --all-sizes`, an inductive proof for any number of records and epochs.

An ordinary check shows that an invariant holds with, say, three replicas, two records and three epochs. This proof
keeps the three replicas, but makes the other bounds symbolic: unknown integers, so that it covers every value.

`certify_all_sizes` has three stages:

1. It runs induction at small values of those bounds. That selects the helper invariants (lemmas) that are worth
   trying, since a lemma that fails for short logs cannot be proved for all logs.
2. It repeats the induction with the surviving invariants and lemmas, and with symbolic bounds.
3. It warns if a proof may be vacuous or, if stage 1 has failed, looks for the reason at the small bounds.

The result, `report`, has a `Claim` with the status of each invariant and lemma. It is replaced after each stage, so
that Ctrl-C or a time limit returns what is known by then.

Suppose that the spec extends a base spec that is proved only for `crashes = 1`. That limit is `inherited`, but the new
design may not need it. So induction is first tried with 2 crashes, and if it succeeds, `crashes` becomes symbolic too.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.notes import tell_plan
from tidegauge.checker.base.observer import SILENT, Clock, Observer
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.induction import IN_DOMAINS
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.result.certify.result import Certification, Claim, Status
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import InductiveProof, judged
from tidegauge.checker.decide.plans.certify import REFUTATION
from tidegauge.checker.decide.proofs.claims import (
    add_counterexamples,
    add_vacuity_warnings,
    diagnose_failures,
    for_proof,
    initial_certification,
    is_hopeless,
    update_certification,
    want_no_audit,
)
from tidegauge.checker.decide.sizes.proof_setup import start_proof
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of, prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import lifted_bounds
from tidegauge.model.errors import UsageError


def certify_all_sizes(
    spec: Spec,
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    diagnose: bool = True,
    fixed_bounds: Collection[str] = (),
    seed: int = 0,
    on_refuted: Callable[[str], None] | None = None,
    inherited: Collection[str] = (),
) -> Certification:
    """Try to prove the spec's invariants for any number of records and epochs. With `diagnose`, explain a failure.

    Crashes and losses stay fixed if they are 0 or among the `fixed_bounds`. `on_refuted` receives each query that the
    solver finds unsatisfiable, as SMT-LIB. Raises `ModelError` for code that needs the value of a symbolic bound.
    """
    want_no_audit(options)  # rejects `--symmetry=audit`, which applies only to searches
    _reject_fixed_sizes(spec, fixed_bounds)
    clock = options.clock(observer)
    candidates = lifted_bounds(spec, fixed_bounds)  # the bounds that may become symbolic
    symbolic_bounds, inherited_limits = _split_off_inherited(spec, candidates, inherited)
    spec = spec.window()  # gives each unbounded bound a number
    report = replace(initial_certification(spec, clock), any_size=symbolic_bounds, inherited=inherited_limits)
    tell_plan(observer, "… Proof at small bounds\n· Proof for all sizes")
    try:
        if inherited_limits and _is_inductive(spec, candidates, options, clock):
            symbolic_bounds = candidates
            report = replace(report, any_size=candidates, inherited=())
        with solver_tuning():
            solver = SolverContext(seed, on_refuted)
            # Stage 1 runs in `start_proof`. Its `certificate` lists what survived, which `report` shows as unknown.
            with clock.phase("staging"), sized_for_proofs(), prints_aside():
                small_spec = _spec_at_small_bounds(spec, symbolic_bounds)
                report = replace(report, spec=small_spec)
            attempt = start_proof(small_spec, symbolic_bounds, options, clock, solver, undone=())
            certificate, small_protocol = attempt.small_bounds_proof
            scope = Scope.of_any(symbolic_bounds, small_spec)
            small_evidence = InductiveProof.of(certificate, small_protocol, small_spec)
            small_result = update_certification(report, attempt.protocol, certificate, [small_evidence])
            report = _restate_for_all_sizes(small_result, proved_names=(), failures=attempt.failures)
            holds_at_small = _is_safety_proved(small_result)
            # Stage 2 continues the same attempt. Even if one invariant has failed, the others may still be proved.
            tell_plan(observer, f"{'✓' if holds_at_small else '✗'} Proof at small bounds\n… Proof for all sizes")
            proved_names = _finish_proof(attempt, small_spec, scope)
            report = _restate_for_all_sizes(small_result, proved_names, attempt.failures)
            report = replace(report, steps_checked=attempt.step_counts[0], steps=attempt.step_counts[1])

        if not diagnose:
            return report
        small_check = for_proof(small_spec, options, clock)
        if report.is_proved:
            return add_vacuity_warnings(report, small_check)
        if holds_at_small:  # then the small bounds have no failure to explain, and no bug to find
            return report
        if not attempt.untranslatable_lemmas:  # a lemma without a symbolic form would explain the failure already
            report = diagnose_failures(report, small_check, certificate)
        if is_hopeless(report):  # an invariant is known to be false, or a limit or a model error was met
            return report
        return add_counterexamples(report, small_check.run_plan(REFUTATION))  # searches for a violating run
    except KeyboardInterrupt as interruption:
        return replace(report, stopped=reason_of(interruption))


def _split_off_inherited(
    spec: Spec, candidates: Collection[str], inherited: Collection[str]
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Split the candidates into the bounds that are symbolic in any case, and inherited limits on crashes or losses."""
    # An explicit request, such as `--crashes unbounded`, overrides the base spec.
    limits = tuple(name for name in COUNTS if name in inherited and name not in spec.unbounded and name in candidates)
    return tuple(name for name in candidates if name not in limits), limits


def _reject_fixed_sizes(spec: Spec, fixed_bounds: Collection[str]) -> None:
    """Raise `UsageError` if the user has fixed the logs, records or epochs, which this proof always leaves open."""
    for name in SIZES:
        if name in fixed_bounds and name not in spec.unbounded:
            message = f"a proof for all sizes takes no number for {name}"
            raise UsageError(message, instead=f"Leave out {option_of(name)}")


def _is_safety_proved(certification: Certification) -> bool:
    """Return whether all values stay in range, and all is proved but liveness, which induction cannot prove."""
    return certification.in_domains and all(claim.status is Status.LIVENESS for claim in certification.unproved)


def _finish_proof(attempt: AllSizesAttempt, spec: Spec, scope: Scope) -> list[str]:
    """Run the proof for all sizes to its end, and return the names of the predicates that hold in this scope."""
    # The proof is a generator that drops each failing claim and starts again. Exhausting it sets the certificate.
    list(attempt.failed_steps())
    if attempt.certificate is None:
        return []
    proof = InductiveProof.for_all_sizes(attempt.certificate, spec)
    # `judged` tests that the proof covers `scope`, the sizes that were asked for.
    return [goal.name for goal in proof.goals if judged(scope, goal, [proof]).verdict is Verdict.HOLDS]


def _spec_at_small_bounds(spec: Spec, symbolic_bounds: Collection[str]) -> Spec:
    """Return the spec at the small bounds with which a proof for all sizes begins.

    A custom protocol keeps its own bounds. Its proof is refused later, with the line of its spec.
    """
    table = traits_of(spec.protocol_source).bounds_table()
    return spec.changed({name: table.SMALL[name] for name in symbolic_bounds}) if table else spec


def _is_inductive(spec: Spec, symbolic_bounds: Collection[str], options: Options, clock: Clock) -> bool:
    """Whether induction proves the invariants at the small bounds."""
    # Staging runs the model's Python to get formulas. States may be larger here than a search could store, and whatever
    # the user's code prints goes to standard error.
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        protocol = _spec_at_small_bounds(spec, symbolic_bounds).full_protocol()
        _ = protocol.lemmas  # build the lemmas now, within this `with` block
        goals = protocol.selecting(spec.invariants).invariants
    # The prover yields a certificate after each round. The last has the `names` of all that it has proved.
    *_, certificate = certificates(protocol, goals, options, clock)
    return all(goal.name in certificate.names for goal in goals)


def _restate_for_all_sizes(
    small_result: Certification, proved_names: Collection[str], failures: Mapping[str, str]
) -> Certification:
    """Turn the result at small bounds into a result for all sizes, in which only the named claims stay proved."""

    def restate_claim(claim: Claim) -> Claim:
        # A claim that has failed at small bounds keeps that diagnosis, which says more than "unknown".
        if claim.name in proved_names or claim.status not in (Status.PROVED, Status.UNKNOWN):
            return claim
        return replace(claim, status=Status.UNKNOWN, step="", reason=failures.get(claim.name, ""))

    # `IN_DOMAINS` is the claim that all values stay in range, without which no other claim counts as proved.
    return replace(
        small_result,
        invariants=tuple(map(restate_claim, small_result.invariants)),
        lemmas=tuple(map(restate_claim, small_result.lemmas)),
        in_domains=bool(proved_names),
        obstacle=failures.get(IN_DOMAINS, ""),
        steps=0,  # the report must not count the steps of the small proof as checked for all sizes
    )

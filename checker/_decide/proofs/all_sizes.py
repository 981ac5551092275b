"""Implements `tidegauge certify --all-sizes`, an inductive proof for any number of records and epochs.

An ordinary check shows that an invariant holds with, say, three replicas, two records and three epochs. This proof
keeps the three replicas, but makes the other bounds symbolic: unknown integers, so that it covers every value.

`certify_all_sizes` first proves the invariants at small bounds, and then with the symbolic ones
(`_core/prove/all_sizes/`). If the first proof fails, it is diagnosed like any proof at fixed bounds (`claims.py`), and
a search looks for a real counterexample. The result is a `Certification`, which has a `Claim` with the status of each
invariant and lemma. It is updated after each stage, so that Ctrl-C or a time limit returns what is known by then.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import InductiveProof, judged
from tidegauge.checker._core.prove.all_sizes.attempt import AllSizesAttempt
from tidegauge.checker._core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.checker._core.prove.rounds import certificates
from tidegauge.checker._core.results.certify.result import Certification, Claim, Status
from tidegauge.checker._decide.methods.sizes.proof_setup import start_proof
from tidegauge.checker._decide.plans.certify import REFUTATION
from tidegauge.checker._decide.proofs.claims import (
    add_counterexamples,
    add_vacuity_warnings,
    diagnose_failures,
    for_proof,
    initial_certification,
    is_hopeless,
    update_certification,
    want_no_audit,
)
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import lifted_bounds
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of, prints_aside, sized_for_proofs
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

    The replicas and min.insync.replicas stay as they are, and so do the `COUNTS` (`crashes` and `losses`) if they are 0
    or among the `fixed_bounds`. If those two are `inherited` from a base spec, they become symbolic only if every
    invariant is then inductive at the small bounds. Raises `ModelError` for an action or selected invariant that needs
    the value of a bound.
    """
    want_no_audit(options)
    _reject_fixed_sizes(spec, fixed_bounds)
    clock = options.clock(observer)
    may_be_symbolic = lifted_bounds(spec, fixed_bounds)
    inherited_counts = (name for name in COUNTS if name in inherited and name not in spec.unbounded)
    still_fixed = tuple(name for name in inherited_counts if name in may_be_symbolic)
    symbolic_bounds = tuple(name for name in may_be_symbolic if name not in still_fixed)
    spec = spec.window()  # gives each unbounded bound a number
    certification = replace(initial_certification(spec, clock), any_size=symbolic_bounds, inherited=still_fixed)
    tell_plan(observer, "… Proof at small bounds\n· Proof for all sizes")
    try:
        if still_fixed and _is_inductive(spec, may_be_symbolic, options, clock):
            symbolic_bounds = may_be_symbolic
            certification = replace(certification, any_size=may_be_symbolic, inherited=())
        with solver_tuning():
            with clock.phase("staging"), sized_for_proofs(), prints_aside():
                certification = replace(certification, spec=_spec_at_small_bounds(spec, symbolic_bounds))
            attempt = start_proof(certification.spec, symbolic_bounds, options, clock, SolverContext(seed, on_refuted))
            certificate = attempt.small_bounds_proof[0]  # the other half of the pair is its protocol
            scope = Scope.of_any(symbolic_bounds, certification.spec)
            small_proof = InductiveProof.of(*attempt.small_bounds_proof, certification.spec)
            small_result = update_certification(certification, attempt.protocol, certificate, [small_proof])
            # Nothing is proved for all sizes yet, so an interruption from here on must report no claim as proved.
            certification = _restate_for_all_sizes(small_result, (), attempt.failures)
            holds_at_small = _is_safety_proved(small_result)
            tell_plan(observer, f"{'✓' if holds_at_small else '✗'} Proof at small bounds\n… Proof for all sizes")
            proved_names = _finish_proof(attempt, certification.spec, scope)
            certification = _restate_for_all_sizes(small_result, proved_names, attempt.failures)
            steps_checked, all_steps = attempt.step_counts
            certification = replace(certification, steps=all_steps, steps_checked=steps_checked)
        if not diagnose:
            return certification
        check = for_proof(certification.spec, options, clock)
        if certification.is_proved:
            return add_vacuity_warnings(certification, check)
        # A lemma that cannot be stated with symbolic bounds explains the failure already.
        if not (holds_at_small or attempt.untranslatable_lemmas):
            certification = diagnose_failures(certification, check, certificate)
        if holds_at_small or is_hopeless(certification):
            return certification
        return add_counterexamples(certification, check.run_plan(REFUTATION))
    except KeyboardInterrupt as interruption:
        return replace(certification, stopped=reason_of(interruption))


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
    # Only `judged` may say that a property holds. It tests that the proof covers `scope`, the sizes that were asked
    # for.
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
        steps=0,
    )

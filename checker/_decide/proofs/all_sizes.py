"""A proof for all sizes of a spec, as a `Certification`.

This is `certify --all-sizes`. It proves the invariants at small bounds, and then with the *lifted* bounds unknown
(`_core/prove/all_sizes/attempt.py`). If the first proof fails, it is diagnosed like one at fixed bounds (`claims.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Inductive, judged
from tidegauge.checker._core.prove.all_sizes.attempt import Attempt
from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.checker._core.prove.rounds import certificates
from tidegauge.checker._core.results.certify.result import Certification, Claim, Status
from tidegauge.checker._decide.methods.sizes.attempt import attempt_at
from tidegauge.checker._decide.plans.certify import REFUTATION
from tidegauge.checker._decide.proofs.claims import (
    diagnosed,
    for_proof,
    is_hopeless,
    nothing_proved,
    updated,
    want_no_audit,
    with_actions,
    with_refutations,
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
    kept: Collection[str] = (),
    seed: int = 0,
    on_refuted: Callable[[str], None] | None = None,
    inherited: Collection[str] = (),
) -> Certification:
    """Try to prove the spec's invariants for any number of records and epochs. Otherwise it is like `certify`.

    The replicas and min.insync.replicas stay as they are, and so do the bounds `crashes` and `losses` if they are 0 or
    `kept`. If they are `inherited` from a base spec, they are lifted only if every invariant is then inductive at the
    small bounds. Raises `ModelError` for an action or selected invariant that needs the value of a bound."""
    want_no_audit(options)
    for name in SIZES:
        if name in kept and name not in spec.unbounded:
            what = f"a proof for all sizes takes no number for {name}"
            raise UsageError(what, instead=f"Leave out {option_of(name)}")
    clock = options.clock(observer)
    liftable = lifted_bounds(spec, kept)
    from_base = (name for name in COUNTS if name in inherited and name not in spec.unbounded)
    still_fixed = tuple(name for name in from_base if name in liftable)
    lifted = tuple(name for name in liftable if name not in still_fixed)
    spec = spec.window()
    # `found` is updated after each stage, so that Ctrl-C or a time limit returns what is known by then.
    found = replace(nothing_proved(spec, clock), any_size=lifted, inherited=still_fixed)
    tell_plan(observer, "… Proof at small bounds\n· Proof for all sizes")
    try:
        if still_fixed and _is_inductive(spec, liftable, options, clock):
            lifted = liftable
            found = replace(found, any_size=liftable, inherited=())
        with tuned():
            with clock.phase("staging"), sized_for_proofs(), prints_aside():
                found = replace(found, spec=_at_small_bounds(spec, lifted))
            attempt = attempt_at(found.spec, lifted, options, clock, Context(seed, on_refuted))
            certificate = attempt.small[0]
            scope = Scope.of_any(lifted, found.spec)
            small = updated(found, attempt.protocol, certificate, [Inductive.of(*attempt.small, found.spec)])
            found = _for_all_sizes(small, (), attempt.failures)
            holds_at_small = small.in_domains and all(each.status is Status.LIVENESS for each in small.unproved)
            tell_plan(observer, f"{'✓' if holds_at_small else '✗'} Proof at small bounds\n… Proof for all sizes")

            holding = _proved_by(attempt, found.spec, scope)
            found = _for_all_sizes(small, holding, attempt.failures)
            steps_checked, all_steps = attempt.steps
            found = replace(found, steps=all_steps, steps_checked=steps_checked)
        if not diagnose:
            return found
        check = for_proof(found.spec, options, clock)
        if found.is_proved:
            return with_actions(found, check)
        if not (holds_at_small or attempt.formless_lemmas):  # a lemma without a symbolic form is cause enough
            found = diagnosed(found, check, certificate)
        if holds_at_small or is_hopeless(found):
            return found
        return with_refutations(found, check.run_plan(REFUTATION))
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))


def _proved_by(attempt: Attempt, spec: Spec, scope: Scope) -> list[str]:
    """Run the proof for all sizes to its end, and return the claims that hold in this scope."""
    list(attempt.failed_steps())
    if attempt.certificate is None:
        return []
    proof = Inductive.for_all_sizes(attempt.certificate, spec)
    return [each.name for each in proof.goals if judged(scope, each, [proof]).verdict is Verdict.HOLDS]


def _at_small_bounds(spec: Spec, lifted: Collection[str]) -> Spec:
    """Return the spec at the small bounds with which a proof for all sizes begins.

    A custom protocol keeps its own. Its proof is refused later, with the line of its spec."""
    table = traits_of(spec.protocol_source).bounds_table()
    return spec.changed({name: table.SMALL[name] for name in lifted}) if table else spec


def _is_inductive(spec: Spec, lifted: Collection[str], options: Options, clock: Clock) -> bool:
    """Whether induction proves the invariants at the small bounds."""
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        protocol = _at_small_bounds(spec, lifted).full_protocol()
        _ = protocol.lemmas  # stages them, within this phase
        goals = protocol.selecting(spec.invariants).invariants
    *_, last = certificates(protocol, goals, options, clock)
    return all(each.name in last.names for each in goals)


def _for_all_sizes(small: Certification, proved: Collection[str], failures: Mapping[str, str]) -> Certification:
    """Turn the result at small bounds into one for all sizes, in which only the `proved` claims stay proved."""

    def claim(each: Claim) -> Claim:
        if each.name in proved or each.status not in (Status.PROVED, Status.UNKNOWN):
            return each
        return replace(each, status=Status.UNKNOWN, step="", reason=failures.get(each.name, ""))

    return replace(
        small,
        invariants=tuple(map(claim, small.invariants)),
        lemmas=tuple(map(claim, small.lemmas)),
        in_domains=bool(proved),
        obstacle=failures.get(IN_DOMAINS, ""),
        steps=0,
    )

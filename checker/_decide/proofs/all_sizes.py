"""A proof for all sizes of a spec, as a `Certification`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_plan
from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Inductive, judged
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
    """As `certify`. The replicas and min.insync.replicas stay as they are, and so do crashes and losses that are 0 or
    `kept`. `inherited` ones stay, for every invariant, only if the proof of any one fails without them. Raises
    `ModelError` for an action or selected invariant that needs the value of a bound."""
    want_no_audit(options)
    for name in (name for name in SIZES if name in kept and name not in spec.unbounded):
        raise UsageError(f"a proof for all sizes takes no number for {name}", instead=f"Leave out {option_of(name)}")
    clock, widest = options.clock(observer), lifted_bounds(spec, kept)
    limits = tuple(name for name in COUNTS if name in inherited and name in widest and name not in spec.unbounded)
    lifted, spec = tuple(name for name in widest if name not in limits), spec.window()
    claims = tuple(Claim(name, Status.UNKNOWN) for name in spec.invariants)
    found = Certification(spec, claims, phases=clock.seconds, any_size=lifted, inherited=limits)
    tell_plan(observer, "… Proof at small bounds\n· Proof for all sizes")
    try:
        if limits and _is_inductive(spec, widest, options, clock):
            lifted, found = widest, replace(found, any_size=widest, inherited=())
        with tuned():
            with clock.phase("staging"), sized_for_proofs(), prints_aside():
                found = replace(found, spec=_at_small_bounds(spec, lifted))
            attempt = attempt_at(found.spec, lifted, options, clock, Context(seed, on_refuted))
            first, scope = attempt.small[0], Scope.of_any(lifted, found.spec)
            small = updated(found, attempt.protocol, first, [Inductive.of(*attempt.small, found.spec)])
            found = _for_all_sizes(small, (), attempt.failures)
            is_safe = small.in_domains and all(each.status is Status.LIVENESS for each in small.unproved)
            tell_plan(observer, f"{'✓' if is_safe else '✗'} Proof at small bounds\n… Proof for all sizes")
            list(attempt.failed_steps())
            proofs = [Inductive.for_all_sizes(attempt.certificate, found.spec)] if attempt.certificate else []
            verdicts = (judged(scope, each, proofs) for proof in proofs for each in proof.goals)
            holding = [each.name for each in verdicts if each.verdict is Verdict.HOLDS]
            found = _for_all_sizes(small, holding, attempt.failures)
            found = replace(found, steps=attempt.steps[1], steps_checked=attempt.steps[0])
        check = for_proof(found.spec, options, clock) if diagnose else None
        if check and found.is_proved:
            found = with_actions(found, check)
        elif check and not is_safe:
            found = found if attempt.formless_lemmas else diagnosed(found, check, first)
            found = found if is_hopeless(found) else with_refutations(found, check.run_plan(REFUTATION))
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
    return found


def _at_small_bounds(spec: Spec, lifted: Collection[str]) -> Spec:
    """A custom protocol keeps its own. Its proof is refused later, with the line of its spec."""
    table = traits_of(spec.protocol_source).bounds_table()
    return spec.changed({name: table.SMALL[name] for name in lifted}) if table else spec


def _is_inductive(spec: Spec, lifted: Collection[str], options: Options, clock: Clock) -> bool:
    """At the small bounds, with which a proof for all sizes begins."""
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        protocol = _at_small_bounds(spec, lifted).full_protocol()
        _, goals = protocol.lemmas, protocol.selecting(spec.invariants).invariants
    *_, last = certificates(protocol, goals, options, clock)
    return all(each.name in last.names for each in goals)


def _for_all_sizes(small: Certification, proved: Collection[str], failures: Mapping[str, str]) -> Certification:
    """Nothing that holds at small bounds stays proved unless it is among those that are for all sizes."""

    def claim(each: Claim) -> Claim:
        if each.name in proved or each.status not in (Status.PROVED, Status.UNKNOWN):
            return each
        return replace(each, status=Status.UNKNOWN, step="", reason=failures.get(each.name, ""))

    invariants, lemmas = (tuple(map(claim, each)) for each in (small.invariants, small.lemmas))
    obstacle = failures.get(IN_DOMAINS, "")
    return replace(small, invariants=invariants, lemmas=lemmas, in_domains=bool(proved), obstacle=obstacle, steps=0)

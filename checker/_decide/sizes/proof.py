"""A proof for all sizes: an ordinary one at small bounds selects the lemmas, which are then proved without bounds."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from tidegauge.checker._decide.claims import (
    diagnosed,
    for_proof,
    is_hopeless,
    updated,
    want_no_audit,
    with_actions,
    with_refutations,
)
from tidegauge.checker._decide.evidence import Inductive, Scope, judged
from tidegauge.checker._decide.plans import REFUTE
from tidegauge.checker.certify.result import Certification, Claim, Status
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import SILENT, Clock, Observer
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.outcome import InvariantOutcome
from tidegauge.checker.prove._all_sizes.audit import Audit
from tidegauge.checker.prove._all_sizes.finite import Finite
from tidegauge.checker.prove._all_sizes.proof import Induction
from tidegauge.checker.prove._all_sizes.solver import Context, tuned
from tidegauge.checker.prove._all_sizes.system import System
from tidegauge.checker.prove._internal.rounds import certificates
from tidegauge.checker.prove.induction import IN_DOMAINS, InductionCertificate
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.symbolic import lifted_bounds, staged_above, symbolic_form
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of, prints_aside, sized_for_proofs
from tidegauge.checker.verdict import Verdict
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language._symbolic import Form, Predicate
from tidegauge.model.language.marks import Role
from tidegauge.model.language.protocol import Predicate as Staged

#: Where the two stagings are compared, and lemmas and premises selected. Too small a size costs a proof, no more.
SMALL: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}


def certify_all_sizes(
    spec: Spec,
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    diagnose: bool = True,
    kept: Collection[str] = (),
    seed: int = 0,
    on_refuted: Callable[[str], None] | None = None,
    inherited: Collection[str] = (),
    verdicts: dict[str, InvariantOutcome] | None = None,
) -> Certification:
    """As `certify`. The replicas and min.insync.replicas stay as they are, and so do crashes and losses that are 0 or
    `kept`. `inherited` ones stay, for every invariant, only if the proof of any one fails without them. Raises
    `ModelError` for an action or selected invariant that needs the value of a bound. `verdicts` is filled in."""
    want_no_audit(options)
    for name in (name for name in SIZES if name in kept and name not in spec.unbounded):
        raise UsageError(f"a proof for all sizes takes no number for {name}", instead=f"Leave out {option_of(name)}")
    clock, widest = options.clock(observer), lifted_bounds(spec, kept)
    limits = tuple(name for name in COUNTS if name in inherited and name in widest and name not in spec.unbounded)
    lifted, spec = tuple(name for name in widest if name not in limits), spec.window()
    claims = tuple(Claim(name, Status.UNKNOWN) for name in spec.invariants)
    found = Certification(spec, claims, phases=clock.seconds, any_size=lifted, inherited=limits)
    try:
        if limits and _is_inductive(spec, widest, options, clock):
            lifted, found = widest, replace(found, any_size=widest, inherited=())
        with tuned():
            with clock.phase("staging"), sized_for_proofs(), prints_aside():
                found = replace(found, spec=spec.changed({name: SMALL[name] for name in lifted}))
                form, _ = symbolic_form(found.spec, {*spec.all_bounds()} - {*lifted})
                attempt = _Attempt(found.spec, form, options, clock, Context(seed, on_refuted))
            with clock.phase("comparing stagings"):
                attempt.audit(lifted)
            first, hypothesis = attempt.at_small_bounds()
            small = updated(found, attempt.protocol, first, attempt.bounded)
            found = _for_all_sizes(small, (), attempt.failures)
            proved = attempt.proved(first, hypothesis)
            judgement = attempt.judged(proved, lifted)
            holding = [name for name, each in judgement.items() if each.verdict is Verdict.HOLDS]
            found = _for_all_sizes(small, holding, attempt.failures)
            if verdicts is not None:
                verdicts.update(judgement)
            found = replace(found, steps=attempt.steps[1], steps_checked=attempt.steps[0])
        inquiry = for_proof(found.spec, options, clock) if diagnose else None
        if inquiry and found.is_proved:
            found = with_actions(found, inquiry)
        elif inquiry and not small.is_proved:
            found = found if attempt.lacks_lemmas else diagnosed(found, inquiry, first)
            found = found if is_hopeless(found) else with_refutations(found, inquiry.pursue(REFUTE))
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
    return found


def _is_inductive(spec: Spec, lifted: Collection[str], options: Options, clock: Clock) -> bool:
    """At the small bounds, with which a proof for all sizes begins."""
    with clock.phase("staging"), sized_for_proofs(), prints_aside():
        protocol = spec.changed({name: SMALL[name] for name in lifted}).full_protocol()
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


class _Attempt:
    """`failures` says why a claim was given up, and `steps` how many of how many were checked."""

    def __init__(self, spec: Spec, form: Form, options: Options, clock: Clock, context: Context) -> None:
        self._spec, self._options, self._clock, self._context = spec, options, clock, context
        self.protocol = protocol = spec.full_protocol()
        self._goals = protocol.selecting(spec.invariants).invariants
        self._system = System(form)
        self._finite = Finite(self._system, protocol, spec.all_bounds())
        self._symbolic: dict[str, Predicate] = {each.name: self._staged(each) for each in self._goals}
        self.failures: dict[str, str] = {}
        self.steps = (0, 0)
        self.bounded: list[Inductive] = []
        for each in (*protocol.lemmas, *protocol.invariants):
            try:
                self._symbolic[each.name] = self._symbolic.get(each.name) or self._staged(each)
            except ModelError as error:
                self.failures[each.name] = f"needs bounds{f' at {error.where.portable}' if error.where else ''}"
        self.lacks_lemmas = any(each.name in self.failures for each in protocol.lemmas)

    def _staged(self, ordinary: Staged) -> Predicate:
        form = self._system.form
        marked = next(
            (each for each in form.functions if each.name == ordinary.name and each.role is not Role.WITNESS), None
        )
        if marked is None or isinstance(ordinary, StepInvariant):
            what = f"{ordinary.name} is about steps, and a proof for all sizes takes only invariants of one state"
            raise ModelError(what, where=ordinary.place, instead="Select others with --invariant")
        predicate = form.predicate(marked)
        self._system.holds(predicate)
        return predicate

    def audit(self, lifted: Collection[str]) -> None:
        """A lemma that differs between the stagings is given up. Anything else that does is an error."""
        above = Audit(self._system, partial(staged_above, self._spec, lifted), min(SMALL[name] for name in lifted))
        if self._spec.code:
            above.steps()
        self._finite.audit()
        for each in self._goals:
            self._audit(each)
            if self._spec.code:
                above.claim(self._symbolic[each.name])
        for each in (each for each in self.protocol.lemmas if each.name not in self.failures):
            try:
                self._audit(each)
                if not (each.place and each.place.is_ours):
                    above.claim(self._symbolic[each.name])
            except ModelError:
                self.failures[each.name] = "differs between the stagings"

    def _audit(self, claim: Staged) -> None:
        self._finite.audit_claim(claim.name, claim.place, self._system.holds(self._symbolic[claim.name]), claim.expr)

    def at_small_bounds(self) -> tuple[InductionCertificate, list[str]]:
        """What is proved there without the failures, and which of it is the induction hypothesis."""
        protocol, failures = self.protocol, self.failures
        left = replace(
            protocol,
            lemma_sources=tuple(each for each in protocol.lemma_sources if each().name not in failures),
            invariants=tuple(each for each in protocol.invariants if each.name not in failures),
        )
        goals = [each for each in self._goals if each.name not in failures]
        first, *more = certificates(left, goals, self._options, self._clock)
        last, implied = [first, *more][-1], {each.name for each in goals if each.name in first.names}
        self.bounded = [Inductive.of(last, left, self._spec)]
        return last, [name for name in last.names if name not in implied]

    def judged(self, proved: Collection[str], lifted: tuple[str, ...]) -> dict[str, InvariantOutcome]:
        """The verdict on each lemma and goal, for any values of the `lifted` bounds."""
        scope = Scope.of(self.protocol, replace(self._spec, unbounded=lifted))
        claims = (*self.protocol.lemmas, *self._goals)
        proof = Inductive(scope, [each for each in claims if each.name in proved], in_domains=True)
        return {each.name: replace(judged(scope, each, [proof]), _bounds=scope.bounds) for each in claims}

    def proved(self, certificate: InductionCertificate, hypothesis: list[str]) -> list[str]:
        """Gives up the first claim that a step is not shown to preserve, and starts again with the others."""
        step = ""
        while certificate.in_domains and IN_DOMAINS not in self.failures:
            with self._clock.phase("proving for all sizes"):
                claims = [self._symbolic[name] for name in hypothesis]
                induction = Induction(self._finite, self._context, claims, self._options.symmetry != "off")
                goals = [each.name for each in self._goals if each.name in certificate.names]
                for name in goals:
                    if name not in hypothesis and not induction.implies(self._symbolic[name]):
                        self.failures[name] = "not shown to follow from the lemmas"
                    elif not induction.defines(self._symbolic[name]):
                        self.failures[name] = "may read a missing key or offset"
                if not (goals := [name for name in goals if name not in self.failures]):
                    break
                failure = next(induction.failures(self._clock.observer, step, self._options.workers), None)
                if failure is None:
                    self.steps = len(induction.steps), len(self._system.steps)
                    return [name for name in (*hypothesis, *goals) if name not in self.failures]
            self.failures[failure.name], step = f"not shown for all sizes after {failure.step}", failure.step
            if failure.name != IN_DOMAINS:
                certificate, hypothesis = self.at_small_bounds()
                for name in (name for name in goals if name not in certificate.names):
                    self.failures.setdefault(name, f"needs {failure.name}")
        return []

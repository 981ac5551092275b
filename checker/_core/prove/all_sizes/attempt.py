"""A whole proof for all sizes: one at small bounds selects the lemmas, which are then proved without bounds."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.proof import Advice, Failure, Induction
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.induction import IN_DOMAINS, InductionCertificate
from tidegauge.checker._core.prove.rounds import certificates
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language._symbolic import Predicate
from tidegauge.model.language.marks import Role
from tidegauge.model.language.protocol import Predicate as Staged
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class SizelessCertificate:
    """What is `proved`, with no value outside its domain, whatever the `unknown` bounds are. The symbolic form was
    audited against the protocol with this content hash. Only `Attempt` makes one."""

    model_hash: str
    unknown: tuple[str, ...]
    proved: tuple[Staged, ...]


def _redundant(
    protocol: Protocol, first: InductionCertificate, last: InductionCertificate, goals: Sequence[Staged]
) -> set[str]:
    """The readings of a lemma that another one implies, and the goals that the lemmas do. They would only cost time."""
    now, found = arbitrary(protocol.cells), set[str]()
    later = [each for each in last.proved if each.name not in first.names]
    with SatSolver(now) as solver:
        solver.assume(now.holds(first.invariant))
        for claim in later:
            lemma = claim.name.partition(" ")[0]
            others = [e for e in later if e is not claim and e.name not in found and e not in goals]
            premises = (now.holds(e.expr) for e in others if claim in goals or e.name.partition(" ")[0] == lemma)
            if solver.prove_each(now.holds(claim.expr), premises) == Proved():
                found.add(claim.name)
    return found


class Attempt:
    """`failures` says why a claim was given up, and `steps` how many of how many were checked."""

    #: The latest proof at small bounds, and the protocol without the claims that were given up.
    small: tuple[InductionCertificate, Protocol]
    advice = Advice()
    #: The actions of a machine that equal the original's.
    unreached: Collection[str] = ()
    #: The latest claim that a step was not shown to preserve.
    failure: Failure

    def __init__(
        self,
        finite: Finite,
        unknown: tuple[str, ...],
        goals: Sequence[str],
        options: Options,
        clock: Clock,
        context: Context,
    ) -> None:
        self._unknown, self._options, self._clock, self._context = unknown, options, clock, context
        self.protocol = protocol = finite.protocol
        self._goals, self._system, self._finite = protocol.selecting(goals).invariants, finite.system, finite
        self._symbolic: dict[str, Predicate] = {each.name: self._staged(each) for each in self._goals}
        self.failures: dict[str, str] = {}
        self.steps = (0, 0)
        self.certificate: SizelessCertificate | None = None
        self._audited: set[str] = set()
        for each in (*protocol.lemmas, *protocol.invariants):
            self._has_form(each)
        self.formless_lemmas = [each.name for each in protocol.lemmas if each.name in self.failures]

    @property
    def system(self) -> System:
        return self._system

    def _has_form(self, claim: Staged) -> bool:
        try:
            self._symbolic[claim.name] = self._symbolic.get(claim.name) or self._staged(claim)
        except ModelError as error:
            self.failures[claim.name] = f"needs bounds{f' at {error.where.portable}' if error.where else ''}"
        return claim.name not in self.failures

    def _staged(self, ordinary: Staged) -> Predicate:
        form = self._system.form
        marked = next(
            (each for each in form.functions if each.name == ordinary.name and each.role is not Role.WITNESS), None
        )
        if marked is None and ordinary.name in (readings := form.readings()):
            marked, mechanisms = readings[ordinary.name]
            form = replace(form, mechanisms=mechanisms)
        if marked is None or isinstance(ordinary, StepInvariant):
            what = f"{ordinary.name} is about steps, and a proof for all sizes takes only invariants of one state"
            raise ModelError(what, where=ordinary.place, instead="Select others with --invariant")
        predicate = replace(form.predicate(marked), name=ordinary.name)
        self._system.holds(predicate)
        return predicate

    def audit(self, above: Audit, has_code: bool, with_lemmas: bool = True) -> None:
        """A lemma that differs between the stagings is given up. Anything else that does is an error. The symbolic form
        of a lemma serves the proof even if it is not audited, but the certificate then leaves that lemma out."""
        if has_code:
            above.steps()
        self._finite.audit(without=above.unreached)
        for each in self._goals:
            self._audit(each)
            if has_code and not (above.unreached and each.place and each.place.is_ours):
                above.claim(self._symbolic[each.name])
        if self._system.has_crowd:
            above.clusters(
                [self._symbolic[each.name] for each in self._goals if not (each.place and each.place.is_ours)]
            )
        for each in (each for each in self.protocol.lemmas if with_lemmas and each.name not in self.failures):
            try:
                self._audit(each)
                if not (each.place and each.place.is_ours):
                    above.claim(self._symbolic[each.name])
            except ModelError:
                self.failures[each.name] = "differs between the stagings"

    def _audit(self, claim: Staged) -> None:
        self._finite.audit_claim(claim.name, claim.place, self._system.holds(self._symbolic[claim.name]), claim.expr)
        self._audited.add(claim.name)

    def _readings(self) -> list[Staged]:
        names = self._system.form.readings()
        return [each for each in self.protocol._readings() if each.name in names and self._has_form(each)]

    def at_small_bounds(self) -> None:
        """What is proved there without the failures, and which of it is the induction hypothesis."""
        protocol, failures = self.protocol, self.failures
        left = replace(
            protocol,
            lemma_sources=tuple(each for each in protocol.lemma_sources if each().name not in failures),
            invariants=tuple(each for each in protocol.invariants if each.name not in failures),
            _readings=self._readings,
        )
        goals = [each for each in self._goals if each.name not in failures]
        first, *more = certificates(left, goals, self._options, self._clock)
        last, implied = [first, *more][-1], {each.name for each in goals if each.name in first.names}
        if first.dropped and self._system.form.readings():
            implied |= _redundant(left, first, last, goals)
        self.small, self._hypothesis = (last, left), [name for name in last.names if name not in implied]

    def failed_steps(self) -> Iterator[str]:
        """Gives up the first claim that a step is not shown to preserve, yields that step, and starts again with the
        others. If that ends in a proof, there is a `certificate`."""
        step, certificate, hypothesis = "", self.small[0], self._hypothesis
        while certificate.in_domains and IN_DOMAINS not in self.failures:
            with self._clock.phase("proving for all sizes"):
                claims = [self._symbolic[name] for name in hypothesis]
                symmetry = self._options.symmetry != "off"
                self.induction = induction = Induction(self._finite, self._context, claims, symmetry, self.advice)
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
                    names = [name for name in (*hypothesis, *goals) if name not in self.failures]
                    proved = tuple(e for e in certificate.proved if e.name in names and e.name in self._audited)
                    self.certificate = SizelessCertificate(self.protocol.content_hash, self._unknown, proved)
                    return
            self.failures[failure.name], step = f"not shown for all sizes after {failure.step}", failure.step
            self.failure = failure
            yield step
            if failure.name != IN_DOMAINS:
                self.at_small_bounds()
                certificate, hypothesis = self.small[0], self._hypothesis
                for name in (name for name in goals if name not in certificate.names):
                    self.failures.setdefault(name, f"needs {failure.name}")

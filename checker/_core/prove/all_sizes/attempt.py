"""A whole proof for all sizes: one at small bounds selects the lemmas, which are then proved without bounds."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.proof import Induction
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.induction import IN_DOMAINS, InductionCertificate
from tidegauge.checker._core.prove.rounds import certificates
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


class Attempt:
    """`failures` says why a claim was given up, and `steps` how many of how many were checked."""

    #: The latest proof at small bounds, and the protocol without the claims that were given up.
    small: tuple[InductionCertificate, Protocol]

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

    def audit(self, above: Audit, has_code: bool) -> None:
        """A lemma that differs between the stagings is given up. Anything else that does is an error."""
        if has_code:
            above.steps()
        self._finite.audit()
        for each in self._goals:
            self._audit(each)
            if has_code:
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

    def at_small_bounds(self) -> None:
        """What is proved there without the failures, and which of it is the induction hypothesis."""
        protocol, failures = self.protocol, self.failures
        left = replace(
            protocol,
            lemma_sources=tuple(each for each in protocol.lemma_sources if each().name not in failures),
            invariants=tuple(each for each in protocol.invariants if each.name not in failures),
            _readings=tuple,  # they have no symbolic form
        )
        goals = [each for each in self._goals if each.name not in failures]
        first, *more = certificates(left, goals, self._options, self._clock)
        last, implied = [first, *more][-1], {each.name for each in goals if each.name in first.names}
        self.small, self._hypothesis = (last, left), [name for name in last.names if name not in implied]

    def failed_steps(self) -> Iterator[str]:
        """Gives up the first claim that a step is not shown to preserve, yields that step, and starts again with the
        others. If that ends in a proof, there is a `certificate`."""
        step, certificate, hypothesis = "", self.small[0], self._hypothesis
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
                    names = [name for name in (*hypothesis, *goals) if name not in self.failures]
                    proved = tuple(each for each in certificate.proved if each.name in names)
                    self.certificate = SizelessCertificate(self.protocol.content_hash, self._unknown, proved)
                    return
            self.failures[failure.name], step = f"not shown for all sizes after {failure.step}", failure.step
            yield step
            if failure.name != IN_DOMAINS:
                self.at_small_bounds()
                certificate, hypothesis = self.small[0], self._hypothesis
                for name in (name for name in goals if name not in certificate.names):
                    self.failures.setdefault(name, f"needs {failure.name}")

"""A whole proof for all sizes: one at small bounds selects the lemmas, which are then proved without bounds.

A *claim* is a lemma or an invariant, and the *goals* are the invariants that the user has selected. Each claim is
staged twice: as an expression at small bounds (`Staged`), and with unknown bounds (`Predicate`, its *symbolic form*).

1. `audit` checks that the two stagings agree at small bounds.
2. `at_small_bounds` finds by SAT which claims are inductive there. They become the induction hypothesis.
3. `failed_steps` asks z3 whether each step preserves the hypothesis for all sizes. If one claim fails, it is *given
   up*, and steps 2 and 3 are repeated without it.

A *reading* is a variant of a lemma, which is tried if that one fails. *History* is further variables that lemmas may
speak of, and the *plain* protocol is the one without them. In a *crowd*, the number of replicas is unknown too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.all_sizes.audit import Audit
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.proof import Advice, Failure, Induction
from tidegauge.checker._core.prove.all_sizes.solver import Context
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.erasure import align
from tidegauge.checker._core.prove.induction import IN_DOMAINS, InductionCertificate
from tidegauge.checker._core.prove.places import is_ours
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
    """The claims that are `proved` for all values of the `unknown` bounds, with no value outside its domain.

    The symbolic form was audited against the protocol with this content hash. Only `Attempt` makes one.
    """

    model_hash: str
    unknown: tuple[str, ...]
    proved: tuple[Staged, ...]


def _redundant(
    protocol: Protocol, first: InductionCertificate, last: InductionCertificate, goals: Sequence[Staged]
) -> set[str]:
    """Return the names of the claims that `last` adds to `first`, and that would only cost time in the hypothesis.

    These are the goals that the lemmas imply, and each reading (variant) of a lemma that its other readings imply.
    """
    now = arbitrary(protocol.cells)
    redundant: set[str] = set()
    later = [each for each in last.proved if each.name not in first.names]
    with SatSolver(now) as solver:
        solver.assume(now.holds(first.invariant))
        for claim in later:
            others = [each for each in later if each is not claim and each.name not in redundant and each not in goals]
            # A goal may follow from any of the lemmas, but a reading only from those of its own lemma.
            if claim not in goals:
                others = [each for each in others if _lemma_of(each) == _lemma_of(claim)]
            premises = (now.holds(each.expr) for each in others)
            if solver.prove_each(now.holds(claim.expr), premises) == Proved():
                redundant.add(claim.name)
    return redundant


def _lemma_of(reading: Staged) -> str:
    """Return the name of the lemma that this is a reading of: the first word of its own."""
    return reading.name.partition(" ")[0]


class Attempt:
    """One attempt to prove some goals for all sizes. Call `audit`, `at_small_bounds` and `failed_steps`, in that order.

    `failures` says for each claim that was given up why it was. After a proof, `steps` has the number of steps that
    were checked, and the number of all steps.
    """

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
        self._unknown = unknown
        self._options = options
        self._clock = clock
        self._context = context
        self._finite = finite
        self._system = finite.system
        self.protocol = protocol = finite.protocol
        self._goals = protocol.selecting(goals).invariants
        # A goal without a symbolic form is an error. Any other claim without one is only given up.
        self._symbolic: dict[str, Predicate] = {each.name: self._staged(each) for each in self._goals}
        self.failures: dict[str, str] = {}
        self.steps = (0, 0)
        self.certificate: SizelessCertificate | None = None
        self._audited: set[str] = set()  # the names of the claims whose two stagings agree
        self._plain = self  # the attempt whose protocol the certificate is about
        for each in (*protocol.lemmas, *protocol.invariants):
            self._has_form(each)
        self.formless_lemmas = [each.name for each in protocol.lemmas if each.name in self.failures]

    @property
    def finite(self) -> Finite:
        """The two stagings that were audited. They have no history."""
        return self._plain._finite

    def _has_form(self, claim: Staged) -> bool:
        """Stage the claim with unknown bounds, or give it up if that fails. Return whether it can still be used."""
        if claim.name not in self._symbolic:
            try:
                self._symbolic[claim.name] = self._staged(claim)
            except ModelError as error:
                place = f" at {error.where.portable}" if error.where else ""
                self.failures[claim.name] = f"needs bounds{place}"
        return claim.name not in self.failures

    def _staged(self, ordinary: Staged) -> Predicate:
        """Return the symbolic form of a claim. Raises `ModelError` if it has none."""
        form = self._system.form
        claims = (each for each in form.functions if each.role is not Role.WITNESS)
        marked = next((each for each in claims if each.name == ordinary.name), None)
        if marked is None and ordinary.name in (readings := form.readings()):
            # A reading, which is a variant of a lemma, comes with the mechanisms to stage it with.
            marked, mechanisms = readings[ordinary.name]
            form = replace(form, mechanisms=mechanisms)
        if marked is None or isinstance(ordinary, StepInvariant):
            what = f"{ordinary.name} is about steps, and a proof for all sizes takes only invariants of one state"
            raise ModelError(what, where=ordinary.place, instead="Select others with --invariant")
        predicate = replace(form.predicate(marked), name=ordinary.name)
        self._system.holds(predicate)  # raises now if it has no formula
        return predicate

    def audit(self, above: Audit, has_code: bool, with_lemmas: bool = True) -> None:
        """Check that the symbolic form agrees with ordinary staging, and for a user's code at larger bounds too.

        `above` makes the audits at larger bounds, and `has_code` says that the user has written some of the rules.

        A lemma that differs is given up. Anything else that does raises `ModelError`. A lemma that is not audited still
        serves the proof, since its symbolic form is proved inductive, but the certificate leaves it out.
        """
        if has_code:
            above.steps()
        self._finite.audit(without=above.unreached)
        for each in self._goals:
            self._audit(each)
            # Only a machine that was compared with its original has `unreached` actions.
            is_unedited = above.unreached and is_ours(each.place)
            if has_code and not is_unedited:
                above.claim(self._symbolic[each.name])
        if self._system.has_crowd:
            above.clusters([self._symbolic[each.name] for each in self._goals if not is_ours(each.place)])
        if not with_lemmas:
            return
        for each in self.protocol.lemmas:
            if each.name in self.failures:
                continue
            try:
                self._audit(each)
                if not is_ours(each.place):
                    above.claim(self._symbolic[each.name])
            except ModelError:
                self.failures[each.name] = "differs between the stagings"

    def take_audit(self, plain: Attempt) -> None:
        """Take the place of `audit` for a protocol with history. `plain` is the audited attempt without it.

        The certificate is then about the plain protocol, and has only the goals.
        """
        align(plain._system, self._system)
        for goal in self._goals:
            if plain._meaning(goal.name) != self._meaning(goal.name):
                raise ModelError(f"the history that the proof adds changes {goal.name}")
        self._audited = plain._audited & {each.name for each in self._goals}
        self._plain = plain
        self.unreached = plain.unreached

    def _meaning(self, name: str) -> str:
        """Return a digest of a claim's formula, and of the condition under which it is defined."""
        claim = self._symbolic[name]
        system = self._system
        return system.stored.of(system.holds(claim), system.holds(replace(claim, term=claim.is_defined)))

    def _audit(self, claim: Staged) -> None:
        self._finite.audit_claim(claim.name, claim.place, self._system.holds(self._symbolic[claim.name]), claim.expr)
        self._audited.add(claim.name)

    def _readings(self) -> list[Staged]:
        """Return the readings of lemmas that have a symbolic form."""
        names = self._system.form.readings()
        return [each for each in self.protocol._readings() if each.name in names and self._has_form(each)]

    def at_small_bounds(self) -> None:
        """Prove at small bounds the claims that are not given up, and choose the induction hypothesis among them."""
        protocol = self.protocol
        failures = self.failures
        remaining = replace(
            protocol,
            lemma_sources=tuple(each for each in protocol.lemma_sources if each().name not in failures),
            invariants=tuple(each for each in protocol.invariants if each.name not in failures),
            _readings=self._readings,
        )
        goals = [each for each in self._goals if each.name not in failures]
        rounds = list(certificates(remaining, goals, self._options, self._clock))
        first = rounds[0]
        last = rounds[-1]
        # What other claims imply stays out of the hypothesis. `failed_steps` shows that such a goal follows from it.
        implied = {each.name for each in goals if each.name in first.names}
        if first.dropped and self._system.form.readings():
            implied |= _redundant(remaining, first, last, goals)
        self.small = last, remaining
        self._hypothesis = [name for name in last.names if name not in implied]

    def failed_steps(self) -> Iterator[str]:
        """Run the proof for all sizes, and yield each step at which it fails.

        The claim that the step is not shown to preserve is given up, and the proof starts again with the others. If
        that ends in a proof, there is a `certificate`.
        """
        step = ""  # the step that failed last, which is tried first
        small = self.small[0]
        hypothesis = self._hypothesis
        while small.in_domains and IN_DOMAINS not in self.failures:
            with self._clock.phase("proving for all sizes"):
                claims = [self._symbolic[name] for name in hypothesis]
                symmetry = self._options.symmetry != "off"
                self.induction = induction = Induction(self._finite, self._context, claims, symmetry, self.advice)
                goals = self._covered_goals(small, hypothesis)
                if not goals:
                    return
                failure = next(induction.failures(self._clock.observer, step, self._options.workers), None)
                if failure is None:
                    self.steps = len(induction.steps), len(self._system.steps)
                    names = [name for name in (*hypothesis, *goals) if name not in self.failures]
                    proved = tuple(each for each in small.proved if each.name in names and each.name in self._audited)
                    plain = self._plain
                    self.certificate = SizelessCertificate(plain.protocol.content_hash, plain._unknown, proved)
                    return
            step = failure.step
            self.failures[failure.name] = f"not shown for all sizes after {step}"
            self.failure = failure
            yield step
            # Other claims may have needed the one that was given up, so choose the hypothesis again.
            if failure.name != IN_DOMAINS:
                self.at_small_bounds()
                small = self.small[0]
                hypothesis = self._hypothesis
                for name in goals:
                    if name not in small.names:
                        self.failures.setdefault(name, f"needs {failure.name}")

    def _covered_goals(self, small: InductionCertificate, hypothesis: Sequence[str]) -> list[str]:
        """Return the goals that hold for all sizes if the hypothesis is inductive.

        Any other goal that is proved at small bounds is given up.
        """
        goals = [each.name for each in self._goals if each.name in small.names]
        for name in goals:
            if name not in hypothesis and not self.induction.implies(self._symbolic[name]):
                self.failures[name] = "not shown to follow from the lemmas"
            elif not self.induction.defines(self._symbolic[name]):
                self.failures[name] = "may read a missing key or offset"
        return [name for name in goals if name not in self.failures]

"""Holds the shared data and the verdict of one check of `Recoverability`.

A counterexample is a run to a stuck state, such as one in which no leader can ever be elected. The searches and proofs
are in `methods/recovery.py`, and a plan lists which of them to run. A `RecoveryCheck` goes through three steps:

1. `driver.py` creates it. `lossy_check` and a worker are two other sources of a proof.
2. While the invariants are being checked, `run_early` looks for a stuck state, which would save the rest of the work.
3. `decide_once` runs the full plan. Its methods read the cached properties here. They add their results to the
   inherited list `evidence`, or set `adopted_proof` or `stuck_beyond_bounds`. `_judge_evidence` makes that a verdict.

Recovery may take further elections. If the spec allows three epochs, a leaderless state in the third would look stuck
only because of that bound. The check therefore works in an extended protocol, which has spare epochs. A proof about it
counts only if it has every run of the spec's own protocol (`why_uncovered`).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, add_auxiliaries
from tidegauge.checker.checks.store import recall
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES, Auxiliaries
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof, Reached, judged
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES, CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.recovery import RECOVERABILITY, Recovery, recovery_of

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
    from tidegauge.checker.core.prove.induction import InductionCertificate
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
    from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

#: The errors that may end a plan of recovery without a verdict. None of them shows a stuck state.
RECOVERY_ERRORS: Final = (RecoveryNotProved, ModelFault, *BOUNDS_ERRORS)
#: The module that writes the cache entries. Cache keys include the hash of its source, and of all that it imports.
_CACHING_MODULE: Final = "tidegauge.checker.methods.recovery"


def fix_recovery_bounds(spec: Spec) -> Spec:
    """Return the spec at which to search and to plan. One that leaves its bounds open begins at its base bounds."""
    return replace(spec, method=AUTO, _is_unsized=False) if spec.method == ALL_SIZES or spec._is_unsized else spec


@dataclass
class RecoveryCheck(Group):
    """The check of `Recoverability`. Protocols are built on first use. Its plan may raise any of `RECOVERY_ERRORS`."""

    spec: Spec
    options: Options
    clock: Clock
    command: Command = field(default_factory=Command)
    #: Whether this is the check that a spare worker would begin.
    is_started_ahead: bool = field(default=False, kw_only=True)
    #: The same check on a network that loses every kind of message that the spec does not list as reliable.
    lossy_check: RecoveryCheck | None = field(default=None, kw_only=True)
    #: Whether to prove the stronger property in which new epochs for the same leader come first.
    renews_first: bool = field(default=False, kw_only=True)
    #: The proof of the invariants for all sizes, if there is one. A proof of recovery for all sizes builds on it.
    invariant_proof: InductiveProof | None = field(default=None, kw_only=True)
    #: The plans and lemmas of its proof within bounds, and the candidates that have failed for all sizes.
    candidate: CandidateProof | None = field(default=None, init=False)
    failed_candidates: list[CandidateProof] = field(default_factory=list, init=False)
    why_bounded: str = field(default="", init=False)  # why the last of those has failed
    #: Whether each clause has applied to one of the first samples.
    has_qualifying: bool = field(default=False, init=False)
    #: A proof by a worker or by `lossy_check`, which covers this check too.
    adopted_proof: InvariantOutcome | None = field(default=None, init=False)
    #: A run that gets stuck in the extended protocol, and that was not reproduced within the spec's own bounds.
    stuck_beyond_bounds: Reached | None = field(default=None, init=False)
    auxiliaries: Auxiliaries = field(default=NO_AUXILIARIES, init=False)
    # The verdict or error that `decide_once` repeats.
    _decision: InvariantOutcome | Exception | None = field(default=None, init=False)

    def adopt_invariants(self, proof: InductiveProof) -> None:
        self.invariant_proof = proof
        if self.lossy_check:
            self.lossy_check.adopt_invariants(proof)

    # What its methods share

    def get_property(self, protocol: Protocol) -> Recovery:
        recovery = recovery_of(protocol)
        return (recovery.renewing_first or recovery) if self.renews_first else recovery

    @cached_property
    def encodings(self) -> EncodingPair:
        """The protocol with the sizes unknown, as in the `invariant_proof`, and at its base bounds."""
        from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
        from tidegauge.checker.core.prove.all_sizes.system import System

        assert self.invariant_proof is not None
        certificate = self.invariant_proof.certificate
        assert certificate is not None
        fixed_bounds = {name for name, size in self.invariant_proof.scope.bounds if isinstance(size, int)}
        with self.clock.phase("staging"), prints_aside():
            form, _ = symbolic_form(self.spec, {*fixed_bounds, *CLUSTER})
            system = System(replace(form, hint_functions=()), self.options.kept())
            # A lemma that recovery adds must survive the same faults as the invariants.
            system.add_faults(certificate.undone, certificate.unedited_actions)
        return EncodingPair(system, self.base_check.protocol, self.spec.all_bounds())

    @cached_property
    def base_check(self) -> BoundedCheck:
        """The same question at the spec's bounds, without spare epochs. No plan runs on this check."""
        spec = fix_recovery_bounds(replace(self.spec, invariants=(), queries=()))
        spec = replace(spec, invariants=(RECOVERABILITY,), reachable=())
        return BoundedCheck.from_spec(spec, self.options, self.clock, self.command)

    @cached_property
    def extended_spec(self) -> Spec:
        """The spec with its bounds raised by the spare epochs."""
        spec = self.base_check.spec or self.spec
        bounds = spec.all_bounds()
        increments = dict(self.get_property(self.base_check.protocol).spare)
        for name in increments:
            if name not in bounds:
                message = f"{RECOVERABILITY} needs to raise the bound {name}, which this protocol lacks"
                raise UsageError(message, instead="Use a spec of the Kafka model, with custom mechanisms")
        return spec._resized({name: bounds[name] + increment for name, increment in increments.items()})

    @cached_property
    def extended_protocol(self) -> Protocol:
        with self.clock.phase("staging"), sized_for_proofs():
            protocol = self.extended_spec.protocol()
        return replace(protocol, progress=(self.get_property(protocol),)) if self.renews_first else protocol

    @cached_property
    def engine(self) -> RecoveryEngine:
        """The heuristic search for stuck states and for candidate proofs."""
        from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

        return RecoveryEngine(
            self.extended_protocol, self.options, self.clock, should_search=not self.was_searched_in_vain
        )

    @cached_property
    def lemmas(self) -> InductionCertificate:
        """The prover's record (certificate) of the handwritten lemmas that are inductive.

        An edit may break a shipped lemma as it is written. The protocol offers variants for that case.
        """
        from tidegauge.checker.core.prove.rounds import prove_with_options, retry_with_weaker_lemmas

        with self.clock.phase("proving lemmas"), prints_aside():
            protocol = self.extended_protocol
            prove = partial(prove_with_options, protocol, options=self.options, observer=self.clock.observer)
            if self.auxiliaries != NO_AUXILIARIES and (auxiliary_proof := self._prove_with_auxiliaries()):
                return prove((), given=auxiliary_proof)  # that has tried every lemma, so only symmetry is left to show
            certificate = retry_with_weaker_lemmas(protocol, prove(protocol.lemmas), prove)
            dropped_lemmas = [lemma for lemma in protocol.lemmas if lemma.name not in certificate.names]
            if dropped_lemmas and protocol._further_lemmas.variants():
                # With a variant to rely on, a dropped lemma may be provable after all.
                return prove([*dropped_lemmas, *protocol._further_lemmas.variants()], given=certificate)
            return certificate

    def _prove_with_auxiliaries(self) -> InductionCertificate | None:
        """Prove the extended protocol with the auxiliaries, and return what that shows of the protocol without them."""
        from tidegauge.checker.core.prove.induction import erase_history
        from tidegauge.checker.core.prove.rounds import certificates

        with sized_for_proofs():
            # Induction has no use for `Recoverability`, which is slow to stage.
            augmented = add_auxiliaries(replace(self.extended_spec, invariants=()), self.auxiliaries).full_protocol()
        # Keep the last round's certificate, and then remove the added variables from it.
        *_, certificate = certificates(augmented, augmented.invariants, self.options, self.clock)
        lemmas_by_name = {lemma.name: lemma for lemma in (*certificate.proved, *self.extended_protocol.lemmas)}
        return erase_history(self.extended_protocol, augmented, certificate, lemmas_by_name.values())

    def set_auxiliaries(self, auxiliaries: Auxiliaries) -> None:
        """Prove the lemmas with these auxiliaries from now on."""
        if auxiliaries != self.auxiliaries:
            self.auxiliaries = auxiliaries
            for property_name in ("lemmas", "why_uncovered"):  # forget these cached properties
                vars(self).pop(property_name, None)

    @cached_property
    def why_uncovered(self) -> str:
        """Why a proof about the extended protocol would not cover the spec's own protocol. Empty if it would."""
        from tidegauge.checker.core.prove.recovery_proof import find_coverage_gap

        with self.clock.phase("proving recovery"):
            return find_coverage_gap(self.base_check.protocol, self.extended_protocol, self.lemmas)

    @cached_property
    def protocol_key(self) -> str:
        """A cache key that changes with any change to the protocol."""
        return key_of(code_hash(_CACHING_MODULE), self.extended_protocol.content_hash)

    @property
    def project_key(self) -> str:
        """A cache key that survives edits to the spec and its code."""
        return key_of(
            code_hash(_CACHING_MODULE), str(self.renews_first), *(str(path.resolve()) for path in self.spec.files)
        )

    @property
    def was_searched_in_vain(self) -> bool:
        """Whether `finish_stuck_state_search` has noted in the disk cache that it found nothing in this protocol."""
        return bool(recall(self.options.kept(), key_of(self.protocol_key, "look"), bool))

    # What is known

    @property
    def is_over(self) -> bool:
        # return early, to avoid building a protocol
        if not (self.evidence or self.stuck_beyond_bounds or self.adopted_proof):
            return False
        return self._judge_evidence().verdict is not Verdict.INCONCLUSIVE

    @property
    def is_refuted(self) -> bool:
        return self.is_over and self._judge_evidence().verdict is Verdict.VIOLATED

    def _judge_evidence(self) -> InvariantOutcome:
        """Return the verdict so far.

        A stuck state is a bug even if the run to it needs the spare epochs, so it comes first. But it says nothing of
        the spec's bounds, and is judged at its own. `is_chosen` makes a verdict state its bounds.
        """
        if stuck_run := self.stuck_beyond_bounds:
            return judged(replace(stuck_run.scope, is_chosen=True), stuck_run.goals[0], [stuck_run])
        if self.adopted_proof:
            return self.adopted_proof
        return judged(
            replace(self.base_check.scope, is_chosen=True), recovery_of(self.base_check.protocol), self.evidence
        )

    def verdict_or_raise(self) -> InvariantOutcome:
        """Return the verdict with its bounds, or raise the resource limit that has left it undecided."""
        if self.limit and not self.is_over:
            raise self.limit
        return self._judge_evidence()

    def decide_once(self, plan: Plan) -> InvariantOutcome:
        """Run the plan, and return the verdict or raise the failure. A later call only repeats that answer."""
        try:
            self._decision = self._decision or self.run_plan(plan).verdict_or_raise()
        except RECOVERY_ERRORS as failure:
            self._decision = failure
        if isinstance(self._decision, Exception):
            raise self._decision
        return self._decision

    @property
    def proof(self) -> InvariantOutcome | None:
        """The verdict, if `decide_once` has shown that the property holds.

        `run_early` may come across a proof in the cache, which does not count. Otherwise a check that stops at a
        violated invariant would report recovery as "holds" with a warm cache, and as "not checked" with an empty one.
        """
        decision = self._decision
        return decision if isinstance(decision, InvariantOutcome) and decision.verdict is Verdict.HOLDS else None

    def get_interim_verdicts(self) -> list[InvariantOutcome]:
        if self.proof or self.is_refuted:
            return [self._judge_evidence()]
        return []

    def run_early(self, plan: Plan) -> Iterator[Evidence]:
        """Run a plan while the invariants are still being checked. Errors are left for `decide_once` to meet."""
        try:
            yield from self.run_within_other_plan(plan)
        except RECOVERY_ERRORS:
            vars(self).pop("engine", None)  # forget the cached engine, so that a new one meets the failure again
        finally:
            if self.is_refuted:
                current_results().record([self._judge_evidence()])  # for the report after a Ctrl-C

"""Runs a whole proof for all sizes: a proof at small bounds selects the lemmas, which are then proved without bounds.

`decide/sizes/` drives an `AllSizesAttempt`, and gets a certificate if the proof succeeds. Say that the user
wants the invariant `Durability` (a goal) for logs of any length. The goal and the lemmas are the claims. Each is
encoded twice: as a `Staged` expression in `protocol`, for logs of a few records, and as a symbolic `Predicate` in
`system`, where the length is unknown.

1. `check_encodings` proves that the two encodings agree at concrete bounds, which guards against mistranslation.
2. `prove_at_small_bounds` finds by SAT which claims are inductive there. They become the induction hypothesis.
3. `failed_steps` asks z3 whether each step preserves the hypothesis for all sizes. If a claim fails, it is dropped, and
   stages 2 and 3 are repeated without it.

A user's edit may break a shipped lemma. If it adds an offset `flushed`, say, a lemma about whole logs may hold only up
to that offset. So stage 2 also tries variants such as "SomeLemma (up to flushed)", which the model lists in `readings`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property, partial

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.proof import Induction, ProofGuidance
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.tasks import Failure
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.erasure import align_history_steps
from tidegauge.checker.core.prove.induction import IN_DOMAINS, InductionCertificate
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError
from tidegauge.model.language.marks import Role
from tidegauge.model.language.protocol import Predicate as Staged
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.staging.source_location import definition as locate_definition
from tidegauge.model.language.staging.step_invariants import StepInvariant
from tidegauge.model.language.symbolic import Predicate


@dataclass(frozen=True)
class AllSizesCertificate:
    """Certifies that the `proved` claims hold, and all values stay in their domains, whatever the symbolic bounds are.

    The symbolic form was compared with the protocol that has this content hash. Only `AllSizesAttempt` makes a
    certificate.
    """

    model_hash: str
    symbolic_bounds: tuple[str, ...]
    proved: tuple[Staged, ...]
    #: For a proof of recovery: the inductive hypothesis, the actions that preserve it, and those that need no audit.
    hypothesis: tuple[Formula, ...] = field(default=(), compare=False, repr=False)
    actions: Collection[str] = field(default=(), compare=False)
    unedited_actions: Collection[str] = field(default=(), compare=False)
    #: The shortcuts of a machine whose faults preserve that hypothesis too.
    undone: Collection[str] = field(default=(), compare=False)


def _find_redundant_claims(
    protocol: Protocol, first_round: InductionCertificate, last_round: InductionCertificate, goals: Sequence[Staged]
) -> set[str]:
    """Return the names of the claims that the last round added, and that would only cost time in the hypothesis.

    These are the goals that the lemmas imply, and each variant of a lemma that the lemma's other variants imply.
    """
    # `state` stands for any state, and `state.holds` gives the SAT literal of a condition in it.
    state = arbitrary(protocol.cells)
    redundant: set[str] = set()
    added_claims = [claim for claim in last_round.proved if claim.name not in first_round.names]
    with SatSolver(state) as solver:
        solver.assume(state.holds(first_round.invariant))
        for claim in added_claims:
            other_lemmas = [
                lemma
                for lemma in added_claims
                if lemma is not claim and lemma.name not in redundant and lemma not in goals
            ]
            # A goal may follow from any of the lemmas, but a variant only from variants of the same lemma.
            if claim not in goals:
                other_lemmas = [lemma for lemma in other_lemmas if _base_lemma_name(lemma) == _base_lemma_name(claim)]
            premises = (state.holds(lemma.expr) for lemma in other_lemmas)
            if solver.prove_each(state.holds(claim.expr), premises) == Proved():
                redundant.add(claim.name)
    return redundant


def _base_lemma_name(variant: Staged) -> str:
    """Return the name of the lemma that this is a variant of, which is the first word of the variant's name."""
    return variant.name.partition(" ")[0]


class AllSizesAttempt:
    """One attempt at the goals. Call `check_encodings`, `prove_at_small_bounds` and `failed_steps`, in that order.

    `failures` gives the reason for each dropped claim. After a proof, `step_counts` has the number of steps that were
    checked, and the number of all steps. `load_advice` takes the audited system and its unedited actions.
    """

    # `prove_at_small_bounds` sets these.
    small_bounds_proof: tuple[InductionCertificate, Protocol]  # with the protocol that lacks the dropped claims
    _hypothesis: list[str]  # the names of the claims that z3 is to prove inductive

    # `failed_steps` sets these.
    induction: Induction  # the latest proof by z3
    failure: Failure  # the latest claim that a step was not shown to preserve

    def __init__(
        self,
        encodings: EncodingPair,
        symbolic_bounds: tuple[str, ...],
        goals: Sequence[str],
        options: Options,
        clock: Clock,
        context: SolverContext,
        *,
        load_advice: Callable[[System, Collection[str]], ProofGuidance] | None = None,
    ) -> None:
        self._load_advice = load_advice
        self._symbolic_bounds = symbolic_bounds
        self._options = options
        self._clock = clock
        self._context = context
        self._encodings = encodings
        self._system = encodings.system
        self.protocol = protocol = encodings.protocol
        self._protocol_with_faults = protocol
        self._undone: Collection[str] = ()
        self._goals = protocol.selecting(goals).invariants
        # A goal without a symbolic form is an error. Any other claim without that form is only dropped.
        self._symbolic_claims: dict[str, Predicate] = {goal.name: self._translate_claim(goal) for goal in self._goals}
        self.failures: dict[str, str] = {}
        self.step_counts = (0, 0)
        self.certificate: AllSizesCertificate | None = None
        self._equivalent_names: set[str] = set()  # the claims whose two encodings agree
        self._unedited_actions: Collection[str] = ()
        self._inherited_from: AllSizesAttempt | None = None
        for claim in (*protocol.lemmas, *protocol.invariants):
            self._translate_or_drop(claim)
        self.untranslatable_lemmas = [lemma.name for lemma in protocol.lemmas if lemma.name in self.failures]

    @property
    def _without_history(self) -> AllSizesAttempt:
        """The attempt whose protocol the certificate is about. Only `inherit_encoding_check` makes that another one."""
        return self._inherited_from or self

    @property
    def encodings(self) -> EncodingPair:
        """The two encodings that were compared. They have no history variables."""
        return self._without_history._encodings

    @property
    def unedited_actions(self) -> Collection[str]:
        """The actions that the audit has skipped, because they equal those of the original."""
        return self._without_history._unedited_actions

    @cached_property
    def advice(self) -> ProofGuidance:
        """What the proof of a similar protocol needed, which speeds up this proof."""
        if self._load_advice is None:
            return ProofGuidance()
        return self._load_advice(self.encodings.system, self.unedited_actions)

    def _translate_or_drop(self, claim: Staged) -> bool:
        """Give the claim a symbolic form, or drop it if that fails. Return whether the claim can still be used."""
        if claim.name not in self._symbolic_claims:
            try:
                self._symbolic_claims[claim.name] = self._translate_claim(claim)
            except ModelError as error:
                location = f" at {error.where.portable}" if error.where else ""
                self.failures[claim.name] = f"needs bounds{location}"
        return claim.name not in self.failures

    def _translate_claim(self, bounded_claim: Staged) -> Predicate:
        """Return the symbolic form of a claim. Raises `ModelError` if it has none."""
        form = self._system.form  # has the model's Python functions, and translates them on request
        name = bounded_claim._declared_name
        # A user's claim and a built-in lemma may have been declared with the same name.
        claims = (
            claim
            for claim in form.functions
            if claim.role is not Role.WITNESS and claim.name == name
            if is_library_code(locate_definition(claim.function)) == bounded_claim._is_built_in
        )
        definition = next(claims, None)
        if definition is None and name in (variants := form.readings()):
            # A variant is the lemma's own function, translated with other settings, such as where a log ends.
            definition, mechanisms = variants[name]
            form = replace(form, mechanisms=mechanisms)
        # Only functions of one state can be translated. A claim with no function in the form gets the same error.
        if definition is None or isinstance(bounded_claim, StepInvariant):
            message = (
                f"{bounded_claim.name} is about steps, and a proof for all sizes takes only invariants of one state"
            )
            raise ModelError(message, where=bounded_claim.place, instead="Select others with --invariant")
        predicate = replace(form.predicate(definition), name=bounded_claim.name)
        self._system.formula_of(predicate)  # raises now if it has no formula
        return predicate

    def check_encodings(self, larger_check: LargerBoundsAudit, has_user_code: bool, with_lemmas: bool = True) -> None:
        """Check that the symbolic form agrees with the bounded encoding, and for a user's code at larger bounds too.

        Small bounds can hide a mistranslation: with logs of three records, code under `if length >= 4` never runs.
        The shipped model, and the `unedited_actions` of a copy, are exempt from the larger bounds.

        A lemma that differs is dropped. Any other difference raises `ModelError`. A lemma that is not compared still
        serves the proof, since its symbolic form is proved inductive, but the certificate leaves it out.
        """
        self._unedited_actions = larger_check.unedited_actions
        if has_user_code:
            larger_check.compare_actions()
        self._encodings.require_same_steps(without=larger_check.unedited_actions)
        for claim in self._goals:
            self._compare_claim(claim)
            # A shipped invariant may call a rule that the user has replaced, so its location alone does not exempt it.
            # It is exempt in a copy of a one-file model, the only kind of model that lists unedited actions.
            is_unedited = larger_check.unedited_actions and is_library_code(claim.place)
            if has_user_code and not is_unedited:
                larger_check.compare_claim(self._symbolic_claims[claim.name])
        # If the number of replicas is unknown too, the encodings must also agree in clusters of other sizes.
        if self._system.is_parameterized:
            larger_check.compare_in_clusters(self.list_user_goals())
        if not with_lemmas:
            return
        for claim in (*self.protocol.lemmas, *self._translate_weaker_lemmas().values()):
            if claim.name in self.failures:
                continue
            try:
                self._compare_claim(claim)
                if not is_library_code(claim.place):
                    larger_check.compare_claim(self._symbolic_claims[claim.name])
            except ModelError:
                self.failures[claim.name] = "differs between the stagings"

    def undo_shortcuts(self, undone: Collection[str], unedited_actions: Collection[str], harsher: Protocol) -> None:
        """Let the proof cover the faults that undo these shortcuts. `harsher` has their steps after the protocol's."""
        self._system.add_faults(undone, unedited_actions)
        self._protocol_with_faults = replace(self.protocol, actions=harsher.actions, steps=harsher.steps)
        self._undone = undone

    def find_breaking_fault(self) -> tuple[str, str] | None:
        """If a goal is not proved even at the small bounds, return a fault that breaks a claim, and that claim."""
        certificate, protocol = self.small_bounds_proof
        if all(goal.name in certificate.names for goal in self._goals):
            return None
        broken = (claim for claim in certificate.dropped if (claim.step or 0) >= len(self.protocol.steps))
        return next(((protocol.steps[claim.step or 0].action, claim.name) for claim in broken), None)

    def list_user_goals(self) -> list[Predicate]:
        claims = self._without_history._symbolic_claims
        return [claims[goal.name] for goal in self._goals if not is_library_code(goal.place)]

    def inherit_encoding_check(self, without_history: AllSizesAttempt) -> None:
        """Replace `check_encodings` for a protocol with history variables, which record the past for the lemmas to use.

        The argument is the attempt without those variables, whose encodings are already compared. The certificate is
        then about that attempt's protocol, and has only the goals.
        """
        # This raises if the history changes a guard or another variable, and so could rule out a run.
        align_history_steps(without_history._system, self._system)
        for goal in self._goals:
            if without_history._digest_claim(goal.name) != self._digest_claim(goal.name):
                raise ModelError(f"the history that the proof adds changes {goal.name}")
        self._equivalent_names = without_history._equivalent_names & {goal.name for goal in self._goals}
        self._inherited_from = without_history

    def _digest_claim(self, name: str) -> str:
        """Return a digest of a claim's formula, and of the condition under which it is defined."""
        claim = self._symbolic_claims[name]
        system = self._system
        return system.proof_cache.digest_parts(
            system.formula_of(claim), system.formula_of(replace(claim, term=claim.is_defined))
        )

    def _compare_claim(self, claim: Staged) -> None:
        self._encodings.require_same_claim(
            claim.name, claim.place, self._system.formula_of(self._symbolic_claims[claim.name]), claim.expr
        )
        self._equivalent_names.add(claim.name)

    def _translatable_variants(self) -> list[Staged]:
        """Return the lemma variants that have a symbolic form. A variant is tried if its lemma fails."""
        names = self._system.form.readings()
        return [
            variant
            for variant in self.protocol._further_lemmas.variants()
            if variant._declared_name in names and self._translate_or_drop(variant)
        ]

    def _translate_weaker_lemmas(self) -> dict[str, Staged]:
        return {
            name: lemma
            for name, lemma in self.protocol._further_lemmas.weaker().items()
            if self._translate_or_drop(lemma)
        }

    def prove_at_small_bounds(self) -> None:
        """Prove the remaining claims at small bounds, and choose the induction hypothesis among them."""
        protocol = self._protocol_with_faults
        failures = self.failures
        remaining_protocol = replace(
            protocol,
            lemma_sources=tuple(partial(replace, lemma) for lemma in protocol.lemmas if lemma.name not in failures),
            invariants=tuple(invariant for invariant in protocol.invariants if invariant.name not in failures),
        )
        # This protocol refers to the attempt. Storing it would make a cycle, which keeps z3's context after the proof.
        translatable_protocol = replace(
            remaining_protocol,
            _further_lemmas=replace(
                remaining_protocol._further_lemmas,
                variants=self._translatable_variants,
                weaker=self._translate_weaker_lemmas,
            ),
        )
        goals = [goal for goal in self._goals if goal.name not in failures]
        # The first round proves the lemmas, and the goals that they imply. If that is not enough, a second round adds
        # the other goals, the unselected invariants and the variants as candidates.
        rounds = list(certificates(translatable_protocol, goals, self._options, self._clock))
        first_round = rounds[0]
        last_round = rounds[-1]
        # What other claims imply stays out of the hypothesis. `failed_steps` shows that such a goal follows from it.
        implied_names = {goal.name for goal in goals if goal.name in first_round.names}
        # Variants stand in for dropped lemmas, and several variants of one lemma may say much the same.
        may_have_added_variants = first_round.dropped and self._system.form.readings()
        if may_have_added_variants:
            implied_names |= _find_redundant_claims(remaining_protocol, first_round, last_round, goals)
            implied_names |= {
                lemma.name for name, lemma in protocol._further_lemmas.weaker().items() if name in last_round.names
            }
        self.small_bounds_proof = last_round, remaining_protocol
        self._hypothesis = [name for name in last_round.names if name not in implied_names]

    def failed_steps(self) -> Iterator[str]:
        """Run the proof for all sizes, and yield each step at which it fails.

        The claim that the step is not shown to preserve is dropped, and the proof starts again with the other claims.
        If that ends in a proof, `certificate` is set.
        """
        step = ""  # the step that failed last, which is tried first
        bounded_proof, _ = self.small_bounds_proof
        hypothesis = self._hypothesis
        # `IN_DOMAINS` is the claim that no step has a model error, such as a value outside its domain. Every step is
        # proved under that assumption, so unlike a lemma it cannot be dropped.
        while bounded_proof.in_domains and IN_DOMAINS not in self.failures:
            with self._clock.phase("proving for all sizes"):
                claims = [self._symbolic_claims[name] for name in hypothesis]
                symmetry = self._options.symmetry != "off"
                self.induction = induction = Induction(self._encodings, self._context, claims, symmetry, self.advice)
                goals = self._select_implied_goals(bounded_proof, hypothesis)
                if not goals:
                    return
                failure = next(induction.failures(self._clock.observer, step, self._options.workers), None)
                if failure is None:
                    self.step_counts = len(induction.steps), len(self._system.steps) + len(self._system.faults)
                    names = [name for name in (*hypothesis, *goals) if name not in self.failures]
                    # The certificate lists bounded claims, so it may have only those that equal their symbolic form.
                    proved = tuple(
                        claim
                        for claim in bounded_proof.proved
                        if claim.name in names and claim.name in self._equivalent_names
                    )
                    without_history = self._without_history
                    self.certificate = AllSizesCertificate(
                        without_history.protocol.content_hash,
                        without_history._symbolic_bounds,
                        proved,
                        hypothesis=tuple(map(self._system.formula_of, claims)),
                        actions={action.name for action in self._system.actions},
                        unedited_actions=self.unedited_actions,
                        undone=self._undone,
                    )
                    return
            step = failure.step
            self.failures[failure.name] = f"not shown for all sizes after {step}"
            self.failure = failure
            yield step
            # Other claims may have needed the dropped claim, so choose the hypothesis again.
            if failure.name != IN_DOMAINS:
                self.prove_at_small_bounds()
                bounded_proof, _ = self.small_bounds_proof
                hypothesis = self._hypothesis
                for name in goals:
                    if name not in bounded_proof.names:
                        self.failures.setdefault(name, f"needs {failure.name}")

    def _select_implied_goals(self, bounded_proof: InductionCertificate, hypothesis: Sequence[str]) -> list[str]:
        """Return the goals that hold for all sizes if the hypothesis is inductive.

        Any other goal that is proved at small bounds is dropped.
        """
        goals = [goal.name for goal in self._goals if goal.name in bounded_proof.names]
        for name in goals:
            if name not in hypothesis and not self.induction.implies(self._symbolic_claims[name]):
                self.failures[name] = "not shown to follow from the lemmas"
            elif not self.induction.are_well_defined(self._symbolic_claims[name]):
                self.failures[name] = "may read a missing key or offset"
        return [name for name in goals if name not in self.failures]

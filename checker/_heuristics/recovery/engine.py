"""Looks for a state from which a protocol cannot recover once faults stop, or for a proof that there is none.

Suppose that an edit lets no follower back into the ISR. `find_stuck_state` samples states by random walks, tries to
recover from each, and returns a trace in which B drops out for good. If no sample is stuck, `_decide` calls
`find_proof`, and then checks the proposed proof.

Recovery is claimed for several scenarios (clauses), such as "every broker restarts". Each has an ordered list of
subgoals (`milestones`), and a state's rank is how many of them it meets in order. A proof gives, for each rank,
sequences of fault-free steps (plans) of which one always raises the rank. This file only connects the workers:

    TransitionSystem     the protocol as a Boolean circuit
    FaultFreeExplorer    runs the steps that one scenario allows
    StuckStateFinder     tests sampled states with that explorer
    RankProver           asks a SAT solver for a state of one rank that no plan helps yet, and adds a plan
    RankingSearch        guesses a lemma to exclude such a state, if it has no plan and seems unreachable

Budgets count work and not time, so that every run gives the same result.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from functools import cached_property
from itertools import chain, islice
from typing import Final

from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.answers import RecoveryNotProved
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.recovery_proof import PlanEffects
from tidegauge.checker._core.search import fault_after
from tidegauge.checker._core.trace.trace import WALK, Trace, replay
from tidegauge.checker._heuristics.learn.atoms import Atoms
from tidegauge.checker._heuristics.learn.batch_circuit import BatchCircuit, GaveUp
from tidegauge.checker._heuristics.learn.learner import in_domain_conditions, split_into_clauses
from tidegauge.checker._heuristics.learn.lemmas import pack_lemmas, restore_lemmas
from tidegauge.checker._heuristics.learn.proof_search import GoalViolated
from tidegauge.checker._heuristics.learn.samples import SamplePool
from tidegauge.checker._heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker._heuristics.learn.walks import SampleBatch
from tidegauge.checker._heuristics.recovery.candidate_proof import CandidateProof
from tidegauge.checker._heuristics.recovery.fault_free import FaultFreeExplorer
from tidegauge.checker._heuristics.recovery.ranking_search import NoPlan, RankingSearch, RankProver
from tidegauge.checker._heuristics.recovery.stuck_states import StuckStateFinder
from tidegauge.checker.options import Options
from tidegauge.model.language._internal.recovery import recovery_of
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol

#: A block has 256 sampled states.
_SAMPLE_BLOCKS: Final = 512
#: A unit is about one query to the SAT solver, or a hundred states of a search.
_MAX_WORK: Final = 150_000
_WORK_BETWEEN_POLLS: Final = 50
# These end the message for a state that has no plan, but is not confirmed as stuck.
_UNKNOWN_REASON: Final = (
    "but the reason may be a bound, a limit, or that no proof deposes a leader with uncommitted records"
)
_DOUBTFUL_STEP_REASON: Final = (
    "unless {} acts for a broker that is down, or appends an uncounted record. If the step is that broker's, add "
    "require(own.up). If it is another's, use none of that broker's variables, and do not make it a parameter unless "
    "it must be down"
)


class RecoveryEngine:
    """Runs both searches on one protocol. Its methods raise `LimitReached`, `TooWide` and `RecoveryNotProved`.

    If the constructor's last argument is false, `find_stuck_state` only draws the samples, which a proof needs too.
    """

    def __init__(self, protocol: Protocol, options: Options, clock: Clock, should_search: bool = True) -> None:
        self._protocol = protocol
        self._options = options
        self._clock = clock
        self._work = 0
        self._next_poll = 0
        self._work_limit = _MAX_WORK
        self._stuck_state_finders: dict[FaultFreeExplorer, StuckStateFinder] = {}
        # This generator is lazy, so each call of `find_stuck_state` continues where the last one stopped.
        self._batch_results = self._test_batches(should_search)

    @cached_property
    def _system(self) -> TransitionSystem:
        # Random walks need no proved invariants, so the circuit starts without a certificate. `kept()` is the cache.
        return TransitionSystem(self._protocol, None, BatchCircuit(self._options.kept()), self._charge_work)

    def _charge_work(self, work: int) -> None:
        """Count work, and now and then report progress and check the deadline, Ctrl-C and the budget."""
        self._work += work
        if self._work >= self._next_poll:
            self._next_poll = self._work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self._work, self._work_limit), self._work_limit, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "checking recovery")
            if self._work > self._work_limit:
                raise GaveUp

    def _test_batches(self, should_search: bool) -> Iterator[Trace | None]:
        """Yield for each batch of samples a trace to a stuck state, or None."""
        samples = SamplePool(self._system)
        for clause in recovery_of(self._protocol).clauses:
            explorer = FaultFreeExplorer(self._system, clause)
            self._stuck_state_finders[explorer] = StuckStateFinder(self._system, samples.walker, explorer)
        for batch in chain([SampleBatch.from_samples(samples.initial)], samples.renew(_SAMPLE_BLOCKS)):
            traces = (finder.find_in_batch(batch, should_search) for finder in self._stuck_state_finders.values())
            yield next(filter(None, traces), None)

    def find_stuck_state(self, batches: int | None = None) -> Trace | None:
        """Continue to look for a trace to a stuck state, in so many batches of samples or in all that are left."""
        try:
            with self._clock.phase("looking for a stuck state"):
                return next(filter(None, islice(self._batch_results, batches)), None)
        except (GaveUp, RecursionError) as error:
            raise RecoveryNotProved("the model is too large to look for a stuck state") from error

    @property
    def has_qualifying(self) -> bool:
        """Whether each clause applies to some sample, so that the property is not vacuously true."""
        return all(finder.has_qualifying for finder in self._stuck_state_finders.values())

    def find_proof(
        self, certificate: InductionCertificate, earlier_proof: CandidateProof, work: int | None = None
    ) -> CandidateProof | Trace:
        """Return a candidate proof, or a trace to a stuck state that the samples missed.

        Call `find_stuck_state` first. The earlier proof's plans and lemmas are tried first, and `work` lowers the
        budget.
        """
        self._work_limit = work or _MAX_WORK
        # Restart the count, since the work so far depends on what was cached.
        self._work = self._next_poll = 0
        with self._clock.phase("planning recovery"):
            try:
                return self._search_for_proof(certificate, earlier_proof)
            except (GaveUp, RecursionError) as error:
                raise RecoveryNotProved("no stuck state was found, and the search for a proof gave up") from error

    def _search_for_proof(
        self, certificate: InductionCertificate, earlier_proof: CandidateProof
    ) -> CandidateProof | Trace:
        """Find plans for each clause and each rank, which is the number of subgoals that a state meets in order."""
        protocol = self._protocol
        system = self._system
        earlier_plans = earlier_proof.plans_in(self._protocol)
        rank_provers = {}
        # From here on, the solver may use the invariants and symmetries that induction has proved.
        system.assume(certificate)
        subgoals = [subgoal for explorer in self._stuck_state_finders for subgoal in explorer.clause.milestones]
        # `Atoms` has the simple conditions from which new lemmas are built.
        search = RankingSearch(system, Atoms(system, [predicate.expr for predicate in (*protocol.lemmas, *subgoals)]))
        # A proof must not rely on `unclear` steps, which a real system may be unable to take. So a clause with such
        # steps gets a second explorer that does without them.
        unrestricted_by_explorer: dict[FaultFreeExplorer, FaultFreeExplorer] = {}
        for unrestricted in self._stuck_state_finders:
            clause = unrestricted.clause
            explorer = FaultFreeExplorer(system, clause.for_proofs) if clause.unclear else unrestricted
            unrestricted_by_explorer[explorer] = unrestricted
        for clause_number, explorer in enumerate(unrestricted_by_explorer):
            effects = PlanEffects(system.state, explorer.clause)
            for rank in range(len(explorer.clause.milestones)):
                rank_provers[clause_number, rank] = RankProver(
                    search.graph, explorer, effects, rank, earlier_plans.get((clause_number, rank), ())
                )
        # Offer the handwritten lemmas that are still unproved, and those of the earlier proof, as first guesses.
        unproved_lemmas = [lemma for lemma in protocol.lemmas if lemma.name not in certificate.names]
        candidates = [(lemma.name, formula) for lemma in unproved_lemmas for formula in split_into_clauses(lemma.expr)]
        candidates += [("", formula) for formula in restore_lemmas(protocol, earlier_proof.lemmas).new_clauses]
        # Unless induction has shown that no step assigns a value outside its domain, that must be proved too.
        domain_conditions = () if certificate.in_domains else in_domain_conditions(protocol)
        goals = [("", condition) for condition in domain_conditions]
        try:
            # Run both generators to their ends.
            deque(chain(search.initialise(goals, candidates), search.prove_ranks(list(rank_provers.values()))), 0)
        except GoalViolated as violation:
            # The only goals that a sample can violate say that values stay in their domains, so this is a model error.
            # `WALK` is a placeholder for a property, and `fault_after` finds the error in the trace's last state.
            raise fault_after(replay(protocol, WALK, *search.samples.walker.path_to(*violation.args))) from None
        except NoPlan as failure:
            # A reachable state has no plan. It is a counterexample only if the unclear steps cannot help either.
            failed_prover, sample = failure.args
            if trace := self._stuck_state_finders[unrestricted_by_explorer[failed_prover.explorer]].confirm_path(
                *search.samples.walker.path_to(sample)
            ):
                return trace
            step = failed_prover.find_doubtful_step(sample.bits, unrestricted_by_explorer[failed_prover.explorer])
            reason = _DOUBTFUL_STEP_REASON.format(step_text(protocol, step)) if step else _UNKNOWN_REASON
            raise RecoveryNotProved(f"from some state {failed_prover.failure_summary}, {reason}") from None
        # Keep only the lemmas that the proof uses. A guessed lemma has the name "".
        needed = search.graph.needed
        handwritten = [lemma.clauses() for lemma in needed if lemma.name and lemma not in search.graph.goals]
        lemmas = pack_lemmas(protocol, [lemma.clauses() for lemma in needed if not lemma.name], handwritten)
        return CandidateProof.from_plans(
            protocol, {key: prover.plans for key, prover in rank_provers.items()}, lemmas.stored
        )

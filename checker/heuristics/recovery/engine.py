"""Looks for a state from which a protocol cannot recover once faults stop, or for a proof that there is none.

Suppose that an edit lets no follower back into the ISR. `find_stuck_state` samples states by random walks, tries to
recover from each, and returns a trace in which B drops out for good. If no sample is stuck, the caller asks
`find_proof` for a proof, and has that proof checked elsewhere.

Recovery is claimed for several scenarios (the property's `clauses`), such as "every broker restarts". Each has subgoals
(`milestones`), such as "a leader is elected" and later "B is in the ISR". A state's rank is how many of them it meets
in order. A proof gives, for each rank, sequences of fault-free steps (plans) of which one always raises the rank.

A step is `unclear` (doubtful) if a real system may be unable to take it, as when it may need a broker that is down. No
proof may use such a step, yet a state that needs it is not reported as stuck. The result is then `RecoveryNotProved`.

This file only connects the classes that do the work:

    TransitionSystem     the protocol as a Boolean circuit
    FaultFreeExplorer    runs the steps that one scenario allows
    StuckStateFinder     tests sampled states with that explorer
    RankProver           asks a SAT solver for a state of one rank that no plan helps yet, and adds a plan
    RankingSearch        guesses a lemma to exclude such a state, if it has no plan and seems unreachable

Budgets count work and not time, so that every run gives the same result.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import chain, groupby, islice
from typing import Final

from tidegauge.checker.base.limits import LimitReached, want_time
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.prove.guesses import LemmaTemplate
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.recovery_proof import PlanEffects
from tidegauge.checker.core.prove.rounds import list_unproved_lemmas
from tidegauge.checker.core.search.exhaustive import fault_after
from tidegauge.checker.core.trace.trace import WALK, Trace, replay
from tidegauge.checker.heuristics.learn.atoms import Atoms
from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit, GaveUp
from tidegauge.checker.heuristics.learn.learner import in_domain_conditions, split_into_clauses
from tidegauge.checker.heuristics.learn.lemmas import pack_lemmas, restore_lemmas
from tidegauge.checker.heuristics.learn.proof_search import GoalViolated
from tidegauge.checker.heuristics.learn.samples import SamplePool
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.heuristics.learn.walks import SampleBatch
from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
from tidegauge.checker.heuristics.recovery.fault_free import FaultFreeExplorer
from tidegauge.checker.heuristics.recovery.prompt_runs import PromptStateFinder
from tidegauge.checker.heuristics.recovery.ranking_search import NoPlan, RankingSearch, RankProver
from tidegauge.checker.heuristics.recovery.stuck_states import StuckStateFinder
from tidegauge.checker.options import Options
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.recovery import recovery_of

#: A block has 256 sampled states.
_SAMPLE_BLOCKS: Final = 512
#: A unit is about one query to the SAT solver, or a hundred states of a search.
_MAX_WORK: Final = 150_000
_WORK_BETWEEN_POLLS: Final = 50
# These two end the message for a state that has no plan, but is not confirmed as stuck. No proof deposes a leader with
# uncommitted records, because a design that did so after every write would never commit anything.
_UNKNOWN_REASON: Final = (
    "but the reason may be a bound, a limit, or that no proof deposes a leader with uncommitted records"
)
# This names an unclear step that would help. A step is also unclear if it appends a record that the model does not
# count, because it could fill the log, and a leader with a full log is not required to accept a write.
_DOUBTFUL_STEP_REASON: Final = (
    "unless {} acts for a broker that is down, or appends an uncounted record. If the step is that broker's, add "
    "require(own.up). If it is another's, use none of that broker's variables, and do not make it a parameter unless "
    "it must be down"
)


class RecoveryEngine:
    """Runs both searches on one protocol. Its methods raise `LimitReached`, `TooWide` and `RecoveryNotProved`.

    If `should_search` is false, `find_stuck_state` only draws the samples, which a proof needs too.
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
        walked_batches = chain([SampleBatch.from_samples(samples.initial)], samples.renew(_SAMPLE_BLOCKS))
        for batch in chain(walked_batches, self._apply_each_fault(samples)):
            traces = (finder.find_in_batch(batch, should_search) for finder in self._stuck_state_finders.values())
            yield next(filter(None, traces), None)

    def _apply_each_fault(self, samples: SamplePool) -> Iterator[SampleBatch]:
        """Yield for each kind of fault some states just after it, since few walks end with the loss of a rare call."""
        benign_actions = {step.action for step, _ in recovery_of(self._protocol).clauses[0].benign}
        faults = (each for each in self._system.transitions if each.step.action not in benign_actions)
        for _action, steps in groupby(faults, key=lambda fault: fault.step.action):
            if successors := samples.take_steps([*steps]):
                yield SampleBatch.from_samples(successors)

    def find_stuck_state(self, batches: int | None = None) -> Trace | None:
        """Continue to look for a trace to a stuck state, in so many batches of samples or in all that are left."""
        try:
            with self._clock.phase("looking for a stuck state"):
                return next(filter(None, islice(self._batch_results, batches)), None)
        except (GaveUp, RecursionError) as error:
            raise RecoveryNotProved("the model is too large to look for a stuck state") from error

    def search_prompt_runs(self) -> Trace | bool:
        """Return a trace to a state from which no prompt run recovers, or else whether every sample was tested.

        Raises `RecoveryNotProved` for a state that is not shown to be stuck, nor to recover in a prompt run.
        """
        self._work = self._next_poll = 0
        try:
            with self._clock.phase("looking for a stuck state"):
                samples = SamplePool(self._system)
                clauses = recovery_of(self._protocol).prompt_clauses
                finders = [PromptStateFinder(self._system, samples.walker, clause) for clause in clauses]
                batches = chain([SampleBatch.from_samples(samples.initial)], samples.renew(_SAMPLE_BLOCKS))
                traces = (finder.find_in_batch(batch) for batch in batches for finder in finders)
                trace = next(filter(None, traces), None)
        except (GaveUp, RecursionError) as error:
            raise RecoveryNotProved("the model is too large to search its prompt runs") from error
        if not trace and any(finder.has_doubt for finder in finders):
            raise RecoveryNotProved("no prompt run was found to recover from some reachable state within the bounds")
        return trace or not any(finder.has_given_up for finder in finders)

    def confirm_run(self, run: Trace) -> Trace | None:
        """Return a trace to a stuck state, if this run leads to one."""
        if not self._stuck_state_finders:  # the first batch makes them
            self.find_stuck_state(batches=1)
        finders = self._stuck_state_finders.values()
        with suppress(GaveUp), self._clock.phase("looking for a stuck state"):
            return next(filter(None, (finder.confirm_path(run.states[0], run.steps) for finder in finders)), None)
        return None

    @property
    def has_qualifying(self) -> bool:
        """Whether each scenario applies to some sample, so that the property is not vacuously true."""
        return all(finder.has_qualifying for finder in self._stuck_state_finders.values())

    def find_proof(
        self,
        certificate: InductionCertificate,
        earlier_proof: CandidateProof,
        work: int | None = None,
        list_templates: Callable[[], list[LemmaTemplate]] = list,
    ) -> CandidateProof | Trace:
        """Return a candidate proof, or a trace to a stuck state that the samples missed.

        Call `find_stuck_state` first. `certificate` has the facts about reachable states (lemmas) that induction has
        already proved. The earlier proof's plans and lemmas are tried first, and `work` replaces the default budget.
        """
        self._work_limit = work or _MAX_WORK
        # Restart the count, since the work so far depends on what was cached.
        self._work = self._next_poll = 0
        with self._clock.phase("planning recovery"):
            try:
                return self._search_for_proof(certificate, earlier_proof, list_templates)
            except (GaveUp, RecursionError) as error:
                raise RecoveryNotProved("no stuck state was found, and the search for a proof gave up") from error

    def _search_for_proof(
        self,
        certificate: InductionCertificate,
        earlier_proof: CandidateProof,
        list_templates: Callable[[], list[LemmaTemplate]],
    ) -> CandidateProof | Trace:
        """Find plans for each scenario and each rank, and the lemmas that exclude the states without a plan."""
        protocol = self._protocol
        system = self._system
        # From here on, the solver may use the invariants and symmetries that induction has proved.
        system.assume(certificate)
        subgoals = [subgoal for explorer in self._stuck_state_finders for subgoal in explorer.clause.milestones]
        # `Atoms` has the simple conditions from which new lemmas are built.
        atoms = Atoms(system, [predicate.expr for predicate in (*protocol.lemmas, *subgoals)])
        search = RankingSearch(system, atoms, list_templates)
        unrestricted_by_explorer = self._create_proof_explorers()
        rank_provers = self._create_rank_provers(search, list(unrestricted_by_explorer), earlier_proof)
        try:
            initialising = self._initialise(search, certificate, earlier_proof)
            # Run both generators to their ends.
            deque(chain(initialising, search.prove_ranks(list(rank_provers.values()))), maxlen=0)
        except GoalViolated as violation:
            # The only goals that a sample can violate say that values stay in their domains, so this is a model error.
            # `WALK` is a placeholder for a property, and `fault_after` finds the error in the trace's last state.
            (sample,) = violation.args
            raise fault_after(replay(protocol, WALK, *search.samples.walker.path_to(sample))) from None
        except NoPlan as failure:
            # A reachable state has no plan. It is a counterexample only if the unclear steps cannot help either.
            failed_prover, sample = failure.args
            unrestricted = unrestricted_by_explorer[failed_prover.explorer]
            if trace := self._stuck_state_finders[unrestricted].confirm_path(*search.samples.walker.path_to(sample)):
                return trace
            step = failed_prover.find_doubtful_step(sample.bits, unrestricted)
            reason = _DOUBTFUL_STEP_REASON.format(name_step(protocol, step)) if step else _UNKNOWN_REASON
            raise RecoveryNotProved(f"from some state {failed_prover.failure_summary}, {reason}") from None
        # An earlier proof's lemma keeps no link to its template, so its source must be handed on.
        guesses = dict.fromkeys(filter(None, (*earlier_proof.guesses, search.write_guesses())))
        return replace(self._collect_proof(search, rank_provers), guesses=tuple(guesses))

    def _create_proof_explorers(self) -> dict[FaultFreeExplorer, FaultFreeExplorer]:
        """Map each scenario's explorer for the proof to its unrestricted explorer, which has tested the samples.

        They differ if the scenario has `unclear` steps. A real system may be unable to take those, so no proof may.
        """
        unrestricted_by_explorer = {}
        for unrestricted in self._stuck_state_finders:
            scenario = unrestricted.clause
            explorer = FaultFreeExplorer(self._system, scenario.for_proofs) if scenario.unclear else unrestricted
            unrestricted_by_explorer[explorer] = unrestricted
        return unrestricted_by_explorer

    def _create_rank_provers(
        self, search: RankingSearch, explorers: list[FaultFreeExplorer], earlier_proof: CandidateProof
    ) -> dict[tuple[int, int], RankProver]:
        """Return a prover for each (scenario, rank). All share `search.graph`, the record of lemmas and their uses."""
        earlier_plans = earlier_proof.plans_in(self._protocol)
        rank_provers = {}
        for number, explorer in enumerate(explorers):
            states_after_plans = PlanEffects(self._system.state, explorer.clause)
            for rank in range(len(explorer.clause.milestones)):
                plans = earlier_plans.get((number, rank), ())
                rank_provers[number, rank] = RankProver(search.graph, explorer, states_after_plans, rank, plans)
        return rank_provers

    def _initialise(
        self, search: RankingSearch, certificate: InductionCertificate, earlier_proof: CandidateProof
    ) -> Iterator[None]:
        """Give the search the formulas that it must prove (goals), and those that it may use as lemmas (candidates).

        Each is a pair (name, formula). Only handwritten lemmas get a name, by which `_collect_proof` recognises them.
        """
        protocol = self._protocol
        unproved_lemmas = list_unproved_lemmas(protocol, certificate)
        candidates = [(lemma.name, formula) for lemma in unproved_lemmas for formula in split_into_clauses(lemma.expr)]
        earlier_guesses = restore_lemmas(protocol, earlier_proof.lemmas).new_clauses
        candidates += [("", formula) for formula in earlier_guesses]
        # Unless induction has shown that no step assigns a value outside its domain, that must be proved too.
        domain_conditions = () if certificate.in_domains else in_domain_conditions(protocol)
        goals = [("", condition) for condition in domain_conditions]
        return search.initialise(goals, candidates)

    def _collect_proof(self, search: RankingSearch, rank_provers: dict[tuple[int, int], RankProver]) -> CandidateProof:
        """Return the plans, with only the lemmas that the proof uses."""
        needed = search.graph.needed
        # A lemma's `clauses()` are its formulas, and have nothing to do with the scenarios.
        handwritten = [lemma.clauses() for lemma in needed if lemma.name and lemma not in search.graph.goals]
        generated = [lemma.clauses() for lemma in needed if not lemma.name]
        lemmas_as_json = pack_lemmas(self._protocol, generated, handwritten).stored
        plans = {key: prover.plans for key, prover in rank_provers.items()}
        return CandidateProof.from_plans(self._protocol, plans, lemmas_as_json)

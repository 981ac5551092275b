"""The entry point of invariant inference, which looks for the lemmas that make a failed induction succeed.

`methods/learning.py` creates a `Learner` and advances it within a budget. The answer is either candidate
lemmas, which the caller must still prove, or a trace to a sampled state that violates a goal. The budget counts work
and not time, so that every run gives the same result.

The search itself is `ProofSearch`. It asks SAT for a state from which a step breaks a goal, and guesses a lemma that
excludes this state but no state seen in random walks. Guesses are built from simple comparisons (`Atoms`). At the end,
`graph.needed` has the goals and all lemmas that their proofs use. Those without a name are new to the protocol.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

import numpy as np

from tidegauge.checker.base.limits import LimitReached, want_time
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.induction import Dropped, InductionCertificate, Reason
from tidegauge.checker.core.prove.rounds import list_unproved_lemmas
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.completion import completed
from tidegauge.checker.heuristics.learn.atoms import Atoms
from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit, GaveUp
from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas, pack_lemmas, restore_lemmas
from tidegauge.checker.heuristics.learn.proof_search import GoalViolated, ProofSearch
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Sample
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.staging.step_invariants import StepInvariant

#: If induction dropped fewer lemmas, the full search proves them as quickly as a repair would.
_MIN_LEMMAS_TO_REPAIR: Final = 10
_WORK_BETWEEN_POLLS: Final = 50
_REFINEMENT_ROUNDS: Final = 3


class Learner:
    """Looks for lemmas that prove the `goals`, and that prove that no value leaves its domain.

    The `certificate` of the failed induction says what is proved already, and which lemmas were dropped. `guesses` may
    be an earlier run's `LearnedLemmas.stored`. That is unchecked JSON, of which `restore_lemmas` takes what is valid.
    A unit of `work` is about one query to the SAT solver.
    """

    def __init__(
        self,
        protocol: Protocol,
        goals: Sequence[Predicate],
        certificate: InductionCertificate,
        options: Options,
        clock: Clock,
        guesses: object = None,
    ) -> None:
        # Refuse a certificate of another protocol. Its `names` are the predicates that induction has proved.
        certificate.require_for(protocol)
        self._protocol = protocol
        self._goals = goals
        self._certificate = certificate
        self._clock = clock
        self._dropped_lemmas = list_unproved_lemmas(protocol, certificate)
        self.work = 0
        self.gave_up = False
        self._work_limit = 0
        self._next_poll = 0
        self._search: ProofSearch | None = None
        self._answers = self._generate_answers(options, guesses)

    def advance(self, until: int) -> LearnedLemmas | Trace | None:
        """Continue until there is an answer, or return None when `work` reaches `until` or the learner gives up.

        Pausing does not affect the answer. The first lemmas may be too few, so call this again if they cannot be
        proved. After it raises `TooWide` or `LimitReached`, the learner can only give up.
        """
        self._work_limit = until
        answer = None
        with self._clock.phase("learning lemmas"):
            while answer is None and not self.gave_up and self.work < until:
                try:
                    answer = next(self._answers)
                except (GaveUp, StopIteration, RecursionError):
                    self.gave_up = True
        return answer

    def _charge_work(self, work: int) -> None:
        """Count work, and now and then report progress and check for the deadline or Ctrl-C."""
        self.work += work
        if self.work >= self._next_poll:
            self._next_poll = self.work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self.work, self._work_limit), self._work_limit, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "learning lemmas")

    def _generate_answers(self, options: Options, guesses: object) -> Iterator[LearnedLemmas | Trace | None]:
        """Run the whole search. Yield each answer, and None wherever the search may pause."""
        protocol = self._protocol
        system = TransitionSystem(protocol, self._certificate, BatchCircuit(options.kept()), self._charge_work)
        atoms = Atoms(system, [predicate.expr for predicate in (*protocol.lemmas, *self._goals, *protocol.invariants)])
        search = self._search = ProofSearch(system, atoms)
        # Each clause is paired with the name of the invariant or lemma that it is part of, or with "".
        goals = [(goal.name, clause) for goal in self._goals for clause in split_into_clauses(goal.expr)]
        # Unless induction has shown that no step assigns a value outside its domain, that is a goal too.
        if not self._certificate.in_domains:
            goals += [("", condition) for condition in in_domain_conditions(protocol)]
        candidates = [
            (lemma.name, clause) for lemma in self._dropped_lemmas for clause in split_into_clauses(lemma.expr)
        ]
        # The model's optional lemmas may help with a user's invariant, but only distract from the built-in invariants.
        if not all(goal.place and goal.place.is_ours for goal in self._goals):
            # Custom code may have changed the variables that these lemmas read.
            with suppress(ModelError):
                candidates += [
                    ("", clause)
                    for lemma in protocol._further_lemmas.spare()
                    for clause in split_into_clauses(lemma.expr)
                ]
        try:
            yield from search.initialise(
                goals, candidates + [("", clause) for clause in restore_lemmas(protocol, guesses).new_clauses]
            )
            yield from self._try_repair(search)
            yield from search.prove_goals()
        except GoalViolated as violation:
            yield from self._traces_to_violation(search, *violation.args)
            return
        graph = search.graph
        new_lemmas = [lemma.clauses() for lemma in graph.needed if not lemma.name]
        declared_lemmas = [lemma.clauses() for lemma in graph.needed if lemma.name and lemma not in graph.goals]
        yield pack_lemmas(protocol, new_lemmas, declared_lemmas)

    def _try_repair(self, search: ProofSearch) -> Iterator[LearnedLemmas | None]:
        """Try to restore all dropped lemmas with a few guesses, and yield the lemmas if that seems to work.

        An edit usually breaks one lemma, and dozens that depend on it are dropped too. The induction checker proves
        those again much sooner than the learner would. So here they are tested only against the actions that the user
        added or that broke a lemma.
        """
        if len(self._dropped_lemmas) < _MIN_LEMMAS_TO_REPAIR:
            return
        protocol = self._protocol
        unproved = {predicate.name: predicate.expr for predicate in (*self._dropped_lemmas, *self._goals)}
        all_hold = ex.conjunction(unproved.values())
        failures = [failure for failure in self._certificate.dropped if failure.name in unproved]
        # A failure is a root cause if all the unproved predicates still held in its state.
        root_failures = [failure for failure in failures if failure.state and evaluate(all_hold, failure.state)]
        suspect_actions = {protocol.steps[failure.step].action for failure in root_failures if failure.step is not None}
        suspect_actions |= {action.name for action in protocol.actions if action._is_new}
        if (yield from search.repair(suspect_actions)):
            new_lemmas = [lemma.clauses() for lemma in search.graph.needed if not lemma.name]
            yield pack_lemmas(protocol, new_lemmas, [[lemma.expr] for lemma in self._dropped_lemmas])

    def _traces_to_violation(self, search: ProofSearch, sample: Sample) -> Iterator[Trace]:
        """Yield a trace for each goal that the sample violates, and nothing if it shows only a model error."""
        state = search.system.decode_state(sample.bits)
        for goal in (goal for goal in self._goals if not evaluate(goal.expr, state)):
            run = replay(self._protocol, goal, *search.samples.walker.path_to(sample))
            # The walk may have violated the goal before its end, so cut it there. For an invariant about a step,
            # `completed` then appends the violating step.
            first_violation = [evaluate(goal.expr, visited_state) for visited_state in run.states].index(False)
            yield completed(replay(self._protocol, goal, run.states[0], run.steps[:first_violation]))

    def most_plausible_cti(self) -> Dropped | None:
        """Return a counterexample to induction (CTI) for the report: of those tried, the nearest to a reachable state.

        It satisfies every declared lemma and goal that may be true, so its failure is no consequence of another
        failure.
        """
        if self._search is None:
            return None
        scored_ctis: list[tuple[int, Dropped]] = []
        with self._clock.phase("choosing a counterexample"), suppress(GaveUp):
            scored_ctis += self._generate_ctis(self._search)
        return min(scored_ctis, key=lambda scored_cti: scored_cti[0])[1] if scored_ctis else None

    def _generate_ctis(self, search: ProofSearch) -> Iterator[tuple[int, Dropped]]:
        """Yield CTIs for each failure of the induction, each with its Hamming distance from the nearest sample."""
        system = search.system
        certificate = self._certificate
        unrefuted = {
            predicate.name: predicate
            for predicate in (*self._dropped_lemmas, *self._goals)
            if predicate.name not in search.refuted_names
        }
        # As a condition on one state, a `StepInvariant` says that no step from there violates it. Assuming that would
        # rule out the very step that is sought.
        assumptions = (
            certificate.invariant,
            *(predicate.expr for predicate in unrefuted.values() if not isinstance(predicate, StepInvariant)),
        )
        solver = system.new_solver(map(system.state.holds, assumptions))
        samples = search.samples.corpus
        sample_bits = np.array([sample.bits for sample in samples])
        for failure in (
            *(failure for failure in certificate.dropped if failure.name in unrefuted),
            certificate.out_of_domain,
        ):
            if failure is None or failure.step is None:
                continue
            transition = system.transitions[failure.step]
            violation = _encode_failure(system, failure.step, unrefuted.get(failure.name))
            if not solver.is_satisfiable(violation):
                continue
            # Start from a few samples, preferably ones that enable the step. Then take in turn a CTI that resembles the
            # sample, and the sample that is nearest to that CTI.
            for nearest_sample in search.pick_reference_samples(transition.guard_evaluator):
                for _ in range(_REFINEMENT_ROUNDS):
                    solver.prefer_state(nearest_sample.bits)
                    solver.is_satisfiable(violation)  # known to be true, but solving again gives a new `model()`
                    distances = np.count_nonzero(sample_bits != solver.model(), axis=1)
                    nearest_sample = samples[distances.argmin()]
                    state = system.decode_state(solver.model())
                    yield distances.min(), Dropped(failure.name, Reason.NOT_INDUCTIVE, state, failure.step, assumptions)


def _encode_failure(system: TransitionSystem, step_number: int, predicate: Predicate | None) -> int:
    """Return the condition that a step breaks the predicate or, given None, takes a value out of its domain.

    The result is a literal for the solver, which a minus sign negates.
    """
    encode = system.state.holds
    transition = system.transitions[step_number]
    is_enabled_and_in_domains = transition.guard
    if isinstance(predicate, StepInvariant):
        return encode(predicate.violation(transition.step))
    if predicate is None:
        return system.circuit.both(encode(transition.step.enabled), -is_enabled_and_in_domains)
    holds_after_step = transition.preimage(encode(predicate.expr))
    return system.circuit.both(is_enabled_and_in_domains, -holds_after_step)


def split_into_clauses(formula: Expr, depth: int = 2) -> list[Expr]:
    """Return the formula's conjuncts, splitting `a | (b & c)` into `a | b` and `a | c` up to `depth` levels deep."""
    if formula.op is Op.AND:
        return [clause for arg in formula.args for clause in split_into_clauses(arg, depth)]
    if formula.op is Op.NOT and formula.args[0].op is Op.OR:
        return split_into_clauses(ex.conjunction(map(ex.negate, formula.args[0].args)), depth)
    conjunctions = [arg for arg in formula.args if arg.op is Op.AND]
    if formula.op is not Op.OR or not depth or len(conjunctions) != 1:
        return [formula]
    other_disjuncts = [arg for arg in formula.args if arg is not conjunctions[0]]
    return [
        clause
        for arg in conjunctions[0].args
        for clause in split_into_clauses(ex.disjunction([*other_disjuncts, arg]), depth - 1)
    ]


def in_domain_conditions(protocol: Protocol) -> Iterator[Expr]:
    """Yield for each step the condition that it is disabled or assigns no value outside a variable's domain."""
    for step in protocol.steps:
        out_of_domain = []
        for value, domain in ((update.value, protocol.cells[update.cell].domain) for update in step.updates):
            if value.sort == INT:
                out_of_domain += [ex.less(value, ex.constant(domain.low)), ex.less(ex.constant(domain.high), value)]
            else:
                codes = (code for code in range(value.low, value.high + 1) if code not in domain.codes())
                out_of_domain += [ex.equal(value, ex.constant(code, value.sort)) for code in codes]
        yield ex.disjunction([ex.negate(step.enabled), ex.negate(ex.disjunction(out_of_domain))])

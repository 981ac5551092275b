"""The entry point of invariant inference, which looks for the lemmas that make a failed induction succeed.

`_decide/methods/learning.py` creates a `Learner` and advances it within a budget. The answer is either candidate
lemmas, which the caller must still prove, or a trace to a sampled state that violates a goal. The budget counts work
and not time, so that every run gives the same result.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final

import numpy as np

from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate, Reason
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._core.trace.completion import completed
from tidegauge.checker._heuristics.learn.atoms import Atoms
from tidegauge.checker._heuristics.learn.lemmas import Learned, learned, restored
from tidegauge.checker._heuristics.learn.net import GaveUp, Net
from tidegauge.checker._heuristics.learn.proof import Proof, Violated
from tidegauge.checker._heuristics.learn.system import System
from tidegauge.checker._heuristics.learn.walks import Sample
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.domains import INT
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Predicate, Protocol

#: If induction dropped fewer lemmas, the full search proves them as quickly as a repair would.
_WORTH_REPAIRING: Final = 10
_WORK_BETWEEN_POLLS: Final = 50
_REFINEMENT_ROUNDS: Final = 3


class Learner:
    """Looks for lemmas that prove the `goals`, and that prove that no value leaves its domain.

    The `certificate` of the failed induction says what is proved already, and which lemmas were dropped. `guesses` may
    be the stored lemmas of an earlier run. A unit of `work` is about one query to the SAT solver.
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
        certificate.require_for(protocol)
        self._protocol = protocol
        self._goals = goals
        self._certificate = certificate
        self._clock = clock
        self._lost = [lemma for lemma in protocol.lemmas if lemma.name not in certificate.names]
        self.work = 0
        self.gave_up = False
        self._until = 0
        self._look_at = 0
        self._proof: Proof | None = None
        self._turns = self._run(options, guesses)

    def advance(self, until: int) -> Learned | Trace | None:
        """Continue until there is an answer, or return None when `work` reaches `until` or the learner gives up.

        Pausing does not affect the answer. The first lemmas may be too few, so call this again if they cannot be
        proved. After it raises `TooWide` or `LimitReached`, the learner can only give up.
        """
        self._until = until
        answer = None
        with self._clock.phase("learning lemmas"):
            while answer is None and not self.gave_up and self.work < until:
                try:
                    answer = next(self._turns)
                except (GaveUp, StopIteration, RecursionError):
                    self.gave_up = True
        return answer

    def _charge(self, work: int) -> None:
        """Count work, and now and then report progress and check for the deadline or Ctrl-C."""
        self.work += work
        if self.work >= self._look_at:
            self._look_at = self.work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self.work, self._until), self._until, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "learning lemmas")

    def _run(self, options: Options, guesses: object) -> Iterator[Learned | Trace | None]:
        """Run the whole search. Yield each answer, and None wherever the search may pause."""
        protocol = self._protocol
        system = System(protocol, self._certificate, Net(options.kept()), self._charge)
        atoms = Atoms(system, [predicate.expr for predicate in (*protocol.lemmas, *self._goals, *protocol.invariants)])
        search = self._proof = Proof(system, atoms)
        # Each clause is paired with the name of the invariant or lemma that it is part of, or with "".
        goals = [(goal.name, clause) for goal in self._goals for clause in clauses_of(goal.expr)]
        if not self._certificate.in_domains:
            goals += [("", condition) for condition in within_domains(protocol)]
        candidates = [(lemma.name, clause) for lemma in self._lost for clause in clauses_of(lemma.expr)]
        # The model's optional lemmas may help with a user's invariant, but only distract from the built-in invariants.
        if not all(goal.place and goal.place.is_ours for goal in self._goals):
            # Custom code may have changed the variables that these lemmas read.
            with suppress(ModelError):
                candidates += [("", clause) for lemma in protocol._spare_lemmas() for clause in clauses_of(lemma.expr)]
        try:
            yield from search.begin(goals, candidates + [("", clause) for clause in restored(protocol, guesses).new])
            yield from self._repaired(search)
            yield from search.complete()
        except Violated as violation:
            yield from self._traces(search, *violation.args)
            return
        graph = search.ledger
        new_lemmas = [lemma.clauses() for lemma in graph.needed if not lemma.name]
        declared_lemmas = [lemma.clauses() for lemma in graph.needed if lemma.name and lemma not in graph.goals]
        yield learned(protocol, new_lemmas, declared_lemmas)

    def _repaired(self, search: Proof) -> Iterator[Learned | None]:
        """Try to restore all dropped lemmas with a few guesses, and yield the lemmas if that seems to work.

        An edit usually breaks one lemma, and dozens that depend on it are dropped too. The induction checker proves
        those again much sooner than the learner would. So here they are tested only against the actions that the user
        added or that broke a lemma.
        """
        if len(self._lost) < _WORTH_REPAIRING:
            return
        protocol = self._protocol
        unproved = {predicate.name: predicate.expr for predicate in (*self._lost, *self._goals)}
        all_hold = ex.conjunction(unproved.values())
        failures = [failure for failure in self._certificate.dropped if failure.name in unproved]
        root_failures = [failure for failure in failures if failure.state and evaluate(all_hold, failure.state)]
        suspect_actions = {protocol.steps[failure.step].action for failure in root_failures if failure.step is not None}
        suspect_actions |= {action.name for action in protocol.actions if action._is_new}
        if (yield from search.repair(suspect_actions)):
            new_lemmas = [lemma.clauses() for lemma in search.ledger.needed if not lemma.name]
            yield learned(protocol, new_lemmas, [[lemma.expr] for lemma in self._lost])

    def _traces(self, search: Proof, sample: Sample) -> Iterator[Trace]:
        """Yield a trace for each goal that the sample violates, and nothing if it shows only a model error."""
        state = search.system.decoded(sample.bits)
        for goal in (goal for goal in self._goals if not evaluate(goal.expr, state)):
            run = replay(self._protocol, goal, *search.samples.walker.run_to(sample))
            first_violation = [evaluate(goal.expr, visited_state) for visited_state in run.states].index(False)
            yield completed(replay(self._protocol, goal, run.states[0], run.steps[:first_violation]))

    def nearest(self) -> Dropped | None:
        """Return a counterexample to induction (CTI) for the report: of those tried, the nearest to a reachable state.

        It satisfies every declared lemma and goal that may be true, so its failure is no consequence of another
        failure.
        """
        if self._proof is None:
            return None
        scored_ctis: list[tuple[int, Dropped]] = []
        with self._clock.phase("choosing a counterexample"), suppress(GaveUp):
            scored_ctis += self._counterexamples(self._proof)
        return min(scored_ctis, key=lambda scored_cti: scored_cti[0])[1] if scored_ctis else None

    def _counterexamples(self, search: Proof) -> Iterator[tuple[int, Dropped]]:
        """Yield CTIs for each failure of the induction, each with its Hamming distance from the nearest sample."""
        system = search.system
        encode = search.system.now.holds
        certificate = self._certificate
        unrefuted = {
            predicate.name: predicate for predicate in (*self._lost, *self._goals) if predicate.name not in search.false
        }
        assumptions = (
            certificate.invariant,
            *(predicate.expr for predicate in unrefuted.values() if not isinstance(predicate, StepInvariant)),
        )
        solver = system.solver(map(encode, assumptions))
        corpus = np.array([sample.bits for sample in search.samples.core])
        for failure in (
            *(failure for failure in certificate.dropped if failure.name in unrefuted),
            certificate.out_of_domain,
        ):
            if failure is None or failure.step is None:
                continue
            transition = system.transitions[failure.step]
            predicate = unrefuted.get(failure.name)
            if isinstance(predicate, StepInvariant):
                violation = encode(predicate.violation(transition.step))
            elif predicate is None:
                # This failure is a step that takes a value out of its domain.
                violation = system.net.both(encode(transition.step.enabled), -transition.guard)
            else:
                violation = system.net.both(transition.guard, -transition.after(encode(predicate.expr)))
            if not solver.allows(violation):
                continue
            for nearest_sample in search.starts(transition.test):
                for _ in range(_REFINEMENT_ROUNDS):  # Each round starts from the sample nearest to the last CTI.
                    solver.resemble(nearest_sample.bits)
                    solver.allows(violation)
                    distances = np.count_nonzero(corpus != solver.model(), axis=1)
                    nearest_sample = search.samples.core[distances.argmin()]
                    state = system.decoded(solver.model())
                    yield distances.min(), Dropped(failure.name, Reason.NOT_INDUCTIVE, state, failure.step, assumptions)


def clauses_of(claim: Expr, depth: int = 2) -> list[Expr]:
    """Return the formula's conjuncts, splitting `a | (b & c)` into `a | b` and `a | c` up to `depth` levels deep."""
    if claim.op is Op.AND:
        return [clause for arg in claim.args for clause in clauses_of(arg, depth)]
    if claim.op is Op.NOT and claim.args[0].op is Op.OR:
        return clauses_of(ex.conjunction(map(ex.negate, claim.args[0].args)), depth)
    conjunctions = [arg for arg in claim.args if arg.op is Op.AND]
    if claim.op is not Op.OR or not depth or len(conjunctions) != 1:
        return [claim]
    other_disjuncts = [arg for arg in claim.args if arg is not conjunctions[0]]
    return [
        clause
        for arg in conjunctions[0].args
        for clause in clauses_of(ex.disjunction([*other_disjuncts, arg]), depth - 1)
    ]


def within_domains(protocol: Protocol) -> Iterator[Expr]:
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

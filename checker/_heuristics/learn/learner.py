"""The learner as its callers see it. It counts work and never looks at the time, so that its results repeat."""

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

#: Fewer lost lemmas are as quickly proved by the learner itself.
_WORTH_REPAIRING: Final = 10
_WORK_BETWEEN_POLLS: Final = 50
_REFINEMENT_ROUNDS: Final = 3


class Learner:
    """Looks for lemmas that prove the `goals`, and that no value leaves its domain, given the `certificate`. `guesses`
    may be an earlier `Learned.stored`. A unit of `work` is about one question to the SAT solver."""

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
        self._lost = [each for each in protocol.lemmas if each.name not in certificate.names]
        self.work = 0
        self.gave_up = False
        self._until = 0
        self._look_at = 0
        self._proof: Proof | None = None
        self._turns = self._run(options, guesses)

    def advance(self, until: int) -> Learned | Trace | None:
        """Carries on until there is an answer, or `work` has reached `until`. Where it pauses makes no difference to
        the answer. The first lemmas may be too few: if they are not confirmed, call it again. Raises `TooWide` and
        `LimitReached`, after which it can only give up."""
        self._until = until
        found = None
        with self._clock.phase("learning lemmas"):
            while found is None and not self.gave_up and self.work < until:
                try:
                    found = next(self._turns)
                except (GaveUp, StopIteration, RecursionError):
                    self.gave_up = True
        return found

    def _charge(self, work: int) -> None:
        self.work += work
        if self.work >= self._look_at:
            self._look_at = self.work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self.work, self._until), self._until, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "learning lemmas")

    def _run(self, options: Options, guesses: object) -> Iterator[Learned | Trace | None]:
        protocol = self._protocol
        system = System(protocol, self._certificate, Net(options.kept()), self._charge)
        atoms = Atoms(system, [each.expr for each in (*protocol.lemmas, *self._goals, *protocol.invariants)])
        proof = self._proof = Proof(system, atoms)
        goals = [(each.name, part) for each in self._goals for part in clauses_of(each.expr)]
        if not self._certificate.in_domains:
            goals += [("", condition) for condition in within_domains(protocol)]
        seeds = [(each.name, part) for each in self._lost for part in clauses_of(each.expr)]
        if not all(each.place and each.place.is_ours for each in self._goals):  # they only distract from shipped goals
            with suppress(ModelError):  # custom code may have changed the variables that they read
                seeds += [("", part) for each in protocol._spare_lemmas() for part in clauses_of(each.expr)]
        try:
            yield from proof.begin(goals, seeds + [("", each) for each in restored(protocol, guesses).new])
            yield from self._repaired(proof)
            yield from proof.complete()
        except Violated as violated:
            yield from self._traces(proof, *violated.args)
            return
        ledger = proof.ledger
        new = [each.clauses() for each in ledger.needed if not each.name]
        declared_lemmas = [each.clauses() for each in ledger.needed if each.name and each not in ledger.goals]
        yield learned(protocol, new, declared_lemmas)

    def _repaired(self, proof: Proof) -> Iterator[Learned | None]:
        """A design usually breaks one lemma, which takes dozens with it. The induction checker proves those again much
        sooner than the learner would, so they are only tried against the actions that are custom or broke a lemma."""
        if len(self._lost) < _WORTH_REPAIRING:
            return
        protocol = self._protocol
        claims = {each.name: each.expr for each in (*self._lost, *self._goals)}
        together = ex.conjunction(claims.values())
        dropped = [each for each in self._certificate.dropped if each.name in claims]
        causes = [each for each in dropped if each.state and evaluate(together, each.state)]
        suspects = {protocol.steps[each.step].action for each in causes if each.step is not None}
        suspects |= {each.name for each in protocol.actions if each._is_new}
        if (yield from proof.repair(suspects)):
            new = [each.clauses() for each in proof.ledger.needed if not each.name]
            yield learned(protocol, new, [[each.expr] for each in self._lost])

    def _traces(self, proof: Proof, sample: Sample) -> Iterator[Trace]:
        """None if the sample has only a model error."""
        state = proof.system.decoded(sample.bits)
        for goal in (each for each in self._goals if not evaluate(each.expr, state)):
            run = replay(self._protocol, goal, *proof.samples.walker.run_to(sample))
            first = [evaluate(goal.expr, each) for each in run.states].index(False)
            yield completed(replay(self._protocol, goal, run.states[0], run.steps[:first]))

    def nearest(self) -> Dropped | None:
        """Of some counterexamples to induction at each step that broke a claim, the one that differs least from a
        sample. It satisfies every written claim that may be true, so its failure is not the consequence of another."""
        if self._proof is None:
            return None
        found: list[tuple[int, Dropped]] = []
        with self._clock.phase("choosing a counterexample"), suppress(GaveUp):
            found += self._counterexamples(self._proof)
        return min(found, key=lambda each: each[0])[1] if found else None

    def _counterexamples(self, proof: Proof) -> Iterator[tuple[int, Dropped]]:
        system = proof.system
        holds = proof.system.now.holds
        certificate = self._certificate
        claims = {each.name: each for each in (*self._lost, *self._goals) if each.name not in proof.false}
        assumed = certificate.invariant, *(each.expr for each in claims.values() if not isinstance(each, StepInvariant))
        solver = system.solver(map(holds, assumed))
        core = np.array([each.bits for each in proof.samples.core])
        for dropped in (*(each for each in certificate.dropped if each.name in claims), certificate.out_of_domain):
            if dropped is None or dropped.step is None:
                continue
            move = system.transitions[dropped.step]
            claim = claims.get(dropped.name)
            if isinstance(claim, StepInvariant):
                target = holds(claim.violation(move.step))
            elif claim is None:
                target = system.net.both(holds(move.step.enabled), -move.guard)
            else:
                target = system.net.both(move.guard, -move.after(holds(claim.expr)))
            if not solver.allows(target):
                continue
            for like in proof.starts(move.test):
                for _ in range(_REFINEMENT_ROUNDS):  # Each round starts from the sample nearest to the last CTI.
                    solver.resemble(like.bits)
                    solver.allows(target)
                    distances = np.count_nonzero(core != solver.model(), axis=1)
                    like = proof.samples.core[distances.argmin()]
                    state = system.decoded(solver.model())
                    yield distances.min(), Dropped(dropped.name, Reason.NOT_INDUCTIVE, state, dropped.step, assumed)


def clauses_of(claim: Expr, depth: int = 2) -> list[Expr]:
    """Its conjuncts, with `a | (b & c)` split into `a | b` and `a | c` this many times over."""
    if claim.op is Op.AND:
        return [part for arg in claim.args for part in clauses_of(arg, depth)]
    if claim.op is Op.NOT and claim.args[0].op is Op.OR:
        return clauses_of(ex.conjunction(map(ex.negate, claim.args[0].args)), depth)
    inner = [arg for arg in claim.args if arg.op is Op.AND]
    if claim.op is not Op.OR or not depth or len(inner) != 1:
        return [claim]
    rest = [arg for arg in claim.args if arg is not inner[0]]
    return [part for arg in inner[0].args for part in clauses_of(ex.disjunction([*rest, arg]), depth - 1)]


def within_domains(protocol: Protocol) -> Iterator[Expr]:
    """For each step, that it is disabled or assigns no value outside a domain."""
    for step in protocol.steps:
        outside = []
        for value, domain in ((each.value, protocol.cells[each.cell].domain) for each in step.updates):
            if value.sort == INT:
                outside += [ex.less(value, ex.constant(domain.low)), ex.less(ex.constant(domain.high), value)]
            else:
                codes = (code for code in range(value.low, value.high + 1) if code not in domain.codes())
                outside += [ex.equal(value, ex.constant(code, value.sort)) for code in codes]
        yield ex.disjunction([ex.negate(step.enabled), ex.negate(ex.disjunction(outside))])

"""Looks for the plans and lemmas of a proof.

The solver offers a state of a rung that no plan takes higher. If a search from it finds a plan, that is added. If not,
the learner guesses a lemma against the state, as it does against a counterexample to induction.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker._core.prove.circuit import TRUE, Literal
from tidegauge.checker._core.prove.recovery import Effects, Plan, rung
from tidegauge.checker._heuristics.learn.cubes import MODELS, Cubes, cloud
from tidegauge.checker._heuristics.learn.ledger import Ledger, Lemmas, Obligations
from tidegauge.checker._heuristics.learn.net import Array, Cone, lanes, packed
from tidegauge.checker._heuristics.learn.proof import Proof
from tidegauge.checker._heuristics.learn.system import Lemma, Transition
from tidegauge.checker._heuristics.learn.walks import Sample
from tidegauge.checker._heuristics.recovery.benign import Benign, column
from tidegauge.model.language._internal.recovery import recovery_of
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Condition, Step

#: The states of a search for a plan: from a state that may be unreachable, and from a sample.
_FROM_MODEL: Final = 3_000
_FROM_SAMPLE: Final = 100_000
_SOLVER_STATES_PER_GUESS: Final = 3


class NoPlan(Exception):
    """Its arguments are a rung, and a sample on it."""


class Rung(Obligations):
    """To the ledger it is a step that must never be enabled. Its guard holds where no plan climbs."""

    def __init__(self, ledger: Ledger, benign: Benign, effects: Effects, number: int, known: Iterable[Plan]) -> None:
        system = ledger.system
        recovery = recovery_of(ledger.system.protocol)
        start, self._target = rung(recovery, benign.clause, number)
        idle = replace(system.protocol.steps[0], guard=(Condition(start, None),), updates=())
        super().__init__(ledger, Transition(system.net, system.now, idle))
        self.benign = benign
        self.plans = list[Plan]()
        self.climbed = benign.cone(self._target)
        self.missed = benign.clause.milestones[number].summary
        self._effects = effects
        self._known = [plan for plan in known if benign.moves.keys() >= set(plan)]
        # The verdict names these, so a plan does without them if it can.
        self._named = {*recovery.custom, *dict(recovery.caveats)} & {step.action for step, _ in benign.clause.benign}

    def targets(self, lemma: Lemma) -> Iterator[Literal]:  # noqa: ARG002  # there is one goal
        yield TRUE

    def counterexample(
        self, lemma: Lemma, target: Literal, extra: set[Lemma], support: Lemmas | None, like: Array | None = None
    ) -> Array | None:
        while (state := super().counterexample(lemma, target, extra, support, like)) is not None:
            if not self.plan_from(state, _FROM_MODEL):
                self.dead_end = state
                break
        return state

    def plan_from(self, state: Array, most: int) -> bool:
        """Adds a plan that climbs from this state, if one is found."""
        plan = next((each for each in self._known if self._climbs(state, each)), None) or self._new(state, most)
        if plan:
            fails = -self._effects.after(plan).holds(self._target)
            self.plans.append(plan)
            self._facts.append(fails)
            self.transition.guard = self._ledger.system.net.both(self.transition.guard, fails)
            if self.solver:
                size = len(self.solver.gates)
                self.solver.require([fails])
                self._limit += len(self.solver.gates) - size
        return bool(plan)

    def unclear_step(self, state: Array, hopeful: Benign) -> Step | None:
        """The first step that only `hopeful` has, on its way up from a state without a plan."""
        if not hopeful.clause.unclear:
            return None
        plan = hopeful.search(state, self.climbed, _FROM_SAMPLE).plan or ()
        for number in plan:
            if not self.benign.moves[number].test.at(state)[0]:
                return hopeful.moves[number].step
            state = hopeful.follow(state, [number])
        return None

    def _climbs(self, state: Array, plan: Plan) -> bool:
        return bool(self.climbed.at(self.benign.follow(state, plan))[0])

    def _new(self, state: Array, most: int) -> Plan:
        plain = self._named and self.benign.search(state, self.climbed, _FROM_MODEL, self._named).plan
        plan = plain or self.benign.search(state, self.climbed, most).plan or ()
        for at in reversed(range(len(plan) - 1)):
            shorter_plan = plan[:at] + plan[at + 1 :]
            if self._climbs(state, shorter_plan):
                plan = shorter_plan
        return plan


class Ladder(Proof):
    def climb(self, rungs: Sequence[Rung]) -> Iterator[None]:
        """Ends when every rung has its plans. Raises `NoPlan`, and what `complete` raises."""
        # This lemma forbids nothing. It only carries one open proof obligation for each rank.
        goal = Lemma(self.system, [FALSE], name="every rung is climbed")
        self.ledger.add(goal)
        self.ledger.goals[goal] = None
        self.ledger.live[goal] = dict.fromkeys(rungs, 0)
        yield from self.complete()

    def _guess(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> int:
        if isinstance(step, Rung) and (sample := self._without_plan(step)):
            if not step.plan_from(sample.bits, _FROM_SAMPLE):
                raise NoPlan(step, sample)
            return 0
        return super()._guess(step, lemma, target, extra)

    def _without_plan(self, step: Rung) -> Sample | None:
        unplanned = [step.transition.guard]
        corpus_matches = self.samples.in_core(Cone(self.system.net, unplanned))
        return next(iter(corpus_matches), None) or self.samples.in_pool(unplanned)

    def _cubes(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> Cubes:
        """The clouds of a rung leave out the states that only lack a plan so far."""
        if not isinstance(step, Rung):
            return super()._cubes(step, lemma, target, extra)
        system = self.system
        ledger = self.ledger
        clouds = []
        references = self.starts(step.transition.test)[:_SOLVER_STATES_PER_GUESS]
        found = (step.counterexample(lemma, target, extra, {}, sample.bits) for sample in references)
        models = [each for each in found if each is not None] or [step.dead_end]
        premises = [-bad for each in ledger.live if ledger.is_free(each) or each in extra for bad in each.bad]
        for kept in [*system.given, *premises], []:
            table = cloud(system, models, [step.transition.guard, *kept])
            # Each variation has one bit position (lane) in the table. The first lanes are the solver's own states.
            unfinished_lanes = step.benign.run(table, step.climbed)[0]
            failing = {*range(MODELS), *lanes(unfinished_lanes).tolist()}
            clouds.append(packed([column(table, lane) for lane in sorted(failing)]))
        return Cubes(system, self._atoms, self.samples, clouds)

"""Searches for a ranking argument that a protocol can always recover once faults stop.

Recovery has a list of subgoals (`milestones`), and a state's rank is the number of them that it meets in order. A plan
is a sequence of fault-free steps. If every reachable state below the top rank has a plan that raises its rank, then
every state can recover. `engine.py` runs this search, and the trusted core checks its plans and lemmas afterwards.

For each rank, SAT proposes a state that no plan so far helps. If a search from that state finds a plan, the plan is
added. Otherwise the state is presumably unreachable, and the lemma learner (`ProofSearch`) guesses a lemma that
excludes it, just as for a counterexample to induction (CTI).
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

#: A state from the solver may be unreachable, so it gets a shorter search for a plan than a sampled state does.
_FROM_MODEL: Final = 3_000
_FROM_SAMPLE: Final = 100_000
_SOLVER_STATES_PER_GUESS: Final = 3


class NoPlan(Exception):
    """No plan was found from a reachable state. The arguments are the `RankProver` and the sample."""


class Rung(Obligations):
    """Collects the plans for one rank.

    To reuse the lemma learner, it poses as a step that must never be enabled. That step's guard holds in the states of
    this rank that no plan takes higher.
    """

    def __init__(self, graph: Ledger, benign: Benign, effects: Effects, number: int, known: Iterable[Plan]) -> None:
        system = graph.system
        recovery = recovery_of(graph.system.protocol)
        has_this_rank, self._target = rung(recovery, benign.clause, number)
        pseudo_step = replace(system.protocol.steps[0], guard=(Condition(has_this_rank, None),), updates=())
        super().__init__(graph, Transition(system.net, system.now, pseudo_step))
        self.benign = benign
        self.plans = list[Plan]()
        self.climbed = benign.cone(self._target)
        self.missed = benign.clause.milestones[number].summary
        self._effects = effects
        self._known = [plan for plan in known if benign.moves.keys() >= set(plan)]
        # The verdict must mention each user's action or action with a caveat that a plan uses, so plans avoid them.
        self._named = {*recovery.custom, *dict(recovery.caveats)} & {step.action for step, _ in benign.clause.benign}

    def targets(self, lemma: Lemma) -> Iterator[Literal]:  # noqa: ARG002  # there is one goal
        yield TRUE

    def counterexample(
        self, lemma: Lemma, target: Literal, extra: set[Lemma], support: Lemmas | None, like: Array | None = None
    ) -> Array | None:
        """Add plans for the solver's states until none is left, or return a state for which no plan is found."""
        while (state := super().counterexample(lemma, target, extra, support, like)) is not None:
            if not self.plan_from(state, _FROM_MODEL):
                self.dead_end = state
                break
        return state

    def plan_from(self, state: Array, most: int) -> bool:
        """Look for a plan that raises the state's rank. If there is one, exclude all states that it helps from the
        guard.
        """
        plan = next(
            (earlier_plan for earlier_plan in self._known if self._climbs(state, earlier_plan)), None
        ) or self._new(state, most)
        if plan:
            plan_fails = -self._effects.after(plan).holds(self._target)
            self.plans.append(plan)
            self._facts.append(plan_fails)
            self.transition.guard = self._ledger.system.net.both(self.transition.guard, plan_fails)
            if self.solver:
                size_before = len(self.solver.gates)
                self.solver.require([plan_fails])
                # The new gates are needed, so they must not trigger a rebuild of the solver.
                self._limit += len(self.solver.gates) - size_before
        return bool(plan)

    def unclear_step(self, state: Array, unrestricted: Benign) -> Step | None:
        """Explain a missing plan by a step that would help, but that no proof may use.

        Such a step is `unclear`: a real system may be unable to take it. The `unrestricted` explorer allows these
        steps.
        """
        if not unrestricted.clause.unclear:
            return None
        plan = unrestricted.search(state, self.climbed, _FROM_SAMPLE).plan or ()
        for number in plan:
            if not self.benign.moves[number].test.at(state)[0]:
                return unrestricted.moves[number].step
            state = unrestricted.follow(state, [number])
        return None

    def _climbs(self, state: Array, plan: Plan) -> bool:
        return bool(self.climbed.at(self.benign.follow(state, plan))[0])

    def _new(self, state: Array, most: int) -> Plan:
        """Search for a plan and drop its needless steps. Return an empty plan if the search fails."""
        preferred_plan = self._named and self.benign.search(state, self.climbed, _FROM_MODEL, self._named).plan
        plan = preferred_plan or self.benign.search(state, self.climbed, most).plan or ()
        for position in reversed(range(len(plan) - 1)):
            shorter_plan = plan[:position] + plan[position + 1 :]
            if self._climbs(state, shorter_plan):
                plan = shorter_plan
        return plan


class Ladder(Proof):
    """The lemma learner, with the additional goal that every state has a plan."""

    def climb(self, rank_provers: Sequence[Rung]) -> Iterator[None]:
        """Work until every rank has enough plans. Raise `NoPlan`, or whatever `prove_goals` raises."""
        # This lemma forbids nothing. It only carries one open proof obligation for each rank.
        goal = Lemma(self.system, [FALSE], name="every rung is climbed")
        self.ledger.add(goal)
        self.ledger.goals[goal] = None
        self.ledger.live[goal] = dict.fromkeys(rank_provers, 0)
        yield from self.complete()

    def _guess(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> int:
        """Before guessing a lemma, give a plan to any reachable sample that lacks one, since no lemma can exclude
        it.
        """
        if isinstance(step, Rung) and (sample := self._without_plan(step)):
            if not step.plan_from(sample.bits, _FROM_SAMPLE):
                raise NoPlan(step, sample)
            return 0
        return super()._guess(step, lemma, target, extra)

    def _without_plan(self, prover: Rung) -> Sample | None:
        unplanned = [prover.transition.guard]
        corpus_matches = self.samples.in_core(Cone(self.system.net, unplanned))
        return next(iter(corpus_matches), None) or self.samples.in_pool(unplanned)

    def _cubes(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> Cubes:
        """Vary the states without a plan at random, with and without the other lemmas, for the learner to generalise.

        A variation from which a random run reaches a higher rank is left out, since it needs a plan and not a lemma.
        """
        if not isinstance(step, Rung):
            return super()._cubes(step, lemma, target, extra)
        system = self.system
        graph = self.ledger
        cti_sets = []
        references = self.starts(step.transition.test)[:_SOLVER_STATES_PER_GUESS]
        answers = (step.counterexample(lemma, target, extra, {}, sample.bits) for sample in references)
        ctis = [cti for cti in answers if cti is not None] or [step.dead_end]
        premises = [
            -violation
            for candidate in graph.live
            if graph.is_free(candidate) or candidate in extra
            for violation in candidate.bad
        ]
        for constraints in [*system.given, *premises], []:
            variations = cloud(system, ctis, [step.transition.guard, *constraints])
            # Each variation has one bit position (lane) in the table. The first lanes are the solver's own states.
            unfinished_lanes = step.benign.run(variations, step.climbed)[0]
            stuck_lanes = {*range(MODELS), *lanes(unfinished_lanes).tolist()}
            cti_sets.append(packed([column(variations, lane) for lane in sorted(stuck_lanes)]))
        return Cubes(system, self._atoms, self.samples, cti_sets)

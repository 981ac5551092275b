"""Which lemmas are believed, which steps are known to preserve each, and on which other lemmas that rests."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cached_property
from operator import attrgetter
from typing import Final, TypeAlias

from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._heuristics.learn.net import Array, Cone
from tidegauge.checker._heuristics.learn.solver import Solver
from tidegauge.checker._heuristics.learn.system import Lemma, System, Transition

#: A set that keeps its order, so that runs repeat.
Lemmas: TypeAlias = dict[Lemma, None]

#: All solvers are discarded once they have this many variables together.
_MOST_VARIABLES: Final = 1_500_000
#: A solver is rebuilt when old queries have enlarged it by half, and by this many variables more.
_REBUILD_SLACK: Final = 4_000
#: After one spurious model, a solver gets at most so many more proved facts, or else so many more lemmas.
_MAX_FACTS_ADDED: Final = 20
_MAX_LEMMAS_ADDED: Final = 8


class Ledger:
    """`live` has each lemma that is not refuted, with its open steps and the price of the guess that waits for each.
    The goals rest on the `needed` lemmas. A lemma is `proved` if nothing on which it rests has an open step."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.unmet = Cone(system.net, [-fact for fact in system.given])
        self.steps = [Obligations(self, each) for each in system.transitions if self._is_first_of_orbit(each)]
        self.live: dict[Lemma, dict[Obligations, int]] = {}
        self.support: dict[Lemma, dict[Obligations, Lemmas]] = {}
        self.goals: Lemmas = {}
        self.needed: Lemmas = {}
        self.proved: set[Lemma] = set()
        self.banned: Lemma | None = None  # as a premise, while pruning

    def _is_first_of_orbit(self, transition: Transition) -> bool:
        twins = (self.system.protocol.permuted_step(transition.step, swap.permutation) for swap in self.system.swaps)
        return all(twin is None or twin.number >= transition.step.number for twin in twins)

    def add(self, lemma: Lemma) -> None:
        self.live[lemma] = dict.fromkeys(self.steps, 0)
        self.support[lemma] = {}
        vars(self).pop("watched", None)

    def remove(self, lemma: Lemma) -> None:
        """Reopens the proofs that used it."""
        del self.live[lemma], self.support[lemma]
        vars(self).pop("watched", None)
        for user, supports in self.support.items():
            for step in (step for step, used in supports.items() if lemma in used):
                self.live[user].setdefault(step, 0)

    @cached_property
    def watched(self) -> tuple[Cone, list[Lemma]]:
        """All images of the live lemmas, and the lemma of each."""
        images = [bad for each in self.live for bad in each.bad]
        return Cone(self.system.net, images), [each for each in self.live for _ in each.bad]

    def is_free(self, lemma: Lemma) -> bool:
        """Whether using it adds no guess to what must be proved."""
        return lemma in self.needed or not lemma.cost or lemma in self.proved

    def _premises(self, lemma: Lemma) -> Lemmas:
        found: Lemmas = {}
        for used in self.support[lemma].values():
            found |= used
        return found

    def collect(self, also: Iterable[Lemma] = ()) -> None:
        """Works out what is needed, nearest to the goals first."""
        self.needed = self.goals | dict.fromkeys(also)
        queue = list(self.needed)
        for lemma in queue:
            new = [each for each in self._premises(lemma) if each not in self.needed and each in self.live]
            self.needed |= dict.fromkeys(new)
            queue += new
        if sum(len(step.solver.gates) for step in self.steps if step.solver) > _MOST_VARIABLES:
            for step in self.steps:
                step.solver = None

    def prune(self) -> None:
        """Rests proofs on later guesses in place of earlier ones, which often treat a symptom only."""
        for suspect in sorted(self.unproved_guesses(), key=lambda each: -each.cost):
            if suspect not in self.needed:
                continue
            self.banned = suspect
            uses = [
                (user, step)
                for user in self.needed
                for step, used in self.support[user].items()
                if suspect in used and step not in self.live[user]
            ]
            for user, step in uses:
                support = Lemmas()
                if any(step.counterexample(user, each, set(), support) is not None for each in step.targets(user)):
                    break
                self.support[user][step] = support
            self.collect()
        self.banned = None

    def unproved_guesses(self) -> list[Lemma]:
        closed = {each: self._premises(each).keys() for each in self.needed if not self.live[each]}
        while resting := [each for each, premises in closed.items() if not premises <= closed.keys()]:
            for each in resting:
                del closed[each]
        self.proved.update(closed)
        return [each for each in self.live if each.cost and each not in self.proved]


class Obligations:
    """The questions about one step. Its solver gets a premise only when a model violates it, and so stays small."""

    def __init__(self, ledger: Ledger, transition: Transition) -> None:
        self._ledger = ledger
        self.transition = transition
        self._facts = [transition.guard]
        self.solver: Solver | None = None
        self._switches: dict[Lemma, int] = {}
        self._limit = 0
        step = transition.step
        twin = ledger.system.protocol.permuted_step
        self._fixing = {swap for swap in ledger.system.swaps if twin(step, swap.permutation) is step}

    def targets(self, lemma: Lemma) -> Iterator[Literal]:
        """The conditions under which the step violates those images of the lemma that it can change. For a step of
        replica A, the image for B stands for that for C."""
        for bad, lowering in zip(lemma.bad, lemma.lowering, strict=True):
            if not lowering & self._fixing and (target := self.transition.after(bad)) not in (bad, FALSE):
                yield target

    def preserves(self, lemma: Lemma) -> bool:
        extra: set[Lemma] = set()
        return all(self.counterexample(lemma, each, extra, None) is None for each in self.targets(lemma))

    def counterexample(
        self, lemma: Lemma, target: Literal, extra: set[Lemma], support: Lemmas | None, like: Array | None = None
    ) -> Array | None:
        """A state that satisfies the target and the live lemmas. If there is none, `support` gets the lemmas that show
        it. `extra` collects the premises that are not free."""
        ledger = self._ledger
        solver = self._solver_with(lemma)
        for refuted in [each for each in self._switches if each not in ledger.live and each is not lemma]:
            solver.switch_off(self._switches.pop(refuted))
        while True:
            usable = [each for each in self._switches if support is None or ledger.is_free(each) or each in extra]
            usable = sorted([each for each in usable if each is not ledger.banned], key=attrgetter("cost"))
            usable = [lemma, *sorted(usable, key=ledger.proved.__contains__, reverse=True)]
            if like is not None:
                solver.resemble(like)
            if not solver.allows(target, map(self._switches.__getitem__, usable)):
                if support is not None:
                    core = solver.core()
                    support |= {each: None for each in usable if self._switches[each] in core and each is not lemma}
                return None
            state = solver.model()
            if not self._excluded(solver, state, extra):
                return state

    def _solver_with(self, lemma: Lemma) -> Solver:
        """A new one whenever the gates of earlier questions have piled up."""
        if self.solver is None or len(self.solver.gates) > self._limit:
            self.solver = self._ledger.system.solver(self._facts)
            self._switches = {}
            self._limit = len(self.solver.gates) * 3 // 2 + _REBUILD_SLACK
        if lemma not in self._switches:
            self._switches[lemma] = self.solver.switch(lemma.images)
        return self.solver

    def _excluded(self, solver: Solver, state: Array, extra: set[Lemma]) -> bool:
        """Adds premises that the state violates: proved facts, or else free lemmas, or else the cheapest other one."""
        ledger = self._ledger
        size = len(solver.gates)
        fact_indices = ledger.unmet.at(state).nonzero()[0][:_MAX_FACTS_ADDED]
        if facts := [ledger.system.given[at] for at in fact_indices]:
            self._facts += facts
            solver.require(facts)
            return True
        cone, owners = ledger.watched
        violated = dict.fromkeys(owners[at] for at in cone.at(state).nonzero()[0] if owners[at] is not ledger.banned)
        chosen = [each for each in violated if ledger.is_free(each) or each in extra][:_MAX_LEMMAS_ADDED]
        if not chosen:
            chosen = sorted(violated, key=lambda each: each.cost)[:1]
            extra.update(chosen)
        self._switches |= {each: solver.switch(each.images) for each in chosen if each not in self._switches}
        self._limit += len(solver.gates) - size
        return bool(chosen)

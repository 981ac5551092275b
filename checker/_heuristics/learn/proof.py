"""The search for a proof: which lemma to work on, what to guess when a step breaks it, and when to start afresh."""

from __future__ import annotations

from collections.abc import Container, Generator, Iterable, Iterator
from typing import Final

import numpy as np

from tidegauge.checker._core.prove.circuit import FALSE, Literal
from tidegauge.checker._heuristics.learn.atoms import Atoms, Cube
from tidegauge.checker._heuristics.learn.cubes import MODELS, Cubes, cloud
from tidegauge.checker._heuristics.learn.ledger import Ledger, Lemmas, Obligations
from tidegauge.checker._heuristics.learn.net import Cone, GaveUp
from tidegauge.checker._heuristics.learn.preconditions import Preconditions
from tidegauge.checker._heuristics.learn.samples import Samples
from tidegauge.checker._heuristics.learn.system import Lemma, System
from tidegauge.checker._heuristics.learn.walks import Batch, Sample
from tidegauge.model.language.expr import Expr, negate

#: A guess with a higher price waits until nothing cheaper is left to do.
_FIRST_BAR: Final = 3600
#: Refuted guesses before the first restart. The number doubles each time.
_FIRST_RESTART: Final = 6
#: New guesses between two prunings, at least.
_PRUNE_AFTER: Final = 10
#: Guesses after which a repair is given up.
_MOST_IN_REPAIR: Final = 15
#: Candidates for one guess, of which an inductive one is preferred.
_TRIED: Final = 6
#: The pool doubles from the first number of blocks to the second, which is a million states.
_FIRST_POOL, _FULL_POOL = 512, 4096


class Violated(Exception):
    """Its argument is a sample that violates a goal."""


class Proof:
    """Its generators yield wherever the work may pause. `false` names the written claims that a sample has refuted."""

    def __init__(self, system: System, atoms: Atoms) -> None:
        self.system, self._atoms, self.samples, self.ledger = system, atoms, Samples(system, atoms), Ledger(system)
        self._preconditions = Preconditions(system, self.samples)
        self.false: set[str] = set()
        self._breakers = list(self.ledger.steps)  # the step that last broke a candidate is first
        self._guesses: set[Lemma] = set()  # refuted ones too, but no siblings
        self._bar, self._blocks = _FIRST_BAR, _FIRST_POOL
        self._refuted = self._renew_at = self._followed = 0

    def begin(self, goals: Iterable[tuple[str, Expr]], seeds: Iterable[tuple[str, Expr]]) -> Iterator[None]:
        """Both are named clauses. A seed is believed until it is refuted, and is proved only if a goal needs it."""
        ledger, known = self.ledger, {FALSE}
        for clauses in goals, seeds:
            ledger.goals = dict.fromkeys(ledger.live)
            for name, clause in clauses:
                if self.system.literal(negate(clause)) not in known:
                    ledger.add(lemma := Lemma(self.system, [negate(clause)], name=name))
                    known.update(lemma.bad)
        self._watch(Batch.of(self.samples.initial))
        yield from self._sample()
        solver = self.system.solver(self.system.given)
        switches = {solver.switch(each.images): each for each in ledger.live if each not in ledger.goals}
        for goal in ledger.goals:  # one that follows from the seeds needs no induction of its own
            if not solver.allows(goal.bad[0], switches):
                used = dict.fromkeys(switches[each] for each in sorted(solver.core() & switches.keys()))
                ledger.live[goal], ledger.support[goal] = {}, dict.fromkeys(ledger.steps, used)

    def repair(self, suspects: Container[str]) -> Generator[None, None, bool]:
        """Whether a few guesses make all written claims inductive, presuming that only the `suspects` among the
        actions can break a written lemma. What it establishes also serves `complete`."""
        ledger = self.ledger

        def matters(lemma: Lemma, step: Obligations) -> bool:
            return not lemma.name or lemma in ledger.goals or step.transition.step.action in suspects

        while self.false <= {""} and len(self._guesses) <= _MOST_IN_REPAIR:
            ledger.collect(each for each in ledger.live if each.name)
            unfinished = {
                lemma: {step: price for step, price in ledger.live[lemma].items() if matters(lemma, step)}
                for lemma in ledger.needed
            }
            if not (prices := [price for steps in unfinished.values() for price in steps.values()]):
                return True
            self._bar, guesses = max(_FIRST_BAR, min(prices)), len(self._guesses)
            for lemma, steps in unfinished.items():
                if lemma in ledger.live and len(self._guesses) == guesses:
                    yield from self._establish(lemma, steps)
        return False

    def complete(self) -> Iterator[None]:
        """Ends when the needed lemmas are inductive. Raises `Violated` and `GaveUp`."""
        ledger, restart_at = self.ledger, _FIRST_RESTART
        self._bar, prune_at = _FIRST_BAR, _PRUNE_AFTER
        while True:
            ledger.collect()
            if len(self._guesses) > prune_at:
                ledger.prune()
                prune_at = len(self._guesses) * 9 // 8 + _PRUNE_AFTER
            if not (unfinished := [each for each in ledger.needed if ledger.live[each]]):
                return
            if self._refuted >= restart_at:  # the guesses so far were made with poorer samples
                for guess in ledger.unproved_guesses():
                    ledger.remove(guess)
                ledger.live = {each: dict.fromkeys(steps, 0) for each, steps in ledger.live.items()}
                self._bar, restart_at = _FIRST_BAR, 2 * restart_at
            elif due := [each for each in unfinished if min(ledger.live[each].values()) <= self._bar]:
                cheapest = min(due, key=lambda each: each.cost)
                yield from self._establish(cheapest, ledger.live[cheapest])
            else:
                self._bar += 1000

    def _establish(self, lemma: Lemma, steps: Iterable[Obligations]) -> Iterator[None]:
        ledger = self.ledger
        for step in [step for step in steps if ledger.live[lemma][step] <= self._bar]:
            extra, support, price = set[Lemma](), Lemmas(), 0
            for target in step.targets(lemma):
                while not price and step.counterexample(lemma, target, extra, support) is not None:
                    price = self._guess(step, lemma, target, extra)
                    yield from self._sample()
                    if lemma not in ledger.live:
                        return
            ledger.live[lemma][step], ledger.support[lemma][step] = price, support
            if not price and support.keys() <= ledger.live.keys():
                del ledger.live[lemma][step]
            if not support:
                del ledger.support[lemma][step]
            ledger.needed |= support
            yield

    def _sample(self) -> Iterator[None]:
        """Renews the pool when that is due, and walks on from each state that has refuted a lemma."""
        if len(self._guesses) >= self._renew_at:
            yield from map(self._watch, self.samples.renew(self._blocks))
            self._renew_at, self._blocks = self._renew_at + self._blocks // 100 + 5, min(2 * self._blocks, _FULL_POOL)
        while starts := self.samples.surprises[self._followed :][:8]:
            self._followed += len(starts)
            self._watch(Batch.of(starts))
            self._watch(self.samples.walker.walk(starts, 8))
        yield

    def _watch(self, batch: Batch) -> None:
        cone, owners = self.ledger.watched
        for lemma in dict.fromkeys(owners[at] for at in np.flatnonzero(cone.on(batch.table).any(axis=1))):
            sample = self.samples.violation(lemma, batch)
            assert sample is not None
            if lemma in self.ledger.goals:
                raise Violated(sample)
            self.ledger.remove(lemma)
            self.samples.surprise(sample)
            self.false.add(lemma.name)
            self._refuted += lemma in self._guesses

    def _guess(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> int:
        """Refutes the lemma, or adds one that excludes counterexamples, or returns the price of one that must wait."""
        samples, breaking, cubes = self.samples, [step.transition.guard, target], None
        cone, pooled = Cone(self.system.net, breaking), samples.in_pool(breaking)
        while not (reached := next(iter(samples.in_core(cone)), pooled)):
            if cubes is None and (before := self._preconditions.of(lemma, step.transition, target)):
                self.ledger.add(before)
                return 0
            cubes = cubes or self._cubes(step, lemma, target, extra)
            found = cubes.search(500, 8)
            if all(price > _FIRST_BAR for price in found.values()):  # a cheap cube may need an atom of low rank
                found = dict(sorted((found | cubes.search(5_000, 4)).items(), key=lambda each: each[1]))
            if not (found := found or cubes.search(50_000, 2)):
                raise GaveUp
            if (price := min(found.values())) > self._bar:
                return price
            if good := self._unrefuted(found):
                inductive = next(filter(self._is_inductive, good), None) if len(good) > 1 else None
                if inductive or not samples.refutes_nearby(good[0]):
                    extra.add(new := self._believe(inductive or good[0]))
                    self._guesses.add(new)
                    return 0
        self._watch(Batch.of([reached.after(step.transition)]))
        return 0

    def starts(self, cone: Cone) -> list[Sample]:
        """Reachable states for the models to resemble, so that these share only what is essential."""
        others = (self.samples.core[at] for at in self.system.dice.integers(len(self.samples.core), size=MODELS))
        return [*self.samples.in_core(cone, MODELS), *others][:MODELS]

    def _cubes(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> Cubes:
        found = (step.counterexample(lemma, target, extra, {}, like.bits) for like in self.starts(step.transition.test))
        models, breaking = [each for each in found if each is not None], [step.transition.guard, target]
        premises = [-bad for each in self.ledger.live if self.ledger.is_free(each) or each in extra for bad in each.bad]
        clouds = [cloud(self.system, models, kept) for kept in ([*breaking, *self.system.given, *premises], breaking)]
        return Cubes(self.system, self._atoms, self.samples, clouds)

    def _unrefuted(self, cubes: Iterable[Cube]) -> list[Cube]:
        """The first few. A cube whose sibling is refuted only now has to wait for its new price."""
        samples, atoms, good = self.samples, self._atoms, list[Cube]()
        for cube in cubes:
            cone, fresh = (
                Cone(self.system.net, [atoms.literals[each] for each in cube]),
                samples.core[samples.flushed :],
            )
            if len(good) == _TRIED or len(fresh) > 8:
                break
            if not any(cone.at(each.bits).all() for each in fresh):
                siblings = [] if any(map(samples.occurs, atoms.siblings(cube))) else atoms.siblings(cube)
                if not any(samples.refutes(atoms.lemma(each)) for each in (cube, *siblings)):
                    good.append(cube)
        return good

    def _is_inductive(self, cube: Cube) -> bool:
        """Whether it needs no lemma beyond the live ones."""
        candidate = self._atoms.lemma(cube)
        breaker = next((step for step in self._breakers if not step.preserves(candidate)), None)
        self._breakers.sort(key=lambda step: step is not breaker)
        return breaker is None

    def _believe(self, cube: Cube) -> Lemma:
        """Also its unrefuted siblings, which need a proof only if another proof comes to use them."""
        self.ledger.add(lemma := self._atoms.lemma(cube))
        for sibling in self._atoms.siblings(cube):
            other = self._atoms.lemma(sibling)
            if not any(other.bad[0] in each.bad for each in self.ledger.live) and not self.samples.refutes(other):
                self._believe(sibling)
        return lemma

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
_PRICE_LIMIT_INCREMENT: Final = 1000
#: The search restarts after this many refuted guesses. The number doubles each time.
_FIRST_RESTART: Final = 6
_PRUNE_AFTER: Final = 10  # in guesses
_MOST_IN_REPAIR: Final = 15
_TRIED: Final = 6
#: The pool doubles at each renewal, up to a million states. A block has 256 states.
_INITIAL_POOL_BLOCKS: Final = 512
_MAX_POOL_BLOCKS: Final = 4096
#: A pool serves for this many guesses, and a larger pool for more.
_MIN_GUESSES_PER_POOL: Final = 5
_BLOCKS_PER_EXTRA_GUESS: Final = 100
#: The size of the walks that continue from states that have refuted a lemma.
_FOLLOW_UP_STARTS: Final = 8
_FOLLOW_UP_SWEEPS: Final = 8
#: With more new samples than this, the results of a search for cubes are out of date.
_MAX_NEW_SAMPLES: Final = 8
#: The number of conditions and the beam width of each search for cubes.
_NARROW_SEARCH: Final = (500, 8)
_WIDE_SEARCH: Final = (5_000, 4)
_WIDEST_SEARCH: Final = (50_000, 2)


class Violated(Exception):
    """Its argument is a sample that violates a goal."""


class Proof:
    """Its generators yield wherever the work may pause. `false` names the written claims that a sample has refuted."""

    def __init__(self, system: System, atoms: Atoms) -> None:
        self.system = system
        self._atoms = atoms
        self.samples = Samples(system, atoms)
        self.ledger = Ledger(system)
        self._preconditions = Preconditions(system, self.samples)
        self.false: set[str] = set()
        self._breakers = list(self.ledger.steps)  # the step that last broke a candidate is first
        self._guesses: set[Lemma] = set()  # refuted ones too, but no siblings
        self._bar = _FIRST_BAR
        self._blocks = _INITIAL_POOL_BLOCKS
        self._refuted = self._renew_at = self._followed = 0

    def begin(self, goals: Iterable[tuple[str, Expr]], seeds: Iterable[tuple[str, Expr]]) -> Iterator[None]:
        """Both are named clauses. A seed is believed until it is refuted, and is proved only if a goal needs it."""
        ledger = self.ledger
        known = {FALSE}
        for clauses in goals, seeds:
            ledger.goals = dict.fromkeys(ledger.live)
            for name, clause in clauses:
                if self.system.literal(negate(clause)) not in known:
                    lemma = Lemma(self.system, [negate(clause)], name=name)
                    ledger.add(lemma)
                    known.update(lemma.bad)
        self._watch(Batch.of(self.samples.initial))
        yield from self._sample()
        solver = self.system.solver(self.system.given)
        switches = {solver.switch(each.images): each for each in ledger.live if each not in ledger.goals}
        for goal in ledger.goals:  # one that follows from the seeds needs no induction of its own
            if not solver.allows(goal.bad[0], switches):
                used = dict.fromkeys(switches[each] for each in sorted(solver.core() & switches.keys()))
                ledger.live[goal] = {}
                ledger.support[goal] = dict.fromkeys(ledger.steps, used)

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
            prices = [price for steps in unfinished.values() for price in steps.values()]
            if not prices:
                return True
            self._bar = max(_FIRST_BAR, min(prices))
            guesses = len(self._guesses)
            for lemma, steps in unfinished.items():
                if lemma in ledger.live and len(self._guesses) == guesses:
                    yield from self._establish(lemma, steps)
        return False

    def complete(self) -> Iterator[None]:
        """Ends when the needed lemmas are inductive. Raises `Violated` and `GaveUp`."""
        ledger = self.ledger
        restart_at = _FIRST_RESTART
        self._bar = _FIRST_BAR
        prune_at = _PRUNE_AFTER
        while True:
            ledger.collect()
            if len(self._guesses) > prune_at:
                ledger.prune()
                prune_at = len(self._guesses) * 9 // 8 + _PRUNE_AFTER
            unfinished = [each for each in ledger.needed if ledger.live[each]]
            if not unfinished:
                return
            if self._refuted >= restart_at:  # the guesses so far were made with poorer samples
                for guess in ledger.unproved_guesses():
                    ledger.remove(guess)
                ledger.live = {each: dict.fromkeys(steps, 0) for each, steps in ledger.live.items()}
                self._bar = _FIRST_BAR
                restart_at = 2 * restart_at
            elif due := [each for each in unfinished if min(ledger.live[each].values()) <= self._bar]:
                cheapest = min(due, key=lambda each: each.cost)
                yield from self._establish(cheapest, ledger.live[cheapest])
            else:
                self._bar += _PRICE_LIMIT_INCREMENT

    def _establish(self, lemma: Lemma, steps: Iterable[Obligations]) -> Iterator[None]:
        ledger = self.ledger
        for step in [step for step in steps if ledger.live[lemma][step] <= self._bar]:
            extra = set[Lemma]()
            support = Lemmas()
            price = 0
            for target in step.targets(lemma):
                while not price and step.counterexample(lemma, target, extra, support) is not None:
                    price = self._guess(step, lemma, target, extra)
                    yield from self._sample()
                    if lemma not in ledger.live:
                        return
            ledger.live[lemma][step] = price
            ledger.support[lemma][step] = support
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
            self._renew_at += self._blocks // _BLOCKS_PER_EXTRA_GUESS + _MIN_GUESSES_PER_POOL
            self._blocks = min(2 * self._blocks, _MAX_POOL_BLOCKS)
        while starts := self.samples.surprises[self._followed :][:_FOLLOW_UP_STARTS]:
            self._followed += len(starts)
            self._watch(Batch.of(starts))
            self._watch(self.samples.walker.walk(starts, _FOLLOW_UP_SWEEPS))
        yield

    def _watch(self, batch: Batch) -> None:
        cone, owners = self.ledger.watched
        true_outputs = np.flatnonzero(cone.on(batch.table).any(axis=1))
        for lemma in dict.fromkeys(owners[at] for at in true_outputs):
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
        samples = self.samples
        breaking = [step.transition.guard, target]
        cubes = None
        cone = Cone(self.system.net, breaking)
        pooled = samples.in_pool(breaking)
        while not (reached := next(iter(samples.in_core(cone)), pooled)):
            if cubes is None and (before := self._preconditions.of(lemma, step.transition, target)):
                self.ledger.add(before)
                return 0
            cubes = cubes or self._cubes(step, lemma, target, extra)
            found = cubes.search(*_NARROW_SEARCH)
            if all(price > _FIRST_BAR for price in found.values()):  # a cheap cube may need an atom of low rank
                found = dict(sorted((found | cubes.search(*_WIDE_SEARCH)).items(), key=lambda each: each[1]))
            found = found or cubes.search(*_WIDEST_SEARCH)
            if not found:
                raise GaveUp
            if (price := min(found.values())) > self._bar:
                return price
            if good := self._unrefuted(found):
                inductive = next(filter(self._is_inductive, good), None) if len(good) > 1 else None
                if inductive or not samples.refutes_nearby(good[0]):
                    guess = self._believe(inductive or good[0])
                    extra.add(guess)
                    self._guesses.add(guess)
                    return 0
        self._watch(Batch.of([reached.after(step.transition)]))
        return 0

    def starts(self, cone: Cone) -> list[Sample]:
        """Reachable states for the models to resemble, so that these share only what is essential."""
        others = (self.samples.core[at] for at in self.system.dice.integers(len(self.samples.core), size=MODELS))
        return [*self.samples.in_core(cone, MODELS), *others][:MODELS]

    def _cubes(self, step: Obligations, lemma: Lemma, target: Literal, extra: set[Lemma]) -> Cubes:
        references = self.starts(step.transition.test)
        found = (step.counterexample(lemma, target, extra, {}, sample.bits) for sample in references)
        models = [each for each in found if each is not None]
        breaking = [step.transition.guard, target]
        usable_lemmas = (other for other in self.ledger.live if self.ledger.is_free(other) or other in extra)
        premises = [-bad for premise in usable_lemmas for bad in premise.bad]
        strict_ctis = cloud(self.system, models, [*breaking, *self.system.given, *premises])
        relaxed_ctis = cloud(self.system, models, breaking)
        return Cubes(self.system, self._atoms, self.samples, [strict_ctis, relaxed_ctis])

    def _unrefuted(self, cubes: Iterable[Cube]) -> list[Cube]:
        """The first few. A cube whose sibling is refuted only now has to wait for its new price."""
        samples = self.samples
        atoms = self._atoms
        good = list[Cube]()
        for cube in cubes:
            cone = Cone(self.system.net, [atoms.literals[each] for each in cube])
            fresh = samples.core[samples.flushed :]
            if len(good) == _TRIED or len(fresh) > _MAX_NEW_SAMPLES:
                break
            if not any(cone.at(each.bits).all() for each in fresh):
                is_already_penalised = any(map(samples.occurs, atoms.siblings(cube)))
                siblings = [] if is_already_penalised else atoms.siblings(cube)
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
        lemma = self._atoms.lemma(cube)
        self.ledger.add(lemma)
        for sibling in self._atoms.siblings(cube):
            other = self._atoms.lemma(sibling)
            is_known = any(other.bad[0] in each.bad for each in self.ledger.live)
            if not is_known and not self.samples.refutes(other):
                self._believe(sibling)
        return lemma

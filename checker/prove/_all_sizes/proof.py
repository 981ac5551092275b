"""The induction: every step preserves every claim, for all values of the bounds."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.observer import Observer
from tidegauge.checker.prove._all_sizes import formulas as f
from tidegauge.checker.prove._all_sizes.finite import Finite
from tidegauge.checker.prove._all_sizes.formulas import Formula
from tidegauge.checker.prove._all_sizes.instances import opened
from tidegauge.checker.prove._all_sizes.lowering import Lowering
from tidegauge.checker.prove._all_sizes.solver import Context, Solver
from tidegauge.checker.prove._all_sizes.symmetry import Symmetry
from tidegauge.checker.prove._all_sizes.system import Step
from tidegauge.checker.prove.induction import IN_DOMAINS
from tidegauge.model.language._symbolic import Predicate

#: Rounds of instances for one attempt at a goal.
_ROUNDS: Final = 400


@dataclass(frozen=True, slots=True)
class Failure:
    """A claim, or `IN_DOMAINS`, that a step is not shown to preserve."""

    name: str
    step: str


class _Goals:
    """Proves consequences of some claims and a condition. The hints are tried once a goal needs a costly premise."""

    def __init__(
        self, induction: Induction, claims: Mapping[str, Formula], condition: Formula, hints: Iterable[Formula] = ()
    ) -> None:
        self._finite, self._claims, self._condition, self._hints = induction.finite, claims, condition, hints
        self._given, self._usual = f.both(*claims.values()), induction.premises
        self._symmetry, self._is_costly = induction.symmetry, induction.context.axioms.is_costly
        self._solver = Solver(induction.context, self._given, induction.in_domains)
        self._known = {*f.conjuncts(self._given), *f.conjuncts(induction.in_domains)} if claims else set()
        self._facts = sorted((each for each in f.conjuncts(self._given) if each.height), key=lambda each: each.height)
        plain = (each for each in f.conjuncts(self._given) if not each.height)
        self._adviser = self._finite.solver(condition, induction.in_domains, *plain)

    def __enter__(self) -> _Goals:
        return self

    def __exit__(self, *raised: object) -> None:
        self._adviser.__exit__(*raised)

    def follow(self, claim: Formula, name: str = "") -> bool:
        goals = [goal for goal in f.conjuncts(claim) if goal not in self._known]
        return all(self._follows(goal, name) for goal in self._symmetry.distinct(goals, self._condition))

    def _follows(self, goal: Formula, name: str) -> bool:
        own, question = self._claims.get(name, f.TRUE), f.both(self._condition, f.negate(opened(goal)))
        if name and self._solver.refutes(question, [own], f.TRUE, rounds=1):
            return True
        usual = self._usual.setdefault(name, {*f.conjuncts(own)})
        if (near := self._premises(goal, usual)) is None:
            return False
        usual.update(near)
        question = f.both(question, *near)  # each is given, or was proved under this condition
        attempts = (own, _ROUNDS, False), (self._given, _ROUNDS, True)
        if not any(self._solver.refutes(question, near, *each) for each in attempts):
            return False
        if any(map(self._is_costly, near)):
            self._facts.append(goal)  # which may spare later goals those premises
        return True

    def _premises(self, goal: Formula, usual: Collection[Formula]) -> list[Formula] | None:
        """From the first group that is enough: those that the claim has needed so far, the cheap ones, or all."""
        cheap = [each for each in self._facts if not self._is_costly(each)]
        for candidates in ([each for each in cheap if each in usual], cheap):
            if (near := self._finite.premises(self._adviser, candidates, goal)) is not None:
                return near
        hints, self._hints = list(self._hints), ()
        for hint in hints:
            self.follow(hint)
        return self._premises(goal, ()) if hints else self._finite.premises(self._adviser, self._facts, goal)


class Induction:
    """The claims are assumed together, with every value in its domain. `premises` are those that each has needed."""

    def __init__(self, finite: Finite, context: Context, claims: Sequence[Predicate], symmetry: bool) -> None:
        self.finite, self.context, self._system, self._predicates = finite, context, finite.system, claims
        self.premises: dict[str, set[Formula]] = {}
        self.in_domains = self._system.in_domains(self._system.before)
        self._claims = {each.name: self._system.holds(each) for each in claims}
        self.symmetry = Symmetry(
            finite.protocol.scalarsets if symmetry else (), [self.in_domains, *self._claims.values()]
        )
        self.steps = self.symmetry.representatives([each.closed() for each in self._system.steps])

    def implies(self, goal: Predicate) -> bool:
        with _Goals(self, self._claims, f.TRUE) as goals:
            return goals.follow(self._system.holds(goal))

    def defines(self, *predicates: Predicate) -> bool:
        """Whether the claims rule out that these read a missing key, or an offset that cannot exist."""
        with _Goals(self, self._claims, f.TRUE) as goals:
            return all(goals.follow(self._system.holds(replace(p, term=p.is_defined)), IN_DOMAINS) for p in predicates)

    def failures(self, observer: Observer, first: str = "") -> Iterator[Failure]:
        """Nothing if the claims hold initially and every step preserves them. The step of that name comes `first`."""
        starts = self.symmetry.representatives([each.closed() for each in self._system.starts])
        steps = sorted([*starts, *self.steps], key=lambda each: str(each) != first)
        for done, step in enumerate(steps):
            observer.done(done, len(steps), "steps")
            if observer.interrupted():
                raise KeyboardInterrupt
            yield from (Failure(name, str(step)) for name in self._broken(step, {} if step in starts else self._claims))

    def _broken(self, step: Step, assumed: Mapping[str, Formula]) -> Iterator[str]:
        if step.is_safe is not f.TRUE:
            with _Goals(self, assumed, f.TRUE) as goals:
                if not goals.follow(step.is_safe, IN_DOMAINS):
                    yield IN_DOMAINS
        with _Goals(self, assumed, step.guard, self._system.hints(step)) as goals:
            if not goals.follow(self._system.in_domains(step.after), IN_DOMAINS):
                yield IN_DOMAINS
            after = Lowering(step.after)
            for each in self._predicates:
                if not goals.follow(self._system.holds(each, after), each.name):
                    yield each.name

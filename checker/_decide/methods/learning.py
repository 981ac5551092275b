"""After a failed induction: learn the missing lemmas.

The learner is not trusted, and neither are stored lemmas. Only the induction checker's certificate is evidence.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.methods.deep import sampled
from tidegauge.checker._decide.methods.induction import Proof
from tidegauge.checker._decide.store import recall, remember
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import InductionCertificate
    from tidegauge.checker._heuristics.learn.learner import Learner
    from tidegauge.checker._heuristics.learn.lemmas import Learned


@dataclass
class LemmaLearning:
    """The learner works on the goals with these `names`. What it has `learned` is confirmed by the `certificate`."""

    check: BoundedCheck
    names: Sequence[str] = ()
    learner: Learner | None = None
    learned: Learned | None = None
    certificate: InductionCertificate | None = None

    @property
    def goals(self) -> list[Predicate]:
        """None where a search decides them: in a small model, or because liveness needs every state anyway."""
        check = self.check
        is_needed = check.needs_proof or (check.is_large and not check.protocol.progress)
        return check.provable if is_needed and check.refutable and not check.has_fault else []

    @cached_property
    def exact_key(self) -> str:
        """Has all that decides whether learning is reached, so that a second run gives the result of the first."""
        check, options = self.check, self.check.options
        steering = check.needs_proof, options.method, options.max_states, options.depth, options.reductions
        return key_of(code_hash(__name__), check.shared(Proof).key(check.whole), str(steering))

    @property
    def lasting_key(self) -> str:
        """Survives edits to the spec and its code."""
        spec = self.check.spec
        return key_of(code_hash(__name__), str(spec.path.resolve()) if spec and spec.path else self.exact_key)

    def release(self) -> bool:
        if is_paused := self.learner is not None:
            self.names, self.learner = (), None
        return is_paused

    def strongest(self) -> InductionCertificate | None:
        return self.certificate or self.check.shared(Proof).failed()

    def confirm(
        self, given: InductionCertificate, learned: Learned, enough: Callable[[Iterable[bool]], bool], source: str = ""
    ) -> Iterator[Evidence]:
        """The lemmas count if they prove `enough` of the goals: any, or all."""
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.prove.rounds import confirmed

        check, goals = self.check, self.goals
        claims = [*goals, *check.shared(ActionCoverage).goals]
        try:
            certificate = confirmed(check.whole, claims, given, learned.lemmas, check.options, check.clock)
        except TooWide:
            return
        found = Inductive.of(certificate, check.whole, check.spec)
        if found.in_domains and enough(map(found.covers, goals)):
            self.learned, self.certificate, self.learner = learned, certificate, None
            check.note(learned=len(learned.new or learned.lemmas), guesses=source)
            remember(check.options.kept(), key_of(self.exact_key, "source"), source)
            for key in (self.exact_key, self.lasting_key):
                remember(check.options.kept(), key, learned.stored)
            yield found


def recalled_lemmas(check: BoundedCheck) -> Iterator[Evidence]:
    """Those that an earlier run has learned for this very question."""
    state = check.shared(LemmaLearning)
    stored = recall(check.options.kept(), state.exact_key, dict)
    if stored and (given := check.shared(Proof).failed()):
        from tidegauge.checker._heuristics.learn.lemmas import restored

        source = recall(check.options.kept(), key_of(state.exact_key, "source"), str) or ""
        yield from state.confirm(given, restored(check.whole, stored), any, source)


def learning(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """Continues up to this much work in all. It starts again when a goal turns out to be false."""
    state, options = check.shared(LemmaLearning), check.options
    goals = state.goals
    if (given := check.shared(Proof).failed()) is None:
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.learner import Learner

    check.make_room(keep=state)
    if state.names != (names := [each.name for each in goals]):
        guesses = recall(options.kept(), state.lasting_key, dict)
        unproved = [each for each in goals if each.name not in given.names]
        state.names, state.learner = names, Learner(check.whole, unproved, given, options, check.clock, guesses)
    with suppress(TooWide):
        for _ in "a repair", "a whole proof":
            if state.learner is None or (found := state.learner.advance(work)) is None:
                return
            if not isinstance(found, Trace):
                yield from state.confirm(given, found, all)
                continue
            state.learner = None
            yield from sampled(check, found) if options.depth is None or len(found.steps) < options.depth else ()


def idle_learning(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """After a proof, tries to learn why each action that was not seen never runs."""
    from tidegauge.checker._core.prove.circuit import TooWide

    coverage = check.shared(ActionCoverage)
    for name in (name for name in coverage.unseen if name not in coverage.optional):
        with suppress(TooWide):
            yield from _whether_idle(check, name, work)


def _whether_idle(check: BoundedCheck, action: str, work: int) -> Iterator[Evidence]:
    """The store has whether a sample enables it, and else the lemmas, if any were found."""
    from tidegauge.checker._core.prove.rounds import confirmed
    from tidegauge.checker._heuristics.learn.learner import Learner
    from tidegauge.checker._heuristics.learn.lemmas import Learned, restored

    state, whole, options = check.shared(LemmaLearning), check.whole, check.options
    goal, key = check.shared(ActionCoverage).disabled(action), key_of(state.exact_key, action, str(work))
    runs, stored = (known := recall(options.kept(), key, tuple)) or (False, None)
    if known is None and (given := state.strongest()):
        found = Learner(replace(whole, lemma_sources=()), [goal], given, options, check.clock).advance(work)
        runs = isinstance(found, Trace) and not evaluate(goal.expr, found.states[-1])
        stored = found.stored if isinstance(found, Learned) else None
        remember(options.kept(), key, (runs, stored))
    if runs:
        yield check.ran([action])
    elif stored and (given := state.strongest()):
        certificate = confirmed(whole, [goal], given, restored(whole, stored).lemmas, options, check.clock)
        yield Inductive.of(certificate, whole, check.spec)

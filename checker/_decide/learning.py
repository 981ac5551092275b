"""After a failed induction: learn the missing lemmas.

The learner is not trusted, and neither are stored lemmas. Only the induction checker's certificate is evidence.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker._decide.actions import Survey
from tidegauge.checker._decide.deep import sampled
from tidegauge.checker._decide.induction import Proof
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.verdict import Evidence, Inductive
from tidegauge.checker.cache import code_hash, key_of
from tidegauge.checker.trace import Trace
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker._learn.learner import Learner
    from tidegauge.checker._learn.lemmas import Learned
    from tidegauge.checker.prove.induction import InductionCertificate


@dataclass
class Lessons:
    """The learner works on the goals with these `names`. What it has `learned` is confirmed by the `certificate`."""

    inquiry: Inquiry
    names: Sequence[str] = ()
    learner: Learner | None = None
    learned: Learned | None = None
    certificate: InductionCertificate | None = None

    @property
    def goals(self) -> list[Predicate]:
        """None where a search decides them: in a small model, or because liveness needs every state anyway."""
        inquiry = self.inquiry
        is_needed = inquiry.needs_proof or (inquiry.is_large and not inquiry.protocol.progress)
        return inquiry.provable if is_needed and inquiry.refutable and not inquiry.has_fault else []

    @cached_property
    def exact_key(self) -> str:
        """Has all that decides whether learning is reached, so that a second run gives the result of the first."""
        inquiry, options = self.inquiry, self.inquiry.options
        steering = inquiry.needs_proof, options.method, options.max_states, options.depth, options.reductions
        return key_of(code_hash(__name__), inquiry.shared(Proof).key(inquiry.whole), str(steering))

    @property
    def lasting_key(self) -> str:
        """Survives edits to the spec and its code."""
        spec = self.inquiry.spec
        return key_of(code_hash(__name__), str(spec.path.resolve()) if spec and spec.path else self.exact_key)

    def release(self) -> bool:
        if is_paused := self.learner is not None:
            self.names, self.learner = (), None
        return is_paused

    def strongest(self) -> InductionCertificate | None:
        return self.certificate or self.inquiry.shared(Proof).failed()

    def confirm(
        self, given: InductionCertificate, learned: Learned, enough: Callable[[Iterable[bool]], bool]
    ) -> Iterator[Evidence]:
        """The lemmas count if they prove `enough` of the goals: any, or all."""
        from tidegauge.checker.prove._internal.rounds import confirmed
        from tidegauge.checker.prove.circuit import TooWide

        inquiry, goals = self.inquiry, self.goals
        claims = [*goals, *inquiry.shared(Survey).goals]
        try:
            certificate = confirmed(inquiry.whole, claims, given, learned.lemmas, inquiry.options, inquiry.clock)
        except TooWide:
            return
        found = Inductive.of(certificate, inquiry.whole, inquiry.spec)
        if found.in_domains and enough(map(found.covers, goals)):
            self.learned, self.certificate, self.learner = learned, certificate, None
            inquiry.note(learned=len(learned.new or learned.lemmas))
            for key in (self.exact_key, self.lasting_key):
                remember(inquiry.options.kept(), key, learned.stored)
            yield found


def recalled_lemmas(inquiry: Inquiry) -> Iterator[Evidence]:
    """Those that an earlier run has learned for this very question."""
    lessons = inquiry.shared(Lessons)
    stored = recall(inquiry.options.kept(), lessons.exact_key, dict) if lessons.goals else None
    if stored and (given := inquiry.shared(Proof).failed()):
        from tidegauge.checker._learn.lemmas import restored

        yield from lessons.confirm(given, restored(inquiry.whole, stored), any)


def learning(inquiry: Inquiry, work: int) -> Iterator[Evidence]:
    """Continues up to this much work in all. It starts again when a goal turns out to be false."""
    lessons, options = inquiry.shared(Lessons), inquiry.options
    if not (goals := lessons.goals) or (given := inquiry.shared(Proof).failed()) is None:
        return
    from tidegauge.checker._learn.learner import Learner
    from tidegauge.checker.prove.circuit import TooWide

    inquiry.make_room(keep=lessons)
    if lessons.names != (names := [each.name for each in goals]):
        guesses = recall(options.kept(), lessons.lasting_key, dict)
        unproved = [each for each in goals if each.name not in given.names]
        lessons.names, lessons.learner = names, Learner(inquiry.whole, unproved, given, options, inquiry.clock, guesses)
    with suppress(TooWide):
        for _ in "a repair", "a whole proof":
            if lessons.learner is None or (found := lessons.learner.advance(work)) is None:
                return
            if not isinstance(found, Trace):
                yield from lessons.confirm(given, found, all)
                continue
            lessons.learner = None
            yield from sampled(inquiry, found) if options.depth is None or len(found.steps) < options.depth else ()


def idle_learning(inquiry: Inquiry, work: int) -> Iterator[Evidence]:
    """After a proof, tries to learn why each action that was not seen never runs."""
    survey, is_spared = inquiry.shared(Survey), inquiry.account.learned or not inquiry.unproved
    if inquiry.provable or not is_spared or not survey.goals:
        return
    from tidegauge.checker.prove.circuit import TooWide

    for name in (name for name in survey.unseen if name not in survey.optional):
        with suppress(TooWide):
            yield from _whether_idle(inquiry, name, work)


def _whether_idle(inquiry: Inquiry, action: str, work: int) -> Iterator[Evidence]:
    """The store has whether a sample enables it, and else the lemmas, if any were found."""
    from tidegauge.checker._learn.learner import Learner
    from tidegauge.checker._learn.lemmas import Learned, restored
    from tidegauge.checker.prove._internal.rounds import confirmed

    lessons, whole, options = inquiry.shared(Lessons), inquiry.whole, inquiry.options
    goal, key = inquiry.shared(Survey).disabled(action), key_of(lessons.exact_key, action, str(work))
    runs, stored = (known := recall(options.kept(), key, tuple)) or (False, None)
    if known is None and (given := lessons.strongest()):
        found = Learner(replace(whole, lemma_sources=()), [goal], given, options, inquiry.clock).advance(work)
        runs = isinstance(found, Trace) and not evaluate(goal.expr, found.states[-1])
        stored = found.stored if isinstance(found, Learned) else None
        remember(options.kept(), key, (runs, stored))
    if runs:
        yield inquiry.ran([action])
    elif stored and (given := lessons.strongest()):
        certificate = confirmed(whole, [goal], given, restored(whole, stored).lemmas, options, inquiry.clock)
        yield Inductive.of(certificate, whole, inquiry.spec)

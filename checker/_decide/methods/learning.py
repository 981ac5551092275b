"""Learns the missing lemmas after a failed induction.

The learner is not trusted, and neither are stored lemmas. Only the induction checker's certificate is evidence.

`written` is the certificate of the failed induction, and the learner builds on the written lemmas that it has proved.
`work` counts questions to the solver. `TooWide` says that a number has too many values for SAT, so nothing is learned.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck, names_of
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.methods.deep import sampled
from tidegauge.checker._decide.methods.induction import Proof, failed_proof
from tidegauge.checker._decide.store import recall, remember
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import InductionCertificate
    from tidegauge.checker._heuristics.learn.learner import Learner
    from tidegauge.checker._heuristics.learn.lemmas import Learned


@dataclass
class LemmaLearning:
    """What the methods that look for lemmas share."""

    check: BoundedCheck
    #: The goals that the paused `learner` works on.
    names: Sequence[str] = ()
    learner: Learner | None = None
    #: The lemmas that were found, and the certificate that confirms them.
    learned: Learned | None = None
    certificate: InductionCertificate | None = None

    @property
    def goals(self) -> list[Predicate]:
        """The invariants that need lemmas.

        There are none where a search decides them: in a small model, or because liveness needs every state anyway."""
        check = self.check
        is_needed = check.needs_proof or (check.is_large and not check.protocol.progress)
        if is_needed and check.refutable and not check.has_fault:
            return check.provable
        return []

    @cached_property
    def exact_key(self) -> str:
        """A cache key for this very question.

        It has the options that decide whether learning is reached, so that a second run gives the same result."""
        check = self.check
        options = check.options
        steering = check.needs_proof, options.method, options.max_states, options.depth, options.reductions
        return key_of(code_hash(__name__), check.shared(Proof).key(check.whole), str(steering))

    @property
    def lasting_key(self) -> str:
        """A cache key that survives edits to the spec and its code. Its lemmas are the learner's first guesses."""
        spec = self.check.spec
        project = str(spec.path.resolve()) if spec and spec.path else self.exact_key
        return key_of(code_hash(__name__), project)

    def release(self) -> bool:
        """Drop a paused learner to free its memory. Return whether there was one."""
        if self.learner is None:
            return False
        self.names = ()
        self.learner = None
        return True

    def strongest(self) -> InductionCertificate | None:
        """Return the certificate with the learned lemmas, or else that of the written ones."""
        return self.certificate or failed_proof(self.check)

    def confirm(
        self, written: InductionCertificate, learned: Learned, enough: Callable[[Iterable[bool]], bool]
    ) -> Iterator[Evidence]:
        """Have the induction checker prove the lemmas, and store them.

        They count only if they prove `enough` of the goals: `any` or `all`."""
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.prove.rounds import confirmed

        check = self.check
        goals = self.goals
        claims = [*goals, *check.shared(ActionCoverage).goals]
        try:
            certificate = confirmed(check.whole, claims, written, learned.lemmas, check.options, check.clock)
        except TooWide:
            return
        proof = Inductive.of(certificate, check.whole, check.spec)
        if proof.in_domains and enough(map(proof.covers, goals)):
            self.learned = learned
            self.certificate = certificate
            self.learner = None
            check.note(learned=len(learned.new or learned.lemmas))
            for key in (self.exact_key, self.lasting_key):
                remember(check.cache, key, learned.stored)
            yield proof


def recalled_lemmas(check: BoundedCheck) -> Iterator[Evidence]:
    """Prove again the lemmas that an earlier run has learned for this very question."""
    shared = check.shared(LemmaLearning)
    stored = recall(check.cache, shared.exact_key, dict)
    if stored and (written := failed_proof(check)):
        from tidegauge.checker._heuristics.learn.lemmas import restored

        yield from shared.confirm(written, restored(check.whole, stored), any)


def learning(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """Let the learner continue, up to this much work in all. It may find lemmas or a counterexample."""
    shared = check.shared(LemmaLearning)
    goals = shared.goals
    if (written := failed_proof(check)) is None:
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.learner import Learner

    check.make_room(keep=shared)
    if shared.names != names_of(goals):  # it has not begun, or a goal has turned out to be false
        guesses = recall(check.cache, shared.lasting_key, dict)
        unproved = [each for each in goals if each.name not in written.names]
        shared.learner = Learner(check.whole, unproved, written, check.options, check.clock, guesses)
        shared.names = names_of(goals)
    with suppress(TooWide):
        # The learner first offers a repair of the written lemmas. If that is not confirmed, it offers a whole proof.
        for _ in range(2):
            if shared.learner is None:  # it has finished
                return
            found = shared.learner.advance(work)
            if found is None:  # the work is spent
                return
            if isinstance(found, Trace):
                shared.learner = None
                if check.is_within_depth(found):
                    yield from sampled(check, found)
                return
            yield from shared.confirm(written, found, all)


def written_down(check: BoundedCheck) -> Suggestion | None:
    """Give the learned lemmas as Python, if they are few and short."""
    from tidegauge.checker._heuristics.learn.source import suggestion

    shared = check.shared(LemmaLearning)
    if not (check.spec and shared.learned):
        return None
    written = failed_proof(check)
    if not written:
        return None
    with check.clock.phase("writing lemmas"):
        return suggestion(
            check.spec, check.whole, shared.learned, written, check.options, check.clock, shared.certificate
        )


def idle_learning(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """After a proof, try to learn why each action that was not seen never runs."""
    from tidegauge.checker._core.prove.circuit import TooWide

    coverage = check.shared(ActionCoverage)
    for name in coverage.unseen:
        if name not in coverage.optional:
            with suppress(TooWide):
                yield from _whether_idle(check, name, work)


def _whether_idle(check: BoundedCheck, action: str, work: int) -> Iterator[Evidence]:
    """Show that the action runs in one of the learner's samples, or prove that it never does. The answer is stored."""
    from tidegauge.checker._core.prove.rounds import confirmed
    from tidegauge.checker._heuristics.learn.learner import Learner
    from tidegauge.checker._heuristics.learn.lemmas import Learned, restored

    shared = check.shared(LemmaLearning)
    whole = check.whole
    goal = check.shared(ActionCoverage).disabled(action)
    key = key_of(shared.exact_key, action, str(work))
    answer = recall(check.cache, key, tuple)  # whether it can run, and else the lemmas that show that it cannot
    can_run, lemmas = answer or (False, None)
    if answer is None and (known := shared.strongest()):
        found = Learner(replace(whole, lemma_sources=()), [goal], known, check.options, check.clock).advance(work)
        can_run = isinstance(found, Trace) and not evaluate(goal.expr, found.states[-1])
        lemmas = found.stored if isinstance(found, Learned) else None
        remember(check.cache, key, (can_run, lemmas))
    if can_run:
        yield check.ran([action])
    elif lemmas and (known := shared.strongest()):
        certificate = confirmed(whole, [goal], known, restored(whole, lemmas).lemmas, check.options, check.clock)
        yield Inductive.of(certificate, whole, check.spec)

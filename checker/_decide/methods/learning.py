"""Infers the lemmas that a failed inductive proof was missing.

The learner (`_heuristics/learn/`) proposes clauses that are true in sampled reachable states, and that exclude the
states from which induction fails. It builds on `base_proof`, the certificate of the handwritten lemmas that were
proved. The plans call `learn_lemmas` several times with growing limits on SAT queries, and each call resumes the same
learner.

Neither the learner nor the cache is trusted. Lemmas become evidence only when the induction checker has proved them.
`check.whole` is the protocol with all its properties. `TooWide` means that a number has too many values for the SAT
encoding, so that nothing can be learned.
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
    """The state of one check's search for lemmas, which is kept between calls."""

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
        relevant_options = check.needs_proof, options.method, options.max_states, options.depth, options.reductions
        return key_of(code_hash(__name__), check.shared(Proof).key(check.whole), str(relevant_options))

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
        """Return the certificate with the learned lemmas, or else the certificate of the handwritten lemmas."""
        return self.certificate or failed_proof(self.check)

    def confirm(
        self, base_proof: InductionCertificate, learned: Learned, any_or_all: Callable[[Iterable[bool]], bool]
    ) -> Iterator[Evidence]:
        """Have the induction checker prove the lemmas. If they prove `any_or_all` of the goals, cache and yield the
        result.
        """
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.prove.rounds import confirmed

        check = self.check
        goals = self.goals
        predicates = [*goals, *check.shared(ActionCoverage).goals]
        try:
            certificate = confirmed(check.whole, predicates, base_proof, learned.lemmas, check.options, check.clock)
        except TooWide:
            return
        proof = Inductive.of(certificate, check.whole, check.spec)
        if proof.in_domains and any_or_all(map(proof.covers, goals)):
            self.learned = learned
            self.certificate = certificate
            self.learner = None
            check.note(learned=len(learned.new or learned.lemmas))
            for key in (self.exact_key, self.lasting_key):
                remember(check.cache, key, learned.stored)
            yield proof


def recalled_lemmas(check: BoundedCheck) -> Iterator[Evidence]:
    """Prove again the lemmas that an earlier run has learned for this very question."""
    state = check.shared(LemmaLearning)
    cached_lemmas = recall(check.cache, state.exact_key, dict)
    if cached_lemmas and (base_proof := failed_proof(check)):
        from tidegauge.checker._heuristics.learn.lemmas import restored

        yield from state.confirm(base_proof, restored(check.whole, cached_lemmas), any)


def learning(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Let the learner continue, up to `max_queries` in all. It may find lemmas or a counterexample."""
    state = check.shared(LemmaLearning)
    goals = state.goals
    if (base_proof := failed_proof(check)) is None:
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.learner import Learner

    check.make_room(keep=state)
    if state.names != names_of(goals):  # the first call, or a goal has turned out to be false
        guesses = recall(check.cache, state.lasting_key, dict)
        unproved = [goal for goal in goals if goal.name not in base_proof.names]
        state.learner = Learner(check.whole, unproved, base_proof, check.options, check.clock, guesses)
        state.names = names_of(goals)
    with suppress(TooWide):
        # The learner first offers a repair of the written lemmas. If that is not confirmed, it offers a whole proof.
        for _ in range(2):
            if state.learner is None:  # it has finished
                return
            answer = state.learner.advance(max_queries)
            if answer is None:  # the budget is spent
                return
            if isinstance(answer, Trace):
                state.learner = None
                if check.is_within_depth(answer):
                    yield from sampled(check, answer)
                return
            yield from state.confirm(base_proof, answer, all)


def written_down(check: BoundedCheck) -> Suggestion | None:
    """Return the learned lemmas as Python source, if they are few and short."""
    from tidegauge.checker._heuristics.learn.source import suggestion

    state = check.shared(LemmaLearning)
    if not (check.spec and state.learned):
        return None
    base_proof = failed_proof(check)
    if not base_proof:
        return None
    with check.clock.phase("writing lemmas"):
        return suggestion(
            check.spec, check.whole, state.learned, base_proof, check.options, check.clock, state.certificate
        )


def idle_learning(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """For each action that no search has seen to run, try to learn lemmas that prove it is never enabled."""
    from tidegauge.checker._core.prove.circuit import TooWide

    coverage = check.shared(ActionCoverage)
    for name in coverage.unseen:
        if name not in coverage.optional:
            with suppress(TooWide):
                yield from _whether_idle(check, name, max_queries)


def _whether_idle(check: BoundedCheck, action: str, max_queries: int) -> Iterator[Evidence]:
    """Show that the action runs in one of the learner's samples, or prove that it never does. The answer is stored."""
    from tidegauge.checker._core.prove.rounds import confirmed
    from tidegauge.checker._heuristics.learn.learner import Learner
    from tidegauge.checker._heuristics.learn.lemmas import Learned, restored

    state = check.shared(LemmaLearning)
    protocol = check.whole
    goal = check.shared(ActionCoverage).disabled(action)
    key = key_of(state.exact_key, action, str(max_queries))
    # The cache has whether the action can run, and otherwise any lemmas that show that it cannot.
    cached_answer = recall(check.cache, key, tuple)
    can_run, lemmas = cached_answer or (False, None)
    if cached_answer is None and (base_proof := state.strongest()):
        answer = Learner(replace(protocol, lemma_sources=()), [goal], base_proof, check.options, check.clock).advance(
            max_queries
        )
        can_run = isinstance(answer, Trace) and not evaluate(goal.expr, answer.states[-1])
        lemmas = answer.stored if isinstance(answer, Learned) else None
        remember(check.cache, key, (can_run, lemmas))
    if can_run:
        yield check.ran([action])
    elif lemmas and (base_proof := state.strongest()):
        certificate = confirmed(
            protocol, [goal], base_proof, restored(protocol, lemmas).lemmas, check.options, check.clock
        )
        yield Inductive.of(certificate, protocol, check.spec)

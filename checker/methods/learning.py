"""Infers the lemmas that a failed inductive proof was missing.

A true invariant may still fail induction. "At most one client is inside" breaks from the unreachable state in which a
client is inside while the lock is free. The lemma "whoever is inside holds the lock" excludes that state. The learner
(`heuristics/learn/`) guesses such lemmas from sampled reachable states. It builds on `base_proof`, the prover's record
(certificate) of what is proved already.

`reuse_cached_lemmas` tries the lemmas of an earlier run. `learn_lemmas` is called several times with growing limits on
SAT queries, and resumes the same learner. Neither the learner nor the cache is trusted, so both go through
`verify_lemmas`. `learn_dead_action_lemmas` uses a learner to show that an action can never run.

`check` is the running check, which knows what is still undecided, and makes verdicts of the proofs and traces
(`Evidence`) that these functions yield. `TooWide` means that a number has too many values for the SAT encoding, so that
nothing can be learned.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.checks.bounded import BoundedCheck, names_of
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.induction import InductionAttempt, latest_certificate
from tidegauge.checker.methods.sampling import emit_and_shorten
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.induction import InductionCertificate
    from tidegauge.checker.heuristics.learn.learner import Learner
    from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas


@dataclass
class LemmaLearning:
    """The state of one check's search for lemmas, which is kept between calls."""

    check: BoundedCheck
    #: The goals for which a learner was started. Empty until then.
    goal_names: Sequence[str] = ()
    #: That learner while it is paused. None before it starts, and once it has finished or its memory was freed.
    learner: Learner | None = None
    #: Lemmas that the learner found while only a counterexample was wanted. Its next turn begins with them.
    postponed: LearnedLemmas | None = None
    #: The accepted answer. Its `lemmas` are predicates, and `stored` is their JSON form for the cache.
    learned: LearnedLemmas | None = None
    #: The proof that confirms that answer.
    certificate: InductionCertificate | None = None

    @property
    def goals(self) -> list[Predicate]:
        """The open invariants, or none if it is not worth learning lemmas for them."""
        check = self.check
        # Unless a proof is demanded, leave the invariants to a search if the model is small, or if a liveness property
        # (`progress`) needs every state anyway.
        is_needed = check.needs_proof or (check.exceeds_short_search and not check.protocol.progress)
        # `invariants_to_refute` has the open invariants too, but is emptied when a violation ends the check, as under
        # `--fail-fast`. And no proof can succeed once a run has a model error, such as a value out of range.
        if is_needed and check.invariants_to_refute and not check.has_model_error:
            return check.invariants_to_prove
        return []

    @cached_property
    def question_key(self) -> str:
        """A cache key for this very question.

        It has the options that decide whether learning is reached, so that a second run gives the same result."""
        check = self.check
        options = check.options
        relevant_options = check.needs_proof, options.method, options.max_states, options.depth, options.reductions
        return key_of(
            code_hash(__name__),
            check.compute_once(InductionAttempt).cache_key(check.full_protocol),
            str(relevant_options),
        )

    @property
    def project_key(self) -> str:
        """A cache key that survives edits to the spec and its code. Its lemmas are the learner's first guesses."""
        spec = self.check.spec
        project = str(spec.path.resolve()) if spec and spec.path else self.question_key
        return key_of(code_hash(__name__), project)

    def _finish(self) -> None:
        """Drop the learner for good. `goal_names` stays, so that no new learner starts on the same goals."""
        self.learner = None

    def release(self) -> bool:
        """Free a paused learner's memory, so that learning must start afresh. Return whether there was a learner."""
        if self.learner is None:
            return False
        self.goal_names = ()
        self.learner = None
        return True

    def strongest_certificate(self) -> InductionCertificate | None:
        """Return the certificate with the learned lemmas, or else the certificate of the handwritten lemmas."""
        return self.certificate or latest_certificate(self.check)

    def verify_lemmas(
        self, base_proof: InductionCertificate, learned: LearnedLemmas, any_or_all: Callable[[Iterable[bool]], bool]
    ) -> Iterator[Evidence]:
        """Check the lemmas by induction. If they prove `any_or_all` of the goals, finish, and yield that proof."""
        from tidegauge.checker.core.prove.circuit import TooWide
        from tidegauge.checker.core.prove.rounds import extend_with_learned_lemmas

        check = self.check
        goals = self.goals
        # The new lemmas may also prove that an action which no search has seen to run is never enabled.
        predicates = [*goals, *check.compute_once(ActionCoverage).dead_action_goals]
        try:
            certificate = extend_with_learned_lemmas(
                check.full_protocol, predicates, base_proof, learned.lemmas, check.options, check.clock
            )
        except TooWide:
            return
        proof = InductiveProof.of(certificate, check.full_protocol, check.spec)
        # A proof gives no verdict unless it also shows that all values stay `in_domains`, so learning must then go on.
        if proof.in_domains and any_or_all(map(proof.covers, goals)):
            self.learned = learned
            self.certificate = certificate
            self._finish()
            # The report counts the lemmas that the learner invented, one for each new clause, or else all that it used.
            check.update_notes(learned=len(learned.new_clauses or learned.lemmas))
            for key in (self.question_key, self.project_key):
                remember(check.cache, key, learned.stored)
            yield proof


def reuse_cached_lemmas(check: BoundedCheck) -> Iterator[Evidence]:
    """Prove again the lemmas that an earlier run has learned for this very question."""
    # `compute_once` returns the same object for every call on this check, which keeps the learner between calls.
    state = check.compute_once(LemmaLearning)
    cached_lemmas = recall(check.cache, state.question_key, dict)
    if cached_lemmas and (base_proof := latest_certificate(check)):
        from tidegauge.checker.heuristics.learn.lemmas import restore_lemmas

        # Cached lemmas are worth having even if they prove only some goals, since learning can follow for the rest.
        yield from state.verify_lemmas(base_proof, restore_lemmas(check.full_protocol, cached_lemmas), any_or_all=any)


def learn_lemmas(check: BoundedCheck, max_queries: int, *, may_prove: bool = True) -> Iterator[Evidence]:
    """Let the learner continue, up to `max_queries` in all. It may find lemmas or a counterexample.

    Without `may_prove`, any lemmas wait for the next call, so that another method can try for a better proof first.
    """
    state = check.compute_once(LemmaLearning)
    goals = state.goals
    if (base_proof := latest_certificate(check)) is None:
        return
    from tidegauge.checker.core.prove.circuit import TooWide
    from tidegauge.checker.heuristics.learn.learner import Learner

    # If memory is short, free the other paused engines, such as the sampler.
    check.release_paused_engines(keep=state)
    if [*state.goal_names] != names_of(goals):  # no learner has started, or a goal has turned out to be false
        guesses = recall(check.cache, state.project_key, dict)
        unproved = [goal for goal in goals if goal.name not in base_proof.names]
        state.learner = Learner(check.full_protocol, unproved, base_proof, check.options, check.clock, guesses)
        state.goal_names = names_of(goals)
        state.postponed = None
    with suppress(TooWide):
        # The learner first offers a repair of the written lemmas. If that is not confirmed, it offers a whole proof.
        for _offer in range(2):
            if state.learner is None:  # an earlier answer was confirmed, or was a counterexample
                return
            answer = state.postponed or state.learner.advance(max_queries)
            state.postponed = None
            if answer is None:  # the budget is spent, or the learner has given up
                return
            if isinstance(answer, Trace):  # a real counterexample
                state._finish()
                if check.is_within_depth(answer):
                    yield from emit_and_shorten(check, answer)
                return
            if not may_prove:
                state.postponed = answer
                return
            yield from state.verify_lemmas(base_proof, answer, any_or_all=all)


def learned_lemmas_as_python(check: BoundedCheck) -> Suggestion | None:
    """Return the learned lemmas as Python source, if they are few and short."""
    from tidegauge.checker.heuristics.learn.source import suggestion

    state = check.compute_once(LemmaLearning)
    if not (check.spec and state.learned):
        return None
    base_proof = latest_certificate(check)
    if not base_proof:
        return None
    with check.clock.phase("writing lemmas"):
        return suggestion(
            check.spec, check.full_protocol, state.learned, base_proof, check.options, check.clock, state.certificate
        )


def learn_dead_action_lemmas(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """For each action that no search has seen to run, try to learn lemmas that prove it is never enabled."""
    from tidegauge.checker.core.prove.circuit import TooWide

    coverage = check.compute_once(ActionCoverage)
    for name in coverage.uncovered:
        if name not in coverage.excused_actions:
            with suppress(TooWide):
                yield from _decide_if_dead(check, name, max_queries)


def _decide_if_dead(check: BoundedCheck, action: str, max_queries: int) -> Iterator[Evidence]:
    """Show that the action runs in one of the learner's samples, or prove that it never does. The answer is stored."""
    from tidegauge.checker.core.prove.rounds import extend_with_learned_lemmas
    from tidegauge.checker.heuristics.learn.learner import Learner
    from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas, restore_lemmas

    state = check.compute_once(LemmaLearning)
    protocol = check.full_protocol
    goal = check.compute_once(ActionCoverage).never_enabled_goal(action)
    key = key_of(state.question_key, action, str(max_queries))
    # The cache has whether the action can run, and otherwise any lemmas that show that it cannot.
    cached_answer = recall(check.cache, key, tuple)
    can_run, lemmas = cached_answer or (False, None)
    if cached_answer is None and (base_proof := state.strongest_certificate()):
        # The learner starts from what `base_proof` has proved, and is given no handwritten lemmas to repair.
        without_lemmas = replace(protocol, lemma_sources=())
        answer = Learner(without_lemmas, [goal], base_proof, check.options, check.clock).advance(max_queries)
        # The goal says that the action is never enabled, so a trace that ends with the goal false enables it.
        can_run = isinstance(answer, Trace) and not evaluate(goal.expr, answer.states[-1])
        lemmas = answer.stored if isinstance(answer, LearnedLemmas) else None
        remember(check.cache, key, (can_run, lemmas))
    if can_run:
        yield check.make_coverage_evidence([action])
    elif lemmas and (base_proof := state.strongest_certificate()):
        certificate = extend_with_learned_lemmas(
            protocol, [goal], base_proof, restore_lemmas(protocol, lemmas).lemmas, check.options, check.clock
        )
        # There is no second offer, so yield whatever was proved. The check ignores a proof that falls short.
        yield InductiveProof.of(certificate, protocol, check.spec)

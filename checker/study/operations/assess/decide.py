"""Decides for `assessment.py` whether a spec (Kafka's rules and bounds) can lose an acknowledged record.

`tidegauge assess` asks many similar questions, so a `Decider` tries the cheapest method first:

    1. An earlier answer. If a spec is safe with two crashes, the same spec with one crash is safe too.
    2. A replay of runs that are known to lose a record under other settings.
    3. An inductive proof from the model's lemmas.
    4. A full check, which may search millions of states.

`assessment.py` calls `decide`, which goes through all four, and `_without_search`, which stops after the second or
third. (Its underscore only keeps it out of the public API.) Each picks a `_try_…` method, which `_run_within_limits`
guards against limits and Ctrl-C, and `_run_cached` skips if its answer is on disk.

A loss is always a counterexample replayed on that spec's rules. "No loss" is always an inductive proof or a complete
search, of that spec or of a spec that only adds crashes, epochs or operations. It also covers the stronger invariants
`Durability` and `Agreement`, and assumes nothing about unclean stops.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import VERDICT_ONLY
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.commands.suite.cache_keys import answer_key
from tidegauge.checker.core.result.outcome import PROOF
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.core.trace.trace_file import to_document
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker.methods.induction import prove_by_induction
from tidegauge.checker.methods.replayer import Run
from tidegauge.checker.options import AUTO, SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.study.operations.assess.replay import Loss, collect_candidate_steps, replayed, stored_runs
from tidegauge.checker.study.operations.assess.settings import LOSS, USUAL_REPLICATION
from tidegauge.model.study.staging.build import excerpt

#: The most states that a search may store, unless `--max-states` is given.
MOST_STATES: Final = 30_000_000
MOST_REPLICAS: Final = 6

#: These end the whole assessment. After any other limit, a smaller question may still be answered.
_FINAL_STOPS: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT)
_FAULT_BOUNDS: Final = ("crashes", "losses", "epochs")
#: Each entry is a feature (a switch of the model), its value that turns an operation off, and the features that matter
#: only if the operation is on. Any other value only adds steps that need not be taken.
_OPTIONAL_OPERATIONS: Final = (
    ("shutdown", "none", ("clean_stops",)),
    ("reassignment", "none", ("removal", "reassignment_completes", "reassignment_cancels")),
    ("min_insync_change", "none", ("min_insync_fencing",)),
    ("failed_directory", "none", ()),
    ("page_cache", "lost-or-flushed", ()),
)
#: The weakest comes first: its counterexample shows a leader that serves clients without the record.
_INVARIANTS: Final = (LOSS, "Durability", "Agreement")
ONE_RECORD: Final = {"records": 1, "log_size": 1}


@dataclass(frozen=True, slots=True)
class Answer:
    """A verdict at the bounds of `spec`, found by the `method` search, proof or replay, or the `reason` for none.

    Read a counterexample through `_loss`. A fresh answer has a full `trace` with all states. An answer from the cache,
    or from a replay on part of the model, has only the names of the steps, in `_kept`.
    """

    verdict: Verdict
    spec: Spec
    method: str = ""
    trace: Trace | None = None
    reason: str = ""
    _kept: Loss | None = field(default=None, kw_only=True, compare=False)
    _is_cached: bool = field(default=False, kw_only=True, compare=False)

    @property
    def _loss(self) -> Loss | None:
        """The violated invariant and the steps that lead there, or None if no loss was found."""
        return self._kept or (Loss(self.trace.predicate.name, run_of(self.trace)) if self.trace else None)

    def _build_trace(self) -> Trace:
        """Return the counterexample with its states, for a trace file or an HTML page. Replay it if necessary."""
        assert self._loss is not None
        return self.trace or self._loss.trace_in(self.spec.full_protocol())


class Decider:
    """Answers one question after another and reuses earlier evidence.

    After Ctrl-C or the time limit, whatever is not yet known is inconclusive. With `_reuses`, it also takes the answers
    of earlier runs from the cache, but without their `trace`.
    """

    def __init__(self, options: Options, observer: Observer, *, _reuses: bool = False) -> None:
        self.stopped: Stopped | None = None
        # the cache on disk
        self._store = options.kept() if _reuses else None
        # `assess` turns this off before it tries out stricter settings, whose counterexamples no report shows.
        self._needs_traces = True
        self._options = replace(options, max_states=options.max_states or MOST_STATES, fail_fast=True)
        self._observer = observer
        self._answers: dict[object, Answer] = {}
        # The cheap attempts that gave no answer, so that `_without_search` does not repeat them.
        self._failed_attempts: set[object] = set()

    def decide(self, spec: Spec) -> Answer:
        # A spec's `protocol_source` is its rules and bounds, so specs that differ only in name share an answer.
        if spec.protocol_source not in self._answers:
            new_answer = self._find_covering_answer(spec) or self._run_within_limits(spec, self._try_all_methods)
            self._answers[spec.protocol_source] = new_answer
        answer = self._answers[spec.protocol_source]
        return replace(answer, spec=replace(answer.spec, name=spec.name, title=spec.title))

    def _knows(self, spec: Spec) -> bool:
        return spec.protocol_source in self._answers or self._find_covering_answer(spec) is not None

    def _without_search(self, spec: Spec, *, proves: bool) -> Answer | None:
        """Return the answer if it is known, or follows from a replay or, with `proves`, from the model's lemmas."""
        if not self._knows(spec) and (spec.protocol_source, proves) not in self._failed_attempts:
            answer = self._run_within_limits(spec, self._try_replay_or_proof if proves else self._try_replay)
            if answer.verdict is Verdict.INCONCLUSIVE:
                self._failed_attempts.add((spec.protocol_source, proves))
            else:
                self._answers[spec.protocol_source] = answer
        return self.decide(spec) if self._knows(spec) else None

    def _find_covering_answer(self, spec: Spec) -> Answer | None:
        """Return an earlier `holds` of a spec that has every run of this spec.

        This inference is trusted, and only for the shipped model: a user's rule might read a bound.
        """
        safe_answers = (answer for answer in self._answers.values() if answer.verdict is Verdict.HOLDS)
        return next((answer for answer in safe_answers if _has_all_runs_of(answer.spec, spec)), None)

    def _run_within_limits(self, spec: Spec, method: Callable[[Spec], Answer | None]) -> Answer:
        spec = add_stronger_invariants(spec)
        if spec.all_bounds()["replicas"] > MOST_REPLICAS:
            return Answer(Verdict.INCONCLUSIVE, spec, reason=f"assess handles at most {MOST_REPLICAS} replicas")
        if self.stopped is None and self._options.seconds_left == 0:
            self.stopped = Stopped.TIME_LIMIT
        try:
            if self.stopped is None and (answer := self._run_cached(method, spec)) is not None:
                return answer
        except KeyboardInterrupt as interruption:
            # A limit on time or memory is also raised as a `KeyboardInterrupt`.
            if (stopped := reason_of(interruption)) not in _FINAL_STOPS:
                return Answer(Verdict.INCONCLUSIVE, spec, reason=stopped.text)
            self.stopped = stopped
        reason = self.stopped.text if self.stopped else "no proof was found, and the search reached its limit"
        return Answer(Verdict.INCONCLUSIVE, spec, reason=reason)

    def _run_cached(self, method: Callable[[Spec], Answer | None], spec: Spec) -> Answer | None:
        """Run the method unless its answer is cached. A failed replay or proof is cached as an empty tuple. A
        failed search is not cached, since a limit may have ended it.
        """
        if self._store is None:
            return method(spec)
        # The runs to replay are part of the key, since a replay that failed may succeed with further runs.
        key = answer_key(replace(spec, name=""), self._options, method.__name__, repr(self._candidate_runs()))
        if (cache_entry := recall(self._store, key, tuple)) is not None:
            if not cache_entry:
                return None
            verdict, has_one_record, method_name, loss = cache_entry
            return Answer(
                verdict, spec.changed(ONE_RECORD) if has_one_record else spec, method_name, _kept=loss, _is_cached=True
            )
        answer = method(spec)
        # The `Trace` object is not cached, so keep the contents of its trace file with the steps.
        if answer and answer.trace and answer._loss:
            answer = replace(answer, _kept=replace(answer._loss, document=to_document(answer.trace, answer.spec)))
        if answer:
            # The bounds differ only if the loss was found with `ONE_RECORD`.
            remember(self._store, key, (answer.verdict, answer.spec.bounds != spec.bounds, answer.method, answer._loss))
        elif method != self._try_all_methods:
            remember(self._store, key, ())
        return answer

    def _try_replay(self, spec: Spec) -> Answer | None:
        clock = self._options.clock(self._observer)
        runs = self._candidate_runs()
        replicas = spec.bounds.replicas
        # Staging translates the model's Python into steps. `excerpt` saves time by translating only those to be tried.
        with clock.phase("staging"):
            if self._needs_traces:  # a trace file has the content hash of every step
                protocol = spec.full_protocol()
            else:
                protocol = excerpt(
                    spec.variant, spec.bounds, spec.invariants, frozenset(collect_candidate_steps(runs, replicas))
                )
        with clock.phase("replaying"):
            trace = replayed(protocol.selecting(spec.invariants, spec.reachable), replicas, runs)
        answer = Answer(Verdict.VIOLATED, spec, "replay", trace) if trace else None
        # A trace of a partial model cannot be saved, so keep only its steps.
        return replace(answer, trace=None, _kept=answer._loss) if answer and not self._needs_traces else answer

    def _try_replay_or_proof(self, spec: Spec) -> Answer | None:
        """Try a replay, and then one round of induction. A second round is slow where it fails, so it is left to
        the full check.
        """
        if (answer := self._try_replay(spec)) or _is_unprovable(spec):
            return answer
        # Run a check whose plan has only induction. The plan returns any limit that it hits, so raise that here.
        check = BoundedCheck.from_spec(replace(spec, expect={}), self._options, self._options.clock(self._observer))
        if limit := check.run_plan([Row("induction", partial(prove_by_induction, max_rounds=1))]).limit:
            raise limit
        return None if check.unproved_invariants else Answer(build_bounded_outcome(check, AUTO).verdict, spec, PROOF)

    def _try_all_methods(self, spec: Spec) -> Answer | None:
        """Try a replay, a proof, a check with one record, and a check at the full bounds, until one gives a verdict."""
        if answer := self._try_replay_or_proof(spec):
            return answer
        # The usual replication factor is 3. A smaller model has so few states that it can be searched at once.
        is_small = spec.bounds.replicas < USUAL_REPLICATION
        is_large = spec.bounds.replicas > USUAL_REPLICATION
        if is_small and (answer := self._run_full_check(spec, SEARCH)):
            return answer
        # One record is enough for most losses, but says nothing about safety.
        answer = None if self.stopped else self._run_full_check(spec.changed(ONE_RECORD))
        if answer and answer.trace:
            return answer
        # If a large model is undecided with one record, more records will not help. Where no proof can succeed, a small
        # model would only get the same search again.
        is_hopeless = is_large and not answer
        would_repeat = is_small and _is_unprovable(spec)
        return None if self.stopped or is_hopeless or would_repeat else self._run_full_check(spec)

    def _candidate_runs(self) -> list[Run]:
        """Return the runs to replay: the shipped ones, then those that searches for earlier questions have found."""
        searched_runs = (
            answer._loss.run for answer in self._answers.values() if answer.method == SEARCH and answer._loss
        )
        return [*stored_runs(), *sorted(searched_runs, key=len)]

    def _run_full_check(self, spec: Spec, method: str = AUTO) -> Answer | None:
        outcome = decided(spec, replace(self._options, method=method), self._observer, VERDICT_ONLY)
        if outcome.explored.stopped in _FINAL_STOPS:
            self.stopped = outcome.explored.stopped
        if violation := next((invariant for invariant in outcome.invariants if invariant.trace), None):
            return Answer(Verdict.VIOLATED, spec, violation.method, violation.trace)
        searched_invariants = [invariant for invariant in outcome.invariants if invariant.method != PROOF]
        # A search shows nothing if its bounds never reach a case that the invariant is about (`unexercised`).
        if outcome.verdict is Verdict.INCONCLUSIVE or any(invariant.unexercised for invariant in searched_invariants):
            return None
        return Answer(outcome.verdict, spec, SEARCH if searched_invariants else PROOF)


def add_stronger_invariants(spec: Spec) -> Spec:
    return replace(spec, invariants=_INVARIANTS) if spec.invariants == (LOSS,) else spec


def _is_unprovable(spec: Spec) -> bool:
    """Whether a leader keeps stale follower offsets, with which the model's lemmas do not hold."""
    return spec.all_features()["positions"] == "kept" and spec.bounds.replicas > 1


def _has_all_runs_of(wide: Spec, narrow: Spec) -> bool:
    """Whether `wide` has every run of `narrow`, because crashes, elections and operations are optional."""
    wide_bounds = wide.all_bounds()
    narrow_bounds = narrow.all_bounds()
    # `wide` may allow more crashes, losses and epochs. All other bounds must be equal.
    raised_bounds = {name: max(wide_bounds[name], narrow_bounds[name]) for name in _FAULT_BOUNDS}
    if wide_bounds != {**narrow_bounds, **raised_bounds}:
        return False
    wide_rules = wide.all_features()
    narrow_rules = narrow.all_features()
    # The rules must be equal too, except for those about an operation that `narrow` never performs.
    irrelevant = {
        name
        for feature, off, dependents in _OPTIONAL_OPERATIONS
        if narrow_rules[feature] == off
        for name in (feature, *dependents)
    }
    only_wide_notices_clean_stops = (narrow_rules["restart"], wide_rules["restart"]) == (
        "leaves-isr-and-elr",
        "as-stopped",
    )
    if narrow_rules["shutdown"] == "none" and only_wide_notices_clean_stops:
        irrelevant.add("restart")  # without a clean stop, every restart is unclean
    return all(
        wide_rules.get(name) == narrow_rules.get(name)
        for name in (wide_rules.keys() | narrow_rules.keys()) - irrelevant
    )

"""Decide whether a spec can lose an acknowledged record, from earlier answers, by replay, or by the method `auto`.

A loss is always a counterexample replayed on that spec's rules. No loss is always an inductive proof or a complete
search, of that spec or of one that only adds crashes, epochs or operations. It covers `Durability` and `Agreement`, and
assumes nothing about unclean stops.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.suite.result_cache import answer_key, recall, remember
from tidegauge.checker._core.results.outcome import PROOF
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._core.trace.trace_file import to_document
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import VERDICT_ONLY
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.rows import Row
from tidegauge.checker._decide.methods.induction import induction
from tidegauge.checker._decide.methods.replayer import Run
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker._operations.assess.replay import Loss, replayed, steps_of, stored_runs
from tidegauge.checker._operations.assess.settings import LOSS, USUAL_REPLICATION
from tidegauge.checker.options import AUTO, SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.kafka._staging.build import excerpt

#: Stored states of a search, unless `--max-states` is given.
MOST_STATES: Final = 30_000_000
MOST_REPLICAS: Final = 6
FIRST_LOOK: Final = 2_000_000  # released; nothing here uses it

#: After any other limit, a smaller question may still be answered.
_FINAL: Final = (Stopped.INTERRUPTED, Stopped.TIME_LIMIT)
_BUDGETS: Final = ("crashes", "losses", "epochs")
#: A feature, its rule without the operation, and the features that have an effect only with it. Another rule only adds
#: steps that need not be taken.
_OPTIONAL: Final = (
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
    """`spec` has the bounds of the evidence. `method` is `search`, `proof` or `replay`; without a verdict there is a
    `reason` instead."""

    verdict: Verdict
    spec: Spec
    method: str = ""
    trace: Trace | None = None
    reason: str = ""
    _kept: Loss | None = field(default=None, kw_only=True, compare=False)  # may be there without a `trace`
    _is_cached: bool = field(default=False, kw_only=True, compare=False)

    @property
    def _loss(self) -> Loss | None:
        return self._kept or (Loss(self.trace.predicate.name, run_of(self.trace)) if self.trace else None)

    def _whole_trace(self) -> Trace:
        """Stages the protocol, if the answer has only the steps."""
        assert self._loss is not None
        return self.trace or self._loss.trace_in(self.spec.full_protocol())


class Decider:
    """Answers one question after another and reuses earlier evidence. After Ctrl-C or the time limit, whatever is not
    known already is inconclusive. One that `_reuses` also has the answers of earlier runs, but not their `trace`."""

    def __init__(self, options: Options, observer: Observer, *, _reuses: bool = False) -> None:
        self.stopped: Stopped | None = None
        self._store = options.kept() if _reuses else None
        self._needs_traces = True  # else a replay stages only the steps that it tries
        self._options = replace(options, max_states=options.max_states or MOST_STATES, fail_fast=True)
        self._observer = observer
        self._answers: dict[object, Answer] = {}
        self._in_vain: set[object] = set()

    def decide(self, spec: Spec) -> Answer:
        if spec.protocol_source not in self._answers:
            self._answers[spec.protocol_source] = self._implied(spec) or self._worked_out(spec, self._settled)
        answer = self._answers[spec.protocol_source]
        return replace(answer, spec=replace(answer.spec, name=spec.name, title=spec.title))

    def _knows(self, spec: Spec) -> bool:
        return spec.protocol_source in self._answers or self._implied(spec) is not None

    def _without_search(self, spec: Spec, *, proves: bool) -> Answer | None:
        """The answer, if it is known or a replay gives it, or the lemmas do."""
        if not self._knows(spec) and (spec.protocol_source, proves) not in self._in_vain:
            answer = self._worked_out(spec, self._replayed_or_proved if proves else self._replayed)
            if answer.verdict is Verdict.INCONCLUSIVE:
                self._in_vain.add((spec.protocol_source, proves))
            else:
                self._answers[spec.protocol_source] = answer
        return self.decide(spec) if self._knows(spec) else None

    def _implied(self, spec: Spec) -> Answer | None:
        """Carries `holds` to smaller bounds. This is trusted, and only for the shipped model: see `Scope`."""
        safe = (each for each in self._answers.values() if each.verdict is Verdict.HOLDS)
        return next((each for each in safe if _includes(each.spec, spec)), None)

    def _worked_out(self, spec: Spec, method: Callable[[Spec], Answer | None]) -> Answer:
        spec = strengthened(spec)
        if spec.all_bounds()["replicas"] > MOST_REPLICAS:
            return Answer(Verdict.INCONCLUSIVE, spec, reason=f"assess handles at most {MOST_REPLICAS} replicas")
        if self.stopped is None and self._options.seconds_left == 0:
            self.stopped = Stopped.TIME_LIMIT
        try:
            if self.stopped is None and (answer := self._recalled_or(method, spec)) is not None:
                return answer
        except KeyboardInterrupt as interruption:
            if (stopped := reason_of(interruption)) not in _FINAL:
                return Answer(Verdict.INCONCLUSIVE, spec, reason=stopped.text)
            self.stopped = stopped
        reason = self.stopped.text if self.stopped else "no proof was found, and the search reached its limit"
        return Answer(Verdict.INCONCLUSIVE, spec, reason=reason)

    def _recalled_or(self, method: Callable[[Spec], Answer | None], spec: Spec) -> Answer | None:
        """A replay or proof that fails is remembered too, but not a search, which a limit may have ended."""
        if self._store is None:
            return method(spec)
        key = answer_key(replace(spec, name=""), self._options, method.__name__, repr(self._runs()))
        if (kept := recall(key, self._store)) is not None:
            if not kept:
                return None
            verdict, has_one_record, how, loss = kept
            return Answer(
                verdict, spec.changed(ONE_RECORD) if has_one_record else spec, how, _kept=loss, _is_cached=True
            )
        answer = method(spec)
        if answer and answer.trace and answer._loss:
            answer = replace(answer, _kept=replace(answer._loss, document=to_document(answer.trace, answer.spec)))
        if answer:
            remember(key, (answer.verdict, answer.spec.bounds != spec.bounds, answer.method, answer._loss), self._store)
        elif method != self._settled:
            remember(key, (), self._store)
        return answer

    def _replayed(self, spec: Spec) -> Answer | None:
        clock = self._options.clock(self._observer)
        runs = self._runs()
        replicas = spec.bounds.replicas
        with clock.phase("staging"):
            if self._needs_traces:  # a trace file has the content hash of every step
                protocol = spec.full_protocol()
            else:
                protocol = excerpt(spec.variant, spec.bounds, spec.invariants, frozenset(steps_of(runs, replicas)))
        with clock.phase("replaying"):
            trace = replayed(protocol.selecting(spec.invariants, spec.reachable), replicas, runs)
        answer = Answer(Verdict.VIOLATED, spec, "replay", trace) if trace else None
        return replace(answer, trace=None, _kept=answer._loss) if answer and not self._needs_traces else answer

    def _replayed_or_proved(self, spec: Spec) -> Answer | None:
        """By the lemmas alone. A second round is slow where it fails, and `check` has it."""
        if (answer := self._replayed(spec)) or _is_unprovable(spec):
            return answer
        inquiry = BoundedCheck.of(replace(spec, expect={}), self._options, self._options.clock(self._observer))
        if limit := inquiry.run_plan([Row("induction", partial(induction, rounds=1))]).limit:
            raise limit
        return None if inquiry.unproved else Answer(outcome_of(inquiry, AUTO).verdict, spec, PROOF)

    def _settled(self, spec: Spec) -> Answer | None:
        """The cheapest method first. One record is enough for most losses, but says nothing about safety."""
        if answer := self._replayed_or_proved(spec):
            return answer
        is_small = spec.bounds.replicas < USUAL_REPLICATION
        if is_small and (answer := self._checked(spec, SEARCH)):
            return answer
        answer = None if self.stopped else self._checked(spec.changed(ONE_RECORD))
        if answer and answer.trace:
            return answer
        is_hopeless = not answer and spec.bounds.replicas > USUAL_REPLICATION
        would_repeat = is_small and _is_unprovable(spec)
        return None if self.stopped or is_hopeless or would_repeat else self._checked(spec)

    def _runs(self) -> list[Run]:
        found = (each._loss.run for each in self._answers.values() if each.method == SEARCH and each._loss)
        return [*stored_runs(), *sorted(found, key=len)]

    def _checked(self, spec: Spec, method: str = AUTO) -> Answer | None:
        outcome = decided(spec, replace(self._options, method=method), self._observer, VERDICT_ONLY)
        if outcome.explored.stopped in _FINAL:
            self.stopped = outcome.explored.stopped
        if found := next((each for each in outcome.invariants if each.trace), None):
            return Answer(Verdict.VIOLATED, spec, found.method, found.trace)
        searched = [each for each in outcome.invariants if each.method != PROOF]
        if outcome.verdict is Verdict.INCONCLUSIVE or any(each.unexercised for each in searched):
            return None
        return Answer(outcome.verdict, spec, SEARCH if searched else PROOF)


def strengthened(spec: Spec) -> Spec:
    return replace(spec, invariants=_INVARIANTS) if spec.invariants == (LOSS,) else spec


def _is_unprovable(spec: Spec) -> bool:
    """The lemmas do not hold with stale follower offsets."""
    return spec.all_features()["positions"] == "kept" and spec.bounds.replicas > 1


def _includes(wide: Spec, narrow: Spec) -> bool:
    """Whether `wide` has every run of `narrow`, because crashes, elections and operations are optional."""
    had = wide.all_bounds()
    wanted = narrow.all_bounds()
    if had != {**wanted, **{name: max(had[name], wanted[name]) for name in _BUDGETS}}:
        return False
    rules = wide.all_features()
    own = narrow.all_features()
    unused = {name for feature, off, others in _OPTIONAL if own[feature] == off for name in (feature, *others)}
    if (own["shutdown"], own["restart"], rules["restart"]) == ("none", "leaves-isr-and-elr", "as-stopped"):
        unused.add("restart")  # without a clean stop, every restart is unclean
    return all(rules.get(name) == own.get(name) for name in (rules.keys() | own.keys()) - unused)

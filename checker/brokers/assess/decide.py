"""Decide whether a spec can lose an acknowledged record, by the cheapest means that settles it.

A loss is always a counterexample replayed on that spec's rules. No loss is always an inductive proof or a complete
search, at the spec's bounds or with more crashes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from tidegauge.checker.brokers.assess.settings import USUAL_REPLICATION
from tidegauge.checker.certify.run import certify
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import Observer
from tidegauge.checker.options import Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import Spec
from tidegauge.checker.trace import Trace, replay
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.errors import StaleTraceError

#: Stored states, for the first look for a counterexample and for any search; `--max-states` replaces the second.
FIRST_LOOK: Final = 2_000_000
MOST_STATES: Final = 30_000_000
MOST_REPLICAS: Final = 6

_BUDGETS: Final = ("crashes", "losses")


@dataclass(frozen=True, slots=True)
class Answer:
    """`spec` has the bounds of the evidence. `method` is `search`, `proof` or `replay`; without a verdict there is a
    `reason` instead."""

    verdict: Verdict
    spec: Spec
    method: str = ""
    trace: Trace | None = None
    reason: str = ""


class Decider:
    """Answers one question after another and reuses earlier evidence. After Ctrl-C or the time limit, whatever is not
    known already is inconclusive."""

    def __init__(self, options: Options, observer: Observer) -> None:
        self.stopped: Stopped | None = None
        self._options = replace(options, fail_fast=True)
        self._observer = observer
        self._answers: dict[object, Answer] = {}

    def decide(self, spec: Spec) -> Answer:
        if spec.protocol_source not in self._answers:
            self._answers[spec.protocol_source] = self._implied(spec) or self._worked_out(spec)
        answer = self._answers[spec.protocol_source]
        return replace(answer, spec=replace(answer.spec, name=spec.name, title=spec.title))

    def _implied(self, spec: Spec) -> Answer | None:
        """Crashes are optional, so what holds with a larger budget holds with a smaller one."""
        wanted = spec.all_bounds()
        for answer in self._answers.values():
            if answer.verdict is Verdict.HOLDS and answer.spec.all_features() == spec.all_features():
                had = answer.spec.all_bounds()
                if had == {**wanted, **{name: max(had[name], wanted[name]) for name in _BUDGETS}}:
                    return answer
        return None

    def _worked_out(self, spec: Spec) -> Answer:
        if spec.all_bounds()["replicas"] > MOST_REPLICAS:
            return Answer(Verdict.INCONCLUSIVE, spec, reason=f"assess handles at most {MOST_REPLICAS} replicas")
        try:
            for attempt in self._attempts(spec):
                if self.stopped is None and (answer := attempt()) is not None:
                    return answer
        except KeyboardInterrupt as interruption:
            self.stopped = reason_of(interruption)
        reason = self.stopped.text if self.stopped else "no proof was found, and the search reached its limit"
        return Answer(Verdict.INCONCLUSIVE, spec, reason=reason)

    def _attempts(self, spec: Spec) -> Iterator[Callable[[], Answer | None]]:
        """One record is enough for most losses, but says nothing about safety."""
        small, limit = spec.changed({"records": 1, "log_size": 1}), self._options.max_states or MOST_STATES
        yield partial(self._replayed, small)
        is_searchable = spec.all_bounds()["replicas"] <= USUAL_REPLICATION
        if is_searchable:  # cheaper than a proof that fails
            yield partial(self._loss, small, replace(self._options, max_states=min(FIRST_LOOK, limit)))
        yield partial(self._proved, spec)
        yield partial(self._loss, small, replace(self._options, max_states=limit))
        if is_searchable or self._options.max_states:
            yield partial(self._searched, spec, replace(self._options, max_states=limit))

    def _replayed(self, spec: Spec) -> Answer | None:
        """The shortest earlier counterexample that is one under these rules too."""
        with self._options.clock(self._observer).phase("staging"):
            protocol = spec.protocol()
        traces = [each.trace for each in self._answers.values() if each.trace and each.method == "search"]
        for earlier in sorted(traces, key=lambda trace: len(trace.steps)):
            numbers = [protocol.step_numbers.get((step.action, step.arguments)) for step in earlier.steps]
            steps = [protocol.steps[number] for number in numbers if number is not None]
            for initial in protocol.initial:
                with suppress(StaleTraceError):
                    trace = replay(protocol, protocol.invariants[0], initial, steps)
                    if trace.is_counterexample:
                        return Answer(Verdict.VIOLATED, spec, "replay", trace)
        return None

    def _proved(self, spec: Spec) -> Answer | None:
        found = certify(spec, self._options, self._observer, diagnose=False)
        self._note(found.stopped)
        return Answer(Verdict.HOLDS, spec, "proof") if found.is_proved else None

    def _loss(self, spec: Spec, options: Options) -> Answer | None:
        answer = self._searched(spec, options)
        return answer if answer and answer.trace else None

    def _searched(self, spec: Spec, options: Options) -> Answer | None:
        outcome = check(spec, options, self._observer)
        self._note(outcome.explored.stopped)
        (found,) = outcome.invariants
        if outcome.verdict is Verdict.INCONCLUSIVE or found.unexercised:
            return None
        return Answer(found.verdict, spec, "search", found.trace)

    def _note(self, stopped: Stopped | None) -> None:
        if stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT):
            self.stopped = stopped

"""Liveness needs every state, without symmetry, so it has small bounds of its own. Each result names them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._decide.bounded import at_own_bounds
from tidegauge.checker._decide.plans import Command
from tidegauge.checker._decide.sizes.question import LIMITS, MOST_RECORDS, Question, resized
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._decide.thresholds import out_of_reach
from tidegauge.checker._evidence.verdict import Evidence
from tidegauge.checker.cache import key_of, source_hash
from tidegauge.checker.exercise import with_situations, with_thresholds
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import SEARCH, Options
from tidegauge.checker.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.verdict import Verdict

#: A second round of truncation needs 3 records and 5 epochs.
LIVENESS: Final = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 3, "epochs": 5, "crashes": 0, "losses": 0}
#: Also tried, since a follower may stall only if it has much to drop.
_LONG_LOG: Final = 6
_BETWEEN: Final = {"log_size": 4, "records": 5, "epochs": 4}


def liveness(question: Question) -> Iterator[Evidence]:
    """Leaves its outcome in the question, since it is no evidence about all sizes."""
    if not (names := question.progress):
        return
    spec, clock = replace(question.spec, reachable=(), queries=()), question.clock
    in_memory = replace(question.options, scratch=None, checkpoint=None, resume=None, cluster=None)
    options = replace(in_memory, method=SEARCH, coverage=False, symmetry="off")
    command = replace(question.command, tests_vacuity=False)
    largest, has_threshold = question.largest_number, question.has_threshold
    long_logs = dict.fromkeys(("log_size", "records"), max(_LONG_LOG, min(largest + 2, MOST_RECORDS)))
    for bounds in (long_logs | {"epochs": 2}, *[_BETWEEN] * has_threshold, {}):
        outcome = _stored_or_searched(resized(spec, LIVENESS | bounds, names), options, clock, command)
        if outcome.verdict is not Verdict.HOLDS:
            break
    if has_threshold and outcome.verdict is Verdict.HOLDS:
        with clock.phase("staging"):
            missing = out_of_reach(resized(spec, LIVENESS | long_logs, names), SIZES)
        outcome = with_thresholds(outcome, {name: replace(each, bound="") for name, each in missing.items()})
    question.live = replace(outcome, never_enabled=(), never_written=())
    for stopped in (each.stopped for each in outcome.reasons if each.stopped and each.stopped in LIMITS):
        raise LimitReached(stopped)
    yield from ()


def _stored_or_searched(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    with clock.phase("staging"):
        content = with_situations(spec.window().protocol()).content_hash
    asked = content, spec.stated_bounds(), options.max_states, options.depth
    if stored := recall(options.kept(), key := key_of(source_hash(), repr(asked)), Outcome):
        return replace(stored, _spec=spec, phases=clock.seconds)
    outcome = at_own_bounds(spec, options, clock, command)
    if outcome.verdict is Verdict.HOLDS and outcome._spec is spec:
        remember(options.kept(), key, replace(outcome.without_traces(), _spec=None))
    return outcome

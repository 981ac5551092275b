"""Searches for a state from which no prompt run recovers. Such a state is stuck, whatever a proof of recovery says.

The proof asks only whether some run recovers, which may be one in which a timeout fails to fire when it is due.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.checks.diagnostics import PromptRunsSearched
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.methods.recovery import reproduce_within_bounds
from tidegauge.model.language.recovery import recovery_of

#: The random runs let time pass only a few times as often as this.
LONGEST_TIMER: Final = 16


def has_slow_steps(check: RecoveryCheck) -> bool:
    """Time passes, or a call can time out."""
    return check.spec._is_machine and bool(recovery_of(check.base_check.protocol).prompt_clauses)


def has_short_timers(check: RecoveryCheck) -> bool:
    return _measure_longest_timer(check) <= LONGEST_TIMER


def _measure_longest_timer(check: RecoveryCheck) -> int:
    """Return the most ticks that a variable can count which an action of `Time` assigns."""
    protocol = check.base_check.protocol
    slow_steps = (protocol.steps[number] for number in recovery_of(protocol).prompt_clauses[0].slow_steps)
    ticks = (step for step in slow_steps if not protocol.action_named[step.action]._is_derived)
    timers = (protocol.cells[update.cell] for step in ticks for update in step.updates)
    return max((len(timer.domain.codes()) - 1 for timer in timers), default=0)


def search_samples(check: RecoveryCheck) -> Iterator[Evidence | PromptRunsSearched]:
    """Search with an engine of its own, so that a later proof is the same whether or not this search is cached."""
    from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

    key = key_of(code_hash(__name__), check.protocol_key)
    search = recall(check.options.kept(), key, PromptRunsSearched)
    if search is None:
        try:
            result = RecoveryEngine(check.extended_protocol, check.options, check.clock).search_prompt_runs()
        except RecoveryNotProved as failure:
            search = PromptRunsSearched(str(failure))
        else:
            if isinstance(result, Trace):
                yield from reproduce_within_bounds(check, result)
                return
            search = PromptRunsSearched("" if result else "too many runs were slow to recover")
        remember(check.options.kept(), key, search)
    yield search

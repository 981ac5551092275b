"""Lets the gate (the CI check) reuse the result of an earlier `check` or `gate`, while no code has changed at all.

A wrong hit would be a false pass, so a result is not stored if in doubt. A result that is valid whatever the spec
expects, such as a complete search, is stored under a general key, which survives an edit of `[expect]`. Other results
are stored only by a gate, under a key that includes the expectations.
"""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.suite.result_cache import Result, answer_key
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace.trace_file import render
from tidegauge.checker._decide.choose_plan import choose_sizes
from tidegauge.checker._decide.command import GATE
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.keys import RESTRICTS, SCENARIOS, TESTGEN
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model._internal.seen import READ
from tidegauge.model._sources import source_text

#: Users' code may read inputs that the key lacks. `READ`, the log of loaded files, misses a load served from memory.
_EXTERNAL_INPUT: Final = re.compile(
    rb"\b(read_(text|bytes)|environ|getenv|__builtins__)\b|\.(open|exists|is_file)\(|\.py[\"':]"
)


def recalled(spec: Spec, options: Options) -> Result | None:
    """Return the result of an earlier check or gate, if it answers all that this gate asks."""
    for is_general in (True, False):
        if cached_result := recall(options.kept(), _build_cache_key(spec, options, is_general), Result):
            # If the check chose its own bounds, the outcome has that spec. Give it today's name, lines and
            # expectations.
            checked_spec = cached_result.outcome._spec
            checked_spec = checked_spec and replace(
                checked_spec, name=spec.name, document=spec.document, expect=spec.expect
            )
            return replace(cached_result, outcome=replace(cached_result.outcome, _spec=checked_spec, phases={}))
    return None


def keep(spec: Spec, options: Options, outcome: Outcome, by_gate: Result | None = None) -> None:
    """Keep a gate's result, or the outcome of a check that has done all that a gate would."""
    if not by_gate and choose_sizes(spec, options, GATE).tries_all_sizes and not outcome._is_sizeless:
        # the gate would ask about all sizes, and this check did not
        return
    # `check` does not test `never_enabled`. Outside `search`, expectations steer whether and for what it searches.
    has_tested_idle_actions = bool(by_gate) or not spec.never_enabled or spec.document._is_shipped("never_enabled")
    has_default_expectations = spec._expects_all_to_hold and (
        not outcome.explored.complete or len(spec.expect) == len(spec.invariants)
    )
    is_general = outcome.method == SEARCH and outcome.explored.complete
    is_general |= outcome.verdict is Verdict.HOLDS and has_default_expectations and has_tested_idle_actions
    # A trace from sampling (`QUICK`) need not be a shortest one, so it cannot answer every expectation of a length.
    is_general &= not any(invariant.method == QUICK for invariant in outcome.invariants)
    has_required_counts = not spec.exact_counts or (by_gate and by_gate.is_complete)
    has_unkeyed_inputs = {path for path, _ in READ.get()} - {*spec.code} or any(
        _EXTERNAL_INPUT.search(text) for _, text in READ.get()
    )
    # `_unseen` actions were neither seen to run nor proved never to run, so such a result leaves a question open.
    if (
        (is_general or by_gate)
        and has_required_counts
        and outcome._is_reusable
        and not (has_unkeyed_inputs or outcome._unseen)
    ):
        remember(options.kept(), _build_cache_key(spec, options, is_general), by_gate or result_of(spec, outcome))


def result_of(spec: Spec, outcome: Outcome) -> Result:
    return Result(
        outcome.without_traces(),
        {invariant.name: render(invariant.trace, spec) for invariant in outcome.invariants if invariant.trace},
    )


def _build_cache_key(spec: Spec, options: Options, is_general: bool) -> str | None:
    """Leave out scenarios, what `restricts` lists and, from a general key, the expectations that list no run."""
    document, ignored = spec.document, (RESTRICTS, SCENARIOS, EXPECT) if is_general else (RESTRICTS, SCENARIOS)
    # The gate treats some keys differently if they are inherited from a shipped spec, so that is part of the key too.
    said = {key: (value, document._is_shipped(key)) for key, value in document.data.items() if key not in ignored}
    said.pop(TESTGEN, None)  # no check reads it
    bases = [*map(source_text, document.files[1:])]  # custom code is compared with the rules that it overrides
    more = said, RESTRICTS in document.data, bases, spec.queries, spec._is_unsized, spec.code, spec.code and Path.cwd()
    if spec.code and spec.path:  # `check mine/machine.py` and `gate mine` give one spec two names
        spec = replace(spec, name=str(spec.path))
    if is_general:
        spec = replace(
            spec, expect={name: expectation for name, expectation in spec.expect.items() if expectation._run}
        )
        options = replace(options, _needs_lengths=False)
    return answer_key(spec, options, repr((is_general, more)), _with_code=True)

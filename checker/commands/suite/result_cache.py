"""Lets `tidegauge gate` reuse the result of an earlier `check` or `gate` while no code has changed.

A gate compares verdicts with the spec's `[expect]` table. Say that `check` has searched every state, and the user then
writes its verdicts into `[expect]`. The gate need not search again: `keep` has stored the outcome, and `recalled` finds
it.

That works only for a general result, which is stored under a key without the expected verdicts. There are two kinds:

- A search of every state. It finds every verdict, and every action that never runs, whatever the spec expects.
- A pass, as by a proof, for which the check did just what a gate would do that expects every property to hold.

Any other result may depend on the expectations, since they steer which searches and proofs run. Only a gate stores
such a result, under a key that includes them.

`check` too reuses a machine's pass, whichever command found it. A wrong hit would be a false pass, so a result is not
stored if in doubt. `options.kept()` is the cache.

If the code has changed, or reads files that no key covers, `recall_or_search` may still find the same staged protocol.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from tidegauge.checker.base.observer import Stoppable
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.choose_plan import needing_search, resolve_method, tries_all_sizes
from tidegauge.checker.checks.command import EXACT, GATE
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.commands.suite.cache_keys import answer_key, content_of, exact_key, is_upgraded
from tidegauge.checker.commands.suite.layout import read_layout, renumber_lines
from tidegauge.checker.commands.suite.redeclared import apply_declarations
from tidegauge.checker.core.result.meaning import line_in_own_file
from tidegauge.checker.core.result.outcome import Explored, Outcome
from tidegauge.checker.core.trace.trace_file import render, reread
from tidegauge.checker.kafka.lowered import lower_for_requirements
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.checker.review.network.lost_messages import list_undeclared_kinds
from tidegauge.checker.review.properties.unselected_recovery import omits_recovery
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import DURABLE, RELIABLE, RESTRICTS, SCENARIOS, TESTGEN, WITHIN_BOUNDS
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.seen import READ
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.sources import source_text

_DECLARATIONS: Final = (RESTRICTS, DURABLE, RELIABLE, WITHIN_BOUNDS)
#: Matches signs that a user's code reads inputs that the key lacks: files, the environment, a `.py` path, or its
#: own line numbers. `READ`, the log of loaded files as (path, text), is not enough, since it misses a load that is
#: served from memory.
_EXTERNAL_INPUT: Final = re.compile(
    rb"\b(read_(text|bytes)|environ|getenv|__builtins__)\b|\.(open|exists|is_file)\(|\.py[\"':]"
    rb"|\b(__code__|__syntax__|f_code|\w*lineno)\b"
)


@dataclass(frozen=True, slots=True)
class StoredOutcome:
    """What a check found, as plain data: an outcome without traces, and the texts of the traces by invariant.
    `unreduced` is what a second search without symmetry walked, if there was one."""

    outcome: Outcome
    traces: Mapping[str, str] = field(default_factory=dict)
    unreduced: Explored | None = None
    #: The kinds of message that the check has let a machine lose, since its spec did not list them as reliable.
    _lost_kinds: Sequence[str] = field(default=(), kw_only=True)
    #: The lines of a machine's code at that time, and the texts of its files, which a trace may quote.
    _lines: Sequence[SourceLocation] = field(default=(), kw_only=True)
    _texts: Sequence[str] = field(default=(), kw_only=True)
    #: Where the spec had the key `reliable`, which a warning may name.
    _reliable_line: SourceLocation | None = field(default=None, kw_only=True)
    #: The texts of a machine's traces to its witnesses, which `check` writes again.
    _witness_traces: Sequence[str] = field(default=(), kw_only=True)

    @property
    def is_complete(self) -> bool:
        """Whether the searches finished, with no further reason (`reservations`) to call the result inconclusive."""
        is_unreduced_complete = self.unreduced is None or self.unreduced.complete
        return self.outcome.explored.complete and is_unreduced_complete and not self.outcome.reservations


def recalled(spec: Spec, options: Options) -> StoredOutcome | None:
    """Return the result of an earlier check or gate, if it answers all that this gate asks."""
    for is_general in (True, False):
        cached_result = recall(options.kept(), _build_cache_key(spec, options, is_general), StoredOutcome)
        if cached_result and (cached_result := _follow_comments(spec, cached_result)):
            outcome: Outcome | None = cached_result.outcome
            if spec._is_machine:
                has_moved = cached_result._reliable_line != line_in_own_file(spec, RELIABLE)
                outcome = apply_declarations(spec, cached_result.outcome, cached_result._lost_kinds, has_moved)
            if outcome is None:
                continue
            # If the check chose its own bounds, the outcome has that spec. Give it today's name, lines and
            # expectations.
            checked_spec = outcome._spec
            checked_spec = checked_spec and replace(
                checked_spec, name=spec.name, document=spec.document, expect=spec.expect
            )
            # Drop the timings, since this run has not spent that time.
            return replace(cached_result, outcome=replace(outcome, _spec=checked_spec, phases={}))
    return None


def recall_pass(spec: Spec, options: Options) -> Outcome | None:
    """Return the pass of a machine or a policy from an earlier check or gate, for `check`."""
    result = recalled(spec, options) if _reuses_pass(spec) and not (spec.queries or needing_search(options)) else None
    if not (result and result.outcome.verdict is Verdict.HOLDS):
        return None
    traces = tuple(reread(text, spec).trace for text in result._witness_traces)
    return replace(result.outcome, reached=traces)


def _reuses_pass(spec: Spec) -> bool:
    return spec._is_machine or spec.method == ALL_SIZES


def _follow_comments(spec: Spec, result: StoredOutcome) -> StoredOutcome | None:
    """Return the result with today's line numbers. A machine's key leaves out its comments, which may have changed."""
    layout = read_layout(spec)
    if layout is None or result._texts == [*map(source_text, spec.code)]:
        return result
    if result.traces or result.outcome._lowered_traces:
        return None
    return renumber_lines(result, dict(zip(result._lines, layout.lines, strict=True)))


def keep(spec: Spec, options: Options, outcome: Outcome, by_gate: StoredOutcome | None = None) -> None:
    """Store the outcome if a later gate may rely on it. A gate passes its result as `by_gate`, and `check` does not."""
    if not by_gate and tries_all_sizes(spec, options, GATE) and not outcome._tried_all_sizes:
        # The gate would try a proof for all sizes, and this check did not.
        return

    # A pass is general only if the check ran like a gate, which it may fail to do in three ways:
    # - The user, not a shipped spec, wrote `never_enabled = ["write"]`. A gate tests that, but `check` trusts it.
    # - Expectations are missing, and the check completed a search that a gate would skip. It may have extra findings.
    # - The spec expects a violation, which changes the searches and proofs that run.
    has_tested_idle_actions = bool(by_gate) or not spec.never_enabled or spec.document._is_shipped("never_enabled")
    has_no_extra_search = not outcome.explored.complete or len(spec.expect) == len(spec.invariants)
    ran_like_gate = spec._expects_all_to_hold and has_no_extra_search and has_tested_idle_actions
    is_general_pass = outcome.verdict is Verdict.HOLDS and ran_like_gate
    is_complete_search = outcome.method == SEARCH and outcome.explored.complete
    # A sampled trace need not be a shortest one, so it cannot answer an expectation such as `{ violated = 9 }`.
    has_sampled_trace = any(invariant.method == QUICK for invariant in outcome.invariants)
    is_general = (is_complete_search or is_general_pass) and not has_sampled_trace

    # Exact state counts may take a second search, without symmetry reduction, which only a gate runs.
    has_required_counts = not spec.exact_counts or (by_gate and by_gate.is_complete)
    # The key covers the spec's own Python files, so a change to any other input would go unnoticed.
    user_files = {(path, text) for path, text in READ.get() if not SourceLocation(str(path), 0).is_ours}
    has_unkeyed_inputs = {path for path, _ in user_files} - {*spec.code} or any(
        _EXTERNAL_INPUT.search(text) for _, text in user_files
    )
    # Store nothing that leaves a question open. `_unseen` actions were neither seen to run nor proved never to run.
    # Learned lemmas are proved again, except for a machine, whose check has far more to repeat than that proof.
    is_reusable = not (outcome._is_undecided or outcome.fault) if spec._is_machine else outcome._is_reusable
    if (is_general or by_gate) and has_required_counts and is_reusable and not (has_unkeyed_inputs or outcome._unseen):
        result = by_gate or prepare_to_store(spec, outcome)
        if spec._is_machine:
            result = replace(
                result,
                _lost_kinds=list_undeclared_kinds(spec),
                _reliable_line=line_in_own_file(spec, RELIABLE),
            )
        if layout := read_layout(spec):
            result = replace(result, _lines=layout.lines, _texts=[*map(source_text, spec.code)])
        if not is_upgraded():  # or the check may have run some of the new code, which its key does not cover
            remember(options.kept(), _build_cache_key(spec, options, is_general), result)


def prepare_to_store(spec: Spec, outcome: Outcome) -> StoredOutcome:
    """Return the outcome in the form that is stored, with each counterexample as the text of a trace file."""
    return StoredOutcome(
        outcome.without_traces(),
        {invariant.name: render(invariant.trace, spec) for invariant in outcome.invariants if invariant.trace},
        _witness_traces=[render(trace, spec) for trace in outcome.reached if _reuses_pass(spec)],
    )


def _build_cache_key(spec: Spec, options: Options, is_general: bool) -> str | None:
    """Return a key that covers the spec's TOML entries, the specs that it extends, its code and the options.

    It omits what the gate does anew each time: it runs the scenarios (scripted test runs), and compares the result with
    the items of the declarations.
    """
    document = spec.document
    ignored = (*_DECLARATIONS, SCENARIOS, EXPECT) if is_general else (*_DECLARATIONS, SCENARIOS)
    # The gate treats some keys differently if they are inherited from a shipped spec, so that is part of the key too.
    spec_entries = {
        key: (value, document._is_shipped(key)) for key, value in document.data.items() if key not in ignored
    }
    spec_entries.pop(TESTGEN, None)  # no check reads it
    # The entries lack any rule of an extended spec that this spec overrides. But the check compares the user's code
    # with that rule, so include the text of every file after the spec's own.
    base_spec_texts = [*map(source_text, document.files[1:])]
    other_inputs = (
        spec_entries,
        RESTRICTS in document.data,  # even an empty list makes the check of a mechanism stricter
        bool(lower_for_requirements(spec)),  # a declaration can switch that off
        base_spec_texts,
        spec.queries,
        # Whether the sizes were left to the checker. A verdict at given sizes does not answer that question.
        spec._is_unsized,
        spec.code,
        # The findings name the user's files by paths that depend on the working directory.
        spec.code and Path.cwd(),
    )
    if spec.code and spec.path:  # `check mine/machine.py` and `gate mine` give one spec two names
        spec = replace(spec, name=str(spec.path))
    # An expectation may list the steps of a counterexample (`_run`). The check replays those, so even a general result
    # depends on them. It does not depend on whether the lengths of traces are to be recorded (`_needs_lengths`).
    if is_general:
        spec = replace(
            spec, expect={name: expectation for name, expectation in spec.expect.items() if expectation._run}
        )
        options = replace(options, _needs_lengths=False)
    return answer_key(spec, options, repr((is_general, other_inputs)), _with_code=True)


def recall_or_search(spec: Spec, options: Options, search: Callable[[], StoredOutcome]) -> tuple[StoredOutcome, bool]:
    """Return the result, and whether it is that of an earlier run on the same staged protocol."""
    key = _build_protocol_key(spec, options)
    if cached_result := recall(options.kept(), key, StoredOutcome):
        return cached_result, True
    result = search()
    outcome = result.outcome
    # The key covers neither other bounds, which `Recoverability` and a chosen `_spec` need, nor the user's lines.
    # Learned lemmas are always proved again.
    has_recovery = any(invariant.name == RECOVERABILITY for invariant in outcome.invariants)
    if result.is_complete and not (has_recovery or outcome._spec or outcome._account.learned):
        remember(options.kept(), key, replace(result, outcome=replace(outcome, phases={}, _code_findings=None)))
    return result, False


def _build_protocol_key(spec: Spec, options: Options) -> str:
    with options.clock(Stoppable()).phase("staging"):
        content = content_of(spec.protocol())
        # A comparison in the user's code that these bounds never make true, such as `offset > 5`, leaves no mark on the
        # hash. So add those to the key, unless the check is for all sizes.
        if spec.code and spec.method != ALL_SIZES:
            content += repr(out_of_reach(spec))
        # The search for a stuck state also reads which steps are fair.
        if omits_recovery(spec):
            content += content_of(replace(spec, invariants=(RECOVERABILITY,)).protocol())
    # What a spec states can spare it a search, even if the protocol is the same: `waiting_calls = 2` is the default.
    statements = {key: value for key, value in spec.document.data.items() if key != EXPECT}
    return exact_key(spec, describe_search_mode(spec, options), content + repr(statements))


def describe_search_mode(spec: Spec, options: Options) -> str:
    """Name the options on which the counts of a search depend."""
    return f"{options.symmetry}, reduced" if resolve_method(spec, options, EXACT).reductions else options.symmetry

"""Answers `--epochs unbounded` and `--crashes unbounded`.

Only the proof for all sizes makes an invariant hold. A check at finite bounds, the window, then tests that the
proof is not vacuous, and looks for a counterexample to whatever is not proved.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.choose_plan import needing_search
from tidegauge.checker.checks.command import Command
from tidegauge.checker.core.result.exercise import with_situations
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.compact import parse_step, run_of
from tidegauge.checker.decide.proofs.all_sizes import certify_all_sizes
from tidegauge.checker.decide.stated_bounds import check_at_stated_bounds
from tidegauge.checker.migrations.checkpoints import as_begun, has_unbounded_search
from tidegauge.checker.options import AUTO, SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import COUNTS
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ModelError, TraceError, UsageError

#: The search of the window gives up after this many states, since it can prove nothing.
_MAX_STATES: Final = 20_000_000


def check_unbounded(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    """Raises `UsageError` for a property or an option that needs a complete search."""
    if has_unbounded_search(spec, options.resume):
        noted_spec = as_begun(spec, options.resume)
        return replace(check_unbounded(noted_spec, replace(options, resume=None), clock, command), _spec=noted_spec)
    temporal_names = [name for name in spec.invariants if name in spec.vocabulary().progress]
    if unfit := [*temporal_names, *needing_search(options)]:
        problem = f"{unfit[0]} needs a complete search, but unbounded {listed(spec.unbounded)} need a proof"
        raise UsageError(problem, instead="Give a number, or leave it out")
    proved = _prove_invariants(spec, options, clock)
    window = spec.window()
    method = options.method or (AUTO if proved.keys() == {*spec.invariants} and not spec.sought else SEARCH)
    window_options = replace(options, method=method, max_states=options.max_states or _MAX_STATES)
    outcome = check_at_stated_bounds(window, window_options, clock, command)

    larger_spec = window._resized({name: window.all_bounds()[name] + 1 for name in spec.unbounded})
    verdicts = tuple(_restate(verdict, proved.get(verdict.name), spec, larger_spec) for verdict in outcome.invariants)
    reached = tuple(filter(None, (_replay_beyond_window(trace, window, larger_spec) for trace in outcome.reached)))
    lost_names = {trace.predicate.name for trace in outcome.reached} - {trace.predicate.name for trace in reached}
    outcome = replace(
        outcome,
        invariants=verdicts,
        reached=reached,
        cannot_fail=(),  # that may be true only in the window
        witnesses=outcome.witnesses | dict.fromkeys(lost_names),
    )
    is_open = any(verdict.verdict is Verdict.INCONCLUSIVE for verdict in outcome.invariants)
    if outcome.explored.is_sufficient and (is_open or lost_names or outcome.unreachable):
        advice = "To see why there is no proof, run `tidegauge certify --all-sizes`." if is_open else ""
        return replace(outcome, explored=replace(outcome.explored, stopped=Stopped.SOME_SIZES), _advice=advice)
    return outcome


def _prove_invariants(spec: Spec, options: Options, clock: Clock) -> dict[str, InvariantOutcome]:
    """Return the verdict on each invariant that is proved. Code without a symbolic form gets none."""
    if spec.invariants and not spec.queries:
        with suppress(ModelError, UsageError):
            fixed_counts = {*COUNTS} - {*spec.unbounded}
            proof = certify_all_sizes(spec, options, clock.observer, diagnose=False, fixed_bounds=fixed_counts)
            if proof.stopped is Stopped.INTERRUPTED:
                raise KeyboardInterrupt
            verdicts = (claim.verdict for claim in proof.invariants if claim.is_proved and proof.in_domains)
            return {verdict.name: replace(verdict, _bounds=()) for verdict in verdicts if verdict}
    return {}


def _restate(
    verdict: InvariantOutcome, proof: InvariantOutcome | None, spec: Spec, larger_spec: Spec
) -> InvariantOutcome:
    """Return what a verdict about the window says about any number of epochs or crashes."""
    window = spec.window()
    if verdict.trace and (trace := _replay_beyond_window(verdict.trace, window, larger_spec)):
        return replace(verdict, trace=trace)
    if proof:
        # The proof covers every threshold, and every situation that only the window rules out.
        gap = verdict.unexercised
        is_covered = gap and (gap._threshold or gap.bound in spec.unbounded)
        return replace(proof, exercise=None if is_covered else verdict.exercise)
    holds_within = (*window.used_bounds().items(),) if verdict.verdict is Verdict.HOLDS else ()
    return InvariantOutcome(verdict.name, Verdict.INCONCLUSIVE, _bounds=holds_within)


def _replay_beyond_window(trace: Trace, window: Spec, larger_spec: Spec) -> Trace | None:
    """Return the trace with its bounds, unless it owes its end to the window, as `next_epoch == epochs` would."""
    with sized_for_proofs():  # allows larger states, since a replay does not pack them
        protocol = with_situations(larger_spec.protocol())
    (goal,) = (each for each in (*protocol.invariants, *protocol.witnesses) if each.name == trace.predicate.name)
    start = protocol.initial[trace.protocol.initial.index(trace.states[0])]
    with suppress(TraceError):
        larger_trace = replay(protocol, goal, start, [parse_step(protocol, text) for text in run_of(trace)])
        if larger_trace.is_counterexample == trace.is_counterexample:
            return replace(trace, bounds=(*window.used_bounds().items(),))
    return None

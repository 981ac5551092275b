"""Samples states to find counterexamples that lie too deep for a breadth-first search. It can never show `holds`.

Most checks begin with a short breadth-first search (`check.short_search`). Suppose that it gets 8 steps deep, and a
record is lost only after 20. The sampler, `WidthSearch`, keeps only states that show something new, and so gets much
deeper. Its traces are marked `QUICK`, which says that a shorter trace may exist.

A check follows a plan, a list of searches and proofs, which calls `sample_states` several times with growing limits.
Each call resumes the same sampler, and yields its findings as `Evidence`. The caller adds each finding to `check`
before the generator continues. So once a trace is yielded, its invariant has left `check.invariants_to_refute`, and
the loops here go on with the other goals.

Sampling also runs at smaller bounds, such as two replicas in place of three, where states are cheaper. A trace from
there counts only if it can be replayed at the spec's own bounds.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker.base.notes import report_interim_result, warn_cannot_hold
from tidegauge.checker.base.sampling import Sampling, only_smaller_text
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.checks.bounded import BoundedCheck, Faulty, names_of
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.search.exhaustive import compiled
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.methods.searches import run_short_search
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import ModelError, ModelFault, UsageError

if TYPE_CHECKING:
    from tidegauge.checker.heuristics.width.search import WidthSearch

#: From this size (steps times state cells) on, proving symmetry and compiling a breadth-first search take longer than
#: finding most bugs.
HUGE_MODEL_SIZE: Final = 80_000


def make_sampler(check: BoundedCheck) -> WidthSearch:
    """Make the sampler. Callers get it through `check.compute_once`, so that a check has only one.

    It shares the breadth-first search's compiled code if that search has run, or if the code is cheap to make.
    Otherwise it compiles its own, without the slow proof of symmetry, for which sampling has no use.
    """
    from tidegauge.checker.heuristics.width.search import WidthSearch

    if check.short_search or check.size < HUGE_MODEL_SIZE:
        compiled_protocol = check.compiled_protocol
    else:
        compiled_protocol = compiled(check.without_liveness, certificate=None, options=check.options, clock=check.clock)
    return WidthSearch(compiled_protocol, check.options, check.clock)


def run_sampling_plan(check: BoundedCheck, max_states: int, plan: Plan) -> Iterator[Evidence]:
    """Run a plan that samples up to `max_states` states, unless the cache says that this has found nothing before."""
    return _with_negative_cache(check, max_states, check.run_nested_plan(plan))


def sample_unless_cached(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    """Sample up to `max_states` states, unless the cache says that this has found nothing before."""
    return _with_negative_cache(check, max_states, sample_states(check, max_states))


def _with_negative_cache(check: BoundedCheck, max_states: int, lazy_sampling: Iterator[Evidence]) -> Iterator[Evidence]:
    """Run the sampling. If it finds nothing, cache the actions that it saw, so that the next check can skip it."""
    _update_statistics(check, new_states=0)  # the report mentions the sampling even on a cache hit
    key = check.make_cache_key(__name__, max_states)
    if (actions_seen := recall(check.cache, key, set)) is not None:
        yield check.make_coverage_evidence(actions_seen)
        return
    yield from lazy_sampling
    # `only_smaller` has the violations that were found at smaller bounds, but did not replay at the spec's own.
    has_found_problem = check.violated_invariants or check.has_model_error or _sampling_statistics(check).only_smaller
    if not has_found_problem:
        yield check.make_coverage_evidence(check.compute_once(make_sampler).actions_taken)
        remember(check.cache, key, check.covered_actions)


def sample_states(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    """Continue to sample for counterexamples, until the check has sampled `max_states` states in all."""
    while not check.has_model_error and (goals := check.invariants_to_refute):
        sampler = check.compute_once(make_sampler)
        # If memory is short, free the other paused engines, such as the lemma learner.
        check.release_paused_engines(keep=sampler)
        states_before = sampler.states
        trace = sampler.advance(max_states, names_of(goals))
        _update_statistics(check, sampler.states - states_before)
        if trace is None:
            # A model error is not raised yet, since a complete search might meet a counterexample first.
            if sampler.fault:
                yield Faulty(check.scope, goals=(), error=sampler.fault)
                check.update_notes(failure=str(check.spec.rephrase(sampler.fault) if check.spec else sampler.fault))
                if not check.is_over:
                    warn_cannot_hold(check.clock.observer, check.notes.failure)
            return
        yield from emit_and_shorten(check, trace)


def emit_and_shorten(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Yield a counterexample at once, in case a limit interrupts the check, and then any shorter versions."""
    yield check.confirm_trace(trace, QUICK)
    # Shortening uses the sampler, which needs states that are small enough for a search to store.
    if check.is_searchable:
        trace = check.compute_once(make_sampler).shrink_trace(trace)
        yield check.confirm_trace(trace, QUICK)
    yield from _follow_up_trace(check, trace)


def _follow_up_trace(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Deal with the fact that a sampled counterexample may not be a shortest one.

    Usually the plan goes on to look for a shortest trace, so just tell the waiting user what is known. With
    `--method quick` the plan ends at this trace, so look for a shortest one here, if that is cheap.
    """
    short_search = check.short_search
    if not check.is_quick:
        message = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
        report_interim_result(
            check.clock.observer, f"{message} A shortest trace may take long; --method quick shows this one."
        )
    elif short_search and len(trace.steps) <= short_search.statistics.explored.depth + 1:
        # The trace is at most one level deeper than the short search got, so a longer search may find a shortest one.
        yield from run_short_search(check, 10 * short_search.budget)


def _untried_bounds(check: BoundedCheck) -> Iterator[Mapping[str, int]]:
    """Return the smaller bounds to try. A check shares one such iterator, so that no bounds are tried twice."""
    if check.spec is None:
        return iter(())
    # `traits_of` answers what depends on the kind of model, here which smaller bounds are worth trying.
    return iter(traits_of(check.spec.protocol_source).smaller_bounds())


def sample_smaller_bounds(check: BoundedCheck, max_states: int, max_tries: int | None = None) -> Iterator[Evidence]:
    """Sample at each of the untried smaller bounds, or at the next `max_tries` of them."""
    for bounds in islice(check.compute_once(_untried_bounds), max_tries):
        if check.invariants_to_refute:
            yield from _sample_at_bounds(check, bounds, max_states)


def replay_from_smaller_bounds(check: BoundedCheck, trace: Trace, bounds: Mapping[str, int]) -> Iterator[Evidence]:
    """Replay a counterexample from these smaller bounds. If that fails, warn of it, once for each invariant."""
    with check.clock.phase("replaying"):
        replayed_trace = Replayer(check.protocol).carry_over(trace)
    name = trace.predicate.name
    already_warned = _sampling_statistics(check).only_smaller
    if replayed_trace is None and name not in already_warned:
        _update_statistics(check, new_states=0, only_smaller={**already_warned, name: dict(bounds)})
        warn_cannot_hold(check.clock.observer, only_smaller_text(name, dict(bounds)))
    elif replayed_trace and check.is_within_depth(replayed_trace):
        _update_statistics(check, new_states=0, found_at=dict(bounds))
        yield from emit_and_shorten(check, replayed_trace)


def _sample_at_bounds(check: BoundedCheck, bounds: Mapping[str, int], max_states: int) -> Iterator[Evidence]:
    """Build the spec's protocol at these bounds, and run a separate sampler on it."""
    from tidegauge.checker.heuristics.width.search import WidthSearch

    clock = check.clock
    invariant_names = names_of(check.invariants_to_refute)
    assert check.spec is not None
    try:
        with clock.phase("staging"):
            protocol = check.spec._resized(bounds).full_protocol().selecting(invariant_names, witnesses=())
    except (UsageError, ModelError, ModelFault):  # the spec needs larger bounds: a query may name the third replica
        return
    compiled_protocol = compiled(protocol, certificate=None, options=check.options, clock=clock)
    sampler = WidthSearch(compiled_protocol, check.options, clock)
    trace = sampler.advance(max_states, invariant_names)
    _update_statistics(check, sampler.states)
    if trace is None:
        return
    try:
        trace = sampler.shrink_trace(trace)
    except KeyboardInterrupt:  # a long counterexample is better than none
        if unshortened := Replayer(check.protocol).carry_over(trace):
            yield check.confirm_trace(unshortened, QUICK)
        raise
    yield from replay_from_smaller_bounds(check, trace, bounds)


def _sampling_statistics(check: BoundedCheck) -> Sampling:
    """Return the report's statistics on the sampling so far, in which each run of a sampler is called a slice."""
    return check.notes.sampling or Sampling()


def _update_statistics(check: BoundedCheck, new_states: int, **changes: Any) -> None:
    statistics = _sampling_statistics(check)
    runs = statistics.slices + bool(new_states)
    check.update_notes(sampling=replace(statistics, slices=runs, states=statistics.states + new_states, **changes))


def sample_for_witnesses(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    """Continue to sample for the witnesses (conditions that some run must reach) that have no trace yet."""
    while names := names_of(check.unreached_witnesses):
        sampler = check.compute_once(make_sampler)
        trace = sampler.advance(max_states, names)
        if trace is None:
            return
        yield check.confirm_trace(trace, QUICK)  # in case Ctrl-C comes
        yield check.confirm_trace(sampler.shrink_trace(trace), QUICK)

"""Looks for counterexamples by replaying runs that have shown a bug before, which is far cheaper than a search.

A run is a list of steps as text, such as "write(leader=A)". The plans try runs from two sources:

- Listed runs are in the user's spec, under `violated_by`.
- Shipped runs are the counterexamples that come with tidegauge. A machine has its own copy of those that fit it.

The runs also show that actions can run, and that witnesses (conditions that some run must reach) are reachable. A run
is only a hint. It becomes evidence once it has been replayed on the check's own protocol, and its trace is marked
`QUICK`, since a shorter trace may exist.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain, islice
from typing import Final

from tidegauge.checker.base.shipped_files import MACHINE_RUNS, list_counterexamples
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.result.account import KNOWN, LISTED
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.trace import Trace, compact
from tidegauge.checker.core.trace.compact import run_of, sort_step_arguments
from tidegauge.checker.methods.replayer import Replayer, Run, adapt_to_replicas, drop_needless_steps
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.expectations import VIOLATED_BY
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model.errors import SpecError, TraceError
from tidegauge.model.language.evaluate import Memo, enabled
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

#: A listed run is adapted to another number of replicas in at most so many ways.
_MAX_ADAPTATIONS: Final = 20


def replay_listed_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """Replay the run that the spec lists for each property. Raises `SpecError` if one is no counterexample."""
    spec = check.spec
    assert spec is not None
    traces = []
    for prop in check.properties:
        try:
            # `_run` has the steps under `violated_by`. The replay raises unless they end in a violation.
            traces.append(compact.replayed({"steps": list(spec.expect[prop.name]._run)}, check.protocol, prop))
        except TraceError as error:
            message = f"the listed steps are no counterexample to {prop.name}: {str(error).rstrip('.')}"
            advice = "To search for another, run `tidegauge check --method quick`"
            raise SpecError(message, where=spec.place_of(prop.name), instead=advice) from error
    # The note `replayed` tells the report where a counterexample came from, if no search has found it.
    check.update_notes(replayed=LISTED)
    yield from evidence_from_traces(check, traces, QUICK)


def evidence_from_traces(check: BoundedCheck, traces: Sequence[Trace], method: str) -> Iterator[Evidence]:
    """Yield these counterexamples, and the witnesses and actions that they pass through."""
    witness_traces = Replayer(check.protocol).find_traces(map(run_of, traces), check.protocol.witnesses)
    for goal_trace in (*traces, *witness_traces):
        yield check.confirm_trace(goal_trace, method)
    yield check.make_coverage_evidence({step.action for trace in traces for step in trace.steps})


def replay_known_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """Look for a counterexample along the runs that the spec's files list, and along the shipped ones.

    The listed runs may be from other rules or bounds. So the last try adapts them, and skips disabled steps."""
    # These are the undecided invariants for which a counterexample of any length will do.
    goals = check.invariants_to_refute
    listed_runs: list[Run] = []
    adapted_runs: list[Run] = []
    if spec := check.spec:
        replicas = spec.all_bounds().get(REPLICAS_BOUND, 0)
        for expectation in spec.document.data.get(EXPECT, {}).values():
            if isinstance(expectation, dict) and VIOLATED_BY in expectation:
                run = tuple(sort_step_arguments(check.protocol, text) for text in expectation[VIOLATED_BY])
                listed_runs.append(run)
                adapted_runs += islice(adapt_to_replicas(run, replicas), _MAX_ADAPTATIONS)
    with check.clock.phase("replaying"):
        replayer = Replayer(check.protocol)
        traces = chain(
            replayer.find_traces(listed_runs, goals),
            replayer.find_traces(_list_runs(check), goals),
            replayer.find_traces(listed_runs + adapted_runs, goals, skip_disabled=True),
        )
        trace = next(traces, None)
    if trace:
        yield from _emit_and_shorten(check, trace)


def _emit_and_shorten(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Yield a replayed counterexample as it is, and then without its needless steps, each if `--depth` allows."""
    if trace.steps and check.options.depth is None:
        yield check.confirm_trace(trace, QUICK)  # in case Ctrl-C ends the shortening
    trace = drop_needless_steps(trace)
    if trace.steps and check.is_within_depth(trace):
        check.update_notes(replayed=KNOWN)
        yield check.confirm_trace(trace, QUICK)


def replay_lagging_followers(check: BoundedCheck) -> Iterator[Evidence]:
    """Replay a machine's runs in which any number of followers lag. In a large cluster, sampling seldom finds those."""
    if check.spec and check.edits:
        replicas = check.spec.all_bounds()[REPLICAS_BOUND]
        runs = [
            adapted_run for run in check.edits.lagging_replica_runs for adapted_run in adapt_to_replicas(run, replicas)
        ]
        with check.clock.phase("replaying"):
            trace = next(
                Replayer(check.protocol).find_traces(runs, check.invariants_to_refute, skip_disabled=True), None
            )
        if trace:
            yield check.confirm_trace(drop_needless_steps(trace), QUICK)


def reach_all_witnesses(check: BoundedCheck) -> bool:
    """Whether the shipped runs reach every witness."""
    with check.clock.phase("replaying"):
        # This protocol has further witnesses: the situations that put each invariant to the test.
        protocol = check.with_coverage_goals
        traces = list(Replayer(protocol).find_traces(_list_runs(check), protocol.witnesses))
        return len(traces) == len(protocol.witnesses)


def find_witness_traces(check: BoundedCheck) -> list[Evidence]:
    """Look for the unreached witnesses along the shipped runs.

    Those runs pass through acknowledgements, failovers and conflicting logs before they go wrong. So even a safe
    protocol usually reaches its witnesses along them.
    """
    with check.clock.phase("replaying"):
        goals = check.unreached_witnesses
        if not goals:
            return []
        traces = Replayer(check.with_coverage_goals).find_traces(_list_runs(check), goals)
        return [check.confirm_trace(trace, QUICK) for trace in traces]


def replay_for_witnesses(check: BoundedCheck) -> list[Evidence]:
    """Return the result of `find_witness_traces`. It is computed only once, although a plan's condition needs it
    too.
    """
    return check.compute_once(find_witness_traces)


def cover_by_shipped_runs(check: BoundedCheck) -> Evidence:
    """Find the actions that are enabled along the shipped runs, and so need no search."""
    with check.clock.phase("replaying"):
        # A point is a state along a run, together with the steps that have led there.
        points = [*chain.from_iterable(map(Replayer(check.protocol).follow_run, _list_runs(check)))]
        covered = check.covered_actions.union(point.steps[-1].action for point in points if point.steps)
        for state in {point.state for point in points}:  # an action also counts if it is enabled but not taken
            memo: Memo = {}
            uncovered_steps = [step for step in check.protocol.steps if step.action not in covered]
            covered |= {step.action for step in uncovered_steps if enabled(step, state, memo)}
    return check.make_coverage_evidence(covered)


def _list_runs(check: BoundedCheck) -> Sequence[Run]:
    traits = check.spec and traits_of(check.spec.protocol_source)
    return load_machine_runs() if traits and (traits.is_machine or traits.is_policy) else load_shipped_runs()


@cache
def load_machine_runs() -> tuple[Run, ...]:
    """Read the shipped runs, each as far as it uses the machines' actions."""
    return tuple(map(tuple, json.loads(MACHINE_RUNS.read_bytes())))


@cache
def load_shipped_runs() -> tuple[Run, ...]:
    """Read the distinct runs of the shipped counterexamples."""
    documents = (json.loads(path.read_bytes()) for path in list_counterexamples())
    runs = (tuple(map(str, document.get("steps", ()))) for document in documents)
    return tuple(dict.fromkeys(runs))

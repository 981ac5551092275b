"""Methods that replay: the runs that a spec lists under `violated_by`, and those that are shipped.

*Mined* runs are shipped too. They were found by checking mutants of a machine, so a user's wrong edit often fails along
one of them. Every run is only a hint: evidence is a trace that has been replayed on the check's own protocol.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain, islice
from typing import Final

from tidegauge.checker._base.shapes import has_shape, read_object
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.account import KNOWN, LISTED
from tidegauge.checker._core.trace import Trace, compact
from tidegauge.checker._core.trace.compact import in_order, run_of
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.replayer import Replayer, Run, recast, without_needless_steps
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.expectations import VIOLATED_BY
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model.errors import SpecError, TraceError
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.evaluate import Memo, enabled

#: A listed run is adapted to another number of replicas in at most so many ways.
_MOST_CASTS: Final = 20


def listed_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """Replay the run that the spec lists for each property. Raises `SpecError` if one is no counterexample."""
    spec = check.spec
    assert spec is not None
    traces = []
    for each in check.properties:
        try:
            traces.append(compact.replayed({"steps": list(spec.expect[each.name]._run)}, check.protocol, each))
        except TraceError as error:
            what = f"the listed steps are no counterexample to {each.name}: {str(error).rstrip('.')}"
            instead = "To search for another, run `tidegauge check --method quick`"
            raise SpecError(what, where=spec.place_of(each.name), instead=instead) from error
    check.note(replayed=LISTED)
    yield from along(check, traces, QUICK)


def along(check: BoundedCheck, traces: Sequence[Trace], method: str) -> Iterator[Evidence]:
    """Yield these counterexamples, and the witnesses and actions that they pass through."""
    witnesses = Replayer(check.protocol).traces(map(run_of, traces), check.protocol.witnesses)
    for each in (*traces, *witnesses):
        yield check.reached(each, method)
    yield check.ran({step.action for trace in traces for step in trace.steps})


def known_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """Look for a counterexample along the runs that the spec's files list, and along the shipped ones.

    The listed runs may be from other rules or bounds. So the last try adapts them, and skips disabled steps."""
    goals = check.refutable
    listed: list[Run] = []
    adapted: list[Run] = []
    if spec := check.spec:
        replicas = spec.all_bounds().get(CROWD, 0)
        for expected in spec.document.data.get(EXPECT, {}).values():
            if isinstance(expected, dict) and VIOLATED_BY in expected:
                run = tuple(in_order(check.protocol, text) for text in expected[VIOLATED_BY])
                listed.append(run)
                adapted += islice(recast(run, replicas), _MOST_CASTS)
    with check.clock.phase("replaying"):
        replayer = Replayer(check.protocol)
        traces = chain(
            replayer.traces(listed, goals),
            replayer.traces(stored_runs(), goals),
            replayer.traces(listed + adapted, goals, skips=True),
        )
        trace = next(traces, None)
    if trace:
        yield from _shortened(check, trace)


def _shortened(check: BoundedCheck, trace: Trace) -> Iterator[Evidence]:
    """Yield a replayed counterexample as it is, and then without its needless steps, each if `--depth` allows."""
    if trace.steps and check.options.depth is None:
        yield check.reached(trace, QUICK)  # in case Ctrl-C ends the shortening
    trace = without_needless_steps(trace)
    if trace.steps and check.is_within_depth(trace):
        check.note(replayed=KNOWN)
        yield check.reached(trace, QUICK)


def mined_losses(check: BoundedCheck, plan: Plan) -> Iterator[Evidence]:
    """Replay the runs in which mutants of a machine violate an invariant.

    The plan is a breadth-first search. If that violates the same invariant, its trace is reported."""
    with check.clock.phase("replaying"):
        trace = next(Replayer(check.protocol).traces(mined(check, "losses"), check.refutable, skips=True), None)
    if trace:
        yield from _shortened(check, trace)
        yield from check.evidence_of(plan)
        if check.verdict(trace.predicate).method != QUICK:
            check.note(replayed="")


def mined(check: BoundedCheck, kind: str) -> list[Run]:
    """Read a machine's mined "losses" or "stalls", the shortest first.

    A spec that expects a violation gets none, since they might end its check at another violation than that one."""
    if check.spec and check.spec._is_hopeful and check.edits:
        runs = read_object(check.edits.mined)
        if has_shape(runs, dict[str, list[list[str]]]):  # a damaged file costs only time
            return [tuple(each) for each in runs.get(kind, ())]
    return []


def with_stragglers(check: BoundedCheck) -> Iterator[Evidence]:
    """Replay a machine's runs in which any number of followers lag. In a large cluster, sampling seldom finds those."""
    if check.spec and check.edits:
        replicas = check.spec.all_bounds()[CROWD]
        runs = [each for run in check.edits.lagging for each in recast(run, replicas)]
        with check.clock.phase("replaying"):
            trace = next(Replayer(check.protocol).traces(runs, check.refutable, skips=True), None)
        if trace:
            yield check.reached(without_needless_steps(trace), QUICK)


def reach_witnesses(check: BoundedCheck) -> bool:
    """Whether the shipped runs reach every witness."""
    with check.clock.phase("replaying"):
        protocol = check.with_coverage_goals
        traces = list(Replayer(protocol).traces(stored_runs(), protocol.witnesses))
        return len(traces) == len(protocol.witnesses)


def stored_witnesses(check: BoundedCheck) -> list[Evidence]:
    """Look for the unreached witnesses along the shipped runs.

    Those pass through acknowledgements, failovers and conflicting logs before they go wrong. So a safe protocol usually
    reaches its witnesses along them."""
    with check.clock.phase("replaying"):
        goals = check.unreached
        if not goals:
            return []
        traces = Replayer(check.with_coverage_goals).traces(stored_runs(), goals)
        return [check.reached(each, QUICK) for each in traces]


def replayed_witnesses(check: BoundedCheck) -> list[Evidence]:
    """Return `stored_witnesses`. The runs are replayed only once, although a condition asks for them too."""
    return check.shared(stored_witnesses)


def stored_actions(check: BoundedCheck) -> Evidence:
    """Find the actions that are enabled along the shipped runs, and so need no search."""
    with check.clock.phase("replaying"):
        points = [*chain.from_iterable(map(Replayer(check.protocol).follow, stored_runs()))]
        seen = check.taken.union(each.steps[-1].action for each in points if each.steps)
        for state in {each.state for each in points}:  # an action also counts if it is enabled but not taken
            memo: Memo = {}
            left = [step for step in check.protocol.steps if step.action not in seen]
            seen |= {step.action for step in left if enabled(step, state, memo)}
    return check.ran(seen)


@cache
def stored_runs() -> tuple[Run, ...]:
    """Read the distinct runs of the shipped counterexamples."""
    documents = (json.loads(path.read_bytes()) for path in sorted(counterexamples_folder().glob("*.json")))
    runs = (tuple(map(str, each.get("steps", ()))) for each in documents)
    return tuple(dict.fromkeys(runs))

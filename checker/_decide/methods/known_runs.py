"""Methods without a search: the runs that a spec lists under `violated_by`, and the shipped counterexamples."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import chain, islice
from typing import Final

from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.account import KNOWN, LISTED
from tidegauge.checker._core.trace import Trace, compact
from tidegauge.checker._core.trace.compact import in_order, run_of
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.replayer import Replayer, Run, recast, without_needless_steps
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.expectations import VIOLATED_BY
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.checker.spec.toml_file import EXPECT
from tidegauge.model.errors import SpecError, TraceError
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.evaluate import Memo, enabled

_MOST_CASTS: Final = 20


def listed_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """Raises `SpecError` for a run that is no counterexample as it stands."""
    spec, protocol, traces = check.spec, check.protocol, []
    assert spec is not None
    for each in (*protocol.invariants, *protocol.progress):
        try:
            traces.append(compact.replayed({"steps": list(spec.expect[each.name]._run)}, protocol, each))
        except TraceError as error:
            what = f"the listed steps are no counterexample to {each.name}: {str(error).rstrip('.')}"
            instead = "To search for another, run `tidegauge check --method quick`"
            raise SpecError(what, where=spec.place_of(each.name), instead=instead) from error
    check.note(replayed=LISTED)
    yield from along(check, traces, QUICK)


def along(check: BoundedCheck, traces: Sequence[Trace], method: str) -> Iterator[Evidence]:
    """These counterexamples, with the witnesses and actions on their way."""
    for each in (*traces, *Replayer(check.protocol).traces(map(run_of, traces), check.protocol.witnesses)):
        yield check.reached(each, method)
    yield check.ran({step.action for trace in traces for step in trace.steps})


def known_runs(check: BoundedCheck) -> Iterator[Evidence]:
    """The runs that the spec's files list, also for other rules and numbers of replicas, and the shipped ones."""
    spec, depth = check.spec, check.options.depth
    goals = check.refutable
    expected = spec.document.data.get(EXPECT, {}).values() if spec else ()
    listed = [each[VIOLATED_BY] for each in expected if isinstance(each, dict) and VIOLATED_BY in each]
    own = [tuple(in_order(check.protocol, text) for text in run) for run in listed]
    replicas = spec.all_bounds().get(CROWD, 0) if spec else 0
    adapted = [each for run in own for each in islice(recast(run, replicas), _MOST_CASTS)]
    with check.clock.phase("replaying"):
        replayer = Replayer(check.protocol)
        as_they_are = (replayer.traces(runs, goals) for runs in (own, stored_runs()))
        trace = next(chain(*as_they_are, replayer.traces([*own, *adapted], goals, skips=True)), None)
    if trace is None:
        return
    if trace.steps and depth is None:
        yield check.reached(trace, QUICK)  # in case Ctrl-C ends the shortening
    trace = without_needless_steps(trace)
    if trace.steps and (depth is None or len(trace.steps) < depth):
        check.note(replayed=KNOWN)
        yield check.reached(trace, QUICK)


def with_stragglers(check: BoundedCheck) -> Iterator[Evidence]:
    """A machine's runs in which any number of followers lag. In a large cluster, sampling seldom finds those."""
    if check.spec and (edits := traits_of(check.spec.protocol_source).edits()):
        runs = [each for run in edits.lagging for each in recast(run, check.spec.all_bounds()[CROWD])]
        with check.clock.phase("replaying"):
            trace = next(Replayer(check.protocol).traces(runs, check.refutable, skips=True), None)
        if trace:
            yield check.reached(without_needless_steps(trace), QUICK)


def reach_witnesses(check: BoundedCheck) -> bool:
    """Whether the shipped runs reach all of them."""
    with check.clock.phase("replaying"):
        protocol = check.with_coverage_goals
        return len([*Replayer(protocol).traces(stored_runs(), protocol.witnesses)]) == len(protocol.witnesses)


def stored_witnesses(check: BoundedCheck) -> list[Evidence]:
    """Shipped counterexamples pass through acknowledgements, failovers and conflicting logs before they go wrong, so a
    safe protocol usually reaches its witnesses along them."""
    with check.clock.phase("replaying"):
        traces = Replayer(check.with_coverage_goals).traces(stored_runs(), goals) if (goals := check.unreached) else ()
        return [check.reached(each, QUICK) for each in traces]


def replayed_witnesses(check: BoundedCheck) -> list[Evidence]:
    """The same, replayed once for a condition and for this method."""
    return check.shared(stored_witnesses)


def stored_actions(check: BoundedCheck) -> Evidence:
    """Those that are enabled along the shipped runs, and so need no search."""
    with check.clock.phase("replaying"):
        points = [*chain.from_iterable(map(Replayer(check.protocol).follow, stored_runs()))]
        seen = check.taken.union(each.steps[-1].action for each in points if each.steps)
        for state in {each.state for each in points}:
            memo: Memo = {}
            left = [step for step in check.protocol.steps if step.action not in seen]
            seen |= {step.action for step in left if enabled(step, state, memo)}
    return check.ran(seen)


@cache
def stored_runs() -> tuple[Run, ...]:
    documents = (json.loads(path.read_bytes()) for path in sorted(counterexamples_folder().glob("*.json")))
    return tuple(dict.fromkeys(tuple(map(str, each.get("steps", ()))) for each in documents))

"""`check --all`: every shortest counterexample up to names, counted beside plain search."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from command_line import VIOLATES, schema, tidegauge
from liveness_models import peterson
from shortest_cases import CLIENTS, TRACES, Client
from spec_files import spec_of
from stable_output import stable
from syrupy.assertion import SnapshotAssertion
from toy_traces import shortest
from unjudged import check

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.search.exhaustive import symmetry_report
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.decide.analyses import endings as under_test
from tidegauge.checker.decide.analyses.endings import endings, with_endings
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.language import Set, action, invariant, protocol, require
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.protocol import Permutation, State

Way = tuple[State, tuple[int, ...]]  # the first state, and the numbers of the steps


pytestmark = pytest.mark.usefixtures("elsewhere")


def plainly(trace: Trace) -> dict[Way, State]:
    """Every way to a violation with so many steps, and where it ends."""
    model, expr = trace.protocol, trace.predicate.expr
    ways: dict[Way, State] = {(state, ()): state for state in model.initial}
    for _ in trace.steps:
        ways = {
            (start, (*steps, step.number)): after
            for (start, steps), state in ways.items()
            for step, after in successors(model, state)
        }
    return {way: state for way, state in ways.items() if not evaluate(expr, state)}


def renamed(trace: Trace, way: Way, element: tuple[Permutation, ...]) -> Way:
    start, steps = way
    for permutation in element:
        start = trace.protocol.permuted(start, permutation)
        moved = [trace.protocol.permuted_step(trace.protocol.steps[step], permutation) for step in steps]
        steps = tuple(step.number for step in moved if step is not None)
    return start, steps


def crowd() -> Trace:
    """Whoever comes in: in the end all are in, which is the same under any names, though it can happen in six
    orders."""

    @action
    def enter(state: Any, who: Client) -> None:
        require(~state.inside.has(who))
        state.inside.add(who)

    @invariant
    def has_room(state: Any) -> Any:
        return state.inside.size < 3

    model = protocol(
        "crowd",
        variables={"inside": Set(CLIENTS)},
        domains={"Client": CLIENTS},
        actions=[enter],
        invariants=[has_room],
    )
    return shortest(model, model.invariants[0])


@pytest.mark.parametrize("trace", [*TRACES.values(), crowd()], ids=[*TRACES, "crowd"])
def test_each_class_is_counted_once(trace: Trace) -> None:
    ways = plainly(trace)
    alone = trace.protocol.selecting([trace.predicate.name], [])
    report = symmetry_report(alone, Options(), Options().clock(SILENT))
    elements = list(report.certificate.group.elements()) if report else [()]
    classes = {frozenset(renamed(trace, way, element) for element in elements) for way in ways}
    found = endings(trace)
    assert found.examples[0].trace == trace
    assert (found.ways, found.states) == (len(classes), len(found.examples))
    assert found.ways == sum(ending.ways for ending in found.examples)
    ends = [{ways[way] for way in members} for members in classes]
    for ending in found.examples:
        assert (ending.trace.states[0], tuple(step.number for step in ending.trace.steps)) in ways
        assert ending.ways == sum(ending.trace.states[-1] in states for states in ends)


def test_they_are_printed_and_stored(snapshot: SnapshotAssertion) -> None:
    """Of a query, whose name is no name for a file, and of an invariant."""
    epochs = "for_all(state.requests[epoch].leader.is_some for epoch in state.requests)"
    ended = tidegauge(*VIOLATES, "--all", "--invariant", "StrongIsr", "--never", epochs, "--verbose")
    assert ended.code == 1
    assert stable(ended.out[ended.out.index("StrongIsr has") :]) == snapshot
    for path in Path("tidegauge-out").glob("*.json"):
        assert tidegauge("replay", str(path)).code == 0


def test_the_document() -> None:
    document = json.loads(tidegauge(*VIOLATES, "--all", "--json", "-").out)
    schema("result").validate(document)
    assert set(document["endings"]) == {"WeakIsr", "StrongIsr"}
    for found in document["endings"].values():
        assert all(Path(each["trace"]).exists() for each in found["told"])


def test_of_many_final_states_some_are_saved(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(under_test, "MAX_SHOWN", 2)
    many = tidegauge(*VIOLATES, "--all", "--never", "state.next_epoch == 2")
    assert re.search(r"They end in \d+ states, of which 2 are saved:", many.unwrapped)
    assert len(list(Path("tidegauge-out").glob("*never*.json"))) == 2


def test_of_runs_there_is_only_one() -> None:
    outcome = check(spec_of(peterson()))
    assert outcome.verdict is Verdict.VIOLATED
    assert with_endings(outcome).endings == {}


def test_a_way_has_no_counterexamples() -> None:
    ended = tidegauge(*VIOLATES, "--all", "--reach", "state.next_record == 1")
    assert (ended.code, ended.out) == (2, "")
    assert "--never" in ended.err


def test_too_many_states_are_a_reservation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(under_test, "MOST_STORED", 50)
    spec = load_spec("published/truncate-to-high-watermark").changed(
        {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}, invariants=["WeakIsr"]
    )
    found = with_endings(check(spec))
    assert found.endings == {}
    assert all(part in found.reasons[0].text for part in ("WeakIsr", "50 states"))

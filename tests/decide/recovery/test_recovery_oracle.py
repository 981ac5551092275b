"""No verdict on Recoverability contradicts the whole graph, with the same spare epochs."""

import random

import pytest
from recovery_oracle import Graph
from stalls import BARRED, WAITS_FOR_ALL, design, pardon, recovery

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.heuristics.recovery.stuck_states import StuckStateFinder

pytestmark = pytest.mark.usefixtures("elsewhere")

CALM = {"crashes": 0, "losses": 0}
SPECS = [
    *(
        {"variant": f"kraft/{name}", **bounds}
        for name in ("kafka-3", "kafka-4", "kip-966")
        for bounds in ({}, {"min_insync": 2}, CALM | {"records": 2}, {"epochs": 1, "crashes": 2})
    ),
    *(
        {
            "tables": f'[features]\ntruncates = "by-asking"\nfetch_answers = "arrive"\ntruncation = "{name}"',
            "records": 2,
        }
        | CALM
        for name in ("none", "high-watermark", "kip-101", "kip-279")
    ),
    {"variant": "brokers/kip-320", "crashes": None, "losses": None, "epochs": 3},
    {"variant": "kraft/kafka-4-messages", "epochs": 1, **CALM},
    {"replicas": 3, "min_insync": 2, "epochs": 1, **CALM},
    *({"code": code} for code in (BARRED, WAITS_FOR_ALL, pardon('@action(fair="weak")'))),
]
ACTIONS = [
    "become_leader",
    "follow",
    "write",
    "advance_high_watermark",
    "propose_shrink",
    "propose_expansion",
    "controller_alters_isr",
    "leader_replays_partition",
    "fetch_record_if_matching",
    "fetch_nothing_if_matching",
    "fence",
    "unfence",
    "register",
]


def compare(spec, monkeypatch):
    epochs, found = spec.all_bounds()["epochs"], recovery(spec)
    graph = Graph(spec._resized({"epochs": epochs + dict(spec.protocol().progress[0].spare)["epochs"]}))
    if found.trace is None:
        assert found.verdict is Verdict.HOLDS
        assert not graph.stuck(graph.reachable(epochs))
        return
    state = graph.protocol.initial[found.trace.protocol.initial.index(found.trace.states[0])]
    for taken in found.trace.steps:
        state = {(step.action, step.arguments): new for step, new in graph.after(state)}[taken.action, taken.arguments]
    assert graph.stuck([state])
    monkeypatch.setattr(StuckStateFinder, "find_in_batch", lambda *_: None)  # so that a false proof would show
    assert recovery(spec).verdict is not Verdict.HOLDS


@pytest.mark.slow
@pytest.mark.parametrize("settings", SPECS)
def test_small_specs(settings, monkeypatch):
    compare(design(**settings), monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(24))
def test_a_flag_that_one_action_sets_and_another_waits_for(seed, monkeypatch):
    sets, waits, *clearing = random.Random(seed).sample(ACTIONS, 4 + seed % 6)
    code = f"""
    model.variables(flag=Bool())
    model.after("{sets}", lambda state: setattr(state, "flag", True))
    model.before("{waits}", lambda state: require(~state.flag))
    for name in {clearing}:
        model.after(name, lambda state: reset(state, "flag"))
    """
    compare(design(code, **(CALM if seed % 2 else {"epochs": 1})), monkeypatch)

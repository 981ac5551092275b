"""A second worker starts on what a check asks last. It saves time, and changes nothing else."""

import os
import signal
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import started, tidegauge
from process_work import eventually
from schedule import instead_of
from source_tree import ROOT
from typed_edits import SMALL, project
from unjudged import check

from tidegauge.checker.base import cgroup, processes
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.parts import Parts
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.suite import gate
from tidegauge.checker.decide import ahead
from tidegauge.checker.heuristics.recovery.stuck_states import StuckStateFinder
from tidegauge.checker.methods.plans.recovery_plans import STUCK_STATE_SEARCH
from tidegauge.checker.methods.recovery import verify_cached_proof
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.review.properties.unselected_recovery import find_stuck_state
from tidegauge.checker.spec import load_spec
from tidegauge.model.internal.seen import warned_lines

pytestmark = pytest.mark.usefixtures("elsewhere")

TWO = replace(DEFAULTS, workers=2)
POLICIES = ROOT / "tests/data/policies"
#: Its lines run only with the spare epochs of a proof of recovery.
HANDLER = """
def install(model):
    def leads(state, leader):
        if model.bounds.epochs > 2:
            {}
    model.on("become_leader", leads)
"""
WARNED = "own = state.replicas[leader]\n            own.high_watermark = 0 if own.isr.has else 1"
RECOVERS = """
extends = "releases/kafka-4.4-fixed"
invariants = ["Agreement"]
progress = ["Recoverability"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }
"""


@pytest.fixture(autouse=True)
def machine(tmp_path, monkeypatch):
    """With four cores, an empty cache, and so many GiB free in a container, if it is given a number."""
    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.setattr(processes, "usable_cores", lambda: 4)
    groups = []
    for module in (cgroup, processes):
        monkeypatch.setattr(module, "limited_groups", lambda: groups)
    return lambda free: groups.extend([cgroup.GroupMemory(2**34, free * 2**30, 0)] if free else [])


def own(text):
    Path("own.toml").write_text(text)
    return load_spec(Path("own.toml"))


@pytest.mark.parametrize(
    ("kinds", "options", "free", "expected"),
    [
        ("hv", {}, None, [4, 1]),
        ("vhvh", {}, 8, [1, 2, 1, 2]),
        ("hhh", {}, None, [1, 1, 1]),
        ("hhhhh", {}, None, [1] * 5),
        ("vv", {}, None, [1, 1]),
        ("hv", {"processes": 4}, None, [1, 1]),
        ("hv", {"memory_limit": 2**33}, None, [1, 1]),
        ("hv", {}, 1, [1, 1]),
    ],
)
def test_the_specs_that_should_hold_share_the_cores_of_a_gate(kinds, options, free, expected, machine):
    machine(free)
    specs = {"h": load_spec("published/kip-320"), "v": load_spec("published/truncate-to-high-watermark")}
    pieces = gate._assign_workers([specs[each] for each in kinds], replace(DEFAULTS, **options))
    assert [each.workers for _, each in pieces] == expected


@pytest.mark.parametrize(
    ("name", "options", "free", "starts"),
    [
        ("kip-320", TWO, None, True),
        ("kip-320", TWO, 8, True),
        ("kip-320", TWO, 1, False),
        ("kip-320", DEFAULTS, None, False),
        ("kip-320", replace(TWO, memory_limit=2**33), None, False),
        ("truncate-to-high-watermark", TWO, None, False),
    ],
)
def test_it_starts_only_where_it_costs_nothing(name, options, free, starts, machine):
    machine(free)
    assert ahead.count_spare_workers(load_spec(f"published/{name}"), options) == int(starts)


@pytest.mark.parametrize(("gibibytes", "count"), [(16, 3), (3, 2), (1, 0)])
def test_each_process_needs_free_memory(gibibytes, count, monkeypatch):
    monkeypatch.setattr(ahead, "most_memory", lambda: gibibytes * 2**30)
    assert ahead.count_spare_workers(load_spec("published/kip-320"), replace(DEFAULTS, workers=8)) == count


def test_a_rehearsal_reports_nothing(capfd):
    policy = (POLICIES / "rewritten.py").read_text()
    Path("policy.py").write_text(f"{policy}\nprint('loaded')")
    spec = own('extends = "strong/policy-kip-279"\nmethod = "all-sizes"\nfeatures = { truncation = "policy.py" }')
    capfd.readouterr()
    Path("policy.py").write_text(f"{policy}\nprint('loaded')\n1 / 0")
    with Parts(1) as parts:
        parts.start("recovery", ahead.prove_recovery, spec, DEFAULTS)
        parts.start("next", Path.touch, Path("done").resolve())
        assert eventually(Path("done").exists)
    assert capfd.readouterr() == ("", "")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["at_most_two.py", "asks_forever.py"])
def test_a_wrong_policy_gets_the_same_report(name):
    alone, shared = (tidegauge("check", f"--policy={POLICIES / name}", f"--workers={each}") for each in (1, 2))
    assert (shared.code, shared.out) == (1, alone.out)


@pytest.mark.slow
def test_a_proof_does_not_repeat_a_fruitless_look(monkeypatch):
    spec = own(RECOVERS)
    expected = check(spec, replace(DEFAULTS, cache=False)).invariants
    unasked = spec.changed(invariants=["Agreement"])  # only such a spec gets a look
    assert find_stuck_state(unasked, DEFAULTS, DEFAULTS.clock(SILENT), STUCK_STATE_SEARCH) is None
    monkeypatch.setattr(StuckStateFinder, "_find_stuck_paths", lambda *_: map(pytest.fail, ["searched again"]))
    assert check(spec, DEFAULTS).invariants == expected


@pytest.mark.slow
def test_its_failed_proof_is_not_repeated_nor_is_a_warning(monkeypatch, capfd):
    Path("handler.py").write_text(HANDLER.format(WARNED))
    spec = own(f'mechanisms = ["handler.py"]{RECOVERS}')
    alone = check(spec, replace(DEFAULTS, cache=False))
    warned_lines.clear()
    capfd.readouterr()
    instead_of(monkeypatch, verify_cached_proof, None)
    shared = check(spec, TWO)
    assert (shared.verdict, shared.reasons) == (Verdict.INCONCLUSIVE, alone.reasons)
    assert ([each.line for each in warned_lines], capfd.readouterr().err) == ([6], "")


def test_the_proofs_of_a_gate_keep_its_limit_on_processes(monkeypatch):
    limits, spec = [], load_spec("two-phase-commit")
    monkeypatch.setattr(gate, "side_by_side", lambda *given: limits.append(given[5]))
    gate._run_proofs([gate.Loaded(None, spec)], [gate.CheckResult(None)], replace(DEFAULTS, processes=1), SILENT, bool)
    assert limits == [1]


def workers_in(group):
    """The parent of each one that is alive."""
    found = {}
    for path in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, ValueError):  # it has just ended
            _, parent, own_group = (path / "stat").read_text().rpartition(")")[2].split()[:3]
            if int(own_group) == group and b"spawn_main" in (path / "cmdline").read_bytes():
                found[int(path.name)] = int(parent)
    return found


@pytest.mark.slow
@pytest.mark.skipif(not Path("/proc").is_dir() or cgroup.usable_cores() < 2, reason="needs Linux and two cores")
@pytest.mark.parametrize("how", [signal.SIGINT, signal.SIGKILL])
def test_a_worker_of_a_gate_starts_one_that_ends_with_it(how):
    assert tidegauge("new", "own", "--policy").code == 0
    with started("gate", "own", process_group=0) as process:
        assert eventually(lambda: {*workers_in(process.pid).values()} & {*workers_in(process.pid)})
        os.kill(process.pid, how)
        assert eventually(lambda: not workers_in(process.pid), seconds=8)
        process.communicate()


@pytest.mark.slow("1-2-True")
@pytest.mark.parametrize(("count", "limit", "has_second"), [(1, 2, True), (1, 1, False), (2, 2, False)])
def test_a_single_machine_gets_a_second_process_within_the_gates_limit(count, limit, has_second):
    pieces = gate._assign_workers([load_spec(project("", spec=SMALL))] * count, replace(DEFAULTS, processes=limit))
    for spec, options in pieces:
        assert options.workers == 1
        assert ahead.count_spare_workers(spec, options) == int(has_second)

"""Work in processes: if one piece fails, that is reported and the others are finished."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from itertools import takewhile
from pathlib import Path

import pytest
from command_line import tidegauge
from gate_specs import spec_text, written
from process_work import asking, dying, eventually, squared, waiting, whose
from source_tree import ROOT

from tidegauge.checker.base import processes
from tidegauge.checker.base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker.commands.suite.compare import compare
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault


def results(
    work: Callable[..., object], arguments: list[tuple[object, ...]], stopped: Callable[[], bool] = lambda: False
) -> list[WorkResult]:
    found: dict[int, WorkResult] = {}
    side_by_side(work, arguments, stopped, found.__setitem__)
    return [found[number] for number in range(len(arguments))]


def is_alive(process: int) -> bool:
    try:
        return "Z" not in Path(f"/proc/{process}/stat").read_text(encoding="ascii").rpartition(")")[2].split()[0]
    except OSError:
        return False


def test_results_are_by_number() -> None:
    assert results(squared, [(number,) for number in range(5)]) == [WorkResult(number**2) for number in range(5)]


def test_no_work_starts_nothing() -> None:
    assert results(squared, []) == []


def test_processes_stay_warm() -> None:
    who = [result.value for result in results(whose, [(0.01,)] * 12)]
    assert len(set(who)) <= processes_for(12) < 12


@pytest.mark.slow("gate --workers 1-4-1", "compare --workers 2-4-2", "gate-1-1")
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    ("arguments", "cores", "expected"),
    [("gate --workers 1", 4, 1), ("compare --workers 2", 4, 2), ("gate", 1, 1), ("compare --workers 1", 4, 0)],
)
def test_workers_and_affinity_limit_the_processes(monkeypatch, arguments, cores, expected):
    started, worker = [], processes._Worker
    monkeypatch.setattr(processes, "_Worker", lambda *given: started.append(1) or worker(*given))
    monkeypatch.setattr("os.sched_getaffinity", lambda _: set(range(cores)), raising=False)
    specs = [str(written(f"{name}{cores}.toml", spec_text('WeakIsr = "holds"'))) for name in "abc"]
    assert tidegauge(*arguments.split(), *specs).code == 0
    assert len(started) == expected


def test_pieces_are_taken_when_there_is_a_process_for_them() -> None:
    """So whoever has seen enough need not have the rest done."""
    found: dict[int, WorkResult] = {}
    pieces = takewhile(lambda _: not found, ((0.1,) for _ in range(100)))
    side_by_side(whose, pieces, lambda: False, found.__setitem__)
    assert list(range(len(found))) == sorted(found)
    assert len(found) <= processes_for(100)


FAULTY = """
from tidegauge.model.language import *

@action
def count(state):
    state.NAME = state.NAME + 1

@invariant
def fine(state):
    return state.NAME >= 0

def counter():
    return protocol("counter", variables={"NAME": Range(0, 2)}, actions=[count], invariants=[fine])
"""


@pytest.mark.slow
def test_the_reported_error_is_that_of_the_first_spec(tmp_path: Path) -> None:
    """Whichever process is faster."""
    specs = []
    for name in ("b", "a"):
        (tmp_path / f"{name}.py").write_text(FAULTY.replace("NAME", name), encoding="utf-8")
        spec = tmp_path / f"{name}.toml"
        spec.write_text(f'title = "t"\nprotocol = "{name}.py:counter"\ninvariants = ["Fine"]\n', encoding="utf-8")
        specs.append(load_spec(spec))
    with pytest.raises(ModelFault, match="assigns 3 to b"):
        compare(specs)


def test_a_dead_worker_is_reported_and_affects_no_other() -> None:
    deaths = [
        "",
        f"signal {signal.SIGKILL.value}",
        "exit 7",
        "exit 0",
        f"signal {signal.SIGSEGV.value}",
        "",
        "interrupt",
    ]
    found = results(dying, list(enumerate(deaths)))
    assert found == [
        WorkResult(0),
        WorkResult(exit=-9),
        WorkResult(exit=7),
        WorkResult(exit=0),
        WorkResult(exit=-11),
        WorkResult(5),
        WorkResult(),  # it heeded `Stopping`
    ]


@pytest.mark.slow
def test_a_signal_may_ask_while_the_work_asks() -> None:
    """Neither waits for the other."""
    assert results(asking, [(1.5,), (1.5,)]) == [WorkResult("done"), WorkResult("done")]


def test_stopping_asks_first(tmp_path: Path) -> None:
    sign = tmp_path / "sign"
    arguments: list[tuple[object, ...]] = [
        (str(sign), True),
        *[(str(tmp_path / str(number)), True) for number in range(8)],
    ]
    found = results(waiting, arguments, sign.exists)
    assert found[0] in (WorkResult("asked to end"), WorkResult())
    assert found[-1] == WorkResult()  # it was never started
    assert len(list(tmp_path.iterdir())) < len(arguments)


def test_stopping_ends_what_does_not_listen(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tidegauge.checker.base.processes.SECONDS_TO_STOP", 0.2)
    sign = tmp_path / "sign"
    assert results(waiting, [(str(sign), False)], lambda: bool(sign.exists() and sign.read_text())) == [WorkResult()]
    assert eventually(lambda: not is_alive(int(sign.read_text())))


def test_signals_to_the_whole_group_reach_the_parent_alone(tmp_path: Path) -> None:
    """As a Ctrl-C does, and a CI runner that gives up."""
    sign = tmp_path / "sign"
    command = [sys.executable, str(ROOT / "tests/support/process_work.py"), str(sign)]
    environment = {**os.environ, "PYTHONPATH": str(ROOT)}
    with subprocess.Popen(command, env=environment, start_new_session=True, stderr=subprocess.DEVNULL) as parent:
        assert eventually(lambda: sign.exists() and bool(sign.read_text()))
        child = int(sign.read_text())
        os.kill(child, signal.SIGINT)
        os.kill(child, signal.SIGTERM)
        time.sleep(0.3)
        assert is_alive(child)
        parent.kill()
    assert eventually(lambda: not is_alive(child))  # nobody waits for it any more

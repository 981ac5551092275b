"""`replay --python` gives `print` and the debugger the values of a counterexample."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.model.runtime.messages import MessageSet

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("elsewhere")]

DISCARD = "    state.net.write.discard(m)\n"


def add_to_store(line):
    path = Path("lease.py")
    path.write_text(path.read_text(encoding="utf-8").replace(DISCARD, f"    {line}\n{DISCARD}"), encoding="utf-8")


def check_lease(line="pass"):
    for name in ("lease.py", "lease.toml"):
        shutil.copy(ROOT / "tests/data/debug" / name, name)
    add_to_store(line)
    result = tidegauge("check", "lease.toml", "--workers", "1")
    assert result.code == 1
    return result


def test_print_takes_effect_only_with_the_option():
    checked = check_lease('print(f"SEEN {m.token} {state.log}")')
    assert "SEEN" not in checked.out + checked.err
    assert "SEEN" not in tidegauge("replay", ".").out
    replayed = tidegauge("replay", ".", "--python")
    assert replayed.code == 0
    assert [line for line in replayed.out.splitlines() if "SEEN" in line] == ["SEEN 2 []", "SEEN 1 [2]"]


def test_pdb_stops_in_the_file_with_real_values_and_can_quit():
    check_lease("breakpoint()")
    command = [Path(sys.executable).with_name("tidegauge"), "replay", ".", "--python"]
    result = subprocess.run(command, input="c\np m.token, state.log\nq\n", capture_output=True, text=True, check=False)
    assert "lease.py(" in result.stdout
    assert "(1, [2])" in result.stdout
    assert not result.stderr


@pytest.mark.parametrize("quitting", ["raise bdb.BdbQuit", "sys.exit(1)"], ids=["before 3.14", "since 3.14"])
def test_a_debugger_beside_the_design_can_skip_the_remaining_steps(quitting, monkeypatch):
    check_lease('print("BEFORE"); breakpoint(); print("AFTER")')
    Path("stopper.py").write_text(f"import bdb, sys\ndef stop():\n    {quitting}\n", encoding="utf-8")
    monkeypatch.setenv("PYTHONBREAKPOINT", "stopper.stop")
    monkeypatch.setenv("PYTHONPATH", str(Path.cwd()), prepend=os.pathsep)
    command = [Path(sys.executable).with_name("tidegauge"), "replay", ".", "--python"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    assert result.stdout.count("BEFORE") == 1
    assert "AFTER" not in result.stdout


@pytest.mark.parametrize(("line", "code"), [("require(not state.log)", 1), ("assert not state.log", 3)])
def test_after_an_edit_the_trace_runs_as_far_as_it_can(line, code):
    check_lease('print("SEEN")')
    add_to_store(line)
    replayed = tidegauge("replay", ".", "--python")
    assert replayed.code == code
    assert replayed.out.count("SEEN") == 2
    number = Path("lease.py").read_text(encoding="utf-8").splitlines().index(f"    {line}") + 1
    assert f"lease.py:{number}" in replayed.out


def test_values_that_differ_from_the_checkers_are_an_error(monkeypatch):
    check_lease()
    monkeypatch.setattr(MessageSet, "discard", lambda *_: None)
    assert tidegauge("replay", ".", "--python").code == 2


def test_the_full_model_is_refused():
    assert tidegauge("replay", "kip-279-WeakIsr", "--python").code == 2

"""`check --watch`, driven as an editor would: each test saves files and reads what the resident process prints."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

import psutil
import pytest
from command_line import own_cache, started, tidegauge
from source_tree import ROOT, modules
from typed_edits import COMMITS, JOINS, project

from tidegauge.checker.base.processes import available_cores
from tidegauge.checker.cli import watch

pytestmark = pytest.mark.usefixtures("elsewhere")

COUNTER = """\
from tidegauge.model.plain import *
from limit import LIMIT


def counter():
    @action
    def step(state):
        require(state.count < LIMIT)
        state.count += 1

    @invariant
    def small(state):
        return state.count < 3

    return protocol("counter", variables={"count": Range(0, 5)}, actions=[step], invariants=[small])
"""
SPEC = 'title = "Counter"\nprotocol = "counter.py:counter"\ninvariants = ["Small"]\nexpect = { Small = "holds" }\n'
WAITING = r"Exit code (\d+)\. Waiting for changes\."
#: Only a test that fails waits so long.
PATIENCE = 240


def limit(number):
    return f"from tidegauge.model.plain import *\nLIMIT = {number}\n"


def until(condition):
    end = time.monotonic() + PATIENCE
    while not (found := condition()):
        assert time.monotonic() < end
        time.sleep(0.02)
    return found


def is_running(process):
    with suppress(psutil.NoSuchProcess):
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    return False


def await_end(processes):
    until(lambda: not any(map(is_running, processes)))


class Session:
    def __init__(self, process):
        self.process = process
        self.resident = psutil.Process(process.pid)
        self.read = 0
        self.text = ""

    def expect(self, pattern):
        """Wait for new output that matches. `text` is then all of it, up to there."""
        found = until(lambda: re.compile(pattern).search(Path("log").read_text(encoding="utf-8"), self.read))
        self.text = found.string[self.read : found.end()]
        self.read = found.end()
        return found

    def code(self):
        return int(self.expect(WAITING)[1])

    def save(self, name, text):
        """Save by a rename, as many editors do, and give the exit code of the check that follows."""
        Path("swap").write_text(text)
        Path("swap").replace(name)
        return self.code()

    def checking(self):
        """The running check and its workers."""
        return [
            each for each in self.resident.children(recursive=True) if "resource_tracker" not in str(each.cmdline())
        ]


@contextmanager
def watching(*arguments, start=started):
    with Path("log").open("w") as log, start("check", *arguments, "--watch", stdout=log, stderr=log) as process:
        try:
            yield Session(process)
        finally:
            process.kill()


@pytest.fixture
def counter():
    Path("counter.py").write_text(COUNTER)
    Path("limit.py").write_text(limit(2))
    Path("counter.toml").write_text(SPEC)
    return "counter.toml"


@pytest.mark.slow
def test_every_file_that_a_check_has_read_or_missed_is_watched(counter):
    with watching(counter) as session:
        assert session.code() == 0
        assert session.save("limit.py", limit(4)) == 1
        assert tidegauge("check", counter).out in session.text
        assert session.save("counter.py", "def (") == 2
        assert "counter.py:1" in session.text
        assert session.save("counter.py", COUNTER.replace("from limit", "from more.limit")) == 2
        Path("more").mkdir()
        assert session.save("more/limit.py", limit(1)) == 0
        assert session.save(counter, 'extends = "base.toml"') == 2
        assert session.save("base.toml", SPEC) == 0
        Path("more/limit.py").unlink()
        assert session.code() == 2
        assert session.save("more/limit.py", limit(3)) == 1
        family = session.resident.children(recursive=True)
        session.process.send_signal(signal.SIGINT)
        assert session.process.wait() == 1
        await_end(family)


@pytest.mark.slow
def test_a_gate_reuses_a_watched_check_of_the_same_code(counter, tmp_path, monkeypatch):
    def is_reused():
        gate = start("gate", counter, "--json", "-")
        return json.loads(gate.communicate()[0])["specs"][0]["cached"]

    own_cache(tmp_path, monkeypatch)
    for folder in ("model", "checker", "tidegauge", "specs", "counterexamples"):
        shutil.copytree(ROOT / folder, tmp_path / "installed" / folder, symlinks=True)
    start = partial(started, env={**os.environ, "PYTHONPATH": str(tmp_path / "installed")})
    alone = COUNTER.replace("from limit import LIMIT", "LIMIT = 2")
    Path("counter.py").write_text(alone)
    with watching(counter, start=start) as session:
        assert session.code() == 0
        assert is_reused()
        with (tmp_path / "installed/checker/cli/check.py").open("a") as source:
            source.write('__import__("os").write(2, b"Upgraded.")\n')
        assert session.save("counter.py", alone.replace("LIMIT = 2", "LIMIT = 1")) == 0
        assert "Upgraded." in session.text
        assert is_reused()


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere, every test runs without a fork")
def test_it_works_where_a_fork_is_unsafe(counter):
    def beside_a_thread(*arguments, **streams):
        thread = "import threading; threading.Thread(target=threading.Event().wait, daemon=True).start()"
        code = f"{thread}; from tidegauge.checker.cli import main; main()"
        return subprocess.Popen([sys.executable, "-c", code, *arguments], **streams)

    with watching(counter, start=beside_a_thread) as session:
        until(lambda: any("spawn_main" in str(each.cmdline()) for each in session.checking()))
        assert session.code() == 0
        assert session.save("limit.py", limit(4)) == 1


@pytest.mark.slow
def test_a_check_that_is_killed_is_reported(counter):
    Path("limit.py").write_text(f"{limit(2)}print('looping', flush=True)\nwhile LIMIT: pass\n")
    with watching(counter) as session:
        session.expect("looping")
        session.checking()[0].kill()
        assert session.code() == 128 + signal.SIGKILL
        assert session.save("limit.py", limit(2)) == 0


@pytest.mark.slow
def test_it_follows_a_replaced_folder_and_leaves_no_earlier_verdict(counter):
    def make_project(number):
        Path("next").mkdir()
        for name, text in {counter: SPEC, "counter.py": COUNTER, "limit.py": limit(number)}.items():
            Path("next", name).write_text(text)
        Path("next").rename("design")

    make_project(2)
    result = Path("result.json").absolute()
    with watching(counter, f"--json={result}", start=partial(started, cwd="design")) as session:
        assert (session.code(), result.exists()) == (0, True)
        shutil.rmtree("design")
        assert (session.code(), result.exists()) == (2, False)
        make_project(4)
        session.expect("Exit code 1")
        assert json.loads(result.read_text())["verdict"] == "violated"
        assert (session.save("design/limit.py", "def ("), result.exists()) == (2, False)


def test_a_file_that_is_no_result_is_not_removed(counter):
    with watch._discard_stale_result(counter):
        pass
    assert Path(counter).read_text() == SPEC


def test_a_stopped_check_starts_again_although_its_file_is_back_unchanged(counter, monkeypatch):
    endings = [Path(counter), 2]
    monkeypatch.setattr(watch, "_warm_up", lambda _: None)
    monkeypatch.setattr(watch, "_run_one_check", lambda *_: endings.pop(0))
    monkeypatch.setattr(watch, "_wait_for_save", lambda *_: pytest.fail("it waits for another save"))
    assert (tidegauge("check", counter, "--watch").code, endings) == (2, [])


@pytest.mark.slow
def test_it_ends_when_its_output_is_closed(counter):
    with started("check", counter, "--watch", stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        try:
            assert any("Waiting" in str(line) for line in process.stderr)
            process.stdout.close()
            assert process.wait(PATIENCE) == 0
        finally:
            process.kill()


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux kills a process with its parent")
def test_a_check_in_a_long_builtin_call_ends_with_it(counter):
    Path("limit.py").write_text(f"{limit(2)}print('summing', flush=True)\nTOTAL = sum(range(10**12))\n")
    with watching(counter) as session:
        session.expect("summing")
        checks = session.checking()
    try:
        assert checks
        await_end(checks)
    finally:
        for process in filter(is_running, checks):
            process.kill()


@pytest.mark.parametrize("flag", ["--scratch", "--checkpoint", "--resume"])
def test_the_options_of_a_long_search_are_refused(counter, flag):
    ended = tidegauge("check", counter, "--watch", flag, "folder")
    assert ended.code == 2
    assert flag in ended.err


@pytest.mark.slow
def test_an_error_that_no_save_can_mend_ends_it():
    with watching() as session:
        assert session.process.wait(PATIENCE) == 2


@pytest.mark.slow
def test_nothing_piles_up_over_fifty_saves(counter):
    with watching(counter, "--quiet") as session:
        session.code()
        session.save("limit.py", limit(1))
        memory = session.resident.memory_info().rss
        files = session.resident.num_fds()
        for number in range(50):
            assert session.save("limit.py", limit(2 + number % 2)) == number % 2
        assert session.resident.memory_info().rss < memory + 2**20
        assert session.resident.num_fds() <= files
        assert session.checking() == []


@pytest.mark.slow
def test_a_machine_is_edited_from_a_loss_to_a_pass(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    machine = project("", (COMMITS, COMMITS.replace("all(", "any("))).with_suffix(".py")
    machine.with_suffix(".toml").unlink()
    right = machine.read_text().replace(COMMITS.replace("all(", "any("), COMMITS)
    with watching(str(machine), "--workers=2") as session:
        assert session.code() == 1
        machine.write_text(right.replace(JOINS, "require(number(own.positions[follower]) >= len(own.log))"))
        session.expect("Agreement are proved within")
        proving = session.checking()
        assert session.save(machine, right + "def (") == 2
        assert "HOLDS" not in session.text
        await_end(proving)
        machine.write_text(right)
        session.expect("Agreement are proved within")
        assert (
            session.save(machine.with_suffix(".toml"), 'protocol = "machine.py"\nprogress = []\nmethod = "quick"') == 0
        )
        assert "Recoverability" not in session.text.rpartition("HOLDS")[2]


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_no_process_outlives_it(number, tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    with watching(str(project("")), "--workers=2") as session:
        until(lambda: len(session.checking()) >= min(2, available_cores()))
        family = session.resident.children(recursive=True)
        session.process.send_signal(number)
        assert session.process.wait() == {signal.SIGINT: 3, signal.SIGKILL: -signal.SIGKILL}[number]
        await_end(family)
    assert "HOLDS" not in Path("log").read_text(encoding="utf-8")


def test_each_engine_that_is_loaded_by_its_name_exists():
    assert [name for name in watch._ENGINES if f"tidegauge.checker.{name}" not in modules()] == []

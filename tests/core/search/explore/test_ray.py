"""`--cluster`: Ray carries a search, and nothing is lost with what it loses. What such a search finds is tested in
`test_cluster.py`, on members that need no Ray."""

from __future__ import annotations

import contextlib
import importlib.util
import os
import random
import re
import secrets
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any, ClassVar

import psutil
import pytest
from command_line import LARGE, CommandExit, driven, elsewhere, started, tidegauge, without_progress
from outcomes import timeless
from unjudged import check

from tidegauge.checker.base.observer import Observer, Progress
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.cluster import coordinator as cluster
from tidegauge.checker.core.search.explore.cluster.proxy import ON_LOOPBACK
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

SPEC = load_spec("published/truncate-to-high-watermark").changed(bounds={"log_size": 2, "records": 2, "epochs": 3})
VIOLATES = ("check", "published/truncate-to-high-watermark", "--log-size", "2", "--records", "2", "--epochs", "3")

PASSWORD = secrets.token_hex(32)

#: A small search is shared too, in many rounds, with a mark for every level.
AS_IF_LARGE = """
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.cluster import coordinator as cluster
breadth_first.WORTH_SENDING, cluster.ROUND = 1_000, 5_000
cluster.MARK_SECONDS, cluster.MARK_SHARE = 0, float("inf")
"""

with_ray = [
    pytest.mark.cluster,
    pytest.mark.skipif(
        importlib.util.find_spec("ray") is None, reason="Ray is not installed: make test-cluster does it"
    ),
]


@pytest.fixture(name="cache", scope="module")
def _cache(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("cache")


@pytest.fixture(autouse=True)
def _at_home(cache: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, cache, monkeypatch)


def results(ended: CommandExit, folder: Path) -> tuple[int, str, dict[str, str]]:
    """What a command found, and the traces that it stored."""
    return ended.code, timeless(ended.out), {path.name: path.read_text() for path in folder.rglob("*.json")}


@pytest.fixture(name="whole", scope="module")
def _whole(cache: Path, tmp_path_factory: pytest.TempPathFactory) -> tuple[int, str, dict[str, str]]:
    """What one core finds."""
    folder = tmp_path_factory.mktemp("whole")
    with pytest.MonkeyPatch.context() as patch:
        elsewhere(folder, cache, patch)
        found = results(tidegauge(*VIOLATES, "--json", "-"), folder)
    assert (found[0], bool(found[2])) == (1, True)
    return found


def descendants() -> dict[int, str]:
    """Processes that this one has started, and that they have, by their command lines."""
    parents, commands = {}, {}
    for path in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # it has ended meanwhile
            parents[int(path.name)] = int((path / "stat").read_text().rpartition(") ")[2].split()[1])
            commands[int(path.name)] = (path / "cmdline").read_bytes().replace(b"\0", b" ").decode()
    ours = {os.getpid()}
    while more := {pid for pid, parent in parents.items() if parent in ours} - ours:
        ours |= more
    return {pid: commands[pid] for pid in ours - {os.getpid()} if pid in commands}


# Without Ray


@pytest.mark.slow
def test_without_ray_there_is_a_sentence(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "ray.py").write_text("raise ModuleNotFoundError(\"No module named 'ray'\")")
    monkeypatch.syspath_prepend(tmp_path)
    ended = tidegauge(*VIOLATES, "--cluster", "2")
    assert (ended.code, ended.out) == (3, "")
    assert "needs Ray" in ended.err
    assert "ray[client]" in ended.err
    assert ended.err.count("\n") == 1


@pytest.mark.parametrize("given", ["", "0", "-0"])
def test_what_is_no_cluster_is_a_mistake(given: str) -> None:
    ended = tidegauge(*VIOLATES, "--cluster", given)
    assert (ended.code, "ray://HOST:10001" in ended.err) == (2, True)


def test_threads_of_this_process_are_not_those_of_a_cluster() -> None:
    for options in (("--cluster", "2", "--workers", "3"), ("--workers", "3", "--cluster", "2")):
        ended = tidegauge(*VIOLATES, *options)
        assert (ended.code, "--workers" in ended.err) == (2, True), ended.err


# With Ray


class WithRay:
    """All of these start clusters on this machine."""

    pytestmark: ClassVar = [
        pytest.mark.cluster,
        pytest.mark.skipif(
            importlib.util.find_spec("ray") is None, reason="without Ray: make test-cluster installs it"
        ),
    ]

    @pytest.fixture(autouse=True)
    def _as_if_large(self, monkeypatch: pytest.MonkeyPatch) -> None:
        """A small search is shared too, and often tells how far it is."""
        monkeypatch.setattr(breadth_first, "WORTH_SENDING", 1_000)
        monkeypatch.setattr(breadth_first, "PROGRESS_SECONDS", 0)
        monkeypatch.setattr(cluster, "ROUND", 5_000)
        monkeypatch.setattr(cluster, "MARK_SECONDS", 0.2)
        monkeypatch.setattr(cluster, "MARK_SHARE", float("inf"))


class Accidents(Observer):
    """Something happens each time that a search has come so far."""

    def __init__(self, moments: int, happens: Callable[[], None]) -> None:
        self.left = sorted(random.Random(moments).sample(range(2_000, 320_000), moments))
        self._happens = happens
        self.warnings: list[str] = []

    def _cannot_hold(self, message: str) -> None:
        self.warnings.append(message)

    def progress(self, progress: Progress) -> None:
        if self.left and progress.distinct >= self.left[0]:
            self._happens()
            self.left.pop(0)


def findings(found: Outcome) -> tuple[Any, ...]:
    """Everything but the time."""
    return replace(found.explored, seconds=0.0), found.invariants, found.witnesses, found.reached, found.reasons


class TestOneMachine(WithRay):
    @pytest.mark.slow
    @pytest.mark.parametrize("members", ["2", "1", "4", "local"])
    def test_finds_what_one_core_finds(
        self, members: str, whole: tuple[int, str, dict[str, str]], tmp_path: Path
    ) -> None:
        """To the last number and step, without a word of Ray's, and nothing is left of it."""
        before = set(Path(tempfile.gettempdir()).glob("tidegauge-*"))
        ended = driven(AS_IF_LARGE, *VIOLATES, "--cluster", members, "--json", "-")
        assert results(ended, tmp_path) == whole
        assert not without_progress(ended.err)
        assert set(Path(tempfile.gettempdir()).glob("tidegauge-*")) <= before
        assert not list(Path.home().glob(".ray"))

    @pytest.mark.slow
    def test_goes_on_from_a_checkpoint_as_large_as_before(
        self, whole: tuple[int, str, dict[str, str]], tmp_path: Path
    ) -> None:
        ended = driven(AS_IF_LARGE, *VIOLATES, "--cluster", "2", "--checkpoint", "kept", "--max-states", "200000")
        assert ended.unwrapped.endswith("with --resume kept in place of --checkpoint and a larger --max-states.")
        refused = driven(AS_IF_LARGE, *VIOLATES, "--cluster", "1", "--resume", "kept")
        assert (refused.code, without_progress(refused.err).count("\n")) == (2, 1)
        assert "kept/member-0" in refused.err
        assert "cluster size" in refused.err
        shutil.rmtree("tidegauge-out")
        ended = driven(AS_IF_LARGE, *VIOLATES, "--cluster", "2", "--resume", "kept", "--json", "-")
        assert results(ended, tmp_path) == whole

    @pytest.mark.slow
    def test_loses_nothing_with_members_killed_at_ten_moments(self) -> None:
        def strike() -> None:
            members = [pid for pid, command in descendants().items() if command.startswith("ray::_MemberActor")]
            os.kill(random.choice(members), signal.SIGKILL)

        accidents = Accidents(10, strike)
        found = check(SPEC, Options(cluster="2"), accidents)
        assert not accidents.left
        assert findings(found) == findings(check(SPEC))
        assert "does not respond" in accidents.warnings[0]
        assert re.search(r"lost member [01]", accidents.warnings[1])
        assert re.search(r"resumes at level \d+, with [\d,]+ states", accidents.warnings[-1])
        assert not any("host" in warning for warning in accidents.warnings)

    @pytest.mark.slow
    @pytest.mark.parametrize("end", [signal.SIGINT, signal.SIGTERM])
    def test_ends_cleanly_when_asked(self, end: signal.Signals) -> None:
        """With what was found, and with no process left."""
        process, theirs = under_way()
        os.killpg(process.pid, end)  # as the keyboard does, and services that are stopped
        out, err = process.communicate(timeout=60)
        assert (process.returncode, without_progress(err)) == (3, "")
        assert "The search is not complete: it was interrupted." in " ".join(out.split())
        assert "with --resume kept in place of --checkpoint" in " ".join(out.split())
        assert not theirs & running()

    @pytest.mark.slow
    def test_ends_with_its_leader_however_that_ends(self) -> None:
        process, theirs = under_way()
        process.kill()
        process.communicate()
        patient_until = time.monotonic() + 60
        while theirs & running() and time.monotonic() < patient_until:
            time.sleep(0.1)
        assert not theirs & running()

    @pytest.mark.slow
    def test_has_a_sentence_for_the_end_of_ray_itself(self) -> None:
        before = set(Path(tempfile.gettempdir()).glob("tidegauge-*/session_*"))
        process, _ = under_way()
        (raylet,) = (pid for pid, command in descendants().items() if "/raylet --" in command)
        os.kill(raylet, signal.SIGKILL)
        out, err = process.communicate(timeout=60)
        assert (process.returncode, out) == (3, "")
        assert "lost the cluster: Ray's processes on this machine exited" in err
        assert set(Path(tempfile.gettempdir()).glob("tidegauge-*/session_*")) <= before


def under_way() -> tuple[subprocess.Popen[str], set[int]]:
    """A large search that two members share, and the processes that it has started."""
    command = ("check", "published/kip-320", *LARGE, "--no-symmetry", "--cluster", "2", "--checkpoint", "kept")
    process = started(*command, start_new_session=True)
    while not any(Path("kept").glob("member-*/frontier-*")):
        assert process.poll() is None, process.communicate()
        time.sleep(0.1)
    time.sleep(1)
    return process, {*descendants()} - {process.pid}


def running() -> set[int]:
    """All processes that have not ended, whether somebody has noticed or not."""
    found = set()
    for path in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            if not path.read_text().rpartition(") ")[2].startswith("Z"):
                found.add(int(path.parent.name))
    return found


@pytest.fixture(name="machines", scope="module")
def _machines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    """A cluster of four machines with a core each, as Ray makes them for tests: each has its own raylet and store, and
    what goes from one to another is sent. One more has no core, and is there to talk to."""
    from ray.cluster_utils import Cluster

    from tidegauge.checker.core.search.explore.cluster.ray_actors import private_home

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("RAY_AUTH_TOKEN", PASSWORD)
        patch.setenv("RAY_worker_niceness", "0")
        patch.setattr("ray._private.ray_constants.ENABLE_RAY_CLUSTER", False)  # too late for ON_LOOPBACK here
        for name, value in (private_home(tmp_path_factory.mktemp("home")) | ON_LOOPBACK).items():
            patch.setenv(name, value)
        made = Cluster(initialize_head=True, head_node_args={"num_cpus": 0, "include_dashboard": False})
        try:
            for _ in range(4):
                made.add_node(num_cpus=1, object_store_memory=100 * 2**20)
            yield made
        finally:
            made.shutdown()


#: What the installed Ray makes of its environment. This sends nothing.
AS_RAY_READS_IT = """
import os, requests
from ray._common.usage import usage_lib
from ray._private.accelerators.tpu import TPUAcceleratorManager
from ray._private.ray_constants import ENABLE_RAY_CLUSTER

assert not ENABLE_RAY_CLUSTER
assert not usage_lib.usage_stats_enabled()
assert TPUAcceleratorManager.get_current_process_visible_accelerator_ids() == []
usage_lib.get_cloud_from_metadata_requests = lambda: "asked"
assert usage_lib.get_cluster_config_to_report(os.path.expanduser("~/ray_bootstrap_config.yaml")).cloud_provider is None
try:
    requests.Request("POST", usage_lib._usage_stats_report_url()).prepare()
except requests.exceptions.MissingSchema:
    pass
else:
    raise AssertionError("the report has an address")
"""


class TestSeveralMachines(WithRay):
    @pytest.mark.slow
    def test_are_set_up_to_contact_nothing(self, machines: Any) -> None:
        """The head's dashboard process is the one that would report."""
        (dashboard,) = machines.head_node.all_processes["dashboard"]
        environment = psutil.Process(dashboard.process.pid).environ()
        command = [sys.executable, "-c", AS_RAY_READS_IT]
        ended = subprocess.run(command, env=environment, capture_output=True, text=True)
        assert ended.returncode == 0, ended.stderr
        assert machines.address.startswith("127.0.0.1:")

    @pytest.mark.slow
    def test_find_what_one_core_finds(self, machines: Any) -> None:
        assert findings(check(SPEC, Options(cluster=machines.address))) == findings(check(SPEC))

    @pytest.mark.slow
    def test_lose_nothing_when_three_of_four_go_down(
        self, machines: Any, tmp_path: Path, capfd: pytest.CaptureFixture[str]
    ) -> None:
        """At random moments, one after the other. Their disks can still be reached, as a shared path can."""
        accidents = Accidents(3, lambda: machines.remove_node(machines.worker_nodes.copy().pop(), allow_graceful=False))
        found = check(SPEC, Options(cluster=machines.address, scratch=tmp_path), accidents)
        assert not accidents.left
        assert findings(found) == findings(check(SPEC))
        assert "".join(accidents.warnings).count("the host 127.0.0.1") == 3
        assert not list(tmp_path.iterdir())
        assert "raylet" not in "".join(capfd.readouterr())

    @pytest.mark.slow
    def test_where_there_is_none_there_is_a_sentence(self) -> None:
        with socket.socket() as unused:  # bound and not listening, so that no other program has the port
            unused.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{unused.getsockname()[1]}"
            ended = tidegauge(*VIOLATES, "--cluster", address)
        assert (ended.code, without_progress(ended.err).count("\n")) == (3, 1)
        assert address in ended.err

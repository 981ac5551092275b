"""Tests of Ray run in a network namespace with only loopback, or not at all."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from source_tree import ROOT

SCRIPT = (shutil.which("bash"), ROOT / ".ci/loopback")
SUPPORT = {"PYTHONPATH": str(ROOT / "tests/support"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}

JOB = """
import pathlib, types, psutil, pytest
psutil.net_if_stats = lambda: {name: types.SimpleNamespace(flags=flags) for name, flags in NETWORK.items()}

@pytest.fixture(scope="module")
def head():
    pathlib.Path("started").touch()

@pytest.mark.cluster
def test(head):
    pass
"""


@pytest.mark.parametrize(
    ("others", "runs"),
    [({}, True), ({"tunl0": "noarp"}, True), ({"eth0": "up,running"}, False), ({"eth0": "up,broadcast"}, False)],
)
def test_no_fixture_of_a_cluster_starts_beside_another_interface(others, runs, tmp_path):
    (tmp_path / "test_job.py").write_text(f"NETWORK = { {'lo': 'up,loopback,running'} | others }\n{JOB}")
    command = [sys.executable, "-m", "pytest", "-p", "loopback", "-p", "forbid_skips", "--forbid-skips"]
    ended = subprocess.run(command, cwd=tmp_path, env=os.environ | SUPPORT, capture_output=True)
    assert ((tmp_path / "started").exists(), ended.returncode) == (runs, 0 if runs else 1)


def test_the_guard_applies_to_this_suite(pytestconfig):
    hooks = pytestconfig.hook.pytest_runtest_setup.get_hookimpls()
    assert "loopback" in {hook.function.__module__ for hook in hooks}


@pytest.mark.parametrize(
    ("unshare", "reason"), [("echo refused >&2; exit 1", "refused"), ('shift; exec "$@"', "ip"), (None, "unshare")]
)
def test_without_a_namespace_nothing_runs(unshare, reason, tmp_path):
    if unshare:
        (tmp_path / "unshare").write_text(f"#!/bin/sh\n{unshare}\n")
        (tmp_path / "unshare").chmod(0o755)
    (tmp_path / "true").symlink_to(shutil.which("true"))
    command = [*SCRIPT, sys.executable, "-c", "print('ran')"]
    ended = subprocess.run(command, env={"PATH": str(tmp_path)}, capture_output=True, text=True)
    assert (ended.returncode, ended.stdout) == (1, "")
    assert reason in ended.stderr.splitlines()[0]


@pytest.mark.cluster  # as it needs the right to make a namespace
@pytest.mark.required
def test_the_command_gets_a_new_namespace_and_decides_the_exit_code():
    source = "import loopback, os; print(os.readlink('/proc/self/ns/net'), *loopback.interfaces()); exit(7)"
    command = [*SCRIPT, sys.executable, "-c", source]
    ended = subprocess.run(command, env=os.environ | SUPPORT, capture_output=True, text=True)
    namespace, *interfaces = ended.stdout.split()
    assert (ended.returncode, interfaces) == (7, ["lo"])
    assert namespace != str(Path("/proc/self/ns/net").readlink())

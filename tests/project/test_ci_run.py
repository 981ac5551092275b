"""CI runs every required job, and fails if one fails or skips a test."""

import os
import re
import shutil
import subprocess
import sys

import pytest
from source_tree import ROOT

JOBS = [
    "test",
    "gate",
    "test-tools",
    "test-slow",
    "test-kafka",
    "test-fixes",
    "test-cluster",
    "test-peers",
    "test-pythons",
]
TARGETS = [*JOBS, "install-extras"]


@pytest.mark.parametrize("failing", [None, *TARGETS])
def test_every_job_runs_and_decides_the_exit_code(tmp_path, failing):
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / ".ci/install").write_text("")
    (tmp_path / "Makefile").write_text(f"{' '.join(TARGETS)}:\n\techo $@ $(ARGS) >>log; test $@ != {failing}\n")
    ended = subprocess.run(["bash", tmp_path / ".ci/run"], capture_output=True)
    assert ended.returncode == (1 if failing else 0)
    expected = [f"{job} --forbid-skips --durations=50" for job in TARGETS]
    assert sorted((tmp_path / "log").read_text().splitlines()) == sorted(expected)
    timed = re.findall(r"(?m)^make ([\w-]+): (\w+) in \d+ s", ended.stdout.decode())
    assert dict(timed) == {job: "FAILED" if job == failing else "passed" for job in TARGETS}


#: Stands in for pytest. It notes each run and whether it had a namespace, and exits as told for that kind of tests.
PYTEST = """#!/bin/sh
case "$*" in *"not cluster"*) kind=others code=$OTHERS ;; *) kind=ray code=$RAY ;; esac
case "$*" in *--collect-only*) test "$code" = 5 && exit 5 || exit 0 ;; esac
echo "$kind${INSIDE:+-inside}" >>log
exit "$code"
"""


@pytest.mark.parametrize(
    ("others", "ray", "runs", "passes"),
    [
        (0, 0, ["others", "ray-inside"], True),
        (0, 1, ["others", "ray-inside"], False),
        (1, 0, ["others"], False),
        (0, 5, ["others"], True),  # 5: no test is selected
        (5, 0, ["others", "ray-inside"], True),
        (5, 5, ["others"], False),
    ],
)
def test_the_thorough_tests_of_ray_run_in_a_namespace(tmp_path, others, ray, runs, passes):
    for name in ("Makefile", "pyproject.toml", "constraints.txt"):
        shutil.copy(ROOT / name, tmp_path)
    (tmp_path / ".ci").mkdir()
    (tmp_path / ".ci/loopback").write_text('INSIDE=1 exec "$@"\n')
    (tmp_path / ".venv/bin").mkdir(parents=True)
    (tmp_path / ".venv/bin/python").write_text(PYTEST)
    (tmp_path / ".venv/bin/python").chmod(0o755)
    for stamp in (".installed", ".with-peers", ".with-ray"):
        (tmp_path / ".venv" / stamp).touch()
    environment = {"PATH": os.environ["PATH"], "OTHERS": str(others), "RAY": str(ray)}
    ended = subprocess.run(["make", "test-thorough"], cwd=tmp_path, env=environment, capture_output=True)
    assert (tmp_path / "log").read_text().split() == runs
    assert (ended.returncode == 0) == passes


def test_the_files_for_further_pythons_exist():
    listed = re.findall(r"(?m)^ +(tests/\S+)$", (ROOT / ".ci/pythons").read_text(encoding="utf-8"))
    assert listed
    assert [path for path in listed if not (ROOT / path).is_file()] == []


@pytest.mark.parametrize(
    ("source", "code"),
    [
        ("def test(): pytest.skip('privileges: needs root')", 0),
        ("def test(): pytest.skip('no JDK')", 1),
        ("@pytest.mark.skipif(True, reason='no Ray')\ndef test(): pass", 1),
        ("pytest.importorskip('not_installed')", 2),
        ("", 1),
    ],
)
def test_a_skipped_test_fails(tmp_path, source, code):
    (tmp_path / "test_job.py").write_text(f"import pytest\n{source}\n")
    environment = os.environ | {"PYTHONPATH": str(ROOT / "tests/support"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-m", "pytest", "-p", "forbid_skips", "--forbid-skips"]
    assert subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True).returncode == code

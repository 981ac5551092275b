"""tidegauge as users have it: the wheel, installed beside a project that has a `model/` and a `checker/` of its own."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import wheels
from source_tree import ROOT
from wheels import run
from wheels import wheel as wheel  # the fixture

#: What a project of somebody's own may look like.
PROJECT = {
    "model/__init__.py": 'NAME = "theirs"\n',
    "checker/__init__.py": "from model import NAME\n",
    "specs/mine.toml": """
title = "Two replicas"
source = "nowhere"
variant = "published/kip-320"
invariants = ["WeakIsr"]
[bounds]
replicas = 2
log_size = 1
records = 1
epochs = 2
[expect]
WeakIsr = "holds"
""",
    "pyproject.toml": '[tool.pytest.ini_options]\ntidegauge_specs = ["specs"]\npythonpath = ["."]\n',
    "test_theirs.py": """
import checker, model
from tidegauge.checker.pytest_plugin import assert_holds

def test_both_packages_are_theirs():
    assert checker.NAME == model.NAME == "theirs"

def test_the_library_works_beside_them():
    assert_holds("specs/mine.toml")
""",
}

#: The names of the library as a type checker sees them; both must come to what the source says.
TYPED = """
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.run import check
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.model.kafka import truncate_log
from tidegauge.model.kafka.rules import Replica, is_true_leader
from tidegauge.model.language.protocol import Protocol

def verdict(name: str) -> Outcome:
    spec: Spec = load_spec(name)
    protocol: Protocol = spec.protocol()
    return check(spec) if protocol.invariants else check(spec)

wrong: int = load_spec("kip-320")
"""


@pytest.fixture(scope="module")
def python(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The interpreter of an environment with the wheel in it; the libraries are those of the running one."""
    return wheels.installed(wheel, tmp_path_factory.mktemp("environment"))


@pytest.fixture
def project(tmp_path: Path) -> Path:
    for name, text in PROJECT.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    return tmp_path


@pytest.mark.slow
def test_pytest_runs_in_a_project_with_packages_of_the_same_names(python: Path, project: Path) -> None:
    ended = run([str(python), "-m", "pytest", "-q", "-p", "no:xdist"], project, XDG_CACHE_HOME=str(project / "cache"))
    assert "3 passed" in ended.stdout


@pytest.mark.slow
@pytest.mark.parametrize("installed", ["wheel", "editable"])
@pytest.mark.parametrize("checker", ["mypy", "pyright"])
def test_type_checkers_agree_on_the_names(python: Path, project: Path, installed: str, checker: str) -> None:
    """Nothing is unknown or `Any`: the one line that is wrong is found, and no other."""
    interpreter = str(python) if installed == "wheel" else sys.executable
    (project / "typed.py").write_text(TYPED, encoding="utf-8")
    pyright = ROOT / ".tools" / "node_modules" / ".bin" / "pyright"
    if checker == "pyright" and not pyright.exists():
        pytest.skip("pyright is not in .tools")
    commands = {
        "mypy": [sys.executable, "-m", "mypy", "--strict", f"--python-executable={interpreter}"],
        "pyright": [str(pyright), "--pythonpath", interpreter],
    }
    ended = subprocess.run(
        [*commands[checker], "typed.py"], cwd=project, capture_output=True, text=True, env={**os.environ}
    )
    errors = [line for line in ended.stdout.splitlines() if "error:" in line or " - error" in line]
    assert len(errors) == 1, ended.stdout + ended.stderr
    assert "typed.py:14" in errors[0]

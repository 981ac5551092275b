"""What a person gets who installs the wheel: one package, the shipped specs and traces, and one command."""

from __future__ import annotations

import configparser
import json
import shutil
import tomllib
import zipfile
from pathlib import Path

import pytest
from source_tree import ROOT, modules
from wheels import installed, run
from wheels import wheel as wheel  # the fixture

VERSION = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
DIST_INFO = f"tidegauge-{VERSION}.dist-info"
DATA = "tidegauge/checker/_data/"


@pytest.fixture(scope="module")
def contents(wheel: Path) -> set[str]:
    with zipfile.ZipFile(wheel) as archive:
        return set(archive.namelist())


def shipped(folder: str, suffix: str) -> set[str]:
    return {path.relative_to(ROOT).as_posix() for path in (ROOT / folder).rglob(f"*{suffix}")}


def test_top_level_is_one_package_and_nothing_else(contents: set[str]) -> None:
    assert {name.partition("/")[0] for name in contents} == {"tidegauge", DIST_INFO}


def test_every_module_is_in_it(contents: set[str]) -> None:
    ours = {
        f"tidegauge/{path.relative_to(ROOT)}".replace("tidegauge/tidegauge", "tidegauge") for path in modules().values()
    }
    assert {name for name in contents if name.endswith(".py") and "/_data/" not in name} == ours


def test_what_pages_and_programs_are_made_of_is_in_it(contents: set[str]) -> None:
    suffixes = (".html", ".css", ".js", ".java", ".ll", ".xml")
    parts = {f"tidegauge/{path}" for suffix in suffixes for path in shipped("checker", suffix)}
    assert len(parts) > 6
    assert parts <= contents


@pytest.mark.parametrize(("folder", "suffix"), [("specs", ".toml"), ("specs", ".py"), ("counterexamples", ".json")])
def test_data_travels_inside_checker(contents: set[str], folder: str, suffix: str) -> None:
    expected = {f"{DATA}{name}" for name in shipped(folder, suffix)}
    assert expected, f"{folder}/ ships nothing"
    assert {name for name in contents if name.startswith(DATA) and name.endswith(suffix)} >= expected


def test_it_declares_the_command(wheel: Path) -> None:
    declared = configparser.ConfigParser()
    with zipfile.ZipFile(wheel) as archive:
        declared.read_string(archive.read(f"{DIST_INFO}/entry_points.txt").decode())
    assert dict(declared["console_scripts"]) == {"tidegauge": "tidegauge.checker.cli:main"}


def test_it_carries_the_licence(contents: set[str]) -> None:
    assert f"{DIST_INFO}/licenses/LICENSE" in contents


def git_url(folder):
    """A repository with the files of this checkout, committed or not."""
    names = run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], ROOT).stdout.split("\0")
    for name in names:
        if name and (ROOT / name).exists():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, folder / name, follow_symlinks=False)
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
    for command in ("init", "add .", "commit -m test"):
        run([*git, *command.split()], folder)
    return f"git+{folder.as_uri()}"


@pytest.mark.slow
@pytest.mark.parametrize("origin", ["sdist", "git"])
def test_an_installation_runs_outside_the_checkout(origin, wheel, tmp_path, monkeypatch):
    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", str(tmp_path / "cache"))
    python = installed(wheel if origin == "sdist" else git_url(tmp_path / "repository"), tmp_path / "environment")
    location = run([str(python), "-c", "from tidegauge import model; print(model.__file__)"], tmp_path).stdout
    assert Path(location).is_relative_to(tmp_path / "environment")
    command = str(python.with_name("tidegauge"))
    result = run([command, "check", "published/kip-320", "--replicas", "2", "--json", "-"], tmp_path).stdout
    assert json.loads(result)["verdict"] == "holds"
    run([command, "export", "kip-279-WeakIsr", "-o", "trace.html"], tmp_path)

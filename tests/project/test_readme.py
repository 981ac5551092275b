"""What the README and the pages show on a console is what a reader gets.

`make accept` writes today's output into examples that are shown in full; edit abridged ones yourself.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Final

import click
import pytest
from command_line import CommandExit, elsewhere, shared_cache, started, tidegauge
from exercise import STEP, do, unmarked
from pages import FENCED
from source_tree import ROOT

from tidegauge.checker.base.shipped_files import counterexamples_folder
from tidegauge.checker.cli.application import application

PAGES: Final = sorted(
    path for pattern in ("*.md", "docs/**/*.md", "specs/**/*.md", "counterexamples/*.md") for path in ROOT.glob(pattern)
)
WIDTH: Final = 100

#: `tidegauge check …` on a line of its own in a block, a remark behind it or not; and in code within a text or a table.
ON_A_LINE: Final = re.compile(r"^(?:\$ )?tidegauge (?P<command>[^#\n]+)", re.MULTILINE)
IN_TEXT: Final = re.compile(r"`tidegauge (?P<command>[^`\n]+)`")


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    monkeypatch.setenv("COLUMNS", str(WIDTH))
    Path("counterexamples").symlink_to(counterexamples_folder())  # pages are read in the repository's own folder
    Path("tests").symlink_to(ROOT / "tests")
    shutil.copytree(ROOT / "docs/testgen", "docs/testgen", ignore=shutil.ignore_patterns("traces", "target"))


FIRST: Final = (ROOT / "README.md", ROOT / "docs/getting-started.md")


@pytest.mark.slow
@pytest.mark.parametrize(
    "path",
    [
        pytest.param(path, id=path.parent.name if path.stem == "README" else path.stem)
        for path in PAGES
        if STEP.search(path.read_text(encoding="utf-8")) and path not in FIRST
    ],
)
def test_a_page_can_be_followed(path: Path, request: pytest.FixtureRequest) -> None:
    do(path, accept=request.config.getoption("update_snapshots"))


@pytest.mark.required
def test_the_readme_and_then_the_tutorial_can_be_followed_in_a_fresh_clone(tmp_path, monkeypatch, request):
    """Each command runs the clone's own code, at its top. The clone lacks the study, which a designer does not need."""
    clone, accept = tmp_path / "clone", request.config.getoption("update_snapshots")
    tracked = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    for name in (name for name in tracked.split("\0") if name and "study" not in Path(name).parts):
        (clone / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, clone / name, follow_symlinks=False)

    def run(*arguments):
        process = started(*arguments, env={**os.environ, "PYTHONPATH": str(clone)})
        out, err = process.communicate(timeout=900)
        assert "changed rules" not in " ".join(out.split())
        return CommandExit(process.returncode, out, err)

    monkeypatch.chdir(clone)
    monkeypatch.setattr("exercise.tidegauge", run)
    do(FIRST[0], accept)
    if accept:
        shutil.copy("out.svg", ROOT / "docs/first-edit.svg")
    assert Path("out.svg").read_bytes() == (ROOT / "docs/first-edit.svg").read_bytes(), 'make accept ARGS="-k clone"'
    do(FIRST[1], accept)


def test_the_first_screen_of_the_readme_has_both_commands() -> None:
    screen = FIRST[0].read_text(encoding="utf-8").splitlines()[:24]
    assert max(map(len, screen)) <= 80
    assert re.findall(r"(?m)^make (\w+)", "\n".join(screen)) == ["check", "test"]


@pytest.mark.slow
def test_make_check_prints_the_table_of_the_readme() -> None:
    """`make check` runs `overview`, which is part of the study, so the fresh clone above cannot run it."""
    (table,) = re.findall(r"(?ms)^```text\n(.*?)^```$", FIRST[0].read_text(encoding="utf-8"))
    assert table in tidegauge("overview").out


def test_every_command_is_run_or_marked() -> None:
    assert [(path.name, each) for path in PAGES for each in unmarked(path.read_text(encoding="utf-8"))] == []


# Commands that are only mentioned


def commands(text: str) -> set[str]:
    """What a page says behind `tidegauge` where it means the command; its sentences may begin with the name, too."""
    on_lines = (found for block in FENCED.findall(text) for found in ON_A_LINE.finditer(block))
    return {found["command"].strip() for found in (*on_lines, *IN_TEXT.finditer(FENCED.sub("", text)))}


def mentioned() -> list[str]:
    return sorted(set().union(*(commands(path.read_text(encoding="utf-8")) for path in PAGES)))


@pytest.mark.parametrize("arguments", mentioned())
def test_a_command_that_is_mentioned_exists(arguments: str) -> None:
    """Its options too; what it is given is not tried."""
    name, *rest = arguments.split()
    command = application.get_command(click.Context(application), name)
    assert name.startswith("--") or command is not None
    if isinstance(command, click.Group) and rest:
        command = command.commands.get(rest[0], command)
    known = {option for each in (command or application).params for option in (*each.opts, *each.secondary_opts)}
    used = {word.partition("=")[0] for word in rest if word.startswith("--")}
    assert used <= known | {"--help"}

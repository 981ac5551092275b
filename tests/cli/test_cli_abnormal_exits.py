"""Abnormal ends: output that cannot be written, Ctrl-C, internal errors. No traceback, and the right exit code."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from command_line import HOLDS, LARGE, SMALL, VIOLATES, driven, started, tidegauge, without_progress
from source_tree import ROOT

from tidegauge.checker.cli.application import run
from tidegauge.model.errors import OutputError

pytestmark = pytest.mark.usefixtures("elsewhere")


# Output that cannot be written


def test_a_directory_is_no_place_for_a_document(tmp_path: Path) -> None:
    ended = tidegauge(*HOLDS, "--json", str(tmp_path))
    assert (ended.code, ended.out) == (2, "")
    assert "is a directory" in ended.err


def test_a_file_is_no_place_for_traces(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    ended = tidegauge(*HOLDS, "--output", "file/traces")
    assert (ended.code, ended.out) == (2, "")
    assert "file is not a directory" in ended.err


def test_what_was_found_is_reported_even_if_it_cannot_be_stored(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        raise OutputError("the disk is gone")

    monkeypatch.setattr("tidegauge.checker.cli.emit.write_document_file", fail)
    for command in (VIOLATES, ("compare", "truncate-to-high-watermark", *SMALL)):
        ended = tidegauge(*command)
        assert (ended.code, ended.err) == (2, "tidegauge: error: the disk is gone.\n")
        assert re.search(r"violated in 8 steps|truncate-to-high-watermark +holds +violated, 8 ", ended.out)
        assert "tidegauge explain" not in ended.out


@pytest.mark.slow("arguments0", "arguments2")
@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs a device that is always full")
@pytest.mark.parametrize("arguments", [HOLDS, (*HOLDS, "--json", "-"), ("list",), ("--help",)])
def test_a_full_disk_is_reported(arguments: tuple[str, ...]) -> None:
    with Path("/dev/full").open("w", encoding="utf-8") as full, started(*arguments, stdout=full) as process:
        _, err = process.communicate()
    assert process.returncode == 2
    assert "No space left on device" in err
    assert len(without_progress(err).splitlines()) == 1


HELP = [("--version",), ("--help",), ("check", "--help"), ("lab", "run", "--help")]


@pytest.mark.slow("arguments0", "arguments1", "arguments5")
@pytest.mark.parametrize("arguments", [VIOLATES, (*VIOLATES, "--json", "-"), *HELP])
def test_a_closed_pipe_changes_nothing(arguments: tuple[str, ...]) -> None:
    reading, writing = os.pipe()
    os.close(reading)
    with started(*arguments, stdout=writing) as process:
        os.close(writing)
        _, err = process.communicate()
    assert (process.returncode, without_progress(err)) == (0 if arguments in HELP else 1, "")


@pytest.mark.slow
def test_a_failed_gate_fails_although_nothing_reads_its_annotations() -> None:
    bounds = "replicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2"
    head = 'extends = "published/truncate-to-high-watermark"\ninvariants = ["WeakIsr"]\nreachable = []'
    Path("wrong.toml").write_text(f'{head}\n[bounds]\n{bounds}\n[expect]\nWeakIsr = "holds"\n', encoding="utf-8")
    reading, writing = os.pipe()
    os.close(reading)
    with started(
        "gate", "wrong.toml", "--annotations=github", "--workers=1", stdout=writing, stderr=writing
    ) as process:
        os.close(writing)
    assert process.returncode == 1


@pytest.mark.slow
def test_a_closed_standard_output_changes_nothing() -> None:
    ended = subprocess.run(
        ["sh", "-c", '"$@" >&-', "sh", sys.executable, "-m", "tidegauge.checker.cli", *VIOLATES],
        env={**os.environ, "PYTHONPATH": str(ROOT)},
        capture_output=True,
        text=True,
    )
    assert (ended.returncode, without_progress(ended.stderr)) == (1, "")


# Interruption and faults


@pytest.fixture(params=["SIGINT", "SIGTERM"])
def strike(request: pytest.FixtureRequest) -> str:
    """What ends the process it is in: the keyboard, or whoever sends SIGTERM, as a job's time limit does."""
    return f"os.kill(os.getpid(), signal.{request.param})"


@pytest.mark.slow
def test_interrupting_a_search_gives_what_was_found(strike: str) -> None:
    interrupt = f"console.ProgressLine.progress = lambda line, found: {strike}"
    ended = driven(interrupt, "check", "published/kip-320", *LARGE)
    assert ended.code == 3
    assert "INCONCLUSIVE" in ended.out.splitlines()[0]
    assert "it was interrupted" in ended.unwrapped
    assert without_progress(ended.err) == ""


def test_interrupting_before_the_search_is_inconclusive_too(strike: str) -> None:
    interrupt = f"console.ProgressLine.phase = lambda line, name: {strike}"
    ended = driven(interrupt, *HOLDS)
    assert ended.code == 3
    assert "it was interrupted" in ended.unwrapped
    assert without_progress(ended.err) == ""


def test_an_interruption_is_not_lost_while_python_tidies_up(strike: str) -> None:
    """An exception there ends nothing, and is printed with a traceback."""
    interrupt = f"""
import time
class Left:
    def __del__(self):
        {strike}
def phase(line, name):
    Left()
    time.sleep(20)
console.ProgressLine.phase = phase"""
    ended = driven(interrupt, *HOLDS)
    assert ended.code == 3
    assert "it was interrupted" in ended.unwrapped
    assert without_progress(ended.err) == ""


def test_an_interruption_while_it_is_loaded() -> None:
    interrupt = "import builtins\nload = builtins.__import__\n"
    interrupt += "def struck(name, *rest):\n    if name == 'click':\n        os.kill(os.getpid(), signal.SIGINT)\n"
    interrupt += "    return load(name, *rest)\nbuiltins.__import__ = struck"
    ended = driven(interrupt, "list")
    assert (ended.code, ended.out, ended.err) == (3, "", "")


@pytest.mark.slow
def test_interrupting_a_comparison_keeps_what_there_is(strike: str) -> None:
    """The first spec is done when the keyboard is hit, the second has far to go."""
    bounds = "[bounds]\nreplicas = 3\nlog_size = 4\nrecords = 4\nepochs = 5\n"
    Path("mine.toml").write_text(f'extends = "published/kip-320"\n{bounds}', encoding="utf-8")
    interrupt = f"console.ProgressLine.spec = lambda line, name: name.startswith('1 of') and {strike}"
    ended = driven(interrupt, "compare", "published/kip-101", "mine.toml")
    assert ended.code == 3
    assert "it was interrupted" in ended.unwrapped


def test_an_error_is_wrapped_on_a_terminal_only(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    arguments = ("check", "published/kip-320", "--set", "linger.ms=5")
    (logged,) = tidegauge(*arguments).err.splitlines()
    monkeypatch.setattr("sys.stderr.isatty", lambda: True)
    assert run(arguments) == 2
    shown = capsys.readouterr().err
    shown = shown[shown.index("tidegauge:") :]  # after the progress, which is erased
    assert shown.split() == logged.split()
    assert max(map(len, shown.splitlines())) <= 80 < len(logged)


@pytest.mark.slow
def test_progress_is_a_line_now_and_then_where_there_is_no_terminal() -> None:
    often = "console.HEARTBEAT_SECONDS = 0.01"
    ended = driven(often, "check", "published/kip-320", *LARGE, "--max-states", "1000000", "--json", "-")
    assert json.loads(ended.out)["verdict"] == "inconclusive"
    errors = ended.err.splitlines()
    assert ": searching" in ended.err
    assert " level " in ended.err
    assert all(line.startswith("tidegauge: ") and len(line) <= 100 for line in errors)
    assert driven(often, *HOLDS, "--quiet").err == ""


def test_an_unexpected_exception_is_an_internal_error(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(**_: object) -> None:
        raise RuntimeError("something\nunforeseen")

    monkeypatch.setattr("tidegauge.checker.cli.list.read_shipped_listing", fail)
    ended = tidegauge("list")
    assert (ended.code, ended.out) == (70, "")
    assert ended.err.startswith("tidegauge: internal error: RuntimeError: something unforeseen\n")
    assert "Traceback" not in ended.err
    monkeypatch.setenv("TIDEGAUGE_DEBUG", "1")
    assert "Traceback" in tidegauge("list").err


@pytest.mark.parametrize(
    ("exception", "code"), [(MemoryError(), 3), (KeyboardInterrupt(), 3), (OSError(5, "Input/output error"), 2)]
)
def test_other_ends(exception: BaseException, code: int, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(**_: object) -> None:
        raise exception

    monkeypatch.setattr("tidegauge.checker.cli.list.read_shipped_listing", fail)
    ended = tidegauge("list")
    assert (ended.code, ended.out) == (code, "")
    assert ended.err.lstrip().startswith("tidegauge: ")  # a ^C on the screen gets a line of its own
    assert "Traceback" not in ended.err


def test_the_system_refuses_a_file_by_its_name(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(**_: object) -> None:
        raise PermissionError(13, "Permission denied", "locked/x.json")

    monkeypatch.setattr("tidegauge.checker.cli.list.read_shipped_listing", fail)
    assert "locked/x.json: Permission denied" in tidegauge("list").err


@pytest.mark.slow
def test_a_design_in_a_folder_whose_name_is_not_utf_8_gets_its_counterexample(monkeypatch: pytest.MonkeyPatch) -> None:
    tidegauge("new", "lock", "--protocol")
    monkeypatch.chdir(Path("lock").rename(os.fsdecode(b"caf\xe9")))
    design = Path("design.py")
    design.write_text(design.read_text("utf-8").replace("Net().lossy()\n", "Net().lossy().duplicating()\n"), "utf-8")
    assert tidegauge("check", "--workers=1").code == 1
    reports = ("--report=report", "--sarif=gate.sarif", "--junit=gate.xml", "--summary=gate.md", "--json=gate.json")
    assert tidegauge("gate", ".", "--workers=1", *reports).code == 1

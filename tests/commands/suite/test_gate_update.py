"""`gate --update`: what was found takes the place of what was expected, once somebody agrees. Nothing else changes."""

from __future__ import annotations

import fcntl
import os
import pty
import signal
import termios
import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from command_line import shared_cache, started
from gate_specs import (
    BOTH,
    CASES,
    COUNTS,
    ENDLESS,
    FALLING,
    REPORTS,
    by_itself,
    code_of,
    gate,
    require_whole_reports,
    spec_text,
    written,
)

import tidegauge.checker.commands.suite.gate
from tidegauge.checker.commands.suite.gate import load_all, run_gate
from tidegauge.checker.commands.suite.update import rewritten
from tidegauge.checker.spec.search import find_specs
from tidegauge.model.errors import SpecError


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    by_itself(tmp_path, shared_cache(tmp_path_factory), monkeypatch)


MESSY = """\
# The head.
title = 'A spec of the tests'
variant = "published/truncate-to-high-watermark"
invariants = ["LeaderInIsr", "WeakIsr", "StrongIsr"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }   # small

[ expect ]   # facts
"WeakIsr" = {violated=3}    # three?
StrongIsr   =   "holds"   # a hope
LeaderInIsr.violated = 4
counts = { orbits = 1_000, depth = 0x3 } # wrong
"""
MENDED = (
    MESSY.replace("{violated=3}", "{violated=8}")
    .replace('"holds"   # a hope', "{ violated = 9 }   # a hope")
    .replace("1_000", "177")
    .replace("0x3", "12")
    .replace("LeaderInIsr.violated = 4", 'LeaderInIsr = "holds"')
)


@pytest.mark.slow
def test_an_update_keeps_comments_and_layout() -> None:
    text = MESSY.replace("LeaderInIsr.violated = 4", "LeaderInIsr = { violated = 4 }")
    path = written("mine.toml", text.replace("\n", "\r\n"))
    ended = gate("mine.toml", "--update", "--yes", "--output", "new", *REPORTS)
    assert ended.code == 0
    assert '-StrongIsr   =   "holds"   # a hope' in ended.out
    assert "+StrongIsr   =   { violated = 9 }   # a hope" in ended.out
    assert "5 expectations" in ended.out
    assert path.read_bytes().decode() == MENDED.replace("\n", "\r\n")
    assert sorted(each.name for each in Path("new").iterdir()) == ["mine-StrongIsr.json", "mine-WeakIsr.json"]
    assert require_whole_reports()["exit_code"] == 0
    assert gate("mine.toml").code == 0
    again = gate("mine.toml", "--update", "--yes")
    assert (again.code, "nothing" in again.out) == (0, True)


@pytest.mark.slow
def test_what_cannot_be_rewritten_with_care_is_left_alone() -> None:
    path = written("mine.toml", MESSY)
    ended = gate("mine.toml", "--update", "--yes")
    assert ended.code == 2
    assert "mine.toml:10: LeaderInIsr" in ended.err
    assert 'LeaderInIsr = "holds"' in ended.err
    assert path.read_text(encoding="utf-8") == MESSY


@pytest.mark.slow
def test_a_length_in_a_dotted_key_is_rewritten() -> None:
    text = spec_text("WeakIsr.violated = 3 # dotted\n", FALLING)
    written("mine.toml", text)
    assert gate("mine.toml", "--update", "--yes").code == 0
    assert Path("mine.toml").read_text(encoding="utf-8") == text.replace("= 3", "= 8")


@pytest.mark.slow
def test_an_inherited_expectation_is_changed_where_it_stands() -> None:
    base = spec_text(f"WeakIsr = {{ violated = 7 }}\n{COUNTS}orbits = 5_0\n", FALLING)
    written("base.toml", base)
    child = written("child.toml", 'extends = "base.toml"\ntitle = "mine"\n')
    ended = gate("base.toml", "child.toml", "--update", "--yes")
    assert (ended.code, "4 expectations" in ended.out) == (0, True)
    assert Path("base.toml").read_text(encoding="utf-8") == base.replace("7", "8").replace("5_0", "177")
    assert child.read_text(encoding="utf-8") == 'extends = "base.toml"\ntitle = "mine"\n'


OPEN = spec_text("", FALLING, BOTH).partition("\n[expect]")[0]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "written_then"),
    [
        (OPEN, f"{OPEN}\n[expect]\nWeakIsr = {{ violated = 8 }}\nStrongIsr = {{ violated = 9 }}\n"),
        (
            f'{OPEN}\n[expect] # so far\nWeakIsr = "holds"\n',
            f"{OPEN}\n[expect] # so far\nStrongIsr = {{ violated = 9 }}\nWeakIsr = {{ violated = 8 }}\n",
        ),
        (
            f"{OPEN}\n{COUNTS}orbits = 1\n",
            f"{OPEN}\n{COUNTS}orbits = 177\n\n[expect]\nWeakIsr = {{ violated = 8 }}\nStrongIsr = {{ violated = 9 }}\n",
        ),
    ],
    ids=["none", "some", "counts"],
)
def test_the_first_expectations_are_written(text: str, written_then: str) -> None:
    path = written("mine.toml", text)
    assert gate("mine.toml").code == 2
    assert gate("mine.toml", "--update", "--yes").code == 0
    assert path.read_text(encoding="utf-8") == written_then
    assert gate("mine.toml").code == 0


def test_an_expectation_that_has_no_place_is_not_written() -> None:
    path = written("mine.toml", f'expect = {{ WeakIsr = "holds" }}\n{OPEN}')
    before = path.read_text(encoding="utf-8")
    ended = gate("mine.toml", "--update", "--yes")
    assert (ended.code, "--update" in ended.err) == (2, True)
    assert path.read_text(encoding="utf-8") == before


@pytest.mark.slow
def test_two_specs_that_share_a_line_and_differ() -> None:
    written("mine.toml", spec_text(f'WeakIsr = "holds"\n{COUNTS}orbits = 1\n'))
    (loaded,) = load_all(find_specs(["mine.toml"]).specs)
    (judged,) = run_gate([loaded]).specs
    other = replace(judged, counted={"orbits": 2})
    assert [each.new.splitlines()[-1] for each in rewritten([judged, judged])] == ["orbits = 139"]
    with pytest.raises(SpecError, match=r"mine.toml:14: .*orbits"):
        rewritten([judged, other])


@pytest.mark.slow
def test_what_is_inconclusive_is_never_accepted() -> None:
    text = spec_text(f'WeakIsr = "holds"\n{COUNTS}orbits = 1\n', bounds=ENDLESS)
    written("mine.toml", text)
    ended = gate("mine.toml", "--update", "--yes", "--max-states", "1000")
    assert (ended.code, "nothing" in ended.out) == (3, True)
    assert Path("mine.toml").read_text(encoding="utf-8") == text


@pytest.mark.slow
def test_witnesses_and_idle_actions_are_left_to_the_author() -> None:
    text = CASES["witness-not-reached"].text.replace('"holds"', "{ violated = 3 }")
    written("mine.toml", text)
    ended = gate("mine.toml", "--update", "--yes")
    assert ended.code == 1
    assert Path("mine.toml").read_text(encoding="utf-8") == text.replace("{ violated = 3 }", '"holds"')


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "code", "steps"), [("y\n", 0, "8"), ("n\n", 1, "7"), ("\x03", 1, "7")])
def test_on_a_terminal_it_asks(answer: str, code: int, steps: str) -> None:
    written("mine.toml", spec_text("WeakIsr = { violated = 7 }\n", FALLING))
    ours, theirs = pty.openpty()
    streams = {"stdin": theirs, "stdout": theirs, "stderr": theirs}
    with started("gate", "mine.toml", "--update", "--quiet", **streams, preexec_fn=_at_the_terminal) as process:
        os.close(theirs)
        shown = ""
        while "Write this? [y/N]" not in shown:
            shown += os.read(ours, 4096).decode()
        assert "+WeakIsr = { violated = 8 }" in shown
        time.sleep(0.5)  # a Ctrl-C in the very moment before it reads would be noticed with the next key only
        os.write(ours, answer.encode())
        assert code_of(process) == code
    os.close(ours)
    assert f"violated = {steps}" in Path("mine.toml").read_text(encoding="utf-8")


def _at_the_terminal() -> None:
    """In a session of its own, with the terminal as its own: Ctrl-C becomes a signal."""
    os.setsid()
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    fcntl.ioctl(0, termios.TIOCSCTTY, 0)


@pytest.mark.slow
def test_a_file_that_changed_meanwhile_is_not_written(monkeypatch: pytest.MonkeyPatch) -> None:
    path = written("mine.toml", spec_text("WeakIsr = { violated = 7 }\n", FALLING))
    honest = tidegauge.checker.commands.suite.gate.run_gate
    changed = path.read_text(encoding="utf-8").replace("7", "6")

    def slow(*given: Any) -> Any:
        found = honest(*given)
        written("mine.toml", changed)
        return found

    monkeypatch.setattr("tidegauge.checker.cli.gate.run_gate", slow)
    ended = gate("mine.toml", "--update", "--yes")
    assert (ended.code, "changed" in ended.err) == (2, True)
    assert path.read_text(encoding="utf-8") == changed

"""No name or text in a spec makes a command write outside the requested place."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from command_line import elsewhere, shared_cache, tidegauge
from gate_specs import FALLING, spec_text

SPEC = spec_text("WeakIsr = { violated = 8 }\n", FALLING, head='source = "/tmp/source"\nnotes = "$HOME/notes"')
OWN = '''\
from tidegauge.model.language import Bool, action, invariant, protocol


@action
def set_it(state):
    state.it = True


def never(state):
    """It stays false."""
    return ~state.it


never.__name__ = "../../never"


def made():
    return protocol("../../made", variables={"it": Bool()}, actions=[set_it], invariants=[invariant(never)])
'''


@pytest.fixture
def desk(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The working directory, two folders deep, so that what goes astray is found."""
    here = tmp_path / "one" / "two"
    here.mkdir(parents=True)
    elsewhere(here, shared_cache(tmp_path_factory), monkeypatch)
    return tmp_path


def test_a_pipe_is_written_to_and_stays(desk: Path) -> None:
    """As /dev/null does, whoever runs this."""
    pipe = desk / "pipe"
    os.mkfifo(pipe)
    reading = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    try:
        assert tidegauge("export", "kip-279-WeakIsr", "--format", "mermaid", "--output", str(pipe)).code == 0
        assert os.read(reading, 15) == b"sequenceDiagram"
    finally:
        os.close(reading)
    assert pipe.is_fifo()


def test_what_else_goes_to_a_stream_stays(desk: Path) -> None:
    """Even if it is a file."""
    path = desk / "all.txt"
    with path.open("w", encoding="utf-8") as file:
        file.write("before\n")
        file.flush()
        stream = f"/dev/fd/{file.fileno()}"
        assert tidegauge("export", "kip-279-WeakIsr", "--format", "mermaid", "--output", stream).code == 0
        file.write("after\n")
    lines = path.read_text(encoding="utf-8").splitlines()
    assert (lines[:2], lines[-1]) == (["before", "sequenceDiagram"], "after")


def test_a_link_may_lead_to_a_folder_that_is_still_missing(desk: Path) -> None:
    (desk / "link.json").symlink_to("missing/result.json")
    assert tidegauge("check", "kip-320", "--replicas", "2", "--json", str(desk / "link.json")).code == 0
    assert (desk / "missing" / "result.json").read_text(encoding="utf-8").startswith("{")


def test_a_link_stays_one(desk: Path) -> None:
    link, target = desk / "link.svg", desk / "target.svg"
    target.touch()
    link.symlink_to(target)
    assert tidegauge("export", "kip-279-WeakIsr", "--output", str(link)).code == 0
    assert link.is_symlink()
    assert target.read_text(encoding="utf-8").startswith("<svg")


def files(folder: Path) -> set[str]:
    return {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.parametrize(
    "name", ["..toml", "...toml", "a\\b.toml", "a:b.toml", "a\nb.toml", "~.toml", "%2e%2e%2fb.toml"]
)
def test_whatever_a_spec_is_called(desk: Path, name: str) -> None:
    spec = Path("specs") / name
    spec.parent.mkdir()
    spec.write_text(SPEC.replace('title = "', 'title = "../../'), encoding="utf-8")
    before = files(desk)
    assert tidegauge("check", str(spec), "--output", "out").code == 1
    assert tidegauge("compare", str(spec), str(spec), "--output", "out", "--report", "report").code == 0
    made = files(desk) - before
    assert made
    assert {path.split("/")[2] for path in made} == {"out", "report"}
    assert {path.replace("/out/specs/", "/out/").count("/") for path in made} == {3}


def test_whatever_a_protocol_calls_its_properties(desk: Path) -> None:
    Path("mine.py").write_text(OWN, encoding="utf-8")
    Path("mine.toml").write_text(
        'title = "t"\nprotocol = "mine.py:made"\ninvariants = ["../../never"]\n', encoding="utf-8"
    )
    before = files(desk)
    assert tidegauge("check", "mine.toml", "--output", "out").code == 1
    assert files(desk) - before == {"one/two/out/mine-never-c9e3.json"}

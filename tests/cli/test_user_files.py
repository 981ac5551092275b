"""A command deletes or replaces only what it wrote, or a file that the user names as its output."""

import subprocess
import sys
import tempfile
from multiprocessing import Pipe
from pathlib import Path

import pytest
from command_line import SMALL, tidegauge
from gate_specs import written
from source_tree import ROOT

from tidegauge.checker.base import cache
from tidegauge.checker.cli import gate
from tidegauge.checker.core.search.explore.cluster import proxy
from tidegauge.checker.report.folder import read_report

pytestmark = pytest.mark.required

FAILING = ("published/truncate-to-high-watermark", *SMALL, "--workers=1")
SEARCH = ("check", "published/kip-320", *SMALL, "--workers=1", "--method=search")
DISKS = ROOT / "tests/data/disk"
REPORTS = ("--junit=out/j.xml", "--sarif=out/s.sarif", "--summary=out/s.md", "--json=out/g.json")
GATE = ("gate", "lock", "--workers=1", "--report=out", *REPORTS)
#: Each command, and the command that follows it if that is another.
COMMANDS = {
    "check": [("check", *FAILING)],
    "gate": [GATE],
    "compare": [("compare", *FAILING, "--report=out")],
    "gate-after-compare": [("compare", *FAILING, "--report=out"), GATE],
    "assess": [("assess", "--kafka=3.9", "--quick", "--require=power-loss", "--workers=1", "--report=out")],
    "disk": [("disk", str(DISKS / "last-known-leader"), "--report=out")],
    "tla": [("show", "published/kip-320", "--format=tla", "-o", "out")],
    "testgen": [("testgen", "lock", "-o", "out", "--steps=20", "--driver=python")],
    "checkpoint": [(*SEARCH, "--checkpoint=out", "--max-states=20"), (*SEARCH, "--resume=out")],
    "scratch": [(*SEARCH, "--scratch=out")],
}
USER_NAMES = ("notes.md", "mine.html", "mine.json", "mine.svg", "frontier-notes", "drafts/a.txt", ".hidden/a.txt")


@pytest.fixture(autouse=True)
def _project(request):
    request.getfixturevalue("elsewhere")
    assert tidegauge("new", "lock", "--protocol").code == 0
    Path("out").mkdir()


def list_files(folder):
    return [path for path in Path(folder).rglob("*") if path.is_file()]


def add_user_files():
    """Put files and folders into every folder, and a copy beside each page and picture. Return their contents."""
    copies = {
        path.with_stem(f"{path.stem}-v1"): path.read_bytes()
        for path in list_files("out")
        if path.suffix in (".html", ".svg")
    }
    folders = [Path(), *(path for path in Path().rglob("*") if path.is_dir() and not path.is_symlink())]
    contents = copies | {folder / name: b"mine" for folder in folders for name in USER_NAMES}
    for path, content in contents.items():
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
    return contents


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
def test_a_command_keeps_the_users_files(name, tmp_path, monkeypatch):
    Path("temporary").mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "temporary"))
    first = tidegauge(*COMMANDS[name][0])
    assert first.code in (0, 1, 3), first.err
    if Path("out/index.html").exists():  # a later report removes only the files that this one is known to have
        assert {*read_report(Path("out"))} >= {path.name for path in Path("out").glob("*.html")}
    contents = add_user_files()
    second = tidegauge(*COMMANDS[name][-1])
    assert second.code in (0, 1), second.err
    assert {path: path.read_bytes() for path in contents} == contents


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "pattern", "code"),
    [
        ("check", "tidegauge-out/*.json", 2),
        ("gate", "out/lock.html", 0),
        ("gate", "out/index.html", 2),
        ("compare", "out/published*.html", 2),
        ("disk", "out/*.svg", 2),
        ("disk", "out/elect*.json", 2),
        ("tla", "out/*.tla", 2),
        ("tla", "out/*.cfg", 2),
        ("testgen", "out/*.itf.json", 2),
    ],
)
def test_a_users_file_stays_if_it_has_the_name_that_a_command_chooses(name, pattern, code):
    tidegauge(*COMMANDS[name][0])
    path = min(Path().glob(pattern))
    path.write_text("mine", encoding="utf-8")
    assert tidegauge(*COMMANDS[name][0]).code == code
    assert path.read_text("utf-8") == "mine"


@pytest.mark.slow
def test_a_report_of_disk_leaves_no_earlier_election_or_picture():
    tidegauge(*COMMANDS["disk"][0])
    assert {path.suffix for path in list_files("out")} == {".html", ".json", ".svg"}
    for folder in ("out", "fresh"):
        tidegauge("disk", str(DISKS / "diverged"), f"--report={folder}")
    earlier, fresh = ({path.name: path.read_bytes() for path in list_files(folder)} for folder in ("out", "fresh"))
    assert earlier == fresh


def test_a_full_cache_keeps_the_users_files(tmp_path, monkeypatch):
    store = cache.Cache(tmp_path / "out")
    store.store("kind", cache.key_of("first"), b"entry")
    contents = add_user_files() | {written(f"out/kind/{cache.key_of('mine')}", "mine"): b"mine"}
    monkeypatch.setattr(cache, "_MAX_CACHE_BYTES", 0)
    store._trim(tmp_path / "out")
    assert store.load("kind", cache.key_of("first")) is None
    assert {path: path.read_bytes() for path in contents} == contents


def test_the_proxy_removes_only_the_folder_that_it_was_given():
    """Python takes the next of its candidates if `TMPDIR` is gone. Here that is `TEMP`, so that /tmp is not at risk."""
    notes = written("out/notes.md", "mine")
    written("private/file", "")
    written("engine.py", "def serve(connection, where): pass\n")
    environment = {"TMPDIR": "gone", "TEMP": str(Path("out").resolve()), "PYTHONPATH": str(ROOT)}
    connection, _ = Pipe()
    arguments = ["engine", "local", str(connection.fileno()), "private"]
    command = [sys.executable, "-c", f"from {proxy.__name__} import begin; begin()", *arguments]
    subprocess.run(command, env=environment, pass_fds=[connection.fileno()], check=True)
    assert notes.exists()
    assert not Path("private").exists()


@pytest.mark.slow
def test_a_killed_gate_leaves_no_earlier_pass(monkeypatch):
    """A gate that is killed leaves what is there while it loads its specs."""
    texts = {}

    def load_all(*arguments, load=gate.load_all, **keywords):
        texts.update((path.name, path.read_text("utf-8")) for path in list_files("out"))
        return load(*arguments, **keywords)

    assert tidegauge(*GATE).code == 0
    assert len(list_files("out")) == len(REPORTS) + 2
    monkeypatch.setattr(gate, "load_all", load_all)
    assert tidegauge(*GATE).code == 0
    assert texts.keys() == {"index.html"}
    assert "PASSED" not in texts["index.html"]


@pytest.mark.parametrize("option", ["--junit", "--sarif", "--summary", "--json"])
def test_a_gate_that_writes_no_report_keeps_a_file_that_is_none(option):
    notes = written("notes.md", "# PASSED: my review\n")
    assert tidegauge("gate", "out", option, "notes.md").code == 2
    assert notes.exists()

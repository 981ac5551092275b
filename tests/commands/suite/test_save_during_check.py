"""No verdict rests on two versions of a file."""

import os
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT
from unjudged import check

from tidegauge.checker import library
from tidegauge.checker.base.processes import side_by_side
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.cli import gate as gate_command
from tidegauge.checker.commands.suite import gate
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import load as loading
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.seen import saved_meanwhile, snapshot
from tidegauge.model.sources import read_once
from tidegauge.model.user_code import content

pytestmark = pytest.mark.usefixtures("elsewhere")

POLICIES = ROOT / "tests/data/policies"
IDLE = ["unfence_and_elect", "fetch_out_of_range"]
SAVED = """
extends = "strong/policy-kip-279"
invariants = ["Agreement"]
reachable = []
method = "search"
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }
features = { truncation = "policy.py" }
"""


def own(text):
    Path("own.toml").write_text(text)
    return load_spec(Path("own.toml"))


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_file_that_is_saved_meanwhile_leaves_the_result_open(command, monkeypatch):
    def save_first(*arguments):
        Path("policy.py").write_text(f"{policy}\n# saved")
        return out_of_reach(*arguments)

    Path("policy.py").write_text(policy := (POLICIES / "rewritten.py").read_text())
    spec = own(SAVED)

    def verdict():
        return (check(spec) if command == "check" else gate.check_one(spec, DEFAULTS).result.outcome).verdict

    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", "cache")
    monkeypatch.setattr("tidegauge.checker.decide.outcome.bounded.out_of_reach", save_first)
    assert [verdict(), verdict()] == [Verdict.INCONCLUSIVE, Verdict.HOLDS]


@pytest.mark.slow
@pytest.mark.parametrize(("stage", "line"), [("_check_specs", "#"), ("_run_proofs", "def (")], ids=["valid", "broken"])
def test_a_save_after_a_stage_of_the_gate_is_no_pass_and_no_update(stage, line, monkeypatch):
    def then_save(*arguments):
        found = original(*arguments)
        Path("policy.py").write_text(f"{policy}\n{line}")
        return found

    Path("policy.py").write_text(policy := (POLICIES / "rewritten.py").read_text())
    own(text := f"{SAVED}expect = {{ Agreement = {{ violated = 3 }} }}")
    original = getattr(gate, stage)
    monkeypatch.setattr(gate, stage, then_save)
    assert tidegauge("gate", "own.toml", "--update", "--yes").code == 3
    assert Path("own.toml").read_text() == text


def save(name, line="# saved"):
    """As a tool does that keeps the modification time."""
    before = Path(name).stat()
    Path(name).write_text(f"{Path(name).read_text()}\n{line}")
    os.utime(name, ns=(before.st_atime_ns, before.st_mtime_ns))


def save_after(monkeypatch, module, function, name):
    original = getattr(module, function)

    def then_save(*arguments, **named):
        found = original(*arguments, **named)
        save(name)
        return found

    monkeypatch.setattr(module, function, then_save)


def project():
    Path("policy.py").write_text((POLICIES / "rewritten.py").read_text())
    Path("own.toml").write_text(f'{SAVED}never_enabled = {IDLE}\nexpect.Agreement = "not exercised"')


@pytest.mark.slow("gate")
@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_spec_that_is_saved_while_it_loads_is_no_pass(command, monkeypatch):
    project()
    save_after(monkeypatch, loading, "load_document", "own.toml")
    ended = tidegauge(command, "own.toml")
    assert ended.code == (3 if command == "gate" else 1)  # only a gate accepts that Agreement is not exercised
    assert "own.toml changed" in ended.unwrapped


@pytest.mark.slow
@pytest.mark.parametrize("name", ["own.toml", "policy.py"])
def test_an_update_leaves_alone_what_was_saved_after_the_gate(name, monkeypatch):
    project()
    Path("own.toml").write_text(text := f"{SAVED}expect = {{ Agreement = {{ violated = 3 }} }}")
    save_after(monkeypatch, gate_command, "rewritten", name)
    assert tidegauge("gate", "own.toml", "--update", "--yes").code == 2
    assert Path("own.toml").read_text() == text + "\n# saved" * (name == "own.toml")


def test_the_next_call_sees_a_saved_file():
    project()
    assert library.check("own.toml").properties["Agreement"] is Verdict.HOLDS
    save("policy.py", "def (")
    with pytest.raises(library.TidegaugeError):
        library.check("own.toml")


def test_a_snapshot_has_one_version_under_every_name():
    Path("real.py").write_text("old")
    Path("link.py").symlink_to("real.py")
    with snapshot():
        assert read_once(Path("link.py")) == b"old"
        Path("link.py").unlink()
        for name in ("link.py", "real.py"):
            Path(name).write_text("new")
        assert {read_once(Path("link.py")), read_once(Path("real.py"))} == {b"old"}
    assert read_once(Path("real.py")) == b"new"


def test_a_worker_has_the_snapshot_and_reports_what_else_it_read():
    named, other, found = Path("named.py"), Path("other.py"), []
    for path in (named, other):
        path.write_text("old")
    with snapshot():
        read_once(named)
        named.write_text("new")
        side_by_side(
            content, [(named, None), (other, None)], lambda: False, lambda _, e: found.append(e.value), limit=1
        )
        named.write_text("old")
        assert (found, saved_meanwhile([])) == ([b"old", b"old"], "")
        other.write_text("new")
        assert "other.py" in saved_meanwhile([])


@pytest.mark.parametrize(
    ("first", "encoding", "end"),
    [
        ("\f", "utf-8", "\n"),
        ("# a\u2028b\x85", "utf-8-sig", "\r\n"),
        ("# coding: latin-1", "latin-1", "\r"),
        ("#", "utf-16", "\r\n"),
    ],
)
def test_a_quoted_line_is_the_one_that_python_read(first, encoding, end):
    Path("own.py").write_bytes(f"{first}{end}name = 'é'{end}".encode(encoding))
    with snapshot():
        assert SourceLocation("own.py", 2).source() == "name = 'é'"
        Path("own.py").write_text("\nsaved")
        assert SourceLocation("own.py", 2).source() == "name = 'é'"

"""fc8fc837 merged the ISR messages that bypass a mechanism. Such a design is now refused, but its files still open."""

import json
import tarfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge import load_trace

pytestmark = pytest.mark.slow


@pytest.fixture(params=["fix", "whole"])
def name(request, elsewhere, fresh_machines):  # noqa: ARG001
    """`fix` is a spec with the mechanism, and `whole` a custom protocol that passes it to `kafka()`."""
    with tarfile.open(ROOT / "tests/data/releases/fc8fc837/merged-steps.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(members=[member for member in archive if member.name.startswith((request.param, "fix.py"))])
    return request.param


def read(file):
    return json.loads(Path(file).read_bytes())


def test_a_new_check_is_refused(name):
    ended = tidegauge("check", f"{name}.toml", "--workers=1")
    assert ended.code == 2
    assert "membership.admits" in ended.err


def test_its_trace_opens_whole(name):
    trace = load_trace(f"{name}-trace.json", f"{name}.toml")
    trace.save("again.json")
    assert not trace.stored.warning
    assert read("again.json") == read(f"{name}-trace.json")


@pytest.mark.parametrize("command", ["replay", "explain"])
def test_a_command_opens_its_trace(name, command):
    assert tidegauge(command, f"{name}-trace.json", f"--spec={name}.toml").code == 0


def test_its_checkpoint_resumes_to_the_result_of_the_release(name):
    marks = Path(f"{name}-kept/marks").read_bytes()
    ended = tidegauge("check", f"{name}.toml", f"--resume={name}-kept", "--no-reductions", "--workers=1", "--json=-")
    result, released = json.loads(ended.out), read(f"{name}-result.json")
    assert ended.code == 1
    assert result["explored"]["distinct"] == released["explored"]["distinct"]
    assert result["merged_steps"] == released["merged_steps"]
    assert marks
    assert Path(f"{name}-kept/marks").read_bytes().startswith(marks), "it started again"

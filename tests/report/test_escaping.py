"""Control characters in users' names and texts never reach a terminal or a CI log raw."""

import json
import re
from pathlib import Path

import pytest
from command_line import tidegauge
from gate_specs import annotations_of, sarif_of, written

pytestmark = pytest.mark.usefixtures("elsewhere")

ODD = "x\x1b[2J\x9b\r\nINJECTED"
PROTOCOL = f"""
from tidegauge.model.language import *

@action(describe=lambda before, after: "ISR {{A, B}} " + {ODD!r})
def start(state):
    state.on = True

@invariant
def off(state):
    {ODD!r}
    return ~state.on

def make():
    return protocol("lamp", variables={{"on": Bool()}}, actions=[start], invariants=[off])
"""
SPEC = 'title = "t"\nprotocol = "p.py:make"\ninvariants = ["Off"]\n[expect]\nOff = "holds"\n'


@pytest.fixture(autouse=True)
def project(elsewhere):  # noqa: ARG001
    written("p.py", PROTOCOL)
    written(f"{ODD}.toml", SPEC)


def assert_escaped(text):
    assert "INJECTED" in text
    assert not re.search("\x1b\\[2J|\x9b|\r(?!\x1b)|\nINJECTED", text), repr(text)


@pytest.mark.slow("arguments3-1-1", "arguments4-0-")
@pytest.mark.parametrize("colour", ["", "1"])
@pytest.mark.parametrize(
    ("arguments", "code"),
    [
        (("check", f"{ODD}.toml"), 1),
        (("check", f"{ODD}.toml", "--json", "-"), 1),
        (("compare", f"{ODD}.toml"), 1),
        (("gate", ".", "--annotations", "github"), 1),
        (("gate", ".", "--update", "--yes"), 0),
        (("replay", f"{ODD}.json"), 2),
        (("list", "a", ODD), 2),
    ],
)
def test_commands(arguments, code, colour, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", colour)
    monkeypatch.setenv("COLUMNS", "120")
    ended = tidegauge(*arguments)
    assert ended.code == code, ended
    assert_escaped(ended.out + ended.err)


def test_reports_of_the_gate():
    written("pyproject.toml", "[project]\n")
    reports = ("--sarif", "sarif", "--junit", "junit", "--summary", "summary", "--json", "json")
    ended = tidegauge("gate", ".", "--annotations", "github", *reports)
    assert len(annotations_of(ended.out)) == 1
    assert json.loads(Path("json").read_bytes())["specs"][0]["spec"] == ODD
    for text in (ended.out, Path("summary").read_text(encoding="utf-8")):
        assert_escaped(text)
        assert "pyproject.toml" in text
    assert_escaped(Path("junit").read_text(encoding="utf-8"))
    [result] = sarif_of(Path("sarif").read_text(encoding="utf-8"))["runs"][0]["results"]
    [step] = result["codeFlows"][0]["threadFlows"][0]["locations"]
    assert step["location"]["message"]["text"].startswith("ISR {{A, B}} ")

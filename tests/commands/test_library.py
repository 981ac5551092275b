"""`import tidegauge`: a check as a function, and what it finds as plain values."""

from __future__ import annotations

import base64
import json
import re
from pathlib import Path
from typing import Any

import notebooks
import pytest
from command_line import tidegauge as command
from loaded_modules import newly_loaded
from source_tree import ROOT

import tidegauge
from tidegauge.checker import library
from tidegauge.checker.base.verdict import Stopped
from tidegauge.model.language import Protocol, Range, action, invariant, protocol

SMALL = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
VIOLATES = "published/truncate-to-high-watermark"
NOTEBOOK = ROOT / "docs/notebook.ipynb"


pytestmark = pytest.mark.usefixtures("elsewhere")


def test_importing_it_costs_nothing() -> None:
    loaded = {name for name in newly_loaded("import tidegauge") if name.startswith("tidegauge.")}
    assert loaded == {
        *("tidegauge.checker", "tidegauge.checker.migrations", "tidegauge.checker.migrations.imports"),
        *("tidegauge.model", "tidegauge.model.internal", "tidegauge.model.internal.switches"),
    }
    assert "tidegauge.checker.library" in newly_loaded("import tidegauge\ntidegauge.check")


def test_it_has_what_the_library_has() -> None:
    assert tidegauge.__all__ == library.__all__
    assert all(getattr(tidegauge, name) is getattr(library, name) for name in library.__all__)
    with pytest.raises(AttributeError, match="module 'tidegauge' has no attribute 'chek'"):
        getattr(tidegauge, "chek")  # noqa: B009  # for the type checker there is no such name either


def test_it_finds_what_the_command_finds() -> None:
    found = tidegauge.check(VIOLATES, bounds=SMALL)
    bounds = [part for name, value in SMALL.items() for part in (f"--{name.replace('_', '-')}", str(value))]
    ended = command("check", VIOLATES, *bounds, "--json", "-")
    document = json.loads(ended.out)
    assert (found.verdict, found.holds) == (tidegauge.Verdict.VIOLATED, False)
    assert (found.states, found.depth) == (document["explored"]["distinct"], document["explored"]["depth"])
    assert found.reached == document["witnesses"]
    for name, verdict in found.properties.items():
        assert verdict.value == document["invariants"][name]["verdict"]
    stored = json.loads(Path(document["invariants"]["WeakIsr"]["trace"]).read_text(encoding="utf-8"))
    trace = found.traces["WeakIsr"]
    assert list(trace.states) == stored["states"]
    assert [{"action": step.action, "parameters": step.parameters} for step in trace.steps] == stored["steps"]
    assert tidegauge.load_trace(document["invariants"]["WeakIsr"]["trace"]) == trace
    assert str(trace).startswith(f"WeakIsr is violated in {VIOLATES}, in 8 steps.")


def test_questions_and_limits() -> None:
    asked = tidegauge.check(
        "published/kip-320", bounds=SMALL, reach=["state.next_record == 1", "state.next_record == 2"]
    )
    assert asked.reached == {"state.next_record == 1": 3, "state.next_record == 2": None}
    assert (asked.verdict, list(asked.traces)) == (tidegauge.Verdict.VIOLATED, ["state.next_record == 1"])
    shallow = tidegauge.check("published/kip-320", bounds=SMALL, never="state.next_record > 1", depth=2)
    assert shallow.verdict is tidegauge.Verdict.INCONCLUSIVE
    assert [Stopped.DEPTH.text in each for each in shallow.reasons] == [True]
    with pytest.raises(tidegauge.TidegaugeError, match="Did you mean 'published/kip-320'"):
        tidegauge.check("published/kip-302")


@action
def up(state: Any) -> None:
    state.level = state.level + 1


@invariant
def is_low(state: Any) -> Any:
    """<script>alert("never")</script>"""
    return state.level < 2


def lift() -> Protocol:
    return protocol("<b>lift</b>", variables={"level": Range(0, 2)}, actions=[up], invariants=[is_low])


def test_a_protocol_written_a_moment_ago() -> None:
    found = tidegauge.check(lift())
    assert [step.action for step in found.traces["IsLow"].steps] == ["up", "up"]
    assert found.traces["IsLow"].states == ({"level": 0}, {"level": 1}, {"level": 2})
    assert tidegauge.check(lift(), never="state.level == 1").traces["never(state.level == 1)"].steps


# Pictures


def test_a_notebook_shows_the_picture_that_export_draws() -> None:
    trace = tidegauge.check(VIOLATES, bounds=SMALL, invariants=["WeakIsr"]).traces["WeakIsr"]
    pictures = re.findall(r'src="data:image/svg\+xml;base64,([^"]+)"', trace._repr_html_())
    assert [base64.b64decode(each).decode() for each in pictures] == [trace.to("svg")]
    trace.save("story.svg")
    assert Path("story.svg").read_text(encoding="utf-8") == trace.to("svg")
    with pytest.raises(tidegauge.TidegaugeError, match="End it with"):
        trace.save("story")


def test_names_are_never_markup() -> None:
    shown = tidegauge.check(lift())._repr_html_()
    assert "<b>lift" not in shown
    assert "<script" not in shown


@pytest.mark.slow
def test_the_notebook_gives_what_it_shows(request: pytest.FixtureRequest) -> None:
    shown = notebooks.read(NOTEBOOK)
    today = notebooks.with_output(shown, NOTEBOOK.name)
    if request.config.getoption("update_snapshots"):
        notebooks.write(NOTEBOOK, today)
        shown = notebooks.read(NOTEBOOK)
    assert today == shown, "make accept, then read the difference"

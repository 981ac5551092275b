"""A stored step that today's rules do not give is shown as unconfirmed, and its trace is never evidence.

`test_released_harsher_traces.py` checks that each recorded trace opens whole.
"""

import json
import shutil
import tarfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT
from typed_edits import SMALL

from tidegauge import load_trace
from tidegauge.checker.commands.export.project import last_counterexample
from tidegauge.checker.core.trace.trace_file import load, load_within, render
from tidegauge.checker.spec import Known, load_spec
from tidegauge.model.errors import UndecidedTraceError

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

SPEC, TRACE = Path("mine/machine.toml"), Path("mine/trace.json")


def unpack(name):
    """Write a recorded project to `mine/`, and return its trace's document."""
    with tarfile.open(ROOT / "tests/data/releases/16069db5/files.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall("release")
    shutil.copytree(f"release/harsher/{name}", "mine")
    return json.loads(TRACE.read_bytes())


def open_trace():
    return load(TRACE, Known(load_spec(SPEC)))


def forge_a_loss():
    """Let the guessed step of a recorded trace erase every log. Return the document, with the unedited machine."""
    document = unpack("lost-response")
    shutil.copy(ROOT / "model/machines/small.py", "mine/machine.py")
    SPEC.write_text(f'protocol = "machine.py"\nprogress = []\n{SMALL}\n')
    number = next(number for number, step in enumerate(document["steps"]) if "__" in step["action"])
    document["steps"] = document["steps"][: number + 1]
    document["states"] = [*document["states"][: number + 1], document["states"][-1]]
    TRACE.write_text(json.dumps(document))
    return document


def test_a_guessed_step_that_is_lost_today_too_is_confirmed():
    unpack("lost-response")
    assert open_trace().is_confirmed


@pytest.mark.required
def test_a_step_that_the_design_lacks_is_shown_and_stays_unconfirmed():
    document = forge_a_loss()
    stored = open_trace()
    assert not stored.is_confirmed
    assert [step.sentence.startswith("Unconfirmed") for step in load_trace(TRACE, SPEC).steps][-2:] == [False, True]
    TRACE.write_text(render(stored.trace, stored.spec))
    assert json.loads(TRACE.read_bytes())["states"] == document["states"]
    assert not open_trace().is_confirmed


def test_a_check_cannot_load_such_a_trace():
    forge_a_loss()
    spec = load_spec(SPEC)
    with pytest.raises(UndecidedTraceError):
        load_within(TRACE, spec, spec.full_protocol())


def test_as_the_last_counterexample_it_is_shown_and_decides_nothing():
    forge_a_loss()
    Path("tidegauge-out/mine").mkdir(parents=True)
    shutil.copy(TRACE, "tidegauge-out/mine/machine-Durability.json")
    assert last_counterexample(load_spec(SPEC))
    assert tidegauge("replay", "mine").code == 3
    explained = tidegauge("explain", "mine")
    assert explained.code == 0
    assert "unconfirmed" in explained.err
    result = json.loads(tidegauge("check", "mine", "--workers=1", "--json=-").out)
    assert result["invariants"]["Durability"]["verdict"] == "holds"


def test_a_step_that_is_guessed_twice_keeps_both_effects():
    document = forge_a_loss()
    document["steps"].append(document["steps"][-1])
    document["states"].insert(-1, document["states"][0])
    TRACE.write_text(json.dumps(document))
    stored = open_trace()
    assert json.loads(render(stored.trace, stored.spec))["states"] == document["states"]


def test_a_design_with_other_variables_leaves_the_trace_undecided():
    unpack("lost-message")
    machine = SPEC.with_suffix(".py")
    machine.write_text(machine.read_text().replace("    up: bool\n", "    up: bool\n    added: bool\n"))
    with pytest.raises(UndecidedTraceError):
        open_trace()


def test_only_a_trace_with_a_guessing_bound_may_have_such_a_step():
    document = forge_a_loss()
    document["bounds"] = {name: size for name, size in document["bounds"].items() if " " not in name}
    TRACE.write_text(json.dumps(document))
    with pytest.raises(UndecidedTraceError):
        open_trace()

"""A stored run of a machine's harsher or lowered version still opens with the project that it was found in.

Its bounds name that version by phrases, and it may have steps that the checker has added. Both are a format.
"""

import json
import tarfile
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from source_tree import ROOT

pytestmark = pytest.mark.usefixtures("elsewhere")

RESPONSES = "with lost responses"
MESSAGES = "with lost messages within actions"
#: The phrases among the bounds of each trace, and the added steps that it takes.
TRACES = {
    "lost-response": ({RESPONSES}, {"fetch_record__lost_response"}),
    "lost-message": ({MESSAGES}, {"admit__lost_message"}),
    "second-lost-message": ({MESSAGES}, {"fetch_record__lost_message2"}),
    "high-watermark": ({"with a high watermark that a crash lowers"}, {"crash__lower_high_watermark"}),
    "log-start": ({"with a log start that a crash lowers"}, {"crash__lower_log_start"}),
    "unassigned": ({"with crashes that no unassigned broker blocks"}, set()),
    "kept-position": ({"with positions that outlive a restart", RESPONSES}, {"fetch_record__lost_response"}),
    "kept-request": ({"with ISR requests that outlive a crash"}, set()),
    "outdated-view": ({"with ISR requests from an outdated view"}, {"propose_shrink__refused"}),
    "extra-message": ({"extra messages per pair"}, set()),
    "lowered": ({"100 read as"}, set()),
    "lowered-lost-response": ({"100 read as", RESPONSES}, {"fetch_record__lost_response"}),
}
#: Today's lost messages give no step with the name and the effect that these traces have guessed.
UNCONFIRMED = ("lost-message", "second-lost-message")
#: Today's faults for these shortcuts have other formulas, so the model's hash differs although the states do not.
RESTATED = ("high-watermark", "log-start")


@pytest.fixture(scope="module")
def projects(tmp_path_factory):
    folder = tmp_path_factory.mktemp("release")
    with tarfile.open(ROOT / "tests/data/releases/16069db5/files.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)
    return folder / "harsher"


def test_the_record_has_a_trace_for_each_phrase_and_kind_of_step(projects):
    assert {path.name for path in projects.iterdir()} == {*TRACES}
    for name, (phrases, actions) in TRACES.items():
        stored = json.loads((projects / name / "trace.json").read_bytes())
        schema("trace").validate(stored)
        assert {bound for bound in stored["bounds"] if " " in bound} == phrases
        assert {step["action"] for step in stored["steps"] if "__" in step["action"]} == actions


@pytest.mark.slow
@pytest.mark.required("lost-response", "second-lost-message")
@pytest.mark.parametrize("name", TRACES)
def test_a_trace_replays_explains_and_exports(projects, name):
    stored = json.loads((projects / name / "trace.json").read_bytes())
    arguments = str(projects / name / "trace.json"), "--spec", str(projects / name / "machine.toml")

    replayed = tidegauge("replay", *arguments)
    assert replayed.code == (3 if name in UNCONFIRMED else 0)
    is_guessed = not TRACES[name][0].isdisjoint((RESPONSES, MESSAGES))
    if name in RESTATED:
        (warning,) = replayed.err.splitlines()
        assert "its steps still apply" in warning
    else:
        assert is_guessed or not replayed.err

    explained = tidegauge("explain", *arguments)
    assert explained.code == 0, explained.err
    assert stored["invariant"] in explained.out
    assert ("unconfirmed" in explained.err) == (name in UNCONFIRMED)
    assert [phrase for phrase in TRACES[name][0] if phrase not in explained.unwrapped] == []

    for extension in ("json", "itf.json", "svg", "dot", "html"):
        exported = tidegauge("export", *arguments, "-o", f"again.{extension}")
        assert exported.code == 0, exported.err
    again = json.loads(Path("again.json").read_bytes())
    for key in ("bounds", "invariant", "steps", "states"):
        assert again[key] == stored[key]
    has_other_hash = again["model_hash"] != stored["model_hash"]
    assert is_guessed or has_other_hash == (name in RESTATED)

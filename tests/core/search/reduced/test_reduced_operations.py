"""Reductions with delayed responses, writes to disk and reassignment, and checkpoints that are older."""

import json
import zipfile
from dataclasses import replace
from pathlib import Path

import pytest
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.reductions import stage
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

ON = Options(method="search", reduce_above=300, workers=1)
SMALL = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 3, "min_insync": 1}
LONG = SMALL | {"log_size": 2, "records": 2, "epochs": 2}
LATE = {"fetch_answers": "may-be-late"}
#: What is refuted wherever a deposed leader goes on with separate messages.
OF_DEPOSED = {"late_steps", "deposed_leaders", "deposed_positions"}


def kafka(features, bounds):
    """Late fetches multiply the unreduced states, and the released checkpoints below have them."""
    fewer = {"fetch_requests": "arrive"} if "reassignment" not in features else {}
    return load_spec("releases/kafka-4.4-fixed").changed(bounds, features | fewer)


def results(outcome):
    assert outcome.explored.complete
    return {each.name: (each.verdict.value, each.steps) for each in outcome.invariants}, outcome.witnesses


@pytest.mark.slow
@pytest.mark.parametrize(
    ("features", "bounds", "dropped"),
    [
        pytest.param({"checkpoint": "periodic"}, SMALL, set(), id="checkpoint"),
        pytest.param(LATE | {"response_records": "several"}, LONG, set(), id="responses"),
        pytest.param(LATE | {"answer_fencing": "none"}, SMALL, set(), id="unfenced-responses"),
        pytest.param(LATE | {"retention": "delete"}, SMALL, set(), id="responses-and-retention"),
        pytest.param({"flush": "background", "page_cache": "survives"}, SMALL, set(), id="flush"),
        pytest.param({"flush": "before-it-counts"}, LONG, set(), id="flush-first"),
        pytest.param({"reassignment": "fenced"}, SMALL | {"crashes": 0}, OF_DEPOSED, id="removal"),
    ],
)
def test_they_are_proved_and_change_no_result(features, bounds, dropped):
    spec = kafka(features, bounds)
    on, off = check(spec, ON), check(spec, replace(ON, reductions=False))
    assert {each.name for each in on.reductions if each.finding is not Finding.PROVED} == dropped
    assert results(on) == results(off)
    assert on.never_enabled == off.never_enabled
    assert on.explored.distinct < off.explored.distinct


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name"),
    [
        ("2d996a79", "flush-one-epoch"),
        *(("2d996a79", n) for n in ("responses", "checkpoint", "flush", "reassignment")),
        *(("4490167", n) for n in ("flush", "reassignment")),  # it records no reductions
    ],
)
def test_a_released_checkpoint_resumes_with_its_reductions(release, name):
    with zipfile.ZipFile(ROOT / f"tests/data/releases/{release}/revised-reductions.zip") as archive:
        archive.extractall(members=[each for each in archive.namelist() if each.startswith(f"{name}/")])
    search, expected = (json.loads(Path(name, file).read_bytes()) for file in ("search.json", "result.json"))
    folder = Path(name, "kept")
    marks = (folder / "marks").read_bytes()
    spec = load_spec(search["spec"]).changed(search["bounds"], search["features"])
    outcome = check(spec, Options(**search["options"], resume=folder))
    verdicts = {name: (each["verdict"], each["steps"]) for name, each in expected["invariants"].items()}
    assert results(outcome) == (verdicts, expected["witnesses"])
    counts = ("distinct", "generated", "depth")
    assert [getattr(outcome.explored, key) for key in counts] == [expected["explored"][key] for key in counts]
    assert marks
    assert (folder / "marks").read_bytes().startswith(marks), "it started again"


@pytest.mark.slow
def test_a_new_checkpoint_keeps_its_reductions_when_more_can_be_proved(monkeypatch):
    spec, folder = kafka({"checkpoint": "periodic"}, SMALL), Path("kept")
    declared = stage._declared_reductions

    def fewer(*given):
        found = declared(*given)
        return replace(found, normalisers=tuple(each for each in found.normalisers if each.name != "old_positions"))

    with monkeypatch.context() as patch:
        patch.setattr(stage, "_declared_reductions", fewer)
        expected = check(spec, ON)
        assert check(spec, replace(ON, checkpoint=folder, max_states=1000)).explored.stopped is Stopped.MAX_STATES
    resumed = check(spec, replace(ON, resume=folder))
    used = {each.name for each in resumed.reductions if each.is_used}
    assert used & {"old_views_and_saves", "old_positions"} == {"old_views_and_saves"}
    assert (results(resumed), resumed.explored.distinct) == (results(expected), expected.explored.distinct)

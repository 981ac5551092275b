"""A query keeps the dialect in which it was stored. fc8fc837 tried the explicit dialect first, where None is -1."""

import json
import tarfile
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from source_tree import ROOT

from tidegauge import load_trace

QUERY = "(state.last == -1) & (state.total == 40)"
CHECK = ("check", "option.toml", "--never", QUERY, "--workers=1", "--no-reductions")


@pytest.fixture(autouse=True)
def _record(elsewhere):  # noqa: ARG001
    with tarfile.open(ROOT / "tests/data/releases/fc8fc837/explicit-query.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall()


def read(name):
    return json.loads(Path(name).read_bytes())


def test_a_released_trace_opens_whole_and_is_saved_in_its_dialect():
    trace = load_trace("option-trace.json", "option.toml")
    trace.save("again.json")
    assert not trace.stored.warning
    assert read("again.json") == read("option-trace.json")


def test_a_released_checkpoint_resumes_in_its_dialect_however_often():
    assert tidegauge(*CHECK, "--resume=option-kept", "--depth=8").code == 3
    ended = tidegauge(*CHECK, "--resume=option-kept", "--json=-")
    assert ended.code == 1
    assert json.loads(ended.out)["explored"]["distinct"] == read("option-result.json")["explored"]["distinct"]


def test_a_new_checkpoint_resumes_as_plain_python():
    assert tidegauge(*CHECK, "--checkpoint=kept", "--depth=5").code == 3
    ended = tidegauge(*CHECK, "--resume=kept", "--json=-")
    assert json.loads(ended.out)["invariants"][f"never({QUERY})"]["verdict"] == "holds"


def test_a_new_trace_opens_as_plain_python():
    assert tidegauge("check", "option.toml", "--reach", "state.last != -1", "--workers=1").code == 0
    (path,) = Path("tidegauge-out").glob("option-state*.json")
    schema("trace").validate(read(path))
    assert load_trace(path, "option.toml").states == ({"total": 0, "last": None},)

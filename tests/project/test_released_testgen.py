"""Suites and `[testgen]` of 7978ee96 still work. Which runs a suite has is free to change."""

import json
import shutil
import tarfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT


@pytest.fixture(autouse=True)
def unpack_release(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(ROOT / "tests/data/releases/7978ee96/files.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall()


def read_suite(folder):
    return [json.loads(path.read_bytes()) for path in sorted(Path(folder).glob("*.itf.json"))]


def list_steps(suite):
    return [state for trace in suite for state in trace["states"][1:]]


def collect_fields(value, path=""):
    """Return the path and the type of every part of a JSON value."""
    fields = {(path, type(value))}
    if isinstance(value, dict):
        for key, part in value.items():
            fields |= collect_fields(part, f"{path}/{key}")
    elif isinstance(value, list):
        for part in value:
            fields |= collect_fields(part, f"{path}[]")
    return fields


def generate_suite(project, *options):
    ended = tidegauge("testgen", project, "-o", f"{project}/traces", *options)
    assert ended.code == 0, ended
    return read_suite(f"{project}/traces")


@pytest.mark.parametrize("project", ["projects/journal", "machines/testgen"])
def test_a_released_suite_is_replaced_whole(project):
    shutil.move(f"{project}/traces", "suite")
    assert len(read_suite("suite")) > 1
    assert tidegauge("testgen", "projects/journal", "-o", "suite", "--steps=1").code == 0
    assert len(list_steps(read_suite("suite"))) == 1


def test_the_files_of_a_suite_only_gain_fields():
    released = read_suite("projects/journal/traces")
    current = generate_suite("projects/journal", "--steps=500")
    assert collect_fields(released) - collect_fields(current) == set()
    assert set(released[0]["vars"]) <= set(current[0]["vars"])
    assert released[0]["#meta"]["varTypes"].items() <= current[0]["#meta"]["varTypes"].items()
    assert {step["#meta"].get("refused") for step in list_steps(current)} == {None, "true"}


@pytest.mark.slow
def test_a_released_table_still_shapes_the_suite_of_a_machine():
    released_start = read_suite("machines/testgen/traces")[0]["states"][0]
    bounds = ("--replicas=2", "--log-size=1", "--records=1", "--epochs=2")
    current = generate_suite("machines/testgen", "--steps=500", *bounds)
    assert collect_fields(released_start) - collect_fields(current[0]["states"][0]) == set()
    steps = list_steps(current)
    assert "advance_high_watermark" not in {step["mbt::actionTaken"] for step in steps}
    assert "leader_replays_partition" not in {step["mbt::actionTaken"] for step in steps if "refused" in step["#meta"]}

"""A damaged checkpoint gives the undamaged result or names the damage, and checkpoints of releases resume."""

import json
import os
import random
import shutil
import zipfile
from collections import Counter
from pathlib import Path

import pytest
from command_line import tidegauge
from search_findings import expected, findings
from small_systems import PlainSearch, counters
from source_tree import ROOT

from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import Limits
from tidegauge.checker.core.search.explore.disk import checkpoint, columns
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
from tidegauge.checker.core.search.explore.threads import sharded_store
from tidegauge.model.errors import UsageError

IDENTITY = {"version": "2", "model": "counters", "symmetry": "none"}
DAMAGES = {
    "flip": lambda data, at, rng: data[:at] + bytes([data[at] ^ 1 << rng.randrange(8)]) + data[at + 1 :],
    "zero": lambda data, at, _: data[:at] + bytes(512) + data[at + 512 :],
    "noise": lambda data, at, rng: data[:at] + rng.randbytes(24) + data[at + 24 :],
    "truncate": lambda data, at, _: data[:at],
    "drop": lambda data, at, _: data[:at] + data[at + 24 :],
    "repeat": lambda data, at, _: data[: at + 24] + data[at:],
    "rotate": lambda data, at, _: data[at:] + data[:at],
    "delete": None,
}


@pytest.fixture(autouse=True)
def _small_files_and_a_mark_for_every_level(monkeypatch):
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(sharded_store, "ROUND", 2000)
    monkeypatch.setattr(sharded_store, "SHARDS_IN_FILES", 3)
    monkeypatch.setattr(checkpoint, "MARK_SECONDS", 0)
    monkeypatch.setattr(checkpoint, "MARK_SHARE", float("inf"))
    monkeypatch.setattr(columns, "STEP", 4096)
    monkeypatch.setattr(columns.Column, "sync", lambda _: None)
    monkeypatch.setattr(os, "fsync", lambda _: None)


@pytest.mark.slow
def test_200_damages(tmp_path):
    system, whole, copy = counters(3, 6), tmp_path / "whole", tmp_path / "copy"
    system.explored(storage=Checkpoint(whole, IDENTITY, resume=False), limits=Limits(max_states=250))
    right, rng, ends = expected(PlainSearch(system)), random.Random(0), Counter()
    for _ in range(200):
        shutil.copytree(whole, copy)
        path, kind = rng.choice(sorted(copy.iterdir())), rng.choice(list(DAMAGES))
        data = path.read_bytes()
        path.unlink()
        if DAMAGES[kind]:
            path.write_bytes(DAMAGES[kind](data, rng.randrange(len(data.rstrip(b"\0")) or 1), rng))
        try:
            is_right = findings(system.explored(storage=Checkpoint(copy, IDENTITY, resume=True))) == right
            ends["resumed"] += 1
        except UsageError as error:
            is_right = f" {path.name} " in error.what
            ends["refused"] += 1
        assert is_right, (path.name, kind)
        shutil.rmtree(copy)
    assert min(ends["resumed"], ends["refused"]) > 40


def test_files_of_another_search_are_refused(tmp_path):
    counters(3, 6).explored(storage=Checkpoint(tmp_path / "one", IDENTITY, resume=False))
    other = IDENTITY | {"model": "other"}
    Checkpoint(tmp_path / "other", other, resume=False)
    shutil.copy(tmp_path / "other/identity", tmp_path / "one")
    with pytest.raises(UsageError, match="damaged"):
        Checkpoint(tmp_path / "one", other, resume=True)


# Written by that release with these options and --max-states 1500, with a mark at every level.
RELEASED = ROOT / "tests/data/releases/8675894/checkpoint.zip"
RESUME = ("check", "published/kip-279", "--log-size", "1", "--workers", "1", "--resume", "kept", "--json", "-")


@pytest.fixture
def released(elsewhere):  # noqa: ARG001
    with zipfile.ZipFile(RELEASED) as archive:
        archive.extractall()
    return json.loads(Path("result.json").read_bytes())


@pytest.mark.slow
def test_a_released_checkpoint_resumes_twice(released):
    marks = Path("kept/marks").read_bytes()
    assert tidegauge(*RESUME, "--max-states", "4000").code in (1, 3)
    assert Path("kept/marks").read_bytes().startswith(marks)
    found = json.loads(tidegauge(*RESUME).out)
    for key in ("distinct", "generated", "depth"):
        assert found["explored"][key] == released["explored"][key]


@pytest.mark.usefixtures("released")
def test_a_damaged_frontier_of_a_released_checkpoint_is_named():
    for path in Path("kept").glob("frontier-*"):
        path.write_bytes(bytes(64) + path.read_bytes()[64:])
    ended = tidegauge(*RESUME)
    assert (ended.code, "frontier-" in ended.err) == (2, True)

"""Assumptions about the operating system and Ray, tested against stand-ins."""

import mmap
import tempfile
from pathlib import Path

import psutil
import pytest

from tidegauge.checker import limits
from tidegauge.checker.explore.cluster.proxy import carried
from tidegauge.model.errors import MissingError

RAY = """
import pathlib, socket, sys
exceptions = sys.modules[__name__]
sys.modules.update(dict.fromkeys(["ray.exceptions", "ray.util", "ray.util.scheduling_strategies"], exceptions))
RayError = RayTaskError = NodeAffinitySchedulingStrategy = LookupError

def init(_temp_dir, **settings):
    folder = pathlib.Path(_temp_dir, "session_2026-01-01_00-00-00_000000_4194304", "sockets")
    folder.mkdir(parents=True)
    socket.socket(socket.AF_UNIX).bind(str(folder / "plasma_store"))
    raise RuntimeError("bound in " + _temp_dir)

def shutdown():
    pass
"""


def started(version, folder, monkeypatch):
    (folder / "ray.py").write_text(f"{RAY}\n__version__ = {version!r}\n")
    monkeypatch.syspath_prepend(folder)
    with pytest.raises(MissingError) as raised, carried("tidegauge.checker.explore.cluster.ray_actors", "2"):
        pass
    return raised.value.what


def test_sockets_fit_with_a_long_tmpdir_and_are_removed(tmp_path, monkeypatch):
    long = tmp_path / ("x" * 120)
    long.mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(long))
    _, bound, folder = started("2.59.0", tmp_path, monkeypatch).partition("bound in ")
    assert bound
    assert (Path(folder).exists(), list(long.iterdir())) == (False, [])


def test_a_ray_without_default_authentication_is_refused(tmp_path, monkeypatch):
    assert "2.58.1" in started("2.58.1", tmp_path, monkeypatch)


def test_without_proc_there_is_a_limit_and_memory_is_not_the_peak(tmp_path, monkeypatch):
    monkeypatch.setattr(limits, "Path", lambda _: tmp_path / "absent")
    assert limits.resident_memory() < limits.most_memory() < psutil.virtual_memory().total
    with mmap.mmap(-1, 2**26) as area:
        area[:: mmap.PAGESIZE] = b"x" * (2**26 // mmap.PAGESIZE)
        peak = limits.resident_memory()
    assert limits.resident_memory() < peak - 2**25

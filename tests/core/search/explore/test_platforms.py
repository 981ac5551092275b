"""Assumptions about the operating system and Ray, tested against stand-ins."""

import json
import mmap
import os
import tempfile
from pathlib import Path

import psutil
import pytest

from tidegauge.checker.base import limits
from tidegauge.checker.core.search.explore.cluster.proxy import carried
from tidegauge.model.errors import MissingError

RAY = """
import json, os, pathlib, socket, sys
ON_IMPORT = dict(os.environ)
exceptions = sys.modules[__name__]
sys.modules.update(dict.fromkeys(["ray.exceptions", "ray.util", "ray.util.scheduling_strategies"], exceptions))
RayError = RayTaskError = NodeAffinitySchedulingStrategy = LookupError

def init(_temp_dir=None, **settings):
    has_config = pathlib.Path("~/ray_bootstrap_config.yaml").expanduser().is_file()
    seen = {"on_import": ON_IMPORT, "on_init": dict(os.environ), "has_config": has_config, **settings}
    for moment in ("on_import", "on_init"):
        seen[moment] = {name: value for name, value in seen[moment].items() if name in WATCHED}
    pathlib.Path(__file__).with_name("seen.json").write_text(json.dumps(seen))
    if _temp_dir is None:
        raise ConnectionError("nothing to join")
    folder = pathlib.Path(_temp_dir, "session_2026-01-01_00-00-00_000000_4194304", "sockets")
    folder.mkdir(parents=True)
    socket.socket(socket.AF_UNIX).bind(str(folder / "plasma_store"))
    raise RuntimeError("bound in " + _temp_dir)

def shutdown():
    pass
"""


LOOPBACK = "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"
#: A user's settings, each of which would let a new cluster contact something.
OPEN = {
    "RAY_USAGE_STATS_ENABLED": "1",
    "RAY_USAGE_STATS_REPORT_URL": "http://localhost/usage",
    "TPU_VISIBLE_CHIPS": "0",
    LOOPBACK: "1",
}


def started(version, folder, monkeypatch, where="2"):
    (folder / "ray.py").write_text(f"{RAY}\n__version__ = {version!r}\nWATCHED = {[*OPEN, 'HOME']}\n")
    monkeypatch.syspath_prepend(folder)
    with (
        pytest.raises(MissingError) as raised,
        carried("tidegauge.checker.core.search.explore.cluster.ray_actors", where),
    ):
        pass
    return raised.value.what


def test_sockets_fit_with_a_long_tmpdir_and_are_removed(tmp_path, monkeypatch):
    long = tmp_path / ("x" * 120)
    long.mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(long))
    _, bound, folder = started("2.59.0", tmp_path, monkeypatch).partition("bound in ")
    assert bound
    assert (Path(folder).exists(), list(long.iterdir())) == (False, [])


@pytest.mark.parametrize("where", ["2", "local"])
def test_a_ray_without_default_authentication_is_refused(where, tmp_path, monkeypatch):
    assert "2.58.1" in started("2.58.1", tmp_path, monkeypatch, where)


def seen_by_ray(where, address, folder, monkeypatch):
    for name, value in (OPEN | {"RAY_ADDRESS": address}).items():
        monkeypatch.setenv(name, value)
    started("2.61.0", folder, monkeypatch, where)
    return json.loads((folder / "seen.json").read_text())


@pytest.mark.parametrize(
    ("where", "address", "cores"), [("2", "", 2), ("local", "", None), ("local", "auto", None), ("auto", "local", None)]
)
def test_a_new_cluster_is_set_up_to_contact_nothing(where, address, cores, tmp_path, monkeypatch):
    seen = seen_by_ray(where, address, tmp_path, monkeypatch)
    assert (seen["address"], seen["num_cpus"], seen["include_dashboard"]) == ("local", cores, False)
    assert (seen["has_config"], seen["on_import"][LOOPBACK]) == (True, "0")
    assert [seen["on_init"][name] for name in OPEN] == ["0", "", "", "0"]


@pytest.mark.parametrize(("where", "address"), [("auto", ""), ("auto", "2"), ("ray://localhost", "local")])
def test_a_cluster_is_joined_in_the_users_environment(where, address, tmp_path, monkeypatch):
    """The token is in the user's home."""
    monkeypatch.setenv("HOME", str(tmp_path))
    seen = seen_by_ray(where, address, tmp_path, monkeypatch)
    assert (seen["address"], seen["on_init"]) == (where, OPEN | {"HOME": os.environ["HOME"]})


def test_without_proc_there_is_a_limit_and_memory_is_not_the_peak(tmp_path, monkeypatch):
    monkeypatch.setattr(limits, "Path", lambda _: tmp_path / "absent")
    assert limits.resident_memory() < limits.most_memory() < psutil.virtual_memory().total
    with mmap.mmap(-1, 2**26) as area:
        area[:: mmap.PAGESIZE] = b"x" * (2**26 // mmap.PAGESIZE)
        peak = limits.resident_memory()
    assert limits.resident_memory() < peak - 2**25

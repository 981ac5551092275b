"""Disks that are really full, files that may not grow, places where nobody may write: each ends with a sentence, and
what was marked before is gone on with."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from command_line import CommandExit, driven, elsewhere, tidegauge
from outcomes import timeless

VIOLATES = ("check", "published/truncate-to-high-watermark", "--log-size", "1", "--epochs", "3")

#: A small search does as a large one: it has its states in files from the start, and marks every level.
AS_IF_LARGE = """
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.disk import columns
from tidegauge.checker.core.search.explore.threads import sharded_store
breadth_first.WORTH_SHARING, sharded_store.ROUND, sharded_store.SHARDS_IN_FILES = 0, 500, 2
checkpoint.MARK_SECONDS, checkpoint.MARK_SHARE, columns.STEP = 0, float("inf"), 4096
"""
FULL = "The search is not complete: the disk is full."

#: Root gives up what it may do beyond others: to write where the folder's mode says no.
AS_ANYBODY = """
import ctypes
if os.geteuid() == 0:
    version, none = (ctypes.c_uint32 * 2)(0x20080522, 0), (ctypes.c_uint32 * 6)()
    assert ctypes.CDLL(None).capset(version, none) == 0
"""


@pytest.fixture(name="cache", scope="module")
def _cache(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("cache")


@pytest.fixture(name="whole", scope="module")
def _whole(cache: Path, tmp_path_factory: pytest.TempPathFactory) -> str:
    """What the search says if nothing is in its way."""
    with pytest.MonkeyPatch.context() as patch:
        elsewhere(tmp_path_factory.mktemp("whole"), cache, patch)
        return timeless(as_if_large("--scratch", ".", "--json", "-").out)


@pytest.fixture(autouse=True)
def _at_home(whole: str, cache: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In a folder of its own. The machine code is in the cache, where files that may not grow could not bring it."""
    assert whole
    elsewhere(tmp_path, cache, monkeypatch)


def as_if_large(*options: str, change: str = "") -> CommandExit:
    return driven(AS_IF_LARGE + change, *VIOLATES, *options)


def require_reported(ended: CommandExit) -> None:
    """That the disk is full, and nothing else went wrong."""
    assert (ended.code, FULL in ended.unwrapped) in {(3, True), (1, True)}, ended
    assert not ended.err


def mounted(folder: Path, size: str, *options: str) -> bool:
    """Whether a disk of a size could be put there, or given that size."""
    command = ["mount", "-t", "tmpfs", "-o", ",".join([f"size={size}", *options]), "tmpfs", str(folder)]
    try:
        return subprocess.run(command, capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False


@pytest.fixture(name="small_disk")
def _small_disk(tmp_path: Path) -> Iterator[Path]:
    """A disk of a few pages."""
    folder = tmp_path / "disk"
    folder.mkdir()
    if not mounted(folder, "200k"):
        pytest.skip("privileges: cannot mount a file system")
    yield folder
    subprocess.run(["umount", str(folder)], check=True)


@pytest.mark.slow
def test_a_full_disk_is_reported_and_the_search_resumes_once_there_is_space(small_disk: Path, whole: str) -> None:
    require_reported(as_if_large("--checkpoint", str(small_disk / "kept")))
    marks = (small_disk / "kept" / "marks").read_bytes().count(b"\n")
    assert marks > 1
    assert mounted(small_disk, "64m", "remount")
    ended = as_if_large("--resume", str(small_disk / "kept"), "--json", "-")
    assert (ended.code, timeless(ended.out)) == (1, whole)


@pytest.mark.slow
def test_so_it_is_with_scratch(small_disk: Path) -> None:
    require_reported(as_if_large("--scratch", str(small_disk)))
    assert not list(small_disk.iterdir())


@pytest.mark.slow
def test_a_disk_that_is_full_from_the_start_is_a_mistake(small_disk: Path) -> None:
    with pytest.raises(OSError, match="No space left"):
        (small_disk / "other").write_bytes(bytes(2**20))
    for option in ("--scratch", "--checkpoint"):
        ended = as_if_large(option, str(small_disk / "kept" if option == "--checkpoint" else small_disk))
        assert (ended.code, "No space left on device" in ended.err, ended.err.count("\n")) == (2, True, 1), ended


@pytest.mark.slow
@pytest.mark.parametrize("most", [2**13, 2**16])
def test_files_that_may_not_grow_are_a_full_disk(most: int, whole: str) -> None:
    """As `ulimit -f` has it."""
    limit = f"import resource\nresource.setrlimit(resource.RLIMIT_FSIZE, ({most}, resource.RLIM_INFINITY))\n"
    require_reported(as_if_large("--checkpoint", "kept", change=limit))
    ended = as_if_large("--resume", "kept", "--json", "-")
    assert (ended.code, timeless(ended.out)) == (1, whole)


@pytest.mark.parametrize("option", ["--scratch", "--checkpoint", "--resume"])
@pytest.mark.parametrize("place", ["/proc/kept", "/sys/kept", "file/kept", "file"])
def test_where_nobody_may_write_there_is_a_sentence(place: str, option: str, tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    ended = tidegauge(*VIOLATES, option, place)
    assert (ended.code, ended.err.count("\n"), f" {place}" in ended.err) == (2, 1, True), ended


@pytest.mark.slow
@pytest.mark.parametrize("mode", [0o000, 0o500])
def test_a_locked_folder_is_a_mistake_and_goes_on_once_it_is_open(mode: int, whole: str, tmp_path: Path) -> None:
    as_if_large("--checkpoint", "kept", "--max-states", "2000")
    assert (tmp_path / "kept" / "marks").read_bytes()
    (tmp_path / "kept" / "marks").chmod(0o400)
    (tmp_path / "kept").chmod(mode)
    for option, place in (("--resume", "kept"), ("--checkpoint", "kept/new"), ("--scratch", "kept")):
        ended = as_if_large(option, place, change=AS_ANYBODY)
        is_named = place in ended.err and "Permission denied" in ended.err
        assert (ended.code, is_named, ended.err.count("\n")) == (2, True, 1), ended
    (tmp_path / "kept").chmod(0o700)
    (tmp_path / "kept" / "marks").chmod(0o600)
    ended = as_if_large("--resume", "kept", "--json", "-")
    assert (ended.code, timeless(ended.out)) == (1, whole)


def test_nor_on_a_disk_that_can_only_be_read(small_disk: Path) -> None:
    assert mounted(small_disk, "200k", "remount", "ro")
    for option in ("--scratch", "--checkpoint", "--resume"):
        ended = tidegauge(*VIOLATES, option, str(small_disk / "kept" if option != "--scratch" else small_disk))
        assert (ended.code, ended.err.count("\n")) == (2, 1), ended

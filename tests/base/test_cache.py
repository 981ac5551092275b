"""The cache never gets in the way: whatever is wrong with it, entries are absent and nothing is raised."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from source_tree import ROOT, imports, modules

from tidegauge.checker.base import cache as caching
from tidegauge.checker.base.cache import NO_CACHE, Cache, imported_sources, key_of, source_hash, user_cache


def test_a_version_is_that_of_the_copy_which_python_imports(tmp_path, monkeypatch):
    (tmp_path / "python_sat-99.dist-info").mkdir()
    (tmp_path / "python_sat-99.dist-info/METADATA").write_text("Name: python-sat\nVersion: 99\n", encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    assert caching.version_of.__wrapped__("python-sat") == "99"


def test_what_was_stored_is_found(tmp_path: Path) -> None:
    cache = Cache(tmp_path / "not" / "there" / "yet")
    assert cache.load("proof", "key") is None
    cache.store("proof", "key", b"content")
    cache.store("proof", "empty", b"")
    assert (cache.load("proof", "key"), cache.load("proof", "empty")) == (b"content", b"")
    assert cache.load("native", "key") is None
    assert sorted(path.name for path in (cache.directory or tmp_path).rglob("*")) == ["empty", "key", "proof"]


def test_the_last_content_counts(tmp_path: Path) -> None:
    cache = Cache(tmp_path)
    cache.store("proof", "key", b"old")
    cache.store("proof", "key", b"new")
    assert cache.load("proof", "key") == b"new"


@pytest.mark.parametrize("damage", [b"", b"short", b"\0" * 40])
def test_a_damaged_entry_is_absent(tmp_path: Path, damage: bytes) -> None:
    cache = Cache(tmp_path)
    cache.store("proof", "key", b"content")
    (tmp_path / "proof" / "key").write_bytes(damage)
    assert cache.load("proof", "key") is None


def test_an_entry_cut_short_is_absent(tmp_path: Path) -> None:
    cache = Cache(tmp_path)
    cache.store("proof", "key", b"content")
    entry = tmp_path / "proof" / "key"
    entry.write_bytes(entry.read_bytes()[:-1])
    assert cache.load("proof", "key") is None


def test_a_file_where_the_directory_should_be(tmp_path: Path) -> None:
    (tmp_path / "cache").write_text("a file")
    cache = Cache(tmp_path / "cache")
    cache.store("proof", "key", b"content")
    assert cache.load("proof", "key") is None


def test_a_directory_where_the_entry_should_be(tmp_path: Path) -> None:
    (tmp_path / "proof" / "key").mkdir(parents=True)
    cache = Cache(tmp_path)
    cache.store("proof", "key", b"content")
    assert cache.load("proof", "key") is None
    assert [path.name for path in (tmp_path / "proof").iterdir()] == ["key"], "nothing half-written is left"


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="no named pipes here")
def test_a_pipe_where_the_entry_should_be(tmp_path: Path) -> None:
    (tmp_path / "proof").mkdir()
    os.mkfifo(tmp_path / "proof" / "key")
    assert Cache(tmp_path).load("proof", "key") is None


def test_a_read_only_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Not by permissions: those do not bind a superuser, who may be the one running the tests."""

    def refuse(*_: object, **__: object) -> None:
        raise OSError(30, "Read-only file system")

    cache = Cache(tmp_path)
    cache.store("proof", "old", b"content")
    monkeypatch.setattr("tempfile.mkstemp", refuse)
    cache.store("proof", "new", b"content")
    assert (cache.load("proof", "old"), cache.load("proof", "new")) == (b"content", None)


def test_a_full_disk_leaves_nothing_behind(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object, **__: object) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Path, "replace", refuse)
    Cache(tmp_path).store("proof", "key", b"content")
    assert list((tmp_path / "proof").iterdir()) == []


def test_an_entry_is_for_its_owner_alone(tmp_path: Path) -> None:
    """Machine code is run as it is found, so nobody else may write it, whatever the umask says."""
    Cache(tmp_path).store("code", "key", b"content")
    assert (tmp_path / "code" / "key").stat().st_mode & 0o777 == 0o600


def test_no_cache_keeps_nothing() -> None:
    NO_CACHE.store("proof", "key", b"content")
    assert NO_CACHE.load("proof", "key") is None


def test_where_the_users_cache_is(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", "")
    monkeypatch.setenv("XDG_CACHE_HOME", "relative")
    assert user_cache().directory == tmp_path / ".cache" / "tidegauge"
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "xdg"))
    assert user_cache().directory == tmp_path / "xdg" / "tidegauge"
    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", str(tmp_path / "mine"))
    assert user_cache().directory == tmp_path / "mine"


def test_keys_depend_on_each_part() -> None:
    keys = [key_of(), key_of(""), key_of("ab"), key_of("a", "b"), key_of("b", "a"), key_of("ab", "")]
    assert len(set(keys)) == len(keys)
    assert key_of("a", "b") == key_of("a", "b")


def test_another_process_in_another_folder_has_the_same_source_hash(tmp_path: Path) -> None:
    command = [sys.executable, "-c", f"from {source_hash.__module__} import source_hash; print(source_hash())"]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTHONHASHSEED": "1"}
    assert subprocess.check_output(command, cwd=tmp_path, env=environment, text=True).strip() == source_hash()


@pytest.mark.slow
def test_a_code_hash_covers_every_import_and_not_the_reports() -> None:
    makers = [name for name, path in modules().items() if "code_hash(__name__)" in path.read_text(encoding="utf-8")]
    assert makers
    for maker in (*makers, *(name for name in modules() if name.endswith("kernels"))):
        covered = imported_sources(maker).keys()
        needed = {each.target for each in imports() if each.importer in covered and each.target in modules()}
        assert {name for name in needed if ".study" not in name} <= covered
        assert not [name for name in covered if ".report." in name]


def test_beyond_the_limit_the_oldest_entries_go_and_nothing_else(tmp_path, monkeypatch):
    kept, keys = Cache(tmp_path / "cache"), [key_of(str(number)) for number in range(6)]
    for age, key in enumerate(keys[1:], start=1):
        kept.store("kind", key, b"proved")
        os.utime(tmp_path / "cache/kind" / key, (100 - age,) * 2)
    Cache(tmp_path).store("outside", keys[0], b"proved")
    (tmp_path / "cache/link").symlink_to(tmp_path / "outside")
    others = [tmp_path / "cache/kind" / name for name in ("kafka.jar", key_of("a download"))]
    for path in others:
        path.write_bytes(bytes(100_000))
    for path in (others := [*others, tmp_path / "outside" / keys[0]]):
        os.utime(path, (1, 1))
    monkeypatch.setattr("tidegauge.checker.base.cache._MAX_CACHE_BYTES", 3 * 4096)
    monkeypatch.setattr("tidegauge.checker.base.cache._BYTES_BETWEEN_TRIMS", 1)
    kept.store("kind", keys[0], b"proved")
    assert [key for key in keys if kept.load("kind", key)] == keys[:3]
    assert all(path.exists() for path in others)

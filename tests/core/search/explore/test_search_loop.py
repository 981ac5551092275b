"""The search loop's machine code: made once, kept, and made again when what was kept is not to be trusted."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import llvmlite.binding as llvm
import pytest
from small_systems import counters
from source_tree import ROOT

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.search.compile import toolchain
from tidegauge.checker.core.search.explore.breadth_first import explore
from tidegauge.checker.core.search.explore.core import search_loop as module
from tidegauge.checker.core.search.explore.core.loop_ir import loop_ir
from tidegauge.checker.core.search.explore.core.search_loop import CACHE_KIND, compiled, search_loop


def loaded_anew(cache: Cache, monkeypatch: pytest.MonkeyPatch) -> int:
    """Load the loop for one word as a new process would; how often it was compiled for that."""
    compilations: list[int] = []

    def counted(module: str, words: int) -> str:
        compilations.append(words)
        return loop_ir(module, words)

    monkeypatch.setattr(module, "loop_ir", counted)
    search_loop.cache_clear()
    found = explore(counters(1, 9).functions, [(0,)], cache=cache)
    assert (found.distinct, found.depth) == (10, 10)
    return len(compilations)


def output_of_a_new_process(program: str, cache: Path, **environment: str) -> list[str]:
    path = os.pathsep.join((str(ROOT), str(ROOT / "tests/support")))
    settings = {**os.environ, "TIDEGAUGE_CACHE_DIR": str(cache), "PYTHONPATH": path, **environment}
    ended = subprocess.run([sys.executable, "-c", program], env=settings, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout.split()


def test_it_is_compiled_once_and_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    cache = Cache(tmp_path)
    assert [loaded_anew(cache, monkeypatch) for _ in range(2)] == [1, 0]
    assert len(list((tmp_path / CACHE_KIND).iterdir())) == 1


def test_it_is_compiled_without_a_place_to_keep_it(monkeypatch: pytest.MonkeyPatch) -> None:
    assert loaded_anew(NO_CACHE, monkeypatch) == 1


def test_a_damaged_one_is_compiled_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    cache = Cache(tmp_path)
    assert loaded_anew(cache, monkeypatch) == 1
    (entry,) = (tmp_path / CACHE_KIND).iterdir()
    entry.write_bytes(entry.read_bytes()[:-1])
    assert [loaded_anew(cache, monkeypatch) for _ in range(2)] == [1, 0]


@pytest.mark.parametrize("part", ["code_hash", "machine"])
def test_one_made_elsewhere_is_not_used(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, part: str) -> None:
    cache = Cache(tmp_path)
    assert loaded_anew(cache, monkeypatch) == 1
    monkeypatch.setattr(toolchain if part == "machine" else module, part, lambda *_: "another")
    assert loaded_anew(cache, monkeypatch) == 1


@pytest.mark.slow
def test_the_translator_is_needed_once_at_most(tmp_path: Path) -> None:
    program = (
        "import sys; from tidegauge.checker.core.search.explore.core.search_loop import search_loop\n"
        "from tidegauge.checker.base.cache import user_cache\n"
        "search_loop(2, user_cache()); print(any('.translator' in name for name in sys.modules))"
    )
    assert [output_of_a_new_process(program, tmp_path) for _ in range(2)] == [["True"], ["False"]]


@pytest.mark.slow
def test_every_process_makes_the_same(tmp_path: Path) -> None:
    """No address of the process that compiled it, and nothing that depends on the hash seed."""
    program = (
        "import hashlib; from tidegauge.checker.core.search.explore.core.search_loop import compiled\n"
        "print(hashlib.sha256(compiled(2)).hexdigest())"
    )
    first, second = (output_of_a_new_process(program, tmp_path, PYTHONHASHSEED=seed) for seed in ("1", "2"))
    assert first == second


def test_it_refers_to_nothing_outside_itself() -> None:
    names = {name for name in symbols(compiled(3)) if not name.startswith(".")}
    assert names == {"advance", "move", "<string>"}  # the last is what LLVM calls a module made from text


def symbols(content: bytes) -> list[str]:
    """The names in an object file's table of names; skips where it is no ELF file."""
    for section in llvm.ObjectFileRef.from_data(content).sections():
        if section.name() == b".strtab":
            return [name.decode() for name in section.data().split(b"\0") if name]
    pytest.skip("no ELF file")

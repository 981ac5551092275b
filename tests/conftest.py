"""What tests share: a folder to work in, and a browser. How long random tests may take is not asked, since that depends
on the machine; garbage is looked for as seldom as by the command; more staged protocols are kept, as many tests ask
for the same; and the many processes that tests start may keep what Python compiles."""

from __future__ import annotations

import gc
import os
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path

import command_line
import pytest
from browser import Browser, running_browser
from hypothesis import settings
from loopback import pytest_runtest_setup  # noqa: F401  # a hook
from required_tests import pytest_addoption, pytest_configure  # noqa: F401  # hooks
from slow import pytest_collection_modifyitems, pytest_ignore_collect  # noqa: F401  # hooks
from source_tree import ROOT

from tidegauge.checker._base.cache import user_cache
from tidegauge.checker._kafka.machine import original
from tidegauge.checker.cli import WORTH_COLLECTING
from tidegauge.model.kafka._staging import build

gc.set_threshold(WORTH_COLLECTING)
build.staged_once = lru_cache(maxsize=500)(build._assemble_and_stage)
original._stage_original = lru_cache(maxsize=100)(original._stage_original.__wrapped__)
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# CI takes the second one, through the Makefile's EXAMPLES.
# Hypothesis's own defaults depend on the variable CI. These settings are the same everywhere.
for profile, examples in (("ordinary", 25), ("thorough", 100)):
    settings.register_profile(profile, settings.get_profile("ci"), max_examples=examples)
settings.load_profile("ordinary")


@pytest.fixture(scope="session", autouse=True)
def _shared_search_loops(tmp_path_factory: pytest.TempPathFactory) -> None:
    """The cache of the command tests starts empty but for the search loops, which take seconds to compile."""
    loops, cache = (user_cache().directory or ROOT / ".pytest_cache") / "loop", tmp_path_factory.getbasetemp() / "cache"
    loops.mkdir(parents=True, exist_ok=True)
    cache.mkdir(exist_ok=True)
    (cache / "loop").symlink_to(loops)


@pytest.fixture(scope="module", autouse=True)
def _frozen_heap() -> None:
    """The kept protocols are millions of objects, and a collection that visits them takes seconds."""
    gc.collect()
    gc.freeze()


@pytest.fixture
def elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests of commands, which leave files where they are called."""
    command_line.elsewhere(tmp_path, tmp_path_factory.getbasetemp() / "cache", monkeypatch)


@pytest.fixture(scope="module")
def browser(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Browser]:
    """For the pages of one file of tests, which must give it no reason to complain."""
    with running_browser(tmp_path_factory.mktemp("browser")) as browser:
        yield browser
        assert browser.complaints == []

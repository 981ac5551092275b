"""What tests share: a folder to work in, and a browser. How long random tests may take is not asked, since that depends
on the machine; garbage is looked for as seldom as by the command; more staged protocols are kept, as many tests ask
for the same; and the many processes that tests start may keep what Python compiles."""

from __future__ import annotations

import contextlib
import gc
import linecache
import os
import signal
import sys
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path

import command_line
import pytest
from browser import Browser, running_browser
from hypothesis import settings
from loopback import pytest_runtest_setup  # noqa: F401  # a hook
from source_tree import ROOT

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE, user_cache
from tidegauge.checker.base.garbage import WORTH_COLLECTING
from tidegauge.checker.kafka.machine.comparison import pair
from tidegauge.model.language.plain import files as plain_files
from tidegauge.model.study.staging import build

pytest_plugins = ("forbid_skips", "tiers")

#: These modules and packages keep staged machines, and what was derived from them, for the life of the process.
_STAGING_MODULES = ("tidegauge.checker.kafka.machine.", "tidegauge.checker.spec.user_protocol")

gc.set_threshold(WORTH_COLLECTING)
build.staged_once = lru_cache(maxsize=500)(build._assemble_and_stage)
pair._stage_original = lru_cache(maxsize=100)(pair._stage_original.__wrapped__)
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)

# CI takes the second one, through the Makefile's EXAMPLES.
# Hypothesis's own defaults depend on the variable CI. These settings are the same everywhere.
for profile, examples in (("ordinary", 25), ("thorough", 100)):
    settings.register_profile(profile, settings.get_profile("ci"), max_examples=examples)
settings.load_profile("ordinary")


@pytest.fixture(scope="session", autouse=True)
def _shared_cache(tmp_path_factory):
    """The run's cache starts empty, but for the developer's compiled search loops and Kafka's jars."""
    cache = command_line.shared_cache(tmp_path_factory)
    cache.mkdir(parents=True, exist_ok=True)
    for kind in ("loop", "kafka"):
        kept_folder = (user_cache().directory or ROOT / ".pytest_cache") / kind
        kept_folder.mkdir(parents=True, exist_ok=True)
        with contextlib.suppress(FileExistsError):  # another worker was first
            (cache / kind).symlink_to(kept_folder)
    os.environ[DIRECTORY_VARIABLE] = str(cache)


@pytest.fixture(autouse=True)
def _ctrl_c_handler():
    """A shell's background job starts with Ctrl-C ignored, and hands that on to the processes that a test starts."""
    inherited_handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    yield
    signal.signal(signal.SIGINT, inherited_handler)


@pytest.fixture(autouse=True)
def _own_sources():
    """Tests in different folders give their files the same relative names."""
    linecache.clearcache()
    plain_files._is_plain_file.cache_clear()


@pytest.fixture(scope="module", autouse=True)
def _frozen_heap() -> None:
    """The kept protocols are millions of objects, and a collection that visits them takes seconds."""
    gc.collect()
    gc.freeze()


@pytest.fixture
def elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests of commands, which leave files where they are called."""
    command_line.elsewhere(tmp_path, command_line.shared_cache(tmp_path_factory), monkeypatch)


def _clear_staged_machines() -> None:
    for name, module in [*sys.modules.items()]:
        if name.startswith(_STAGING_MODULES):
            for value in vars(module).values():
                if hasattr(value, "cache_clear") and value.__module__ == name:
                    value.cache_clear()


@pytest.fixture
def fresh_machines() -> Iterator[None]:
    """For a test that patches how a machine is staged. It shares no staged machine with another test."""
    _clear_staged_machines()
    yield
    _clear_staged_machines()


@pytest.fixture(scope="module")
def browser(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Browser]:
    """For the pages of one file of tests, which must give it no reason to complain."""
    with running_browser(tmp_path_factory.mktemp("browser")) as browser:
        yield browser
        assert browser.complaints == []

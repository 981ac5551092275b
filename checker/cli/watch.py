"""`tidegauge check --watch`: a resident process that runs the command in a new child at every save.

It never runs a user's file, so nothing of one version can reach the check of the next. It polls, since it has only a
few small files to compare. That needs no thread, which would make a fork unsafe, and it works across renames and
links, and on mounted folders that send no events.

The parent loads the engines and the shipped machine once, so that each child starts with them. A child sends the
version of every file that it reads or looks for (`_sources.watched`), and the parent polls those files.
"""

from __future__ import annotations

import contextvars
import gc
import os
import select
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import cache
from importlib import import_module
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final, TypeAlias
from zlib import crc32

from tidegauge.checker.base.cache import code_hash
from tidegauge.checker.base.child import Child
from tidegauge.checker.base.files import JSON_SIGNATURE, discard_file, is_device
from tidegauge.checker.cli import INTERRUPTED, main
from tidegauge.checker.cli.emit import STANDARD_OUTPUT
from tidegauge.checker.commands.suite.cache_keys import is_upgraded
from tidegauge.checker.options import Options
from tidegauge.checker.report.console import show_cursor
from tidegauge.checker.report.error_stream import print_note
from tidegauge.checker.spec.choice import shipped_model
from tidegauge.model.errors import ExitCode, OutputError, UsageError
from tidegauge.model.sources import WATCHER, source_text
from tidegauge.model.text_files import DEFAULT_LIMIT

#: When a file was last written, and a checksum, since clocks may be coarse. None if there is no file.
Version: TypeAlias = tuple[int, int] | None

_POLL_SECONDS: Final = 0.1
#: Files that stay the same for so long are taken to be saved. If they are not, the check begins again.
_SETTLE_SECONDS: Final = 0.02
#: Modules that a check loads late. With their imports, they are its engines.
_ENGINES: Final = (
    "decide.ahead",
    "decide.chosen_bounds",
    "decide.sizes.proof_setup",
    "methods.searches",
    "core.search.compile.native",
    "core.search.explore.breadth_first",
    "core.search.explore.core.search_loop",
    "core.search.explore.kernels.kernels",
    "core.prove.equivariance",
    "core.prove.prover",
    "core.prove.rounds",
    "kafka.differences.steps",
    "review.unrealistic_steps",
    "heuristics.recovery.engine",
    "heuristics.width.search",
)


def check_at_every_save(arguments: Sequence[str], spec: str, options: Options, json_file: str | None) -> int:
    """Run the command line at every save, until Ctrl-C or until the output is closed.

    Return the exit code of the last check, if that has ended.
    """
    for name in ("scratch", "checkpoint", "resume", "cluster"):
        if getattr(options, name) is not None:
            raise UsageError(f"--{name} is for a long search, which --watch ends at a save", instead="Leave one out")
    code = INTERRUPTED
    try:
        folder = Path.cwd()
    except FileNotFoundError:
        raise UsageError("the working directory has been removed", instead="Enter it again with cd") from None
    with suppress(KeyboardInterrupt, BrokenPipeError):
        _warm_up(spec)
        while True:
            versions: dict[Path, Version] = {}
            with _discard_stale_result(json_file):
                code_or_file = _run_one_check(arguments, versions, folder)
            if isinstance(code_or_file, int):
                code = code_or_file
                if not versions:  # the command line is wrong, and no save can change that
                    break
                print_note(f"Exit code {code}. Waiting for changes.")
                changed_file = _wait_for_save(versions, folder)
            else:  # a terminal may still show its rows
                print_note("That check was stopped, and has no verdict.")
                changed_file = code_or_file  # even if that file is back as it was
            code = INTERRUPTED
            _wait_until_settled(versions, folder)
            print_note(f"{changed_file.name} has changed. Checking again.")
            if is_upgraded():  # a child would run old modules beside new ones
                os.execv(sys.executable, sys.orig_argv)
    return code


def _warm_up(spec: str) -> None:
    """Do once what each forked child would repeat. The user's file is only read, to see which shipped protocol it
    copies.
    """
    is_upgraded()  # this fixes the versions under which every child stores its results
    for name in _ENGINES:
        module = import_module(f"tidegauge.checker.{name}")
        code_hash(module.__name__)  # a part of its keys in the cache
    if os.path.isdir(spec):  # noqa: PTH112  # it takes any text
        spec = f"{spec}/machine.py"
    shipped_model().warm_up(source_text(f"{os.path.splitext(spec)[0]}.py"))  # noqa: PTH122  # it takes any text
    gc.freeze()  # or each child's collector would copy all these pages


@contextmanager
def _discard_stale_result(json_file: str | None) -> Iterator[None]:
    """Remove the file of `--json` unless the check inside writes it, so that no editor shows an earlier verdict."""
    if json_file is None or json_file == STANDARD_OUTPUT or is_device(Path(json_file)):
        yield
        return
    path = Path(json_file)
    version = _read_version(path)
    try:
        yield
    finally:
        with suppress(OutputError):
            if _read_version(path) == version:
                discard_file(path, JSON_SIGNATURE)


def _run_one_check(arguments: Sequence[str], versions: dict[Path, Version], folder: Path) -> int | Path:
    """Run one check, and fill in the versions of its files. Return its exit code, or the file that has stopped it."""
    try:
        Path.cwd()
    except FileNotFoundError:  # no check can run there
        print_note(f"The folder {folder} has been removed.")
        versions[folder] = None
        return ExitCode.MISTAKE.value
    child = Child(_check_in_child, arguments)
    try:
        while True:
            code = child.exit_code(_POLL_SECONDS)
            versions.update(child.receive_messages())
            if code is not None:
                return code
            if changed_file := _poll_files(versions, folder):
                return changed_file
    finally:
        child.kill()
        show_cursor()


def _check_in_child(parent: Connection, arguments: Sequence[str]) -> None:
    """Run the command, and send the version of each file before it is first looked at. So no save is missed."""

    @cache
    def send(path: Path) -> None:
        parent.send((path, _read_version(path)))

    # an empty context, so that the child reuses no file contents that the parent has read
    context = contextvars.Context()
    context.run(WATCHER.set, send)
    sys.argv[1:] = arguments
    context.run(main)


def _wait_for_save(versions: dict[Path, Version], folder: Path) -> Path:
    """Wait until a file has changed, and return it."""
    while not (changed_file := _poll_files(versions, folder)):
        time.sleep(_POLL_SECONDS)
    return changed_file


def _wait_until_settled(versions: dict[Path, Version], folder: Path) -> None:
    """Wait until the files stay the same, since an editor may save in several steps."""
    while _poll_files(versions, folder):
        versions = {path: _read_version(path) for path in versions}
        time.sleep(_SETTLE_SECONDS)


def _poll_files(versions: dict[Path, Version], folder: Path) -> Path | None:
    """Return a file that has changed, if any. Raises `BrokenPipeError` once nobody reads the output."""
    outputs = select.poll()
    for descriptor in (1, 2):
        outputs.register(descriptor, select.POLLOUT)
    if any(events & (select.POLLERR | select.POLLHUP) for _, events in outputs.poll(0)):
        raise BrokenPipeError
    # A change of branch may replace the working directory. Relative paths would then stay in the removed directory.
    with suppress(OSError):
        os.chdir(folder)
    return next((path for path, version in versions.items() if _read_version(path) != version), None)


def _read_version(path: Path) -> Version:
    with suppress(OSError, ValueError):
        if path.is_dir():
            return 0, 0  # only its existence matters
        if path.is_file():
            with path.open("rb") as file:
                return path.stat().st_mtime_ns, crc32(file.read(DEFAULT_LIMIT))
    return None

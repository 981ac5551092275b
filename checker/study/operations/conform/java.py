"""Compiles and runs the Java programs that drive Kafka's classes for `tidegauge conform`.

The caller gets a function, `ask`, which writes a batch of questions to the program as one line of JSON, and reads the
answers as one line.
"""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, Any, Final

from tidegauge.checker.study.operations.children import Workspace, run_guarded, temporary_folder
from tidegauge.checker.study.operations.conform.comparison import Ask, Question
from tidegauge.checker.study.operations.conform.overrides import class_path_entry
from tidegauge.checker.study.operations.jvm import failed_to_start, failure_reason, jvm_environment
from tidegauge.model.errors import MissingError

_OPTIONS: Final = ("-XX:+UseSerialGC", "-Xmx1g")
#: The optimising compiler needs most of a CPU minute for Kafka's classes, which only a long run repays.
_FOR_A_SHORT_RUN: Final = ("-XX:TieredStopAtLevel=1",)
#: With its default limits on inlining, it needs twice as long.
_FOR_A_LONG_RUN: Final = (
    "-XX:CICompilerCount=2",
    "-XX:FreqInlineSize=80",
    "-XX:InlineSmallCode=800",
    "-XX:MaxInlineLevel=8",
)

#: By default a JVM writes its warnings to standard output, which carries the answers.
_LOGGING: Final = ("-Xlog:disable", "-Xlog:all=warning:stderr")

#: What all programs have in common, compiled with each of them.
_COMMON: Final = Path(__file__).with_name("Common.java")
#: Patterns of each program's other sources. Not every release can compile them.
_SOURCES: Final = {
    "Brokers": ("Follower.java",),
    "Controllers": ("Managers.java",),
    "crashes/Crashes": ("crashes/*.java",),
    "fuzz/Fuzz": ("Follower.java", "Managers.java", "fuzz/*.java", "fuzz/{minor}/*.java"),
}

_IN_MEMORY: Final = "/dev/shm"


def tool(name: str, what: str) -> str:
    """The path of a program. Raises `MissingError`, which calls it by `what` it is."""
    path = shutil.which(name)
    if path is None:
        raise MissingError(f"there is no {name} on this machine", instead=f"Install {what}")
    return str(Path(path).absolute())  # it may be run in another directory


@contextlib.contextmanager
def running(program: str, jars: Path, patch: Path | None = None) -> Iterator[Ask]:
    """Compile the program of that name and run it as long as the block lasts. It finds classes in `patch` before those
    in `jars`. Raises `MissingError` where there is no JDK, or none that is new enough."""
    with running_program(program, jars, patch, is_long=False) as ask:
        yield ask


@contextlib.contextmanager
def running_program(
    program: str, jars: Path, patch: Path | None, *, is_long: bool, libraries: Sequence[Path] = ()
) -> Iterator[Ask]:
    patch_entries = []
    if patch:
        patch_entries.append(str(class_path_entry(patch, jars.name)))
    javac, java = (tool(name, "a JDK, version 17 or later") for name in ("javac", "java"))
    with temporary_folder("tidegauge-", _folder_in_memory()) as workspace:
        folder = str(workspace.folder)
        class_path = os.pathsep.join(
            [*patch_entries, f"{jars.absolute()}/*", *(str(library.absolute()) for library in libraries)]
        )
        source = _COMMON.parent / f"{program}.java"
        minor = jars.name.rpartition(".")[0]
        other_sources = (
            path for pattern in _SOURCES.get(program, ()) for path in _COMMON.parent.glob(pattern.format(minor=minor))
        )
        command = [
            javac,
            "-proc:none",
            "-d",
            folder,
            "-cp",
            class_path,
            *sorted(map(str, {source, _COMMON, *other_sources})),
        ]
        status, output = run_guarded(command, workspace, jvm_environment())
        if status:
            raise MissingError(f"{source.name} cannot be compiled with {jars.name}", why=failure_reason(output))
        name = next(Path(folder).rglob(f"{source.stem}.class")).relative_to(folder).with_suffix("")
        options = (*(_FOR_A_LONG_RUN if is_long else _FOR_A_SHORT_RUN), *_OPTIONS)
        command = [java, *options, *_LOGGING, "-cp", f"{folder}{os.pathsep}{class_path}", ".".join(name.parts)]
        with (Path(folder) / "errors").open("w+") as errors, _start_jvm(command, workspace, errors) as process:
            yield lambda questions: _exchange_batch(process, questions, errors)


def _folder_in_memory() -> str | None:
    """Kafka flushes to disk whenever a leader epoch begins, which only costs time here."""
    return _IN_MEMORY if os.access(_IN_MEMORY, os.W_OK) else None


@contextlib.contextmanager
def _start_jvm(command: Sequence[str], workspace: Workspace, errors: IO[str]) -> Iterator[subprocess.Popen[str]]:
    pipe = subprocess.PIPE
    with subprocess.Popen(
        command,
        cwd=workspace.folder,
        env=jvm_environment(),
        # The temporary folder is not removed while a process holds this descriptor open.
        pass_fds=[workspace.lease],
        stdin=pipe,
        stdout=pipe,
        stderr=errors,
        text=True,
    ) as process:
        try:
            yield process
        finally:
            process.kill()
            assert process.stdin is not None
            with contextlib.suppress(BrokenPipeError):  # a JVM that did not start left the question unread
                process.stdin.close()


def _exchange_batch(process: subprocess.Popen[str], questions: Sequence[Question], errors: IO[str]) -> list[Any]:
    """The program reads the whole line before it answers, so neither side ever waits for the other to read."""
    assert process.stdin is not None
    assert process.stdout is not None
    with contextlib.suppress(BrokenPipeError):
        process.stdin.write(f"{json.dumps(questions)}\n")
        process.stdin.flush()
    line = process.stdout.readline()
    if not line or failed_to_start(line):  # the JVM reports that on standard output
        errors.seek(0)
        output = process.stdout.read() + errors.read()
        raise MissingError("Kafka's classes cannot be run", why=failure_reason(output))
    answers: list[Any] = json.loads(line)
    return answers

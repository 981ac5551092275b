"""Every error a user can meet: what is wrong, where, why, and what to write instead.

The exit codes are the command line's contract: 0 passed, 1 violated or not as expected, 2 a usage error (or a model
error), 3 inconclusive, 70 an internal error.
"""

from __future__ import annotations

import difflib
import enum
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, ClassVar, Final

from tidegauge.model.sources import source_text

__all__ = ["ExitCode", "ModelError", "ModelFault", "SpecError", "TraceError", "UsageError"]

_TIDEGAUGE: Final = Path(__file__).parent.parent
_is_ours = cache(lambda file: Path(file).is_relative_to(_TIDEGAUGE))

#: An error lists up to `MOST_NAMED` known names. If there are more, it lists the few nearest to what was written.
MOST_NAMED: Final = 24
NEAREST_NAMED: Final = 4

#: The similarity (0 to 1) from which a name is taken for a misspelling of another.
ALIKE: Final = 0.6


@cache
def _portable(file: str) -> str:
    path = Path(file)
    return path.relative_to(_TIDEGAUGE).as_posix() if _is_ours(file) else path.name


class ExitCode(enum.IntEnum):
    """How a command ends."""

    PASSED = 0
    FAILED = 1  # violated, or not as expected
    MISTAKE = 2  # a usage error, or a model error
    INCONCLUSIVE = 3  # or something is missing that would be needed here
    INTERNAL_ERROR = 70


@dataclass(frozen=True, slots=True)
class SourceLocation:
    """A line of a user's file (`line` counts from 1; 0 stands for the file as a whole)."""

    file: str
    line: int

    def __str__(self) -> str:
        return f"{self.file}:{self.line}" if self.line else self.file

    @property
    def portable(self) -> str:
        """As it reads on any machine: `model/study/roles/leader.py:29` in tidegauge, else the file's name."""
        return f"{self.portable_file}:{self.line}"

    @property
    def portable_file(self) -> str:
        """The file as `portable` names it."""
        return _portable(self.file)

    @property
    def is_ours(self) -> bool:
        """Whether the file is one of tidegauge's own."""
        return _is_ours(self.file)

    def source(self) -> str:
        """The text of that line, stripped; empty when the file cannot be read any more."""
        lines = source_text(self.file).split("\n")
        return lines[self.line - 1].strip() if 0 < self.line <= len(lines) else ""


class TidegaugeError(Exception):
    """The root of the tree. `str()` gives the place and the message."""

    exit_code: ClassVar[ExitCode] = ExitCode.MISTAKE

    def __init__(self, what: str, *, where: SourceLocation | None = None, why: str = "", instead: str = "") -> None:
        self.what = what
        self.where = where
        self.why = why
        self.instead = instead
        super().__init__(what)

    @property
    def message(self) -> str:
        """What, why and instead, for callers that already show the location."""
        return " ".join(_end_sentence(part) for part in (self.what, self.why, self.instead) if part)

    def __str__(self) -> str:
        return f"{self.where}: {self.message}" if self.where else self.message


class UsageError(TidegaugeError):
    """The command line asks for something that does not exist or does not fit together.

    `key` is the feature or bound that the error is about, if it is about one.
    """

    def __init__(
        self, what: str, *, key: str = "", where: SourceLocation | None = None, why: str = "", instead: str = ""
    ) -> None:
        super().__init__(what, where=where, why=why, instead=instead)
        self.key = key
        self.command = ""  # a corrected command line, if one is known


class SpecError(TidegaugeError):
    """A spec file that cannot be read, or that says something impossible."""


class TraceError(TidegaugeError):
    """A stored trace that cannot be read."""


class StaleTraceError(TraceError):
    """A well-formed trace whose steps the current model no longer takes, or at whose end it no longer violates the
    property."""


class UndecidedTraceError(StaleTraceError):
    """A trace that cannot be mapped onto the current model. That says nothing about whether the violation remains."""


class ModelError(TidegaugeError):
    """A protocol that is not well formed; found while it is staged or checked, before any state is visited."""


class ModelFault(TidegaugeError):
    """A reachable step assigns a value outside the variable's domain. The verdict is neither holds nor violated.

    `assignment` is what happens (`write(leader=A) assigns 3 to replicas[A].log.length`), `value` the number that is
    assigned, as states hold it, and `cell` the path of what it is assigned to, part by part (`replicas`, `A`, `log`,
    `length`).
    """

    def __init__(
        self,
        what: str,
        *,
        assignment: str = "",
        cell: tuple[str, ...] = (),
        value: int = 0,
        where: SourceLocation | None = None,
        why: str = "",
        instead: str = "",
    ) -> None:
        super().__init__(what, where=where, why=why, instead=instead)
        self.assignment = assignment
        self.cell = cell
        self.value = value
        # The run that a search took, for `error_run.py`. It is plain data, since errors pass between processes.
        self._run: dict[str, Any] = {}


class OutputError(TidegaugeError):
    """A file that cannot be written."""


class MissingError(TidegaugeError):
    """Something that is needed is not on this machine, and cannot be had: nothing was found out."""

    exit_code = ExitCode.INCONCLUSIVE


class InternalError(TidegaugeError):
    """A result of the fast engine that the evaluator refutes. Please report it: it is never the user's error."""

    exit_code = ExitCode.INTERNAL_ERROR


def reason_of(error: BaseException) -> str:
    """The message of an arbitrary exception; many have none."""
    return str(error) or "no reason given"


def nearest(name: str, known: Iterable[str]) -> str:
    """`Did you mean X?` for a mistyped name, else the list of what there is, or what is nearest in a long one."""
    names = sorted(set(known))
    if is_slip(name, names):
        return f"Did you mean {_sort_by_similarity(name, names)[0]!r}?"
    if len(names) > MOST_NAMED:
        return f"The nearest of {len(names)} names: {', '.join(_sort_by_similarity(name, names)[:NEAREST_NAMED])}."
    return f"Known: {', '.join(names)}." if names else "None is defined."


def is_slip(name: str, known: Iterable[str]) -> bool:
    """Return whether the name is probably a misspelling of a known name."""
    return any(_measure_similarity(name, candidate) >= ALIKE for candidate in known)


def _sort_by_similarity(name: str, names: Iterable[str]) -> list[str]:
    return sorted(names, key=lambda candidate: -_measure_similarity(name, candidate))


def _measure_similarity(typed_name: str, name: str) -> float:
    """From 0 to 1; the last part of a name such as `published/kip-320` may stand for the whole."""
    parts = (name.casefold(), name.casefold().rpartition("/")[2])
    # The typed name is cut short, since matching a very long text would be slow.
    return max(difflib.SequenceMatcher(None, part, typed_name[:200].casefold()).ratio() for part in parts)


def _end_sentence(text: str) -> str:
    return text if text.endswith((".", "?", "!", ":")) else f"{text}."

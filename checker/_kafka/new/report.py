"""The output of `new`."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, faint, grid, plain, wrapped
from tidegauge.checker._kafka.new.start import Started

_WHAT = {
    ".toml": "the spec: rules, invariants, expected results",
    "-broken.toml": "the same without truncation, expected to be violated",
    "policy.py": "your truncation policy",
    "invariants.py": "your invariants",
    "mechanism.py": "your mechanism",
    "machine.py": "the protocol, to edit",
    "machine.toml": "its spec, for other bounds and declared restrictions",
    "rule.py": "your rule",
    "README.md": "a guide to these files",
    ".gitignore": "ignores generated output",
}


def new_report(folder: Path, started: Started, width: int) -> tuple[Line, ...]:
    """What was made in the new `folder`, and what to do next."""
    return tuple(_lines(folder, started, width))


def _lines(folder: Path, started: Started, width: int) -> Iterator[Line]:
    yield from wrapped(f"{folder} is ready:", width, Style.HEADING)
    yield BLANK
    yield from grid([[plain(name), faint(_meaning(name))] for name in started.names])
    yield BLANK
    if started.workflow is not None:
        what = f"{started.workflow} is a GitHub workflow; it must be at the top of the repository."
        yield from wrapped(what, width)
        if not started.package:
            needs = "Before it can run, set the repository and revision to install tidegauge from."
            yield from wrapped(needs, width, Style.WARNING)
        yield BLANK
    yield from wrapped("Next:", width, Style.FAINT)
    spec = next(name for name in started.names if name.endswith((".toml", "machine.py")))
    yield Line((plain(f"  cd {shlex.quote(str(folder))}"),))
    for command in (f"tidegauge check {spec}", "tidegauge gate . --strict"):
        yield Line((plain(f"  {command}"),))


def _meaning(name: str) -> str:
    endings = sorted((each for each in _WHAT if name == each or (each[0] in ".-" and name.endswith(each))), key=len)
    return _WHAT[endings[-1]] if endings else "a test for pytest"

"""The output of `tidegauge new`: the files of the starter project with their purposes, and the commands to run next."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker.base.text import BLANK, Line, Style, faint, grid, plain, wrapped
from tidegauge.checker.commands.new.start import Started

# By a file's name. A key that begins with `.` or `-` matches the end of a name.
_FILE_PURPOSES = {
    ".toml": "the spec: rules, invariants, expected results",
    "-broken.toml": "the same without truncation, expected to be violated",
    "policy.py": "your truncation policy",
    "invariants.py": "your invariants",
    "mechanism.py": "your mechanism",
    "machine.py": "the protocol, to edit",
    "machine.toml": "its spec, for other bounds and declared restrictions",
    "design.py": "the protocol, to edit",
    "rule.py": "your rule",
    "README.md": "a guide to these files",
    ".gitignore": "ignores generated output",
}


def new_report(folder: Path, started: Started, width: int) -> tuple[Line, ...]:
    """Return the report on the project `started`, which was written to `folder`, wrapped to `width` columns."""
    return tuple(_report_lines(folder, started, width))


def _report_lines(folder: Path, project: Started, width: int) -> Iterator[Line]:
    yield from wrapped(f"{folder} is ready:", width, Style.HEADING)
    yield BLANK
    yield from grid([[plain(name), faint(_describe_file(name))] for name in project.names])
    yield BLANK
    if project._workflow_warning:
        yield from (*wrapped(project._workflow_warning, width, Style.WARNING), BLANK)
    elif project.workflow is not None:
        workflow_note = f"{project.workflow} is a GitHub workflow; it must be at the top of the repository."
        yield from wrapped(workflow_note, width)
        # `package` is the pip requirement by which the CI job installs tidegauge. It is empty if that is not known.
        if not project.package:
            warning = "Before it can run, set the repository and revision to install tidegauge from."
            yield from wrapped(warning, width, Style.WARNING)
        yield BLANK
    yield from wrapped("Next:", width, Style.FAINT)
    # Suggest the first file that can be checked: a spec, or the user's copy of the one-file model of Kafka.
    spec = next(name for name in project.names if name.endswith((".toml", "machine.py")))
    yield Line((plain(f"  cd {shlex.quote(str(folder))}"),))
    for command in (f"tidegauge check {spec}", "tidegauge gate ."):
        yield Line((plain(f"  {command}"),))


def _describe_file(name: str) -> str:
    """Return the purpose under the longest matching key. Only the test, which is named after the project, has none."""
    matching_keys = sorted(
        (key for key in _FILE_PURPOSES if name == key or (key[0] in ".-" and name.endswith(key))), key=len
    )
    return _FILE_PURPOSES[matching_keys[-1]] if matching_keys else "a test for pytest"

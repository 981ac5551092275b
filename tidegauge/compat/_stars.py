"""The names that modules had in the releases. The import hook reads these two lists only when it needs them.

`_stars.txt` has what `import *` bound, and `tests/support/released_stars.py` writes it.
A line has a module and groups `origin:name,name?`, where `?` marks a name that some release lacked. The origin is the
module that it was imported from, `-` for a plain `import`, or empty. `origin/other` stands for `other as name`.

`_offered.txt` has what old paths offer of the modules behind them. It first numbers the paths. Each later line has
the numbers of some paths, and the entries that they share:

    1 checker.reason
    2 checker.trace.reason

    1,2 obstacle(protocol,step,state) Iterable<collections.abc

`name<origin` says where to find a name if those modules lack it. Parameters and members are listed only for
`tests/project/test_released_paths.py`.
"""

from __future__ import annotations

import re
import warnings
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any


@cache
def _lines() -> dict[str, str]:
    lines = Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").splitlines()
    return dict(line.partition(" ")[::2] for line in lines)


@cache
def _entries(module: str) -> dict[str, str]:
    groups = (each.split(":") for each in _lines().get(module, "").split())
    return {name: origin for origin, names in groups for name in names.split(",")}


@cache
def _read_old_paths() -> dict[str, list[str]]:
    """Return the lines of entries in `_offered.txt` for each path."""
    _, path_lines, entry_lines = Path(__file__).with_name("_offered.txt").read_text("utf-8").split("\n\n")
    path_by_number = dict(map(str.split, path_lines.splitlines()))
    lines_by_path: dict[str, list[str]] = {path: [] for path in path_by_number.values()}
    for line in entry_lines.splitlines():
        numbers, _, entries = line.partition(" ")
        for number in numbers.split(","):
            lines_by_path[path_by_number[number]].append(entries)
    return lines_by_path


@cache
def _read_offered_names(module: str) -> dict[str, str]:
    """Return the names that an old path offers, each with its origin or an empty string."""
    lines = _read_old_paths().get(module.removeprefix("tidegauge."), ())
    # A name may have several entries. Sorting puts the entry with an origin last, so that it wins.
    return dict(sorted(re.findall(r" (\w+)(?:<(\S*))?", " ".join(["", *lines]))))


def is_importable(module: str) -> bool:
    """Whether this old path is private or released. The old path of a package must not lead to its new submodules."""
    return "._" in module or module in _lines() or module.removeprefix("tidegauge.") in _read_old_paths()


def is_released(module: str, name: str) -> bool:
    return name in _read_offered_names(module) or name in released(module)


def released(module: str) -> list[str]:
    return [name.rstrip("?") for name in _entries(module)]


def is_later(module: str, name: str) -> bool:
    """Whether a released program may have defined this name above the import, and kept it."""
    return module in _lines() and name not in _entries(module)


def origin(module: str, name: str) -> tuple[str, str]:
    """The module that it was imported from, if any, and its name there."""
    star_origin = _entries(module).get(name) or _entries(module).get(f"{name}?")
    home, _, other = (star_origin or _read_offered_names(module).get(name, "")).partition("/")
    return f"tidegauge{home}" if home.startswith(".") else home, other or name


def imported(module: str, name: str) -> Any:
    """What the module once imported under this name. Raises `AttributeError` if there is no such thing."""
    home, other = origin(module, name)
    missing = AttributeError(f"module {module!r} has no attribute {name!r}")
    if home in ("", module):
        raise missing
    try:
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            return import_module(other) if home == "-" else getattr(__import__(home, fromlist=[other]), other)
    except (ImportError, AttributeError):
        raise missing from None

"""Compares what old module paths offer with the list in `tidegauge/compat/_offered.txt`.

The import hook hides new names, but cannot hide a new parameter or member of a listed name. With `--add`, this program
adds those to the list, and so releases them. It never removes an entry.
"""

import inspect
import sys
import warnings
from collections import defaultdict
from functools import cache
from importlib import import_module
from pathlib import Path

from released_api import breaks, format_entry

RECORD = Path(__file__).parents[2] / "tidegauge/compat/_offered.txt"
IF_BROKEN = """These are released through an old module path, so keep their entries in tidegauge/compat/_offered.txt.
For a new spelling, add `old=new` or `function.old=new` to the line of today's module in tidegauge/compat/_aliases.txt.
For a name that has moved, add a row to RENAMED in tidegauge/compat/_names.py. Put a new parameter last, with a default.
"""
IF_UNLISTED = """These have new parameters or are new members, which an old module path would release.
Start their names with an underscore. To release them instead, run `python tests/support/released_paths.py --add`.
"""


def read_entries():
    entries_by_path = defaultdict(set)
    for paths, *entries in map(str.split, RECORD.read_text("utf-8").splitlines()):
        for path in paths.split(","):
            entries_by_path[path].update(entries)
    return entries_by_path


def write_entries(entries_by_path):
    """Write each entry once, on the line of all the paths that offer it."""
    paths_by_entry = defaultdict(list)
    lines = {path: [] for path, entries in entries_by_path.items() if not entries}
    for path, entries in sorted(entries_by_path.items()):
        for entry in entries:
            paths_by_entry[entry].append(path)
    for entry, paths in sorted(paths_by_entry.items()):
        lines.setdefault(",".join(paths), []).append(entry)
    RECORD.write_text("".join(" ".join([paths, *lines[paths]]) + "\n" for paths in sorted(lines)), "utf-8")


@cache
def describe_definition(name, value):
    """Return the entries of a function, or of a class and its members."""
    entries = {format_entry(name, value)}
    if inspect.isclass(value):
        members = vars(value).keys() - inspect.get_annotations(value).keys()  # fields are in the constructor
        for member in members:
            if not member.startswith("_"):
                entries.add(format_entry(f"{name}.{member}", getattr(value, member, None)))
    return entries


def compare_path(path, entries):
    """Return messages about the entries that no longer work, and the entries of private code that the list lacks."""
    module = import_module(f"tidegauge.{path}")
    definitions = {entry for entry in entries if "<" not in entry}
    current = set()
    unlisted = set()
    for name in {entry.partition("(")[0] for entry in definitions if "." not in entry}:
        value = getattr(module, name, None)
        if inspect.isfunction(value) or inspect.isclass(value):
            current |= describe_definition(name, value)
            if value.__module__.startswith("tidegauge.") and "._" in value.__module__:
                unlisted |= describe_definition(name, value) - definitions
    return list(breaks(module.__name__, sorted(definitions - current))), unlisted


def compare_paths(entries_by_path):
    """Yield each path with the two results of `compare_path`."""
    for path, entries in entries_by_path.items():
        if ".ray_" not in path:  # Ray is optional
            with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                broken, unlisted = compare_path(path, entries)
            yield path, broken, unlisted


def add_unlisted_entries():
    entries_by_path = read_entries()
    for path, _, unlisted in compare_paths(entries_by_path):
        entries_by_path[path] |= unlisted
    write_entries(entries_by_path)


def exit_on_difference():
    all_broken = []
    all_unlisted = []
    for path, broken, unlisted in compare_paths(read_entries()):
        all_broken += broken
        all_unlisted += [f"tidegauge.{path}:{entry}" for entry in sorted(unlisted)]
    if all_broken:
        sys.exit(IF_BROKEN + "\n".join(all_broken))
    if all_unlisted:
        sys.exit(IF_UNLISTED + "\n".join(all_unlisted))


if __name__ == "__main__":
    if "--add" in sys.argv:
        add_unlisted_entries()
    exit_on_difference()

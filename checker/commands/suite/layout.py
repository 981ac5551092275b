"""Lets a machine's stored result serve after an edit of only comments, blank lines or spaces. This code is trusted.

Such an edit leaves the syntax tree as it is, and so every formula at every size. But it may move the lines that the
result names, so those are renumbered.
"""

from __future__ import annotations

import ast
import pickle
import re
from collections.abc import Mapping, Sequence
from io import BytesIO
from typing import Any, NamedTuple, TypeVar

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import SourceLocation

_Result = TypeVar("_Result")


class Layout(NamedTuple):
    """`syntax` has the files' trees, and which nodes share a line. `lines` has those where a node starts or ends."""

    syntax: Sequence[str]
    lines: Sequence[SourceLocation]


def read_layout(spec: Spec) -> Layout | None:
    """Return None unless the spec is a machine's, with no other code, and reports can tell its files apart."""
    source = spec.protocol_source
    if not (isinstance(source, UserSource) and source._is_machine):
        return None
    trees = source._syntax_of_files()
    names = {SourceLocation(str(path), 0).portable_file for path in trees}
    # The trees stand for the user's code in a key, so they must be all of it. They lack a truncation policy's file.
    if trees.keys() != {*spec.code} or len(names) < len(trees):
        return None
    syntax: list[str] = []
    lines: list[SourceLocation] = []
    for path, tree in trees.items():
        numbers = [getattr(node, end, 0) for node in ast.walk(tree) for end in ("lineno", "end_lineno")]
        ranks = {number: rank for rank, number in enumerate(sorted({*numbers}))}
        syntax += (ast.dump(tree), repr([*map(ranks.get, numbers)]))
        lines += (SourceLocation(str(path), number) for number in ranks)
    return Layout(syntax, lines)


def renumber_lines(result: _Result, new_lines: Mapping[SourceLocation, SourceLocation]) -> _Result | None:
    """Return a copy with the new lines, in sentences too. Return None if it names another line of those files."""
    by_name = {old.portable: new for old, new in new_lines.items()}
    files = {old.portable_file for old in new_lines}
    # A range of lines, such as `machine.py:7-9`, matches as a whole and so has no new name.
    mention = re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, files))}):\d+(?:-\d+)?")
    replacements: list[object] = []

    # Pickling visits every part of the result, whatever its class.
    class Writer(pickle.Pickler):
        def persistent_id(self, part: Any) -> int | None:
            if isinstance(part, SourceLocation) and part.portable_file in files:
                replacements.append(new_lines[part])
            elif type(part) is str and mention.search(part):
                replacements.append(mention.sub(lambda match: by_name[match[0]].portable, part))
            else:
                return None
            return len(replacements) - 1

    class Reader(pickle.Unpickler):
        def persistent_load(self, index: Any) -> object:
            return replacements[index]

    stream = BytesIO()
    try:
        Writer(stream).dump(result)
    except KeyError:
        return None
    copy: _Result = Reader(BytesIO(stream.getvalue())).load()
    return copy

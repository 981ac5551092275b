"""Refuses a design's file that makes a second protocol, which a check of that file would silently leave out.

`designs.py` sees direct calls of `protocol` in the text. Only running the file shows one that a helper makes.
"""

from __future__ import annotations

import ast
import traceback
from typing import NoReturn

from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.user_protocol import PROTOCOL, UserSource
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.switches import UNSTAGED, switched
from tidegauge.model.language.protocol import Protocol


def refuse_second_protocol(source: UserSource) -> None:
    """Raise `ModelError` if the file makes any protocol besides the one that is checked."""
    staged = source.protocol()
    assignments = [node for node in source._syntax().body if isinstance(node, ast.Assign | ast.AnnAssign)]
    lines_by_name = {
        target.id: range(node.lineno, (node.end_lineno or node.lineno) + 1)
        for node in assignments
        for target in ast.walk(node)
        if isinstance(target, ast.Name) and isinstance(target.ctx, ast.Store)
    }

    made_lines: list[int] = []

    def refuse(line: int) -> NoReturn:
        instead = f'Move it to a file of its own, or choose one in a spec: {PROTOCOL} = "{source.path.name}:NAME"'
        raise ModelError(
            f"this makes a second protocol, and only {source.function} would be checked",
            where=SourceLocation(str(source.path), line),
            instead=instead,
        )

    def stand_in_for_protocol(*_parts: object) -> Protocol:
        """The top level of an imported file may make that file's own protocol."""
        frame, line = next(entry for entry in traceback.walk_stack(None) if entry[0].f_code.co_name == "<module>")
        if frame.f_code.co_filename == str(source.path):
            if made_lines or line not in lines_by_name.get(source.function, ()):
                refuse(line)
            made_lines.append(line)
        return staged

    with switched(UNSTAGED, stand_in_for_protocol), prints_aside():
        file_globals = source._run_again()
    # A protocol can also be derived from the first, without another call of `protocol`.
    for name, lines in lines_by_name.items():
        if isinstance(value := file_globals.get(name), Protocol) and value is not staged:
            refuse(lines.start)

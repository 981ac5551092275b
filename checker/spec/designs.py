"""Tells from a Python file's syntax tree whether it is a machine or has one protocol, without running it.

The loader of specs uses this for a file that is named without a protocol, and `search.py` to list a folder's designs.
"""

from __future__ import annotations

import ast
import os
import re
import warnings
from functools import lru_cache
from itertools import filterfalse
from keyword import iskeyword
from pathlib import Path
from typing import Final

from tidegauge.model.sources import source_text
from tidegauge.model.text_files import read_text

#: In a user's copy of the one-file model of Kafka (a machine), this variable names the model that was copied.
STAMP: Final = "__original__"
# A machine's protocol has this name.
_MACHINE_NAME: Final = "replication"
# These recognise a design that has a syntax error.
_MACHINE_LINE: Final = re.compile(rf"^(?:{STAMP}\b|def {_MACHINE_NAME}\b)", re.MULTILINE)
_PROTOCOL_LINE: Final = re.compile(r"^([A-Za-z_][A-Za-z0-9_]*) *(?::[^=\n]+)?= *protocol *\(", re.MULTILINE)


def is_machine(path: Path) -> bool:
    """Return whether a file is a copy of the one-file model of Kafka."""
    return _has_stamp(_read_tree(path)) or is_unstamped_machine(path)


def is_unstamped_machine(path: Path) -> bool:
    """Return whether a file is a copy from release 0.6.0, which `migrations/` opens. That is one function."""
    tree = _read_tree(path)
    function_names = (node.name for node in tree.body if isinstance(node, ast.FunctionDef))
    return _MACHINE_NAME in function_names and not _has_stamp(tree) and not any(_list_protocols(tree))


def _has_stamp(tree: ast.Module) -> bool:
    for statement in tree.body:
        match statement:
            case ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)) if name == STAMP:
                return True
    return False


def find_only_protocol(path: Path) -> str:
    """Return NAME if a file's only call of `protocol` is `NAME = protocol(…)` at the top level, and otherwise ""."""
    match _list_protocols(_read_tree(path)):
        # A machine that has lost its stamp must not pass without Kafka's properties.
        case [name] if name != _MACHINE_NAME:
            return name
    return ""


def explain_need_for_name(path: Path) -> str:
    """Say why a file that is no machine cannot be checked without the name of a protocol.

    Raises `UsageError` if the cause is the file's encoding, which hides what the file defines.
    """
    if _is_python(path):
        read_text(path, errors="replace")
    names = _list_protocols(_read_tree(path))
    if names == [_MACHINE_NAME]:
        return f"A protocol with the name {_MACHINE_NAME} may be a machine that has lost its line {STAMP}"
    if len(names) > 1:
        return f"The file uses protocol in {len(names)} places, so it may have several protocols"
    return "A Python file can be checked alone only if it has one line name = protocol(…), at its top level"


def _list_protocols(tree: ast.Module) -> list[str]:
    """Return the name that the top level gives to each call of `protocol`, or "" for a call that gets no such name.

    A line such as `make = protocol` also gives "", since it may lead to any number of calls.
    """
    names_by_value = {}
    for statement in tree.body:
        match statement:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, value):
                names_by_value[value] = name
    imports = (node for node in ast.walk(tree) if isinstance(node, ast.alias))
    aliases = {"protocol", *(alias.asname for alias in imports if alias.name == "protocol")}
    names = []
    for node in ast.walk(tree):
        match node:
            case ast.Call(ast.Name(function) | ast.Attribute(_, function)) if function in aliases:
                names.append(names_by_value.get(node, ""))
            case ast.Name(function) if function in aliases and node in names_by_value:
                names.append("")
    return names


def _read_tree(path: Path) -> ast.Module:
    """Return the file's syntax tree, which is empty unless the file is Python."""
    return _parse_text(source_text(path) if _is_python(path) else "")


def _is_python(path: Path) -> bool:
    return path.suffix.lower() == ".py" and os.path.isfile(path)  # noqa: PTH113  # never raises


@lru_cache(maxsize=8)
def _parse_text(text: str) -> ast.Module:
    """Parse the text, or else its outline, so that a broken design reaches the loader, which reports the mistake."""
    try:
        with warnings.catch_warnings(action="ignore"):  # the file may be any of the user's, and not a design
            return ast.parse(text)
    except (SyntaxError, ValueError, RecursionError, MemoryError):
        if _MACHINE_LINE.search(text):
            return ast.parse(f"{STAMP} = ...")
        names = filterfalse(iskeyword, _PROTOCOL_LINE.findall(text))
        return ast.parse("".join(f"{name} = protocol()\n" for name in names))

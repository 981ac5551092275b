"""Lists the shipped one-file models of Kafka (machines), and finds out which of them a user has copied and edited.

The copy's stamp says so: a line such as `__original__ = "small 1"`. A released machine never changes: a correction
is a new file with a new stamp.

The checker compares a copy with its original, and reuses work that is stored for the original. That is the sequences of
steps by which it recovers from faults (plans), counterexamples to deliberately broken versions of it (mutants), and
hints for the SMT solver z3. With the parameter `on_fetch`, followers find divergence by a fetch (KIP-595).
"""

from __future__ import annotations

import ast
from pathlib import Path
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.kafka.machine.originals.description import (
    Original,
)
from tidegauge.checker.kafka.machine.originals.messages import MESSAGES
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.kafka.machine.originals.storage import STORAGE
from tidegauge.checker.spec.designs import STAMP
from tidegauge.model.errors import ModelError, SourceLocation

STAMPED: Final = {machine.name: machine for machine in (SMALL, MESSAGES, STORAGE)}


def original_of(path: Path, tree: ast.Module) -> Original:
    """Return the machine that the file's stamp names. Raises `ModelError` for a stamp that is not known."""
    line = 0
    for node in tree.body:
        match node:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, value) if name == STAMP:
                if original := STAMPED.get(getattr(value, "value", "")):  # only a literal has the text in `value`
                    return original
                line = node.lineno
                break
    raise ModelError(
        f"{STAMP} names no machine",
        where=SourceLocation(str(path), line),
        instead=f"Restore the line, or upgrade tidegauge. This version has {listed([*map(repr, STAMPED)])}",
    )

"""Finds the standard invariants that a copy defines in its own way, which are then checked beside Kafka's.

The copy is staged only at the first bounds, but its invariants are checked at others too. So the text must show that a
definition is the original's at any bounds: `Durability if log_size > 3 else durability` is not.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from typing import Final

from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language.protocol import Protocol

_PROPERTY_MARK: Final = re.compile(r"\b(invariant|progress|always_reachable)\b")


def list_edited_invariants(source_diff: SourceDiff, copy: Protocol) -> tuple[str, ...]:
    """A definition is the original's if it has the original's name, reaches no edit, and is always listed."""
    listed_names = _list_unconditional_names(source_diff.trees[0][1])
    edited_names = []
    for invariant in copy.invariants:
        function = re.sub(r"\B(?=[A-Z])", "_", invariant.name).lower()
        is_replaced = source_diff.find_defined_name(invariant.place) != function or function not in listed_names
        if invariant.name in source_diff.original.invariants and (is_replaced or source_diff.reaches_edit(function)):
            edited_names.append(invariant.name)
    return tuple(edited_names)


def _list_unconditional_names(tree: ast.Module) -> set[str]:
    """Return the names that are written directly in the list of `protocol(invariants=[…])`."""
    calls = (node for node in ast.walk(tree) if isinstance(node, ast.Call) and ast.unparse(node.func) == "protocol")
    values = (keyword.value for call in calls for keyword in call.keywords if keyword.arg == "invariants")
    lists = (value for value in values if isinstance(value, ast.List | ast.Tuple))
    return {item.id for items in lists for item in items.elts if isinstance(item, ast.Name)}


def refuse_unlisted_forms(source_diff: SourceDiff, copy: Protocol) -> None:
    """Refuse a form of a standard invariant that only other bounds list, since no spec could select it."""
    missing_names = {name.lower() for name in source_diff.original.invariants if name not in copy.invariant_names}
    for file, tree in source_diff.trees:
        for node in ast.walk(tree):
            if isinstance(node, ast.FunctionDef) and node.name.replace("_", "").lower() in missing_names:
                location = SourceLocation(str(file), node.lineno)
                if node.decorator_list and source_diff.reaches_edit(node.name):
                    instead = "List it whatever the bounds, and test the bound inside it"
                    raise ModelError(f"{node.name} is not listed at these bounds", where=location, instead=instead)


def find_unlisted_properties(source_diff: SourceDiff, copy: Protocol) -> Iterator[SourceLocation]:
    """Yield each property that is not listed at these bounds, although the code passes it on as a value."""
    listed_names = {source_diff.find_defined_name(predicate.place) for predicate in (*copy.invariants, *copy.progress)}
    nodes = [(file, node) for file, tree in source_diff.trees for node in ast.walk(tree)]
    callees = {node.func for _, node in nodes if isinstance(node, ast.Call)}
    values = (node for _, node in nodes if isinstance(node, ast.Name | ast.Attribute) and node not in callees)
    unlisted_names = {ast.unparse(value).rpartition(".")[2] for value in values} - listed_names
    for file, function in ((file, node) for file, node in nodes if isinstance(node, ast.FunctionDef)):
        marks = " ".join(map(ast.unparse, function.decorator_list))
        if function.name in unlisted_names and _PROPERTY_MARK.search(marks):
            yield SourceLocation(str(file), function.lineno)

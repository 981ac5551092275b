"""The edited line behind a difference. Statements are compared, so comments and layout do not count."""

from __future__ import annotations

import ast
from collections.abc import Collection, Iterator, Sequence
from difflib import SequenceMatcher
from pathlib import Path
from typing import NamedTuple

from tidegauge.checker._kafka.machine.stamps import original_of
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Step

FUNCTION = "replication"
#: The method of `Messages` that adds the actions with each prefix.
_FAULTS = {"lose": "lossy", "duplicate": "duplicating"}


class _Statement(NamedTuple):
    """Of a block, only its header. `owner` is the function that it is in, or else the name that it defines."""

    owner: str
    text: str
    lines: range
    names: frozenset[str]
    binds: frozenset[str]
    number: int  # the largest
    column: int


def _statements(body: Sequence[ast.stmt], owner: str = "") -> Iterator[_Statement]:
    for node in body:
        if isinstance(node, ast.FunctionDef) and node.name == FUNCTION:
            defaults = zip(node.args.kwonlyargs, node.args.kw_defaults, strict=True)
            switches = ((name, each) for name, each in defaults if each and not ast.unparse(each).isdigit())
            yield from (_statement(name.arg, each, [each]) for name, each in switches)
            yield from _statements(node.body)
        elif isinstance(node, ast.Import | ast.ImportFrom):  # loading a file rewrites them
            continue
        elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
            parts = list(ast.iter_child_nodes(node))
            name = owner or str(getattr(node, "name", "") or getattr(next(iter(parts), None), "id", ""))
            yield _statement(name, node, [each for each in parts if not isinstance(each, ast.stmt)])
            yield from _statements([each for each in parts if isinstance(each, ast.stmt)], name)


def _statement(owner: str, node: ast.stmt | ast.expr, parts: Sequence[ast.AST]) -> _Statement:
    inside = [each for part in parts for each in ast.walk(part)]
    last = max([node.lineno, *(getattr(each, "end_lineno", 0) for each in inside)])
    text = " ".join((owner, type(node).__name__, *map(ast.dump, parts)))
    used = [e for one in node.args.defaults for e in ast.walk(one)] if isinstance(node, ast.FunctionDef) else inside
    names = frozenset(each.id for each in used if isinstance(each, ast.Name))  # a header's types reach every field
    binds = frozenset(each.id for each in inside if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store))
    parameters = {each.arg for each in inside if isinstance(each, ast.arg)}
    number = max((e.value for e in inside if isinstance(e, ast.Constant) and type(e.value) is int), default=0)
    return _Statement(owner, text, range(node.lineno, last + 1), names, binds | parameters, number, node.col_offset)


class Lines:
    def __init__(self, path: Path, tree: ast.Module) -> None:
        self.original = original_of(path, tree)
        self._usual = str(self.original.path)
        self._file, self._own = str(path), list(_statements(tree.body))
        functions = {each.name for each in ast.walk(tree) if isinstance(each, ast.FunctionDef | ast.ClassDef)}
        self._outside = {each.owner for each in self._own} - functions
        usual = list(_statements(ast.parse(self.original.path.read_bytes()).body))
        #: For each changed line of either file, the copy's statement. For a deleted one, that is the one before it.
        self._edits: dict[SourceLocation | None, _Statement] = {}
        self._hunks: dict[_Statement, tuple[list[_Statement], list[_Statement]]] = {}  # the old and the new ones
        matcher = SequenceMatcher(None, [each.text for each in usual], [e.text for e in self._own], autojunk=False)
        #: For each unchanged line of the original, the copy's statement.
        self._same: dict[SourceLocation | None, _Statement] = {}
        for tag, start, end, first, last in matcher.get_opcodes():
            if tag == "equal":
                pairs = zip(usual[start:end], self._own[first:last], strict=True)
                self._same |= {SourceLocation(self._usual, line): own for old, own in pairs for line in old.lines}
                continue
            hunk = usual[start:end], self._own[first:last]
            self._hunks |= dict.fromkeys(hunk[1] or [self._own[last - 1]], hunk)
            for each in self._own[first:last]:
                self._edits |= {SourceLocation(self._file, line): each for line in each.lines}
            for at, each in enumerate(usual[start:end], start=first):
                self._edits |= {SourceLocation(self._usual, n): self._own[min(at, last - 1)] for n in each.lines}

    def behind(self, action: str, places: Sequence[SourceLocation | None]) -> SourceLocation:
        """`places` are lines of either file that show the difference. If none of them is edited, it is the nearest
        edit in what they use, or else in what the action uses."""
        own = [each for each in places if each and each.file != self._usual]
        lines = {each.line for each in own if each.file == self._file}
        near = [each for each in self._own if lines.intersection(each.lines)]
        near += [self._same[each] for each in places if each in self._same]
        edits = [self._edits[each] for each in places if each in self._edits]
        for names in ({n for e in near for n in e.names}, {e.owner for e in near}, {action}):
            edits = edits or self._used_by(names)
        if edits or not own:
            edits = edits or [each for each in self._own if each.owner == action]
            if method := _FAULTS.get(action.partition("_")[0]):
                edits = edits or [each for each in self._own if f"attr='{method}'" in each.text]
            edits = edits or self._used_by({"actions"})
            return SourceLocation(self._file, edits[0].lines[0] if edits else 0)
        return own[0]

    def of_effect(self, step: Step, twin: Step | None, cells: Collection[int]) -> SourceLocation:
        updates = (*step.updates, *(twin.updates if twin else ()))
        return self.behind(step.action, [each.place for each in updates if each.cell in cells])

    def reaches_edit(self, function: str) -> bool:
        return bool(self._used_by({function}))

    def largest_number(self) -> int:
        return max((each.number for at, each in self._edits.items() if at and at.file == self._file), default=0)

    def is_edited(self, place: SourceLocation) -> bool:
        return place in self._edits if place.file == self._file else not place.is_ours

    def diff(self, place: SourceLocation) -> Iterator[str]:
        """The edit at this line, as lines that begin with `-` or `+`, and only as far as it is in one function."""
        for own in [each for each in self._hunks if place.file == self._file and place.line in each.lines][:1]:
            old, new = ([each for each in some if each.owner == own.owner] for some in self._hunks[own])
            for sign, file, each in (*(("-", self._usual, e) for e in old), *(("+", self._file, e) for e in new)):
                code = " ".join(SourceLocation(file, at).source().partition("  #")[0] for at in each.lines)
                yield f"{sign} {' ' * (each.column - min(e.column for e in (*old, *new)))}{code}"

    def involves_edit(self, calls: Sequence[tuple[str, int, int]]) -> bool:
        """Whether a line of these nested calls is edited, or reads what an edit defines, through any other names."""
        found = new = {each for each in self._own if any(line in each.lines for _, line, _ in calls)}
        callers = {each.owner for each in found}  # of these, only the lines that lead to the comparison count
        while new:
            names = {name for each in new for name in each.names} - callers
            scopes = {each.owner for each in new} | self._outside
            new = {e for e in self._own if e.owner in names or (e.owner in scopes and e.binds & names)} - found
            found = found | new
        places = (SourceLocation(self._file, each.lines.start) for each in found)
        return any(file != self._file for file, *_ in calls) or any(map(self.is_edited, places))

    def _used_by(self, names: set[str]) -> list[_Statement]:
        while not (found := [each for each in self._edits.values() if each.owner in names]):
            used = {name for each in self._own if each.owner in names for name in each.names}
            if used <= names:
                break
            names = names | used
        return found

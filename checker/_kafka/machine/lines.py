"""The edited line behind a difference. Statements are compared, so comments, layout and local names do not count."""

from __future__ import annotations

import ast
import builtins
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from tidegauge.checker._kafka.machine.renaming import comparable, renamed_locals
from tidegauge.checker._kafka.machine.stamps import original_of
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Step

FUNCTION = "replication"
#: The methods of `Messages` that add the actions with each prefix.
_FAULTS = {"lose": ("lossy", "per_pair"), "duplicate": ("duplicating",)}


class _Statement(NamedTuple):
    """Of a block, only its header. `owner` is the function that it is in, or else the name that it defines."""

    owner: str
    text: str
    file: str
    lines: range
    names: frozenset[str]
    binds: frozenset[str]
    number: int  # the largest
    column: int

    @property
    def places(self) -> list[SourceLocation]:
        return [SourceLocation(self.file, line) for line in self.lines]

    def code(self, margin: int) -> str:
        lines = (re.sub("(^|  )#.*", "", each.source()) for each in self.places)
        return " " * (self.column - margin) + " ".join(filter(None, lines))


class _Reader(NamedTuple):
    """Gives the locals of a file's functions the names that they have in the `usual` ones."""

    file: str
    usual: Mapping[str, ast.FunctionDef]
    renamed: Mapping[str, str]

    def statements(self, body: Sequence[ast.stmt], owner: str = "") -> Iterator[_Statement]:
        for node in body:
            if isinstance(node, ast.FunctionDef) and node.name == FUNCTION:
                defaults = zip(node.args.kwonlyargs, node.args.kw_defaults, strict=True)
                switches = ((name, each) for name, each in defaults if each and not ast.unparse(each).isdigit())
                yield from (self._statement(name.arg, each, [each]) for name, each in switches)
                yield from self.statements(node.body)
            elif isinstance(node, ast.Import | ast.ImportFrom):  # loading a file rewrites them
                for alias in node.names:
                    # A name that the original uses may now stand for other code.
                    if alias.asname and (alias.asname in self.usual or hasattr(builtins, alias.asname)):
                        yield self._statement(alias.asname, node, [alias])
            elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
                yield from self._block(node, owner)

    def _block(self, node: ast.stmt, owner: str) -> Iterator[_Statement]:
        parts, reader = list(ast.iter_child_nodes(node)), self
        name = owner or str(getattr(node, "name", "") or getattr(next(iter(parts), None), "id", ""))
        if isinstance(node, ast.FunctionDef) and not owner and name in self.usual:
            reader = self._replace(renamed=renamed_locals(node, self.usual[name]))
        header = reader._statement(name, node, [each for each in parts if not isinstance(each, ast.stmt)])
        yield header
        for before, each in pairwise([node, *(each for each in parts if isinstance(each, ast.stmt))]):
            if isinstance(node, ast.If) and [each] == node.orelse[:1] and each.col_offset > node.col_offset:
                lines = range((before.end_lineno or 0) + 1, each.lineno) or range(each.lineno, each.lineno + 1)
                yield header._replace(text="else", lines=lines, number=0)
            yield from reader.statements([each], name)

    def _statement(self, owner: str, node: ast.stmt | ast.expr, parts: Sequence[ast.AST]) -> _Statement:
        inside = [each for part in parts for each in ast.walk(part)]
        lines = range(node.lineno, max([node.lineno, *(getattr(each, "end_lineno", 0) for each in inside)]) + 1)
        text = type(node).__name__ + comparable(parts, self.renamed)
        used = [e for one in node.args.defaults for e in ast.walk(one)] if isinstance(node, ast.FunctionDef) else inside
        names = frozenset(each.id for each in used if isinstance(each, ast.Name))  # a header's types reach every field
        binds = frozenset(each.id for each in inside if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store))
        parameters = {each.arg for each in inside if isinstance(each, ast.arg)}
        number = max((e.value for e in inside if isinstance(e, ast.Constant) and type(e.value) is int), default=0)
        return _Statement(owner, text, self.file, lines, names, binds | parameters, number, node.col_offset)


class Lines:
    """`imported` has the user's other files. A function is compared with the original's of its name, wherever it is."""

    def __init__(self, path: Path, tree: ast.Module, imported: Sequence[tuple[Path, ast.Module]] = ()) -> None:
        self.original = original_of(path, tree)
        self._usual, self._file = str(self.original.path), str(path)
        base, files = ast.parse(self.original.path.read_bytes()), [(path, tree), *imported]
        usual = list(_Reader(self._usual, {}, {}).statements(base.body))
        known = {each.name: each for each in ast.walk(base) if isinstance(each, ast.FunctionDef)}
        self._own = [each for file, one in files for each in _Reader(str(file), known, {}).statements(one.body)]
        self._at = {place: each for each in self._own for place in each.places}
        functions = {e.name for _, one in files for e in ast.walk(one) if isinstance(e, ast.FunctionDef | ast.ClassDef)}
        self._outside = {each.owner for each in self._own} - functions
        #: For each changed line of either file, the copy's statement. For a deleted one, that is the one before it.
        self._edits: dict[SourceLocation | None, _Statement] = {}
        self._hunks: dict[_Statement, tuple[list[_Statement], list[_Statement]]] = {}  # the old and the new ones
        #: For each unchanged line of the original, the copy's statement.
        self._same: dict[SourceLocation | None, _Statement] = {}
        self._lines_involve_edit = cache(self._any_involves_edit)  # each staging asks about the same lines
        for owner in dict.fromkeys(each.owner for each in self._own):
            self._compare([e for e in usual if e.owner == owner], [e for e in self._own if e.owner == owner])

    def _compare(self, usual: list[_Statement], own: list[_Statement]) -> None:
        matcher = SequenceMatcher(None, [each.text for each in usual], [each.text for each in own], autojunk=False)
        for tag, start, end, first, last in matcher.get_opcodes():
            hunk = usual[start:end], own[first:last]
            if tag == "equal":
                self._same |= {place: new for old, new in zip(*hunk, strict=True) for place in old.places}
                continue
            self._hunks |= dict.fromkeys(hunk[1] or [own[last - 1]], hunk)
            for each in hunk[1]:
                self._edits |= dict.fromkeys(each.places, each)
            for at, each in enumerate(hunk[0], start=first):
                self._edits |= dict.fromkeys(each.places, own[min(at, last - 1)])

    def behind(self, action: str, places: Sequence[SourceLocation | None]) -> SourceLocation:
        """`places` are lines of either file that show the difference. If none of them is edited, it is the nearest
        edit in what they use, or else in what the action uses."""
        own = [each for each in places if each and each.file != self._usual]
        near = [each for each in self._own if not set(own).isdisjoint(each.places)]
        near += [self._same[each] for each in places if each in self._same]
        edits = [self._edits[each] for each in places if each in self._edits]
        for names in ({n for e in near for n in e.names}, {e.owner for e in near}, {action}):
            edits = edits or self._used_by(names)
        if edits or not own:
            edits = edits or [each for each in self._own if each.owner == action]
            for method in _FAULTS.get(action.partition("_")[0], ()):
                edits = edits or [each for each in self._own if repr(method) in each.text]
            edits = edits or self._used_by({"actions"})
            return edits[0].places[0] if edits else SourceLocation(self._file, 0)
        return own[0]

    def of_effect(self, step: Step, twin: Step | None, cells: Collection[int]) -> SourceLocation:
        updates = (*step.updates, *(twin.updates if twin else ()))
        return self.behind(step.action, [each.place for each in updates if each.cell in cells])

    def owner(self, place: SourceLocation) -> str:
        return self._at[place].owner if place in self._at else ""

    def reaches_edit(self, function: str) -> bool:
        return bool(self._used_by({function}))

    def largest_number(self) -> int:
        return max((each.number for _, new in self._hunks.values() for each in new), default=0)

    def is_edited(self, place: SourceLocation) -> bool:
        return place in self._edits if place in self._at or place.file == self._file else not place.is_ours

    def diff(self, place: SourceLocation) -> Iterator[str]:
        """The edit at this line, as lines that begin with `-` or `+`."""
        for old, new in [hunk for each, hunk in self._hunks.items() if place in each.places][:1]:
            margin = min(each.column for each in (*old, *new))
            yield from (f"- {each.code(margin)}" for each in old)
            yield from (f"+ {each.code(margin)}" for each in new)

    def within(self, action: str, place: SourceLocation | None) -> SourceLocation | None:
        """The line of an action that is this one, or the only one that leads to it."""
        if place is None or (inner := self._at.get(place)) is None:
            return None
        if inner.owner == action:
            return inner.places[0]
        callers = [each for each in self._own if each.owner == action and inner.owner in self._reached(each.names)]
        return callers[0].places[0] if len(callers) == 1 else None

    def quote(self, places: Collection[SourceLocation]) -> list[str]:
        """These lines of one function, with the guards above them and the blocks around both."""
        owner = self._at[next(iter(places))].owner
        _, *body = (each for each in self._own if each.owner == owner)
        chosen: list[_Statement] = []
        depth = 0  # a header to the left of this column is that of a chosen line
        for each in reversed(body):
            if each.column < depth or each.places[0] in places or (chosen and "require" in each.names):
                chosen.insert(0, each)
                depth = each.column + 1 if re.match(r" *el(se|if)\b", each.code(0)) else each.column
        first = {each.lines: each for each in reversed(chosen)}  # of the statements that share a line
        return [f"+ {each.code(body[0].column)}" for each in reversed(first.values())]

    def involves_edit(self, calls: Sequence[tuple[str, int, int]]) -> bool:
        """Whether a line of these nested calls is edited, or reads what an edit defines, through any other names."""
        return self._lines_involve_edit(frozenset((file, line) for file, line, _ in calls))

    def _any_involves_edit(self, lines: frozenset[tuple[str, int]]) -> bool:
        found = new = {each for each in self._own if any(e == each.file and n in each.lines for e, n in lines)}
        callers = {each.owner for each in found}  # of these, only the lines that lead to the comparison count
        while new:
            names = {name for each in new for name in each.names} - callers
            scopes = {each.owner for each in new} | self._outside
            new = {e for e in self._own if e.owner in names or (e.owner in scopes and e.binds & names)} - found
            found = found | new
        is_elsewhere = any(file != self._file and SourceLocation(file, n) not in self._at for file, n in lines)
        return is_elsewhere or any(self.is_edited(each.places[0]) for each in found)

    def _reached(self, names: frozenset[str]) -> frozenset[str]:
        more = names.union(*(each.names for each in self._own if each.owner in names))
        return names if more == names else self._reached(more)

    def _used_by(self, names: set[str]) -> list[_Statement]:
        while not (found := [each for each in self._edits.values() if each.owner in names]):
            used = {name for each in self._own if each.owner in names for name in each.names}
            if used <= names:
                break
            names = names | used
        return found

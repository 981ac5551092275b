"""Finds the edited line behind a difference between a copy and its original.

The two files are compared statement by statement, within each function. So comments, layout, the order of functions and
the names of locals do not count. A *place* is a line of a file, an *edit* is a statement that differs, and a *hunk* is
a run of adjacent edits. A statement's *owner* is the function or class that it is in, or else the name that it defines.
Throughout, `own` is the user's version of something, and `usual` the original's.
"""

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

#: The function that makes a machine's protocol. In the machine of 0.6.0, it has all the code.
FUNCTION = "replication"
#: By an action's prefix, the methods of `Messages` that add it. A call of `lossy` adds `lose_fetch`, for example.
_FAULTS = {"lose": ("lossy", "per_pair"), "duplicate": ("duplicating",)}


class _Statement(NamedTuple):
    """A simple statement, or the header of a block such as `if` or `def`."""

    owner: str
    text: str  # what is compared
    file: str
    lines: range
    names: frozenset[str]  # those that it mentions
    binds: frozenset[str]  # those that it assigns, and its parameters
    largest_number: int
    column: int

    @property
    def places(self) -> list[SourceLocation]:
        return [SourceLocation(self.file, line) for line in self.lines]

    def covers(self, place: SourceLocation) -> bool:
        return place.line in self.lines and place.file == self.file

    def code(self, margin: int) -> str:
        """Return its source on one line and without comments, indented from the column `margin`."""
        lines = (re.sub("(^|  )#.*", "", each.source()) for each in self.places)
        # Where lines are joined, a call's parentheses have a space or a last comma within them.
        return " " * (self.column - margin) + " ".join(filter(None, lines)).replace("( ", "(").replace(", )", ")")


class _Reader(NamedTuple):
    """Splits a file into statements. In their text, locals have the names that they have in the original."""

    file: str
    usual: Mapping[str, ast.FunctionDef]  # the original's functions
    renamed: Mapping[str, str]  # the original's names for the locals of the function that is being read

    def statements(self, body: Sequence[ast.stmt], owner: str = "") -> Iterator[_Statement]:
        """Yield the statements of a body at any depth, apart from docstrings and most imports."""
        for node in body:
            if isinstance(node, ast.FunctionDef) and node.name == FUNCTION:
                # The default of a switch such as `fencing` is part of the design. That of a bound is not.
                for name, default in zip(node.args.kwonlyargs, node.args.kw_defaults, strict=True):
                    if default and not ast.unparse(default).isdigit():
                        yield self._statement(name.arg, default, [default])
                yield from self.statements(node.body)
            elif isinstance(node, ast.Import | ast.ImportFrom):  # loading a file rewrites them, so they always differ
                for alias in node.names:
                    # After `import other as len`, a name that the original uses stands for other code.
                    if alias.asname and (alias.asname in self.usual or hasattr(builtins, alias.asname)):
                        yield self._statement(alias.asname, node, [alias])
            elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):  # no docstring
                yield from self._block(node, owner)

    def _block(self, node: ast.stmt, owner: str) -> Iterator[_Statement]:
        """Yield a statement, and then those inside it."""
        parts = list(ast.iter_child_nodes(node))
        # At the top level, `def` and `class` have a name, and the first part of an assignment is its target.
        target = getattr(next(iter(parts), None), "id", "")
        name = owner or str(getattr(node, "name", "") or target)
        reader = self
        if isinstance(node, ast.FunctionDef) and not owner and name in self.usual:
            reader = self._replace(renamed=renamed_locals(node, self.usual[name]))
        header = reader._statement(name, node, [each for each in parts if not isinstance(each, ast.stmt)])
        yield header
        for before, each in pairwise([node, *(each for each in parts if isinstance(each, ast.stmt))]):
            # An `else` has no node, so one is made up. An `elif` is an `if` in the same column, and needs none.
            starts_else = isinstance(node, ast.If) and [each] == node.orelse[:1]
            if starts_else and each.col_offset > node.col_offset:
                # It is on the lines between the two branches, or else on the line of its first statement.
                between = range((before.end_lineno or 0) + 1, each.lineno)
                lines = between or range(each.lineno, each.lineno + 1)
                yield header._replace(text="else", lines=lines, largest_number=0)
            yield from reader.statements([each], name)

    def _statement(self, owner: str, node: ast.stmt | ast.expr, parts: Sequence[ast.AST]) -> _Statement:
        """Describe a node, of whose children only the `parts` count."""
        inside = [each for part in parts for each in ast.walk(part)]
        last_line = max([node.lineno, *(getattr(each, "end_lineno", 0) for each in inside)])
        used = inside
        if isinstance(node, ast.FunctionDef):  # leave out its types, since `State` would lead to every field
            used = [each for default in node.args.defaults for each in ast.walk(default)]
        assigned = {each.id for each in inside if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store)}
        numbers = (each.value for each in inside if isinstance(each, ast.Constant) and type(each.value) is int)
        return _Statement(
            owner=owner,
            text=type(node).__name__ + comparable(parts, self.renamed),
            file=self.file,
            lines=range(node.lineno, last_line + 1),
            names=frozenset(each.id for each in used if isinstance(each, ast.Name)),
            binds=frozenset(assigned | {each.arg for each in inside if isinstance(each, ast.arg)}),
            largest_number=max(numbers, default=0),
            column=node.col_offset,
        )


class Lines:
    """The differences between the text of a copy and that of its original.

    `imported` has the user's other files. A function is compared with the original's of its name, wherever it is.
    """

    def __init__(self, path: Path, tree: ast.Module, imported: Sequence[tuple[Path, ast.Module]] = ()) -> None:
        self.original = original_of(path, tree)
        self._original_file = str(self.original.path)
        self._file = str(path)
        base = ast.parse(self.original.path.read_bytes())
        usual = list(_Reader(self._original_file, {}, {}).statements(base.body))
        functions = {each.name: each for each in ast.walk(base) if isinstance(each, ast.FunctionDef)}

        #: The statements of all the user's files.
        self._own: list[_Statement] = []
        defined: set[str] = set()
        for file, module in [(path, tree), *imported]:
            self._own += _Reader(str(file), functions, {}).statements(module.body)
            defined |= {each.name for each in ast.walk(module) if isinstance(each, ast.FunctionDef | ast.ClassDef)}
        self._at = {place: each for each in self._own for place in each.places}
        #: The owners of the statements that are in no function or class.
        self._top_level = {each.owner for each in self._own} - defined

        #: For each changed line of either file, the copy's statement. For a deleted one, that is the one before it.
        self._edits: dict[SourceLocation | None, _Statement] = {}
        #: For each of those statements, the old and the new statements of the change that it is in.
        self._hunks: dict[_Statement, tuple[list[_Statement], list[_Statement]]] = {}
        #: For each unchanged line of the original, the copy's statement.
        self._same: dict[SourceLocation | None, _Statement] = {}
        self._lines_involve_edit = cache(self._any_involves_edit)  # each staging asks about the same lines
        for owner in dict.fromkeys(each.owner for each in self._own):
            self._compare([each for each in usual if each.owner == owner], self._owned_by(owner))

    def _owned_by(self, owner: str) -> list[_Statement]:
        return [each for each in self._own if each.owner == owner]

    def _compare(self, usual: list[_Statement], own: list[_Statement]) -> None:
        """Enter the original's and the copy's statements of one owner in `_edits`, `_hunks` and `_same`."""
        matcher = SequenceMatcher(None, [each.text for each in usual], [each.text for each in own], autojunk=False)
        for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
            old = usual[old_start:old_end]
            new = own[new_start:new_end]
            if tag == "equal":
                self._same |= {place: ours for theirs, ours in zip(old, new, strict=True) for place in theirs.places}
                continue
            self._hunks |= dict.fromkeys(new or [own[new_end - 1]], (old, new))
            for each in new:
                self._edits |= dict.fromkeys(each.places, each)
            # The old statements map to the new ones in turn, and any that are left over to the last.
            for at, each in enumerate(old, start=new_start):
                self._edits |= dict.fromkeys(each.places, own[min(at, new_end - 1)])

    def behind(self, action: str, places: Sequence[SourceLocation | None], is_effect: bool = False) -> SourceLocation:
        """Return the line of the copy to blame for a difference in an action, which shows at these lines.

        The lines may be of either file, and need not be edited. For example, an unchanged guard blocks a step if a
        function that it calls is edited. The answer is then that function's edit.

        `is_effect` says that the difference is in what a step assigns. Then an edited `if` around these lines may be to
        blame too, and a `require` is the last choice, since it assigns nothing.
        """
        own = [each for each in dict.fromkeys(places) if each and each.file != self._original_file]
        shown = [each for each in self._own if any(map(each.covers, own))]
        shown += [self._same[each] for each in places if each in self._same]
        # Take the nearest edit: at these lines, around them, in what they use, in their functions, or in the action.
        edits = (
            [self._edits[each] for each in places if each in self._edits]
            or (self._edits_around(shown) if is_effect else None)
            or self._nearest_edits({name for each in shown for name in each.names})
            or self._nearest_edits({each.owner for each in shown})
            or self._nearest_edits({action})
        )
        if is_effect:
            edits.sort(key=lambda each: "require" in each.names)
        if own and not edits:
            return own[0]
        # With no edit and no line, take the action's definition, the call that adds it, or the list of actions.
        edits = edits or self._owned_by(action)
        for method in _FAULTS.get(action.partition("_")[0], ()):
            edits = edits or [each for each in self._own if repr(method) in each.text]
        edits = edits or self._nearest_edits({"actions"})
        return edits[0].places[0] if edits else SourceLocation(self._file, 0)

    def _edits_around(self, statements: Sequence[_Statement]) -> list[_Statement]:
        """Return the edited headers of the blocks around these statements."""
        return [header for each in statements for header in self._around(each) if header.places[0] in self._edits]

    def _around(self, inner: _Statement) -> Iterator[_Statement]:
        """Yield the headers of the blocks around a statement, from the innermost to its function's `def`."""
        body = self._owned_by(inner.owner)
        for each in reversed(body[: body.index(inner)]):
            if each.column < inner.column:
                inner = each
                yield each

    def of_effect(self, step: Step, twin: Step | None, cells: Collection[int]) -> SourceLocation:
        """Return the line to blame for what a step does to these cells, or fails to do as its twin does."""
        updates = step.updates
        if twin:
            updates += twin.updates
        places = [each.place for each in updates if each.cell in cells]
        return self.behind(step.action, places, is_effect=True)

    def owner(self, place: SourceLocation) -> str:
        """Return the name of the function that has this line of the copy, or that the line defines, if any."""
        return self._at[place].owner if place in self._at else ""

    def reaches_edit(self, function: str) -> bool:
        """Whether the function is edited, or uses something that is, through any other names."""
        return bool(self._nearest_edits({function}))

    def largest_number(self) -> int:
        """Return the largest integer that is written in an edit."""
        return max((each.largest_number for _, new in self._hunks.values() for each in new), default=0)

    def is_edited(self, place: SourceLocation) -> bool:
        """Whether the line is edited. One that was not compared is, unless it is in one of tidegauge's files."""
        if place in self._at or place.file == self._file:
            return place in self._edits
        return not place.is_ours

    def diff(self, place: SourceLocation) -> Iterator[str]:
        """Yield the edit at this line, as lines that begin with `-` or `+`."""
        for edit, (old, new) in self._hunks.items():
            if place in edit.places:
                margin = min(each.column for each in old + new)
                yield from (f"- {each.code(margin)}" for each in old)
                yield from (f"+ {each.code(margin)}" for each in new)
                if not old:  # if the last new line is an `if`, the old lines that it now encloses are part of the edit
                    enclosed = (each for each in self._owned_by(edit.owner) if new[-1] in self._around(each))
                    yield from (f"+ {each.code(margin)}" for each in enclosed)
                return

    def within(self, action: str, place: SourceLocation | None) -> SourceLocation | None:
        """Return this line if it is in the action's own function, or else the only line there that leads to it."""
        if place is None or (inner := self._at.get(place)) is None:
            return None
        if inner.owner == action:
            return inner.places[0]
        callers = [each for each in self._owned_by(action) if inner.owner in self._reached(each.names)]
        return callers[0].places[0] if len(callers) == 1 else None

    def quote(self, places: Collection[SourceLocation]) -> list[str]:
        """Return these lines of one function, with the guards above them and the headers of the blocks around both."""
        _, *body = self._owned_by(self._at[next(iter(places))].owner)  # without its `def`
        chosen: list[_Statement] = []  # from the last one up
        depth = 0  # a statement to the left of this column is the header of a chosen one
        for each in reversed(body):
            is_guard_above = chosen and "require" in each.names
            if each.column < depth or each.places[0] in places or is_guard_above:
                chosen.append(each)
                depth = each.column
                if re.match(r" *el(se|if)\b", each.code(0)):  # it needs its `if`, which is in the same column
                    depth += 1
        one_a_line = {each.lines: each for each in chosen}  # statements may share a line
        return [f"+ {each.code(body[0].column)}" for each in reversed(one_a_line.values())]

    def involves_edit(self, calls: Sequence[tuple[str, int, int]]) -> bool:
        """Whether a line of these nested calls is edited, or reads what an edit defines, through any other names.

        Each call is a file, a line and an instruction. Together they lead to one comparison.
        """
        return self._lines_involve_edit(frozenset((file, line) for file, line, _ in calls))

    def _any_involves_edit(self, lines: frozenset[tuple[str, int]]) -> bool:
        """Answer `involves_edit` for these files and lines. A line of an unknown file counts as edited."""
        used = {each for each in self._own if any(file == each.file and line in each.lines for file, line in lines)}
        callers = {each.owner for each in used}  # of these, only the lines that lead to the comparison count
        new = used
        while new:
            # Add the functions that the new statements mention, and the assignments to the variables that they do.
            names = {name for each in new for name in each.names} - callers
            scopes = {each.owner for each in new} | self._top_level
            definitions = {each for each in self._own if each.owner in names}
            assignments = {each for each in self._own if each.owner in scopes and each.binds & names}
            new = (definitions | assignments) - used
            used = used | new
        is_unknown = any(file != self._file and SourceLocation(file, line) not in self._at for file, line in lines)
        return is_unknown or any(self.is_edited(each.places[0]) for each in used)

    def _with_uses(self, names: frozenset[str]) -> frozenset[str]:
        """Return the names, and those that their definitions mention."""
        return names.union(*(each.names for each in self._own if each.owner in names))

    def _reached(self, names: frozenset[str]) -> frozenset[str]:
        """Return the names, and all that they use through any other names."""
        more = self._with_uses(names)
        return names if more == names else self._reached(more)

    def _nearest_edits(self, start: Collection[str]) -> list[_Statement]:
        """Return the edits in the definitions of these names. If there is none, go on to what those use, and so on."""
        names = frozenset(start)
        while True:
            edits = [each for each in self._edits.values() if each.owner in names]
            if edits:
                return edits
            more = self._with_uses(names)
            if more == names:
                return []
            names = more

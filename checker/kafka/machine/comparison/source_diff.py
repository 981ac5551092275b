"""Compares the source of a user's edited copy of the Kafka state machine with the shipped original.

Suppose that a user edits the helper `candidates`, and that another module finds an election blocked by an unchanged
guard that calls it. `blame_line` leads from that guard to the edit, and `quote` shows the edit with the values that a
step has read. `reaches_edit` and `involves_edit` say whether a function or a line depends on any edit.

The two files are compared statement by statement, within each function. So comments, layout, the order of functions and
the names of locals do not count. An edit is a statement that differs, and a hunk is a run of adjacent edits. A
statement's owner is the function or class that it is in, or else the name that it defines.
"""

from __future__ import annotations

import ast
import builtins
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from functools import cache, cached_property
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple

from tidegauge.checker.core.trace.execution import describe_value
from tidegauge.checker.kafka.machine.comparison.renaming import find_renamed_locals, to_comparable_text
from tidegauge.checker.kafka.machine.originals.description import Original
from tidegauge.checker.kafka.machine.originals.stamps import original_of
from tidegauge.checker.spec.lowered_bounds import LEAST_LOWERED
from tidegauge.checker.spec.one_line import join_source_lines
from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.numbers import find_numbers
from tidegauge.model.language.calls.roles import WAITING_CALLS, get_written_name
from tidegauge.model.language.protocol import Step

#: The function that makes a machine's protocol.
MACHINE_FUNCTION = "replication"
_TOP_LEVEL_CODE = ("If(", "Match(", "For(", "While(", "With(", "Try(", "Expr(")
#: Paired with a statement in the set `quoted`, this says that a report has shown the statement only as skipped.
_SKIPPED = "skipped"
#: By an action's prefix, the methods of `Messages` that add it. A call of `lossy` adds `lose_fetch`, for example.
_METHODS_BY_FAULT = {"lose": ("lossy", "per_pair"), "duplicate": ("duplicating",)}


class _Statement(NamedTuple):
    """A simple statement, or the header of a block such as `if` or `def`."""

    owner: str
    text: str  # what is compared: a dump of its syntax tree, such as `If(Attribute(own, 'up', Load()))`
    file: str
    lines: range
    used_names: frozenset[str]
    bound_names: frozenset[str]  # the names that it assigns, and its parameters
    largest_number: int
    column: int
    depth: int = 0  # the number of blocks around it

    @property
    def locations(self) -> list[SourceLocation]:
        return [SourceLocation(self.file, line) for line in self.lines]

    @property
    def is_branch(self) -> bool:
        return self.text.startswith(("else", "If"))

    @property
    def has_await(self) -> bool:
        """This reads the source, since the loader has removed every await from the syntax tree."""
        return bool(re.search(r"\bawait\b", self.format_source(0)))

    def covers(self, location: SourceLocation) -> bool:
        return location.line in self.lines and location.file == self.file

    def format_source(self, margin: int) -> str:
        """Return its source on one line and without comments, indented from the column `margin`."""
        text = join_source_lines("\n".join(location.source() for location in self.locations))
        return " " * (self.column - margin) + text


class _StatementReader(NamedTuple):
    """Splits a file into statements. In their text, locals have the names that they have in the original."""

    file: str
    original_functions: Mapping[str, ast.FunctionDef]
    original_names: Mapping[str, str]  # the original's names for the locals of the function that is being read

    def read_statements(self, body: Sequence[ast.stmt], owner: str = "") -> Iterator[_Statement]:
        """Yield the statements of a body at any depth, apart from docstrings and most imports."""
        for node in body:
            if isinstance(node, ast.Import | ast.ImportFrom):  # loading a file rewrites them, so they always differ
                for alias in node.names:
                    # After `import other as len`, a name that the original uses stands for other code.
                    if alias.asname and (alias.asname in self.original_functions or hasattr(builtins, alias.asname)):
                        yield self._make_statement(alias.asname, node, [alias])
            elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):  # no docstring
                yield from self._read_block(node, owner)

    def _read_block(self, node: ast.stmt, owner: str) -> Iterator[_Statement]:
        """Yield a statement, and then those inside it."""
        parts = [*map(_clause_as_if, ast.iter_child_nodes(node))]
        # At the top level, `def` and `class` have a name, and the first part of an assignment is its target.
        target = getattr(next(iter(parts), None), "id", "")
        name = owner or str(getattr(node, "name", "") or target)
        reader = self
        if isinstance(node, ast.FunctionDef) and not owner and name in self.original_functions:
            reader = self._replace(original_names=find_renamed_locals(node, self.original_functions[name]))
        header = reader._make_statement(name, node, [part for part in parts if not isinstance(part, ast.stmt)])
        yield header
        for previous, child in pairwise([node, *(part for part in parts if isinstance(part, ast.stmt))]):
            # An `else` has no node, so one is made up. An `elif` is an `if` in the same column, and needs none.
            starts_else = isinstance(node, ast.If | ast.For | ast.Try) and [child] == node.orelse[:1]
            if starts_else and child.col_offset > node.col_offset:
                # It is on the lines between the two branches, or else on the line of its first statement.
                lines_between = range((previous.end_lineno or 0) + 1, child.lineno)
                lines = lines_between or range(child.lineno, child.lineno + 1)
                yield header._replace(text="else", lines=lines, largest_number=0)
            yield from (inner._replace(depth=inner.depth + 1) for inner in reader.read_statements([child], name))

    def _make_statement(self, owner: str, node: ast.stmt | ast.expr, parts: Sequence[ast.AST]) -> _Statement:
        """Describe a node, of whose children only the `parts` count."""
        descendants = [child for part in parts for child in ast.walk(part)]
        last_line = max([node.lineno, *(getattr(child, "end_lineno", 0) for child in descendants)])
        used_nodes = descendants
        if isinstance(node, ast.FunctionDef):  # leave out its types, since `State` would lead to every field
            used_nodes = [child for default in node.args.defaults for child in ast.walk(default)]
        assigned_names = {
            child.id for child in descendants if isinstance(child, ast.Name) and isinstance(child.ctx, ast.Store)
        }
        numbers = (child.value for child in descendants if isinstance(child, ast.Constant) and type(child.value) is int)
        return _Statement(
            owner=owner,
            text=type(node).__name__ + to_comparable_text(parts, self.original_names),
            file=self.file,
            lines=range(node.lineno, last_line + 1),
            used_names=frozenset(child.id for child in used_nodes if isinstance(child, ast.Name)),
            bound_names=frozenset(assigned_names | {child.arg for child in descendants if isinstance(child, ast.arg)}),
            largest_number=max(numbers, default=0),
            column=node.col_offset,
        )


def _clause_as_if(node: ast.AST) -> ast.AST:
    """Return an `if` that stands for a `case` or an `except`, which are no statements, and any other node as it is."""
    match node:
        case ast.match_case(pattern, guard, body):  # it has no position of its own
            parts: list[Any] = [pattern, guard]
            test = ast.Tuple(parts, ast.Load(), end_lineno=pattern.lineno)
            return ast.If(test, body, [], lineno=pattern.lineno, col_offset=pattern.col_offset - len("case "))
        case ast.ExceptHandler(ast.expr() as error, _, body):
            return ast.copy_location(ast.If(error, body, []), node)
    return node


def _find_skipped(body: Sequence[_Statement], lines: Collection[SourceLocation]) -> set[_Statement]:
    """Return the statements of a function that do not run, if these lines are seen to run.

    A line is seen only through its calls to the modelling language, so `count = 0` and `else:` never are. Going
    upwards, such a line has run if the next line that ran is in its body, or follows it in the same block. The latter
    proves nothing of an `else` or `elif`, and is not needed for an `if`, which is always seen when it runs.

    A step that goes on from an await is first seen at or after that await, and has run nothing above that line.
    """
    start = next((index for index in range(1, len(body)) if any(map(body[index].covers, lines))), 0)
    skipped: set[_Statement] = set()
    if any(statement.has_await for statement in body[: start + 1]):
        skipped.update(body[1:start])
    next_run_column = 0
    for statement in reversed(body):
        encloses_next = statement.column < next_run_column
        precedes_next = statement.column == next_run_column and not statement.is_branch
        if encloses_next or precedes_next or any(map(statement.covers, lines)):
            next_run_column = statement.column
        else:
            skipped.add(statement)
    return skipped


def _select_unquoted(
    changes: Sequence[tuple[str, _Statement]], skipped: Collection[_Statement], quoted: Collection[object]
) -> list[tuple[str, _Statement]]:
    """Return the changes that no other step has shown. If this step takes a new branch, add the tests that it runs."""
    new_statements = {statement for _, statement in changes if statement not in quoted}
    shown_as_skipped = {statement for statement in new_statements if (_SKIPPED, statement) in quoted}
    if shown_as_skipped.difference(skipped):
        new_statements |= {statement for _, statement in changes if statement.is_branch and statement not in skipped}
    new_statements -= shown_as_skipped.intersection(skipped)
    return [(sign, statement) for sign, statement in changes if statement in new_statements]


def _describe_new_values(
    locations: Sequence[SourceLocation],
    lines: dict[SourceLocation, Sequence[tuple[str, str]]],
    listed: dict[str, str],
) -> str:
    """Describe the values that are read at these locations. `listed` has the last value that was shown for each name.

    A name is shown again only if its value has changed since then. The locations are removed from `lines`, so that no
    line is described twice. A loop may read several values under one name: `count is 2, then 3`.
    """
    new_values: dict[str, list[str]] = {}
    for name, value in dict.fromkeys(reading for line in locations for reading in lines.pop(line, ())):
        if value and listed.get(name) != value:
            listed[name] = value
            new_values.setdefault(name, []).append(value)
    return ", ".join(describe_value(name, ", then ".join(values)) for name, values in new_values.items())


def _format_changes(
    changes: Sequence[tuple[str, _Statement]],
    skipped: Collection[_Statement],
    unlisted_lines: dict[SourceLocation, Sequence[tuple[str, str]]],
    listed_values: dict[str, str],
) -> list[str]:
    """Write one function's diff. The last two arguments are the memory of `_describe_new_values`, for a whole step."""
    diff = []
    margin = min(statement.column for _, statement in changes)
    written_lines: list[SourceLocation] = []
    # The last change is repeated only so that it has a successor to be paired with.
    for (sign, statement), (next_sign, _) in pairwise([*changes, changes[-1]]):
        if statement.locations[0] in written_lines:  # statements may share a line, as in `a; b`
            continue
        diff.append(f"{sign} {statement.format_source(margin)}")
        if statement in skipped:
            diff[-1] += "  # skipped"
        written_lines = statement.locations + written_lines
        if sign + next_sign == "-+":  # keep a line beside its replacement, and list the values below both
            continue
        if values := _describe_new_values(written_lines, unlisted_lines, listed_values):
            diff.append(f"{' ' * (statement.column - margin)}      where {values}")
    return diff


class SourceDiff:
    """The differences between the text of a copy and that of its original.

    `imported` has the user's other files. A function is compared with the original's of its name, wherever it is.
    If the parameter `policy` is given another value, its line counts as edited, and as standing at `policy_line`.
    """

    def __init__(
        self,
        path: Path,
        tree: ast.Module,
        imported: Sequence[tuple[Path, ast.Module]] = (),
        policy_line: SourceLocation | None = None,
    ) -> None:
        self.original, original_tree = self._read_original(path, tree)
        self._original_file = str(self.original.path)
        self._file = str(path)
        original_statements = list(_StatementReader(self._original_file, {}, {}).read_statements(original_tree.body))
        functions = {node.name: node for node in ast.walk(original_tree) if isinstance(node, ast.FunctionDef)}

        #: The statements of all the user's files.
        self._statements: list[_Statement] = []
        defined_names: set[str] = set()
        self.trees = [(path, tree), *imported]
        for file, module in self.trees:
            self._statements += _StatementReader(str(file), functions, {}).read_statements(module.body)
            defined_names |= {
                node.name for node in ast.walk(module) if isinstance(node, ast.FunctionDef | ast.ClassDef)
            }
        if policy_line:
            lines = range(policy_line.line, policy_line.line + 1)
            self._statements = [
                statement._replace(text="given", file=policy_line.file, lines=lines)
                if statement.owner == "policy"
                else statement
                for statement in self._statements
            ]
        self._statement_at = {location: statement for statement in self._statements for location in statement.locations}
        #: The owners of the statements that are in no function or class.
        self._top_level = {statement.owner for statement in self._statements} - defined_names

        #: For each changed line of either file, the copy's statement. For a deleted one, that is the one before it.
        self._edits: dict[SourceLocation | None, _Statement] = {}
        #: For each of those statements, the old and the new statements of the change that it is in.
        self._hunks: dict[_Statement, tuple[list[_Statement], list[_Statement]]] = {}
        #: For each unchanged line of the original, the copy's statement.
        self._unchanged: dict[SourceLocation | None, _Statement] = {}
        self._lines_involve_edit = cache(self._any_involves_edit)  # each staging asks about the same lines
        for owner in dict.fromkeys(statement.owner for statement in self._statements):
            in_original = [statement for statement in original_statements if statement.owner == owner]
            self._diff_statements(in_original, self._owned_by(owner))

    def _read_original(self, path: Path, tree: ast.Module) -> tuple[Original, ast.Module]:
        original = original_of(path, tree)
        return original, ast.parse(original.path.read_bytes())

    def _owned_by(self, owner: str) -> list[_Statement]:
        return [statement for statement in self._statements if statement.owner == owner]

    def _diff_statements(self, in_original: list[_Statement], in_copy: list[_Statement]) -> None:
        """Enter the original's and the copy's statements of one owner in `_edits`, `_hunks` and `_unchanged`."""
        old_texts = [statement.text for statement in in_original]
        new_texts = [statement.text for statement in in_copy]
        if old_texts == new_texts:  # a line may still have moved into a block, or out of one
            old_texts = [f"{statement.depth} {statement.text}" for statement in in_original]
            new_texts = [f"{statement.depth} {statement.text}" for statement in in_copy]
        matcher = SequenceMatcher(None, old_texts, new_texts, autojunk=False)
        for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
            old = in_original[old_start:old_end]
            new = in_copy[new_start:new_end]
            if tag == "equal":
                self._unchanged |= {
                    location: new_statement
                    for old_statement, new_statement in zip(old, new, strict=True)
                    for location in old_statement.locations
                }
                continue
            # A pure deletion has no new statement, so it is filed under the statement before it.
            self._hunks |= dict.fromkeys(new or [in_copy[new_end - 1]], (old, new))
            for statement in new:
                self._edits |= dict.fromkeys(statement.locations, statement)
            # The old statements map to the new ones in turn, and any that are left over to the last.
            for index, statement in enumerate(old, start=new_start):
                self._edits |= dict.fromkeys(statement.locations, in_copy[min(index, new_end - 1)])

    def blame_line(
        self, action: str, locations: Sequence[SourceLocation | None], is_effect: bool = False
    ) -> SourceLocation:
        """Return the line of the copy to blame for a difference in an action, which shows at these lines.

        The lines may be of either file, and need not be edited. For example, an unchanged guard blocks a step if a
        function that it calls is edited. The answer is then that function's edit.

        `is_effect` says that the difference is in what a step assigns. Then an edited `if` around these lines may be to
        blame too, and a `require` is the last choice, since it assigns nothing.
        """
        action = get_written_name(action)
        user_lines = [line for line in dict.fromkeys(locations) if line and line.file != self._original_file]
        statements = [statement for statement in self._statements if any(map(statement.covers, user_lines))]
        statements += [self._unchanged[line] for line in locations if line in self._unchanged]
        # Take the nearest edit: at these lines, around them, in what they use, in their functions, or in the action.
        edits = (
            [self._edits[line] for line in locations if line in self._edits]
            or (self._edits_around(statements) if is_effect else None)
            or self._nearest_edits({name for statement in statements for name in statement.used_names})
            or self._nearest_edits({statement.owner for statement in statements})
            or self._list_calls(action, {statement.owner for statement in statements})
            or self._nearest_edits({action})
        )
        if is_effect:
            edits.sort(key=lambda statement: "require" in statement.used_names)
        if edits:
            return edits[0].locations[0]
        return user_lines[0] if user_lines else self._locate_action(action)

    def _list_calls(self, action: str, functions: Collection[str]) -> list[_Statement]:
        """Return the edits in an action that call one of these functions, perhaps through another."""
        edits = (edit for edit in self._edits.values() if edit.owner == action)
        return [edit for edit in edits if not self._add_all_uses(edit.used_names).isdisjoint(functions)]

    def _locate_action(self, action: str) -> SourceLocation:
        """Return the action's definition, or the call that adds it, or for a removed action the edited list of all."""
        statements = self._owned_by(action)
        for method in _METHODS_BY_FAULT.get(action.partition("_")[0], ()):
            # A statement's text has attribute names in quotes, so this finds a call such as `.lossy(…)`.
            statements = statements or [statement for statement in self._statements if repr(method) in statement.text]
        statements = statements or self._nearest_edits({"actions"})
        return statements[0].locations[0] if statements else SourceLocation(self._file, 0)

    def _edits_around(self, statements: Sequence[_Statement]) -> list[_Statement]:
        """Return the edited headers of the blocks around these statements."""
        return [
            header
            for statement in statements
            for header in self._enclosing_headers(statement)
            if header.locations[0] in self._edits
        ]

    def _enclosing_headers(self, inner: _Statement) -> Iterator[_Statement]:
        """Yield the headers of the blocks around a statement, from the innermost to its function's `def`."""
        body = self._owned_by(inner.owner)
        for statement in reversed(body[: body.index(inner)]):
            if statement.column < inner.column:
                inner = statement
                yield statement

    def blame_effect(self, step: Step, original_step: Step | None, cells: Collection[int]) -> SourceLocation:
        """Return the line to blame if a step and the original's step differ in these cells (positions in the state)."""
        updates = step.updates
        if original_step:
            updates += original_step.updates
        locations = [update.place for update in updates if update.cell in cells]
        return self.blame_line(step.action, locations, is_effect=True)

    def owner_of(self, location: SourceLocation) -> str:
        """Return the name of the function that has this line of the copy, or that the line defines, if any."""
        return self._statement_at[location].owner if location in self._statement_at else ""

    def format_statement(self, location: SourceLocation) -> str:
        """Return the statement that has this line of the copy, on one line."""
        statement = self._statement_at.get(location)
        return statement.format_source(statement.column) if statement else location.source()

    def reaches_edit(self, function: str) -> bool:
        """Whether the function is edited, or uses something that is, through any other names.

        Code at the top level that is no definition, such as an `if` around a `def`, may change any function.
        """
        top_level_edits = (edit for edit in self._hunks if edit.depth == 0 and edit.text.startswith(_TOP_LEVEL_CODE))
        return any(top_level_edits) or bool(self._nearest_edits({get_written_name(function)}))

    def find_defined_name(self, place: SourceLocation | None) -> str:
        """Return the owner of the definition that begins at this place, which may be the line of a decorator."""
        statements = (statement for statement in self._statements if place and statement.file == place.file)
        return next((statement.owner for statement in statements if place and statement.lines[-1] >= place.line), "")

    @property
    def is_empty(self) -> bool:
        return not self._hunks

    def largest_number(self, with_queues: bool = True) -> int:
        """Return the largest integer in an edit. A check needs bounds above it, or `offset > 5` is never true."""
        edits = (statement for _, new in self._hunks.values() for statement in new if statement.owner != WAITING_CALLS)
        return max((edit.largest_number for edit in edits if with_queues or "'per_pair'" not in edit.text), default=0)

    @cached_property
    def edited_numbers(self) -> set[int]:
        """The values of the constant expressions on edited lines."""
        return {
            value
            for file, tree in self.trees
            for node, value in find_numbers(tree)
            if self.is_edited(SourceLocation(str(file), node.lineno))
        }

    def computes_number_from(self, parameters: dict[str, int]) -> bool:
        """Whether a constant expression makes a large parameter into more than its neighbour."""
        return any(
            abs(value - parameters[name.id]) > 1
            for _, tree in self.trees
            for node, value in find_numbers(tree, parameters)
            for name in ast.walk(node)
            if isinstance(name, ast.Name) and parameters.get(name.id, 0) >= LEAST_LOWERED
        )

    def locate_largest_number(self) -> SourceLocation:
        return max(self._hunks or self._statements, key=lambda statement: statement.largest_number).locations[0]

    def locate_field(self, name: str) -> SourceLocation | None:
        """Return the first edited line that defines a field or passes a keyword of this name."""
        edits = (edit for edit in self._hunks if name in edit.bound_names or f"keyword({name!r}" in edit.text)
        return next((edit.locations[0] for edit in edits), None)

    def is_edited(self, location: SourceLocation) -> bool:
        """Whether the line is edited. One that was not compared is, unless it is in one of tidegauge's files."""
        if location in self._statement_at or location.file == self._file:
            return location in self._edits
        return not location.is_ours

    def leads_to_edit(self, location: SourceLocation) -> bool:
        """Whether this line or a later one of its function is edited, so that a branch here may decide the edit."""
        owner = self.owner_of(location)
        return any(edit.owner == owner and edit.lines[-1] >= location.line for edit in self._hunks)

    def diff(self, location: SourceLocation) -> Iterator[str]:
        """Yield the edit at this line, as lines that begin with `-` or `+`."""
        for edit, (old, new) in self._hunks.items():
            if location in edit.locations:
                margin = min(statement.column for statement in old + new)
                yield from (f"- {statement.format_source(margin)}" for statement in old)
                yield from (f"+ {statement.format_source(margin)}" for statement in new)
                return

    def quote(
        self, lines: Mapping[SourceLocation, Sequence[tuple[str, str]]], quoted: set[object], is_disabled: bool = False
    ) -> tuple[list[str], list[str]]:
        """Return the places and the diff of the edits in the functions that a step runs, in the order of their calls.

        `lines` has the lines that the step runs, with the values that they read. For example:

            - if own.up:
            + if own.is_ready:
                  where own.is_ready is False
                  own.truncating = False  # skipped

        Skipped lines are shown because a wrong `if` shows only in what it skips, but not if the step `is_disabled`.
        `quoted` keeps a report from showing an edit twice. It gains the statements, by which this method recognises an
        edit, and their locations, by which the caller does. But a line that was shown as skipped is quoted again for
        the first step that runs it, below the tests that lead there.
        """
        places: list[str] = []
        diff: list[str] = []
        listed_values: dict[str, str] = {}
        unlisted_lines = dict(lines)
        owners = [*dict.fromkeys(filter(None, map(self.owner_of, lines)))]
        for owner in owners:
            function = self._owned_by(owner)
            skipped = _find_skipped(function, lines)
            # What a step of an async function does not run belongs to the steps on the other side of an await.
            hides_skipped = is_disabled or function[0].format_source(0).startswith("async ")
            changes = [
                (sign, statement)
                for sign, statement in self._list_changes(function)
                if not (hides_skipped and self._edits.get(statement.locations[0], statement) in skipped)
            ]
            edited_lines = [
                self._edits[statement.locations[0]].locations[0] for sign, statement in changes if sign != " "
            ]
            changes = _select_unquoted(changes, skipped, quoted)
            if all(sign == " " for sign, _ in changes):
                continue
            # The first statement is the `def`. Mark it too, so that the caller does not quote this function again.
            quoted.update(edited_lines, function[0].locations)
            first_line = edited_lines[0]
            # A place reads `mine.py:7-9`, or `mine.py:7` for a single line.
            places.append(f"{first_line.portable}-{edited_lines[-1].line}".removesuffix(f"-{first_line.line}"))
            if owner != owners[0]:
                diff.append(f"In {owner}:")
            quoted.update((_SKIPPED, statement) if statement in skipped else statement for _, statement in changes)
            diff += _format_changes(changes, skipped, unlisted_lines, listed_values)
        return places, diff

    def _list_changes(self, function: Sequence[_Statement]) -> Iterator[tuple[str, _Statement]]:
        """Yield a function's deleted and new statements, with the signs `-` and `+`.

        An unedited statement has a space as its sign. It is listed if it encloses an edit, or if an edit encloses it.
        """
        added = {statement for _, new in self._hunks.values() for statement in new if statement in function[1:]}
        headers = {header for statement in added for header in self._enclosing_headers(statement)} - {function[0]}
        for statement in function:
            old, new = self._hunks.get(statement, ([], []))
            # A statement's text begins with its node type. This leaves out an old `def`, as `added` does a new one.
            deletions = [("-", old_statement) for old_statement in old if not old_statement.text.startswith("Function")]
            if [statement] == new[:1]:
                yield from deletions
            if statement in added:
                yield "+", statement
            elif statement in headers or added.intersection(self._enclosing_headers(statement)):
                yield " ", statement
            if not new:  # lines that nothing replaces are filed under the statement before them
                yield from deletions

    def involves_edit(self, calls: Sequence[tuple[str, int, int]]) -> bool:
        """Whether a line of this call stack is edited, or reads what an edit defines, through any other names.

        A report warns if the bounds keep a comparison such as `offset > 5` from ever being true, but only if the user
        is responsible for it. `calls` is the stack at that comparison, as (file, line, instruction).
        """
        return self._lines_involve_edit(frozenset((file, line) for file, line, _ in calls))

    def _any_involves_edit(self, lines: frozenset[tuple[str, int]]) -> bool:
        """Answer `involves_edit` for these files and lines. A line of an unknown file counts as edited."""
        relevant = {
            statement
            for statement in self._statements
            if any(file == statement.file and line in statement.lines for file, line in lines)
        }
        # Do not take in the whole of a function that is on the stack. An edit elsewhere in it is irrelevant.
        callers = {statement.owner for statement in relevant}
        frontier = relevant
        while frontier:
            # Add the functions that the frontier mentions, and the assignments to the variables that it mentions.
            names = {name for statement in frontier for name in statement.used_names} - callers
            scopes = {statement.owner for statement in frontier} | self._top_level
            definitions = {statement for statement in self._statements if statement.owner in names}
            assignments = {
                statement
                for statement in self._statements
                if statement.owner in scopes and statement.bound_names & names
            }
            frontier = (definitions | assignments) - relevant
            relevant = relevant | frontier
        is_unknown = any(
            file != self._file and SourceLocation(file, line) not in self._statement_at for file, line in lines
        )
        return is_unknown or any(self.is_edited(statement.locations[0]) for statement in relevant)

    def _add_direct_uses(self, names: frozenset[str]) -> frozenset[str]:
        """Return the names, and those that their definitions mention."""
        return names.union(*(statement.used_names for statement in self._statements if statement.owner in names))

    def _add_all_uses(self, names: frozenset[str]) -> frozenset[str]:
        expanded_names = self._add_direct_uses(names)
        return names if expanded_names == names else self._add_all_uses(expanded_names)

    def _nearest_edits(self, start: Collection[str]) -> list[_Statement]:
        """Return the edits in the definitions of these names. If there is none, go on to what those use, and so on."""
        names = frozenset(start)
        while True:
            edits = [edit for edit in self._edits.values() if edit.owner in names]
            if edits:
                return edits
            expanded_names = self._add_direct_uses(names)
            if expanded_names == names:
                return []
            names = expanded_names

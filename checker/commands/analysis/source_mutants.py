"""Lists the mutants of a machine's edit: copies of a file that each lack one condition or assignment of the edit.

If the edit turns `require(own.up)` into `require(own.up, own.leader_epoch == epoch)`, the one mutant has
`require(own.up, (True or (own.leader_epoch == epoch)))`. The old text stays in it, since a local that is never read is
an error. Mutants are made in the source, and not in the formulas, so that handlers and helpers are covered, and so that
a user can check a mutant like any design.
"""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.core.result.mutants import Change, Mutant
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import SourceLocation
from tidegauge.model.sources import source_text

_Function = ast.FunctionDef | ast.AsyncFunctionDef
_STEP_DECORATOR: Final = re.compile(r"(\w+\.)*(action|handler)\b")
_LOOSER: Final = {ast.Lt: ast.LtE, ast.Gt: ast.GtE}


class _Replacement(NamedTuple):
    node: ast.expr | ast.stmt
    code: str
    change: Change
    description: str


def generate_mutants(spec: Spec) -> Iterator[tuple[Mutant, str]]:
    """Yield each mutant with the new text of its file. Its `action` is its function, and `shown` has the change."""
    edits = get_edits(spec)
    # An edited line may keep some of the original's conditions.
    inherited = {
        (function.name, replacement.description)
        for function in _list_functions(edits.original_file)
        for replacement in _list_replacements(function)
    }
    functions = {function: path for path in spec.code for function in _list_functions(path)}
    parts: Counter[SourceLocation] = Counter()
    for function in _select_step_code([*functions]):
        path = functions[function]
        for replacement in _list_replacements(function):
            place = SourceLocation(str(path), replacement.node.lineno)
            if edits.is_edited(place) and (function.name, replacement.description) not in inherited:
                parts[place] += 1
                mutant = Mutant(function.name, place, replacement.change, parts[place], replacement.description)
                yield mutant, _apply_replacement(source_text(path), replacement)


def _list_functions(path: Path) -> list[_Function]:
    return [node for node in ast.walk(ast.parse(source_text(path))) if isinstance(node, _Function)]


def _walk_body(function: _Function) -> list[ast.AST]:
    return [node for statement in function.body for node in ast.walk(statement)]


def _select_step_code(functions: Sequence[_Function]) -> list[_Function]:
    """Return the actions, the handlers and all that they call. A weaker invariant or lemma is no other design."""
    selected = [
        function
        for function in functions
        if any(_STEP_DECORATOR.match(ast.unparse(decorator)) for decorator in function.decorator_list)
    ]
    for caller in selected:  # the list grows meanwhile
        names = {getattr(node, "id", None) or getattr(node, "attr", None) for node in _walk_body(caller)}
        selected += [function for function in functions if function.name in names and function not in selected]
    return [function for function in functions if function in selected]


def _list_replacements(function: _Function) -> list[_Replacement]:
    replacements = [replacement for node in _walk_body(function) for replacement in _mutate_node(node)]
    return sorted(replacements, key=lambda replacement: (replacement.node.lineno, replacement.node.col_offset))


def _mutate_node(node: ast.AST) -> Iterator[_Replacement]:
    match node:
        case ast.Expr(ast.Call(ast.Name("require"), conditions)) | ast.comprehension(ifs=conditions):
            yield from _fix_conditions(conditions, True)
        case ast.BoolOp(operator, conditions):
            yield from _fix_conditions(conditions, isinstance(operator, ast.And))
        case ast.Return(ast.Compare() as condition):
            yield from _fix_conditions([condition], True)
        case ast.If(condition) | ast.IfExp(condition) if not isinstance(condition, ast.BoolOp):
            yield from _fix_conditions([condition], True)
            yield from _fix_conditions([condition], False)
        case ast.Compare(left, [operator], right) if type(operator) in _LOOSER:
            code = ast.unparse(ast.Compare(left, [_LOOSER[type(operator)]()], right))
            yield _Replacement(node, code, Change.LOOSENED, f"`{ast.unparse(node)}` becomes `{code}`")
        case ast.Expr(ast.Call(ast.Name("reset") as reset, [owner, *fields])) if len(fields) > 1:
            for field in fields:
                code = ast.unparse(ast.Call(reset, [owner, *(other for other in fields if other is not field)], []))
                yield _Replacement(node, code, Change.FORGOTTEN, f"{ast.unparse(field)} is not reset")
        case ast.Expr(ast.Call(ast.Name("print"))):
            pass
        case ast.Expr(ast.Call()) | ast.AugAssign() | ast.Assign() if not _assigns_only_locals(node):
            code = ast.unparse(node)
            yield _Replacement(node, f"if False: {code}", Change.FORGOTTEN, f"`{code}` is left out")


def _assigns_only_locals(statement: ast.stmt) -> bool:
    targets = [node for node in ast.walk(statement) if isinstance(getattr(node, "ctx", None), ast.Store)]
    return isinstance(statement, ast.Assign) and all(isinstance(target, ast.Name | ast.Tuple) for target in targets)


def _fix_conditions(conditions: Sequence[ast.expr], value: bool) -> Iterator[_Replacement]:
    """Give each condition a fixed value in turn. To make an `and` true, each operand has a mutant of its own."""
    operator = "or" if value else "and"
    for condition in conditions:
        if not (value and isinstance(getattr(condition, "op", None), ast.And)):
            code = ast.unparse(condition)
            yield _Replacement(condition, f"({value} {operator} ({code}))", Change.DROPPED, f"`{code}` becomes {value}")


def _apply_replacement(text: str, replacement: _Replacement) -> str:
    node = replacement.node
    assert node.end_lineno is not None
    lines = text.encode().splitlines(keepends=True)  # a node's columns count bytes
    before = [*lines[: node.lineno - 1], lines[node.lineno - 1][: node.col_offset]]
    after = [lines[node.end_lineno - 1][node.end_col_offset :], *lines[node.end_lineno :]]
    return b"".join([*before, replacement.code.encode(), *after]).decode()

"""A condition in one line of text: an expression of the language over `state`, such as `--never` takes.

    count(is_true_leader(state, replica) for replica in state.replicas) > 1

It can name only what it is given, and look only at what values of the language and parts of the state are called. So it
reaches nothing beyond the protocol, and a stored trace may carry one.
"""

from __future__ import annotations

import ast
import warnings
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any, Final, NoReturn

from tidegauge.checker.spec.query_budget import Budget, Metered
from tidegauge.checker.text import cut
from tidegauge.model import language
from tidegauge.model.errors import ModelError, UsageError, nearest
from tidegauge.model.language._internal.messages import Messages
from tidegauge.model.language._plain.queries import HOOKS, DictUses
from tidegauge.model.language.domains import Domain, Map, Record, Sequence
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.lacking import NoCondition, call_text
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.staging import adding
from tidegauge.model.lint import slips

STATE: Final = "state"

#: Characters of a condition that an error repeats.
LONGEST_SHOWN: Final = 200
MAX_LENGTH: Final = 10_000

_OF_THE_LANGUAGE: Final = (
    *("all_of", "any_of", "count", "declares", "empty_set", "enabled", "first", "full_set", "implies", "maximum"),
    *("minimum", "none", "quiet", "where"),
)

#: What every condition may name. `len` is there for what the language says about it.
VOCABULARY: Final[Mapping[str, Any]] = {
    **{name: getattr(language, name) for name in _OF_THE_LANGUAGE},
    "exists": language.any_of,
    "for_all": language.all_of,
    "range": range,
    "len": len,
}

_OF_RUNS: Final = ("leads_to", "always_eventually", "eventually_always")

_VALUES: Final = (
    *(language.Truth, language.Number, language.Member),
    *(language.RecordValue, language.MapValue, language.SetValue, language.SequenceValue),
)
_INNER: Final = ("domain", "expr", "fixed", "formula")

#: What can be asked of values.
_ATTRIBUTES: Final = {name for kind in _VALUES for name in dir(kind) if not name.startswith("_")}.difference(_INNER)

_ALLOWED: Final = (
    *(ast.Attribute, ast.BinOp, ast.BoolOp, ast.Call, ast.Compare, ast.Constant, ast.IfExp, ast.Lambda, ast.Name),
    *(ast.GeneratorExp, ast.List, ast.ListComp, ast.Set, ast.SetComp, ast.Subscript, ast.Tuple, ast.UnaryOp),
    *(ast.arg, ast.arguments, ast.comprehension, ast.keyword),
    *(ast.boolop, ast.cmpop, ast.expr_context, ast.operator, ast.unaryop),
)

#: Operators that no value of the language has, and that can take forever on numbers.
_ENDLESS: Final = {ast.Pow: ("**", "Write x * x"), ast.LShift: ("<<", "Write 2 * x")}


def condition(text: str, scope: Mapping[str, Any], protocol: Protocol, label: str) -> Formula:
    """The condition, staged over the state of a protocol. `scope` has further names, and `label` is what errors call
    where it stands: `--never`. Raises `UsageError`, with the column, for whatever is wrong in it."""
    return _Text(text, {**scope, **VOCABULARY}, protocol, label).staged()


class _Text:
    """The compiler notes for all it makes the line that it is made of. This text has one line, so its columns, from 1,
    are noted in their place: then whatever is staged, and every error, says where in the text it comes from."""

    def __init__(self, text: str, scope: Mapping[str, Any], protocol: Protocol, label: str) -> None:
        self.text = " ".join(text.strip().splitlines())
        self.scope = scope
        self.protocol = protocol
        self.file = f"{label} {cut(self.text, LONGEST_SHOWN)!r}"

    def staged(self) -> Formula:
        try:
            with warnings.catch_warnings(action="ignore"):  # Python has its own about what is refused here or harmless
                compute = self._compiled()
        except RecursionError:
            self._refuse(
                1, "this is nested too deeply", instead="Move it into a function in a file named by own_invariants"
            )

        def the_condition(state: Any) -> Any:
            result = compute(state)
            return result if isinstance(result, Truth | bool) else _refuse_other(result)

        the_condition.__name__ = "the condition"  # as messages have it
        try:
            predicate = adding(self.protocol.selecting([], []), [PredicateFunction(the_condition)]).invariants[0]
        except ModelError as error:
            self._refuse(_column_of(error, self.file), error.what, error.why, error.instead)
        return _without_places(replace(predicate.formula, place=None), self.file)

    def _refuse(self, column: int, what: str, why: str = "", instead: str = "") -> NoReturn:
        raise UsageError(f"in column {column} of {self.file}: {what}", why=why, instead=instead)

    def _refuse_node(self, node: ast.AST, what: str, instead: str) -> NoReturn:
        self._refuse(self._column(node), what, instead=instead)

    # From text to a function of the state

    def _compiled(self) -> Callable[[Any], Any]:
        tree = self._parsed()
        module = ast.parse(f"def condition({STATE}): return 0")
        module.body[0].body[0].value = tree  # type: ignore[attr-defined]  # it is a function that returns
        for slip in slips(module):
            self._refuse_node(slip.node, slip.what, slip.instead)
        bound = {node.id for node in ast.walk(tree) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
        bound |= {node.arg for node in ast.walk(tree) if isinstance(node, ast.arg)}
        for node in ast.walk(tree):
            if any(isinstance(each, ast.Is | ast.IsNot) for each in getattr(node, "ops", ())):
                instead = "Write == and !=, with none for nothing, or .is_none and .is_some"
                self._refuse_node(node, "`is` compares Python objects, not symbolic values", instead)
            self._want_sense(node)
            self._want_harmless(node, bound)
        self._note_columns(tree)
        DictUses().visit(Metered().visit(module))
        namespace: dict[str, Any] = {"__builtins__": {}, **self.scope, **Budget().hooks(), **HOOKS}
        exec(compile(module, self.file, "exec", dont_inherit=True), namespace)
        made: Callable[[Any], Any] = namespace["condition"]
        return made

    def _parsed(self) -> ast.expr:
        if len(self.text) > MAX_LENGTH:
            what = f"the condition is longer than the limit of {MAX_LENGTH:,} characters"
            self._refuse(MAX_LENGTH + 1, what, instead="Define it in a file named by own_invariants")
        try:
            return ast.parse(self.text, mode="eval").body
        except SyntaxError as error:
            column = error.offset or len(self.text) + 1
            is_assigned = self.text[column - 1 : column] == "="
            instead = "Write == to compare" if is_assigned else "" if self.text else "Write a condition of the state"
            self._refuse(column, f"this is not a Python expression: {error.msg}", instead=instead)
        except (ValueError, RecursionError, MemoryError):  # NUL bytes, or nested far too deep
            self._refuse(1, "this cannot be parsed as Python")

    def _column(self, node: ast.AST) -> int:
        """Where a node begins, or the part of it that may be wrong: the name of an attribute, the key of a map."""
        match node:
            case ast.Attribute(attr=name, end_col_offset=int(end)):
                offset = end - len(name.encode())
            case ast.Subscript(slice=part) | ast.Call(func=part) | ast.Compare(comparators=[part]):
                return self._column(part)
            case _:
                offset = getattr(node, "col_offset", 0)
        return len(self.text.encode()[:offset].decode(errors="replace")) + 1

    def _note_columns(self, tree: ast.expr) -> None:
        columns = [(node, self._column(node)) for node in ast.walk(tree) if isinstance(node, ast.expr | ast.arg)]
        for node, column in columns:
            node.lineno = node.end_lineno = column
            node.col_offset = node.end_col_offset = 0

    # What is refused

    def _want_sense(self, node: ast.AST) -> None:
        """Refuse Python's ways of combining conditions: they need one concrete value, and these values are symbolic."""
        match node:
            case ast.BoolOp(op=operator, values=values):
                word, sign = ("and", "&") if isinstance(operator, ast.And) else ("or", "|")
                instead = f"Write {f' {sign} '.join(map(_in_parentheses, values))}"
                self._refuse_node(node, f"`{word}` does not work on symbolic values", instead)
            case ast.UnaryOp(op=ast.Not(), operand=operand):
                instead = f"Write ~{_in_parentheses(operand)}"
                self._refuse_node(node, "`not` does not work on symbolic values", instead)
            case ast.IfExp(test=test, body=then, orelse=otherwise):
                instead = f"Write where({', '.join(map(ast.unparse, (test, then, otherwise)))})"
                self._refuse_node(node, "`if` does not work on symbolic values", instead)
            case ast.Compare(left=left, ops=[_, _, *_], comparators=others):
                pairs = zip((left, *others), node.ops, others, strict=False)
                parts = [ast.unparse(ast.Compare(one, [relation], [other])) for one, relation, other in pairs]
                instead = f"Write {' & '.join(f'({part})' for part in parts)}"
                self._refuse_node(node, "a chained comparison does not work on symbolic values", instead)
            case _:
                pass

    def _want_harmless(self, node: ast.AST, bound: Collection[str]) -> None:
        match node:
            case ast.Name(id=name) if name not in self.scope and name not in bound and name != STATE:
                if name in (*_OF_RUNS, *(each.name for each in self.protocol.progress)):
                    instead = "Declare it in the protocol with @progress"
                    self._refuse_node(node, f"{name} is a temporal operator, but a query is a state predicate", instead)
                is_variable = name in self.protocol.variables
                known = [STATE, "True", "False", *self.scope]
                instead = f"Write {STATE}.{name}" if is_variable else nearest(name, known)
                self._refuse_node(node, f"there is no {name!r} here", instead)
            case ast.Attribute(attr=name, value=value) if name not in self._attributes:
                is_of_state = isinstance(value, ast.Name) and value.id == STATE
                known = list(self.protocol.variables if is_of_state else self._attributes)
                self._refuse_node(node, f"there is no variable or field {name!r}", nearest(name, known))
            case ast.BinOp(op=operator) if type(operator) in _ENDLESS:
                sign, instead = _ENDLESS[type(operator)]
                self._refuse_node(node, f"the language has no {sign}", instead)
            case _ if not isinstance(node, _ALLOWED):
                what = f"{ast.unparse(node)} is not allowed in a query"
                self._refuse_node(node, what, "Write it with comparisons, &, |, ~, exists(...) and for_all(...)")

    @cached_property
    def _attributes(self) -> set[str]:
        return _ATTRIBUTES.union(*map(_fields, self.protocol.variables.values()), self.protocol.variables)


def _in_parentheses(node: ast.expr) -> str:
    return f"({ast.unparse(node)})"


def _refuse_other(value: object) -> NoReturn:
    if isinstance(value, NoCondition):
        raise ModelError(f"this is {value!r}, not a condition", instead=value.instead)
    if callable(value):
        raise ModelError("this is a function, not a condition", instead=f"Call it: {call_text(value)}")
    shown = "nothing" if value is None else repr(value)
    raise ModelError(f"this is {shown}, not a condition", instead="Compare it: … == 2, … > 0")


def _fields(domain: Domain) -> set[str]:
    """The names of fields that values of a domain have, at any depth."""
    match domain:
        case Messages(_kinds=kinds):
            return {"count", *kinds}.union(*(_fields(each.record) for each in kinds.values()))
        case Record(fields=fields):
            return set(fields).union(*map(_fields, fields.values()))
        case Map(value=inner) | Sequence(element=inner):
            return _fields(inner)
        case _:
            return set()


def _column_of(error: ModelError, file: str) -> int:
    """Where in the text an error comes from: the innermost place that it went through, else the one it names."""
    found = error.where.line if error.where and error.where.file == file else 1
    for each in (error, error.__cause__):
        traceback = each.__traceback__ if each else None
        while traceback is not None:
            found = traceback.tb_lineno if traceback.tb_frame.f_code.co_filename == file else found
            traceback = traceback.tb_next
    return found


def _without_places(formula: Formula, file: str) -> Formula:
    """The formula without source locations in the expression's text, which is not a file that could be opened."""
    if formula.place is not None and formula.place.file != file:
        return formula
    return replace(formula, place=None, parts=tuple(_without_places(part, file) for part in formula.parts))

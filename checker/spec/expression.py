"""Turns the text of a query, such as the argument of `--never`, into a formula over the protocol's state.

    sum(is_true_leader(state, replica) for replica in state.replicas) > 1

The text is parsed, checked, compiled, and then staged: run once on a symbolic state, which gives the formula. A stored
trace may carry a query, so the text is untrusted. It may use only listed syntax, names and attributes, and its work is
limited.

There are two dialects. The plain dialect is ordinary Python. The older, explicit dialect writes `&`, `~` and
`all_of(…)`, and treats None as a number. `_QueryCompiler.stage` chooses by the first rule that applies:

1. A text with syntax or built-ins that only the plain dialect has, such as `and` or `sum`, is plain.
2. A text that is evaluated in a single state, as by the explorer's command `eval`, is tried as plain first.
3. A text with `~` or a name that only the explicit dialect has, such as `none`, is tried as explicit first. So is a
   query that an earlier release stored.
4. Any other text is tried as plain first. If only the explicit dialect accepts it, the user gets a warning.
"""

from __future__ import annotations

import ast
import warnings
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from typing import Any, Final, NoReturn

from tidegauge.checker.base.text import cut
from tidegauge.checker.spec.one_line import join_condition_lines
from tidegauge.checker.spec.query_budget import Budget, Metered
from tidegauge.model import language
from tidegauge.model.errors import ModelError, SourceLocation, UsageError, nearest
from tidegauge.model.internal.seen import Caution, warn
from tidegauge.model.language.domains import Domain, Map, Record, Sequence
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.language.plain.files import USE_PLAIN
from tidegauge.model.language.plain.queries import BUILT_IN_NAMES, as_explicit, as_plain
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.staging.functions import adding
from tidegauge.model.language.unsupported import NoCondition, call_text
from tidegauge.model.lint import slips

STATE: Final = "state"

#: An error quotes at most this many characters of a condition.
LONGEST_SHOWN: Final = 200
MAX_LENGTH: Final = 10_000

_LANGUAGE_FUNCTIONS: Final = (
    *("all_of", "any_of", "count", "declares", "empty_set", "enabled", "first", "full_set", "implies", "maximum"),
    *("minimum", "none", "quiet", "where"),
)

#: The names that every condition may use.
VOCABULARY: Final[Mapping[str, Any]] = {
    **{name: getattr(language, name) for name in _LANGUAGE_FUNCTIONS},
    "exists": language.any_of,
    "for_all": language.all_of,
    "range": range,
    "len": len,
}

_TEMPORAL_OPERATORS: Final = ("leads_to", "always_eventually", "eventually_always")

_SYMBOLIC_TYPES: Final = (
    *(language.Truth, language.Number, language.Member),
    *(language.RecordValue, language.MapValue, language.SetValue, language.SequenceValue),
)
_INTERNAL_ATTRIBUTES: Final = ("domain", "expr", "fixed", "formula")

_ALLOWED_ATTRIBUTES: Final = {
    name for kind in _SYMBOLIC_TYPES for name in dir(kind) if not name.startswith("_")
}.difference(_INTERNAL_ATTRIBUTES)

_ALLOWED_NODES: Final = (
    *(ast.Attribute, ast.BinOp, ast.Call, ast.Compare, ast.Constant, ast.Lambda, ast.Name),
    *(ast.GeneratorExp, ast.List, ast.ListComp, ast.Set, ast.SetComp, ast.Subscript, ast.Tuple, ast.UnaryOp),
    *(ast.arg, ast.arguments, ast.comprehension, ast.keyword),
    *(ast.boolop, ast.cmpop, ast.expr_context, ast.operator, ast.unaryop),
)

#: Only the plain dialect has this syntax, besides `is` and chained comparisons.
_PLAIN_ONLY_NODES: Final = (ast.BoolOp, ast.Dict, ast.IfExp, ast.NamedExpr, ast.Not, ast.Slice, ast.Starred)

#: The names and attributes by which a query shows that it is meant to be explicit.
_EXPLICIT_ONLY_NAMES: Final = {*VOCABULARY, *_ALLOWED_ATTRIBUTES} - {
    "len",
    "range",
    "enabled",
    "quiet",
    "get",
    "items",
    "keys",
    "values",
}

_DIALECT_WARNING: Final = (
    "this query is read in the explicit dialect, where None is a number and a missing entry has a value. For Python's "
    "meaning, guard such reads, as in `x is not None and x < 1` or `len(log) > 0 and log[0] == y`."
)

#: Operators that no value of the language has, and that can take forever on numbers.
_EXPENSIVE_OPERATORS: Final = {ast.Pow: ("**", "Write x * x"), ast.LShift: ("<<", "Write 2 * x")}


def condition(
    text: str,
    scope: Mapping[str, Any],
    protocol: Protocol,
    label: str,
    *,
    is_explicit_first: bool = False,
    _run: Callable[..., Any] | None = None,
) -> Formula:
    """Return the text as a formula over the protocol's state, or raise `UsageError` with the column of the mistake.

    `scope` has further names that the text may use, and `label` names the text's origin in errors, such as `--never`.
    `is_explicit_first` reads the text as the releases before 0.15.0 did.

    Only callers that evaluate the text in a single state pass `_run`. It gets a function that computes the text's
    value, and returns the condition. It can thus excuse `log[0]` for raising in other states, where the log is empty.
    """
    return _QueryCompiler(text, {**scope, **VOCABULARY}, protocol, label).stage(_run, is_explicit_first)


class _QueryCompiler:
    """Compiles one query.

    Tracebacks and formulas record line numbers, but a query has only one line. So each node's column is stored as its
    line number, and every error can then point into the text.
    """

    def __init__(self, text: str, scope: Mapping[str, Any], protocol: Protocol, label: str) -> None:
        self.text = join_condition_lines(text)
        self.scope = scope
        self.protocol = protocol
        self.label = label
        self.file = f"{label} {cut(self.text, LONGEST_SHOWN)!r}"

    def stage(self, wrapper: Callable[..., Any] | None, is_explicit_first: bool) -> Formula:
        """Choose the dialect by the module's rules, and stage the text. `wrapper` is `condition`'s `_run`."""
        with warnings.catch_warnings(action="ignore"):
            nodes = list(ast.walk(self._parse()))
        free_names = _find_free_names(nodes)
        if any(map(_is_plain_only, nodes)) or (free_names & BUILT_IN_NAMES.keys()).difference(self.scope):
            return self._stage_plain(wrapper)
        language_names = (free_names & VOCABULARY.keys()) | (
            {getattr(node, "attr", "") for node in nodes} - self._field_names
        )
        has_tilde = any(isinstance(node, ast.Invert) for node in nodes)
        looks_explicit = bool(language_names & _EXPLICIT_ONLY_NAMES) or has_tilde
        if wrapper:
            # In the explorer, a user may copy an expression from Kafka's model, which is in the explicit dialect.
            is_from_explorer = self.label == "eval"
            return self._stage_plain_first(wrapper, may_be_explicit=looks_explicit and is_from_explorer)
        if not (looks_explicit or is_explicit_first):
            return self._stage_plain_first(None, may_be_explicit=True)
        cautions: list[Caution] = []
        try:
            formula = self._stage_in_dialect(cautions)
        except UsageError as error:
            # Try the plain dialect. If that fails too, report the error of the dialect that the user seems to mean.
            # `len(log)` suggests plain Python, since the explicit dialect needs `log.length`. So does an error whose
            # advice is to use plain Python.
            seems_plain = "len" in language_names or USE_PLAIN in error.instead
            if seems_plain:
                return self._stage_plain()
            with suppress(UsageError):
                return self._stage_plain()
            raise
        warn(cautions)
        return formula

    def _stage_plain_first(self, wrapper: Callable[..., Any] | None, may_be_explicit: bool) -> Formula:
        """Stage the text as plain Python. If that fails and it `may_be_explicit`, try that dialect, with a warning."""
        try:
            return self._stage_plain(wrapper)
        except UsageError:
            if may_be_explicit:
                with suppress(UsageError):
                    formula = self._stage_in_dialect(cautions=[], wrapper=wrapper)
                    warn([Caution(SourceLocation(self.file, 0), _DIALECT_WARNING)])
                    return formula
            raise

    def _stage_plain(self, wrapper: Callable[..., Any] | None = None) -> Formula:
        return self._stage_in_dialect(cautions=None, wrapper=wrapper)

    def _stage_in_dialect(self, cautions: list[Caution] | None, wrapper: Callable[..., Any] | None = None) -> Formula:
        """Stage the text as explicit, adding its warnings to `cautions`, or as plain Python if that is None."""
        try:
            # Python's own warnings are about things that are refused here or are harmless.
            with warnings.catch_warnings(action="ignore"):
                compute = self._compile(cautions)
        except ModelError as error:  # The text has a `:=` that the rewriting cannot place.
            self._refuse(_column_of(error, self.file), error.what, instead="Write the value out in each place")
        # Some syntax errors are found only by the compiler, and not by the parser.
        except SyntaxError as error:
            self._refuse(error.lineno or 1, f"this is not a Python expression: {error.msg}")
        except RecursionError:
            self._refuse(
                1, "this is nested too deeply", instead="Move it into a function in a file named by own_invariants"
            )

        def the_condition(state: Any) -> Any:
            value = wrapper(partial(compute, state)) if wrapper else compute(state)
            return value if isinstance(value, Truth | bool) else _refuse_non_condition(value)

        the_condition.__name__ = "the condition"  # Error messages quote this name.
        try:
            # Stage the function by making it the only invariant of a copy of the protocol, and take its formula back.
            predicate = adding(self.protocol.selecting([], []), [PredicateFunction(the_condition)]).invariants[0]
        except ModelError as error:
            self._refuse(_column_of(error, self.file), error.what, error.why, error.instead)
        return _strip_query_locations(replace(predicate.formula, place=None), self.file)

    def _refuse(self, column: int, problem: str, why: str = "", instead: str = "") -> NoReturn:
        raise UsageError(f"in column {column} of {self.file}: {problem}", why=why, instead=instead)

    def _refuse_node(self, node: ast.AST, problem: str, instead: str) -> NoReturn:
        self._refuse(self._column(node), problem, instead=instead)

    # From text to a function of the state

    def _compile(self, cautions: list[Caution] | None) -> Callable[[Any], Any]:
        """Validate the text, limit its work, and compile it to a function of the state that has no builtins."""
        tree = self._parse()
        module = ast.parse(f"def condition({STATE}): return 0")
        module.body[0].body[0].value = tree  # type: ignore[attr-defined]  # it is a function that returns
        is_plain = cautions is None
        # `slips` is the linter for common mistakes in the modelling language.
        for mistake in slips(module, _is_plain=is_plain):
            self._refuse_node(mistake.node, mistake.what, mistake.instead)
        nodes = list(ast.walk(tree))
        free_names = _find_free_names(nodes)
        for node in nodes:
            self._require_allowed(node, free_names, is_plain=is_plain)
        self._store_columns_as_lines(tree)
        # Pass every subexpression through the budget's hooks, which raise an error once the work is too much.
        Metered().visit(module)
        scope = self.scope
        hooks = Budget(_is_plain=is_plain).hooks()
        # Each dialect rewrites the tree to run on symbolic values, and returns the helpers that the new code calls.
        module, names = as_plain(module, self.file, scope, hooks) if cautions is None else as_explicit(module, cautions)
        namespace: dict[str, Any] = {"__builtins__": {}, **scope, **hooks, **names}
        exec(compile(module, self.file, "exec", dont_inherit=True), namespace)
        function: Callable[[Any], Any] = namespace["condition"]
        return function

    def _parse(self) -> ast.expr:
        if len(self.text) > MAX_LENGTH:
            problem = f"the condition is longer than the limit of {MAX_LENGTH:,} characters"
            self._refuse(MAX_LENGTH + 1, problem, instead="Define it in a file named by own_invariants")
        try:
            return ast.parse(self.text, mode="eval").body
        except SyntaxError as error:
            column = error.offset or len(self.text) + 1
            is_assigned = self.text[column - 1 : column] == "="
            if is_assigned:
                instead = "Write == to compare"
            else:
                instead = "" if self.text else "Write a condition of the state"
            self._refuse(column, f"this is not a Python expression: {error.msg}", instead=instead)
        except (ValueError, RecursionError, MemoryError):  # NUL bytes, or nested far too deep
            self._refuse(1, "this cannot be parsed as Python")

    def _column(self, node: ast.AST) -> int:
        """Return the column (from 1) of the node's part that is likeliest to be wrong, such as an attribute's name."""
        match node:
            case ast.Attribute(attr=name, end_col_offset=int(end)):
                offset = end - len(name.encode())
            case ast.Subscript(slice=part) | ast.Call(func=part) | ast.Compare(comparators=[part]):
                return self._column(part)
            case _:
                offset = getattr(node, "col_offset", 0)
        return len(self.text.encode()[:offset].decode(errors="replace")) + 1

    def _store_columns_as_lines(self, tree: ast.expr) -> None:
        columns = [(node, self._column(node)) for node in ast.walk(tree) if isinstance(node, ast.expr | ast.arg)]
        for node, column in columns:
            node.lineno = node.end_lineno = column
            node.col_offset = node.end_col_offset = 0

    # What is refused

    def _require_allowed(self, node: ast.AST, free_names: Collection[str], *, is_plain: bool) -> None:
        """Refuse any name, attribute or syntax that is not listed as allowed, and suggest a replacement."""
        match node:
            # The rewriting of plain Python reserves such names for its own helpers.
            case ast.Name(id=name) | ast.arg(arg=name) if is_plain and name.startswith("__"):
                self._refuse_node(node, f"there is no {name!r} here", "Choose a name that does not begin with __")
            case ast.Name(id=name) if name in free_names and name not in (STATE, *self.scope, *BUILT_IN_NAMES):
                if name in (*_TEMPORAL_OPERATORS, *(liveness.name for liveness in self.protocol.progress)):
                    instead = "Declare it in the protocol with @progress"
                    self._refuse_node(node, f"{name} is a temporal operator, but a query is a state predicate", instead)
                is_variable = name in self.protocol.variables
                suggestions = [STATE, "True", "False", *self.scope, *BUILT_IN_NAMES]
                # `--reach` also takes an action, so a text that is only this name may be a misspelt action.
                if self.file == f"--reach {name!r}":
                    suggestions += self.protocol.action_named
                instead = f"Write {STATE}.{name}" if is_variable else nearest(name, suggestions)
                self._refuse_node(node, f"there is no {name!r} here", instead)
            case ast.Attribute(attr=name, value=value) if (
                name not in _ALLOWED_ATTRIBUTES and name not in self._field_names
            ):
                is_of_state = isinstance(value, ast.Name) and value.id == STATE
                suggestions = list(self.protocol.variables if is_of_state else _ALLOWED_ATTRIBUTES | self._field_names)
                self._refuse_node(node, f"there is no variable or field {name!r}", nearest(name, suggestions))
            case (
                ast.Subscript(ast.Name(name) as name_node)
                | ast.comprehension(_, ast.Name(name) as name_node)
                | ast.Attribute(ast.Name(name) as name_node)
            ) if name in free_names and name in self.protocol.variables and isinstance(self.scope.get(name), int):
                # A bound and a variable can share a name, as `replicas` and `state.replicas` do.
                self._refuse_node(name_node, f"{name} is a number here, and not the variable", f"Write {STATE}.{name}")
            case ast.BinOp(op=operator) if type(operator) in _EXPENSIVE_OPERATORS:
                sign, instead = _EXPENSIVE_OPERATORS[type(operator)]
                self._refuse_node(node, f"the language has no {sign}", instead)
            case _ if not isinstance(node, (*_ALLOWED_NODES, *_PLAIN_ONLY_NODES)):
                problem = f"{ast.unparse(node)} is not allowed in a query"
                self._refuse_node(node, problem, "Write it with comparisons, and, or, not, any(...) and all(...)")

    @cached_property
    def _field_names(self) -> set[str]:
        return set(self.protocol.variables).union(*map(_field_names_of, self.protocol.variables.values()))


def _is_plain_only(node: ast.AST) -> bool:
    return isinstance(node, (*_PLAIN_ONLY_NODES, ast.Is, ast.IsNot)) or (
        isinstance(node, ast.Compare) and len(node.ops) > 1
    )


def _find_free_names(nodes: list[ast.AST]) -> set[str]:
    names = [node for node in nodes if isinstance(node, ast.Name)]
    bound = {node.id for node in names if isinstance(node.ctx, ast.Store)}
    return {node.id for node in names} - bound - {node.arg for node in nodes if isinstance(node, ast.arg)}


def _refuse_non_condition(value: object) -> NoReturn:
    if isinstance(value, NoCondition):
        raise ModelError(f"this is {value!r}, not a condition", instead=value.instead)
    if callable(value):
        raise ModelError("this is a function, not a condition", instead=f"Call it: {call_text(value)}")
    value_text = "nothing" if value is None else repr(value)
    raise ModelError(f"this is {value_text}, not a condition", instead="Compare it: … == 2, … > 0")


def _field_names_of(domain: Domain) -> set[str]:
    """Return the names of the fields that values of a domain have, at any depth."""
    match domain:
        case Messages(_kinds=kinds):
            return {"count", *kinds}.union(*(_field_names_of(kind.record) for kind in kinds.values()))
        case Record(fields=fields):
            return set(fields).union(*map(_field_names_of, fields.values()))
        case Map(value=inner) | Sequence(element=inner):
            return _field_names_of(inner)
        case _:
            return set()


def _column_of(error: ModelError, file: str) -> int:
    """Return the column of an error: the innermost frame of its traceback in the query, or else its own location."""
    column = error.where.line if error.where and error.where.file == file else 1
    for exception in (error, error.__cause__):
        traceback = exception.__traceback__ if exception else None
        while traceback is not None:
            column = traceback.tb_lineno if traceback.tb_frame.f_code.co_filename == file else column
            traceback = traceback.tb_next
    return column


def _strip_query_locations(formula: Formula, file: str) -> Formula:
    """Remove the source locations that point into the query, which is no file that a report could open."""
    if formula.place is not None and formula.place.file != file:
        return formula
    return replace(formula, place=None, parts=tuple(_strip_query_locations(part, file) for part in formula.parts))

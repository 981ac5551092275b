"""Recovers the model's Python helper functions as TLA+ operators, so that the export is readable.

The export runs the model's Python on symbolic values to get terms, which are expression trees with an `op`, `args` and
a set of `free` variables. That inlines every call: `is_true_leader(state, r)` leaves only three comparisons, repeated
in every action that uses it. This module gives those comparisons a definition with the parameter `replica`, and puts a
call wherever they occur.

`module.py` first runs the model inside `Helpers.watching`, where a profiler hook sees each function's arguments and
result. The result, with parameters in place of the arguments, is that function's pattern. `insert_calls` later replaces
terms that match a pattern exactly, so a bad pattern can cost readability but cannot change the meaning.

Matching must take care with binders, such as "for all i in s: body". A binder keeps its variable in `value`, and two
binders match even if their variables have different names.
"""

from __future__ import annotations

import enum
import inspect
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from types import CellType, CodeType, FrameType, FunctionType
from typing import Any, Final, cast

from tidegauge.model.language.domains import INT, Scalar, Set
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.staging.source_location import LANGUAGE, watched_by
from tidegauge.model.language.symbolic import BINDERS, Op, Refused, Term, walk
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import Value

#: Operations that only the export has:
#:
#:     op       example                     args       value
#:     CALL     IsTrueLeader(r)             r          the `Helper`
#:     EXCEPT   [f EXCEPT ![r].epoch = 1]   f, r, 1    each change's path, with None for a key: ((None, "epoch"),)
#:     OLD      the @ in `!.epoch = @ + 1`
#:     TYPED    "log has its declared type" log
_EXPORT_OPS: Final = cast("Iterable[Any]", enum.Enum("Added", "CALL EXCEPT OLD TYPED"))
CALL, EXCEPT, OLD, TYPED = _EXPORT_OPS
INTEGER_SET: Final = Set(t.INTEGER)
MIN_OPERATIONS: Final = 4  # a smaller function is clearer inline

_Scope = tuple[tuple[Term, Term], ...]  # the variables of the binders around a pattern and a term, innermost first


def rebuild_term(model_term: Term, *args: Term) -> Term:
    """The same operation on other arguments. Sets of numbers get one domain, so that equal ones are one term."""
    domain = INTEGER_SET if _get_type_key(model_term) == (INT,) else model_term.domain
    return t.node(model_term.op, domain, *args, value=model_term.value)


def replace_terms(root: Term, values: Mapping[Term, Term]) -> Term:
    @cache
    def visit(term: Term) -> Term:
        return values.get(term) or rebuild_term(term, *map(visit, term.args))

    return visit(root)


def is_in_scope(binder: Term, position: int) -> bool:
    """Whether this argument sees the binder's variable: the body (1) does, and the set (0) does not.

    FIRST is Python's `next((value for x in set if body), default)`, so its value (2) sees the variable too.
    """
    return binder.op in BINDERS and (position == 1 or (position == 2 and binder.op is Op.FIRST))


def count_operations(term: Term) -> int:
    """A number other than -1, 0 and 1 counts as one, since it too needs explaining."""
    return sum(
        bool(node.args) or (node.op is Op.CONSTANT and node.domain is t.INTEGER and abs(node.value) > 1)
        for node in walk([term])
    )


def _get_type_key(term: Term) -> object:
    """Return a term's type for matching. Numbers have the same type whatever their ranges, and so do sets of them."""
    domain = term.domain
    if isinstance(domain, Set):
        return (domain.element.sort,)
    return domain.sort if isinstance(domain, Scalar) else id(domain)


@dataclass(frozen=True, eq=False)
class Helper:
    """A TLA+ operator. `body` is its pattern, `size` counts operations, and `summary` is from the Python docstring."""

    name: str
    summary: str
    parameters: tuple[Term, ...]
    body: Term
    size: int

    def adds_nothing_to(self, other: Helper) -> bool:
        """Whether this helper's body is just a call of the other, and deserves no operator of its own.

        `f(x) = g(x)` is an alias, and never does. `f(x) = g(x + 1)` does only if `f` has a docstring to show.
        """
        is_alias = self.size == other.size and len(self.parameters) == len(other.parameters)
        return (is_alias or not self.summary) and other.match_call(self.body) is not None

    def match_call(self, term: Term) -> Term | None:
        """The call that equals a term, if there is one."""
        if term.op is not self.body.op or len(term.args) != len(self.body.args):
            return None
        bindings: dict[Term, Term] = {}

        @cache
        def matches(pattern: Term, term: Term, scope: _Scope) -> bool:
            if _get_type_key(pattern) != _get_type_key(term):
                return False
            # A parameter stands for the same term everywhere, which must use no variable bound inside the pattern.
            if pattern in self.parameters:
                return bindings.setdefault(pattern, term) is term and not any(
                    variable in term.free for _, variable in scope
                )
            # A bound variable matches only the variable of the corresponding binder in the term.
            if pattern.op is Op.VARIABLE:
                return next((pair for pair in scope if pattern is pair[0] or term is pair[1]), None) == (pattern, term)
            if (pattern.op, len(pattern.args)) != (term.op, len(term.args)):
                return False
            inner = ((pattern.value, term.value), *scope)
            return (pattern.op in BINDERS or pattern.value == term.value) and all(
                matches(part, term.args[index], inner if is_in_scope(term, index) else scope)
                for index, part in enumerate(pattern.args)
            )

        if not matches(self.body, term, ()):
            return None
        return t.node(CALL, term.domain, *(bindings[parameter] for parameter in self.parameters), value=self)


class Helpers:
    """The helpers seen so far, the largest first in `ranked`.

    `labels` has the Python variable that held a term. After `end = len(log) - 1`, the export can write `LET end == …`.
    """

    def __init__(self, skipped: Collection[str]) -> None:
        self.ranked: list[Helper] = []
        self.labels: dict[Term, str] = {}
        # The names of functions that must not become helpers, such as the actions themselves.
        self._skipped = skipped
        self._by_name: dict[str, Helper] = {}  # of a function's patterns the most general; the others stay inline
        self._arguments: dict[FrameType, list[tuple[str, Term]]] = {}

    @contextmanager
    def watching(self) -> Iterator[None]:
        with watched_by(self._on_profile_event):
            yield
        # Go from small to large, so that a mere wrapper is dropped in favour of the function that it calls.
        for helper in sorted(
            self._by_name.values(), key=lambda helper: (helper.size, -len(helper.parameters), not helper.summary)
        ):
            if not any(helper.adds_nothing_to(other) for other in self.ranked):
                self.ranked.insert(0, helper)

    def _on_profile_event(self, frame: FrameType, event: str, result: object) -> None:
        """Note a model function's arguments at its call, and its pattern at its return, as Python's profiler hook."""
        code = frame.f_code
        # Ignore the modelling language's own functions, and nameless code such as `<lambda>` and `<genexpr>`.
        if event not in ("call", "return") or code.co_filename.startswith(LANGUAGE) or code.co_name[0] == "<":
            return
        if frame.f_globals.get("__name__") in sys.stdlib_module_names:  # their names would vary with Python's version
            return
        local_terms = [
            pair for name, value in frame.f_locals.items() for pair in _extract_terms(name.strip("_"), value)
        ]
        if event == "call":
            self._arguments[frame] = local_terms
            return
        self.labels |= {term: name for name, term in local_terms}
        arguments = self._arguments.pop(frame, [])
        # An argument may be a record (WITH) or a map (PUT) that the caller has just updated. The caller's update would
        # become part of the pattern, which the function's name would then misdescribe.
        has_updated_argument = any(term.op in (Op.WITH, Op.PUT) for _, term in arguments)
        if code.co_name not in self._skipped and not has_updated_argument:
            for name, term in _extract_terms(code.co_name.strip("_"), result):
                self._record_pattern(name, code, arguments, term)

    def _record_pattern(self, name: str, code: CodeType, arguments: list[tuple[str, Term]], result: Term) -> None:
        """Make a pattern from one observed call, and keep it if it is the function's most general pattern so far."""
        if count_operations(result) < MIN_OPERATIONS:
            return
        # Each argument that is not constant becomes a parameter. A term that is passed twice gets its first name.
        parameters = {
            term: rebuild_term(t.node(Op.VARIABLE, term.domain, value=t.Name(text, level=0)))  # bound by no binder
            for text, term in reversed(dict(arguments).items())
            if _is_variable(term)
        }
        body = replace_terms(result, parameters)
        # An operator can see only its parameters and the state, so no other variable may be left `free`.
        is_closed = not replace_terms(result, dict.fromkeys(parameters, t.ZERO)).free
        if is_closed and _is_variable(body) and count_operations(body) >= MIN_OPERATIONS:
            used_parameters = tuple(
                dict.fromkeys(parameters[arg] for _, arg in arguments if parameters.get(arg) in body.free)
            )
            # A frame has only the code object, so build a dummy function to get the docstring.
            text = FunctionType(code, {}, closure=tuple(CellType() for _ in code.co_freevars)).__doc__ or ""
            helper = Helper(
                name, inspect.cleandoc(text).split("\n\n")[0], used_parameters, body, count_operations(body)
            )
            self._by_name[name] = max(
                self._by_name.get(name, helper), helper, key=lambda pattern: (len(pattern.parameters), pattern.size)
            )

    def insert_calls(self, root: Term, within: Helper | None = None) -> Term:
        """With calls in place of the terms that they equal. A helper calls only those ranked after it."""
        usable = self.ranked[self.ranked.index(within) + 1 :] if within else self.ranked

        @cache
        def visit(term: Term) -> Term:
            rewritten = term
            for helper in (candidate for candidate in usable if candidate.body.op is term.op):
                # Several helpers may each replace a part of an AND or OR. Any other term goes to the first that
                # matches.
                if term.op in (Op.AND, Op.OR) and rewritten.op is term.op:
                    rewritten = _match_in_junction(rewritten, helper)
                elif rewritten is term:
                    rewritten = helper.match_call(term) or term
            return self.copy_label(rebuild_term(rewritten, *map(visit, rewritten.args)), term)

        return visit(root)

    def copy_label(self, term: Term, model_term: Term) -> Term:
        if model_term in self.labels:
            self.labels.setdefault(term, self.labels[model_term])
        return term


def _match_in_junction(junction: Term, helper: Helper) -> Term:
    """Insert calls into an AND or OR. `p and helper()` is stored flat, as `p and q and r`, so try each run of parts."""
    parts = list(junction.args)
    size = len(helper.body.args)
    for index in range(len(parts)):
        if call := helper.match_call(rebuild_term(junction, *parts[index : index + size])):
            parts[index : index + size] = [call]
    return t.junction(junction.op, parts)


def _is_variable(term: Term) -> bool:
    """Return whether the term's value can vary: it reads a free variable, or the state before or after a step."""
    return bool(term.free) or any(node.op in (Op.STATE, Op.NEXT) for node in walk([term]))


def _extract_terms(name: str, value: Any) -> Iterator[tuple[str, Term]]:
    """A value's term, or those of its fields."""
    if isinstance(value, Value) and (draft := symbolic_draft()):
        # A local may refer to a part of the state that has since been overwritten. Reading it may raise `Refused`, and
        # mark the action that is being translated (`draft`) as failed. The model may never read that local again,
        # and merely watching must not fail the action, so undo the mark.
        refusal = draft.refusal
        try:
            yield name, value._term
        except Refused:
            draft.refusal = refusal
    else:
        for field in getattr(type(value), "_fields" if isinstance(value, tuple) else "__dataclass_fields__", ()):
            if isinstance(part := getattr(value, field, None), Value):
                yield from _extract_terms(f"{name}.{field}", part)

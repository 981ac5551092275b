"""Recovers the model's helper functions, which staging has inlined.

A call that is seen during staging gives a pattern: its result, with parameters in place of its arguments. A term is
replaced by a call only if it is an instance of the pattern, so a bad pattern can cost readability but not meaning.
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

from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.source_location import LANGUAGE, watched_by
from tidegauge.model.language._symbolic import BINDERS, Op, Refused, Term, walk
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.scalars import Value
from tidegauge.model.language.domains import INT, Scalar, Set

#: Operations that only the export has. CALL: the arguments; a `Helper`. EXCEPT: a container, then the keys and the
#: value of each change; their paths, with None for a key. OLD is `@`. TYPED: a container that is in its domain.
_ADDED: Final = cast("Iterable[Any]", enum.Enum("Added", "CALL EXCEPT OLD TYPED"))
CALL, EXCEPT, OLD, TYPED = _ADDED
NUMBERS: Final = Set(t.INTEGER)
LEAST_OPERATIONS: Final = 4  # a smaller function is clearer inline

_Scope = tuple[tuple[Term, Term], ...]  # the variables of the binders around a pattern and a term, innermost first


def remade(like: Term, *args: Term) -> Term:
    """The same operation on other arguments. Sets of numbers get one domain, so that equal ones are one term."""
    domain = NUMBERS if _kind(like) == (INT,) else like.domain
    return t.node(like.op, domain, *args, value=like.value)


def replaced(root: Term, values: Mapping[Term, Term]) -> Term:
    @cache
    def visit(term: Term) -> Term:
        return values.get(term) or remade(term, *map(visit, term.args))

    return visit(root)


def is_in_scope(binder: Term, position: int) -> bool:
    return binder.op in BINDERS and (position == 1 or (position == 2 and binder.op is Op.FIRST))


def operations(term: Term) -> int:
    """A number other than -1, 0 and 1 counts as one, since it too needs explaining."""
    return sum(
        bool(each.args) or (each.op is Op.CONSTANT and each.domain is t.INTEGER and abs(each.value) > 1)
        for each in walk([term])
    )


def _kind(term: Term) -> object:
    domain = term.domain
    if isinstance(domain, Set):
        return (domain.element.sort,)
    return domain.sort if isinstance(domain, Scalar) else id(domain)


@dataclass(frozen=True, eq=False)
class Helper:
    name: str
    summary: str
    parameters: tuple[Term, ...]
    body: Term
    size: int

    def adds_nothing_to(self, other: Helper) -> bool:
        """Whether it only calls the other, and has no name, description or operation of its own to show for it."""
        is_alias = self.size == other.size and len(self.parameters) == len(other.parameters)
        return (is_alias or not self.summary) and other.call(self.body) is not None

    def call(self, term: Term) -> Term | None:
        """The call that equals a term, if there is one."""
        if term.op is not self.body.op or len(term.args) != len(self.body.args):
            return None
        given: dict[Term, Term] = {}

        @cache
        def fits(pattern: Term, term: Term, scope: _Scope) -> bool:
            if _kind(pattern) != _kind(term):
                return False
            if pattern in self.parameters:
                return given.setdefault(pattern, term) is term and not any(own in term.free for _, own in scope)
            if pattern.op is Op.VARIABLE:
                return next((each for each in scope if pattern is each[0] or term is each[1]), None) == (pattern, term)
            if (pattern.op, len(pattern.args)) != (term.op, len(term.args)):
                return False
            inner = ((pattern.value, term.value), *scope)
            return (pattern.op in BINDERS or pattern.value == term.value) and all(
                fits(part, term.args[at], inner if is_in_scope(term, at) else scope)
                for at, part in enumerate(pattern.args)
            )

        if not fits(self.body, term, ()):
            return None
        return t.node(CALL, term.domain, *(given[each] for each in self.parameters), value=self)


class Helpers:
    """`ranked` has the largest first. `labels` has the names that the source gives to some terms."""

    def __init__(self, skipped: Collection[str]) -> None:
        self.ranked: list[Helper] = []
        self.labels: dict[Term, str] = {}
        self._skipped = skipped
        self._named: dict[str, Helper] = {}  # of a function's patterns the most general; the others stay inline
        self._arguments: dict[FrameType, list[tuple[str, Term]]] = {}

    @contextmanager
    def watching(self) -> Iterator[None]:
        with watched_by(self._event):
            yield
        for each in sorted(self._named.values(), key=lambda each: (each.size, -len(each.parameters), not each.summary)):
            if not any(each.adds_nothing_to(other) for other in self.ranked):
                self.ranked.insert(0, each)

    def _event(self, frame: FrameType, event: str, result: object) -> None:
        code = frame.f_code
        if event not in ("call", "return") or code.co_filename.startswith(LANGUAGE) or code.co_name[0] == "<":
            return
        if frame.f_globals.get("__name__") in sys.stdlib_module_names:  # their names would vary with Python's version
            return
        named = [each for name, value in frame.f_locals.items() for each in _terms(name.strip("_"), value)]
        if event == "call":
            self._arguments[frame] = named
            return
        self.labels |= {term: name for name, term in named}
        arguments = self._arguments.pop(frame, [])
        # Updates of an argument would become part of the pattern, which the function's name would then misdescribe.
        if code.co_name not in self._skipped and not any(term.op in (Op.WITH, Op.PUT) for _, term in arguments):
            for name, term in _terms(code.co_name.strip("_"), result):
                self._learn(name, code, arguments, term)

    def _learn(self, name: str, code: CodeType, arguments: list[tuple[str, Term]], result: Term) -> None:
        if operations(result) < LEAST_OPERATIONS:
            return
        parameters = {
            term: remade(t.node(Op.VARIABLE, term.domain, value=t.Name(text, 0)))
            for text, term in reversed(dict(arguments).items())
            if _varies(term)
        }
        body = replaced(result, parameters)
        is_closed = not replaced(result, dict.fromkeys(parameters, t.ZERO)).free
        if is_closed and _varies(body) and operations(body) >= LEAST_OPERATIONS:
            used = tuple(dict.fromkeys(parameters[each] for _, each in arguments if parameters.get(each) in body.free))
            text = FunctionType(code, {}, closure=tuple(CellType() for _ in code.co_freevars)).__doc__ or ""
            helper = Helper(name, inspect.cleandoc(text).split("\n\n")[0], used, body, operations(body))
            self._named[name] = max(self._named.get(name, helper), helper, key=lambda x: (len(x.parameters), x.size))

    def called(self, root: Term, within: Helper | None = None) -> Term:
        """With calls in place of the terms that they equal. A helper calls only those ranked after it."""
        usable = self.ranked[self.ranked.index(within) + 1 :] if within else self.ranked

        @cache
        def visit(term: Term) -> Term:
            found = term
            for helper in (each for each in usable if each.body.op is term.op):
                if term.op in (Op.AND, Op.OR) and found.op is term.op:
                    found = _among(found, helper)
                elif found is term:
                    found = helper.call(term) or term
            return self.labelled(remade(found, *map(visit, found.args)), term)

        return visit(root)

    def labelled(self, term: Term, like: Term) -> Term:
        if like in self.labels:
            self.labels.setdefault(term, self.labels[like])
        return term


def _among(junction: Term, helper: Helper) -> Term:
    """Staging flattens conjunctions and disjunctions, so a helper's may be any run of the parts."""
    parts = list(junction.args)
    size = len(helper.body.args)
    for at in range(len(parts)):
        if call := helper.call(remade(junction, *parts[at : at + size])):
            parts[at : at + size] = [call]
    return t.junction(junction.op, parts)


def _varies(term: Term) -> bool:
    return bool(term.free) or any(each.op in (Op.STATE, Op.NEXT) for each in walk([term]))


def _terms(name: str, value: Any) -> Iterator[tuple[str, Term]]:
    """A value's term, or those of its fields."""
    if isinstance(value, Value) and (draft := symbolic_draft()):
        refusal = draft.refusal
        try:
            yield name, value._term
        except Refused:  # a stale reference, which the model itself does not read
            draft.refusal = refusal
    else:
        for field in getattr(type(value), "_fields" if isinstance(value, tuple) else "__dataclass_fields__", ()):
            if isinstance(part := getattr(value, field, None), Value):
                yield from _terms(f"{name}.{field}", part)

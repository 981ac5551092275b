"""A few learned lemmas as Python source to paste. Members of scalarsets become quantified variables."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import combinations, count
from typing import Any, Final

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.rounds import confirmed
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.checker._heuristics.learn.lemmas import Learned
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model import language
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.messages import COPIES, Messages
from tidegauge.model.language.domains import BOOL, Field, Key, Option, Record, Scalarset, Set, Slot
from tidegauge.model.language.expr import Expr, Op, constant, negate
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.show import show_expr
from tidegauge.model.language.staging import adding

_MAX_LEMMAS: Final = 10
_MAX_LEMMA_LENGTH: Final = 1_000  # in characters
_SIGNS: Final = {Op.AND: "&", Op.OR: "|", Op.EQUAL: "==", Op.LESS: "<", Op.ADD: "+", Op.SUBTRACT: "-", Op.MULTIPLY: "*"}
_OPPOSITES: Final = {Op.EQUAL: "!=", Op.LESS: ">="}
_IMPORTS: Final = ("Scalarset", "all_of", "implies", "lemma", "none", "where")


def suggestion(
    spec: Spec,
    protocol: Protocol,
    learned: Learned,
    given: InductionCertificate,
    options: Options,
    clock: Clock,
    found: InductionCertificate | None = None,
) -> Suggestion | None:
    """None unless the lemmas are few and short, and that very source completes the `given` failed induction. The
    proof that was `found` with the learned lemmas may show that."""
    lengths = (len(show_expr(protocol, each, _MAX_LEMMA_LENGTH)) for each in learned.new)
    if not 0 < len(learned.new) <= _MAX_LEMMAS or max(lengths) > _MAX_LEMMA_LENGTH:
        return None
    taken = {each.name for each in (*protocol.lemmas, *protocol.properties, *protocol.witnesses)}
    names = (f"lemma_{number}" for number in count(1) if f"Lemma{number}" not in taken)
    bodies = {next(names): _Writer(protocol).body(each) for each in learned.new}
    source = "\n\n".join(f"@lemma\ndef {name}(state):\n    return {body}" for name, body in bodies.items())
    used = ", ".join(name for name in _IMPORTS if re.search(rf"\b{name}\b", source))
    source = f"from {language.__name__} import {used}\n\n{source}"
    defined = dict[str, Any]()
    goals = protocol.selecting(spec.invariants).invariants
    try:
        exec(source, defined)
        pasted = adding(replace(protocol, lemma_sources=()), [defined[name] for name in bodies]).lemmas
        if found is None or not _rests_on(protocol, found, zip(learned.lemmas, pasted, strict=False)):
            lost = [each for each in protocol.lemmas if each.name not in given.names]
            found = confirmed(protocol, goals, given, [*pasted, *lost], options, clock)
    except (ModelError, SyntaxError):  # the language cannot name every cell, such as the payload of one message
        return None
    where = 'Save it as lemmas.py, and write own_invariants = "lemmas.py" in the spec:'
    if spec.user_invariants is not None:
        where = f"Add it to {spec.user_invariants.path.name}:"
    text = f"With this source, induction alone succeeds at the bounds where these lemmas were learned. {where}"
    proves_goals = found.in_domains and {*found.names} >= {goal.name for goal in goals}
    return Suggestion(text, source, True) if proves_goals else None


def _rests_on(protocol: Protocol, proof: InductionCertificate, pasted: Iterable[tuple[Predicate, Predicate]]) -> bool:
    """Whether each of its claims is written, or is equivalent to the lemma that is pasted for it."""
    now = arbitrary(protocol.cells)
    stated = {each.expr for each in (*protocol.lemmas, *protocol.invariants)}
    with SatSolver(now) as solver:
        for own, other in pasted:
            if solver.prove(now.circuit.iff(now.holds(own.expr), now.holds(other.expr))) == Proved():
                stated.add(own.expr)
    return all(each.expr in stated for each in proof.proved)


class _Writer:
    def __init__(self, protocol: Protocol) -> None:
        self._protocol = protocol
        self._named = {each.sort: each for each in protocol.named_domains}
        self._variables: dict[Expr, str] = {}
        self._ranges = {each.sort: f"Scalarset({each.name!r}, {each.count})" for each in protocol.scalarsets}

    def body(self, clause: Expr) -> str:
        *others, last = clause.args if clause.op is Op.OR else [clause]
        premises = [self._text(negate(each)) for each in others]
        lines = [self._text(last)]
        pairs = combinations(self._variables.items(), 2)
        inequalities = [f"({a} != {b})" for (member_a, a), (member_b, b) in pairs if member_a.sort == member_b.sort]
        premises = [*inequalities, *premises]
        if premises:
            lines = "implies(\n    {},\n    {},\n)".format("\n    & ".join(premises), *lines).splitlines()
        if loops := [f"for {name} in {self._ranges[member.sort]}" for member, name in self._variables.items()]:
            lines = ["all_of(", *(f"    {each}" for each in (*lines, *loops)), ")"]
        return "\n    ".join(lines)

    def _text(self, expr: Expr) -> str:
        if not expr.args:
            return self._constant(expr) if expr.is_constant else self._cell(expr.value)
        if expr.op is Op.NOT and expr.args[0].op not in _OPPOSITES:
            return f"~{self._text(expr.args[0])}"
        if expr.op is Op.IF:
            return f"where({', '.join(map(self._text, expr.args))})"
        expr, signs = (expr.args[0], _OPPOSITES) if expr.op is Op.NOT else (expr, _SIGNS)
        left, right = expr.args[:2]
        is_option = left.op is Op.READ and isinstance(self._protocol.cells[left.value].domain, Option)
        if is_option and expr.op in _OPPOSITES and right is constant(left.low + (expr.op is Op.LESS)):
            return f"({self._text(left)} {signs[Op.EQUAL]} none)"
        return f"({f' {signs[expr.op]} '.join(map(self._text, expr.args))})"

    def _constant(self, expr: Expr) -> str:
        if (domain := self._named.get(expr.sort)) is None:
            return repr(bool(expr.value) if expr.sort == BOOL else int(expr.value))
        if expr.value >= 0 and isinstance(domain, Scalarset):
            stem = re.sub(r"\W", "_", expr.sort.lower())
            number = len(self._variables) + 1
            return self._variables.setdefault(expr, f"{stem}{number}")
        return "none" if expr.value < 0 else repr(domain.to_json(expr.value))

    def _cell(self, number: int) -> str:
        path = self._protocol.cells[number].path
        text = "state"
        domain: Any = Record(**self._protocol.variables)
        keys = [self._constant(constant(each.code, each.domain.sort)) for each in path.parts if isinstance(each, Key)]
        for part in path.parts:
            if isinstance(domain, Messages) and isinstance(part, Field) and path.names[-1] == COPIES:
                kind = domain._kinds[part.name]
                fields = map("=".join, zip(kind.address, keys, strict=False))
                total = f"{text}.{part.name}.count({', '.join(fields)})"
                return f"where({total} > {keys[-1]}, 1, 0)" if kind.per_pair else total
            if isinstance(part, Key):
                if "[" not in text and isinstance(part.domain, Scalarset):
                    self._ranges[part.domain.sort] = f"{text}.members()" if isinstance(domain, Set) else text
                if isinstance(domain, Set):
                    return f"{text}.has({keys.pop(0)})"
                text = f"{text}[{keys.pop(0)}]"
                domain = domain.value
            elif isinstance(part, Slot):
                text = f"{text}[{part.index}]"
                domain = domain.slot
            elif isinstance(part, Field):
                text = f"{text}.{part.name}"
                domain = domain.fields[part.name]
            else:
                text += ".length"
        return text

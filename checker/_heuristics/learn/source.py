"""Prints learned lemmas as Python source, which users can paste into their project to skip the learning next time.

`_decide/methods/learning.py` asks for this after a proof. A learned clause names particular members of a scalarset (a
set of interchangeable values, such as the replicas), and the source quantifies over them. For example, a clause about
`hw[A]` becomes `all(... state.hw[replica1] ... for replica1 in state.hw)`. The source is plain Python if the user's
file is, and otherwise in the explicit dialect.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import combinations, count
from typing import Any, Final

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.rounds import extend_with_learned_lemmas
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.checker._heuristics.learn.lemmas import LearnedLemmas
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model import language
from tidegauge.model._sources import source_text
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.messages import COPIES, Messages
from tidegauge.model.language._internal.typed import DICT_FLAG
from tidegauge.model.language._plain.compiling import compiled
from tidegauge.model.language._plain.files import PLAIN, is_plain
from tidegauge.model.language.domains import BOOL, INT, Field, Key, Map, Option, Record, Scalarset, Set, Slot
from tidegauge.model.language.expr import Expr, Op, constant, negate
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.show import show_expr
from tidegauge.model.language.staging import adding

_MAX_LEMMAS: Final = 10
_MAX_LEMMA_LENGTH: Final = 1_000  # in characters
_OPERATORS: Final = {
    Op.AND: "&",
    Op.OR: "|",
    Op.EQUAL: "==",
    Op.LESS: "<",
    Op.ADD: "+",
    Op.SUBTRACT: "-",
    Op.MULTIPLY: "*",
}
_NEGATED_OPERATORS: Final = {Op.EQUAL: "!=", Op.LESS: ">="}
_IMPORTS: Final = ("Scalarset", "all_of", "implies", "lemma", "none", "where")


def suggestion(
    spec: Spec,
    protocol: Protocol,
    learned: LearnedLemmas,
    failed_proof: InductionCertificate,
    options: Options,
    clock: Clock,
    proof: InductionCertificate | None = None,
) -> Suggestion | None:
    """Return the source with instructions, if the lemmas are few and short and that very source completes the proof.

    The source is executed, and the failed induction is repeated with its lemmas. The last argument may be a proof from
    the learned lemmas, which saves that repetition if the source is equivalent to them.
    """
    lengths = (len(show_expr(protocol, clause, _MAX_LEMMA_LENGTH)) for clause in learned.new_clauses)
    if not 0 < len(learned.new_clauses) <= _MAX_LEMMAS or max(lengths) > _MAX_LEMMA_LENGTH:
        return None
    names_in_use = {predicate.name for predicate in (*protocol.lemmas, *protocol.properties, *protocol.witnesses)}
    names = (f"lemma_{number}" for number in count(1) if f"Lemma{number}" not in names_in_use)
    # The last file is that of the user's own invariants, if there is one.
    tree = ast.parse(source_text(str(spec.code[-1])) if spec.code else "")
    writer = _PlainLemmaWriter if is_plain(tree) else _LemmaWriter
    # A protocol's own classes can be named only in its file, so lemmas that need them must be pasted there.
    class_names = {node.name for node in tree.body if isinstance(node, ast.ClassDef)}
    is_own_protocol = type(spec.protocol_source) is UserSource and spec.user_invariants is None
    classes = {domain.name: domain for domain in protocol.scalarsets if is_own_protocol and domain.name in class_names}
    bodies = {next(names): writer(protocol, classes).format_clause(clause) for clause in learned.new_clauses}
    source = "\n\n".join(f"@lemma\ndef {name}(state):\n    return {body}" for name, body in bodies.items())
    imports = ", ".join(name for name in _IMPORTS if re.search(rf"\b{name}\b", source))
    source = f"from {writer.module} import {imports}\n\n{source}"
    namespace = dict[str, Any](classes)
    goals = protocol.selecting(spec.invariants).invariants
    try:
        exec(compiled(ast.parse(source), "<string>", namespace), namespace)
        pasted_lemmas = adding(replace(protocol, lemma_sources=()), [namespace[name] for name in bodies]).lemmas
        if proof is None or not _proof_carries_over(protocol, proof, zip(learned.lemmas, pasted_lemmas, strict=False)):
            dropped_lemmas = [lemma for lemma in protocol.lemmas if lemma.name not in failed_proof.names]
            proof = extend_with_learned_lemmas(
                protocol, goals, failed_proof, [*pasted_lemmas, *dropped_lemmas], options, clock
            )
    # The language cannot name every part of the state, such as the payload of one message.
    except (ModelError, SyntaxError):
        return None
    instruction = 'Save it as lemmas.py, and write own_invariants = "lemmas.py" in the spec:'
    if spec.user_invariants is not None:
        instruction = f"Add it to {spec.user_invariants.path.name}:"
    elif any(f" in {name}\n" in source for name in classes):
        instruction = f"Paste it into {spec.code[-1].name} above protocol(…), and pass lemmas=[{', '.join(bodies)}]:"
    text = f"With this source, induction alone succeeds at the bounds where these lemmas were learned. {instruction}"
    proves_goals = proof.in_domains and {*proof.names} >= {goal.name for goal in goals}
    return Suggestion(text, source, True) if proves_goals else None


def _proof_carries_over(
    protocol: Protocol, proof: InductionCertificate, lemma_pairs: Iterable[tuple[Predicate, Predicate]]
) -> bool:
    """Return whether each predicate of the proof is declared in the protocol or equivalent to its pasted version."""
    state = arbitrary(protocol.cells)
    available = {predicate.expr for predicate in (*protocol.lemmas, *protocol.invariants)}
    with SatSolver(state) as solver:
        for learned_lemma, pasted_lemma in lemma_pairs:
            if (
                solver.prove(state.circuit.iff(state.holds(learned_lemma.expr), state.holds(pasted_lemma.expr)))
                == Proved()
            ):
                available.add(learned_lemma.expr)
    return all(predicate.expr in available for predicate in proof.proved)


class _LemmaWriter:
    """Writes one clause as source, and invents a quantified variable for each scalarset member that it meets."""

    module = language.__name__
    _operators = _OPERATORS
    _none = "none"
    _negation = "~{}"
    _choice = "where({0}, {1}, {2})"
    _none_tests = ("({} == none)", "({} != none)")

    def __init__(self, protocol: Protocol, class_names: Iterable[str]) -> None:
        self._protocol = protocol
        self._domain_by_sort = {domain.sort: domain for domain in protocol.named_domains}
        self._variables: dict[Expr, str] = {}
        self._iterable_by_sort = {
            domain.sort: f"Scalarset({domain.name!r}, {domain.count})" for domain in protocol.scalarsets
        } | {name: name for name in class_names}
        for name, domain in protocol.variables.items():  # such a variable has all members, whatever their number
            if isinstance(domain, Map) and isinstance(domain.key, Scalarset) and not domain._is_sparse:
                self._iterable_by_sort[domain.key.sort] = f"state.{name}"

    def format_clause(self, clause: Expr) -> str:
        """Write `a | b | c` as `implies(~a & ~b, c)`, for all distinct values of the quantified variables."""
        *other_disjuncts, conclusion = clause.args if clause.op is Op.OR else [clause]
        premises = [self._format_expr(negate(disjunct)) for disjunct in other_disjuncts]
        conclusion_text = self._format_expr(conclusion)
        pairs = combinations(self._variables.items(), 2)
        inequalities = [f"({a} != {b})" for (member_a, a), (member_b, b) in pairs if member_a.sort == member_b.sort]
        loops = [f"for {name} in {self._iterable_by_sort[member.sort]}" for member, name in self._variables.items()]
        return self._format_implication([*inequalities, *premises], conclusion_text, loops)

    def _format_implication(self, premises: list[str], conclusion: str, loops: list[str]) -> str:
        lines = [conclusion]
        if premises:
            lines = "implies(\n    {},\n    {},\n)".format("\n    & ".join(premises), *lines).splitlines()
        if loops:
            lines = ["all_of(", *(f"    {line}" for line in (*lines, *loops)), ")"]
        return "\n    ".join(lines)

    def _format_expr(self, expr: Expr) -> str:
        if not expr.args:
            return self._format_constant(expr) if expr.is_constant else self._format_cell(expr.value)
        if expr.op is Op.NOT and expr.args[0].op not in _NEGATED_OPERATORS:
            return self._negation.format(self._format_expr(expr.args[0]))
        if expr.op is Op.IF:
            return self._choice.format(*map(self._format_expr, expr.args))
        expr, operators = (expr.args[0], _NEGATED_OPERATORS) if expr.op is Op.NOT else (expr, self._operators)
        left, right = expr.args[:2]
        is_option = left.op is Op.READ and isinstance(self._protocol.cells[left.value].domain, Option)
        # An optional variable stores `none` as its lowest value, so `x == low` and `x < low + 1` both test for it.
        if is_option and expr.op in _NEGATED_OPERATORS and right is constant(left.low + (expr.op is Op.LESS)):
            return self._none_tests[operators is _NEGATED_OPERATORS].format(self._format_cell(left.value))
        return f"({f' {operators[expr.op]} '.join(map(self._format_expr, expr.args))})"

    def _format_constant(self, expr: Expr) -> str:
        if (domain := self._domain_by_sort.get(expr.sort)) is None:
            return repr(bool(expr.value) if expr.sort == BOOL else int(expr.value))
        if expr.value >= 0 and isinstance(domain, Scalarset):
            stem = re.sub(r"\W", "_", expr.sort.lower())
            number = len(self._variables) + 1
            return self._variables.setdefault(expr, f"{stem}{number}")
        if expr.value >= 0 and expr.sort == DICT_FLAG.sort and self.module == PLAIN:
            return domain.show(expr.value)
        return self._none if expr.value < 0 else repr(domain.to_json(expr.value))

    def _format_cell(self, number: int) -> str:
        """Write the access to one scalar of the state, such as `state.log[replica1][0].epoch`, by following its
        path.
        """
        path = self._protocol.cells[number].path
        text = "state"
        is_plain_python = self.module == PLAIN
        length_tests = []
        domain: Any = Record(**self._protocol.variables)
        keys = [
            self._format_constant(constant(part.code, part.domain.sort)) for part in path.parts if isinstance(part, Key)
        ]
        for part in path.parts:
            if isinstance(domain, Messages) and isinstance(part, Field) and path.names[-1] == COPIES:
                # This scalar counts messages in flight, which source code can read only through `count`.
                kind = domain._kinds[part.name]
                fields = map("=".join, zip(kind.address, keys, strict=False))
                count_call = f"{text}.{part.name}.count({', '.join(fields)})"
                return self._choice.format(f"{count_call} > {keys[-1]}", 1, 0) if kind.per_pair else count_call
            if isinstance(part, Key):
                key = keys.pop(0)
                # In plain Python, a loop over a set or a dict would skip the keys that are absent.
                may_lack_key = is_plain_python and (isinstance(domain, Set) or domain._is_sparse)
                if "[" not in text and isinstance(part.domain, Scalarset) and not may_lack_key:
                    # Let the quantifier range over this container, which works for any number of replicas.
                    self._iterable_by_sort[part.domain.sort] = f"{text}.members()" if isinstance(domain, Set) else text
                if isinstance(domain, Set):
                    text = f"({key} in {text})" if is_plain_python else f"{text}.has({key})"
                    break
                text = f"{text}.get({key})" if may_lack_key else f"{text}[{key}]"
                domain = domain.value
            elif isinstance(part, Slot):
                length_tests.append(f"len({text}) > {part.index}")
                text = f"{text}[{part.index}]"
                domain = domain.slot
            elif isinstance(part, Field):
                text = f"{text}.{part.name}"
                domain = domain.fields[part.name]
            else:
                text = f"len({text})" if is_plain_python else f"{text}.length"
        if is_plain_python and length_tests:  # Python cannot read an unused slot, which holds the lowest value
            cell_domain = self._protocol.cells[number].domain
            return self._choice.format(" and ".join(length_tests), text, repr(cell_domain.to_json(cell_domain.low)))
        return text


class _PlainLemmaWriter(_LemmaWriter):
    """Writes a clause in plain Python, as `all(conclusion for … if premise)`."""

    module = PLAIN
    _operators = _OPERATORS | {Op.AND: "and", Op.OR: "or"}
    _none = "None"
    _negation = "(not {})"
    _choice = "({1} if {0} else {2})"
    _none_tests = ("({} is None)", "({} is not None)")

    def _format_implication(self, premises: list[str], conclusion: str, loops: list[str]) -> str:
        if not loops:
            return _tidy_condition(f"not ({' and '.join(premises)}) or {conclusion}" if premises else conclusion)
        filters = [f"if {_tidy_condition(premise)}" for premise in premises]
        return "\n        ".join(["all(", _tidy_condition(conclusion), *loops, *filters]) + "\n    )"

    def _format_expr(self, expr: Expr) -> str:
        text = super()._format_expr(expr)
        if expr.op is Op.READ and expr.sort == INT and isinstance(self._protocol.cells[expr.value].domain, Option):
            return f"({expr.low} if {text} is None else {text})"  # the clause computes with the code of none
        return text


def _tidy_condition(condition: str) -> str:
    """Drop needless parentheses, and write `not x in s` as `x not in s`."""
    node = ast.parse(condition, mode="eval").body
    return condition if isinstance(node, ast.IfExp) else re.sub(r"\bnot (\w+) in ", r"\1 not in ", ast.unparse(node))

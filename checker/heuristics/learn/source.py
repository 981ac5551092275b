"""Prints learned lemmas as source, which users can paste into their project to skip the learning next time.

`methods/learning.py` asks for this after a proof. A learned clause names particular members of a scalarset (a
set of interchangeable values, such as the replicas), and the source quantifies over them. It is written in the same
dialect as the user's file: plain Python, or the explicit dialect, which builds formulas by functions and operators. The
clause "A is up, or A's `hw` is 0" becomes one of these, with `replica1` for `r`:

    all(state.hw[r] == 0 for r in state.hw if not state.up[r])                LemmaWriter
    all_of(implies(~state.up[r], (state.hw[r] == 0)) for r in state.hw)       _ExplicitLemmaWriter
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable
from dataclasses import replace
from functools import reduce
from itertools import combinations, count
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.prove.rounds import extend_with_learned_lemmas, list_unproved_lemmas
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import BOOL, INT, Field, Key, Map, Option, Record, Scalarset, Set, Slot
from tidegauge.model.language.expr import Expr, Op, add, cells_read, choose, constant, negate
from tidegauge.model.language.messages.messages import COPIES, Messages
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.plain.compiling import compiled
from tidegauge.model.language.plain.files import PLAIN, is_plain
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.show import show_expr
from tidegauge.model.language.staging.functions import adding
from tidegauge.model.language.values.typed import DICT_FLAG
from tidegauge.model.sources import source_text

_MAX_LEMMAS: Final = 10
_MAX_LEMMA_LENGTH: Final = 1_000  # in characters
_OPERATORS: Final = {
    Op.AND: "and",
    Op.OR: "or",
    Op.EQUAL: "==",
    Op.LESS: "<",
    Op.ADD: "+",
    Op.SUBTRACT: "-",
    Op.MULTIPLY: "*",
}
_EXPLICIT_OPERATORS: Final = _OPERATORS | {Op.AND: "&", Op.OR: "|"}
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
    files = spec.code if spec.user_invariants is None else [spec.user_invariants.path]
    writer = LemmaWriter if any(map(_is_plain_file, files)) else _ExplicitLemmaWriter
    classes = _find_individual_classes(spec, protocol) if writer is LemmaWriter else {}
    namespace = dict[str, Any](classes)
    goals = protocol.selecting(spec.invariants).invariants
    try:
        bodies = {next(names): writer(protocol, classes).format_clause(clause) for clause in learned.new_clauses}
        source = _format_file(bodies, writer.module)
        # Load the source as a user's file would be loaded. `adding` turns its functions into formulas, in a protocol
        # that is stripped of its other lemmas.
        exec(compiled(ast.parse(source), "<string>", namespace), namespace)
        pasted_lemmas = adding(replace(protocol, lemma_sources=()), [namespace[name] for name in bodies]).lemmas
        if proof is None or not _proof_carries_over(protocol, proof, zip(learned.lemmas, pasted_lemmas, strict=False)):
            # The certificate names what was proved. The other lemmas may become provable with the new ones.
            dropped_lemmas = list_unproved_lemmas(protocol, failed_proof)
            proof = extend_with_learned_lemmas(
                protocol, goals, failed_proof, [*pasted_lemmas, *dropped_lemmas], options, clock
            )
    # The language cannot name every part of the state, such as the payload of one message.
    except (ModelError, SyntaxError):
        return None
    instruction = _say_where_to_paste(spec, source, bodies, classes)
    text = f"With this source, induction alone succeeds at the bounds where these lemmas were learned. {instruction}"
    # `in_domains` says that no step leaves a variable's range.
    proves_goals = proof.in_domains and {*proof.names} >= {goal.name for goal in goals}
    return Suggestion(text, source, verified=True) if proves_goals else None


def _format_file(bodies: dict[str, str], module: str) -> str:
    """Write a function for each lemma, below an import of the names that they use."""
    source = "\n\n".join(f"@lemma\ndef {name}(state):\n    return {body}" for name, body in bodies.items())
    used_names = {node.id for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Name)}
    imports = ", ".join(name for name in _IMPORTS if name in used_names)
    return f"from {module} import {imports}\n\n{source}"


def _say_where_to_paste(spec: Spec, source: str, lemma_names: Iterable[str], class_names: Iterable[str]) -> str:
    # Source that loops over one of the user's classes has to stand in the file that defines the class.
    if any(f" in {name}\n" in source for name in class_names):
        return f"Paste it above protocol(…), and pass lemmas=[{', '.join(lemma_names)}]:"
    if spec.user_invariants is not None:
        return f"Add it to {spec.user_invariants.path.name}:"
    return 'Save it as lemmas.py, and write own_invariants = "lemmas.py" in the spec:'


def _is_plain_file(path: Path) -> bool:
    return is_plain(ast.parse(source_text(str(path))))


def _find_individual_classes(spec: Spec, protocol: Protocol) -> dict[str, Scalarset]:
    """Return the scalarsets that a protocol of the user's own declares as classes, so that lemmas can name them."""
    if type(spec.protocol_source) is not UserSource or not _is_plain_file(spec.protocol_source.path):
        return {}
    text = source_text(str(spec.protocol_source.path))
    return {domain.name: domain for domain in protocol.scalarsets if f"\nclass {domain.name}(" in text}


def _proof_carries_over(
    protocol: Protocol, proof: InductionCertificate, lemma_pairs: Iterable[tuple[Predicate, Predicate]]
) -> bool:
    """Return whether each predicate of the proof is declared in the protocol or equivalent to its pasted version."""
    # In this symbolic state every variable is unknown, so an equivalence that is proved holds in all states.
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


def _format_message_count(network_text: str, network: Messages, kind_name: str, keys: list[str]) -> tuple[str, bool]:
    """Write the number of messages in one slot of a network. Also return whether the text is a condition for 1 or 0.

    Source code can read that number only as in `state.net.vote.count(sender=…)`, by the fields that `address` the slot.
    A kind with `per_pair` instead has a queue for each sender and receiver, and the last key is a position in it.
    Position 1 holds a message exactly if `count(…) > 1`.
    """
    kind = network._kinds[kind_name]
    fields = map("=".join, zip(kind.address, keys, strict=False))
    count_call = f"{network_text}.{kind_name}.count({', '.join(fields)})"
    return (f"{count_call} > {keys[-1]}", True) if kind.per_pair else (count_call, False)


class LemmaWriter:
    """Writes one clause as plain Python. Use a new writer for each clause.

    Whenever formatting meets a new scalarset member, such as A, it names a variable for it in `_variables`. So the body
    is formatted first, and the loops over those variables afterwards.
    """

    module = PLAIN

    def __init__(self, protocol: Protocol, class_names: Iterable[str]) -> None:
        self._protocol = protocol
        self._domain_by_sort = {domain.sort: domain for domain in protocol.named_domains}
        self._variables: dict[Expr, str] = {}
        self._iterable_by_sort = {
            domain.sort: f"Scalarset({domain.name!r}, {domain.count})" for domain in protocol.scalarsets
        } | {name: name for name in class_names}
        # Prefer a loop over a map's keys, which works for any number of members. A sparse map may lack some keys.
        for name, domain in protocol.variables.items():
            if isinstance(domain, Map) and isinstance(domain.key, Scalarset) and not domain._is_sparse:
                self._iterable_by_sort[domain.key.sort] = f"state.{name}"

    def format_clause(self, clause: Expr) -> str:
        """Write `a or b or c` as `all(c for … if not a if not b)`, for all distinct values of the variables."""
        *other_disjuncts, conclusion = clause.args if clause.op is Op.OR else [clause]
        premises = [self._format_expr(negate(disjunct)) for disjunct in other_disjuncts]
        conclusion_text = tidy_condition(self._format_expr(conclusion))
        # Formatting has named each scalarset member that it met. Without any, there is nothing to quantify over.
        if not self._variables:
            return tidy_condition(self._format_expr(clause))
        pairs = combinations(self._variables.items(), 2)
        inequalities = [f"({a} != {b})" for (member_a, a), (member_b, b) in pairs if member_a.sort == member_b.sort]
        loops = [f"for {name} in {self._iterable_by_sort[member.sort]}" for member, name in self._variables.items()]
        filters = [f"if {tidy_condition(premise)}" for premise in inequalities + premises]
        return "\n        ".join(["all(", conclusion_text, *loops, *filters]) + "\n    )"

    def _format_expr(self, expr: Expr) -> str:
        if expr.is_constant:
            return self._format_constant(expr)
        if expr.op is Op.READ:
            text = self._format_cell(expr.value)
            if expr.sort == INT and self._is_option(expr):  # the clause computes with the code of none
                return f"({expr.low} if {text} is None else {text})"
            return text
        if expr.op is Op.ADD and self._is_member_count(expr):
            return self._format_cell(min(cells_read(expr)), is_counted=True)
        if expr.op is Op.NOT and expr.args[0].op not in _NEGATED_OPERATORS:
            return f"(not {self._format_expr(expr.args[0])})"
        if expr.op is Op.IF:
            return "({1} if {0} else {2})".format(*map(self._format_expr, expr.args))
        expr, operators = (expr.args[0], _NEGATED_OPERATORS) if expr.op is Op.NOT else (expr, _OPERATORS)
        left, right = expr.args[:2]
        # An optional variable stores `none` as its lowest value, so `x == low` and `x < low + 1` both test for it.
        if (
            self._is_option(left)
            and expr.op in _NEGATED_OPERATORS
            and right is constant(left.low + (expr.op is Op.LESS))
        ):
            relation = "is" if operators is _OPERATORS else "is not"
            return f"({self._format_cell(left.value)} {relation} None)"
        return f"({f' {operators[expr.op]} '.join(map(self._format_expr, expr.args))})"

    def _is_option(self, expr: Expr) -> bool:
        return expr.op is Op.READ and isinstance(self._protocol.cells[expr.value].domain, Option)

    def _is_member_count(self, expr: Expr) -> bool:
        """Return whether a sum counts all members of one set, or all true entries of one map."""
        cells = self._protocol.cells
        *container, key = cells[min(cells_read(expr))].path.parts
        flags = [cell.read() for cell in cells if [*cell.path.parts[:-1]] == container]
        summands = (choose(flag, constant(1), constant(0)) for flag in flags)
        # Equal expressions are one object, so build the count and compare by identity.
        return isinstance(key, Key) and flags[0].sort == BOOL and expr is reduce(add, summands)

    def _format_constant(self, expr: Expr) -> str:
        # A constant is an integer with a sort (its type). In a named domain, a negative integer stands for None.
        if (domain := self._domain_by_sort.get(expr.sort)) is None:
            return repr(bool(expr.value) if expr.sort == BOOL else int(expr.value))
        if expr.value >= 0 and isinstance(domain, Scalarset):
            stem = re.sub(r"\W", "_", expr.sort.lower())
            number = len(self._variables) + 1
            return self._variables.setdefault(expr, f"{stem}{number}")
        if expr.value < 0:
            return "None"
        return repr(domain.to_json(expr.value))

    def _format_cell(self, number: int, is_counted: bool = False) -> str:
        """Write the access to one scalar of the state, such as `state.log[replica1][0].epoch`, by following its path.

        If the scalar `is_counted`, it is a flag in a set or a map, and the result counts that container's true flags.
        """
        cell = self._protocol.cells[number]
        parts = cell.path.parts[:-1] if is_counted else cell.path.parts
        text = "state"
        domain: Any = Record(**self._protocol.variables)
        keys = [self._format_constant(constant(part.code, part.domain.sort)) for part in parts if isinstance(part, Key)]
        length_tests = []
        # A part is a key of a set or map, a slot (a position in a list), a record's field, or else a list's length.
        for part in parts:
            if isinstance(domain, Messages) and isinstance(part, Field) and cell.path.names[-1] == COPIES:
                text, is_condition = _format_message_count(text, domain, part.name, keys)
                return f"int({text})" if is_condition else text
            if isinstance(domain, Set):
                text = f"({keys.pop(0)} in {text})"
            elif isinstance(part, Key):
                text += (".get({})" if domain._is_sparse else "[{}]").format(keys.pop(0))
                domain = domain.value
            elif isinstance(part, Slot):
                length_tests.append(f"len({text}) > {part.index}")
                text = f"{text}[{part.index}]"
                domain = domain.slot
            elif isinstance(part, Field):
                text = f"{text}.{part.name}"
                domain = domain.fields[part.name]
            else:
                text = f"len({text})"
        if is_counted:
            text = f"len({text})" if isinstance(domain, Set) else f"sum({text}.values())"
        if length_tests:  # Python cannot read an unused slot, which holds the lowest value
            return f"({text} if {' and '.join(length_tests)} else {self._format_constant(lowest(cell.domain))})"
        return text


class _ExplicitLemmaWriter(LemmaWriter):
    """Writes a clause for a file in the explicit dialect, whose meaning an import of plain Python would change."""

    module = "tidegauge.model.language"

    def format_clause(self, clause: Expr) -> str:
        """Write `a | b | c` as `implies(~a & ~b, c)`, for all distinct values of the quantified variables."""
        *other_disjuncts, conclusion = clause.args if clause.op is Op.OR else [clause]
        premises = [self._format_expr(negate(disjunct)) for disjunct in other_disjuncts]
        lines = [self._format_expr(conclusion)]
        pairs = combinations(self._variables.items(), 2)
        inequalities = [f"({a} != {b})" for (member_a, a), (member_b, b) in pairs if member_a.sort == member_b.sort]
        premises = [*inequalities, *premises]
        if premises:
            lines = "implies(\n    {},\n    {},\n)".format("\n    & ".join(premises), *lines).splitlines()
        if loops := [
            f"for {name} in {self._iterable_by_sort[member.sort]}" for member, name in self._variables.items()
        ]:
            lines = ["all_of(", *(f"    {line}" for line in (*lines, *loops)), ")"]
        return "\n    ".join(lines)

    def _format_expr(self, expr: Expr) -> str:
        if not expr.args:
            return self._format_constant(expr) if expr.is_constant else self._format_stored_cell(expr.value)
        if expr.op is Op.NOT and expr.args[0].op not in _NEGATED_OPERATORS:
            return f"~{self._format_expr(expr.args[0])}"
        if expr.op is Op.IF:
            return f"where({', '.join(map(self._format_expr, expr.args))})"
        expr, operators = (expr.args[0], _NEGATED_OPERATORS) if expr.op is Op.NOT else (expr, _EXPLICIT_OPERATORS)
        left, right = expr.args[:2]
        is_option = left.op is Op.READ and isinstance(self._protocol.cells[left.value].domain, Option)
        # An optional variable stores `none` as its lowest value, so `x == low` and `x < low + 1` both test for it.
        if is_option and expr.op in _NEGATED_OPERATORS and right is constant(left.low + (expr.op is Op.LESS)):
            return f"({self._format_expr(left)} {operators[Op.EQUAL]} none)"
        return f"({f' {operators[expr.op]} '.join(map(self._format_expr, expr.args))})"

    def _format_constant(self, expr: Expr) -> str:
        text = super()._format_constant(expr)
        if text == "None":
            return "none"
        # A plain file's dict stores a bool as an enum, whose members the explicit dialect writes in quotes.
        return repr(text) if expr.sort == DICT_FLAG.sort else text

    def _format_stored_cell(self, number: int) -> str:
        """Write the access to one scalar of the state, such as `state.log[replica1][0].epoch`."""
        path = self._protocol.cells[number].path
        text = "state"
        domain: Any = Record(**self._protocol.variables)
        keys = [
            self._format_constant(constant(part.code, part.domain.sort)) for part in path.parts if isinstance(part, Key)
        ]
        for part in path.parts:
            if isinstance(domain, Messages) and isinstance(part, Field) and path.names[-1] == COPIES:
                text, is_condition = _format_message_count(text, domain, part.name, keys)
                return f"where({text}, 1, 0)" if is_condition else text
            if isinstance(part, Key):
                if "[" not in text and isinstance(part.domain, Scalarset):
                    # Let the quantifier range over this container, which works for any number of replicas.
                    self._iterable_by_sort[part.domain.sort] = f"{text}.members()" if isinstance(domain, Set) else text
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


def tidy_condition(condition: str) -> str:
    """Drop needless parentheses, and write `not x in s` as `x not in s`."""
    node = ast.parse(condition, mode="eval").body
    # A conditional expression needs its parentheses after the `if` of a comprehension.
    return condition if isinstance(node, ast.IfExp) else re.sub(r"\bnot (\w+) in ", r"\1 not in ", ast.unparse(node))

"""Writes the part of one of Kafka's lemmas that a state makes false, as Python about the user's machine.

The lemma's own source has names that the user has never met. So its formula is cut down to the comparisons that decide
it in that state, as in `state.replicas[C].up or C in state.recovering`. The lemma implies that clause.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache

from tidegauge.checker.heuristics.learn.source import LemmaWriter, tidy_condition
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.staging.step_invariants import rebuild_node

_TrueConditions = dict[ex.Expr, None]


class _CaseWriter(LemmaWriter):
    """Names the replicas as a trace does, and the variable that only proofs have by the function that reads it."""

    def _format_constant(self, expr: ex.Expr) -> str:
        domain = self._domain_by_sort.get(expr.sort)
        return (
            domain.show(expr.value)
            if domain and expr.value >= 0 and expr.sort == "Replica"
            else super()._format_constant(expr)
        )

    def _format_expr(self, expr: ex.Expr) -> str:
        if expr.op is ex.Op.READ and (path := self._protocol.cells[expr.value].path.names)[0] == "visible":
            return f"first_committed(state, {path[1]})"
        return super()._format_expr(expr)

    def _is_option(self, expr: ex.Expr) -> bool:
        return super()._is_option(expr) and self._protocol.cells[expr.value].path.names[0] != "visible"


def write_false_clause(protocol: Protocol, lemma: ex.Expr, state: State) -> list[str]:
    """Return alternatives of which the lemma demands one, and which are all false in the state."""
    _, conditions = _make_justifier(state)(lemma)
    writer = _CaseWriter(protocol, ())
    return [tidy_condition(writer._format_expr(ex.negate(condition))) for condition in conditions]


def _make_justifier(state: State) -> Callable[[ex.Expr], tuple[ex.Expr, _TrueConditions]]:
    memo: Memo = {}

    @cache
    def justify(node: ex.Expr) -> tuple[ex.Expr, _TrueConditions]:
        """Return a term without conditionals, and a few true conditions under which it equals the node."""
        value = evaluate(node, state, memo)
        if node.op is ex.Op.IF:
            test, then, otherwise = node.args
            term, conditions = justify(then if evaluate(test, state, memo) else otherwise)
            return term, justify(test)[1] | conditions
        if node.op is (ex.Op.OR if value else ex.Op.AND):
            deciding_parts = (justify(part) for part in node.args if evaluate(part, state, memo) == value)
            return min(deciding_parts, key=lambda part: len(part[1]))
        parts = [*map(justify, node.args)]
        conditions = {condition: None for _, needed in parts for condition in needed}
        term = rebuild_node(node, tuple(term for term, _ in parts)) if parts else node
        if term.sort != BOOL or term.is_constant:
            return term, conditions
        return ex.truth(bool(value)), conditions | {term if value else ex.negate(term): None}

    return justify

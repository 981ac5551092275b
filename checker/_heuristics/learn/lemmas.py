"""Learned lemmas, and their stored form, which names cells and values so that it survives edits to the protocol.

`nodes` lists expressions, each as its operation and the positions of its arguments. `new` and `written` list lemmas,
each as the positions of a clause and its images. The written ones are parts of the protocol's own lemmas.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Option
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol

_BUILDERS: Final[dict[str, Callable[..., Expr]]] = {
    "not": ex.negate,
    "and": lambda *args: ex.conjunction(args),
    "or": lambda *args: ex.disjunction(args),
    "if": ex.choose,
    **{each.__name__: each for each in (ex.equal, ex.less, ex.add, ex.subtract, ex.multiply)},
}
_MISFITS: Final = (ModelError, LookupError, TypeError, ValueError)


@dataclass(frozen=True)
class Learned:
    """Unconfirmed lemmas. `new` has one clause for each of the first of them: those that nobody had written."""

    lemmas: tuple[Predicate, ...]
    stored: Any
    new: tuple[Expr, ...] = ()


def learned(protocol: Protocol, new: Sequence[Sequence[Expr]], written: Sequence[Sequence[Expr]] = ()) -> Learned:
    """Each lemma is given as a clause and its images."""
    named = {each.sort: Option(each) for each in protocol.named_domains}
    places = {node: at for at, node in enumerate(ex.walk(clause for each in (*new, *written) for clause in each))}

    def operands(node: Expr) -> list[Any]:
        if node.is_constant:
            return [node.sort, named[node.sort].to_json(node.value) if node.sort in named else int(node.value)]
        return [str(protocol.cells[node.value].path)] if node.op is Op.READ else [places[arg] for arg in node.args]

    stored = {"nodes": [[node.op.value, *operands(node)] for node in places]}
    for key, lemmas in ("new", new), ("written", written):
        stored[key] = [[places[clause] for clause in each] for each in lemmas]
    formulas = (Formula(Shape.ATOM, ex.conjunction(each)) for each in (*new, *written))
    predicates = (Predicate(f"learned lemma {number}", each, None, "") for number, each in enumerate(formulas, 1))
    return Learned(tuple(predicates), stored, tuple(each[0] for each in new))


def restored(protocol: Protocol, stored: object) -> Learned:
    """The clauses of any value that make sense in this protocol. They may be false."""
    cells = {str(cell.path): cell.read() for cell in protocol.cells}
    named = {each.sort: Option(each) for each in protocol.named_domains}
    nodes: dict[int, Expr] = {}

    def lists(key: str) -> list[list[Any]]:
        entries = stored.get(key) if isinstance(stored, dict) else None
        if not isinstance(entries, list):
            return []
        return [entry if isinstance(entry, list) else [] for entry in entries]

    def built(operation: str, *args: Any) -> Expr:
        if operation == Op.CONSTANT.value:
            sort, value = args
            is_plain = type(value) is int and (sort == INT or value in (0, 1)) if sort in (INT, BOOL) else False
            return ex.constant(value if is_plain else named[sort].code_of(value), sort)
        return cells[args[0]] if operation == Op.READ.value else _BUILDERS[operation](*(nodes[arg] for arg in args))

    for at, node in enumerate(lists("nodes")):
        with suppress(*_MISFITS):
            expr = built(*node)
            if max(-expr.low, expr.high) < 2**63:  # Every value must fit in a signed 64-bit word.
                nodes[at] = expr
    clauses = {at: node for at, node in nodes.items() if node.sort == BOOL and not node.is_constant}

    def lemmas(key: str) -> list[list[Expr]]:
        valid_clauses = ([clauses[at] for at in indices if type(at) is int and at in clauses] for indices in lists(key))
        return [lemma for lemma in valid_clauses if lemma]

    return learned(protocol, lemmas("new"), lemmas("written"))

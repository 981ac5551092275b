"""Converts learned lemmas to and from JSON, so that a later check can try them again without learning.

The learner packs its result here, and `methods/` restores it. The stored form refers to state variables and
values by name, so it survives edits to the protocol. It has three keys:

- `nodes` lists expressions, each as its operation and the indices of its arguments, such as `["not", 3]`.
- `new` lists the lemmas that the learner invented.
- `written` lists the parts of the protocol's handwritten lemmas that the proof uses.

A lemma is a list of indices into `nodes`: a clause, followed by its copies with the replicas renamed.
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
    **{builder.__name__: builder for builder in (ex.equal, ex.less, ex.add, ex.subtract, ex.multiply)},
}
_INVALID_NODE_ERRORS: Final = (ModelError, LookupError, TypeError, ValueError)


@dataclass(frozen=True)
class LearnedLemmas:
    """Lemmas that are not proved yet, with their JSON form in `stored`.

    The invented lemmas come first in `lemmas`, and `new_clauses` has one representative clause for each of them.
    """

    lemmas: tuple[Predicate, ...]
    stored: Any
    new_clauses: tuple[Expr, ...] = ()


def pack_lemmas(
    protocol: Protocol, new_lemmas: Sequence[Sequence[Expr]], written_lemmas: Sequence[Sequence[Expr]] = ()
) -> LearnedLemmas:
    """Build the predicates and the JSON form of lemmas, each of which is a clause with its symmetric copies."""
    # A constant of a named type (its sort) is stored by its name, such as "A". `Option` adds None to the type.
    domain_by_sort = {domain.sort: Option(domain) for domain in protocol.named_domains}
    node_indices = {
        node: index
        for index, node in enumerate(ex.walk(clause for lemma in (*new_lemmas, *written_lemmas) for clause in lemma))
    }

    def encode_operands(node: Expr) -> list[Any]:
        if node.is_constant:
            return [
                node.sort,
                domain_by_sort[node.sort].to_json(node.value) if node.sort in domain_by_sort else int(node.value),
            ]
        # A read of a state variable is stored by its path, since an edit may renumber the variables.
        return (
            [str(protocol.cells[node.value].path)] if node.op is Op.READ else [node_indices[arg] for arg in node.args]
        )

    stored = {"nodes": [[node.op.value, *encode_operands(node)] for node in node_indices]}
    for key, lemmas in ("new", new_lemmas), ("written", written_lemmas):
        stored[key] = [[node_indices[clause] for clause in lemma] for lemma in lemmas]
    # Nobody wrote these lemmas, so each is one opaque formula, without a source line or a summary.
    formulas = (Formula(Shape.ATOM, ex.conjunction(lemma)) for lemma in (*new_lemmas, *written_lemmas))
    predicates = (Predicate(f"learned lemma {number}", formula, None, "") for number, formula in enumerate(formulas, 1))
    return LearnedLemmas(tuple(predicates), stored, tuple(lemma[0] for lemma in new_lemmas))


def restore_lemmas(protocol: Protocol, stored: object) -> LearnedLemmas:
    """Read stored lemmas, skipping whatever is malformed or has no meaning in this protocol.

    `stored` may be any value. The lemmas may be false after an edit, so the caller must prove them again.
    """
    cells = {str(cell.path): cell.read() for cell in protocol.cells}
    domain_by_sort = {domain.sort: Option(domain) for domain in protocol.named_domains}
    nodes: dict[int, Expr] = {}

    def read_lists(key: str) -> list[list[Any]]:
        entries = stored.get(key) if isinstance(stored, dict) else None
        if not isinstance(entries, list):
            return []
        # A malformed entry becomes an empty list, so that later entries keep their indices.
        return [entry if isinstance(entry, list) else [] for entry in entries]

    def build_node(operation: str, *args: Any) -> Expr:
        if operation == Op.CONSTANT.value:
            sort, value = args
            is_int_or_bool = type(value) is int and (sort == INT or value in (0, 1)) if sort in (INT, BOOL) else False
            return ex.constant(value if is_int_or_bool else domain_by_sort[sort].code_of(value), sort)
        return cells[args[0]] if operation == Op.READ.value else _BUILDERS[operation](*(nodes[arg] for arg in args))

    # If a node is skipped, each node that refers to it fails with a `KeyError`, and is skipped too.
    for index, node in enumerate(read_lists("nodes")):
        with suppress(*_INVALID_NODE_ERRORS):
            expr = build_node(*node)
            if max(-expr.low, expr.high) < 2**63:  # Every value must fit in a signed 64-bit word.
                nodes[index] = expr
    clauses = {index: node for index, node in nodes.items() if node.sort == BOOL and not node.is_constant}

    def read_lemmas(key: str) -> list[list[Expr]]:
        valid_clauses = (
            [clauses[index] for index in indices if type(index) is int and index in clauses]
            for indices in read_lists(key)
        )
        return [lemma for lemma in valid_clauses if lemma]

    return pack_lemmas(protocol, read_lemmas("new"), read_lemmas("written"))

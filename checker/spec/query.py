"""Adds queries, which are conditions given on the command line, to the properties of a protocol.

    --never EXPR    becomes an invariant: the condition is true in no reachable state
    --reach EXPR    becomes a witness: a condition for which the checker must find a run

`--reach` also takes the name of an action, and then asks for a run that ends with that action. `Spec` calls
`with_queries` when it builds its protocol, and `expression.py` turns each text into a formula.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final

from tidegauge.checker.spec.action_witness import ActionWitness
from tidegauge.model.errors import ModelError, TraceError
from tidegauge.model.language.domains import Enum, Scalarset
from tidegauge.model.language.expr import negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.plain.files import is_rewritten
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.staging.step_invariants import StepInvariant

NEVER: Final = "never"
REACH: Final = "reach"

#: The key under which a stored trace has the text of its query.
QUERY: Final = "query"
#: The key by which a trace or a checkpoint says that its queries were tried as plain Python first.
PLAIN_FIRST: Final = "plain_first"


@dataclass(frozen=True, slots=True)
class Query:
    """`kind` is `NEVER` or `REACH`, `text` the condition as it was written."""

    kind: str
    text: str
    # The releases before 0.15.0 tried the explicit dialect first, and the queries that they stored keep that meaning.
    _is_explicit_first: bool = field(default=False, kw_only=True)

    @property
    def name(self) -> str:
        """What the invariant or witness is called."""
        return f"{NEVER}({self.text})" if self.kind == NEVER else self.text

    def _to_formula(
        self,
        protocol: Protocol,
        names: Mapping[str, Any],
        file_globals: Mapping[str, Any],
        label: str,
        wrapper: Callable[..., Any] | None = None,
    ) -> Formula:
        """Turn the text into a formula over the protocol's state.

        The text may call the functions in `file_globals`, which the user's protocol file defines at its top level. Any
        other meaning of a name takes precedence.

        `label` names the text's origin in errors, such as `--never`. A `wrapper` runs around the text's evaluation.
        """
        # These are imported late, because they are slow to import.
        from tidegauge.checker.spec.expression import condition
        from tidegauge.model.language.plain.queries import BUILT_IN_NAMES

        # A function `is_rewritten` if it is plain Python that was converted to run on a symbolic state.
        file_functions = {
            name: value for name, value in file_globals.items() if is_rewritten(value) and name not in BUILT_IN_NAMES
        }
        scope = {**file_functions, **_protocol_scope(protocol), **names}
        return condition(self.text, scope, protocol, label, is_explicit_first=self._is_explicit_first, _run=wrapper)


def with_queries(
    protocol: Protocol,
    queries: Iterable[Query],
    names: Mapping[str, Any],
    *,
    _flat: Mapping[str, Any] = {},
) -> Protocol:
    """Return the protocol with the queries appended to its invariants and witnesses.

    A query may use the protocol's properties, the members of its domains, and further `names`. Raise `UsageError`, with
    the column, for an error in a query.

    `_flat` has the globals of the user's protocol file, whose functions a query may call too.
    """
    invariants = list[Predicate]()
    witnesses = list[Predicate]()
    for query in queries:
        # A search can only look for states, so look for one in which the action is enabled. The class `ActionWitness`
        # tells later code to append the action's step to the trace.
        is_action = query.kind == REACH and query.text in protocol.action_named
        text = f"enabled({query.text!r})" if is_action else query.text
        formula = replace(query, text=text)._to_formula(protocol, names, _flat, f"--{query.kind}")
        # A query has no source line and no summary, hence None and "".
        if query.kind == NEVER:
            invariants.append(Predicate(query.name, denied(formula), None, ""))
        else:
            witnesses.append((ActionWitness if is_action else Predicate)(query.name, formula, None, ""))
    extended_protocol = replace(
        protocol, invariants=(*protocol.invariants, *invariants), witnesses=(*protocol.witnesses, *witnesses)
    )
    extended_protocol.check()
    return extended_protocol


def _protocol_scope(protocol: Protocol) -> dict[str, Any]:
    """Return the protocol's names for a query: members such as `A`, domains such as `Replica`, and properties."""
    domains = [domain for domain in protocol.named_domains if isinstance(domain, Enum | Scalarset)]
    members = {member: member for domain in domains for member in domain.members}
    predicates = {predicate.name: _as_function(predicate) for predicate in (*protocol.invariants, *protocol.witnesses)}
    return {**members, **{domain.name: domain for domain in domains}, **predicates}


def _as_function(predicate: Predicate) -> Callable[[object], Truth]:
    """Wrap a property so that a query can call it. The argument is ignored, since there is only one symbolic state."""

    def asking(state: object) -> Truth:  # noqa: ARG001  # as it is written: WeakIsr(state)
        if isinstance(predicate, StepInvariant):
            problem = f"{predicate.name} is an invariant of a step, and a query is about one state"
            raise ModelError(problem, instead=f"Check it with --invariant {predicate.name}")
        return Truth(predicate.formula)

    asking.__name__ = predicate.name
    return asking


def queries_of(document: Mapping[str, Any]) -> tuple[Query, ...]:
    """Return the query for which a stored trace was found, if any. Raise `TraceError` if it is malformed."""
    text = document.get(QUERY)
    if text is not None and not isinstance(text, str):
        raise TraceError(f"{QUERY} must be a string")
    if text is None:
        return ()
    kind = REACH if "witness" in document else NEVER
    return (Query(kind, text, _is_explicit_first=not document.get(PLAIN_FIRST)),)


def denied(formula: Formula) -> Formula:
    """Negate a formula, and push the negation inwards by De Morgan's laws.

    A report can then show for which replica or offset the result fails. For example, "there is no leader in epoch 1 or
    2" becomes a conjunction, which fails for one of the two epochs.

    A formula has its meaning in `expr`, and its structure for reports in `shape` and `parts`. Its `bindings` are the
    values of the loop variables that it stands for, and must survive when a double negation is removed.
    """
    negated_parts = tuple(map(denied, formula.parts))
    expr = negate(formula.expr)
    match formula.shape:
        case Shape.ANY:
            return replace(formula, shape=Shape.ALL, expr=expr, parts=negated_parts)
        case Shape.ALL:
            return replace(formula, shape=Shape.ANY, expr=expr, parts=negated_parts)
        case Shape.NOT:
            return replace(formula.parts[0], bindings=(*formula.bindings, *formula.parts[0].bindings))
        case Shape.IMPLIES:
            return replace(formula, shape=Shape.ALL, expr=expr, parts=(formula.parts[0], negated_parts[1]))
        case Shape.ATOM | Shape.STEPS:
            return replace(formula, shape=Shape.NOT, expr=expr, parts=(formula,))

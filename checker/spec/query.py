"""Queries: conditions given on the command line, in addition to the properties in a spec's file.

--never EXPR    an invariant: there is no reachable state in which the condition is true
--reach EXPR    a witness: there is one; for the name of an action, a run that ends with it
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.checker.spec._internal.taken import Taken
from tidegauge.model.errors import ModelError, TraceError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language._plain.files import is_rewritten
from tidegauge.model.language.domains import Enum, Scalarset
from tidegauge.model.language.expr import negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.scalars import Truth

NEVER: Final = "never"
REACH: Final = "reach"

#: The key under which a stored trace has the text of its query.
QUERY: Final = "query"


@dataclass(frozen=True, slots=True)
class Query:
    """`kind` is `NEVER` or `REACH`, `text` the condition as it was written."""

    kind: str
    text: str

    @property
    def name(self) -> str:
        """What the invariant or witness is called."""
        return f"{NEVER}({self.text})" if self.kind == NEVER else self.text

    def _staged(
        self,
        protocol: Protocol,
        names: Mapping[str, Any],
        flat: Mapping[str, Any],
        label: str,
        run: Callable[..., Any] | None = None,
    ) -> Formula:
        """Stage the condition. Of a `flat` file's names it gets the functions. Any other name hides them."""
        from tidegauge.checker.spec.expression import condition  # slow to import, with the plain dialect
        from tidegauge.model.language._plain.queries import BUILT_IN_NAMES

        own = {name: each for name, each in flat.items() if is_rewritten(each) and name not in BUILT_IN_NAMES}
        return condition(self.text, {**own, **_names_of(protocol), **names}, protocol, label, _run=run)


def with_queries(
    protocol: Protocol,
    queries: Iterable[Query],
    names: Mapping[str, Any],
    *,
    _flat: Mapping[str, Any] = {},
) -> Protocol:
    """The protocol with the queries after its own invariants and witnesses. They may use those, the members of its
    domains, and further `names`. Raises `UsageError`, with the column, for an error in a query."""
    never = list[Predicate]()
    reach = list[Predicate]()
    for query in queries:
        is_action = query.kind == REACH and query.text in protocol.action_named
        text = f"enabled({query.text!r})" if is_action else query.text
        formula = Query(query.kind, text)._staged(protocol, names, _flat, f"--{query.kind}")
        if query.kind == NEVER:
            never.append(Predicate(query.name, denied(formula), None, ""))
        else:
            reach.append((Taken if is_action else Predicate)(query.name, formula, None, ""))
    result = replace(protocol, invariants=(*protocol.invariants, *never), witnesses=(*protocol.witnesses, *reach))
    result.check()
    return result


def _names_of(protocol: Protocol) -> dict[str, Any]:
    """Members stand for themselves, domains for sets of them, and a property is a function of the state."""
    named = [domain for domain in protocol.named_domains if isinstance(domain, Enum | Scalarset)]
    members = {member: member for domain in named for member in domain.members}
    predicates = {each.name: _asking(each) for each in (*protocol.invariants, *protocol.witnesses)}
    return {**members, **{domain.name: domain for domain in named}, **predicates}


def _asking(predicate: Predicate) -> Callable[[object], Truth]:
    """There is only one state that it could be asked of: the one that the protocol was staged over."""

    def asking(state: object) -> Truth:  # noqa: ARG001  # as it is written: WeakIsr(state)
        if isinstance(predicate, StepInvariant):
            what = f"{predicate.name} is an invariant of a step, and a query is about one state"
            raise ModelError(what, instead=f"Check it with --invariant {predicate.name}")
        return Truth(predicate.formula)

    asking.__name__ = predicate.name
    return asking


def queries_of(document: Mapping[str, Any]) -> tuple[Query, ...]:
    """The query that a stored trace was found for, if any. Raises `TraceError`."""
    text = document.get(QUERY)
    if text is not None and not isinstance(text, str):
        raise TraceError(f"{QUERY} must be a string")
    if text is None:
        return ()
    kind = REACH if "witness" in document else NEVER
    return (Query(kind, text),)


def denied(formula: Formula) -> Formula:
    """The negation, in a shape that shows for which replica or offset it fails: "there is no leader in epoch 1 or 2"
    fails for one of the two epochs."""
    parts = tuple(map(denied, formula.parts))
    expr = negate(formula.expr)
    match formula.shape:
        case Shape.ANY:
            return replace(formula, shape=Shape.ALL, expr=expr, parts=parts)
        case Shape.ALL:
            return replace(formula, shape=Shape.ANY, expr=expr, parts=parts)
        case Shape.NOT:
            return replace(formula.parts[0], bindings=(*formula.bindings, *formula.parts[0].bindings))
        case Shape.IMPLIES:
            return replace(formula, shape=Shape.ALL, expr=expr, parts=(formula.parts[0], parts[1]))
        case Shape.ATOM | Shape.STEPS:
            return replace(formula, shape=Shape.NOT, expr=expr, parts=(formula,))

"""The parts of the TLA+ export that deal with messages, for `module.py`: named operators, and checks on sending.

Each kind of message is stored in a table, with a slot for each key (such as sender and receiver) that holds the
payload. A `per_pair` kind has a bounded queue for each pair. The operators send, discard and has give the updates and
tests of these tables readable names. A `Helper` is such an operator, whose body is a term (an expression tree).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from tidegauge.checker._commands.tla.helpers import Helper, count_operations, rebuild_term, replace_terms
from tidegauge.checker._commands.tla.syntax import claim_identifier
from tidegauge.model.language._internal.clashes import Misuse
from tidegauge.model.language._internal.draft import being_staged
from tidegauge.model.language._internal.message_values import is_occupied
from tidegauge.model.language._internal.messages import Kind, networks
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._symbolic import Action, Op, Predicate, Term, every, term_of
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.draft import Draft, Presumed
from tidegauge.model.language._symbolic.messages import (
    table_after_append,
    table_after_discard,
    table_after_drop,
    table_after_send,
)
from tidegauge.model.language._symbolic.scalars import member, wrap
from tidegauge.model.language.domains import Domain, Record, Scalar

#: A verb, a summary, the parameters after the table, and a body.
_Operator = tuple[str, str, list[Term], Term]


def list_message_kinds(variables: Mapping[str, Domain]) -> list[tuple[str, Kind]]:
    return [(name, kind) for name, domain in networks(variables).items() for kind in domain._kinds.values()]


def _make_variables(domains: Mapping[str, Domain]) -> list[Term]:
    return [rebuild_term(t.node(Op.VARIABLE, domain, value=t.Name(name, 0))) for name, domain in domains.items()]


def _read_slot(table: Term, keys: Sequence[Term]) -> Term:
    return _read_slot(t.entry(table, keys[0]), keys[1:]) if keys else table


def build_generic_message(variables: Mapping[str, Domain], variable: str, kind: Kind) -> tuple[list[Term], Term, Term]:
    """A variable for each key field, the slot under these keys, and the message in it."""
    keys = _make_variables(kind.keys)
    slot = _read_slot(t.field(t.node(Op.STATE, variables[variable], value=variable), kind.name), keys)
    fields = (*keys[: len(kind.address)], *(t.field(slot, name) for name in kind.payload))
    return keys, slot, t.node(Op.RECORD, kind.record, *fields)


def build_message_operators(variables: Mapping[str, Domain]) -> list[Helper]:
    """Return the operators of each kind with keys. A kind without a key is one record, which is clear as it is."""
    # a dummy state, since terms are built within a step
    draft: Any = Draft(t.lowest(Record(**variables)), {}, ())
    with being_staged(draft):
        return list(_generate_operators(kind for _, kind in list_message_kinds(variables) if kind.keys))


def _generate_operators(kinds: Iterable[Kind]) -> Iterator[Helper]:
    for kind in kinds:
        (table,) = _make_variables({f"{kind.name}s": kind.table})
        keys = _make_variables(kind.keys)
        payload = _make_variables({name: kind.slot.fields[name] for name in kind.payload})
        build_updates = _build_queue_updates if kind.per_pair else _build_slot_updates
        has_operator = "has", "A message has this key.", keys, term_of(is_occupied(kind, wrap(_read_slot(table, keys))))
        for verb, summary, parameters, body in (*build_updates(kind, table, keys, payload), has_operator):
            yield Helper(
                f"{verb}_{kind.name}", summary, (table, *parameters), replace_terms(body, {}), count_operations(body)
            )


def _build_slot_updates(kind: Kind, table: Term, keys: list[Term], payload: list[Term]) -> Iterator[_Operator]:
    yield "send", "With this message added.", [*keys, *payload], table_after_send(kind, table, keys, payload)
    yield "discard", "With one copy less of the message with this key.", keys, table_after_discard(kind, table, keys)


def _build_queue_updates(kind: Kind, table: Term, keys: list[Term], payload: list[Term]) -> Iterator[_Operator]:
    # The last key of a queue is the message's position, counted from the oldest.
    *pair, older_count = keys
    summary = "With this message added after the others of its pair. A full pair loses its oldest."
    yield "send", summary, [*pair, *payload], table_after_append(kind, table, pair, payload)
    is_chosen = [t.equal(older_count, t.constant(position)) for position in range(kind.per_pair)]
    yield (
        "discard",
        "Without the message that has so many older ones.",
        keys,
        table_after_drop(kind, table, pair, is_chosen),
    )


def build_send_checks(actions: Sequence[Action], taken_names: set[str]) -> list[Predicate]:
    """Return up to two invariants, where they could fail. Without `SendsFit`, TLC would overwrite a message
    silently. `Faithful` states an assumption of the translation that was checked only at small sizes.
    """
    sends = "No step sends a second payload under an occupied key, none for an individual, or a copy too many."
    presumed = "Where this fails, a step commits several offsets, and this module commits only the first."
    return _build_invariant(actions, Misuse, "SendsFit", sends, taken_names) + _build_invariant(
        actions, Presumed, "Faithful", presumed, taken_names
    )


def _build_invariant(
    actions: Sequence[Action], kind: type, name: str, summary: str, taken_names: set[str]
) -> list[Predicate]:
    """Return an invariant that the actions' assertions of this `kind` pass for all arguments, unless it is trivial.

    A `Misuse` assertion guards against a faulty send, and a `Presumed` one states an assumption of the translation.
    """
    parts = []
    for action in actions:
        for case in action.cases:
            holds = t.both(*(check.holds for check in case.checks if isinstance(check.what, kind)))
            for parameter, argument in reversed(list(zip(action.parameters, case.arguments, strict=True))):
                if argument in holds.free:
                    holds = _for_all(parameter.domain, argument, holds)
            parts.append(holds)
    term = t.both(*parts)
    if term is t.TRUE:
        return []
    # The arguments other than name, summary and term are placeholders, since this invariant has no Python source.
    return [Predicate(claim_identifier(name, taken_names), summary, None, term, t.TRUE, (0, None))]


def _for_all(domain: Scalar, variable: Term, holds: Term) -> Term:
    if isinstance(domain, Subsets):
        return t.both(*(t.substitute(holds, {variable: member(domain, code)}) for code in domain.codes()))
    return t.bind(Op.ALL, t.BOOLEAN, variable, variable.value.text, every(domain), holds)

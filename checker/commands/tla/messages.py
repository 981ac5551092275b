"""Makes the sending and discarding of messages readable and safe in a model that is exported to TLA+.

The model stores each `Kind` of message in a table of nested maps. Some fields of a message are its `keys`, which select
a slot, and the slot holds the other fields, its `payload`, with the number of copies that are in flight. So sending a
`vote` is a long update of the slot `[sender][receiver]`. The export writes `send_vote(votes, sender, receiver, term)`
in its place. If a kind sets `per_pair`, each sender and receiver have a queue of that many slots.

`build_message_operators` defines such an operator (a `Helper`) to send, to discard and to test for each kind.
`build_send_checks` adds invariants, so that TLC, the model checker of TLA+, notices a send that tidegauge would report
as an error.

Nothing here writes text. The results are expression trees (`Term`), which the module `t` builds.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from tidegauge.checker.commands.tla.helpers import Helper, count_operations, rebuild_term, replace_terms
from tidegauge.checker.commands.tla.syntax import claim_identifier
from tidegauge.model.language.domains import Domain, Record, Scalar
from tidegauge.model.language.messages.message_values import is_occupied
from tidegauge.model.language.messages.messages import Kind, networks
from tidegauge.model.language.staging.clashes import Misuse
from tidegauge.model.language.staging.draft import being_staged
from tidegauge.model.language.symbolic import Action, Op, Predicate, Term, every, term_of
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.draft import Presumed, SymbolicDraft
from tidegauge.model.language.symbolic.messages import (
    table_after_append,
    table_after_discard,
    table_after_drop,
    table_after_send,
)
from tidegauge.model.language.symbolic.scalars import member, wrap
from tidegauge.model.language.values.subsets import Subsets

#: A verb, a summary, the parameters after the table, and a body.
_Operator = tuple[str, str, list[Term], Term]


def list_message_kinds(variables: Mapping[str, Domain]) -> list[tuple[str, Kind]]:
    """Return each kind of message, with the name of the state variable that holds it."""
    return [(name, kind) for name, domain in networks(variables).items() for kind in domain._kinds.values()]


def _make_variables(domains: Mapping[str, Domain]) -> list[Term]:
    """Return a placeholder for each name and type, such as an operator needs for its parameters."""
    # Level 0 means that no quantifier binds the variable.
    return [rebuild_term(t.node(Op.VARIABLE, domain, value=t.Name(name, level=0))) for name, domain in domains.items()]


def _read_slot(table: Term, keys: Sequence[Term]) -> Term:
    """Return the expression `table[key][key]…`."""
    return _read_slot(t.entry(table, keys[0]), keys[1:]) if keys else table


def build_generic_message(variables: Mapping[str, Domain], variable: str, kind: Kind) -> tuple[list[Term], Term, Term]:
    """Describe an arbitrary message of a kind: a placeholder for each key, their slot, and the message as a record."""
    keys = _make_variables(kind.keys)
    slot = _read_slot(t.field(t.node(Op.STATE, variables[variable], value=variable), kind.name), keys)
    # `address` has the keys that are fields of the message, which the position in a queue is not.
    fields = (*keys[: len(kind.address)], *(t.field(slot, name) for name in kind.payload))
    return keys, slot, t.node(Op.RECORD, kind.record, *fields)


def build_message_operators(variables: Mapping[str, Domain]) -> list[Helper]:
    """Return the operators of each kind with keys. A kind without a key is one record, which is clear as it is."""
    # The model's functions for messages expect to run inside an action, so set one up on a dummy state.
    draft: Any = SymbolicDraft(t.lowest(Record(**variables)), mechanisms={}, unrolled=())
    with being_staged(draft):
        return list(_generate_operators(kind for _, kind in list_message_kinds(variables) if kind.keys))


def _generate_operators(kinds: Iterable[Kind]) -> Iterator[Helper]:
    for kind in kinds:
        (table,) = _make_variables({f"{kind.name}s": kind.table})
        keys = _make_variables(kind.keys)
        payload = _make_variables({name: kind.slot.fields[name] for name in kind.payload})
        build_updates = _build_queue_updates if kind.per_pair else _build_slot_updates
        # `wrap` turns a term into a value that the model's functions accept, and `term_of` turns the result back.
        has_operator = "has", "A message has this key.", keys, term_of(is_occupied(kind, wrap(_read_slot(table, keys))))
        for verb, summary, parameters, body in (*build_updates(kind, table, keys, payload), has_operator):
            # Replacing nothing rebuilds the body in the export's normal form, in which equal terms are one object.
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
    # For each position, build the condition that it is the position to discard.
    is_chosen = [t.equal(older_count, t.constant(position)) for position in range(kind.per_pair)]
    yield (
        "discard",
        "Without the message that has so many older ones.",
        keys,
        table_after_drop(kind, table, pair, is_chosen),
    )


def build_send_checks(actions: Sequence[Action], taken_names: set[str]) -> list[Predicate]:
    """Turn the assertions inside the actions into two invariants, and leave out one that cannot fail.

    `SendsFit` rules out the sends that a table cannot store, and that TLC would otherwise accept silently:

    - A sends B a vote for term 2, while its vote for term 1 still occupies their slot.
    - A field that must name someone, such as a replica, is none.
    - The slot already has as many copies of the message as it may hold.

    `Faithful` is not about messages, but is built in the same way. The translation may have to assume that a step
    commits at most one offset, which was checked only at small sizes.
    """
    sends = "No step sends a second payload under an occupied key, none for an individual, or a copy too many."
    presumed = "Where this fails, a step commits several offsets, and this module commits only the first."
    return _build_invariant(actions, Misuse, "SendsFit", sends, taken_names) + _build_invariant(
        actions, Presumed, "Faithful", presumed, taken_names
    )


def _build_invariant(
    actions: Sequence[Action], assertion_type: type, name: str, summary: str, taken_names: set[str]
) -> list[Predicate]:
    """Return an invariant that the actions' assertions of this type pass for all arguments, unless it is trivial.

    A `Misuse` assertion guards against a faulty send, and a `Presumed` one states an assumption of the translation.
    """
    parts = []
    for action in actions:
        # A case is the action's translation for some of its arguments. Its `checks` are its assertions.
        for case in action.cases:
            holds = t.both(*(check.holds for check in case.checks if isinstance(check.what, assertion_type)))
            # An invariant has no parameters, so put "for all" around each argument that the assertions mention.
            for parameter, argument in reversed(list(zip(action.parameters, case.arguments, strict=True))):
                if argument in holds.free:
                    holds = _for_all(parameter.domain, argument, holds)
            parts.append(holds)
    term = t.both(*parts)
    if term is t.TRUE:
        return []
    # This invariant has no Python source, and so no place, no read that may fail, and no largest constant.
    identifier = claim_identifier(name, taken_names)
    return [Predicate(identifier, summary, place=None, term=term, is_defined=t.TRUE, largest=(0, None))]


def _for_all(domain: Scalar, variable: Term, holds: Term) -> Term:
    """Return "for all `variable` in `domain`, `holds`"."""
    # No term stands for "all subsets of the replicas", so a parameter such as an ISR gets a conjunct for each subset.
    if isinstance(domain, Subsets):
        return t.both(*(t.substitute(holds, {variable: member(domain, code)}) for code in domain.codes()))
    return t.bind(Op.ALL, t.BOOLEAN, variable, variable.value.text, every(domain), holds)

"""Applies the facts that users' lemmas can call, such as `was_committed`, to a template's values. Nothing is trusted.

A fact is a Python function of the state. Its atom has the call as its text, and the staged call as its formula.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import product
from typing import Any, Final, cast

from tidegauge.checker.core.prove.guesses import Atom
from tidegauge.checker.kafka.machine.proofs.template_values import Atoms, BrokersByRole, Entries, Value, group_by_type
from tidegauge.model.kafka.history import FACTS, had_reached
from tidegauge.model.kafka.lemmas import copies
from tidegauge.model.language import any_of, maximum, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import CALLS, MessageRole
from tidegauge.model.language.domains import INT, Record, Scalar
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.scalars import Member, number
from tidegauge.model.language.staging.draft import Draft, being_staged
from tidegauge.model.language.values.containers import view

RECORD_FACTS: Final = (
    copies.are_committed,
    copies.is_committed,
    copies.is_known_committed,
    copies.were_deleted,
    copies.commits_were_acknowledged,
)


class FactAtoms:
    """Makes atoms about `protocol`, whose lemmas are staged with these `mechanisms`."""

    def __init__(self, protocol: Protocol, mechanisms: Mapping[str, object], replica_domain: Scalar) -> None:
        self._protocol = protocol
        self._mechanisms = mechanisms
        self._replica_domain = replica_domain
        self._get_expr = cache(self._stage_fact)

    def apply_to_history(self, values: Sequence[Value], roles: BrokersByRole) -> Atoms:
        """Return each fact about the history, applied to the new values in every way that their types allow."""
        by_type = group_by_type(value for value in values if value.is_new)
        # Every fact is about an epoch. If the user has added only an offset, say, no fact would apply.
        if any(value.is_new and value.domain.sort == INT for value in values):
            by_type["Epoch"] = by_type["Epoch"] or _list_floors(values)
        replica = self._replica_domain
        by_type["Replica"] = [
            Value(role, ex.constant(replica.code_of(name), replica.sort), replica, is_new=False)
            for role, name in roles.items()
        ]
        atoms: Atoms = {}
        for fact, types in FACTS.items():
            for arguments in product(*(by_type[type_name] for type_name in types)):
                texts = [argument.text for argument in arguments]
                if len({*texts}) == len(texts):  # no argument twice
                    # A fact about a message's fields alone stays true, but a restart ends `had_reached`.
                    is_stable = fact is not had_reached and _are_fields(texts)
                    expr = self._get_expr(fact, *(argument.expr for argument in arguments))
                    atoms[_make_atom(fact, texts, is_stable)] = expr
        return atoms

    def apply_to_records(self, values: Sequence[Value]) -> Atoms:
        """Return the facts that let new values stand in for a broker's log, high watermark or log start."""
        atoms: Atoms = {}
        for fact, *arguments in self._list_calls_on_records(values):
            texts = [each.text if isinstance(each, Entries) else each.number_text for each in arguments]
            expr = self._get_expr(fact, *(each if isinstance(each, Entries) else each.expr for each in arguments))
            atoms[_make_atom(fact, texts, _are_fields(texts))._replace(is_about_records=True)] = expr
        return atoms | self._state_acknowledgements(values)

    def _state_acknowledgements(self, values: Sequence[Value]) -> Atoms:
        """Return that a new id is acknowledged, at all or at a new offset. Kafka's lemmas then keep that record."""
        by_type = group_by_type(_list_subjects(values))
        atoms: Atoms = {}
        for record in by_type["RecordId"]:
            text = f"number(state.acknowledged.get({record.text}))"
            offset = self._get_expr(_find_acknowledged_offset, record.expr)
            conditions = {f"{text} >= 0": ex.at_most(ex.constant(0), offset)}
            conditions |= {f"{text} == {end.number_text}": ex.equal(offset, end.expr) for end in by_type["Offset"]}
            conditions |= {f"{text} < {end.number_text}": ex.less(offset, end.expr) for end in by_type["Offset"]}
            for source, expr in conditions.items():
                atoms[Atom(source, f"not {source}", is_new=True, is_about_records=True)] = expr
        return atoms

    def state_waiting_actions(self, roles: BrokersByRole) -> Atoms:
        """Return for each action with an `await` the atom that it waits, with these brokers as its first arguments."""
        replica = self._replica_domain
        network = networks(self._protocol.variables).get(CALLS)
        if network is None:
            return {}
        #: For each action, the kinds of message in which it may wait, each with the fields of its brokers.
        kinds_by_action: dict[str, dict[str, list[str]]] = {}
        for kind in network._kinds.values():
            if kind.call and kind.call.is_awaited and kind.call.role is not MessageRole.ABANDONED:
                domains = {**kind.keys, **kind.payload}
                fields = [field for field in kind.call.parameters.values() if domains[field] == replica]
                if len(fields) >= len(roles):
                    kinds_by_action.setdefault(kind.call.action, {})[kind.name] = fields[: len(roles)]
        brokers = [ex.constant(replica.code_of(name), replica.sort) for name in roles.values()]
        atoms: Atoms = {}
        for kinds in kinds_by_action.values():
            tests = (
                f"state.{CALLS}.{kind}.any({', '.join(map('{}={}'.format, fields, roles))})"
                for kind, fields in kinds.items()
            )
            text = f"({' or '.join(tests)})"
            atoms[Atom(text, f"not {text}", is_new=True)] = self._stage_fact(partial(_waits, kinds), *brokers)
        return atoms

    def state_acknowledged_commits(self) -> Atoms:
        fact = copies.commits_were_acknowledged
        return {_make_atom(fact, [], is_stable=False)._replace(is_about_records=True): self._get_expr(fact)}

    def _list_calls_on_records(self, values: Sequence[Value]) -> Iterator[tuple[Any, ...]]:
        subjects = _list_subjects(values)
        by_type = group_by_type(value for value in subjects if not value.length_of)
        offsets = by_type["Offset"]
        lengths = [value for value in subjects if value.length_of]
        for entries in filter(None, (value.length_of for value in lengths)):
            yield copies.are_committed, entries
            yield from product([copies.are_committed], [entries], offsets)
        # A broker's own log may be known to be right up to a new offset.
        logs = [value.length_of for value in values if value.length_of and not value.is_new]
        yield from product([copies.are_committed], logs, [*offsets, *lengths])
        yield from product([copies.is_committed], offsets, by_type["RecordId"], by_type["Epoch"])
        # Only the machine with storage has a lemma that says this of its high watermarks.
        is_message = any(_are_fields([value.text]) for value in values)
        watermarks = [] if is_message else [value for value in values if value.text.endswith(".high_watermark")]
        ends = [*offsets, *lengths, *watermarks]
        yield from product([copies.is_known_committed], ends, by_type["Epoch"] or _list_floors(values))
        # An offset that has left its broker, as for a client, is known only to every later leader.
        controller_epochs = [value for value in values if value.text == "state.quorum.leader_epoch"]
        yield from product([copies.is_known_committed], offsets, controller_epochs)
        if "deleted_records" in self._protocol.variables:
            yield from product([copies.were_deleted], [*offsets, *lengths])

    def _stage_fact(self, fact: Callable[..., Any], *arguments: ex.Expr | Entries) -> ex.Expr:
        """Run the fact on a draft, which is a symbolic state, here with each cell as its own unknown."""
        protocol = self._protocol
        draft = Draft([cell.read() for cell in protocol.cells])
        draft.mechanisms = {**protocol._context, **self._mechanisms}
        replica = self._replica_domain

        def wrap(argument: ex.Expr | Entries) -> Any:
            if isinstance(argument, Entries):
                return view(get_log_domain(protocol.variables), draft, argument.first_cell)
            return Member(argument, replica) if argument.sort == replica.sort else number(argument)

        with being_staged(draft):
            state = view(Record(**protocol.variables), draft, base=0)
            return cast("ex.Expr", fact(state, *map(wrap, arguments)).expr)


def _find_acknowledged_offset(state: Any, record: Any) -> Any:
    return maximum(where(key == record, state.acknowledged[key] + 0, -1) for key in state.acknowledged)  # None is -1


def _list_subjects(values: Sequence[Value]) -> list[Value]:
    """Return the new values. The template of a message leaves the variables to the other templates."""
    fields = [value for value in values if _are_fields([value.text])]
    return [value for value in fields or values if value.is_new]


def _waits(fields_by_kind: Mapping[str, Sequence[str]], state: Any, *brokers: Any) -> Any:
    return any_of(
        getattr(state.calls, kind).any(**dict(zip(fields, brokers, strict=True)))
        for kind, fields in fields_by_kind.items()
    )


def get_log_domain(variables: Mapping[str, Any]) -> Any:
    return variables["replicas"].value.fields["log"]


def _list_floors(values: Sequence[Value]) -> list[Value]:
    """Return for each broker the oldest epoch in which it may still act."""
    return [value for value in values if value.text.startswith("floor(")]


def _are_fields(texts: Sequence[str]) -> bool:
    return all(text.removeprefix("number(").removeprefix("len(").startswith("m.") for text in texts)


def _make_atom(fact: Callable[..., Any], texts: Sequence[str], is_stable: bool) -> Atom:
    call = f"{fact.__name__}({', '.join(('state', *texts))})"
    return Atom(call, f"not {call}", is_new=True, is_stable=is_stable)

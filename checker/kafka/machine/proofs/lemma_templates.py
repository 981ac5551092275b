"""Lists the conditions from which lemmas (helper invariants) about a user's additions to the Kafka model are guessed.

Suppose that a user adds a message with a field `epoch`. Kafka's lemmas say nothing about it, so a proof may need "no
such message has an epoch above the controller's". This module makes a template for that kind of message: the outline of
a lemma about every message `m`, and simple conditions (atoms) to fill it with, such as `m.epoch <=
state.quorum.leader_epoch`, where `quorum` is the controller. Other templates are about every broker, or every two.

`heuristics/learn/guesses.py` combines atoms into clauses, and keeps those that no sampled state refutes. A clause must
use an atom that `is_new`, meaning about an addition. It must then be proved, so nothing here is trusted. A result is:

    @lemma
    def guessed_vote(state: State) -> bool:
        def fits(m) -> bool:
            return m.epoch <= number(state.quorum.leader_epoch)

        return state.net.vote.all(fits)

Each `_…_template` method goes through its instances, the particular brokers or messages. For each, `_scalars_in`
collects the values to compare, and `_make_atoms` compares them. Everything is built twice: as Python `text` for the
user to paste, such as `state.replicas[replica].up`, and as a formula for the prover, which reads the state's integer
(cell) at a `path` such as `("replicas", "A", "up")`. A domain is a value's type, with its range.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import combinations, permutations, product
from typing import Final, cast

from tidegauge.checker.core.prove.guesses import Atom, LemmaTemplate
from tidegauge.checker.kafka.machine.comparison.cells import reset_value
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.proofs.fact_atoms import RECORD_FACTS, FactAtoms, get_log_domain
from tidegauge.checker.kafka.machine.proofs.history import FACTS_MODULE
from tidegauge.checker.kafka.machine.proofs.template_values import (
    LAST_EPOCH,
    Atoms,
    BrokersByRole,
    Entries,
    Value,
    has_type,
)
from tidegauge.model.kafka.history import FACTS, VARIABLES
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Bool, Domain, Map, Option, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.messages.messages import COPIES, Kind, networks
from tidegauge.model.language.protocol import Protocol, cells_of
from tidegauge.model.language.values.typed import DICT_FLAG

_IMPORTS: Final = {
    **dict.fromkeys(("floor", "may_start", *(fact.__name__ for fact in (*FACTS, *RECORD_FACTS))), FACTS_MODULE),
    "lemma": "tidegauge.model.plain",
}
#: The shipped variables that new variables are compared with.
_COMPARED_FIELDS: Final = ("log", "high_watermark", "leader", "leader_epoch", "up", "isr", "positions", "epoch_start")
_FURTHER_FIELDS: Final = ("truncating", "eligible")
#: The source of a lemma. Its clauses go between the doubled braces, once they are guessed.
_LEMMA_SOURCE: Final = """\
@lemma
def guessed_{name}(state: State) -> bool:
    def fits({parameters}) -> bool:
        return (
            {{}}
        )

    return {all_fit}"""


class LemmaTemplates:
    """Iterates over the templates for `pair.copy`, the user's model, whose cells the formulas read.

    `variables` has the same model's types at `DISTINCT_BOUNDS`, only to tell epochs, offsets and record ids apart.

    If the prover has added history variables to `to_prove`, which remember earlier epochs, the `FACTS` about those are
    atoms too, such as `was_written(state, m.epoch, m.end)`: that epoch's leader had so long a log. Otherwise a design
    gets the `RECORD_FACTS` if it keeps records outside the logs, or on request. `mechanisms` are what its lemmas are
    staged with.

    `is_extended` adds atoms that few proofs of safety need, such as how far two brokers have got in a common epoch.
    """

    def __init__(
        self,
        pair: MachinePair,
        variables: Mapping[str, Domain],
        to_prove: Protocol,
        mechanisms: Mapping[str, object],
        is_extended: bool = False,
        wants_record_facts: bool = False,
    ) -> None:
        self._is_extended = is_extended
        # `hidden` names the variables that the checker has added to the user's, and `VARIABLES` those of the history.
        self._has_history = VARIABLES.keys() <= {*to_prove._presentation.hidden}
        self._has_record_facts = not self._has_history and (wants_record_facts or copies_records(pair, variables))
        self._pair = pair
        self._variables = variables
        user_lemmas, _ = pair.copy._as_given
        #: The names of the file's lemmas, and of those guessed so far.
        self._used_names = {lemma.function.__name__ for lemma in user_lemmas}
        self._new_paths = {cell.path.names for cell in pair.added_cells}
        self._tested_variables = _list_tested_variables(pair)
        self._cells = {cell.path.names: cell for cell in pair.copy.cells}
        self._replica_domain = self._cells["quorum", "leader"].domain.without_none
        self._facts = FactAtoms(to_prove, mechanisms, self._replica_domain)

    def __iter__(self) -> Iterator[LemmaTemplate]:
        brokers = [*map(self._replica_domain.show, self._replica_domain.codes())]
        yield self._constants_template(brokers)
        yield self._broker_template("brokers", [{"replica": name} for name in brokers], "for replica in state.replicas")
        # Pairs are of use only if a broker has a new variable with an entry for each broker, or one that names one.
        within_brokers = (name for path in self._new_paths if path[0] == "replicas" for name in path[2:])
        domains = (self._cells[path].domain.without_none for path in self._new_paths if path[0] == "replicas")
        if any(name in brokers for name in within_brokers) or self._replica_domain in domains:
            pairs = [{"replica": broker, "other": other} for broker, other in permutations(brokers, 2)]
            loops = "for replica in state.replicas for other in state.replicas if other != replica"
            yield self._broker_template("pairs", pairs, loops)
        yield from (
            self._actor_template(name, actor.key) for name, actor in self._pair.declared_actors.items() if actor.key
        )
        if self._has_record_facts:
            yield from self._list_entry_templates(brokers)
        # A network is a variable that holds the messages in flight. Each kind of message in it gets a template.
        for variable, domain in networks(self._pair.copy.variables).items():
            yield from (self._message_template(variable, kind) for kind in domain._kinds.values())

    def _constants_template(self, brokers: list[str]) -> LemmaTemplate:
        """Return the template whose atoms say that a field of the controller or of a broker has its lowest value.

        An edit may leave any variable unused, such as the eligible replicas.
        """

        def atoms(broker: str) -> Atoms:
            controller_atoms = self._lowest_value_atoms(self._record_domain("quorum"), ("quorum",), "state.quorum")
            broker_atoms = self._lowest_value_atoms(
                self._record_domain("replicas"), ("replicas", broker), "state.replicas[replica]"
            )
            record_atoms = self._facts.state_acknowledged_commits() if self._has_record_facts else {}
            return dict((*controller_atoms, *broker_atoms)) | record_atoms

        all_fit = "all(fits(replica) for replica in state.replicas)"
        source = _LEMMA_SOURCE.format(
            name=self._reserve_name("constants"), parameters="replica: Replica", all_fit=all_fit
        )
        # Each clause of this template has only one literal.
        return replace(
            _make_template(source, [(ex.TRUE, atoms(broker)) for broker in brokers]), allows_two_literals=False
        )

    def _lowest_value_atoms(self, domain: Domain, path: tuple[str, ...], text: str) -> Iterator[tuple[Atom, ex.Expr]]:
        """Yield for each set and scalar in a record the atom that it has its lowest value."""
        cells = (cell for names, cell in self._cells.items() if names[: len(path)] == path)
        is_lowest = ex.conjunction(ex.equal(cell.read(), reset_value(cell)) for cell in cells)
        if isinstance(domain, Record):
            for name, part in domain.fields.items():
                yield from self._lowest_value_atoms(part, (*path, name), f"{text}.{name}")
        elif isinstance(domain, Set | Bool):
            yield Atom(f"not {text}", f"bool({text})", is_new=True), is_lowest
        elif isinstance(domain, Scalar):
            yield _equality_atom(text, repr(domain.to_json(domain.low))), is_lowest

    def _broker_template(self, name: str, choices: list[dict[str, str]], loops: str) -> LemmaTemplate:
        """Return the template over each `replica`, or each `replica` and `other`. `loops` is the Python for that."""
        instances = []
        for roles in choices:
            atoms = self._make_atoms(self._values_of_actors(roles), roles)
            # Add whether the replica is in the controller's epoch, and in the other broker's.
            epochs = {"state.quorum": self._read("quorum", "leader_epoch")}
            if "other" in roles:
                epochs["state.replicas[other]"] = self._epoch_of(roles["other"])
            for text, epoch in epochs.items():
                atom = _equality_atom(f"{text}.leader_epoch", "state.replicas[replica].leader_epoch", is_new=False)
                atoms[atom] = ex.equal(epoch, self._epoch_of(roles["replica"]))
            if self._is_extended:
                atoms |= self._facts.state_waiting_actions(roles)
            if self._is_extended and "other" in roles:
                atoms |= self._session_atoms(roles["replica"], roles["other"])
            if self._tested_variables and "other" not in roles:
                atoms |= self._unstarted_atoms(roles["replica"])
            instances.append((ex.TRUE, atoms))
        source = _LEMMA_SOURCE.format(
            name=self._reserve_name(name),
            parameters=", ".join(f"{role}: Replica" for role in choices[0]),
            all_fit=f"all(fits({', '.join(choices[0])}) {loops})",
        )
        return _make_template(source, instances)

    def _actor_template(self, name: str, key: Scalar) -> LemmaTemplate:
        """Return the template over the actors in a `FullDict`. A single actor has its values in every template."""
        instances = []
        for code in key.codes():
            values = self._scalars_in(self._record_domain(name), (name, key.show(code)), "own", {})
            instances.append((ex.TRUE, self._make_atoms([*values, *self._values_of_actors({})], {})))
        all_fit = f"all(fits(own) for own in state.{name}.values())"
        return _make_template(
            _LEMMA_SOURCE.format(name=self._reserve_name(name), parameters="own", all_fit=all_fit), instances
        )

    def _list_entry_templates(self, brokers: list[str]) -> Iterator[LemmaTemplate]:
        """Yield a template for each new set, dict or list whose keys are offsets or ids of records."""
        owners = ["quorum", "replicas", *(name for name, actor in self._pair.declared_actors.items() if not actor.key)]
        for owner in owners:
            for field, domain in self._record_domain(owner).fields.items():
                key_domain = _find_key_domain(domain)
                is_new = f"{owner}.{field}" not in self._pair.base.variables
                if is_new and key_domain and domain != get_log_domain(self._variables):
                    yield from filter(None, [self._entry_template(owner, field, key_domain, brokers)])

    def _entry_template(self, owner: str, field: str, key_domain: Scalar, brokers: list[str]) -> LemmaTemplate | None:
        """Return the template over each `replica` and each `key` of one container, unless that can have no key."""
        domain = cast("Set | Sequence | Map", self._record_domain(owner).fields[field])
        text = f"state.replicas[replica].{field}" if owner == "replicas" else f"state.{owner}.{field}"
        instances = []
        for broker, code in product(brokers, key_domain.codes()):
            roles = {"replica": broker}
            container = (owner, broker, field) if owner == "replicas" else (owner, field)
            path = (*container, key_domain.show(code))
            if not any(names[: len(path)] == path for names in self._new_paths):  # the key is beyond these bounds
                continue
            values = [Value("key", ex.constant(code), key_domain, is_new=True), *self._values_of_actors(roles)]
            if isinstance(domain, Set):
                has_key = self._read(*path)
            elif isinstance(domain, Sequence):
                has_key = ex.less(ex.constant(code), self._read(*container, "length"))
                values += self._scalars_in(domain.element, path, f"{text}[key]", roles)
            else:
                values += self._scalars_in(domain.value, path, f"{text}[key]", roles)
                is_sparse = domain._is_sparse and path in self._cells
                has_key = (
                    ex.negate(ex.equal(self._read(*path), reset_value(self._cells[path]))) if is_sparse else ex.TRUE
                )
            instances.append((has_key, self._make_atoms(values, roles)))
        if not instances:
            return None
        keys = f"range(len({text}))" if isinstance(domain, Sequence) else text
        source = _LEMMA_SOURCE.format(
            name=self._reserve_name(field),
            parameters="replica: Replica, key: int",
            all_fit=f"all(fits(replica, key) for replica in state.replicas for key in {keys})",
        )
        return _make_template(source, instances)

    def _unstarted_atoms(self, replica: str) -> Atoms:
        """Return the atom that the leader of the replica's epoch has yet to start it.

        If a step has found both in that epoch, the leader may since have moved on or stopped, but this stays false.
        """
        epoch = Value("", self._epoch_of(replica), Range(0, LAST_EPOCH), is_new=False)
        brokers = map(self._replica_domain.show, self._replica_domain.codes())
        starts = ([*self._epoch_atoms(epoch, {"other": other}).values()][-1] for other in brokers)
        call = "any(may_start(state, other, number(state.replicas[replica].leader_epoch)) for other in state.replicas)"
        return {Atom(call, f"not {call}", is_new=False): ex.disjunction(starts)}

    def _session_atoms(self, replica: str, other: str) -> Atoms:
        """Return the atoms that the other broker leads the replica's epoch, has yet to reach it, or may start it."""
        own_text = "state.replicas[replica]"
        other_text = "state.replicas[other]"
        epoch = Value(f"number({own_text}.leader_epoch)", self._epoch_of(replica), Range(0, LAST_EPOCH), is_new=False)
        *_, (start_atom, may_start) = self._epoch_atoms(epoch, {"other": other}).items()
        conjuncts = {
            f"({own_text}.leader == other and {other_text}.leader_epoch == {own_text}.leader_epoch)": (
                self._is_broker(self._read("replicas", replica, "leader"), other),
                ex.equal(self._epoch_of(other), epoch.expr),
            ),
            f"({other_text}.up and number({other_text}.leader_epoch) < {epoch.text})": (
                self._read("replicas", other, "up"),
                ex.less(self._epoch_of(other), epoch.expr),
            ),
            start_atom.source: (may_start,),
        }
        return {Atom(text, f"not {text}", is_new=False): ex.conjunction(parts) for text, parts in conjuncts.items()}

    def _message_template(self, variable: str, kind: Kind) -> LemmaTemplate:
        """Return the template about every message `m` of one kind.

        The network stores messages in a table, indexed by key fields such as sender and receiver. The other fields are
        the `payload`. Each slot of the table is one instance, which applies only while the slot holds a message.
        """
        distinct_kind = networks(self._variables)[variable]._kinds[kind.name]
        instances = []
        for key in kind.every_key():
            # `kind.keys` may end with a position in a queue, which is no field of `m`. `kind.address` leaves that out.
            codes = dict(zip(kind.address, key, strict=False))
            # This is the path of the cells that hold the message with this key. Its cell `COPIES` counts the message.
            slot = (
                variable,
                kind.name,
                *(key_domain.show(code) for key_domain, code in zip(kind.keys.values(), key, strict=True)),
            )
            # A key field that names a broker is a role. Any other is a constant in this instance.
            roles = {}
            fields = []
            for name, code in codes.items():
                if kind.keys[name] == self._replica_domain:
                    roles[f"m.{name}"] = self._replica_domain.show(code)
                else:
                    constant = ex.constant(code, kind.keys[name].sort)
                    fields.append(Value(f"m.{name}", constant, distinct_kind.keys[name], is_new=True))
            for name, domain in distinct_kind.payload.items():
                fields += self._scalars_in(domain, (*slot, name), f"m.{name}", roles)

            # That the message is in flight takes the place of the premise that a variable is set.
            atoms = self._make_atoms(fields + self._values_of_actors(roles), roles)
            atoms = {atom._replace(is_premise=False): expr for atom, expr in atoms.items()}
            # A field's range shows whether it is an epoch.
            for field in fields:
                if has_type(field.domain, "Epoch"):
                    atoms |= self._epoch_atoms(field, roles)
            atoms = {atom._replace(is_new=True): expr for atom, expr in atoms.items()}  # all are about the message
            is_in_flight = ex.less(ex.constant(0), self._read(*slot, COPIES))
            instances.append((is_in_flight, atoms))
        all_fit = f"state.{variable}.{kind.name}.all(fits)"
        return _make_template(
            _LEMMA_SOURCE.format(name=self._reserve_name(kind.name), parameters="m", all_fit=all_fit), instances
        )

    def _reserve_name(self, name: str) -> str:
        """Return a name for a further lemma. The file may have pasted guesses, and two kinds may have one name."""
        while f"guessed_{name}" in self._used_names:
            name += "_too"
        self._used_names.add(f"guessed_{name}")
        return name

    def _epoch_atoms(self, epoch: Value, roles: BrokersByRole) -> Atoms:
        """Return the atoms about an epoch in a message: who is in it, who was elected for it, and who may start it."""
        is_current = ex.equal(self._read("quorum", "leader_epoch"), epoch.expr)
        atoms = {_equality_atom("state.quorum.leader_epoch", epoch.text): is_current}
        for role, broker in roles.items():
            broker_epoch = self._epoch_of(broker)
            is_in_epoch = _equality_atom(f"state.replicas[{role}].leader_epoch", epoch.text)
            atoms[is_in_epoch._replace(is_premise=True)] = ex.equal(broker_epoch, epoch.expr)
            if self._has_record_facts:  # a handler often tests both
                has_matched = f"({is_in_epoch.source} and not state.replicas[{role}].truncating)"
                is_truncating = self._read("replicas", broker, "truncating")
                atoms[Atom(has_matched, f"not {has_matched}", is_new=True, is_premise=True)] = ex.conjunction(
                    (ex.equal(broker_epoch, epoch.expr), ex.negate(is_truncating))
                )
            if isinstance(epoch.domain, Option):  # None is no index of `requests`
                continue
            # `requests[e].leader` is the leader elected for epoch e. The message's epoch is unknown, so try every e.
            epochs = range(self._cells["next_epoch",].domain.high)
            leaders = ((index, self._read("requests", str(index), "leader")) for index in epochs)
            is_elected = ex.disjunction(
                ex.conjunction((ex.equal(epoch.expr, ex.constant(index)), self._is_broker(leader, broker)))
                for index, leader in leaders
            )
            atoms[_equality_atom(f"state.requests[{epoch.text}].leader", role)] = is_elected
            # A broker may start an epoch if it was elected for it, is running, may still act in it, and has not entered
            # it yet. This must agree with `may_start` in `kafka/argument.py`, which the pasted lemma calls.
            may_lead = (
                is_elected,
                self._read("replicas", broker, "up"),
                ex.at_most(self._epoch_floor(broker), epoch.expr),
            )
            call = f"may_start(state, {role}, {epoch.text})"
            atoms[Atom(call, f"not {call}", is_new=True)] = ex.conjunction(
                (*may_lead, ex.less(broker_epoch, epoch.expr))
            )
        return atoms

    # Values

    def _read(self, *path: str) -> ex.Expr:
        return self._cells[path].read()

    def _epoch_of(self, broker: str) -> ex.Expr:
        return self._read("replicas", broker, "leader_epoch")

    def _is_broker(self, value: ex.Expr, broker: str) -> ex.Expr:
        """Return the condition that the value names this broker."""
        return ex.equal(value, ex.constant(self._replica_domain.code_of(broker), self._replica_domain.sort))

    def _epoch_floor(self, broker: str) -> ex.Expr:
        """Return the oldest epoch in which a broker may still act, as `floor` in `kafka/argument.py` does."""
        return ex.choose(
            self._read("replicas", broker, "up"),
            ex.maximum_of(self._epoch_of(broker), self._read("replicas", broker, "registration")),
            self._read("quorum", "leader_epoch"),
        )

    def _values_of_actors(self, roles: BrokersByRole) -> list[Value]:
        """Return the values of the controller, of these brokers with their `floor`, and of each single `Actor`."""
        values = [*self._values_of_actor(("quorum",), "state.quorum", roles)]
        epoch_domain = next(value.domain.without_none for value in values if value.text == "state.quorum.leader_epoch")
        for role, broker in roles.items():
            values += self._values_of_actor(("replicas", broker), f"state.replicas[{role}]", roles)
            values.append(Value(f"floor(state, {role})", self._epoch_floor(broker), epoch_domain, is_new=False))
        for name, actor in self._pair.declared_actors.items():
            if not actor.key:
                values += self._scalars_in(self._variables[name], (name,), f"state.{name}", roles)
        return values

    def _record_domain(self, variable: str) -> Record:
        """Return the record of the controller for `quorum`, and that of one broker for `replicas`."""
        domain = self._variables[variable]
        return cast("Record", domain.value if isinstance(domain, Map) else domain)

    def _values_of_actor(self, path: tuple[str, ...], text: str, roles: BrokersByRole) -> Iterator[Value]:
        """Yield those values of the controller, or of one broker, that are new or in `_COMPARED_FIELDS`."""
        for name, domain in self._record_domain(path[0]).fields.items():
            parts = self._scalars_in(domain, (*path, name), f"{text}.{name}", roles)
            # The history does not record a broker's log while it is `truncating`, so a lemma may need that exception.
            is_compared = name in _COMPARED_FIELDS or (self._has_history and name == "truncating")
            is_compared |= self._is_extended and name in _FURTHER_FIELDS
            is_compared |= f"{path[0]}.{name}" in self._tested_variables
            is_compared |= self._has_record_facts and name == "log_start"
            yield from (value for value in parts if value.is_new or is_compared)

    def _scalars_in(self, domain: Domain, path: tuple[str, ...], text: str, roles: BrokersByRole) -> Iterator[Value]:
        """Yield the scalars in a field: a list's length, and in a set or dict the entries of the brokers in `roles`."""
        match domain:
            case Record(fields=fields):
                for name, part in fields.items():
                    yield from self._scalars_in(part, (*path, name), f"{text}.{name}", roles)
            case Sequence(capacity=capacity):
                (length,) = self._scalars_in(Range(0, capacity), (*path, "length"), f"len({text})", roles)
                is_log = domain == get_log_domain(self._variables)
                yield (
                    length._replace(length_of=Entries(text, self._cells[*path, "length"].number)) if is_log else length
                )
            case Set(element) if element == self._replica_domain:
                for role, broker in roles.items():
                    yield from self._scalars_in(Bool(), (*path, broker), f"({role} in {text})", roles)
            case Map(key, value) if key == self._replica_domain:
                for role, broker in roles.items():
                    # A sparse map may lack the key, and the pasted lemma must not raise then.
                    entry = f"{text}.get({role})" if domain._is_sparse else f"{text}[{role}]"
                    yield from self._scalars_in(value, (*path, broker), entry, roles)
            case Scalar():
                yield Value(text, self._read(*path), domain, path in self._new_paths)

    def _make_atoms(self, values: list[Value], roles: BrokersByRole) -> Atoms:
        """Return the atoms about each of these values, about each two numbers, and about each two roles."""
        atoms: Atoms = {}
        for text, expr, domain, is_new, _ in values:
            # Whether it is true, or whether it has left None or the lowest number.
            is_tested = f"replicas.{text.rpartition('].')[2]}" in self._tested_variables
            if domain.sort == BOOL:
                atoms[Atom(text, f"not {text}", is_new, is_premise=is_new)] = expr
            elif (is_new and domain.sort == INT) or (isinstance(domain, Option) and (is_new or is_tested)):
                is_option = isinstance(domain, Option)
                is_set = f"{text} is not None" if is_option else f"{text} != {domain.low}"
                is_unset = f"{text} is None" if is_option else f"{text} == {domain.low}"
                atom = Atom(is_set, is_unset, is_new, is_premise=is_new)
                atoms[atom] = ex.negate(ex.equal(expr, ex.constant(domain.low, expr.sort)))
            # Which role's broker it names, or which member of a new enumeration it is.
            if domain.without_none == self._replica_domain:
                for role, broker in roles.items():
                    atoms[_equality_atom(text, role, is_new)] = self._is_broker(expr, broker)
            elif domain.sort not in (BOOL, INT) and is_new:
                for code in domain.without_none.codes():
                    # A dict of Booleans stores them as an enumeration, but the user writes True and False without
                    # quotes.
                    literal = domain.show(code) if domain.sort == DICT_FLAG.sort else f'"{domain.show(code)}"'
                    atoms[_equality_atom(text, literal)] = ex.equal(expr, ex.constant(code, expr.sort))

        # Two of Kafka's own numbers are usually not compared. But a broker's new flag, set or name may record the
        # result of such a comparison, so then all of that broker's numbers are.
        replica_values = [value for value in values if "state.replicas[replica]" in value.text]
        remembered = (
            {*replica_values} if any(value.is_new and value.domain.sort != INT for value in replica_values) else set()
        )
        for lower, upper in permutations((value for value in values if value.domain.sort == INT), 2):
            # Compare an epoch only with an epoch, an offset with an offset, and so on.
            is_new = lower.is_new or upper.is_new
            is_of_interest = is_new or {lower, upper} <= remembered
            if is_of_interest and lower.domain.high == upper.domain.high:
                lower_text = lower.number_text
                upper_text = upper.number_text
                atoms[Atom(f"{lower_text} < {upper_text}", f"{upper_text} <= {lower_text}", is_new)] = ex.less(
                    lower.expr, upper.expr
                )

        # Whether two roles, such as sender and receiver, are the same broker.
        for first_role, second_role in combinations(sorted(roles), 2):
            atoms[_equality_atom(first_role, second_role, is_new=False)] = ex.truth(
                roles[first_role] == roles[second_role]
            )
        if self._has_history:
            atoms |= self._facts.apply_to_history(values, roles)
        if self._has_record_facts:
            atoms |= self._facts.apply_to_records(values)
        return atoms


def _find_key_domain(domain: Domain) -> Scalar | None:
    """Return the type of a container's keys, if they are offsets or ids of records."""
    match domain:
        case Sequence(capacity=capacity):
            key_domain = Range(0, capacity)
        case Set(key_domain) | Map(key_domain, _):
            pass
        case _:
            return None
    return key_domain if has_type(key_domain, "Offset") or has_type(key_domain, "RecordId") else None


def _list_tested_variables(pair: MachinePair) -> set[str]:
    """Return the variables in the guards of the steps that set a new variable or send a message."""
    added_cells = {cell.number for cell in pair.added_cells}
    steps = (
        step
        for step in pair.copy.steps
        if pair.copy.action_named[step.action]._is_new and step.action not in pair.original.action_named
    )
    setting_steps = (step for step in steps if any(update.cell in added_cells for update in step.updates))
    return {declared_name(pair.copy.cells[cell]) for step in setting_steps for cell in ex.cells_read(step.enabled)}


def copies_records(pair: MachinePair, variables: Mapping[str, Domain]) -> bool:
    """Whether the copy keeps a record's id outside the brokers' logs. `variables` are at `DISTINCT_BOUNDS`."""
    cells = cells_of(Record(**variables))
    added_variables = {cell.path._variable for cell in pair.added_cells}
    return any(has_type(cell.domain, "RecordId") for cell in cells if cell.path._variable in added_variables)


def _equality_atom(left_text: str, right_text: str, is_new: bool = True) -> Atom:
    return Atom(f"{left_text} == {right_text}", f"{left_text} != {right_text}", is_new)


def _may_be_premise(atom: Atom) -> bool:
    """A clause may be limited to when two epochs are equal, or a broker leads. `_equality_atom` writes both texts."""
    return ".leader_epoch == " in atom.source or atom.source.endswith(".leader == replica")


def _make_template(source: str, instances: list[tuple[ex.Expr, Atoms]]) -> LemmaTemplate:
    """Make a template from a lemma's source and its instances, each with the condition that it exists."""
    _, first_atoms = instances[0]
    atoms = [*first_atoms]  # all instances have the same atoms, with different formulas
    contexts = [index for index, atom in enumerate(atoms) if _may_be_premise(atom)]
    # The guess that no broker sends this message to itself is special, since it rules out the hardest steps to prove.
    to_itself = next((index for index, atom in enumerate(atoms) if atom.source == "m.receiver == m.sender"), None)
    values = [(premise, [*exprs.values()]) for premise, exprs in instances]
    return LemmaTemplate(_IMPORTS, source, atoms, contexts, values, self_send_atom=to_itself)

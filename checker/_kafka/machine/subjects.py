"""The comparisons from which lemmas about a copy's new messages and variables are guessed. None is trusted.

An *atom* is one comparison, such as `m.epoch < state.quorum.leader_epoch`. It is kept as Python, for the user to paste,
and as an expression, for the prover. A *subject* is what one guessed lemma is about: every broker, every pair of
brokers, or every message of one kind. It has an *instance* for each of those, and all instances have the same atoms.

This file only lists the atoms. `_heuristics/learn/guesses.py` combines them into clauses, and keeps those that no
sampled state refutes. Those must then be proved like any lemma.

Throughout, `path` is the names that lead to a cell, such as `("replicas", "A", "up")`, and `text` is the Python for it,
such as `state.replicas[replica].up`.

An instance's *parties* are the brokers that it is about. A value is *new* if the copy has added it. A broker's *floor*
is the oldest epoch in which it may still act. A *fact* is a function that reads the history of epochs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import cache
from itertools import combinations, permutations, product
from types import SimpleNamespace
from typing import Any, Final, NamedTuple, cast

from tidegauge.checker._kafka.machine.cells import lowest
from tidegauge.checker._kafka.machine.history import ARGUMENT
from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.checker.spec._internal.guesses import Atom, Subject
from tidegauge.model.kafka._proofs.history import FACTS, VARIABLES, had_reached
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.containers import view
from tidegauge.model.language._internal.draft import Draft, being_staged
from tidegauge.model.language._internal.messages import COPIES, Kind, networks
from tidegauge.model.language.domains import BOOL, INT, Bool, Domain, Map, Option, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.scalars import Member, number

#: With these bounds, an epoch, an offset and a record's id have different domains. So a domain shows what a number is.
DISTINCT: Final = {"log_size": 7, "epochs": 12, "records": 14}
_LAST_EPOCH: Final = DISTINCT["epochs"] - 1
#: The largest value of each type of number, at those bounds.
_TYPES: Final = {"Epoch": _LAST_EPOCH, "Offset": DISTINCT["log_size"], "RecordId": DISTINCT["records"] - 1}
_IMPORTS: Final = {
    **dict.fromkeys(("floor", "may_start", *(each.__name__ for each in FACTS)), ARGUMENT),
    "lemma": "tidegauge.model.plain",
}
#: Of the original's variables, those that new ones are compared with.
_COMPARED: Final = ("log", "high_watermark", "leader", "leader_epoch", "up", "isr", "positions", "epoch_start")
#: The source of a lemma. Its clauses go between the doubled braces, once they are guessed.
_LEMMA: Final = """\
@lemma
def guessed_{name}(state: State) -> bool:
    def fits({parameters}) -> bool:
        return (
            {{}}
        )

    return {all_fit}"""


class _Value(NamedTuple):
    """A scalar that atoms compare."""

    text: str
    expr: ex.Expr
    domain: Scalar  # at the `DISTINCT` bounds
    is_new: bool  # whether the copy has added it


#: The brokers of one instance, each by its *role*, which is the Python for it: `{"m.sender": "A", "m.receiver": "B"}`.
_Parties = Mapping[str, str]
#: Each atom's Python, with its expression in one instance.
_Atoms = dict[Atom, ex.Expr]


class Subjects:
    """Iterates over the subjects of a copy. `variables` are the copy's at the `DISTINCT` bounds.

    `to_prove` is the protocol to be proved. If it has the history of epochs, the facts about that are atoms too.
    """

    def __init__(self, pair: Pair, variables: Mapping[str, Domain], to_prove: Protocol) -> None:
        self._to_prove = to_prove
        self._has_history = VARIABLES.keys() <= {*to_prove._hidden}
        self._fact = cache(self._staged_fact)
        self._pair = pair
        self._variables = variables
        #: The names of the file's lemmas, and of those guessed so far.
        self._taken = {each.function.__name__ for each in pair.copy._as_given[0]}
        self._new = {cell.path.names for cell in pair.added}
        self._cells = {cell.path.names: cell for cell in pair.copy.cells}
        self._replica = self._cells["quorum", "leader"].domain.without_none

    def __iter__(self) -> Iterator[Subject]:
        brokers = [*map(self._replica.show, self._replica.codes())]
        yield self._unchanging(brokers)
        yield self._of_brokers("brokers", [{"replica": name} for name in brokers], "for replica in state.replicas")
        # Pairs are of use only if a broker has a new variable with an entry for each broker, or one that names one.
        within_brokers = (name for path in self._new if path[0] == "replicas" for name in path[2:])
        domains = (self._cells[path].domain.without_none for path in self._new if path[0] == "replicas")
        if any(name in brokers for name in within_brokers) or self._replica in domains:
            pairs = [{"replica": one, "other": other} for one, other in permutations(brokers, 2)]
            loops = "for replica in state.replicas for other in state.replicas if other != replica"
            yield self._of_brokers("pairs", pairs, loops)
        for variable, domain in networks(self._pair.copy.variables).items():
            yield from (self._of_messages(variable, kind) for kind in domain._kinds.values())

    def _unchanging(self, brokers: list[str]) -> Subject:
        """Return the subject whose atoms say that a field of the controller or of a broker has its lowest value.

        An edit may leave any variable unused, such as the eligible replicas.
        """

        def atoms(broker: str) -> _Atoms:
            of_controller = self._lowest(self._record("quorum"), ("quorum",), "state.quorum")
            of_broker = self._lowest(self._record("replicas"), ("replicas", broker), "state.replicas[replica]")
            return dict((*of_controller, *of_broker))

        all_fit = "all(fits(replica) for replica in state.replicas)"
        source = _LEMMA.format(name=self._unused("constants"), parameters="replica: Replica", all_fit=all_fit)
        # Without `has_pairs`, each clause has one literal.
        return replace(_subject(source, [(ex.TRUE, atoms(each)) for each in brokers]), has_pairs=False)

    def _lowest(self, domain: Domain, path: tuple[str, ...], text: str) -> Iterator[tuple[Atom, ex.Expr]]:
        """Yield for each set and scalar in a record the atom that it has its lowest value."""
        cells = (cell for names, cell in self._cells.items() if names[: len(path)] == path)
        is_lowest = ex.conjunction(ex.equal(cell.read(), lowest(cell)) for cell in cells)
        if isinstance(domain, Record):
            for name, part in domain.fields.items():
                yield from self._lowest(part, (*path, name), f"{text}.{name}")
        elif isinstance(domain, Set | Bool):
            yield Atom(f"not {text}", f"bool({text})", is_new=True), is_lowest
        elif isinstance(domain, Scalar):
            yield _equality(text, repr(domain.to_json(domain.low))), is_lowest

    def _of_brokers(self, name: str, choices: list[dict[str, str]], loops: str) -> Subject:
        """Return the subject of each `replica`, or of each `replica` and `other`. `loops` is the Python for that."""
        instances = []
        for parties in choices:
            atoms = self._atoms(self._of_parties(parties), parties)
            # Add whether the replica is in the controller's epoch, and in the other broker's.
            epochs = {"state.quorum": self._read("quorum", "leader_epoch")}
            if "other" in parties:
                epochs["state.replicas[other]"] = self._epoch_of(parties["other"])
            for text, epoch in epochs.items():
                atom = _equality(f"{text}.leader_epoch", "state.replicas[replica].leader_epoch", is_new=False)
                atoms[atom] = ex.equal(epoch, self._epoch_of(parties["replica"]))
            instances.append((ex.TRUE, atoms))
        source = _LEMMA.format(
            name=self._unused(name),
            parameters=", ".join(f"{role}: Replica" for role in choices[0]),
            all_fit=f"all(fits({', '.join(choices[0])}) {loops})",
        )
        return _subject(source, instances)

    def _of_messages(self, variable: str, kind: Kind) -> Subject:
        """Return the subject of each message `m` of one kind. An instance is one key, if a message has that key."""
        distinct = networks(self._variables)[variable]._kinds[kind.name]
        instances = []
        for key in kind.every_key():
            codes = dict(zip(kind.address, key, strict=False))  # without its position under `per_pair`
            slot = (variable, kind.name, *(each.show(code) for each, code in zip(kind.keys.values(), key, strict=True)))
            # A key field that names a broker is a party. Any other is a constant in this instance.
            parties = {}
            fields = []
            for name, code in codes.items():
                if kind.keys[name] == self._replica:
                    parties[f"m.{name}"] = self._replica.show(code)
                else:
                    constant = ex.constant(code, kind.keys[name].sort)
                    fields.append(_Value(f"m.{name}", constant, distinct.keys[name], is_new=True))
            for name, domain in distinct.payload.items():
                fields += self._parts(domain, (*slot, name), f"m.{name}", parties)

            atoms = self._atoms(fields + self._of_parties(parties), parties)
            for each in fields:
                if each.domain.sort == INT and each.domain.high == _LAST_EPOCH:
                    atoms |= self._about_epoch(each, parties)
            atoms = {atom._replace(is_new=True): each for atom, each in atoms.items()}  # all are about the message
            is_there = ex.less(ex.constant(0), self._read(*slot, COPIES))
            instances.append((is_there, atoms))
        all_fit = f"state.{variable}.{kind.name}.all(fits)"
        return _subject(_LEMMA.format(name=self._unused(kind.name), parameters="m", all_fit=all_fit), instances)

    def _unused(self, name: str) -> str:
        """Return a name for a further lemma. The file may have pasted guesses, and two kinds may have one name."""
        while f"guessed_{name}" in self._taken:
            name += "_too"
        self._taken.add(f"guessed_{name}")
        return name

    def _about_epoch(self, epoch: _Value, parties: _Parties) -> _Atoms:
        """Return the atoms about an epoch in a message: who is in it, who was elected for it, and who may start it."""
        is_current = ex.equal(self._read("quorum", "leader_epoch"), epoch.expr)
        atoms = {_equality("state.quorum.leader_epoch", epoch.text): is_current}
        for role, broker in parties.items():
            own = self._epoch_of(broker)
            atoms[_equality(f"state.replicas[{role}].leader_epoch", epoch.text)] = ex.equal(own, epoch.expr)
            if isinstance(epoch.domain, Option):  # None is no index of `requests`
                continue
            epochs = range(self._cells["next_epoch",].domain.high)
            leaders = ((at, self._read("requests", str(at), "leader")) for at in epochs)
            is_elected = ex.disjunction(
                ex.conjunction((ex.equal(epoch.expr, ex.constant(at)), self._is(leader, broker)))
                for at, leader in leaders
            )
            atoms[_equality(f"state.requests[{epoch.text}].leader", role)] = is_elected
            # As `may_lead` and `may_start` in `kafka/argument.py`.
            may_lead = is_elected, self._read("replicas", broker, "up"), ex.at_most(self._floor(broker), epoch.expr)
            call = f"may_start(state, {role}, {epoch.text})"
            atoms[Atom(call, f"not {call}", is_new=True)] = ex.conjunction((*may_lead, ex.less(own, epoch.expr)))
        return atoms

    # Values

    def _read(self, *path: str) -> ex.Expr:
        return self._cells[path].read()

    def _epoch_of(self, broker: str) -> ex.Expr:
        return self._read("replicas", broker, "leader_epoch")

    def _is(self, value: ex.Expr, broker: str) -> ex.Expr:
        """Return the condition that the value names this broker."""
        return ex.equal(value, ex.constant(self._replica.code_of(broker), self._replica.sort))

    def _floor(self, broker: str) -> ex.Expr:
        """Return the oldest epoch in which a broker may still act, as `floor` in `kafka/argument.py` does."""
        return ex.choose(
            self._read("replicas", broker, "up"),
            ex.maximum_of(self._epoch_of(broker), self._read("replicas", broker, "registration")),
            self._read("quorum", "leader_epoch"),
        )

    def _of_parties(self, parties: _Parties) -> list[_Value]:
        """Return the values of the controller and of these brokers, with each broker's `floor`."""
        values = [*self._values(("quorum",), "state.quorum", parties)]
        epoch = next(each.domain.without_none for each in values if each.text == "state.quorum.leader_epoch")
        for role, broker in parties.items():
            values += self._values(("replicas", broker), f"state.replicas[{role}]", parties)
            values.append(_Value(f"floor(state, {role})", self._floor(broker), epoch, is_new=False))
        return values

    def _record(self, variable: str) -> Record:
        """Return the record of the controller for `quorum`, and that of one broker for `replicas`."""
        domain = self._variables[variable]
        return cast("Record", domain.value if isinstance(domain, Map) else domain)

    def _values(self, path: tuple[str, ...], text: str, parties: _Parties) -> Iterator[_Value]:
        """Yield those values of the controller, or of one broker, that are new or in `_COMPARED`."""
        for name, domain in self._record(path[0]).fields.items():
            parts = self._parts(domain, (*path, name), f"{text}.{name}", parties)
            is_compared = name in _COMPARED or (self._has_history and name == "truncating")
            yield from (each for each in parts if each.is_new or is_compared)

    def _parts(self, domain: Domain, path: tuple[str, ...], text: str, parties: _Parties) -> Iterator[_Value]:
        """Yield the scalars in a field. Of a list, that is its length, and of a set or dict, the parties' entries."""
        match domain:
            case Record(fields=fields):
                for name, part in fields.items():
                    yield from self._parts(part, (*path, name), f"{text}.{name}", parties)
            case Sequence(capacity=capacity):
                yield from self._parts(Range(0, capacity), (*path, "length"), f"len({text})", parties)
            case Set(element) if element == self._replica:
                for role, broker in parties.items():
                    yield from self._parts(Bool(), (*path, broker), f"({role} in {text})", parties)
            case Map(key, value) if key == self._replica:
                for role, broker in parties.items():
                    entry = f"{text}.get({role})" if domain._is_sparse else f"{text}[{role}]"
                    yield from self._parts(value, (*path, broker), entry, parties)
            case Scalar():
                yield _Value(text, self._read(*path), domain, path in self._new)

    def _atoms(self, values: list[_Value], parties: _Parties) -> _Atoms:
        """Return the atoms about each of these values, about each two numbers, and about each two parties."""
        atoms: _Atoms = {}
        for text, expr, domain, is_new in values:
            # Whether it is true, or whether a new value is None or the lowest number.
            if domain.sort == BOOL:
                atoms[Atom(text, f"not {text}", is_new)] = expr
            elif isinstance(domain, Option) and is_new:
                is_none = ex.equal(expr, ex.constant(domain.low, expr.sort))
                atoms[Atom(f"{text} is None", f"{text} is not None", is_new)] = is_none
            elif domain.sort == INT and is_new:
                atoms[_equality(text, str(domain.low))] = ex.equal(expr, ex.constant(domain.low))
            # Which party it names, or which member of a new enumeration it is.
            if domain.without_none == self._replica:
                for role, broker in parties.items():
                    atoms[_equality(text, role, is_new)] = self._is(expr, broker)
            elif domain.sort not in (BOOL, INT) and is_new:
                for code in domain.without_none.codes():
                    atoms[_equality(text, f'"{domain.show(code)}"')] = ex.equal(expr, ex.constant(code, expr.sort))

        # A broker's new flag, set or name may remember a comparison between two of its old values.
        own = [each for each in values if "state.replicas[replica]" in each.text]
        remembered = {*own} if any(each.is_new and each.domain.sort != INT for each in own) else set()
        for one, other in permutations((each for each in values if each.domain.sort == INT), 2):
            # Compare an epoch only with an epoch, an offset with an offset, and so on.
            is_new = one.is_new or other.is_new
            is_of_interest = is_new or {one, other} <= remembered
            if is_of_interest and one.domain.high == other.domain.high:
                left = _as_number(one)
                right = _as_number(other)
                atoms[Atom(f"{left} < {right}", f"{right} <= {left}", is_new)] = ex.less(one.expr, other.expr)

        for first, second in combinations(sorted(parties), 2):
            atoms[_equality(first, second, is_new=False)] = ex.truth(parties[first] == parties[second])
        if self._has_history:
            atoms |= self._facts(values, parties)
        return atoms

    def _facts(self, values: list[_Value], parties: _Parties) -> _Atoms:
        """Return each fact about the history, applied to the new values in every way that their types allow."""
        new = [each for each in values if each.is_new and each.domain.sort == INT]
        if new and all(each.domain.high != _LAST_EPOCH for each in new):  # then they may be of a party's epoch
            new += (each for each in values if each.text.startswith("floor("))
        typed = {
            name: [(each.text, each.expr) for each in new if each.domain.high == high] for name, high in _TYPES.items()
        }
        replica = self._replica
        typed["Replica"] = [(role, ex.constant(replica.code_of(name), replica.sort)) for role, name in parties.items()]
        atoms: _Atoms = {}
        for fact, types in FACTS.items():
            for arguments in product(*(typed[each] for each in types)):
                texts, exprs = zip(*arguments, strict=True)
                if len({*texts}) == len(texts):  # no argument twice
                    call = f"{fact.__name__}(state, {', '.join(texts)})"
                    # A fact about a message's fields alone stays true, but a restart ends `had_reached`.
                    lasts = fact is not had_reached and all(each.startswith("m.") for each in texts)
                    atoms[Atom(call, f"not {call}", is_new=True, lasts=lasts)] = self._fact(fact, *exprs)
        return atoms

    def _staged_fact(self, fact: Callable[..., Any], *arguments: ex.Expr) -> ex.Expr:
        """Return the expression of a fact for these arguments, by running it on a symbolic state."""
        draft = Draft([cell.read() for cell in self._to_prove.cells])
        draft.mechanisms = {"rules": SimpleNamespace(has_history=True)}
        replica = self._replica
        with being_staged(draft):
            values = (Member(each, replica) if each.sort == replica.sort else number(each) for each in arguments)
            return cast("ex.Expr", fact(view(Record(**self._to_prove.variables), draft, 0), *values).expr)


def _as_number(value: _Value) -> str:
    """Return Python for the value that can be ordered. The machine's `number` turns None into -1."""
    return f"number({value.text})" if isinstance(value.domain, Option) else value.text


def _equality(left: str, right: str, is_new: bool = True) -> Atom:
    return Atom(f"{left} == {right}", f"{left} != {right}", is_new)


def _subject(source: str, instances: list[tuple[ex.Expr, _Atoms]]) -> Subject:
    """Make a subject of a lemma's source and its instances, each with the condition that it exists."""
    atoms = [*instances[0][1]]
    # A clause may be limited to when two epochs are equal, or to when a broker leads.
    contexts = [
        at
        for at, each in enumerate(atoms)
        if ".leader_epoch == " in each.true or each.true.endswith(".leader == replica")
    ]
    to_itself = next((at for at, each in enumerate(atoms) if each.true == "m.receiver == m.sender"), None)
    values = [(premise, [*each.values()]) for premise, each in instances]
    return Subject(_IMPORTS, source, atoms, contexts, values, to_itself=to_itself)

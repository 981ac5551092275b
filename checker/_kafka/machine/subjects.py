"""The comparisons from which lemmas about a copy's new messages and variables are guessed. None is trusted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import combinations, permutations
from typing import Final, NamedTuple, cast

from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.checker.spec._internal.guesses import Atom, Subject
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import COPIES, Kind, networks
from tidegauge.model.language.domains import BOOL, INT, Bool, Domain, Map, Option, Range, Record, Scalar, Sequence, Set

#: With these bounds, an epoch, an offset and a record's id have different domains.
DISTINCT: Final = {"log_size": 7, "epochs": 12, "records": 14}
_EPOCH: Final = DISTINCT["epochs"] - 1
_IMPORTS: Final = "from tidegauge.model.kafka.argument import floor, may_start\nfrom tidegauge.model.plain import lemma"
#: Of the original's variables, those that new ones are compared with.
_COMPARED: Final = ("log", "high_watermark", "leader", "leader_epoch", "up", "isr", "positions", "epoch_start")
_LEMMA: Final = "@lemma\ndef guessed_{name}(state: State) -> bool:\n"
_FITS: Final = "    def fits({parameters}) -> bool:\n        return (\n            {{}}\n        )\n\n    return {each}"


class _Value(NamedTuple):
    """Its `domain` is that at the distinct bounds."""

    text: str
    expr: ex.Expr
    domain: Scalar
    is_new: bool


#: By the Python for a replica, such as `m.sender`, the replica's name.
_Parties = Mapping[str, str]
_Atoms = dict[Atom, ex.Expr]


class Subjects:
    """`variables` are the copy's at the distinct bounds."""

    def __init__(self, pair: Pair, variables: Mapping[str, Domain]) -> None:
        self._pair, self._variables, self._new = pair, variables, {cell.path.names for cell in pair.added}
        self._cells = {cell.path.names: cell for cell in pair.copy.cells}
        self._replica = self._cells["quorum", "leader"].domain.without_none

    def __iter__(self) -> Iterator[Subject]:
        names = [*map(self._replica.show, self._replica.codes())]
        yield self._unchanging(names)
        yield self._of_brokers("brokers", [{"replica": name} for name in names], "for replica in Replica")
        if any(at[0] == "replicas" and {*at[2:]} & {*names} for at in self._new):
            pairs = [{"replica": one, "other": other} for one, other in permutations(names, 2)]
            yield self._of_brokers("pairs", pairs, "for replica in Replica for other in Replica if other != replica")
        for variable, domain in networks(self._pair.copy.variables).items():
            yield from (self._of_messages(variable, kind) for kind in domain._kinds.values())

    def _unchanging(self, brokers: list[str]) -> Subject:
        """An edit may leave any variable unused, such as the eligible replicas."""

        def atoms(broker: str) -> _Atoms:
            own = self._lowest(self._record("replicas"), ("replicas", broker), "state.replicas[replica]")
            return dict((*self._lowest(self._record("quorum"), ("quorum",), "state.quorum"), *own))

        fits = _FITS.format(parameters="replica: Replica", each="all(fits(replica) for replica in Replica)")
        subject = _subject(_LEMMA.format(name="constants") + fits, [(ex.TRUE, atoms(each)) for each in brokers])
        return replace(subject, has_pairs=False)

    def _lowest(self, domain: Domain, names: tuple[str, ...], text: str) -> Iterator[tuple[Atom, ex.Expr]]:
        cells = (cell for at, cell in self._cells.items() if at[: len(names)] == names)
        is_lowest = ex.conjunction(ex.equal(e.read(), ex.constant(e.domain.low, e.domain.sort)) for e in cells)
        if isinstance(domain, Record):
            for name, part in domain.fields.items():
                yield from self._lowest(part, (*names, name), f"{text}.{name}")
        elif isinstance(domain, Set | Bool):
            yield Atom(f"not {text}", f"bool({text})", True), is_lowest
        elif isinstance(domain, Scalar):
            yield _equality(text, repr(domain.to_json(domain.low))), is_lowest

    def _of_brokers(self, name: str, parties: list[dict[str, str]], loops: str) -> Subject:
        instances = [self._atoms(self._of_parties(each), each) for each in parties]
        for each, atoms in zip(parties, instances, strict=True):
            for other in ("state.quorum", *(f"state.replicas[{at}]" for at in each if at != "replica")):
                where = ("quorum",) if other == "state.quorum" else ("replicas", each["other"])
                same = ex.equal(*(self._read(*at, "leader_epoch") for at in (where, ("replicas", each["replica"]))))
                atoms[_equality(f"{other}.leader_epoch", "state.replicas[replica].leader_epoch", False)] = same
        roles = ", ".join(parties[0])
        fits = _FITS.format(
            parameters=", ".join(f"{at}: Replica" for at in parties[0]), each=f"all(fits({roles}) {loops})"
        )
        return _subject(_LEMMA.format(name=name) + fits, [(ex.TRUE, each) for each in instances])

    def _of_messages(self, variable: str, kind: Kind) -> Subject:
        distinct, instances = networks(self._variables)[variable]._kinds[kind.name], []
        for key in kind.every_key():
            codes = dict(zip(kind.address, key, strict=False))
            slot = (variable, kind.name, *(each.show(code) for each, code in zip(kind.keys.values(), key, strict=True)))
            parties = {
                f"m.{name}": self._replica.show(codes[name]) for name in codes if kind.keys[name] == self._replica
            }
            keys = ((name, ex.constant(code, kind.keys[name].sort)) for name, code in codes.items())
            fields = [
                _Value(f"m.{name}", e, distinct.keys[name], True) for name, e in keys if f"m.{name}" not in parties
            ]
            for name, domain in distinct.payload.items():
                fields += self._parts(domain, (*slot, name), f"m.{name}", parties)
            atoms = self._atoms([*fields, *self._of_parties(parties)], parties)
            for epoch in (each for each in fields if each.domain.sort == INT and each.domain.high == _EPOCH):
                atoms |= self._about_epoch(epoch, parties)
            atoms = {atom._replace(is_new=True): each for atom, each in atoms.items()}  # all are about the message
            instances.append((ex.less(ex.constant(0), self._read(*slot, COPIES)), atoms))
        fits = _FITS.format(parameters="m", each=f"state.{variable}.{kind.name}.all(fits)")
        return _subject(_LEMMA.format(name=kind.name) + fits, instances)

    def _about_epoch(self, epoch: _Value, parties: _Parties) -> _Atoms:
        atoms = {
            _equality("state.quorum.leader_epoch", epoch.text): ex.equal(
                self._read("quorum", "leader_epoch"), epoch.expr
            )
        }
        for role, name in parties.items():
            own = self._read("replicas", name, "leader_epoch")
            atoms[_equality(f"state.replicas[{role}].leader_epoch", epoch.text)] = ex.equal(own, epoch.expr)
            if not isinstance(epoch.domain, Option):
                epochs = range(self._cells["next_epoch",].domain.high)
                leaders = ((at, self._is(self._read("requests", str(at), "leader"), name)) for at in epochs)
                is_named = ex.disjunction(
                    ex.conjunction((ex.equal(epoch.expr, ex.constant(at)), e)) for at, e in leaders
                )
                atoms[_equality(f"state.requests[{epoch.text}].leader", role)] = is_named
                may = is_named, self._read("replicas", name, "up"), ex.at_most(self._floor(name), epoch.expr)
                call = f"may_start(state, {role}, {epoch.text})"
                atoms[Atom(call, f"not {call}", True)] = ex.conjunction((*may, ex.less(own, epoch.expr)))
        return atoms

    # Values

    def _read(self, *names: str) -> ex.Expr:
        return self._cells[names].read()

    def _is(self, value: ex.Expr, name: str) -> ex.Expr:
        return ex.equal(value, ex.constant(self._replica.code_of(name), self._replica.sort))

    def _floor(self, name: str) -> ex.Expr:
        up, epoch, registration = (self._read("replicas", name, at) for at in ("up", "leader_epoch", "registration"))
        return ex.choose(up, ex.maximum_of(epoch, registration), self._read("quorum", "leader_epoch"))

    def _of_parties(self, parties: _Parties) -> list[_Value]:
        values = [*self._values(("quorum",), "state.quorum", parties)]
        epoch = next(each.domain.without_none for each in values if each.text == "state.quorum.leader_epoch")
        for role, name in parties.items():
            values += self._values(("replicas", name), f"state.replicas[{role}]", parties)
            values.append(_Value(f"floor(state, {role})", self._floor(name), epoch, False))
        return values

    def _record(self, variable: str) -> Record:
        domain = self._variables[variable]
        return cast("Record", domain.value if isinstance(domain, Map) else domain)

    def _values(self, names: tuple[str, ...], text: str, parties: _Parties) -> Iterator[_Value]:
        for name, domain in self._record(names[0]).fields.items():
            parts = self._parts(domain, (*names, name), f"{text}.{name}", parties)
            yield from (each for each in parts if each.is_new or name in _COMPARED)

    def _parts(self, domain: Domain, names: tuple[str, ...], text: str, parties: _Parties) -> Iterator[_Value]:
        """Its scalars, the length of a list, and the parties' entries."""
        match domain:
            case Record(fields=fields):
                for name, part in fields.items():
                    yield from self._parts(part, (*names, name), f"{text}.{name}", parties)
            case Sequence(capacity=capacity):
                yield from self._parts(Range(0, capacity), (*names, "length"), f"len({text})", parties)
            case Set(element) if element == self._replica:
                for role, name in parties.items():
                    yield from self._parts(Bool(), (*names, name), f"({role} in {text})", parties)
            case Map(key, value) if key == self._replica:
                for role, name in parties.items():
                    entry = f"{text}.get({role})" if domain._is_sparse else f"{text}[{role}]"
                    yield from self._parts(value, (*names, name), entry, parties)
            case Scalar():
                yield _Value(text, self._read(*names), domain, names in self._new)

    def _atoms(self, values: list[_Value], parties: _Parties) -> _Atoms:
        atoms: _Atoms = {}
        for text, expr, domain, is_new in values:
            if domain.sort == BOOL:
                atoms[Atom(text, f"not {text}", is_new)] = expr
            elif isinstance(domain, Option) and is_new:
                atoms[Atom(f"{text} is None", f"{text} is not None", True)] = ex.equal(
                    expr, ex.constant(domain.low, expr.sort)
                )
            elif domain.sort == INT and is_new:
                atoms[_equality(text, str(domain.low))] = ex.equal(expr, ex.constant(domain.low))
            if domain.without_none == self._replica:
                atoms |= {_equality(text, role, is_new): self._is(expr, name) for role, name in parties.items()}
            elif domain.sort not in (BOOL, INT) and is_new:
                named = ((code, f'"{domain.show(code)}"') for code in domain.without_none.codes())
                atoms |= {_equality(text, name): ex.equal(expr, ex.constant(code, expr.sort)) for code, name in named}
        for one, other in permutations((each for each in values if each.domain.sort == INT), 2):
            if (one.is_new or other.is_new) and one.domain.high == other.domain.high:
                left, right = (f"number({e.text})" if isinstance(e.domain, Option) else e.text for e in (one, other))
                atoms[Atom(f"{left} < {right}", f"{right} <= {left}", True)] = ex.less(one.expr, other.expr)
        for first, second in combinations(sorted(parties), 2):
            atoms[_equality(first, second, False)] = ex.truth(parties[first] == parties[second])
        return atoms


def _equality(left: str, right: str, is_new: bool = True) -> Atom:
    return Atom(f"{left} == {right}", f"{left} != {right}", is_new)


def _subject(source: str, instances: list[tuple[ex.Expr, _Atoms]]) -> Subject:
    """A clause may be limited to when two parties are in one epoch, or to when a broker leads."""
    atoms = [*instances[0][1]]
    contexts = [
        at
        for at, each in enumerate(atoms)
        if ".leader_epoch == " in each.true or each.true.endswith(".leader == replica")
    ]
    return Subject(_IMPORTS, source, atoms, contexts, [(premise, [*each.values()]) for premise, each in instances])

"""A custom step of a typed machine may use only what its parties can know. This is trusted code.

Take two states that agree on the parties' variables. The second has the parties' messages of the first, and perhaps
more. It also satisfies each condition of the original's step that the first does, so that an edit can keep that step's
shortcuts. If the step runs in the first, it must run in the second and do the same. SAT decides that for all states.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache, cached_property, partial
from typing import Final

from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.actors import CONTROLLER, owner
from tidegauge.checker._kafka.machine.channels import consumes, may_change_pair
from tidegauge.checker._kafka.machine.in_flight import (
    Place,
    apart_from_outdating,
    effect,
    is_set,
    lowest,
    may_change,
    places,
)
from tidegauge.checker._kafka.machine.lines import Lines
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.checker.spec._internal.edits import Weakening
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Step

_BUDGETS: Final = ("crashes_left", "losses_left", "recovering")
#: `question.py` has the rules for changing these.
_HISTORY: Final = ("acknowledged", "next_record", *_BUDGETS)


def remote_uses(pair: Pair, lines: Lines) -> Iterator[Weakening]:
    steps = [each for each in pair.copy.steps if pair.is_custom(each) and pair.copy.action_named[each.action]._is_new]
    if steps and pair.base.is_typed:
        with SatSolver(one := arbitrary(pair.copy.cells)) as solver:
            check = _Locality(pair, lines, one, solver)
            for step in steps:
                yield from (*check.reads(step), *check.writes(step), *check.while_down(step))
            yield from check.on_timely_fetches() if pair.base.has_messages else ()


def _read(roots: Iterable[ex.Expr]) -> set[int]:
    return {node.value for node in ex.walk(roots) if node.op is ex.Op.READ}


def _works(step: Step) -> ex.Expr:
    """A check reports model errors."""
    return ex.conjunction(ex.negate(error) for each in step.updates for error, _ in each.errors)


class _Locality:
    def __init__(self, pair: Pair, lines: Lines, one: Symbolic, solver: SatSolver) -> None:
        self._pair, self._lines, self._solver, self._cells = pair, lines, solver, pair.copy.cells
        self._one, self._other, self._circuit = one, arbitrary(self._cells, one.circuit), one.circuit
        self._up = {cell.path.names[1]: cell for cell in self._cells if cell.path._variable == "replicas.up"}
        self._places = {cell.number: each for each in places(pair, [*self._up, CONTROLLER]) for cell in each.cells}
        self._owners = {cell.number: owner(cell) for cell in self._cells if cell.number not in self._places}
        peers = (e for e in pair.twins() if e.action != "lose_power" and effect(e).keys() & self._places.keys())
        self._usual = [(pair.parties(each).keys(), each) for each in peers]
        # A new variable that affects no guard and none of Kafka's variables is history too.
        found, before = {*pair.shared} | _read(step.enabled for step in pair.copy.steps), set[int]()
        while found != before:
            before = found
            found = found | _read(e.value for step in pair.copy.steps for e in step.updates if e.cell in before)
        self._matter = {at for at in found if declared_as(self._cells[at]) not in _HISTORY}

    def _private(self, step: Step) -> set[int]:
        parties, private = self._pair.parties(step), set()
        if self._pair.copy.action_named[step.action]._is_fault:
            added = (each.number for each in self._pair.added if self._owners.get(each.number, "") is None)
            private = {*added, *(each.number for each in self._cells if declared_as(each) in _BUDGETS)}
        return private | {at for at, each in self._owners.items() if each in parties}

    def _peers(self, step: Step) -> list[Step]:
        """The original's steps that its parties could take, and that change a message."""
        return [each for by, each in self._usual if by <= self._pair.parties(step).keys()]

    def _found(self, step: Step, name: str, what: str, lines: Iterable[SourceLocation | None]) -> Weakening:
        who = " and ".join(self._pair.parties(step).values()) or "a fault without an actor"
        place = self._lines.behind(step.action, [*lines])
        return Weakening(step.action, name, what.format(name=name, who=who), place, ex.TRUE)

    # What it reads

    def reads(self, step: Step) -> Iterator[Weakening]:
        private, twin, peers = self._private(step), self._pair.twin(step), self._peers(step)
        claims, usual = [(step.enabled, self._other.holds(step.enabled))], [*map(effect, (twin, *peers))]
        for at, value in (each for each in effect(step).items() if each[1] is not usual[0].get(each[0])):
            if at in private and at in self._matter:
                claims.append((value, self._same([value])))
            elif at in self._places and at in self._matter:
                given = (*self._queue(at), *(each[at] for each in usual if at in each))
                claims.append((value, self._circuit.implies(self._same(given), self._same([value]))))
        for place in dict.fromkeys(self._places.get(at) for at in effect(step) if at in self._matter):
            if place and place.slots:  # whether it leaves a message must not show that no other is on its way
                takes = consumes(place, step, self._pair.parties(step))
                claims.append((takes, self._same([takes])))
        unsure = [(foreign, claim) for source, claim in claims if (foreign := _read([source]) - private)]
        known = self._circuit.all_of(self._premises(step, private, twin, peers) if unsure else ())
        for foreign, claim in (each for each in unsure if not self._holds(each[1], known)):
            for name, cells in self._needed(self._circuit.implies(known, claim), foreign):
                parts = [*((e.place, e.expr) for e in step.guard), *((e.place, e.value) for e in step.updates)]
                lines = (place for place, value in parts if cells & _read([value]))
                yield self._found(step, name, "read a value of {name} that {who} cannot see", lines)

    def _queue(self, at: int) -> Iterator[ex.Expr]:
        """What decides where a message is put, and whether it is there already."""
        if slots := self._places[at].slots:
            return (each.read() for cells in slots for each in cells)
        start = self._cells[at].path.names[:2]
        is_log = start[0] == "unread" and self._places[at].shipped
        cells = (e for e in self._cells if e.path.names[:2] == start) if is_log else self._places[at].cells
        return (each.read() for each in cells)

    def _premises(self, step: Step, private: set[int], twin: Step | None, peers: Sequence[Step]) -> Iterator[Literal]:
        one, other, implies, values = self._one.holds, self._other.holds, self._circuit.implies, effect(step)
        yield from (one(step.enabled), one(_works(step)), other(_works(step)))
        ids = {at for at in values if declared_as(self._cells[at]) == "next_record"}  # a writer takes a fresh one
        yield self._same(self._cells[at].read() for at in private | ids)
        parties, awaited = self._pair.parties(step), _read([twin.enabled] if twin else [])
        for place in dict.fromkeys(self._places.values()):
            yield from (implies(one(at), self._same([cell.read()])) for at, cell in place.seen_by(parties, awaited))
        results = [value for at, value in effect(twin).items() if at in private]
        yield self._same((*results, *(each.args[0] for each in ex.walk(results) if each.op is ex.Op.IF)))
        yield from (implies(one(each), other(each)) for each in conjuncts(twin.enabled if twin else ex.TRUE))
        new = {at for at in values.keys() & self._places.keys() if values[at] is not effect(twin).get(at)}
        for peer in peers:  # where the step newly sends what a peer does, it may use that one's shortcuts
            cells = [self._cells[at] for at in new & effect(peer).keys()]
            sends = substituted(substituted(is_set(cells), values), {each.number: lowest(each) for each in cells})
            yield from (implies(one(sends), implies(one(each), other(each))) for each in conjuncts(peer.enabled))

    def _needed(self, claim: Literal, foreign: set[int]) -> list[tuple[str, set[int]]]:
        """The fewest variables that the parties would have to know, each with its cells."""
        named = defaultdict[str, set[int]](set)
        for at in sorted(foreign):
            named[declared_as(self._cells[at])].add(at)
        equal = {self._same(self._cells[at].read() for at in sorted(cells)): name for name, cells in named.items()}
        return [(equal[each], named[equal[each]]) for each in self._solver._fewest(claim, [*equal]) or equal]

    # What it changes

    def writes(self, step: Step) -> Iterator[Weakening]:
        parties, twin, foreign = self._pair.parties(step), self._pair.twin(step), self._matter - self._private(step)
        outdates, rest = apart_from_outdating(step, [self._cells[at] for at in self._pair.shared])
        ways = [(ex.TRUE, step)]
        if CONTROLLER in parties:
            ways.append((outdates, rest))
        usual, peers = effect(twin), self._peers(step)

        @cache
        def is_allowed(place: Place) -> ex.Expr:
            if place.slots:
                return may_change_pair(place, step, parties)
            return ex.disjunction(ex.conjunction((at, may_change(place, e, parties, twin, peers))) for at, e in ways)

        for update in (
            each for each in step.updates if each.cell in foreign and each.value is not usual.get(each.cell)
        ):
            old, place = self._cells[update.cell].read(), self._places.get(update.cell)
            is_usual = (ex.equal(update.value, each) for each in (old, usual.get(update.cell, old)))
            allowed = ex.disjunction((*is_usual, is_allowed(place) if place else ex.FALSE))
            if place and place.slots:  # to leave a list as it is may be to hold back a message
                allowed = is_allowed(place)
            if not self._holds(*map(self._one.holds, (allowed, step.enabled, _works(step)))):
                what = "change {name} where it is not {who}'s own, or is a message in flight"
                yield self._found(step, declared_as(self._cells[update.cell]), what, [update.place])

    # Whether a leader treats all fetches alike

    def on_timely_fetches(self) -> Iterator[Weakening]:
        """A leader cannot know that a request has come at once, or that its response will arrive. So a fetch must do to
        the leader what the same request does if it is delayed, and then arrives before any other step."""
        pair, steps = self._pair, {(each.action, each.arguments): each for each in self._pair.copy.steps}
        for step in (each for each in pair.copy.steps if each.action.startswith("fetch_") and pair.twin(each)):
            leader, both = pair.copy.arguments(step)["leader"], step.arguments[:2]
            sent, arrives = steps.get(("delay_fetch", both[:1])), steps.get(("late_fetch_arrives", both))
            is_heard = leader in map(self._owners.get, (*effect(step), *effect(pair.twin(step))))
            if not (is_heard and sent and arrives and any(map(pair.is_custom, (step, sent, arrives)))):
                continue  # a removed step is a restriction of its own
            later = partial(substituted, values=effect(sent))
            is_served, timely = ex.conjunction((sent.enabled, later(arrives.enabled))), effect(step)
            for cell in (self._cells[at] for at in sorted(self._matter) if self._owners.get(at) == leader):
                late = ex.choose(is_served, later(effect(arrives).get(cell.number, cell.read())), cell.read())
                is_alike = ex.equal(timely.get(cell.number, cell.read()), late)
                if not self._holds(*map(self._one.holds, (is_alike, step.enabled, _works(step)))):
                    lines = (each.place for each in (*step.updates, *arrives.updates) if each.cell == cell.number)
                    what = (
                        "give the leader's {name} another value than late_fetch_arrives gives it for the same request"
                    )
                    yield self._found(step, declared_as(cell), what, lines)

    # Whether its broker runs

    def while_down(self, step: Step) -> Iterator[Weakening]:
        """A fault may hit a broker that is down. Where the original's step runs, the edit is not what allows it."""
        twin, is_fault = self._pair.twin(step), self._pair.copy.action_named[step.action]._is_fault
        for name, role in (each for each in self._pair.parties(step).items() if each[0] in self._up and not is_fault):
            up = self._up[name].read()
            is_down = ex.negate(ex.disjunction((up, substituted(up, effect(step)), twin.enabled if twin else ex.FALSE)))
            never = -self._one.holds(ex.conjunction((step.enabled, is_down)))
            if not self._holds(never) and not self._holds(never, *self._lemmas):
                what = f"run while {role} is down. Add require(own.up) for that broker"
                yield self._found(step, "replicas.up", what, [])

    @cached_property
    def _lemmas(self) -> Collection[Literal]:
        """Of the claims that what a crash resets stays so while the broker is down, those that are inductive."""
        copy, one = self._pair.copy, self._one
        crashes = (step for step in copy.steps if step.action == "lose_power")
        reset = {
            self._cells[e.cell] for step in crashes for e in step.updates if e.value is lowest(self._cells[e.cell])
        }
        own = (each for each in self._cells if each in reset and owner(each) in self._up)
        claims = [ex.disjunction((self._up[each.path.names[1]].read(), ex.negate(is_set([each])))) for each in own]
        claims += [each.read() for each in self._up.values()]  # true if the bounds allow no crash
        kept, before = (
            [each for each in claims if all(evaluate(each, state) for state in copy.initial)],
            list[ex.Expr](),
        )
        while kept != before:
            before = kept
            for step in copy.steps:
                after, given = one.after(step.updates).holds, [*map(one.holds, (*kept, step.enabled, _works(step)))]
                if not self._holds(self._circuit.all_of(map(after, kept)), *given):
                    kept = [each for each in kept if self._holds(after(each), *given)]
        return [*map(one.holds, kept)]

    def _same(self, values: Iterable[ex.Expr]) -> Literal:
        return self._circuit.all_of(self._circuit.equal(self._one.value(e), self._other.value(e)) for e in values)

    def _holds(self, claim: Literal, *premises: Literal) -> bool:
        return isinstance(self._solver.prove(claim, premises), Proved)

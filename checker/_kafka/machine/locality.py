"""Finds the custom steps of a typed machine that use what their parties cannot know. This is trusted code.

A step's *parties* are the actors that take it: a broker or the controller, and in a fetch the leader too. Their own
cells are *private*, and all others *foreign*. A `Place` is the cells of one message, and a `Pair` the copy beside its
original. Under `per_pair`, the messages from one sender to one receiver form a list, their *channel*.

There are five checks. SAT decides each for all states, reachable or not, and what it cannot decide is reported.

- `reads`: the step depends only on what its parties can see.
- `writes`: it changes only their variables, and only sends or consumes their messages.
- `while_down`: it does not run while its broker is down.
- `floods`: it does not send so many messages on one channel that all older ones are pushed out.
- `on_timely_fetches`: a leader treats a fetch that comes at once like one that comes late.

For `reads`, take two states that agree on the parties' variables. The second has the parties' messages of the first,
and perhaps more. If the step runs in the first, it must run in the second and do the same. For example, a leader's
guard `len(state.replicas[follower].log) > 0` fails this, since the second state may have an empty log there.

The original's own steps take *shortcuts*: `propose` requires that the leader's view is current, which no leader knows.
So that an edit can keep them, the second state also satisfies each condition of the twin that the first does.

A finding is a `Weakening`. It notes whether the step only does what a merged request of the original does, such as a
fetch. That is an `Exchange`, and one declaration in the spec then covers all such findings.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, cached_property, partial
from typing import Final

from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.circuit import Literal
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.actors import CONTROLLER, owner
from tidegauge.checker._kafka.machine.cells import cells_of, effect, has_no_error, is_set, lowest, read_by, value_after
from tidegauge.checker._kafka.machine.channels import consumes, fills, may_change_pair
from tidegauge.checker._kafka.machine.exchanges import Exchange, exchanges
from tidegauge.checker._kafka.machine.in_flight import Place, apart_from_outdating, may_change, places
from tidegauge.checker._kafka.machine.lines import Lines
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.checker._kafka.machine.world import World
from tidegauge.checker.spec._internal.edits import Weakening
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Step

#: Only a fault may use these.
_BUDGETS: Final = ("crashes_left", "losses_left", "recovering")
#: `question.py` has the rules for changing these.
_HISTORY: Final = ("acknowledged", "next_record", *_BUDGETS)


def remote_uses(pair: Pair, lines: Lines, has_spare_slot: bool = False) -> Iterator[Weakening]:
    """Yield each use that a custom step makes of what its parties cannot know. An untyped machine has no parties.

    With `has_spare_slot`, each `per_pair` is one higher than the user wrote, and no step may fill a channel by itself.
    """
    steps = [each for each in pair.copy.steps if pair.is_custom(each) and pair.copy.action_named[each.action]._is_new]
    if not steps or not pair.base.is_typed:
        return
    # A crash may drop the messages that are on their way to its broker. The verdict says so.
    dropped = {(step.number, cell.number) for step, _, place in World(pair).drops() for cell in place.cells}
    one = arbitrary(pair.copy.cells)
    with SatSolver(one) as solver:
        check = _Locality(pair, lines, one, solver)
        for custom in steps:
            updates = tuple(each for each in custom.updates if (custom.number, each.cell) not in dropped)
            step = replace(custom, updates=updates)
            yield from (*check.writes(step), *check.reads(step), *check.while_down(step))
            if has_spare_slot:
                yield from check.floods(step)
        if pair.base.has_messages:
            yield from check.on_timely_fetches()


def _relevant_cells(pair: Pair) -> set[int]:
    """Return the numbers of the cells that are not history, which any step may record.

    A new variable is history too, unless it can affect a guard or one of Kafka's variables.
    """
    steps = pair.copy.steps
    relevant = {*pair.shared} | read_by(step.enabled for step in steps)
    # Add the cells from which a relevant one is assigned, until there are no more.
    while True:
        sources = read_by(each.value for step in steps for each in step.updates if each.cell in relevant)
        if sources <= relevant:
            break
        relevant |= sources
    return {at for at in relevant if declared_as(pair.copy.cells[at]) not in _HISTORY}


class _Locality:
    """The five checks, on one solver. `_one` and `_other` are the two states, and `at` is always a cell's number."""

    def __init__(self, pair: Pair, lines: Lines, one: Symbolic, solver: SatSolver) -> None:
        self._pair = pair
        self._lines = lines
        self._solver = solver
        self._cells = pair.copy.cells
        self._circuit = one.circuit
        self._one = one
        self._other = arbitrary(self._cells, one.circuit)
        self._relevant = _relevant_cells(pair)
        #: By a broker's name, its cell `up`.
        self._up = {cell.path.names[1]: cell for cell in cells_of(pair.copy, "replicas.up")}
        #: Each cell is in one of these two: it is part of a message, or it has an owner, which may be None.
        self._places = {cell.number: each for each in places(pair, [*self._up, CONTROLLER]) for cell in each.cells}
        self._owners = {cell.number: owner(cell) for cell in self._cells if cell.number not in self._places}
        #: The original's steps that change a message, apart from crashes, as (parties, step).
        self._messaging = [
            (pair.parties(each).keys(), each)
            for each in pair.twins()
            if each.action != "lose_power" and effect(each).keys() & self._places.keys()
        ]

    def _private(self, step: Step) -> set[int]:
        """Return the cells that the step may use freely: its parties' own, and for a fault also the budgets."""
        parties = self._pair.parties(step)
        private = {at for at, each in self._owners.items() if each in parties}
        if self._pair.copy.action_named[step.action]._is_fault:
            # A new variable without an owner may be the budget of a new fault.
            new = (each.number for each in self._pair.added)
            private |= {at for at in new if at in self._owners and not self._owners[at]}
            private |= {each.number for each in self._cells if declared_as(each) in _BUDGETS}
        return private

    def _peers(self, step: Step) -> list[Step]:
        """Return the step's *peers*: the original's steps that its parties could take, and that change a message."""
        return [each for by, each in self._messaging if by <= self._pair.parties(step).keys()]

    def _finding(self, step: Step, name: str, what: str, lines: Iterable[SourceLocation | None]) -> Weakening:
        """Make a finding about the variable `name`, at the edit behind the lines. `what` may have {name} and {who}."""
        who = " and ".join(self._pair.parties(step).values()) or "a fault without an actor"
        place = self._lines.behind(step.action, [*lines])
        return Weakening(step.action, name, what.format(name=name, who=who), place, ex.TRUE)

    def _classified(self, finding: Weakening, cells: set[int], covered: set[int]) -> Weakening:
        """Note in a finding about these cells whether another actor owns one, and whether an exchange covers all."""
        return finding._replace(is_remote=any(map(self._owners.get, cells)), is_merged=cells <= covered)

    @cached_property
    def _exchanges(self) -> list[Exchange]:
        return [*exchanges(self._pair, self._owners)]

    def _exchange(self, step: Step) -> Exchange:
        """Return the exchange that a new step of its actor is like. If there is none, nothing is covered."""
        if step.action not in self._pair.original.action_named:
            for each in self._exchanges:
                if each.actor in self._pair.parties(step) and self._holds_if_taken(each.is_connected, step):
                    return each
        return Exchange("", ex.FALSE, set(), set())

    # What it reads

    def reads(self, step: Step) -> Iterator[Weakening]:
        """Yield a finding for each variable that the step depends on, and that its parties cannot see."""
        private = self._private(step)
        twin = self._pair.twin(step)
        peers = self._peers(step)
        twin_effect = effect(twin)
        original_effects = [twin_effect, *map(effect, peers)]

        # The guard must hold in the other state too, and each edited value must be the same there. Each claim is
        # listed with the expression that it is about.
        claims = [(step.enabled, self._other.holds(step.enabled))]
        for at, value in effect(step).items():
            if at not in self._relevant or value is twin_effect.get(at):
                continue
            if at in private:
                claims.append((value, self._same([value])))
            elif at in self._places:
                # A message may also depend on what its place holds, and on what the original would put there.
                inputs = (*self._queue(at), *(each[at] for each in original_effects if at in each))
                claims.append((value, self._circuit.implies(self._same(inputs), self._same([value]))))
        # Under `per_pair`, whether it consumes a message must not show that no other is on its way.
        for place in dict.fromkeys(self._places.get(at) for at in effect(step) if at in self._relevant):
            if place and place.channel:
                takes = consumes(place, step, self._pair.parties(step))
                claims.append((takes, self._same([takes])))

        # Only an expression that reads a foreign cell needs a proof.
        unsure = [(source, claim) for source, claim in claims if read_by([source]) - private]
        if not unsure:
            return
        known = self._circuit.all_of(self._premises(step, private, twin, peers))
        for source, claim in unsure:
            if self._holds(claim, known):
                continue
            for name, cells in self._needed(self._circuit.implies(known, claim), read_by([source]) - private):
                lines = [each.place for each in step.guard if cells & read_by([each.expr])]
                lines += (each.place for each in step.updates if cells & read_by([each.value]))
                finding = self._finding(step, name, "read a value of {name} that {who} cannot see", lines)
                yield self._classified(finding, cells, self._exchange(step).read)

    def _queue(self, at: int) -> Iterator[ex.Expr]:
        """Return the values that decide where a message is put, and whether it is there already.

        These are the cells of its place, or of its whole queue: its channel, or one epoch's of the metadata log.
        """
        if channel := self._places[at].channel:
            return (each.read() for cells in channel for each in cells)
        start = self._cells[at].path.names[:2]  # in the metadata log, `unread` and the epoch
        if start[0] == "unread" and self._places[at].shipped:
            return (each.read() for each in self._cells if each.path.names[:2] == start)
        return (each.read() for each in self._places[at].cells)

    def _premises(self, step: Step, private: set[int], twin: Step | None, peers: Sequence[Step]) -> Iterator[Literal]:
        """Yield what is assumed of the two states: that the step runs in one, and its parties cannot tell which."""
        one = self._one.holds
        other = self._other.holds
        implies = self._circuit.implies
        values = effect(step)
        yield one(step.enabled)
        yield one(has_no_error(step))
        yield other(has_no_error(step))

        # They agree on the parties' variables. A step that takes a fresh record id may know that id.
        ids = {at for at in values if declared_as(self._cells[at]) == "next_record"}
        yield self._same(self._cells[at].read() for at in private | ids)

        # They agree on the messages that the parties see in the first.
        parties = self._pair.parties(step)
        read_by_twin = read_by([twin.enabled]) if twin else set()
        for place in dict.fromkeys(self._places.values()):
            for is_seen, cell in place.seen_by(parties, read_by_twin):
                yield implies(one(is_seen), self._same([cell.read()]))

        # The twin's shortcuts stay allowed: what it gives the parties' variables, by which branches, and its guard.
        results = [value for at, value in effect(twin).items() if at in private]
        branches = (each.args[0] for each in ex.walk(results) if each.op is ex.Op.IF)
        yield self._same((*results, *branches))
        if twin:
            yield from (implies(one(each), other(each)) for each in conjuncts(twin.enabled))

        # Where the step newly sends what a peer does, it may use that peer's shortcuts too.
        new = {at for at in values.keys() & self._places.keys() if values[at] is not effect(twin).get(at)}
        for peer in peers:
            cells = [self._cells[at] for at in new & effect(peer).keys()]
            # It sends where it would set one of these cells even if all were empty.
            sends = substituted(substituted(is_set(cells), values), {each.number: lowest(each) for each in cells})
            yield from (implies(one(sends), implies(one(each), other(each))) for each in conjuncts(peer.enabled))

    def _needed(self, claim: Literal, foreign: set[int]) -> list[tuple[str, set[int]]]:
        """Return the fewest foreign variables on which the states must agree for the claim, each with its cells.

        If the solver finds no such set, return them all.
        """
        cells_by_name: dict[str, set[int]] = defaultdict(set)
        for at in sorted(foreign):
            cells_by_name[declared_as(self._cells[at])].add(at)
        # Each variable, by the literal that says that the states agree on it.
        variables = {
            self._same(self._cells[at].read() for at in sorted(cells)): (name, cells)
            for name, cells in cells_by_name.items()
        }
        return [variables[each] for each in self._solver._fewest(claim, [*variables]) or variables]

    # What it changes

    def writes(self, step: Step) -> Iterator[Weakening]:
        """Yield a finding for each foreign cell that the step changes, unless it does so as its twin does.

        A message is foreign too, but `may_change` allows the step to send or consume one.
        """
        parties = self._pair.parties(step)
        twin = self._pair.twin(step)
        peers = self._peers(step)
        twin_effect = effect(twin)
        foreign = self._relevant - self._private(step)
        # A change of a message is allowed if, for one of these, the condition holds and that part of the step may.
        ways = [(ex.TRUE, step)]
        if CONTROLLER in parties:  # it may begin a partition epoch, which outdates the requests of all brokers
            ways.append(apart_from_outdating(step, [self._cells[at] for at in self._pair.shared]))

        @cache
        def is_allowed(place: Place) -> ex.Expr:
            if place.channel:
                return may_change_pair(place, step, parties)
            return ex.disjunction(
                ex.conjunction((condition, may_change(place, part, parties, twin, peers))) for condition, part in ways
            )

        for update in step.updates:
            if update.cell not in foreign or update.value is twin_effect.get(update.cell):
                continue
            cell = self._cells[update.cell]
            place = self._places.get(update.cell)
            is_unchanged = ex.equal(update.value, cell.read())
            is_like_twin = ex.equal(update.value, value_after(twin, cell))
            allowed = ex.disjunction((is_unchanged, is_like_twin, is_allowed(place) if place else ex.FALSE))
            if place and place.channel:  # under `per_pair`, to leave a list as it is may be to hold back a message
                allowed = is_allowed(place)
            if not self._holds_if_taken(allowed, step):
                what = "change a value of {name} that does not belong to {who}"
                if place:
                    what = "change the messages in {name} other than by sending or receiving as {who}"
                finding = self._finding(step, declared_as(cell), what, [update.place])
                yield self._classified(finding, {update.cell}, self._exchange(step).written)

    def floods(self, step: Step) -> Iterator[Weakening]:
        """Yield a finding for each channel that the step can fill. That would take back all that it has sent before."""
        what = "send more to one pair in {name} than per_pair allows, and so push out all older messages"
        for update in step.updates:
            place = self._places.get(update.cell)
            # Ask once for each channel, at the cell that says whether its last place is taken.
            if not place or not place.channel or update.cell != place.channel[-1][0].number:
                continue
            if not self._holds_if_taken(ex.negate(fills(place, step, self._pair.parties(step))), step):
                yield self._finding(step, declared_as(place.cells[0]), what, [update.place])

    # Whether a leader treats all fetches alike

    def on_timely_fetches(self) -> Iterator[Weakening]:
        """Yield a finding for each cell of a leader that shows whether a fetch came at once.

        A leader cannot know that, or that its response will arrive. So a fetch must do to the leader what the same
        request does if it is delayed, and then arrives before any other step.
        """
        pair = self._pair
        steps = {(each.action, each.arguments): each for each in pair.copy.steps}
        for step in pair.copy.steps:
            if not step.action.startswith("fetch_") or not pair.twin(step):
                continue
            leader = pair.copy.arguments(step)["leader"]
            # A fetch's first two arguments are its follower and its leader.
            sent = steps.get(("delay_fetch", step.arguments[:1]))
            arrives = steps.get(("late_fetch_arrives", step.arguments[:2]))
            if not sent or not arrives:  # a removed step is a restriction of its own
                continue
            changes_leader = leader in map(self._owners.get, (*effect(step), *effect(pair.twin(step))))
            if changes_leader and any(map(pair.is_custom, (step, sent, arrives))):
                yield from self._unlike_late_fetch(leader, step, sent, arrives)

    def _unlike_late_fetch(self, leader: str, timely: Step, sent: Step, arrives: Step) -> Iterator[Weakening]:
        """Yield a finding for each cell of the leader in which `timely` differs from `sent` and then `arrives`."""
        what = "give the leader's {name} another value than late_fetch_arrives gives it for the same request"
        once_sent = partial(substituted, values=effect(sent))
        is_served = ex.conjunction((sent.enabled, once_sent(arrives.enabled)))
        for at in sorted(self._relevant):
            if self._owners.get(at) != leader:
                continue
            cell = self._cells[at]
            late = ex.choose(is_served, once_sent(value_after(arrives, cell)), cell.read())
            if not self._holds_if_taken(ex.equal(value_after(timely, cell), late), timely):
                lines = (each.place for each in (*timely.updates, *arrives.updates) if each.cell == at)
                yield self._finding(timely, declared_as(cell), what, lines)

    # Whether its broker runs

    def while_down(self, step: Step) -> Iterator[Weakening]:
        """Yield a finding for each party that may be down when the step runs."""
        if self._pair.copy.action_named[step.action]._is_fault:  # a fault may hit a broker that is down
            return
        twin = self._pair.twin(step)
        for name, role in self._pair.parties(step).items():
            if name not in self._up:
                continue
            up = self._up[name].read()
            # A step may restart its broker. And where the twin runs too, the edit is not what allows it.
            may_run = ex.disjunction((up, substituted(up, effect(step)), twin.enabled if twin else ex.FALSE))
            never_while_down = -self._one.holds(ex.conjunction((step.enabled, ex.negate(may_run))))
            # Try without the lemmas first, since they take time to prove.
            if not self._holds(never_while_down) and not self._holds(never_while_down, *self._lemmas):
                what = f"run while {role} is down. Add require(own.up) for that broker"
                yield self._finding(step, "replicas.up", what, [])

    @cached_property
    def _lemmas(self) -> Collection[Literal]:
        """Invariants of the form "what a crash resets stays so while the broker is down".

        With them, a guard such as `own.leader == leader` shows that its broker is up.
        """
        copy = self._pair.copy
        updates = (each for step in copy.steps if step.action == "lose_power" for each in step.updates)
        reset = {each.cell for each in updates if each.value is lowest(self._cells[each.cell])}
        claims = [
            ex.disjunction((self._up[cell.path.names[1]].read(), ex.negate(is_set([cell]))))
            for cell in self._cells
            if cell.number in reset and owner(cell) in self._up
        ]
        claims += [each.read() for each in self._up.values()]  # true if the bounds allow no crash

        # Drop claims until the rest are inductive.
        kept = [each for each in claims if all(evaluate(each, state) for state in copy.initial)]
        reads = {each: read_by([each]) for each in kept}
        before: list[ex.Expr] = []
        while kept != before:
            before = kept
            for step in copy.steps:
                touched = [each for each in kept if not reads[each].isdisjoint(effect(step))]
                if not touched:
                    continue
                after = self._one.after(step.updates).holds
                premises = [*map(self._one.holds, (*kept, step.enabled, has_no_error(step)))]
                if not self._holds(self._circuit.all_of(map(after, touched)), *premises):
                    kept = [each for each in kept if each not in touched or self._holds(after(each), *premises)]
        return [*map(self._one.holds, kept)]

    # The solver

    def _same(self, values: Iterable[ex.Expr]) -> Literal:
        """Return the literal that says that each of these has the same value in both states."""
        return self._circuit.all_of(
            self._circuit.equal(self._one.value(each), self._other.value(each)) for each in values
        )

    def _holds(self, claim: Literal, *premises: Literal) -> bool:
        """Whether the solver proves that the premises imply the claim."""
        return isinstance(self._solver.prove(claim, premises), Proved)

    def _holds_if_taken(self, claim: ex.Expr, step: Step) -> bool:
        """Whether the solver proves the claim for every state in which the step runs without a model error."""
        return self._holds(*map(self._one.holds, (claim, step.enabled, has_no_error(step))))

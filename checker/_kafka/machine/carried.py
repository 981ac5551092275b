"""Shows that a copy's messages only carry what some broker has held. This is trusted code.

`question.py` judges a step in every state, so there a message may hold anything and be for anybody. A follower that
takes a record from one would then seem to invent it, or to be a leader that commits. This file narrows that down.

A broker *holds* two sorts of *fact*: that a record is at an offset of its log, and that an offset is below its high
watermark. The original's fetch copies both. A *guess* says which facts the messages of a kind stand for, such as
"record `id` is at `offset`". Every choice of fields is guessed, so names do not matter. A guess is kept if no step
makes it state a fact that no broker holds and no kept guess has stated. By induction, whatever a kept guess states was
once held by a broker, whoever has sent or relayed it. A new variable states nothing, so no fact passes through one.

For example, take a fetch response with the fields `offset` and `id`, which a leader fills from its log. The guess
"record `id` is at `offset`" is kept, and the one with the two fields exchanged is dropped. So a follower that appends
the record at that offset invents nothing.

Other guesses state the fact `_IMPOSSIBLE`, which no broker holds. Those that are kept describe unreachable states.

A fact is *known* in a state if a broker holds it or a kept guess states it. A step *invents* a fact if it gives a
follower one that was not known, and that no leader holds afterwards. A `Place` is the cells of one message.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import chain, permutations, product
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._kafka.machine.cells import cells_of, effect, has_no_error, is_set, read_by
from tidegauge.checker._kafka.machine.in_flight import Place, new_kinds
from tidegauge.checker._kafka.machine.original import Pair
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Step

#: The sorts of fact. Each is named by the variable that a spec lists under `restricts` to allow inventing one.
RECORD: Final = "next_record"
COMMIT: Final = "acknowledged"


class _Fact(NamedTuple):
    """That the `record` is at the `offset`, or for `COMMIT` that the offset is below a high watermark."""

    sort: str
    offset: int = 0
    record: int = 0


_IMPOSSIBLE: Final = _Fact("")
#: Facts, each with a condition under which it is stated.
_Stated: TypeAlias = list[tuple[_Fact, ex.Expr]]


def _is(value: ex.Expr, code: int) -> ex.Expr:
    return ex.equal(value, ex.constant(code, value.sort))


def _by_fact(stated: Iterable[_Stated]) -> dict[_Fact, ex.Expr]:
    """Return for each fact the condition that any of these states it."""
    is_stated: dict[_Fact, ex.Expr] = defaultdict(lambda: ex.FALSE)
    conditions = defaultdict(list)
    for fact, condition in chain(*stated):
        conditions[fact].append(condition)
    for fact, alternatives in conditions.items():
        is_stated[fact] = ex.disjunction(alternatives)
    return is_stated


class Carried:
    """Tells the facts that a copy's steps take from messages from those that they invent.

    Under `per_pair`, an invention is a finding. Without it, it is none, since copies that passed in an earlier release
    must still pass. But then `unexcused` trusts no message for that sort of fact.
    """

    def __init__(self, pair: Pair) -> None:
        self._pair = pair
        #: For each kind of message that the copy adds, its places.
        self._kinds = [*new_kinds(pair).values()]
        self._has_per_pair = any(places[0].channel for places in self._kinds)
        self._leaders = cells_of(pair.copy, "replicas.leader")
        self._offsets = range(cells_of(pair.copy, "replicas.high_watermark")[0].domain.high)
        self._records = range(len(cells_of(pair.copy, COMMIT)))
        #: By a broker's number, the facts that it holds.
        self._held = [*self._held_by_brokers()]
        # The numbers of the cells on which those facts depend, and of the cells of new messages.
        self._of_brokers = read_by(condition for _, condition in chain(*self._held))
        self._of_messages = {cell.number for place in chain(*self._kinds) for cell in place.cells}

    def unexcused(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which `question.py` may blame the step for a commit, or for a leader's new record.

        That is all states, unless the step takes facts from a message. Then unreachable states are excused, and so is a
        record that some broker has held at that offset. A leader's higher high watermark is a commit all the same.
        """
        takes_facts = self._changes_facts(step) and self._of_messages & read_by([step.enabled])
        if not takes_facts:
            return ex.TRUE
        if not self._has_per_pair and sort in self._invented:
            return ex.TRUE
        is_new = ex.TRUE
        # A step that assigns `next_record` is a write, so its record is not excused.
        if sort == RECORD and all(self._pair.copy.cells[at].path.names != (RECORD,) for at in effect(step)):
            is_new = self._unknown(step, RECORD, self._known)
        return ex.conjunction((ex.negate(self._known[_IMPOSSIBLE]), is_new))

    def inventions(self, step: Step) -> Iterator[tuple[str, str, ex.Expr]]:
        """Yield each sort of fact, the words for inventing one, and the states from which the step does so."""
        if self._has_per_pair and self._changes_facts(step):
            yield RECORD, "give a follower a record that no log has had at that offset", self._invents(step, RECORD)
            yield COMMIT, "give a follower a high watermark that no broker has had", self._invents(step, COMMIT)

    def _changes_facts(self, step: Step) -> bool:
        return not self._of_brokers.isdisjoint(effect(step))

    @cached_property
    def _invented(self) -> set[str]:
        """The sorts of fact that some step may invent for a follower."""
        steps = [each for each in self._pair.copy.steps if self._pair.is_custom(each) and self._changes_facts(each)]
        now = arbitrary(self._pair.copy.cells)
        with SatSolver(now) as solver:
            return {
                sort
                for sort, step in product((RECORD, COMMIT), steps)
                if not isinstance(solver.prove(-now.holds(self._invents(step, sort))), Proved)
            }

    def _invents(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which the step leaves a follower with a fact that is not known, and not a leader's."""
        of_leaders = [
            [(fact, ex.conjunction((_is(leader.read(), number), condition))) for fact, condition in held]
            for number, (leader, held) in enumerate(zip(self._leaders, self._held, strict=True))
        ]
        sources = {
            fact: ex.disjunction((self._known[fact], substituted(condition, effect(step))))
            for fact, condition in _by_fact(of_leaders).items()
        }
        is_unknown = self._unknown(step, sort, sources)
        return ex.conjunction((step.enabled, has_no_error(step), ex.negate(self._known[_IMPOSSIBLE]), is_unknown))

    def _unknown(self, step: Step, sort: str, sources: dict[_Fact, ex.Expr]) -> ex.Expr:
        """Return the states from which the step leaves a broker with a fact of this sort that the sources lack."""
        return ex.disjunction(
            ex.conjunction((substituted(condition, effect(step)), ex.negate(sources[fact])))
            for fact, condition in _by_fact(self._held).items()
            if fact.sort == sort
        )

    # Who states which facts

    def _record(self, is_there: ex.Expr, offset: ex.Expr, record: ex.Expr) -> _Stated:
        """Return what is stated by "this record is at this offset", wherever `is_there` holds."""
        return [
            (_Fact(RECORD, at, each), ex.conjunction((is_there, _is(offset, at), _is(record, each))))
            for at, each in product(self._offsets, self._records)
        ]

    def _commits(self, is_there: ex.Expr, end: ex.Expr) -> _Stated:
        """Return what is stated by "the offsets below `end` are committed", wherever `is_there` holds."""
        return [(_Fact(COMMIT, at), ex.conjunction((is_there, ex.less(ex.constant(at), end)))) for at in self._offsets]

    def _held_by_brokers(self) -> Iterator[_Stated]:
        """Yield for each broker the facts that its high watermark and its log state."""
        copy = self._pair.copy
        ids = iter(cells_of(copy, "replicas.log.id"))  # by broker, and then by offset
        # The cell `replicas.log` itself has the log's length.
        for length, mark in zip(cells_of(copy, "replicas.log"), cells_of(copy, "replicas.high_watermark"), strict=True):
            held = self._commits(ex.TRUE, mark.read())
            for at in map(ex.constant, self._offsets):
                held += self._record(ex.less(at, length.read()), at, next(ids).read())
            yield held

    def _guesses(self) -> Iterator[_Stated]:
        """Yield what the brokers' epochs may rule out, and what each kind of message may stand for."""
        copy = self._pair.copy
        elected = cells_of(copy, "requests.leader")  # one cell for each epoch
        next_epoch = cells_of(copy, "next_epoch")[0].read()
        # No epoch has a leader before it begins, and a broker knows the leader of its epoch, or none.
        yield [
            (_IMPOSSIBLE, ex.conjunction((is_set([each]), ex.at_most(next_epoch, ex.constant(at)))))
            for at, each in enumerate(elected)
        ]
        for leader, epoch in zip(self._leaders, cells_of(copy, "replicas.leader_epoch"), strict=True):
            is_elected = (
                ex.conjunction((_is(epoch.read(), at), ex.equal(each.read(), leader.read())))
                for at, each in enumerate(elected)
            )
            yield [(_IMPOSSIBLE, ex.conjunction((is_set([leader]), ex.negate(ex.disjunction(is_elected)))))]

        for places in self._kinds:
            fields = places[0].numbers
            # No broker sends this kind of message to itself.
            yield [(_IMPOSSIBLE, self._is_to_itself(each)) for each in places]
            # A field is an epoch that another broker than this end leads. A fetch's sender never leads its epoch.
            for epoch_field, end in product(fields, (SENDER, RECEIVER)):
                yield [(_IMPOSSIBLE, self._may_lead(each, end, each.numbers[epoch_field])) for each in places]
            # A field is a high watermark.
            for mark in fields:
                yield [*chain(*(self._commits(each.is_there, each.numbers[mark]) for each in places))]
            # Two fields are an offset and its record.
            for at, record in permutations(fields, 2):
                stated = (self._record(each.is_there, each.numbers[at], each.numbers[record]) for each in places)
                yield [*chain(*stated)]

    def _is_to_itself(self, place: Place) -> ex.Expr:
        """Return the condition that the place has a message from a broker to itself."""
        brokers = (each.path.names[1] for each in self._leaders)
        is_both = (ex.conjunction((place.ends[SENDER, each], place.ends[RECEIVER, each])) for each in brokers)
        return ex.conjunction((place.is_there, ex.disjunction(is_both)))

    def _may_lead(self, place: Place, end: str, epoch: ex.Expr) -> ex.Expr:
        """Return the condition that the place has a message, and this end of it leads the epoch, or nobody does yet."""
        ways = []
        for at, elected in enumerate(cells_of(self._pair.copy, "requests.leader")):
            leads = (
                ex.conjunction((place.ends[end, each.path.names[1]], _is(elected.read(), number)))
                for number, each in enumerate(self._leaders)
            )
            ways.append(ex.conjunction((_is(epoch, at), ex.disjunction((ex.negate(is_set([elected])), *leads)))))
        return ex.conjunction((place.is_there, ex.disjunction(ways)))

    # The induction

    @cached_property
    def _known(self) -> dict[_Fact, ex.Expr]:
        """For each fact, the condition that a broker holds it or a kept guess states it."""
        copy = self._pair.copy
        # Begin with the guesses that state nothing in any initial state.
        kept = [
            guess
            for guess in self._guesses()
            if not any(evaluate(ex.disjunction(each for _, each in guess), state) for state in copy.initial)
        ]
        # A copy may be staged without its unedited steps. They must keep the guesses too.
        steps = [*copy.steps]
        steps += (each for each in self._pair.twins() if (each.action, each.arguments) not in copy.step_numbers)
        # Most guesses fail at a send, so try the edited steps that change a message first.
        steps.sort(key=lambda step: (self._of_messages.isdisjoint(effect(step)), not self._pair.is_custom(step)))
        now = arbitrary(copy.cells)
        while broken := self._broken(kept, steps, now):
            kept = [guess for at, guess in enumerate(kept) if at not in broken]
        return _by_fact((*self._held, *kept))

    def _broken(self, guesses: Sequence[_Stated], steps: Sequence[Step], now: Symbolic) -> set[int]:
        """Find a step that may break some of the guesses, and return their positions. Return none if there is none."""
        circuit = now.circuit
        held = _by_fact(self._held)
        known = _by_fact((*self._held, *guesses))
        reads = {condition: read_by([condition]) for _, condition in chain(*guesses)}
        with SatSolver(now) as solver:
            solver.assume(-now.holds(known[_IMPOSSIBLE]))
            for step in steps:
                after = now.after(step.updates).holds
                changed = effect(step).keys()
                premises = [now.holds(step.enabled), now.holds(has_no_error(step))]
                # What a guess states after the step must have been known before it, or be held by a broker after it.
                claims = [
                    circuit.all_of(
                        circuit.any_of((-after(condition), now.holds(known[fact]), after(held[fact])))
                        for fact, condition in guess
                        if not reads[condition].isdisjoint(changed)
                    )
                    for guess in guesses
                ]
                if isinstance(solver.prove(circuit.all_of(claims), premises), Proved):
                    continue
                answers = (solver.prove(each, premises) for each in claims)
                if broken := {at for at, answer in enumerate(answers) if not isinstance(answer, Proved)}:
                    return broken
        return set()

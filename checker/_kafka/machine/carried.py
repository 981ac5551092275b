"""Proves that the messages which a user adds to the Kafka state machine carry only data that some broker has held.

`changed_assumptions.py` checks that no step invents a record or commits one unnoticed. It considers all states, even
unreachable ones in which a message holds garbage, so an honest follower that appends a fetched record would be blamed.
This module tells it which of those states to excuse, and verdicts rely on the answer.

A broker holds two sorts of fact: that a record is at an offset of its log, and that an offset is below its high
watermark. We guess which facts each kind of message states, trying every choice of fields, so that names do not matter.
A fact is known if a broker holds it or a guess states it. As in the Houdini algorithm, a guess is dropped if some step
makes it state a fact that was not known, and that no broker then holds. By induction, whatever the remaining guesses
state was once held by a broker, whoever relayed it. A new variable states nothing, so no fact passes through one.

For example, take a fetch response with the fields `offset` and `id`, which a leader fills from its log. The guess
"record `id` is at `offset`" survives, and the guess with the two fields exchanged is dropped.

Other guesses state the fact `_IMPOSSIBLE`, which no broker holds. If they survive, they describe unreachable states.
Sets of states are expressions over cells, the scalars of a state, and `pair.copy` is the user's machine.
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


def _by_fact(fact_lists: Iterable[_Stated]) -> dict[_Fact, ex.Expr]:
    """Return for each fact the condition that any of the lists states it."""
    is_stated: dict[_Fact, ex.Expr] = defaultdict(lambda: ex.FALSE)
    conditions = defaultdict(list)
    for fact, condition in chain(*fact_lists):
        conditions[fact].append(condition)
    for fact, alternatives in conditions.items():
        is_stated[fact] = ex.disjunction(alternatives)
    return is_stated


class Carried:
    """Tells the facts that steps take from messages from the facts that they invent.

    An invention is reported only if some kind of message is queued for each sender and receiver (`per_pair`), since
    other machines that passed in an earlier release must still pass. In those, `blamable_states` instead trusts no
    message for that sort of fact.
    """

    def __init__(self, pair: Pair) -> None:
        self._pair = pair
        #: For each kind of message that the user adds, the slots that can hold one.
        self._kinds = [*new_kinds(pair).values()]
        self._has_per_pair = any(slots[0].channel for slots in self._kinds)
        self._leaders = cells_of(pair.copy, "replicas.leader")
        self._offsets = range(cells_of(pair.copy, "replicas.high_watermark")[0].domain.high)
        self._records = range(len(cells_of(pair.copy, COMMIT)))
        #: By a broker's number, the facts that it holds.
        self._held = [*self._held_by_brokers()]
        # The numbers of the cells on which those facts depend, and of the cells of new messages.
        self._of_brokers = read_by(condition for _, condition in chain(*self._held))
        self._of_messages = {cell.number for slot in chain(*self._kinds) for cell in slot.cells}

    def unexcused(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which the step may be blamed for a commit, or for a leader's new record.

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
        if sort == RECORD and all(self._pair.copy.cells[number].path.names != (RECORD,) for number in effect(step)):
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
        steps = [step for step in self._pair.copy.steps if self._pair.is_custom(step) and self._changes_facts(step)]
        state = arbitrary(self._pair.copy.cells)
        with SatSolver(state) as solver:
            return {
                sort
                for sort, step in product((RECORD, COMMIT), steps)
                if not isinstance(solver.prove(-state.holds(self._invents(step, sort))), Proved)
            }

    def _invents(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which the step leaves a follower with a fact that is not known, and not a leader's."""
        leader_facts = [
            [(fact, ex.conjunction((_is(leader.read(), number), condition))) for fact, condition in facts]
            for number, (leader, facts) in enumerate(zip(self._leaders, self._held, strict=True))
        ]
        sources = {
            fact: ex.disjunction((self._known[fact], substituted(condition, effect(step))))
            for fact, condition in _by_fact(leader_facts).items()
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

    def _record(self, is_present: ex.Expr, offset: ex.Expr, record: ex.Expr) -> _Stated:
        """Return what is stated by "this record is at this offset", wherever `is_present` holds."""
        return [
            (
                _Fact(RECORD, position, record_id),
                ex.conjunction((is_present, _is(offset, position), _is(record, record_id))),
            )
            for position, record_id in product(self._offsets, self._records)
        ]

    def _commits(self, is_present: ex.Expr, end: ex.Expr) -> _Stated:
        """Return what is stated by "the offsets below `end` are committed", wherever `is_present` holds."""
        return [
            (_Fact(COMMIT, offset), ex.conjunction((is_present, ex.less(ex.constant(offset), end))))
            for offset in self._offsets
        ]

    def _held_by_brokers(self) -> Iterator[_Stated]:
        """Yield for each broker the facts that its high watermark and its log state."""
        copy = self._pair.copy
        ids = iter(cells_of(copy, "replicas.log.id"))  # by broker, and then by offset
        # The cell `replicas.log` itself has the log's length.
        for length, high_watermark in zip(
            cells_of(copy, "replicas.log"), cells_of(copy, "replicas.high_watermark"), strict=True
        ):
            facts = self._commits(ex.TRUE, high_watermark.read())
            for offset in map(ex.constant, self._offsets):
                facts += self._record(ex.less(offset, length.read()), offset, next(ids).read())
            yield facts

    def _guesses(self) -> Iterator[_Stated]:
        """Yield what the brokers' epochs may rule out, and what each kind of message may stand for."""
        copy = self._pair.copy
        epoch_leaders = cells_of(copy, "requests.leader")  # one cell for each epoch
        next_epoch = cells_of(copy, "next_epoch")[0].read()
        # No epoch has a leader before it begins, and a broker knows the leader of its epoch, or none.
        yield [
            (_IMPOSSIBLE, ex.conjunction((is_set([epoch_leader]), ex.at_most(next_epoch, ex.constant(number)))))
            for number, epoch_leader in enumerate(epoch_leaders)
        ]
        for leader, epoch in zip(self._leaders, cells_of(copy, "replicas.leader_epoch"), strict=True):
            is_elected = (
                ex.conjunction((_is(epoch.read(), number), ex.equal(epoch_leader.read(), leader.read())))
                for number, epoch_leader in enumerate(epoch_leaders)
            )
            yield [(_IMPOSSIBLE, ex.conjunction((is_set([leader]), ex.negate(ex.disjunction(is_elected)))))]

        for slots in self._kinds:
            fields = slots[0].numbers
            # No broker sends this kind of message to itself.
            yield [(_IMPOSSIBLE, self._is_to_itself(slot)) for slot in slots]
            # A field is an epoch that another broker than this end leads. A fetch's sender never leads its epoch.
            for epoch_field, end in product(fields, (SENDER, RECEIVER)):
                yield [(_IMPOSSIBLE, self._may_lead(slot, end, slot.numbers[epoch_field])) for slot in slots]
            # A field is a high watermark.
            for watermark_field in fields:
                yield [*chain(*(self._commits(slot.is_there, slot.numbers[watermark_field]) for slot in slots))]
            # Two fields are an offset and its record.
            for offset_field, record_field in permutations(fields, 2):
                fact_lists = (
                    self._record(slot.is_there, slot.numbers[offset_field], slot.numbers[record_field])
                    for slot in slots
                )
                yield [*chain(*fact_lists)]

    def _is_to_itself(self, place: Place) -> ex.Expr:
        """Return the condition that the slot has a message from a broker to itself."""
        brokers = (cell.path.names[1] for cell in self._leaders)
        is_both = (ex.conjunction((place.ends[SENDER, broker], place.ends[RECEIVER, broker])) for broker in brokers)
        return ex.conjunction((place.is_there, ex.disjunction(is_both)))

    def _may_lead(self, place: Place, end: str, epoch: ex.Expr) -> ex.Expr:
        """Return the condition that the slot has a message, and its `end` leads the epoch or nobody does yet.

        `end` is `SENDER` or `RECEIVER`.
        """
        cases = []
        for epoch_number, epoch_leader in enumerate(cells_of(self._pair.copy, "requests.leader")):
            leads = (
                ex.conjunction((place.ends[end, cell.path.names[1]], _is(epoch_leader.read(), number)))
                for number, cell in enumerate(self._leaders)
            )
            cases.append(
                ex.conjunction((_is(epoch, epoch_number), ex.disjunction((ex.negate(is_set([epoch_leader])), *leads))))
            )
        return ex.conjunction((place.is_there, ex.disjunction(cases)))

    # The induction

    @cached_property
    def _known(self) -> dict[_Fact, ex.Expr]:
        """For each fact, the condition that a broker holds it or a surviving guess states it."""
        copy = self._pair.copy
        # Begin with the guesses that state nothing in any initial state.
        guesses = [
            guess
            for guess in self._guesses()
            if not any(evaluate(ex.disjunction(condition for _, condition in guess), state) for state in copy.initial)
        ]
        # The user's machine may have been built without its unedited steps. They must preserve the guesses too.
        steps = [*copy.steps]
        steps += (step for step in self._pair.twins() if (step.action, step.arguments) not in copy.step_numbers)
        # Most guesses fail at a send, so try the edited steps that change a message first.
        steps.sort(key=lambda step: (self._of_messages.isdisjoint(effect(step)), not self._pair.is_custom(step)))
        symbolic_state = arbitrary(copy.cells)
        while broken_indices := self._broken(guesses, steps, symbolic_state):
            guesses = [guess for index, guess in enumerate(guesses) if index not in broken_indices]
        return _by_fact((*self._held, *guesses))

    def _broken(self, guesses: Sequence[_Stated], steps: Sequence[Step], now: Symbolic) -> set[int]:
        """Return the indices of the guesses that the first offending step may break. Empty if all are inductive."""
        circuit = now.circuit
        is_held = _by_fact(self._held)
        is_known = _by_fact((*self._held, *guesses))
        cells_read_by = {condition: read_by([condition]) for _, condition in chain(*guesses)}
        with SatSolver(now) as solver:
            solver.assume(-now.holds(is_known[_IMPOSSIBLE]))
            for step in steps:
                holds_after = now.after(step.updates).holds
                assigned_cells = effect(step).keys()
                premises = [now.holds(step.enabled), now.holds(has_no_error(step))]
                # What a guess states after the step must have been known before it, or be held by a broker after it.
                claims = [
                    circuit.all_of(
                        circuit.any_of((-holds_after(condition), now.holds(is_known[fact]), holds_after(is_held[fact])))
                        for fact, condition in guess
                        if not cells_read_by[condition].isdisjoint(assigned_cells)
                    )
                    for guess in guesses
                ]
                if isinstance(solver.prove(circuit.all_of(claims), premises), Proved):
                    continue
                answers = (solver.prove(claim, premises) for claim in claims)
                if broken_indices := {index for index, answer in enumerate(answers) if not isinstance(answer, Proved)}:
                    return broken_indices
        return set()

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
from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of, cells_read_by_any, has_no_error, is_any_set
from tidegauge.checker._kafka.machine.in_flight import MessageSlot, new_slots_by_kind
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language._internal.step_invariants import substitute_cells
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
_StatedFacts: TypeAlias = list[tuple[_Fact, ex.Expr]]


def _equals_constant(value: ex.Expr, code: int) -> ex.Expr:
    return ex.equal(value, ex.constant(code, value.sort))


def _merge_by_fact(fact_lists: Iterable[_StatedFacts]) -> dict[_Fact, ex.Expr]:
    """Return for each fact the condition that any of the lists states it."""
    is_stated: dict[_Fact, ex.Expr] = defaultdict(lambda: ex.FALSE)
    conditions = defaultdict(list)
    for fact, condition in chain(*fact_lists):
        conditions[fact].append(condition)
    for fact, alternatives in conditions.items():
        is_stated[fact] = ex.disjunction(alternatives)
    return is_stated


class MessageProvenance:
    """Tells the facts that steps take from messages from the facts that they invent.

    An invention is reported only if some kind of message is queued for each sender and receiver (`per_pair`), since
    other machines that passed in an earlier release must still pass. In those, `blamable_states` instead trusts no
    message for that sort of fact.
    """

    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        #: For each kind of message that the user adds, the slots that can hold one.
        self._slots_by_kind = [*new_slots_by_kind(pair).values()]
        self._has_per_pair = any(slots[0].channel for slots in self._slots_by_kind)
        self._leader_cells = cells_of(pair.copy, "replicas.leader")
        self._offsets = range(cells_of(pair.copy, "replicas.high_watermark")[0].domain.high)
        self._records = range(len(cells_of(pair.copy, COMMIT)))
        #: By a broker's number, the facts that it holds.
        self._broker_facts = [*self._list_broker_facts()]
        # The numbers of the cells on which those facts depend, and of the cells of new messages.
        self._fact_cells = cells_read_by_any(condition for _, condition in chain(*self._broker_facts))
        self._message_cells = {cell.number for slot in chain(*self._slots_by_kind) for cell in slot.cells}

    def blamable_states(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which the step may be blamed for a commit, or for a leader's new record.

        That is all states, unless the step takes facts from a message. Then unreachable states are excused, and so is a
        record that some broker has held at that offset. A leader's higher high watermark is a commit all the same.
        """
        takes_facts = self._changes_facts(step) and self._message_cells & cells_read_by_any([step.enabled])
        if not takes_facts:
            return ex.TRUE
        if not self._has_per_pair and sort in self._invented_sorts:
            return ex.TRUE
        is_new = ex.TRUE
        # A step that assigns `next_record` is a write, so its record is not excused.
        if sort == RECORD and all(
            self._pair.copy.cells[number].path.names != (RECORD,) for number in assignments_of(step)
        ):
            is_new = self._has_unsourced_fact(step, RECORD, self._known_facts)
        return ex.conjunction((ex.negate(self._known_facts[_IMPOSSIBLE]), is_new))

    def find_inventions(self, step: Step) -> Iterator[tuple[str, str, ex.Expr]]:
        """Yield each sort of fact, the words for inventing one, and the states from which the step does so."""
        if self._has_per_pair and self._changes_facts(step):
            yield (
                RECORD,
                "give a follower a record that no log has had at that offset",
                self._inventing_states(step, RECORD),
            )
            yield (
                COMMIT,
                "give a follower a high watermark that no broker has had",
                self._inventing_states(step, COMMIT),
            )

    def _changes_facts(self, step: Step) -> bool:
        return not self._fact_cells.isdisjoint(assignments_of(step))

    @cached_property
    def _invented_sorts(self) -> set[str]:
        """The sorts of fact that some step may invent for a follower."""
        steps = [step for step in self._pair.copy.steps if self._pair.is_custom(step) and self._changes_facts(step)]
        # `arbitrary` gives a symbolic state that stands for all states, and a minus sign negates an encoded condition.
        # A sort counts as invented unless SAT proves that no state lets the step invent it.
        state = arbitrary(self._pair.copy.cells)
        with SatSolver(state) as solver:
            return {
                sort
                for sort, step in product((RECORD, COMMIT), steps)
                if not isinstance(solver.prove(-state.holds(self._inventing_states(step, sort))), Proved)
            }

    def _inventing_states(self, step: Step, sort: str) -> ex.Expr:
        """Return the states in which the step leaves a follower with a fact that is not known, and not a leader's."""
        # A broker leads if its `leader` is its own number. What a leader holds after the step is a valid source, since
        # `changed_assumptions.py` checks leaders' new records and commits by other rules.
        leader_facts = [
            [(fact, ex.conjunction((_equals_constant(leader.read(), number), condition))) for fact, condition in facts]
            for number, (leader, facts) in enumerate(zip(self._leader_cells, self._broker_facts, strict=True))
        ]
        sources = {
            fact: ex.disjunction((self._known_facts[fact], substitute_cells(condition, assignments_of(step))))
            for fact, condition in _merge_by_fact(leader_facts).items()
        }
        is_unknown = self._has_unsourced_fact(step, sort, sources)
        return ex.conjunction((step.enabled, has_no_error(step), ex.negate(self._known_facts[_IMPOSSIBLE]), is_unknown))

    def _has_unsourced_fact(self, step: Step, sort: str, sources: dict[_Fact, ex.Expr]) -> ex.Expr:
        """Return the states from which the step leaves a broker with a fact of this sort that the sources lack."""
        return ex.disjunction(
            ex.conjunction((substitute_cells(condition, assignments_of(step)), ex.negate(sources[fact])))
            for fact, condition in _merge_by_fact(self._broker_facts).items()
            if fact.sort == sort
        )

    # Who states which facts

    def _record_facts(self, is_present: ex.Expr, offset: ex.Expr, record: ex.Expr) -> _StatedFacts:
        """Return what is stated by "this record is at this offset", wherever `is_present` holds."""
        return [
            (
                _Fact(RECORD, position, record_id),
                ex.conjunction((is_present, _equals_constant(offset, position), _equals_constant(record, record_id))),
            )
            for position, record_id in product(self._offsets, self._records)
        ]

    def _commit_facts(self, is_present: ex.Expr, end: ex.Expr) -> _StatedFacts:
        """Return what is stated by "the offsets below `end` are committed", wherever `is_present` holds."""
        return [
            (_Fact(COMMIT, offset), ex.conjunction((is_present, ex.less(ex.constant(offset), end))))
            for offset in self._offsets
        ]

    def _list_broker_facts(self) -> Iterator[_StatedFacts]:
        """Yield for each broker the facts that its high watermark and its log state."""
        copy = self._pair.copy
        ids = iter(cells_of(copy, "replicas.log.id"))  # by broker, and then by offset
        # The cell `replicas.log` itself has the log's length.
        for length, high_watermark in zip(
            cells_of(copy, "replicas.log"), cells_of(copy, "replicas.high_watermark"), strict=True
        ):
            facts = self._commit_facts(ex.TRUE, high_watermark.read())
            for offset in map(ex.constant, self._offsets):
                facts += self._record_facts(ex.less(offset, length.read()), offset, next(ids).read())
            yield facts

    def _generate_guesses(self) -> Iterator[_StatedFacts]:
        """Yield what the brokers' epochs may rule out, and what each kind of message may stand for."""
        copy = self._pair.copy
        # `requests` has the leader that the controller announced for each epoch. `is_any_set` tests that it is not
        # None.
        epoch_leaders = cells_of(copy, "requests.leader")  # one cell for each epoch
        next_epoch = cells_of(copy, "next_epoch")[0].read()
        # No epoch has a leader before it begins, and a broker knows the leader of its epoch, or none.
        yield [
            (_IMPOSSIBLE, ex.conjunction((is_any_set([epoch_leader]), ex.at_most(next_epoch, ex.constant(number)))))
            for number, epoch_leader in enumerate(epoch_leaders)
        ]
        for leader, epoch in zip(self._leader_cells, cells_of(copy, "replicas.leader_epoch"), strict=True):
            is_elected = (
                ex.conjunction((_equals_constant(epoch.read(), number), ex.equal(epoch_leader.read(), leader.read())))
                for number, epoch_leader in enumerate(epoch_leaders)
            )
            yield [(_IMPOSSIBLE, ex.conjunction((is_any_set([leader]), ex.negate(ex.disjunction(is_elected)))))]

        for slots in self._slots_by_kind:
            fields = slots[0].numeric_fields
            # No broker sends this kind of message to itself.
            yield [(_IMPOSSIBLE, self._is_to_itself(slot)) for slot in slots]
            # A field is an epoch that another broker than this end leads. A fetch's sender never leads its epoch.
            for epoch_field, end in product(fields, (SENDER, RECEIVER)):
                yield [(_IMPOSSIBLE, self._may_lead(slot, end, slot.numeric_fields[epoch_field])) for slot in slots]
            # A field is a high watermark.
            for watermark_field in fields:
                yield [
                    *chain(
                        *(self._commit_facts(slot.is_occupied, slot.numeric_fields[watermark_field]) for slot in slots)
                    )
                ]
            # Two fields are an offset and its record.
            for offset_field, record_field in permutations(fields, 2):
                fact_lists = (
                    self._record_facts(
                        slot.is_occupied, slot.numeric_fields[offset_field], slot.numeric_fields[record_field]
                    )
                    for slot in slots
                )
                yield [*chain(*fact_lists)]

    def _is_to_itself(self, slot: MessageSlot) -> ex.Expr:
        """Return the condition that the slot has a message from a broker to itself."""
        brokers = (cell.path.names[1] for cell in self._leader_cells)
        is_both = (ex.conjunction((slot.ends[SENDER, broker], slot.ends[RECEIVER, broker])) for broker in brokers)
        return ex.conjunction((slot.is_occupied, ex.disjunction(is_both)))

    def _may_lead(self, slot: MessageSlot, end: str, epoch: ex.Expr) -> ex.Expr:
        """Return the condition that the slot has a message, and its `end` leads the epoch or nobody does yet.

        `end` is `SENDER` or `RECEIVER`.
        """
        cases = []
        for epoch_number, epoch_leader in enumerate(cells_of(self._pair.copy, "requests.leader")):
            leads = (
                ex.conjunction((slot.ends[end, cell.path.names[1]], _equals_constant(epoch_leader.read(), number)))
                for number, cell in enumerate(self._leader_cells)
            )
            cases.append(
                ex.conjunction(
                    (
                        _equals_constant(epoch, epoch_number),
                        ex.disjunction((ex.negate(is_any_set([epoch_leader])), *leads)),
                    )
                )
            )
        return ex.conjunction((slot.is_occupied, ex.disjunction(cases)))

    # The induction

    @cached_property
    def _known_facts(self) -> dict[_Fact, ex.Expr]:
        """For each fact, the condition that a broker holds it or a surviving guess states it."""
        copy = self._pair.copy
        # Begin with the guesses that state nothing in any initial state.
        guesses = [
            guess
            for guess in self._generate_guesses()
            if not any(evaluate(ex.disjunction(condition for _, condition in guess), state) for state in copy.initial)
        ]
        # The user's machine may have been built without its unedited steps. They must preserve the guesses too.
        steps = [*copy.steps]
        steps += (step for step in self._pair.twins() if (step.action, step.arguments) not in copy.step_numbers)
        # Most guesses fail at a send, so try the edited steps that change a message first.
        steps.sort(
            key=lambda step: (self._message_cells.isdisjoint(assignments_of(step)), not self._pair.is_custom(step))
        )
        symbolic_state = arbitrary(copy.cells)
        while broken_indices := self._find_broken_guesses(guesses, steps, symbolic_state):
            guesses = [guess for index, guess in enumerate(guesses) if index not in broken_indices]
        return _merge_by_fact((*self._broker_facts, *guesses))

    def _find_broken_guesses(
        self, guesses: Sequence[_StatedFacts], steps: Sequence[Step], before: Symbolic
    ) -> set[int]:
        """Return the indices of the guesses that the first offending step may break. Empty if all are inductive."""
        circuit = before.circuit
        is_held = _merge_by_fact(self._broker_facts)
        is_known = _merge_by_fact((*self._broker_facts, *guesses))
        cells_read_by = {condition: cells_read_by_any([condition]) for _, condition in chain(*guesses)}
        with SatSolver(before) as solver:
            # This is the induction hypothesis: no guess calls the state before the step impossible.
            solver.assume(-before.holds(is_known[_IMPOSSIBLE]))
            for step in steps:
                holds_after = before.after(step.updates).holds
                assigned_cells = assignments_of(step).keys()
                premises = [before.holds(step.enabled), before.holds(has_no_error(step))]
                # What a guess states after the step must have been known before it, or be held by a broker after it.
                claims = [
                    circuit.all_of(
                        circuit.any_of(
                            (-holds_after(condition), before.holds(is_known[fact]), holds_after(is_held[fact]))
                        )
                        for fact, condition in guess
                        if not cells_read_by[condition].isdisjoint(assigned_cells)
                    )
                    for guess in guesses
                ]
                # One query settles the step if it breaks nothing. Only otherwise is each guess asked about.
                if isinstance(solver.prove(circuit.all_of(claims), premises), Proved):
                    continue
                answers = (solver.prove(claim, premises) for claim in claims)
                if broken_indices := {index for index, answer in enumerate(answers) if not isinstance(answer, Proved)}:
                    return broken_indices
        return set()

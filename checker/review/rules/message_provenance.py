"""Proves that the messages which a user adds to the Kafka state machine carry only data that some broker has held.

Suppose that a user adds a fetch response with the fields `offset` and `id`. A leader fills them from its log, and a
follower appends the record. `changed_assumptions.py` checks that no step invents a record. But it considers all states,
even unreachable ones in which the response holds garbage, so it would blame this honest follower. This module tells it
which states to excuse, and verdicts rely on the answer.

1. A broker's log and high watermark give facts, such as "m0 is at offset 1" and "offset 0 is committed".
2. Field names prove nothing, so guess every meaning that a message could have. Here one guess is "record `id` is at
   `offset`", and another has the two fields exchanged.
3. Call a fact known if a broker has it, or if a message in flight states it according to some guess. Drop a guess if a
   step can make it state a fact that was not known, and that no broker then has. Here the exchanged guess is dropped.
4. Repeat until no guess is dropped. By induction, every known fact was then once a broker's, whoever relayed it.

A list in a message may be a copy of a log. Other variables can relay a fact too, as a checkpoint or a store does.

The same loop proves that some situations never occur, such as a message from a broker to itself. Such a guess says
that the situation states the fact `_IMPOSSIBLE`. No broker has that, so the guess survives only if it never applies.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, cached_property
from itertools import chain, permutations, product, starmap
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    cells_read_by_any,
    has_no_error,
    is_any_set,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import MessageSlot, new_slots_by_kind
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.originals.description import Role
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.messages.messages import RECEIVER, SENDER
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

#: The sorts of fact. Each is named by the variable that a spec lists under `restricts` to allow inventing one.
RECORD: Final = "next_record"
COMMIT: Final = "acknowledged"
#: The variable in which a broker holds each sort of fact.
HOLDERS: Final = {RECORD: "replicas.log", COMMIT: "replicas.high_watermark"}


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

    `find_inventions` reports a step that may invent a fact for a follower. In a machine without `per_pair` messages,
    `blamable_states` then also excuses nothing for that sort of fact.
    """

    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        #: For each kind of message that the user adds, the slots that can hold one.
        self._slots_by_kind = [*new_slots_by_kind(pair).values()]
        self._has_per_pair = any(slots[0].channel for slots in self._slots_by_kind)  # only those have a queue
        self._leader_cells = cells_of(pair.copy, "replicas.leader")
        self._broker_names = [cell.path.names[1] for cell in self._leader_cells]  # the A of `replicas[A].leader`
        self._offsets = range(cells_of(pair.copy, "replicas.high_watermark")[0].domain.high)
        self._records = range(len(cells_of(pair.copy, COMMIT)))  # the variable `acknowledged` has a cell per record
        #: By a broker's number, the facts that it holds.
        self._broker_facts = [*self._list_broker_facts()]
        # The numbers of the cells on which those facts depend, and of the cells of new messages.
        self._fact_cells = cells_read_by_any(condition for _, condition in chain(*self._broker_facts))
        self._message_cells = {cell.number for slot in chain(*self._slots_by_kind) for cell in slot.cells}
        self._cells_read_by = cache(lambda condition: cells_read_by_any([condition]))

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
        if self._changes_facts(step):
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
        yield from self._guess_impossible_epochs()
        yield from self._guess_stored_facts()
        for slots in self._slots_by_kind:
            yield from self._guess_impossible_messages(slots)
            yield from self._guess_meanings(slots)
            yield from self._guess_lists(slots)

    def _guess_stored_facts(self) -> Iterable[_StatedFacts]:
        """Guess of each stored offset that it is a high watermark, and of each new list of entries that it is a log."""
        pair = self._pair
        offsets = cells_of(pair.copy, "replicas.high_watermark")[0].domain
        stored_cells = [*pair.added_cells, *pair.list_cells(Role.CHECKPOINT, Role.LOG_START)]
        guesses: dict[str, _StatedFacts] = defaultdict(list)
        lengths: dict[tuple[str, ...], ex.Expr] = {}  # by the path of a list, whose first cell is its length
        for cell in stored_cells:
            path = cell.path.names
            if cell.number in self._message_cells or cell.number in self._fact_cells:
                continue
            if path[-1] == "id" and path[:-2] in lengths and path[-2].isdigit():
                offset = ex.constant(int(path[-2]))
                is_present = ex.less(offset, lengths[path[:-2]])
                guesses[cell.path._variable] += self._record_facts(is_present, offset, cell.read())
            elif cell.domain.without_none == offsets:
                lengths[path[:-1]] = cell.read()
                guesses[cell.path._variable] += self._commit_facts(ex.TRUE, cell.read())
        return guesses.values()

    def _guess_impossible_epochs(self) -> Iterator[_StatedFacts]:
        """Yield situations of leaders and epochs that should never occur."""
        copy = self._pair.copy
        # `requests` has the leader that the controller announced for each epoch. `is_any_set` tests that it is not
        # None.
        epoch_leaders = cells_of(copy, "requests.leader")  # one cell for each epoch
        next_epoch = cells_of(copy, "next_epoch")[0].read()
        # An epoch that has not begun already has a leader.
        yield [
            (_IMPOSSIBLE, ex.conjunction((is_any_set([epoch_leader]), ex.at_most(next_epoch, ex.constant(number)))))
            for number, epoch_leader in enumerate(epoch_leaders)
        ]
        # A broker believes in a leader that was not elected for the broker's epoch.
        for leader, epoch in zip(self._leader_cells, cells_of(copy, "replicas.leader_epoch"), strict=True):
            is_elected = (
                ex.conjunction((_equals_constant(epoch.read(), number), ex.equal(epoch_leader.read(), leader.read())))
                for number, epoch_leader in enumerate(epoch_leaders)
            )
            yield [(_IMPOSSIBLE, ex.conjunction((is_any_set([leader]), ex.negate(ex.disjunction(is_elected)))))]

    def _guess_impossible_messages(self, slots: Sequence[MessageSlot]) -> Iterator[_StatedFacts]:
        """Yield situations that may never occur for one kind of message, and would let a leader act as a follower."""
        yield [(_IMPOSSIBLE, self._is_to_itself(slot)) for slot in slots]
        # For example, a fetch response is addressed to the leader of the epoch that it names.
        for epoch_field, end in product(slots[0].numeric_fields, (SENDER, RECEIVER)):
            yield [(_IMPOSSIBLE, self._may_lead(slot, end, slot.numeric_fields[epoch_field])) for slot in slots]

    def _guess_meanings(self, slots: Sequence[MessageSlot]) -> Iterator[_StatedFacts]:
        """Guess of each field that it is a high watermark or a committed offset, and of each two that they are an
        offset and its record.
        """
        fields = slots[0].numeric_fields
        for name, distance in product(fields, map(ex.constant, (0, 1))):
            ends = ((slot.is_occupied, ex.add(slot.numeric_fields[name], distance)) for slot in slots)
            yield [*chain(*starmap(self._commit_facts, ends))]
        for offset, record in permutations(fields, 2):
            fact_lists = (
                self._record_facts(slot.is_occupied, slot.numeric_fields[offset], slot.numeric_fields[record])
                for slot in slots
            )
            yield [*chain(*fact_lists)]

    def _guess_lists(self, slots: Sequence[MessageSlot]) -> Iterator[_StatedFacts]:
        """Guess of each list of entries in a message that it is a log."""
        fields = slots[0].numeric_fields
        for name in (field.removesuffix(".0.id") for field in fields if field.endswith(".0.id")):
            facts: _StatedFacts = []
            for slot, offset in product(slots, self._offsets):
                if record := slot.numeric_fields.get(f"{name}.{offset}.id"):
                    is_in_list = ex.less(ex.constant(offset), slot.numeric_fields[f"{name}.length"])
                    is_present = ex.conjunction((slot.is_occupied, is_in_list))
                    facts += self._record_facts(is_present, ex.constant(offset), record)
            yield facts

    def _is_to_itself(self, slot: MessageSlot) -> ex.Expr:
        """Return the condition that the slot has a message from a broker to itself."""
        brokers = self._broker_names
        is_both = (ex.conjunction((slot.ends[SENDER, broker], slot.ends[RECEIVER, broker])) for broker in brokers)
        return ex.conjunction((slot.is_occupied, ex.disjunction(is_both)))

    def _may_lead(self, slot: MessageSlot, end: str, epoch: ex.Expr) -> ex.Expr:
        """Return the condition that the slot has a message, and its `end` leads the epoch or nobody does yet.

        `end` is `SENDER` or `RECEIVER`.
        """
        cases = []
        for epoch_number, epoch_leader in enumerate(cells_of(self._pair.copy, "requests.leader")):
            leads = (
                ex.conjunction((slot.ends[end, broker], _equals_constant(epoch_leader.read(), number)))
                for number, broker in enumerate(self._broker_names)
            )
            is_this_epoch = _equals_constant(epoch, epoch_number)
            has_no_leader = ex.negate(is_any_set([epoch_leader]))
            cases.append(ex.conjunction((is_this_epoch, ex.disjunction((has_no_leader, *leads)))))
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
        original_steps = self._pair.twins()
        steps += (step for step in original_steps if (step.action, step.arguments) not in copy.step_numbers)
        # Most guesses fail at a send, so try the edited steps that change a message first.
        steps.sort(
            key=lambda step: (self._message_cells.isdisjoint(assignments_of(step)), not self._pair.is_custom(step))
        )
        symbolic_state = arbitrary(copy.cells)
        while broken_indices := self._find_broken_guesses(guesses, steps, symbolic_state):
            guesses = [guess for index, guess in enumerate(guesses) if index not in broken_indices]
        return _merge_by_fact((*self._broker_facts, *guesses))

    def _find_broken_guesses(self, guesses: Sequence[_StatedFacts], steps: list[Step], before: Symbolic) -> set[int]:
        """Return the indices of the guesses that the first offending step may break. Empty if all are inductive.

        The steps before that one move to the end of `steps`, since they are the least likely to break the rest.
        """
        circuit = before.circuit
        is_held = _merge_by_fact(self._broker_facts)
        is_known = _merge_by_fact((*self._broker_facts, *guesses))
        # By a cell's number, the statements that read it. A step assigns few cells, and so can change few statements.
        readers = defaultdict(list)
        for index, guess in enumerate(guesses):
            for fact, condition in guess:
                for cell in self._cells_read_by(condition):
                    readers[cell].append((index, fact, condition))
        with SatSolver(before) as solver:
            # This is the induction hypothesis: no guess calls the state before the step impossible.
            solver.assume(-before.holds(is_known[_IMPOSSIBLE]))
            for position, step in enumerate(steps):
                holds_after = before.after(step.updates).holds
                premises = [before.holds(step.enabled), before.holds(has_no_error(step))]
                # What a guess states after the step must have been known before it, or be held by a broker after it.
                parts = defaultdict(list)
                for index, fact, condition in dict.fromkeys(chain(*(readers[cell] for cell in assignments_of(step)))):
                    excuses = -holds_after(condition), before.holds(is_known[fact]), holds_after(is_held[fact])
                    parts[index].append(circuit.any_of(excuses))
                claims = {index: circuit.all_of(literals) for index, literals in parts.items()}
                # One query settles the step if it breaks nothing. Only otherwise is each guess asked about.
                if isinstance(solver.prove(circuit.all_of(claims.values()), premises), Proved):
                    continue
                answers = {index: solver.prove(claim, premises) for index, claim in claims.items()}
                if broken_indices := {index for index, answer in answers.items() if not isinstance(answer, Proved)}:
                    steps[:] = steps[position:] + steps[:position]
                    return broken_indices
        return set()

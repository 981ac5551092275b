"""Confirms that a permutation of the replicas is no symmetry, and explains why in a message for the user.

When z3 refutes a symmetry, it proposes a state. `Renaming` evaluates that state in plain Python before it is believed:
each `harms_…` method says whether the state really is a counterexample. `plainest` then resets as many cells (scalar
state variables) as it can to their initial values, and `prover.py` has `refutation_of` word the result:

    Swapping A and B is not a symmetry: in this state elect(leader=A) is enabled, but in the same state with A and B
    swapped elect(leader=B) is not.

The second step there is the `twin` of the first: the same action with renamed arguments.

A state is a tuple with an integer for each cell. An `Obligation` names the part of the protocol that was refuted, and
has the solver's state and the step's number. A witness is a condition that some run must reach.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TypeAlias, assert_never

from tidegauge.checker.core.prove.certificate import Kind, Obligation
from tidegauge.model.errors import InternalError, SourceLocation
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.domains import Scalar, Scalarset
from tidegauge.model.language.evaluate import enabled, evaluate
from tidegauge.model.language.expr import Expr, cells_read
from tidegauge.model.language.protocol import Cell, Permutation, Predicate, Protocol, State, Step

#: A condition on a state.
Test: TypeAlias = Callable[[State], bool]

#: Cells that do not change are shown beside those that do, up to this many in all.
SHOWN_CELLS = 12

#: If the image of an initial state is not initial, this many of the cells that differ are shown.
TELLING_CELLS = 3


@dataclass(frozen=True)
class Renaming:
    """Applies a permutation to concrete states and steps, and tests by evaluation what it fails to preserve."""

    protocol: Protocol
    permutation: Permutation

    @cached_property
    def moved(self) -> tuple[int, ...]:
        """For each cell the number of the cell that its value moves to."""
        return self.protocol.moved_cells(self.permutation)

    @cached_property
    def text(self) -> str:
        """The permutation as a phrase: `A and B swapped`, or `A renamed to B, B to C, C to A`."""
        first, *others = self._name_pairs
        if self._is_swap:
            return f"{' and '.join(first)}{self._scalarset_suffix} swapped"
        tail = "".join(f", {old} to {new}" for old, new in others)
        return f"{first[0]}{self._scalarset_suffix} renamed to {first[1]}{tail}"

    @cached_property
    def doing(self) -> str:
        """The permutation as the subject of a sentence: `Swapping A and B`, or `Renaming A to B, B to C, C to A`."""
        if self._is_swap:
            return f"Swapping {' and '.join(self._name_pairs[0])}{self._scalarset_suffix}"
        moves = ", ".join(f"{old} to {new}" for old, new in self._name_pairs)
        return f"Renaming {moves}{self._scalarset_suffix}"

    @cached_property
    def _name_pairs(self) -> tuple[tuple[str, str], ...]:
        """The old and the new name of each member that moves."""
        names = self._scalarset.members
        moves = enumerate(self.permutation.image)
        return tuple((names[member], names[image]) for member, image in moves if member != image)

    @property
    def _is_swap(self) -> bool:
        return len(self._name_pairs) == 2

    @property
    def _scalarset_suffix(self) -> str:
        """The words that say which scalarset (set of interchangeable members) is permuted, if the protocol has
        several.
        """
        return "" if len(self.protocol.scalarsets) == 1 else f" of {self._scalarset.name}"

    @cached_property
    def _scalarset(self) -> Scalarset:
        return next(scalarset for scalarset in self.protocol.scalarsets if scalarset.name == self.permutation.scalarset)

    def state(self, state: State) -> State:
        """Return the renamed state."""
        # Values both move and change: with A and B swapped, `leader_of[A] = B` becomes `leader_of[B] = A`.
        image = list(state)
        for cell, value in enumerate(state):
            image[self.moved[cell]] = self.value(cell, value)
        return tuple(image)

    def value(self, cell: int, value: int) -> int:
        """Rename a value of that cell. A value outside the cell's domain stays as it is."""
        domain = self.protocol.cells[cell].domain
        return self.permutation.code(domain, value) if domain.low <= value <= domain.high else value

    def twin(self, step: Step) -> Step | None:
        """Return the step of the same action with renamed arguments, if there is one."""
        return self.protocol.permuted_step(step, self.permutation)

    def harms_initial(self, state: State) -> bool:
        """Return whether renaming this initial state gives a state that is not initial."""
        return self.state(state) not in self.protocol.initial

    def harms_predicate(self, predicate: Predicate, state: State) -> bool:
        """Return whether renaming the state changes the predicate's truth."""
        return evaluate(predicate.expr, state) != evaluate(predicate.expr, self.state(state))

    def harms_step(self, step: Step, state: State) -> bool:
        """Whether the step in this state and its twin in the renamed state differ, in their guards or their effects."""
        twin = self.twin(step)
        is_enabled = enabled(step, state)
        # A step without a twin is symmetric only where it is disabled, since the twin was left out as never enabled.
        if twin is None or not enabled(twin, self.state(state)):
            return is_enabled
        return not is_enabled or bool(self.parted_cells(step, twin, state))

    def parted_cells(self, step: Step, twin: Step, state: State) -> tuple[int, ...]:
        """Return the cells in which the twin's successor differs from the renamed successor of the step.

        They are numbered as in the renamed state. Values outside a domain, which would be a model error, are compared
        as they are.
        """
        expected = self.expected(step, state)
        actual = _values_after(twin, self.state(state))
        return tuple(cell for cell in expected if expected[cell] != actual[cell])

    def expected(self, step: Step, state: State) -> dict[int, int]:
        """Return the renamed successor, as a value for each cell."""
        after = _values_after(step, state)
        return {self.moved[cell]: self.value(cell, value) for cell, value in after.items()}


def _values_after(step: Step, state: State) -> dict[int, int]:
    """Return each cell's value after the step, without checking its guard or the domains."""
    return dict(enumerate(state)) | {update.cell: evaluate(update.value, state) for update in step.updates}


def is_harm(renaming: Renaming, obligation: Obligation) -> bool:
    """Return whether evaluation confirms that the obligation's state is a counterexample to the symmetry."""
    protocol = renaming.protocol
    state = obligation.state
    if state is None:
        return False
    match obligation.kind:
        case Kind.INITIAL:
            return renaming.harms_initial(state)
        case Kind.ACTION:
            return obligation.step is not None and renaming.harms_step(protocol.steps[obligation.step], state)
        case Kind.INVARIANT | Kind.WITNESS:
            return renaming.harms_predicate(_find_predicate(protocol, obligation.name), state)
        case _:
            assert_never(obligation.kind)


def plainest(harms: Test, trusted: Test, state: State, plain: State) -> State:
    """Simplify a counterexample, by giving as many cells as possible their value in the reference state `plain`.

    `harms` tests whether a state is still a counterexample, and `trusted` whether it is type-correct. Raises
    `InternalError` if `state` itself fails either test.
    """
    if not (trusted(state) and harms(state)):
        raise InternalError(f"z3 refutes with the state {state}, and the evaluator does not agree")
    simpler_state = state
    for cell, value in enumerate(plain):
        candidate = (*simpler_state[:cell], value, *simpler_state[cell + 1 :])
        if candidate != simpler_state and trusted(candidate) and harms(candidate):
            simpler_state = candidate
    if simpler_state == state:
        return state
    return plainest(harms, trusted, simpler_state, plain)  # one change may have made another possible


@dataclass(frozen=True, slots=True)
class Shown:
    """A row of the message's table: what a cell holds in a state, and in the renamed state."""

    path: str
    value: str
    renamed_value: str


@dataclass(frozen=True, slots=True)
class Refutation:
    """Why a permutation is not a symmetry. `str()` gives the sentence, a table of the cells that matter, and the source
    line.

    `hidden` counts the cells that the table leaves out. The state is type-correct, but may be unreachable.
    """

    permutation: Permutation
    obligation: Obligation
    sentence: str
    renaming: str
    cells: tuple[Shown, ...]
    hidden: int
    place: SourceLocation | None

    def __str__(self) -> str:
        lines = [self.sentence, *self._table_lines()]
        if self.hidden:
            lines.append(f"  ({self.hidden} more that are the same in both)")
        if self.place is not None:
            lines.append(f"  {self.place.portable}: {self.place.source()}".removesuffix(": "))
        return "\n".join(lines)

    def _table_lines(self) -> Iterator[str]:
        if not self.cells:
            return
        rows = [("", "this state", f"with {self.renaming}")]
        rows += [(cell.path, cell.value, cell.renamed_value) for cell in self.cells]
        widths = [max(len(row[column]) for row in rows) for column in (0, 1)]
        for path, value, renamed in rows:
            yield f"  {path:{widths[0]}}  {value:{widths[1]}}  {renamed}"


def refutation_of(protocol: Protocol, permutation: Permutation, obligation: Obligation) -> Refutation:
    """Put a refuted obligation into words."""
    renaming = Renaming(protocol, permutation)
    state = obligation.state
    assert state is not None
    match obligation.kind:
        case Kind.INITIAL:
            explanation = _explain_initial_state(renaming, state)
        case Kind.ACTION:
            assert obligation.step is not None
            explanation = _explain_step(renaming, protocol.steps[obligation.step], state)
        case Kind.INVARIANT | Kind.WITNESS:
            explanation = _explain_predicate(renaming, obligation, state)
        case _:
            assert_never(obligation.kind)
    cells, hidden_count = _select_rows(renaming, state, explanation.cells)
    sentence = f"{renaming.doing} is not a symmetry: {explanation.text}."
    return Refutation(permutation, obligation, sentence, renaming.text, cells, hidden_count, explanation.place)


@dataclass(frozen=True, slots=True)
class _Explanation:
    """What a message says about one refutation.

    `text` is the second half of its sentence. `cells` are those that matter, the most informative first, numbered as in
    the state before renaming. `place` is the line to quote.
    """

    text: str
    cells: tuple[int, ...]
    place: SourceLocation | None


def _find_predicate(protocol: Protocol, name: str) -> Predicate:
    return next(predicate for predicate in (*protocol.properties, *protocol.witnesses) if predicate.name == name)


def _explain_initial_state(renaming: Renaming, state: State) -> _Explanation:
    differing = tuple(cell for cell, value in enumerate(renaming.state(state)) if value != state[cell])
    return _Explanation("it turns this initial state into one that is not initial", differing[:TELLING_CELLS], None)


def _explain_predicate(renaming: Renaming, obligation: Obligation, state: State) -> _Explanation:
    predicate = _find_predicate(renaming.protocol, obligation.name)
    truth, renamed_truth = ("true", "false") if evaluate(predicate.expr, state) else ("false", "true")
    text = (
        f"the {obligation.kind.value} {predicate.name} is {truth} in this state, "
        f"but {renamed_truth} in the same state with {renaming.text}"
    )
    return _Explanation(text, _cells_read_by([predicate.expr]), predicate.formula.place or predicate.place)


def _explain_step(renaming: Renaming, step: Step, state: State) -> _Explanation:
    twin = renaming.twin(step)
    if twin is None:
        return _explain_missing_twin(renaming, step)
    if enabled(step, state) and enabled(twin, renaming.state(state)):
        return _explain_update(renaming, step, twin, state)
    return _explain_guard(renaming, step, twin, state)


def _explain_missing_twin(renaming: Renaming, step: Step) -> _Explanation:
    """Describe a step that is enabled and has no twin."""
    protocol = renaming.protocol
    action = protocol.action_named[step.action]
    arguments = zip(action.parameters, step.arguments, strict=True)
    renamed = tuple(renaming.permutation.code(parameter.domain, code) for parameter, code in arguments)
    missing_step_text = name_step(protocol, replace(step, arguments=renamed))
    text = f"in this state {name_step(protocol, step)} is enabled, but {missing_step_text} is never possible"
    return _Explanation(text, _cells_read_by(_guards(step)), action.place)


def _explain_guard(renaming: Renaming, step: Step, twin: Step, state: State) -> _Explanation:
    """Describe a step and its twin of which only one is enabled."""
    protocol = renaming.protocol
    is_enabled = enabled(step, state)
    twin_text = "it" if twin is step else name_step(protocol, twin)
    step_verb, twin_verb = ("is", "is not") if is_enabled else ("is not", "is")
    text = (
        f"in this state {name_step(protocol, step)} {step_verb} enabled, "
        f"but in the same state with {renaming.text} {twin_text} {twin_verb}"
    )
    disabled_step, disabled_in = (twin, renaming.state(state)) if is_enabled else (step, state)
    false_condition = next(condition for condition in disabled_step.guard if not evaluate(condition.expr, disabled_in))
    # The cells that the failing line reads matter most, so they come before those of the rest of the guards.
    on_that_line = (
        condition.expr for condition in (*step.guard, *twin.guard) if condition.place == false_condition.place
    )
    return _Explanation(text, _cells_read_by(on_that_line, _guards(step, twin)), false_condition.place)


def _explain_update(renaming: Renaming, step: Step, twin: Step, state: State) -> _Explanation:
    """Describe the first cell in which a step and its twin have different effects."""
    protocol = renaming.protocol
    target = renaming.parted_cells(step, twin, state)[0]
    source = renaming.moved.index(target)
    domain = protocol.cells[target].domain
    step_value = _values_after(step, state)[source]
    twin_value = _values_after(twin, renaming.state(state))[target]
    expected_value = renaming.value(source, step_value)
    text = (
        f"from this state {name_step(protocol, step)} leads to "
        f"{protocol.cells[source].path} = {_format_value(domain, step_value)}; "
        f"from the same state with {renaming.text}, "
        f"{name_step(protocol, twin)} should lead to "
        f"{protocol.cells[target].path} = {_format_value(domain, expected_value)}, "
        f"but leads to {_format_value(domain, twin_value)}"
    )
    # The results differ, so at least one of the steps writes the cell. The twin's line is quoted if both do.
    writers = [update for update in step.updates if update.cell == source]
    writers += [update for update in twin.updates if update.cell == target]
    cells = _cells_read_by((update.value for update in writers), _guards(step, twin))
    return _Explanation(text, cells, writers[-1].place)


def _guards(*steps: Step) -> list[Expr]:
    return [condition.expr for step in steps for condition in step.guard]


def _format_value(domain: Scalar, value: int) -> str:
    return domain.show(value) if domain.low <= value <= domain.high else str(value)


def _cells_read_by(*groups: Iterable[Expr]) -> tuple[int, ...]:
    """Return the cells that the expressions read, each once, those of earlier groups first."""
    return tuple(dict.fromkeys(cell for exprs in groups for expr in exprs for cell in cells_read(expr)))


def _select_rows(renaming: Renaming, state: State, cells: tuple[int, ...]) -> tuple[tuple[Shown, ...], int]:
    """Return the rows of the table, in the order of the state, and how many cells were left out.

    All cells that differ between the two states are shown, and as many of the others as fit.
    """
    image = renaming.state(state)
    differing = [cell for cell in cells if state[cell] != image[cell]]
    unchanged = [cell for cell in cells if state[cell] == image[cell]]
    spare_rows = max(0, SHOWN_CELLS - len(differing))
    shown_cells = sorted(differing + unchanged[:spare_rows])
    rows = (_make_row(renaming.protocol.cells[cell], state[cell], image[cell]) for cell in shown_cells)
    return tuple(rows), len(cells) - len(shown_cells)


def _make_row(cell: Cell, value: int, renamed: int) -> Shown:
    return Shown(str(cell.path), cell.domain.show(value), cell.domain.show(renamed))

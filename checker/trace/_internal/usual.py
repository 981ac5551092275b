"""What other rules would do in a state of a design."""

from __future__ import annotations

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.trace._internal.own_lines import Calls
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.protocol import Protocol, State, Step


class Beside:
    """Two protocols. `shared` maps the cells of the first to the other's."""

    def __init__(self, own: Protocol, other: Protocol) -> None:
        self.own, self.other = own, other
        theirs = {(cell.path, cell.domain): cell.number for cell in other.cells}
        keys = ((cell.number, (cell.path, cell.domain)) for cell in own.cells)
        self.shared = {number: theirs[key] for number, key in keys if key in theirs}

    def as_own(self, theirs: State, own: State) -> State:
        """A state of the first, with the other's values of the shared variables."""
        return tuple(theirs[self.shared[cell]] if cell in self.shared else value for cell, value in enumerate(own))

    def as_theirs(self, own: State, theirs: State) -> State:
        values = {other: own[cell] for cell, other in self.shared.items()}
        return tuple(values.get(cell, value) for cell, value in enumerate(theirs))

    def twin(self, own: Step) -> Step | None:
        number = self.other.step_numbers.get((own.action, own.arguments))
        return None if number is None else self.other.steps[number]


class Usual(Beside):
    """A design beside Kafka. A protocol that is no design stands beside itself, and so never differs."""

    def __init__(self, own: Protocol, spec: Spec | None = None) -> None:
        other, self._code, self.edits = own, spec.code if spec else (), None
        if spec and spec.code:
            traits = traits_of(spec.protocol_source)
            base = traits.without_code(spec.document) or spec.protocol_source
            base = next((each.source for each in traits_of(base).other_choices()), base)  # of a policy
            with prints_aside(), sized_for_proofs():
                other, self.edits = base.protocol(), traits.edits()
        super().__init__(own, other)

    def after(self, step: Step, state: State, own: State) -> State | None:
        """Where Kafka's step leads, with the custom variables of `own`. None if Kafka refuses it."""
        twin, before = self.twin(step), self.as_theirs(state, self.other.initial[0])
        return self.as_own(apply(self.other, twin, before), own) if twin and enabled(twin, before) else None

    def is_users(self, place: SourceLocation | None) -> bool:
        is_custom = self.edits.is_edited if self.edits else lambda each: not each.portable.startswith("model/")
        return place is not None and is_custom(place)

    def difference(self, step: Step, state: State, guard: SourceLocation | None) -> str:
        """The user's line by which a step of Kafka's has another effect, or a false `guard`. Empty if none is found."""
        after = state if guard else apply(self.own, step, state)
        if not ((twin := self.twin(step)) and (right := self.after(step, state, after))):
            return ""
        if self.edits and guard:
            return f"The edit at {(line := self.edits.line(step.action, guard)).portable} {self.edits.change(line)}."
        if self.edits:
            *_, (_, line, original) = self.edits.causes([step], [state, after])
            return f"The edit at {line.portable} {self.edits.change(line)}. {original}"
        theirs = Calls(self.other, twin, self.as_theirs(state, self.other.initial[0]), ())
        found = Calls(self.own, step, state, self._code).lines(after, after if guard else right, theirs)
        return "" if self.is_users(guard) else next((text for _, text in found), "")

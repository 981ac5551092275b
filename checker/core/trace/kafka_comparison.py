"""Compares one step of a user's design with Kafka's step, to find the user's line that makes them differ.

The explanations of traces use this for sentences such as "elect (mine.py:9) returns B; Kafka's rule returns C." A rule
is a function of the model that a user may replace.

Staging runs an action's Python on symbolic values, and keeps only expressions over cells (the integers of a state).
Those do not say which function returned what. So `CallRecorder` stages the step again under Python's profiler, and
evaluates each result in the state at hand. The same is done for Kafka's step, and the results that one call site (the
calling line) received in the two steps are compared.
"""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import fields, is_dataclass
from functools import cache
from pathlib import Path
from traceback import walk_stack
from types import FrameType
from typing import Any, NamedTuple

from tidegauge.checker.core.trace.execution import stage_again
from tidegauge.checker.core.trace.reason import find_enclosing_path
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import SetValue
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate
from tidegauge.model.language.plain.flow import Flow
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.scalars import Scalarlike, Truth
from tidegauge.model.language.show import differences, show_state
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.source_location import is_language
from tidegauge.model.language.staging.updates import step_of


class _UserCall(NamedTuple):
    """A call from the shipped model into the user's code."""

    name: str
    line: str
    value: str  # the result as text, or "" if it cannot be shown
    #: The call sites on the stack, the innermost first, each with the number of results that it had received before.
    sites: list[tuple[object, int]]


class CallRecorder:
    """Records the function calls that one step makes in one state.

    `results` has the values that each call site received, in order. `user_calls` has the calls into the user's `files`.
    """

    def __init__(self, protocol: Protocol, step: Step, state: State, files: Collection[Path]) -> None:
        self.results: dict[object, list[str]] = defaultdict(list)
        self.user_calls: list[_UserCall] = []
        # Staging runs all branches of a user's function. Each call has a local `Flow`, and each `return` becomes
        # `flow.end("Return", value)`. This has the line of the `return` that the state at hand takes.
        self._return_lines: dict[Flow, int] = {}
        self._protocol = protocol
        self._step = step
        self._state = state
        self._memo = Memo()
        self._is_user_file = cache(lambda file: Path(file).resolve() in {path.resolve() for path in files})
        stage_again(protocol, step, self._observe)

    def blame_lines(
        self, after: State, expected: State, other: CallRecorder | None, other_name: str = ""
    ) -> Iterator[tuple[str, str]]:
        """Yield the user's lines in this step, each with a sentence, the likeliest to be wrong first.

        The order is: a rule whose result differs from that in `other`, an assignment whose value differs from that in
        the state `expected`, a custom action, and last any other function that the step runs. `after` is the state
        after the step, and `expected` what it should be.
        """
        protocol = self._protocol
        other_results = other.results if other else {}
        other_name = other_name or "Kafka's rule"
        last_resorts = []
        for call in self.user_calls:
            name, line, value, _ = call
            if not value:
                last_resorts.append((line, f"The step runs {name} ({line})."))
                continue
            other_value = self._find_counterpart(call, other_results)
            if not other_value:
                last_resorts.append((line, f"{name} ({line}) returns {value}."))
            elif other_value != value:
                yield line, f"{name} ({line}) returns {value}; {other_name} returns {other_value}."
        shown_values = dict(show_state(protocol, after))
        for update in self._step.updates:
            if update.place and not update.place.is_ours and after[update.cell] != expected[update.cell]:
                line = update.place.portable
                path = find_enclosing_path(str(protocol.cells[update.cell].path), shown_values)
                yield line, f"{line} sets {path} to {shown_values[path]}."
        place = protocol.action_named[self._step.action].place
        if place and not place.is_ours:
            yield place.portable, f"The step is {self._step.action} ({place.portable})."
        yield from reversed(last_resorts)

    def _find_counterpart(self, call: _UserCall, other_results: dict[object, list[str]]) -> str:
        """Return the result that the other protocol got in place of this call's, or "" if none is found.

        If the user's B was the third result of some shipped line, take that line's third result in the other protocol.
        The line may never run there, so also try the callers to which B was passed on unchanged.
        """
        for site, index in call.sites:
            received = self.results[site]
            other_received = other_results.get(site, [])
            if index < len(received) and received[index] == call.value and index < len(other_received):
                return other_received[index]
        return ""

    def _observe(self, frame: FrameType, event: str, result: object) -> None:
        """Record a call's result. Python's profiler calls this while the step is staged."""
        code = frame.f_code
        caller = frame.f_back
        # `step_of` builds the finished step. Staging may then run the action again, on values that no state has.
        if code is step_of.__code__:
            sys.setprofile(None)
        # Note the line of the `return` that this state takes.
        if code is Flow.end.__code__ and caller and frame.f_locals["kind"] == "Return" and self._is_reached():
            self._return_lines.setdefault(frame.f_locals["self"], caller.f_lineno)
        if event != "return" or not caller:
            return
        # Skip the calls to and from the modelling language itself, which only build expressions.
        if is_language(code.co_filename) or is_language(caller.f_code.co_filename):
            return
        value = self._format_value(result)
        # A user's function returns. It counts only if no other one of the user's has called it.
        if self._is_user_file(code.co_filename) and self._is_reached():
            sites = [(outer.f_code, outer.f_lineno) for outer, _ in walk_stack(caller)]
            if not any(self._is_user_file(outer_code.co_filename) for outer_code, _ in sites):
                # Name the `return` that is taken, or the `def` if there is no result to show.
                return_lines = (
                    self._return_lines.get(local) for local in frame.f_locals.values() if isinstance(local, Flow)
                )
                line_number = next(filter(None, return_lines), frame.f_lineno) if value else code.co_firstlineno
                line = SourceLocation(code.co_filename, line_number).portable
                counted_sites: list[tuple[object, int]] = [(site, len(self.results[site])) for site in sites]
                self.user_calls.append(_UserCall(code.co_name, line, value, counted_sites))
        self.results[caller.f_code, caller.f_lineno].append(value)

    def _is_reached(self) -> bool:
        """Whether this state takes the branch that is being staged. Staging runs every branch."""
        # The last draft is the step that is being built, and its scope is the condition of the enclosing branches.
        return bool(drafts and evaluate(drafts[-1]._scope, self._state, self._memo))

    def _format_value(self, value: Any) -> str:
        """The value in this state, as text. Empty for a kind of value that cannot be shown."""
        if isinstance(value, Scalarlike):
            code = evaluate(value.expr, self._state, self._memo)
            return str(bool(code)) if isinstance(value, Truth) else value.domain.show(code)
        if isinstance(value, SetValue):
            members = (
                member for member in value.members() if evaluate(value.has(member).expr, self._state, self._memo)
            )
            return f"{{{', '.join(map(self._format_value, members))}}}"
        if is_dataclass(value) and not isinstance(value, type):
            parts = {field.name: getattr(value, field.name) for field in fields(value)}
            if all(isinstance(part, Scalarlike | int) for part in parts.values()):
                fields_text = ", ".join(f"{name}={self._format_value(part)}" for name, part in parts.items())
                return f"{type(value).__name__}({fields_text})"
        return str(value) if isinstance(value, int) else ""


class Beside:
    """Translates states and steps between the protocol being explained (`own`) and an `other` protocol.

    `shared` maps the cells of `own` to the cells of `other` with the same path and domain.
    """

    def __init__(self, own: Protocol, other: Protocol) -> None:
        self.own = own
        self.other = other
        other_numbers = {(cell.path, cell.domain): cell.number for cell in other.cells}
        keys = ((cell.number, (cell.path, cell.domain)) for cell in own.cells)
        self.shared = {number: other_numbers[key] for number, key in keys if key in other_numbers}

    def as_own(self, theirs: State, own: State) -> State:
        """The state `own`, with the shared variables taken from `theirs`."""
        return tuple(theirs[self.shared[cell]] if cell in self.shared else value for cell, value in enumerate(own))

    def as_theirs(self, own: State, theirs: State) -> State:
        """The state `theirs`, with the shared variables taken from `own`."""
        values = {other: own[cell] for cell, other in self.shared.items()}
        return tuple(values.get(cell, value) for cell, value in enumerate(theirs))

    def twin(self, own: Step) -> Step | None:
        """The other protocol's step with the same action and arguments, if there is one."""
        number = self.other.step_numbers.get((own.action, own.arguments))
        return None if number is None else self.other.steps[number]


class Usual(Beside):
    """Compares a user's design (`own`) with Kafka's usual behaviour (`other`).

    `edits` is set if the design is an edited copy of the shipped state machine. A protocol without user's code is
    compared with itself, so nothing differs.
    """

    def __init__(self, own: Protocol, spec: Spec | None = None) -> None:
        kafka_protocol = own
        self._code: Collection[Path] = ()
        self.edits = None
        if spec and spec.code:
            self._code = spec.code
            # `spec.code` lists the user's Python files, and a source is a protocol that is not yet staged. Its traits
            # answer questions about the model, here how to put shipped rules in place of that code.
            traits = traits_of(spec.protocol_source)
            base_source = traits.without_code(spec.document) or spec.protocol_source
            # If the spec still selects a user's rule or feature, take the first alternative to it.
            base_source = next((choice.source for choice in traits_of(base_source).other_choices()), base_source)
            # Send anything that the model prints to standard error, and allow states that are too large for a search.
            with prints_aside(), sized_for_proofs():
                kafka_protocol = base_source.protocol()
                self.edits = traits.edits()
        super().__init__(own, kafka_protocol)

    def after(self, step: Step, state: State, own: State) -> State | None:
        """Return the state after Kafka's version of the step, or None if Kafka disables it.

        The custom variables, which Kafka lacks, have their values from `own`.
        """
        kafka_step = self.twin(step)
        # Variables that only Kafka has get their initial values.
        before = self.as_theirs(state, self.other.initial[0])
        if kafka_step and enabled(kafka_step, before):
            return self.as_own(apply(self.other, kafka_step, before), own)
        return None

    def takes(self, step: Step, state: State) -> bool:
        """Whether Kafka's version of the step is enabled in this state."""
        return bool(self.after(step, state, state))

    def is_users(self, place: SourceLocation | None) -> bool:
        """Whether the user wrote or edited this line."""
        if place is None:
            return False
        if self.edits:
            return bool(self.edits.is_edited(place))
        return not place.portable.startswith("model/")

    def difference(self, step: Step, state: State, guard: SourceLocation | None) -> str:
        """Sentences on the user's line that gives a step of Kafka's another effect, or makes its `guard` false.

        Empty if none is found.
        """
        # A `guard` is given only for a disabled step, which leaves the state as it is.
        design_after = state if guard else apply(self.own, step, state)
        kafka_step = self.twin(step)
        kafka_after = self.after(step, state, design_after)
        if not (kafka_step and kafka_after):
            return ""
        if guard:
            return self._explain_guard(step, kafka_step, state, guard)
        return self._explain_effect(step, kafka_step, state, design_after, kafka_after)

    def _explain_guard(self, step: Step, kafka_step: Step, state: State, guard: SourceLocation) -> str:
        """Name the user's line that makes the guard false, although Kafka can take the step."""
        if self.edits:
            return f"The edit at {self.edits.responsible_edit(step.action, guard).portable} is in the way."
        sentences = self._compare_calls(step, kafka_step, state, design_after=state, expected=state)
        # If the user wrote the guard itself, there is no other line to find, and the caller quotes the guard.
        return "" if self.is_users(guard) else next(sentences, "")

    def _explain_effect(
        self, step: Step, kafka_step: Step, state: State, design_after: State, kafka_after: State
    ) -> str:
        """Name the user's line that gives the step another effect, and say what Kafka does."""
        if self.edits:
            causes = self.edits.find_deviations([step], [state, design_after])
            # A cause with a text is about a guard or the initial state, and not about the effect.
            lines = [cause.place.portable for cause in causes if not cause.text]
            return f"The edit at {' and '.join(lines)} changes its effect."
        text = next(self._compare_calls(step, kafka_step, state, design_after, expected=kafka_after), "")
        changes = differences(self.own, kafka_after, design_after)
        kafka_values = ", ".join(f"{change.path}={change.before} (here {change.after})" for change in changes)
        says_what_kafka_does = "rule returns" in text  # as in "…; Kafka's rule returns C."
        return text if says_what_kafka_does else f"{text} Kafka leaves {kafka_values}.".lstrip()

    def _compare_calls(
        self, step: Step, kafka_step: Step, state: State, design_after: State, expected: State
    ) -> Iterator[str]:
        """Record both steps, and return sentences on the user's lines, the likeliest to be wrong first."""
        kafka_calls = CallRecorder(self.other, kafka_step, self.as_theirs(state, self.other.initial[0]), files=())
        design_calls = CallRecorder(self.own, step, state, files=self._code)
        return (text for _, text in design_calls.blame_lines(design_after, expected, kafka_calls))

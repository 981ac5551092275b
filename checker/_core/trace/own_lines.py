"""Compares what the user's lines do in one step with what Kafka does there.

A staged step is only expressions, and does not say which function returned what. So the step is staged again, with
Python's profiler watching its calls, and each result is evaluated in the state at hand (`Calls`). The same is done for
Kafka's step. A rule's result is compared with the one that the same *call site*, the line that called it, received
there. That gives sentences such as "elect (mine.py:9) returns B; Kafka's rule returns C."

A *rule* is a function of the model that a user may replace. In *plain Python*, staging runs every branch of a function,
and the function's `Flow` notes each `return`.
"""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import fields, is_dataclass
from functools import cache
from pathlib import Path
from traceback import walk_stack
from types import FrameType
from typing import Any

from tidegauge.checker._core.trace.own_names import stage_again
from tidegauge.checker._core.trace.reason import unit_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Deviation, Edits
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import SetValue
from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language._internal.source_location import is_language
from tidegauge.model.language._internal.updates import step_of
from tidegauge.model.language._plain.flow import Flow
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.scalars import Scalarlike, Truth
from tidegauge.model.language.show import differences, show_state


class Calls:
    """The function calls that one step makes in one state.

    `results` has the values that each call site received, in order. `custom` has each call into the user's `files` from
    outside them: its name, line and result, and the call sites on the stack, the innermost first. Each site has its
    *turn*, the position in `results` of the value that it was then waiting for.
    """

    def __init__(self, protocol: Protocol, step: Step, state: State, files: Collection[Path]) -> None:
        self.results: dict[object, list[str]] = defaultdict(list)
        self.custom: list[tuple[str, str, str, list[tuple[object, int]]]] = []
        self._returns: dict[Flow, int] = {}  # plain Python stages every `return`; this is the one that is taken
        self._protocol = protocol
        self._step = step
        self._state = state
        self._memo = Memo()
        self._is_users = cache(lambda file: Path(file).resolve() in {each.resolve() for each in files})
        stage_again(protocol, step, self._observe)

    def lines(self, after: State, right: State, other: Calls | None, who: str = "") -> Iterator[tuple[str, str]]:
        """Yield the user's lines in this step, each with a sentence, the likeliest to be wrong first.

        The order is: a rule whose result differs from that in `other`, an assignment whose value differs from that in
        the state `right`, a custom action, and last any other function that the step runs. `after` is the state after
        the step, and `right` what it should be. `who` is what the sentences call `other`.
        """
        protocol = self._protocol
        theirs = other.results if other else {}
        who = who or "Kafka's rule"
        ran = []
        for name, line, value, sites in self.custom:
            # Where a call site passed this value on, find what the same site received in the other protocol.
            counterparts = (
                result
                for site, turn in sites
                if value in self.results[site][turn : turn + 1]
                for result in theirs.get(site, ())[turn:]
            )
            if not value:
                ran.append((line, f"The step runs {name} ({line})."))
                continue
            usual = next(counterparts, "")
            if not usual:
                ran.append((line, f"{name} ({line}) returns {value}."))
            elif usual != value:
                yield line, f"{name} ({line}) returns {value}; {who} returns {usual}."
        shown = dict(show_state(protocol, after))
        for each in self._step.updates:
            if each.place and not each.place.is_ours and after[each.cell] != right[each.cell]:
                line = each.place.portable
                path = unit_of(str(protocol.cells[each.cell].path), shown)
                yield line, f"{line} sets {path} to {shown[path]}."
        place = protocol.action_named[self._step.action].place
        if place and not place.is_ours:
            yield place.portable, f"The step is {self._step.action} ({place.portable})."
        yield from reversed(ran)

    def _observe(self, frame: FrameType, event: str, result: object) -> None:
        """Record a call's result. Python's profiler calls this while the step is staged."""
        code = frame.f_code
        caller = frame.f_back
        # `step_of` ends the staging. Stop there, since a second run may follow, on values that no state has.
        if code is step_of.__code__:
            sys.setprofile(None)
        # Note the line of the `return` that this state takes.
        if code is Flow.end.__code__ and caller and frame.f_locals["kind"] == "Return" and self._is_reached():
            self._returns.setdefault(frame.f_locals["self"], caller.f_lineno)
        if event != "return" or not caller:
            return
        if is_language(code.co_filename) or is_language(caller.f_code.co_filename):
            return
        value = self._shown(result)
        # A user's function returns. It counts only if no other one of the user's has called it.
        if self._is_users(code.co_filename) and self._is_reached():
            sites = [(each.f_code, each.f_lineno) for each, _ in walk_stack(caller)]
            if not any(self._is_users(each.co_filename) for each, _ in sites):
                # Name the `return` that is taken, or the `def` if there is no result to show.
                taken = (self._returns.get(each) for each in frame.f_locals.values() if isinstance(each, Flow))
                number = next(filter(None, taken), frame.f_lineno) if value else code.co_firstlineno
                line = SourceLocation(code.co_filename, number).portable
                self.custom.append((code.co_name, line, value, [(at, len(self.results[at])) for at in sites]))
        self.results[caller.f_code, caller.f_lineno].append(value)

    def _is_reached(self) -> bool:
        """Whether this state takes the branch that is being staged. Staging runs every branch."""
        return bool(drafts and evaluate(drafts[-1]._scope, self._state, self._memo))

    def _shown(self, value: Any) -> str:
        """The value in this state, as text. Empty for a kind of value that cannot be shown."""
        if isinstance(value, Scalarlike):
            code = evaluate(value.expr, self._state, self._memo)
            return str(bool(code)) if isinstance(value, Truth) else value.domain.show(code)
        if isinstance(value, SetValue):
            members = (each for each in value.members() if evaluate(value.has(each).expr, self._state, self._memo))
            return f"{{{', '.join(map(self._shown, members))}}}"
        if is_dataclass(value) and not isinstance(value, type):
            parts = {each.name: getattr(value, each.name) for each in fields(value)}
            if all(isinstance(each, Scalarlike | int) for each in parts.values()):
                shown = ", ".join(f"{name}={self._shown(part)}" for name, part in parts.items())
                return f"{type(value).__name__}({shown})"
        return str(value) if isinstance(value, int) else ""


def edit_behind(edits: Edits, found: Sequence[Deviation], details: Sequence[Deviation]) -> tuple[list[str], list[str]]:
    """Return the edited lines by which a step departs from the original, and their diff.

    Each deviation in `found` names one such line. For a new action, `details` has one for each line that matters, and
    those are quoted instead.
    """
    places = [each.place for each in details or found]
    if details:
        diff = edits.quote(places)
    else:
        hunks = dict.fromkeys(tuple(edits.diff(each)) for each in places)  # several lines may be in one
        diff = [text for hunk in hunks for text in hunk]
    return [*dict.fromkeys(each.portable for each in places)], diff


class Beside:
    """Two protocols to compare.

    `shared` maps the cells of `own` to the cells of `other` with the same path and domain.
    """

    def __init__(self, own: Protocol, other: Protocol) -> None:
        self.own = own
        self.other = other
        theirs = {(cell.path, cell.domain): cell.number for cell in other.cells}
        keys = ((cell.number, (cell.path, cell.domain)) for cell in own.cells)
        self.shared = {number: theirs[key] for number, key in keys if key in theirs}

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
    """A user's design, compared with Kafka.

    A protocol without user's code is compared with itself, so nothing differs.
    """

    def __init__(self, own: Protocol, spec: Spec | None = None) -> None:
        other = own
        self._code: Collection[Path] = ()
        self.edits = None
        if spec and spec.code:
            self._code = spec.code
            traits = traits_of(spec.protocol_source)
            base = traits.without_code(spec.document) or spec.protocol_source
            # If there is still a custom policy or feature, take the first alternative to it.
            base = next((each.source for each in traits_of(base).other_choices()), base)
            with prints_aside(), sized_for_proofs():
                other = base.protocol()
                self.edits = traits.edits()
        super().__init__(own, other)

    def after(self, step: Step, state: State, own: State) -> State | None:
        """Return the state after Kafka's version of the step, or None if Kafka disables it.

        The custom variables, which Kafka lacks, have their values from `own`.
        """
        twin = self.twin(step)
        before = self.as_theirs(state, self.other.initial[0])
        if twin and enabled(twin, before):
            return self.as_own(apply(self.other, twin, before), own)
        return None

    def takes(self, step: Step, state: State) -> bool:
        """Whether Kafka's version of the step is enabled in this state."""
        return bool(self.after(step, state, state))

    def is_users(self, place: SourceLocation | None) -> bool:
        """Whether the user wrote or edited this line."""
        if place is None:
            return False
        if self.edits:
            return self.edits.is_edited(place)
        return not place.portable.startswith("model/")

    def difference(self, step: Step, state: State, guard: SourceLocation | None) -> str:
        """Sentences on the user's line that gives a step of Kafka's another effect, or makes its `guard` false.

        Empty if none is found.
        """
        after = state if guard else apply(self.own, step, state)
        twin = self.twin(step)
        right = self.after(step, state, after)  # the state after Kafka's step
        if not (twin and right):
            return ""
        if self.edits and guard:
            return f"The edit at {self.edits.line(step.action, guard).portable} is in the way."
        if self.edits:
            # A cause with a text is about a guard or the initial state, and not about the effect.
            lines = [each.place.portable for each in self.edits.causes([step], [state, after]) if not each.text]
            return f"The edit at {' and '.join(lines)} changes its effect."
        theirs = Calls(self.other, twin, self.as_theirs(state, self.other.initial[0]), ())
        blamed = Calls(self.own, step, state, self._code).lines(after, after if guard else right, theirs)
        text = "" if self.is_users(guard) else next((text for _, text in blamed), "")
        changes = differences(self.own, right, after)
        left = ", ".join(f"{each.path}={each.before} (here {each.after})" for each in changes)
        if guard or "rule returns" in text:  # that says already what Kafka does
            return text
        return f"{text} Kafka leaves {left}.".lstrip()

"""Finds the step to blame for a counterexample. Reports and pictures call `cause_of`, which changes no verdict.

A record may be lost in step 9 because a follower truncated too far in step 5. The report should then say "Cause: step 5
…", with the values involved. Three explanations are tried in order.

`_blame_edits` applies if the user has edited a copy of a shipped protocol. It names the edits that the trace needs.
If those are most of its steps, or the invariant is new too, `_single_out` marks a late message and a few assignments.

`_blame_other_rules` replays the trace under other rules that prevent it, such as a known fix. A step at which the two
differ is a `Departure`. What the other rules do there decides the wording:

    they have no such step              "step 5 cannot happen with …"
    they refuse the step                "step 5 skips a check that … makes"
    they give it another effect         "step 5 leaves x = 0 instead of 1"
    that effect would disable step 8    the same, or "step 8 relies on what step 5 should have changed"

A mistake that the model can put into words gets those words instead.

`_blame_broken_lemmas` uses the helper invariants (lemmas) of the safety proof. A lemma may be false for a while without
harm, as while a response is in flight, so it blames the earliest step that breaks one for the rest of the trace.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain, dropwhile
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.blockage import find_point_of_no_return
from tidegauge.checker.core.trace.kafka_comparison import CallRecorder
from tidegauge.checker.core.trace.reason import (
    descend_to_false_part,
    find_deciding_cells,
    find_enclosing_path,
    quote_false_condition,
    unmet_requirement,
)
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.checker.explain.blamed_edits import find_blamed_edits, quote_cuts
from tidegauge.checker.explain.decisive_steps import DecisiveStep, find_last_assignments, find_needed_message
from tidegauge.checker.explain.departure import Departure, find_departures
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import ModelError
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.expr import Op, cells_read, walk
from tidegauge.model.language.protocol import NO_DEADLOCK, Predicate, State
from tidegauge.model.language.show import differences, sentence, show_state, snapshot
from tidegauge.model.language.staging.step_invariants import StepInvariant

#: Values that have not changed since the initial state are listed only while the list stays this short.
_SHORT_LIST_LENGTH: Final = 6
_LONGEST_FAULT: Final = 70


@dataclass(frozen=True, slots=True)
class BrokenLemma:
    """A lemma's name and sentence, and the case in which it is false: `leader = A, follower = B`."""

    name: str
    summary: str
    case: str

    @property
    def text(self) -> str:
        return " ".join(filter(None, (f"{self.name}:", self.summary, self.case and f"False for {self.case}.")))


@dataclass(frozen=True, slots=True)
class InvolvedValue:
    """A value behind the cause, the step that last changed it (0 if none has), and its value under other rules."""

    path: str
    value: str
    step: int
    instead: str = ""

    @property
    def since(self) -> str:
        if self.instead:
            return f"would be {self.instead}"
        return f"since step {self.step}" if self.step else "initial value"

    @property
    def text(self) -> str:
        return f"{self.path} = {self.value} ({self.since})"


@dataclass(frozen=True, slots=True)
class Cause:
    """`step` counts from 1. `fault` says what is wrong with it: `breaks LeaderHasAllItWrote`."""

    step: int
    fault: str
    sentences: tuple[str, ...]
    values: tuple[InvolvedValue, ...]
    lemmas: tuple[BrokenLemma, ...] = ()
    is_in_words: bool = False  # the fault is clear without the values
    line: str = ""  # the user's, as `policy.py:7`
    title: str = ""  # in place of the step and its fault
    steps: tuple[int, ...] = ()  # those in which an edit shows; `step` is then the last of them
    #: The first `sentences`, in a group for each step: a sentence, and then the step's edited lines.
    _quotations: tuple[Sequence[str], ...] = field(default=(), kw_only=True)

    @property
    def _marked_steps(self) -> tuple[int, ...]:
        return self.steps or (self.step,)

    @property
    def heading(self) -> str:
        fault = "breaks the safety argument" if self.lemmas else self.fault
        return f"Cause: {self.title or f'step {self.step} {fault}'}"

    @property
    def summary(self) -> str:
        return self.heading.removeprefix("Cause: ") + (self.line and f" ({self.line})")

    @property
    def mark(self) -> str:
        """What to write beside the step."""
        return f"Cause: {self.fault}"

    @property
    def paragraphs(self) -> tuple[str, ...]:
        """Those that begin with `- `, `+ ` or two spaces are lines of a diff."""
        return self.sentences if self.steps else (" ".join(self.sentences),)

    @property
    def texts(self) -> tuple[str, ...]:
        """What follows the heading, where there is no room for a table."""
        return (*self.sentences, *filter(None, ["; ".join(value.text for value in self.values)]))


def cause_of(trace: Trace) -> Cause | None:
    """Return the cause of a violated invariant, or of a stall (a state from which the protocol cannot recover).

    Other liveness violations, deadlocks and a user's queries have no cause. A step that loses a message is quoted.
    """
    cause = _find_cause(trace)
    if not (cuts := quote_cuts(trace)):
        return cause
    paragraphs = [text for texts in cuts.values() for text in texts]
    if cause and cause.steps:
        return replace(cause, sentences=(*cause.sentences, *paragraphs))
    return Cause(max(cuts), "loses a message", tuple(paragraphs), values=(), is_in_words=True, steps=tuple(cuts))


def _find_cause(trace: Trace) -> Cause | None:
    predicate = trace.predicate
    if stall := trace._stall:
        # This is the step after which every state of the trace is stuck, or 0 if even the initial state is.
        step, is_exact = find_point_of_no_return(stall, trace.states)
        fault = "is the point of no return" if is_exact else "is at or past the point of no return"
        stuck_sentences = tuple(f"Stuck at {requirement}" for requirement in trace.reason().missing)
        # An edit may have led to a state in which a guard of Kafka's blocks recovery.
        # Lead with the "Stuck at" sentences, unless the edits' own explanation names a user's line that blocks recovery
        # or a step whose effect the user has changed.
        opening = stuck_sentences
        if trace._obstacle.place or trace._obstacle.changed:
            opening = ()
        if edit_cause := _blame_edits(trace, opening):
            return edit_cause
        return Cause(step, fault, stuck_sentences, values=(), is_in_words=True) if step else None
    # `is_about_runs` marks a liveness property. A query, which the user gives as text, has no source line.
    if trace.is_about_runs or not trace.is_counterexample or predicate.name == NO_DEADLOCK or predicate.place is None:
        return None
    if edit_cause := _blame_edits(trace):
        return edit_cause
    if trace._spec and (departures := find_departures(trace, trace._spec)):
        return _blame_other_rules(trace, departures)
    lemma_cause = _blame_broken_lemmas(trace)
    if lemma_cause is None and any(action._is_derived for action in trace.protocol.actions):
        return _single_out(trace, find_last_assignments(trace))
    return lemma_cause and _with_user_line(lemma_cause, trace, departure=None)


def _blame_other_rules(trace: Trace, departures: Sequence[Departure]) -> Cause:
    """Blame the first departure, unless it is in doubt and the lemmas point to another."""
    first = departures[0]
    is_sure = _is_known_fix(first) or not first.blocked
    if not is_sure and len(departures) == 1:
        known_mistake, _ = _describe_mistake(trace, first)
        is_sure = bool(known_mistake)
    if is_sure:
        return _with_user_line(_blame_departure(trace, first, is_sure=True), trace, first)
    # The other rules' effect would have disabled a later step, number `blocked`. Either step may do the harm, so look
    # for a departure that also breaks a lemma.
    lemma_cause = _blame_broken_lemmas(trace)
    confirmed = next(
        (departure for departure in departures if lemma_cause and departure.number == lemma_cause.step), None
    )
    blamed = confirmed or first
    return _with_user_line(_blame_departure(trace, blamed, is_sure=confirmed is not None), trace, blamed)


def _is_known_fix(departure: Departure) -> bool:
    """Only the fix of a known bug has sentences for what it does (`rule`) and for what the bug does (`fault`)."""
    return bool(departure.rules.rule)


def _with_user_line(cause: Cause, trace: Trace, departure: Departure | None) -> Cause:
    """Where a user's code extends Kafka, cite the user's line, unless the bug is a known one."""
    spec = trace._spec
    number = departure.number if departure else cause.step
    is_known_bug = departure is not None and _is_known_fix(departure)
    if spec and spec.code and traits_of(spec.protocol_source).is_shipped and not is_known_bug:
        step = trace.steps[number - 1]
        before, after = trace.states[number - 1 : number + 1]
        # Record what each function returns in this step under both sets of rules. `blame_lines` compares the results
        # and yields the likeliest line first, which is the only one used.
        other_calls = (
            CallRecorder(departure.replay.other, departure.step, departure.before, files=())
            if departure and departure.step
            else None
        )
        other_subject = f"with {departure.rules.name}, it" if departure and departure.rules.source.code else ""
        # This is the state that the other rules would have left. Without other rules, compare with the previous state.
        correct_state = departure.replay.as_own(departure.after or departure.before, after) if departure else before
        calls = CallRecorder(trace.protocol, step, before, files=spec.code)
        for line, text in calls.blame_lines(after, correct_state, other_calls, other_subject):
            # A text such as "may_join (policy.py:7) returns True; Kafka's rule returns False" already says why the
            # other rules refuse the step. Then drop the sentence from `unmet_requirement`, which quotes their guard.
            other_sentences = (
                old_sentence
                for old_sentence in cause.sentences
                if not (" returns " in text and "The failing guard" in old_sentence)
            )
            opening = text if number == cause.step else f"In step {number}: {text}"
            return replace(cause, line=line, sentences=(opening, *other_sentences))
    return cause


def _blame_edits(trace: Trace, opening: Sequence[str] = ()) -> Cause | None:
    """Blame the user's edits. If the violation needs several steps, single out none, since any may be the mistake.

    The text begins with the sentences of `opening`. Each entry of `edits` is about one step. There are three kinds:

    - A step whose edited lines are quoted has their `places`, and `texts`.
    - A step whose edited lines are already quoted for another step has neither.
    - A step that only wrote what a stuck step tests has a remark in `texts`, and no places.
    """
    if not (edits := find_blamed_edits(trace)):
        return None
    # Only the first two kinds are marked in the trace.
    marked_edits = sorted(edit for edit in edits if edit.places or not edit.texts)
    places = listed([*dict.fromkeys(place for edit in marked_edits for place in edit.places)])
    # A new invariant depends on every step that assigns its variables, so blaming those steps would say nothing.
    if len(marked_edits) > 1 and not trace._stall and trace.predicate.place and not trace.predicate.place.is_ours:
        return _single_out(trace, find_last_assignments(trace))
    # Nor would marks on most of a run. Only those nearest to the harm stay, or else a message that the run needs.
    most_marks = max(2, len(trace._with_recovery_attempt.steps) // 2)
    nearest_edits = [edit for edit in edits if edit in marked_edits][:most_marks]
    if len(marked_edits) > most_marks and not trace._stall and find_needed_message(trace):
        return _single_out(trace, [DecisiveStep(nearest_edits[0].step, "depends on the edit", "")])
    marked_edits = sorted(nearest_edits)
    steps = tuple(edit.step for edit in marked_edits)
    quotations = [[*edit.texts] for edit in edits if edit.texts]
    if len(steps) == 1:
        title = f"the edit at {places} {marked_edits[0].effect}"
        fault = f"depends on the edit at {places}"
        for texts in quotations:
            texts[0] = texts[0].replace(f", at {places}.", ".")  # the title has the places
    else:
        title = f"steps {listed([*map(str, steps)])} depend on the edit at {places}"
        *earlier_edits, last_edit = marked_edits
        if last_edit.is_disabling:  # that step is never taken, so its number would mean nothing
            earlier_steps = listed([f"step {edit.step}" for edit in earlier_edits])
            title = f"after {earlier_steps}, the edit at {places} {last_edit.effect}"
        fault = "depends on the edit"
    if opening:
        quotations[:1] = [[*opening, *chain(*quotations[:1])]]
    sentences = tuple(chain(*quotations))
    if not all(edit.texts for edit in marked_edits):
        sentences += ("The other marked steps run the same edits.",)
    return Cause(
        steps[-1], fault, sentences, (), is_in_words=True, title=title, steps=steps, _quotations=tuple(quotations)
    )


def _single_out(trace: Trace, other_steps: Iterable[DecisiveStep]) -> Cause | None:
    """Give the false condition, a message that the run needs, and these steps, with the edits that they run."""
    by_number: dict[int, DecisiveStep] = {}
    for step in filter(None, (find_needed_message(trace), *other_steps)):
        by_number.setdefault(step.number, step)
    if not (steps := [*by_number.values()][: max(1, len(trace.steps) // 2)]):
        return None
    edits = find_blamed_edits(trace, {step.number: step.remark for step in steps})
    quotations = [[*edit.texts] for edit in edits if edit.texts] or [
        [f"Step {step.number} is {name_step(trace.protocol, trace.steps[step.number - 1])}. {step.remark}"]
        for step in steps
    ]
    reason = trace.reason()
    quotations[0].insert(0, f"At the end, {reason.comparison or quote_false_condition(reason.condition, reason)}.")
    return Cause(
        steps[0].number,
        "decides the violation",
        tuple(chain(*quotations)),
        values=(),
        is_in_words=True,
        title=f"step {steps[0].number} {steps[0].fault}",
        steps=tuple(sorted(step.number for step in steps)),
        _quotations=tuple(quotations),
    )


def _list_differing_values(trace: Trace, departure: Departure) -> tuple[InvolvedValue, ...]:
    """Return the values after the step that would be different under the other rules."""
    number = departure.number
    trace_state = trace.states[departure.number]
    # `as_own` copies the other rules' values into the trace's state, so that the two can be compared. In each change,
    # `before` is the value in the trace, and `after` is the value under the other rules.
    changes = differences(
        trace.protocol, trace_state, departure.replay.as_own(departure.after or departure.before, trace_state)
    )
    values = tuple(InvolvedValue(change.path, change.before, number, change.after) for change in changes)
    # prefer the values that the blocked step's guard reads
    if departure.blocked:
        guard_paths = [
            str(trace.protocol.cells[cell].path) for cell in cells_read(trace.steps[departure.blocked - 1].enabled)
        ]
        shown_state = dict(show_state(trace.protocol, trace_state))
        guard_variables = {find_enclosing_path(path, shown_state) for path in guard_paths}
        values = tuple(value for value in values if value.path in guard_variables) or values
    return values


def _blame_departure(trace: Trace, departure: Departure, *, is_sure: bool) -> Cause:
    """Word the departure by the table at the top of this file. Its last wording is used only if not `is_sure`."""
    rules = departure.rules
    other_protocol = departure.replay.other
    number = departure.number
    values = _list_differing_values(trace, departure)
    fault, instead = _describe_mistake(trace, departure)
    if departure.step is None and "__" in trace.steps[number - 1].action:  # a fault that undoes a shortcut
        return Cause(number, "is one that the original leaves out", (), values)
    if departure.step is None:
        # The other rules have no such step. Say "with this effect", since they may have another action in its place.
        explanation = rules.rule or "Those rules have no step with this effect."
        return Cause(
            number, fault or f"cannot happen with {rules.name}", (explanation,), values, is_in_words=bool(fault)
        )
    if departure.after is None:  # the other rules refuse the step
        explanation = (
            f"With {rules.name}: {instead}"
            if instead
            else f"{unmet_requirement(other_protocol, departure.step, departure.before)}."
        )
        return Cause(number, fault or f"skips a check that {rules.name} makes", (rules.rule or explanation,), ())
    # Both sets of rules allow the step, but with different effects. Describe only what differs.
    instead = instead or _drop_shared_sentences(
        sentence(other_protocol, departure.step, departure.before, departure.after), trace.sentences()[number - 1]
    )
    if departure.blocked and not (is_sure or instead):
        # Suppose that the other rules silently drop a message in step 5, when it becomes stale, and that the trace
        # accepts it in step 8. A reader sees the mistake in step 8, so blame that.
        explanation = f"With {rules.name}, step {number} would have left other values, which rule it out."
        return Cause(departure.blocked, f"relies on what step {number} should have changed", (explanation,), values)
    consequence = (
        f"Step {departure.blocked} could then not happen."
        if departure.blocked
        else "The same steps would then do no harm."
    )
    safe_behaviour = rules.rule or (
        f"With {rules.name}: {instead}" if instead else f"That does not happen with {rules.name}."
    )
    return Cause(
        number,
        fault or _describe_wrong_value(values[0]),
        (f"{safe_behaviour} {consequence}",),
        values,
        is_in_words=bool(fault),
    )


def _describe_mistake(trace: Trace, departure: Departure) -> tuple[str, str]:
    """Return what the step does wrong and what the other rules do instead. Either text is empty if it is unknown."""
    if departure.rules.fault or departure.step is None:
        return departure.rules.fault, ""
    trace_state = snapshot(trace.protocol, trace.states[departure.number])
    return traits_of(departure.rules.source).describe_mistake(
        departure.replay.other, departure.step, departure.before, departure.after, trace_state
    )


def _drop_shared_sentences(other_text: str, trace_text: str) -> str:
    """Return the other rules' description of a step, from the first sentence that the trace's description lacks."""
    return ". ".join(
        dropwhile(lambda part: part.rstrip(".") in trace_text.rstrip(".").split(". "), other_text.split(". "))
    )


def _describe_wrong_value(value: InvolvedValue) -> str:
    text = f"leaves {value.path} = {value.value} instead of {value.instead}"
    return text if len(text) <= _LONGEST_FAULT else f"leaves the wrong value in {value.path}"


def _blame_broken_lemmas(trace: Trace) -> Cause | None:
    """Blame the first step that breaks a lemma for good. Return None if no step before the last does so."""
    lemmas = _select_relevant_lemmas(trace)
    memos = [Memo() for _ in trace.states]
    truths = [
        [evaluate(lemma.expr, *state_and_memo) for state_and_memo in zip(trace.states, memos, strict=True)]
        for lemma in lemmas
    ]
    # For each lemma that was once true and ends false, find the step after its last true state. For example, the row
    # [1, 0, 1, 0, 0] gives step 3.
    false_since = {
        number: len(row) - row[::-1].index(1) for number, row in enumerate(truths) if any(row) and not row[-1]
    }
    step = min(false_since.values(), default=len(trace.steps))
    if step == len(trace.steps):
        return None
    # No step is at fault if the trace was already broken when it began.
    if any(_is_initial_state_to_blame(trace, lemma) for lemma, row in zip(lemmas, truths, strict=True) if not any(row)):
        return None
    # Lemmas are declared from the most basic on, so the first that this step breaks is the nearest to the bug.
    most_basic = next(number for number, row in enumerate(truths) if row[step - 1] and not row[step])
    # That lemma may become true again, so also name the first that stays false from this step on.
    lemma_numbers = sorted({most_basic, next(number for number, since in false_since.items() if since == step)})
    broken_lemmas, cells = zip(
        *(_describe_broken_lemma(lemmas[number], trace.states[step]) for number in lemma_numbers), strict=True
    )
    fault = f"breaks {' and '.join(lemma.name for lemma in broken_lemmas)}"
    return Cause(
        step,
        fault,
        tuple(lemma.text for lemma in broken_lemmas),
        tuple(_list_involved_values(trace, step, cells[0])),
        broken_lemmas,
    )


def _is_initial_state_to_blame(trace: Trace, lemma: Predicate) -> bool:
    """Whether a lemma that is never true depends only on values that no step changes, and the violation on one of them.

    Any other lemma that is never true just does not describe this protocol.
    """
    # a cell is one integer of the state
    cells = find_deciding_cells(lemma.expr, trace.states[0])
    is_untouched = all(state[cell] == trace.states[0][cell] for state in trace.states for cell in cells)
    return is_untouched and not cells.isdisjoint(find_deciding_cells(trace.predicate.expr, trace.states[-1]))


def _select_relevant_lemmas(trace: Trace) -> Sequence[Predicate]:
    """Return the lemmas if they can support the violated invariant. They never support an invariant of a step."""
    predicate = trace.predicate
    if isinstance(predicate, StepInvariant):
        return ()
    try:
        lemmas = trace.protocol.lemmas
    except ModelError:  # `certify` reports it; a search does not depend on lemmas
        return ()
    # Nor can they argue for an invariant that turns on a variable which none of them reads.
    cells = trace.protocol.cells
    lemma_variables = {
        cells[node.value].path._variable for node in walk(lemma.expr for lemma in lemmas) if node.op is Op.READ
    }
    deciding_cells = find_deciding_cells(predicate.expr, trace.states[-1])
    is_covered = all(cells[cell].path._variable in lemma_variables for cell in deciding_cells)
    if not is_covered:
        return ()
    return lemmas


def _describe_broken_lemma(lemma: Predicate, state: State) -> tuple[BrokenLemma, frozenset[int]]:
    # The bindings are the values of the quantified variables for which the lemma fails, and the scope is its failing
    # part. The cells that decide that part and its premises hold the values worth showing.
    bindings, premises, scope, _ = descend_to_false_part(lemma.formula, state)
    case = ", ".join(dict.fromkeys(f"{binding.name} = {binding.shown}" for binding in bindings))
    cells = frozenset().union(*(find_deciding_cells(formula.expr, state) for formula in (*premises, scope)))
    return BrokenLemma(lemma.name, " ".join(lemma.summary.split()), case), cells


def _list_involved_values(trace: Trace, step: int, cells: frozenset[int]) -> Iterator[InvolvedValue]:
    """Return the values of the cells after the step, the most recently changed first."""
    history = [dict(show_state(trace.protocol, state)) for state in trace.states[: step + 1]]
    paths = dict.fromkeys(
        find_enclosing_path(str(trace.protocol.cells[cell].path), history[0]) for cell in sorted(cells)
    )

    def last_change(path: str) -> int:
        return next((number for number in range(step, 0, -1) if history[number][path] != history[number - 1][path]), 0)

    values = sorted(
        (InvolvedValue(path, history[step][path], last_change(path)) for path in paths), key=lambda value: -value.step
    )
    return (value for value in values if value.step or len(values) <= _SHORT_LIST_LENGTH)

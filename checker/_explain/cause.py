"""The cause of a counterexample: the step at which it departs from rules that prevent it.

Without such rules, it is the step at which the protocol's lemmas stop holding. A lemma may be false for a while without
harm, as while a response is in flight, so that is the earliest step that breaks one for the rest of the trace. No lemma
is trusted here, and none changes a verdict.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import dropwhile
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.blockage import point_of_no_return
from tidegauge.checker._core.trace.own_lines import Calls
from tidegauge.checker._core.trace.reason import deciding, descend, unit_of, unmet_requirement
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.departure import Departure, departures_of
from tidegauge.checker._explain.edit_parts import parts_of
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.expr import Op, cells_read, walk
from tidegauge.model.language.protocol import NO_DEADLOCK, Predicate, State
from tidegauge.model.language.show import differences, sentence, show_state, snapshot

#: Values that have not changed since the initial state are listed only while the list stays this short.
_SHORT: Final = 6
_LONGEST_FAULT: Final = 70
_MOST_STEPS: Final = 3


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
class Involved:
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
    values: tuple[Involved, ...]
    lemmas: tuple[BrokenLemma, ...] = ()
    is_in_words: bool = False  # the fault is clear without the values
    line: str = ""  # the user's, as `policy.py:7`
    title: str = ""  # in place of the step and its fault
    steps: tuple[int, ...] = ()  # those in which an edit shows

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
        """Those that begin with `- ` or `+ ` are lines of a diff."""
        return self.sentences if self.steps else (" ".join(self.sentences),)

    @property
    def texts(self) -> tuple[str, ...]:
        """What follows the heading, where there is no room for a table."""
        return (*self.sentences, *filter(None, ["; ".join(each.text for each in self.values)]))


def cause_of(trace: Trace) -> Cause | None:
    """A violated invariant and a stuck state have a cause. Other liveness, deadlocks and a user's query have none."""
    predicate = trace.predicate
    if stall := trace._stall:
        step, is_exact = point_of_no_return(stall, trace.states)
        fault = "is the point of no return" if is_exact else "is at or past the point of no return"
        stuck = tuple(f"Stuck at {each}" for each in trace.reason().missing)
        if edit := _by_edits(trace):  # it may have led to a guard of Kafka's
            is_said = trace._obstacle.place or trace._obstacle.changed
            return edit if is_said else replace(edit, sentences=(*edit.sentences, *stuck))
        return Cause(step, fault, stuck, (), is_in_words=True) if step else None
    if trace.is_about_runs or not trace.is_counterexample or predicate.name == NO_DEADLOCK or predicate.place is None:
        return None
    if edit := _by_edits(trace):
        return edit
    found = departures_of(trace, trace._spec) if trace._spec else []
    if not found:
        hint = _by_lemmas(trace)
        return hint and _with_line(hint, trace, None)
    if found[0].rules.rule or not found[0].blocked or (len(found) == 1 and _mistake(trace, found[0])[0]):
        return _with_line(_by_rules(trace, found[0], is_sure=True), trace, found[0])
    # The harm may be done by the step that differs or by the one that it enables, so the lemmas decide if they can.
    hint = _by_lemmas(trace)
    agreed = next((each for each in found if hint and each.number == hint.step), None)
    return _with_line(_by_rules(trace, agreed or found[0], is_sure=agreed is not None), trace, agreed or found[0])


def _with_line(cause: Cause, trace: Trace, found: Departure | None) -> Cause:
    """Where a user's code extends Kafka, its line replaces that of Kafka's guard. A known bug is not the user's."""
    spec = trace._spec
    number = found.number if found else cause.step
    if spec and spec.code and traits_of(spec.protocol_source).is_shipped and not (found and found.rules.rule):
        step = trace.steps[number - 1]
        before, after = trace.states[number - 1 : number + 1]
        theirs = Calls(found.replay.other, found.step, found.before, ()) if found and found.step else None
        who = f"with {found.rules.name}, it" if found and found.rules.source.code else ""
        right = found.replay.as_own(found.after or found.before, after) if found else before
        for line, text in Calls(trace.protocol, step, before, spec.code).lines(after, right, theirs, who):
            rest = (each for each in cause.sentences if not (" returns " in text and "The failing guard" in each))
            first = text if number == cause.step else f"In step {number}: {text}"
            return replace(cause, line=line, sentences=(first, *rest))
    return cause


def _by_edits(trace: Trace) -> Cause | None:
    """The last step that the violation needs comes first, since earlier ones mostly prepare it."""
    if not (parts := parts_of(trace)):
        return None
    first = parts[0]
    named = parts[:_MOST_STEPS]
    steps = sorted({number for each in parts for number in each.steps})
    numbers = [each.steps[0] for each in named]
    texts = [*first.texts, *first.values, *(text for each in named[1:] for text in each.texts)]
    if others := [str(each) for each in steps if each not in numbers]:
        texts.append(f"The trace also needs the edits in step{'s' if len(others) > 1 else ''} {listed(others)}.")
    fault = f"depends on the edit at {listed(first.lines)}"
    effect = f"disables {first.disables}" if first.disables else f"{first.verb} step {numbers[0]}"
    title = f"the edit at {listed(first.lines)} {effect}"
    if len(named) > 1:
        before = listed([f"step {each.steps[0]} ({', '.join(each.lines)})" for each in named[1:]])
        title += f", after {before}"
    return Cause(numbers[0], fault, tuple(texts), (), is_in_words=True, title=title, steps=tuple(steps))


def _by_rules(trace: Trace, found: Departure, *, is_sure: bool) -> Cause:
    """Says what the other rules would have done."""
    rules = found.rules
    other = found.replay.other
    number = found.number
    own = trace.states[found.number]
    changes = differences(trace.protocol, own, found.replay.as_own(found.after or found.before, own))
    values = tuple(Involved(each.path, each.before, number, each.after) for each in changes)
    if found.blocked:
        read = [str(trace.protocol.cells[cell].path) for cell in cells_read(trace.steps[found.blocked - 1].enabled)]
        shown = dict(show_state(trace.protocol, own))
        units = {unit_of(path, shown) for path in read}
        values = tuple(each for each in values if each.path in units) or values
    fault, instead = _mistake(trace, found)
    if found.step is None:
        # A fix replaces an action of its bug: an operator can still stop a broker, but with another effect.
        why = rules.rule or "Those rules have no step with this effect."
        return Cause(number, fault or f"cannot happen with {rules.name}", (why,), values, is_in_words=bool(fault))
    if found.after is None:
        why = f"With {rules.name}: {instead}" if instead else f"{unmet_requirement(other, found.step, found.before)}."
        return Cause(number, fault or f"skips a check that {rules.name} makes", (rules.rule or why,), ())
    instead = instead or _news(sentence(other, found.step, found.before, found.after), trace.sentences()[number - 1])
    if found.blocked and not (is_sure or instead):
        # A model refuses a stale message by dropping it when it becomes stale. The reader looks for its arrival.
        why = f"With {rules.name}, step {number} would have left other values, which rule it out."
        return Cause(found.blocked, f"relies on what step {number} should have changed", (why,), values)
    then = f"Step {found.blocked} could then not happen." if found.blocked else "The same steps would then do no harm."
    safe = rules.rule or (f"With {rules.name}: {instead}" if instead else f"That does not happen with {rules.name}.")
    return Cause(number, fault or _wrong_value(values[0]), (f"{safe} {then}",), values, is_in_words=bool(fault))


def _mistake(trace: Trace, found: Departure) -> tuple[str, str]:
    if found.rules.fault or found.step is None:
        return found.rules.fault, ""
    own = snapshot(trace.protocol, trace.states[found.number])
    return traits_of(found.rules.source).mistake(found.replay.other, found.step, found.before, found.after, own)


def _news(theirs: str, own: str) -> str:
    """Their description of a step, from the first sentence that its own lacks."""
    return ". ".join(dropwhile(lambda each: each.rstrip(".") in own.rstrip(".").split(". "), theirs.split(". ")))


def _wrong_value(value: Involved) -> str:
    text = f"leaves {value.path} = {value.value} instead of {value.instead}"
    return text if len(text) <= _LONGEST_FAULT else f"leaves the wrong value in {value.path}"


def _by_lemmas(trace: Trace) -> Cause | None:
    """None if no lemma applies, or if the argument holds until the last step, which then speaks for itself."""
    lemmas = _lemmas_about(trace)
    memos = [Memo() for _ in trace.states]
    truths = [[evaluate(lemma.expr, *each) for each in zip(trace.states, memos, strict=True)] for lemma in lemmas]
    lasting = {number: len(row) - row[::-1].index(1) for number, row in enumerate(truths) if any(row) and not row[-1]}
    step = min(lasting.values(), default=len(trace.steps))
    if step == len(trace.steps):
        return None
    if any(_starts_broken(trace, lemma) for lemma, row in zip(lemmas, truths, strict=True) if not any(row)):
        return None
    # Lemmas are declared from the most basic on, so the first that this step breaks is the nearest to the bug.
    basic = next(number for number, row in enumerate(truths) if row[step - 1] and not row[step])
    chosen = sorted({basic, next(number for number, since in lasting.items() if since == step)})
    broken, cells = zip(*(_broken(lemmas[number], trace.states[step]) for number in chosen), strict=True)
    fault = f"breaks {' and '.join(each.name for each in broken)}"
    return Cause(step, fault, tuple(each.text for each in broken), tuple(_involved(trace, step, cells[0])), broken)


def _starts_broken(trace: Trace, lemma: Predicate) -> bool:
    """Whether a lemma that is never true turns on values that no step changes, and the violation on one of them. The
    cause is then in the initial state. Other such lemmas just do not describe this protocol."""
    cells = deciding(lemma.expr, trace.states[0])
    is_untouched = all(state[at] == trace.states[0][at] for state in trace.states for at in cells)
    return is_untouched and not cells.isdisjoint(deciding(trace.predicate.expr, trace.states[-1]))


def _lemmas_about(trace: Trace) -> Sequence[Predicate]:
    """Lemmas argue for invariants of states, not of steps."""
    predicate = trace.predicate
    if isinstance(predicate, StepInvariant):
        return ()
    try:
        lemmas = trace.protocol.lemmas
    except ModelError:  # `certify` reports it; a search does not depend on lemmas
        return ()
    # Nor can they argue for an invariant that turns on a variable which none of them reads.
    cells = trace.protocol.cells
    read = {cells[node.value].path._variable for node in walk(each.expr for each in lemmas) if node.op is Op.READ}
    deciding_cells = deciding(predicate.expr, trace.states[-1])
    is_covered = all(cells[at].path._variable in read for at in deciding_cells)
    return lemmas if is_covered else ()


def _broken(lemma: Predicate, state: State) -> tuple[BrokenLemma, frozenset[int]]:
    bindings, premises, scope, _ = descend(lemma.formula, state)
    case = ", ".join(dict.fromkeys(f"{each.name} = {each.shown}" for each in bindings))
    cells = frozenset().union(*(deciding(each.expr, state) for each in (*premises, scope)))
    return BrokenLemma(lemma.name, " ".join(lemma.summary.split()), case), cells


def _involved(trace: Trace, step: int, cells: frozenset[int]) -> Iterator[Involved]:
    """The latest changes first."""
    history = [dict(show_state(trace.protocol, state)) for state in trace.states[: step + 1]]
    paths = dict.fromkeys(unit_of(str(trace.protocol.cells[cell].path), history[0]) for cell in sorted(cells))

    def last_change(path: str) -> int:
        return next((at for at in range(step, 0, -1) if history[at][path] != history[at - 1][path]), 0)

    values = sorted((Involved(path, history[step][path], last_change(path)) for path in paths), key=lambda v: -v.step)
    return (each for each in values if each.step or len(values) <= _SHORT)

"""Explains why a run makes no progress, by finding a guard or an effect without which it would.

No verdict depends on this file. Recovery is a list of *milestones*, such as "there is a leader", and a state's *height*
is how many of them it meets in order. A *stall* is a set of states from which *benign* steps, those that are no faults,
never meet them all. Its `runs` take such steps, and `runs.clause` lists the steps and the milestones (`stuck.py`).

It works by experiment. A *suspect* is a step in a state of the stall or of the trace. It is tried with its false
conditions ignored, or with the effect that it has in Kafka. If a short search then gets above the stall's height, the
suspect is to blame. `usual` compares the user's design with Kafka (`own_lines.py`).

A step is *futile* if it assigns what the next milestone needs, but changes nothing.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import groupby, islice
from typing import Final, NamedTuple

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.own_lines import Usual
from tidegauge.checker._core.trace.reason import deciding, deciding_paths, quoted
from tidegauge.checker._core.trace.stuck import MOST_STATES, Runs, Stall, conjuncts
from tidegauge.model.errors import ModelFault, SourceLocation, UndecidedTraceError
from tidegauge.model.language._internal.recovery import Clause
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.expr import TRUE, Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import LivenessProperty, Protocol, State, Step
from tidegauge.model.language.show import sentence, show_state

_EXAMINED: Final = 60  # states whose guards are examined
_TRIED: Final = 60  # suspects of one rank that are tried
_EACH_TRY: Final = 150  # states that are visited in each try
_MOST_VALUES: Final = 4  # values, or lines, that a sentence lists
_MOST_UNMET: Final = 2  # false conditions of a suspect's guard
#: A guard that is registered as a lambda is quoted by its body.
_HANDLER = r"^model\.\w+\(.*lambda [^:]*: (.*)\)$"


class _Suspect(NamedTuple):
    """A step in a state, which may be to blame.

    If it is disabled, `unmet` has its false conditions, which are written at `place`.
    """

    step: Step
    state: State
    unmet: tuple[Expr, ...] = ()
    place: SourceLocation | None = None


class Obstacle(NamedTuple):
    """What keeps a run from making progress.

    `attempt` leads from the end of the trace as far as recovery gets. `place` is a line of the user's that keeps the
    `disabled` step from following.
    """

    text: str
    attempt: tuple[Step, ...] = ()
    disabled: Step | None = None
    place: SourceLocation | None = None
    changed: Step | None = None  # would help if it had Kafka's effect
    remarks: str = ""  # the sentences of `text` that the edit at `place` does not make plain


def stall_of_cycle(protocol: Protocol, liveness: LivenessProperty, states: Sequence[State]) -> Stall:
    """Present the cycle of a liveness counterexample as a stall, whose one milestone is the property's goal."""
    # The benign steps are the fair ones, each where it is fair. Without fairness, they are all steps.
    fair = tuple((step, step.fair_where) for some in protocol.awaited for step in some)
    steps = fair if liveness.wants_fairness and fair else tuple((step, TRUE) for step in protocol.steps)
    runs = Runs(protocol, Clause((liveness,), steps))
    return Stall(runs, {state: runs.height(state) for state in states})


def never_text(stall: Stall) -> str:
    """Describe a stall, as in `Even if faults stop, B never rejoins the ISR.` Add any futile or helpful step."""
    runs = stall.runs
    state = _furthest(stall)[0]
    missed = runs.clause.milestones[stall.states[state]]
    # An `unmarked` step is the user's, and is not counted as benign here since it is not marked fair.
    enabled = (_Suspect(step, state) for step in runs.clause.unmarked if evaluate(step.enabled, state))
    helping = (each.step.action for each in enabled if _distance(runs, state, stall.states[state], each))
    text = f"{runs.clause.setting}, {missed.summary}.{futile_text(stall)}"
    if name := next(helping, None):
        text += f" {name} may help, but does not count unless it is marked fair."
    return text


def futile_text(stall: Stall) -> str:
    """A sentence on the first futile step, with a leading space. Empty if there is none."""
    futile = _futile(stall)
    if not futile:
        return ""
    protocol = stall.runs.protocol
    step, state, *_ = futile[0]
    # An edited step is only named, since the trace's cause says more about it.
    text = step_text(protocol, step) if protocol._edited_step else sentence(protocol, step, state, state)
    return f" Changes nothing: {text.rstrip('.')}."


def _futile(stall: Stall) -> list[_Suspect]:
    """The futile steps in the furthest state of the stall."""
    runs = stall.runs
    state = _furthest(stall)[0]
    cells = deciding(runs.clause.milestones[stall.states[state]].expr, state)
    idle = (step for step in runs.enabled(state) if runs.after(step, state) == state)
    return [_Suspect(step, state) for step in idle if any(each.cell in cells for each in step.updates)]


def point_of_no_return(stall: Stall, states: Sequence[State]) -> tuple[int, bool]:
    """Return the step after which every state of the trace is stuck, and whether the one before is known not to be."""
    known = set(stall.states)
    for number in range(len(states) - 1, 0, -1):
        try:
            before = states[number - 1]
            if not evaluate(stall.runs.clause.qualifies, before):  # recovery is not required from there
                return number, True
            more = stall.runs.trap(before, known)
            if more is None:  # it can recover
                return number, True
        except (UndecidedTraceError, ModelFault):
            return number, False
        known.update(more)
    return 0, True


def obstacles(stall: Stall, steps: Sequence[Step], history: Sequence[State], usual: Usual, is_stuck: bool) -> Obstacle:
    """Return the likeliest obstacle to progress. Its text is empty if none is found.

    `steps` and `history` are those of the trace. It ends in a stuck state if `is_stuck`, and otherwise in a cycle.
    """
    culprit = next(_blamed(stall, [*map(_Suspect, steps, history)], usual), None)
    is_ahead = culprit and culprit.state in stall.states  # and not only in the trace before the stall
    goal = culprit.state if culprit and is_ahead else _furthest(stall)[0]
    attempt: tuple[Step, ...] = ()
    if is_stuck:
        attempt = _benign_path(stall.runs, history[-1], goal)
    if culprit is None:
        return Obstacle("", attempt)
    text, remarks = _text(stall.runs, culprit, history, usual)
    if not culprit.unmet:  # its effect is to blame
        if is_ahead and is_stuck:
            attempt += (culprit.step,)
        return Obstacle(text, attempt, changed=culprit.step)
    place = culprit.place if usual.is_users(culprit.place) else None
    if usual.edits and usual.takes(culprit.step, culprit.state):
        place = usual.edits.line(culprit.step.action, culprit.place)
    return Obstacle(text, attempt, culprit.step, place, remarks=remarks)


def _benign_path(runs: Runs, start: State, goal: State) -> tuple[Step, ...]:
    """The steps of a shortest benign run from `start` to `goal`. Empty if none is found."""
    paths: dict[State, tuple[Step, ...]] = {start: ()}
    queue = [start]
    for state in queue:
        if goal in paths or len(paths) > MOST_STATES:
            break
        for step in runs.enabled(state):
            new = runs.after(step, state)
            if new not in paths:
                paths[new] = (*paths[state], step)
                queue.append(new)
    return paths.get(goal, ())


def _blamed(stall: Stall, taken: Sequence[_Suspect], usual: Usual) -> Iterator[_Suspect]:
    """Yield the steps that may be to blame for the stall, the likeliest first.

    The last milestone is that a write is possible. If only that is missing, the refused writes come first. Next are the
    steps that would help if they had Kafka's effect, and last the disabled steps that would help if they were enabled.
    `taken` has the steps of the trace.
    """
    runs = stall.runs
    states = _furthest(stall)
    height = max(stall.states.values())
    if height == len(runs.clause.milestones) or _distance(runs, states[0], height):
        return  # nothing is in the way, and the run only avoids the goal

    def is_users(each: _Suspect) -> bool:
        """Whether the user's code disables the step: the false condition is theirs, or Kafka would take it."""
        return usual.is_users(each.place) or usual.takes(each.step, each.state)

    if height == len(runs.clause.milestones) - 1:
        refused = _suspects(runs, states[:1], runs.clause.writes, usual)
        yield from sorted(refused, key=lambda each: (not is_users(each), len(each.unmet)))
    states = states[:: 1 + len(states) // _EXAMINED]  # an even sample
    futile = _futile(stall)
    enabled = (_Suspect(step, state) for state in states for step in runs.enabled(state))
    # An effect is to blame if it differs from Kafka's, and the step is futile or only Kafka's leads higher.
    for each in (*futile, *enabled, *taken[::-1]):
        in_design = runs.after(each.step, each.state)
        in_kafka = usual.after(each.step, each.state, in_design) or in_design
        if in_kafka == in_design:
            continue
        if each in futile or (_distance(runs, in_kafka, height) and not _distance(runs, in_design, height)):
            yield each

    # The cells that decide each milestone that is reached, and the next one.
    *met, missed = (deciding(each.expr, states[0]) for each in runs.clause.milestones[: height + 1])

    def rank(each: _Suspect) -> tuple[int, ...]:
        """The user's guards come first. Then prefer steps that change what is missing, and little that is reached."""
        cells = {one.cell for one in each.step.updates}
        is_irrelevant = not cells & missed
        disturbed = sum(bool(cells & one) for one in met)
        if is_users(each):
            return (0, len(each.unmet), is_irrelevant, disturbed)
        return (1, each.state != states[0], is_irrelevant, disturbed, len(each.unmet))

    # If a step is futile or was deleted, that is the fault. Ignoring a guard of Kafka's would only get around it.
    is_detour = futile or usual.other.action_named.keys() - usual.own.action_named.keys()
    suspects = (each for each in _suspects(runs, states, runs.clause.benign, usual) if not is_detour or is_users(each))
    # Among the suspects of one rank, prefer those after which the search gets higher soonest.
    for _, alike in groupby(sorted(suspects, key=rank), rank):
        tried = ((_distance(runs, each.state, height, each), each) for each in islice(alike, _TRIED))
        yield from (each for distance, each in sorted(tried, key=lambda pair: pair[0]) if distance)


def _furthest(stall: Stall) -> list[State]:
    """The states of the stall, beginning with those that are nearest to recovery."""
    tests = [stall.runs.value(each.expr) for each in stall.runs.clause.milestones]
    return sorted(stall.states, key=lambda state: [test(state) for test in tests])[::-1]


def _suspects(runs: Runs, states: list[State], steps: Sequence[tuple[Step, Expr]], usual: Usual) -> Iterator[_Suspect]:
    """Yield the steps that only one or two conditions disable in one of these states, once for each such set."""
    seen = set()
    for step, is_benign in steps:
        parts = {part: condition for condition in step.guard for part in conjuncts(condition.expr)}
        for state in filter(runs.value(is_benign), states):
            unmet = tuple(part for part in parts if not runs.value(part)(state))
            if 0 < len(unmet) <= _MOST_UNMET and (step.number, unmet) not in seen:
                seen.add((step.number, unmet))
                places = [_custom_line(parts[each].formula, state, usual) or parts[each].place for each in unmet]
                yield _Suspect(step, state, unmet, min(places, key=usual.is_users))


def _distance(runs: Runs, start: State, height: int, forced: _Suspect | None = None) -> int:
    """How many states a search from `start` visits until it gets above `height`, or 0 if it does not.

    A `forced` step is taken first, and its false conditions are ignored from then on.
    """
    with suppress(ModelFault):
        waived: tuple[Expr, ...] = ()
        if forced:
            start = runs.after(forced.step, start)
            waived = forced.unmet
        reached = enumerate(islice(runs.reach([start], waived=waived), _EACH_TRY), start=1)
        return next((count for count, (_, new_height) in reached if new_height > height), 0)
    return 0


def _custom_line(formula: Formula | None, state: State, usual: Usual) -> SourceLocation | None:
    """The innermost line of the user's among the parts that give a formula its value."""
    if formula is None:
        return None
    parts = formula.parts
    value = evaluate(formula.expr, state)
    if formula.shape in (Shape.ALL, Shape.ANY):
        parts = tuple(each for each in parts if evaluate(each.expr, state) == value)
    inner = next(filter(None, (_custom_line(each, state, usual) for each in parts)), None)
    return inner or (formula.place if usual.is_users(formula.place) else None)


def _text(runs: Runs, suspect: _Suspect, history: Sequence[State], usual: Usual) -> tuple[str, str]:
    """Describe an obstacle, and return the remarks at the end of that text too.

    For example: fetch(follower=B), which is disabled by `require(~own.failed)` in mine.py:9, where replicas[B].failed =
    yes before the step.
    """
    protocol = runs.protocol
    step, state, unmet, place = suspect
    now = dict(show_state(protocol, state))
    before = [dict(show_state(protocol, each)) for each in history]
    cells = sorted({cell for each in unmet for cell in deciding(each, state)})
    assigning_lines = {each.place for one, _ in runs.clause.benign for each in one.updates if each.cell in cells}

    def since(path: str) -> int:
        """The step since which the variable has had its present value."""
        return max((at + 1 for at, each in enumerate(before) if each[path] != now[path]), default=0)

    # List the values that changed last. If there are too many, drop those that never changed.
    paths = sorted(deciding_paths(protocol, state, unmet), key=since)
    if len(paths) > _MOST_VALUES:
        paths = [*filter(since, paths)] or paths
    values = []
    for path in paths:
        value = f"{path} = {now[path]}"
        if 0 < since(path) < len(before):
            value += f" (since step {since(path)})"
        values.append(value)

    difference = usual.difference(step, state, place)
    text = step_text(protocol, step)
    if unmet:
        text += ", which is disabled"
    if place and not difference:
        guard = re.sub(_HANDLER, r"\1", quoted(place))
        text += f" by `{guard}` in {place.portable}"
    if values:
        text += f", where {listed(values[-_MOST_VALUES:])} before the step"
    text += "."

    assigned = listed(sorted(each.portable for each in assigning_lines if each and usual.is_users(each))[:_MOST_VALUES])
    remarks = ""
    if difference:
        text += f" {difference}"
    elif assigned:
        remarks = f" It may be waiting for {assigned} to run."
    if unmet and usual.takes(step, state):
        remarks += " Kafka takes this step."
    return text + remarks, remarks

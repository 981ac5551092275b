"""Why a run makes no progress: the guard or effect without which it would. Nothing here changes a verdict."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import groupby, islice
from typing import Final, NamedTuple

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.own_lines import Usual
from tidegauge.checker._core.trace.reason import deciding, quoted, unit_of
from tidegauge.checker._core.trace.stuck import MOST_STATES, Runs, Stall, conjuncts
from tidegauge.model.errors import ModelFault, SourceLocation, UndecidedTraceError
from tidegauge.model.language._internal.recovery import Clause
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.expr import TRUE, Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import LivenessProperty, Protocol, State, Step
from tidegauge.model.language.show import sentence, show_state

#: The states whose guards are examined, the suspects that are tried, and the states of each try.
_EXAMINED = 60
_TRIED = 60
_EACH_TRY = 150
_MOST_VALUES: Final = 4
_HANDLER = r"^model\.\w+\(.*lambda [^:]*: (.*)\)$"
_BODY = r"\1"


class _Suspect(NamedTuple):
    step: Step
    state: State
    unmet: tuple[Expr, ...] = ()
    place: SourceLocation | None = None


class Obstacle(NamedTuple):
    """`attempt` leads from the end of a trace as far as recovery gets. `place` is a line of the user's that keeps the
    `disabled` step from following."""

    text: str
    attempt: tuple[Step, ...] = ()
    disabled: Step | None = None
    place: SourceLocation | None = None
    changed: Step | None = None  # would help if it had Kafka's effect


def stall_of_cycle(protocol: Protocol, liveness: LivenessProperty, states: Sequence[State]) -> Stall:
    """The states that a counterexample to any other liveness property stays in."""
    fair = tuple((step, step.fair_where) for some in protocol.awaited for step in some)
    steps = fair if liveness.wants_fairness and fair else tuple((step, TRUE) for step in protocol.steps)
    runs = Runs(protocol, Clause((liveness,), steps))
    return Stall(runs, {state: runs.height(state) for state in states})


def never_text(stall: Stall) -> str:
    """`Even if faults stop, B never rejoins the ISR.`, and a step that tries in vain."""
    runs = stall.runs
    state = _furthest(stall)[0]
    missed = runs.clause.milestones[stall.states[state]]
    enabled = (_Suspect(step, state) for step in runs.clause.unmarked if evaluate(step.enabled, state))
    helping = (each.step.action for each in enabled if _distance(runs, state, stall.states[state], each))
    hint = (f" {name} may help, but does not count unless it is marked fair." for name in islice(helping, 1))
    return f"{runs.clause.setting}, {missed.summary}.{futile_text(stall)}{''.join(hint)}"


def futile_text(stall: Stall) -> str:
    own, some = stall.runs.protocol, _futile(stall)[:1]  # the cause says more of an edited step
    tried = (step_text(own, e.step) if own._edited_step else sentence(own, e.step, e.state, e.state) for e in some)
    return "".join(f" Changes nothing: {each.rstrip('.')}." for each in tried)


def _futile(stall: Stall) -> list[_Suspect]:
    """The steps that assign what is missing, but change nothing."""
    runs = stall.runs
    state = _furthest(stall)[0]
    cells = deciding(runs.clause.milestones[stall.states[state]].expr, state)
    idle = (step for step in runs.enabled(state) if runs.after(step, state) == state)
    return [_Suspect(step, state) for step in idle if any(each.cell in cells for each in step.updates)]


def point_of_no_return(stall: Stall, states: Sequence[State]) -> tuple[int, bool]:
    """The step from which every state of the trace is stuck, and whether the state before it is known not to be."""
    known = set(stall.states)
    for number in range(len(states) - 1, 0, -1):
        try:
            applies = evaluate(stall.runs.clause.qualifies, states[number - 1])
            if not applies or (more := stall.runs.trap(states[number - 1], known)) is None:
                return number, True
        except (UndecidedTraceError, ModelFault):
            return number, False
        known.update(more)
    return 0, True


def obstacles(stall: Stall, steps: Sequence[Step], history: Sequence[State], usual: Usual, is_stuck: bool) -> Obstacle:
    """Finds the likeliest. If there is none, its text is empty."""
    found = next(_blamed(stall, [*map(_Suspect, steps, history)], usual), None)
    is_ahead = found and found.state in stall.states
    goal = found.state if found and is_ahead else _furthest(stall)[0]
    attempt = _way(stall.runs, history[-1], goal) if is_stuck else ()
    if found is None:
        return Obstacle("", attempt)
    text = _text(stall.runs, found, history, usual)
    if not found.unmet:
        return Obstacle(text, (*attempt, found.step) if is_ahead and is_stuck else attempt, changed=found.step)
    place = found.place if usual.is_users(found.place) else None
    if usual.edits and usual.after(found.step, found.state, found.state):
        place = usual.edits.line(found.step.action, found.place)
    return Obstacle(text, attempt, found.step, place)


def _way(runs: Runs, start: State, goal: State) -> tuple[Step, ...]:
    """A shortest benign run."""
    ways: dict[State, tuple[Step, ...]] = {start: ()}
    for state in (queue := [start]):
        if goal in ways or len(ways) > MOST_STATES:
            break
        for step in runs.enabled(state):
            if (new := runs.after(step, state)) not in ways:
                ways[new] = (*ways[state], step)
                queue.append(new)
    return ways.get(goal, ())


def _blamed(stall: Stall, taken: Sequence[_Suspect], usual: Usual) -> Iterator[_Suspect]:
    """A step that would help if it had Kafka's effect comes first. Then come the user's guards, and last those of steps
    that change what is missing and little else."""
    runs = stall.runs
    states = _furthest(stall)
    height = max(stall.states.values())
    if height == len(runs.clause.milestones) or _distance(runs, states[0], height):
        return  # nothing is in the way, and the run only avoids the goal

    def is_users(each: _Suspect) -> bool:
        return usual.is_users(each.place) or bool(usual.after(each.step, each.state, each.state))

    if height == len(runs.clause.milestones) - 1:
        refused = _suspects(runs, states[:1], runs.clause.writes, usual)
        yield from sorted(refused, key=lambda each: (not is_users(each), len(each.unmet)))
    states = states[:: 1 + len(states) // _EXAMINED]
    futile = _futile(stall)
    for each in (*futile, *(_Suspect(step, state) for state in states for step in runs.enabled(state)), *taken[::-1]):
        own = runs.after(each.step, each.state)
        right = usual.after(each.step, each.state, own) or own
        if right != own and (each in futile or (_distance(runs, right, height) and not _distance(runs, own, height))):
            yield each
    *met, missed = (deciding(each.expr, states[0]) for each in runs.clause.milestones[: height + 1])

    def rank(each: _Suspect) -> tuple[int, ...]:
        cells = {one.cell for one in each.step.updates}
        aim = not cells & missed, sum(bool(cells & one) for one in met)
        return (0, len(each.unmet), *aim) if is_users(each) else (1, each.state != states[0], *aim, len(each.unmet))

    # Where a step is futile or gone, to ignore a guard of Kafka's would only be a detour.
    is_detour = futile or usual.other.action_named.keys() - usual.own.action_named.keys()
    suspects = (each for each in _suspects(runs, states, runs.clause.benign, usual) if not is_detour or is_users(each))
    for _, alike in groupby(sorted(suspects, key=rank), rank):
        tried = ((_distance(runs, each.state, height, each), each) for each in islice(alike, _TRIED))
        yield from (each for distance, each in sorted(tried, key=lambda pair: pair[0]) if distance)


def _furthest(stall: Stall) -> list[State]:
    """The states, those first in which least is left to do."""
    tests = [stall.runs.value(each.expr) for each in stall.runs.clause.milestones]
    return sorted(stall.states, key=lambda state: [test(state) for test in tests])[::-1]


def _suspects(runs: Runs, states: list[State], steps: Sequence[tuple[Step, Expr]], usual: Usual) -> Iterator[_Suspect]:
    seen = set()
    for step, counts in steps:
        parts = {part: condition for condition in step.guard for part in conjuncts(condition.expr)}
        for state in filter(runs.value(counts), states):
            unmet = tuple(part for part in parts if not runs.value(part)(state))
            if 0 < len(unmet) <= 2 and (step.number, unmet) not in seen:
                seen.add((step.number, unmet))
                places = [_custom_line(parts[each].formula, state, usual) or parts[each].place for each in unmet]
                yield _Suspect(step, state, unmet, min(places, key=usual.is_users))


def _distance(runs: Runs, start: State, height: int, forced: _Suspect | None = None) -> int:
    """How many states it takes to get higher by a step that ignores its false guards; 0 if that fails."""
    with suppress(ModelFault):
        start, waived = (runs.after(forced.step, start), forced.unmet) if forced else (start, ())
        reached = enumerate(islice(runs.reach([start], waived=waived), _EACH_TRY), start=1)
        return next((count for count, (_, own) in reached if own > height), 0)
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


def _text(runs: Runs, suspect: _Suspect, history: Sequence[State], usual: Usual) -> str:
    """fetch(follower=B), which is disabled by `require(~own.failed)` in mine.py:9, where replicas[B].failed = yes."""
    protocol = runs.protocol
    (step, state, unmet, place) = suspect
    now = dict(show_state(protocol, state))
    before = [dict(show_state(protocol, each)) for each in history]
    cells = sorted({cell for each in unmet for cell in deciding(each, state)})
    lines = {each.place for one, _ in runs.clause.benign for each in one.updates if each.cell in cells}

    def since(path: str) -> int:
        return max((at + 1 for at, each in enumerate(before) if each[path] != now[path]), default=0)

    paths = sorted(dict.fromkeys(unit_of(str(protocol.cells[cell].path), now) for cell in cells), key=since)
    if len(paths) > _MOST_VALUES:
        paths = [*filter(since, paths)] or paths
    values = [
        f"{at} = {now[at]}" + (f" (since step {since(at)})" if 0 < since(at) < len(before) else "") for at in paths
    ]
    found = f", where {listed(values[-_MOST_VALUES:])} before the step" if values else ""
    own = usual.difference(step, state, place)
    guard = f" by `{re.sub(_HANDLER, _BODY, quoted(place))}` in {place.portable}" if place and not own else ""
    assigned = listed(sorted(each.portable for each in lines if each and usual.is_users(each))[:_MOST_VALUES])
    kafka = "Kafka takes this step." if unmet and usual.after(step, state, state) else ""
    first = f"{step_text(protocol, step)}{', which is disabled' if unmet else ''}{guard}{found}."
    return " ".join(filter(None, (first, own or (assigned and f"It may be waiting for {assigned} to run."), kafka)))

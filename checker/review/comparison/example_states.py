"""Shows a state in which a reported restriction occurs, so that a user can judge it. No verdict depends on this file.

A brief sample of reachable states is tried first. Otherwise the state comes from a SAT solver, and may be unreachable.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from typing import Final, NamedTuple

from tidegauge.checker.base.cache import IN_USE
from tidegauge.checker.base.limits import want_time
from tidegauge.checker.base.text import listed
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.difference import GUARD, LOST_EFFECT
from tidegauge.checker.core.trace.execution import describe_value
from tidegauge.checker.core.trace.reason import (
    deciding_paths,
    explain_guard_as_written,
    find_enclosing_path,
    unmet_requirement,
)
from tidegauge.checker.core.trace.trace import WALK, replay
from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit, CircuitEvaluator, true_lanes
from tidegauge.checker.heuristics.learn.samples import SamplePool
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.kafka.machine.comparison.cells import cells_read_by_any, has_no_error, value_after
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.model.errors import ModelFault, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import CALLS
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.show import show_state

#: A block has 256 sampled states.
_SAMPLE_BLOCKS: Final = 512
_MAX_VALUES: Final = 3


class Example(NamedTuple):
    """A state in which a restriction occurs."""

    text: str  # follows "For example,"
    quotes_line: bool  # whether it quotes the false condition at the restriction's line


class _Case(NamedTuple):
    """A step of the copy, and the states in which it shows the restriction."""

    step: Step
    states: ex.Expr


@lru_cache(maxsize=2)
def _draw_samples(pair: MachinePair) -> tuple[TransitionSystem, SamplePool]:
    system = TransitionSystem(pair.copy, None, BatchCircuit(IN_USE.get()), lambda _work: None)
    samples = SamplePool(system)
    for _batch in samples.renew(_SAMPLE_BLOCKS):
        want_time()
    return system, samples


class ExampleFinder:
    """`variant` is the copy with Kafka's lemmas."""

    def __init__(self, pair: MachinePair, source_diff: SourceDiff, variant: Protocol) -> None:
        self._pair = pair
        self._copy = pair.copy
        self._source_diff = source_diff
        self._variant = variant

    def describe_example(
        self, action: str, rule: str, variable: str, line: SourceLocation | None, findings: Iterable[ChangedAssumption]
    ) -> Example | None:
        if rule in (GUARD, LOST_EFFECT):
            cases = [*self._list_blocked_cases(action, rule, line)]
        else:
            findings = [
                finding for finding in findings if (finding.action, finding.rule, finding.place) == (action, rule, line)
            ]
            # The name may be that of a cause, which no finding has.
            findings = [finding for finding in findings if finding.variable == variable] or findings
            cases = [
                _Case(step, ex.conjunction((finding.states, finding.example_states, step.enabled, has_no_error(step))))
                for finding in findings
                if (step := finding.step)
            ]
        states = ex.disjunction(case.states for case in cases)
        if states is ex.FALSE:
            return None
        reached_state = self._find_reached_state(states)
        state = reached_state or self._solve(states, self._variant.lemmas) or self._solve(states, ())
        if state is None:
            return None
        case = next(case for case in cases if evaluate(case.states, state))
        if evaluate(case.step.enabled, state):
            text = self._describe_effect(case, state, variable)
            quotes_line = False
        else:
            text = self._describe_block(case.step, state)
            reason = explain_guard_as_written(self._copy, case.step, state)
            quotes_line = reason._is_quoted and line is not None and reason.where == line.portable
        if reached_state:
            return Example(f"{text} A run reaches such a state.", quotes_line)
        doubt = "A short search found no run to such a state. If none exists, a lemma can rule it out."
        return Example(f"{text} {doubt}", quotes_line)

    def _list_blocked_cases(self, action: str, rule: str, line: SourceLocation | None) -> Iterator[_Case]:
        for step in self._copy.steps:
            if step.action == action and (twin := self._pair.twin(step)):
                is_blocked = self._pair.find_blocking_states(twin, needs_effect=rule == LOST_EFFECT)
                if rule == LOST_EFFECT:
                    yield _Case(step, ex.conjunction((is_blocked, step.enabled, has_no_error(step))))
                    continue
                # The first false condition is the one that is quoted, so it must be one that this line is blamed for.
                for index, condition in enumerate(step.guard):
                    if self._source_diff.blame_line(action, [condition.place]) == line:
                        earlier = (other.expr for other in step.guard[:index])
                        yield _Case(step, ex.conjunction((is_blocked, *earlier, ex.negate(condition.expr))))

    def _find_reached_state(self, states: ex.Expr) -> State | None:
        system, samples = _draw_samples(self._pair)
        evaluator = CircuitEvaluator(system.circuit, [system.state.holds(states)])
        for lane in true_lanes(evaluator.evaluate_table(samples.pool.table)[0])[:1]:
            with suppress(ModelFault):  # the sampler overlooks a model error on the way
                return replay(self._copy, WALK, *samples.walker.path_to(samples.pool.sample(lane))).states[-1]
        return None

    def _solve(self, states: ex.Expr, lemmas: Sequence[Predicate]) -> State | None:
        state = arbitrary(self._variant.cells)
        with SatSolver(state) as solver:
            solver.assume(*(state.holds(lemma.expr) for lemma in lemmas))
            answer = solver.prove(-state.holds(states))
        return answer.state[: len(self._copy.cells)] if isinstance(answer, Refuted) else None

    def _describe_block(self, step: Step, state: State) -> str:
        reason = unmet_requirement(self._copy, step, state)
        twin = self._pair.twin(step)
        assert twin is not None
        return f"only the original can take {step_text(self._pair.original, twin)}. {reason}."

    def _describe_effect(self, case: _Case, state: State, variable: str) -> str:
        """Give the values in which the step differs from the original's, and those on which that depends."""
        copy = self._copy
        step = case.step
        twin = self._pair.twin(step)
        original_after = None
        if twin and evaluate(twin.enabled, state):
            original_after = self._pair.apply_original_step(step, state, state)
        # A state that the solver has made up may lead to a value that no variable can hold.
        codes = (int(evaluate(value_after(step, cell), state)) for cell in copy.cells)
        after = tuple(
            new_value if new_value in cell.domain.codes() else old_value
            for cell, old_value, new_value in zip(copy.cells, state, codes, strict=True)
        )
        expected = original_after or state
        values = dict(show_state(copy, after, _declared=True))
        expected_values = dict(show_state(copy, expected, _declared=True))
        changed_paths = [path for path in values if values[path] != expected_values[path]]
        shown_paths = (_select_paths(changed_paths, variable) or changed_paths)[:_MAX_VALUES]
        effects = []
        for path in shown_paths:
            comparison = f" (the original: {expected_values[path]})" if original_after else ""
            effects.append(f"{path} = {values[path]}{comparison}")
        changed_cells = (cell for cell in copy.cells if after[cell.number] != expected[cell.number])
        new_values = [value_after(step, cell) for cell in changed_cells if str(cell.path).startswith((*shown_paths,))]
        name = name_step(copy, step)
        text = f"{name} gives {listed(effects)}" if effects else f"{name} can run"
        if readings := self._describe_readings(case, state, variable, new_values, shown_paths):
            text += f" where {readings}"
        if twin and not original_after:
            text += ", although the original refuses that step"
        return f"{text}."

    def _describe_readings(
        self, case: _Case, state: State, variable: str, new_values: Sequence[ex.Expr], shown_paths: Sequence[str]
    ) -> str:
        """Give what the step reads of the variable, or else what its new values depend on."""
        values = dict(show_state(self._copy, state))
        # The case's condition also tests other brokers' values, which explain nothing unless the step reads them.
        read_cells = cells_read_by_any([case.step.enabled, *(update.value for update in case.step.updates)])
        read_paths = {find_enclosing_path(str(self._copy.cells[cell].path), values) for cell in read_cells}
        relevant_paths = _select_paths(deciding_paths(self._copy, state, [case.states, *new_values]), variable)
        paths = [path for path in relevant_paths if path in read_paths and path not in shown_paths]
        paths = paths or deciding_paths(self._copy, state, new_values)
        paths = [path for path in paths if not path.startswith(f"{CALLS}.")]  # the step's name says which call it takes
        return listed([describe_value(path, values[path]) for path in paths[:_MAX_VALUES]])


def _select_paths(paths: Iterable[str], variable: str) -> list[str]:
    """Return the paths within a variable, as `replicas[A].proposal.isr` is within `replicas.proposal`."""
    return [path for path in paths if (re.sub(r"\[.*?\]", "", path) + ".").startswith(f"{variable}.")]

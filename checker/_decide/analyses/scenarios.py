"""Runs a spec's `[scenarios]` with the evaluator alone. They come before any check, and are never cached."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.account import SCENARIO, Account
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, ScenarioResult, unfinished
from tidegauge.checker._core.trace import WALK, replay
from tidegauge.checker._core.trace.compact import step_named
from tidegauge.checker._core.trace.last_step import holds_on_arrival
from tidegauge.checker._core.trace.reason import reason_for, unmet_requirement
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.keys import SCENARIOS
from tidegauge.checker.spec._internal.meaning import caveats_of
from tidegauge.checker.spec._internal.one_line import in_one_line
from tidegauge.checker.spec.table import Table, blaming
from tidegauge.model.language.evaluate import apply, enabled, evaluate, step_text
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step


def scenario_results(spec: Spec) -> tuple[ScenarioResult, ...]:
    """Like expectations, they are about the model that the file describes. Raises `SpecError` for a wrong one."""
    listed = Table(spec.document, (), dict(spec.document.data)).table(SCENARIOS)
    if listed is None or not spec.is_as_written or spec.queries:
        return ()
    for name in (name for name, value in listed.values.items() if not isinstance(value, dict)):
        raise listed.error(f"{name} is not a scenario", name, instead="Give each a table of its own: [scenarios.NAME]")
    return tuple(_result(spec, name, table) for name in listed.values if (table := listed.table(name)))


def failed_outcome(spec: Spec, results: tuple[ScenarioResult, ...]) -> Outcome | None:
    """What takes the place of a check if a scenario has failed."""
    if not any(each.failure for each in results):
        return None
    outcome = unfinished(spec.invariants, Stopped.SCENARIO)
    traces = {each.trace.predicate.name: each.trace for each in results}
    violated = {name: InvariantOutcome(name, Verdict.VIOLATED, traces[name], method=QUICK) for name in traces}
    outcome = replace(outcome, invariants=tuple(violated.get(each.name, each) for each in outcome.invariants))
    found = Findings((*caveats_of(spec),))  # so that no report solves
    return replace(outcome, method=QUICK, _account=Account(SCENARIO), _found=found, _scenarios=results)


def _result(spec: Spec, name: str, table: Table) -> ScenarioResult:
    table.want_only(("steps", "then", "refused"))
    if not any(table.values.values()):
        raise table.error(f"the scenario {name} tests nothing", instead="Give steps, then or refused")
    protocol, text = spec.protocol(), table.text("then", lines=True) if "then" in table.values else "True"
    steps, refused = [*_steps(protocol, table, "steps")], [*_steps(protocol, table, "refused")]
    with blaming(table.place("then")):
        then = Predicate("then", spec._condition(text, "then", is_plain=True), None, "")
    expected = {name for name, each in spec.expect.items() if each.verdict is Verdict.VIOLATED}
    invariants = [each for each in protocol.invariants if each.name not in expected]

    def result(states: Sequence[State], failure: str, *key: str | int, goal: Predicate = WALK) -> ScenarioResult:
        trace = replay(protocol, goal, states[0], steps[: len(states) - 1])
        return ScenarioResult(name, replace(trace, _scenario=name), table.place(*key), failure)

    runs = [_states(protocol, initial, steps) for initial in protocol.initial]
    taken = max(map(len, runs)) - 1
    for states in (each for each in runs if len(each) > taken):
        for at, (before, state) in enumerate(zip((None, *states), states, strict=False)):
            for goal in (each for each in invariants if not holds_on_arrival(each, before, state)):
                return result(states[: at + 1], f"It violates {goal.name}.", "steps", at - 1, goal=goal)
        if taken < len(steps):
            step, why = step_text(protocol, steps[taken]), unmet_requirement(protocol, steps[taken], states[-1])
            return result(states, f"Step {taken + 1}, {step}, is disabled. {why}.", "steps", taken)
        if not evaluate(then.expr, states[-1]):
            values = ", ".join(f"{each.path}={each.value}" for each in reason_for(protocol, then, states[-1]).readings)
            failure = f"`{in_one_line(text)}` is false at the end."
            return result(states, f"{failure} Values: {values}." if values else failure, "then")
        for at in (at for at, each in enumerate(refused) if enabled(each, states[-1])):
            return result(states, f"{step_text(protocol, refused[at])} is not refused at the end.", "refused", at)
    return result(max(runs, key=len), "")


def _steps(protocol: Protocol, table: Table, key: str) -> Iterator[Step]:
    if not isinstance(texts := table.values.get(key, []), list):
        raise table.error(f"{key} is not a list", key, instead=f'Write {key} = ["write(leader=A)", …]')
    for at, text in enumerate(texts):
        with blaming(table.place(key, at)):
            yield step_named(protocol, str(text))


def _states(protocol: Protocol, initial: State, steps: Sequence[Step]) -> list[State]:
    """Up to the first step that is disabled."""
    states = [initial]
    for step in steps:
        if not enabled(step, states[-1]):
            break
        states.append(apply(protocol, step, states[-1]))
    return states

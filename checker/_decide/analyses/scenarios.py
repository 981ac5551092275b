"""Runs a spec's `[scenarios]` with the evaluator alone. They come before any check, and are never cached.

A scenario is a test that a user writes: `steps` that must be enabled in turn, a condition `then` that must hold after
them, and `refused` steps that must be disabled there.
"""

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
from tidegauge.checker.spec._internal.one_state import formula_in
from tidegauge.checker.spec.table import Table, blaming
from tidegauge.model.language.evaluate import apply, enabled, evaluate, step_text
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step


def scenario_results(spec: Spec) -> tuple[ScenarioResult, ...]:
    """Run the spec's scenarios. Raises `SpecError` for one that is not well formed.

    Like expectations, they are about the model that the file describes. So none runs if an option has changed that."""
    listed = Table(spec.document, (), dict(spec.document.data)).table(SCENARIOS)
    if listed is None or not spec.is_as_written or spec.queries:
        return ()
    for name, value in listed.values.items():
        if not isinstance(value, dict):
            instead = "Give each a table of its own: [scenarios.NAME]"
            raise listed.error(f"{name} is not a scenario", name, instead=instead)
    tables = ((name, listed.table(name)) for name in listed.values)
    return tuple(_result(spec, name, table) for name, table in tables if table)


def failed_outcome(spec: Spec, results: tuple[ScenarioResult, ...]) -> Outcome | None:
    """Return the outcome that takes the place of a check if a scenario has failed."""
    if not any(each.failure for each in results):
        return None
    outcome = unfinished(spec.invariants, Stopped.SCENARIO)
    traces = {each.trace.predicate.name: each.trace for each in results}
    violated = {name: InvariantOutcome(name, Verdict.VIOLATED, traces[name], method=QUICK) for name in traces}
    return replace(
        outcome,
        invariants=tuple(violated.get(each.name, each) for each in outcome.invariants),
        method=QUICK,
        _account=Account(SCENARIO),
        _found=Findings(tuple(caveats_of(spec))),  # or a report would call the solver to find them
        _scenarios=results,
    )


def _result(spec: Spec, name: str, table: Table) -> ScenarioResult:
    """Run one scenario from every initial state, and test the runs that get furthest. All of those must pass."""
    table.want_only(("steps", "then", "refused"))
    if not any(table.values.values()):
        raise table.error(f"the scenario {name} tests nothing", instead="Give steps, then or refused")
    protocol = spec.protocol()
    text = table.text("then", lines=True) if "then" in table.values else "True"
    steps = list(_steps(protocol, table, "steps"))
    refused = list(_steps(protocol, table, "refused"))
    may_fail = {name for name, each in spec.expect.items() if each.verdict is Verdict.VIOLATED}
    invariants = [each for each in protocol.invariants if each.name not in may_fail]

    def result(states: Sequence[State], failure: str, *key: str | int, goal: Predicate = WALK) -> ScenarioResult:
        """Return the result of the run through `states`. `key` is the path to the table's line that has failed."""
        trace = replay(protocol, goal, states[0], steps[: len(states) - 1])
        return ScenarioResult(name, replace(trace, _scenario=name), table.place(*key), failure)

    runs = [_states(protocol, initial, steps) for initial in protocol.initial]
    taken = max(map(len, runs)) - 1  # the steps of the longest run, which has one more state
    for states in (each for each in runs if len(each) > taken):
        before = None
        for at, state in enumerate(states):
            for goal in invariants:
                if not holds_on_arrival(goal, before, state):
                    return result(states[: at + 1], f"It violates {goal.name}.", "steps", at - 1, goal=goal)
            before = state
        last = states[-1]
        if taken < len(steps):
            step = step_text(protocol, steps[taken])
            why = unmet_requirement(protocol, steps[taken], last)
            return result(states, f"Step {taken + 1}, {step}, is disabled. {why}.", "steps", taken)
        with blaming(table.place("then")):
            then = Predicate("then", formula_in(last, spec, text, "then"), None, "")
        if not evaluate(then.expr, last):
            values = ", ".join(f"{each.path}={each.value}" for each in reason_for(protocol, then, last).readings)
            failure = f"`{in_one_line(text)}` is false at the end."
            return result(states, f"{failure} Values: {values}." if values else failure, "then")
        for at, each in enumerate(refused):
            if enabled(each, last):
                return result(states, f"{step_text(protocol, each)} is not refused at the end.", "refused", at)
    return result(max(runs, key=len), "")


def _steps(protocol: Protocol, table: Table, key: str) -> Iterator[Step]:
    """Yield the steps that the table lists under this key."""
    texts = table.values.get(key, [])
    if not isinstance(texts, list):
        raise table.error(f"{key} is not a list", key, instead=f'Write {key} = ["write(leader=A)", …]')
    for at, text in enumerate(texts):
        with blaming(table.place(key, at)):
            yield step_named(protocol, str(text))


def _states(protocol: Protocol, initial: State, steps: Sequence[Step]) -> list[State]:
    """Return the states along the steps, up to the first step that is disabled."""
    states = [initial]
    for step in steps:
        if not enabled(step, states[-1]):
            break
        states.append(apply(protocol, step, states[-1]))
    return states

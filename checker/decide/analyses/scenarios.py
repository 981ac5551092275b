"""Runs the tests that a user writes in the `[scenarios]` table of a spec.

A scenario has `steps` that must be enabled in turn, such as "write(leader=A)", a condition `then` that must hold after
the steps, and `refused` steps that must be disabled at that point. No state on the way may violate an invariant, unless
the spec expects that violation.

A scenario that is a `counterexample` to a property has the steps of a bug. A fix may disable any of those steps, or
change its effect. So such a run ends at the first disabled step, and fails only if it has violated a property by then.
It is skipped if an option has deselected its property.

The commands `check` and `gate` run the scenarios first, and a failure takes the place of the check. Scenarios need only
the evaluator, with no search or solver, and are never cached.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.account import SCENARIO, Account
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome, ScenarioResult, unfinished
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.reason import quote_false_condition, reason_for, unmet_requirement
from tidegauge.checker.core.trace.stuck import stall_at
from tidegauge.checker.decide.analyses.scenario_steps import ScenarioStep
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.keys import COUNTEREXAMPLE, SCENARIOS
from tidegauge.checker.spec.one_line import join_condition_lines
from tidegauge.checker.spec.one_state import stage_for_state
from tidegauge.checker.spec.table import Table, blaming
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.protocol import Predicate, Protocol, State
from tidegauge.model.language.recovery import Recovery


def run_scenarios(spec: Spec) -> tuple[ScenarioResult, ...]:
    """Run the spec's scenarios. Raises `SpecError` for one that is not well formed.

    Like expectations, they are about the model that the file describes. So none runs if an option has changed that."""
    # A `Table` reads a TOML table and knows the line of each key. The empty path stands for the whole file.
    scenarios = Table(spec.document, (), dict(spec.document.data)).table(SCENARIOS)
    if scenarios is None or not spec.is_as_written or spec.queries:
        return ()
    for name, value in scenarios.values.items():
        if not isinstance(value, dict):
            advice = "Give each a table of its own: [scenarios.NAME]"
            raise scenarios.error(f"{name} is not a scenario", name, instead=advice)
    tables = ((name, scenarios.table(name)) for name in scenarios.values)
    return tuple(run_scenario(spec, name, table) for name, table in tables if table)


def scenario_failure_outcome(spec: Spec, results: tuple[ScenarioResult, ...]) -> Outcome | None:
    """Return the outcome that takes the place of a check if a scenario has failed."""
    if not any(scenario.failure for scenario in results):
        return None
    # Every invariant starts as inconclusive, and those that a scenario's trace violates are then replaced. `QUICK` says
    # that such a trace need not be a shortest one.
    outcome = unfinished(spec.invariants, Stopped.SCENARIO)
    traces = {scenario.trace.predicate.name: scenario.trace for scenario in results}
    violations = {
        name: InvariantOutcome(name, Verdict.VIOLATED, trace, method=QUICK, is_about_runs=trace.is_about_runs)
        for name, trace in traces.items()
    }
    return replace(
        outcome,
        invariants=tuple(violations.get(invariant.name, invariant) for invariant in outcome.invariants),
        method=QUICK,
        _account=Account(SCENARIO),
        # the comparison with the original would be slow, and adds nothing to a failed scenario
        _code_findings=Findings(tuple(caveats_of(spec))),
        _scenarios=results,
    )


def run_scenario(spec: Spec, name: str, table: Table) -> ScenarioResult:
    """Run one scenario from every initial state.

    All runs of a counterexample must pass, and otherwise those that get through the most steps.
    """
    table.want_only(("steps", "then", "refused", COUNTEREXAMPLE))
    if not any(table.values.values()):
        raise table.error(f"the scenario {name} tests nothing", instead="Give steps, then or refused")
    protocol = spec.protocol()
    condition_text = table.text("then", lines=True) if "then" in table.values else "True"
    steps = list(_parse_steps(protocol, table, "steps"))
    refused_steps = list(_parse_steps(protocol, table, "refused"))
    properties = _find_testable_properties(spec, protocol)
    invariants = [invariant for invariant in protocol.invariants if invariant.name in properties]
    tested_name = _read_tested_name(spec, table, properties)
    tested_property = properties.get(tested_name)

    def build_result(states: Sequence[State], failure: str, *key: str | int, goal: Predicate = WALK) -> ScenarioResult:
        """Return the result of the run through `states`. An empty `failure` is a pass.

        `key` is the path to the table's line that has failed. `WALK` is a placeholder goal for a trace that violates
        nothing.
        """
        run = map(ScenarioStep.find_step, steps, states[:-1])
        trace = replay(protocol, goal, states[0], [*filter(None, run)])
        return ScenarioResult(name, replace(trace, _scenario=name), table.place(*key), failure)

    runs = sorted((_follow_steps(protocol, state, steps) for state in protocol.initial), key=len, reverse=True)
    steps_taken = len(runs[0]) - 1  # the steps of the longest run, which has one more state
    if tested_name and not tested_property:
        return build_result(runs[0], "", COUNTEREXAMPLE)._replace(
            remark=f"{tested_name} is not selected", is_skipped=True
        )
    for states in (run for run in runs if tested_property or len(run) > steps_taken):
        previous_state = None
        for index, state in enumerate(states):
            for goal in invariants:
                # The previous state is needed for an invariant that relates the states before and after a step.
                if not holds_on_arrival(goal, previous_state, state):
                    return build_result(states[: index + 1], f"It violates {goal.name}.", "steps", index - 1, goal=goal)
            previous_state = state
        final_state = states[-1]
        if isinstance(tested_property, Recovery) and stall_at(protocol, tested_property, final_state):
            failure = f"It ends in a state that violates {tested_name}."
            return build_result(states, failure, COUNTEREXAMPLE, goal=tested_property)
        if steps_taken < len(steps) and tested_property is None:
            failure = _describe_disabled_step(protocol, steps[steps_taken], final_state)
            return build_result(states, f"Step {steps_taken + 1}, {failure}", "steps", steps_taken)
        # Turn the text into a formula for this state. `blaming` reports an error in it at the line of `then`.
        with blaming(table.place("then")):
            condition = Predicate("then", stage_for_state(final_state, spec, condition_text, "then"), None, "")
        if not evaluate(condition.expr, final_state):
            false_part = reason_for(protocol, condition, final_state)
            failure = quote_false_condition(join_condition_lines(condition_text), false_part)
            return build_result(states, f"At the end, {failure}.", "then")
        for index, refused_step in enumerate(refused_steps):
            if failure := _describe_missing_refusal(protocol, refused_step, final_state):
                return build_result(states, failure, "refused", index)
    remark = f"step {steps_taken + 1} of {len(steps)} is disabled" if steps_taken < len(steps) else ""
    return build_result(runs[0], "")._replace(remark=remark)


def _find_testable_properties(spec: Spec, protocol: Protocol) -> dict[str, Predicate]:
    """Return the selected properties that can fail a scenario: `Recoverability`, and invariants expected to hold."""
    expected_violated = {name for name, expectation in spec.expect.items() if expectation.verdict is Verdict.VIOLATED}
    invariants = {each.name: each for each in protocol.invariants if each.name not in expected_violated}
    return invariants | {goal.name: goal for goal in protocol.progress if isinstance(goal, Recovery)}


def _read_tested_name(spec: Spec, table: Table, selected_names: Container[str]) -> str:
    """Name the property to which the scenario is a counterexample, or return "" for a run that must be possible."""
    if COUNTEREXAMPLE not in table.values:
        return ""
    if table.values.keys() != {COUNTEREXAMPLE, "steps"}:
        raise table.error("a counterexample has steps, and no other key", COUNTEREXAMPLE)
    name = table.text(COUNTEREXAMPLE)
    if name in selected_names:
        return name
    written_spec = load_spec(spec.path) if spec.path else spec  # an option may have selected other properties
    if name in _find_testable_properties(written_spec, written_spec.protocol()):
        return name
    advice = "Name Recoverability or an invariant that the spec expects to hold"
    raise table.error(f"a scenario cannot test {name}", COUNTEREXAMPLE, instead=advice)


def _describe_disabled_step(protocol: Protocol, scenario_step: ScenarioStep, state: State) -> str:
    if step := scenario_step.find_step(state):
        return f"{name_step(protocol, step)}, is disabled. {unmet_requirement(protocol, step, state)}."
    return f"{scenario_step.text}, is disabled. No such message is in flight."


def _describe_missing_refusal(protocol: Protocol, scenario_step: ScenarioStep, state: State) -> str:
    """Return "" if each message with the named fields is refused. One must exist, or a misspelt value would pass."""
    steps = scenario_step.list_steps(state)
    if not steps:
        return f"{scenario_step.text} tests no refusal, since no such message is in flight."
    for step in steps:
        if enabled(step, state):
            return f"{name_step(protocol, step)} is not refused at the end."
    return ""


def _parse_steps(protocol: Protocol, table: Table, key: str) -> Iterator[ScenarioStep]:
    """Yield the steps that the table lists under this key."""
    step_texts = table.values.get(key, [])
    if not isinstance(step_texts, list):
        raise table.error(f"{key} is not a list", key, instead=f'Write {key} = ["write(leader=A)", …]')
    for index, text in enumerate(step_texts):
        with blaming(table.place(key, index)):
            yield ScenarioStep(protocol, str(text))


def _follow_steps(protocol: Protocol, initial_state: State, steps: Sequence[ScenarioStep]) -> list[State]:
    """Return the states along the steps, up to the first step that is disabled."""
    states = [initial_state]
    for scenario_step in steps:
        step = scenario_step.find_step(states[-1])
        if step is None or not enabled(step, states[-1]):
            break
        states.append(apply(protocol, step, states[-1]))
    return states

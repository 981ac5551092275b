"""Writes the test cases of `tidegauge testgen`, with which a user checks that real code follows the model.

A test case, or run, is a list of calls with the state expected after each. The user's test driver makes those calls on
the code and compares the states. A call is either taken, or must be refused and change nothing. For example, a request
for 1,000 steps gives the files `00000.itf.json`, `00001.itf.json` and so on, whose runs have 1,000 calls in all.

`write_suite` searches for runs and writes them. `confirm_run` first repeats each with the evaluator, the model's
reference interpreter, so that a bug in the search cannot become a wrong test. `replace_suite` keeps the old files
until the new ones are complete.

`Design` is the model, together with which calls the code must refuse and which steps are eager: taken by the code
itself, without a call. `Goals` lists what is worth testing, such as each condition deciding a step. `Coverage` collects
the states in which each call was made, to report what is left untested.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, repeat
from pathlib import Path

from tidegauge.checker.base.files import write_text
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.commands.export.itf import format_suite_trace, list_ambiguous_names
from tidegauge.checker.commands.testgen.coverage import Coverage, Gap
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.commands.testgen.driver import render_driver
from tidegauge.checker.commands.testgen.folder import SIGNATURE, name_trace, replace_suite
from tidegauge.checker.commands.testgen.goals import Goals
from tidegauge.checker.commands.testgen.search import search_scripts
from tidegauge.checker.commands.testgen.selection import Call, draw_walks, select_runs
from tidegauge.checker.commands.testgen.walks import Walker
from tidegauge.checker.core.trace import WALK, Trace
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import InternalError, UsageError
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.protocol import State


@dataclass
class Summary:
    """What was written. `steps` counts the steps by the kind of run, and `gaps` has the lines left untested."""

    steps: Counter[str]
    gaps: list[Gap]
    untaken_actions: list[str]
    driver_files: list[Path]
    warnings: list[str]
    prompt_actions: list[str]  # those with `await`


def write_suite(
    spec: Spec, folder: Path, steps: int, seed: int, options: Options, observer: Observer, language: str | None = None
) -> Summary:
    """Write runs with exactly this many steps in all, in place of any earlier suite in the folder.

    With a `language`, also write a driver into the subfolder of that name.
    """
    clock = options.clock(observer)
    with clock.phase("staging"):
        design = Design(spec)
        if not any(enabled(step, design.start) for step in design.protocol.steps):
            problem = "a driver has no step to call in the initial state"
            raise UsageError(problem, instead="Raise the bounds, or list fewer actions under eager")
    driver_texts = render_driver(design, language, folder / language) if language else {}
    written_steps: Counter[str] = Counter()
    with replace_suite(folder) as new_folder:
        walker = Walker(design, seed, options, observer)
        with clock.phase("searching for runs"):
            goals = Goals(design)
            # Find a short script, a list of steps, for each goal. The walker runs the model along such scripts.
            scripts = sorted(set(search_scripts(walker, goals, observer).values()))
        with clock.phase("writing runs"):
            coverage = Coverage(goals)
            # The runs that were chosen to cover the design come first. Endless random walks then use up the remaining
            # steps.
            searched_runs = zip(repeat("searched run"), filter(None, select_runs(walker, goals, scripts)))
            walks = zip(repeat("walk"), draw_walks(walker, scripts))
            for number, (kind, run) in enumerate(chain(searched_runs, walks)):
                # Cut the last run, so that the total is exact.
                run = run[: steps - written_steps.total()]
                trace = confirm_run(design, run, coverage)
                step_metas = list(_explain_calls(design, run, trace))
                text = format_suite_trace(trace, f"{SIGNATURE}: a {kind}", name_trace(number), step_metas)
                (new_folder / name_trace(number)).write_text(text, encoding="utf-8")
                written_steps[kind] += len(run)
                observer.done(written_steps.total(), steps, "steps")
                if written_steps.total() == steps:
                    break
            gaps = coverage.find_gaps()
    for path, text in driver_texts.items():
        write_text(path, text)
    warnings = [*design.implementation.warnings, *list_ambiguous_names(design.protocol, mbt=True)]
    prompt_actions = [action.name for action in design.protocol.actions if action._origin]
    return Summary(written_steps, gaps, coverage.list_untaken_actions(), list(driver_texts), warnings, prompt_actions)


def _explain_calls(design: Design, run: Sequence[Call], trace: Trace) -> Iterator[dict[str, str]]:
    for call, step, state in zip(run, trace.steps, trace.states, strict=False):
        if call.is_taken:
            yield {}
        else:
            yield design.explain_refusal(step, state)


def confirm_run(design: Design, run: Sequence[Call], coverage: Coverage) -> Trace:
    """Compute the state after each call with the evaluator, eager steps included, and record what the run covers."""
    protocol = design.protocol
    states = []

    def finish_call(state: State) -> None:
        # The code takes eager steps by itself, so a driver sees only the state after the last of them.
        state, eager_path = design.take_eager_steps(state)
        states.append(state)
        for earlier_state, eager_step in eager_path.items():
            coverage.states_by_call[Call(eager_step.number, is_taken=True)].add(earlier_state)

    finish_call(protocol.initial[0])
    for call in run:
        step = protocol.steps[call.step]
        state = states[-1]
        coverage.states_by_call[call].add(state)
        if call.is_taken and enabled(step, state):
            finish_call(apply(protocol, step, state))
        elif not call.is_taken and design.is_refusal(step, state):
            states.append(state)
        else:
            raise InternalError(f"the evaluator does not confirm {step_text(protocol, step)} in a generated run")
    coverage.compared_states.update(states)
    return Trace(protocol, WALK, tuple(protocol.steps[call.step] for call in run), tuple(states))

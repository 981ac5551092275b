"""Writes the test cases of `tidegauge testgen`, with which a user checks that real code follows the model.

A test case, or run, is a list of calls with the state expected after each. The user's test driver makes those calls on
the code and compares the states. A call is either taken, or must be refused and change nothing. For example, a request
for 1,000 steps gives the files `00000.itf.json`, `00001.itf.json` and so on, whose runs have 1,000 calls in all.

`write_suite` searches for runs and writes them. `confirm_run` first repeats each with the evaluator, the model's
reference interpreter, so that a bug in the search cannot become a wrong test. `_replace_suite` keeps the old files
until the new ones are complete.

`Design` is the model, together with which calls the code must refuse and which steps are eager: taken by the code
itself, without a call. `Goals` lists what is worth testing, such as each condition deciding a step. `Coverage` collects
the states in which each call was made, to report what is left untested.
"""

from __future__ import annotations

import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import chain, repeat
from pathlib import Path
from typing import Final

from tidegauge.checker._base.files import require_folder
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._commands.export.itf import format_test_run
from tidegauge.checker._commands.testgen.coverage import Coverage, Gap
from tidegauge.checker._commands.testgen.design import Design
from tidegauge.checker._commands.testgen.goals import Goals
from tidegauge.checker._commands.testgen.search import search_scripts
from tidegauge.checker._commands.testgen.selection import Call, draw_walks, select_runs
from tidegauge.checker._commands.testgen.walks import Walker
from tidegauge.checker._core.trace import WALK, Trace
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import InternalError, OutputError, UsageError
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.protocol import State

#: Begins the description of every file, so that a later run knows which files it may delete.
SIGNATURE: Final = "Written by tidegauge testgen"
SUFFIX: Final = ".itf.json"


@dataclass
class Summary:
    """What was written. `steps` counts the steps by the kind of run, and `gaps` has the lines left untested."""

    steps: Counter[str]
    gaps: list[Gap]


def write_suite(spec: Spec, folder: Path, steps: int, seed: int, options: Options, observer: Observer) -> Summary:
    """Write runs with exactly this many steps in all, in place of any earlier suite in the folder."""
    clock = options.clock(observer)
    with clock.phase("staging"):
        design = Design(spec)
        if not any(enabled(step, design.start) for step in design.protocol.steps):
            problem = "a driver has no step to call in the initial state"
            raise UsageError(problem, instead="Raise the bounds, or list fewer actions under eager")
    written_steps: Counter[str] = Counter()
    with _replace_suite(folder) as new_folder:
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
                is_refused = [not call.is_taken for call in run]
                trace = confirm_run(design, run, coverage)
                text = format_test_run(trace, f"{SIGNATURE}: a {kind}", is_refused)
                (new_folder / f"{number:05}{SUFFIX}").write_text(text, encoding="utf-8")
                written_steps[kind] += len(run)
                observer.done(written_steps.total(), steps, "steps")
                if written_steps.total() == steps:
                    break
            return Summary(written_steps, coverage.find_gaps())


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


@contextmanager
def _replace_suite(folder: Path) -> Iterator[Path]:
    """Yield a temporary folder, whose files replace the earlier suite only if the block succeeds."""
    require_folder(folder)
    _list_earlier_suite(folder)  # refuses a wrong folder before the work is done
    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".", dir=folder) as new_folder:
        yield Path(new_folder)
        for path in _list_earlier_suite(folder):
            path.unlink()
        for path in sorted(Path(new_folder).iterdir()):
            path.replace(folder / path.name)


def _list_earlier_suite(folder: Path) -> list[Path]:
    """Return the traces in a folder. Raises `OutputError` for one that a user has added or renamed."""
    paths = sorted(folder.glob(f"*{SUFFIX}"))
    for path in paths:
        is_numbered = path.name.removesuffix(SUFFIX).isdigit()
        if not (is_numbered and SIGNATURE.encode() in path.read_bytes()):
            raise OutputError(f"{path} is not part of a generated suite", instead="Move it, or name another folder")
    return paths

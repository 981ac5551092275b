"""Warns of stuck states (stalls) in users' designs, when the CI check runs as `tidegauge gate --strict`.

A design can keep every invariant by doing nothing. The property `Recoverability`, that the partition can always
recover, would show that. So each passing spec with custom code that does not select it gets a search for a stuck state.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from math import inf

from tidegauge.checker._base.observer import Observer, Stoppable
from tidegauge.checker._base.processes import WorkResult, side_by_side
from tidegauge.checker._commands.suite.judgement import About, Finding, Gate, Kind, unless_saved
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.model.language._internal.recovery import RECOVERABILITY


def with_stalls(gate: Gate, options: Options, observer: Observer, stopped: Callable[[], bool]) -> Gate:
    """Add a notice to each spec in which a stuck state is found. The notice changes no exit code."""
    results = list(gate.specs)
    designs = [
        (index, spec_result.spec)
        for index, spec_result in enumerate(results)
        if spec_result.spec and not spec_result.exit_code
    ]
    designs = [(index, spec) for index, spec in designs if _needs_stall_search(spec)]

    def receive_result(position: int, result: WorkResult) -> None:
        if result.value:
            index, spec = designs[position]
            line = f"{PROGRESS} = {json.dumps([*spec.document.data.get(PROGRESS, ()), RECOVERABILITY])}"
            text = f'{result.value} To see how, add {line}, and {RECOVERABILITY} = "holds" under [expect].'
            notice = Finding(About.SPEC, RECOVERABILITY, Kind.STUCK, text, spec.place(PROGRESS))
            results[index] = replace(results[index], notices=(*results[index].notices, notice))

    if designs:
        observer.phase("looking for stuck states")
        tasks = [(spec, options) for _, spec in designs]
        side_by_side(_search_for_stall, tasks, stopped, receive_result, options.deadline or inf, options.processes)
    # Withdraw the result of any spec whose files were saved during this search.
    return replace(gate, specs=tuple(map(unless_saved, results)))


def _needs_stall_search(spec: Spec) -> bool:
    """Whether a user's spec could select `Recoverability`, but does not. One that expects a violation is known to
    be broken, and is skipped.
    """
    # Only shipped specs have a `section`. `_on_request` has the properties that a spec may select in addition.
    if not spec.protocol_source.code or spec.section or not spec._expects_all_to_hold:
        return False
    return RECOVERABILITY in spec.vocabulary()._on_request and RECOVERABILITY not in spec.document.data.get(
        PROGRESS, ()
    )


def _search_for_stall(spec: Spec, options: Options) -> str:
    from tidegauge.checker._decide.methods.findings.stuck_states import describe_stuck_state, find_stuck_state
    from tidegauge.checker._decide.plans.recovery_plans import STUCK_STATE_SEARCH

    stall = find_stuck_state(spec, options, options.clock(Stoppable()), STUCK_STATE_SEARCH)
    return describe_stuck_state(stall) if stall else ""

"""Under `--strict`, a look for a stuck state in each design whose spec does not select `Recoverability`."""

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
    """With a notice for each. It changes no exit code."""
    results = list(gate.specs)
    designs = [(at, each.spec) for at, each in enumerate(results) if each.spec and not each.exit_code]
    designs = [(at, spec) for at, spec in designs if _is_unasked(spec)]

    def done(position: int, result: WorkResult) -> None:
        if result.value:
            at, spec = designs[position]
            line = f"{PROGRESS} = {json.dumps([*spec.document.data.get(PROGRESS, ()), RECOVERABILITY])}"
            text = f'{result.value} To see how, add {line}, and {RECOVERABILITY} = "holds" under [expect].'
            notice = Finding(About.SPEC, RECOVERABILITY, Kind.STUCK, text, spec.place(PROGRESS))
            results[at] = replace(results[at], notices=(*results[at].notices, notice))

    if designs:
        observer.phase("looking for stuck states")
        pieces = [(spec, options) for _, spec in designs]
        side_by_side(_look, pieces, stopped, done, options.deadline or inf, options.processes)
    return replace(gate, specs=tuple(map(unless_saved, results)))


def _is_unasked(spec: Spec) -> bool:
    """A spec that expects a violation is known to be broken."""
    if not spec.protocol_source.code or spec.section or not spec._is_hopeful:
        return False
    return RECOVERABILITY in spec.vocabulary()._on_request and RECOVERABILITY not in spec.document.data.get(
        PROGRESS, ()
    )


def _look(spec: Spec, options: Options) -> str:
    from tidegauge.checker._decide.methods.findings.stalls import stall_in, stall_text
    from tidegauge.checker._decide.plans.recovery import STALL_SEARCH

    found = stall_in(spec, options, options.clock(Stoppable()), STALL_SEARCH)
    return stall_text(found) if found else ""

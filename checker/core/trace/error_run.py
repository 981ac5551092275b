"""Stores and replays the run that leads to a model error, for `check` and `replay`.

The failing step has no next state. So the file is a walk to the state before that step, which every command can open,
and names the step under a further key.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.core.trace import WALK, Trace, compact, replay
from tidegauge.checker.core.trace.trace_file import parse_step, read_trace_document, to_document
from tidegauge.checker.migrations.calls import upgrade_trace
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault, StaleTraceError, TraceError

#: Takes the place of a property's name in the name of the file.
ERROR_RUN: Final = "model_error"
FAILING_STEP: Final = "failing_step"


def render_error_run(spec: Spec, run: dict[str, Any]) -> str:
    """Return the file for a `ModelFault._run`. Raises `TraceError` unless that run fails in the spec's own protocol."""
    spec = spec._resized(run.get("bounds", {}))
    trace = compact.replayed(run, spec.full_protocol(), WALK)
    _take_failing_step(trace, run[FAILING_STEP])
    document = to_document(trace, spec) | {FAILING_STEP: run[FAILING_STEP]}
    return json.dumps(document, indent=1, ensure_ascii=False) + "\n"


def reproduce_error(path: Path, trace: Trace) -> ModelFault | None:
    """Return the model error after a file's trace, if the file has one. Raises `StaleTraceError` if it is gone."""
    document = read_trace_document(path)
    if not document.get(FAILING_STEP):
        return None
    try:
        return _take_failing_step(trace, document[FAILING_STEP])
    except TraceError:
        if not (upgraded := trace._spec and upgrade_trace(document, trace._spec, can_resize=False)):
            raise
    return _take_failing_step(trace, upgraded[0][FAILING_STEP])


def _take_failing_step(trace: Trace, entry: object) -> ModelFault:
    step = parse_step(trace.protocol, len(trace.states), entry)
    try:
        replay(trace.protocol, WALK, trace.states[0], [*trace.steps, step])
    except ModelFault as error:
        return error
    raise StaleTraceError("the steps still apply, and the last one no longer fails")

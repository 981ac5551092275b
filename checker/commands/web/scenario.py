"""Writes the explorer's walk as a scenario, which the user adds to the spec.

A walk that violates a property of the spec becomes a regression test: it fails now, and passes once the design is
fixed. Any other walk becomes a run that must stay possible.
"""

from __future__ import annotations

import hashlib
import json
import tomllib
from contextlib import suppress

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.decide.analyses.scenarios import run_scenario
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.keys import COUNTEREXAMPLE, SCENARIOS
from tidegauge.checker.spec.table import Table
from tidegauge.model.errors import SpecError, UsageError
from tidegauge.model.language.calls.wording import name_step


def format_scenario(explorer: Explorer, walk: Walk, name: str = "") -> str:
    """Return a table for the spec's file. Its default name has a digest of the steps, so that two walks never clash.

    Raises `UsageError` for a counterexample that would not fail as a scenario.
    """
    trace = explorer.trace_to_save(walk)
    # A scenario runs in the model of the spec's file. Flags or a stored trace may have given the explorer another.
    spec = load_spec(explorer.spec.path) if explorer.spec.path else explorer.spec
    violated = trace.predicate.name
    is_expected = violated in spec.expect and spec.expect[violated].verdict is Verdict.VIOLATED
    is_bug = violated in spec.invariants and not is_expected
    texts = [name_step(trace.protocol, step) for step in trace.steps]
    rows = [f"  {json.dumps(text, ensure_ascii=False)}," for text in texts]  # TOML reads the strings of JSON
    body = "\n".join(["steps = [", *rows, "]", ""])
    if is_bug:
        body = f"{COUNTEREXAMPLE} = {json.dumps(violated, ensure_ascii=False)}\n{body}"
        _require_failure(spec, body, violated)
    name = name or f"run_{hashlib.sha256(body.encode()).hexdigest()[:6]}"
    return f"[{SCENARIOS}.{name}]\n{body}"


def _require_failure(spec: Spec, body: str, violated: str) -> None:
    with suppress(SpecError):  # the spec's model lacks a step, or the property is about endless runs
        if run_scenario(spec, violated, Table(spec.document, (), tomllib.loads(body))).failure:
            return
    raise UsageError(
        f"no scenario can test this counterexample to {violated}",
        why="A scenario has the spec's own bounds and faults, and tests only invariants and Recoverability",
        instead="Save the trace, and test it with tidegauge replay",
    )

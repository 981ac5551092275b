"""Writes the explorer's walk as a scenario, which the user adds to the spec.

A walk that violates a property of the spec becomes a regression test, which ends at the first violation. It fails now,
and passes once the design is fixed. Any other walk becomes a run that must stay possible.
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
    # A scenario runs in the model of the spec's file. Flags or a stored trace may have given the explorer another.
    spec = load_spec(explorer.spec.path) if explorer.spec.path else explorer.spec
    expected_names = {name for name, expectation in spec.expect.items() if expectation.verdict is Verdict.VIOLATED}
    must_hold = {*spec.invariants} - expected_names
    trace = explorer.find_first_violation(walk, must_hold) or explorer.trace_to_save(walk)
    violated = trace.predicate.name
    texts = [name_step(trace.protocol, step) for step in trace.steps]
    rows = [f"  {json.dumps(text, ensure_ascii=False)}," for text in texts]  # TOML reads the strings of JSON
    body = "\n".join(["steps = [", *rows, "]", ""])
    if violated in must_hold:
        body = f"{COUNTEREXAMPLE} = {json.dumps(violated, ensure_ascii=False)}\n{body}"
        _require_failure(spec, body, violated)
    name = name or f"run_{hashlib.sha256(body.encode()).hexdigest()[:6]}"
    if len(texts) < len(walk.steps):
        body = f"# Cut at the first violation, after {len(texts)} of the walk's {len(walk.steps)} steps.\n{body}"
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

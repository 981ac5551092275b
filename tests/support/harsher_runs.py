"""Loads an edited machine, and runs single rows of the check without its original's shortcuts."""

import json
from dataclasses import replace
from pathlib import Path

from command_line import schema, tidegauge
from schedule import conclusion
from typed_edits import (
    project,
)
from unjudged import check_protocol

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.check import decided
from tidegauge.checker.kafka.machine.harsher.undoing import UNDOING_BOUNDS
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.shortcuts import undone
from tidegauge.checker.spec import load_spec

TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
THREE = "bounds = { log_size = 1, records = 1, epochs = 3, crashes = 1, losses = 1 }"
UNDONE = Row("", undone.check_without_shortcuts, plan=HARSHER_VERSION)


def load(edits, bounds=TINY, machine="small"):
    return load_spec(project(machine, edits, bounds))


def run_after_a_pass(spec, row, tried_all_sizes=False):
    """Run one row of the last phase, as if every property had been proved."""
    ending = conclusion(spec, Options(workers=1))
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS) for name in spec.invariants if name != "Recoverability")
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), tried_all_sizes)
    ending.record_recovery(InvariantOutcome("Recoverability", Verdict.HOLDS, is_about_runs=True))
    return ending.run_plan([row])


def list_violations(ending):
    """Return each violated property, with the undone shortcuts that its run needs."""
    traces = [verdict.trace for verdict in ending.build_outcome().invariants if verdict.trace]
    return {trace.predicate.name: {*dict(trace.bounds)} & {*UNDOING_BOUNDS} for trace in traces}


def list_kinds(ending):
    return [finding.kind for finding in ending.caveats if finding.kind is not FindingKind.CHECKED]


def check_as_command(spec):
    """Unlike `decide_exactly`, the command goes on to all sizes."""
    return decided(spec, Options(workers=1), SILENT, CHECK)


def run_gate():
    ended = tidegauge("gate", "mine", "--workers=1", "--json=-")
    document = json.loads(ended.out)
    schema("result").validate(document)
    return ended.code, document["specs"][0]


def write_spec(*lines):
    Path("mine/machine.toml").write_text("\n".join(['protocol = "machine.py"', *lines, ""]))


def count_states(spec):
    return check_protocol(spec.full_protocol().selecting(["Durability"], ()), Options(workers=1)).explored.distinct


def list_open_names(spec):
    return [caveat.name for caveat in design_of(spec).caveats(FindingKind.OPEN)]

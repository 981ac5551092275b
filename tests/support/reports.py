"""The reports of outcomes that a test has made itself, as lines of a terminal."""

from dataclasses import replace

from tidegauge.checker.commands.suite.gated import GatedSpec
from tidegauge.checker.decide.finish import finish_result, judge_outcome
from tidegauge.checker.decide.proofs.finish import finish_certification
from tidegauge.checker.report.certify import describe_proof
from tidegauge.checker.report.check import describe_check
from tidegauge.checker.report.compare import describe_comparison
from tidegauge.checker.report.gate import describe_gate
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.review.code.inspection import inspect_outcome
from tidegauge.checker.review.comparison.design import with_code_findings


def finish_outcome(spec, outcome):
    return finish_result(spec, with_code_findings(spec, outcome))


def check_report(spec, outcome, stored, width, is_verbose=True):
    return lay_out(describe_check(finish_outcome(spec, outcome), stored, is_verbose), width)


def compare_report(results, stored, width, seconds=None):
    return lay_out(describe_comparison(results, stored, seconds), width)


def gate_report(gate, stored, repository, width):
    return lay_out(describe_gate(gate, stored, repository), width)


def certify_report(certification, width):
    return lay_out(describe_proof(finish_certification(certification)), width)


def build_row(spec, outcome, traces=None):
    """One row of `compare`. `traces` has the texts of its counterexamples."""
    return replace(finish_outcome(spec, outcome), traces=traces or {})


def gate_outcome(spec, outcome):
    """What a gate makes of this outcome."""
    return GatedSpec(spec.name, str(spec.path), spec, judge_outcome(spec, inspect_outcome(spec, outcome)))

"""Words what a search or a proof has found in another cluster."""

from __future__ import annotations

import re

from tidegauge.checker.base.sampling import flags_text
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.checks.diagnostics import ClusterViolated
from tidegauge.checker.core.result.meaning import cluster_text
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import checking


def name_action(action: str) -> str:
    """Return an action as its author knows it: `fetch_record (lost response)`, for `fetch_record__lost_response`."""
    name, _, ending = re.sub(r"__await\d+_[a-z]+", "", action).partition("__")
    return f"{name} ({ending.replace('_', ' ').strip(' 0123456789')})" if ending else name


def describe_cluster_violation(violation: ClusterViolated, spec: Spec) -> str:
    """Name the violation, and the command that reproduces it."""
    summary = f"{violation.invariant} is violated in {steps_text(violation.step_count)}"
    flags = flags_text(dict(violation.bounds))
    return f"With {cluster_text(*violation.cluster)}, {summary}: `{checking(spec)} {flags}`."

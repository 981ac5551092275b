"""Reports the comparisons in the user's code that the proof of recovery does not reach.

A leader that serves only its last 100 records recovers in logs of three, but leaves a follower that is 101 records
behind stuck for ever.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.choose_plan import leaves_bounds_open
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import UnreachedThresholds
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.checks.spec_variants import (
    states_cluster,
)
from tidegauge.checker.core.result.finding_kinds import Finding, Requirement, leave_open
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.core.result.outcome import Proviso
from tidegauge.checker.review.conditions import (
    recovery_holds,
    tests_vacuity,
)
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.model.language.recovery import RECOVERABILITY


def check_thresholds(conclusion: Conclusion) -> Iterator[UnreachedThresholds | Finding]:
    """At bounds that the user has chosen, the verdict becomes "not exercised". Other bounds the spec must accept."""
    assert conclusion.recovery is not None
    assert conclusion.recovery_verdict is not None
    verdict = conclusion.recovery_verdict
    spec = conclusion.recovery.base_check.spec or conclusion.spec
    with conclusion.clock.phase("staging"):
        unreached = {} if is_for_all_sizes(verdict._bounds) else out_of_reach(spec)
    if not leaves_bounds_open(conclusion.spec, conclusion.options, conclusion.command):
        yield UnreachedThresholds(unreached)
        return
    if locations := listed([*dict.fromkeys(threshold._threshold for threshold in unreached.values())]):
        provisos = (*verdict._provisos, Proviso(f"These bounds do not reach the threshold at {locations}."))
        conclusion.record_recovery(replace(verdict, _provisos=provisos))
    yield from _check_cluster_thresholds(spec)


def _check_cluster_thresholds(spec: Spec) -> Iterator[Finding]:
    if spec._is_machine and not states_cluster(spec):
        for threshold in out_of_reach(spec, CLUSTER).values():
            problem = f"The proof of recovery has too few replicas for {threshold._threshold}."
            advice = "State your cluster under [bounds]"
            yield leave_open([Requirement.THRESHOLDS], RECOVERABILITY, problem, advice=advice)


RECOVERY_THRESHOLDS: Final = Row("thresholds", check_thresholds, when=[recovery_holds, tests_vacuity])

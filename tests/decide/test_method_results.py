"""A check owns what its methods report: diagnostics, caveats and the verdict on recovery."""

from dataclasses import replace

import pytest
from schedule import conclusion, ran
from typed_edits import project

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.conclusion import NOT_CHECKED
from tidegauge.checker.checks.diagnostics import (
    ClusterProofFailure,
    ClusterSearched,
    ClusterStepFailed,
    HistoryNeeded,
    SizeStepFailed,
)
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.outcome.wording import describe_size_failures
from tidegauge.checker.decide.plans.machine import has_failed_for_any_cluster
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import InternalError

pytestmark = pytest.mark.usefixtures("elsewhere")

OPTIONS = Options(workers=1)
CAVEAT = Finding(FindingKind.LARGER_BOUNDS, "A method has found this.")
VIOLATION = replace(NOT_CHECKED, verdict=Verdict.VIOLATED)


@pytest.fixture
def check():
    """A conclusion after the first phase."""
    check = conclusion(load_spec("releases/kafka-4.4"), OPTIONS)
    check.finish_main_phase(unfinished((), Stopped.SETTLED), tried_all_sizes=False)
    return check


@pytest.mark.parametrize("verdict", [Verdict.HOLDS, Verdict.INCONCLUSIVE], ids=["holds", "inconclusive"])
def test_a_violation_of_recovery_stays(verdict, check):
    later_verdict = replace(NOT_CHECKED, verdict=verdict)
    check.record_recovery(later_verdict)
    check.record_recovery(VIOLATION)
    with pytest.raises(InternalError):
        check.record_recovery(later_verdict)
    assert check.build_outcome().invariants == (VIOLATION,)


def test_results_survive_an_interruption_and_are_no_evidence(check):
    searches = [ClusterSearched((2, 2)), ClusterSearched((1, 1))]

    def search(_check):
        yield from searches
        yield CAVEAT
        raise KeyboardInterrupt

    ran(check, search)
    assert check.evidence == []
    assert check.all_of(ClusterSearched) == searches
    assert check.latest(ClusterSearched) == searches[-1]
    assert check.latest(ClusterProofFailure) is None
    assert check.build_outcome()._search_findings == (CAVEAT,)


@pytest.mark.parametrize(
    ("failures", "has_failed"),
    [([], False), ([HistoryNeeded()], False), ([ClusterStepFailed("write", None, None)], True)],
)
def test_only_a_proof_that_was_tried_has_failed(failures, has_failed, check):
    assert has_failed_for_any_cluster(ran(check, lambda _: failures)) == has_failed


def test_the_first_failed_step_is_named_unless_a_later_step_ends_the_proof():
    first = SizeStepFailed("write", "Durability", is_over_budget=False, suggests_bug=True)
    later = replace(first, action="elect")
    assert "write" in describe_size_failures([first, later])
    assert "elect" in describe_size_failures([first, replace(later, is_over_budget=True)])


@pytest.mark.slow("machine")
@pytest.mark.parametrize(
    ("plan", "method"),
    [("chosen_bounds.MACHINE", None), ("stated_bounds.BOUNDED", "quick")],
    ids=["machine", "bounded"],
)
def test_a_caveat_of_the_first_phase_reaches_the_outcome(plan, method, monkeypatch):
    monkeypatch.setattr(f"tidegauge.checker.decide.{plan}", [Row("test", lambda _: [CAVEAT])])
    spec = load_spec(project("", spec="progress = []"))
    outcome = decided(spec, replace(OPTIONS, method=method), SILENT, replace(CHECK, tests_vacuity=False))
    assert outcome._search_findings == (CAVEAT,)

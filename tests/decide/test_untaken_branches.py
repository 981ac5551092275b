"""A proof of recovery within bounds counts only if runs within them take each branch of the edit."""

from dataclasses import replace

import pytest
from harsher_runs import load
from schedule import conclusion, with_budgets
from typed_edits import COMMITS, NOTES, action, after, field, redesign

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.driver import decide_properties, prepare_conclusion
from tidegauge.checker.decide.methods import recovery
from tidegauge.checker.decide.methods.findings import dismissals, untaken_branches
from tidegauge.checker.decide.partial_results import PARTIAL_RESULTS, PartialResults
from tidegauge.checker.decide.plans.conclusion import FINDINGS
from tidegauge.checker.kafka.restrictions.design import gather_findings
from tidegauge.checker.options import Options
from tidegauge.checker.spec.internal.findings import FindingKind
from tidegauge.model.internal.switches import switched

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

ROW = next(row for row in FINDINGS if getattr(row, "method", None) is untaken_branches.check_edited_branches)
DISMISSALS = next(row for row in FINDINGS if getattr(row, "method", None) is dismissals.dismiss_excluded)
COMMIT = "offset = own.high_watermark"
#: The high watermark of a leader is within its log, so no run meets this.
BEYOND_THE_LOG = "own.high_watermark > len(own.log)"
#: Every other commit does nothing.
LOSES_EFFECT = "own.skips = not own.skips", "if own.skips:", "    return"


def suppose_bounded_proof(spec):
    ending = prepare_conclusion(conclusion(spec, Options(workers=1)))
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS) for name in spec.invariants if name != "Recoverability")
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), tried_all_sizes=True)
    return record_bounded_proof(ending)


def prove_only_invariants(spec, monkeypatch):
    """Prove the invariants for all sizes, and suppose that recovery is proved within bounds."""
    monkeypatch.setattr("tidegauge.checker.decide.driver.RECOVERY_PHASE", [])
    monkeypatch.setattr(recovery, "prove_for_all_sizes", lambda *_: None)
    ending = prepare_conclusion(conclusion(spec, Options(workers=1)))
    decide_properties(ending)
    return record_bounded_proof(ending)


def record_bounded_proof(ending):
    bounds = tuple(ending.spec.all_bounds().items())
    ending.record_recovery(InvariantOutcome("Recoverability", Verdict.HOLDS, is_about_runs=True, _bounds=bounds))
    return ending


def list_open_lines(ending):
    caveats = ending.run_plan([ROW]).caveats
    return {caveat.name: caveat.place.source() for caveat in caveats if caveat.kind is FindingKind.OPEN}


def mark_commit(*lines):
    return *field("Broker", "marked: bool", "skips: bool"), *after(COMMIT, *lines)


@pytest.fixture
def brief_searches(monkeypatch):
    with_budgets(monkeypatch, BRANCH_SAMPLE=200_000)
    monkeypatch.setattr(untaken_branches, "_find_stuck_with_another_record", lambda *_: None)


def test_kafka_12996_is_stuck_with_one_more_record():
    ending = suppose_bounded_proof(load(redesign("storage-stuck-with-four-records"), "", machine="storage"))
    trace = ending.run_plan([ROW]).recovery_verdict.trace
    assert dict(trace.bounds)["records"] == ending.spec.all_bounds()["records"] + 1


UNTAKEN = {
    "if": (f"if {BEYOND_THE_LOG}:", "    own.marked = True"),
    "else": (f"if not {BEYOND_THE_LOG}:", "    own.marked = True"),
    "expression": (f"own.marked = True if {BEYOND_THE_LOG} else own.up",),
    "nested": ("if own.marked:", "    own.marked = False"),
}


@pytest.mark.usefixtures("brief_searches")
@pytest.mark.parametrize("name", UNTAKEN)
def test_a_branch_that_no_run_takes_is_open(name):
    lines = UNTAKEN[name]
    edits = *field("Broker", "marked: bool"), NOTES, "\n    ".join((NOTES, *lines)).replace("own.", "source.")
    ending = suppose_bounded_proof(load(edits, "bounds = { replicas = 2 }"))
    assert [*list_open_lines(ending).values()] == [lines[0].replace("own.", "source.")]


@pytest.mark.usefixtures("brief_searches")
def test_a_guard_that_holds_nothing_back_in_a_run_is_open():
    spec = load(mark_commit("require(not own.marked)"), "bounds = { replicas = 2 }")
    assert list_open_lines(suppose_bounded_proof(spec)) == {
        "advance_high_watermark:larger-sizes": "require(not own.marked)"
    }


@pytest.mark.usefixtures("brief_searches")
def test_a_guard_that_runs_meet_does_not_excuse_another():
    lines = "require(offset == 0)", "require(not own.marked and offset < 2)"
    spec = load(mark_commit(*lines), "bounds = { replicas = 2 }")
    assert [*list_open_lines(suppose_bounded_proof(spec)).values()] == [lines[1]]


@pytest.mark.usefixtures("brief_searches")
@pytest.mark.parametrize(
    ("guard", "is_open"), [("require(own.up)", False), ("require(not own.marked)", True)], ids=["implied", "unproved"]
)
def test_a_guard_beside_a_lost_effect_is_open_unless_lemmas_imply_it(guard, is_open, monkeypatch):
    with switched(PARTIAL_RESULTS, PartialResults()):
        ending = prove_only_invariants(load(mark_commit(guard, *LOSES_EFFECT), ""), monkeypatch)
        assert [*list_open_lines(ending.run_plan([DISMISSALS])).values()] == [guard] * is_open


@pytest.mark.usefixtures("brief_searches")
@pytest.mark.parametrize("lines", [(), LOSES_EFFECT], ids=["alone", "lost-effect"])
def test_a_guard_that_lemmas_imply_only_within_bounds_is_open(lines):
    spec = load(mark_commit("require(own.up)", *lines), "bounds = { replicas = 2 }")
    ending = suppose_bounded_proof(spec).run_plan([DISMISSALS])
    assert [caveat for caveat in ending.caveats if caveat.kind is FindingKind.DISMISSED]
    assert [*list_open_lines(ending).values()] == ["require(own.up)"]


def approve(*lines):
    """Add an action with these lines, which only a leader takes."""
    lines = "require(own.leader == leader)", *lines, "own.skips = False"
    return *mark_commit(), *action("approve(leader: Replica)", *lines)


NEW_GUARDS = {
    "alone": ("require(not own.marked)",),
    "nested": ("if own.up:", "    require(not own.marked)"),
    "loop": ("for replica in Replica:", "    require(replica != leader or not own.marked)"),
}


@pytest.mark.usefixtures("brief_searches")
@pytest.mark.parametrize("name", NEW_GUARDS)
def test_a_guard_of_a_new_action_that_no_run_fails_is_open(name):
    spec = load(approve(*NEW_GUARDS[name]), "bounds = { replicas = 2 }")
    caveats = suppose_bounded_proof(spec).run_plan([ROW]).caveats
    assert NEW_GUARDS[name][-1].strip() in [caveat.place.source() for caveat in caveats]


@pytest.mark.usefixtures("brief_searches")
def test_only_a_new_guard_that_the_lemmas_for_all_sizes_imply_is_exempt(monkeypatch):
    with switched(PARTIAL_RESULTS, PartialResults()):
        ending = prove_only_invariants(load(approve("require(own.up)", "require(not own.marked)"), ""), monkeypatch)
        caveats = ending.run_plan([ROW]).caveats
        assert [caveat.place.source() for caveat in caveats if caveat.place] == ["require(not own.marked)"]


def test_a_new_action_that_the_fourth_record_disables_is_stuck():
    edits = (
        *field("Broker", "first: bool", "second: bool", "third: bool", "fourth: bool", "approved: bool"),
        *after(
            "state.next_record += 1",
            "own.fourth, own.third, own.second = own.third, own.second, own.first",
            "own.first = True",
        ),
        *after(COMMITS, "require(own.approved)", "own.approved = False"),
        *action(
            "approve(leader: Replica)",
            "require(own.leader == leader, not own.approved)",
            "require(not own.fourth)",
            "own.approved = True",
        ),
    )
    trace = suppose_bounded_proof(load(edits, "")).run_plan([ROW]).recovery_verdict.trace
    assert dict(trace.bounds)["records"] == 4


@pytest.mark.usefixtures("brief_searches")
def test_branches_that_runs_take_or_that_no_state_has_are_not_open():
    lines = "if offset > 0:", "    own.marked = True", "if own.leader != leader:", "    own.marked = False"
    assert not list_open_lines(suppose_bounded_proof(load(mark_commit(*lines), "bounds = { replicas = 2 }")))


@pytest.mark.usefixtures("brief_searches")
def test_only_a_branch_that_the_lemmas_for_all_sizes_exclude_is_exempt(monkeypatch):
    lines = "if not own.up:", "    own.marked = False", "if own.marked:", "    own.marked = False"
    with switched(PARTIAL_RESULTS, PartialResults()):
        ending = prove_only_invariants(load(mark_commit(*lines), ""), monkeypatch)
        assert [*list_open_lines(ending).values()] == ["if own.marked:"]


@pytest.mark.usefixtures("brief_searches")
def test_a_declaration_accepts_an_untaken_branch():
    declared = 'restricts = ["advance_high_watermark", "advance_high_watermark:larger-sizes"]'
    spec = load(mark_commit("require(not own.marked)"), f"{declared}\nbounds = {{ replicas = 2 }}")
    outcome = suppose_bounded_proof(spec).run_plan([ROW]).build_outcome()
    assert not gather_findings(spec, outcome).caveats(FindingKind.OPEN)
    assert gather_findings(spec, outcome)._declared_open == ["advance_high_watermark:larger-sizes"]

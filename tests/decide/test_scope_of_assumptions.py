"""What an edit assumes is compared with the original wherever its verdict reaches."""

import json
from dataclasses import replace

import pytest
from command_line import tidegauge
from schedule import conclusion
from typed_edits import CRASHES, JOINS, WRITES, action, after, field, project, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.diagnostics import ClusterAssumption
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.sizes.unedited_actions import find_unedited_actions
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.comparison.cells import reset_value
from tidegauge.checker.kafka.machine.comparison.pair import declared_name
from tidegauge.checker.kafka.machine.originals.messages import MESSAGES
from tidegauge.checker.kafka.machine.originals.rules import RULES
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.all_sizes import AssumptionCheck
from tidegauge.checker.review.comparison.design import collect_findings
from tidegauge.checker.review.comparison.ownership import IGNORED_BY_RULES
from tidegauge.checker.review.plan import FINDINGS
from tidegauge.checker.review.shortcuts.erasures import list_shortcuts
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language import expr as ex
from tidegauge.model.language import invariant, protocol
from tidegauge.model.language.protocol import Update

pytestmark = pytest.mark.usefixtures("elsewhere")

OPTIONS = Options(method="quick", workers=1)
ASSUMES = "require(len(state.recovering) < min_insync)"
#: This restricts the own cluster too, so its line is reported in any case.
SPARES_LEADERS = "own.leader != replica"
#: No number is above 2, but it takes five replicas.
SPREAD = "len(own.isr - own.proposal.isr) >= 2 and len(own.proposal.isr - own.isr) >= 2 and own.isr & own.proposal.isr"
LOSES_AT_MOST_THREE = after(ASSUMES, "require(len(own.log) - kept <= 3)")


def writes_if(condition):
    return after(WRITES, f"require({condition})")


def comparison(edits, in_any_cluster=True):
    spec = load_spec(project("", edits, "progress = []"))
    clock = OPTIONS.clock(SILENT)
    check = MachineCheck(
        spec, spec.invariants, OPTIONS, clock, CHECK, base_check=BoundedCheck.from_spec(spec, OPTIONS, clock)
    )
    if in_any_cluster:
        spec = replace(spec, protocol_source=check.edits.in_any_cluster())
    system = System(symbolic_form(spec, check.fixed_bounds)[0])
    finite = EncodingPair(system, spec.full_protocol(), spec.all_bounds())
    return AssumptionCheck(check, finite, find_unedited_actions(spec, system, check.fixed_bounds))


def find_objections(edits):
    """Return why the edit gets no proof for any cluster, or what that proof would leave open or report."""
    findings = comparison(edits).list_findings()
    objections = [finding for finding in findings if getattr(finding, "kind", None) is not FindingKind.CHECKED]
    return " ".join(item.description if isinstance(item, ClusterAssumption) else item.name for item in objections)


def reads_follower_if(condition):
    return JOINS, f"require(({condition} and len(state.replicas[follower].log) == len(own.log)) or {JOINS[8:]}"


#: Each with what the reason must name.
ELSEWHERE = {
    "one-replica": (writes_if("len(own.isr) > 1 or min_insync == 2"), ["write"]),
    "beyond-the-audit": (writes_if(f"not ({SPREAD})"), ["write"]),
    "crash-guard": (
        (ASSUMES, f"{ASSUMES}\n    require({SPARES_LEADERS}, len(state.recovering) < 2)"),
        ["recovering", "lose_power"],
    ),
    "other-code": (reads_follower_if("1 < min_insync < replicas - min_insync"), ["propose_expansion", "5 replicas"]),
    "kept-variable": (
        (
            *field("Broker", "wrote: bool"),
            *after(WRITES, "own.wrote = True"),
            *after(CRASHES, "own.wrote = own.wrote and replicas > 3"),
        ),
        ["4 replicas", "keeps or reads replicas.wrote"],
    ),
    "remote-read": (
        reads_follower_if("len(own.isr) > 2 and len(own.isr) == min_insync + 1"),
        ["4 replicas and min ISR 2", "propose_expansion", "merge a request"],
    ),
    "idle-crash": (
        after("lossy = 1 if kept < len(own.log) else 0", "if len(own.isr) > 2 * min_insync: kept = len(own.log)"),
        ["lose_power"],
    ),
    "one-crash-at-a-time": (
        (ASSUMES, ASSUMES.replace("min_insync", "min(min_insync, 2)")),
        ["min ISR 3", "lose_power"],
    ),
    "read-in-a-long-log": (
        reads_follower_if("len(own.isr) > 3 and len(own.log) > 2"),
        ["5 replicas", "merge a request"],
    ),
    "large-cluster-and-gaps": (
        reads_follower_if("len(own.isr) > 3 and own.epoch_start > 2 and len(own.log) - own.epoch_start > 2"),
        ["5 replicas", "merge a request"],
    ),
    "sum-and-cluster": (reads_follower_if("len(own.log) - 1 > replicas > 3"), ["4 replicas", "merge a request"]),
    "too-many-replicas": (reads_follower_if("len(own.isr) > 5"), ["propose_expansion:larger-sizes"]),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", ELSEWHERE)
def test_what_is_assumed_only_in_another_cluster_is_named(case):
    edits, names = ELSEWHERE[case]
    reason = find_objections(edits)
    assert [each for each in names if each not in reason] == []


GAPS = "kept >= 2 and own.high_watermark - kept >= 2 and len(own.log) - own.high_watermark >= 2"
ACKNOWLEDGES = "state.acknowledged[own.log[offset].id] = offset"
LATE = "own.epoch_start >= 2 and offset - own.epoch_start >= 2 and len(own.log) - offset >= 2"
LOSES_NOTHING = "truncate(own, kept)", f"truncate(own, len(own.log) if {GAPS} else kept)"
GUARDS = {
    "gaps-add-up": (after(ASSUMES, f"require(not ({GAPS}))"), ["lose_power"]),
    "reported": (after(ASSUMES, f"require({SPARES_LEADERS})"), []),
    "implied": (after(JOINS, "require(number(own.positions[follower]) >= own.epoch_start)"), []),
    "crash-that-loses-nothing": (LOSES_NOTHING, ["lose_power"]),
    "forgotten-commit": ((ACKNOWLEDGES, f"if not ({LATE}):\n        {ACKNOWLEDGES}"), ["advance_high_watermark"]),
    "reported-and-loses-nothing": ((*LOSES_NOTHING, *after(ASSUMES, f"require({SPARES_LEADERS})")), ["lose_power"]),
    "several-records": (redesign("right-commit-several-by-id"), []),
    "reported-effect": (("truncate(own, kept)", "truncate(own, 0)"), []),
    "renamed": (("def elect_preferred(", "def elect_first(", ", elect_preferred)", ", elect_first)"), []),
    "further-parameter": (
        (
            *("def write(state: State, leader: Replica", "def write(state: State, leader: Replica, upto: Offset"),
            *writes_if("upto == len(own.log)"),
        ),
        [],
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", GUARDS)
def test_guards_are_compared_for_all_sizes(case):
    edits, actions = GUARDS[case]
    assert comparison(edits, in_any_cluster=False).find_blocked_actions() == actions


@pytest.mark.slow
def test_a_verdict_for_all_sizes_warns_of_such_a_guard():
    project("", GUARDS["gaps-add-up"][0], "progress = []")
    result = json.loads(tidegauge("check", "mine/machine.py", "--invariant=Durability", "--workers=1", "--json=-").out)
    (warning,) = result["warnings"]
    assert "lose_power" in warning


@pytest.mark.slow
def test_a_restriction_of_every_cluster_is_no_reason():
    assert find_objections(after(ASSUMES, f"require({SPARES_LEADERS})")) == ""


@pytest.mark.slow
def test_a_design_that_survives_a_crash_at_min_isr_1_assumes_no_more_there():
    assert find_objections(redesign("flush-before-ack-fix")) == ""


@pytest.mark.slow
def test_a_variable_that_is_compared_with_min_isr_is_no_range_check():
    spares = ASSUMES, "if any(i == min_insync and i < 2 for i in range(log_size + 1)): kept = len(own.log)"
    assert "lose_power" in find_objections(spares)


@pytest.mark.slow
@pytest.mark.parametrize("test", ["i == replicas + 1", "i == min_insync + 2", "i > replicas"])
def test_a_loop_does_not_hide_a_test_of_the_cluster_alone(test):
    edit = after(WRITES, f"if any({test} for i in range(log_size)) and state.quorum.fenced: own.truncating = False")
    assert "write" in find_objections(edit)


@pytest.mark.slow
def test_a_log_that_is_compared_with_the_cluster_hides_no_remote_read():
    assert find_objections(reads_follower_if("len(own.log) > replicas and len(own.isr) > 3"))


@pytest.mark.slow
def test_a_new_action_that_assigns_a_brokers_field_does_not_test_the_cluster():
    assert find_objections(redesign("right-controller-shrinks")) == ""


@pytest.mark.slow
def test_a_crash_that_loses_nothing_at_min_isr_1_is_named():
    spares = after("require(kept >= own.flushed)", "if len(own.isr & {replica}) >= min_insync: kept = len(own.log)")
    assert "lose_power" in find_objections((*redesign("flush-before-ack-fix"), *spares))


@pytest.mark.slow
def test_the_own_cluster_is_proved_instead():
    project("", writes_if("len(own.isr) <= 3"), "progress = []")
    ended = tidegauge("check", "mine/machine.py", "--invariant=Durability", "--workers=1", "--json=-")
    result = json.loads(ended.out)
    assert ended.code == 3
    assert result["invariants"]["Durability"]["scope"]["log_size"] == "unbounded"
    assert "any_cluster" not in result["invariants"]["Durability"]
    assert "write" in result["sizes"]


def warnings_for_a_proof_at(log_size):
    spec = load_spec(project("", LOSES_AT_MOST_THREE, "progress = []"))
    bounds = spec.used_bounds() | {"log_size": log_size}
    proved = InvariantOutcome("Durability", Verdict.HOLDS, _bounds=(*bounds.items(),))
    end = conclusion(spec, OPTIONS)
    # A real proof for all sizes also shows that the original's shortcuts are safe.
    notes = Account(safe_shortcuts=tuple((cut.question, proved._bounds) for cut in list_shortcuts(get_edits(spec))))
    end.main_outcome = replace(unfinished((), Stopped.SETTLED), invariants=(proved,), _account=notes)
    findings = end.run_plan(FINDINGS).build_outcome()._search_findings
    return tuple(finding for finding in findings if finding.kind not in (FindingKind.EXAMPLE, FindingKind.CHECKED))


@pytest.mark.slow
@pytest.mark.parametrize("log_size", [4, "unbounded"])
def test_a_restriction_at_the_bounds_of_the_verdict_must_be_declared(log_size):
    (restriction,) = warnings_for_a_proof_at(log_size)
    assert (restriction.kind, restriction.name) == ("blocks", "lose_power")


@pytest.mark.slow
def test_a_restriction_beyond_them_is_none():
    assert warnings_for_a_proof_at(2) == ()


@pytest.mark.slow
def test_a_verdict_for_all_sizes_states_the_assumption_of_long_logs():
    guard = ASSUMES.replace("min_insync", "(min_insync if len(own.log) < 4 else 1)")
    spec = load_spec(project("", (ASSUMES, guard)))
    assert "min.insync.replicas" in collect_findings(spec).text(FindingKind.ASSUMES)
    assert "min.insync.replicas" not in collect_findings(spec, any_size=["log_size"]).text(FindingKind.ASSUMES)


def acts_behind_a_large_number(*lines, guard="own.up"):
    return action("act(one: Replica, other: Replica)", f"require({guard}, len(own.log) > 4000)", *lines)


UNKNOWN = {"what actors know", "rules on steps"}
HISTORY = *field("Broker", "saw: bool"), *after(WRITES, "own.saw = bool(state.quorum.fenced)")
#: Each with the requirements that ownership must leave to the fixed sizes.
OWNERSHIP = {
    "own": (acts_behind_a_large_number("own.positions[other] = own.epoch_start"), set()),
    "own-by-a-query": (
        acts_behind_a_large_number("require(own.leader == one)", "own.isr = state.replicas[own.leader].isr - {other}"),
        set(),
    ),
    "watermark": (acts_behind_a_large_number("own.high_watermark = 1"), {"rules on steps"}),
    "remote-guard": (acts_behind_a_large_number("require(state.replicas[other].up)"), UNKNOWN),
    "remote-loop": (acts_behind_a_large_number("own.truncating = all(state.replicas[r].up for r in Replica)"), UNKNOWN),
    "remote-write": (acts_behind_a_large_number("state.replicas[other].truncating = True"), UNKNOWN),
    "controller": (acts_behind_a_large_number("own.isr = state.quorum.isr"), UNKNOWN),
    "hidden-field": (acts_behind_a_large_number("own.truncating = own.proposal.stands"), UNKNOWN),
    "message": (acts_behind_a_large_number('reset(own, "proposal")'), UNKNOWN),
    # It is `write` that reads too much.
    "history": ((*HISTORY, *acts_behind_a_large_number("own.truncating = own.saw")), set()),
    "down": (acts_behind_a_large_number("own.truncating = True", guard="one != other"), UNKNOWN),
}


@pytest.mark.slow
@pytest.mark.parametrize("in_any_cluster", [False, True], ids=["one", "any"])
@pytest.mark.parametrize("case", OWNERSHIP)
def test_ownership_settles_only_what_is_true_at_every_size(case, in_any_cluster, monkeypatch):
    # The report's own comparison, at logs of 32, plays no part here.
    monkeypatch.setattr("tidegauge.checker.review.comparison.all_sizes.describe_assumptions", lambda _spec: {})
    edit, expected = OWNERSHIP[case]
    unsettled = comparison(edit, in_any_cluster)._find_unsettled_steps()
    assert {name for step, names in unsettled.items() if step.action.name == "act" for name in names} == expected


@pytest.mark.required
def test_no_rule_on_steps_reads_what_ownership_takes_it_to_ignore():
    original = load_spec(project("messages")).protocol_source.pair().original
    rules = protocol("rules", variables=original.variables, actions=[], invariants=[*map(invariant, RULES)])
    cells = [cell for cell in original.cells if declared_name(cell) in IGNORED_BY_RULES]
    idle_step = replace(original.steps[0], guard=(), updates=())
    resets = replace(idle_step, updates=tuple(Update(cell.number, reset_value(cell), None, True) for cell in cells))
    state = arbitrary(original.cells)
    with SatSolver(state) as solver:
        for rule in rules.invariants:
            assert rule.violations()(resets) is rule.violations()(idle_step)
            assert solver.prove(state.holds(ex.negate(rule.violations()(idle_step)))) == Proved()
    assert IGNORED_BY_RULES.isdisjoint([*MESSAGES.history, *MESSAGES.protections])


@pytest.mark.slow
def test_two_ifs_in_a_row_are_one_path():
    raises = "if own.epoch_start > 2: own.high_watermark = offset + 1"
    acknowledges = f"if own.epoch_start > 2 and offset - own.epoch_start < 2: {ACKNOWLEDGES}"
    lines = "offset = own.high_watermark", "require(own.leader == leader, offset < len(own.log))", raises, acknowledges
    assert find_objections(action("commit(leader: Replica)", *lines)) == "commit:acknowledged"

"""An edit is asked for one declaration for each fact, with an example, and for none that lemmas rule out."""

import re
from dataclasses import replace

import pytest
from command_line import tidegauge
from harsher_runs import TINY, check_as_command, load, run_gate, write_spec
from schedule import dismiss_by_the_verdicts_proof_alone, skip_later_searches
from typed_edits import ACCEPTS, JOINS, SMALL, WRITES, action, after, field, project, redesign

from tidegauge.checker.core.result.difference import BLOCKS, GUARD, LOST_EFFECT, Difference
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.comparison.examples import find_examples
from tidegauge.checker.review.disk.durable import check_durable_declared
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

ALTERS = "change_isr(state, state.replicas[leader].proposal.isr)"
ELECTS = (
    *field("Controller", "wanted: Replica | None"),
    *action("prefer(replica: Replica)", "state.quorum.wanted = replica", by="by=Controller"),
    *after(
        ALTERS,
        "wanted = state.quorum.wanted",
        "if wanted is not None and wanted in state.quorum.isr and wanted != leader:",
        "    elect(state, wanted)",
    ),
)
ELECTION_VARIABLES = ["quorum.leader", "quorum.leader_epoch", "requests.leader", "next_epoch"]
NEXT_ID = "state.next_record += 1"
ASSUMPTION = "require(len(state.recovering) < min_insync)"


def list_undeclared(spec):
    return gather_findings(spec, check_as_command(spec)).undeclared


def declare(*names):
    return f"restricts = {[*names]}"


# A blocked step is declared only if no property would notice

JOINS_AT_END = JOINS, "require(number(own.positions[follower]) >= len(own.log))"
SHRINKS = "def propose_shrink(state: State, leader: Replica, follower: Replica) -> None:"
TWO = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"


@pytest.mark.parametrize(
    ("edits", "settings", "names"),
    [
        pytest.param(JOINS_AT_END, "", [], id="recovers"),
        pytest.param(JOINS_AT_END, "progress = []", ["propose_expansion"], id="unchecked"),
        pytest.param(JOINS_AT_END, declare("Recoverability:larger-sizes"), ["propose_expansion"], id="excused"),
        pytest.param(after(JOINS, "require(len(own.log) == 0)"), "", ["propose_expansion"], id="stuck"),
        pytest.param(
            after(SHRINKS, "require(len(state.replicas[leader].log) == 0)"), "", ["propose_shrink"], id="shrink"
        ),
    ],
)
def test_only_a_design_that_recovers_may_hold_back_a_step_of_recovery(edits, settings, names, monkeypatch):
    skip_later_searches(monkeypatch)
    spec = load(edits, f"{settings}\n{TWO}")
    findings = gather_findings(spec, check_as_command(spec))
    assert findings.undeclared == names
    assert ("own.positions[follower]) >= len(own.log)" in findings.declarations) == (not names)


def test_a_step_that_may_wait_excuses_no_lost_effect_at_larger_sizes():
    guard = Difference("follow", BLOCKS, SourceLocation("machine.py", 7), rule=GUARD, delays_recovery=True)
    lost_effect = guard._replace(rule=LOST_EFFECT, has_lost_effect=True)
    assert Findings((guard, lost_effect), recovers=True).undeclared == []
    assert Findings((guard, lost_effect._replace(delays_recovery=False)), recovers=True).undeclared == ["follow"]


@pytest.mark.parametrize("line", ["require(False)", "require(len(own.log) > 0)"])
def test_the_line_that_holds_a_step_back_is_quoted(line):
    findings = replace(design_of(load(after(JOINS, line), TWO)), recovers=True)
    assert f"`{line}` at machine.py:" in findings.declarations


# A finding names what is at fault, and nothing else


def test_an_invented_high_watermark_is_blamed_on_its_own_line():
    lines = "require(own.up, own.leader is None)", 'reset(own, "log")', "own.high_watermark = 1"
    differences = design_of(load(action("jump(me: Replica)", *lines))).differences
    assert {each.place.source() for each in differences if each.rule == "invention"} == {lines[2]}


@pytest.mark.parametrize(("guard", "is_history"), [("True", True), ("not state.seen", False)])
def test_history_is_not_assumed_to_survive_a_crash(guard, is_history):
    edits = *field("State", "seen: bool"), *after(JOINS, f"require({guard})", "state.seen = True")
    assert ("seen" not in get_edits(load(edits)).fault_model().describe_assumptions("")) == is_history


def test_only_a_new_variable_is_advised_to_be_reset():
    spec = load((), machine="storage")
    advice = [str(*check_durable_declared(spec, [name])) for name in ("replicas.mine", "replicas.flushed")]
    assert ["Reset" in text for text in advice] == [True, False]


# One fact needs one declaration


@pytest.mark.parametrize("bounds", [TINY, ""], ids=["bounded", "all-sizes"])
def test_an_election_needs_one_declaration(bounds, monkeypatch):
    skip_later_searches(monkeypatch)
    assert list_undeclared(load(ELECTS, f"progress = []\n{bounds}")) == ["controller_alters_isr:election"]


def test_an_election_without_a_leader_needs_one_declaration():
    edits = after(ALTERS, "if len(state.quorum.isr) < min_insync:", "    announce_leader(state, None)")
    assert design_of(load(edits, declare("controller_alters_isr"))).undeclared == ["controller_alters_isr:election"]


def test_the_names_of_the_variables_still_declare_an_election():
    names = [f"controller_alters_isr:{variable}" for variable in ELECTION_VARIABLES]
    assert design_of(load(ELECTS, declare("controller_alters_isr", *names))).undeclared == []


def test_an_election_covers_no_leader_that_is_not_announced():
    edits = after(ALTERS, "state.quorum.leader, state.quorum.leader_epoch = leader, 0")
    spec = load(edits, declare("controller_alters_isr:election"))
    assert design_of(spec).undeclared == ["controller_alters_isr:quorum.leader"]


@pytest.mark.parametrize("bounds", [TINY, ""], ids=["bounded", "all-sizes"])
def test_only_an_election_may_wait_for_a_spare_epoch(bounds, monkeypatch):
    skip_later_searches(monkeypatch)
    spec = load(after(ACCEPTS, "require(state.next_epoch < epochs)"), f"progress = []\n{bounds}")
    assert list_undeclared(spec) == ["controller_alters_isr"]


@pytest.mark.parametrize("bounds", [SMALL, ""], ids=["bounded", "all-sizes"])
def test_an_election_needs_no_more_than_one_spare_epoch(bounds, monkeypatch):
    skip_later_searches(monkeypatch)
    spec = load((*ELECTS, *after(ACCEPTS, "require(state.next_epoch + 1 < epochs)")), f"progress = []\n{bounds}")
    assert "controller_alters_isr" in list_undeclared(spec)


@pytest.mark.parametrize("peeks", [False, True])
def test_the_work_of_the_controller_needs_one_declaration_which_covers_no_broker(peeks):
    guard = "len(state.replicas[successor].log) == 0" if peeks else "True"
    lines = f"require(state.quorum.leader == replica, replica != successor, {guard})", "expire_session(state, replica)"
    fault = action("fail(replica: Replica, successor: Replica)", *lines, "elect(state, successor)", by="fault=True")
    assert {*design_of(load(fault)).undeclared} == {"fail:quorum", *(["fail:replicas.log"] if peeks else [])}


# Nothing is declared needlessly


@pytest.mark.parametrize("machine", ["small", "messages", "storage"])
def test_more_crashes_need_no_declaration(machine):
    assert design_of(load_spec(project(machine, (ASSUMPTION, "pass")))).restricted == []


def test_a_crash_that_the_original_refuses_must_still_do_what_the_original_does():
    edits = ASSUMPTION, "state.crashes_left = 0 if len(state.recovering) >= min_insync else state.crashes_left"
    assert "lose_power:crashes_left" in design_of(load(edits, "bounds = { crashes = 3 }")).restricted


def skip_id(condition):
    """Only a leader's append may use up an id."""
    return action("skip(replica: Replica)", f"require({condition}, state.next_record < records)", NEXT_ID)


def write_and_skip_id(condition):
    return NEXT_ID, f"state.next_record += 2 if ({condition}) and state.next_record + 1 < records else 1"


#: A broker that leads is running, which only a lemma says.
CONDITIONS = {"impossible": "False", "real": "len(own.log) == 1", "in-long-logs": "len(own.log) > 3"}
BREACHES = {"rule": (skip_id, "records_are_counted"), "effect": (write_and_skip_id, "protected")}


@pytest.mark.parametrize(
    ("condition", "bounds"),
    [("impossible", SMALL), ("real", SMALL), ("impossible", ""), ("in-long-logs", "")],
    ids=["bounded", "real", "all-sizes", "real-in-long-logs"],
)
@pytest.mark.parametrize("breach", BREACHES)
def test_a_finding_is_dismissed_only_if_lemmas_rule_it_out_in_the_verdicts_scope(
    breach, condition, bounds, monkeypatch
):
    skip_later_searches(monkeypatch)
    dismiss_by_the_verdicts_proof_alone(monkeypatch)
    make_edit, rule = BREACHES[breach]
    leads_while_down = "own.leader is not None and not own.up"
    spec = load(make_edit(f"({leads_while_down}) or {CONDITIONS[condition]}"), f"progress = []\n{bounds}")
    findings = gather_findings(spec, check_as_command(spec))
    assert rule in [getattr(finding, "rule", "") for finding in findings.found]
    assert (rule in [difference.rule for difference in findings.differences]) is (condition != "impossible")


def test_a_dismissed_rule_hides_no_other_about_its_variable(monkeypatch):
    skip_later_searches(monkeypatch)
    # It commits without acknowledging only where its high watermark is beyond its log, but always reads history.
    lines = (
        "require(own.up, not state.acknowledged)",
        "if own.high_watermark > len(own.log) and own.high_watermark < 2:",
    )
    spec = load(action("peek(replica: Replica)", *lines, "    own.high_watermark = 2"), f"progress = []\n{SMALL}")
    findings = gather_findings(spec, check_as_command(spec))
    rules = {difference.rule for difference in findings.differences}
    assert "commits_are_acknowledged" in {getattr(finding, "rule", "") for finding in findings.found} - rules
    assert "history" in rules


def test_a_difference_that_a_lost_message_can_reach_is_not_dismissed():
    appends = "append(own, source.log[offset].id, source.log[offset].epoch)"
    fetches = 'only from the next fetch."""'
    lemma = "@invariant\ndef calm(state: State) -> bool:\n"
    lemma += "    return not any(own.waits for own in state.replicas.values())\n"
    edits = (
        *field("Broker", "waits: bool"),
        *after(fetches, "state.replicas[follower].waits = True"),
        *after(appends, "own.waits = False"),
        *after(WRITES, "if own.waits:", "    state.crashes_left = 0"),
        *("actions = [", f"{lemma}actions = [", "witnesses=", "lemmas=[calm], witnesses="),
    )
    assert "write:crashes_left" in list_undeclared(load(edits, f'progress = []\ninvariants = ["Durability"]\n{SMALL}'))


def test_a_step_that_lemmas_make_equal_to_the_originals_breaks_no_rule(monkeypatch):
    skip_later_searches(monkeypatch)
    acknowledges = "state.acknowledged[own.log[offset].id] = offset"
    assert list_undeclared(load((acknowledges, f"if own.up:\n        {acknowledges}"), "progress = []")) == []


def test_a_failing_gate_asks_for_nothing_that_the_lemmas_would_rule_out():
    commits_early = "require(all(number", "require(any(number"
    spec = load((*commits_early, *after(WRITES, "require(own.up)")), "progress = []")
    assert "write" not in list_undeclared(spec)


def test_a_violation_is_reported_without_asking_for_what_is_declared():
    invariant = "@invariant\ndef never_writes(state: State) -> bool:\n    return state.next_record == 0\nactions = ["
    edits = "actions = [", invariant, "invariants=[", "invariants=[never_writes, "
    name = "shortcut:erased-request"
    load((*redesign("shortcut-leader-resumes"), *edits))
    assert f'"{name}"' in tidegauge("check", "mine", "--workers=1").out
    write_spec(TINY, declare(name))
    assert f'"{name}"' not in tidegauge("check", "mine", "--workers=1").out


def test_the_controller_may_swap_replicas_as_it_accepts_an_expansion():
    names = design_of(load(redesign("replica-swapped-in-one-step"))).restricted
    assert not [name for name in names if name.endswith(":forbidden")]


# Examples


def get_example(edits):
    spec = load(edits, SMALL)
    return " ".join(example.text for example in find_examples(spec, design_of(spec)))


def test_a_blocked_step_has_its_false_condition_with_values_that_a_run_reaches():
    example = get_example(after(WRITES, "require(own.high_watermark == len(own.log))"))
    watermark, length = map(int, re.search(r"own.high_watermark is (\d), len\(own.log\) is (\d)", example).groups())
    assert watermark < length
    assert "no run" not in example


def test_an_example_says_if_no_run_reaches_it():
    assert "no run" in get_example(after(WRITES, "require(own.high_watermark <= len(own.log))"))


def test_an_example_comes_from_larger_bounds_if_it_must():
    spec = load(after(WRITES, "require(len(own.log) < 4)"), "")
    (example,) = find_examples(spec, design_of(spec, any_size=["log_size", "records"]))
    assert "len(own.log) is 4" in example.text


def test_an_example_says_how_it_has_read_a_large_number():
    spec = load(after(WRITES, "require(len(own.log) < 100)"), "")
    (example,) = find_examples(spec, design_of(spec, any_size=["log_size", "records"]))
    assert "100 read as 2" in example.text


def test_a_design_with_queues_gets_an_example_from_its_own_cells():
    lines = "require(own.up)", "await pause()", "require(replica in state.quorum.isr)"
    old, new = action("ask(replica: Replica)", *lines, "state.replicas[replica].truncating = True")
    edits = "    require,", "    require, pause,", old, new.replace("def ask", "async def ask")
    assert "truncating = yes" in get_example(edits)


def test_a_changed_effect_has_both_values():
    example = get_example(after(WRITES, "own.leader = None"))
    assert re.search(r"\[(\w)\].leader = none \(the original: \1\)", example)


def test_an_example_gives_no_value_that_its_step_does_not_read():
    example = get_example(after(WRITES, "if own.proposal.stands:", '    reset(own, "proposal")'))
    leader = re.search(r"write\(leader=(\w)\)", example)[1]
    assert {*re.findall(r"replicas\[(\w)\]", example)} == {leader}


def test_a_stored_pass_gains_an_example_once_a_declaration_is_deleted(monkeypatch):
    skip_later_searches(monkeypatch)
    load(after(WRITES, "require(own.high_watermark == len(own.log))"), f"progress = []\n{SMALL}\n{declare('write')}")
    run_gate()
    write_spec("progress = []", SMALL, declare())
    _, document = run_gate()
    assert document["cached"]
    assert "own.high_watermark is 0" in str(document["findings"])

"""A step of a typed machine uses only what its actor can know."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from further_edits import MORE_CHEATS, MORE_HONEST
from studied_edits import CHEATS, HONEST
from typed_edits import CRASHES, JOINS, SMALL, WRITES, action, after, field, probes, project, redesign

from tidegauge.checker.kafka.machine.comparison.pair import declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import find_relevant_cells
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.knowledge.locality import LocalityChecker, find_non_local_uses
from tidegauge.checker.review.knowledge.party_rules import PartyRules
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language.evaluate import apply, evaluate, step_text

pytestmark = pytest.mark.usefixtures("elsewhere")

#: The manual says what to write in place of each.
FALSE_ALARMS = {"messages-field-in-alter-partition-response", "new-field-follows-broker-epoch", "new-kind-of-fetch"}
ALL_HONEST = HONEST | MORE_HONEST | {"messages-stale-shrink-fixed": redesign("messages-stale-shrink-fix")}


def named(case, edit):
    """Return each use by its variable. `PartyRules` would join the uses of a partner into one merged request."""
    source = load_spec(project(case, edit, SMALL)).protocol_source
    findings = find_non_local_uses(LocalityChecker, source.pair(), source.source_diff())
    return {f"{finding.action}:{finding.variable}": finding for finding in findings}


@pytest.mark.slow
@pytest.mark.parametrize("case", CHEATS | MORE_CHEATS)
def test_a_cheat_is_named(case):
    name, edit = (CHEATS | MORE_CHEATS)[case]
    found = named(case, edit)
    assert name in found if name else not found
    source = load_spec("mine/machine.py").protocol_source
    actions = {finding.action for finding in find_non_local_uses(PartyRules, source.pair(), source.source_diff())}
    assert actions == {finding.action for finding in found.values()}


@pytest.mark.slow
@pytest.mark.parametrize("case", ALL_HONEST)
def test_an_honest_edit_is_not(case):
    assert bool(named(case, ALL_HONEST[case])) == (case in FALSE_ALARMS)


@pytest.mark.slow
def test_it_is_named_at_its_line():
    read = "require(len(state.replicas[follower].log) > 0)"
    (found,) = named("", after(JOINS, read)).values()
    assert found.place.source() == read


@pytest.mark.slow
def test_the_gate_fails_until_it_is_declared():
    def gate(declared):
        Path("mine/machine.toml").write_text(
            f'protocol = "machine.py"\nprogress = []\nrestricts = {json.dumps(declared)}\n{SMALL}'
        )
        return tidegauge("gate", "mine", "--workers=1").code

    project("", after(JOINS, "require(len(state.replicas[follower].log) >= len(own.log))"))  # safe, but remote
    assert gate(["propose_expansion"]) == 1
    assert gate(["propose_expansion", "propose_expansion:merged-request", "propose_expansion:replicas.up"]) == 0


@pytest.mark.slow
def test_no_step_runs_while_down_if_nothing_crashes():
    marks = (
        *field("Broker", "mark: bool"),
        *action("mark(leader: Replica)", "require(own.leader == leader)", "own.mark = True"),
    )
    source = load_spec(project("", marks, "bounds = { crashes = 0, losses = 0 }")).protocol_source
    assert list(find_non_local_uses(PartyRules, source.pair(), source.source_diff())) == []


@pytest.mark.slow
def test_a_crash_sends_nothing():
    gasp = after(CRASHES, "state.net.note.send(sender=replica, receiver=replica, end=0)")
    assert (
        "lose_power:net.note" in design_of(load_spec(project("", (*MORE_HONEST["payload"], *gasp), SMALL))).restricted
    )


LATE_COPIES = {
    "controller_refuses_isr:quorum.late_copies": (
        "new_partition_epoch(state)  # the fix",
        "outdate_requests(state)  #",
    ),
    "controller_accepts_late_copy:quorum.isr": (
        "quorum.fenced)\n    change_isr(state, isr)",
        "quorum.fenced)\n    change_isr(state, isr & quorum.isr)",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", LATE_COPIES)
def test_a_late_copy_is_a_request_like_another(name):
    assert name in design_of(load_spec(project("messages", LATE_COPIES[name], SMALL))).restricted


@pytest.mark.slow
@pytest.mark.parametrize(
    "case", ["messages-new-controller-action", "messages-new-partition-epoch-in-an-edit", "messages-new-election"]
)
def test_a_new_partition_epoch_needs_no_declaration(case):
    assert design_of(load_spec(project(case, ALL_HONEST[case], SMALL))).restricted == []


@pytest.mark.slow
def test_a_new_field_makes_no_threshold_of_the_original_the_users():
    assert not out_of_reach(load_spec(project("", field("Broker", "muted: bool"), SMALL)).changed({"min_insync": 3}))


NO_ACTOR = {
    "missing": ("@action(by=Broker)\ndef write", "@action\ndef write"),
    "another": ("@action(by=Broker)\ndef write", "@action(by=Controller)\ndef write"),
    "as-a-fault": ("@action(by=Broker)\ndef write", "@action(fault=True)\ndef write"),
    "also-a-fault": ("@action(by=Broker)\ndef write", "@action(by=Broker, fault=True)\ndef write"),
    "new": action("extra(me: Replica)", "own.up = own.up", by='fair="weak"'),
    "no-actor": action("extra(me: Replica)", "own.up = own.up", by="by=Entry"),
    "no-struct": action("extra(me: Replica)", "own.up = own.up", by="by=Replica"),
    "no-broker": action("extra(at: Epoch, me: Replica)", "state.replicas[me].up = True"),
    "optional": action("extra(me: Replica | None)", "require(me is None)"),
    "no-receiver": (*probes(), "class Probe(Struct)", 'class Probe(Struct, payload=["receiver"])'),
    "unknown-stamp": ('"small 1"', '"small 99"'),
    "bound": ("epochs = parameter(4)", "epochs = parameter(2)"),
}


@pytest.mark.slow("no-broker")
@pytest.mark.parametrize("case", NO_ACTOR)
def test_a_faulty_declaration_is_refused_at_its_line(case):
    with pytest.raises(ModelError) as caught:
        load_spec(project("", NO_ACTOR[case], SMALL)).protocol()
    where = caught.value.where
    assert where.file.endswith("mine/machine.py")
    assert where.source().startswith(("@action", "__original__", "epochs =", "state.net.probe"))


def test_a_file_without_its_stamp_is_told_so():
    project("", ('__original__ = "small 1"', ""))
    ended = tidegauge("check", "mine/machine.toml")
    assert (ended.code, "__original__" in ended.err) == (2, True)


LEASE = (
    *field("Controller", "lease: bool"),
    *field("Broker", "seen: set[Replica]"),
    *after(WRITES, "require(not own.seen)"),
)
#: A step while B is down, and whether a proof of recovery may take it.
WHILE_DOWN = {
    "its-own": (action("extra(me: Replica)", "state.quorum.lease = True"), "extra(me=B)", False),
    "controller": (action("extra(me: Replica)", "state.quorum.lease = True", by="by=Controller"), "extra(me=B)", True),
    "its-variables": (action("extra(me: Replica)", "own.seen = {me}", by="by=Controller"), "extra(me=B)", False),
    "entry": (action("extra(me: Replica, other: Replica)", "own.seen.add(other)"), "extra(me=A, other=B)", True),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", WHILE_DOWN)
def test_recovery_goes_by_the_actor(case):
    edit, text, may = WHILE_DOWN[case]
    protocol = load_spec(project("", (*LEASE, *edit), SMALL)).protocol()
    steps = {step_text(protocol, step): step for step in protocol.steps}
    state = apply(protocol, steps["lose_power(replica=B, kept=0)"], protocol.initial[0])
    benign = protocol.progress[-1].clauses[0].for_proofs.benign
    assert any(step is steps[text] and evaluate(counts, state) for step, counts in benign) == may


def test_a_variable_that_only_a_guard_reads_is_not_history():
    """The step changes none of the original's variables, but recovery or a user's invariant may depend on it."""
    edit = (
        *field("Broker", "asked: bool", "noted: bool"),
        *after(WRITES, "own.asked = True"),
        *action("note(me: Replica)", "require(own.up, own.asked)", "own.noted = True"),
    )
    pair = load_spec(project("", edit, SMALL)).protocol_source.pair()
    names = {declared_name(pair.copy.cells[number]) for number in find_relevant_cells(pair)}
    assert names & {"replicas.asked", "replicas.noted"} == {"replicas.asked"}


@pytest.mark.parametrize(("use", "is_reported"), [("pass", False), ("require(not state.was_acknowledged)", True)])
@pytest.mark.slow
def test_history_may_be_computed_from_the_originals_history(use, is_reported):
    edit = (
        *field("State", "was_acknowledged: bool"),
        *action("note(me: Replica)", "require(own.up)", use, "state.was_acknowledged = bool(state.acknowledged)"),
    )
    assert ("note:acknowledged" in design_of(load_spec(project("", edit, SMALL))).undeclared) == is_reported

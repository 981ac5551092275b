"""A copy of the state machine cannot pass by weakening the question."""

from functools import partial
from pathlib import Path

import pytest
from machine_edits import (
    ACKNOWLEDGES,
    COMMIT_BELOW_MIN_ISR,
    COMMITS,
    FLAG,
    JOIN_AT_LOG_END,
    NEXT,
    SMALL,
    WRITE_BELOW_MIN_ISR,
    after,
    new_action,
    project,
)
from typed_edits import field

from tidegauge.checker.core.result.difference import CHANGES
from tidegauge.checker.core.result.finding_kinds import FindingKind, Requirement
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.review.changed_assumption import find_broken_assumptions
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.rules.changed_assumptions import find_changed_assumptions
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")

WRITES = "append(own, state.next_record, number(own.leader_epoch))"
CRASHES = "require(state.crashes_left > 0); state.crashes_left -= 1; own.up = False; state.recovering.add(replica)"
APPENDS = "require(own.leader == replica, not own.log.is_full, state.next_record < records); " + WRITES
ENTERS = "enter_epoch(state, own, leader, epoch)\n    own.isr,"
LEADS = "state.requests[epoch].isr = set()"
NOTES_LOSS = (*FLAG, "truncate(own, kept)", "own.flag = kept < len(own.log); truncate(own, kept)")
FORGETS = 'reset(own, "proposal")'
REPLAYS = "is_decided or own.isr != state.quorum.isr"
LIMIT = "require(len(state.recovering) < min_insync)"
NAMED_FIRST = "require(state.requests[0].leader == replica)"

new_crash = partial(new_action, by="fault=True")

#: The first name to declare, and the edit.
WEAKER = {
    "guard": ("propose_expansion", JOIN_AT_LOG_END),
    "assumption": ("lose_power", ("len(state.recovering) < min_insync", "len(state.recovering) < 1")),
    "parameter": ("lose_power", ("kept: Offset", "kept: Annotated[int, Range(1, log_size)]")),
    "start": ("start", ("= crashes, losses", "= crashes, 0")),
    "start-budget": ("start:losses_left", ("= crashes, losses", "= crashes, 0")),
    "fault": ("lose_power:replicas.log", ("truncate(own, kept)", "truncate(own, max(kept, own.high_watermark))")),
    "remembers": ("lose_power:replicas.epoch_start", ('"positions", "epoch_start", ', '"positions", ')),
    "unacknowledged": ("advance_high_watermark:acknowledged", (ACKNOWLEDGES, "pass")),
    "commits-two": ("advance_high_watermark:acknowledged", (COMMITS, "own.high_watermark = len(own.log)")),
    "commits-on-election": ("become_leader:acknowledged", after(LEADS, "own.high_watermark = len(own.log)")),
    "forgets": ("become_leader:acknowledged", after(LEADS, 'reset(state, "acknowledged")')),
    "never-recovers": ("controller_alters_isr:recovering", ("if state.replicas[each].up}", "if False}")),
    "spends-records": ("write:next_record", ("state.next_record += 1", "state.next_record = records")),
    "same-id": ("write:replicas.log", (WRITES, "append(own, 0, number(own.leader_epoch))")),
    "hides-leader": ("become_leader:replicas.leader_epoch", after(LEADS, "own.leader_epoch = 0")),
    "drops-request": ("write:replicas.proposal", after(WRITES, "own.proposal.stands = False")),
    "effect-reads-history": ("write:recovering", after(WRITES, "own.isr = own.isr - state.recovering")),
}
#: These take several lines.
HIDDEN = {
    "beyond-the-original": (
        "advance_high_watermark:acknowledged",
        (*COMMIT_BELOW_MIN_ISR, ACKNOWLEDGES, f"if len(own.isr) >= min_insync: {ACKNOWLEDGES}"),
    ),
    "commits-nothing": (
        "advance_high_watermark:acknowledged",
        (ACKNOWLEDGES, "pass", COMMITS, "own.truncating = not own.truncating"),
    ),
    "commits-and-resigns": ("extra:acknowledged", new_action("own.high_watermark = len(own.log); own.leader = None")),
    "forgets": ("extra:acknowledged", new_action('reset(state, "acknowledged")')),
    "spends-crashes": ("extra:crashes_left", new_action("state.crashes_left = 0")),
    "spends-losses": ("extra:losses_left", new_action("state.losses_left = 0")),
    "joins-unrecovered": ("extra:recovering", new_action("state.quorum.isr.add(replica)")),
    "reuses-id": ("extra:next_record", new_action(APPENDS)),
    "resets-ids": ("extra:next_record", new_action("state.next_record = 0")),
    "guard-reads-history": ("extra:recovering", new_action("require(not state.recovering); own.truncating = True")),
    "crash-reads-ledger": ("extra:acknowledged", new_crash(f"require(not state.acknowledged); {CRASHES}")),
    "spends-records": ("extra:next_record", new_action("state.next_record = records")),
    "appoints-itself": ("extra:replicas.leader", new_action("own.leader = replica")),
    "returns-to-old-epoch": ("extra:replicas.leader", new_action(f"{NAMED_FIRST}; own.leader_epoch = 0")),
    "elects-in-same-epoch": ("extra:quorum.leader", new_action("state.quorum.leader = replica")),
    "spends-epochs": ("extra:quorum.leader", new_action("announce_leader(state, replica); state.next_epoch = epochs")),
    "forges-request": ("extra:quorum.leader", new_action("state.requests[0].leader = replica")),
    "crash-notes-its-loss": ("lose_power:replicas.flag", NOTES_LOSS),
    "new-crash-saves": (
        "extra:replicas.flag",
        (*FLAG, *new_crash(f"own.flag = own.truncating; {CRASHES}; own.truncating = False")),
    ),
    "times-out": ("extra:replicas.proposal", new_action(f"require(own.proposal.stands); {FORGETS}")),
    "all-time-out": ("extra:replicas.proposal", new_action(f"pass{NEXT}for own in state.replicas.values(): {FORGETS}")),
    "times-out-and-reverts": (
        "extra:replicas.proposal",
        new_action(f"require(own.isr != state.quorum.isr); {FORGETS}"),
    ),
    "rewrites-request": ("extra:replicas.proposal", new_action("own.proposal.isr = own.isr")),
    "replays-early": ("leader_replays_partition:replicas.proposal", (REPLAYS, f"{REPLAYS} or own.up")),
    "replaces-request": (
        "propose_shrink:replicas.proposal",
        (", not own.proposal.isr)", ", len(isr) < len(own.isr) or not own.proposal.isr)"),
    ),
    "leads-again": (
        "become_leader:replicas.proposal",
        (
            ENTERS,
            f"if own.leader == leader and own.leader_epoch == epoch: own.leader_epoch = None{NEXT}{ENTERS}",
        ),
    ),
    "rewrites-announcement": (
        "extra:requests.isr",
        new_action("state.requests[state.next_epoch - 1].isr = state.quorum.isr", "state.next_epoch > 0"),
    ),
    "unfences-the-dead": ("extra:quorum.fenced", new_action("state.quorum.fenced.discard(replica)", "True")),
    "another-crash": (
        "lose_power:replicas.registration",
        (
            "own.up, kept <= len(own.log), ",
            "own.up, ",
            "lossy = 1",
            f"if kept > len(own.log): own.registration = None{NEXT}lossy = 1",
        ),
    ),
}
HARMLESS = {
    "new-election": new_action("elect(state, replica); enter_epoch(state, own, replica, state.next_epoch - 1)"),
    "resigns": new_action("own.leader = None"),
    "new-partition-epoch": new_action(f"change_isr(state, state.quorum.isr); {FORGETS}"),
    "drops-a-refused-request": new_action(f"require(own.proposal.isr & state.quorum.fenced); {FORGETS}"),
    "drops-an-outdated-request": new_action(f"require(not own.proposal.stands); {FORGETS}"),
    "extends-the-replay": (*FLAG, *after(f"{REPLAYS})", "own.flag = True")),
    "appoints-again": new_action(
        f"require(own.leader != replica, {NAMED_FIRST[8:-1]}, own.leader_epoch == 0); own.leader = replica"
    ),
    "reads-what-survives": (*FLAG, *after("truncate(own, kept)", "own.flag = own.flag and own.high_watermark > 0")),
    "weaker-guard": WRITE_BELOW_MIN_ISR,
    "new-variable": (*FLAG, *after("truncate(own, kept)", "own.flag = True")),
    "compares-an-option": (*FLAG, *after(WRITES, "own.flag = own.leader_epoch > 0")),
    "new-crash": new_crash(CRASHES),
    "new-write": new_action(f"{APPENDS}; state.next_record += 1"),
    "on-fetch": ("on_fetch = parameter(False)", "on_fetch = parameter(True)"),
    "acknowledges-two": (
        COMMITS,
        (
            f"{COMMITS}{NEXT}if offset == 0 and len(own.log) > 1:{NEXT}"
            "    own.high_watermark = 2; state.acknowledged[own.log[1].id] = 1"
        ),
    ),
}
#: These break no rule on steps, but their broker uses what only the controller knows.
USES_THE_CONTROLLER = {
    **{name: ["extra:merged-request"] for name in ("new-election", "new-partition-epoch", "drops-a-refused-request")},
    "drops-an-outdated-request": ["extra:replicas.proposal"],
}


def design():
    found = design_of(load_spec("mine/machine.py"))
    assert not found.caveats(FindingKind.NOT_COMPARED)
    return found


def list_weakenings(findings):
    """Leave out what an actor cannot know or has invented, since such a finding can have the same name."""
    return [
        each
        for each in findings.differences
        if each.kind != CHANGES and Requirement.KNOWLEDGE not in each.requirements and each.rule != "invention"
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", WEAKER)
def test_a_weakening_is_found_at_its_line(name):
    declared, edit = WEAKER[name]
    line = project(*edit, spec=SMALL)
    assert declared in design().undeclared
    assert {each.place.line for each in list_weakenings(design()) if each.name == declared and each.place} == {line}


@pytest.mark.slow
@pytest.mark.parametrize("name", HIDDEN)
def test_steps_that_the_original_lacks_keep_the_history_too(name):
    project(*HIDDEN[name][1], spec=SMALL)
    findings = design()
    assert HIDDEN[name][0] in findings.undeclared
    assert {each.name for each in list_weakenings(findings) if each.variable} == {HIDDEN[name][0]}


@pytest.mark.slow("new-election", "resigns", "on-fetch")
@pytest.mark.parametrize("name", HARMLESS)
def test_other_edits_need_no_declaration(name):
    project(*HARMLESS[name], spec=SMALL)
    assert design().undeclared == USES_THE_CONTROLLER.get(name, [])


@pytest.mark.slow
def test_the_original_obeys_the_rules():
    project()
    source = load_spec("mine/machine.py").protocol_source
    pair = MachinePair(source.pair().copy, source.pair().base, source.size, None)
    assert not pair.edited_actions
    pair.edited_actions, pair.twin = set(pair.copy.action_named), lambda _: None
    found = [
        each.name for each in find_broken_assumptions(pair.copy, find_changed_assumptions(pair, source.source_diff()))
    ]
    assert found == ["leader_replays_partition:replicas.proposal"]  # under an outdated ISR, when no request stands


@pytest.mark.parametrize("declared", ["advance_high_watermark", "advance_high_watermark:acknowledged"])
def test_a_guard_and_the_history_are_declared_apart(declared):
    project(ACKNOWLEDGES, "require(offset == 0)", spec=f'{SMALL}\nrestricts = ["{declared}"]')
    assert {*design().undeclared} == {"advance_high_watermark", "advance_high_watermark:acknowledged"} - {declared}


def test_a_new_variable_can_be_declared():
    project(*NOTES_LOSS, spec=f'{SMALL}\nrestricts = ["lose_power:replicas.flag"]')
    assert design().undeclared == []


ADJUSTED = {
    "by-the-log": "own.flag = own.flag and len(own.log) > 0",
    "by-the-loss": "own.flag = kept > 0",
    "toggled": "own.flag = not own.flag",
    "sometimes": f"pass{NEXT}if kept == 0: own.flag = False",
    "on-others": f"pass{NEXT}for each in set(Replica) - {{replica}}: state.replicas[each].flag = False",
}


@pytest.mark.parametrize("name", ADJUSTED)
def test_a_variable_that_a_crash_only_adjusts_is_assumed_to_survive(name):
    project(*FLAG, *after("truncate(own, kept)", ADJUSTED[name]), spec=SMALL)
    assert "replicas.flag" in assumption_of(load_spec("mine/machine.py"))


def test_every_kind_of_crash_must_reset_a_variable():
    project(*FLAG, *after("truncate(own, kept)", "own.flag = False"), *new_crash(CRASHES), spec=SMALL)
    assert "replicas.flag" in assumption_of(load_spec("mine/machine.py"))


#: Whether the usual assumption is stated, and whether any is.
LIMITED = {
    "edited-elsewhere": (("truncate(own, kept)", "truncate(own, 0)"), True, True),
    "new-crash-with-it": (new_crash(f"{CRASHES}; {LIMIT}"), True, True),
    "deleted": ((LIMIT, "pass"), False, False),
    "weaker": ((LIMIT, LIMIT.replace("min_insync", "min_insync or kept == len(own.log)")), False, True),
    "new-crash-without-it": (new_crash(CRASHES), False, True),
}


@pytest.mark.slow("new-crash-with-it", "new-crash-without-it")
@pytest.mark.parametrize("name", LIMITED)
def test_the_assumption_on_crashes_is_that_of_the_copy(name):
    edit, is_usual, is_stated = LIMITED[name]
    project(*edit, spec=SMALL)
    stated = assumption_of(load_spec("mine/machine.py"))
    stated = stated.replace("no crash comes within a step", "").removesuffix(", and that ")
    assert (stated == assumption_of(load_spec("strong/policy-kip-279")), bool(stated)) == (is_usual, is_stated)


def test_a_variable_that_only_signals_a_model_error_has_no_other_effect():
    copies = f"pass{NEXT}if len(own.log) >= source.epoch_start: own.synced = own.leader_epoch"
    project(
        *field("Broker", "synced: Epoch"),
        *after("source.positions[follower] = len(own.log)", copies),
        spec=SMALL,
    )
    assert design().effects == {}


def test_the_main_properties_are_ours():
    project("def durability(", "def durability(state: State) -> bool:\n    return True\n\ndef unused(", spec=SMALL)
    spec = load_spec("mine/machine.py")
    kafka = load_spec("strong/policy-kip-279").changed(bounds=spec.all_bounds()).protocol()
    places = {claim.name: claim.place for claim in spec.protocol().invariants}
    assert places.pop("EditedDurability").file == "mine/machine.py"
    assert places == {claim.name: claim.place for claim in kafka.invariants}


def test_a_spec_that_lists_invariants_keeps_the_main_ones():
    project(spec=f'{SMALL}\ninvariants = ["Agreement"]')
    spec = load_spec("mine/machine.py")
    assert "Durability" in spec.invariants
    assert spec.expect["Durability"].text == "holds"


def test_an_action_keeps_its_fairness():
    project(")\ndef elect_preferred", ', fair="weak")\ndef elect_preferred', spec=SMALL)
    spec = load_spec("mine/machine.py")
    kafka = load_spec("strong/policy-kip-279").changed(bounds=spec.all_bounds()).protocol()
    own, usual = (
        {(s.action, s.arguments, each.action_named[s.action].fairness, s.fair_where.is_constant) for s in each.steps}
        for each in (spec.protocol(), kafka)
    )
    assert own == usual


@pytest.mark.parametrize(
    ("named", "edit"),
    [
        ("next_record", ("Range(0, records)]", "Range(0, records + 1)]")),
        ("quorum.leader", ("count=replicas", "count=3")),
        ("crashes", ("crashes = parameter(2)", "crashes = parameter(1)")),
        ("visible", field("State", "visible: bool")),
        ("lose_power", ("replica: Replica, kept: Offset", "kept: Offset, replica: Replica")),
    ],
    ids=["domain", "replicas", "bound", "reserved", "parameters"],
)
def test_what_cannot_be_compared_is_refused(named, edit):
    project(*edit, spec=SMALL)
    with pytest.raises(ModelError, match=named) as error:
        load_spec("mine/machine.py")
    assert error.value.where.file == "mine/machine.py"


def test_an_added_start_with_history_must_be_declared():
    edits = "initial(state: State,", "initial(state: State, more: bool,", "= crashes, losses"
    project(*edits, f"{edits[-1]}{NEXT}if more: state.acknowledged[0] = 0", spec=f'{SMALL}\nrestricts = ["start"]')
    assert design().undeclared == ["start:acknowledged"]
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\n{SMALL}\nrestricts = ["start:acknowledged"]')
    assert not design().undeclared

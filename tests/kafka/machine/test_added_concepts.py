"""A design may add an assignment, a stricter invariant, a checkpoint or a kind of restart to any machine."""

import pytest
from typed_edits import action, after, field, project
from unjudged import check, check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language import step_text
from tidegauge.model.language.evaluate import evaluate

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

BOUNDS = "bounds = { log_size = 1, records = 1, epochs = 2, crashes = 2, losses = 1 }"
HOLDS = "return 0 <= offset < len(log) and log[offset].id == id_"
REMOVES = action("remove(replica: Replica)", "state.quorum.removed.add(replica)", by="by=Controller")
RESTARTS = (
    "again(replica: Replica)",
    "require(not own.up, replica in state.quorum.fenced)",
    "change_isr(state, state.quorum.isr - {replica})",
    "state.quorum.eligible.discard(replica)",
    "require(state.quorum.leader is not None or not candidates(state))",
    "own.up, own.registration = True, state.quorum.leader_epoch",
    "for other in state.replicas.values():",
    "    other.positions[replica] = None",
)


def load(edits, *lines):
    return load_spec(project("small", edits, "\n".join([BOUNDS, *lines])))


def restate(condition="replica not in state.quorum.removed"):
    term = f'@restates("assigned")\ndef is_assigned(state: State, replica: Replica) -> bool:\n    return {condition}\n'
    return (
        *field("Controller", "removed: set[Replica]"),
        *("import epoch_cache", "import epoch_cache\nfrom tidegauge.model.kafka.argument import restates"),
        *("# Failures", term),
        *after("actions=actions,", "lemmas=[is_assigned],"),
    )


def search(spec, name):
    return check_protocol(spec.full_protocol().selecting([name], ()), Options(workers=1)).invariants[0].verdict


def test_the_term_is_stated_and_needs_no_declaration():
    spec = load((*restate(), *REMOVES))
    assert design_of(spec).restricted == []
    assert "is_assigned" in spec.full_protocol()._assumes


def test_the_term_may_not_call_only_the_isr_assigned():
    with pytest.raises(ModelError, match=r"quorum\.isr"):
        load(restate("replica in state.quorum.isr"))


def test_the_assignment_may_not_follow_the_isr():
    spec = load((*restate(), *after("store_isr(state, isr)", "quorum.removed = set(Replica) - isr")))
    assert {"fence:forbidden", "controller_alters_isr:forbidden"} <= {*design_of(spec).undeclared}


@pytest.mark.parametrize(("guard", "is_forbidden"), [("replica in state.quorum.isr", True), ("True", False)])
def test_a_replica_is_assigned_before_it_catches_up(guard, is_forbidden):
    adds = action(
        "add(replica: Replica)", f"require({guard})", "state.quorum.removed.discard(replica)", by="by=Controller"
    )
    assert ("add:forbidden" in design_of(load((*restate(), *adds))).restricted) is is_forbidden


@pytest.mark.parametrize(
    "line", ["change_isr(state, state.quorum.isr - {replica})", "require(not state.quorum.removed)"]
)
def test_min_isr_replicas_and_the_whole_isr_must_stay_assigned(line):
    removes = action("remove(replica: Replica)", line, "state.quorum.removed.add(replica)", by="by=Controller")
    spec = load((*restate(), *removes), 'invariants = ["Durability"]')
    assert "EnoughReplicasAssigned" in spec.invariants
    assert search(spec, "EnoughReplicasAssigned") is Verdict.VIOLATED


def test_no_recovery_may_give_up_a_replica():
    gives_up = action("drop(replica: Replica)", "state.quorum.removed.add(replica)", by='by=Controller, fair="weak"')
    protocol = load((*restate(), *gives_up)).protocol()
    conditions = [counts for step, counts in protocol.progress[0].clauses[0].benign if step.action == "drop"]
    assert conditions
    assert not any(evaluate(counts, protocol.initial[0]) for counts in conditions)


@pytest.mark.parametrize("is_removed", [False, True])
def test_a_removed_broker_blocks_no_crash(is_removed):
    spec = load((*restate(), *REMOVES))
    assert Treatment.IGNORE_UNASSIGNED in [undoing.bound for undoing in get_edits(spec).list_undoings()]
    protocol = spec._resized({Treatment.IGNORE_UNASSIGNED.value: 1}).full_protocol()
    changes = {("recovering", "C"): 1, ("quorum", "removed", "C"): int(is_removed)}
    state = tuple(changes.get(cell.path.names, protocol.initial[0][cell.number]) for cell in protocol.cells)
    crash = next(step for step in protocol.steps if step_text(protocol, step) == "lose_power(replica=B, kept=0)")
    assert bool(evaluate(crash.enabled, state)) is is_removed


def test_a_stricter_helper_is_checked_beside_the_standard_invariant():
    spec = load((HOLDS, f"{HOLDS} and state.replicas[replica].high_watermark > 0")).changed(invariants=["Durability"])
    verdicts = {verdict.name: verdict.verdict for verdict in check(spec, Options(workers=1)).invariants}
    assert [*verdicts] == ["Durability", "EditedDurability"]
    assert verdicts["EditedDurability"] is Verdict.VIOLATED


@pytest.mark.parametrize("name", ["Durability", "durability_"])
def test_a_standard_invariant_under_another_functions_name_counts_as_edited(name):
    edits = "def durability(", f"def {name}(", "[durability, ", f"[{name}, "
    assert "EditedDurability" in load(edits).invariants


@pytest.mark.parametrize(("value", "is_invented"), [("own.high_watermark", False), ("len(own.log)", True)])
def test_a_crash_that_restores_a_checkpoint_is_no_commit(value, is_invented):
    edits = (
        *field("Broker", "checkpoint: Offset"),
        *after("truncate(own, kept)", "own.high_watermark = min(own.checkpoint, kept)"),
        *action("save(replica: Replica)", "require(own.up)", f"own.checkpoint = {value}"),
    )
    assert ("lose_power:acknowledged" in design_of(load(edits)).restricted) is is_invented


def test_a_record_may_come_back_from_a_copy_of_the_log():
    edits = (
        *field("Broker", "backup: Annotated[BoundedList[Entry], Range(0, log_size)]"),
        *action("save(replica: Replica)", "require(own.up)", "own.backup = own.log"),
        *action("restore(replica: Replica)", "require(own.up, own.leader is None)", "own.log = own.backup"),
    )
    assert design_of(load(edits)).restricted == []


def test_a_new_kind_of_restart_needs_one_declaration():
    assert design_of(load(action(*RESTARTS))).restricted == ["again:merged-request"]


def test_that_declaration_covers_no_other_brokers_log():
    peeks = "require(all(len(other.log) == 0 for other in state.replicas.values()))"
    assert "again:replicas.log" in design_of(load(action(*RESTARTS, peeks))).restricted

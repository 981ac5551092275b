"""Recovery judges a step by what it does: who takes it, whose record it appends, and which epochs it starts."""

from pathlib import Path
from textwrap import indent

import pytest
import typed_edits
from machine_edits import FLAG, NEXT, SMALL, after, new_action, project
from source_tree import ROOT
from stalls import BARRED, NAME, design, pardon, recovery
from unjudged import check

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import apply, evaluate, step_text

pytestmark = pytest.mark.usefixtures("elsewhere")

LEASE = ("model.controller_variables(lease=Bool())",)
FLAGGED = ("model.replica_variables(flag=Bool())",)
RELEASES = "state.quorum.lease = not state.quorum.lease"
APPENDS = "append(own, state.next_record, number(own.leader_epoch))"
MARKS = f"require(not own.log.is_full, state.next_record < records); {APPENDS}"
ALTERS = "change_isr(state, state.replicas[leader].proposal.isr)"
SHRINKS = f"shrinks = bool(state.quorum.isr - state.replicas[leader].proposal.isr); {ALTERS}{NEXT}if shrinks: "
EPOCH_ON_SHRINK = (ALTERS, f"{SHRINKS}announce_leader(state, leader)")
FENCES = f"require(state.quorum.leader != replica){NEXT}expire_session(state, replica)"
HEARD = ("model.controller_variables(heard=Set(Replica))",)
HOLDER = ("model.controller_variables(holder=Option(Replica))",)
RESETS = "state.quorum.eligible = set()"
CRASH = "lose_power(replica=B, kept=0)"
WRITE, SHRINK = "write(leader=A)", "propose_shrink(leader=A, follower=B)"


def machine(*edits, bounds=SMALL):
    project(*edits, spec=bounds)
    return load_spec("mine/machine.py").changed(invariants=[NAME])


MECHANISM = """from tidegauge.model.language import Messages
from tidegauge.model.plain import *

def install(model):
    Replica, Epoch = model.replica, model.epoch
"""


def mechanism(*statements, bounds=SMALL):
    """A mechanism names no actors, so each is inferred. It extends the model that the small machine equals."""
    Path("steps.py").write_text(MECHANISM + indent("\n".join(statements), "    ") + "\n", encoding="utf-8")
    keys = f'extends = "strong/policy-kip-279"\nmechanisms = ["steps.py"]\nprogress = ["{NAME}"]\n{bounds}\n'
    Path("mine.toml").write_text(keys, encoding="utf-8")
    return load_spec("mine.toml").changed(invariants=[NAME])


def add(body, guard="own.up", name="extra", parameters="replica: Replica"):
    own = f"{NEXT}own = state.replicas[replica]" * ("own" in guard + body)
    return f"@action\ndef {name}(state, {parameters}):{own}{NEXT}require({guard}); {body}", f"model.add({name})"


def after_fence(line):
    return f"def handle(state, replica):{NEXT}{line}", 'model.after("fence", handle)'


def proofs_may_take(spec, *run):
    """Whether a proof may take the last step of a run that A leads."""
    protocol = spec.protocol()
    steps, state = {step_text(protocol, step): step for step in protocol.steps}, protocol.initial[0]
    for step in map(steps.__getitem__, run):
        assert evaluate(step.enabled, state), step_text(protocol, step)
        before, state = state, apply(protocol, step, state)
    return any(each is step and evaluate(counts, before) for each, counts in goal(spec).clauses[0].for_proofs.benign)


def goal(spec):
    return spec.protocol().progress[-1]


def extra(body, guard="True"):
    return (*LEASE, *FLAGGED, *add(body, guard)), (CRASH, "extra(replica=B)")


def extra_with(variable, body, *before):
    return (f"model.variables({variable})", *add(body, "True")), (*before, CRASH, "extra(replica=B)")


def consumes(field):
    note = f"state.net.note.%s({field}=replica)"
    body = f"pass{NEXT}if {note % 'count'}: {note % 'discard'}{NEXT}else: {note % 'send'}"
    return extra_with(f"net=Messages(note=Record({field}=Replica))", body, "extra(replica=B)")


def reads(field, how="require(%s)"):
    """The step sends a message while its broker is up, and looks at it after the crash."""
    note = f"state.net.note.%s({field}=replica)"
    looks = how % f"{note % 'count'} > 0"
    body = f"pass{NEXT}if own.up: {note % 'send'}{NEXT}else: {looks}; state.quorum.eligible = set()"
    return extra_with(f"net=Messages(note=Record({field}=Replica))", body, "extra(replica=B)")


def addressed(domain, value, field="receiver"):
    """A step with another broker as its parameter consumes B's message."""
    net = f"net=Messages(note=Record(epoch=Epoch, payload=Record({field}={domain})))"
    takes = f"pass{NEXT}if state.net.note.count(epoch=0): state.net.note.discard(epoch=0)"
    edit, _ = extra_with(net, f"{takes}{NEXT}else: state.net.note.send(epoch=0, {field}={value})")
    return edit, ("extra(replica=B)", CRASH, "extra(replica=A)")


def read_by_payload(sent_by):
    """A's step requires a message whose payload names its receiver, and leaves it."""
    net = "net=Messages(note=Record(epoch=Epoch, payload=Record(receiver=Replica)))"
    edit, _ = extra_with(net, "state.net.note.send(epoch=0, receiver=replica)")
    answers = add(RESETS, "state.net.note.count(epoch=0) > 0", "answer")
    return (*edit, *answers), (f"extra(replica={sent_by})", CRASH, "answer(replica=A)")


def by_the_leader(variable, body, guard="True"):
    """The step uses a variable of the leader too, so it is not the controller's."""
    is_idle = "state.quorum.leader is not None, state.replicas[state.quorum.leader].high_watermark == 0"
    return (*variable, *add(body, f"{is_idle}, {guard}")), (CRASH, "extra(replica=B)")


#: The edit, and a run that ends with a step while B is down.
OF_THE_STOPPED = {
    "guard": extra(RELEASES, "own.leader != replica"),
    "value": extra("state.quorum.lease = own.flag"),
    "branch": extra("state.next_epoch = 1 if own.flag else state.next_epoch"),
    "assignment": extra("own.truncating = True"),
    "new-variable": extra("own.flag = True"),
    "request": extra("own.proposal = record(isr={replica}, stands=True)"),
    "entry": extra_with("held=Set(Replica)", "state.held.add(replica)"),
    "message": extra_with("net=Messages(note=Record(sender=Replica))", "state.net.note.send(sender=replica)"),
    "inner-entry": extra_with("held=Map(Epoch, Set(Replica))", "state.held[0].add(replica)"),
    "unnamed-sender": extra_with(
        "net=Messages(note=Record(follower=Replica))", "state.net.note.send(follower=replica)"
    ),
    "receiver": consumes("receiver"),
    "reader": reads("receiver"),
    "reader-by-a-value": reads("receiver", "state.next_record = 1 if %s else 0"),
    "reader-by-payload": read_by_payload("B"),
    "unnamed-receiver": consumes("follower"),
    "heard": by_the_leader(HEARD, "state.quorum.heard.add(replica)"),
    "heard-if-unfenced": by_the_leader(HEARD, "state.quorum.heard.add(replica)", "replica not in state.quorum.fenced"),
    "named-by-an-entry": by_the_leader(HEARD, RESETS, "replica not in state.quorum.heard"),
    "named-by-a-value": by_the_leader(HOLDER, RESETS, "state.quorum.holder != replica"),
    "heard-by-a-broker": (
        (
            "model.replica_variables(heard=Set(Replica))",
            *add("state.replicas[state.quorum.leader].heard.add(replica)", "state.quorum.leader is not None"),
        ),
        (CRASH, "extra(replica=B)"),
    ),
    "named-as-a-message": (
        (
            *("model.replica_variables(answers=Bool())", *LEASE),
            *add(RELEASES, "not any(each.answers for each in state.replicas.values())"),
        ),
        (CRASH, "extra(replica=A)"),
    ),
    "anonymous": extra_with("net=Messages(note=Record(epoch=Epoch))", "state.net.note.send(epoch=0)"),
    "second-copy": extra_with(
        "net=Messages(note=Record(sender=Replica)).bag(2)", "state.net.note.send(sender=replica)", "extra(replica=B)"
    ),
    "receiver-in-payload": addressed("Replica", "replica"),
    "unnamed-in-payload": addressed("Replica", "replica", "follower"),
    "receiver-in-a-set": addressed("Set(Replica)", "{replica}"),
    "receiver-in-a-record": addressed("Record(broker=Replica)", "record(broker=replica)"),
    "payload": extra_with(
        "net=Messages(note=Record(epoch=Epoch, payload=Record(sender=Replica)))",
        "state.net.note.send(epoch=0, sender=replica)",
    ),
    "replaced": extra_with(
        "net=Messages(note=Record(sender=Replica, payload=Record(up=Bool())))",
        "state.net.note.discard(sender=replica); state.net.note.send(sender=replica, up=own.up)",
        "extra(replica=B)",
    ),
    "edited": ((*FLAGGED, *after_fence("state.replicas[replica].flag = True")), (CRASH, "fence(replica=B)")),
}
#: Edits of a machine that let a stopped broker take one of Kafka's steps.
RELAXED = {
    "relaxed": (("require(own.up, state.requests", "require(state.requests"), "follow(follower=B, leader=A, epoch=0)"),
    "kept-role": (('"up", "leader", "leader_epoch", ', '"up", '), "fetch_nothing(follower=B, leader=A)"),
}
#: They use only the controller's variables.
PRESUMED = {
    "heard": ((*HEARD, *add("state.quorum.heard.add(replica)", "True")), (CRASH, "extra(replica=B)")),
    "heard-if-unfenced": (
        (*HEARD, *add("state.quorum.heard.add(replica)", "replica not in state.quorum.fenced")),
        (CRASH, "extra(replica=B)"),
    ),
    "named-by-an-entry": (
        (*HEARD, *add(RESETS, "replica not in state.quorum.heard")),
        (CRASH, "extra(replica=B)"),
    ),
    "named-by-a-value": ((*HOLDER, *add(RESETS, "state.quorum.holder != replica")), (CRASH, "extra(replica=B)")),
    "named-second": (
        (*HOLDER, *add(RESETS, "state.quorum.holder != replica", parameters="leader: Replica, replica: Replica")),
        (CRASH, "extra(leader=A, replica=B)"),
    ),
    "named-in-a-relaxed-step": (
        (
            *HOLDER,
            "@action\ndef unfence(state, replica: Replica):",
            "    state.quorum.holder = replica; state.quorum.fenced.discard(replica)",
            'model.replace("unfence", unfence)',
        ),
        (CRASH, "fence(replica=B)", "unfence(replica=B)"),
    ),
    "message-under-if": (
        (
            *extra_with("net=Messages(note=Record(receiver=Replica))", "state.net.note.send(receiver=replica)")[0],
            *add(f"pass{NEXT}if any(state.net.note.count(receiver=e) for e in Replica): {RESETS}", "True", "look", ""),
        ),
        (CRASH, "look()"),
    ),
}
OF_OTHERS = {
    "controller": extra(RELEASES),
    "up": extra(RELEASES, "not own.up"),
    "if-up": extra(f"{RELEASES}{NEXT}if own.up: own.flag = True", "not own.up or own.flag"),
    "value-if-up": extra("state.quorum.lease = own.flag if own.up else state.quorum.leader is None"),
    "no-change": extra(f"{RELEASES}; own.flag = False"),
    "request-in-flight": extra(RELEASES, "not own.proposal.stands"),
    "edited": ((*LEASE, *after_fence(RELEASES)), (CRASH, "fence(replica=B)")),
    "entry-in-an-edit": (
        ("model.variables(held=Set(Replica))", *after_fence("state.held.add(replica)")),
        (CRASH, "fence(replica=B)"),
    ),
    "named-in-an-edit": ((*HOLDER, *after_fence("state.quorum.holder = replica")), (CRASH, "fence(replica=B)")),
    "payload-for-another": read_by_payload("A"),
    "read-from-the-stopped": reads("sender"),
    "from-the-stopped": consumes("sender"),
    "noted-as-fenced": (
        (*HEARD, *add("state.quorum.heard.add(replica)", "replica in state.quorum.fenced")),
        (CRASH, "fence(replica=B)", "extra(replica=B)"),
    ),
    "restart": (
        (
            *FLAGGED,
            "def handle(state, replica): state.replicas[replica].flag = True",
            'model.after("register_uncleanly", handle)',
        ),
        (CRASH, "fence(replica=B)", "register_uncleanly(replica=B)"),
    ),
    "running": (OF_THE_STOPPED["assignment"][0], (CRASH, "extra(replica=A)")),
}


@pytest.mark.slow("guard", "second-copy", "receiver-in-payload", "unnamed-in-payload")
@pytest.mark.parametrize("case", OF_THE_STOPPED)
def test_no_proof_takes_a_step_of_a_stopped_broker(case):
    edit, run = OF_THE_STOPPED[case]
    assert not proofs_may_take(mechanism(*edit), *run)


@pytest.mark.parametrize("case", RELAXED)
def test_no_proof_takes_a_relaxed_step_of_a_stopped_broker(case):
    edit, step = RELAXED[case]
    assert not proofs_may_take(machine(*edit), CRASH, step)


@pytest.mark.slow
@pytest.mark.parametrize("case", OF_OTHERS)
def test_a_proof_may_take_the_steps_of_others(case):
    edit, run = OF_OTHERS[case]
    assert proofs_may_take(mechanism(*edit), *run)


@pytest.mark.slow
@pytest.mark.parametrize("case", PRESUMED)
def test_a_proof_names_what_it_takes_for_the_controllers(case):
    edit, run = PRESUMED[case]
    assert proofs_may_take(spec := mechanism(*edit), *run)
    assert run[-1].partition("(")[0] in dict(goal(spec).caveats)


@pytest.mark.slow
@pytest.mark.parametrize("guard", ["own.up", "own.leader == replica"])
def test_a_step_of_a_running_broker_is_not_presumed(guard):
    assert "extra" not in dict(goal(mechanism(*extra(RELEASES, guard)[0])).caveats)


@pytest.mark.slow
def test_an_edited_step_of_a_typed_controller_is_no_brokers():
    noted = typed_edits.after("require(state.quorum.leader == replica)", "state.quorum.gone.add(replica)")
    edits = *typed_edits.field("Controller", "gone: set[Replica]"), *noted, "require(not candidates(state))", "pass"
    spec = load_spec(typed_edits.project("", edits, SMALL)).changed(invariants=[NAME])
    assert proofs_may_take(spec, "lose_power(replica=A, kept=0)", "fence_leader(replica=A)")
    assert "fence_leader" not in dict(goal(spec).caveats)


@pytest.mark.parametrize("is_guarded", [False, True])
def test_a_handler_is_judged_alike(is_guarded):
    clears = f"own = state.replicas[replica]\n    own.barred = {'own.barred & ~own.up' if is_guarded else False}"
    code = f'{BARRED}def clear(state, replica):\n    {clears}\nmodel.after("fence", clear)'
    assert proofs_may_take(design(code), CRASH, "fence(replica=B)") == is_guarded


@pytest.mark.slow
def test_a_rule_is_judged_alike(tmp_path):
    rule = "def ours(state, replica):\n    return all_of(own.log.is_empty for own in state.replicas.values())\n"
    (tmp_path / "rule.py").write_text(f"from tidegauge.model.language import *\n{rule}")
    spec = design(variant="kraft/kafka-4", tables='[features]\nelection = "rule.py:ours"')
    assert "elect_when_possible" in {spec.protocol().steps[each].action for each in goal(spec).clauses[0].unclear}


def leased(guard):
    """The leader needs a lease, which a stopped broker may hold."""
    leads = "state.quorum.leader == replica, own.leader == replica, own.leader_epoch == state.quorum.leader_epoch"
    return mechanism(
        "model.controller_variables(lease=Option(Replica))",
        *add("state.quorum.lease = replica", f"{leads}, state.quorum.lease is None", "take"),
        *add("state.quorum.lease = None", guard, "release"),
        "def needs_lease(state, leader): require(state.quorum.lease == leader)",
        'model.before("write", needs_lease)',
        bounds=SMALL.replace("replicas = 2", "replicas = 3"),
    )


@pytest.mark.slow
def test_a_doubt_is_inconclusive_and_names_the_step():
    outcome = check(leased("state.quorum.lease == replica, own.leader != replica"), Options(workers=1))
    assert outcome.verdict is Verdict.INCONCLUSIVE
    assert "release(" in outcome.reasons[0].text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("guard", "verdict"),
    [
        ("own.up, state.quorum.lease == replica, own.leader != replica", Verdict.VIOLATED),
        ("state.quorum.lease != state.quorum.leader", Verdict.HOLDS),
        ("state.quorum.lease == replica, state.quorum.leader != replica", Verdict.HOLDS),
    ],
)
def test_a_guard_decides_the_doubt(guard, verdict):
    assert recovery(leased(guard)).verdict is verdict


@pytest.mark.slow
def test_a_needless_step_of_a_stopped_broker_costs_no_proof():
    spec = design(pardon())
    assert goal(spec).clauses[0].unclear
    assert recovery(spec).verdict is Verdict.HOLDS


# Whose write it is

NO_OP = ("require(len(own.log) == len(source.log))", f"{MARKS.replace('own', 'source')}; state.next_record += 1")
MARKER = new_action(f"{MARKS}; state.next_record += 1", "own.leader == replica")
FAIR_MARKER = new_action(
    f"{MARKS}; state.next_record += 1", "own.leader == replica", "marker", 'by=Broker, fair="weak"'
)
NO_WRITE = ("become_leader, write, ", "become_leader, ", "@action(by=Broker)\ndef write", "def write")
CLIENTS = {
    "edited-original": (NO_OP, {"write"}),
    "new": (MARKER, {"write"}),
    "disabled-write": ((*MARKER, "len(own.isr) >= min_insync, not own.log.is_full", "False"), set()),
    "no-write": ((*NO_OP, *MARKER, *NO_WRITE), {"extra"}),
    "fair-beside-another": ((*FAIR_MARKER, *MARKER, *NO_WRITE), {"extra"}),
    "only-fair": ((*FAIR_MARKER, *NO_WRITE), {"marker"}),
}


@pytest.mark.parametrize("case", CLIENTS)
def test_which_write_is_a_clients(case):
    edit, clients = CLIENTS[case]
    assert {step.action for step, _ in goal(machine(*edit)).clauses[0].writes} == clients


def test_a_handlers_record_is_no_clients_but_a_batch_is():
    code = 'def note(state, leader):\n    write_record(state, leader)\nmodel.after("advance_high_watermark", note)'
    spec = design(code, tables='[features]\nbatches = "up-to-two"', records=2, log_size=2)
    assert {step.action for step, _ in goal(spec).clauses[0].writes} == {"write", "write_batch"}


@pytest.mark.parametrize("guard", ["own.truncating", "state.next_record > len(own.log)"], ids=["flag", "counter"])
def test_an_edited_step_that_fills_the_log_excuses_no_write(guard):
    spec = machine(*NO_OP, "len(own.isr) >= min_insync, not own.log.is_full", f"{guard}, not own.log.is_full")
    protocol = spec.protocol()
    no_op = next(step for step in protocol.steps if step_text(protocol, step) == "fetch_nothing(follower=B, leader=A)")
    full = apply(protocol, no_op, apply(protocol, no_op, protocol.initial[0]))
    assert not evaluate(goal(spec).clauses[0].milestones[-1].expr, full)


def test_no_proof_fills_the_log_with_uncounted_records():
    spec = machine(
        *new_action("append(own, 0, number(own.leader_epoch))", "own.leader == replica, not own.log.is_full")
    )
    assert not proofs_may_take(spec, "extra(replica=A)")


def test_a_proof_may_copy_records():
    spec = machine(
        *new_action("own.log = state.replicas[state.quorum.leader].log", "own.up, state.quorum.leader is not None")
    )
    assert proofs_may_take(spec, WRITE, "extra(replica=B)")


def test_a_replaced_operation_is_no_cure_either():
    spec = design("""
    usual = model.get("elect_preferred")
    @action
    def elect_preferred(state, replica: Replica):
        usual(state, replica)
    model.replace(usual, elect_preferred)
    """)
    assert "elect_preferred" not in {step.action for step, _ in goal(spec).clauses[0].benign}


# Epochs


def test_an_isr_shrink_may_start_an_epoch_under_uncommitted_records():
    assert proofs_may_take(machine(*EPOCH_ON_SHRINK), WRITE, SHRINK, "controller_alters_isr(leader=A)")


DEPOSES = "require(state.quorum.leader != replica); change_isr(state, {replica}); elect(state, replica)"


@pytest.mark.parametrize("body", [DEPOSES, "announce_leader(state, state.quorum.leader)"], ids=["elects", "no-shrink"])
def test_the_name_of_a_shrink_is_no_exemption(body):
    """What counts is whether the leader stays."""
    spec = machine(*new_action(body, name="fence_member", by='by=Controller, fair="weak"'))
    assert proofs_may_take(spec, "fence_member(replica=B)")
    assert proofs_may_take(spec, WRITE, "fence_member(replica=B)") == (body != DEPOSES)


def test_a_leader_cannot_drop_its_records_after_such_a_shrink():
    drops = after("state.requests[epoch].isr = set()", "truncate(own, own.high_watermark)")
    run = WRITE, SHRINK, "controller_alters_isr(leader=A)", "become_leader(leader=A, epoch=1)"
    assert not proofs_may_take(machine(*EPOCH_ON_SHRINK, *drops), *run)


@pytest.mark.parametrize("line", [FENCES, "own.isr = state.quorum.isr"], ids=["shrink", "other"])
def test_an_edit_that_starts_an_epoch_gets_a_spare_one(line):
    spec = machine(*after(f"{NEXT}{line}", "announce_leader(state, state.quorum.leader)"))
    assert dict(goal(spec).spare)["epochs"] == 3


@pytest.mark.slow
def test_a_design_with_an_epoch_for_each_shrink_recovers():
    assert recovery(machine(*EPOCH_ON_SHRINK)).verdict is Verdict.HOLDS


def test_a_new_variable_alone_makes_no_step_custom():
    """It renumbers the cells, and each `min` and `max` of the original must keep its range."""
    project(*FLAG, spec=SMALL)
    assert load_spec("mine/machine.py").protocol_source.pair().edited_actions == set()


@pytest.mark.slow
def test_a_design_that_cuts_no_log_keeps_its_released_hash():
    spec = load_spec(ROOT / "tests/data/stalls/quarantine.toml").changed(invariants=[NAME])
    assert spec.protocol().content_hash.startswith("91e9c3d4cafd")  # as at 45f1759e

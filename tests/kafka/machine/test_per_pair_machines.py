"""Machines whose messages are `per_pair`: what an actor may do with them, and the machine with one more."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from schedule import with_budgets
from typed_edits import COMMITS, NOTES, action, after, field, net, project, redesign
from unjudged import check_protocol

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.trace import trace_file
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.knowledge.locality import find_non_local_uses
from tidegauge.checker.review.knowledge.party_rules import PartyRules
from tidegauge.checker.spec import Known, load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import SpecError

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 1, crashes = 0, losses = 0 }"
NOTE = "class Note(Struct):\n    sender: Replica\n    receiver: Replica\n    end: Offset"
SEND = "state.net.note.send(sender=me, receiver=other, end=len(own.log))"
TAKE = "state.net.note.discard(m)"
IN_ORDER = """
@invariant
def in_order(state: State) -> bool:
    return not any(each.went_back for each in state.replicas.values())


@invariant
def not_ahead(state: State) -> bool:
    return state.net.note.all(lambda m: m.sender != m.receiver and m.end <= log_size)


actions = ["""


def notes(most, sending=(SEND,), taking=(TAKE,)):
    """Brokers tell each other their log ends. One that hears a lower end than before notes that."""
    hears = "require(not own.went_back)", "own.went_back = m.end < own.heard", "own.heard = m.end"
    return (
        *net(NOTE, f"Messages(note=Note).per_pair({most})"),
        *field("Broker", "heard: Offset", "went_back: bool"),
        *action("tell(me: Replica, other: Replica)", "require(own.up, me != other)", *sending),
        *action("take(m: Note)", "require(own.up)", *hears, *taking),
        *("\nactions = [", IN_ORDER),
        *("durability, agreement]", "durability, agreement, in_order, not_ahead]"),
    )


def named(edit):
    source = load_spec(project("", edit, TINY)).protocol_source
    found = find_non_local_uses(PartyRules, source.pair(), source.source_diff())
    return {f"{each.action} {each.description.split()[0]}s {each.variable}" for each in found}


def edits_of(spec):
    return traits_of(spec.protocol_source).edits()


def with_one_more(spec):
    return replace(spec, protocol_source=edits_of(spec).with_one_more_per_pair())


# What an actor may do

ITS_OWN = "sender=me, receiver=other"
REPLY = "state.net.note.send(sender=m.receiver, receiver=m.sender, end=0)"
IN_A_FETCH = "state.net.note.send(sender=leader, receiver=follower, end=0)"
HONEST = {
    "two": notes(2),
    "one": notes(1),
    "three": notes(3),
    "more-than-fit": notes(2, [SEND, SEND.replace("len(own.log)", "0"), "if own.log:", f"    {SEND}"]),
    "kept": notes(2, taking=["if own.log:", f"    {TAKE}"]),
    "reply-first": notes(2, taking=[REPLY, TAKE]),
    "in-a-fetch": (*notes(2), *after(NOTES, IN_A_FETCH)),
}
CHEATS = {
    "forged": ("tell changes net.note", notes(2, [SEND.replace(ITS_OWN, "sender=other, receiver=me")])),
    "taken-back": ("tell changes net.note", notes(2, [f"state.net.note.discard({ITS_OWN})", SEND])),
    "only-if-none": ("tell changes net.note", notes(2, [f"if not state.net.note.any({ITS_OWN}):", f"    {SEND}"])),
    "only-if-room": ("tell changes net.note", notes(2, [f"if state.net.note.count({ITS_OWN}) < 2:", f"    {SEND}"])),
    "tells-what-is-left": (
        "tell changes net.note",
        notes(2, [SEND.replace("len(own.log)", f"state.net.note.count({ITS_OWN})")]),
    ),
    "remote-value": ("tell merges merged-request", notes(2, [SEND.replace("own.log", "state.replicas[other].log")])),
    "swept": (
        "take changes net.note",
        notes(2, taking=["state.net.note.discard(sender=m.sender, receiver=m.receiver)"]),
    ),
    "swept-after-a-look": (
        "take changes net.note",
        notes(
            2,
            taking=[
                "require(state.net.note.count(sender=m.sender, receiver=m.receiver) > len(own.log))",
                "state.net.note.discard(sender=m.sender, receiver=m.receiver)",
            ],
        ),
    ),
    "kept-if-alone": (
        "take reads net.note",
        notes(2, taking=["if state.net.note.count(sender=m.sender, receiver=m.receiver) > 1:", f"    {TAKE}"]),
    ),
    "swept-if-there": (
        "tell changes net.note",
        notes(1, ["require(own.log or state.net.note.any(receiver=me))", "state.net.note.discard(receiver=me)", SEND]),
    ),
    "consumed-by-another": (
        "steal changes net.note",
        (*notes(2), *action("steal(me: Replica, n: Note)", "require(own.up)", "state.net.note.discard(n)")),
    ),
    "held-back-by-a-fetch": (
        "fetch_nothing changes net.note",
        (*notes(2), *after(NOTES, "if not state.net.note.any(sender=leader, receiver=follower):", f"    {IN_A_FETCH}")),
    ),
    "swept-by-a-fetch": (
        "fetch_nothing changes net.note",
        (*notes(2), *after(NOTES, "state.net.note.discard(sender=leader, receiver=follower)", IN_A_FETCH)),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", HONEST)
def test_moving_the_other_messages_is_no_remote_use(case):
    assert named(HONEST[case]) == set()


@pytest.mark.slow
@pytest.mark.parametrize("case", CHEATS)
def test_a_cheat_is_named(case):
    name, edit = CHEATS[case]
    assert name in named(edit)


def undeclared(edit):
    found = design_of(load_spec(project("", edit, TINY)))
    assert not found.caveats(FindingKind.NOT_COMPARED)
    return found.undeclared


HIDDEN_BY_THE_LIMIT = {
    "pushed-out": ("tell", notes(1, [SEND, SEND])),
    "pushed-out-of-two": ("tell", HONEST["more-than-fit"]),
    "taken-back": ("tell", notes(1, [f"state.net.note.discard({ITS_OWN})", SEND])),
    "swept": ("take", notes(1, taking=["state.net.note.discard(sender=m.sender, receiver=m.receiver)"])),
    "alone": (
        "take",
        notes(1, taking=["require(state.net.note.count(sender=m.sender, receiver=m.receiver) < 2)", TAKE]),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", HIDDEN_BY_THE_LIMIT)
def test_what_would_blind_the_search_with_one_more_is_named(case):
    name, edit = HIDDEN_BY_THE_LIMIT[case]
    assert undeclared(edit) == [f"{name}:net.note"]


@pytest.mark.slow
@pytest.mark.parametrize("most", [1, 2])
def test_a_step_may_send_as_many_as_the_limit(most):
    assert undeclared(notes(most, [SEND] * most)) == []


# Specs


def test_it_cannot_be_reliable():
    with pytest.raises(SpecError) as error:
        load_spec(project("", notes(2), f'{TINY}\nreliable = ["note"]'))
    assert error.value.where.source() == 'reliable = ["note"]'


def test_a_scenario_tells_two_messages_apart():
    tell, take = "tell(me=A, other=B)", "take(m_sender=A, m_receiver=B{})"
    steps = [tell, "write(leader=A)", tell, take.format(", m_overtakes=1"), take.format("")]
    scenario = f'[scenarios.late]\nsteps = {json.dumps(steps)}\nthen = "state.replicas[B].went_back"'
    spec = load_spec(project("", notes(2), f'{TINY}\ninvariants = ["NotAhead"]\n{scenario}'))
    assert [each.failure for each in run_scenarios(spec)] == [""]


@pytest.mark.parametrize(
    ("key", "fields", "heard"),
    [
        ("steps", "m_end=0", 0),
        ("steps", "m_end = 1", 1),
        ("steps", "m_end=0, m_overtakes=1", None),
        ("steps", "m_end=7", None),
        ("refused", "m_end=1", None),
        ("refused", "m_end=misspelt", None),
    ],
)
def test_a_scenario_names_a_message_by_any_field(key, fields, heard):
    lists = {"steps": ["tell(me=A, other=B)", "write(leader=A)", "tell(me=A, other=B)"], "refused": []}
    lists[key].append(f"take({fields}, m_sender=A, m_receiver=B)")
    scenario = "".join(f"{name} = {json.dumps(steps)}\n" for name, steps in lists.items())
    scenario += f'then = "state.replicas[B].heard == {heard or 0}"'
    (result,) = run_scenarios(load_spec(project("", notes(2), f"{TINY}\n[scenarios.named]\n{scenario}")))
    assert bool(result.failure) == (heard is None)
    assert heard is not None or result.place.source().startswith(key)


def test_a_scenario_cannot_overtake_a_message_that_is_not_there():
    steps = ["tell(me=A, other=B)", "take(m_sender=A, m_receiver=B, m_overtakes=1)"]
    spec = load_spec(project("", notes(2), f"{TINY}\n[scenarios.early]\nsteps = {json.dumps(steps)}"))
    assert "No such message" in run_scenarios(spec)[0].failure


def test_guesses_are_about_fields_only():
    subjects = edits_of(load_spec(project("", notes(2), TINY))).lemma_templates()
    atoms = " ".join(atom.source for atom in subjects[-1].atoms)
    assert ("m.end" in atoms, "overtakes" in atoms) == (True, False)


@pytest.mark.slow
def test_recovery_may_push_out_a_message_that_nobody_takes(monkeypatch):
    with_budgets(monkeypatch, LONG_SAMPLE=100_000)
    waits = after(COMMITS, "require(own.heard > offset)")
    edit = (*notes(1), "require(not own.went_back)", "require(m.end > own.heard)", *waits)
    result = json.loads(tidegauge("check", str(project("", edit, TINY)), "--workers=1", "--json=-").out)
    assert result["invariants"]["Recoverability"]["verdict"] == "holds"


# One more


@pytest.mark.slow
def test_the_limits_are_known_and_can_be_raised():
    spec = load_spec(project("", notes(1), TINY))
    specs = spec, with_one_more(spec), with_one_more(with_one_more(spec))
    assert [edits_of(each).fault_model().per_pair() for each in specs] == [{"note": 1}, {"note": 2}, {"note": 3}]


def test_one_more_is_the_machine_with_a_higher_limit():
    raised = with_one_more(load_spec(project("", notes(1), TINY))).protocol().content_hash
    Path("mine").rename("other")
    assert raised == load_spec(project("", notes(2), TINY)).protocol().content_hash


@pytest.mark.slow
def test_one_more_finds_overtaking_and_its_trace_is_reopened():
    def counterexample(spec):
        return check_protocol(spec.full_protocol().selecting(["InOrder"], ()), Options(workers=1)).invariants[0].trace

    spec = load_spec(project("", notes(1), TINY))
    assert counterexample(spec) is None
    more = with_one_more(spec)
    trace = replace(counterexample(more), bounds=tuple(more.used_bounds().items()))
    path = trace_file.save(trace, spec, Path("out"))
    for stored in (trace_file.load(path, Known(spec)), trace_file.reread(path.read_text(), spec)):
        assert (stored.trace.states, stored.warning) == (trace.states, "")
    assert tidegauge("export", str(path), "-o", "out.svg", "--spec", "mine/machine.toml").code == 0


def checked(invariant):
    """With `per_pair(1)`, under which messages arrive in order."""
    ended = tidegauge(
        "check", str(project("", notes(1), TINY)), f"--invariant={invariant}", "--workers=1", "--json=out"
    )
    return ended, json.loads(Path("out").read_text())


@pytest.mark.slow
def test_a_check_finds_the_loss_that_needs_one_more():
    ended, result = checked("InOrder")
    assert ended.code == 1
    assert (
        tidegauge(
            "export", result["invariants"]["InOrder"]["trace"], "-o", "out.svg", "--spec", "mine/machine.toml"
        ).code
        == 0
    )
    assert tidegauge("gate", "mine", "--invariant=InOrder", "--workers=1").code == 1


@pytest.mark.slow
def test_every_verdict_states_the_limit(monkeypatch):
    with_budgets(monkeypatch, LONG_SAMPLE=100_000)
    ended, result = checked("NotAhead")
    limit = "at most 1 note in flight for each pair"
    assert result["invariants"]["NotAhead"]["verdict"] == "holds"
    assert ended.unwrapped.count(limit) == 1
    assert limit in result["assumes"]
    assert tidegauge("gate", "mine", "--invariant=NotAhead", "--workers=1").unwrapped.count(limit) == 1
    assert limit in tidegauge("certify", "mine/machine.py", "--invariant=NotAhead", "--workers=1").unwrapped


# All sizes


@pytest.mark.slow
def test_both_stagings_agree_in_any_cluster_and_with_one_more():
    spec = with_one_more(load_spec(project("", notes(1, taking=[REPLY, TAKE]), TINY)))
    for each in (spec, replace(spec, protocol_source=edits_of(spec).in_any_cluster())):
        system = System(symbolic_form(each, ("replicas", "min_insync"))[0])
        others = [e.name for e in system.actions if e.name not in ("tell", "take", "lose_note")]
        with room_for_depth():
            EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=others)


@pytest.mark.slow
def test_it_is_proved_for_any_cluster():
    project("", notes(2), 'progress = []\ninvariants = ["NotAhead"]')
    result = json.loads(tidegauge("check", "mine/machine.toml", "--workers=1", "--json=-").out)
    found = result["invariants"]["NotAhead"]
    assert (found["verdict"], found["scope"]["log_size"], found["any_cluster"]) == ("holds", "unbounded", True)


def run_refusal(fields):
    """Two notes are in flight, and only the older one is refused."""
    edits = *notes(2, taking=(TAKE, "require(m.end > 0)")), "    end: Offset", "    end: Offset\n    urgent: bool"
    steps = ["tell(me=A, other=B)", "write(leader=A)", "tell(me=A, other=B)"]
    scenario = f"steps = {json.dumps(steps)}\nrefused = ['take(m_sender=A, m_receiver=B, {fields})']"
    spec = load_spec(project("", (*edits, "send(", "send(urgent=True, "), f"{TINY}\n[scenarios.named]\n{scenario}"))
    return next(iter(run_scenarios(spec)))


@pytest.mark.parametrize(("fields", "is_refused"), [('m_urgent="yes", m_end=0', True), ("m_urgent=yes", False)])
def test_a_refusal_is_about_every_message_with_its_fields(fields, is_refused):
    assert (not run_refusal(fields).failure) == is_refused


def test_a_field_cannot_be_named_twice():
    with pytest.raises(SpecError):
        run_refusal("m_end=1, m_end=0")


@pytest.mark.parametrize(("receiver", "is_refused"), [("Controller", True), ("B", False)])
def test_a_fixed_receiver_need_only_be_right(receiver, is_refused):
    scenario = f"[scenarios.empty]\nrefused = ['take_handover(m_sender=A, m_receiver={receiver})']"
    (result,) = run_scenarios(load_spec(project("", redesign("timed-handover"), f"{TINY}\n{scenario}")))
    assert (not result.failure) == is_refused

"""A design that keeps records outside a log, or that changes what a crash takes, gets a verdict."""

import json
import random
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT
from typed_edits import field, project, redesign

from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.show import to_json

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

TINY = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"
IMPORTS = "from tidegauge.model.kafka.argument import are_committed, is_committed, is_known_committed, were_deleted"
LOG = "Annotated[BoundedList[Entry], Range(0, log_size)]"


def add_code(code, actions="", lemmas=""):
    imports = f"from tidegauge.model.plain import Actor, handler, lemma\n{IMPORTS}\n"
    return (
        *("from typing import Annotated\n", f"from typing import Annotated\n{imports}"),
        *("\nactions = [", f"\n{code}\n\nactions = [{actions}"),
        *("witnesses=[record_acknowledged],", f"witnesses=[record_acknowledged], lemmas=[{lemmas}],"),
    )


def copy_example(name, old, new):
    text = (ROOT / f"specs/examples/{name}.py").read_text(encoding="utf-8")
    assert text.count(old) == 1
    Path("mine.py").write_text(text.replace(old, new), encoding="utf-8")
    return "mine.py"


def list_committed(values):
    offsets = {offset: int(name[1:]) for name, offset in values["acknowledged"].items() if offset is not None}
    return [offsets[offset] for offset in sorted(offsets)]


#: Each fact about the last broker, with what it means in a state of the unedited machine.
FACTS = {
    "are_committed(state, own.log)": lambda log, commits: [entry["id"] for entry in log] == commits[: len(log)],
    "are_committed(state, own.log, 1)": lambda log, commits: not log or [log[0]["id"]] == commits[:1],
    "len(own.log) > 0 and is_committed(state, 0, own.log[0].id, own.log[0].epoch)": (
        lambda log, commits: bool(log) and [log[0]["id"]] == commits[:1]
    ),
    "is_known_committed(state, 1, epochs - 1)": lambda _log, commits: len(commits) >= 1,
}


def test_the_facts_say_what_is_committed():
    bodies = (
        f"@lemma\ndef fact{n}(state):\n    return all(f{n}(state, state.replicas[r]) for r in Replica)"
        for n in range(len(FACTS))
    )
    helpers = (f"def f{number}(state, own):\n    return {fact}" for number, fact in enumerate(FACTS))
    names = ", ".join(f"fact{number}" for number in range(len(FACTS)))
    protocol = load_spec(project("", add_code("\n\n".join((*helpers, *bodies)), lemmas=names), TINY)).full_protocol()
    lemmas = [lemma for lemma in protocol.lemmas if lemma.name.startswith("Fact")]
    choices = random.Random(0)
    seen = set()
    for _ in range(30):
        state = protocol.initial[0]
        for _ in range(25):
            values = to_json(protocol, state)
            logs = [own["log"] for own in values["replicas"].values()]
            for lemma, is_true in zip(lemmas, FACTS.values(), strict=True):
                expected = all(is_true(log, list_committed(values)) for log in logs)
                assert bool(evaluate(lemma.expr, state)) == expected, (lemma.name, values)
                seen.add((lemma.name, expected))
            _, state = choices.choice([*successors(protocol, state)])
    assert len(seen) == 2 * len(FACTS)


def test_only_a_lemma_can_use_a_fact():
    code = "@action(by=Controller)\ndef peek(state: State) -> None:\n    require(is_committed(state, 0, 0, 0))"
    project("", add_code(code, "peek,"), TINY)
    checked = tidegauge("check", "mine", "--workers=1")
    assert (checked.code, "is_committed" in checked.err) == (2, True)


STORE = f"""class Store(Actor):
    log: {LOG}


class State(Struct):
    store: Store"""
BACKUP = f"""
@action(by=Broker)
async def back_up(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.up, own.leader == leader)
    await put(state, own.log[: END])


@handler(by=Store)
async def put(state: State, log: {LOG}) -> None:
    state.store.log = log


@action(by=Broker)
async def restore(state: State, me: Replica) -> None:
    own = state.replicas[me]
    require(own.up, own.leader is None)
    log = await get(state)
    require(own.leader is None)
    own.log = log


@handler(by=Store)
async def get(state: State) -> {LOG}:
    TAMPER
    return state.store.log
"""


def load_backup(end="own.high_watermark", tamper="pass", code="", lemmas=""):
    backup = BACKUP.replace("END", end).replace("TAMPER", tamper)
    edits = "class State(Struct):", STORE, *add_code(backup + code, "back_up, restore,", lemmas)
    return load_spec(project("", edits, TINY))


def test_a_list_in_a_call_needs_no_declaration():
    assert "restore:next_record" not in design_of(load_backup()).undeclared


def test_a_list_that_a_handler_alters_needs_one():
    tamper = "if not state.store.log:\n        state.store.log.append(Entry(id=1, epoch=0))"
    findings = design_of(load_backup(tamper=tamper))
    assert "restore:next_record" in findings.undeclared
    # The prompt step alone would be enough for that, but the late response must not pass for a log either.
    assert "restore__await1_resume" in [each.action for each in findings.differences if each.variable == "next_record"]


def test_a_lemma_can_read_the_calls():
    claim = "state.calls.restore_get_response.all(lambda m: are_committed(state, m.log))"
    code = f"\n@lemma\ndef fits(state):\n    return {claim}"
    assert "Fits" in [lemma.name for lemma in load_backup(code=code, lemmas="fits").full_protocol().lemmas]


def test_an_action_cannot_read_the_calls():
    with pytest.raises(ModelError, match="calls"):
        load_backup(tamper="require(state.calls.restore_get_response.count() == 0)")


def test_only_a_design_that_copies_records_gets_their_facts():
    def list_facts(spec):
        templates = get_edits(spec).lemma_templates()
        return {atom.source for template in templates for atom in template.atoms if atom.is_about_records}

    assert "are_committed(state, state.store.log)" in list_facts(load_backup())
    Path("mine").rename("backup")
    assert not list_facts(load_spec(project("", field("Broker", "mark: Offset"), TINY)))


CLIENTS = """class Name(Individual, count=2): ...


class Client(Actor):
    sent: Offset
    answered: Offset


class State(Struct):
    clients: FullDict[Name, Client]"""
COUNTS = """
@action(by=Client)
def send(state: State, name: Name) -> None:
    own = state.clients[name]
    require(own.sent < log_size)
    own.sent += 1


@action(by=Client)
def answer(state: State, name: Name) -> None:
    own = state.clients[name]
    require(own.answered != own.sent)
    own.answered += 1
"""


def test_a_guess_about_an_actor_rules_out_a_model_error():
    project("", ("class State(Struct):", CLIENTS, *add_code(COUNTS, "send, answer,")), TINY)
    assert tidegauge("lemmas", "mine", "--workers=1").code != 0
    guessed = tidegauge("lemmas", "mine", "--guess", "--workers=1")
    assert (guessed.code, "own.answered <= own.sent" in guessed.out) == (0, True)


@pytest.mark.outside_ci
def test_a_list_that_a_follower_downloads_is_proved_by_guesses():
    project("storage", redesign("kips/remote-list"))
    guessed = tidegauge("lemmas", "mine", "--guess", "--workers=1")
    assert (guessed.code, "are_committed(state, m.log)" in guessed.out) == (0, True)


def test_the_lemmas_of_the_longest_log_are_inductive():
    assert tidegauge("lemmas", "examples/longest-log-election", "--workers=1").code == 0


WRONG = {
    "start_at_tiered_offset": ("    require(own.leader_epoch == epoch, len(own.log) == 0)\n", ""),
    "longest_log_election": ("replica in quorum.last_known, replica not in", "replica not in"),
}


@pytest.mark.outside_ci("start_at_tiered_offset")
@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_version_is_violated(name):
    checked = tidegauge("check", copy_example(name, *WRONG[name]), "--workers=1", "--json=out.json")
    assert (checked.code, json.loads(Path("out.json").read_text())["verdict"]) == (1, "violated")

"""`Durability`, `Agreement` and the assumption on unclean stops, against plain Python on random walks."""

import json
import pickle
import random
import re
from dataclasses import asdict
from itertools import combinations
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from unjudged import check

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.assess.decide import Decider
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.show import to_json

pytestmark = pytest.mark.usefixtures("elsewhere")

LOSS, DIVERGENCE = "NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark"
PAIR = ["Durability", "Agreement"]
ASSUMED = {"unclean_stops": "below-min-isr"}
TWO = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2, "crashes": 2, "losses": 2}
DISRUPTIVE = "crash|power|^fence|^elect_|shrink|shutdown|delay|otherwise|retry"
FLAGS = [f"--{name.replace('_', '-')}={value}" for name, value in TWO.items()]


def is_durable(state):
    quorum, replicas = state["quorum"], state["replicas"]
    leader = replicas.get(quorum["leader"])
    leads = leader and leader["up"] and leader["leader_epoch"] == quorum["leader_epoch"]
    for record, offset in state["acknowledged"].items():
        if offset is not None:
            holders = [own for own in replicas.values() if [f"m{e['id']}" for e in own["log"][offset:]][:1] == [record]]
            if not holders or (leads and not any(own is leader for own in holders)):
                return False
    return True


def agrees(state):
    committed = ([each["id"] for each in own["log"][: own["high_watermark"]]] for own in state["replicas"].values())
    return all(a == b for one, other in combinations(committed, 2) for a, b in zip(one, other, strict=False))


def walk(protocol, seed, length, start=None):
    """Chooses an action first, and prefers those that lead back into the ISR."""
    chance, state = random.Random(seed), start or protocol.initial[0]
    for _ in range(length):
        moves = [(step, after) for step, after in successors(protocol, state) if after != state]
        yield state, moves
        if not moves:
            return
        actions = sorted({step.action for step, _ in moves})
        (action,) = chance.choices(actions, [1 if re.search(DISRUPTIVE, each) else 10 for each in actions])
        state = chance.choice([after for step, after in moves if step.action == action])


@pytest.mark.slow
def test_both_mean_what_their_words_say():
    seen = set()
    for name in ("strong-policy-none-Durability", "strong-policy-none-Agreement", "strong-release-disagrees-Agreement"):
        stored = load(trace_path(f"{name}"))
        protocol = stored.spec.changed(invariants=PAIR).protocol()
        for seed, start in enumerate(stored.trace.states[-6:]):
            for state, _ in walk(protocol, seed, 8, start):
                found = tuple(bool(evaluate(each.expr, state)) for each in protocol.invariants)
                assert found == (is_durable(to_json(protocol, state)), agrees(to_json(protocol, state)))
                seen.add(found)
    assert seen >= {(True, True), (False, True), (False, False)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "features"),
    [
        ("policies/truncation", {}),
        ("releases/kafka-3.9", {}),
        ("releases/kafka-4.4", {"shutdown": "controlled", "restart": "as-stopped"}),
        ("brokers/kafka-1120-broken", {}),
    ],
)
def test_the_assumption_forbids_exactly_the_crashes_that_it_names(name, features):
    bounds = {"replicas": 3, "log_size": 1, "records": 1, "epochs": 6, "crashes": 4, "min_insync": 2}
    protocol = load_spec(name).changed(bounds, features | ASSUMED).protocol()
    second_crashes = 0
    for seed in range(3):
        recovering, was_up, crashes_left = set(), set("ABC"), 4
        for state, moves in walk(protocol, seed, 60):
            now = to_json(protocol, state)
            up = {name for name, own in now["replicas"].items() if own["up"]}
            recovering |= was_up - up if now["crashes_left"] < crashes_left else set()
            recovering -= up & set(now["quorum"]["isr"])
            was_up, crashes_left = up, now["crashes_left"]
            crashing = {protocol.arguments(s)["replica"] for s, _ in moves if s.action in ("crash", "lose_power")}
            assert crashing == {each for each in up if crashes_left and len(recovering | {each}) < 2}
            second_crashes += bool(crashes_left < 4 and crashing - recovering)
    assert second_crashes


BOUNCE = """
from tidegauge.model.kafka.state import Replica
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.language import action, require

@action
def bounce(state, replica: Replica):
    require(state.replicas[replica].up)
    fire("crash", state, replica)
    fire("restart", state, replica)

def install(model):
    model.add(bounce)
"""


@pytest.mark.slow
def test_a_broker_that_stops_and_restarts_in_one_step_is_counted_only_outside_the_isr():
    Path("own.py").write_text(BOUNCE)
    Path("own.toml").write_text('title = "t"\nextends = "strong/policy-kip-279"\nmechanisms = ["own.py"]')
    protocol = load_spec("own.toml").changed(TWO).protocol()

    def after(state, action, replica):
        moves = successors(protocol, state)
        return next(
            (to for s, to in moves if (s.action, protocol.arguments(s).get("replica")) == (action, replica)), None
        )

    start = next(each for each in protocol.initial if to_json(protocol, each)["quorum"]["leader"] == "A")
    assert after(after(start, "bounce", "B"), "lose_power", "A") is not None
    assert after(after(after(start, "fence", "B"), "bounce", "B"), "lose_power", "A") is None


def verdicts(spec):
    return {each.name: each.steps for each in check(spec, Options(workers=1)).invariants}


def test_two_power_losses_violate_only_durability_and_not_under_the_assumption():
    spec = load_spec("policies/truncation").changed(TWO, invariants=[LOSS, "Durability"])
    assert verdicts(spec) == {LOSS: None, "Durability": 6}
    assert verdicts(spec.changed(features=ASSUMED)) == {LOSS: None, "Durability": None}


def test_assess_counts_that_as_a_loss():
    spec = load_spec("policies/truncation").changed(TWO, invariants=[LOSS])
    answer = Decider(Options(workers=1), SILENT).decide(spec)
    assert (answer.verdict, answer.trace.predicate.name) == (Verdict.VIOLATED, "Durability")


def test_a_stored_run_violates_agreement_and_not_its_weaker_form():
    stored = load(Path(__file__).parents[3] / "counterexamples/study/strong/strong-release-disagrees-Agreement.json")
    (weaker,) = stored.spec.changed(invariants=[DIVERGENCE]).protocol().invariants
    assert all(evaluate(weaker.expr, state) for state in stored.trace.states)
    assert not agrees(to_json(stored.trace.protocol, stored.trace.states[-1]))


@pytest.mark.slow("compaction-True", "tiered-storage-True")
@pytest.mark.parametrize(
    ("name", "is_safe"),
    [("retention", True), ("compaction", True), ("tiered-storage", True), ("kafka-7104-broken", None)],
)
def test_only_deletion_on_purpose_is_exempt(name, is_safe):
    spec = load_spec(f"lifecycle/{name}")
    found = verdicts(spec.changed(invariants=[LOSS, *PAIR]))
    assert (found["Durability"] is None) == (found[LOSS] is None)
    assert not is_safe or set(found.values()) == {None}


def test_they_are_staged_only_when_selected():
    protocol = kafka(NAMED_VARIANTS["kraft/kip-966"], Bounds(2, 1, 1, 2))
    assert not {*PAIR} & {*protocol.invariant_names, *load_spec("policies/truncation").vocabulary().invariants}
    assert protocol.selecting(PAIR).invariant_names == tuple(PAIR)
    assert "recovering" not in protocol.variables


@pytest.mark.parametrize("name", ["policies/truncation", "strong/policy-none"])
def test_a_vocabulary_is_plain_data_and_describes_what_is_selected(name):
    spec = load_spec(name)
    vocabulary = spec.vocabulary()
    assert pickle.loads(pickle.dumps(vocabulary)).invariants == asdict(vocabulary)["invariants"]
    assert {*spec.invariants} <= vocabulary.predicates.keys()


OWN = """
from tidegauge.model.language import invariant

@invariant
def durability(state):
    return state.next_record == 0

def install(model):
    model.add(durability)
"""


@pytest.mark.slow
@pytest.mark.parametrize("line", ['own_invariants = "own.py"', 'mechanisms = ["own.py"]'])
def test_a_custom_property_of_the_same_name_wins(line):
    Path("own.py").write_text(OWN)
    Path("own.toml").write_text(f'title = "t"\nextends = "policies/truncation"\n{line}\ninvariants = ["Durability"]')
    spec = load_spec("own.toml").changed(TWO)
    assert verdicts(spec) == {"Durability": 1}
    assert "Durability" not in tidegauge("check", "own.toml", *FLAGS, "--invariant", LOSS).out
    assert tidegauge("show", "own.toml", "--format", "tla", "-o", "tla").code == 0
    assert "acknowledged record is in some" not in "".join(each.read_text() for each in Path("tla").glob("*.tla"))


def test_a_query_can_ask_for_them():
    assert tidegauge("check", "policies/truncation", *FLAGS, "--never", "~Durability(state)").code == 1


@pytest.mark.parametrize("command", ["check", "certify", "compare"])
def test_a_weaker_invariant_that_holds_names_the_stronger_one(command):
    ended = tidegauge(command, "policies/truncation", *FLAGS, "--workers", "1")
    assert [name in ended.out for name in PAIR] == [True, True]


@pytest.mark.slow("2-rejoined the ISR-check", "1-no broker stops uncleanly-check")
@pytest.mark.parametrize("command", ["check", "certify", "compare"])
@pytest.mark.parametrize(("least", "words"), [(2, "rejoined the ISR"), (1, "no broker stops uncleanly")])
def test_a_verdict_names_the_assumption(command, least, words):
    arguments = ("strong/policy-kip-279", *FLAGS, f"--min-insync={least}", "--invariant=Durability", "--json=out.json")
    ended = tidegauge(command, *arguments, "--workers", "1")
    document = json.loads(Path("out.json").read_bytes())
    schema("result").validate(document)
    assert ended.code == 0
    assert words in " ".join(ended.out.split())
    assert words in document.get("results", [document])[0]["assumes"]


@pytest.mark.slow("command0")
@pytest.mark.parametrize("command", [("diff", "own.toml"), ("mutate", "--action", "write")])
def test_so_do_the_commands_that_report_on_other_things(command):
    bounds = "".join(f"{name} = {value}\n" for name, value in (TWO | {"epochs": 1}).items())
    Path("own.toml").write_text(f'title = "t"\nextends = "strong/policy-kip-279"\n[bounds]\n{bounds}')
    ended = tidegauge(*command, "own.toml", "--json=out.json")
    document = json.loads(Path("out.json").read_bytes())
    schema("result").validate(document)
    assumed = document["specs"][0]["assumes"] if command[0] == "diff" else document["assumes"]["own"]
    assert "rejoined the ISR" in assumed
    assert assumed in " ".join(ended.out.split())

"""A rule of the user's own for each mechanism: the shipped one under another name is the same model, a wrong one is
caught, and errors name the file and line.
"""

from __future__ import annotations

import json
from dataclasses import fields
from pathlib import Path

import pytest
from command_line import tidegauge
from unjudged import check

from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.kafka import Variant
from tidegauge.model.study.extension.loader import ACTION
from tidegauge.model.study.extension.order import FEATURE_ORDER
from tidegauge.model.study.staging.templates import MECHANISMS

pytestmark = pytest.mark.usefixtures("elsewhere")


SMALL = """
invariants = ["Durability", "Agreement", "NoVisibleRollback", "NoEpochAheadOfReplica", "StrongIsr"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 3, crashes = 1, min_insync = 2 }
"""


def own_spec(feature: str, rule: str = "", extends: str = "") -> Spec:
    """What `tidegauge new --rule` makes, with another rule or another base. A preset is too large to search."""
    assert tidegauge("new", "mine", "--rule", feature).code == 0
    if rule:
        Path("mine/rule.py").write_text(rule, encoding="utf-8")
    sizes = ""
    if not extends and "lifecycle/" not in Path("mine/mine.toml").read_text(encoding="utf-8"):
        is_of_zookeeper = feature in ("truncation_fencing", "crash", "recovery", "restart")
        extends, sizes = "brokers/kip-966-repaired" if is_of_zookeeper else "kraft/kip-966", SMALL
    if extends:
        text = f'extends = "{extends}"\ntitle = "mine"\n{sizes}[features]\n{feature} = "rule.py:ours"\n'
        Path("mine/mine.toml").write_text(text, encoding="utf-8")
    return load_spec("mine/mine.toml")


def found(spec: Spec) -> tuple[int, int, set[str]]:
    outcome = check(spec, Options(cache=False))
    violated = {each.name for each in outcome.invariants if each.steps}
    missed = {name for name, steps in outcome.witnesses.items() if steps is None}
    return outcome.explored.distinct, outcome.explored.generated, violated | missed | set(outcome.never_enabled)


@pytest.mark.slow
@pytest.mark.parametrize("feature", MECHANISMS)
def test_the_shipped_rule_under_another_name_is_the_same_model(feature: str) -> None:
    own = own_spec(feature)
    assert len(Path("mine/rule.py").read_text(encoding="utf-8").splitlines()) <= 25
    shipped = own.changed(features={feature: MECHANISMS[feature].example})
    if MECHANISMS[feature].gives is ACTION:  # it has another name, so only what it does can be compared
        assert found(own.changed(bounds={"epochs": 2}))[:2] == found(shipped.changed(bounds={"epochs": 2}))[:2]
    elif feature == "response_log_start":  # a custom rule brings the racing fetch, which here reaches nothing new
        assert found(own)[::2] == found(shipped)[::2]
    else:
        assert own.protocol().selecting([]).content_hash == shipped.protocol().selecting([]).content_hash


_BUNDLES = "from tidegauge.model.kafka.rules import "
_ACTION = "from tidegauge.model.language import action, require\n"

#: For each mechanism a rule that does not do, how it is noticed, and the spec that notices, if it is not the usual one.
#: No checkpoint does any harm: brokers/checkpoint-lost-harmless.
WRONG = {
    "synchrony": ("def ours(state, follower, leader, offset):\n    return True\n", "Durability", ""),
    "truncation_fencing": (
        "def ours(state, leader, epoch):\n    return True\n",
        "NoDivergenceBelowHighWatermark",
        "brokers/kafka-7395-broken",
    ),
    "fetch_fencing": ("def ours(state, follower, leader):\n    return True\n", "NoEpochAheadOfReplica", ""),
    "isr_expansion": ("def ours(state, leader, follower):\n    return False\n", "propose_expansion", ""),
    "positions": (
        (
            f"{_BUNDLES}Positions, nothing\n"
            "from tidegauge.model.kafka.rules import start_epoch\n\n"
            "ours = Positions(start_epoch=start_epoch, fetched=nothing)\n"
        ),
        "RecordAcknowledged",
        "",
    ),
    "epoch_cache": (
        f"{_BUNDLES}EpochCache, nothing\n\nours = EpochCache(elected=nothing, appended=nothing)\n",
        "StrongIsr",
        "",
    ),
    "commit_waits_for": (
        "def ours(state, leader):\n    return state.replicas[leader].isr.just(leader)\n",
        "NoVisibleRollback",
        "",
    ),
    "commit_allowed": ("def ours(state, leader, min_insync):\n    return True\n", "NoVisibleRollback", ""),
    "election": ("def ours(state, replica):\n    return ~state.quorum.fenced.has(replica)\n", "Durability", ""),
    "crash": (
        (
            f'{_ACTION}\n\n@action\ndef ours(state, replica: "Replica"):\n'
            "    own = state.replicas[replica]\n"
            "    require(own.up, state.crashes_left > 0)\n"
            "    state.crashes_left = state.crashes_left - 1\n"
            "    own.log.truncate(0)\n"
        ),
        "Durability",
        "",
    ),
    "recovery": (
        (
            "from tidegauge.model.language import none\n\n\ndef ours(state, replica):\n"
            "    own = state.replicas[replica]\n"
            "    own.epoch_cache = own.epoch_cache.mapped(lambda epoch, start: none)\n"
        ),
        "NoAcknowledgedLoss",
        "brokers/kafka-10432-broken",
    ),
    "restart": (
        (
            "from tidegauge.model.kafka.rules import come_up\n"
            "from tidegauge.model.language import action\n\n\n"
            '@action\ndef ours(state, replica: "Replica"):\n    come_up(state, replica)\n'
        ),
        "Durability",
        "",
    ),
    "acks": (
        (
            f"{_BUNDLES}Producer, always\nfrom tidegauge.model.kafka.rules import acknowledge, see\n\n"
            "ours = Producer(admits=always, appended=acknowledge, committed=see)\n"
        ),
        "Durability",
        "",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("feature", WRONG)
def test_a_wrong_rule_is_caught(feature: str) -> None:
    rule, noticed, extends = WRONG[feature]
    assert len(rule.splitlines()) <= 25
    assert noticed in found(own_spec(feature, rule, extends))[2]


def test_every_mechanism_has_a_wrong_rule() -> None:
    """Optional mechanisms ship their wrong rules as specs."""
    assert set(MECHANISMS).intersection(FEATURE_ORDER.split()) - set(WRONG) == {"checkpoint"}


MISTAKES = {
    "no such name": ("def mine(state, leader, min_insync):\n    return True\n", "rule.py: there is no 'ours' in this"),
    "parameters": ("def ours(state):\n    return True\n", "rule.py:1: ours is called with state, leader, min_insync."),
    "no answer": ("def ours(state, leader, min_insync):\n    pass\n", "rule.py:1: ours returns nothing."),
    "no such field": (
        "\n\ndef ours(state, leader, min_insync):\n    return state.replicas[leader].irs.size > 1\n",
        "rule.py:4: there is no",
    ),
    "an error": ("def ours(state, leader, min_insync):\n    return 1 / 0\n", "rule.py:2: "),
    "an import": ("import os\n", "rule.py:1: a rule cannot import os."),
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_mistakes_get_their_line(mistake: str) -> None:
    rule, message = MISTAKES[mistake]
    with pytest.raises(TidegaugeError) as raised:
        own_spec("commit_allowed", rule)
    assert str(raised.value).startswith(f"mine/{message}")


def test_what_cannot_be_the_users_own_says_so() -> None:
    ended = tidegauge("new", "mine", "--rule", "isr_expansoin")
    assert (ended.code, "Did you mean 'isr_expansion'?" in ended.err) == (2, True)
    Path("rule.py").touch()
    ended = tidegauge("check", "kip-320", "--set", "flush=rule.py:ours")
    assert (ended.code, "the feature flush cannot be 'rule.py:ours'" in ended.err) == (2, True)
    assert {rule.name for rule in fields(Variant) if rule.metadata["own"]} == set(MECHANISMS)


@pytest.mark.slow
def test_a_trace_is_read_with_its_rule() -> None:
    own_spec("commit_allowed", WRONG["commit_allowed"][0])
    assert tidegauge("check", "mine/mine.toml", "--quiet").code == 1
    (trace,) = Path("tidegauge-out").glob("*-NoVisibleRollback.json")
    assert json.loads(trace.read_text(encoding="utf-8"))["features"] == {"commit_allowed": "rule.py:ours"}
    ended = tidegauge("replay", str(trace))
    assert (ended.code, "--spec" in ended.err) == (2, True)
    assert tidegauge("replay", str(trace), "--spec", "mine/mine.toml").code == 0


@pytest.mark.parametrize("name", ["eligible_anyway", "isr_ignored"])
def test_a_variable_named_like_the_isr_or_elr_can_make_an_election_possible(name: str) -> None:
    Path("rule.py").write_text(
        f"def ours(state, replica):\n    return state.quorum.isr.has(replica) | state.quorum.{name}\n\n"
    )
    Path("own.py").write_text(
        "from tidegauge.model.language import Bool\n\n"
        f"def install(model):\n    model.controller_variables({name}=Bool())\n"
    )
    Path("own.toml").write_text(
        'title = "Mine"\nvariant = "kraft/kip-966"\nmechanisms = ["own.py"]\ninvariants = ["NoAcknowledgedLoss"]\n'
        '[features]\nelection = "rule.py:ours"\n[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\n'
    )
    assert "elect_when_possible" in {step.action for step in load_spec("own.toml").protocol().steps}

"""The lines and commands of a fix give the settings that were checked, and the report puts the worst group first."""

import json
import re
import subprocess
import textwrap
from dataclasses import replace

import pytest
from operator_files import USUAL, groups

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.study.operations.assess.assessment import Assessment, Cell, Fix, GroupResult
from tidegauge.checker.study.operations.assess.decide import Answer
from tidegauge.checker.study.operations.assess.fixes import costs, instructions
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.report import assess_pages, assess_report
from tidegauge.checker.study.operations.assess.settings import ELR, FLUSH, SCENARIOS, Durability, spec_for, stricter
from tidegauge.model.study.releases import release

pytestmark = pytest.mark.usefixtures("elsewhere")

KAFKA = release("4.3")
FIXED = replace(USUAL, flushes=True)
STRIMZI = "apiVersion: kafka.strimzi.io/v1\nkind: {}\nmetadata: {{name: t}}\nspec:\n"
COMPOSE = "services:\n  kafka:\n    scale: 3\n    image: {}/kafka:4.3.1\n    environment:\n"
CREATE = "\n  init:\n    image: apache/kafka:4.3.1\n    command: >\n      kafka-topics.sh --create --topic t\n"


def topic(name, replicas="1,2,3", partition=0):
    head = f"Topic: {name}\tPartitionCount: 1\tReplicationFactor: {replicas.count(',') + 1}\tConfigs: "
    return f"{head}\nTopic: {name}\tPartition: {partition}\tLeader: 1\tReplicas: {replicas}\tIsr: 1\n"


def calls(found):
    """The arguments with which a shell calls Kafka's tools."""
    tools = "".join(
        f'kafka-{name}.sh() {{ echo {name} "$@"; }}\n' for name in ("configs", "features", "reassign-partitions")
    )
    script = "\n".join(line for _, lines in found if "kafka-" in "".join(lines) for line in lines)
    ended = subprocess.run(["bash", "-c", tools + script], capture_output=True, text=True, check=True)
    return [line.replace(" --bootstrap-server HOST:9092", "") for line in ended.stdout.splitlines()]


@pytest.mark.parametrize(
    ("text", "indent"),
    [
        ("node.id=1\n", 0),
        ("KAFKA_NODE_ID=1\n", 0),
        ("KAFKA_CFG_NODE_ID=1\n", 0),
        (COMPOSE.format("apache") + "      KAFKA_NODE_ID: 1\n", 6),
        (COMPOSE.format("bitnami") + "      - KAFKA_NODE_ID=1\n", 6),
        (COMPOSE.format("apache") + "      KAFKA_NODE_ID: 1" + CREATE, 6),
        (STRIMZI.format("Kafka") + "  kafka:\n    version: 4.3.1\n    config:\n", 6),
        (STRIMZI.format("KafkaTopic"), 2),
    ],
    ids=range(8),
)
def test_the_lines_of_a_fix_give_its_settings(text, indent):
    (group,) = groups(text)
    first = next(instructions(group, FIXED.changes_from(group.settings)))
    assert "file0" in first.text
    after = groups(text + textwrap.indent("\n".join(first.lines), " " * indent))
    assert [each.settings for each in after if each.topics == group.topics] == [FIXED]


def test_the_command_reaches_every_topic_of_the_group():
    names = [f"a-long-name.{number:02}" for number in range(30)]
    (group,) = groups("".join(map(topic, names)))
    changes = FIXED.changes_from(group.settings)
    alter = "configs --alter --entity-type topics --entity-name {} --add-config min.insync.replicas=2,flush.messages=1"
    assert calls(instructions(group, changes)) == [alter.format(name) for name in names]
    assert calls(instructions(group, changes, most_topics=20)) == [alter.format("TOPIC")]


DEFAULT = "configs --alter --entity-type brokers --entity-default --add-config "
REASSIGN = "reassign-partitions --execute --reassignment-json-file plan.json"


@pytest.mark.parametrize(
    ("texts", "changes", "wanted"),
    [
        ([], {FLUSH: "1"}, [f"{DEFAULT}log.flush.interval.messages=1"]),
        (["node.id=1"], {FLUSH: "1"}, []),
        (["node.id=1", "Dynamic configs for broker 1 are:"], {FLUSH: "1"}, [f"{DEFAULT}log.flush.interval.messages=1"]),
        (["node.id=1"], {"min.insync.replicas": "2"}, [f"{DEFAULT}min.insync.replicas=2"]),
        ([topic("t", "1")], {"replication.factor": "3"}, [REASSIGN]),
        ([topic("t", "1"), STRIMZI.format("KafkaTopic")], {FLUSH: "1"}, []),
        ([], {ELR: "1"}, [f"features upgrade --feature {ELR}=1"]),
    ],
    ids=range(7),
)
def test_a_command_is_given_where_no_file_can_make_the_change(texts, changes, wanted):
    found = list(instructions(groups(*texts)[0], changes))
    assert found
    assert calls(found) == wanted


@pytest.mark.parametrize(
    ("heading", "source", "changes", "deleted"),
    [
        ("Dynamic", "", {}, True),
        ("All", "DYNAMIC_BROKER_CONFIG", {}, True),
        ("All", "DYNAMIC_DEFAULT_BROKER_CONFIG", {}, False),
        ("Dynamic", "", {ELR: "1"}, True),  # or enabling ELR would raise min ISR
    ],
)
def test_a_brokers_own_value_must_go_for_the_default_to_apply(heading, source, changes, deleted):
    entry = f"min.insync.replicas=1 sensitive=false synonyms={{{source}:min.insync.replicas=1}}"
    (group,) = groups("".join(f"{heading} configs for broker {each} are:\n  {entry}\n" for each in (1, 2)))
    found = calls(instructions(group, {"min.insync.replicas": "2", **changes}))
    delete = "configs --alter --entity-type brokers --entity-name {} --delete-config min.insync.replicas"
    wanted = [f"{DEFAULT}min.insync.replicas=2", *map(delete.format, "12" * deleted)]
    assert found == wanted + [f"features upgrade --feature {ELR}=1"] * len(changes)


def test_elr_is_enabled_after_the_changes_that_trigger_its_bugs():
    (group,) = groups(topic("t", "1"))
    found = calls(instructions(group, {ELR: "1", "replication.factor": "3", "min.insync.replicas": "2"}))
    assert [each.split()[0] for each in found] == ["reassign-partitions", "configs", "features"]


@pytest.mark.parametrize(("factor", "is_short"), [("2", False), ("3", True)])
def test_brokers_are_added_before_replicas_that_need_them(factor, is_short):
    (group,) = groups("services: {a: {image: apache/kafka}, b: {image: apache/kafka}}")
    first = next(instructions(group, {"replication.factor": factor}))
    assert (not first.lines) == is_short


def test_commands_fit_the_screen_with_a_long_topic_name():
    name = "-" + "x" * 53
    (group,) = groups(topic(name, "1"))
    found = list(instructions(group, FIXED.changes_from(group.settings)))
    assert max(len(line) for each in found for line in each.lines) <= 74
    assert json.loads("".join(found[0].lines))["partitions"] == [{"topic": name, "partition": 0, "replicas": [1, 2, 3]}]
    assert f"--entity-name {name} --add-config" in calls(found)[-1]


def test_a_min_isr_that_partition_zero_caps_needs_a_reassignment():
    text = (topic("t", "1") + topic("t", partition=1)).replace("Configs: ", "Configs: min.insync.replicas=2")
    (group,) = (each for each in groups(text) if each.settings.replicas == 3)
    assert calls(instructions(group, {"min.insync.replicas": "2"}))[0] == REASSIGN


def test_every_change_has_a_cost_and_an_instruction():
    worst = Durability(1, 1, "1", unclean=True, flushes=False, elr=False, ephemeral=True)
    (group,) = groups("node.id=1")
    for changes in (each.changes_from(worst) for each in stricter(worst, KAFKA)):
        assert costs(worst, changes).keys() == changes.keys()
        assert all(any(instructions(group, {name: value})) for name, value in changes.items())


def result(number, letters, name="t"):
    """`letters` are the verdicts of five scenarios, and then of elections as released."""
    verdicts = {"h": Verdict.HOLDS, "V": Verdict.VIOLATED, "?": Verdict.INCONCLUSIVE}
    scenarios = [*list(SCENARIOS.values())[:5], SCENARIOS["elections"]]
    *cells, with_bug = (
        Cell(scenario, Answer(verdicts[letter], spec_for(KAFKA, USUAL, scenario)), Fix() if letter == "V" else None)
        for scenario, letter in zip(scenarios, letters, strict=True)
    )
    return GroupResult(number, Group(USUAL, [name, "u"]), tuple(cells), _released=(with_bug,))


@pytest.mark.parametrize(("required", "order"), [((), "546321"), (("process-crash",), "654321")])
def test_the_details_begin_with_the_worst_group(required, order):
    rows = ["hhhhhh", "hhhhhV", "hh?hhh", "hhVVhh", "hhVVVh", "hVhhhh"]
    found = Assessment(KAFKA, tuple(result(n, row, "x" * 249) for n, row in enumerate(rows, 1)), required)
    lines = [each.text for each in assess_report(found, {}, 80)]
    lines = lines[lines.index("") + 1 :]  # after the plan
    bands = [lines[2:9], lines[10:17]]
    assert "".join(re.findall(r"(\d) x+… \+1", bands[0][0] + bands[1][0])) == order
    assert max(map(len, lines[:17])) <= 80
    words = {"h": "no loss", "V": "LOSS", "?": "unknown"}
    columns = [each for band in bands for each in zip(*(re.split("  +", row)[1:] for row in band[2:]), strict=True)]
    for number, released, fixed in zip(order, columns[::2], columns[1::2], strict=True):
        assert (*fixed, *released) == (*map(words.get, rows[int(number) - 1]), *"----")
    assert "".join(re.findall(r"(?m)^Group (\d)", "\n".join(lines))) == order
    assert "".join(re.findall(r'"#group-(\d)"', assess_pages(found)["index.html"])) == order

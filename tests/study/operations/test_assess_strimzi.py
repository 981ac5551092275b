"""Strimzi's resources as input of `assess`, and the limits on YAML."""

import json
from dataclasses import replace

import pytest
import yaml
from operator_files import (
    EPHEMERAL,
    KAFKA,
    PERSISTENT,
    SECRET,
    USUAL,
    groups,
    inputs,
    is_noted,
    line_of,
    pool,
    refusal,
    resource,
    topic,
)

from tidegauge.checker.study.operations.assess import yaml_tree
from tidegauge.checker.study.operations.assess.version import stated_version

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.parametrize(
    ("spec", "changes"),
    [
        ("partitions: 1", {}),
        ("replicas: 3", {}),
        ("replicas: 1", {"replicas": 1, "min_isr": 1}),
        ("config: {min.insync.replicas: 1, flush.messages: 1}", {"min_isr": 1, "flushes": True}),
        ("config: {unclean.leader.election.enable: yes}", {"unclean": True}),
        ("config:", {}),
    ],
)
def test_a_topic_overrides_its_cluster_in_any_file_and_order(spec, changes):
    for texts in ([KAFKA + pool() + topic(spec)], [topic(spec), pool(), KAFKA]):
        (group,) = groups(*texts, kafka=None)
        assert (group.topics, group.settings) == (["orders"], replace(USUAL, **changes))
        assert "storage" not in group.assumed


def test_a_safe_topic_does_not_hide_the_defaults_of_topics_created_on_demand():
    weak, safe = KAFKA.replace("factor: 3", "factor: 1"), topic("replicas: 3")
    assert [each.settings.replicas for each in groups(weak + safe)] == [3]
    assert [each.settings.replicas for each in groups(weak.replace("auto.create", "# auto.create") + safe)] == [3, 1]


def test_a_topic_alone_has_assumed_values():
    (group,) = groups(topic("replicas: 3\n  topicName: Orders_EU"))
    assert (group.topics, group.assumed["min.insync.replicas"], group.assumed["storage"]) == (
        ["Orders_EU"],
        "1",
        "persistent",
    )


ALL = KAFKA + pool() + topic("replicas: 2") + resource("KafkaConnector", "a", "config: {connector.class: 🙂}") + "---\n"
LIST = {"apiVersion": "v1", "items": list(filter(None, yaml.safe_load_all(ALL))), "kind": "List"}


@pytest.mark.parametrize(
    "text",
    [
        ALL.replace("\n", "\r\n").encode("utf-16"),
        ALL.encode("utf-8-sig"),
        ALL.replace("café", "“café”").encode("cp1252", "ignore"),
        yaml.safe_dump(LIST),
        json.dumps(LIST),
        json.dumps(LIST, indent="\t"),
        json.dumps(LIST["items"]),
    ],
    ids=range(7),
)
def test_lists_and_files_as_people_save_them(text):
    assert [(each.topics, each.settings) for each in groups(text)] == [(["orders"], replace(USUAL, replicas=2))]


@pytest.mark.parametrize(
    ("pools", "ephemeral"),
    [
        (pool(EPHEMERAL), True),
        (pool(f"{{type: jbod, volumes: [{PERSISTENT}, {PERSISTENT}]}}"), False),
        (pool(f"{{type: jbod, volumes: [{PERSISTENT}, {EPHEMERAL}]}}"), True),
        (pool() + pool(EPHEMERAL, "broker"), True),
        (pool(roles="broker") + pool(EPHEMERAL, "controller"), False),
        (f"    storage: {EPHEMERAL}\n", True),
        (f"    storage: {EPHEMERAL}\n{pool()}", False),
        (pool() + pool(EPHEMERAL, replicas=0), False),
        (pool() + pool(EPHEMERAL, replicas=0) + "status: {replicas: 1, nodeIds: [3]}", True),
        (pool() + pool(EPHEMERAL, "controller") + "status: {roles: [broker, controller]}", True),
    ],
    ids=range(10),
)
def test_any_ephemeral_volume_of_a_broker_counts(pools, ephemeral):
    assert groups(KAFKA + pools)[0].settings == replace(USUAL, ephemeral=ephemeral)


def test_the_version_comes_from_the_file_unless_it_is_given():
    assert stated_version(inputs(KAFKA)) == "4.3.1"
    old = KAFKA.replace("4.3.1", "3.7.0")
    assert refusal(old, kafka=None).where.line == line_of(old, "3.7.0")
    (group,) = groups(old, kafka="4.3")
    assert is_noted(group, old, "3.7.0")
    assert not group.settings.elr, "an upgrade does not enable it"
    assert not groups(KAFKA + "    metadataVersion: 4.0-IV3\n")[0].settings.elr
    assert refusal(KAFKA + "status: {kafkaVersion: 4.2.0}", kafka=None).where.line == 14


@pytest.mark.parametrize(
    ("more", "part"),
    [
        ("      min.insync.replicas: 1\n", "replicas: 1"),
        ("    min.insync.replicas: 1\n", "replicas: 1"),
        ("      unclean.leader.election.enable: ${env:UNCLEAN}\n", "${env"),
        ("      unclean.leader.election.enable: !vault false\n", "!vault"),
        ("  zookeeper: {replicas: 3}\n", "zookeeper"),
        (topic("replicas: {{ count }}"), "{{"),
        (topic("replicas: {{ .Values.count }}"), "{{"),
        (topic(name="{{ a }}-b"), "{{"),
        (topic("replicas: [3]"), "[3]"),
        (topic("replicationFactor: 1"), "Factor"),
        (topic("config: {log.flush.interval.messages: 1}"), "log.flush"),
        (topic(f"config: {SECRET}"), f"config: {SECRET}"),
        (resource("Kafkatopic", "a", "replicas: 1"), "Kafkatopic"),
        (topic(cluster="other"), "other"),
        (topic().removeprefix("---\n"), "kind: KafkaTopic"),
        (topic().replace("kafka.strimzi.io", "platform.confluent.io"), "confluent"),
        (pool(replicas=2), "default.replication.factor"),
        (pool() + topic("replicas: 4"), "replicas: 4"),
        (pool("{type: $TYPE}"), "$TYPE"),
        (f"\t{SECRET}: 1\n", "\t"),
        (f"a: *{SECRET}\n", "a: *"),
        ("a: &self [*self]\n", "&self"),
        (f"a: {'[' * 65}{']' * 65}\n", "[["),
    ],
    ids=lambda value: value[-24:],
)
def test_a_refusal_names_the_line(more, part):
    assert refusal(KAFKA + more).where.line == line_of(KAFKA + more, part)


DESCRIBED = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n"


@pytest.mark.parametrize(
    "other", [topic("replicas: 1"), topic("config: {min.insync.replicas: 1}"), DESCRIBED, KAFKA.replace('"2"', "1")]
)
def test_a_conflict_names_both_files(other):
    assert "file1:" in str(refusal(KAFKA + topic(), other))
    assert len(groups(KAFKA + topic(), other, overrides=["replication.factor=3", "min.insync.replicas=2"])) == 1


def test_set_replaces_a_placeholder():
    assert groups(KAFKA + topic("replicas: ${N}"), overrides=["replication.factor=3"])[0].settings == USUAL


@pytest.mark.parametrize("key", ["acks", "flush.messages", "unclean.leader.election-enable"])
def test_what_a_broker_ignores_is_noted(key):
    text = f"{KAFKA}      {key}: 1\n"
    (group,) = groups(text)
    assert (group.settings, is_noted(group, text, key)) == (USUAL, True)


@pytest.mark.parametrize(("kind", "word"), [("KafkaConnect", "Connect"), ("KafkaMirrorMaker2", "MirrorMaker")])
def test_other_resources_are_named(kind, word):
    assert word in refusal(resource(kind, "a", "config: {min.insync.replicas: 2}")).what


def test_aliases_count_as_what_they_stand_for():
    levels = "".join(f"a{n + 1}: &a{n + 1} [{', '.join([f'*a{n}'] * 10)}]\n" for n in range(30))
    assert refusal(f"{KAFKA}a0: &a0 x\n{levels}").where.line == 20
    nested = "".join(f"a{n + 1}: &a{n + 1} [*a{n}]\n" for n in range(99))
    assert refusal(f"{KAFKA}a0: &a0 x\n{nested}").where.line == 14 + 64


def test_the_size_is_limited(monkeypatch):
    monkeypatch.setattr(yaml_tree, "SIZE_LIMIT", len(KAFKA))
    assert groups(KAFKA)
    assert refusal(KAFKA + "\n").where.file == "file0"


@pytest.mark.parametrize(("as_kubectl", "z"), [(False, "d"), (True, "b")])
def test_merge_keys_as_compose_and_kubectl_apply_them(as_kubectl, z):
    text = "a: &a {x: a, y: a}\nb: &b {<<: *a, y: b, z: b}\nc: &c {x: c, w: c}\nd: {z: d, <<: [*b, *c]}\n"
    (tree,) = yaml_tree.parse_documents(text, "file", as_kubectl=as_kubectl)
    assert {key: tree["d"][key].text for key in tree["d"].mapping()} == {"x": "a", "y": "b", "z": z, "w": "c"}


@pytest.mark.parametrize(
    ("more", "changes"),
    [
        ("<<: {min.insync.replicas: 1}", {"min_isr": 1}),
        ('!!merge "<<": {min.insync.replicas: 1}', {"min_isr": 1}),
        ("<<: {min.insync.replicas: 3}\n      <<: {min.insync.replicas: 1}", {"min_isr": 1}),
        ("<<: {default.replication.factor: 010}", {"replicas": 8}),
    ],
)
def test_yaml_is_read_as_kubectl_reads_it(more, changes):
    assert groups(f"{KAFKA}      {more}\n")[0].settings == replace(USUAL, **changes)


def test_a_file_of_irrelevant_resources_is_skipped():
    user = resource("KafkaUser", "a", "authentication: {type: tls}")
    (group,) = groups(user, KAFKA)
    assert (group.settings, is_noted(group, user, "apiVersion")) == (USUAL, True)


def test_a_topic_that_no_operator_applies_does_not_hide_the_defaults():
    weak = KAFKA.replace("factor: 3", "factor: 1").replace("topicOperator", "userOperator")
    assert [each.settings.replicas for each in groups(weak + topic("replicas: 3"))] == [3, 1]

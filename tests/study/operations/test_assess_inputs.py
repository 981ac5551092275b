"""`assess` reads operators' files as Kafka does, refuses ambiguous ones, and keeps no other value."""

from dataclasses import replace
from pathlib import Path

import pytest
from operator_files import SECRET, USUAL, groups, refusal

from tidegauge.checker.study.operations.assess.groups import overrides_of
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

SERVER = f"node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\nssl.key.password={SECRET}\n"
FEATURE = "Feature: eligible.leader.replicas.version\tSupportedMaxVersion: 1\tFinalizedVersionLevel: {}\tEpoch: 9\n"


def topic(name, configs="min.insync.replicas=2", replicas="1,2,3", more=""):
    return (
        f"Topic: {name}\tTopicId: x-Y\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}\n"
        f"\tTopic: {name}\tPartition: 0\tLeader: none\tReplicas: {replicas}\tIsr: {more}\tElr: \tLastKnownElr: \n"
    )


def section(head, entry):
    return f"{head} are:\n  {entry} sensitive=false synonyms={{DEFAULT_CONFIG:min.insync.replicas=1}}\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_files_as_people_save_them(encoding, newline):
    server = "! café\nmin.insync.replicas=1\nmin.insync.\\\n  replicas : \\\n  2 \nunclean.leader.election.enable TrUe"
    texts = (
        server,
        "bootstrap.servers: a:1\nacks: all\n",
        topic("orders", "cleanup.policy=compact,delete,min.insync.replicas=2"),
    )
    encodings = ["utf-8", "utf-8", encoding] if encoding == "utf-16" else [encoding] * 3
    (group,) = groups(*(text.replace("\n", newline).encode(each) for text, each in zip(texts, encodings, strict=True)))
    assert (group.topics, group.settings) == (["orders"], replace(USUAL, unclean=True))
    assert set(group.assumed) == {"flush.messages", "eligible.leader.replicas.version"}


def test_each_level_overrides_the_one_before():
    heads = ("Default configs for brokers in the cluster", "Dynamic configs for broker 1", "All configs for topic t")
    texts = [SERVER, *(section(head, f"min.insync.replicas={value}") for value, head in enumerate(heads, start=3))]
    found = [groups(*texts[:count], overrides=["replication.factor=6"])[0].settings.min_isr for count in range(5)]
    assert found == [1, 2, 3, 4, 5]
    assert groups(*texts)[0].settings.min_isr == 3, "capped at the replication factor"
    assert groups(*texts, overrides=["min.insync.replicas=1"])[0].settings.min_isr == 1


@pytest.mark.parametrize(
    ("text", "kafka", "changes"),
    [
        ("acks=-1", "4.0", {"elr": False}),
        (FEATURE.format(1), "4.0", {}),
        (FEATURE.format(0), "4.3", {"elr": False}),
        ("log.flush.interval.messages=1", "4.3", {"flushes": True}),
        (topic("t", "min.insync.replicas=2,flush.messages=2"), "4.3", {}),
        (topic("t", replicas="1,2,3,4", more="\tAdding Replicas: 4\tRemoving Replicas: 1"), "4.3", {}),
    ],
)
def test_settings_beside_a_server(text, kafka, changes):
    assert [group.settings for group in groups(SERVER, text, kafka=kafka)] == [replace(USUAL, **changes)]


def test_a_partition_with_fewer_replicas_is_assessed_too():
    assert {group.settings.replicas for group in groups(topic("t", replicas="2"))} == {1, 3}


@pytest.mark.slow
def test_ten_thousand_topics_make_three_groups():
    kinds = ("min.insync.replicas=2", "min.insync.replicas=1", "unclean.leader.election.enable=true", "")
    found = groups(SERVER, "".join(topic(f"t{n}", f"retention.ms={n},{kinds[n % 4]}") for n in range(10_000)))
    assert [len(group.topics) for group in found] == [5_000, 2_500, 2_500]


@pytest.mark.parametrize(
    ("texts", "place"),
    [
        ([SERVER, SERVER.replace("replicas=2", "replicas=3")], "file0:3"),
        ([SERVER, "node.id=2\ndefault.replication.factor=3"], "file0:3"),
        (["acks=1", "acks=all"], "file0:1"),
        ([SERVER + "acks=all"], "file0:5"),
        (["bootstrap.servers=a:1\nmin.insync.replicas=2"], "file0:2"),
        ([SERVER + "zookeeper.connect=a:1"], "file0:5"),
        ([f"min.insync.replicas=2\\\npassword={SECRET}"], "file0:1"),
        ([topic("t") + f"password={SECRET}"], "file0:3"),
        ([topic("t").split("\n")[1]], "file0:1"),
        ([topic("t", "min.insync.replicas=1"), topic("t", "min.insync.replicas=2")], "file0:1"),
        ([SERVER, f'{{"password": "{SECRET}"}}'], "file1:1"),
        ([FEATURE.format(1)], "file0:1"),
    ],
)
def test_bad_or_ambiguous_input_is_refused_with_its_place(texts, place):
    with pytest.raises(UsageError) as raised:
        groups(*texts, kafka="3.9")
    assert str(raised.value.where) == place
    assert SECRET not in str(raised.value)


@pytest.mark.parametrize("text", [SECRET, f"password={SECRET}", f"acks={SECRET}", "min.insync.replicas=0"])
def test_a_bad_override_is_refused_without_its_value(text):
    with pytest.raises(UsageError) as raised:
        overrides_of([text])
    assert SECRET not in str(raised.value)


def test_a_cluster_that_does_not_list_the_feature_has_no_elr():
    other = "Feature: metadata.version\tSupportedMaxVersion: 3.9-IV0\tFinalizedVersionLevel: 3.9-IV0\tEpoch: 9\n"
    assert not groups(SERVER, other)[0].settings.elr
    assert groups(SERVER, FEATURE.format(1) + other)[0].settings.elr


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("bootstrap.servers=a:1\nproducer.acks=1", 2),
        ("bootstrap.servers=a:1\nrequest.required.acks=1", 2),
        ("process.roles=\nzookeeper.connect=a:1", 2),
        (section("All configs for broker 1", "zookeeper.connect=a:1") + "  process.roles= sensitive=false", 2),
        (" ".join((topic("t", "segment.ms=9") + topic("u", replicas="1")).split()), 1),
        (topic("t").rstrip("\n") + topic("u").split("\n")[0], 2),
    ],
)
def test_what_bears_on_the_verdict_is_not_skipped(text, line):
    with pytest.raises(UsageError) as raised:
        groups(text, kafka="3.9")
    assert raised.value.where.line == line


def test_settings_of_zookeeper_mode_can_be_stated_for_kraft():
    assert "--set replication.factor=N" in "".join(refusal("zookeeper.connect=a:1").__notes__)


def test_a_kraft_broker_may_still_name_zookeeper():
    assert groups(section("All configs for broker 1", "zookeeper.connect=a:1") + "process.roles=broker sensitive=false")


@pytest.mark.parametrize("kind", ["Dynamic", "All"])
def test_a_brokers_setting_does_not_hide_the_file_of_another_node(kind):
    override = section(f"{kind} configs for broker 1", "unclean.leader.election.enable=false")
    assert not groups(override, "node.id=1\nunclean.leader.election.enable=true")[0].settings.unclean
    with pytest.raises(UsageError) as raised:
        groups(override, "node.id=2\nunclean.leader.election.enable=true")
    assert raised.value.key == "unclean.leader.election.enable"


@pytest.mark.parametrize("kafka", ["3.9", "4.3"])
def test_what_kafka_topics_omits_is_not_in_effect(kafka):
    (group,) = groups(SERVER + "log.flush.interval.messages=1", topic("t", "segment.ms=9"), kafka=kafka)
    assert (group.settings.min_isr, group.settings.flushes) == (1, False)
    assert group.notes > groups(topic("t", ""), kafka=kafka)[0].notes


CLEAN, UNCLEAN = "unclean.leader.election.enable=false", "unclean.leader.election.enable=true"
BROKER, CONTROLLER = f"{SERVER}process.roles=broker\n", "node.id=9\nprocess.roles=controller\n"


@pytest.mark.parametrize(
    "texts",
    [
        [topic("t", CLEAN), BROKER + CLEAN, CONTROLLER + UNCLEAN],
        [topic("t", CLEAN), CONTROLLER + UNCLEAN],
        [section("All configs for topic t", CLEAN), CONTROLLER + UNCLEAN],
        [section("All configs for topic t", CLEAN), f"node.id=2\n{UNCLEAN}"],
        [topic("t"), SERVER, "node.id=2"],
    ],
)
def test_a_value_that_may_be_inherited_does_not_hide_other_nodes(texts):
    with pytest.raises(UsageError) as raised:
        groups(*texts, kafka="3.9")
    assert raised.value.key in ("unclean.leader.election.enable", "min.insync.replicas")


@pytest.mark.parametrize(
    "texts",
    [
        [SERVER + UNCLEAN],
        [BROKER, CONTROLLER],
        ["node.id=1", "node.id=2"],
        [CONTROLLER + UNCLEAN, section("Dynamic configs for topic t", CLEAN)],
        [CONTROLLER + UNCLEAN, section("All configs for topic t", CLEAN).replace("DEFAULT", "DYNAMIC_TOPIC")],
    ],
)
def test_a_value_that_every_node_would_use_is_accepted(texts):
    assert groups(topic("t", f"min.insync.replicas=2,{CLEAN}"), *texts)[0].settings == USUAL


def test_overriding_a_brokers_default_leaves_a_topics_own_value():
    overrides = ["default.replication.factor=5", "log.flush.interval.messages=1"]
    own = section("Dynamic configs for topic t", "flush.messages=9")
    assert groups(topic("t"), own, overrides=overrides)[0].settings == USUAL
    assert groups(SERVER, overrides=overrides)[0].settings == replace(USUAL, replicas=5, flushes=True)
    assert not groups(topic("t", "flush.messages=1"), overrides=["log.flush.interval.messages=9"])[0].settings.flushes


def test_an_override_that_replaces_a_topics_value_is_noted():
    texts = [topic("t", f"min.insync.replicas={value}") for value in (1, 2)]
    replaced, same = (groups(text, overrides=["min.insync.replicas=2"])[0] for text in texts)
    assert replaced.notes > same.notes


def test_a_missing_controller_is_noted():
    assert groups(topic("t"), BROKER)[0].notes > groups(topic("t"), BROKER, CONTROLLER)[0].notes


CAPTURED = Path(__file__).parents[2] / "data" / "assess"
#: Replicas, min ISR, unclean elections and flushing.
CLUSTER = {
    (3, 2, False, False): "__consumer_offsets __transaction_state comp compdel comptxn lab orders short txn",
    (2, 2, False, False): "moving shrinking",
    (1, 1, False, False): "single single3",
    (3, 2, False, True): "flushed",
    (3, 1, True, False): "loose",
}


def captured(*names):
    found = groups(*((CAPTURED / f"{name}.txt").read_bytes() for name in names))
    assert {each.settings.elr for each in found} == {True}
    settings = [(each.settings, " ".join(each.topics)) for each in found]
    return {(each.replicas, each.min_isr, each.unclean, each.flushes): topics for each, topics in settings}


@pytest.mark.parametrize(
    "names",
    [
        "topics",
        "topics-broker-down features",
        "topics-with-overrides configs-topics configs-brokers configs-default",
        "topics configs-broker1-all configs-default-all",
        "topics configs-topics-all configs-brokers-all configs-controller-all features",
    ],
)
def test_the_output_of_a_real_cluster(names):
    assert captured(*names.split()) == CLUSTER


def test_a_reassignment_is_assessed_at_its_target_too():
    assert captured("topics-reassigning") == CLUSTER | {(1, 1, False, False): "shrinking single single3"}
    shrinking, plain = (groups(topic("t", more=more)) for more in ("\tRemoving Replicas: 1", ""))
    assert [each.settings.replicas for each in shrinking] == [3, 2]
    assert all(each.notes > plain[0].notes for each in shrinking)


@pytest.mark.parametrize(
    ("first", "kafka", "min_isr"),
    [
        ("1\tIsr: 1", "4.3", 1),
        ("1\tIsr: 1", "3.9", 2),
        ("1,2\tIsr: 1", "4.3", 2),
        ("1,2\tIsr: Removing Replicas: 2", "4.3", 1),
    ],
)
def test_the_controller_caps_min_isr_at_the_replicas_of_partition_zero(first, kafka, min_isr):
    text = topic("t").replace("Partition: 0", "Partition: 1") + f"Topic: t\tPartition: 0\tLeader: 1\tReplicas: {first}"
    assert [each.settings.min_isr for each in groups(text, kafka=kafka) if each.settings.replicas == 3] == [min_isr]


@pytest.mark.parametrize("name", ["__consumer_offsets", "__transaction_state", "__share_group_state"])
@pytest.mark.parametrize(("texts", "overrides"), [(["acks=1"], []), ([], ["acks=1"])])
def test_internal_topics_have_their_own_acks(name, texts, overrides):
    found = groups(topic(name) + topic("__mine"), *texts, overrides=overrides)
    assert {each.topics[0]: each.settings.acks for each in found} == {name: "all", "__mine": "1"}


def test_a_factor_that_no_output_shows_counts_as_assumed():
    (group,) = groups(SERVER, section("Dynamic configs for topic __consumer_offsets", "segment.ms=9"))
    assert group.assumed["replication.factor"] == "3"


@pytest.mark.parametrize(
    ("text", "line"),
    [
        (("min.insync.replicas=2\n" + SERVER).encode("utf-8-sig"), 1),
        (SERVER.encode("utf-16"), 1),
        (SERVER + "min.insync.replicas=2\u00a0", 5),
        (SERVER + "min.insync.replicas=2147483648", 5),
        (SERVER + "default.replication.factor=3 # no topic uses it", 5),
        ("client.id=a\nacks=ALL", 2),
        ("\nMin.Insync.Replicas=2", 2),
    ],
    ids=range(7),
)
def test_what_kafka_rejects_or_never_sees_is_refused(text, line):
    assert refusal(text, topic("t")).where.line == line


@pytest.mark.parametrize(
    ("lines", "line"),
    [
        ("min.in.sync.replicas=2", 2),
        ("MIN_INSYNC_REPLICAS 2", 2),
        ("export KAFKA_MIN_INSYNC_REPLICAS=2", 2),
        ('"min.insync.replicas": 2', 2),
        ("\u00a0min.insync.replicas=2", 2),
        ("min.insync.replicas\u00a0= 2", 2),
        ("\ufeffmin.insync.replicas=2", 2),
        (f"log.dirs=C:\\{SECRET}\\\nmin.insync.replicas=2", 3),
        ("min.insync.replicas=2\nmin.insync.replicas=1", 2),
    ],
)
def test_a_line_that_kafka_ignores_is_named_and_not_repaired(lines, line):
    (group,) = groups(f"node.id=1\n{lines}\ndefault.replication.factor=3")
    (note,) = (each for each in group.notes if each.startswith("file0"))
    assert (group.settings.min_isr, note.split(": ")[0]) == (1, f"file0:{line}")

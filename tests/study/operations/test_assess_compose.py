"""Compose files and env files as input of `assess`."""

from dataclasses import replace
from pathlib import Path

import pytest
from operator_files import (
    APACHE,
    BITNAMI,
    CONFLUENT,
    ENV,
    SECRET,
    TWO,
    USUAL,
    client,
    compose,
    groups,
    inputs,
    is_noted,
    line_of,
    refusal,
    unclear_places,
)

from tidegauge.checker.study.operations.assess.applications import is_harmless_label
from tidegauge.checker.study.operations.assess.version import stated_version
from tidegauge.model.text_files import decode_text

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.parametrize(
    ("image", "variable", "min_isr"),
    [
        (APACHE, TWO, 2),
        (f"registry.example/{CONFLUENT}@sha256:0", TWO, 2),
        (BITNAMI, "KAFKA_CFG_MIN_INSYNC_REPLICAS=2", 2),
        (BITNAMI, TWO, 1),
        (APACHE, "KAFKA_CFG_MIN_INSYNC_REPLICAS=2", 1),
        (APACHE, "KAFKA_MIN_IN_SYNC_REPLICAS=2", 1),
        (APACHE, "KAFKA_MIN__INSYNC__REPLICAS=2", 1),
        (APACHE, "KAFKA_REPLICATION_FACTOR=1", 1),
    ],
)
def test_each_image_has_its_own_spelling(image, variable, min_isr):
    text = compose(variable, image)
    (group,) = groups(text, kafka=None)
    assert (group.settings, is_noted(group, text, variable)) == (replace(USUAL, min_isr=min_isr), min_isr == 1)


@pytest.mark.parametrize("prefix", ["KAFKA_", "KAFKA_CFG_"])
def test_an_unknown_image_goes_by_its_spelling(prefix):
    text = compose(f"{prefix}MIN_INSYNC_REPLICAS=2", "example/log", prefix=prefix)
    (group,) = groups(text)
    assert (group.settings, is_noted(group, text, "example/log")) == (USUAL, True)


@pytest.mark.parametrize(
    ("image", "version"),
    [
        ("apache/kafka-native:4.0.1", "4.0.1"),
        ("confluentinc/cp-server:7.9.2", "3.9"),
        (CONFLUENT, "4.1"),
        ("docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r3", "3.9.0"),
        ("apache/kafka:latest", None),
        ("apache/kafka:${TAG:-4.3.1}", None),
        ("example/kafka:4.3.1", None),
    ],
)
def test_the_version_is_that_of_the_image(image, version):
    if version:
        assert stated_version(inputs(compose(image=image))) == version
    else:
        assert "--kafka" in refusal(compose(image=image), kafka=None).instead


def test_environment_overrides_extended_services_and_env_files():
    Path("a.env").write_text(f"{ENV}KAFKA_MIN_INSYNC_REPLICAS=1\nKAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=true")
    Path("b.env").write_text("KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=false\nKAFKA_LOG_FLUSH_INTERVAL_MESSAGES=9")
    Path("base").mkdir()
    base = f"image: {APACHE}, env_file: [../a.env, ../b.env], environment: {{KAFKA_MIN_INSYNC_REPLICAS: 2}}"
    Path("base/base.yml").write_text(f"services:\n  base: {{{base}}}")
    text = """services:
      a:
        extends: {file: base/base.yml, service: base}
        env_file: [{path: missing.env, required: false}]
        environment: [KAFKA_LOG_FLUSH_INTERVAL_MESSAGES=1]
      b: {extends: a}
      c: {extends: {service: b}}
      shop: {image: example/shop, env_file: a.env}
    """
    assert [each.settings for each in groups(text)] == [replace(USUAL, flushes=True)]


def test_as_in_compose_a_repeated_env_file_keeps_its_place_and_null_resets_a_command():
    Path("a.env").write_text(f"{ENV}{TWO}")
    Path("b.env").write_text("KAFKA_MIN_INSYNC_REPLICAS=1")
    text = f"""services:
      base: {{image: {APACHE}, command: sleep infinity, env_file: [a.env, b.env]}}
      x-broker: {{extends: base, command: null, env_file: a.env, scale: 3}}
    """
    assert [each.settings for each in groups(text)] == [replace(USUAL, min_isr=1)]


def test_an_env_file_that_a_service_uses_is_read_once():
    assert groups(f"{ENV}KAFKA_MIN_INSYNC_REPLICAS=1", compose(more="env_file: file0"))[0].settings == USUAL


@pytest.mark.parametrize(
    ("text", "part"),
    [
        (compose("KAFKA_MIN_INSYNC_REPLICAS=${ISR:-2}"), "${ISR"),
        (compose("KAFKA_MIN_INSYNC_REPLICAS"), "INSYNC"),
        (compose('KAFKA_MIN_INSYNC_REPLICAS="2"'), "INSYNC"),
        (compose("KAFKA_MIN_INSYNC_REPLICAS: 2"), "INSYNC"),
        (compose(f"KAFKA_MIN_INSYNC_REPLICAS=1\n{TWO}"), TWO),
        (compose("KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=1", BITNAMI), "CFG"),
        (compose(TWO, "example/log", prefix="KAFKA_CFG_"), TWO),
        (compose("KAFKA_PROCESS_ROLES=\nKAFKA_ZOOKEEPER_CONNECT=a:1"), "ZOOKEEPER"),
        (compose() + f"  controller: {{image: {APACHE}}}", TWO),
        (compose().rpartition("  node2")[0], "FACTOR"),
        (compose(more="env_file: missing.env"), "env_file"),
        (compose(more=f"env_file: {SECRET * 50}"), "env_file"),
        (compose(more="extends: node0"), "extends"),
        (client(f"command: {'a' * 2**18}"), "command"),
        (client("command: echo 'a"), "command"),
        (compose() + "include: [a.yml]", "include"),
        (client("command: kafka-topics --create --topic a --replication-factor $$N"), "command"),
        (client("command: kafka-topics --create --topic a --replica-assignment 1"), "command"),
        (client("command: kafka-topics --create --topic a --config flush.messages=1,flush.messages=2"), "command"),
        (compose() + "  shop: {image: a, environment: {SPRING_KAFKA_PRODUCER_ACKS: 1}}", "SPRING"),
        ("services:\n  shop: {image: a, environment: {KAFKA_MIN_INSYNC_REPLICAS: 2}}", "shop"),
        (f'{ENV}A="{SECRET}\n{TWO}', 'A="'),
        (f"{TWO}\nKAFKA_REPLICATION_FACTOR=1", "FACTOR"),
        (f"KAFKA_BOOTSTRAP_SERVERS=a:1\nKAFKA_PASSWORD={SECRET}", "BOOT"),
    ],
    ids=lambda value: value[-16:],
)
def test_a_refusal_names_the_line(text, part):
    assert refusal(text).where.line == line_of(text, part)


def test_two_files_are_not_merged():
    assert (
        refusal(compose(), "services:\n  node0:\n    environment: [KAFKA_MIN_INSYNC_REPLICAS=1]").where.file == "file1"
    )


def test_set_settles_what_the_file_leaves_open():
    text = compose("KAFKA_MIN_INSYNC_REPLICAS=$ISR") + "  shop: {image: a, environment: {KAFKA_ACKS: 1}}"
    assert groups(text, overrides=["min.insync.replicas=2", "acks=all"])[0].settings == USUAL


@pytest.mark.parametrize(
    "text",
    [
        client("entrypoint: [sleep, infinity]"),
        compose() + "  shell:\n    <<: *node\n    environment: [KAFKA_NODE_ID=1]\n    command: kafka-topics --list",
        compose(image=f"registry.example/{APACHE}", more="command: bash -c '/wait.sh && /etc/kafka/docker/run'"),
        compose(f"{TWO}\nKAFKA_CONTROLLER_QUORUM_VOTERS=1@a:1,2@b:1,3@c:1").rpartition("  node2")[0],
        compose(more="deploy: {replicas: 3}").rpartition("  node1")[0],
        compose(image=CONFLUENT, more="volumes: [./a:/etc/kafka/server.properties]"),
    ],
    ids=range(6),
)
def test_what_does_not_change_the_settings(text):
    assert [each.settings for each in groups(text)] == [USUAL]


def test_topics_that_a_service_creates_are_assessed_beside_the_defaults():
    script = """command:
      - |
        kafka-topics.sh --create --topic one \\
          --replication-factor=1 && kafka-topics.sh --list
        # kafka-topics.sh --create --topic old --replication-factor 2
        kafka-topics.sh --topic 'loose' --create --config "min.insync.replicas=1"
    """
    found = {tuple(each.topics): (each.settings.replicas, each.settings.min_isr) for each in groups(client(script))}
    assert found == {(): (3, 2), ("one",): (1, 1), ("loose",): (3, 1)}


@pytest.mark.parametrize(
    ("more", "ephemeral", "assumed"),
    [
        ("volumes: [data:/data]", False, False),
        ("volumes: [data:/var/lib/kafka/data]", False, True),
        ("tmpfs: /data:size=1g", True, False),
        ("volumes: [{type: tmpfs, target: /data/kafka}]", True, False),
        ("tmpfs: [/tmp]", False, True),
    ],
)
def test_where_the_log_is_kept(more, ephemeral, assumed):
    (group,) = groups(compose(f"{TWO}\nKAFKA_LOG_DIRS=/data/kafka", more=more))
    assert (group.settings.ephemeral, "storage" in group.assumed) == (ephemeral, assumed)


@pytest.mark.parametrize(
    "lines",
    [
        TWO,
        "export KAFKA_MIN_INSYNC_REPLICAS = '2' # safe",
        f'{TWO} # safe\n\n  # KAFKA_MIN_INSYNC_REPLICAS=1\nA="\\"\nKAFKA_MIN_INSYNC_REPLICAS=1\n"\nB\nC=',
    ],
)
@pytest.mark.parametrize(("encoding", "newline"), [("utf-8-sig", "\r\n"), ("utf-8", "\n")])
@pytest.mark.parametrize("prefix", ["KAFKA_", "KAFKA_CFG_"])
def test_env_files_as_people_write_them(lines, encoding, newline, prefix):
    text = f"{lines}\n{ENV}".replace("KAFKA_", prefix).replace("\n", newline)
    assert groups(text.encode(encoding))[0].settings == USUAL


def test_a_latin_1_name_in_a_label_is_no_command():
    assert is_harmless_label(decode_text("owner=José".encode("latin-1"), "compose.yaml", errors="replace"))


@pytest.mark.parametrize(
    "command",
    [
        'sh -c "kafka-topics --topic a --replication-factor 1 --create"',
        "sh -c 'kafka-topics --create --topic $$(echo A | tr A a) --replication-factor 1'",
        "sh -c 'out=$$(kafka-topics --create --topic a --replication-factor 1)'",
        "sh -c 'kafka-topics --create --topic a 2>&1 --replication-factor 1'",
        "$$BIN/kafka-topics --bootstrap-server $$HOST --create --topic a --config a=$$B --replication-factor 1",
        '"kafka-topics --create --topic a\\n --replication-factor\\n 1"',
    ],
)
def test_shell_syntax_does_not_hide_a_topic(command):
    assert {each.settings.replicas for each in groups(client(f"command: {command}"))} == {1, 3}


@pytest.mark.parametrize(
    ("text", "noted"),
    [
        (client("command: sh /create-topics.sh"), True),
        (compose(more="command: sh -c '/prepare.sh && /etc/kafka/docker/run'"), True),
        (client("command: /opt/kafka/bin/kafka-topics.sh --list"), False),
    ],
    ids=range(3),
)
def test_a_script_that_is_not_read_is_noted(text, noted):
    assert is_noted(groups(text)[0], text, "command") == noted


@pytest.mark.parametrize(
    ("image", "variable", "more", "ephemeral", "assumed"),
    [
        (APACHE, "A=", "volumes: [disk:/var/lib/kafka/data]", False, True),
        (APACHE, "A=", "volumes: [disk:/tmp/kafka-logs]\n  tmpfs: /tmp", False, False),
        (APACHE, "A=", "volumes: [memory:/tmp/kafka-logs]", True, False),
        (APACHE, "KAFKA_LOG_DIRS=/dev/shm/kafka", "", True, False),
        (APACHE, "KAFKA_LOG_DIRS=/a,/b", "volumes: [disk:/a]", False, True),
        (CONFLUENT, "A=", "volumes: [disk:/var/lib/kafka/data]\n  tmpfs: /tmp", False, False),
        (CONFLUENT, "KAFKA_LOG_DIR=/a", "volumes: [disk:/a]", False, True),
        ("confluentinc/confluent-local", "A=", "volumes: [disk:/var/lib/kafka/data]", False, True),
        (BITNAMI, "A=", "volumes: [disk:/bitnami]", False, False),
        (APACHE, "KAFKA_LOG_DIRS=/var/lib/kafka/data", "volumes: [disk:/var/lib/kafka]", False, True),
        (APACHE, "KAFKA_LOG_DIRS=/var/lib/kafka/other", "volumes: [disk:/var/lib/kafka]", False, False),
        (CONFLUENT, "A=", "tmpfs: /var/lib/kafka", False, True),
        ("apache/kafka-native", "KAFKA_LOG_DIRS=/var/lib/kafka/data", "tmpfs: /var/lib/kafka", True, False),
        (APACHE, "A=", "volumes: [ram:/tmp/kafka-logs]", True, False),
        (APACHE, "A=", "volumes: [bound:/tmp/kafka-logs]", True, False),
        (APACHE, "A=", "volumes: [/dev/shm/a:/tmp/kafka-logs]", True, False),
        (APACHE, "A=", "volumes: [{type: bind, source: /srv/../dev/shm/a, target: /tmp//kafka-logs/}]", True, False),
        (APACHE, "A=", "volumes: [disk:/tmp/kafka-logs]\n  tmpfs: /tmp/kafka-logs/orders-0", True, False),
        (APACHE, "KAFKA_LOG_DIRS=/a/../b", "volumes: [disk:/a]\n  tmpfs: /b", True, False),
        (CONFLUENT, "A=", "tmpfs: /var/lib/kafka/data", True, False),
    ],
)
def test_each_image_has_its_own_log_directory(image, variable, more, ephemeral, assumed):
    volumes = """volumes:
      disk:
      memory: {driver_opts: {type: tmpfs}}
      ram: {driver_opts: {type: ramfs}}
      bound: {driver_opts: {type: none, o: bind, device: /dev/shm/a}}"""
    (group,) = groups(compose(variable, image, more) + volumes)
    assert (group.settings.ephemeral, "storage" in group.assumed) == (ephemeral, assumed)


def test_a_volume_that_nothing_fills_holds_no_configuration():
    text = compose() + "    volumes: [config:/mnt/shared/config]\n"
    assert not unclear_places(text + "volumes: {config: {name: shop_config}}")
    for rest in ("volumes: {config: {external: true}}", "  fill: {volumes: [config:/a]}\nvolumes: {config: }"):
        assert f"file0:{line_of(text, 'volumes')}" in unclear_places(text + rest)

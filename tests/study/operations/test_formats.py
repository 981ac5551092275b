"""`assess` and `disk --config` name a file in another format, and never read it as Java properties."""

from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker.study.operations.assess.groups import grouped
from tidegauge.checker.study.operations.assess.inputs import read_inputs
from tidegauge.checker.study.operations.disk.settings import read_static
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import release

pytestmark = pytest.mark.usefixtures("elsewhere")

SECRET = "hunter2"
SAFE = f"min.insync.replicas=2\ndefault.replication.factor=3\npassword={SECRET}\n"
NESTED = "".join(f"    {line.replace('=', ': ')}\n" for line in SAFE.splitlines())

#: A word of the format's name, the line that shows it, and the file. A properties parser finds safe values in most.
OTHERS = [
    ("YAML", 1, f"topics:\n  orders:\n    replicas: 1\n{NESTED}"),
    ("YAML", 2, f"# topics\n- name: orders\n  config:\n{NESTED}"),
    ("YAML", 1, f"config: |\n    node.id=1\n{NESTED}"),
    ("YAML", 1, "replicas: 1\nmin.insync.replicas: 2\ndefault.replication.factor: 3\n"),
    ("YAML", 2, "min.insync.replicas: 1\n---\nmin.insync.replicas: 2\n"),
    ("YAML", 1, f"Resources:\n  Topic: orders\n  Path: C:\\users\n  Config:\n{NESTED}"),
    ("JSON", 1, f'{{\n  "min.insync.replicas": 2,\n  "password": "{SECRET}"\n}}'),
    ("env file", 1, f"CONNECT_PRODUCER_ACKS=1\nexport PASSWORD={SECRET}\n"),
    ("Helm", 1, f"controller:\n  extraConfig:\n{NESTED}replicaCount: 1\n"),
    ("Helm", 3, f"spec:\n  config:\n    {{{{- if .Values.safe }}}}\n{NESTED}    {{{{- end }}}}\n"),
    ("template", 2, f"node.id=1\n{{% if safe %}}\n{SAFE}{{% endif %}}\n"),
    ("Terraform", 1, f'resource "aws_msk_configuration" "a" {{\n  server_properties = <<END\n{SAFE}END\n}}\n'),
    ("Terraform", 1, f"server_properties = <<END\n{SAFE}END\n"),
    ("Spring", 1, f"spring:\n  kafka:\n    acks: all\n{NESTED}"),
    ("Spring", 1, f"spring.kafka.producer.properties.acks=1\n{SAFE}"),
    ("Connect", 3, "bootstrap.servers=a:1\nlisteners=http://:8083\nkey.converter=a.B\n"),
    ("Connect", 1, '{"name": "a", "config": {"connector.class": "a.B"}}'),
    ("MirrorMaker", 1, f"clusters = a, b\na->b.enabled = true\n{SAFE}"),
    ("Schema Registry", 2, "listeners=http://:8081\nkafkastore.topic=_schemas\n"),
    ("client of Kafka", 1, "listeners=http://:8082\nbootstrap.servers=a:1\n"),
    ("script", 1, f"#!/bin/sh\nnode.id=1\n{SAFE}"),
    ("script", 1, f"cat > server.properties <<END\nnode.id=1\n{SAFE}END\n"),
    ("INI", 1, f"[test]\nmin.insync.replicas=1\n[production]\n{SAFE}"),
    ("HOCON", 1, f"kafka {{\n{SAFE}}}\n"),
    ("XML", 1, f"<config>\n{SAFE}</config>\n"),
    ("Markdown", 2, f"Try this\n```\n{SAFE}```\n"),
    ("log", 1, f"[2026-01-01 10:00:00,000] INFO KafkaConfig values: \n{SAFE}"),
    ("unknown", 1, "import kafka\nkafka.KafkaProducer(\n  acks=1\n)\n"),
]


@pytest.mark.parametrize("read", [lambda file: read_inputs([file]), read_static], ids=["assess", "disk"])
@pytest.mark.parametrize(("name", "line", "text"), OTHERS, ids=[f"{each[0]}-{each[1]}" for each in OTHERS])
def test_another_format_is_named(read, name, line, text):
    Path("file").write_text(text)
    with pytest.raises(UsageError) as raised:
        read(Path("file"))
    assert (name in raised.value.what, raised.value.where.line) == (True, line)
    assert SECRET not in str(raised.value)


@pytest.mark.parametrize(
    "text",
    [
        "default.replication.factor: 3\nmin.insync.replicas: 2\nacks: all\n",
        "default.replication.factor 3\nmin.insync.replicas\t2\n",
        f"  node.id: 1\nadvertised.listeners:\n  {SAFE}",
        f"node.id={{{{ id }}}}\nlog.dirs=${{DATA}}\n{SAFE}",
        f"node.id=1\nKAFKA_HEAP_OPTS=-Xmx1G\nSocket Server Settings\n-----\n{SAFE}",
        f'sasl.jaas.config=a.Module required \\\n  user: \\\n    name: "a" \\\n  {{\n{SAFE}',
        f'# spec:\n#   kafka:\n! resource "a" {{\n{SAFE}',
        f"[kafka]\nnode.id=1\n{SAFE}",
        f"broker.id=1\nlisteners=A://:1\nbootstrap.servers=a:1\nplugin.path=/a\n{SAFE}",
    ],
)
def test_unusual_java_properties_are_read(text):
    Path("file.yaml").write_text(text)
    (group,) = grouped(read_inputs([Path("file.yaml")]), {}, release("4.3"))
    assert (group.settings.replicas, group.settings.min_isr) == (3, 2)
    assert read_static(Path("file.yaml")).settings["min.insync.replicas"].integer() == 2


@pytest.mark.parametrize("text", ["", OTHERS[0][2]])
def test_a_refusal_ends_with_commands_that_work_for_any_cluster(text):
    Path("file").write_text(text)
    ended = tidegauge("assess", "file", "--kafka", "4.3")
    programs = [line.split()[0] for line in ended.err.splitlines() if line.startswith("  ")]
    assert ended.code == 2
    assert {"kafka-topics.sh", "kafka-configs.sh", "tidegauge", "--set"} <= set(programs)

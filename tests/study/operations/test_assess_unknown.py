"""What `assess` does not know stops `--require`, even where nothing in it names Kafka."""

import base64
import json
import os
from pathlib import Path

import pytest
from operator_files import (
    APACHE,
    BITNAMI,
    CONFLUENT,
    ENV,
    KAFKA,
    TWO,
    client,
    compose,
    groups,
    is_noted,
    line_of,
    pool,
    topic,
    unclear_places,
)

from tidegauge.checker.study.operations.assess.inputs import read_inputs

pytestmark = pytest.mark.usefixtures("elsewhere")

CREATE = "kafka-topics --create --topic"
NODE = "node.id=1\ndefault.replication.factor=3\n"
ALL = "All configs for broker 1 are:\n  confluent.a=1 sensitive=false synonyms="
SECRET = f"kind: Secret, apiVersion: v1, data: {{a: {base64.b64encode(b'acks=1').decode()}}}"


def service(definition, name="shop"):
    return f"{compose()}  {name}: {{{definition}}}\n"


def variable(text, **options):
    return compose(f"{TWO}\n{text}", **options)


def script(text, more=""):
    return client(f"command: [sh, -c, {json.dumps(text)}]\n    {more}")


def annotated(annotation):
    return KAFKA + topic().replace("  labels", f"  annotations: {{{annotation}}}\n  labels")


#: The note is on the first line with the second part.
UNKNOWN = [
    *(
        (service(text), "shop")
        for text in (
            "image: python, command: python /a/b.py, volumes: [./a:/a]",
            "image: python, command: [python, -c, 'exec(bytes.fromhex(\"00\"))']",
            "image: alpine, command: [sh, -c, 'echo YQ== | base64 -d | sh']",
            "image: alpine, command: [sh, -c, $$ORDERS]",
            "image: timberio/vector, volumes: [./a.toml:/etc/vector/vector.toml]",
            "image: a, configs: [a]",
            "image: a, pid: host",
            "image: a, volumes: [/src/web:/a]",
            "image: a, future_key: 1",
            "image: a, labels: [job=run it]",
            "image: a, annotations: [job=run it]",
            "image: a, deploy: {labels: [job=run it]}",
            "image: a, command: echo, volumes: [./a.yml:/a.yml]",
            "image: prometheus-tuner, volumes: [./a.yml:/a.yml]",
            "image: postgres, entrypoint: [sh, /a]",
            "build: ., volumes: [/var/lib/docker:/a]",
            "build: ., volumes: [/var/run:/a]",
            "build: ., volumes: ['/:/a']",
            f"build: ., image: '{APACHE}'",
            "image: cp-kafka-connect, command: sh -c 'export CONNECT_PRODUCER_ACKS=1; /etc/confluent/docker/run'",
        )
    ),
    *(
        (script(text), "command")
        for text in (
            f"a='b --replica-assignment 1'; {CREATE} $$a",
            f"for a in 'b --replica-assignment 1'; do {CREATE} $$a; done",
            f"{CREATE} ${{A:-b --replica-assignment 1}}",
            f"{CREATE} $$(cat /a)",
            f"{CREATE} {{a,--replica-assignment=1}}",
            f"a=1,min.insync; {CREATE} a --config retention.ms=$$a.replicas=1",
            "echo a > /opt/kafka/bin/kafka-run-class.sh; kafka-topics --list",
            "PATH=/a kafka-topics --list",
            "KAFKA_OPTS=-javaagent:/a.jar kafka-topics --list",
            "/opt/a/bin/kafka-topics.sh --list",
            "kafka-cluster unregister --id 1",
            "kafka-metadata-quorum remove-controller",
            "cat /a | nc node0 9092",
            "cat /a > /dev/tcp/node0/9092",
            "cat /a | cat > /dev/tcp/node0/9092",
            "(cat /a) > /dev/tcp/node0/9092",
            "echo > /dev/tcp/node0/9092 a",
            "printf a > /dev/tcp/node0/9092",
            "exec 3<>/dev/tcp/node0/9092; cat /a > /dev/fd/3",
            "exec 3<>/dev/tcp/node0/9092; cat /a >&3",
        )
    ),
    (script("cd /a; ./kafka-topics.sh --list", "volumes: [./a:/a]"), "command"),
    (script(f"{CREATE} $$A", "environment: {A: b --replica-assignment 1}"), "{A:"),
    (script("echo", "environment: {BASH_ENV: /a}"), "BASH_ENV"),
    (compose(more="post_start: [{command: echo, environment: [BASH_ENV=/a]}]"), "post_start"),
    (compose(more="x-develop: {watch: []}"), "x-develop"),
    (compose(more="volumes: [/mnt/ramdisk/a:/tmp/kafka-logs]"), "volumes"),
    (compose(more="volumes: [../../../tmp/a:/tmp/kafka-logs]"), "volumes"),
    (compose(more="volumes: [./a:/tmp/kafka-logs/bootstrap.checkpoint]"), "volumes"),
    (variable("CLUSTER_ID=a --release-version 3.9", image=CONFLUENT), "CLUSTER_ID"),
    (variable("LOG_DIR=/a kafka.Kafka /a.properties"), "LOG_DIR"),
    (variable("KAFKA_CFG_NUM_PARTITIONS=1\\nlog.dirs=/dev/shm", image=BITNAMI), "NUM_"),
    (variable("KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE=/a", image=BITNAMI), "_FILE"),
    (variable("KAFKA_UNSTABLE_FEATURE_VERSIONS_ENABLE=true"), "UNSTABLE"),
    (variable("KAFKA_MIN_INSYNC_KAFKA_REPLICAS=1"), "INSYNC_KAFKA"),
    (variable("KAFKA_REST_PRODUCER_ACKS=1", image="confluentinc/confluent-local:8.1.0"), "REST"),
    (variable("KAFKA_OPTS=-XX:SharedArchiveFile=/a"), "OPTS"),
    (f"{ENV}KAFKA_REST_TOPIC_REPLICATION_FACTOR=1", "REST"),
    (f"{NODE}elasticstream.enable=true", "elastic"),
    (f"{NODE}log.dirs=${{env:LOGS}}", "log.dirs"),
    (f"{NODE}log.dirs=/mnt/ramdisk", "log.dirs"),
    ("bootstrap.servers=a:1\ntopic.min.insync.replicas=2", "topic"),
    ("bootstrap.servers=a:1\ncamel.component.kafka.request-required-acks=1", "camel"),
    ("Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: diskless.enable=true", "Topic"),
    ("All configs for broker 1 are:\n  metadata.log.dir=/dev/shm sensitive=false synonyms={}", "metadata"),
    (annotated("kapp.k14s.io/noop: ''"), "annotations"),
    ("Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: confluent.a=1", "Topic"),
    ("Dynamic configs for broker 1 are:\n  confluent.a=1 sensitive=false synonyms={}", "confluent"),
    (f"{ALL}{{STATIC_BROKER_CONFIG:confluent.a=1, DEFAULT_CONFIG:confluent.a=0}}", "confluent"),
    *(
        (variable(f"KAFKA_OPTS={option}/opt/kafka/config/server.properties"), "OPTS")
        for option in ("-Xlog:gc:file=", "-Xlog:gc:", "-Xloggc:", "-XX:ErrorFile=")
    ),
    (KAFKA + topic("config: {diskless.enable: true}"), "diskless"),
    (f"{KAFKA}  cruiseControl: {{image: a}}", "cruise"),
    (f"{KAFKA}  cruiseControl: {{config: {{self.healing.target.topic.replication.factor: 1}}}}", "cruise"),
    (f"{KAFKA}  cruiseControl: {{template: {{cruiseControlContainer: {{env: [{{name: CLASSPATH}}]}}}}}}", "cruise"),
    (KAFKA.replace("{}", "{}, template: {pod: {metadata: {annotations: {a.io/inject: b}}}}"), "entity"),
    ("min.insync.replicas=2\nelasticstream.enable=true", "elastic"),
    (f"{KAFKA}    brokerRackInitImage: a", "Rack"),
    (f'{KAFKA}    authorization: {{superUsers: ["a\\nlog.dirs=/tmp"]}}', "authorization"),
    (f"{KAFKA}    template: {{pod: {{initContainers: []}}}}", "template"),
    (f"{KAFKA}    template: {{initContainer: {{env: [{{name: BASH_ENV, value: /a}}]}}}}", "template"),
    (KAFKA + pool("{type: persistent-claim, selector: {medium: tmpfs}}"), "selector"),
    (f"{KAFKA}---\n{{{SECRET}}}", "Secret"),
    (f"{KAFKA}---\n{{apiVersion: serving.knative.dev/v1, kind: Service, spec: {{}}}}", "knative"),
    (f"{KAFKA}---\n{{apiVersion: a/v1, kind: TaskList, spec: {{}}}}", "TaskList"),
    (f"{KAFKA}---\n{{apiVersion: v1, kind: Pod, metadata: {{name: a}}}}", "Pod"),
    (variable("KAFKA_CONTROLLED_SHUTDOWN_ENABLE=false"), "SHUTDOWN"),
    ("All configs for broker 1 are:\n  controlled.shutdown.enable=false sensitive=false synonyms={}", "shutdown"),
    (compose(more="stop_grace_period: 0s"), "grace"),
    (KAFKA + pool() + "  template: {pod: {terminationGracePeriodSeconds: 0}}", "Grace"),
    (service("image: a, environment: {KAFKA_WARNINGS_DURABILITY: leader}"), "shop"),
]

ORDINARY = [
    variable("KAFKA_CONTROLLED_SHUTDOWN_ENABLE=true", more="stop_grace_period: 0m30s"),
    variable("KAFKA_OPTS=-Xloggc:/a/gc.log.%t -Xlog:gc:file=/a/b.txt -XX:ErrorFile=/dev/null"),
    *(
        service(text)
        for text in (
            "image: node, command: [sh, -c, 'npm ci && npm start --port ${A:-80}'], volumes: [./web:/app, /app/a]",
            "image: minio/minio, command: 'server /data --console-address :9001', volumes: [a:/data]",
            "image: redis, command: redis-server --save 20 1",
            "build: ., environment: {KAFKAJS_NO_PARTITIONER_WARNING: 1}",
            "image: postgres, command: postgres -c wal_level=logical, volumes: [./a.sql:/docker-entrypoint-initdb.d/a]",
            "image: nginx, command: [nginx, -g, 'daemon off;'], volumes: [./a.conf:/etc/nginx/nginx.conf]",
            "build: ., command: ./start.sh, environment: {DEBUG: 1, DATABASE_URL: 'postgres://a/b'}",
        )
    ),
    script("echo a=b > /tmp/a; cat /tmp/a >> /etc/kafka/client.properties 2>/dev/null; echo > /dev/tcp/a/1"),
    service("image: flyway/flyway, command: migrate", name="db-init"),
    script(f'for a in $$(seq 3); do {CREATE} a$$a; done; {CREATE} "$$B"', "environment: {B: b}"),
    script("cd /opt/kafka/bin; nc -w 1 -z a 1 && ./kafka-metadata-quorum.sh --bootstrap-server a:1 describe --status"),
    f"{ENV}KAFKA_REST_TOPIC_REPLICATION_FACTOR=3",
    f"{NODE}unclean.leader.election.interval.ms=1\nshare.coordinator.state.topic.min.isr=1",
    "bootstrap.servers=a:1\nshop.name=a",
    f"{ALL}{{DEFAULT_CONFIG:confluent.a=1}}",
    variable("KAFKA_OPTS=-Xlog:gc*:file=/a/gc.log:time,tags:filecount=9 -Xlog:gc::time -Xlog:disable -Xloggc:/a/b.log"),
    *(
        compose(more=f"healthcheck: {{test: [CMD, bash, -c, '{text}']}}")
        for text in (
            "</dev/tcp/a/1",
            'printf "" > "/dev/tcp/a/1" >/dev/null 2>&1',
            "echo a > /proc/1/fd/1; echo b > /dev/fd/2",
            "exec 6<>/dev/tcp/a/1 || exit 1",
            "until (echo > /dev/tcp/$$A/1) 2>/dev/null; do sleep 1; done",
            'timeout 1 bash -c "cat < /dev/null > /dev/tcp/a/1" >&2',
        )
    ),
    "All configs for broker-logger 1 are:\n  root=INFO sensitive=false synonyms={}",
    annotated("example.com/owner: a, kubectl.kubernetes.io/last-applied-configuration: '{}'"),
    f"{KAFKA}    template: {{pod: {{volumes: [{{name: a, secret: {{}}}}]}}}}",
    f"{KAFKA}---\n{{apiVersion: monitoring.coreos.com/v1, kind: PodMonitor, spec: {{}}}}",
    f"{KAFKA}---\n{{apiVersion: v1, kind: List, items: []}}",
]

ASSUMED = [
    (compose(more="stop_grace_period: 1s"), "grace"),
    (compose(image=f"{APACHE}-patched"), "patched"),
    (f"{KAFKA}    authorization: {{type: custom, authorizerClass: a.B}}", "authorization"),
    (compose(image=f"example.com/{APACHE}"), "example"),
    (compose(more="volumes: [/srv/a:/tmp/kafka-logs]"), "volumes"),
    (variable("KAFKA_BROKER_RACK=${RACK}"), "node0"),
    (variable("KAFKA_OPTS=-javaagent:/jmx.jar"), "OPTS"),
    *((f"{compose()}    {each}", each) for each in ("profiles: [a]", "scale: 0", "deploy: {replicas: 0}")),
    (script("a=1,min.insync; b=.replicas=1; kafka-configs --alter --topic a --add-config c=$$a$$b"), "command"),
    (script(f"{CREATE} a --config retention.ms=$$A"), "command"),
    (f"{NODE}metric.reporters=org.apache.kafka.A,com.example.B", "metric"),
    (KAFKA + pool("{type: persistent-claim, selector: {a: b}}"), "selector"),
]


@pytest.mark.parametrize(("text", "part"), UNKNOWN, ids=range(len(UNKNOWN)))
def test_what_is_not_listed_is_unclear(text, part):
    assert f"file0:{line_of(text, part)}" in unclear_places(text)


@pytest.mark.parametrize("text", ORDINARY, ids=range(len(ORDINARY)))
def test_ordinary_input_is_not(text):
    assert not unclear_places(text)


@pytest.mark.parametrize(("text", "part"), ASSUMED, ids=range(len(ASSUMED)))
def test_what_no_file_shows_is_noted(text, part):
    assert (is_noted(groups(text)[0], text, part), unclear_places(text)) == (True, set())


def test_one_note_names_every_service_whose_program_is_not_read():
    images = ["image: a", "build: .", "image: postgres", "image: kafka-ui", "image: cp-kafka-connect"]
    text = script("kafka-topics --list") + "\n" + "".join(f"  app{n}: {{{each}}}\n" for n, each in enumerate(images))
    (note,) = (each for each in groups(text)[0].notes if "app" in each)
    assert (note.rpartition(": ")[2], unclear_places(text)) == ("app0, app1, app2, app3, app4.", set())


@pytest.mark.parametrize(
    ("value", "places"), [("a", set()), ('"a\\nlog.dirs=/b"', {".env:2"}), ("a --release-version 3.9", {".env:2"})]
)
def test_a_variable_from_dotenv_is_one_value(value, places):
    Path(".env").write_text(f"UNUSED=a --b\nID={value}")
    assert unclear_places(variable("CLUSTER_ID=${ID}")) == places


def test_every_setting_of_a_real_broker_is_known():
    lines = (Path(__file__).parents[2] / "data/assess/configs-broker1-all.txt").read_text().splitlines()[1:]
    names = [each.split("=")[0].strip() for each in lines]
    others = [each for each in names if each.count(".") > 3 or not each.startswith(("min.", "unclean.", "default."))]
    text = NODE + "".join(f"{each}=1\n" for each in others if not each.endswith(("process.roles", "messages")))
    assert (len(others) > 300, unclear_places(text)) == (True, set())


@pytest.mark.parametrize(("numbers", "is_unclear"), [("012", False), ("01", True), ("011", True), ("", False)])
def test_every_partition_must_be_listed(numbers, is_unclear):
    text = "Topic: a PartitionCount: 3 ReplicationFactor: 3 Configs:\n"
    text += "".join(f"Topic: a Partition: {n} Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n" for n in numbers)
    assert unclear_places(text) == ({"file0:1"} if is_unclear else set())
    assert is_noted(groups(text)[0], text, "Topic") == (numbers != "012")


@pytest.mark.parametrize(
    ("text", "noted", "unclear"),
    [
        ("resources: [a/b/kafka.yaml]\npatches: [a]", True, True),
        ("resources: [a/b/kafka.yaml]", True, False),
        ("resources: [c/kafka.yaml]\npatches: [a]", False, False),
        ("resources: [./a/b/kafka.yaml]\npatches: [a]", True, True),
        ("resources: [c/a/b/kafka.yaml, a/b/kafka.yaml.old]  # a/b/kafka.yaml\npatches: [a]", False, False),
        ("- a/b/kafka.yaml", True, True),
        ("{kind: Kafka, resources: [a/b/kafka.yaml]}", True, True),
    ],
)
def test_a_kustomization_in_a_folder_above_counts_if_it_lists_the_file(text, noted, unclear):
    Path("a/b").mkdir(parents=True)
    Path("a/b/kafka.yaml").write_text(KAFKA)
    Path("kustomization.yaml").write_text(text)
    found = read_inputs([Path("a/b/kafka.yaml")])
    places = [[each.partition(": ")[0] for each in found.notes(only_unclear=only)] for only in (False, True)]
    assert places == [["kustomization.yaml:1"] * noted, ["kustomization.yaml:1"] * unclear]


@pytest.mark.parametrize(("base", "places"), [("file0", {"../kustomization.yaml:1"}), ("other", set())])
def test_an_overlay_above_counts_if_its_base_lists_the_file(monkeypatch, base, places):
    Path("kustomization.yaml").write_text("resources: [base/]\npatches: [a]")
    Path("base").mkdir()
    monkeypatch.chdir("base")
    Path("kustomization.yaml").write_text(f"resources: [{base}]")
    assert unclear_places(KAFKA) == places


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("", ""),
        ("NODE_ID=2", "NODE_ID=1"),
        ("d2:", "d1:"),
        ("2, CLUSTER_ID=a", "2"),
        ("2, CLUSTER_ID=a", "2, CLUSTER_ID=b"),
    ],
)
def test_a_node_that_cannot_join_the_others_is_noted(old, new):
    node = "  n#: {image: IMAGE, volumes: ['d#:/tmp/kafka-logs'], environment: [KAFKA_NODE_ID=#, CLUSTER_ID=a]}\n"
    text = "services:\n" + "".join(node.replace("#", n) for n in "012").replace("IMAGE", APACHE).replace(old, new)
    (group,) = groups(text)
    assert [is_noted(group, text, f"n{n}:") for n in "012"] == [False, False, bool(old)]


def test_a_closed_folder_above_stops_nothing(monkeypatch):
    def stat(path, real=os.stat, **options):
        if str(path).startswith(".."):
            raise PermissionError(path)
        return real(path, **options)

    monkeypatch.setattr(os, "stat", stat)
    assert not unclear_places(KAFKA)

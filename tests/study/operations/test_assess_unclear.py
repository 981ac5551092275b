"""`assess --require` passes only on what it understood."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from operator_files import (
    BITNAMI,
    CONFLUENT,
    ENV,
    EPHEMERAL,
    KAFKA,
    TWO,
    client,
    compose,
    groups,
    is_noted,
    line_of,
    pool,
    resource,
    topic,
    unclear_places,
)

from tidegauge.checker.study.operations.assess.inputs import read_inputs

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.parametrize(
    ("image", "scenario", "code", "verdict"),
    [
        ("apache/kafka", "elections", 0, "holds"),
        ("example/kafka", "elections", 2, "inconclusive"),
        ("example/kafka", "power-loss", 1, "violated"),
    ],
)
def test_unclear_input_stops_a_pass_and_hides_no_loss(image, scenario, code, verdict):
    Path("a.yaml").write_text(f"services:\n  kafka:\n    image: {image}\n    environment: [KAFKA_NODE_ID=1]")
    options = f"--kafka 4.3 --quick --require {scenario} --workers 1 --json out.json --quiet"
    ended = tidegauge("assess", "a.yaml", *options.split())
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    assert (ended.code, document["exit_code"], document["required"]) == (code, code, {scenario: verdict})
    assert ("a.yaml:3" in ended.err) == (code == 2)


def node(more, **options):
    return compose(more=more, **options)


def variable(text, **options):
    return compose(f"{TWO}\n{text}", **options)


def service(definition, name="shop"):
    return f"{compose()}  {name}: {{{definition}}}\n"


def registry(factor):
    return f"image: cp-schema-registry, environment: [SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR={factor}]"


def log_on(volume):
    return node("volumes: [a:/tmp/kafka-logs]") + f"volumes: {{a: {volume}}}"


def script(text):
    return client(f"command: [sh, -c, {json.dumps(text)}]")


def with_metadata(text, line):
    return text.replace("  labels", f"  {line}\n  labels")


def kafka_status(*conditions, more=""):
    return f"{KAFKA}status:\n  conditions: [{', '.join(conditions)}]\n  {more}\n"


READY = "{type: Ready, status: 'True'}"
DELETE = "strimzi.io/delete-pod-and-pvc: 'true'"
CREATE = "kafka-topics --create --topic a"
PRODUCE = "command: kafka-console-producer --topic a"
CLEANER = "  shop: {image: a, command: rm -r /a, volumes: [p_a:/a]}\n"
IN_PROJECT = node("volumes: [./b/c:/tmp/kafka-logs]")


def config_map(data, kind="ConfigMap", key="data"):
    return f"{KAFKA}---\n{{apiVersion: v1, kind: {kind}, {key}: {{{data}}}}}"


#: The note is on the first line with the second part.
UNCLEAR = [
    (node("volumes: [./a:/mnt/shared/config/:ro]"), "volumes"),
    (node("volumes: [./a:/mnt/shared]"), "volumes"),
    (node("volumes: [./a:/data/../opt/kafka/bin/kafka-run-class.sh]"), "volumes"),
    (node("volumes: [./a:/docker-entrypoint-initdb.d]", image=BITNAMI), "volumes"),
    (node("volumes: [./a:/etc/confluent/docker/kafka.properties.template]", image=CONFLUENT), "volumes"),
    (node("volumes: ['./a:${TARGET:-/a}']"), "volumes"),
    (node("configs: [{source: a, target: /opt/kafka/config/server.properties}]"), "configs"),
    (node("secrets: [{source: a, target: /mnt/shared/config/server.properties}]"), "secrets"),
    (node("volumes: ['${DATA}:/tmp/kafka-logs']"), "volumes"),
    (node("volumes: [/tmp/a:/tmp/kafka-logs]"), "volumes"),
    (node("volumes: [{type: cluster, source: a, target: /tmp/kafka-logs}]"), "volumes"),
    (log_on("{driver: zram}"), "volumes"),
    (log_on("{external: true}"), "volumes"),
    (log_on("{driver_opts: {type: nfs, o: async}}"), "volumes"),
    (variable("KAFKA_METADATA_LOG_DIR=/a", more="tmpfs: /a"), "tmpfs"),
    (variable("KAFKA_PROCESS_ROLES=controller", more="tmpfs: /tmp"), "tmpfs"),
    (compose() + "    volumes: [a:/mnt/shared/config]\nvolumes: {a: {name: filled}}", "volumes"),
    (client("command: kafka-topics --list\n    volumes: [./a:/opt/kafka/bin]"), "volumes"),
    (compose() + "configs: {a: {content: acks=1}}", "configs"),
    (node("volumes_from: [other]"), "volumes_from"),
    (node("pre_start:\n    - image: a"), "pre_start"),
    (node("command: kafka-server-start.sh /a.properties"), "command"),
    (node("entrypoint: /start.sh"), "entrypoint"),
    (node("entrypoint: /opt/bitnami/scripts/kafka/run.sh", image=BITNAMI), "entrypoint"),
    (node("command: /etc/kafka/docker/run KAFKA_LOG_DIRS=/dev/shm"), "command"),
    (node("command: sh -c 'KAFKA_LOG_DIRS=/dev/shm /etc/kafka/docker/run'"), "command"),
    (node("command: sh -c 'cat /a >> /etc/kafka/docker/configure; /etc/kafka/docker/run'"), "command"),
    (node("command: sh -c 'wait.sh && /etc/kafka/docker/run'"), "command"),
    (node("healthcheck: {test: [CMD, /check]}"), "healthcheck"),
    (node("pre_stop: [{command: rm -r /tmp/kafka-logs}]"), "pre_stop"),
    (node("env_file: [{path: local.env, required: false}]"), "env_file"),
    (variable("KAFKA_OPTS=-Xmx1g kafka.Kafka /a.properties"), "OPTS"),
    (variable("JAVA_TOOL_OPTIONS=-javaagent:/a.jar"), "JAVA"),
    (variable("KAFKA_JMX_PORT=1 @/a"), "JMX"),
    (variable("LD_PRELOAD=libeatmydata.so"), "LD_"),
    (variable("${MORE}"), "MORE"),
    (variable("KAFKA_MOUNTED_CONF_DIR=/a", image=BITNAMI), "MOUNTED"),
    (variable("KAFKA_NODE_ID_COMMAND=/a", image=BITNAMI), "COMMAND"),
    (variable("KAFKA_CONFLUENT_LOG_PLACEMENT_CONSTRAINTS=a", image=CONFLUENT), "PLACEMENT"),
    (variable("KAFKA_LOG_DIRS=${LOGS}"), "LOGS"),
    (variable('"KAFKA_BROKER_RACK=a\\nunclean.leader.election.enable=true"'), "RACK"),
    (variable("KAFKA_BROKER_RACK=a\\"), "RACK"),
    *(
        (script(text), "command")
        for text in (
            "kafka-features.sh downgrade --feature eligible.leader.replicas.version=0",
            "kafka-storage format --release-version 3.9",
            "kafka-reassign-partitions --execute --reassignment-json-file /a",
            "kafka-leader-election --election-type unclean",
            "kafka-configs --alter --add-config min.insync.re''plicas=1",
            "kafka-configs --alter --topic a --add-config-file /a",
            "kafka-configs --alter --topic a --add-config a=1,${CONFIG}",
            "kafka-console-producer --topic a --request-required-acks 1",
            "kafka-console-producer --topic a --command-config /a",
            f"{CREATE} --replication-f 1",
            f"{CREATE} -replication-factor 1",
            f"{CREATE} --config $$CONFIG",
            f"{CREATE} $$OPTIONS",
            f"{CREATE}\n --replication-factor 3",
            f"for a in 'a --replication-factor 1'; do {CREATE}$$a; done",
            "echo a#b; /a",
            "echo a # b \\\n/a",
            'echo "$$(echo $$(/a))"',
            "cat /a | sh",
            "curl -X POST http://rest/topics",
            "echo 'a",
        )
    ),
    (service("image: redpandadata/redpanda, command: topic create a -r 1"), "shop"),
    (service("image: example/kafka-gitops"), "shop"),
    (service("image: python, command: python -m admin node0:1"), "shop"),
    (service("image: bash, command: /a.sh, depends_on: {node0: {}}"), "shop"),
    (service("build: ., depends_on: [node0]", name="create-topics"), "create-topics"),
    (service("image: a, environment: {JAVA_OPTS: -Dproducer.acks=1}"), "shop"),
    (service("image: a, environment: {TOPIC_REPLICATION_FACTOR: 1}"), "shop"),
    (node("volumes: [./a/b:/tmp/kafka-logs]") + "  shop: {image: a, command: rm -r /a/b, volumes: [./a:/a]}", "shop"),
    (compose() + "overrides:\n  a: b", "overrides"),
    (f"{ENV}CLASSPATH=/a", "CLASSPATH"),
    (f'{ENV}KAFKA_BROKER_RACK="a\\nmin.insync.replicas=1"', "RACK"),
    ("node.id=1\nlog.dirs=/a,/dev/shm/b", "log.dirs"),
    ("node.id=1\nconfluent.log.placement.constraints={}", "confluent"),
    ("All configs for broker 1 are:\n  log.dirs=/dev/shm/a sensitive=false synonyms={}", "log.dirs"),
    (f"{KAFKA}    image: example/kafka\n", "image"),
    (f"{KAFKA}    configFrom:\n      name: a\n", "configFrom"),
    (f"{KAFKA}      ${{NAME}}: 1\n", "NAME"),
    (f"{KAFKA}    template: {{kafkaContainer: {{env: [{{name: KAFKA_HOME, value: /mnt}}]}}}}\n", "template"),
    (f"{KAFKA}    template: {{kafkaContainer: {{volumeMounts: [{{mountPath: /mnt/../var}}]}}}}\n", "template"),
    (f"{KAFKA}    jvmOptions: {{-XX: {{VMOptionsFile: /mnt/a}}}}\n", "jvmOptions"),
    (f"{KAFKA}    jvmOptions: {{javaSystemProperties: [{{name: user.a, value: b c}}]}}\n", "jvmOptions"),
    (KAFKA.replace("topicOperator: {}", "topicOperator: {image: a}"), "image"),
    (kafka_status(READY, "{type: Warning, reason: KafkaStorage}"), "conditions"),
    (kafka_status(READY, "{type: Warning, reason: KafkaMinInsyncReplicas}"), "conditions"),
    (kafka_status("{type: Ready, status: 'False'}"), "conditions"),
    (kafka_status("{type: ReconciliationPaused, status: 'True'}"), "conditions"),
    (kafka_status(READY, more="kafkaNodePools: [{name: a}, {name: b}]") + pool(), "kafkaNodePools"),
    (KAFKA + pool("{type: persistent-claim, medium: Memory}"), "medium"),
    (KAFKA + topic() + f"status: {{conditions: [{READY}], replicasChange: {{state: ongoing}}}}", "status"),
    (KAFKA + with_metadata(topic(), "generation: 2") + "status: {observedGeneration: 1}", "status"),
    *(
        (KAFKA + with_metadata(topic(), line), line)
        for line in (
            "generation: 1",
            "deletionTimestamp: now",
            "annotations: {strimzi.io/managed: 'false'}",
            "annotations: {strimzi.io/pause-reconciliation: 'True'}",
            "annotations: {argocd.argoproj.io/hook: Skip}",
        )
    ),
    (KAFKA + topic().replace("strimzi.io/cluster", "cluster"), "name: orders"),
    (KAFKA.replace("shop", "shop\n  namespace: a") + with_metadata(topic(), "namespace: b"), "name: orders"),
    (KAFKA + pool(roles="broker") + pool(EPHEMERAL, "controller"), "ephemeral"),
    (KAFKA + pool("{type: persistent-claim, class: ramdisk}"), "ramdisk"),
    (f"{KAFKA}    metadataVersion: ${{VERSION}}\n", "metadataVersion"),
    (f'{KAFKA}    authorization: {{superUsers: ["a\\nunclean.leader.election.enable=true"]}}\n', "authorization"),
    (KAFKA + resource("KafkaBridge", "a", "producer: {config: {acks: 1}}"), "acks"),
    (f"{KAFKA}---\n{{apiVersion: batch/v1, kind: Job, spec: {{}}}}", "Job"),
    (variable("KAFKA_EXTRA_FLAGS=--override=log.dirs=/dev/shm", image=BITNAMI), "EXTRA"),
    (node("deploy: {placement: {constraints: [node.hostname == a]}}"), "deploy"),
    (node("deploy: {update_config: {delay: 1m}}\n  volumes: [./a:/tmp/kafka-logs]"), "deploy"),
    (service("build: {dockerfile_inline: CMD kafka-features.sh downgrade}"), "shop"),
    (service("build: {args: [PRODUCER_ACKS=1]}"), "shop"),
    (service("image: a, volumes: [./controller-1.properties:/a]"), "shop"),
    (f"{KAFKA}    template: {{pod: {{metadata: {{annotations: {{{DELETE}}}}}}}}}\n", "template"),
    (KAFKA + pool() + f"  template: {{pod: {{metadata: {{annotations: {{{DELETE}}}}}}}}}\n", "template"),
    (script("timeout 5 /a"), "command"),
    (variable("KAFKA_KAFKA_MIN_INSYNC_REPLICAS=1"), "KAFKA_KAFKA"),
    (node("labels: {ofelia.job-exec.a.command: kafka-leader-election --election-type unclean}"), "labels"),
    (service("image: hashicorp/terraform, command: apply, depends_on: [node0]"), "shop"),
    (service("image: a, environment: {KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 1}"), "shop"),
    (service("image: a, environment: {TOPIC_MIN_ISR: 1}"), "shop"),
    *(
        (service(f"depends_on: [node0], {text}"), "shop")
        for text in (
            "image: a, environment: {TOPICS: 'orders:6:1'}",
            "image: a, environment: {KAFKA_DURABILITY: leader}",
            "image: a, environment: {RF: 1}",
            "image: a, environment: {PLAN: 'replicas=1'}",
            "image: a, command: serve -r 1",
            "image: a, volumes: [./application.yml:/application.yml]",
            "image: a, volumes: [./a:/a]",
            "image: a, configs: [a]",
            "image: a, labels: [job=run it]",
            "image: a, use_api_socket: true",
            "image: a, command: serve -r1",
            "image: a, label_file: a",
            "image: a, secrets: [{source: a, target: producer.properties}]",
            "image: a, volumes: [./data:/app/config]",
            "image: orders-rest-api, environment: {TOPICS: 'orders:6:1'}",
            *(f"image: shop-{word}, volumes: [./a.yml:/a.yml]" for word in ("ui", "console", "exporter", "registry")),
            "build: ., volumes: [./config:/app/config]",
            "image: cp-kafka-connect, command: /etc/confluent/docker/run, volumes: [./a.properties:/a.properties]",
        )
    ),
    (service("image: alpine, command: sh /a.sh"), "shop"),
    (service("image: a, volumes: [/var/run/docker.sock:/var/run/docker.sock]"), "shop"),
    (service("image: a, command: post api") + "  api: {image: cp-kafka-rest}", "shop"),
    (node("labels: {ofelia.job-exec.a.command: /tune}"), "labels"),
    (node("deploy: {placement: {constraints: [node.labels.zone == a]}}\n  volumes: [./a:/tmp/kafka-logs]"), "deploy"),
    (variable("KAFKA_MIN_KAFKA_INSYNC_REPLICAS=1"), "MIN_KAFKA"),
    (variable("KAFKA_KAFKA_METADATA_LOG_DIR=/dev/shm"), "KAFKA_KAFKA"),
    ("node.id=1\nlog.dirs=/a, /tmp/b", "log.dirs"),
    (KAFKA + pool("{type: persistent-claim, class: local-mem}"), "local-mem"),
    (service(registry(1)), "shop"),
    (service("image: a, configs: [b]") + "configs: {b: {content: 'output: kafka'}}", "shop"),
    (service("image: a, use_api_socket: true"), "shop"),
    (service("image: a, environment: {CRUISE_CONTROL_SELF_HEALING_TARGET_TOPIC_REPLICATION_FACTOR: 1}"), "shop"),
    (node("networks: {a: {aliases: [bus]}}") + "  shop: {image: a, command: create bus}", "shop"),
    (node("volumes: [./b/c:/tmp/kafka-logs]") + "  shop: {image: a, command: rm -r /a/b, volumes: [.:/a]}", "shop"),
    (variable("KAFKA_LOG_DIRS=/a, b", more="working_dir: /c\n  tmpfs: /c"), "LOG_DIRS"),
    (variable("KAFKA_METADATA_LOG_DIR=a"), "METADATA"),
    *(
        (node("volumes: [a:/tmp/kafka-logs]") + f"{CLEANER}volumes: {{{text}}}", "shop")
        for text in ("p_a: {external: true}", "p_a: {external: {name: q_a}}", "a: {name: b}, p_a: {name: b}")
    ),
    *(
        (service(f"image: '{image}', {PRODUCE}"), "shop")
        for image in ("confluentinc/cp-kafka:6.2.0", "bitnami/kafka:3.1.0", "wurstmeister/kafka:2.13-2.8.1")
    ),
    (service("image: 'confluentinc/cp-kafka-rest:6.2.0'"), "shop"),
    (
        KAFKA + with_metadata(pool(), "annotations: {argocd.argoproj.io/sync-options: 'Replace=true,Force=true'}"),
        "argo",
    ),
    (config_map('a.properties: "a=b\\nacks = 1"'), "ConfigMap"),
    (config_map("a.properties: acks=0"), "ConfigMap"),
    (config_map("KAFKA_ACKS: '1'", "Secret", "stringData"), "Secret"),
    (node("networks: {a: {aliases: [bus.local]}}") + "  shop: {image: a, command: create bus.local}", "shop"),
    (IN_PROJECT + "  shop: {image: a, post_start: [{command: rm -r /a/b/c}], volumes: [.:/a]}", "shop"),
    (IN_PROJECT + "  shop: {image: a, command: rm -r /a/p/b/*, volumes: [..:/a]}", "shop"),
]

HARMLESS = [
    compose(),
    node("volumes: [./a:/tmp/kafka-logs, ./b:/etc/kafka/secrets:ro, ./c:/opt/jmx-exporter, '${PWD}/d:/a']"),
    node("volumes: [/bitnami/kafka, ./a.jks:/bitnami/kafka/config/certs/a.jks]", image=BITNAMI),
    node("profiles: [a]\n  x-note: a\n  restart: always\n  command: sh -c 'sleep 5; exec /etc/kafka/docker/run'"),
    node("healthcheck: {test: 'kafka-topics.sh --bootstrap-server=a:1 --list >/dev/null 2>&1 || exit 1'}"),
    log_on("{driver: local, driver_opts: {type: none, o: bind, device: /srv/a}}"),
    variable("KAFKA_OPTS=-Xmx1g -Djava.security.auth.login.config=/a -javaagent:/jmx_prometheus.jar=1:/a\nTZ=UTC"),
    script(f"set -e\n# It's (not) ready\nuntil nc -z a 1; do echo 'wait; a'; done\nfor a in b; do {CREATE}; done"),
    script(f"{CREATE} \\\n --config cleanup.policy=compact,delete && echo $$(date)"),
    script("kafka-configs --alter --entity-type users --entity-name a --add-config 'SCRAM-SHA-256=[password=a,b=c]'"),
    service("image: danielqsj/kafka-exporter, command: --kafka.server=node0:9092"),
    service("image: provectuslabs/kafka-ui, depends_on: [node0]"),
    node("healthcheck: {test: 'unset JMX_PORT; KAFKA_OPTS= kafka-broker-api-versions --bootstrap-server a:1'}"),
    service("image: kafka-kdc, build: ., command: sh /init.sh", name="kdc"),
    service("image: celery, environment: {CELERY_ACKS_LATE: 1}"),
    service("image: postgres, healthcheck: {test: pg_isready -U $$USER}"),
    service("build: ., command: npm start, environment: {KAFKA_BROKERS: node0, TOPIC_REPLICATION_FACTOR: 3}"),
    kafka_status(READY, "{type: Warning, reason: DeprecatedFields}", more="kafkaNodePools: [{name: a}]") + pool(),
    f"{KAFKA}    image: quay.io/strimzi/kafka:1.0.0-kafka-4.3.1\n    jvmOptions: {{-Xmx: 1g, -XX: {{UseG1GC: true}}}}",
    KAFKA + with_metadata(topic(), "generation: 2") + f"status: {{observedGeneration: 2, conditions: [{READY}]}}",
    KAFKA + with_metadata(pool(), "annotations: {owner: a, argocd.argoproj.io/sync-wave: '1'}"),
    KAFKA + resource("KafkaConnect", "a", "config: {config.storage.replication.factor: -1}"),
    script('echo "a\\\\\n"'),
    node("deploy: {placement: {constraints: [node.hostname == a]}}\n  volumes: [./a:/tmp/kafka-logs]"),
    node("deploy: {resources: {limits: {memory: 1g}}}"),
    node("healthcheck: {test: timeout 5 kafka-topics --bootstrap-server a:1 --list}"),
    service("image: prom/prometheus, command: --web.listen-address=:9090"),
    f"{KAFKA}    template: {{kafkaContainer: {{env: [{{name: OAUTH_ENABLE_METRICS, value: 'true'}}]}}}}\n",
    service("image: a, environment: {KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 3}"),
    *(
        service(f"depends_on: [node0], {text}")
        for text in (
            "image: redpandadata/kminion, volumes: [./a.yaml:/a.yaml]",
            "image: a, environment: {TOPIC_MIN_ISR: 2, KAFKA_TOPIC_IN: orders, KAFKA_CLUSTER: 'a:9092', WORKERS: 1}",
            "image: a, command: worker --concurrency=2 --port 8000, volumes: [a:/a, ./certs:/certs]",
            "build: ., volumes: [.:/app], labels: {team: a, traefik.http.routers.a.rule: Host(`a`)}",
            "build: ., environment: {KAFKA_OPTS: -Djava.security.auth.login.config=/a}",
            "image: a, environment: {PRODUCER_ENABLE_IDEMPOTENCE: true, PRODUCER_SASL_JAAS_CONFIG: 'a b=c;'}",
            "image: traefik, volumes: [/var/run/docker.sock:/var/run/docker.sock]",
        )
    ),
    service("image: node, command: serve -r 1, container_name: kafka-web, volumes: [/src/kafka/web:/app]"),
    variable("KAFKA_KAFKA_REST_ENABLE=true"),
    node("volumes: [./b/c:/tmp/kafka-logs]") + "  shop: {image: node, command: npm start, volumes: [.:/a]}",
    service("image: redpandadata/console, depends_on: [node0], volumes: [./a.yml:/a.yml]"),
    service("image: a, depends_on: [node0], secrets: [password], volumes: [./jaas:/conf]"),
    "node.id=1\nlog.dirs=/tmp-not/a",
    IN_PROJECT + "  shop: {build: ., command: python b/main.py, volumes: [.:/a]}",
    node("volumes: [b:/tmp/kafka-logs]") + f"{CLEANER}volumes: {{p_a: {{external: true}}}}",
    service("build: ., command: gunicorn -w4 app, depends_on: [node0]"),
    service("image: kafka-console-ui"),
    service(f"image: 'confluentinc/cp-kafka:7.2.0', {PRODUCE}"),
    service(f"image: 'strimzi/kafka:0.45.0-kafka-3.9.0', {PRODUCE}"),
    service("image: 'cp-kafka-rest:6.2.0', environment: [KAFKA_REST_PRODUCER_ACKS=all]"),
    variable("KAFKA_LOG_DIR=logs", image=CONFLUENT),
    KAFKA + with_metadata(pool(), "annotations: {argocd.argoproj.io/sync-options: Prune=false}"),
    config_map("a: acks=all, b: 'expr: sum(kafka_partition_underminisr)'"),
    variable("KAFKA_LOG_DIRS=/a, /b,"),
    *(KAFKA + pool(f"{{type: persistent-claim, class: {name}}}") for name in ("managed-premium", "members", "params")),
]

ASSUMED = [
    (KAFKA.replace("shop", "shop\n  annotations: {strimzi.io/skip-broker-scaledown-check: 'true'}"), "skip"),
    (compose().replace("FACTOR=3", "FACTOR=2") + f"  shop: {{{registry(3)}}}", "shop"),
    (compose(image="apache/kafka:4.3.1@sha256:0"), "sha256"),
    (f"{KAFKA}    image: quay.io/strimzi/kafka:1.0.0-kafka-4.3.1@sha256:0", "sha256"),
    (f"{KAFKA}      cruise.control.metrics.topic.replication.factor: 1", "cruise"),
    (service("image: cp-enterprise-control-center, environment: {CONTROL_CENTER_REPLICATION_FACTOR: 1}"), "shop"),
]


@pytest.mark.parametrize(("text", "part"), ASSUMED, ids=range(len(ASSUMED)))
def test_an_assumption_is_noted_and_stops_nothing(text, part):
    assert is_noted(groups(text)[0], text, part)
    assert not unclear_places(text)


@pytest.mark.parametrize(("text", "part"), UNCLEAR, ids=range(len(UNCLEAR)))
def test_unclear_input_names_the_line(text, part):
    assert f"file0:{line_of(text, part)}" in unclear_places(text)


@pytest.mark.parametrize(
    ("container", "name", "is_unclear"),
    [
        ("topicOperator", "MAX_QUEUE_SIZE", False),
        ("topicOperator", "MAX_BATCH_SIZE", False),
        ("topicOperator", "MAX_BATCH_LINGER_MS", False),
        ("topicOperator", "FULL_RECONCILIATION_INTERVAL_MS", False),
        ("topicOperator", "ENABLE_ADDITIONAL_METRICS", False),
        ("topicOperator", "SKIP_CLUSTER_CONFIG_REVIEW", False),
        ("topicOperator", "USE_FINALIZERS", False),
        ("topicOperator", "ALTERABLE_TOPIC_CONFIG", True),  # the others in a topic's config are ignored
        ("topicOperator", "NAMESPACE", True),
        ("topicOperator", "RESOURCE_LABELS", True),
        ("topicOperator", "KAFKA_BOOTSTRAP_SERVERS", True),
        ("topicOperator", "FEATURE_GATES", True),
        ("topicOperator", "CRUISE_CONTROL_ENABLED", True),
        ("topicOperator", "CRUISE_CONTROL_HOSTNAME", True),
        ("topicOperator", "CRUISE_CONTROL_PORT", True),
        ("topicOperator", "MAX_UNKNOWN_SIZE", True),
        ("userOperator", "WORK_QUEUE_SIZE", False),
        ("userOperator", "CONTROLLER_THREAD_POOL_SIZE", False),
        ("userOperator", "BATCH_MAXIMUM_BLOCK_TIME_MS", False),
        ("userOperator", "SCRAM_SHA_PASSWORD_LENGTH", False),
        ("userOperator", "ACLS_ADMIN_API_SUPPORTED", False),
        ("userOperator", "CA_VALIDITY", False),
        ("userOperator", "KAFKA_ADMIN_CLIENT_CONFIGURATION", True),  # it can name classes to load
        ("userOperator", "JAVA_OPTS", True),
        ("userOperator", "JAVA_SYSTEM_PROPERTIES", True),
        ("kafka", "MAX_QUEUE_SIZE", True),
    ],
)
def test_only_a_variable_that_tunes_an_operator_is_harmless(container, name, is_unclear):
    template = f"template: {{{container}Container: {{env: [{{name: STRIMZI_{name}, value: '8192'}}]}}}}"
    text = f"{KAFKA}    {template}" if container == "kafka" else KAFKA.replace("{}}", f"{{}}, {template}}}")
    assert unclear_places(text) == ({f"file0:{line_of(text, 'template')}"} if is_unclear else set())


@pytest.mark.parametrize("text", HARMLESS, ids=range(len(HARMLESS)))
def test_what_is_harmless_is_not_unclear(text):
    assert not unclear_places(text)


@pytest.mark.parametrize(
    ("name", "other", "content", "is_unclear"),
    [
        ("compose.yaml", "docker-compose.override.yml", "", True),
        ("kafka.yml", "kafka.override.yaml", "", True),
        ("docker-compose.yml", "compose.yaml", "", True),
        ("compose.yaml", "docker-compose.yml", "", False),
        ("rendered.yaml", "compose.override.yaml", "", False),
        ("compose.yaml", ".env", "COMPOSE_FILE=compose.yaml:more.yaml", True),
        ("compose.yaml", ".env", "COMPOSE_FILE=compose.yaml", False),
        ("compose.yaml", ".env", "\0GITCRYPT\0", True),
    ],
)
def test_files_that_compose_finds_by_itself(name, other, content, is_unclear):
    Path(name).write_text(compose())
    Path(other).write_text(content)
    unclear = read_inputs([Path(name)]).notes(only_unclear=True)
    assert [each.partition(": ")[0] for each in unclear] == [f"{other}:1"] * is_unclear


def test_a_link_to_the_given_file_is_no_other_file():
    Path("docker-compose.yml").write_text(compose())
    Path("compose.yaml").symlink_to("docker-compose.yml")
    Path("compose.yml").symlink_to("compose.yml")
    assert not list(read_inputs([Path("docker-compose.yml")]).notes(only_unclear=True))


@pytest.mark.parametrize(("value", "is_unclear"), [("orders", False), ("orders:6:1", True)])
def test_an_application_that_shares_a_nodes_env_file_has_its_own_variables_checked(value, is_unclear):
    Path("node.env").write_text("KAFKA_NODE_ID=1\nKAFKA_PROCESS_ROLES=broker")
    text = service(f"image: a, env_file: node.env, environment: {{TOPICS: '{value}'}}")
    assert bool(unclear_places(text)) == is_unclear
    Path("own.env").write_text(f"TOPICS={value}")
    assert bool(unclear_places(service("image: a, env_file: [node.env, own.env]"))) == is_unclear


def test_a_configuration_in_bitnamis_data_folder_is_unclear():
    text = compose(image=BITNAMI) + "    volumes: [./a:/bitnami/kafka]"
    assert not unclear_places(text)
    Path("a/config").mkdir(parents=True)
    Path("a/config/server.properties").touch()
    assert unclear_places(text) == {f"file0:{line_of(text, 'volumes')}"}


@pytest.mark.parametrize("name", ["kustomization.yaml", "kustomization.yml", "Kustomization"])
@pytest.mark.parametrize(("more", "lines"), [("namespace: a", []), ("patches: [a]", [1]), ("a: b: c", [2])])
def test_a_kustomization_may_patch_the_file_beside_it(name, more, lines):
    Path(name).write_text(f"resources: [file0]\n{more}")
    assert unclear_places(KAFKA) == {f"{name}:{each}" for each in lines}


def test_a_node_without_a_version_is_unclear_unless_it_is_given():
    text = compose() + "    image: apache/kafka:latest"
    assert (unclear_places(text, kafka=None), unclear_places(text)) == ({f"file0:{line_of(text, 'latest')}"}, set())


@pytest.mark.parametrize(
    ("first_line", "hides_setting"),
    [
        ("# Broker one", False),
        (" ! min.insync.replicas=1", False),
        ("", False),
        ("# Broker one \\", True),
        ("log.dirs=/data", True),
        (" log.dirs=/data", True),
    ],
)
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_a_byte_order_mark_is_unclear_only_if_it_hides_a_setting(first_line, hides_setting, newline):
    text = f"\ufeff{first_line}\nnum.partitions=1\nnode.id=1\nlog.dir=/data\n".replace("\n", newline)
    (group,) = groups(text.encode())
    assert ["byte order mark" in note for note in group._scope.unclear] == [True] * hides_setting

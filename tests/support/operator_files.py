"""Texts as input files of `assess`, grouped without any search. The files go into the current folder."""

from pathlib import Path

import pytest

from tidegauge.checker.study.operations.assess.groups import grouped, overrides_of
from tidegauge.checker.study.operations.assess.inputs import read_inputs
from tidegauge.checker.study.operations.assess.settings import Durability
from tidegauge.checker.study.operations.assess.version import note_other_versions, stated_version
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import release

SECRET = "hunter2"
USUAL = Durability(3, 2, "all", unclean=False, flushes=False, elr=True)


def inputs(*texts):
    files = [Path(f"file{number}") for number in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        file.write_bytes(text if isinstance(text, bytes) else text.encode())
    return read_inputs(files)


def groups(*texts, kafka="4.3", overrides=()):
    """Without `kafka`, the version is that of the files."""
    found = inputs(*texts)
    chosen = release(kafka or stated_version(found))
    note_other_versions(found, chosen)
    result = grouped(found, overrides_of(overrides), chosen)
    assert SECRET not in repr(result)
    return result


def refusal(*texts, **options):
    with pytest.raises(UsageError) as raised:
        groups(*texts, **options)
    assert SECRET not in str(raised.value)
    return raised.value


def line_of(text, part):
    """The number of the first line with `part`."""
    return text[: text.index(part)].count("\n") + 1


def is_noted(group, text, part, file="file0"):
    """Whether a note names the first line with `part`."""
    place = f"{file}:{line_of(text, part)}"
    return any(place in note.split(": ")[0].split(", ") for note in group.notes)


def unclear_places(*texts, **options):
    """The places that keep a required scenario from passing."""
    found = groups(*texts, **options)
    assert all(set(each._scope.unclear) <= each.notes for each in found)
    return {place for each in found[0]._scope.unclear for place in each.split(": ")[0].split(", ")}


APACHE, CONFLUENT, BITNAMI = "apache/kafka:4.3.1", "confluentinc/cp-kafka:8.1.0", "bitnami/kafka:4.1"
ENV = f"KAFKA_PROCESS_ROLES=broker,controller\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\nKAFKA_SSL_KEY_PASSWORD={SECRET}\n"
TWO = "KAFKA_MIN_INSYNC_REPLICAS=2"


def compose(variables=TWO, image=APACHE, more="", prefix="KAFKA_"):
    """Three brokers. `more` continues the service that they share."""
    lines = "".join(f"    - {each}\n" for each in (ENV.replace("KAFKA_", prefix) + variables).splitlines())
    services = "".join(f"  node{n}:\n    <<: *node\n" for n in range(3))
    return f"x-node: &node\n  image: {image}\n  environment:\n{lines}  {more}\nservices:\n{services}"


def client(definition):
    return f"{compose()}  setup:\n    image: {APACHE}\n    {definition}\n"


KAFKA = f"""\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: shop
spec:
  entityOperator: {{topicOperator: {{}}}}
  kafka:
    version: 4.3.1
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      min.insync.replicas: "2"  # café
      ssl.key.password: {SECRET}
"""
PERSISTENT, EPHEMERAL = "{type: persistent-claim}", "{type: ephemeral}"


def resource(kind, name, spec, cluster="shop"):
    head = f"---\napiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata:\n  name: {name}\n"
    return f"{head}  labels:\n    strimzi.io/cluster: {cluster}\nspec:\n  {spec}\n"


def pool(storage=PERSISTENT, roles="broker, controller", replicas=3):
    return resource("KafkaNodePool", "a", f"replicas: {replicas}\n  roles: [{roles}]\n  storage: {storage}")


def topic(spec="partitions: 1", name="orders", cluster="shop"):
    return resource("KafkaTopic", name, spec, cluster)

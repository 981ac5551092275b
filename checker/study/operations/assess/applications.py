"""Decides whether an application in a Docker Compose file could undermine the Kafka settings that are being assessed.

Any service can reach the brokers, and could create a topic with one replica or produce with acks=1. Its code cannot be
inspected, but its variables, command, labels and mounts can. `compose_checks.py` passes each to an `is_harmless_…`
function, and reports those that fail as not understood. For example, `KAFKA_TOPIC=orders` is harmless.
`KAFKA_TOPICS=orders:6:1` is not, since the 1 may be a replication factor.

The tests are allowlists, and are stricter for a service that uses Kafka. `MODELLED_NAME` matches the names of the
settings that matter, such as acks, replication.factor and min.insync.replicas.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Collection
from typing import Final

from tidegauge.checker.study.operations.assess.harmless import MODELLED_NAME, are_safe_jvm_options
from tidegauge.checker.study.operations.assess.mounts import Mount


class ImageKind(enum.Enum):
    """What an image does to Kafka. Each value is a pattern of whole product names, since a word such as `console`
    may be in any application's name.
    """

    #: Whatever its configuration, it neither writes to users' topics nor creates them unasked.
    PASSIVE = (
        "(?:kafka|kafka-console|kafbat|(?:kafka-)?topics|schema-registry)-ui|(?:conduktor-|redpanda-)?console|kafdrop"
        "|(?:kafka|kafka-lag|jmx|node|postgres|redis)[_-]exporter|control-center(?:-next-gen)?|schema-registry|akhq"
        "|apicurio-registry(?:-mem|-sql|-ui)?|kowl|kminion|burrow|zookeeper|prometheus|alertmanager|grafana|loki|promtail"
        "|cadvisor|dozzle|portainer-ce|traefik|nginx|haproxy|caddy|postgres(?:ql)?|mysql|mariadb|mongo(?:db|-express)?"
        "|redis|valkey|memcached|rabbitmq|elasticsearch|opensearch|kibana|keycloak|openldap|pgadmin4|adminer|mailhog"
    )
    #: It takes Kafka's settings under their own names.
    CLIENT = r"(?:(?:.*-)?(?:kafka|server|debezium)-connect|connect|kafka-rest|rest-proxy|ksql\w*|flink)(?:-.*)?"
    UNKNOWN = ""


_KAFKA_MENTION: Final = re.compile(
    r"kafka|kcat|redpanda|\brpk\b|strimzi|confluent|topic|producer|jikkou|bootstrap.?server|:\d?909[1-9]|/connectors"
    r"|\b(?:server|broker|controller)[\w-]{0,9}\.properties",
    re.IGNORECASE,
)
#: Addresses, credentials, names, sizes and times, and all that concerns consumers or formats.
_HARMLESS_VARIABLE: Final = re.compile(
    r"SSL|TLS|SASL|SECURITY|AUTH|CONSUMER|GROUP|OFFSET|COMPRESSION|SERIALIZER|CONVERTER|SCHEMA|RETR[YI]|TIMEOUT|LOG4J"
    r"|INTERCEPTOR|IDEMPOTEN"
    r"|(?:SERVERS?|BROKERS?|HOSTS?|PORT|UR[IL]S?|ADDR(?:ESS)?|ENDPOINTS?|CONNECT|LISTENERS|TOPICS?|NAME|PREFIX|ID|USER"
    r"|PASSWORD|SECRET|TOKEN|KEY|PROTOCOL|VERSION|ENABLED?|PARTITIONS|SIZE|BYTES|MS|SECONDS|WARNING|^KAFKA)$"
)
_CONCERNS_TOPICS: Final = re.compile(r"(?i)topic|producer|(?<![a-z])(?:rf|isr|replicas|replication)(?![a-z])")
# A list of host:port.
_ADDRESSES: Final = re.compile(r"(?:[\w./:-]+:\d{4,5},?)++")
#: Names only: no NAME=VALUE, and no single digit after a colon, which in `orders:6:1` is a replication factor.
_NAME_LIST: Final = re.compile(r"(?:[\w./@%*^, -]|:(?!\d\b))*+")
# Accepts `celery worker --concurrency 4`. Rejects `app -a 1`, since a lone digit may be acks or a replication factor.
_STRICT_COMMAND: Final = re.compile(
    r"(?:(?:--(?:concurrency|workers|threads|prefetch-multiplier)[= ]\d+|-w ?\d+"  # each word is a known count,
    r"|&&"
    r"|(?:--[\w.-]+=)?"  # or a value, perhaps after `--name=`,
    r"(?!(?:-[A-Za-z]?)?\d(?: |$))"  # that is not like `1`, `-1` or `-r1`,
    r"(?:[\w./@%,;-]|:(?!\d\b))++"  # and has only plain characters, and nothing like `:1`
    r")(?:\s+|$))*+"
)
_OLD_CONSOLE_PRODUCER_IMAGE: Final = re.compile(
    r"cp-[\w-]+:(?:[3-6]|7\.[01])\."  # Confluent Platform up to 7.1, as in cp-kafka:7.1.0
    r"|kafka:(?:.*-)?(?:[0-2]\.\d+|3\.[01])(?:\.\d+)*$"  # Kafka up to 3.1, as in kafka:2.13-2.8.1
)
# Any words and numbers, but no quotes, pipes, redirections or variables.
_LENIENT_COMMAND: Final = re.compile(r"[\w./@%,:;=&\s-]*")
# A variable as an option's value or after a colon, as in `--port $PORT`.
_OPTION_VALUE: Final = re.compile(r"(?:\s--[\w-]++[= ]|:)\$++(?:\w+|\{[\w:-]++\})")
_SCRIPT: Final = re.compile(r"\.sh\b|\b(?:ba)?sh [^-]")
_HARMLESS_LABEL: Final = re.compile(
    r"(?:traefik|prometheus|org\.opencontainers|com\.datadoghq|co\.elastic)\.|[^=]*description="
)
_KEY_OR_JAR_FILE: Final = re.compile(r"(?i)(?:\.(?:jks|p12|pem|crt|key|keytab|jar)|jaas\.conf|store|localtime)$")
_CONFIGURATION: Final = re.compile(r"(?i)(?:\.(?:properties|ya?ml|toml)|^conf(?:ig)?s?)$")
_HARMLESS_FOLDER: Final = re.compile(
    r"(?i)[\w-]*(?:secrets|certs|ssl|tls|jaas|logs|data|plugins|jars|components|mod|modules)"
)


def classify_image(image: str) -> ImageKind:
    # Reduce `confluentinc/cp-kafka-rest:7.5@sha256:…` to `kafka-rest`.
    name = image.partition("@")[0].rpartition("/")[2].partition(":")[0]
    name = name.removeprefix("cp-").removeprefix("enterprise-")
    return next((image_kind for image_kind in ImageKind if re.fullmatch(image_kind.value, name)), ImageKind.UNKNOWN)


def mentions_kafka(text: str, hosts: Collection[str] = ()) -> bool:
    """Whether the text names Kafka, a setting that the model uses (`MODELLED_NAME`), or one of the nodes' `hosts`."""
    words = {*re.findall(r"[\w-]+", text), *re.findall(r"[\w.-]+", text)}
    return bool(_KAFKA_MENTION.search(text) or MODELLED_NAME.search(text)) or not words.isdisjoint(hosts)


def has_old_producer(image: str, service_text: str) -> bool:
    """Whether the image's producer may default to acks=1.

    That was the default of ProducerConfig before 3.0, and of ConsoleProducer up to 3.1.0 (read in the source). Connect
    sets acks itself. Confluent Platform 7 is Kafka 3.
    """
    if "console-producer" in service_text:
        return bool(_OLD_CONSOLE_PRODUCER_IMAGE.search(image))
    return (
        bool(re.search(r"cp-(?:kafka-rest|ksql(?:db)?-server):[3-6]\.", image)) and "PRODUCER_ACKS=" not in service_text
    )


def is_harmless_variable(name: str, text: str) -> bool:
    """Judge a variable of an unknown image, which may have any name for a setting.

    The usual names of the modelled settings pass here, because `check_client` checks their values.
    """
    name = re.sub(r"\W", "_", name.upper())
    text = re.sub(r"\$\{\w++(?::?-)?([^{}]*)\}", r"\1", text)  # ${NAME:-default} becomes its default
    if (
        MODELLED_NAME.search(name)
        or _ADDRESSES.fullmatch(text)
        or (name.endswith("_OPTS") and are_safe_jvm_options(text))
    ):
        return True
    # A variable that is named after topics or replication may hold only names. Anything more could hide settings.
    # The word PRODUCER does not count here, since a harmless PRODUCER_SASL_JAAS_CONFIG holds more than names.
    if _CONCERNS_TOPICS.search(name.replace("PRODUCER", "")) and not _NAME_LIST.fullmatch(text):
        return False
    # So could a structured value that speaks of topics, such as JSON, unless the variable is a known harmless one.
    if not (_HARMLESS_VARIABLE.search(name) or _NAME_LIST.fullmatch(text)) and _CONCERNS_TOPICS.search(text):
        return False
    # Accept a single topic's name, a known harmless variable, or one whose name has nothing to do with Kafka.
    is_topic = "TOPIC" in name and re.fullmatch(r"[A-Za-z_][\w.-]*", text)
    return bool(is_topic or _HARMLESS_VARIABLE.search(name) or not ("KAFKA" in name or _CONCERNS_TOPICS.search(name)))


def is_harmless_command(command: str, image: str, hosts: Collection[str], uses_kafka: bool) -> bool:
    """Whether the command only starts the service's own code. `image` is empty if the project builds the service,
    whose scripts then count as its code unless it uses Kafka.
    """
    if _runs_known_program(command, image):
        return not MODELLED_NAME.search(command)
    # Any other command must consist of simple words.
    is_allowed = (
        _STRICT_COMMAND.fullmatch(command)
        if uses_kafka
        else _LENIENT_COMMAND.fullmatch(_OPTION_VALUE.sub(" ", command))
    )
    may_run_scripts = not (uses_kafka or image)
    runs_forbidden_script = _SCRIPT.search(command) and not may_run_scripts
    return bool(is_allowed) and not (mentions_kafka(command, hosts) or runs_forbidden_script)


def _runs_known_program(command: str, image: str) -> bool:
    """Whether the command only passes options to a known image, or names a passive image's own program."""
    kind = classify_image(image)
    # A program is recognised by the first five letters of its image, so `redis:7` may run `redis-server`. That must not
    # let the image `kafka-ui` run a tool such as `kafka-topics`.
    program_prefix = re.escape(image.rpartition("/")[2][:5]) if kind is ImageKind.PASSIVE else "-"
    return kind is not ImageKind.UNKNOWN and bool(re.match(rf"-|(?!kafka-){program_prefix}[\w-]*(?: |$)", command))


def is_harmless_label(label: str) -> bool:
    """Whether the label holds no command, which a scheduler might run."""
    # Accept the labels of well-known tools, descriptions, and any single word, even with a stray Latin-1 byte.
    is_allowed = _HARMLESS_LABEL.match(label) or re.fullmatch(r"[^=]*(?:=[\w\ufffd.:@,-]*)?", label)
    return bool(is_allowed) and not (MODELLED_NAME.search(label) or _SCRIPT.search(label))


def is_harmless_mount(mount: Mount, is_built: bool, uses_kafka: bool) -> bool:
    """Whether the mount holds data, keys or the project's own code, and so no configuration.

    `source` is the host's path or the volume, and `target` the path in the container. `is_built` says that the project
    builds the service's image.
    """
    base_names = [path.rpartition("/")[2] for path in (mount.source, mount.target)]
    source_name, target_name = base_names
    # An ordinary volume is taken to hold data. An external volume has a `name` but no known `kind`. It was filled
    # elsewhere, so it passes only if the service does not use Kafka.
    if mount.kind in ("volume", "tmpfs") or (mount.name and not uses_kafka):
        return True
    # Refuse what is named like configuration, unless the source is a folder of credentials.
    if any(map(_CONFIGURATION.search, base_names)) and not re.fullmatch("secrets|certs|ssl|tls|jaas", source_name):
        return False
    if mount.target.startswith("/run/secrets/") or any(map(_KEY_OR_JAR_FILE.search, base_names)):
        return True
    # What remains must be a folder of source code, or have a harmless name such as `logs`.
    is_code = is_built or mount.source == "." or re.fullmatch(r"(?:/usr/src)?/(?:app|src|code)", mount.target)
    # A source such as `./src` passes for code. `./app.env` is a file, and `./conf` or `./docker` may hold settings.
    may_be_settings = re.search(r"\w\.\w|conf|docker$", f"{target_name} {source_name}")
    is_code_folder = is_code and mount.kind == "bind" and source_name and not may_be_settings
    return bool((is_code_folder and not mentions_kafka(target_name)) or _HARMLESS_FOLDER.fullmatch(source_name))

"""Which variables and settings are known to leave the modelled settings alone. Any other is unclear.

Source (read): kafka-run-class.sh, the images' scripts that `variables` names, and Strimzi's kafka_run.sh.
"""

from __future__ import annotations

import posixpath
import re
from typing import Final

from tidegauge.checker._operations.assess.facts import Inputs
from tidegauge.checker._operations.assess.settings import DEFAULT_REPLICATION
from tidegauge.checker._operations.configuration import MIN_ISR
from tidegauge.model.errors import SourceLocation

#: A modelled setting in any spelling, or Confluent's replacement for the replication factor.
SETTING: Final = re.compile(
    r"(?<![a-z])acks(?!.late)|required.?acks|replication.?factor|in.?sync.?replicas|unclean.?leader|flush.(?:interval.)?messages"
    r"|(?<!log.)min.?isr|(?:topic|sink).?replicas|placement.constraints",
    re.IGNORECASE,
)
#: Where Linux usually keeps files in memory.
MEMORY: Final = re.compile(r"(?:/dev|/run|/var/run)(?:/|$)")

_PLAIN_VARIABLE: Final = re.compile(
    r"TZ|LANG|LC_\w+|LOG_DIR|FIPS_MODE|ALLOW_PLAINTEXT_LISTENER|BITNAMI_DEBUG|(?i:(?:https?|no)_proxy)"
    r"|CONFLUENT_(?:METRICS|SUPPORT|LICENSE|TELEMETRY)\w*|(?:OTEL|AWS|(?:STRIMZI_)?OAUTH)_\w+|STRIMZI_USE_FINALIZERS"
    r"|\w+_(?:ID|PORT|HOST|NAME|HOSTNAME|URL|ENDPOINT|USER|USERNAME|PASSWORD|SECRET|TOKEN|KEY|DB|VERSION|TAG)"
)
_JVM_VARIABLE: Final = re.compile(r"\w+_OPTS|\w+_OPTIONS|EXTRA_ARGS|\w*JMX_(?:PORT|HOSTNAME)")
_JVM_OPTION: Final = re.compile(
    r"-(?:server|ea|name|loggc|verbose\S*|X(?:m[snx]|ss|log|share)\S*|XX:(?!Flags|VMOptionsFile|On)\S+|-add-\w+=\S+"
    r"|D(?:com\.sun|sun|java\.(?:rmi|security|net|awt|util)|javax|jdk|log4j2?|kafka\.logs|org\.apache\.kafka"
    r"|zookeeper|file|user|otel|networkaddress|com\.redhat)\.\S+|javaagent:\S*(?:jmx|jolokia|opentelemetry)\S*)"
)
#: The images make a property of a KAFKA_ variable, or ignore it, except for these few that their scripts read.
_PROPERTY: Final = re.compile(
    r"KAFKA_(?!HOME|MOUNTED_|CONF_|SKIP_|EXTRA_|CREATE_TOPICS"
    r"|.*(?:_COMMAND|(?:OPTS|REPLICAS|FACTOR|ENABLE|MESSAGES)_FILE)$)[\w.-]+"
)
#: Apache's image drops every KAFKA_ in a name, not only the first.
_OF_BROKERS: Final = re.compile(r"(?i)(?:MIN|UNCLEAN|DEFAULT|LOG|METADATA|PROCESS)[_.]")
#: A setting of a topic in which a tool keeps its measurements.
_OF_METRICS: Final = re.compile(
    r"(?i)(?:cruise.control(?!.*self.healing)|control.center|confluent.(?:metrics|monitoring)|kminion)[._]"
)
#: The same as leaving it out (SchemaRegistryConfig and KafkaStore, read).
_REGISTRY_DEFAULT: Final = ("SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR", "3")
_OF_CONFLUENT: Final = re.compile(
    r"confluent\.(?:license|support|metrics|telemetry|reporters|balancer|metadata|security|authorizer|http|schema"
    r"|cluster\.link|consumer|command|monitoring|oauth|oidc|sso)\b"
)


def check_variable(inputs: Inputs, name: str, text: str, where: SourceLocation, *, are_properties: bool) -> None:
    """One of a node. `are_properties` if its image writes the KAFKA_ variables into a file."""
    is_property = _PROPERTY.fullmatch(name) and not (
        "KAFKA_" in name[1:] and _OF_BROKERS.match(name.replace("KAFKA_", ""))
    )
    if _JVM_VARIABLE.fullmatch(name):
        if name.endswith(("PORT", "HOSTNAME")) and len(text.split()) < 2:
            return
        if not are_usual_options(text):
            inputs.unclear(where, "these options of the JVM may load code or replace Kafka's arguments")
    elif not (_PLAIN_VARIABLE.fullmatch(name) or (are_properties and is_property)):
        inputs.unclear(where, "this variable may change how Kafka is configured or started")
    elif re.search(r"(?<!\\)[\n\r]|\\\\\n|\\\Z", text.strip()):
        inputs.unclear(where, "a line break or a final backslash in this value adds or hides another setting")


def are_usual_options(text: str) -> bool:
    """Of a JVM."""
    return all(_JVM_OPTION.fullmatch(each) for each in text.split() if each not in ("kafkaServer", "\\"))


def check_setting(inputs: Inputs, name: str, text: str, where: SourceLocation) -> None:
    """One of a node. Apache Kafka has no other names for the modelled settings, and ignores those it does not know."""
    if name.startswith("confluent.") and not _OF_CONFLUENT.match(name):
        inputs.unclear(where, "this setting of Confluent Server may change how topics are replicated")
    elif re.search(r"[$%]\{|\{\{|^\$", name):
        inputs.unclear(where, "the name of this setting is a placeholder")
    elif name in ("log.dirs", "log.dir", "metadata.log.dir") and any(map(MEMORY.match, map(normal, text.split(",")))):
        inputs.unclear(where, "this directory is usually in memory, where a stop may lose the whole log")
    elif _OF_METRICS.match(name):
        check_client(inputs, name, text, where)


def check_client(inputs: Inputs, name: str, text: str, where: SourceLocation) -> None:
    """A setting of an application means what that makes of it, but must not name another value for a modelled one."""
    is_isr = re.search(r"(?i)(?:in.?sync.?replicas|min.?isr)$", name)
    key = MIN_ISR if is_isr else DEFAULT_REPLICATION
    usual = {each.values[key].text for each in inputs.static if key in each.values} or {"1"}
    if re.search(r"(?i)(?:factor|(?:topic|sink).?replicas)$", name):
        usual.add("-1")
    elif not is_isr:
        usual = {"all", "-1"} if name.lower().endswith("acks") else set()
    if not SETTING.search(f"{name}={text}") or text.strip().lower() in usual:
        return
    if _OF_METRICS.match(name) and not SETTING.search(text):
        inputs.note(where, "a tool's own topics for metrics are not assessed")
    elif (name, text.strip()) == _REGISTRY_DEFAULT:
        inputs.note(where, "this is Schema Registry's default for its own topic, which is not assessed")
    else:
        inputs.unclear(where, "with this, an application may choose its own acks or create topics with other settings")


def note_digest(inputs: Inputs, image: str, where: SourceLocation) -> None:
    """No file shows what a tag holds either, so pinning an image is no reason to stop."""
    if re.search(r":[^/@]+@", image):
        inputs.note(where, "the digest decides which image runs; it is assumed to match the tag")


def normal(path: str) -> str:
    return re.sub("^/+", "/", posixpath.normpath(path.strip()))[:4096]  # no path of Linux is longer

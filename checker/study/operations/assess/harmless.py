"""Decides whether `tidegauge assess` may ignore a setting or an environment variable in a deployment's files.

`assess` judges a cluster by a few modelled settings, such as acks and min ISR. Other lines can undermine that
judgement, so the file readers pass them here. There are three outcomes, recorded in `inputs`:

    TZ=UTC                          harmless, so nothing is recorded
    metric.reporters=com.acme.Foo   `inputs.note` tells the user that the plug-in's code was not read
    log.dirs=/dev/shm/kafka         `inputs.unclear` warns, and keeps `--require` from passing

For a Kafka node, whatever no list here allows is unclear. The lists come from reading kafka-run-class.sh, the start
scripts of Kafka's images and Strimzi's kafka_run.sh.
"""

from __future__ import annotations

import posixpath
import re
from typing import Final

from tidegauge.checker.study.operations.assess.facts import NODE_SETTINGS, NON_NODE_SETTINGS, Inputs
from tidegauge.checker.study.operations.assess.settings import DEFAULT_REPLICATION
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.checker.study.operations.configuration import MIN_ISR, is_placeholder
from tidegauge.checker.study.operations.ignored_settings import match_setting_name
from tidegauge.model.errors import SourceLocation

#: A modelled setting in any spelling. A dot stands for any separator.
MODELLED_NAME: Final = re.compile(
    r"(?<![a-z])acks(?!.late)"  # but not `callbacks`, or Celery's unrelated ACKS_LATE
    r"|required.?acks|replication.?factor|in.?sync.?replicas|unclean.?leader|flush.(?:interval.)?messages"
    r"|(?<!log.)min.?isr"  # but not transaction.state.log.min.isr, which is for an internal topic
    r"|(?:topic|sink).?replicas"
    r"|placement.constraints",  # Confluent's replacement for the replication factor
    re.IGNORECASE,
)
#: Where Linux usually keeps files in memory.
IN_MEMORY_PATH: Final = re.compile(r"(?:/dev|/run|/var/run)(?:/|$)")
#: No name shows that storage lasts, but these show that it does not.
VOLATILE_NAME: Final = re.compile(
    r"(?<![a-z])(?:z?ram|mem|shm)(?:disk|fs|dir)?(?![a-z])|memory|tmpfs|ephemeral|scratch"
)
#: A value that a script or a properties file would take for more than one.
MULTIPLE_VALUES: Final = re.compile(
    r"\s--?[a-z]"  # a further option, as in `orders --config`
    r"|(?<!\\)[\n\r]|\\\\\n"  # a line break that no backslash escapes
    r"|\\\Z"  # a final backslash, which swallows the file's next line
    r"|\\n[ \w]{0,40}+[.\\][\w.\\]{0,99}+ *+[=:]"  # a written `\n` before a setting, as in `x\nlog.dirs=`
)
#: How the settings of Apache Kafka's nodes and topics begin (3.9 to 4.3), and then those of plug-ins and the images.
KAFKA_SETTING_PREFIX: Final = re.compile(
    r"""(?x)(?:add|advertised|allow|alter|authorizer|auto|background|broker|cleanup|client|compression|config|connections?
    |control(?:le[dr])?|cordoned|create|default|delegation|delete|early|fetch|file|flush|follower|group|index|initial
    |inter|kafka|leader|listeners?|local|log|max|message|metadata|metrics?|min|node|num|offsets?|password|preallocate
    |principal|process|producer|queued|quota|remote|replica(?:tion)?|request|reserved|retention|rlmm|rsm|sasl|security
    |segment|share|socket|ssl|super|telemetry|transaction(?:al)?|unclean|unstable\.api|zookeeper
    |bootstrap|brokers|certificate|cluster|confluent|cruise|data|debug|enable|gc|heap|host|jmx|jvm|kraft|ldap|log4j
    |oauth|opts|port|prometheus|rest|schema|strimzi|tls|tools|version)(?:\.|$)"""
)
LOG_SETTINGS: Final = ("log.dirs", "log.dir", "metadata.log.dir")

_SHUTDOWN_NOTE: Final = "rolling-restart assumes a controlled shutdown, which this may prevent"
_PLUGIN_NOTE: Final = "the code of this plug-in is not read"
_HARMLESS_VARIABLE: Final = re.compile(
    r"TZ|LANG|LC_\w+|LOG_DIR|FIPS_MODE|ALLOW_PLAINTEXT_LISTENER|BITNAMI_DEBUG|(?i:(?:https?|no)_proxy)"
    r"|CONFLUENT_(?:METRICS|SUPPORT|LICENSE|TELEMETRY)\w*|(?:OTEL|AWS|(?:STRIMZI_)?OAUTH)_\w+|STRIMZI_USE_FINALIZERS"
    r"|\w+_(?:ID|PORT|HOST|NAME|HOSTNAME|URL|ENDPOINT|USER|USERNAME|PASSWORD|SECRET|TOKEN|KEY|DB|VERSION|TAG)"
)
_JVM_VARIABLE: Final = re.compile(r"\w+_OPTS|\w+_OPTIONS|EXTRA_ARGS")
#: The JVM overwrites the file that it logs to, so that must not be a file such as server.properties.
_JVM_LOG: Final = (
    r"(?:[^:\s]*(?:\.(?:log(?:\.%\w)?|out|txt)|/gc[\w%-]*)"  # `jvm.log`, `jvm.log.%p` or `/logs/gc-%t`
    r"|(?:file=)?(?:/dev/)?(?:std(?:out|err)|null))"  # `stdout` or `/dev/null`
)
# The harmless JVM options. Those that can run other code, such as `-cp` and `-XX:OnError=…`, are left out.
_JVM_OPTION: Final = re.compile(
    r"-(?:server|ea|name|loggc|verbose\S*|X(?:m[snx]|ss|share)\S*|-add-\w+=\S+"  # `-Xmx1G`, `--add-opens=…`
    rf"|Xlog(?::[^:\s]*(?::{_JVM_LOG}?(?::\S*)?)?)?"  # `-Xlog:WHAT:FILE:FORMAT`, where each part is optional
    rf"|(?:Xloggc:|XX:ErrorFile=){_JVM_LOG}"
    # Tuning by a switch or a number, as in `-XX:+UseG1GC`.
    r"|XX:(?:[+-]\w+|\w+=(?:[\d.]+[a-zA-Z]?|true|false)|(?:HeapDumpPath|NativeMemoryTracking)=\S+)"
    # Well-known system properties, as in `-Djava.awt.headless=true`.
    r"|D(?:com\.sun|sun|java\.(?:rmi|security|net|awt|util)|javax|jdk|log4j2?|kafka\.logs|org\.apache\.kafka"
    r"|zookeeper|file|user|otel|networkaddress|com\.redhat)\.\S+"
    r"|javaagent:\S*(?:jmx|jolokia|opentelemetry)\S*)"  # monitoring agents
)
#: A variable that the images turn into a property, or ignore. That is any KAFKA_ variable, except for:
_PROPERTY_VARIABLE: Final = re.compile(
    r"KAFKA_(?!"
    # those that steer the images' scripts;
    r"HOME|MOUNTED_|CONF_|SKIP_|EXTRA_|CREATE_TOPICS"
    # a name with a second KAFKA_, which Apache's image drops too, so that KAFKA_KAFKA_LOG_DIRS would set log.dirs
    # unnoticed (but the usual names, such as KAFKA_KAFKA_REST_…, pass);
    r"|(?!KAFKA_(?:REST|METRICS)|CONFLUENT|LISTENER).*KAFKA_"
    # a value that comes from a command or a file (but credentials, such as …_PASSWORD_FILE, pass).
    r"|.*_COMMAND$|(?!.*(?:PASSWORDS?|USERS?|STORE|KEY|ID|ASSERTION)_FILE$).*_FILE$"
    r")[\w.-]+"
)
#: A setting of a topic in which a tool keeps its measurements. Cruise Control's self-healing is no such setting, since
#: it can change the replication factor of users' topics.
_METRICS_SETTING: Final = re.compile(
    r"(?i)(?:cruise.control(?!.*self.healing)|control.center|confluent.(?:metrics|monitoring)|kminion)[._]"
)
_UNUSUAL_IMAGE: Final = re.compile(
    r":[^/@]+@"  # a digest, which overrides the tag: `kafka:4.0.0@sha256:…`
    r"|kafka:[\d.]+-(?!kafka|debian|rc)"  # an unknown suffix: `kafka:4.0.0-patched`
    r"|^(?!(?:docker|quay)\.io/[^/]+/[^/]+$)[^/]*[/}][^/]+/"  # a mirror: `acme.com/apache/kafka`, `${HUB}apache/kafka`
)
#: Kafka's own topics and timers, which are not assessed.
_INTERNAL: Final = re.compile(r"(?:offsets|transaction|share|rlmm|remote|confluent)\.|unclean.leader.election.interval")
# A `name=value` that names a Java class from outside Apache, Kafka and Strimzi.
_PLUGIN: Final = re.compile(r"[^=]*(?:class|classes|class.name|reporters)=(?:.*,)? *+(?!org.apache|kafka|io.strimzi)\w")
#: Schema Registry's default, so stating it changes nothing (read in SchemaRegistryConfig and KafkaStore).
_REGISTRY_DEFAULT: Final = ("SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR", "3")
_HARMLESS_CONFLUENT_SETTING: Final = re.compile(
    r"confluent\.(?:license|support|metrics|telemetry|reporters|balancer|metadata|security|authorizer|http|schema"
    r"|cluster\.link|consumer|command|monitoring|oauth|oidc|sso)\b"
)


def check_variable(inputs: Inputs, name: str, text: str, where: SourceLocation, *, are_properties: bool) -> None:
    """Check an environment variable of a node. With `are_properties`, its image writes KAFKA_ variables to a file."""
    # JVM options are judged one by one. Any other variable needs an allowed name, and a value that cannot smuggle in a
    # second setting. An id, a port, a host name or a log folder must also be a single word.
    if _JVM_VARIABLE.fullmatch(name):
        if not are_safe_jvm_options(text):
            inputs.unclear(where, "these options of the JVM may load code or replace Kafka's arguments")
        elif "-javaagent" in text:
            inputs.note(where, _PLUGIN_NOTE)
    elif not (_HARMLESS_VARIABLE.fullmatch(name) or (are_properties and _PROPERTY_VARIABLE.fullmatch(name))):
        inputs.unclear(where, "this variable may change how Kafka is configured or started")
    elif MULTIPLE_VALUES.search(text.strip()) or (
        re.search("(?:ID|PORT|HOSTNAME|LOG_DIR)$", name) and text.split()[1:]
    ):
        inputs.unclear(where, "a space, line break or final backslash in this value may add or hide a setting")


def are_safe_jvm_options(text: str) -> bool:
    # Two words are no options: the value in Kafka's own `-name kafkaServer`, and a backslash that continues a line.
    return all(_JVM_OPTION.fullmatch(option) for option in text.split() if option not in ("kafkaServer", "\\"))


def check_setting(inputs: Inputs, name: str, text: str, where: SourceLocation, is_of_node: bool = True) -> None:
    """Check a setting that is not modelled. A client may have unknown settings, since its program defines them."""
    # The callers deal with modelled settings and their misspellings.
    if match_setting_name(name, (*NODE_SETTINGS, *NON_NODE_SETTINGS)):
        return
    # Confluent's settings have a narrower list. A placeholder, such as `${NAME}`, could stand for anything.
    is_known = (
        _HARMLESS_CONFLUENT_SETTING.match(name)
        if name.startswith("confluent.")
        else KAFKA_SETTING_PREFIX.match(name) or not is_of_node
    )
    if not is_known or is_placeholder(name):
        inputs.unclear(where, "this is no setting of Apache Kafka, and may change how topics are replicated")
    elif name in LOG_SETTINGS:
        if (
            is_placeholder(text)
            or VOLATILE_NAME.search(text)
            or any(map(IN_MEMORY_PATH.match, map(normalise_path, text.split(","))))
        ):
            inputs.unclear(where, "this directory may be in memory, where a stop may lose the whole log")
    elif name == "controlled.shutdown.enable" and (re.match(r"(?i) *(?:false|no|off)", text) or is_placeholder(text)):
        inputs.unclear(where, _SHUTDOWN_NOTE)
    elif _PLUGIN.match(f"{name}={text}"):
        inputs.note(where, _PLUGIN_NOTE)
    elif not _INTERNAL.match(name) or _METRICS_SETTING.match(name):
        # What is left may embed a client's setting, such as a reporter's acks. Kafka's internal topics are exempt.
        check_client(inputs, name, text, where)


def check_client(inputs: Inputs, name: str, text: str, where: SourceLocation) -> None:
    """Queue an application's setting for `compare_client` if it mentions a modelled setting."""
    if MODELLED_NAME.search(f"{name}={text}"):
        inputs._of_clients.append((name, text, where))


def compare_client(inputs: Inputs, name: str, text: str, where: SourceLocation) -> None:
    """Note an application's value that is neither the nodes' default nor acks=all. Call it after reading all nodes."""
    is_isr = re.search(r"(?i)(?:in.?sync.?replicas|min.?isr)$", name)
    key = MIN_ISR if is_isr else DEFAULT_REPLICATION
    # A min ISR or replication factor is harmless if a node's own configuration (`static`) has the same value. If no
    # node sets it, Kafka's default of 1 applies.
    harmless_values = {node.values[key].text for node in inputs.static if key in node.values} or {"1"}
    # A replication factor of -1 asks for the brokers' default.
    if re.search(r"(?i)(?:factor|(?:topic|sink).?replicas)$", name):
        harmless_values.add("-1")
    elif not is_isr:
        # Of the other settings, only acks has a harmless value: "all", which is also spelled -1.
        harmless_values = {"all", "-1"} if name.lower().endswith("acks") else set()
    if text.strip().lower() in harmless_values:
        return
    if _METRICS_SETTING.match(name) and not MODELLED_NAME.search(text):
        inputs.note(where, "a tool's own topics for metrics are not assessed")
    elif (name, text.strip()) == _REGISTRY_DEFAULT:
        inputs.note(where, "this is Schema Registry's default for its own topic, which is not assessed")
    else:
        inputs.unclear(where, "with this, an application may choose its own acks or create topics with other settings")


def check_grace_period(inputs: Inputs, period: Tree) -> None:
    """Note a grace period so short that a stopping node may be killed. Compose's default is ten seconds."""
    # Zero in any unit is unclear. A period of 1 to 9 seconds, or up to 9999 ms, only gets a note.
    if match := re.fullmatch(r"(0)[a-z]*|[1-9]s?|\d{1,4}ms", period.text or ""):
        (inputs.unclear if match[1] else inputs.note)(period.where, _SHUTDOWN_NOTE)


def note_image(inputs: Inputs, image: str, where: SourceLocation) -> None:
    """Note a pinned, mirrored or retagged image. It is no reason to stop, since no file shows what any tag holds."""
    if _UNUSUAL_IMAGE.search(image):
        inputs.note(where, "this image is assumed to be the one that its maker published under this tag")


def normalise_path(path: str) -> str:
    return re.sub("^/+", "/", posixpath.normpath(path.strip()))[:4096]  # no path of Linux is longer

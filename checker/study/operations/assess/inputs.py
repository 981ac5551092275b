"""Reads the files given to `tidegauge assess`, and collects their settings in an `Inputs`.

Properties files and the output of kafka-topics, kafka-configs and kafka-features are parsed here. Strimzi's resources,
Compose files and env files go to their own modules. The files hold passwords, so only the modelled settings are kept,
and no error quotes a file. The tools' formats follow TopicCommand, ConfigCommand and FeatureCommand of Kafka 4.3.1.

For example, `min.insync.replicas=2` goes to `inputs.static` if it is in a broker's file. If kafka-configs prints it, it
goes to `inputs.topics`, `inputs.nodes` or `inputs.cluster`, depending on the heading above it. A doubtful line gets an
`inputs.note`, which only informs, or `inputs.unclear`, which also keeps `--require` from passing.
"""

from __future__ import annotations

import codecs
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.assess import compose, strimzi, variables, yaml_tree
from tidegauge.checker.study.operations.assess.facts import (
    NODE_SETTINGS,
    TOPIC_NAME,
    Inputs,
    Node,
    Origin,
    Syntax,
    Topic,
    Values,
)
from tidegauge.checker.study.operations.assess.harmless import (
    KAFKA_SETTING_PREFIX,
    LOG_SETTINGS,
    check_setting,
    compare_client,
    normalise_path,
)
from tidegauge.checker.study.operations.assess.refusals import ASK_CLUSTER, add_example_commands, zookeeper_mode_error
from tidegauge.checker.study.operations.assess.settings import (
    ACKS,
    ELR,
    FLUSH,
    NOT_MODELLED,
    REPLICATION,
    TOPIC_SETTINGS,
)
from tidegauge.checker.study.operations.configuration import (
    SIZE_LIMIT,
    Setting,
    decode_like_kafka,
    parse_entries,
    parse_properties,
)
from tidegauge.checker.study.operations.formats import ENV, JSON, UNKNOWN, YAML, Format, other_format
from tidegauge.checker.study.operations.ignored_settings import ignored_lines
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import decode_text, read_bytes

OUTPUT_LIMIT: Final = 256 * 2**20

_NON_FILE_KEYS: Final = (REPLICATION, FLUSH, ELR)  # no properties file of Kafka's has these
_ROLES = "process.roles"
_ZOOKEEPER = "zookeeper.connect"
#: The mark of UTF-8, as Kafka reads it.
_BYTE_ORDER_MARK: Final = codecs.BOM_UTF8.decode("latin-1")
_MARKED_COMMENT: Final = re.compile(rf"{_BYTE_ORDER_MARK}[ \t\f]*[#!\n]")
_SHUTDOWN = "controlled.shutdown.enable"
_NODE_KEYS: Final = (_ROLES, _ZOOKEEPER, "node.id", "broker.id", "log.dirs", "log.dir", "listeners")
_CLIENT_KEYS: Final = ("bootstrap.servers", "key.serializer", "value.serializer", "client.id", "linger.ms")
#: What Connect, Streams, Spring and librdkafka call acks. Each has its own precedence.
_OTHER_ACKS: Final = ("producer.acks", "producer.override.acks", "spring.kafka.producer.acks", "request.required.acks")
_COMMON_KEYS: Final = ("security.protocol", "sasl.mechanism", "sasl.jaas.config", "compression.type")
_KNOWN_KEYS: Final = {
    *(*NODE_SETTINGS, ACKS, *_OTHER_ACKS, *_NON_FILE_KEYS),
    *(*_NODE_KEYS, *_CLIENT_KEYS, *_COMMON_KEYS, *NOT_MODELLED),
}

_IDS: Final = r"([0-9][0-9,]*)"
# Matches `Topic: orders  TopicId: …  PartitionCount: 6  ReplicationFactor: 3  Configs: min.insync.replicas=2`.
_TOPIC: Final = re.compile(
    rf"Topic: ?({TOPIC_NAME})\s+(?:TopicId: ?\S+\s+)?PartitionCount: ?(\d{{1,10}})"
    r"\s+ReplicationFactor: ?(\S+)\s+Configs:(.*)"
)
# Matches `Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2  Adding Replicas: 3`.
_PARTITION: Final = re.compile(
    rf"Topic: ?({TOPIC_NAME})\s+Partition: ?(\d+)\s+Leader: ?\S+\s+Replicas: ?{_IDS}\s+Isr:(.*)"
)
# Matches `Dynamic configs for topic orders are:` and `Default configs for brokers in the cluster are:`.
_SECTION: Final = re.compile(
    r"(?:Dynamic|All) configs for (\S+) (\S+) are:|Default configs for (\S+) in the cluster are:"
)
# Matches `flush.messages=1 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:flush.messages=1}`. The synonyms say at which
# levels the value is set.
_ENTRY: Final = re.compile(r"([\w.$-]+)=(.*?) sensitive=(?:true|false)(.*)")
# Matches `Feature: eligible.leader.replicas.version  …  FinalizedVersionLevel: 1  Epoch: 7`.
_FEATURE: Final = re.compile(r"Feature: (\S+)\s.*FinalizedVersionLevel: (\S+).*")
_TOOL_OUTPUT: Final = re.compile(
    r"(?m)^[ \t]*(?:Topic:|Feature: |(?:Dynamic|All|Default) configs for )| sensitive=[tf]"
)


def read_inputs(files: Sequence[Path]) -> Inputs:
    """Read the files, recognising each format by its content. Raises `UsageError` with file and line."""
    inputs = Inputs()
    project = compose.Project(inputs)
    resources = []
    env_files = {}  # read last, since a Compose file may include them
    for file in dict.fromkeys(files):
        content = read_bytes(file, limit=OUTPUT_LIMIT)
        text = decode_text(content, str(file), errors="replace")
        # Other formats may quote the tools, or have a key `Topic`.
        is_output = _TOOL_OUTPUT.match(next(_relevant_lines(text, ""), ("",))[0])
        # None means that the text looks like no other format than properties.
        file_format = None if is_output else other_format(text[:SIZE_LIMIT], str(file))
        if (file_format is None or file_format.name == UNKNOWN) and _TOOL_OUTPUT.search(text):
            _read_tool_output(inputs, text, str(file))
        elif file_format is None:
            _read_properties(inputs, content, str(file))
        elif file_format.name == ENV:
            env_files[file] = text
        else:
            resources += _read_yaml(inputs, project, text, file_format)
    for file, text in env_files.items():
        if file.resolve() not in project.env_files:
            variables.read_env_file(inputs, text, str(file))
    strimzi.read_resources(inputs, resources)
    # 0 means unknown: a running cluster that kafka-configs describes may have more brokers than the files define.
    inputs.brokers = 0 if inputs.nodes else inputs.brokers + project.count_brokers(len(inputs.static))
    # Applications' settings were put aside, since they are compared with the defaults of all nodes.
    for client_setting in inputs._of_clients:
        compare_client(inputs, *client_setting)
    for node in inputs.nodes:
        _require_kraft(node.values)
    return inputs


def _read_yaml(inputs: Inputs, project: compose.Project, text: str, file_format: Format) -> list[yaml_tree.Tree]:
    """Read a Compose file at once, but return Strimzi's resources for later, since they refer to other files."""
    is_generic = file_format.name in (YAML, JSON)
    documents: list[yaml_tree.Tree] = []
    if file_format.is_tree:
        try:
            documents = yaml_tree.parse_documents(text, file_format.where.file)
        except UsageError as error:
            raise add_example_commands(error if is_generic else file_format.refusal("assess", ASK_CLUSTER)) from None
    if any(map(strimzi.is_kubernetes, documents)):
        # `<<` is YAML's merge key. If it occurs, parse again to resolve it as kubectl does.
        merged_documents = (
            yaml_tree.parse_documents(text, file_format.where.file, as_kubectl=True) if "<<" in text else documents
        )
        return strimzi.collect_resources(inputs, merged_documents)
    if documents and all(map(compose.is_compose, documents)) and (is_generic or compose.has_images(documents[0])):
        for document in documents:
            project.read(document)
        return []
    message = f"this is {file_format.name}, but neither Strimzi's resources nor a Compose file"
    raise add_example_commands(
        UsageError(message, where=file_format.where, instead=ASK_CLUSTER)
        if is_generic
        else file_format.refusal("assess", ASK_CLUSTER)
    )


def _read_properties(inputs: Inputs, content: bytes, file: str) -> None:
    """Record a properties file as a node's, a producer's, or a fragment of unknown owner, judging by its keys."""
    text, settings = _parse_known_properties(inputs, content, file)
    _require_kraft(settings)
    is_node = any(name in settings for name in _NODE_KEYS)
    _check_all_entries(inputs, text, file, configures_nodes=is_node or any(name in settings for name in NODE_SETTINGS))
    if acks_alias := next((settings[name] for name in _OTHER_ACKS if name in settings), None):
        instead = f"Leave out this file and pass --set {ACKS}=VALUE"
        raise UsageError(f"assess reads {ACKS}, but not {acks_alias.name}", where=acks_alias.where, instead=instead)
    is_client = not is_node and any(name in settings for name in _CLIENT_KEYS)
    _reject_misplaced_keys(settings, is_node, is_client)
    # This matches `ALL` or `All`, but not `all`.
    if re.fullmatch(r"\W*(?!all)(?i:all)\W*", _get_text(settings, ACKS)):
        raise UsageError(
            "Kafka's producer rejects this acks", where=settings[ACKS].where, instead="Write all in lower case"
        )
    inputs.not_modelled.update(name for name in settings if name in NOT_MODELLED)
    values = {name: setting for name, setting in settings.items() if name in (*NODE_SETTINGS, ACKS)}
    # Remember the file, so that the report can say where to change a setting.
    if is_node or values.keys() - {ACKS}:
        inputs._origins.append(Origin(Syntax.PROPERTIES, SourceLocation(file, 0)))
    if is_client or ACKS in values:
        inputs._producer_files.append(file)
    if is_node:
        node_id = _get_text(settings, "node.id") or _get_text(settings, "broker.id")
        inputs.static.append(Node(values, node_id, _get_text(settings, _ROLES)))
    else:
        (inputs.producers if is_client else inputs.fragments).append(values)


def _parse_known_properties(inputs: Inputs, content: bytes, file: str) -> tuple[str, Values]:
    """Return the file's text and its known settings. Raises `UsageError` if it has none."""
    if len(content) > SIZE_LIMIT:
        raise UsageError("a properties file may have at most 1 MiB", where=SourceLocation(file, 1))
    relevant_keys = (*NODE_SETTINGS, ACKS, _ROLES, _ZOOKEEPER)
    text = decode_like_kafka(content, file, relevant_keys)
    # Tell the user of lines that seem to set a relevant key, but that Kafka would ignore.
    ineffective_lines = list(ignored_lines(text, file, relevant_keys))
    for where, cause in ineffective_lines:
        inputs.note(where, cause)
    settings = parse_properties(text, file, _KNOWN_KEYS)
    if not settings:
        where, why = ineffective_lines[0] if ineffective_lines else (SourceLocation(file, 1), "")
        message = "this file has no Kafka setting that assess knows"
        raise add_example_commands(UsageError(message, where=where, why=why, instead=ASK_CLUSTER))
    return text, settings


def _check_all_entries(inputs: Inputs, text: str, file: str, *, configures_nodes: bool) -> None:
    """Note any entry that could make the assessment wrong. Only a client may have keys that Kafka does not know."""
    for entry in parse_entries(text, file):
        if entry.key == "export":  # a shell's line has no effect
            continue
        where = SourceLocation(file, entry.line)
        if entry.line == 1 and text.startswith(_BYTE_ORDER_MARK):
            # Kafka reads even a comment as a setting here. That is harmless, unless a backslash joins the next line.
            if entry.last_line > 1 or not _MARKED_COMMENT.match(text):
                inputs.unclear(where, "the byte order mark hides a setting from Kafka, so save the file without it")
            continue
        check_setting(inputs, entry.key, entry.value, where, is_of_node=configures_nodes)
        if entry.key in LOG_SETTINGS and any(
            re.match(r"/tmp(?:/|$)", normalise_path(path)) for path in entry.value.split(",")
        ):
            inputs.unclear(where, "many hosts keep /tmp in memory or empty it, which loses the whole log")


def _reject_misplaced_keys(settings: Mapping[str, Setting], is_node: bool, is_client: bool) -> None:
    """Raise `UsageError` for a setting that has no effect in this kind of properties file."""
    misplaced_keys: tuple[str, ...] = ()
    owner = "broker or producer"
    if is_node:
        misplaced_keys = (ACKS,)
        owner = "a broker's"
    elif is_client:
        misplaced_keys = NODE_SETTINGS
        owner = "a producer's"
    for name in (*_NON_FILE_KEYS, *misplaced_keys):
        if name in settings:
            instead = f"Remove it; if the value is in effect by other means, pass --set {name}=VALUE"
            raise UsageError(f"{name} has no effect in {owner} properties", where=settings[name].where, instead=instead)


def _require_kraft(node: Values) -> None:
    if _get_text(node, _ZOOKEEPER) and not _get_text(node, _ROLES):
        raise zookeeper_mode_error(node[_ZOOKEEPER].where)


def _get_text(values: Values, name: str) -> str:
    return values[name].text.strip() if name in values else ""


def _read_tool_output(inputs: Inputs, text: str, file: str) -> None:
    """Parse the tools' output line by line. An entry of kafka-configs belongs to the last section heading above it."""
    section: Values | None = None
    topic = None
    broker = ""
    is_dynamic = is_cluster_default = False
    partition_counts: dict[str, tuple[int, SourceLocation]] = {}
    listed_partitions: defaultdict[str, set[str]] = defaultdict(set)
    for line, where in _relevant_lines(text, file):
        if line.startswith(("Topic:", "Feature:")) and line.count("Topic:") + line.count("Feature:") > 1:
            raise UsageError("several lines are joined here", where=where, instead="Keep the tool's line breaks")
        if match := _PARTITION.fullmatch(line):
            _read_partition_line(inputs, match, where)
            topic_name, partition = match.group(1, 2)
            listed_partitions[topic_name].add(partition)
        elif match := _TOPIC.fullmatch(line):
            _read_topic_line(inputs, match, where)
            section = None
            topic_name, partition_count = match.group(1, 2)
            partition_counts[topic_name] = (int(partition_count), where)
        elif match := _SECTION.fullmatch(line):
            entity_type, entity_name, type_with_defaults = match.groups()
            section = _open_section(inputs, entity_type or type_with_defaults, entity_name, where)
            topic = inputs.topics[entity_name] if entity_type == "topic" else None
            broker = entity_name if entity_type in ("broker", "brokers") else ""
            is_cluster_default = type_with_defaults in ("broker", "brokers")
            is_dynamic = line.startswith("Dynamic")  # such a section lists no inherited values
        elif match := _FEATURE.fullmatch(line):
            feature, level = match.groups()
            inputs.features.append({feature: Setting(feature, level, where)})
        elif section is not None and (match := _ENTRY.fullmatch(line)):
            key, value, synonyms = match.groups()
            if topic or broker or is_cluster_default:  # skip the sections of consumer groups and loggers
                is_default = not is_dynamic and not re.search("(?:DYNAMIC|STATIC)_", synonyms)
                _record_setting(inputs, section, Setting(key, value, where), is_default)
            # Note whether the topic or broker sets the value itself, or merely inherits it.
            if topic and key in section:
                topic.is_own[key] = is_dynamic or "DYNAMIC_TOPIC_CONFIG:" in synonyms
            if broker and key in section and (is_dynamic or f"DYNAMIC_BROKER_CONFIG:{key}=" in synonyms):
                inputs._per_broker.setdefault(broker, set()).add(key)
        else:
            message = "this line is not output of kafka-topics, kafka-configs or kafka-features"
            raise UsageError(message, where=where, instead="Remove it; properties go in a file of their own")
    for name, (count, where) in partition_counts.items():
        if len(listed_partitions[name] | {"0"}) < count:  # a topic's own line stands for partition 0
            remark = inputs.unclear if listed_partitions[name] else inputs.note  # --topics-with-overrides lists none
            remark(where, "some partitions of this topic are not listed, and may have fewer replicas")


def _relevant_lines(text: str, file: str) -> Iterator[tuple[str, SourceLocation]]:
    """Yield the lines, without blank lines, comments, and what kafka-configs prints about users and quotas."""
    for number, line in enumerate(map(str.strip, text.split("\n")), start=1):
        if line and not line.startswith(("#", "Quota configs for ", "SCRAM credential configs for ")):
            yield line, SourceLocation(file, number)


def _read_topic_line(inputs: Inputs, match: re.Match[str], where: SourceLocation) -> None:
    topic_name, _, factor_text, configs = match.groups()
    topic = inputs.topics.setdefault(topic_name, Topic())
    factor = Setting(REPLICATION, factor_text, where)
    topic.factors.setdefault(factor.integer(), factor)
    topic.descriptions.append({})
    for pair in configs.partition("MarkedForDeletion:")[0].split(","):
        name, _, value = pair.partition("=")
        _record_setting(inputs, topic.descriptions[-1], Setting(name.strip(), value, where))


def _read_partition_line(inputs: Inputs, match: re.Match[str], where: SourceLocation) -> None:
    """Record the replication factor before and after any reassignment. The topic's line covers only partition 0."""
    topic_name, partition, replica_ids, rest_of_line = match.groups()
    if topic_name not in inputs.topics:
        instead = "Run kafka-topics --describe without a filter such as --under-replicated-partitions"
        raise UsageError("this partition comes without its topic's settings", where=where, instead=instead)
    topic = inputs.topics[topic_name]
    replicas = set(replica_ids.split(",")) - {""}

    def count_without(word: str) -> int:
        ids = re.search(rf"{word} Replicas: ?{_IDS}", rest_of_line)
        return len(replicas - set(ids[1].split(","))) if ids else len(replicas)

    old_factor = count_without("Adding")
    new_factor = count_without("Removing")
    for count in (old_factor, new_factor):
        topic.factors.setdefault(count, Setting(REPLICATION, str(count), where))
    if min(old_factor, new_factor) < len(replicas):
        topic.moving |= {old_factor, new_factor}
    if partition == "0":  # the controller caps the whole topic's min ISR at this partition's replicas
        topic.first_factor = new_factor
    else:
        topic.other_factors |= {old_factor, new_factor}


def _open_section(inputs: Inputs, kind: str, name: str, where: SourceLocation) -> Values:
    """Return the dictionary for the entries below a heading, filed under its topic, its broker or the cluster."""
    values: Values = {}
    if kind == "topic":
        if not re.fullmatch(TOPIC_NAME, name or ""):
            raise UsageError("this is not a valid topic name", where=where)
        inputs.topics.setdefault(name, Topic()).descriptions.append(values)
    elif kind in ("broker", "brokers") and name:
        inputs.nodes.append(Node(values, name))
    elif kind in ("broker", "brokers"):
        inputs.cluster.append(values)
    return values


def _record_setting(inputs: Inputs, values: Values, setting: Setting, is_default: bool = False) -> None:
    """Keep a setting from a tool's output if the assessment needs it, and screen those that could make it wrong."""
    if setting.text == "null":
        return
    # With --all, hundreds of defaults are listed. So check only what can undermine a verdict: a log in memory, no
    # controlled shutdown, Confluent's replica placement or other changed settings, and names that Kafka does not have.
    is_confluent = ".placement." in setting.name or (setting.name.startswith("confluent.") and not is_default)
    needs_check = (
        setting.name in (*LOG_SETTINGS, _SHUTDOWN) or is_confluent or not KAFKA_SETTING_PREFIX.match(setting.name)
    )
    if setting.text and setting.where and needs_check:
        check_setting(inputs, setting.name, setting.text, setting.where)
    if setting.name in NOT_MODELLED:
        inputs.not_modelled.add(setting.name)
    elif setting.name in (*TOPIC_SETTINGS, *NODE_SETTINGS, _ROLES, _ZOOKEEPER):
        values[setting.name] = setting

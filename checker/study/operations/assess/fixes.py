"""Words a change of settings for the reports of `assess`: what it costs, and the commands or lines that apply it.

For example, for `min.insync.replicas=2` with three replicas, `costs` says "writes stop when 2 replicas are out of
sync". `instructions` gives a kafka-configs command if the topic is running, or lines of YAML if the Kubernetes operator
Strimzi manages it.

A change is for a group of topics. The group's `Scope` lists the places in the user's input that its settings came from,
and each `_describe_*` function handles one kind of place. A static setting is in a broker's files. A dynamic setting is
stored in the cluster, and overrides the files. ELR is eligible leader replicas (KIP-966).
"""

from __future__ import annotations

import json
import shlex
import textwrap
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from tidegauge.checker.base.text import count_text, listed
from tidegauge.checker.study.operations.assess.facts import Origin, Scope, Syntax
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.settings import (
    ACKS,
    DEFAULT_REPLICATION,
    ELR,
    FLUSH,
    REPLICATION,
    STORAGE,
    TOPIC_SETTINGS,
    Durability,
)
from tidegauge.checker.study.operations.configuration import MIN_ISR, UNCLEAN_ELECTION, node_names

_SERVER: Final = "--bootstrap-server HOST:9092"
_MAX_NAMES: Final = 3
_LOOP_WIDTH: Final = 70
_ENTITY_WIDTH: Final = 56
# For each format of a broker's configuration: the sentence that says where to edit, and the form of one setting.
_TEMPLATES_BY_SYNTAX: Final = {
    Syntax.PROPERTIES: ("In {}", "{name}={value}"),
    Syntax.STRIMZI: ("Under spec.kafka.config at {}", "{name}: {value}"),
    Syntax.COMPOSE_MAPPING: ("In the environment of the services at {}", '{variable}: "{value}"'),
    Syntax.COMPOSE_LIST: ("In the environment of the services at {}", "- {variable}={value}"),
    Syntax.ENV: ("In {}", "{variable}={value}"),
}
_PERSISTENT_STORAGE_ADVICE: Final = {
    Syntax.STRIMZI: (
        "Move the partitions to a node pool with this storage, since a pool's type cannot change:",
        ("storage: {type: persistent-claim, size: SIZE}",),
    ),
    Syntax.COMPOSE_MAPPING: ("Replace each broker's tmpfs with a named volume:", ("volumes: [VOLUME:LOG_DIR]",)),
}


class Instruction(NamedTuple):
    """`lines` are to be typed as they are, except for words in capitals such as HOST."""

    text: str
    lines: tuple[str, ...]


def costs(settings: Durability, changes: Mapping[str, str]) -> dict[str, str]:
    """Return what each changed setting costs in operation."""
    replicas = int(changes.get(REPLICATION, settings.replicas))
    spare = replicas - int(changes.get(MIN_ISR, settings.min_isr))
    cost_by_setting = {
        REPLICATION: f"{replicas} brokers store each partition instead of {settings.replicas}",
        MIN_ISR: f"writes stop when {spare + 1} replicas are out of sync" if spare else "any outage then stops writes",
        ACKS: "each write waits for every in-sync replica, and fails below min ISR",
        UNCLEAN_ELECTION: "a partition stays offline until a replica that may lead returns",
        ELR: "min ISR can no longer be set for a single broker",
        FLUSH: "every replica waits for its disk on each write",
        STORAGE: "a persistent volume for each broker",
    }
    return {name: cost_by_setting[name] for name in changes}


def instructions(group: Group, changes: Mapping[str, str], most_topics: int | None = None) -> Iterator[Instruction]:
    """Yield the instructions in the order to follow. A command for more than `most_topics` gets a placeholder."""
    scope = group._scope
    configs = {name: value for name, value in changes.items() if name in TOPIC_SETTINGS}
    factor = changes.get(REPLICATION)
    # The number of brokers is 0 if the input does not list the whole cluster.
    if factor and 0 < scope.brokers < int(factor):
        yield Instruction(f"First add brokers: the files define {scope.brokers}, and this needs {factor}.", ())
    if STORAGE in changes:
        is_strimzi = not any(node.syntax in (Syntax.COMPOSE_MAPPING, Syntax.COMPOSE_LIST) for node in scope.nodes)
        yield Instruction(*_PERSISTENT_STORAGE_ADVICE[Syntax.STRIMZI if is_strimzi else Syntax.COMPOSE_MAPPING])
    # `running` has the existing topics that no operator manages. They get more replicas only by a reassignment.
    if factor and scope.running:
        yield from _describe_reassignment(
            f"each partition of {_list_briefly(scope.running)}", scope.running[0], int(factor)
        )
    # The controller caps min ISR at the replicas of partition 0, so `capped` topics need more replicas there.
    elif MIN_ISR in changes and scope.capped:
        yield from _describe_reassignment(
            f"partition 0 of {_list_briefly(scope.capped)}", scope.capped[0], int(changes[MIN_ISR])
        )
    if configs and scope.running:
        yield _describe_topic_change(scope.running, configs, most_topics)
    if configs or factor:
        yield from _describe_declaration_edits(scope, configs, factor)
    # The group includes the topics that are created with the brokers' defaults.
    if scope.defaults:
        yield from _describe_default_change(scope, configs, factor, group.settings.elr)
        yield from _describe_override_removal(scope, list(configs))
    if ELR in changes:  # last: under ELR, raising min ISR and reassigning can themselves lose records
        lines = (f"kafka-features.sh {_SERVER} upgrade \\", f"  --feature {ELR}=1")
        start = "Once those changes are complete, for" if configs or factor else "For"
        yield Instruction(f"{start} the whole cluster, with metadata version 4.0 or later:", lines)
    if ACKS in changes:
        files = f"In {_list_briefly(scope.producers)} and every other" if scope.producers else "In every"
        yield Instruction(f"{files} producer's configuration:", (f"{ACKS}={changes[ACKS]}",))


def _list_briefly(places: Iterable[object]) -> str:
    names = list(dict.fromkeys(map(str, places)))
    return listed([*names[:_MAX_NAMES], f"{len(names) - _MAX_NAMES:,} more"] if len(names) > _MAX_NAMES else names)


def _describe_reassignment(partitions: str, topic: str, replicas: int) -> Iterator[Instruction]:
    entry = (
        f'  {{"topic": {json.dumps(topic)},',
        f'   "partition": 0, "replicas": {list(range(1, replicas + 1))}}}]}}',
    )
    text = f"In plan.json, list {replicas} of your brokers for {partitions}, the present ones first, as in:"
    yield Instruction(text, ('{"version": 1, "partitions": [', *entry))
    lines = (f"kafka-reassign-partitions.sh {_SERVER} \\", "  --execute --reassignment-json-file plan.json")
    yield Instruction("Then:", lines)


def _add_config_command(entity: str, configs: Mapping[str, str]) -> tuple[str, ...]:
    pairs = ",".join(f"{name}={value}" for name, value in configs.items())
    return _configs_command(entity, f"--add-config {pairs}")


def _configs_command(entity: str, change: str) -> tuple[str, ...]:
    kind, _, name = entity.partition(" ")
    entity_lines = [f"--entity-type {entity}"] if len(entity) <= _ENTITY_WIDTH else [f"--entity-type {kind}", name]
    return f"kafka-configs.sh {_SERVER} --alter \\", *(f"  {line} \\" for line in entity_lines), f"  {change}"


def _describe_topic_change(topics: Sequence[str], configs: Mapping[str, str], max_topics: int | None) -> Instruction:
    """Give a command for one topic, a shell loop for several, or a command with a placeholder for too many."""
    text = f"For the {count_text(len(topics), 'topics')}"
    if len(topics) == 1:
        return Instruction("For the topic:", _add_config_command(f"topics --entity-name {topics[0]}", configs))
    if max_topics is not None and len(topics) > max_topics:
        text += ", each in place of TOPIC (--json and --report have the whole loop):"
        return Instruction(text, _add_config_command("topics --entity-name TOPIC", configs))
    head = f"for topic in {' '.join(topics)}"
    *leading_lines, last_line = textwrap.wrap(
        head, _LOOP_WIDTH, subsequent_indent="    ", break_long_words=False, break_on_hyphens=False
    )
    body = (f"  {line}" for line in _add_config_command('topics --entity-name "$topic"', configs))
    return Instruction(f"{text}:", (*(f"{line} \\" for line in leading_lines), f"{last_line}; do", *body, "done"))


def _describe_declaration_edits(scope: Scope, configs: Mapping[str, str], factor: str | None) -> Iterator[Instruction]:
    """Say how to edit the files that create the topics: KafkaTopic resources, and `kafka-topics --create` commands."""
    if scope.resources:
        lines = []
        if factor:
            lines.append(f"replicas: {factor}")
        if configs:
            lines += ["config:", *(f"  {name}: {value}" for name, value in configs.items())]
        caveat = " (changing the replicas of an existing topic needs Cruise Control)" if factor else ""
        yield Instruction(f"Under spec of the KafkaTopic at {_list_briefly(scope.resources)}{caveat}:", tuple(lines))
    if scope.commands:
        lines = []
        if factor:
            lines.append(f"--replication-factor {factor}")
        lines += [f"--config {name}={value}" for name, value in configs.items()]
        text = f"In kafka-topics --create at {_list_briefly(scope.commands)}, which leaves an existing topic as it is:"
        yield Instruction(text, tuple(lines))


def _describe_default_change(
    scope: Scope, configs: Mapping[str, str], factor: str | None, has_elr: bool
) -> Iterator[Instruction]:
    """Say how to change the brokers' defaults. Editing the files may not be enough: a dynamic setting overrides
    them, and with ELR Kafka makes min ISR dynamic when it first starts.
    """
    # A broker may know a topic's setting under other names, of which the first has priority.
    node_configs = {node_names(name)[0]: value for name, value in configs.items()}
    is_strimzi = any(node.syntax is Syntax.STRIMZI for node in scope.nodes)
    # Advise a command if the input has kafka-configs output for the brokers, or no broker's file (`nodes`) to edit. The
    # default replication factor goes into the files either way.
    is_dynamic = not is_strimzi and (scope.has_dynamic or not scope.nodes)
    static = ({DEFAULT_REPLICATION: factor} if factor else {}) | ({} if is_dynamic else node_configs)
    if static:
        yield from _describe_node_edits(scope.nodes, static)
    if is_dynamic and node_configs:
        yield Instruction("As the cluster's default:", _add_config_command("brokers --entity-default", node_configs))
    elif has_elr and MIN_ISR in node_configs and not is_strimzi:
        text = "With ELR, a cluster that has run before ignores that min ISR. There, also:"
        yield Instruction(text, _add_config_command("brokers --entity-default", {MIN_ISR: node_configs[MIN_ISR]}))


def _describe_override_removal(scope: Scope, configs: Sequence[str]) -> Iterator[Instruction]:
    """Say how to delete single brokers' dynamic settings, unless Strimzi keeps them up to date by itself."""
    if any(node.syntax is Syntax.STRIMZI for node in scope.nodes):
        return
    lines: list[str] = []
    for broker, overrides in scope.per_broker.items():
        if names := ",".join(name for name in node_names(*configs) if name in overrides):
            lines += _configs_command(f"brokers --entity-name {shlex.quote(broker)}", f"--delete-config {names}")
    if lines:
        yield Instruction("A broker's own value overrides the default, so delete it:", tuple(lines))


def _describe_node_edits(nodes: Sequence[Origin], settings: Mapping[str, str]) -> Iterator[Instruction]:
    """Give the lines for the brokers' files, once for each format and each prefix of environment variables."""
    places: dict[tuple[Syntax, str], list[object]] = {}
    for node in nodes:
        places.setdefault((node.syntax, node.prefix), []).append(node.where)
    if not places:
        places[Syntax.PROPERTIES, ""] = ["server.properties"]
    caveat = " (existing topics keep their replicas)" if DEFAULT_REPLICATION in settings else ""
    for (syntax, prefix), where in places.items():
        text, form = _TEMPLATES_BY_SYNTAX[syntax]
        lines = (
            form.format(name=name, variable=prefix + name.upper().replace(".", "_"), value=value)
            for name, value in settings.items()
        )
        restart = "" if syntax is Syntax.STRIMZI else ", for every node, then restart"
        yield Instruction(f"{text.format(_list_briefly(where))}{restart}{caveat}:", tuple(lines))

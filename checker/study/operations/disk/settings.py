"""Works out the settings of a topic for `tidegauge disk`, with every possible value of a setting that is unknown.

Kafka looks for a setting at the topic, then at the node, then in the cluster's defaults, and last in the node's static
server.properties. The metadata log has only the first three. Suppose that none of them sets
unclean.leader.election.enable, and that --config gives no controller's file. `topic_settings` then returns `Rules` for
both false and true, and `examine.py` predicts the elections under each.

Elections follow the active controller's configuration, not the brokers' (ConfigurationControlManager.getTopicConfig,
read in 3.9).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations import configuration
from tidegauge.checker.study.operations.configuration import (
    CLEANUP_POLICY,
    MIN_ISR,
    REMOTE_STORAGE,
    UNCLEAN_ELECTION,
    Level,
    Setting,
    Settings,
)
from tidegauge.checker.study.operations.disk.cluster import ELR_FEATURE, Cluster
from tidegauge.checker.study.operations.disk.elections import Rules
from tidegauge.checker.study.operations.formats import other_format
from tidegauge.checker.study.operations.ignored_settings import ignored_lines
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import decode_text, read_bytes

_ROLES: Final = "process.roles"
_COPY_DISABLED: Final = "remote.log.copy.disable"
_CLEANUP_POLICIES: Final = ("compact", "delete")
_RELEVANT_KEYS: Final = configuration.node_names(MIN_ISR, UNCLEAN_ELECTION, CLEANUP_POLICY)
#: A file with none of these, and no relevant setting, is no evidence that the defaults apply.
_SERVER_KEYS: Final = (_ROLES, "node.id", "broker.id", "log.dirs", "log.dir", "listeners")
_CONFIG_ADVICE: Final = (
    f"Pass the server.properties that the controller runs with, or a file with its {UNCLEAN_ELECTION}=VALUE and "
    f"{MIN_ISR}=VALUE. A running controller shows them with kafka-configs.sh --bootstrap-controller HOST:9093 "
    "--describe --all --entity-type brokers --entity-name ID"
)


@dataclass(frozen=True, slots=True)
class StaticConfig:
    """The relevant part of a `server.properties`. A file without `process.roles` counts as a controller's."""

    settings: Settings
    is_controller: bool = True
    #: Warnings about lines that Kafka ignores.
    warnings: tuple[str, ...] = ()


def read_static(file: Path) -> StaticConfig:
    """Read a file of --config. Raises `UsageError`, even for an invalid value that no topic uses."""
    content = read_bytes(file, limit=configuration.SIZE_LIMIT)
    if file_format := other_format(decode_text(content, str(file), errors="replace"), str(file)):
        raise file_format.refusal("--config", _CONFIG_ADVICE)
    text = configuration.decode_like_kafka(content, str(file), (*_RELEVANT_KEYS, _ROLES))
    warnings = tuple(f"{where}: {cause}." for where, cause in ignored_lines(text, str(file), (*_RELEVANT_KEYS, _ROLES)))
    settings = configuration.parse_properties(text, str(file), (*_RELEVANT_KEYS, *_SERVER_KEYS))
    if not settings:
        where = SourceLocation(str(file), 0)
        raise UsageError(
            "this file has no settings of a Kafka server", where=where, why=" ".join(warnings), instead=_CONFIG_ADVICE
        )
    is_controller = _ROLES not in settings or "controller" in settings[_ROLES].choices(("broker", "controller"))
    static = StaticConfig(
        {name: settings[name] for name in _RELEVANT_KEYS if name in settings}, is_controller, warnings
    )
    topic_settings(Cluster(), topic="", files=[static], min_isr=None)  # raises if a value is invalid
    return static


@dataclass(frozen=True, slots=True)
class TopicSettings:
    """`rules` has every possibility, the likeliest first. `compacted` is none if nothing sets the cleanup policy."""

    rules: tuple[Rules, ...]
    compacted: bool | None
    tiered: bool
    was_compacted: bool
    uploads_disabled: bool


def topic_settings(cluster: Cluster, topic: str, files: Sequence[StaticConfig], min_isr: int | None) -> TopicSettings:
    """Resolve the topic's settings. `min_isr` replaces only the static value. Raises `UsageError` for a bad value."""
    controllers = [file for file in files if file.is_controller]
    override = {} if min_isr is None else {MIN_ISR: Setting(MIN_ISR, str(min_isr))}
    topic_config = cluster.topic_settings(topic)
    defaults = cluster.node_settings(None)

    def resolve_at_nodes(name: str, nodes: Sequence[int], configs: Sequence[StaticConfig]) -> list[Setting | None]:
        """Return the setting for each pair of a node and a file, or None where Kafka's default applies."""
        # Even without any node or file there must be one pair, since the topic or the cluster may have the setting.
        dynamic = [cluster.node_settings(node) for node in nodes] or [{}]
        statics = [{**file.settings, **override} for file in configs] or [override]
        return [
            configuration.resolve(name, topic=topic_config, node=node, cluster=defaults, static=static)
            for node, static in product(dynamic, statics)
        ]

    # Any voter may become the active controller. Without a controller's file, the brokers' files serve as a guess.
    unclean_settings = resolve_at_nodes(UNCLEAN_ELECTION, cluster.voters, controllers or files)
    unclean_values = _list_unclean_values(unclean_settings, has_controller_file=bool(controllers))

    min_isr_settings = resolve_at_nodes(MIN_ISR, cluster.voters, controllers or files)
    # The controller caps every partition's min ISR at the number of replicas of partition 0.
    first_partition = cluster.changes(topic, 0)
    factor = max(len(first_partition[-1].registration.replicas), 1) if first_partition else 1
    min_isr_values = [
        configuration.effective_min_isr(setting.integer() if setting else 1, factor) for setting in min_isr_settings
    ]
    # An unknown min ISR matters only with eligible leader replicas (ELR), since elections do not use it otherwise.
    has_elr = cluster.features.get(ELR_FEATURE, 0) > 0
    if has_elr and not override and not controllers and _depends_on_file(min_isr_settings):
        min_isr_values += range(1, factor + 1)

    policies = [
        setting.choices(_CLEANUP_POLICIES)
        for setting in resolve_at_nodes(CLEANUP_POLICY, list(cluster.brokers), files)
        if setting
    ]
    return TopicSettings(
        tuple(dict.fromkeys(Rules(has_elr, *pair) for pair in product(unclean_values, min_isr_values))),
        compacted=any("compact" in policy for policy in policies) if policies else None,
        tiered=REMOTE_STORAGE in topic_config and topic_config[REMOTE_STORAGE].boolean(),
        was_compacted=topic in cluster.once_compacted,
        uploads_disabled=_COPY_DISABLED in topic_config and topic_config[_COPY_DISABLED].boolean(),
    )


def _list_unclean_values(settings: Sequence[Setting | None], has_controller_file: bool) -> list[bool]:
    """Return the values that were found, with true first if the nodes disagree, and then any that are only possible."""
    values = sorted((setting is not None and setting.boolean() for setting in settings), reverse=True)
    if not has_controller_file and _depends_on_file(settings):
        values += [False, True]  # the caller drops duplicates, so this only appends the missing value
    return values


def _depends_on_file(settings: Sequence[Setting | None]) -> bool:
    """Return whether the metadata log leaves the value at some node to that node's server.properties."""
    return any(setting is None or setting.level is Level.STATIC for setting in settings)

"""The settings that apply to a topic, with every possible value where the disks do not have them.

Elections follow the configuration of the active controller, not that of the brokers
(ConfigurationControlManager.getTopicConfig, 3.9, read).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product
from pathlib import Path
from typing import Final

from tidegauge.checker._operations import configuration
from tidegauge.checker._operations.configuration import (
    CLEANUP_POLICY,
    MIN_ISR,
    REMOTE_STORAGE,
    UNCLEAN_ELECTION,
    Level,
    Setting,
    Settings,
)
from tidegauge.checker._operations.disk.cluster import ELR_FEATURE, Cluster
from tidegauge.checker._operations.disk.elections import Rules
from tidegauge.checker._operations.formats import other_format
from tidegauge.checker._operations.ignored import ignored_lines
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import decode_text, read_bytes

_ROLES: Final = "process.roles"
_COPY_DISABLED: Final = "remote.log.copy.disable"
_POLICIES: Final = ("compact", "delete")
_RELEVANT: Final = configuration.node_names(MIN_ISR, UNCLEAN_ELECTION, CLEANUP_POLICY)
#: A file with none of these, and no relevant setting, is no evidence that the defaults apply.
_SIGNS: Final = (_ROLES, "node.id", "broker.id", "log.dirs", "log.dir", "listeners")
_INSTEAD: Final = (
    f"Pass the server.properties that the controller runs with, or a file with its {UNCLEAN_ELECTION}=VALUE and "
    f"{MIN_ISR}=VALUE. A running controller shows them with kafka-configs.sh --bootstrap-controller HOST:9093 "
    "--describe --all --entity-type brokers --entity-name ID"
)


@dataclass(frozen=True, slots=True)
class StaticConfig:
    """The relevant part of a `server.properties`. A file without `process.roles` counts as a controller's."""

    settings: Settings
    is_controller: bool = True
    #: About lines that Kafka ignores.
    warnings: tuple[str, ...] = ()


def read_static(file: Path) -> StaticConfig:
    """Raises `UsageError`, also for an invalid value that no topic uses."""
    content = read_bytes(file, limit=configuration.SIZE_LIMIT)
    if other := other_format(decode_text(content, str(file), fallback="latin-1"), str(file)):
        raise other.refusal("--config", _INSTEAD)
    text = configuration.as_kafka_reads(content, str(file), (*_RELEVANT, _ROLES))
    ignored = tuple(f"{where}: {cause}." for where, cause in ignored_lines(text, str(file), (*_RELEVANT, _ROLES)))
    found = configuration.parse_properties(text, str(file), (*_RELEVANT, *_SIGNS))
    if not found:
        where = SourceLocation(str(file), 0)
        raise UsageError(
            "this file has no settings of a Kafka server", where=where, why=" ".join(ignored), instead=_INSTEAD
        )
    is_controller = _ROLES not in found or "controller" in found[_ROLES].choices(("broker", "controller"))
    static = StaticConfig({name: found[name] for name in _RELEVANT if name in found}, is_controller, ignored)
    topic_settings(Cluster(), "", [static], None)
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
    """`min_isr` replaces the static value only. Raises `UsageError` for an invalid value."""
    controllers = [file for file in files if file.is_controller]
    override = {} if min_isr is None else {MIN_ISR: Setting(MIN_ISR, str(min_isr))}
    own = cluster.topic_settings(topic)
    defaults = cluster.node_settings(None)

    def resolved(name: str, nodes: Sequence[int], among: Sequence[StaticConfig]) -> list[Setting | None]:
        dynamic = [cluster.node_settings(node) for node in nodes] or [{}]
        statics = [{**file.settings, **override} for file in among] or [override]
        return [
            configuration.resolve(name, topic=own, node=node, cluster=defaults, static=static)
            for node, static in product(dynamic, statics)
        ]

    def is_unknown(found: Sequence[Setting | None]) -> bool:
        return not controllers and any(each is None or each.level is Level.STATIC for each in found)

    elr = cluster.features.get(ELR_FEATURE, 0) > 0
    first = cluster.changes(topic, 0)
    factor = max(len(first[-1].registration.replicas), 1) if first else 1
    found = resolved(UNCLEAN_ELECTION, cluster.voters, controllers or files)
    unclean = sorted((each is not None and each.boolean() for each in found), reverse=True)
    if is_unknown(found):
        unclean += [False, True]
    found = resolved(MIN_ISR, cluster.voters, controllers or files)
    sizes = [configuration.effective_min_isr(each.integer() if each else 1, factor) for each in found]
    if elr and not override and is_unknown(found):  # min ISR affects elections only through the ELR
        sizes += range(1, factor + 1)
    policies = [each.choices(_POLICIES) for each in resolved(CLEANUP_POLICY, list(cluster.brokers), files) if each]
    return TopicSettings(
        tuple(dict.fromkeys(Rules(elr, *each) for each in product(unclean, sizes))),
        compacted=any("compact" in each for each in policies) if policies else None,
        tiered=REMOTE_STORAGE in own and own[REMOTE_STORAGE].boolean(),
        was_compacted=topic in cluster.once_compacted,
        uploads_disabled=_COPY_DISABLED in own and own[_COPY_DISABLED].boolean(),
    )

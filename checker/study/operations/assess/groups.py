"""Works out which settings each topic really has, and groups equal topics so that `assess` checks each group once.

Suppose that server.properties has min.insync.replicas=2, and a script creates the topics a, b and c with three
replicas, but overrides that setting with 1 for c. Then `grouped` returns the groups [a, b] and [c]. A value comes from
--set, else the topic, else the nodes (brokers and controllers), else Kafka's default. If the inputs disagree on a
value, that is an error, since a guess could hide a loss.

`Inputs` has all that the user supplied, already parsed. From configuration files come `static` (one entry for each
node), `producers`, and the topics that are `declared` by a script or for Strimzi, the Kubernetes operator. From the
output of Kafka's tools come the existing `topics`, and the values set at run time for single `nodes` or the `cluster`.

The hard part is that kafka-topics prints a topic's own values and those that it inherits alike. Only kafka-configs or a
declaration tells which is which, in `Topic.is_own`. ELR is eligible leader replicas (KIP-966).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Final

from tidegauge.checker.study.operations.assess.facts import Inputs, Node, Scope, Topic, Unknown, Values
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
from tidegauge.checker.study.operations.assess.version import numbers
from tidegauge.checker.study.operations.configuration import (
    MIN_ISR,
    UNCLEAN_ELECTION,
    Setting,
    effective_min_isr,
    is_placeholder,
    node_names,
    resolve,
)
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.study.releases import Release

_DEFAULTS: Final = {REPLICATION: "1", MIN_ISR: "1", ACKS: "all", UNCLEAN_ELECTION: "false", FLUSH: "unlimited"}
_ALIASES: Final = {DEFAULT_REPLICATION: REPLICATION, **dict.fromkeys(node_names(FLUSH), FLUSH)}
#: Their coordinators answer once the high watermark has passed a record, whatever producers use.
_INTERNAL_TOPICS: Final = ("__consumer_offsets", "__transaction_state", "__share_group_state")
#: The first metadata version with which a new cluster has ELR (see EligibleLeaderReplicasVersion in Kafka 4.3.1).
_ELR_SINCE: Final = (4, 1)
_NO_CONTROLLER: Final = (
    f"Add a controller's properties: Kafka takes {UNCLEAN_ELECTION}, {DEFAULT_REPLICATION} and, with ELR, {MIN_ISR} "
    "from there. They are assumed to equal the brokers'."
)


@dataclass(slots=True)
class Group:
    """Topics with equal settings. An empty list stands for a topic created with the defaults.

    `assumed` has the defaults of Kafka that were used for any topic, and `_scope` says where to change the settings.
    """

    settings: Durability
    topics: list[str] = field(default_factory=list)
    assumed: dict[str, str] = field(default_factory=dict)
    notes: set[str] = field(default_factory=set)
    _scope: Scope = field(default_factory=Scope, repr=False, compare=False)


@dataclass(frozen=True, slots=True)
class _NodeValues:
    """The distinct values of a setting at all nodes or producers, and at the brokers. None is Kafka's default."""

    everywhere: Sequence[Setting | None]
    brokers: Sequence[Setting | None]


def overrides_of(texts: Iterable[str]) -> Values:
    """Parse the arguments of `--set`. Raises `UsageError`, which never quotes a value."""
    overrides: Values = {}
    for text in texts:
        typed_name, equals, value = (part.strip() for part in text.partition("="))
        if not equals:
            raise UsageError("--set takes NAME=VALUE", instead=f"Write --set {MIN_ISR}=2")
        name = _ALIASES.get(typed_name, typed_name)
        known_names = [*_DEFAULTS, ELR]
        if name not in known_names:
            raise UsageError(
                f"assess does not model the setting {typed_name!r}", instead=nearest(typed_name, known_names)
            )
        setting = Setting(typed_name, value)
        if _parse_value(overrides.setdefault(name, setting)) != _parse_value(setting):
            raise UsageError(f"--set gives {name} two values", instead="Leave out one of them")
        if typed_name == name:  # A setting has one name for topics and one for brokers. The former wins.
            overrides[name] = setting
    return overrides


def grouped(inputs: Inputs, overrides: Mapping[str, Setting], release: Release) -> list[Group]:
    """Return the groups, the largest first. Raises `UsageError` where the inputs disagree on a value that matters."""
    _require_valid(inputs)
    resolver = _Resolver(inputs, overrides, release)
    common_notes = set(inputs.notes())
    if {file.roles for file in inputs.static} == {"broker"}:
        common_notes.add(_NO_CONTROLLER)
    groups: dict[Durability, Group] = {}
    first_mentions: dict[str, tuple[Topic, list[Group]]] = {}
    topics = sorted([*inputs.topics.items(), *inputs.declared], key=lambda pair: pair[0])
    strimzi_topics = {name for name, topic in inputs.declared if topic._is_resource}
    # The empty name stands for a topic that is created with the defaults.
    for name, topic in topics or [("", Topic())]:
        topic_groups = list(resolver.resolve_topic(name, topic))
        if topic.declared and name in first_mentions:
            _require_same_settings(name, topic, topic_groups[0], *first_mentions[name])
        first_mentions.setdefault(name, (topic, topic_groups))
        for topic_group in topic_groups:
            group = groups.setdefault(
                topic_group.settings, Group(topic_group.settings, notes=set(common_notes), _scope=_new_scope(inputs))
            )
            _add_topic_to_scope(group._scope, name, topic, is_managed=name in strimzi_topics)
            group._scope.capped += topic_group._scope.capped
            # The topics are sorted, so a repeated name can only be the last one in the list.
            if name and group.topics[-1:] != [name]:
                group.topics.append(name)
            group.assumed |= topic_group.assumed
            group.notes |= topic_group.notes
    return sorted(groups.values(), key=lambda group: -len(group.topics))


def _new_scope(inputs: Inputs) -> Scope:
    """Begin the record of where a group's settings can be changed, from which the report words its advice."""
    has_dynamic = bool(inputs.nodes or inputs.cluster)
    scope = Scope(inputs._origins, inputs._producer_files, has_dynamic, inputs._per_broker, inputs.brokers)
    return replace(scope, unclear=list(inputs.notes(only_unclear=True)))


def _add_topic_to_scope(scope: Scope, name: str, topic: Topic, is_managed: bool) -> None:
    """Record where to change the topic. A topic that Strimzi manages gets no command, since Strimzi would undo it."""
    if not name:
        scope.defaults = True
    elif declared_at := topic.declared:
        (scope.resources if topic._is_resource else scope.commands).append(declared_at)
    elif not is_managed:
        scope.running.append(name)


class _Resolver:
    """Finds the settings of one topic after another."""

    def __init__(self, inputs: Inputs, overrides: Mapping[str, Setting], release: Release) -> None:
        self._inputs = inputs
        self._overrides = overrides
        self._release = release
        self._inherited_value = cache(partial(_resolve_inherited, inputs))
        self._node_values = cache(partial(_resolve_at_nodes, inputs))
        # ELR is on by default only if the release says so and no input names a version from before that default.
        versions = (*inputs.metadata_versions, *inputs.versions)
        self._pre_elr_version = next((version for version in versions if numbers(version) < _ELR_SINCE), None)
        self._defaults = {**_DEFAULTS, ELR: str(int(release.elr_by_default and self._pre_elr_version is None))}

    def resolve_topic(self, name: str, topic: Topic) -> Iterator[Group]:
        """Yield a group for each replication factor that the topic's partitions have, or are moving to."""
        notes: set[str] = set()
        overrides = {
            key: setting for key, setting in self._overrides.items() if _override_applies(setting, topic, notes)
        }
        overrides |= {ACKS: Setting(ACKS, "all")} if name in _INTERNAL_TOPICS else {}
        settings = {
            key: overrides.get(key) or _resolve_topic_setting(topic, key, self._node_values, notes)
            for key in TOPIC_SETTINGS
        }
        settings |= {key: overrides.get(key) or self._inherited_value(key) for key in (ACKS, ELR)}
        factors = [overrides[REPLICATION]] if REPLICATION in overrides else list(topic.factors.values())
        for factor in factors or (self._inherited_value(DEFAULT_REPLICATION),):
            all_settings = {REPLICATION: factor, **settings}
            values = {
                key: _parse_value(setting) if setting else self._defaults[key] for key, setting in all_settings.items()
            }
            # An existing topic whose partitions were not listed may have any replication factor.
            is_guessed = bool(name) and not factors and not topic.declared
            group = Group(
                _build_settings(values, self._inputs.is_ephemeral), notes={*notes, *_explain_values(values, is_guessed)}
            )
            # Record each value that no input states, so that the report can list it as an assumption.
            group.assumed = {key: values[key] for key, setting in all_settings.items() if setting is None}
            group.assumed |= {REPLICATION: values[REPLICATION]} if is_guessed else {}
            if self._inputs.lacks_storage and not self._inputs.is_ephemeral:
                group.assumed[STORAGE] = "persistent"
            self._require_possible(group.settings, factor, settings[ELR], is_running=name in self._inputs.topics)
            if settings[ELR] is None:
                group.notes.update(self._explain_assumed_elr())
            if REPLICATION not in overrides:
                _cap_min_isr_by_partition_0(group, name, topic)
            yield group

    def _require_possible(
        self, settings: Durability, factor: Setting | None, feature: Setting | None, is_running: bool
    ) -> None:
        """Refuse a replication `factor` or an ELR `feature` level that the model, cluster or release cannot have."""
        if factor and settings.replicas > LARGEST_BOUND:
            raise UsageError(f"the replication factor is above {LARGEST_BOUND:,}", where=factor.where)
        # A factor from --set has no `where`, and `brokers` is 0 if the files may not list them all.
        if factor and factor.where and not is_running and 0 < self._inputs.brokers < settings.replicas:
            raise UsageError(
                f"Kafka cannot place {settings.replicas} replicas on the {self._inputs.brokers} "
                f"{'broker' if self._inputs.brokers == 1 else 'brokers'} that the files define",
                where=factor.where,
                instead=f"Add the other brokers' files, or pass --set {REPLICATION}=N",
            )
        if settings.elr and not self._release.supports_elr:
            message = f"Kafka {self._release.version} has no eligible leader replicas"
            raise UsageError(message, where=feature.where if feature else None, instead="They need 4.0 or later")

    def _explain_assumed_elr(self) -> Iterator[str]:
        if self._release.elr_by_default and self._pre_elr_version:
            version = self._pre_elr_version
            yield f"{version.where}: a cluster created at {version.text} has no ELR until it is enabled."
        elif self._release.elr_by_default:
            yield f"An upgraded cluster may have {ELR}=0: add the output of kafka-features describe."


def _require_valid(inputs: Inputs) -> None:
    """Parse every value, since Kafka does not start with an invalid value even if no topic uses it."""
    for values in (*(node.values for node in inputs.static), *inputs.fragments, *inputs.producers):
        for setting in filter(_is_stated, values.values()):
            _parse_value(setting)


def _is_stated(setting: Setting) -> bool:
    return not isinstance(setting, Unknown) and not is_placeholder(setting.text)


def _require_same_settings(
    name: str, topic: Topic, group: Group, earlier_topic: Topic, earlier_groups: Sequence[Group]
) -> None:
    """Refuse a topic that a file declares with other settings than another file or Kafka's tools show."""
    if all(earlier_group.settings != group.settings for earlier_group in earlier_groups):
        values = group.settings.as_kafka()
        old_values = earlier_groups[0].settings.as_kafka()
        key = next(key for key in values | old_values if values.get(key) != old_values.get(key))
        place = earlier_topic.declared or next((factor.where for factor in earlier_topic.factors.values()), None)
        raise UsageError(
            f"topic {name} has {key}={values.get(key, _DEFAULTS.get(key))} here, "
            f"but {old_values.get(key, _DEFAULTS.get(key))} {f'at {place}' if place else 'according to kafka-configs'}",
            key=key,
            where=topic.declared,
            instead=f"Assess the files separately, or choose with --set {key}=VALUE",
        )


def _cap_min_isr_by_partition_0(group: Group, name: str, topic: Topic) -> None:
    """Lower the group's min ISR if the topic's partition 0 has fewer replicas than that, and note reassignments.

    Suppose that min ISR is 2, and partition 0 has one replica while the others have three. The controller then keeps
    the ELR of all partitions as if min ISR were 1 (ReplicationControlManager.getTopicEffectiveMinIsr in Kafka 4.3.1).
    """
    settings = group.settings
    cap = topic.first_factor  # the number of replicas of partition 0
    has_partition_in_reassignment = settings.replicas in topic.moving
    if has_partition_in_reassignment:
        group.notes.add("A partition under reassignment is assessed before it and at its target, but not in between.")
    has_other_partitions = settings.replicas in topic.other_factors
    if settings.elr and cap and cap < settings.min_isr and has_other_partitions:
        group.settings = replace(settings, min_isr=cap)
        group._scope.capped.append(name)
        group.notes.add(
            f"The controller caps {MIN_ISR} at {cap} where partition 0 has, or is being reassigned to, that many "
            "replicas. Raising the setting does not help there: add replicas to partition 0."
        )


def _build_settings(values: Mapping[str, str], ephemeral: bool) -> Durability:
    replicas = int(values[REPLICATION])
    return Durability(
        replicas,
        effective_min_isr(int(values[MIN_ISR]), replicas),
        values[ACKS],
        unclean=values[UNCLEAN_ELECTION] == "true",
        flushes=values[FLUSH] == "1",
        elr=values[ELR] == "1",
        ephemeral=ephemeral,
    )


def _explain_values(values: Mapping[str, str], factor_is_guessed: bool) -> Iterable[str]:
    if int(values[MIN_ISR]) > int(values[REPLICATION]):
        yield f"{MIN_ISR}={values[MIN_ISR]} is capped at {REPLICATION}={values[REPLICATION]}, as in Kafka."
    if values[ACKS] == "0":
        yield "acks=0 acknowledges nothing. It loses at least what acks=1 loses, which is shown."
    if factor_is_guessed:
        yield f"Topics without kafka-topics output are taken to have the {DEFAULT_REPLICATION}."


def _parse_value(setting: Setting) -> str:
    """Return the value in a canonical spelling. Flushing after several messages guarantees no more than never."""
    name = _ALIASES.get(setting.name, setting.name)
    if name == ACKS:
        return setting.choice(("all", "-1", "1", "0")).replace("-1", "all")
    if name in (UNCLEAN_ELECTION, ELR):
        return setting.choice(("0", "1") if name == ELR else ("true", "false"))
    return _DEFAULTS[FLUSH] if name == FLUSH and setting.integer() > 1 else str(setting.integer())


def _override_applies(override: Setting, topic: Topic, notes: set[str]) -> bool:
    """Whether a --set applies to the topic.

    `--set flush.messages=…` uses the topic's name for the setting, and always applies. With the broker's name,
    `log.flush.interval.messages`, it changes only a default, and so does not replace a topic's own value.
    """
    name = _ALIASES.get(override.name, override.name)
    topic_values = (
        topic.factors.values() if name == REPLICATION else [description.get(name) for description in topic.descriptions]
    )
    is_same = all(
        _is_stated(setting) and _parse_value(setting) == _parse_value(override) for setting in topic_values if setting
    )
    is_inherited = topic.is_own.get(name) is False
    if is_inherited or is_same:
        return True
    # If it is unknown whether the flush interval is inherited, take the less safe value, which is any other than 1.
    is_origin_unknown = name not in topic.is_own
    applies = override.name == name or (name == FLUSH and is_origin_unknown and _parse_value(override) != "1")
    notes.add(f"--set {override.name} {'replaces' if applies else 'does not change'} the value shown for a topic.")
    return applies


def _resolve_topic_setting(
    topic: Topic, name: str, node_values: Callable[[str], _NodeValues], notes: set[str]
) -> Setting | None:
    """Return the topic's value, or None for Kafka's default.

    The tools show the view of one broker. An inherited value may differ at another broker, or at the controller, which
    decides on unclean elections. So those nodes must agree.
    """
    topic_value = _find_stated_value(topic.descriptions, name)
    if topic.is_own.get(name):
        return topic_value
    nodes = node_values(name)
    is_election = name == UNCLEAN_ELECTION
    if topic_value is None:
        # kafka-topics shows the value in effect, except for the controller's value for elections.
        is_shown_by_kafka_topics = bool(topic.factors) and not topic.declared
        if is_election or not is_shown_by_kafka_topics:
            return _require_agreement(nodes.everywhere)
        # kafka-topics omits only what is at Kafka's default, and no value of these settings is weaker.
        if any(setting and _parse_value(setting) != _DEFAULTS[name] for setting in nodes.everywhere):
            notes.add(f"The nodes' value of {name} is not in effect: kafka-topics does not show it.")
        return None
    is_inherited = topic.is_own.get(name) is False
    if any(setting and _parse_value(setting) == _parse_value(topic_value) for setting in nodes.brokers):
        # A broker has this value, so the topic may have inherited it, and could get another value at another node.
        _require_agreement(nodes.everywhere if is_election else nodes.brokers)
    elif is_election and (is_inherited or not nodes.brokers):
        # The value may come from a broker whose file was not given. If it is `false`, a controller with `true` would
        # still elect uncleanly, so refuse that.
        enabling_settings = (setting for setting in nodes.everywhere if setting and setting.boolean())
        _require_agreement([topic_value, *enabling_settings])
    return topic_value


def _resolve_inherited(inputs: Inputs, name: str) -> Setting | None:
    """Return the value for a topic that sets none. Every node, or every producer, must arrive at the same value."""
    if name == ELR:  # a cluster that does not list the feature has level 0, and keeps it when upgraded
        return _find_stated_value(inputs.features, name) or (Setting(ELR, "0") if inputs.features else None)
    return _require_agreement(_resolve_at_nodes(inputs, name).everywhere)


def _collect_stated_values(sections: Sequence[Values], name: str) -> Values:
    """Return what the sections state for a setting, under each name that a node has for the setting."""
    values: Values = {}
    for key in node_names(name):
        if setting := _find_stated_value(sections, key):
            values[key] = setting
    return values


def _resolve_at_nodes(inputs: Inputs, name: str) -> _NodeValues:
    cluster = _collect_stated_values(inputs.cluster, name)
    # A fragment is a file that names no node or client, so its values apply wherever a node's own file is silent.
    fragment_values = _collect_stated_values(inputs.fragments, name)
    files = [Node(producer) for producer in inputs.producers] if name == ACKS else list(inputs.static)
    if fragment_values or not files:
        files.append(Node({}))
    everywhere: dict[str, Setting | None] = {}
    brokers: dict[str, Setting | None] = {}
    for node, file in _pair_sections_with_files(inputs.nodes, files):
        setting = resolve(name, node=node.values, cluster=cluster, static=fragment_values | file.values)
        # Keep one setting for each distinct value. A node that is only a controller is not among the brokers.
        for values in (everywhere,) if file.roles == "controller" else (everywhere, brokers):
            values.setdefault(_parse_value(setting) if setting else "", setting)
    return _NodeValues(list(everywhere.values()), list(brokers.values()))


def _pair_sections_with_files(sections: Sequence[Node], files: Sequence[Node]) -> Iterable[tuple[Node, Node]]:
    """Pair each node's dynamic settings with its file. Any file may stand in for a file that was not given."""
    for section in sections:
        has_own_file = any(file.id == section.id for file in files)
        yield from ((section, file) for file in files if not has_own_file or file.id in (section.id, ""))
    # Add the files of nodes without dynamic settings. A broker's file without an id was paired with every section.
    for file in files:
        is_template = not file.id and file.roles != "controller"
        is_paired = bool(sections) if is_template else any(section.id == file.id for section in sections)
        if not is_paired:
            yield Node({}), file


def _find_stated_value(sections: Sequence[Values], name: str) -> Setting | None:
    return _require_agreement([section[name] for section in sections if name in section])


def _require_agreement(candidates: Sequence[Setting | None]) -> Setting | None:
    """Return the value on which all candidates agree, or raise `UsageError`. None stands for Kafka's default."""
    reference = next(filter(None, candidates), None)
    if reference is None:
        return None
    name = _ALIASES.get(reference.name, reference.name)
    for candidate in candidates:
        if (value := _parse_value(candidate) if candidate else _DEFAULTS[name]) != _parse_value(reference):
            other_place = f"at {candidate.where}" if candidate else "by default for another node or producer"
            raise UsageError(
                f"{reference.name} is {_parse_value(reference)} here, but {value} {other_place}",
                key=name,
                where=reference.where,
                instead=f"Assess the files separately, or choose with --set {name}=VALUE",
            )
    return reference

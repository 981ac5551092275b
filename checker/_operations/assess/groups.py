"""Resolve each topic's settings as Kafka does, and group the topics whose settings are equal."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Final

from tidegauge.checker._operations.assess.facts import Inputs, Node, Scope, Topic, Unknown, Values
from tidegauge.checker._operations.assess.settings import (
    ACKS,
    DEFAULT_REPLICATION,
    ELR,
    FLUSH,
    REPLICATION,
    STORAGE,
    TOPIC_SETTINGS,
    Durability,
)
from tidegauge.checker._operations.assess.version import numbers
from tidegauge.checker._operations.configuration import (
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
from tidegauge.model.kafka.releases import Release

_DEFAULTS: Final = {REPLICATION: "1", MIN_ISR: "1", ACKS: "all", UNCLEAN_ELECTION: "false", FLUSH: "unlimited"}
_ALIASES: Final = {DEFAULT_REPLICATION: REPLICATION, **dict.fromkeys(node_names(FLUSH), FLUSH)}
#: Their coordinators answer once the high watermark has passed a record, whatever producers use.
_INTERNAL: Final = ("__consumer_offsets", "__transaction_state", "__share_group_state")
#: The first metadata version with which a new cluster has ELR (EligibleLeaderReplicasVersion, 4.3.1, read).
_ELR_SINCE: Final = (4, 1)
_NO_CONTROLLER: Final = (
    f"Add a controller's properties: Kafka takes {UNCLEAN_ELECTION}, {DEFAULT_REPLICATION} and, with ELR, {MIN_ISR} "
    "from there. They are assumed to equal the brokers'."
)


@dataclass(slots=True)
class Group:
    """Topics with equal settings; none stands for a topic created with the defaults. `assumed` are the defaults of
    Kafka that were used for any of them."""

    settings: Durability
    topics: list[str] = field(default_factory=list)
    assumed: dict[str, str] = field(default_factory=dict)
    notes: set[str] = field(default_factory=set)
    _scope: Scope = field(default_factory=Scope, repr=False, compare=False)


@dataclass(frozen=True, slots=True)
class _Resolved:
    """The distinct values of a setting at all nodes or producers, and at the brokers. None is Kafka's default."""

    everywhere: Sequence[Setting | None]
    brokers: Sequence[Setting | None]


def overrides_of(texts: Iterable[str]) -> Values:
    """The settings of `--set`. Raises `UsageError`, which never quotes a value."""
    found: Values = {}
    for text in texts:
        given, equals, value = (part.strip() for part in text.partition("="))
        if not equals:
            raise UsageError("--set takes NAME=VALUE", instead=f"Write --set {MIN_ISR}=2")
        name = _ALIASES.get(given, given)
        known = [*_DEFAULTS, ELR]
        if name not in known:
            raise UsageError(f"assess does not model the setting {given!r}", instead=nearest(given, known))
        setting = Setting(given, value)
        if _parsed(found.setdefault(name, setting)) != _parsed(setting):
            raise UsageError(f"--set gives {name} two values", instead="Leave out one of them")
        if given == name:  # the topic's name reaches further than the broker's
            found[name] = setting
    return found


def grouped(inputs: Inputs, overrides: Mapping[str, Setting], release: Release) -> list[Group]:
    """The largest group first. Raises `UsageError` where the inputs disagree on a value that matters."""
    _require_valid(inputs)
    resolver = _Resolver(inputs, overrides, release)
    shared = set(inputs.notes())
    if {file.roles for file in inputs.static} == {"broker"}:
        shared.add(_NO_CONTROLLER)
    groups: dict[Durability, Group] = {}
    earlier: dict[str, tuple[Topic, list[Group]]] = {}
    topics = sorted([*inputs.topics.items(), *inputs.declared], key=lambda each: each[0])
    managed = {name for name, topic in inputs.declared if topic._is_resource}
    for name, topic in topics or [("", Topic())]:
        found = list(resolver.groups(name, topic))
        if topic.declared and name in earlier:
            _require_alike(name, topic, found[0], *earlier[name])
        earlier.setdefault(name, (topic, found))
        for each in found:
            group = groups.setdefault(each.settings, Group(each.settings, notes=set(shared), _scope=_scope(inputs)))
            _place(group._scope, name, topic, is_managed=name in managed)
            group._scope.capped += each._scope.capped
            if name and group.topics[-1:] != [name]:
                group.topics.append(name)
            group.assumed |= each.assumed
            group.notes |= each.notes
    return sorted(groups.values(), key=lambda group: -len(group.topics))


def _scope(inputs: Inputs) -> Scope:
    has_dynamic = bool(inputs.nodes or inputs.cluster)
    scope = Scope(inputs._origins, inputs._producer_files, has_dynamic, inputs._per_broker, inputs.brokers)
    return replace(scope, unclear=list(inputs.notes(only_unclear=True)))


def _place(scope: Scope, name: str, topic: Topic, is_managed: bool) -> None:
    """Strimzi would undo a command that changes one of its topics."""
    if not name:
        scope.defaults = True
    elif topic.declared:
        (scope.resources if topic._is_resource else scope.commands).append(topic.declared)
    elif not is_managed:
        scope.running.append(name)


class _Resolver:
    """Finds the settings of one topic after another."""

    def __init__(self, inputs: Inputs, overrides: Mapping[str, Setting], release: Release) -> None:
        self._inputs = inputs
        self._overrides = overrides
        self._release = release
        self._inherited = cache(partial(_inherited, inputs))
        self._resolved = cache(partial(_resolved, inputs))
        versions = (*inputs.metadata_versions, *inputs.versions)
        self._old = next((each for each in versions if numbers(each) < _ELR_SINCE), None)
        self._defaults = {**_DEFAULTS, ELR: str(int(release.elr_by_default and self._old is None))}

    def groups(self, name: str, topic: Topic) -> Iterator[Group]:
        """One for each replication factor that its partitions have, or are moving to."""
        notes: set[str] = set()
        given = {key: setting for key, setting in self._overrides.items() if _reaches(setting, topic, notes)}
        given |= {ACKS: Setting(ACKS, "all")} if name in _INTERNAL else {}
        found = {key: given.get(key) or _of_topic(topic, key, self._resolved, notes) for key in TOPIC_SETTINGS}
        found |= {key: given.get(key) or self._inherited(key) for key in (ACKS, ELR)}
        factors = [given[REPLICATION]] if REPLICATION in given else list(topic.factors.values())
        for factor in factors or (self._inherited(DEFAULT_REPLICATION),):
            chosen = {REPLICATION: factor, **found}
            values = {key: _parsed(setting) if setting else self._defaults[key] for key, setting in chosen.items()}
            is_guessed = bool(name) and not factors and not topic.declared
            group = Group(_durability(values, self._inputs.is_ephemeral), notes={*notes, *_notes(values, is_guessed)})
            group.assumed = {key: values[key] for key, setting in chosen.items() if setting is None}
            group.assumed |= {REPLICATION: values[REPLICATION]} if is_guessed else {}
            if self._inputs.lacks_storage and not self._inputs.is_ephemeral:
                group.assumed[STORAGE] = "persistent"
            self._require_possible(group.settings, factor, found[ELR], is_running=name in self._inputs.topics)
            if found[ELR] is None:
                group.notes.update(self._about_elr())
            if REPLICATION not in given:
                _apply_partitions(group, name, topic)
            yield group

    def _require_possible(
        self, settings: Durability, factor: Setting | None, feature: Setting | None, is_running: bool
    ) -> None:
        if factor and settings.replicas > LARGEST_BOUND:
            raise UsageError(f"the replication factor is above {LARGEST_BOUND:,}", where=factor.where)
        if factor and factor.where and not is_running and 0 < self._inputs.brokers < settings.replicas:
            raise UsageError(
                f"Kafka cannot place {settings.replicas} replicas on the {self._inputs.brokers} "
                f"{'broker' if self._inputs.brokers == 1 else 'brokers'} that the files define",
                where=factor.where,
                instead=f"Add the other brokers' files, or pass --set {REPLICATION}=N",
            )
        if settings.elr and not self._release.supports_elr:
            what = f"Kafka {self._release.version} has no eligible leader replicas"
            raise UsageError(what, where=feature.where if feature else None, instead="They need 4.0 or later")

    def _about_elr(self) -> Iterator[str]:
        if self._release.elr_by_default and self._old:
            yield f"{self._old.where}: a cluster created at {self._old.text} has no ELR until it is enabled."
        elif self._release.elr_by_default:
            yield f"An upgraded cluster may have {ELR}=0: add the output of kafka-features describe."


def _require_valid(inputs: Inputs) -> None:
    """Kafka does not start with an invalid value, even one that no topic uses."""
    for values in (*(each.values for each in inputs.static), *inputs.fragments, *inputs.producers):
        for setting in filter(_is_stated, values.values()):
            _parsed(setting)


def _is_stated(setting: Setting) -> bool:
    return not isinstance(setting, Unknown) and not is_placeholder(setting.text)


def _require_alike(name: str, topic: Topic, group: Group, other: Topic, others: Sequence[Group]) -> None:
    """Two files ask for the same topic, or one does and the tools describe it."""
    if all(each.settings != group.settings for each in others):
        here = group.settings.as_kafka()
        there = others[0].settings.as_kafka()
        key = next(key for key in here | there if here.get(key) != there.get(key))
        place = other.declared or next((each.where for each in other.factors.values()), None)
        raise UsageError(
            f"topic {name} has {key}={here.get(key, _DEFAULTS.get(key))} here, "
            f"but {there.get(key, _DEFAULTS.get(key))} {f'at {place}' if place else 'according to kafka-configs'}",
            key=key,
            where=topic.declared,
            instead=f"Assess the files separately, or choose with --set {key}=VALUE",
        )


def _apply_partitions(group: Group, name: str, topic: Topic) -> None:
    """The controller caps min ISR at the replicas of partition 0, for all partitions, and keeps the ELR by that value
    (ReplicationControlManager.getTopicEffectiveMinIsr, 4.3.1, read). Leaders cap it at their own. The lower counts."""
    settings = group.settings
    first = topic.first_factor
    if settings.replicas in topic.moving:
        group.notes.add("A partition under reassignment is assessed before it and at its target, but not in between.")
    if settings.elr and first and first < settings.min_isr and settings.replicas in topic.other_factors:
        group.settings = replace(settings, min_isr=first)
        group._scope.capped.append(name)
        group.notes.add(
            f"The controller caps {MIN_ISR} at {first} where partition 0 has, or is being reassigned to, that many "
            "replicas. Raising the setting does not help there: add replicas to partition 0."
        )


def _durability(values: Mapping[str, str], ephemeral: bool) -> Durability:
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


def _notes(values: Mapping[str, str], factor_is_guessed: bool) -> Iterable[str]:
    if int(values[MIN_ISR]) > int(values[REPLICATION]):
        yield f"{MIN_ISR}={values[MIN_ISR]} is capped at {REPLICATION}={values[REPLICATION]}, as in Kafka."
    if values[ACKS] == "0":
        yield "acks=0 acknowledges nothing. It loses at least what acks=1 loses, which is shown."
    if factor_is_guessed:
        yield f"Topics without kafka-topics output are taken to have the {DEFAULT_REPLICATION}."


def _parsed(setting: Setting) -> str:
    """The value in one spelling. Flushing after several messages guarantees no more than never flushing."""
    name = _ALIASES.get(setting.name, setting.name)
    if name == ACKS:
        return setting.choice(("all", "-1", "1", "0")).replace("-1", "all")
    if name in (UNCLEAN_ELECTION, ELR):
        return setting.choice(("0", "1") if name == ELR else ("true", "false"))
    return _DEFAULTS[FLUSH] if name == FLUSH and setting.integer() > 1 else str(setting.integer())


def _reaches(override: Setting, topic: Topic, notes: set[str]) -> bool:
    """A broker's default does not replace a topic's own value. If the value may be either, the weaker one counts."""
    name = _ALIASES.get(override.name, override.name)
    shown = topic.factors.values() if name == REPLICATION else [each.get(name) for each in topic.descriptions]
    is_same = all(_is_stated(each) and _parsed(each) == _parsed(override) for each in shown if each)
    if topic.is_own.get(name) is False or is_same:
        return True
    reaches = override.name == name or (name == FLUSH and name not in topic.is_own and _parsed(override) != "1")
    notes.add(f"--set {override.name} {'replaces' if reaches else 'does not change'} the value shown for a topic.")
    return reaches


def _of_topic(topic: Topic, name: str, resolved: Callable[[str], _Resolved], notes: set[str]) -> Setting | None:
    """The tools show the view of one broker. Its value may differ at another, or at the controller, which elects."""
    shown = _stated(topic.descriptions, name)
    if topic.is_own.get(name):
        return shown
    nodes = resolved(name)
    is_election = name == UNCLEAN_ELECTION
    if shown is None:
        if is_election or topic.declared or not topic.factors:
            return _agreed(nodes.everywhere)
        # kafka-topics omits only what is at Kafka's default, and no value of these settings is weaker.
        if any(each and _parsed(each) != _DEFAULTS[name] for each in nodes.everywhere):
            notes.add(f"The nodes' value of {name} is not in effect: kafka-topics does not show it.")
        return None
    if any(each and _parsed(each) == _parsed(shown) for each in nodes.brokers):
        _agreed(nodes.everywhere if is_election else nodes.brokers)
    elif is_election and (name in topic.is_own or not nodes.brokers):
        _agreed([shown, *(each for each in nodes.everywhere if each and each.boolean())])
    return shown


def _inherited(inputs: Inputs, name: str) -> Setting | None:
    """The value for a topic that sets none. Every node, or every producer, must arrive at the same one."""
    if name == ELR:  # a cluster that does not list the feature has level 0, and keeps it when upgraded
        return _stated(inputs.features, name) or (Setting(ELR, "0") if inputs.features else None)
    return _agreed(_resolved(inputs, name).everywhere)


def _resolved(inputs: Inputs, name: str) -> _Resolved:
    cluster, shared = (
        {key: setting for key in node_names(name) if (setting := _stated(sections, key))}
        for sections in (inputs.cluster, inputs.fragments)
    )
    files = [Node(each) for each in inputs.producers] if name == ACKS else list(inputs.static)
    if shared or not files:
        files.append(Node({}))
    everywhere: dict[str, Setting | None] = {}
    brokers: dict[str, Setting | None] = {}
    for node, file in _paired(inputs.nodes, files):
        setting = resolve(name, node=node.values, cluster=cluster, static=shared | file.values)
        for values in (everywhere,) if file.roles == "controller" else (everywhere, brokers):
            values.setdefault(_parsed(setting) if setting else "", setting)
    return _Resolved(list(everywhere.values()), list(brokers.values()))


def _paired(sections: Sequence[Node], files: Sequence[Node]) -> Iterable[tuple[Node, Node]]:
    """Each node's dynamic settings and its file. Any file may stand in for one that is not given."""
    for section in sections:
        own = any(file.id == section.id for file in files)
        yield from ((section, file) for file in files if not own or file.id in (section.id, ""))
    for file in files:
        is_template = not file.id and file.roles != "controller"
        if not any(is_template or section.id == file.id for section in sections):
            yield Node({}), file


def _stated(sections: Sequence[Values], name: str) -> Setting | None:
    return _agreed([section[name] for section in sections if name in section])


def _agreed(candidates: Sequence[Setting | None]) -> Setting | None:
    """The one value of all candidates; a missing one stands for Kafka's default."""
    first = next(filter(None, candidates), None)
    if first is None:
        return None
    name = _ALIASES.get(first.name, first.name)
    for other in candidates:
        if (value := _parsed(other) if other else _DEFAULTS[name]) != _parsed(first):
            there = f"at {other.where}" if other else "by default for another node or producer"
            raise UsageError(
                f"{first.name} is {_parsed(first)} here, but {value} {there}",
                key=name,
                where=first.where,
                instead=f"Assess the files separately, or choose with --set {name}=VALUE",
            )
    return first

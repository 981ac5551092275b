"""Reads settings, storage and topics from the YAML resources of Strimzi, the Kubernetes operator for Kafka.

`tidegauge assess` says whether a cluster's configuration can lose records. Here it learns that configuration: a
KafkaTopic `orders` with `replicas: 3` and `config: {min.insync.replicas: 2}` becomes a topic with those two settings.
`inputs.py` calls `collect_resources` for each file, and then `read_resources` for all together, since a Kafka, its
KafkaNodePools and its KafkaTopics may be in different files. `strimzi_harmless` checks the fields that are not read
here.

A `Tree` is a parsed YAML value, with its line in `where`. A missing key gives an empty, false tree, so lookups can be
chained. The findings go to `inputs`: `declare` adds a topic, `note` adds a remark to the report, and `unclear` adds a
remark that also keeps `--require` from passing.

The rules were read in Strimzi for Kafka 4.3.1: KafkaClusterSpec, KafkaConfiguration, KafkaBrokerConfigurationBuilder,
KafkaTopicSpec and TopicOperatorUtil.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import product
from os.path import normpath, relpath
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.assess import strimzi_harmless, yaml_tree
from tidegauge.checker.study.operations.assess.facts import (
    NODE_SETTINGS,
    NON_NODE_SETTINGS,
    TOPIC_NAME,
    Inputs,
    Node,
    Origin,
    Syntax,
    Values,
)
from tidegauge.checker.study.operations.assess.harmless import VOLATILE_NAME, check_setting
from tidegauge.checker.study.operations.assess.refusals import ASK_CLUSTER, add_example_commands, zookeeper_mode_error
from tidegauge.checker.study.operations.assess.settings import NOT_MODELLED, REPLICATION, TOPIC_SETTINGS
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.checker.study.operations.configuration import Setting, is_placeholder
from tidegauge.checker.study.operations.ignored_settings import match_setting_name
from tidegauge.model.errors import SourceLocation, UsageError

_KINDS: Final = ("Kafka", "KafkaNodePool", "KafkaTopic")
_OTHER_KINDS: Final = {
    "KafkaConnect": "a Kafka Connect resource",
    "KafkaConnector": "a Kafka Connect resource",
    "KafkaMirrorMaker": "a MirrorMaker resource",
    "KafkaMirrorMaker2": "a MirrorMaker resource",
    "HelmRelease": "a Helm release",
    "Kustomization": "a Kustomize file",
}
_KUSTOMIZATIONS: Final = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_FOLDERS_ABOVE: Final = 3
_MODELLED_SETTINGS: Final = (*NODE_SETTINGS, *NON_NODE_SETTINGS)
#: kubectl reads YAML 1.1.
_BOOLEANS: Final = {**dict.fromkeys(("y", "yes", "on"), "true"), **dict.fromkeys(("n", "no", "off"), "false")}
#: What Strimzi sets for these fields of `spec.kafka`.
_IMPLIED_SETTINGS: Final = {"rack": "broker.rack", "tieredStorage": "remote.log.storage.system.enable"}


def is_kubernetes(document: Tree) -> bool:
    return any({"kind", "apiVersion"} <= set(resource.pairs or ()) for resource in document.items or [document])


def collect_resources(inputs: Inputs, documents: Sequence[Tree]) -> list[Tree]:
    """Return one file's resources, and check the kustomizations beside or above that list it. Raises `UsageError`."""
    file_resources = [resource for document in documents for resource in _flatten_resources(document)]
    for resource in file_resources:
        kind = resource["kind"].text
        is_strimzi = (resource["apiVersion"].text or "").startswith("kafka.strimzi.io/")
        if not kind:
            raise UsageError(
                "this document has no kind", where=resource.where, instead="Add it, or remove the document"
            )
        if kind in (*_KINDS, "Topic", "KafkaCluster") and not is_strimzi:
            message = f"this {kind} resource is not Strimzi's, and assess does not read it"
            raise add_example_commands(UsageError(message, where=resource["apiVersion"].where, instead=ASK_CLUSTER))
        # `match_setting_name` also recognises a misspelt name.
        if is_strimzi and kind not in _KINDS and match_setting_name(kind, _KINDS):
            instead = f"Check its spelling: assess reads {', '.join(_KINDS)}"
            raise UsageError(
                "this kind of Strimzi resource is not known", where=resource["kind"].where, instead=instead
            )
    # Kustomize can patch these resources before they are deployed. So look in this folder and the few above it for
    # kustomizations that include the file, directly or through each other, and check those too.
    file = Path(documents[0].where.file)
    included_paths = {file}  # and the folder of each kustomization that includes it
    for levels_up, name in product(range(_FOLDERS_ABOVE + 1), _KUSTOMIZATIONS):
        kustomization = Path(normpath(file.parent / ("../" * levels_up) / name))
        text = inputs._read_implicit_file(kustomization)
        # These are the relative paths by which it could do so. It is parsed only if its text has one of them.
        entries = {relpath(path, kustomization.parent) for path in included_paths} - {"."}
        if not any(entry in text for entry in entries):
            continue
        try:
            for tree in yaml_tree.parse_documents(text, str(kustomization)):
                if not entries.isdisjoint(map(normpath, tree.words())):
                    strimzi_harmless.check_other_kind(inputs, tree)
                    included_paths.add(kustomization.parent)
        except UsageError as error:
            inputs.unclear(
                error.where or SourceLocation(str(kustomization), 1), "this file may apply too, and cannot be read"
            )
    return file_resources or list(documents)


def _flatten_resources(document: Tree) -> Iterator[Tree]:
    """kubectl's lists and OpenShift's templates hold other resources."""
    if document.items is not None:
        children = document.items
    elif (kind := document["kind"].text or "") == "Template" or (kind.endswith("List") and document["items"]):
        children = document["objects" if kind == "Template" else "items"].sequence()
    else:
        yield document
        return
    for child in children:
        yield from _flatten_resources(child)


def read_resources(inputs: Inputs, all_resources: Sequence[Tree]) -> None:
    """Add the resources of all files to the inputs. Raises `UsageError`."""
    kafkas, pools, topics = (
        [resource for resource in all_resources if resource["kind"].text == kind] for kind in _KINDS
    )
    if all_resources and not (kafkas or pools or topics):
        name = _OTHER_KINDS.get(all_resources[0]["kind"].text or "", "a Kubernetes manifest")
        message = f"this is {name}; assess reads only Strimzi's {', '.join(_KINDS)}"
        raise add_example_commands(UsageError(message, where=all_resources[0].where, instead=ASK_CLUSTER))
    for resource in (*pools, *topics):
        if kafkas and not any(_belongs_to_cluster(resource, kafka) for kafka in kafkas):
            message = f"this {resource['kind'].text} is labelled for a cluster other than the one at {kafkas[0].where}"
            raise UsageError(
                message, where=_cluster_label(resource).where, instead="Assess each cluster with its own resources"
            )
    for kafka in kafkas:
        _read_kafka(inputs, kafka, [resource for resource in pools if _belongs_to_cluster(resource, kafka)])
    for pool in filter(_has_nodes, pools):
        _read_storage(inputs, pool["spec"]["storage"], _has_brokers(pool))
    for topic in topics:
        _read_topic(inputs, topic)
    # Topics with the brokers' defaults must be assessed too, if producers can create topics or if nothing applies a
    # KafkaTopic.
    if topics and any(map(_creates_topics, kafkas)):
        # the empty name stands for topics with the defaults
        inputs.declare("", None, {}, kafkas[0].where)
    elif kafkas and (unapplied_topics := [resource for resource in topics if not _has_operator(resource, kafkas[0])]):
        inputs.note(
            unapplied_topics[0].where, "no Topic Operator is known to apply this, so the defaults are assessed too"
        )
        inputs.declare("", None, {}, kafkas[0].where)
    for resource in all_resources:
        if resource["kind"].text in _KINDS:
            strimzi_harmless.check_resource(inputs, resource, kafkas, pools)
        else:
            strimzi_harmless.check_other_kind(inputs, resource)
    # Topics alone say nothing about the brokers' disks.
    inputs.lacks_storage |= bool(topics) and not (kafkas or pools)


def _creates_topics(kafka: Tree) -> bool:
    """Whether a producer gets a topic with the defaults by naming it."""
    name = "auto.create.topics.enable"
    return _make_setting(name, kafka["spec"]["kafka"]["config"][name]).text.lower() != "false"


def _has_operator(topic: Tree, kafka: Tree) -> bool:
    """Whether a Topic Operator applies this topic: one has written its status, or the Kafka resource deploys one."""
    return bool(topic["status"].pairs or kafka["spec"]["entityOperator"]["topicOperator"])


def _cluster_label(resource: Tree) -> Tree:
    return resource["metadata"]["labels"]["strimzi.io/cluster"]


def _belongs_to_cluster(resource: Tree, kafka: Tree) -> bool:
    """Namespaces are not compared: the Topic Operator may watch another one."""
    names = (_cluster_label(resource).text, kafka["metadata"]["name"].text)
    return names[0] == names[1] or any(not name or is_placeholder(name) for name in names)


def _read_kafka(inputs: Inputs, resource: Tree, pools: Sequence[Tree]) -> None:
    """Record a cluster's broker settings, its versions and its number of brokers."""
    spec = resource["spec"]["kafka"]
    status = resource["status"]
    if resource["spec"]["zookeeper"] and resource["metadata"]["annotations"]["strimzi.io/kraft"].text != "enabled":
        raise zookeeper_mode_error(resource["spec"]["zookeeper"].where)
    if not spec:
        raise UsageError("this Kafka resource has no spec.kafka", where=resource.where, instead="Give all of it")
    _require_in_config(resource["spec"], spec)
    # One config serves all brokers, so it counts as one node's file. Its origin tells the report where to advise a
    # change.
    inputs.static.append(Node(_read_config(inputs, spec["config"], NODE_SETTINGS)))
    inputs._origins.append(Origin(Syntax.STRIMZI, resource.where))
    inputs.not_modelled.update(name for key, name in _IMPLIED_SETTINGS.items() if spec[key])
    inputs.versions += _parse_versions(spec["version"], status["kafkaVersion"])
    if image := re.fullmatch(strimzi_harmless.IMAGE, spec["image"].text or ""):
        inputs.versions.append(Setting("version", image[1], spec["image"].where))
    inputs.metadata_versions += _parse_versions(spec["metadataVersion"], status["kafkaMetadataVersion"])
    if spec["metadataVersion"] and not any(_parse_versions(spec["metadataVersion"])):
        inputs.unclear(spec["metadataVersion"].where, "this metadata version, which decides on ELR, is not known")
    counts = [pool["spec"]["replicas"].text or "" for pool in pools if _has_brokers(pool) and _has_nodes(pool)]
    # Without pools of brokers, the Kafka resource itself declares the storage.
    if not counts:
        _read_storage(inputs, spec["storage"], has_brokers=True)
    elif all(re.fullmatch(r"[0-9]{1,9}", count) for count in counts):
        inputs.brokers += sum(map(int, counts))


def _parse_versions(*trees: Tree) -> Iterator[Setting]:
    for tree in trees:
        if match := re.fullmatch(r"([0-9]{1,3}\.[0-9]{1,3}(?:\.[0-9]{1,3})?)(?:-IV[0-9]+)?", tree.text or ""):
            yield Setting("version", match[1], tree.where)


def _has_nodes(pool: Tree) -> bool:
    """Strimzi does not remove brokers that still hold partitions, or their role; the status shows what it kept."""
    status = pool["status"]
    return (
        pool["spec"]["replicas"].text != "0"
        or status["replicas"].text not in (None, "0")
        or any(status["nodeIds"].words())
    )


def _has_brokers(pool: Tree) -> bool:
    return {*pool["spec"]["roles"].words(), *pool["status"]["roles"].words()} != {"controller"}


def _read_storage(inputs: Inputs, storage: Tree, has_brokers: bool) -> None:
    """Any partition may be on any volume of any broker, so one ephemeral volume counts for all."""
    if not storage:
        inputs.lacks_storage |= has_brokers
        return
    volumes = storage["volumes"].sequence() if storage["type"].text == "jbod" else [storage]
    if has_brokers and len(volumes) > 1:
        inputs.note(storage.where, "a failed JBOD volume counts as a replaced disk; offline volumes are not modelled")
    for name in filter(
        None, (volume[key] for volume in volumes for key in ("class", "selector", "volumeAttributesClass"))
    ):
        # The name is the only clue to whether a storage class keeps its data. One such as `tmp` keeps `--require` from
        # passing.
        remark = inputs.unclear if re.search(f"{VOLATILE_NAME.pattern}|tmp", " ".join(name.words())) else inputs.note
        remark(name.where, "this storage class is assumed to keep its data when a pod or its node restarts")
    for kind in (volume["type"] for volume in volumes):
        if kind.text not in ("ephemeral", "persistent-claim"):
            instead = "Write ephemeral or persistent-claim, or jbod with volumes of these"
            raise UsageError("the type of this storage is not known", where=kind.where, instead=instead)
        if kind.text == "ephemeral" and has_brokers:
            inputs.is_ephemeral = True
            inputs.note(kind.where, "ephemeral storage goes with its pod, so any stop may lose a broker's whole log")
        elif kind.text == "ephemeral":
            inputs.unclear(kind.where, "controllers on ephemeral storage can lose the metadata, which is not modelled")


def _read_topic(inputs: Inputs, resource: Tree) -> None:
    spec = resource["spec"]
    name = spec["topicName"] or resource["metadata"]["name"]
    if not name or not (re.fullmatch(TOPIC_NAME, name.text or "") or is_placeholder(name.text or "")):
        raise UsageError("this is not a valid topic name", where=name.where)
    _require_in_config(spec)
    for key in ("replicationFactor", "replication-factor", "replica", "configs"):
        if spec[key]:
            instead = "Write replicas for the replication factor, and config for the settings"
            raise UsageError(f"a KafkaTopic has no field {key}", where=spec[key].where, instead=instead)
    factor = _make_setting(REPLICATION, spec["replicas"]) if spec["replicas"] else None
    label = f"(at {name.where})" if is_placeholder(name.text or "") else name.text or ""
    inputs.declare(
        label, factor, _read_config(inputs, spec["config"], TOPIC_SETTINGS), resource.where, is_resource=True
    )


def _require_in_config(*parents: Tree) -> None:
    """Raise `UsageError` for a Kafka setting that is written directly in these mappings, and not under `config`."""
    for parent in parents:
        for key in (key for key in _MODELLED_SETTINGS if parent[key]):
            message = f"{key} is outside config, where Strimzi does not take it"
            instead = "Indent it under config"
            raise UsageError(message, where=parent[key].where, instead=instead)


def _read_config(inputs: Inputs, config: Tree, valid_names: Collection[str]) -> Values:
    """Return the modelled settings. A broker ignores a misspelt name, but Kafka rejects a topic that has such a
    name.
    """
    values: Values = {}
    for key in config.mapping():
        if key in valid_names:
            values |= {key: _make_setting(key, config[key])} if config[key] else {}
        elif key in NOT_MODELLED:
            inputs.not_modelled.add(key)
        elif name := match_setting_name(key, _MODELLED_SETTINGS):
            message = f"this spelling of {name}" if key != name else f"{name} here"
            if valid_names is TOPIC_SETTINGS:
                instead = f"A topic has spec.replicas, and in config {', '.join(valid_names)}"
                raise UsageError(f"Kafka rejects {message}", where=config[key].where, instead=instead)
            inputs.note(config[key].where, f"Kafka ignores {message}")
        else:
            # The model has no such setting, so check that it is harmless. A key may be repeated, and `[0]` is its first
            # value.
            check_setting(inputs, key, ",".join(config.mapping()[key][0].words()), config.mapping()[key][0].where)
    return values


def _make_setting(name: str, tree: Tree) -> Setting:
    text = tree.text or ""
    return Setting(name, _BOOLEANS.get(text.lower(), text) if tree.is_plain else text, tree.where)

"""Flags anything in Strimzi's Kubernetes resources that could make the cluster differ from what they say.

`tidegauge assess` judges from settings such as min.insync.replicas (the "modelled" settings) whether Kafka can lose
data. But a resource may say `min.insync.replicas: 2` and also have `strimzi.io/pause-reconciliation: "true"`, so that
the brokers may never have got that value. Such an annotation is reported as "not understood", and so is every field,
annotation and status condition that is not on an allowlist here.

`strimzi.py` calls `check_resource` for the resources whose settings it reads, and `check_other_kind` for the rest. Both
add remarks for the report to `inputs`: `note` only informs, while `unclear` also keeps `assess --require` from passing.
A `Tree` is a YAML value at the line `where`. It has `text` if it is a scalar, `items` if a list, and `pairs` if a
mapping. A missing key gives an empty, false tree, so lookups can be chained.

The lists come from reading Strimzi for Kafka 4.3.1: the classes of its API, KafkaSpecChecker, KafkaPool and
BatchingTopicController.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.study.operations.assess import harmless
from tidegauge.checker.study.operations.assess.facts import Inputs
from tidegauge.checker.study.operations.assess.harmless import (
    MODELLED_NAME,
    check_client,
    check_variable,
    normalise_path,
    note_image,
)
from tidegauge.checker.study.operations.assess.settings import DEFAULT_REPLICATION
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.checker.study.operations.configuration import MIN_ISR

IMAGE: Final = r"(?:.*/)?strimzi/kafka:[\w.]+-kafka-([0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3})(?:@.*)?"

_STORAGE: Final = "id type size sizeLimit class volumeAttributesClass selector deleteClaim kraftMetadata"
_PROCESS: Final = "resources jvmOptions logging startupProbe livenessProbe readinessProbe"
_CONTAINER: Final = "env securityContext volumeMounts"
#: The allowed fields under each key, at any depth. The fields of `spec` are listed under the resource's kind.
_ALLOWED_FIELDS: Final = {
    "metadata": """name namespace labels annotations generation uid resourceVersion creationTimestamp finalizers
        managedFields ownerReferences selfLink""",
    "Kafka": "kafka entityOperator clusterCa clientsCa cruiseControl kafkaExporter maintenanceTimeWindows zookeeper",
    "KafkaNodePool": "replicas roles storage resources jvmOptions template",
    "KafkaTopic": "topicName partitions replicas config",
    "kafka": f"""version metadataVersion image replicas storage config listeners authorization rack brokerRackInitImage
        jmxOptions metricsConfig template tieredStorage quotas {_PROCESS}""",
    "storage": f"{_STORAGE} volumes",
    "volumes": _STORAGE,
    "jvmOptions": "-Xms -Xmx -XX gcLoggingEnabled javaSystemProperties",
    "entityOperator": "topicOperator userOperator template tlsSidecar",
    "topicOperator": f"watchedNamespace reconciliationIntervalMs reconciliationIntervalSeconds {_PROCESS}",
    "userOperator": f"watchedNamespace reconciliationIntervalMs reconciliationIntervalSeconds secretPrefix {_PROCESS}",
    "cruiseControl": f"image config template brokerCapacity metricsConfig apiUsers autoRebalance {_PROCESS}",
    "template": """pod podSet deployment bootstrapService brokersService externalBootstrapService perPodService
        externalBootstrapRoute perPodRoute externalBootstrapIngress perPodIngress persistentVolumeClaim
        podDisruptionBudget kafkaContainer initContainer topicOperatorContainer userOperatorContainer clusterCaCert
        serviceAccount jmxSecret clusterRoleBinding entityOperatorRole topicOperatorRoleBinding
        userOperatorRoleBinding cruiseControlContainer apiService""",
    "pod": """metadata imagePullSecrets securityContext terminationGracePeriodSeconds affinity tolerations dnsPolicy
        dnsConfig topologySpreadConstraints priorityClassName schedulerName hostAliases enableServiceLinks
        tmpDirSizeLimit volumes hostUsers""",
    **dict.fromkeys(("podSet", "persistentVolumeClaim"), "metadata"),
    **{f"{role}Container": _CONTAINER for role in ("kafka", "init", "topicOperator", "userOperator", "cruiseControl")},
    "status": """conditions observedGeneration listeners kafkaNodePools clusterId operatorLastSuccessfulVersion
        kafkaVersion kafkaMetadataVersion kafkaMetadataState registeredNodeIds autoRebalance clusterSecurity nodeIds
        roles replicas labelSelector topicName topicId""",
}
#: The harmless annotations, as `prefix/name=value`. Operators and admission hooks act on those with their prefix.
_ANNOTATION: Final = re.compile(
    # Mere descriptions: a name without a prefix, or such as `acme.com/owner`.
    r"(?s)(?:[^/=]*|[^=]*/(?:owner|team|description|contact|docs?|version))=.*"
    # Anything for these tools of monitoring, scheduling and networking.
    r"|(?:checksum|prometheus\.io"
    r"|(?:app|kubectl)\.kubernetes\.io|ad\.datadoghq\.com|co\.elastic\.\w+|fluentbit\.io|karpenter\.sh|linkerd\.io"
    r"|cluster-autoscaler\.kubernetes\.io"
    r"|(?:traffic\.)?sidecar\.istio\.io(?!/user))/.*|"  # but not Istio's userVolume and userVolumeMount
    # Strimzi's own, with the values under which it still applies the spec.
    r"strimzi\.io/(?:(?:kraft|node-pools)=enabled|managed=true|pause-reconciliation=false"
    r"|(?:(?:next|remove)-node-ids|manual-rolling-update|in-place-resizing[\w-]*)=.*)"
    # The bookkeeping of deployment tools. With Force=true, Argo CD would delete the resource and create it again.
    r"|argocd\.argoproj\.io/(?:sync-wave|tracking-id)=.*|meta\.helm\.sh/.*"
    r"|argocd\.argoproj\.io/sync-options=(?!.*Force=true).*"
    r"|[^=]*/(?:resource-policy|prune|compare-options)=.*"
)
#: The warnings in a status despite which Strimzi applies all the settings that `assess` reads.
_HARMLESS_WARNINGS: Final = (
    *("KafkaKRaftControllerNodeCount", "KafkaInterBrokerProtocolVersionInKRaft", "KafkaLogMessageFormatVersionInKRaft"),
    *("DeprecatedFields", "DeprecatedObjects", "QuotasPluginConflict", "PvcResizingWarning"),
)
# Each of these warnings is accepted only if the resource leaves that setting out.
_WARNINGS_HARMLESS_IF_UNSET: Final = {
    "KafkaDefaultReplicationFactor": DEFAULT_REPLICATION,
    "KafkaMinInsyncReplicas": MIN_ISR,
}
# The kinds of resource that change no topic, setting or storage.
_INERT_KINDS: Final = re.compile(
    r"Kafka(?:User|Rebalance|Access)|Namespace|(?:External|Sealed)Secret|Service(?:Account)?|Ingress|\w*Route"
    r"|(?:Cluster)?(?:Role(?:Binding)?|Issuer)|Certificate|NetworkPolicy|(?:Pod|Service)Monitor|PrometheusRule"
    r"|PodDisruptionBudget|CustomResourceDefinition"
)
#: The API groups in which those kinds are harmless. Knative's Service, for example, runs a program.
_INERT_API_GROUPS: Final = (
    r"v1|.*\b(?:k8s|strimzi|openshift|istio|coreos|bitnami|cert-manager|secrets|traefik|policy)\b.*"
)
# A line break could start another line in the properties file. JAAS configurations are exempt.
_MULTILINE_VALUE: Final = re.compile(r"(?![\w.]*jaas\.config=).*[\n\r]")
# Finds `name=value` or `name: value` in a file of any format.
_PAIR: Final = re.compile(r"""(?<![\w.-])([\w.-]++)["']?[ \t]*+[=:][ \t]*+["']?([\w$-]++)""")
#: By container, what only tunes an operator or concerns users (see TopicOperatorConfig and UserOperatorConfig).
_TUNING_VARIABLE: Final = re.compile(
    r"(?:topic|user)OperatorContainer STRIMZI_(?:FULL_RECONCILIATION_INTERVAL_MS|ENABLE_ADDITIONAL_METRICS)"
    r"|topicOperatorContainer STRIMZI_(?:MAX_(?:QUEUE_SIZE|BATCH_SIZE|BATCH_LINGER_MS)|SKIP_CLUSTER_CONFIG_REVIEW)"
    r"|userOperatorContainer STRIMZI_(?:\w+_(?:SIZE|MS|LENGTH|PREFIX|PATTERN)|(?:CA|ACLS|MAINTENANCE)_\w+|LABELS)"
)
_CLIENT_KINDS: Final = ("KafkaBridge", "KafkaConnect", "KafkaConnector")


def check_resource(inputs: Inputs, resource: Tree, kafkas: Sequence[Tree], pools: Sequence[Tree]) -> None:
    """Check a Kafka, a KafkaNodePool or a KafkaTopic."""
    kind = resource["kind"].text or ""
    metadata = resource["metadata"]
    status = resource["status"]
    _check_fields(inputs, resource, "apiVersion kind metadata spec status", kind)
    template = (resource["spec"]["kafka"] if kind == "Kafka" else resource["spec"])["template"]
    pods = [owner_template["pod"] for owner_template in (template, resource["spec"]["entityOperator"]["template"])]
    harmless.check_grace_period(inputs, template["pod"]["terminationGracePeriodSeconds"])
    for owner in (resource, *pods, template["podSet"], template["persistentVolumeClaim"]):
        annotations = owner["metadata"]["annotations"]
        for name, where in (annotations.places or {}).items():
            if name == "strimzi.io/skip-broker-scaledown-check":  # only KafkaClusterCreator.brokerRemovalCheck reads it
                if (annotations[name].text or "").lower() != "false":
                    inputs.note(where, "Strimzi will remove brokers that still hold replicas, which is in no scenario")
            elif not _ANNOTATION.fullmatch(f"{name}={annotations[name].text}"):
                inputs.unclear(where, "this annotation may keep the spec from being applied, or put storage at risk")
    for sign in _find_unapplied_signs(resource):
        inputs.unclear(sign.where, "the operator has not reported that all of this spec is in effect")
    _check_values(inputs, resource["spec"])
    if kind == "Kafka":
        pool_names = {pool["metadata"]["name"].text for pool in pools}
        for pool in (entry for entry in status["kafkaNodePools"].sequence() if entry["name"].text not in pool_names):
            inputs.unclear(pool.where, "this node pool was not given, so its storage is not known")
    # A status shows that the operator has seen the resource.
    elif not status.pairs and not _is_watched(resource, kafkas):
        inputs.unclear(metadata.where, "by its label strimzi.io/cluster or its namespace, the operator may ignore this")


def _check_values(inputs: Inputs, spec: Tree) -> None:
    """Check values outside `config`. Strimzi copies many into the properties, and gives every image full rights."""
    # A mapping has a list of values for each key, since a YAML file may repeat a key.
    for section, (content, *_repeats) in (*spec.mapping().items(), *spec["kafka"].mapping().items()):
        if section in ("kafka", "config"):
            continue
        # `spec.kafka.image` must show Kafka's version. Other images, such as `cruiseControl.image`, need not.
        image_pattern = IMAGE if section == "image" else r"(?:.*/)?strimzi/(?:kafka|operator)[:@].*"
        may_reach_properties = section != "template"  # a template only shapes Kubernetes objects, such as pods
        for name, leaf in _walk_scalars(content, section):
            text = (leaf.text or "").strip()
            if name in ("image", "brokerRackInitImage"):
                note_image(inputs, text, leaf.where)
                if not re.fullmatch(image_pattern, text):
                    inputs.unclear(leaf.where, "this image is not Strimzi's, and may configure Kafka otherwise")
            elif section == "cruiseControl":
                # If this mentions a modelled setting, it is compared with the brokers' value once all files are read.
                check_client(inputs, f"cruise.control.{name}", text, leaf.where)
            elif MODELLED_NAME.search(pair := f"{name}={text}") or (
                may_reach_properties and _MULTILINE_VALUE.match(pair)
            ):
                inputs.unclear(leaf.where, "this names a modelled setting outside config, or has a line break")
            elif name in ("className", "authorizerClass"):
                inputs.note(leaf.where, "the code of this plug-in is not read")


def check_other_kind(inputs: Inputs, resource: Tree) -> None:
    """Check any other resource. A Kustomize file may only list resources. MirrorMaker is not treated as a client,
    since it copies another cluster's settings.
    """
    kind = resource["kind"].text or ""
    if kind in _CLIENT_KINDS and "Mirror" not in (resource["spec"]["class"].text or ""):
        for name, value in _walk_scalars(resource["spec"]):
            check_client(inputs, name, value.text or "", value.where)
    elif kind in ("ConfigMap", "Secret"):  # a client's variables or files
        for key, value in (
            leaf for part in ("data", "stringData", "binaryData") for leaf in _walk_scalars(resource[part])
        ):
            letters = re.sub(r"[^A-Za-z0-9+/]", "", value.text or "")  # it may be base64
            decoded = base64.b64decode(f"{letters}{'A' * (-len(letters) % 4)}").decode("latin-1")
            # Look for settings in the entry itself, in its value as a file, and in the decoded value.
            for name, text in _PAIR.findall(f"{key}={value.text}\n{value.text}\n{decoded}"):
                if MODELLED_NAME.search(name):
                    check_client(inputs, name, text, value.where)
    elif kind in ("Kustomization", ""):
        remark = (
            inputs.unclear
            if any(resource.unknown_keys("apiVersion kind metadata resources namespace"))
            else inputs.note
        )
        remark(resource.where, "if this or an overlay changes the resources, pass the output of kustomize build")
        return
    elif not (_INERT_KINDS.fullmatch(kind) and re.fullmatch(_INERT_API_GROUPS, resource["apiVersion"].text or "")):
        inputs.unclear(resource.where, "this kind of resource is not read, and may change topics, settings or storage")
        return
    # Clients and config maps get this note too. They were only searched for risks, and add no setting to assess.
    inputs.note(resource.where, "this kind of resource is not read")


def _walk_scalars(tree: Tree, name: str = "") -> Iterator[tuple[str, Tree]]:
    """Yield every scalar at any depth, with the nearest key above it."""
    if tree.text is not None:
        yield name, tree
    for key, values in (tree.pairs or {name: tree.items or []}).items():
        yield from (leaf for child in values for leaf in _walk_scalars(child, key))


def _check_fields(inputs: Inputs, tree: Tree, allowed_fields: str, kind: str, parent: str = "") -> None:
    """Flag each key that is not among the space-separated `allowed_fields`, and then check the nested values.

    `kind` is the kind of the whole resource, and `parent` is the key that `tree` is under.
    """
    for where in tree.unknown_keys(allowed_fields):
        inputs.unclear(where, "this field may change the settings, or shows that they are not in effect")
    nested_keys = {*_ALLOWED_FIELDS, "spec", "env", "volumeMounts", "javaSystemProperties", "-XX"}
    if parent == "pod":
        nested_keys.remove("volumes")  # that allowlist is for the volumes of `storage`, which have another shape
    for key in (key for key in allowed_fields.split() if key in nested_keys):
        for child in filter(None, [tree[key]] if tree[key].items is None else tree[key].sequence()):
            if (fields := _ALLOWED_FIELDS.get(kind if key == "spec" else key)) and child.pairs:
                _check_fields(inputs, child, fields, kind, parent=key)
            elif key == "env":
                _check_env_entry(inputs, child, container=parent)
            elif key == "volumeMounts" and not normalise_path(child["mountPath"].text or "").startswith("/mnt"):
                inputs.unclear(child.where, "this mount may replace the log or the configuration")
            elif key in ("javaSystemProperties", "-XX"):
                _check_jvm_options(inputs, child, key)


def _check_env_entry(inputs: Inputs, entry: Tree, container: str) -> None:
    name = entry["name"].text
    if (name or "").startswith("STRIMZI_CRUISE_CONTROL_"):
        inputs.unclear(entry.where, "this variable may keep a new replication factor from being applied")
    elif not _TUNING_VARIABLE.fullmatch(f"{container} {name}"):
        # A value from elsewhere, such as a Secret, is unknown, so a placeholder stands in for it.
        text = "$X" if entry["valueFrom"] else entry["value"].text or ""
        check_variable(inputs, name or "", text, entry.where, are_properties=False)


def _check_jvm_options(inputs: Inputs, options: Tree, key: str) -> None:
    """Spell the `-XX` options or a system property as on Java's command line, to reuse the allowlist for KAFKA_OPTS."""
    flags = [f"-XX:{name}={options[name].text}" for name in options.mapping()]
    text = " ".join(flags) if key == "-XX" else f"-D{options['name'].text}={options['value'].text}"
    check_variable(inputs, "KAFKA_OPTS", text, options.where, are_properties=False)


def _find_unapplied_signs(resource: Tree) -> Iterator[Tree]:
    """Yield the fields which show that the operator has not applied the spec.

    A manifest has no status, but a resource from the API server needs a current status.
    """
    kind = resource["kind"].text
    metadata = resource["metadata"]
    status = resource["status"]
    config = resource["spec"]["kafka"]["config"]
    is_ready = kind == "KafkaNodePool"  # Strimzi never marks a pool as ready
    harmless_reasons = [
        *_HARMLESS_WARNINGS,
        *(reason for reason, name in _WARNINGS_HARMLESS_IF_UNSET.items() if not config[name]),
    ]
    # A warning about the metadata version is accepted if the status states the version in effect.
    if status["kafkaMetadataVersion"]:
        harmless_reasons.append("KafkaMetadataVersion")
    for condition in status["conditions"].sequence():
        if (condition["type"].text, condition["status"].text) == ("Ready", "True"):
            is_ready = True
        elif condition["type"].text != "Warning" or condition["reason"].text not in harmless_reasons:
            yield condition
    yield from (state for state in [status["kafkaMetadataState"]] if state.text not in (None, "KRaft"))
    observed_generation = status["observedGeneration"]
    generation = metadata["generation"]
    # Kubernetes raises `generation` at each edit, so a mismatch means that the operator has not seen the last edit.
    # Otherwise, a resource must be ready if it has any field that only a live cluster fills in.
    if generation and observed_generation.text != generation.text:
        yield observed_generation or generation
    elif not is_ready and (sign := generation or metadata["uid"] or observed_generation or status["conditions"]):
        yield sign


def _is_watched(resource: Tree, kafkas: Sequence[Tree]) -> bool:
    """Whether the resource has a given cluster's label and namespace. An unstated namespace matches any."""
    metadata = resource["metadata"]
    is_topic = resource["kind"].text == "KafkaTopic"
    label = metadata["labels"]["strimzi.io/cluster"].text
    for kafka in (cluster for cluster in kafkas if cluster["metadata"]["name"].text == label):
        watched_namespace = is_topic and kafka["spec"]["entityOperator"]["topicOperator"]["watchedNamespace"].text
        # The two namespaces are equal, or at least one is not stated.
        if len({watched_namespace or kafka["metadata"]["namespace"].text, metadata["namespace"].text} - {None}) < 2:
            return True
    # If the user gave no Kafka resource to compare with, any label will do.
    return bool(label) and not kafkas

"""Reads a Docker Compose file, so that `tidegauge assess` can tell whether the Kafka cluster in it may lose records.

For example, a service with `image: apache/kafka:4.0.0` and `KAFKA_MIN_INSYNC_REPLICAS: 2` becomes a node (a broker or
controller) of version 4.0.0 with `min.insync.replicas=2`. `Project.read` passes each node to `_read_node`. Every other
service is an app, and `compose_checks.py` asks whether it could change topics, weaken `acks` or touch a node's log.

Results are collected in `inputs`. Whatever might change a setting and is not understood goes to `inputs.unclear`, which
keeps `--require` from passing, while `inputs.note` only informs.

A `Tree` is a YAML value: a scalar has `text`, a list `items`, and a mapping `pairs`, with the lines of its keys in
`places`. `pairs` has a list of values for each key, since a file may repeat a key. An absent key gives a false tree.
The rules follow the source of compose-go, the output of `docker compose config`, and the images' start scripts.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.assess import applications, harmless, yaml_tree
from tidegauge.checker.study.operations.assess import mounts as mounting
from tidegauge.checker.study.operations.assess import variables as env
from tidegauge.checker.study.operations.assess.applications import ImageKind
from tidegauge.checker.study.operations.assess.commands import START_SCRIPT, is_one_value
from tidegauge.checker.study.operations.assess.compose_checks import (
    VARIABLE_NOTE,
    can_reach_log,
    check_app,
    check_start,
    check_swarm,
)
from tidegauge.checker.study.operations.assess.compose_service import Service
from tidegauge.checker.study.operations.assess.facts import Inputs, Origin, Syntax, Values
from tidegauge.checker.study.operations.assess.harmless import (
    are_safe_jvm_options,
    check_client,
    normalise_path,
    note_image,
)
from tidegauge.checker.study.operations.assess.mounts import Mount
from tidegauge.checker.study.operations.assess.refusals import ASK_CLUSTER, add_example_commands
from tidegauge.checker.study.operations.assess.variables import Image
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.checker.study.operations.configuration import SIZE_LIMIT, Setting, is_placeholder
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text

EXTENDS_LIMIT: Final = 16

_RENDER_ADVICE: Final = "Pass the output of docker compose config"
_CLASH: Final = "this node may not join the others: it has another cluster id, or the same node id or log directory"
_APP_NOTE: Final = "any program can choose its own acks and create or change topics, and these are not read: "
_SERVER: Final = re.compile(r"kafka-server-start|kafka\.Kafka\b")
_CLIENT: Final = re.compile(r"kafka-(?:topics|configs|acls|console|storage)|\b(?:sleep infinity|tail -f)")
_TOP_KEYS: Final = "version name services networks volumes configs secrets models include"
_DEFAULT_FILES: Final = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")  # by preference
_KAFKA_LOG = "/tmp/kafka-logs"
_SAMPLE_LOG = "/tmp/kraft-combined-logs"
_CONFLUENT_LOG = "/var/lib/kafka/data"
_BITNAMI_LOG = "/bitnami/kafka/data"
_DEFAULT_LOGS: Final = (_KAFKA_LOG, _SAMPLE_LOG, _CONFLUENT_LOG, _BITNAMI_LOG)


def is_compose(document: Tree) -> bool:
    return bool(_find_services(document)) or "include" in (document.pairs or ())


def has_images(document: Tree) -> bool:
    """Whether a service names an image. This tells a Compose file from a Helm chart's values with `services`."""
    return any("image" in (trees[0].pairs or ()) for trees in _find_services(document).mapping().values())


def _find_services(document: Tree) -> Tree:
    """Return the mapping of services. The first version of the format has them at the top level."""
    if document.pairs and "services" in document.pairs:
        return document["services"] if document["services"].pairs else Tree(document.where)
    values = [trees[0].pairs or {} for trees in (document.pairs or {}).values()]
    is_old = any("environment" in fields and "image" in fields for fields in values) and all(values)
    return document if is_old else Tree(document.where)


class Project:
    """The Compose files of one cluster. `env_files` are those that they refer to."""

    def __init__(self, inputs: Inputs) -> None:
        # by path, and by whether it is parsed in the raw format
        self.env_files: dict[Path, dict[bool, Values]] = {}
        self._inputs = inputs
        self._documents: dict[Path, Tree] = {}
        self._nodes: dict[str, SourceLocation] = {}
        # the section and name of each service and volume so far
        self._names: set[tuple[str, str]] = set()
        self._brokers = self._voters = 0
        # the cluster may have more nodes than the files spell out
        self._is_partial = False
        # the first node to use each id or log, and under "" the first node's cluster ids
        self._owners: dict[object, object] = {}

    def read(self, document: Tree) -> None:
        """Add the nodes, topics and notes of one document to the inputs. Raises `UsageError`."""
        if document["include"]:
            raise UsageError(
                "the included files may define brokers", where=document["include"].where, instead=_RENDER_ADVICE
            )
        inputs = self._inputs
        tree = _find_services(document)
        volumes = document["volumes"]
        self._check_file(document, tree)
        names = [name for name in tree.mapping() if tree is not document or not name.startswith("x-")]
        services = [self._load_service(name, tree) for name in names]
        mounts = {service.name: service.mounts(volumes) for service in services}
        # Count the services that mount each volume or host path, to find those that are shared.
        uses = Counter(source for group in mounts.values() for source in {mount.source for mount in group} - {""})
        nodes = {service.name: service for service in services if _is_node(service)}
        if not nodes:
            message = "this is a Compose file in which no service is known to be a Kafka broker"
            raise add_example_commands(UsageError(message, where=tree.where, instead=ASK_CLUSTER))
        shared = {source for source, count in uses.items() if count > 1}
        logs = [log for name, node in nodes.items() for log in self._read_node(node, mounts[name], shared)]
        # Collect the host names by which an app can reach Kafka. REST proxies, Connect and the like pass requests on.
        gateways = [
            service
            for service in services
            if service.name in nodes or applications.classify_image(service.image_name()) is ImageKind.CLIENT
        ]
        hosts = {service.name for service in gateways}
        hosts |= {name for service in gateways for name in service.aliases()}
        app_names = [service.name for service in services if service.name not in nodes and not service.kafka_image()[0]]
        programs_note = _APP_NOTE + ", ".join(re.sub(r"[^\w.-]", "?", name[:60]) for name in app_names)
        for app in (service for service in services if service.name not in nodes):
            app_mounts = mounts[app.name]
            if app.kafka_image()[0]:
                mounting.check_targets(inputs, app_mounts, (), shared)
            check_app(inputs, app, app_mounts, hosts, can_reach_log(app, app_mounts, logs))
            if not app.kafka_image()[0]:
                inputs.note(app.layers[0].where, programs_note)
            if build := app.get("build"):
                built_images = [*app.get("image").words(), *build.words()]
                if any(node.image_name() in built_images for node in nodes.values()):
                    inputs.unclear(build.where, "this builds the image that a node runs")

    def _check_file(self, document: Tree, services: Tree) -> None:
        """Note what concerns the whole file, above all other files that Compose would read too, or instead."""
        if services is not document:
            for where in document.unknown_keys(_TOP_KEYS):
                self._inputs.unclear(where, "this key of a Compose file is not known")
        for content in (trees[0]["content"] for trees in document["configs"].mapping().values()):
            check_client(self._inputs, "", content.text or "", content.where)
        for section, tree in (("services", services), ("volumes", document["volumes"])):
            for name, where in (tree.places or {}).items():
                if section == "services" and name in self._nodes:
                    message = f"this service is also defined at {self._nodes[name]}"
                    raise UsageError(message, where=tree[name].where, instead=_RENDER_ADVICE)
                if (section, name) in self._names and tree[name].pairs:
                    self._inputs.unclear(where, "Compose merges this with its namesake in another file")
                self._names.add((section, name))
        # Compose prefers some default file names to others, and merges an override file without being asked.
        file = Path(document.where.file)
        is_default = file.name in _DEFAULT_FILES
        names: list[str] = []
        if is_default:
            names += _DEFAULT_FILES[: _DEFAULT_FILES.index(file.name)]
        for stem in ("compose", "docker-compose") if is_default else (file.stem,):
            names += [f"{stem}.override.yml", f"{stem}.override.yaml"]
        for sibling in (file.with_name(name) for name in names if mounting.is_file(document.where, name)):
            if not sibling.samefile(file):
                self._inputs.unclear(SourceLocation(str(sibling), 1), "Compose reads this file too, or instead")
        dotenv = file.with_name(".env")
        text = self._inputs._read_implicit_file(dotenv)
        for match in re.finditer(r"(?m)^[ \t]*(?:export )?COMPOSE_FILE\b[ =:'\"]*([^'\"\n]*)", text):
            if match[1].strip().removeprefix("./") != file.name and (is_default or file.name in match[1]):
                where = SourceLocation(str(dotenv), text.count("\n", 0, match.start()) + 1)
                self._inputs.unclear(where, "COMPOSE_FILE makes Compose read other files")
        # Values from .env are pasted into the services, where several words could add options to a command.
        if used_names := set(re.findall(r"\$\{?(\w+)", " ".join(services.words()).replace("$$", ""))):
            self._inputs.note(services.where, "each ${VARIABLE} from the shell is assumed to be a single value")
            for name, variable in env.parse_env(text, str(dotenv)).items():
                if (
                    name in used_names
                    and not are_safe_jvm_options(variable.text)
                    and not is_one_value("", variable.text)
                ):
                    self._inputs.unclear(variable.where or document.where, VARIABLE_NOTE)

    def count_brokers(self, nodes: int) -> int:
        """Count the brokers, or return 0 if the cluster may have more. `nodes` counts the nodes in all input files."""
        return 0 if self._is_partial or max(self._voters, nodes) > len(self._nodes) else self._brokers

    def _load_service(self, name: str, services: Tree) -> Service:
        service = Service(name, [services[name]])
        while base := service.layers[-1]["extends"]:
            if base.pairs is not None and base["file"]:
                services = _find_services(self._load_document(base["file"]))
            layer = services[(base if base.pairs is None else base["service"]).text or ""]
            if not layer or len(service.layers) > EXTENDS_LIMIT:
                message = f"the extended service is missing, or more than {EXTENDS_LIMIT} steps away"
                raise UsageError(message, where=base.where, instead=_RENDER_ADVICE)
            service.layers.append(layer)
        for layer in reversed(service.layers):
            service.environment |= env.index_by_name(_read_environment(layer["environment"]))
        files = [self._load_env_file(service, entry) for entry in service.entries("env_file")]
        distinct_files = {id(env_file): env_file for env_file in files}  # a repeated file keeps its first place
        for env_file in distinct_files.values():
            service.variables |= env_file
        service.variables |= service.environment
        return service

    def _load_document(self, reference: Tree) -> Tree:
        path = _require_file(reference)
        if path not in self._documents:
            documents = yaml_tree.parse_documents(
                read_text(path, limit=yaml_tree.SIZE_LIMIT, errors="replace"), str(path)
            )
            self._documents[path] = documents[0] if documents else Tree(reference.where)
        return self._documents[path]

    def _load_env_file(self, service: Service, entry: Tree) -> Values:
        """Read an env file. Only a likely broker's must exist, since applications' env files are seldom shared."""
        options, reference = (entry, entry["path"]) if entry.pairs else (Tree(entry.where), entry)
        is_needed = options["required"].text != "false" and _is_likely_node(service)
        if not is_needed and not mounting.is_file(reference.where, reference.text or ""):
            remark = self._inputs.unclear if _is_likely_node(service) else self._inputs.note
            remark(reference.where, "this env file was not found")
            return {}
        path = _require_file(reference)
        is_raw = options["format"].text == "raw"
        parsed = self.env_files.setdefault(path.resolve(), {})
        if is_raw not in parsed:
            text = read_text(path, limit=SIZE_LIMIT, errors="replace")
            parsed[is_raw] = env.parse_env(text, str(path), is_raw)
        return parsed[is_raw]

    def _read_node(self, service: Service, mounts: Sequence[Mount], shared: Collection[str]) -> list[Mount]:
        """Add a Kafka node to the inputs, and return the mounts that hold its logs and metadata."""
        inputs = self._inputs
        image, tag = service.kafka_image()
        properties = env.to_properties(inputs, service.variables, image)
        node = env.build_node(inputs, properties)
        where = service.get("image").where
        env.check_node(inputs, service.variables)
        check_start(inputs, service, image)
        harmless.check_grace_period(inputs, service.get("stop_grace_period"))
        # Confluent's image writes kafka.properties and never opens server.properties.
        unused = "/etc/kafka/server.properties" if image is Image.CONFLUENT else ""
        logs = [normalise_path(path) for path in _log_directories(service, properties)]
        mounting.check_targets(inputs, [mount for mount in mounts if mount.target != unused], logs, shared)
        inputs.static.append(node)
        # Record where and in which syntax this node's settings are written.
        syntax = Syntax.COMPOSE_MAPPING if service.get("environment").items is None else Syntax.COMPOSE_LIST
        inputs._origins.append(Origin(syntax, service.layers[0].where, env.choose_prefix(service.variables, image)))
        _record_version(inputs, service.get("image"), image, tag)
        self._count_node(service, properties, node.roles)
        log_mounts, metadata_mounts = _find_storage(service, properties, node.roles, mounts, logs)
        for setting in filter(None, (_log_setting(image, properties), properties.get("metadata.log.dir"))):
            if not is_placeholder(setting.text) and re.search(r"(?:^|,)\s*+[^/,]", setting.text):
                inputs.unclear(setting.where or where, "this directory is relative, so its mount is not known")
        log_locations = [(mount.source, mount.target, *logs) for mount in log_mounts if mount.source]
        self._note_clashes(service, must_be_unique=[node.id, *log_locations])
        mounting.read_storage(inputs, log_mounts, metadata_mounts, service.layers[0].where)
        check_swarm(inputs, service.get("deploy"), log_mounts + metadata_mounts)
        return log_mounts + metadata_mounts

    def _count_node(self, service: Service, properties: Values, roles: str) -> None:
        """Count the node for `count_brokers`, and look for signs that the cluster has more nodes than the files."""
        self._nodes[service.name] = service.layers[0].where
        # Each controller is listed as id@host, so the list shows whether the files leave out some nodes.
        if voters := properties.get(env.VOTERS):
            self._voters = max(self._voters, voters.text.count("@"))
            self._is_partial |= is_placeholder(voters.text)
        if roles != "controller":
            scale = service.get("scale") or service.get("deploy")["replicas"] or service.get("deploy")["mode"]
            self._is_partial |= scale.text not in (None, "1")
            self._brokers += 1
            for key in filter(None, (service.get("profiles"), scale if scale.text != "1" else None)):
                self._inputs.note(key.where, "this decides how many brokers run; they are assumed to be enough")

    def _note_clashes(self, service: Service, must_be_unique: Sequence[object]) -> None:
        """Note a node that has another cluster id than the first node, or the id or log of an earlier node."""
        cluster_ids = [variable.text for name, variable in service.variables.items() if name.endswith("CLUSTER_ID")]
        first_cluster_ids = self._owners.setdefault("", cluster_ids)
        first_users = {self._owners.setdefault(id_or_log, service.name) for id_or_log in must_be_unique if id_or_log}
        if cluster_ids != first_cluster_ids or first_users - {service.name}:
            self._inputs.note(service.layers[0].where, _CLASH)


def _record_version(inputs: Inputs, image_entry: Tree, image: Image | None, tag: str) -> None:
    """Take Kafka's version from the image's tag, and note any doubt about what the image holds."""
    where = image_entry.where
    versions = list(_parse_tag_version(image, tag, where))
    inputs.versions += versions
    if not versions:
        inputs._without_version.append(where)
    note_image(inputs, image_entry.text or "", where)
    if image is None:
        inputs.unclear(where, "this image is not known; it is assumed to pass its KAFKA_ variables to Kafka")


def _find_storage(
    service: Service, properties: Values, roles: str, mounts: Sequence[Mount], logs: Sequence[str]
) -> tuple[list[Mount], list[Mount]]:
    """Return the mounts that hold a node's log directories, and those that hold its metadata."""
    image, _ = service.kafka_image()
    where = service.get("image").where
    # These images declare an anonymous volume of their own, which hides any mount of a folder above it.
    if image in (Image.APACHE, Image.CONFLUENT) and "kafka-native" not in (service.get("image").text or ""):
        mounts = [Mount(kind="volume", source="", target=_CONFLUENT_LOG, where=where), *mounts]
    # Kafka keeps its metadata in the first log directory, unless told otherwise.
    metadata = [normalise_path(properties["metadata.log.dir"].text)] if "metadata.log.dir" in properties else logs[:1]
    log_mounts: list[Mount] = []
    if roles != "controller":
        log_mounts = list(mounting.find_log_mounts(mounts, logs, where))
    return log_mounts, list(mounting.find_log_mounts(mounts, metadata, where))


def _require_file(reference: Tree) -> Path:
    if not mounting.is_file(reference.where, reference.text or ""):
        raise UsageError("the file named here was not found", where=reference.where, instead=_RENDER_ADVICE)
    return Path(reference.where.file).parent / (reference.text or "")


def _read_environment(environment: Tree) -> Iterator[Setting]:
    for item in environment.items or ():
        if item.text is None:
            raise UsageError("this entry is not NAME=VALUE", where=item.where, instead="Write = in a list, not :")
        name, equals, value = item.text.partition("=")
        yield env.make_variable(name, value if equals else None, item.where)
    for name, values in ({} if environment.items is not None else environment.mapping()).items():
        yield from (env.make_variable(name, None if tree.is_tagged else tree.text, tree.where) for tree in values)


def _is_likely_node(service: Service) -> bool:
    """Judge by the name, image and `environment`. Env files do not count, since applications may share a broker's."""
    names = [service.name, (service.get("image").text or "").partition(":")[0]]
    is_named = any(re.search(r"(?:kafka|broker|controller)[-_]?[0-9]*$", name.lower()) for name in names)
    return is_named or service.kafka_image()[0] is not None or env.has_node_keys(service.environment)


def _is_node(service: Service) -> bool:
    """Whether the service starts Kafka. The image does not decide that, since it is also used to run Kafka's tools."""
    command = service.command()
    is_known = service.kafka_image()[0] is not None
    is_configured = env.has_node_keys(service.variables) and _is_likely_node(service)
    if _SERVER.search(command):
        return True
    if re.search(START_SCRIPT, command):  # Confluent's other images have the same script
        return is_known or is_configured
    if is_configured:
        return not _CLIENT.search(command)
    return is_known and not (command or service.get("entrypoint"))


def _log_setting(image: Image | None, properties: Values) -> Setting | None:
    """Return the setting that locates the log. Confluent and Bitnami set log.dirs, which overrides log.dir."""
    return properties.get("log.dirs") or (properties.get("log.dir") if image in (Image.APACHE, None) else None)


def _log_directories(service: Service, properties: Values) -> Sequence[str]:
    """Return the log directories, or all the usual directories if they are not known."""
    image = service.kafka_image()[0]
    if setting := _log_setting(image, properties):
        return _DEFAULT_LOGS if is_placeholder(setting.text) else setting.text.split(",")
    if image is Image.APACHE:  # any variable replaces the image's own server.properties
        return [_KAFKA_LOG if properties else _SAMPLE_LOG]
    if image is Image.CONFLUENT:
        return [_SAMPLE_LOG if "confluent-local" in (service.get("image").text or "") else _CONFLUENT_LOG]
    return [_BITNAMI_LOG] if image else _DEFAULT_LOGS


def _parse_tag_version(image: Image | None, tag: str, where: SourceLocation) -> Iterator[Setting]:
    match = re.match(r"([0-9]{1,2})\.([0-9]{1,2})(\.[0-9]{1,3})?(?![0-9])", tag)
    if match and image is not Image.CONFLUENT:
        yield Setting("version", match[0], where)
    elif match and int(match[1]) >= 7:  # Confluent Platform 7.9 is Kafka 3.9, 8.0 is 4.0; the patch levels differ
        yield Setting("version", f"{int(match[1]) - 4}.{match[2]}", where)

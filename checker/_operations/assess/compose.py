"""Reads a Docker Compose file, so that `tidegauge assess` can tell whether the Kafka cluster in it may lose records.

For example, a service with `image: apache/kafka:4.0.0` and `KAFKA_MIN_INSYNC_REPLICAS: 2` becomes a node (a broker or
controller) of version 4.0.0 with `min.insync.replicas=2`. `Project.read` passes each node to `_read_node`. Every other
service is an app, and `_check_app` looks for ways in which it could change topics, weaken `acks` or touch a node's log.

Results are collected in `inputs`. Whatever might change a setting and is not understood goes to `inputs.unclear`, which
keeps `--require` from passing, while `inputs.note` only informs.

A `Tree` is a YAML value: a scalar has `text`, a list `items`, and a mapping `pairs`, with the lines of its keys in
`places`. `pairs` has a list of values for each key, since a file may repeat a key. An absent key gives a false tree.
The rules follow the source of compose-go, the output of `docker compose config`, and the images' start scripts.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from tidegauge.checker._operations.assess import applications, harmless, yaml_tree
from tidegauge.checker._operations.assess import mounts as mounting
from tidegauge.checker._operations.assess import variables as env
from tidegauge.checker._operations.assess.applications import ImageKind, mentions_kafka
from tidegauge.checker._operations.assess.commands import START_SCRIPT, CommandReader, is_one_value
from tidegauge.checker._operations.assess.facts import Inputs, Origin, Syntax, Values
from tidegauge.checker._operations.assess.harmless import (
    MODELLED_NAME,
    are_safe_jvm_options,
    check_client,
    normalise_path,
    note_image,
)
from tidegauge.checker._operations.assess.mounts import Mount
from tidegauge.checker._operations.assess.refusals import ASK_CLUSTER, add_example_commands
from tidegauge.checker._operations.assess.variables import Image
from tidegauge.checker._operations.assess.yaml_tree import Tree
from tidegauge.checker._operations.configuration import SIZE_LIMIT, Setting, is_placeholder
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text

EXTENDS_LIMIT: Final = 16
COMMAND_LIMIT: Final = 2**17

_RENDER_ADVICE: Final = "Pass the output of docker compose config"
_VARIABLE_NOTE: Final = "this variable may add options or settings, or load other code"
_COMMAND_NOTE: Final = "this command may change topics or settings"
_CLASH: Final = "this node may not join the others: it has another cluster id, or the same node id or log directory"
_APP_NOTE: Final = "any program can choose its own acks and create or change topics, and these are not read: "
_IMAGES: Final = {
    Image.APACHE: r"apache/kafka(?:-native)?",
    Image.CONFLUENT: r"confluentinc/(?:cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)",
    Image.BITNAMI: r"bitnami(?:legacy|secure)?/kafka",
}
_SERVER: Final = re.compile(r"kafka-server-start|kafka\.Kafka\b")
_CLIENT: Final = re.compile(r"kafka-(?:topics|configs|acls|console|storage)|\b(?:sleep infinity|tail -f)")
_SETUP_NAME: Final = re.compile(r"topic|init|setup|admin|provis|tool|terraform|tofu|pulumi|ansible")
_TOP_KEYS: Final = "version name services networks volumes configs secrets models include"
#: The keys that are read, and those that concern only resources, networks, privileges or when a service starts.
_SERVICE_KEYS: Final = """
    image build extends environment env_file entrypoint command healthcheck post_start pre_stop volumes tmpfs configs
    secrets deploy scale annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent container_name cpu_count
    cpu_percent cpu_period cpu_quota cpu_shares cpus cpuset depends_on dns dns_opt dns_search domainname expose
    external_links extra_hosts group_add hostname init ipc labels links logging mac_address mem_limit
    mem_reservation mem_swappiness memswap_limit network_mode networks oom_kill_disable oom_score_adj pids_limit
    platform ports privileged profiles pull_policy read_only restart security_opt shm_size stdin_open stop_grace_period
    sysctls tty ulimits user userns_mode uts working_dir"""
_IDENTITY_KEYS: Final = "image container_name hostname networks ports profiles"
_DEFAULT_FILES: Final = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")  # by preference
_KAFKA_LOG = "/tmp/kafka-logs"
_SAMPLE_LOG = "/tmp/kraft-combined-logs"
_CONFLUENT_LOG = "/var/lib/kafka/data"
_BITNAMI_LOG = "/bitnami/kafka/data"
_DEFAULT_LOGS: Final = (_KAFKA_LOG, _SAMPLE_LOG, _CONFLUENT_LOG, _BITNAMI_LOG)


@dataclass(slots=True)
class _Service:
    """A service. `layers` are its definition and those it extends. `variables` adds the env files to `environment`."""

    name: str
    layers: list[Tree]
    environment: Values = field(default_factory=dict)
    variables: Values = field(default_factory=dict)

    def get(self, key: str) -> Tree:
        return next((layer[key] for layer in self.layers if key in layer.mapping()), Tree(self.layers[0].where))

    def entries(self, key: str) -> Iterator[Tree]:
        for layer in reversed(self.layers):
            yield from _as_list(layer[key])

    def command(self) -> str:
        return " ".join(word for key in ("entrypoint", "command") for word in self.get(key).words())

    def texts(self, key: str) -> Iterator[tuple[SourceLocation, str]]:
        """The entries under a key, with those of a mapping as NAME=VALUE."""
        for entry in self.entries(key):
            for name, where in (entry.places or {}).items():
                yield where, f"{name}={' '.join([*(entry[name].pairs or ()), *entry[name].words()])}"
            if entry.text is not None:
                yield entry.where, entry.text

    def aliases(self) -> Iterator[str]:
        networks = [entry[name] for entry in self.entries("networks") for name in entry.pairs or ()]
        for names in (self.get("hostname"), self.get("container_name"), *(network["aliases"] for network in networks)):
            yield from names.words()

    def image_name(self) -> str:
        """Return the image's name, or an empty string for a service that is built, since that may be anything."""
        return "" if self.get("build") else self.get("image").text or ""

    def mounts(self, volumes: Tree) -> list[Mount]:
        keys = ("volumes", "tmpfs", "configs", "secrets")
        return [mounting.parse_mount(key, entry, volumes) for key in keys for entry in self.entries(key)]

    def kafka_image(self) -> tuple[Image | None, str]:
        """Return which of the known Kafka images the service runs, if any, and its tag."""
        for image, pattern in _IMAGES.items():
            if match := re.search(rf"(?:^|[/}}]){pattern}(?::([^@]*))?(?:@.*)?$", self.image_name()):
                return image, match[1] or ""
        return None, ""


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
            _check_app(inputs, app, app_mounts, hosts, _can_reach_log(app, app_mounts, logs))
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
                    self._inputs.unclear(variable.where or document.where, _VARIABLE_NOTE)

    def count_brokers(self, nodes: int) -> int:
        """Count the brokers, or return 0 if the cluster may have more. `nodes` counts the nodes in all input files."""
        return 0 if self._is_partial or max(self._voters, nodes) > len(self._nodes) else self._brokers

    def _load_service(self, name: str, services: Tree) -> _Service:
        service = _Service(name, [services[name]])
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
                read_text(path, limit=yaml_tree.SIZE_LIMIT, fallback="latin-1"), str(path)
            )
            self._documents[path] = documents[0] if documents else Tree(reference.where)
        return self._documents[path]

    def _load_env_file(self, service: _Service, entry: Tree) -> Values:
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
            text = read_text(path, limit=SIZE_LIMIT, fallback="latin-1")
            parsed[is_raw] = env.parse_env(text, str(path), is_raw)
        return parsed[is_raw]

    def _read_node(self, service: _Service, mounts: Sequence[Mount], shared: Collection[str]) -> list[Mount]:
        """Add a Kafka node to the inputs, and return the mounts that hold its logs and metadata."""
        inputs = self._inputs
        image, tag = service.kafka_image()
        properties = env.to_properties(inputs, service.variables, image)
        node = env.build_node(inputs, properties)
        where = service.get("image").where
        env.check_node(inputs, service.variables)
        _check_start(inputs, service, image)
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
        _check_swarm(inputs, service.get("deploy"), log_mounts + metadata_mounts)
        return log_mounts + metadata_mounts

    def _count_node(self, service: _Service, properties: Values, roles: str) -> None:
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

    def _note_clashes(self, service: _Service, must_be_unique: Sequence[object]) -> None:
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
    service: _Service, properties: Values, roles: str, mounts: Sequence[Mount], logs: Sequence[str]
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


def _as_list(tree: Tree) -> Sequence[Tree]:
    if tree.items is not None:
        return tree.items
    if not tree:
        return []
    return [tree]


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


def _is_likely_node(service: _Service) -> bool:
    """Judge by the name, image and `environment`. Env files do not count, since applications may share a broker's."""
    names = [service.name, (service.get("image").text or "").partition(":")[0]]
    is_named = any(re.search(r"(?:kafka|broker|controller)[-_]?[0-9]*$", name.lower()) for name in names)
    return is_named or service.kafka_image()[0] is not None or env.has_node_keys(service.environment)


def _is_node(service: _Service) -> bool:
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


def _check_start(inputs: Inputs, service: _Service, image: Image | None) -> None:
    """Note a start that may ignore the variables. Bitnami applies them in its entrypoint, others in the command."""
    command = service.command()
    entrypoint = service.get("entrypoint")
    skips_setup = image is Image.BITNAMI and entrypoint and "entrypoint.sh" not in command
    if skips_setup or (command and not re.search(START_SCRIPT, command)):
        where = (service.get("command") or entrypoint).where
        inputs.unclear(where, "this service starts Kafka by a command of its own, so its variables may not apply")
    _check_keys(inputs, service)
    for where, *_ in _unknown_commands(inputs, service, has_files=True):
        inputs.unclear(where, _COMMAND_NOTE)


def _check_swarm(inputs: Inputs, deploy: Tree, logs: Sequence[Mount]) -> None:
    """Swarm restarts a service in a new container, on any host that its constraints allow."""
    is_pinned = any(re.match(r"node\.(?:id|hostname) *==", rule) for rule in deploy["placement"].words())
    if not (is_pinned and all(mount.source for mount in logs)):
        for where in deploy.unknown_keys("resources replicas mode restart_policy labels"):
            inputs.unclear(where, "Swarm may restart this node without its log, unless it has a volume and fixed host")


def _check_keys(inputs: Inputs, service: _Service, extra_keys: str = "") -> None:
    places = [where for layer in service.layers for where in layer.unknown_keys(f"{_SERVICE_KEYS} {extra_keys}")]
    hooks = (*service.entries("post_start"), *service.entries("pre_stop"))
    for where in (
        *places,
        *(where for hook in hooks for where in hook.unknown_keys("command user privileged working_dir")),
    ):
        inputs.unclear(where, "this key may change what the service runs or where it keeps its files")
    deploy = _Service("", [layer["deploy"] for layer in service.layers])
    for where, label in (*service.texts("labels"), *service.texts("annotations"), *deploy.texts("labels")):
        if not applications.is_harmless_label(label):
            inputs.unclear(where, "a scheduler may run this label as a command")


def _can_reach_log(service: _Service, mounts: Sequence[Mount], logs: Sequence[Mount]) -> bool:
    """Whether the service mounts a node's log. A mount of the whole project counts only if a command names the log."""
    hooks = [text for key in ("post_start", "pre_stop", "healthcheck") for _, text in service.texts(key)]
    # A source made only of dots and slashes is the project's folder, or one above it.
    text = " ".join([service.command(), *hooks]) if any(set(mount.source) - {"/"} == {"."} for mount in mounts) else ""
    for top, inner, *_ in (map(re.escape, f"{log.source}/".split("/")) for log in logs if log.kind == "bind"):
        # For a log in data/a, this finds `data`, `data/a` and `data/*`.
        log_mention = (
            rf"(?<![\w.-]){top}"
            r"(?![\w.-]"  # but not a longer name, such as `database`,
            rf"|/(?!{inner}|\.)[\w.-]++(?![*?\[{{$]))"  # nor `data/b`, unless a wildcard or variable follows
        )
        if top and re.search(log_mention, text):
            return True
    return any(log.overlaps(mount) for log in logs for mount in mounts)


def _searchable_text(service: _Service) -> str:
    """Join all text that may mention Kafka, without the service's own addresses and the folders above the project."""
    keys = {key for layer in service.layers for key in layer.mapping()} - {*_IDENTITY_KEYS.split(), "environment"}
    texts = [
        re.sub(r"(?<![^\s=])/[^\s:]*/", "/", text) if key in ("build", "volumes") else text
        for key in sorted(keys)
        for _, text in service.texts(key)
    ]
    variables = [f"{name}={variable.text}" for name, variable in service.variables.items()]
    return " ".join([service.name, service.image_name(), *texts, *variables])


def _check_app(
    inputs: Inputs, service: _Service, mounts: Sequence[Mount], hosts: Collection[str], has_a_log: bool
) -> None:
    """Check a service that is no node.

    An ordinary app, such as a web shop, may run its own code with `npm start`. An admin tool, such as a service called
    `init-topics`, exists to change the cluster, so each of its commands must be understood.
    """
    image = service.image_name()
    where = service.layers[0].where
    start = service.command()
    # A PASSIVE image, such as a UI, never writes to users' topics. A CLIENT takes settings under Kafka's names.
    kind = applications.classify_image(image)
    is_kafka_image = service.kafka_image()[0] is not None
    service_text = _searchable_text(service)
    uses_kafka = mentions_kafka(service_text, hosts)
    # It counts as an admin tool if it may reach a node's files, or is an unknown image that seems to set Kafka up.
    sets_up = uses_kafka and (mentions_kafka(image) or _SETUP_NAME.search(f"{service.name} {image}"))
    is_tool = has_a_log or service.get("volumes_from") or (kind is ImageKind.UNKNOWN and sets_up)
    # An ordinary app may also have these keys, for example to use a GPU or to reload its code.
    extra_keys = "develop devices gpus runtime stop_signal" + (" pid" if kind is ImageKind.PASSIVE else "")
    _check_keys(inputs, service, "" if is_tool else extra_keys)
    if applications.has_old_producer(image, service_text):
        inputs.unclear(where, "the producer in this old image may have acks=1 by default")
    # A service may inherit a broker's variables only to run a tool. Those are not the settings of a client.
    if env.has_node_keys(service.environment) and kind is ImageKind.UNKNOWN:
        inputs.note(where, "this service is not counted: its command starts no broker")
    else:
        env.check_application(inputs, service.variables)
    unknown = list(_unknown_commands(inputs, service, has_files=has_a_log))
    for place, command, is_probe in unknown:
        # A health check that mentions neither Kafka nor its other hosts is taken to test only this service.
        probes_itself = is_probe and not mentions_kafka(command, set(hosts) - {service.name})
        if is_tool or not (probes_itself or applications.is_harmless_command(command, image, hosts, uses_kafka)):
            inputs.unclear(place, _COMMAND_NOTE)
    # A tool without a command runs the default of its image, which is known only for known images.
    if is_tool and kind is ImageKind.UNKNOWN and not (is_kafka_image or start):
        inputs.unclear(where, "what this service runs is not known, and may change topics or settings")
    # Without a command that is fully understood, or with a start script, the service runs code that is not read here.
    runs_own_code = not start or unknown or re.search(START_SCRIPT, start)
    if is_kafka_image or not runs_own_code:
        _check_shell_variables(inputs, service)
    # Code that is not read may take settings from files and variables. Even if the command is understood, the image's
    # own entrypoint runs first, unless the service replaces it.
    may_be_client = not is_kafka_image and kind is not ImageKind.PASSIVE
    if may_be_client and (runs_own_code or not service.get("entrypoint")):
        _check_app_inputs(inputs, service, mounts, kind, uses_kafka)


def _check_shell_variables(inputs: Inputs, service: _Service) -> None:
    """Check variables that reach a shell or Kafka's tools, where a value with several words could add options."""
    for variable in service.variables.values():
        if not is_one_value(variable.name, variable.text):
            inputs.unclear(variable.where or service.layers[0].where, _VARIABLE_NOTE)


def _check_app_inputs(
    inputs: Inputs, service: _Service, mounts: Sequence[Mount], kind: ImageKind, uses_kafka: bool
) -> None:
    """Check the files, build arguments and variables that an application's code may read."""
    where = service.layers[0].where
    is_built = bool(service.get("build"))
    places = [mount.where for mount in mounts if not applications.is_harmless_mount(mount, is_built, uses_kafka)]
    places += [
        line for line, text in service.texts("build") if MODELLED_NAME.search(text) or "dockerfile_inline" in text
    ]
    if kind is ImageKind.UNKNOWN:
        # Skip the variables of any file that also configures a node, since an app may share a node's env file.
        files = {name: (setting.where or where).file for name, setting in service.variables.items()}
        shared = {files[name] for name, setting in service.variables.items() if env.has_node_keys({name: setting})}
        variables = [setting for name, setting in service.variables.items() if files[name] not in shared]
        places += [
            setting.where or where
            for setting in variables
            if not applications.is_harmless_variable(setting.name, setting.text)
        ]
    for place in places:
        inputs.unclear(place, "this may give a client of Kafka its acks or the settings of its topics")


def _unknown_commands(inputs: Inputs, service: _Service, has_files: bool) -> Iterator[tuple[SourceLocation, str, bool]]:
    """Yield the place and text of each command that is not understood, and whether it is the health check.

    Topics that the commands create are added to `inputs`. `has_files` says that the service can reach a node's files.
    """
    start = [tree for tree in (service.get("entrypoint"), service.get("command")) if tree]
    hooks = [[tree["command"]] for key in ("post_start", "pre_stop") for tree in service.entries(key)]
    tests = [tree["test"] for tree in service.entries("healthcheck") if tree["test"]]
    for tree in (*start, *(hook for (hook,) in hooks), *tests):
        if sum(map(len, tree.words())) > COMMAND_LIMIT:
            raise UsageError("a command may have at most 128 KiB", where=tree.where, instead="Move it to a script")
    command_lines = [
        (trees[-1].where, [word for tree in trees for word in _split_command(tree)])
        for trees in (start, *hooks)
        if trees
    ]
    health_check_index = len(command_lines)
    # Only the last health check applies. It is a shell string, or a list that begins with CMD, CMD-SHELL or NONE.
    for test in tests[-1:]:
        kind, *words = ["CMD-SHELL", test.text] if test.text is not None else [*test.words()] or ["NONE"]
        command_lines.append((test.where, ["sh", "-c", " ".join(words)] if kind == "CMD-SHELL" else words))
    for index, (where, words) in enumerate(command_lines):
        text = " ".join(words)
        starts_kafka = has_files and bool(re.search(START_SCRIPT, text))
        commands = CommandReader(inputs, where, has_files, starts_kafka, any(map(service.get, ("volumes", "configs"))))
        # A shell without arguments has no script to read.
        is_idle = re.fullmatch(r"(?:/bin/)?(?:ba)?sh", text)
        if not (is_idle or (commands.read_script(text) if len(words) == 1 else commands.read_command(words))):
            yield where, text, index == health_check_index


def _split_command(command: Tree) -> list[str]:
    """Compose splits a string as a shell would, but expands nothing."""
    try:
        return [word for word in shlex.split(command.text) if word.strip()] if command.text else list(command.words())
    except ValueError:
        raise UsageError("a quote in this command is not closed", where=command.where) from None


def _log_setting(image: Image | None, properties: Values) -> Setting | None:
    """Return the setting that locates the log. Confluent and Bitnami set log.dirs, which overrides log.dir."""
    return properties.get("log.dirs") or (properties.get("log.dir") if image in (Image.APACHE, None) else None)


def _log_directories(service: _Service, properties: Values) -> Sequence[str]:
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

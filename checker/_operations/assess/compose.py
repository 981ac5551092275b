"""Docker Compose files: which services are Kafka nodes, what their images make of them, and which topics they create.

Source: compose-go (read, and run as `docker compose config`), and the images' scripts that `variables` names (read).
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
from tidegauge.checker._operations.assess.applications import Kind, names_kafka
from tidegauge.checker._operations.assess.commands import START, Commands, is_one_value
from tidegauge.checker._operations.assess.facts import Inputs, Origin, Syntax, Values
from tidegauge.checker._operations.assess.harmless import SETTING, are_usual_options, check_client, normal, note_image
from tidegauge.checker._operations.assess.mounts import Mount
from tidegauge.checker._operations.assess.refusals import INSTEAD, with_commands
from tidegauge.checker._operations.assess.variables import Image
from tidegauge.checker._operations.assess.yaml_tree import Tree
from tidegauge.checker._operations.configuration import SIZE_LIMIT, Setting, is_placeholder
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text

EXTENDS_LIMIT: Final = 16
COMMAND_LIMIT: Final = 2**17

_RENDER: Final = "Pass the output of docker compose config"
_SEVERAL: Final = "this variable may add options or settings, or load other code"
_COMMAND: Final = "this command may change topics or settings"
_CLASH: Final = "this node may not join the others: it has another cluster id, or the same node id or log directory"
_UNREAD: Final = "any program can choose its own acks and create or change topics, and these are not read: "
_IMAGES: Final = {
    Image.APACHE: r"apache/kafka(?:-native)?",
    Image.CONFLUENT: r"confluentinc/(?:cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)",
    Image.BITNAMI: r"bitnami(?:legacy|secure)?/kafka",
}
_SERVER: Final = re.compile(r"kafka-server-start|kafka\.Kafka\b")
_CLIENT: Final = re.compile(r"kafka-(?:topics|configs|acls|console|storage)|\b(?:sleep infinity|tail -f)")
_SETS_UP: Final = re.compile(r"topic|init|setup|admin|provis|tool|terraform|tofu|pulumi|ansible")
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
_OWN_KEYS: Final = "image container_name hostname networks ports profiles"
_DEFAULT_FILES: Final = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")  # by preference
_KAFKA_LOG = "/tmp/kafka-logs"
_SAMPLE_LOG = "/tmp/kraft-combined-logs"
_CONFLUENT_LOG = "/var/lib/kafka/data"
_BITNAMI_LOG = "/bitnami/kafka/data"
_DEFAULT_LOGS: Final = (_KAFKA_LOG, _SAMPLE_LOG, _CONFLUENT_LOG, _BITNAMI_LOG)


@dataclass(slots=True)
class _Service:
    """`layers` are its definition and those that it extends, in that order."""

    name: str
    layers: list[Tree]
    own: Values = field(default_factory=dict)
    variables: Values = field(default_factory=dict)

    def get(self, key: str) -> Tree:
        return next((each[key] for each in self.layers if key in each.mapping()), Tree(self.layers[0].where))

    def every(self, key: str) -> Iterator[Tree]:
        for layer in reversed(self.layers):
            yield from _listed(layer[key])

    def command(self) -> str:
        return " ".join(word for key in ("entrypoint", "command") for word in self.get(key).words())

    def texts(self, key: str) -> Iterator[tuple[SourceLocation, str]]:
        """The entries under a key, with those of a mapping as NAME=VALUE."""
        for each in self.every(key):
            for name, where in (each.places or {}).items():
                yield where, f"{name}={' '.join([*(each[name].pairs or ()), *each[name].words()])}"
            if each.text is not None:
                yield each.where, each.text

    def aliases(self) -> Iterator[str]:
        networks = [each[name] for each in self.every("networks") for name in each.pairs or ()]
        for each in (self.get("hostname"), self.get("container_name"), *(each["aliases"] for each in networks)):
            yield from each.words()

    def reference(self) -> str:
        """Of its image. A service that is built may be anything."""
        return "" if self.get("build") else self.get("image").text or ""

    def mounts(self, volumes: Tree) -> list[Mount]:
        keys = ("volumes", "tmpfs", "configs", "secrets")
        return [mounting.mount(key, entry, volumes) for key in keys for entry in self.every(key)]

    def image(self) -> tuple[Image | None, str]:
        """With the tag."""
        for image, pattern in _IMAGES.items():
            if found := re.search(rf"(?:^|[/}}]){pattern}(?::([^@]*))?(?:@.*)?$", self.reference()):
                return image, found[1] or ""
        return None, ""


def is_compose(document: Tree) -> bool:
    return bool(_services(document)) or "include" in (document.pairs or ())


def has_images(document: Tree) -> bool:
    """A Helm chart's values may have `services` too."""
    return any("image" in (each[0].pairs or ()) for each in _services(document).mapping().values())


def _services(document: Tree) -> Tree:
    """The first version of the format has them at the top."""
    if document.pairs and "services" in document.pairs:
        return document["services"] if document["services"].pairs else Tree(document.where)
    values = [each[0].pairs or {} for each in (document.pairs or {}).values()]
    is_old = any("environment" in each and "image" in each for each in values) and all(values)
    return document if is_old else Tree(document.where)


class Project:
    """The Compose files of one cluster. `env_files` are those that they refer to."""

    def __init__(self, inputs: Inputs) -> None:
        self.env_files: dict[Path, dict[bool, Values]] = {}
        self._inputs = inputs
        self._documents: dict[Path, Tree] = {}
        self._nodes: dict[str, SourceLocation] = {}
        self._names: set[tuple[str, str]] = set()
        self._brokers = self._voters = 0
        self._is_partial = False
        self._owners: dict[object, object] = {}

    def read(self, document: Tree) -> None:
        """Raises `UsageError`."""
        if document["include"]:
            raise UsageError("the included files may define brokers", where=document["include"].where, instead=_RENDER)
        inputs = self._inputs
        tree = _services(document)
        volumes = document["volumes"]
        self._check_file(document, tree)
        names = [name for name in tree.mapping() if tree is not document or not name.startswith("x-")]
        services = [self._service(name, tree) for name in names]
        mounts = {each.name: each.mounts(volumes) for each in services}
        uses = Counter(source for each in mounts.values() for source in {mount.source for mount in each} - {""})
        nodes = {each.name: each for each in services if _is_node(each)}
        if not nodes:
            what = "this is a Compose file in which no service is known to be a Kafka broker"
            raise with_commands(UsageError(what, where=tree.where, instead=INSTEAD))
        shared = {source for source, count in uses.items() if count > 1}
        logs = [log for name, node in nodes.items() for log in self._node(node, mounts[name], shared)]
        # REST proxies, Connect and the like pass requests on.
        ways = [each for each in services if each.name in nodes or applications.kind(each.reference()) is Kind.CLIENT]
        hosts = {each.name for each in ways}
        hosts |= {name for each in ways for name in each.aliases()}
        unread = [each.name for each in services if each.name not in nodes and not each.image()[0]]
        programs = _UNREAD + ", ".join(re.sub(r"[^\w.-]", "?", each[:60]) for each in unread)
        for other in (each for each in services if each.name not in nodes):
            own = mounts[other.name]
            mounting.check_targets(inputs, own if other.image()[0] else (), (), shared)
            _other(inputs, other, own, hosts, _has_a_log(other, own, logs))
            if not other.image()[0]:
                inputs.note(other.layers[0].where, programs)
            built = [*other.get("image").words(), *other.get("build").words()] if other.get("build") else []
            if built and any(each.reference() in built for each in nodes.values()):
                inputs.unclear(other.get("build").where, "this builds the image that a node runs")

    def _check_file(self, document: Tree, services: Tree) -> None:
        """Compose merges files, and finds some of them by itself."""
        for where in () if services is document else document.others(_TOP_KEYS):
            self._inputs.unclear(where, "this key of a Compose file is not known")
        for content in (each[0]["content"] for each in document["configs"].mapping().values()):
            check_client(self._inputs, "", content.text or "", content.where)
        for section, tree in (("services", services), ("volumes", document["volumes"])):
            for name, where in (tree.places or {}).items():
                if section == "services" and name in self._nodes:
                    what = f"this service is also defined at {self._nodes[name]}"
                    raise UsageError(what, where=tree[name].where, instead=_RENDER)
                if (section, name) in self._names and tree[name].pairs:
                    self._inputs.unclear(where, "Compose merges this with its namesake in another file")
                self._names.add((section, name))
        file = Path(document.where.file)
        is_default = file.name in _DEFAULT_FILES
        names = [*_DEFAULT_FILES[: _DEFAULT_FILES.index(file.name)]] if is_default else []
        for stem in ("compose", "docker-compose") if is_default else (file.stem,):
            names += [f"{stem}.override.yml", f"{stem}.override.yaml"]
        for other in (file.with_name(name) for name in names if mounting.is_file(document.where, name)):
            if not other.samefile(file):
                self._inputs.unclear(SourceLocation(str(other), 1), "Compose reads this file too, or instead")
        dotenv = file.with_name(".env")
        text = self._inputs._unasked(dotenv)
        for found in re.finditer(r"(?m)^[ \t]*(?:export )?COMPOSE_FILE\b[ =:'\"]*([^'\"\n]*)", text):
            if found[1].strip().removeprefix("./") != file.name and (is_default or file.name in found[1]):
                where = SourceLocation(str(dotenv), text.count("\n", 0, found.start()) + 1)
                self._inputs.unclear(where, "COMPOSE_FILE makes Compose read other files")
        if used := set(re.findall(r"\$\{?(\w+)", " ".join(services.words()).replace("$$", ""))):
            self._inputs.note(services.where, "each ${VARIABLE} from the shell is assumed to be a single value")
        for name, each in env.parse_env(text, str(dotenv)).items() if used else ():
            if name in used and not are_usual_options(each.text) and not is_one_value("", each.text):
                self._inputs.unclear(each.where or document.where, _SEVERAL)

    def brokers(self, nodes: int) -> int:
        """Zero if the cluster, of which `nodes` are known from all files, may have more."""
        return 0 if self._is_partial or max(self._voters, nodes) > len(self._nodes) else self._brokers

    def _service(self, name: str, services: Tree) -> _Service:
        service = _Service(name, [services[name]])
        while base := service.layers[-1]["extends"]:
            if base.pairs is not None and base["file"]:
                services = _services(self._document(base["file"]))
            layer = services[(base if base.pairs is None else base["service"]).text or ""]
            if not layer or len(service.layers) > EXTENDS_LIMIT:
                what = f"the extended service is missing, or more than {EXTENDS_LIMIT} steps away"
                raise UsageError(what, where=base.where, instead=_RENDER)
            service.layers.append(layer)
        for layer in reversed(service.layers):
            service.own |= env.by_name(_environment(layer["environment"]))
        files = [self._env_file(service, entry) for entry in service.every("env_file")]
        for each in {id(each): each for each in files}.values():  # a file that is listed again keeps its first place
            service.variables |= each
        service.variables |= service.own
        return service

    def _document(self, reference: Tree) -> Tree:
        path = _existing(reference)
        if path not in self._documents:
            found = yaml_tree.documents(read_text(path, limit=yaml_tree.SIZE_LIMIT, fallback="latin-1"), str(path))
            self._documents[path] = found[0] if found else Tree(reference.where)
        return self._documents[path]

    def _env_file(self, service: _Service, entry: Tree) -> Values:
        """Applications' env files are seldom shared, so only a likely broker must have its own."""
        options, reference = (entry, entry["path"]) if entry.pairs else (Tree(entry.where), entry)
        is_needed = options["required"].text != "false" and _is_likely(service)
        if not is_needed and not mounting.is_file(reference.where, reference.text or ""):
            remark = self._inputs.unclear if _is_likely(service) else self._inputs.note
            remark(reference.where, "this env file was not found")
            return {}
        path = _existing(reference)
        is_raw = options["format"].text == "raw"
        parsed = self.env_files.setdefault(path.resolve(), {})
        if is_raw not in parsed:
            text = read_text(path, limit=SIZE_LIMIT, fallback="latin-1")
            parsed[is_raw] = env.parse_env(text, str(path), is_raw)
        return parsed[is_raw]

    def _node(self, service: _Service, mounts: Sequence[Mount], shared: Collection[str]) -> list[Mount]:
        """Gives the mounts that hold its log."""
        inputs = self._inputs
        image, tag = service.image()
        found = env.properties(inputs, service.variables, image)
        node = env.node_of(inputs, found)
        where = service.get("image").where
        env.check_node(inputs, service.variables)
        _check_start(inputs, service, image)
        harmless.check_grace(inputs, service.get("stop_grace_period"))
        # Confluent's image writes kafka.properties and never opens server.properties.
        unused = "/etc/kafka/server.properties" if image is Image.CONFLUENT else ""
        logs = [normal(each) for each in _logs(service, found)]
        mounting.check_targets(inputs, [each for each in mounts if each.target != unused], logs, shared)
        inputs.static.append(node)
        syntax = Syntax.COMPOSE_MAPPING if service.get("environment").items is None else Syntax.COMPOSE_LIST
        inputs._origins.append(Origin(syntax, service.layers[0].where, env.prefix(service.variables, image)))
        versions = list(_version(image, tag, where))
        inputs.versions += versions
        if not versions:
            inputs._without_version.append(where)
        note_image(inputs, service.get("image").text or "", where)
        if image is None:
            inputs.unclear(where, "this image is not known; it is assumed to pass its KAFKA_ variables to Kafka")
        self._nodes[service.name] = service.layers[0].where
        if voters := found.get(env.VOTERS):
            self._voters = max(self._voters, voters.text.count("@"))
            self._is_partial |= is_placeholder(voters.text)
        if node.roles != "controller":
            scale = service.get("scale") or service.get("deploy")["replicas"] or service.get("deploy")["mode"]
            self._is_partial |= scale.text not in (None, "1")
            self._brokers += 1
            for key in filter(None, (service.get("profiles"), scale if scale.text != "1" else None)):
                inputs.note(key.where, "this decides how many brokers run; they are assumed to be enough")
        if image in (Image.APACHE, Image.CONFLUENT) and "kafka-native" not in (service.get("image").text or ""):
            mounts = [Mount("volume", "", _CONFLUENT_LOG, where), *mounts]  # the image's own hides any mount above it
        metadata = [normal(found["metadata.log.dir"].text)] if "metadata.log.dir" in found else logs[:1]
        of_logs = [] if node.roles == "controller" else list(mounting.holders(mounts, logs, where))
        of_metadata = list(mounting.holders(mounts, metadata, where))
        for each in filter(None, (_log_setting(image, found), found.get("metadata.log.dir"))):
            if not is_placeholder(each.text) and re.search(r"(?:^|,)\s*+[^/,]", each.text):
                inputs.unclear(each.where or where, "this directory is relative, so its mount is not known")
        ids = [each.text for name, each in service.variables.items() if name.endswith("CLUSTER_ID")]
        own = [node.id, *((each.source, each.target, *logs) for each in of_logs if each.source)]
        for claim, owner in (("", ids), *((each, service.name) for each in own if each)):
            if self._owners.setdefault(claim, owner) != owner:
                inputs.note(service.layers[0].where, _CLASH)
        mounting.read_storage(inputs, of_logs, of_metadata, service.layers[0].where)
        _check_swarm(inputs, service.get("deploy"), of_logs + of_metadata)
        return of_logs + of_metadata


def _listed(tree: Tree) -> Sequence[Tree]:
    return tree.items if tree.items is not None else [tree] if tree else []


def _existing(reference: Tree) -> Path:
    if not mounting.is_file(reference.where, reference.text or ""):
        raise UsageError("the file named here was not found", where=reference.where, instead=_RENDER)
    return Path(reference.where.file).parent / (reference.text or "")


def _environment(environment: Tree) -> Iterator[Setting]:
    for item in environment.items or ():
        if item.text is None:
            raise UsageError("this entry is not NAME=VALUE", where=item.where, instead="Write = in a list, not :")
        name, equals, value = item.text.partition("=")
        yield env.variable(name, value if equals else None, item.where)
    for name, values in ({} if environment.items is not None else environment.mapping()).items():
        yield from (env.variable(name, None if each.is_tagged else each.text, each.where) for each in values)


def _is_likely(service: _Service) -> bool:
    """Applications may share a broker's env file, so that alone does not make a node."""
    names = [service.name, (service.get("image").text or "").partition(":")[0]]
    is_named = any(re.search(r"(?:kafka|broker|controller)[-_]?[0-9]*$", name.lower()) for name in names)
    return is_named or service.image()[0] is not None or env.is_of_node(service.own)


def _is_node(service: _Service) -> bool:
    command, is_known = service.command(), service.image()[0] is not None
    is_configured = env.is_of_node(service.variables) and _is_likely(service)
    if _SERVER.search(command):
        return True
    if re.search(START, command):  # Confluent's other images have the same script
        return is_known or is_configured
    if is_configured:
        return not _CLIENT.search(command)
    return is_known and not (command or service.get("entrypoint"))


def _check_start(inputs: Inputs, service: _Service, image: Image | None) -> None:
    """Bitnami's image applies the variables in its entrypoint, and the others in their command."""
    command, entrypoint = service.command(), service.get("entrypoint")
    skips_setup = image is Image.BITNAMI and entrypoint and "entrypoint.sh" not in command
    if skips_setup or (command and not re.search(START, command)):
        where = (service.get("command") or entrypoint).where
        inputs.unclear(where, "this service starts Kafka by a command of its own, so its variables may not apply")
    _check_keys(inputs, service)
    for where, *_ in _unknown_commands(inputs, service, has_files=True):
        inputs.unclear(where, _COMMAND)


def _check_swarm(inputs: Inputs, deploy: Tree, logs: Sequence[Mount]) -> None:
    """Swarm restarts a service in a new container, on any host that its constraints allow."""
    is_pinned = any(re.match(r"node\.(?:id|hostname) *==", each) for each in deploy["placement"].words())
    if not (is_pinned and all(each.source for each in logs)):
        for where in deploy.others("resources replicas mode restart_policy labels"):
            inputs.unclear(where, "Swarm may restart this node without its log, unless it has a volume and fixed host")


def _check_keys(inputs: Inputs, service: _Service, more: str = "") -> None:
    places = [where for layer in service.layers for where in layer.others(f"{_SERVICE_KEYS} {more}")]
    hooks = (*service.every("post_start"), *service.every("pre_stop"))
    for where in (*places, *(where for each in hooks for where in each.others("command user privileged working_dir"))):
        inputs.unclear(where, "this key may change what the service runs or where it keeps its files")
    deploy = _Service("", [each["deploy"] for each in service.layers])
    for where, label in (*service.texts("labels"), *service.texts("annotations"), *deploy.texts("labels")):
        if not applications.is_plain_label(label):
            inputs.unclear(where, "a scheduler may run this label as a command")


def _has_a_log(service: _Service, mounts: Sequence[Mount], logs: Sequence[Mount]) -> bool:
    """Many mount the whole project for its code, so that counts only if a command names a log's folder."""
    hooks = [text for key in ("post_start", "pre_stop", "healthcheck") for _, text in service.texts(key)]
    text = " ".join([service.command(), *hooks]) if any(set(each.source) - {"/"} == {"."} for each in mounts) else ""
    for top, inner, *_ in (map(re.escape, f"{log.source}/".split("/")) for log in logs if log.kind == "bind"):
        # For a log in data/a, that is data, data/a or data/*, but not data/b.
        if top and re.search(rf"(?<![\w.-]){top}(?![\w.-]|/(?!{inner}|\.)[\w.-]++(?![*?\[{{$]))", text):
            return True
    return any(log.overlaps(each) for log in logs for each in mounts)


def _shown(service: _Service) -> str:
    """All that may connect it with Kafka. Its own addresses do not, nor do the folders above the project."""
    keys = {key for layer in service.layers for key in layer.mapping()} - {*_OWN_KEYS.split(), "environment"}
    texts = [
        re.sub(r"(?<![^\s=])/[^\s:]*/", "/", text) if key in ("build", "volumes") else text
        for key in sorted(keys)
        for _, text in service.texts(key)
    ]
    variables = [f"{name}={each.text}" for name, each in service.variables.items()]
    return " ".join([service.name, service.reference(), *texts, *variables])


def _other(inputs: Inputs, service: _Service, mounts: Sequence[Mount], hosts: Collection[str], has_a_log: bool) -> None:
    """A tool must be understood in full. An application may run its own code, but get no orders that are not read."""
    image = service.reference()
    where = service.layers[0].where
    start = service.command()
    kind = applications.kind(image)
    is_of_kafka = service.image()[0] is not None
    shown = _shown(service)
    is_connected = names_kafka(shown, hosts)
    sets_up = is_connected and (names_kafka(image) or _SETS_UP.search(f"{service.name} {image}"))
    is_tool = has_a_log or service.get("volumes_from") or (kind is Kind.UNKNOWN and sets_up)
    more = "develop devices gpus runtime stop_signal" + (" pid" if kind is Kind.PASSIVE else "")
    _check_keys(inputs, service, "" if is_tool else more)
    if applications.has_old_producer(image, shown):
        inputs.unclear(where, "the producer in this old image may have acks=1 by default")
    if env.is_of_node(service.own) and kind is Kind.UNKNOWN:
        inputs.note(where, "this service is not counted: its command starts no broker")
    else:
        env.check_application(inputs, service.variables)
    unknown = list(_unknown_commands(inputs, service, has_files=has_a_log))
    for place, command, is_probe in unknown:
        is_own = is_probe and not names_kafka(command, set(hosts) - {service.name})
        if is_tool or not (is_own or applications.is_plain_command(command, image, hosts, is_connected)):
            inputs.unclear(place, _COMMAND)
    if is_tool and kind is Kind.UNKNOWN and not (is_of_kafka or start):
        inputs.unclear(where, "what this service runs is not known, and may change topics or settings")
    runs_own_code = not start or unknown or re.search(START, start)
    for each in service.variables.values() if is_of_kafka or not runs_own_code else ():
        if not is_one_value(each.name, each.text):
            inputs.unclear(each.where or where, _SEVERAL)
    # An image's own entrypoint runs before a command that is understood.
    if not is_of_kafka and kind is not Kind.PASSIVE and (runs_own_code or not service.get("entrypoint")):
        _check_orders(inputs, service, mounts, kind, is_connected)


def _check_orders(inputs: Inputs, service: _Service, mounts: Sequence[Mount], kind: Kind, is_connected: bool) -> None:
    """The files, build arguments and variables that an application's code may read."""
    where, is_built = service.layers[0].where, bool(service.get("build"))
    places = [each.where for each in mounts if not applications.is_plain_mount(each, is_built, is_connected)]
    places += [at for at, text in service.texts("build") if SETTING.search(text) or "dockerfile_inline" in text]
    if kind is Kind.UNKNOWN:
        # It may share a node's variables, and still have its own.
        files = {name: (each.where or where).file for name, each in service.variables.items()}
        shared = {files[name] for name, each in service.variables.items() if env.is_of_node({name: each})}
        variables = [each for name, each in service.variables.items() if files[name] not in shared]
        places += [
            each.where or where for each in variables if not applications.is_plain_variable(each.name, each.text)
        ]
    for place in places:
        inputs.unclear(place, "this may give a client of Kafka its acks or the settings of its topics")


def _unknown_commands(inputs: Inputs, service: _Service, has_files: bool) -> Iterator[tuple[SourceLocation, str, bool]]:
    """Reads all that the service runs. Gives the text of what is not understood, and whether it is the health check."""
    start = [each for each in (service.get("entrypoint"), service.get("command")) if each]
    hooks = [[each["command"]] for key in ("post_start", "pre_stop") for each in service.every(key)]
    tests = [each["test"] for each in service.every("healthcheck") if each["test"]]
    for each in (*start, *(hook for (hook,) in hooks), *tests):
        if sum(map(len, each.words())) > COMMAND_LIMIT:
            raise UsageError("a command may have at most 128 KiB", where=each.where, instead="Move it to a script")
    lines = [(trees[-1].where, [word for each in trees for word in _words(each)]) for trees in (start, *hooks) if trees]
    for test in tests[-1:]:
        kind, *words = ["CMD-SHELL", test.text] if test.text is not None else [*test.words()] or ["NONE"]
        lines.append((test.where, ["sh", "-c", " ".join(words)] if kind == "CMD-SHELL" else words))
    for where, words in lines:
        text = " ".join(words)
        starts = has_files and bool(re.search(START, text))
        commands = Commands(inputs, where, has_files, starts, any(map(service.get, ("volumes", "configs"))))
        is_idle = re.fullmatch(r"(?:/bin/)?(?:ba)?sh", text)
        if not (is_idle or (commands.script(text) if len(words) == 1 else commands.run(words))):
            yield where, text, bool(tests) and words is lines[-1][1]


def _words(command: Tree) -> list[str]:
    """Compose splits a string as a shell would, but expands nothing."""
    try:
        return [each for each in shlex.split(command.text) if each.strip()] if command.text else list(command.words())
    except ValueError:
        raise UsageError("a quote in this command is not closed", where=command.where) from None


def _log_setting(image: Image | None, found: Values) -> Setting | None:
    """The other images set log.dirs, which overrides log.dir."""
    return found.get("log.dirs") or (found.get("log.dir") if image in (Image.APACHE, None) else None)


def _logs(service: _Service, found: Values) -> Sequence[str]:
    """The log directories; all the usual ones if they are not known."""
    image = service.image()[0]
    if setting := _log_setting(image, found):
        return _DEFAULT_LOGS if is_placeholder(setting.text) else setting.text.split(",")
    if image is Image.APACHE:  # any variable replaces the image's own server.properties
        return [_KAFKA_LOG if found else _SAMPLE_LOG]
    if image is Image.CONFLUENT:
        return [_SAMPLE_LOG if "confluent-local" in (service.get("image").text or "") else _CONFLUENT_LOG]
    return [_BITNAMI_LOG] if image else _DEFAULT_LOGS


def _version(image: Image | None, tag: str, where: SourceLocation) -> Iterator[Setting]:
    found = re.match(r"([0-9]{1,2})\.([0-9]{1,2})(\.[0-9]{1,3})?(?![0-9])", tag)
    if found and image is not Image.CONFLUENT:
        yield Setting("version", found[0], where)
    elif found and int(found[1]) >= 7:  # Confluent Platform 7.9 is Kafka 3.9, 8.0 is 4.0; the patch levels differ
        yield Setting("version", f"{int(found[1]) - 4}.{found[2]}", where)

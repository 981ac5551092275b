"""Docker Compose files: which services are Kafka nodes, what their images make of them, and which topics they create.

Source (read): the Compose specification, and the images' scripts that `_variables` names.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from typing import Final

from tidegauge.checker.brokers.assess import _variables, _yaml
from tidegauge.checker.brokers.assess._commands import read_commands
from tidegauge.checker.brokers.assess._facts import Inputs, Origin, Syntax, Values
from tidegauge.checker.brokers.assess._refusals import INSTEAD, with_commands
from tidegauge.checker.brokers.assess._variables import Image
from tidegauge.checker.brokers.assess._yaml import Tree
from tidegauge.checker.brokers.configuration import SIZE_LIMIT, Setting, _is_placeholder
from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.text_files import read_text

EXTENDS_LIMIT: Final = 16

_RENDER: Final = "Pass the output of docker compose config"
_IMAGES: Final = {
    Image.APACHE: r"apache/kafka(?:-native)?",
    Image.CONFLUENT: r"confluentinc/(?:cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)",
    Image.BITNAMI: r"bitnami(?:legacy|secure)?/kafka",
}
_IMAGE_SCRIPT: Final = re.compile(r"/etc/(?:confluent|kafka)/docker/run\b|/opt/bitnami/scripts/kafka/run\.sh")
_SERVER: Final = re.compile(r"kafka-server-start|kafka\.Kafka\b")
_CLIENT: Final = re.compile(r"kafka-(?:topics|configs|acls|console|storage)|\b(?:sleep infinity|tail -f)")
_SHELL: Final = re.compile(r"(?<!\S)-[a-z]{0,4}c[a-z]{0,4}(?!\S)")
_SCRIPT: Final = re.compile(r"(?<![\w-])(?!kafka-(?:topics|configs|acls|console|storage))[\w-]+\.sh\b")
_CONFIG: Final = re.compile(
    r".*/(?:server|kafka|broker|controller)\.properties|(?:/mnt/shared|(?:/opt)?(?:/bitnami)?/kafka)/config(?:/kraft)?"
    r"|/mnt/shared|/etc/(?:confluent|kafka)/docker(?:/(?:run|configure|launch|kafka\.properties\.template))?"
)
_KAFKA_LOG, _SAMPLE_LOG = "/tmp/kafka-logs", "/tmp/kraft-combined-logs"
_CONFLUENT_LOG, _BITNAMI_LOG = "/var/lib/kafka/data", "/bitnami/kafka/data"
_DEFAULT_LOGS: Final = (_KAFKA_LOG, _SAMPLE_LOG, _CONFLUENT_LOG, _BITNAMI_LOG)


@dataclass(slots=True)
class _Service:
    """`layers` are its definition and those that it extends, in that order."""

    name: str
    layers: list[Tree]
    own: Values = field(default_factory=dict)
    variables: Values = field(default_factory=dict)

    def get(self, key: str) -> Tree:
        return next((each[key] for each in self.layers if each[key]), Tree(self.layers[0].where))

    def every(self, key: str) -> Iterator[Tree]:
        for layer in reversed(self.layers):
            yield from _listed(layer[key])

    def command(self) -> str:
        return " ".join(word for key in ("entrypoint", "command") for word in self.get(key).words())

    def image(self) -> tuple[Image | None, str]:
        """With the tag. A service that is built may be anything."""
        reference = "" if self.get("build") else self.get("image").text or ""
        for image, pattern in _IMAGES.items():
            if found := re.search(rf"(?:^|[/}}]){pattern}(?::([^@]*))?(?:@.*)?$", reference):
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
        self._brokers = 0
        self._is_partial = False
        self._voters = 0

    def read(self, document: Tree) -> None:
        """Raises `UsageError`."""
        if document["include"]:
            raise UsageError("the included files may define brokers", where=document["include"].where, instead=_RENDER)
        before, services, private = len(self._nodes), _services(document), _private_volumes(document)
        for name in (each for each in services.mapping() if not each.startswith("x-")):
            if name in self._nodes:
                what = f"this service is also defined at {self._nodes[name]}"
                raise UsageError(what, where=services[name].where, instead=_RENDER)
            service = self._service(name, services)
            is_node = _is_node(service)
            _read_commands(self._inputs, service, is_node)
            if is_node:
                self._node(service, document["volumes"], private)
            elif _variables.is_of_node(service.own):
                self._inputs.note(services[name].where, "this service is not counted: its command starts no broker")
            else:
                _variables.warn_about_acks(self._inputs, service.variables)
        if len(self._nodes) == before:
            what = "this is a Compose file in which no service is known to be a Kafka broker"
            raise with_commands(UsageError(what, where=services.where, instead=INSTEAD))
        file = Path(document.where.file)
        for other in (file.with_name(f"{file.stem}.override{suffix}") for suffix in (".yml", ".yaml")):
            if other.is_file():
                self._inputs.note(SourceLocation(str(other), 0), "Compose may merge this file, which was not read")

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
            service.own |= _variables.by_name(_environment(layer["environment"]))
        for entry in service.every("env_file"):
            service.variables |= self._env_file(service, entry)
        service.variables |= service.own
        return service

    def _document(self, reference: Tree) -> Tree:
        path = _existing(reference)
        if path not in self._documents:
            found = _yaml.documents(read_text(path, limit=_yaml.SIZE_LIMIT, fallback="latin-1"), str(path))
            self._documents[path] = found[0] if found else Tree(reference.where)
        return self._documents[path]

    def _env_file(self, service: _Service, entry: Tree) -> Values:
        """Applications' env files are seldom shared, so only a likely broker must have its own."""
        options, reference = (entry, entry["path"]) if entry.pairs else (Tree(entry.where), entry)
        is_needed = options["required"].text != "false" and _is_likely(service)
        if not is_needed and not _is_file(reference):
            self._inputs.note(reference.where, "this env file was not found")
            return {}
        path, is_raw = _existing(reference), options["format"].text == "raw"
        parsed = self.env_files.setdefault(path.resolve(), {})
        if is_raw not in parsed:
            text = read_text(path, limit=SIZE_LIMIT, fallback="latin-1")
            parsed[is_raw] = _variables.parse_env(text, str(path), is_raw)
        return parsed[is_raw]

    def _node(self, service: _Service, volumes: Tree, private: Collection[str]) -> None:
        inputs, (image, tag) = self._inputs, service.image()
        found = _variables.properties(inputs, service.variables, image)
        node, where = _variables.node_of(inputs, found), service.get("image").where
        _require_variables_apply(service, image, private)
        inputs.static.append(node)
        syntax = Syntax.COMPOSE_MAPPING if service.get("environment").items is None else Syntax.COMPOSE_LIST
        inputs._origins.append(Origin(syntax, service.layers[0].where, _variables.prefix(service.variables, image)))
        inputs.versions += _version(image, tag, where)
        if image is None:
            inputs.doubt(where, "this image is not known; it is assumed to pass its KAFKA_ variables to Kafka")
        if (topics := found.get("create.topics")) and topics.where:
            inputs.note(topics.where, "KAFKA_CREATE_TOPICS is not read; only some other images create its topics")
        self._nodes[service.name] = service.layers[0].where
        if voters := found.get(_variables.VOTERS):
            self._voters = max(self._voters, voters.text.count("@"))
            self._is_partial |= _is_placeholder(voters.text)
        if node.roles != "controller":
            scale = service.get("scale") or service.get("deploy")["replicas"] or service.get("deploy")["mode"]
            self._is_partial |= scale.text not in (None, "1")
            self._brokers += 1
            _storage(inputs, service, _logs(service, found), volumes)


def _listed(tree: Tree) -> Sequence[Tree]:
    return tree.items if tree.items is not None else [tree] if tree else []


def _path(reference: Tree) -> Path:
    return Path(reference.where.file).parent / (reference.text or "").replace("\0", "")


def _is_file(reference: Tree) -> bool:
    try:
        return _path(reference).is_file()
    except OSError:  # its message quotes the name
        return False


def _existing(reference: Tree) -> Path:
    if not _is_file(reference):
        raise UsageError("the file named here was not found", where=reference.where, instead=_RENDER)
    return _path(reference)


def _environment(environment: Tree) -> Iterator[Setting]:
    for item in environment.items or ():
        if item.text is None:
            raise UsageError("this entry is not NAME=VALUE", where=item.where, instead="Write = in a list, not :")
        name, equals, value = item.text.partition("=")
        yield _variables.variable(name, value if equals else None, item.where)
    for name, values in ({} if environment.items is not None else environment.mapping()).items():
        yield from (_variables.variable(name, None if each.is_tagged else each.text, each.where) for each in values)


def _is_likely(service: _Service) -> bool:
    """Applications may share a broker's env file, so that alone does not make a node."""
    names = [service.name, (service.get("image").text or "").partition(":")[0]]
    is_named = any(re.search(r"(?:kafka|broker|controller)[-_]?[0-9]*$", name.lower()) for name in names)
    return is_named or service.image()[0] is not None or _variables.is_of_node(service.own)


def _is_node(service: _Service) -> bool:
    command, is_known = service.command(), service.image()[0] is not None
    is_configured = _variables.is_of_node(service.variables) and _is_likely(service)
    if _SERVER.search(command):
        return True
    if _IMAGE_SCRIPT.search(command):  # Confluent's other images have the same script
        return is_known or is_configured
    if is_configured:
        return not _CLIENT.search(command)
    return is_known and not (command or service.get("entrypoint"))


def _require_variables_apply(service: _Service, image: Image | None, private: Collection[str]) -> None:
    command = service.command()
    if command and (_SERVER.search(command) or not _IMAGE_SCRIPT.search(command)):
        what = "this service starts Kafka by a command of its own, so its variables may not apply"
        where = (service.get("command") or service.get("entrypoint")).where
        raise with_commands(UsageError(what, where=where, instead=INSTEAD))
    mounts = [each for each in _mounts(service, "volumes") if _source(each[1]) not in private]
    for target, entry in (*mounts, *_mounts(service, "configs"), *_mounts(service, "secrets")):
        # Confluent's image writes kafka.properties and never opens server.properties.
        if _CONFIG.fullmatch(target) and not (image is Image.CONFLUENT and target.endswith("server.properties")):
            what = "this mount may hold a server.properties or a start script, which can override the variables"
            instead = "Pass that file instead, with --set for the variables that apply, or ask the cluster"
            raise with_commands(UsageError(what, where=entry.where, instead=instead))


def _mounts(service: _Service, key: str) -> Iterator[tuple[str, Tree]]:
    for entry in service.every(key):
        parts = (entry["target"].text or "" if entry.pairs else entry.text or "").split(":")
        if target := next((each for each in reversed(parts) if each.startswith("/")), None):
            yield target.rstrip("/"), entry


def _logs(service: _Service, found: Values) -> Sequence[str]:
    """The log directories; all the usual ones if they are not known."""
    image = service.image()[0]
    # The other images set log.dirs, which overrides log.dir.
    if setting := found.get("log.dirs") or (found.get("log.dir") if image in (Image.APACHE, None) else None):
        return _DEFAULT_LOGS if _is_placeholder(setting.text) else setting.text.split(",")
    if image is Image.APACHE:  # any variable replaces the image's own server.properties
        return [_KAFKA_LOG if found else _SAMPLE_LOG]
    if image is Image.CONFLUENT:
        return [_SAMPLE_LOG if "confluent-local" in (service.get("image").text or "") else _CONFLUENT_LOG]
    return [_BITNAMI_LOG] if image else _DEFAULT_LOGS


def _storage(inputs: Inputs, service: _Service, logs: Sequence[str], volumes: Tree) -> None:
    """Each log directory is on the innermost mount above it."""
    mounts: dict[str, tuple[Tree, bool] | None] = {"/dev/shm": (service.layers[0], True)}
    if service.image()[0] in (Image.APACHE, Image.CONFLUENT):
        mounts[_CONFLUENT_LOG] = None  # the image's anonymous volume hides any mount above it
    mounts |= {target: (entry, True) for target, entry in _mounts(service, "tmpfs")}
    for target, entry in _mounts(service, "volumes"):
        options = entry if entry.pairs and entry["type"].text == "tmpfs" else volumes[_source(entry)]["driver_opts"]
        mounts[target] = entry, options["type"].text == "tmpfs"
    for log in (PurePosixPath(each.strip()) for each in logs):
        inner = max((each for each in mounts if log.is_relative_to(each)), key=len, default="")
        if (mount := mounts.get(inner)) is None:
            inputs.lacks_storage = True
            inputs.note(service.layers[0].where, "no volume is known to hold the log; removing the container loses it")
        elif mount[1]:
            inputs.is_ephemeral = True
            inputs.note(mount[0].where, "the log is on a tmpfs, so any stop may lose all of it")


def _private_volumes(document: Tree) -> set[str]:
    """Named volumes that start empty and are mounted once, so that nothing else puts a file there."""
    uses = Counter(word.partition(":")[0] for word in _services(document).words())
    return {name for name, each in document["volumes"].mapping().items() if not any(each) and uses[name] == 1}


def _source(mount: Tree) -> str:
    return (mount["source"].text or "") if mount.pairs else (mount.text or "").partition(":")[0]


def _version(image: Image | None, tag: str, where: SourceLocation) -> Iterator[Setting]:
    found = re.match(r"([0-9]{1,2})\.([0-9]{1,2})(\.[0-9]{1,3})?(?![0-9])", tag)
    if found and image is not Image.CONFLUENT:
        yield Setting("version", found[0], where)
    elif found and int(found[1]) >= 7:  # Confluent Platform 7.9 is Kafka 3.9, 8.0 is 4.0; the patch levels differ
        yield Setting("version", f"{int(found[1]) - 4}.{found[2]}", where)


def _read_commands(inputs: Inputs, service: _Service, is_node: bool) -> None:
    for key in ("entrypoint", "command", "post_start", "healthcheck"):
        tree = service.get(key)
        text = " ".join(tree.words())
        is_shell = key == "healthcheck" or bool(_SHELL.search(text if key == "post_start" else service.command()))
        read_commands(inputs, text, tree.where, is_node=is_node, is_shell=is_shell)
        if key != "healthcheck" and (is_node or service.image()[0]) and _SCRIPT.search(_IMAGE_SCRIPT.sub("", text)):
            inputs.note(tree.where, "this command runs a script that was not read; it may change topics or settings")

"""What is mounted in a Compose service: whether it can replace the image's files, and whether it keeps the log."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath
from typing import Final

from tidegauge.checker._operations.assess.facts import Inputs
from tidegauge.checker._operations.assess.harmless import MEMORY, VOLATILE, normal
from tidegauge.checker._operations.assess.yaml_tree import Tree
from tidegauge.checker._operations.configuration import is_placeholder
from tidegauge.model.errors import SourceLocation

#: The images have their programs and configuration here, and nowhere else.
_OF_IMAGES: Final = re.compile(
    r"/(?:s?bin|lib\w*|usr|etc|proc|opt/(?:kafka|bitnami|java)|mnt/shared|bitnami/kafka/config|[^/]*entrypoint[^/]*)"
    r"(?:/.*)?|/|/opt|/mnt"
)
#: What may be mounted even there.
_INERT: Final = re.compile(
    r".*/(?:secrets|certs|ssl|jaas|logs|data|[\w-]*(?:jmx|exporter)[\w-]*)(?:/.*)?|/etc/(?:localtime|timezone|hosts)"
    r"|.*(?:\.(?:jks|p12|pem|crt|key|keytab|ya?ml)|(?:jaas|krb5?)\.conf)"
    r"|.*/[\w.-]*(?:log4j2?|client|admin|consumer)\.properties|/etc/(?:kafka|confluent)/(?!docker)[\w-]+(?:/.*)?"
)


@dataclass(frozen=True, slots=True)
class Mount:
    """`kind` is volume, bind, tmpfs, or empty if it is not known. `source` is a volume's name or a path of the host.
    A volume `is_new` unless it has a `name` outside the project."""

    kind: str
    source: str
    target: str
    where: SourceLocation
    is_new: bool = False
    name: str = ""

    def overlaps(self, other: Mount) -> bool:
        for one, two in ((self, other), (other, self)):  # without a name, Docker knows a volume as PROJECT_KEY
            if one.name and (one.name == two.name if two.name else two.is_new and one.name.endswith(f"_{two.source}")):
                return True
        first, second = sorted((f"{self.source}/", f"{other.source}/"))
        return bool(self.source and other.source) and self.kind == other.kind and second.startswith(first)


def mount(key: str, entry: Tree, volumes: Tree) -> Mount:
    """An entry of a service's volumes, tmpfs, configs or secrets."""
    if entry.pairs is not None:
        kind, source, target = (entry[each].text or "" for each in ("type", "source", "target"))
    else:
        text = re.sub(r"^[A-Za-z]:(?=[\\/].*:/)", ".", entry.text or "")  # a drive of Windows
        text = re.sub(r"\$\{(\w*+)[^{}]*\}", r"$\1", text)
        parts = text.split(":")
        source, target = parts[:2] if key == "volumes" and parts[1:] else ("", parts[0])
        if key == "tmpfs":
            kind = "tmpfs"
        else:
            kind = "volume" if re.fullmatch(r"(?:\w[\w.-]*)?", source) else "bind"
    if key in ("configs", "secrets"):
        kind = ""
        target = str(PurePosixPath("/run/secrets" if key == "secrets" else "/", target or source))
    external = volumes[source]["external"]
    name = (external if external.pairs else volumes[source])["name"].text or (source if external.text == "true" else "")
    if kind == "volume":
        kind, source = _named(source, volumes[source])
    if kind == "bind":  # many hosts keep /tmp in memory, or empty it when they start
        source = normal(re.sub(r"^\$\{?(?:PWD|HOME)\b\}?", ".", source))
        is_unknown = MEMORY.match(source) or re.match(r"(?:/|/private/|(?:\.\./)+)tmp\b|.*\$", source)
        if re.match(r"(?:/|(?:\.\./)+)dev/shm\b", source):
            kind = "tmpfs"
        elif is_unknown:
            kind = ""
    is_new = kind == "volume" and (not name or name.endswith(f"_{source}"))
    kind = kind if kind in ("volume", "bind", "tmpfs") else ""
    return Mount(kind, source, normal(target), entry.where, is_new, name)


def _named(name: str, volume: Tree) -> tuple[str, str]:
    options = volume["driver_opts"]
    if options["type"].text in ("tmpfs", "ramfs"):
        return "tmpfs", name
    if volume["driver"].text not in (None, "local") or any(volume.others("name labels driver driver_opts")):
        return "", name
    if options["o"].text == "bind" and not any(options.others("type o device")):
        return "bind", options["device"].text or "$X"
    return "" if options.pairs else "volume", name


def check_targets(inputs: Inputs, mounts: Sequence[Mount], logs: Sequence[str], shared: Collection[str]) -> None:
    """Of one of Kafka's images. A new volume is filled from the image, unless it is `shared` with another service."""
    for each in mounts:
        is_own = each.is_new and each.source not in shared
        is_inert = not _OF_IMAGES.fullmatch(each.target) or _INERT.fullmatch(each.target) or each.target in logs
        if each.target in ("/bitnami", "/bitnami/kafka"):  # the usual place for the log, but also of config/
            inner = PurePosixPath("/bitnami/kafka/config/server.properties").relative_to(each.target)
            is_inert = each.source not in shared and not is_file(each.where, f"{each.source}/{inner}")
        is_inert = is_inert and (each.kind == "tmpfs" or not each.target.startswith(tuple(f"{log}/" for log in logs)))
        if is_placeholder(each.target) or not (is_own or is_inert):
            inputs.unclear(each.where, "this mount may hold a configuration or a script that overrides the variables")


def is_file(where: SourceLocation, name: str) -> bool:
    """`name` is relative to the file that has it."""
    try:
        return (Path(where.file).parent / name).is_file()
    except OSError:  # its message quotes the name
        return False


def holders(mounts: Sequence[Mount], logs: Sequence[str], where: SourceLocation) -> Iterator[Mount]:
    """The innermost mount above each directory, and any within it. Of two on one target, the later counts."""
    container = Mount("volume", "", "/", where), Mount("tmpfs", "", "/dev", where)
    by_target = {PurePosixPath(each.target): each for each in (*container, *mounts)}
    for log in (PurePosixPath("/", each) for each in logs):
        yield next(by_target[each] for each in (log, *log.parents) if each in by_target)
        yield from (each for target, each in by_target.items() if log in target.parents)


def read_storage(inputs: Inputs, logs: Sequence[Mount], metadata: Sequence[Mount], where: SourceLocation) -> None:
    for each in logs:
        if each.kind == "tmpfs":
            inputs.is_ephemeral = True
            inputs.note(each.where, "the log is in memory, so any stop may lose all of it")
        elif each.kind == "volume" and not each.source:
            inputs.lacks_storage = True
            inputs.note(where, "no volume is known to hold the log; removing the container loses it")
    for each in (*logs, *metadata):
        of_host = each.source if each.kind == "bind" and each.source.startswith(("/", "..")) else ""
        if not each.kind or (each.kind == "tmpfs" and each not in logs) or VOLATILE.search(of_host):
            inputs.unclear(each.where, "a log or the cluster's metadata is on storage that may not outlast a restart")
        elif of_host:
            inputs.note(each.where, "this directory of the host is assumed to keep its data")

"""Judges the mounts of a Kafka service in a Docker Compose file, for `tidegauge assess`.

That command tells from a cluster's settings whether it can lose data, and a mount can change the answer in two ways.
`./my.properties:/etc/kafka/server.properties` may override the settings that were read. And a `tmpfs` at the log
directory loses all records at a restart.

`compose_service.py` turns each entry into a `Mount` with `parse_mount`. `check_targets` looks for the first problem.
For the second, `find_log_mounts` picks the mounts that hold the log, and `read_storage` judges them.

A `Tree` is a YAML node, with `text` if it is a scalar and `pairs` if it is a mapping. A missing key gives an empty
node. Findings go into `inputs`: `note` adds a remark, and `unclear` a doubt that keeps `--require` from passing.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath
from typing import Final

from tidegauge.checker.study.operations.assess.facts import Inputs
from tidegauge.checker.study.operations.assess.harmless import IN_MEMORY_PATH, VOLATILE_NAME, normalise_path
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.checker.study.operations.configuration import is_placeholder
from tidegauge.model.errors import SourceLocation

#: The images have their programs and configuration here, and nowhere else.
_IMAGE_PATH: Final = re.compile(
    r"/(?:s?bin|lib\w*|usr|etc|proc|opt/(?:kafka|bitnami|java)|mnt/shared|bitnami/kafka/config|[^/]*entrypoint[^/]*)"
    r"(?:/.*)?"  # anything within those
    r"|/|/opt|/mnt"  # or a folder above them
)
#: What may be mounted even there.
_HARMLESS_TARGET: Final = re.compile(
    r".*/(?:secrets|certs|ssl|jaas|logs|data|[\w-]*(?:jmx|exporter)[\w-]*)(?:/.*)?"  # folders of keys, data or metrics
    r"|/etc/(?:localtime|timezone|hosts)"
    r"|.*(?:\.(?:jks|p12|pem|crt|key|keytab|ya?ml)|(?:jaas|krb5?)\.conf)"  # credentials, and YAML files
    r"|.*/[\w.-]*(?:log4j2?|client|admin|consumer)\.properties"  # but not server.properties
    r"|/etc/(?:kafka|confluent)/(?!docker)[\w-]+(?:/.*)?"  # any subfolder but `docker`, which has the start scripts
)
_UNKNOWN_KIND: Final = ""
#: Stands in for a path that the file does not give. Like any path with a variable, it could be anywhere.
_UNKNOWN_PATH: Final = "$X"


@dataclass(frozen=True, slots=True)
class Mount:
    """Storage that appears at the path `target` in a container, as declared at the line `where`."""

    # "volume", "bind" (a path of the host), "tmpfs" (memory), or `_UNKNOWN_KIND`.
    kind: str
    # A volume's key in the Compose file, or the path of the host. It is empty for an anonymous volume.
    source: str
    target: str
    where: SourceLocation
    # Whether this is taken to be a volume that Compose creates for this project, and so has no earlier content.
    is_new: bool = False
    # The volume's name in Docker, if the file states one or declares the volume external.
    name: str = ""

    def overlaps(self, other: Mount) -> bool:
        """Whether the mounts may share files, so that another service could reach a broker's log."""
        if _names_same_volume(self, other) or _names_same_volume(other, self):
            return True
        # Otherwise the sources must be equal, or one must be a folder inside the other.
        outer_path, inner_path = sorted((f"{self.source}/", f"{other.source}/"))
        return bool(self.source and other.source) and self.kind == other.kind and inner_path.startswith(outer_path)


def _names_same_volume(volume: Mount, peer: Mount) -> bool:
    """Whether `volume` states the name that `peer` has in Docker, so that two keys mean one volume."""
    if peer.name:
        return volume.name == peer.name
    # By default, the volume `data` of the project `shop` is called `shop_data`.
    return peer.is_new and volume.name.endswith(f"_{peer.source}")


def parse_mount(key: str, entry: Tree, volumes: Tree) -> Mount:
    """Parse an entry of a service's volumes, tmpfs, configs or secrets (`key`). `volumes` is the top-level section."""
    kind, source, target = _split_entry(key, entry)
    name = _read_stated_name(source, volumes[source])
    if kind == "volume":
        kind, source = _resolve_named_volume(source, volumes[source])
    if kind == "bind":
        kind, source = _resolve_host_path(source)
    # `docker compose config` writes out the default name, such as `shop_data`. That is still the project's own volume.
    is_new = kind == "volume" and (not name or name.endswith(f"_{source}"))
    known_kind = kind if kind in ("volume", "bind", "tmpfs") else _UNKNOWN_KIND
    return Mount(known_kind, source, normalise_path(target), entry.where, is_new, name)


def _split_entry(key: str, entry: Tree) -> tuple[str, str, str]:
    """Return the kind, source and target as they are written. `./data:/logs:ro` gives `bind`, `./data` and `/logs`."""
    # The long syntax is a mapping, and the short syntax is SOURCE:TARGET[:MODE].
    if entry.pairs is not None:
        kind, source, target = (entry[field_name].text or "" for field_name in ("type", "source", "target"))
    else:
        # Remove the colons that separate nothing: a Windows drive `C:` becomes `.`, and `${DIR:-x}` becomes `$DIR`.
        text = re.sub(r"^[A-Za-z]:(?=[\\/].*:/)", ".", entry.text or "")
        text = re.sub(r"\$\{(\w*+)[^{}]*\}", r"$\1", text)
        parts = text.split(":")
        source, target = parts[:2] if key == "volumes" and parts[1:] else ("", parts[0])
        if key == "tmpfs":
            kind = "tmpfs"
        else:  # a bare name, or none, means a volume
            kind = "volume" if re.fullmatch(r"(?:\w[\w.-]*)?", source) else "bind"
    if key in ("configs", "secrets"):
        return _UNKNOWN_KIND, source, str(PurePosixPath("/run/secrets" if key == "secrets" else "/", target or source))
    return kind, source, target


def _read_stated_name(volume_key: str, volume: Tree) -> str:
    """Return the name under `external.name` or `name`, if any. With only `external: true`, the key is the name."""
    external = volume["external"]
    name = external["name"] if external.pairs else volume["name"]
    return name.text or (volume_key if external.text == "true" else "")


def _resolve_host_path(source: str) -> tuple[str, str]:
    """Return the real kind of a bind mount, and its normalised path. `$PWD` and `$HOME` count as ordinary folders."""
    path = normalise_path(re.sub(r"^\$\{?(?:PWD|HOME)\b\}?", ".", source))
    if re.match(r"(?:/|(?:\.\./)+)dev/shm\b", path):
        return "tmpfs", path
    # Many hosts keep /dev, /run and /tmp in memory, or empty them when they start. A variable may stand for any path.
    may_not_last = IN_MEMORY_PATH.match(path) or re.match(r"(?:/|/private/|(?:\.\./)+)tmp\b|.*\$", path)
    return _UNKNOWN_KIND if may_not_last else "bind", path


def _resolve_named_volume(name: str, volume: Tree) -> tuple[str, str]:
    """Return the real kind and source of a volume, whose driver options may make it a tmpfs or a bind mount."""
    options = volume["driver_opts"]
    if options["type"].text in ("tmpfs", "ramfs"):
        return "tmpfs", name
    # Nothing is known about another driver's storage, or about a volume with further keys, such as `external`.
    if volume["driver"].text not in (None, "local") or any(volume.unknown_keys("name labels driver driver_opts")):
        return _UNKNOWN_KIND, name
    if options["o"].text == "bind" and not any(options.unknown_keys("type o device")):
        return "bind", options["device"].text or _UNKNOWN_PATH
    return _UNKNOWN_KIND if options.pairs else "volume", name


def check_targets(inputs: Inputs, mounts: Sequence[Mount], logs: Sequence[str], shared: Collection[str]) -> None:
    """Note the mounts that may replace files of a Kafka image. A new volume is safe, since Docker fills it from the
    image, unless it is `shared` with another service.
    """
    for mount in mounts:
        is_private = mount.is_new and mount.source not in shared
        # A mount inside a log directory is doubtful too, except for a tmpfs, which `read_storage` reports.
        is_inside_log = mount.kind != "tmpfs" and mount.target.startswith(tuple(f"{log}/" for log in logs))
        is_harmless = _spares_image_files(mount, logs, shared) and not is_inside_log
        # A target with an unresolved variable could be anywhere.
        if is_placeholder(mount.target) or not (is_private or is_harmless):
            inputs.unclear(mount.where, "this mount may hold a configuration or a script that overrides the variables")


def _spares_image_files(mount: Mount, logs: Sequence[str], shared: Collection[str]) -> bool:
    """Whether the mount is away from the image's own files, at a known exception, or at a log directory."""
    if mount.target in ("/bitnami", "/bitnami/kafka"):  # the usual place for the log, but also of config/
        config_path = PurePosixPath("/bitnami/kafka/config/server.properties").relative_to(mount.target)
        return mount.source not in shared and not is_file(mount.where, f"{mount.source}/{config_path}")
    return (
        not _IMAGE_PATH.fullmatch(mount.target)
        or bool(_HARMLESS_TARGET.fullmatch(mount.target))
        or mount.target in logs
    )


def is_file(where: SourceLocation, name: str) -> bool:
    """Whether `name` is a file, relative to the folder of the file that mentions it."""
    try:
        return (Path(where.file).parent / name).is_file()
    except OSError:  # its message quotes the name
        return False


def find_log_mounts(mounts: Sequence[Mount], logs: Sequence[str], where: SourceLocation) -> Iterator[Mount]:
    """Yield the innermost mount above each log directory, and any within it. Of two on one target, the later counts."""
    # With no mount above it, a path is in the container's own file system, which counts as a volume without a name.
    container = Mount("volume", "", "/", where), Mount("tmpfs", "", "/dev", where)
    by_target = {PurePosixPath(mount.target): mount for mount in (*container, *mounts)}
    for log in (PurePosixPath("/", path) for path in logs):
        yield next(by_target[folder] for folder in (log, *log.parents) if folder in by_target)
        yield from (mount for target, mount in by_target.items() if log in target.parents)


def read_storage(inputs: Inputs, logs: Sequence[Mount], metadata: Sequence[Mount], where: SourceLocation) -> None:
    """Record whether the mounts that hold a node's logs and metadata outlast a restart."""
    for mount in logs:
        if mount.kind == "tmpfs":
            inputs.is_ephemeral = True
            inputs.note(mount.where, "the log is in memory, so any stop may lose all of it")
        elif mount.kind == "volume" and not mount.source:
            inputs.lacks_storage = True
            inputs.note(where, "no volume is known to hold the log; removing the container loses it")
    for mount in (*logs, *metadata):
        # Only a path outside the project's folder counts here.
        host_path = mount.source if mount.kind == "bind" and mount.source.startswith(("/", "..")) else ""
        # Doubt unknown storage, metadata in memory, and a path with a name such as /mnt/ramdisk.
        if not mount.kind or (mount.kind == "tmpfs" and mount not in logs) or VOLATILE_NAME.search(host_path):
            inputs.unclear(mount.where, "a log or the cluster's metadata is on storage that may not outlast a restart")
        elif host_path:
            inputs.note(mount.where, "this directory of the host is assumed to keep its data")

"""The memory and CPU limits of a container or a systemd unit: Linux control groups, versions 1 and 2.

/proc/meminfo and the CPU affinity describe the host. A limit may be on this process's group or on any ancestor, so all
that are visible are read. A file that is absent or not understood sets no limit.
"""

from __future__ import annotations

import math
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path, PurePosixPath
from typing import Final

_ROOT: Final = Path("/")

#: Version 1 writes "no limit" as a number near 2**63.
_UNLIMITED: Final = 2**60
#: Kept free for what is allocated between two checks: a tenth of the limit, and at most this.
_MAX_RESERVE_BYTES: Final = 256 * 2**20


@dataclass(frozen=True, slots=True)
class GroupMemory:
    """In bytes. `free` includes the page cache, which the kernel drops before it kills; `mapped` is the part of that
    cache which also counts as the resident memory of processes."""

    limit: int
    free: int
    mapped: int


def limited_groups() -> list[GroupMemory]:
    """The groups above this process that have a memory limit."""
    groups = map(_read_group_memory, _find_group_folders("memory"))
    return [group for group in groups if group]


def spare_memory() -> int | None:
    """Bytes that may still be allocated now, given what other processes use; negative if a group is nearly full, and
    none without a limit."""
    return min((group.free - min(group.limit // 10, _MAX_RESERVE_BYTES) for group in limited_groups()), default=None)


def has_room_for_workers() -> bool:
    """Whether every group has over 2 GiB free. Optional workers only save time, and must not end a check by filling
    its container.
    """
    return all(group.free > 2**31 for group in limited_groups())


def cpu_quota() -> int | None:
    """The CPU time allowed, in cores, rounded up; none without a quota."""
    quotas = []
    for folder in _find_group_folders("cpu"):
        quota_and_period = (
            _read_text(folder / "cpu.max")
            or f"{_read_text(folder / 'cpu.cfs_quota_us')} {_read_text(folder / 'cpu.cfs_period_us')}"
        )
        if match := re.fullmatch(r"([1-9][0-9]*) ([1-9][0-9]*)", quota_and_period):
            quotas.append(math.ceil(int(match[1]) / int(match[2])))
    return min(quotas, default=None)


def usable_cores() -> int:
    """The cores that this process may run on, within its CPU quota."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    return min(cores, cpu_quota() or cores)


def _read_group_memory(folder: Path) -> GroupMemory | None:
    stat = {name: int(value) for name, value in re.findall(r"(?m)^(\w+) ([0-9]+)$", _read_text(folder / "memory.stat"))}
    # Above memory.high a process is not killed, but throttled almost to a halt.
    limits = [_read_number(folder / name) for name in ("memory.max", "memory.high", "memory.limit_in_bytes")]
    limits.append(stat.get("hierarchical_memory_limit"))  # version 1: includes ancestors that are not visible
    limit = min((byte_count for byte_count in limits if byte_count is not None), default=_UNLIMITED)
    if limit >= _UNLIMITED:
        return None
    used = _read_number(folder / "memory.current") or _read_number(folder / "memory.usage_in_bytes") or 0
    # In version 1, only the total_ fields include descendants. Files in tmpfs cannot be dropped, and are in neither.
    cache = sum(stat.get(f"total_{name}", stat.get(name, 0)) for name in ("active_file", "inactive_file"))
    mapped = stat.get("total_mapped_file", stat.get("file_mapped", 0))
    droppable = cache + stat.get("slab_reclaimable", 0)  # cached directory entries and inodes; only version 2 says
    return GroupMemory(limit, max(0, limit - max(0, used - droppable)), min(mapped, cache))


def _find_group_folders(controller: str) -> tuple[Path, ...]:
    return _mounted_folders(_ROOT, _read_text(_ROOT / "proc/self/cgroup"), controller)


@lru_cache(maxsize=4)
def _mounted_folders(root: Path, membership: str, controller: str) -> tuple[Path, ...]:
    """The folders of this process's group and its ancestors. A hybrid system has both versions."""
    groups = re.findall(r"(?m)^[0-9]+:([^:]*):(.*)$", membership)
    paths = {name: PurePosixPath(path) for names, path in groups for name in names.split(",")}
    folders: list[Path] = []
    for kind, options, top, mount_point in _list_cgroup_mounts(root):
        if kind == "cgroup2":
            path = paths.get("")  # version 2 has one hierarchy, which names no controller
        else:
            path = paths.get(controller) if controller in options else None
        if path is not None:
            # A container may see its own group at the mount point, under a path that only the host can resolve.
            relative_path = (
                path.relative_to(top) if path.is_relative_to(top) and ".." not in path.parts else PurePosixPath()
            )
            folders += [root / mount_point.lstrip("/") / group for group in (relative_path, *relative_path.parents)]
    return tuple(dict.fromkeys(folders))


def _list_cgroup_mounts(root: Path) -> Iterator[tuple[str, list[str], str, str]]:
    """For each cgroup file system: its type, its options, the group at its top and its mount point."""
    pattern = r"(?m)^\S+ \S+ \S+ (\S+) (\S+) .*- (cgroup2?) \S* (\S+)$"
    for top, point, kind, options in re.findall(pattern, _read_text(root / "proc/self/mountinfo")):
        yield kind, options.split(","), _decode_octal_escapes(top), _decode_octal_escapes(point)


def _decode_octal_escapes(path: str) -> str:
    return re.sub(r"\\([0-7]{3})", lambda match: chr(int(match[1], 8)), path)


def _read_number(path: Path) -> int | None:
    text = _read_text(path)
    return int(text) if text.isdecimal() else None


def _read_text(path: Path) -> str:
    try:
        file = os.open(path, os.O_RDONLY)  # a file object that Ctrl-C leaves open would print a warning
        try:
            return os.fsdecode(b"".join(iter(lambda: os.read(file, 2**16), b""))).strip()
        finally:
            os.close(file)
    except OSError:
        return ""

"""Reserves address space without using memory, and returns pages to the system.

A search reserves room for as many states as the host could hold. Its arrays then grow without being copied, and their
addresses stay valid for compiled code.
"""

from __future__ import annotations

import contextlib
import ctypes
import mmap
import os
import sys
from typing import Any, Final

HUGE_PAGE: Final = 2**21
_MAP_NORESERVE: Final = 0x4000 if sys.platform == "linux" else 0  # Python's mmap has no name for it yet


def memory_of_machine() -> int:
    """Return the bytes of physical memory."""
    return os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")


def reserve(size: int, *, sparse: bool = False) -> mmap.mmap:
    """Reserve zeroed addresses, which take memory only as their pages are touched. A `sparse` area uses small pages.

    `MAP_NORESERVE` keeps the system from counting untouched pages. Otherwise a process with more addresses than the
    host has memory could not fork.
    """
    area = mmap.mmap(-1, size, flags=mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS | _MAP_NORESERVE)
    if size >= HUGE_PAGE and hasattr(mmap, "MADV_HUGEPAGE"):
        advise(area, mmap.MADV_NOHUGEPAGE if sparse else mmap.MADV_HUGEPAGE, 0, size)
    return area


def reserved(kind: Any, count: int, *, sparse: bool = False) -> Any:
    """Return a zeroed ctypes array of `count` items, on addresses from `reserve`. Raise `OSError` if the system
    refuses.
    """
    return (kind * count).from_buffer(reserve(max(1, count) * ctypes.sizeof(kind), sparse=sparse))


def address_of(area: mmap.mmap) -> int:
    """Return the address of an area, which is valid until the area is closed."""
    return ctypes.addressof(ctypes.c_char.from_buffer(area))


def give_back(area: mmap.mmap, start: int, size: int) -> None:
    """Release pages of an area. Their content is lost, unless the area maps a file."""
    if hasattr(mmap, "MADV_DONTNEED"):
        advise(area, mmap.MADV_DONTNEED, start, min(size, len(area) - start))


def advise(area: mmap.mmap, advice: int, start: int, size: int) -> None:
    """Tell the system how memory will be used (`MADV_…`)."""
    with contextlib.suppress(OSError):  # it is advice, and the system may not know it
        area.madvise(advice, start, size)

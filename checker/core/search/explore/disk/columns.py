"""Append-only arrays for a search's states, either in memory or in memory-mapped files.

A `Column` has a row for each of some states, such as the state's packed words or its parent. Compiled code reads and
writes it by address, and so works the same in memory and on disk.

A sharded search gets its columns from a `Storage`, which uses memory or temporary files (`--scratch`). The subclass
`Checkpoint` uses named files, and also saves marks, the records of progress from which a search can resume.
"""

from __future__ import annotations

import ctypes
import mmap
import os
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker.core.search.explore.core.arrays import INDEX, Kind
from tidegauge.checker.core.search.explore.core.memory import address_of, advise, give_back, memory_of_machine, reserve
from tidegauge.checker.core.search.explore.disk.marks import Mark
from tidegauge.model.errors import UsageError

if TYPE_CHECKING:  # see `arrays.addresses`
    from numpy.typing import NDArray

STEP: Final = 2**20
"""A file grows by a multiple of this many bytes, and by at least an eighth."""

UNEVEN: Final = 8
"""How many times its even share of the rows one of several columns may get."""


class Column:
    """Rows of `width` numbers each, all of one type.

    In memory, it has room for as many rows as the host can hold, which costs nothing until they are written. In a file,
    it has room for as many as were reserved.
    """

    def __init__(self, kind: Kind, width: int, file: int | None = None, parts: int = 1) -> None:
        """Map `file`, an open descriptor that is closed with the column, or else reserve memory. May raise `OSError`.

        If several `parts` share the rows, each reserves only a few times its even share, since address space is
        limited.
        """
        self.kind = kind
        self.width = width
        self._file = file
        self._access_advice = mmap.MADV_SEQUENTIAL
        self.row_bytes = ctypes.sizeof(kind) * width
        if file is None:
            max_rows = memory_of_machine() // 4 * 3 // self.row_bytes  # a system may refuse more than it has
            self._area = reserve(max_rows * min(UNEVEN, parts) // parts * self.row_bytes)
        else:
            self._area = self._map_file(file, max(os.fstat(file).st_size, STEP))

    def __del__(self) -> None:
        if self._file is not None:
            os.close(self._file)

    def _map_file(self, file: int, size: int) -> mmap.mmap:
        """Map the file, after allocating its blocks, so that a later write to memory cannot fail on a full disk."""
        if hasattr(os, "posix_fallocate"):
            os.posix_fallocate(file, 0, size)
        else:
            os.truncate(file, size)
        area = mmap.mmap(file, size)
        advise(area, self._access_advice, 0, size)
        return area

    @property
    def free(self) -> int | None:
        """The free bytes on the column's disk, or None if it is in memory."""
        if self._file is None:
            return None
        disk = os.fstatvfs(self._file)
        return disk.f_bavail * disk.f_frsize

    def scatter(self) -> None:
        """Tell the system that rows will be read at random. Reading ahead would evict more than it gains."""
        self._access_advice = mmap.MADV_RANDOM
        if self._file is not None:
            advise(self._area, self._access_advice, 0, len(self._area))

    def make_room(self, rows: int) -> None:
        """Reserve capacity for this many rows, which may change `address`. Raise `OSError` or `MemoryError` if full."""
        needed_bytes = rows * self.row_bytes
        if needed_bytes <= len(self._area):
            return
        if self._file is None:
            raise MemoryError
        size = max(needed_bytes, len(self._area) * 9 // 8)
        self._area = self._map_file(self._file, -(-size // STEP) * STEP)  # rounded up

    @property
    def address(self) -> int:
        """The address of the first row, valid until the column grows."""
        return address_of(self._area)

    def row(self, number: int) -> tuple[int, ...]:
        """Return the numbers of one row."""
        return tuple((self.kind * self.width).from_buffer(self._area, number * self.row_bytes))

    def rows(self, first: int, end: int) -> NDArray[Any]:
        """Return a writable numpy view of the rows from `first` up to `end`."""
        import numpy as np

        if first == end:
            return np.empty((0, self.width), self.kind)
        flat_view = np.frombuffer(self._area, self.kind, (end - first) * self.width, first * self.row_bytes)
        return flat_view.reshape(end - first, self.width)

    def write(self, rows: int, source: int) -> None:
        """Copy this many rows from the address `source` to the start of the column."""
        self.make_room(rows)
        ctypes.memmove(self.address, source, rows * self.row_bytes)

    def find(self, row: Sequence[int], first: int, end: int) -> int:
        """Return the number of the first row from `first` up to `end` that equals `row`, or -1."""
        row_bytes = bytes((self.kind * self.width)(*row))
        stop = end * self.row_bytes
        offset = self._area.find(row_bytes, first * self.row_bytes, stop)
        while offset > 0 and offset % self.row_bytes:  # a match across two rows does not count
            offset = self._area.find(row_bytes, offset + 1, stop)
        return offset // self.row_bytes

    def cool(self, first: int, end: int) -> None:
        """Release the memory of these rows, which will rarely be read again, if they are in a file.

        Sequential columns also leave the page cache, which makes room there for those that are read at random.
        """
        # Only whole pages can be released, so the start is rounded up and the end down.
        first_page = -(-first * self.row_bytes // mmap.PAGESIZE)
        end_page = end * self.row_bytes // mmap.PAGESIZE
        if self._file is not None and first_page < end_page:
            offset = first_page * mmap.PAGESIZE
            size = (end_page - first_page) * mmap.PAGESIZE
            give_back(self._area, offset, size)
            if self._access_advice == mmap.MADV_SEQUENTIAL and hasattr(os, "posix_fadvise"):
                os.posix_fadvise(self._file, offset, size, os.POSIX_FADV_DONTNEED)

    def sync(self) -> None:
        """Wait until everything is on the disk."""
        if self._file is not None:
            self._area.flush()
            os.fsync(self._file)

    def expect(self, end: int) -> None:
        """Prefetch all rows up to `end`. This asks in steps, since Linux reads only the first few MiB of a request."""
        if self._file is not None and hasattr(mmap, "MADV_WILLNEED"):
            for start in range(0, min(len(self._area), end * self.row_bytes), STEP):
                advise(self._area, mmap.MADV_WILLNEED, start, STEP)


class Storage:
    """Creates columns: in memory, or in a folder as unlinked files, which vanish with the process."""

    def __init__(self, folder: Path | None = None) -> None:
        self.folder = folder

    @property
    def last(self) -> Mark | None:
        """The mark to resume from, if the search is resumed."""
        return None

    def mark(self, at: Mark) -> None:
        """Note that a level begins. Only a `Checkpoint` stores that."""

    def require(self) -> None:
        """Raise `UsageError` if the folder is not writable."""
        if self.folder is None:
            return
        try:
            # Creating a column is the test. Its file vanishes at once.
            self.column("nothing", INDEX)
        except OSError as error:
            message = f"cannot store states in {self.folder}: {error.strerror}"
            raise UsageError(message, instead="Name a writable directory") from error

    def renewed(self, column: Column, name: str) -> Column:  # noqa: ARG002  # files may have names
        """Return a column for new rows, in place of a column whose rows are no longer needed. This class reuses it."""
        return column

    def column(self, name: str, kind: Kind, width: int = 1, parts: int = 1) -> Column:  # noqa: ARG002  # files may have names
        """Create an empty column, as one of `parts` that share their rows. Raise `OSError` if the system refuses."""
        if self.folder is None:
            return Column(kind, width, parts=parts)
        path = self.folder / f"tidegauge-{os.getpid()}-{os.urandom(8).hex()}"
        file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
        path.unlink()
        return Column(kind, width, file)

"""CRC32C, by a library that is an extra. The only importer of crc32c."""

from __future__ import annotations

from tidegauge.checker._operations.disk.batches import Checksum


def crc32c() -> Checksum | None:
    """The function, or none if the library is not installed."""
    try:
        import crc32c as library
    except ImportError:
        return None
    return library.crc32c

"""The checksum of Kafka's batches, for `disk --verify`. No other module imports the optional library crc32c."""

from __future__ import annotations

from tidegauge.checker.study.operations.disk.batches import Checksum


def crc32c() -> Checksum | None:
    """Return the CRC32C function, or None if the library is not installed."""
    try:
        import crc32c as library
    except ImportError:
        return None
    return library.crc32c

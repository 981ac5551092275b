"""Reads users' text files, however their editor saved them."""

from __future__ import annotations

import codecs
from pathlib import Path
from typing import Final

from tidegauge.model.errors import SourceLocation, TidegaugeError, UsageError
from tidegauge.model.internal.seen import snapshot
from tidegauge.model.sources import read_once

DEFAULT_LIMIT: Final = 64 * 2**20

# UTF-32 comes first: its little-endian mark starts with that of UTF-16.
_MARKS: Final = (
    (codecs.BOM_UTF32_LE, "UTF-32-LE"),
    (codecs.BOM_UTF32_BE, "UTF-32-BE"),
    (codecs.BOM_UTF16_LE, "UTF-16-LE"),
    (codecs.BOM_UTF16_BE, "UTF-16-BE"),
    (codecs.BOM_UTF8, "UTF-8"),
)
_ADVICE: Final = "Save the file as UTF-8"


def read_text(
    path: Path, *, error: type[TidegaugeError] = UsageError, limit: int = DEFAULT_LIMIT, fallback: str | None = None
) -> str:
    """The text of a file, without a byte order mark and with `\\n` for every line end.

    A file without a mark is UTF-8 or, failing that, in the encoding `fallback`. Raises `error`, with the file and line,
    if it is unreadable, is not text, or has more than `limit` bytes.
    """
    return decode_text(read_bytes(path, error=error, limit=limit), str(path), error=error, fallback=fallback)


def read_bytes(
    path: Path, *, error: type[TidegaugeError] = UsageError, limit: int = DEFAULT_LIMIT, _once: bool = False
) -> bytes:
    """The content of a file. Raises `error` if it is unreadable or has more than `limit` bytes."""
    where = SourceLocation(str(path), 0)
    try:
        # A command normally keeps each file's first content in a snapshot. Unless `_once` is set, an empty snapshot
        # forces a fresh read. For a file over the limit, `read_once` returns one byte too many.
        with snapshot(None if _once else {}):  # a trace or a broker's file may be written during the command
            content = read_once(path, limit)
    except OSError as cause:
        raise error(f"the file cannot be read: {cause.strerror or cause}", where=where) from cause
    if len(content) > limit:
        size = f"{limit / 2**20:g} MiB" if limit >= 2**20 else f"{limit / 2**10:g} KiB"
        raise error(f"the file is larger than the limit of {size}", where=where)
    return content


def decode_text(
    content: bytes, file: str, *, error: type[TidegaugeError] = UsageError, fallback: str | None = None
) -> str:
    """As `read_text`, for bytes that are already read. `file` names them in errors."""
    mark, encoding = encoding_of(content)
    content = content[len(mark) :]
    try:
        text = content.decode(encoding)
    except UnicodeDecodeError as cause:
        if mark or fallback is None:
            where = _end_of(content[: cause.start].decode(encoding), file)
            what = f"the byte 0x{content[cause.start]:02x} is not valid {encoding}"
            raise error(what, where=where, instead=_ADVICE) from cause
        text = content.decode(fallback, "replace")
    if "\0" in text:
        raise error(
            "the file contains a NUL byte",
            where=_end_of(text.partition("\0")[0], file),
            why="It is binary, or UTF-16 without a byte order mark",
            instead=_ADVICE,
        )
    return _with_newlines(text)


def encoding_of(content: bytes) -> tuple[bytes, str]:
    """The byte order mark, which may be empty, and the encoding of what follows it."""
    return next((entry for entry in _MARKS if content.startswith(entry[0])), (b"", "UTF-8"))


def _with_newlines(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _end_of(text: str, file: str) -> SourceLocation:
    return SourceLocation(file, _with_newlines(text).count("\n") + 1)

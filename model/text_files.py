"""Reads users' text files, however their editor saved them."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from tidegauge.model.errors import SourceLocation, TidegaugeError, UsageError
from tidegauge.model.internal.seen import snapshot
from tidegauge.model.sources import decode_bytes, read_once, unify_line_ends

DEFAULT_LIMIT: Final = 64 * 2**20

_ADVICE: Final = "Save the file as UTF-8"


def read_text(
    path: Path, *, error: type[TidegaugeError] = UsageError, limit: int = DEFAULT_LIMIT, errors: str = "strict"
) -> str:
    """The text of a file, without a byte order mark and with `\\n` for every line end.

    A file without a mark is UTF-8, and `errors="replace"` lets it have a Latin-1 comment. Raises `error`, with the file
    and line, if it is unreadable, is not text, or has more than `limit` bytes.
    """
    return decode_text(read_bytes(path, error=error, limit=limit), str(path), error=error, errors=errors)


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


def decode_text(content: bytes, file: str, *, error: type[TidegaugeError] = UsageError, errors: str = "strict") -> str:
    """As `read_text`, for bytes that are already read. `file` names them in errors."""
    try:
        text, _ = decode_bytes(content, errors=errors)
    except UnicodeDecodeError as cause:
        where = _end_of(cause.object[: cause.start].decode(cause.encoding), file)
        what = f"the byte 0x{cause.object[cause.start]:02x} is not valid {cause.encoding.upper()}"
        raise error(what, where=where, instead=_ADVICE) from cause
    if "\0" in text:
        raise error(
            "the file contains a NUL byte",
            where=_end_of(text.partition("\0")[0], file),
            why="It is binary, UTF-32, or UTF-16 without a byte order mark",
            instead=_ADVICE,
        )
    return unify_line_ends(text)


def _end_of(text: str, file: str) -> SourceLocation:
    return SourceLocation(file, unify_line_ends(text).count("\n") + 1)

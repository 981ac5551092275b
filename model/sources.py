"""Reads specs and users' code, each file at most once in a command.

The first content that is read stays in a snapshot. Cache keys, proofs and quoted lines therefore describe the same
version of a file, even if the user saves it during a check.
"""

import codecs
import os
import tokenize
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from functools import lru_cache
from pathlib import Path
from typing import Final

import webencodings

#: What each file held when the command first read it.
SNAPSHOT: Final[ContextVar[dict[Path, bytes]]] = ContextVar("snapshot")
#: Under `check --watch`, a function to call with each file that the command reads or looks for.
WATCHER: Final[ContextVar[Callable[[Path], None] | None]] = ContextVar("watcher", default=None)


def watched(path: Path) -> Path:
    """Return the path, and note that the result depends on that file or on its absence."""
    if watcher := WATCHER.get():
        watcher(path)
    return path


def read_once(path: Path, limit: int = 2**26) -> bytes:
    """Return the file's content, or raise `OSError`. A file over the limit gives `limit + 1` bytes, uncached."""
    files = SNAPSHOT.get({})
    watched(path)
    # Store the content under both paths: several links may lead to one file, and an editor may replace a link.
    if (absolute := path.absolute()) not in files and (resolved := Path(os.path.realpath(path))) not in files:
        with path.open("rb") as file:
            if len(content := file.read(limit + 1)) > limit:
                return content
        files[resolved] = content
    return files[absolute] if absolute in files else files.setdefault(absolute, files[resolved])


def source_text(file: str | Path) -> str:
    """Decode a file as Python does, with `\\n` for each line end. Empty if it cannot be read."""
    with suppress(OSError, ValueError):
        return _decode_source(read_once(Path(file)))
    return ""


@lru_cache(maxsize=64)  # a report quotes many lines of few files
def _decode_source(content: bytes) -> str:
    try:
        encoding, _ = tokenize.detect_encoding(iter(content.splitlines(keepends=True)).__next__)
        text = content.decode(encoding)
    except (SyntaxError, LookupError, UnicodeError):  # UTF-16, a stray byte, or a coding comment that does not fit
        text, _ = decode_bytes(content, errors="replace")
    return unify_line_ends(text)


def decode_bytes(content: bytes, encoding: str = "utf-8", *, errors: str = "strict") -> tuple[str, str]:
    """Return the text and its encoding. A byte order mark overrules `encoding`, since PowerShell writes UTF-16."""
    text, used_encoding = webencodings.decode(content, webencodings.Encoding(encoding, codecs.lookup(encoding)), errors)
    return text, used_encoding.name


def unify_line_ends(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")

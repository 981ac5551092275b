"""The line of each key in a TOML file, which the standard library's parser does not report.

>>> key_lines('title = "x"\\n[bounds]\\nepochs = 3\\n')
{('title',): 1, ('bounds',): 2, ('bounds', 'epochs'): 3}
"""

from __future__ import annotations

import contextlib
import re
import tomllib
from bisect import bisect_left
from typing import Final, TypeAlias

#: The keys from the top to a value; the elements of a list are numbered from 0.
KeyPath: TypeAlias = "tuple[str | int, ...]"

#: The limit on nested keys and lists. `tomllib` needs memory quadratic in the length of a dotted key.
MAX_DEPTH: Final = 32

_BLANKS_AND_COMMENTS: Final = re.compile(r"(?:[ \t\r\n]+|#[^\n]*)*")
_SPACE: Final = re.compile(r"[ \t]*")
_KEY: Final = re.compile(r"""[A-Za-z0-9_-]+|"(?:\\.|[^"\\\n])*"|'[^'\n]*'""")
_STRING: Final = re.compile(
    r'"""(?:\\.|[^\\])*?"""(?:"{0,2})'  # up to two quotes more belong to the text
    r"|'''.*?'''(?:'{0,2})"
    r'|"(?:\\.|[^"\\\n])*"'
    r"|'[^'\n]*'",
    re.DOTALL,
)
_BARE_VALUE: Final = re.compile(r"[^,\]}#\r\n]+")  # a number, a truth value, a date


def key_lines(text: str) -> dict[KeyPath, int]:
    """Return the line (from 1) of every key, table and list element, so that errors in a spec can name their line.

    A key that several lines mention, such as `a` in `a.b = 1` and `a.c = 2`, gets the first of those lines. Invalid
    TOML gives the lines up to the first mistake. Raise `TooDeep` for excessive nesting.
    """
    return _Scanner(text).lines


def value_spans(text: str) -> dict[KeyPath, tuple[int, int]]:
    """Where the value of each key begins and ends, as offsets into a text that is known to be valid TOML.

    >>> [text[start:end] for text in ['a.b = 3  # three'] for start, end in value_spans(text).values()]
    ['3']
    """
    return _Scanner(text).spans


class TooDeep(ValueError):
    """Nesting beyond `MAX_DEPTH`."""

    def __init__(self, line: int) -> None:
        super().__init__(line)
        self.line = line


class _UnexpectedText(Exception):
    """The text is not valid TOML here. Scanning stops, and the error is left for `tomllib` to report."""


class _Scanner:
    """A recursive-descent scanner that records where keys and values are, without interpreting the values."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.position = 0
        self.lines: dict[KeyPath, int] = {}
        self.spans: dict[KeyPath, tuple[int, int]] = {}
        self._newlines = [match.start() for match in re.finditer("\n", text)]
        self._array_lengths: dict[KeyPath, int] = {}  # how many [[tables]] of each name there are so far
        with contextlib.suppress(_UnexpectedText, tomllib.TOMLDecodeError):
            self.scan_document()

    def scan_document(self) -> None:
        table: KeyPath = ()
        self._consume(_BLANKS_AND_COMMENTS)
        while self.position < len(self.text):
            if self._accept("[["):
                table = self._scan_header(is_element=True)
            elif self._accept("["):
                table = self._scan_header(is_element=False)
            else:
                self._scan_pair(table)
            self._consume(_BLANKS_AND_COMMENTS)

    def _scan_header(self, is_element: bool) -> KeyPath:
        """Scan the rest of `[a.b]` or `[[a.b]]`, and return the path of the table that it opens."""
        table: KeyPath = ()
        line = self._current_line()
        keys = self._scan_dotted_key()
        for number, key in enumerate(keys, start=1):
            table = (*table, key)
            self.lines.setdefault(table, line)
            if is_element and number == len(keys):
                self._array_lengths[table] = self._array_lengths.get(table, 0) + 1
            # The name of an array of tables stands for its latest element: after two `[[a]]`, `[a.b]` is `("a", 1,
            # "b")`.
            if table in self._array_lengths:
                table = (*table, self._array_lengths[table] - 1)
                self.lines.setdefault(table, line)
        self._expect("]]" if is_element else "]")
        return table

    def _scan_pair(self, table: KeyPath) -> None:
        line = self._current_line()
        for key in self._scan_dotted_key():
            table = (*table, key)
            self.lines.setdefault(table, line)
        self._expect("=")
        self._consume(_SPACE)
        start = self.position
        self._scan_value(table)
        self.spans[table] = start, start + len(self.text[start : self.position].rstrip())

    def _scan_dotted_key(self) -> list[str]:
        keys = [self._scan_key()]
        while self._accept("."):
            keys.append(self._scan_key())
            if len(keys) > MAX_DEPTH:
                raise TooDeep(self._current_line())
        return keys

    def _scan_key(self) -> str:
        self._consume(_SPACE)
        key_text = self._consume(_KEY)
        self._consume(_SPACE)
        # A quoted key may have escapes, so let `tomllib` decode it as a string.
        return str(tomllib.loads(f"key = {key_text}")["key"]) if key_text[0] in "\"'" else key_text

    def _scan_value(self, path: KeyPath) -> None:
        if len(path) > MAX_DEPTH:
            raise TooDeep(self._current_line())
        if self._accept("["):
            self._scan_list(path)
        elif self._accept("{"):
            self._scan_inline_table(path)
        elif self.text[self.position : self.position + 1] in ('"', "'"):
            self._consume(_STRING)
        else:
            self._consume(_BARE_VALUE)

    def _scan_list(self, path: KeyPath) -> None:
        self._consume(_BLANKS_AND_COMMENTS)
        index = 0
        while not self._accept("]"):
            self.lines[*path, index] = self._current_line()
            self._scan_value((*path, index))
            index += 1
            self._scan_separator("]")

    def _scan_inline_table(self, path: KeyPath) -> None:
        self._consume(_BLANKS_AND_COMMENTS)
        while not self._accept("}"):
            self._scan_pair(path)
            self._scan_separator("}")

    def _scan_separator(self, end: str) -> None:
        """Skip the comma before the next element. A closing bracket is left for the caller."""
        self._consume(_BLANKS_AND_COMMENTS)
        if not self._accept(",") and not self.text.startswith(end, self.position):
            raise _UnexpectedText
        self._consume(_BLANKS_AND_COMMENTS)

    def _accept(self, token: str) -> bool:
        """Skip the token if it comes next, and return whether it did."""
        is_next = self.text.startswith(token, self.position)
        self.position += len(token) if is_next else 0
        return is_next

    def _expect(self, token: str) -> None:
        if not self._accept(token):
            raise _UnexpectedText

    def _consume(self, pattern: re.Pattern[str]) -> str:
        match = pattern.match(self.text, self.position)
        if match is None:
            raise _UnexpectedText
        self.position = match.end()
        return match.group()

    def _current_line(self) -> int:
        return bisect_left(self._newlines, self.position) + 1

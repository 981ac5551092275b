"""Read the manual: its Python blocks, tables, links and example output."""

from __future__ import annotations

import contextlib
import io
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from source_tree import ROOT

from tidegauge.checker.base import citations
from tidegauge.model.errors import TidegaugeError

ELLIPSIS: Final = "…"
PYTHON: Final = re.compile(r"^```python\n(?P<code>.*?)^```\n(?:\n```text\n.*?^```\n)?", re.DOTALL | re.MULTILINE)
LINK: Final = re.compile(r"\[[^\]]*\]\((?P<target>[^)\s]+)\)")
HEADING: Final = re.compile(r"^#+ (?P<text>.+)$", re.MULTILINE)
FENCED: Final = re.compile(r"^```.*?^```$", re.DOTALL | re.MULTILINE)
IN_CODE: Final = re.compile(r"`[^`\n]+`")


class Page:
    """A page with Python blocks, run one after the other in one namespace."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.name = path.relative_to(ROOT).as_posix()
        self.text = path.read_text(encoding="utf-8")
        self.namespace: dict[str, Any] = {}

    def with_output(self) -> str:
        """The page with what its blocks print today. Lines of errors are those of the page that comes out."""
        done, rest = "", self.text
        while found := PYTHON.search(rest):
            done += rest[: found.start()]
            printed = self.run(found["code"], line=done.count("\n") + 1)
            done += f"```python\n{found['code']}```\n" + (f"\n```text\n{printed}```\n" if printed else "")
            rest = rest[found.end() :]
        return done + rest

    def run(self, code: str, line: int) -> str:
        """What a block prints, the message of an error included; `line` is that of its opening fence."""
        printed = io.StringIO()
        compiled = compile("\n" * line + code, self.name, "exec")
        with contextlib.redirect_stdout(printed):
            try:
                exec(compiled, self.namespace)
            except TidegaugeError as error:
                print(f"{type(error).__name__}: {error}")  # noqa: T201  # what a reader would see
        return printed.getvalue()


@dataclass(frozen=True, slots=True)
class Example:
    """A command as a page shows it: what it prints, with lines left out, and its exit code; none if it is not run."""

    arguments: tuple[str, ...]
    shown: str
    code: int | None

    def matches(self, printed: str) -> bool:
        """Whether the command printed what the page shows."""
        lines = stable(self.shown).splitlines()
        pattern = "".join(r"(?:.*\n)*?" if each.strip() == ELLIPSIS else f"{re.escape(each)}\n" for each in lines)
        return re.fullmatch(pattern, stable(printed)) is not None

    @property
    def is_abridged(self) -> bool:
        return any(line.strip() == ELLIPSIS for line in self.shown.splitlines())


def stable(text: str) -> str:
    """The text without times, rates, and the numbers of lines in the model."""
    text = re.sub(r"(?m)^  time .*\n(?:   .*\n)*", "", text)
    text = re.sub(r"(?m)(Took|proved in|refuted in) [\d.]+ (?:s|ms)", rf"\1 {ELLIPSIS}", text)
    return re.sub(r"(?m)\.py:\d+", f".py:{ELLIPSIS}", text)


# Links


def links(text: str) -> Iterator[str]:
    """What the links of a page lead to; code has none."""
    yield from (found["target"] for found in LINK.finditer(IN_CODE.sub("", FENCED.sub("", text))))


def with_sources(text: str) -> str:
    """The page with a link for each source that it names, `[KIP-101]`, and their addresses at its end."""

    def linked(found: re.Match[str]) -> str:
        return f"[{found['source']}]" if found["source"] else found[0]

    body = _NOT_PROSE_OR_SOURCE.sub(linked, _ADDRESS.sub("", text).rstrip("\n"))
    named = {name[1:-1] for name in re.findall(rf"\[{citations.NAME.pattern}\](?![(\[:])", FENCED.sub("", body))}
    addresses = "".join(f"[{name}]: {citations.address(name)}\n" for name in sorted(named, key=_number))
    return f"{body}\n\n{addresses}" if addresses else f"{body}\n"


def _number(name: str) -> tuple[str, int]:
    kind, _, number = name.partition("-")
    return kind, int(number or 0)


_ADDRESS: Final = re.compile(rf"^\[{citations.NAME.pattern}\]: .*\n", re.MULTILINE)
#: What is left as it is: code, links, headings, remarks; and the name of a source elsewhere.
_NOT_PROSE_OR_SOURCE: Final = re.compile(
    rf"{FENCED.pattern}|`[^`\n]+`|\[[^\]]*\](?:\([^)]*\))?|^#[^\n]*|<!--.*?-->|(?P<source>{citations.NAME.pattern})",
    re.DOTALL | re.MULTILINE,
)


def anchors(text: str) -> set[str]:
    """The names of a page's headings, as links use them, and those that it keeps for sections that have moved."""
    prose = FENCED.sub("", text)
    return {*(anchor(found["text"]) for found in HEADING.finditer(prose)), *re.findall(r'<a id="([\w-]+)"></a>', prose)}


def anchor(heading: str) -> str:
    """`What "proved" means` is `#what-proved-means`."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")

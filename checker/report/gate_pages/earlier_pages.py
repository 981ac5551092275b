"""Lets several gates share one folder of pages. Each replaces the pages of its own specs, and keeps the others.

The last line of a page says whose it is, so the folder needs no further file.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Final

from tidegauge.checker.base.cache import key_of
from tidegauge.checker.base.files import readable
from tidegauge.checker.report.blocks import Block, Cell, Heading, Paragraph, Table
from tidegauge.model.errors import OutputError

_LABEL: Final = re.compile(r"<!-- project [0-9a-f]+ -->\n\Z")


def label_page(project: str) -> str:
    """Return the line that ends each page of a project. It has a digest, since a name could end the comment."""
    return f"<!-- project {key_of(readable(project))[:16]} -->\n"


def read_other_pages(folder: Path, projects: Iterable[str]) -> dict[str, str]:
    """Return the folder's pages of all but these projects, by their file names. Raises `OutputError`."""
    own_labels = tuple(map(label_page, projects))
    try:
        pages = {path.name: path.read_text("utf-8", "replace") for path in sorted(folder.glob("*.html"))}
    except OSError as error:
        raise OutputError(f"{folder} cannot be read: {error.strerror or error}") from error
    return {name: text for name, text in pages.items() if _LABEL.search(text) and not text.endswith(own_labels)}


def list_other_pages(file_names: Iterable[str]) -> Iterator[Block]:
    if rows := [[Cell(name, link=name)] for name in file_names]:
        yield Heading("Pages of earlier gates")
        yield Paragraph("These specs were not checked this time, and may have changed since.")
        yield Table((), rows)

"""Lets several gates share one folder of pages. Each replaces the pages of its own specs, and keeps the others.

The last line of a page has the path from that folder to its spec. So a page belongs to its project from whichever
folder a gate runs, and in whichever checkout.
"""

from __future__ import annotations

import html
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final
from urllib.parse import quote, unquote

from tidegauge.checker.base.shipped_files import shipped_name
from tidegauge.checker.base.text import Style
from tidegauge.checker.core.result.meaning import PROJECT_SPECS
from tidegauge.checker.migrations.pages import list_name_digests, read_name_digest
from tidegauge.checker.report.blocks import Block, Cell, Heading, Paragraph, Table
from tidegauge.checker.report.folder import read_report

_LABEL: Final = re.compile(r"<!-- spec (\S+) -->(?=\s*\Z)")
_TITLE: Final = re.compile(r"<title>([^<]*)</title>")
#: The title of a review ends with its status. A counterexample's title has none, since the spec may expect it.
_STYLES: Final = {"PASSED": Style.GOOD, "FAILED": Style.BAD, "ERROR": Style.BAD, "INCONCLUSIVE": Style.WARNING}
_SHIPPED: Final = "shipped:"
#: A design may be given by its spec or by its code.
_SUFFIXES: Final = (".toml", ".py")


def label_page(folder: Path, spec_file: Path) -> str:
    """Return the line that ends each page of a spec. The path is quoted, since a name could end the comment."""
    if name := shipped_name(spec_file):
        return f"<!-- spec {_SHIPPED}{name} -->\n"
    path = os.path.relpath(_locate_spec(spec_file), os.path.realpath(folder))
    return f"<!-- spec {quote(os.fsencode(path))} -->\n"


def find_other_pages(folder: Path, spec_files: Iterable[Path]) -> dict[str, str]:
    """Return the titles of the folder's pages of all but these specs, by file name. Raises `OutputError`."""
    labels = {label_page(folder, file): _locate_project(_locate_spec(file)) for file in spec_files}
    project_names = {project.name for project in labels.values()}
    name_digests = {digest for project in labels.values() for digest in list_name_digests(project)}
    titles = {}
    for name, page in read_report(folder).items():
        if label := _LABEL.search(page):
            is_other = f"{label[0]}\n" not in labels and _name_moved_project(folder, label[1]) not in project_names
        else:
            is_other = read_name_digest(page) not in (None, *name_digests)
        if is_other:
            title = _TITLE.search(page)
            titles[name] = html.unescape(title[1]) if title else ""
    return titles


def _locate_spec(file: Path) -> Path:
    """Return the real path, without its suffix."""
    path = Path(os.path.realpath(file))
    return path.with_suffix("") if path.suffix.lower() in _SUFFIXES else path


def _locate_project(spec_path: Path) -> Path:
    return spec_path.parent if spec_path.name in PROJECT_SPECS else spec_path


def _name_moved_project(folder: Path, quoted_path: str) -> str | None:
    """Return the project's name if a label leads to no spec. The project or the report has then moved, and only the
    name can tell whose page it is.
    """
    path = Path(os.path.realpath(folder / unquote(quoted_path, errors="surrogateescape")))
    is_there = quoted_path.startswith(_SHIPPED) or any(os.path.lexists(f"{path}{suffix}") for suffix in _SUFFIXES)
    return None if is_there else _locate_project(path).name


def list_other_pages(titles: Mapping[str, str]) -> Iterator[Block]:
    if rows := [[Cell(name, link=name), _describe_result(title)] for name, title in titles.items()]:
        yield Heading("Pages of earlier gates")
        yield Paragraph("The result above does not cover these specs. They may have changed since they were checked.")
        yield Table(("page", "result at that time"), rows)


def _describe_result(title: str) -> Cell:
    status = title.rpartition(": ")[2]
    return Cell(status.lower(), _STYLES[status]) if status in _STYLES else Cell(f"a run for {title}")

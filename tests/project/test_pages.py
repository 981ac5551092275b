"""Pages say what is true: blocks run, tables list what the code has, links lead somewhere.

After a change, `make accept` writes today's output into the pages; read the difference. Tables are mended by hand.
"""

from __future__ import annotations

import ast
import re
import tomllib
from collections.abc import Iterable
from dataclasses import asdict, fields
from itertools import chain, groupby
from pathlib import Path
from typing import Final

import pytest
from pages import Page, anchors, links, with_sources
from source_tree import ROOT, modules, syntax_tree

from tidegauge.checker.cache import DIRECTORY_VARIABLE
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Variant
from tidegauge.model.kafka.beliefs import BELIEFS, record_replaced
from tidegauge.model.kafka.invariants import invariants, witnesses
from tidegauge.model.kafka.quiet import quiet_invariants, quiet_with_a_record
from tidegauge.model.kafka.registration import registration_invariants
from tidegauge.model.kafka.runs import run_promises

DOCS: Final = ROOT / "docs"
RUN: Final = ("python", "packing", "visited-set", "proof-of-symmetry", "crash-model")
PAGES: Final = sorted(
    [*ROOT.glob("*.md"), *DOCS.glob("*.md"), *ROOT.glob("specs/**/*.md"), ROOT / "tests/data/README.md"]
)
#: It has every mechanism that a promise or a witness is about.
EVERYTHING: Final = NAMED_VARIANTS["kraft/kafka-4"].changed(
    {"restart": "as-stopped", "shutdown": "controlled", "reassignment": "fenced"}
)

CODE: Final = re.compile(r"`([^`]+)`")


def named(rows: Iterable[list[str]], column: int = 0) -> list[str]:
    """The names in code type in one column of a table."""
    return [name for row in rows for name in CODE.findall(row[column])]


def tables(page: str, heading: str) -> list[list[str]]:
    """The rows of all tables of a page whose first heading is this one."""
    found = [rows for rows in Page(ROOT / page).tables() if rows[0][0] == heading]
    assert found, f"{page} has no table of {heading}s"
    return [row for rows in found for row in rows[1:]]


@pytest.fixture
def _at_home(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """In the project's folder, where errors find the lines of pages, with a cache that only tests use."""
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path_factory.getbasetemp() / "cache"))


@pytest.mark.usefixtures("_at_home")
@pytest.mark.parametrize("name", RUN)
def test_blocks_print_what_the_page_says(name: str, request: pytest.FixtureRequest) -> None:
    page = Page(DOCS / f"{name}.md")
    today = page.with_output()
    if request.config.getoption("update_snapshots"):
        page.path.write_text(today, encoding="utf-8")
    assert today == page.path.read_text(encoding="utf-8"), "make accept, then read the difference"


# Links


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_links_lead_somewhere(path: Path) -> None:
    broken = [target for target in links(path.read_text(encoding="utf-8")) if not leads_somewhere(path, target)]
    assert not broken


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_sources_are_links(path: Path, request: pytest.FixtureRequest) -> None:
    """Kafka's proposals and issues, and the published models: each where a page names it."""
    text = path.read_text(encoding="utf-8")
    if request.config.getoption("update_snapshots"):
        path.write_text(with_sources(text), encoding="utf-8")
    assert path.read_text(encoding="utf-8") == with_sources(text), "make accept, then read the difference"


def leads_somewhere(path: Path, target: str) -> bool:
    """Addresses on the web are not tried."""
    if re.match(r"[a-z]+:", target):
        return True
    file, _, name = target.partition("#")
    found = path.parent / file if file else path
    return found.exists() and (not name or name in anchors(found.read_text(encoding="utf-8")))


def test_the_index_lists_every_page() -> None:
    listed = {target for target in links((DOCS / "README.md").read_text(encoding="utf-8")) if "/" not in target}
    assert listed == {path.name for path in DOCS.iterdir() if path.is_file()} - {"README.md"}


# The map of the code: ARCHITECTURE.md by hand, docs/modules.md from the modules themselves


def map_of_modules() -> str:
    """Every module under its room, with the first sentence of what it says of itself."""
    lines = ["# Every module", "", "In the words of the modules themselves; `make accept` writes this page."]
    paths = sorted({path for path in modules().values() if path.name != "__init__.py"})
    for room, members in groupby(sorted(paths, key=lambda path: (path.parent, path.name)), lambda path: path.parent):
        name = room.relative_to(ROOT).as_posix()
        lines += ["", f"## `{name}/`", "", about(room / "__init__.py"), "", "| file | what is in it |", "|---|---|"]
        lines += [f"| [`{path.name}`](../{name}/{path.name}) | {about(path)} |" for path in members]
    return "\n".join([*lines, ""])


def about(path: Path) -> str:
    """The first sentence of a module's docstring, on one line."""
    text = " ".join((ast.get_docstring(syntax_tree(path)) or "").split("\n\n")[0].split())
    return re.split(r"(?<=[.?!])\s+(?=[A-Z`])", text)[0].replace("|", "\\|")


def test_the_map_of_modules_is_what_they_say(request: pytest.FixtureRequest) -> None:
    page = DOCS / "modules.md"
    if request.config.getoption("update_snapshots"):
        page.write_text(with_sources(map_of_modules()), encoding="utf-8")
    assert page.read_text(encoding="utf-8") == with_sources(map_of_modules()), "make accept, then read the difference"


def test_every_dependency_has_a_reason() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    wanted = [*project["dependencies"], *(one for some in project["optional-dependencies"].values() for one in some)]
    names = {re.split(r"[<>=\[ ]", requirement)[0] for requirement in wanted} - {"tidegauge"}
    assert set(named(tables("ARCHITECTURE.md", "dependency"))) == names


# The crash model


def test_every_feature_is_listed_with_its_rules() -> None:
    listed = {named([row])[0]: named([row], 1) for row in tables("docs/crash-model.md", "feature")}
    ours = {rule.name: list(rule.metadata["choices"]) for rule in fields(Variant)}
    assert listed == ours, "say in docs/crash-model.md what each feature and rule is"


def test_every_feature_names_files_that_exist() -> None:
    files = named(tables("docs/crash-model.md", "feature"), 4)
    assert files
    assert all((ROOT / "model/kafka" / name).exists() for name in files)


def test_bounds_variants_and_promises_are_listed() -> None:
    assert named(tables("docs/crash-model.md", "bound")) == list(asdict(Bounds()))
    assert named(tables("docs/crash-model.md", "variant")) == list(NAMED_VARIANTS)
    registered = [registration_invariants(each) for each in (EVERYTHING, EVERYTHING.changed({"reassignment": "none"}))]
    promised = {*invariants(EVERYTHING), *quiet_invariants(EVERYTHING), *chain(*registered)}
    assert sorted(named(tables("docs/crash-model.md", "invariant"))) == sorted(each.name for each in promised)
    met = (*witnesses(EVERYTHING), quiet_with_a_record, record_replaced)
    assert named(tables("docs/crash-model.md", "witness")) == [each.name for each in met]
    assert named(tables("docs/crash-model.md", "belief")) == [each.name for each in BELIEFS]
    assert named(tables("docs/crash-model.md", "promise")) == [each.name for each in run_promises(EVERYTHING)]


def test_only_brokers_under_kraft_crash_by_themselves() -> None:
    """As the page says."""
    assert all((variant.crash != "none") == name.startswith("kraft/") for name, variant in NAMED_VARIANTS.items())

"""Pages say what is true: blocks run, tables list what the code has, links lead somewhere.

After a change, `make accept` writes today's output into the pages; read the difference. `make docs` writes tables.
"""

from __future__ import annotations

import ast
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Final

import doc_tables
import pytest
from command_line import shared_cache
from pages import Page, anchors, links
from source_tree import ROOT

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.spec.show.variables import list_variables
from tidegauge.model.language.protocol import Presentation
from tidegauge.model.study.protocol import assemble

DOCS: Final = ROOT / "docs"
STUDY_INDEX: Final = DOCS / "study/README.md"
CITED_PAGE: Final = re.compile(rb"(?<![\w/])docs/[\w./-]+\.(?:md|json|svg)(?:#[\w-]+)?")
RUN: Final = ("reference",)
PAGES: Final = sorted(
    path
    for pattern in (
        "*.md",
        "docs/**/*.md",
        "specs/**/*.md",
        "counterexamples/*.md",
        "model/**/*.md",
        "checker/**/*.md",
        "tests/data/README.md",
        "tests/study/README.md",
    )
    for path in ROOT.glob(pattern)
)


@pytest.fixture
def _at_home(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    """In the project's folder, where errors find the lines of pages, with a cache that only tests use."""
    monkeypatch.chdir(ROOT)
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(shared_cache(tmp_path_factory)))


@pytest.mark.usefixtures("_at_home")
@pytest.mark.parametrize("name", RUN)
def test_blocks_print_what_the_page_says(name: str, request: pytest.FixtureRequest) -> None:
    page = Page(DOCS / f"{name}.md")
    today = page.with_output()
    if request.config.getoption("update_snapshots"):
        page.path.write_text(today, encoding="utf-8")
    assert today == page.path.read_text(encoding="utf-8"), "make accept, then read the difference"


@pytest.mark.slow
@pytest.mark.parametrize("name", doc_tables.PAGES)
def test_generated_tables_are_current(name: str) -> None:
    text = (ROOT / name).read_text(encoding="utf-8")
    assert text.splitlines() == doc_tables.regenerated(name).splitlines(), "run make docs"


@pytest.mark.slow
def test_the_pictures_of_counterexamples_are_current() -> None:
    for page in doc_tables.PICTURED:
        files = {path: path.read_text(encoding="utf-8") for path in (ROOT / page).parent.glob("pictures/*")}
        assert files == doc_tables.pictures(page), "run make docs"
        assert set(files) <= list_linked_files(ROOT / page)


def list_linked_files(page: Path) -> set[Path]:
    targets = (target.partition("#")[0] for target in links(page.read_text(encoding="utf-8")))
    return {(page.parent / target).resolve() for target in targets if target and ":" not in target}


def test_the_first_page_of_each_manual_links_to_all_its_pages() -> None:
    assert set(DOCS.glob("*.md")) <= list_linked_files(ROOT / "README.md")
    assert set(DOCS.glob("study/**/*.md")) - {STUDY_INDEX} <= list_linked_files(STUDY_INDEX)


def test_the_designers_manual_needs_no_page_of_the_study() -> None:
    """Only the README points to the study, and only to its first page."""
    pages = [*DOCS.glob("*.md"), *ROOT.glob("*/README.md"), ROOT / "README.md", ROOT / "model/machines/README.md"]
    linked = {
        (page, file) for page in pages for file in list_linked_files(page) if "study" in file.relative_to(ROOT).parts
    }
    assert linked == {(ROOT / "README.md", STUDY_INDEX)}


# Links


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.relative_to(ROOT).as_posix())
def test_links_lead_somewhere(path: Path) -> None:
    broken = [target for target in links(path.read_text(encoding="utf-8")) if not leads_somewhere(path, target)]
    assert not broken


def test_each_benchmark_is_named_or_imported() -> None:
    mentions = "".join((ROOT / name).read_text(encoding="utf-8") for name in ("Makefile", "docs/performance.md"))
    files = [*(ROOT / "benchmarks").glob("*.py")]
    code = "".join(path.read_text(encoding="utf-8") for path in files)
    imported = re.findall(r"(?m)^(?:from|import) (\w+)", code)
    assert [path.name for path in files if path.name not in mentions and path.stem not in imported] == []


def test_the_pages_that_other_files_name_exist() -> None:
    folders = ("model", "checker", "specs", "benchmarks")
    files = [*ROOT.glob("*.*"), *DOCS.iterdir(), ROOT / "Makefile", ROOT / "tidegauge/__init__.py"]
    files += [path for folder in folders for path in (ROOT / folder).rglob("*.*") if path.suffix != ".pyc"]
    named = {
        (path.relative_to(ROOT).as_posix(), target.decode())
        for path in files
        if path.is_file() and path.suffix != ".md"
        for target in CITED_PAGE.findall(path.read_bytes())
    }
    assert len(named) > 20
    assert [each for each in named if not leads_somewhere(ROOT / "README.md", each[1])] == []


def test_no_message_or_spec_cites_a_page_which_the_wheel_lacks() -> None:
    texts = [
        path.read_text(encoding="utf-8") for path in (*ROOT.glob("specs/**/*.toml"), *ROOT.glob("checker/**/*.txt"))
    ]
    for path in (*ROOT.glob("model/**/*.py"), *ROOT.glob("checker/**/*.py")):
        if "docs/" in (source := path.read_text(encoding="utf-8")):
            nodes = list(ast.walk(ast.parse(source)))
            docstrings = {each.value for each in nodes if isinstance(each, ast.Expr)}
            texts += [str(each.value) for each in nodes if isinstance(each, ast.Constant) and each not in docstrings]
    assert [each for each in texts if re.search(r"(?<![\w/])docs/", each)] == []


def leads_somewhere(path: Path, target: str) -> bool:
    """Addresses on the web are not tried."""
    if re.match(r"[a-z]+:", target):
        return True
    file, _, name = target.partition("#")
    found = path.parent / file if file else path
    return found.exists() and (not name or name in anchors(found.read_text(encoding="utf-8")))


@pytest.mark.slow
def test_every_shipped_variable_has_a_meaning_for_show() -> None:
    for _, variant in doc_tables.variants():
        model = assemble(variant, doc_tables.SMALLEST)  # staging would take far longer
        found = list_variables(SimpleNamespace(variables=model.state(), _presentation=Presentation(model._meanings)))
        assert [each.path for each in found if not each.meaning] == []

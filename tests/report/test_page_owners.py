"""A page of `gate --report` belongs to its project, from whichever folder the gate ran."""

import re
import shutil
from contextlib import chdir
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]


def start(folder, *, is_wrong=False):
    assert tidegauge("new", folder, "--protocol").code == 0
    if is_wrong:
        duplicate_messages(folder)


def duplicate_messages(folder):
    design = Path(folder, "design.py")
    design.write_text(design.read_text("utf-8").replace("Net().lossy()", "Net().lossy().duplicating()"), "utf-8")


def gate_from(folder, project=".", report="report"):
    report = Path(report).absolute()
    with chdir(folder):
        return tidegauge("gate", project, "--workers=1", f"--report={report}").code


def list_verdicts(report="report"):
    titles = (re.search(r"<title>(.*: [A-Z]+)</title>", path.read_text("utf-8")) for path in Path(report).iterdir())
    return sorted(title[1] for title in titles if title)


@pytest.mark.parametrize(("folder", "project"), [("designs/lock", "."), ("designs", "lock/design.py"), (".", "link")])
def test_a_page_is_replaced_from_another_folder(folder, project):
    start("designs/lock")
    assert gate_from(".", "designs") == 0
    duplicate_messages("designs/lock")
    Path("link").symlink_to("designs/lock")
    assert gate_from(folder, project) == 1
    (verdict,) = list_verdicts()
    assert verdict.endswith("FAILED")


def test_two_projects_of_one_name_each_keep_their_pages():
    for folder in ("first/lock", "second --> é/lock"):
        start(folder, is_wrong=True)
    assert gate_from("first/lock") == 1
    first_pages = {path: path.read_bytes() for path in Path("report").iterdir() if path.name != "index.html"}
    for _ in range(2):
        assert gate_from("second --> é/lock") == 1
        assert len([*Path("report").iterdir()]) == 2 * len(first_pages) + 1
    assert {path: path.read_bytes() for path in first_pages} == first_pages


def test_a_report_that_has_moved_keeps_no_earlier_pass():
    start("designs/lock")
    start("designs/other")
    assert gate_from(".", "designs", report="old/report") == 0
    Path("old/report").rename("report")
    duplicate_messages("designs/lock")
    assert gate_from("designs/lock") == 1
    assert list_verdicts() == ["designs/other: PASSED", "lock: FAILED"]


def test_a_page_of_an_earlier_release_is_replaced_from_another_folder():
    shutil.copytree(ROOT / "tests/data/earlier-report", "report")
    start("designs/lock", is_wrong=True)
    assert gate_from("designs/lock") == 1
    assert list_verdicts() == ["designs/other: PASSED", "lock: FAILED"]


def list_links(name):
    return re.findall(r'<a href="([^"#]+)"', Path("report", name).read_text("utf-8"))


def test_an_earlier_page_is_listed_with_its_result():
    start("wrong", is_wrong=True)
    start("right")
    assert (gate_from("wrong"), gate_from("right")) == (1, 0)
    assert re.search(
        r'wrong.html</a>\s*</th>\s*<td class="bad"[^>]*>failed', Path("report/index.html").read_text("utf-8")
    )


def test_a_review_leads_to_the_index_and_to_its_runs():
    start("lock", is_wrong=True)
    assert gate_from("lock") == 1
    assert {*list_links("lock.html")} == {path.name for path in Path("report").iterdir()} - {"lock.html"}


def test_a_mistyped_project_gets_no_page():
    assert gate_from(".", "lokc") == 2
    assert [path.name for path in Path("report").iterdir()] == ["index.html"]

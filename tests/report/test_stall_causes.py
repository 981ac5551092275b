"""The reports of a stuck design name the user's line and what Kafka does, and no other line."""

import html
import re
from pathlib import Path

import pytest
from command_line import tidegauge
from machine_edits import JOINS_AT, SMALL, project
from stalls import BARRED, NAME, WAITS_FOR_ALL, design

pytestmark = pytest.mark.usefixtures("elsewhere")


def assert_blames(spec, line, *texts, name=NAME):
    """In the gate's sentence, its picture and the text around that."""
    assert tidegauge("gate", spec, f"--invariant={name}", "--workers=1", "--report=report").code == 1
    page = Path("report/index.html").read_text(encoding="utf-8")
    table, picture = (page[page.index(f"<{tag}") : page.index(f"</{tag}>")] for tag in ("table", "svg"))
    for part in (table, picture, page[page.index("<h3") :].replace(picture, "")):
        words = " ".join(html.unescape(re.sub("<[^>]*>", " ", part)).split())
        assert set(re.findall(r"[\w/]+\.py:\d+", words)) == {line}
        assert [each for each in texts if each not in words] == []


@pytest.mark.slow
def test_a_policy():
    assert tidegauge("new", "mine", "--policy").code == 0
    text, old = Path("mine/policy.py").read_text(), "min(own.end_offset, log_end)"
    Path("mine/policy.py").write_text(text.replace(old, "log_end"))
    line = text[: text.index(old)].count("\n") + 1
    assert_blames("mine/mine.toml", f"policy.py:{line}", "Cut(offset=2", "Cut(offset=1", name="TruncationEnds")


@pytest.mark.slow
@pytest.mark.parametrize(
    "edit",
    [
        ("own.truncating = not cut.finished", "own.truncating = True"),
        (f">= {JOINS_AT}", f"> {JOINS_AT}"),
        ("True, state.quorum.leader_epoch", "True, epochs - 1"),
    ],
)
def test_a_machine(edit):
    assert_blames("mine", f"machine.py:{project(*edit, spec=SMALL)}", *edit)


FORGETS = """def forget(state, follower, leader): state.replicas[follower].high_watermark = 0
model.after("fetch_nothing_if_matching", forget)"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("code", "line", "text"),
    [(BARRED, 9, "original takes"), (WAITS_FOR_ALL, 6, "returns {A, B}"), (FORGETS, 6, "high_watermark=1 (here 0)")],
)
def test_a_mechanism(code, line, text):
    design(code, tables=f'[expect]\n{NAME} = "holds"')
    assert_blames("mine.toml", f"mine.py:{line}", text)


QUARANTINE = """from tidegauge.model.plain import *
def crashed(state, replica): state.replicas[replica].suspect = True
def appended(state, replica, offset): state.replicas[replica].suspect = False
def may_join(state, leader, follower):
    if state.replicas[follower].suspect:
        return False
    return True
def install(model):
    model.replica_variables(suspect=Bool())
    model.on("crash", crashed)
    model.on("append", appended)
    model.override("isr_expansion", may_join)
"""


@pytest.mark.slow
def test_neither_the_cure_nor_the_last_return_is_blamed():
    design("pass", tables=f'[expect]\n{NAME} = "holds"')
    Path("mine.py").write_text(QUARANTINE)
    said = tidegauge("gate", "mine.toml", "--workers=1").unwrapped
    assert "`if state.replicas[follower].suspect:` in mine.py:5" in said
    assert "waiting for mine.py:3" in said
    assert "mine.py:4 blocks" in said

"""A check with a warm cache says what one with an empty cache says, and costs nothing after a comment."""

import json
import random
import re
from pathlib import Path

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, JOINS, SMALL, WRITES, after, project

from tidegauge.checker.commands.suite.layout import renumber_lines
from tidegauge.checker.commands.suite.result_cache import _build_cache_key
from tidegauge.checker.decide import check as checking
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation

pytestmark = pytest.mark.usefixtures("elsewhere")

RIGHT_EDITS = [
    after(WRITES, "require(own.high_watermark == len(own.log))"),
    after(WRITES, "require(not own.proposal.isr)"),
]
WRONG_EDITS = [(COMMITS, COMMITS.replace("all(", "any(")), after(COMMITS, "require(offset == 0)")]


def summarise(*flags):
    ended = tidegauge("check", "mine", "--workers=1", "--json=-", *flags)
    document = json.loads(ended.out)
    verdicts = {
        name: (entry["verdict"], entry.get("scope"), entry.get("bounds"))
        for name, entry in document["invariants"].items()
    }
    return ended.code, verdicts, *map(document.get, ("caveats", "restrictions", "requirements", "witness_traces"))


def add_comments(file, rng):
    file.write_text(re.sub(r"(?m)^(?=@action|    require)", lambda _: "# …\n" * rng.randrange(3), file.read_text()))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_warm_and_cold_checks_agree(seed):
    rng = random.Random(seed)
    spec = f'restricts = ["propose_expansion", "write"]\n{SMALL}'
    file = project("", after(JOINS, "require(number(own.positions[follower]) >= len(own.log))"), spec)
    codes = [summarise()[0]]
    for old, new in ("", ""), RIGHT_EDITS[seed], WRONG_EDITS[seed]:
        file.write_text(file.read_text().replace(old, new))
        add_comments(file, rng)
        warm = summarise()
        assert warm == summarise("--no-cache")
        codes.append(warm[0])
    assert codes == [0, 0, 0, 1]


@pytest.mark.slow
def test_a_comment_moves_the_lines_without_a_check(monkeypatch):
    file = project("", RIGHT_EDITS[0], f"{SMALL}\nprogress = []")
    before = summarise()
    line = before[3][0]["line"]
    file.write_text(f"# A comment\n\n{file.read_text()}")
    monkeypatch.setattr(checking, "prepare_conclusion", None)
    assert repr(summarise()) == repr(before).replace(str(line), str(line + 2))
    assert f"machine.py:{line + 2}" in tidegauge("gate", "mine", "--workers=1").out


@pytest.mark.slow
def test_code_that_reads_its_line_numbers_is_checked_again():
    commits = COMMITS.replace("all(", "(all if number.__code__.co_firstlineno < 900 else any)(")
    file = project("", (COMMITS, commits), f"{SMALL}\nprogress = []")
    assert summarise()[0] == 0
    file.write_text("# A comment\n" * 900 + file.read_text())
    assert summarise()[0] == 1


CHANGES = {
    "comment": ("machine.py", "< 100, limit > 0)", "<  100, limit > 0)  # note\n"),
    "number": ("machine.py", "< 100", "< 101"),
    "break": ("machine.py", "100, limit", "100,\nlimit"),
    "import": ("limits.py", "= 1", "= 2"),
    "declaration": ("machine.toml", "restricts = []", 'restricts = ["write:larger-sizes"]'),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", CHANGES)
def test_only_a_comment_keeps_the_key(name):
    edit = *after(WRITES, "require(len(own.log) < 100, limit > 0)"), "\nEpoch =", "\nfrom limits import limit\nEpoch ="
    file = project("", edit)
    Path("mine/limits.py").write_text("from tidegauge.model.plain import require\nlimit = 1\n")
    key = _build_cache_key(load_spec(file), Options(), True)
    changed_file, old, new = CHANGES[name]
    Path("mine", changed_file).write_text(Path("mine", changed_file).read_text().replace(old, new))
    assert (_build_cache_key(load_spec(file), Options(), True) == key) == (name == "comment")


def test_only_known_lines_are_renumbered():
    old, new, unknown = (SourceLocation("/a/mine.py", line) for line in (1, 5, 12))
    other = SourceLocation("/a/not_mine.py", 1)
    result = {"places": (old, other), "text": "mine.py:1 and not_mine.py:1"}
    assert renumber_lines(result, {old: new}) == {"places": (new, other), "text": "mine.py:5 and not_mine.py:1"}
    for part in unknown, "mine.py:12", "mine.py:1-2":
        assert renumber_lines([part], {old: new}) is None

"""The machines that `new` writes. They are frozen: stored copies are compared with them."""

import ast
import json
import os
import re
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

import pytest
from command_line import allow_memory, tidegauge
from same_steps import differences
from source_tree import ROOT
from typed_edits import SMALL, probes, project, redesign

from tidegauge.checker.kafka.machine.comparison.pair import load_original_function
from tidegauge.checker.kafka.machine.originals.stamps import MESSAGES, STAMPED
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation
from tidegauge.model.internal.seen import READ
from tidegauge.model.internal.switches import switched
from tidegauge.model.kafka.truncation.loading import load_policy

pytestmark = pytest.mark.usefixtures("elsewhere")

ROWS = [
    line.split()
    for line in (ROOT / "tests/data/releases/45f1759e/machines.txt").read_text(encoding="utf-8").splitlines()
]
BOUNDS = ("replicas", "log_size", "records", "epochs", "crashes", "losses", "min_insync")
WIDENED = {"late_fetch_arrives", "controller_accepts_late_copy"}
DIGESTS = {"small 1": "ecd85f8ce61937c1", "messages 1": "0a4da4adcb3457fc", "storage 1": "4c4cebb16dbc40dc"}


@pytest.mark.parametrize("stamp", STAMPED)
def test_its_code_is_frozen(stamp):
    """Comments and docstrings may change. Any other correction needs a new file and a new stamp."""
    tree = ast.parse(STAMPED[stamp].path.read_bytes())
    for node in ast.walk(tree):
        if isinstance(node, ast.Module | ast.ClassDef | ast.FunctionDef) and ast.get_docstring(node):
            node.body[0] = ast.Pass()
    assert sha256(ast.unparse(tree).encode()).hexdigest()[:16] == DIGESTS[stamp]


@pytest.mark.parametrize("row", ROWS)
def test_the_small_one_has_the_content_hashes_of_the_released_one(row):
    policy, fencing, on_fetch, bounds, expected = row
    sizes = dict(zip(BOUNDS, map(int, bounds.split(",")), strict=True))
    switches = {"policy": load_policy(policy), "fencing": fencing == "1", "on_fetch": on_fetch == "1"}
    assert load_original_function(STAMPED["small 1"])(**switches, **sizes).content_hash == expected


SIZES = [
    {"log_size": 2, "records": 2, "epochs": 3, "crashes": 1, "losses": 1},
    {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2},
    {"replicas": 2, "epochs": 3},
    {"replicas": 4, "min_insync": 3, "epochs": 3, "crashes": 2, "losses": 2},
]


def beside_the_full_model(bounds):
    spec = load_spec("strong/fixed-release").changed(bounds=bounds)
    return load_original_function(MESSAGES)(policy=load_policy("kip-279"), **spec.all_bounds()), spec.protocol()


@pytest.mark.slow
@pytest.mark.parametrize("bounds", SIZES)
def test_the_one_with_messages_is_the_full_model_with_two_wider_actions(bounds):
    assert differences(*beside_the_full_model(bounds), WIDENED) == set()


@pytest.mark.slow
def test_both_are_really_wider():
    assert differences(*beside_the_full_model(SIZES[0])) == WIDENED


@pytest.mark.slow
@pytest.mark.parametrize("name", ["small", "messages"])
def test_a_new_copy_has_no_edit(name):
    spec = load_spec(project(name, spec=SMALL))
    assert (spec.protocol_source.pair().edited_actions, design_of(spec).found) == (set(), ())


def test_an_original_is_no_file_of_the_users():
    with switched(READ, set()) as read:
        load_original_function.__wrapped__(STAMPED["small 1"])
    assert read == set()


@pytest.mark.slow
def test_mypy_and_ruff_accept_both_outside_the_checkout():
    for options in ((), ("--messages",)):
        assert tidegauge("new", f"mine{len(options)}", *options).code == 0
        Path(f"mine{len(options)}/machine.py").rename(f"machine{len(options)}.py")
    text = Path("machine0.py").read_text(encoding="utf-8")
    Path("misspelt.py").write_text(
        text.replace("own.high_watermark = offset", "own.high_watermrk = offset"), encoding="utf-8"
    )

    def run(*command):
        given = {**os.environ, "MYPYPATH": str(ROOT)}
        return subprocess.run([sys.executable, "-m", *command], capture_output=True, text=True, env=given)

    assert run("ruff", "check", "--isolated", "machine0.py", "machine1.py").returncode == 0
    found = run(
        "mypy", "--strict", "--follow-imports=silent", "--output=json", "machine0.py", "machine1.py", "misspelt.py"
    )
    assert [(each["file"], each["code"]) for each in map(json.loads, found.stdout.split("\n")[:-1])] == [
        ("misspelt.py", "attr-defined")
    ]


def check(*options):
    ended = tidegauge("check", "mine/machine.py", "--workers=1", allow_memory(4), *options)
    return ended.code, ended.unwrapped


@pytest.mark.slow
@pytest.mark.parametrize("bug", ["re-election", "overtaken-request", "forgotten-expansion", "pre-crash-fetch"])
def test_without_a_fix_a_record_is_lost_at_the_edit(bug):
    file = project("messages", redesign(f"messages-{bug}-bug"))
    code, text = check()
    assert (code, "Durability" in text.partition("violated")[0]) == (1, True)
    line, lines = int(re.findall(r"edit at machine\.py:(\d+)", text)[0]), load_spec(file).protocol_source.source_diff()
    assert [*lines.diff(SourceLocation(lines._file, line))]


@pytest.mark.outside_ci
def test_the_unedited_machine_with_messages_is_proved():
    project("messages")
    assert check()[0] == 0


@pytest.mark.slow
def test_a_stale_shrink_violates_the_users_own_invariant():
    project("messages", redesign("messages-stale-shrink-bug"))
    code, text = check("--invariant=LeaderInIsr")
    assert (code, "LeaderInIsr" in text.partition("violated")[0]) == (1, True)


@pytest.mark.slow
def test_a_trace_with_new_messages_serves_every_command():
    project("messages", (*probes(), "len(own.isr) >= min_insync, offset <", "offset <"), SMALL)
    assert check("--replicas=2")[0] == 1
    trace = "tidegauge-out/machine-Durability.json"
    assert tidegauge("replay", trace, "--spec", "mine/machine.py").code == 0
    assert tidegauge("export", trace, "--protocol", "mine/machine.py", "-o", "out.html").code == 0
    assert "answer_probe" in tidegauge("show", "mine/machine.py").out

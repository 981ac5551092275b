"""What the user wrote and no check covers is named, and fails a gate."""

import ast
import json
import shutil
from pathlib import Path

import pytest
from command_line import tidegauge
from machine_edits import ACKNOWLEDGES, FLAG, NEXT, after, project
from stalls import BARRED, design

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.review.code.unused import _find_uncallable_functions, unused_by
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.search import find_specs

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "progress = []\nbounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
ONE = "def f(): pass\n"
#: A file, and the lines of the definitions that it drops.
TWICE = {
    "plain": (ONE * 2, [1]),
    "thrice": (ONE * 3, [1, 2]),
    "marked": (f"@action\n{ONE}@action\n{ONE}", [2]),
    "called-late": (f"{ONE}def g(): f()\n{ONE}", [1]),
    "in-a-branch": (f"if x:\n    {ONE}{ONE}", [2]),
    "after-its-use": (f"def p():\n    {ONE}    actions = [f]\n    {ONE}    return actions", [4]),
    "each-used": (f"def p():\n    {ONE}    on(f)\n    {ONE}    on(f)", []),
    "wrapped": (f"{ONE}def f(usual=f): pass", []),
    "either": (f"if x:\n    {ONE}else:\n    {ONE}", []),
    "overridden": (f"{ONE}if x:\n    {ONE}", []),
    "two-scopes": (f"{ONE}def g():\n    {ONE}    return f\n", []),
    "overload": (f"@overload\n{ONE}{ONE}", []),
}


@pytest.mark.parametrize("case", TWICE)
def test_a_function_that_is_defined_twice_is_found(case):
    text, lines = TWICE[case]
    assert [
        each.lineno for each, kind, _ in _find_uncallable_functions(ast.parse(text)) if kind is FindingKind.MISNAMED
    ] == lines


def list_failures():
    ended = tidegauge("gate", "mine", "--workers=1", "--json=-")
    (spec,) = json.loads(ended.out)["specs"]
    return ended.code, {each["kind"] for each in spec["findings"]}


@pytest.mark.slow
def test_a_redefined_action_fails_the_gate():
    project(
        "def write(", "def write(state: State, leader: Replica):\n    pass\n\n@action(by=Broker)\ndef write(", spec=TINY
    )
    code, kinds = list_failures()
    assert (code, "wrong name" in kinds) == (1, True)


READS = (*FLAG, *after(ACKNOWLEDGES, "require(not own.flag)"))
SETS = "state.next_record += 1"
#: The edit, and whether the flag is constant by mistake.
FLAGS = {
    "never-assigned": (READS, True),
    "only-reset": ((*READS, *after("truncate(own, kept)", "own.flag = False")), True),
    "set-once-set": ((*READS, *after(SETS, f"pass{NEXT}if own.flag: own.flag = own.truncating")), True),
    "read-by-an-effect": ((*FLAG, *after(SETS, "own.truncating = own.flag")), True),
    "set": ((*READS, *after(SETS, "own.flag = True")), False),
    "stated": ((*READS, *after("= crashes, losses", "state.replicas[leader].flag = False")), False),
    "unread": (FLAG, False),
}


def constants(spec):
    return [each.name for each in unused_by(spec) if each.kind is FindingKind.NEVER_CHANGED]


@pytest.mark.slow("never-assigned", "only-reset", "unread")
@pytest.mark.parametrize("case", FLAGS)
def test_a_variable_that_never_changes_is_found(case):
    edit, is_constant = FLAGS[case]
    project(*edit, spec=TINY)
    assert constants(load_spec("mine/machine.py")) == ["replicas.flag"] * is_constant


@pytest.mark.parametrize("value", [False, True])
def test_a_mechanisms_variables_count_too(value):
    assert constants(design(BARRED.replace("True", str(value)))) == ["replicas.barred"] * (not value)


@pytest.mark.slow
def test_a_constant_fails_the_gate():
    project(*READS, spec=f'restricts = ["advance_high_watermark"]\n{TINY}')
    code, kinds = list_failures()
    assert (code, "not exercised" in kinds) == (1, True)


def test_a_machine_without_a_spec_is_named_as_skipped():
    project()
    Path("mine/old").mkdir()
    for copy in ("second.py", "old/machine.py", "named.py"):
        shutil.copy("mine/machine.py", f"mine/{copy}")
    Path("mine/other.toml").write_text('protocol = "./named.py"')
    assert find_specs(["mine"]).skipped == ("mine/old/machine.py", "mine/second.py")
    assert find_specs(["mine", "mine/second.py"]).skipped == ("mine/old/machine.py",)

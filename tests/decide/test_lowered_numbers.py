"""A copy with lowered numbers shows a bug behind a large number, and never decides the real design."""

import ast
import json
import random
from dataclasses import replace
from itertools import combinations
from pathlib import Path
from types import SimpleNamespace

import pytest
from command_line import tidegauge
from typed_edits import WRITES, after, project, redesign
from unjudged import check

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.lowered_verdicts import judge_lowered_runs
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, LoweredRun
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.decide.plans.machine import _WITH_LOWERED_NUMBERS
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.differences.edited_steps import EditedSteps, stage_edited_actions
from tidegauge.checker.kafka.lowered import lower_for_requirements, lower_numbers
from tidegauge.checker.methods.plans.harsher import STUCK_VERSION
from tidegauge.checker.options import Options
from tidegauge.checker.review.clusters.stuck_states import _search_lowered_clusters
from tidegauge.checker.review.comparison.all_sizes import AssumptionCheck
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.lowered_bounds import choose_lowered_bounds, list_readings
from tidegauge.checker.spec.proof import CLUSTER, SIZES
from tidegauge.model.internal.numbers import replace_numbers

pytestmark = pytest.mark.usefixtures("elsewhere")


def test_large_numbers_keep_their_order_and_their_gaps():
    rng = random.Random(0)
    for _ in range(300):
        numbers = sorted({rng.choice([0, 3, 99, 1000]) + rng.randrange(3) for _ in range(4)})
        readings = dict(list_readings(choose_lowered_bounds(numbers, {})))
        assert all(2 <= reading < number and number > 3 for number, reading in readings.items())
        for low, high in combinations(numbers, 2):
            gap = readings.get(high, high) - readings.get(low, low)
            assert gap > 0
            assert (gap == 1) == (high - low == 1)


def test_whole_constant_expressions_are_replaced_but_no_default():
    tree = ast.parse("a = parameter(4)\nb = x[4] + 4 * 1024 - -4\nc = '4', 4.0, 1 // 0")
    replace_numbers(tree, {4: 2, 4096: 5})
    assert ast.unparse(tree) == "a = parameter(4)\nb = x[2] + 5 - -2\nc = ('4', 4.0, 1 // 0)"


@pytest.mark.slow
@pytest.mark.parametrize(
    "line", ["limit = {}", "limit = parameter({})", "from limits import limit"], ids=["name", "parameter", "import"]
)
def test_the_copy_equals_a_file_with_small_numbers(line):
    edit = *after(WRITES, "require(len(own.log) < limit)"), "\nEpoch =", f"\n{line.format(200)}\nEpoch ="
    files = project("", edit), Path("mine/limits.py")
    files[1].write_text("from tidegauge.model.plain import require\nlimit = 200\n")
    spec = load_spec(files[0])
    real_hash, lowered_hash = (each.protocol().content_hash for each in (spec, lower_numbers(spec)))
    for file in files:
        file.write_text(file.read_text().replace("200", "2"))
    assert real_hash != lowered_hash == load_spec(files[0]).protocol().content_hash


@pytest.mark.slow
@pytest.mark.parametrize(
    ("keys", "is_used"),
    [("", True), ('restricts = ["write:larger-sizes"]', False)],
    ids=["undeclared", "declared"],
)
def test_a_spec_that_accepts_open_questions_gets_no_new_ones(keys, is_used):
    spec = load_spec(project("", after(WRITES, "require(len(own.log) < 100)"), keys))
    assert bool(lower_for_requirements(spec)) == is_used


@pytest.mark.slow
@pytest.mark.parametrize(("margin", "is_reached"), [("0", True), ("len(own.log)", False)], ids=["kept", "removed"])
def test_a_path_that_lowering_removes_stays_unreached(margin, is_reached):
    edit = after(WRITES, f"if 100 < len(own.log) and len(own.log) + {margin} < 1000:", "    own.truncating = True")
    spec = load_spec(project("", edit))
    selection = CLUSTER, {*spec.vocabulary().actions} - {"write"}
    real, lowered = (
        EditedSteps(s, stage_edited_actions(s, *selection), *selection) for s in (spec, lower_numbers(spec))
    )
    assert (
        bool(real.find_unreached_paths(real.twins, spec.all_bounds() | dict.fromkeys(SIZES, 8), lowered)) != is_reached
    )


@pytest.mark.slow
@pytest.mark.parametrize(("margin", "is_open"), [("0", False), ("len(own.log)", True)], ids=["kept", "removed"])
def test_a_case_that_lowering_removes_leaves_the_searches_open(margin, is_open):
    edit = after(WRITES, f"require(len(own.log) <= 100 or len(own.log) + {margin} >= 1000 or own.truncating)")
    spec = load_spec(project("", edit))
    options = Options(workers=1)
    machine = Conclusion(spec, options, options.clock(SILENT), GATE).machine_check
    unedited_actions = {*spec.vocabulary().actions} - {"write"}
    encodings = SimpleNamespace(system=stage_edited_actions(spec, machine.fixed_bounds, unedited_actions))
    caveats = AssumptionCheck(machine, encodings, unedited_actions)._find_erased_paths()
    assert [caveat.name for caveat in caveats] == ["write:larger-sizes"] * is_open


PING = """@action(by=Broker)
async def ping(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up, len(own.log) <= 100 or len(own.log) + len(own.log) >= 1000 or own.truncating)
    await pause()
    own.truncating = True
"""


@pytest.mark.slow
def test_an_action_that_awaits_is_left_open_under_its_written_name():
    edits = "    parameter,\n", "    parameter,\n    pause,\n", "actions = [", f"{PING}\n\nactions = [\n    ping,"
    spec = load_spec(project("", edits))
    options = Options(workers=1)
    machine = Conclusion(spec, options, options.clock(SILENT), GATE).machine_check
    unedited_actions = {name for name in spec.vocabulary().actions if not name.startswith("ping")}
    encodings = SimpleNamespace(system=stage_edited_actions(spec, machine.fixed_bounds, unedited_actions))
    caveats = AssumptionCheck(machine, encodings, unedited_actions)._find_erased_paths()
    assert {caveat.name for caveat in caveats} == {"ping:larger-sizes"}


@pytest.mark.slow
def test_a_bug_between_a_small_number_and_a_large_one_has_a_run():
    spec = load_spec(project("", redesign("availability/warm-up-wrong")))
    options = Options(workers=1)
    ending = Conclusion(spec, options, options.clock(SILENT), GATE)
    (caveat,) = _search_lowered_clusters(ending, STUCK_VERSION)
    assert (caveat.run.property_name, caveat.kind) == ("Recoverability", FindingKind.OPEN)


#: The value of MOST, a guard, and what the numbers are read as. LEAST is 100.
COMPUTED = {
    "name": ("500", "len(own.log) < MOST - LEAST", {100: 2, 400: 4, 500: 6}),
    "parameter": ("parameter(500)", "len(own.log) < MOST - LEAST", {}),
    "neighbour": ("parameter(500)", "len(own.log) < MOST - 1", {100: 3, 500: 5}),
    "equals-a-written-one": ("parameter(200)", "len(own.log) < MOST - LEAST", {}),
    "on-both-sides": ("500", "len(own.log) + LEAST < MOST", {}),
    "in-a-call": ("500", "len(own.log) < sum([MOST, LEAST])", {}),
}


def test_a_small_quotient_keeps_its_value():
    tree = ast.parse("a = 2048\nb = a // 1024")
    replace_numbers(tree, {2048: 3, 1024: 2})
    assert ast.unparse(tree) == "a = 3\nb = 2"


@pytest.mark.parametrize("case", COMPUTED)
def test_a_computed_number_keeps_its_order_or_nothing_is_lowered(case):
    most, guard, readings = COMPUTED[case]
    edit = *after(WRITES, f"require({guard})"), "\nEpoch =", f"\nMOST = {most}\nLEAST = 100\nEpoch ="
    assert dict(list_readings(get_edits(load_spec(project("", edit))).choose_lowered_bounds())) == readings


ALL_SIZES = dict.fromkeys(SIZES, "unbounded")
OWN_CLUSTER = {"replicas": 3, "min_insync": 2}
ANY_CLUSTER = dict.fromkeys(CLUSTER, "unbounded")
#: The scope of the proof, the setting of the run, and whether the proof overrules the run.
PROOFS = {
    "all-sizes": (ALL_SIZES | OWN_CLUSTER, OWN_CLUSTER, True),
    "bounded": (dict.fromkeys(SIZES, 8) | OWN_CLUSTER, OWN_CLUSTER, False),
    "other-cluster": (ALL_SIZES | OWN_CLUSTER, OWN_CLUSTER | {"replicas": 4}, False),
    "any-cluster": (ALL_SIZES | ANY_CLUSTER, OWN_CLUSTER | {"replicas": 4}, True),
    "harsher": (ALL_SIZES | ANY_CLUSTER, OWN_CLUSTER | {"with lost requests and responses": 1}, False),
}


@pytest.mark.parametrize("case", PROOFS)
def test_only_a_proof_that_covers_the_run_overrules_it(case):
    scope, setting, is_overruled = PROOFS[case]
    verdict = InvariantOutcome("Durability", Verdict.HOLDS, _bounds=(*scope.items(),))
    passed = replace(check(load_spec("two-phase-commit"), Options(workers=1)), invariants=(verdict,))
    run = LoweredRun("Durability", "100 read as 2", (*setting.items(),), "")
    outcome = judge_lowered_runs(passed._with_findings(Finding(FindingKind.OPEN, "text", run=run)))
    assert outcome.verdict is (Verdict.HOLDS if is_overruled else Verdict.INCONCLUSIVE)
    assert bool(outcome._lowered_traces) != is_overruled


STUCK = ["epoch-jump-wrong", "gap-wrong", "quota-wrong", "segment-roll-wrong", "truncate-100-wrong"]


@pytest.mark.slow
@pytest.mark.parametrize("name", [*STUCK, "skips-lagging-follower", "truncates-at-most-100"])
def test_a_bug_behind_a_large_number_has_a_run(name):
    spec = load_spec(project("", redesign(f"availability/{name}")))
    options = Options(workers=1)
    settings = options, options.clock(SILENT), GATE
    machine = Conclusion(replace(spec, invariants=("Durability", "Agreement")), *settings).machine_check
    machine = replace(machine, recovery=RecoveryCheck(spec, *settings))
    (caveat,) = machine.run_plan([_WITH_LOWERED_NUMBERS[name in STUCK]]).caveats
    assert (caveat.run.property_name == "Recoverability") == (name in STUCK)
    assert caveat.kind is FindingKind.OPEN


@pytest.mark.slow
def test_the_run_is_inconclusive_and_can_be_opened():
    project("", redesign("follower-100-records-behind"), 'restricts = ["fetch_record"]')
    Path("tidegauge-out/mine").mkdir(parents=True)
    Path("tidegauge-out/mine/machine-Durability.json").write_text("the run of an earlier edit")
    ended = tidegauge("check", "mine", "--workers=1", "--json=-")
    assert (ended.code, json.loads(ended.out)["invariants"]["Recoverability"]["verdict"]) == (3, "inconclusive")
    assert ended.err.index("100 read as 2") < ended.err.index("proved for all sizes")
    trace = str(next(Path("tidegauge-out").rglob("*lowered*.json"))), "--spec", "mine"
    for command in (["explain"], ["replay"], ["export", "--format=dot", "-o", "-"]):
        assert "100 read as 2" in " ".join(tidegauge(*command, *trace).out.split())
    assert tidegauge("export", "mine", "-o", "run.html").code == 0
    assert "100 read as 2" in Path("run.html").read_text()

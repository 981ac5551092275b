"""The rule that decides what CI runs leaves no test out by accident."""

import json
import os
import re
import subprocess
import sys
from collections import Counter

import pytest
import yaml
from prover_mutants import mutants
from source_tree import ROOT
from tiers import CORE, SHARDS, TARGETS

pytestmark = pytest.mark.required

#: Collects the whole suite once, and then lets the real hooks select from it for each run that CI can make.
CENSUS = """
import json, sys, pytest, tiers

class Census:
    def pytest_collection_finish(self, session):
        config = session.config
        runs = {item.nodeid: [] for item in session.items}
        for config.option.target in sys.argv[2:]:
            paths = {item.path for item in session.items}
            paths = {path for path in paths if not tiers.pytest_ignore_collect(path, config)}
            of_target = [item for item in session.items if item.path in paths]
            config.option.shard = None
            tiers.pytest_collection_modifyitems(config, of_target)
            for config.option.shard in map(str, tiers.SHARDS):
                selected = list(of_target)
                tiers.pytest_collection_modifyitems(config, selected)
                for item in selected:
                    runs[item.nodeid].append([config.option.target, int(config.option.shard)])
        named = {
            f"{item.nodeid.partition('[')[0]}[{case}]"
            for item in session.items
            for mark in item.iter_markers()
            if mark.name in ("required", "slow", "outside_ci")
            for case in (*mark.args, *mark.kwargs.get("except_for", ()))
        }
        required = [item.nodeid for item in session.items if tiers.has_mark(item, "required")]
        with open(sys.argv[1], "w") as stream:
            json.dump({"runs": runs, "required": required, "named": sorted(named)}, stream)

options = ["--collect-only", "-qq", "--snapshot-warn-unused", "-Wignore::pytest.PytestAssertRewriteWarning"]
sys.exit(pytest.main(options, plugins=[Census()]))
"""


def run_python(folder, *arguments, **variables):
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "tests/support"), "PYTEST_ADDOPTS": "", **variables}
    return subprocess.run([sys.executable, *arguments], cwd=folder, env=environment, capture_output=True, text=True)


def list_targets_of_ci():
    """Return the `--target` of each job of `.ci/run`, as the Makefile passes it."""
    jobs = re.findall(r"(?m)^    (test[\w-]*) +#", (ROOT / ".ci/run").read_text(encoding="utf-8"))
    recipes = dict(re.findall(r"(?m)^([\w-]+):.*\n((?:\t.*\n)+)", (ROOT / "Makefile").read_text(encoding="utf-8")))
    selection = r"--target=(\w+)(?: --shard=\$\(SHARD\))?(?: -r s)? \$\(ARGS\)"
    return [target for job in jobs for target in re.findall(selection, recipes[job])]


def strip_parameters(case):
    return case.partition("[")[0]


def test_all_shards_of_ci_leave_out_only_the_listed_cases(tmp_path, snapshot):
    """These facts share one test, since collecting the suite takes half a minute."""
    ended = run_python(ROOT, "-c", CENSUS, tmp_path / "census.json", *list_targets_of_ci())
    assert ended.returncode == 0, ended.stdout[-3000:] + ended.stderr
    census = json.loads((tmp_path / "census.json").read_text())
    runs = census["runs"]
    assert [case for case in census["named"] if case not in runs] == [], "a mark names a case that does not exist"
    assert {len(of_case) for of_case in runs.values()} == {0, 1, len(SHARDS)}
    assert [case for case in census["required"] if len(runs[case]) != len(SHARDS)] == []
    # A job that selects no test would fail.
    assert len({tuple(run) for of_case in runs.values() for run in of_case}) == len(SHARDS) * len(TARGETS)
    # An id with a path or an address would change its shard from run to run.
    assert [case for case in runs if f"{ROOT}/" in case.partition("[")[2] or re.search(r" at 0x\w{8}", case)] == []

    left_out = sorted(case for case in runs if not runs[case])
    counts = Counter(map(strip_parameters, left_out))
    for mutant in mutants():
        assert runs[
            f"tests/core/prove/test_prover_mutants.py::test_the_named_test_fails_under_the_mutant[{mutant.name}]"
        ]
        assert f"tests/{mutant.test}" not in (*left_out, *counts)
    assert "\n".join(f"{function}: {count}" for function, count in counts.items()) == snapshot


@pytest.mark.parametrize(("shard", "options"), [("3", ["--shard", f"3/{len(SHARDS)}"]), ("all", [])])
def test_the_gate_rotates_with_the_tests(shard, options):
    command = ["make", "--dry-run", "gate", f"SHARD={shard}"]
    recipe = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    calls = [arguments.split() for arguments in re.findall(r"tidegauge gate([^&\n]*)", recipe)]
    assert calls == [options]


def test_the_workflow_runs_ci_for_every_shard():
    workflow = yaml.safe_load((ROOT / ".github/workflows/tests.yml").read_text(encoding="utf-8"))
    (job,) = workflow["jobs"].values()
    (step,) = (step for step in job["steps"] if ".ci/run" in step.get("run", ""))
    assert job["strategy"]["matrix"] == {"shard": [*SHARDS]}
    assert step["env"] == {"SHARD": "${{ matrix.shard }}"}


def test_the_counter_names_a_shard_and_the_core_exists():
    assert int((ROOT / ".ci/shard").read_text()) in SHARDS
    assert [path for path in CORE if not any(ROOT.glob(f"tests/{path}*"))] == []


# A small suite

FILE = "tests/core/prove/test_small.py"
SUITE = """
import pytest

def test_new(): pass

@pytest.mark.slow
@pytest.mark.required("promise")
@pytest.mark.parametrize("case", ["first", "second one", "promise"])
def test_long(case): pass

@pytest.mark.outside_ci(except_for=["cheap", "long"])
@pytest.mark.slow("long")
@pytest.mark.parametrize("case", ["cheap", "long", "longest"])
def test_mixed(case): pass

@pytest.mark.outside_ci
def test_hours(): pass

@pytest.mark.kafka
def test_java(): pass
"""
FIRST, SECOND, PROMISE = (f"test_long[{case}]" for case in ("first", "second one", "promise"))
CHEAP, LONG, LONGEST = (f"test_mixed[{case}]" for case in ("cheap", "long", "longest"))
ALWAYS = {"test_new", PROMISE, CHEAP}


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("", {*ALWAYS, FIRST, SECOND, LONG, LONGEST, "test_hours", "test_java"}),
        ("--shard=all", {*ALWAYS, FIRST, SECOND, LONG, "test_java"}),
        ("--outside-ci", {LONGEST, "test_hours"}),
        ("--shard=15", {*ALWAYS, SECOND, "test_java"}),
        ("--target=core", ALWAYS),
        ("--target=slow --shard=4", {FIRST}),
        ("--target=kafka --shard=1", {"test_java"}),
    ],
)
def test_a_run_has_the_required_tests_the_unmarked_ones_and_its_shard(tmp_path, options, expected):
    (tmp_path / FILE).parent.mkdir(parents=True)
    (tmp_path / FILE).write_text(SUITE)
    (tmp_path / "pytest.ini").touch()
    ended = run_python(
        tmp_path, "-m", "pytest", "-p", "tiers", "-rp", *options.split(), PYTEST_DISABLE_PLUGIN_AUTOLOAD="1"
    )
    assert set(re.findall(r"(?m)^PASSED .*::(.*)$", ended.stdout)) == expected

"""The rule that decides what CI runs leaves no test out."""

import json
import os
import re
import subprocess
import sys
from collections import Counter

import pytest
from costs import SHARDS, TABLE, Cost, assign_shards, read_costs, write_costs
from measure_costs import LOG
from source_tree import ROOT
from tiers import CORE, TARGETS

pytestmark = pytest.mark.required

#: Collects the whole suite once, and then lets the real hooks select from it for each run that CI can make.
CENSUS = """
import json, sys, pytest, tiers

class Census:
    def pytest_collection_finish(self, session):
        config, runs, named = session.config, {item.nodeid: [] for item in session.items}, set()
        for config.option.target in sys.argv[2:]:
            paths = {item.path for item in session.items}
            paths = {path for path in paths if not tiers.pytest_ignore_collect(path, config)}
            of_target = [item for item in session.items if item.path in paths]
            config.option.shard = None
            tiers.pytest_collection_modifyitems(config, of_target)
            for config.option.shard in map(str, range(1, 13)):
                selected = list(of_target)
                tiers.pytest_collection_modifyitems(config, selected)
                for item in selected:
                    runs[item.nodeid].append([config.option.target, int(config.option.shard)])
        for item in session.items:
            for mark in item.iter_markers("required"):
                named |= {f"{item.nodeid.partition('[')[0]}[{case}]" for case in mark.args} or {item.nodeid}
        with open(sys.argv[1], "w") as stream:
            json.dump({"runs": runs, "required": sorted(named)}, stream)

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


def test_twelve_runs_of_ci_leave_out_only_what_contributing_names(tmp_path):
    ended = run_python(ROOT, "-c", CENSUS, tmp_path / "census.json", *list_targets_of_ci())
    assert ended.returncode == 0, ended.stdout[-3000:] + ended.stderr
    census = json.loads((tmp_path / "census.json").read_text())
    runs = census["runs"]
    left_out = {case.partition("[")[0].rpartition("::")[2] for case in runs if not runs[case]}
    section = (ROOT / "CONTRIBUTING.md").read_text(encoding="utf-8").partition("## Tiers")[2].partition("\n## ")[0]
    assert left_out == set(re.findall(r"`(test_\w+)`", section))
    assert {len(of_case) for of_case in runs.values()} == {0, 1, 12}
    assert [case for case in census["required"] if len(runs.get(case, ())) != 12] == []
    # A job that selects no test would fail.
    assert len({tuple(run) for of_case in runs.values() for run in of_case}) == 12 * len(TARGETS)
    assert sorted(read_costs(ROOT).keys() - runs.keys()) == [], "these cases are gone: run `make costs`"


def test_the_counter_names_a_shard_and_the_core_exists():
    assert int((ROOT / ".ci/shard").read_text()) in SHARDS
    assert [path for path in CORE if not any(ROOT.glob(f"tests/{path}*"))] == []


# A small suite

FILE = "tests/core/prove/test_small.py"
SUITE = """
import pytest

def test_new(): pass

@pytest.mark.required("promise")
@pytest.mark.parametrize("case", ["first", "second one", "promise"])
def test_long(case): pass

@pytest.mark.outside_ci
def test_hours(): pass

@pytest.mark.kafka
def test_java(): pass
"""
FIRST, SECOND, PROMISE = (f"test_long[{case}]" for case in ("first", "second one", "promise"))


@pytest.fixture
def suite(tmp_path):
    for name, text in {FILE: SUITE, TABLE: "", "pytest.ini": ""}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    costs = {FIRST: Cost(1, 5.0), SECOND: Cost(2, None), PROMISE: Cost(3, 9.0), "test_gone": Cost(4, 2.0)}
    write_costs(tmp_path, {f"{FILE}::{name}": cost for name, cost in costs.items()})
    return tmp_path


def run_pytest(suite, *options):
    plugins = ("-p", "tiers", "-p", "measure_costs")
    return run_python(suite, "-m", "pytest", *plugins, "-rp", *options, PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("", {"test_new", FIRST, SECOND, PROMISE, "test_hours", "test_java"}),
        ("--shard=all", {"test_new", FIRST, SECOND, PROMISE, "test_java"}),
        ("--shard=2", {"test_new", SECOND, PROMISE, "test_java"}),
        ("--target=core", {"test_new", PROMISE}),
        ("--target=slow --shard=1", {FIRST}),
        ("--target=kafka --shard=1", {"test_java"}),
    ],
)
def test_a_run_has_the_required_tests_the_unlisted_ones_and_its_shard(suite, options, expected):
    assert set(re.findall(r"(?m)^PASSED .*::(.*)$", run_pytest(suite, *options.split()).stdout)) == expected


def test_an_update_lists_what_is_long_and_drops_what_is_cheap_or_gone(suite):
    assert run_pytest(suite, "--measure", "--shard=1").returncode == 0
    with (suite / LOG).open("a") as log:
        print(json.dumps([f"{FILE}::test_new", 7]), file=log)
    assert run_pytest(suite, "--update-costs", "-k", "new").returncode == 0
    assert read_costs(suite) == {f"{FILE}::test_new": Cost(1, 7.0), f"{FILE}::{SECOND}": Cost(2, None)}


def test_a_case_just_under_a_second_keeps_its_tier(suite):
    (suite / LOG).parent.mkdir()
    with (suite / LOG).open("w") as log:
        for name in ("test_new", FIRST):
            print(json.dumps([f"{FILE}::{name}", 0.9]), file=log)
    assert run_pytest(suite, "--update-costs").returncode == 0
    assert read_costs(suite) == {f"{FILE}::{FIRST}": Cost(1, 0.9), f"{FILE}::{SECOND}": Cost(2, None)}


def test_an_update_from_some_files_is_refused(suite):
    assert run_pytest(suite, "--update-costs", FILE).returncode == pytest.ExitCode.USAGE_ERROR
    assert len(read_costs(suite)) == 4


def test_a_shard_that_never_runs_is_refused(suite):
    write_costs(suite, {f"{FILE}::{FIRST}": Cost(13, 5.0)})
    with pytest.raises(ValueError, match="13"):
        read_costs(suite)


def test_cases_are_spread_evenly_and_keep_their_shards_when_costs_change():
    before = assign_shards({f"test[{number}]": 10.0 for number in range(36)}, {})
    assert Counter(cost.shard for cost in before.values()) == dict.fromkeys(SHARDS, 3)
    after = assign_shards({f"test[{number}]": 1.0 + number for number in range(50)}, before)
    assert [case for case in before if after[case].shard != before[case].shard] == []

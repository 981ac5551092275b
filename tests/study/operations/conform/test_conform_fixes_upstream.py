"""The patches as Kafka's maintainers would judge them: by `git apply` and by Kafka's own tests.

Those tests take minutes to compile and run, so `make test-fixes` leaves them to `make test-thorough`.
"""

from __future__ import annotations

import functools
import subprocess
from types import SimpleNamespace

import kafka_tests
import pytest
from command_line import tidegauge
from kafka_sources import fixed_classes

from tidegauge.checker.study.operations.conform import against_model, fuzzing, run_files
from tidegauge.checker.study.operations.conform.crashes import search
from tidegauge.checker.study.operations.conform.fixes import patches, sources
from tidegauge.checker.study.operations.conform.jars import DEFAULT, kafka_jars
from tidegauge.model.errors import MissingError

pytestmark = pytest.mark.kafka

CONTROLLER, LOG = "org.apache.kafka.controller", "org.apache.kafka.storage.internals.log"
CLOSEST = [
    "kafka.cluster.PartitionTest",
    "kafka.server.AbstractFetcherThreadTest",
    *(f"org.apache.kafka.server.{name}Test" for name in ("replica.Replica", "FetchSession")),
    *(f"{CONTROLLER}.{name}Test" for name in ("ReplicationControlManager", "ConfigurationControlManager")),
    f"{CONTROLLER}.PartitionChangeBuilderTest",
]
FURTHER = [
    *(f"kafka.cluster.{name}Test" for name in ("AssignmentState", "PartitionLock")),
    *(f"kafka.server.{name}Test" for name in ("ReplicaManager", "ReplicaManagerConcurrency", "IsrExpiration")),
    *(f"kafka.server.{name}Test" for name in ("ReplicaAlterLogDirsThread", "ReplicaFetcherThread")),
    *(f"{CONTROLLER}.{name}Test" for name in ("QuorumController", "ClusterControlManager", "FeatureControlManager")),
    *(f"{LOG}.{name}Test" for name in ("UnifiedLog", "LogManager", "LocalLog", "LogSegment")),
]
ONLY_IN = {
    "4.3.1": [
        *(f"kafka.log.{name}Test" for name in ("LogLoader", "LogManager", "UnifiedLog")),
        "kafka.server.epoch.LeaderEpochFileCacheTest",
    ],
    "4.4.0": [f"{LOG}.LogLoaderTest"],
}


@pytest.fixture(scope="module", params=[DEFAULT, pytest.param("4.4.0", marks=pytest.mark.outside_ci)])
def kafka(request, tmp_path_factory):
    version, folder = request.param, tmp_path_factory.mktemp("fixes")
    fixes = patches.load([], version)
    try:
        jars = kafka_jars(version)
        read = functools.cache(functools.partial(sources.read, jars))
        texts = patches.apply_fixes(fixes, read)
    except MissingError as error:
        pytest.skip(str(error))
    ended = tidegauge("conform", "fixes", "--kafka", version, "-o", str(folder))
    assert ended.code == 0, ended.err
    return SimpleNamespace(fixes=fixes, jars=jars, read=read, texts=texts, folder=folder, classes=folder / "classes")


@pytest.fixture(scope="module")
def junit(kafka):
    """The folder of Kafka's test classes, with the regression tests that the fixes add."""
    return kafka_tests.compile_tests(kafka.folder / "tests", kafka.fixes, kafka.jars)


def run_regression_tests(folder, kafka, first, fixes):
    tests = set().union(*map(kafka_tests.regression_tests, fixes))
    results = kafka_tests.run(folder, kafka.jars, first, {of for of, _ in tests}, {name for _, name in tests})
    assert results.keys() == tests
    return kafka_tests.failures(results)


@pytest.mark.required("4.3.1")
def test_the_patches_apply_alone_and_together(kafka, tmp_path):
    def applied(fixes):
        for file in kafka.texts:
            (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / file).write_text(kafka.read(file), encoding="utf-8")
        for fix in fixes:
            command = ["git", "apply", "--whitespace=error", kafka.folder / f"{fix.name}.patch"]
            subprocess.run(command, cwd=tmp_path, check=True)
        return {file: (tmp_path / file).read_text(encoding="utf-8") for file in kafka.texts}

    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    for fix in kafka.fixes:
        assert patches.apply_fixes([fix], kafka.read).items() <= applied([fix]).items()
    # Each pair of patches meets in both orders.
    assert applied(kafka.fixes) == applied(reversed(kafka.fixes)) == kafka.texts


@pytest.mark.outside_ci
def test_each_regression_test_fails_on_the_release_and_passes_with_the_fixes(kafka, junit, tmp_path):
    failures = run_regression_tests(tmp_path / "released", kafka, [junit], kafka.fixes)
    assert failures.keys() == set().union(*map(kafka_tests.regression_tests, kafka.fixes))
    assert all(text.startswith("org.opentest4j.Assertion") or "is not assigned" in text for text in failures.values())
    assert run_regression_tests(tmp_path / "patched", kafka, [junit, kafka.classes], kafka.fixes) == {}


@pytest.mark.outside_ci
@pytest.mark.parametrize("depth", [4, 6])
def test_with_the_fixes_a_crash_leaves_only_a_stale_high_watermark(depth, kafka):
    with search.storage(kafka.jars.name, kafka.folder) as ask:
        found = search.enumerate_crashes(ask, depth)
        (interrupted,) = ask([{"operations": ["append", "roll", "append", "roll", "append", "truncate 0"]}])
    assert ({each["kind"] for each in found.breaches.values()}, interrupted["breaches"]) == ({"high-watermark"}, {})


@pytest.mark.outside_ci
def test_with_the_fixes_careful_walks_end_with_a_write(kafka):
    with fuzzing.cluster(kafka.jars.name, kafka.folder) as ask:
        walks = ask([{"do": "record-walk", "seed": 0, "number": n, "left_out": [], "careful": True} for n in range(60)])
        topics = ask([{"do": "topic-walk", "seed": 0, "number": n} for n in range(200)])
    runs = list(map(run_files.parse_replay, walks))
    assert ({run.recovery for run in runs}, {walk["violation"] for walk in topics}) == ({"caught-up"}, {None})
    assert sum(against_model.Outcome(run, len(run.steps)).is_at_risk for run in runs) >= len(runs) / 3


@pytest.mark.parametrize("group", ["closest", "further"])
@pytest.mark.outside_ci
def test_kafkas_tests_pass_with_the_fixes(group, kafka, junit, tmp_path, record_property):
    patched = [junit, kafka.classes]
    classes = CLOSEST if group == "closest" else [*FURTHER, *ONLY_IN[kafka.jars.name]]
    results = kafka_tests.run(tmp_path / "patched", kafka.jars, patched, classes)
    record_property("cases", sum(map(len, results.values())))
    assert {of for of, _ in results} == set(classes)
    for of, name in kafka_tests.failures(results):  # some have sessions of 300 ms, which a busy machine misses
        again = kafka_tests.run(tmp_path / f"{of}.{name}", kafka.jars, patched, [of], [name])
        assert (again.keys(), kafka_tests.failures(again)) == ({(of, name)}, {})


@pytest.mark.parametrize("name", patches.NAMES)
@pytest.mark.outside_ci
def test_each_fix_alone_passes_its_regression_tests(name, kafka, junit, tmp_path):
    classes = fixed_classes(tmp_path, [name], kafka.jars.name)
    fixes = patches.load([name], kafka.jars.name)
    assert run_regression_tests(tmp_path / "run", kafka, [junit, classes], fixes) == {}

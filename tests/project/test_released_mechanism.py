"""A mechanism written for a release, which uses its every hook and call of `Model`, gives the same results."""

import json
import sys
import tarfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.model.kafka.hooks import HOOKS
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.protocol import assemble

RECORDS = ROOT / "tests/data/releases"
METHODS = {
    *("variables", "controller_variables", "replica_variables", "state", "add", "get", "replace"),
    *("before", "after", "on", "provide", "rule", "final", "override", "wrap", "chosen"),
}


@pytest.fixture(autouse=True, params=["4490167", "2d996a79"])
def record(request, elsewhere, monkeypatch):  # noqa: ARG001
    for release in dict.fromkeys(["4490167", request.param]):  # the later has only what changed
        with tarfile.open(RECORDS / release / "files.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "data_filter", None)
            archive.extractall(members=[each for each in archive if each.name.startswith("mechanism/")])
    monkeypatch.chdir("mechanism")


def stored(name):
    return json.loads(Path(name).read_bytes())


def test_it_uses_every_hook_and_call_of_the_release(monkeypatch):
    spec, calls = load_spec("spec.toml"), []

    def watched(name, method):
        def call(model, *arguments, **keywords):
            if Path(sys._getframe(1).f_code.co_filename).name == "mechanism.py":
                calls.append((name, arguments))
            return method(model, *arguments, **keywords)

        return call

    for name in METHODS:
        monkeypatch.setattr(Model, name, watched(name, getattr(Model, name)))
    assemble(spec.variant, spec.bounds, mechanisms=["mechanism.py"])
    assert {name for name, _ in calls} == METHODS
    assert [arguments[0] for name, arguments in calls if name == "on"] == list(stored("hooks.json"))
    # Only the hook's handler can make its witness true.
    reached = {name for name, steps in stored("result.json")["witnesses"].items() if steps is not None}
    assert reached == {"Ran" + hook.title().replace("_", "") for hook in stored("hooks.json")}


def test_hooks_keep_their_arguments():
    assert {hook: list(HOOKS[hook]) for hook in stored("hooks.json")} == stored("hooks.json")


def results(document):
    counts = [document["explored"][key] for key in ("distinct", "generated", "depth", "complete")]
    verdicts = {name: (each["verdict"], each["steps"]) for name, each in document["invariants"].items()}
    return counts, verdicts, document["witnesses"]


@pytest.mark.slow
def test_it_gives_the_counts_and_verdicts_of_the_release():
    ended = tidegauge("check", "spec.toml", "--workers", "1", "--no-reductions", "--json", "-")
    assert results(json.loads(ended.out)) == results(stored("result.json"))


@pytest.mark.slow("4490167")
def test_its_counterexample_replays():
    assert tidegauge("replay", "spec-DiskIsNeverReplaced.json", "--spec", "spec.toml").code == 0

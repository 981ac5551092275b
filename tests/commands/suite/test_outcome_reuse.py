"""The gate reuses a finished outcome only if it is about the same files, and answers all that a gate asks."""

import json
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite.result_cache import StoredOutcome, keep, recalled
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.options import AUTO, DEFAULTS, QUICK, SEARCH
from tidegauge.checker.spec import load_spec
from tidegauge.model.internal.seen import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

POLICY = "from tidegauge.model.kafka.truncation.policies.kip_279 import cut\n"
MECHANISM = """
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.language import require
def install(model):
    def leads(state, leader):
        require(state.replicas[leader].log.length == 0)
        if model.bounds.log_size > 1:
            {}
    model.on("become_leader", leads)
"""
BASE = 'extends = "strong/policy-kip-279"\nfeatures = { truncation = "kip-101" }\n'
SPEC = """
extends = "base.toml"
mechanisms = ["own.py"]
invariants = ["Agreement"]
reachable = []
progress = []
method = "auto"
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }
features = { truncation = "policy.py" }
expect.Agreement = "holds"
"""
PROVED = replace(
    unfinished((), Stopped.SETTLED), invariants=(InvariantOutcome("Agreement", Verdict.HOLDS),), method=AUTO
)
VIOLATED = replace(PROVED, invariants=(InvariantOutcome("Agreement", Verdict.VIOLATED, counted=3),))
COMPLETE = replace(VIOLATED, explored=replace(PROVED.explored, stopped=None, generated=1), method=SEARCH)
SAMPLED = replace(COMPLETE, invariants=(replace(VIOLATED.invariants[0], method=QUICK),))


def project(code="pass"):
    files = {"policy.py": POLICY, "other.py": POLICY, "own.py": MECHANISM.format(code), "base.toml": BASE}
    for name, text in (files | {"own.toml": SPEC}).items():
        Path(name).write_text(text)


def edit(name, old, new):
    text = Path(name).read_text()
    assert old in text
    Path(name).write_text(text.replace(old, new, 1))


def checked(outcome=PROVED, by_gate=False):
    """As a check does that stages a longer log too."""
    with snapshot():
        (spec := load_spec("own.toml")).changed({"log_size": 2}).protocol()
        keep(spec, DEFAULTS, outcome, StoredOutcome(outcome) if by_gate else None)


def is_reused(options=DEFAULTS):
    return recalled(load_spec("own.toml"), options) is not None


def test_a_spec_is_known_by_its_file_under_any_name():
    project()
    checked()
    assert recalled(replace(load_spec("own.toml"), name="folder/own"), DEFAULTS)
    shutil.copy("own.toml", "twin.toml")
    assert not recalled(replace(load_spec("twin.toml"), name="own"), DEFAULTS)


@pytest.mark.slow
def test_a_gate_judges_the_outcome_of_a_check_by_todays_declarations():
    def gated(*more):
        (found,) = json.loads(tidegauge("gate", "own.toml", "--json", "-", *more).out)["specs"]
        return found["cached"], [(each["kind"], each["name"]) for each in (*found["findings"], *found["notices"])]

    project()
    edit("own.toml", "\n", "restricts = []\n")
    assert tidegauge("check", "own.toml").code == 1
    before = gated()
    edit("own.toml", "restricts = []", 'restricts = ["become_leader"]')
    after = gated()
    assert (before[0], after) == (True, (True, gated("--no-cache")[1]))
    assert before[1] != after[1]
    edit("own.toml", '"holds"', "{ violated = 3 }")
    assert gated() == (True, [("unexpectedly holding", "Agreement"), *after[1][1:]])


@pytest.mark.parametrize(
    "change",
    [
        pytest.param(("policy.py", "\n", "\n_LIMIT = 5\n"), id="policy"),
        pytest.param(("own.py", "pass", "pass  # saved"), id="mechanism"),
        pytest.param(("base.toml", "kip-101", "kip-279"), id="base"),
        pytest.param(("own.toml", "epochs = 2", "epochs = 3"), id="bounds"),
        pytest.param(("own.toml", '["Agreement"]', '["Agreement", "Durability"]'), id="properties"),
        pytest.param(("own.toml", "\n", 'title = "Other"\n'), id="title"),
        pytest.param(("own.toml", "\n", "restricts = []\n"), id="restricts"),
        pytest.param(("own.toml", '"holds"', '{ violated_by = ["write(leader=a)"] }'), id="run"),
    ],
)
def test_an_edit_that_a_gate_must_not_overlook(change):
    project()
    checked()
    assert is_reused()
    edit(*change)
    assert not is_reused()


@pytest.mark.parametrize(
    ("outcome", "change"),
    [
        pytest.param(PROVED, ("\n", 'never_enabled = ["write"]\n'), id="claim"),
        pytest.param(PROVED, ('"holds"', "{ violated = 3 }"), id="expects-violation"),
        pytest.param(
            COMPLETE, ('method = "auto"', 'gate.counts = "exact"\nexpect.counts.depth = 3'), id="exact-counts"
        ),
        pytest.param(replace(PROVED, explored=COMPLETE.explored), ('expect.Agreement = "holds"', ""), id="searched"),
        pytest.param(VIOLATED, (), id="violated"),
        pytest.param(SAMPLED, (), id="quick"),
        pytest.param(replace(COMPLETE, invariants=(InvariantOutcome("A", Verdict.INCONCLUSIVE),)), (), id="stopped"),
        pytest.param(replace(PROVED, _unseen=("write",)), (), id="unseen"),
        pytest.param(replace(PROVED, _account=Account(learned=1)), (), id="learned"),
    ],
)
def test_a_check_that_leaves_work_to_the_gate(outcome, change):
    project()
    edit("own.toml", *(change or ("", "")))
    checked(outcome)
    assert not is_reused()


def test_a_complete_search_serves_any_expectation_but_only_its_options():
    project()
    checked(COMPLETE)
    edit("own.toml", '"holds"', "{ violated = 3 }")
    options = [replace(DEFAULTS, **each) for each in ({"_needs_lengths": True}, {"max_states": 5}, {"cache": False})]
    assert [*map(is_reused, options)] == [True, False, False]


def test_an_outcome_serves_only_the_method_that_was_asked_for():
    project()
    quick, search = (replace(DEFAULTS, method=method) for method in (QUICK, SEARCH))
    with snapshot():
        keep(load_spec("own.toml"), quick, PROVED)
    assert is_reused(quick)
    assert not is_reused(search)


def test_a_trace_that_may_be_long_serves_only_the_gate_that_found_it():
    project()
    checked(SAMPLED, by_gate=True)
    assert [is_reused(), is_reused(replace(DEFAULTS, _needs_lengths=True))] == [True, False]
    edit("own.toml", '"holds"', "{ violated = 3 }")
    assert not is_reused()


def test_idle_actions_become_a_claim_when_they_are_copied():
    project()
    checked()
    idle, (first, *rest) = load_spec("own.toml").never_enabled, SPEC.splitlines(keepends=True)
    Path("own.toml").write_text("".join((first, *rest, f"never_enabled = {json.dumps(idle)}")))
    assert (bool(idle), is_reused()) == (True, False)


def test_a_bounded_verdict_is_not_one_with_open_bounds():
    project()
    checked()
    assert recalled(replace(load_spec("own.toml"), _is_unsized=True), DEFAULTS) is None


def test_a_result_stays_in_its_directory(monkeypatch):
    """The findings name files, and a policy's path is relative to it."""
    project()
    checked()
    shutil.copytree(".", "copy", ignore=shutil.ignore_patterns("copy"))
    monkeypatch.chdir("copy")
    assert not is_reused()


@pytest.mark.parametrize(
    "code",
    [
        pytest.param("load_policy('other.p' + 'y')", id="computed"),
        pytest.param("_ = lambda: load_policy('other.py')", id="named"),
        pytest.param("_ = lambda path: path.read_text()", id="read"),
    ],
)
def test_code_that_reads_files_by_itself_is_always_checked(code):
    project(code)
    load_spec("own.toml").changed({"log_size": 2}).protocol()  # so that the check gets it from memory
    checked()
    assert not is_reused()

"""The search for a proof of recovery is cut short only in a check that is unlikely to pass."""

import json

import pytest
from command_line import own_cache, tidegauge
from schedule import instead_of, with_budgets
from typed_edits import project, redesign

from tidegauge.checker.decide.ahead import prove_recovery
from tidegauge.checker.methods.recovery import try_earlier_proofs
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere", "needs_a_long_search")

FILE = "mine/machine.py"
ONE_SIZE = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 1, losses = 1 }"


@pytest.fixture
def needs_a_long_search(tmp_path, monkeypatch):
    """No earlier sketch serves, and no brief search finds one."""
    own_cache(tmp_path, monkeypatch)
    instead_of(monkeypatch, try_earlier_proofs, lambda _: None)
    with_budgets(monkeypatch, BRIEF_RECOVERY_PROOF=1)


def verdicts(*options):
    ended = tidegauge("check", FILE, "--workers=1", "--json=-", *options)
    return {name: each["verdict"] for name, each in json.loads(ended.out)["invariants"].items()}


@pytest.mark.slow
def test_a_proved_machine_has_the_whole_budget():
    project("", spec=ONE_SIZE)
    assert verdicts()["Recoverability"] == "holds"


@pytest.mark.slow
def test_a_machine_that_lacks_a_lemma_has_it_only_on_request(monkeypatch):
    with_budgets(monkeypatch, BRIEF_GUESSING=0, FULL_GUESSING=0, FIRST_WALKS=0)
    with_budgets(monkeypatch, FIRST_LEARNING=0, SECOND_LEARNING=0, THIRD_LEARNING=0, LAST_LEARNING=0)
    with_budgets(monkeypatch, SHORT_SEARCH_STATES=100, TRIAL_BFS=100, LAST_SEARCH=100, MAX_AFFORDABLE_BFS=0)
    with_budgets(monkeypatch, FIRST_SAMPLE=100, SHORT_SAMPLE=100, LONG_SAMPLE=100, MAX_SAMPLE=100)
    project("", redesign("right-joinable"), ONE_SIZE)
    found = verdicts()
    assert found["Durability"] == "inconclusive"
    assert found["Recoverability"] == "inconclusive"
    assert verdicts("--invariant=Recoverability") == {"Recoverability": "holds"}


@pytest.mark.slow
def test_a_second_worker_leaves_a_long_search_to_the_first():
    assert prove_recovery(load_spec(project("", spec=ONE_SIZE)), Options(workers=1)) is None

"""Which outcomes of a machine a gate stores and reuses. The outcomes are made up, so that no check has to run."""

from dataclasses import replace
from pathlib import Path

import pytest
from typed_edits import net, project

from tidegauge.checker.base import cache
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite import cache_keys
from tidegauge.checker.commands.suite.result_cache import StoredOutcome, keep, recall_pass, recalled
from tidegauge.checker.commands.suite.verdict import conclude_design
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.options import AUTO, DEFAULTS
from tidegauge.checker.spec import load_spec
from tidegauge.model.internal.seen import snapshot

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.required]

TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 1, crashes = 0, losses = 0 }"
CLASSES = """
class Hello(Struct):
    sender: Replica
    receiver: Replica

class Bye(Struct):
    sender: Replica
    receiver: Replica
"""
STOPPED = replace(unfinished(["Durability"], Stopped.TIME_LIMIT), _code_findings=Findings(()))
PROVED = replace(
    unfinished((), Stopped.SETTLED),
    invariants=(InvariantOutcome("Durability", Verdict.HOLDS),),
    method=AUTO,
    _code_findings=Findings(()),
)


def load(reliable):
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\n{TINY}\nreliable = {reliable}\n')
    return load_spec("mine/machine.toml")


def keep_from_gate(outcome, reliable="[]"):
    with snapshot():
        keep(load(reliable), DEFAULTS, outcome, StoredOutcome(outcome))


def is_reused(reliable="[]"):
    return recalled(load(reliable), DEFAULTS) is not None


def test_a_gate_that_a_limit_has_stopped_is_repeated():
    project("")
    keep_from_gate(STOPPED)
    assert not is_reused()
    keep_from_gate(PROVED)
    assert is_reused()


def test_recovery_from_the_loss_of_one_kind_of_message_covers_no_other_kind():
    project("", net(CLASSES, "Messages(hello=Hello, bye=Bye)"))
    keep_from_gate(PROVED, reliable='["bye"]')
    assert is_reused('["bye"]')
    assert is_reused('["hello", "bye"]')
    assert not is_reused('["hello"]')
    assert not is_reused("[]")


def test_a_check_reuses_the_pass_of_a_gate_without_the_actions_that_the_spec_expects_to_be_idle():
    project("")
    keep_from_gate(replace(PROVED, never_enabled=("fetch_out_of_range", "write")))
    spec = load("[]")
    assert conclude_design(spec, recall_pass(spec, DEFAULTS), DEFAULTS).outcome.never_enabled == ("write",)


@pytest.mark.parametrize("upgraded", ["nothing", "source", "solver"])
def test_a_pass_is_not_stored_if_the_installed_code_has_changed_meanwhile(upgraded, monkeypatch):
    project("")
    cache_keys.is_upgraded()
    if upgraded == "source":
        monkeypatch.setattr(cache._hash_all_sources, "__wrapped__", lambda: {"checker/run.py": "new"})
    if upgraded == "solver":
        monkeypatch.setattr(cache.version_of, "__wrapped__", lambda _: "99")
    keep_from_gate(PROVED)
    assert is_reused() is (upgraded == "nothing")

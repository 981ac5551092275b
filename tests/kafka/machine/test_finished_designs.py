"""A right design with messages reaches a green gate, and an unfinished one is told what stands in its way."""

import json
import tomllib
from pathlib import Path

import pytest
from command_line import tidegauge
from corpus import describe_design
from harmless_edits import by_broker
from schedule import logged_rows
from typed_edits import SMALL, project, redesign

from tidegauge.checker.spec import load_spec
from tidegauge.model.language.recovery import recovery_of

pytestmark = pytest.mark.usefixtures("elsewhere")

WITH_MESSAGES = (
    *("unchecked-report-fix", "pipelined-appends-fix", "idle-watermark-sync-fix", "authority-to-fail-fix"),
    *("timed-handover", "waiting-handover", "fetch-sessions-fix"),
)
SPECS = {name: tomllib.loads(describe_design(name).get("spec", "")) for name in WITH_MESSAGES}
DECLARATIONS = {name: spec.get("restricts", []) for name, spec in SPECS.items()}


@pytest.mark.outside_ci(except_for=["timed-handover", "fetch-sessions-fix"])
@pytest.mark.slow
@pytest.mark.parametrize("name", DECLARATIONS)
def test_a_right_design_needs_one_check_and_its_declarations(name, monkeypatch):
    project("", redesign(name))
    spec = Path("mine/machine.toml")
    template = spec.read_text()
    shortcuts = [declaration for declaration in DECLARATIONS[name] if declaration.startswith("shortcut:")]
    spec.write_text(template.replace("restricts = []", f"restricts = {json.dumps(shortcuts)}"))
    monkeypatch.setenv("TIDEGAUGE_DEBUG", "1")
    checked = tidegauge("check", "mine", "--workers=1")
    assert checked.code == (0 if shortcuts == DECLARATIONS[name] else 1)
    for invariant in ("Durability", "Agreement"):
        assert f"{invariant} holds, proved for all sizes" in checked.unwrapped
    before_verdict, _, _ = checked.err.partition("Recoverability is proved")
    assert {row[0] for row in logged_rows(before_verdict)}.isdisjoint(["other clusters", "without shortcuts"])
    accepted = SPECS[name].get("within_bounds", [])
    declarations = f"restricts = {json.dumps(DECLARATIONS[name])}\nwithin_bounds = {json.dumps(accepted)}"
    spec.write_text(template.replace("restricts = []", declarations))
    gated = tidegauge("gate", "mine", "--json=-")
    assert gated.code == 0
    assert json.loads(gated.out)["specs"][0]["cached"]


@pytest.mark.slow
def test_a_session_that_is_never_opened_again_is_a_stall():
    project("", redesign("fetch-sessions-bug"))
    assert tidegauge("check", "mine", "--invariant=Recoverability", "--workers=1").code == 1


@pytest.mark.slow
def test_a_late_request_to_stop_is_proved_harmless():
    project("", redesign("late-stop-replica-proved"))
    assert tidegauge("certify", "mine", "--all-sizes", "--workers=1").code == 0


@pytest.mark.slow
def test_an_election_takes_no_spare_epochs_for_shrinking_the_isr():
    spec = load_spec(project("", redesign("timed-handover"), SMALL)).changed(invariants=["Recoverability"])
    assert dict(recovery_of(spec.protocol()).spare) == {"epochs": 3}


@pytest.mark.slow
def test_code_without_a_symbolic_form_is_named_before_any_verdict():
    machine = project("", by_broker("require(own.up, len(own.log) % 2 == 1)", "truncate(own, 0)"))
    line = machine.read_text().partition("% 2")[0].count("\n") + 1
    first_result = tidegauge("check", "mine", "--workers=1").err.split("So far")[1]
    assert f"machine.py:{line}:" in first_result


@pytest.mark.slow
def test_a_review_begins_with_a_false_lemma_and_not_with_a_domain():
    project("", by_broker("require(own.leader is not None, own.leader != replica)", "own.leader_epoch = None"), SMALL)
    claims = json.loads(tidegauge("lemmas", "mine", "--workers=1", "--json=-").out)["claims"]
    assert claims[0]["status"] == "false"
    assert "every value is in its domain" in [claim["name"] for claim in claims]
    assert not any(claim["own"] for claim in claims)

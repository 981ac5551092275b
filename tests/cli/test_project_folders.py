"""A project's folder stands for its spec or its last counterexample, and its reports say each thing once."""

import shutil
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker.base.verdict import ReasonKind, Stopped, blame_stop
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.report.advice import advise_next_step
from tidegauge.checker.report.error_stream import quote_source
from tidegauge.checker.report.headline import explain_inconclusive
from tidegauge.model.errors import SourceLocation

pytestmark = pytest.mark.usefixtures("elsewhere")

COUNTER = """\
from tidegauge.model.language import Range, action, invariant, protocol, require

def counter():
    @action
    def count(state):
        require(state.x < LIMIT)
        state.x = state.x + 1

    @invariant
    def low(state):
        return state.x < 5

    return protocol("counter", variables={"x": Range(0, 9)}, actions=[count], invariants=[low])
"""
SPEC = 'title = "Counts"\nprotocol = "counter.py:counter"\ninvariants = ["Low"]\n[expect]\nLow = "holds"\n'


def write_project(limit):
    Path("ours").mkdir(exist_ok=True)
    Path("ours/counter.py").write_text(COUNTER.replace("LIMIT", str(limit)), encoding="utf-8")
    Path("ours/counter.toml").write_text(SPEC, encoding="utf-8")


def test_a_folder_stands_for_its_spec_and_then_for_its_counterexample():
    write_project(6)
    assert tidegauge("explain", "ours").code == 2
    assert tidegauge("check", "ours").code == 1
    for command in ("explain", "replay"):
        assert tidegauge(command, "ours").code == 0
    for command in ("show", "prove", "certify", "lemmas", "compare"):
        assert tidegauge(command, "ours").code == tidegauge(command, "ours/counter.toml").code


def test_the_explorer_opens_the_last_counterexample_only_while_it_applies(monkeypatch):
    lengths = []
    monkeypatch.setattr(
        "tidegauge.checker.cli.explore._run_in_terminal", lambda _, walk: lengths.append(len(walk.steps))
    )
    write_project(6)
    tidegauge("check", "ours")
    for limit in (6, 4):
        write_project(limit)
        tidegauge("explore", "ours", "--terminal")
    assert lengths == [5, 0]


def test_of_several_specs_only_the_one_with_the_name_of_the_folder_is_chosen():
    write_project(4)
    Path("ours/other.toml").write_text(SPEC, encoding="utf-8")
    assert tidegauge("check", "ours").code == 2
    Path("ours/other.toml").rename("ours/ours.toml")
    ended = tidegauge("check", "ours")
    assert ended.code == 0
    assert "ours/ours.toml" in ended.err


def test_the_gate_prints_a_verdict_as_check_does():
    write_project(4)
    (verdict,) = (line for line in tidegauge("check", "ours").out.splitlines() if line.startswith("  Low"))
    assert verdict in tidegauge("gate", "ours", "--workers=1").out.splitlines()


@pytest.mark.slow("gate")
@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_limit_is_named_once_with_its_flag(command):
    write_project(4)
    ended = tidegauge(command, "ours", "--max-states=2", "--no-cache", "--workers=1")
    assert ended.code == 3
    assert ended.unwrapped.count(Stopped.MAX_STATES.text) == ended.out.count("--max-states") == 1


def test_a_limit_that_ends_several_parts_is_named_once():
    limit = Stopped.TIME_LIMIT
    outcome = unfinished((), limit)
    for gap in ("Loading slow.py:3 did not finish", "Larger sizes are open"):
        outcome = outcome.with_reason(blame_stop(ReasonKind.REQUEST, gap, limit))
    text = explain_inconclusive(outcome)
    assert [text.count(part) for part in ("time limit", "slow.py:3", "Larger sizes")] == [1, 1, 1]


@pytest.mark.parametrize("command", ["check", "gate"])
def test_an_error_quotes_its_line(command):
    write_project("misspelt")
    ended = tidegauge(command, "ours", "--workers=1")
    assert ended.code == 2
    assert "6 | require(state.x < misspelt)" in ended.out + ended.err


def test_a_quotation_has_no_control_character_and_no_setting_of_a_broker():
    for name in ("machine.py", "server.properties"):
        Path(name).write_text("password=\x1b[2J" + "x" * 1000, encoding="utf-8")
    assert quote_source(SourceLocation("server.properties", 1)) == ""
    quotation = quote_source(SourceLocation("machine.py", 1))
    assert quotation.isprintable()
    assert 0 < len(quotation) < 130


def test_an_empty_machine_is_called_empty():
    Path("machine.py").touch()
    assert "empty" in tidegauge("check", "machine.py").err


def test_a_folder_stands_for_the_trace_of_a_later_gate():
    write_project(6)
    tidegauge("check", "ours")
    Path("ours/counter.py").write_text(COUNTER.replace("LIMIT", "6").replace("+ 1", "+ 2"), encoding="utf-8")
    assert tidegauge("replay", "ours").code != 0
    assert tidegauge("gate", "ours", "--workers=1").code == 1
    assert "3 steps" in tidegauge("replay", "ours").unwrapped


def test_a_machine_that_the_spec_of_a_folder_leaves_out_is_named():
    write_project(4)
    Path("ours/machine.py").write_text('__original__ = "small 1"\n', encoding="utf-8")
    assert "ours/machine.py" in tidegauge("check", "ours").err


@pytest.mark.parametrize("command", ["check", "gate"])
def test_settings_that_are_mistaken_for_a_spec_are_not_quoted(command):
    Path("client.toml").write_text('password = "swordfish"\nprotocol = "SASL_SSL"\n', encoding="utf-8")
    ended = tidegauge(command, ".", "--workers=1")
    assert ended.code == 2
    assert "swordfish" not in ended.out + ended.err


@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_model_in_which_nothing_happens_gets_a_next_step(command):
    write_project(0)
    assert tidegauge(command, "ours", "--workers=1").unwrapped.count("tidegauge explore") == 1


def test_a_check_that_leaves_larger_sizes_open_suggests_a_bound():
    assert "--epochs" in advise_next_step(unfinished(("Low",), Stopped.SOME_SIZES))


@pytest.mark.parametrize("command", ["check", "show", "prove", "certify", "lemmas"])
def test_only_inside_a_project_may_its_name_be_left_out(command, monkeypatch):
    write_project(4)
    assert tidegauge(command).code == 2
    monkeypatch.chdir("ours")
    assert tidegauge(command).code == 0


@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_trace_is_found_from_inside_its_project_and_from_no_other(command, monkeypatch):
    write_project(6)
    shutil.copytree("ours", "theirs")
    assert tidegauge(command, "ours", "--workers=1").code == 1
    for folder, code in (("ours", 0), ("../theirs", 2)):
        monkeypatch.chdir(folder)
        assert tidegauge("replay").code == code


def test_a_trace_that_was_stored_inside_a_project_is_found_from_outside(monkeypatch):
    write_project(6)
    monkeypatch.chdir("ours")
    assert tidegauge("check").code == 1
    monkeypatch.chdir("..")
    assert tidegauge("replay", "ours").code == 0


def test_a_bare_gate_points_to_the_project_before_it_loads_the_shipped_specs(monkeypatch):
    def interrupt(candidates, *_, **__):
        assert len(candidates) > 1
        raise KeyboardInterrupt

    monkeypatch.setattr("tidegauge.checker.cli.gate.load_all", interrupt)
    write_project(4)
    assert "gate ." not in tidegauge("gate").err
    monkeypatch.chdir("ours")
    ended = tidegauge("gate")
    assert (ended.code, "gate ." in ended.err) == (3, True)

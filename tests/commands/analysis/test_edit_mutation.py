"""`tidegauge mutate` on a machine, which mutates only what the edit adds."""

import ast
import json
import shutil
from pathlib import Path

import pytest
from command_line import schema, tidegauge

from tidegauge.checker.commands.analysis import edit_mutation
from tidegauge.checker.commands.analysis.source_mutants import generate_mutants
from tidegauge.checker.core.result.mutants import Change
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

COMMIT = "    require(own.leader == leader, len(own.isr) >= min_insync, offset < len(own.log))\n"
FIELD = ("    proposal: Proposal\n", "    proposal: Proposal\n    busy: bool\n")
#: Each commit makes the leader busy, so that it can commit again only after `rest`.
RESTING = (
    FIELD,
    (COMMIT, f"{COMMIT}    require(not own.busy)\n    own.busy = True\n"),
    (
        "actions = [\n",
        (
            '@action(by=Broker, fair="weak")\ndef rest(state: State, leader: Replica) -> None:\n'
            "    state.replicas[leader].busy = False\n\n\nactions = [\n    rest,\n"
        ),
    ),
)


def edit_machine(*edits):
    tidegauge("new", "mine")
    path = Path("mine/machine.py")
    text = path.read_text("utf-8")
    for old, new in edits:
        assert text.count(old) == 1
        text = text.replace(old, new)
    path.write_text(text, "utf-8")
    return load_spec("mine/machine.toml")


def mutate(*arguments):
    ended = tidegauge("mutate", *arguments, "--json", "-")
    assert ended.code == 0, ended.err
    document = json.loads(ended.out)
    schema("result").validate(document)
    return document["mutants"]


def test_an_unedited_machine_has_no_mutant_and_so_no_table():
    assert not [*generate_mutants(edit_machine())]
    assert tidegauge("mutate", "mine").code == 2


def test_an_unedited_action_still_gets_complete_searches():
    edit_machine()
    bounds = ("--replicas=2", "--log-size=1", "--records=1", "--epochs=1", "--crashes=0", "--losses=0")
    ended = tidegauge("mutate", "mine", "--action=write", "--invariant=Durability", *bounds, "--json", "-")
    assert ended.code == 1
    assert json.loads(ended.out)["unexplained"]


def test_several_machines_still_get_complete_searches():
    edit_machine(*RESTING)
    shutil.copytree("mine", "other")
    with Path("other/machine.toml").open("a", encoding="utf-8") as file:
        file.write("bounds = { min_insync = 1 }\n")
    bounds = ("--replicas=2", "--log-size=1", "--records=1", "--epochs=1", "--crashes=0", "--losses=0")
    ended = tidegauge("mutate", "mine", "other", "--action=rest", "--invariant=Durability", *bounds, "--json", "-")
    assert ended.code == 1
    assert json.loads(ended.out)["unexplained"]


def test_only_what_the_edit_adds_to_a_step_is_mutated():
    helpers = (
        "def is_ready(own: Broker) -> bool:\n    return own.high_watermark < 2\n\n\n"
        "@invariant\ndef is_calm(state: State) -> bool:\n    return len(state.quorum.isr) < 9\n\n\nactions = [\n"
    )
    spec = edit_machine(
        FIELD,
        (COMMIT, COMMIT.replace("))\n", '), "é" != "" and is_ready(own))\n    own.busy = True\n')),
        ('"positions", "proposal")', '"positions", "proposal", "busy")'),
        ("actions = [\n", helpers),
        ("[durability, agreement]", "[durability, agreement, is_calm]"),
    )
    mutants = dict(generate_mutants(spec))
    assert [(mutant.action, mutant.change) for mutant in mutants] == [
        ("advance_high_watermark", Change.DROPPED),
        ("advance_high_watermark", Change.DROPPED),
        ("advance_high_watermark", Change.FORGOTTEN),
        ("enter_epoch", Change.FORGOTTEN),
        ("is_ready", Change.DROPPED),
        ("is_ready", Change.LOOSENED),
    ]
    design_lines = Path("mine/machine.py").read_text("utf-8").splitlines()
    for mutant, text in mutants.items():
        ast.parse(text)
        pairs = enumerate(zip(design_lines, text.splitlines(), strict=True), start=1)
        assert [number for number, (old, new) in pairs if old != new] == [mutant.place.line]


def test_a_late_response_needs_the_test_of_the_epoch(monkeypatch):
    def select_test_of_epoch(spec):
        return (pair for pair in generate_mutants(spec) if pair[0].shown.startswith("`is_current`"))

    monkeypatch.setattr(edit_mutation, "generate_mutants", select_test_of_epoch)
    (mutant,) = mutate("examples/late-fetch-response", "--action", "take_response")
    assert mutant["finding"] == "caught"
    assert json.loads(Path(mutant["trace"]).read_bytes())["invariant"] in ("Durability", "Agreement")
    assert tidegauge("explain", mutant["trace"], "--spec", mutant["file"]).code == 0


def test_a_stuck_state_refutes_a_mutant_and_no_mutant_is_called_a_survivor(monkeypatch):
    spec = edit_machine((COMMIT, f"{COMMIT}    require(own.truncating or offset >= 0)\n"))
    monkeypatch.chdir("mine")
    mutants = mutate(".")
    assert [mutant["finding"] for mutant in mutants] == ["undecided", "undecided", "caught"]
    assert json.loads(Path(mutants[-1]["trace"]).read_bytes())["invariant"] == "Recoverability"
    assert tidegauge("explain", mutants[-1]["trace"], "--spec", mutants[-1]["file"]).code == 0
    # The copies are no specs of the project.
    assert len(json.loads(tidegauge("gate", ".", "--time-limit", "1s", "--json", "-").out)["specs"]) == 1
    monkeypatch.chdir("..")
    assert edit_mutation.recall_table(spec, DEFAULTS)


def test_a_mutant_that_cannot_be_loaded_is_not_refuted():
    edit_machine(*RESTING)
    (mutant,) = mutate("mine", "--action", "rest")  # a fair action must change the state
    assert mutant["finding"] == "undecided"
    assert edit_mutation.NONE_FOUND not in mutant["how"]


def shrink_bounds():
    spec = Path("mine/machine.toml")
    bounds = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2\ncrashes = 0\nlosses = 0\n"
    spec.write_text(f"progress = []\n{spec.read_text('utf-8')}{bounds}", "utf-8")


def test_a_mutant_that_meets_a_model_error_has_its_line():
    read = "    own.busy = own.log[0].epoch == 0"
    guard = "    own = state.replicas[replica]\n    require(len(own.log) > 0)"
    note = f"@action(by=Broker)\ndef note(state: State, replica: Replica) -> None:\n{guard}\n{read}\n\n\n"
    edit_machine(FIELD, ("actions = [\n", f"{note}actions = [\n    note,\n"))
    shrink_bounds()
    line = Path("mine/machine.py").read_text("utf-8").splitlines().index(read) + 1
    assert f"machine.py:{line}" in mutate("mine")[0]["how"]


def test_the_table_names_the_flag_with_which_a_survivor_fails():
    guard = "    require(state.quorum.leader != replica)\n"
    edit_machine((guard, guard.replace(")", ", replica not in state.quorum.fenced)")))
    shrink_bounds()
    ended = tidegauge("mutate", "mine", "--action=fence")
    assert ended.code == 0
    assert "--equivalents" in ended.out
    Path("none.toml").write_text("equivalent = []\n", "utf-8")
    assert tidegauge("mutate", "mine", "--action=fence", "--equivalents=none.toml").code == 1


def test_a_mutant_of_a_second_file_runs_that_file():
    rule = "def has_record(position: int, offset: int) -> bool:\n    return position > offset\n"
    tidegauge("new", "mine")
    Path("mine/rules.py").write_text(f"from tidegauge.model.plain import require\n\n\n{rule}", "utf-8")
    machine = Path("mine/machine.py")
    text = machine.read_text("utf-8").replace("from typing import", "from rules import has_record\nfrom typing import")
    old = "number(own.positions[each]) > offset"
    machine.write_text(text.replace(old, "has_record(number(own.positions[each]), offset)"), "utf-8")
    mutants = mutate("mine", "--action", "has_record")
    assert [mutant["finding"] for mutant in mutants] == ["caught", "caught"]
    # A table of only some mutants is not one for the page.
    assert not edit_mutation.recall_table(load_spec("mine/machine.toml"), DEFAULTS)


def test_a_wrong_design_is_refused_since_it_would_refute_every_mutant():
    edit_machine(("require(all(number(own.positions", "require(any(number(own.positions"))
    ended = tidegauge("mutate", "mine")
    assert ended.code == 2
    assert "Durability" in ended.err


def test_an_interruption_keeps_the_rows_but_stores_no_table(monkeypatch):
    spec = edit_machine(*RESTING, ('"""What one broker knows."""', '"""Interrupted."""'))

    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr(edit_mutation, "check_version", interrupt)
    ended = tidegauge("mutate", "mine", "--json", "-")
    assert ended.code == 3
    assert json.loads(ended.out)["undecided"] == 3
    assert not edit_mutation.recall_table(spec, DEFAULTS)


def test_a_spec_whose_copy_would_run_the_unchanged_machine_is_refused():
    Path("other.toml").write_text('extends = "examples/late-fetch-response"\n', "utf-8")
    ended = tidegauge("mutate", "other.toml")
    assert ended.code == 2
    assert "another folder" in ended.err

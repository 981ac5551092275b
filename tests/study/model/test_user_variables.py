"""A user's variable is reported as the user's, also if the full model has one of that name."""

import shutil
from dataclasses import astuple
from pathlib import Path
from types import SimpleNamespace

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, SMALL, after, field, net, project

from tidegauge.checker.commands.export.formats import FORMATS
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.language.show import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

STARTS = "state.crashes_left, state.losses_left = crashes, losses"
NAMESAKES = (
    *field("Broker", "flushed: FullDict[Replica, Offset]", "clean: bool", "log_start: set[Replica]"),
    *field("Controller", "shutting_down: bool", "deleting: Offset"),
    *after(STARTS, "state.quorum.shutting_down, state.quorum.deleting = True, 1"),
    *after("state.replicas[leader].epoch_cache[0] = 0", "state.replicas[leader].flushed[leader] = 1"),
    *(COMMITS, COMMITS.replace("all(", "any(")),
)


def staged(*edits):
    return load_spec(project("small", edits, SMALL).with_suffix(".toml")).protocol()


@pytest.mark.slow
def test_they_are_drawn_as_plain_values():
    protocol = staged(*NAMESAKES)
    controller, leader, *_ = protocol.draws_state(snapshot(protocol, protocol.initial[0]))
    assert {("shutting down", "true"), ("deleting", "1")} <= {astuple(each)[:2] for each in controller.facts}
    assert ("flushed", "A 1, B 0, C 0") in {astuple(each)[:2] for each in leader.facts}
    assert len(leader.marks) == 1


@pytest.mark.slow
def test_a_sentence_does_not_read_them():
    def sentence(*edits):
        protocol = staged(*edits)
        shutil.rmtree("mine")
        before, later = (snapshot(protocol, protocol.initial[0]) for _ in range(2))
        if edits:
            later.replicas["A"] = SimpleNamespace(**vars(later.replicas["A"]) | {"log_start": ["B"]})
        (restart,) = (each for each in protocol.actions if each.name.startswith(("restart", "register")))
        return restart.describe(before, later, replica="A")

    assert sentence(*NAMESAKES) == sentence()


@pytest.mark.slow
def test_a_counterexample_is_reported_and_exported():
    spec = str(project("small", NAMESAKES, SMALL).with_suffix(".toml"))
    assert tidegauge("check", spec, "--workers=1").code == 1
    trace = Path("tidegauge-out/mine/machine-Durability.json")
    codes = {
        name: tidegauge("export", str(trace), "--spec", spec, "--format", name, "-o", "out").code for name in FORMATS
    }
    assert codes == dict.fromkeys(FORMATS, 0)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "count"), [((), 0), (("permutations(Replica, 2)", "permutations(Replica, 2) if one == other"), 1)]
)
def test_a_new_field_of_an_entry_is_no_edit_of_agreement(edit, count):
    marker = (*after("id: RecordId\n    epoch: Epoch", "is_marker: bool"), "id=id_,", "id=id_, is_marker=False,")
    names = [invariant.name for invariant in staged(*marker, *edit).invariants]
    assert names.count("EditedAgreement") == count


@pytest.mark.slow
def test_a_lost_message_is_blamed_on_the_line_that_allows_it():
    file = project("small", net("class Hello(Struct):\n    sender: Replica\n", "Messages(hello=Hello).lossy()"), SMALL)
    edits = traits_of(load_spec(file.with_suffix(".toml")).protocol_source).edits()
    assert ".lossy()" in edits.responsible_edit("lose_hello", None).source()

"""A state that is too large is refused before any step is staged, with the variables to blame."""

from pathlib import Path

import pytest
from typed_edits import action, net, project

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import ModelError, SpecError

pytestmark = pytest.mark.usefixtures("elsewhere")

SOURCE = """from tidegauge.model.language import *
Node = Scalarset("Node", 2)
variables = dict(
    flag=Bool(),
    big={domain},
)
@action
def flip(state):
    print("staged")
    state.flag = True
@invariant
def safe(state): return state.flag
{head} protocol("model", variables=variables, actions=[flip], invariants=[safe])
"""
NETWORK = "Messages(note=Record(sender=Node, receiver=Node, number=Range(1, 600)))"
FULL = "Map(Range(1, 256), Range(0, 255))"


def load(domain, head="model =", more=""):
    Path("big.py").write_text(SOURCE.format(domain=domain, head=head) + more)
    Path("big.toml").write_text('title = "Big"\nprotocol = "big.py:model"\ninvariants = ["Safe"]')
    return load_spec(Path("big.toml").absolute())


@pytest.mark.parametrize("head", ["model =", "def model(size=1): return"])
@pytest.mark.parametrize(
    ("domain", "advice"), [(FULL, "domains"), (NETWORK, "payload"), (f"{NETWORK}.per_pair(50)", "per_pair(50)")]
)
def test_the_largest_variables_are_named_before_staging(domain, advice, head, capsys):
    with pytest.raises(SpecError) as raised:
        load(domain, head)
    assert "big (big.py:5), 1 in flag (big.py:4)" in raised.value.why
    assert advice in raised.value.instead
    assert capsys.readouterr() == ("", "")


def test_a_network_with_too_many_values_is_refused_at_its_line():
    with pytest.raises(ModelError) as raised:
        load(f"{NETWORK}.per_pair(10**6)")
    assert raised.value.where.line == 5
    assert "per_pair" in raised.value.instead


def test_a_state_may_fill_the_limit_and_a_proof_may_exceed_it():
    assert len(load("Set(Range(1, 2047))").protocol().cells) == 2048
    with sized_for_proofs():
        assert load(FULL).protocol().steps


def test_another_protocol_of_the_file_may_be_too_large():
    small = 'model = protocol("small", variables=dict(flag=Bool()), actions=[flip], invariants=[safe])'
    assert load(FULL, "other =", small).protocol().name == "small"


def test_one_helper_may_make_a_small_protocol_and_a_large_one():
    calls = "model = make(dict(flag=Bool()))\nlarge = make(variables)"
    assert len(load(FULL, "def make(variables): return", calls).protocol().cells) == 1


def test_a_machine_is_refused_before_staging():
    note = "class Note(Struct):\n    sender: Replica\n    receiver: Replica\n    end: Offset"
    edit = (*net(note, "Messages(note=Note).per_pair(100)"), *action("fail(me: Replica)", "own.missing = True"))
    with pytest.raises(SpecError) as raised:
        load_spec(project("", edit))
    assert "per_pair(100)" in raised.value.instead

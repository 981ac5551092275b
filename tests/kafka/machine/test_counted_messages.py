"""`count` on a kind with `per_pair` has a form for all sizes, which means the same as its ordinary staging."""

import pytest
from typed_edits import action, net, project

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form

VOTE = """
class Vote(Struct):
    sender: Replica
    receiver: Replica
    epoch: Epoch
"""
TINY = "progress = []\nbounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }"


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("per_pair", [1, 2])
def test_both_stagings_count_alike(per_pair):
    edits = [*net(VOTE, f"Messages(vote=Vote).per_pair({per_pair})")]
    for number, fields in enumerate(
        ("", "receiver=leader", "receiver=leader, epoch=epoch", "sender=leader, receiver=leader")
    ):
        edits += action(
            f"count_{number}(leader: Replica, epoch: Epoch)",
            f"own.truncating = state.net.vote.count({fields}) == {per_pair}",
        )
    spec = load_spec(project("", edits, TINY))
    system = System(symbolic_form(spec, ("replicas", "min_insync"))[0])
    others = [staged.name for staged in system.actions if not staged.name.startswith("count_")]
    assert len(system.actions) - len(others) == 4
    EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(
        without=others
    )  # raises if they differ

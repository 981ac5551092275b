"""Searches and proofs of whole protocols with messages."""

import pytest
from source_tree import ROOT
from unjudged import check_protocol

from tidegauge.checker.decide.proofs.all_sizes import certify_all_sizes
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault
from tidegauge.model.language import Messages, Range, Record, action, invariant, normaliser, protocol, require

DATA = ROOT / "tests/data/messages"


@pytest.mark.slow
def test_paxos_commit_has_the_published_counts():
    """They are TLC's, from specifications/transaction_commit/manifest.json in tlaplus/Examples."""
    staged = load_spec(str(DATA / "paxos_commit.toml")).protocol()
    explored = check_protocol(staged, Options(symmetry="off", workers=1)).explored
    assert (explored.complete, explored.distinct, explored.depth) == (True, 1_321_761, 28)


def test_a_normaliser_cannot_hide_a_second_payload():
    @action
    def tick(state):
        require(state.clock < 9)
        state.clock += 1

    @action
    def tell(state):
        require(state.clock > 5)
        state.net.time.send(now=state.clock)

    @normaliser
    def unread(state):
        state.net.time.discard()

    @invariant
    def bounded(state):
        return state.clock < 10

    variables = {"net": Messages(time=Record(payload=Record(now=Range(0, 9)))), "clock": Range(0, 9)}
    staged = protocol("p", variables=variables, actions=[tick, tell], invariants=[bounded], reductions=[unread])
    with pytest.raises(ModelFault):
        check_protocol(staged, Options(reduce_above=3, workers=1))


@pytest.mark.slow
@pytest.mark.parametrize("slip", ["none", "second-payload", "false-claim"])
def test_only_the_safe_mechanism_is_proved_for_all_sizes(slip):
    spec = load_spec(str(DATA / "greetings.toml")).changed(features={"slip": slip})
    found = certify_all_sizes(spec, Options(workers=1), diagnose=False)
    assert (found.is_proved, found.stopped) == (slip == "none", None)

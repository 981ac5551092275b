"""A user's claim may have the name of a built-in lemma."""

import json

import pytest
from command_line import tidegauge
from typed_edits import project

from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }"
NAME = "KnownEpochsHaveBegun"


def load_with_claim(mark, listed, condition="state.next_record == 0", name="known_epochs_have_begun"):
    code = (
        f"from tidegauge.model.plain import lemma\n@{mark}\ndef {name}(state: State) -> bool:\n    return {condition}"
    )
    old = "invariants=[" if mark == "invariant" else "witnesses=["
    project("", ("\nactions = [", f"\n{code}\nactions = [", old, listed.format(name)), TINY)
    return load_spec("mine/machine.py")


@pytest.mark.parametrize(
    ("mark", "listed"),
    [("invariant", "invariants=[{}, "), ("reachable", "witnesses=[{}, "), ("lemma", "lemmas=[{}], witnesses=[")],
)
def test_the_users_claim_keeps_its_name(mark, listed):
    protocol = load_with_claim(mark, listed).full_protocol()
    claims = {claim.name: claim for claim in (*protocol.invariants, *protocol.witnesses, *protocol.lemmas)}
    assert not claims[NAME].place.is_ours
    assert claims[f"{NAME} (built in)"].place.is_ours


def test_two_lemmas_of_the_user_still_need_different_names():
    spec = load_with_claim("lemma", "lemmas=[{0}, {0}], witnesses=[")
    with pytest.raises(ModelError, match="already has a lemma"):
        _ = spec.full_protocol().lemmas


@pytest.mark.slow
@pytest.mark.parametrize(("condition", "is_true"), [("state.next_record >= 0", True), ("state.next_record < 9", False)])
def test_a_proof_for_all_sizes_is_about_the_users_invariant(condition, is_true):
    load_with_claim("invariant", "invariants=[{}, ", condition)
    ended = tidegauge("certify", "mine", "--all-sizes", f"--invariant={NAME}", "--workers=1", "--json=-")
    result = json.loads(ended.out)
    statuses = {claim["name"]: claim["status"] for claim in (*result["invariants"], *result["lemmas"])}
    assert (statuses[NAME] == "proved") == is_true
    if is_true:
        assert statuses[f"{NAME} (built in)"] == "proved"

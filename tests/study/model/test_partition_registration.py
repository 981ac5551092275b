"""Each invariant of KRaft's controller is violated without the rule that it depends on."""

from __future__ import annotations

from typing import Any, Final, TypeAlias

import pytest
from unjudged import check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.analysis.mutation import run_mutants
from tidegauge.checker.core.result.mutants import Change, Mutant
from tidegauge.checker.spec import load_spec
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import enabled, step_text
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.study.roles.checks import _of_registrations, enough_may_lead

#: The action, the change, and the line.
Rule: TypeAlias = tuple[str, Change, str]

#: By spec: each invariant, and a rule without which it is violated.
STANDS_ON: Final[dict[str, dict[str, Rule]]] = {
    "partition-registration": {
        "LastEpochIsInForce": ("fence_leader_and_elect", Change.FORGOTTEN, "state.next_epoch = epoch + 1"),
        "LedIfPossible": ("fence_leader", Change.DROPPED, "require(~has_successor(state))"),
        "RequestsStandForNow": ("fence", Change.FORGOTTEN, "state.replicas[leader].proposal.stands = False"),
        "EligibleIfNeeded": ("fence", Change.FORGOTTEN, "quorum.isr = isr"),
        "EnoughMayLead": ("register_uncleanly", Change.DROPPED, "require(~state.replicas[replica].clean)"),
        "LastLeaderIsKnown": ("fence_leader", Change.FORGOTTEN, "state.quorum.last_leader = replica"),
        "StoppedMeansFenced": ("stop", Change.FORGOTTEN, "state.quorum.fenced.add(replica)"),
    },
    "partition-registration-kafka-3": {
        "ElectedInThisLife": ("register", Change.DROPPED, "require(state.quorum.fenced.has(replica))"),
        "NothingLeftBehind": ("delete_log", Change.FORGOTTEN, "replica.log.truncate(to)"),
    },
}


pytestmark = pytest.mark.usefixtures("elsewhere")


def rule(mutant: Mutant) -> Rule:
    return mutant.action, mutant.change, mutant.source


@pytest.mark.slow
@pytest.mark.parametrize("name", STANDS_ON)
def test_an_invariant_is_violated_without_its_rule(name: str) -> None:
    found = run_mutants([load_spec(name)], wanted=lambda mutant: rule(mutant) in STANDS_ON[name].values())
    assert {result.how.partition(" is violated ")[0]: rule(result.mutant) for result in found.results} == STANDS_ON[
        name
    ]


REASSIGNED: Final = {"reassignment": "fenced", "fetch_answers": "arrive"}
SMALL: Final = Bounds(replicas=2, log_size=1, records=1, epochs=4, crashes=1, min_insync=2)


@pytest.mark.parametrize(("election", "restart"), [("unclean", "leaves-isr"), ("longest-log", "leaves-isr-and-elr")])
def test_who_is_assigned_again_leads_if_nobody_else_can(election: str, restart: str) -> None:
    rules = {**REASSIGNED, "election": election, "restart": restart}
    made = kafka(NAMED_VARIANTS["kraft/kip-966"].changed(rules), SMALL)
    outcome = check_protocol(made.selecting(["LedIfPossible"], []))
    assert [each.verdict for each in outcome.invariants] == [Verdict.HOLDS]
    assert outcome.explored.steps_taken["assign_replica_and_elect"] > 0


def test_fewer_may_lead_once_a_replica_is_taken_away() -> None:
    """So that enough may lead is not claimed where that can happen."""
    variant = NAMED_VARIANTS["kraft/kip-966"]
    assert enough_may_lead in _of_registrations(variant)
    assert enough_may_lead not in _of_registrations(variant.changed({"reassignment": "fenced"}))


def test_nobody_waits_for_the_log_of_a_replica_that_was_taken_away() -> None:
    made = kafka(NAMED_VARIANTS["kraft/kip-966"].changed({**REASSIGNED, "election": "longest-log-of-all"}), SMALL)
    state: Any = to_json(made, made.initial[0])
    state["quorum"] |= {"leader": None, "isr": [], "fenced": ["A"], "removed": ["B"]}
    steps = [step for step in made.steps if step.action.startswith("unfence") and enabled(step, from_json(made, state))]
    assert [step_text(made, step) for step in steps] == ["unfence_and_elect(replica=A)"]


def test_every_invariant_is_tested() -> None:
    rules = [{"restart": "as-stopped", "shutdown": "controlled"}, {"reassignment": "fenced"}]
    variants = [NAMED_VARIANTS["kraft/kafka-4"].changed(each) for each in rules]
    properties = {each for variant in variants for each in _of_registrations(variant)}
    assert sorted(name for rules in STANDS_ON.values() for name in rules) == sorted(each.name for each in properties)

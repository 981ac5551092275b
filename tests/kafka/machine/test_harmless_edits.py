"""Kafka's written lemmas survive an edit that loses no record, and never excuse one that does."""

import json

import pytest
from command_line import tidegauge
from harmless_edits import HARMLESS, LEADS, by_broker
from typed_edits import SMALL, field, project

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

GOALS = ("Durability", "Agreement")


def prove_lemmas(name, edits):
    protocol = load_spec(project(name, edits, SMALL)).full_protocol()
    options = Options(workers=1)
    return next(certificates(protocol, protocol.selecting(GOALS).invariants, options, options.clock(SILENT)))


@pytest.mark.slow
@pytest.mark.required("leader-resigns")
@pytest.mark.parametrize("name", HARMLESS)
def test_the_written_lemmas_prove_a_harmless_edit(name):
    certificate = prove_lemmas(name, HARMLESS[name])
    assert certificate.in_domains
    assert {*GOALS} <= {*certificate.names}


@pytest.mark.slow
@pytest.mark.parametrize("flags", [[], ["--all-sizes"]], ids=["bounded", "all-sizes"])
def test_a_released_lemma_is_not_proved_in_its_weaker_sense(flags):
    project("", HARMLESS["leader-resigns"], SMALL)
    result = json.loads(tidegauge("certify", "mine", "--workers=1", "--json=-", *flags).out)
    statuses = {lemma["name"]: lemma["status"] for lemma in result["lemmas"]}
    assert statuses["BrokersKnowTheirLeader"] != "proved"
    assert statuses["BrokersKnowTheirLeader (weakened)"] == "proved"


@pytest.mark.slow
def test_a_resigned_leader_must_keep_its_log():
    assert "Durability" not in prove_lemmas("", by_broker(LEADS, "own.leader = None", "truncate(own, 0)")).names


@pytest.mark.slow
@pytest.mark.parametrize("guard", ["own.truncating", "own.proposal.isr"])
def test_simple_facts_show_that_a_broker_has_an_epoch(guard):
    edits = *field("Broker", "asked: Epoch"), *by_broker(f"require({guard})", "own.asked = own.leader_epoch + 0")
    assert prove_lemmas("", edits).in_domains

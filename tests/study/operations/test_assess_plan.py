"""The plan and the short report of `assess`."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from assess_answers import stand_in
from command_line import schema, tidegauge
from operator_files import USUAL, groups
from source_tree import ROOT

from tidegauge.checker.study.operations.assess.assessment import assess
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.report import assess_document, assess_pages, assess_report
from tidegauge.checker.study.operations.assess.report_plan import PlanStep, build_advice_plan, shorten_plan
from tidegauge.model.study.bugs import LOG_SIGNS
from tidegauge.model.study.releases import release

pytestmark = pytest.mark.usefixtures("elsewhere")

KAFKA = release("4.3")
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: my-cluster}
spec:
  kafka:
    version: 4.3.1
    replicas: 3
    storage: {type: persistent-claim, size: 100Gi}
    config:
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      default.replication.factor: 3
      min.insync.replicas: 2
"""
CLUSTERS = {
    "usual": [USUAL],
    "no ELR": [replace(USUAL, elr=False)],
    "acks=0": [replace(USUAL, acks="0")],
    "several": [USUAL, replace(USUAL, acks="1"), replace(USUAL, min_isr=1), replace(USUAL, replicas=2, min_isr=1)],
}


@pytest.fixture
def assessed(monkeypatch):
    stand_in(monkeypatch)
    return lambda *settings, **options: assess([Group(each) for each in settings], KAFKA, **options)


def short(found):
    return [each.text for each in assess_report(found, {}, 80, _verbose=False)]


def plan_block(lines):
    start = next(at for at, each in enumerate(lines) if each.startswith("1. "))
    return lines[start : lines.index("", start)]


@pytest.mark.usefixtures("assessed")
def test_an_ordinary_strimzi_cluster_fits_40_lines_and_starts_with_its_verdict(snapshot):
    found = assess(groups(STRIMZI), KAFKA)
    lines = short(replace(found, not_modelled=tuple(re.findall(r"(?:offsets|transaction)[\w.]+", STRIMZI))))
    assert (len(lines) <= 40, max(map(len, lines)) <= 80) == (True, True)
    assert "\n".join(lines) == snapshot


@pytest.mark.slow("several-False")
@pytest.mark.parametrize("quick", [False, True])
@pytest.mark.parametrize("name", CLUSTERS)
def test_the_short_report_omits_no_danger(name, quick, assessed):
    found = assessed(*CLUSTERS[name], quick=quick)
    lines, document = short(found), assess_document(found, {})
    schema("result").validate(document)
    assert (len(plan_block(lines)) <= 10, max(map(len, lines)) <= 80) == (True, True)
    text = " ".join(" ".join(lines).split())
    assert all(bug in text for group in document["groups"] for bug in group["known_bugs"])
    for number, group in enumerate(document["groups"], 1):
        own = text.partition(f"Group {number}:")[2]
        for word, verdict in (("CAN LOSE DATA", "violated"), ("no loss", "holds")):
            listed = re.search(rf"were fixed, {word}: ([^.]*)\.", re.split(r"Group \d:", own)[0])
            names = re.sub(r" \(.*?\)", "", listed[1]).split(", ") if listed else []
            assert names == [name for name, cell in group["scenarios"].items() if cell["verdict"] == verdict]
        listed = re.search(r"avoids the loss in: ([^.]*)\.", re.split(r"Group \d:", own)[0])
        unfixed = [name for name, cell in group["scenarios"].items() if cell["fix"] and not cell["fix"]["changes"]]
        assert (listed[1].split(", ") if listed else []) == unfixed


def test_lines_that_no_change_fits_go_to_precautions():
    precautions = [PlanStep("avoid", f"Avoid {number}.") for number in range(4)]
    long, last = PlanStep("change", "word " * 60), [PlanStep("keep", "Keep."), PlanStep("watch", "Watch.")]
    first = PlanStep("change", "other " * 60)
    assert shorten_plan([first, *precautions, long, *last]) == [first, *precautions[:3], *last]


def test_the_plan_is_ranked_by_the_failures_that_a_loss_takes(assessed):
    steps = build_advice_plan(assessed(USUAL, replace(USUAL, acks="1")))
    place = {name: at for at, step in reversed(list(enumerate(steps))) for name in step.against}
    order = ["elections", "cancelled-reassignment", "power-loss-and-stop", "disabled-elr", "trimmed-epoch"]
    assert sorted(order, key=place.get) == order
    assert ("acks=all in group 2" in steps[0].text, "acks" in steps[-2].text) == (True, False)
    assert [each.kind for each in shorten_plan(steps)[-2:]] == ["keep", "watch"]


def test_precautions_for_elr_are_given_only_with_it(assessed):
    def avoided(settings):
        return {step.against[0] for step in build_advice_plan(assessed(settings, quick=True)) if step.kind == "avoid"}

    assert avoided(USUAL) == {bug.name for bug in KAFKA.bugs if bug.mitigation}
    assert avoided(replace(USUAL, elr=False)) == {b.name for b in KAFKA.bugs if b.mitigation and not b.needs_elr}


def test_min_isr_is_never_offered_at_the_replication_factor_without_its_cost(assessed):
    found = assessed(USUAL)
    assert not any("min.insync.replicas=3" in step.text for step in build_advice_plan(found))
    (offer,) = re.findall(r"min\.insync\.replicas=3[^:]*", " ".join(" ".join(short(found)).split()))
    assert "stops writes" in offer


def test_a_setting_is_not_both_changed_and_kept(assessed):
    *steps, kept, _ = build_advice_plan(assessed(replace(USUAL, replicas=4, flushes=True, acks="0")))
    assert ("acks=all" in steps[0].text, "acks" in kept.text, "flush.messages=1" in kept.text) == (True, False, True)


def test_the_page_and_the_details_have_the_whole_plan(assessed, monkeypatch):
    monkeypatch.setattr("tidegauge.checker.study.operations.assess.report.page", lambda *_: "")
    monkeypatch.setattr("tidegauge.checker.study.operations.assess.report.StoredTrace", lambda *_: None)
    found = assessed(USUAL)
    steps = build_advice_plan(found)
    details = "\n".join(each.text for each in assess_report(found, {}, 400))
    assert len(shorten_plan(steps)) < len(steps) == assess_pages(found)["index.html"].count("<li>")
    assert all(step.text[:-1] in details for step in steps)


def test_the_manual_has_the_precautions_and_log_lines_of_the_table():
    page = (ROOT / "docs/study/losses.md").read_text(encoding="utf-8")
    assert all(bug.mitigation in page for bug in KAFKA.bugs)
    sample = page.partition("## Signs in the logs")[2].split("```")[1]
    assert re.search(".*".join(LOG_SIGNS), sample, re.DOTALL)


def test_details_are_printed_only_with_verbose():
    Path("server.properties").write_text("node.id=1")
    command = ("assess", "server.properties", "--kafka", "3.9", "--quick", "--require", "power-loss", "--workers", "1")
    brief, whole = tidegauge(*command), tidegauge(*command, "--verbose")
    assert (brief.code, "tidegauge explain" in brief.out) == (1, False)
    assert (whole.code, "tidegauge explain" in whole.out) == (1, True)


@pytest.mark.parametrize("replicas", [3, 4])
def test_the_plan_names_one_min_isr_for_a_group(replicas, assessed):
    text = " ".join(step.text for step in build_advice_plan(assessed(replace(USUAL, replicas=replicas, min_isr=1))))
    assert (set(re.findall(r"min\.insync\.replicas=(\d)", text)), "flush.messages=1" in text) == ({"2"}, True)

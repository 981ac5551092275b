"""The release presets, the policy table, and the specs that exercise each fixed variant."""

import json
import shlex
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from reports import build_row
from shipped import KAFKA_SPECS
from unjudged import check

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, unfinished
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.overview.entries import STRONG, Entry, pinned_entries
from tidegauge.checker.study.overview.report import Overview
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import CURRENT, RELEASES, release
from tidegauge.model.study.roles.assumption import CLAUSES

pytestmark = pytest.mark.usefixtures("elsewhere")

SPECS = {spec.name: spec for spec in KAFKA_SPECS}
LOSS, DIVERGENCE = "NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark"


@pytest.mark.parametrize("version", RELEASES)
def test_a_preset_has_the_rules_of_its_release(version):
    known = release(f"{version}.0")
    source = SPECS[known.preset].protocol_source
    assert source.rules == known.variant() != known.variant(fixed=True)
    assert (source.size.replicas, source.size.records, source.size.epochs, source.size.crashes) == (3, 2, 4, 1)
    for bug in (bug for bug in known.bugs if bug.spec):
        assert bug.features.items() <= SPECS[bug.spec].all_features().items()


def test_the_fixed_preset_differs_by_the_known_bugs_only():
    fixed, released = (SPECS[CURRENT.preset + ending].protocol_source for ending in ("-fixed", ""))
    assert (fixed.rules, fixed.size) == (CURRENT.variant(fixed=True), released.size)


@pytest.mark.parametrize("version", ["", "4", "4.30", "3.8.1", "4.3.x", "latest"])
def test_an_unknown_release_is_refused(version):
    with pytest.raises(UsageError):
        release(version)


def test_each_fixed_variant_is_checked_for_divergence_with_two_records():
    checking = [spec for spec in SPECS.values() if DIVERGENCE in spec.invariants]
    exercised = [spec.all_features() for spec in checking if spec.all_bounds()["records"] > 1]
    for spec in checking:
        if all(expected.steps is None for expected in spec.expect.values()):
            with_more_behaviour = {**spec.all_features(), "fetch_answers": "may-be-lost"}
            assert spec.all_features() in exercised or with_more_behaviour in exercised, spec.name


@pytest.mark.slow
@pytest.mark.parametrize(("label", "steps"), [("kip-101", 13), ("kip-279-unfenced", 12)])
def test_a_fourth_epoch_turns_divergence_into_loss(label, steps):
    (spec,) = next(entry.specs for entry in pinned_entries([LOSS]) if entry.label == label)
    assert check(spec, Options(method="auto")).invariants[0].steps == steps == spec.expect[LOSS].steps


def screen(shown, hidden=()):
    """The lines of the overview if an earlier run had proved every cell."""
    report, lines = Overview(pinned_entries(shown, hidden), True, hidden), []
    for position, spec in enumerate(report.specs):
        proved = tuple(InvariantOutcome(name, Verdict.HOLDS, method=PROOF) for name in spec.invariants)
        outcome = replace(unfinished((), Stopped.SETTLED), invariants=proved)
        lines += report.add(position, replace(build_row(replace(spec, expect={}), outcome), is_cached=True), 80)
    return [each.text for each in (*lines, *report.notes({}, 80, None))]


@pytest.mark.slow
def test_the_overview_states_the_whole_assumption_and_the_bounds_of_its_proofs():
    lines = screen(STRONG, (LOSS, DIVERGENCE))
    text = " ".join(lines)
    assert [name for name, clause in CLAUSES.items() if clause.text not in text] == []
    for name in ("current/kafka-fixed", "strong/policy-kip-279", "strong/policy-on-fetch"):
        for words in (
            "{replicas} replicas",
            "min ISR {min_insync}",
            "log size {log_size}",
            "{records} records, {epochs} epochs, {crashes} crashes",
        ):
            assert words.format_map(load_spec(name).all_bounds()) in text
    assert (len(lines) <= 24, max(map(len, lines)) <= 80, "replaced-replica" in text) == (True, True, False)


def test_rows_without_operations_name_the_losses_that_they_miss_and_assume_nothing():
    text = " ".join(screen([LOSS]))
    assert [bug for bug in CURRENT.bugs if bug.name in text] == list(CURRENT.unmodelled)
    assert "uncleanly" not in text


def overview(*arguments):
    ended = tidegauge("overview", *arguments, "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    assert list(document["unmodelled_losses"]) == [bug.name for bug in CURRENT.unmodelled]
    return ended, document["results"]


def drawn(ended):
    return tidegauge(*shlex.split(ended.out.splitlines()[-1].partition("tidegauge")[2])).code == 0


def test_rows_appear_in_order_once_their_checks_are_done():
    specs = [replace(SPECS["policies/truncation"], invariants=(name,)) for name in (LOSS, DIVERGENCE)]
    table = Overview([Entry("t", "first", tuple(specs)), Entry("t", "second", (SPECS["policies/truncation"],))], True)
    rows = [build_row(spec, unfinished(spec.invariants, Stopped.TIME_LIMIT)) for spec in table.specs]
    printed = [[each.text.split()[0] for each in table.add(at, rows[at], 80)[1:]] for at in (2, 0, 1)]
    assert printed == [[], [], ["t", "first", "second"]]
    assert [list(each["invariants"]) for each in table.document({})["results"]] == [[LOSS, DIVERGENCE]] * 2


@pytest.mark.slow
def test_bounds_apply_to_every_cell_and_the_overview_ends_with_the_command_that_draws():
    bounds = ("--replicas=2", "--log-size=1", "--epochs=2", "--crashes=0", "--losses=0")
    ended, results = overview(*bounds, "--invariant", DIVERGENCE)
    cells = [each["invariants"][DIVERGENCE] for each in results]
    assert (ended.code, {(each["bounds"]["replicas"], each["bounds"]["epochs"]) for each in cells}) == (0, {(2, 2)})
    assert {each["method"] for each in cells} == {"proof", "search"}
    assert drawn(ended)


@pytest.mark.slow
def test_each_cell_of_the_overview_is_a_proof_or_a_counterexample_and_all_fit_one_screen():
    ended, results = overview()
    assert ended.code == 0
    for cell in (each for result in results for each in result["invariants"].values()):
        assert cell["trace"] or (cell["method"], cell["exercised"]) == ("proof", True)
    assert sum(1 + max(0, len(line) - 1) // 80 for line in ended.out.splitlines()) <= 24
    assert drawn(ended)

"""The Kafka model gives the same verdicts and counterexample lengths with reductions forced on and off."""

import random
from dataclasses import replace
from functools import cache

import pytest
from shipped import ALL_SPECS, choose_covering_specs
from unjudged import check, check_protocol

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result import mutants
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.expr import TRUE

pytestmark = pytest.mark.usefixtures("elsewhere")

# Enough states for the probe to reach SecondElection, which reads old requests, and too few for any counterexample.
ON = Options(reduce_above=300, memory_limit=8 << 30)
OFF = replace(ON, reductions=False)


def results(outcome):
    assert outcome.explored.complete
    verdicts = {each.name: (each.verdict, each.steps, each.exercise) for each in outcome.invariants}
    return verdicts, outcome.witnesses, outcome.never_enabled


def sized(name, *size):
    return load_spec(name).changed(
        dict(zip(("replicas", "log_size", "records", "epochs", "crashes"), size, strict=False))
    )


@pytest.mark.outside_ci(
    "brokers/newer-leader-answers-harmless",
    "examples/flush-before-ack",
    "examples/late-fetch-response",
    "examples/lock-service",
    "examples/logless-witness",
    "examples/longest-log-election",
    "examples/start-at-tiered-offset",
    "examples/majority-commit",
    "examples/multi-paxos",
    "examples/multi-paxos-guarded",
    "examples/raft-election",
    "examples/replication",
    "examples/unclean-recovery",
    "kraft/longest-log-of-all",
    "kraft/partition-registration-kafka-3",
    "lifecycle/all-defaults",
    "lifecycle/consumer",
    "lifecycle/kafka-4529-repaired",
    "lifecycle/missed-truncation-repaired",
    "lifecycle/tiered-storage",
    "lifecycle/trimmed-epoch-repaired",
    "losses/all-fixed-with-stops",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", choose_covering_specs(ALL_SPECS))
def test_a_shipped_spec(name):
    """Past two million unreduced states, the spec's expectations stand in for the unreduced search."""
    spec = replace(load_spec(name), counts=None)
    off, on = check(spec, replace(OFF, max_states=2_000_000)), check(spec, ON)
    if off.explored.complete:
        assert results(on) == results(off)
    for reduced, plain in zip(on.invariants, off.invariants, strict=True):
        is_deeper = plain.steps is None and (reduced.steps or 0) >= off.explored.depth - 1
        assert reduced.steps == plain.steps or is_deeper
        if expected := spec.expect.get(reduced.name):
            assert (reduced.verdict, reduced.steps) == (expected.verdict, expected.steps)


@cache
def _mutants():
    base = sized("kraft/kip-966", 2, 2, 2, 3, 1).changed({"min_insync": 1})
    specs = base, base.changed(features={"truncates": "by-asking", "fetch_answers": "arrive"})
    protocols = [spec.protocol() for spec in (*specs, sized("published/kip-320", 3, 2, 2, 2))]
    return random.Random(1).sample([(each, mutant) for each in protocols for mutant in mutants.mutants_of(each)], 100)


@pytest.mark.slow
@pytest.mark.parametrize("number", range(100))
def test_seeded_mutants(number):
    original, mutant = _mutants()[number]
    spots = {(mutant.place, mutant.change, mutant.part): TRUE}
    steps = [mutants._mutate_step(original, s, spots) if s.action == mutant.action else s for s in original.steps]

    def found(options):
        try:
            outcome = check_protocol(replace(original, steps=tuple(steps)), options)
        except ModelFault:
            return "model error"
        return "model error" if outcome.fault else results(outcome)

    assert found(ON) == found(OFF)


@pytest.mark.slow
def test_the_normaliser_that_would_hide_a_stale_high_watermark_is_dropped():
    spec = replace(load_spec("kraft/stale-high-watermark-broken"), counts=None)
    outcome = check(spec, ON)
    used = {each.name: each.is_used for each in outcome.reductions}
    assert (used["late_steps"], used["passed_positions"]) == (True, False)
    assert {each.name: each.steps for each in outcome.invariants} == {n: e.steps for n, e in spec.expect.items()}


@pytest.mark.slow
def test_production_size():
    outcome = check(sized("kraft/kafka-4", 3, 2, 2, 3, 1))
    assert (outcome.verdict, outcome.explored.distinct) == (Verdict.HOLDS, 1_938_800)


@pytest.mark.slow
def test_production_size_with_two_crashes():
    outcome = check(sized("kraft/kafka-4", 3, 2, 2, 4, 2), Options(memory_limit=4 << 30))
    steps = {each.name: each.steps for each in outcome.invariants}
    assert (outcome.explored.complete, outcome.explored.distinct) == (True, 13_390_324)
    assert (steps["NoAcknowledgedLoss"], steps["NoDivergenceBelowHighWatermark"]) == (14, None)


class TestWhenToReduce:
    spec = sized("published/truncate-to-high-watermark", 3, 2, 2, 2)

    def test_the_switch_is_at_a_number_of_states(self):
        plain = check(self.spec, OFF)
        at, below = (check(self.spec, Options(reduce_above=plain.explored.distinct - less)) for less in (0, 1))
        assert (at.reductions, at.explored.distinct) == ((), plain.explored.distinct)
        assert below.explored.distinct < plain.explored.distinct
        assert results(below) == results(plain)

    @pytest.mark.slow("change1")
    @pytest.mark.parametrize("change", [{"symmetry": "off"}, {"symmetry": "audit"}, {"coverage": True}])
    def test_options_that_need_every_state(self, change):
        assert check(self.spec, replace(ON, **change)).reductions == ()

    def test_pinned_counts_keep_their_meaning(self):
        spec = load_spec("published/kip-320")
        assert check(spec, ON).explored.distinct == spec.counts.orbits

    @pytest.mark.slow
    def test_the_cache_changes_nothing(self):
        cold, _, warm = (check(self.spec, replace(ON, cache=cached)) for cached in (False, True, True))
        assert (cold.invariants, cold.reached, cold.reductions) == (warm.invariants, warm.reached, warm.reductions)

    def test_fail_fast(self):
        on, off = (check(self.spec, replace(each, fail_fast=True)) for each in (ON, OFF))
        assert (on.is_reduced, on.explored.stopped) == (True, Stopped.FAIL_FAST)
        assert [each.steps for each in on.invariants] == [each.steps for each in off.invariants]

    def test_an_interrupted_proof_keeps_the_violations_found_before(self):
        class Interrupting(Observer):
            def phase(self, name):
                if name == "proving reductions":
                    raise KeyboardInterrupt

        plain = check(self.spec, OFF)
        outcome = check(self.spec, Options(reduce_above=plain.explored.distinct - 1), Interrupting())
        assert outcome.was_interrupted
        assert [each.steps for each in outcome.invariants] == [each.steps for each in plain.invariants]
        assert Verdict.HOLDS not in {each.verdict for each in outcome.invariants}


class TestStores:
    spec = sized("published/truncate-to-high-watermark", 3, 3, 3, 3)
    options = Options(reduce_above=300_000)

    def found(self, **changes):
        outcome = check(self.spec, replace(self.options, **changes))
        assert outcome.is_reduced
        return results(outcome), outcome.explored.distinct, [each.trace for each in outcome.invariants]

    @pytest.mark.slow
    def test_threads_disk_and_checkpoints(self, tmp_path):
        expected = self.found()
        assert self.found(workers=3, cache=False) == expected
        assert self.found(scratch=tmp_path) == expected
        begun = check(self.spec, replace(self.options, checkpoint=tmp_path / "saved", max_states=expected[1] - 1000))
        assert (begun.is_reduced, begun.explored.stopped) == (True, Stopped.MAX_STATES)
        assert self.found(resume=tmp_path / "saved") == expected

    @pytest.mark.slow
    def test_an_unreduced_checkpoint_resumes_unreduced(self, tmp_path):
        check(self.spec, replace(OFF, checkpoint=tmp_path / "saved", max_states=400_000))
        resumed = check(self.spec, replace(self.options, resume=tmp_path / "saved", max_states=600_000))
        assert (resumed.reductions, resumed.explored.distinct) == ((), 600_000)

    @pytest.mark.slow
    @pytest.mark.cluster
    def test_ray(self, monkeypatch):
        pytest.importorskip("ray")
        monkeypatch.setattr("tidegauge.checker.core.search.explore.breadth_first.WORTH_SENDING", 1_000)
        assert self.found(cluster="2") == self.found()

"""`tidegauge simulate`: random walks that find violations, are the same everywhere, and never prove anything."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from command_line import HOLDS, VIOLATES, driven, schema, tidegauge, without_progress
from hypothesis import given, settings
from hypothesis import strategies as st
from liveness_models import peterson
from random_graphs import random_graph, with_liveness
from spec_files import spec_of
from stable_output import stable
from syrupy.assertion import SnapshotAssertion
from toy_flags import finish, flags, pass_on, raise_flag, repeat
from toy_traces import counter
from unjudged import check, check_protocol
from written_twice import Twice, conditions, written_twice

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.trace import replay
from tidegauge.checker.heuristics.simulate.shorten import shortened
from tidegauge.checker.heuristics.simulate.simulation import Simulation, simulate
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.query import NEVER, Query
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language import Range, action, invariant, protocol
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Course

CIRCLES = [("raise_flag", (0,)), *[("pass_on", (0, 1)), ("pass_on", (1, 0))] * 20, ("finish", (1,))]
QUICK = Options(depth=20)


pytestmark = pytest.mark.usefixtures("elsewhere")


def small(name: str) -> Spec:
    return load_spec(name).changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2})


def walked(name: str = "published/kip-320", walks: int = 1_000, seed: int = 7, **options: Any) -> Simulation:
    return simulate(small(name), walks, seed, replace(QUICK, **options))


# What is found


@given(written_twice(), conditions(), st.integers(0, 2**63 - 1))
@settings(max_examples=8)
def test_a_violation_is_real_and_is_shortened_as_far_as_it_can_be(model: Twice, text: str, seed: int) -> None:
    agrees_with_plain_python(model, text, seed)


@pytest.mark.slow
@given(written_twice(), conditions(), st.integers(0, 2**63 - 1))
@settings(max_examples=300)
def test_hundreds_of_times(model: Twice, text: str, seed: int) -> None:
    agrees_with_plain_python(model, text, seed)


def agrees_with_plain_python(model: Twice, text: str, seed: int) -> None:
    """Of such small protocols, walks see nearly everything. What is far away may be missed; the rest is shortened."""
    steps = model.steps_to(text)
    found = simulate(spec_of(model.protocol()).asking([Query(NEVER, text)]), 300, seed, QUICK).outcome
    assert found.verdict is (Verdict.INCONCLUSIVE if found.invariants[0].steps is None else Verdict.VIOLATED)
    assert found.invariants[0].steps in ((None, steps) if steps is None or steps > 2 else (steps,))


def test_a_violation_is_printed_like_a_counterexample(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge("simulate", *VIOLATES[1:], "--walks", "1000")
    assert ended.code == 1
    assert stable(ended.out) == snapshot
    for path in Path("tidegauge-out").glob("*.json"):
        assert tidegauge("replay", str(path)).code == 0


def test_finding_no_violation_proves_nothing(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge("simulate", *HOLDS[1:], "--walks", "1000")
    assert ended.code == 3
    assert "INCONCLUSIVE" in ended.unwrapped
    assert stable(ended.out) == snapshot


def test_a_way_is_found() -> None:
    ended = tidegauge("simulate", *HOLDS[1:], "--reach", "state.next_record == records")
    assert (ended.code, ended.out.startswith("published/kip-320: REACHED, on 100,000 random walks.")) == (0, True)
    assert tidegauge("simulate", *HOLDS[1:], "--reach", "state.next_record > records").code == 3


def test_the_document() -> None:
    document = json.loads(tidegauge("simulate", *VIOLATES[1:], "--walks", "100", "--seed", "3", "--json", "-").out)
    schema("result").validate(document)
    assert (document["walks"], document["seed"], document["stopped"]) == (100, 3, None)
    assert sum(document["steps_taken"].values()) > 100


def test_of_progress_walks_see_where_everything_stops() -> None:
    """In Peterson's algorithm nobody has to ask. That somebody is passed over for ever would take more than a walk."""
    found = {each.name: each for each in simulate(spec_of(peterson()), 200, options=QUICK).outcome.invariants}
    assert {name: each.steps for name, each in found.items()} == {
        "OneInside": None,
        "WhoeverAsksGetsIn": None,
        "OneIsInsideAgainAndAgain": 0,
    }
    trace = found["OneIsInsideAgainAndAgain"].trace
    assert trace is not None
    assert (trace.loop, trace.is_about_runs) == (0, True)


def test_properties_beyond_the_limit_are_inconclusive() -> None:
    """One bit of a word stands for each invariant."""
    made = peterson()
    copies = [replace(made.invariants[0], name=f"OneInside{number}") for number in range(PREDICATE_LIMIT - 1)]
    found = simulate(spec_of(replace(made, invariants=tuple(copies))), 20, options=QUICK).outcome.invariants
    assert [each.name for each in found[-2:]] == [liveness.name for liveness in made.progress]
    assert {each.verdict for each in found} == {Verdict.INCONCLUSIVE}
    assert all(each.is_about_runs for each in found[-2:])


@pytest.mark.slow
def test_what_walks_say_of_progress_is_so() -> None:
    """On random protocols: one that stops with a property still pending has a run that violates it."""
    fallen = 0
    for seed in range(60):
        made = with_liveness(random_graph(seed), list(Course)[seed % 4], seed)
        (seen,) = simulate(spec_of(made), 50, options=QUICK).outcome.invariants
        (checked,) = check_protocol(made, Options(cache=False)).invariants
        assert seen.verdict is Verdict.INCONCLUSIVE or checked.verdict is Verdict.VIOLATED
        fallen += seen.verdict is Verdict.VIOLATED
    assert fallen > 5


# Which walks


def test_results_do_not_depend_on_the_workers() -> None:
    name = "published/truncate-to-high-watermark"
    alone = walked(name, 20_000).outcome  # several batches
    shared = walked(name, 20_000, workers=3).outcome
    assert shared.explored.steps_taken == alone.explored.steps_taken
    assert shared.invariants == alone.invariants
    assert walked(name, 20_000, seed=8).outcome.explored.steps_taken != alone.explored.steps_taken


def test_an_action_is_drawn_first_and_then_its_parameters() -> None:
    """Of the three first steps two raise a flag, and yet it is every second walk that begins with one."""
    found = simulate(spec_of(flags(raise_flag, repeat)), 3_000, options=Options(depth=2))
    assert found.outcome.explored.steps_taken == pytest.approx({"raise_flag": 1_500, "repeat": 1_500}, abs=100)


def test_walks_begin_in_every_initial_state() -> None:
    """One of the two initial states is a deadlock."""
    model = counter(6)
    found = simulate(spec_of(replace(model, initial=((0, 0), (5, 0)))), 1_000, options=Options(depth=2))
    assert found.ended == pytest.approx(500, abs=60)
    assert found.ended + found.outcome.explored.generated == found.walks == 1_000


def test_only_a_walk_that_is_too_long_for_memory_is_refused() -> None:
    assert walked(walks=50, depth=10**9).ended == 50
    with pytest.raises(UsageError, match="lower --depth"):
        simulate(spec_of(flags(raise_flag, pass_on)), 1, options=Options(depth=10**9))


def test_walks_end_at_their_depth_or_where_nothing_is_enabled() -> None:
    endless = simulate(spec_of(flags(raise_flag, pass_on)), 10, options=Options(depth=5))
    assert (endless.outcome.explored.generated, endless.ended) == (40, 0)
    ended = walked(walks=50)
    assert ended.ended == 50


# What ends them early


def test_the_first_violation_ends_them_with_fail_fast() -> None:
    found = walked("published/truncate-to-high-watermark", fail_fast=True)
    again = walked("published/truncate-to-high-watermark", found.walks, workers=2)
    assert found.stopped is Stopped.FAIL_FAST
    assert 0 < found.walks < 1_000
    assert again.outcome.explored.steps_taken == found.outcome.explored.steps_taken
    before = walked("published/truncate-to-high-watermark", found.walks - 1)
    assert before.outcome.verdict is Verdict.INCONCLUSIVE


@pytest.mark.slow
def test_somebody_ends_them() -> None:
    class Impatient(Observer):
        heard = 0

        def done(self, count: int, wanted: int, what: str) -> None:
            assert (what, wanted) == ("walks", 10**9)
            self.heard = count

        def interrupted(self) -> bool:
            return self.heard > 0

    observer = Impatient()
    found = simulate(small("published/kip-320"), 10**9, observer=observer)
    assert (found.stopped, found.walks) == (Stopped.INTERRUPTED, observer.heard)
    timed = simulate(small("published/kip-320"), 10**9, options=Options(time_limit=2.0))
    assert timed.stopped is Stopped.TIME_LIMIT


@pytest.mark.slow
def test_a_ctrl_c_gives_what_was_seen() -> None:
    strike = "console.ProgressLine.done = lambda line, *done: os.kill(os.getpid(), signal.SIGINT)"
    ended = driven(strike, "simulate", *HOLDS[1:], "--walks", str(10**9))
    assert ended.code == 3
    assert "ended early it was interrupted" in ended.unwrapped
    assert without_progress(ended.err) == ""


def test_a_model_error_is_reported_with_its_steps() -> None:
    @action
    def up(state: Any) -> None:
        state.level = state.level + 1

    @invariant
    def is_low(state: Any) -> Any:
        return state.level < 3

    def model(limit: int) -> Spec:
        return spec_of(protocol("lift", variables={"level": Range(0, limit)}, actions=[up], invariants=[is_low]))

    with pytest.raises(ModelFault, match="It happens after 3 steps: up\\(\\), up\\(\\), up\\(\\)"):
        simulate(model(2), 10)
    assert simulate(model(2), 10, options=Options(depth=3)).stopped is None  # the error is beyond the depth
    found = simulate(model(3), 10)
    assert (found.outcome.verdict, found.stopped) == (Verdict.VIOLATED, Stopped.FAULT)
    assert found.outcome.fault is not None


# Shortening


def test_a_long_way_is_shortened_to_what_is_needed() -> None:
    """A flag goes round in circles before somebody is done."""
    model = flags(raise_flag, pass_on, finish)
    numbers = [model.step_numbers[name, arguments] for name, arguments in CIRCLES]
    long = replay(model, model.invariants[0], model.initial[0], [model.steps[number] for number in numbers])
    assert [step.action for step in shortened(long, Options()).steps] == ["finish"]


def test_steps_that_are_needed_only_together_are_found() -> None:
    """Neither of the two counters may run ahead, so that no step can be left out alone."""
    spec = small("published/truncate-to-high-watermark").changed(invariants=["WeakIsr"])
    shortest, found = check(spec).invariants[0].steps, simulate(spec, 10_000).outcome.invariants[0].steps
    assert found == shortest

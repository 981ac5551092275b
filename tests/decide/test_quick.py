"""`--method quick` stops at the first counterexample, and never contradicts the complete search."""

import json
import random
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from mutant_models import mutated
from schedule import instead_of, with_budgets
from tiny_protocols import source, tiny
from unjudged import check, check_protocol

from tidegauge import check as check_from_python
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks import bounded as bounded_check
from tidegauge.checker.core.result.mutants import mutants_of
from tidegauge.checker.core.trace import replay
from tidegauge.checker.methods import induction, sampling
from tidegauge.checker.methods.known_runs import replay_known_runs
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.methods.plans import budgets, conditions
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.traits import Traits
from tidegauge.model.errors import ExitCode, ModelFault
from tidegauge.model.language.evaluate import apply, enabled, evaluate, step_text

pytestmark = pytest.mark.usefixtures("elsewhere")

QUICK = Options(method="quick")
DESIGNS = Path(__file__).parents[1] / "data" / "designs"
GRID = """var n: Range(0, 9)
var m: Range(0, 9)
action count: s.n < 8 -> s.n = s.n + 1
action other: s.m < 8 -> s.m = s.m + 1
"""
#: `Low` fails after 7 steps, and `Apart` after 12.
TWO = GRID + "invariant low: s.n < 7\ninvariant apart: (s.n < 6) | (s.m < 6)\n"


@pytest.fixture
def _sampled_at_once(monkeypatch):
    """Small protocols take the path of large ones."""
    with_budgets(monkeypatch, SHORT_SEARCH_STATES=5)
    with_budgets(monkeypatch, TRIAL_BFS=10)
    with_budgets(monkeypatch, MAX_AFFORDABLE_BFS=0)
    monkeypatch.setattr(conditions, "MIN_SAMPLES_TO_COMPILE", 1)
    monkeypatch.setattr(LemmaLearning, "goals", [])


@pytest.fixture
def _no_proof(monkeypatch):
    monkeypatch.setattr(induction, "_run_shared_attempt", None)


@pytest.fixture
def _no_known_runs(monkeypatch):
    instead_of(monkeypatch, replay_known_runs, lambda _: ())


def written(text, more=""):
    Path("own.py").write_text(source(text))
    names = json.dumps(tiny(text).invariant_names)
    Path("own.toml").write_text(f'title = "t"\nprotocol = "own.py:tiny"\ninvariants = {names}\n{more}')
    return "own.toml"


def reported(*arguments):
    ended = tidegauge("check", *arguments, "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended.code, document


def violation(outcome, protocol):
    """The first one, replayed on a protocol that the search has not seen."""
    found = next(each for each in outcome.invariants if each.trace)
    steps = [protocol.steps[step.number] for step in found.trace.steps]
    predicate = protocol.invariants[protocol.invariant_names.index(found.name)]
    assert replay(protocol, predicate, found.trace.states[0], steps).is_counterexample
    return found


def is_counterexample_of(protocol, trace):
    named = {step_text(protocol, step): step for step in protocol.steps}
    state = protocol.initial[trace.protocol.initial.index(trace.states[0])]  # a fix may add variables
    for step in (named.get(step_text(trace.protocol, each)) for each in trace.steps):
        if step is None or not enabled(step, state):
            return False
        state = apply(protocol, step, state)
    return not evaluate(protocol.invariants[0].expr, state)


@pytest.mark.usefixtures("_no_proof")
def test_auto_tries_no_proof_of_what_a_short_search_refutes():
    assert [each.steps for each in check_protocol(tiny(TWO), Options(method="auto")).invariants] == [7, 12]


@pytest.mark.usefixtures("_no_proof")
def test_a_trace_of_the_short_search_is_a_shortest_one_and_the_rest_is_undecided():
    code, document = reported(written(TWO), "--method", "quick")
    low, apart = document["invariants"].values()
    assert (code, low["steps"], low["shortest"], apart["verdict"]) == (1, 7, True, "inconclusive")


@pytest.mark.usefixtures("_sampled_at_once")
def test_a_trace_of_width_search_is_shrunk_and_not_called_shortest(monkeypatch):
    monkeypatch.setattr(budgets, "PROOF_SCALE", 0.001)
    code, document = reported(written(TWO), "--method", "quick")
    low = document["invariants"]["Low"]
    assert (code, low["steps"], low["method"], low["shortest"]) == (1, 7, "quick", False)
    assert document["slices"]["slices"] == 1


@pytest.mark.usefixtures("_sampled_at_once")
def test_holds_needs_a_proof_or_a_complete_search():
    safe = GRID + "var x: Bool()\ninvariant safe: ~s.x\n"
    unproved = tiny(safe + "action trip: s.n == 9 -> s.x = True\n")
    assert [each.method for each in check_protocol(tiny(safe), QUICK).invariants] == ["proof"]
    searched = check_protocol(unproved, QUICK)
    assert (searched.verdict, searched.explored.complete, searched.explored.distinct) == (Verdict.HOLDS, True, 81)
    assert check_protocol(unproved, replace(QUICK, max_states=40)).verdict is Verdict.INCONCLUSIVE


@pytest.mark.usefixtures("_sampled_at_once")
def test_a_limit_on_the_depth_binds_width_search_too():
    outcome = check_protocol(tiny(TWO), replace(QUICK, depth=7))
    assert (outcome.verdict, outcome.explored.stopped) == (Verdict.INCONCLUSIVE, Stopped.DEPTH)
    assert violation(check_protocol(tiny(TWO), replace(QUICK, depth=8)), tiny(TWO)).steps == 7


@pytest.mark.usefixtures("_sampled_at_once")
def test_the_step_that_violates_a_step_invariant_may_pass_the_depth():
    names = {}
    exec(source(GRID + "invariant early: after.n < 6\n").replace("early(s, ", "early(s, after"), names)
    model = names["tiny"]()
    exact, found = (check_protocol(model, replace(options, depth=6)) for options in (Options(), QUICK))
    assert [each.steps for each in (*exact.invariants, *found.invariants)] == [6, 6]


@pytest.mark.usefixtures("_sampled_at_once")
def test_a_model_error_behind_a_counterexample_does_not_hide_it():
    model = tiny(GRID + "action over: s.n == 8 -> s.m = s.m + 9\ninvariant far: (s.n < 1) | (s.m < 7)\n")
    assert violation(check_protocol(model, QUICK), model).steps == 8


@pytest.mark.usefixtures("_sampled_at_once")
@pytest.mark.parametrize(("method", "phase", "steps"), [("quick", "shrinking", 7), ("auto", "proving lemmas", 1)])
def test_an_interruption_keeps_the_counterexample(method, phase, steps):
    class Interrupting(Observer):
        def phase(self, name):
            if name == phase:
                raise KeyboardInterrupt

    model = tiny(GRID + f"invariant low: s.n < {steps}\ninvariant any: s.m < 9\n")
    for _ in ("cold", "warm"):
        assert violation(check_protocol(model, Options(method=method), Interrupting()), model).steps >= steps


def test_a_small_model_that_is_not_proved_is_searched_without_sampling(monkeypatch):
    with_budgets(monkeypatch, SHORT_SEARCH_STATES=5)
    outcome = check_protocol(tiny(TWO), QUICK)
    assert (outcome.invariants[0].steps, outcome.invariants[0].method, outcome._account.sampling) == (7, "search", None)


@pytest.mark.usefixtures("_sampled_at_once")
def test_a_counterexample_at_smaller_bounds_only_is_a_warning(monkeypatch):
    monkeypatch.setattr(budgets, "PROOF_SCALE", 0.001)
    monkeypatch.setattr(Traits, "smaller_bounds", lambda _: [{"top": 0}])
    code, document = reported(
        written(GRID + "action trip: s.m == 9 -> s.n = 9\ninvariant low: s.n < 8 + top\n", 'never_enabled = ["trip"]'),
        "--method=quick",
    )
    assert (code, document["invariants"]["Low"]["verdict"]) == (0, "holds")
    assert document["slices"]["only_smaller"] == {"Low": {"top": 0}}


def test_a_cached_proof_needs_no_search(monkeypatch):
    model = tiny(GRID + "invariant low: s.n < 9\n")
    assert check_protocol(model, Options(method="auto")).verdict is Verdict.HOLDS
    monkeypatch.setattr(bounded_check, "compiled", None)
    assert check_protocol(model, Options(method="auto")).verdict is Verdict.HOLDS


@pytest.mark.slow
def test_only_check_stops_early_for_a_spec():
    path = written(TWO, 'method = "quick"\n[expect]\nLow = { violated = 7 }\nApart = { violated = 12 }\n')
    assert {name: len(trace) for name, trace in check_from_python(path).traces.items()} == {"Low": 7}
    assert [each.steps for each in check(load_spec(path)).invariants] == [7, 12]
    assert tidegauge("gate", path).code == 0


@pytest.mark.parametrize("option", ["--all", "--threats", "--stretch", "--coverage"])
def test_options_that_need_every_result_are_refused(option):
    assert tidegauge("check", written(TWO), "--method", "quick", option).code is ExitCode.MISTAKE


KAFKA = {"replicas": 2, "log_size": 1, "records": 2, "epochs": 3, "crashes": 1, "losses": 1}


def check_unless_faulty(model, options):
    """Return None for a model error that comes before any violation, which a check raises."""
    with suppress(ModelFault):
        return check_protocol(model, options)
    return None


@pytest.mark.slow
@pytest.mark.usefixtures("_sampled_at_once")
@pytest.mark.parametrize(
    ("name", "bounds", "count"),
    [("two-phase-commit", {"managers": 2}, 6), ("policies/truncation", KAFKA, 100)],
    ids=["two-phase-commit", "kafka"],
)
def test_mutants_have_the_verdict_of_the_search(name, bounds, count, monkeypatch):
    # These models are so small that the usual budgets would sample each state many times.
    with_budgets(monkeypatch, FIRST_SAMPLE=20_000, SHORT_SAMPLE=50_000, LONG_SAMPLE=100_000, MAX_SAMPLE=200_000)
    original, verdicts = load_spec(name).changed(bounds).protocol(), set()
    for mutant in random.Random(1).sample(mutants_of(original), count):
        model = mutated(original, mutant)
        exact = check_unless_faulty(model, Options(symmetry="off"))
        found = check_unless_faulty(model, replace(QUICK, symmetry="off"))
        if exact is None or exact.fault:
            assert found is None or found.fault or found.verdict is Verdict.VIOLATED, mutant
            continue
        verdicts.add(found.verdict)
        assert found.verdict is exact.verdict, mutant
        for own, other in zip(found.invariants, exact.invariants, strict=True):
            assert own.verdict in (other.verdict, Verdict.INCONCLUSIVE), mutant
            assert own.steps in (None, other.steps) or (own.method == "quick" and own.steps > other.steps), mutant
    assert verdicts >= {Verdict.HOLDS, Verdict.VIOLATED}


@pytest.mark.slow
def test_a_counterexample_carries_over_to_more_replicas_unless_a_bound_prevents_it():
    sizes = {"replicas": 2}
    spec = load_spec("policies/truncation-none").changed(sizes, invariants=["Agreement"])
    trace = check(spec).invariants[0].trace
    assert Replayer(spec.changed({"replicas": 3}).protocol()).carry_over(trace).is_counterexample
    assert Replayer(spec.changed({"epochs": 1}).protocol()).carry_over(trace) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "steps"),
    [
        ("late-marker", 9),
        ("caught-up-expansion", 6),
        ("stale-shrink", 7),
    ],
)
@pytest.mark.usefixtures("_no_proof")
def test_a_faulty_design_is_refuted_before_any_proof(design, steps):
    spec = load_spec(DESIGNS / design / "faulty.toml")
    first, second = (check(spec, replace(QUICK, workers=workers)) for workers in (1, 2))
    assert violation(first, spec.protocol()).steps == steps
    assert violation(second, spec.protocol()).trace.states == violation(first, spec.protocol()).trace.states


#: The losses that the fixes leave are excluded, by the assumption or by switching off their operation.
SAFE = {
    "unclean_stops": "below-min-isr",
    "assumption": "none",
    "elr_switch": "none",
    "failed_directory": "none",
    "offline_replicas": "fenced",
    "min_insync_change": "none",
    "retention": "none",
}
#: A reassignment can leave one replica, which one unclean stop then empties. So each case has only one of the two.
NO_REASSIGNMENT = {"reassignment": "none"}, {}
NO_CRASH = {}, {"crashes": 0, "losses": 0}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("released", "without"),
    [
        ({"positions": "kept"}, NO_REASSIGNMENT),
        ({"known_metadata": "drops-request"}, NO_REASSIGNMENT),
        ({"isr_refusal": "same-partition-epoch"}, NO_REASSIGNMENT),
        ({"stale_broker_epoch": "accepted-if-fenced"}, NO_REASSIGNMENT),
        ({"removal": "leaves-isr"}, NO_CRASH),
    ],
    ids=["re-election", "forgotten-expansion", "overtaken-request", "pre-crash-fetch", "replaced-replica"],
)
def test_with_every_operation_the_loss_that_a_fix_prevents_is_found(released, without, request):
    if without is not NO_CRASH:  # there, width search is too slow, and a known run finds the loss
        request.getfixturevalue("_no_known_runs")
    features, bounds = without
    fixed = load_spec("current/kafka-fixed").changed(bounds, SAFE | features, ["NoAcknowledgedLoss"])
    faulty = replace(fixed.changed(features=released), reachable=())
    trace = violation(check(faulty, QUICK), faulty.protocol()).trace
    assert is_counterexample_of(faulty.protocol(), trace)
    assert not is_counterexample_of(fixed.protocol(), trace)


def test_a_huge_model_gets_a_breadth_first_search_only_for_a_shallow_counterexample(monkeypatch):
    monkeypatch.setattr(sampling, "HUGE_MODEL_SIZE", 0)
    monkeypatch.setattr(conditions, "MIN_SAMPLES_TO_COMPILE", 0)
    outcomes = [check_protocol(tiny(GRID + f"invariant low: s.n < {top}\n"), QUICK) for top in (3, 7, 9)]
    found = [(each.invariants[0].steps, each.invariants[0].method) for each in outcomes]
    assert found == [(3, "search"), (7, "quick"), (None, "proof")]
    assert outcomes[1].explored.distinct == 0


WITHOUT = """abandoned-future-log forgotten-expansion late-offset overtaken-request pre-crash-fetch raised-min-isr
re-election replaced-replica trimmed-epoch"""
FURTHER = """diverging_fetch=counted admission=any-life commit_waits_for=isr isr_expansion=high-watermark
answer_fencing=none"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "words",
    [
        *(f"current/kafka --invariant {name}" for name in ("Durability", "Agreement")),
        *(f"current/without-{name}" for name in WITHOUT.split()),
        *(f"current/kafka-fixed --invariant Durability --set {fault}" for fault in FURTHER.split()),
    ],
)
@pytest.mark.usefixtures("_no_proof", "_no_known_runs")
def test_search_alone_finds_each_violation_of_the_current_model(words):
    code, document = reported(*words.split(), "--method", "quick")
    assert (code, document["verdict"]) == (1, "violated")
    assert document["slices"]["states"] > 0

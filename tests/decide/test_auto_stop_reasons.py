"""However `--method auto` ends, it says `holds` only of what does, and is settled only if nothing is open."""

from dataclasses import replace
from itertools import combinations
from pathlib import Path

import pytest
from schedule import with_budgets
from tiny_protocols import distances, source, tiny
from unjudged import check_protocol

from tidegauge.checker import run
from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.prove import rounds
from tidegauge.checker.methods import action_coverage, induction, known_runs, searches
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault

pytestmark = pytest.mark.usefixtures("elsewhere")

AUTO = Options(method="auto", workers=1)
MODEL = """
var n: Range(0, 9)
var x y: Bool()
action count: s.n < 8 -> s.n = s.n + 1
action trip: s.n == 9 -> s.y = True
invariant proved: ~s.x
invariant searched: ~s.y
invariant early: s.n != 1
invariant late: s.n != 7
witness near: s.n == 2
witness far: s.n == 6
witness never: s.n == 9
always_reachable ends: s.n == 8
always_reachable returns: s.n != 8
"""
#: The verdict on each after the complete search, and after one that is cut short at 4 steps.
VERDICTS = {
    "Searched": (Verdict.HOLDS, Verdict.INCONCLUSIVE),
    "Early": (Verdict.VIOLATED, Verdict.VIOLATED),
    "Late": (Verdict.VIOLATED, Verdict.INCONCLUSIVE),
    "Near": (Verdict.HOLDS, Verdict.HOLDS),
    "Far": (Verdict.HOLDS, Verdict.INCONCLUSIVE),
    "Never": (Verdict.INCONCLUSIVE, Verdict.INCONCLUSIVE),
}


def selected(*names):
    model = tiny(MODEL)
    witnesses = [name for name in names if name in model.witness_names]
    return model.selecting(["Proved", *(name for name in names if name not in witnesses)], witnesses)


def verdicts(outcome):
    reached = {name: Verdict.INCONCLUSIVE if at is None else Verdict.HOLDS for name, at in outcome.witnesses.items()}
    return {each.name: each.verdict for each in outcome.invariants} | reached


@pytest.mark.parametrize("names", [(), *combinations(VERDICTS, 2)], ids="-".join)
def test_what_is_left_is_settled_only_if_all_of_it_is_found(names):
    for limit in ({}, {"max_states": 5}, {"depth": 4}):
        outcome = check_protocol(selected(*names), replace(AUTO, **limit))
        expected = {"Proved": Verdict.HOLDS} | {name: VERDICTS[name][bool(limit)] for name in names}
        assert verdicts(outcome) == expected
        assert outcome.verdict is min(
            expected.values(), key=[Verdict.VIOLATED, Verdict.INCONCLUSIVE, Verdict.HOLDS].index
        )
        assert bool(outcome.reasons) is (Verdict.INCONCLUSIVE in expected.values())
        assert [each.name for each in outcome.invariants if each.method == "proof"] == ["Proved"]


def test_failing_fast_leaves_the_others_open():
    outcome = check_protocol(selected("Early", "Late", "Searched"), replace(AUTO, fail_fast=True))
    assert outcome.explored.stopped is Stopped.FAIL_FAST
    assert [verdicts(outcome)[name] for name in ("Late", "Searched")] == [Verdict.INCONCLUSIVE] * 2


@pytest.mark.parametrize(("name", "verdict"), [("Ends", Verdict.HOLDS), ("Returns", Verdict.VIOLATED)])
def test_liveness_needs_every_state(name, verdict):
    for model in (selected(name), selected(name, "Near")):
        assert verdicts(check_protocol(model, AUTO))[name] is verdict
        short = check_protocol(model, replace(AUTO, max_states=5))
        assert (short.verdict, short.explored.stopped) == (Verdict.INCONCLUSIVE, Stopped.MAX_STATES)


def test_only_a_limit_on_the_search_is_harmless_once_all_is_found(monkeypatch):
    searched = searches._search_and_collect

    def ending(stopped):
        def changed(*arguments):
            counted, found = searched(*arguments)
            counts = replace(counted.statistics, explored=replace(counted.statistics.explored, stopped=stopped))
            return replace(counted, statistics=counts), found

        monkeypatch.setattr(searches, "_search_and_collect", changed)
        return check_protocol(selected("Near"), AUTO).explored.stopped

    settled = {each.value for each in Stopped if ending(each) is Stopped.SETTLED}
    assert settled == {"answered", "fail-fast", "max-states", "depth", "memory-limit", "settled"}


@pytest.mark.parametrize("stopped", [Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT])
@pytest.mark.parametrize("phase", ["proof", "search"])
def test_an_interruption_keeps_only_what_is_proved(phase, stopped, monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt if stopped is Stopped.INTERRUPTED else LimitReached(stopped)

    monkeypatch.setattr(
        *((rounds, "certificates") if phase == "proof" else (searches, "_search_and_collect")), interrupt
    )
    outcome = check_protocol(selected("Searched", "Ends"), replace(AUTO, cache=False))
    assert (outcome.verdict, outcome.explored.stopped) == (Verdict.INCONCLUSIVE, stopped)
    holding = {name for name, each in verdicts(outcome).items() if each is Verdict.HOLDS}
    assert holding == ({"Proved"} if phase == "search" else set())


@pytest.mark.parametrize(
    ("steps", "names", "is_searched"),
    [
        (["count()"] * 6, ("Near", "Far"), False),
        (["count()"] * 5, ("Near", "Far"), True),
        (["count()"] * 9, ("Near", "Never"), True),  # the last step is not enabled
        (["count()"] * 6, ("Near", "Late"), True),
        (["count()"] * 6, ("Near", "Returns"), True),
    ],
)
def test_stored_runs_spare_the_search_only_if_they_reach_all_that_is_left(steps, names, is_searched, monkeypatch):
    monkeypatch.setattr(known_runs, "_list_runs", lambda _: [steps])
    outcome, lengths = check_protocol(selected(*names), AUTO), distances(tiny(MODEL))
    assert bool(outcome.explored.distinct) is is_searched
    assert outcome.witnesses == {name: lengths.get(name) for name in outcome.witnesses}
    assert outcome.verdict is check_protocol(selected(*names), Options(workers=1)).verdict


def test_a_model_error_is_not_hidden_by_a_reached_witness():
    text = MODEL + "var m: Range(0, 1)\naction jump: s.n == 8 -> s.m = s.m + 1\n"
    for _ in ("proved", "cached"):
        with pytest.raises(ModelFault):
            check_protocol(tiny(text).selecting(["Proved"], ["Near"]), AUTO)


def test_a_cached_proof_counts_only_for_its_own_goals(monkeypatch):
    receipt = object.__new__(induction.CachedProof)
    receipt._proved_names, receipt._in_domains = {"Late", "Other"}, True
    monkeypatch.setattr(induction, "recall", lambda *_: receipt)
    assert [(each.method, each.steps) for each in check_protocol(selected("Late"), AUTO).invariants] == [
        ("search", None),
        ("search", 7),
    ]


@pytest.mark.parametrize("live", [0, 1, 2, 3], ids=["first", "middle", "last", "none"])
def test_an_action_is_proved_never_enabled_only_if_each_of_its_steps_is(live, monkeypatch):
    """`n` stops at 8, so only the step with `k == live` can run, and only the learner gets that far."""
    with_budgets(monkeypatch, SINGLE_SAMPLE=0)
    monkeypatch.setattr(action_coverage, "MAX_BFS_STATES", 3)
    with_budgets(monkeypatch, SHORT_SEARCH_STATES=3)
    text = MODEL + f"action rare(k: Range(0, 2)): s.n == where(k == {live}, 8, 9) -> s.y = True\n"
    Path("own.py").write_text(source(text))
    Path("own.toml").write_text('title = "t"\nprotocol = "own.py:tiny"\ninvariants = ["Proved"]\nreachable = []\n')
    outcome = run.check(load_spec("own.toml"), AUTO)
    can_run = "Searched" in distances(tiny(text))
    assert can_run is (live < 3)
    assert ("rare" in outcome.never_enabled, "rare" in outcome._seen) == (not can_run, can_run)

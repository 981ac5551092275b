"""When reductions are used, on protocols of a few lines."""

from dataclasses import replace

import pytest
from tiny_protocols import tiny
from unjudged import check_protocol

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.search.reduced import search
from tidegauge.checker.core.search.reduced.probe import Large, probe
from tidegauge.checker.core.search.reduced.search import may_reduce
from tidegauge.checker.core.trace import replay
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError

pytestmark = pytest.mark.usefixtures("elsewhere")

CLOCK = """
    var c: Range(0, 9)
    var junk: Bool()
    action tick: s.c < 9 -> s.c = s.c + 1; s.junk = True
    normaliser tidy: s.junk = False
"""
INVARIANTS = "invariant near: s.c < 1\ninvariant far: s.c < 6\ninvariant further: s.c < 8\ninvariant safe: s.c < 10\n"
WITNESSES = "witness soon: s.c == 1\nwitness late: s.c == 5\nwitness later: s.c == 7\n"
FULL = CLOCK + INVARIANTS + WITNESSES
FORCED = Options(reduce_above=3)


def best(text, options=FORCED):
    return search.best_search(tiny(text), None, options, options.clock(SILENT), None)


@pytest.mark.parametrize(
    "changes", [{"reductions": False}, {"symmetry": "off"}, {"symmetry": "audit"}, {"coverage": True}], ids=str
)
def test_options_that_need_every_state_rule_out_reductions(changes):
    assert may_reduce(tiny(FULL), FORCED)
    assert not isinstance(best(FULL, replace(FORCED, **changes)), search.ReducedSearch)


def test_liveness_is_checked_without_reductions():
    outcome = check_protocol(tiny(CLOCK + "invariant safe: s.c < 10\nalways_reachable clean: ~s.junk"), FORCED)
    assert (outcome.is_reduced, outcome.invariants[1].verdict) == (False, Verdict.VIOLATED)


def test_a_reduced_search_reports_every_property_under_its_own_name():
    for _ in ("probed", "from the cache"):
        outcome = check_protocol(tiny(FULL), FORCED)
        assert outcome.is_reduced
        assert [each.steps for each in outcome.invariants] == [1, 6, 8, None]
        assert outcome.witnesses == {"Soon": 1, "Late": 5, "Later": 7}
        assert outcome.invariants[-1].verdict is Verdict.HOLDS


@pytest.mark.parametrize(("limit", "value"), [("depth", 6), ("max_states", 5)])
def test_a_limit_leaves_a_reduced_search_inconclusive(limit, value):
    outcome = check_protocol(tiny(FULL), replace(FORCED, **{limit: value}))
    assert (outcome.is_reduced, outcome.invariants[-1].verdict) == (True, Verdict.INCONCLUSIVE)


@pytest.mark.parametrize(
    ("text", "fail_fast", "depth"),
    [
        pytest.param(FULL, True, 2, id="near-violation"),
        pytest.param(FULL.replace("s.c < 1\n", "s.c < 11\n"), True, 7, id="far-violation"),
        pytest.param(CLOCK + WITNESSES, False, 8, id="all-witnesses"),
        pytest.param(CLOCK + WITNESSES + "invariant near: s.c < 1", False, 10, id="not-for-witnesses"),
    ],
)
def test_a_reduced_search_ends_where_the_plain_one_would(text, fail_fast, depth):
    assert best(text, replace(FORCED, fail_fast=fail_fast)).exploration.depth == depth


def test_a_limit_during_the_proofs_keeps_violations_and_proves_nothing(monkeypatch):
    def out_of_time(*_, **__):
        raise LimitReached(Stopped.TIME_LIMIT, "proving")

    monkeypatch.setattr(search, "reduced_as_begun", out_of_time)
    verdicts = [each.verdict for each in check_protocol(tiny(FULL), FORCED).invariants]
    assert verdicts == [Verdict.VIOLATED, *[Verdict.INCONCLUSIVE] * 3]


def test_a_reduced_trace_is_confirmed_by_the_evaluator(monkeypatch):
    found = best(FULL)
    monkeypatch.setattr(
        type(found), "trace_to_state", lambda _, goal, __: replay(found.protocol, goal, found.protocol.initial[0], ())
    )
    with pytest.raises(InternalError):
        found.trace_to(found.protocol.invariants[1])


def test_a_probe_that_a_limit_ends_settles_nothing():
    options = replace(FORCED, depth=2)
    assert not isinstance(probe(tiny(FULL), None, options, options.clock(SILENT)), Large)


# Unbounded searches

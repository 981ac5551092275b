"""When reductions are used, and when a search in a window may say `holds`, on protocols of a few lines."""

from dataclasses import dataclass, replace
from types import SimpleNamespace

import pytest
from tiny_protocols import tiny

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.prove.prover import symmetry_by_sat
from tidegauge.checker._core.reduced import search, unbounded
from tidegauge.checker._core.reduced.probe import Large, probe
from tidegauge.checker._core.reduced.search import may_reduce
from tidegauge.checker._core.reduced.unbounded import settled_witnesses, unbounded_search
from tidegauge.checker.options import Options
from tidegauge.checker.run import check_protocol
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.unbounded import proof_window
from tidegauge.model.errors import InternalError, UsageError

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


def test_a_reduced_trace_is_confirmed_by_the_evaluator():
    found = best(FULL)
    with pytest.raises(InternalError):
        found._trace_at(found.protocol.invariants[1], 0)


def test_a_probe_that_a_limit_ends_settles_nothing():
    options = replace(FORCED, depth=2)
    assert not isinstance(probe(tiny(FULL), None, options, options.clock(SILENT)), Large)


# Unbounded searches


@dataclass(frozen=True)
class Window:
    """Stands in for a Kafka spec with unbounded epochs, whose protocol is `text` with TOP for the bound."""

    text: str
    epochs: int = 3
    unbounded: tuple = ("epochs",)
    code: tuple = ()
    queries: tuple = ()
    sought: tuple = ()
    name: str = "tiny"
    invariants: tuple = ("Safe",)

    @property
    def protocol_source(self):
        return SimpleNamespace(bounds=lambda: {"epochs": self.epochs, "replicas": 1})

    def all_bounds(self):
        return {"epochs": self.epochs}

    def _resized(self, bounds):
        return replace(self, **bounds)

    def protocol(self):
        return tiny(self.text.replace("TOP", str(self.epochs)))


ELECTIONS = """
    var epochs: Range(0, TOP)
    var c: Range(0, 5)
    action elect: s.epochs < TOP -> s.epochs = s.epochs + 1; s.c = where(s.c < 5, s.c + 1, 5)
    invariant safe: s.c < 6
"""
REFUNDED = ELECTIONS + "refund back [epochs, up]: s.epochs > 0 -> s.epochs = s.epochs - 1\n"
CRASHES = "var crashes: Range(0, 2)\nrefund restore [crashes, up]: s.crashes > 0 -> s.crashes = s.crashes - 1\n"


def in_window(spec, options=FORCED, observer=SILENT):
    protocol = spec.protocol()
    return unbounded_search(spec, protocol, symmetry_by_sat(protocol, 100), options, options.clock(observer), None)


@pytest.mark.parametrize(
    ("spec", "stopped"),
    [
        pytest.param(Window(REFUNDED), None, id="proved"),
        pytest.param(Window(REFUNDED + "var up: Set(Pair)"), None, id="proved-with-symmetry"),
        pytest.param(
            Window(REFUNDED + CRASHES + "invariant small: s.epochs < 4", unbounded=("epochs", "crashes")),
            Stopped.UNPROVED,
            id="both-bounds-and-fails-in-wider",
        ),
        pytest.param(
            Window(
                REFUNDED + "var x: Bool()\nnormaliser tidy: s.x = False\n"
                "action on: s.x = True\ninvariant off: ~s.x | (TOP > 3)"
            ),
            Stopped.UNPROVED,
            id="wider-has-another-normaliser",
        ),
        pytest.param(Window(REFUNDED, code=("own.py",)), Stopped.CUSTOM_CODE, id="custom-code"),
        pytest.param(Window(REFUNDED, queries=("never",)), Stopped.CUSTOM_CODE, id="query"),
        pytest.param(Window(REFUNDED + "witness one: s.epochs == 1", sought=("One",)), Stopped.UNPROVED, id="refuted"),
        pytest.param(Window(ELECTIONS + "normaliser same: s.c = s.c"), Stopped.UNPROVED, id="no-refund"),
        pytest.param(
            Window(REFUNDED.replace("s.epochs > 0", "s.epochs > 2")),
            Stopped.WINDOW_FULL,
            id="full",
        ),
        pytest.param(Window(REFUNDED + "invariant small: s.epochs < 4"), Stopped.UNPROVED, id="refund-fails-in-wider"),
        pytest.param(
            Window(
                REFUNDED + "var x: Bool()\nnormaliser tidy: s.x = False\ninvariant off: ~s.x | (TOP < 4)\n"
                "action on: s.x = True"
            ),
            Stopped.UNPROVED,
            id="normaliser-fails-in-wider",
        ),
        pytest.param(
            Window(REFUNDED + 'var up: Set(Pair)\ninvariant odd: ~s.up.has("A") | (TOP < 4)'),
            Stopped.UNPROVED,
            id="symmetry-fails-in-wider",
        ),
    ],
)
def test_an_unbounded_search_is_complete_only_if(spec, stopped):
    exploration = in_window(spec).exploration
    assert (exploration.stopped, exploration.complete) == (stopped, stopped is None)


def test_custom_code_is_inconclusive_when_only_crashes_are_unbounded():
    spec = Window(REFUNDED.replace("epochs", "crashes"), unbounded=("crashes",))
    assert in_window(spec).exploration.complete
    assert in_window(replace(spec, code=("own.py",))).exploration.stopped is Stopped.CUSTOM_CODE


def test_a_limit_in_the_window_is_not_forgotten():
    assert in_window(Window(REFUNDED), replace(FORCED, max_states=2)).exploration.stopped is Stopped.MAX_STATES


def test_a_limit_during_the_proofs_in_the_wider_window_is_inconclusive(monkeypatch):
    def out_of_time(*_):
        raise LimitReached(Stopped.TIME_LIMIT, "proving symmetry")

    monkeypatch.setattr(unbounded, "symmetry_report", out_of_time)
    assert in_window(Window(REFUNDED), replace(FORCED, time_limit=600)).exploration.stopped is Stopped.TIME_LIMIT
    with pytest.raises(LimitReached):
        in_window(Window(REFUNDED))


def test_an_unbounded_search_warns_before_it_searches(monkeypatch):
    events, search, observer = [], unbounded.search_reduced, Observer()
    observer._cannot_hold = lambda _: events.append("warning")
    monkeypatch.setattr(unbounded, "search_reduced", lambda *all_: events.append("search") or search(*all_))
    no_refund, wider_fails = ELECTIONS + "normaliser same: s.c = s.c", REFUNDED + "invariant small: s.epochs < 4"
    for spec, fail_fast, warns, stopped in [
        (Window(REFUNDED), False, False, None),
        (Window(REFUNDED), True, False, None),
        (Window(REFUNDED, code=("own.py",)), True, True, Stopped.CUSTOM_CODE),
        (Window(no_refund), True, True, Stopped.UNPROVED),
        (Window(no_refund, queries=("never",)), False, True, Stopped.UNPROVED),
        (Window(wider_fails), False, True, Stopped.UNPROVED),
        (Window(wider_fails), True, False, Stopped.UNPROVED),
    ]:
        events.clear()
        found = in_window(spec, replace(FORCED, fail_fast=fail_fast), observer)
        assert (events, found.exploration.stopped) == (["warning"] * warns + ["search"], stopped)


@pytest.mark.parametrize(
    ("more", "options"), [("invariant low: s.c < 2", FORCED), ("", replace(FORCED, memory_limit=2**40))]
)
def test_a_likely_counterexample_or_a_limit_puts_the_wider_window_last(monkeypatch, more, options):
    events, search = [], unbounded.search_reduced
    monkeypatch.setattr(unbounded, "search_reduced", lambda *all_: events.append("search") or search(*all_))
    monkeypatch.setattr(unbounded, "_is_proved_beyond_window", lambda *_: events.append("proof"))
    assert in_window(Window(REFUNDED + more), options).exploration.stopped is Stopped.UNPROVED
    assert events == ["search", "proof"]


def test_an_observer_needs_only_the_released_methods():
    released = ("spec", "phase", "expecting", "progress", "done", "interrupted")
    observer = SimpleNamespace(**dict.fromkeys(released, lambda *_: False))
    assert in_window(Window(REFUNDED, code=("own.py",)), observer=observer).exploration.stopped is Stopped.CUSTOM_CODE


def test_an_unbounded_search_refuses_liveness():
    with pytest.raises(UsageError):
        in_window(Window(REFUNDED + "always_reachable end: s.c == 5"))


def test_a_violation_beyond_the_window_is_replayed_with_the_bound_it_needs():
    found = in_window(Window(REFUNDED + "invariant few: s.c < 5"))
    trace = found.trace_to(found.protocol.invariants[1])
    assert (len(trace.steps), trace.bounds) == (5, (("epochs", 5),))


@pytest.mark.parametrize(
    "change", [{"text": ELECTIONS + "normaliser same: s.c = s.c\n"}, {"code": ("own.py",)}, {"queries": ("q",)}]
)
def test_a_violation_that_depends_on_the_size_of_the_window_is_not_reported(change):
    spec = replace(Window(REFUNDED), **change)
    found = in_window(replace(spec, text=spec.text + "invariant few: s.c < TOP"))
    assert found.trace_to(found.protocol.invariants[1]) is None


def test_only_plain_witnesses_are_settled_in_the_window():
    spec = Window(
        REFUNDED + "invariant few: s.c < 1\nwitness one: s.c == 1\nwitness asked: s.c == 2", sought=("Asked",)
    )
    assert list(settled_witnesses(spec, spec.protocol(), None, FORCED, FORCED.clock(SILENT))) == ["One"]


@pytest.mark.parametrize(("name", "more"), [("kraft/kip-966", 3), ("published/kip-320", 6)])
def test_the_wider_window_has_room_for_the_epochs_of_every_broker(name, more):
    source = load_spec(name).changed({"replicas": 3, "epochs": 4}).protocol_source
    assert proof_window(source) == {"epochs": 4 + more}

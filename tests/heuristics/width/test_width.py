"""Width search, against a breadth-first search by the evaluator."""

from dataclasses import replace

import pytest
import strategies
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from tiny_protocols import source, tiny

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.search.exhaustive import prepare
from tidegauge.checker.core.trace import replay
from tidegauge.checker.heuristics.width import search_pass
from tidegauge.checker.heuristics.width.frontier import Frontier
from tidegauge.checker.heuristics.width.program import LemmaProgram
from tidegauge.checker.heuristics.width.search import WidthSearch
from tidegauge.checker.heuristics.width.tables import FALSE_COUNT_MASK
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import load_spec
from tidegauge.model import language as tg
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import evaluate, successors
from tidegauge.model.language.expr import walk

PLAIN = Options(symmetry="off")
ENDLESS = 10**12
GRID = """var n: Range(0, 40)
var m: Range(0, 40)
action count: s.n < 40 -> s.n = s.n + 1
action other: s.m < 40 -> s.m = s.m + 1
"""
#: The first attempt keeps only the edges of the grid, so `Spot` needs restarts.
TWO = GRID + "invariant low: s.n < 7\ninvariant spot: (s.n != 23) | (s.m != 17)\n"


def width(protocol, options=DEFAULTS, observer=SILENT, seed=0):
    return WidthSearch(prepare(protocol, PLAIN), options, options.clock(observer), seed)


def run_of(protocol, *actions):
    steps = {step.action: step for step in protocol.steps}
    return replay(protocol, protocol.invariants[0], protocol.initial[0], [steps[name] for name in actions])


def reachable(protocol):
    """The depth of each state, the actions that run, and whether there is a fault."""
    depths, taken, has_fault = dict.fromkeys(protocol.initial, 0), set(), False
    for state in (queue := list(depths)):
        assume(len(queue) < 2_000)
        try:
            for step, after in list(successors(protocol, state)):
                taken.add(step.action)
                if after not in depths:
                    depths[after] = depths[state] + 1
                    queue.append(after)
        except ModelFault:
            has_fault = True
    return depths, taken, has_fault


@pytest.mark.slow
@settings(max_examples=40)
@given(strategies.protocols(), st.data())
def test_in_the_end_it_meets_what_a_complete_search_meets(protocol, data):
    lemmas = [replace(each, name=f"Lemma{each.name}") for each in protocol.witnesses]
    initial = data.draw(st.lists(strategies.states(protocol), min_size=1, max_size=4, unique=True))
    protocol = replace(protocol, initial=tuple(initial), lemma_sources=tuple(lambda x=each: x for each in lemmas))
    depths, taken, has_fault = reachable(protocol)
    search = width(protocol)
    for each in (*protocol.invariants, *protocol.witnesses):
        met = {state for state in depths if evaluate(each.expr, state) == (each in protocol.witnesses)}
        trace = search.advance(ENDLESS, [each.name])
        assert bool(trace) == bool(met)
        if trace:
            short = search.shrink_trace(trace)
            assert {trace.states[-1], short.states[-1]} <= met
            assert len(short.steps) <= len(trace.steps)
    assert search.advance(ENDLESS, actions=["absent"]) is None
    assert (search.actions_taken, search.fault is not None) == (taken, has_fault)


def test_a_second_payload_is_named_with_its_line_and_a_run(caplog):
    @tg.action
    def tick(state):
        tg.require(state.clock < 9)
        state.clock += 1

    @tg.action
    def tell(state):
        state.net.time.send(now=state.clock)

    net = tg.Messages(time=tg.Record(payload=tg.Record(now=tg.Range(0, 9))))
    search = width(tg.protocol("p", variables={"net": net, "clock": tg.Range(0, 9)}, actions=[tick, tell]))
    search.advance(ENDLESS, actions=["absent"])
    assert search.fault.where.source() == "state.net.time.send(now=state.clock)"
    assert search.fault.why.endswith("3 steps: tell(), tick(), tell()")
    assert search.fault.why in caplog.text


def assert_partitioned_as_by_the_evaluator(protocol, conditions, states):
    prepared, found = prepare(protocol, PLAIN), []
    plan = search_pass.PassSettings(
        LemmaProgram(prepared.packing, conditions), states, (), 1, 0, range(64 * prepared.packing.words), 0
    )
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Frontier, "add", lambda _self, partitions, _entries: found.extend(partitions))
        next(search_pass.SearchPass(prepared, search_pass.load_width_kernels(PLAIN.kept()), plan).run_batches())
    truths = [tuple(evaluate(each, state) for each in conditions) for state in states]
    assert [each & FALSE_COUNT_MASK for each in found] == [each.count(0) for each in truths]
    assert len({*found}) == len({*truths}) == len({*zip(found, truths, strict=True)})


@pytest.mark.slow
@settings(max_examples=40)
@given(st.data())
def test_a_partition_is_a_set_of_false_lemmas(data):
    protocol = strategies.protocol_of(data.draw(strategies.variables(data.draw(strategies.scalarsets()))))
    conditions = data.draw(strategies.expression_pools(protocol.cells, size=30))["bool"]
    assume(all(-(2**15) <= node.low <= node.high < 2**15 for node in walk(conditions)))
    states = data.draw(st.lists(strategies.states(protocol), min_size=1, max_size=8, unique=True))
    assert_partitioned_as_by_the_evaluator(protocol, conditions, states)


def test_partitions_are_right_in_every_lane_and_across_registers():
    model = tiny("var k: Range(-3, 60)\n" + TWO + "invariant mixed: s.n * s.k - s.m < 40\ninvariant top: s.m < 33\n")
    states = [(number % 64 - 3, number % 41, number % 37) for number in range(700)]
    assert_partitioned_as_by_the_evaluator(model, [each.expr for each in model.invariants], states)


def test_levels_take_turns_and_so_do_their_partitions():
    frontier, one, other = Frontier(), 1 << 16 | 1, 2 << 16 | 1
    frontier.add([0, 0, 0, one, one, other], [3, 1, 2, 11, 10, 20])
    assert frontier.take(4) + frontier.take(4) == [1, 10, 2, 20, 3, 11]


def test_pauses_and_other_targets_do_not_change_the_result():
    whole, paused = width(tiny(TWO), seed=3), width(tiny(TWO), seed=3)
    expected = whole.advance(ENDLESS, ["Spot"])
    assert paused.advance(5, ["Spot"]) is None
    assert 5 <= paused.states < whole.states
    low = paused.advance(ENDLESS, ["Spot", "Low"])
    assert (paused.advance(ENDLESS, ["Spot"]).states, paused.states) == (expected.states, whole.states)
    assert whole.advance(0, ["Low"]).states == low.states


def test_without_targets_it_ends_when_the_actions_are_taken():
    search = width(tiny(TWO + "action early: s.n == 3 -> s.m = 0\naction late: s.n == 30 -> s.m = 0\n"))
    assert search.advance(ENDLESS, actions=["early"]) is None
    assert search.actions_taken == {"count", "other", "early"}


def test_the_depth_counts_levels():
    assert width(tiny(TWO), Options(depth=7)).advance(ENDLESS, ["Low"]) is None
    assert len(width(tiny(TWO), Options(depth=8)).advance(ENDLESS, ["Low"]).steps) == 7


def test_a_trace_ends_with_the_step_that_violates_a_step_invariant():
    names = {}
    exec(source(GRID + "invariant early: after.n < 6\n").replace("early(s, ", "early(s, after"), names)
    search = width(names["tiny"]())
    trace = search.advance(ENDLESS, ["Early"])
    assert trace.states[-1] == search.shrink_trace(trace).states[-1] == (6, 0)


def test_the_last_of_64_predicates_is_met():
    model = tiny(GRID + "".join(f"invariant i{number}: s.n + s.m < {64 - number}\n" for number in range(64)))
    search = width(model)
    assert [len(search.advance(ENDLESS, [name]).steps) for name in ("I63", "I0")] == [1, 64]


def test_a_full_memory_restarts_the_search(monkeypatch):
    monkeypatch.setattr(search_pass, "MAX_BYTES", 4_000)
    search = width(tiny(TWO))
    assert search.advance(500, ["Spot"]) is None
    assert search.states >= 500


class Interrupted(Observer):
    def interrupted(self):
        return True


@pytest.mark.parametrize(
    ("limits", "observer", "stopped"),
    [
        ({}, Interrupted(), Stopped.INTERRUPTED),
        ({"time_limit": 0}, SILENT, Stopped.TIME_LIMIT),
        ({"memory_limit": 1}, SILENT, Stopped.MEMORY_LIMIT),
    ],
)
def test_a_limit_ends_the_search_and_loses_no_trace(limits, observer, stopped):
    model = tiny(TWO)
    search = width(model, Options(**limits), observer)
    with pytest.raises(LimitReached) as raised:
        search.advance(ENDLESS, ["Spot"])
    assert raised.value.stopped is stopped
    trace = run_of(model, "other", *["count"] * 7)
    if stopped is Stopped.INTERRUPTED:  # Ctrl-C ends the whole check, which has the long trace by then
        with pytest.raises(LimitReached):
            search.shrink_trace(trace)
    else:
        assert search.shrink_trace(trace).is_counterexample


def test_shrinking_replaces_an_action_that_has_no_part_in_the_violation():
    model = tiny(TWO + "action rare: s.n == 2 -> s.n = 3; s.m = 9\n")
    trace = run_of(model, "other", "count", "count", "rare", *["count"] * 4)
    assert [step.action for step in width(model).shrink_trace(trace).steps] == ["count"] * 7


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "bounds", "steps"),
    [("examples/multi-paxos", {"ballots": 3}, 19), ("current/without-trimmed-epoch", {}, 30)],
)
def test_a_deep_violation_is_found_on_the_whole_model(name, bounds, steps):
    protocol = load_spec(name).changed(bounds).protocol()
    search = width(protocol)
    trace = search.shrink_trace(search.advance(5_000_000, protocol.invariant_names))
    assert trace.is_counterexample
    assert len(trace.steps) <= steps


def test_with_too_many_partitions_only_the_number_of_false_lemmas_counts(monkeypatch):
    monkeypatch.setattr(search_pass, "_MAX_PARTITIONS", 3)
    model = tiny(TWO + "invariant left: s.n < 2\ninvariant right: s.m < 2\n")
    lemmas = tuple(lambda x=each: x for each in model.invariants[2:])
    model = replace(model, invariants=model.invariants[:2], lemma_sources=lemmas)
    assert width(model).advance(100_000, ["Spot"]).states[-1] == (23, 17)

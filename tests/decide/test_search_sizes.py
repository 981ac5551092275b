"""A harsher version of a design is searched at sizes that reach every path of the edit."""

from dataclasses import replace

import pytest
from schedule import conclusion
from typed_edits import NOTES, after, project

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.machine import MAX_SEARCHED_SIZE
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION
from tidegauge.checker.options import Options
from tidegauge.checker.review.shortcuts import undone
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

LAG = "len(source.log) - len(own.log)"


def counts_what_is_sent(condition):
    return after(NOTES, f"if {condition}:", "    source.positions[follower] = len(own.log) + 1")


@pytest.mark.parametrize(
    ("condition", "sizes"),
    [
        (f"{LAG} > 0", []),
        (f"{LAG} > 2", [4]),
        (f"len(own.log) >= 2 and {LAG} > 2", [4, 5]),
        (f"len(own.log) >= 3 and {LAG} > 3", [5, 7]),
        (f"len(own.log) >= 5 and {LAG} > 5", [7, MAX_SEARCHED_SIZE + 1]),
        (f"len(own.log) >= 100 and {LAG} > 100", [5, 7]),
        (f"own.log.is_full and len(own.log) < 2 and {LAG} > 0", [4]),
        (f"log_size > records and {LAG} > 0", []),
    ],
    ids=["none", "one-number", "twice-2", "twice-3", "beyond-any-search", "lowered", "impossible", "two-bounds"],
)
def test_the_sizes_reach_a_sum_of_numbers(condition, sizes):
    spec = load_spec(project("small", counts_what_is_sent(condition)))
    check = conclusion(spec, Options(workers=1)).machine_check
    assert (check.lowered or check).list_search_sizes() == sizes


def test_the_sizes_reach_each_guard_while_the_others_hold():
    guards = after("require(offset < len(source.log))", "require(offset >= 2, len(source.log) - offset <= 2)")
    check = conclusion(load_spec(project("small", guards)), Options(workers=1)).machine_check
    assert check.list_search_sizes() == [4, 5]


def test_a_loss_behind_two_small_numbers_is_found():
    spec = load_spec(project("small", counts_what_is_sent(f"len(own.log) >= 2 and {LAG} > 2")))
    ending = conclusion(spec, Options(workers=1))
    proofs = (InvariantOutcome("Durability", Verdict.HOLDS),)
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=proofs), tried_all_sizes=True)
    ending.run_plan([Row("", undone.check_without_shortcuts, plan=HARSHER_VERSION)])
    assert ending.build_outcome().verdict is Verdict.VIOLATED

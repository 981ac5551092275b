"""Induction leaves liveness open. That is no failure to diagnose, and it hides none."""

import shlex

import pytest
from command_line import tidegauge
from reports import certify_report
from sized_protocols import certified

from tidegauge.checker.report.certify import check_command

pytestmark = pytest.mark.usefixtures("elsewhere")

ADVICE = "Only liveness is open"


def counter(invariant, guard="s.n < size - 1"):
    text = f"var n: Slot\naction up: {guard} -> s.n += 1\nalways_reachable live: s.n > 0\n"
    return certified(text + (invariant and f"invariant safe: {invariant}"), diagnose=True)


def is_advised(found):
    return ADVICE in str([*certify_report(found, 200)])


@pytest.mark.parametrize("invariant", ["s.n < size", "s.n < 5"])
def test_no_search_at_bounds_that_are_proved(invariant):
    found = counter(invariant)
    assert found.invariants[0].is_proved == is_advised(found) == ("size" in invariant)
    assert not found.is_proved
    assert "searching" not in found.phases


def test_a_false_invariant_is_refuted():
    found = counter("s.n < 2")
    assert (len(found.invariants[0].trace.steps), is_advised(found)) == (2, False)


def test_a_model_error_is_shown_without_any_invariant():
    found = counter("", guard="True")
    assert found.counterexample.fault
    assert not is_advised(found)


@pytest.mark.parametrize("invariant", ["s.n < size", ""])
def test_the_advised_command_decides_liveness(invariant):
    assert is_advised(found := counter(invariant))
    assert tidegauge(*shlex.split(check_command(found))[1:]).code == 0


@pytest.mark.slow
def test_liveness_is_not_advised_at_the_sizes_of_a_proof():
    tidegauge("new", "mine", "--policy")
    ended = tidegauge("certify", "mine/mine.toml", "--replicas=2", "--invariant=TruncationEnds", "--workers=1")
    assert (ended.code, ADVICE in ended.unwrapped) == (3, True)
    assert ended.out.endswith("tidegauge check mine/mine.toml --replicas 2 --invariant TruncationEnds\n")

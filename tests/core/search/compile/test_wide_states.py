"""States of up to 2,048 bits give the results of the reference search, in every kind of search."""

from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest
from command_line import tidegauge
from conformance import whole_group
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.search.compile import native
from tidegauge.checker.core.search.explore import breadth_first, reference
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.threads import sharded_store
from tidegauge.checker.heuristics.simulate.simulation import simulate
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

NARROW, WIDEST = 2, 168
BOUNDS = {"replicas": 5, "log_size": 3, "records": 3}


@pytest.fixture(params=[44, WIDEST])
def cells(request):
    return request.param


@pytest.fixture
def _shared_from_the_start(monkeypatch):
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(sharded_store, "ROUND", 50)
    monkeypatch.setattr(sharded_store, "SHARDS_IN_FILES", 3)
    monkeypatch.setattr(checkpoint, "MARK_SECONDS", 0)
    monkeypatch.setattr(checkpoint, "MARK_SHARE", float("inf"))


@cache
def wide(cells):
    return load_spec(ROOT / "tests/data/language/wide-states/wide.toml").changed(bounds={"cells": cells})


@cache
def plainly(cells, symmetry):
    protocol = wide(cells).protocol()
    return reference.search(protocol, whole_group(protocol) if symmetry == "on" else None)


def assert_as_the_reference(outcome, found):
    explored = outcome.explored
    assert explored.complete
    assert (explored.distinct, explored.generated, explored.depth) == (found.distinct, found.generated, found.depth)
    assert [each.steps for each in outcome.invariants] == [None, found.depth_of("OneCopyOfAnEdit") - 1]


def test_the_limit_is_2048_bits():
    assert sum(cell.domain.bits for cell in wide(WIDEST).protocol().cells) == 2_028 < MOST_BITS
    with pytest.raises(UsageError, match="2,052 bits"):
        wide(WIDEST + 2).protocol()


def test_a_preset_keeps_its_messages_in_wide_states():
    features = load_spec("releases/kafka-4.3").changed(bounds=BOUNDS).all_features()
    assert (features["isr_messages"], features["fetch_requests"]) == ("separate", "may-be-late")


@pytest.mark.parametrize("symmetry", ["on", "off"])
def test_a_search(cells, symmetry):
    outcome = check(wide(cells), Options(symmetry=symmetry, reductions=False))
    assert outcome.symmetry.order == (6 if symmetry == "on" else 1)
    assert_as_the_reference(outcome, plainly(cells, symmetry))


@pytest.mark.slow("168-{'workers': 2}", "168-{'workers': 3, 'scratch': PosixPath('.')}")
@pytest.mark.usefixtures("_shared_from_the_start")
@pytest.mark.parametrize("options", [{"workers": 2}, {"workers": 3, "scratch": Path()}], ids=str)
def test_threads_and_disk(cells, options):
    outcome = check(wide(cells), Options(reductions=False, **options))
    assert_as_the_reference(outcome, plainly(cells, "on"))


@pytest.mark.slow
@pytest.mark.usefixtures("_shared_from_the_start")
def test_a_checkpoint(cells):
    options, folder = Options(symmetry="off", reductions=False), Path("kept")
    assert not check(wide(cells), replace(options, checkpoint=folder, max_states=200)).explored.complete
    marks = (folder / "marks").read_bytes()
    assert_as_the_reference(check(wide(cells), replace(options, resume=folder)), plainly(cells, "off"))
    assert marks
    assert (folder / "marks").read_bytes().startswith(marks)


@pytest.mark.slow("44-True", "168-False", "168-True")
@pytest.mark.parametrize("is_optimised", [False, True])
def test_reductions(cells, is_optimised, monkeypatch):
    """The normaliser clears the last cell of a released node, so the reference's states say how many remain."""
    if is_optimised:
        monkeypatch.setattr(native, "_OPTIMISE_AFTER_STATES", 0)
    outcome = check(wide(cells), Options(reduce_above=10, cache=not is_optimised))
    found = plainly(cells, "on")
    number = {str(cell.path): cell.number for cell in found.protocol.cells}
    pairs = [(number[f"{path}.phase"], number[f"{path}.data[{cells - 1}]"]) for path in nodes_of(number)]

    def cleared(state):
        unused = {last for phase, last in pairs if state[phase] == 0}
        return found.representative(tuple(0 if at in unused else value for at, value in enumerate(state)))

    assert outcome.explored.distinct == len(set(map(cleared, found.origins))) < found.distinct
    assert [each.steps for each in outcome.invariants] == [None, found.depth_of("OneCopyOfAnEdit") - 1]


def nodes_of(paths):
    return [path.removesuffix(".phase") for path in paths if path.endswith(".phase")]


def test_coverage(cells):
    found, coverage = plainly(cells, "off"), check(wide(cells), Options(coverage=True)).coverage
    taken = dict.fromkeys((each.name for each in found.protocol.actions), 0)
    for step, count in zip(found.protocol.steps, found.steps_taken, strict=True):
        taken[step.action] += count
    assert (coverage.states, {each.action: each.taken for each in coverage.actions}) == (found.distinct, taken)


def test_walks_are_those_of_narrow_states(cells):
    one, other = (simulate(wide(each), 50, options=Options(depth=30)).outcome for each in (cells, NARROW))
    assert one.explored.steps_taken == other.explored.steps_taken
    assert [each.steps for each in one.invariants] == [each.steps for each in other.invariants]
    assert one.invariants[1].steps >= plainly(cells, "on").depth_of("OneCopyOfAnEdit") - 1


def test_liveness_is_that_of_narrow_states(cells):
    names = ["NodesAreReleased", "AllAreReleasedAtOnce"]
    one, other = (check(wide(each).changed(invariants=names)).invariants for each in (cells, NARROW))
    assert [each.verdict for each in one] == [Verdict.HOLDS, Verdict.VIOLATED]
    assert [(each.steps, each.trap) for each in one] == [(each.steps, each.trap) for each in other]


@pytest.mark.slow
def test_a_program_may_search_the_variant_of_a_release_with_five_replicas():
    Path("five.py").write_text(
        "from tidegauge.model.kafka import Bounds, kafka\n"
        "from tidegauge.model.study.releases import release\n"
        "def five():\n"
        "    return kafka(release('4.3').variant(), Bounds(5, 3, 3, 4, crashes=1, min_insync=3, losses=1))\n"
    )
    Path("five.toml").write_text('title = "Five"\nprotocol = "five.py:five"\ninvariants = ["NoAcknowledgedLoss"]\n')
    assert tidegauge("check", "five.toml", "--max-states=100", "--no-symmetry", "--workers=1").code == 3
    spec = load_spec("five.toml")
    found = reference.search(spec.protocol(), enough=100)
    explored = check(spec, Options(symmetry="off", reductions=False, depth=found.depth)).explored
    assert explored.distinct == found.distinct

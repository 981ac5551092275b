"""Code starts unoptimised and is optimised after a fixed amount of work; no result shows which one ran."""

import ctypes
import os
from types import SimpleNamespace

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from local_cluster import LocalCluster
from strategies import protocols, states

from tidegauge.checker.base.cache import NO_CACHE, Cache, user_cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.group import Component, Group
from tidegauge.checker.core.search.compile import native, toolchain
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.tiers import optimiser_of
from tidegauge.checker.core.search.compile.truths import compile_truths
from tidegauge.checker.core.search.exhaustive import Prepared
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import explore
from tidegauge.checker.core.search.explore.core.visited import VisitedStore, addresses_of
from tidegauge.checker.core.search.explore.disk.columns import Storage
from tidegauge.checker.heuristics.width.plain_walks import run_plain_walks
from tidegauge.checker.options import Options
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import evaluate

PROTOCOL = kafka(NAMED_VARIANTS["published/kip-101"], Bounds(2, 2, 2, 3))
PACKING = Packing(PROTOCOL)
GROUP = Group((Component(PROTOCOL.scalarsets[0].name, (0, 1)),), PROTOCOL.scalarsets)
INITIAL = [PACKING.pack(state) for state in PROTOCOL.initial]
PREDICATES = len(PROTOCOL.invariants) + len(PROTOCOL.witnesses)


def compiled(enough=None, cache=NO_CACHE):
    functions = Prepared(PROTOCOL, PACKING, native.compile_native(PROTOCOL, PACKING, GROUP, cache)).functions
    if enough is not None:
        optimiser_of(functions.code).enough = enough
    return functions


def is_optimised(functions):
    """Whether calls go to the optimised code."""
    optimiser = optimiser_of(functions.code)
    targets = {name: ctypes.c_void_p.from_address(at).value for name, at in optimiser.pointers.items()}
    return optimiser.optimised is not None and targets == optimiser.optimised.addresses


def searched(functions, **options):
    return explore(functions, INITIAL, predicates=PREDICATES, cache=user_cache(), **options)


def findings(found):
    return found.level_sizes, found.steps_taken, found.first, found.path(found.distinct - 1), found.stopped


@pytest.fixture(scope="module")
def unoptimised():
    functions = compiled()
    found = searched(functions)
    assert not is_optimised(functions)
    return found


@pytest.mark.slow("2")
@pytest.mark.parametrize("workers", [1, 2])
def test_a_search_that_switches_finds_the_same(unoptimised, workers, monkeypatch):
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 10)
    functions = compiled(enough=unoptimised.distinct // 3)
    assert findings(searched(functions, workers=workers)) == findings(unoptimised)
    assert is_optimised(functions)


@pytest.mark.slow
def test_disk_and_cluster_find_the_same_with_vector_code(unoptimised, tmp_path, monkeypatch):
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 10)
    monkeypatch.setattr(breadth_first, "WORTH_SENDING", 10)
    monkeypatch.setattr(os, "fsync", lambda _: None)
    code = native.portable(PROTOCOL, PACKING, GROUP).compile(NO_CACHE)
    functions = Prepared(PROTOCOL, PACKING, code).functions
    assert addresses_of(functions).canonical_many
    members = LocalCluster(SimpleNamespace(functions=functions, predicates=PREDICATES), tmp_path / "members", 2)
    for place in ({"storage": Storage(tmp_path)}, {"cluster": lambda: members}):
        found = searched(functions, **place)
        assert not isinstance(found.store, VisitedStore)
        assert findings(found) == findings(unoptimised)


@pytest.mark.slow
def test_short_searches_add_up_and_the_next_process_starts_optimised(unoptimised, tmp_path):
    functions = compiled(unoptimised.distinct * 3 // 2, Cache(tmp_path))
    searched(functions)
    assert not is_optimised(functions)
    assert optimiser_of(compiled(cache=Cache(tmp_path)).code)
    searched(functions)
    assert is_optimised(functions)
    again = compiled(cache=Cache(tmp_path))
    assert optimiser_of(again.code) is None
    assert findings(searched(again)) == findings(unoptimised)


def test_an_interruption_while_optimising_keeps_what_was_found(unoptimised, monkeypatch):
    def interrupted(*_):
        raise KeyboardInterrupt

    functions = compiled(enough=unoptimised.distinct // 3)
    monkeypatch.setattr(toolchain, "compile_object", interrupted)
    found = searched(functions)
    assert found.stopped is Stopped.INTERRUPTED
    assert found.path(found.distinct - 1) == unoptimised.path(found.distinct - 1)


@pytest.mark.slow
def test_walks_that_switch_find_the_same():
    def walked(prepared):
        results = run_plain_walks(prepared, 20_000, 30, 1, Options(), SILENT)
        return results.steps_taken.tolist(), results.target_paths, results.deadlocks

    plain, switching = (
        Prepared(PROTOCOL, PACKING, native.compile_native(PROTOCOL, PACKING, GROUP, NO_CACHE)) for _ in range(2)
    )
    optimiser_of(switching.functions.code).enough = 100
    assert walked(switching) == walked(plain)
    assert (is_optimised(plain.functions), is_optimised(switching.functions)) == (False, True)


@pytest.mark.slow
@given(protocols(), st.data())
def test_truths_equal_the_evaluators_at_both_levels(protocol, data):
    conditions = [each.expr for step in protocol.steps for each in step.guard]
    packing, some = Packing(protocol), data.draw(st.lists(states(protocol), min_size=8, max_size=8))
    rows = np.array([packing.pack(state) for state in some], np.uint64)
    expected = [sum(bool(evaluate(each, state)) << lane for lane, state in enumerate(some)) for each in conditions]
    kind = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64, ctypes.c_void_p, ctypes.c_uint64)
    for stored in (8, 2**40):
        code, bits = compile_truths(packing, conditions, NO_CACHE, stored), np.zeros(len(conditions), np.uint8)
        kind(code.truths)(rows.ctypes.data, 8, bits.ctypes.data, 1)
        assert bits.tolist() == expected

"""A search on a cluster finds what one core finds, whatever is lost on the way. (With Ray: `test_ray.py`.)"""

from __future__ import annotations

import itertools
import os
import re
import shutil
from collections import deque
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from local_cluster import LocalCluster
from small_systems import PlainSearch, System, counters, faulty, keyed, necklaces, pancakes, scattered, still

from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import Exploration, Limits, Stopped
from tidegauge.checker.core.search.explore.cluster import coordinator as cluster
from tidegauge.checker.core.search.explore.cluster.coordinator import ClusterStore, _deal_pieces, _take_pieces
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.disk.columns import Column
from tidegauge.model.errors import MissingError

SYSTEMS: dict[str, Callable[[], System]] = {
    "counters": lambda: counters(3, 12),
    "pancakes": lambda: pancakes(6, 2),
    "necklaces": lambda: necklaces(12),
    "four-words": lambda: scattered(4, 2_000),
    "still": still,
}


@pytest.fixture(autouse=True)
def _shared_from_the_first_level(monkeypatch: pytest.MonkeyPatch) -> None:
    """Small searches are shared too, in rounds so small that there are many, with a mark for every level. Nobody waits
    for the disk: only the power would need that."""
    monkeypatch.setattr(breadth_first, "WORTH_SENDING", 0)
    monkeypatch.setattr(cluster, "ROUND", 100)
    monkeypatch.setattr(cluster, "MARK_SECONDS", 0)
    monkeypatch.setattr(cluster, "MARK_SHARE", float("inf"))
    monkeypatch.setattr(Column, "sync", lambda _: None)
    monkeypatch.setattr(os, "fsync", lambda _: None)


@cache
def system(name: str) -> System:
    return SYSTEMS[name]()


def findings(found: Exploration) -> tuple[Any, ...]:
    """Everything but the time."""
    states = np.concatenate(list(found.store.blocks())).tolist()
    paths = [found.path(number) for number in range(0, found.distinct, 7)]
    return sorted(map(tuple, states)), paths, found.level_sizes, found.steps_taken, found.first, found.complete


def expected(search: PlainSearch) -> tuple[Any, ...]:
    paths = [path(search, number) for number in range(0, len(search.states), 7)]
    counts = tuple(search.level_sizes), tuple(search.steps_taken), tuple(search.first)
    return sorted(search.states), paths, *counts, search.complete


def path(search: PlainSearch, number: int) -> list[tuple[tuple[int, ...], int | None]]:
    states: list[tuple[tuple[int, ...], int | None]] = []
    while (origin := search.origins[number]) is not None:
        states.append((search.states[number], origin[1]))
        number = origin[0]
    return [(search.states[number], None), *reversed(states)]


@pytest.mark.slow
@pytest.mark.parametrize("members", [1, 2, 4])
@pytest.mark.parametrize("name", SYSTEMS)
def test_it_finds_what_a_plain_search_finds(name: str, members: int, tmp_path: Path) -> None:
    found = system(name).explored(cluster=partial(LocalCluster, system(name), tmp_path, members))
    assert isinstance(found.store, ClusterStore)
    assert findings(found) == expected(PlainSearch(system(name)))


@pytest.mark.slow
@settings(deadline=None, max_examples=12)
@given(
    key=st.integers(0, 2**16 - 1),
    members=st.integers(1, 4),
    threads=st.integers(1, 3),
    most=st.none() | st.integers(1, 2_000),
    size=st.sampled_from([50, 2**12]),
)
def test_it_does_so_in_random_graphs_and_up_to_any_limit(
    key: int, members: int, threads: int, most: int | None, size: int
) -> None:
    graph = replace(keyed(), initial=((0, key), (1, key)))
    with pytest.MonkeyPatch.context() as patch, TemporaryDirectory() as folder:
        patch.setattr(cluster, "ROUND", size)
        shared_by = LocalCluster(graph, Path(folder), members, threads)
        found = graph.explored(cluster=lambda: shared_by, limits=Limits(max_states=most))
        assert findings(found) == expected(PlainSearch(graph, most))


@pytest.mark.slow
@settings(deadline=None, max_examples=10)
@given(key=st.integers(0, 2**12 - 1), members=st.integers(1, 4), threads=st.integers(1, 2))
def test_it_stops_at_the_same_fault(key: int, members: int, threads: int) -> None:
    graph = replace(keyed(), initial=((0, key << 3 | 0b11 | 1 << 19),))
    alone = graph.explored()
    with TemporaryDirectory() as folder:
        shared = graph.explored(cluster=partial(LocalCluster, graph, Path(folder), members, threads))
        assert (shared.stopped, shared.fault) == (alone.stopped, alone.fault)
        if alone.fault is not None:
            assert shared.path(alone.fault.index) == alone.path(alone.fault.index)
            assert (shared.steps_taken, shared.distinct) == (alone.steps_taken, alone.distinct)


def test_a_model_error_is_reported_with_its_state_and_step(tmp_path: Path) -> None:
    searched = faulty(100)
    found = searched.explored(cluster=partial(LocalCluster, searched, tmp_path, 2))
    assert found.fault is not None
    assert (found.stopped, found.store.state(found.fault.index), found.fault.step) == (Stopped.FAULT, (99,), 1)
    assert (found.distinct, found.generated) == (101, 2 * 99)


@pytest.mark.parametrize("depth", [1, 9, 36, 37, 38])
def test_it_goes_as_deep_as_it_may(depth: int, tmp_path: Path) -> None:
    alone = system("counters").explored(limits=Limits(depth=depth))
    shared = system("counters").explored(
        limits=Limits(depth=depth), cluster=partial(LocalCluster, system("counters"), tmp_path, 2)
    )
    for name in ("level_sizes", "steps_taken", "first", "stopped"):
        assert getattr(shared, name) == getattr(alone, name)


# Losses


@pytest.mark.slow
@settings(deadline=None, max_examples=12)
@given(strikes=st.sets(st.integers(1, 1_500), min_size=1, max_size=8), members=st.integers(1, 3))
def test_nothing_is_lost_with_a_member(strikes: set[int], members: int) -> None:
    """Members die at any moment: as they take over, in each part of a round, at a mark, while all go back to one, and
    as somebody asks for traces when it is over."""
    calls = itertools.count()
    with TemporaryDirectory() as folder:
        shared_by = LocalCluster(system("counters"), Path(folder), members, struck=lambda: next(calls) in strikes)
        found = system("counters").explored(cluster=lambda: shared_by)
        assert findings(found) == expected(PlainSearch(system("counters")))
    assert (shared_by.mended > members) == (min(strikes) < next(calls))


@pytest.mark.slow
def test_without_marks_it_begins_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cluster, "MARK_SECONDS", 3_600)
    calls = itertools.count()
    shared_by = LocalCluster(system("counters"), tmp_path, 2, struck=lambda: next(calls) == 300)
    assert findings(system("counters").explored(cluster=lambda: shared_by)) == expected(PlainSearch(system("counters")))


@pytest.mark.slow
def test_a_loss_is_announced_with_the_level_and_count_of_the_last_mark(tmp_path: Path) -> None:
    calls = itertools.count()
    shared_by = LocalCluster(system("counters"), tmp_path, 2, struck=lambda: next(calls) == 300)
    warnings: list[str] = []
    exploration = system("counters").explored(cluster=lambda: shared_by, _warn=warnings.append)
    _loss, resumption = warnings
    level, states = map(int, re.findall(r"\d+", resumption.replace(",", "")))
    assert states == sum(exploration.level_sizes[:level])


def test_what_dies_again_and_again_is_given_up(tmp_path: Path) -> None:
    calls = itertools.count()
    shared_by = LocalCluster(system("counters"), tmp_path, 2, struck=lambda: next(calls) % 5 == 4)
    with pytest.raises(MissingError, match="the cluster has lost members 20 times"):
        system("counters").explored(cluster=lambda: shared_by)


@pytest.mark.slow
def test_another_leader_goes_on_from_the_last_mark(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    searched = system("counters")
    ended = searched.explored(cluster=partial(LocalCluster, searched, tmp_path, 2), limits=Limits(max_states=1_500))
    assert (ended.distinct, ended.stopped) == (1_500, Stopped.MAX_STATES)
    del ended
    begun: list[int] = []
    monkeypatch.setattr(checkpoint.Checkpoint, "go_back", _noted(begun, checkpoint.Checkpoint.go_back))
    found = searched.explored(cluster=partial(LocalCluster, searched, tmp_path, 2))
    assert findings(found) == expected(PlainSearch(searched))
    assert min(begun) > 10


@pytest.mark.slow
def test_none_of_its_states_is_given_up(tmp_path: Path) -> None:
    searched = system("counters")
    for most in (1_500, 700):
        ended = searched.explored(cluster=partial(LocalCluster, searched, tmp_path, 2), limits=Limits(max_states=most))
        assert (ended.stopped, 700 < len(ended.store) == ended.distinct) == (Stopped.MAX_STATES, True)
        del ended
    found = searched.explored(cluster=partial(LocalCluster, searched, tmp_path, 2))
    assert findings(found) == expected(PlainSearch(searched))


@pytest.mark.slow("300", "600", "1200")
@pytest.mark.parametrize("most", [300, 450, 600, 1_200])
def test_files_of_an_earlier_beginning_do_not_count(most: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A machine comes back after the others have begun again. Its marks have the same numbers as theirs, but are of
    other levels."""
    searched, begin_level = system("counters"), ClusterStore._begin_level
    beginnings = {"first": (1, most), "second": (2, 1_600)}
    for beginning, (every, limit) in beginnings.items():
        turns = itertools.count(1)

        def begins(store: ClusterStore, every: int = every, turns: Iterator[int] = turns) -> None:
            store._next_mark_time = float("inf") if next(turns) % every else 0
            begin_level(store)

        monkeypatch.setattr(ClusterStore, "_begin_level", begins)
        shared_by = partial(LocalCluster, searched, tmp_path / beginning, 2)
        assert searched.explored(cluster=shared_by, limits=Limits(max_states=limit)).stopped is Stopped.MAX_STATES
    mixed = tmp_path / "mixed"
    shutil.copytree(tmp_path / "first/0", mixed / "0")
    shutil.copytree(tmp_path / "second/1", mixed / "1")
    assert findings(searched.explored(cluster=partial(LocalCluster, searched, mixed, 2))) == expected(
        PlainSearch(searched)
    )


def _noted(marks: list[int], method: Callable[..., Any]) -> Callable[..., Any]:
    def called(storage: checkpoint.Checkpoint, number: int) -> Any:
        marks.append(number)
        return method(storage, number)

    return called


# Order


def test_a_round_takes_pieces_in_order_until_a_member_has_enough() -> None:
    left = deque([(0, 5), (1, 4), (0, 5), (1, 9)])
    assert _take_pieces(left, 2, 7) == ((0, 5), (1, 4), (0, 2))
    assert _take_pieces(left, 2, 7) == ((0, 3), (1, 7))
    assert (_take_pieces(left, 2, 7), left) == (((1, 2),), deque())


def test_all_members_have_equal_shares_of_the_first_level() -> None:
    pieces = _deal_pieces(1_000_001, 3)
    shares = [sum(count for member, count in pieces if member == number) for number in range(3)]
    assert sum(shares) == 1_000_001
    assert max(shares) - min(shares) < 100

"""Several workers find what one finds: the same states, numbers, origins and counts, wherever the search ends."""

from __future__ import annotations

import errno
import mmap
import os
import signal
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from search_findings import expected, findings
from small_systems import (
    PlainSearch,
    System,
    counters,
    endless,
    faulty,
    keyed,
    necklaces,
    pancakes,
    scattered,
    state_with_hash,
    still,
)

from tidegauge.checker.base.cache import user_cache
from tidegauge.checker.base.limits import resident_memory
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import FirstHit, Limits, Stopped, explore
from tidegauge.checker.core.search.explore.core import visited as store
from tidegauge.checker.core.search.explore.core.arrays import WORD
from tidegauge.checker.core.search.explore.core.search_loop import search_loop
from tidegauge.checker.core.search.explore.core.visited import VisitedStore
from tidegauge.checker.core.search.explore.disk import columns
from tidegauge.checker.core.search.explore.disk.columns import Storage
from tidegauge.checker.core.search.explore.threads import sharded_store
from tidegauge.checker.core.search.explore.threads.sharded_store import SHARDS_IN_FILES, ShardedStore
from tidegauge.checker.core.search.explore.threads.shards import Shard, empty_outbox
from tidegauge.model.errors import UsageError

SYSTEMS: dict[str, Callable[[], System]] = {
    "counters": lambda: counters(3, 20),
    "pancakes": lambda: pancakes(7, 2),
    "necklaces": lambda: necklaces(12),
    "one-word": lambda: scattered(1, 4_000),
    "four-words": lambda: scattered(4, 4_000),
    "still": still,
}


@pytest.fixture(autouse=True)
def _shared_from_the_first_level(monkeypatch: pytest.MonkeyPatch) -> None:
    """Small searches are shared too, in rounds so small that outboxes fill up."""
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(sharded_store, "ROUND", 200)


@cache
def system(name: str) -> System:
    return SYSTEMS[name]()


@pytest.mark.slow("counters")
@pytest.mark.parametrize("name", SYSTEMS)
def test_they_find_what_a_plain_search_finds(name: str) -> None:
    found, plain = system(name).explored(workers=3), PlainSearch(system(name))
    assert isinstance(found.store, ShardedStore)
    assert findings(found) == expected(plain)
    for number in range(0, found.distinct, 97):
        assert found.path(number)[-1][0] == found.store.state(number) == plain.states[number]


@pytest.mark.slow
@settings(deadline=None)
@given(
    key=st.integers(0, 2**16 - 1),
    workers=st.integers(2, 5),
    most=st.none() | st.integers(1, 3_000),
    size=st.sampled_from([1, 50, 2**12]),
)
def test_they_do_so_in_random_graphs_and_up_to_any_limit(key: int, workers: int, most: int | None, size: int) -> None:
    graph = replace(keyed(), initial=((0, key), (1, key)))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sharded_store, "ROUND", size)
        found = graph.explored(workers=workers, limits=Limits(max_states=most))
    assert findings(found) == expected(PlainSearch(graph, most))


@pytest.mark.slow
@settings(deadline=None)
@given(key=st.integers(0, 2**12 - 1), workers=st.integers(2, 5))
def test_they_stop_at_the_same_fault(key: int, workers: int) -> None:
    graph = replace(keyed(), initial=((0, key << 3 | 0b11 | 1 << 19),))
    alone, shared = graph.explored(), graph.explored(workers=workers)
    assert (shared.stopped, shared.fault) == (alone.stopped, alone.fault)
    if alone.fault is not None:
        assert shared.path(alone.fault.index) == alone.path(alone.fault.index)
        assert (shared.steps_taken, shared.distinct) == (alone.steps_taken, alone.distinct)


def test_a_model_error_is_reported_with_its_state_and_step() -> None:
    found = faulty(100).explored(workers=2)
    assert found.fault is not None
    assert (found.stopped, found.store.state(found.fault.index), found.fault.step) == (Stopped.FAULT, (99,), 1)
    assert (found.distinct, found.generated, found.first) == (101, 2 * 99, (FirstHit(10, 6),))


def test_shards_have_equal_shares() -> None:
    shares = [len(block) for block in system("four-words").explored(workers=3).store.blocks()]
    assert len(shares) == 6
    assert min(shares) > 0.9 * sum(shares) / 6


@pytest.mark.slow
def test_the_table_of_one_alone_grows_side_by_side(monkeypatch: pytest.MonkeyPatch) -> None:
    """Two workers have one shard. Its table has room for 12,288 states at first."""
    monkeypatch.setattr(store, "SWEEP", 2**12)
    grown: list[Any] = []
    monkeypatch.setattr(store, "give_back", lambda *given: grown.append(given[1:]))
    many = scattered(1, 40_000)
    found = many.explored(workers=2)
    assert len(list(found.store.blocks())) == 1
    assert findings(found) == expected(PlainSearch(many))
    assert len(grown) == 4 + 8


@settings(deadline=None)
@given(
    homes=st.lists(st.one_of(st.integers(0, 31), st.sampled_from((0, 7, 8, 15, 16, 31))), max_size=192),
    data=st.data(),
)
def test_threads_that_grow_a_table_meet_at_borders(homes: list[int], data: st.DataObject) -> None:
    """Of a table of 32 lines each moves 8 at a time. Wherever its slots are at home, and whatever full lines had to
    pass on, all can be found from their home lines on afterwards."""
    slots = store.Slots(256)
    entered = [home << 59 | data.draw(st.integers(0, 1)) << 58 | row for row, home in enumerate(homes, 1)]
    for slot in entered:
        slots.enter(slot)
    with pytest.MonkeyPatch.context() as patch, ThreadPoolExecutor(2) as threads:
        patch.setattr(store, "SWEEP", 64)
        patch.setattr(store, "give_back", lambda *_: None)  # these lines share a page
        assert len(list(slots.grow(search_loop(1, user_cache()).move, threads.map))) == 4
    places = list(slots.table.slots)
    assert sorted(filter(None, places)) == sorted(entered)
    for slot in entered:
        home, place = (slot >> slots.table.shift) * store.SLOTS_OF_A_LINE, places.index(slot)
        assert all(places[(home + passed) % 512] for passed in range((place - home) % 512))


def test_one_may_have_all_states(monkeypatch: pytest.MonkeyPatch) -> None:
    """Its buckets are full long before the outboxes are, and workers begin again where the first of them stopped."""
    monkeypatch.setattr(sharded_store, "ROUND", 4_000)
    seeds = [state_with_hash(number << 32 | number) for number in range(3_000)]
    found = explore(still().functions, seeds, workers=3, cache=user_cache())
    assert [len(block) for block in found.store.blocks()] == [3_000, 0, 0, 0, 0, 0]


def test_the_level_that_violates_is_the_last_one() -> None:
    name = "counters"
    found = system(name).explored(workers=2, stop_mask=0b1000)
    assert (found.stopped, found.depth) == (Stopped.FAIL_FAST, 10)
    assert list(found.level_sizes) == PlainSearch(system(name)).level_sizes[:10]


def test_memory_and_interruptions_end_them_between_rounds() -> None:
    answers = iter([False] * 30 + [True])
    found = endless().explored(workers=2, interrupted=lambda: next(answers))
    assert found.stopped is Stopped.INTERRUPTED
    assert found.distinct == found.generated + 1
    assert found.distinct == sum(map(len, found.store.blocks()))
    assert len(found.path(found.distinct - 1)) == found.depth


@pytest.mark.slow
def test_threads_outlive_a_ctrl_c(monkeypatch: pytest.MonkeyPatch) -> None:
    """They end a moment later, when nobody but them may hold the store that they write to."""
    monkeypatch.setattr(sharded_store, "ROUND", 2**19)
    tree, interrupted = endless(), 0
    tree.explored(workers=3, limits=Limits(max_states=2**16))  # compiles
    before = signal.signal(signal.SIGALRM, signal.default_int_handler)
    try:
        for milliseconds in range(20, 100, 4):
            signal.setitimer(signal.ITIMER_REAL, milliseconds / 1000)
            interrupted += tree.explored(workers=3).stopped is Stopped.INTERRUPTED
    finally:
        signal.signal(signal.SIGALRM, before)
    assert interrupted == 20


@pytest.mark.slow
def test_many_threads_have_addresses_on_a_large_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    """A process has 128 TiB of them, and the words of every shard begin at one of their own."""
    monkeypatch.setattr(columns, "memory_of_machine", lambda: 4 * 2**40)
    found = system("counters").explored(workers=64)
    assert isinstance(found.store, ShardedStore)
    assert findings(found) == expected(PlainSearch(system("counters")))


def test_where_the_system_has_none_for_more_one_goes_on_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(columns, "memory_of_machine", lambda: 2**60)
    found = system("counters").explored(workers=3)
    assert isinstance(found.store, VisitedStore)
    assert findings(found) == expected(PlainSearch(system("counters")))


def test_all_rows_that_will_be_read_are_asked_for(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In small pieces: of a large one Linux reads but the beginning."""
    column, asked = Storage(tmp_path).column("words", WORD, 2), []
    column.make_room(2**18)
    monkeypatch.setattr(columns, "advise", lambda _, advice, *piece: asked.append((advice, *piece)))
    column.expect(2**18 - 2**16)
    assert asked == [(mmap.MADV_WILLNEED, start, 2**20) for start in range(0, 3 * 2**20, 2**20)]


def test_room_for_very_many_steps_takes_no_memory() -> None:
    """A state may have as many successors as there are steps, and all may be for one shard; hardly ever are they."""
    before = resident_memory()
    outbox = empty_outbox(2, 128, 2**15, 20_000)
    for shard in range(128):
        outbox.words[shard * outbox.room * 2] = outbox.news[shard * (outbox.room + 1)] = 1
    assert resident_memory() - before < 8 * 2**20


def test_small_searches_stay_with_one(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 1_000)
    functions = system("counters").functions
    assert isinstance(explore(functions, [(20, 20, 17)], workers=4, cache=user_cache()).store, VisitedStore)


# On a disk


@pytest.fixture(name="short_of_memory")
def _short_of_memory(monkeypatch: pytest.MonkeyPatch) -> int:
    """A limit under which only some shards can have their tables in memory at the same time."""
    used = 2**30
    made: list[Shard] = []
    begin = Shard.__init__

    def noted(shard: Shard, *arguments: Any) -> None:
        made.append(shard)
        begin(shard, *arguments)

    monkeypatch.setattr(Shard, "__init__", noted)
    monkeypatch.setattr(breadth_first, "MEMORY_OF_A_SLICE", 0)
    monkeypatch.setattr(breadth_first, "resident_memory", lambda: 2 * used)
    monkeypatch.setattr(
        sharded_store, "resident_memory", lambda: used + sum(each.table_bytes for each in made[-SHARDS_IN_FILES:])
    )
    return used + 3 * 2**20


@pytest.mark.parametrize("name", ["counters", "necklaces", "four-words", "still"])
def test_on_a_disk_it_is_the_same(name: str, tmp_path: Path) -> None:
    found = system(name).explored(workers=2, storage=Storage(tmp_path))
    assert findings(found) == expected(PlainSearch(system(name)))
    assert not list(tmp_path.iterdir()), "the files have no names, so nothing is left behind, however a search ends"


@pytest.mark.slow
@settings(deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(key=st.integers(0, 2**16 - 1), workers=st.integers(1, 3), most=st.none() | st.integers(1, 3_000))
def test_so_it_is_when_shards_take_turns(
    key: int, workers: int, most: int | None, tmp_path: Path, short_of_memory: int
) -> None:
    graph = replace(keyed(), initial=((0, key), (1, key)))
    limits = Limits(max_states=most, memory_limit=short_of_memory)
    found = graph.explored(workers=workers, storage=Storage(tmp_path), limits=limits)
    assert findings(found) == expected(PlainSearch(graph, most))


@pytest.mark.slow
def test_they_do_take_turns(tmp_path: Path, short_of_memory: int, monkeypatch: pytest.MonkeyPatch) -> None:
    opened: list[int] = []
    index = Shard.open

    def counted(shard: Shard, more: int) -> None:
        opened.append(not shard.table_bytes)
        index(shard, more)

    monkeypatch.setattr(Shard, "open", counted)
    found = system("counters").explored(storage=Storage(tmp_path), limits=Limits(memory_limit=short_of_memory))
    assert found.complete
    assert sum(opened) > 10 * found.depth


def test_without_memory_for_even_one_the_search_ends(tmp_path: Path, short_of_memory: int) -> None:
    limits = Limits(memory_limit=short_of_memory - 3 * 2**20)
    found = system("counters").explored(workers=2, storage=Storage(tmp_path), limits=limits)
    assert found.stopped is Stopped.MEMORY_LIMIT


@pytest.mark.parametrize("room", [0, 30, 36, 40])
def test_a_full_disk_ends_it_with_what_there_is(room: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Whether it is full when the search moves there, or later."""
    given, really = 0, os.posix_fallocate

    def limited(file: int, start: int, size: int) -> None:
        nonlocal given
        given += 1
        if given > room:
            raise OSError(errno.ENOSPC, "No space left on device")
        really(file, start, size)

    monkeypatch.setattr(columns, "STEP", 4096)
    monkeypatch.setattr(Storage, "require", lambda _: None)
    monkeypatch.setattr(os, "posix_fallocate", limited)
    found = endless().explored(workers=2, storage=Storage(tmp_path))
    assert found.stopped is Stopped.DISK_FULL
    assert found.distinct == found.generated + 1 == sum(map(len, found.store.blocks()))
    assert len(found.path(found.distinct - 1)) == found.depth


def test_a_directory_that_cannot_be_written_to_is_a_mistake(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="missing"):
        system("still").explored(storage=Storage(tmp_path / "missing"))

"""Memory and CPU limits of control groups, on fake files."""

import signal
import time

import pytest
from small_systems import endless

from tidegauge.checker.base import cgroup
from tidegauge.checker.base.limits import LimitReached, most_memory, resident_memory
from tidegauge.checker.base.observer import SILENT, Clock
from tidegauge.checker.base.processes import processes_for
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.cli.options import workers
from tidegauge.checker.core.search.explore.breadth_first import Limits

MIB = 2**20
NONE_V1 = 9223372036854771712
V2 = "30 24 0:26 / /cg rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate"
V1 = "31 24 0:27 {0} /cg/memory rw - cgroup cgroup rw,memory\n32 24 0:28 {0} /cg/cpu rw - cgroup cgroup rw,cpu,cpuacct"


@pytest.fixture
def container(tmp_path, monkeypatch):
    monkeypatch.setattr(cgroup, "_ROOT", tmp_path)
    monkeypatch.setattr("os.sched_getaffinity", lambda _: set(range(64)), raising=False)

    def write(files, membership="0::/", mounts=V2):
        files = {f"cg/{name}": text for name, text in files.items()}
        for name, text in {"proc/self/cgroup": membership, "proc/self/mountinfo": mounts, **files}.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(f"{text}\n")

    return write


def v2(folder, limit, used, stat=""):
    return {f"{folder}memory.max": limit * MIB, f"{folder}memory.current": used * MIB, f"{folder}memory.stat": stat}


def v1(folder, limit, used, stat=""):
    files = {"limit_in_bytes": limit * MIB or NONE_V1, "usage_in_bytes": used * MIB, "stat": stat}
    return {f"memory/{folder}memory.{name}": text for name, text in files.items()}


#: Each has 300 MiB free, and a reserve of 100 MiB.
LAYOUTS = {
    "v2": (v2("", 1000, 700),),
    "v2, high": ({**v2("", 4000, 700), "memory.high": 1000 * MIB},),
    "v2, page cache": (v2("", 1000, 1000, f"file {900 * MIB}\nactive_file {100 * MIB}\ninactive_file {200 * MIB}"),),
    "v2, directory cache": (v2("", 1000, 1000, f"slab_reclaimable {300 * MIB}\nslab_unreclaimable {50 * MIB}"),),
    "v2, parent": ({"a/b/memory.max": "max", **v2("a/", 1000, 700)}, "0::/a/b"),
    "v2, siblings fill the parent": ({**v2("a/b/", 500, 10), **v2("a/", 1000, 700)}, "0::/a/b"),
    "v2, nested": ({**v2("a/b:c/", 1000, 700), **v2("", 4000, 800)}, "0::/a/b:c"),
    "v2, outside its namespace": (v2("", 1000, 700), "0::/../other"),
    "v1, Docker": (v1("", 1000, 700), "4:memory:/docker/a b", V1.format(r"/docker/a\040b")),
    "v1, nested in Docker": (v1("c/", 1000, 700), "4:memory:/docker/a b/c", V1.format(r"/docker/a\040b")),
    "v1, page cache": (
        v1("", 1000, 900, f"inactive_file 0\ntotal_inactive_file {200 * MIB}"),
        "4:memory:/",
        V1.format("/"),
    ),
    "v1, hidden parent": (v1("", 0, 700, f"hierarchical_memory_limit {1000 * MIB}"), "4:memory:/a", V1.format("/a")),
    "hybrid": ({**v1("a/b/", 0, 5), **v1("a/", 1000, 700)}, "4:memory:/a/b\n0::/", f"{V2}\n{V1.format('/')}"),
}


@pytest.mark.parametrize("layout", LAYOUTS.values(), ids=LAYOUTS)
def test_the_default_memory_limit_is_what_the_container_has_free(container, monkeypatch, layout):
    container(*layout)
    monkeypatch.setattr("tidegauge.checker.base.limits.resident_memory", lambda: 50 * MIB)
    assert most_memory() == (50 + 255) * MIB
    assert cgroup.spare_memory() == 200 * MIB


def test_mapped_files_are_not_counted_as_both_resident_and_free(container, monkeypatch):
    container(v2("", 1000, 900, f"active_file {300 * MIB}\nfile_mapped {300 * MIB}"))
    monkeypatch.setattr("tidegauge.checker.base.limits.resident_memory", lambda: 400 * MIB)
    assert most_memory() == (400 + 85) * MIB


def test_files_that_other_processes_have_mapped_are_free(container, monkeypatch):
    container(v2("a/", 1000, 1000, f"active_file {450 * MIB}\nfile_mapped {450 * MIB}"), "0::/a/b")
    monkeypatch.setattr("tidegauge.checker.base.limits.resident_memory", lambda: 50 * MIB)
    assert most_memory() == (50 + 340) * MIB


@pytest.mark.parametrize(
    "layout",
    [
        ({"memory.max": "max", "cpu.max": "max 100000"},),
        ({"memory.max": "", "cpu.max": "1 0"},),
        ({**v1("", 0, 700), "cpu/cpu.cfs_quota_us": -1}, "4:memory:/\n3:cpu,cpuacct:/", V1.format("/")),
        (v2("", 1000, 700), "", "not a mount"),
    ],
)
def test_without_limits_the_host_counts(container, layout):
    container(*layout)
    assert (cgroup.spare_memory(), workers(None, None, None), processes_for(9)) == (None, 64, 4)


@pytest.mark.parametrize(
    ("layout", "cores"),
    [
        (({"cpu.max": "50000 100000"},), 1),
        (({"a/b/cpu.max": "800000 100000", "a/cpu.max": "250000 100000"}, "0::/a/b"), 3),
        (({"cpu/cpu.cfs_quota_us": 200000, "cpu/cpu.cfs_period_us": 100000}, "3:cpu,cpuacct:/a", V1.format("/")), 2),
    ],
)
def test_a_cpu_quota_sets_the_default_workers(container, layout, cores):
    container(*layout)
    assert (workers(None, None, None), processes_for(9), workers(None, None, 8)) == (cores, cores, 8)


@pytest.mark.parametrize(("limit", "processes"), [(256, 1), (1024, 2), (8192, 4)])
def test_a_small_container_gets_fewer_processes_by_default(container, limit, processes):
    container(v2("", limit, 0))
    assert (processes_for(9), processes_for(9, 3)) == (processes, 3)


@pytest.mark.parametrize(("used", "stopped"), [(100, Stopped.MAX_STATES), (950, Stopped.MEMORY_LIMIT)])
def test_a_search_stops_when_other_processes_fill_the_container(container, used, stopped):
    container(v2("", 1000, used))
    limits = Limits(max_states=1_000_000, memory_limit=resident_memory() + 800 * MIB)
    assert endless().explored(limits=limits).stopped is stopped


def test_other_phases_stop_when_the_container_is_full(container):
    container(v2("", 1000, 950))
    with pytest.raises(LimitReached) as raised, Clock(SILENT).phase("proving"):
        time.sleep(60)
    assert raised.value.stopped is Stopped.MEMORY_LIMIT


def test_a_container_does_not_suspend_the_program_s_own_alarm(container):
    container(v2("", 1000, 100))

    def own(*_):
        raise TimeoutError

    before, timer = signal.signal(signal.SIGALRM, own), signal.setitimer(signal.ITIMER_REAL, 600)
    try:
        with pytest.raises(TimeoutError), Clock(SILENT).phase("proving"):
            signal.raise_signal(signal.SIGALRM)
    finally:
        signal.setitimer(signal.ITIMER_REAL, *timer)
        signal.signal(signal.SIGALRM, before)

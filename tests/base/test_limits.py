"""Limits hold in every phase, also where nobody looks at the clock.

Judged by processor time, which is at most what a clock on the wall shows: the machine may have other things to do.
"""

from __future__ import annotations

import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Final

import pytest
from command_line import started, tidegauge, without_progress
from unjudged import check

from tidegauge.checker.base import limits
from tidegauge.checker.base.limits import LimitReached, Lookout, limited, resident_memory
from tidegauge.checker.base.observer import SILENT, Clock
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite.gate import load_all
from tidegauge.checker.core.search.compile.toolchain import compile_object
from tidegauge.checker.core.search.exhaustive import symmetry_report
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.search import find_specs

MOST_SECONDS_LATE: Final = 2.0

HEAD: Final = "from tidegauge.model.language import *\n\n\ndef slow(endless=0):\n"
PARTS: Final = """\
    Node = Scalarset("Node", 3)
    Digit = Range(0, 63)
    Wide = Range(0, 10**6)

    @action
    def up(state, node: Node):
        while endless:
            pass
        require(state.count[node] < state.most)
        state.count[node] = state.count[node] + 1

    @invariant
    def small(state):
        return all_of(state.count[node] <= 63 for node in state.count)

"""
SLOW: Final = {
    "stage": """\
    def start(state, a: Digit, b: Digit, c: Digit):
        state.most = a

    return protocol(
        "slow", variables={"count": Map(Node, Digit), "most": Digit}, actions=[up], invariants=[small], initial=start
    )
""",
    "prove": """\
    @invariant
    def no_factors(state):
        first, second, third = (state.count[node] for node in state.count)
        return (first * second + 7) * (third + 3) != (second * third + 7) * (first + 3) + 1_000_003

    return protocol(
        "slow", variables={"count": Map(Node, Wide), "most": Range(0, 3)}, actions=[up], invariants=[small, no_factors]
    )
""",
    "search": """\
    def start(state):
        state.most = 63

    return protocol(
        "slow",
        variables={"count": Map(Node, Digit), "most": Digit, "other": Map(Node, Map(Node, Digit))},
        actions=[up, other],
        invariants=[small],
        initial=start,
    )
""",
}
OTHER: Final = """\
    @action
    def other(state, node: Node, further: Node):
        require(state.other[node][further] < 63)
        state.other[node][further] = state.other[node][further] + 1

"""


pytestmark = pytest.mark.usefixtures("elsewhere")


def written(what: str, name: str = "slow", endless: int = 0) -> str:
    """Write a spec that is slow to stage, to prove or to search; gives its path."""
    text = f"{HEAD.replace('endless=0', f'endless={endless}')}{PARTS}{OTHER if what == 'search' else ''}{SLOW[what]}"
    Path(f"{name}.py").write_text(text, encoding="utf-8")
    properties = '["Small", "NoFactors"]' if what == "prove" else '["Small"]'
    spec = f'title = "Slow"\nprotocol = "{name}.py:slow"\ninvariants = {properties}\n\n[expect]\nSmall = "holds"\n'
    Path(f"{name}.toml").write_text(spec, encoding="utf-8")
    return f"{name}.toml"


@contextmanager
def in_time(limit: float) -> Iterator[None]:
    before = time.process_time()
    yield
    assert time.process_time() - before < limit + MOST_SECONDS_LATE


def test_while_staging_the_line_is_reported() -> None:
    spec = written("search", endless=1)
    with in_time(0.5):
        ended = tidegauge("check", spec, "--time-limit", "0.5s")
    assert (ended.code, ended.out) == (3, "")
    message = "tidegauge: inconclusive: the time limit was reached while the spec was read, at slow.py:"
    assert ended.err.startswith(message)
    assert int(ended.err.removeprefix(message)) in (11, 12)


def test_very_many_initial_states() -> None:
    spec = written("stage")
    with in_time(0.5):
        assert tidegauge("check", spec, "--time-limit", "0.5s").code == 3


def test_a_proof_gets_a_share_and_is_then_no_proof() -> None:
    protocol, options = load_spec(written("prove")).protocol(), Options(time_limit=1.0, cache=False)
    with in_time(1.0):
        report = symmetry_report(protocol, options, options.clock(SILENT))
    assert report is not None
    assert report.certificate.group.is_trivial
    assert ["time limit" in each for each in report.unknowns] == [True]


@pytest.mark.slow
def test_while_searching() -> None:
    spec = load_spec(written("search"))
    with in_time(1.0):
        outcome = check(spec, Options(time_limit=1.0))
    assert (outcome.verdict, outcome.explored.stopped) == (Verdict.INCONCLUSIVE, Stopped.TIME_LIMIT)


def long_source(instructions: int) -> str:
    """A function in LLVM's language, one long chain."""
    lines = (f"  %v{n + 1} = mul i64 %v{n}, %v{n // 2}" for n in range(instructions))
    return "\n".join(["define i64 @f(i64 %v0) {", *lines, f"  ret i64 %v{instructions}", "}"])


@pytest.mark.slow
def test_while_compiling() -> None:
    """LLVM hears of nothing; its process is ended."""
    source, before = long_source(400_000), time.monotonic()
    lookout = Lookout(deadline=before + 0.5, doing="compiling")
    with pytest.raises(LimitReached, match="the time limit was reached while compiling"), limited(lookout):
        compile_object(source)
    assert time.monotonic() - before < 30  # it would take hours


def test_what_is_compiled_apart_is_the_same(monkeypatch: pytest.MonkeyPatch) -> None:
    source = long_source(100)
    here = compile_object(source)
    monkeypatch.setattr("tidegauge.checker.core.search.compile.toolchain.LONG_SOURCE", 0)
    monkeypatch.setattr("tidegauge.checker.core.search.compile.toolchain._compile_in_process", None)
    assert compile_object(source) == here


def test_memory_while_staging() -> None:
    kept: list[bytes] = []

    def fill() -> None:
        while len(kept) < 2_000:
            kept.append(b"1" * 2**20 + bytes(len(kept)))

    lookout = Lookout(most_memory=resident_memory() + 50 * 2**20)
    with pytest.raises(LimitReached, match="the memory limit was reached"), limited(lookout):
        fill()
    assert len(kept) < 2_000


def test_no_signal_comes_after_the_work() -> None:
    before = signal.getsignal(signal.SIGALRM)
    with limited(Lookout(deadline=time.monotonic() + 0.2)):
        pass
    time.sleep(0.6)
    assert signal.getsignal(signal.SIGALRM) == before
    assert signal.getitimer(signal.ITIMER_REAL) == (0.0, 0.0)


@pytest.mark.slow
def test_an_exception_that_is_caught_comes_again() -> None:
    """As a careless `except` in a loop does."""
    caught = 0

    def go_on() -> None:
        nonlocal caught
        while caught < 2:
            with suppress(KeyboardInterrupt):
                while True:
                    pass
            caught += 1

    with limited(Lookout(deadline=time.monotonic())):
        go_on()
    assert caught == 2


@pytest.mark.parametrize("count", [1, 2])
def test_a_gate_says_so_if_a_spec_has_used_only_its_share_of_the_time(count: int) -> None:
    candidates = find_specs([written("search", name, endless=1) for name in "ab"[:count]]).specs
    deadline = time.monotonic() + 3
    first, *_ = load_all(candidates, options=Options(deadline=deadline))
    assert first.failure is not None
    assert ("share" in first.failure.text) == (count == 2)
    assert count == 2 or time.monotonic() >= deadline


# Several specs: one limit for the whole command


@pytest.mark.slow
@pytest.mark.parametrize("command", ["gate", "compare"])
def test_of_several_specs(command: str) -> None:
    specs = [written("search", name) for name in ("a", "b", "c", "d", "e")]
    started_at = time.monotonic()
    ended = tidegauge(command, *specs, "--time-limit", "2s")
    assert ended.code == 3
    assert "the time limit was reached" in ended.unwrapped + ended.err
    assert time.monotonic() - started_at < 30  # each of them would take hours


def test_an_endless_spec_hides_no_other() -> None:
    written("search", "endless", endless=1)
    quick = written("search", "quick")
    Path(quick).write_text(Path(quick).read_text(encoding="utf-8").replace("quick.py", "missing.py"), encoding="utf-8")
    ended = tidegauge("gate", "endless.toml", "quick.toml", "--time-limit", "2s")
    assert ended.code == 2
    assert all(part in ended.unwrapped for part in ("time limit", "endless.py:"))
    assert "'missing.py'" in ended.unwrapped


@pytest.mark.slow("gate-.", "check-.")
@pytest.mark.parametrize(("command", "folder"), [("gate", "."), ("check", "."), ("check", "z3")])
def test_the_keyboard_ends_an_endless_protocol(command: str, folder: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """In z3 itself nobody is interrupted; a folder of that name is another matter."""
    Path(folder).mkdir(exist_ok=True)
    monkeypatch.chdir(folder)
    spec = written("search", endless=1)
    text = Path("slow.py").read_text(encoding="utf-8").replace("while endless", 'print("here")\n        while endless')
    Path("slow.py").write_text(text, encoding="utf-8")
    with started(command, spec) as process:
        assert process.stderr is not None
        assert process.stderr.readline() == "here\n"
        process.send_signal(signal.SIGINT)
        out, errors = process.communicate(timeout=60)
    assert process.returncode == 3
    assert "interrupted" in out + without_progress(errors)
    assert "Traceback" not in errors


def test_a_phase_within_another_is_counted_once(monkeypatch):
    clock, now = Clock(SILENT), [0.0]
    monkeypatch.setattr("time.perf_counter", lambda: now[0])
    with clock.phase("outer"):
        now[0] += 1
        with clock.phase("inner"):
            now[0] += 2
    assert clock.seconds == {"outer": 1, "inner": 2}


def test_memory_is_read_again_after_a_moment(monkeypatch):
    now, used, lookout = [1.0], [1], Lookout(most_memory=5)
    monkeypatch.setattr(limits, "time", SimpleNamespace(monotonic=lambda: now[0]))
    monkeypatch.setattr(limits, "resident_memory", lambda: used[0])
    assert lookout.reason() is None
    used[0] = 9
    assert lookout.reason() is None
    now[0] += 2 * limits.AGAIN_SECONDS
    assert [lookout.reason(), lookout.reason()] == [Stopped.MEMORY_LIMIT] * 2

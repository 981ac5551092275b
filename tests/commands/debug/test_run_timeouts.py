"""A test can time a call out with `Run.Call`, and deliver its request afterwards."""

from pathlib import Path

import pytest

from tidegauge import Run

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGN = """
from typing import Annotated

from tidegauge.model.plain import Range, Struct, action, handler, invariant, pause, protocol

Number = Annotated[int, Range(0, 3)]

class Client(Struct):
    timeouts: Number
    is_done: bool

class Store(Struct):
    total: Number

class State(Struct):
    client: Client
    store: Store

@handler(by=Store)
async def add(state: State, amount: Number) -> None:
    state.store.total = min(state.store.total + amount, 3)

@action(by=Client)
async def deposit(state: State) -> None:
    try:
        await add(state, 1)
    except TimeoutError:
        state.client.timeouts = 1
        await add(state, 2)
    else:
        await pause()
    state.client.is_done = True

@invariant
def is_added_once(state: State) -> bool:
    return state.store.total < 3

design = protocol("design", variables=State, actions=[deposit], invariants=[is_added_once])
"""


@pytest.fixture
def run():
    Path("design.py").write_text(DESIGN, encoding="utf-8")
    return Run("design.py")


def test_the_prompt_step_never_times_out(run):
    run.deposit()
    assert (run.state.store.total, run.state.client.timeouts, run.state.client.is_done) == (1, 0, True)


def test_a_request_can_arrive_after_its_retry(run):
    call = Run.Call(run, "deposit")
    late = call.time_out()
    assert run.state.client.timeouts == 0
    call.resume()
    call.handle()
    call.resume()
    assert (run.state.store.total, run.state.client.timeouts, run.state.client.is_done) == (2, 1, True)
    late.handle()
    assert run.state.store.total == 3
    for step in (late.handle, late.resume, late.time_out):
        with pytest.raises(Run.Refused):
            step()


def test_a_call_can_time_out_after_it_was_handled(run):
    call = Run.Call(run, "deposit")
    call.handle()
    late = call.time_out()
    for step in (late.handle, call.handle, call.time_out):
        with pytest.raises(Run.Refused):
            step()
    call.resume()
    assert (run.state.store.total, run.state.client.timeouts) == (1, 1)


def test_a_pause_cannot_time_out(run):
    call = Run.Call(run, "deposit")
    call.handle()
    call.resume()
    with pytest.raises(Run.Refused):
        call.time_out()
    call.resume()
    assert run.state.client.is_done


def test_a_timeout_that_nothing_catches_ends_the_action(run):
    call = Run.Call(run, "deposit")
    call.time_out()
    call.resume()
    call.time_out()
    with pytest.raises(TimeoutError):
        call.resume()
    with pytest.raises(Run.Refused):
        call.resume()
    assert (run.state.client.timeouts, run.state.client.is_done) == (1, False)

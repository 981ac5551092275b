"""Random designs with `await` take just the steps that their coroutines take in CPython."""

from pathlib import Path

import pytest
from async_designs import write_machine_edits, write_protocol
from call_walks import compare_first_steps, compare_walks
from party_edits import load

from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.required]

MACHINE = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 3, losses = 3 }"


def load_protocol(text, waiting_calls):
    Path("design.py").write_text(text, encoding="utf-8")
    spec_text = f'protocol = "design.py:design"\nbounds = {{ waiting_calls = {waiting_calls} }}\n'
    Path("design.toml").write_text(spec_text, encoding="utf-8")
    return load_spec(Path("design.toml"))


@pytest.mark.parametrize("seed", range(10))
def test_a_protocol_does_what_its_coroutines_do(seed):
    assert compare_walks(load_protocol(write_protocol(seed), 1 + seed % 2), seed, walks=1, length=30)


@pytest.mark.parametrize("seed", [0, 1, 2, 4, 5])
def test_a_protocol_with_timeouts_does_what_its_coroutines_do(seed):
    spec = load_protocol(write_protocol(seed, has_try=True), 1 + seed % 2)
    assert any("_timeout_" in name for name in compare_walks(spec, seed, walks=1, length=30, samples=2))


@pytest.mark.parametrize("seed", range(5))
def test_a_machine_with_crashes_does_what_its_coroutines_do(seed):
    spec = load(write_machine_edits(seed, has_try=seed > 2), MACHINE)
    compare_first_steps(spec)
    assert compare_walks(spec, seed, walks=1, length=15)

"""Random designs with `await` take just the steps that their coroutines take in CPython."""

from pathlib import Path

import pytest
from async_designs import write_machine_edits, write_protocol
from call_walks import compare_first_steps, compare_walks
from party_edits import load

from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.required]

MACHINE = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 3, losses = 3 }"


@pytest.mark.parametrize("seed", range(10))
def test_a_protocol_does_what_its_coroutines_do(seed):
    Path("design.py").write_text(write_protocol(seed), encoding="utf-8")
    spec_text = f'protocol = "design.py:design"\nbounds = {{ waiting_calls = {1 + seed % 2} }}\n'
    Path("design.toml").write_text(spec_text, encoding="utf-8")
    assert compare_walks(load_spec(Path("design.toml")), seed, walks=1, length=30)


@pytest.mark.parametrize("seed", range(3))
def test_a_machine_with_crashes_does_what_its_coroutines_do(seed):
    spec = load(write_machine_edits(seed), MACHINE)
    compare_first_steps(spec)
    assert compare_walks(spec, seed, walks=1, length=15)

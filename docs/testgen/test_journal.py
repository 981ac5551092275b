"""The driver: replays each trace in the folder `traces` against the implementation."""

import json
from contextlib import suppress
from pathlib import Path

import itf_py
import pytest
from journal import Journal, WrongEpochError

TRACES = sorted(Path(__file__).parent.glob("traces/*.itf.json"))
assert TRACES, "run: tidegauge testgen . -o traces"


@pytest.mark.parametrize("path", TRACES, ids=lambda path: path.name)
def test_journal_follows_the_design(path):
    trace = itf_py.trace_from_json(json.loads(path.read_text()))
    for index, state in enumerate(trace.states):
        expected = state.values
        action, picks = expected["mbt::actionTaken"], expected["mbt::nondetPicks"]
        with suppress(WrongEpochError):  # the state shows whether it was right to refuse
            match action:
                case "init":
                    journal = Journal(["A", "B"])
                case "fence":
                    journal.fence(picks.store, picks.epoch)
                case "append":
                    journal.append(picks.store, picks.epoch, b"record")
                case _:
                    pytest.fail(f"the driver has no call for {action}")
        step = f"step {index}, {action}{tuple(picks)}"
        assert journal.epochs == expected["epoch"], step
        assert {store: len(log) for store, log in journal.logs.items()} == expected["log_end"], step
        assert journal.committed == expected["committed"], step

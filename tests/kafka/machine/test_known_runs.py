"""The runs that a machine replays are the shipped counterexamples that fit it. Run this file to store them again."""

import json
from itertools import takewhile

from tidegauge.checker.base.shipped_files import MACHINE_RUNS
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.methods.known_runs import load_machine_runs, load_shipped_runs


def list_fitting_runs():
    actions = {name for original in STAMPED.values() for name in original.actions}
    runs = (tuple(takewhile(lambda step: step.partition("(")[0] in actions, run)) for run in load_shipped_runs())
    return [*filter(None, dict.fromkeys(runs))]


def test_a_machine_has_every_shipped_run_as_far_as_it_uses_the_machines_actions():
    assert [*load_machine_runs()] == list_fitting_runs() != []


if __name__ == "__main__":
    MACHINE_RUNS.write_text(json.dumps(list_fitting_runs(), indent=1) + "\n", encoding="utf-8")

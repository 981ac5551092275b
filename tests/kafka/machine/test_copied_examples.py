"""A user's copy of each example can pass the strict gate of a new project, although the examples keep older levels."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from schedule import conclusion
from source_tree import ROOT
from typed_edits import project

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.restrictions.design import design_of
from tidegauge.checker._core.results.outcome import InvariantOutcome, unfinished
from tidegauge.checker._decide.groups.rows import Row
from tidegauge.checker._decide.methods.findings import undone
from tidegauge.checker._decide.plans.harsher import HARSHER_VERSION
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec._internal.caveats import CaveatKind

pytestmark = pytest.mark.usefixtures("elsewhere")

EXAMPLES = ROOT / "specs/examples"
#: What the spec of each copy needs, beside the keys that `new` writes.
KEYS = {
    "add_and_remove_replicas": {"restricts": ["follow", "Recoverability:assigned"]},
    "flush_before_ack": {
        "restricts": ["advance_high_watermark", "fetch_nothing", "lose_power"],
        "durable": ["replicas.flushed", "replicas.on_disk"],
    },
    "late_fetch_response": {"restricts": ["fetch_record"]},
    "logless_witness": {
        "restricts": [
            *("fence_leader", "fence_leader_and_elect", "unfence", "unfence_and_elect", "elect_preferred"),
            "register_uncleanly",
        ],
        "bounds.replicas": 2,
        "bounds.losses": 0,
    },
    "majority_commit": {
        "restricts": [
            *("advance_high_watermark", "fence_leader_and_elect", "unfence_and_elect", "elect_preferred"),
            *("stop_and_report:merged-request", "stop_and_report:replicas.proposal"),
        ],
        "durable": ["replicas.synced"],
        "progress": [],
        "bounds.replicas": 3,
        "bounds.min_insync": 2,
    },
    "rebuild_from_remote": {
        "restricts": [
            *("upload:merged-request", "delete_records", "delete_records:merged-request"),
            *("restart_log", "restart_log:quorum.remote"),
        ]
    },
}
FORGETS_EPOCH = (
    '    reset(own, "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal")\n'
)
REGISTERS = "    own.registration = state.quorum.leader_epoch\n"


def copy_example(name, keys=(), is_fixed=True):
    """Write the project `mine`, and return its spec's path."""
    machine = project("storage" if name == "rebuild_from_remote" else "small")
    text = (EXAMPLES / f"{name}.py").read_text(encoding="utf-8")
    if name == "majority_commit" and is_fixed:
        assert text.count(FORGETS_EPOCH + REGISTERS) == 1
        text = text.replace(FORGETS_EPOCH + REGISTERS, REGISTERS + FORGETS_EPOCH)
    machine.write_text(text, encoding="utf-8")
    spec = Path("mine/machine.toml")
    template = spec.read_text(encoding="utf-8")
    for key, value in (KEYS[name] | dict(keys)).items():
        template = template.replace(f"\n{key} = []\n", "\n") + f"{key} = {json.dumps(value)}\n"
    spec.write_text(template, encoding="utf-8")
    return spec


def check_harsher_version(spec):
    """Run only the row without shortcuts, as if the invariants had been proved."""
    ending = conclusion(spec, Options(workers=1))
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS) for name in spec.invariants if name != "Recoverability")
    ending.finish_main_phase(replace(unfinished((), Stopped.SETTLED), invariants=verdicts), tried_all_sizes=False)
    return ending.run_plan([Row("", undone.check_without_shortcuts, plan=HARSHER_VERSION)])


def list_violated(ending):
    return [outcome.name for outcome in ending.build_outcome().invariants if outcome.trace]


def test_every_example_with_an_original_is_listed():
    machines = [path.stem for path in EXAMPLES.glob("*.py") if "__original__" in path.read_text(encoding="utf-8")]
    assert sorted(machines) == sorted(KEYS)


@pytest.mark.slow
@pytest.mark.parametrize("name", KEYS)
def test_a_copy_needs_only_its_declarations_and_no_shortcut(name):
    spec = load_spec(copy_example(name, {"bounds.log_size": 1, "bounds.records": 1, "bounds.crashes": 1}))
    assert design_of(spec).undeclared == []
    ending = check_harsher_version(spec)
    assert list_violated(ending) == []
    assert {caveat.kind for caveat in ending.caveats} == {CaveatKind.CHECKED}


@pytest.mark.slow
def test_the_majority_example_must_register_before_it_forgets_its_epoch():
    """Otherwise a broker that gets no answer has no epoch at all, and can lead an old one again."""
    spec = load_spec(copy_example("majority_commit", is_fixed=False))
    assert list_violated(check_harsher_version(spec)) == ["Durability"]


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", KEYS)
def test_a_copy_passes_the_strict_gate(name):
    copy_example(name)
    assert tidegauge("gate", "mine", "--strict", "--workers=1").code == 0

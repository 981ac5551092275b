"""A user's copy of each example can pass the strict gate of a new project, although the examples keep older levels."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from harsher_runs import UNDONE, list_kinds, list_violations, run_after_a_pass
from source_tree import ROOT
from typed_edits import project

from tidegauge.checker._core.restrictions.design import design_of
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

EXAMPLES = ROOT / "specs/examples"
#: What the spec of each copy needs, beside the keys that `new` writes.
KEYS = {
    "add_and_remove_replicas": {"restricts": ["follow"]},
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


def test_every_example_with_an_original_is_listed():
    machines = [path.stem for path in EXAMPLES.glob("*.py") if "__original__" in path.read_text(encoding="utf-8")]
    assert sorted(machines) == sorted(KEYS)


@pytest.mark.slow
@pytest.mark.parametrize("name", KEYS)
def test_a_copy_needs_only_its_declarations_and_no_shortcut(name):
    spec = load_spec(copy_example(name, {"bounds.log_size": 1, "bounds.records": 1, "bounds.crashes": 1}))
    assert design_of(spec).undeclared == []
    ending = run_after_a_pass(spec, UNDONE)
    # The helper supposes that recovery is proved, but the majority example does not claim that.
    assert list_violations(ending).keys().isdisjoint(spec.invariants)
    assert list_kinds(ending) == []


@pytest.mark.slow
def test_the_majority_example_must_register_before_it_forgets_its_epoch():
    """Otherwise a broker that gets no answer has no epoch at all, and can lead an old one again."""
    spec = load_spec(copy_example("majority_commit", is_fixed=False))
    assert [*list_violations(run_after_a_pass(spec, UNDONE))] == ["Durability"]


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", KEYS)
def test_a_copy_passes_the_strict_gate(name):
    copy_example(name)
    assert tidegauge("gate", "mine", "--strict", "--workers=1").code == 0

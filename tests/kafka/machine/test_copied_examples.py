"""Each example passes with no shortcut but those that its verdict names, also as a user's copy in a new project."""

import json
import shutil
import tomllib
from pathlib import Path

import pytest
from command_line import tidegauge
from harsher_runs import UNDONE, list_kinds, list_violations, run_after_a_pass
from source_tree import ROOT
from typed_edits import project

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

EXAMPLES = ROOT / "specs/examples"
NAMES = sorted(path.stem for path in EXAMPLES.glob("*.py") if "__original__" in path.read_text(encoding="utf-8"))
FORGETS_EPOCH = (
    '    reset(own, "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal")\n'
)
REGISTERS = "    own.registration = state.quorum.leader_epoch  #"
#: What the search without shortcuts finds, if anything.
KINDS = {
    "logless_witness": [FindingKind.ASSUMED_SHORTCUT],  # its edit reads `positions`
    "majority_commit": [FindingKind.ASSUMED_SHORTCUT],
    "longest_log_election": [FindingKind.OPEN],  # which its spec declares as `shortcut:no-last-leader`
}


def copy_example(name, **bounds):
    """Write the project `mine` with the example's code, declarations and bounds, and return its spec's path."""
    example = tomllib.loads((EXAMPLES / f"{name.replace('_', '-')}.toml").read_text(encoding="utf-8"))
    keys = {key: example[key] for key in ("restricts", "durable", "reliable", "progress") if key in example}
    keys |= {f"bounds.{bound}": size for bound, size in (example.get("bounds", {}) | bounds).items()}
    machine = project("storage" if name == "rebuild_from_remote" else "small")
    shutil.copy(EXAMPLES / f"{name}.py", machine)
    spec = Path("mine/machine.toml")
    template = spec.read_text(encoding="utf-8")
    for key, value in keys.items():
        template = template.replace(f"\n{key} = []\n", "\n") + f"{key} = {json.dumps(value)}\n"
    spec.write_text(template, encoding="utf-8")
    return spec


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_copy_needs_only_its_declarations(name):
    spec = load_spec(copy_example(name, log_size=1, records=1, crashes=1))
    assert design_of(spec).undeclared == []
    ending = run_after_a_pass(spec, UNDONE)
    # The helper supposes that recovery is proved, but the majority example does not claim that.
    assert list_violations(ending).keys().isdisjoint(spec.invariants)
    assert list_kinds(ending) == KINDS.get(name, [])


@pytest.mark.slow
def test_the_majority_example_must_register_before_it_forgets_its_epoch():
    """Otherwise a broker that gets no answer has no epoch at all, and can lead an old one again."""
    spec_file = copy_example("majority_commit")
    machine = spec_file.with_suffix(".py")
    text = machine.read_text(encoding="utf-8")
    assert text.count(FORGETS_EPOCH) == text.count(REGISTERS) == 1
    machine.write_text(text.replace(FORGETS_EPOCH, "").replace(REGISTERS, FORGETS_EPOCH + REGISTERS), encoding="utf-8")
    assert [*list_violations(run_after_a_pass(load_spec(spec_file), UNDONE))] == ["Durability"]


@pytest.mark.outside_ci
@pytest.mark.parametrize("name", NAMES)
def test_a_copy_passes_the_gate(name):
    copy_example(name)
    assert tidegauge("gate", "mine", "--workers=1").code == 0

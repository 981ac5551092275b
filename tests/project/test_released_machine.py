"""The machines are frozen: stored copies are compared with them, and would be blamed for any change."""

import ast
import shutil
from functools import partial
from hashlib import sha256
from pathlib import Path

import pytest
from command_line import allow_memory, tidegauge
from source_tree import ROOT

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.bounds_table import KafkaBounds
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.migrations.unstamped.source import UNSTAMPED
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.symbolic import induction_protocol_at, symbolic_form
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.replication import replication

RECORD = ROOT / "tests/data/releases/45f1759e"
COPY = RECORD / "machine/machine.py"
ROWS = [line.split() for line in (RECORD / "machines.txt").read_text(encoding="utf-8").splitlines()]
BOUNDS = ("replicas", "log_size", "records", "epochs", "crashes", "losses", "min_insync")
TYPED = ROOT / "tests/data/releases/94d1a521"
TYPED_ROWS = [line.split() for line in (TYPED / "machines.txt").read_text(encoding="utf-8").splitlines()]
STORAGE = ROOT / "tests/data/releases/16069db5"
STORAGE_ROWS = [line.split() for line in (STORAGE / "machines.txt").read_text(encoding="utf-8").splitlines()]


def test_its_functions_keep_their_text():
    text = UNSTAMPED.path.read_text(encoding="utf-8")
    found = (ast.get_source_segment(text, each) for each in ast.parse(text).body if isinstance(each, ast.FunctionDef))
    digest = sha256("\n".join(found).encode()).hexdigest()
    assert digest == "972ba01bdbd3666ca6087fc9e66681c462d35f506b9fbfa575f7052bc069bdd1"


@pytest.mark.parametrize(("policy", "fencing", "on_fetch", "bounds", "expected"), ROWS)
def test_it_keeps_its_content_hashes(policy, fencing, on_fetch, bounds, expected):
    sizes = dict(zip(BOUNDS, map(int, bounds.split(",")), strict=True))
    staged = replication(load_policy(policy), fencing=fencing == "1", on_fetch=on_fetch == "1", **sizes)
    assert staged.content_hash == expected


@pytest.mark.slow
@pytest.mark.parametrize(("name", "bounds", "expected"), TYPED_ROWS)
def test_a_typed_project_keeps_its_content_hashes(name, bounds, expected):
    sizes = dict(zip(BOUNDS, map(int, bounds.split(",")), strict=True))
    assert load_spec(TYPED / "machine" / name / "machine.toml").changed(sizes).protocol().content_hash == expected


@pytest.mark.slow
@pytest.mark.parametrize(("name", "bounds", "expected"), STORAGE_ROWS)
def test_the_project_with_storage_keeps_its_content_hashes(name, bounds, expected):
    sizes = dict(zip(BOUNDS, map(int, bounds.split(",")), strict=True))
    assert load_spec(STORAGE / "machine" / name / "machine.toml").changed(sizes).protocol().content_hash == expected


@pytest.mark.parametrize(
    "copy",
    [
        COPY,
        TYPED / "machine/small/machine.py",
        TYPED / "machine/late/machine.py",
        STORAGE / "machine/storage/machine.py",
    ],
)
def test_no_line_of_a_released_copy_counts_as_edited(copy):
    text = copy.read_text(encoding="utf-8")
    lines = load_spec(copy).protocol_source.source_diff()
    assert [at for at in range(text.count("\n") + 1) if lines.is_edited(SourceLocation(str(copy), at))] == []


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("project", [COPY.parent, *(TYPED / "machine" / each for each in ("small", "late"))])
@pytest.mark.required("project1")
def test_the_released_project_passes_the_gate(project):
    shutil.copytree(project, Path("mine"))
    ended = tidegauge("gate", "mine", "--workers", "1", allow_memory(2))
    assert ended.code == 0, ended.out


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
def test_an_edited_copy_without_actors_does_not_pass_and_is_told_what_to_do():
    """Its leader sees whether a follower is up, which is safe, but which no broker can do."""
    shutil.copytree(COPY.parent, Path("mine"))
    joins_at = "max(own.high_watermark, own.epoch_start))"
    text = COPY.read_text(encoding="utf-8")
    Path("mine/machine.py").write_text(text.replace(joins_at, f"{joins_at}; require(state.replicas[follower].up)"))
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 1, losses = 1 }"
    keys = f'protocol = "machine.py"\nprogress = []\nrestricts = ["propose_expansion"]\n{bounds}\n'
    Path("mine/machine.toml").write_text(keys)
    ended = tidegauge("gate", "mine", "--workers=1")
    assert ended.code == 3
    assert "tidegauge new NAME" in ended.unwrapped


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("on_fetch", [False, True])
def test_both_stagings_of_the_machine_without_actors_agree(on_fetch):
    """A check does not audit unedited actions, so this is part of every proof of a copy for all sizes."""
    text = COPY.read_text(encoding="utf-8")
    Path("machine.py").write_text(text.replace("on_fetch: bool = False", f"on_fetch: bool = {on_fetch}"))
    spec = load_spec("machine.py").changed(invariants=["Durability", "Agreement"])
    system = System(symbolic_form(spec, CLUSTER)[0])
    skipped = []
    if on_fetch:  # the other actions are the same
        skipped = [action.name for action in system.actions if not action.name.startswith(("fetch", "follow"))]
    audit = LargerBoundsAudit(system, partial(induction_protocol_at, spec), KafkaBounds.SMALL, unedited_actions=skipped)
    with room_for_depth():
        EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=skipped)
        audit.compare_actions()


@pytest.mark.usefixtures("elsewhere")
def test_a_changed_bound_of_a_copy_without_actors_is_refused_at_its_function():
    Path("machine.py").write_text(COPY.read_text(encoding="utf-8").replace("epochs: int = 4", "epochs: int = 5"))
    with pytest.raises(ModelError, match="epochs") as raised:
        load_spec("machine.py")
    assert raised.value.where.source().startswith("def replication(")


@pytest.mark.parametrize("original", [UNSTAMPED, *STAMPED.values()], ids=repr)
def test_a_shipped_machine_is_no_copy(original):
    with pytest.raises(TidegaugeError, match="compared with"):
        load_spec(original.path)


@pytest.mark.usefixtures("elsewhere")
def test_a_copy_of_the_example_that_calls_it_keeps_its_model():
    for name in ("replication.py", "replication.toml"):
        shutil.copy(ROOT / "specs/examples" / name, name)
    assert "from tidegauge.model.replication import" in Path("replication.py").read_text(encoding="utf-8")
    expected = load_spec("examples/replication").protocol().content_hash
    assert load_spec("replication.toml").protocol().content_hash == expected

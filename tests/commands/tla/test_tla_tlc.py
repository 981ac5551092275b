"""TLC searches the exported modules, and finds what our search does without symmetry."""

import re
import shutil
from pathlib import Path

import pytest
import tlc
from source_tree import ROOT
from typed_edits import project, redesign
from unjudged import check_protocol

from tidegauge.checker.commands.tla.export import export_tla
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault

pytestmark = [pytest.mark.peers, pytest.mark.usefixtures("elsewhere")]

ONE_RECORD = {"replicas": 2, "log_size": 1, "records": 1}
ONE_EPOCH = ONE_RECORD | {"epochs": 1}
TWO_EPOCHS = ONE_RECORD | {"epochs": 2}
NO_CRASH = {"crashes": 0, "losses": 0}

# A spec, with other bounds, and the invariants if not all of its own.
CASES = [
    # ZooKeeper
    ("published/kip-320", TWO_EPOCHS, None),
    ("published/kip-101", ONE_RECORD | {"records": 2, "epochs": 3}, None),
    ("published/kip-279", TWO_EPOCHS | {"replicas": 3}, None),
    ("published/truncate-to-high-watermark", ONE_RECORD | {"epochs": 3}, None),
    ("brokers/acks-1", {}, None),
    ("brokers/kafka-6857-broken", {}, None),
    ("brokers/kip-903-broken", {}, ["NoAcknowledgedLoss"]),
    # KRaft
    ("kraft/kip-966", {"epochs": 2, "crashes": 1}, None),
    ("kraft/latest-offset-back-broken", {}, None),
    ("kraft/unconfirmed-shrink-broken", {}, ["NoAcknowledgedLoss", "StrongIsr"]),
    ("kraft/late-answers", TWO_EPOCHS | {"crashes": 0}, None),
    ("kraft/reassigned", TWO_EPOCHS, None),
    # isr_messages=separate
    (ROOT / "tests/data/tla/violated.toml", ONE_EPOCH | NO_CRASH, None),
    ("losses/all-fixed", ONE_EPOCH, None),
    ("losses/forgotten-expansion", ONE_EPOCH, None),
    ("losses/raised-min-isr", ONE_EPOCH, None),
    ("losses/late-offset", ONE_EPOCH, None),
    # Retention
    ("lifecycle/retention", TWO_EPOCHS | {"crashes": 0}, ["NoAcknowledgedLoss", "LogStartInRange", "StrongIsr"]),
    ("lifecycle/kafka-9491-broken", {}, None),
    ("lifecycle/consumer-retention", ONE_EPOCH | {"crashes": 0}, None),
    # A custom mechanism
    (ROOT / "tests/data/tla/awkward.toml", {}, None),
    (ROOT / "tests/data/plain/audit.toml", ONE_RECORD | NO_CRASH | {"epochs": 3}, None),  # and a policy, both plain
    # Messages
    ("examples/unclean-recovery", {"epochs": 2, "crashes": 2, "losses": 0}, None),
    (ROOT / "tests/data/tla/messages.toml", {}, None),
    (ROOT / "tests/data/tla/pairs.toml", {}, None),
]


def export(spec):
    """The module's file, its names for the invariants, our counts, and the lengths of our counterexamples."""
    files, _ = export_tla(spec)
    module = Path(f"{files.name}.tla").resolve()
    module.write_text(files.module)
    module.with_suffix(".cfg").write_text(files.configuration)
    protocol = spec.protocol().selecting(list(files.properties), ())
    ours = check_protocol(protocol, Options(symmetry="off", reductions=False, max_states=200_000))
    assert ours.explored.complete
    lengths = {files.properties[each.name]: len(each.trace.steps) for each in ours.invariants if each.trace}
    return module, set(files.properties.values()), (ours.explored.distinct, ours.explored.depth), lengths


@pytest.mark.outside_ci(
    "late-answers",
    "reassigned",
    "forgotten-expansion",
    "raised-min-isr",
    "late-offset",
    "retention",
)
@pytest.mark.slow
@pytest.mark.parametrize(("name", "bounds", "invariants"), CASES, ids=[Path(name).name for name, _, _ in CASES])
@pytest.mark.required("kip-101")
def test_states_depth_and_counterexample_lengths_are_equal(name, bounds, invariants):
    module, names, counts, lengths = export(load_spec(str(name)).changed(bounds, invariants=invariants))
    assert tlc.counts(tlc.run(module, without=lengths)) == counts
    assert {each: tlc.steps(tlc.run(module, without=names - {each}), each) for each in lengths} == lengths


@pytest.mark.slow
@pytest.mark.parametrize("slip", ["second-payload", "copy-too-many"])
def test_an_error_of_sending_violates_an_invariant_before_the_same_step(slip):
    spec = load_spec(str(ROOT / "tests/data/tla/messages.toml")).changed({}, {"slip": slip}, ["NoAcknowledgedLoss"])
    files, _ = export_tla(spec)
    module = Path(f"{files.name}.tla").resolve()
    module.write_text(files.module)
    module.with_suffix(".cfg").write_text(files.configuration)
    with pytest.raises(ModelFault) as fault:
        check_protocol(spec.protocol(), Options(symmetry="off", reductions=False))
    assert f"after {tlc.steps(tlc.run(module), 'SendsFit') + 1} steps" in fault.value.why


@pytest.mark.slow
def test_a_deleted_guard_is_noticed():
    module, _, counts, _ = export(load_spec("published/kip-320").changed(TWO_EPOCHS))
    text, deleted = re.subn(r"(?m)^ +/\\ replicas\[leader\]\.leader_epoch < epoch\n", "", module.read_text(), count=1)
    assert deleted
    module.write_text(text)
    assert tlc.counts(tlc.run(module, without=["WeakIsr", "StrongIsr"]))[0] > counts[0]


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("strace"), reason="no strace")
def test_tlc_makes_no_network_connection():
    module, _, counts, _ = export(load_spec("published/kip-320").changed(ONE_EPOCH))
    watch = ["strace", "-f", "--seccomp-bpf", "-o", "calls", "-e", "trace=execve,connect,bind,sendto,sendmsg,sendmmsg"]
    assert tlc.counts(tlc.run(module, prefix=watch)) == counts
    calls = Path("calls").read_text()
    assert ("execve" in calls, "AF_INET" in calls) == (True, False), calls


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "edit", "bounds"),
    [
        ("", "right-flush", TWO_EPOCHS),
        ("messages", "right-log-end", ONE_EPOCH),
        ("storage", "right-log-end", ONE_EPOCH),
        ("", "timeouts/ask-once-right", TWO_EPOCHS),
    ],
)
def test_an_edited_machine_has_the_same_states(name, edit, bounds):
    edits = ("max(own.high_watermark, own.epoch_start)", "len(own.log)") if name else redesign(edit)
    spec = load_spec(project(name, edits)).changed(bounds | {"crashes": 1, "losses": 1})
    module, _, counts, _ = export(spec)
    assert tlc.counts(tlc.run(module)) == counts


@pytest.mark.slow
@pytest.mark.parametrize(
    "bounds",
    [
        pytest.param(ONE_EPOCH | {"replicas": 3, "crashes": 1, "losses": 1}, id="crash"),
        pytest.param(NO_CRASH | {"replicas": 2, "log_size": 2, "records": 2, "epochs": 3}, id="elections"),
    ],
)
def test_the_module_for_the_benchmark_has_the_states_of_the_small_machine(bounds):
    """A check adds the history variable `visible`. The module lacks it, so the variable must split no state."""
    spec = load_spec(project("")).changed(bounds)
    options = Options(symmetry="off", reductions=False, max_states=200_000)
    counts = tlc.counts(tlc.run(tlc.copy_small_machine(Path.cwd(), spec.all_bounds())))
    with_visible = spec.protocol().selecting(["Durability", "Agreement"], ())
    for protocol in (with_visible, spec.protocol_source.as_written()):
        explored = check_protocol(protocol, options).explored
        assert explored.complete
        assert (explored.distinct, explored.depth) == counts

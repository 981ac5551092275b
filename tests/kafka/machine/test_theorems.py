"""Every theorem that a copy may inherit is proved here, from just the premises that its file lists."""

import pytest
from theorems import FILES, FOLDER, digest_files, list_unproved, stage_encoding

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.inheritance import SHIPPED_DIGEST, read_theorems
from tidegauge.checker.kafka.machine.originals.stamps import STORAGE
from tidegauge.checker.spec import load_spec


def test_every_file_is_tested_and_voids_the_cache_when_it_changes():
    assert {path.stem for path in FOLDER.iterdir()} == {*FILES}
    assert digest_files() == SHIPPED_DIGEST, "run make theorems"


@pytest.mark.slow
@pytest.mark.parametrize("name", FILES)
def test_each_theorem_is_proved(name, tmp_path):
    theorems = read_theorems(FOLDER / f"{name}.json")
    with solver_tuning(), room_for_depth():
        assert not list_unproved(stage_encoding(name, tmp_path), theorems), "run make theorems"
    assert theorems.premises


@pytest.mark.slow
def test_no_theorem_relies_on_a_model_error_that_a_copy_may_remove(tmp_path):
    """In the original, a leader that has stopped cannot write, since it would write the epoch -1."""
    text = STORAGE.path.read_text(encoding="utf-8")
    text = text.replace("next_record, number(own.leader_epoch))", "next_record, max(0, number(own.leader_epoch)))")
    text = text.replace("source.leader == leader)", "source.leader == leader, own.up)")
    stop = "    stop_cleanly(state.replicas[replica])\n"
    (copy := tmp_path / "machine.py").write_text(
        text.replace(stop, f"{stop}    state.replicas[replica].leader = replica\n"), encoding="utf-8"
    )
    protocol = load_spec(copy).full_protocol()
    names = "CleanStopsFlush", "CleanBrokersAreDown", "EpochsEndWithTheProcess"
    lemmas = [lemma for lemma in protocol.lemmas if lemma.name in names]
    assert len(lemmas) == len(names)
    assert "CleanStopsFlush" not in prove_inductive(protocol, lemmas, symmetry=True, cache=Cache(tmp_path)).names

"""Every theorem that a copy may inherit is proved here, from just the premises that its file lists."""

import pytest
from theorems import FILES, FOLDER, digest_files, list_unproved, stage_encoding

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
from tidegauge.checker.core.prove.inheritance import SHIPPED_DIGEST, read_theorems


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

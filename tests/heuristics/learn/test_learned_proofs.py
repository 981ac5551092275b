"""Proofs that the manual claims, and for which no lemma is written."""

import pytest
from source_tree import ROOT

import tidegauge

THREE = {"replicas": 3, "min_insync": 2}
POWER_LOSS = {"crashes": 3, "losses": 1}


@pytest.mark.slow
def test_compaction_as_shipped():
    assert tidegauge.certify("lifecycle/compaction").proved


@pytest.mark.outside_ci("batches-bounds0", "tiered-storage-bounds2")
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "bounds"),
    [("batches", THREE | POWER_LOSS), ("compaction", THREE | POWER_LOSS), ("tiered-storage", THREE)],
)
def test_storage_with_three_replicas(name, bounds):
    assert tidegauge.certify(f"lifecycle/{name}", bounds=bounds).proved


@pytest.mark.outside_ci("designated-fix1")
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "fix"),
    [("coordinator-listener", {"listener": "while-leader"}), ("designated", {"designation": "with-epochs"})],
)
def test_a_design_on_current_kafka(name, fix):
    assert tidegauge.certify(ROOT / "tests/data/learning" / name / "bug.toml", features=fix).proved


@pytest.mark.slow
def test_a_custom_invariant_that_needs_a_spare_lemma():
    assert tidegauge.certify(ROOT / "tests/data/learning/monotonic-offsets/spec.toml").proved


@pytest.mark.slow
@pytest.mark.parametrize("twin", ["no", "yes"])
def test_a_custom_offset_that_is_known_to_be_committed(twin):
    spec = ROOT / "tests/data/learning/share-offsets/spec.toml"
    assert tidegauge.certify(spec, features={"twin": twin}).proved == (twin == "no")


@pytest.mark.outside_ci("pushed-watermark-no", "staged-commit-no")
@pytest.mark.slow
@pytest.mark.parametrize("twin", ["no", "yes"])
@pytest.mark.parametrize(
    "name",
    [
        "pushed-acks",
        "pushed-watermark",
        "staged-commit",
    ],
)
def test_kafkas_lemmas_extend_to_a_custom_message(name, twin):
    spec = ROOT / "tests/data/learning" / name / "spec.toml"
    assert tidegauge.certify(spec, features={"twin": twin}).proved == (twin == "no")

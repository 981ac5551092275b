"""Pins what the slow loops over all shipped specs or terms select, since each new case runs only in its own shard.

If a snapshot changes, run the new cases with `pytest -k NAME` before you accept it. List a spec that is too large to
search in `tests/support/shipped.py`. Exclude a term that changes more than lemmas from the loops over `TERMS`.
"""

import pytest
from shipped import ALL_SPECS, KAFKA_SPECS, PROVED_ELSEWHERE, choose_covering_specs

from tidegauge.model.kafka.lemmas.restated import TERMS


def select_violated(specs):
    return [spec for spec in specs if any(expected.steps is not None for expected in spec.expect.values())]


SPECS = {
    "all": ALL_SPECS,
    "kafka": KAFKA_SPECS,
    "all-violated": select_violated(ALL_SPECS),
    "kafka-violated": select_violated(KAFKA_SPECS),
    "with-counts": [spec for spec in ALL_SPECS if spec.counts],
}


@pytest.mark.parametrize("name", SPECS)
def test_the_specs_that_cover_all_features(name, snapshot):
    assert "\n".join(choose_covering_specs(SPECS[name])) == snapshot


def test_each_spec_that_the_loops_leave_out_exists():
    assert {*PROVED_ELSEWHERE} <= {spec.name for spec in ALL_SPECS}


def test_the_terms_that_a_design_may_restate(snapshot):
    assert "\n".join(TERMS) == snapshot

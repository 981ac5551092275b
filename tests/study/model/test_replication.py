"""The machine of 0.6.0 equals the full model: proved by SAT for every state within the bounds, reachable or not."""

import inspect
from functools import cache
from pathlib import Path

import pytest
from plain_programs import loaded
from same_steps import differences
from shipped import KAFKA_SPECS

from tidegauge.checker.spec import load_spec
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.replication import replication

ROWS = [spec.name for spec in KAFKA_SPECS if spec.name.startswith("strong/policy-")]


def small_model(spec, make=replication):
    features = spec.all_features()
    switches = {"fencing": features["fetch_fencing"] != "none", "on_fetch": features["truncates"] == "on-fetch"}
    return make(load_policy(features["truncation"]), **switches, **spec.all_bounds())


@pytest.mark.slow("strong/policy-none", "strong/policy-unfenced", "strong/policy-kip-279", "strong/policy-on-fetch")
@pytest.mark.parametrize("name", ROWS)
def test_each_policy_row_is_the_small_model(name):
    spec = load_spec(name)
    assert differences(small_model(spec), spec.protocol()) == set()


@pytest.mark.slow("bounds1")
@pytest.mark.parametrize("bounds", [{"replicas": 2, "log_size": 3, "records": 3}, {"replicas": 4, "min_insync": 3}])
def test_they_are_equal_at_other_bounds(bounds):
    spec = load_spec("strong/policy-kip-101").changed(bounds=bounds)
    assert differences(small_model(spec), spec.protocol()) == set()


@pytest.mark.parametrize("policy", ["kip-279", "kip-101"])
def test_the_shipped_spec_runs_it(policy):
    example = load_spec("examples/replication").changed(bounds={"kip_101": int(policy == "kip-101")})
    bounds = {name: value for name, value in example.all_bounds().items() if name != "kip_101"}
    row = load_spec(f"strong/policy-{policy}").changed(bounds={**bounds, "losses": bounds["crashes"]})
    assert differences(example.protocol(), row.protocol()) == set()


@cache
def two_replicas():
    return load_spec("strong/policy-kip-101").changed(bounds={"replicas": 2, "epochs": 3})


@pytest.mark.slow("max(own.high_watermark, own.epoch_start)-own.high_watermark-propose_expansion")
@pytest.mark.parametrize(
    ("old", "new", "differing"),
    [
        ("max(own.high_watermark, own.epoch_start)", "own.high_watermark", "propose_expansion"),
        ("len(state.recovering) < min_insync", "len(state.recovering) < 1", "lose_power"),
        ("other.positions[replica] = None", "other.positions[replica] = 0", "register_uncleanly"),
        (", elect_preferred)", ", elect_preferred)[:-1]", "elect_preferred"),
        ("epoch_cache[0] = 0", "epoch_cache[0] = 1", "initial"),
        ("any(holds(", "all(holds(", "Durability"),
        ("and offset < b.high_watermark", "", "Agreement"),
    ],
)
def test_an_altered_small_model_is_rejected(tmp_path, old, new, differing):
    source = Path(inspect.getfile(replication)).read_text(encoding="utf-8")
    assert source.count(old) == 1
    (path := tmp_path / "altered.py").write_text(source.replace(old, new), encoding="utf-8")
    altered = small_model(two_replicas(), loaded(path)["replication"])
    assert differences(altered, two_replicas().protocol()) == {differing}


def test_an_altered_full_model_is_rejected():
    altered = two_replicas().changed(features={"truncation": "kip-279"}).protocol()
    assert differences(small_model(two_replicas()), altered) == {"ask_and_truncate"}

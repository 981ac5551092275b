"""Kafka's own configuration names in `--set`."""

import pytest

from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError

UNCLEAN = "unclean.leader.election.enable"


@pytest.mark.parametrize(
    ("spec", "setting", "value", "expected"),
    [
        ("acks-1", "acks", "-1", {"acks": "all"}),
        ("acks-1", "min.insync.replicas", "2", {"min_insync": 2}),
        ("acks-1", "replication.factor", "4", {"replicas": 4}),
        ("acks-1", "log_size", "3", {"log_size": 3}),
        ("acks-1", UNCLEAN, "TRUE", {"election": "unclean"}),
        ("unclean-election", UNCLEAN, "false", {"election": "clean"}),
        ("kip-966-repaired", UNCLEAN, "false", {"election": "eligible"}),
        ("kip-320-process-crashes", "controlled.shutdown.enable", "true", {"shutdown": "controlled"}),
    ],
)
def test_a_setting_changes_its_bound_or_feature_only(spec, setting, value, expected):
    before = load_spec(f"brokers/{spec}")
    after = before.changed(features={setting: value})
    assert after.all_bounds() | after.all_features() == before.all_bounds() | before.all_features() | expected


@pytest.mark.parametrize(
    ("bounds", "settings", "key"),
    [
        ({"min_insync": 1}, {"min.insync.replicas": "2"}, "min_insync"),
        ({}, {"min.insync.replicas": "two"}, "min.insync.replicas"),
        ({}, {UNCLEAN: "yes"}, UNCLEAN),
        ({}, {UNCLEAN: "false", "election": "unclean"}, "election"),
        ({}, {"linger.ms": "5"}, "linger.ms"),
    ],
)
def test_a_setting_that_cannot_be_honoured_is_refused(bounds, settings, key):
    with pytest.raises(UsageError) as raised:
        load_spec("brokers/acks-1").changed(bounds, settings)
    assert raised.value.key == key


@pytest.mark.parametrize("value", ["-1", '"-1"'])
def test_acks_minus_one_in_a_spec(tmp_path, value):
    (tmp_path / "s.toml").write_text(f'extends = "brokers/acks-1"\n[features]\nacks = {value}\n')
    assert load_spec(tmp_path / "s.toml").all_features()["acks"] == "all"

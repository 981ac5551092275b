"""Kafka's own configuration names in `--set`."""

import shlex

import pytest
from command_line import elsewhere, tidegauge

from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.assess.settings import SCENARIOS, Durability, released_spec
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import RELEASES

UNCLEAN = "unclean.leader.election.enable"
ELR = "eligible.leader.replicas.version"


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
        ({}, {"flush.messages": "0"}, "flush.messages"),
        ({}, {ELR: "true"}, ELR),
        ({}, {ELR: "1"}, ELR),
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


BY_HAND, FLUSHED = {"election_by_hand": "unclean"}, {"flush": "before-it-counts"}
WITH_ELR = {"election": "last-known", "restart": "leaves-isr-and-elr"}


@pytest.mark.parametrize(
    ("version", "settings", "expected"),
    [
        ("4.3", {UNCLEAN: "true"}, BY_HAND),
        ("4.3", {UNCLEAN: "false", ELR: "1", "flush.messages": "9223372036854775807"}, {}),
        ("4.3", {"flush.messages": "1", "log.flush.interval.messages": "5"}, FLUSHED),
        ("4.3", {"log.flush.interval.messages": "1"}, FLUSHED),
        ("4.3", {UNCLEAN: "true", ELR: "0"}, {"election": "unclean", "restart": "leaves-isr"}),
        ("4.3", {UNCLEAN: "true", "restart": "leaves-isr"}, {"election": "unclean", "restart": "leaves-isr"}),
        ("4.0", {UNCLEAN: "true"}, {"election": "unclean"}),
        ("4.0", {UNCLEAN: "true", ELR: "1"}, WITH_ELR | BY_HAND),
    ],
)
def test_settings_of_a_release(version, settings, expected):
    before = load_spec(f"releases/kafka-{version}")
    assert before.changed(features=settings).all_features() == before.all_features() | expected


def test_the_elr_setting_turns_one_release_into_the_other():
    old, new = load_spec("releases/kafka-4.0"), load_spec("releases/kafka-4.3")
    assert old.changed(features={ELR: "1"}).all_features() == new.all_features()
    assert new.changed(features={ELR: "0"}).all_features() == old.all_features()


@pytest.mark.parametrize("elr", [False, True])
def test_check_and_assess_give_settings_the_same_rules(elr):
    settings = Durability(3, 2, "1", unclean=True, flushes=True, elr=elr)
    assessed = released_spec(RELEASES["4.3"], settings, SCENARIOS["power-loss"])
    checked = load_spec("releases/kafka-4.3").changed(features=settings.as_kafka() | {"fetch_requests": "arrive"})
    assert (checked.all_features(), checked.all_bounds()) == (assessed.all_features(), assessed.all_bounds())


def test_a_setting_that_needs_another_feature_gets_a_working_command(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)
    refused = tidegauge("show", "brokers/kip-320-process-crashes", "flush", "--set", "flush.messages=1")
    assert refused.code == 2
    assert tidegauge(*shlex.split(refused.err.splitlines()[-1])[1:]).code == 0

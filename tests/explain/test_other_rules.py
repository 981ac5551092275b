"""Whether a spec's base has the same counterexample."""

import json
from pathlib import Path

import pytest
from command_line import SMALL, tidegauge
from source_tree import ROOT

from tidegauge.checker.core.trace.trace_file import load_within
from tidegauge.checker.explain.other_rules import also_in_base
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

AT_LOG_END = """
def install(model):
    def stricter(usual):
        def may_join(state, leader, follower):
            own = state.replicas[leader]
            return usual(state, leader, follower) & (own.positions[follower] == own.log.length)

        return may_join

    model.wrap("isr_expansion", stricter)
"""
COUNTER = """
from tidegauge.model.language import *

def counter(extra=None):
    @action
    def tick(state):
        require(state.n < 2, state.armed if extra else True)
        state.n += 1

    @action
    def arm(state):
        state.armed = True

    @action
    def count(state):
        tick(state)

    @action
    def jump(state):
        state.n = 2

    @invariant
    def below_two(state):
        return state.n < 2

    actions = {None: [tick], "armed": [arm, tick], "renamed": [arm, count], "jumping": [jump]}[extra]
    variables = {"n": Range(0, 2)} | ({"armed": Bool()} if extra else {})
    return protocol("counter", variables=variables, actions=actions, invariants=[below_two])

def plain(): return counter()
def armed(): return counter("armed")
def renamed(): return counter("renamed")
def jumping(): return counter("jumping")
"""


def checked(*arguments):
    ended = tidegauge("check", *arguments, "--workers", "1", "--json", "r.json")
    assert ended.code == 1, ended.err
    (base,) = {each.get("also_in_base") for each in json.loads(Path("r.json").read_text())["invariants"].values()}
    assert ("has the same counterexample" in ended.unwrapped) == bool(base)
    return base


@pytest.mark.parametrize(
    ("base", "features", "expected"),
    [("releases/kafka-4.4", "", "releases/kafka-4.4"), ("releases/kafka-4.4-fixed", 'positions = "kept"', None)],
)
def test_a_changed_rule_and_the_re_election_bug(base, features, expected):
    Path("rule.py").write_text(AT_LOG_END)
    Path("s.toml").write_text(f'title = "S"\nextends = "{base}"\nmechanisms = ["rule.py"]\n[features]\n{features}\n')
    spec = load_spec("s.toml")
    stored = load_within(
        ROOT / "counterexamples/study/releases/releases-kafka-4.4-NoAcknowledgedLoss.json", spec, spec.protocol()
    )
    assert also_in_base(stored.trace, spec) == expected


@pytest.mark.parametrize(("name", "expected"), [("armed", "base"), ("renamed", "base"), ("jumping", None)])
def test_steps_that_the_base_lacks_count_by_their_effect(name, expected):
    Path("c.py").write_text(COUNTER)
    Path("base.toml").write_text('title = "B"\nprotocol = "c.py:plain"\ninvariants = ["BelowTwo"]\n')
    Path("s.toml").write_text(f'title = "S"\nextends = "base.toml"\nprotocol = "c.py:{name}"\n')
    assert checked("s.toml") == expected


def test_the_base_is_taken_at_the_bounds_of_the_check():
    base = "published/truncate-to-high-watermark"
    text = f'title = "S"\nextends = "{base}"\n'
    Path("s.toml").write_text(f'{text}[features]\nisr_expansion = "leader-epoch-start"\n')
    assert checked("s.toml", *SMALL, "--invariant", "WeakIsr") == base


def test_a_spec_that_changes_only_bounds_is_not_excused():
    assert checked("examples/raft-election-volatile-vote") is None


def test_an_option_that_undoes_a_fix_is_not_excused():
    spec = load_spec("releases/kafka-4.4-fixed")
    spec = spec.changed({}, {name: load_spec("releases/kafka-4.4").all_features()[name] for name in spec.own_features})
    stored = load_within(
        ROOT / "counterexamples/study/releases/releases-kafka-4.4-NoAcknowledgedLoss.json", spec, spec.protocol()
    )
    assert (spec.document.base, also_in_base(stored.trace, spec)) == ("releases/kafka-4.4", None)


@pytest.mark.slow
def test_a_shipped_policy_is_not_excused_by_its_base():
    ended = tidegauge("check", "--policy=kip-101", "--workers=1")
    assert (ended.code, ended.out.count("Cause:")) == (1, 1)
    assert load_spec("strong/policy-kip-101").document.base not in ended.out

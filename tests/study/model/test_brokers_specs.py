"""Every shipped spec finds what it expects, with exactly the counts that it gives.
A spec for a bug differs in one rule from the spec for its fix.
"""

from __future__ import annotations

from functools import cache

import pytest
from shipped import ALL_SPECS, choose_covering_specs
from unjudged import check

from tidegauge.checker.base.shipped_files import EXAMPLES, reading_order, shipped_specs
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.model.kafka import NAMED_VARIANTS
from tidegauge.model.language import expr as ex

SPECS = {spec.name: spec for spec in ALL_SPECS}
BY_PATH = {spec.path: spec for spec in ALL_SPECS}
SHIPPED = [name for name in shipped_specs() if name in SPECS and SPECS[name].counts]  # test_presets.py has the others
SLOW = [name for name in SHIPPED if name.startswith("slow/")]
BROKERS = [name for name in SHIPPED if name.startswith(("kraft/", "brokers/"))]

#: More states than this are only searched with symmetry.
MOST_STATES = 300_000


#: Two rules each. Nobody can lose eligibility where there is none; flushing is a rule of its own, as is who may lead;
#: and whoever stops in good order is asked how it stopped.
TWO_RULES = (
    *("brokers/kip-966-broken", "brokers/kafka-1120-flushed-broken"),
    *("kraft/last-replica-standing-broken", "kraft/unclean-leader", "kraft/flushed-before-it-counts"),
    "kraft/controlled-shutdown",
)


def small(name: str) -> bool:
    counts = SPECS[name].counts
    return counts is not None and (counts.distinct or 0) <= MOST_STATES


def individuals(spec: Spec) -> int:
    """How many replicas there are; or clients, or managers: the first bound of every shipped spec."""
    return next(iter(spec.all_bounds().values()))


def base_of(spec: Spec) -> Spec:
    """The spec that this one extends."""
    return BY_PATH[spec.document.files[1]]


@cache
def extending(ending: str = "") -> list[Spec]:
    """The specs of the crash model, whoever its controller is, that change a rule of another one."""
    specs = [SPECS[name] for name in BROKERS if name.endswith(ending)]
    extended = [spec for spec in specs if len(spec.files) > 1]
    same = [spec for spec in extended if spec.variant_name == base_of(spec).variant_name]
    return [spec for spec in same if changed_rules(spec)]


def changed_rules(spec: Spec) -> dict[str, str]:
    """The rules in which a spec differs from the one that it extends."""
    before = base_of(spec).all_features()
    return {rule: choice for rule, choice in spec.all_features().items() if choice != before[rule]}


def is_violated(spec: Spec) -> bool:
    return any(expected.steps for expected in spec.expect.values())


def judged(outcome: Outcome) -> dict[str, Expectation]:
    return {found.name: Expectation(found.steps) for found in outcome.invariants}


def assert_as_expected(spec: Spec, outcome: Outcome) -> None:
    """Verdicts, steps, witnesses, and exactly the actions that the spec says are never enabled."""
    assert outcome.explored.complete
    assert judged(outcome) == {name: Expectation(expected.steps) for name, expected in spec.expect.items()}
    assert tuple(outcome.witnesses) == spec.reachable
    assert None not in outcome.witnesses.values()
    assert outcome.never_enabled == ()
    if spec.all_bounds().get("records", 0) > 1 and not is_violated(spec):
        assert [found.name for found in outcome.invariants if found.unexercised] == []
    assert {outcome.explored.steps_taken[action] for action in spec.never_enabled} <= {0}


# What each spec finds


#: Their invariants must be exercised, which only a gate would check.
EXERCISED = [
    name for name in SHIPPED if SPECS[name].all_bounds().get("records", 0) > 1 and not is_violated(SPECS[name])
]


@pytest.mark.outside_ci(
    "brokers/checkpoint-lost-harmless",
    "brokers/epoch-file-ahead-harmless",
    "brokers/kafka-10706-repaired",
    "brokers/kafka-6857-repaired",
    "brokers/kafka-7415-on-fetch-harmless",
    "brokers/kip-320-three-replicas",
    "brokers/kip-320-two-replicas",
    "brokers/kip-497-two-records",
    "brokers/kip-841-repaired",
    "brokers/newer-leader-answers-harmless",
    "brokers/truncate-on-fetch",
    "examples/lock-service",
    "examples/multi-paxos",
    "examples/multi-paxos-guarded",
    "examples/raft-election",
    "examples/replication",
    "examples/unclean-recovery",
    "kraft/acknowledged-by-offset",
    "kraft/back-in-sync",
    "kraft/controlled-shutdown",
    "kraft/followers-flush-first",
    "kraft/longest-log-of-all",
    "kraft/partition-registration",
    "kraft/partition-registration-kafka-3",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({*SLOW, *EXERCISED, *choose_covering_specs(map(SPECS.get, SHIPPED))}))
def test_a_spec_finds_what_it_expects(name: str) -> None:
    """`make gate` checks the verdicts and counts of the other specs."""
    spec = SPECS[name]
    outcome = check(spec)
    assert_as_expected(spec, outcome)
    assert spec.counts is not None
    if spec.counts.orbits is not None:  # none where replicas differ from the beginning, or runs are looked for
        assert (outcome.symmetry.group, outcome.symmetry.proved) == (f"Sym({individuals(spec)})", True)
    stored = spec.counts.orbits or spec.counts.distinct
    assert (outcome.explored.distinct, outcome.explored.depth) == (stored, spec.counts.depth)


@pytest.mark.parametrize("name", SHIPPED)
def test_no_invariant_is_true_by_its_form(name: str) -> None:
    assert [each.name for each in SPECS[name].protocol().invariants if each.expr is ex.TRUE] == []


@pytest.mark.slow
@pytest.mark.parametrize("name", choose_covering_specs(SPECS[name] for name in SHIPPED if small(name)))
def test_a_spec_finds_the_same_without_symmetry(name: str) -> None:
    spec = SPECS[name]
    outcome = check(spec, Options(symmetry="off"))
    assert_as_expected(spec, outcome)
    assert spec.counts is not None
    found = outcome.explored
    expected = (spec.counts.distinct, spec.counts.depth, spec.counts.generated)
    assert (found.distinct, found.depth, found.generated) == expected


# Bugs and repairs


@pytest.mark.slow
@pytest.mark.parametrize("spec", extending("-broken"), ids=lambda spec: spec.name)
def test_the_repair_holds_where_the_bug_shows(spec: Spec) -> None:
    """With the rules of the spec that is extended, every property holds at the bounds of the bug."""
    repaired = base_of(spec).changed(bounds=spec.all_bounds())
    outcome = check(repaired)
    assert outcome.explored.complete
    assert set(judged(outcome).values()) == {Expectation()}


@pytest.mark.parametrize("spec", extending(), ids=lambda spec: spec.name)
def test_one_rule_makes_the_difference(spec: Spec) -> None:
    assert len(changed_rules(spec).keys() - {"clean_stops"}) == (2 if spec.name in TWO_RULES else 1)


def test_every_bug_extends_what_repairs_it() -> None:
    assert [spec.name for spec in extending("-broken")] == [name for name in BROKERS if name.endswith("-broken")]
    assert [spec.name for spec in extending() if is_violated(base_of(spec))] == []


def test_every_larger_spec_extends_one_that_holds() -> None:
    for name in SLOW:
        spec = SPECS[name]
        assert not is_violated(spec)
        assert not is_violated(base_of(spec))


def test_every_variant_has_a_spec() -> None:
    assert {spec.variant_name for name, spec in SPECS.items() if not name.startswith(EXAMPLES)} == set(NAMED_VARIANTS)


def test_the_reading_order_has_every_spec() -> None:
    assert set(reading_order()) >= set(SPECS) - set(SLOW)


@pytest.mark.parametrize("spec", extending(), ids=lambda spec: spec.name)
def test_reports_say_what_a_spec_changes_of_another(spec: Spec) -> None:
    assert spec.built_on == base_of(spec).name
    assert spec.own_features == changed_rules(spec)
    assert spec.changed_features == {}
    changed = spec.changed(features={"truncation": "none"})
    assert changed.changed_features == {"truncation": "none"}
    assert changed.own_features == {**changed_rules(spec), "truncation": "none"}

"""The published models, searched by the plainest means there is: the evaluator and a loop.

TLC's counts at small bounds are reproduced here without any engine. `test_published_tlc.py` does it for every row, with
the engine.
"""

from __future__ import annotations

import csv
from collections.abc import Iterable
from dataclasses import dataclass, fields
from itertools import combinations, product
from pathlib import Path
from typing import Any, TypeAlias

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Variant, kafka
from tidegauge.model.language import (
    Map,
    Protocol,
    Range,
    Record,
    Scalarset,
    Sequence,
    action,
    apply,
    evaluate,
    protocol,
    successors,
)
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import from_json, sentence, to_json
from tidegauge.model.study.core.whole_logs import matching_prefix, published_kip_101, to_high_watermark

PUBLISHED = sorted(name for name in NAMED_VARIANTS if name.startswith("published/"))
SMALL_BOUNDS = [(2, 1, 1, 2), (2, 2, 1, 2), (2, 2, 2, 2), (3, 1, 1, 1), (2, 2, 2, 3)]

Row: TypeAlias = dict[str, str]


@dataclass(frozen=True)
class Found:
    """`violated` has, for each violated invariant, the number of states in its shortest counterexample."""

    distinct: int
    depth: int
    violated: dict[str, int]


def search(made: Protocol) -> Found:
    """Level by level, as in a textbook."""
    seen = set(made.initial)
    level, depth = list(seen), 0
    violated: dict[str, int] = {}
    while level:
        depth += 1
        for invariant in made.invariants:
            if not all(evaluate(invariant.expr, state) for state in level):
                violated.setdefault(invariant.name, depth)
        reached = dict.fromkeys(after for state in level for _, after in successors(made, state))
        level = [state for state in reached if state not in seen]
        seen.update(level)
    return Found(len(seen), depth, violated)


def rows_of(model: str, bounds: tuple[int, ...]) -> list[Row]:
    path = Path(__file__).parents[2] / "data" / "published-tlc.csv"
    wanted = [model.removeprefix("published/"), *map(str, bounds)]
    with path.open(encoding="utf-8", newline="") as file:
        return [row for row in csv.DictReader(file) if list(row.values())[:5] == wanted]


CASES = [(name, bounds) for bounds in SMALL_BOUNDS for name in PUBLISHED if rows_of(name, bounds)]


def test_every_model_and_every_bound_is_among_the_cases() -> None:
    assert {name for name, _ in CASES} == set(PUBLISHED)
    assert {bounds for _, bounds in CASES} == set(SMALL_BOUNDS)
    assert len(CASES) == 15


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "bounds"),
    CASES,
    ids=lambda each: str(each).replace("published/", ""),
)
def test_as_tlc_says(name: str, bounds: tuple[int, int, int, int]) -> None:
    found = search(kafka(NAMED_VARIANTS[name], Bounds(*bounds)))
    rows = rows_of(name, bounds)
    [plain] = [row for row in rows if row["mode"] == "plain"]
    assert (found.distinct, found.depth) == (int(plain["distinct"]), int(plain["depth"]))
    judged = [row for row in rows if row["mode"] == "invariant"]
    assert {row["invariant"] for row in judged} == {"LeaderInIsr", "WeakIsr", "StrongIsr"}
    expected = {row["invariant"]: int(row["counterexample_states"]) for row in judged if row["verdict"] == "violated"}
    assert found.violated == expected


@pytest.mark.parametrize(
    ("name", "steps"),
    [
        ("published/kip-101", 57),
        ("published/kip-279", 57),
        ("published/kip-320", 57),
        ("published/kip-320-first-try", 63),
        ("published/truncate-to-high-watermark", 57),
    ],
)
def test_steps_at_three_replicas_and_three_epochs(name: str, steps: int) -> None:
    assert len(kafka(NAMED_VARIANTS[name], Bounds(3, 2, 2, 3)).steps) == steps


@pytest.mark.parametrize("name", PUBLISHED)
def test_with_one_replica_nobody_has_a_peer(name: str) -> None:
    made = kafka(NAMED_VARIANTS[name], Bounds(1, 2, 2, 3))
    impossible = {action.name for action in made.actions if not action.possible}
    of_two = {action.name for action in made.actions if len(action.parameters) > 1} - {"become_leader"}
    assert impossible == of_two
    assert impossible
    assert not {step.action for step in made.steps} & impossible
    assert search(made).violated == {}


@pytest.mark.parametrize("name", PUBLISHED)
def test_with_two_replicas_every_action_is_possible(name: str) -> None:
    assert all(action.possible for action in kafka(NAMED_VARIANTS[name], Bounds(2, 1, 1, 1)).actions)


@pytest.mark.parametrize("name", PUBLISHED)
def test_the_initial_state(name: str) -> None:
    made = kafka(NAMED_VARIANTS[name], Bounds(2, 2, 2, 3))
    nobody: dict[str, Any] = {"leader": None, "isr": []}
    [initial] = [to_json(made, state) for state in made.initial]
    assert initial["quorum"] == {"leader_epoch": None, "leader": None, "isr": ["A", "B"]}
    assert initial["requests"] == {"0": nobody, "1": nobody, "2": nobody}
    assert (initial["next_epoch"], initial["next_record"]) == (0, 0)
    replica = {"log": [], "high_watermark": 0, "leader_epoch": None, "leader": None, "isr": []}
    assert initial["replicas"] == {"A": replica, "B": replica}


@pytest.mark.slow("published/kip-279", "published/kip-320", "published/truncate-to-high-watermark")
@pytest.mark.parametrize("name", PUBLISHED)
def test_every_step_has_a_sentence(name: str) -> None:
    """In one plain sentence, whatever the state."""
    made = kafka(NAMED_VARIANTS[name], Bounds(2, 2, 2, 2))
    seen, level = set(made.initial), list(made.initial)
    while level:
        state = level.pop()
        for step, after in successors(made, state):
            text = sentence(made, step, state, after)
            assert text.endswith(".")
            assert "\n" not in text
            if after not in seen:
                seen.add(after)
                level.append(after)


# Truncation points, computed a second time from what the papers say

LogEntry: TypeAlias = tuple[int, int]  # a record's id and epoch
LOG = Sequence(Record(id=Range(0, 5), epoch=Range(0, 3)), 3)
TWO = Scalarset("Replica", 2)
logs = st.lists(st.tuples(st.integers(0, 5), st.integers(0, 3)), max_size=3)


def point(policy: Any, follower: list[LogEntry], leader: list[LogEntry], high_watermark: int) -> int:
    """Where the model's function cuts the follower's log."""

    @action
    def cut(state: Any) -> None:
        state.point = policy(state.replicas["A"], state.replicas["B"])

    replica = Record(log=LOG, high_watermark=Range(0, 3))
    made = protocol("cut", variables={"replicas": Map(TWO, replica), "point": Range(0, 3)}, actions=[cut])
    records = [[{"id": record, "epoch": epoch} for record, epoch in log] for log in (follower, leader)]
    replicas = {name: {"log": log, "high_watermark": high_watermark} for name, log in zip("AB", records, strict=True)}
    state: State = from_json(made, {"replicas": replicas, "point": 0})
    return apply(made, made.steps[0], state)[-1]


@given(logs, logs, st.integers(0, 3))
def test_truncation_to_the_high_watermark(follower: list[LogEntry], leader: list[LogEntry], watermark: int) -> None:
    assert point(to_high_watermark, follower, leader, watermark) == watermark


@given(logs, logs, st.integers(0, 3))
def test_truncation_of_kip_101(follower: list[LogEntry], leader: list[LogEntry], watermark: int) -> None:
    def by_the_book() -> int:
        if not follower:
            return 0
        if not leader:
            return watermark
        last_epoch = follower[-1][1]
        if leader[-1][1] == last_epoch:
            return len(leader)
        return next((offset for offset, (_, epoch) in enumerate(leader) if epoch > last_epoch), watermark)

    assert point(published_kip_101, follower, leader, watermark) == by_the_book()


@given(logs, logs, st.integers(0, 3))
def test_truncation_of_kip_279(follower: list[LogEntry], leader: list[LogEntry], watermark: int) -> None:
    same = [offset + 1 for offset, (own, other) in enumerate(zip(follower, leader, strict=False)) if own == other]
    assert point(matching_prefix, follower, leader, watermark) == max(same, default=0)


# What is asked for


@pytest.mark.parametrize("value", [0, -1, 1_000_000, 2.5, "3", True, None])
@pytest.mark.parametrize("name", ["replicas", "log_size", "records", "epochs"])
def test_bounds_are_counts(name: str, value: Any) -> None:
    with pytest.raises(UsageError, match=f"the bound {name} is"):
        Bounds(**{name: value})


def test_an_unknown_rule_comes_with_the_known_ones() -> None:
    with pytest.raises(UsageError, match="cannot be 'hihg-watermark'") as raised:
        Variant(truncation="hihg-watermark")
    assert "Did you mean 'high-watermark'?" in str(raised.value)


def test_an_unknown_feature_comes_with_the_nearest_one() -> None:
    with pytest.raises(UsageError, match=r"there is no feature 'truncaton'\. Did you mean 'truncation'\?"):
        Variant().changed({"truncaton": "high-watermark"})


CHOICES = [(feature.name, choice) for feature in fields(Variant) for choice in feature.metadata["choices"]]


def accepted(changes, variants=None):
    """Every named variant with each of these changes, as far as it takes them; a refusal names a feature."""
    found: dict[Variant, None] = {}
    for variant, changed in product(variants or NAMED_VARIANTS.values(), changes):
        try:
            found[variant.changed(dict(changed))] = None
        except UsageError as refused:
            assert refused.key in {feature.name for feature in fields(Variant)}  # noqa: PT017  # it may be raised or not
    return found


def require_running(variants: Iterable[Variant]) -> None:
    """No choice needs a variable that its variant lacks, or leads to where nothing can happen."""
    for variant in variants:
        made = kafka(variant, Bounds(replicas=2, log_size=1, records=1, epochs=2, crashes=1))
        assert any(True for state in made.initial for _ in successors(made, state))


@pytest.mark.slow
def test_one_change_of_a_named_variant_is_refused_or_runs() -> None:
    require_running(accepted([(change,) for change in CHOICES[::12]]))


@pytest.mark.slow
def test_any_change_of_a_named_variant_is_refused_or_runs() -> None:
    require_running(accepted([(change,) for change in CHOICES]))


def change_simplest_variant(changes):
    """Return a list of the first named variant that lacks these choices and accepts them, if there is one."""
    for variant in NAMED_VARIANTS.values():
        lacks_choices = all(getattr(variant, feature) != choice for feature, choice in changes)
        if lacks_choices and (changed := accepted([changes], [variant])):
            return list(changed)
    return []


@pytest.mark.outside_ci("3", "4", "5", "6", "7", "8", "9", "10", "11")
@pytest.mark.slow
@pytest.mark.parametrize("part", range(12))
def test_two_changes_of_a_named_variant_are_refused_or_run(part):
    """One variant stands for each pair of choices. The simplest is the likeliest to lack a variable that they need."""
    pairs = [(one, other) for one, other in combinations(CHOICES, 2) if one[0] != other[0]]
    variants = [variant for pair in pairs[part::12] for variant in change_simplest_variant(pair)]
    assert len(variants) > 100
    require_running(variants)


@pytest.mark.parametrize("election", ["longest-log", "longest-log-of-all"])
def test_the_longest_log_can_be_elected_without_crashes(election):
    variants = accepted([(("election", election), ("crash", "none"))])
    assert variants
    require_running(variants)


@pytest.mark.parametrize("retention", ["none", "delete"])
def test_a_late_batch_needs_no_room_in_a_log_of_one_record(retention):
    changes = {"batches": "up-to-two", "fetch_answers": "may-be-late", "retention": retention}
    require_running([NAMED_VARIANTS["kraft/kafka-4"].changed(changes)])


def replicas_of(made: Protocol, state: State) -> Any:
    return to_json(made, state)["replicas"]


def test_a_new_leader_has_nothing_left_to_ask() -> None:
    """Invariants about replicas that have truncated are about leaders, too."""
    made = kafka(NAMED_VARIANTS["brokers/kip-320"], Bounds(replicas=2, log_size=1, records=1, epochs=4))
    seen, level = set(made.initial), list(made.initial)
    while level:
        state = level.pop()
        assert not any(own["leader"] == name and own["truncating"] for name, own in replicas_of(made, state).items())
        new = {after for _, after in successors(made, state)} - seen if len(seen) < 2_000 else set()
        seen |= new
        level.extend(new)
    assert any(own["truncating"] for state in seen for own in replicas_of(made, state).values())

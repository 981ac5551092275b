"""Where brokers cut: the judge's answer in ranks, beside the same policies at real offsets and beside Kafka's rule."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from tidegauge.checker.study.operations.disk.partitions import Side
from tidegauge.checker.study.operations.disk.truncation import cut, policy_named
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.kafka.truncation import ON_EPOCH_CACHES

NEWEST = 1 << 30


def end_offset_for(cache: list[tuple[int, int]], log_end: int, epoch: int) -> tuple[int, int]:
    """LeaderEpochFileCache.endOffsetFor, on a list."""
    if epoch < 0 or not cache or epoch > cache[-1][0]:
        return -1, -1
    if epoch == cache[-1][0]:
        return epoch, log_end
    end = next(start for known, start in cache if known > epoch)
    return max((known for known, _ in cache if known <= epoch), default=epoch), end


def cut_by_fetching(follower: Side, leader: Side) -> int:
    """How a follower of Kafka 2.7 and later truncates: it fetches with its last epoch until the leader serves it. This
    is AbstractFetcherThread on plain numbers, the oracle here."""
    epochs = [*leader.epochs, (NEWEST, leader.log_end)]
    epochs = [(epoch, start) for epoch, start in epochs if start < leader.log_end or epoch == NEWEST]
    cache, end = list(follower.epochs), follower.log_end
    while cache:
        epoch, offset = end_offset_for(epochs, leader.log_end, cache[-1][0])
        if epoch == cache[-1][0] and offset >= end:
            return end
        own_epoch, own_end = end_offset_for(cache, end, epoch)
        end = (
            min(offset, end)
            if own_end == -1
            else min(own_end, end)
            if own_epoch != epoch
            else min(own_end, offset, end)
        )
        cache = [entry for entry in cache if entry[1] < end]
    return min(follower.high_watermark, end)


def some_side(random_: random.Random, epochs: int, offsets: int) -> Side:
    """A broker that has started: epochs and starts ascend, and lie within the log."""
    end = random_.randint(0, offsets)
    count = random_.randint(0, min(epochs, end))
    starts = sorted(random_.sample(range(end), count))
    starts[:1] = [0] if starts else []
    cache = tuple(zip(sorted(random_.sample(range(epochs), count)), starts, strict=True))
    return Side(cache, end, random_.randint(0, end))


def agree(count: int, seed: int) -> int:
    """Compare so many pairs; gives how many of them cut something."""
    random_, policy, cuts = random.Random(seed), policy_named("kip-279"), 0
    for _ in range(count):
        follower, leader = some_side(random_, 5, 7), some_side(random_, 5, 7)
        expected = cut_by_fetching(follower, leader)
        assert cut(policy, follower, leader) == expected, (follower, leader)
        cuts += expected < follower.log_end
    return cuts


@pytest.mark.slow
def test_the_judge_cuts_where_a_fetching_follower_does() -> None:
    assert agree(400, seed=1) > 100


@pytest.mark.slow
def test_the_judge_cuts_where_a_fetching_follower_does_on_ten_thousand_pairs() -> None:
    assert agree(10_000, seed=2) > 2_000


@pytest.mark.parametrize("rule", ON_EPOCH_CACHES)
def test_every_rule_answers(rule: str) -> None:
    follower, leader = Side(((0, 0), (1, 2)), 4, 1), Side(((0, 0),), 3, 3)
    expected = {"none": 4, "high-watermark": 1, "kip-101": 3, "kip-101-first-form": 3}
    assert cut(policy_named(rule), follower, leader) == expected.get(rule, 2)


def test_an_unknown_rule_comes_with_the_nearest() -> None:
    with pytest.raises(UsageError, match="Did you mean 'kip-279'"):
        policy_named("kip-297")


@pytest.mark.parametrize(
    ("body", "why"),
    [
        ("Cut(log_end - 1, finished=True)", "neither"),
        ("Cut(log_end, finished=True)", "never comes to an end"),
    ],
)
def test_a_policy_that_cannot_be_asked_here_says_so(tmp_path: Path, body: str, why: str) -> None:
    file = tmp_path / "mine.py"
    head = "from tidegauge.model.kafka.truncation.policy import Cut\n"
    text = f"{head}def cut(own_cache, log_end, high_watermark, answer): return {body}\n"
    file.write_text(text, encoding="utf-8")
    with pytest.raises(ModelError, match=why) as caught:
        cut(policy_named(str(file)), Side(((0, 0), (1, 2)), 4, 1), Side(((0, 0),), 3, 3))
    assert str(caught.value).startswith(str(file))

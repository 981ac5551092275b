"""Logs after unclean elections, retention and compaction. A log here is the epoch of each offset from 0 on.

The oracle knows the whole logs; `disk` sees only what is left of them.
"""

import random
from collections import Counter

import pytest
from command_line import schema
from disk_cases import cluster_records, partition_record, setting, write_controller
from kafka_files import log, write_broker
from whole_documents import disk_document

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.disk.as_spec import disk_spec
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.report import disk_lines
from tidegauge.model.errors import UsageError


def write(root, broker, epochs, mark, start=0, compacted=(), copied=False):
    """Returns the remaining records. A follower that `copied` a compacted log has cached only their epochs."""
    records = list(enumerate(epochs))[start:]
    left = [(at, epoch) for at, epoch in records if at not in compacted]
    cache = {epoch: at for at, epoch in reversed(left if copied else records)} or dict.fromkeys(epochs[-1:], start)
    content, marks = log(*((*each, "x") for each in left)), {} if mark is None else {"t-0": mark}
    folder = write_broker(root / str(broker), broker, {"t-0": content}, marks, {"t-0": sorted(cache.items())}) / "t-0"
    (folder / f"{0:020}.log").rename(folder / f"{start:020}.log")
    return left


def findings(root, brokers=(1, 2), isr=(2,), policy="delete"):
    settings = setting("t", "cleanup.policy", policy), setting("t", "unclean.leader.election.enable", "false")
    write_controller(root, [*cluster_records(brokers), *settings, partition_record(brokers, isr)])
    return diagnose([root], Question())


def losses(found):
    return [(each.leaders, each.offsets) for each in found]


@pytest.mark.parametrize("start", [3, 5, 8])
def test_retention_in_one_lineage_does_not_delete_the_other(tmp_path, start):
    write(tmp_path, 1, [0] * 10, 10, start)
    write(tmp_path, 2, [0, 0, 2, 2, 2], 5)
    found = findings(tmp_path)
    assert found.partitions[0].leading[0].lost == ((2, 5),)
    assert (losses(found.plan.losses), len(found.plan.backups)) == ([((2,), ((start, 10),))], 2)
    with pytest.raises(UsageError):
        disk_spec(found.partitions[0])


def test_the_newest_lineage_is_the_one_that_was_written_last(tmp_path):
    write(tmp_path, 1, [0, 2, 2, 2], 4)
    write(tmp_path, 2, [0, 0, 4], 3)
    assert losses(findings(tmp_path).plan.losses) == [((2,), ((1, 4),))]


def test_the_newest_lineage_is_kept_without_its_high_watermark(tmp_path):
    write(tmp_path, 1, [0, 0], 2)
    write(tmp_path, 2, [0, 2, 2, 2], None)
    assert losses(findings(tmp_path).plan.losses) == [((2,), ((1, 2),))]


def test_the_plan_names_what_it_discards_above_the_high_watermarks(tmp_path):
    write(tmp_path, 1, [0, 0], 2)
    write(tmp_path, 2, [0, 2, 2, 2], 1)
    found = findings(tmp_path)
    assert (found.plan.losses, losses(found.plan.unconfirmed)) == ((), [((1,), ((1, 4),))])
    assert "1–3" in text_of(disk_lines(found, None, False, 80))
    schema("result").validate(disk_document(found, False))


def test_a_follower_that_copied_a_compacted_log_has_not_diverged(tmp_path):
    for broker in (1, 2):
        write(tmp_path, broker, [0, 0, 1, 2, 2, 2], 6, compacted={1, 2, 3}, copied=broker == 2)
    assert findings(tmp_path, isr=(1, 2), policy="compact").exit_code == 0


def test_retention_on_a_third_replica_hides_no_loss(tmp_path):
    write(tmp_path, 1, [0, 2, 2, 2], 4, start=3)
    write(tmp_path, 2, [0, 2, 2, 2], 4)
    write(tmp_path, 3, [0, 0, 0], 3)
    found = findings(tmp_path, (1, 2, 3))
    assert [each.lost for each in found.partitions[0].leading] == [((1, 3),), ((1, 3),), ((3, 4),)]


@pytest.mark.parametrize("unclean", [True, False])
def test_no_election_shows_that_a_tail_was_not_acknowledged(tmp_path, unclean):
    write(tmp_path, 1, [0, 0, 0], 1)
    write(tmp_path, 2, [0, 2], 2)
    before = partition_record((1, 2), (1,) if unclean else (1, 2), 1, leader_epoch=0)
    after = partition_record((1, 2), (2,), 2, leader_epoch=2, leader_recovery_state=int(unclean))
    write_controller(tmp_path, [*cluster_records((1, 2), (2,)), before, after])
    assert losses(diagnose([tmp_path], Question()).plan.unconfirmed) == [((2,), ((1, 3),))]


def test_the_newer_of_two_unconfirmed_tails_is_kept(tmp_path):
    write(tmp_path, 1, [0, 0, 0, 0], 1)
    write(tmp_path, 2, [0, 2], 1)
    assert losses(findings(tmp_path).plan.unconfirmed) == [((2,), ((1, 4),))]


def history(rng):
    """Any broker can be elected, and any follower can miss an epoch."""
    logs = {broker: [0] for broker in (1, 2, 3)}
    for epoch in range(4):
        leader = rng.choice(list(logs))
        logs[leader] += [epoch] * rng.randint(0, 4)
        for broker in logs:
            if broker != leader and rng.random() < 0.5:
                logs[broker] = logs[leader][: max(1, len(logs[leader]) - rng.randint(0, 2))]
    return logs, leader


def compare(root, policy, rng):
    (logs, leader), left = history(rng), {}
    for broker, epochs in logs.items():
        gone = {at for at in range(len(epochs) - 1) if policy == "compact" and rng.random() < 0.4}
        start = rng.choice([0, rng.randint(0, len(epochs))]) if policy == "delete" else 0
        left[broker] = write(root, broker, epochs, len(epochs), start, gone, rng.random() < 0.5)
    found = findings(root, tuple(logs), (leader,), policy)
    (partition,), remaining = found.partitions, set().union(*left.values())

    def may_have_removed(broker, offset, epoch):
        following = next((each for at, each in left[broker] if at > offset), logs[broker][-1])
        return offset < len(logs[broker]) and offset not in dict(left[broker]) and epoch <= following

    for one, other in partition.partition.partings:
        assert any(a != b for a, b in zip(logs[one], logs[other], strict=False))
    for each in partition.leading:
        stated = {offset for ends in each.lost for offset in range(*ends)}
        for offset, epoch in remaining - set(enumerate(logs[each.leader])):
            removers = logs if policy == "delete" else [each.leader]
            assert offset in stated or any(may_have_removed(broker, offset, epoch) for broker in removers)
    if found.exit_code:
        saved = [int(folder.parent.name) for folder in found.plan.backups]
        assert remaining <= set().union(*(left[broker] for broker in saved))
    return found.exit_code


@pytest.mark.outside_ci("5000-delete", "5000-compact")
@pytest.mark.slow
@pytest.mark.parametrize("policy", ["delete", "compact"])
@pytest.mark.parametrize("cases", [300, 5000])
def test_losses_are_named_and_backed_up_and_no_divergence_is_invented(tmp_path, policy, cases):
    codes = Counter(compare(tmp_path / str(seed), policy, random.Random(seed)) for seed in range(cases))
    assert min(codes[0], codes[1]) > cases // 10

"""Reachable states of the model, written as log directories: what `disk` calls safe is safe in the model.

The oracle restarts the walked state with the model's steps and compares records by identity, not by offsets or epochs.
"""

import random
from collections import Counter
from itertools import permutations

import pytest
from disk_cases import cluster_records, partition_record, setting, write_controller
from kafka_files import log, write_broker

from tidegauge.checker.study.operations.disk.copies import copies_for
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.plan import plan_for
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language.evaluate import apply, enabled

NAMES, IDS = "ABC", (7, 2, 5)  # the assignment is not in the order of the ids
WALKED_EPOCHS, EPOCHS = 6, 10
RARE = ("fence", "elect", "lose", "fetch_unanswered")


class Model:
    def __init__(self, elr, unclean, min_isr):
        self.elr, self.unclean, self.min_isr = elr, unclean, min_isr
        features = {"restart": "as-stopped"} if elr else {"election": "unclean" if unclean else "clean"}
        features |= {"election_order": "assignment", "election_by_hand": "unclean"}
        variant = NAMED_VARIANTS["kraft/kafka-4" if elr else "kraft/kafka-3"].changed(features)
        self.protocol = kafka(variant, Bounds(3, 4, 8, EPOCHS, crashes=2, min_insync=min_isr, losses=1))
        self.cells = {str(cell.path): cell.number for cell in self.protocol.cells}

    def get(self, state, path):
        return state[self.cells[path]]

    def members(self, state, field):
        return [broker for broker, name in zip(IDS, NAMES, strict=True) if self.get(state, f"quorum.{field}[{name}]")]

    def log(self, state, name):
        path = f"replicas[{name}].log"
        offsets = range(self.get(state, f"{path}.length"))
        return [
            (at, self.get(state, f"{path}[{at}].epoch"), str(self.get(state, f"{path}[{at}].id"))) for at in offsets
        ]

    def walk(self, rng):
        """Yields a state now and then. Failures are rare, so that records get committed between them."""
        state, steps = self.protocol.initial[0], self.protocol.steps
        weights = [
            0.03 if "lose" in step.action else 0.3 if step.action.startswith((*RARE, "write", "unfence")) else 1
            for step in steps
        ]
        for _ in range(4):
            for step in rng.choices(steps, weights, k=500):
                after = apply(self.protocol, step, state) if enabled(step, state) else state
                state = after if self.get(after, "next_epoch") <= WALKED_EPOCHS else state
            yield state

    def take(self, state, event, broker):
        steps = (each for each in self.protocol.steps if each.action.startswith(event))
        (step,) = (each for each in steps if each.arguments[0] == IDS.index(broker) and enabled(each, state))
        return apply(self.protocol, step, state)

    def stopped(self, state, clean):
        """The states once all brokers are down and fenced, in any order."""
        down = {f"replicas[{name}].up": 0 for name in NAMES}
        down |= {f"replicas[{name}].clean": int(clean[broker]) for broker, name in zip(IDS, NAMES, strict=True)}
        for order in permutations(set(IDS) - set(self.members(state, "fenced"))):
            after = tuple(down.get(path, state[number]) for path, number in self.cells.items())
            for broker in order:
                after = self.take(after, "fence", broker)
            yield after

    def leader(self, state, order, elect_after=()):
        for count, broker in enumerate(order, start=1):
            state = self.take(self.take(state, "register", broker), "unfence", broker)
            if broker in elect_after and self.get(state, "quorum.leader") < 0:
                state = self.take(state, "elect_by_hand", min(order[:count], key=IDS.index))
        leader = self.get(state, "quorum.leader")
        return IDS[leader] if leader >= 0 else None


def write(model, state, root, rng):
    """A crash may leave an older high watermark, lose a tail, or both."""
    logs, committed, clean = {}, set(), {}
    for broker, name in zip(IDS, NAMES, strict=True):
        records, mark = model.log(state, name), model.get(state, f"replicas[{name}].high_watermark")
        clean[broker] = rng.random() < 0.5
        mark = mark if clean[broker] or rng.random() < 0.7 else rng.randint(0, mark)
        committed |= set(records[:mark])
        logs[broker] = records if clean[broker] or rng.random() < 0.5 else records[: rng.randint(0, len(records))]
        starts = enumerate(model.get(state, f"replicas[{name}].epoch_cache[{epoch}]") for epoch in range(EPOCHS))
        files = {"t-0": log(*logs[broker])}, {"t-0": mark}, {"t-0": [each for each in starts if each[1] >= 0]}
        write_broker(root / str(broker), broker, *files, clean_epoch=broker if clean[broker] else None)
    leader, fields = model.get(state, "quorum.leader"), {"leader_epoch": model.get(state, "quorum.leader_epoch")}
    if model.elr:
        last = model.get(state, "quorum.last_leader")
        fields |= {"eligible_leader_replicas": model.members(state, "eligible"), "last_known_elr": IDS[last : last + 1]}
    records = [
        *cluster_records(IDS, set(IDS) - set(model.members(state, "fenced")), model.elr),
        setting("t", "min.insync.replicas", str(model.min_isr)),
        setting("t", "unclean.leader.election.enable", str(model.unclean)),
        partition_record(IDS, model.members(state, "isr"), IDS[leader] if leader >= 0 else -1, **fields),
    ]
    write_controller(root, records)
    return logs, committed, clean


def compare(model, state, root, rng):
    logs, committed, clean = write(model, state, root, rng)
    findings = diagnose([root], Question())
    (found,), plan, stopped = findings.partitions, findings.plan, set(model.stopped(state, clean))

    def lost(order, elect_after=(), logs=logs):
        leaders = {model.leader(each, order, elect_after) for each in stopped} - {None}
        return {offset for leader in leaders for offset, _, _ in committed - set(logs[leader])}

    for each in found.leading:
        stated = {offset for ends in each.lost for offset in range(*ends)}
        assert stated == {offset for offset, _, _ in committed - set(logs[each.leader])}
    for start in set(found.starts) - set(found.losing_starts):
        assert not any(lost(order) for order in permutations(start.brokers) if start.last in (None, order[-1]))
    assert bool(found.losing_starts) == any(map(lost, permutations(IDS)))
    if findings.exit_code == 0:
        assert not found.losing_starts
        leaders = {model.leader(each, order) for each in stopped for order in permutations(IDS)} - {None}
        assert all(set(logs[leader]) == set().union(*logs.values()) for leader in leaders)
        return ["safe"] if committed else []
    elections = [step.broker for step in plan.steps if step.elect]
    stated = {offset for loss in plan.losses for ends in loss.offsets for offset in range(*ends)}
    assert lost([step.broker for step in plan.steps], elections) == stated
    saved = {record for folder in plan.backups for record in logs[int(folder.parent.name)]}
    assert set().union(*logs.values()) <= saved
    if copies := copies_for(found):  # one partition seldom needs them, so they are not offered
        repair = plan_for([found], copies=copies)
        copied = logs | {each.to_broker: logs[each.from_broker] for each in repair.copies}
        left = lost(
            [step.broker for step in repair.steps], [step.broker for step in repair.steps if step.elect], copied
        )
        assert left == {offset for loss in repair.losses for ends in loss.offsets for offset in range(*ends)}
        assert committed & set().union(*logs.values()) <= set().union(*copied.values())
    lineages = len({offset for offset, _, _ in committed}) < len(committed)
    seen = {"loss": stated, "election": elections, "avoided": found.losing_starts and not stated, "lineages": lineages}
    seen["copies"] = copies
    return [name for name, happened in seen.items() if happened]


@pytest.mark.slow
@pytest.mark.parametrize("walks", [12, 100])
def test_verdicts_plans_and_backups_agree_with_the_model(tmp_path, walks):
    seen = Counter()
    for rules in ((False, False, 1), (False, True, 1), (True, False, 2)):
        model = Model(*rules)
        for seed in range(walks * (3 if model.unclean else 1)):
            rng = random.Random(seed)
            for number, state in enumerate(model.walk(rng)):
                seen.update(compare(model, state, tmp_path / f"{rules}-{seed}-{number}", rng))
    assert set(seen) == {"safe", "loss", "election", "avoided", "lineages", "copies"}, seen

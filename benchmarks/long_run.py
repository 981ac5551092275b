"""The cost of a step of `Run`, as five replicas commit 1,000 and 10,000 records. Goal: at most twice as much."""

import time
from pathlib import Path

from tidegauge import Run

MACHINE = Path(__file__).parent.parent / "model/machines/small.py"
FOLLOWERS = "BCDE"
STEPS_PER_RECORD = 2 + 2 * len(FOLLOWERS)


def measure_step(records: int) -> float:
    run = Run(MACHINE, replicas=5, log_size=records, records=records)
    run.initial(leader="A")
    start = time.process_time()
    for _ in range(records):
        run.write(leader="A")
        for follower in FOLLOWERS:
            run.fetch_record(follower=follower, leader="A")
            run.fetch_nothing(follower=follower, leader="A")
        run.advance_high_watermark(leader="A")
    seconds = time.process_time() - start
    assert len(run.state.acknowledged) == records
    assert run.module.durability(run.state)
    assert run.module.agreement(run.state)
    return seconds / (records * STEPS_PER_RECORD)


if __name__ == "__main__":
    costs = {records: measure_step(records) for records in (1_000, 10_000)}
    for records, cost in costs.items():
        print(f"{records:6,} records{cost * 1e6:6.1f} CPU µs a step{cost / costs[1_000]:6.2f} times")

"""Measures each test case that a make target runs. `make costs` then moves those measurements into `costs.txt`."""

import json
import os
import time

import pytest
from costs import CHEAP_SECONDS, LONG_SECONDS, SHARDS, assign_shards, estimate_seconds, read_costs, write_costs
from tiers import PROGRAMS, is_required

LOG = ".pytest_cache/measured-costs.jsonl"


def _read_cpu_seconds():
    """Return the CPU time of this process and its finished children, which other work hardly changes."""
    return sum(os.times()[:4])


class Stopwatch:
    """Logs the seconds of each case that passes.

    Fixtures that tests share do not count, since rotating the first test would only pass their cost on to the next.
    """

    def __init__(self, log):
        self.log = log
        self.clock = _read_cpu_seconds
        self.shared_seconds = 0
        self.has_passed = True

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef):
        start = self.clock()
        value = yield
        if fixturedef.scope != "function":
            self.shared_seconds += self.clock() - start
        return value

    def pytest_runtest_logreport(self, report):
        self.has_passed &= report.passed or hasattr(report, "wasxfail")

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item):
        # A test of an outside program mostly waits for processes that outlive the test.
        self.clock = time.monotonic if any(map(item.get_closest_marker, PROGRAMS)) else _read_cpu_seconds
        self.shared_seconds = 0
        self.has_passed = True
        start = self.clock()
        result = yield
        if self.has_passed:
            self.log.parent.mkdir(exist_ok=True)
            with self.log.open("a", encoding="utf-8") as stream:
                stream.write(json.dumps([item.nodeid, self.clock() - start - self.shared_seconds]) + "\n")
        return result


def _update_costs(root, items, rebalance):
    """Write the table for these cases, which must be all that exist. Return the new costs."""
    earlier_costs = read_costs(root)
    seconds = {case: cost.seconds for case, cost in earlier_costs.items()}
    if (root / LOG).exists():
        for line in (root / LOG).read_text(encoding="utf-8").splitlines():
            case, duration = json.loads(line)
            threshold = CHEAP_SECONDS if case in earlier_costs else LONG_SECONDS
            if duration >= threshold:
                seconds[case] = duration
            else:
                seconds.pop(case, None)
    rotating = {item.nodeid for item in items if not is_required(item) and not item.get_closest_marker("outside_ci")}
    seconds = {case: duration for case, duration in seconds.items() if case in rotating}
    costs = assign_shards(seconds, {} if rebalance else earlier_costs)
    write_costs(root, costs)
    (root / LOG).unlink(missing_ok=True)
    return costs


def _describe_shards(costs):
    estimates = estimate_seconds({case: cost.seconds for case, cost in costs.items()})
    for shard in SHARDS:
        cases = [case for case, cost in costs.items() if cost.shard == shard]
        unmeasured = sum(costs[case].seconds is None for case in cases)
        total = sum(estimates[case] for case in cases)
        yield f"shard {shard:2}: {len(cases)} cases, {unmeasured} of them unmeasured, about {total:.0f} s"


def pytest_addoption(parser):
    parser.addoption("--measure", action="store_true", help="log the seconds of each case, for --update-costs")
    parser.addoption("--update-costs", action="store_true", help="move the logged seconds into costs.txt; run no test")
    parser.addoption("--rebalance", action="store_true", help="with --update-costs: let cases change their shards")


def pytest_configure(config):
    if config.getoption("measure"):
        config.pluginmanager.register(Stopwatch(config.rootpath / LOG))


@pytest.hookimpl(tryfirst=True)  # before any option deselects a case
def pytest_collection_modifyitems(session, config, items):
    if not config.getoption("update_costs"):
        return
    if session.testsfailed or any(map(config.getoption, ("file_or_dir", "target", "ignore", "ignore_glob"))):
        raise pytest.UsageError("--update-costs must collect every test: name no path, and fix any error of collection")
    costs = _update_costs(config.rootpath, items, config.getoption("rebalance"))
    pytest.exit("\n".join(["updated costs.txt", *_describe_shards(costs)]), returncode=0)

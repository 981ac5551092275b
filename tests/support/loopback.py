"""Tests marked `cluster` run only where loopback is the whole network, however pytest was started. A new release of
Ray may contact hosts that `private_home` does not know of."""

import psutil
import pytest


def interfaces():
    """Those that are up. A new namespace may have tunnel devices, which are down."""
    return sorted(name for name, stats in psutil.net_if_stats().items() if "up" in stats.flags.split(","))


@pytest.hookimpl(tryfirst=True)  # before any fixture starts Ray
def pytest_runtest_setup(item):
    if item.get_closest_marker("cluster") and interfaces() != ["lo"]:
        pytest.skip("Ray runs only in a network namespace with nothing but loopback: make test-cluster sets one up")

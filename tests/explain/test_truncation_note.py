"""A picture notes a truncation only where a log gets shorter."""

from types import SimpleNamespace

import pytest

from tidegauge.model.kafka.display.phrases import truncation_note


def with_log(length):
    log = [SimpleNamespace(id=f"m{offset}") for offset in range(length)]
    return SimpleNamespace(replicas={"B": SimpleNamespace(log=log, high_watermark=0)})


@pytest.mark.parametrize(("before", "after", "notes"), [(0, 1, 0), (1, 1, 0), (1, 0, 1)])
def test_only_a_shorter_log_gets_a_note(before, after, notes):
    assert len(truncation_note(with_log(before), with_log(after), "B")) == notes

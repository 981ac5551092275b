"""The comparison of cache trims and lineage tests notices a wrong rule. `test_conform_kafka` runs it unchanged."""

import pytest
from kafka_sources import jars

from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform import tiers
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.conform.report import difference_lines
from tidegauge.checker.study.operations.conform.rings import ask_again
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.study.optional.storage import remote_segments

pytestmark = pytest.mark.kafka


@pytest.mark.slow
def test_wrong_rules_differ_from_kafka(monkeypatch):
    with monkeypatch.context() as patched, running(tiers.PROGRAM, jars()) as ask:
        patched.setattr(epoch_cache, "trimmed", lambda cache, _: cache)
        patched.setattr(remote_segments, "is_in_lineage", lambda _epochs, end, _cache, log_end: end <= log_end)
        wrong = tiers._build_protocol.__wrapped__()
        patched.setattr(tiers, "_build_protocol", lambda: wrong)
        found = [each.differences[0] for each in tiers.compare(ask)]
    assert "segment" in text_of(difference_lines(DEFAULT, found, 100))
    assert ask_again(DEFAULT, found) == ()

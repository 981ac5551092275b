"""`disk` on each kind of crash state that `conform crashes` finds, beside an intact replica."""

import pytest
from disk_cases import TWO, controller_log
from kafka_files import log, write_broker

from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose

FIRST, OLD, NEW = log((0, 0, "a")), log((1, 0, "b")), log((1, 1, "c"))
EPOCHS = ((0, 0), (1, 1))


@pytest.mark.parametrize(
    ("segments", "cache", "high_watermark", "finding"),
    [
        pytest.param({0: FIRST, 1: NEW}, EPOCHS, 0, None, id="intact"),
        pytest.param({0: FIRST, 2: b""}, EPOCHS, 0, "hole-in-log", id="hole-at-the-end"),
        pytest.param({0: b"", 2: b""}, EPOCHS, 0, "hole-in-log", id="only-a-hole"),
        pytest.param({0: b"", 1: NEW}, EPOCHS, 0, "hole-in-log", id="hole-at-the-start"),
        pytest.param({0: FIRST + OLD}, EPOCHS, 0, "epoch-cache-differs", id="lagging-file-or-undone-truncation"),
        pytest.param({0: log((0, 1, "x")), 1: OLD}, ((1, 0),), 0, "log-out-of-order", id="mixed-log"),
        pytest.param({0: FIRST + NEW, 1: OLD}, EPOCHS, 0, "log-out-of-order", id="overlapping-segments"),
        pytest.param({0: FIRST + OLD}, EPOCHS[:1], 2, "diverged-below-high-watermark", id="stale-high-watermark"),
    ],
)
def test_a_breach_that_the_files_reveal_is_reported(segments, cache, high_watermark, finding, tmp_path):
    intact, crashed = TWO
    write_broker(tmp_path / "a", intact, {"t-0": FIRST + NEW}, {"t-0": 2}, {"t-0": EPOCHS}, intact, controller_log())
    write_broker(tmp_path / "b", crashed, {"t-0": b""}, {"t-0": high_watermark}, {"t-0": cache}, None, controller_log())
    for base, content in segments.items():
        (tmp_path / f"b/t-0/{base:020}.log").write_bytes(content)
    found = diagnose([tmp_path], Question())
    assert found.exit_code == bool(finding)
    assert finding in {None, *(each.kind.name for part in found.partitions for each in part.judgements)}

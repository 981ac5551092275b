"""`assess --require` passes only on what it understood."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.parametrize(
    ("image", "scenario", "code", "verdict"),
    [
        ("apache/kafka", "elections", 0, "holds"),
        ("example/kafka", "elections", 2, "inconclusive"),
        ("example/kafka", "power-loss", 1, "violated"),
    ],
)
def test_a_doubt_stops_a_pass_and_hides_no_loss(image, scenario, code, verdict):
    Path("a.yaml").write_text(f"services:\n  kafka:\n    image: {image}\n    environment: [KAFKA_NODE_ID=1]")
    options = f"--kafka 4.3 --quick --require {scenario} --workers 1 --json out.json --quiet"
    ended = tidegauge("assess", "a.yaml", *options.split())
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    assert (ended.code, document["exit_code"], document["required"]) == (code, code, {scenario: verdict})
    assert ("a.yaml:3" in ended.err) == (code == 2)

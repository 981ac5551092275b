"""A planned switchover is proved with lemmas that use the histories and Kafka's own terms."""

import json

import pytest
from command_line import tidegauge
from typed_edits import project, redesign

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.outside_ci
def test_a_planned_switchover_is_proved_for_all_sizes():
    file = project("planned-switchover", redesign("planned-switchover-proved"))
    ended = tidegauge("certify", str(file), "--all-sizes", "--workers=1", "--json=-")
    assert ended.code == 0, ended.err
    result = json.loads(ended.out)
    statuses = {each["name"]: each["status"] for each in result["invariants"]}
    assert statuses == {"Durability": "proved", "Agreement": "proved"}
    assert set(result["all_sizes"]) == {"log_size", "records", "epochs", "crashes", "losses"}

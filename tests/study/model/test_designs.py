"""Three designs from public reports, as their authors would check them: the fault is found, and the fix is proved."""

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge import certify, load_trace
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGNS = ROOT / "tests/data/designs"
VIOLATED = {
    "stale-shrink": "LeaderInIsr",
    "caught-up-expansion": "JoinsOnlyIfCaughtUp",
    "late-marker": "MarkerEndsItsOwnTransaction",
}


@pytest.mark.slow
@pytest.mark.parametrize("design", VIOLATED)
def test_a_faulty_design_has_its_counterexample(design):
    spec = DESIGNS / design / "faulty.toml"
    assert tidegauge("check", str(spec), "--workers", "1", "--max-states", "100000").code == 1
    assert load_trace(f"tidegauge-out/faulty-{VIOLATED[design]}.json", spec).steps


@pytest.mark.slow
@pytest.mark.parametrize("design", VIOLATED)
def test_the_fix_of_a_design_is_proved_with_separate_messages(design):
    features = load_spec(DESIGNS / design / "fixed.toml").all_features()
    assert (features["isr_messages"], features["fetch_requests"]) == ("separate", "may-be-late")
    assert certify(DESIGNS / design / "fixed.toml").proved

"""A spec inherits the counts that its base's proof for all sizes keeps, if it needs them."""

from pathlib import Path

import pytest

from tidegauge.checker.decide.proofs.finish import finish_certification
from tidegauge.checker.decide.proofs.request import choose_proof
from tidegauge.checker.options import Options
from tidegauge.checker.report.certify import certification_document
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

BASE = """
title = "Base"
variant = "kraft/kip-966"
features.election = "last-known"
invariants = ["NoAcknowledgedLoss"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1, min_insync = 2 }
certify = { all_sizes = true, fixed = ["crashes"] }
"""


def extending(text=""):
    Path("base.toml").write_text(BASE)
    Path("between.toml").write_text('extends = "base.toml"')
    Path("own.toml").write_text(f'extends = "between.toml"\n{text}')
    return load_spec("own.toml")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "bounds", "is_lifted", "warnings"),
    [
        ("", {}, False, 1),
        ('invariants = ["NoDivergenceBelowHighWatermark"]', {}, True, 0),
        ("bounds.losses = 0", {}, True, 0),
        ("", {"crashes": "unbounded"}, True, 0),
        ("", {"crashes": 1}, False, 0),
        ("certify.all_sizes = true", {}, True, 0),
    ],
)
def test_the_crash_bound_stays_only_if_it_is_needed_and_with_a_warning(text, bounds, is_lifted, warnings, monkeypatch):
    def stop(*_):
        raise KeyboardInterrupt

    # The claim is settled by then, and its proof is long.
    monkeypatch.setattr("tidegauge.checker.decide.sizes.proof_setup.symbolic_form", stop)
    subject, certify = choose_proof(extending(text), True, bounds)
    document = certification_document(finish_certification(certify(subject.changed(bounds), Options(workers=1))))
    assert ("crashes" in document["all_sizes"], len(document["warnings"])) == (is_lifted, warnings)
    assert is_lifted or document["bounds"]["crashes"] == 1


def test_gate_requires_no_inherited_proof():
    assert extending().proof is None

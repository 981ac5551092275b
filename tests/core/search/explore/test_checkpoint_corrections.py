"""A refused checkpoint names the correction that changed its model, and none if the user changed it."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from checkpoint_identities import blamed, identity_of, write_released
from command_line import SMALL, tidegauge

from tidegauge.checker.core.result.exercise import was_begun_as, with_situations
from tidegauge.checker.core.search.explore.disk import checkpoint
from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
from tidegauge.checker.core.search.explore.origin import origin, spec_origin
from tidegauge.checker.core.search.explore.origin.corrections import CORRECTIONS, Correction
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

KEPT = Path("kept")
BOUNDS = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
LATER = Correction("later", "99.0.0", "A result was wrong.", lambda subject: subject.sets_any("acks"))


def small(name="brokers/acks-1", **changes):
    return load_spec(name).changed(bounds=BOUNDS).changed(**changes)


def corrected(identity):
    return identity | {"model": "corrected", "origin": identity["origin"] | {"unreduced": "corrected"}}


@pytest.fixture
def upgrade(monkeypatch):
    def add(*added):
        for module in (origin, spec_origin):
            monkeypatch.setattr(module, "CORRECTIONS", (*CORRECTIONS, *added))

    return add


def test_names_are_unique():
    assert len({each.name for each in CORRECTIONS}) == len(CORRECTIONS)


def test_only_later_corrections_that_concern_the_spec_are_named(upgrade):
    upgrade(known := replace(LATER, name="known"))
    Checkpoint(KEPT, identity_of(small()), resume=False)
    upgrade(known, LATER, replace(LATER, name="other", affects=lambda subject: subject.sets_any("tiering")))
    assert blamed(KEPT, corrected(identity_of(small())))[1] == ["later"]


def test_a_correction_that_leaves_the_model_unchanged_refuses_nothing(upgrade):
    Checkpoint(KEPT, identity_of(small()), resume=False)
    stored = (KEPT / "identity").read_bytes()
    upgrade(LATER)
    Checkpoint(KEPT, identity_of(small()), resume=True)
    assert (KEPT / "identity").read_bytes() == stored


@pytest.mark.parametrize(
    ("changes", "stored"),
    [
        ({"bounds": {"epochs": 3}}, "epochs=2"),
        ({"features": {"acks": "all"}}, "acks=1"),
        ({"features": {"fetch_fencing": "none"}}, "default fetch_fencing"),
        ({"invariants": ["WeakIsr"]}, "NoAcknowledgedLoss"),
    ],
)
def test_the_users_own_change_is_named_instead(upgrade, changes, stored):
    Checkpoint(KEPT, identity_of(small()), resume=False)
    upgrade(LATER)
    error, names = blamed(KEPT, identity_of(small(**changes)))
    assert (stored in error.what, names) == (True, [])


def test_an_edit_of_custom_code_is_not_a_correction(upgrade):
    def identity(result):
        Path("rule.py").write_text(f"def ours(state, leader, follower):\n    return {result}\n")
        return identity_of(small(features={"isr_expansion": "rule.py:ours"}))

    Checkpoint(KEPT, identity(True), resume=False)
    upgrade(LATER)
    error, names = blamed(KEPT, identity(False))
    assert ("custom code" in error.what, names) == (True, [])


def test_other_reductions_are_not_a_correction(upgrade):
    Checkpoint(KEPT, identity_of(small()) | {"model": "reduced"}, resume=False)
    assert not was_begun_as(with_situations(small().protocol()), KEPT)
    upgrade(LATER)
    error, names = blamed(KEPT, identity_of(small()))
    assert ("reductions" in error.what, names) == (True, [])


@pytest.mark.parametrize(
    ("differs", "more_steps", "declared", "names"),
    [
        ({}, 0, {}, ["later"]),
        ({}, 0, {"release": "0.2.0"}, []),
        ({"symmetry": "another"}, 0, {}, []),
        ({"packing": "another"}, 0, {"changes_steps": True}, []),
        ({"packing": "another"}, 0, {"changes_layout": True}, ["later"]),
        ({}, 1, {"changes_layout": True}, []),
        ({}, 1, {"changes_steps": True}, ["later"]),
    ],
)
def test_without_an_origin_a_correction_must_fit_what_differs(upgrade, differs, more_steps, declared, names):
    upgrade(replace(LATER, **declared))
    today = identity_of(small())
    write_released(KEPT, today | {"model": "older"} | differs, today["origin"]["steps"] + more_steps)
    assert blamed(KEPT, today)[1] == names


@pytest.mark.parametrize(
    ("changes", "names"),
    [
        ({}, []),
        ({"features": {"fetch_answers": "may-be-late"}}, ["delayed-fetch-responses"]),
        ({"features": {"reads": "log-end"}, "invariants": ["NoVisibleRollback"]}, ["reads-before-truncation"]),
        ({"features": {"reads": "log-end"}, "invariants": ["NoAcknowledgedLoss"]}, []),
    ],
)
def test_a_checkpoint_of_format_1_is_older_than_the_corrections_of_the_next_release(changes, names):
    today = identity_of(small("kraft/kip-966", **changes))
    write_released(KEPT, today | {"model": "older", "version": checkpoint._FORMAT_1}, today["origin"]["steps"])
    assert blamed(KEPT, today)[1] == names


def test_the_command_records_the_origin_and_uses_it():
    command = ("check", "published/kip-320", *SMALL, "--workers", "1")
    assert tidegauge(*command, "--checkpoint", "kept").code == 0
    origin = json.loads((KEPT / "identity").read_bytes())["origin"]
    assert (origin["spec"], origin["reductions"]) == ("published/kip-320", None)
    ended = tidegauge(*command, "--records", "2", "--resume", "kept")
    assert (ended.code, "records=1" in ended.err) == (2, True)

"""The losses that the release table lists as left out of the presets."""

from pathlib import Path

import pytest
from source_tree import ROOT

from tidegauge.checker.study.operations.conform.fixes import patches
from tidegauge.model.study.releases import CURRENT, RELEASES, KnownBug, release


def unmodelled(version):
    return {bug.name: (bug.evidence.level, bug.evidence_for(version)) for bug in release(version).unmodelled}


def test_evidence_distinguishes_what_was_run_from_what_was_read_or_inferred():
    assert unmodelled("4.3") == {
        "replaced-replica": ("cluster", "run"),
        "dropped-directory": ("cluster", "run"),
        "cancelled-reassignment": ("cluster", "run"),
        "unflushed-restart": ("model", "read"),
        "late-offset": ("model", "read"),
        "raised-min-isr": ("cluster", "run"),
        "trimmed-epoch": ("cluster", "run"),
        "abandoned-future-log": ("cluster", "run"),
        "disabled-elr": ("cluster", "run"),
        "removed-last-leader": ("classes", "run"),
    }
    assert {name for name, (_, how) in unmodelled("4.4").items() if how != "run"} == {
        "unflushed-restart",
        "late-offset",
    }
    assert unmodelled("4.2")["cancelled-reassignment"] == ("cluster", "run")
    assert {how for _, how in unmodelled("4.1").values()} == {"inferred"}


@pytest.mark.parametrize("known", RELEASES.values(), ids=RELEASES)
def test_a_release_lists_what_was_run_on_it_and_nothing_that_it_cannot_have(known):
    every = {bug for each in RELEASES.values() for bug in each.bugs}
    assert {bug for bug in every if bug.evidence_for(known.version) != "inferred"} <= set(known.bugs)
    assert known.supports_elr or not any(bug.needs_elr for bug in known.bugs)
    assert all(bug.failures and bool(bug.evidence.run) == (bug.evidence.level != "model") for bug in known.bugs)


def test_every_current_bug_has_a_fix():
    storage = {"segment-hole", "undone-truncation", "lagging-epoch-file"}
    outside_the_proof = {*storage, "stale-elr-index", "partition-zero-cap", "recreated-topic"}
    assert {bug.name for bug in CURRENT.bugs} == {*patches.NAMES, *patches.SHARED} - outside_the_proof


def test_a_bug_can_be_made_without_evidence():
    assert KnownBug("name", "summary", "source", "", {}, {}, True, True).evidence_for("4.3") == "inferred"


def test_the_manual_names_every_unmodelled_loss():
    text = Path(ROOT, "docs/study/losses.md").read_text(encoding="utf-8")
    assert [bug.name for bug in CURRENT.unmodelled if bug.name not in text] == []

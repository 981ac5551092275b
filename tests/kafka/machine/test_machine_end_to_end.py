"""The whole path from a copy of the small machine to its verdicts: a pass, a loss and a stall."""

import json

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, project

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 1, records = 2, epochs = 3, crashes = 1, losses = 1 }"


def verdicts(edit, *options):
    ended = tidegauge("check", str(project("small", edit, TINY)), "--workers=1", "--json=-", *options)
    return ended.code, {name: each["verdict"] for name, each in json.loads(ended.out)["invariants"].items()}


@pytest.mark.required
def test_an_unedited_copy_passes():
    assert verdicts(()) == (0, {"Durability": "holds", "Agreement": "holds", "Recoverability": "holds"})


@pytest.mark.required
def test_a_commit_that_waits_for_no_follower_loses_a_record():
    assert verdicts((COMMITS, "pass"), "--invariant=Durability") == (1, {"Durability": "violated"})


@pytest.mark.required
def test_a_truncation_that_never_ends_stalls():
    edit = ("own.truncating = not cut.finished", "own.truncating = True")
    assert verdicts(edit, "--invariant=Recoverability") == (1, {"Recoverability": "violated"})

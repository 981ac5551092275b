"""A machine starts with its original's plans of recovery. They spare a search, and are never believed."""

import json
from dataclasses import replace

import pytest
from schedule import ran
from sketches import planned, recovery_check, text_of

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
from tidegauge.checker.kafka.machine.originals.stamps import MESSAGES, SMALL, STORAGE
from tidegauge.checker.methods.recovery import sample_for_stuck_state, search_for_proof, try_earlier_proofs
from tidegauge.checker.migrations.unstamped.source import UNSTAMPED


def by_earlier_sketch(check):
    return ran(check, (sample_for_stuck_state, 3), try_earlier_proofs).verdict_or_raise().verdict


@pytest.mark.parametrize("original", [SMALL, MESSAGES, STORAGE], ids=lambda each: each.path.stem)
def test_the_shipped_ones_have_their_shape(original):
    assert CandidateProof.read(original.sketch).plans


@pytest.mark.parametrize(
    "content",
    [
        *("", "[]", "{}", '{"plans": [[0, 0, [["a"]]]', '{"plans": {}}', '{"plans": [[0, 0]]}'),
        *('{"plans": [[[0], 0, "", []]]}', '{"plans": [[0, 0, "", null]]}', '{"plans": [[0, 0, "", [[["a"]]]]]}'),
    ],
)
def test_a_damaged_file_is_an_empty_sketch(content, tmp_path):
    (file := tmp_path / "sketch.json").write_text(content, encoding="utf-8")
    assert CandidateProof.read(file) == CandidateProof()


def test_a_missing_file_is_an_empty_sketch(tmp_path):
    assert CandidateProof.read(tmp_path / "sketch.json") == CandidateProof()


@pytest.mark.slow
@pytest.mark.parametrize("original", [SMALL, MESSAGES, UNSTAMPED], ids=lambda each: each.path.stem)
def test_they_prove_an_unedited_copy(original, tmp_path):
    assert by_earlier_sketch(recovery_check(original, tmp_path)) is Verdict.HOLDS, "run make sketches"


@pytest.mark.slow
def test_wrong_ones_prove_nothing_and_are_planned_anew(tmp_path, monkeypatch):
    stored = CandidateProof.read(SMALL.sketch)
    monkeypatch.setattr(CandidateProof, "read", lambda _: replace(stored, plans={**stored.plans, (0, 0): []}))
    check = recovery_check(SMALL, tmp_path)
    assert by_earlier_sketch(check) is Verdict.INCONCLUSIVE
    assert ran(check, sample_for_stuck_state, search_for_proof).verdict_or_raise().verdict is Verdict.HOLDS


@pytest.mark.slow
def test_plans_from_nothing_are_read_as_they_were_written(tmp_path):
    sketch = planned(recovery_check(SMALL, tmp_path))
    (file := tmp_path / "sketch.json").write_text(text_of(sketch), encoding="utf-8")
    assert CandidateProof.read(file) == sketch
    assert len(json.loads(file.read_bytes())["plans"]) == len(sketch.plans) > 0

"""`--workers N`: whole checks, with symmetry and without, say the same for every N, and the same as the evaluator."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from command_line import elsewhere, tidegauge
from hypothesis import given, settings
from hypothesis import strategies as st
from outcomes import timeless
from strategies import protocols
from unjudged import check

from tidegauge.checker.base.observer import SILENT, Clock
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.search.exhaustive import prepare, symmetry_report
from tidegauge.checker.core.search.explore import breadth_first, reference
from tidegauge.checker.core.search.explore.threads import sharded_store
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault

VIOLATES = "published/truncate-to-high-watermark"
BOUNDS = ("--log-size", "1", "--epochs", "2")


@pytest.fixture(autouse=True)
def _shared_from_the_first_level(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(sharded_store, "ROUND", 500)


@pytest.mark.slow
@pytest.mark.parametrize("limit", [(), ("--max-states", "77"), ("--fail-fast",), ("--no-symmetry",)])
def test_documents_and_traces_do_not_depend_on_them(
    limit: tuple[str, ...], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def results(workers: int) -> tuple[int, str, dict[str, str]]:
        folder = tmp_path / str(workers)
        folder.mkdir()
        elsewhere(folder, tmp_path / "cache", monkeypatch)
        ended = tidegauge("check", VIOLATES, *BOUNDS, "--workers", str(workers), "--json", "-", *limit)
        return ended.code, timeless(ended.out), {path.name: path.read_text() for path in folder.rglob("*.json")}

    one, *others = (results(workers) for workers in (1, 2, 4))
    assert others == [one, one]
    assert one[0] == (3 if "--max-states" in limit else 1)
    assert one[2] or one[0] == 3


@pytest.mark.slow("audit")
@pytest.mark.parametrize("symmetry", ["off", "audit"])
def test_coverage_and_audit_see_every_shard(symmetry: str) -> None:
    spec = load_spec(VIOLATES).changed(bounds={"log_size": 1, "records": 1, "epochs": 2})
    options = Options(coverage=True, symmetry=symmetry)
    alone, shared = check(spec, options), check(spec, replace(options, workers=3))
    assert shared.coverage == alone.coverage is not None
    assert shared.symmetry == alone.symmetry
    assert shared.reasons == alone.reasons


@pytest.mark.slow
@settings(deadline=None)
@given(data=st.data(), workers=st.integers(2, 4))
def test_random_protocols_are_searched_as_by_the_evaluator(data: st.DataObject, workers: int) -> None:
    protocol = data.draw(protocols())
    certificate = symmetry_report(protocol, Options(), Clock(SILENT))
    group = certificate.certificate.group if certificate else Group()
    try:
        plain = reference.search(protocol, group, enough=2_000)
    except ModelFault:
        return
    found = prepare(protocol).search(Options(max_states=plain.distinct, workers=workers)).exploration
    assert found.level_sizes == plain.level_sizes
    if plain.complete:
        assert (found.complete, found.generated) == (True, plain.generated)
        names = (*protocol.invariant_names, *protocol.witness_names)
        assert [hit and hit.depth for hit in found.first] == [plain.depth_of(name) for name in names]

"""`shrink`: what is left still violates, is a spec, and is a local minimum."""

from __future__ import annotations

import shutil
from dataclasses import replace
from pathlib import Path
from typing import Final

import pytest
from command_line import tidegauge
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.analysis.shrink import Change, Shrunk, shrink
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Expectation, Spec, load_spec
from tidegauge.checker.study.spec.source import SAFE
from tidegauge.model.errors import ModelError, UsageError

#: The least of each bound that is possible at all.
LEAST: Final = {"crashes": 0}


pytestmark = pytest.mark.usefixtures("elsewhere")


def neighbours(spec: Spec) -> list[Spec]:
    """Whatever is one change smaller or safer, made here without `shrink`."""
    found = []
    safe = load_spec(spec.variant_name).all_features() if spec.features else {}
    for name in spec.features:
        try:
            found.append(spec.changed(features={name: safe[name]}))
        except UsageError:
            continue
    for name, value in spec.used_bounds().items():
        for lower in range(LEAST.get(name, 1), value):
            try:
                found.append(spec.changed(bounds={name: lower}))
            except (UsageError, ModelError):
                continue
    return found


def violated(spec: Spec) -> bool:
    return all(found.steps is not None for found in check(spec).invariants)


@pytest.mark.slow
def test_a_spec_of_the_kafka_protocol() -> None:
    found = shrink(load_spec("kip-279"), ["WeakIsr"])
    assert (found.spec.variant_name, found.spec.features) == ("published/kip-320", {"isr_expansion": "high-watermark"})
    assert found.spec.all_bounds() | {"crashes": 0, "min_insync": 1} == found.spec.all_bounds()
    assert found.spec.used_bounds() == {"replicas": 3, "log_size": 1, "records": 1, "epochs": 3}
    assert found.violated == {"WeakIsr": 13}
    assert set(found.restored) == {
        Change("synchrony", "leader", "leader-epoch"),
        Change("truncation_fencing", "none", "leader-epoch"),
    }
    assert found.lowered == (Change("log_size", 2, 1), Change("records", 2, 1))
    assert violated(found.spec)
    assert not any(map(violated, neighbours(found.spec)))


@pytest.mark.slow
def test_a_protocol_of_ones_own() -> None:
    found = shrink(load_spec("lock-service-unfenced"))
    assert found.spec.all_bounds() == {"clients": 2, "grants": 2, "writes": 2}
    assert found.violated == {"GrantsInOrder": 5}
    assert not any(map(violated, neighbours(found.spec)))


@pytest.mark.slow
def test_several_invariants_stay_violated_together() -> None:
    spec = load_spec("acks-1")
    wanted = [name for name, expected in spec.expect.items() if expected.steps]
    found = shrink(spec)
    assert list(found.violated) == wanted
    assert {found.name: found.steps for found in check(found.spec).invariants} == found.violated


@pytest.mark.slow
def test_variants_called_safe_satisfy_every_property() -> None:
    for name in SAFE:
        specs = [load_spec(each) for each in shipped_specs() if not each.startswith(("examples/", "slow/"))]
        of_variant = [spec for spec in specs if spec.variant_name == name and not spec.features]
        assert of_variant
        assert all(set(spec.expect.values()) == {Expectation()} for spec in of_variant)


# The command


def rest(text: str) -> Path:
    Path("rest.toml").write_text(text, encoding="utf-8")
    return Path("rest.toml")


@pytest.mark.slow
def test_what_is_left_is_a_spec_with_its_expectation() -> None:
    ended = tidegauge("shrink", "published/kip-101", "--epochs", "3", "--invariant", "WeakIsr", "-o", "-", "--quiet")
    assert (ended.code, ended.err) == (0, "")
    spec = load_spec(rest(ended.out))
    (outcome,) = check(spec).invariants
    assert spec.expect == {"WeakIsr": Expectation(outcome.steps)}


def test_the_report() -> None:
    ended = tidegauge("shrink", "lock-service-unfenced")
    assert (ended.code, ended.err) == (0, "")
    report, _, text = ended.out.partition("\ntitle = ")
    assert all(part in report for part in ("GrantsInOrder", "5 steps"))
    assert "  lowered      grants 3 -> 2, writes 3 -> 2\n" in report
    assert "9 candidates" in " ".join(report.split())
    shutil.copy(ROOT / "specs" / "examples" / "lock_service.py", ".")
    assert check(load_spec(rest(f"title = {text}"))).invariants[0].steps == 5


@pytest.mark.slow
def test_an_own_policy_and_where_its_spec_may_be_written() -> None:
    Path("there").mkdir()
    Path("there/keeping.py").write_text(
        "from tidegauge.model.kafka.truncation.policy import Cut\n\n\n"
        "def cut(own_cache, log_end, high_watermark, answer):\n"
        "    return Cut(log_end, True)\n",
        encoding="utf-8",
    )
    Path("there/mine.toml").write_text(
        'title = "Nothing is cut"\nvariant = "brokers/kip-320"\ninvariants = ["NoDivergenceBelowHighWatermark"]\n'
        '[features]\ntruncation = "keeping.py"\n[bounds]\nreplicas = 2\nlog_size = 2\nrecords = 2\nepochs = 3\n',
        encoding="utf-8",
    )
    refused = tidegauge("shrink", "there/mine.toml", "-o", "rest.toml")
    assert refused.code == 2
    assert all(part in refused.err for part in ("rest.toml", "there/mine.toml"))
    itself = tidegauge("shrink", "there/mine.toml", "-o", "there/mine.toml")
    assert all(part in itself.err for part in ("there/mine.toml", "input"))
    assert tidegauge("shrink", "there/mine.toml", "-o", "there/rest.toml", "--quiet").code == 0
    spec = load_spec("there/rest.toml")
    assert (spec.features, spec.policy) == ({"truncation": "keeping.py"}, Path("there/keeping.py"))
    assert violated(spec)


def test_nothing_to_shrink() -> None:
    ended = tidegauge("shrink", "lock-service")
    assert (ended.code, ended.out) == (2, "")
    assert all(part in ended.err for part in ("GrantsInOrder", "not violated"))
    limited = tidegauge("shrink", "lock-service", "--max-states", "5")
    assert (limited.code, "GrantsInOrder" in limited.err) == (3, True)


def test_a_property_that_holds_does_not_hide_one_that_is_open(monkeypatch) -> None:
    spec = load_spec("published/kip-101")
    verdicts = [InvariantOutcome(name, Verdict.HOLDS) for name in spec.invariants]
    verdicts[-1] = InvariantOutcome(spec.invariants[-1], Verdict.INCONCLUSIVE)
    outcome = replace(unfinished((), Stopped.MAX_STATES), invariants=tuple(verdicts))
    monkeypatch.setattr("tidegauge.checker.commands.analysis.shrink.decide_exactly", lambda *_: outcome)
    assert tidegauge("shrink", "published/kip-101").code == 3


@pytest.mark.slow
def test_a_limit_leaves_candidates_open() -> None:
    spec = load_spec("lock-service-unfenced")
    found: Shrunk = shrink(spec, options=Options(max_states=60))
    assert found.undecided
    assert {change.name for change in found.undecided} <= set(spec.all_bounds())
    ended = tidegauge("shrink", "lock-service-unfenced", "--max-states", "60")
    assert ended.code == 3
    assert "undecided" in ended.unwrapped

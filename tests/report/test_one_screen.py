"""The short form of a counterexample, which `check` prints by default."""

import shlex
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import VIOLATES, tidegauge
from source_tree import ROOT

from tidegauge.checker.base.text import text_of
from tidegauge.checker.core.result.meaning import gloss
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.explain.trace_text import counterexample_lines
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.mark.parametrize("width", [50, 80])
def test_the_logs_are_beside_the_steps_or_else_below_them(width, snapshot):
    stored = load(ROOT / "counterexamples/strong-policy-kip-101-Durability.json")
    text = text_of(counterexample_lines(load_spec(stored.spec.name), [stored.trace], width))
    assert max(map(len, text.splitlines())) <= width
    assert "◆ 9" in text
    assert text == snapshot


def test_the_report_ends_with_the_verdicts_and_a_command_that_draws(snapshot):
    ended = tidegauge(*VIOLATES)
    assert ended.out == snapshot
    assert tidegauge(*shlex.split(ended.out.splitlines()[-1])[1:]).code == 0
    assert "<svg" in Path("out.svg").read_text(encoding="utf-8")


@pytest.mark.slow
def test_kip_101_fits_one_screen_with_what_qualifies_its_verdict():
    ended = tidegauge("check", "strong/policy-kip-101", "--workers", "1")
    lines = ended.out.splitlines()
    assert len(lines) <= 43
    assert max(map(len, lines)) <= 80
    assert {"bounds", "rules", "notes"} <= {each.split()[0] for each in lines if each}
    assert all(each in "".join(lines[-24:]) for each in ("no acks=all loss", "no divergence below", "Cause: step 9"))
    assert tidegauge(*shlex.split(lines[-2])[1:]).out.startswith("Agreement")


def test_a_users_invariant_does_not_get_the_meaning_of_a_shipped_one():
    spec = load_spec("strong/policy-kip-101")
    ours = next(each for each in spec.full_protocol().invariants if each.name == "Durability")
    assert gloss(spec, ours)
    assert not gloss(spec, replace(ours, place=SourceLocation("mine.py", 1)))

"""Infinite counterexamples: printed, stored, replayed and exported."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Final

import itf_py
import pytest
from command_line import elsewhere, schema, shared_cache, tidegauge
from turn_taking import TURNS, write_turns

from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.spec import Known, load_spec
from tidegauge.model.errors import StaleTraceError, TraceError

TRACE: Final = Path("tidegauge-out/turns-AdaHasIt.json")


@pytest.fixture(autouse=True)
def _a_lasso(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    write_turns()


def checked(*options: str) -> dict[str, Any]:
    """The result of a check, which must fit its schema."""
    tidegauge("check", "turns.toml", "--quiet", "--json", "result.json", *options)
    document: dict[str, Any] = json.loads(Path("result.json").read_text(encoding="utf-8"))
    schema("result").validate(document)
    return document


def exported(ending: str) -> str:
    checked()
    ended = tidegauge("export", str(TRACE), "--spec", "turns.toml", "-o", f"trace{ending}")
    assert ended.code == 0, ended.err
    return Path(f"trace{ending}").read_text(encoding="utf-8")


def test_the_story_says_what_is_repeated_and_what_would_help() -> None:
    ended = tidegauge("check", "turns.toml")
    assert ended.code == 1
    assert "Cycle: 1 " in ended.unwrapped
    verbose = tidegauge("check", "turns.toml", "--verbose")
    assert all(part in verbose.unwrapped for part in ("AdaHasIt", "initial state", "cycle of 2"))
    assert "Steps 1 to 2" in ended.unwrapped
    assert "strong fairness would force it: take(person=Ada)." in ended.unwrapped


def output_with(**changes: str) -> str:
    """What a check says if the protocol is written otherwise."""
    written = {"take": '(fair="strong" if patient else "weak")', "put_back": '(fair="weak")', "goal": '== "Ada")'}
    text = TURNS
    for name, instead in changes.items():
        assert written[name] in text
        text = text.replace(written[name], instead)
    Path("turns.py").write_text(text, encoding="utf-8")
    ended = tidegauge("check", "turns.toml")
    return ended.unwrapped + " ".join(ended.err.split())


def test_a_forgotten_mark_is_noticed() -> None:
    output = output_with(put_back="")
    assert all(part in output for part in ("1 step", "trap state"))
    assert "Continuously enabled, but not fair: put_back()." in output


def test_a_liveness_property_is_refused_where_nothing_is_fair() -> None:
    assert "AdaHasIt is a liveness property, but no action is fair" in output_with(take="", put_back="")


def test_strong_fairness_that_nobody_needs_is_noticed() -> None:
    assert "weak fairness is sufficient" in output_with(take='(fair="strong")', goal="!= none)")


def test_the_result_has_the_size_of_the_part() -> None:
    found = checked()["invariants"]["AdaHasIt"]
    assert (found["verdict"], found["steps"], found["trap"]) == ("violated", 2, 2)
    assert checked("--set", "patient=1")["verdict"] == "holds"


def test_it_is_stored_and_replayed() -> None:
    checked()
    document = json.loads(TRACE.read_text(encoding="utf-8"))
    schema("trace").validate(document)
    assert document["loop"] == 0
    assert document["states"][0] == document["states"][-1]
    assert load(TRACE, Known(load_spec("turns.toml"))).trace.loop == 0
    assert tidegauge("replay", str(TRACE), "--spec", "turns.toml").code == 0


def test_one_that_is_no_longer_fair_is_refused() -> None:
    checked()
    Path("turns.py").write_text(TURNS.replace('"strong" if patient else "weak"', '"strong"'), encoding="utf-8")
    with pytest.raises(StaleTraceError, match="AdaHasIt"):
        load(TRACE, Known(load_spec("turns.toml")))
    assert tidegauge("replay", str(TRACE), "--spec", "turns.toml").code == 1


def test_a_loop_to_nowhere_is_refused() -> None:
    checked()
    document = json.loads(TRACE.read_text(encoding="utf-8"))
    TRACE.write_text(json.dumps({**document, "loop": 7}), encoding="utf-8")
    with pytest.raises(TraceError, match="loop is 7"):
        load(TRACE, Known(load_spec("turns.toml")))


def test_itf_has_the_loop_and_no_state_twice() -> None:
    document = json.loads(exported(".itf.json"))
    assert (len(document["states"]), document["loop"]) == (2, 0)
    assert len(itf_py.trace_from_json(document).states) == 2


def test_pictures_and_diagrams_mark_what_is_repeated() -> None:
    assert exported(".svg").count("↻") == 2
    assert "loop forever" in exported(".mmd")
    assert "s1 -> s0" in exported(".dot")
    assert exported(".html").count('class="again"') == 2


@pytest.mark.parametrize("option", ["--scratch", "--checkpoint"])
def test_what_needs_memory_cannot_be_elsewhere(option: str) -> None:
    ended = tidegauge("check", "turns.toml", option, ".")
    assert ended.code == 2
    assert "in memory" in " ".join(ended.err.split())


def test_walks_do_not_see_what_goes_on_for_ever() -> None:
    ended = tidegauge("simulate", "turns.toml", "--walks", "100")
    assert ended.code == 3
    assert "AdaHasIt inconclusive" in ended.unwrapped


def test_a_search_that_was_stopped_says_nothing_about_progress() -> None:
    ended = tidegauge("check", "turns.toml", "--max-states", "2")
    assert ended.code == 3
    assert ended.unwrapped.count("inconclusive:") == 2

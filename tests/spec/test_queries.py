"""`check --never` and `--reach`: conditions in one line of text, and what is answered."""

from __future__ import annotations

import contextlib
import json
from pathlib import Path
from typing import Final

import pytest
from command_line import SMALL, schema, tidegauge
from hypothesis import example, given, settings
from hypothesis import strategies as st
from liveness_models import peterson
from spec_files import spec_of
from stable_output import stable
from syrupy.assertion import SnapshotAssertion
from unjudged import check
from written_twice import Twice, conditions, written_twice

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.expression import condition
from tidegauge.checker.spec.query import NEVER, REACH, Query
from tidegauge.model.errors import ExitCode, UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.kafka.conditions import HELPERS

STAGED: Final = kafka(NAMED_VARIANTS["published/kip-320"], Bounds(2, 1, 1, 2))
SMALL_BOUNDS: Final = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
KIP_320: Final = ("check", "published/kip-320", *SMALL)
TWO_LEADERS: Final = "count(presumes_leadership(state, replica) for replica in state.replicas) == 2"


LIFT: Final = """\
from tidegauge.model.language import *

TWICE = 2


def grown(state, by):
    return state.level >= by


@action
def up(state):
    require(state.level < 3)
    state.level = state.level + 1


@invariant
def is_low(state):
    return state.level < 4


def lift(floors=3):
    return protocol("lift", variables={"level": Range(0, floors)}, actions=[up], invariants=[is_low])
"""


pytestmark = pytest.mark.usefixtures("elsewhere")


# Beside plain Python


def agrees_with_plain_python(model: Twice, text: str) -> None:
    steps, spec = model.steps_to(text), spec_of(model.protocol())
    never = check(spec.asking([Query(NEVER, text)]), Options(cache=False))
    assert never.invariants[0].steps == steps
    holds = Verdict.INCONCLUSIVE if never.explored.single else Verdict.HOLDS  # of one state alone, nobody is sure
    assert never.verdict is (holds if steps is None else Verdict.VIOLATED)
    reach = check(spec.asking([Query(REACH, text)]), Options(cache=False))
    assert reach.witnesses == {text: steps}
    assert reach.exit_code is (ExitCode.FAILED if steps is None else ExitCode.PASSED)
    assert [len(trace.steps) for trace in reach.reached] == ([] if steps is None else [steps])


@pytest.mark.slow
@given(written_twice(), conditions())
@settings(max_examples=20)
def test_answers_are_those_of_plain_python(model: Twice, text: str) -> None:
    agrees_with_plain_python(model, text)


@pytest.mark.slow
@given(written_twice(), conditions())
@settings(max_examples=1_000)
def test_a_thousand_answers_are_those_of_plain_python(model: Twice, text: str) -> None:
    agrees_with_plain_python(model, text)


# What is asked


def test_a_trace_is_printed_step_by_step(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(*KIP_320, "--reach", TWO_LEADERS)
    assert ended.code == 0
    assert stable(ended.out) == snapshot


def test_where_there_is_no_way(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(
        *KIP_320,
        "--reach",
        "exists(state.replicas[r].high_watermark > state.replicas[r].log.length for r in state.replicas)",
    )
    assert ended.code == 1
    assert stable(ended.out) == snapshot


def test_what_must_never_be(snapshot: SnapshotAssertion) -> None:
    """The opposite of a disjunction fails for one of its members, which is named."""
    ended = tidegauge(*KIP_320, "--never", "exists(state.replicas[r].high_watermark == 1 for r in state.replicas)")
    assert ended.code == 1
    assert stable(ended.out) == snapshot


def test_only_what_is_asked_is_checked_and_what_is_named() -> None:
    document = json.loads(tidegauge(*KIP_320, "--never", "state.next_record > records", "--json", "-").out)
    assert list(document["invariants"]) == ["never(state.next_record > records)"]
    assert list(document["witnesses"]) == list(load_spec("published/kip-320").reachable)
    asked = ("--reach", "WeakIsr(state)", "--reach", "~WeakIsr(state)", "--invariant", "WeakIsr")
    document = json.loads(tidegauge(*KIP_320, *asked, "--json", "-").out)
    schema("result").validate(document)
    assert list(document["invariants"]) == ["WeakIsr"]
    assert {name: found["answer"] for name, found in document["sought"].items()} == {
        "WeakIsr(state)": "reached",
        "~WeakIsr(state)": "never",
    }


def test_a_search_for_a_way_ends_where_there_is_one() -> None:
    small = load_spec("published/kip-320").changed(SMALL_BOUNDS)
    found = check(small.asking([Query(REACH, "state.next_record == 1"), Query(REACH, TWO_LEADERS)]))
    assert (found.explored.stopped, found.verdict, found.reasons) == (Stopped.ANSWERED, Verdict.HOLDS, ())
    assert found.explored.depth == 1 + max(steps or 0 for steps in found.witnesses.values())


def test_with_liveness_properties_everything_is_searched() -> None:
    inside = "exists(state.place[p] == 'inside' for p in state.place)"
    asked = spec_of(peterson()).asking([Query(REACH, inside)], ["WhoeverAsksGetsIn"])
    found = check(asked)
    assert (found.explored.distinct, found.explored.complete, found.verdict) == (42, True, Verdict.HOLDS)
    assert found.witnesses[inside] is not None


def test_a_limit_leaves_the_question_open() -> None:
    ended = tidegauge(*KIP_320, "--reach", TWO_LEADERS, "--max-states", "5")
    assert ended.code == 3
    assert "inconclusive: not reached so far" in ended.unwrapped


# Traces


@pytest.mark.parametrize("option", ["--never", "--reach"])
def test_a_trace_knows_what_was_asked(option: str) -> None:
    tidegauge(*KIP_320, option, TWO_LEADERS)
    (path,) = Path("tidegauge-out").glob("*count*.json")
    document = json.loads(path.read_text(encoding="utf-8"))
    schema("trace").validate(document)
    assert document["query"] == TWO_LEADERS
    assert tidegauge("replay", str(path)).code == 0
    assert tidegauge("explain", str(path)).code == 0
    assert tidegauge("export", str(path), "-o", "story.html").code == 0


def test_a_trace_cannot_have_anything_else_run() -> None:
    tidegauge(*KIP_320, "--reach", TWO_LEADERS)
    (path,) = Path("tidegauge-out").glob("*.json")
    document = json.loads(path.read_text(encoding="utf-8"))
    for text in ("().__class__.__base__.__subclasses__()", "(x for x in [1]).gi_frame", "open('told', 'w')"):
        path.write_text(json.dumps({**document, "witness": text, "query": text}), encoding="utf-8")
        ended = tidegauge("replay", str(path))
        assert (ended.code, ended.out) == (2, "")
        assert "there is no" in ended.err
    assert not Path("told").exists()


def test_queries_know_the_names_of_ones_own_files() -> None:
    Path("mine.py").write_text(LIFT, encoding="utf-8")
    Path("lift.toml").write_text('title = "Up"\nprotocol = "mine.py:lift"\ninvariants = ["IsLow"]\n', encoding="utf-8")
    assert tidegauge("check", "lift.toml", "--reach", "grown(state, TWICE) & IsLow(state)").code == 0
    assert tidegauge("check", "lift.toml", "--reach", "~enabled('up') & (state.level == floors)").code == 0
    assert tidegauge("check", "lift.toml", "--reach", "state.level > floors").code == 1
    path = next(Path("tidegauge-out").glob("*.json"))
    assert tidegauge("replay", str(path)).code == 2
    assert tidegauge("replay", str(path), "--spec", "lift.toml").code == 0


# Mistakes

MISTAKES: Final = (
    "",
    "state.next_record = 1",
    "(state.next_record == 1",
    "state.quorm.leader == none",
    "quorum.leader == none",
    "state.quorum.isr.hs('A')",
    "state.quorum.leader == 'Z'",
    "state.replicas['Z'].log.is_empty",
    "state.next_record",
    "is_true_leader",
    "is_true_leader(state)",
    "weak_isr(state)",
    "state.next_record > 0 and ~WeakIsr(state)",
    "state.next_record == 1 & state.next_epoch > 1",
    "state.next_record is 1",
    "state.next_record ** 2 == 1",
    "any(state.replicas[r].log[-1].epoch == 0 for r in state.replicas)",
    "state.requests[state.next_epoch].isr.is_empty",
    "state.replicas['A'].log.truncate(0)",
    "1 / 0",
    "f'{state}'",
    "state.nächste == none",
)


@pytest.mark.parametrize("text", MISTAKES)
def test_errors_are_reported_with_their_column(text: str, snapshot: SnapshotAssertion) -> None:
    with pytest.raises(UsageError) as caught:
        load_spec("published/kip-320").asking([Query(NEVER, text)])
    assert str(caught.value) == snapshot


PIECES: Final = (
    *("state", ".replicas", ".log", ".quorum", ".isr", ".leader", ".next_record", ".has", ".size", "[", "]", "(", ")"),
    *("for r in state.replicas", "if", "else", "lambda r:", "==", "<", "&", "|", "~", "and", "not", "is", "in", "**"),
    *("0", "1", "'A'", "A", "none", "r", ",", "exists", "count", "where", "first", "range", "len", "WeakIsr", "=", "#"),
    *("any", "max", "None", "or", ":=", ":", "*", "{", "}"),
)


@example("0 is 0")
@example("'A' ( 1 )")
@given(st.lists(st.sampled_from(PIECES), max_size=8).map(" ".join))
def test_whatever_is_written_is_answered_by_a_condition_or_a_sentence(text: str) -> None:
    with contextlib.suppress(UsageError):
        assert condition(text, HELPERS, STAGED, "--reach").expr.sort == "bool"


def test_depth_is_no_reason_for_a_traceback() -> None:
    for text in ("-" * 2_000 + "1", "~" * 3_000 + "True", "(" * 500 + "1" + ")" * 500, "1 + " * 3_000 + "1"):
        with pytest.raises(UsageError, match="in column"):
            load_spec("published/kip-320").asking([Query(REACH, text)])


def test_a_spec_with_a_sweep_is_asked_at_one_size() -> None:
    text = 'extends = "published/kip-320"\n\n[sweep]\nepochs = [1, 2]\n'
    Path("sizes.toml").write_text(text, encoding="utf-8")
    ended = tidegauge("check", "sizes.toml", "--never", "state.next_record > 0")
    assert (ended.code, ended.out) == (2, "")
    assert all(part in ended.err for part in ("epochs", "--never"))

"""Reports of what has been found: verdicts, matrices, proofs. Read as users will, on screens of 80 and 120 columns."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from reports import build_row, check_report, compare_report
from symmetry_models import elect_lowest, election
from syrupy.assertion import SnapshotAssertion
from toy_traces import falling
from unjudged import check
from whole_documents import list_report

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.base.observer import Forecast, Observer, Progress
from tidegauge.checker.base.text import (
    Line,
    agreeing,
    bytes_text,
    count_text,
    grid,
    plain,
    rate_text,
    seconds_text,
    text_of,
)
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.prove.prover import prove_symmetry
from tidegauge.checker.core.prove.refutation import Renaming
from tidegauge.checker.core.result.outcome import Explored, InvariantOutcome, Outcome, SymmetryUsed, surprise
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.report.console import ProgressLine
from tidegauge.checker.report.prove import prove_report
from tidegauge.checker.report.result import comparison_document, result_document
from tidegauge.checker.spec import Expectation, Spec, load_spec
from tidegauge.checker.spec.wording import bounds_text, in_words, within

PROPERTIES = ("LeaderInIsr", "WeakIsr", "StrongIsr")
MANY_PROPERTIES = (
    *("NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark", "NoVisibleRollback"),
    *("OffsetEpochIdentifiesRecord", "NoEpochAheadOfReplica", "LeaderInIsr"),
)


def spec(name: str = "published/kip-279", features: Mapping[str, str] | None = None, **fields: Any) -> Spec:
    """KIP-279 at small bounds, of which nothing is expected, but for what a test wants to be different."""
    small = load_spec("published/kip-279").changed(bounds={"records": 1}, features=features)
    return replace(small, **{"name": name, "section": "", **fields})


def with_crashes(name: str, **fields: Any) -> Spec:
    """A spec in which a broker may crash, with more properties."""
    shipped = load_spec("brokers/kip-320-process-crashes")
    return replace(shipped, **{"name": name, "section": "", "invariants": MANY_PROPERTIES, "expect": {}, **fields})


def fallen(name: str, steps: int) -> Trace:
    """A trace of so many steps that violates an invariant of that name."""
    trace = falling(steps)
    return replace(trace, predicate=replace(trace.predicate, name=name))


def outcome(properties: tuple[str, ...] = PROPERTIES, complete: bool = True, **lengths: int) -> Outcome:
    """What a search found: the properties in `lengths` are violated after so many steps, the others are not."""
    otherwise = Verdict.HOLDS if complete else Verdict.INCONCLUSIVE
    found = (
        InvariantOutcome(name, Verdict.VIOLATED, fallen(name, lengths[name]))
        if name in lengths
        else InvariantOutcome(name, otherwise)
        for name in properties
    )
    stopped = None if complete else Stopped.TIME_LIMIT
    return Outcome(
        explored=Explored(270_050, 1_012_438, 26, stopped, 0.3),
        symmetry=SymmetryUsed("Sym(3)", 6, proved=True),
        invariants=tuple(found),
        witnesses={"SecondElection": 2},
        never_enabled=(),
        phases={"staging": 0.1, "compiling": 0.75, "searching": 0.9},
    )


def with_a_crash(crashes: int) -> str:
    """What of a stored trace says how many crashes there are in it."""
    return json.dumps({"bounds": {"crashes": 2}, "states": [{"crashes_left": 2 - crashes}]})


def read(lines: tuple[Line, ...]) -> str:
    """The text without numbers of lines in somebody's source, and times of proofs."""
    text = re.sub(r"\.py:\d+", ".py:…", text_of(lines))
    return re.sub(r" in [\d.]+ m?s$", " in … s", text, flags=re.MULTILINE)


# The report of a check


@pytest.mark.parametrize("width", [80, 120])
def test_a_violation(width: int, snapshot: SnapshotAssertion) -> None:
    stored = {name: Path(f"tidegauge-out/published-kip-279-{name}.json") for name in ("WeakIsr", "StrongIsr")}
    assert read(check_report(spec(), outcome(WeakIsr=2, StrongIsr=3), stored, width)) == snapshot


def test_reasons_for_inconclusive_are_in_the_headline(snapshot: SnapshotAssertion) -> None:
    found = replace(
        outcome(),
        witnesses={"SecondElection": None},
        never_enabled=("truncate", "replicate"),
        symmetry=SymmetryUsed("trivial", 1, proved=False, notes=("Symmetry is switched off.",)),
    )
    assert read(check_report(spec(), found, {}, 80)) == snapshot


def test_an_incomplete_search_with_a_violation(snapshot: SnapshotAssertion) -> None:
    assert read(check_report(spec(), outcome(complete=False, WeakIsr=1), {}, 80)) == snapshot


def test_what_the_spec_expects_is_said_only_if_it_is_something_else() -> None:
    expect = {"LeaderInIsr": Expectation(), "WeakIsr": Expectation(9), "StrongIsr": Expectation(2)}
    text = read(check_report(spec(expect=expect), outcome(WeakIsr=2), {}, 80))
    assert re.findall(r"(?m)^  (\w+) .*\s+the spec expects: (.*)$", text) == [
        ("WeakIsr", "violated in 9 steps"),
        ("StrongIsr", "violated in 2 steps"),
    ]


def test_paths_can_be_pasted_into_a_shell() -> None:
    text = text_of(check_report(spec(), outcome(WeakIsr=1), {"WeakIsr": Path("my traces/$x.json")}, 80))
    assert "tidegauge export 'my traces/$x.json' -o out.svg\n" in text


@pytest.mark.parametrize("width", [80, 100, 120])
@pytest.mark.parametrize("found", [outcome(), outcome(complete=False), outcome(WeakIsr=2, StrongIsr=2)])
def test_nothing_is_wider_than_the_screen(found: Outcome, width: int) -> None:
    assert max(len(each.text) for each in check_report(spec(), found, {}, width)) <= width


def test_notes_and_what_a_spec_is_built_on() -> None:
    acks_1 = replace(load_spec("brokers/acks-1"), notes="\nTwo lines\nof notes.")
    text = read(check_report(acks_1, outcome(), {}, 80))
    assert "  built on     brokers/kip-320-two-replicas with acks=1\n" in text
    assert "  notes        Two lines of notes.\n" in text


# The matrix


def five() -> list[Result]:
    names = ("truncate-to-high-watermark", "kip-101", "kip-279", "kip-320-first-try", "kip-320")
    found = (outcome(WeakIsr=2, StrongIsr=2), outcome(WeakIsr=3), outcome(StrongIsr=1), outcome(), outcome())
    return [build_row(spec(f"published/{name}"), each) for name, each in zip(names, found, strict=True)]


@pytest.mark.parametrize("width", [80, 120])
def test_a_matrix(width: int, snapshot: SnapshotAssertion) -> None:
    assert read(compare_report(five(), {}, width, 4.25)) == snapshot


def test_a_matrix_with_everything_in_it(snapshot: SnapshotAssertion) -> None:
    unexpected = spec("mine", expect={"WeakIsr": Expectation(4)}, features={"truncation": "high-watermark"})
    limited = spec("published/kip-101").changed(bounds={"replicas": 5, "records": 2, "epochs": 4})
    empty = replace(outcome(), never_enabled=("truncate",), witnesses={"SecondElection": None})
    rows = [
        build_row(unexpected, outcome()),
        build_row(limited, outcome(complete=False)),
        *five()[:1],
        build_row(spec(), empty),
    ]
    stored = {"published/kip-101": {"WeakIsr": Path("out/published-kip-101-WeakIsr.json")}}
    assert read(compare_report(rows, stored, 80)) == snapshot


@pytest.mark.parametrize("width", [60, 80, 100, 120])
def test_a_matrix_of_many_properties(width: int, snapshot: SnapshotAssertion) -> None:
    crash = with_crashes("crash/kip-320-process-crashes")
    rows = [build_row(crash, outcome(MANY_PROPERTIES, NoAcknowledgedLoss=3)), build_row(spec(), outcome())]
    assert read(compare_report(rows, {}, width)) == snapshot


@pytest.mark.parametrize("width", [80, 100, 120])
def test_no_matrix_is_wider_than_the_screen(width: int) -> None:
    rows = [build_row(spec(invariants=MANY_PROPERTIES), outcome(MANY_PROPERTIES, complete=False)), *five()]
    assert max(len(each.text) for each in compare_report(rows, {}, width)) <= width


def test_a_matrix_in_sections(snapshot: SnapshotAssertion) -> None:
    """Properties that a spec does not check, crashes, bounds that differ, a rule that was changed."""
    crash = with_crashes("brokers/process-crashes", section="Brokers crash")
    smaller = crash.changed(bounds={"replicas": 2, "epochs": 2}, invariants=MANY_PROPERTIES[1:])
    changed = crash.changed(features={"crash": "power"})
    lost = outcome(MANY_PROPERTIES, NoAcknowledgedLoss=3, NoVisibleRollback=2, LeaderInIsr=1)
    crashes = {"NoAcknowledgedLoss": 1, "NoVisibleRollback": 2, "LeaderInIsr": 0}
    rows = [
        build_row(crash, lost, {name: with_a_crash(count) for name, count in crashes.items()}),
        build_row(replace(smaller, name="brokers/smaller"), outcome(MANY_PROPERTIES[1:])),
        *(replace(row, spec=replace(row.spec, section="First")) for row in five()[-1:]),
        build_row(replace(changed, name="brokers/changed"), outcome(MANY_PROPERTIES)),
    ]
    assert read(compare_report(rows, {}, 120)) == snapshot


def test_what_was_not_explored_to_the_end_is_never_said_to_hold() -> None:
    text = text_of(compare_report([build_row(spec(), outcome(complete=False))], {}, 80))
    assert "holds" not in text
    assert re.search(r"states\n.* over 270,050\n", text)
    assert "inconclusive" in text


# Proofs and lists


@pytest.mark.parametrize("rule", ["fair", "lowest"])
def test_a_proof(rule: str, snapshot: SnapshotAssertion) -> None:
    model = election() if rule == "fair" else election(election_rule=elect_lowest)
    proof = prove_symmetry(model)
    lines = prove_report(spec(name="election"), proof, lambda moved: Renaming(model, moved).text, 80)
    assert read(lines) == snapshot


def test_a_proof_that_is_given_no_time() -> None:
    model = election()
    report = prove_symmetry(model, budget=1)
    lines = prove_report(spec(name="election"), report, lambda moved: Renaming(model, moved).text, 80)
    text = read(lines)
    assert report.unknowns
    assert "no symmetry" in text
    assert "unknown" in text


def test_a_proof_of_nothing() -> None:
    model = election(replicas=1)
    lines = prove_report(spec(name="election"), prove_symmetry(model), str, 80)
    assert lines[0].text == "election: there is nothing to permute."


def test_a_list(snapshot: SnapshotAssertion) -> None:
    expect = {"LeaderInIsr": Expectation(), "WeakIsr": Expectation(1)}
    subjects = [spec(expect=expect), spec("mine", title="My rules", features={"truncation": "high-watermark"})]
    assert text_of(list_report(subjects, 80)) == snapshot


# Progress


def test_progress_shows_phase_size_and_speed(monkeypatch) -> None:
    monkeypatch.setattr("time.monotonic", lambda: 0.0)
    shown = ProgressLine()
    monkeypatch.setattr("time.monotonic", lambda: 1.5)
    shown.spec("published/kip-320")
    shown.phase("searching")
    assert shown.parts[0].startswith("published/kip-320: searching, ")
    shown.expecting(4_938_268)
    shown.progress(Progress(7, 1_234_567, 4_000_000, 300_000, 987_654.0, 312 * 2**20, 1.5))
    assert shown.parts == (
        "published/kip-320: searching, 25 % done",
        "level 7 with 300,000 to go, 1,234,567 stored, 4,000,000 successors",
        "988,000 a second, 312 MiB, 1.50 s",
    )


def test_without_a_known_size_progress_gives_a_range_or_nothing() -> None:
    shown = ProgressLine()
    shown.phase("searching")
    far = Progress(7, 1_000_000, 4_000_000, 300_000, 987_654.0, 312 * 2**20, 1.5)
    shown.progress(far)
    assert shown.parts[0] == "searching"
    shown.progress(replace(far, forecast=Forecast((1_250_000, 4_000_000), (1.0, 5.0), (2**29, 2**30), fits=True)))
    assert shown.parts[0] == "searching, 25 to 80 % done"


@pytest.mark.slow
def test_progress_knows_the_size_from_the_spec_or_from_the_last_time(tmp_path: Path) -> None:
    class Listening(Observer):
        def __init__(self) -> None:
            self.expected: list[int] = []

        def expecting(self, states: int) -> None:
            self.expected.append(states)

    heard = Listening()
    small = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv(DIRECTORY_VARIABLE, str(tmp_path))
        written = load_spec("published/kip-320")
        found = check(written, observer=heard).explored.distinct
        changed = written.changed(bounds=small)
        sizes = [check(changed, observer=heard).explored.distinct for _ in range(2)]
    assert heard.expected == [found, sizes[0]]


# Words and numbers


def test_bounds_are_words_and_unused_ones_are_left_out() -> None:
    assert bounds_text(spec()) == "3 replicas, log size 2, 1 record, 3 epochs"
    assert bounds_text(with_crashes("x")) == "3 replicas, log size 1, 1 record, 3 epochs, 1 crash, min ISR 2"


@pytest.mark.parametrize(
    ("bounds", "text"),
    [
        ({"processes": 1, "entries": 1, "indices": 1}, "1 process, 1 entry, 1 index"),
        ({"processes": 2, "entries": 0, "indices": 3}, "2 processes, 0 entries, 3 indices"),
        (
            {"crashes": 1, "losses": 1, "batches": 1, "caches": 1, "boxes": 1},
            "1 crash, 1 crash that loses records, 1 batch, 1 cache, 1 box",
        ),
        ({"free_nodes": 1, "log_size": 1, "progress": 2}, "1 free node, log size 1, progress 2"),
    ],
)
def test_one_of_several_is_called_by_its_singular(bounds: dict[str, int], text: str) -> None:
    assert in_words(bounds) == text


def test_numbers_agree_with_their_nouns_and_verbs() -> None:
    assert [count_text(count, "pairs of states") for count in (0, 1, 1_200)] == [
        *("0 pairs of states", "1 pair of states", "1,200 pairs of states"),
    ]
    assert [agreeing(count, verb) for verb in ("fall", "are", "were") for count in (1, 2)] == [
        *("falls", "fall", "is", "are", "was", "were"),
    ]


def test_changed_rules_belong_to_the_bounds() -> None:
    changed = spec(features={"truncation": "high-watermark", "truncation_fencing": "leader-epoch"})
    text = "truncation=high-watermark and truncation_fencing=leader-epoch"
    assert within(changed) == f"3 replicas, log size 2, 1 record, 3 epochs; {text}"


@pytest.mark.parametrize(
    ("expected", "found", "text"),
    [
        (None, outcome(), ""),
        (Expectation(), outcome(), ""),
        (Expectation(2), outcome(WeakIsr=2), ""),
        (Expectation(1), outcome(WeakIsr=2), "violated in 1 step"),
        (Expectation(), outcome(WeakIsr=2), "holds"),
        (Expectation(2), outcome(), "violated in 2 steps"),
        (Expectation(2), outcome(complete=False), ""),
    ],
)
def test_surprises(expected: Expectation | None, found: Outcome, text: str) -> None:
    expecting = spec(expect={} if expected is None else {"WeakIsr": expected})
    assert surprise(expecting, found.invariants[1]) == text


@pytest.mark.parametrize(
    ("seconds", "text"),
    [
        (0, "0 ms"),
        (0.0123, "12 ms"),
        (0.0994, "99 ms"),
        (0.0996, "0.10 s"),
        (9.99, "9.99 s"),
        (9.996, "10.0 s"),
        (99.9, "99.9 s"),
        (99.96, "1 min 40 s"),
        (125, "2 min 5 s"),
        (3_720, "1 h 2 min"),
    ],
)
def test_durations(seconds: float, text: str) -> None:
    assert seconds_text(seconds) == text


@pytest.mark.parametrize(
    ("rate", "text"),
    [
        (0, "0"),
        (950, "950"),
        (12_345, "12,300"),
        (999_499, "999,000"),
        (999_600, "1 million"),
        (4.123e6, "4.12 million"),
        (999.4e6, "999 million"),
        (999.6e6, "1 billion"),
        (1.2768e9, "1.28 billion"),
    ],
)
def test_rates_have_three_digits(rate: float, text: str) -> None:
    assert rate_text(rate) == text


@pytest.mark.parametrize(("count", "text"), [(312 * 2**20, "312 MiB"), (4.2 * 2**30, "4.2 GiB"), (0, "0 MiB")])
def test_sizes(count: float, text: str) -> None:
    assert bytes_text(count) == text


def test_columns_end_without_spaces() -> None:
    rows = [[plain("a"), plain("long"), plain("")], [plain("wide"), plain("b")], []]
    assert [each.text for each in grid(rows)] == ["  a     long", "  wide  b", "  "]


# Documents


def test_a_result_says_why_it_is_inconclusive() -> None:
    document = result_document(build_row(spec(), outcome(complete=False)), {})
    assert document["verdict"] == "inconclusive"
    assert [Stopped.TIME_LIMIT.text in each for each in document["doubts"]] == [True]
    assert document["explored"]["stopped"] == "the time limit was reached"


def test_a_comparison_says_what_is_not_as_expected() -> None:
    document = comparison_document([build_row(spec(expect={"WeakIsr": Expectation(1)}), outcome())], {})
    assert document["results"][0]["as_expected"] is False
    assert document["results"][0]["expect"] == {"WeakIsr": {"verdict": "violated", "steps": 1}}

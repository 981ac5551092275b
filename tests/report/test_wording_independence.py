"""Sentences are for readers: with other words in all of them, verdicts, exit codes and edits stay the same."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

import pytest
from command_line import shared_cache
from faulty_policy import POLICY
from gate_specs import CASES, by_itself, spec_text, write_cases, written
from mutant_models import counter, lock
from reports import build_row
from spec_files import spec_of
from unjudged import check

from tidegauge.checker.base import verdict
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker.commands.analysis.diff import Difference
from tidegauge.checker.commands.analysis.mutation import run_mutants
from tidegauge.checker.commands.suite.gate import load_all, run_gate
from tidegauge.checker.commands.suite.update import rewritten
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.core.result.outcome import Explored, InvariantOutcome, Outcome, SymmetryUsed
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Expectation, load_spec
from tidegauge.checker.spec.search import find_specs
from tidegauge.model.errors import SourceLocation, TidegaugeError

OTHER: Final = "; the spec expects: holds, which was interrupted: something else"


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    by_itself(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    monkeypatch.setattr("tidegauge.checker.commands.suite.gate.side_by_side", in_this_process)


def in_this_process(
    work: Callable[..., Any],
    pieces: Iterable[tuple[Any, ...]],
    _stopped: object,
    done: Callable[[int, WorkResult], None],
    _deadline: float,
    _processes: int | None,
) -> None:
    """Where the words can be changed."""
    for number, piece in enumerate(pieces):
        done(number, WorkResult(work(*piece)))


def reword(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every sentence that is made from now on, of errors, faults, reasons, limits, findings and expectations."""
    error, reason, finding = TidegaugeError.__init__, InconclusiveReason.__init__, Finding.__new__

    def other_error(self: TidegaugeError, what: str, *, where: SourceLocation | None = None, **_: str) -> None:
        error(self, OTHER if what else what, where=where, why=OTHER, instead=OTHER)

    def other_reason(self, kind: ReasonKind, text: str, stopped: Stopped | None = None, brief: str = "") -> None:
        reason(self, kind, text and OTHER, stopped, brief and OTHER)

    def other_finding(cls: type[Finding], *arguments: Any, **keywords: Any) -> Finding:
        made = finding(cls, *arguments, **keywords)
        return made._replace(text=made.text and OTHER, expected=made.expected and OTHER)

    monkeypatch.setattr(TidegaugeError, "__init__", other_error)
    monkeypatch.setattr(InconclusiveReason, "__init__", other_reason)
    monkeypatch.setattr(Finding, "__new__", other_finding)
    monkeypatch.setattr(Expectation, "text", OTHER)
    monkeypatch.setattr(verdict, "_STOPPED_IN_WORDS", dict.fromkeys(Stopped, OTHER))


def same_in_other_words(facts: Callable[[], tuple[object, str]], monkeypatch: pytest.MonkeyPatch) -> None:
    """The facts are the same, and the text is not: else nothing was tried."""
    before, text = facts()
    reword(monkeypatch)
    after, other_text = facts()
    assert after == before
    assert OTHER in other_text
    assert OTHER not in text


@pytest.mark.slow
def test_what_the_gate_judges_and_would_write(monkeypatch: pytest.MonkeyPatch) -> None:
    names = ["holds", "different-length", "unexpectedly-violated", "different-counts", "malformed"]
    write_cases("specs", names)
    own = '[features]\ntruncation = "mine.py"\n'
    written("specs/fault.toml", spec_text(f'StrongIsr = "holds"\n{own}', "brokers/kip-320", '"StrongIsr"'))
    written("specs/mine.py", POLICY)

    def facts() -> tuple[object, str]:
        gate = run_gate(load_all(find_specs(["specs"]).specs), replace(DEFAULTS, cache=False))
        found = [[(each.kind, each.name, each.place) for each in judged.findings] for judged in gate.specs]
        codes = {judged.name.removeprefix("specs/"): judged.exit_code for judged in gate.specs}
        assert codes == {name: CASES[name].code for name in names} | {"fault": 2}
        texts = " ".join(each.text for judged in gate.specs for each in judged.findings)
        return (found, codes, gate.exit_code, rewritten(gate.specs)), texts

    same_in_other_words(facts, monkeypatch)


class Impatient(Observer):
    """Presses Ctrl-C at the first report."""

    def progress(self, progress: object) -> None:
        del progress
        raise KeyboardInterrupt


LIMITS: Final = {
    "states": (Options(max_states=50), SILENT),
    "audit": (Options(max_states=200, symmetry="audit"), SILENT),
    "patience": (DEFAULTS, Impatient()),
}


@pytest.mark.parametrize("limit", LIMITS)
def test_what_a_limit_leaves(limit: str, monkeypatch: pytest.MonkeyPatch) -> None:
    spec = load_spec("kip-320").changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2})
    monkeypatch.setattr(breadth_first, "PROGRESS_SECONDS", 0.0)

    def facts() -> tuple[object, str]:
        outcome = check(spec, *LIMITS[limit])
        kinds = [(reason.kind, reason.stopped) for reason in outcome.reasons]
        return (outcome.verdict, outcome.exit_code, outcome.was_interrupted, kinds), " ".join(map(str, outcome.reasons))

    same_in_other_words(facts, monkeypatch)


def test_what_becomes_of_mutants(monkeypatch: pytest.MonkeyPatch) -> None:
    def facts() -> tuple[object, str]:
        report = run_mutants([spec_of(lock()), spec_of(counter())], options=Options(max_states=6))
        statuses = [(result.mutant, result.status, result.spec) for result in report.results]
        return (statuses, report.exit_code), " ".join(result.how for result in report.results)

    same_in_other_words(facts, monkeypatch)


def test_whether_two_specs_differ(monkeypatch: pytest.MonkeyPatch) -> None:
    def row(steps: int) -> Result:
        explored = Explored(distinct=9, generated=9, depth=9, stopped=None, seconds=0.0)
        fallen = (InvariantOutcome("OneInside", Verdict.VIOLATED, None, steps),)
        return build_row(spec_of(lock()), Outcome(explored, SymmetryUsed("trivial", 1, False), fallen, {}, ()))

    monkeypatch.setattr("tidegauge.checker.commands.analysis.diff.steps_text", lambda _: "some steps")
    same, other = (Difference((row(3), row(steps)), {}, ((), ())) for steps in (3, 4))
    assert same.verdicts == other.verdicts
    assert (same.exit_code, other.exit_code) == (0, 1)

"""Runs `tidegauge mutate` on a machine: gives each mutant of the edit a short search, to show why its line is needed.

A counterexample shows that the design needs the line. Finding none shows nothing, so such a mutant stays undecided.
Each mutant is written as a copy of the project, which its counterexample needs for a replay. The finished table is
cached under the digest of the project's files, where the gate finds it for its page.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker.base.cache import key_of, source_hash
from tidegauge.checker.base.files import write_text
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, derive_spec
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.commands.analysis.mutant_results import MutantResult, MutantStatus, MutationReport
from tidegauge.checker.commands.analysis.source_mutants import generate_mutants
from tidegauge.checker.commands.export.project import DEFAULT_FOLDER
from tidegauge.checker.commands.suite.digest import compute_digest, list_project_files
from tidegauge.checker.core.result.mutants import Mutant
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.trace_file import render
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.decide.plans.mutant import MUTANT
from tidegauge.checker.methods.harsher import check_version
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.wording import checking
from tidegauge.model.errors import ModelFault, UsageError, nearest
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.sources import source_text

NONE_FOUND: Final = "none found in a short search"
#: The folder is hidden, since `gate .` would otherwise check the mutants as specs.
_FOLDER: Final = Path(DEFAULT_FOLDER, ".mutants")


def mutate_edit(spec: Spec, functions: Collection[str], options: Options, clock: Clock) -> MutationReport:
    """Search the mutants in these functions, or all. Raises `UsageError` if the design itself has a counterexample."""
    files = list_project_files(spec)
    if any(name.startswith("../") for name in files) or not {*spec.code} <= {*files.values()}:
        raise UsageError(f"{spec.path} uses a file in another folder", instead="Give mutate a spec beside the machine")
    mutants = dict(generate_mutants(spec))
    if not mutants:
        raise UsageError(
            "the edit adds no condition or assignment",
            instead="To mutate an unedited action, give --action NAME and small bounds",
        )
    edited_functions = {mutant.action for mutant in mutants}
    for name in sorted({*functions} - edited_functions):
        raise UsageError(f"the edit has no mutant in {name!r}", instead=nearest(name, edited_functions))
    mutants = {mutant: text for mutant, text in mutants.items() if mutant.action in (functions or edited_functions)}
    results = []
    try:
        problem, _ = _search_briefly(spec, options, clock)
        if problem:
            raise UsageError(f"{spec.path} fails without a mutation: {problem}", instead=f"Run {checking(spec)}")
        for number, (mutant, text) in enumerate(mutants.items(), start=1):
            clock.observer.spec(f"mutant {number} of {len(mutants)}")
            results.append(_test_mutant(spec, mutant, text, options, clock))
    except KeyboardInterrupt:
        remaining_mutants = [*mutants][len(results) :]
        results += [MutantResult(mutant, MutantStatus.UNDECIDED, how="not searched") for mutant in remaining_mutants]
        return MutationReport((spec.name,), tuple(results), was_interrupted=True)
    return MutationReport((spec.name,), tuple(results))


def _test_mutant(spec: Spec, mutant: Mutant, text: str, options: Options, clock: Clock) -> MutantResult:
    assert spec.path is not None
    place = mutant.place
    folder = _FOLDER / compute_digest(spec)[:8] / f"{Path(place.file).stem}-{place.line}-{mutant.part}"
    for name, path in list_project_files(spec).items():
        write_text(folder / name, text if str(path) == place.file else source_text(path))
    result = MutantResult(mutant, MutantStatus.UNDECIDED, spec.name, NONE_FOUND, _spec_file=folder / spec.path.name)
    try:
        mutant_spec = load_spec(folder / spec.path.name).changed(invariants=spec.invariants)
        if not spec.is_as_written:
            mutant_spec = mutant_spec._resized(spec.all_bounds())
        problem, trace = _search_briefly(mutant_spec, options, clock)
    except (ModelFault, *BOUNDS_ERRORS) as error:
        return replace(result, how=f"not searched: {error.what}")
    if not trace:
        return replace(result, how=problem or NONE_FOUND)
    trace_file = folder / "counterexample.json"
    write_text(trace_file, render(trace, mutant_spec))
    return replace(result, status=MutantStatus.KILLED, how=problem, _trace_file=trace_file, _steps=trace.sentences())


def _search_briefly(spec: Spec, options: Options, clock: Clock) -> tuple[str, Trace | None]:
    """Say what fails, and return its run. A text without a run says why the search could not finish."""
    expected_violated = {name for name, expectation in spec.expect.items() if expectation.steps is not None}
    liveness = {*spec.vocabulary().progress} - {RECOVERABILITY}  # that needs a complete search
    names = [name for name in spec.invariants if name not in expected_violated | liveness]
    result = check_version(derive_spec(spec, {}, names), MUTANT, options, clock)
    if result.violation:
        trace = result.trace
        return f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}", trace
    for scenario in run_scenarios(spec):
        if scenario.failure:
            return f"the scenario {scenario.name} fails", scenario.trace
    return result.gap, None


def remember_table(spec: Spec, report: MutationReport, options: Options) -> None:
    remember(options.kept(), _build_key(spec), report)
    remember(options.kept(), _build_project_key(spec), MutationReport(report.specs, (), _is_outdated=True))


def recall_table(spec: Spec, options: Options) -> MutationReport | None:
    """Return the table that this tidegauge has made for exactly the spec's files.

    If there is only one for earlier files of the project, return an empty table that is marked as outdated.
    """
    cache = options.kept()
    return recall(cache, _build_key(spec), MutationReport) or recall(cache, _build_project_key(spec), MutationReport)


def _build_project_key(spec: Spec) -> str:
    assert spec.path is not None
    return key_of(__name__, source_hash(), spec.path.resolve().as_uri())


def _build_key(spec: Spec) -> str:
    return key_of(__name__, source_hash(), compute_digest(spec))

"""The documents that other programs read: of one check, of a comparison, of a proof, of the shipped specs.

Their form is fixed by `docs/result.schema.json` and by the name and number under `schema`; keys may be added to a
version, never changed or removed. All but the times are the same on every run.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker._base.text import printable
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.reductions import reductions_document
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.prove.certificate import Attempt, Finding, Obligation
from tidegauge.checker._core.prove.prover import SymmetryReport
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, surprise
from tidegauge.checker._explain.other_rules import also_in_base
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind, Shown
from tidegauge.checker.spec._internal.meaning import assumption_of, is_for_any_cluster, spec_warnings
from tidegauge.checker.spec.proof import CLUSTER, SIZELESS
from tidegauge.model.language.protocol import Permutation

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.simulate.simulation import Simulation

RESULT: Final = "tidegauge/result/1"
COMPARISON: Final = "tidegauge/comparison/1"
PROOF: Final = "tidegauge/proof/1"
LIST: Final = "tidegauge/list/1"
SIMULATION: Final = "tidegauge/simulation/1"


def json_text(document: Mapping[str, Any]) -> str:
    """The text of a document."""
    return _indented(document, 0) + "\n"


def json_pieces(document: Mapping[str, Any]) -> Iterator[str]:
    """`json_text` in pieces. A value of the document that is an iterator becomes an array, one item at a time."""
    for place, (key, value) in enumerate(document.items()):
        yield f"{',' if place else '{'}\n  {_indented(key, 1)}: "
        if not isinstance(value, Iterator):
            yield _indented(value, 1)
            continue
        before = "["
        for item in value:
            yield f"{before}\n    {_indented(item, 2)}"
            before = ","
        yield "[]" if before == "[" else "\n  ]"
    yield "\n}\n" if document else "{}\n"


def _indented(value: object, level: int) -> str:
    return printable(json.dumps(value, indent=2, ensure_ascii=False)).replace("\n", "\n" + "  " * level)


def result_document(spec: Spec, outcome: Outcome, stored: Mapping[str, Path]) -> dict[str, Any]:
    """What `check` found. `stored` says where the trace of each violated invariant is."""
    document = {"schema": RESULT, **_result(outcome._spec or spec, outcome, stored)}
    for found in outcome.invariants:
        if base := also_in_base(found.trace, outcome._spec or spec):
            document["invariants"][found.name]["also_in_base"] = base
    if outcome.coverage or outcome.threats:
        from tidegauge.checker._commands.report.coverage import coverage_document, threats_document

        document |= {**coverage_document(outcome.coverage), **threats_document(outcome.threats)}
    return document


def simulation_document(spec: Spec, found: Simulation, stored: Mapping[str, Path]) -> dict[str, Any]:
    """What `simulate` found. `stored` says where traces are."""
    outcome = found.outcome
    return {
        "schema": SIMULATION,
        **_model(spec),
        "verdict": outcome.verdict.value,
        "warnings": spec_warnings(spec),
        "seed": found.seed,
        "walks": found.walks,
        "depth": found.depth,
        "ended": found.ended,
        "stopped": None if found.stopped is None else found.stopped.text,
        "steps_taken": dict(outcome.explored.steps_taken),
        **_properties(spec, outcome, stored),
    }


def comparison_document(rows: Sequence[Row], stored: Mapping[str, Mapping[str, Path]]) -> dict[str, Any]:
    """What `compare` found: a result for each spec, with what was expected. `stored` is by spec and invariant."""
    return {
        "schema": COMPARISON,
        "invariants": list(dict.fromkeys(found.name for row in rows for found in row.outcome.invariants)),
        "results": [compared_document(row, stored.get(row.spec.name, {})) for row in rows],
    }


def proof_document(spec: Spec, proof: SymmetryReport, naming: Callable[[Permutation], str]) -> dict[str, Any]:
    """What `prove` found; `naming` puts a permutation into words."""
    certificate = proof.certificate
    return {
        "schema": PROOF,
        **_model(spec),
        "symmetry": {"group": certificate.group.name, "order": certificate.group.order},
        "permutations": [_attempt(attempt, naming) for attempt in certificate.attempts],
        "refuted": [str(refutation) for refutation in proof.refutations],
        "unknown": list(proof.unknowns),
    }


def list_document(specs: Sequence[Spec]) -> dict[str, Any]:
    """The specs that `list` names."""
    return {
        "schema": LIST,
        "specs": [
            {
                **_model(spec),
                "title": spec.title,
                "invariants": list(spec.invariants),
                "expect": {name: _expected(expected) for name, expected in spec.expect.items()},
            }
            for spec in specs
        ],
    }


def _model(spec: Spec, found: Findings | None = None) -> dict[str, Any]:
    assumption = found.text(CaveatKind.ASSUMES) if found else assumption_of(spec)
    return {
        "spec": spec.name,
        **spec.model_document(),
        "bounds": spec.all_bounds(),
        **({"unbounded": list(spec.unbounded)} if spec.unbounded else {}),
        **({"assumes": assumption} if assumption else {}),
    }


def _result(spec: Spec, outcome: Outcome, stored: Mapping[str, Path]) -> dict[str, Any]:
    findings = outcome._findings(spec)
    document: dict[str, Any] = {
        **_model(spec, findings),
        "verdict": outcome.verdict.value,
        "method": outcome.method,
        "merged_steps": [each.text for each in findings.caveats(CaveatKind.MERGED)],
        "warnings": findings.warnings,
        "caveats": [
            {"kind": str(each.kind), "name": each.name, "text": str(each)} for each in findings.caveats(*Shown)
        ],
        **findings.document(),
        "explored": _explored(outcome),
        "symmetry": {
            "group": outcome.symmetry.group,
            "order": outcome.symmetry.order,
            "proved": outcome.symmetry.proved,
            "notes": list(outcome.symmetry.notes),
        },
        "reductions": reductions_document(outcome.reductions),
        **_properties(spec, outcome, stored),
        "never_enabled": list(outcome.never_enabled),
        "not_seen": list(outcome._unseen),
        "doubts": [reason.text for reason in outcome.reasons],
    }
    for found in outcome.invariants:
        document["invariants"][found.name]["method"] = None if found.verdict is Verdict.INCONCLUSIVE else found.method
        may_be_long = found.method == QUICK or outcome.method in (QUICK, SIZELESS)
        if found.verdict is Verdict.VIOLATED and may_be_long and (found._is_stall or not found.is_about_runs):
            document["invariants"][found.name]["shortest"] = found.method != QUICK
    for name, _, _, failure in outcome._scenarios:
        path = stored.get(f"scenario_{name}")
        document.setdefault("scenarios", {})[name] = {"failure": failure or None, "trace": path and path.as_posix()}
    if outcome._account.learned:
        document["learned_lemmas"] = outcome._account.learned
    if sizes := findings.text(CaveatKind.SIZES):
        document["sizes"] = sizes
    if outcome._account.guesses:
        document["guessed_lemmas"] = outcome._account.guesses
    if less := outcome._account.ruled_out:
        document["ruled_out"] = {"bounds": dict(less.bounds), "states": less.states, "spec": less.spec or None}
    if outcome._account.failure:
        document["induction_failure"] = outcome._account.failure
    if outcome._account.counterexample:
        from tidegauge.checker._commands.report.proofs.induction import induction_document

        document["counterexample_to_induction"] = induction_document(outcome._account.counterexample)
    if outcome._account.sliced:
        document["slices"] = asdict(outcome._account.sliced)
    return document


def _properties(spec: Spec, outcome: Outcome, stored: Mapping[str, Path]) -> dict[str, Any]:
    return {
        "invariants": {found.name: _invariant(spec, found, stored.get(found.name)) for found in outcome.invariants},
        "witnesses": dict(outcome.witnesses),
        "witness_traces": {name: stored[name].as_posix() for name in outcome.witnesses if name in stored},
        **_sought(outcome, stored),
        **_endings(outcome, stored),
        **({} if outcome.fault is None else {"fault": str(outcome.fault)}),
    }


def _endings(outcome: Outcome, stored: Mapping[str, Path]) -> dict[str, Any]:
    """The key `endings`, if all shortest counterexamples were asked for."""
    found = {}
    for name, endings in outcome.endings.items():
        documents = []
        for place, ending in enumerate(endings.examples, start=1):
            path = stored.get(name if place == 1 else f"{name}-{place}")
            documents.append({"ways": ending.ways, "trace": None if path is None else path.as_posix()})
        found[name] = {"ways": endings.ways, "states": endings.states, "told": documents}
    return {"endings": found} if found else {}


def _sought(outcome: Outcome, stored: Mapping[str, Path]) -> dict[str, Any]:
    """The key `sought`, if the user asked for witnesses."""
    answers = {}
    for name in outcome.sought:
        steps = outcome.witnesses.get(name)
        path = stored.get(name)
        found = "inconclusive" if steps is None else "reached"
        answer = "never" if name in outcome.unreachable else found
        answers[name] = {"answer": answer, "steps": steps, "trace": None if path is None else path.as_posix()}
    return {"sought": answers} if answers else {}


def _explored(outcome: Outcome) -> dict[str, Any]:
    explored = outcome.explored
    return {
        "distinct": explored.distinct,
        "generated": explored.generated,
        "depth": explored.depth,
        "complete": explored.complete,
        "stopped": explored.stopped.text if explored.stopped else None,
        "seconds": round(explored.seconds, 6),
        "states_per_second": explored.states_per_second,
    }


def _invariant(spec: Spec, found: InvariantOutcome, path: Path | None) -> dict[str, Any]:
    scope = "holds_within" if found.verdict is Verdict.INCONCLUSIVE else "scope"
    # Programs read these two as numbers.
    cluster = {name: spec.all_bounds()[name] for name in CLUSTER} if is_for_any_cluster(found._bounds) else {}
    return {
        "verdict": found.verdict.value,
        "steps": found.steps,
        "trace": None if path is None else path.as_posix(),
        **({} if found.trap is None else {"trap": found.trap}),
        **_exercise(found),
        **({"provisos": list(found._provisos)} if found._provisos else {}),
        **({scope: dict(found._bounds) | cluster} if found._bounds else {}),
        **({"any_cluster": True} if cluster else {}),
    }


def _exercise(found: InvariantOutcome) -> dict[str, Any]:
    if (missing := found.unexercised) is None:
        return {} if found.exercise is None else {"exercised": True}
    return {"exercised": False, "note": missing.text, "situation": missing.situation, "raise": missing.bound or None}


def compared_document(row: Row, stored: Mapping[str, Path]) -> dict[str, Any]:
    """The result of one spec among several, beside what it expects."""
    return {
        **_result(row.spec, row.outcome, stored),
        "expect": {name: _expected(expected) for name, expected in row.spec.expect.items()},
        "as_expected": not any(surprise(row.spec, found) for found in row.outcome.invariants),
    }


def _expected(expected: Expectation) -> dict[str, Any]:
    return {"verdict": expected.verdict.value, "steps": expected.steps}


def _attempt(attempt: Attempt, naming: Callable[[Permutation], str]) -> dict[str, Any]:
    return {
        "permutation": naming(attempt.permutation),
        "scalarset": attempt.permutation.scalarset,
        "image": list(attempt.permutation.image),
        "finding": attempt.finding.value,
        "seconds": round(attempt.seconds, 3),
        "obligations": [_obligation(obligation) for obligation in attempt.obligations],
    }


def _obligation(obligation: Obligation) -> dict[str, Any]:
    reason = {"reason": obligation.reason} if obligation.finding is Finding.UNKNOWN else {}
    return {
        "kind": obligation.kind.value,
        "name": obligation.name,
        "count": obligation.count,
        "finding": obligation.finding.value,
        **reason,
    }

"""The library API of `import tidegauge`: a check as a function, and its results as plain values.

    found = tidegauge.check("published/kip-279")
    found.holds, found.traces["WeakIsr"].steps[0].sentence

Everything here is made of what the command line uses, and says the same. See `docs/reference.md`.
"""

from __future__ import annotations

import base64
import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, TypeAlias

from tidegauge.checker.base.files import write_text
from tidegauge.checker.base.text import text_of
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.debug.run import Run
from tidegauge.checker.commands.export.formats import FORMATS, ExportOptions, format_for
from tidegauge.checker.commands.export.template import filled
from tidegauge.checker.commands.suite.verdict import check_design
from tidegauge.checker.core.result.meaning import spec_warnings
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace.trace_file import StoredTrace, load, parameters_of, trace_path
from tidegauge.checker.explain.trace_text import trace_lines
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.options import Options
from tidegauge.checker.report.certify import describe_proof
from tidegauge.checker.report.check import describe_check
from tidegauge.checker.report.console import live_progress
from tidegauge.checker.report.facts import summarise_assumptions
from tidegauge.checker.report.headline import join_sentences, write_headline
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.spec import NOTHING_KNOWN, Known, Spec, load_spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.query import NEVER, REACH, Query
from tidegauge.checker.spec.staged import spec_of
from tidegauge.model.errors import TidegaugeError, UsageError, nearest
from tidegauge.model.internal.seen import snapshot, warned_lines
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.show import to_json

__all__ = ["Outcome", "Proof", "Run", "Step", "TidegaugeError", "Trace", "Verdict", "certify", "check", "load_trace"]

Checkable: TypeAlias = "str | Path | Spec | Protocol"

WIDTH: Final = 100


@dataclass(frozen=True, slots=True)
class Step:
    """One step of a trace: the action with its parameters as JSON has them, and what happens in a sentence."""

    action: str
    parameters: Mapping[str, Any]
    sentence: str

    def __str__(self) -> str:
        return self.sentence


@dataclass(frozen=True)
class Trace:
    """A run that has been replayed on the protocol. There is one more state than steps, and each state is a
    dictionary of the variables, as in JSON. `predicate` names the invariant that is violated at the end, or the
    witness (a condition that some run must reach).
    """

    predicate: str
    steps: tuple[Step, ...]
    states: tuple[Mapping[str, Any], ...]
    stored: StoredTrace = field(repr=False, compare=False)

    def __len__(self) -> int:
        return len(self.steps)

    def __str__(self) -> str:
        """The trace, as `tidegauge explain` prints it."""
        trace = self.stored.trace
        spec = self.stored.spec
        return text_of(trace_lines([trace], spec.name, WIDTH, scope=" ".join(spec_warnings(spec))))

    def to(self, form: str) -> str:
        """The trace in another format: `svg`, `html`, `json`, `mermaid`, `dot`, `graphml` or `itf`."""
        if form not in FORMATS:
            raise UsageError(f"there is no format {form!r}", instead=nearest(form, FORMATS))
        return FORMATS[form].write(self.stored, ExportOptions())

    def save(self, path: str | Path) -> None:
        """Write it in the format that the file's name ends with."""
        form = format_for(str(path))
        if form is None:
            raise UsageError(f"cannot infer a format from {path}", instead="End it with .svg or .html")
        write_text(Path(path), self.to(form))

    def _repr_html_(self) -> str:
        """The lanes of every state, for notebooks."""
        return filled("commands/export/notebook.html", headline="", rows=(), pictures=[_embed_picture(self)])


@dataclass(frozen=True)
class Outcome:
    """What a check found. `properties` has the verdict of every property, `reached` the steps to every witness, none
    if it was not reached; `traces` a trace to each of both, a shortest one unless its method is `quick`. `states`
    counts the states stored, up to symmetry if that was used. `reasons` says why the result is inconclusive, as it
    is if the design has no counterexample but lacks a declaration."""

    spec: str
    verdict: Verdict
    properties: Mapping[str, Verdict]
    reached: Mapping[str, int | None]
    traces: Mapping[str, Trace]
    states: int
    depth: int
    reasons: tuple[str, ...]
    _result: Result = field(repr=False, compare=False)

    @property
    def not_exercised(self) -> Mapping[str, str]:
        """The invariants that hold without having been put to the test, each with the bound to raise."""
        return {
            invariant.name: invariant.unexercised.bound
            for invariant in self._result.outcome.invariants
            if invariant.unexercised
        }

    @property
    def methods(self) -> Mapping[str, str]:
        """For each property with a conclusive verdict, how that was reached: `search`, `proof` or `quick`."""
        return {
            invariant.name: invariant.method
            for invariant in self._result.outcome.invariants
            if invariant.verdict is not Verdict.INCONCLUSIVE
        }

    @property
    def holds(self) -> bool:
        """Whether the design passes, so that `tidegauge check` would exit with 0."""
        return self.verdict is Verdict.HOLDS

    def __str__(self) -> str:
        """What `tidegauge check` prints."""
        return text_of(lay_out(describe_check(self._result, {}, is_verbose=True), WIDTH))

    def _repr_html_(self) -> str:
        """The verdict, and the shortest counterexample in lanes, for notebooks."""
        rows = [(name, verdict.value) for name, verdict in self.properties.items()]
        counterexamples = [
            self.traces[name] for name, verdict in self.properties.items() if verdict is Verdict.VIOLATED
        ]
        by_length = sorted(
            counterexamples or [self.traces[name] for name in self._result.outcome.sought if name in self.traces],
            key=len,
        )
        pictures = [_embed_picture(trace) for trace in by_length[:1]]
        assumptions = summarise_assumptions(self._result) if Verdict.HOLDS in self.properties.values() else ""
        headline = join_sentences(write_headline(self._result), assumptions)
        return filled("commands/export/notebook.html", headline=headline, rows=rows, pictures=pictures)


@snapshot()
def check(
    spec: Checkable,
    *,
    bounds: Mapping[str, int | str] | None = None,
    features: Mapping[str, str] | None = None,
    invariants: Sequence[str] = (),
    never: str | Sequence[str] = (),
    reach: str | Sequence[str] = (),
    depth: int | None = None,
    max_states: int | None = None,
    time_limit: float | None = None,
    memory_limit: int | None = None,
    symmetry: bool = True,
    workers: int = 1,
    progress: bool = False,
    reductions: bool = True,
    method: str | None = None,
    cache: bool = True,
) -> Outcome:
    """Explore a spec to the end: a shipped one by name, a file, or a protocol written in Python.

    `bounds`, `features` and `invariants` replace those of the spec; `never` and `reach` ask for conditions of the state
    as `--never` and `--reach` do. Limits are a depth (1 is that of the initial states), states stored, seconds, and
    bytes; one that is reached makes the outcome `inconclusive`. With `progress`, the error stream says how far it is.
    `method="auto"` tries induction first; its `workers` are processes, as with `certify`. `method="quick"` stops
    at the first counterexample, which need not be a shortest one.
    Raises `TidegaugeError`, with a sentence, for whatever is wrong in what was given. `cache=False` is `--no-cache`.
    """
    checked_spec = _resolve_spec(spec).changed(bounds, features, invariants or None)
    if checked_spec.sweep:
        swept = " and ".join(checked_spec.sweep)
        raise UsageError(
            f"{checked_spec.name} sweeps {swept}, and this checks one size", instead=f"Give {swept} in bounds"
        )
    queries = [
        Query(kind, text) for kind, conditions in ((NEVER, never), (REACH, reach)) for text in _as_sequence(conditions)
    ]
    if queries:
        checked_spec = checked_spec.asking(queries, invariants)
    options = Options(
        depth=depth,
        max_states=max_states,
        time_limit=time_limit,
        memory_limit=memory_limit,
        symmetry="on" if symmetry else "off",
        workers=workers,
        cache=cache,
        reductions=reductions,
        method=method,
    )
    with live_progress(quiet=not progress) as observer:
        result = check_design(checked_spec, options, observer)
    _log_warnings(result)
    return _to_public_outcome(result)


@dataclass(frozen=True)
class Proof:
    """What `certify` found. `proved` says that every selected invariant holds at these `bounds` and that no value
    leaves its domain. `invariants` and `lemmas` have the status of each: `proved`, `not inductive`, `false`, `unknown`
    or `liveness`. A proof for all sizes leaves out of `bounds` those that it holds for any value of."""

    spec: str
    proved: bool
    bounds: Mapping[str, int]
    invariants: Mapping[str, str]
    lemmas: Mapping[str, str]
    _result: Result = field(repr=False, compare=False)

    def __bool__(self) -> bool:
        return self.proved

    def __str__(self) -> str:
        """What `tidegauge certify` prints."""
        return text_of(lay_out(describe_proof(self._result), WIDTH))


@snapshot()
def certify(
    spec: Checkable,
    *,
    bounds: Mapping[str, int] | None = None,
    features: Mapping[str, str] | None = None,
    invariants: Sequence[str] = (),
    max_states: int | None = None,
    time_limit: float | None = None,
    memory_limit: int | None = None,
    symmetry: bool = True,
    workers: int = 1,
    progress: bool = False,
    all_sizes: bool = False,
    cache: bool = True,
) -> Proof:
    """Prove a spec's invariants by induction. The arguments are those of `check`, with the spec's `[certify]` table for
    defaults; `max_states` limits the small search after a failed proof. `workers` are processes, so a script that wants
    several needs `if __name__ == "__main__"`. `all_sizes` is `--all-sizes`. Raises `TidegaugeError` for whatever is
    wrong in what was given."""
    from tidegauge.checker.decide.proofs.finish import finish_certification
    from tidegauge.checker.decide.proofs.request import choose_proof

    with sized_for_proofs():
        checked_spec, run_certify = choose_proof(_resolve_spec(spec), all_sizes, {**(features or {}), **(bounds or {})})
        checked_spec = checked_spec.changed(bounds, features, invariants or None)
    options = Options(
        max_states=max_states,
        time_limit=time_limit,
        memory_limit=memory_limit,
        symmetry="on" if symmetry else "off",
        workers=workers,
        cache=cache,
    )
    with live_progress(quiet=not progress) as observer:
        certification = run_certify(checked_spec, options, observer)
        result = finish_certification(certification)
    _log_warnings(result)
    invariant_statuses, lemmas = (
        {claim.name: claim.status.value for claim in claims}
        for claims in (certification.invariants, certification.lemmas)
    )
    fixed_bounds = {
        name: value for name, value in checked_spec.used_bounds().items() if name not in certification.any_size
    }
    return Proof(checked_spec.name, certification.is_proved, fixed_bounds, invariant_statuses, lemmas, result)


def load_trace(path: str | Path, spec: str | Path | None = None) -> Trace:
    """A stored trace, replayed against the current model. A trace of custom code needs its `spec`, which is run."""
    with allow_merging():
        trusted_spec = Known(load_spec(spec)) if spec else NOTHING_KNOWN
    return _to_public_trace(load(trace_path(str(path)), trusted_spec))


def _resolve_spec(checkable: Checkable) -> Spec:
    if isinstance(checkable, Protocol):
        return spec_of(checkable)
    warned_lines.clear()
    return checkable if isinstance(checkable, Spec) else load_spec(checkable)


def _log_warnings(result: Result) -> None:
    """Use the logger, since a filter could turn `warnings.warn` into an exception in a program that works today."""
    for text in result.findings.warnings:
        logging.getLogger("tidegauge").warning("%s: %s", result.spec.name, text)


def _as_sequence(conditions: str | Sequence[str]) -> Sequence[str]:
    return [conditions] if isinstance(conditions, str) else conditions


def _to_public_outcome(result: Result) -> Outcome:
    spec = result.spec
    outcome = result.outcome
    traces = [*(invariant.trace for invariant in outcome.invariants if invariant.trace), *outcome.reached]
    return Outcome(
        spec=spec.name,
        verdict=result.verdict,
        properties={invariant.name: invariant.verdict for invariant in outcome.invariants},
        reached=dict(outcome.witnesses),
        traces={
            trace.predicate.name: _to_public_trace(StoredTrace(trace, _resize_for_trace(spec, trace.bounds), ""))
            for trace in traces
        },
        states=outcome.explored.distinct,
        depth=outcome.explored.depth,
        reasons=(*map(str, outcome.reasons), *(objection.sentence for objection in result.objections)),
        _result=result,
    )


def _resize_for_trace(spec: Spec, bounds: Sequence[tuple[str, int]]) -> Spec:
    return spec._resized(dict(bounds)) if bounds or spec.unbounded else spec


def _to_public_trace(stored: StoredTrace) -> Trace:
    trace = stored.trace
    steps = zip(trace.steps, trace.sentences(), strict=True)
    return Trace(
        predicate=trace.predicate.name,
        steps=tuple(Step(step.action, parameters_of(trace.protocol, step), sentence) for step, sentence in steps),
        states=tuple(to_json(trace.protocol, state) for state in trace.states),
        stored=stored,
    )


def _embed_picture(trace: Trace) -> dict[str, str]:
    """Return the SVG as an image URL with its alternative text, so that it cannot affect the notebook around it."""
    data = base64.b64encode(trace.to("svg").encode()).decode()
    return {"data": f"data:image/svg+xml;base64,{data}", "says": " ".join(map(str, trace.steps))}

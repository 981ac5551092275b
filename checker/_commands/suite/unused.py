"""What only a gate looks for in custom code, such as what no spec uses. Specs often share a file."""

from __future__ import annotations

import ast
import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._commands.suite.judgement import About, Finding, Kind, SpecResult
from tidegauge.checker._core.restrictions.design import Findings, design_of
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import lifted_bounds
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.shipped import specs_folder
from tidegauge.model._sources import source_text
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import substituted

_KINDS = (Kind.UNHANDLED, Kind.UNSELECTED, Kind.UNUSED, Kind.UNEXERCISED)


def inspected(spec: Spec, outcome: Outcome) -> Outcome:
    """Add the findings that only a gate asks for: ambiguous code, blocked actions, and those of `[certify]`."""
    traits = traits_of(spec.protocol_source)
    found = [*outcome._about(spec).found]
    if spec.proof:
        subject = spec.at_proof_bounds()
        for name, text in traits_of(subject.protocol_source).fallback_warnings().items():
            if name not in traits.fallback():
                found.append(
                    Caveat(CaveatKind.FALLBACK, f"At the bounds of [certify]: {text}", name, spec.place("certify"))
                )
        lifted: tuple[str, ...] = ()
        if spec.code and spec.proof.all_sizes:
            lifted = lifted_bounds(subject, spec.proof.kept)
        found += design_of(subject, outcome.explored.stopped, lifted).found
    if spec.code:
        for at, text, is_ambiguity in spec.window().protocol()._cautions:  # `window` makes every bound finite
            if is_ambiguity:
                found.append(Caveat(CaveatKind.AMBIGUOUS, text, at.portable, at))
    if outcome.explored.complete:
        found += [Caveat(CaveatKind.RESTRICTED, "", name) for name in traits.restricted_actions()]
    return replace(outcome, _found=Findings(tuple(dict.fromkeys(found))))


def unused_by(spec: Spec) -> list[Finding]:
    """The notices of a spec that is alone in its gate."""
    parts = list(_parts(spec))
    return list(dict.fromkeys(notice for notice, _ in parts if (notice, True) not in parts))


def without_used(results: Sequence[SpecResult], specs: Iterable[Spec | None]) -> tuple[SpecResult, ...]:
    """Without those of these notices that one of the specs refutes."""
    noticed = {_key(each) for one in results for each in one.notices if each.kind in _KINDS}
    used: set[object] = set()
    for spec in specs:
        if spec and noticed - used:  # looking may stage it
            used |= {_key(notice) for notice, is_used in _parts(spec) if is_used}
    return tuple(replace(one, notices=tuple(each for each in one.notices if _key(each) not in used)) for one in results)


def _key(notice: Finding) -> object:
    return notice.kind, notice.name, notice.place and (os.path.realpath(notice.place.file), notice.place.line)


def _is_shipped(path: Path) -> bool:
    return path.parent.resolve().is_relative_to(specs_folder())


def _parts(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """For each part of its code, the notice and whether the spec uses it."""
    if all(map(_is_shipped, spec.code)):
        return
    with suppress(TidegaugeError):  # which the spec's own check reports
        known = spec.vocabulary()
        for name, each in known.predicates.items():
            if each.place and not each.place.is_ours and not _is_shipped(Path(each.place.file)):
                key = "invariants"
                if name in known.witnesses:
                    key = "reachable"
                elif name in known.progress:
                    key = "progress"
                text = f"{name} is not checked, because no spec selects it. List it under {key}."
                is_selected = name in (*spec.invariants, *spec.reachable, *spec.document.data.get(key, ()))
                yield Finding(About.SPEC, name, Kind.UNSELECTED, text, each.place), is_selected
        for sized in (spec, spec.at_proof_bounds()) if spec.proof else (spec,):
            for (hook, place), runs in traits_of(sized.protocol_source).handlers().items():
                text = f"The handler of {hook} never runs, because no spec has that event."
                text += " Add a spec whose features and bounds allow it, or remove the handler."
                yield Finding(About.SPEC, hook, Kind.UNHANDLED, text, place), runs
        for name, text, where, is_used in traits_of(spec.protocol_source).offers():
            if not _is_shipped(Path(where.file)):
                yield Finding(About.SPEC, name, Kind.UNUSED, text, where), is_used
        with sized_for_proofs(), prints_aside():
            variables = [*_variables(spec.window())]
        yield from variables
    for path in (each for each in spec.code if not _is_shipped(each)):
        with suppress(SyntaxError, ValueError):
            for lost, kind, why in _lost(ast.parse(source_text(path))):
                text = f"{lost.name} is not checked: {why}."
                place = SourceLocation(str(path), lost.lineno)
                yield Finding(About.SPEC, f"def {lost.name}", kind, text, place), False


def _variables(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """For each new variable that a step reads and `initial` does not assign, the notice and whether it can change."""
    if (plain := traits_of(spec.protocol_source).without_code(spec.document)) is None:
        return
    design = spec.protocol_source.protocol()
    shipped = {cell.path._variable for cell in plain.protocol().cells}
    steps = [step for step in design.steps if step.action not in spec.never_enabled]
    for name in dict.fromkeys(cell.path._variable for cell in design.cells if cell.path._variable not in shipped):
        start = {e.number: ex.constant(e.domain.low, e.domain.sort) for e in design.cells if e.path._variable == name}
        uses = (e for s in steps for e in (s.enabled, *(each.value for each in s.updates if each.cell not in start)))
        if not start.keys() & design._initialised and any(
            e.op is ex.Op.READ and e.value in start for e in ex.walk(uses)
        ):
            sets = ((step, each) for step in steps for each in step.updates if each.cell in start)
            changes = (ex.conjunction((s.enabled, ex.negate(ex.equal(e.value, start[e.cell])))) for s, e in sets)
            text = f"{name} is read, but no step changes it. Change it, or assign it in the initial state."
            notice = Finding(About.SPEC, name, Kind.UNEXERCISED, text, SourceLocation(str(spec.code[0]), 0))
            yield notice, substituted(ex.disjunction(changes), start) is not ex.FALSE


def _lost(tree: ast.Module) -> Iterator[tuple[ast.FunctionDef, Kind, str]]:
    """Functions that nothing can call, each with the reason. Two of one name both count only if each is put to use."""
    for scope in (each for each in ast.walk(tree) if isinstance(each, ast.Module | ast.FunctionDef)):
        parts = ((*each.body, *each.orelse) if isinstance(each, ast.If) else (each,) for each in scope.body)
        functions = [each for part in parts for each in part if isinstance(each, ast.FunctionDef)]
        late = {node for each in functions for part in each.body for node in ast.walk(part)}
        reads = [node for node in ast.walk(scope) if isinstance(node, ast.Name)]
        is_inner = scope is not tree
        for one in (e for e in functions if e.name != "_" and "overload" not in map(ast.unparse, e.decorator_list)):
            uses = {each for each in reads if each.id == one.name}
            again = next(
                (e for e in functions if e.name == one.name and e.lineno > one.lineno and e in scope.body), None
            )
            early = {each for each in uses - late if again and one.lineno < each.lineno <= again.lineno}
            if again and (not early or (is_inner and early == uses)):
                dropped, other = (again, one) if early else (one, again)
                yield dropped, Kind.MISNAMED, f"line {other.lineno} defines it too. Merge the two, or rename one"
            elif not (uses or one.decorator_list) and isinstance(scope, ast.FunctionDef):
                yield one, Kind.UNUSED, f"{scope.name} neither uses nor returns it"

"""Finds parts of users' code that no check covers, for the gate (the CI check in `gate.py`).

Examples are an invariant that no spec selects, a handler that never runs, and a function that is defined twice. Specs
often share a file, so `unused_by` first gives each spec its notices, and `without_used` then removes the notices about
code that another spec uses.
"""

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
from tidegauge.model.language._internal.step_invariants import substitute_cells

_UNUSED_CODE_KINDS = (Kind.UNHANDLED, Kind.UNSELECTED, Kind.UNUSED, Kind.UNEXERCISED)


def inspected(spec: Spec, outcome: Outcome) -> Outcome:
    """Add the findings that only a gate asks for: ambiguous code, blocked actions, and those of `[certify]`."""
    # The traits answer questions that depend on the kind of model.
    traits = traits_of(spec.protocol_source)
    findings = [*outcome._spec_findings(spec).found]
    if spec.proof:
        proof_spec = spec.at_proof_bounds()
        # A fallback merges steps of Kafka without being asked to. Report those that only the proof's bounds cause.
        for name, text in traits_of(proof_spec.protocol_source).fallback_warnings().items():
            if name not in traits.fallback():
                findings.append(
                    Caveat(CaveatKind.FALLBACK, f"At the bounds of [certify]: {text}", name, spec.place("certify"))
                )
        symbolic_bounds: tuple[str, ...] = ()
        if spec.code and spec.proof.all_sizes:
            symbolic_bounds = lifted_bounds(proof_spec, spec.proof.kept)
        findings += design_of(proof_spec, outcome.explored.stopped, symbolic_bounds).found
    if spec.code:
        for place, text, is_ambiguity in spec.window().protocol()._cautions:  # `window` makes every bound finite
            if is_ambiguity:
                findings.append(Caveat(CaveatKind.AMBIGUOUS, text, place.portable, place))
    if outcome.explored.complete:
        findings += [Caveat(CaveatKind.RESTRICTED, "", name) for name in traits.restricted_actions()]
    return replace(outcome, _found=Findings(tuple(dict.fromkeys(findings))))


def unused_by(spec: Spec) -> list[Finding]:
    """Return a notice for each part of the spec's code that this spec does not use."""
    parts = list(_list_code_parts(spec))
    return list(dict.fromkeys(notice for notice, _ in parts if (notice, True) not in parts))


def without_used(results: Sequence[SpecResult], specs: Iterable[Spec | None]) -> tuple[SpecResult, ...]:
    """Remove the notices about code that any of the specs uses."""
    reported_keys = {
        _identify_notice(notice)
        for spec_result in results
        for notice in spec_result.notices
        if notice.kind in _UNUSED_CODE_KINDS
    }
    used_keys: set[object] = set()
    for spec in specs:
        if spec and reported_keys - used_keys:  # only while needed, since this may have to build the protocol
            used_keys |= {_identify_notice(notice) for notice, is_used in _list_code_parts(spec) if is_used}
    return tuple(
        replace(
            spec_result,
            notices=tuple(notice for notice in spec_result.notices if _identify_notice(notice) not in used_keys),
        )
        for spec_result in results
    )


def _identify_notice(notice: Finding) -> object:
    return notice.kind, notice.name, notice.place and (os.path.realpath(notice.place.file), notice.place.line)


def _is_shipped(path: Path) -> bool:
    return path.parent.resolve().is_relative_to(specs_folder())


def _list_code_parts(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """For each part of its code, the notice and whether the spec uses it."""
    if all(map(_is_shipped, spec.code)):
        return
    with suppress(TidegaugeError):  # which the spec's own check reports
        vocabulary = spec.vocabulary()
        for name, predicate in vocabulary.predicates.items():
            if predicate.place and not predicate.place.is_ours and not _is_shipped(Path(predicate.place.file)):
                key = "invariants"
                if name in vocabulary.witnesses:
                    key = "reachable"
                elif name in vocabulary.progress:
                    key = "progress"
                text = f"{name} is not checked, because no spec selects it. List it under {key}."
                is_selected = name in (*spec.invariants, *spec.reachable, *spec.document.data.get(key, ()))
                yield Finding(About.SPEC, name, Kind.UNSELECTED, text, predicate.place), is_selected
        for sized_spec in (spec, spec.at_proof_bounds()) if spec.proof else (spec,):
            for (hook, place), runs in traits_of(sized_spec.protocol_source).handlers().items():
                text = f"The handler of {hook} never runs, because no spec has that event."
                text += " Add a spec whose features and bounds allow it, or remove the handler."
                yield Finding(About.SPEC, hook, Kind.UNHANDLED, text, place), runs
        for name, text, where, is_used in traits_of(spec.protocol_source).custom_definitions():
            if not _is_shipped(Path(where.file)):
                yield Finding(About.SPEC, name, Kind.UNUSED, text, where), is_used
        with sized_for_proofs(), prints_aside():
            variables = [*_list_added_variables(spec.window())]
        yield from variables
    for path in (file for file in spec.code if not _is_shipped(file)):
        with suppress(SyntaxError, ValueError):
            for function, kind, why in _find_uncallable_functions(ast.parse(source_text(path))):
                text = f"{function.name} is not checked: {why}."
                place = SourceLocation(str(path), function.lineno)
                yield Finding(About.SPEC, f"def {function.name}", kind, text, place), False


def _list_added_variables(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """For each new variable that a step reads and `initial` does not assign, the notice and whether it can change."""
    if (shipped_source := traits_of(spec.protocol_source).without_code(spec.document)) is None:
        return
    design = spec.protocol_source.protocol()
    shipped_variables = {cell.path._variable for cell in shipped_source.protocol().cells}
    steps = [step for step in design.steps if step.action not in spec.never_enabled]
    for name in dict.fromkeys(
        cell.path._variable for cell in design.cells if cell.path._variable not in shipped_variables
    ):
        # A cell is one scalar of the state. Unless it is initialised, it starts at the lowest value of its domain.
        default_values = {
            cell.number: ex.constant(cell.domain.low, cell.domain.sort)
            for cell in design.cells
            if cell.path._variable == name
        }
        uses = (
            expr
            for step in steps
            for expr in (step.enabled, *(update.value for update in step.updates if update.cell not in default_values))
        )
        if not default_values.keys() & design._initialised and any(
            node.op is ex.Op.READ and node.value in default_values for node in ex.walk(uses)
        ):
            assignments = ((step, update) for step in steps for update in step.updates if update.cell in default_values)
            changes = (
                ex.conjunction((step.enabled, ex.negate(ex.equal(update.value, default_values[update.cell]))))
                for step, update in assignments
            )
            text = f"{name} is read, but no step changes it. Change it, or assign it in the initial state."
            notice = Finding(About.SPEC, name, Kind.UNEXERCISED, text, SourceLocation(str(spec.code[0]), 0))
            # If no step can change the variable while it has its default value, it keeps that value forever.
            yield notice, substitute_cells(ex.disjunction(changes), default_values) is not ex.FALSE


def _find_uncallable_functions(tree: ast.Module) -> Iterator[tuple[ast.FunctionDef, Kind, str]]:
    """Yield the functions that nothing can call, each with the reason. A name may be defined twice only if both
    definitions are used, so the first needs an early use, before the second replaces it.
    """
    for scope in (node for node in ast.walk(tree) if isinstance(node, ast.Module | ast.FunctionDef)):
        parts = ((*node.body, *node.orelse) if isinstance(node, ast.If) else (node,) for node in scope.body)
        functions = [node for part in parts for node in part if isinstance(node, ast.FunctionDef)]
        nodes_in_bodies = {node for function in functions for part in function.body for node in ast.walk(part)}
        reads = [node for node in ast.walk(scope) if isinstance(node, ast.Name)]
        is_inner = scope is not tree
        for function in (
            candidate
            for candidate in functions
            if candidate.name != "_" and "overload" not in map(ast.unparse, candidate.decorator_list)
        ):
            uses = {read for read in reads if read.id == function.name}
            redefinition = next(
                (
                    candidate
                    for candidate in functions
                    if candidate.name == function.name
                    and candidate.lineno > function.lineno
                    and candidate in scope.body
                ),
                None,
            )
            early_uses = {
                use
                for use in uses - nodes_in_bodies
                if redefinition and function.lineno < use.lineno <= redefinition.lineno
            }
            if redefinition and (not early_uses or (is_inner and early_uses == uses)):
                dropped, other = (redefinition, function) if early_uses else (function, redefinition)
                yield dropped, Kind.MISNAMED, f"line {other.lineno} defines it too. Merge the two, or rename one"
            elif not (uses or function.decorator_list) and isinstance(scope, ast.FunctionDef):
                yield function, Kind.UNUSED, f"{scope.name} neither uses nor returns it"

"""Warns about parts of a user's code that no check covers, for `tidegauge gate` and the pytest plugin.

Say that a user writes an invariant `NoGaps`, but lists it in no spec. Every check passes, so the gate adds the notice
"NoGaps is not checked, because no spec selects it". It does likewise for an event handler that never runs, a variable
that never changes, and a function that is defined twice.

Specs often share a file. So `unused_by` first gives each spec its notices, and `without_used` then removes those about
code that another spec uses.
"""

from __future__ import annotations

import ast
import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from operator import itemgetter
from pathlib import Path

from tidegauge.checker.base.shipped_files import specs_folder
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import CALLS
from tidegauge.model.language.staging.step_invariants import substitute_cells
from tidegauge.model.sources import source_text

_UNUSED_CODE_KINDS = (FindingKind.UNHANDLED, FindingKind.UNSELECTED, FindingKind.UNUSED, FindingKind.NEVER_CHANGED)


def unused_by(spec: Spec) -> list[Finding]:
    """Return a notice for each part of the spec's code that this spec does not use."""
    parts = list(_list_code_parts(spec))
    # A part can be listed twice, at the spec's bounds and at the proof's. One use is enough.
    return list(dict.fromkeys(notice for notice, _ in parts if (notice, True) not in parts))


def without_used(results: Sequence[Result], specs: Iterable[Spec | None]) -> list[Result]:
    """Remove the notices about code that any of the specs uses."""
    findings = (finding for result in results for finding in result.judgements)
    reported_keys = {_identify_notice(finding) for finding in findings if finding.kind in _UNUSED_CODE_KINDS}
    used_keys: set[object] = set()
    for spec in specs:
        if spec and reported_keys - used_keys:  # only while needed, since this may have to build the protocol
            used_keys |= {_identify_notice(notice) for notice, is_used in _list_code_parts(spec) if is_used}
    return [result.omit_judgements(lambda finding: _identify_notice(finding) in used_keys) for result in results]


def _identify_notice(notice: Finding) -> object:
    return notice.kind, notice.name, notice.place and (os.path.realpath(notice.place.file), notice.place.line)


def _is_shipped(path: Path) -> bool:
    return path.parent.resolve().is_relative_to(specs_folder())


def _list_code_parts(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """Yield for each part of the user's code the notice to show if it is unused, and whether this spec uses it."""
    if all(map(_is_shipped, spec.code)):
        return
    with suppress(TidegaugeError):  # which the spec's own check reports
        # A property that the user wrote is used if the spec lists it under the TOML key for its kind.
        vocabulary = spec.vocabulary()
        for name, predicate in vocabulary.predicates.items():
            if predicate.place and not predicate.place.is_ours and not _is_shipped(Path(predicate.place.file)):
                key = "invariants"
                if name in vocabulary.witnesses:
                    key = "reachable"
                elif name in vocabulary.progress:
                    key = "progress"
                text = f"{name} is not checked, because no spec selects it. List it under {key}."
                # Look in the file (`document`) too, since this run may select fewer properties than it lists.
                is_selected = name in (*spec.invariants, *spec.reachable, *spec.document.data.get(key, ()))
                yield Finding(FindingKind.UNSELECTED, text, name, predicate.place), is_selected
        # A handler is used if the model has its event, at either set of bounds.
        for sized_spec in (spec, spec.at_proof_bounds()) if spec.proof else (spec,):
            for finding, is_used in traits_of(sized_spec.protocol_source).list_code_uses():
                if finding.kind is FindingKind.UNHANDLED or not _is_shipped(Path(finding.place.file)):
                    yield finding, is_used
        # This builds the model, so allow large states, and send the code's own prints to standard error.
        with sized_for_proofs(), prints_aside():
            variables = [*_list_added_variables(spec.window())]
            if spec._is_machine and not all(can_change for _, can_change in variables):
                with suppress(TidegaugeError):
                    variables += _list_rarely_changed_variables(spec.window())
        yield from variables
    for path in (file for file in spec.code if not _is_shipped(file)):
        with suppress(SyntaxError, ValueError):
            for function, kind, why in _find_uncallable_functions(ast.parse(source_text(path))):
                text = f"{function.name} is not checked: {why}."
                place = SourceLocation(str(path), function.lineno)
                yield Finding(kind, text, f"def {function.name}", place), False


def _list_rarely_changed_variables(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """Yield a machine's variables that change only while a request is in flight, or only beyond a large number."""
    undone_bounds = {undoing.bound: 1 for undoing in get_edits(spec).list_undoings()}
    yield from filter(itemgetter(1), _list_added_variables(spec._resized(undone_bounds)))
    larger_spec = raise_bounds_above_constants(spec, lifted_bounds(spec, fixed_fault_counts(spec)))
    yield from filter(itemgetter(1), _list_added_variables(larger_spec))


def _list_added_variables(spec: Spec) -> Iterator[tuple[Finding, bool]]:
    """Find the user's variables that are read but never initialised. Yield a notice, and whether each can change."""
    # The user's variables are those that the same model lacks without the user's code.
    if (shipped_source := traits_of(spec.protocol_source).without_code(spec.document)) is None:
        return
    design = spec.protocol_source.protocol()
    shipped_variables = {cell.path._variable for cell in shipped_source.protocol().cells}
    steps = [step for step in design.steps if step.action not in spec.never_enabled]
    added_cells = [cell for cell in design.cells if cell.path._variable not in shipped_variables]
    if any(action._origin for action in design.actions):  # an argument may well be the same in every call
        added_cells = [cell for cell in added_cells if cell.path.names[0] != CALLS]
    for name in dict.fromkeys(cell.path._variable for cell in added_cells):
        # A cell is one scalar of the state. Unless it is initialised, it starts at the lowest value of its domain.
        default_values = {
            cell.number: ex.constant(cell.domain.low, cell.domain.sort)
            for cell in design.cells
            if cell.path._variable == name
        }
        # A read counts if it is in a step's guard, or in a value that is assigned to another variable.
        uses: list[ex.Expr] = []
        for step in steps:
            uses += [step.enabled, *(update.value for update in step.updates if update.cell not in default_values)]
        read_cells = (node.value for node in ex.walk(uses) if node.op is ex.Op.READ)
        is_uninitialised = not default_values.keys() & design._initialised
        if is_uninitialised and any(cell in default_values for cell in read_cells):
            assignments = ((step, update) for step in steps for update in step.updates if update.cell in default_values)
            # For each assignment, the condition "its step is enabled, and it assigns something other than the default".
            changes = (
                ex.conjunction((step.enabled, ex.negate(ex.equal(update.value, default_values[update.cell]))))
                for step, update in assignments
            )
            # If all those are false while the variable has its default value, it keeps that value forever.
            can_change = substitute_cells(ex.disjunction(changes), default_values) is not ex.FALSE
            text = f"{name} is read, but no step changes it. Change it, or assign it in the initial state."
            yield Finding(FindingKind.NEVER_CHANGED, text, name, SourceLocation(str(spec.code[0]), 0)), can_change


def _find_uncallable_functions(tree: ast.Module) -> Iterator[tuple[ast.FunctionDef, FindingKind, str]]:
    """Yield the functions that nothing can call, each with the kind of notice and the reason.

    Such a function is either nested and never mentioned, or one of two with the same name. Reusing a name is fine if
    both definitions are used, as in `def f…; add(f); def f…; add(f)`.
    """
    for scope in (node for node in ast.walk(tree) if isinstance(node, ast.Module | ast.FunctionDef)):
        # Collect the scope's functions, including those directly under an `if` or its `else`.
        parts = ((*node.body, *node.orelse) if isinstance(node, ast.If) else (node,) for node in scope.body)
        functions = [node for part in parts for node in part if isinstance(node, ast.FunctionDef)]
        nodes_in_bodies = {node for function in functions for part in function.body for node in ast.walk(part)}
        reads = [node for node in ast.walk(scope) if isinstance(node, ast.Name)]
        is_inner = scope is not tree
        for function in functions:
            is_meant_to_repeat = function.name == "_" or "overload" in map(ast.unparse, function.decorator_list)
            if is_meant_to_repeat:
                continue
            uses = {read for read in reads if read.id == function.name}
            redefinition = _find_redefinition(function, scope.body)
            # Find the uses between the two definitions. One in a function's body does not count, as it may run later.
            early_uses = {
                use
                for use in uses - nodes_in_bodies
                if redefinition and function.lineno < use.lineno <= redefinition.lineno
            }
            # Without such a use, the first definition is lost. If a nested function has no other uses, the second is.
            if redefinition and (not early_uses or (is_inner and early_uses == uses)):
                dropped, other = (redefinition, function) if early_uses else (function, redefinition)
                yield dropped, FindingKind.MISNAMED, f"line {other.lineno} defines it too. Merge the two, or rename one"
            elif not (uses or function.decorator_list) and isinstance(scope, ast.FunctionDef):
                yield function, FindingKind.UNUSED, f"{scope.name} neither uses nor returns it"


def _find_redefinition(function: ast.FunctionDef, statements: Sequence[ast.stmt]) -> ast.FunctionDef | None:
    """Return the next definition of the same name. One under an `if` does not count, since it may not run."""
    for node in statements:
        if isinstance(node, ast.FunctionDef) and node.name == function.name and node.lineno > function.lineno:
            return node
    return None

"""Custom code that no spec of a gate uses. Specs often share a file, and each uses a part of it."""

from __future__ import annotations

import ast
import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.shipped import specs_folder
from tidegauge.checker.suite._internal.judgement import About, Finding, Kind, SpecResult
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.text_files import read_text

_KINDS = (Kind.UNHANDLED, Kind.UNSELECTED, Kind.UNUSED)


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
                key = "reachable" if name in known.witnesses else "progress" if name in known.progress else "invariants"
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
    for path in (each for each in spec.code if not _is_shipped(each)):
        with suppress(TidegaugeError, SyntaxError):
            for lost, why in _lost(ast.parse(read_text(path, fallback="latin-1"))):
                text, place = f"{lost.name} is not checked: {why}.", SourceLocation(str(path), lost.lineno)
                yield Finding(About.SPEC, f"def {lost.name}", Kind.UNUSED, text, place), False


def _lost(tree: ast.Module) -> Iterator[tuple[ast.FunctionDef, str]]:
    """Functions that nothing can call, each with the reason. A decorator may have kept one."""
    for scope in (each for each in ast.walk(tree) if isinstance(each, ast.Module | ast.FunctionDef)):
        functions = [each for each in scope.body if isinstance(each, ast.FunctionDef)]
        reads = [each for each in ast.walk(scope) if isinstance(each, ast.Name)]
        for one in (each for each in functions if not each.decorator_list):
            lines = [each.lineno for each in reads if each.id == one.name]
            again = next((each for each in functions if each.name == one.name and each.lineno > one.lineno), None)
            if again and all(line > again.lineno for line in lines):
                yield one, f"line {again.lineno} defines it again. Merge the two, or rename one"
            elif not lines and isinstance(scope, ast.FunctionDef):
                yield one, f"{scope.name} neither uses nor returns it"

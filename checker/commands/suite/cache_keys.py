"""The keys under which `check`, `gate`, `overview` and `assess` store their results. This code is trusted.

`answer_key` covers the spec, the options and all source files, and needs no staging. `exact_key` covers the staged
protocol in place of the model's source, and so survives an edit that changes no formula. Throughout, a key of None
means "do not cache", `spec.code` lists the user's Python files, and `symmetry` is any text that describes how the check
is run.
"""

from __future__ import annotations

import json
from dataclasses import fields
from functools import cache
from typing import Final

from tidegauge.checker.base.cache import engine_hash, has_source_changed, key_of, source_hash, version_of
from tidegauge.checker.base.shipped_files import (
    MACHINE_RUNS,
    list_counterexamples,
)
from tidegauge.checker.commands.suite.layout import read_layout
from tidegauge.checker.core.prove.reductions.stage import declarations_key
from tidegauge.checker.core.result.exercise import with_situations
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.sources import read_once

#: Options that decide only whether there is a result, and how soon. Any other, also a new one, is part of a key.
_RESOURCE_OPTIONS: Final = (
    "cache",
    "deadline",
    "time_limit",
    "memory_limit",
    "processes",
    "workers",
    "_processes_for_parts",
)
_LIBRARIES: Final = ("llvmlite", "numpy", "python-sat", "scipy", "z3-solver")


def identity(spec: Spec) -> str:
    """Describe as text what the spec asks to check. The expected verdicts are left out, since they change no result."""
    parts = [spec.name, spec.model_document(), spec.all_bounds(), spec.unbounded]
    # An expectation may list the steps of a run to replay. That does affect the result, so it joins the key.
    # Such runs take the place of the search.
    if runs := [expectation._run for expectation in spec.expect.values() if expectation._run]:
        parts += [*runs, spec.never_enabled, spec.document.data.get("method", "")]
    if spec._declared_shortcuts:
        parts.append(spec._declared_shortcuts)
    return json.dumps([*parts, spec.invariants, spec.reachable, spec.exact_counts, spec.method], sort_keys=True)


def cheap_key(spec: Spec, symmetry: str) -> str | None:
    """The key of everything that the staged protocol depends on; none if a file of it cannot be read."""
    try:
        layout = read_layout(spec)
        code = layout.syntax if layout else [read_once(path).hex() for path in spec.code]
    except OSError:
        return None
    return key_of(source_hash(), _list_library_versions(), identity(spec), symmetry, *code)


def content_of(protocol: Protocol) -> str:
    """Hash all that a search reads from a protocol.

    Beyond the formulas, that is the declared shortcuts for the search (`declarations_key`), and the inputs of two
    warnings: which actions ought to be able to run, and which situations, such as a failover, put each invariant to the
    test.
    """
    possible_actions = [action.name for action in protocol.actions if action.possible]
    # This adds a witness, a condition to reach, for each situation. The hash then covers those conditions too.
    instrumented_protocol = with_situations(protocol)
    names = {witness.expr: witness.name for witness in instrumented_protocol.witnesses}
    situations = [
        f"{invariant.name} {situation.bound} {situation.summary} {names.get(situation.expr, situation.expr.value)}"
        for invariant in protocol.invariants
        for situation in invariant.situations
    ]
    return key_of(instrumented_protocol.content_hash, declarations_key(protocol), *possible_actions, *situations)


def exact_key(spec: Spec, symmetry: str, content: str) -> str:
    """The key of everything that the result depends on; `content` is that of `content_of`."""
    return key_of(engine_hash(), _list_library_versions(), identity(spec), symmetry, content)


@cache
def _list_library_versions() -> str:
    return " ".join(version_of(library) for library in _LIBRARIES)


def is_upgraded() -> bool:
    """Whether tidegauge or a solver is no longer what the keys of this process say. The first call fixes those keys."""
    installed_versions = " ".join(map(version_of.__wrapped__, _LIBRARIES))
    return has_source_changed() or installed_versions != _list_library_versions()


def answer_key(spec: Spec, options: Options, *more: str, _with_code: bool = False) -> str | None:
    """Return the key for a check in which the checker chooses its own methods. `more` has the caller's further inputs.

    A user's code may read files that the key misses, so such a spec gets None unless the caller sets `_with_code`.
    """
    option_values = [
        getattr(options, option.name) for option in fields(options) if option.name not in _RESOURCE_OPTIONS
    ]
    # The choice of methods depends on what the spec expects, and on the shipped counterexamples that may be replayed.
    method_inputs = [spec.expect, spec.never_enabled, spec.counts is None, _hash_shipped_traces()]
    return None if spec.code and not _with_code else cheap_key(spec, repr([option_values, method_inputs, more]))


@cache
def _hash_shipped_traces() -> str:
    return key_of(*(path.name + path.read_bytes().hex() for path in (MACHINE_RUNS, *list_counterexamples())))

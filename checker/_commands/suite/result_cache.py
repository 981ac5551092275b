"""Results kept between runs, for `gate`, `overview` and `assess`: what did not change need not be checked again.

The *cheap* key is made of everything that a result could depend on: the spec, its code, and every source of tidegauge.
The *exact* one, for complete searches, has the content hash of the staged protocol and the engine's sources, without
the Kafka protocol's: after an edit, only the specs whose protocol it changes are searched again.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field, fields, replace
from functools import cache
from typing import Any, Final

from tidegauge.checker._base.cache import Cache, engine_hash, key_of, source_hash, version_of
from tidegauge.checker._core.prove.reductions.stage import declarations_key
from tidegauge.checker._core.results.exercise import with_situations
from tidegauge.checker._core.results.outcome import Explored, Outcome
from tidegauge.checker._decide import store as _store
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.model._sources import read_once
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.protocol import Protocol

#: Options that decide only whether there is a result, and how soon. Any other, also a new one, is part of a key.
_RESOURCES: Final = ("cache", "deadline", "time_limit", "memory_limit", "processes", "workers")
_LIBRARIES: Final = ("llvmlite", "numpy", "python-sat", "scipy", "z3-solver")


@dataclass(frozen=True, slots=True)
class Result:
    """What a check found, as plain data: an outcome without traces, and the texts of the traces by invariant.
    `unreduced` is what a second search without symmetry walked, if there was one."""

    outcome: Outcome
    traces: Mapping[str, str] = field(default_factory=dict)
    unreduced: Explored | None = None

    @property
    def is_complete(self) -> bool:
        second = self.unreduced is None or self.unreduced.complete
        return self.outcome.explored.complete and second and not self.outcome.reservations


def identity(spec: Spec) -> str:
    """What is checked, as text: names and numbers, whatever file they come from. Expectations are no part of it."""
    what = [spec.name, spec.model_document(), spec.all_bounds(), spec.unbounded]
    if runs := [each._run for each in spec.expect.values() if each._run]:  # which take the place of the search
        what += [*runs, spec.never_enabled, spec.document.data.get("method", "")]
    return json.dumps([*what, spec.invariants, spec.reachable, spec.exact_counts, spec.method], sort_keys=True)


def cheap_key(spec: Spec, symmetry: str) -> str | None:
    """The key of everything that the staged protocol depends on; none if a file of it cannot be read."""
    try:
        code = [read_once(path).hex() for path in spec.code]
    except OSError:
        return None
    return key_of(source_hash(), _versions(), identity(spec), symmetry, *code)


def content_of(protocol: Protocol) -> str:
    """What the result depends on of a staged protocol: what it means, and which of its actions are possible at these
    bounds, as only those are found to be idle."""
    possible = [action.name for action in protocol.actions if action.possible]
    watched = with_situations(protocol)
    names = {witness.expr: witness.name for witness in watched.witnesses}
    situations = [
        f"{invariant.name} {each.bound} {each.summary} {names.get(each.expr, each.expr.value)}"
        for invariant in protocol.invariants
        for each in invariant.situations
    ]
    return key_of(watched.content_hash, declarations_key(protocol), *possible, *situations)


def exact_key(spec: Spec, symmetry: str, content: str) -> str:
    """The key of everything that the result depends on; `content` is that of `content_of`."""
    return key_of(engine_hash(), _versions(), identity(spec), symmetry, content)


@cache
def _versions() -> str:
    return " ".join(version_of(library) for library in _LIBRARIES)


def known(spec: Spec, symmetry: str, store: Cache) -> Result | None:
    """The result of an earlier run, if nothing at all has changed since. Stages nothing."""
    key = None if spec.code else cheap_key(spec, symmetry)
    staged = _store.recall(store, key, str)
    return None if staged is None else load(exact_key(spec, symmetry, staged), store)


def keep_content(key: str, content: str, store: Cache) -> None:
    """Remember which protocol the cheap key leads to."""
    remember(key, content, store)


def load(key: str, store: Cache) -> Result | None:
    """The result under an exact key."""
    return _store.recall(store, key, Result)


def keep(key: str, result: Result, store: Cache) -> None:
    """Keep a result that is complete, and about the bounds that the key has. Recovery needs larger ones. Learned lemmas
    are always proved again."""
    if any(each.name == RECOVERABILITY for each in result.outcome.invariants):
        return
    if result.is_complete and result.outcome._spec is None and not result.outcome._account.learned:
        remember(key, replace(result, outcome=replace(result.outcome.without_traces(), phases={}, _found=None)), store)


def answer_key(spec: Spec, options: Options, *more: str, _with_code: bool = False) -> str | None:
    """The cheap key, with the options and all else that steers `auto`. None for a spec with custom code."""
    chosen = [getattr(options, each.name) for each in fields(options) if each.name not in _RESOURCES]
    steering = [spec.expect, spec.never_enabled, spec.counts is None, _stored_traces()]
    return None if spec.code and not _with_code else cheap_key(spec, repr([chosen, steering, more]))


@cache
def _stored_traces() -> str:
    return key_of(*(path.name + path.read_bytes().hex() for path in sorted(counterexamples_folder().glob("*.json"))))


def recall(key: str | None, store: Cache) -> Any:
    """What `remember` kept, or none."""
    return _store.recall(store, key, object)


def remember(key: str | None, answer: object, store: Cache) -> None:
    _store.remember(store, key, answer)

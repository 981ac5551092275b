"""The source of a spec with `protocol = "machine.py"`, which names a file and no function."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._kafka.machine.lines import FUNCTION, Lines
from tidegauge.checker._kafka.machine.original import (
    POLICY,
    Pair,
    definition_of,
    full_model,
    run_original,
    truncates_on_fetch,
)
from tidegauge.checker._kafka.machine.staging import in_part
from tidegauge.checker._kafka.machine.stamps import STAMPED, UNSTAMPED
from tidegauge.checker._kafka.machine.variant import as_variant, with_claims
from tidegauge.checker._kafka.machine.world import with_losses
from tidegauge.checker._kafka.spec.vocabulary import HELPERS
from tidegauge.checker.spec.protocol_source import option_of, prints_aside
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource, called
from tidegauge.model.errors import ModelError, SourceLocation, UsageError
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._extension.loader import load_policy
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.user_code import definition

BOUNDS: Final = {"replicas": 3, "log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2, "min_insync": 2}


@dataclass(frozen=True)
class MachineSource(UserSource):
    """With `is_original`, it stands for the machine that its file is a copy of. With `is_bare`, it has
    only invariants, lemmas and steps, and perhaps `only` those of some actions. With `is_crowd`, the cluster is unknown
    in its symbolic form. The network also loses the kinds of message in `losing`."""

    _is_machine = True
    is_original: bool = False
    is_bare: bool = False
    losing: tuple[str, ...] = ()
    only: frozenset[str] | None = None
    is_crowd: bool = False

    @property
    def size(self) -> dict[str, int]:
        """Without the bounds that the copy adds."""
        return {name: value for name, value in self.sizes if name in BOUNDS}

    def pair(self) -> Pair:
        return self._parts()[0]

    def lines(self) -> Lines:
        return _lines(UserSource(self.name, self.path, self.function), self._definition())

    @prints_aside()
    def as_written(self) -> Protocol:
        full_model(self.lines().original, Bounds(**self.size))._require_size()
        if self.only is not None:
            return in_part(partial(self.called, {}), self.only)
        copy = self._called_with(self._policy())
        is_users = self.lines().involves_edit  # the original's own thresholds are not reported
        margins = {owner: {at: sites[at] for at in sites if is_users(at[1])} for owner, sites in copy._margins.items()}
        return replace(with_losses(copy, self.losing) if self.losing else copy, _margins=margins)

    def called(self, bounds: Mapping[str, Any]) -> Any:
        if self.is_original:
            on_fetch = truncates_on_fetch(self.pair().copy.action_named)
            return run_original(self.lines().original, on_fetch, {**self.size, **bounds})
        return called(self.path, self._definition(), {**self.bounds(), **bounds, **self._policy()})

    def _policy(self) -> dict[str, Any]:
        is_needed = _defaults(self._definition()).get("policy") is inspect.Parameter.empty
        return {"policy": load_policy(POLICY)} if is_needed else {}

    def protocol(self) -> Protocol:
        if self.is_bare:
            return with_claims(self.as_written(), self.lines().original, Bounds(**self.size))
        pair, variant = self._parts()
        return replace(pair.original, _on_request=variant._on_request) if self.is_original else self._checked(variant)

    def names(self) -> dict[str, Any]:
        return {**HELPERS, **super().names()}

    def with_bounds(self, changes: Mapping[str, int], owner: str) -> UserSource:
        Bounds(**{name: value for name, value in changes.items() if name in BOUNDS})  # refuses 0 replicas
        if EXTRA_PER_PAIR in changes and EXTRA_PER_PAIR not in self.bounds():
            return replace(self, sizes=(*self.sizes, (EXTRA_PER_PAIR, 0))).with_bounds(changes, owner)
        return super().with_bounds(changes, owner)

    def _parts(self) -> tuple[Pair, Protocol]:
        return _staged(replace(self, is_original=False, is_crowd=False), self._definition())


@lru_cache(maxsize=8)
def _staged(source: MachineSource, function: Callable[..., Any]) -> tuple[Pair, Protocol]:
    """An edit of the file gives another `function`."""
    pair = Pair(source.as_written(), source.lines().original, source.size, definition(function))
    return pair, as_variant(pair, definition(function), source.lines())


@lru_cache(maxsize=2)
def _lines(source: UserSource, _function: Callable[..., Any]) -> Lines:
    return Lines(source.path, source._syntax(), [*source._syntax_of_files(first=1).items()])


def _defaults(function: Callable[..., Any]) -> dict[str, Any]:
    return {name: each.default for name, each in inspect.signature(function).parameters.items()}


def machine_source(name: str, path: Path) -> MachineSource:
    """Further parameters with a number as their default are bounds too. Runs the file."""
    if any(path.resolve() == each.path.resolve() for each in (UNSTAMPED, *STAMPED.values())):
        raise UsageError(f"{path} is what copies are compared with", instead="Run tidegauge new NAME --machine")
    blank = MachineSource(name, path, FUNCTION)
    if not callable(function := blank._definition()):
        raise ModelError(f"{blank.function} is no function", where=SourceLocation(str(path), 0))
    own, usual = _defaults(function), _defaults(definition_of(blank.lines().original))
    changed = min(([each for each in BOUNDS if own.get(each) != one[each]] for one in (BOUNDS, usual)), key=len)
    for bound in changed:
        if bound not in own and (where := blank.lines().behind(bound, [])).file != str(path):
            instead = f"Move all parameters, and the types that use them, back to {path.name}"
            raise ModelError(f"the parameter {bound} is declared in a second module", where=where, instead=instead)
        raise ModelError(
            f"the machine changes the parameter {bound}",
            where=blank.lines().behind(bound, []) if blank.lines().original.is_typed else definition(function),
            why="The bounds are part of the question",
            instead=f"Restore it, and give {option_of(bound)} or write {bound} under [bounds] in the spec",
        )
    further = {key: value for key, value in own.items() if type(value) is int and key not in usual}
    return replace(blank, sizes=tuple((BOUNDS | further).items()))

"""Turns command-line arguments into specs."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

import click

from tidegauge.checker._base.observer import SILENT
from tidegauge.checker._commands.report.console import warn
from tidegauge.checker.cli.application import ARGUMENTS, NAME
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec, load_shipped, load_spec
from tidegauge.checker.spec._internal.choice import shipped_model
from tidegauge.checker.spec.protocol_source import require_use_for
from tidegauge.checker.spec.query import Query
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import UsageError

SLOW: Final = "slow/"
LOADING: Final = "the spec was read"


def chosen_spec(name: str, model: ModelChoice, options: Options = DEFAULTS, queries: tuple[Query, ...] = ()) -> Spec:
    """The spec of that name or path, changed as the command line says. With queries it is asked only those, and the
    invariants that are named. Raises `UsageError` for what does not fit it; `LimitReached`, as code of the user's own
    may be run."""
    with options.clock(SILENT).phase(LOADING):
        spec = changed(load_spec(name), model)
        return spec.asking(queries, model.invariants) if queries else spec


def spec_of_one_size(
    name: str, model: ModelChoice, options: Options = DEFAULTS, queries: tuple[Query, ...] = ()
) -> Spec:
    """As `chosen_spec`, for commands that do not run a sweep; they say so."""
    spec = chosen_spec(name, model, options, queries)
    _tell_of_one_size(spec)
    return spec


def _tell_of_one_size(spec: Spec) -> None:
    if spec.sweep:
        warn(one_size(spec))


def chosen_specs(names: tuple[str, ...], model: ModelChoice, options: Options = DEFAULTS) -> list[Spec]:
    """The specs named, or all that are shipped, each changed as the command line says."""
    with options.clock(SILENT).phase(LOADING):
        specs = all_changed([(spec, model) for spec in [*map(load_spec, dict.fromkeys(names))] or load_shipped()])
    twice = [spec.name for spec in specs if [each.name for each in specs].count(spec.name) > 1]
    if twice:
        raise UsageError(f"two of the specs are called {twice[0]!r}", why="Results are identified by spec name")
    return specs


def compared_specs(names: tuple[str, ...], model: ModelChoice, options: Options = DEFAULTS) -> list[Spec]:
    """The specs named, each at every point of its sweep; or all shipped ones but those in `slow/`, which repeat others
    at larger bounds."""
    specs = chosen_specs(names, model, options)
    return (
        [point for spec in specs for point in spec.points()]
        if names
        else [spec for spec in specs if not spec.name.startswith(SLOW)]
    )


def standing_specs(names: tuple[str, ...], model: ModelChoice, options: Options = DEFAULTS) -> list[Spec]:
    """The specs named, or all shipped ones that expect every property to hold, the smaller ones first; at their quick
    bounds, and none of them twice under two names."""
    specs = chosen_specs(names, model, options)
    if not names:
        specs = sorted(filter(_stands, specs), key=_size)
    for spec in specs:
        _tell_of_one_size(spec)
    quick = [spec.at_quick_bounds() if spec.is_as_written else spec for spec in specs]
    return list(
        {(spec.protocol_source, spec.user_invariants, spec.invariants): spec for spec in reversed(quick)}.values()
    )[::-1]


def _stands(spec: Spec) -> bool:
    """Mutants are searched without reductions, so the unreduced size must be known."""
    return bool(spec.expect and spec.counts) and spec._is_hopeful


def _size(spec: Spec) -> float:
    known = spec.counts.distinct if spec.counts else None
    return float("inf") if known is None else known


def changed(spec: Spec, model: ModelChoice) -> Spec:
    """The spec with the bounds, features and invariants that were asked for."""
    return all_changed([(spec, model)])[0]


def all_changed(requests: Sequence[tuple[Spec, ModelChoice]]) -> list[Spec]:
    """Each spec as requested. If that needs other features changed too, the error ends with the command that works."""
    try:
        return [_changed(spec, model) for spec, model in requests]
    except UsageError as error:
        error.command = _working_command(requests)
        raise


def _working_command(requests: Sequence[tuple[Spec, ModelChoice]]) -> str:
    context = click.get_current_context(silent=True)
    if context is None or ARGUMENTS not in context.meta:
        return ""
    for extra in shipped_model().missing_features([(spec, model.features, model.bounds) for spec, model in requests]):
        try:
            for spec, model in requests:
                _changed(spec, replace(model, features=model.features | extra))
        except UsageError:
            continue
        given = context.meta[ARGUMENTS]
        end = given.index("--") if "--" in given else len(given)
        added = [part for name, rule in extra.items() for part in ("--set", f"{name}={rule}")]
        return shlex.join([NAME, *given[:end], *added, *given[end:]])
    return ""


def _changed(spec: Spec, model: ModelChoice) -> Spec:
    wanted = spec.changed(model.bounds, model.features, model.invariants or None)
    require_use_for(model.bounds, wanted.protocol_source, spec.name)
    return wanted

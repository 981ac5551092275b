"""Loads the specs that a command line names, and applies flags such as `--replicas` and `--set` (a `ModelChoice`).

The commands differ in which shipped specs they take by default, and in whether they run a spec's sweep: its list of
sizes to check.
"""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.application import ARGUMENTS, NAME
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.cli.project import is_folder_name, load_spec_or_project
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.report.console import warn
from tidegauge.checker.spec import Spec, load_shipped, load_spec
from tidegauge.checker.spec.choice import shipped_model
from tidegauge.checker.spec.protocol_source import require_use_for
from tidegauge.checker.spec.query import Query
from tidegauge.checker.spec.search import find_specs
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import UsageError

SLOW: Final = "slow/"
# the name of the phase, as in "the time limit was reached while the spec was read"
LOADING: Final = "the spec was read"


def chosen_spec(name: str, model: ModelChoice, options: Options = DEFAULTS, queries: tuple[Query, ...] = ()) -> Spec:
    """Load the spec of that name or path, and apply the flags. Queries replace its properties, except for invariants
    that are named.

    Raises `UsageError` for a flag that does not fit the spec. Loading may run the user's code, so it can raise
    `LimitReached`.
    """
    with options.clock(SILENT).phase(LOADING):
        spec = changed(load_spec_or_project(name), model)
        return spec.asking(queries, model.invariants) if queries else spec


def spec_of_one_size(
    name: str, model: ModelChoice, options: Options = DEFAULTS, queries: tuple[Query, ...] = ()
) -> Spec:
    """As `chosen_spec`, for commands that do not run a sweep; they say so."""
    spec = chosen_spec(name, model, options, queries)
    _warn_of_ignored_sweep(spec)
    return spec


def _warn_of_ignored_sweep(spec: Spec) -> None:
    if spec.sweep:
        warn(one_size(spec))


def chosen_specs(names: tuple[str, ...], model: ModelChoice, options: Options = DEFAULTS) -> list[Spec]:
    """The specs named, or all that are shipped, each changed as the command line says."""
    with options.clock(SILENT).phase(LOADING):
        named_specs = []
        for name in dict.fromkeys(names):
            if is_folder_name(name):
                named_specs += [candidate.load() for candidate in find_specs([name]).specs]
            else:
                named_specs.append(load_spec(name))
        specs = all_changed([(spec, model) for spec in named_specs or load_shipped()])
    duplicate_names = [spec.name for spec in specs if [other_spec.name for other_spec in specs].count(spec.name) > 1]
    if duplicate_names:
        raise UsageError(
            f"two of the specs are called {duplicate_names[0]!r}", why="Results are identified by spec name"
        )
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
    """Return the specs for `mutate`: those named, or else the shipped specs that expect every property to hold,
    smallest first.

    A spec that no flag has changed gets the smaller bounds that it has for quick checks. Of equal specs, only the first
    is kept.
    """
    specs = chosen_specs(names, model, options)
    if not names:
        specs = sorted(filter(_can_catch_mutants, specs), key=_count_expected_states)
    for spec in specs:
        _warn_of_ignored_sweep(spec)
    quick_specs = [spec.at_quick_bounds() if spec.is_as_written else spec for spec in specs]
    # A dict keeps the last value for a key, so build it backwards, and then reverse the result.
    return list(
        {(spec.protocol_source, spec.user_invariants, spec.invariants): spec for spec in reversed(quick_specs)}.values()
    )[::-1]


def _can_catch_mutants(spec: Spec) -> bool:
    """Whether the spec expects everything to hold and has state counts. Mutants are searched without reductions, so
    the size must be known.
    """
    return bool(spec.expect and spec.counts) and spec._expects_all_to_hold


def _count_expected_states(spec: Spec) -> float:
    state_count = spec.counts.distinct if spec.counts else None
    return float("inf") if state_count is None else state_count


def changed(spec: Spec, model: ModelChoice) -> Spec:
    """The spec with the bounds, features and invariants that were asked for."""
    return all_changed([(spec, model)])[0]


def all_changed(requests: Sequence[tuple[Spec, ModelChoice]]) -> list[Spec]:
    """Each spec as requested. If that needs other features changed too, the error ends with the command that works."""
    try:
        return [_apply_flags(spec, model) for spec, model in requests]
    except UsageError as error:
        error.command = _suggest_working_command(requests)
        raise


def _suggest_working_command(requests: Sequence[tuple[Spec, ModelChoice]]) -> str:
    """Return the command line with the further `--set` flags that make every request valid, or "" if there are none."""
    context = click.get_current_context(silent=True)
    if context is None or ARGUMENTS not in context.meta:
        return ""
    for extra_features in shipped_model().missing_features(
        [(spec, model.features, model.bounds) for spec, model in requests]
    ):
        try:
            for spec, model in requests:
                _apply_flags(spec, replace(model, features=model.features | extra_features))
        except UsageError:
            continue
        arguments = context.meta[ARGUMENTS]
        end = arguments.index("--") if "--" in arguments else len(arguments)
        extra_flags = [part for name, rule in extra_features.items() for part in ("--set", f"{name}={rule}")]
        return shlex.join([NAME, *arguments[:end], *extra_flags, *arguments[end:]])
    return ""


def _apply_flags(spec: Spec, model: ModelChoice) -> Spec:
    changed_spec = spec.changed(model.bounds, model.features, model.invariants or None)
    # Refuse a bound that no rule reads, since its flag would silently do nothing.
    require_use_for(model.bounds, changed_spec.protocol_source, spec.name)
    return changed_spec

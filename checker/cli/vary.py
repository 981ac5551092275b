"""Expands `compare --vary` into one spec for each combination of values.

For example, `--vary replicas=2,3 --vary truncation=none,kip-279` gives four rows of the table for each named spec.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from math import prod
from pathlib import PurePath
from typing import Final

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.options import BOUNDS, ModelChoice
from tidegauge.checker.cli.specs import LOADING, all_changed, chosen_specs
from tidegauge.checker.options import Options
from tidegauge.checker.report.console import warn
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import UsageError

MOST_ROWS: Final = 256


def variations(_context: click.Context, _option: click.Parameter, texts: Sequence[str]) -> dict[str, tuple[str, ...]]:
    """Parse arguments such as `truncation=none,kip-279`, and return the values for each name."""
    values_by_name: dict[str, tuple[str, ...]] = {}
    for text in texts:
        name, _, values_text = text.partition("=")
        name = name.strip().replace("-", "_")
        values = [value.strip() for value in values_text.split(",")]
        if not name or not all(values):
            raise click.BadParameter(f"{text!r} lacks a name or a value; write it as truncation=kip-101,kip-279")
        values_by_name[name] = tuple(dict.fromkeys((*values_by_name.get(name, ()), *values)))
    if (rows := prod(map(len, values_by_name.values()))) > MOST_ROWS:
        raise click.BadParameter(f"that makes {rows:,} combinations, and the limit is {MOST_ROWS}")
    return values_by_name


def varied_specs(
    names: tuple[str, ...], vary: Mapping[str, Sequence[str]], model: ModelChoice, options: Options
) -> list[Spec]:
    """Return each named spec at each combination. Raise `UsageError` before any search if one is impossible."""
    if not names:
        raise UsageError("--vary needs a spec", instead="Name one, such as policies/truncation")
    for name in vary:
        if name in model.bounds or name in model.features:
            raise UsageError(f"{name} is both varied and set to one value", key=name, instead="Leave out one of them")
    combinations = [dict(zip(vary, values, strict=True)) for values in product(*vary.values())]
    # Load the specs unchanged, since the flags may be valid only together with a varied value.
    bases = chosen_specs(names, ModelChoice({}, {}, ()), options)
    with options.clock(SILENT).phase(LOADING):
        requests = [(base, _add_combination(model, combination)) for base in bases for combination in combinations]
        changed_specs = all_changed(requests)  # applies each request's flags to its spec
    labelled_combinations = list(_label_combinations(combinations)) * len(bases)
    return [
        _build_row_spec(spec, combination, label)
        for spec, (combination, label) in zip(changed_specs, labelled_combinations, strict=True)
    ]


def _add_combination(model: ModelChoice, combination: Mapping[str, str]) -> ModelChoice:
    """Return the flags with these values added. `replicas=3` is parsed by `--replicas`, so both accept the same."""
    context = click.get_current_context()
    options_by_name = {option.name: option for option in context.command.params}
    bounds = {
        name: options_by_name[name].process_value(context, value)
        for name, value in combination.items()
        if name in BOUNDS
    }
    features = {name: value for name, value in combination.items() if name not in BOUNDS}
    return replace(model, bounds=model.bounds | bounds, features=model.features | features)


def _label_combinations(combinations: Sequence[Mapping[str, str]]) -> Iterator[tuple[Mapping[str, str], str]]:
    """Yield each combination with a label such as `replicas=2`, which is distinct and safe in a file name."""
    raw_labels = [
        ",".join(f"{name}={PurePath(value).name}" for name, value in combination.items())
        for combination in combinations
    ]
    labels = [re.sub(r"[^\w=,.-]", "-", label)[:100] for label in raw_labels]
    are_distinct = len(set(map(str.casefold, labels))) == len(labels)
    for number, (combination, label) in enumerate(zip(combinations, labels, strict=True), start=1):
        yield combination, label if are_distinct else f"{label}-{number}"


def _build_row_spec(spec: Spec, combination: Mapping[str, str], label: str) -> Spec:
    """Return the spec under its row's name, and without its smaller `[quick]` bounds.

    `compare` checks an unchanged spec at those bounds to save time. A row whose values happen to be the spec's own
    would then have smaller bounds than the other rows.
    """
    # A `[sweep]` table lists several values for a bound. Warn that a row is checked at only one value.
    if spec.sweep:
        warn(one_size(spec))
    return replace(spec, name=f"{spec.name}/{label}", quick_source=None, varied=combination)

"""`compare --vary`: one spec for each combination of values."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from math import prod
from pathlib import PurePath
from typing import Final

import click

from tidegauge.checker._base.observer import SILENT
from tidegauge.checker._commands.report.console import warn
from tidegauge.checker.cli.options import BOUNDS, ModelChoice
from tidegauge.checker.cli.specs import LOADING, all_changed, chosen_specs
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import one_size
from tidegauge.model.errors import UsageError

MOST_ROWS: Final = 256


def variations(_context: click.Context, _option: click.Parameter, texts: Sequence[str]) -> dict[str, tuple[str, ...]]:
    """`truncation=none,kip-279` and the like, as the values for each name."""
    found: dict[str, tuple[str, ...]] = {}
    for text in texts:
        name, _, listed = text.partition("=")
        name = name.strip().replace("-", "_")
        values = [value.strip() for value in listed.split(",")]
        if not name or not all(values):
            raise click.BadParameter(f"{text!r} lacks a name or a value; write it as truncation=kip-101,kip-279")
        found[name] = tuple(dict.fromkeys((*found.get(name, ()), *values)))
    if (rows := prod(map(len, found.values()))) > MOST_ROWS:
        raise click.BadParameter(f"that makes {rows:,} combinations, and the limit is {MOST_ROWS}")
    return found


def varied_specs(
    names: tuple[str, ...], vary: Mapping[str, Sequence[str]], model: ModelChoice, options: Options
) -> list[Spec]:
    """Each named spec at each combination. Raises `UsageError` before any search if one of them is impossible."""
    if not names:
        raise UsageError("--vary needs a spec", instead="Name one, such as policies/truncation")
    for name in vary:
        if name in model.bounds or name in model.features:
            raise UsageError(f"{name} is both varied and set to one value", key=name, instead="Leave out one of them")
    points = [dict(zip(vary, values, strict=True)) for values in product(*vary.values())]
    bases = chosen_specs(names, ModelChoice({}, {}, ()), options)
    with options.clock(SILENT).phase(LOADING):
        specs = iter(all_changed([(base, _choice(model, point)) for base in bases for point in points]))
    return [_row(next(specs), point, label) for _ in bases for point, label in _labelled(points)]


def _choice(model: ModelChoice, point: Mapping[str, str]) -> ModelChoice:
    """Bounds are parsed by their own options, so that they take the same values here."""
    context = click.get_current_context()
    own = {option.name: option for option in context.command.params}
    bounds = {name: own[name].process_value(context, value) for name, value in point.items() if name in BOUNDS}
    features = {name: value for name, value in point.items() if name not in BOUNDS}
    return replace(model, bounds=model.bounds | bounds, features=model.features | features)


def _labelled(points: Sequence[Mapping[str, str]]) -> Iterator[tuple[Mapping[str, str], str]]:
    """Labels become part of file names, so they are plain and distinct."""
    plain = [",".join(f"{name}={PurePath(value).name}" for name, value in point.items()) for point in points]
    labels = [re.sub(r"[^\w=,.-]", "-", label)[:100] for label in plain]
    are_distinct = len(set(map(str.casefold, labels))) == len(labels)
    for number, (point, label) in enumerate(zip(points, labels, strict=True), start=1):
        yield point, label if are_distinct else f"{label}-{number}"


def _row(spec: Spec, point: Mapping[str, str], label: str) -> Spec:
    """All rows use the full bounds, also the one that happens to be the spec as written."""
    if spec.sweep:
        warn(one_size(spec))
    return replace(spec, name=f"{spec.name}/{label}", quick_source=None, varied=point)

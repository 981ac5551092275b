"""Loads and validates a mechanism: a user's Python file that extends the Kafka model. For example:

    FEATURES = [Feature("flushing", ["never", "always"], needs=["controller=kraft"])]

    def install(model):
        model.add(flush)  # an action that the file defines

The optional `FEATURES` are settings for specs to choose, each with its default first. `load_mechanisms` runs such
files, and `choices_of` checks a spec's settings against them. `build.assemble` then calls `install`, after the built-in
(shipped) parts of the model are in place.
"""

from __future__ import annotations

import ast
import inspect
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field
from itertools import chain
from pathlib import Path
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation, UsageError, nearest, reason_of
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.feature import WITH, Feature
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.study.assembly.features import HIDEABLE, SHIPPED_FEATURES
from tidegauge.model.study.extension.assembly import Model, Part
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.calls import send_alter_partition
from tidegauge.model.study.variant import Variant
from tidegauge.model.user_code import defined_in, definition, line_in, parsed, run, written_in_language

# How the loader treats such a file, and the words for it in error messages.
_KIND: Final = written_in_language("mechanism", "A mechanism must define the same model on every run")


@dataclass(frozen=True, slots=True)
class CustomMechanism:
    """A file that has been run, and the names that it defines."""

    path: Path
    names: Mapping[str, Any]
    features: tuple[Feature, ...]
    # whether it uses `send_alter_partition`
    sends_requests: bool = field(default=False, kw_only=True)

    def install(self, model: Model) -> None:
        """Run the file's `install`. Any failure becomes a `ModelError` with the line in the file."""
        # Tell the built-in parts that a user's code may change the state or request any ISR, so that they allow for it.
        # `rules[SELECTED]` is the configuration that they consult.
        model.has_custom_updates = True
        model.rules[SELECTED].has_custom_requests |= self.sends_requests
        try:
            self.names["install"](model)
        except ModelError as error:
            # Point at the user's line, and not at one inside tidegauge.
            if error.where is None or error.where.is_ours:
                error.where = line_in(str(self.path), error.__traceback__)
            raise
        except (Exception, SystemExit) as error:
            where = line_in(str(self.path), error.__traceback__) or definition(self.names["install"])
            if isinstance(error, AttributeError) and error.obj is model:
                public_names = [name for name in dir(model) if not name.startswith("_")]
                raise ModelError(
                    f"model has no {error.name!r}", where=where, instead=nearest(str(error.name), public_names)
                ) from error
            raise ModelError(f"install raised {type(error).__name__}: {reason_of(error)}", where=where) from error


def load_mechanisms(paths: Iterable[Path]) -> list[CustomMechanism]:
    """Run the files. Raises `ModelError`."""
    loaded = []
    all_features = dict(SHIPPED_FEATURES)
    for path in paths:
        tree = parsed(path, _KIND)
        mentions = [node for node in ast.walk(tree) if isinstance(node, ast.Name)]
        _quote_domains(tree, {node.id for node in mentions if isinstance(node.ctx, ast.Store)})
        _replace_sets_with_tuples(tree)
        names = run(path, _KIND, tree)
        if not inspect.isfunction(names.get("install")):
            instead = "Write def install(model); tidegauge new NAME --mechanism writes an example"
            raise ModelError(
                "the mechanism has no function install", where=SourceLocation(str(path), 0), instead=instead
            )
        used_names = {node.id for node in mentions if isinstance(node.ctx, ast.Load)}
        _require_parts_added(path, names, used_names)
        line = next((node.lineno for node in mentions if node.id == "FEATURES"), 0)
        features = _register_features(names.get("FEATURES", ()), all_features, SourceLocation(str(path), line))
        # The controller's steps are built before the user's actions run, and must already know whether those send ISR
        # requests. So look for the function among the names that the file uses.
        sends = any(names.get(name) is send_alter_partition for name in used_names)
        loaded.append(CustomMechanism(path, names, features, sends_requests=sends))
    return loaded


def choices_of(variant: Variant, mechanisms: Iterable[CustomMechanism], settings: Mapping[str, str]) -> dict[str, str]:
    """The choice of every feature of the mechanisms. Raises `UsageError` for settings that do not fit."""
    features = {feature.name: feature for mechanism in mechanisms for feature in mechanism.features}
    for name in settings:
        if name not in features:
            raise UsageError(
                f"there is no feature {name!r}", key=name, instead=nearest(name, [*SHIPPED_FEATURES, *features])
            )
    chosen = {name: settings.get(name, feature.choices[0]) for name, feature in features.items()}
    # A prerequisite may name one of Kafka's own settings, which `variant` holds.
    for feature in features.values():
        feature.check(asdict(variant) | chosen)
    return chosen


def _quote_domains(tree: ast.Module, assigned: set[str]) -> None:
    """Rewrite `replica: Replica` as `replica: "Replica"`, unless the file assigns that name itself.

    These types depend on the bounds, so the model looks them up by name, as it does for built-in actions.
    """
    domains = {"Replica", "Epoch", "Offset", "RecordId"} - assigned
    for node in ast.walk(tree):
        if isinstance(node, ast.arg) and isinstance(node.annotation, ast.Name) and node.annotation.id in domains:
            node.annotation = ast.copy_location(ast.Constant(node.annotation.id), node.annotation)


def _replace_sets_with_tuples(tree: ast.Module) -> None:
    """Rewrite `x in {"a", "b"}` as `x in ("a", "b")`.

    A feature's value warns when it is compared with a misspelt choice. A set goes by hashes and would not compare.
    """
    for node in ast.walk(tree):
        match node:
            case ast.Compare(ops=[ast.In() | ast.NotIn()], comparators=[ast.Set(elts=members) as literal]):
                if all(isinstance(member, ast.Constant) and isinstance(member.value, str) for member in members):
                    node.comparators = [ast.copy_location(ast.Tuple(members, ast.Load()), literal)]


def _require_parts_added(path: Path, names: Mapping[str, Any], used: set[str]) -> None:
    """Refuse an action or property that the file never uses, since leaving it out would hide counterexamples."""
    for name, part in names.items():
        if isinstance(part, Part) and name not in used and defined_in(path, part.function):
            raise ModelError(
                f"{name} is never added to the model",
                where=definition(part.function),
                instead=f"Write model.add({name}) in install",
            )


def _register_features(declared: Any, all_features: dict[str, Feature], where: SourceLocation) -> tuple[Feature, ...]:
    """Check a file's `FEATURES`, and enter them into `all_features`."""
    if not isinstance(declared, list | tuple) or not all(map(_is_feature, declared)):
        instead = 'Write FEATURES = [Feature("name", ["default", "other"], needs=["controller=kraft"])]'
        raise ModelError("FEATURES is not a list of features with named choices", where=where, instead=instead)
    for feature in declared:
        # A user's file may be older than a `HIDEABLE` shipped feature, and so may take its name, but only once.
        hides = feature.name in HIDEABLE and all_features[feature.name] is SHIPPED_FEATURES[feature.name]
        if (
            (feature.name in all_features and not hides)
            or hasattr(Features, feature.name)
            or hasattr(Bounds, feature.name)
        ):
            raise ModelError(f"the name of the feature {feature.name!r} is taken", where=where, instead="Rename it")
        all_features[feature.name] = feature
    # Every prerequisite must name an existing `feature=choice`, or several joined by " with ". `needs` has those of the
    # whole feature, and `choice_needs` those of single choices.
    pairs = [f"{name}={choice}" for name, feature in all_features.items() for choice in feature.choices]
    for feature in declared:
        needs = chain(feature.needs, *feature.choice_needs.values())
        references = [
            *(pair for need in needs for pair in need.split(WITH)),
            *(f"{feature.name}={choice}" for choice in feature.choice_needs),
        ]
        for pair in (pair for pair in references if pair not in pairs):
            raise ModelError(
                f"{feature.name} refers to the unknown choice {pair!r}", where=where, instead=nearest(pair, pairs)
            )
    return tuple(declared)


def _is_feature(feature: Any) -> bool:
    """Whether this is a `Feature` with a valid name and choices, all given as strings, that takes no custom
    function.
    """
    if not isinstance(feature, Feature) or feature.custom or not isinstance(feature.choice_needs, dict):
        return False
    lists = ([feature.name], feature.choices, feature.needs, *feature.choice_needs.values())
    are_texts = all(isinstance(texts, list | tuple) and all(isinstance(text, str) for text in texts) for texts in lists)
    return are_texts and feature.name.isidentifier() and bool(feature.choices)

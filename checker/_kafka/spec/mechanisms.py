"""The custom mechanisms of a Kafka spec: `mechanisms = ["my_kip.py"]`, and the choices of their features."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from tidegauge.checker.spec._internal.keys import MECHANISMS
from tidegauge.checker.spec.protocol_source import unknown_code
from tidegauge.checker.spec.table import Table, shown
from tidegauge.model.errors import TraceError
from tidegauge.model.kafka import Variant
from tidegauge.model.kafka._staging.custom_mechanism import choices_of, load_mechanisms
from tidegauge.model.kafka.registry import SHIPPED_FEATURES
from tidegauge.model.user_code import SUFFIX


@dataclass(frozen=True, slots=True)
class UserMechanisms:
    """`files` are as the spec names them, and `paths` are what is run. `chosen` and `defaults` cover all of their
    features."""

    files: tuple[str, ...] = ()
    paths: tuple[Path, ...] = ()
    chosen: Mapping[str, str] = field(default_factory=dict, hash=False)
    defaults: Mapping[str, str] = field(default_factory=dict, compare=False)

    @property
    def changes(self) -> dict[str, str]:
        return {name: choice for name, choice in self.chosen.items() if choice != self.defaults[name]}

    def setting(self, variant: Variant, features: Mapping[str, str]) -> tuple[Variant, UserMechanisms]:
        """Give each feature to the variant or to these mechanisms. Runs the files. Raises `UsageError`."""
        loaded = load_mechanisms(self.paths)
        defaults = {feature.name: feature.choices[0] for each in loaded for feature in each.features}
        shipped = SHIPPED_FEATURES.keys() - defaults.keys()
        custom = {name: choice for name, choice in features.items() if self.paths and name not in shipped}
        variant = variant.changed({name: choice for name, choice in features.items() if name not in custom})
        return variant, replace(self, chosen=choices_of(variant, loaded, {**self.chosen, **custom}), defaults=defaults)


def user_mechanisms(top: Table) -> UserMechanisms:
    """The files that a spec lists. Raises `SpecError`."""
    files = top.values.get(MECHANISMS, [])
    if not _are_files(files):
        raise top.error(f"{MECHANISMS} is {shown(files)}", MECHANISMS, instead='List Python files: ["my_kip.py"]')
    paths = tuple(top.own_file(MECHANISMS, file) for file in files)
    for index, path in enumerate(paths):
        if path in paths[:index]:
            raise top.error(f"{shown(files[index])} is listed twice", MECHANISMS, index, instead="Remove one")
    return UserMechanisms(tuple(files), paths)


def user_mechanisms_of(document: Mapping[str, Any], code: Sequence[Path]) -> UserMechanisms:
    """The mechanisms that a stored trace names, among the files that may be run. Raises `TraceError`."""
    files = document.get(MECHANISMS, [])
    if not _are_files(files):
        raise TraceError(f"{MECHANISMS} is not a list of Python files")
    paths = []
    for file in files:
        path = file_among(code, file)
        if path is None:
            raise unknown_code("a model with a mechanism", file)
        paths.append(path)
    return UserMechanisms(tuple(files), tuple(paths))


def file_among(code: Sequence[Path], file: str) -> Path | None:
    """The file of that name; of several, the one in the folder that `file` names."""
    parts = Path(file).parts
    named = [path for path in code if path.parts[-1:] == parts[-1:]]
    return min(named, key=lambda path: (path.parts[-len(parts) :] != parts, len(path.parts)), default=None)


def _are_files(files: object) -> bool:
    return isinstance(files, list) and all(isinstance(file, str) and file.endswith(SUFFIX) for file in files)

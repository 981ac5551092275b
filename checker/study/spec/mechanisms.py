"""Finds the mechanisms that a Kafka spec or a stored trace names, as in `mechanisms = ["my_kip.py"]`.

A mechanism is a user's Python file that adds state and actions to the Kafka model. It may declare features: named
options, whose first choice is the default. A spec sets those in the same table as Kafka's own features, which a
`Variant` holds, so this module also sorts the two apart.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from tidegauge.checker.spec.keys import MECHANISMS
from tidegauge.checker.spec.protocol_source import unknown_code
from tidegauge.checker.spec.table import Table, shown
from tidegauge.model.errors import TraceError
from tidegauge.model.kafka import Variant
from tidegauge.model.study.assembly.features import SHIPPED_FEATURES
from tidegauge.model.study.staging.custom_mechanism import choices_of, load_mechanisms
from tidegauge.model.user_code import SUFFIX


@dataclass(frozen=True, slots=True)
class UserMechanisms:
    """A spec's mechanisms, with the `chosen` and the default value of each of their features.

    `files` are the names as the spec writes them, and `paths` are the files that are run.
    """

    files: tuple[str, ...] = ()
    paths: tuple[Path, ...] = ()
    chosen: Mapping[str, str] = field(default_factory=dict, hash=False)
    defaults: Mapping[str, str] = field(default_factory=dict, compare=False)

    @property
    def changes(self) -> dict[str, str]:
        return {name: choice for name, choice in self.chosen.items() if choice != self.defaults[name]}

    def setting(self, variant: Variant, features: Mapping[str, str]) -> tuple[Variant, UserMechanisms]:
        """Return the variant and the mechanisms with these features set. Runs the files, and may raise `UsageError`."""
        mechanisms = load_mechanisms(self.paths)
        defaults = {feature.name: feature.choices[0] for mechanism in mechanisms for feature in mechanism.features}
        # A mechanism's feature hides a shipped one of the same name. An unknown name goes to the mechanisms if there
        # are any, and otherwise to the variant. Either will refuse it.
        shipped_names = SHIPPED_FEATURES.keys() - defaults.keys()
        custom_choices = {name: choice for name, choice in features.items() if self.paths and name not in shipped_names}
        variant = variant.changed({name: choice for name, choice in features.items() if name not in custom_choices})
        # `choices_of` checks the choices against the variant, and fills in the defaults.
        return variant, replace(
            self, chosen=choices_of(variant, mechanisms, {**self.chosen, **custom_choices}), defaults=defaults
        )


def user_mechanisms(top: Table) -> UserMechanisms:
    """Return the mechanisms that a spec's top-level table lists. Raises `SpecError`."""
    files = top.values.get(MECHANISMS, [])
    if not _is_python_file_list(files):
        raise top.error(f"{MECHANISMS} is {shown(files)}", MECHANISMS, instead='List Python files: ["my_kip.py"]')
    # `own_file` requires that the file exists, in or below the spec's folder.
    paths = tuple(top.own_file(MECHANISMS, file) for file in files)
    for index, path in enumerate(paths):
        if path in paths[:index]:
            raise top.error(f"{shown(files[index])} is listed twice", MECHANISMS, index, instead="Remove one")
    return UserMechanisms(tuple(files), paths)


def user_mechanisms_of(document: Mapping[str, Any], code: Sequence[Path]) -> UserMechanisms:
    """Return the mechanisms that a stored trace names. Raises `TraceError`.

    Opening a trace must not run arbitrary files, so each must be in `code`, the files that the user has allowed.
    """
    files = document.get(MECHANISMS, [])
    if not _is_python_file_list(files):
        raise TraceError(f"{MECHANISMS} is not a list of Python files")
    paths = []
    for file in files:
        path = file_among(code, file)
        if path is None:
            raise unknown_code("a model with a mechanism", file)
        paths.append(path)
    return UserMechanisms(tuple(files), tuple(paths))


def file_among(code: Sequence[Path], file: str) -> Path | None:
    """Return the path in `code` with this file name. Prefer one whose folders match too, and then the shortest."""
    parts = Path(file).parts
    same_name = [path for path in code if path.parts[-1:] == parts[-1:]]
    return min(same_name, key=lambda path: (path.parts[-len(parts) :] != parts, len(path.parts)), default=None)


def _is_python_file_list(files: object) -> bool:
    return isinstance(files, list) and all(isinstance(file, str) and file.endswith(SUFFIX) for file in files)

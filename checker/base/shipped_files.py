"""Locates the specs and counterexamples that ship with tidegauge, so that users can name them as in `kip-320`.

A wheel has them inside the package, in `_data`, and a checkout has them beside the package. An editable install also
makes copies in `_data`, but not beside this file, so the folders that developers edit are used.
"""

from __future__ import annotations

import os
import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from types import MappingProxyType
from typing import Final

_PACKAGE: Final = Path(__file__).resolve().parent.parent
_WHEEL_DATA: Final = _PACKAGE / "_data"

SUFFIX: Final = ".toml"
#: The study of Apache Kafka has its files in folders of this name, which is no part of a spec's name.
STUDY: Final = "study"
_READING_ORDER_FILE: Final = f"{STUDY}/reading-order{SUFFIX}"
_POLICY_SPECS: Final = "strong/policy-"

#: The prefix of the shipped specs that are about other protocols than Kafka's.
EXAMPLES: Final = "examples/"

MACHINE_RUNS: Final = _PACKAGE / "kafka/machine/originals/known_runs.json"


def specs_folder() -> Path:
    """The folder of the shipped specs."""
    return _data_folder() / "specs"


def counterexamples_folder() -> Path:
    """The folder of the shipped counterexamples."""
    return _data_folder() / "counterexamples"


def list_counterexamples() -> list[Path]:
    return sorted(counterexamples_folder().rglob("*.json"), key=lambda path: path.name)


def locate_counterexamples(spec_name: str) -> Path:
    """Return the folder with the shipped counterexamples of the spec of this name."""
    if spec_name.startswith(_POLICY_SPECS):
        return counterexamples_folder()
    return counterexamples_folder() / STUDY / spec_name.partition("/")[0]


def shipped_specs() -> Mapping[str, Path]:
    """Return the shipped spec files, sorted by names such as `published/kip-320`. Only files in subfolders are
    specs.
    """
    return _specs_in(specs_folder())


@cache
def _specs_in(folder: Path) -> Mapping[str, Path]:
    names = {path: path.relative_to(folder).with_suffix("").as_posix() for path in folder.rglob(f"*{SUFFIX}")}
    names = {path: name.removeprefix(f"{STUDY}/") for path, name in names.items()}
    path_by_name = {name: path for path, name in names.items() if "/" in name}
    return MappingProxyType(dict(sorted(path_by_name.items())))


def shipped_name(path: Path) -> str | None:
    """Return the name of the shipped spec to which a path leads, or None for any other file."""
    return _names_by_real_path(specs_folder()).get(os.path.realpath(path))


@cache
def _names_by_real_path(folder: Path) -> Mapping[str, str]:
    return MappingProxyType({os.path.realpath(path): name for name, path in _specs_in(folder).items()})


def reading_order() -> Mapping[str, str]:
    """Return the title of each shipped spec's section, by the spec's name and in the recommended reading order.

    The specs in `slow/`, which repeat others at larger bounds, are not listed. Without the order's file, no spec is.
    """
    return _read_reading_order(specs_folder())


@cache
def _read_reading_order(folder: Path) -> Mapping[str, str]:
    path = folder / _READING_ORDER_FILE
    order = tomllib.loads(path.read_text(encoding="utf-8")) if path.is_file() else {}
    sections = order.get("section", ())
    return MappingProxyType({name: section["title"] for section in sections for name in section["specs"]})


def _data_folder() -> Path:
    return _WHEEL_DATA if _WHEEL_DATA.is_dir() else _PACKAGE.parent

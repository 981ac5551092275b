"""Kafka's own sources, fetched with Maven, changed in one place and compiled: mutants of the implementation."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path

import pytest

from tidegauge.checker.study.operations.conform.fixes import output, patches, sources
from tidegauge.checker.study.operations.conform.jars import DEFAULT, kafka_jars
from tidegauge.model.errors import MissingError


@cache
def jars() -> Path:
    """The release that is tested; skips the test where it cannot be had."""
    try:
        return kafka_jars(DEFAULT)
    except MissingError as error:
        pytest.skip(str(error))


@cache
def source(module: str, name: str) -> str:
    """The text of a class of a module of Kafka, as `kafka-storage`."""
    archive = fetched(f"org.apache.kafka:{module}:{jars().name}:jar:sources")
    with zipfile.ZipFile(archive) as opened:
        path = name.replace(".", "/")
        return opened.read(next(each for each in opened.namelist() if each.rpartition(".")[0] == path)).decode()


def fetched(artifact: str) -> Path:
    """A jar from Maven's repository: group, name, version, and then perhaps its type and classifier."""
    try:
        return sources.fetch_artifact(jars(), artifact)
    except MissingError as error:
        pytest.skip(str(error))


def fixed_classes(folder: Path, names: Iterable[str] = (), version: str = DEFAULT) -> Path:
    """A folder with the classes that these fixes change, by default all."""
    jars()
    return output.write(patches.load(names, version), version, folder)


def mutant(folder: Path, module: str, name: str, old: str, new: str) -> Path:
    """A folder with the compiled class, in which `old`, which is there once, is `new`."""
    text = replaced(source(module, name), old, new)
    sources.compile_into(folder / "classes", {f"{name.rpartition('.')[2]}.java": text}, jars())
    return folder / "classes"


def replaced(text: str, old: str, new: str) -> str:
    assert text.count(old) == 1, f"{old!r} is there {text.count(old)} times"
    return text.replace(old, new)


def scala_mutants(folder: Path, mutants: Mapping[str, tuple[str, str, str]]) -> Path:
    """The compiled classes of the module `kafka_2.13` with many mutants, since its compiler is slow. Each names its
    class, an expression, and what replaces it; `[[…]]` marks the expression where more is needed to find it. The mutant
    is there as long as there is a file of its name in the folder."""
    texts: dict[str, str] = {}
    for name, (of, marked, new) in mutants.items():
        is_there = f'java.nio.file.Files.exists(java.nio.file.Path.of("{folder / name}"))'
        before, old, after = re.fullmatch(r"(?:(.*)\[\[)?(.*?)(?:\]\](.*))?", marked, re.DOTALL).groups("")  # type: ignore[union-attr]
        text = texts.get(of) or source("kafka_2.13", of)
        switched = f"{before}(if ({is_there}) {new} else {old}){after}"
        texts[of] = replaced(text, f"{before}{old}{after}", switched)
    files = {f"{of.rpartition('.')[2]}.scala": text for of, text in texts.items()}
    sources.compile_into(folder / "classes", files, jars())
    return folder / "classes"

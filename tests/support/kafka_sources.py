"""Kafka's own sources, fetched with Maven, changed in one place and compiled: mutants of the implementation."""

from __future__ import annotations

import re
import shutil
import subprocess
import zipfile
from collections.abc import Mapping
from functools import cache
from pathlib import Path

import pytest

from tidegauge.checker._operations.conform.jars import DEFAULT, kafka_jars
from tidegauge.checker.cache import user_cache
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
    folder = Path(user_cache().directory or "") / "kafka" / f"{jars().name}-sources"
    _, name, version, *rest = artifact.split(":")
    archive = folder / f"{'-'.join((name, version, *rest[1:]))}.jar"
    if not archive.exists():
        command = ["mvn", "-B", "-q", "dependency:copy", f"-Dartifact={artifact}", f"-DoutputDirectory={folder}"]
        if shutil.which("mvn") is None or subprocess.run(command, capture_output=True, timeout=600).returncode:
            pytest.skip(f"Maven cannot fetch {artifact}")
    return archive


def mutant(folder: Path, module: str, name: str, old: str, new: str) -> Path:
    """A folder with the compiled class, in which `old`, which is there once, is `new`."""
    path = folder / f"{name.rpartition('.')[2]}.java"
    path.write_text(replaced(source(module, name), old, new), encoding="utf-8")
    classes = folder / "classes"
    compile_with(["javac", "-proc:none", "-nowarn"], classes, [path])
    return classes


def replaced(text: str, old: str, new: str) -> str:
    assert text.count(old) == 1, f"{old!r} is there {text.count(old)} times"
    return text.replace(old, new)


def compile_with(compiler: list[str], classes: Path, paths: list[Path]) -> None:
    classes.mkdir(parents=True, exist_ok=True)
    path = ":".join(map(str, jars().glob("*.jar")))
    compiled = subprocess.run(
        [*compiler, "-d", str(classes), "-cp", path, *map(str, paths)], capture_output=True, text=True
    )
    assert compiled.returncode == 0, compiled.stdout + compiled.stderr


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
    paths = []
    for of, text in texts.items():
        paths.append(folder / f"{of.rpartition('.')[2]}.scala")
        paths[-1].write_text(text, encoding="utf-8")
    compile_scala(folder / "classes", paths)
    return folder / "classes"


def compile_scala(classes: Path, paths: list[Path]) -> None:
    version = next(jars().glob("scala-library-*.jar")).stem.rpartition("-")[2]
    compiler = fetched(f"org.scala-lang:scala-compiler:{version}")
    options = ["-Xss8m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
    scala = ["java", *options, "-cp", f"{compiler}:{jars()}/*", "scala.tools.nsc.Main", "-nowarn"]
    compile_with(scala, classes, paths)

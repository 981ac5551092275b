"""Fetches Kafka's sources with Maven, and compiles edited files against a release's jars, for `conform fixes`.

`jars` is the cached folder of one release, and is named after its version.
"""

from __future__ import annotations

import os
import subprocess
import zipfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.children import run_guarded, temporary_folder
from tidegauge.checker.study.operations.conform.jars import PATIENCE, reason_for_failure
from tidegauge.checker.study.operations.conform.java import tool
from tidegauge.checker.study.operations.jvm import failure_reason, jvm_environment
from tidegauge.model.errors import MissingError, UsageError

_QUICK_JVM_OPTIONS: Final = ("-Xss8m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")


def fetch_artifact(jars: Path, artifact: str) -> Path:
    """A jar from Maven, kept beside a release's `jars`. `artifact` is `group:name:version[:jar:classifier]`."""
    _, name, version, *rest = artifact.split(":")
    archive = jars.with_name(f"{jars.name}-sources") / f"{'-'.join((name, version, *rest[1:]))}.jar"
    if not archive.exists():
        maven = tool("mvn", "Maven, which fetches Kafka's sources")
        command = [maven, "--batch-mode", "--quiet", "--strict-checksums", "dependency:copy", f"-Dartifact={artifact}"]
        with temporary_folder(f".{name}.", jars.parent) as workspace:
            try:
                status, output = run_guarded(
                    [*command, f"-DoutputDirectory={workspace.folder}"], workspace, timeout=PATIENCE
                )
            except subprocess.TimeoutExpired:
                status = 1
                output = f"It has not finished after {PATIENCE} seconds"
            if status:
                why = "Its repository lacks it" if "Unable to find artifact" in output else reason_for_failure(output)
                instead = "Check the mirrors in Maven's settings.xml"
                raise MissingError(f"Maven cannot fetch {artifact}", why=why, instead=instead)
            archive.parent.mkdir(exist_ok=True)
            (workspace.folder / archive.name).replace(archive)
    return archive


def read(jars: Path, file: str) -> str | None:
    """A file of the release, by its path in Kafka's repository; none if there is no such file."""
    project, _, kind, _, member = file.split("/", 4)
    module = "kafka_2.13" if project == "core" else f"kafka-{project}"
    classifier = "sources" if kind == "main" else "test-sources"
    archive = fetch_artifact(jars, f"org.apache.kafka:{module}:{jars.name}:jar:{classifier}")
    try:
        with zipfile.ZipFile(archive) as source_jar:
            return source_jar.read(member).decode() if member in source_jar.namelist() else None
    except zipfile.BadZipFile as error:
        raise MissingError(f"{archive} is damaged", instead="Remove it") from error


def read_checkout(checkout: Path, file: str) -> str | None:
    """Return a file with Git's line endings, whatever the working tree has, or None if there is no such file."""
    try:
        return (checkout / file).read_text(encoding="utf-8")
    except FileNotFoundError:
        return None
    except (OSError, UnicodeDecodeError) as error:
        raise UsageError(f"{checkout / file} cannot be read", why=str(error), instead="Check it out again") from error


def compile_into(classes: Path, texts: Mapping[str, str], jars: Path, libraries: Sequence[Path] = ()) -> None:
    """Compile Java and Scala files, given by their paths, against a release and further jars."""
    javac, java = (tool(name, "a JDK, version 17 or later") for name in ("javac", "java"))
    class_path = os.pathsep.join(str(entry.absolute()) for entry in (classes, *sorted(jars.glob("*.jar")), *libraries))
    classes.mkdir(parents=True, exist_ok=True)
    for suffix in (".java", ".scala"):
        files = {Path(file).name: text for file, text in texts.items() if file.endswith(suffix)}
        if not files:
            continue
        compiler = [javac, *(f"-J{option}" for option in _QUICK_JVM_OPTIONS), "-proc:none", "--release", "17"]
        if suffix == ".scala":
            version = next(jars.glob("scala-library-*.jar")).stem.rpartition("-")[2]
            scala = fetch_artifact(jars, f"org.scala-lang:scala-compiler:{version}").absolute()
            compiler = [
                java,
                *_QUICK_JVM_OPTIONS,
                "-cp",
                f"{scala}{os.pathsep}{jars.absolute()}/*",
                "scala.tools.nsc.Main",
            ]
        with temporary_folder("tidegauge-") as workspace:
            for name, text in files.items():
                (workspace.folder / name).write_text(text, encoding="utf-8")
            options = ["-nowarn", "-encoding", "UTF-8", "-d", str(classes.absolute()), "-cp", class_path]
            status, output = run_guarded([*compiler, *options, *files], workspace, jvm_environment())
        if status:
            raise MissingError(f"the edited sources cannot be compiled with {jars.name}", why=failure_reason(output))

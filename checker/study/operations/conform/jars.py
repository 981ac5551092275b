"""Kafka's jars: fetched once per version with Maven into the user's cache, and checked against known digests."""

from __future__ import annotations

import hashlib
import re
import subprocess
import zipfile
import zlib
from pathlib import Path
from typing import Final

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE, user_cache
from tidegauge.checker.study.operations.children import Workspace, run_guarded, temporary_folder
from tidegauge.checker.study.operations.conform.java import tool
from tidegauge.checker.study.operations.jvm import failure_reason
from tidegauge.model.errors import MissingError, UsageError

#: The versions that were tested, oldest first, each with the digest of its jars: Kafka's own and those that it needs.
TESTED: Final = {
    "3.9.2": "f57c3bb5cdfc7b4760d5e85355aa1c59cb5ae76a3818cdcf0a374af5cf1f5615",
    "4.0.2": "a8653227d66080575b648f5041a50de7b60a350d4ec4ff84c5f5a294f7ba0af5",
    "4.1.2": "0e3dad62856f40c7410b33faf5daecbfe3cd46731bba86124d4dc04cf9fae939",
    "4.2.2": "978f6359f0b1930ad46f78471db1d05174a7dd3211c05c4a3f3b8e5b41dc3f9a",
    "4.3.1": "4815c97ff2e7a63916fab445a26ad0316234e77ed964aac9b74ba93c191691de",
    "4.4.0": "59e6be1f570d54068e8ebcc07290cf27bea670ba110c66a27b6de6e64e4d93df",
}
#: The newest that everything here was tested with.
DEFAULT: Final = "4.3.1"

#: Seconds that Maven may take.
PATIENCE: Final = 600

_POM: Final = Path(__file__).with_name("pom.xml")


def kafka_jars(version: str) -> Path:
    """The folder of a version's jars. Raises `MissingError` if they are not there and cannot be fetched, or are not
    those that were tested."""
    if not re.fullmatch(r"\d+(\.\d+)+", version):
        raise UsageError(f"{version!r} is not a Kafka version", instead=f"Write it as {DEFAULT}")
    cache = user_cache().directory
    if cache is None:
        raise MissingError("there is no folder to keep Kafka's jars in", instead=f"Set {DIRECTORY_VARIABLE} to one")
    folder = cache / "kafka" / version
    if not folder.is_dir():
        _fetch(version, folder)
    # An untested version has no known digest, and passes.
    if TESTED.get(version, digest(folder)) != digest(folder):
        raise MissingError(f"the jars in {folder} are not those that were tested", instead="Remove that folder")
    return folder


def digest(folder: Path) -> str:
    """One SHA-256 of the names and contents of all jars."""
    checksums = (
        f"{hashlib.sha256(jar.read_bytes()).hexdigest()}  {jar.name}\n" for jar in sorted(folder.glob("*.jar"))
    )
    return hashlib.sha256("".join(checksums).encode()).hexdigest()


def _fetch(version: str, folder: Path) -> None:
    """Fetch into a temporary folder first, so that a partial download is never mistaken for a complete one."""
    maven = tool("mvn", "Maven, which fetches Kafka's classes")
    try:
        folder.parent.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        instead = f"Set {DIRECTORY_VARIABLE} to a writable directory"
        raise MissingError(f"cannot create {folder.parent}", why=error.strerror or "", instead=instead) from error
    with temporary_folder(f".{version}.", folder.parent) as workspace:
        jars = _copy_jars(maven, version, workspace, "jars")
        if not _are_intact(version, jars):
            # Maven verifies only what it downloads, so a damaged jar in its local repository would stay for good.
            jars = _copy_jars(
                maven, version, workspace, "again", f"-Dmaven.repo.local={workspace.folder / 'repository'}"
            )
        if TESTED.get(version, digest(jars)) != digest(jars):
            instead = "Check the mirrors in Maven's settings.xml"
            raise MissingError(f"Maven downloads other jars for Kafka {version} than those tested", instead=instead)
        try:
            jars.replace(folder)
        except OSError:
            if not folder.is_dir():  # else another process was faster
                raise


def _copy_jars(maven: str, version: str, workspace: Workspace, name: str, *options: str) -> Path:
    """Have Maven fill a new folder of the workspace."""
    jars = workspace.folder / name
    command = [
        maven,
        "--batch-mode",
        "--quiet",
        "--strict-checksums",
        "-Dstyle.color=never",
        f"--file={_POM}",
        *options,
    ]
    command += ["dependency:copy-dependencies", f"-DoutputDirectory={jars}", f"-Dkafka.version={version}"]
    try:
        status, output = run_guarded(command, workspace, timeout=PATIENCE)
        reason = reason_for_failure(output) if status else ""
    except subprocess.TimeoutExpired:
        reason = f"It has not finished after {PATIENCE} seconds"
    if reason or not jars.is_dir():
        version_hint = f"Tested versions: {', '.join(TESTED)}"
        raise MissingError(f"Maven cannot fetch Kafka {version}", why=reason, instead=version_hint)
    return jars


def _are_intact(version: str, jars: Path) -> bool:
    if version in TESTED:
        return digest(jars) == TESTED[version]
    try:
        for jar in jars.glob("*.jar"):
            with zipfile.ZipFile(jar) as archive:
                if archive.testzip() is not None:
                    return False
    except (zipfile.BadZipFile, zlib.error, EOFError, OSError, NotImplementedError):
        return False
    return True


def reason_for_failure(output: str) -> str:
    """Maven's first error, without its preamble; or why its JVM did not start."""
    output = re.sub(r"\x1b\[[0-9;]*m", "", output)  # some versions reset the colour even in batch mode
    error_line = next((line for line in output.splitlines() if line.startswith("[ERROR]")), None)
    if error_line is None:
        return failure_reason(output) or "it does not say why"
    reason = error_line.removeprefix("[ERROR]").rpartition("Could not ")[2].strip()[:200] or "it does not say why"
    return (
        f"A checksum is wrong or missing, so it cannot {reason}"
        if "Checksum validation failed" in error_line
        else reason
    )

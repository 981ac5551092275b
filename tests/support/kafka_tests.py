"""Runs Kafka's own JUnit tests, with the regression tests that the fixes add to them."""

from __future__ import annotations

import functools
import os
import re
import subprocess
from pathlib import Path
from xml.etree import ElementTree

from tidegauge.checker.study.operations.conform.fixes import patches, sources


def libraries(jars):
    """The test jars of a release, and their dependencies that are not among its own."""
    folder = jars.with_name(f"{jars.name}-tests")
    if not folder.exists():
        new, pom = folder.with_name(f".{folder.name}"), Path(__file__).with_suffix(".xml")
        command = ["mvn", "-B", "-q", "-f", pom, "dependency:copy-dependencies", f"-Dkafka={jars.name}"]
        subprocess.run([*command, f"-DoutputDirectory={new}"], check=True, timeout=600)
        new.rename(folder)
    return [each for each in sorted(folder.glob("*.jar")) if not (jars / each.name).exists()]


def regression_tests(fix):
    """The class and the name of each test that a fix adds."""
    return {
        (re.search(r"/((?:kafka|org)/.*)\.", edit.file)[1].replace("/", "."), name)
        for edit in fix.edits
        if "/src/test/" in edit.file
        for name in re.findall(r"(?:def|void) (test\w+)\(", edit.add)
    }


def compile_tests(classes, fixes, jars):
    """The test classes that the fixes edit, compiled against the release."""
    texts = patches.apply_fixes(fixes, functools.partial(sources.read, jars))
    sources.compile_into(classes, {file: texts[file] for file in texts if "/src/test/" in file}, jars, libraries(jars))
    return classes


def run(folder, jars, first, classes, methods=()):
    """By class and name, the failure of each case of a test, or none. `first` are folders of classes."""
    path = ":".join(map(str, (*first, *sorted(jars.glob("*.jar")), *libraries(jars))))
    java = ["java", "-Xmx2g", "-Xss4m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", path]
    options = [f"--select-class={each}" for each in classes] + [rf"--include-methodname=.*#{each}" for each in methods]
    if os.geteuid() == 0:
        options.append("--exclude-methodname=.*#testInvalidLogDirNotFailLogManager")  # root can write anywhere
    launcher = ["org.junit.platform.console.ConsoleLauncher", "execute", "--details=none", f"--reports-dir={folder}"]
    folder.mkdir()
    ended = subprocess.run([*java, *launcher, *options], cwd=folder, capture_output=True, text=True, timeout=3000)
    report = folder / "TEST-junit-jupiter.xml"
    assert report.exists(), ended.stderr
    results = {}
    for case in ElementTree.parse(report).iter("testcase"):
        if case.find("skipped") is None:
            failure = next((each.text[:600] for each in case if each.tag in ("failure", "error")), None)
            results.setdefault((case.get("classname"), case.get("name").partition("(")[0]), []).append(failure)
    return results


def failures(results):
    return {test: next(filter(None, cases)) for test, cases in results.items() if any(cases)}

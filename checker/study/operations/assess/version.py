"""Chooses the Kafka release that `tidegauge assess` models, from the versions that the input files state."""

from __future__ import annotations

from tidegauge.checker.study.operations.assess.facts import Inputs
from tidegauge.checker.study.operations.configuration import Setting
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import RELEASES, Release


def numbers(version: Setting) -> tuple[int, ...]:
    """Return the version as a tuple that can be compared, such as (4, 1, 2)."""
    return tuple(map(int, version.text.split(".")))


def stated_version(inputs: Inputs) -> str:
    """Return the files' version, at its lowest patch level. Raises `UsageError` unless they name one known release."""
    instead = f"Pass --kafka with one of {', '.join(RELEASES)}"
    if not inputs.versions:
        raise UsageError("no file gives Kafka's version", instead=instead)
    lowest_version = min(inputs.versions, key=numbers)
    for version in inputs.versions:
        if _major_and_minor(version) != _major_and_minor(lowest_version):
            message = f"Kafka's version is {lowest_version.text} here, but {version.text} at {version.where}"
            raise UsageError(message, where=lowest_version.where, instead=instead)
    if _major_and_minor(lowest_version) not in RELEASES:
        message = f"this is Kafka {lowest_version.text}, whose rules assess does not have"
        raise UsageError(
            message, where=lowest_version.where, instead=f"{instead} to assess these settings on that release"
        )
    # the container images whose tag shows no version
    for where in inputs._without_version:
        inputs.unclear(where, f"the version here may not be {lowest_version.text}; --kafka would state it")
    return lowest_version.text


def note_other_versions(inputs: Inputs, release: Release) -> None:
    """Note each file that states another release. That is no error, since --kafka overrides the files."""
    for version in inputs.versions:
        if version.where and _major_and_minor(version) != release.version:
            inputs.note(version.where, f"this is Kafka {version.text}, but {release.version} is assessed")


def _major_and_minor(version: Setting) -> str:
    return ".".join(version.text.split(".")[:2])

"""Which Kafka release to assess."""

from __future__ import annotations

from tidegauge.checker._operations.assess.facts import Inputs
from tidegauge.checker._operations.configuration import Setting
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.releases import RELEASES, Release


def numbers(version: Setting) -> tuple[int, ...]:
    return tuple(map(int, version.text.split(".")))


def stated_version(inputs: Inputs) -> str:
    """The files' version, at its lowest patch level. Raises `UsageError` unless they name one known release."""
    instead = f"Pass --kafka with one of {', '.join(RELEASES)}"
    if not inputs.versions:
        raise UsageError("no file gives Kafka's version", instead=instead)
    first = min(inputs.versions, key=numbers)
    for other in inputs.versions:
        if _minor(other) != _minor(first):
            what = f"Kafka's version is {first.text} here, but {other.text} at {other.where}"
            raise UsageError(what, where=first.where, instead=instead)
    if _minor(first) not in RELEASES:
        what = f"this is Kafka {first.text}, whose rules assess does not have"
        raise UsageError(what, where=first.where, instead=f"{instead} to assess these settings on that release")
    for where in inputs._without_version:
        inputs.unclear(where, f"the version here may not be {first.text}; --kafka would state it")
    return first.text


def note_other_versions(inputs: Inputs, release: Release) -> None:
    """--kafka overrides the files, as --set does."""
    for version in inputs.versions:
        if version.where and _minor(version) != release.version:
            inputs.note(version.where, f"this is Kafka {version.text}, but {release.version} is assessed")


def _minor(version: Setting) -> str:
    return ".".join(version.text.split(".")[:2])

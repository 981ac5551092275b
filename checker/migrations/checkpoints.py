"""Lets a search resume from a checkpoint that an earlier release of tidegauge wrote.

A search can resume only on the very model that it began with. The checkpoint records its release, that release's
corrections of the model, and the choices in the user's spec. On `--resume`, `as_begun` reads the record, and undoes the
changes that later releases made to the model:

    begun          what has changed since                                         undone by
    before 0.3.0   The model has messages in flight.                              `spec._before_messages`
    with 0.3.0     Features are no longer changed to make a state smaller.        `narrowed_features`
    with 0.3.0     Code that assigns a leader's ISR switches ISR messages off.    `_with_isr_messages`
    before 0.5.0   The model was corrected for custom code.                       `_with_0_4_model`
    before 0.14.0  A machine's edited invariants are always checked.              `drop_added_invariants`
    before 0.15.0  Messages that bypass custom code are an error.                 the caller's `allow_merging`
    before 0.15.0  A query is tried as plain Python first.                        `_with_explicit_queries`
    at any time    The file of a shipped example was edited.                      `_with_earlier_file`

A search of unbounded epochs or crashes, which releases before 0.14.0 ran, never resumes: it rested on an assumption
that was not proved. Its files stay as they are, and the proof for all sizes answers the question instead.

What is specific to Kafka is asked through `traits_of`.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.cache import digest_file
from tidegauge.checker.base.shipped_files import specs_folder
from tidegauge.checker.migrations.edited_invariants import drop_added_invariants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.query import PLAIN_FIRST
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import UsageError

# Notes for the report of a search that resumes under earlier rules.
_ISR_MESSAGES_NOTE: Final = (
    "This began with an earlier tidegauge, and keeps its ISR messages, which bypass the custom code."
)
_EARLIER_FILE_NOTE: Final = "This began with an earlier tidegauge, and keeps that release's version of the example."
_UNBOUNDED_NOTE: Final = (
    "The saved search began with an earlier tidegauge, and rested on an unproved assumption. It is not resumed, and "
    "its files are unchanged. This result comes from a new check, in which only a proof for all sizes gives a pass."
)

#: What reading a damaged checkpoint can raise. Resuming reports the damage.
_DAMAGE: Final = (OSError, ValueError, TypeError, LookupError, AttributeError, RecursionError)

#: The folder among the shipped specs that has earlier versions of their files, byte for byte.
_EARLIER_FOLDER: Final = "earlier"


def as_begun(spec: Spec, checkpoint: Path | None) -> Spec:
    """Return the spec with the rules that the search in a checkpoint began with, which may be an earlier release's.

    Raises `UsageError` if the search had unbounded epochs or crashes, and the spec has numbers.
    """
    if checkpoint is None:
        return spec
    if has_unbounded_search(spec, checkpoint):
        return replace(spec, notes=_UNBOUNDED_NOTE)
    with suppress(*_DAMAGE):
        identities = _read_identities(checkpoint)
        if not identities[0].get("origin", {}).get(PLAIN_FIRST):
            spec = _with_explicit_queries(spec)
        if any("origin" not in identity for identity in identities):  # from before 0.3.0, which added the messages
            return _with_0_4_model(spec._before_messages())
        origin = identities[0]["origin"]
        _require_finite_bounds(origin, checkpoint)
        spec = _with_earlier_file(spec, origin["subject"]["code"] or ())  # None if no file defines the protocol
        spec = drop_added_invariants(spec, origin["subject"]["properties"])
        features = origin["subject"]["features"]
        # The corrections date the checkpoint: "custom-proposals" came with 0.4.0, and "custom-commits" with 0.5.0.
        if "custom-proposals" not in origin["corrections"]:
            spec = _with_isr_messages(spec, features)
        # Release 0.3.0 changed some features by itself, to fit its limit on the size of a state.
        if earlier_features := traits_of(spec.protocol_source).earlier.narrowed_features(features):
            spec = spec.changed(features=earlier_features)
        if "custom-commits" not in origin["corrections"]:
            spec = _with_0_4_model(spec)
    return spec


def has_unbounded_search(spec: Spec, checkpoint: Path | None) -> bool:
    """Whether both the spec and the checkpoint are about unbounded epochs or crashes."""
    if checkpoint and spec.unbounded:
        with suppress(*_DAMAGE):
            identity = _read_identities(checkpoint)[0]
            # Before 0.3.0, a checkpoint did not record its bounds, so the user's word counts.
            return "origin" not in identity or bool(_list_unbounded(identity["origin"]))
    return False


def _read_identities(checkpoint: Path) -> list[dict[str, Any]]:
    """Read the file `identity`, which has the record. In a distributed search, each process has one in a subfolder."""
    files = (*checkpoint.glob("identity"), *checkpoint.glob("*/identity"))
    return [json.loads(file.read_bytes()) for file in files if file.is_file()]


def _list_unbounded(origin: Mapping[str, Any]) -> list[str]:
    return [name for name, value in origin["subject"]["bounds"].items() if value == UNBOUNDED]


def _require_finite_bounds(origin: Mapping[str, Any], checkpoint: Path) -> None:
    if names := _list_unbounded(origin):
        flags = " ".join(f"--{name} {UNBOUNDED}" for name in names)
        raise UsageError(
            f"{checkpoint} has a search with {flags}, which tidegauge {origin['release']} began",
            why="Such a search rested on an unproved assumption, and no longer resumes",
            instead=f"Leave out --resume to check these bounds, or give {flags} to try a proof for all sizes",
        )


def _with_explicit_queries(spec: Spec) -> Spec:
    """Return the spec with its queries tried in the explicit dialect first, or this very spec if they already are."""
    queries = tuple(replace(query, _is_explicit_first=True) for query in spec.queries)
    return spec if queries == spec.queries else replace(spec, queries=queries)


def _with_earlier_file(spec: Spec, digests: Sequence[str]) -> Spec:
    """Replace a shipped protocol's file with its earlier version, if that has one of the stored digests."""
    source = spec.protocol_source
    if not isinstance(source, UserSource) or not source.path.resolve().is_relative_to(specs_folder()):
        return spec
    earlier_path = specs_folder() / _EARLIER_FOLDER / source.path.name
    if earlier_path == source.path or not earlier_path.is_file() or digest_file(earlier_path) not in digests:
        return spec
    return replace(spec, protocol_source=replace(source, path=earlier_path), notes=_EARLIER_FILE_NOTE)


def _with_0_4_model(spec: Spec) -> Spec:
    """Return the spec with the model of 0.4.0, if that differs. Its expected results are then dropped."""
    source = spec.protocol_source
    # Building the protocols runs the user's code, whose prints must go to standard error.
    with prints_aside():
        older_source = traits_of(source).earlier.uncorrected()
        if older_source == source or older_source.protocol().content_hash == source.protocol().content_hash:
            return spec
    return replace(spec, protocol_source=older_source, expect={}, counts=None)


def _with_isr_messages(spec: Spec, features: Mapping[str, str]) -> Spec:
    """Return the spec with its ISR messages, which 0.3.0 kept even if custom code assigns a leader's ISR or proposal.

    `features` are those that the checkpoint records.
    """
    source = spec.protocol_source
    feature = "isr_messages"
    # `fallback()` lists the features that are switched off because custom code conflicts with them.
    has_messages = feature not in traits_of(source).fallback()
    if has_messages:
        return spec
    # A protocol in the user's own file has a switch for the rules of 0.3.0. That does not always bring the messages
    # back, since those rules also dropped them for some code, such as code that assigns the controller's ISR.
    if isinstance(source, UserSource):
        older_source = replace(source, _as_in_0_3=True)
        had_messages = feature not in traits_of(older_source).fallback()
        if had_messages:  # this is another model, so the spec's expected results do not apply
            return replace(spec, protocol_source=older_source, notes=_ISR_MESSAGES_NOTE, expect={}, counts=None)
    # A feature that is set explicitly is not switched off. `changed` drops the expected results by itself.
    if feature in features:
        return replace(spec.changed(features={feature: features[feature]}), notes=_ISR_MESSAGES_NOTE)
    return spec

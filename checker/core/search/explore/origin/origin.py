"""Records where a checkpoint's search came from, and uses that record to explain why the search cannot resume.

A checkpoint has an identity, a JSON file with the hash of the model, its symmetry and its state layout. A search
resumes only if these are unchanged. A hash cannot say what differs, so the identity also has an `origin`, with the
release, the user's choices and the state-space reductions in use.

If the hashes differ, `disk/checkpoint.py` calls `explained`, which compares the two origins. Its error names other
options ("… with epochs=3"), other reductions, or a correction of the model in a later release. The releases before
0.3.0 write no origin and ignore it, so for their checkpoints `inferred` has to guess.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.prove.reductions.certificate import ReductionCertificate
from tidegauge.checker.core.search.explore.origin.corrections import CORRECTIONS, Correction
from tidegauge.checker.core.search.explore.origin.model_choices import ModelChoices
from tidegauge.model.errors import UsageError
from tidegauge.model.language.protocol import Protocol

_START_AGAIN: Final = "Start again in a new directory"
_SAME_OPTIONS: Final = "Use the spec and options that it was started with, or start again in a new directory"


def recorded(origin: Mapping[str, Any] | None, searched: Protocol, certificate: object) -> dict[str, Any]:
    """Return the `origin` to add to the identity of a checkpoint, given the protocol that is `searched`.

    It lists the reductions and the predicates that they preserve. So a release that would choose other reductions can
    still rebuild the protocol that was searched.
    """
    if origin is None:
        return {}
    reductions = None
    if isinstance(certificate, ReductionCertificate):
        reductions = [f"{reduction.kind} {reduction.name}" for reduction in certificate.results if reduction.is_used]
    predicates = [*searched.invariant_names, *searched.witness_names]
    # `revised` tells this checkpoint from those of older releases; `read_recorded_reductions` explains why.
    return {"origin": {**origin, "reductions": reductions, "revised": True, "predicates": predicates}}


def read_recorded_reductions(checkpoint: Path) -> tuple[bool, list[str] | None]:
    """Return whether the search began with the revised declarations of reductions, and the reductions that it used.

    A later release revised which reductions a model declares, and older searches need the earlier declarations. If the
    checkpoint does not record its reductions, return False and None.
    """
    with suppress(OSError, ValueError, TypeError, LookupError, RecursionError):  # resuming reports the damage
        # In a distributed search, each process has a subfolder with an identity.
        file, *_ = sorted((*checkpoint.glob("identity"), *checkpoint.glob("*/identity")))
        origin = json.loads(file.read_bytes())["origin"]
        return "revised" in origin, list(origin["reductions"])
    return False, None


def explained(folder: Path, stored: Mapping[str, Any], wanted: Mapping[str, Any]) -> UsageError | None:
    """Return an error that says why the `stored` identity has another model than the `wanted` one, or None if
    unknown.
    """
    stored_origin = stored["origin"]
    current_origin = wanted["origin"]
    is_upgraded = stored_origin["release"] != current_origin["release"]
    use_same_release = f"Resume it with tidegauge {stored_origin['release']}, or start again in a new directory"
    if stored_origin["unreduced"] == current_origin["unreduced"]:  # the hash of the model before its reductions
        # If reductions are on, a new release has probably chosen others. Otherwise the user's options are the cause.
        message = f"{folder} has a search of this model with other reductions"
        return UsageError(
            message, instead=use_same_release if is_upgraded and current_origin["reductions"] else _SAME_OPTIONS
        )
    # An origin's `subject` has the user's choices, such as features and bounds.
    choices = ModelChoices(**current_origin["subject"])
    if differences := choices.describe_differences(stored_origin["subject"]):
        return UsageError(
            f"{folder} has a search of {stored_origin['spec']} with {listed(differences)}", instead=_SAME_OPTIONS
        )
    # The spec is the same, so a correction is the likely cause. But without a digest of the user's code
    # (`choices.code`), that code may be what has changed.
    missed_fixes = [fix for fix in CORRECTIONS if fix.name not in stored_origin["corrections"] and fix.affects(choices)]
    if missed_fixes:
        return _make_correction_error(folder, missed_fixes, is_certain=choices.code is not None)
    if is_upgraded and choices.code is not None:
        return UsageError(
            f"{folder} has a search of this spec as another release modelled it", instead=use_same_release
        )
    return None


def inferred(
    folder: Path, stored: Mapping[str, Any], wanted: Mapping[str, Any], release: str, steps: int | None
) -> UsageError | None:
    """Guess what `explained` would say, for a checkpoint of an early `release`, which has no origin.

    `steps` is the number of steps in the checkpoint's protocol. Return None if it seems to belong to another spec.
    """
    current_origin = wanted["origin"]
    later_fixes = (fix for fix in CORRECTIONS if _parse_version(fix.release) > _parse_version(release))
    missed_fixes = [fix for fix in later_fixes if fix.affects(ModelChoices(**current_origin["subject"]))]
    # A difference that none of these corrections explains shows another spec.
    if not missed_fixes or stored.get("symmetry") != wanted["symmetry"]:
        return None
    if stored.get("packing") != wanted["packing"] and not any(fix.changes_layout for fix in missed_fixes):
        return None
    if steps not in (None, current_origin["steps"]) and not any(fix.changes_steps for fix in missed_fixes):
        return None
    return _make_correction_error(folder, missed_fixes, is_certain=False)


def _make_correction_error(folder: Path, corrections: Sequence[Correction], *, is_certain: bool) -> UsageError:
    """Return the error for a search from before these corrections. Unless that is certain, it names other causes."""
    message = f"{folder} has a search from before this model was corrected"
    explanation = " ".join(f"Correction {fix.name} ({fix.release}): {fix.description}" for fix in corrections)
    if is_certain:
        return UsageError(message, why=explanation, instead=_START_AGAIN)
    return UsageError(
        f"{message}, or of another spec or other options",
        why=explanation,
        instead="If it was started with this command, start again in a new directory",
    )


def _parse_version(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))

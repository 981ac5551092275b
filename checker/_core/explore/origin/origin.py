"""The `origin` in a checkpoint's identity. It says how to rebuild what was searched, and explains a refusal to resume.

A checkpoint's *identity* is a JSON file with the hash of the model, its symmetry and its packing. A search resumes only
if those are the same. If the hash differs, `explained` compares the two origins to say why: other options, other
reductions, or a correction of the model in a later release.

The releases before 0.3.0 write no origin, and ignore it.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.explore.origin.corrections import CORRECTIONS, Correction
from tidegauge.checker._core.explore.origin.subject import Subject
from tidegauge.checker._core.prove.reductions.certificate import ReductionCertificate
from tidegauge.model.errors import UsageError
from tidegauge.model.language.protocol import Protocol

_START_AGAIN: Final = "Start again in a new directory"
_SAME_OPTIONS: Final = "Use the spec and options that it was started with, or start again in a new directory"


def recorded(origin: Mapping[str, Any] | None, searched: Protocol, certificate: object) -> dict[str, Any]:
    """Return the `origin` to add to a checkpoint's identity.

    It lists the reductions and the predicates that they preserve. So a release that would choose others can still
    rebuild the protocol that was searched.
    """
    if origin is None:
        return {}
    reductions = None
    if isinstance(certificate, ReductionCertificate):
        reductions = [f"{each.kind} {each.name}" for each in certificate.results if each.is_used]
    predicates = [*searched.invariant_names, *searched.witness_names]
    return {"origin": {**origin, "reductions": reductions, "revised": True, "predicates": predicates}}


def begun_with(checkpoint: Path) -> tuple[bool, list[str] | None]:
    """Return whether the search began with a model's `Revision`, and the reductions that it used.

    A `Revision` is a later release's change to the declared reductions. If the checkpoint does not record its
    reductions, return False and None.
    """
    with suppress(OSError, ValueError, TypeError, LookupError, RecursionError):  # resuming reports the damage
        # On a cluster, each member has a subfolder with an identity.
        file, *_ = sorted((*checkpoint.glob("identity"), *checkpoint.glob("*/identity")))
        origin = json.loads(file.read_bytes())["origin"]
        return "revised" in origin, list(origin["reductions"])
    return False, None


def explained(folder: Path, stored: Mapping[str, Any], wanted: Mapping[str, Any]) -> UsageError | None:
    """Return an error that says why a stored identity has another model than the wanted one, or None if unknown."""
    then = stored["origin"]
    now = wanted["origin"]
    is_upgraded = then["release"] != now["release"]
    same_release = f"Resume it with tidegauge {then['release']}, or start again in a new directory"
    if then["unreduced"] == now["unreduced"]:  # the hash of the model before its reductions
        what = f"{folder} has a search of this model with other reductions"
        return UsageError(what, instead=same_release if is_upgraded and now["reductions"] else _SAME_OPTIONS)
    subject = Subject(**now["subject"])  # what the user chose about the model
    if differences := subject.differences(then["subject"]):
        return UsageError(f"{folder} has a search of {then['spec']} with {listed(differences)}", instead=_SAME_OPTIONS)
    # The spec is the same. But without a digest of its code, that may be what has changed.
    missed = [fix for fix in CORRECTIONS if fix.name not in then["corrections"] and fix.concerns(subject)]
    if missed:
        return _corrected(folder, missed, is_certain=subject.code is not None)
    if is_upgraded and subject.code is not None:
        return UsageError(f"{folder} has a search of this spec as another release modelled it", instead=same_release)
    return None


def inferred(
    folder: Path, stored: Mapping[str, Any], wanted: Mapping[str, Any], release: str, steps: int | None
) -> UsageError | None:
    """Guess what `explained` would say, for a checkpoint of an early `release`, which has no origin.

    `steps` is the number of steps that its marks record. Return None if it seems to be of another spec.
    """
    now = wanted["origin"]
    later = (fix for fix in CORRECTIONS if _version(fix.release) > _version(release))
    missed = [fix for fix in later if fix.concerns(Subject(**now["subject"]))]
    # A difference that none of these corrections explains shows another spec.
    if not missed or stored.get("symmetry") != wanted["symmetry"]:
        return None
    if stored.get("packing") != wanted["packing"] and not any(fix.changes_layout for fix in missed):
        return None
    if steps not in (None, now["steps"]) and not any(fix.changes_steps for fix in missed):
        return None
    return _corrected(folder, missed, is_certain=False)


def _corrected(folder: Path, corrections: Sequence[Correction], *, is_certain: bool) -> UsageError:
    """Return the error for a search from before these corrections. Unless that is certain, it names other causes."""
    what = f"{folder} has a search from before this model was corrected"
    why = " ".join(f"Correction {each.name} ({each.release}): {each.sentence}" for each in corrections)
    if is_certain:
        return UsageError(what, why=why, instead=_START_AGAIN)
    return UsageError(
        f"{what}, or of another spec or other options",
        why=why,
        instead="If it was started with this command, start again in a new directory",
    )


def _version(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))

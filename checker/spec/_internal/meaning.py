"""What a good verdict assumes, and what the weaker invariants skip."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress

from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.protocol import Protocol


def assumption_of(spec: Spec) -> str:
    """Completes "assuming that …"; empty if the spec assumes nothing."""
    if (assumed := traits_of(spec.protocol_source).assumption()) is not None:
        return assumed
    staged = _staged(spec)  # a custom protocol may come from `kafka()`
    return staged._assumes if staged else ""


def assuming(spec: Spec) -> str:
    """The sentence that goes with a good verdict."""
    assumed = assumption_of(spec)
    return assumed and f"This assumes that {assumed}."


def skipped(spec: Spec, holding: Iterable[str]) -> dict[str, str]:
    """What to say of each of the invariants that has a stronger form, unless custom code has taken either name."""
    traits = traits_of(spec.protocol_source)
    names = [name for name in holding if name in traits.stronger]
    if names and (spec.code or not traits.is_shipped):
        staged = _staged(spec)
        ours = {each.name for each in staged.invariants if each.place and each.place.is_ours} if staged else set()
        ours.update(staged._unrequested if staged else ())
        names = [name for name in names if {name, traits.stronger[name][1]} <= ours]
    return {name: "skips {}; {} does not".format(*traits.stronger[name]) for name in names}


def _staged(spec: Spec) -> Protocol | None:
    """None if its files have changed since it was checked, and no longer work."""
    with suppress(TidegaugeError), sized_for_proofs():
        return spec.window().full_protocol()
    return None

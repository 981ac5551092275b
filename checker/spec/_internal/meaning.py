"""What a good verdict assumes, and what the weaker invariants skip."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from tidegauge.checker._base.text import agreeing, count_text, listed
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import CLUSTER, SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.wording import in_words, merges_text, weakened_text
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language.protocol import Predicate, Protocol

#: A name whose plural ends in a plain s.
_PLAIN_NOUN = re.compile(r"[a-z]+(?<!ed|ng|.[hsxyz])")
_UNCORRECTED = (
    "This is from before 0.5.0, and keeps the rules that it had then. They do not acknowledge a commit by custom "
    "code, or lack a step of careful operation. That can hide a loss, so check it again."
)


def caveats_of(spec: Spec) -> list[Caveat]:
    """List what qualifies any verdict about the spec. It may stage its protocol."""
    texts = {CaveatKind.ASSUMES: assumption_of(spec), CaveatKind.FIXES: fixes_text(spec)}
    texts |= {CaveatKind.MERGES: merges_text(spec), CaveatKind.WEAKENED: weakened_text(spec)}
    edits = traits_of(spec.protocol_source).edits()
    with suppress(TidegaugeError), sized_for_proofs():
        texts[CaveatKind.IN_FLIGHT] = in_flight_text(edits.world().per_pair()) if edits else ""
    merged = (Caveat(CaveatKind.MERGED, steps) for steps in traits_of(spec.protocol_source).merged_steps())
    skips = (Caveat(CaveatKind.SKIPS, text, name) for name, text in skipped(spec, spec.invariants).items())
    return [*_warnings(spec), *(Caveat(kind, text) for kind, text in texts.items() if text), *merged, *skips]


def idle_caveats(idle: Sequence[str], unseen: Sequence[str]) -> Iterator[Caveat]:
    if idle:
        yield Caveat(CaveatKind.IDLE, f"{listed(idle)} {agreeing(len(idle), 'are')} never enabled.")
    if unseen:
        yield Caveat(CaveatKind.UNSEEN, f"{listed(unseen)} {agreeing(len(unseen), 'are')} not seen to run.")


def assumption_of(spec: Spec) -> str:
    """Completes "assuming that …"; empty if the spec assumes nothing."""
    if (assumed := traits_of(spec.protocol_source).assumption()) is not None:
        return assumed
    staged = _staged(spec)  # a custom protocol may come from `kafka()`
    return staged._assumes if staged else ""


def assuming(spec: Spec) -> str:
    """The sentences that go with a good verdict."""
    return assuming_text(assumption_of(spec), fixes_text(spec))


def assuming_text(assumed: str, fixes: str) -> str:
    return " ".join(filter(None, (assumed and f"This assumes that {assumed}.", fixes)))


def fixes_text(spec: Spec) -> str:
    fixes = traits_of(spec.protocol_source).unreleased_fixes()
    which = "unreleased fixes, such as that" if len(fixes) > 1 else "an unreleased fix"
    return f"The rules have {which} for Kafka's {fixes[0]} bug." if fixes else ""


def skipped(spec: Spec, holding: Iterable[str]) -> dict[str, str]:
    """What to say of each of the properties that has a stronger form, unless custom code has taken either name."""
    traits = traits_of(spec.protocol_source)
    names = [name for name in holding if name in traits.stronger]
    if names and (spec.code or not traits.is_shipped):
        staged = _staged(spec)
        ours = {each.name for each in staged.properties if each.place and each.place.is_ours} if staged else set()
        if staged:
            ours.update(staged._unrequested)  # These are built in too, but are added only when a spec selects them.
        names = [name for name in names if {name, traits.stronger[name][1]} <= ours]
    return {name: "skips {}; {} does not".format(*traits.stronger[name]) for name in names}


def gloss(spec: Spec, predicate: Predicate) -> str:
    """A shipped invariant in a few words; empty for a user's of the same name."""
    is_ours = predicate.place and predicate.place.is_ours
    return traits_of(spec.protocol_source).glosses.get(predicate.name, "") if is_ours else ""


def _staged(spec: Spec) -> Protocol | None:
    with suppress(TidegaugeError), sized_for_proofs():
        return spec.window().full_protocol()
    return None


def sizes_text(spec: Spec, lifted: Collection[str]) -> str:
    """`3 replicas, min insync 2; any log size, records and epochs`: what a proof covers."""
    fixed = in_words({name: value for name, value in spec.stated_bounds().items() if name not in lifted})
    return f"{fixed}; any {listed([name.replace('_', ' ') for name in lifted])}" if lifted else fixed


def is_for_all_sizes(bounds: Collection[tuple[str, int | str]]) -> bool:
    return bool(bounds) and not any(name in SIZES and isinstance(value, int) for name, value in bounds)


def is_for_any_cluster(bounds: Collection[tuple[str, int | str]]) -> bool:
    return any(name in CLUSTER and not isinstance(value, int) for name, value in bounds)


def in_flight_text(per_pair: Mapping[str, int]) -> str:
    """`at most 2 answers in flight for each pair`, or nothing if no kind has such a limit."""
    counts = [
        count_text(most, f"{name}s" if _PLAIN_NOUN.fullmatch(name) else f"{name} messages")
        for name, most in per_pair.items()
    ]
    return f"at most {listed(counts)} in flight for each pair" if counts else ""


def cluster_text(replicas: int, quorum: int) -> str:
    return f"{count_text(replicas, 'replicas')} and min ISR {quorum}"


def scope_text(bounds: Collection[tuple[str, int | str]]) -> str:
    """`for all sizes (3 replicas, min insync 2)`, or `within bounds (…)`: where a verdict was reached."""
    fixed = {name: value for name, value in bounds if isinstance(value, int)}
    if is_for_any_cluster(bounds):
        return f"for all sizes and any cluster{f' ({in_words(fixed)})' if fixed else ''}"
    if is_for_all_sizes(bounds):
        return f"for all sizes ({in_words(fixed)})"
    return f"within bounds ({in_words(dict(bounds))})" if bounds else ""


def spec_warnings(spec: Spec) -> list[str]:
    """Say how the model that is checked differs from the one that the user asked for."""
    return [*map(str, _warnings(spec))]


def _warnings(spec: Spec) -> Iterator[Caveat]:
    traits = traits_of(spec.protocol_source)
    yield from (Caveat(CaveatKind.FALLBACK, text, name) for name, text in traits.fallback_warnings().items())
    yield from (Caveat(CaveatKind.MISNAMED, text, place.portable, place) for place, text in traits.slips().items())
    bounds = ""
    with suppress(TidegaugeError), sized_for_proofs(), prints_aside():
        bounds = listed([f"{name} = 0" for name in traits.ignored_bounds()])
    if bounds:
        text = f"The custom crash rule is not limited by {bounds}. To limit it, give 1 or more."
        yield Caveat(CaveatKind.UNLIMITED, text, "bounds")
    if getattr(spec.protocol_source, "_as_in_0_4", False):
        yield Caveat(CaveatKind.OLDER_RULES, _UNCORRECTED)


def own_line(spec: Spec, key: str) -> SourceLocation | None:
    """Return the line of a key, if it is in the spec's own file and not in a base."""
    place = spec.document.lines.get((key,))
    return place if place and Path(place.file) == spec.path else None


def declaring(key: str, names: Sequence[str], line: SourceLocation | None) -> str:
    """Say how to list these names under a key that may have a line: `change mine.toml:9 to restricts = ["write"]`."""
    text = f"{key} = {json.dumps([*names])}"
    return f"change {line} to {text}" if line else f"write {text} at the top of the spec"


def shown_name(spec: Spec) -> str:
    """Every new project has a spec named `machine`, so a report calls it by its folder."""
    if spec.name == "machine" and spec.code:
        return spec.code[0].absolute().parent.resolve().name or spec.name
    return spec.name

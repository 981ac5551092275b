"""Words the small print of a verdict, so that all reports say the same about what `holds` covers.

The first part lists the caveats that follow from the spec alone, such as "The rules have an unreleased fix for Kafka's
re-election bug." The facts come from `traits_of(spec.protocol_source)`, which knows the spec's kind of protocol. Some
need the model to be built. That happens under `sized_for_proofs`, which allows states too large to search, and an error
there only leaves the sentence out.

The second part words the scope of a verdict, such as "for all sizes (3 replicas, min ISR 2)". The third has the
warnings that the checked model is not the one that the user asked for, and the last helps messages to refer to a spec.
"""

from __future__ import annotations

import enum
import json
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from tidegauge.checker.base.text import agreeing, count_text, listed
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.proof import CLUSTER, SIZES
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.checker.spec.wording import in_words, merges_text, weakened_text
from tidegauge.model.errors import SourceLocation, TidegaugeError
from tidegauge.model.language.calls.roles import WAITING_CALLS
from tidegauge.model.language.calls.wording import list_uncaught_calls
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.recovery import RECOVERABILITY

#: A name whose plural ends in a plain s.
_PLAIN_NOUN = re.compile(r"(waiting )?[a-z]+(?<!ed|ng|.[hsxyz])")


def caveats_of(spec: Spec) -> list[Finding]:
    """List what qualifies any verdict about the spec. This may have to build the spec's protocol."""
    texts = {FindingKind.ASSUMES: assumption_of(spec), FindingKind.FIXES: fixes_text(spec)}
    # The model may merge Kafka's steps, such as "fetch requests and their arrival", and so miss a bug that needs a
    # delay there. `MERGES` names them all in one sentence. `WEAKENED` warns if the spec's name suggests separate steps.
    texts |= {FindingKind.MERGES: merges_text(spec), FindingKind.WEAKENED: weakened_text(spec)}
    with suppress(TidegaugeError), sized_for_proofs():
        texts[FindingKind.IN_FLIGHT], texts[FindingKind.CALL_LIMIT] = traits_of(spec.protocol_source).describe_limits()
    # `MERGED` has the same steps as `MERGES`, with one caveat for each.
    merge_caveats = (Finding(FindingKind.MERGED, steps) for steps in traits_of(spec.protocol_source).merged_steps())
    skip_caveats = (Finding(FindingKind.SKIPS, text, name) for name, text in skipped(spec, spec.invariants).items())
    return [
        *traits_of(spec.protocol_source).list_warnings(),
        *(Finding(kind, text) for kind, text in texts.items() if text),
        *merge_caveats,
        *skip_caveats,
    ]


def unused_action_caveats(dead_actions: Sequence[str], uncovered_actions: Sequence[str]) -> Iterator[Finding]:
    """Yield caveats for the actions that are proved never to run, and for the actions that no search has seen run."""
    if dead_actions:
        yield Finding(FindingKind.IDLE, f"{listed(dead_actions)} {agreeing(len(dead_actions), 'are')} never enabled.")
    if uncovered_actions:
        yield Finding(
            FindingKind.UNSEEN,
            f"{listed(uncovered_actions)} {agreeing(len(uncovered_actions), 'are')} not seen to run.",
        )


def assumption_of(spec: Spec) -> str:
    """Return the words that complete "assuming that …", or "" if the spec assumes nothing."""
    if (assumption := traits_of(spec.protocol_source).assumption()) is not None:
        return assumption
    # A custom protocol may be built on Kafka's model, and then carries that model's assumption.
    protocol = _try_build_protocol(spec)
    return ", and that ".join(filter(None, (protocol._assumes, _describe_uncaught_calls(protocol)))) if protocol else ""


def _describe_uncaught_calls(protocol: Protocol) -> str:
    names = list_uncaught_calls(protocol)
    return f"a timeout of {' or '.join(names)} only ends the action, since no `except` catches it" if names else ""


def assuming(spec: Spec) -> str:
    """Return the sentences about assumptions and unreleased fixes that accompany `holds`."""
    return assuming_text(assumption_of(spec), fixes_text(spec))


def assuming_text(assumption: str, fixes: str) -> str:
    return " ".join(filter(None, (assumption and f"This assumes that {assumption}.", fixes)))


def fixes_text(spec: Spec) -> str:
    fixes = [*traits_of(spec.protocol_source).unreleased_fixes()]
    if len(fixes) == 2:
        return f"The rules have unreleased fixes for Kafka's {fixes[0]} and {fixes[1]} bugs."
    fixes_phrase = "unreleased fixes, such as that" if len(fixes) > 1 else "an unreleased fix"
    return f"The rules have {fixes_phrase} for Kafka's {fixes[0]} bug." if fixes else ""


def skipped(spec: Spec, holding: Iterable[str]) -> dict[str, str]:
    """Return, for each of these invariants that has a stronger version, a phrase about the cases that it skips.

    For example, NoAcknowledgedLoss "skips states without a working leader; Durability does not". That is true only of
    the built-in invariants, so it is left out if the user's code defines either name.
    """
    traits = traits_of(spec.protocol_source)
    entries = {name: traits.stronger_invariants[name] for name in holding if name in traits.stronger_invariants}
    # Only a user's files or a custom protocol can redefine a name, so other specs need not be built.
    if entries and (spec.code or not traits.is_shipped):
        builtin_names = _find_builtin_properties(spec)
        entries = {
            name: (cases, stronger) for name, (cases, stronger) in entries.items() if {name, stronger} <= builtin_names
        }
    return {name: "skips {}; {} does not".format(*entry) for name, entry in entries.items()}


def _find_builtin_properties(spec: Spec) -> set[str]:
    """Return the properties that tidegauge's own files define, including optional ones that are not selected."""
    protocol = _try_build_protocol(spec)
    if not protocol:
        return set()
    names = {predicate.name for predicate in protocol.properties if predicate.place and predicate.place.is_ours}
    return names.union(protocol._unrequested)


def gloss(spec: Spec, predicate: Predicate) -> str:
    """Describe a built-in invariant in a few words. Return "" for a user's invariant, even of the same name."""
    is_builtin = predicate.place and predicate.place.is_ours
    return traits_of(spec.protocol_source).invariant_summaries.get(predicate.name, "") if is_builtin else ""


def _try_build_protocol(spec: Spec) -> Protocol | None:
    """Return the spec's protocol at finite bounds, even if it is too large to search, or None if it has an error."""
    with suppress(TidegaugeError), sized_for_proofs():
        finite_spec = spec.window()
        return finite_spec.full_protocol()
    return None


# The scope of a verdict. A bound without a limit has a word in place of its number.


def sizes_text(spec: Spec, lifted: Collection[str]) -> str:
    """Say what a proof covers if the `lifted` bounds are arbitrary: `3 replicas; any log size, records and epochs`."""
    fixed_text = in_words({name: value for name, value in spec.stated_bounds().items() if name not in lifted})
    return f"{fixed_text}; any {listed([name.replace('_', ' ') for name in lifted])}" if lifted else fixed_text


class Extent(enum.Enum):
    """How far a verdict reaches."""

    STATED = enum.auto()  # the bounds of the spec
    CHOSEN = enum.auto()  # fixed bounds that the checker has chosen
    ALL_SIZES = enum.auto()  # any log size, records and epochs
    ANY_CLUSTER = enum.auto()  # all sizes, with any number of replicas and any min ISR


def classify_bounds(bounds: Collection[tuple[str, int | str]]) -> Extent:
    if is_for_any_cluster(bounds):
        return Extent.ANY_CLUSTER
    if is_for_all_sizes(bounds):
        return Extent.ALL_SIZES
    return Extent.CHOSEN if bounds else Extent.STATED


def is_for_all_sizes(bounds: Collection[tuple[str, int | str]]) -> bool:
    """Return whether the log size, records and epochs are all unlimited."""
    return bool(bounds) and not any(name in SIZES and isinstance(value, int) for name, value in bounds)


def is_for_any_cluster(bounds: Collection[tuple[str, int | str]]) -> bool:
    """Return whether the number of replicas or the min ISR is unlimited."""
    return any(name in CLUSTER and not isinstance(value, int) for name, value in bounds)


def in_flight_text(per_pair: Mapping[str, int]) -> str:
    """Return a phrase such as `at most 2 answers in flight for each pair`, or "" if no kind of message has a limit."""
    counts = [
        count_text(limit, f"{name}s" if _PLAIN_NOUN.fullmatch(name) else f"{name} messages")
        for name, limit in per_pair.items()
    ]
    return f"at most {listed(counts)} in flight for each pair" if counts else ""


def cluster_text(replicas: int, min_isr: int) -> str:
    return f"{count_text(replicas, 'replicas')} and min ISR {min_isr}"


def scope_text(bounds: Collection[tuple[str, int | str]]) -> str:
    """Say where a verdict applies: `for all sizes (3 replicas, min ISR 2)`, or `within bounds (…)`."""
    # Only a machine is proved for all sizes, and its verdict states the waiting calls by itself.
    fixed_bounds = {name: value for name, value in bounds if isinstance(value, int) and name != WAITING_CALLS}
    if is_for_any_cluster(bounds):
        return f"for all sizes and any cluster{f' ({in_words(fixed_bounds)})' if fixed_bounds else ''}"
    if is_for_all_sizes(bounds):
        return f"for all sizes ({in_words(fixed_bounds)})"
    return f"within bounds ({in_words(dict(bounds))})" if bounds else ""


# Warnings that the model is not the one that the user asked for


def advise_on_unselected(spec: Spec, name: str) -> str:
    """Say how to accept a stuck state, which is the only violation that is sought although the spec does not ask."""
    is_unasked = name not in spec.invariants and name == RECOVERABILITY and not spec.section
    return f"To accept a design that can get stuck, write {PROGRESS} = [] in its spec" if is_unasked else ""


def spec_warnings(spec: Spec) -> list[str]:
    """Say how the model that is checked differs from the one that the user asked for."""
    return [*map(str, traits_of(spec.protocol_source).list_warnings())]


# Referring to a spec in a message


def line_in_own_file(spec: Spec, key: str) -> SourceLocation | None:
    """Return the line of a key, if it is in the spec's own file and not in a spec that it extends."""
    location = spec.document.lines.get((key,))
    return location if location and Path(location.file) == spec.path else None


def declaration_advice(key: str, names: Sequence[str], line: SourceLocation | None) -> str:
    """Tell the user how to list these names under a key, as in `change mine.toml:9 to restricts = ["write"]`."""
    text = f"{key} = {json.dumps([*names])}"
    return f"change {line} to {text}" if line else f"write {text} at the top of the spec"


def spec_display_name(spec: Spec) -> str:
    """Return the name for headings."""
    return name_project(spec.name, spec.code[0]) if spec.code else spec.name


#: The names of the specs that `new` writes.
PROJECT_SPECS = ("machine", "design")


def name_project(spec_name: str, file: Path) -> str:
    """Every new project has a spec named `machine` or `design`, so such a spec goes by the folder of its file."""
    folder, _, stem = spec_name.removesuffix(".py").rpartition("/")
    if stem not in PROJECT_SPECS:
        return spec_name
    return folder.strip("./") or file.absolute().parent.resolve().name or spec_name

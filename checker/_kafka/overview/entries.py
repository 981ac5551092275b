"""The checks behind each row of `overview`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._kafka.overview.tables import TABLES
from tidegauge.checker.spec import Expectation, Spec, load_spec
from tidegauge.checker.spec.shipped import shipped_specs
from tidegauge.model.kafka._proofs.assumption import ASSUMED
from tidegauge.model.kafka.releases import CURRENT

LOSS: Final = "NoAcknowledgedLoss"
DIVERGENCE: Final = "NoDivergenceBelowHighWatermark"
STRONG: Final = ("Durability", "Agreement")

PROOF_BOUNDS: Final = {"replicas": 3, "log_size": 2, "records": 2, "epochs": 8, "crashes": 8, "losses": 8}

#: Stored states before a pinned search starts again with reductions. Nearly all need them, so a longer try is wasted.
PINNED_PROBE: Final = 300_000

_FIXED: Final = f"{CURRENT.preset}-fixed"

#: The table of the model that has every operation. The presets in `TABLES` have none.
WHOLE: Final = f"Kafka {CURRENT.version}, modelled with acks=all, late messages, failed disks and operations"

#: The specs that check the `STRONG` pair for the policies in `TABLES`.
_STRONG_SPECS: Final = {
    "policies/truncation-none": "strong/policy-none",
    "policies/truncation-high-watermark": "strong/policy-high-watermark",
    "policies/truncation-kip-101": "strong/policy-kip-101",
    "policies/truncation-unfenced": "strong/policy-unfenced",
    "policies/truncation": "strong/policy-kip-279",
    "policies/truncation-on-fetch": "strong/policy-on-fetch",
}

#: The specs whose stored counterexamples stand in for a search, which would take most of the time.
REPLAYABLE: Final = (CURRENT.preset, "current/kafka")


class _Check(NamedTuple):
    """Bounds, and for each invariant the length of its shortest counterexample there; none if it is proved."""

    bounds: Mapping[str, int]
    steps: Mapping[str, int | None]


def _proof(*invariants: str, **bounds: int) -> _Check:
    return _Check({**PROOF_BOUNDS, **bounds}, dict.fromkeys(invariants))


def _search(steps: Mapping[str, int], records: int, epochs: int, crashes: int = 0) -> _Check:
    """At the smallest bounds that are known to have these counterexamples."""
    bounds = {"log_size": 1, "records": records, "epochs": epochs, "crashes": crashes, "losses": min(1, crashes)}
    return _Check({"replicas": 3, **bounds}, steps)


#: For the weaker pair, each spec's rows by label; an empty label is that of `TABLES`.
_ROWS: Final[Mapping[str, Mapping[str, Sequence[_Check]]]] = {
    "policies/truncation-none": {"": [_search({LOSS: 10, DIVERGENCE: 9}, records=2, epochs=3)]},
    "policies/truncation-high-watermark": {"": [_search({LOSS: 10, DIVERGENCE: 15}, records=2, epochs=3)]},
    "policies/truncation-kip-101": {"": [_search({LOSS: 13, DIVERGENCE: 12}, records=2, epochs=4)]},
    "policies/truncation-unfenced": {"": [_search({LOSS: 12, DIVERGENCE: 13}, records=2, epochs=4)]},
    "policies/truncation": {"": [_proof(LOSS, DIVERGENCE)]},
    "policies/truncation-on-fetch": {"": [_proof(LOSS, DIVERGENCE)]},
    CURRENT.preset: {"": [_search({LOSS: 12}, records=1, epochs=4), _proof(DIVERGENCE)]},
    _FIXED: {
        "fixed, at most 1 crash": [_proof(LOSS, DIVERGENCE, crashes=1, losses=1)],
        "fixed, more crashes": [_search({LOSS: 14}, records=1, epochs=4, crashes=2), _proof(DIVERGENCE)],
    },
}


@dataclass(frozen=True, slots=True)
class Entry:
    """A row of a table. Its `specs` have the same rules, but for the assumption, and check different invariants."""

    table: str
    label: str
    specs: tuple[Spec, ...]


def pinned_entries(shown: Sequence[str], hidden: Sequence[str] = ()) -> list[Entry]:
    """Each cell at bounds of its own, where it is known to be proved or violated. `hidden` ones are only for JSON."""
    entries = []
    wanted = (*hidden, *shown)
    for table, labels in TABLES.items():
        for name, usual in labels.items():
            for number, (label, checks) in enumerate(_ROWS[name].items()):
                path = shipped_specs()[name]  # a project may have that name too
                specs = [_spec(load_spec(path), each, wanted) for each in checks if set(each.steps) & set(wanted)]
                if number:  # a spec's second row needs a name of its own
                    specs = [replace(spec, name=f"{name}/more-crashes") for spec in specs]
                if name in _STRONG_SPECS:
                    specs += _selected(load_spec(_STRONG_SPECS[name]), shown)
                entries += [Entry(table, label or usual, tuple(specs))]
    return [entry for entry in (*entries, *_whole(shown)) if entry.specs]


def _whole(invariants: Sequence[str]) -> Iterator[Entry]:
    """Under one assumption, so that the two rows differ only by the fixes."""
    if set(invariants) & set(STRONG):
        released = load_spec("current/kafka")
        fixed = load_spec("current/kafka-fixed")
        careful = released.changed(features={"assumption": fixed.all_features()["assumption"]})
        yield Entry(WHOLE, "as released", _selected(replace(careful, expect=released.expect), invariants))
        yield Entry(WHOLE, "with unreleased fixes", _selected(fixed, invariants))


def _selected(spec: Spec, invariants: Sequence[str]) -> tuple[Spec, ...]:
    chosen = [each for each in invariants if each in spec.invariants]
    if not chosen:
        return ()
    return (spec.changed(invariants=chosen),)


def _spec(spec: Spec, check: _Check, invariants: Sequence[str]) -> Spec:
    expect = {name: Expectation(check.steps[name]) for name in invariants if name in check.steps}
    return replace(spec.changed(check.bounds, invariants=list(expect)), expect=expect)


def uniform_entries(specs: Sequence[Spec]) -> list[Entry]:
    """A row for each name in `TABLES`, with the specs of that name."""
    rows = ((table, name, label) for table, labels in TABLES.items() for name, label in labels.items())
    return [Entry(table, label, tuple(each for each in specs if each.name == name)) for table, name, label in rows]


def by_assumption(spec: Spec) -> list[Spec]:
    """The `STRONG` pair is checked under the assumption on unclean stops, and other invariants without it."""
    strong = [name for name in spec.invariants if name in STRONG]
    others = [name for name in spec.invariants if name not in STRONG]
    parts = ((None, others), (ASSUMED, strong))
    return [spec.changed(features=features, invariants=names) for features, names in parts if names]


def merged(rows: Sequence[Row]) -> Row:
    """The checks of an entry as one. Bounds and counts are those of the first."""
    first, *others = rows
    found = tuple(each for row in rows for each in row.outcome.invariants)
    reasons = (*first.outcome.reservations, *(each for row in others for each in row.outcome.reasons))
    expect = {name: expected for row in rows for name, expected in row.spec.expect.items()}
    return Row(
        replace(first.spec, invariants=tuple(each.name for each in found), expect=expect),
        replace(first.outcome, invariants=found, reservations=reasons),
        {name: text for row in rows for name, text in row.traces.items()},
    )

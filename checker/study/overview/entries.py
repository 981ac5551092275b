"""Defines the rows of `tidegauge overview`, and the specs that must be checked for each row.

A row is a log truncation policy or a version of Kafka, and a column is an invariant. One row may need several specs,
since a counterexample is found soonest at small bounds, while a proof should cover large bounds. `pinned_entries` gives
each table cell such bounds of its own, and is the default. `uniform_entries` serves a user who chooses the bounds.

For example, the row "policies/truncation-kip-101" gets that spec with logs of one record for the two weaker invariants,
and the spec "strong/policy-kip-101" for Durability and Agreement. `merge_results` joins their verdicts.

`TABLES` has each table's rows, as the names of shipped specs with their labels. The latest release of Kafka appears
twice: as the spec `CURRENT.preset`, and in a table of its own as "current/kafka", which adds operators' actions.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.spec import Expectation, Spec, load_spec
from tidegauge.checker.study.overview.tables import TABLES
from tidegauge.model.study.proofs.assumption import ASSUMED
from tidegauge.model.study.releases import CURRENT

# By default the tables show the two `STRONG` invariants. `LOSS` and `DIVERGENCE` are their weaker forms.
LOSS: Final = "NoAcknowledgedLoss"
DIVERGENCE: Final = "NoDivergenceBelowHighWatermark"
STRONG: Final = ("Durability", "Agreement")

PROOF_BOUNDS: Final = {"replicas": 3, "log_size": 2, "records": 2, "epochs": 8, "crashes": 8, "losses": 8}

#: A search starts again with state-space reductions once it has stored this many states. That is sooner than usual,
#: because nearly all searches for `pinned_entries` turn out to need them.
PINNED_PROBE: Final = 300_000

_PRESET_WITH_FIXES: Final = f"{CURRENT.preset}-fixed"

#: The heading of the table for the model with operators' actions. The presets in `TABLES` have no such actions.
ALL_OPERATIONS_TABLE: Final = (
    f"Kafka {CURRENT.version}, modelled with acks=all, late messages, failed disks and operations"
)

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


class _PinnedCheck(NamedTuple):
    """Bounds, and for each invariant the length of its shortest counterexample there, or None if it is proved."""

    bounds: Mapping[str, int]
    steps: Mapping[str, int | None]


def _expect_proof(*invariants: str, **bounds: int) -> _PinnedCheck:
    return _PinnedCheck({**PROOF_BOUNDS, **bounds}, dict.fromkeys(invariants))


def _expect_violations(steps: Mapping[str, int], records: int, epochs: int, crashes: int = 0) -> _PinnedCheck:
    """Pin a check to the smallest bounds that are known to have these counterexamples."""
    bounds = {"log_size": 1, "records": records, "epochs": epochs, "crashes": crashes, "losses": min(1, crashes)}
    return _PinnedCheck({"replicas": 3, **bounds}, steps)


#: The checks of the weaker invariants, by spec and then by row label. An empty label stands for that in `TABLES`.
_WEAK_INVARIANT_ROWS: Final[Mapping[str, Mapping[str, Sequence[_PinnedCheck]]]] = {
    "policies/truncation-none": {"": [_expect_violations({LOSS: 10, DIVERGENCE: 9}, records=2, epochs=3)]},
    "policies/truncation-high-watermark": {"": [_expect_violations({LOSS: 10, DIVERGENCE: 15}, records=2, epochs=3)]},
    "policies/truncation-kip-101": {"": [_expect_violations({LOSS: 13, DIVERGENCE: 12}, records=2, epochs=4)]},
    "policies/truncation-unfenced": {"": [_expect_violations({LOSS: 12, DIVERGENCE: 13}, records=2, epochs=4)]},
    "policies/truncation": {"": [_expect_proof(LOSS, DIVERGENCE)]},
    "policies/truncation-on-fetch": {"": [_expect_proof(LOSS, DIVERGENCE)]},
    CURRENT.preset: {"": [_expect_violations({LOSS: 12}, records=1, epochs=4), _expect_proof(DIVERGENCE)]},
    _PRESET_WITH_FIXES: {
        "fixed, at most 1 crash": [_expect_proof(LOSS, DIVERGENCE, crashes=1, losses=1)],
        "fixed, more crashes": [
            _expect_violations({LOSS: 14}, records=1, epochs=4, crashes=2),
            _expect_proof(DIVERGENCE),
        ],
    },
}


@dataclass(frozen=True, slots=True)
class Entry:
    """A row of a table. Its `specs` model the same system, but differ in invariants, bounds and assumed faults."""

    table: str
    label: str
    specs: tuple[Spec, ...]


def pinned_entries(shown: Sequence[str], hidden: Sequence[str] = ()) -> list[Entry]:
    """Return rows in which each invariant has bounds at which it is known to be proved or violated.

    The `shown` invariants are the tables' columns, and the `hidden` invariants are checked only for the JSON output.
    Only the weaker invariants are ever hidden, so the specs for the `STRONG` pair need consider only `shown`.
    """
    entries = []
    invariants = (*hidden, *shown)
    for table, labels in TABLES.items():
        for name, default_label in labels.items():
            for number, (label, checks) in enumerate(_WEAK_INVARIANT_ROWS[name].items()):
                # Loading by name would warn or refuse if the user has a file of that name, as in a folder `policies`.
                path = shipped_specs()[name]
                specs = [
                    _pin_spec(load_spec(path), check, invariants)
                    for check in checks
                    if set(check.steps) & set(invariants)
                ]
                if number:  # a spec's second row needs a name of its own
                    specs = [replace(spec, name=f"{name}/more-crashes") for spec in specs]
                if name in _STRONG_SPECS:
                    specs += _restrict_to_invariants(load_spec(_STRONG_SPECS[name]), shown)
                entries += [Entry(table, label or default_label, tuple(specs))]
    return [entry for entry in (*entries, *_all_operations_entries(shown)) if entry.specs]


def _all_operations_entries(invariants: Sequence[str]) -> Iterator[Entry]:
    """Yield the rows for Kafka as released and as fixed. Both assume the same faults, so only the fixes differ."""
    if set(invariants) & set(STRONG):
        released = load_spec("current/kafka")
        fixed = load_spec("current/kafka-fixed")
        with_assumption = released.changed(features={"assumption": fixed.all_features()["assumption"]})
        # Changing a spec's model drops its expected results, so they are put back here.
        yield Entry(
            ALL_OPERATIONS_TABLE,
            "as released",
            _restrict_to_invariants(replace(with_assumption, expect=released.expect), invariants),
        )
        yield Entry(ALL_OPERATIONS_TABLE, "with unreleased fixes", _restrict_to_invariants(fixed, invariants))


def _restrict_to_invariants(spec: Spec, invariants: Sequence[str]) -> tuple[Spec, ...]:
    """Return the spec with only those of the invariants that it has, or no spec if it has none of them."""
    names = [name for name in invariants if name in spec.invariants]
    if not names:
        return ()
    return (spec.changed(invariants=names),)


def _pin_spec(spec: Spec, check: _PinnedCheck, invariants: Sequence[str]) -> Spec:
    """Return the spec at the check's bounds, with the check's known results as its expectations."""
    expect = {name: Expectation(check.steps[name]) for name in invariants if name in check.steps}
    return replace(spec.changed(check.bounds, invariants=list(expect)), expect=expect)


def uniform_entries(specs: Sequence[Spec]) -> list[Entry]:
    """A row for each name in `TABLES`, with the specs of that name."""
    rows = ((table, name, label) for table, labels in TABLES.items() for name, label in labels.items())
    return [Entry(table, label, tuple(spec for spec in specs if spec.name == name)) for table, name, label in rows]


def split_by_assumption(spec: Spec) -> list[Spec]:
    """Split a spec, since only the `STRONG` invariants are checked under the assumption that limits unclean stops."""
    strong_names = [name for name in spec.invariants if name in STRONG]
    other_names = [name for name in spec.invariants if name not in STRONG]
    # Each part is the features to set, if any, and the invariants to check with them.
    parts = ((None, other_names), (ASSUMED, strong_names))
    return [spec.changed(features=features, invariants=names) for features, names in parts if names]


def merge_results(rows: Sequence[Result]) -> Result:
    """Combine the results of an entry's specs into one. The bounds and counts are those of the first spec."""
    first_row, *other_rows = rows
    verdicts = tuple(verdict for row in rows for verdict in row.outcome.invariants)
    # Whatever makes one result inconclusive must make the combined result inconclusive too. An outcome's `reasons` are
    # its stored `reservations` plus those that it derives from its search. The combined outcome keeps the first row's
    # search, and so derives that row's again.
    reasons = (*first_row.outcome.reservations, *(reason for row in other_rows for reason in row.outcome.reasons))
    expect = {name: expected for row in rows for name, expected in row.spec.expect.items()}
    spec = replace(first_row.spec, invariants=tuple(verdict.name for verdict in verdicts), expect=expect)
    result = finish_result(spec, replace(first_row.outcome, invariants=verdicts, reservations=reasons))
    return replace(result, traces={name: text for row in rows for name, text in row.traces.items()})

"""Every pair of changes to a model with all mechanisms switched on, with ZooKeeper's controller and with KRaft's:
the verdict of each accepted pair. Rejected pairs have no row.

`python tests/support/feature_pairs.py` fills in what `data/feature-pairs.csv` lacks; `--anew` computes every row again.
A row
whose `why` is empty is one that nobody has explained: write down the source, or mend the model.
"""

from __future__ import annotations

import csv
import sys
from collections.abc import Iterator
from dataclasses import astuple, dataclass, fields, replace
from itertools import combinations
from pathlib import Path
from typing import Final, TypeAlias

from unjudged import check_protocol

from tidegauge.checker.options import Options
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Variant, kafka
from tidegauge.model.language.marks import Role
from tidegauge.model.study.extension.order import FEATURE_ORDER, PROPERTY_ORDER
from tidegauge.model.study.staging.build import assemble, marked

Change: TypeAlias = tuple[str, str]
Names: TypeAlias = tuple[str, str, str]

TABLE: Final = Path(__file__).parents[1] / "data" / "feature-pairs.csv"
HOLDS: Final = "holds"
#: By controller: all that brokers can do, and every rule that repairs what can go wrong then.
EVERYTHING: Final = {
    "zookeeper": NAMED_VARIANTS["brokers/kip-320"].changed(
        {
            "crash": "power",
            "restart": "leaves-isr-and-elr",
            "shutdown": "controlled",
            "isr_change": "in-flight",
            "commit_waits_for": "maximal-isr",
            "commit_allowed": "min-insync",
            "election": "eligible",
        }
    ),
    "kraft": NAMED_VARIANTS["kraft/kip-966"],
}
BOUNDS: Final = {
    "zookeeper": Bounds(replicas=2, log_size=1, records=1, epochs=2, crashes=1, min_insync=2),
    "kraft": Bounds(replicas=2, log_size=1, records=1, epochs=2, crashes=1, min_insync=2, losses=1),
}
#: A leader that has not heard of the latest epoch counts on members that have lost their records since; and what
#: consumers rely on has specs of its own, as has what happens in the end, and what the controller keeps in order.
NOT_CHECKED: Final = ("WeakIsr", "OnlyCommittedIsRead", "LatestOffsetNeverBack")


def list_main_invariants(variant: Variant) -> list[str]:
    order = PROPERTY_ORDER.split()
    main_names = order[order.index("LeaderInIsr") : order.index("LossIsCertain") + 1]
    properties = marked(assemble(variant, Bounds()), Role.INVARIANT, Role.WITNESS)
    return [predicate.name for predicate in properties if predicate.name in main_names]


@dataclass(frozen=True, slots=True)
class Row:
    """`base` is a key of `EVERYTHING`; `second` is empty for a change made alone. `verdict` is `holds`, or the
    violated invariants with their counterexample lengths; `why` is the cause of the violation."""

    base: str
    first: str
    second: str
    verdict: str
    why: str

    @property
    def violated(self) -> set[str]:
        return set() if self.verdict == HOLDS else {each.split()[0] for each in self.verdict.split(", ")}


@dataclass(frozen=True, slots=True)
class Pair:
    """One or two changes of a base."""

    base: str
    changes: tuple[Change, ...]

    @property
    def names(self) -> Names:
        first, *others = (f"{feature}={choice}" for feature, choice in self.changes)
        return self.base, first, "".join(others)

    @property
    def is_accepted(self) -> bool:
        try:
            self.variant()
        except UsageError:
            return False
        return True

    def variant(self) -> Variant:
        return EVERYTHING[self.base].changed(dict(self.changes))

    def explored(self) -> str:
        """The violated invariants, at bounds that take about a second."""
        made = kafka(self.variant(), BOUNDS[self.base])
        checked = [name for name in list_main_invariants(self.variant()) if name not in NOT_CHECKED]
        outcome = check_protocol(made.selecting(checked, []), Options(cache=False, symmetry="off"))
        assert outcome.explored.complete
        return ", ".join(f"{found.name} {found.steps}" for found in outcome.invariants if found.steps) or HOLDS


def pairs() -> Iterator[Pair]:
    """Every change alone, then every two of different features."""
    for base, variant in EVERYTHING.items():
        # Optional mechanisms need larger bounds than these, and have tests of their own.
        core = [rule for rule in fields(Variant) if rule.name in FEATURE_ORDER.split()]
        choices = [(rule.name, choice) for rule in core for choice in rule.metadata["choices"]]
        choices.remove(("checkpoint", "periodic"))  # with one record, it is `exact` or `lost`
        changes = [(name, choice) for name, choice in choices if choice != getattr(variant, name)]
        yield from (Pair(base, (change,)) for change in changes)
        yield from (Pair(base, two) for two in combinations(changes, 2) if two[0][0] != two[1][0])


def read() -> dict[Names, Row]:
    if not TABLE.exists():
        return {}
    with TABLE.open(encoding="utf-8", newline="") as file:
        return {(row["base"], row["first"], row["second"]): Row(**row) for row in csv.DictReader(file)}


def explanation(row: Row, known: dict[Names, Row]) -> str:
    """Of a pair: which of the two violates each invariant alone; nothing if one is violated only by both."""
    causes = [
        alone
        for each in (row.first, row.second)
        if (alone := known.get((row.base, each, ""))) and alone.violated & row.violated
    ]
    explained = {name for alone in causes for name in alone.violated}
    return " and ".join(f"{alone.first} alone" for alone in causes) if row.violated <= explained else ""


def fill(anew: bool) -> None:
    """Keep each explanation for as long as its verdict is unchanged."""
    known = read()
    for pair in pairs():
        names = pair.names
        before = known.get(names, Row(*names, "", ""))
        if not pair.is_accepted:
            known.pop(names, None)
            continue
        if anew or not before.verdict:
            verdict = pair.explored()
            known[names] = Row(*names, verdict, before.why if verdict == before.verdict else "")
            write(known)
        if row_lacks_why(known[names]):
            known[names] = replace(known[names], why=explanation(known[names], known))
    write(known)


def row_lacks_why(row: Row) -> bool:
    return bool(row.second and row.violated and not row.why)


def write(known: dict[Names, Row]) -> None:
    with TABLE.open("w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow([column.name for column in fields(Row)])
        writer.writerows(astuple(known[pair.names]) for pair in pairs() if pair.names in known)


if __name__ == "__main__":
    fill("--anew" in sys.argv)

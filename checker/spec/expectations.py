"""Reads the results that a spec expects, which `tidegauge gate` (the CI check) compares with the actual results.

    [expect]
    WeakIsr = "holds"
    StrongIsr = { violated = 7 }

`[expect.counts]` can also pin the size of the state space. `load.py` calls these functions with `top`, the spec's
top-level table, and they raise `SpecError` with the line of any mistake.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.base.text import steps_text
from tidegauge.checker.base.verdict import UNEXERCISED, Verdict
from tidegauge.checker.spec.table import Table, shown
from tidegauge.checker.spec.toml_file import COUNTS, EXPECT
from tidegauge.model.errors import nearest

HOLDS: Final = "holds"
VIOLATED: Final = "violated"
VIOLATED_BY: Final = "violated_by"
EXACT: Final = "exact"


@dataclass(frozen=True, slots=True)
class Expectation:
    """The expected verdict on one invariant.

    `steps` is None if the invariant should hold. Otherwise it is the length of the shortest counterexample, or of the
    counterexample that the spec lists under `violated_by`, whose steps are then in `_run`.
    """

    steps: int | None = None
    _run: tuple[str, ...] = field(default=(), repr=False, kw_only=True)
    _is_unexercised: bool = field(default=False, kw_only=True)

    @property
    def verdict(self) -> Verdict:
        return Verdict.HOLDS if self.steps is None else Verdict.VIOLATED

    @property
    def text(self) -> str:
        if self._is_unexercised:
            return UNEXERCISED
        return HOLDS if self.steps is None else f"violated in {steps_text(self.steps)}"


@dataclass(frozen=True, slots=True)
class ExpectedCounts:
    """The expected size of the unreduced state space, with None where the spec gives no figure.

    `distinct` counts states, `orbits` states up to a renaming of the replicas, and `generated` all successors. `depth`
    counts breadth-first levels, with the initial state at depth 1.
    """

    distinct: int | None = None
    orbits: int | None = None
    depth: int | None = None
    generated: int | None = None


# The keys of `[expect.counts]`, each with its least valid value.
LEAST_COUNT: Final = {"distinct": 1, "orbits": 1, "depth": 1, "generated": 0}


def expectations(top: Table, checked: Sequence[str], known: Sequence[str]) -> dict[str, Expectation]:
    """Read `[expect]`. Each name must be `known` to the protocol and `checked` by the spec."""
    table = top.table(EXPECT)
    if table is None:
        return {}
    if not table.values:
        raise table.error(
            "[expect] is empty",
            why="A spec that expects nothing cannot fail",
            instead="Add an expectation or remove the table",
        )
    names = [name for name in table.values if name != COUNTS]
    for name in names:
        if name not in known:
            raise table.error(f"there is no invariant {shown(name)}", name, instead=nearest(name, known))
        if name not in checked:
            raise table.error(f"{name} is not checked by this spec", name, instead="Add it to invariants")
    return {name: _parse_expectation(table, name) for name in names}


def _parse_expectation(table: Table, name: str) -> Expectation:
    value = table.values[name]
    if value in (HOLDS, UNEXERCISED):
        return Expectation(_is_unexercised=value == UNEXERCISED)
    if isinstance(value, dict) and list(value) == [VIOLATED_BY]:
        run = value[VIOLATED_BY]
        if not (isinstance(run, list) and run and all(isinstance(step, str) for step in run)):
            instead = f'Write {VIOLATED_BY} = ["write(leader=A)", …], with the steps of a counterexample'
            raise table.error(f"{VIOLATED_BY} is {shown(run)}", name, instead=instead)
        return Expectation(len(run), _run=tuple(run))
    steps = value[VIOLATED] if isinstance(value, dict) and list(value) == [VIOLATED] else None
    if type(steps) is int and steps > 0:
        return Expectation(steps)
    value_text = shown(value) if steps is None else f"violated in {shown(steps)} steps"
    instead = f'Write "{HOLDS}", "{UNEXERCISED}", or {{ {VIOLATED} = n }} if a shortest counterexample has n steps'
    raise table.error(f"the expectation of {name} is {value_text}", name, instead=instead)


def expected_counts(top: Table) -> ExpectedCounts | None:
    """Read `[expect.counts]`, or return None if the spec has no such table."""
    expect = top.table(EXPECT)
    table = expect.table(COUNTS) if expect else None
    if table is None:
        return None
    # Refuse any other key. Below, `count` reads an optional integer with a minimum.
    table.want_only(LEAST_COUNT)
    if not table.values:
        raise table.error("[expect.counts] is empty", instead=f"Give some of {', '.join(LEAST_COUNT)}, or remove it")
    return ExpectedCounts(**{name: table.count(name, minimum) for name, minimum in LEAST_COUNT.items()})


def wants_exact_counts(top: Table) -> bool:
    """Return whether `[gate]` asks the CI check to verify every count, even if that takes a second search."""
    table = top.table("gate")
    if table is None:
        return False
    table.want_only([COUNTS])
    if table.values.get(COUNTS, EXACT) != EXACT:
        problem = f"{COUNTS} is {shown(table.values[COUNTS])}"
        raise table.error(problem, COUNTS, instead=f'Write {COUNTS} = "{EXACT}", or remove it')
    return COUNTS in table.values

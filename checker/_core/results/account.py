"""How a verdict was reached or missed. Reports print it, and plans and caches ask whether lemmas were learned."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker._base.sliced import Sliced

LISTED: Final = "the steps that the spec lists"
LAST: Final = "the last counterexample, which still fails"
KNOWN: Final = "a known counterexample"
SCENARIO: Final = "a scenario"


@dataclass(frozen=True)
class RuledOut:
    """Smaller bounds at which a search was complete. `spec` has the lines that gate on them, if the edit runs there."""

    bounds: Mapping[str, int]
    states: int
    text: str
    spec: str = ""


@dataclass(frozen=True)
class Account:
    replayed: str = ""  # one of the above, if the counterexample needed no search
    sliced: Sliced | None = None
    learned: int = 0  # the number of learned lemmas that the proof has
    guesses: str = ""  # their source, if they were guessed
    failure: str = ""  # a sentence on the step that induction failed on
    counterexample: Any = None  # the `InductionCounterexample` for that
    false_lemmas: tuple[str, ...] = ()  # shipped ones that a run refutes
    to_write: tuple[str, ...] = ()  # lines on the false lemmas, and on the claims that need a further one
    is_reviewed: bool = False  # then those lines have the states too
    ruled_out: RuledOut | None = None

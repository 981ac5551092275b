"""How a verdict was reached, or why it was not.

Reports print this, and plans and caches read whether lemmas were learned. A *claim* is an invariant or a lemma.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker._base.sliced import Sliced
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker.spec._internal.guesses import Aids

#: Where a counterexample that needed no search came from.
LISTED: Final = "the steps that the spec lists"
LAST: Final = "the last counterexample, which still fails"
KNOWN: Final = "a known counterexample"
SCENARIO: Final = "a scenario"


@dataclass(frozen=True)
class RuledOut:
    """Smaller bounds at which a complete search found no violation.

    `spec` has the lines of a spec that would gate on these bounds. It is empty if the edit does not run there.
    """

    bounds: Mapping[str, int]
    states: int
    text: str
    spec: str = ""


@dataclass(frozen=True)
class Account:
    """The details behind an outcome, beyond its verdicts."""

    replayed: str = ""  # `LISTED`, `LAST`, `KNOWN` or `SCENARIO`, if the counterexample needed no search
    sliced: Sliced | None = None  # how many states were sampled, and at which smaller bounds
    learned: int = 0  # the number of learned lemmas that the proof has
    guesses: str = ""  # their source, if they were guessed
    has_history: bool = False  # whether the proof has the history of epochs
    suggestion: Suggestion | None = None  # the learned lemmas as Python, if they are few
    failure: str = ""  # a sentence on the step that induction failed on
    counterexample: Any = None  # the `InductionCounterexample` for that
    false_lemmas: tuple[str, ...] = ()  # shipped ones that a run refutes
    #: Lines of advice after a failed proof: which lemmas are false, and for which claims the user must write one.
    to_write: tuple[str, ...] = ()
    is_reviewed: bool = False  # whether those lines also show the state from which a step breaks a claim
    ruled_out: RuledOut | None = None
    #: Each action of a machine whose shortcut a proof for all sizes has shown to be safe, with that proof's bounds.
    safe_shortcuts: tuple[tuple[str, tuple[tuple[str, int | str], ...]], ...] = ()

    @property
    def aids(self) -> Aids:
        """What this proof added to the machine's file, and a proof at other sizes therefore needs too."""
        return Aids(self.has_history, self.guesses)

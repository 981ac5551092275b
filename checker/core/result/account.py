"""Notes for the report on how a verdict was reached, or why none was.

The searches and proofs of a check fill in an `Account`, which the check's `Outcome` carries. Reports print the notes.
Caches also read whether lemmas were learned, since such a proof is always checked again.

If the written lemmas are not enough for a proof by induction, the checker looks for more. It guesses lemmas from
templates, or infers them from sampled states, and both kinds count as learned.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker.base.sampling import Sampling
from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.core.prove.suggestion import Suggestion

#: Where a counterexample that needed no search came from.
LISTED: Final = "the steps that the spec lists"
LAST: Final = "the last counterexample, which still fails"
KNOWN: Final = "a known counterexample"
SCENARIO: Final = "a scenario"


@dataclass(frozen=True)
class RuledOut:
    """Smaller bounds at which a complete search of `states` states found no violation.

    `text` says so in the report. `spec` has the lines that a user would put in a spec to check these bounds in CI. It
    is empty if the user's edited code never runs at these bounds.
    """

    bounds: Mapping[str, int]
    states: int
    text: str
    spec: str = ""


@dataclass(frozen=True)
class Account:
    """The details behind an outcome, beyond its verdicts."""

    replayed: str = ""  # `LISTED`, `LAST`, `KNOWN` or `SCENARIO`, if the counterexample needed no search
    sampling: Sampling | None = None  # how many states were sampled, and at which smaller bounds
    learned: int = 0  # the number of learned lemmas that the proof has
    guesses: str = ""  # the Python source of those lemmas, if they were guessed from templates
    has_history: bool = False  # whether the proof needed history variables about earlier leader epochs
    suggestion: Suggestion | None = None  # the learned lemmas as Python, if they are few
    failure: str = ""  # a sentence on the step that induction failed on
    counterexample: Any = None  # the `InductionCounterexample` for that step
    false_lemmas: tuple[str, ...] = ()  # the shipped lemmas that are false in a reachable state
    #: Lines of advice after a failed proof: which lemmas are false, and what needs a further lemma.
    to_write: tuple[str, ...] = ()
    #: For a machine, that advice also shows the counterexample to induction, and this command shows the others.
    review_command: str = ""
    #: For an undecided machine: lines on what was searched, lines on why there is no proof, and one piece of advice.
    searched: tuple[str, ...] = ()
    obstacle: tuple[str, ...] = ()
    next_step: str = ""
    ruled_out: RuledOut | None = None
    #: A shortcut is a step of a shipped model that would break a rule, such as "a sender cannot take a request back",
    #: but only in unreachable states. This has the `question` of each shortcut that a proof for all sizes has shown
    #: to be safe in a user's edit, with that proof's bounds.
    safe_shortcuts: tuple[tuple[str, tuple[tuple[str, int | str], ...]], ...] = ()
    #: Whether a failed induction or a sampled model error has left an invariant open. Only an outcome's notes have
    #: this, for the plans of the later phases, which cannot see the diagnostics of the first.
    has_failed_proof: bool = False
    #: The actions of a machine that a proof for all sizes has found to have the original's formulas, if one has begun.
    unedited_actions: frozenset[str] | None = None

    @property
    def auxiliaries(self) -> Auxiliaries:
        """The history variables and auxiliary lemmas that this proof added. A proof at other sizes needs them too."""
        return Auxiliaries(self.has_history, self.guesses)

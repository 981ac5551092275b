"""The result of one run of `tidegauge lemmas`, the command that a user repeats while writing the lemmas of a proof.

`_decide/proofs/lemma_round.py` builds the result, and `_commands/report/lemmas.py` prints it.

Beside the user's lemmas, a proof may use guessed lemmas, which the checker makes from templates and then proves.
"""

from __future__ import annotations

from dataclasses import dataclass

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.results.certify.review import Review
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode


@dataclass(frozen=True)
class LemmaRound:
    """One attempt at an inductive proof, at the bounds of `spec`.

    A proof that succeeds at small bounds is tried at larger bounds. `smaller_spec` then has the bounds at which it
    succeeded.
    """

    spec: Spec
    is_proved: bool = False
    smaller_spec: Spec | None = None
    # what a failed proof still needs
    review: Review | None = None
    violation: Trace | None = None  # a counterexample to an invariant
    unproved: tuple[str, ...] = ()  # the user's lemmas that a proof has done without
    guesses: str = ""  # the source of the guessed lemmas that a proof needs
    stopped: Stopped | None = None  # the limit or interruption that ended the attempt, if any
    has_guessed: bool = False  # whether lemmas were guessed without success

    @property
    def exit_code(self) -> ExitCode:
        if self.violation:
            return ExitCode.FAILED
        # A failed proof does not show that an invariant is false, so without a violation it is only inconclusive.
        return ExitCode.PASSED if self.is_proved else ExitCode.INCONCLUSIVE

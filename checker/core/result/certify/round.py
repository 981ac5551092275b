"""What one run of `tidegauge lemmas` adds to its `Result`. A user repeats that command while writing lemmas."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from tidegauge.checker.core.result.certify.result import InductionCounterexample
from tidegauge.checker.core.result.certify.review import Review
from tidegauge.checker.spec import Spec


@dataclass(frozen=True)
class LemmaRound:
    """A proof that succeeds at small bounds is tried at larger ones. `smaller_spec` then has the former."""

    smaller_spec: Spec | None = None
    review: Review | None = None  # what a failed proof still needs
    review_lines: Sequence[str] = ()
    #: A counterexample to induction for each broken claim, if the caller has asked for all of them.
    examples: Mapping[str, InductionCounterexample | None] = field(default_factory=dict)
    unproved: tuple[str, ...] = ()  # the user's lemmas that a proof has done without
    restated_terms: Sequence[str] = ()  # the definitions in Kafka's lemmas that the user has replaced
    has_guessed: bool = False  # whether lemmas were guessed without success

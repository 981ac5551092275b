"""Does the work on a user's code that a judgement needs, and that no stored outcome has. This code is trusted.

That is to find lines that Python reads otherwise than their author may think, code that no check uses, and what the
code does at the bounds of the proof under `[certify]`. Judging can then do without staging and solvers.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.review.code.unused import unused_by
from tidegauge.checker.review.comparison.design import design_of, with_code_findings
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import lifted_bounds


class Inspection(NamedTuple):
    """An outcome that is ready for `judge_outcome`."""

    outcome: Outcome
    #: These count like the findings of the check.
    further_findings: tuple[Finding | Difference, ...]
    unused_code: tuple[Finding, ...]
    #: After a complete search, the shipped actions that the user's code may have blocked.
    restricted_actions: tuple[str, ...]


def inspect_outcome(spec: Spec, outcome: Outcome) -> Inspection:
    outcome = with_code_findings(spec, outcome)
    further_findings = (*_inspect_proof_bounds(spec, outcome), *_list_ambiguities(spec))
    restricted_actions: tuple[str, ...] = ()
    if outcome.explored.complete:
        restricted_actions = tuple(traits_of(spec.protocol_source).restricted_actions())
    return Inspection(outcome, further_findings, tuple(unused_by(spec)), restricted_actions)


def _list_ambiguities(spec: Spec) -> Iterator[Finding]:
    """Warn of lines that are legal but likely mistaken, such as `if quiet:` for `quiet()`."""
    if spec.code:
        for place, text, is_ambiguity in spec.window().protocol()._cautions:  # `window` makes every bound finite
            if is_ambiguity:
                yield Finding(FindingKind.AMBIGUOUS, text, place.portable, place)


def _inspect_proof_bounds(spec: Spec, outcome: Outcome) -> tuple[Finding | Difference, ...]:
    """Return the warnings for the proof that the spec's table `[certify]` (`spec.proof`) asks for.

    That proof has bounds of its own, at which the user's code may act otherwise than in the search.
    """
    if not spec.proof:
        return ()
    proof_spec = spec.at_proof_bounds()
    # If a state is too large even for a proof, the model falls back to merged steps, which can hide a loss.
    new_fallbacks = [
        Finding(
            FindingKind.FALLBACK, f"At the bounds of [certify]: {warning.text}", warning.name, spec.place("certify")
        )
        for warning in traits_of(proof_spec.protocol_source).list_warnings()
        if warning.kind is FindingKind.FALLBACK
        if warning.name not in traits_of(spec.protocol_source).fallback()  # not already at the spec's own bounds
    ]
    # A proof for all sizes leaves some bounds unlimited. `design_of` raises those above the code's constants.
    unlimited_bounds: tuple[str, ...] = ()
    if spec.code and spec.proof.all_sizes:
        fixed_fault_counts = spec.proof.kept
        unlimited_bounds = lifted_bounds(proof_spec, fixed_fault_counts)
    # Find Kafka's steps that the user's code forbids or changes, as `require(epoch < 5)` does only at large bounds.
    # `design_of` skips that work if the check was `stopped` by Ctrl-C or the time limit.
    changed_steps = design_of(proof_spec, outcome.explored.stopped, unlimited_bounds).found
    return (*new_fallbacks, *changed_steps)

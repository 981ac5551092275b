"""Lists the findings that can keep a design from passing although every property holds. This code is trusted.

Most come from the check. Two kinds are added here: lines that Python reads otherwise than their author may think, and
what the user's code does at the bounds of the proof under `[certify]`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.kafka.restrictions.design import design_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import RESTRICTS
from tidegauge.checker.spec.load import KEYS
from tidegauge.checker.spec.symbolic import lifted_bounds


def list_notices(result: Result) -> Iterator[Finding]:
    spec = result.spec
    all_findings = (*result.findings.found, *_inspect_proof_bounds(spec, result.outcome), *_list_ambiguities(spec))
    findings = replace(result.findings, found=tuple(dict.fromkeys(all_findings)))
    for caveat in findings.caveats(*(kind for kind in FindingKind if kind.effect)):
        key_place = spec.place(caveat.name) if caveat.name in KEYS else None
        yield Finding(caveat.kind, caveat.text, caveat.name or caveat.kind.json_name, caveat.place or key_place)
    yield from findings.warn_of_restrictions()
    if findings.intended:
        yield Finding(FindingKind.CHANGED, findings.intended, RESTRICTS, spec.place(RESTRICTS))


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

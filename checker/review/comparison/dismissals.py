"""Dismisses a restriction that occurs only in states which proved lemmas rule out.

A crash resets `own.leader`, so `require(own.up)` adds nothing to a leader's action. The comparison with the original
considers all states, and reports it. To declare the action would also accept any later, real restriction of it.
This code is trusted.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Final, NamedTuple

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, add_auxiliaries
from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.core.result.difference import GUARD, LOST_EFFECT, Key
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import with_code_findings
from tidegauge.checker.review.conditions import (
    is_machine,
    tests_vacuity,
)
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.review.scopes import list_sizes, list_verdict_bounds
from tidegauge.checker.review.shortcuts.undone import check_without_shortcuts, list_changes, make_version
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import ELECTION
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.language.protocol import Predicate


class Dismissible(NamedTuple):
    """A reported restriction, which occurs in a set of states that lemmas could rule out."""

    key: Key
    #: Whether the action is reported to elect in a new way. Like any election, it may then need a spare epoch.
    elects: bool

    @property
    def is_blocking(self) -> bool:
        return self.key.rule in (GUARD, LOST_EFFECT)

    @property
    def needs_effect(self) -> bool:
        return self.key.rule == LOST_EFFECT


def add_guesses(spec: Spec, auxiliaries: Auxiliaries) -> Spec:
    """Return the spec with the lemmas that its proof has guessed, unless those need history variables."""
    return add_auxiliaries(spec, auxiliaries) if auxiliaries.guesses and not auxiliaries.has_history else spec


def list_dismissible(spec: Spec, keys: Collection[Key], is_provisional: bool = False) -> list[Dismissible]:
    from tidegauge.checker.review.comparison.breaching_states import is_dismissible

    elections = (key for key in keys if key.rule == ELECTION)
    electing_actions = {key.action for key in elections if not may_be_excluded(spec, Dismissible(key, elects=False))}
    restrictions = (Dismissible(key._replace(place=None), key.action in electing_actions) for key in keys)
    return [
        restriction
        for restriction in dict.fromkeys(restrictions)
        if restriction.is_blocking
        or is_dismissible(get_edits(spec).source.base, restriction.key.action, restriction.key.rule, is_provisional)
    ]


def dismiss_excluded(conclusion: Conclusion) -> Iterator[Finding]:
    """Dismiss each restriction that lemmas are shown to rule out wherever a property holds."""
    spec = conclusion.spec
    outcome = with_code_findings(spec, conclusion.build_outcome())
    auxiliaries = outcome._account.auxiliaries
    keys = [difference.key for difference in gather_findings(spec, outcome).differences]
    with conclusion.clock.phase(COMPARING):
        if all(prop.verdict is not Verdict.HOLDS for prop in outcome.invariants):
            yield from dismiss_provisionally(spec, keys)
            return
        for restriction in list_dismissible(spec, keys):
            is_excluded = all(
                (restriction.key.question, bounds) in outcome._account.safe_shortcuts
                or _is_excluded_at(conclusion, add_guesses(spec, auxiliaries), dict(bounds), restriction)
                for bounds in list_verdict_bounds(outcome, spec)
            )
            if is_excluded and _is_excluded_without_shortcuts(conclusion, auxiliaries, restriction):
                yield Finding(FindingKind.DISMISSED, "", restriction.key.question)


def dismiss_provisionally(spec: Spec, keys: Collection[Key]) -> Iterator[Finding]:
    """Dismiss what the spec's lemmas would rule out. They are not proved, so this is only for while nothing holds."""
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        for restriction in list_dismissible(spec, keys, is_provisional=True):
            occurs_at_these_bounds = not _is_excluded(spec, restriction._replace(elects=False), ())
            if occurs_at_these_bounds and may_be_excluded(spec, restriction):
                yield Finding(FindingKind.DISMISSED, "", restriction.key.question)


def may_be_excluded(spec: Spec, restriction: Dismissible) -> bool:
    """Whether the restriction cannot occur at the spec's bounds if all its lemmas and invariants are true."""
    protocol = spec.full_protocol()
    return _is_excluded(spec, restriction, (*protocol.lemmas, *protocol.invariants))


def _is_excluded_at(
    conclusion: Conclusion, spec: Spec, bounds: Mapping[str, int | str], restriction: Dismissible
) -> bool:
    fixed_bounds = {name: value for name, value in bounds.items() if isinstance(value, int)}
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        if fixed_bounds == bounds and may_be_excluded(spec, restriction):
            return _is_excluded_by_induction(conclusion, spec._resized(fixed_bounds), restriction)
    return False


def _is_excluded_without_shortcuts(conclusion: Conclusion, auxiliaries: Auxiliaries, restriction: Dismissible) -> bool:
    """Whether lemmas rule it out in the harsher versions too. It could otherwise hide what a lost message does."""
    if not conclusion.has_run(check_without_shortcuts):
        return True
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        versions = (
            add_guesses(make_version(spec, list_changes(spec, adds_message=number == 0), ()), auxiliaries)
            for number, spec in enumerate(list_sizes(conclusion))
            if spec
        )
        return all(_is_excluded_by_induction(conclusion, version, restriction) for version in versions)
    return False


def _is_excluded_by_induction(conclusion: Conclusion, spec: Spec, restriction: Dismissible) -> bool:
    from tidegauge.checker.core.prove.induction import prove_inductive

    protocol = spec.full_protocol()
    certificate = prove_inductive(protocol, [*protocol.lemmas, *protocol.invariants], cache=conclusion.options.kept())
    return _is_excluded(spec, restriction, certificate.proved)


def _is_excluded(spec: Spec, restriction: Dismissible, claims: Iterable[Predicate]) -> bool:
    from tidegauge.checker.core.prove.answers import Proved
    from tidegauge.checker.core.prove.sat import SatSolver
    from tidegauge.checker.core.prove.symbolic import arbitrary
    from tidegauge.checker.review.comparison.breaching_states import find_blocking_states, find_breaching_states

    edits = get_edits(spec)
    key = restriction.key
    if restriction.is_blocking:
        states = find_blocking_states(edits.pair, key.action, restriction.needs_effect, restriction.elects)
    else:
        states = find_breaching_states(edits, key.action, key.rule, key.variable)
    state = arbitrary(spec.full_protocol().cells)
    with SatSolver(state) as solver:
        solver.assume(*(state.holds(claim.expr) for claim in claims))
        return solver.prove(-state.holds(states)) == Proved()


DISMISSALS: Final = Row("dismissals", dismiss_excluded, when=[tests_vacuity, is_machine])

"""Turns the outcome of a check into the `Result` that reports read, and judges it. This code is trusted.

Nothing here stages a file or compares steps. An outcome that may lack the findings about its code first goes through
`with_code_findings` or `inspect_outcome`, both in `review/`.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import Explored, Outcome
from tidegauge.checker.core.result.requirements import list_requirements
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.judgement import judge, warn_of_idle_actions
from tidegauge.checker.review.code.inspection import Inspection
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import RESTRICTS
from tidegauge.checker.spec.load import KEYS


def finish_result(spec: Spec, outcome: Outcome) -> Result:
    """Return the result without judgements. Actions that the spec lists under `never_enabled` are no finding."""
    idle_actions = tuple(name for name in outcome.never_enabled if name not in spec.never_enabled)
    outcome = replace(outcome, never_enabled=idle_actions)
    findings = gather_findings(spec, outcome)
    return Result(spec, outcome, findings, tuple(list_requirements(spec, outcome, findings)))


def judge_outcome(
    spec: Spec, inspection: Inspection, unreduced: Explored | None = None, proof: Finding | None = None
) -> Result:
    """Return the result with every finding that has an effect on a pass. `proof` is the one for `[certify]`."""
    outcome = inspection.outcome
    result = finish_result(spec, outcome)
    judgements = [*judge(spec, outcome, result.findings, unreduced)]
    if proof:
        judgements.append(proof)
    idle_actions = warn_of_idle_actions(spec, outcome, inspection.restricted_actions)
    notices = (*_list_notices(result, inspection), *idle_actions, *inspection.unused_code)
    judgements += (notice._replace(is_tolerated=_is_tolerated(notice, result)) for notice in notices)
    # The notices explain a failure, but only the table can allow a machine's pass.
    judgements += (
        Finding(FindingKind.UNMET, f'The requirement "{row.name}" is {row.status}.', row.name)
        for row in result.requirements
        if not row.is_met
    )
    result = replace(result, judgements=tuple(dict.fromkeys(judgements)))
    # A run from a state that was found on disks cannot use every action, and no code of the user's is to blame.
    if traits_of(spec.protocol_source).has_initial() and not spec.code:
        return result.omit_judgements(lambda finding: finding.kind is FindingKind.IDLE_ACTION)
    return result


def _list_notices(result: Result, inspection: Inspection) -> Iterator[Finding]:
    """List the findings that can keep a design from passing although every property holds."""
    spec = result.spec
    all_findings = (*result.findings.found, *inspection.further_findings)
    findings = replace(result.findings, found=tuple(dict.fromkeys(all_findings)))
    for caveat in findings.caveats(*(kind for kind in FindingKind if kind.effect)):
        key_place = spec.place(caveat.name) if caveat.name in KEYS else None
        yield Finding(caveat.kind, caveat.text, caveat.name or caveat.kind.json_name, caveat.place or key_place)
    yield from findings.warn_of_restrictions()
    if findings.intended:
        yield Finding(FindingKind.CHANGED, findings.intended, RESTRICTS, spec.place(RESTRICTS))


def _is_tolerated(notice: Finding, result: Result) -> bool:
    # A proof with inferred lemmas has replaced the search that would show whether each action runs. A user's own
    # protocol cannot opt in through `restricts`, so there an unseen action is always inconclusive.
    is_own_protocol = not traits_of(result.spec.protocol_source).is_shipped
    if notice.kind is FindingKind.UNSEEN_ACTION and result.outcome._account.learned and is_own_protocol:
        return False
    return notice.kind.needs_restricts and RESTRICTS not in result.spec.document.data

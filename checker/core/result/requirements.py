"""The table of what a machine's pass needs, with the state in which a check has left each requirement.

A requirement starts as open, and stays so until the check has recorded that all the work for it is done. So work that
was skipped or cut short cannot give a pass. A pass needs every row to be met.
"""

from __future__ import annotations

import enum
from typing import Final, NamedTuple

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import FindingKind, Requirement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import DURABLE, RELIABLE


class Wording(NamedTuple):
    """What reports say of a requirement."""

    question: str
    scope: str  # at which a pass needs it


_VERDICTS_SCOPE: Final = "at the sizes and clusters of the invariants' verdict"
WORDINGS: Final = {
    Requirement.PROPERTIES: Wording(
        "Does each checked property hold?", "at the sizes and clusters that each verdict states"
    ),
    Requirement.RESTRICTIONS: Wording("Does the edit keep every step of the original possible?", _VERDICTS_SCOPE),
    Requirement.KNOWLEDGE: Wording("Does each actor use only what it can know?", _VERDICTS_SCOPE),
    Requirement.RULES: Wording("Does each step keep to the rules of the model?", _VERDICTS_SCOPE),
    Requirement.SHORTCUTS: Wording(
        "Is the edit safe without the original's simplifications?",
        f"{_VERDICTS_SCOPE}, and by a search for those that the verdict assumes",
    ),
    Requirement.DISK: Wording(
        "Does the edit assume no more of crashes and the disk than the original?",
        f"{_VERDICTS_SCOPE}, and by a search for blocked crashes",
    ),
    Requirement.NETWORK: Wording(
        "Does the edit cope with lost and further messages?",
        "with lost messages if recovery is checked, and by a search with one more message",
    ),
    Requirement.THRESHOLDS: Wording(
        "Do the checked sizes reach every number in the edit?", "at the bounds of each verdict"
    ),
    Requirement.CLUSTERS: Wording(
        "Does the design work with other clusters, written as (replicas, min ISR)?",
        "by a search, unless the proof is for any cluster",
    ),
}
#: The caveats that show a requirement to be broken. Any other caveat about a requirement leaves it open.
_VIOLATIONS: Final = (FindingKind.UNDECLARED, FindingKind.OTHER_CLUSTER)
_DECLARING_KEYS: Final = {Requirement.DISK: DURABLE, Requirement.NETWORK: RELIABLE}


class Status(enum.StrEnum):
    """The state of a requirement. If its findings differ, the first of these counts."""

    VIOLATED = "violated"
    OPEN = "open"
    DECLARED = "declared"
    SHOWN = "shown"


class RequirementRow(NamedTuple):
    name: Requirement
    status: Status
    scope: str
    note: str  # how it was checked, such as the sizes of a test

    @property
    def is_met(self) -> bool:
        return self.status in (Status.DECLARED, Status.SHOWN)


def list_requirements(spec: Spec, outcome: Outcome, findings: Findings) -> list[RequirementRow]:
    """Return the table. It is empty unless the spec is a machine's, and some property holds."""
    if not spec._is_machine or all(prop.verdict is not Verdict.HOLDS for prop in outcome.invariants):
        return []
    statuses = {requirement: {Status.OPEN} for requirement in Requirement}
    for caveat in findings.caveats(FindingKind.FINISHED):
        statuses[Requirement(caveat.name)] = {Status.SHOWN}
    for requirement, key in _DECLARING_KEYS.items():
        if spec.document.data.get(key):
            statuses[requirement].add(Status.DECLARED)
    if findings.caveats(FindingKind.BOUNDED):
        statuses[Requirement.PROPERTIES].add(Status.DECLARED)
    for finding in findings._list_about_requirements():
        if findings._is_declared(finding) or finding.kind is FindingKind.NOT_ASKED:
            status = Status.DECLARED
        elif isinstance(finding, Difference) or finding.kind in _VIOLATIONS:
            status = Status.VIOLATED
        else:
            status = Status.OPEN
        for requirement in finding.requirements:
            statuses[requirement].add(status)
    for prop in outcome.invariants:
        if prop.verdict is Verdict.VIOLATED:
            is_expected = prop.name in spec.expect and spec.expect[prop.name].steps is not None
            statuses[Requirement.PROPERTIES].add(Status.DECLARED if is_expected else Status.VIOLATED)
        elif prop.unexercised and prop.name in spec.expect and spec.expect[prop.name]._is_unexercised:
            statuses[Requirement.PROPERTIES].add(Status.DECLARED)
        elif prop.unexercised and prop.unexercised._threshold:
            statuses[Requirement.THRESHOLDS].add(Status.OPEN)
        elif prop.unexercised or prop.verdict is Verdict.INCONCLUSIVE:
            statuses[Requirement.PROPERTIES].add(Status.OPEN)
    return [
        RequirementRow(
            requirement,
            min(statuses[requirement], key=[*Status].index),
            WORDINGS[requirement].scope,
            findings.text(FindingKind.CHECKED, FindingKind.NOT_ASKED, name=requirement),
        )
        for requirement in Requirement
    ]

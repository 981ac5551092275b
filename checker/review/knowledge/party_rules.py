"""Says what a step must declare if it uses more than one party.

`locality.py` finds each use of what the actor cannot know. All uses of the step's partner together need one
declaration, `ACTION:merged-request`, since `lost_messages.py` checks what else can happen to that request. A use of a
third party is never cut, so it keeps its own finding, and several need only `ACTION:third-party`.
Time may change every party, but each by its own variables.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from copy import copy
from dataclasses import replace
from functools import cached_property, partial
from typing import Final

from tidegauge.checker.core.result.difference import Cause
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_read_by_any
from tidegauge.checker.kafka.machine.comparison.parties import Parties
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.checker.review.knowledge.locality import LocalityChecker
from tidegauge.checker.review.rules.changed_assumptions import ELECTING
from tidegauge.checker.spec.keys import CONTROLLER_STATE, MERGED_REQUEST, THIRD_PARTY
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

_SPLIT_THE_STEP: Final = (
    "A step can ask one party, and a broker only if a parameter names it. Move this use to an action of its own, "
    "and keep what the two share in a variable of the actor"
)
_AS_CONTROLLER: Final = Cause(CONTROLLER_STATE, "do the controller's work too, and so use {}")
_THIRD_PARTY: Final = Cause(THIRD_PARTY, "use {}, and this use of a third party cannot fail")


class PartyRules(LocalityChecker):
    @cached_property
    def _parties(self) -> Parties:
        return Parties(self._pair)

    def check_uses(self, step: Step) -> list[ChangedAssumption]:
        if self._pair.is_time(step):
            return [*self._check_time(step)]
        findings = super().check_uses(step)
        if not findings:
            return findings
        if self._pair.copy.action_named[step.action]._is_fault:  # a fault sends no request
            return self._note_work_of_controller(step, findings)
        has_shipped_partner = len(self._pair.participants(step)) > 1
        if not has_shipped_partner:
            findings = self._merge_request(step, findings)
        findings = self._note_work_of_controller(step, findings)
        return [_blame_third_party(finding) if finding.is_remote else finding for finding in findings]

    def _as_taken_by(self, participants: Mapping[str, str]) -> PartyRules:
        """Return the same checks, but with these participants for any step."""
        checker = copy(self)
        checker._get_participants = lambda _step: participants
        return checker

    def _note_work_of_controller(self, step: Step, findings: list[ChangedAssumption]) -> list[ChangedAssumption]:
        """If the step changes what only the controller may, give all that the controller could do that one cause."""
        written = {finding.variable for finding in findings if finding.rule == "writes"}
        if not written:
            return findings
        if CONTROLLER in self._pair.participants(step):  # two rules on steps keep it from altering an announcement
            return [
                finding._replace(cause=ELECTING)
                if finding.rule == "writes" and finding.variable.startswith("requests.")
                else finding
                for finding in findings
            ]
        checker = self._as_taken_by({**self._pair.participants(step), CONTROLLER: CONTROLLER})
        remaining = {finding.variable for finding in (*checker.check_writes(step), *checker.check_reads(step))}
        if written <= remaining:
            return findings
        return [
            finding._replace(cause=_AS_CONTROLLER)
            if finding.rule in ("reads", "writes") and finding.variable not in remaining
            else finding
            for finding in findings
        ]

    def _merge_request(self, step: Step, findings: list[ChangedAssumption]) -> list[ChangedAssumption]:
        """Return the findings with a single one in place of all those about the step's partner."""
        registration = self._pair.as_registration(step)  # a new restart may do what the original's does
        for partner in self._parties.list_possible_partners(step):
            checker = self._as_taken_by({**self._pair.participants(step), partner: "the party that it asks"})
            remaining = [*checker.check_writes(registration), *checker.check_reads(registration)]
            if not self._parties.find_ends(step):  # nothing is cut, so the request excuses no assignment
                uncut = self._parties.list_assigned_uses(step, partner) - {finding.variable for finding in remaining}
                remaining += (finding for finding in findings if finding.variable in uncut)
            names = {finding.variable for finding in remaining}
            merged = [finding for finding in findings if finding.variable not in names]
            if merged or self._parties.find_ends(step):
                request = (merged or findings)[0]._replace(
                    rule=MERGED_REQUEST,
                    variable=MERGED_REQUEST,
                    description="merge a request with its response, so that neither is ever late",
                    is_remote=False,
                    remedy="",
                )
                remaining = [finding._replace(action=step.action) for finding in remaining]
                # Up to its first await, an edited action keeps the original's request.
                is_start = self._pair.get_role(step) is StepRole.START
                remaining = [*self._check_partner_is_up(step, partner), *remaining]
                if is_start and partner in self._pair.participants(self._pair.as_written(step)):
                    return remaining
                return [request, *remaining]
        return findings

    def _check_partner_is_up(self, step: Step, partner: str) -> Iterator[ChangedAssumption]:
        """Yield a finding if a broker answers the step's request while it is down. `if own.up:` rules that out."""
        if up := self._up_cells.get(partner):
            while_down = partial(substitute_cells, values={up.number: ex.FALSE})
            effect = {number: while_down(value) for number, value in assignments_of(step).items()}
            changes = {number: value for number, value in effect.items() if value is not self._cells[number].read()}
            values = (value for number, value in changes.items() if number in self._relevant)
            if partner in map(self._owners.get, cells_read_by_any([while_down(step.enabled), *values]).union(changes)):
                yield from self._check_is_up(step, up.read(), "the broker that it asks")

    def _check_time(self, step: Step) -> Iterator[ChangedAssumption]:
        """Yield what lets time carry news. Each party's share must be a step that this party could take alone."""
        shares = defaultdict(list)
        for update in step.updates:
            shares[self._owners.get(update.cell)].append(update)
        for party, updates in shares.items():
            share = replace(step, updates=tuple(updates))
            if party:
                for finding in self._as_taken_by({party: party}).check_reads(share):
                    description = f"depend on {finding.variable}, although time carries no news"
                    remedy = "Let each party's clock depend only on that party's variables"
                    yield finding._replace(description=description, remedy=remedy)
            elif not self._relevant.isdisjoint(assignments_of(share)):
                yield from super().check_uses(share)


def _blame_third_party(finding: ChangedAssumption) -> ChangedAssumption:
    description = f"{finding.description}, and this use of a third party cannot fail"
    return finding._replace(description=description, remedy=_SPLIT_THE_STEP, cause=finding.cause or _THIRD_PARTY)

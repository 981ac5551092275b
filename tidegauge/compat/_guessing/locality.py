"""Takes a new action for a merged request if it is like one of the original's fetches, or like a registration."""

from __future__ import annotations

from functools import cached_property

from tidegauge.checker._kafka.machine.assumptions.locality import LocalityChecker
from tidegauge.checker.spec._internal.edits import ChangedAssumption
from tidegauge.compat._guessing.exchanges import Exchange, find_exchanges
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Step


class GuessedRules(LocalityChecker):
    def _classify_finding(self, step: Step, finding: ChangedAssumption, cells: set[int]) -> ChangedAssumption:
        exchange = self._matching_exchange(step)
        covered = exchange.readable_cells if finding.rule == "reads" else exchange.writable_cells
        return super()._classify_finding(step, finding, cells)._replace(is_merged=cells <= covered)

    @cached_property
    def _exchanges(self) -> list[Exchange]:
        return [*find_exchanges(self._pair, self._owners)]

    def _matching_exchange(self, step: Step) -> Exchange:
        """Return the original's exchange that a new action imitates, or else an empty one.

        An exchange is a request and its response in one atomic step, such as a fetch, and so uses some of the partner's
        cells. A new step imitates it if it has the same actor and requires the same of the partner (`is_connected`).
        One declaration in the spec accepts all findings about those cells.
        """
        if step.action not in self._pair.original.action_named:
            for exchange in self._exchanges:
                if exchange.actor in self._pair.participants(step) and self._is_proved_if_taken(
                    exchange.is_connected, step
                ):
                    return exchange
        return Exchange(actor="", is_connected=ex.FALSE, readable_cells=set(), writable_cells=set())

    def check_uses(self, step: Step) -> list[ChangedAssumption]:
        """Check writes and reads. What a new restart could also do as an edited registration is a merged request."""
        findings = super().check_uses(step)
        registration = self._pair.as_registration(step)
        if not findings or registration is step:
            return findings
        names = {finding.variable for finding in self.check_uses(registration)}
        return [finding._replace(is_merged=finding.variable not in names) for finding in findings]

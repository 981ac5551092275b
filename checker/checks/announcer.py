"""Tells a waiting user each verdict as soon as it is known. Nothing here affects a verdict.

`Group.announce` passes on the current verdicts after every search or proof. A new verdict gives a line such as "So far:
Durability is proved within the given bounds. Still open: larger sizes and caveats."
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tidegauge.checker.base.notes import (
    Provisional,
    report_announced_verdict,
    report_interim_result,
    report_property_statuses,
)
from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.meaning import is_for_all_sizes, scope_text
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome


class Announcer:
    """Prints each verdict once for each set of bounds, and updates the status that the observer shows for its
    property.
    """

    def __init__(self, observer: object, names: Sequence[str], tries_all_sizes: bool) -> None:
        self._observer = observer
        self._tries_all_sizes = tries_all_sizes
        self._latest_verdicts = {name: InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in names}
        self._already_reported: set[tuple[str, str]] = set()
        report_property_statuses(observer, dict.fromkeys(names, "open"))

    def report_new_verdicts(self, verdicts: Iterable[InvariantOutcome]) -> None:
        """Report the verdicts that the user has not seen yet. Properties with the same result share a line."""
        names_by_result: dict[str, list[str]] = {}
        for prop in verdicts:
            description = _describe_verdict(prop)
            if prop.verdict is not Verdict.INCONCLUSIVE and (prop.name, description) not in self._already_reported:
                self._already_reported.add((prop.name, description))
                self._latest_verdicts[prop.name] = prop
                report_announced_verdict(self._observer, prop)
                names_by_result.setdefault(description, []).append(prop.name)
                # The status leaves out the details in parentheses.
                report_property_statuses(self._observer, {prop.name: description.partition(" (")[0]})
        for description, names in names_by_result.items():
            statement = f"{listed(names)} {agreeing(len(names), 'are')} {description}"
            report_interim_result(
                self._observer, Provisional(f"So far: {statement}. {self._describe_remaining_work()}")
            )

    def _describe_remaining_work(self) -> str:
        """Say what is still to come. The text is never empty, so that no line reads as the final verdict."""
        verdicts = self._latest_verdicts.values()
        questions = [prop.name for prop in verdicts if prop.verdict is Verdict.INCONCLUSIVE]
        # After a violation, larger sizes and caveats can no longer change the result.
        if any(prop.verdict is Verdict.VIOLATED for prop in verdicts):
            return f"The check may stop without deciding {listed(questions)}." if questions else "Preparing the report."
        # `is_about_runs` marks a temporal property or `Recoverability`, as opposed to an invariant.
        scopes = [prop._bounds for prop in verdicts if prop._bounds and not prop.is_about_runs]
        if self._tries_all_sizes and not (scopes and all(map(is_for_all_sizes, scopes))):
            questions.append("larger sizes")
        if self._tries_all_sizes and any(
            prop.is_about_runs and prop._bounds and not is_for_all_sizes(prop._bounds) for prop in verdicts
        ):
            questions.append("stuck states in longer logs")
        return f"Still open: {listed([*questions, 'caveats'])}."


def _describe_verdict(outcome: InvariantOutcome) -> str:
    """Put a verdict and its scope into words, such as `proved for all sizes and any cluster`."""
    scope = scope_text(outcome._bounds) or "within the given bounds"
    if outcome.verdict is Verdict.VIOLATED:
        return f"violated {scope}"
    return f"{'proved' if outcome.method == PROOF else 'true'} {scope}"

"""Tells a waiting user each result when it is known. Nothing here affects a verdict."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tidegauge.checker._base.notes import tell_properties, tell_so_far
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome
from tidegauge.checker.spec._internal.meaning import is_for_all_sizes, scope_text


class Announcer:
    """Says each verdict once for each scope, with what is still open, and keeps a row for each property."""

    def __init__(self, observer: object, names: Sequence[str], tries_all_sizes: bool) -> None:
        self._observer = observer
        self._tries_all_sizes = tries_all_sizes
        self._latest = {name: InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in names}
        self._said: set[tuple[str, str]] = set()
        tell_properties(observer, dict.fromkeys(names, "open"))

    def tell(self, verdicts: Iterable[InvariantOutcome]) -> None:
        """Announce those that are news. Properties with the same result share a line."""
        news: dict[str, list[str]] = {}
        for each in verdicts:
            result = _result(each)
            if each.verdict is not Verdict.INCONCLUSIVE and (each.name, result) not in self._said:
                self._said.add((each.name, result))
                self._latest[each.name] = each
                news.setdefault(result, []).append(each.name)
                tell_properties(self._observer, {each.name: result.partition(" (")[0]})  # without the details
        for result, names in news.items():
            found = f"{listed(names)} {agreeing(len(names), 'are')} {result}"
            tell_so_far(self._observer, f"So far: {found}. Still open: {listed(self._still_open())}.")

    def _still_open(self) -> list[str]:
        """List what the report may yet add. That is never nothing, so no line reads as the final verdict."""
        latest = self._latest.values()
        left = [each.name for each in latest if each.verdict is Verdict.INCONCLUSIVE]
        if any(each.verdict is Verdict.VIOLATED for each in latest):
            return [*left, "the trace to report"]
        scopes = [each._bounds for each in latest if each._bounds and not each.is_about_runs]
        if self._tries_all_sizes and not all(map(is_for_all_sizes, scopes)):
            left.append("larger sizes")
        if self._tries_all_sizes and any(each.is_about_runs and each._bounds for each in latest):
            left.append("stalls in longer logs")
        return [*left, "caveats"]


def _result(outcome: InvariantOutcome) -> str:
    """Put a verdict and its scope into words, such as `proved for all sizes and any cluster`."""
    scope = scope_text(outcome._bounds) or "within the given bounds"
    if outcome.verdict is Verdict.VIOLATED:
        return f"violated {scope}"
    return f"{'proved' if outcome.method == PROOF else 'true'} {scope}"

"""Words the reason for an inconclusive result and the next step, for the reports of `check` and `gate`."""

from __future__ import annotations

from typing import Final

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import Outcome

_LIMIT_FLAGS: Final = {
    Stopped.TIME_LIMIT: "--time-limit",
    Stopped.MEMORY_LIMIT: "--memory-limit",
    Stopped.MAX_STATES: "--max-states",
    Stopped.DEPTH: "--depth",
}


def explain_inconclusive(outcome: Outcome) -> str:
    """Say why there is no verdict. One limit often ends several parts of a check, but is named only for the first."""
    text = " ".join(map(str, outcome.reasons))
    for stopped in Stopped:
        start, cause, remainder = text.partition(stopped.text)
        remainder = remainder.replace(f": {cause}", "")
        text = start + cause + remainder.replace(stopped.text.capitalize(), "It stopped")
    if outcome._account.failure:
        text += f" {outcome._account.failure} The design may be wrong, or its proof may lack a lemma."
    return text


def advise_on_limit(outcome: Outcome) -> str:
    """Return the next step after a limit. There is none if the report shows a failed proof, which has its own."""
    if outcome.verdict is Verdict.INCONCLUSIVE and not outcome._account.counterexample:
        for reason in outcome.reasons:
            if reason.stopped in _LIMIT_FLAGS:
                return f"Run it again with a higher {_LIMIT_FLAGS[reason.stopped]}."
    return ""

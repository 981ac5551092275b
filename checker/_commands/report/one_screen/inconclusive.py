"""Words the reason for an inconclusive result and the next step, for the reports of `check` and `gate`."""

from __future__ import annotations

from typing import Final

from tidegauge.checker._base.verdict import ReasonKind, Stopped, Verdict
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


def advise_next_step(outcome: Outcome) -> str:
    """Return the next step after an inconclusive result, unless the report shows a failed proof with its own."""
    notes = outcome._account
    if outcome.verdict is not Verdict.INCONCLUSIVE or notes.counterexample:
        return ""
    for reason in outcome.reasons:
        if reason.stopped in _LIMIT_FLAGS:
            return f"Run it again with a higher {_LIMIT_FLAGS[reason.stopped]}."
    # A search that nothing has stopped is inconclusive only if too little can happen in the model.
    if any(reason.kind is not ReasonKind.REQUEST and not reason.stopped for reason in outcome.reasons):
        return "See which guards are false with tidegauge explore, or raise the bounds."
    # Lemmas to write or to paste are a better next step.
    if outcome.explored.stopped is Stopped.SOME_SIZES and not (notes.to_write or notes.guesses or notes.suggestion):
        return "For a verdict within bounds, run check with a bound, such as --epochs 4."
    return ""

"""Says why a check has no verdict or no proof, and what to do next, for the reports of `check` and `gate`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.verdict import ReasonKind, Stopped, Verdict
from tidegauge.checker.core.prove.guesses import PASTE_INSTRUCTION
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.report.blocks import GAP, Block, Code, Paragraph, Verbatim
from tidegauge.checker.report.proofs.induction import show_counterexample_to_induction, show_review

_LIMIT_FLAGS: Final = {
    Stopped.TIME_LIMIT: "--time-limit",
    Stopped.MEMORY_LIMIT: "--memory-limit",
    Stopped.MAX_STATES: "--max-states",
    Stopped.DEPTH: "--depth",
}


def has_review(notes: Account) -> bool:
    """A machine's advice on lemmas shows the failing step. `failure` is empty if a later result made it irrelevant."""
    return bool(notes.review_command and notes.failure)


def explain_failed_proof(notes: Account) -> Iterator[Block]:
    if notes.searched:
        yield from (GAP, show_review(notes.searched))
    if has_review(notes):
        yield from (GAP, show_review(notes.obstacle))
    elif notes.counterexample:
        yield from (GAP, show_counterexample_to_induction(notes.counterexample), GAP, show_review(notes.to_write))


def advise_on_failed_proof(notes: Account) -> Iterator[Block]:
    """Name any smaller bounds at which a complete search found no violation, and then the next step."""
    if ruled_out := notes.ruled_out:
        yield from (GAP, Paragraph(ruled_out.text))
    if ruled_out and ruled_out.spec:
        coverage = "Every edited action, a crash and an election run there. A longer run may still fail."
        yield from (Paragraph(f"{coverage} In a spec, that size is:"), GAP, *map(Verbatim, ruled_out.spec.splitlines()))
    yield GAP
    if has_review(notes):
        yield from (Paragraph(notes.next_step), Verbatim(f"  {notes.review_command}"))
    elif notes.counterexample and notes.false_lemmas:
        yield Paragraph("Kafka's lemmas do not fit this design. Look for a bug with --method search at smaller bounds.")
    elif notes.counterexample:
        yield Paragraph(
            "Work out whether a run can reach the first state. Only if none can, add a lemma that excludes it."
        )


def offer_inferred_lemmas(notes: Account) -> list[Block]:
    """Return the lemmas that the checker has guessed or learned, as Python for the user to paste."""
    if notes.guesses:
        return [GAP, Paragraph(PASTE_INSTRUCTION), GAP, Code(notes.guesses, "python")]
    if learned := notes.suggestion:
        return [GAP, Paragraph(learned.text), GAP, Code(learned.declaration, "python")]
    return []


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

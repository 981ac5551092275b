"""Guesses lemmas about what the edit of a machine has added. That comes after a failed induction, before the learner.

No guess is trusted. Only the induction checker's certificate is evidence.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from tidegauge.checker._base.cache import key_of
from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.induction import failed_proof
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.spec._internal.guesses import as_source
from tidegauge.checker.spec.protocol_source import prints_aside


def guessing(check: BoundedCheck) -> Iterator[Evidence]:
    """Guess lemmas, prove those that the invariants need, and note their source code. A failure is stored too."""
    learning = check.shared(LemmaLearning)
    edits = check.edits
    if edits is None or (given := failed_proof(check)) is None:
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.lemmas import learned
    from tidegauge.checker._heuristics.learn.net import GaveUp
    from tidegauge.checker._heuristics.learn.selection import selected_guesses

    def mind_limits(_work: int) -> None:
        want_time()
        if check.clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, "guessing lemmas")

    failure_key = key_of(learning.exact_key, __name__)
    if recall(check.cache, failure_key, bool):
        return
    goals = [each for each in learning.goals if each.name not in given.names]
    with suppress(GaveUp, TooWide), check.clock.phase("guessing lemmas"), prints_aside():
        if found := selected_guesses(check.whole, edits.subjects(), goals, given, check.cache, mind_limits):
            written, guesses = found
            lemmas = learned(check.whole, [[each.expr] for each in guesses], [[each.expr] for each in written])
            source = as_source(guesses) if guesses else ""
            yield from learning.confirm(given, lemmas, all, source)
    remember(check.cache, failure_key, not check.account.learned)
